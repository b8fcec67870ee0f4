//! Separates abstentions from invalid ballots.
//!
//! An abstention is counted as a blank ballot, and blank ballots are among the invalid ones. The mappings of a record
//! show whether the files call them abstentions.

use saylau_ingest::import::words;
use saylau_tally::count::{Account, Count};
use saylau_tally::mapping::Mapping;
use saylau_tally::text::Id;

/// How the abstentions of a contest are counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Abstentions {
    /// The files have no abstentions.
    None,
    /// The blank ballots are abstentions.
    Blank,
    /// Abstentions were added to the invalid ballots, and their number is unknown.
    AmongInvalid,
}

impl Abstentions {
    /// Determines how the abstentions of `contest` are counted.
    pub fn new(mappings: &[Mapping], contest: &Id) -> Self {
        let is_relevant = |mapping: &&Mapping| {
            let is_listed = || mapping.contests.is_empty() || mapping.contests.values().any(|id| id == contest);
            !mapping.check && mapping.contest.as_ref().is_none_or(|id| id == contest) && is_listed()
        };
        let has_abstentions = |account: Account| {
            mappings.iter().filter(is_relevant).any(|mapping| {
                let headers = mapping.accounts.get(&account).into_iter().flatten().flat_map(|column| &column.header);
                let cells = mapping.choices.iter().filter(|(_, meaning)| *meaning == account.name());
                headers.chain(cells.map(|(cell, _)| cell)).any(|text| words::is(text, "abstention"))
            })
        };
        if has_abstentions(Account::Blank) {
            Self::Blank
        } else if has_abstentions(Account::Invalid) {
            Self::AmongInvalid
        } else {
            Self::None
        }
    }

    /// Returns the number of abstentions in a count, if it is known.
    pub fn number(self, count: &Count) -> Option<u64> {
        if self == Self::Blank { count.account(Account::Blank) } else { None }
    }

    /// Returns the figure to print for an account whose sum in `count` is `sum`.
    pub fn figure(self, account: Account, sum: u64, count: &Count) -> u64 {
        let abstained =
            if (self, account) == (Self::Blank, Account::Invalid) { count.accounts.get(&Account::Blank) } else { None };
        sum.saturating_sub(abstained.map_or(0, |figure| figure.sum))
    }

    /// Returns the message key of an account's name.
    pub fn account_key(self, account: Account) -> String {
        match (self, account) {
            (Self::Blank, Account::Blank) => "account-abstained".to_owned(),
            (Self::AmongInvalid, Account::Invalid) => "account-invalid-or-abstained".to_owned(),
            _ => format!("account-{}", account.name()),
        }
    }

    /// Returns the abstentions and the invalid ballots of a count, each with the suffix of its short label.
    pub(crate) fn short_rows(self, count: &Count) -> [(&'static str, Option<u64>); 2] {
        let invalid = count.account(Account::Invalid).map(|sum| self.figure(Account::Invalid, sum, count));
        let label = if self == Self::AmongInvalid { "spoilt-or-abstained" } else { "spoilt" };
        [("abstained", self.number(count)), (label, invalid.filter(|invalid| *invalid > 0 || self != Self::Blank))]
    }
}
