//! Assigns each input file its name in the election folder.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};

use crate::source::{Opening, Source};

/// More files than this get their own subfolder and are matched by one pattern.
const LISTED: usize = 12;

/// The names that the files of all sources get in the election folder.
pub(crate) struct FolderNames {
    /// For each source, its file names or patterns in `election.toml`, grouped by how the files are opened.
    pub named: Vec<BTreeMap<Opening, Vec<String>>>,
    /// The path of each input file, and its name in the election folder.
    pub files: Vec<(PathBuf, String)>,
}

/// Gives every file of `sources` a unique name in the election folder. The sheets of a workbook share one.
pub(super) fn name_sources(sources: &[Source]) -> FolderNames {
    let mut taken: BTreeSet<String> = BTreeSet::from(["election.toml".to_owned()]);
    let mut known: BTreeMap<&Path, String> = BTreeMap::new();
    let mut placed = FolderNames { named: Vec::new(), files: Vec::new() };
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

/// Gives each of `paths` a unique name at the top level of the election folder.
pub(crate) fn name_paths<'p>(paths: impl IntoIterator<Item = &'p Path>) -> Vec<(PathBuf, String)> {
    let mut taken = BTreeSet::from(["election.toml".to_owned()]);
    paths.into_iter().map(|path| (path.to_owned(), free(&mut taken, None, path))).collect()
}

/// The top-level names that `sources` and `election.toml` occupy in the election folder, in lower case.
pub(crate) fn taken(sources: &[Source]) -> BTreeSet<String> {
    let names = name_sources(sources)
        .files
        .into_iter()
        .map(|(_, name)| name.split('/').next().unwrap_or_default().to_lowercase());
    names.chain(["election.toml".to_owned()]).collect()
}

/// Names ballot files in the election folder. If there are many or their names clash, they go into `folder` and keep
/// their subfolders, since a path may identify the station.
pub(crate) fn name_ballot_files(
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

/// Reserves a subfolder for many files, named after their common parent folder if they have one.
fn own_folder(taken: &mut BTreeSet<String>, paths: &[&Path]) -> String {
    let first = paths.first().and_then(|path| path.parent());
    let common = first.filter(|first| paths.iter().all(|path| path.parent() == Some(first)));
    let name = common.and_then(Path::file_name).filter(|name| !name.to_string_lossy().starts_with('.'));
    free(taken, None, name.map_or(Path::new("files"), Path::new))
}

/// Reserves a name for `path` within `folder`, prefixing a number if the file's own name is `taken`.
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

/// Replaces the characters of a file name that are special in the patterns of `election.toml`.
fn plain(name: &str) -> String {
    name.chars().map(|c| if matches!(c, '*' | '\\' | '?' | '[' | ']') || c.is_control() { '_' } else { c }).collect()
}
