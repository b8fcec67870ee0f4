//! The options with which the user supplies what the files do not say.

use jiff::civil::{Date, date};
use saylau_statement::{DraftRule, Role, Vote};
use saylau_tally::law::Edition;
use saylau_tally::message::{Message, say};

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
    #[doc(hidden)]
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
    #[doc(hidden)]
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
    #[doc(hidden)]
    pub fn in_constituencies(self) -> bool {
        matches!(self, Self::MajilisConstituency | Self::Senate | Self::Maslikhat)
    }
}

/// The user's options for drafting an election from files.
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
    /// The election's id; defaults to the name of the first file.
    pub id: Option<String>,
    /// The election's title; defaults to that of its kind.
    pub title: Option<String>,
    /// The one contest to count, by its name in the files.
    pub contest: Option<String>,
    /// The `--column` options, each `ROLE=COLUMNS` with comma-separated positions, ranges or headers.
    pub columns: Vec<String>,
    /// The text encoding that the user specified.
    pub encoding: Option<String>,
    /// The archive member that the user specified.
    pub member: Option<String>,
    /// The workbook sheet that the user specified.
    pub sheet: Option<String>,
    /// The user's answer to a question about how to read a table: the number of the reading, from 1.
    pub reading: Option<usize>,
}

impl DraftChoices {
    /// The value of `votes_each` for approval voting, where a voter may mark any number of candidates.
    #[doc(hidden)]
    pub const ANY_NUMBER: u64 = 1_000_000;

    /// Whether a `--column` option says which columns hold the votes.
    pub fn describe_votes(&self) -> bool {
        self.tells(&[Role::Choice, Role::Option, Role::Votes])
    }

    /// The default title of the election.
    #[doc(hidden)]
    pub fn called(&self) -> Message {
        self.kind.title().unwrap_or_else(|| if self.answers() { say!("Vote") } else { say!("Election") })
    }

    /// Whether this is a Majilis election with both a list vote and a constituency vote, under this law.
    #[doc(hidden)]
    pub fn has_both_votes(&self, edition: Option<&Edition>) -> bool {
        self.kind == DraftKind::Majilis && edition.is_none_or(|edition| edition.constituency_seats().value > 0)
    }

    /// Whether this is a maslikhat election in which party lists fill some or all seats, under this law.
    #[doc(hidden)]
    pub fn has_local_lists(&self, edition: Option<&Edition>) -> bool {
        self.kind == DraftKind::Maslikhat && edition.is_some_and(|edition| edition.maslikhat_lists().is_some())
    }

    /// Whether the law or a column of seats has each constituency decided separately.
    #[doc(hidden)]
    pub fn in_constituencies(&self) -> bool {
        self.kind.in_constituencies() || self.has_seats_column()
    }

    /// Whether a contest of this kind may be held in several constituencies.
    #[doc(hidden)]
    pub fn splits(&self) -> bool {
        let lists = matches!(self.rule, Some(DraftRule::PartyList | DraftRule::Question));
        self.in_constituencies() || (self.kind == DraftKind::Custom && !lists)
    }

    /// Whether an option picks among the contests or readings of one table, and so applies to one sheet of a workbook.
    #[doc(hidden)]
    pub fn picks_one_sheet(&self) -> bool {
        self.contest.is_some() || self.reading.is_some()
    }

    /// The likely number of votes per voter: one per seat if there are several seats, else one per candidate.
    #[doc(hidden)]
    pub fn likely_votes(&self, candidates: usize) -> u64 {
        self.seats.filter(|seats| *seats > 1).unwrap_or(u64::MAX).min(candidates as u64)
    }

    /// A copy of these options that only adds up the votes: it has no rule, and a placeholder date.
    #[doc(hidden)]
    #[must_use]
    pub fn only_counting(&self) -> Self {
        Self { date: Some(date(2000, 1, 1)), kind: DraftKind::Custom, rule: None, ..self.clone() }
    }

    /// A copy that adds up the votes in the contests of this kind of election, on a placeholder day if none is given.
    #[doc(hidden)]
    #[must_use]
    pub fn without_rule(&self) -> Self {
        let stand_in = if self.kind == DraftKind::KurultaiList { date(2026, 7, 1) } else { date(2000, 1, 1) };
        Self { date: self.date.or(Some(stand_in)), rule: None, ..self.clone() }
    }

    /// The votes per voter that the user gave, with "any number" resolved to the number of `candidates`.
    #[doc(hidden)]
    pub fn votes_among(&self, candidates: u64) -> Option<u64> {
        self.votes_each.map(|votes| if votes == Self::ANY_NUMBER && candidates > 0 { candidates } else { votes })
    }

    /// Whether the law or the rule may call a second round.
    #[doc(hidden)]
    pub fn may_have_runoff(&self) -> bool {
        self.kind == DraftKind::President || self.kind.in_constituencies() || self.rule == Some(DraftRule::Majority)
    }

    /// Whether the rule lets a voter mark several candidates.
    #[doc(hidden)]
    pub fn may_have_several_votes(&self) -> bool {
        self.kind == DraftKind::Custom && !self.answers() && !self.counts_rounds()
    }

    /// Whether nothing suggests that a voter has several votes.
    #[doc(hidden)]
    pub fn has_one_vote(&self) -> bool {
        self.votes_each.or(self.seats.filter(|_| self.vote() != Vote::Lists)).is_none_or(|votes| votes == 1)
    }

    /// Whether a law or a rule was given, so that the count decides an outcome.
    #[doc(hidden)]
    pub fn decides(&self) -> bool {
        self.kind != DraftKind::Custom || self.rule.is_some()
    }

    /// Whether ranked ballots are counted in rounds.
    #[doc(hidden)]
    pub fn counts_rounds(&self) -> bool {
        self.kind == DraftKind::Custom && self.rule.is_some_and(DraftRule::is_ranked)
    }

    /// What the law or the rule says is voted on.
    #[doc(hidden)]
    pub fn vote(&self) -> Vote {
        match self.kind {
            _ if self.answers() => Vote::Question,
            DraftKind::President => Vote::Nationwide,
            DraftKind::MajilisList | DraftKind::KurultaiList => Vote::Lists,
            DraftKind::MajilisConstituency | DraftKind::Maslikhat => Vote::Constituencies,
            DraftKind::Senate => Vote::Regions,
            _ if self.rule == Some(DraftRule::PartyList) => Vote::Lists,
            _ => Vote::Open,
        }
    }

    /// Whether a society votes on motions.
    #[doc(hidden)]
    pub fn may_have_minutes(&self) -> bool {
        self.kind == DraftKind::Custom && self.answers()
    }

    /// Whether the vote is a yes/no question.
    #[doc(hidden)]
    pub fn answers(&self) -> bool {
        self.kind == DraftKind::Referendum || self.rule == Some(DraftRule::Question)
    }
}

/// Whether the election is by law a single nationwide contest.
pub fn is_one_contest(choices: &DraftChoices) -> bool {
    matches!(choices.kind, DraftKind::President | DraftKind::MajilisList | DraftKind::KurultaiList)
}
