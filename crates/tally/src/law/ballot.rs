//! The ballot paper of one constituency with its count: what every rule of the law looks at.

use std::borrow::Cow;

use super::Error;
use crate::count::{ContestSums, Count};
use crate::election::{BallotOption, Constituency, Contest, ContestKind, Role};
use crate::outcome::Step;
use crate::rules::ListSettings;
use crate::rules::ranked::Path;
use crate::share::Bar;
use crate::text::Id;

/// One constituency of a contest and its sums. Options are named by their place on the ballot paper.
pub(super) struct Ballot<'a> {
    pub(super) contest: &'a Contest,
    pub(super) constituency: &'a Constituency,
    pub(super) count: Cow<'a, Count>,
    pub(super) paths: Option<&'a [Path]>,
    pub(super) settings: &'a ListSettings,
}

impl<'a> Ballot<'a> {
    /// The ballot with its sums; a constituency without a station has the empty count.
    pub(super) fn new(
        contest: &'a Contest,
        constituency: &'a Constituency,
        sums: &'a ContestSums,
        settings: &'a ListSettings,
    ) -> Result<Self, Error> {
        let options = constituency.options.len();
        let count = sums.constituencies.get(&constituency.id);
        let count = count.map_or_else(|| Cow::Owned(Count::empty(options)), Cow::Borrowed);
        if count.votes.len() != options {
            return Err(Error::BallotLength {
                contest: contest.id.clone(),
                constituency: constituency.id.clone(),
                expected: options,
                found: count.votes.len(),
            });
        }
        let paths = sums.paths.get(&constituency.id).map(Vec::as_slice);
        Ok(Self { contest, constituency, count, paths, settings })
    }

    pub(super) fn votes(&self) -> &[u64] {
        &self.count.votes
    }

    pub(super) fn votes_of(&self, option: usize) -> u64 {
        self.count.votes.get(option).copied().unwrap_or_default()
    }

    pub(super) fn id(&self, option: usize) -> Id {
        self.constituency.options[option].id.clone()
    }

    pub(super) fn ids(&self, options: &[usize]) -> Vec<Id> {
        options.iter().map(|&option| self.id(option)).collect()
    }

    /// Those who can be elected, and the names written in, of whom one may be: see [`super::custom`].
    pub(super) fn contenders(&self) -> Vec<usize> {
        let contend = |(_, option): &(usize, &BallotOption)| matches!(option.role, Role::Contender | Role::WriteIn);
        self.named().filter(contend).map(|(place, _)| place).collect()
    }

    /// The options with their places, without [`Self::others`].
    fn named(&self) -> impl Iterator<Item = (usize, &BallotOption)> {
        self.constituency.options.iter().enumerate().filter(|(_, option)| !self.settings.is_others(option))
    }

    /// The options that collect the votes for those who are not named. They count in the base and have no other role.
    pub(super) fn others(&self) -> impl Iterator<Item = usize> {
        let options = self.constituency.options.iter().enumerate();
        options.filter(|(_, option)| self.settings.is_others(option)).map(|(place, _)| place)
    }

    /// Returns the threshold that is set for this list alone. Only a custom rule has such thresholds.
    pub(super) fn own_threshold(&self, list: usize) -> Option<Bar> {
        let ContestKind::Custom(_) = self.contest.kind else { return None };
        self.settings.own_threshold(&self.constituency.options[list])
    }

    /// Returns the threshold that applies to a list: its own, none if it is exempt, or else the `common` one.
    pub(super) fn threshold_of(&self, list: usize, common: Option<Bar>) -> Option<Bar> {
        self.own_threshold(list).map_or(common, |own| Some(own).filter(|own| !own.exempts()))
    }

    pub(super) fn with_role(&self, role: Role) -> impl Iterator<Item = usize> {
        self.named().filter(move |(_, option)| option.role == role).map(|(place, _)| place)
    }

    /// The place of the option with this identifier.
    pub(super) fn place(&self, id: &Id) -> Option<usize> {
        self.constituency.options.iter().position(|option| &option.id == id)
    }

    /// All votes, those against all included.
    pub(super) fn votes_cast(&self) -> Result<u64, Error> {
        self.count.votes_cast().map_err(|_| self.overflow())
    }

    pub(super) fn overflow(&self) -> Error {
        Error::Overflow { contest: self.contest.id.clone(), constituency: self.constituency.id.clone() }
    }

    /// A vote on candidates or lists: contenders, and at most one line against all. Names can be written in only under a rule of its own.
    pub(super) fn must_have_contenders(&self) -> Result<(), Error> {
        let written_in = matches!(self.contest.kind, ContestKind::Custom(_));
        let may_be_there = |role| match role {
            Role::Contender | Role::AgainstAll | Role::Withdrawn => true,
            Role::WriteIn => written_in,
            Role::Yes | Role::No => false,
        };
        let fits = self.named().all(|(_, option)| may_be_there(option.role))
            && !self.contenders().is_empty()
            && self.with_role(Role::AgainstAll).count() <= 1;
        self.must(fits, "expected candidates or lists, and at most one option `against-all`")
    }

    /// A vote on a question: one yes and one no.
    pub(super) fn must_be_a_question(&self) -> Result<(), Error> {
        let fits = self.constituency.options.len() == 2
            && self.with_role(Role::Yes).count() == 1
            && self.with_role(Role::No).count() == 1;
        self.must(fits, "expected one option `yes` and one option `no`")
    }

    pub(super) fn must(&self, fits: bool, expected: &'static str) -> Result<(), Error> {
        if fits {
            return Ok(());
        }
        let (contest, constituency) = (self.contest.id.clone(), self.constituency.id.clone());
        Err(Error::Roles { contest, constituency, expected })
    }

    /// The rule fills `expected` seats; the constituency may say so, and nothing else.
    pub(super) fn must_have_seats(&self, expected: u64) -> Result<(), Error> {
        match self.constituency.seats {
            Some(found) if found != expected => Err(Error::Seats {
                contest: self.contest.id.clone(),
                constituency: self.constituency.id.clone(),
                expected,
                found,
            }),
            _ => Ok(()),
        }
    }
}

/// The steps and flags of a decision, as they are taken.
#[derive(Default)]
pub(super) struct Course {
    pub(super) steps: Vec<Step>,
    pub(super) flags: Vec<Step>,
}

impl Course {
    pub(super) fn step(&mut self, step: Step) {
        self.steps.push(step);
    }

    pub(super) fn flag(&mut self, flag: Step) {
        self.flags.push(flag);
    }
}
