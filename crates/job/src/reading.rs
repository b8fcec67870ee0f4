//! How the files were read, for a person to check.

use std::collections::BTreeMap;

use saylau_ingest::Loaded;
use saylau_inspect::ask::{Argument, Remark};
use saylau_inspect::{Plan, ShownColumn, ShownRows};
use saylau_tally::finding::{self, Code, Severity};
use saylau_tally::message::{Message, say};
use saylau_tally::text::Language;
use saylau_words::Phrases;

use crate::{BallotPaper, Finding};

/// What the files were taken for. An unfamiliar file can be misread, so show this to whoever answers for the result.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    lines: Vec<Message>,
    in_short: Vec<Message>,
    notes: Vec<Message>,
    columns: Vec<Column>,
    rows: BTreeMap<usize, ShownRows>,
    papers: Vec<BallotPaper>,
    /// Of ballots: whether a person gave every ballot paper.
    is_closed: Option<bool>,
    loose_ends: Vec<Finding>,
    offers: Vec<Remark>,
    names_voters: bool,
}

/// A column of a file.
#[derive(Clone, Debug)]
pub struct Column(ShownColumn);

impl Column {
    /// The file; of several with the same columns, the first or their range.
    pub fn file(&self) -> &str {
        &self.0.file
    }

    /// Its position, 1 for the first.
    pub fn position(&self) -> usize {
        self.0.position
    }

    /// Its header.
    pub fn header(&self) -> &str {
        &self.0.header
    }

    /// What it was taken for, as the [option](crate::Election::option) `column` calls it: `station`, `choice`, `votes`; `none` if it is not used.
    pub fn role(&self) -> &'static str {
        self.0.role_name()
    }

    /// Some of its values. Of ballots, there are none for numbers, voters and unused columns.
    pub fn samples(&self) -> &[String] {
        &self.0.examples
    }

    /// Whether nothing states its role.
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
        let private =
            say!("The election's folder says who voted how. It is not for publishing; the result names no voter.");
        let counted = plan.count.as_ref().map(Self::of_stored).unwrap_or_default();
        let unused = plan.reading.loose_ends.iter().cloned().map(Finding::loose_end);
        Self {
            lines: plan.reading.lines.clone(),
            in_short: plan.reading.in_short(),
            notes: copy.chain(profile).chain(plan.names_voters.then_some(private)).collect(),
            columns: plan.reading.columns.iter().cloned().map(Column).collect(),
            rows: plan.reading.rows.clone(),
            is_closed: plan.is_closed.filter(|_| plan.count.is_ok()),
            loose_ends: counted.loose_ends.into_iter().chain(unused).collect(),
            offers: plan.reading.offers.clone(),
            names_voters: plan.names_voters,
            papers: counted.papers,
        }
    }

    /// That of an election whose `election.toml` says what its columns are.
    pub(crate) fn of_stored(Loaded { election, counts, findings, .. }: &Loaded) -> Self {
        let mut papers = Vec::new();
        for (contest, count) in election.contests.iter().zip(counts) {
            let sums = count.sums().ok();
            papers.extend(contest.constituencies.iter().map(|one| BallotPaper::of(contest, one, sums.as_ref())));
        }
        let is_of_reading = |finding: &&finding::Finding| {
            finding.code == Code::ColumnsMayBeVotes
                || (finding.code == Code::ReadingAssumed && finding.severity == Severity::Warning)
        };
        let warnings: Vec<_> = findings.iter().filter(is_of_reading).cloned().collect();
        Self { papers, loose_ends: Finding::all(&warnings, &[], election), ..Self::default() }
    }

    /// The columns with their roles. There are none for the files that an election's folder had already.
    pub fn columns(&self) -> &[Column] {
        &self.columns
    }

    /// The rows of each table of totals, keyed by the index of its first column.
    #[doc(hidden)]
    pub fn rows(&self) -> &BTreeMap<usize, ShownRows> {
        &self.rows
    }

    /// The ballot paper of each contest in each constituency, with its votes.
    pub fn ballot_papers(&self) -> &[BallotPaper] {
        &self.papers
    }

    /// What the files have and the election does not use.
    pub fn loose_ends(&self) -> &[Finding] {
        &self.loose_ends
    }

    /// The options that one of its warnings or notes names. A stored election has none: its reading is settled.
    #[doc(hidden)]
    pub fn offered_by(&self, finding: &Finding) -> &[Argument] {
        let text = finding.text(Language::English);
        self.offers
            .iter()
            .find(|remark| remark.text.get(Language::English) == text)
            .map_or(&[], |remark| &remark.options)
    }

    /// Whether the files say who cast each ballot, so that the election's folder must not be published.
    pub fn names_voters(&self) -> bool {
        self.names_voters
    }

    /// The reading in words, a line each, as `saylau tally` prints it. Names in it come from the files: escape them for a terminal or a page.
    pub fn lines(&self, language: Language) -> Vec<&str> {
        self.lines.iter().map(|line| line.get(language)).collect()
    }

    /// The same in a few sentences, as they stand above a result.
    #[doc(hidden)]
    pub fn in_short(&self) -> &[Message] {
        &self.in_short
    }

    /// What is said of an election that is written: that it counts a copy, by which profile, and that its files are private.
    #[doc(hidden)]
    pub fn notes(&self) -> &[Message] {
        &self.notes
    }

    /// Of ballots: whether a person gave every ballot paper.
    #[doc(hidden)]
    pub fn is_closed(&self) -> Option<bool> {
        self.is_closed
    }
}
