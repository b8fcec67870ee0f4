//! How the files were read, for the user to review.

use std::collections::BTreeSet;

use rustc_hash::FxHashSet;
use saylau_i18n::message::{Message, msg};
use saylau_sources::form::Weight;
use saylau_sources::opening::OpenSettings;
use saylau_tally::count::Account;

use super::contests::Contest;
use super::paper::{Meaning, Paper};
use super::votes::{self, Vote};
use super::{Argument, Request, Role, agenda, group_by, joined, sources};
use crate::dictionary::words;
use crate::questions::listed;
use crate::questions::question::printable;
use crate::table::filter::RowFilter;
use crate::table::head::{parse_rows, sheet_name};
use crate::table::people;
use crate::table::{RowKind, Shape, Table, ballots};

/// How many distinct values of a column are shown.
const SAMPLES: usize = 3;
/// How many rows of a table are shown.
const ROWS: usize = 50;

/// How the files were read.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    /// One entry for each set of files with the same columns.
    pub tables: Vec<TableReading>,
    /// Further facts, such as which rows were left out or which profile was used.
    pub notes: Vec<Message>,
    /// The notes about what an option excluded or how weights count. The result repeats them.
    pub(crate) assumptions: Vec<Message>,
}

/// How files with the same columns were read.
#[derive(Clone, Debug, Default)]
pub struct TableReading {
    /// The files or sheets, as messages name them.
    pub files: Vec<String>,
    /// The sheet of the first file, if it is a workbook.
    pub sheet: Option<String>,
    /// All visible sheets of that workbook. Empty if an earlier entry has them.
    pub sheets: Vec<String>,
    /// The separator of cells.
    pub delimiter: u8,
    /// The encoding, unless it is UTF-8.
    pub encoding: Option<String>,
    /// The first and last line of the header, if there is one.
    pub header: Option<(u64, u64)>,
    /// What a row holds; `None` if that is a question.
    pub shape: Option<Shape>,
    /// Whether the rows shown are the columns of the file.
    pub is_turned: bool,
    /// Whether the files were given as those of the runoff.
    pub is_runoff: bool,
    /// The columns.
    pub columns: Vec<ColumnReading>,
    /// The first rows of the first file, and its last uncounted ones.
    pub rows: Vec<RowReading>,
    /// The questions, if the ballots have several, each in its own columns.
    pub questions: Vec<QuestionReading>,
}

/// One of several questions on a ballot.
#[derive(Clone, Debug)]
pub struct QuestionReading {
    /// The title, by which an option can name it.
    pub title: String,
    /// Whether its only answers are yes and no.
    pub is_motion: bool,
}

/// A column with its role.
#[derive(Clone, Debug)]
pub struct ColumnReading {
    /// The position, from 1.
    pub position: usize,
    /// The header; empty if there is none.
    pub header: String,
    /// The role, or `None` if the column is unused without having been declared so.
    pub role: Option<Role>,
    /// Whether the role comes from the dictionary or the figures, rather than from an option, a documented header or
    /// the ballot paper.
    pub is_inferred: bool,
    /// Whether `--skip` or `--only` selects rows by this column.
    pub is_filter: bool,
    /// The first distinct values. Empty if they may identify a voter.
    pub samples: Vec<String>,
}

impl ColumnReading {
    /// Returns `true` if the column has a header, but neither has a role nor selects rows.
    pub fn is_unused(&self) -> bool {
        self.role.is_none() && !self.is_filter && !self.header.is_empty()
    }
}

/// A row with its classification.
#[derive(Clone, Debug)]
pub struct RowReading {
    /// The line in its file.
    pub line: u64,
    /// `counted`, `total`, `note` or `left-out`.
    pub taken_for: &'static str,
    /// A cell for each column.
    pub cells: Vec<String>,
}

impl Reading {
    pub(crate) fn new(tables: &[Table], contests: &[Contest], request: &Request) -> Self {
        let mut reading = Self::default();
        let mut listed_files = BTreeSet::new();
        let layouts = group_by(tables, |&table| {
            (table.shape, table.is_runoff, &table.headers[..table.width()], &table.roles[..table.width()])
        });
        for tables in layouts {
            let (head, mut new) = (&tables[0].head, TableReading::new(tables[0]));
            new.questions = questions(tables[0], request);
            for (index, column) in new.columns.iter_mut().enumerate() {
                column.is_filter = selects_rows(tables[0], index, request);
            }
            new.files = tables.into_iter().map(Table::name).collect();
            if listed_files.insert(&*head.path) {
                new.sheets = head.path.sheet_names(&OpenSettings { sheet: None, ..head.opening.clone() });
            }
            reading.tables.push(new);
        }
        for filter in &request.reading.filters {
            let names_people = tables.iter().any(|table| {
                table.filters.iter().any(|(column, own)| own == filter && people::may_name_people(table, *column, own))
            });
            let shown =
                if names_people { RowFilter { value: "…".to_owned(), ..filter.clone() } } else { filter.clone() };
            reading.assumptions.push(msg!("rows-skipped", option = shown.option()));
        }
        reading.assumptions.extend(describe_weights(tables, request));
        reading.notes.clone_from(&reading.assumptions);
        let parts = contests
            .iter()
            .flat_map(|contest| &contest.parts)
            .filter(|part| part.contains_ballots() && !part.is_spoilt);
        let blank: Vec<&str> = parts
            .flat_map(|part| part.labels_for(Meaning::Account(Account::Blank)))
            .map(String::as_str)
            .filter(|label| !words::is(label, "abstention"))
            .collect();
        reading.notes.extend((!blank.is_empty()).then(|| msg!("counted-as-blank", values = listed(blank))));
        reading
    }

    /// Returns the reading without the cells that it quotes, since even the first of a column shows a vote. Unless it
    /// `names_files`, their names are left out too.
    #[must_use]
    pub fn without_cells(&self, names_files: bool) -> Self {
        let mut reading = self.clone();
        for table in &mut reading.tables {
            table.rows.clear();
            for column in table.columns.iter_mut().filter(|column| !column.samples.is_empty()) {
                column.samples = vec!["…".to_owned()];
            }
            if !names_files {
                (table.files, table.sheet, table.sheets) = (vec!["…".to_owned()], None, Vec::new());
            }
        }
        if self.tables.iter().any(|table| table.shape == Some(Shape::Ballots)) {
            reading.notes.clone_from(&self.assumptions);
        }
        reading
    }

    /// Returns the whole reading: each column with its role and samples, the options that state it, and the notes.
    pub fn lines(&self) -> Vec<Message> {
        let table = |table: &TableReading| {
            let file = match &table.files[..] {
                [first, _, .., last] => format!("{first} … {last} ({})", table.files.len()),
                files => files.join(", "),
            };
            let heading = match table.shape {
                _ if table.is_turned => msg!("inspect-place-columns", file),
                Some(Shape::Ballots) => msg!("inspect-ballot-rows", file),
                Some(Shape::Long) => msg!("inspect-choice-rows", file),
                Some(Shape::Wide) => msg!("inspect-place-rows", file),
                None => msg!("inspect-columns", file),
            };
            let options = (table.shape.is_some() && !table.is_turned)
                .then(|| msg!("inspect-as-options", options = Argument::typed(&table.options())));
            [heading].into_iter().chain(table.column_lines()).chain(options).collect::<Vec<_>>()
        };
        self.tables.iter().flat_map(table).chain(self.notes.iter().cloned()).map(|line| printable(&line)).collect()
    }

    /// Returns the short form: the inferred columns, the unused ones, and the notes.
    pub fn summary(&self) -> Vec<Message> {
        let (mut lines, mut seen) = (Vec::new(), FxHashSet::default());
        for table in &self.tables {
            let inferred: Vec<&ColumnReading> = table.columns.iter().filter(|column| column.is_inferred).collect();
            let role = |columns: &[&ColumnReading]| {
                let name = |column: &&ColumnReading| {
                    if column.header.is_empty() { column.position.to_string() } else { column.header.clone() }
                };
                let names: Vec<String> = columns.iter().map(name).collect();
                msg!(
                    "with-parentheses",
                    text = listed(names.iter().map(String::as_str)),
                    detail = columns[0].role.map_or("", Role::name)
                )
            };
            let inferred = inferred.chunk_by(|left, right| left.role == right.role).map(role).collect::<Vec<_>>();
            let unused: Vec<&str> =
                table.columns.iter().filter(|column| column.is_unused()).map(|column| column.header.as_str()).collect();
            let own = [
                (!inferred.is_empty()).then(|| msg!("inspect-detected-columns", columns = joined(inferred, "; "))),
                (!unused.is_empty()).then(|| msg!("inspect-unused-columns", columns = listed(unused))),
            ];
            lines.extend(own.into_iter().flatten().filter(|line| seen.insert(line.to_string())));
        }
        lines.iter().chain(&self.notes).map(printable).collect()
    }
}

/// Returns `true` if the user selects rows by `column`. The filters that drop the lines below a table do not count.
fn selects_rows(table: &Table, column: usize, request: &Request) -> bool {
    table.filters.iter().any(|(own, filter)| *own == column && request.reading.filters.contains(filter))
        || table.skipped.iter().any(|(own, _)| *own == column)
}

fn questions(table: &Table, request: &Request) -> Vec<QuestionReading> {
    let has_own_columns = table.contains_ballots() && !table.has(Role::Contest) && !table.is_runoff;
    let votes = if has_own_columns { votes::find(table, request, &Paper::new(request)) } else { Vec::new() };
    let question = |vote: Vote| QuestionReading {
        is_motion: agenda::are_answers(vote.labels.iter().map(String::as_str)),
        title: vote.title,
    };
    votes.into_iter().filter(|vote| !vote.is_only && !vote.title.is_empty()).map(question).collect()
}

/// Describes the weights, if there are any, and their unit in tables.
fn describe_weights(tables: &[Table], request: &Request) -> Option<Message> {
    let decimals = sources::weight_decimals(tables, request)?;
    let weighted = tables.iter().filter_map(|table| Some((table, ballots::weight(table)?)));
    let (table, weight) = weighted.max_by_key(|(_, weight)| weight.decimals)?;
    let (name, values) = (table.headers[weight.column.0].as_str(), table.filled(weight.column.0));
    let example = values.iter().map(|value| value.text.as_ref()).max_by_key(|cell| cell.len())?;
    let units = Weight { decimals, ..weight }.of(example)?.to_string();
    Some(if decimals == 0 { msg!("weights-whole", name) } else { msg!("weights-applied", name, example, units) })
}

impl TableReading {
    pub(crate) fn new(table: &Table) -> Self {
        let head = &table.head;
        let column = |column: usize| {
            let role = table.roles[column];
            // On ballots, a value that few rows share may tell who voted how.
            let is_private = matches!(role, Some(Role::Voter | Role::Ballot))
                || table.reduced.contains_key(&column)
                || (table.contains_ballots()
                    && role.is_none_or(|role| matches!(role, Role::None | Role::Time))
                    && table.has(Role::Voter));
            let values = table.values(column).into_iter().filter(|value| !value.text.is_empty() && !is_private);
            ColumnReading {
                position: column + 1,
                header: table.headers[column].clone(),
                role,
                is_inferred: table.is_inferred[column],
                is_filter: false,
                samples: values.take(SAMPLES).map(|value| value.text.into_owned()).collect(),
            }
        };
        let row = |row: usize| RowReading {
            line: table.rows.lines.at(row),
            taken_for: match table.kinds[row] {
                RowKind::Counted => "counted",
                RowKind::Total => "total",
                RowKind::Note => "note",
                RowKind::LeftOut => "left-out",
            },
            cells: table.row_cells(row),
        };
        let uncounted = (ROWS..table.rows.lines.len()).filter(|row| table.kinds[*row] != RowKind::Counted);
        let sampled = parse_rows(&head.text, head.opening.delimiter).filter(|row| row.line >= head.data.0);
        let rows = match table.rows.lines.len() {
            0 => sampled
                .take(ROWS)
                .map(|row| RowReading { line: row.line, taken_for: "counted", cells: row.cells })
                .collect(),
            rows => (0..rows.min(ROWS)).chain(uncounted.take(ROWS)).map(row).collect(),
        };
        Self {
            files: vec![head.name.clone()],
            sheet: sheet_name(head.read_as.as_ref()).map(str::to_owned),
            sheets: Vec::new(),
            delimiter: head.opening.delimiter,
            encoding: head.read_as.as_ref().and_then(|read_as| read_as.encoding.clone()),
            header: head.header_lines(),
            shape: table.shape,
            is_turned: table.is_turned,
            is_runoff: table.is_runoff,
            columns: (0..table.width()).map(column).collect(),
            rows,
            questions: Vec::new(),
        }
    }

    /// Returns a line for each column, with its position, header, role and samples.
    pub(crate) fn column_lines(&self) -> Vec<Message> {
        let is_ambiguous = |text: &str| {
            self.columns
                .iter()
                .any(|other| other.header != text && other.header.chars().take(29).eq(text.chars().take(29)))
        };
        let short = |text: &str| {
            if text.chars().count() > 30 && !is_ambiguous(text) {
                text.chars().take(29).chain(['…']).collect()
            } else {
                text.to_owned()
            }
        };
        let role = |column: &ColumnReading| column.role.map_or("-", Role::name);
        let widest = |text: &dyn Fn(&ColumnReading) -> String| {
            self.columns.iter().map(|column| text(column).chars().count()).max().unwrap_or(0)
        };
        let (headers, roles) = (widest(&|column| short(&column.header)), widest(&|column| role(column).to_owned()));
        let line = |column: &ColumnReading| {
            let samples = column.samples.iter().map(|sample| short(sample)).collect::<Vec<_>>().join("; ");
            let line = format!(
                "{:>4}  {:headers$}  {:roles$}  {samples}",
                column.position,
                short(&column.header),
                role(column)
            );
            Message::same(line.trim_end())
        };
        self.columns.iter().map(line).collect()
    }

    /// Returns the `--column` options that state the roles.
    fn options(&self) -> Vec<Argument> {
        let role = |column: &ColumnReading| column.role.unwrap_or(Role::None);
        let range = |run: &&[ColumnReading]| {
            let (first, last) = (run[0].position, run[run.len() - 1].position);
            let is_header = self.columns.iter().any(|column| column.header == first.to_string());
            if first == last && !is_header { first.to_string() } else { format!("{first}-{last}") }
        };
        let option = |runs: Vec<&[ColumnReading]>| {
            let ranges: Vec<String> = runs.iter().map(range).collect();
            Argument::new("column", format_args!("{}={}", role(&runs[0][0]).name(), ranges.join(",")))
        };
        let runs = self.columns.chunk_by(|left, right| role(left) == role(right));
        group_by(runs, |run| role(&run[0])).into_iter().map(option).collect()
    }
}
