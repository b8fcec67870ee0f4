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

use crate::compile::contest::{CONTEST, contest};
use crate::compile::election;
use crate::request::Request;
use crate::request::choices::{DraftChoices, DraftKind};
use crate::words::answer;
use crate::words::choices::role;

/// The law or rule of one vote.
pub(crate) struct Law<'l> {
    pub request: &'l Request<'l>,
    pub are_lists: bool,
    is_runoff: bool,
    own: OnceCell<Option<ContestKind>>,
    /// What stands in where there is no rule, or the law needs more than the votes: the most votes, or seats by shares.
    plain: OnceCell<Option<ContestKind>>,
}

pub(crate) fn sum(numbers: impl IntoIterator<Item = u64>) -> u64 {
    numbers.into_iter().fold(0, u64::saturating_add)
}

impl<'l> Law<'l> {
    pub(crate) fn new(request: &'l Request<'l>, are_lists: bool, is_runoff: bool) -> Self {
        Self {
            request,
            are_lists,
            is_runoff: is_runoff || request.hints.is_runoff,
            own: OnceCell::new(),
            plain: OnceCell::new(),
        }
    }

    /// Whether two counts of these `names`, each with its votes and invalid ballots, have different outcomes.
    pub(crate) fn differs(&self, names: &[&str], one: (&[u64], u64), other: (&[u64], u64)) -> bool {
        one != other && {
            let [one, other] = self.outcomes(names, [one, other]);
            one != other
        }
    }

    /// Whether a further name with its votes would be elected, get a seat or reach the runoff.
    pub(crate) fn advances(&self, names: &[&str], (votes, invalid): (&[u64], u64), (name, own): (&str, u64)) -> bool {
        let is_own = |id: &Id| id.as_str() == names.len().to_string();
        match self.outcomes(&[names, &[name]].concat(), [(&[votes, &[own]].concat(), invalid)]) {
            [Some(Outcome::Elected { elected: all } | Outcome::Runoff { between: all })] => all.iter().any(is_own),
            [Some(Outcome::Seats { seats, .. })] => seats.iter().any(|list| is_own(&list.option)),
            // A tie may go either way.
            _ => own > 0 && votes.iter().all(|other| *other <= own),
        }
    }

    /// The outcome of each count, by the law if it decides any of them and else by the plain rule.
    fn outcomes<const N: usize>(&self, names: &[&str], counts: [(&[u64], u64); N]) -> [Option<Outcome>; N] {
        let all = |kind: &Option<ContestKind>| counts.map(|count| self.outcome(kind.as_ref()?, names, count));
        let plain = || self.custom(if self.are_lists { DraftRule::PartyList } else { DraftRule::Plurality });
        let own = all(self.own.get_or_init(|| self.own_kind()));
        if own.iter().all(Option::is_none) { all(self.plain.get_or_init(plain)) } else { own }
    }

    /// Whether a further name with its votes changes the outcome.
    pub(crate) fn differs_with_rival(
        &self,
        names: &[&str],
        (votes, invalid): (&[u64], u64),
        (name, own): (&str, u64),
    ) -> bool {
        let [without, with] = [0, own].map(|own| [votes, &[own]].concat());
        self.differs(&[names, &[name]].concat(), (&without, invalid), (&with, invalid))
    }

    /// Whether the votes adopt a motion, given a quorum. `None` if they do not show it.
    pub(crate) fn adopts(&self, names: &[&str], count: (&[u64], u64)) -> Option<bool> {
        match self.outcome(self.own.get_or_init(|| self.own_kind()).as_ref()?, names, count)? {
            Outcome::Adopted => Some(true),
            Outcome::NotAdopted => Some(false),
            _ => None,
        }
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
        let draft = compile::Election { contests, ..election(CONTEST, &[], choices) }.compile();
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
