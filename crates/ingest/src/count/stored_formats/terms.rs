//! Distinguishes election terms from party names.
//!
//! The verdict decides a finding of stored results, so neither this code nor `terms.txt` may ever change it.

use std::sync::LazyLock;

use rustc_hash::FxHashSet;
use unicode_normalization::UnicodeNormalization;
use unicode_normalization::char::is_combining_mark;

const TERMS: &str = include_str!("terms.txt");
const MAX_WORD_BYTES: usize = 4096;
const MAX_COMPOUND_BYTES: usize = 128;

/// The lists of `terms.txt`, each as its name and its entries.
fn lines() -> impl Iterator<Item = (&'static str, &'static str)> {
    TERMS.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once(": "))
}

fn has(list: &str, text: &str) -> bool {
    static ENTRIES: LazyLock<FxHashSet<(&str, &str)>> =
        LazyLock::new(|| lines().flat_map(|(list, texts)| texts.split(", ").map(move |text| (list, text))).collect());
    ENTRIES.contains(&(list, text))
}

/// Returns `true` if a header consists only of election terms, such as `Turnout %` or `Registered voters`.
pub(crate) fn has_only_election_terms(header: &str) -> bool {
    let mut words = header.split(|c: char| !(c.is_alphabetic() || c == '%')).filter(|word| !word.is_empty()).peekable();
    words.peek().is_some() && words.all(is_term)
}

fn is_term(word: &str) -> bool {
    let folded = fold(word);
    let contains = |list| folded.split(' ').any(|part| has(list, part));
    let is_header = || {
        let bare = Some(folded.split(' ').filter(|part| !has("generic", part)).collect::<Vec<_>>().join(" "));
        let bare = bare.filter(|bare| !bare.is_empty()).unwrap_or_else(|| folded.clone());
        match header_kind(&folded, &bare) {
            Some("votes") => true,
            Some("choice" | "list" | "party") => !contains("mark") && !has("person", &folded) && !has("person", &bare),
            _ => false,
        }
    };
    word == "%"
        || (contains("part-votes") && !contains("share"))
        || (word.len() <= MAX_WORD_BYTES && (has("term", &folded) || is_protocol_line(word) || is_header()))
}

/// Returns what a header names. `bare` is `folded` without its generic words.
fn header_kind(folded: &str, bare: &str) -> Option<&'static str> {
    let kind = |text: &str| ["votes", "choice", "list", "party", "other"].into_iter().find(|kind| has(kind, text));
    let from_all_parts = || bare.split(' ').map(kind).reduce(|first, next| if first == next { first } else { None })?;
    let from_compound = || {
        let generic = lines().filter(|(list, _)| *list == "generic").flat_map(|(_, texts)| texts.split(", "));
        let rests =
            generic.filter(|text| text.len() > 3).flat_map(|text| [bare.strip_suffix(text), bare.strip_prefix(text)]);
        rests.flatten().filter(|rest| rest.len() > 3 && !bare.contains(' ')).find_map(kind)
    };
    let from_phrase = || is_phrase_of_votes(folded).then_some("votes");
    kind(folded).or_else(|| kind(bare)).or_else(from_all_parts).or_else(from_phrase).or_else(from_compound)
}

/// Returns `true` for a phrase or compound of known words that means votes, such as `candidatevotes`.
fn is_phrase_of_votes(folded: &str) -> bool {
    let kind = |text: &str| ["part-votes", "part-account", "part-neutral"].into_iter().find(|kind| has(kind, text));
    let kinds = |word: &str| {
        let long = |half: &str| if half.chars().count() > 2 { kind(half) } else { None };
        let compound = if word.len() <= MAX_COMPOUND_BYTES { word } else { "" };
        let mut halves = compound.char_indices().map(|(at, _)| word.split_at(at));
        kind(word)
            .map(|kind| vec![kind])
            .or_else(|| halves.find_map(|(left, right)| Some(vec![long(left)?, long(right)?])))
    };
    let parts = folded.split(' ').map(kinds).collect::<Option<Vec<_>>>().unwrap_or_default().concat();
    parts.len() > 1 && parts.contains(&"part-votes") && !parts.contains(&"part-account")
}

/// Returns `true` if a word, split at its capitals, is listed as `whole` or fits a rule.
fn is_protocol_line(word: &str) -> bool {
    let (mut apart, mut letters) = (String::new(), word.chars().peekable());
    while let Some(letter) = letters.next() {
        let ends_acronym = letters.peek().is_some_and(char::is_ascii_lowercase)
            && apart.ends_with(|last: char| last.is_ascii_uppercase());
        apart.extend((letter.is_uppercase() && (apart.ends_with(char::is_lowercase) || ends_acronym)).then_some(' '));
        apart.push(letter);
    }
    let lower = format!(" {} ", apart.to_lowercase().replace('ё', "е"));
    let padded =
        if lower.contains(|letter| "әғқңөұүһ".contains(letter)) { lower.replace('i', "і") } else { lower };
    let fits = |(list, rule): (&str, &str)| {
        let (required, excluded) = rule.split_once(" ! ").unwrap_or((rule, ""));
        let is_found = |phrase: &str| {
            let phrase = phrase.strip_suffix('*').map_or_else(|| format!(" {phrase} "), |stem| format!(" {stem}"));
            if list == "ends" { padded.ends_with(&phrase) } else { padded.contains(&phrase) }
        };
        let has_any = |phrases: &str| phrases.split(", ").filter(|phrase| !phrase.is_empty()).any(is_found);
        matches!(list, "contains" | "ends") && required.split(" & ").all(has_any) && !has_any(excluded)
    };
    has("whole", padded.trim()) || lines().any(fits)
}

/// Returns a word in lower case and without accents, split at its ASCII capitals.
fn fold(word: &str) -> String {
    let (mut folded, mut previous) = (String::new(), ' ');
    for (at, letter) in word.char_indices() {
        let begins_word = || word[at..].chars().skip(1).take(2).filter(char::is_ascii_lowercase).count() == 2;
        if letter.is_ascii_uppercase()
            && (previous.is_ascii_lowercase() || (previous.is_ascii_uppercase() && begins_word()))
        {
            folded.push(' ');
        }
        previous = letter;
        for part in letter.nfkd().flat_map(char::to_lowercase).nfkd() {
            match part {
                'ß' => folded.push_str("ss"),
                'ł' => folded.push('l'),
                'ø' => folded.push('o'),
                'đ' => folded.push('d'),
                'ı' => folded.push('i'),
                'æ' => folded.push_str("ae"),
                'œ' => folded.push_str("oe"),
                _ if part.is_alphanumeric() => folded.push(part),
                _ if is_combining_mark(part) => {}
                _ => folded.push(' '),
            }
        }
    }
    folded.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_terms_from_names() {
        let terms = ["Turnout %", "Registered voters", "TotalVotes", "candidatevotes", "Недействительные"];
        assert_eq!(terms.map(has_only_election_terms), [true; 5]);
        assert_eq!(["Free Voters", "Amanat", "12", ""].map(has_only_election_terms), [false; 4]);
    }
}
