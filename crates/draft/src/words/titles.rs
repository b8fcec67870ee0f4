//! Compares the titles of contests and constituencies.

use saylau_columns::words::Word;
use saylau_sheets::alike::fold;

use super::near::is_one_slip;
use super::votes::office;
use super::{has_digit, is_all, whole, words_of_name};

const ROMAN: [&str; 12] = ["i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x", "xi", "xii"];

/// Shorter names often differ in one letter.
const MIN_LETTERS: usize = 5;

/// Titles that are alike sort next to each other, the barest first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub struct Title {
    /// The numbers and single letters that tell it from others of its kind.
    labels: Vec<String>,
    words: String,
    /// Words such as `ward` and `motion`, which one of two typists may leave out.
    kinds: Vec<String>,
    length: usize,
    office: Option<String>,
}

impl Title {
    pub fn new(text: &str) -> Self {
        let (mut labels, mut words, mut kinds) = (Vec::new(), String::new(), Vec::new());
        let all = words_of_name(whole(text));
        let all: Vec<&str> = all.split(' ').filter(|word| word.contains(char::is_alphanumeric)).collect();
        for (at, &word) in all.iter().enumerate() {
            let precedes_number = all.get(at + 1).is_some_and(|next| has_digit(next));
            if let Some(number) = ROMAN.iter().position(|roman| *roman == word) {
                labels.push((number + 1).to_string());
            } else if has_digit(word) {
                labels.push(fold(word));
            } else if is_all(word, "of-title") || (precedes_number && is_all(word, "serial")) {
                // It says nothing of which vote is meant.
            } else if (is_all(word, "kind-of-vote") && (has_digit(text) || !Word::Office.is_in(text)))
                || (word == "q" && precedes_number)
            {
                kinds.push(word.to_owned());
            } else if word.chars().count() == 1 {
                labels.push(word.to_owned());
            } else {
                words.push_str(&fold(word));
            }
        }
        labels.extend(text.matches('+').map(str::to_owned));
        let office = Word::Office.is(text).then(|| office(text)).flatten();
        Self { labels, words, kinds, length: text.len(), office }
    }

    /// Whether they are like `Ward 1` and `No. 1`. `Motion 1` is not `Bill 1`.
    pub fn is_same(&self, other: &Self) -> bool {
        let shortens = |short: &Self, full: &Self| {
            short.kinds.iter().all(|word| full.kinds.iter().any(|whole| whole.starts_with(word)))
        };
        (&self.labels, &self.words) == (&other.labels, &other.words)
            && !(self.labels.is_empty() && self.words.is_empty())
            && (shortens(self, other) || shortens(other, self))
    }

    /// Whether one has a slip of the pen, or another word for the same office.
    pub fn is_near(&self, other: &Self) -> bool {
        if !self.has_labels_of(other) {
            return false;
        }
        let [own, theirs] = [self, other].map(|title| title.words.chars().count());
        (self.is_office() && self.office == other.office)
            || (own.max(theirs) >= MIN_LETTERS && own.abs_diff(theirs) < 2 && is_one_slip(&self.words, &other.words))
    }

    /// Whether it is the `other` without its number, as `Budget` is of `Motion 1: Budget`.
    pub fn is_unnumbered(&self, other: &Self) -> bool {
        self.labels.is_empty() && !self.words.is_empty() && self.words == other.words && !other.kinds.is_empty()
    }

    pub fn has_labels_of(&self, other: &Self) -> bool {
        (&self.labels, &self.kinds) == (&other.labels, &other.kinds)
    }

    pub fn is_office(&self) -> bool {
        self.office.is_some()
    }
}
