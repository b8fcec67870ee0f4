//! Opens sheets in which single ballots are typed in blocks, and writes each block as a file of its own.

mod layout;
mod lists;
pub mod roll_calls;

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, Read};

use saylau_columns::words::{begins_total, key};
use saylau_draft::source::lines::{self, Line};
use saylau_draft::source::rows::{MIN_BALLOTS, signatures};
use saylau_draft::source::{HEAD_BYTES, is_markup, read_lines};
use saylau_draft::words::choices::role;
use saylau_draft::words::votes::{may_name_vote, names_part};
use saylau_draft::words::{
    Spoilt, answer, count_distinct, counts, has, heads_voters, heads_weight, is_all, is_marked, suggested_role,
    whole_number,
};
use saylau_reading::grid;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Opened, Unseen, Wanted, is_workbook};
use saylau_sheets::sheet::one_line;
use saylau_statement::Role;
use saylau_tally::message::Message;

/// Fewer than one ballot in this many has a name twice.
pub(crate) const REPEATS_ONE_IN: usize = 8;

/// How much of a long file shows its layout.
const BEGINNING_BYTES: u64 = 8 << 10;

/// A file, or a sheet of a workbook, that is short enough to be typed by hand.
#[derive(Clone)]
pub struct Sheet {
    pub path: InputPath,
    /// Its name, if the workbook has several.
    pub name: Option<String>,
    pub sha256: String,
    /// The encoding, unless it is one of Unicode.
    pub encoding: Option<String>,
    /// What the workbook hides.
    pub unseen: Vec<Message>,
    pub text: String,
    pub delimiter: u8,
    /// Empty if it does not look like ballots.
    pub blocks: Vec<Block>,
}

impl Sheet {
    /// `None` if it is damaged, or its text has `most` bytes. Its reader then says what is wrong.
    pub fn open(path: &InputPath, wanted: &Wanted, most: u64) -> Option<Self> {
        let (sheet, opened) = Self::read(path, wanted, most)?;
        let length = io::copy(&mut opened.text.take(most), &mut io::sink()).ok()?;
        let sha256 = opened.stamp.take().filter(|_| length < most)?.sha256;
        let worksheet = opened.read_as.filter(|read_as| is_workbook(Some(read_as))).and_then(|read_as| read_as.part);
        let unseen = worksheet.map(|sheet| Unseen::of(path, &sha256, &sheet).remarks()).unwrap_or_default();
        let sheet = Self { sha256, unseen, ..sheet };
        if length >= HEAD_BYTES {
            return Some(sheet);
        }
        let bytes = sheet.text.len();
        path.read_once(wanted, || sheet.with_blocks().map(|sheet| (sheet, bytes)).ok_or(())).ok()
    }

    /// The first lines of a file or sheet of any length, without a digest; `None` if it is damaged.
    pub fn beginning(path: &InputPath, wanted: &Wanted) -> Option<Self> {
        Self::read(path, wanted, BEGINNING_BYTES)?.0.with_blocks()
    }

    /// The lines within the first `bytes` bytes, and the stream of the whole text.
    fn read(path: &InputPath, wanted: &Wanted, bytes: u64) -> Option<(Self, Opened)> {
        let (text, opened) = read_lines("", path, wanted, bytes).ok()?;
        let text = String::from_utf8(text).ok().filter(|text| !is_markup(text.as_bytes()))?;
        let read_as = opened.read_as.as_ref();
        let delimiter = if is_workbook(read_as) { wanted.delimiter } else { grid::delimiter(text.as_bytes()) };
        let encoding = read_as.and_then(|read_as| read_as.encoding.clone()).filter(|name| !name.starts_with("utf-"));
        let (sha256, unseen, blocks) = Default::default();
        let name = wanted.sheet.clone();
        Some((Self { path: path.clone(), name, sha256, encoding, unseen, text, delimiter, blocks }, opened))
    }

    fn with_blocks(self) -> Option<Self> {
        let blocks = layout::blocks(&lines::read(self.text.as_bytes(), self.delimiter)?).unwrap_or_default();
        Some(Self { blocks, ..self })
    }

    /// The same sheet with another `text`, which is not cut into blocks.
    pub(super) fn with_text(&self, text: String) -> Self {
        Self { text, blocks: Vec::new(), ..self.clone() }
    }

    /// Its text as a copy has it, with no cell that a spreadsheet would run.
    pub fn copy(&self) -> String {
        let lines = lines::read(self.text.as_bytes(), self.delimiter).unwrap_or_default();
        if !lines.iter().flat_map(Line::texts).any(lines::is_formula) {
            return self.text.clone();
        }
        let text = lines::write(lines.iter().map(|line| (line, line.cells.len())), self.delimiter);
        String::from_utf8_lossy(&text).into_owned()
    }

    pub fn label(&self) -> String {
        self.name.clone().unwrap_or_else(|| self.path.file_stem().unwrap_or_default().to_string_lossy().into_owned())
    }

    pub fn is_side_by_side(&self) -> bool {
        self.blocks.iter().any(|block| block.column != self.blocks[0].column)
    }
}

/// Ballots under one header, with whatever stands above and below them.
#[derive(Clone)]
pub struct Block {
    /// From the nearest to the farthest.
    pub titles: Vec<String>,
    /// Whether the layout shows that its title is that of a motion or an office.
    pub is_stated_vote: bool,
    /// The name of its sheet, file or merged cell, where that is taken for a place.
    pub place: Option<String>,
    /// The zero-based column of the sheet in which it begins.
    pub column: usize,
    above: Vec<Line>,
    header: Line,
    rows: Vec<Line>,
}

impl Block {
    fn new(above: Vec<Line>, header: &Line, rows: Vec<Line>) -> Self {
        let title = |line: &Line| line.filled().map(|(_, cell)| one_line(cell)).collect::<Vec<_>>().join(" ");
        let titles =
            above.iter().rev().map(title).filter(|title| !title.is_empty() && !title.starts_with("sep=")).collect();
        Self { titles, is_stated_vote: false, place: None, column: 0, above, header: header.clone(), rows }
    }

    pub fn headers(&self) -> impl Iterator<Item = &str> {
        self.header.texts()
    }

    /// Whether it has a header in this zero-based column of the sheet.
    pub fn covers(&self, column: usize) -> bool {
        column.checked_sub(self.column).is_some_and(|at| !self.header.cell(self.header.margin() + at).is_empty())
    }

    /// Whether both have the same headers, in any order.
    pub fn has_header_of(&self, other: &Self) -> bool {
        self.headers().map(key).collect::<BTreeSet<_>>() == other.headers().map(key).collect()
    }

    pub fn is_empty(&self) -> bool {
        self.rows.iter().all(Line::is_empty)
    }

    /// The rows that show what its ballots are like: those with a vote, and with a number where most have one.
    fn ballots(&self) -> impl Iterator<Item = &Line> {
        let first = |line: &Line, fits: fn(&str) -> bool| line.filled().take(1).any(|(_, cell)| fits(cell));
        let further = usize::from(self.headers().count() > 1);
        let end = signatures::start(self.rows.iter().map(|line| &line.cells[..])).unwrap_or(self.rows.len());
        let rows = self.rows[..end].iter().filter(move |line| line.filled().nth(further).is_some());
        let is_numbered = 2 * rows.clone().filter(|line| first(line, layout::is_serial)).count() > rows.clone().count();
        rows.filter(move |line| if is_numbered { first(line, layout::is_serial) } else { !first(line, begins_total) })
    }

    fn cells(&self, column: usize) -> Vec<&str> {
        self.ballots().map(|line| line.cell(column)).filter(|cell| !cell.is_empty()).collect()
    }

    /// The first column in which nearly every ballot has a cell of its own: its number, or its voter.
    fn key_column(&self) -> Option<usize> {
        let ballots = self.ballots().count();
        self.header.filled().map(|(at, _)| at).find(|at| are_nearly_all(self.cells(*at).into_iter(), ballots))
    }

    /// What tells its ballots apart: their voters, or else their numbers.
    pub fn keys(&self) -> Vec<&str> {
        let voters = Some(Vec::from_iter(self.voters())).filter(|voters| voters.len() >= MIN_BALLOTS);
        voters.or_else(|| Some(self.cells(self.key_column()?))).unwrap_or_default()
    }

    /// The names of its voters; none if the vote is secret.
    pub fn voters(&self) -> BTreeSet<&str> {
        let columns = self.header.filled().filter(|(_, header)| heads_voters(header)).map(|(at, _)| self.cells(at));
        let own = columns.filter(|cells| are_nearly_all(cells.iter().copied(), cells.len()));
        own.flatten().filter(|cell| !layout::is_serial(cell)).collect()
    }

    /// The candidates or answers that are marked, or that stand in a column where some recur.
    pub fn choices(&self) -> BTreeSet<&str> {
        let mut all = BTreeSet::new();
        for (at, header) in self.header.filled() {
            let cells = self.cells(at);
            if are_marks(&cells) {
                all.extend(cells.first().map(|_| header));
            } else if recur(&cells)
                && matches!(
                    suggested_role(header),
                    None | Some(Role::Choice | Role::Party | Role::Rank | Role::Contest)
                )
            {
                all.extend(cells.iter().flat_map(|cell| cell.split(';')).map(str::trim));
            }
        }
        all.retain(|name| Spoilt::from_cell(name).is_none() && (role(name).is_none() || answer(name).is_some()));
        all
    }

    /// Whether it names those who were absent, and has no vote.
    pub fn lists_absentees(&self) -> bool {
        self.titles.first().is_some_and(|title| is_all(title, "absent"))
            && self.ballots().all(|line| line.width() < self.header.width())
            && self.choices().is_empty()
    }

    /// Whether its title says that its ballots do not count.
    pub fn is_set_aside(&self) -> bool {
        let says_so = |title: &String| title.split(['-', '–', '—', ',', '(']).any(|clause| is_all(clause, "uncounted"));
        self.titles.first().is_some_and(|title| {
            says_so(title) && !may_name_vote(title) && !has(title, "spoilt") && !has(title, "abstains")
        })
    }

    pub fn has_stations(&self) -> bool {
        self.headers().any(|header| suggested_role(header) == Some(Role::Station))
    }

    pub fn is_motion(&self) -> bool {
        self.choices().iter().any(|choice| answer(choice).is_some())
    }

    /// The first column with marks or answers.
    fn first_vote(&self) -> Option<usize> {
        let is_vote = |cells: Vec<&str>| are_marks(&cells) || cells.iter().any(|cell| answer(cell).is_some());
        self.header.filled().map(|(at, _)| at).find(|at| is_vote(self.cells(*at)))
    }

    /// Its first ballots, by which a page that is pasted twice is known; `None` if they are too few, or sorted into piles.
    pub fn beginning(&self) -> Option<Vec<Vec<(usize, &str)>>> {
        let first: Vec<Vec<_>> = self.ballots().take(MIN_BALLOTS).map(|line| line.filled().collect()).collect();
        (first.len() == MIN_BALLOTS && first.chunk_by(|one, next| one.last() == next.last()).count() > 2)
            .then_some(first)
    }

    /// Whether some choices recur, and no column has numbers of votes. Ranks are no greater than the table is wide.
    pub fn holds_ballots(&self) -> bool {
        let (width, ballots) = (self.headers().count() as u64, self.ballots().count());
        let has_votes = |(at, header): (usize, &str)| {
            let cells = self.cells(at);
            let figures: Vec<u64> = cells.iter().filter_map(|cell| whole_number(cell)).collect();
            let exceeds = |limit: u64| figures.iter().any(|figure| *figure > limit);
            let is_explained = has(header, "voter") || suggested_role(header).is_some_and(|role| role != Role::Choice);
            2 * figures.len() > cells.len()
                && !heads_weight(header)
                && if counts(header) { exceeds(1) } else { !is_explained && exceeds(width) && !recur(&cells) }
        };
        let has_choices = |(at, header): (usize, &str)| {
            let cells = self.cells(at);
            recur(&cells)
                && !suggested_role(header).is_some_and(Role::is_place)
                && (2 * cells.len() > ballots || is_marked(cells[0]).is_some())
        };
        // Beside the answer of a named voter, votes are a weight.
        let is_roll_call = || !self.voters().is_empty() && self.is_motion();
        (!self.header.filled().skip(1).any(has_votes) || is_roll_call()) && self.header.filled().any(has_choices)
    }

    /// Whether its few rows are ballots like those `before` it. A list of the winners has no place, and begins with 1.
    fn goes_on_from(&self, before: &Self) -> bool {
        let choices = before.choices();
        let is_choice =
            |cell: &str| choices.contains(cell) || is_marked(cell).is_some() || Spoilt::from_cell(cell).is_some();
        let keys = before.keys();
        (self.place.is_some()
            || self.titles.iter().any(|title| names_part(title))
            || self.keys().iter().all(|key| !keys.contains(key)))
            && self.ballots().all(|line| line.filled().skip(1).any(|(_, cell)| is_choice(cell)))
    }

    /// As a spreadsheet would save it alone. A row that ends too soon stays short, and one with a further ballot stays
    /// long, so that both are noticed.
    pub fn text(&self, delimiter: u8) -> String {
        let own = self.header.width();
        let is_remark =
            |line: &&Line| line.filled().find(|(at, _)| *at >= own).is_some_and(|(_, cell)| !layout::is_serial(cell));
        let width = self.rows.iter().filter(is_remark).map(Line::width).max().unwrap_or(own);
        let cells = |line: &Line| {
            let is_short = line.number > self.header.number && line.cells.len() < own;
            if is_short { line.cells.len() } else { width.max(line.width()) }
        };
        let text = lines::write(
            self.above.iter().chain([&self.header]).chain(&self.rows).map(|line| (line, cells(line))),
            delimiter,
        );
        String::from_utf8_lossy(&text).into_owned()
    }
}

fn are_marks(cells: &[&str]) -> bool {
    cells.iter().all(|cell| cell.chars().count() == 1 && is_marked(cell).is_some())
}

/// Whether most of these cells have a value that another has too.
fn recur(cells: &[&str]) -> bool {
    let mut times: BTreeMap<&str, usize> = BTreeMap::new();
    for cell in cells {
        *times.entry(cell).or_default() += 1;
    }
    2 * times.values().filter(|times| **times > 1).sum::<usize>() > cells.len()
}

/// Whether nearly `all` ballots have one of these `keys` to themselves. A few that stand twice are for the count to report.
pub fn are_nearly_all<'k>(keys: impl Iterator<Item = &'k str>, all: usize) -> bool {
    all > 0 && 10 * count_distinct(keys) >= 9 * all
}
