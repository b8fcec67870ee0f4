//! Says how blocks belong together where that is evident, and lays them out as files accordingly.

use saylau_draft::amend::Plan;
use saylau_draft::ask::common::{add_up, count_apart, each_sheet_alone};
use saylau_draft::ask::{Answer, Argument, TallyError};
use saylau_draft::request::{ColumnOption, DraftKind, Request, is_one_contest};
use saylau_tally::message::say;

use super::copies::{Arrangement, distinct};
use super::sheets::Sheets;
use super::votes::{self, Vote, are_different, by_titles, have_own_names};

/// How blocks belong together.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Relation {
    Parts,
    Votes,
    Rounds,
}

impl Relation {
    pub(super) const ALL: [Self; 3] = [Self::Rounds, Self::Votes, Self::Parts];

    pub(super) fn answer(self) -> Answer {
        match self {
            Self::Parts => add_up(),
            Self::Votes => each_sheet_alone(),
            Self::Rounds => Answer::new([Argument::column("round", "file")], say!("no, the last is the runoff")),
        }
    }

    pub(super) fn is_told_by(self, option: &ColumnOption) -> bool {
        self.answer().arguments[0].value == option.text
    }
}

impl<'s> Sheets<'s> {
    /// The votes that are to stand alone. If the titles name none, each block is one.
    pub(super) fn separate_votes(&self) -> Vec<Vote<'s>> {
        let alone = |part: &votes::Part<'s>| Vote { name: self.blocks[part.at].2.clone(), parts: vec![part.clone()] };
        if let [only] = &self.votes[..] { only.parts.iter().map(alone).collect() } else { self.votes.clone() }
    }

    /// The votes in the files of `--second-round`. Their blocks are numbered after all others.
    fn runoff_votes(&self) -> Vec<Vote<'s>> {
        let mut votes =
            by_titles(&self.runoff.iter().flat_map(|sheet| &sheet.blocks).collect::<Vec<_>>(), &self.request.choices);
        votes.iter_mut().flat_map(|vote| &mut vote.parts).for_each(|part| part.at += self.blocks.len());
        votes
    }

    /// The sheets that could be read as ballots, though they do not look so: they may list the candidates.
    pub(super) fn doubtful_sheets(&self) -> impl Iterator<Item = &str> {
        self.others.iter().filter_map(|sheet| sheet.name.as_deref())
    }

    /// Whether each of several sheets has the same different votes, so that `station=file` can only mean the sheets.
    pub(super) fn are_stations_of_several_votes(&self) -> bool {
        self.votes.len() > 1
            && self.blocks.iter().all(|(_, block, _)| block.place.is_some())
            && are_different(&self.votes, &self.request.choices)
    }

    pub(super) fn may_be_rounds(&self) -> bool {
        self.request.choices.may_have_runoff() && self.runoff.is_empty() && !self.request.hints.is_runoff
    }

    pub(super) fn evident_relation(&self) -> Option<Relation> {
        let (Request { choices, hints, .. }, votes) = (self.request, &self.votes);
        let runoff = self.runoff_votes();
        if runoff.len() > votes.len() || !runoff.iter().all(Vote::is_whole) || self.doubtful_sheets().next().is_some() {
            return None;
        }
        let has_runoff = self.may_be_rounds()
            && votes.iter().any(Vote::is_runoff)
            && (choices.kind != DraftKind::Custom || hints.second_date.is_some());
        let are_apart = |votes: &[Vote]| !is_one_contest(choices) && are_different(votes, choices);
        match &votes[..] {
            [only] if only.is_whole() => Some(Relation::Parts),
            [_] => (!is_one_contest(choices) && votes[0].has_places() && are_apart(&self.separate_votes()))
                .then_some(Relation::Votes),
            _ if !votes.iter().all(Vote::is_whole) => None,
            _ if has_runoff => {
                let first: Vec<Vote> = votes.iter().filter(|vote| !vote.is_runoff()).cloned().collect();
                (first.len() == 1 || (!first.is_empty() && are_apart(&first))).then_some(Relation::Rounds)
            }
            _ => are_apart(votes).then_some(Relation::Votes),
        }
    }

    pub(super) fn plan_as(&self, relation: Relation) -> Result<Plan, TallyError> {
        let votes = if relation == Relation::Parts { self.votes.clone() } else { self.separate_votes() };
        let is_open = relation != Relation::Parts && !self.request.choices.has_sheet_for_each_station();
        if let Some(vote) = votes.iter().find(|vote| is_open && !vote.is_whole()) {
            return Err(self
                .ask(&vote.parts.iter().map(|part| self.blocks[part.at].2.as_str()).collect::<Vec<_>>(), [add_up()]));
        }
        let is_named = votes.iter().any(Vote::is_runoff) && !votes.iter().all(Vote::is_runoff);
        let is_runoff = |(at, vote): &(usize, &Vote)| {
            relation == Relation::Rounds
                && votes.len() > 1
                && if is_named { vote.is_runoff() } else { at + 1 == votes.len() }
        };
        let (mut second, first): (Vec<_>, Vec<_>) = votes.iter().enumerate().partition(is_runoff);
        let apart = self.runoff_votes();
        second.extend(apart.iter().enumerate());
        let runoff = second.iter().flat_map(|(_, vote)| &vote.parts).map(|part| part.at).collect();
        let mut arrangement = Arrangement { runoff, ..Arrangement::default() };
        let are_places = !self.others.is_empty()
            || votes.iter().chain(&apart).any(|vote| vote.has_places() || !vote.is_whole())
            || (relation == Relation::Parts && votes.len() > 1);
        // Stations with candidates of their own would be taken for constituencies.
        let are_piles = relation == Relation::Parts && self.blocks.len() > 1 && have_own_names(&self.separate_votes());
        let mut of_file = match (are_places && !are_piles, self.blocks[0].1.has_stations()) {
            (false, _) => "none",
            (true, true) => "place",
            (true, false) => "station",
        };
        if relation != Relation::Parts && first.len() > 1 {
            let role = if self.request.choices.in_constituencies() { "constituency" } else { "contest" };
            let names = distinct(first.iter().map(|(_, vote)| vote.name.as_str()));
            let mut filed: Vec<_> = first.iter().map(|(_, vote)| *vote).zip(&names).collect();
            for (_, vote) in &second {
                let before: Vec<_> = filed[..first.len()].iter().filter(|(first, _)| vote.may_follow(first)).collect();
                let [(_, name)] = before[..] else { return Err(self.ask(&self.labels(), [count_apart()])) };
                filed.push((vote, name));
            }
            let names = filed.iter().flat_map(|(vote, name)| vote.parts.iter().map(|part| (part.at, (*name).clone())));
            if first.len() == self.blocks.len() && second.is_empty() {
                (arrangement.names, of_file) = (names.collect(), role);
            } else {
                arrangement.folders = names.collect();
                arrangement.columns.push(format!("{role}=folder"));
            }
        }
        arrangement.columns.push(format!("{of_file}=file"));
        self.plan(&arrangement)
    }
}
