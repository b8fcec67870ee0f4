//! Figures as a protocol writes them: after their label in one cell, or followed by the same in words.

use std::collections::BTreeSet;

use saylau_columns::cell::{has_only_digits, is_spreadsheet_error};
use saylau_columns::words::{Word, norm};
use saylau_sheets::form::{Position, Weight};
use saylau_statement::says_total;
use saylau_tally::text::Language;
use saylau_words::number_words::in_words;

use super::times::names_day;
use super::{has, has_digit, is, is_all, whole_number};
use crate::words::has_any;
use crate::words::near::in_brackets;

/// A weight of 1 in thousandths.
pub const ONE_VOTE: u64 = 1000;

/// More different numbers than this are taken for codes. To sum the ballots by each would keep every row in memory.
const MAX_WEIGHTS: usize = 10_000;

/// The most words in the name of a station or its commission, up to and with its number.
const TITLE_WORDS: usize = 5;

/// Whether a cell is meant as a figure, sound or mistyped, and not as a day, a time or a share.
pub fn is_figure(cell: &str) -> bool {
    let digits = without_unit(in_brackets(cell).map_or(cell, |(digits, _)| digits));
    let is_share = digits.rsplit_once(['.', ',']).is_some_and(|(_, last)| ![0, 3].contains(&last.len()));
    let is_day = digits.matches(['.', '/', '-']).count() > 1;
    (has_digit(digits)
        && digits.matches(char::is_alphabetic).count() < 2
        && !digits.contains([':', '%', '№'])
        && !is_day
        && !is_share)
        || is_spreadsheet_error(cell)
}

/// Whether a cell is a percentage, or a number below 100 with decimals that are neither zeros nor thousands.
pub fn is_share(cell: &str) -> bool {
    let are_digits = |text: &str| !text.is_empty() && has_only_digits(text);
    let is_fraction = |(whole, decimals): (&str, &str)| {
        (are_digits(whole) && whole.len() < 3 && are_digits(decimals))
            && !decimals.trim_matches('0').is_empty()
            && (decimals.len() != 3 || whole == "0")
    };
    (cell.ends_with('%') && has_digit(cell) && !cell.contains(char::is_alphabetic))
        || cell.trim_start_matches(['+', '-']).split_once(['.', ',']).is_some_and(is_fraction)
}

/// Whether a cell is a dash or a word for 0.
pub fn is_nil(cell: &str) -> bool {
    is(cell, "nil")
}

/// The digits of `43 (forty-three)` or `43 (12.5%)`. A cell whose words say something else stays as it is, and so is no number.
pub fn without_words(cell: &str) -> &str {
    let agree = |(digits, words): &(&str, &str)| {
        whole_number(digits).is_some_and(|number| words.ends_with('%') || spells(words, number))
    };
    let parts = in_brackets(cell).map(|(digits, words)| (without_unit(digits), words));
    parts.filter(agree).map_or(without_unit(cell), |(digits, _)| digits)
}

/// Whether these `words` are the `number` written out.
pub fn spells(words: &str, number: u64) -> bool {
    Language::ALL.into_iter().any(|language| numerals(&in_words(number, language)) == numerals(words))
}

/// The digits of `43 votes`.
fn without_unit(cell: &str) -> &str {
    let is_unit = |(digits, unit): &(&str, &str)| whole_number(digits).is_some() && is_all(unit, "unit");
    cell.rsplit_once(' ').filter(is_unit).map_or(cell, |(digits, _)| digits)
}

/// The words of a number, without those that people may leave out, as in "(one) hundred (and) five".
fn numerals(text: &str) -> Vec<String> {
    let mut all: Vec<String> = norm(text).split(' ').filter(|word| *word != "and").map(str::to_owned).collect();
    if all.len() > 1 && is(&all[0], "one") {
        all.remove(0);
    }
    all
}

/// Splits a text at its last colon, dash or row of dots, unless that is part of `20:15` or `2025–26`.
pub fn label_and_value(cell: &str) -> Option<(&str, &str)> {
    let leader = || cell.rsplit_once("....").map(|(label, value)| (label.trim_end_matches('.'), value));
    let (label, value) = cell.rsplit_once([':', '–', '—']).or_else(|| cell.rsplit_once(" - ")).or_else(leader)?;
    let is_joint = !cell[label.len()..].starts_with(' ');
    let is_in_number = is_joint && label.ends_with(char::is_numeric) && value.starts_with(char::is_numeric);
    (!is_in_number).then(|| (label.trim(), value.trim().trim_end_matches(['.', ';'])))
}

/// Splits `Invalid ballots: 12` into its label and its figure.
pub fn labelled_figure(cell: &str) -> Option<(&str, &str)> {
    label_and_value(cell).filter(|(_, figure)| is_figure(figure))
}

/// The numbers of spoilt ballots in a sentence such as `118 voted, and 3 ballots were spoiled`. A number that follows
/// a word for a ballot may be that ballot's own.
pub fn spoilt_in_sentence(text: &str) -> impl Iterator<Item = u64> {
    let clauses = text.split(';').flat_map(|part| part.split(", ")).flat_map(|part| part.split(". "));
    clauses.filter(|clause| has(clause, "spoilt")).filter_map(|clause| {
        let words: Vec<&str> = clause.trim_end_matches('.').split_whitespace().filter(|word| *word != "and").collect();
        let at = words.iter().position(|word| has_digit(word))?;
        let is_known = |word: &&str| has_any(word, &["of-lines", "spoilt", "unit"]);
        let are_known = words[..at].iter().chain(&words[at + 1..]).all(is_known);
        whole_number(words[at]).filter(|_| are_known && (at == 0 || !has(words[at - 1], "papers")))
    })
}

/// The number in a name such as `Station 12 (school 3)`.
pub fn first_number(name: &str) -> Option<u64> {
    digit_runs(name).find_map(|digits| digits.parse().ok())
}

/// The number of the station that a title names, as in `Polling station no. 62`. A day elsewhere in it is none.
pub fn station_number(title: &str) -> Option<u64> {
    let is_station = |word: &&str| Word::Poll.has(word) || has(word, "station");
    let after = || {
        let title = norm(title);
        title.split(' ').skip_while(|word| !is_station(word)).take(TITLE_WORDS).find_map(first_number)
    };
    // In Kazakh the number comes first, within the same part of the title.
    let before = |part: &str| {
        let part = norm(part);
        let words: Vec<&str> = part.split(' ').collect();
        words[..words.iter().position(is_station)?].iter().rev().take(2).find_map(|word| first_number(word))
    };
    after().or_else(|| title.split(" - ").flat_map(|part| part.split([':', '–', '—'])).find_map(before))
}

/// Whether a running number is the one after the `previous`: `8.` after `7.`, or `B-010` after `B-009`.
pub fn follows(previous: &str, next: &str) -> bool {
    let [previous, next] = [previous, next].map(|cell| {
        let cell = cell.trim_end_matches(['.', ')']);
        let series = cell.trim_end_matches(|sign: char| sign.is_ascii_digit());
        Some((series, cell[series.len()..].parse::<u64>().ok()?))
    });
    previous.is_some() && previous == next.and_then(|(series, number)| Some((series, number.checked_sub(1)?)))
}

/// The number in a cell in thousandths, with a point or a comma before its decimals. An empty cell weighs nothing.
pub fn weight_in(cell: &str) -> Option<u64> {
    let of = |decimals| {
        [false, true]
            .into_iter()
            .find_map(|decimal_comma| Weight { column: Position(0), decimals, decimal_comma }.of(cell))
    };
    cell.is_empty().then_some(0).or_else(|| of(3)).or_else(|| Some(of(6)? / ONE_VOTE))
}

/// The numbers of `cells` such as `90.2 m²` or `£900`, if they differ and the same unit stands beside each. A word before
/// a number makes a name of it.
pub fn without_common_unit<'c>(cells: impl Iterator<Item = &'c str>) -> Option<Vec<&'c str>> {
    let mut units = BTreeSet::new();
    let number = |cell: &'c str| {
        let rest = cell.trim_start_matches(['£', '$', '€', '₸', '₽']);
        let (number, unit) =
            rest.split_at(rest.find(|sign: char| !"0123456789., \u{a0}".contains(sign)).unwrap_or(rest.len()));
        // One share has no plural.
        units.extend((!cell.is_empty()).then(|| (&cell[..cell.len() - rest.len()], unit.chars().next())));
        weight_in(number.trim()).filter(|_| has_digit(number) || cell.is_empty()).map(|_| number.trim())
    };
    let numbers: Vec<&str> = cells.map(number).collect::<Option<_>>()?;
    let is_unit = |(before, after): (&str, Option<char>)| {
        !before.is_empty() || after.is_some_and(|sign| sign.is_alphabetic() || "€₸₽".contains(sign))
    };
    (units.len() == 1 && units.into_iter().all(is_unit) && numbers.iter().any(|number| *number != numbers[0]))
        .then_some(numbers)
}

/// Whether the `cells` below a `header` are numbers that could weigh voters. Their ages and running numbers cannot.
pub fn could_weigh(header: &str, cells: &[&str]) -> bool {
    let filled = cells.iter().filter(|cell| !cell.is_empty()).count();
    2 * filled > cells.len()
        && cells.iter().all(|cell| weight_in(cell).is_some())
        && 2 * cells.windows(2).filter(|pair| follows(pair[0], pair[1])).count() < filled
        && BTreeSet::from_iter(cells).len() <= MAX_WEIGHTS
        && !["of-person", "serial", "other-day"].iter().any(|meaning| super::has(header, meaning))
}

/// The numbers in a text, as they are written.
pub fn digit_runs(text: &str) -> impl Iterator<Item = &str> {
    text.split(|sign: char| !sign.is_ascii_digit()).filter(|number| !number.is_empty())
}

/// The number that a cell begins with, whatever signs or remarks stand around it: `2 (Ash, Elm)`, `+5*`, `total 9`, and
/// `3O` with a letter for its zero. A day or a time has none.
pub fn opening_figure(cell: &str) -> Option<u64> {
    let word = || {
        cell.split([' ', '(', ')'])
            .find(|word| !word.is_empty() && !says_total(word))
            .filter(|word| is_figure(word) || word.ends_with('%'))
    };
    let mistyped =
        || whole_number(&cell.replace(['O', 'o', 'О', 'о'], "0")).filter(|_| cell.starts_with(char::is_numeric));
    whole_number(cell)
        .or_else(mistyped)
        .or_else(|| first_number(word().filter(|word| !word.contains(char::is_alphabetic) && !names_day(cell))?))
}

/// The number in a cell such as `14`, `14 votes` or `14 (40%)`.
pub fn leading_figure(cell: &str) -> Option<u64> {
    let with_unit = || cell.split_once(' ').filter(|(_, unit)| unit.ends_with("%)") || super::is_all(unit, "of-votes"));
    super::whole_number(cell).or_else(|| super::whole_number(with_unit()?.0))
}

/// Adds numbers up, saturating at the maximum.
pub fn sum(numbers: impl IntoIterator<Item = u64>) -> u64 {
    numbers.into_iter().fold(0, u64::saturating_add)
}
