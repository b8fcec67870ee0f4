//! Supports passing candidate names directly to `--candidates` instead of in a file.

use saylau_sources::input::{InputPath, Store};

/// The file name that messages use for an inline list.
const INLINE_FILE_NAME: &str = "--candidates";

/// Resolves `value` to a file or, if it is not a path, to an in-memory table of the names that it lists. Names are
/// separated by semicolons if there are any, and by commas otherwise.
pub(crate) fn resolve_table(value: &str, store: &Store) -> InputPath {
    let (file, separator) = (store.at(value), if value.contains(';') { ';' } else { ',' });
    let names: Vec<&str> = value.split(separator).map(str::trim).filter(|name| !name.is_empty()).collect();
    // A mistyped file name must be reported as missing rather than treated as a candidate.
    let is_extension =
        |extension: &str| (2..=4).contains(&extension.len()) && extension.bytes().all(|byte| byte.is_ascii_lowercase());
    let is_path = value.rsplit_once('.').is_some_and(|(_, extension)| is_extension(extension))
        || (names.len() == 1 && value.contains(['/', '\\']));
    if file.exists() || is_path || names.is_empty() {
        return file;
    }
    let rows: Vec<String> = names.iter().map(|name| saylau_sources::cells::quote(name) + "\n").collect();
    store.with(INLINE_FILE_NAME.as_ref(), format!("name\n{}", rows.concat()).into_bytes()).at(INLINE_FILE_NAME)
}
