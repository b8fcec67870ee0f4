//! What is voted on: an election, its contests, their constituencies and the options on each ballot.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::rules::Rule;
use crate::rules::ranked::{self, Reading, Ties};
use crate::text::{Id, Text};

/// One election: a day, and the contests decided on it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Election {
    /// The election's own identifier.
    pub id: Id,
    /// Its title.
    pub title: Text,
    /// The day of voting; it picks the edition of the law.
    pub date: Date,
    /// The part of the election whose stations alone are counted, such as a district. Nothing is decided by them: that takes all stations.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub part: Option<Text>,
    /// The regions (oblasts, cities of republican significance, the capital), in the order results list them.
    #[serde(default)]
    pub regions: Vec<Region>,
    /// The parties whose lists and candidates are on the ballot papers, where the election's file names them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parties: Vec<Party>,
    /// The contests, in the order results list them.
    pub contests: Vec<Contest>,
}

impl Election {
    /// The contest with this identifier.
    pub fn contest(&self, id: &Id) -> Option<&Contest> {
        self.contests.iter().find(|contest| &contest.id == id)
    }

    /// The party whose list or candidate an option is; nothing where the election's file does not say it.
    pub fn party_of(&self, option: &BallotOption) -> Option<&Party> {
        let id = option.party.as_ref()?;
        self.parties.iter().find(|party| &party.id == id)
    }
}

/// An oblast, a city of republican significance, or the capital.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Region {
    /// The region's identifier, as the files use it.
    pub id: Id,
    /// Its name.
    pub name: Text,
}

/// A party or bloc: what ties a list to the candidates of the same party in other contests. It decides nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Party {
    /// The party's identifier.
    pub id: Id,
    /// Its name.
    pub name: Text,
    /// The colour in which it is drawn, as `#rrggbb`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub color: Option<String>,
}

/// One thing decided by one ballot paper in each constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contest {
    /// The contest's identifier.
    pub id: Id,
    /// Its title.
    pub title: Text,
    /// What is decided, and so by which part of the law.
    pub kind: ContestKind,
    /// First or second round.
    #[serde(default)]
    pub round: Round,
    /// How many votes a voter has.
    #[serde(default = "one", skip_serializing_if = "is_one")]
    pub votes_each: u64,
    /// Whether voters ranked the options and nobody says that first preferences decide: then their count elects nobody.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ranked: bool,
    /// The constituencies. A contest of the whole nation has exactly one, [`Id::nation`].
    pub constituencies: Vec<Constituency>,
}

fn one() -> u64 {
    1
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "the signature that serde asks for")]
fn is_one(votes: &u64) -> bool {
    *votes == 1
}

impl Contest {
    /// The contest of its first round, if it is a second round and the election has the first.
    #[doc(hidden)]
    pub fn first_round(&self) -> Option<&Id> {
        match &self.round {
            Round::Second { follows, .. } if *follows != self.id => Some(follows),
            _ => None,
        }
    }

    /// Whether lists of parties stand on the ballot paper, as far as its kind says it.
    pub fn is_of_lists(&self) -> bool {
        match &self.kind {
            ContestKind::MajilisList | ContestKind::Maslikhat { by: Some(FilledBy::Lists), .. } => true,
            ContestKind::Custom(rule) => matches!(rule, Rule::PartyList { .. }),
            _ => false,
        }
    }

    /// Whether it is of lists by its kind, or of a maslikhat with several seats in a constituency.
    #[doc(hidden)]
    pub fn may_have_lists(&self) -> bool {
        let is_open = matches!(self.kind, ContestKind::Maslikhat { by: None, .. });
        self.is_of_lists() || (is_open && self.constituencies.iter().any(|one| one.seats > Some(1)))
    }

    /// How marks become rankings, where its rule counts ranked ballots in rounds; nothing under any other rule.
    pub fn ranked_reading(&self) -> Option<Reading> {
        match self.kind {
            ContestKind::Custom(Rule::InstantRunoff { reading, .. } | Rule::Stv { reading, .. }) => Some(reading),
            _ => None,
        }
    }

    /// How the rounds go in one of its constituencies, where its rule counts ranked ballots in rounds.
    pub fn ranked_method(&self, constituency: &Constituency) -> Option<(ranked::Method, Ties)> {
        match self.kind {
            ContestKind::Custom(Rule::InstantRunoff { batch, until_two, ties, .. }) => {
                Some((ranked::Method::InstantRunoff { batch, until_two }, ties))
            }
            ContestKind::Custom(Rule::Stv { method, seats, ties, .. }) => {
                Some((ranked::Method::Stv { method, seats: constituency.seats.unwrap_or(seats) }, ties))
            }
            _ => None,
        }
    }

    /// The constituency with this identifier.
    pub fn constituency(&self, id: &Id) -> Option<&Constituency> {
        self.constituencies.iter().find(|constituency| &constituency.id == id)
    }
}

/// What a contest decides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContestKind {
    /// The President of the Republic (Art. 41).
    President,
    /// The Majilis seats distributed among party lists (Art. 50(3), 51(5)).
    MajilisList,
    /// The Majilis seats of single-mandate constituencies (Art. 50(3), 51(5)).
    MajilisConstituency,
    /// The elected senators; a constituency is the college of electors of a region (Art. 50(2), 51(5)).
    Senate,
    /// Deputies of maslikhats (Art. 86). A constituency is one of a maslikhat, or for party lists the whole unit.
    Maslikhat {
        /// The level of the unit, where it is stated.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        level: Option<Level>,
        /// How the seats are filled; by the law of the day where absent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        by: Option<FilledBy>,
    },
    /// One question of a republican referendum (Art. 91).
    Referendum {
        /// Whether the question amends the Constitution, which asks for more since 2008; open where absent.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        amends_constitution: Option<bool>,
        /// What was announced of the regions, where their figures are not to be had.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        announced_regions: Option<AnnouncedRegions>,
    },
    /// A vote under a rule written out in full, of any country.
    Custom(Rule),
}

/// The level of an administrative-territorial unit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Level {
    /// An oblast, a city of republican significance or the capital.
    Region,
    /// A district or a town.
    District,
}

/// How the seats of a maslikhat are filled.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FilledBy {
    /// By party lists.
    Lists,
    /// In constituencies, one deputy each.
    Constituencies,
    /// The same, at a by-election for a seat that was won in a constituency.
    ByElection,
}

/// The regions in which a referendum's question had a majority, as a commission announced them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnnouncedRegions {
    /// How many had a majority.
    pub with_majority: u64,
    /// Of how many.
    pub of: u64,
    /// Who announced it, and when or where.
    pub source: Text,
}

/// First or second round of a contest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Round {
    /// The round every contest starts with.
    #[default]
    First,
    /// The second round between the two with the most votes.
    Second {
        /// The contest of the first round in the same election; its own identifier where the first round is not at hand.
        follows: Id,
        /// Those who dropped out since; the next by votes takes the place (Law on Elections, Art. 63, 79, 95).
        #[serde(default)]
        dropped_out: Vec<DroppedOut>,
    },
}

/// A candidate who was in the pair of the second round and dropped out of it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DroppedOut {
    /// The constituency.
    pub constituency: Id,
    /// The option of the first round's ballot that is out.
    pub option: Id,
}

/// The voters who share one ballot paper and choose together: the nation, a single-mandate constituency, a college of
/// electors, a maslikhat's constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Constituency {
    /// The constituency's identifier.
    pub id: Id,
    /// Its name.
    pub name: Text,
    /// The region it lies in, where it lies in one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// How many seats it fills, where the law does not fix it; the law's number where absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<u64>,
    /// The number of electors or citizens entitled to vote, where a quorum is taken of it and the protocols do not
    /// hold it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entitled: Option<u64>,
    /// The options in the order of the ballot paper.
    pub options: Vec<BallotOption>,
}

impl Constituency {
    /// The option with this identifier.
    pub fn option(&self, id: &Id) -> Option<&BallotOption> {
        self.options.iter().find(|option| &option.id == id)
    }
}

/// One line of a ballot paper.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotOption {
    /// The option's identifier within its constituency.
    pub id: Id,
    /// Its name.
    pub name: Text,
    /// What a vote for it means.
    #[serde(default)]
    pub role: Role,
    /// Its place in the order of registration, 1 for the earliest; decides equal remainders (Law on Elections,
    /// Art. 97-1).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub registered: Option<u64>,
    /// How many candidates the party list holds; seats beyond it stay vacant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub candidates: Option<u64>,
    /// The party whose list or candidate it is, where the election's file says it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub party: Option<Id>,
}

/// What a vote for an option means.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// A candidate or a party list: it can win.
    #[default]
    Contender,
    /// Against all: in the base of the percentages where the ballot has it, and never elected.
    AgainstAll,
    /// All names that voters wrote in, counted together: in the base of the percentages, and nobody who could be elected.
    WriteIn,
    /// A candidate who dropped out and is still on the ballot paper: votes for it are cast, and nobody is elected by them.
    Withdrawn,
    /// The answer that adopts a referendum's question.
    Yes,
    /// The answer that rejects it.
    No,
}
