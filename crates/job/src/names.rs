//! Compares and quotes the names of candidates and places.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::joined;
use saylau_ingest::import::words;
use saylau_sources::alike::fold;
use saylau_sources::sheet::one_line;
use saylau_tally::count::Account;
use saylau_tally::text::{Id, Language, Text};

/// The maximum length, in characters, of a name that is used as its own identifier.
const MAX_ID_CHARS: usize = 40;

/// The maximum number of names that a message lists.
const MAX_QUOTED: usize = 4;

/// Returns `text` on one line, without invisible characters, and with control characters replaced by U+FFFD.
pub(crate) fn visible(text: &str) -> String {
    let is_hidden = |c: char| matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}'..='\u{2065}' | '\u{feff}');
    let is_control = |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    let line = one_line(text);
    let shown = line.chars().filter(|c| !is_hidden(*c)).map(|c| if is_control(c) { '\u{fffd}' } else { c });
    shown.collect::<String>().trim().to_owned()
}

/// Returns a key that is equal for names that differ only in case, spacing, look-alike letters or leading zeros.
pub(crate) fn match_key(name: &str) -> String {
    let number = name.strip_suffix(".0").filter(|number| number.parse::<u64>().is_ok());
    fold(number.unwrap_or(name)) + &serial_letters(name)
}

/// Returns the letters Ә and Ғ where they are used as ordinals in `name`. Kazakh classes and houses are lettered А, Ә,
/// Б, В, Г, Ғ, so `5Ә` must not match `5А`. A letter followed by a full stop is an initial, not an ordinal.
fn serial_letters(name: &str) -> String {
    if !name.contains(['Ә', 'ә', 'Ғ', 'ғ']) || !name.contains(|c: char| c.is_ascii_digit()) || name.contains('.') {
        return String::new();
    }
    name.to_lowercase().split(|c: char| !c.is_alphabetic()).filter(|word| matches!(*word, "ә" | "ғ")).collect()
}

/// Works like [`match_key`], for a place: `Constituency No. 1` and `1.csv` both have the key of `1`.
pub(crate) fn area_key(name: &str) -> String {
    let is_extension = |end: &str| ["csv", "tsv", "txt", "xls", "xlsx", "ods"].contains(&end);
    let name = name.rsplit_once('.').filter(|(_, end)| is_extension(end)).map_or(name, |(stem, _)| stem);
    let number = name.trim_matches(|c: char| !c.is_ascii_digit());
    let mut others = name.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    let is_numbered = number.parse::<u64>().is_ok()
        && words::has(name, "area-word")
        && others.all(|word| words::has(word, "area-word") || words::has(word, "area-filler"));
    match_key(if is_numbered { number } else { name })
}

/// Returns `true` if a name is short and plain enough to be an identifier.
pub(crate) fn can_be_id(name: &str) -> bool {
    name.chars().count() <= MAX_ID_CHARS
        && name == visible(name)
        && Id::new(name).is_ok()
        && Account::from_name(name).is_none()
}

/// Formats the first few names in quotes, with an ellipsis if there are more.
pub(crate) fn quoted_names(names: impl IntoIterator<Item: AsRef<str>>) -> Message {
    let names = Vec::from_iter(names);
    let shown = names.iter().take(MAX_QUOTED).map(|name| msg!("quoted", text = visible(name.as_ref())));
    joined(shown.chain((names.len() > MAX_QUOTED).then(|| Message::same("…"))), ", ")
}

/// Returns `true` if two names have the same [`match_key`].
pub(crate) fn names_match(left: &str, right: &str) -> bool {
    match_key(left) == match_key(right)
}

/// Returns `true` if `written` is `id`, or matches `name` in any language.
pub(crate) fn matches_name(id: &Id, name: &Text, written: &str) -> bool {
    id.as_str() == written || Language::ALL.iter().any(|language| names_match(name.get(*language), written))
}

/// Returns the first of `name`, `name-2`, `name-3`… for which `is_free` returns `true`.
pub(crate) fn unused_name(name: &str, is_free: impl Fn(&str) -> bool) -> String {
    let later = (2..usize::MAX).map(|number| format!("{name}-{number}"));
    [name.to_owned()].into_iter().chain(later).find(|name| is_free(name)).unwrap_or_default()
}
