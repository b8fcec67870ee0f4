//! What a clerk's note says of the votes, and of whom.

use std::collections::BTreeSet;

use saylau_columns::words::{Word, is_signature, norm};

use super::figures::digit_runs;
use super::votes::names_place;
use super::{has, has_digit, is, is_all};
use crate::words::{has_any, is_any};

/// The signs that refer to a footnote.
const FOOTNOTE_MARKS: [char; 4] = ['*', '†', '¹', '²'];

/// How a note overrules the votes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Ruling {
    /// Somebody withdrew, died or was disqualified.
    Withdrawal,
    /// Some votes must not count, or are missing.
    Exclusion,
    Recount,
    Correction,
}

impl Ruling {
    /// The rulings in the sentences of a note.
    pub fn all(note: &str) -> impl Iterator<Item = Self> {
        note.split([';', '.']).filter_map(Self::of)
    }

    pub fn of(sentence: &str) -> Option<Self> {
        let says = |meanings: &[&str]| meanings.iter().any(|meaning| has(sentence, meaning));
        // Invalid and unused ballots have their own checks, and that abstentions do not count is only the rule.
        let is_of_no_votes = || {
            says(&["abstains", "unissued"])
                || (says(&["spoilt"])
                    && (!says(&["annulled"]) || (says(&["papers"]) && has_digit(sentence) && !says(&["station"]))))
        };
        match () {
            () if says(&["inquorate"]) => Some(Self::Exclusion),
            () if says(&["unreported"]) && !says(&["complaint"]) && names_place(sentence) => Some(Self::Exclusion),
            () if is_denial(sentence) => None,
            () if says(&["barred", "withdrawn"]) && !is_all(sentence, "complaint") => Some(Self::Withdrawal),
            () if says(&["annulled", "uncounted"])
                || (says(&["practice"]) && says(&["station"]))
                || (says(&["omitted"]) && !says(&["complaint"])) =>
            {
                (!is_of_no_votes()).then_some(Self::Exclusion)
            }
            () if says(&["erratum"]) => Some(Self::Correction),
            () => says(&["amended"]).then_some(Self::Recount),
        }
    }
}

/// Whether a sentence says that there is nothing to report: `No votes were annulled`, `Жалобы: нет`.
fn is_denial(sentence: &str) -> bool {
    let said = norm(sentence);
    let mut words = said.split(' ');
    let is_nil = |word: &str| is(word, "nil") || word == "0";
    (words.next().is_some_and(|first| first == "no" || is_nil(first)) && !has_digit(sentence))
        || (words.next_back().is_some_and(is_nil) && !has(sentence, "erratum"))
}

/// Whether a column with this header may have notes. One without a header often does.
pub fn heads_remarks(header: &str) -> bool {
    header.is_empty() || has(header, "remarks") || Word::Notes.heads(header)
}

/// Whether a note has no words, or says only that a vote counts or how it was cast.
pub fn is_trivial(note: &str) -> bool {
    !note.contains(char::is_alphabetic) || is_any(note, &["counts", "manner", "proxy"])
}

/// Whether a note only declares the outcome, describes a candidate, or says who signed or watched.
pub fn is_routine(note: &str) -> bool {
    is_trivial(note)
        || is_signature(note)
        || is_denial(note)
        || has_any(note, &["elected", "outcome", "round", "teller", "unanimous", "routine"])
        || [Word::Winner, Word::Unopposed].iter().any(|word| word.is_in(note))
}

/// A label, and the remark in brackets or after a dash that follows it.
pub fn split_remark(label: &str) -> Option<(&str, &str)> {
    let (own, remark) = ["(", "[", " - ", " – ", " — "].iter().find_map(|sign| label.split_once(sign))?;
    Some((own.trim_end(), remark))
}

/// Whether a note speaks of a candidate, a motion or a station without a name.
pub fn is_about_unnamed(note: &str) -> bool {
    !has(note, "complaint")
        && (!note.contains(char::is_uppercase)
            || !note.contains(' ')
            || has_any(note, &["motion", "question", "station", "elected"])
            || (has(note, "candidates") && (has(note, "serial") || !note.chars().skip(1).any(char::is_uppercase))))
}

/// The `names` that a note has in any grammatical case, or refers to by a footnote mark. Somebody in whose favour
/// another withdrew is not among them.
pub fn mentioned<'n>(names: &[&'n str], note: &str) -> Vec<&'n str> {
    let said = norm(note);
    let words: Vec<&str> = said.split(' ').take_while(|word| !is(word, "favour")).collect();
    let is_form = |word: &str, own: &str| {
        let stem = own.trim_end_matches(['а', 'я', 'и', 'о', 'й', 'ь']);
        word == own
            || word
                .strip_prefix(stem)
                .is_some_and(|ending| stem.chars().count() > 2 && (is(ending, "case-ending") || is(ending, "genitive")))
    };
    let hits = |name: &str| -> BTreeSet<&str> {
        let name = norm(name);
        let own: Vec<_> = name.split(' ').filter(|own| own.chars().count() > 1 && !is(own, "particle")).collect();
        words.iter().copied().filter(|word| own.iter().any(|own| is_form(word, own))).collect()
    };
    let mark = &note[..note.len() - note.trim_start_matches(FOOTNOTE_MARKS).len()];
    let has_mark = |name: &str| !mark.is_empty() && name[name.trim_end_matches(FOOTNOTE_MARKS).len()..] == *mark;
    let found: Vec<_> =
        names.iter().map(|name| (*name, hits(name))).filter(|(name, own)| !own.is_empty() || has_mark(name)).collect();
    // A full name does not mention everybody with the same first name.
    let is_within =
        |own: &BTreeSet<&str>| found.iter().any(|(_, other)| own.len() < other.len() && own.is_subset(other));
    found.iter().filter(|(name, own)| has_mark(name) || !is_within(own)).map(|(name, _)| *name).collect()
}

/// The `places` that a note names, by their numbers or by the words that tell them from the others.
pub fn mentioned_places<'p>(places: &[&'p str], note: &str) -> Vec<&'p str> {
    let numbers: BTreeSet<&str> = digit_runs(note).filter(|_| has(note, "station")).collect();
    let (numbered, named): (Vec<&str>, Vec<&str>) = places.iter().partition(|place| has_digit(place));
    let mut found = mentioned(&named, note);
    if found.len() == named.len() && numbered.is_empty() {
        found.clear();
    }
    found.extend(numbered.into_iter().filter(|place| digit_runs(place).any(|own| numbers.contains(own))));
    found
}

/// Whether a word of a full `name` begins another one in a note, as `Lee Valley` and `Ann Smith` do for `Ann Lee`.
pub fn names_another(note: &str, name: &str) -> bool {
    let (words, own): (Vec<&str>, Vec<&str>) = (note.split(' ').collect(), name.split(' ').collect());
    let is_other =
        |word: &str| word.starts_with(char::is_uppercase) && !word.contains('.') && mentioned(&[name], word).is_empty();
    own.len() > 1
        && !name.contains('.')
        && !note.contains(name)
        && words.windows(2).any(|pair| own.contains(&pair[0]) && is_other(pair[1]))
}
