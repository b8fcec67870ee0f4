//! The groups of files with the same header, column by column: small enough to ask any question of.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use rustc_hash::FxHashMap;
use saylau_columns::words::{begins_total, is_signature};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::error::Error;
use saylau_sheets::sheet::{Shape, Sheet, one_line, text};

use crate::Role;
use crate::describe::Files;
use crate::describe::words::{self, Spoilt, has_digit};
use crate::draft::options::{role, visible};
use crate::plan::Request;
use crate::told::leaves_out;

/// A column with more values is none of choices, and its values are not looked up in the vocabulary.
const MOST_WORDS: usize = 5000;

/// Where the values of a column come from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum At {
    /// The cell at this position, 0 for the first.
    Cell(usize),
    /// The name of the file.
    File,
    /// The name of its folder.
    Folder,
    /// Which of the cells at these positions is marked.
    Marks(Vec<usize>),
    /// What the reader of an export or a form makes of the row: a contest, or a choice in it.
    Reader,
}

/// One column.
pub(super) struct Column {
    pub at: At,
    pub header: String,
    /// What a person says it is, else its header.
    pub hint: Option<Role>,
    pub is_told: bool,
    /// Its different values, in the order in which they first come.
    pub values: Vec<String>,
    /// For each value: how many ballots have it, and whether it chooses nobody.
    pub ballots: Vec<u64>,
    pub spoilt: Vec<Option<Spoilt>>,
    /// The value of each group.
    pub codes: Vec<u32>,
}

impl Column {
    pub(super) fn new(at: At, header: &str) -> Self {
        let (values, ballots, spoilt, codes) = Default::default();
        Self { at, header: header.to_owned(), hint: None, is_told: false, values, ballots, spoilt, codes }
    }

    pub(super) fn code(&self, group: usize) -> usize {
        self.codes[group] as usize
    }

    /// Gives the next group the value at a place.
    #[expect(clippy::cast_possible_truncation, reason = "there are fewer values than groups, and those fit")]
    pub(super) fn push(&mut self, code: usize, ballots: u64) {
        self.ballots.resize(self.values.len(), 0);
        self.ballots[code] += ballots;
        self.codes.push(code as u32);
    }

    /// Finds the values that choose nobody: the usual words for that, and those that a person calls `invalid`.
    fn read_words(&mut self, invalid: &[String]) {
        let is_read =
            |value: &str| self.values.len() <= MOST_WORDS && (value.contains(char::is_alphabetic) || !has_digit(value));
        let spoilt = |value: &String| {
            if invalid.iter().any(|word| word.trim() == one_line(value)) {
                Some(Spoilt::Invalid)
            } else {
                is_read(value).then(|| Spoilt::of(value)).flatten()
            }
        };
        self.spoilt = self.values.iter().map(spoilt).collect();
    }

    /// Makes one value of all that have the same `usual` spelling.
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

    pub(super) fn varies(&self) -> bool {
        self.values.len() > 1
    }

    /// Whether nine in ten of the ballots with a filled cell have a value that fits.
    pub(super) fn mostly(&self, fits: impl Fn(usize, &str) -> bool) -> bool {
        let filled = || self.values.iter().enumerate().filter(|(_, value)| !value.is_empty());
        let all: u64 = filled().map(|(code, _)| self.ballots[code]).sum();
        let fitting: u64 =
            filled().filter(|(code, value)| fits(*code, value)).map(|(code, _)| self.ballots[code]).sum();
        all > 0 && fitting >= all - all / 10
    }

    /// Whether it holds numbers or codes such as `S1`, and no names.
    pub(super) fn is_coded(&self) -> bool {
        self.mostly(|_, value| has_digit(value))
    }

    /// For each value whether it is somebody's name: spoilt ballots and votes against all are found on every ballot paper.
    pub(super) fn names(&self) -> Vec<bool> {
        let is_name = |(value, spoilt): (&String, &Option<Spoilt>)| {
            spoilt.is_none()
                && (self.values.len() > MOST_WORDS || !matches!(role(value), Some("against-all" | "write-in")))
        };
        self.values.iter().zip(&self.spoilt).map(is_name).collect()
    }

    /// As a person knows it: by its header, else by its position.
    pub(super) fn called(&self) -> String {
        if self.header.is_empty() { self.option() } else { visible(&self.header) }
    }

    /// As `--column` names it.
    pub(super) fn option(&self) -> String {
        match &self.at {
            At::Cell(at) => (at + 1).to_string(),
            At::File | At::Reader => "file".to_owned(),
            At::Folder => "folder".to_owned(),
            At::Marks(all) => all.iter().map(|at| (at + 1).to_string()).collect::<Vec<_>>().join(","),
        }
    }
}

/// Files with the same header.
#[derive(Default)]
pub(super) struct Table {
    /// The cells by their positions, then the name of the file and that of its folder. Those that were left out of the groups have no values.
    pub columns: Vec<Column>,
    /// For each group: its ballots, its lowest number, its place among all groups, and its file.
    pub ballots: Vec<u64>,
    pub lowest: Vec<u64>,
    pub indexes: Vec<u32>,
    pub inputs: Vec<u32>,
    /// For each group: how many rows of the files it stands for, and its votes. They differ from its ballots where these are weighted or have several marks.
    pub rows: Vec<u64>,
    pub votes: Vec<u64>,
    /// The cells by which `--only` or `--skip` leave rows out, each with its column and how many rows have it.
    pub left_out: BTreeMap<(usize, String), u64>,
    /// How many ballots have an empty cell for their number.
    pub unnumbered: u64,
    /// The cells by which totals, headers that stand again and empty rows are passed over.
    pub skip: BTreeMap<usize, BTreeSet<String>>,
}

impl Table {
    /// Takes the groups of these inputs apart. Rows that cannot be read are left to the count, which says where they stand.
    #[expect(
        clippy::cast_possible_truncation,
        reason = "the groups are bounded far below 32 bits, and each input has one"
    )]
    pub(super) fn of(files: &Files, grouped: &Grouped, request: &Request) -> Result<Self, Error> {
        let (width, number, filters) = (files.headers.len(), files.serial.scanned(), files.filters(request.filters));
        let mut table = Self::empty(files);
        let is_kept = |at: &usize| Some(*at) != number && !files.serial.left_out.contains(at);
        let kept: Vec<usize> = (0..width).filter(is_kept).collect();
        let mut known: Vec<FxHashMap<Vec<u8>, usize>> = vec![FxHashMap::default(); width + 2];
        let (mut strays, mut codes) = (BTreeSet::new(), Vec::new());
        for input in files.inputs.clone() {
            let file = &grouped.files[input];
            let (groups, rows) = grouped.groups.of(input);
            let header = Sheet::open(&file.head, Shape { delimiter: file.grouping.delimiter, header_rows: 0 })?;
            let mut sheet = header.with_rows(&rows);
            let of_name = name_cells(&file.head.path);
            let is_text = std::str::from_utf8(&rows).is_ok();
            for group in &groups {
                let Some(row) = sheet.next_row()? else { break };
                codes.clear();
                codes.extend(kept.iter().map(|at| known[*at].get(row.cell(*at)).copied()));
                let is_whole = row.cells.len() == width
                    && (is_text || std::str::from_utf8(&rows[row.place.start..row.place.end]).is_ok());
                let has_number = number.is_none_or(|at| row.cell(at) == b"0");
                if !(is_whole && has_number && codes.iter().all(Option::is_some))
                    || kept.iter().all(|at| row.cell(*at).is_empty())
                {
                    let cells: Vec<String> = (0..width).map(|at| text(row.cell(at)).to_owned()).collect();
                    // Below the ballots, the sum of a candidate stands beside the name.
                    let is_name =
                        |cell: &str| !cell.is_empty() && kept.iter().any(|at| known[*at].contains_key(cell.as_bytes()));
                    let is_sum = !has_number && number.is_some_and(|at| is_name(&cells[at]));
                    if files.is_stray(&cells, &kept, group.rows, is_sum) {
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
                table.votes.push(group.rows.saturating_mul(weight.unwrap_or(1)));
                table.ballots.push(group.rows);
                table.lowest.push(group.lowest);
                table.indexes.push(group.index as u32);
                table.inputs.push(input as u32);
            }
        }
        for cells in strays {
            table.pass_over(&cells, &kept, number);
        }
        table.rows.clone_from(&table.ballots);
        table.columns.iter_mut().for_each(|column| column.read_words(&request.hints.invalid));
        Ok(table)
    }

    /// The columns of some files, without a group yet.
    pub(super) fn empty(files: &Files) -> Self {
        let cells = files.headers.iter().enumerate().map(|(at, header)| Column::new(At::Cell(at), header));
        let mut columns: Vec<Column> = cells.chain([Column::new(At::File, ""), Column::new(At::Folder, "")]).collect();
        for (at, column) in columns.iter_mut().enumerate() {
            (column.hint, column.is_told) = (files.told[at].or(files.hints[at]), files.told[at].is_some());
        }
        Self { columns, ..Self::default() }
    }

    /// Finds a cell that a row without a ballot has, and no ballot.
    fn pass_over(&mut self, cells: &[String], kept: &[usize], number: Option<usize>) {
        let tells = |at: &usize| !self.columns[*at].values.contains(&cells[*at]);
        let filled = kept.iter().copied().filter(|at| !cells[*at].is_empty()).find(tells);
        let word = number.filter(|at| !cells[*at].is_empty() && !has_digit(&cells[*at]));
        if let Some(at) =
            word.or(filled).or_else(|| kept.iter().copied().find(tells)).or(number.filter(|at| cells[*at].is_empty()))
        {
            self.skip.entry(at).or_default().insert(cells[at].clone());
        }
    }

    pub(super) fn groups(&self) -> Range<usize> {
        0..self.ballots.len()
    }

    /// The column of the files' names. That of their folders stands behind it.
    pub(super) fn file(&self) -> usize {
        self.columns.iter().position(|column| column.at == At::File).unwrap_or(0)
    }

    /// Of the ballots whose value in `one` is `counted`, the thousandths whose value goes with a single value of the `other` column.
    pub(super) fn fixed_by(&self, one: usize, other: usize, counted: Option<&[bool]>) -> u64 {
        let (one, other) = (&self.columns[one], &self.columns[other]);
        let (mut beside, mut several) = (vec![None; one.values.len()], vec![false; one.values.len()]);
        for (code, with) in one.codes.iter().zip(&other.codes) {
            several[*code as usize] |= beside[*code as usize].get_or_insert(with) != &with;
        }
        let counted = || (0..one.values.len()).filter(|code| counted.is_none_or(|counted| counted[*code]));
        let all: u128 = counted().map(|code| u128::from(one.ballots[code])).sum();
        let single: u128 = counted().filter(|code| !several[*code]).map(|code| u128::from(one.ballots[code])).sum();
        u64::try_from(1000 * single / all.max(1)).unwrap_or(0)
    }

    /// Whether nearly every value of one column goes with a single value of the other.
    pub(super) fn fixes(&self, one: usize, other: usize) -> bool {
        self.fixed_by(one, other, None) >= NEARLY_ALL
    }

    /// Adds a column whose values are those of several together.
    pub(super) fn join(&mut self, parts: &[usize]) -> usize {
        if let [only] = parts {
            return *only;
        }
        let mut joined = Column::new(At::Marks(Vec::new()), "");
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

/// In thousandths: one mistyped station among many changes no role.
pub(super) const NEARLY_ALL: u64 = 900;

impl Files {
    /// Whether rows are no ballots: empty ones, the header or a title again, a total, a signature.
    fn is_stray(&self, cells: &[String], kept: &[usize], rows: u64, is_sum: bool) -> bool {
        let is_numbered = self.serial.scanned().is_some_and(|at| cells[at] == "0");
        let mut filled = cells
            .iter()
            .enumerate()
            .filter(|(at, cell)| !(cell.is_empty() || (is_numbered && Some(*at) == self.serial.scanned())));
        let Some((_, first)) = filled.next() else {
            return !is_numbered && cells.len() > 1 + self.serial.left_out.len();
        };
        let rest: Vec<&String> = filled.map(|(_, cell)| cell).collect();
        let is_header =
            kept.iter().all(|at| !self.headers[*at].is_empty() && one_line(&cells[*at]) == self.headers[*at]);
        let are_figures =
            rest.iter().all(|cell| cell.chars().all(|letter| letter.is_ascii_digit() || letter.is_whitespace()));
        let is_note = || {
            ((is_sum || begins_total(first)) && are_figures)
                || (is_signature(first) && cells.iter().any(String::is_empty))
        };
        is_header
            || (!is_numbered
                && ((rest.is_empty() && self.titles.contains(first))
                    || (rows <= self.inputs.len() as u64 && words::is_marked(first).is_none() && is_note())))
    }
}

/// What the name of a file says of all its rows: the name itself without its endings, and its folder.
fn name_cells(name: &str) -> [String; 2] {
    let (folders, _) = name.rsplit_once('/').unwrap_or_default();
    let name = saylau_sheets::column_name::FileCell::NAME.of(name).unwrap_or_default();
    [name, folders.rsplit('/').next().unwrap_or_default().to_owned()]
}
