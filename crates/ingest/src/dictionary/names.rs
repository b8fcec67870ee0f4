//! Compares names.

use saylau_sources::alike::fold;
use saylau_tally::election::Role as OptionRole;
use unicode_normalization::{UnicodeNormalization, is_nfc};

use super::words;

/// Returns a key that is equal for names that differ only in case, punctuation and look-alike letters.
pub(crate) fn key(name: &str) -> String {
    let mut key = if is_nfc(name) { fold(name) } else { return key(&name.nfc().collect::<String>()) };
    if key.is_empty() || name.contains(['%', '\\', '?']) {
        return name.to_owned();
    }
    // Only these distinguish `5Ә` from `5А`, and `C++` from `C`.
    let single = name.split(|letter: char| !letter.is_alphabetic()).filter(|word| word.chars().count() == 1);
    key.extend(single.flat_map(kazakh_letters));
    key.push_str(&name[name.trim_end_matches(['+', '#']).len()..]);
    key.extend(meaningful_signs(name));
    key
}

/// Returns the signs that tell answers apart: `<18` from `>18`, `$5` from `€5`, `+5` from `-5`, and two pictures.
fn meaningful_signs(name: &str) -> impl Iterator<Item = char> {
    name.char_indices().filter_map(move |(at, sign)| {
        let is_before_number = || name[at + 1..].starts_with(|next: char| next.is_ascii_digit());
        let is_kept = match sign {
            '<' | '>' | '≤' | '≥' | '$' | '€' | '£' | '¥' | '₸' | '₽' | '\u{1f300}'..='\u{1faff}' => true,
            '+' => is_before_number(),
            '-' => at == 0 && is_before_number(),
            _ => false,
        };
        is_kept.then_some(sign)
    })
}

/// Returns a key that is equal for the wordings of one answer: `Yes`, `For` and `Да` have one, and
/// `Yes, with changes` has its own.
pub(crate) fn answer_key(name: &str) -> String {
    if words::is_plain_answer(name) { format!("\0{:?}", words::option_role(name)) } else { key(name) }
}

/// Returns, in upper case, the letters of a name that [`key`] folds to Russian ones.
pub(crate) fn kazakh_letters(name: &str) -> impl Iterator<Item = char> {
    name.chars().flat_map(char::to_uppercase).filter(|letter| "ӘҒҚҢӨҰҮҺ".contains(*letter))
}

/// Returns `true` if a name has both capital and small letters.
pub(crate) fn is_mixed_case(name: &str) -> bool {
    name.contains(char::is_lowercase) && name.contains(char::is_uppercase)
}

/// Returns `true` unless a name is one that any ballot paper may have, such as "against all".
pub(crate) fn is_contender(name: &str) -> bool {
    words::option_role(name) == OptionRole::Contender && !words::is(name, "others")
}

/// Returns `true` if a name ends in two initials, as `Ким В.П.` does.
pub(crate) fn has_initials(name: &str) -> bool {
    let end: Vec<char> = name.chars().rev().filter(|letter| *letter != ' ').take(5).collect();
    matches!(end[..], ['.', second, '.', first, last] if first.is_uppercase() && second.is_uppercase() && last.is_lowercase())
}
