//! A table: columns that hold the data, and a class for every line.

mod uneven;

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

use rayon::prelude::*;

use saylau_columns::column::is_mark;
use saylau_tally::message::Message;
use saylau_tally::titles::titled;

use crate::beside::side_by_side;
use crate::column::{Column, Figure, Groups, Kind};
use crate::counts::one_count;
use crate::files::File;
use crate::grid::{Aside, Class, Grid, Store};
use crate::index;
use crate::parties;
use crate::told::Told;
use crate::turned;
use crate::words::{self, Account, Header, Word};

/// What is counted at elections.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counts {
    /// Votes.
    Votes,
    /// Seats.
    Seats,
    /// Something beside them, such as voters, or answers to a poll.
    Others,
}

/// A table: columns that hold the data, and a class for every line.
#[derive(Default)]
pub struct Table {
    /// The files whose rows it holds. Lines are counted through all of them.
    pub files: Vec<File>,
    /// The columns.
    pub columns: Vec<Column>,
    /// The line of each row of data.
    pub lines: Vec<u64>,
    /// The lines that are no data, in their order.
    pub others: Vec<(u64, Class)>,
    /// How many lines hold nothing.
    pub blank: u64,
    /// The rows of the header.
    pub head: Vec<Vec<String>>,
    /// The line of the last of them.
    pub head_line: Option<u64>,
    /// Whether the same words stand below every heading: they tell contests apart, and the heading is the choice.
    pub grouped: bool,
    /// Whether the name of the file says that parties vote apart in it (`primary`) or not (`general`).
    pub primary: Option<bool>,
    /// Whether the name of the file speaks of constituencies, and its rows are polling stations: then each constituency decides for itself.
    pub constituencies: bool,
    /// The column that told several protocols of a place apart, of which the latest are left.
    pub versions: Option<usize>,
    /// What the name of the file says that it counts, or the titles above it.
    pub counts: Option<Counts>,
    /// What was found before any column was read.
    pub notes: Vec<Message>,
    /// Whether the file has a column for each place; the lines are then the numbers of its columns.
    pub turned: bool,
    /// What a person says of it.
    pub told: Told,
}

/// The rows of a grid on their way into a table.
struct Sorting<'g> {
    grid: &'g Grid,
    /// How many cells most rows have.
    width: usize,
    /// How many cells of each row hold something.
    filled: Vec<u32>,
    /// The lines that are no data.
    others: Vec<(u64, Class)>,
    blank: u64,
}

impl Table {
    /// The table that these rows make. The name of their file may say what kind of election it is.
    pub fn of(grid: &Grid, file: &str) -> Self {
        Self::unfinished(grid, file).finished(Told::default())
    }

    /// The same as it stands in the file.
    pub(crate) fn unfinished(grid: &Grid, file: &str) -> Self {
        let upright = turned::upright(grid);
        let turned = upright.is_some();
        let grid = upright.as_ref().unwrap_or(grid);
        let (mut rows, mut body) = Sorting::new(grid);
        let (head, numeric) = rows.top(&mut body);
        rows.without_figures_beyond(&mut body, &head);
        rows.without_signatures(&mut body, &numeric);
        let (data, titles) = rows.data(&body, &head, &numeric);
        let Sorting { width, mut others, blank, .. } = rows;
        let texts = |row: &usize| grid.row(*row, width).into_iter().map(str::to_owned).collect();
        let head_texts: Vec<Vec<String>> = head.iter().map(texts).collect();
        let (names, grouped) = headings(&head_texts, width);
        // A row that says it is a total lies in no region that stands above it.
        let totals = LazyLock::new(|| grid.stores.iter().take(width).map(totals).collect::<Vec<_>>());
        let is_total = |row: usize| {
            grid.stores
                .iter()
                .zip(totals.iter())
                .any(|(store, totals)| totals.get(store.code(data[row]) as usize) == Some(&true))
        };
        let column = |(at, (above, name))| filled_down(at, name, above, chosen(&grid.stores[at], &data), is_total);
        let mut columns: Vec<Column> = names.into_par_iter().enumerate().map(column).collect();
        name_the_fuller(&mut columns);
        columns.extend(section(width, data.len(), &titles));
        mark_answers(&mut columns);
        few_are_invalid(&mut columns);
        others.sort_by_key(|(line, _)| *line);
        let said = words::norm(file.rsplit(['/', '\\']).next().unwrap_or_default());
        // So may the titles above it.
        let above = others.iter().take_while(|(_, class)| *class == Class::Note).map(|(line, _)| {
            let row = grid.rows.partition_point(|(other, _)| other < line);
            words::norm(&grid.row(row, width).join(" "))
        });
        let titles = above.collect::<Vec<_>>().join(" ");
        let says = |word: &str| said.split(' ').chain(titles.split(' ')).any(|other| other == word);
        let general = ["general", "special", "runoff"].into_iter().any(says);
        let counts = |text: &str| {
            if text.split(' ').any(words::is_seats) {
                Some(Counts::Seats)
            } else if text.split(' ').any(words::is_beside_votes) {
                Some(Counts::Others)
            } else {
                text.split(' ').any(|word| Word::Election.has(word)).then_some(Counts::Votes)
            }
        };
        Self {
            files: vec![File { name: file.to_owned(), before: 0 }],
            lines: data.into_iter().map(|row| grid.line(row)).collect(),
            columns,
            others,
            blank,
            head_line: head.last().map(|&row| grid.line(row)),
            head: head_texts,
            grouped,
            counts: counts(&said).or_else(|| counts(&titles).filter(|counts| *counts == Counts::Votes)),
            notes: Vec::new(),
            turned,
            versions: None,
            constituencies: said
                .split(' ')
                .any(|word| matches!(word, "constituency" | "constituencies" | "majoritarian")),
            told: Told::default(),
            primary: if says("primary") { Some(true) } else { general.then_some(false) },
        }
    }

    /// The table with a row for everybody who stands beside others, one count of the votes, what a person has `told`, and the column of its parties.
    pub(crate) fn finished(self, told: Told) -> Self {
        // People who get rows of their own change the positions by which columns are told.
        let table = if told.columns.is_empty() { side_by_side(self) } else { self };
        one_count(table).told(told).with_parties()
    }

    /// Where no header names parties, the only column that holds some does. If none says who is voted for, it's they.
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
        // The party of a place alone is that of its winner.
        let rivals = |column: &Column| {
            let several = places.several(|row| column.name_code(row)).into_iter().filter(|several| *several).count();
            3 * several > places.count()
        };
        let holds_parties = |column: &&mut Column| {
            column.kind == Kind::Text
                && column.header.is_none()
                && (2..1000).contains(&column.distinct)
                && rivals(column)
                && parties::are_parties(usual(column, rows).into_iter())
        };
        let mut found: Vec<&mut Column> = self.columns.iter_mut().filter(holds_parties).collect();
        match &mut found[..] {
            [column] => column.header = Some(Header::Party),
            // The parties of a coalition are no choices, and no contests either.
            all if named => all.iter_mut().for_each(|column| column.header = Some(Header::Party)),
            // A name and its initials.
            [name, other]
                if Groups::by(&[name], rows).tell(other, 110) && Groups::by(&[other], rows).tell(name, 110) =>
            {
                name.header = Some(Header::Party);
            }
            _ => {}
        }
        self
    }

    /// The table with these columns instead, whose rows come from these rows.
    pub(crate) fn rebuilt(self, columns: Vec<Column>, rows: &[usize]) -> Self {
        Self { lines: rows.iter().map(|&row| self.lines[row]).collect(), columns, ..self }
    }

    /// Whether a line of its file has several people, who have a row each here.
    pub fn has_people_side_by_side(&self) -> bool {
        self.lines.windows(2).any(|pair| pair[0] == pair[1])
    }

    /// The columns at these positions.
    pub fn at(&self, positions: &[usize]) -> Vec<&Column> {
        positions.iter().map(|at| &self.columns[*at]).collect()
    }

    /// Whether a column counts one of these accounts.
    pub(crate) fn has(&self, accounts: &[Account]) -> bool {
        self.columns.iter().any(|column| column.account.is_some_and(|account| accounts.contains(&account)))
    }

    /// Whether a column names polling stations.
    pub(crate) fn has_stations(&self) -> bool {
        self.columns.iter().any(|column| Word::Poll.heads(&column.name))
    }

    /// Whether each name stands once in each place, beside the same others. Ballots repeat each other, so these are none.
    pub fn lists_who_stands(&self) -> bool {
        let headed = |headers: &[Header]| -> Vec<&Column> {
            self.columns.iter().filter(|column| column.header.is_some_and(|header| headers.contains(&header))).collect()
        };
        let rows = self.rows();
        if rows < 12 || !headed(&[Header::Ballot, Header::Votes]).is_empty() {
            return false;
        }
        let names = Groups::by(&headed(&[Header::Choice, Header::Party, Header::List]), rows);
        let others = self.columns.iter().filter(|column| match column.header {
            Some(header) => matches!(header, Header::Place | Header::Contest),
            None => column.kind == Kind::Text && 3 * column.distinct < 2 * rows,
        });
        let places = Groups::by(&others.collect::<Vec<_>>(), rows);
        3 * places.count() < 2 * rows && 20 * places.with(&names).count() > 19 * rows
    }

    /// Whether a row holds nothing in these columns.
    pub fn is_blank(&self, columns: &[usize], row: usize) -> bool {
        columns.iter().all(|at| self.columns[*at].figure(row) == Figure::Nothing)
    }

    /// How many rows of data there are.
    pub fn rows(&self) -> usize {
        self.lines.len()
    }
}

impl Grid {
    /// How wide its table is, and which rows are the header. Of a table without figures it is the first.
    pub fn outline(&self) -> (usize, Range<usize>) {
        let (mut rows, mut body) = Sorting::new(self);
        let (head, numeric) = rows.top(&mut body);
        let data = body.first().copied().unwrap_or(self.rows.len());
        let last = rows.others.iter().filter(|(_, class)| *class == Class::Header).map(|(line, _)| *line).max();
        let header = match head.first().zip(last) {
            Some((first, last)) => *first..self.rows.partition_point(|(line, _)| *line <= last),
            None => data..self.rows.len().min(data + usize::from(numeric.is_empty())),
        };
        (rows.width, header)
    }
}

impl<'g> Sorting<'g> {
    /// The rows that are about as wide as most.
    fn new(grid: &'g Grid) -> (Self, Vec<usize>) {
        let mut filled = vec![0_u32; grid.rows.len()];
        for store in &grid.stores {
            for (filled, cell) in filled.iter_mut().zip(&store.cells) {
                *filled = filled.wrapping_add(u32::from(*cell > 0));
            }
        }
        let mut widths = vec![0_usize; grid.stores.len() + 1];
        for ((_, width), _) in grid.rows.iter().zip(&filled).filter(|(_, filled)| **filled > 0) {
            widths[*width as usize] += 1;
        }
        let width = (1..widths.len())
            .filter(|width| widths[*width] > 0)
            .max_by_key(|width| widths[*width] * (width - 1))
            .unwrap_or(0);
        let mut sorting = Self { grid, width, filled, others: Vec::new(), blank: grid.blank() };
        let mut body: Vec<usize> = Vec::with_capacity(grid.rows.len());
        for (row, (line, cells)) in grid.rows.iter().enumerate() {
            let cells = *cells as usize;
            let beyond = || grid.stores[width..].iter().any(|store| store.code(row) > 0);
            if sorting.filled[row] == 0 {
                sorting.blank += 1;
            } else if (cells > width && beyond()) || 10 * cells < 7 * width {
                let class = if body.is_empty() { Class::Note } else { Class::SetAside(Aside::Cells) };
                sorting.others.push((*line, class));
            } else {
                body.push(row);
            }
        }
        // A cell alone below the data is a remark.
        let last = body.last().map_or(0, |&row| grid.line(row));
        for (line, class) in sorting.others.iter_mut().filter(|(line, _)| *line > last) {
            let row = grid.rows.partition_point(|(other, _)| other < line);
            if sorting.filled[row] == 1 {
                *class = Class::Note;
            }
        }
        (sorting, body)
    }

    /// Takes what stands above the data off the rows. Gives the rows of the header, and the columns of figures.
    fn top(&mut self, body: &mut Vec<usize>) -> (Vec<usize>, Vec<usize>) {
        self.without_shares(body);
        let numeric = numeric(self.grid, body, self.width);
        self.with_long_remarks(body, &numeric);
        let mut head = self.head(body, &numeric);
        if head.is_empty() {
            head.extend(body.first().and_then(|first| self.uneven_head(*first, &numeric)));
        }
        (head, numeric)
    }

    /// Leaves out the rows that only hold the shares of the figures above them.
    fn without_shares(&mut self, body: &mut Vec<usize>) {
        let is_share = |cell: &str| {
            cell.strip_suffix('%').is_some_and(|number| number.trim_end().ends_with(|last: char| last.is_ascii_digit()))
        };
        let stores = &self.grid.stores[..self.width.min(self.grid.stores.len())];
        // Each text is looked at once, and not in each of its rows.
        let of_store = |store: &Store| store.texts.iter().map(|text| is_share(text)).collect::<Vec<bool>>();
        let texts: Vec<Vec<bool>> = stores.iter().map(of_store).collect();
        if !texts.iter().flatten().any(|share| *share) {
            return;
        }
        let holds = |row: &usize| {
            let cells = stores.iter().zip(&texts).map(|(store, texts)| texts.get(store.code(*row) as usize));
            let shares = cells.filter(|share| *share == Some(&true)).count();
            shares > 1 && shares + 2 >= self.filled[*row] as usize
        };
        let shares: Vec<usize> = body.iter().copied().filter(holds).collect();
        if 3 * shares.len() <= 2 * body.len() {
            self.others.extend(shares.iter().map(|&row| (self.grid.line(row), Class::Shares)));
            body.retain(|row| shares.binary_search(row).is_err());
        }
    }

    /// Takes notes and header off the rows. The header is what stands above the figures, in the columns that hold figures in most rows.
    fn head(&mut self, body: &mut Vec<usize>, numeric: &[usize]) -> Vec<usize> {
        let mut next = 0;
        let preamble = self.preamble(body);
        let few = u32::try_from((self.width.min(10) / 5).max(1)).unwrap_or(1);
        while self.width > 1
            && next + 1 < body.len()
            && (next < preamble
                || (self.filled[body[next]] <= few && !self.stands_above(body[next], body[next + 1], numeric)))
        {
            self.others.push((self.grid.line(body[next]), Class::Note));
            next += 1;
        }
        let mut head: Vec<usize> = Vec::new();
        while next + 1 < body.len() && head.len() < 5 && self.is_head(&head, &body[next..], numeric) {
            self.others.push((self.grid.line(body[next]), Class::Header));
            head.push(body[next]);
            next += 1;
        }
        if !head.is_empty() && next + 1 < body.len() && self.numbers_columns(body[next]) {
            self.others.push((self.grid.line(body[next]), Class::Header));
            next += 1;
        }
        body.drain(..next);
        head
    }

    /// Whether the cells of a row are names above several figures each, whose own names stand in the next row: `ANN HILL` above her ways of voting.
    fn stands_above(&self, row: usize, next: usize, numeric: &[usize]) -> bool {
        let (names, below) = (self.grid.row(row, self.width), self.grid.row(next, self.width));
        let filled = || (0..self.width).filter(|at| !names[*at].is_empty());
        let above = |at: usize| {
            numeric.contains(&at)
                && !looks_like_number(names[at])
                && !below[at].is_empty()
                && !looks_like_number(below[at])
        };
        filled().count() > 1 && filled().all(above) && 2 * self.filled[next] as usize > self.width
    }

    /// Whether a row below the header only numbers the columns: 1, 2, 3 and so on.
    fn numbers_columns(&self, row: usize) -> bool {
        let cells = self.grid.row(row, self.width).into_iter().filter(|cell| !cell.is_empty());
        let cells: Vec<&str> = cells.collect();
        cells.len() > 3
            && 2 * cells.len() > self.width
            && cells.iter().zip(1_usize..).all(|(cell, number)| *cell == number.to_string())
    }

    /// Whether the first of these rows belongs to the header, of which `above` is known.
    fn is_head(&self, above: &[usize], rows: &[usize], numeric: &[usize]) -> bool {
        let cells = self.grid.row(rows[0], self.width);
        let digits = numeric.iter().filter(|&&at| looks_like_number(cells[at])).count();
        let there = numeric.iter().filter(|&&at| !cells[at].is_empty()).count();
        let heads_names = || {
            words::is_header(cells[0])
                && words::names_choice(cells[0])
                && rows[1..].iter().all(|row| words::header(self.grid.stores[0].text(*row)).is_none())
        };
        // Lists may have numbers for names, but two words above figures are a header, and so are years above what is none.
        let years = || above.is_empty() && (self.are_years(rows, numeric) || heads_names());
        if 10 * digits > 3 * numeric.len() && (!above.is_empty() || there < digits + 2) && !years() {
            return false;
        }
        let again = |at: usize| {
            let store = &self.grid.stores[at];
            let code = store.code(rows[0]);
            code > 0 && rows[1..].iter().any(|&row| store.code(row) == code)
        };
        if let Some(&last) = above.last() {
            // A second row names what merged cells leave open: many columns of figures, or every column, in words that are headers.
            let names = self.grid.row(last, self.width);
            let gaps =
                names.contains(&"") || 2 * names.windows(2).filter(|pair| pair[0] == pair[1]).count() > names.len() / 2;
            // The names below one merged cell, where all others have theirs.
            let below = |at: usize| {
                cells[at].is_empty()
                    || (numeric.contains(&at) && (names[at].is_empty() || names.get(at + 1) == Some(&"")))
            };
            let has_name = |at: &usize| !(names[*at].is_empty() && cells[*at].is_empty());
            let merged = || there > 1 && digits == 0 && (0..self.width).all(below) && numeric.iter().all(has_name);
            let all = || {
                !numeric.is_empty()
                    && cells.iter().all(|cell| !cell.is_empty())
                    && cells.iter().any(|cell| words::header(cell).is_some())
                    && !(0..self.width).any(again)
            };
            // The names of the columns that have none yet.
            let fills =
                || digits == 0 && there > 0 && (0..self.width).all(|at| names[at].is_empty() != cells[at].is_empty());
            return gaps && ((numeric.len() > 2 && 10 * there > 4 * numeric.len()) || all() || merged() || fills());
        }
        !numeric.is_empty() || !(0..self.width).any(again)
    }

    /// Figures beyond the header in some rows: a separator stands within the numbers before them.
    fn without_figures_beyond(&mut self, body: &mut Vec<usize>, head: &[usize]) {
        let named = |at: &usize| head.iter().any(|&row| self.grid.stores[*at].code(row) > 0);
        let only_last =
            |last: &usize| !head.is_empty() && !named(last) && last.checked_sub(1).is_none_or(|at| named(&at));
        let Some(last) = self.width.checked_sub(1).filter(only_last) else { return };
        let beyond = |row: &usize| {
            let text = self.grid.stores[last].text(*row);
            !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
        };
        let wider = body.iter().filter(|row| beyond(row)).count();
        if 10 * wider > body.len() && 50 * wider < 49 * body.len() {
            let lines = body.iter().filter(|row| beyond(row)).map(|&row| self.grid.line(row));
            self.others.extend(lines.map(|line| (line, Class::SetAside(Aside::Figures))));
            body.retain(|row| !beyond(row));
        }
    }

    /// The rows of data, and the titles of small tables below each other: from which row of data on each holds.
    fn data(&mut self, body: &[usize], head: &[usize], numeric: &[usize]) -> (Vec<usize>, Vec<(usize, String)>) {
        let grid = self.grid;
        let is_head = |row: usize| {
            let same =
                |header: usize| (0..self.width).all(|at| grid.stores[at].code(row) == grid.stores[at].code(header));
            self.width > 0 && head.iter().any(|&header| same(header))
        };
        let notes = self.others.iter().filter(|(_, class)| *class == Class::Note);
        let mut title = notes.fold(String::new(), |above, (line, _)| {
            let row = grid.rows.partition_point(|(other, _)| other < line);
            titled(&above, &first_cell(grid, row, self.width))
        });
        let headed = self.has_headings(body, head);
        let mut above = title.clone();
        let mut data: Vec<usize> = Vec::with_capacity(body.len());
        let (mut titles, mut sections): (Vec<(usize, String)>, bool) = (Vec::new(), headed);
        for &row in body {
            if is_head(row) {
                self.others.push((grid.line(row), Class::Header));
                sections = true;
            } else if self.filled[row] == 1 && (self.width > 2 || headed) && (grid.stores[0].code(row) > 0 || numeric.is_empty())
 // A mark alone is a ballot.
 && !is_mark(&first_cell(grid, row, self.width))
// A number alone is a station without figures.
&& !(numeric.first() == Some(&0) && looks_like_number(grid.stores[0].text(row)))
            {
                self.others.push((grid.line(row), Class::Note));
                title = titled(&above, &first_cell(grid, row, self.width));
                above.clone_from(&title);
            } else {
                if titles.last().is_none_or(|(_, last)| !above.is_empty() && *last != title) {
                    titles.push((data.len(), title.clone()));
                }
                above.clear();
                data.push(row);
            }
        }
        // A remark in the middle makes no places of what stands above and below it.
        if !sections && (titles.len() < 3 || titles[0].1.is_empty()) {
            titles.clear();
            self.with_empty_stations(&mut data, body, head);
        }
        (data, titles)
    }
}

/// Whether a column lists the lines of a protocol: some are of electors, of invalid or of all ballots, so the others are those who are voted for.
pub(crate) fn holds_lines(column: &Column) -> bool {
    if column.kind != Kind::Text || !(4..1000).contains(&column.distinct) {
        return false;
    }
    let names = || column.texts.iter().filter(|text| !words::is_nothing(text));
    let lines: BTreeSet<Account> = names().filter_map(|text| words::header_account(text)).collect();
    lines.range(..Account::Part).count() > 1
        && (lines.contains(&Account::Invalid) || lines.contains(&Account::Valid))
        && names().filter(|text| words::header_account(text).is_none()).nth(1).is_some()
}

/// The names of a column that don't come much less often than others.
fn usual(column: &Column, rows: usize) -> Vec<&str> {
    let names = Groups::by(&[column], rows);
    let mut times = vec![0_usize; names.count()];
    for name in &names.of {
        times[*name as usize] += 1;
    }
    let most = times.iter().max().copied().unwrap_or(0);
    let usual = names.first.iter().zip(times).filter(|(_, times)| 10 * times >= most);
    usual.map(|(&row, _)| column.name_of(row as usize)).collect()
}

/// A header cell that was merged over two columns of texts names the one with more in it: `Candidates` stands above a star for the elected and the names.
fn name_the_fuller(columns: &mut [Column]) {
    for at in 1..columns.len() {
        let (left, right) = (&columns[at - 1], &columns[at]);
        let texts = right.kind == Kind::Text && matches!(left.kind, Kind::Text | Kind::Empty);
        if texts && right.name.is_empty() && left.header.is_some() && right.distinct > 2 * left.distinct {
            let named = |column: &Column, name: String| {
                Column::new(column.at, name, column.above.clone(), column.cells.clone(), column.texts.clone())
            };
            (columns[at - 1], columns[at]) = (named(left, String::new()), named(right, left.name.clone()));
        }
    }
}

/// Marks the columns that give the answers to one question.
fn mark_answers(columns: &mut [Column]) {
    let asked = |column: &Column| {
        let said = words::norm(&column.name);
        let mut all: Vec<&str> = said.split(' ').collect();
        let at = [0, all.len() - 1].into_iter().find(|at| words::is_answer(all[*at]))?;
        Some((all.remove(at).to_owned(), all.join(" ")))
    };
    let asked: Vec<Option<(String, String)>> = columns.iter().map(asked).collect();
    let open = columns
        .iter()
        .filter(|column| {
            column.kind == Kind::Figure && column.account.is_none() && column.header.is_none() && !column.numbering
        })
        .count();
    for (column, own) in columns.iter_mut().zip(&asked) {
        column.answers =
            own.as_ref().is_some_and(|own| asked.iter().flatten().any(|other| other.0 != own.0 && other.1 == own.1));
        // Beside `votes_yes`, `votes_no` is no number of all votes.
        if column.answers && column.header == Some(Header::Votes) && Word::No.is_in(&column.name) {
            column.header = None;
        }
        // Beside `Approved` alone, `Rejected` is the other answer.
        if column.answers && Word::No.is(&column.name) && open == 1 {
            column.account = None;
        }
    }
}

/// Invalid ballots are few. `Not spoilt` has the same word as `Spoilt` beside it, and is nearly all ballots.
fn few_are_invalid(columns: &mut [Column]) {
    let most = |accounts: &[Account]| {
        columns
            .iter()
            .filter(|column| column.account.is_some_and(|account| accounts.contains(&account)))
            .map(Column::whole)
            .max()
    };
    let Some(ballots) = most(&[Account::Invalid])
        .and_then(|_| most(&[Account::Ballots, Account::Total]))
        .filter(|ballots| *ballots > 1000)
    else {
        return;
    };
    for column in columns.iter_mut().filter(|column| column.account == Some(Account::Invalid)) {
        if (9 * ballots / 10..=ballots).contains(&column.whole()) {
            column.account = Some(Account::Total);
        }
    }
}

fn first_cell(grid: &Grid, row: usize, width: usize) -> String {
    grid.row(row, width).into_iter().find(|cell| !cell.is_empty()).unwrap_or_default().to_owned()
}

/// Which texts of a column are a word for a total.
fn totals(store: &Store) -> Vec<bool> {
    let is_total = |text: &str| !looks_like_number(text) && words::account(text) == Some(words::Account::Total);
    store.texts.iter().map(|text| is_total(text)).collect()
}

/// A column, in which a name that stands once above all that it is of, as merged cells do, stands beside all of them.
fn filled_down(
    at: usize,
    name: String,
    above: String,
    (cells, texts): (Vec<u32>, Vec<Box<str>>),
    is_total: impl Fn(usize) -> bool,
) -> Column {
    let column = Column::new(at, name, above, cells, texts);
    let names = column.kind == Kind::Text
        && match column.header {
            None => at == 0 && column.cells.windows(2).all(|pair| pair.contains(&0)),
            Some(header) => matches!(header, Header::Contest | Header::Place),
        };
    let once = column.distinct == column.filled && column.filled > 1 && 2 * column.filled <= column.cells.len() + 1;
    if !(names && once && column.cells[0] > 0) {
        return column;
    }
    let Column { name, above, mut cells, texts, .. } = column;
    let mut last = cells[0];
    for (row, cell) in cells.iter_mut().enumerate() {
        if *cell > 0 {
            last = *cell;
        } else if !is_total(row) {
            *cell = last;
        }
    }
    Column::new(at, name, above, cells, texts)
}

/// The titles of small tables below each other: each is a place.
fn section(at: usize, rows: usize, titles: &[(usize, String)]) -> Option<Column> {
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

/// Whether a cell looks like a number where a header might stand.
fn looks_like_number(cell: &str) -> bool {
    cell.starts_with(|letter: char| letter.is_ascii_digit())
        && cell.bytes().all(|byte| byte.is_ascii_digit() || matches!(byte, b'.' | b','))
}

/// The cells of these rows, each text once.
pub(crate) fn chosen(store: &Store, rows: &[usize]) -> (Vec<u32>, Vec<Box<str>>) {
    let mut number = vec![u32::MAX; store.texts.len().max(1)];
    number[0] = 0;
    let mut texts: Vec<Box<str>> = vec!["".into()];
    let cells = rows.iter().map(|&row| {
        let code = store.code(row) as usize;
        if number[code] == u32::MAX {
            number[code] = index(texts.len());
            texts.push(store.texts[code].clone());
        }
        number[code]
    });
    (cells.collect(), texts)
}

/// The columns that hold figures in most rows.
fn numeric(grid: &Grid, full: &[usize], width: usize) -> Vec<usize> {
    // The header may stand there again, above the rows of another file.
    let first = full.first().copied();
    let again = |row: usize| {
        first.is_some_and(|first| {
            row != first && (0..width).all(|at| grid.stores[at].code(row) == grid.stores[at].code(first))
        })
    };
    let step = (full.len() / 500).max(1);
    let sample = full.iter().take(20).chain(full.iter().skip(20).step_by(step));
    let sample: Vec<usize> = sample.copied().filter(|row| !again(*row)).collect();
    // In a short table the upper half would be headers.
    let sample = &sample[if sample.len() < 40 { sample.len() / 2 } else { 0 }..];
    let holds = |at: &usize| {
        let cells = || sample.iter().map(|&row| grid.stores[*at].text(row));
        let filled = cells().filter(|cell| !cell.is_empty()).count();
        let there = cells().filter(|cell| !words::is_nothing(cell)).count().max(1);
        5 * filled > sample.len() && 2 * cells().filter(|cell| looks_like_number(cell)).count() > there
    };
    (0..width).filter(holds).collect()
}

/// What stands above each column, and its name. With several rows a heading reaches to the right over empty cells.
fn headings(head: &[Vec<String>], width: usize) -> (Vec<(String, String)>, bool) {
    let Some((last, above)) = head.split_last() else {
        return ((0..width).map(|at| (String::new(), format!("column {}", at + 1))).collect(), false);
    };
    let mut paths: Vec<Vec<String>> = vec![Vec::new(); width];
    for row in above {
        let mut reach = "";
        for (path, cell) in paths.iter_mut().zip(row) {
            reach = if cell.is_empty() { reach } else { cell };
            if !reach.is_empty() {
                path.push(reach.to_owned());
            }
        }
    }
    for (path, cell) in paths.iter_mut().zip(last) {
        if !cell.is_empty() || path.is_empty() {
            path.push(cell.clone());
        }
    }
    let mut low: Vec<&str> = paths
        .iter()
        .filter(|path| path.len() > 1)
        .filter_map(|path| path.last().map(|name| unnumbered(name)))
        .collect();
    let all = low.len();
    low.sort_unstable();
    low.dedup();
    let answers = low.iter().filter(|name| words::is_answer(name)).count();
    // Answers stand below their questions.
    let grouped = all > 0 && answers < 2 && (3 * low.len() <= all || (2 * low.len() <= all + 1 && by_way(&low)));
    // A party may have its full name above its initials: both rows name it, and neither is a contest.
    let different = |at: fn(&Vec<String>) -> usize| {
        let mut cells: Vec<&String> = paths.iter().filter(|path| path.len() > 2).map(|path| &path[at(path)]).collect();
        cells.sort_unstable();
        cells.dedup();
        cells.len()
    };
    let twice = grouped && 2 * different(|path| path.len() - 2) > different(|_| 0);
    // One title may stand above all names.
    let titled = twice && different(|path| path.len() - 2) > 3 * different(|_| 0);
    let named = paths.into_iter().map(|mut path| {
        if titled && path.len() > 2 {
            let name = path.remove(path.len() - 2);
            path.insert(0, name);
        } else if twice && path.len() > 2 {
            path.drain(1..path.len() - 1);
        }
        let name = if grouped { path.remove(0) } else { path.pop().unwrap_or_default() };
        (path.join(" / "), name)
    });
    (named.collect(), grouped)
}

/// A name without the number that programs put behind names that come again: `Election Day.1`.
fn unnumbered(name: &str) -> &str {
    let numbered = name.rsplit_once('.').filter(|(_, number)| number.bytes().all(|byte| byte.is_ascii_digit()));
    numbered.map_or(name, |(name, _)| name)
}

/// Whether all of these are ways of voting, or their sum.
fn by_way(names: &[&str]) -> bool {
    let is_sum =
        |name: &str| words::account(name) == Some(words::Account::Total) || words::header(name) == Some(Header::Votes);
    names.len() > 1
        && names.iter().all(|name| words::is_way(name) || is_sum(name) || *name == "%" || Word::Share.is(name))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(text: &str) -> Table {
        Table::of(&Grid::of_text(text.as_bytes()), "results.csv")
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
