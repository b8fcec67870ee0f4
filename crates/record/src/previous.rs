//! The votes and seats from an earlier election, stored in a record for comparison.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::election::{Election, Role, Round};
use saylau_tally::text::{Id, Text};
use serde::{Deserialize, Serialize};

use crate::record::Record;
use crate::slate::{self, Slate};
use crate::{digest, reading};

/// An earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Previous {
    /// The title of the earlier election.
    pub title: Text,
    /// The date of the earlier election.
    pub date: Date,
    /// The SHA-256 digest of the earlier record.
    pub sha256: String,
    /// The [slates](Slate) of first rounds that both elections share.
    pub contests: Vec<PreviousContest>,
}

/// One contest of an earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviousContest {
    /// The corresponding contest in the current election.
    pub contest: Id,
    /// The constituency, if the contest has other candidates in each of several.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub constituency: Option<Id>,
    /// The votes cast for all options.
    pub votes: u64,
    /// The current options that were also on the earlier ballot paper.
    pub options: Vec<PreviousOption>,
    /// The candidates and lists that stood only in the earlier election.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gone: Vec<GoneOption>,
}

/// An option that stood only in the earlier election.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GoneOption {
    /// Its name.
    pub name: Text,
    /// The votes that it received.
    pub votes: u64,
    /// The seats won, if the contest allocated seats to lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<u64>,
}

/// One option of an earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviousOption {
    /// The [key](Slate::key) of the option in the current election.
    pub option: Id,
    /// The votes received in the earlier election.
    pub votes: u64,
    /// The seats won, if the contest allocated seats to lists.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<u64>,
}

impl Previous {
    /// Parses an earlier `record.json` and extracts the contests that it shares with `election`.
    ///
    /// # Errors
    ///
    /// Returns an error if the record is invalid, does not predate `election`, or has no comparable contest.
    pub fn parse(bytes: &[u8], election: &Election) -> Result<Self, Message> {
        let record: Record = reading::read(bytes).map_err(|unread| unread.to_message())?;
        if record.election.date >= election.date {
            return Err(msg!("completes-not-earlier", date = record.election.date));
        }
        let pairs = slate::pair(election, &record.election);
        let first_rounds = pairs.iter().filter(|(slate, _)| slate.contest.round == Round::First);
        let contests: Vec<_> =
            first_rounds.filter_map(|(slate, earlier)| compare(slate, earlier.as_ref()?, &record)).collect();
        if contests.is_empty() {
            return Err(msg!("no-common-candidates"));
        }
        let (title, date) = (record.election.title.clone(), record.election.date);
        Ok(Self { title, date, sha256: digest::sha256(bytes), contests })
    }

    /// Returns the part that a release up to 0.7 stored, which compared only the contests of `stored`.
    #[must_use]
    pub fn limited_to(mut self, stored: &Self) -> Self {
        self.contests.retain(|own| stored.contests.iter().any(|other| other.contest == own.contest));
        self.contests.iter_mut().for_each(|own| own.gone.clear());
        self
    }
}

fn compare(slate: &Slate, earlier: &Slate, record: &Record) -> Option<PreviousContest> {
    let count = earlier.total(record).ok()?;
    let seats = if earlier.contest.may_have_lists() { earlier.seats(record, 0..earlier.papers.len()) } else { None };
    let figures = |index: usize| (count.votes[index], seats.as_ref().map(|seats| seats[index]));
    let counterparts = slate.counterparts(earlier);
    let options = slate.options.iter().zip(&counterparts).filter_map(|(option, index)| {
        let (votes, seats) = figures((*index)?);
        Some(PreviousOption { option: Id::new(slate.key(option)).ok()?, votes, seats })
    });
    let options: Vec<_> = options.collect();
    let matched: BTreeSet<usize> = counterparts.iter().flatten().copied().collect();
    let gone = earlier.options.iter().enumerate().filter(|(index, _)| !matched.contains(index));
    let gone = gone.filter(|(_, option)| option.role == Role::Contender).map(|(index, option)| {
        let (votes, seats) = figures(index);
        GoneOption { name: option.name.clone(), votes, seats }
    });
    let votes = count.votes_cast().ok().filter(|votes| *votes > 0 && !options.is_empty())?;
    let constituency = slate.constituency().map(|paper| paper.id.clone());
    Some(PreviousContest { contest: slate.contest.id.clone(), constituency, votes, options, gone: gone.collect() })
}
