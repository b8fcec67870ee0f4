//! Compares the spellings of names.

use std::collections::BTreeSet;

use saylau_columns::words::key;
use saylau_sheets::alike::fold;
use saylau_sheets::nearest::{distance, nearest};

use crate::words::{has_digit, serial_letters, whole};

pub fn folded_words(name: &str) -> BTreeSet<String> {
    name.split(|letter: char| !letter.is_alphanumeric()).map(fold).filter(|word| !word.is_empty()).collect()
}

/// Whether two names differ only in numbers or single letters, as `Group A` and `Group B` do. Those are there to tell
/// them apart.
pub fn differ_by_label(one: &str, other: &str) -> bool {
    if serial_letters(one) != serial_letters(other) {
        return true;
    }
    let (one, other) = (folded_words(one), folded_words(other));
    let is_label = |word: &String| word.chars().count() < 2 || word.contains(char::is_numeric);
    !one.is_subset(&other) && !other.is_subset(&one) && one.symmetric_difference(&other).all(is_label)
}

/// Whether a word in `name` mixes Latin and Cyrillic letters, a sign of the wrong keyboard layout.
pub fn mixes_scripts(name: &str) -> bool {
    name.split_whitespace().any(|word| is_cyrillic(word) && word.contains(|letter: char| letter.is_ascii_alphabetic()))
}

pub(super) fn is_cyrillic(name: &str) -> bool {
    name.contains(|letter| ('Ѐ'..='ӿ').contains(&letter))
}

fn letters(name: &str) -> String {
    key(whole(name)).replace('ё', "е").replace(|letter: char| !letter.is_alphanumeric(), "")
}

/// Whether a name that looks like the `usual` one can only be that name: it has the same letters, or mixes scripts.
pub fn is_sure_spelling(name: &str, usual: &str) -> bool {
    let own = letters(name);
    ((!own.is_empty() && own == letters(usual)) || mixes_scripts(name)) && !differ_on_purpose(name, usual)
}

/// Whether two names that look alike differ only in what would tell them apart: a Cyrillic letter that stands alone,
/// or a closing sign as in `C` and `C++`.
pub fn differ_on_purpose(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|name| {
        let words = name.split(|sign: char| !sign.is_alphabetic()).filter(|word| !word.is_empty()).map(letters);
        let (alone, rest): (Vec<_>, Vec<_>) = words.partition(|word| word.chars().count() == 1 && !word.is_ascii());
        (rest, (alone, &name[name.trim_end_matches(['+', '#']).len()..]))
    });
    one.0 == other.0 && one.1 != other.1
}

/// Those of `names` that a `written` name most likely stands for. Namesakes are equally likely.
pub fn meant_by<'n>(written: &str, names: &[&'n str]) -> Vec<&'n str> {
    let all =
        |fits: fn(&str, &str) -> bool| names.iter().copied().filter(|name| fits(written, name)).collect::<Vec<_>>();
    let found = [is_short_for, may_be_same_name].into_iter().map(all).find(|found| !found.is_empty());
    found.unwrap_or_else(|| Vec::from_iter(nearest(written, names.iter().copied())))
}

/// Whether a name has nothing but words and initials of a `full` one, in any order.
pub fn is_short_for(name: &str, full: &str) -> bool {
    let (own, all) = (folded_words(name), folded_words(full));
    let is_letter = |word: &String| word.chars().count() == 1;
    let is_initial = |word: &String| is_letter(word) && all.difference(&own).any(|whole| whole.starts_with(word));
    !has_digit(name) && !own.iter().all(is_letter) && own.difference(&all).all(is_initial)
}

/// One typo is tolerated per this many letters of a name, up to two typos.
const LETTERS_PER_TYPO: usize = 4;

/// Whether two names may be the same person: they have the same words in another order, or one has fewer words,
/// initials, a truncated end or a typo.
pub fn may_be_same_name(one: &str, other: &str) -> bool {
    let (mine, theirs) = (folded_words(one), folded_words(other));
    let only = |ones: &BTreeSet<String>, others| ones.difference(others).cloned().collect::<Vec<String>>();
    let (only_mine, only_theirs) = (only(&mine, &theirs), only(&theirs, &mine));
    if differ_by_label(one, other) {
        return false;
    }
    let begin =
        |short: &[String], long: &[String]| short.iter().all(|word| long.iter().any(|whole| whole.starts_with(word)));
    let shares = mine.intersection(&theirs).any(|word| word.chars().count() > 2);
    let (one, other) = (fold(one), fold(other));
    let slips = (one.chars().count().min(other.chars().count()) / LETTERS_PER_TYPO).min(2);
    (shares && (begin(&only_mine, &only_theirs) || begin(&only_theirs, &only_mine)))
        || (slips > 0 && (one.starts_with(&other) || other.starts_with(&one) || distance(&one, &other) <= slips))
}

/// Whether two names differ by one edit, or by two neighbouring letters that changed places.
pub fn is_one_slip(one: &str, other: &str) -> bool {
    let [one, other] = [one, other].map(|name| fold(name).chars().collect::<Vec<char>>());
    let before = one.iter().zip(&other).take_while(|(own, theirs)| own == theirs).count();
    let (one, other) = (&one[before..], &other[before..]);
    let after = one.iter().rev().zip(other.iter().rev()).take_while(|(own, theirs)| own == theirs).count();
    match (&one[..one.len() - after], &other[..other.len() - after]) {
        ([_], [] | [_]) | ([], [_]) => true,
        ([first, second], swapped) => swapped == [*second, *first],
        _ => false,
    }
}

/// Abbreviations of up to this many letters often differ in only one of them.
const SHORT_ABBREVIATION: usize = 4;

/// Whether two near names differ as those of rivals often do: `Ivanov` and `Ivanova`, or `SPO` and `FPO`.
pub fn may_be_rivals(one: &str, other: &str) -> bool {
    let is_abbreviation = |name: &str| name.chars().count() <= SHORT_ABBREVIATION && !name.contains(char::is_lowercase);
    let (mine, theirs) = (folded_words(one), folded_words(other));
    let is_feminine =
        |word: &String, all: &BTreeSet<String>| word.strip_suffix(&fold("a")).is_some_and(|stem| all.contains(stem));
    (is_abbreviation(one) && is_abbreviation(other))
        || mine.difference(&theirs).any(|word| is_feminine(word, &theirs))
        || theirs.difference(&mine).any(|word| is_feminine(word, &mine))
}

/// Whether two names that never stand in the same place may be one, as each clerk keeps to a spelling.
pub fn may_be_local_spelling(one: &str, other: &str) -> bool {
    let is_long = |name: &str| name.chars().count() >= LETTERS_PER_TYPO && !has_digit(name);
    may_be_same_name(one, other)
        || (is_long(one) && is_one_slip(one, other) && !differ_by_label(one, other) && !may_be_rivals(one, other))
}

/// Whether one name is the other with initials added.
pub fn differ_by_initials(one: &str, other: &str) -> bool {
    let (one, other) = (folded_words(one), folded_words(other));
    one.len() != other.len()
        && !one.is_disjoint(&other)
        && one.symmetric_difference(&other).all(|word| word.chars().count() == 1 && !has_digit(word))
}

/// Whether `name` is `other` cut off in the middle of a word.
pub fn is_cut(name: &str, other: &str) -> bool {
    other.strip_prefix(name).is_some_and(|rest| rest.starts_with(char::is_alphabetic))
}

/// Splits `Name (text)` into the name and the text in brackets.
pub fn in_brackets(name: &str) -> Option<(&str, &str)> {
    name.strip_suffix(')')?.rsplit_once('(').map(|(bare, inside)| (bare.trim_end(), inside))
}
