//! Finds the results of lower commissions among the paths that the user names.

use saylau_ingest::import::files::is_clutter;
use saylau_sources::input::InputPath;

/// Whether a path is the folder of a result.
pub(crate) fn is_result(path: &InputPath) -> bool {
    path.join("record.json").is_file() && path.join("results.csv").is_file()
}

/// The result at a path, or those right in it. An election's folder holds none but its own.
pub(crate) fn results_in(path: &InputPath) -> Vec<InputPath> {
    if path.join("election.toml").exists() {
        Vec::new()
    } else if is_result(path) {
        vec![path.clone()]
    } else {
        entries(path).filter(is_result).collect()
    }
}

/// What lies right in a folder; nothing if there is no such folder.
pub(crate) fn entries(folder: &InputPath) -> impl Iterator<Item = InputPath> {
    let names = folder.read_dir().unwrap_or_default().into_iter().map(|(name, _)| name);
    names.filter(|name| !is_clutter(&name.to_string_lossy())).map(|name| folder.join(&name))
}
