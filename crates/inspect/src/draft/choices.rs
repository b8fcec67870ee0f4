//! What a person says about files beyond what they say themselves.

use std::collections::BTreeMap;

use jiff::civil::Date;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use super::DraftError;
use crate::{Inspected, Layout, Role, Why};
use saylau_reading::told::{Is, Told};
use saylau_reading::words::{self, Header};
use saylau_sheets::nearest::did_you_mean;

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
    /// All seats of the Majilis that the voters elect by the law of the day; from ballots only.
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
}

impl DraftRule {
    /// Every rule.
    pub const ALL: &[Self] = &[Self::PartyList, Self::Majority, Self::Plurality, Self::Question];

    /// The name in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::PartyList => "party-list",
            Self::Majority => "majority",
            Self::Plurality => "plurality",
            Self::Question => "question",
        }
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
    /// How seats are distributed among lists.
    pub method: Option<String>,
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

/// The roles that a person can give to columns, beside the accounts.
pub(super) const ROLES: [(&str, Role); 11] = [
    ("station", Role::Station),
    ("region", Role::Region),
    ("place", Role::Place),
    ("constituency", Role::Constituency),
    ("contest", Role::Contest),
    ("version", Role::Version),
    ("ballot", Role::Ballot),
    ("choice", Role::Choice),
    ("votes", Role::Votes),
    ("option", Role::Option),
    ("none", Role::Beside),
];

impl DraftChoices {
    /// Whether they say which columns have the votes.
    pub fn describe_votes(&self) -> bool {
        let role = |given: &String| given.split('=').next().unwrap_or_default().trim().to_owned();
        self.columns.iter().any(|given| matches!(role(given).as_str(), "choice" | "option" | "votes"))
    }

    /// What the election is called where nobody gives it a title.
    #[doc(hidden)]
    pub fn called(&self) -> Message {
        self.kind.title().unwrap_or_else(|| if self.answers() { say!("Vote") } else { say!("Election") })
    }

    /// Whether a contest of this kind may be held in several constituencies.
    pub(crate) fn splits(&self) -> bool {
        let lists = matches!(self.rule, Some(DraftRule::PartyList | DraftRule::Question));
        self.kind.in_constituencies() || (self.kind == DraftKind::Custom && !lists)
    }

    /// Whether they say which column names the contests.
    pub(crate) fn name_contests(&self) -> bool {
        self.columns.iter().any(|given| given.trim_start().starts_with("contest"))
    }

    /// Whether yes and no are voted for.
    pub(crate) fn answers(&self) -> bool {
        self.kind == DraftKind::Referendum || self.rule == Some(DraftRule::Question)
    }

    /// The roles that a person gives to columns, with their positions.
    fn given(&self, group: &Inspected) -> Result<Vec<(Role, Vec<usize>)>, DraftError> {
        let mut roles = Vec::new();
        for given in &self.columns {
            let no_role = || {
                let meant = did_you_mean(given.split('=').next().unwrap_or_default().trim(), super::role_names());
                DraftError::NoRole { given: given.clone(), meant, roles: super::role_names().join(", ") }
            };
            let (role, columns) = given.split_once('=').ok_or_else(no_role)?;
            let role = role.trim();
            // The column of a contest on cast vote records has no other meaning.
            if role == "choice" && group.form.contests().iter().any(|contest| contest.name == columns.trim()) {
                continue;
            }
            let called: Vec<[&str; 2]> = group.columns.iter().map(|column| [&*column.name, &*column.header]).collect();
            let positions = positions(&called, given, columns)?;
            let account = Account::from_name(role);
            let named = ROLES.iter().find(|(name, _)| *name == role).map(|(_, role)| *role);
            // Rows that name their option do so in one column, and have no column for each.
            let of_texts = positions.len() == 1 && !crate::roles::is_number(&group.columns[positions[0] - 1]);
            let named = named.map(|role| if role == Role::Option && of_texts { Role::Choice } else { role });
            let role = match (named, account) {
                (Some(role), _) => role,
                (None, Some(account)) if positions.len() == 1 => Role::Account(account),
                (None, Some(account)) => Role::Part(account),
                (None, None) => return Err(no_role()),
            };
            roles.push((role, positions));
        }
        Ok(roles)
    }

    /// Those of them that are accounts.
    pub(crate) fn accounts(&self, group: &Inspected) -> BTreeMap<Account, Vec<usize>> {
        self.given(group)
            .into_iter()
            .flatten()
            .filter_map(|(role, positions)| Some((role.account()?, positions)))
            .collect()
    }

    /// The roles for the reader of figures; nothing where it doesn't know one of the roles.
    pub(crate) fn told(&self, group: &Inspected) -> Result<Option<Told>, DraftError> {
        let mut told = Told { columns: Vec::new(), votes_each: self.votes_each };
        for (role, positions) in self.given(group)? {
            let is = match role {
                Role::Station | Role::Region | Role::Place => Is::Header(Header::Place),
                Role::Constituency | Role::Contest => Is::Header(Header::Contest),
                Role::Choice => Is::Header(Header::Choice),
                Role::Votes => Is::Header(Header::Votes),
                Role::Ballot => Is::Header(Header::Ballot),
                Role::Option => Is::Option,
                Role::Beside => Is::Nothing,
                Role::Account(account) | Role::Part(account) => Is::Account(match account {
                    Account::OnList => words::Account::Electors,
                    Account::InBoxes => words::Account::Ballots,
                    Account::Invalid | Account::Blank | Account::Overvoted => words::Account::Invalid,
                    Account::Valid => words::Account::Valid,
                    _ => words::Account::Part,
                }),
                _ => return Ok(None),
            };
            told.columns.extend(positions.into_iter().map(|position| (position - 1, is)));
        }
        Ok(Some(told))
    }

    /// Gives columns the roles a person named.
    pub(crate) fn apply(&self, group: &mut Inspected) -> Result<(), DraftError> {
        for (_, name) in
            self.columns.iter().filter_map(|given| given.split_once('=')).filter(|(role, _)| role.trim() == "choice")
        {
            if group.form.contests().iter().any(|contest| contest.name == name.trim()) {
                group.form.keep_contest(name.trim());
            }
        }
        for (role, positions) in self.given(group)? {
            give(group, role, &positions);
        }
        Ok(())
    }
}

/// Gives a role to these columns and takes it from all others.
fn give(group: &mut Inspected, role: Role, positions: &[usize]) {
    let same = |other: Role| match (role.account(), other.account()) {
        (Some(account), Some(other)) => account == other,
        (None, None) => other == role,
        _ => false,
    };
    if role == Role::Station {
        group.roles.station = positions.to_vec();
        return;
    }
    // Each column of choices that a person names is one.
    let stays = |(other, why): &(Role, Why)| *other == Role::Beside || (*other == Role::Choice && *why == Why::Person);
    for (other, _) in group.roles.columns.iter_mut().filter(|column| same(column.0) && !stays(column)) {
        *other = Role::Unknown;
    }
    for position in positions {
        group.roles.columns[position - 1] = (role, Why::Person);
    }
    let layout = match role {
        Role::Choice if group.roles.of(Role::Votes).is_empty() => Layout::Choice,
        Role::Choice | Role::Votes => Layout::Long,
        Role::Option if matches!(group.roles.layout, Layout::Register | Layout::Unknown | Layout::Choice) => {
            Layout::Wide
        }
        _ => group.roles.layout,
    };
    group.roles.layout = layout;
}

/// Positions such as `3,5-9`, or headers, among columns with these names and whole headers.
pub(crate) fn positions(names: &[[&str; 2]], given: &str, columns: &str) -> Result<Vec<usize>, DraftError> {
    let missing = |column: &str| {
        let meant = did_you_mean(column, names.iter().flatten().copied().filter(|name| !name.is_empty()));
        DraftError::NoColumn { given: given.to_owned(), column: column.to_owned(), meant }
    };
    // A header may hold a comma itself.
    if let Some(position) = by_header(names, columns).filter(|_| columns.trim().parse::<usize>().is_err()) {
        return Ok(vec![position]);
    }
    let mut positions = Vec::new();
    for one in columns.split(',').map(str::trim) {
        let position = one.parse().ok().filter(|position| (1..=names.len()).contains(position));
        if let (Some(position), Some(headed)) = (position, by_header(names, one))
            && position != headed
        {
            return Err(DraftError::TwoColumns { given: given.to_owned(), position, headed });
        }
        let number = |text: &str| text.trim().parse::<usize>().ok();
        let range = one.split_once('-').and_then(|(first, last)| Some((number(first)?, number(last)?)));
        let found: Vec<usize> = match (by_header(names, one), one.parse::<usize>(), range) {
            (Some(position), _, _) | (None, Ok(position), _) => vec![position],
            (None, _, Some((first, last))) => (first..=last.min(names.len() + 1)).collect(),
            _ => return Err(missing(one)),
        };
        if found.is_empty() || found.iter().any(|position| !(1..=names.len()).contains(position)) {
            return Err(missing(one));
        }
        positions.extend(found);
    }
    Ok(positions)
}

fn by_header(names: &[[&str; 2]], name: &str) -> Option<usize> {
    names.iter().position(|both| both.contains(&name.trim())).filter(|at| !names[*at][0].is_empty()).map(|at| at + 1)
}
