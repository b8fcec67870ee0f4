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

/// How a header is documented. Of several headers for one role, those that are `Listed` keep it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Spelling {
    /// As the table of headers has it.
    Listed,
    /// As a word that databases also use for other things.
    Common,
    /// With the ending `id`, `code` or `hash` after this header.
    Code(String),
    /// With the ending `name` after this header.
    Name(String),
}

/// The role of a documented header, ignoring case and punctuation.
pub fn documented(header: &str) -> Option<Role> {
    spelling(header).map(|(role, _)| role)
}

/// The same, with the header `vote` for the choice unless its column `has_figures`.
#[doc(hidden)]
pub fn documented_above(header: &str, has_figures: impl FnOnce() -> bool) -> Option<Role> {
    documented(header).or_else(|| (norm(header) == "vote" && !has_figures()).then_some(Role::Choice))
}

/// Returns `true` for a documented header of the seats that each constituency allocates among lists.
#[doc(hidden)]
pub fn is_seats_header(header: &str) -> bool {
    ["seats", "мандаты", "мандатов", "мандаттар"].contains(&norm(header).as_str())
}

/// Whether one header has the `codes` of what another `names`, as `partyId` has beside `partyName`.
#[doc(hidden)]
pub fn are_code_and_name(codes: &str, names: &str) -> bool {
    matches!([codes, names].map(|header| with_ending(&norm(header))), [Some((_, Spelling::Code(one))), Some((_, Spelling::Name(other)))] if one == other)
}

pub(crate) fn spelling(header: &str) -> Option<(Role, Spelling)> {
    // `Votes, %` are no votes.
    if header.contains('%') {
        return None;
    }
    let words = norm(header);
    let spelling = if matches!(words.as_str(), "selection" | "list") { Spelling::Common } else { Spelling::Listed };
    listed(&words).map(|role| (role, spelling)).or_else(|| with_ending(&words))
}

fn listed(words: &str) -> Option<Role> {
    static ALL: LazyLock<BTreeMap<String, &str>> =
        LazyLock::new(|| entries(HEADERS).map(|(header, role)| (norm(header), role)).collect());
    Role::from_option(ALL.get(words)?)
}

fn with_ending(words: &str) -> Option<(Role, Spelling)> {
    let (stem, ending) = words.rsplit_once(' ')?;
    let role = listed(stem).filter(|role| {
        role.is_place() || matches!(role, Role::Ballot | Role::Voter | Role::Contest | Role::Choice | Role::Party)
    })?;
    match ending {
        "id" | "code" | "hash" => Some((role, Spelling::Code(stem.to_owned()))),
        // A `ballot_name` is that of a candidate on the ballot paper.
        "name" if role != Role::Ballot => Some((role, Spelling::Name(stem.to_owned()))),
        _ => None,
    }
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

/// Returns the documented words for a spoilt ballot, in lower case.
#[doc(hidden)]
pub fn spoilt_words() -> impl Iterator<Item = &'static str> {
    entries(WORDS).filter(|(_, meaning)| *meaning == "spoilt").map(|(word, _)| word)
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

    #[test]
    fn database_spellings_are_documented() {
        for (header, role) in [
            ("voterHash", Some(Role::Voter)),
            ("candidate_name", Some(Role::Choice)),
            ("PrecinctCode", Some(Role::Station)),
            ("list_id", Some(Role::Party)),
            ("ballot_name", None),
            ("status_code", None),
            ("vote", None),
        ] {
            assert_eq!(documented(header), role, "{header}");
        }
        assert_eq!([false, true].map(|figures| documented_above("Vote", || figures)), [Some(Role::Choice), None]);
        assert!(are_code_and_name("candidate_id", "candidateName") && !are_code_and_name("party_id", "candidate_name"));
    }
}
