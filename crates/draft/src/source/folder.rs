//! Assigns each input file its name in the election folder.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};

/// More files than this get their own subfolder and are matched by one pattern.
pub const LISTED: usize = 12;

/// Gives each of `paths` a unique name at the top level of the election folder.
pub fn name_paths<'p>(paths: impl IntoIterator<Item = &'p Path>) -> Vec<(PathBuf, String)> {
    let mut taken = BTreeSet::from(["election.toml".to_owned()]);
    paths.into_iter().map(|path| (path.to_owned(), free(&mut taken, None, path))).collect()
}

/// Names ballot files in the election folder. If there are many, their names clash or the election `needs_folders`, they
/// go into `folder` and keep their subfolders, since a path may identify the station.
pub fn name_ballot_files(
    taken: &mut BTreeSet<String>,
    paths: BTreeSet<PathBuf>,
    folder: &str,
    needs_folders: bool,
) -> BTreeMap<PathBuf, String> {
    let lower =
        |path: &Path| path.file_name().map(|name| plain(&name.to_string_lossy()).to_lowercase()).unwrap_or_default();
    let names: BTreeSet<String> = paths.iter().map(|path| lower(path)).collect();
    let is_flat = !needs_folders && paths.len() <= LISTED && names.len() == paths.len() && names.is_disjoint(taken);
    let folder = (!is_flat).then(|| free(taken, None, Path::new(folder)));
    let ancestors = paths.first().into_iter().flat_map(|first| first.ancestors().skip(1 + usize::from(needs_folders)));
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
pub fn own_folder(taken: &mut BTreeSet<String>, paths: &[&Path]) -> String {
    let first = paths.first().and_then(|path| path.parent());
    let common = first.filter(|first| paths.iter().all(|path| path.parent() == Some(first)));
    let name = common.and_then(Path::file_name).filter(|name| !name.to_string_lossy().starts_with('.'));
    free(taken, None, name.map_or(Path::new("files"), Path::new))
}

/// Reserves a name for `path` within `folder`, prefixing a number if the file's own name is `taken`.
pub fn free(taken: &mut BTreeSet<String>, folder: Option<&str>, path: &Path) -> String {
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
