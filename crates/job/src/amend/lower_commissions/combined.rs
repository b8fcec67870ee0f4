//! Merges the contests and ballot papers of the parts. The matches found here are written into each `[[below]]` table
//! and verified by the count.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_ingest::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Party, Region, Role, Round};
use saylau_tally::finding::Code;
use saylau_tally::iter::single;
use saylau_tally::text::{Id, Language, Text};
use saylau_tally::{ListSettings, ThresholdIn};

use crate::contests::{all_options, is_second_round, option_name};
use crate::lower_results::{PartResult, is_same_vote, is_unnamed};
use crate::names::{can_be_id, match_key, names_match, unused_name};
use crate::options::request::{Request, ask, other_spelling_answer};

/// The ID prefix of a contest for one term of the Senate.
const TERM: &str = "term-";

/// The election that combines the results added so far.
pub(super) struct CombinedElection<'r> {
    pub election: Election,
    /// The day of each runoff.
    pub days: BTreeMap<Id, Date>,
    /// The contests in which a part assumes that no station is missing.
    pub assume_stations: BTreeSet<Id>,
    /// The contests in which a part assumes that no ballots were invalid.
    pub assume_no_invalid: BTreeSet<Id>,
    /// The list settings that the parts state for each contest.
    pub list_settings: BTreeMap<Id, ListSettings>,
    /// The title of the first part that consists of a single question. The title is the text of that question.
    question: Option<String>,
    request: &'r Request<'r>,
    is_stored: bool,
}

/// Maps a part's contest IDs and names to those of the combined election.
#[derive(Default)]
pub(super) struct Renamed {
    pub contests: BTreeMap<String, String>,
    pub names: BTreeMap<String, String>,
}

/// Returns `name` after applying `--same`.
pub(super) fn respell<'n>(name: &'n str, same: &'n [(String, String)]) -> &'n str {
    same.iter().find(|(written, _)| is_alike(written, name)).map_or(name, |(_, corrected)| corrected)
}

pub(super) fn is_alike(left: &str, right: &str) -> bool {
    left == right || (names_match(left, right) && !match_key(left).is_empty())
}

/// Adds the list settings of a part to the `known` ones. Returns an error if they give a list different thresholds,
/// unless `--list-threshold` overrides both.
fn merge_list_settings(
    known: ListSettings,
    part: &ListSettings,
    request: &Request,
) -> Result<ListSettings, ImportError> {
    let mut all = part.other_names().fold(known, ListSettings::others);
    for (list, threshold) in part.list_thresholds() {
        let list = respell(list, &request.reading.same);
        let is_settled = request.details.list_thresholds.iter().any(|(given, _)| is_alike(given, list));
        if !is_settled && all.list_thresholds().any(|(other, existing)| other == list && existing != threshold) {
            return Err(msg!("parts-differ-threshold", list).into());
        }
        all = all.list_threshold(list, threshold);
    }
    Ok(if part.is_national() { all.threshold_in(ThresholdIn::Nation) } else { all })
}

fn unused_id<'i>(wanted: &Id, taken: &(impl Iterator<Item = &'i Id> + Clone)) -> Id {
    Id::new(unused_name(wanted.as_str(), |id| taken.clone().all(|other| other.as_str() != id)))
        .unwrap_or_else(|_| wanted.clone())
}

impl<'r> CombinedElection<'r> {
    pub(super) fn new(election: Election, days: BTreeMap<Id, Date>, request: &'r Request<'r>) -> Self {
        let (assume_stations, assume_no_invalid) = Default::default();
        Self {
            is_stored: !election.contests.is_empty(),
            election,
            days,
            assume_stations,
            assume_no_invalid,
            list_settings: BTreeMap::new(),
            question: None,
            request,
        }
    }

    /// Adds a result's regions, contests and ballot papers. A contest held on another day is skipped, and the count
    /// rejects it later.
    pub(super) fn add(
        &mut self,
        received: &PartResult,
        is_runoff: bool,
        renamed: &mut Renamed,
    ) -> Result<(), ImportError> {
        let part = &received.record.election;
        self.remember_question(received);
        if let Some(first) = &self.question
            && let Some(new) = single_question(part)
            && !is_alike(first, new)
        {
            self.ask_if_one_question(received, first, new)?;
        }
        for region in &part.regions {
            let id = self.place_id(
                &region.id,
                self.election.regions.iter().map(|known| &known.id),
                part.regions.iter().map(|sibling| &sibling.id),
            );
            renamed.names.insert(region.id.to_string(), id.to_string());
            if self.election.regions.iter().all(|known| known.id != id) {
                self.election.regions.push(Region { id, ..region.clone() });
            }
        }
        let is_runoff = is_runoff && !part.contests.iter().any(is_second_round);
        let (second_rounds, first_rounds): (Vec<_>, Vec<_>) =
            part.contests.iter().partition(|contest| is_second_round(contest));
        for theirs in first_rounds.into_iter().chain(second_rounds) {
            let is_runoff = is_runoff || is_second_round(theirs);
            let Some(index) = self.add_contest(received, theirs, is_runoff, renamed)? else { continue };
            let ours = &mut self.election.contests[index];
            // If the parts disagree, clear the value, so that the higher commission is asked.
            if let ContestKind::Referendum { amends_constitution: theirs @ Some(_), .. } = theirs.kind
                && let ContestKind::Referendum { amends_constitution: amends, .. } = &mut ours.kind
                && *amends != theirs
            {
                *amends = None;
            }
            renamed.contests.insert(theirs.id.to_string(), ours.id.to_string());
            self.assume_stations.extend(received.record.listed(Code::StationsNotStated).map(|_| ours.id.clone()));
            self.assume_no_invalid.extend(received.assumes_no_invalid(theirs).then(|| ours.id.clone()));
            let known = self.list_settings.remove(&ours.id).unwrap_or_default();
            self.list_settings.insert(ours.id.clone(), merge_list_settings(known, &theirs.lists, self.request)?);
            for paper in &theirs.constituencies {
                self.add_paper(index, received, theirs, paper, renamed)?;
            }
        }
        Ok(())
    }

    /// Stores the question of the first result that has one, for comparison with later results.
    pub(super) fn remember_question(&mut self, received: &PartResult) {
        self.question = self.question.take().or_else(|| single_question(&received.record.election).map(str::to_owned));
    }

    /// Returns the ID of the `known` place that matches `id`, or a new ID. Places that the part itself distinguishes
    /// are never merged.
    fn place_id<'i>(
        &self,
        id: &Id,
        mut known: impl Iterator<Item = &'i Id>,
        siblings: impl Iterator<Item = &'i Id>,
    ) -> Id {
        let name = respell(id.as_str(), &self.request.reading.same);
        let is_unambiguous = siblings.filter(|other| is_alike(other.as_str(), id.as_str())).count() == 1;
        let found = known.find(|known| is_unambiguous && is_alike(known.as_str(), name));
        found.cloned().or_else(|| Id::new(name).ok()).unwrap_or_else(|| id.clone())
    }

    /// Returns the index of a part's contest in the combined election, adding the contest if it is new.
    fn add_contest(
        &mut self,
        received: &PartResult,
        theirs: &Contest,
        is_runoff: bool,
        renamed: &Renamed,
    ) -> Result<Option<usize>, ImportError> {
        let day = received.day(theirs);
        let known = match theirs.first_round() {
            Some(first) => {
                let Some(first) = renamed.contests.get(first.as_str()) else { return Ok(None) };
                self.election.contests.iter().position(|contest| contest.id.as_str() == first)
            }
            None => self.counterpart(received, theirs)?,
        };
        let contests = &mut self.election.contests;
        let mut new = Contest { constituencies: Vec::new().into(), ..theirs.clone() };
        if let Some(first) = known.map(|index| &contests[index]).filter(|first| is_runoff && !is_second_round(first)) {
            let day = self.request.details.second_date.unwrap_or(day).max(self.election.date);
            let is_same_runoff = |contest: &Contest| {
                contest.first_round() == Some(&first.id) && self.days.get(&contest.id) == Some(&day)
            };
            if let Some(index) = contests.iter().position(is_same_runoff) {
                return Ok(Some(index));
            }
            new.id = unused_id(&first.id, &contests.iter().map(|contest| &contest.id));
            (new.kind, new.round) =
                (first.kind.clone(), Round::Second { follows: first.id.clone(), dropped_out: Vec::new() });
            self.days.insert(new.id.clone(), day);
        } else if day != self.election.date {
            return Ok(None);
        } else if known.is_some() {
            return Ok(known);
        } else {
            new.id = unused_id(&theirs.id, &contests.iter().map(|contest| &contest.id));
            if let Round::Second { follows, .. } = &mut new.round {
                *follows = new.id.clone();
            }
        }
        if theirs.title == Text::same(theirs.id.as_str()) && is_runoff {
            new.title = Text::same(new.id.as_str());
        }
        contests.push(new);
        Ok(Some(contests.len() - 1))
    }

    /// Finds the counterpart of a contest that does not follow another: by its title, or as the only contest of its
    /// kind on both sides.
    fn counterpart(&self, received: &PartResult, theirs: &Contest) -> Result<Option<usize>, ImportError> {
        let title = |contest: &Contest| contest.title.get(Language::English).to_owned();
        let is_compatible = |contest: &Contest| {
            let is_term = [contest, theirs]
                .iter()
                .any(|contest| contest.kind == ContestKind::Senate && contest.id.as_str().starts_with(TERM));
            contest.first_round().is_none() && is_same_vote(contest, theirs) && (!is_term || contest.id == theirs.id)
        };
        let has_title = |contest: &Contest| is_alike(&title(contest), &title(theirs));
        let is_identical = |contest: &Contest| has_title(contest) && contest.id == theirs.id;
        // Adding a runoff changes the title of the first round.
        let has_id = |contest: &Contest| contest.id == theirs.id && matches!(contest.kind, ContestKind::Custom(_));
        let criteria: [&dyn Fn(&Contest) -> bool; 4] = [&is_identical, &has_title, &has_id, &|_| true];
        let found = criteria.into_iter().find_map(|fits| {
            let matches = |contest: &Contest| is_compatible(contest) && fits(contest);
            let is_unique =
                single(received.record.election.contests.iter().filter(|contest| matches(contest))).is_some();
            let found = self.election.contests.iter().enumerate().filter(|(_, contest)| matches(contest));
            if is_unique { single(found) } else { None }
        });
        let Some((index, ours)) = found else { return Ok(None) };
        // Matching candidates confirm that two contests are the same, but “yes” and “no” do not.
        if !has_title(ours) && all_options(theirs).all(is_unnamed) {
            self.ask_if_one_question(received, &title(ours), &title(theirs))?;
        }
        Ok(Some(index))
    }

    fn ask_if_one_question(&self, received: &PartResult, first: &str, second: &str) -> Result<(), ImportError> {
        let text = msg!("ask-merge-questions", first, second);
        let (part, hint) = (received.part().unwrap_or_default(), msg!("hint-omit-result"));
        self.request.require_confirmation("several-votes=questions", Check::SeveralVotes, part, text, hint)
    }

    fn add_paper(
        &mut self,
        index: usize,
        received: &PartResult,
        contest: &Contest,
        theirs: &Constituency,
        renamed: &mut Renamed,
    ) -> Result<(), ImportError> {
        let ours = &self.election.contests[index];
        let first = ours.first_round().and_then(|first| self.election.contest(first));
        let known = first.unwrap_or(ours).constituencies.iter().map(|paper| &paper.id);
        let id = self.place_id(&theirs.id, known, contest.constituencies.iter().map(|paper| &paper.id));
        renamed.names.insert(theirs.id.to_string(), id.to_string());
        let region =
            theirs.region.as_ref().and_then(|region| Id::new(renamed.names.get(region.as_str())?.as_str()).ok());
        let earlier = first.and_then(|first| first.constituency(&id)).map(|paper| paper.options.clone());
        let is_settled = self.is_stored && ours.constituency(&id).is_some();
        let mut paper = ours.constituency(&id).cloned().unwrap_or_else(|| {
            let name = if id == theirs.id { theirs.name.clone() } else { Text::same(id.as_str()) };
            Constituency {
                id,
                name,
                region: region.clone(),
                seats: theirs.seats,
                entitled: None,
                options: Vec::new().into(),
            }
        });
        paper.region.take_if(|existing| region.as_ref() != Some(existing));
        let votes = received.record.count_of(&contest.id, &theirs.id).map_or(&[][..], |count| &count.votes);
        // A table may keep a column of zeros for candidates who did not reach the runoff.
        let has_eliminated =
            earlier.is_some() && theirs.options.iter().filter(|option| !is_unnamed(option)).count() > 2;
        let earlier = earlier.unwrap_or_default();
        for (position, option) in theirs.options.iter().enumerate() {
            if has_eliminated && !is_unnamed(option) && votes.get(position) <= Some(&0) {
                continue;
            }
            let has_namesake = theirs
                .options
                .iter()
                .any(|other| other.id != option.id && is_alike(option_name(other), option_name(option)));
            let mut new = self.map_option(option, &received.record.election);
            let is_same_option = |existing: &BallotOption| match (is_unnamed(&new), has_namesake) {
                (true, _) => existing.role == new.role,
                (false, true) => existing.id == new.id && existing.name == new.name,
                (false, false) => {
                    Language::ALL.iter().any(|language| is_alike(existing.name.get(*language), option_name(&new)))
                }
            };
            let position = if let Some(position) = paper.options.iter().position(is_same_option) {
                self.merge_option(&mut paper.options[position], &new, received)?;
                position
            } else {
                match earlier.iter().find(|existing| is_same_option(existing)) {
                    Some(known) => new = known.clone(),
                    None => {
                        new.id = unused_id(&new.id, &paper.options.iter().chain(&earlier).map(|existing| &existing.id));
                    }
                }
                // Ask now: an earlier acceptance of differing ballot papers would silently cover this name.
                if is_settled {
                    let (name, part) = (option_name(&new), received.part().unwrap_or_default());
                    let question = Question::new(
                        Check::ChoiceUnknown,
                        part,
                        msg!("ask-new-name", name),
                        [other_spelling_answer(name)],
                    );
                    self.request.ask_unless_confirmed(&format!("name={name}"), question)?;
                }
                paper.options.push(new);
                paper.options.len() - 1
            };
            renamed.names.insert(option_name(option).to_owned(), option_name(&paper.options[position]).to_owned());
        }
        let papers = &mut self.election.contests[index].constituencies;
        if let Some(known) = papers.iter_mut().find(|known| known.id == paper.id) {
            *known = paper;
        } else {
            if let Some(question) =
                papers.iter().find_map(|known| duplicate_constituency_question(known, &paper, contest, received))
            {
                self.request.ask_unless_confirmed(&format!("several-votes={}", paper.id), question)?;
            }
            papers.push(paper);
        }
        Ok(())
    }

    /// Returns a part's option, with its name and party mapped to those of the combined election.
    fn map_option(&mut self, theirs: &BallotOption, part: &Election) -> BallotOption {
        let (mut option, corrected) = (theirs.clone(), respell(option_name(theirs), &self.request.reading.same));
        if corrected != option_name(theirs) {
            option.name = Text::same(corrected);
            if can_be_id(corrected)
                && let Ok(id) = Id::new(corrected)
            {
                option.id = id;
            }
        }
        option.party = part.party_of(theirs).map(|party| {
            let (written, parties) = (party.name.get(Language::English), &mut self.election.parties);
            let corrected = respell(written, &self.request.reading.same);
            if let Some(known) = parties.iter().find(|known| is_alike(known.name.get(Language::English), corrected)) {
                return known.id.clone();
            }
            let id = unused_id(&party.id, &parties.iter().map(|known| &known.id));
            let name = if corrected == written { party.name.clone() } else { Text::same(corrected) };
            parties.push(Party { id: id.clone(), name, color: party.color.clone() });
            id
        });
        option
    }

    /// Merges a part's details about an option into `ours`. If the parts contradict each other, `--candidates` decides.
    fn merge_option(
        &self,
        ours: &mut BallotOption,
        theirs: &BallotOption,
        received: &PartResult,
    ) -> Result<(), ImportError> {
        let differ = |a: Option<u64>, b: Option<u64>| a.zip(b).is_some_and(|(a, b)| a != b);
        let is_settled = self.is_stored && ours.role == Role::Withdrawn;
        ours.party = ours.party.take().or_else(|| theirs.party.clone());
        if (ours.role == theirs.role || is_settled)
            && !differ(ours.registered, theirs.registered)
            && !differ(ours.candidates, theirs.candidates)
        {
            (ours.registered, ours.candidates) =
                (ours.registered.or(theirs.registered), ours.candidates.or(theirs.candidates));
        } else if self.request.details.candidates.is_some() {
            (ours.role, ours.registered, ours.candidates) = (Role::Contender, None, None);
        } else {
            let question = msg!("ask-parts-disagree", name = option_name(ours));
            let answer = Answer::new([Argument::placeholder("candidates", "FILE")], msg!("choice-use-table"));
            return Err(ask(Check::PartsOverlap, received.part().unwrap_or_default(), question, [answer]));
        }
        Ok(())
    }
}

/// Returns the title of `election` if it consists of a single question.
fn single_question(election: &Election) -> Option<&str> {
    let [only] = &election.contests[..] else { return None };
    let is_question = all_options(only).all(is_unnamed);
    is_question.then(|| election.title.get(Language::English))
}

/// Returns a question if `known` and `new` appear to be one constituency under two names, which would fill its seats
/// twice.
fn duplicate_constituency_question(
    known: &Constituency,
    new: &Constituency,
    part_contest: &Contest,
    received: &PartResult,
) -> Option<Question> {
    let is_known = |option: &&BallotOption| {
        !is_unnamed(option) && known.options.iter().any(|other| is_alike(option_name(option), option_name(other)))
    };
    // The same lists stand in every constituency.
    let is_new = !part_contest.is_of_lists() && part_contest.constituency(&known.id).is_none();
    (is_new && new.options.iter().filter(is_known).count() > 1).then(|| {
        let same = Argument::same(new.id.as_str(), known.id.as_str());
        let text = msg!("ask-same-constituency", first = known.id, second = new.id);
        let answer = Answer::new([same], msg!("choice-same-name"));
        Question::new(Check::SeveralVotes, received.part().unwrap_or_default(), text, [answer])
    })
}
