//! Classifies the rows of a file as header, data or notes.

use rayon::prelude::*;
use saylau_columns::cell::{has_only_digits, is_date_line};
use saylau_columns::column::is_mark;
use saylau_columns::headers::{self, Says};
use saylau_tally::titles::titled;

use super::uneven::{remarks_column, stepped_widths};
use crate::ROWS;
use crate::grid::{Aside, Class, ColumnBuilder, Grid};
use crate::letterhead::{heads_figures, is_account};
use crate::tolerance::{ALL_BUT_NEGLIGIBLE, FEW, FIFTH, HALF, Ratio, percent, ratio};
use crate::words::{self, Word};

/// The state of classifying the rows of a grid.
pub(super) struct RowClassifier<'g> {
    pub grid: &'g Grid,
    /// The table's width: the usual number of cells in a row.
    pub width: usize,
    /// The number of non-empty cells in each row.
    pub filled: Vec<u16>,
    /// The lines classified so far as not data.
    pub others: Vec<(u64, Class)>,
    pub blank: u64,
}

/// A row with less than this percentage of the table's width does not fit it.
const MIN_WIDTH_PERCENT: usize = 70;

/// The most rows in a header.
pub(crate) const MAX_HEADER_ROWS: usize = 5;

/// The fewest cells 1, 2, 3, … that are column numbers rather than votes.
const MIN_NUMBERED_COLUMNS: usize = 4;

/// A row with numbers in more than this share of the numeric columns looks like data.
const MAX_NUMBERS_IN_HEADER: Ratio = percent(30);

/// A row that labels more than this share of the numeric columns is a further header row.
const SUBHEADER_SHARE: Ratio = percent(40);

/// The fewest titles that divide a table into sections without a repeated header.
const MIN_SECTIONS: usize = 3;

impl<'g> RowClassifier<'g> {
    /// Determines the table's width, and returns the classifier with the rows of about that width.
    pub(super) fn new(grid: &'g Grid) -> (Self, Vec<usize>) {
        let mut filled = vec![0_u16; grid.rows()];
        filled.par_chunks_mut(ROWS).enumerate().for_each(|(at, filled)| {
            for cells in grid.stores.iter().filter_map(|store| store.cells.get(at * ROWS..)) {
                filled
                    .iter_mut()
                    .zip(cells)
                    .for_each(|(filled, cell)| *filled = filled.saturating_add(u16::from(*cell > 0)));
            }
        });
        let letterhead = grid.letterhead();
        let mut widths = vec![0_usize; grid.stores.len() + 1];
        for (width, _) in grid.widths.iter().zip(&filled).skip(letterhead).filter(|(_, filled)| **filled > 0) {
            widths[*width as usize] += 1;
        }
        let width = (1..widths.len())
            .filter(|width| widths[*width] > 0)
            .max_by_key(|width| widths[*width] * (width - 1))
            .unwrap_or(0);
        // Rows may end at their last candidate, while the header is as wide as the longest of them.
        let header = grid.widths.iter().map(|cells| usize::from(*cells)).find(|cells| *cells >= width);
        let remarks = remarks_column(grid).filter(|at| (*at..=at + 1).contains(&width));
        // A header that names all its columns keeps them, however many rows are short.
        let is_named = |cells: usize| {
            let row = grid.widths.iter().position(|own| usize::from(*own) == cells).map(|row| grid.row(row, cells));
            row.is_some_and(|row| !row.contains(&"") && row.iter().any(|cell| words::is_header(cell)))
        };
        let width = header
            .filter(|cells| {
                ((widths[*cells] > 2 && ratio(widths[*cells], widths[width]) > FEW) || is_named(*cells))
                    && MIN_WIDTH_PERCENT * cells <= 100 * width
            })
            .unwrap_or(width);
        let (fewest, width) = stepped_widths(&widths).unwrap_or(((MIN_WIDTH_PERCENT * width).div_ceil(100), width));
        let (fewest, width) = remarks.map_or((fewest, width), |at| (fewest.min(at), at + 1));
        let mut sorting = Self { grid, width, filled, others: Vec::new(), blank: grid.blank() };
        // A line such as `Spoilt,2` has no share or result, and a row that is typed by hand ends at its votes.
        let head = (letterhead..grid.rows()).find(|row| usize::from(grid.widths[*row]) == width);
        let is_line = |row: usize, cells: usize| {
            cells > 1
                && head.is_some_and(|head| head < row && heads_figures(grid.stores[cells - 1].text(head)))
                && looks_like_number(grid.stores[cells - 1].text(row))
                && [is_account, words::begins_total].iter().any(|fits| fits(grid.stores[cells - 2].text(row)))
        };
        let fits = |row: &usize| {
            let cells = usize::from(grid.widths[*row]);
            let beyond = || grid.stores[width..].iter().any(|store| store.code(*row) > 0);
            *row >= letterhead
                && sorting.filled[*row] > 0
                && !(cells > width && beyond())
                && (cells >= fewest || is_line(*row, cells))
        };
        let mut body: Vec<usize> = (0..grid.rows()).into_par_iter().with_min_len(ROWS).collect();
        let odd = extract_rows(&mut body, |row| !fits(row));
        for (before, row) in odd {
            if sorting.filled[row] == 0 {
                sorting.blank += 1;
            } else {
                let class = if before == 0 { Class::Note } else { Class::SetAside(Aside::Cells) };
                sorting.others.push((grid.line(row), class));
            }
        }
        // A single cell below the data is a remark.
        let last = body.last().map_or(0, |&row| grid.line(row));
        for (line, class) in sorting.others.iter_mut().filter(|(line, _)| *line > last) {
            if sorting.filled[grid.row_in(*line)] == 1 {
                *class = Class::Note;
            }
        }
        (sorting, body)
    }

    /// The number of empty columns that a sheet has as a margin.
    pub(super) fn margin(&self) -> usize {
        self.grid.stores.iter().position(|store| store.texts.len() > 1).unwrap_or(0)
    }

    /// Removes titles, header rows and percentage rows from `body`. Returns the header rows and the numeric columns.
    pub(super) fn take_header(&mut self, body: &mut Vec<usize>) -> (Vec<usize>, Vec<usize>) {
        self.without_shares(body);
        self.without_labelled_shares(body);
        let numeric = numeric(self.grid, body, self.width);
        self.with_long_remarks(body, &numeric);
        let mut head = self.head(body, &numeric);
        if head.is_empty() {
            head.extend(body.first().and_then(|first| self.uneven_head(*first, &numeric)));
        }
        (head, numeric)
    }

    /// Removes the leading notes and the header from `body`, and returns the header rows: those with text above the
    /// `numeric` columns.
    fn head(&mut self, body: &mut Vec<usize>, numeric: &[usize]) -> Vec<usize> {
        let mut next = 0;
        let preamble = self.preamble(body);
        let few = u16::try_from((self.width.min(10) / 5).max(1)).unwrap_or(1);
        while self.width > 1
            && next + 1 < body.len()
            && (next < preamble
                || is_date_line(self.grid.row(body[next], self.width).into_iter())
                || (self.filled[body[next]] <= few && !self.is_spanning_header(body[next], body[next + 1], numeric)))
        {
            self.others.push((self.grid.line(body[next]), Class::Note));
            next += 1;
        }
        let mut head: Vec<usize> = Vec::new();
        while next + 1 < body.len() && head.len() < MAX_HEADER_ROWS && self.is_header_row(&head, &body[next..], numeric)
        {
            self.others.push((self.grid.line(body[next]), Class::Header));
            head.push(body[next]);
            next += 1;
        }
        if !head.is_empty() && next + 1 < body.len() && self.numbers_columns(body[next], &body[next + 1..]) {
            self.others.push((self.grid.line(body[next]), Class::Header));
            next += 1;
        }
        body.drain(..next);
        head
    }

    /// Whether a sparse row is an upper header row, with names that span the numeric columns of row `next`: `ANN HILL`
    /// above her voting methods.
    fn is_spanning_header(&self, row: usize, next: usize, numeric: &[usize]) -> bool {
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

    /// Whether a row below the header only numbers the columns: 1, 2, 3 and so on. It is station 1 if the rows `below`
    /// lack that one, and have another with a single digit.
    fn numbers_columns(&self, row: usize, below: &[usize]) -> bool {
        let lowest = || below.iter().filter_map(|row| self.grid.stores[0].text(*row).parse::<u8>().ok()).min();
        let cells = self.grid.row(row, self.width).into_iter().filter(|cell| !cell.is_empty());
        let cells: Vec<&str> = cells.collect();
        // No row of data has a number where the others have names.
        let is_above_names = |store: &ColumnBuilder| {
            store.code(row) > 0
                && below.iter().all(|row| !store.text(*row).contains(char::is_numeric))
                && below.iter().any(|row| store.code(*row) > 0)
        };
        cells.len() > 1
            && ratio(cells.len(), self.width) > HALF
            && cells.iter().zip(1_usize..).all(|(cell, number)| *cell == number.to_string())
            && (cells.len() >= MIN_NUMBERED_COLUMNS || self.grid.stores.iter().any(is_above_names))
            && !matches!(lowest(), Some(2..=9))
    }

    /// Whether the first of `rows` is a header row, given the header rows `above` it.
    fn is_header_row(&self, above: &[usize], rows: &[usize], numeric: &[usize]) -> bool {
        let cells = self.grid.row(rows[0], self.width);
        let digits = numeric.iter().filter(|&&at| looks_like_number(cells[at])).count();
        let there = numeric.iter().filter(|&&at| !cells[at].is_empty()).count();
        let heads_names = || {
            words::is_header(cells[0])
                && words::names_choice(cells[0])
                && rows[1..].iter().all(|row| words::header(self.grid.stores[0].text(*row)).is_none())
        };
        // pandas gives its column of group sizes the header `0`.
        let heads_sizes = || {
            let is_own =
                |(at, cell): (usize, &&str)| rows[1..].iter().all(|row| self.grid.stores[at].text(*row) != *cell);
            cells.split_last().is_some_and(|(last, names)| {
                *last == "0"
                    && names.iter().any(|name| words::header(name).is_some())
                    && names.iter().all(|name| name.contains(char::is_alphabetic))
                    && names.iter().enumerate().all(is_own)
            })
        };
        // A header may contain numbers, such as of lists, if it also has two words above numeric columns, or if they
        // are years.
        let heads_stations =
            || numeric.iter().any(|at| Word::Poll.heads(cells[*at]) && !cells[*at].contains(char::is_numeric));
        let years = || {
            above.is_empty()
                && (heads_stations()
                    || self.are_years(rows, numeric)
                    || heads_names()
                    || heads_sizes()
                    || self.are_station_numbers(rows))
        };
        if ratio(digits, numeric.len()) > MAX_NUMBERS_IN_HEADER && (!above.is_empty() || there < digits + 2) && !years()
        {
            return false;
        }
        let again = |at: usize| {
            let store = &self.grid.stores[at];
            let code = store.code(rows[0]);
            code > 0 && rows[1..].iter().any(|&row| store.code(row) == code)
        };
        if let Some(&last) = above.last() {
            // A further header row must fill gaps left by merged cells: over many numeric columns, or in every column
            // with known header words.
            let names = self.grid.row(last, self.width);
            let gaps =
                names.contains(&"") || 2 * names.windows(2).filter(|pair| pair[0] == pair[1]).count() > names.len() / 2;
            // The row names the columns under one merged cell, and all other columns have names already.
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
            // The row names exactly the columns that have no name yet.
            let fills =
                || digits == 0 && there > 0 && (0..self.width).all(|at| names[at].is_empty() != cells[at].is_empty());
            return gaps
                && ((numeric.len() > 2 && ratio(there, numeric.len()) > SUBHEADER_SHARE)
                    || all()
                    || merged()
                    || fills());
        }
        !numeric.is_empty() || !(0..self.width).any(again)
    }

    /// Sets aside the rows with a number in an unnamed last column, if only some have one: a delimiter within a number
    /// has shifted their cells.
    pub(super) fn without_figures_beyond(&mut self, body: &mut Vec<usize>, head: &[usize]) {
        let named = |at: &usize| head.iter().any(|&row| self.grid.stores[*at].code(row) > 0);
        let only_last =
            |last: &usize| !head.is_empty() && !named(last) && last.checked_sub(1).is_none_or(|at| named(&at));
        let Some(last) = self.width.checked_sub(1).filter(only_last) else { return };
        let beyond = |row: &usize| {
            let text = self.grid.stores[last].text(*row);
            !text.is_empty() && has_only_digits(text)
        };
        let wider = body.iter().filter(|row| beyond(row)).count();
        if ratio(wider, body.len()) > FEW && ratio(wider, body.len()) < ALL_BUT_NEGLIGIBLE {
            let lines = body.iter().filter(|row| beyond(row)).map(|&row| self.grid.line(row));
            self.others.extend(lines.map(|line| (line, Class::SetAside(Aside::Figures))));
            body.retain(|row| !beyond(row));
        }
    }

    /// Removes repeated headers and section titles from `body`. Returns the data rows, and each section's first data
    /// row and title.
    pub(super) fn data(
        &mut self,
        mut body: Vec<usize>,
        head: &[usize],
        numeric: &[usize],
    ) -> (Vec<usize>, Vec<(usize, String)>) {
        let (grid, top) = (self.grid, body.first().copied().unwrap_or(0));
        // The numbers of the columns are repeated with the header.
        let headers: Vec<usize> = self
            .others
            .iter()
            .filter(|(_, class)| *class == Class::Header)
            .map(|(line, _)| grid.row_in(*line))
            .collect();
        let width = self.width;
        let is_head = |row: usize| {
            let same = |header: usize| (0..width).all(|at| grid.stores[at].code(row) == grid.stores[at].code(header));
            // A protocol may have its voters and ballots first, and a header only above the candidates.
            let heads_votes = || {
                numeric.iter().all(|at| !looks_like_number(grid.stores[*at].text(row)))
                    && numeric.iter().any(|at| heads_figures(grid.stores[*at].text(row)))
                    && !grid.row(row, width).concat().contains(char::is_numeric)
            };
            width > 0
                && (headers.iter().any(|&header| same(header))
                    || (head.is_empty() && !numeric.is_empty() && heads_votes()))
        };
        let further = self.further_titles(head, top, is_head);
        // Above numbered stations, the name of a district cannot be a row that is cut short.
        let is_district = |row: usize| {
            self.filled[row] == 1
                && self.width > 2
                && (numeric.first() == Some(&0) || self.is_above_numbered(row))
                && !grid.stores[0].text(row).contains(char::is_numeric)
                && (matches!(headers::read(grid.stores[0].text(row)), Some(Says::Place | Says::Region))
                    || self.has_subtotal(row))
        };
        let headed = self.has_headings(head, top);
        let is_heading = |row: usize| {
            further.contains(&row)
                || is_district(row)
                || (self.filled[row] == 1 && (headed || (self.width == 2 && grid.stores[0].text(row).ends_with(':'))))
        };
        let (short, others): (Vec<_>, Vec<_>) = (self.others.iter().copied())
            .partition(|(line, class)| *class == Class::SetAside(Aside::Cells) && is_heading(grid.row_in(*line)));
        for row in short.into_iter().map(|(line, _)| grid.row_in(line)) {
            body.insert(body.partition_point(|other| *other < row), row);
        }
        let notes = others.iter().filter(|(_, class)| *class == Class::Note);
        let mut title = notes
            .fold(String::new(), |above, (line, _)| titled(&above, &first_cell(grid, grid.row_in(*line), self.width)));
        let mut above = title.clone();
        let (mut titles, mut sections): (Vec<(usize, String)>, bool) = (Vec::new(), headed || !further.is_empty());
        let first = self.margin();
        let is_title = |row: usize| {
            self.filled[row] == 1 && (self.width > 2 || headed || further.contains(&row) || introduces_lines(grid.stores[first].text(row))) && (grid.stores[first].code(row) > 0 || introduces_lines(&first_cell(grid, row, self.width)) || numeric.is_empty())
    // A lone mark is a ballot.
    && !is_mark(&first_cell(grid, row, self.width))
    // A lone number is a station without figures.
    && !(numeric.first() == Some(&first) && looks_like_number(grid.stores[first].text(row)))
        };
        let is_numbered_heading = |row: usize| {
            // With a second capital, it may name a candidate whose figure is lost.
            let heads = |label: &str| introduces_lines(label) && label.matches(char::is_uppercase).count() < 2;
            self.filled[row] == 2
                && numeric.last() != Some(&first)
                && looks_like_number(grid.stores[first].text(row))
                && grid.stores.get(first + 1).is_some_and(|labels| heads(labels.text(row)))
        };
        let odd = extract_rows(&mut body, |row| is_head(*row) || is_title(*row) || is_numbered_heading(*row));
        let (mut data, mut alone) = (0, Vec::new());
        self.others = others;
        for (before, row) in odd.into_iter().map(|(before, row)| (before, Some(row))).chain([(body.len(), None)]) {
            if before > data {
                if titles.last().is_none_or(|(_, last)| !above.is_empty() && *last != title) {
                    titles.push((data, title.clone()));
                }
                above.clear();
                data = before;
            }
            let Some(row) = row else { break };
            if is_head(row) {
                self.others.push((grid.line(row), Class::Header));
                sections = true;
            } else {
                self.others.push((grid.line(row), Class::Note));
                alone.push(row);
                title = titled(&above, &first_cell(grid, row, self.width));
                above.clone_from(&title);
            }
        }
        // A single remark in the middle does not divide the table into sections.
        if !sections && (titles.len() < MIN_SECTIONS || titles[0].1.is_empty()) {
            titles.clear();
            self.with_empty_stations(&mut body, &alone, head);
        }
        (body, titles)
    }
}

/// Removes the rows for which `is_odd` is true, and returns each as (number of kept rows before it, row).
fn extract_rows(rows: &mut Vec<usize>, is_odd: impl Fn(&usize) -> bool + Sync) -> Vec<(usize, usize)> {
    let places: Vec<usize> = rows.par_iter().with_min_len(ROWS).positions(&is_odd).collect();
    let odd: Vec<(usize, usize)> = places.iter().enumerate().map(|(gone, at)| (at - gone, rows[*at])).collect();
    if !odd.is_empty() {
        let mut odd = odd.iter().peekable();
        rows.retain(|row| odd.next_if(|(_, odd)| odd == row).is_none());
    }
    odd
}

fn first_cell(grid: &Grid, row: usize, width: usize) -> String {
    grid.row(row, width).into_iter().find(|cell| !cell.is_empty()).unwrap_or_default().to_owned()
}

/// Whether a cell starts with a digit and has only digits and their separators, and so is unlikely to be a header.
pub(crate) fn looks_like_number(cell: &str) -> bool {
    cell.starts_with(|letter: char| letter.is_ascii_digit())
        && cell.chars().all(|sign| sign.is_ascii_digit() || sign.is_whitespace() || matches!(sign, '.' | ','))
}

/// The approximate number of rows sampled to find the numeric columns.
const SAMPLED_ROWS: usize = 500;

/// The number of leading rows that are always in the sample.
const LEADING_ROWS: usize = 20;

/// In fewer rows than this, header rows would distort the sample.
const SHORT_TABLE: usize = 40;

/// The indices of the columns that hold mostly numbers, judged from a sample of the rows `full`.
fn numeric(grid: &Grid, full: &[usize], width: usize) -> Vec<usize> {
    // Skip repeats of the header, as in concatenated files.
    let first = full.first().copied();
    let again = |row: usize| {
        first.is_some_and(|first| {
            row != first && (0..width).all(|at| grid.stores[at].code(row) == grid.stores[at].code(first))
        })
    };
    let step = (full.len() / SAMPLED_ROWS).max(1);
    let sample = full.iter().take(LEADING_ROWS).chain(full.iter().skip(LEADING_ROWS).step_by(step));
    let mut sample: Vec<usize> = sample.copied().filter(|row| !again(*row)).collect();
    // The signatures below a short table may outnumber its figures.
    if let Some(first) = grid.signatures(&(0..width).collect::<Vec<_>>()) {
        sample.retain(|row| *row < first);
    }
    // In a short table, skip the titles and footnotes, and the upper half of the rest, which may be headers.
    if sample.len() < SHORT_TABLE {
        let is_note = |row: &mut usize| {
            let mut cells = grid.row(*row, width).into_iter().filter(|cell| !cell.is_empty());
            width > 1 && cells.next().is_some_and(|text| !looks_like_number(text)) && cells.next().is_none()
        };
        while sample.pop_if(is_note).is_some() {}
        let titles = sample.iter_mut().map(is_note).take_while(|is_title| *is_title).count();
        sample.drain(..titles);
        sample.drain(..sample.len() / 2);
    }
    let holds = |at: &usize| {
        let cells = || sample.iter().map(|&row| grid.stores[*at].text(row));
        let filled = cells().filter(|cell| !cell.is_empty()).count();
        let there = || cells().filter(|cell| !words::is_nothing(cell)).count().max(1);
        let numbers = cells().filter(|cell| looks_like_number(cell)).count();
        ratio(filled, sample.len()) > FIFTH && numbers > 0 && ratio(numbers, there()) > HALF
    };
    (0..width).filter(holds).collect()
}

/// Whether a label only announces the lines below it, as `Votes for each candidate:` does.
fn introduces_lines(label: &str) -> bool {
    label.ends_with(':') && (words::speaks_of_votes(label) || Word::Remark.begins(label))
}
