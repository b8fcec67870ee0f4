//! The input and the trace that all rules of the law share.

use std::borrow::Cow;

use super::Error;
use crate::count::{Account, ContestSums, Count};
use crate::election::{BallotOption, Constituency, Contest, ContestKind, Role};
use crate::outcome::Step;
use crate::rules::ListSettings;
use crate::rules::ranked::Path;
use crate::share::Threshold;
use crate::text::Id;

/// One constituency of a contest, with its sums. Options are identified by their index on the ballot paper.
pub(super) struct ConstituencyCount<'a> {
    pub(super) contest: &'a Contest,
    pub(super) constituency: &'a Constituency,
    pub(super) count: Cow<'a, Count>,
    pub(super) paths: Option<&'a [Path]>,
    pub(super) settings: &'a ListSettings,
    /// Whether shares are of the votes although each voter has several.
    pub(super) has_base_of_votes: bool,
}

impl<'a> ConstituencyCount<'a> {
    /// Looks up the sums of `constituency`. A constituency without stations has an empty count.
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
        Ok(Self { contest, constituency, count, paths, settings, has_base_of_votes: false })
    }

    pub(super) fn votes(&self) -> &[u64] {
        &self.count.votes
    }

    pub(super) fn votes_for(&self, option: usize) -> u64 {
        self.count.votes.get(option).copied().unwrap_or_default()
    }

    pub(super) fn id(&self, option: usize) -> Id {
        self.constituency.options[option].id.clone()
    }

    pub(super) fn ids(&self, options: &[usize]) -> Vec<Id> {
        options.iter().map(|&option| self.id(option)).collect()
    }

    /// Returns the options that compete for seats. They include the write-in option, which may contain an electable name
    /// (see [`super::custom`]), and "No" (see [`super::refusal`]).
    pub(super) fn contenders(&self) -> Vec<usize> {
        let can_win = |(_, option): &(usize, &BallotOption)| match option.role {
            Role::Contender | Role::WriteIn => true,
            Role::No => !self.contest.kind.is_question(),
            Role::AgainstAll | Role::Withdrawn | Role::Yes => false,
        };
        self.named_options().filter(can_win).map(|(index, _)| index).collect()
    }

    /// Returns the options with their indices, excluding [`Self::others`].
    fn named_options(&self) -> impl Iterator<Item = (usize, &BallotOption)> {
        self.constituency.options.iter().enumerate().filter(|(_, option)| !self.settings.is_others(option))
    }

    /// Returns the options that aggregate the votes for unnamed lists or candidates. They only count towards the base.
    pub(super) fn others(&self) -> impl Iterator<Item = usize> {
        let options = self.constituency.options.iter().enumerate();
        options.filter(|(_, option)| self.settings.is_others(option)).map(|(index, _)| index)
    }

    /// Returns the threshold that is set for this list alone, if any. Only custom rules have such thresholds.
    pub(super) fn threshold_override(&self, list: usize) -> Option<Threshold> {
        let ContestKind::Custom(_) = self.contest.kind else { return None };
        self.settings.threshold_override(&self.constituency.options[list])
    }

    /// Returns the threshold that applies to a list: its override if it has one, and `common` otherwise. Returns `None`
    /// if the list is exempt.
    pub(super) fn effective_threshold(&self, list: usize, common: Option<Threshold>) -> Option<Threshold> {
        self.threshold_override(list).map_or(common, |own| Some(own).filter(|own| !own.exempts()))
    }

    pub(super) fn with_role(&self, role: Role) -> impl Iterator<Item = usize> {
        self.named_options().filter(move |(_, option)| option.role == role).map(|(index, _)| index)
    }

    /// Returns the index of the option with the given identifier.
    pub(super) fn index_of(&self, id: &Id) -> Option<usize> {
        self.constituency.options.position(id.as_str())
    }

    /// Returns the total number of votes, including votes against all.
    pub(super) fn votes_cast(&self) -> Result<u64, Error> {
        self.count.votes_cast().map_err(|_| self.overflow_error())
    }

    /// Returns the number of valid ballots that are not counted, which only a referendum has. If no station reports
    /// them, there are none. If only some stations do, the total is unknown.
    pub(super) fn not_counted(&self) -> Option<u64> {
        let has_line = self.count.accounts.contains_key(&Account::NotCounted);
        if has_line { self.count.account(Account::NotCounted) } else { Some(0) }
    }

    /// Returns the total votes for the options with `role`.
    pub(super) fn votes_with_role(&self, role: Role) -> u64 {
        self.with_role(role).map(|option| self.votes_for(option)).sum()
    }

    pub(super) fn overflow_error(&self) -> Error {
        Error::Overflow { contest: self.contest.id.clone(), constituency: self.constituency.id.clone() }
    }

    /// Validates a vote on candidates or lists: there must be at least one contender and at most one option "against
    /// all". Write-ins are allowed only under a custom rule.
    pub(super) fn validate_contenders(&self) -> Result<(), Error> {
        let allows_write_ins = matches!(self.contest.kind, ContestKind::Custom(_));
        let is_allowed = |role| match role {
            Role::Contender | Role::AgainstAll | Role::Withdrawn | Role::No => true,
            Role::WriteIn => allows_write_ins,
            Role::Yes => false,
        };
        let is_valid = self.named_options().all(|(_, option)| is_allowed(option.role))
            && !self.contenders().is_empty()
            && self.with_role(Role::AgainstAll).count() <= 1;
        self.ensure_roles(is_valid, "expected candidates or lists, and at most one option `against-all`")
    }

    /// Validates a vote on a question: there must be exactly one "yes" and one "no" option.
    pub(super) fn validate_question(&self) -> Result<(), Error> {
        let is_valid = self.constituency.options.len() == 2
            && self.with_role(Role::Yes).count() == 1
            && self.with_role(Role::No).count() == 1;
        self.ensure_roles(is_valid, "expected one option `yes` and one option `no`")
    }

    pub(super) fn ensure_roles(&self, is_valid: bool, expected: &'static str) -> Result<(), Error> {
        if is_valid {
            return Ok(());
        }
        let (contest, constituency) = (self.contest.id.clone(), self.constituency.id.clone());
        Err(Error::Roles { contest, constituency, expected })
    }

    /// Returns an error if the constituency specifies a number of seats other than `expected`.
    pub(super) fn validate_seats(&self, expected: u64) -> Result<(), Error> {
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

/// The steps and flags recorded while deciding an outcome.
#[derive(Default)]
pub(super) struct Trace {
    pub(super) steps: Vec<Step>,
    pub(super) flags: Vec<Step>,
}

impl Trace {
    pub(super) fn add_step(&mut self, step: Step) {
        self.steps.push(step);
    }

    pub(super) fn add_flag(&mut self, flag: Step) {
        self.flags.push(flag);
    }
}
