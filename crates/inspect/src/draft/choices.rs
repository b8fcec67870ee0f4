//! What a person says about files beyond what they say themselves.

use jiff::civil::{Date, date};
use saylau_tally::law::Edition;
use saylau_tally::message::{Message, say};

/// What is decided.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum DraftKind {
    /// The President.
    President,
    /// Majilis seats of party lists.
    MajilisList,
    /// Seats of the Kurultai, which are all of party lists.
    KurultaiList,
    /// Majilis seats of constituencies.
    MajilisConstituency,
    /// Senators.
    Senate,
    /// Deputies of maslikhats.
    Maslikhat,
    /// A question of a referendum.
    Referendum,
    /// By a rule written out.
    #[default]
    Custom,
    /// All seats of the Majilis that the voters elect by the law of the day.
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

    /// The name on the command line and, but for the whole Majilis, in `election.toml`.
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

    /// What the election is called, where the law has it.
    pub(crate) fn title(self) -> Option<Message> {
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

    /// Whether it is decided in several constituencies.
    pub(crate) fn in_constituencies(self) -> bool {
        matches!(self, Self::MajilisConstituency | Self::Senate | Self::Maslikhat)
    }
}

/// The rule of a custom contest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DraftRule {
    /// Seats distributed among lists.
    PartyList,
    /// More than a bar elects.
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

    /// Whether it counts ranked ballots in rounds.
    pub fn is_ranked(self) -> bool {
        matches!(self, Self::InstantRunoff | Self::Stv)
    }
}

/// What a person says about files.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DraftChoices {
    /// What is decided.
    pub kind: DraftKind,
    /// The rule, where no law known here decides.
    pub rule: Option<DraftRule>,
    /// Seats to fill, where the rule has seats.
    pub seats: Option<u64>,
    /// How many votes a voter has, where the files do not say it.
    pub votes_each: Option<u64>,
    /// The bar in per cent or as a fraction; with `>` before it more than that is needed, otherwise not less.
    pub bar: Option<String>,
    /// What shares are taken of: `ballots` or `valid`.
    pub base: Option<String>,
    /// How seats are distributed among lists, or how surpluses move.
    pub method: Option<String>,
    /// The further keys of a ranked rule, each with its value as `election.toml` has it: `("batch", "true")`.
    pub ranked: Vec<(&'static str, String)>,
    /// The day of voting.
    pub date: Option<Date>,
    /// The election's identifier; the name of the first file where absent.
    pub id: Option<String>,
    /// Its title; that of its kind where absent.
    pub title: Option<String>,
    /// The only contest that is meant, of several in the files, as they name it.
    pub contest: Option<String>,
    /// Columns and what they mean: `ROLE=COLUMNS`, columns by position, range of positions or header, with commas between.
    pub columns: Vec<String>,
    /// The encoding that was asked for.
    pub encoding: Option<String>,
    /// The member of an archive that was asked for.
    pub member: Option<String>,
    /// The sheet of a workbook that was asked for.
    pub sheet: Option<String>,
    /// Which of the readings that were asked about is meant, 1 for the first.
    pub reading: Option<usize>,
}

impl DraftChoices {
    /// The votes of a voter who may approve of any number of candidates.
    #[doc(hidden)]
    pub const ANY_NUMBER: u64 = 1_000_000;

    /// Whether they say which columns have the votes.
    pub fn describe_votes(&self) -> bool {
        self.tells(&[crate::Role::Choice, crate::Role::Option, crate::Role::Votes])
    }

    /// What the election is called where nobody gives it a title.
    #[doc(hidden)]
    pub fn called(&self) -> Message {
        self.kind.title().unwrap_or_else(|| if self.answers() { say!("Vote") } else { say!("Election") })
    }

    /// Whether the law of the day has the Majilis elected by lists and in constituencies.
    pub(crate) fn has_both_votes(&self) -> bool {
        let edition = self.date.and_then(Edition::on);
        self.kind == DraftKind::Majilis && edition.is_none_or(|edition| edition.constituency_seats().value > 0)
    }

    /// Whether a maslikhat is elected on a day on which lists fill its seats, or some of them.
    pub(crate) fn has_local_lists(&self) -> bool {
        let edition = self.date.and_then(Edition::on);
        self.kind == DraftKind::Maslikhat && edition.is_some_and(|edition| edition.maslikhat_lists().is_some())
    }

    /// Whether a contest of this kind may be held in several constituencies.
    pub(crate) fn splits(&self) -> bool {
        let lists = matches!(self.rule, Some(DraftRule::PartyList | DraftRule::Question));
        self.kind.in_constituencies() || (self.kind == DraftKind::Custom && !lists)
    }

    /// Whether they say anything of the rows or columns of a table, and so mean one table.
    pub(crate) fn tells_of_a_table(&self) -> bool {
        !self.columns.is_empty() || self.votes_each.is_some() || self.contest.is_some() || self.reading.is_some()
    }

    /// How many votes a voter most likely has among so many candidates: one for each of several seats, else one for each candidate.
    pub(crate) fn likely_votes(&self, candidates: usize) -> u64 {
        self.seats.filter(|seats| *seats > 1).unwrap_or(u64::MAX).min(candidates as u64)
    }

    /// The same for a count by which nobody is elected, and which needs no day.
    pub(crate) fn only_counting(&self) -> Self {
        Self { date: Some(date(2000, 1, 1)), kind: DraftKind::Custom, rule: None, ..self.clone() }
    }

    /// How many votes a voter is said to have where so many stand.
    pub(crate) fn votes_among(&self, candidates: u64) -> Option<u64> {
        self.votes_each.map(|votes| if votes == Self::ANY_NUMBER && candidates > 0 { candidates } else { votes })
    }

    /// Whether a law or a rule is named.
    pub(crate) fn decides(&self) -> bool {
        self.kind != DraftKind::Custom || self.rule.is_some()
    }

    /// Whether ranked ballots are counted in rounds.
    pub(crate) fn counts_rounds(&self) -> bool {
        self.kind == DraftKind::Custom && self.rule.is_some_and(DraftRule::is_ranked)
    }

    /// Whether yes and no are voted for.
    pub(crate) fn answers(&self) -> bool {
        self.kind == DraftKind::Referendum || self.rule == Some(DraftRule::Question)
    }
}
