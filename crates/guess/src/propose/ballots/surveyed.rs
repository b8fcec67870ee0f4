//! Turns the ballots of a form or an export into a table of groups. Their reader supplies the contest and name of each
//! mark; after that they are treated like any other ballots.

use std::collections::BTreeMap;

use saylau_cvr::ballot::folded;
use saylau_cvr::describe::FileContest;
use saylau_cvr::{System, votes_in};
use saylau_draft::ask::{DraftError, TallyError};
use saylau_draft::request::columns::plain_headers;
use saylau_draft::request::filters::leaves_out;
use saylau_draft::request::{DraftChoices, Request};
use saylau_draft::source::Head;
use saylau_draft::source::export::{Export, Members, Part};
use saylau_draft::source::roles::Why;
use saylau_draft::words::figures::could_weigh;
use saylau_draft::words::{self, Spoilt, file_name};
use saylau_ingest::grouped::Grouped;
use saylau_sheets::form::{Form, Holds, Keep, Question};
use saylau_statement::Role;
use saylau_statement::compile::{ColumnSource, CsvDialect, visible};
use saylau_tally::message::{Message, say};

use super::BallotSet;
use super::contests::{Contest, Election};
use super::groups::scan_form;
use super::roles::Roles;
use super::table::{Column, Table};
use crate::propose::sample::serial::GroupingColumns;
use crate::propose::sample::{FileSet, cells};

/// The summary that the reader made of a form or an export.
pub struct Survey {
    /// The columns of choices that have no yes or no, where only those are counted.
    pub not_motions: Vec<FileContest>,
    pub export: Export,
    /// The metadata fields of an export's ballots, such as the precinct; `None` for a form.
    pub members: Option<Members>,
    /// The rows of a form with weights, if the scanner has grouped them.
    pub grouped: Option<Grouped>,
}

impl Election {
    /// Whether the user says that a question which a voter left empty is a blank ballot. A number of ballots that a
    /// contest reaches only with those says so too, unless that could change an outcome.
    pub fn counts_skipped_questions(&self, all: &[BallotSet], request: &Request) -> bool {
        let votes = |contest: &Contest| -> u64 {
            contest.parts.iter().flat_map(|part| part.groups().map(|group| all[part.table].table.ballots[group])).sum()
        };
        let includes_them = |expected: &u64| {
            let fewest = self.contests.iter().map(votes).min().unwrap_or(0);
            let rows: u64 = all.iter().flat_map(|read| &read.table.rows).sum();
            // A question that most voters leave empty may be put to one ward only. With several marks on a ballot, the
            // votes do not show that some are missing.
            2 * fewest > rows && (fewest < *expected || rows == *expected)
        };
        let expected = request.controls.of_election.get("ballots").filter(|_| !request.counts_blank_ballots());
        request.hints.invalid.iter().any(String::is_empty) || expected.is_some_and(includes_them)
    }
}

impl BallotSet {
    /// Reads a form's responses and groups them.
    pub fn from_form(mut files: FileSet, heads: &[Head], request: &Request) -> Result<Self, TallyError> {
        let Some(mut guess) = files.form.take() else { return Err(DraftError::NothingToCount.into()) };
        let filters = files.filters(request.filters);
        let role = |at: usize| files.told[at].or(files.hints[at]);
        let may_weigh = |at: usize| {
            (role(at).is_none() || (files.told[at].is_none() && words::has(&files.headers[at], "district-or-area")))
                && request.choices.decides()
                && guess.form.weight.is_none()
                && could_weigh(&files.headers[at], &files.rows.iter().map(|row| row[at].as_str()).collect::<Vec<_>>())
        };
        let is_wanted = |at: usize| {
            filters.contains_key(&at)
                || may_weigh(at)
                || role(at).is_some_and(|role| role.is_place() || role == Role::Status)
        };
        let is_asked =
            |at: usize| guess.form.questions.iter().any(|question| question.positions().any(|own| own == at));
        let is_summed = |(at, is_wanted): &(usize, bool)| {
            *is_wanted || !(is_asked(*at) || matches!(role(*at), Some(Role::Voter | Role::Weight | Role::Ballot)))
        };
        let columns: Vec<(usize, bool)> =
            (0..files.headers.len()).map(|at| (at, is_wanted(at))).filter(is_summed).collect();
        let grouped = scan_form(&files, &guess.form, heads, request);
        let surveyed = |form: &Form| {
            let one = |(input, head): (usize, &Head)| {
                Export::open_form(
                    &head.path,
                    &head.opening,
                    &Form { delimiter: head.dialect.delimiter, min_cells: head.dialect.min_cells, ..form.clone() },
                    &columns,
                    grouped.as_ref().map(|grouped| (grouped, input)),
                )
            };
            let all = heads.iter().enumerate().map(one).collect::<Result<Vec<_>, _>>()?.into_iter().flatten().reduce(
                |mut all, one| {
                    all.add(one);
                    all
                },
            );
            all.ok_or(TallyError::from(DraftError::NothingToCount))
        };
        let mut export = surveyed(&guess.form)?;
        // An abstention or spoilt ballot may first appear after the sampled rows.
        let late = export.contests.iter().flat_map(|contest| contest.choices.clone()).filter(|name| {
            cells::takes_no_side(name) || words::is_unanswered(name) || Spoilt::from_cell(name).is_some()
        });
        let late: Vec<String> = late.collect();
        if !late.is_empty() && (request.choices.decides() || files.rows.len() as u64 != export.files[0].rows) {
            for question in guess.form.questions.iter_mut().filter(|question| !question.holds.is_by_candidate()) {
                cells::explain(question, &late.iter().map(|name| (name.as_str(), 1)).collect(), request.hints, true);
            }
            export = surveyed(&guess.form)?;
        }
        export.contests.iter_mut().for_each(|contest| fit_paper(contest, &guess.form, &guess.votes_each));
        files.form = Some(guess);
        Ok(Self::from_survey(files, Survey { not_motions: Vec::new(), export, members: None, grouped }, request))
    }

    /// Whether the reader of hand-typed lists made the groups.
    pub fn is_typed_list(&self) -> bool {
        self.is_export() && self.survey.as_ref().is_some_and(|survey| survey.export.system == System::List)
    }

    /// Whether a voting system wrote the files, so that they have no typist's slips.
    pub fn is_from_system(&self) -> bool {
        self.is_export() && !self.is_typed_list()
    }

    /// Whether some voters of a form or a typed list left a question empty, and answered another.
    pub fn has_skipped_questions(&self) -> bool {
        let Self { files, table, roles, .. } = self;
        if let Some(questions) = files.form.as_ref().map(|guess| &guess.form.questions) {
            return files.rows.iter().any(|row| {
                let is_empty = |question: &Question| question.positions().all(|at| row[at].is_empty());
                questions.iter().any(is_empty) && !questions.iter().all(is_empty)
            });
        }
        let rows: u64 = table.rows.iter().sum();
        self.is_typed_list() && roles.paper.is_some_and(|at| table.columns[at].ballots.iter().any(|own| *own < rows))
    }

    /// The rows of a typed list that are in none of its votes.
    pub fn empty_rows(&self) -> u64 {
        let Some(survey) = self.survey.as_ref().filter(|survey| self.is_typed_list() && survey.not_motions.is_empty())
        else {
            return 0;
        };
        let places = survey.export.parts.iter().flat_map(|part| &part.sums.places);
        places
            .map(|place| place.rows)
            .sum::<u64>()
            .saturating_sub(self.table.rows.iter().chain(self.table.left_out.values()).sum())
    }

    /// Whether the reader of lists takes column `at` neither for a vote nor for the origin of a ballot.
    pub fn passes_over(&self, at: usize) -> bool {
        self.survey.as_ref().filter(|_| self.is_typed_list()).is_some_and(|Survey { export, not_motions, .. }| {
            let mut contests = export.contests.iter().chain(not_motions);
            !export.parts[0].sums.members.contains(&at)
                && contests.all(|contest| contest.name != self.files.headers[at])
        })
    }

    /// Groups the ballots of a voting system's export, or of a hand-typed list.
    pub fn from_export(mut export: Export, choices: &DraftChoices, request: &Request) -> Result<Self, TallyError> {
        let members = export.members(choices)?;
        let sums = &export.parts[0].sums;
        let (mut hints, mut told) = (vec![None; sums.headers.len() + 2], vec![None; sums.headers.len() + 2]);
        for (at, (role, why)) in sums.members.iter().zip(&members.roles.columns) {
            hints[*at] = Some(*role).filter(|role| !matches!(role, Role::Beside | Role::Empty));
            told[*at] = Some(*role).filter(|_| *why == Why::Person);
        }
        let names = plain_headers(&sums.headers);
        for given in choices.told().filter(|given| matches!(given.role, Role::Beside | Role::Status)) {
            given.find(&names).into_iter().flatten().for_each(|at| _ = told[at].get_or_insert(given.role));
        }
        let number = members
            .roles
            .columns
            .iter()
            .position(|(role, _)| *role == Role::Ballot)
            .filter(|at| *at < sums.members.len());
        let encoding = export.files.iter().find_map(|file| file.read_as.as_ref()?.encoding.clone());
        let dialect = CsvDialect {
            delimiter: b',',
            has_header: true,
            encoding,
            sheet: choices.sheet.clone(),
            ..CsvDialect::default()
        };
        let files = FileSet {
            display_name: export.files[0].path.clone(),
            paths: export.paths().collect(),
            dialects: vec![dialect; export.files.len()],
            headers: sums.headers.clone(),
            serial: GroupingColumns { number: number.map(|at| sums.members[at]), ..GroupingColumns::default() },
            lacks_numbers: number.is_some_and(|at| members.columns[at].blank > 0),
            hints,
            told,
            ..FileSet::default()
        };
        let is_told_place = |at: &usize| files.told[*at].is_some_and(Role::is_place);
        let wanted: Vec<usize> =
            (0..files.headers.len()).filter(is_told_place).chain(files.filters(request.filters).into_keys()).collect();
        if !wanted.is_empty() {
            export.sum_by(&wanted)?;
        }
        Ok(Self::from_survey(
            files,
            Survey { not_motions: Vec::new(), export, members: Some(members), grouped: None },
            request,
        ))
    }

    /// Builds the table and roles from a reader's summary, keeping only the contests that the rule can count.
    fn from_survey(mut files: FileSet, mut survey: Survey, request: &Request) -> Self {
        survey.export.contests.retain(|contest| !contest.choices.is_empty());
        if survey.export.system == System::List && files.voters.keep != Some(Keep::Together) {
            let taken = say!("each row is a ballot, and each column of choices or answers is a vote of its own");
            files.voters.assumed.push(taken);
        }
        if request.choices.answers() {
            survey.not_motions = keep_motions(&mut survey.export.contests);
            files.voters.assumed.extend(survey.not_motions.iter().map(|other| {
                say!("“{}” is not answered with yes or no; count it by another rule", visible(&other.name))
            }));
        }
        if request.choices.counts_rounds() && request.choices.contest.is_none() {
            files.voters.assumed.extend(keep_ranked(&mut survey.export.contests));
        }
        let mut table = table(&files, &survey.export, request);
        let of = |role: Role| {
            (0..table.file() + usize::from(role == Role::Station))
                .filter(|at| table.columns[*at].hint == Some(role) && !table.columns[*at].values.is_empty())
                .collect::<Vec<_>>()
        };
        let (station, region, places) =
            (of(Role::Station), of(Role::Region).pop(), [of(Role::Constituency), of(Role::Region)].concat());
        let (paper, choices) = (Some(table.file() + 2), vec![table.file() + 3]);
        let stations = (!station.is_empty()).then(|| table.join(&station));
        let has_whole_rows = files.form.is_some() && files.voters.keep != Some(Keep::Together);
        let status = (0..table.file())
            .filter(|at| has_whole_rows && files.told[*at] == Some(Role::Status))
            .find_map(|at| Some((at, table.columns[at].invalid_rulings()?)));
        let roles = Roles { station, stations, region, places, paper, choices, status, ..Roles::default() };
        Self { files, table, roles, survey: Some(survey) }
    }

    pub fn form_groups(&self) -> Option<&Grouped> {
        self.survey.as_ref()?.grouped.as_ref()
    }

    pub fn is_export(&self) -> bool {
        self.survey.as_ref().is_some_and(|survey| survey.members.is_some())
    }

    /// Whether the export's reader interprets the status column itself, as it does for Clear Ballot.
    pub fn knows_statuses(&self) -> bool {
        self.survey.as_ref().is_some_and(|survey| survey.export.system == System::ClearBallot)
    }

    /// The reader's description of the contest that `group` belongs to.
    pub(crate) fn contest_in_file(&self, group: usize) -> Option<&FileContest> {
        let contests = &self.survey.as_ref()?.export.contests;
        contests.get(self.table.columns[self.roles.paper?].code(group))
    }

    /// Whether the files list the options of `contest` themselves, so that none of its names can be a voter's typo.
    pub(super) fn lists_options(&self, contest: &FileContest) -> bool {
        match (&self.files.form, self.survey.as_ref().map(|survey| survey.export.system)) {
            (Some(guess), _) => guess
                .form
                .questions
                .iter()
                .any(|question| question.holds.is_by_candidate() && folded(&question.title) == contest.name),
            (_, Some(System::Ess | System::List)) => {
                contest.choices.iter().all(|name| self.files.headers.iter().any(|header| header.contains(name)))
            }
            _ => true,
        }
    }
}

/// Builds a table with one group per combination of cells and choice. Columns for the contest and the choice are
/// appended.
fn table(files: &FileSet, export: &Export, request: &Request) -> Table {
    let (mut table, filters, width) = (Table::empty(files), files.filters(request.filters), files.headers.len());
    table.columns.extend([Column::new(ColumnSource::Reader, ""), Column::new(ColumnSource::Reader, "")]);
    table.columns[width + 2].values = export.contests.iter().map(|contest| contest.name.clone()).collect();
    let contests: BTreeMap<&String, usize> = export.contests.iter().map(|contest| &contest.name).zip(0..).collect();
    let place_in =
        |part: &Part, at: usize| part.sums.columns.iter().position(|cells| cells.at == at && !cells.values.is_empty());
    let parts = || export.parts.iter().filter(|part| !part.sums.places.is_empty());
    let kept: Vec<usize> = (0..width).filter(|at| parts().all(|part| place_in(part, *at).is_some())).collect();
    let mut known: Vec<BTreeMap<String, usize>> = vec![BTreeMap::new(); width + 4];
    let mut code = |table: &mut Table, at: usize, value: &str| {
        known[at].get(value).copied().unwrap_or_else(|| {
            table.columns[at].values.push(value.to_owned());
            *known[at].entry(value.to_owned()).or_insert(table.columns[at].values.len() - 1)
        })
    };
    for (part, input) in parts().zip(0..) {
        let columns: Vec<(usize, usize)> = kept.iter().filter_map(|at| Some((*at, place_in(part, *at)?))).collect();
        let name = file_name(&part.paths[0]);
        let mut choices = vec![None; part.names.len()];
        for place in &part.sums.places {
            let cells =
                || columns.iter().map(|(at, own)| (*at, part.sums.columns[*own].values[place.codes[*own]].as_str()));
            let found = place.marked.iter().enumerate().filter(|(_, (ballots, _))| *ballots > 0);
            if let Some((at, cell)) =
                cells().find(|(at, cell)| filters.get(at).is_some_and(|filters| leaves_out(filters, cell)))
            {
                *table.left_out.entry((at, cell.to_owned())).or_default() += place.rows;
                continue;
            }
            let named = [(width, &*name), (width + 1, "")];
            let codes: Vec<(usize, usize)> =
                cells().chain(named).map(|(at, cell)| (at, code(&mut table, at, cell))).collect();
            let mut rows = place.rows;
            for (choice, &(ballots, votes)) in found {
                let Some(&contest) = contests.get(&part.names[choice].0) else { continue };
                let choice = *choices[choice].get_or_insert_with(|| code(&mut table, width + 3, &part.names[choice].1));
                for (at, code) in codes.iter().copied().chain([(width + 2, contest), (width + 3, choice)]) {
                    table.columns[at].push(code, ballots);
                }
                table.ballots.push(ballots);
                table.votes.push(votes);
                table.rows.push(std::mem::take(&mut rows));
                table.inputs.push(input);
            }
        }
    }
    for column in &mut table.columns {
        // A place may have values and no ballot in any contest.
        column.ballots.resize(column.values.len(), 0);
        column.spoilt = column.values.iter().map(|value| value.is_empty().then_some(Spoilt::Blank)).collect();
    }
    table
}

/// Drops the contests that are not yes/no questions, unless none is one. Returns those.
fn keep_motions(contests: &mut Vec<FileContest>) -> Vec<FileContest> {
    let is_motion = |contest: &FileContest| {
        contest.choices.iter().any(|name| words::answer(name).is_some())
            || contest.choices.iter().all(|name| words::parse_boolean(name).is_some())
    };
    let has_motions = contests.iter().any(is_motion);
    contests.extract_if(.., |contest| has_motions && !is_motion(contest)).collect()
}

/// Drops the contests without ranks, unless none has any. Returns a message for each dropped contest.
fn keep_ranked(contests: &mut Vec<FileContest>) -> Vec<Message> {
    let has_ranks = contests.iter().any(|contest| contest.ranked);
    let others = contests.extract_if(.., |contest| has_ranks && !contest.ranked);
    others
        .map(|other| say!("“{}” has no ranks, and is left out; count it by another rule", visible(&other.name)))
        .collect()
}

/// Orders a form's ranked candidates like its columns, and sets the votes per voter from the title or else the columns.
fn fit_paper(contest: &mut FileContest, form: &Form, votes_each: &[Option<u64>]) {
    let mut questions = form.questions.iter().zip(votes_each);
    let Some((question, shown)) = questions.find(|(question, _)| folded(&question.title) == contest.name) else {
        return;
    };
    if question.holds == Holds::Ranks {
        contest
            .choices
            .sort_by_key(|name| question.candidates.iter().position(|other| other == name).unwrap_or(usize::MAX));
    }
    let fits = |votes: &u64| !contest.ranked && *votes <= contest.choices.len() as u64;
    let votes = match question.holds {
        Holds::Scores => (*shown).max(Some(contest.votes_each)),
        _ => votes_in(&contest.name).filter(fits).or(*shown),
    };
    if let Some(votes) = votes {
        (contest.votes_each, contest.votes_found) = (votes, false);
    }
}
