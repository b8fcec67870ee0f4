//! Finds the ways in which files may be divided into a first round and its runoff, whatever these are called. The
//! layout only proposes a division: its count has to bear it out.

mod columns;
mod rows;

use std::collections::BTreeSet;
use std::path::Path;

use saylau_draft::source::lines::{self, Line};
use saylau_draft::words::rounds::Days;
use saylau_draft::words::votes::names_place;
use saylau_draft::words::whole_number;

use super::blocks::Sheet;

/// Sheets that differ in more ways than this have no rounds in common.
const MAX_DIVISIONS: usize = 8;

/// What tells the rounds apart.
#[derive(Clone)]
pub enum Divider {
    Sheets,
    Titles,
    /// The zero-based column that labels each row, and its header.
    Column(usize, String),
    /// The zero-based columns of each round.
    Headers([Vec<usize>; 2]),
}

/// One way to divide the sheets.
#[derive(Clone)]
pub struct Division {
    pub rounds: [Vec<Sheet>; 2],
    /// What the files call each round.
    pub labels: [String; 2],
    pub divider: Divider,
}

/// The same within one sheet. Every cell keeps its line and its column, so that messages and options fit the original.
struct Halves {
    rounds: [Vec<Line>; 2],
    labels: [String; 2],
    divider: Divider,
}

impl Division {
    /// All divisions of these `sheets`, with those first whose labels name the rounds.
    pub fn all(sheets: &[&Sheet], days: Days) -> Vec<Self> {
        let halves = |sheet: &&Sheet| {
            let lines = lines::read(sheet.text.as_bytes(), sheet.delimiter).unwrap_or_default();
            let mut all = rows::by_labels(&lines);
            all.extend(rows::by_titles(&lines, days).into_iter().chain(columns::by_headers(&lines)));
            all
        };
        let within: Vec<Vec<Halves>> = sheets.iter().map(halves).collect();
        let alike = |model: &Halves| {
            let is_runoff = |halves: &Halves| days.round(&halves.labels[1]) == Some(true);
            let fits = |other: &&Halves| other.labels[1] == model.labels[1] || (is_runoff(other) && is_runoff(model));
            Self::of_halves(sheets.iter().copied().zip(within.iter().map(|all| all.iter().find(fits))), model)
        };
        let mut seen = BTreeSet::new();
        let inner = within.iter().flatten().filter(|halves| seen.insert(&halves.labels[1])).take(MAX_DIVISIONS);
        let found: Vec<Self> = Self::of_sheets(sheets, days).into_iter().chain(inner.map(alike)).collect();
        let mut all: Vec<Self> = found.iter().cloned().chain(found.iter().cloned().map(Self::reversed)).collect();
        all.retain(|one| {
            one.is_named(days)
                || matches!(one.labels.each_ref().map(|label| days.round(label)), [None | Some(false), None])
        });
        all.sort_by_key(|division| !division.is_named(days));
        all
    }

    fn of_sheets(sheets: &[&Sheet], days: Days) -> Option<Self> {
        let is_runoff = |label: &String| days.round(label) == Some(true);
        let label = |sheet: &Sheet| {
            let lines = lines::read(sheet.text.as_bytes(), sheet.delimiter).unwrap_or_default();
            let titles = lines.iter().take_while(|line| is_title(line)).map(|line| first_text(line).to_owned());
            let own = Path::parent(&sheet.path).filter(|own| sheets.iter().any(|other| !other.path.starts_with(own)));
            let folder = own.and_then(Path::file_name).map(|name| name.to_string_lossy().into());
            let all: Vec<String> = [sheet.label()].into_iter().chain(titles).chain(folder).collect();
            let telling =
                all.iter().find(|label| is_runoff(label)).or_else(|| all.iter().find(|label| names_place(label)));
            telling.unwrap_or(&all[0]).clone()
        };
        let is_second =
            |(at, sheet): &(usize, &&Sheet)| if sheets.len() == 2 { *at == 1 } else { is_runoff(&label(sheet)) };
        let (second, first): (Vec<_>, Vec<_>) = sheets.iter().enumerate().partition(is_second);
        let labels = [label(first.first()?.1), label(second.first()?.1)];
        let rounds = [first, second].map(|all| all.iter().map(|(_, one)| one.with_text(one.text.clone())).collect());
        Some(Self { rounds, labels, divider: Divider::Sheets })
    }

    /// A sheet without halves had no runoff.
    fn of_halves<'h>(sheets: impl Iterator<Item = (&'h Sheet, Option<&'h Halves>)>, model: &Halves) -> Self {
        let mut rounds = [Vec::new(), Vec::new()];
        for (sheet, halves) in sheets {
            let Some(halves) = halves else {
                rounds[0].push(sheet.with_text(sheet.text.clone()));
                continue;
            };
            for (round, lines) in rounds.iter_mut().zip(&halves.rounds) {
                let width = lines.iter().map(Line::width).max().unwrap_or(0);
                let text = lines::write(lines.iter().map(|line| (line, line.cells.len().min(width))), sheet.delimiter);
                round.push(sheet.with_text(String::from_utf8_lossy(&text).into_owned()));
            }
        }
        Self { rounds, labels: model.labels.clone(), divider: model.divider.clone() }
    }

    /// Whether a word or a day says which is the runoff.
    pub fn is_named(&self, days: Days) -> bool {
        days.round(&self.labels[1]) == Some(true) && days.round(&self.labels[0]) != Some(true)
    }

    /// The same with the runoff first.
    fn reversed(mut self) -> Self {
        self.rounds.reverse();
        self.labels.reverse();
        if let Divider::Headers(columns) = &mut self.divider {
            columns.reverse();
        }
        self
    }

    /// Whether some candidate may have no votes in the runoff. It saves counting most divisions.
    pub fn may_lack_candidate(&self) -> bool {
        let second = self.words(1);
        self.cells(1).any(|cell| cell == "0")
            || self.words(0).iter().any(|word| !second.contains(word) && *word != self.labels[0])
    }

    fn words(&self, round: usize) -> BTreeSet<String> {
        self.cells(round).filter(|cell| cell.contains(char::is_alphabetic)).collect()
    }

    fn cells(&self, round: usize) -> impl Iterator<Item = String> {
        let lines = self.rounds[round].iter().filter_map(|sheet| lines::read(sheet.text.as_bytes(), sheet.delimiter));
        lines.flatten().flat_map(|line| line.cells)
    }
}

fn is_title(line: &Line) -> bool {
    line.texts().nth(1).is_none()
}

fn first_text(line: &Line) -> &str {
    line.texts().next().unwrap_or_default()
}

fn has_figures(line: &Line) -> bool {
    line.texts().any(|cell| whole_number(cell).is_some())
}

/// Whether a cell is what stands in the runoff beside a candidate who did not reach it.
fn is_vacant(cell: &str) -> bool {
    cell.chars().all(|sign| "-–—".contains(sign))
}

/// Empties the cells of a row in these zero-based columns.
fn clear(line: &mut Line, is_cleared: impl Fn(usize) -> bool) {
    line.cells.iter_mut().enumerate().filter(|(at, _)| is_cleared(*at)).for_each(|(_, cell)| cell.clear());
}
