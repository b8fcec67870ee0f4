//! Translates the reading of a table of totals into a `[[source]]` of `election.toml` that needs no `layout`.

pub mod contests;
pub(crate) mod numbers;
mod quirks;
mod rows;

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;
use saylau_columns::cell::is_spreadsheet_error;
use saylau_draft::election::contest::{CONTEST, may_stand};
use saylau_draft::election::options::{from_headers, from_names, name_numbers};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::source::File;
use saylau_draft::words::choices::{can_be_id, role};
use saylau_reading::facts::NAMELESS;
use saylau_reading::grid::Class;
use saylau_reading::words::{self, Header};
use saylau_reading::{Reading, Table};
use saylau_statement::compile::{BallotOption, EmptyVotes, TableFormat, TotalsSource, visible};
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

use self::contests::Contest;
use self::numbers::number_format;
use self::rows::totals;
use crate::propose::totals::TableReading;
use crate::propose::totals::accounts::adds_up;
use crate::propose::totals::reading::standing;
use crate::state::OpenTable;
use crate::state::columns::seats_columns;
use crate::state::headers::is_spelt_twice;

/// A table of totals as a source, with what the draft needs to know of its contests.
#[derive(Clone, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct TotalsLayout {
    pub(super) source: TotalsSource,
    /// Remarks for the user to check, in addition to the reading's own assumptions.
    pub(super) says: Vec<Message>,
    pub(super) contests: Vec<Contest>,
    /// Whether the draft lists the options, instead of taking them from the files at count time.
    pub(super) listed: bool,
    /// Whether every place has a figure for every candidate.
    is_full: bool,
    /// Whether the ballots show that the empty cells are zeros.
    has_no_gaps: bool,
    /// Whether a register lists the stations and none is in two contests. The contests are then constituencies, and
    /// one's stations are not missing from the others.
    pub(crate) shares_no_station: bool,
    /// The 1-based positions of all place columns.
    places: Vec<usize>,
    /// The position of a column of constituencies that are decided separately only if the law says so.
    district: Option<usize>,
    /// The number of empty vote cells; `empty_is_zero` says whether they count as 0.
    pub(super) blank: usize,
    pub(super) empty_is_zero: bool,
    /// The number of votes per ballot, if there are more votes than ballots.
    pub(super) votes_a_ballot: Option<u128>,
}

impl TotalsLayout {
    /// Describes a table from its reading; `None` if `election.toml` cannot express its layout.
    pub fn from_reading(taken: &TableReading, choices: &DraftChoices) -> Option<Self> {
        let TableReading { table, reading, .. } = taken;
        let roles = &reading.roles;
        let several_counts = table.lines_of(Class::OtherCount).next().is_some();
        let side_by_side = taken.open.is_rearranged || has_contests_side_by_side(reading);
        // The columns of file names and titles are virtual, so no skip rule can refer to them.
        let skips_files = table
            .file_column()
            .into_iter()
            .chain(table.title_column())
            .any(|added| taken.open.applied.skipped.contains_key(&(added.at + 1)));
        // `election.toml` has spellings for names only, not for constituencies.
        let is_split = table.columns.iter().any(|column| {
            let is_added_up = roles.places.contains(&column.at) && !choices.in_constituencies();
            let divides =
                roles.contests.contains(&column.at) || (column.header == Some(Header::Contest) && !is_added_up);
            divides && is_spelt_twice(column)
        });
        // Stacked tables are found by their header.
        let lacks_header = table.head.is_empty() && table.title_column().is_some();
        if taken.open.is_cut_out() || !taken.elsewhere.is_empty() || has_header_in_merged_cell(table) {
            return None;
        }
        if reading.facts.ballots || lacks_header || several_counts || side_by_side || skips_files || is_split {
            return None;
        }
        let positions = |columns: &[usize]| columns.iter().map(|at| at + 1).collect::<Vec<_>>();
        let wanted: BTreeSet<u32> = reading.contests.iter().map(|contest| contest.number).collect();
        let mut runs = reading.facts.list.chunk_by(|one, next| one.contest == next.contest);
        let left_out = runs.any(|run| !wanted.contains(&run[0].contest));
        let votes = if taken.is_wide() { &roles.choices } else { &roles.votes };
        let named = roles
            .places
            .iter()
            .chain(&roles.contests)
            .chain(&roles.regions)
            .chain(taken.accounts.values().flatten().filter(|_| !table.turned))
            .copied();
        let is_merged =
            |at: &usize| table.columns[*at].is_filled_down() || (table.turned && table.columns[*at].header.is_some());
        let source = TotalsSource {
            left_out,
            turned: table.turned,
            filled_rows: if table.turned { filled_rows(taken.open)? } else { Vec::new() },
            file: table.file_column().map(|column| column.at + 1),

            station: positions(&taken.station),
            region: taken.region().map(|at| at + 1),
            constituency: roles.regions.first().map(|at| at + 1),

            contest: positions(&roles.contests),
            merged: named.filter(is_merged).map(|at| at + 1).collect::<BTreeSet<_>>().into_iter().collect(),
            accounts: taken.accounts.iter().map(|(account, columns)| (*account, positions(columns))).collect(),
            total: totals(table, reading)?,
            empty: empty_placeholders(table, votes)
                .chain(taken.account_gaps().into_keys().map(str::to_owned))
                .collect(),

            skipped: taken.open.applied.skipped.clone(),

            ..Self::from_lines(taken.open)
        };
        let mut described = Self {
            source,
            places: positions(&roles.places),
            district: taken.district(),
            blank: reading.missing.0,
            has_no_gaps: reading.missing.0 == 0
                || taken.accounts.contains_key(&Account::Valid)
                || adds_up(table, reading, &taken.accounts),
            votes_a_ballot: taken.votes_per_ballot(),
            ..Self::default()
        };
        described.source.written.numbers =
            number_format(table, votes.iter().chain(taken.accounts.values().flatten()).copied());
        let mut ids = BTreeMap::new();
        if taken.is_wide() {
            (ids, described.source.options) = columns_of_choices(table, reading)?;
            described.source.no_votes = taken.non_vote_columns();
        } else {
            (described.source.choice, described.source.votes) = (positions(&roles.choices), positions(&roles.votes));
            described.source.no_votes = positions(&seats_columns(&taken.open.given));
            described.source.account_cells = taken.account_rows.clone();
            described.source.spellings = spellings(table, &roles.choices);
            described.empty_is_zero = described.blank > 0 && !taken.has_unreported();
        }
        described.contests = contests(taken, &ids, !left_out);
        described.is_full = is_full(reading);
        let (cells, one_table) = (&described.source.account_cells, described.source.tables.is_none());
        // Drop a contest without votes by its cells if possible, or else leave it out by name.
        let (counted, drop, left_out) = [false, true].into_iter().find_map(|left_out| {
            let counted = rows::counted(table, reading, cells, left_out);
            rows::dropped(table, reading, &counted, one_table).map(|drop| (counted, drop, left_out))
        })?;
        (described.source.drop, described.source.left_out) = (drop, described.source.left_out || left_out);
        if one_table {
            described.drop_note_rows(taken)?;
        }
        described.source.parts = positions(&rows::parts(taken, &counted)?);
        if described.source.parts.iter().any(|part| described.source.votes.contains(part)) {
            described.says.push(say!("each candidate has several rows in a station; they are added up"));
        }
        // Who picks a reading has answered the question about its totals. The count cannot tell which columns a subtotal sums.
        if (taken.is_chosen || (table.turned && rows::has_partial_subtotals(taken))) && reading.misfit.is_none() {
            for (column, cells) in std::mem::take(&mut described.source.total) {
                described.source.drop.entry(column).or_default().extend(cells);
            }
        }
        described.add_untidy_spellings(taken);
        described.covers_quirks(taken).then_some(described)
    }

    /// Adds drop rules for the notes among the data rows. Returns `None` if only such title rows tell the contests or
    /// the stations apart, since no column holds them.
    fn drop_note_rows(&mut self, TableReading { open, table, .. }: &TableReading) -> Option<()> {
        let data = self.source.lines.map_or(self.source.header.1 + 1..=u64::MAX, |(first, last)| first..=last);
        let notes = table.others.iter().filter(|(line, class)| {
            (matches!(class, Class::Note | Class::Signature) || (*class == Class::Header && table.head.is_empty()))
                && data.contains(line)
        });
        let notes = notes.map(|(line, _)| *line).filter(|line| table.place(*line).1 > self.source.header.1);
        for row in open.rows(notes).into_values() {
            let Some((at, cell)) = row.cells.into_iter().enumerate().find(|(_, cell)| !cell.is_empty()) else {
                continue;
            };
            // A value that also occurs in the data would drop those rows too.
            if table.columns.get(at).is_some_and(|column| column.texts.iter().all(|text| **text != cell)) {
                self.source.drop.entry(at + 1).or_default().insert(cell);
            }
        }
        let is_title = |position: &usize| table.title_column().is_some_and(|titles| titles.at + 1 == *position);
        let needs_titles = matches!(&self.source.station[..], [only] if is_title(only));
        self.source.station.retain(|position| !is_title(position));
        (!needs_titles && !self.source.contest.iter().any(is_title)).then_some(())
    }

    /// A description with only the header names and the line ranges of the header and the data.
    fn from_lines(open: &OpenTable) -> TotalsSource {
        let (table, mut headers) = (&open.table, headers(open));
        let written = |headers| TableFormat { headers, ..TableFormat::default() };
        // The titles of stacked tables form a virtual column.
        if let (Some(head), Some(titles)) = (table.head.last(), table.title_column())
            && table.lines_of(Class::Header).count() > table.head.len() * table.files.len()
        {
            let unnamed = (1..).zip(head).filter(|(_, name)| name.is_empty());
            headers.extend(unnamed.map(|(at, _)| (at, format!("column {at}"))));
            headers.insert(titles.at + 1, titles.name.clone());
            let tables = head.iter().find(|cell| !cell.is_empty()).cloned();
            return TotalsSource { header: (1, 1), written: written(headers), tables, ..TotalsSource::default() };
        }
        let header = table.head_line.map_or((0, 0), |last| ((last + 1).saturating_sub(table.head.len() as u64), last));
        // A damaged row stays among the data, so that the engine sees it.
        let damaged =
            table.others.iter().filter(|(_, class)| matches!(class, Class::SetAside(_))).map(|(line, _)| line);
        let ends = damaged.chain(table.lines.first()).chain(table.lines.last()).copied();
        let data = ends.clone().min().zip(ends.max());
        let beside = |(first, last): &(u64, u64)| {
            table.others.iter().any(|(line, _)| line > last || (header.1 + 1..*first).contains(line))
        };
        let lines = data.filter(|data| table.files.len() == 1 && open.is_whole() && (table.turned || beside(data)));
        TotalsSource { header, lines, written: written(headers), ..TotalsSource::default() }
    }

    /// Adapts the description to the kind of election, turning contests into constituencies where needed; `None` if it
    /// cannot fit. Unless the table is `alone`, its contests keep their titles to tell them from other tables'.
    pub fn fitted(mut self, choices: &DraftChoices, alone: bool) -> Option<Self> {
        // With a row per place, contests differ by where they are held. A place with its own seats stays a contest.
        let of_places = ((self.source.choice.is_empty() && choices.rule.is_some()) || self.shares_no_station)
            && choices.splits()
            && self.contests.iter().all(|contest| seats_in(&contest.id).is_none());
        let by_law = choices.in_constituencies();
        match (&self.source.contest[..], &mut self.contests[..]) {
            (&[column], _) if self.source.left_out => self.district = self.district.or(Some(column)),
            _ if self.source.left_out => {}
            (&[column], all)
                if self.source.constituency.is_none() && (by_law || (of_places && (all.len() > 1 || !alone))) =>
            {
                let options = all.iter().flat_map(|contest| contest.options.clone()).collect();
                self.contests = vec![Contest { id: CONTEST.to_owned(), options, apart: true, ..Contest::default() }];
                // Station numbers may restart in each constituency.
                if !self.places.contains(&column) && !self.shares_no_station {
                    self.source.station.insert(0, column);
                }
                (self.source.constituency, self.source.contest) = (Some(column), Vec::new());
            }
            (_, [only]) if alone || only.id.is_empty() => {
                (only.id, self.source.contest) = (CONTEST.to_owned(), Vec::new());
            }
            _ if by_law => return None,
            _ => {}
        }
        Some(self.decide_listing(choices, alone))
    }

    /// Names the table's only contest `name`, to tell it from those of other tables. `None` if it has several contests,
    /// or the election is held in constituencies.
    pub fn called(mut self, name: &str, choices: &DraftChoices) -> Option<Self> {
        let [only] = &mut self.contests[..] else { return None };
        only.id = visible(&format!("{name} {}", only.title.take().unwrap_or_default()));
        self.source.contest = Vec::new();
        (!self.source.left_out && !choices.in_constituencies()).then(|| self.decide_listing(choices, true))
    }

    /// Decides whether the draft lists the options. It does if the ballot paper is known: the law fixes it before the
    /// vote, so a name that appears or vanishes later is a mistake.
    fn decide_listing(mut self, choices: &DraftChoices, alone: bool) -> Self {
        let by_law = choices.kind != DraftKind::Custom;
        let is_one = alone || !(choices.in_constituencies() || self.source.constituency.is_some());
        let lacks = !self.has_no_gaps && !choices.in_constituencies();
        self.listed = choices.answers()
            || (is_one && self.is_full && (by_law || self.source.choice.is_empty()))
            || (by_law && lacks);
        self.empty_is_zero |= self.listed && !self.is_full;
        if self.source.choice.is_empty() && self.blank > 0 && !self.listed {
            self.says.push(EmptyVotes::ASSUMED);
        }
        self
    }

    /// The column of the constituencies that are decided separately in this kind of election.
    pub(super) fn constituency_column(&self, choices: &DraftChoices) -> Option<usize> {
        self.source.constituency.or(self.district.filter(|_| choices.in_constituencies()))
    }

    /// The source, completed with what the kind of election says.
    pub(super) fn source_for(&self, choices: &DraftChoices, lacks_an_answer: bool) -> TotalsSource {
        let only = self.contests.first().filter(|_| self.source.contest.is_empty());
        let mut source = TotalsSource {
            only_contest: only.map(|contest| contest.id.clone()),
            has_listed_options: self.listed,
            constituency: self.constituency_column(choices),
            empty_votes: match (self.empty_is_zero, self.blank) {
                (true, _) if choices.kind == DraftKind::Custom => EmptyVotes::Zero,
                (is_zero, 0) if is_zero || lacks_an_answer => EmptyVotes::WithoutRow,
                // An official protocol should have every figure.
                (true, blank) => EmptyVotes::Offered(blank),
                (false, _) => EmptyVotes::Missing,
            },
            ..self.source.clone()
        };
        let all = self.contests.iter().flat_map(|contest| &contest.options);
        for barred in all.filter(|one| !choices.answers() && !may_stand(one, choices)) {
            source.options.retain(|(id, _)| *id != barred.id);
        }
        if let Some(account) = source.account_cells.remove(NAMELESS) {
            source.account_cells.insert(String::new(), account);
        }
        source
    }

    /// Makes the draft list the options explicitly, and clears the remarks.
    #[must_use]
    pub fn listed(self) -> Self {
        Self { listed: true, says: Vec::new(), ..self }
    }
}

/// Whether no column names the contests of a table, or one row has several of them.
fn has_contests_side_by_side(Reading { roles, facts, .. }: &Reading) -> bool {
    (roles.contests.is_empty() && facts.contests.len() > 1) || facts.share_rows()
}

/// Whether the header of a page interrupts a merged cell. The engine would fill the rows below with that header.
fn has_header_in_merged_cell(table: &Table) -> bool {
    let headers = table.others.iter().filter(|(_, class)| *class == Class::Header);
    let below = headers.map(|(line, _)| table.lines.partition_point(|other| other < line));
    below.filter(|row| (1..table.rows()).contains(row)).any(|row| {
        table.columns.iter().any(|column| column.is_filled_down() && column.name_code(row) == column.name_code(row - 1))
    })
}

/// The positions of the rows that have a filled cell; `None` if the files differ in them.
fn filled_rows(open: &OpenTable) -> Option<Vec<usize>> {
    let of_file = |file: &File| {
        let rows = file.rows(&(1..=file.text_bytes.min(u16::MAX.into())).collect()).into_values();
        (1..).zip(rows).filter(|(_, row)| row.cells.iter().any(|cell| !cell.is_empty())).map(|(at, _)| at).collect()
    };
    let mut all: BTreeSet<Vec<usize>> = open.files.iter().map(of_file).collect();
    all.pop_first().filter(|_| all.is_empty())
}

/// A map from each choice's name to its id, and each id with its column positions.
type ChoiceColumns = (BTreeMap<String, String>, Vec<(String, Vec<usize>)>);

/// Finds the id and columns of each choice in a table with a row per place; `None` if a choice matches no header.
fn columns_of_choices(table: &Table, reading: &Reading) -> Option<ChoiceColumns> {
    let standing: BTreeSet<u32> = standing(reading).into_iter().map(|(_, choice)| choice).collect();
    let names: Vec<&str> =
        standing.iter().map(|choice| reading.facts.choices[*choice as usize].text.as_str()).collect();
    let (mut ids, mut options) = (BTreeMap::new(), Vec::new());
    let mut columns: BTreeMap<&str, Vec<usize>> = names.iter().map(|name| (*name, Vec::new())).collect();
    for column in table.at(&reading.roles.choices) {
        // Namesakes are told apart by their positions.
        let numbered = format!("{} ({})", column.name, column.at + 1);
        let name = if columns.contains_key(numbered.as_str()) { &numbered } else { &column.name };
        if let Some(own) = columns.get_mut(name.as_str()) {
            own.push(column.at + 1);
        }
    }
    for (name, option) in names.iter().zip(from_headers(&names)) {
        ids.insert((*name).to_owned(), option.id.clone());
        options.push((option.id, columns.get(name).filter(|columns| !columns.is_empty())?.clone()));
    }
    Some((ids, options))
}

/// Whether every place with any votes has a figure for every choice in the table.
fn is_full(reading: &Reading) -> bool {
    let standing = standing(reading);
    let choices = standing.iter().map(|(_, choice)| choice).collect::<FxHashSet<_>>().len();
    // With several contests, the first place settles it.
    let list = &reading.facts.list;
    let first = list.iter().filter(|fact| (fact.contest, fact.place) == (list[0].contest, list[0].place));
    if ![0, choices].contains(&first.filter(|fact| standing.contains(&(fact.contest, fact.choice))).count()) {
        return false;
    }
    let runs = list.chunk_by(|one, next| (one.contest, one.place) == (next.contest, next.place));
    let mut figures: rustc_hash::FxHashMap<(u32, u32), usize> = rustc_hash::FxHashMap::default();
    for run in runs {
        let votes = run.iter().filter(|fact| standing.contains(&(fact.contest, fact.choice))).count();
        *figures.entry((run[0].contest, run[0].place)).or_default() += votes;
    }
    figures.into_values().all(|figures| figures == 0 || figures == choices)
}

/// Lists the contests of a reading with their options, with ids made by joining cells as the count does. Choices that
/// are columns take theirs from `ids`. If `all` is set, contests without figures are included.
fn contests(
    taken @ TableReading { table, reading, .. }: &TableReading,
    ids: &BTreeMap<String, String>,
    all: bool,
) -> Vec<Contest> {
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
        found[at].options.push(BallotOption { id, name: visible(name), role: role(name), party: None });
        // Regions may each hold a contest of one name.
        found[at].apart |= number != fact.contest;
    }
    let names = taken.names_of_numbers();
    for contest in &mut found {
        name_numbers(&mut contest.options, &names);
    }
    if !all || roles.votes.is_empty() {
        return found;
    }
    // A contest without figures has yet to be reported.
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
        found.push(Contest { id, options: from_names(people), awaited: true, ..Contest::default() });
    }
    found
}

/// The placeholder texts in `columns` that mean that a cell has no figure.
fn empty_placeholders(table: &Table, columns: &[usize]) -> impl Iterator<Item = String> {
    let texts = columns.iter().flat_map(|at| &table.columns[*at].texts[1..]);
    texts.filter(|text| words::is_nothing(text) && !is_spreadsheet_error(text)).map(ToString::to_string)
}

/// Maps variant spellings in the choice column to the usual ones. Empty unless there is exactly one choice column.
fn spellings(table: &Table, choices: &[usize]) -> BTreeMap<String, String> {
    let &[at] = choices else { return BTreeMap::new() };
    let names = (0..table.rows()).map(|row| (table.columns[at].text(row), table.columns[at].name_of(row)));
    names
        .filter(|(text, usual)| text != usual && !usual.is_empty())
        .map(|(text, usual)| (text.to_owned(), usual.to_owned()))
        .collect()
}

/// The headers that can refer to their column in `election.toml`, by 1-based position: short, unique, and free of stray
/// spaces or special characters.
pub fn headers(open: &OpenTable) -> BTreeMap<usize, String> {
    let table = &open.table;
    let [head] = &table.head[..] else { return BTreeMap::new() };
    let written = if table.turned { None } else { open.rows(table.head_line).pop_first() };
    let plain = |at: usize, name: &str| {
        can_be_id(name)
            && !name.contains('*')
            && !name.starts_with(|first: char| first.is_ascii_digit() || first == '-')
            && written.as_ref().is_none_or(|(_, row)| row.cells.get(at - 1).is_some_and(|cell| cell == name))
    };
    let twice = saylau_draft::words::repeated(head.iter().map(String::as_str));
    let once = |name: &str| !twice.contains(name);
    (1..).zip(head).filter(|(at, name)| plain(*at, name) && once(name)).map(|(at, name)| (at, name.clone())).collect()
}
