//! A reading of a table in the terms of `election.toml`: a source without a layout.

mod rows;

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use saylau_reading::column::Groups;
use saylau_reading::grid::Class;
use saylau_reading::words::{self, Header};
use saylau_reading::{Reading, Table};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

pub(crate) use self::rows::{Cells, totals};
use super::BallotOption;
use super::contests::{CONTEST, Contest};
use super::options::{can_be_id, of_names, role, visible};
use crate::accounts::{self, line_of};
use crate::proven::{no_votes, plain};
use crate::settle::UNCHECKED;
use crate::{DraftChoices, DraftKind, Inspected};

pub(super) const EMPTY: Message = say!("empty cells count as no votes");

/// Where the figures of a table stand. Columns are positions, 1 for the first.
#[derive(Clone, Debug, Default)]
pub(crate) struct Described {
    pub(super) says: Vec<Message>,
    pub(super) contests: Vec<Contest>,
    /// Whether the options are listed; else they are whoever the files name.
    pub(super) listed: bool,
    /// Whether the table has other contests, too.
    pub(super) left_out: bool,
    /// The lines of the header, and those of the data where others stand below them.
    pub(super) header: (u64, u64),
    pub(super) lines: Option<(u64, u64)>,
    /// How the header of each table begins, where several with a title each stand below each other.
    pub(super) tables: Option<String>,
    /// The headers that name their column better than its position.
    pub(super) headers: BTreeMap<usize, String>,
    /// The column that no file has: it names the file of each row.
    pub(super) file: Option<usize>,
    /// All columns that name places, and those that tell stations apart.
    pub(super) places: Vec<usize>,
    pub(super) station: Vec<usize>,
    /// What names constituencies: those that decide for themselves, or those that do so only where the law says it.
    pub(super) constituency: Option<usize>,
    pub(super) district: Option<usize>,
    pub(super) contest: Vec<usize>,
    pub(super) choice: Vec<usize>,
    pub(super) votes: Vec<usize>,
    /// The columns in which the rows of one figure differ.
    pub(super) parts: Vec<usize>,
    /// The columns that are choices, where a row is a place, and those beside them that are known to be none.
    pub(super) options: Vec<usize>,
    pub(super) no_votes: Vec<usize>,
    /// Columns that count ballots, and cells that do.
    pub(crate) accounts: BTreeMap<Account, Vec<usize>>,
    pub(super) account_cells: BTreeMap<String, Account>,
    /// What else stands in cells without a figure.
    pub(super) empty: BTreeSet<String>,
    /// Whether an empty cell of votes is a zero.
    pub(crate) empty_is_zero: bool,
    /// Accounts that stand in every row of their station. The law needs them all; elsewhere only the valid ballots are surely of one contest.
    beside: BTreeMap<Account, Vec<usize>>,
    /// Other spellings of choices, each with the usual one.
    pub(super) spellings: BTreeMap<String, String>,
    /// Rows that are sums of others, and others that hold no votes.
    pub(super) total: Cells,
    pub(super) drop: Cells,
}

impl Described {
    /// What a table is by this reading; nothing where the language of `election.toml` cannot say it.
    pub(crate) fn of(table: &Table, reading: &Reading) -> Option<Self> {
        let roles = &reading.roles;
        let several_counts = table.others.iter().any(|(_, class)| *class == Class::OtherCount);
        let side_by_side =
            table.has_people_side_by_side() || (roles.contests.is_empty() && reading.facts.contests.len() > 1);
        if reading.facts.ballots || several_counts || side_by_side || table.turned {
            return None;
        }
        let positions = |columns: &[usize]| columns.iter().map(|at| at + 1).collect::<Vec<_>>();
        let wanted: BTreeSet<u32> = reading.contests.iter().map(|contest| contest.number).collect();
        let left_out = reading
            .facts
            .list
            .chunk_by(|one, next| one.contest == next.contest)
            .any(|run| !wanted.contains(&run[0].contest));
        let mut described = Self {
            says: says(table, reading),
            contests: contests(table, reading, !left_out),
            left_out,
            file: table.file_column().map(|column| column.at + 1),
            places: positions(&roles.places),
            station: positions(&telling(table, &roles.places)),
            constituency: roles.regions.first().map(|at| at + 1),
            district: roles
                .places
                .iter()
                .find(|at| table.columns[**at].header == Some(Header::Contest))
                .map(|at| at + 1),
            contest: positions(&roles.contests),
            total: totals(table, reading)?,
            empty: empty(table, if roles.votes.is_empty() { &roles.choices } else { &roles.votes }),
            ..Self::of_lines(table)
        };
        if roles.votes.is_empty() {
            (described.options, described.no_votes) = (positions(&roles.choices), no_votes(table, reading));
            described.says.extend((reading.missing.0 > 0).then_some(EMPTY));
            for (account, column) in accounts::columns(table, reading) {
                described.accounts.entry(account).or_default().push(column.at + 1);
            }
        } else {
            (described.choice, described.votes) = (positions(&roles.choices), positions(&roles.votes));
            described.account_cells = account_cells(reading);
            described.beside = accounts::in_every_row(table, reading);
            described.spellings = spellings(table, &roles.choices);
        }
        let (cells, one_table) = (&described.account_cells, described.tables.is_none());
        // A contest without a vote is dropped by its cells, or else left out by its name.
        let (counted, drop, left_out) = [false, true].into_iter().find_map(|left_out| {
            let counted = rows::counted(table, reading, cells, left_out);
            rows::dropped(table, reading, &counted, one_table).map(|drop| (counted, drop, left_out))
        })?;
        (described.drop, described.left_out) = (drop, described.left_out || left_out);
        described.parts = positions(&rows::parts(table, reading, &counted));
        if described.parts.iter().any(|part| described.votes.contains(part)) {
            described.says.push(say!("each candidate has several rows in a station; they are added up"));
        }
        Some(described)
    }

    /// Where the header and the data stand.
    fn of_lines(table: &Table) -> Self {
        let mut headers = headers(table);
        // The titles of tables below each other are a column that no line of the file has.
        if let (Some(head), Some(titles)) =
            (table.head.last(), table.columns.iter().rfind(|column| column.name == "title"))
            && titles.at >= head.len()
        {
            let unnamed = (1..).zip(head).filter(|(_, name)| name.is_empty());
            headers.extend(unnamed.map(|(at, _)| (at, format!("column {at}"))));
            headers.insert(titles.at + 1, titles.name.clone());
            let tables = head.iter().find(|cell| !cell.is_empty()).cloned();
            return Self { header: (1, 1), headers, tables, ..Self::default() };
        }
        let header = table.head_line.map_or((0, 0), |last| ((last + 1).saturating_sub(table.head.len() as u64), last));
        let data = table.lines.first().copied().zip(table.lines.last().copied());
        let beside = |(first, last): &(u64, u64)| {
            table.others.iter().any(|(line, _)| line > last || (header.1 + 1..*first).contains(line))
        };
        Self { header, lines: data.filter(|data| table.files.len() == 1 && beside(data)), headers, ..Self::default() }
    }

    /// The same for this kind of election, whose contests may be the constituencies of one.
    pub(crate) fn fitted(mut self, choices: &DraftChoices) -> Option<Self> {
        // Where a row is a place, what tells contests apart is where they are held. Seats of its own make a place a contest.
        let of_places = self.choice.is_empty()
            && choices.splits()
            && self.contests.iter().all(|contest| seats_in(&contest.id).is_none());
        let by_law = choices.kind.in_constituencies();
        match (&self.contest[..], &mut self.contests[..]) {
            (&[column], _) if self.left_out => self.district = self.district.or(Some(column)),
            _ if self.left_out => {}
            (&[column], all) if self.constituency.is_none() && (by_law || (of_places && all.len() > 1)) => {
                let options = all.iter().flat_map(|contest| contest.options.clone()).collect();
                self.contests = vec![Contest { id: CONTEST.to_owned(), options, apart: true, ..Contest::default() }];
                // Stations may be numbered anew in each.
                if !self.places.contains(&column) {
                    self.station.insert(0, column);
                }
                (self.constituency, self.contest) = (Some(column), Vec::new());
            }
            (_, [only]) => (only.id, self.contest) = (CONTEST.to_owned(), Vec::new()),
            _ if by_law => return None,
            _ => {}
        }
        self.beside.retain(|account, _| *account == Account::Valid || choices.kind != DraftKind::Custom);
        self.accounts.append(&mut self.beside);
        self.listed = choices.answers();
        Some(self)
    }

    /// The column of the constituencies that decide for themselves.
    pub(super) fn held_in(&self, choices: &DraftChoices) -> Option<usize> {
        self.constituency.or(self.district.filter(|_| choices.kind.in_constituencies()))
    }

    /// The same with positions for the headers that these files write with other blanks or marks.
    pub(super) fn as_written(&self, group: &Inspected) -> Self {
        let mut own = self.clone();
        own.headers.retain(|at, name| {
            self.tables.is_some() || group.columns.get(at - 1).is_none_or(|column| column.name == *name)
        });
        own
    }

    /// The same with its ballot papers written out.
    pub(crate) fn listed(&self) -> Self {
        Self { listed: true, says: self.says.iter().filter(|says| **says != EMPTY).cloned().collect(), ..self.clone() }
    }

    /// The same with the accounts that a person names.
    pub(crate) fn with_accounts(mut self, told: BTreeMap<Account, Vec<usize>>) -> Self {
        self.accounts.retain(|_, columns| !told.values().flatten().any(|column| columns.contains(column)));
        self.accounts.extend(told);
        self
    }

    /// The same with no votes in its empty cells.
    pub(crate) fn with_zeros(&self) -> Self {
        Self { empty_is_zero: true, ..self.clone() }
    }

    /// The same with its totals passed over; nothing where it has none.
    pub(crate) fn without_totals(&self) -> Option<Self> {
        let mut bare = self.clone();
        for (column, cells) in std::mem::take(&mut bare.total) {
            bare.drop.entry(column).or_default().extend(cells);
        }
        (!self.total.is_empty()).then_some(bare)
    }

    /// The same without what is said of ballots that are no votes; nothing where nothing is.
    pub(crate) fn without_accounts(&self) -> Option<Self> {
        let mut bare = Self { accounts: BTreeMap::new(), account_cells: BTreeMap::new(), ..self.clone() };
        bare.says.push(UNCHECKED);
        if let ([choice], false) = (&self.choice[..], self.account_cells.is_empty()) {
            bare.drop.entry(*choice).or_default().extend(self.account_cells.keys().cloned());
        }
        (!self.accounts.is_empty() || !self.account_cells.is_empty()).then_some(bare)
    }
}

/// Where the votes and the names stand, and what else is to be looked at. Whoever chose a reading need not check what it is.
pub(crate) fn says(table: &Table, reading: &Reading) -> Vec<Message> {
    let roles = &reading.roles;
    let headed = |columns: &[usize]| super::called(columns.iter().map(|at| (at + 1, table.columns[*at].name.as_str())));
    let (votes, names, contests) = (headed(&roles.votes), headed(&roles.choices), headed(&roles.contests));
    let first = if reading.says == Message::default() {
        None
    } else if reading.facts.ballots {
        Some(say!("each row is a ballot, and {names} says what was chosen"))
    } else if roles.votes.is_empty() && roles.choices.len() == 1 {
        Some(say!("each row is a place, and {names} is the only choice"))
    } else if roles.votes.is_empty() {
        let (first, last) = (headed(&roles.choices[..1]), headed(&roles.choices[roles.choices.len() - 1..]));
        let columns = roles.choices.len();
        Some(say!("each row is a place, and the {columns} columns from {first} to {last} are the choices"))
    } else if roles.contests.is_empty() {
        Some(say!("the votes are in {votes}, and the names in {names}"))
    } else {
        Some(say!("the votes are in {votes}, the names in {names} and the contests in {contests}"))
    };
    first.into_iter().chain(reading.notes.iter().map(plain)).collect()
}

/// As many of these columns as tell their rows apart as all of them do.
fn telling(table: &Table, columns: &[usize]) -> Vec<usize> {
    let count = |columns: &[usize]| Groups::by(&table.at(columns), table.rows()).count();
    let all = count(columns);
    if let Some(one) = columns.iter().find(|column| count(&[**column]) == all) {
        return vec![*one];
    }
    let mut told = columns.to_vec();
    for column in columns.iter().rev() {
        let others: Vec<usize> = told.iter().copied().filter(|other| other != column).collect();
        if count(&others) == all {
            told = others;
        }
    }
    told
}

/// The contests, which may be `all` of the table, and who stands in each, by their cells as the election joins them.
fn contests(table: &Table, reading: &Reading, all: bool) -> Vec<Contest> {
    let joined = |columns: &[usize], row: usize, between: &str| {
        let cells = columns.iter().map(|at| table.columns[*at].name_of(row));
        cells.filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join(between)
    };
    let (roles, mut standing) = (&reading.roles, standing(reading));
    let mut found: Vec<Contest> = Vec::new();
    let mut first = BTreeMap::new();
    for fact in reading.facts.list.iter().filter(|fact| standing.remove(&(fact.contest, fact.choice))) {
        let (at, number) = *first.entry(joined(&roles.contests, fact.row as usize, "/")).or_insert_with_key(|id| {
            let title = Some(joined(&roles.contests, fact.row as usize, " ")).filter(|title| !title.is_empty());
            found.push(Contest { id: id.clone(), title, ..Contest::default() });
            (found.len() - 1, fact.contest)
        });
        let name = &reading.facts.choices[fact.choice as usize].text;
        let id = if roles.votes.is_empty() { name.clone() } else { joined(&roles.choices, fact.row as usize, "/") };
        found[at].options.push(BallotOption { id, name: visible(name), role: role(name), column: None });
        // Regions may each hold a contest of one name.
        found[at].apart |= number != fact.contest;
    }
    if !all || roles.votes.is_empty() {
        return found;
    }
    // A contest without a figure is still to be counted.
    let mut awaited: BTreeMap<String, BTreeSet<String>> =
        reading.unreported(table).into_iter().map(|row| (joined(&roles.contests, row, "/"), BTreeSet::new())).collect();
    awaited.retain(|id, _| !id.is_empty() && !first.contains_key(id));
    if awaited.is_empty() {
        return found;
    }
    for row in 0..table.rows() {
        if let Some(names) = awaited.get_mut(&joined(&roles.contests, row, "/")) {
            names.insert(joined(&roles.choices, row, "/"));
        }
    }
    for (id, names) in awaited {
        let people = names.iter().map(String::as_str).filter(|name| !name.is_empty() && words::account(name).is_none());
        found.push(Contest { id, options: of_names(people), awaited: true, ..Contest::default() });
    }
    found
}

/// The texts by which these columns say that a cell has no figure.
fn empty(table: &Table, columns: &[usize]) -> BTreeSet<String> {
    let texts = columns.iter().flat_map(|at| &table.columns[*at].texts[1..]);
    texts.filter(|text| words::is_nothing(text)).map(ToString::to_string).collect()
}

/// Who stands in which contest, both by their numbers.
fn standing(reading: &Reading) -> FxHashSet<(u32, u32)> {
    let contests = reading.contests.iter();
    contests.flat_map(|contest| contest.options.iter().map(|(choice, ..)| (contest.number, *choice))).collect()
}

/// The names among the choices that are lines of a protocol.
fn account_cells(reading: &Reading) -> BTreeMap<String, Account> {
    let voted_for: BTreeSet<u32> = standing(reading).into_iter().map(|(_, choice)| choice).collect();
    let others = (0..)
        .zip(&reading.facts.choices)
        .filter(|(choice, name)| !voted_for.contains(choice) && name.account < Some(words::Account::Total));
    let mut lines: BTreeMap<_, _> =
        others.filter_map(|(_, name)| Some((name.text.clone(), line_of(&name.text, name.account)?))).collect();
    // A total that does not fit has to stop a certification.
    if lines.values().all(|line| *line == Account::OnList)
        && reading.contests.iter().any(|contest| contest.misfit().is_some())
    {
        let totals = reading.facts.choices.iter().filter(|name| name.account == Some(words::Account::Total));
        lines.extend(totals.map(|name| (name.text.clone(), Account::Valid)));
    }
    // Publishers count blank ballots beside the invalid ones, and a protocol among them.
    if lines.iter().any(|(name, line)| *line == Account::Invalid && name != line.name()) {
        lines
            .values_mut()
            .filter(|line| matches!(line, Account::Blank | Account::Overvoted))
            .for_each(|line| *line = Account::Invalid);
    }
    lines
}

/// The names in the only column of choices that are written otherwise in most rows.
fn spellings(table: &Table, choices: &[usize]) -> BTreeMap<String, String> {
    let &[at] = choices else { return BTreeMap::new() };
    let names = (0..table.rows()).map(|row| (table.columns[at].text(row), table.columns[at].name_of(row)));
    names
        .filter(|(text, usual)| text != usual && !usual.is_empty())
        .map(|(text, usual)| (text.to_owned(), usual.to_owned()))
        .collect()
}

/// The headers that name their column better than its position: short, and on no other.
fn headers(table: &Table) -> BTreeMap<usize, String> {
    let [head] = &table.head[..] else { return BTreeMap::new() };
    let plain = |name: &str| {
        can_be_id(name)
            && !name.contains('*')
            && !name.starts_with(|first: char| first.is_ascii_digit() || first == '-')
    };
    let once = |name: &str| head.iter().filter(|other| *other == name).count() == 1;
    (1..).zip(head).filter(|(_, name)| plain(name) && once(name)).map(|(at, name)| (at, name.clone())).collect()
}
