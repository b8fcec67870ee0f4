//! An earlier result as a record keeps it: the votes and seats of whoever stands again, to say what changed.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use saylau_tally::election::{BallotOption, Contest, Election, Round};
use saylau_tally::message::{Message, ToMessage, say};
use saylau_tally::outcome::{Determination, ListSeats, Outcome};
use saylau_tally::text::{Id, Text};

use crate::digest;
use crate::reading;
use crate::record::Record;

/// An earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Previous {
    /// The title of its election.
    pub title: Text,
    /// The day of its voting.
    pub date: Date,
    /// The SHA-256 digest of its record.
    pub sha256: String,
    /// The contests that both elections have: of the same kind, with one ballot paper for all voters.
    pub contests: Vec<PreviousContest>,
}

/// One contest of an earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviousContest {
    /// The contest of this election that it is held beside.
    pub contest: Id,
    /// The votes cast for all options.
    pub votes: u64,
    /// The options of this election that were on the ballot paper then.
    pub options: Vec<PreviousOption>,
}

/// One option of an earlier result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PreviousOption {
    /// The option of this election.
    pub option: Id,
    /// The votes it had.
    pub votes: u64,
    /// The seats it took, where lists took seats.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<u64>,
}

impl Previous {
    /// What the bytes of an earlier `record.json` hold of the contests of an election.
    ///
    /// The error says in a few words what is wrong with them.
    pub fn of(bytes: &[u8], election: &Election) -> Result<Self, Message> {
        let record: Record = reading::read(bytes).map_err(|unread| unread.to_message())?;
        if record.election.date >= election.date {
            return Err(say!("that election was held on {}, which is not before this one", record.election.date));
        }
        let contests: Vec<_> = election.contests.iter().filter_map(|contest| beside(contest, &record)).collect();
        if contests.is_empty() {
            return Err(say!("nobody who stands now stood for the same office in it"));
        }
        let (title, date) = (record.election.title.clone(), record.election.date);
        Ok(Self { title, date, sha256: digest::sha256(bytes), contests })
    }
}

fn beside(contest: &Contest, record: &Record) -> Option<PreviousContest> {
    let same_kind = |other: &&Contest| {
        std::mem::discriminant(&other.kind) == std::mem::discriminant(&contest.kind)
            && matches!((&other.round, &contest.round), (Round::First, Round::First))
            && other.constituencies.len() == 1
    };
    let [now] = contest.constituencies.as_slice() else { return None };
    let mut others = record.election.contests.iter().filter(same_kind);
    let same_id = others.clone().find(|other| other.id == contest.id);
    let other = same_id.or_else(|| others.next().filter(|_| others.next().is_none()))?;
    let then = other.constituencies.first()?;
    let count = record.count_of(&other.id, &then.id)?;
    let result = record.results.iter().find(|result| result.contest == other.id)?;
    let option = |option: &BallotOption| {
        let place = then.options.iter().position(|other| is_same(option, other))?;
        let seats =
            result.determinations.first().and_then(|determination| seats(determination, &then.options[place].id));
        Some(PreviousOption { option: option.id.clone(), votes: *count.votes.get(place)?, seats })
    };
    let options: Vec<_> = now.options.iter().filter_map(option).collect();
    let votes = count.votes_cast().ok().filter(|votes| *votes > 0 && !options.is_empty())?;
    Some(PreviousContest { contest: contest.id.clone(), votes, options })
}

/// Whether two options of two elections are the same party or person: by their party, else by identifier and role, else by name.
fn is_same(now: &BallotOption, then: &BallotOption) -> bool {
    let same_party = now.party.is_some() && now.party == then.party && now.party.as_ref() == Some(&now.id);
    now.role == then.role && (same_party || now.id == then.id || now.name == then.name)
}

fn seats(determination: &Determination, option: &Id) -> Option<u64> {
    let Outcome::Seats { seats, .. } = &determination.outcome else { return None };
    Some(seats.iter().find(|list| list.option == *option).map_or(0, ListSeats::taken))
}
