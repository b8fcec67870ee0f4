//! The link from a repeat election or a by-election to the result whose seats it fills.

use std::mem::discriminant;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::election::{Constituency, Contest, ContestKind, Election};
use saylau_tally::law::{Citation, ContestResult, Edition, last_day_for_by_election};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::{Id, Text};
use serde::{Deserialize, Serialize};

use crate::record::Record;
use crate::{digest, reading};

/// The result of an earlier election whose seats this election fills.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Completed {
    /// The title of the earlier election.
    pub title: Text,
    /// The date of the earlier election.
    pub date: Date,
    /// The SHA-256 digest of its record.
    pub sha256: String,
    /// Whether the seats were filled and have become vacant. Otherwise that election left them open.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub by_election: bool,
}

impl Completed {
    /// Parses an earlier `record.json` and checks that `election` can fill its seats.
    ///
    /// # Errors
    ///
    /// Returns an error if the record is invalid, or if [`Record::seat_for`] fails for any constituency.
    pub fn parse(bytes: &[u8], election: &Election, by_election: bool) -> Result<Self, Message> {
        let record: Record = reading::read(bytes).map_err(|unread| unread.to_message())?;
        let (title, date) = (record.election.title.clone(), record.election.date);
        if record.provisional {
            return Err(msg!("completes-provisional"));
        }
        if record.is_what_if() {
            return Err(msg!("result-is-what-if"));
        }
        if date >= election.date {
            return Err(msg!("completes-not-earlier", date));
        }
        for contest in election.contests.iter().filter(|contest| contest.first_round().is_none()) {
            for paper in &contest.constituencies {
                record.seat_for(contest, paper, by_election)?;
            }
        }
        Ok(Self { title, date, sha256: digest::sha256(bytes), by_election })
    }

    /// Checks that a by-election is not held too late in the term. An edition of an earlier release has no such limit.
    ///
    /// # Errors
    ///
    /// Returns an error that names the last day.
    pub fn check_day(&self, election: &Election, edition: &Edition) -> Result<(), Message> {
        let contests =
            if self.by_election && edition.release().is_none() { &election.contests[..] } else { &[] }.iter();
        let last = contests.filter_map(|contest| last_day_for_by_election(&contest.kind, self.date, edition)).min();
        match last.zip(self.citation(election)) {
            Some((last, citation)) if election.date > last => {
                Err(msg!("by-election-too-late", date = self.date, last, article = citation.article.to_string()))
            }
            _ => Ok(()),
        }
    }

    /// Returns the article that calls this election, if any.
    pub fn citation(&self, election: &Election) -> Option<Citation> {
        let article = match (&election.contests.first()?.kind, self.by_election) {
            (ContestKind::President, false) => "64",
            (ContestKind::Senate, false) => "80",
            (ContestKind::Senate, true) => "83",
            (ContestKind::MajilisConstituency | ContestKind::MajilisList, false) => "96",
            (ContestKind::MajilisConstituency, true) => "99",
            (ContestKind::Maslikhat { .. }, false) => "110",
            (ContestKind::Maslikhat { .. }, true) => "113",
            (ContestKind::Akim, false) => "113-9",
            _ => return None,
        };
        Some(Citation::elections(article))
    }
}

/// Returns `true` if an outcome leaves its seats to a repeat election.
pub fn leaves_open(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::RepeatElection | Outcome::NotElected | Outcome::NotValid | Outcome::NotDistributed)
}

/// Returns the determination of a constituency in the last round of the contest `first`.
pub fn last_round<'r>(
    election: &Election,
    results: &'r [ContestResult],
    first: &Id,
    constituency: &Id,
) -> Option<&'r Determination> {
    let mut runoffs = election.contests.iter().filter(|contest| contest.first_round() == Some(first));
    runoffs
        .find_map(|runoff| determination(results, &runoff.id, constituency))
        .or_else(|| determination(results, first, constituency))
}

pub(crate) fn determination<'r>(
    results: &'r [ContestResult],
    contest: &Id,
    constituency: &Id,
) -> Option<&'r Determination> {
    let result = results.iter().find(|result| result.contest == *contest)?;
    result.determinations.iter().find(|determination| determination.constituency == *constituency)
}

impl Record {
    /// Returns the contest of this result whose seat a later election fills in the constituency `paper` of `contest`.
    ///
    /// # Errors
    ///
    /// Returns an error if this result has no such seat or several, or if the seat is not open. In a `by_election`, it
    /// may be filled.
    pub fn seat_for(&self, contest: &Contest, paper: &Constituency, by_election: bool) -> Result<&Id, Message> {
        let place = if paper.id == Id::nation() {
            msg!("noun-this-office")
        } else {
            msg!("noun-named-constituency", constituency = paper.id)
        };
        let is_same_office = |other: &&Contest| {
            other.first_round().is_none()
                && discriminant(&other.kind) == discriminant(&contest.kind)
                && other.may_have_lists() == contest.may_have_lists()
                && !matches!(other.kind, ContestKind::Referendum { .. } | ContestKind::Recall)
        };
        let mut seats: Vec<(&Id, &Outcome)> = (self.election.contests.iter().filter(is_same_office))
            .filter_map(|other| {
                Some((&other.id, &last_round(&self.election, &self.results, &other.id, &paper.id)?.outcome))
            })
            .collect();
        // A region may have elected two senators.
        if seats.iter().any(|(id, _)| **id == contest.id) {
            seats.retain(|(id, _)| **id == contest.id);
        } else if !by_election && seats.iter().any(|(_, outcome)| leaves_open(outcome)) {
            seats.retain(|(_, outcome)| leaves_open(outcome));
        }
        match seats[..] {
            [] => Err(msg!("completes-no-such-seat", place)),
            [(id, outcome)] if leaves_open(outcome) => Ok(id),
            [(id, Outcome::Elected { .. })] if by_election => Ok(id),
            [(_, Outcome::Elected { .. })] => Err(msg!("completes-seat-filled", place)),
            [(_, Outcome::Runoff { .. })] => Err(msg!("completes-runoff-due", place)),
            [_] => Err(msg!("completes-no-open-seat", place)),
            _ => Err(msg!("completes-seat-ambiguous", place)),
        }
    }
}
