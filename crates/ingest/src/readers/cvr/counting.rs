//! Tallies the ballots of a cast vote record export for the contests of an election.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use saylau_tally::election::{BallotOption, Role};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::mapping::{Mapping, Meaning};
use saylau_tally::message::say;
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, visible};

use super::alike::{BallotCache, BallotOrigin, ContestVote, WarningCounts};
use super::meaning::{meaning, without_void};
use super::numbers::NumberFilter;
use super::places::PlaceIndex;
use super::ranking::{Rankings, ranking};
use super::skip::SkipRules;
use crate::grouped::Digests;
use crate::inputs::Inputs;
use crate::readers::mapping;
use crate::readers::selection::Selection;
use crate::readers::source_rows::{CellPlace, IdentifiedBy, Mark, NumberedBallot, SourceRows, Tally, malformed};
use crate::scope::{Locator, Scope};
use saylau_ballots::Scanner;
use saylau_cvr::ballot::{Answer, Ballot, CachedRow, Choice, Contest, Needs, Take, folded};
use saylau_cvr::describe::WRITE_IN;
use saylau_cvr::words::is_hidden;
use saylau_definition::{ContestsInFile, Layout, SourceSettings, WithoutContest};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::form::{Form, Keep};
use saylau_sheets::nearest::did_you_mean;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{RowPlace, Sheet, text};

/// The most contest names that a note or an error lists.
const MAX_LISTED_CONTESTS: usize = 20;

/// Tallies the ballots of one export as its parser delivers them.
pub(super) struct CvrCounter<'a> {
    scope: &'a Scope<'a>,
    source: &'a SourceSettings,
    contests_in_file: &'a ContestsInFile,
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
    alike: BallotCache,
    refused: Vec<RejectedBallot>,
    digests: Digests,
    scanner: Scanner,
    readings: Vec<SourceRows>,
    /// The names of all contests of the file.
    found: Vec<String>,
    mapping: Option<Mapping>,
}

/// The columns that locate, select, number and skip ballots.
struct CvrColumns<'a> {
    places: PlaceIndex,
    selection: Selection<'a>,
    ballot: Option<usize>,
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
    doubts: WarningCounts,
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

impl<'a> CvrCounter<'a> {
    /// Creates a counter for the files of one export, given by their `usages`.
    pub(super) fn new(
        scope: &'a Scope<'a>,
        source: &'a SourceSettings,
        inputs: &'a Inputs,
        usages: &[usize],
        numbers: NumberFilter<'a>,
        (digests, scanner): (Digests, Scanner),
    ) -> Result<Self, Error> {
        let Layout::Cvr { contests, choices, .. } = &source.layout else {
            return Err(Error::internal("not a source of cast vote records"));
        };
        let reading = |&usage: &usize| SourceRows {
            usage,
            selected: Some(Vec::new()),
            counted_apart: Some(0),
            ..SourceRows::default()
        };
        Ok(Self {
            scope,
            source,
            contests_in_file: contests,
            // Choice names arrive on one line, even if the file has line breaks in them.
            choices: choices.iter().map(|(name, meant)| (folded(name), meant.clone())).chain(choices.clone()).collect(),
            files: usages.iter().map(|&usage| inputs.path(usage)).collect(),
            columns: None,
            contests: Vec::new(),
            numbers,
            digests,
            scanner,
            entered: Vec::new(),
            alike: BallotCache::default(),
            tallies: Vec::new(),
            rankings: Rankings::default(),
            numbered: Vec::new(),
            refused: Vec::new(),
            readings: usages.iter().map(reading).collect(),
            found: Vec::new(),
            mapping: None,
        })
    }

    /// Returns one reading per file and the names of all contests found. `of_members` is for JSON and XML, whose fields
    /// have names but no column positions.
    pub(super) fn finish(mut self, of_members: bool) -> (Vec<SourceRows>, Vec<String>) {
        if let (Some(mapping), true) = (&mut self.mapping, of_members) {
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
            // All files' figures are merged, so it does not matter which reading holds them.
            self.rankings.finish(&mut self.tallies);
            first.tallies = self.tallies;
            first.numbered = self.numbered;
        }
        (self.readings, self.found)
    }

    /// Matches the file's newly seen contests to the election's; fails if two match the same one.
    fn match_new_contests(&mut self, contests: &[Contest]) -> Result<(), Error> {
        for contest in &contests[self.contests.len()..] {
            let known = self.contest_of(contest);
            if let Some(position) = known
                && self.contests.iter().flatten().any(|other| other.contest == position)
            {
                let id = self.scope.contest_id(position);
                let message = say!("a second contest of the file would be `{id}`: `{}`", contest.name);
                return Err(Error::new(ErrorKind::Setting, self.files[0], message).help(say!(
                    "name them in `[source.contests]` by what tells them apart, such as `{}`",
                    contest.id
                )));
            }
            self.contests.push(known.map(|position| self.matched_contest(position)));
        }
        Ok(())
    }

    /// The index of the election's contest for a contest in the file: as mapped in the source, or else by identifier or
    /// title.
    fn contest_of(&self, contest: &Contest) -> Option<usize> {
        let ContestsInFile { positions, only, .. } = self.contests_in_file;
        let named = [&contest.id, &contest.name].into_iter().find_map(|name| positions.get(name));
        if only.is_some() {
            return named.copied().or(only.filter(|_| positions.is_empty()));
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
        let papers = (0..self.scope.ballots(contest)).flat_map(|ballot| self.scope.ballot(contest, ballot));
        let options: Vec<&'a BallotOption> = papers.collect();
        let names = options.iter().flat_map(|option| {
            let names = [&option.name.kk, &option.name.ru, &option.name.en].into_iter().flatten();
            names.map(|name| (folded(name), &option.id))
        });
        let write_in = options.iter().find(|option| option.role == Role::WriteIn).map(|option| &option.id);
        MatchedContest {
            contest,
            named: names.collect(),
            write_in,
            options: Vec::new(),
            is_ranked: false,
            doubts: WarningCounts::default(),
        }
    }

    /// Interprets a ballot's marks in one contest; returns the index of its station's tally and the mark to add.
    fn enter(&mut self, contests: &[Contest], answer: &Answer, ballot: &Ballot) -> Result<(usize, Mark), Reason> {
        let (scope, choices) = (self.scope, &self.choices);
        let Some(known) = &mut self.contests[answer.contest] else { return Err(Reason::new(Code::ContestUnknown)) };
        let contest = known.contest;
        let marks = answer.marks.as_ref().map_err(Clone::clone)?;
        if !known.is_ranked && marks.votes.iter().any(|vote| vote.rank != 1) {
            known.is_ranked = true;
            self.readings[0].ranked.insert(contest);
        }
        let Some(CvrColumns { places, .. }) = &mut self.columns else { return Err(Reason::new(Code::ContestUnknown)) };
        let tally = if let Some(tally) = *places.tally(contest) {
            tally
        } else {
            let located = places.locator.locate(scope, contest, &places.station, ballot.row)?;
            let options = scope.ballot(contest, located.ballot).len();
            self.tallies.push(Tally::new(located, options));
            *places.tally(contest).insert(self.tallies.len() - 1)
        };
        let of_file = &contests[answer.contest].choices;
        for choice in &of_file[known.options.len()..] {
            let found = option(scope, choices, known, choice);
            known.options.push(found);
        }
        let rules = &self.source.ballots;
        let name = |at: usize| {
            known.options[at].is_none().then(|| if of_file[at].write_in { WRITE_IN } else { &of_file[at].name })
        };
        let ours = &scope.settings.election.contests[contest];
        let cleared = without_void(marks, rules, ours.votes_each == 1, name);
        let (marks, located) = (cleared.as_ref().unwrap_or(marks), &self.tallies[tally].located);
        let place_of = |choice: usize| {
            let Some(option) = known.options[choice] else {
                let Choice { name, id, .. } = &of_file[choice];
                let called = [name.as_str(), id.as_str(), WRITE_IN].into_iter().find(|name| !name.is_empty());
                return Err(Reason::new(Code::ChoiceUnknown).text("choice", called.unwrap_or_default()));
            };
            scope.option_index(contest, located.ballot, option.as_str()).ok_or_else(|| {
                let reason = Reason::new(Code::OptionNotOnBallot).option("option", option.clone());
                reason.text("constituency", located.constituency.as_str())
            })
        };
        let (mark, piled) = match ours.ranked_reading() {
            Some(reading) => {
                let read = || ranking(marks, (reading, scope.ballot(contest, located.ballot)), place_of);
                let (mark, piled) = self.rankings.add((tally, &self.tallies[tally]), (marks, ballot.times), read)?;
                (mark, Some(piled))
            }
            None => (meaning(marks, ours.votes_each, place_of)?, None),
        };
        let first = marks.votes.iter().map(|vote| vote.rank).min();
        let doubts = WarningCounts {
            overvoted: u64::from(mark == Mark::Overvoted && marks.verdict.is_none()),
            skipped: u64::from(first > Some(1) && marks.verdict.is_none()),
            undecided: u64::from(marks.undecided),
        };
        known.doubts.add(doubts);
        self.alike.said.push(ContestVote {
            in_file: answer.contest,
            contest,
            ballot: located.ballot,
            mark: mark.at_station(),
            piled,
            doubts,
        });
        Ok((tally, mark))
    }

    /// The source's form settings, if answers are deduplicated by voter.
    fn voter_form(&self) -> Option<&'a Form> {
        self.source.ballots.form.as_ref().filter(|form| !form.voter.is_empty() && form.keep != Some(Keep::Every))
    }

    /// Whether ballot numbers are compared. Beside voters they are only if the source asks for it.
    fn compares_numbers(&self) -> bool {
        self.source.ballots.distinct_numbers || self.voter_form().is_none()
    }

    /// What stands before a voter's key. UTF-8 never uses this byte, so a voter cannot collide with a ballot number.
    fn voter_prefix(&self) -> &'static [u8] {
        if self.source.ballots.distinct_numbers { &[0xfe] } else { &[] }
    }

    /// Records the ballot just entered for the duplicate check, if another may have the same voter or `number`.
    fn keep(&mut self, ballot: &Ballot, number: Option<&[u8]>, whole: bool) -> Result<(), Error> {
        let Some((first, _)) = self.entered.first() else { return Ok(()) };
        let own = self.tallies[*first].located.contest;
        let form = self.voter_form();
        let number = number.filter(|number| !number.is_empty() && self.compares_numbers());
        let voter = form.map(|form| form.voter_of(ballot.row)).filter(|voter| !voter.is_empty());
        let voter = voter.map(|voter| [self.voter_prefix(), voter.as_bytes()].concat());
        // An answer replaces a whole earlier answer, even if it skips the first question.
        let is_whole = form.is_some_and(|form| form.questions.iter().all(|question| question.contest.is_none()));
        let first = self.contests.iter().flatten().next().filter(|_| is_whole).map_or(own, |known| known.contest);
        let by_voter = IdentifiedBy::Voter(form.and_then(|form| form.keep));
        for (key, identified_by, contest) in [(voter.as_deref(), by_voter, first), (number, IdentifiedBy::Number, own)]
        {
            let Some(key) = key else { continue };
            if !self.numbers.keeps(key)? {
                continue;
            }
            let cells = self.columns.iter().flat_map(|columns| &columns.within).map(|at| ballot.row.cell(*at));
            self.numbered.push(NumberedBallot {
                number: key.into(),
                identified_by,
                within: match identified_by {
                    IdentifiedBy::Number => cells.flat_map(|cell| cell.iter().copied().chain([0xff])).collect(),
                    IdentifiedBy::Voter(_) => [0xfe].into(),
                },
                column: None,
                origin: self.readings[ballot.file].origin(ballot.row.place),
                contest,
                entered: self.entered.clone(),
                times: ballot.times,
                whole,
            });
        }
        Ok(())
    }

    fn refuse(&mut self, ballot: &Ballot, contest: Option<usize>, reason: Reason) {
        let number =
            self.columns.as_ref().and_then(|columns| columns.ballot).map(|column| text(ballot.row.cell(column)));
        let number = number.map_or_else(|| self.readings[ballot.file].rows.to_string(), str::to_owned);
        let reason = match reason.code {
            Code::ContestNotInRecord | Code::NotAdjudicated | Code::SnapshotMissing => reason.text("ballot", number),
            _ => reason,
        };
        let (place, column) = (ballot.row.place, ballot.column);
        let station = self.columns.as_ref().map(|columns| columns.places.station.clone()).unwrap_or_default();
        self.refused.push(RejectedBallot { file: ballot.file, place, column, contest, station, reason });
    }

    /// Fails if the file marks a candidate in a ranked contest as withdrawn but the election does not.
    fn check_withdrawn(&self, contest: &Contest, known: &MatchedContest<'a>) -> Result<(), Error> {
        let ranked = self.scope.settings.election.contests[known.contest].ranked_reading().is_some();
        for &place in contest.withdrawn.iter().filter(|_| ranked) {
            let id = option(self.scope, &self.choices, known, &contest.choices[place]);
            let mut all =
                (0..self.scope.ballots(known.contest)).flat_map(|ballot| self.scope.ballot(known.contest, ballot));
            if let Some(standing) = all.find(|one| Some(&one.id) == id && one.role == Role::Contender) {
                return Err(Error::new(
                    ErrorKind::Setting,
                    self.files[0],
                    say!("by this file `{}` has withdrawn", standing.id),
                )
                .help(say!("write `role = \"withdrawn\"` in that option, or correct the file")));
            }
        }
        Ok(())
    }

    /// Builds the mapping that the result reports, from the file's columns, contests and choices to the election's.
    fn mapping(&self, sheet: &Sheet, contests: &[Contest]) -> Option<Mapping> {
        let columns = self.columns.as_ref()?;
        let mut mapping = mapping::begin(self.scope, self.source, sheet, &columns.places.locator);
        mapping::enter(&mut mapping, sheet, Meaning::Ballot, columns.ballot);
        mapping.only = columns.selection.conditions(sheet);
        let several = self.contests.iter().flatten().count() > 1;
        for (contest, known) in contests.iter().zip(&self.contests) {
            let Some(known) = known else { continue };
            mapping.contests.insert(visible(&contest.name).into_owned(), self.scope.contest_id(known.contest).clone());
            for choice in &contest.choices {
                let Some(option) = option(self.scope, &self.choices, known, choice) else { continue };
                let name = if choice.name.is_empty() { &choice.id } else { &choice.name };
                let called = if several { format!("{} / {name}", contest.name) } else { name.clone() };
                if *name != option.as_str() {
                    mapping.choices.insert(visible(&called).into_owned(), option.to_string());
                }
            }
        }
        Some(mapping)
    }
}

/// Resolves a choice in the file to an option: by the source's mapping, or else by identifier or name.
fn option<'a>(
    scope: &Scope<'a>,
    choices: &BTreeMap<String, String>,
    known: &MatchedContest<'a>,
    choice: &Choice,
) -> Option<&'a Id> {
    let written = choice.write_in.then_some(WRITE_IN);
    let mut names =
        [choice.id.as_str(), choice.name.as_str()].into_iter().chain(written).filter(|name| !name.is_empty());
    names
        .find_map(|name| {
            let meant = choices.get(name).and_then(|meant| scope.option(known.contest, meant));
            meant.or_else(|| scope.option(known.contest, name)).or_else(|| known.named.get(name).copied())
        })
        .or(known.write_in.filter(|_| choice.write_in))
}

impl Take for CvrCounter<'_> {
    fn begin(&mut self, sheet: &Sheet, members: &[usize]) -> Result<(), Error> {
        let Layout::Cvr { ballot, .. } = &self.source.layout else {
            return Err(Error::internal("not a source of cast vote records"));
        };
        let locator = Locator::new(self.source, sheet, self.scope.file)?;
        let mut none = SourceRows::default();
        let selection = Selection::new(self.scope, self.source, sheet, &mut none)?;
        let ballot = ballot.as_ref().map(|name| sheet.column(name, self.scope.file)).transpose()?;
        let within = self.source.ballots.within.iter().map(|name| sheet.column(name, self.scope.file));
        let (within, skip) = (within.collect::<Result<_, _>>()?, SkipRules::new(self.source, sheet, self.scope.file)?);
        self.columns = Some(CvrColumns { places: PlaceIndex::new(locator, members), selection, ballot, within, skip });
        Ok(())
    }

    fn ballot(&mut self, contests: &[Contest], ballot: &Ballot) -> Result<(), Error> {
        self.alike.last = None;
        if contests.len() > self.contests.len() {
            self.match_new_contests(contests)?;
        }
        let Some(columns) = &mut self.columns else { return Err(Error::internal("a ballot came before its header")) };
        if columns.skip.skips(ballot.row, &mut self.readings[ballot.file].skipped) {
            return Ok(());
        }
        let wrong = malformed(ballot.row).or_else(|| ballot.answers.as_ref().err().cloned());
        let answers = ballot.answers.as_ref().map(|answers| *answers).unwrap_or_default();
        let is_known = |answer: &Answer| self.contests[answer.contest].is_some();
        let own = columns.selection.fits(ballot.row) && (wrong.is_some() || answers.iter().any(is_known));
        let reading = &mut self.readings[ballot.file];
        reading.selected.get_or_insert_default().push(own);
        if !own {
            return Ok(());
        }
        reading.rows += 1;
        // A redacted ballot number cannot be used to detect duplicates.
        let number = columns.ballot.map(|column| (column, ballot.row.cell(column)));
        let number =
            number.filter(|(_, number)| number.first().is_some_and(u8::is_ascii_digit) || !is_hidden(text(number)));
        let number = number.filter(|(_, number)| !(number.is_empty() && self.source.ballots.number_optional));
        let unnumbered = number.filter(|(_, number)| number.is_empty());
        let unnumbered = unnumbered.map(|(column, _)| Reason::at(Code::CellEmpty, column));
        if let Some(reason) = wrong.or(columns.places.select_place(ballot.row).err()).or(unnumbered) {
            self.refuse(ballot, None, reason);
            return Ok(());
        }
        let whence = BallotOrigin { place: columns.places.at, times: ballot.times };
        let is_told_apart = number.is_some() || columns.ballot.is_none();
        self.entered.clear();
        self.alike.said.clear();
        let mut whole = true;
        for answer in answers {
            let Some(contest) = self.contests[answer.contest].as_ref().map(|known| known.contest) else { continue };
            match self.enter(contests, answer, ballot) {
                Ok((tally, mark)) => {
                    self.tallies[tally].enter(&mark, ballot.times);
                    self.entered.push((tally, mark));
                }
                Err(reason) => {
                    whole = false;
                    self.refuse(ballot, Some(contest), reason);
                }
            }
        }
        let reading = &mut self.readings[ballot.file];
        reading.counted_apart = reading.counted_apart.map(|counted| counted + u64::from(whole));
        self.alike.last = Some(whence).filter(|_| whole && is_told_apart);
        self.keep(ballot, number.map(|(_, number)| number), whole)
    }

    fn needs(&self) -> Option<Needs> {
        let columns = self.columns.as_ref().filter(|_| self.scanner != Scanner::Csv)?;
        let needed = columns
            .places
            .columns
            .iter()
            .copied()
            .chain(columns.selection.columns())
            .chain(columns.skip.columns())
            .collect();
        let voter_prefix = self.voter_form().map(|_| self.voter_prefix());
        ((columns.ballot.is_none() && voter_prefix.is_none()) || !self.numbers.keeps_all()).then_some(Needs {
            columns: needed,
            number: columns.ballot,
            voter_prefix,
        })
    }

    fn remember(&mut self, place: usize, paper: usize) -> Option<usize> {
        self.alike.remember(place, paper)
    }

    fn again(&mut self, row: &CachedRow) -> Result<bool, Error> {
        let Some(CvrColumns { places, .. }) = &self.columns else { return Ok(false) };
        let (BallotOrigin { place, times }, all) = self.alike.get(row.place, row.paper);
        let times = row.weight.unwrap_or(times);
        // Identical marks mean a different vote on another constituency's ballot paper.
        let fits = |said: &ContestVote| {
            places.known_tally(place, said.contest).is_some_and(|tally| {
                self.tallies[tally].located.ballot == said.ballot
                    && said.piled.is_none_or(|piled| self.rankings.belongs_to(piled, tally))
            })
        };
        // The pass that records keys retains no ballot, so no key is recorded here and again when its row is parsed.
        if !all.iter().all(fits)
            || (!row.voter.is_empty() && self.numbers.keeps(row.voter)?)
            || (!row.number.is_empty() && self.compares_numbers() && self.numbers.keeps(row.number)?)
        {
            return Ok(false);
        }
        for said in all {
            let (Some(tally), Some(known)) =
                (places.known_tally(place, said.contest), &mut self.contests[said.in_file])
            else {
                return Err(Error::internal("a ballot is like one that was not counted"));
            };
            self.tallies[tally].enter(&said.mark, times);
            known.doubts.add(said.doubts);
            if let Some(piled) = said.piled {
                self.rankings.add_again(piled, times);
            }
        }
        let reading = &mut self.readings[0];
        reading.selected.get_or_insert_default().push(true);
        reading.rows += 1;
        reading.counted_apart = reading.counted_apart.map(|counted| counted + 1);
        Ok(true)
    }

    fn has_all_contests(&self) -> bool {
        matches!(self.source.layout, Layout::Cvr { without_contest: Some(WithoutContest::Blank), .. })
            && (self.source.ballots.form.is_some() || self.revision() > 2)
    }

    fn revision(&self) -> u64 {
        self.source.ballots.revision.unwrap_or(1)
    }

    fn needs_digest(&self) -> bool {
        self.digests == Digests::Wanted
    }

    fn leave(&mut self, sheet: &Sheet) {
        for RejectedBallot { file, place, column, contest, station, reason } in std::mem::take(&mut self.refused) {
            let about = (contest, Some(station.as_str()).filter(|station| !station.is_empty()));
            let reading = &mut self.readings[file];
            if let Some(column) = column {
                let at = Place { file: self.files[file].to_owned(), line: place.line, column: Some(column) };
                let column = reason.column.map(|column| sheet.column_name(column));
                reading.refuse_at(
                    self.scope,
                    CellPlace { place: at, column, in_sheet: None },
                    place,
                    about,
                    &reason,
                    None,
                );
            } else {
                reading.refuse(self.scope, sheet, place, about, &reason);
            }
        }
    }

    fn end(&mut self, sheet: &Sheet, contests: &[Contest]) -> Result<(), Error> {
        self.numbers.finish()?;
        self.match_new_contests(contests)?;
        let of_election = &self.scope.settings.election.contests;
        for (contest, known) in contests.iter().zip(&self.contests) {
            let Some(known) = known else { continue };
            let ours = &of_election[known.contest];
            self.check_withdrawn(contest, known)?;
            // For ranked contests, some files give the number of ranks here.
            let ranked = contest.ranked || self.readings[0].ranked.contains(&known.contest);
            if let Some(votes) = contest.votes_each.filter(|votes| !ranked && *votes != ours.votes_each) {
                let message = say!(
                    "in the contest `{}` a voter has {votes} {votes|vote|votes}, not {}",
                    contest.name,
                    ours.votes_each
                );
                return Err(Error::new(ErrorKind::Setting, self.files[0], message)
                    .help(say!("write `votes_each = {votes}` in the contest `{}`", ours.id)));
            }
            if contest.ranked {
                self.readings[0].ranked.insert(known.contest);
            }
            let said = contest.ranked
                || contest.votes_each.is_some()
                || self.scope.settings.contests[known.contest].votes_said;
            for (code, ballots) in [
                (Code::RanksSkipped, if ours.ranked_reading().is_some() { 0 } else { known.doubts.skipped }),
                (Code::VotesEachAssumed, if said { 0 } else { known.doubts.overvoted }),
                (Code::MarksUndecided, known.doubts.undecided),
            ] {
                if ballots > 0 {
                    let place = Place { file: self.files[0].to_owned(), line: 1, column: None };
                    let finding = Finding::new(code, Severity::Warning).at(place).about(&ours.id);
                    let finding = finding.with("name", Value::Text(contest.name.clone())).with("ballots", ballots);
                    self.readings[0].findings.push(finding);
                }
            }
        }
        self.mapping = self.mapping(sheet, contests);
        self.leave(sheet);
        self.found = contests.iter().flat_map(|contest| [contest.name.clone(), contest.id.clone()]).collect();
        let passed: BTreeSet<&str> = contests
            .iter()
            .zip(&self.contests)
            .filter(|(_, known)| known.is_none())
            .map(|(contest, _)| contest.name.as_str())
            .collect();
        if !passed.is_empty() {
            let mut listed = passed.iter().copied().take(MAX_LISTED_CONTESTS).collect::<Vec<_>>().join("; ");
            if passed.len() > MAX_LISTED_CONTESTS {
                listed.push_str("; …");
            }
            let place = Place { file: self.files[0].to_owned(), line: 1, column: None };
            let finding = Finding::new(Code::ContestsPassedOver, Severity::Note).at(place);
            let finding = finding.with("number", u64::try_from(passed.len()).unwrap_or(u64::MAX));
            self.readings[0].findings.push(finding.with("contests", Value::Text(listed)));
        }
        Ok(())
    }
}

/// Fails if the source names a contest that none of its files contains.
pub(super) fn require_named_contests(scope: &Scope, source: &SourceSettings, found: &[String]) -> Result<(), Error> {
    let Layout::Cvr { contests, .. } = &source.layout else { return Ok(()) };
    let Some(missing) = contests.named.iter().find(|name| !found.contains(&folded(name.get_ref()))) else {
        return Ok(());
    };
    let listed: BTreeSet<&str> = found.iter().map(String::as_str).collect();
    let list = listed.iter().take(MAX_LISTED_CONTESTS).map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ");
    let list = say!("the contests are: {list}{}", if listed.len() > MAX_LISTED_CONTESTS { ", …" } else { "" });
    let error = scope.file.complain(missing.span(), say!("the ballots have no contest `{}`", missing.get_ref()));
    let meant = did_you_mean(missing.get_ref(), listed.iter().copied());
    Err(error.help(say!("{meant}{list}")))
}
