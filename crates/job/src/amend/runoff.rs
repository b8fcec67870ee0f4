//! Adds a second round to an election, including any finalist who received no votes.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{self, Answer, Argument, Candidate, DraftChoices, ImportError, Imported, paths, words};
use saylau_ingest::{Check, Error};
use saylau_manifest::manifest::{
    Assumption, ContestFormat, DroppedOutFormat, ForContests, Name, RegisterColumnsFormat, RegisterFormat, date, day,
    unspanned,
};
use saylau_sources::nearest::nearest;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use saylau_tally::iter::single;
use saylau_tally::outcome::Outcome;
use saylau_tally::rules::CustomRule;
use saylau_tally::text::Id;
use saylau_tally::{Kind, Rule};
use toml::Spanned;

use super::format::{ElectionEdits, is, key};
use super::late::Addition;
use super::withdrawals::withdrawn_option;
use super::{Editor, has_gaps};
use crate::contests::{
    all_options, constituency_names, contests_share_candidates, counted_stations, has_all_candidates, is_divided,
    is_nationwide, is_second_round, option_name, runoffs_of, shares_candidates, unused_contest_id,
};
use crate::names::{area_key, names_match, quoted_names};
use crate::options::request::{ask, option_error, other_spelling_answer};
use crate::plan::Plan;

/// The subfolder of the election folder that holds the files of the second round.
const FOLDER: &str = "second-round";

/// Returns the kind and rule with which to read the second round of `contest`; `None` if it cannot have a runoff.
pub(super) fn kind_of_runoff(contest: &Contest) -> Option<(Kind, Option<Rule>)> {
    let has_lists = contest.constituencies.iter().any(|paper| paper.seats.is_some_and(|seats| seats > 1));
    Some(match contest.kind {
        ContestKind::President => (Kind::President, None),
        ContestKind::Senate => (Kind::Senate, None),
        ContestKind::Akim => (Kind::Akim, None),
        ContestKind::MajilisConstituency => (Kind::MajilisConstituency, None),
        ContestKind::Maslikhat { .. } if !has_lists => (Kind::MajilisConstituency, None),
        ContestKind::Custom(CustomRule::Majority { .. }) => (Kind::Custom, Some(Rule::Majority)),
        _ => return None,
    })
}

/// Returns `true` if `contest` is a first round that can have a runoff.
pub(super) fn may_have_runoff(contest: &Contest) -> bool {
    !is_second_round(contest) && kind_of_runoff(contest).is_some()
}

/// Returns the candidates of the first rounds that can have a runoff.
fn first_round_paper(contests: &[Contest]) -> Vec<Candidate> {
    let first_rounds = contests.iter().filter(|contest| may_have_runoff(contest));
    let options = first_rounds.flat_map(all_options);
    let names: BTreeSet<&str> = options.filter(|option| option.role == Role::Contender).map(option_name).collect();
    names.into_iter().map(|name| Candidate { name: name.to_owned(), ..Candidate::default() }).collect()
}

/// Returns the position of the runoff's column of constituencies, if the first round has a contest for each of them.
fn constituencies_as_contests(first_rounds: &[Contest], runoff: &Imported) -> Option<usize> {
    let has_places = runoff.count.as_ref().ok()?.election.contests.iter().any(is_divided);
    let mut columns = runoff.reading.tables.iter().flat_map(|table| &table.columns);
    let column = columns.find(|column| column.role == Some(import::Role::Constituency))?;
    (has_places && first_rounds.len() > 1 && first_rounds.iter().all(is_nationwide)).then_some(column.position)
}

impl Editor<'_> {
    /// Applies `--round 2`: marks every contest as a second round whose first round is not available.
    pub(super) fn apply_standalone_runoff(&mut self) -> Result<(), ImportError> {
        if !self.request.details.is_runoff {
            return Ok(());
        }
        for contest in self.contests()? {
            if kind_of_runoff(&contest).is_none() {
                return Err(option_error("--round 2", msg!("second-round-needs-majority")));
            }
            let format = self.contest_mut(&contest.id)?;
            (format.round, format.title) = (Some(unspanned(2)), Some(import::name(&msg!("title-second-round"))));
            format.expect_no_more_constituencies();
        }
        Ok(())
    }

    /// Applies `--second-round` to a stored election, leaving out the files that it has already.
    pub(super) fn apply_later_runoff(&mut self) -> Result<(), ImportError> {
        let request = self.request;
        if !self.plan.is_stored() || request.details.second_round.is_empty() || self.plan.has_lower_commissions() {
            return Ok(());
        }
        let contests = self.contests()?;
        let mut paths = request.without_side_tables(request.details.second_round.clone())?;
        if contests.iter().any(is_second_round) {
            let is_counted = |digest: String| self.loaded.sources.iter().any(|source| source.sha256 == digest);
            paths = paths::expand(&paths)?;
            paths.retain(|path| !path.sha256().is_ok_and(is_counted));
            if paths.is_empty() {
                return Ok(());
            }
        }
        let (kind, rule) = contests
            .iter()
            .find_map(kind_of_runoff)
            .ok_or_else(|| option_error("--second-round", msg!("second-round-needs-majority")))?;
        let existing = contests.iter().rfind(|contest| is_second_round(contest));
        let date = request.details.second_date.or(existing.and_then(|existing| self.day_of(&existing.id)));
        let date = date.or(Some(self.loaded.election.date));
        let choices = DraftChoices { kind, rule, date, seats: None, ..request.choices.clone() };
        let paper = if request.details.candidates.is_some() { request.paper()? } else { first_round_paper(&contests) };
        let earlier = self.earlier_readings(true);
        let runoff_request = import::Request {
            choices,
            earlier: &earlier,
            quorum: None,
            is_paper_of_first_round: true,
            ..request.for_importer(&paths, &paper)
        };
        let mut second = import::import(&runoff_request)?;
        if let Some(column) = constituencies_as_contests(&contests, &second) {
            let mut reading = request.reading.clone();
            reading.columns.push(format!("contest={column}-{column}"));
            second = import::import(&import::Request { reading: &reading, ..runoff_request })?;
        }
        self.add_runoff(Addition::new(Plan::imported(second, request))?)
    }

    /// Merges separately imported files into this election as its second round.
    fn add_runoff(&mut self, mut second: Addition) -> Result<(), ImportError> {
        let (contests, incoming) = (self.contests()?, second.loaded.election.contests.to_vec());
        second.format().reading.iter_mut().for_each(|reading| reading.runoff = true);
        let first_rounds: Vec<&Contest> = contests.iter().filter(|contest| may_have_runoff(contest)).collect();
        if first_rounds.is_empty() {
            let runoffs: Vec<Contest> = contests.iter().filter(|contest| is_second_round(contest)).cloned().collect();
            let pairs = self.match_contests(&mut second, &runoffs)?;
            return self.continue_runoffs(second, &pairs);
        }
        let mut existing = Vec::new();
        for contest in &incoming {
            let first = first_round_of(contest, &first_rounds, incoming.len())
                .ok_or_else(|| ask(Check::Rounds, &second.file, msg!("runoff-contest-unmatched"), []))?;
            let renamed = second.use_first_round_ids(contest, first)?;
            let mut runoffs = runoffs_of(&contests, &first.id)
                .filter(|other| renamed.constituencies.iter().any(|paper| other.constituency(&paper.id).is_some()));
            if let Some(runoff) = runoffs.next() {
                if runoffs.next().is_some() {
                    return Err(mixed_runoffs_error());
                }
                existing.push((contest.id.clone(), runoff.id.clone()));
                continue;
            }
            let runoff = self.new_runoff(first, &contests)?;
            second.format().rename_contest(&contest.id, runoff.id.get_ref());
            if let Some(RegisterFormat {
                columns: RegisterColumnsFormat { constituency: Some(ForContests::Each(each)), .. },
                ..
            }) = &mut self.format().register
            {
                each.extend(each.get(&key(&first.id)).cloned().map(|column| (runoff.id.clone(), column)));
            }
            let own = second.format().contest.iter_mut().map(Spanned::get_mut).find(|own| own.id == runoff.id);
            let own = own.ok_or_else(|| Error::internal("a renamed contest is missing"))?;
            let ContestFormat { title, kind, level, rule, round, follows, .. } = runoff;
            *own = ContestFormat {
                title,
                kind,
                level,
                rule,
                round,
                follows,
                date: self.request.details.second_date.map(date),
                ..own.clone()
            };
            // The first round determines these.
            own.assumed.retain(|entry| !matches!(entry, Assumption::BallotPaper | Assumption::Constituencies));
        }
        if existing.len() == incoming.len() {
            second.recount(self.request)?;
            return self.continue_runoffs(second, &existing);
        }
        if !existing.is_empty() {
            return Err(mixed_runoffs_error());
        }
        // Each contest now has its own source. The shared source is kept only to report rows that belong to no contest.
        if second.loaded.set_aside.is_empty() {
            second.format().source.retain_mut(|source| source.has_ballots() || source.keys().contest.is_some());
        }
        self.plan.lacks_second_date = self.request.details.second_date.is_none();
        self.plan.adds_votes = true;
        self.merge_plan(second.plan, FOLDER, true);
        Ok(())
    }

    /// Adds late files to existing runoffs. `pairs` maps each contest of the files to its runoff.
    fn continue_runoffs(&mut self, addition: Addition, pairs: &[(Id, Id)]) -> Result<(), ImportError> {
        let mut days = pairs.iter().filter_map(|(_, runoff)| self.day_of(runoff).zip(self.request.details.second_date));
        if let Some((held, _)) = days.find(|(held, given)| held != given) {
            return Err(option_error("--second-date", msg!("runoff-date-differs", held)));
        }
        self.add_votes(addition, pairs, FOLDER)
    }

    /// Returns the day of a runoff, if `election.toml` states it.
    fn day_of(&self, runoff: &Id) -> Option<Date> {
        let mut contests = self.plan.draft.format.contest.iter().map(Spanned::get_ref);
        day(contests.find(|contest| is(&contest.id, runoff))?.date.as_ref()?)
    }

    /// Adds a runoff without files for each constituency where withdrawals leave one candidate, whom the law elects.
    pub(super) fn add_unopposed_runoffs(&mut self) -> Result<(), ImportError> {
        if self.request.details.withdrawn.is_empty() {
            return Ok(());
        }
        let edition = self.edition();
        for result in self.decide()?.unwrap_or_default() {
            for determination in result.determinations {
                let Outcome::Runoff { between } = determination.outcome else { continue };
                let (contests, place) = (self.contests()?, determination.constituency);
                let Some(first) = contests.iter().find(|contest| contest.id == result.contest) else { continue };
                if !edition.elects_last_candidate(&first.kind) || runoff_in(&contests, &first.id, &place).is_some() {
                    continue;
                }
                let Some(mut paper) = first.constituency(&place).cloned() else { continue };
                let dropped_out = &self.stated(&first.id)?.dropped_out;
                paper.options.retain(|option| {
                    between.contains(&option.id)
                        && !dropped_out
                            .contains(&DroppedOutFormat { constituency: key(&place), option: key(&option.id) })
                });
                if paper.options.len() == 1 {
                    let mut runoff = self.new_runoff(first, &contests)?;
                    runoff.write_options(&Contest {
                        constituencies: vec![Constituency { entitled: None, seats: None, ..paper }].into(),
                        ..first.clone()
                    });
                    self.format().contest.push(unspanned(runoff));
                }
            }
        }
        Ok(())
    }

    /// Returns a runoff of `first` without ballot papers. Titles `first` as the first round, unless it has another runoff.
    fn new_runoff(&mut self, first: &Contest, contests: &[Contest]) -> Result<ContestFormat, Error> {
        let titled = |round: Message| {
            let title = Message::in_each_language(|language| first.title.get(language).to_owned());
            Some(import::name(&if contests.len() == 1 {
                round
            } else {
                msg!("joined-by-stop", first = title, second = round)
            }))
        };
        let format = self.contest_mut(&first.id)?;
        let title = if let Some(earlier) = runoffs_of(contests, &first.id).next() {
            Some(unspanned(Name(earlier.title.clone())))
        } else {
            format.title = titled(msg!("title-first-round"));
            titled(msg!("title-second-round"))
        };
        let id = unused_contest_id(&format!("{}-2", first.id), contests);
        Ok(ContestFormat {
            title,
            level: format.level.clone(),
            rule: format.rule.clone(),
            round: Some(unspanned(2)),
            follows: Some(key(&first.id)),
            ..ContestFormat::new(id, *format.kind.get_ref())
        })
    }

    fn has_votes(&self, contest: &Id, place: &Id, option: &Id) -> bool {
        let paper = self.loaded.election.contest(contest).and_then(|contest| contest.constituency(place));
        let index = paper.and_then(|paper| paper.options.iter().position(|known| known.id == *option));
        let mut stations = counted_stations(&self.loaded, contest).iter();
        index.is_none_or(|index| {
            stations.any(|station| station.constituency == *place && station.count.votes[index] > 0)
        })
    }

    /// Adds to a runoff's ballot paper the `expected` finalists who are not `found` in its files because they received
    /// no votes. Returns an error if the files have votes for a candidate who did not qualify.
    pub(super) fn complete_runoff_pair(
        &mut self,
        contest: &Id,
        place: &Id,
        expected: &[Id],
        found: &[Id],
    ) -> Result<(), ImportError> {
        let contests = self.contests()?;
        let options =
            contests.iter().filter_map(|contest| contest.constituency(place)).flat_map(|paper| &paper.options);
        let options: BTreeMap<&Id, &BallotOption> = options.rev().map(|option| (&option.id, option)).collect();
        let only_in = |ids: &[Id], others: &[Id]| -> Vec<&BallotOption> {
            ids.iter().filter(|id| !others.contains(id)).filter_map(|id| options.get(id).copied()).collect()
        };
        let (missing, unexpected) = (only_in(expected, found), only_in(found, expected));
        let names = |options: &[&BallotOption]| quoted_names(options.iter().map(|option| option_name(option)));
        let second = contests.iter().find(|second| second.id == *contest);
        let first = second.and_then(Contest::first_round).unwrap_or(contest);
        if let Some(dropped) = unexpected.iter().find(|option| {
            has_dropped_out(&contests, first, place, &option.id) && self.has_votes(contest, place, &option.id)
        }) {
            return Err(option_error("--second-round", msg!("withdrawn-has-runoff-votes", name = names(&[dropped]))));
        }
        let withdrawn: Vec<Argument> =
            missing.iter().map(|option| withdrawn_option(&contests, first, place, option_name(option))).collect();
        // A table may keep a column of zeros for candidates who did not reach the runoff.
        let fits = unexpected.iter().all(|option| !self.has_votes(contest, place, &option.id))
            && missing.is_empty() != unexpected.is_empty();
        let (true, Some(mut second)) = (fits, second.cloned()) else {
            let question = msg!(
                "ask-who-withdrew",
                expected = names(&only_in(expected, &[])),
                found = names(&only_in(found, &[]))
            );
            let answer = (!missing.is_empty()).then(|| Answer::new(withdrawn, msg!("choice-next-candidate")));
            let answers = answer.into_iter().chain([Answer::advice(msg!("hint-wrong-runoff-files"))]);
            return Err(ask(Check::Rounds, "`--second-round`", question, answers));
        };
        for paper in second.constituencies.iter_mut().filter(|paper| paper.id == *place) {
            paper.options.retain(|option| unexpected.iter().all(|other| other.id != option.id));
            paper.options.extend(missing.iter().copied().cloned());
        }
        self.write_options(&second)?;
        if missing.is_empty() {
            return Ok(());
        }
        self.format().count_missing_as_zero(contest, true);
        self.assume(&msg!("assumed-no-runoff-votes", names = names(&missing), options = Argument::typed(&withdrawn)));
        Ok(())
    }
}

/// Returns the runoff that follows the contest `first` in a constituency.
pub(super) fn runoff_in<'c>(contests: &'c [Contest], first: &Id, place: &Id) -> Option<&'c Constituency> {
    runoffs_of(contests, first).find_map(|second| second.constituency(place))
}

pub(super) fn has_dropped_out(contests: &[Contest], first: &Id, place: &Id, option: &Id) -> bool {
    runoffs_of(contests, first).any(|contest| match &contest.round {
        Round::Second { dropped_out, .. } => {
            dropped_out.iter().any(|out| (&out.constituency, &out.option) == (place, option))
        }
        Round::First => false,
    })
}

fn mixed_runoffs_error() -> ImportError {
    option_error("--second-round", msg!("runoffs-added-separately"))
}

/// Finds the first-round contest that `second` follows: the only one, the one with its candidates, or the one with its
/// ID. `runoff_count` is the number of second-round contests.
fn first_round_of<'f>(second: &Contest, first_rounds: &[&'f Contest], runoff_count: usize) -> Option<&'f Contest> {
    if let [only] = first_rounds {
        return (runoff_count == 1).then_some(only);
    }
    let first_rounds = || first_rounds.iter().copied();
    // A finalist may have a namesake in another contest.
    let has_all = |paper| has_all_candidates(paper, all_options(second));
    single(first_rounds().filter(|first| contests_share_candidates(first, second)))
        .or_else(|| first_rounds().find(|first| area_key(first.id.as_str()) == area_key(second.id.as_str())))
        .or_else(|| single(first_rounds().filter(|first| first.constituencies.iter().any(has_all))))
}

impl Addition {
    /// Gives the constituencies and candidates of the `second` round the IDs that they have in the `first`, and returns it
    /// with these.
    fn use_first_round_ids(&mut self, second: &Contest, first: &Contest) -> Result<Contest, ImportError> {
        let (mut renamed, mut ids, mut is_unmapped) = (second.clone(), BTreeMap::new(), false);
        for paper in &mut renamed.constituencies {
            let earlier = first_round_constituency(paper, first, !is_divided(second)).ok_or_else(|| {
                ask(
                    Check::Rounds,
                    &self.file,
                    msg!("runoff-constituency-unknown", constituency = paper.id, known = constituency_names(first)),
                    [],
                )
            })?;
            for option in &mut paper.options {
                let is_same = |other: &&BallotOption| {
                    names_match(option_name(other), option_name(option))
                        || (other.role, option.role) == (Role::AgainstAll, Role::AgainstAll)
                };
                match earlier.options.iter().find(is_same) {
                    Some(known) => {
                        ids.insert(option.id.to_string(), known.id.to_string());
                        *option = BallotOption {
                            role: if known.role == Role::Withdrawn { option.role } else { known.role },
                            ..known.clone()
                        };
                    }
                    None if option.role != Role::Contender => {}
                    None => return Err(unknown_candidate_error(option_name(option), earlier, &self.file)),
                }
            }
            // No row needs to name the only constituency.
            is_unmapped |= paper.id != earlier.id;
            (paper.id, paper.name, paper.entitled) =
                (earlier.id.clone(), earlier.name.clone(), paper.entitled.or(earlier.entitled));
        }
        renamed.constituencies = renamed.constituencies.to_vec().into();
        ids.retain(|old, new| old != new);
        let (has_gaps, format) = (has_gaps(&self.loaded), self.format());
        for source in format.sources(&second.id) {
            source.rename_options(&ids);
            source.keys().constituency.take_if(|_| is_unmapped);
        }
        if !has_gaps {
            format.count_missing_as_zero(&second.id, false);
        }
        let own = format.contest_mut(&second.id)?;
        (own.constituency, own.constituencies) = (Vec::new(), None);
        own.write_options(&renamed);
        own.entitled = renamed.constituency(&Id::nation()).and_then(|paper| paper.entitled).map(unspanned);
        Ok(renamed)
    }
}

/// Finds the first-round constituency that matches the runoff's `paper`. If it is the only one to vote again
/// (`is_only`), it is matched by its candidates, whatever its name.
fn first_round_constituency<'f>(paper: &Constituency, first: &'f Contest, is_only: bool) -> Option<&'f Constituency> {
    let mut by_names: Vec<&Constituency> =
        first.constituencies.iter().filter(|other| shares_candidates(other, paper)).collect();
    // A finalist may have a namesake elsewhere.
    if by_names.len() > 1 && first.constituency(&paper.id).is_none() {
        by_names.retain(|other| has_all_candidates(other, &paper.options));
    }
    match (&first.constituencies[..], &by_names[..]) {
        ([only], _) | (_, &[only]) if is_only => Some(only),
        _ => first.constituency(&paper.id),
    }
}

/// Returns the answers to a question about a name that `paper` lacks.
pub(super) fn name_answers(written: &str, paper: &Constituency) -> [Answer; 2] {
    let names = || paper.options.iter().map(option_name);
    let suggestion = names().find(|other| words::are_alike(written, other)).or_else(|| nearest(written, names()));
    [
        match suggestion {
            Some(suggestion) => Answer::new([Argument::same(written, suggestion)], msg!("choice-same-name")),
            None => other_spelling_answer(written),
        },
        Answer::new([Argument::new("invalid", written)], msg!("choice-spoilt-ballot")),
    ]
}

/// Returns the question about a name in the runoff that did not stand in the first round.
fn unknown_candidate_error(written: &str, earlier: &Constituency, file: &str) -> ImportError {
    let names = quoted_names(earlier.options.iter().map(option_name));
    ask(Check::ChoiceUnknown, file, msg!("ask-unknown-runoff-name", written, names), name_answers(written, earlier))
}
