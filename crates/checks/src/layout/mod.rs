//! Checks, whichever reader took them, that rows are ballots and that each vote has all of its columns.

mod columns;
mod motions;
mod order;
mod parts;
mod titles;
mod totals;
mod weights;

use std::borrow::Cow;
use std::collections::BTreeSet;

use saylau_cvr::ballot::folded;
use saylau_cvr::describe::FileContest;
use saylau_draft::ask::{Doubt, DraftError, Ledger};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::source::{self, Head};
use saylau_draft::words::choices::names_the_choice;
use saylau_draft::words::is_marked;
use saylau_guess::open::long::LongFile;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::{Election, Part};
use saylau_guess::propose::sample::questions::UNTITLED;
use saylau_guess::propose::totals::TableReading;
use saylau_sheets::opening::Wanted;
use saylau_statement::compile::ColumnSource;

/// A column with more different cells is not compared with others.
const MAX_VALUES: usize = 30;
/// This many rows, spread over the sample, show how its columns are filled.
const MAX_ROWS: usize = 1000;
/// A wider table was written by a voting system.
const MAX_COLUMNS: usize = 100;

/// Rows that are read as ballots.
pub struct Layout<'l> {
    file: String,
    headers: &'l [String],
    rows: Cow<'l, [Vec<String>]>,
    /// Their only file, if it has more rows.
    long: Option<LongFile<'l>>,
    /// The number of files that the rows come from.
    files: usize,
    /// The columns of each vote.
    votes: Vec<Vec<usize>>,
    /// The number of contests. The rows of several may share their columns.
    contests: usize,
    /// The columns that an option names, and that of the weights.
    settled: BTreeSet<usize>,
    /// That of the weights, and whether an option names it.
    weight: Option<(usize, bool)>,
    names_voters: bool,
    /// The columns that a reader took for votes, and that are left out for having no yes or no.
    not_motions: Vec<usize>,
}

impl<'l> Layout<'l> {
    pub fn of_ballots(all: &'l [BallotSet], at: usize, election: &Election, request: &Request) -> Option<Self> {
        let read @ BallotSet { files, table, .. } =
            Some(&all[at]).filter(|read| request.choices.decides() && !read.is_from_system())?;
        let parts = election.contests.iter().map(|contest| contest.parts.iter().filter(|part| part.table == at));
        let (mut rows, mut sampled) = (Cow::from(&files.rows), files.paths.len());
        let votes = match (&files.form, &read.survey) {
            (Some(guess), Some(survey)) => {
                let is_counted = |title: &str| !survey.not_motions.iter().any(|contest| is_titled(contest, title));
                let counted = guess.form.questions.iter().filter(|question| is_counted(&question.title));
                counted.map(|question| question.positions().collect()).collect()
            }
            (None, Some(survey)) => {
                let head = Head::open(&files.paths[0], &source::wanted("", &request.look).ok()?).ok()??;
                (head.headers.len() == files.headers.len()).then_some(())?;
                (rows, sampled) = (head.sample().ok()?.0.into(), 1);
                let columns = |contest: &FileContest| {
                    let marks =
                        || (0..table.file()).filter(|at| contest.choices.contains(&files.headers[*at])).collect();
                    files.headers.iter().position(|header| is_titled(contest, header)).map_or_else(marks, |at| vec![at])
                };
                survey.export.contests.iter().map(columns).collect()
            }
            (_, None) => {
                let columns = |part: &Part| match &table.columns[part.choice].at {
                    ColumnSource::Marks(all) => all.clone(),
                    _ => Vec::from_iter(Some(part.choice).filter(|at| *at < table.file())),
                };
                parts.map(|own| own.flat_map(columns).collect()).collect()
            }
        };
        let told = (0..table.file()).filter(|at| files.told[*at].is_some());
        let settled = told.chain(files.voters.weight.map(|weight| weight.column.0)).collect();
        let not_motions = read
            .survey
            .iter()
            .flat_map(|survey| &survey.not_motions)
            .filter_map(|contest| files.headers.iter().position(|header| is_titled(contest, header)))
            .collect();
        let long = match (&files.paths[..], &files.dialects[..]) {
            ([path], [dialect]) if !files.is_whole => {
                let wanted = Wanted { sheet: dialect.sheet.clone(), ..source::wanted("", &request.look).ok()? };
                Some(LongFile { path, dialect, wanted })
            }
            _ => None,
        };
        Some(Self {
            not_motions,
            file: files.display_name.clone(),
            headers: &files.headers,
            rows,
            long,
            names_voters: !files.voters.columns.is_empty(),
            files: sampled,
            votes,
            contests: election.contests.len(),
            settled,
            weight: files.voters.weight.map(|weight| (weight.column.0, files.told[weight.column.0].is_some())),
        })
    }

    pub fn of_table(TableReading { open, table, reading, .. }: &'l TableReading) -> Option<Self> {
        let row = |row| table.columns.iter().map(|column| column.text(row).to_owned()).collect();
        (reading.facts.ballots && open.headers.len() == table.columns.len()).then(|| Self {
            not_motions: Vec::new(),
            file: open.called(),
            headers: &open.headers,
            rows: (0..table.rows()).step_by(1 + table.rows() / MAX_ROWS).map(row).collect(),
            long: None,
            names_voters: false,
            files: open.files.len(),
            votes: vec![reading.roles.choices.clone()],
            contests: reading.contests.len(),
            settled: (0..table.columns.len()).filter(|at| !open.is_unassigned(*at)).collect(),
            weight: None,
        })
    }

    /// A question comes alone, since any other would rest on the doubted reading.
    pub fn check(&self, request: &Request, ledger: &mut Ledger) -> Result<(), DraftError> {
        let choices = &request.choices;
        if !choices.decides() || choices.counts_rounds() || self.headers.len() > MAX_COLUMNS {
            return Ok(());
        }
        self.check_totals(choices, ledger)?;
        self.check_titles(request, ledger)?;
        self.check_parts(choices, ledger)?;
        self.check_further_votes(choices, ledger)?;
        self.check_marks(choices, ledger)?;
        if choices.kind == DraftKind::Custom {
            self.check_rulings(ledger);
            self.check_lone_titles(ledger);
            match self.weight {
                None => self.check_weights(request, ledger),
                Some((at, is_told)) => {
                    self.check_shared_weights(at, request, ledger);
                    if !is_told {
                        self.check_rival_weights(at, ledger);
                    }
                }
            }
        }
        if choices.kind == DraftKind::Custom && request.hints.candidates.is_none() {
            self.check_descriptions(ledger);
        }
        self.check_order(request, ledger);
        self.check_tests(request, ledger);
        self.check_uncounted(choices, ledger);
        self.check_uncounted_marks(ledger);
        self.check_same_names(ledger);
        self.check_memberships(ledger);
        self.check_negations(choices, ledger);
        self.check_beside_motions(request, ledger);
        Ok(())
    }

    /// Records a warning, or fails with the question.
    fn report(&self, doubt: Doubt, ledger: &mut Ledger) -> Result<(), DraftError> {
        if doubt.is_question() {
            return Err(DraftError::ask(doubt.check, self.file.clone(), doubt.question, doubt.answers));
        }
        ledger.report(&self.file, doubt);
        Ok(())
    }

    fn sample(&self) -> impl Iterator<Item = &Vec<String>> {
        self.rows.iter().step_by(1 + self.rows.len() / MAX_ROWS)
    }

    fn cells(&self, at: usize) -> impl Iterator<Item = &str> {
        self.sample().map(move |row| row[at].as_str())
    }

    /// What a `row` has chosen in the vote of these `columns`: its cell, or the header of each mark.
    fn choices<'r>(&'r self, columns: &'r [usize], row: &'r [String]) -> impl Iterator<Item = &'r str> {
        columns.iter().filter_map(move |at| match is_marked(&row[*at]).filter(|_| columns.len() > 1) {
            Some(is_marked) => is_marked.then_some(self.headers[*at].as_str()),
            None => Some(row[*at].as_str()),
        })
    }

    fn is_counted(&self, at: usize) -> bool {
        self.votes.iter().any(|columns| columns.contains(&at))
    }

    /// The different cells of a column, if they are few.
    fn values(&self, at: usize) -> Option<BTreeSet<&str>> {
        let mut all = BTreeSet::new();
        self.cells(at).all(|cell| cell.is_empty() || !all.insert(cell) || all.len() <= MAX_VALUES).then_some(all)
    }

    /// The columns that are each a vote.
    fn single_votes(&self) -> impl Iterator<Item = usize> {
        self.votes.iter().filter(|own| own.len() == 1).map(|own| own[0])
    }
}

/// Whether a reader has made this `contest` of the column under a `heading`.
pub fn is_titled(contest: &FileContest, heading: &str) -> bool {
    folded(heading) == contest.name || (contest.name == UNTITLED && names_the_choice(heading))
}
