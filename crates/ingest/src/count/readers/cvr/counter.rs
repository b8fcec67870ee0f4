//! Tallies the ballots of a cast vote record export for the contests of an election.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use saylau_i18n::message::msg;
use saylau_manifest::{ContestMapping, Layout, SourceSettings, WithoutContest};
use saylau_sources::ballots::Scanner;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::form::{Form, Keep};
use saylau_sources::nearest::did_you_mean;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, RowPlace, Sheet, text};
use saylau_sources::values::moments;
use saylau_tally::election::Role;
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::Mapping;
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, visible};
use toml::Spanned;

use super::cache::{BallotCache, BallotOrigin, ContestVote, WarningCounts};
use super::classify::{classify_marks, remove_void_marks};
use super::numbers::NumberFilter;
use super::places::PlaceIndex;
use super::ranking::{Rankings, ranking};
use super::skip::SkipRules;
use super::totals::are_totals;
use crate::count::files::Digests;
use crate::count::inputs::Inputs;
use crate::count::options::Options;
use crate::count::readers::ballot_rows::{BallotColumns, extend_key};
use crate::count::readers::option_columns::all_options;
use crate::count::readers::selection::Selected;
use crate::count::readers::source_rows::{
    CellPlace, IdentifiedBy, Mark, NumberedBallot, RejectedAt, SourceRows, Tally, malformed, not_on_ballot,
};
use crate::count::scope::Scope;
use crate::count::secrecy::examines_weights;
use crate::exports::ballot::{Answer, Ballot, BallotSink, CachedRow, Choice, Contest, Needs, folded};
use crate::exports::describe::WRITE_IN;
use crate::exports::total_rows;
use crate::exports::words::is_masked;

/// The maximum number of contest names listed in a note or an error.
const MAX_LISTED_CONTESTS: usize = 20;

/// Tallies the ballots of one export as its parser delivers them.
pub(super) struct CvrCounter<'a> {
    scope: &'a Scope<'a>,
    source: &'a SourceSettings,
    contests_in_file: &'a ContestMapping,
    number_column: Option<&'a Spanned<ColumnName>>,
    choices: BTreeMap<String, String>,
    files: Vec<&'a str>,
    columns: Option<CvrColumns<'a>>,
    /// For each contest in the file, its match in the election, if any.
    contests: Vec<Option<MatchedContest<'a>>>,
    tallies: Vec<Tally>,
    rankings: Rankings,
    numbers: NumberFilter<'a>,
    numbered: Vec<NumberedBallot>,
    /// The (tally index, mark) pairs entered for the last ballot.
    entered: Vec<(usize, Mark)>,
    cache: BallotCache,
    rejected: Vec<RejectedBallot>,
    digests: Digests,
    scanner: Scanner,
    drops_by_label: bool,
    /// Whether to count the ballots behind the weights, for the limit on small stations.
    is_weighted: bool,
    readings: Vec<SourceRows>,
    /// The names of all contests of the file.
    found: Vec<String>,
    mapping: Option<Mapping>,
}

/// The columns that locate, select, number and skip ballots.
struct CvrColumns<'a> {
    common: BallotColumns<'a>,
    places: PlaceIndex,
    within: Vec<usize>,
    skip: SkipRules<'a>,
}

/// A contest in the file that is matched to one in the election, with its option lookups and warning counts.
struct MatchedContest<'a> {
    contest: usize,
    /// The options by their names on the ballot papers.
    named: HashMap<String, &'a Id>,
    /// The option that collects write-in votes.
    write_in: Option<&'a Id>,
    /// The option matched to each of the file's choices seen so far, if any.
    options: Vec<Option<&'a Id>>,
    /// Whether any ballot has a rank other than the first.
    is_ranked: bool,
    /// Whether only abstentions count as blank.
    has_abstentions: bool,
    warnings: WarningCounts,
}

/// A ballot, or one contest on it, that cannot be counted, and the reason.
struct RejectedBallot {
    file: usize,
    place: RowPlace,
    column: Option<u64>,
    contest: Option<usize>,
    station: String,
    reason: Reason,
}

/// How one pass over the files is made.
pub(super) struct Pass<'a> {
    pub numbers: NumberFilter<'a>,
    pub digests: Digests,
    pub options: &'a Options<'a>,
}

impl<'a> CvrCounter<'a> {
    /// Creates a counter for the files of one export, given by their `source_files`.
    pub(super) fn new(
        scope: &'a Scope<'a>,
        source: &'a SourceSettings,
        inputs: &'a Inputs,
        source_files: &[usize],
        Pass { numbers, digests, options }: Pass<'a>,
    ) -> Result<Self, Error> {
        let Layout::Cvr { contests, choices, ballot, .. } = &source.layout else {
            return Err(Error::internal("expected a source with the CVR layout"));
        };
        let reading = |&source_file: &usize| SourceRows {
            source_file,
            selected: Some(Selected::default()),
            rows_counted: Some(0),
            ..SourceRows::default()
        };
        Ok(Self {
            scope,
            source,
            contests_in_file: contests,
            number_column: ballot.as_ref(),
            // The parser collapses line breaks in choice names, so add the collapsed spellings too.
            choices: choices
                .iter()
                .map(|(name, canonical)| (folded(name), canonical.clone()))
                .chain(choices.clone())
                .collect(),
            files: source_files.iter().map(|&source_file| inputs.path(source_file)).collect(),
            columns: None,
            contests: Vec::new(),
            numbers,
            digests,
            scanner: options.scanner,
            drops_by_label: options.as_release_0_7,
            is_weighted: !options.as_release_0_7
                && source.ballots.form.as_ref().is_some_and(|form| form.weight.is_some()),
            entered: Vec::new(),
            cache: BallotCache::default(),
            tallies: Vec::new(),
            rankings: Rankings::default(),
            numbered: Vec::new(),
            rejected: Vec::new(),
            readings: source_files.iter().map(reading).collect(),
            found: Vec::new(),
            mapping: None,
        })
    }

    /// Returns `true` if a small station has ballots of which only the sum of the weights is known.
    pub(super) fn lacks_weights(&self) -> bool {
        examines_weights(self.scope.file) && self.tallies.iter().any(|tally| tally.weights.are_missing())
    }

    /// Returns one reading per file and the names of all contests found. `has_named_fields` is set for JSON and XML,
    /// whose fields have names but no column positions.
    pub(super) fn finish(mut self, has_named_fields: bool) -> (Vec<SourceRows>, Vec<String>) {
        if let (Some(mapping), true) = (&mut self.mapping, has_named_fields) {
            let only = mapping.only.iter_mut().map(|condition| &mut condition.column);
            for member in mapping.columns.values_mut().flatten().chain(only) {
                member.position = None;
            }
        }
        let mapping = self.mapping.map(Arc::new);
        for reading in &mut self.readings {
            reading.mapping.clone_from(&mapping);
        }
        if let Some(first) = self.readings.first_mut() {
            // All files' figures are merged, so it does not matter which reading contains them.
            self.rankings.finish(&mut self.tallies);
            first.tallies = self.tallies;
            first.numbered = self.numbered;
        }
        (self.readings, self.found)
    }

    /// Matches the file's newly seen contests to the election's. Returns an error if two match the same one.
    fn match_new_contests(&mut self, contests: &[Contest]) -> Result<(), Error> {
        for contest in &contests[self.contests.len()..] {
            let matched = self.match_contest(contest);
            if let Some(position) = matched
                && self.contests.iter().flatten().any(|other| other.contest == position)
            {
                let id = self.scope.contest_id(position);
                let message = msg!("contest-match-ambiguous", id, name = contest.name);
                return Err(Error::new(ErrorKind::Setting, self.files[0], message)
                    .help(msg!("hint-map-contests", contest = contest.id)));
            }
            self.contests.push(matched.map(|position| self.matched_contest(position)));
        }
        Ok(())
    }

    /// Returns the index of the election's contest for a contest in the file: as mapped in the source, or else by
    /// identifier or title.
    fn match_contest(&self, contest: &Contest) -> Option<usize> {
        let ContestMapping { positions, only, .. } = self.contests_in_file;
        let named = [&contest.id, &contest.name].into_iter().find_map(|name| positions.get(name));
        if only.is_some() {
            return named.copied().or(if positions.is_empty() { *only } else { None });
        }
        named.copied().or_else(|| {
            let listed = &self.scope.settings.election.contests;
            let mut free = (0..listed.len()).filter(|position| !positions.values().any(|named| named == position));
            free.find(|&position| {
                let title = &listed[position].title;
                let titles = [&title.kk, &title.ru, &title.en].into_iter().flatten().map(String::as_str);
                titles.chain([listed[position].id.as_str()]).any(|title| folded(title) == contest.name)
            })
        })
    }

    fn matched_contest(&self, contest: usize) -> MatchedContest<'a> {
        let options = || all_options(self.scope, contest);
        let names = options().flat_map(|option| {
            let names = [&option.name.kk, &option.name.ru, &option.name.en].into_iter().flatten();
            names.map(|name| (folded(name), &option.id))
        });
        let write_in = options().find(|option| option.role == Role::WriteIn).map(|option| &option.id);
        MatchedContest {
            contest,
            named: names.collect(),
            write_in,
            options: Vec::new(),
            is_ranked: false,
            has_abstentions: self.scope.settings.sources.iter().any(|source| has_abstentions(source, contest)),
            warnings: WarningCounts::default(),
        }
    }

    /// Interprets a ballot's marks in one contest. Returns the index of its station's tally and the mark to add.
    fn interpret_answer(
        &mut self,
        contests: &[Contest],
        answer: &Answer,
        ballot: &Ballot,
    ) -> Result<(usize, Mark), Reason> {
        let (scope, choices) = (self.scope, &self.choices);
        let Some(matched) = &mut self.contests[answer.contest] else { return Err(Reason::new(Code::ContestUnknown)) };
        let contest = matched.contest;
        let marks = answer.marks.as_ref().map_err(Clone::clone)?;
        if !matched.is_ranked && marks.votes.iter().any(|vote| vote.rank != 1) {
            matched.is_ranked = true;
            self.readings[0].ranked.insert(contest);
        }
        let Some(CvrColumns { common, places, .. }) = &mut self.columns else {
            return Err(Reason::new(Code::ContestUnknown));
        };
        let tally = if let Some(tally) = *places.tally(contest) {
            tally
        } else {
            let located = common.locator.locate(scope, contest, &places.station, ballot.row)?;
            let options = scope.ballot_paper(contest, located.ballot).len();
            self.tallies.push(Tally::new(located, options));
            *places.tally(contest).insert(self.tallies.len() - 1)
        };
        let file_choices = &contests[answer.contest].choices;
        for choice in &file_choices[matched.options.len()..] {
            let found = resolve_choice(scope, choices, matched, choice);
            matched.options.push(found);
        }
        let rules = &self.source.ballots;
        let name = |index: usize| {
            matched.options[index]
                .is_none()
                .then(|| if file_choices[index].write_in { WRITE_IN } else { &file_choices[index].name })
        };
        let election_contest = &scope.settings.election.contests[contest];
        let cleared = remove_void_marks(marks, rules, election_contest.votes_each == 1, name);
        let (marks, located) = (cleared.as_ref().unwrap_or(marks), &self.tallies[tally].located);
        let option_index = |choice: usize| {
            let Some(option) = matched.options[choice] else {
                let Choice { name, id, .. } = &file_choices[choice];
                let label = [name.as_str(), id.as_str(), WRITE_IN].into_iter().find(|name| !name.is_empty());
                return Err(Reason::new(Code::ChoiceUnknown).text("choice", label.unwrap_or_default()));
            };
            scope.option_index(contest, located.ballot, option.as_str()).ok_or_else(|| not_on_ballot(option, located))
        };
        let (mark, ranking_ref) = match election_contest.ranked_reading() {
            Some(reading) => {
                let read = || ranking(marks, (reading, scope.ballot_paper(contest, located.ballot)), option_index);
                let (mark, ranking_ref) =
                    self.rankings.add(scope, (tally, &self.tallies[tally]), (marks, ballot.times), read)?;
                (mark, Some(ranking_ref))
            }
            None => match classify_marks(marks, election_contest.votes_each, option_index)? {
                Mark::Blank if matched.has_abstentions && !marks.abstains => (Mark::Invalid, None),
                mark => (mark, None),
            },
        };
        let first = marks.votes.iter().map(|vote| vote.rank).min();
        let warnings = WarningCounts {
            overvoted: u64::from(mark == Mark::Overvoted && marks.verdict.is_none()),
            skipped: u64::from(first > Some(1) && marks.verdict.is_none()),
            undecided: u64::from(marks.undecided),
        };
        matched.warnings.add(warnings, 1);
        self.cache.last_votes.push(ContestVote {
            in_file: answer.contest,
            contest,
            ballot: located.ballot,
            mark: mark.first_preference(),
            ranking_ref,
            warnings,
        });
        Ok((tally, mark))
    }

    /// Returns the source's form settings, if answers are deduplicated by voter.
    fn voter_form(&self) -> Option<&'a Form> {
        self.source.ballots.form.as_ref().filter(|form| !form.voter.is_empty() && form.keep != Some(Keep::Every))
    }

    /// Returns `true` if ballot numbers are checked for duplicates. If responses are deduplicated by voter, the source
    /// must request this explicitly.
    fn compares_numbers(&self) -> bool {
        self.source.ballots.distinct_numbers || self.voter_form().is_none()
    }

    /// Returns the prefix for voter keys. The byte never occurs in UTF-8, so a voter key cannot collide with a ballot
    /// number.
    fn voter_prefix(&self) -> &'static [u8] {
        if self.source.ballots.distinct_numbers { &[0xfe] } else { &[] }
    }

    /// Records the last ballot for the duplicate check, if another ballot may have the same voter or `number`.
    fn record_keys(&mut self, ballot: &Ballot, number: Option<&[u8]>, is_fully_counted: bool) -> Result<(), Error> {
        let Some((first, _)) = self.entered.first() else { return Ok(()) };
        let first_contest = self.tallies[*first].located.contest;
        let form = self.voter_form();
        let number = number.filter(|number| !number.is_empty() && self.compares_numbers());
        let voter = form.map(|form| form.voter_of(ballot.row)).filter(|voter| !voter.is_empty());
        let voter = voter.map(|voter| [self.voter_prefix(), voter.as_bytes()].concat());
        // A response replaces the entire earlier response, even if it skips the first question.
        let replaces_all = form.is_some_and(|form| form.questions.iter().all(|question| question.contest.is_none()));
        let first = match self.contests.iter().flatten().next() {
            Some(matched) if replaces_all => matched.contest,
            _ => first_contest,
        };
        let by_voter = IdentifiedBy::Voter(form.and_then(|form| form.keep));
        for (key, identified_by, contest) in
            [(voter.as_deref(), by_voter, first), (number, IdentifiedBy::Number, first_contest)]
        {
            let Some(key) = key else { continue };
            if !self.numbers.should_retain(key)? {
                continue;
            }
            let mut within = Vec::new();
            match identified_by {
                IdentifiedBy::Number => {
                    extend_key(&mut within, ballot.row, self.columns.as_ref().map_or(&[], |columns| &columns.within));
                }
                IdentifiedBy::Voter(_) => within.push(0xfe),
            }
            self.numbered.push(NumberedBallot {
                number: key.into(),
                identified_by,
                within: within.into(),
                column: None,
                origin: self.readings[ballot.file].origin(ballot.row.place),
                contest,
                entered: self.entered.clone(),
                weight: ballot.times,
                moments: form.and_then(|form| moments(text(ballot.row.cell(form.time?.column.0)))),
                is_fully_counted,
            });
        }
        Ok(())
    }

    fn reject(&mut self, ballot: &Ballot, contest: Option<usize>, reason: Reason) {
        let number =
            self.columns.as_ref().and_then(|columns| columns.common.number).map(|column| text(ballot.row.cell(column)));
        let number = number.map_or_else(|| self.readings[ballot.file].rows.to_string(), str::to_owned);
        let reason = match reason.code {
            Code::ContestNotInRecord | Code::NotAdjudicated | Code::SnapshotMissing => reason.text("ballot", number),
            _ => reason,
        };
        let (place, column) = (ballot.row.place, ballot.column);
        let station = self.columns.as_ref().map_or_default(|columns| columns.places.station.clone());
        self.rejected.push(RejectedBallot { file: ballot.file, place, column, contest, station, reason });
    }

    /// Returns an error if the file marks a candidate in a ranked contest as withdrawn but the election does not.
    fn check_withdrawn(&self, contest: &Contest, matched: &MatchedContest<'a>) -> Result<(), Error> {
        let ranked = self.scope.settings.election.contests[matched.contest].ranked_reading().is_some();
        if ranked {
            for &place in &contest.withdrawn {
                let id = resolve_choice(self.scope, &self.choices, matched, &contest.choices[place]);
                let mut all = all_options(self.scope, matched.contest);
                if let Some(contender) =
                    all.find(|candidate| Some(&candidate.id) == id && candidate.role == Role::Contender)
                {
                    return Err(Error::new(
                        ErrorKind::Setting,
                        self.files[0],
                        msg!("file-marks-withdrawn", contender = contender.id),
                    )
                    .help(msg!("hint-set-withdrawn")));
                }
            }
        }
        Ok(())
    }

    /// Builds the mapping that the result reports, from the file's columns, contests and choices to the election's.
    fn mapping(&self, sheet: &Sheet, contests: &[Contest]) -> Option<Mapping> {
        let mut mapping = self.columns.as_ref()?.common.mapping(sheet);
        let has_several_contests = self.contests.iter().flatten().count() > 1;
        for (contest, matched) in contests.iter().zip(&self.contests) {
            let Some(matched) = matched else { continue };
            mapping
                .contests
                .insert(visible(&contest.name).into_owned(), self.scope.contest_id(matched.contest).clone());
            for choice in &contest.choices {
                let Some(option) = resolve_choice(self.scope, &self.choices, matched, choice) else { continue };
                let name = if choice.name.is_empty() { &choice.id } else { &choice.name };
                let label = if has_several_contests { format!("{} / {name}", contest.name) } else { name.clone() };
                if *name != option.as_str() {
                    mapping.choices.insert(visible(&label).into_owned(), option.to_string());
                }
            }
        }
        let questions = self.source.ballots.form.iter().flat_map(|form| &form.questions);
        for blank in self.source.ballots.blank.iter().chain(questions.flat_map(|question| &question.abstained)) {
            mapping.choices.entry(visible(blank).into_owned()).or_insert_with(|| "blank".to_owned());
        }
        Some(mapping)
    }
}

/// Returns `true` if `source` is a form with a word for abstentions, and has the contest with this index.
fn has_abstentions(source: &SourceSettings, contest: usize) -> bool {
    let (Some(form), Layout::Cvr { contests, .. }) = (&source.ballots.form, &source.layout) else { return false };
    form.questions.iter().any(|question| !question.abstained.is_empty())
        && contests.only.iter().chain(contests.positions.values()).any(|position| *position == contest)
}

/// Resolves a choice in the file to an option: by the source's mapping, or else by identifier or name.
fn resolve_choice<'a>(
    scope: &Scope<'a>,
    choices: &BTreeMap<String, String>,
    matched: &MatchedContest<'a>,
    choice: &Choice,
) -> Option<&'a Id> {
    let write_in_name = choice.write_in.then_some(WRITE_IN);
    let mut names =
        [choice.id.as_str(), choice.name.as_str()].into_iter().chain(write_in_name).filter(|name| !name.is_empty());
    names
        .find_map(|name| {
            let canonical = choices.get(name).and_then(|canonical| scope.option(matched.contest, canonical));
            canonical.or_else(|| scope.option(matched.contest, name)).or_else(|| matched.named.get(name).copied())
        })
        .or(if choice.write_in { matched.write_in } else { None })
}

impl BallotSink for CvrCounter<'_> {
    fn begin(&mut self, sheet: &Sheet, members: &[usize]) -> Result<(), Error> {
        let common = BallotColumns::new(self.scope, self.source, sheet, self.number_column)?;
        self.columns = Some(CvrColumns {
            places: PlaceIndex::new(&common.locator, members),
            within: common.within(sheet)?,
            skip: SkipRules::new(self.source, sheet, self.scope.file)?,
            common,
        });
        Ok(())
    }

    fn ballot(&mut self, contests: &[Contest], ballot: &Ballot) -> Result<(), Error> {
        self.cache.last = None;
        if contests.len() > self.contests.len() {
            self.match_new_contests(contests)?;
        }
        let Some(columns) = &mut self.columns else {
            return Err(Error::internal("received a ballot before the header"));
        };
        if columns.skip.should_skip(ballot.row, &mut self.readings[ballot.file].skipped) {
            return Ok(());
        }
        let error = malformed(ballot.row).or_else(|| ballot.answers.as_ref().err().cloned());
        let answers = ballot.readable_answers();
        let is_known = |answer: &Answer| self.contests[answer.contest].is_some();
        let is_selected =
            columns.common.selection.matches(ballot.row) && (error.is_some() || answers.iter().any(is_known));
        let reading = &mut self.readings[ballot.file];
        reading.selected.get_or_insert_default().add(is_selected, 1);
        if !is_selected {
            return Ok(());
        }
        reading.rows += 1;
        // A redacted ballot number cannot be used to detect duplicates.
        let number = columns.common.number.map(|column| (column, ballot.row.cell(column)));
        let number =
            number.filter(|(_, number)| number.first().is_some_and(u8::is_ascii_digit) || !is_masked(text(number)));
        let number = number.filter(|(_, number)| !(number.is_empty() && self.source.ballots.number_optional));
        let unnumbered = number.filter(|(_, number)| number.is_empty());
        let unnumbered = unnumbered.map(|(column, _)| Reason::at(Code::CellEmpty, column));
        if let Some(reason) =
            error.or(columns.places.select_place(&columns.common.locator, ballot.row).err()).or(unnumbered)
        {
            self.reject(ballot, None, reason);
            return Ok(());
        }
        let origin = BallotOrigin { place: columns.places.current, weight: ballot.times };
        let is_distinguishable = number.is_some() || columns.common.number.is_none();
        self.entered.clear();
        self.cache.last_votes.clear();
        let mut is_fully_counted = true;
        for answer in answers {
            let Some(contest) = self.contests[answer.contest].as_ref().map(|matched| matched.contest) else { continue };
            match self.interpret_answer(contests, answer, ballot) {
                Ok((tally, mark)) => {
                    self.tallies[tally].add(&mark, ballot.times);
                    if self.is_weighted {
                        self.tallies[tally].weights.push(ballot.times);
                    }
                    self.entered.push((tally, mark));
                }
                Err(reason) => {
                    is_fully_counted = false;
                    self.reject(ballot, Some(contest), reason);
                }
            }
        }
        *self.readings[ballot.file].rows_counted.get_or_insert(0) += u64::from(is_fully_counted);
        self.cache.last = (is_fully_counted && is_distinguishable).then_some(origin);
        self.record_keys(ballot, number.map(|(_, number)| number), is_fully_counted)
    }

    fn total(&mut self, row: &Row) {
        self.cache.last = None;
        let (Some(columns), [reading, ..]) = (&self.columns, &mut self.readings[..]) else { return };
        if columns.skip.should_skip(row, &mut reading.skipped) {
            return;
        }
        let weight = self.source.ballots.form.as_ref().and_then(|form| form.weight);
        if !are_totals(&total_rows::figures(row), weight, (reading, &self.tallies), self.scope) {
            reading.selected.get_or_insert_default().add(true, 1);
            reading.rows += 1;
            self.reject(&Ballot::in_table(row, 0, Ok(&[])), None, Reason::new(Code::TotalOrBallot));
        }
    }

    fn drops_by_label(&self) -> bool {
        self.drops_by_label
    }

    fn needs(&self) -> Option<Needs> {
        if self.scanner == Scanner::Csv {
            return None;
        }
        let columns = self.columns.as_ref()?;
        let needed = columns
            .places
            .columns
            .iter()
            .copied()
            .chain(columns.common.selection.columns())
            .chain(columns.skip.columns())
            .collect();
        let voter_prefix = self.voter_form().map(|_| self.voter_prefix());
        ((columns.common.number.is_none() && voter_prefix.is_none()) || !self.numbers.retains_all()).then_some(Needs {
            columns: needed,
            number: columns.common.number,
            voter_prefix,
        })
    }

    fn remember(&mut self, place: usize, paper: usize) -> Option<usize> {
        self.cache.remember(place, paper)
    }

    fn count_cached(&mut self, row: &CachedRow) -> Result<bool, Error> {
        let Some(CvrColumns { places, .. }) = &self.columns else { return Ok(false) };
        let (BallotOrigin { place, weight }, votes) = self.cache.get(row.place, row.paper);
        let weight = row.weight.unwrap_or(weight);
        // The same marks may mean a different vote on another constituency's ballot paper.
        let is_applicable = |vote: &ContestVote| {
            places.known_tally(place, vote.contest).is_some_and(|tally| {
                self.tallies[tally].located.ballot == vote.ballot
                    && vote.ranking_ref.is_none_or(|ranking_ref| self.rankings.belongs_to(ranking_ref, tally))
            })
        };
        // The pass that records keys retains no ballots, so a key is never recorded twice (here and when its row is
        // parsed).
        if !votes.iter().all(is_applicable)
            || (!row.voter.is_empty() && self.numbers.should_retain(row.voter)?)
            || (!row.number.is_empty() && self.compares_numbers() && self.numbers.should_retain(row.number)?)
        {
            return Ok(false);
        }
        for vote in votes {
            let (Some(tally), Some(matched)) =
                (places.known_tally(place, vote.contest), &mut self.contests[vote.in_file])
            else {
                return Err(Error::internal("cached ballot has no tally"));
            };
            self.tallies[tally].add(&vote.mark, weight);
            if self.is_weighted {
                self.tallies[tally].weights.push(weight);
            }
            matched.warnings.add(vote.warnings, 1);
            if let Some(ranking_ref) = vote.ranking_ref {
                self.rankings.increment(ranking_ref, weight);
            }
        }
        let reading = &mut self.readings[0];
        reading.selected.get_or_insert_default().add(true, 1);
        reading.rows += 1;
        *reading.rows_counted.get_or_insert(0) += 1;
        Ok(true)
    }

    fn repeat(&mut self, rows: u64) -> bool {
        let reading = &mut self.readings[0];
        let (selected, is_counted) = (reading.selected.get_or_insert_default(), self.cache.last.is_some());
        let Ok(further) = usize::try_from(rows) else { return false };
        if reading.skipped.rows > 0 || selected.has_last() != is_counted {
            return false;
        }
        selected.add(is_counted, further);
        if is_counted {
            reading.rows += rows;
            *reading.rows_counted.get_or_insert(0) += rows;
            if self.is_weighted {
                for (tally, _) in &self.entered {
                    self.tallies[*tally].weights.push_unknown(rows);
                }
            }
            for vote in &self.cache.last_votes {
                self.contests[vote.in_file].iter_mut().for_each(|matched| matched.warnings.add(vote.warnings, rows));
            }
        }
        true
    }

    fn has_all_contests(&self) -> bool {
        matches!(self.source.layout, Layout::Cvr { without_contest: Some(WithoutContest::Blank), .. })
            && (self.source.ballots.form.is_some() || self.flags().counts_unmarked_as_blank)
    }

    fn flags(&self) -> saylau_manifest::SourceFlags {
        self.source.ballots.flags
    }

    fn needs_digest(&self) -> bool {
        self.digests == Digests::Compute
    }

    fn end_block(&mut self, sheet: &Sheet) {
        for RejectedBallot { file, place, column, contest, station, reason } in std::mem::take(&mut self.rejected) {
            let about = (contest, Some(station.as_str()).filter(|station| !station.is_empty()));
            let cell = match column {
                Some(_) => CellPlace {
                    place: Place { file: self.files[file].to_owned(), line: place.line, column },
                    column: reason.column.map(|column| sheet.column_name(column)),
                    sheet_cell: None,
                },
                None => CellPlace::new(sheet, place, reason.column),
            };
            self.readings[file].reject_at(self.scope, RejectedAt { cell, place }, about, &reason, None);
        }
    }

    fn end(&mut self, sheet: &Sheet, contests: &[Contest]) -> Result<(), Error> {
        self.numbers.finish()?;
        self.match_new_contests(contests)?;
        let place = Place { file: self.files[0].to_owned(), line: 1, column: None };
        for (contest, matched) in contests.iter().zip(&self.contests) {
            let Some(matched) = matched else { continue };
            let election_contest = &self.scope.settings.election.contests[matched.contest];
            self.check_withdrawn(contest, matched)?;
            // For ranked contests, some files store the number of ranks in this field.
            let ranked = contest.ranked || self.readings[0].ranked.contains(&matched.contest);
            if let Some(votes) = contest.votes_each.filter(|votes| !ranked && *votes != election_contest.votes_each) {
                let message =
                    msg!("votes-each-mismatch", contest = contest.name, votes, expected = election_contest.votes_each);
                return Err(Error::new(ErrorKind::Setting, self.files[0], message).help(msg!(
                    "hint-write-votes-each",
                    votes,
                    contest = election_contest.id
                )));
            }
            if contest.ranked {
                self.readings[0].ranked.insert(matched.contest);
            }
            let is_votes_each_known = contest.ranked
                || contest.votes_each.is_some()
                || self.scope.settings.contests[matched.contest].has_votes_each;
            for (code, ballots) in [
                (
                    Code::RanksSkipped,
                    if election_contest.ranked_reading().is_some() { 0 } else { matched.warnings.skipped },
                ),
                (Code::VotesEachAssumed, if is_votes_each_known { 0 } else { matched.warnings.overvoted }),
                (Code::MarksUndecided, matched.warnings.undecided),
            ] {
                if ballots > 0 {
                    let finding = Finding::new(code, Severity::Warning).at(place.clone()).about(&election_contest.id);
                    let finding = finding.with("name", Value::Text(contest.name.clone())).with("ballots", ballots);
                    self.readings[0].findings.push(finding);
                }
            }
        }
        self.mapping = self.mapping(sheet, contests);
        self.end_block(sheet);
        self.found = contests.iter().flat_map(|contest| [contest.name.clone(), contest.id.clone()]).collect();
        let ignored: BTreeSet<&str> = contests
            .iter()
            .zip(&self.contests)
            .filter(|(_, matched)| matched.is_none())
            .map(|(contest, _)| contest.name.as_str())
            .collect();
        if !ignored.is_empty() {
            let mut listed = ignored.iter().copied().take(MAX_LISTED_CONTESTS).collect::<Vec<_>>().join("; ");
            if ignored.len() > MAX_LISTED_CONTESTS {
                listed.push_str("; …");
            }
            let finding = Finding::new(Code::ContestsPassedOver, Severity::Note).at(place);
            let finding = finding.with("number", ignored.len() as u64);
            self.readings[0].findings.push(finding.with("contests", Value::Text(listed)));
        }
        Ok(())
    }
}

/// Returns an error if the source names a contest that none of its files contains.
pub(super) fn require_named_contests(scope: &Scope, source: &SourceSettings, found: &[String]) -> Result<(), Error> {
    let Layout::Cvr { contests, .. } = &source.layout else { return Ok(()) };
    let Some(missing) = contests.named.iter().find(|name| !found.contains(&folded(name.get_ref()))) else {
        return Ok(());
    };
    let listed: BTreeSet<&str> = found.iter().map(String::as_str).collect();
    let list = listed.iter().take(MAX_LISTED_CONTESTS).map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ");
    let list = msg!("hint-file-contests", list, more = if listed.len() > MAX_LISTED_CONTESTS { ", …" } else { "" });
    let error = scope.file.error_at(missing.span(), msg!("contest-not-on-ballots", contest = missing.get_ref()));
    let meant = did_you_mean(missing.get_ref(), listed.iter().copied());
    Err(error.help(msg!("concatenated", first = meant, second = list)))
}
