//! Opens the files of a stored election as tables, with the roles and rows that its sources state.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use saylau_manifest::manifest::{Keep, Lines, ReadingFormat, unspanned};
use saylau_manifest::{
    ColumnsByOption, ContestSelector, Description, ElectionFile, Layout, Purpose, Settings, SourceSettings,
    VersionSettings, VersionSource,
};
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::folder::Bytes;
use saylau_sources::form::ValueKind;
use saylau_tally::count::Account;
use toml::Spanned;

use super::evidence::has_gaps;
use super::filter::resolve;
use super::head::{Head, TrimmedRow, parse_rows};
use super::{RowKind, Shape, Table, ballots};
use crate::count::inputs::Inputs;
use crate::count::totals::rows::matches_any_pattern;
use crate::count::totals::select::select;
use crate::count::{Input, totals};
use crate::dictionary::cells::days;
use crate::dictionary::role::Role;
use crate::dictionary::words;

/// Opens each plain table that `settings` count, and reads its rows.
pub(crate) fn open(
    file: &ElectionFile,
    settings: &Settings,
    readings: &[ReadingFormat],
    input: Input,
) -> Result<Vec<Table>, Error> {
    let (inputs, mut tables) = (Inputs::new(input.folder, file, settings, input.options)?, Vec::new());
    for (own, range) in inputs.files.iter().zip(inputs.source_file_ranges()) {
        let sources = range.map(|index| &settings.sources[inputs.source_files[index].source]);
        let sources: Vec<_> = sources.filter(|source| source.purpose != Purpose::Check && is_plain(source)).collect();
        let Some(first) = sources.first() else { continue };
        let mut head =
            Head::open(&input.folder.input(&own.path)?, &own.opening, Some(own.opening.delimiter), Some(&(0..=0)))?;
        head.name.clone_from(&own.path);
        head.set_header(Some(&header_lines(&head, first)));
        // Lines outside the table are only checked if the importer chose them.
        if readings.is_empty() {
            head.titles.iter_mut().for_each(|title| title.cells.clear());
        }
        let text = Bytes { path: own.path.clone(), content: head.text.clone(), ..Bytes::default() };
        let mut table = Table::new(head)?;
        table.stored_name.clone_from(&own.path);
        table.is_runoff = sources.iter().any(|source| source.purpose == Purpose::Repeat)
            || settings.contests.iter().any(|contest| contest.second_round);
        let (sheet, width) = (totals::open_sheet(file, settings, first, &text)?, table.width());
        let find = |name: &Spanned<ColumnName>| {
            let columns = select(&sheet, name, file, &BTreeSet::new()).unwrap_or_default();
            columns.into_iter().map(|(_, column)| column).filter(|column| *column < width).collect()
        };
        for source in &sources {
            table.state_roles(source, settings, &find);
        }
        table.infer_other_roles(readings);
        if !table.contains_ballots() {
            table.read_all(input.files, input.files.digests)?;
        }
        table.select_rows(first, &find, !readings.is_empty());
        tables.push(table);
    }
    ballots::read(&mut tables, input.files, input.options)?;
    Ok(tables)
}

/// Returns `true` if a source reads its file as one table with a row for each ballot, choice or station.
fn is_plain(source: &SourceSettings) -> bool {
    match &source.layout {
        Layout::Totals(own) => {
            !(own.turned || own.each.is_some() || own.tables.is_some() || own.stations.is_some() || source.is_result)
        }
        Layout::Cvr { .. } => source.ballots.form.is_some(),
        Layout::Choice { .. } | Layout::Marks { .. } => true,
    }
}

fn header_lines(head: &Head, source: &SourceSettings) -> RangeInclusive<u64> {
    if let Some(Description { header, .. }) = source.layout.free_form() {
        return header.first..=header.last;
    }
    let rows = |rows: u64| usize::try_from(rows).unwrap_or(usize::MAX);
    let skipped = source.ballots.form.as_ref().map_or(rows(source.rules.skip_rows), |form| form.skip_rows);
    let mut lines = parse_rows(&head.text, source.opening.delimiter).skip(skipped).map(|row| row.line).peekable();
    let Some(&first) = lines.peek() else { return 0..=0 };
    first..=lines.take(rows(source.header_rows)).last().unwrap_or(first - 1)
}

/// Returns the columns of a table that a source means by a name.
type Finder<'f> = &'f dyn Fn(&Spanned<ColumnName>) -> Vec<usize>;

impl Table {
    /// Gives the columns that `source` reads their roles, unless they have one.
    fn state_roles(&mut self, source: &SourceSettings, settings: &Settings, find: Finder) {
        let mut roles: Vec<(Role, usize)> = Vec::new();
        let mut add = |role, names: &mut ColumnNames| {
            roles.extend(names.flat_map(find).map(|column| (role, column)));
        };
        add(Role::Region, &mut source.region.iter());
        add(Role::Constituency, &mut source.constituency.iter());
        add(Role::Station, &mut source.station.iter().chain(&source.station_else));
        if let ContestSelector::Columns(names) = &source.contest {
            add(Role::Contest, &mut names.iter());
        }
        if let Some(VersionSettings { source: VersionSource::Column(name), .. }) = &source.versions {
            add(Role::Version, &mut [name].into_iter());
        }
        let header = |name: &str| unspanned(ColumnName::Header(name.to_owned()));
        let add_options = |add: &mut dyn FnMut(Role, &mut ColumnNames), columns: &Option<ColumnsByOption>| {
            let options = settings.contests.iter().flat_map(|contest| &contest.shared);
            let listed = settings
                .election
                .contests
                .iter()
                .flat_map(|contest| &contest.constituencies)
                .flat_map(|paper| &paper.options);
            let names: Vec<_> = match columns {
                Some(columns) => columns.values().cloned().collect(),
                None => options
                    .chain(listed)
                    .map(|option| option.id.as_str())
                    .collect::<BTreeSet<_>>()
                    .into_iter()
                    .map(header)
                    .collect(),
            };
            add(Role::Option, &mut names.iter());
        };
        self.shape = Some(Shape::Ballots);
        match &source.layout {
            Layout::Totals(description) => {
                self.shape = Some(if description.choice.is_empty() { Shape::Wide } else { Shape::Long });
                self.numbers = source.rules.numbers;
                add(Role::Choice, &mut description.choice.iter());
                add(Role::Votes, &mut description.votes.iter());
                add(Role::None, &mut description.keep.iter().map(|(name, _)| name).chain(&description.parts));
                for (name, columns) in &description.figures {
                    let account = Account::from_name(description.meaning(name.get_ref()));
                    add(account.map_or(Role::Option, Role::Account), &mut columns.iter());
                }
                if description.is_strict() && description.choice.is_empty() {
                    add_options(&mut add, &description.options);
                    for account in Account::ALL {
                        let stated =
                            description.accounts.as_ref().map(|all| all.get(&account).cloned().unwrap_or_default());
                        add(Role::Account(account), &mut stated.unwrap_or_else(|| vec![header(account.name())]).iter());
                    }
                }
            }
            Layout::Choice { ballot, choice, .. } => {
                add(Role::Ballot, &mut ballot.iter());
                add(Role::Choice, &mut [choice].into_iter());
            }
            Layout::Marks { ballot, options, .. } => {
                add(Role::Ballot, &mut ballot.iter());
                add_options(&mut add, options);
            }
            Layout::Cvr { ballot, .. } => add(Role::Ballot, &mut ballot.iter()),
        }
        let selecting = source.only.iter().map(|(name, _)| name.get_ref());
        let selecting: Vec<_> = selecting
            .map(|name| {
                name.parse().map_or_else(|_| header(name), |position| unspanned(ColumnName::Position(position)))
            })
            .collect();
        add(Role::None, &mut selecting.iter());
        self.within = source.ballots.within.iter().flat_map(find).collect();
        if let Some(form) = &source.ballots.form {
            roles.extend(form.voter.iter().map(|column| (Role::Voter, column.0)));
            roles.extend(form.weight.map(|weight| (Role::Weight, weight.column.0)));
            for question in &form.questions {
                let is_choice = question.holds == ValueKind::Names && question.columns.len() == 1;
                roles.extend(
                    question
                        .positions()
                        .map(|column| (if is_choice { Role::Choice } else { Role::Preference }, column)),
                );
            }
            self.not_ballots =
                form.not_ballots.iter().filter(|marker| marker.column.0 < self.head.width).cloned().collect();
            self.keeps_one = matches!(form.keep, Some(Keep::First | Keep::Last));
            self.is_ordered_by_time = form.time.is_some();
        }
        for (role, column) in roles.into_iter().filter(|(_, column)| *column < self.head.width) {
            self.roles[column].get_or_insert(role);
        }
    }

    /// Finds the roles that the count does not use: as the options stated them, or else by the headers.
    fn infer_other_roles(&mut self, readings: &[ReadingFormat]) {
        let own = readings
            .iter()
            .filter(|reading| reading.headers.iter().any(|headers| *headers == self.headers[..self.width()]));
        let options = own
            .flat_map(|reading| &reading.options)
            .filter_map(|option| Role::parse_option(option.strip_prefix("column ")?).ok());
        let stated: BTreeMap<usize, Role> = options
            .flat_map(|(role, names)| resolve(self, names).into_iter().flatten().map(move |column| (column, role)))
            .collect();
        for column in self.open_columns() {
            let is_time = || {
                self.mostly(column, |cell| !days(cell).is_empty())
                    && !words::has(&self.headers[column], "descriptive")
                    && !has_gaps(self, column)
            };
            let role = stated.get(&column).copied().or_else(|| words::header_role(&self.headers[column]));
            self.roles[column] = match role {
                Some(Role::Status | Role::Time | Role::Voter | Role::None) => role,
                Some(role) if role.is_place() => Some(Role::Place),
                // Another contest's choice, or a party, is not a flag.
                Some(Role::Party | Role::Choice | Role::Round | Role::Contest | Role::Version) => Some(Role::None),
                _ => is_time().then_some(Role::Time),
            };
        }
    }

    /// Leaves out the rows that `source` does not count. Those below its last line become notes if it `has_notes`.
    fn select_rows(&mut self, source: &SourceSettings, find: Finder, has_notes: bool) {
        self.skipped = source
            .rules
            .skip
            .iter()
            .flat_map(|rule| find(&rule.column).into_iter().map(|column| (column, rule.fits.clone())))
            .collect();
        self.apply_filters();
        let Some(description) = source.layout.free_form() else { return };
        for (rules, kind) in [(&description.drop, RowKind::LeftOut), (&description.total, RowKind::Total)] {
            for (name, patterns) in rules {
                for column in find(name) {
                    self.exclude(column, kind, |cell| matches_any_pattern(cell, patterns, false));
                }
            }
        }
        if let Some(Lines { first, last }) = description.lines {
            let end = self.rows.lines.count_below(last.saturating_add(1));
            self.kinds[..self.rows.lines.count_below(first)].fill(RowKind::Note);
            self.kinds[end..].fill(RowKind::Note);
            self.last_line = (last < u64::MAX).then_some(last);
            if has_notes {
                self.notes = (end..self.rows.len())
                    .map(|row| TrimmedRow { line: self.rows.lines.at(row), start: 0, cells: self.row_cells(row) })
                    .collect();
            }
            self.update_counted();
        }
    }
}

type ColumnNames<'a> = dyn Iterator<Item = &'a Spanned<ColumnName>> + 'a;
