//! The names of the kinds of election and of the custom rules.

use serde::{Deserialize, Serialize};

/// The kind of election, which selects the law that decides it. With its settings, it is a
/// [`ContestKind`](crate::ContestKind).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// The President.
    President,
    /// Majilis seats of party lists.
    MajilisList,
    /// Seats of the Kurultai, which all go to party lists.
    KurultaiList,
    /// Majilis seats of constituencies.
    MajilisConstituency,
    /// Senators.
    Senate,
    /// Deputies of maslikhats.
    Maslikhat,
    /// Seats of a maslikhat that party lists share.
    MaslikhatList,
    /// Seats of a maslikhat in constituencies.
    MaslikhatConstituency,
    /// A by-election for a constituency seat of a maslikhat.
    MaslikhatByElection,
    /// A question of a referendum.
    Referendum,
    /// An election decided by a rule that the user gives, rather than by a built-in law.
    #[default]
    Custom,
    /// All elected seats of the Majilis, under the law in force on the day of voting.
    Majilis,
    /// The akim of a district, town or village.
    Akim,
    /// The recall of the deputy for one constituency.
    Recall,
}

impl Kind {
    /// The kinds of a whole election. The others are kinds of single contests in `election.toml`.
    pub const OF_ELECTION: &[Self] = &[
        Self::President,
        Self::Majilis,
        Self::MajilisList,
        Self::KurultaiList,
        Self::MajilisConstituency,
        Self::Senate,
        Self::Maslikhat,
        Self::Akim,
        Self::Referendum,
        Self::Recall,
        Self::Custom,
    ];

    /// Returns the kind that `election.toml` gives a contest of this kind.
    #[must_use]
    pub fn of_contest(self, is_for_lists: bool) -> Self {
        match self {
            Self::Majilis => Self::MajilisList,
            Self::Maslikhat if is_for_lists => Self::MaslikhatList,
            kind => kind,
        }
    }

    /// Returns `true` if the law sets a quorum for it.
    pub fn has_quorum(self) -> bool {
        matches!(self, Self::Senate | Self::Referendum | Self::Recall)
    }

    /// Returns `true` if the voters answer yes or no.
    pub fn is_question(self) -> bool {
        matches!(self, Self::Referendum | Self::Recall)
    }

    /// Returns the name on the command line and in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::President => "president",
            Self::Majilis => "majilis",
            Self::MajilisList => "majilis-list",
            Self::KurultaiList => "kurultai-list",
            Self::MajilisConstituency => "majilis-constituency",
            Self::Senate => "senate",
            Self::Maslikhat => "maslikhat",
            Self::MaslikhatList => "maslikhat-list",
            Self::MaslikhatConstituency => "maslikhat-constituency",
            Self::MaslikhatByElection => "maslikhat-by-election",
            Self::Akim => "akim",
            Self::Referendum => "referendum",
            Self::Recall => "recall",
            Self::Custom => "custom",
        }
    }

    /// Returns `true` if this kind of election is decided separately in each constituency.
    pub fn in_constituencies(self) -> bool {
        matches!(self, Self::MajilisConstituency | Self::Senate | Self::Maslikhat)
    }
}

/// The rule of a custom contest. With its settings, it is a [`CustomRule`](crate::CustomRule).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Rule {
    /// The votes are counted, but nobody is elected.
    Count,
    /// Seats distributed among lists.
    PartyList,
    /// A candidate needs more than a threshold share of the votes.
    Majority,
    /// Those with the most votes are elected.
    Plurality,
    /// A question with yes and no.
    Question,
    /// Ranked ballots fill one seat.
    InstantRunoff,
    /// Ranked ballots fill seats by the single transferable vote.
    Stv,
}

impl Rule {
    /// The rules that decide an outcome.
    pub const DECIDING: &[Self] =
        &[Self::PartyList, Self::Majority, Self::Plurality, Self::Question, Self::InstantRunoff, Self::Stv];

    /// Returns the name in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Count => "count",
            Self::PartyList => "party-list",
            Self::Majority => "majority",
            Self::Plurality => "plurality",
            Self::Question => "question",
            Self::InstantRunoff => "instant-runoff",
            Self::Stv => "stv",
        }
    }

    /// Returns `true` if the rule counts ranked ballots in rounds.
    pub fn is_ranked(self) -> bool {
        matches!(self, Self::InstantRunoff | Self::Stv)
    }
}
