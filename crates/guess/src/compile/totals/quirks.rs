//! Finds the quirks of a file that its reading takes in its stride and `election.toml` may have no key for. They are
//! known before the engine counts, so that a copy of the figures is never a way around its objection.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use saylau_reading::column::{Column, Figure, Groups};
use saylau_reading::facts::Fact;
use saylau_reading::grid::Class;
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::Account;
use saylau_sheets::row_rules::Numbers;
use saylau_tally::text::is_control;

use super::TotalsLayout;
use crate::propose::totals::TableReading;
use crate::state::MAX_ROWS;
use crate::state::headers::is_spelt_twice;

impl TotalsLayout {
    /// Adds the ways in which the files write each name and marker, with odd spaces or quotes.
    pub(super) fn add_untidy_spellings(&mut self, TableReading { open, table, .. }: &TableReading) {
        let untidy = |text: &str| open.untidy.get(text).into_iter().flatten().cloned();
        let markers = [&mut self.source.total, &mut self.source.drop, &mut self.source.skipped]
            .into_iter()
            .flat_map(|markers| markers.values_mut());
        for cells in markers.chain([&mut self.source.empty]) {
            cells.extend(cells.clone().iter().flat_map(|cell| untidy(cell)));
        }
        self.source.empty.extend(untidy(""));
        if let [choice] = self.source.choice[..] {
            for text in &table.columns[choice - 1].texts[1..] {
                let usual = self.source.spellings.get(&**text).cloned().unwrap_or_else(|| text.to_string());
                self.source.spellings.extend(untidy(text).map(|written| (written, usual.clone())));
            }
        }
    }

    /// Whether the description says all that the engine needs to know about how the files are written.
    pub(super) fn covers_quirks(&self, taken: &TableReading) -> bool {
        let is_untidy = |position: &usize| {
            taken.table.columns[position - 1].texts[1..].iter().any(|text| taken.open.untidy.contains_key(&**text))
        };
        let mut names = self
            .source
            .contest
            .iter()
            .filter(|_| self.contests.len() > 1)
            .chain(self.source.choice.iter().filter(|_| self.source.choice.len() > 1));
        let is_garbled = taken
            .table
            .columns
            .iter()
            .flat_map(|column| &column.texts)
            .any(|text| text.contains(|letter| letter == '\u{fffd}' || is_control(letter)));
        !taken.open.is_unwrapped
            && !is_garbled
            && has_plain_stations(taken)
            && !has_uneven_labels(taken)
            && !has_unheaded_cells(taken)
            && !names.any(is_untidy)
            && self.covers_numbers(taken)
            && self.covers_lines(taken)
    }

    /// Whether every figure is written in the description's one format.
    fn covers_numbers(&self, TableReading { open, table, .. }: &TableReading) -> bool {
        let format = self.source.written.numbers;
        let numbers = Numbers { thousands: format.thousands, decimal: format.decimal, share: false };
        let is_read = |text: &str| numbers.whole_number(text.as_bytes()).is_some();
        let is_covered = |column: &Column| {
            let are_read: Vec<bool> = column
                .texts
                .iter()
                .map(|text| {
                    is_read(text) && open.untidy.get(&**text).into_iter().flatten().all(|written| is_read(written))
                })
                .collect();
            !are_read[1..].contains(&false)
                || (0..table.rows())
                    .all(|row| are_read[column.cells[row] as usize] || !matches!(column.figure(row), Figure::Whole(_)))
        };
        let columns = self
            .source
            .options
            .iter()
            .map(|(_, columns)| columns)
            .chain(self.source.accounts.values())
            .chain([&self.source.votes]);
        columns.flatten().all(|position| is_covered(&table.columns[position - 1]))
    }

    /// Whether all files have their header in the same lines, and no row of percentages or empty row stands among
    /// the data where the engine would object to it.
    fn covers_lines(&self, TableReading { table, .. }: &TableReading) -> bool {
        let is_data = |line: u64| self.source.lines.is_none_or(|(first, last)| (first..=last).contains(&line));
        let is_above_data = |line: u64| {
            let before = &table.lines[..table.lines.partition_point(|other| *other < line)];
            before.last().is_none_or(|last| table.place(*last).0 < table.place(line).0)
        };
        // With its title, an empty row within one of several tables would be a row without figures.
        let has_gap = |titles: &Column| {
            let is_listed = |line: u64| table.others.binary_search_by_key(&line, |(other, _)| *other).is_ok();
            (1..table.rows()).any(|row| {
                titles.cells[row] == titles.cells[row - 1]
                    && !(table.lines[row - 1] + 1..table.lines[row]).all(is_listed)
            })
        };
        if self.source.tables.is_some() && table.title_column().is_some_and(has_gap) {
            return false;
        }
        table.others.iter().all(|&(line, class)| match class {
            Class::Shares => !is_data(line),
            // No cell tells the repeated numbers of the columns from a station.
            Class::Header
                if table.head_line.is_some_and(|head| line == head + 1)
                    && table.others.iter().any(|(other, class)| *class == Class::Header && !is_above_data(*other)) =>
            {
                false
            }
            Class::Signature | Class::Note if table.lines.last() < Some(&line) => self.source.tables.is_none(),
            Class::Header if table.files.len() > 1 && self.source.tables.is_none() && is_above_data(line) => {
                (self.source.header.0..=self.source.header.1).contains(&table.place(line).1)
            }
            _ => true,
        })
    }
}

/// Whether the cells of a station are the same in all its rows, and no two places have one name, as villages may.
fn has_plain_stations(taken @ TableReading { table, reading, station, .. }: &TableReading) -> bool {
    let places =
        LazyCell::new(|| Groups::by(&table.at(&[station, &reading.roles.contests[..]].concat()), table.rows()));
    if !taken.is_wide() {
        let has_own = |at: &usize| places.determines(&table.columns[*at], Tolerance::Exactly);
        let has_namesakes =
            !table.has_stations() && taken.open.statement.is_none() && !taken.accounts.values().flatten().all(has_own);
        let facts = &reading.facts;
        let is_invalid = |fact: &&Fact| facts.choices[fact.choice as usize].account == Some(Account::Invalid);
        let is_of_all = |fact: &Fact| table.is_blank(station, fact.row as usize);
        let invalid = || facts.list.iter().filter(is_invalid);
        // Invalid ballots may be given once for all stations.
        let has_common_line = !station.is_empty()
            && (facts.list.last().filter(is_invalid).is_some_and(is_of_all)
                || (invalid().next().is_some() && invalid().all(is_of_all)));
        let mut labels = station.iter().copied().chain(taken.region());
        return !has_namesakes && !has_common_line && !labels.any(|at| is_spelt_twice(&table.columns[at]));
    }
    let mut rows = vec![None; places.count()];
    reading
        .facts
        .list
        .iter()
        .all(|fact| *rows[places.of[fact.row as usize] as usize].get_or_insert(fact.row) == fact.row)
}

/// Whether rows of one place or contest write it differently: with an odd space, in quotes, or as a ditto mark.
fn has_uneven_labels(TableReading { open, table, reading, .. }: &TableReading) -> bool {
    let is_uneven = |column: &Column| {
        let may_be_ditto = column.is_filled_down() && open.untidy.contains_key("");
        let rows = (0..table.rows()).filter(|row| may_be_ditto || open.untidy.contains_key(column.text(*row)));
        let rows: Vec<usize> = rows.take(MAX_ROWS).collect();
        let (written, mut known) = (open.rows(rows.iter().map(|row| table.lines[*row])), BTreeMap::new());
        rows.into_iter().any(|row| {
            let cell = written.get(&table.lines[row]).and_then(|row| row.cells.get(column.at));
            cell.is_some_and(|cell| !cell.is_empty() && *known.entry(column.cells[row]).or_insert(cell) != cell)
        })
    };
    let mut labels = reading.roles.places.iter().chain(&reading.roles.contests);
    !open.untidy.is_empty() && open.is_whole() && labels.any(|at| is_uneven(&table.columns[*at]))
}

/// Whether the last column has cells but no header, and either the header ends before it or it is taken for a place.
fn has_unheaded_cells(TableReading { open, table, station, .. }: &TableReading) -> bool {
    let last = table.head.last().and_then(|head| table.columns.get(head.len().checked_sub(1)?));
    last.filter(|last| last.name.is_empty() && last.filled > 0).is_some_and(|last| {
        station.contains(&last.at) || open.rows(table.head_line).values().any(|row| row.cells.len() <= last.at)
    })
}
