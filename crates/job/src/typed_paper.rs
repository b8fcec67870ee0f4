//! The ballot paper that is typed into `--candidates` instead of being saved as a table.

use saylau_sheets::input::{InputPath, Store};

/// What messages call the typed names.
const NAME: &str = "--candidates";

/// The file of this name, or else a table of the names that are `given`. Commas separate them, unless semicolons do.
pub(crate) fn table(given: &str, store: &Store) -> InputPath {
    let (file, separator) = (store.at(given), if given.contains(';') { ';' } else { ',' });
    let names: Vec<&str> = given.split(separator).map(str::trim).filter(|name| !name.is_empty()).collect();
    // A mistyped file must be reported as missing, and not become a candidate.
    let is_ending =
        |ending: &str| (2..=4).contains(&ending.len()) && ending.bytes().all(|byte| byte.is_ascii_lowercase());
    let is_path = given.rsplit_once('.').is_some_and(|(_, ending)| is_ending(ending))
        || (names.len() == 1 && given.contains(['/', '\\']));
    if file.exists() || is_path || names.is_empty() {
        return file;
    }
    let rows: Vec<String> = names.iter().map(|name| format!("\"{}\"\n", name.replace('"', "\"\""))).collect();
    store.with(NAME.as_ref(), format!("name\n{}", rows.concat()).into_bytes()).at(NAME)
}
