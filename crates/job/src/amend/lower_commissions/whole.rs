//! Puts the contests and ballot papers of the parts together. What is matched here is written into each `[[below]]`,
//! and the count checks it.

use crate::names::{can_be_id, match_key};
use crate::request::{Request, ask};
use saylau_ingest::checks::Check;
use saylau_ingest::import::{Answer, Argument, ImportError, Question};
use std::collections::{BTreeMap, BTreeSet};

use crate::below::{Received, is_same_vote, is_unnamed};
use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Party, Region, Role, Round};
use saylau_tally::finding::Code;
use saylau_tally::text::{Id, Language, Text};
use saylau_tally::{ListSettings, ThresholdIn};

use crate::amend::candidates::name;
use crate::amend::is_second;
use crate::amend::runoff::numbered;

/// How the identifier of a contest for one term of the Senate begins.
const TERM: &str = "term-";

/// The election that the results so far are parts of.
pub(super) struct Whole<'r> {
    pub election: Election,
    /// The day of each runoff.
    pub days: BTreeMap<Id, Date>,
    /// The contests of which a part assumes that it has all its stations.
    pub assume_stations: BTreeSet<Id>,
    /// The contests of which a part assumes that no ballots were invalid.
    pub assume_no_invalid: BTreeSet<Id>,
    /// The list settings that the parts state for each contest.
    pub list_settings: BTreeMap<Id, ListSettings>,
    /// The title of the first part that answers one question. That title is the question.
    question: Option<String>,
    request: &'r Request<'r>,
    is_stored: bool,
}

/// What a part calls otherwise than the whole does.
#[derive(Default)]
pub(super) struct Renamed {
    pub contests: BTreeMap<String, String>,
    pub names: BTreeMap<String, String>,
}

/// A name after `--same`.
pub(super) fn respelt<'n>(name: &'n str, same: &'n [(String, String)]) -> &'n str {
    same.iter().find(|(written, _)| is_alike(written, name)).map_or(name, |(_, meant)| meant)
}

pub(super) fn is_alike(one: &str, other: &str) -> bool {
    one == other || (match_key(one) == match_key(other) && !match_key(one).is_empty())
}

/// Adds the list settings of a part to the `known` ones. Fails if they give a list different thresholds, unless
/// `--list-threshold` says which holds.
fn joined(known: ListSettings, part: &ListSettings, request: &Request) -> Result<ListSettings, ImportError> {
    let mut all = part.other_names().fold(known, ListSettings::others);
    for (list, threshold) in part.list_thresholds() {
        let list = respelt(list, &request.reading.same);
        let is_settled = request.hints.list_thresholds.iter().any(|(given, _)| is_alike(given, list));
        if !is_settled && all.list_thresholds().any(|(other, own)| other == list && own != threshold) {
            return Err(ImportError::Usage(msg!("parts-differ-threshold", list)));
        }
        all = all.list_threshold(list, threshold);
    }
    Ok(if part.is_national() { all.threshold_in(ThresholdIn::Nation) } else { all })
}

fn free_id<'i>(wanted: &Id, taken: &(impl Iterator<Item = &'i Id> + Clone)) -> Id {
    Id::new(numbered(wanted.as_str(), |id| taken.clone().all(|other| other.as_str() != id)))
        .unwrap_or_else(|_| wanted.clone())
}

impl<'r> Whole<'r> {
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

    /// Adds what a result has. A contest of another day is left out, for the count to refuse.
    pub(super) fn add(
        &mut self,
        received: &Received,
        is_runoff: bool,
        renamed: &mut Renamed,
    ) -> Result<(), ImportError> {
        let part = &received.record.election;
        self.note_question(received);
        if let Some((first, own)) =
            self.question.as_deref().zip(question(part)).filter(|(first, own)| !is_alike(first, own))
        {
            self.ask_if_one_question(received, first, own)?;
        }
        for region in &part.regions {
            let id = self.place(
                &region.id,
                self.election.regions.iter().map(|one| &one.id),
                part.regions.iter().map(|one| &one.id),
            );
            renamed.names.insert(region.id.to_string(), id.to_string());
            if self.election.regions.iter().all(|known| known.id != id) {
                self.election.regions.push(Region { id, ..region.clone() });
            }
        }
        let is_runoff = is_runoff && !part.contests.iter().any(is_second);
        let (seconds, firsts): (Vec<_>, Vec<_>) = part.contests.iter().partition(|one| is_runoff || is_second(one));
        for (theirs, is_runoff) in
            firsts.into_iter().map(|one| (one, false)).chain(seconds.into_iter().map(|one| (one, true)))
        {
            let Some(at) = self.contest(received, theirs, is_runoff, renamed)? else { continue };
            let ours = &mut self.election.contests[at];
            // Where the parts disagree, the commission above is asked.
            if let ContestKind::Referendum { amends_constitution: theirs @ Some(_), .. } = theirs.kind
                && let ContestKind::Referendum { amends_constitution: own, .. } = &mut ours.kind
            {
                *own = own.filter(|_| *own == theirs);
            }
            renamed.contests.insert(theirs.id.to_string(), ours.id.to_string());
            self.assume_stations.extend(received.record.listed(Code::StationsNotStated).map(|_| ours.id.clone()));
            self.assume_no_invalid.extend(received.assumes_no_invalid(theirs).then(|| ours.id.clone()));
            let known = self.list_settings.remove(&ours.id).unwrap_or_default();
            self.list_settings.insert(ours.id.clone(), joined(known, &theirs.lists, self.request)?);
            for paper in &theirs.constituencies {
                self.add_paper(at, received, (theirs, paper), renamed)?;
            }
        }
        Ok(())
    }

    /// Remembers the question of a result, for later ones to be compared with.
    pub(super) fn note_question(&mut self, received: &Received) {
        self.question = self.question.take().or_else(|| question(&received.record.election).map(str::to_owned));
    }

    /// The identifier of a place among those `known`. Two that a part tells apart stay apart.
    fn place<'i>(
        &self,
        id: &Id,
        mut known: impl Iterator<Item = &'i Id>,
        siblings: impl Iterator<Item = &'i Id>,
    ) -> Id {
        let name = respelt(id.as_str(), &self.request.reading.same);
        let is_clear = siblings.filter(|other| is_alike(other.as_str(), id.as_str())).count() == 1;
        let found = known.find(|known| is_clear && is_alike(known.as_str(), name));
        found.cloned().or_else(|| Id::new(name).ok()).unwrap_or_else(|| id.clone())
    }

    /// The index of a part's contest, which is added if it is new.
    fn contest(
        &mut self,
        received: &Received,
        theirs: &Contest,
        is_runoff: bool,
        renamed: &Renamed,
    ) -> Result<Option<usize>, ImportError> {
        let day = received.day(theirs);
        let known = match theirs.first_round() {
            Some(first) => {
                let Some(first) = renamed.contests.get(first.as_str()) else { return Ok(None) };
                self.election.contests.iter().position(|own| own.id.as_str() == first)
            }
            None => self.counterpart(received, theirs)?,
        };
        let contests = &mut self.election.contests;
        let mut new = Contest { constituencies: Vec::new().into(), ..theirs.clone() };
        if let Some(first) = known.map(|at| &contests[at]).filter(|first| is_runoff && !is_second(first)) {
            let day = self.request.hints.second_date.unwrap_or(day).max(self.election.date);
            let is_it = |own: &Contest| own.first_round() == Some(&first.id) && self.days.get(&own.id) == Some(&day);
            if let Some(at) = contests.iter().position(is_it) {
                return Ok(Some(at));
            }
            new.id = free_id(&first.id, &contests.iter().map(|own| &own.id));
            (new.kind, new.round) =
                (first.kind.clone(), Round::Second { follows: first.id.clone(), dropped_out: Vec::new() });
            self.days.insert(new.id.clone(), day);
        } else if day != self.election.date {
            return Ok(None);
        } else if known.is_some() {
            return Ok(known);
        } else {
            new.id = free_id(&theirs.id, &contests.iter().map(|own| &own.id));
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

    /// Finds a contest that follows no other: by its title, or as the only one of its kind on both sides.
    fn counterpart(&self, received: &Received, theirs: &Contest) -> Result<Option<usize>, ImportError> {
        let title = |one: &Contest| one.title.get(Language::English).to_owned();
        let is_like = |one: &Contest| {
            let is_term =
                [one, theirs].iter().any(|one| one.kind == ContestKind::Senate && one.id.as_str().starts_with(TERM));
            one.first_round().is_none() && is_same_vote(one, theirs) && (!is_term || one.id == theirs.id)
        };
        let has_title = |one: &Contest| is_alike(&title(one), &title(theirs));
        let is_twin = |one: &Contest| has_title(one) && one.id == theirs.id;
        // A runoff gives the first round another title.
        let has_id = |one: &Contest| one.id == theirs.id && matches!(one.kind, ContestKind::Custom(_));
        let ways: [&dyn Fn(&Contest) -> bool; 4] = [&is_twin, &has_title, &has_id, &|_| true];
        let found = ways.into_iter().find_map(|fits| {
            let is_alone =
                received.record.election.contests.iter().filter(|one| is_like(one) && fits(one)).count() == 1;
            let mut found = self.election.contests.iter().enumerate().filter(|(_, one)| is_like(one) && fits(one));
            found.next().filter(|_| is_alone && found.next().is_none())
        });
        let Some((at, ours)) = found else { return Ok(None) };
        // Candidates show whether two contests are one. Yes and no do not.
        if !has_title(ours) && theirs.constituencies.iter().flat_map(|paper| &paper.options).all(is_unnamed) {
            self.ask_if_one_question(received, &title(ours), &title(theirs))?;
        }
        Ok(Some(at))
    }

    fn ask_if_one_question(&self, received: &Received, one: &str, other: &str) -> Result<(), ImportError> {
        let text = msg!("ask-merge-questions", first = one, second = other);
        let advice = Answer::advice(msg!("hint-omit-result"));
        let question = Question::new(Check::SeveralVotes, received.part().unwrap_or_default(), text, [advice]);
        self.request.doubt("several-votes=questions", question)
    }

    fn add_paper(
        &mut self,
        at: usize,
        received: &Received,
        (contest, theirs): (&Contest, &Constituency),
        renamed: &mut Renamed,
    ) -> Result<(), ImportError> {
        let ours = &self.election.contests[at];
        let first = ours.first_round().and_then(|first| self.election.contest(first));
        let known = first.unwrap_or(ours).constituencies.iter().map(|one| &one.id);
        let id = self.place(&theirs.id, known, contest.constituencies.iter().map(|one| &one.id));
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
        paper.region.take_if(|own| region.as_ref() != Some(own));
        let votes = received.record.count_of(&contest.id, &theirs.id).map_or(&[][..], |count| &count.votes);
        // A table may keep a column of zeros for whoever did not reach the runoff.
        let has_idle = earlier.is_some() && theirs.options.iter().filter(|one| !is_unnamed(one)).count() > 2;
        let earlier = earlier.unwrap_or_default();
        for (_, option) in theirs
            .options
            .iter()
            .enumerate()
            .filter(|(at, one)| !has_idle || is_unnamed(one) || votes.get(*at) > Some(&0))
        {
            let has_namesake =
                theirs.options.iter().any(|other| other.id != option.id && is_alike(name(other), name(option)));
            let mut new = self.option(option, &received.record.election);
            let is_it = |own: &BallotOption| match (is_unnamed(&new), has_namesake) {
                (true, _) => own.role == new.role,
                (false, true) => own.id == new.id && own.name == new.name,
                (false, false) => Language::ALL.iter().any(|language| is_alike(own.name.get(*language), name(&new))),
            };
            let own = if let Some(own) = paper.options.iter().position(is_it) {
                self.agree(&mut paper.options[own], &new, received)?;
                own
            } else {
                match earlier.iter().find(|own| is_it(own)) {
                    Some(known) => new = known.clone(),
                    None => new.id = free_id(&new.id, &paper.options.iter().chain(&earlier).map(|own| &own.id)),
                }
                // An earlier acceptance of ballot papers that differ would cover this name unseen.
                if is_settled {
                    let same = Argument { has_placeholder: true, ..Argument::same(name(&new), "NAME") };
                    let question = Question::new(
                        Check::ChoiceUnknown,
                        received.part().unwrap_or_default(),
                        msg!("ask-new-name", name = name(&new)),
                        [Answer::new([same], msg!("choice-spelling-of"))],
                    );
                    self.request.doubt(&format!("name={}", name(&new)), question)?;
                }
                paper.options.push(new);
                paper.options.len() - 1
            };
            renamed.names.insert(name(option).to_owned(), name(&paper.options[own]).to_owned());
        }
        let papers = &mut self.election.contests[at].constituencies;
        if let Some(known) = papers.iter_mut().find(|known| known.id == paper.id) {
            *known = paper;
        } else {
            if let Some(question) = papers.iter().find_map(|known| twin_question(known, &paper, contest, received)) {
                self.request.doubt(&format!("several-votes={}", paper.id), question)?;
            }
            papers.push(paper);
        }
        Ok(())
    }

    /// A part's option with its name and its party as the whole has them.
    fn option(&mut self, theirs: &BallotOption, part: &Election) -> BallotOption {
        let (mut option, meant) = (theirs.clone(), respelt(name(theirs), &self.request.reading.same));
        if meant != name(theirs) {
            option.name = Text::same(meant);
            option.id = Id::new(meant).ok().filter(|_| can_be_id(meant)).unwrap_or(option.id);
        }
        option.party = part.party_of(theirs).map(|party| {
            let (written, parties) = (party.name.get(Language::English), &mut self.election.parties);
            let meant = respelt(written, &self.request.reading.same);
            if let Some(known) = parties.iter().find(|known| is_alike(known.name.get(Language::English), meant)) {
                return known.id.clone();
            }
            let id = free_id(&party.id, &parties.iter().map(|known| &known.id));
            let name = if meant == written { party.name.clone() } else { Text::same(meant) };
            parties.push(Party { id: id.clone(), name, color: party.color.clone() });
            id
        });
        option
    }

    /// Takes over what a part knows of an option. Where parts contradict each other, `--candidates` decides.
    fn agree(&self, own: &mut BallotOption, theirs: &BallotOption, received: &Received) -> Result<(), ImportError> {
        let differ = |one: Option<u64>, other: Option<u64>| one.zip(other).is_some_and(|(one, other)| one != other);
        let is_settled = self.is_stored && own.role == Role::Withdrawn;
        own.party = own.party.take().or_else(|| theirs.party.clone());
        if (own.role == theirs.role || is_settled)
            && !differ(own.registered, theirs.registered)
            && !differ(own.candidates, theirs.candidates)
        {
            (own.registered, own.candidates) =
                (own.registered.or(theirs.registered), own.candidates.or(theirs.candidates));
        } else if self.request.hints.candidates.is_some() {
            (own.role, own.registered, own.candidates) = (Role::Contender, None, None);
        } else {
            let question = msg!("ask-parts-disagree", name = name(own));
            let answer = Answer::new([Argument::placeholder("candidates", "FILE")], msg!("choice-use-table"));
            return Err(ask(Check::PartsOverlap, received.part().unwrap_or_default().to_owned(), question, [answer]));
        }
        Ok(())
    }
}

/// The title of an election that consists of one question.
fn question(election: &Election) -> Option<&str> {
    let [only] = &election.contests[..] else { return None };
    let is_question = only.constituencies.iter().flat_map(|paper| &paper.options).all(is_unnamed);
    is_question.then(|| election.title.get(Language::English))
}

/// One constituency under two names would elect twice.
fn twin_question(known: &Constituency, new: &Constituency, of_part: &Contest, received: &Received) -> Option<Question> {
    let is_known =
        |one: &&BallotOption| !is_unnamed(one) && known.options.iter().any(|other| is_alike(name(one), name(other)));
    // The same lists stand in every constituency.
    let is_new = !of_part.is_of_lists() && of_part.constituency(&known.id).is_none();
    (is_new && new.options.iter().filter(is_known).count() > 1).then(|| {
        let same = Argument::same(new.id.as_str(), known.id.as_str());
        let text = msg!("ask-same-constituency", first = known.id, second = new.id);
        let answer = Answer::new([same], msg!("choice-same-name"));
        Question::new(Check::SeveralVotes, received.part().unwrap_or_default(), text, [answer])
    })
}
