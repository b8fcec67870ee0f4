//! The headers and words of `docs/reference/headers.md`. Each means what that page says, whatever the figures are.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use saylau_columns::words::norm;
use saylau_tally::count::Account;

use crate::Role;

const HEADERS: &str = include_str!("headers.txt");
const WORDS: &str = include_str!("words.txt");

/// Each spelling in a list, with the name of its line.
fn entries(list: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = list.lines().filter_map(|line| line.split_once(" = "));
    lines.flat_map(|(name, spellings)| spellings.split(", ").map(move |spelling| (spelling, name)))
}

/// The role of a documented header, ignoring case and punctuation.
pub fn documented(header: &str) -> Option<Role> {
    static ALL: LazyLock<BTreeMap<String, &str>> =
        LazyLock::new(|| entries(HEADERS).map(|(header, role)| (norm(header), role)).collect());
    // `Votes, %` are no votes.
    Role::from_option(ALL.get(&norm(header)).filter(|_| !header.contains('%'))?)
}

/// What a name stands for, in a column of choices or above a column of figures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// A candidate or list on the ballot paper.
    Listed,
    /// The votes against all candidates.
    AgainstAll,
    /// Yes or no.
    Answer(bool),
    /// Spoilt ballots.
    Spoilt,
    /// The sum of other figures.
    Total,
    /// A line of a protocol, with its account if that is known.
    Line(Option<Account>),
}

impl Meaning {
    /// The meaning of a documented word, ignoring case and punctuation.
    pub fn of_word(word: &str) -> Option<Self> {
        static ALL: LazyLock<BTreeMap<String, &str>> =
            LazyLock::new(|| entries(WORDS).map(|(word, meaning)| (norm(word), meaning)).collect());
        Some(match *ALL.get(&norm(word)).filter(|_| !word.contains('%'))? {
            "total" => Self::Total,
            "spoilt" => Self::Spoilt,
            "against-all" => Self::AgainstAll,
            answer => Self::Answer(answer == "yes"),
        })
    }
}

/// Whether the name of a place says that its row is a total, as `Total`, `Итого по району` and `Ward 5 total` do.
pub fn says_total(label: &str) -> bool {
    let mut words = label.split_whitespace();
    let mut ends = words.next().into_iter().chain(words.next_back());
    label.contains(char::is_alphabetic) && ends.any(|word| Meaning::of_word(word) == Some(Meaning::Total))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_manual_lists_every_header_and_word_in_its_row() {
        let page = include_str!("../../../docs/reference/headers.md");
        for (spelling, name) in entries(HEADERS).chain(entries(WORDS)) {
            let row = page.lines().find(|row| row.starts_with(&format!("| `{name}` |"))).unwrap_or_default();
            assert!(row.contains(&format!("`{spelling}`")), "{name}: {spelling}");
        }
        for (header, role) in entries(HEADERS) {
            assert_eq!(documented(header).map(Role::option), Some(role), "{header}");
        }
    }
}
