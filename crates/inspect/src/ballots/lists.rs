//! The small tables that a person gives beside the ballots: who stands, how many may vote, and who signs.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use saylau_sheets::alike::fold;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::opening::{self, read_whole};
use saylau_sheets::sheet::BYTE_ORDER_MARK;
use saylau_tally::message::{Message, say};

use super::Read;
use super::heads::{self, Head, Lie};
use super::words::{self, Hint, has_digit};
use crate::InspectOptions;
use crate::draft::options::visible;

/// Such a table.
pub(crate) struct List {
    pub path: PathBuf,
    pub lie: Lie,
    /// Its rows from the header on, if it has one; all are as wide as the first.
    pub rows: Vec<Vec<String>>,
    /// The line on which each of them ends.
    pub lines: Vec<usize>,
    /// What stands above them.
    pub title: Option<String>,
}

/// A line of the ballot paper.
#[derive(Clone)]
pub(super) struct Candidate {
    pub name: String,
    pub constituency: Option<String>,
    pub party: Option<String>,
}

impl List {
    pub(crate) fn read(path: &Path, look: &InspectOptions) -> Result<Self, Error> {
        let name = path.display().to_string();
        crate::files::of(&[path.to_owned()])?;
        let wanted =
            crate::open::wanted(&name, &InspectOptions { max_bytes: look.max_bytes, ..InspectOptions::default() })?;
        let empty = || Error::new(ErrorKind::Empty, name.as_str(), say!("the file holds nothing"));
        let Head { opening, lie, headers, titles, .. } = Head::of(path, &wanted)?.ok_or_else(empty)?;
        let text = read_whole(&name, opening::stream(&name, path, &opening)?.text, &opening)?;
        let text = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&text);
        let ends: Vec<usize> = memchr::memchr_iter(b'\n', text).collect();
        let rows = heads::rows(text, lie.delimiter).skip(usize::try_from(lie.titles).unwrap_or(usize::MAX));
        let rows = rows.map(|(end, mut row)| {
            row.resize(headers.len(), String::new());
            (1 + ends.partition_point(|at| at + 1 < end), row)
        });
        let (lines, rows) = rows.filter(|(_, row)| row.iter().any(|cell| !cell.is_empty())).unzip();
        Ok(Self { path: path.to_owned(), lie, rows, lines, title: titles.into_iter().next() })
    }

    /// All cells, as names are compared.
    pub(super) fn folded(&self) -> BTreeSet<String> {
        self.rows.iter().flatten().map(|cell| fold(cell)).collect()
    }

    pub(crate) fn columns(&self) -> std::ops::Range<usize> {
        0..self.rows[0].len()
    }

    /// What the first cell of a column says, if it is a header.
    pub(super) fn hint(&self, column: usize) -> Option<Hint> {
        Hint::of(&self.rows[0][column])
    }

    /// How many cells of a column are among some folded values.
    pub(super) fn among(&self, column: usize, values: &BTreeSet<String>) -> usize {
        self.rows.iter().filter(|row| !row[column].is_empty() && values.contains(&fold(&row[column]))).count()
    }

    pub(crate) fn wrong(&self, why: Message, help: Message) -> Error {
        Error::new(ErrorKind::Setting, self.path.display().to_string(), why).help(help)
    }

    /// Who stands. The names are in the column that has most of those on the ballots.
    pub(super) fn candidates(&self, all: &[Read]) -> Result<Vec<Candidate>, Error> {
        let values = |columns: &dyn Fn(&Read) -> Vec<usize>| -> BTreeSet<String> {
            all.iter()
                .flat_map(|read| columns(read).into_iter().flat_map(|at| &read.table.columns[at].values))
                .map(|value| fold(value))
                .collect()
        };
        let chosen = values(&|read| read.roles.choices.clone());
        let is_named = |at: &usize| self.hint(*at) == Some(Hint::Choice) || words::has(&self.rows[0][*at], "name");
        let name = self
            .columns()
            .filter(|at| self.among(*at, &chosen) > 0)
            .max_by_key(|at| (is_named(at), self.among(*at, &chosen)));
        let name = name.ok_or_else(|| {
            self.wrong(
                say!("none of the names on the ballots is in this list"),
                say!("write a row for each candidate, with the name as the ballots have it"),
            )
        })?;
        let others = || self.columns().filter(move |at| *at != name);
        let hinted = |hint: Hint| others().find(|at| self.hint(*at) == Some(hint));
        let places =
            values(&|read| read.roles.places.iter().copied().filter(|at| Some(*at) != read.roles.stations).collect());
        // The places on the ballot paper are numbers too, but they do not come again.
        let is_place = |at: &usize| {
            let distinct: BTreeSet<&String> = self.rows.iter().map(|row| &row[*at]).collect();
            self.hint(*at).is_none()
                && distinct.len() < self.rows.len()
                && 2 * self.among(*at, &places) >= self.rows.len()
        };
        let constituency = [Hint::Constituency, Hint::Place, Hint::Region]
            .into_iter()
            .find_map(hinted)
            .or_else(|| others().find(is_place));
        let party = hinted(Hint::Party);
        let first = &self.rows[0];
        let is_header = !chosen.contains(&fold(&first[name]))
            && (is_named(&name)
                || self.hint(name).is_some()
                || (first.len() > 1 && !first.iter().any(|cell| has_digit(cell))));
        let cell = |row: &[String], at: Option<usize>| at.map(|at| visible(&row[at])).filter(|cell| !cell.is_empty());
        // The row of a list may have its name under the party.
        let of = |row: &Vec<String>| {
            Some(Candidate {
                name: cell(row, Some(name)).or_else(|| cell(row, party))?,
                constituency: cell(row, constituency),
                party: cell(row, party),
            })
        };
        Ok(self.rows.iter().skip(usize::from(is_header)).filter_map(of).collect())
    }
}
