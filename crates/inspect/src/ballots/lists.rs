//! The small tables that a person gives beside the ballots: who stands, how many may vote, and who signs.

mod facts;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use saylau_sheets::alike::fold;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::read_whole;
use saylau_sheets::sheet::BYTE_ORDER_MARK;
use saylau_tally::message::{Message, say};

use self::facts::FactColumns;
pub(crate) use self::facts::{Facts, Withdrawal};
use crate::InspectOptions;
use crate::Role;
use crate::describe::heads::{self, Head, Lie};
use crate::describe::words::{self, has_digit};
use crate::draft::options::visible;
use crate::ledger::{Ledger, documented};

/// Such a table.
pub(crate) struct List {
    pub path: InputPath,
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
pub(crate) struct Candidate {
    pub name: String,
    /// What the files have in the place of the name.
    pub code: Option<String>,
    pub constituency: Option<String>,
    pub party: Option<String>,
    pub facts: Facts,
}

impl List {
    pub(crate) fn read(path: &InputPath, look: &InspectOptions) -> Result<Self, Error> {
        let name = path.display().to_string();
        crate::files::of(&[path.to_owned()])?;
        let wanted =
            crate::open::wanted(&name, &InspectOptions { max_bytes: look.max_bytes, ..InspectOptions::default() })?;
        let empty = || Error::new(ErrorKind::Empty, name.as_str(), say!("the file holds nothing"));
        let Head { opening, lie, headers, titles, .. } = Head::of(path, &wanted)?.ok_or_else(empty)?;
        let text = read_whole(&name, path.stream(&name, &opening)?.text, &opening)?;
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

    /// The name in a table of one candidate.
    pub(crate) fn only_name(&self) -> Option<&str> {
        let is_named = |at: &usize| self.hint(*at) == Some(Role::Choice) || words::has(&self.rows[0][*at], "name");
        match (&self.rows[..], self.columns().find(is_named)) {
            ([_, only], Some(at)) => Some(&only[at]),
            ([only], None) => Some(&only[0]),
            _ => None,
        }
    }

    /// All cells, as names are compared.
    pub(crate) fn folded(&self) -> BTreeSet<String> {
        self.rows.iter().flatten().map(|cell| fold(cell)).collect()
    }

    pub(crate) fn columns(&self) -> std::ops::Range<usize> {
        0..self.rows[0].len()
    }

    /// What the first cell of a column says, if it is a header.
    pub(crate) fn hint(&self, column: usize) -> Option<Role> {
        Role::of_header(&self.rows[0][column])
    }

    /// How many cells of a column are among some folded values.
    pub(crate) fn among(&self, column: usize, values: &BTreeSet<String>) -> usize {
        self.rows.iter().filter(|row| !row[column].is_empty() && values.contains(&fold(&row[column]))).count()
    }

    pub(crate) fn wrong(&self, why: Message, help: Message) -> Error {
        Error::new(ErrorKind::Setting, self.path.display().to_string(), why).help(help)
    }

    /// Enters the columns that are not `used`. One that says of a row that it does not count is asked about.
    pub(crate) fn unused(&self, used: &[usize], has_header: bool, ledger: &mut Ledger) {
        let (file, rows) = (self.path.display().to_string(), &self.rows[usize::from(has_header)..]);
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
                    &file,
                    question,
                    [say!("If not, take the row out of the table. If it does, take the column out.")],
                );
            } else if documented(&header).is_none() {
                ledger.note(say!("{}: the column “{header}” is not used.", visible(&file)));
            }
        }
    }

    /// Who stands, where the files have these `chosen` values and these `places`, all folded.
    pub(crate) fn candidates(
        &self,
        chosen: &BTreeSet<String>,
        places: &BTreeSet<String>,
    ) -> Result<Vec<Candidate>, Error> {
        let layout = self.layout(chosen, places)?;
        let cell = |row: &[String], at: Option<usize>| at.map(|at| visible(&row[at])).filter(|cell| !cell.is_empty());
        // The row of a list may have its name under the party.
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
        // Two codes are two people, whatever they are called.
        let namesakes: Vec<bool> =
            all.iter().map(|one| all.iter().any(|other| one.name == other.name && rivals(one, other))).collect();
        for (one, _) in all.iter_mut().zip(namesakes).filter(|(_, is_namesake)| *is_namesake) {
            one.name = format!("{} ({})", one.name, one.code.as_deref().unwrap_or_default());
        }
        Ok(all)
    }

    /// The columns of a table of candidates. The files have the cells of one of them: the names, or codes for them.
    pub(crate) fn layout(&self, chosen: &BTreeSet<String>, places: &BTreeSet<String>) -> Result<Layout, Error> {
        let first = &self.rows[0];
        let is_named = |at: &usize| self.hint(*at) == Some(Role::Choice) || words::has(&first[*at], "name");
        let is_coded = |at: &usize| self.rows[1..].iter().all(|row| has_digit(&row[*at])) && self.rows.len() > 1;
        let is_code = |at: &usize| is_coded(at) || words::has(&first[*at], "row-number");
        let is_placed = |at: &usize| self.hint(*at).is_some_and(Role::is_place);
        let facts = FactColumns::of(self);
        // Votes for and against name nobody.
        let is_only = |at: &usize| self.only_name().is_some_and(|name| self.rows[self.rows.len() - 1][*at] == name);
        let key = self.columns().filter(|at| (self.among(*at, chosen) > 0 || is_only(at)) && !facts.all().contains(at));
        let key = key
            .max_by_key(|at| {
                (!is_placed(at), is_named(at) && !is_code(at), self.among(*at, chosen), is_code(at), Reverse(*at))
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
        // The places on the ballot paper are numbers too, but they do not come again.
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
        Ok(Layout { name, code, constituency, party: hinted(Role::Party), facts, has_header })
    }
}

/// Which columns of a table of candidates are used.
pub(crate) struct Layout {
    name: usize,
    code: Option<usize>,
    constituency: Option<usize>,
    party: Option<usize>,
    facts: FactColumns,
    pub has_header: bool,
}

impl Layout {
    /// All of them, that of the names first.
    pub(crate) fn columns(&self) -> Vec<usize> {
        [Some(self.name), self.code, self.constituency, self.party]
            .into_iter()
            .flatten()
            .chain(self.facts.all())
            .collect()
    }
}
