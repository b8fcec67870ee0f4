//! Describes how the input files were interpreted, for the user to review.

use std::collections::BTreeMap;

use saylau_ingest::Loaded;
use saylau_inspect::ask::{Argument, Remark};
use saylau_inspect::{Plan, ShownColumn, ShownRows};
use saylau_tally::finding::{self, Code, Severity};
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;
use saylau_words::Phrases;

use crate::{BallotPaper, Finding};

/// A description of how the input files were interpreted.
///
/// An unfamiliar file can be misread, so show this to the person responsible for the result.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    lines: Vec<Message>,
    summary: Vec<Message>,
    notes: Vec<Message>,
    columns: Vec<Column>,
    rows: BTreeMap<usize, ShownRows>,
    papers: Vec<BallotPaper>,
    /// Whether every contest has an explicit ballot paper, or `None` if the inputs are not ballots.
    is_closed: Option<bool>,
    loose_ends: Vec<Finding>,
    offers: Vec<Remark>,
    names_voters: bool,
}

/// A column of an input file.
#[derive(Clone, Debug)]
pub struct Column(ShownColumn);

impl Column {
    /// Returns the name of the file. If several files have the same columns, returns the first name or a range of
    /// names.
    pub fn file(&self) -> &str {
        &self.0.file
    }

    /// Returns the position of the column, starting at 1.
    pub fn position(&self) -> usize {
        self.0.position
    }

    /// Returns the column header.
    pub fn header(&self) -> &str {
        &self.0.header
    }

    /// Returns the role assigned to the column, as spelt in the `column` [option](crate::Election::option): for example
    /// `station`, `choice` or `votes`, or `none` if the column is unused.
    pub fn role(&self) -> &'static str {
        self.0.role_name()
    }

    /// Returns sample values from the column. In ballot files, ballot numbers, voters and unused columns have no
    /// samples.
    pub fn samples(&self) -> &[String] {
        &self.0.examples
    }

    /// Returns `true` if the role was guessed rather than stated.
    #[doc(hidden)]
    pub fn is_guessed(&self) -> bool {
        self.0.is_guessed
    }
}

impl Reading {
    #[doc(hidden)]
    pub fn of(plan: &Plan) -> Self {
        let phrase =
            |id, name, value| Message::in_each_language(|language| Phrases::of(language).say(id, &[(name, value)]));
        let copy = plan.draft.copy.iter().map(|(file, _)| phrase("init-copy", "file", file));
        let profile = plan.profile.iter().map(|name| phrase("init-profile", "profile", name));
        let privacy_note = say!(
            "The election folder shows how each person voted, so do not publish it. The result does not name any voter."
        );
        let counted = plan.count.as_ref().map(Self::from_loaded).unwrap_or_default();
        let unused = plan.reading.loose_ends.iter().cloned().map(Finding::loose_end);
        Self {
            lines: plan.reading.lines.clone(),
            summary: plan.reading.in_short(),
            notes: copy.chain(profile).chain(plan.names_voters.then_some(privacy_note)).collect(),
            columns: plan.reading.columns.iter().cloned().map(Column).collect(),
            rows: plan.reading.rows.clone(),
            is_closed: plan.is_closed.filter(|_| plan.count.is_ok()),
            loose_ends: counted.loose_ends.into_iter().chain(unused).collect(),
            offers: plan.reading.offers.clone(),
            names_voters: plan.names_voters,
            papers: counted.papers,
        }
    }

    /// Creates a reading with only the ballot papers and warnings of `loaded`. This is sufficient for a stored
    /// election, whose columns are defined in `election.toml`.
    pub(crate) fn from_loaded(Loaded { election, counts, findings, secrecy, .. }: &Loaded) -> Self {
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
        Self { papers, loose_ends, names_voters: secrecy.names_voters, ..Self::default() }
    }

    /// Returns the columns and their roles. Files that were already in the election folder are not included.
    pub fn columns(&self) -> &[Column] {
        &self.columns
    }

    /// Returns the rows of each table of totals, keyed by the index of the table's first column.
    #[doc(hidden)]
    pub fn rows(&self) -> &BTreeMap<usize, ShownRows> {
        &self.rows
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

    /// Returns the options that `finding` suggests. Always empty for a stored election, whose interpretation is fixed.
    #[doc(hidden)]
    pub fn offered_by(&self, finding: &Finding) -> &[Argument] {
        let text = finding.text(Language::English);
        self.offers
            .iter()
            .find(|remark| remark.text.get(Language::English) == text)
            .map_or(&[], |remark| &remark.options)
    }

    /// Returns `true` if the files identify who cast each ballot. If so, the election folder must not be published.
    pub fn names_voters(&self) -> bool {
        self.names_voters
    }

    /// Returns the description line by line, as `saylau tally` prints it.
    ///
    /// The lines contain names from the input files, so escape them before displaying them in a terminal or web page.
    pub fn lines(&self, language: Language) -> Vec<&str> {
        self.lines.iter().map(|line| line.get(language)).collect()
    }

    /// Returns a short summary of the reading, for display above a result.
    #[doc(hidden)]
    pub fn in_short(&self) -> &[Message] {
        &self.summary
    }

    /// Returns notes to show when the election folder is written: whether a copy of the figures is counted, which
    /// profile is used, and whether the files are private.
    #[doc(hidden)]
    pub fn notes(&self) -> &[Message] {
        &self.notes
    }

    /// Returns whether every contest has an explicit ballot paper, or `None` if the inputs are not ballots.
    #[doc(hidden)]
    pub fn is_closed(&self) -> Option<bool> {
        self.is_closed
    }
}
