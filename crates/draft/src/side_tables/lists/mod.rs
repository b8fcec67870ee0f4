//! Reads the small tables that the user supplies besides the ballots: candidates, voters and signatories.

pub mod facts;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::cell::is_spreadsheet_error;
use saylau_columns::words::is_signature;
use saylau_sheets::alike::fold;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::read_whole;
use saylau_sheets::records::{Record, Records};
use saylau_sheets::sheet::BYTE_ORDER_MARK;
use saylau_statement::compile::{CsvDialect, visible};
use saylau_statement::{Paper, Role, documented, says_total};
use saylau_tally::message::{Message, say};

use self::facts::{FactColumns, Facts};
use crate::ask::common::may_be_further_voters;
use crate::ask::error::{stray_quote, wrong_length};
use crate::ask::{Answer, Check, Ledger};
use crate::request::InspectOptions;
use crate::source::{self, Head, files, heads};
use crate::words::votes::area_key;
use crate::words::{self, has_any, has_digit, match_key, suggested_role};

/// A small table read fully into memory, such as a list of candidates or a voter roll.
pub struct List {
    pub path: InputPath,
    pub dialect: CsvDialect,
    /// The non-empty rows, starting with the header if there is one. All have the same width.
    pub rows: Vec<Vec<String>>,
    /// The line number on which each row ends.
    pub lines: Vec<usize>,
    /// The first title line above the table, if any.
    pub title: Option<String>,
    /// Whether signatures stand below the rows.
    pub is_signed: bool,
}

/// A candidate or party list from the table of candidates.
#[derive(Clone)]
pub struct Candidate {
    pub name: String,
    /// The code that the ballot files use instead of the name.
    pub code: Option<String>,
    pub constituency: Option<String>,
    pub party: Option<String>,
    pub facts: Facts,
}

impl Candidate {
    /// A search among `all` for the one whom a name or a code means. The exact name wins over one that looks like it.
    pub fn by_name<'c, I: Iterator<Item = &'c Self>>(all: I) -> impl Fn(&str) -> Option<&'c Self> + use<'c, I> {
        let keys = |one: &'c Self| {
            [match_key(&one.name), one.name.clone()]
                .into_iter()
                .chain(one.code.as_deref().map(match_key))
                .map(move |key| (key, one))
        };
        let all: BTreeMap<String, &Self> = all.flat_map(keys).collect();
        move |name| all.get(name).or_else(|| all.get(&match_key(name))).copied()
    }

    pub fn stands_in(&self, constituency: &str) -> bool {
        self.constituency.as_deref().map(area_key) == Some(area_key(constituency))
    }
}

impl List {
    /// Reads the table at `path`, detecting its dialect. Fails if the file is empty.
    pub fn read(path: &InputPath, look: &InspectOptions) -> Result<Self, Error> {
        let name = path.display().to_string();
        files::expand(&[path.to_owned()])?;
        let open = |encoding| {
            let look = InspectOptions { encoding, max_bytes: look.max_bytes, ..InspectOptions::default() };
            let empty = || Error::new(ErrorKind::Empty, name.as_str(), say!("the file is empty"));
            Head::open(path, &source::wanted(&name, &look)?)?.ok_or_else(empty)
        };
        // A list in Unicode may stand beside ballots that need `--encoding`.
        let mut head = open(None)?;
        if !head.dialect.is_unicode() && look.encoding.is_some_and(|name| !name.to_lowercase().starts_with("utf")) {
            head = open(look.encoding)?;
        }
        let Head { opening, dialect, headers, titles, .. } = head;
        let text = read_whole(&name, path.stream(&name, &opening)?.text, &opening)?;
        let text = text.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&text);
        check_rows(path, text, dialect.delimiter, headers.len())?;
        let ends: Vec<usize> = memchr::memchr_iter(b'\n', text).collect();
        let rows = heads::rows(text, dialect.delimiter).skip(usize::try_from(dialect.titles).unwrap_or(usize::MAX));
        let rows = rows.map(|(end, mut row)| {
            row.resize(headers.len(), String::new());
            (1 + ends.partition_point(|at| at + 1 < end), row)
        });
        let mut rows: Vec<_> = rows.filter(|(_, row)| row.iter().any(|cell| !cell.is_empty())).collect();
        // Below a table of figures, signatures have none.
        let has_figure = |row: &[String]| row[1..].iter().any(|cell| has_digit(cell));
        let below = rows.iter().rposition(|(_, row)| has_figure(row)).map_or(rows.len(), |last| last + 1);
        let is_signed = rows.get(below).is_some_and(|(_, row)| is_signature(&row[0]));
        if is_signed {
            rows.truncate(below);
        }
        let (lines, rows) = rows.into_iter().unzip();
        Ok(Self { path: path.to_owned(), dialect, rows, lines, title: titles.into_iter().next(), is_signed })
    }

    /// The candidate's name, if the table lists exactly one.
    pub fn only_name(&self) -> Option<&str> {
        let is_named = |at: &usize| self.hint(*at) == Some(Role::Choice) || words::has(&self.rows[0][*at], "name");
        match (&self.rows[..], self.columns().find(is_named)) {
            ([_, only], Some(at)) => Some(&only[at]),
            ([only], None) => Some(&only[0]),
            _ => None,
        }
    }

    /// The names and codes that the table puts on the ballot paper.
    pub fn paper(&self) -> Paper {
        let is_header = |at: usize| words::has(&self.rows[0][at], "name") || self.hint(at).is_some();
        let rows = &self.rows[usize::from(self.columns().any(is_header))..];
        let facts = FactColumns::find(self).all();
        let columns = self.columns().filter(|at| !self.hint(*at).is_some_and(Role::is_place) && !facts.contains(at));
        Paper::new(columns.flat_map(|at| rows.iter().map(move |row| row[at].as_str())))
    }

    /// The set of all cells, folded for comparing names.
    pub fn folded(&self) -> BTreeSet<String> {
        self.rows.iter().flatten().map(|cell| fold(cell)).collect()
    }

    pub fn columns(&self) -> std::ops::Range<usize> {
        0..self.rows[0].len()
    }

    /// The role suggested by the first cell of `column`, read as a header.
    pub fn hint(&self, column: usize) -> Option<Role> {
        suggested_role(&self.rows[0][column])
    }

    /// Counts the cells of `column` that, once folded, are among `values`.
    pub fn among(&self, column: usize, values: &BTreeSet<String>) -> usize {
        self.rows.iter().filter(|row| !row[column].is_empty() && values.contains(&fold(&row[column]))).count()
    }

    /// Builds an error about this table, with `help` on how to fix it.
    pub fn wrong(&self, why: Message, help: Message) -> Error {
        Error::new(ErrorKind::Setting, self.path.display().to_string(), why).help(help)
    }

    /// Notes in the ledger the columns that are not `used`, and asks the user about any that seems to mark a row as
    /// void.
    pub fn unused(&self, used: &[usize], has_header: bool, ledger: &mut Ledger) {
        let (file, rows) = (self.path.display().to_string(), &self.rows[usize::from(has_header)..]);
        let cells = |at: usize| rows.iter().map(|row| &row[at]).collect::<BTreeSet<_>>();
        let are_reordered = |code: usize, at: usize| {
            used.get(1) == Some(&code)
                && self.hint(used[0]).is_none_or(|role| !role.is_place())
                && rows.iter().any(|row| row[code] != row[at])
                && cells(code).len() == rows.len()
                && cells(code) == cells(at)
        };
        for at in self.columns().filter(|at| !used.contains(at) && rows.iter().any(|row| !row[*at].is_empty())) {
            let header = if has_header { visible(&self.rows[0][at]) } else { (at + 1).to_string() };
            let is_void = |row: &&Vec<String>| match words::is_marked(&row[at]).filter(|_| !row[at].is_empty()) {
                Some(is_yes) => words::has(&header, if is_yes { "void" } else { "admits" }),
                None => !row[at].is_empty() && (words::has(&row[at], "void") || words::is_all(&header, "void")),
            };
            if let Some(row) = rows.iter().find(is_void).filter(|_| !self.hint(at).is_some_and(Role::is_place)) {
                let question = say!(
                    "“{}” has “{}” under “{header}”. Does this row count?",
                    visible(&row[used[0]]),
                    visible(&row[at])
                );
                ledger.ask(
                    Check::CandidatesTable,
                    &file,
                    question,
                    [Answer::advice(say!("If not, take the row out of the table. If it does, take the column out."))],
                );
            } else if let Some(code) =
                used.iter().find(|code| !is_code_beside(&self.rows[0][**code], &header) && are_reordered(**code, at))
            {
                ledger.remark(Check::CandidatesTable, say!("the table of candidates numbers them in two ways, and column {} is used; if “{header}” has the numbers on the ballots, take the other column out", code + 1));
            } else if words::has(&header, "supplementary")
                && used
                    .iter()
                    .any(|own| has_any(&self.rows[0][*own], &["main", "voters"]) && !says_total(&self.rows[0][*own]))
                && !words::has(&header, "of-which")
                && rows.iter().any(|row| words::whole_number(&row[at]) > Some(0))
            {
                ledger.remark(Check::EligibleVoters, may_be_further_voters(&header));
            } else if documented(&header).is_none() {
                ledger.note(say!("{}: the column “{header}” is not used.", visible(&file)));
            }
        }
    }

    /// Reads the table as a list of candidates. `chosen` and `places` are the folded choices and places on the ballots,
    /// which help to identify its columns.
    pub fn candidates(&self, chosen: &BTreeSet<String>, places: &BTreeSet<String>) -> Result<Vec<Candidate>, Error> {
        let layout = self.layout(chosen, places)?;
        for (row, line) in self.rows.iter().zip(&self.lines) {
            if let Some(cell) = layout.columns().into_iter().map(|at| &row[at]).find(|cell| is_spreadsheet_error(cell))
            {
                return Err(
                    self.wrong(say!("line {line} has “{cell}”, a spreadsheet's error"), say!("Correct the file."))
                );
            }
        }
        let cell = |row: &[String], at: Option<usize>| at.map(|at| visible(&row[at])).filter(|cell| !cell.is_empty());
        // A party list may have its name only in the party column.
        let rows = &self.rows[usize::from(layout.has_header)..];
        let of = |(row, facts): (&Vec<String>, Facts)| {
            Some(Candidate {
                facts,
                name: cell(row, Some(layout.name)).or_else(|| cell(row, layout.party))?,
                code: cell(row, layout.code),
                constituency: cell(row, layout.constituency),
                party: cell(row, layout.party),
            })
        };
        let mut all: Vec<Candidate> = rows.iter().zip(layout.facts.read(self, rows)?).filter_map(of).collect();
        let rivals =
            |one: &Candidate, other: &Candidate| one.code != other.code && one.constituency == other.constituency;
        if let Some(twice) = all
            .iter()
            .find(|one| all.iter().any(|other| one.code.is_some() && one.code == other.code && one.name != other.name))
        {
            return Err(self.wrong(
                say!("the code “{}” stands for two names", twice.code.as_deref().unwrap_or_default()),
                say!("give each candidate a code of their own, here and in the files"),
            ));
        }
        // Namesakes with different codes are different people, so append the code to the name.
        let namesakes: Vec<bool> =
            all.iter().map(|one| all.iter().any(|other| one.name == other.name && rivals(one, other))).collect();
        for (one, _) in all.iter_mut().zip(namesakes).filter(|(_, is_namesake)| *is_namesake) {
            one.name = format!("{} ({})", one.name, one.code.as_deref().unwrap_or_default());
        }
        Ok(all)
    }

    /// Works out which columns of a table of candidates hold the name, code, constituency and party. Fails unless one
    /// column matches the `chosen` values on the ballots.
    pub fn layout(&self, chosen: &BTreeSet<String>, places: &BTreeSet<String>) -> Result<CandidateColumns, Error> {
        let first = &self.rows[0];
        let is_named = |at: &usize| self.hint(*at) == Some(Role::Choice) || words::has(&first[*at], "name");
        let is_coded = |at: &usize| self.rows[1..].iter().all(|row| has_digit(&row[*at])) && self.rows.len() > 1;
        let is_code = |at: &usize| is_coded(at) || words::has(&first[*at], "row-number");
        let is_placed = |at: &usize| self.hint(*at).is_some_and(Role::is_place);
        let facts = FactColumns::find(self);
        // Yes/no ballots for a sole candidate do not contain the name.
        let is_only = |at: &usize| self.only_name().is_some_and(|name| self.rows[self.rows.len() - 1][*at] == name);
        // Names that are all shortened, here or on the ballots, are still the ballot paper, and each is asked about.
        let is_part = |listed: &String| {
            let folded = fold(listed);
            chosen.iter().any(|name| name.contains(&folded))
                || listed
                    .split(' ')
                    .any(|word| word.len() > 2 && chosen.iter().any(|name| name.starts_with(&fold(word))))
        };
        let has_none = self.columns().all(|at| self.among(at, chosen) == 0);
        let is_shortened = |at: &usize| {
            has_none && (first.len() == 1 || is_named(at)) && self.rows[1..].iter().any(|row| is_part(&row[*at]))
        };
        let key = self
            .columns()
            .filter(|at| (self.among(*at, chosen) > 0 || is_shortened(at) || is_only(at)) && !facts.all().contains(at));
        let key = key
            .max_by_key(|at| {
                (
                    !is_placed(at),
                    is_named(at) && !is_code(at),
                    self.among(*at, chosen),
                    is_code(at),
                    is_code_beside(&first[*at], &first[0]),
                    Reverse(*at),
                )
            })
            .ok_or_else(|| {
                self.wrong(
                    say!("none of the names on the ballots is in this list"),
                    say!("write a row for each candidate, with the name as the ballots have it"),
                )
            })?;
        let texts = || {
            self.columns().filter(|at| {
                *at != key && !is_code(at) && !is_placed(at) && !first[*at].is_empty() && !facts.all().contains(at)
            })
        };
        let named = texts()
            .find(is_named)
            .or_else(|| texts().find(|at| self.hint(*at) == Some(Role::Party)))
            .or_else(|| texts().next().filter(|_| is_coded(&key)));
        let (name, code) = named.filter(|_| is_code(&key)).map_or((key, None), |name| (name, Some(key)));
        let others = || self.columns().filter(|at| *at != name && *at != key && !facts.all().contains(at));
        let hinted = |hint: Role| others().find(|at| self.hint(*at) == Some(hint));
        // Ballot positions are numbers too, but unlike constituencies they do not repeat.
        let is_place = |at: &usize| {
            let distinct: BTreeSet<&String> = self.rows.iter().map(|row| &row[*at]).collect();
            self.hint(*at).is_none()
                && distinct.len() < self.rows.len()
                && 2 * self.among(*at, places) >= self.rows.len()
        };
        let constituency = [Role::Constituency, Role::Place, Role::Region]
            .into_iter()
            .find_map(hinted)
            .or_else(|| others().find(is_place));
        let has_header = self.rows.len() > 1
            && !chosen.contains(&fold(&first[key]))
            && (is_named(&name)
                || self.hint(name).is_some()
                || (first.len() > 1 && !first.iter().any(|cell| has_digit(cell))));
        Ok(CandidateColumns { name, code, constituency, party: hinted(Role::Party), facts, has_header })
    }
}

/// The indices of the columns used in a table of candidates.
pub struct CandidateColumns {
    name: usize,
    code: Option<usize>,
    constituency: Option<usize>,
    party: Option<usize>,
    facts: FactColumns,
    pub has_header: bool,
}

impl CandidateColumns {
    /// The indices of all used columns, starting with the name column.
    pub fn columns(&self) -> Vec<usize> {
        [Some(self.name), self.code, self.constituency, self.party]
            .into_iter()
            .flatten()
            .chain(self.facts.all())
            .collect()
    }
}

/// Whether a `header` is that of the numbers on the ballot paper, and the `other` only that of the table's own rows.
fn is_code_beside(header: &str, other: &str) -> bool {
    words::is(other, "row-sign")
        && (words::is_all(header, "code") || (words::has(header, "papers") && words::has(header, "row-number")))
}

/// Fails on damage that would lose rows or shift figures: a stray quote, or a number beyond the table's `width`.
fn check_rows(path: &InputPath, text: &[u8], delimiter: u8, width: usize) -> Result<(), Error> {
    let (mut records, mut record) = (Records::new(text, delimiter, 1), Record::default());
    while let Some(place) = records.next(&mut record) {
        if record.is_open() || record.swallows_rows(&text[place.start..place.end], delimiter) {
            return Err(stray_quote(path, place.line));
        }
        if record.iter().skip(width).any(|cell| cell.first().is_some_and(u8::is_ascii_digit)) {
            return Err(wrong_length(path, place.line, record.len(), width));
        }
    }
    Ok(())
}
