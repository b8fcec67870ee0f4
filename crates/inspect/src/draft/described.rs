//! A reading of a table in the terms of `election.toml`: a source without a layout.

mod numbers;
mod rows;

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use saylau_reading::grid::Class;
use saylau_reading::words::{self, Header};
use saylau_reading::{Reading, Table};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

pub(crate) use self::numbers::Numbers;
pub(crate) use self::rows::Cells;
use self::rows::totals;
use super::BallotOption;
use super::contests::{CONTEST, Contest};
use super::options::{can_be_id, of_headers, of_names, role, visible};
use crate::open::OpenTable;
use crate::source::Written;
use crate::taken::Taken;
use crate::{DraftChoices, DraftKind, accounts};

pub(super) const EMPTY: Message = say!("empty cells count as no votes");

/// Where the figures of a table stand. Columns are positions, 1 for the first.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a line of its own")]
pub(crate) struct Described {
    /// What a person should look at, beyond what the reading assumes.
    pub(super) says: Vec<Message>,
    pub(super) contests: Vec<Contest>,
    /// Whether the options are listed; else they are whoever the files name.
    pub(super) listed: bool,
    /// Whether every place has a figure for everybody who stands.
    is_full: bool,
    /// Whether a register lists its stations, and none is of two contests: then these are constituencies, and no station is missing in the others.
    pub(crate) shares_no_station: bool,
    /// Whether the table has other contests, too.
    pub(super) left_out: bool,
    pub(super) written: Written,
    pub(super) turned: bool,
    /// The lines of the header, and those of the data where others stand below them.
    pub(super) header: (u64, u64),
    pub(super) lines: Option<(u64, u64)>,
    /// How the header of each table begins, where several with a title each stand below each other.
    pub(super) tables: Option<String>,
    /// The column that no file has: it names the file of each row.
    pub(super) file: Option<usize>,
    /// All columns that name places, and those that tell stations apart.
    places: Vec<usize>,
    pub(super) station: Vec<usize>,
    pub(super) region: Option<usize>,
    /// What names constituencies: those that decide for themselves, or those that do so only where the law says it.
    pub(super) constituency: Option<usize>,
    district: Option<usize>,
    pub(super) contest: Vec<usize>,
    pub(super) choice: Vec<usize>,
    pub(super) votes: Vec<usize>,
    /// The columns in which the rows of one figure differ.
    pub(super) parts: Vec<usize>,
    /// The columns in which an empty cell repeats the one above it.
    pub(super) merged: Vec<usize>,
    /// Where a row is a place: the columns of each choice, and those beside them that are known to be none.
    pub(super) options: Vec<(String, Vec<usize>)>,
    pub(super) no_votes: Vec<usize>,
    /// Columns that count ballots, and cells that do.
    pub(super) accounts: BTreeMap<Account, Vec<usize>>,
    pub(super) account_cells: BTreeMap<String, Account>,
    /// What else stands in cells without a figure.
    pub(super) empty: BTreeSet<String>,
    /// How many cells of votes are empty, and whether each is a zero.
    pub(super) blank: usize,
    pub(crate) empty_is_zero: bool,
    /// How many votes there are for each ballot, where there are more than ballots.
    pub(super) votes_a_ballot: Option<u128>,
    /// Other spellings of choices, each with the usual one.
    pub(super) spellings: BTreeMap<String, String>,
    /// Rows that are sums of others, and others that hold no votes.
    pub(super) total: Cells,
    pub(super) drop: Cells,
    /// Rows that a person leaves out.
    pub(super) skipped: Cells,
}

impl Described {
    /// What a table is by its reading; nothing where the language of `election.toml` cannot say it.
    pub(crate) fn of(taken: &Taken) -> Option<Self> {
        let Taken { table, reading, .. } = taken;
        let roles = &reading.roles;
        let several_counts = table.others.iter().any(|(_, class)| *class == Class::OtherCount);
        let side_by_side = taken.open.is_rearranged || (roles.contests.is_empty() && reading.facts.contests.len() > 1);
        // No file has the column that names the files.
        let skips_files =
            table.file_column().is_some_and(|file| taken.open.applied.skipped.contains_key(&(file.at + 1)));
        if reading.facts.ballots || several_counts || side_by_side || skips_files {
            return None;
        }
        let positions = |columns: &[usize]| columns.iter().map(|at| at + 1).collect::<Vec<_>>();
        let wanted: BTreeSet<u32> = reading.contests.iter().map(|contest| contest.number).collect();
        let mut runs = reading.facts.list.chunk_by(|one, next| one.contest == next.contest);
        let left_out = runs.any(|run| !wanted.contains(&run[0].contest));
        let votes = if taken.is_wide() { &roles.choices } else { &roles.votes };
        let named = roles.places.iter().chain(&roles.contests).chain(&roles.regions).copied();
        let is_merged =
            |at: &usize| table.columns[*at].is_filled_down() || (table.turned && table.columns[*at].header.is_some());
        let mut described = Self {
            left_out,
            turned: table.turned,
            file: table.file_column().map(|column| column.at + 1),
            places: positions(&roles.places),
            station: positions(&taken.station),
            region: taken.region().map(|at| at + 1),
            constituency: roles.regions.first().map(|at| at + 1),
            district: Self::district(taken),
            contest: positions(&roles.contests),
            merged: named.filter(is_merged).map(|at| at + 1).collect::<BTreeSet<_>>().into_iter().collect(),
            accounts: taken.accounts.iter().map(|(account, columns)| (*account, positions(columns))).collect(),
            total: totals(table, reading)?,
            empty: empty(table, votes).chain(taken.account_gaps().into_keys().map(str::to_owned)).collect(),
            blank: reading.missing.0,
            skipped: taken.open.applied.skipped.clone(),
            votes_a_ballot: taken.votes_a_ballot(),
            ..Self::of_lines(taken.open)
        };
        described.written.numbers = Numbers::of(table, votes.iter().chain(taken.accounts.values().flatten()).copied());
        let mut ids = BTreeMap::new();
        if taken.is_wide() {
            (ids, described.options) = columns_of_choices(table, reading)?;
            described.no_votes = taken.no_votes();
        } else {
            (described.choice, described.votes) = (positions(&roles.choices), positions(&roles.votes));
            described.account_cells = accounts::among_choices(reading);
            described.spellings = spellings(table, &roles.choices);
            described.empty_is_zero = described.blank > 0 && !taken.awaits();
        }
        described.contests = contests(table, reading, &ids, !left_out);
        described.is_full = is_full(reading);
        let (cells, one_table) = (&described.account_cells, described.tables.is_none());
        // A contest without a vote is dropped by its cells, or else left out by its name.
        let (counted, drop, left_out) = [false, true].into_iter().find_map(|left_out| {
            let counted = rows::counted(table, reading, cells, left_out);
            rows::dropped(table, reading, &counted, one_table).map(|drop| (counted, drop, left_out))
        })?;
        (described.drop, described.left_out) = (drop, described.left_out || left_out);
        if one_table {
            described.without_titles(taken)?;
        }
        described.parts = positions(&rows::parts(table, reading, &counted));
        if described.parts.iter().any(|part| described.votes.contains(part)) {
            described.says.push(say!("each candidate has several rows in a station; they are added up"));
        }
        Some(described)
    }

    /// Passes over the notes among the rows. Where they name the place of those below them, no column says that, so it cannot name contests.
    fn without_titles(&mut self, Taken { open, table, .. }: &Taken) -> Option<()> {
        let data = self.lines.map_or(self.header.1 + 1..=u64::MAX, |(first, last)| first..=last);
        let notes = table
            .others
            .iter()
            .filter(|(line, class)| matches!(class, Class::Note | Class::Signature) && data.contains(line));
        let notes = notes.map(|(line, _)| *line).filter(|line| table.place(*line).1 > self.header.1);
        for row in open.rows(notes).into_values() {
            let Some((at, cell)) = row.cells.into_iter().enumerate().find(|(_, cell)| !cell.is_empty()) else {
                continue;
            };
            // A cell that stands in the data too would take those rows with it.
            if table.columns.get(at).is_some_and(|column| column.texts.iter().all(|text| **text != cell)) {
                self.drop.entry(at + 1).or_default().insert(cell);
            }
        }
        let is_title = |position: &usize| {
            table.columns[position - 1].name == "title" && table.head.last().is_some_and(|head| *position > head.len())
        };
        self.station.retain(|position| !is_title(position));
        (!self.contest.iter().any(is_title)).then_some(())
    }

    /// The position of the column of constituencies, where the reading adds them up.
    pub(crate) fn district(Taken { table, reading, .. }: &Taken) -> Option<usize> {
        reading.roles.places.iter().find(|at| table.columns[**at].header == Some(Header::Contest)).map(|at| at + 1)
    }

    /// Where the header and the data stand.
    fn of_lines(open: &OpenTable) -> Self {
        let (table, mut headers) = (&open.table, headers(open));
        let written = |headers| Written { headers, ..Written::default() };
        // The titles of tables below each other are a column that no line of the file has.
        if let (Some(head), Some(titles)) =
            (table.head.last(), table.columns.iter().rfind(|column| column.name == "title"))
            && titles.at >= head.len()
            && table.others.iter().filter(|(_, class)| *class == Class::Header).count()
                > table.head.len() * table.files.len()
        {
            let unnamed = (1..).zip(head).filter(|(_, name)| name.is_empty());
            headers.extend(unnamed.map(|(at, _)| (at, format!("column {at}"))));
            headers.insert(titles.at + 1, titles.name.clone());
            let tables = head.iter().find(|cell| !cell.is_empty()).cloned();
            return Self { header: (1, 1), written: written(headers), tables, ..Self::default() };
        }
        let header = table.head_line.map_or((0, 0), |last| ((last + 1).saturating_sub(table.head.len() as u64), last));
        let data = table.lines.first().copied().zip(table.lines.last().copied());
        let beside = |(first, last): &(u64, u64)| {
            table.others.iter().any(|(line, _)| line > last || (header.1 + 1..*first).contains(line))
        };
        let lines = data.filter(|data| table.files.len() == 1 && open.is_whole() && (table.turned || beside(data)));
        Self { header, lines, written: written(headers), ..Self::default() }
    }

    /// The same for this kind of election, whose contests may be the constituencies of one. Unless the table is `alone`, titles tell its contests from
    /// those of others.
    pub(crate) fn fitted(mut self, choices: &DraftChoices, alone: bool) -> Option<Self> {
        // Where a row is a place, what tells contests apart is where they are held. Seats of its own make a place a contest.
        let of_places = ((self.choice.is_empty() && choices.rule.is_some()) || self.shares_no_station)
            && choices.splits()
            && self.contests.iter().all(|contest| seats_in(&contest.id).is_none());
        let by_law = choices.kind.in_constituencies();
        match (&self.contest[..], &mut self.contests[..]) {
            (&[column], _) if self.left_out => self.district = self.district.or(Some(column)),
            _ if self.left_out => {}
            (&[column], all) if self.constituency.is_none() && (by_law || (of_places && (all.len() > 1 || !alone))) => {
                let options = all.iter().flat_map(|contest| contest.options.clone()).collect();
                self.contests = vec![Contest { id: CONTEST.to_owned(), options, apart: true, ..Contest::default() }];
                // Stations may be numbered anew in each.
                if !self.places.contains(&column) && !self.shares_no_station {
                    self.station.insert(0, column);
                }
                (self.constituency, self.contest) = (Some(column), Vec::new());
            }
            (_, [only]) if alone || only.id.is_empty() => (only.id, self.contest) = (CONTEST.to_owned(), Vec::new()),
            _ if by_law => return None,
            _ => {}
        }
        Some(self.with_papers(choices, alone))
    }

    /// The same as a contest of this name among those of other tables; nothing where it has several.
    pub(crate) fn called(mut self, name: &str, choices: &DraftChoices) -> Option<Self> {
        let [only] = &mut self.contests[..] else { return None };
        only.id = visible(&format!("{name} {}", only.title.take().unwrap_or_default()));
        self.contest = Vec::new();
        (!self.left_out && !choices.kind.in_constituencies()).then(|| self.with_papers(choices, true))
    }

    /// Lists the options where the ballot paper is known. The law fixes it before anybody votes, so a name that is new or missing later is a mistake.
    fn with_papers(mut self, choices: &DraftChoices, alone: bool) -> Self {
        let by_law = choices.kind != DraftKind::Custom;
        let is_one = alone || !(choices.kind.in_constituencies() || self.constituency.is_some());
        // Valid ballots show whether an empty cell is a zero.
        let lacks = self.blank > 0 && !self.accounts.contains_key(&Account::Valid) && !choices.kind.in_constituencies();
        self.listed =
            choices.answers() || (is_one && self.is_full && (by_law || self.choice.is_empty())) || (by_law && lacks);
        if self.choice.is_empty() && self.blank > 0 && !self.listed {
            self.says.push(EMPTY);
        }
        self
    }

    /// The column of the constituencies that decide for themselves.
    pub(super) fn held_in(&self, choices: &DraftChoices) -> Option<usize> {
        self.constituency.or(self.district.filter(|_| choices.kind.in_constituencies()))
    }

    /// The same with its ballot papers written out.
    pub(crate) fn listed(self) -> Self {
        Self { listed: true, says: Vec::new(), ..self }
    }

    /// Passes over the rows of totals. Says whether it has any.
    pub(crate) fn pass_over_totals(&mut self) -> bool {
        let total = std::mem::take(&mut self.total);
        let has_any = !total.is_empty();
        for (column, cells) in total {
            self.drop.entry(column).or_default().extend(cells);
        }
        has_any
    }

    /// Leaves out accounts that count something else. Says whether it has any of them.
    pub(crate) fn leave_out(&mut self, mistaken: &[Account]) -> bool {
        let (columns, cells): (BTreeMap<_, _>, BTreeMap<_, _>);
        (columns, self.accounts) =
            std::mem::take(&mut self.accounts).into_iter().partition(|(account, _)| mistaken.contains(account));
        (cells, self.account_cells) =
            std::mem::take(&mut self.account_cells).into_iter().partition(|(_, account)| mistaken.contains(account));
        let has_any = !columns.is_empty() || !cells.is_empty();
        self.says.extend(has_any.then(|| accounts::unchecked(mistaken)));
        let is_free = |at: &usize| self.choice.is_empty() && self.accounts.values().all(|others| !others.contains(at));
        let free: Vec<usize> = columns.into_values().flatten().filter(is_free).collect();
        self.no_votes.extend(free);
        if let ([choice], false) = (&self.choice[..], cells.is_empty()) {
            self.drop.entry(*choice).or_default().extend(cells.into_keys());
        }
        has_any
    }
}

/// The identifier of each choice by its name, and its columns.
type ChoiceColumns = (BTreeMap<String, String>, Vec<(String, Vec<usize>)>);

/// The columns of choices side by side. Nothing where a choice has not the name of its columns.
fn columns_of_choices(table: &Table, reading: &Reading) -> Option<ChoiceColumns> {
    let standing: BTreeSet<u32> = standing(reading).into_iter().map(|(_, choice)| choice).collect();
    let names: Vec<&str> =
        standing.iter().map(|choice| reading.facts.choices[*choice as usize].text.as_str()).collect();
    let (mut ids, mut options) = (BTreeMap::new(), Vec::new());
    for (name, option) in names.iter().zip(of_headers(&names)) {
        let columns = table.at(&reading.roles.choices).into_iter();
        // Namesakes are told apart by their positions.
        let has_name = |column: &&saylau_reading::column::Column| {
            let numbered = format!("{} ({})", column.name, column.at + 1);
            *name == if names.contains(&numbered.as_str()) { &numbered } else { &column.name }
        };
        let columns: Vec<usize> = columns.filter(has_name).map(|column| column.at + 1).collect();
        ids.insert((*name).to_owned(), option.id.clone());
        options.push((option.id, Some(columns).filter(|columns| !columns.is_empty())?));
    }
    Some((ids, options))
}

/// Whether all contests have the same choices, and each of these has a figure wherever one has.
fn is_full(reading: &Reading) -> bool {
    let standing = standing(reading);
    let choices = standing.iter().map(|(_, choice)| choice).collect::<FxHashSet<_>>().len();
    let runs = reading.facts.list.chunk_by(|one, next| (one.contest, one.place) == (next.contest, next.place));
    let mut figures: rustc_hash::FxHashMap<(u32, u32), usize> = rustc_hash::FxHashMap::default();
    for run in runs {
        let votes = run.iter().filter(|fact| standing.contains(&(fact.contest, fact.choice))).count();
        *figures.entry((run[0].contest, run[0].place)).or_default() += votes;
    }
    figures.into_values().all(|figures| figures == 0 || figures == choices)
}

/// The contests, which may be `all` of the table, and who stands in each, by their cells as the election joins them. Choices that are
/// columns have `ids`.
fn contests(table: &Table, reading: &Reading, ids: &BTreeMap<String, String>, all: bool) -> Vec<Contest> {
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
        let id = ids.get(name).cloned().unwrap_or_else(|| joined(&roles.choices, fact.row as usize, "/"));
        found[at].options.push(BallotOption { id, name: visible(name), role: role(name) });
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
fn empty(table: &Table, columns: &[usize]) -> impl Iterator<Item = String> {
    let texts = columns.iter().flat_map(|at| &table.columns[*at].texts[1..]);
    texts.filter(|text| words::is_nothing(text)).map(ToString::to_string)
}

/// Who stands in which contest, both by their numbers.
fn standing(reading: &Reading) -> FxHashSet<(u32, u32)> {
    let contests = reading.contests.iter();
    contests.flat_map(|contest| contest.options.iter().map(|(choice, ..)| (contest.number, *choice))).collect()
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

/// The headers that name their column better than its position: short, on no other, and written without stray blanks or marks.
pub(crate) fn headers(open: &OpenTable) -> BTreeMap<usize, String> {
    let table = &open.table;
    let [head] = &table.head[..] else { return BTreeMap::new() };
    let written = if table.turned { None } else { open.rows(table.head_line).pop_first() };
    let plain = |at: usize, name: &str| {
        can_be_id(name)
            && !name.contains('*')
            && !name.starts_with(|first: char| first.is_ascii_digit() || first == '-')
            && written.as_ref().is_none_or(|(_, row)| row.cells.get(at - 1).is_some_and(|cell| cell == name))
    };
    let once = |name: &str| head.iter().filter(|other| *other == name).count() == 1;
    (1..).zip(head).filter(|(at, name)| plain(*at, name) && once(name)).map(|(at, name)| (at, name.clone())).collect()
}
