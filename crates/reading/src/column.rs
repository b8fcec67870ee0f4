//! A column of a table, typed by the majority of its cells. A single malformed cell affects only its own row.

mod groups;
mod written;

use rustc_hash::FxHashMap;
use saylau_columns::cell::has_only_digits;

pub use self::groups::Groups;
use self::written::{NumberFormat, holds_year, is_time, parse_number};

use crate::tolerance::{BULK, HALF, NEARLY_ALL, NEGLIGIBLE, Ratio, THIRD, THREE_QUARTERS, percent, ratio};
use crate::words::{self, Account, Header, Word};
use crate::{index, parties};

/// A cell parsed as a count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Figure {
    /// Empty, or a placeholder such as `n/a`.
    Nothing,
    /// A whole number.
    Whole(u64),
    /// Malformed: text, a fraction or a negative number.
    Odd,
}

/// The type of a column, decided by the majority of its cells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// No cell has a value.
    Empty,
    /// Whole numbers.
    Figure,
    /// Decimals, percentages or negative numbers.
    Share,
    /// Texts.
    Text,
}

/// A dictionary-encoded column of a table, with what its header and cells suggest about its role.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Column {
    /// The column's index, counted from 0.
    pub at: usize,
    /// The column's header, from the lowest header row.
    pub name: String,
    /// The headings above `name` in a header of several rows; may be empty.
    pub above: String,
    /// For each row, the index of its text in `texts`.
    pub cells: Vec<u32>,
    /// The distinct texts; index 0 is the empty text.
    pub texts: Vec<Box<str>>,
    /// For each text, the index of the first text that is the same name in any spelling; 0 for a missing value.
    pub same: Vec<u32>,
    /// For the first text of each name, the index of its most frequent spelling.
    spelling: Vec<u32>,
    /// Each of `texts` parsed as a count.
    figures: Vec<Figure>,
    /// The type of most cells.
    pub kind: Kind,
    /// The column's role according to its header.
    pub header: Option<Header>,
    /// The line of the ballot account that the header names, such as invalid ballots.
    pub account: Option<Account>,
    /// Whether the numbers are identifiers, serial numbers or dates rather than counts.
    pub numbering: bool,
    /// Whether the column holds dates or years.
    pub time: bool,
    /// Whether this is one of a pair of columns for the answers to one question: `prop1_yes` and `prop1_no`.
    pub answers: bool,
    /// The number of distinct names, not counting missing values.
    pub distinct: usize,
    /// The number of rows with a value.
    pub filled: usize,
    pub(crate) filled_down: bool,
    /// Whether `name` is the one that the user gave, so that the column is added to others of that name.
    pub(crate) is_renamed: bool,
    /// The name codes that the user declared to mean spoilt ballots.
    spoilt: Vec<u32>,
}

/// The share of filled cells that must be numbers for a column to be numeric rather than text.
const NUMERIC_SHARE: Ratio = percent(60);

/// One fraction in this many cells may be a typo in a column of counts; more make it a column of shares.
const CELLS_PER_STRAY_FRACTION: usize = 10;

/// In up to this many cells, counts may look like years or serial numbers by chance.
const FEW_CELLS: usize = 4;

/// In up to this many rows, counts may have equal lengths or repeat by chance.
const SHORT_COLUMN: usize = 20;

/// Counts often have equal lengths of up to this many digits; longer numbers of one length suggest codes.
const MAX_COUNT_DIGITS: usize = 4;

/// A column of offices has fewer distinct values than this.
const OFFICES_LIMIT: usize = 20;

/// Numbers that all have this many digits or more are codes, not votes.
const CODE_DIGITS: usize = 8;

/// Up to this many rows may hold the same count by chance.
const MAX_TIED_ROWS: usize = 5;

/// Counts up to this repeat from row to row by chance.
const MAX_SMALL_COUNT: u64 = 7;

/// Up to this many rows of zeros and ones may be real counts rather than flags.
const MAX_TINY_COUNT_ROWS: usize = 10;

/// Round numbers are below this.
const ROUND_NUMBER_LIMIT: u64 = 10;

/// An election has fewer rounds than this.
const ROUNDS_LIMIT: usize = 6;

impl Column {
    /// Builds a column from its dictionary-encoded cells, and infers its type and role from them and its header.
    pub fn new(at: usize, name: String, above: String, cells: Vec<u32>, texts: Vec<Box<str>>) -> Self {
        let mut times = vec![0_usize; texts.len()];
        for &cell in &cells {
            times[cell as usize] += 1;
        }
        let nothing: Vec<bool> = texts.iter().map(|text| words::is_nothing(text)).collect();
        let there = |code: &usize| times[*code] > 0 && !nothing[*code];
        let filled: usize = (0..texts.len()).filter(there).map(|code| times[code]).sum();
        let written: Vec<NumberFormat> = texts.iter().map(|text| parse_number(text)).collect();
        let count = |of: &dyn Fn(usize) -> bool| -> usize {
            (0..texts.len()).filter(there).filter(|&code| of(code)).map(|code| times[code]).sum()
        };
        let mut whole = count(&|code| matches!(written[code], NumberFormat::Whole(_)));
        let dots = count(&|code| matches!(written[code], NumberFormat::Dotted(_)));
        let mut broken = count(&|code| written[code] == NumberFormat::NotACount);
        // A dot is a thousands separator if there is `1.234` and `987`, but never `1234`.
        let long = |code: usize| texts[code].len() > 3 && texts[code].bytes().all(|byte| byte.is_ascii_digit());
        let dotted = dots > 0 && broken == 0 && count(&long) == 0;
        if dotted {
            whole += dots;
        } else {
            broken += dots;
        }
        let most = written
            .iter()
            .filter_map(|one| if let NumberFormat::Whole(number) = one { Some(*number) } else { None })
            .max();
        let kind = if filled == 0 {
            Kind::Empty
        } else if (whole > 0
            && (name.trim() == "%" || (above == "%" && most <= Some(100)) || (name.contains('%') && most <= Some(100))))
            || (broken > (filled / CELLS_PER_STRAY_FRACTION).max(usize::from(filled > 2))
                && ratio(whole + broken, filled) >= NUMERIC_SHARE)
        {
            Kind::Share
        } else if ratio(whole, filled) >= NUMERIC_SHARE {
            Kind::Figure
        } else {
            Kind::Text
        };
        let figures = written.iter().zip(&nothing).map(|(written, nothing)| match written {
            _ if *nothing => Figure::Nothing,
            NumberFormat::Whole(number) => Figure::Whole(*number),
            NumberFormat::Dotted(number) if dotted => Figure::Whole(*number),
            _ => Figure::Odd,
        });
        let same = same_names(&texts, &written, &nothing);
        let distinct = (0..texts.len()).filter(|code| same[*code] as usize == *code && there(code)).count();
        let used = || (0..texts.len()).filter(there).map(|code| &*texts[code]);
        let told = Word::Year.heads(&name) || matches!(words::norm(&name).as_str(), "date" | "election date");
        // If the header says year or date, tolerate a few malformed cells.
        let time = if told {
            filled > 1 && ratio(count(&|code| is_time(&texts[code]) || holds_year(&texts[code])), filled) > NEARLY_ALL
        } else {
            // District numbers may look like years.
            let hours = filled > 1 && used().all(|text| text.contains(':') && is_time(text));
            hours || (filled > FEW_CELLS && words::header(&name) != Some(Header::Place) && used().all(is_time))
        };
        let zeros = count(&|code| {
            let text = texts[code].as_bytes();
            text.len() > 1 && text[0] == b'0' && text.iter().all(u8::is_ascii_digit)
        });
        let length = used().next().map_or(0, str::len);
        let codes = filled > SHORT_COLUMN
            && length > MAX_COUNT_DIGITS
            && used().all(|text| text.len() == length)
            && !header_mentions_counts(&name)
            && !header_mentions_counts(&above)
            && !parties::is_party(&name);
        let mut column = Self {
            spelling: usual_spellings(&same, &times),
            header: words::header(&name),
            account: words::header_account(&name),
            at,
            name,
            above,
            same,
            figures: figures.collect(),
            kind,
            numbering: false,
            time,
            answers: false,
            distinct,
            filled,
            filled_down: false,
            is_renamed: false,
            spoilt: Vec::new(),
            cells,
            texts,
        };
        column.revise_header(ratio(distinct, filled) <= HALF);
        if kind == Kind::Figure {
            column.revise_numeric_role();
            let unknown = column.header.is_none() && column.account.is_none();
            column.numbering = (unknown && column.repeats_previous_row())
                || column.is_serial()
                || (ratio(zeros, filled) > NEGLIGIBLE && column.header != Some(Header::Votes))
                || codes
                || time
                || column.is_constant();
        }
        column
    }

    /// Offices that `recur` make a column of contests. Percentages under their own heading have no role.
    fn revise_header(&mut self, recur: bool) {
        if self.kind == Kind::Share && self.above.contains('%') {
            self.header = None;
        } else if self.header.is_none() && recur && self.holds_offices() {
            self.header = Some(Header::Contest);
        }
    }

    /// Revises the role of a numeric column, since some headers mean something else above numbers.
    fn revise_numeric_role(&mut self) {
        if self.header != Some(Header::Votes) && !words::is_header(&self.name) && !self.has_identifier_header() {
            self.header = None; // `La Liste` is no list where it has figures.
        }
        if matches!(self.account, Some(Account::Ballots | Account::Electors)) {
            self.header = None; // `Ballots` counts them, `Ballot` numbers them; so with `Electorate`.
        }
        if Word::Number.is_in(&self.name) && Word::Stations.heads(&self.name) {
            // `Number of polling stations` is a count, not a station's identifier.
            (self.header, self.account) = (None, Some(Account::Other));
        }
    }

    /// The number of rows whose name differs from that of the previous row.
    pub(crate) fn changes(&self) -> usize {
        (1..self.cells.len()).filter(|&row| self.name_code(row) != self.name_code(row - 1)).count()
    }

    /// A column with the same header and dictionary but other cells; its type is inferred anew.
    pub(crate) fn with_cells(&self, cells: Vec<u32>) -> Self {
        Self::new(self.at, self.name.clone(), self.above.clone(), cells, self.texts.clone())
    }

    /// A copy of the column with only these rows, and only their texts in its dictionary.
    pub(crate) fn of_rows(&self, rows: &[usize]) -> Self {
        let (mut codes, mut texts) = (vec![0; self.texts.len()], vec![self.texts[0].clone()]);
        let mut cells = Vec::with_capacity(rows.len());
        for code in rows.iter().map(|row| self.cells[*row] as usize) {
            if code > 0 && codes[code] == 0 {
                codes[code] = index(texts.len());
                texts.push(self.texts[code].clone());
            }
            cells.push(codes[code]);
        }
        let column = Self::new(self.at, self.name.clone(), self.above.clone(), cells, texts);
        let header = column.header.or(self.header.filter(|_| column.kind == Kind::Text));
        // The numbers of the rows stay that, whatever gaps the missing rows leave.
        let numbering = column.numbering || (self.numbering && self.is_serial());
        Self { filled_down: self.filled_down, header, numbering, ..column }
    }

    /// Maps each text to the name that `meant` returns for it, if any. The cells keep their original text.
    #[doc(hidden)]
    pub fn rename(&mut self, meant: impl Fn(&str) -> Option<String>) {
        let names: Vec<Option<String>> =
            self.texts.iter().map(|text| meant(text).filter(|_| !text.is_empty())).collect();
        let mut codes: FxHashMap<String, u32> = FxHashMap::default();
        for (code, name) in names.into_iter().enumerate().filter_map(|(code, name)| Some((code, name?))) {
            // Give the name a new dictionary entry, since an existing one may itself be renamed.
            self.same[code] = *codes.entry(name).or_insert_with_key(|name| {
                let own = index(self.texts.len());
                self.texts.push(name.as_str().into());
                self.same.push(own);
                self.spelling.push(own);
                self.figures.push(Figure::Nothing);
                own
            });
        }
        if !codes.is_empty() {
            let names = self.cells.iter().map(|cell| self.same[*cell as usize]).filter(|name| *name > 0);
            self.distinct = names.collect::<rustc_hash::FxHashSet<u32>>().len();
        }
    }

    /// Replaces the header with the name that it stands for.
    #[doc(hidden)]
    pub fn rename_header(&mut self, name: String) {
        self.is_renamed |= self.name != name;
        self.name = name;
    }

    /// Declares the texts for which `meant` is true to be labels of spoilt ballots.
    #[doc(hidden)]
    pub fn spoil(&mut self, meant: impl Fn(&str) -> bool) {
        self.spoilt =
            self.texts.iter().zip(&self.same).filter(|(text, _)| meant(text)).map(|(_, name)| *name).collect();
    }

    /// Declares the rows with an empty cell to be spoilt ballots too.
    #[doc(hidden)]
    pub fn spoil_nameless(&mut self) {
        self.spoilt.extend([0]);
    }

    /// Whether the user declared this row's name to mean spoilt ballots.
    #[doc(hidden)]
    pub fn is_spoilt(&self, row: usize) -> bool {
        self.spoilt.contains(&self.name_code(row))
    }

    /// Whether empty cells were filled with the value above them, as for merged cells.
    #[doc(hidden)]
    pub fn is_filled_down(&self) -> bool {
        self.filled_down
    }

    /// Whether the column has a few distinct values, at least half of which are known offices, such as mayor.
    pub(crate) fn holds_offices(&self) -> bool {
        (2..OFFICES_LIMIT).contains(&self.distinct)
            && ratio(self.texts.iter().filter(|text| Word::Office.is(text)).count(), self.distinct) >= HALF
    }

    /// Whether the header marks the numbers as identifiers, as `Precinct_name` and `Ward no.` do.
    fn has_identifier_header(&self) -> bool {
        words::norm(&self.name).split(' ').any(|word| Word::Mark.has(word) || word == "name")
    }

    /// Whether a column taken for codes may hold votes after all: only the equal length of its numbers suggests codes,
    /// and they rise and fall and hardly repeat.
    fn may_be_votes_after_all(&self) -> bool {
        let rows = self.cells.len();
        let falls = || (1..rows).filter(|&row| self.number(row) < self.number(row - 1)).count();
        self.numbering
            && self.header.is_none()
            && !self.time
            && !self.has_identifier_header()
            && ratio(self.distinct, rows) > NEARLY_ALL
            && ratio(falls(), rows) > THIRD
            && self.texts[1..].iter().all(|text| !text.starts_with('0') && text.len() < CODE_DIGITS)
    }

    /// Whether every row holds the same number, which votes never do.
    fn is_constant(&self) -> bool {
        self.distinct == 1 && self.filled > MAX_TIED_ROWS && self.filled == self.cells.len() && self.number(0) > 2
    }

    /// Whether the column's values differ only in their numbers, as `ED 71` and `ED 72` do.
    pub fn is_numbered(&self) -> bool {
        let words = |text: &str| text.chars().filter(|letter| !letter.is_ascii_digit()).collect::<String>();
        let names = || self.texts.iter().filter(|text| !words::is_nothing(text));
        let first = names().next().map(|text| words(text)).unwrap_or_default();
        self.distinct > 2
            && names().all(|text| text.ends_with(|last: char| last.is_ascii_digit()) && words(text) == first)
    }

    /// Whether all values are URLs or image file names.
    pub(crate) fn holds_links(&self) -> bool {
        let is_link = |text: &str| {
            text.contains("://") || [".png", ".jpg", ".svg", ".gif"].iter().any(|ending| text.ends_with(ending))
        };
        self.texts[1..].iter().all(|text| is_link(text))
    }

    /// Whether the column holds timestamps with a time of day, so that several rows of one place are successive
    /// reports.
    pub fn hours(&self) -> bool {
        self.time && self.filled > 1 && self.texts.iter().all(|text| text.is_empty() || text.contains(':'))
    }

    /// Whether most numbers repeat the one in the row above, as the identifier of a group of rows does. Small numbers
    /// are ignored, since they repeat by chance.
    fn repeats_previous_row(&self) -> bool {
        let pairs = || (1..self.cells.len()).map(|row| (self.number(row - 1), self.number(row)));
        let same = pairs().filter(|(before, number)| before == number && *number > MAX_SMALL_COUNT).count();
        self.distinct > 1 && self.cells.len() > SHORT_COLUMN && ratio(same, self.cells.len()) > THREE_QUARTERS
    }

    /// Whether the column is a serial number: most values are one more than the previous one.
    fn is_serial(&self) -> bool {
        let (mut before, mut pairs, mut steps) = (None, 0_usize, 0_usize);
        for row in 0..self.cells.len() {
            if let Figure::Whole(number) = self.figure(row) {
                if let Some(before) = before {
                    pairs += 1;
                    steps += usize::from(number.checked_sub(1) == Some(before));
                }
                before = Some(number);
            }
        }
        // Votes may count up by chance over a few rows, so require more rows where the column may hold votes.
        pairs > if self.at < 2 || self.header.is_some() || self.number(0) < 2 { 1 } else { FEW_CELLS }
            && ratio(steps, pairs) >= BULK
    }

    /// The text of the cell in a row.
    pub fn text(&self, row: usize) -> &str {
        &self.texts[self.cells[row] as usize]
    }

    /// The name in a row, in its most frequent spelling; empty for a missing value.
    pub fn name_of(&self, row: usize) -> &str {
        &self.texts[self.spelling[self.name_code(row) as usize] as usize]
    }

    /// The identifier of the name in a row, equal for all its spellings; 0 for a missing value.
    #[inline]
    pub fn name_code(&self, row: usize) -> u32 {
        self.same[self.cells[row] as usize]
    }

    /// The cell in a row, parsed as a count.
    #[inline]
    pub fn figure(&self, row: usize) -> Figure {
        self.figures[self.cells[row] as usize]
    }

    /// Whether some cell may be empty or malformed rather than a whole number.
    pub(crate) fn has_gaps(&self) -> bool {
        self.filled < self.cells.len() || self.figures.contains(&Figure::Odd)
    }

    /// Whether the cell in a row is a number that cannot be a count: a fraction such as 12.5, a percentage, a negative.
    pub fn is_part(&self, row: usize) -> bool {
        parse_number(self.text(row)) == NumberFormat::NotACount
    }

    /// The whole number in a row; 0 if the cell is empty or malformed.
    #[inline]
    pub fn number(&self, row: usize) -> u64 {
        if let Figure::Whole(number) = self.figure(row) { number } else { 0 }
    }

    /// Whether the column holds numbers and its header mentions votes, but not voters, ballots or a total.
    pub(crate) fn may_hold_votes(&self) -> bool {
        (self.account.is_none() || words::norm(&self.name).split(' ').any(|word| Word::Winner.heads(word)))
            && words::speaks_of_votes(&self.name)
            && (self.kind == Kind::Figure || (self.kind == Kind::Text && self.whole() > 0))
            && !words::hints_at_account(&self.name)
            && !words::has_total(&self.name)
    }

    /// Whether the column's values are words for men and women. Rows that differ only in it are added up.
    pub fn by_sex(&self) -> bool {
        let others = self.texts[1..].iter().filter(|text| !Word::Sex.has(&words::norm(text))).count();
        self.distinct > 1 && others < 2 && others < self.distinct - 1
    }

    /// Whether the column has many rows and holds only zeros, ones and blanks.
    pub(crate) fn is_flag(&self) -> bool {
        self.cells.len() > MAX_TINY_COUNT_ROWS
            && self.figures.iter().all(|figure| matches!(figure, Figure::Nothing | Figure::Whole(0 | 1)))
    }

    /// Whether the column may number the rounds of an election: it has a few distinct one-digit numbers.
    pub fn is_round(&self) -> bool {
        let small = |row| self.number(row) < ROUND_NUMBER_LIMIT;
        self.kind == Kind::Figure && (2..ROUNDS_LIMIT).contains(&self.distinct) && (0..self.cells.len()).all(small)
    }

    /// For each row, whether its cell is a word for a total.
    pub fn totals(&self) -> impl Iterator<Item = bool> {
        let is_total: Vec<bool> = self.texts.iter().map(|text| words::account(text) == Some(Account::Total)).collect();
        self.cells.iter().map(move |cell| is_total[*cell as usize])
    }

    /// The sum of the column over all rows.
    pub fn whole(&self) -> u128 {
        (0..self.cells.len()).map(|row| u128::from(self.number(row))).sum()
    }

    /// Whether the numbers look like identifiers, by their pattern or by a header word such as `code`. This is a
    /// heuristic: `Ida Number` may be a candidate.
    pub fn coded(&self) -> bool {
        if self.numbering || self.answers || self.header == Some(Header::Votes) {
            return self.numbering;
        }
        let said = words::norm(&self.name);
        let said: Vec<&str> = said.split(' ').collect();
        match said[..] {
            _ if self.name.starts_with('№') && !self.name.contains(char::is_numeric) => true,
            [] | [""] => false,
            [one] => words::is_code(one) || matches!(one, "nr" | "number" | "nummer" | "numero"),
            [first, .., last] => {
                Word::Mark.has(last) || (Word::Mark.has(first) && !matches!(first, "no" | "number" | "numero"))
            }
        }
    }

    /// Decides whether the numbers are identifiers rather than counts, given all columns of the table. It is
    /// [`Code::Maybe`] if the evidence is weak, such as an ambiguous header word above unique numbers with no matching
    /// name column.
    pub fn code(&self, others: &[Column]) -> Code {
        // A candidate may be called Ward. Real ward numbers are sorted or repeat.
        let is_surname = || {
            self.header == Some(Header::Place)
                && !self.coded()
                && self.distinct == self.filled
                && !(0..self.cells.len()).map(|row| self.number(row)).is_sorted()
                && others[..self.at].iter().any(|other| {
                    Word::Poll.heads(&other.name)
                        && other.distinct == self.distinct
                        && words::bare(&other.name) != words::bare(&self.name)
                })
        };
        if self.may_be_votes_after_all() || is_surname() {
            return Code::Maybe;
        }
        if self.numbering || self.header.is_some_and(|header| header != Header::Votes) || words::is_header(&self.name) {
            return Code::Yes;
        }
        if !self.coded() {
            return Code::No;
        }
        let name = words::bare(&self.name);
        let beside = others.iter().any(|other| other.at != self.at && words::bare(&other.name) == name);
        let clear = words::norm(&self.name).split(' ').any(words::is_code);
        if clear || beside || ratio(self.distinct, self.cells.len()) <= HALF { Code::Yes } else { Code::Maybe }
    }
}

/// Sums over a slice of columns.
pub trait Columns {
    /// The sum of the columns in one row.
    fn sum_in(&self, row: usize) -> u64;

    /// The sum of the columns over all rows.
    fn whole(&self) -> u128;
}

impl Columns for [&Column] {
    #[inline]
    fn sum_in(&self, row: usize) -> u64 {
        self.iter().fold(0, |sum, column| sum.saturating_add(column.number(row)))
    }

    fn whole(&self) -> u128 {
        self.iter().map(|column| column.whole()).sum()
    }
}

/// For each text, the index of the first text that is the same name in any spelling; 0 for a missing value.
fn same_names(texts: &[Box<str>], written: &[NumberFormat], nothing: &[bool]) -> Vec<u32> {
    let mut keys: FxHashMap<String, u32> = FxHashMap::default();
    let mut same: Vec<u32> = Vec::with_capacity(texts.len());
    for (code, text) in texts.iter().enumerate() {
        let number = index(code);
        // Plain digits have only one spelling.
        let plain = matches!(written[code], NumberFormat::Whole(_)) && has_only_digits(text);
        let first = if plain || nothing[code] { number } else { *keys.entry(words::key(text)).or_insert(number) };
        same.push(if nothing[code] { 0 } else { first });
    }
    same
}

/// For the first text of each name, the index of that name's most frequent spelling.
fn usual_spellings(same: &[u32], times: &[usize]) -> Vec<u32> {
    let mut usual = same.to_vec();
    for (code, first) in same.iter().enumerate() {
        let best = &mut usual[*first as usize];
        if times[code] > times[*best as usize] {
            *best = index(code);
        }
    }
    usual
}

/// Whether the numbers of a column are identifiers rather than counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Code {
    /// They are identifiers.
    Yes,
    /// The evidence is weak, such as one word of the header.
    Maybe,
    /// Nothing suggests that they are identifiers.
    No,
}

/// Whether a header mentions votes or ballots, so that numbers of equal length are not taken for codes.
fn header_mentions_counts(header: &str) -> bool {
    let votes = |word| words::header(word) == Some(Header::Votes);
    words::header_account(header).is_some() || words::norm(header).split(' ').any(votes)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn column(name: &str, rows: &[&str]) -> Column {
        let mut texts: Vec<Box<str>> = vec!["".into()];
        let cells = rows.iter().map(|row| {
            let at = texts.iter().position(|text| **text == **row).unwrap_or_else(|| {
                texts.push((*row).into());
                texts.len() - 1
            });
            u32::try_from(at).expect("few texts")
        });
        let cells = cells.collect();
        Column::new(0, name.to_owned(), String::new(), cells, texts)
    }

    #[test]
    fn an_odd_cell_is_odd_in_its_own_row() {
        let votes = column("votes", &["12", "n/a", "17*", "1,204", "9.0", "３４"]);
        assert_eq!(votes.kind, Kind::Figure);
        assert_eq!(column("votes", &["1.1289335E7", "1.027801E7"]).number(1), 10_278_010);
        assert_eq!(column("votes", &["1.34E+05", "1.2E+05"]).kind, Kind::Share);
        assert_eq!(column("votes", &["999", "1e3", "1e+05", "97541."]).whole(), 199_540);
        let figures: Vec<Figure> = (0..6).map(|row| votes.figure(row)).collect();
        let whole = Figure::Whole;
        assert_eq!(figures, [whole(12), Figure::Nothing, Figure::Odd, whole(1204), whole(9), whole(34)]);
    }

    #[test]
    fn points_are_between_thousands_where_nothing_speaks_against_it() {
        assert_eq!(column("", &["1.234", "987"]).number(0), 1234);
        assert_eq!(column("", &["1.234", "98.7", "1.5"]).kind, Kind::Share);
    }

    #[test]
    fn rows_of_one_name_are_together_however_many_names_there_are() {
        let mut seed = 7_u32;
        let mut below = |most: u32| {
            seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            (seed >> 8) % most
        };
        for (groups, values) in [(1, 3), (3, 2000), (2000, 3), (700, 700), (5, 5)] {
            let pairs: Vec<(u32, u32)> = (0..1500).map(|_| (below(groups), below(values))).collect();
            let one = Groups::one(pairs.len()).split(|row| pairs[row].0);
            let found = one.split(|row| pairs[row].1);
            let mut known: Vec<(u32, u32)> = Vec::new();
            for (row, pair) in pairs.iter().enumerate() {
                let at = known.iter().position(|other| other == pair).unwrap_or_else(|| {
                    known.push(*pair);
                    assert_eq!(found.first[known.len() - 1] as usize, row);
                    known.len() - 1
                });
                assert_eq!(found.of[row] as usize, at, "{groups} groups, {values} values");
            }
            assert_eq!(found.count(), known.len());
        }
    }

    #[test]
    fn numbers_of_one_length_and_years_name_something() {
        let codes: Vec<String> = (0..30_u32).map(|n| (10_007 + n * n * 97 % 80_000).to_string()).collect();
        assert!(column("Gemeinde", &codes.iter().map(String::as_str).collect::<Vec<_>>()).numbering);
        assert!(column("", &["2013", "2009", "2013", "2017", "2021"]).time);
        assert!(!column("", &["12", "9", "13", "17", "12"]).numbering);
    }
}
