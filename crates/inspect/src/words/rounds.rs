//! Says which round a cell, a title, or the name of a file or a sheet means.

use std::collections::BTreeSet;

use super::votes::TELLING_LETTERS;
use super::{has, has_digit, header_role, words_of_name};
use crate::Role;

/// Whether a text that is known to be about a round means the second (`true`) or the first (`false`).
pub(crate) fn is_second(text: &str) -> Option<bool> {
    round_named(text).or_else(|| ordinal(text))
}

/// Whether a text speaks of the second round (`true`) or of the first (`false`). It may number a station too.
pub(crate) fn round_named(text: &str) -> Option<bool> {
    let text = words_of_name(text);
    if !has(&text, "round") {
        return None;
    }
    let is_telling = |word: &&str| {
        has_digit(word)
            || ordinal(word).is_some()
            || (word.chars().count() >= TELLING_LETTERS && !has(word, "of-lines"))
    };
    let words: Vec<&str> = text.split(' ').filter(is_telling).collect();
    let rounds = (0..words.len()).filter(|at| has(words[*at], "round") && ordinal(words[*at]).is_none());
    let said: BTreeSet<bool> = rounds.filter_map(|at| number_beside(&words, at)).collect();
    match said.len() {
        0 => ordinal(&text.replace(char::is_numeric, "")),
        1 => said.first().copied(),
        _ => None,
    }
}

/// Whether some of these texts name the first round, and some the second.
pub(crate) fn name_both<'t>(texts: impl Iterator<Item = &'t str>) -> bool {
    texts.filter_map(round_named).collect::<BTreeSet<_>>().len() == 2
}

/// The round that the word `at` is numbered as. Between two numbers it has the first, unless that follows a place. In
/// English a round stands before its number anyway.
fn number_beside(words: &[&str], at: usize) -> Option<bool> {
    let after = words.get(at + 1).copied().unwrap_or_default();
    let follows_place = |owner: &str| has_digit(after) && header_role(owner).is_some_and(Role::is_place);
    let is_english = words[at].is_ascii() && ordinal(after).is_some();
    let before = match words[..at] {
        [.., owner, number] if has_digit(number) && (is_english || follows_place(owner)) => None,
        [.., before] => ordinal(before),
        [] => None,
    };
    before.or_else(|| ordinal(after))
}

fn ordinal(text: &str) -> Option<bool> {
    Some(has(text, "second")).filter(|is_second| *is_second != has(text, "first"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_round_is_told_from_the_other_numbers_of_a_name() {
        for name in ["Station 1 round 2", "Seat 1, round two", "Округ 1 тур 2", "Итоги 2-го тура 1 мая", "runoff-1"]
        {
            assert_eq!(round_named(name), Some(true), "{name}");
        }
        for name in
            ["round1_station2", "1 тур 2 округ", "2 сайлау учаскесі, 1-ші кезең", "First round before the runoff"]
        {
            assert_eq!(round_named(name), Some(false), "{name}");
        }
        for name in ["Round Rock 2", "Station 2 round 3", "Second Street", "Round 1 and round 2"] {
            assert_eq!(round_named(name), None, "{name}");
        }
    }
}
