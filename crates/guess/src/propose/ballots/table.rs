//! A column-oriented table of groups. A group is all ballots with identical cells, so the table is small enough to
//! query freely.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_columns::headers::counts_votes;
use saylau_columns::words::begins_total;
use saylau_draft::request::Request;
use saylau_draft::request::filters::leaves_out;
use saylau_draft::source::rows::Stray;
use saylau_draft::source::rows::looks::signs;
use saylau_draft::words::choices::{is_written_as_name, role};
use saylau_draft::words::figures::first_number;
use saylau_draft::words::{self, Spoilt, has_digit, whole_number};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::error::Error;
use saylau_sheets::sheet::{Shape, Sheet, one_line, text};
use saylau_statement::compile::{ColumnSource, visible};
use saylau_statement::{Meaning, Role, documented, says_total};
use saylau_tally::count::Account;

use crate::propose::sample::FileSet;

/// Under an unknown header, more distinct values than this are no choices, and are not looked up as words.
const MOST_WORDS: usize = 5000;

/// A column still counts as uniform if up to one in this many ballots has a value that does not fit.
const MISFITS_ONE_IN: u64 = 10;

/// A dictionary-encoded column: its distinct values, and the index of a value for each group.
pub struct Column {
    pub at: ColumnSource,
    pub header: String,
    /// The role given by the user (then `is_told` is set), or else the one that the header suggests.
    pub hint: Option<Role>,
    pub is_told: bool,
    /// The distinct values, in order of first appearance.
    pub values: Vec<String>,
    /// The number of ballots with each value; `spoilt` says for each value whether it means a spoilt ballot.
    pub ballots: Vec<u64>,
    pub spoilt: Vec<Option<Spoilt>>,
    /// For each group, the index of its value in `values`.
    pub codes: Vec<u32>,
}

impl Column {
    pub(super) fn new(at: ColumnSource, header: &str) -> Self {
        let (values, ballots, spoilt, codes) = Default::default();
        Self { at, header: header.to_owned(), hint: None, is_told: false, values, ballots, spoilt, codes }
    }

    pub fn code(&self, group: usize) -> usize {
        self.codes[group] as usize
    }

    /// Appends a group of `ballots` ballots whose value has the index `code`.
    #[expect(clippy::cast_possible_truncation, reason = "there are fewer values than groups, and those fit")]
    pub(super) fn push(&mut self, code: usize, ballots: u64) {
        self.ballots.resize(self.values.len(), 0);
        self.ballots[code] += ballots;
        self.codes.push(code as u32);
    }

    fn may_hold_choices(&self) -> bool {
        self.hint == Some(Role::Choice) || self.values.len() <= MOST_WORDS
    }

    /// Flags the values that mean a spoilt ballot: the usual words for one, and those the user calls `invalid`.
    fn flag_spoilt(&mut self, invalid: &[String]) {
        let is_read =
            |value: &str| self.may_hold_choices() && (value.contains(char::is_alphabetic) || !has_digit(value));
        let spoilt = |value: &String| {
            if invalid.iter().any(|word| word.trim() == one_line(value)) {
                Some(Spoilt::Invalid)
            } else {
                is_read(value).then(|| Spoilt::from_cell(value)).flatten()
            }
        };
        self.spoilt = self.values.iter().map(spoilt).collect();
    }

    /// Replaces values with their `usual` spelling, merging those that become equal. `ballots` has each group's size.
    pub(super) fn respell(&mut self, usual: &BTreeMap<String, String>, ballots: &[u64]) {
        let mut respelled = Self { hint: self.hint, is_told: self.is_told, ..Self::new(self.at.clone(), &self.header) };
        let mut known = FxHashMap::default();
        let code = |(value, spoilt): (&String, &Option<Spoilt>)| {
            let value = usual.get(value).unwrap_or(value);
            *known.entry(value.clone()).or_insert_with(|| {
                respelled.values.push(value.clone());
                respelled.spoilt.push(*spoilt);
                respelled.values.len() - 1
            })
        };
        let codes: Vec<usize> = self.values.iter().zip(&self.spoilt).map(code).collect();
        self.codes.iter().zip(ballots).for_each(|(code, ballots)| respelled.push(codes[*code as usize], *ballots));
        *self = respelled;
    }

    pub fn varies(&self) -> bool {
        self.values.len() > 1
    }

    /// Whether `fits` holds for at least 90% of the ballots with a non-empty cell.
    pub(super) fn mostly(&self, fits: impl Fn(usize, &str) -> bool) -> bool {
        let filled = || self.values.iter().enumerate().filter(|(_, value)| !value.is_empty());
        let all: u64 = filled().map(|(code, _)| self.ballots[code]).sum();
        let fitting: u64 =
            filled().filter(|(code, value)| fits(*code, value)).map(|(code, _)| self.ballots[code]).sum();
        all > 0 && fitting >= all - all / MISFITS_ONE_IN
    }

    pub(super) fn is_mostly_filled(&self) -> bool {
        let empty = self.values.iter().position(String::is_empty).map_or(0, |code| self.ballots[code]);
        empty <= self.ballots.iter().sum::<u64>() / 2
    }

    /// Whether the column mostly holds numbers or codes such as `S1`, rather than names.
    pub fn is_coded(&self) -> bool {
        self.mostly(|_, value| has_digit(value))
    }

    /// For each value, whether it is a candidate's name. Spoilt ballots, write-ins and votes against all are not, since
    /// they occur on every ballot paper.
    pub fn names(&self) -> Vec<bool> {
        let is_name = |(value, spoilt): (&String, &Option<Spoilt>)| {
            spoilt.is_none() && (!self.may_hold_choices() || !matches!(role(value), Some("against-all" | "write-in")))
        };
        self.values.iter().zip(&self.spoilt).map(is_name).collect()
    }

    /// The column's name for messages: its header, or else its position.
    pub fn display_name(&self) -> String {
        if self.header.is_empty() { self.option() } else { visible(&self.header) }
    }

    /// The column as written in `--column`: a 1-based position, `file` or `folder`.
    pub fn option(&self) -> String {
        match &self.at {
            ColumnSource::Cell(at) => (at + 1).to_string(),
            ColumnSource::File | ColumnSource::Sheet | ColumnSource::Reader => "file".to_owned(),
            ColumnSource::Folder => "folder".to_owned(),
            ColumnSource::Marks(all) => all.iter().map(|at| (at + 1).to_string()).collect::<Vec<_>>().join(","),
        }
    }
}

/// The grouped ballots of files with the same header.
#[derive(Default)]
pub struct Table {
    /// The files' columns in order, then the file name and the folder name. Columns not used for grouping have no
    /// values.
    pub columns: Vec<Column>,
    /// The number of ballots in each group. The next three fields have each group's lowest ballot number, its index
    /// among the groups of all files, and the index of its file.
    pub ballots: Vec<u64>,
    pub lowest: Vec<u64>,
    pub indexes: Vec<u32>,
    pub inputs: Vec<u32>,
    /// The number of rows in each group; `votes` has its votes. Both differ from `ballots` if ballots are weighted or
    /// have several marks.
    pub rows: Vec<u64>,
    pub votes: Vec<u64>,
    /// The number of rows that `--only` or `--skip` left out, by column index and cell value.
    pub left_out: BTreeMap<(usize, String), u64>,
    /// Whether a group whose weights were added up may hold totals or notes, which only its separate rows can show.
    pub may_hide_notes: bool,
    /// What the rows of totals say, by the index of their file.
    pub totals: BTreeMap<usize, Vec<u64>>,
    /// The number of ballots whose number cell is empty.
    pub unnumbered: u64,
    /// The cell values, by column, that identify rows to skip: totals, repeated headers and empty rows.
    pub skip: BTreeMap<usize, BTreeSet<String>>,
    /// The cells of those rows.
    pub stray_rows: BTreeSet<Vec<String>>,
}

impl Table {
    /// Parses the scanner's groups for `files` into columns. Unreadable rows are left for the count, which reports
    /// their location.
    #[expect(
        clippy::cast_possible_truncation,
        reason = "the groups are bounded far below 32 bits, and each input has one"
    )]
    pub fn from_groups(files: &FileSet, grouped: &Grouped, request: &Request) -> Result<Self, Error> {
        let (width, number, filters) = (files.headers.len(), files.serial.scanned(), files.filters(request.filters));
        let mut table = Self::empty(files);
        let is_kept = |at: &usize| Some(*at) != number && !files.serial.left_out.contains(at);
        let kept: Vec<usize> = (0..width).filter(is_kept).collect();
        let mut known: Vec<FxHashMap<Vec<u8>, usize>> = vec![FxHashMap::default(); width + 2];
        let mut strays = BTreeSet::new();
        for input in files.inputs.clone() {
            let file = &grouped.files[input];
            let (groups, rows) = grouped.groups.of(input);
            let header = Sheet::open(&file.head, Shape { delimiter: file.grouping.delimiter, header_rows: 0 })?;
            let mut sheet = header.with_rows(&rows);
            let mut of_name = name_cells(&file.head.path);
            if let Some(sheet) = file.opening.sheet.as_ref().filter(|_| files.are_sheets) {
                sheet.trim().clone_into(&mut of_name[0]);
            }
            let is_text = std::str::from_utf8(&rows).is_ok();
            let mut codes = vec![None; kept.len()];
            for group in &groups {
                // After two stray quotes, the row of the group before may have been read as several.
                while rows.len() - sheet.unread() + 1 < group.start && sheet.next_row()?.is_some() {
                    codes.fill(None);
                }
                let Some(row) = sheet.next_row()? else { break };
                for (code, at) in codes.iter_mut().zip(&kept) {
                    *code = code.filter(|_| row.repeats(*at)).or_else(|| known[*at].get(row.cell(*at)).copied());
                }
                let is_whole = row.cells.len() == width
                    && (is_text || std::str::from_utf8(&rows[row.place.start..row.place.end]).is_ok());
                let has_number = number.is_none_or(|at| row.cell(at) == b"0");
                if !(is_whole && has_number && codes.iter().all(Option::is_some))
                    || kept.iter().all(|at| row.cell(*at).is_empty())
                {
                    let cells: Vec<String> = (0..width).map(|at| text(row.cell(at)).to_owned()).collect();
                    // In a summary below the ballots, a candidate's name stands in the number column, next to the sum.
                    let is_name =
                        |cell: &str| !cell.is_empty() && kept.iter().any(|at| known[*at].contains_key(cell.as_bytes()));
                    let is_sum = !has_number && number.is_some_and(|at| is_name(&cells[at]));
                    table.may_hide_notes |= file.grouping.weight.is_some_and(|weight| cells[weight.column] == "0")
                        && files.is_stray(&cells, &kept, 1, is_sum);
                    if files.is_stray(&cells, &kept, group.rows, is_sum) {
                        table.totals.entry(input).or_default().extend(
                            stated_total(files.stray_like(&cells).map_or(&cells, |stray| &stray.row))
                                .into_iter()
                                .flat_map(|total| (0..group.rows).map(move |_| total)),
                        );
                        strays.insert(cells);
                        continue;
                    } else if !is_whole {
                        continue;
                    }
                }
                let mut cells = filters.iter().map(|(at, filters)| (*at, text(row.cell(*at)), filters));
                if let Some((at, cell, _)) = cells.find(|(_, cell, filters)| leaves_out(filters, cell)) {
                    *table.left_out.entry((at, cell.to_owned())).or_default() += group.rows;
                    continue;
                }
                let named = [(width, of_name[0].as_bytes()), (width + 1, of_name[1].as_bytes())];
                let cells = kept.iter().map(|at| (*at, row.cell(*at))).chain(named);
                for ((at, cell), code) in cells.zip(codes.iter().copied().chain([None; 2])) {
                    let column = &mut table.columns[at];
                    let same =
                        || column.codes.last().filter(|_| table.inputs.last() == Some(&(input as u32)) && at >= width);
                    let code = code.or_else(|| same().map(|code| *code as usize)).unwrap_or_else(|| {
                        *known[at].entry(cell.to_vec()).or_insert_with(|| {
                            column.values.push(text(cell).to_owned());
                            column.values.len() - 1
                        })
                    });
                    column.push(code, group.rows);
                }
                table.unnumbered +=
                    if files.serial.number.is_some_and(|at| row.cell(at).is_empty()) { group.rows } else { 0 };
                let weight = files.voters.weight.and_then(|weight| weight.of(text(row.cell(weight.column.0))));
                table.votes.push(group.rows.saturating_mul(weight.unwrap_or(1)).saturating_add(group.weight));
                table.ballots.push(group.rows);
                let own = files.serial.number.filter(|_| number.is_none()).map(|at| first_number(text(row.cell(at))));
                table.lowest.push(own.map_or(group.lowest, |own| own.unwrap_or(u64::MAX)));
                table.indexes.push(group.index as u32);
                table.inputs.push(input as u32);
            }
        }
        for cells in &strays {
            table.add_skip_rule(cells, &kept, number);
        }
        table.stray_rows = strays;
        table.rows.clone_from(&table.ballots);
        table.columns.iter_mut().for_each(|column| column.flag_spoilt(&request.hints.invalid));
        Ok(table)
    }

    /// A table with the columns of `files` and no groups.
    pub(super) fn empty(files: &FileSet) -> Self {
        let cells = files.headers.iter().enumerate().map(|(at, header)| Column::new(ColumnSource::Cell(at), header));
        let name = if files.are_sheets { ColumnSource::Sheet } else { ColumnSource::File };
        let mut columns: Vec<Column> =
            cells.chain([name, ColumnSource::Folder].map(|at| Column::new(at, ""))).collect();
        for (at, column) in columns.iter_mut().enumerate() {
            (column.hint, column.is_told) = (files.told[at].or(files.hints[at]), files.told[at].is_some());
        }
        Self { columns, ..Self::default() }
    }

    /// Adds a skip rule for a row that is not a ballot, using one of its `cells` that no ballot has.
    fn add_skip_rule(&mut self, cells: &[String], kept: &[usize], number: Option<usize>) {
        let tells = |at: &usize| !self.columns[*at].values.contains(&cells[*at]);
        let filled = kept.iter().copied().filter(|at| !cells[*at].is_empty()).find(tells);
        let word = number.filter(|at| !cells[*at].is_empty() && !has_digit(&cells[*at]));
        if let Some(at) =
            word.or(filled).or_else(|| kept.iter().copied().find(tells)).or(number.filter(|at| cells[*at].is_empty()))
        {
            self.skip.entry(at).or_default().insert(cells[at].clone());
        }
    }

    pub fn groups(&self) -> Range<usize> {
        0..self.ballots.len()
    }

    /// The index of the file name column. The folder name column follows it.
    pub fn file(&self) -> usize {
        self.columns
            .iter()
            .position(|column| matches!(column.at, ColumnSource::File | ColumnSource::Sheet))
            .unwrap_or(0)
    }

    /// Whether column `at` only repeats the `choice`, as the number of each list on the ballot paper does.
    pub fn repeats_choice(&self, at: usize, choice: usize) -> bool {
        let filled: Vec<bool> = self.columns[at].values.iter().map(|value| !value.is_empty()).collect();
        filled.len() > 2
            && at != choice
            && self.determines(choice, at)
            && self.determined_per_mille(at, choice, Some(&filled)) == ALL
    }

    /// Per mille of ballots whose value in column `one` always goes with the same value in column `other`. `counted`
    /// restricts this to some values of `one`.
    pub(super) fn determined_per_mille(&self, one: usize, other: usize, counted: Option<&[bool]>) -> u64 {
        let (one, other) = (&self.columns[one], &self.columns[other]);
        let (mut beside, mut several) = (vec![None; one.values.len()], vec![false; one.values.len()]);
        for (code, with) in one.codes.iter().zip(&other.codes) {
            several[*code as usize] |= beside[*code as usize].get_or_insert(with) != &with;
        }
        let counted = || (0..one.values.len()).filter(|code| counted.is_none_or(|counted| counted[*code]));
        let all: u128 = counted().map(|code| u128::from(one.ballots[code])).sum();
        let single: u128 = counted().filter(|code| !several[*code]).map(|code| u128::from(one.ballots[code])).sum();
        u64::try_from(u128::from(ALL) * single / all.max(1)).unwrap_or(0)
    }

    /// Whether column `one` determines column `other` for nearly all ballots.
    pub fn determines(&self, one: usize, other: usize) -> bool {
        self.determined_per_mille(one, other, None) >= NEARLY_ALL
    }

    /// Adds a column that joins the values of the columns `parts` with `/`, and returns its index. A single column is
    /// returned as it is.
    pub(super) fn join(&mut self, parts: &[usize]) -> usize {
        if let [only] = parts {
            return *only;
        }
        let mut joined = Column::new(ColumnSource::Marks(Vec::new()), "");
        let (mut known, mut key) = (FxHashMap::<Vec<usize>, usize>::default(), Vec::new());
        for group in self.groups() {
            key.clear();
            key.extend(parts.iter().map(|at| self.columns[*at].code(group)));
            if !known.contains_key(&key) {
                let values = parts.iter().zip(&key).map(|(at, code)| self.columns[*at].values[*code].as_str());
                known.insert(key.clone(), joined.values.len());
                joined.values.push(values.collect::<Vec<_>>().join("/"));
            }
            joined.push(known[&key], self.ballots[group]);
        }
        joined.spoilt = vec![None; joined.values.len()];
        self.columns.push(joined);
        self.columns.len() - 1
    }
}

/// The per mille that counts as nearly all ballots, so that one mistyped station among many changes no role.
pub const NEARLY_ALL: u64 = 900;

/// All ballots, in per mille.
pub const ALL: u64 = 1000;

impl FileSet {
    /// The stray that these cells of a group stand for. The group lacks its unique cells, which the stray has.
    fn stray_like(&self, cells: &[String]) -> Option<&Stray> {
        let with_label = |(column, cell): (usize, &String)| {
            let first = Stray::first_with(column, one_line(cell).into_owned());
            self.strays.range(&first..).take_while(move |stray| (stray.column, &stray.label) == (column, &first.label))
        };
        let shared = |stray: &&Stray| stray.row.iter().zip(cells).filter(|(one, other)| one == other).count();
        cells.iter().enumerate().flat_map(with_label).max_by_key(shared)
    }

    /// Whether a group of rows is not ballots: empty rows, a repeated header or title, a total or a signature. A
    /// national file is not searched for strays row by row, so only its groups can show them.
    fn is_stray(&self, cells: &[String], kept: &[usize], rows: u64, is_sum: bool) -> bool {
        let is_numbered = self.serial.scanned().is_some_and(|at| cells[at] == "0");
        let mut filled = cells
            .iter()
            .enumerate()
            .filter(|(at, cell)| !(cell.is_empty() || (is_numbered && Some(*at) == self.serial.scanned())));
        let Some((column, first)) = filled.next() else {
            return !is_numbered && (cells.len() > 1 + self.serial.left_out.len() || self.stray_like(cells).is_some());
        };
        let rest: Vec<&String> = filled.map(|(_, cell)| cell).collect();
        let repeats = |at: &usize| !self.headers[*at].is_empty() && one_line(&cells[*at]) == self.headers[*at];
        // `Approve` may be both the header and an answer.
        let is_choice = |at: &usize| {
            words::answer(&cells[*at]).is_some()
                || (is_numbered && self.serial.keeps_words && self.hints[*at].is_none())
        };
        let is_header =
            kept.iter().all(repeats) && (self.serial.scanned().iter().any(repeats) || !kept.iter().all(is_choice));
        let are_figures =
            rest.iter().all(|cell| cell.chars().all(|letter| letter.is_ascii_digit() || letter.is_whitespace()));
        let is_for_number =
            self.voters.columns.is_empty() && self.serial.scanned().is_some_and(|at| cells[at] == *first);
        // The chair may be one of the voters.
        let may_vote = || {
            let is_chosen = |cell: &String| self.rows.iter().any(|row| row.contains(cell) && !row.contains(first));
            (!self.voters.columns.is_empty() && (self.is_whole || !rest.is_empty()))
                || rest.iter().any(|cell| words::is_marked(cell) == Some(true) || is_chosen(cell))
        };
        // On a ballot, `Chair` is the office that is filled.
        let is_office = || {
            let others =
                |row: &'_ [String]| kept.iter().filter(|at| **at != column).map(|at| row[*at].clone()).collect();
            let ballots = self.rows.iter().filter(|row| row[column] == *first).map(|row| others(row));
            let mut ballots = ballots.filter(|own: &Vec<String>| own.iter().any(|cell| is_written_as_name(cell)));
            let mut seen = BTreeSet::new();
            self.told[column].or(self.hints[column]) == Some(Role::Contest)
                || (self.inputs.len() == 1 && !ballots.all(|own| seen.insert(own)))
        };
        let is_note = || {
            ((is_sum || begins_total(first) || says_total(first)) && are_figures)
                || (signs(std::slice::from_ref(first))
                    && !is_office()
                    && (is_for_number
                        || cells.iter().any(|cell| (cell.is_empty() && !may_vote()) || cell.contains("__"))))
                || (cells.len() > 1
                    && rest.is_empty()
                    && (is_for_number || cells[0] == *first)
                    && words::is_all(first, "seal"))
        };
        is_header
            || self.stray_like(cells).is_some()
            || (!is_numbered
                && ((rest.is_empty() && self.titles.iter().take(1).any(|titles| titles.contains(first)))
                    || (rows <= self.inputs.len() as u64
                        && words::is_marked(first).is_none()
                        && !self.is_confirmed(first)
                        && is_note())))
    }
}

/// The values of the file and folder columns for a path: the file name without extensions, and its folder's name.
fn name_cells(name: &str) -> [String; 2] {
    let (folders, _) = name.rsplit_once('/').unwrap_or_default();
    let name = saylau_sheets::column_name::FileCell::NAME.of(name).unwrap_or_default();
    [name, folders.rsplit('/').next().unwrap_or_default().to_owned()]
}

/// The number of ballots that a row states, as `Total,20` and `Всего бюллетеней: 20` do.
pub(super) fn stated_total(cells: &[String]) -> Option<u64> {
    let row = cells.join("\t");
    let (label, figure) = row.split_at(row.find(char::is_numeric)?);
    let is_of_total = |word: &str| {
        Meaning::of_word(word) == Some(Meaning::Total)
            || matches!(documented(word), Some(Role::Account(Account::InBoxes) | Role::Votes))
            || counts_votes(word)
            || word.eq_ignore_ascii_case("cast")
    };
    let mut words = label.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty());
    let is_total = words.all(is_of_total);
    whole_number(figure.trim()).filter(|total| is_total && *total > 0 && !figure.trim().contains('\t'))
}
