//! What a line of a ballot paper or of a protocol is, by its name.

use saylau_columns::headers::{self, Says};
use saylau_cvr::ballot::is_write_in;
use saylau_cvr::words::is_abstention;
use saylau_reading::words::{self, Word};
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::{Spoilt, abbreviates, has};

/// Whether the name of a choice means an abstention or a blank ballot.
pub(crate) fn abstains(name: &str) -> bool {
    headers::read(name) == Some(Says::Account(Account::Blank))
}

/// The name of the option for votes against a sole candidate.
pub(crate) const AGAINST_ALL: &str = "Against all";

/// Headers longer than this make poor identifiers.
const LONGEST_ID: usize = 40;

/// The special role that an option's name implies: `write-in`, `against-all`, `yes` or `no`.
pub(crate) fn role(name: &str) -> Option<&'static str> {
    // `Yes, I agree`, `Against the levy`.
    let begins = || {
        headers::read(name.split_once(',').or(name.split_once(" the "))?.0)
            .filter(|says| matches!(says, Says::Yes | Says::No))
    };
    match headers::read(name).or_else(begins) {
        _ if is_write_in(name) => Some("write-in"),
        Some(Says::AgainstAll) => Some("against-all"),
        Some(Says::Yes) => Some("yes"),
        Some(Says::No) => Some("no"),
        _ => None,
    }
}

/// Whether a name is short and plain enough for an identifier.
pub(crate) fn can_be_id(name: &str) -> bool {
    name.chars().count() <= LONGEST_ID
        && name == visible(name)
        && name.trim() == name
        && Id::new(name).is_ok()
        && Account::from_name(name).is_none()
}

/// Whether a heading means invalid ballots, in any wording. A party name that merely contains such a word does not.
pub(crate) fn counts_invalid(heading: &str) -> bool {
    headers::read(heading) == Some(Says::Account(Account::Invalid))
        && !Word::Refusal.is(heading)
        && !Word::Share.is_in(heading)
        && !heading.contains('%')
        && is_mostly_known(heading)
}

/// Whether a heading counts voters by voting method, such as early voting. Their votes are already among the
/// candidates'. `Early` alone may be a surname, and does not match.
pub(crate) fn counts_voting_method(heading: &str) -> bool {
    let is_surname =
        heading.is_ascii() && heading.starts_with(char::is_uppercase) && heading.chars().all(char::is_alphabetic);
    let is_known = |word: &str| has(word, "way") || has(word, "of-lines");
    !is_surname && has(heading, "way") && words::norm(heading).split(' ').all(is_known)
}

/// Whether most words of a heading are protocol vocabulary. “Free Voters” fails this test: it is a party.
pub(crate) fn is_mostly_known(heading: &str) -> bool {
    let is_known = |word: &str| {
        has(word, "of-lines")
            || Word::Kind.has(word)
            || matches!(headers::read(word), Some(Says::Account(_) | Says::Part(_)))
    };
    let said = heading.to_lowercase();
    let all: Vec<&str> = said.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    2 * all.iter().filter(|word| is_known(word)).count() > all.len()
}

/// Whether a name seems to be an account of the protocol, or a subset of the votes such as "of which by post", rather
/// than a candidate.
pub(crate) fn is_account_name(name: &str) -> bool {
    let counts = matches!(headers::read(name), Some(Says::Account(_) | Says::Part(_) | Says::Ballots | Says::Beside));
    (counts && is_mostly_known(name) && !abstains(name) && !words::is_answer(name))
        || (Word::Remark.begins(name) && has(name, "of-which"))
        || counts_voting_method(&name.to_lowercase())
        || abbreviates(name, "spoilt")
}

/// Whether a line of totals has a word that ballots have in place of a vote, and that no protocol has for more.
pub(crate) fn is_no_vote(name: &str) -> bool {
    !name.is_empty()
        && words::account(name).is_none()
        && (Spoilt::from_cell(name) == Some(Spoilt::Blank) || is_abstention(name))
        && role(name).is_none()
}
