//! Where the files that were looked at belong in an election's folder.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};

use crate::source::{Opening, Source};

/// More files than this get a folder of their own and one pattern.
const LISTED: usize = 12;

/// The files of each source.
pub(crate) struct Placed {
    /// For each source, how `election.toml` names its files, by the way in which they are opened.
    pub named: Vec<BTreeMap<Opening, Vec<String>>>,
    /// Each file as it was given, and its name in the folder.
    pub files: Vec<(PathBuf, String)>,
}

/// Gives every file a name in the folder; no two have the same. The sheets of a workbook share one.
pub(super) fn of(sources: &[Source]) -> Placed {
    let mut taken: BTreeSet<String> = BTreeSet::from(["election.toml".to_owned()]);
    let mut known: BTreeMap<&Path, String> = BTreeMap::new();
    let mut placed = Placed { named: Vec::new(), files: Vec::new() };
    for source in sources {
        let mut alike: BTreeMap<&Opening, Vec<&Path>> = BTreeMap::new();
        source.files.iter().for_each(|file| alike.entry(&file.opening).or_default().push(&file.path));
        let mut named = BTreeMap::new();
        for (opening, paths) in alike {
            let folder = (paths.len() > LISTED).then(|| own_folder(&mut taken, &paths));
            let name = |path| {
                let name = known.entry(path).or_insert_with(|| {
                    let name = free(&mut taken, folder.as_deref(), path);
                    placed.files.push((path.to_owned(), name.clone()));
                    name
                });
                name.clone()
            };
            let listed: Vec<String> = paths.into_iter().map(name).collect();
            named.insert(opening.clone(), folder.map_or(listed, |folder| vec![format!("{folder}/*")]));
        }
        placed.named.push(named);
    }
    placed
}

/// The same for files that one source names.
pub(crate) fn of_paths<'p>(paths: impl IntoIterator<Item = &'p Path>) -> Vec<(PathBuf, String)> {
    let mut taken = BTreeSet::from(["election.toml".to_owned()]);
    paths.into_iter().map(|path| (path.to_owned(), free(&mut taken, None, path))).collect()
}

/// The names that other files must not get beside these sources, in lower case.
pub(crate) fn taken(sources: &[Source]) -> BTreeSet<String> {
    let names =
        of(sources).files.into_iter().map(|(_, name)| name.split('/').next().unwrap_or_default().to_lowercase());
    names.chain(["election.toml".to_owned()]).collect()
}

/// The names of files of ballots. Many, or some of one name, go into a `folder` and keep those they lie in, for a name may say the station.
pub(crate) fn of_ballots(
    taken: &mut BTreeSet<String>,
    paths: BTreeSet<PathBuf>,
    folder: &str,
) -> BTreeMap<PathBuf, String> {
    let lower =
        |path: &Path| path.file_name().map(|name| plain(&name.to_string_lossy()).to_lowercase()).unwrap_or_default();
    let names: BTreeSet<String> = paths.iter().map(|path| lower(path)).collect();
    let is_flat = paths.len() <= LISTED && names.len() == paths.len() && names.is_disjoint(taken);
    let folder = (!is_flat).then(|| free(taken, None, Path::new(folder)));
    let ancestors = paths.first().into_iter().flat_map(|first| first.ancestors().skip(1));
    let common = ancestors
        .into_iter()
        .find(|above| paths.iter().all(|path| path.starts_with(above)))
        .map(Path::to_owned)
        .unwrap_or_default();
    let name = |path: PathBuf| {
        let between =
            path.parent().and_then(|parent| parent.strip_prefix(&common).ok()).into_iter().flat_map(Path::components);
        let between = between.filter_map(|part| {
            if let Component::Normal(part) = part { Some(plain(&part.to_string_lossy())) } else { None }
        });
        let folder = folder
            .clone()
            .map(|folder| between.fold(folder, |all, part| format!("{all}/{}", part.trim_start_matches('.'))));
        let name = free(taken, folder.as_deref(), &path);
        (path, name)
    };
    paths.into_iter().map(name).collect()
}

/// The folder of many files: called as the one they come from, where they come from one.
fn own_folder(taken: &mut BTreeSet<String>, paths: &[&Path]) -> String {
    let first = paths.first().and_then(|path| path.parent());
    let common = first.filter(|first| paths.iter().all(|path| path.parent() == Some(first)));
    let name = common.and_then(Path::file_name).filter(|name| !name.to_string_lossy().starts_with('.'));
    free(taken, None, name.map_or(Path::new("files"), Path::new))
}

pub(crate) fn free(taken: &mut BTreeSet<String>, folder: Option<&str>, path: &Path) -> String {
    let base = path.file_name().map_or_else(|| "data".to_owned(), |name| plain(&name.to_string_lossy()));
    let named = |base: &str| folder.map_or_else(|| base.to_owned(), |folder| format!("{folder}/{base}"));
    let mut name = named(&base);
    let mut number = 2;
    while !taken.insert(name.to_lowercase()) {
        name = named(&format!("{number}-{base}"));
        number += 1;
    }
    name
}

/// A file's name without what has a meaning of its own in `election.toml`.
fn plain(name: &str) -> String {
    name.chars().map(|c| if matches!(c, '*' | '\\' | '?' | '[' | ']') || c.is_control() { '_' } else { c }).collect()
}
