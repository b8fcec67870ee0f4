//! Asks the law whether other figures would give another outcome.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use saylau_definition::ElectionFile;
use saylau_statement::{DraftRule, compile};
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use saylau_tally::law::{Case, Edition, decide};
use saylau_tally::outcome::{Outcome, QuestionKind};
use saylau_tally::text::{Id, Text};

use crate::election;
use crate::election::contest::{CONTEST, contest};
use crate::request::{DraftChoices, DraftKind, Request};
use crate::words::choices::role;
use crate::words::{answer, sum};

/// The law or rule of one vote.
pub struct Law<'l> {
    pub request: &'l Request<'l>,
    pub are_lists: bool,
    is_runoff: bool,
    own: OnceCell<Option<ContestKind>>,
    /// What stands in where there is no rule, or the law needs more than the votes: the most votes, or seats by shares.
    plain: OnceCell<Option<ContestKind>>,
}

/// The figures of one ballot paper, with the law that decides it.
#[derive(Clone)]
pub struct Tally<'t> {
    pub names: Vec<&'t str>,
    pub votes: Vec<u64>,
    pub invalid: u64,
    pub law: &'t Law<'t>,
}

impl<'t> Tally<'t> {
    pub fn new(votes: impl IntoIterator<Item = (&'t str, u64)>, invalid: u64, law: &'t Law) -> Self {
        let (names, votes) = votes.into_iter().unzip();
        Self { names, votes, invalid, law }
    }

    /// The votes and the invalid ballots together.
    pub fn ballots(&self) -> u64 {
        sum(self.votes.iter().copied().chain([self.invalid]))
    }

    /// Whether these `votes` and `invalid` ballots would give another outcome.
    pub fn changes_outcome(&self, votes: &[u64], invalid: u64) -> bool {
        let counts = [(&self.votes[..], self.invalid), (votes, invalid)];
        counts[0] != counts[1] && {
            let [one, other] = self.law.outcomes(&self.names, counts);
            one != other
        }
    }

    /// Whether so many more invalid `ballots` would change the outcome.
    pub fn depends_on_invalid(&self, ballots: u64) -> bool {
        self.changes_outcome(&self.votes, self.invalid.saturating_add(ballots))
    }

    /// Whether so many more `ballots` would change the outcome, as invalid ones or as votes for one name.
    pub fn depends_on_missing(&self, ballots: u64) -> bool {
        let goes_to = |name: usize| {
            let mut votes = self.votes.clone();
            votes[name] = votes[name].saturating_add(ballots);
            self.changes_outcome(&votes, self.invalid)
        };
        self.depends_on_invalid(ballots) || (0..self.votes.len()).any(goes_to)
    }

    /// Whether a further `name` with these `votes` would change the outcome.
    pub fn depends_on_rival(&self, name: &'t str, votes: u64) -> bool {
        self.with(name, 0).changes_outcome(&self.with(name, votes).votes, self.invalid)
    }

    /// Whether a further `name` with these `votes` would be elected, get a seat or reach the runoff. If they
    /// `are_invalid` now, they are taken from the invalid ballots.
    pub fn advances(&self, name: &'t str, votes: u64, are_invalid: bool) -> bool {
        let (all, invalid) = (self.with(name, votes), self.invalid.saturating_sub(if are_invalid { votes } else { 0 }));
        let is_own = |id: &Id| id.as_str() == self.names.len().to_string();
        match self.law.outcomes(&all.names, [(&all.votes, invalid)]) {
            [Some(Outcome::Elected { elected: all } | Outcome::Runoff { between: all })] => all.iter().any(is_own),
            [Some(Outcome::Seats { seats, .. })] => seats.iter().any(|list| is_own(&list.option)),
            // A tie may go either way.
            _ => votes > 0 && self.votes.iter().all(|other| *other <= votes),
        }
    }

    /// Whether the votes adopt a motion, given a quorum. `None` if they do not show it.
    pub fn adopts(&self) -> Option<bool> {
        match self.law.outcomes(&self.names, [(&self.votes, self.invalid)]) {
            [Some(Outcome::Adopted)] => Some(true),
            [Some(Outcome::NotAdopted)] => Some(false),
            _ => None,
        }
    }

    fn with(&self, name: &'t str, votes: u64) -> Self {
        let mut all = self.clone();
        all.names.push(name);
        all.votes.push(votes);
        all
    }
}

impl<'l> Law<'l> {
    pub fn new(request: &'l Request<'l>, are_lists: bool, is_runoff: bool) -> Self {
        Self {
            request,
            are_lists,
            is_runoff: is_runoff || request.hints.is_runoff,
            own: OnceCell::new(),
            plain: OnceCell::new(),
        }
    }

    /// Whether the outcome differs between the two numbers of votes that each name has. Spoilt ballots have no name.
    /// False if the second count has no votes.
    pub fn differs<'n>(&self, ballots: impl IntoIterator<Item = (Option<&'n str>, [u64; 2])>) -> bool {
        let mut all: BTreeMap<_, [u64; 2]> = BTreeMap::new();
        for (name, [one, other]) in ballots {
            let own = all.entry(name).or_default();
            *own = [own[0].saturating_add(one), own[1].saturating_add(other)];
        }
        let [invalid, other_invalid] = all.remove(&None).unwrap_or_default();
        let other: Vec<u64> = all.values().map(|[_, other]| *other).collect();
        let tally = Tally::new(all.into_iter().filter_map(|(name, [one, _])| Some((name?, one))), invalid, self);
        other.iter().any(|votes| *votes > 0) && tally.changes_outcome(&other, other_invalid)
    }

    /// The outcome of each count, by the law if it decides any of them and else by the plain rule.
    fn outcomes<const N: usize>(&self, names: &[&str], counts: [(&[u64], u64); N]) -> [Option<Outcome>; N] {
        let all = |kind: &Option<ContestKind>| counts.map(|count| self.outcome(kind.as_ref()?, names, count));
        let plain = || self.custom(if self.are_lists { DraftRule::PartyList } else { DraftRule::Plurality });
        let own = all(self.own.get_or_init(|| self.own_kind()));
        if own.iter().all(Option::is_none) { all(self.plain.get_or_init(plain)) } else { own }
    }

    fn own_kind(&self) -> Option<ContestKind> {
        let choices = &self.request.choices;
        Some(match choices.kind {
            _ if self.is_runoff => return None,
            DraftKind::Custom => self.custom(choices.rule.filter(|rule| !rule.is_ranked())?)?,
            DraftKind::Referendum => {
                ContestKind::Referendum { amends_constitution: Some(false), announced_regions: None }
            }
            _ if self.are_lists && choices.seats.is_some() => {
                ContestKind::Maslikhat { level: None, by: Some(saylau_tally::election::FilledBy::Lists) }
            }
            _ if self.are_lists => ContestKind::MajilisList,
            DraftKind::President => ContestKind::President,
            DraftKind::Senate => ContestKind::Senate,
            DraftKind::Maslikhat => ContestKind::Maslikhat { level: None, by: None },
            _ => ContestKind::MajilisConstituency,
        })
    }

    /// A rule with the user's settings, as the engine reads it from a draft.
    fn custom(&self, rule: DraftRule) -> Option<ContestKind> {
        let choices = &DraftChoices {
            rule: Some(rule),
            seats: self.request.choices.seats.or(Some(1)),
            ..self.request.choices.only_counting()
        };
        let option = |id: &'static str| compile::BallotOption {
            id: id.to_owned(),
            name: id.to_owned(),
            role: choices.answers().then_some(id),
            party: None,
        };
        let contests = vec![compile::Contest {
            options: ["yes", "no"].map(option).into(),
            ..contest(CONTEST, [], false, choices)
        }];
        let draft = compile::Election { contests, ..election::empty(CONTEST, choices) }.compile();
        Some(ElectionFile::new(draft.text.as_bytes()).ok()?.settings().ok()?.election.contests.pop()?.kind)
    }

    /// The outcome if the quorum is met, since the voters are entered later. `None` if the law leaves it open.
    fn outcome(&self, kind: &ContestKind, names: &[&str], (votes, invalid): (&[u64], u64)) -> Option<Outcome> {
        let is_question = matches!(
            kind,
            ContestKind::Referendum { .. } | ContestKind::Custom(saylau_tally::rules::Rule::Question { .. })
        );
        let option = |(at, name): (usize, &&str)| {
            let role = match is_question.then(|| answer(name)) {
                Some(is_yes) => {
                    if is_yes? {
                        Role::Yes
                    } else {
                        Role::No
                    }
                }
                None if role(name) == Some("against-all") => Role::AgainstAll,
                // Like the others, a withdrawn candidate counts in the base and wins nothing.
                None if self.request.hints.is_others(name) => Role::Withdrawn,
                None => Role::Contender,
            };
            Some(BallotOption {
                id: Id::new(at.to_string()).ok()?,
                name: Text::default(),
                role,
                registered: None,
                candidates: None,
                party: None,
            })
        };
        let options = names.iter().enumerate().map(option).collect::<Option<_>>()?;
        let (id, ballots) = (Id::nation(), sum(votes.iter().copied().chain([invalid])));
        let seats = self.request.choices.seats.filter(|_| self.are_lists);
        let constituencies =
            vec![Constituency { id: id.clone(), name: Text::default(), region: None, seats, entitled: None, options }];
        let contest = Contest {
            id: id.clone(),
            title: Text::default(),
            kind: kind.clone(),
            round: Round::First,
            votes_each: 1,
            ranked: false,
            constituencies,
        };
        let turnout = [Account::OnList, Account::Present, Account::InBoxes].map(|account| (account, ballots));
        let count = Count::of_station(votes.to_vec(), turnout.into_iter().chain([(Account::Invalid, invalid)]));
        let sums = ContestSums {
            contest: id.clone(),
            constituencies: [(id, count)].into(),
            regions: BTreeMap::new(),
            paths: BTreeMap::new(),
        };
        let case = Case { contest: &contest, sums: &sums, first_round: None, regions: &[], decisions: &[] };
        let mut outcome = decide(case, self.request.law().or(Edition::all().first())?).ok()?.pop()?.outcome;
        match &mut outcome {
            Outcome::Unresolved { question }
                if matches!(question.kind, QuestionKind::Reading | QuestionKind::MissingFigure) =>
            {
                return None;
            }
            Outcome::Elected { elected: all } | Outcome::Runoff { between: all } => all.sort(),
            Outcome::Seats { seats, .. } => {
                seats.retain(|list| list.seats > 0);
                seats.sort_by(|one, other| one.option.cmp(&other.option));
            }
            _ => {}
        }
        Some(outcome)
    }
}
