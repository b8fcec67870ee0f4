//! Turns the raw cells of a file into a table: typed columns of data, and a class for every other line.

mod names;
mod shares;
mod sorting;
mod titles;
mod uneven;

use std::collections::BTreeSet;

use rayon::prelude::*;

use saylau_columns::headers::{self, Says};
use saylau_tally::message::Message;

use self::names::{headings, mark_answers, move_merged_headers, reclassify_large_invalid};
use self::sorting::RowClassifier;
pub(crate) use self::sorting::{MAX_HEADER_ROWS, looks_like_number};
use crate::column::{Column, Figure, Groups, Kind};
use crate::counts::one_count;
use crate::files::File;
use crate::grid::{Class, ColumnBuilder, Grid};
use crate::hints::ColumnHints;
use crate::tolerance::{ALL_BUT_SLIPS, FEW, THIRD, TWO_THIRDS, Tolerance, ratio};
use crate::unpivot::side_by_side;
use crate::words::{self, Account, Header, Word};
use crate::{ROWS, index, parties, turned};

/// What a table counts, according to its title.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counts {
    /// Votes.
    Votes,
    /// Seats.
    Seats,
    /// Other election figures, such as voters, or the answers to an opinion poll.
    Others,
}

/// A parsed table: typed columns of the data rows, the header, and a class for every other line.
#[derive(Default)]
pub struct Table {
    /// The source files. Line numbers run on through all of them.
    pub files: Vec<File>,
    /// The columns.
    pub columns: Vec<Column>,
    /// The line number of each data row.
    pub lines: Vec<u64>,
    /// The lines that are not data, in order, each with its class.
    pub others: Vec<(u64, Class)>,
    /// The number of empty lines.
    pub blank: u64,
    /// The rows of the header.
    pub head: Vec<Vec<String>>,
    /// The line number of the last header row.
    pub head_line: Option<u64>,
    /// Whether the same words repeat under every heading. They then distinguish contests, and the heading is the
    /// choice.
    pub grouped: bool,
    /// Whether the title says that this is a primary (`true`) or a general, special or runoff election (`false`).
    pub primary: Option<bool>,
    /// Never set: the name of a file decides nothing.
    pub constituencies: bool,
    /// The index of the version column, if only the latest version of each row was kept.
    pub versions: Option<usize>,
    /// What the titles above the table say that it counts.
    pub counts: Option<Counts>,
    /// Notes for the user from preparing the table, such as which count was selected.
    pub notes: Vec<Message>,
    /// Whether the file has a column per place and was transposed; line numbers are then its column numbers.
    pub turned: bool,
    /// The user's hints about the columns.
    pub told: ColumnHints,
}

/// A party column has fewer distinct values than this.
const PARTIES_LIMIT: usize = 1000;

/// In fewer rows than this, ballots may fail to repeat by chance.
const MIN_LIST_ROWS: usize = 12;

impl Table {
    /// Builds a table from the cells of a file. The file name is used only in messages.
    pub fn of(grid: Grid, file: &str) -> Self {
        Self::unfinished(grid, file, |_| true).finished(ColumnHints::default())
    }

    /// Builds a table with the columns as they are in the file, before unpivoting, selecting a count or applying hints.
    /// One with a column for each place is turned, if `may_turn` accepts it so.
    pub(crate) fn unfinished(grid: Grid, file: &str, may_turn: impl Fn(&Self) -> bool) -> Self {
        let turned = turned::transpose(&grid).map(|upright| Self::of_grid(upright, file, true));
        turned.filter(may_turn).unwrap_or_else(|| Self::of_grid(grid, file, false))
    }

    fn of_grid(mut grid: Grid, file: &str, turned: bool) -> Self {
        let (mut rows, mut body) = RowClassifier::new(&grid);
        let (head, numeric) = rows.take_header(&mut body);
        rows.without_figures_beyond(&mut body, &head);
        rows.without_signatures(&mut body, &numeric);
        let (data, titles) = rows.data(body, &head, &numeric);
        let RowClassifier { width, mut others, blank, .. } = rows;
        let texts = |row: &usize| grid.row(*row, width).into_iter().map(str::to_owned).collect();
        let head_texts: Vec<Vec<String>> = head.iter().map(texts).collect();
        let (names, grouped) = headings(&head_texts, width);

        others.sort_by_key(|(line, _)| *line);
        // The titles above the table may say what kind of election it is. The file name is not used.
        let above = others
            .iter()
            .take_while(|(_, class)| *class == Class::Note)
            .map(|(line, _)| words::norm(&grid.row(grid.row_in(*line), width).join(" ")));
        let above = above.collect::<Vec<_>>().join(" ");
        let stores = std::mem::take(&mut grid.stores).into_par_iter().zip(names).enumerate();
        let column = |(at, (store, (above, name))): (usize, (ColumnBuilder, _))| {
            let (cells, texts) = store.of_rows(&data);
            Column::new(at, name, above, cells, texts)
        };
        let mut columns: Vec<Column> = stores.map(column).collect();
        fill_down(&mut columns);
        move_merged_headers(&mut columns);
        columns.extend(section_column(width, data.len(), &titles));
        mark_answers(&mut columns);
        reclassify_large_invalid(&mut columns);
        let says = |word: &str| above.split(' ').any(|other| other == word);
        let general = ["general", "special", "runoff"].into_iter().any(says);
        let is_other = above.split(' ').any(|word| words::is_seats(word) || words::is_beside_votes(word));
        let of_votes = !is_other && above.split(' ').any(|word| Word::Election.has(word));
        Self {
            files: vec![File { name: file.to_owned(), before: 0 }],
            lines: data.into_iter().map(|row| grid.line(row)).collect(),
            columns,
            others,
            blank,
            head_line: head.last().map(|&row| grid.line(row)),
            head: head_texts,
            grouped,
            counts: of_votes.then_some(Counts::Votes),
            notes: Vec::new(),
            turned,
            versions: None,
            constituencies: false,
            told: ColumnHints::default(),
            primary: if says("primary") { Some(true) } else { general.then_some(false) },
        }
    }

    /// Completes a table: unpivots candidates listed side by side, selects one count, applies the user's hints, and
    /// detects the party column.
    #[doc(hidden)]
    #[must_use]
    pub fn finished(self, told: ColumnHints) -> Self {
        // Unpivoting would shift the column indices that the hints refer to.
        let table = if told.columns.is_empty() { side_by_side(self) } else { self };
        one_count(Self { told: told.clone(), ..table }).told(told).with_parties()
    }

    /// Infers missing roles from the cells: a column of protocol lines names the choices, and a column of known parties
    /// is the party column.
    fn with_parties(mut self) -> Self {
        let headed = |header: Header| {
            self.columns.iter().any(|column| column.kind == Kind::Text && column.header == Some(header))
        };
        if headed(Header::Party) || headed(Header::List) {
            return self;
        }
        let named = self.columns.iter().any(|column| column.header == Some(Header::Choice));
        if let Some(lines) =
            self.columns.iter_mut().find(|column| !named && column.header.is_none() && holds_lines(column))
        {
            lines.header = Some(Header::Choice);
            return self;
        }
        let rows = self.lines.len();
        let headed = |column: &&Column| matches!(column.header, Some(Header::Place | Header::Contest)) || column.time;
        let places = Groups::by(&self.columns.iter().filter(headed).collect::<Vec<_>>(), rows);
        // A column with one party per place names the winner, not the choices.
        let rivals = |column: &Column| {
            let several = places.several(|row| column.name_code(row)).into_iter().filter(|several| *several).count();
            ratio(several, places.count()) > THIRD
        };
        let holds_parties = |column: &&mut Column| {
            column.kind == Kind::Text
                && column.header.is_none()
                && (2..PARTIES_LIMIT).contains(&column.distinct)
                && rivals(column)
                && parties::are_parties(common_names(column, rows).into_iter())
        };
        let mut found: Vec<&mut Column> = self.columns.iter_mut().filter(holds_parties).collect();
        match &mut found[..] {
            [column] => column.header = Some(Header::Party),
            // Several party columns next to candidates list a coalition; they are neither choices nor contests.
            all if named => all.iter_mut().for_each(|column| column.header = Some(Header::Party)),
            // Two equivalent columns are a party's name and its abbreviation.
            [name, other]
                if Groups::by(&[name], rows).determines(other, Tolerance::Nearly)
                    && Groups::by(&[other], rows).determines(name, Tolerance::Nearly) =>
            {
                name.header = Some(Header::Party);
            }
            _ => {}
        }
        self
    }

    /// Replaces the columns. `rows` gives the old row of each new row, so that line numbers are kept.
    pub(crate) fn rebuilt(self, columns: Vec<Column>, rows: &[usize]) -> Self {
        Self { lines: rows.iter().map(|&row| self.lines[row]).collect(), columns, ..self }
    }

    /// Keeps only these rows, as if the file had no others. The table has yet to be [`finished`](Self::finished).
    #[doc(hidden)]
    #[must_use]
    pub fn of_rows(self, rows: &[usize]) -> Self {
        let mut columns: Vec<Column> = self.columns.iter().map(|column| column.of_rows(rows)).collect();
        mark_answers(&mut columns);
        reclassify_large_invalid(&mut columns);
        self.rebuilt(columns, rows)
    }

    /// Whether the table was unpivoted: some line of the file listed several candidates, who have a row each here.
    pub fn has_people_side_by_side(&self) -> bool {
        self.lines.par_windows(2).with_min_len(ROWS).any(|pair| pair[0] == pair[1])
    }

    /// The columns with these indices.
    pub fn at(&self, positions: &[usize]) -> Vec<&Column> {
        positions.iter().map(|at| &self.columns[*at]).collect()
    }

    /// The columns with cells of this kind.
    #[doc(hidden)]
    pub fn of_kind(&self, kind: Kind) -> impl DoubleEndedIterator<Item = &Column> + Clone {
        self.columns.iter().filter(move |column| column.kind == kind)
    }

    /// The numbers of the lines of this class that are no rows of the table.
    #[doc(hidden)]
    pub fn lines_of(&self, class: Class) -> impl Iterator<Item = u64> {
        self.others.iter().filter(move |(_, own)| *own == class).map(|(line, _)| *line)
    }

    /// The columns whose header has this meaning.
    #[doc(hidden)]
    pub fn headed(&self, header: Header) -> impl Iterator<Item = &Column> + Clone {
        self.columns.iter().filter(move |column| column.header == Some(header))
    }

    /// The columns that hold this account line, such as valid ballots.
    pub fn counting(&self, account: Account) -> impl Iterator<Item = &Column> {
        self.columns.iter().filter(move |column| column.account == Some(account))
    }

    /// Whether some column holds one of these account lines.
    pub(crate) fn has(&self, accounts: &[Account]) -> bool {
        self.columns.iter().any(|column| column.account.is_some_and(|account| accounts.contains(&account)))
    }

    /// Whether some column is headed as polling stations.
    pub fn has_stations(&self) -> bool {
        self.columns.iter().any(|column| Word::Poll.heads(&column.name))
    }

    /// Whether the table is a list of candidates rather than of ballots: each place has several names, each only once,
    /// whereas ballots would repeat.
    pub fn lists_who_stands(&self) -> bool {
        let headed = |wanted: &[Header]| -> Vec<&Column> {
            self.columns.iter().filter(|column| column.header.is_some_and(|one| wanted.contains(&one))).collect()
        };
        let rows = self.rows();
        if rows < MIN_LIST_ROWS || !headed(&[Header::Ballot, Header::Votes]).is_empty() {
            return false;
        }
        let names = Groups::by(&headed(&[Header::Choice, Header::Party, Header::List]), rows);
        let others = self.columns.iter().filter(|column| match column.header {
            Some(said) => matches!(said, Header::Place | Header::Contest),
            None => column.kind == Kind::Text && ratio(column.distinct, rows) < TWO_THIRDS,
        });
        let places = Groups::by(&others.collect::<Vec<_>>(), rows);
        ratio(places.count(), rows) < TWO_THIRDS && ratio(places.with(&names).count(), rows) > ALL_BUT_SLIPS
    }

    /// Whether a row is empty in all of these columns.
    pub fn is_blank(&self, columns: &[usize], row: usize) -> bool {
        columns.iter().all(|at| self.columns[*at].figure(row) == Figure::Nothing)
    }

    /// The number of data rows.
    pub fn rows(&self) -> usize {
        self.lines.len()
    }
}

/// The fewest lines of a protocol: two account lines and two candidates.
const MIN_PROTOCOL_LINES: usize = 4;

/// A protocol has fewer lines than this, including all candidates.
const PROTOCOL_LINES_LIMIT: usize = 1000;

/// Whether a column lists the lines of a results protocol: account lines, including valid or invalid ballots, mixed
/// with candidates.
pub(crate) fn holds_lines(column: &Column) -> bool {
    if column.kind != Kind::Text || !(MIN_PROTOCOL_LINES..PROTOCOL_LINES_LIMIT).contains(&column.distinct) {
        return false;
    }
    let names = || column.texts.iter().filter(|text| !words::is_nothing(text));
    let lines: BTreeSet<Account> = names().filter_map(|text| words::header_account(text)).collect();
    lines.range(..Account::Part).count() > 1
        && (lines.contains(&Account::Invalid) || lines.contains(&Account::Valid))
        && names().filter(|text| words::header_account(text).is_none()).nth(1).is_some()
}

/// The common names of a column: those at least a tenth as frequent as the most frequent one.
fn common_names(column: &Column, rows: usize) -> Vec<&str> {
    let names = Groups::by(&[column], rows);
    let mut times = vec![0_usize; names.count()];
    for name in names.of.iter() {
        times[*name as usize] += 1;
    }
    let most = times.iter().max().copied().unwrap_or(0);
    let usual = names.first.iter().zip(times).filter(|(_, times)| ratio(times, most) >= FEW);
    usual.map(|(&row, _)| column.name_of(row as usize)).collect()
}

/// Fills empty cells with the value above them in place and contest columns that look like merged cells, and in the
/// accounts that are merged with them. Total rows stay empty.
fn fill_down(columns: &mut [Column]) {
    let totals = |column: &Column| {
        column
            .texts
            .iter()
            .map(|text| words::account(text) == Some(Account::Total) || words::begins_total(text))
            .collect::<Vec<bool>>()
    };
    let margin = columns.iter().take_while(|column| column.kind == Kind::Empty && column.name.is_empty()).count();
    let is_merged = |column: &Column| {
        let may_be_label = (column.at == margin && column.kind == Kind::Text)
            || (column.account.is_none() && headers::read(&column.name) == Some(Says::Station));
        let is_label = column.header.map_or(may_be_label, |header| matches!(header, Header::Contest | Header::Place));
        if !is_label || column.filled == column.cells.len() || column.cells[0] == 0 {
            return false;
        }
        let is_total = totals(column);
        let rows: Vec<u32> = (0..column.cells.len())
            .filter(|row| !is_total[column.cells[*row] as usize])
            .map(|row| column.name_code(row))
            .collect();
        let mut seen = BTreeSet::new();
        rows.iter().all(|name| *name == 0 || seen.insert(name))
            && seen.len() > 1
            && 2 * seen.len() <= rows.len() + 1
            && ((column.kind == Kind::Text && column.header.is_some()) || rows.windows(2).all(|pair| pair.contains(&0)))
    };
    let merged: Vec<bool> = columns.iter().map(is_merged).collect();
    let Some(first) = merged.iter().position(|is| *is).map(|at| columns[at].cells.clone()) else { return };
    let mut is_total = vec![false; first.len()];
    for column in &*columns {
        is_total.iter_mut().zip(column.totals()).for_each(|(is, says)| *is |= says);
    }
    let has_names = columns
        .iter()
        .any(|column| column.kind == Kind::Text && matches!(column.header, Some(Header::Choice | Header::Party)));
    let goes_along = |column: &Column| {
        has_names
            && column.account.is_some()
            && column.cells.iter().zip(&first).all(|(own, label)| (*own == 0) == (*label == 0))
    };
    for column in columns
        .iter_mut()
        .filter(|column| (merged[column.at] && (has_names || column.kind == Kind::Text)) || goes_along(column))
    {
        let (mut cells, mut last) = (column.cells.clone(), 0);
        for (cell, is_total) in cells.iter_mut().zip(&is_total) {
            if *cell > 0 {
                last = *cell;
            } else if !is_total {
                *cell = last;
            }
        }
        *column = column.with_cells(cells);
        column.filled_down = true;
    }
}

/// Builds a place column, with index `at`, from the titles of stacked sections, given as (first row, title). `None` if
/// there are not several.
fn section_column(at: usize, rows: usize, titles: &[(usize, String)]) -> Option<Column> {
    let texts = std::iter::once("".into()).chain(titles.iter().map(|(_, title)| title.as_str().into()));
    let mut cells = Vec::with_capacity(rows);
    for (number, next) in (1..=titles.len()).zip(titles.iter().skip(1).map(|(start, _)| *start).chain([rows])) {
        cells.resize(next, index(number));
    }
    let several = titles.len() > 1;
    let mut column = several.then(|| Column::new(at, "title".to_owned(), String::new(), cells, texts.collect()))?;
    column.header = Some(Header::Place);
    (column.distinct > 1).then_some(column)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::grid::Aside;

    fn table(text: &str) -> Table {
        Table::of(Grid::of_text(text.as_bytes()), "results.csv")
    }

    #[test]
    fn a_blank_behind_each_comma_changes_nothing() {
        let table = table("station, choice\nA, x\nB, y\nC, x\n");
        assert_eq!(table.columns[1].name, "choice");
        assert_eq!(table.columns[1].text(0), "x");
        assert_eq!(table.lines, [2, 3, 4]);
    }

    #[test]
    fn every_line_has_a_class() {
        let table = table("Results\n\nstation;for;against\nA;1;2\nB;3;4;5;6;7\nC;5;6\nall figures are final;;\n");
        let classes = [(1, Class::Note), (3, Class::Header), (5, Class::SetAside(Aside::Cells)), (7, Class::Note)];
        assert_eq!(table.others, classes);
        assert_eq!((table.lines, table.blank), (vec![4, 6], 1));
    }
}
