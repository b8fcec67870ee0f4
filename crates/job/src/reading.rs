//! Describes how the input files were interpreted, for the user to review.

use saylau_i18n::message::{Message, msg};
use saylau_ingest::Loaded;
use saylau_ingest::import::{self, ColumnReading, Role, TableReading};
use saylau_tally::finding::{self, Code, Severity};
use saylau_tally::mapping::weight_decimals;
use saylau_tally::text::Language;

use crate::{BallotPaper, Finding, Plan};

/// A description of how the input files were interpreted.
///
/// Show this to the person responsible for the result.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    lines: Vec<Message>,
    summary: Vec<Message>,
    notes: Vec<Message>,
    columns: Vec<Column>,
    tables: Vec<TableReading>,
    papers: Vec<BallotPaper>,
    /// Whether every contest has an explicit ballot paper, or `None` if the inputs are not ballots.
    has_explicit_papers: Option<bool>,
    loose_ends: Vec<Finding>,
    names_voters: bool,
    weight_decimals: u8,
}

/// A column of an input file.
#[derive(Clone, Debug)]
pub struct Column {
    file: String,
    reading: ColumnReading,
}

impl Column {
    /// Returns the name of the file. If several files have the same columns, returns the first name or a range of
    /// names.
    pub fn file(&self) -> &str {
        &self.file
    }

    /// Returns the position of the column, starting at 1.
    pub fn position(&self) -> usize {
        self.reading.position
    }

    /// Returns the column header.
    pub fn header(&self) -> &str {
        &self.reading.header
    }

    /// Returns the role assigned to the column, as spelt in the `column` [option](crate::Election::option): for example
    /// `station`, `choice` or `votes`, or `none` if the column is unused.
    pub fn role(&self) -> &'static str {
        self.reading.role.map_or("none", Role::name)
    }

    /// Returns sample values from the column. In ballot files, ballot numbers, voters and unused columns have no
    /// samples.
    pub fn samples(&self) -> &[String] {
        &self.reading.samples
    }
}

impl From<&import::Reading> for Reading {
    fn from(reading: &import::Reading) -> Self {
        let mut columns = Vec::new();
        for table in &reading.tables {
            let file = match &table.files[..] {
                [first, .., last] => format!("{first} … {last}"),
                files => files.concat(),
            };
            columns.extend(table.columns.iter().map(|column| Column { file: file.clone(), reading: column.clone() }));
        }
        let unused = columns.iter().filter(|column| column.reading.is_unused());
        let note = |column: &Column| msg!("table-column-unused", file = column.file, header = column.header());
        Self {
            lines: reading.lines(),
            summary: reading.summary(),
            loose_ends: unused.map(note).map(Finding::loose_end).collect(),
            columns,
            tables: reading.tables.clone(),
            ..Self::default()
        }
    }
}

impl Reading {
    /// Creates a reading with only the ballot papers and warnings of `loaded`. This is sufficient for a stored
    /// election, whose columns are defined in `election.toml`.
    pub(crate) fn from_loaded(Loaded { election, counts, findings, secrecy, mappings, .. }: &Loaded) -> Self {
        let mut papers = Vec::new();
        for (contest, count) in election.contests.iter().zip(counts) {
            let sums = count.sums().ok();
            papers.extend(
                contest
                    .constituencies
                    .iter()
                    .map(|constituency| BallotPaper::new(contest, constituency, sums.as_ref())),
            );
        }
        let is_about_reading = |finding: &&finding::Finding| {
            finding.code == Code::ColumnsMayBeVotes
                || (finding.code == Code::ReadingAssumed && finding.severity == Severity::Warning)
        };
        let warnings: Vec<_> = findings.iter().filter(is_about_reading).cloned().collect();
        let loose_ends = Finding::collect_sorted(&warnings, &[], election);
        Self {
            papers,
            loose_ends,
            names_voters: secrecy.names_voters,
            weight_decimals: weight_decimals(mappings),
            ..Self::default()
        }
    }

    /// Returns the columns and their roles. Files that were already in the election folder are not included.
    pub fn columns(&self) -> &[Column] {
        &self.columns
    }

    /// Returns the tables with their first rows.
    pub fn tables(&self) -> &[TableReading] {
        &self.tables
    }

    /// Returns the ballot paper and votes for each contest in each constituency.
    pub fn ballot_papers(&self) -> &[BallotPaper] {
        &self.papers
    }

    /// Returns findings about data in the files that the election does not use, and warnings about assumptions made
    /// while reading them.
    pub fn loose_ends(&self) -> &[Finding] {
        &self.loose_ends
    }

    /// Returns `true` if the files identify who cast each ballot. If so, the election folder must not be published.
    pub fn names_voters(&self) -> bool {
        self.names_voters
    }

    /// Returns the decimal places of the weights. All votes are in units of the last of them.
    pub fn weight_decimals(&self) -> u8 {
        self.weight_decimals
    }

    /// Returns the description line by line, as `saylau tally` prints it.
    ///
    /// The lines contain names from the input files, so escape them before displaying them in a terminal or web page.
    pub fn lines(&self, language: Language) -> Vec<&str> {
        self.lines.iter().map(|line| line.get(language)).collect()
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Column {
    /// Returns `true` if the role was inferred rather than stated.
    pub fn is_guessed(&self) -> bool {
        self.reading.is_inferred
    }
}

/// Methods for the programs of this workspace.
#[doc(hidden)]
impl Reading {
    pub fn from_plan(plan: &Plan) -> Self {
        Self::from_parts(plan, &plan.reading, plan.count.as_ref().ok())
    }

    /// Creates the reading of `plan` from a description of its files and from its count.
    pub(crate) fn from_parts(plan: &Plan, described: &import::Reading, loaded: Option<&Loaded>) -> Self {
        let privacy_note = msg!("folder-reveals-voters");
        let counted = loaded.map_or_default(Self::from_loaded);
        let described = Self::from(described);
        Self {
            notes: plan.names_voters.then_some(privacy_note).into_iter().collect(),
            has_explicit_papers: loaded.and(plan.has_explicit_papers),
            loose_ends: counted.loose_ends.into_iter().chain(described.loose_ends).collect(),
            names_voters: plan.names_voters,
            papers: counted.papers,
            weight_decimals: counted.weight_decimals,
            ..described
        }
    }

    /// Returns a short summary of the reading, for display above a result.
    pub fn summary(&self) -> &[Message] {
        &self.summary
    }

    /// Returns notes to show when the election folder is written, such as that its files are private.
    pub fn notes(&self) -> &[Message] {
        &self.notes
    }

    /// Returns whether every contest has an explicit ballot paper, or `None` if the inputs are not ballots.
    pub fn has_explicit_papers(&self) -> Option<bool> {
        self.has_explicit_papers
    }
}
