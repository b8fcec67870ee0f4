//! The definition of an election: its contests, their constituencies and the options on each ballot paper.

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use crate::annulment::Annulment;
pub use crate::id_list::{HasId, IdList};
use crate::outcome::Determination;
use crate::rules::ranked::{self, Reading, Ties};
use crate::rules::{CustomRule, ListSettings};
use crate::share::Threshold;
use crate::text::{Id, Text};

/// An election: a date and the contests decided on that date.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Election {
    /// The identifier of the election.
    pub id: Id,
    /// The title of the election.
    pub title: Text,
    /// The day of voting, which selects the edition of the law.
    pub date: Date,
    /// The name of the edition of the law that decides instead, if the election names one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub edition: Option<String>,
    /// The part of the election, such as a district, if only its stations are counted. A part has no outcome, because
    /// an outcome needs all stations.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub part: Option<Text>,
    /// The regions (oblasts, cities of republican significance and the capital), in the order of the results.
    #[serde(default)]
    pub regions: Vec<Region>,
    /// The parties whose lists and candidates are on the ballot papers, if the election file lists them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parties: Vec<Party>,
    /// The contests, in the order of the results.
    pub contests: IdList<Contest>,
}

impl Election {
    /// Returns the quorum of the contests under a custom rule, which all have the same one.
    pub fn quorum(&self) -> Option<Threshold> {
        self.contests.iter().find_map(|contest| contest.quorum)
    }

    /// Returns `true` if a contest has a [`WhatIf`](crate::rules::WhatIf).
    pub fn is_what_if(&self) -> bool {
        self.contests.iter().any(|contest| contest.lists.what_if().is_some())
    }

    /// Returns the contest with the given identifier, if any.
    pub fn contest(&self, id: &Id) -> Option<&Contest> {
        self.contests.by_id(id)
    }

    /// Returns the party of a list or candidate, or `None` if the election file does not specify one.
    pub fn party_of(&self, option: &BallotOption) -> Option<&Party> {
        let id = option.party.as_ref()?;
        self.parties.iter().find(|party| &party.id == id)
    }
}

/// An oblast, a city of republican significance, or the capital.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Region {
    /// The region's identifier, as used in the input files.
    pub id: Id,
    /// The region's name.
    pub name: Text,
}

/// A party or bloc. It links a list to the same party's candidates in other contests, and does not affect any outcome.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Party {
    /// The party's identifier.
    pub id: Id,
    /// The party's name.
    pub name: Text,
    /// The party's colour in charts, as `#rrggbb`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub color: Option<String>,
}

/// An office, set of seats or question, decided by one ballot paper in each constituency.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Contest {
    /// The contest's identifier.
    pub id: Id,
    /// The contest's title.
    pub title: Text,
    /// The kind of contest, which selects the applicable rules.
    pub kind: ContestKind,
    /// First or second round.
    #[serde(default)]
    pub round: Round,
    /// The number of votes that each voter has.
    #[serde(default = "default_votes_each", skip_serializing_if = "is_one")]
    pub votes_each: u64,
    /// Whether voters ranked the options without a rule stating that first preferences decide. If so, the count of
    /// first preferences elects nobody.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ranked: bool,
    /// The share of the voters who must cast a ballot, under a custom rule.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub quorum: Option<Threshold>,
    /// The unnamed lists, the thresholds of single lists, and where thresholds are measured.
    #[serde(default, skip_serializing_if = "ListSettings::is_default")]
    pub lists: ListSettings,
    /// The constituencies. A nationwide contest has exactly one, [`Id::nation`].
    pub constituencies: IdList<Constituency>,
    /// The decisions that annul the vote in some places, in the order in which they apply.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub annulments: Vec<Annulment>,
}

fn default_votes_each() -> u64 {
    1
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde requires this signature")]
fn is_one(votes: &u64) -> bool {
    *votes == 1
}

impl Contest {
    /// Returns `true` if the seats of each constituency depend on the votes in the others.
    pub fn has_national_threshold(&self) -> bool {
        matches!(self.kind, ContestKind::Custom(CustomRule::PartyList { .. }))
            && self.constituencies.len() > 1
            && self.lists.is_national()
    }

    /// Returns the identifier of the first round, if this contest is a second round that follows another contest.
    pub fn first_round(&self) -> Option<&Id> {
        match &self.round {
            Round::Second { follows, .. } if *follows != self.id => Some(follows),
            _ => None,
        }
    }

    /// Returns `true` if the kind of contest implies that the options are party lists.
    pub fn is_of_lists(&self) -> bool {
        match &self.kind {
            ContestKind::MajilisList | ContestKind::Maslikhat { by: Some(FilledBy::Lists), .. } => true,
            ContestKind::Custom(rule) => matches!(rule, CustomRule::PartyList { .. }),
            _ => false,
        }
    }

    /// Returns `true` if the contest has party lists, or is a maslikhat contest of unspecified type with a multi-seat
    /// constituency.
    pub fn may_have_lists(&self) -> bool {
        let is_unspecified = matches!(self.kind, ContestKind::Maslikhat { by: None, .. });
        self.is_of_lists()
            || (is_unspecified && self.constituencies.iter().any(|constituency| constituency.seats > Some(1)))
    }

    /// Returns the rules for converting marks to rankings, or `None` if the contest does not use a ranked rule.
    pub fn ranked_reading(&self) -> Option<Reading> {
        match self.kind {
            ContestKind::Custom(CustomRule::InstantRunoff { reading, .. } | CustomRule::Stv { reading, .. }) => {
                Some(reading)
            }
            _ => None,
        }
    }

    /// Returns the counting method and tie-breaking rule for `constituency`, or `None` if the contest does not use a
    /// ranked rule.
    pub fn ranked_method(&self, constituency: &Constituency) -> Option<(ranked::Method, Ties)> {
        match self.kind {
            ContestKind::Custom(CustomRule::InstantRunoff { batch, until_two, ties, .. }) => {
                Some((ranked::Method::InstantRunoff { batch, until_two }, ties))
            }
            ContestKind::Custom(CustomRule::Stv { method, seats, ties, .. }) => {
                Some((ranked::Method::Stv { method, seats: constituency.seats.unwrap_or(seats) }, ties))
            }
            _ => None,
        }
    }

    /// Returns the constituency with the given identifier, if any.
    pub fn constituency(&self, id: &Id) -> Option<&Constituency> {
        self.constituencies.by_id(id)
    }

    /// Returns the determination of a constituency. This takes no search if `all` are in the order of the constituencies.
    pub fn determination<'d>(&self, all: &'d [Determination], constituency: &str) -> Option<&'d Determination> {
        let likely = self.constituencies.position(constituency).and_then(|position| all.get(position));
        likely.into_iter().chain(all).find(|determination| determination.constituency.as_str() == constituency)
    }
}

impl HasId for Contest {
    fn id(&self) -> &Id {
        &self.id
    }
}

/// The office, seats or question that a contest decides.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ContestKind {
    /// The President of the Republic (Art. 41).
    President,
    /// The Majilis seats distributed among party lists (Art. 50(3), 51(5)).
    MajilisList,
    /// The Majilis seats of single-mandate constituencies (Art. 50(3), 51(5)).
    MajilisConstituency,
    /// The elected senators (Art. 50(2), 51(5)). Each constituency is the college of electors of a region.
    Senate,
    /// Deputies of maslikhats (Art. 86). Each constituency is a constituency of a maslikhat or, for party lists, the
    /// whole administrative unit.
    Maslikhat {
        /// The level of the administrative unit, if specified.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        level: Option<Level>,
        /// How the seats are filled. If `None`, the law in force decides.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        by: Option<FilledBy>,
    },
    /// The akim of a district, town or village (Law on Elections, Art. 113-10).
    Akim,
    /// One question of a republican referendum (Art. 91).
    Referendum {
        /// Whether the question amends the Constitution, which has stricter requirements since 2007. `None` if
        /// unspecified.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        amends_constitution: Option<bool>,
        /// The announced regional results, used if the regional figures are unavailable.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        announced_regions: Option<AnnouncedRegions>,
    },
    /// The recall of the deputy for one constituency (Law on Elections, Art. 113-16).
    Recall,
    /// A contest under an explicitly specified rule, for any country.
    Custom(CustomRule),
}

impl ContestKind {
    /// Returns `true` if the voters answer yes or no.
    pub fn is_question(&self) -> bool {
        matches!(self, Self::Referendum { .. } | Self::Recall | Self::Custom(CustomRule::Question { .. }))
    }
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
    /// In a by-election for a seat that was won in a constituency.
    ByElection,
}

/// The number of regions in which a referendum question had a majority, as announced by a commission.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AnnouncedRegions {
    /// The number of regions with a majority.
    pub with_majority: u64,
    /// The total number of regions.
    pub of: u64,
    /// The source of the announcement: its author, and its date or place.
    pub source: Text,
}

/// Why an election is held.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Occasion {
    /// The term ends.
    Regular,
    /// Parliament's powers ended prematurely (Art. 51(3)).
    Extraordinary,
}

/// First or second round of a contest.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Round {
    /// The first or only round.
    #[default]
    First,
    /// The second round, between the two candidates with the most votes.
    Second {
        /// The identifier of the first round in the same election, or of this contest if the first round is not
        /// available.
        follows: Id,
        /// The candidates who dropped out after the first round. The candidate with the next most votes replaces each
        /// (Law on Elections, Art. 63, 79, 95).
        #[serde(default)]
        dropped_out: Vec<DroppedOut>,
    },
}

/// A candidate who qualified for the second round and then dropped out.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DroppedOut {
    /// The constituency.
    pub constituency: Id,
    /// The candidate's identifier in the first round.
    pub option: Id,
}

/// A body of voters who share one ballot paper and one outcome: the nation, a single-mandate constituency, a college of
/// electors or a constituency of a maslikhat.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Constituency {
    /// The constituency's identifier.
    pub id: Id,
    /// The constituency's name.
    pub name: Text,
    /// The region that contains the constituency, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub region: Option<Id>,
    /// The number of seats, if the law does not fix it. If `None`, the number in the law applies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<u64>,
    /// The number of electors or citizens entitled to vote. It is needed if there is a quorum and the protocols do not
    /// report the number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub entitled: Option<u64>,
    /// The options, in ballot order.
    pub options: IdList<BallotOption>,
}

impl Constituency {
    /// Returns the option with the given identifier, if any.
    pub fn option(&self, id: &Id) -> Option<&BallotOption> {
        self.options.by_id(id)
    }
}

impl HasId for Constituency {
    fn id(&self) -> &Id {
        &self.id
    }
}

/// One line of a ballot paper.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BallotOption {
    /// The option's identifier within its constituency.
    pub id: Id,
    /// The option's name.
    pub name: Text,
    /// The meaning of a vote for the option.
    #[serde(default)]
    pub role: Role,
    /// The 1-based position in the order of registration, which breaks ties between equal remainders (Law on Elections,
    /// Art. 97-1).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub registered: Option<u64>,
    /// The number of candidates on the party list. Any seats beyond this number stay vacant.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub candidates: Option<u64>,
    /// The party of the list or candidate, if the election file specifies one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub party: Option<Id>,
}

impl HasId for BallotOption {
    fn id(&self) -> &Id {
        &self.id
    }
}

/// The meaning of a vote for an option.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Role {
    /// A candidate or party list that can win.
    #[default]
    Contender,
    /// The option "against all". Its votes count towards the base of the percentages, but it is never elected.
    AgainstAll,
    /// All write-in names, counted together. Their votes count towards the base of the percentages, but the option
    /// cannot be elected.
    WriteIn,
    /// A candidate who dropped out but is still on the ballot paper. Votes for the candidate count as cast, but cannot
    /// elect.
    Withdrawn,
    /// The answer that adopts a referendum question.
    Yes,
    /// The answer that rejects a referendum question. Among candidates or lists, it rejects them all: it competes as
    /// they do, and a seat that it wins stays empty.
    No,
}
