//! What is elected, when, and by which rule.

use jiff::civil::Date;
use saylau_i18n::message::{Message, say};
use saylau_tally::law::Edition;

/// The kind of election, which selects the law that decides it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum DraftKind {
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
    /// A question of a referendum.
    Referendum,
    /// An election decided by a rule that the user gives, rather than by a built-in law.
    #[default]
    Custom,
    /// All elected seats of the Majilis, under the law in force on the day of voting.
    Majilis,
}

impl DraftKind {
    /// Every kind.
    pub const ALL: &[Self] = &[
        Self::President,
        Self::Majilis,
        Self::MajilisList,
        Self::KurultaiList,
        Self::MajilisConstituency,
        Self::Senate,
        Self::Maslikhat,
        Self::Referendum,
        Self::Custom,
    ];

    /// Whether the law sets a quorum for it.
    pub fn has_quorum(self) -> bool {
        matches!(self, Self::Senate | Self::Referendum)
    }

    /// The kind's name on the command line and, except for the whole Majilis, in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::President => "president",
            Self::Majilis => "majilis",
            Self::MajilisList => "majilis-list",
            Self::KurultaiList => "kurultai-list",
            Self::MajilisConstituency => "majilis-constituency",
            Self::Senate => "senate",
            Self::Maslikhat => "maslikhat",
            Self::Referendum => "referendum",
            Self::Custom => "custom",
        }
    }

    /// The default title of an election of this kind; `None` for a custom one.
    pub fn title(self) -> Option<Message> {
        Some(match self {
            Self::President => say!("Election of the President"),
            Self::Majilis => say!("Election of the Majilis"),
            Self::MajilisList => say!("Election of the Majilis by party lists"),
            Self::MajilisConstituency => say!("Election of the Majilis in constituencies"),
            Self::KurultaiList => say!("Election of the Kurultai"),
            Self::Senate => say!("Election of the Senate"),
            Self::Maslikhat => say!("Election of the maslikhat"),
            Self::Referendum => say!("Referendum"),
            Self::Custom => return None,
        })
    }

    /// Whether this kind of election is decided separately in each constituency.
    pub fn in_constituencies(self) -> bool {
        matches!(self, Self::MajilisConstituency | Self::Senate | Self::Maslikhat)
    }
}

/// The rule of a custom contest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DraftRule {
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

impl DraftRule {
    /// Every rule.
    pub const ALL: &[Self] =
        &[Self::PartyList, Self::Majority, Self::Plurality, Self::Question, Self::InstantRunoff, Self::Stv];

    /// The name in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::PartyList => "party-list",
            Self::Majority => "majority",
            Self::Plurality => "plurality",
            Self::Question => "question",
            Self::InstantRunoff => "instant-runoff",
            Self::Stv => "stv",
        }
    }

    /// Whether the rule counts ranked ballots in rounds.
    pub fn is_ranked(self) -> bool {
        matches!(self, Self::InstantRunoff | Self::Stv)
    }
}

/// What is elected, when, and by which rule.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DraftChoices {
    /// The kind of election.
    pub kind: DraftKind,
    /// The rule of a custom election.
    pub rule: Option<DraftRule>,
    /// Seats to fill, where the rule has seats.
    pub seats: Option<u64>,
    /// How many votes a voter has, where the files do not say it.
    pub votes_each: Option<u64>,
    /// The threshold, in per cent or as a fraction. With a leading `>` it must be exceeded; otherwise reaching it is
    /// enough.
    pub bar: Option<String>,
    /// The denominator of vote shares: `ballots` or `valid`.
    pub base: Option<String>,
    /// The method of apportioning seats among lists, or of transferring surpluses.
    pub method: Option<String>,
    /// Further settings of a ranked rule, as keys and values of `election.toml`: `("batch", "true")`.
    pub ranked: Vec<(&'static str, String)>,
    /// The day of voting.
    pub date: Option<Date>,
    /// The election's id; defaults to its kind and day.
    pub id: Option<String>,
    /// The election's title; defaults to that of its kind.
    pub title: Option<String>,
}

impl DraftChoices {
    /// The value of `votes_each` for approval voting, where a voter may mark any number of candidates.
    pub const ANY_NUMBER: u64 = 1_000_000;

    /// Parses the value of `--votes-each`.
    ///
    /// # Errors
    ///
    /// Returns an error unless `text` is a positive number or `any`.
    pub fn parse_votes_each(text: &str) -> Result<u64, Message> {
        let number = if text == "any" { Some(Self::ANY_NUMBER) } else { super::cells::figure(text) };
        number.filter(|number| *number > 0).ok_or_else(|| super::invalid_value("votes-each", text))
    }

    /// Returns the default title of the election.
    pub fn default_title(&self) -> Message {
        self.kind.title().unwrap_or_else(|| if self.is_question() { say!("Vote") } else { say!("Election") })
    }

    /// Returns `true` if a kind or a rule was given, so that the count decides an outcome.
    pub fn decides(&self) -> bool {
        self.kind != DraftKind::Custom || self.rule.is_some()
    }

    /// Returns `true` if the vote is on a question with the answers yes and no.
    pub fn is_question(&self) -> bool {
        self.kind == DraftKind::Referendum || self.rule == Some(DraftRule::Question)
    }

    /// Returns `true` if all votes are for party lists.
    pub fn is_for_lists(&self) -> bool {
        matches!(self.kind, DraftKind::MajilisList | DraftKind::KurultaiList) || self.rule == Some(DraftRule::PartyList)
    }

    /// Returns `true` if ranked ballots are counted in rounds.
    pub fn is_ranked(&self) -> bool {
        self.rule.is_some_and(DraftRule::is_ranked)
    }

    /// Returns `true` if `law` fills the seats both from party lists and in constituencies.
    pub fn has_both_votes(&self, law: Option<&Edition>) -> bool {
        match self.kind {
            DraftKind::Majilis => law.is_none_or(|law| law.constituency_seats().value > 0),
            DraftKind::Maslikhat => law.is_some_and(|law| law.maslikhat_lists().is_some()),
            _ => false,
        }
    }
}
