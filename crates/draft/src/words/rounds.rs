//! Says which round a cell, a title, or the name of a file or a sheet means.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_statement::Role;

use super::times::has_date;
use super::votes::without_ending;
use super::{has, has_digit, header_role, is_all, words_of_name};
use crate::words::count_distinct;

/// Whether a text that is known to be about a round means the second (`true`) or the first (`false`).
pub fn is_second(text: &str) -> Option<bool> {
    round_named(text).or_else(|| ordinal(text))
}

/// Whether a text speaks of the second round (`true`) or of the first (`false`). It may number a station too.
pub fn round_named(text: &str) -> Option<bool> {
    let text = words_of_name(text);
    if !has(&text, "round") {
        return is_all(&text, "second-ballot").then_some(true);
    }
    let is_filler = |word: &str| is_all(word, "serial") || has(word, "election") || is_all(word, "before-office");
    let words: Vec<&str> = text.split(' ').filter(|word| !is_filler(word)).collect();
    let rounds = (0..words.len()).filter(|at| has(words[*at], "round") && ordinal(words[*at]).is_none());
    let said: BTreeSet<bool> = rounds.filter_map(|at| number_beside(&words, at)).collect();
    if said.len() > 1 { None } else { said.first().copied().or(has(&text, "runoff").then_some(true)) }
}

/// The days of the two rounds, where they were given.
#[derive(Clone, Copy)]
pub struct Days {
    pub first: Option<Date>,
    pub second: Option<Date>,
}

impl Days {
    /// Whether a label names the second round (`true`) or the first (`false`), by a word or by its day.
    pub fn round(self, label: &str) -> Option<bool> {
        round_named(label).or_else(|| {
            let [is_first, is_second] =
                [self.first, self.second].map(|day| day.is_some_and(|day| has_date(label, day)));
            (is_first != is_second).then_some(is_second)
        })
    }
}

/// Whether some of these texts name the first round, and some the second.
pub fn name_both<'t>(texts: impl Iterator<Item = &'t str>) -> bool {
    count_distinct(texts.filter_map(round_named)) == 2
}

/// The round that the word `at` is numbered as. Of two numbers around it, one belongs to a place or a day.
fn number_beside(words: &[&str], at: usize) -> Option<bool> {
    let is_place = |word: Option<&&str>| word.and_then(|word| header_role(word)).is_some_and(Role::is_place);
    let (before, has_ending) = without_ending(&words[..at]);
    let (number, after) = (before.last().copied().unwrap_or_default(), words.get(at + 1).copied().unwrap_or_default());
    let is_number = has_digit(after) || ordinal(after).is_some();
    if has_ending || !has_digit(number) || !is_number {
        ordinal(number).or_else(|| ordinal(after))
    } else if words[at].is_ascii() || is_place(before.iter().rev().nth(1)) {
        ordinal(after)
    } else {
        let next = words.get(at + 2);
        let is_others = is_place(next) || next.is_some_and(|next| is_all(next, "month"));
        ordinal(number).filter(|own| is_others || ordinal(after) != Some(!own))
    }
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
        for name in [
            "round1_station2",
            "2_round1",
            "1 тур 2 округ",
            "2 сайлау учаскесі, 1-ші кезең",
            "First round before the runoff",
        ] {
            assert_eq!(round_named(name), Some(false), "{name}");
        }
        for name in [
            "Round Rock II",
            "Школа 2 тур 1",
            "Second ballot box",
            "Station 2 round 3",
            "Second Street",
            "Round 1 and round 2",
        ] {
            assert_eq!(round_named(name), None, "{name}");
        }
    }
}
