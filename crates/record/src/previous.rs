//! The votes and seats from an earlier election, stored in a record for comparison.

use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::election::{BallotOption, Contest, Election, Round};
use saylau_tally::iter::single;
use saylau_tally::outcome::{Determination, ListSeats, Outcome};
use saylau_tally::text::{Id, Text};
use serde::{Deserialize, Serialize};

use crate::record::Record;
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
    /// The contests that both elections share. They must be of the same kind and have a single constituency.
    pub contests: Vec<PreviousContest>,
}

/// One contest of an earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviousContest {
    /// The corresponding contest in the current election.
    pub contest: Id,
    /// The votes cast for all options.
    pub votes: u64,
    /// The current options that were also on the earlier ballot paper.
    pub options: Vec<PreviousOption>,
}

/// One option of an earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviousOption {
    /// The identifier of the option in the current election.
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
        let contests: Vec<_> = election.contests.iter().filter_map(|contest| match_contest(contest, &record)).collect();
        if contests.is_empty() {
            return Err(msg!("no-common-candidates"));
        }
        let (title, date) = (record.election.title.clone(), record.election.date);
        Ok(Self { title, date, sha256: digest::sha256(bytes), contests })
    }
}

fn match_contest(contest: &Contest, record: &Record) -> Option<PreviousContest> {
    let same_kind = |other: &&Contest| {
        std::mem::discriminant(&other.kind) == std::mem::discriminant(&contest.kind)
            && matches!((&other.round, &contest.round), (Round::First, Round::First))
            && other.constituencies.len() == 1
    };
    let [current] = contest.constituencies.as_slice() else { return None };
    let others = record.election.contests.iter().filter(same_kind);
    let same_id = others.clone().find(|other| other.id == contest.id);
    let other = same_id.or_else(|| single(others))?;
    let earlier = other.constituencies.first()?;
    let count = record.count_of(&other.id, &earlier.id)?;
    let result = record.results.iter().find(|result| result.contest == other.id)?;
    let option = |option: &BallotOption| {
        let index = earlier.options.iter().position(|other| is_same_option(option, other))?;
        let seats = result
            .determinations
            .first()
            .and_then(|determination| seats_won(determination, &earlier.options[index].id));
        Some(PreviousOption { option: option.id.clone(), votes: *count.votes.get(index)?, seats })
    };
    let options: Vec<_> = current.options.iter().filter_map(option).collect();
    let votes = count.votes_cast().ok().filter(|votes| *votes > 0 && !options.is_empty())?;
    Some(PreviousContest { contest: contest.id.clone(), votes, options })
}

/// Returns `true` if options from two elections are the same party or person: they have the same role and the same
/// party, identifier or name.
fn is_same_option(current: &BallotOption, earlier: &BallotOption) -> bool {
    let same_party = current.party == earlier.party && current.party.as_ref() == Some(&current.id);
    current.role == earlier.role && (same_party || current.id == earlier.id || current.name == earlier.name)
}

fn seats_won(determination: &Determination, option: &Id) -> Option<u64> {
    let Outcome::Seats { seats, .. } = &determination.outcome else { return None };
    Some(seats.iter().find(|list| list.option == *option).map_or(0, ListSeats::taken))
}
