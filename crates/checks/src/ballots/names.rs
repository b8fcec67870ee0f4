//! Hands the names on ballots to their checks.

use std::collections::{BTreeMap, BTreeSet};

use saylau_cvr::ballot::folded;
use saylau_draft::ask::common::{counted_as_blank, is_not_counted, no_votes, skip_rows};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger};
use saylau_draft::law::{Law, Tally};
use saylau_draft::request::filters::filter_option;
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::words::choices::{is_written_as_name, may_be_nominee, role};
use saylau_draft::words::near::meant_by;
use saylau_draft::words::{answer, is_all, range, suggested_role};
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::{Contest, Part, Vote};
use saylau_guess::propose::ballots::names::{Meaning, count_values, never_meet};
use saylau_guess::propose::sample::FileSet;
use saylau_guess::propose::sample::questions::heads_vote;
use saylau_guess::propose::{BallotContext, Stop};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::Question;
use saylau_statement::compile::ColumnSource;
use saylau_tally::message::say;

use crate::ballots::copies::without_file;
use crate::names::{Names, Origin, Rows};
use crate::strays::taken_for_heading;

/// The ballots of one contest.
pub struct ContestBallots<'c> {
    pub contest: &'c Contest,
    pub all: &'c [BallotSet],
    pub grouped: Option<&'c Grouped>,
    pub asking: &'c BallotContext<'c>,
}

pub fn contest_law<'l>(contest: &Contest, request: &'l Request, asking: &BallotContext) -> Law<'l> {
    Law::new(request, contest.vote == Vote::List || asking.elects_lists(), contest.follows.is_some())
}

/// The figures of each of its ballot papers.
pub(crate) fn tallies<'c>(contest: &'c Contest, law: &'c Law) -> impl Iterator<Item = Tally<'c>> {
    contest
        .names
        .votes
        .iter()
        .map(|(votes, invalid)| Tally::new(votes.iter().map(|(name, votes)| (name.as_str(), *votes)), *invalid, law))
}

impl ContestBallots<'_> {
    pub fn check_names(&self, request: &Request, ledger: &mut Ledger) -> Result<(), Stop> {
        let Self { contest, asking, .. } = *self;
        let (found, law) = (&contest.names, contest_law(contest, request, asking));
        let mut ballots: BTreeMap<&String, u64> = BTreeMap::new();
        found
            .votes
            .iter()
            .flat_map(|(names, _)| names)
            .for_each(|(name, votes)| *ballots.entry(name).or_default() += votes);

        let origin = if contest.in_file.is_some() { Origin::Form } else { Origin::Ballots };
        let mut names = Names::new(asking.file.clone(), tallies(contest, &law).collect(), origin, self, &law);
        let allowed: Vec<&str> = found.allowed.iter().flatten().map(String::as_str).collect();
        let known = BTreeSet::from_iter(&allowed);
        let is_off_the_paper = || {
            found.allowed.is_some()
                && !asking.choices.answers()
                && contest.follows.is_none()
                && !ballots.is_empty()
                && ballots.keys().all(|name| !known.contains(&name.as_str()))
                && ballots.keys().all(|name| meant_by(name, &allowed).is_empty())
        };
        if let Some((header, option)) = self.one_of_several_votes().filter(|_| is_off_the_paper()) {
            let question = say!("Nobody under “{header}” is in the list of candidates. Is it a vote of this election?");
            let ways = [
                Answer::new([option], say!("no, leave it out")),
                Answer::advice(say!("If so, add its candidates to the list.")),
            ];
            ledger.ask_about_name(Check::UnlistedName, header, asking.file.clone(), question, ways);
            return Ok(());
        }
        names.are_typed = contest.parts.iter().any(|part| !self.all[part.table].is_from_system());
        if contest.is_closed && !allowed.is_empty() {
            names.ask_about_lists(&allowed, ledger);
        }
        for (name, votes) in &ballots {
            let why = match () {
                () if origin == Origin::Form
                    && role(name) == Some("write-in")
                    && (found.allowed.is_none() || *votes == 0) =>
                {
                    continue;
                }
                () if asking.choices.answers() && answer(name).is_none() => say!("it is neither yes nor no"),
                () if asking.choices.answers() || found.allowed.is_none() || known.contains(&name.as_str()) => continue,
                () if contest.follows.is_some() => say!("it did not stand in the first round"),
                () => say!("it is not in the list of candidates"),
            };
            names.ask_about_unlisted(name, &why, &allowed, ledger);
        }
        // Headers of marks are a ballot paper, but each file may spell it differently.
        let has_several_papers = || {
            found.allowed.is_none()
                && names.are_typed
                && contest.parts.iter().any(|part| self.names_of(part) != self.names_of(&contest.parts[0]))
        };
        if !contest.is_closed || has_several_papers() {
            names.firsts =
                contest.in_file.as_ref().filter(|contest| contest.ranked).map(|_| self.with_first_preferences());
            names.coded = found.coded.iter().map(String::as_str).collect();
            names.check(ledger);
            self.warn_of_header(&names, ledger);
        }
        self.warn_of_absentees(ledger);
        self.warn_of_spoilt_names(&law, ledger);
        self.check_stray_quotes(ledger)?;
        // With a ballot paper, the other contests are searched for unknown names too.
        if found.allowed.is_some() { Ok(()) } else { Ok(ledger.ensure_all_listed()?) }
    }

    /// Warns of a word for spoilt ballots that would be elected or reach the runoff as a name.
    fn warn_of_spoilt_names(&self, law: &Law, ledger: &mut Ledger) {
        let Self { contest, all, asking, .. } = *self;
        let is_doubtful = |word: &str| may_be_nominee(word) && !asking.hints.is_invalid(word);
        let has_doubtful = |part: &&Part| {
            let column = &all[part.table].table.columns[part.choice];
            column.values.iter().zip(&column.spoilt).any(|(word, spoilt)| spoilt.is_some() && is_doubtful(word))
        };
        let is_open = asking.choices.decides() && !asking.choices.answers() && asking.hints.candidates.is_none();
        let mut words: BTreeMap<&str, BTreeMap<&str, u64>> = BTreeMap::new();
        for part in contest.parts.iter().filter(|_| is_open).filter(has_doubtful) {
            for ((word, area), found) in count_values(part, all) {
                if found.spoilt.is_some() && is_doubtful(word) {
                    let area = if contest.papers.len() > 1 { area } else { "" };
                    *words.entry(area).or_default().entry(word).or_default() += found.ballots;
                }
            }
        }
        for (paper, tally) in contest.papers.iter().zip(tallies(contest, law)) {
            let area = if contest.papers.len() > 1 { paper.constituency.as_str() } else { "" };
            for (word, own) in words.get(area).into_iter().flatten() {
                if tally.advances(word, *own, true) {
                    ledger.warn(
                        Check::NameNotCounted,
                        is_not_counted(word, Some(&tally.names[..]).filter(|_| contest.papers.len() == 1)),
                    );
                }
            }
        }
    }

    fn names_of(&self, part: &Part) -> BTreeSet<&String> {
        self.all[part.table].table.columns[part.choice].values.iter().collect()
    }

    /// The unknown word above a bare list may be a name that one voter wrote in.
    fn warn_of_header(&self, names: &Names, ledger: &mut Ledger) {
        for files in self.contest.parts.iter().map(|part| &self.all[part.table].files) {
            if let ([header], None) = (&files.headers[..], files.told[0])
                && self.asking.choices.decides()
                && is_written_as_name(header)
                && !heads_vote(header)
                && suggested_role(header).is_none()
                && !is_all(header, "person")
                && names.depends_on_vote_for(header)
            {
                ledger.remark(Check::HeaderOrData, taken_for_heading(header));
            }
        }
    }

    /// Where ballots name no voter, `absent` may be said of the voter or of the mark.
    fn warn_of_absentees(&self, ledger: &mut Ledger) {
        let Self { contest, all, asking, .. } = *self;
        for part in contest.parts.iter().filter(|_| asking.choices.decides()) {
            let (headers, choice) = (&all[part.table].files.headers, &all[part.table].table.columns[part.choice]);
            let ColumnSource::Cell(at) = choice.at else { continue };
            for (cell, _) in contest.meanings.iter().filter(|(_, meaning)| matches!(meaning, Meaning::Spoilt(_))) {
                if is_all(cell, "absent") && !asking.hints.invalid.contains(cell) && choice.values.contains(cell) {
                    let option = filter_option(headers, at, cell, RowFilter::skip);
                    ledger.remark(Check::BlankBallots, counted_as_blank(cell, option));
                }
            }
        }
    }

    /// The title of this contest and the option that leaves it out, if other questions or tables have further ones.
    fn one_of_several_votes(&self) -> Option<(&str, Argument)> {
        let files = &self.all[self.contest.parts.first()?.table].files;
        let (questions, name) = (&files.form.as_ref()?.form.questions, &self.contest.in_file.as_ref()?.name);
        let own = questions.iter().find(|question| folded(&question.title) == *name)?;
        let option = if questions.len() > 1 {
            Argument::column("none", range(&own.positions().collect::<Vec<_>>()))
        } else {
            let is_one_of_several = self.all.len() > 1 && files.paths.len() == 1;
            is_one_of_several.then(|| without_file(files, 0))??.arguments.pop()?
        };
        Some((&own.title, option))
    }

    /// Fails on an unknown name that spans several rows. No option may turn them into a name or a spoilt ballot.
    fn check_stray_quotes(&self, ledger: &Ledger) -> Result<(), Stop> {
        let has_rows = |cell: &str| cell.lines().skip(1).any(|line| line.contains([',', ';', '\t', '|']));
        let mut cells = self.contest.meanings.iter().filter(|(cell, _)| ledger.has_unknown_names() && has_rows(cell));
        let Some((cell, Meaning::Name(name))) = cells.next() else { return Ok(()) };
        let question = say!(
            "A quote in this row makes one cell of {count} lines. Is it a stray one?",
            count = cell.lines().count()
        );
        let way = Answer::advice(say!("If so, remove it from the file. Otherwise put the name on one line."));
        Err(DraftError::ask(
            Check::StrayQuote,
            self.location(name).unwrap_or_else(|| self.asking.file.clone()),
            question,
            [way],
        )
        .into())
    }

    /// The names that are the first preference on at least one ballot.
    fn with_first_preferences(&self) -> BTreeSet<&str> {
        let cells = self.contest.parts.iter().flat_map(|part| {
            let table = &self.all[part.table].table;
            let choice = &table.columns[part.choice];
            part.groups().filter(|group| table.votes[*group] > 0).map(|group| &choice.values[choice.code(group)])
        });
        let name = |cell: &String| {
            if let Some(Meaning::Name(name)) = self.contest.meanings.get(cell) { Some(name.as_str()) } else { None }
        };
        cells.filter_map(name).collect()
    }
}

impl Rows for ContestBallots<'_> {
    fn never_meet(&self, one: &str, other: &str) -> bool {
        never_meet(&self.contest.parts, &self.contest.meanings, self.all, one, other)
    }

    fn leave_out(&self, name: &str) -> Option<Answer> {
        let mut options = BTreeSet::new();
        for part in &self.contest.parts {
            let read = &self.all[part.table];
            let choice = &read.table.columns[part.choice];
            if let Some(at) = column_of_candidate(read, name, self.contest) {
                return Some(no_votes(Argument::column("none", at + 1)));
            }
            let is_it =
                |cell: &&str| matches!(self.contest.meanings.get(*cell), Some(Meaning::Name(own)) if own == name);
            for value in part.values(choice).filter(is_it) {
                let cells = match choice.at {
                    ColumnSource::Cell(at) => vec![(at, value)],
                    _ => cells_of_form(&read.files, &self.contest.in_file.as_ref()?.name, value)?,
                };
                options.extend(
                    cells.into_iter().map(|(at, cell)| filter_option(&read.files.headers, at, cell, RowFilter::skip)),
                );
            }
        }
        (!options.is_empty()).then(|| skip_rows(options))
    }

    fn location(&self, name: &str) -> Option<String> {
        let (grouped, groups) = self.grouped.map(|grouped| (grouped, &grouped.groups))?;
        let index = self.contest.parts.iter().find_map(|part| {
            let table = &self.all[part.table].table;
            let choice = &table.columns[part.choice];
            let is_it = |group: &usize| matches!(self.contest.meanings.get(&choice.values[choice.code(*group)]), Some(Meaning::Name(own)) if own == name);
            Some(*table.indexes.get(part.groups().find(is_it)?)? as usize)
        })?;
        let wanted: Vec<bool> = (0..groups.len()).map(|other| other == index).collect();
        let row = groups.pick(&wanted, &vec![None; groups.len()]).ok()?.into_iter().next()?;
        Some(format!("{}:{}", grouped.files[row.input].path.display(), row.line))
    }
}

/// The column of marks, ranks or scores that is headed by a name.
fn column_of_candidate(read: &BallotSet, name: &str, contest: &Contest) -> Option<usize> {
    let is_meant = |question: &&Question| contest.in_file.as_ref().is_none_or(|own| is_of(question, &own.name));
    let questions = read.files.form.iter().flat_map(|guess| &guess.form.questions).filter(is_meant);
    let of_forms = questions.flat_map(|question| question.candidates.iter().zip(question.positions()));
    let marks = read.table.columns.iter().filter_map(|column| match &column.at {
        ColumnSource::Marks(columns) => Some(column.values.iter().zip(columns.iter().copied())),
        _ => None,
    });
    of_forms.chain(marks.flatten()).find_map(|(own, at)| (own == name).then_some(at))
}

fn is_of(question: &Question, contest: &str) -> bool {
    question.contest.is_some() || folded(&question.title) == contest
}

/// The cells of a form, each with its column, in which the question of this `contest` has a `name`.
fn cells_of_form<'f>(files: &'f FileSet, contest: &str, name: &'f str) -> Option<Vec<(usize, &'f str)>> {
    let is_meant = |question: &&Question| !question.holds.is_by_candidate() && is_of(question, contest);
    let question = files.form.as_ref()?.form.questions.iter().find(is_meant)?;
    let cells = files.rows.iter().flat_map(|row| question.columns.iter().map(|at| (at.0, row[at.0].as_str())));
    let found: Vec<_> = cells.filter(|(_, cell)| question.names(cell).iter().any(|(_, own)| *own == name)).collect();
    // Below the sampled rows, the cell is known only if it holds nothing but the name.
    match question.columns[..] {
        [only] if found.is_empty() && question.separator.is_none() && question.order.is_none() => {
            Some(vec![(only.0, name)])
        }
        _ => Some(found),
    }
}
