//! The role of each column and the meaning of each name, with what they rest on.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use saylau_columns::words::norm;
use saylau_sheets::alike::fold;
use saylau_tally::count::Account;

use crate::documented::{Spelling, spelling};
use crate::{Meaning, Role, are_code_and_name, documented_above};

/// What the role of a column rests on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    /// `--column`.
    Option,
    /// A documented header.
    Header,
    /// The ballot paper.
    Paper,
    /// A guess.
    Proposed,
}

/// What a row holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// One ballot.
    Ballots,
    /// The votes of one choice.
    Long,
    /// The votes of all choices.
    Wide,
}

/// What the law or the rule says is voted on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Vote {
    /// Nothing is said about it.
    #[default]
    Open,
    /// Candidates who stand everywhere.
    Nationwide,
    /// Party lists.
    Lists,
    /// Questions with yes and no.
    Question,
    /// Candidates in each constituency.
    Constituencies,
    /// Candidates in each region.
    Regions,
}

/// The names and codes on the ballot paper; empty if none was given.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Paper(Arc<BTreeSet<String>>);

impl Paper {
    /// A ballot paper with these names and codes.
    pub fn new<'n>(names: impl IntoIterator<Item = &'n str>) -> Self {
        Self(Arc::new(names.into_iter().map(fold).filter(|name| !name.is_empty()).collect()))
    }

    /// Whether a name or a code is on it.
    pub fn has(&self, name: &str) -> bool {
        !self.0.is_empty() && !name.contains('%') && self.0.contains(&fold(name))
    }
}

/// How the columns and names of a source are read. Columns are counted from 0.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Statement {
    /// The role of each column; `None` while it is open.
    roles: Vec<Option<(Role, Basis)>>,
    paper: Paper,
    vote: Vote,
    /// Whether each constituency allocates its own seats among the lists.
    has_district_seats: bool,
    /// The names that are proposed as lines of a protocol; `None` if the table is none.
    lines: Option<BTreeMap<String, Option<Account>>>,
}

impl Statement {
    /// States what the `headers`, the roles from `--column` (`options`), the ballot paper and the law say.
    pub fn new(headers: &[&str], options: &[(usize, Role)], paper: &Paper, vote: Vote) -> Self {
        let mut statement = Self { roles: vec![None; headers.len()], paper: paper.clone(), vote, ..Self::default() };
        for &(at, role) in options {
            statement.fill(at, role, Basis::Option);
        }
        statement.read_headers(headers);
        if !statement.has(Role::Option) && !statement.has(Role::Choice) {
            statement.read_names(headers);
        }
        statement.choose_lists();
        statement
    }

    /// Sets whether each constituency allocates its own seats among the lists.
    #[must_use]
    pub fn with_district_seats(self, has_district_seats: bool) -> Self {
        Self { has_district_seats, ..self }
    }

    fn fill(&mut self, at: usize, role: Role, basis: Basis) {
        if let Some(open @ None) = self.roles.get_mut(at) {
            *open = Some((role, basis));
        }
    }

    /// A role that an option has given away, or that two headers claim, stays open.
    fn read_headers(&mut self, headers: &[&str]) {
        let all: Vec<_> = self.open().filter_map(|at| Some((at, spelling(headers[at])?))).collect();
        // A listed header goes before other spellings, and a code before its name.
        let yields = |at: usize, (role, own): &(Role, Spelling)| {
            all.iter().any(|(other, (claimed, spelling))| {
                (claimed == role && *spelling == Spelling::Listed && *own != Spelling::Listed)
                    || (claimed == role && are_code_and_name(headers[*other], headers[at]))
            })
        };
        let mut claims: Vec<(usize, Role)> =
            all.iter().filter(|(at, claim)| !yields(*at, claim)).map(|(at, (role, _))| (*at, *role)).collect();
        // Beside another header of the voters on the list, `voters` may be those who came.
        let is_voters = |at: usize| norm(headers[at]) == "voters";
        if claims.iter().any(|(at, role)| *role == Role::Account(Account::OnList) && !is_voters(*at)) {
            claims.retain(|(at, _)| !is_voters(*at));
        }
        for &(at, role) in &claims {
            let is_alone = !self.has(role) && claims.iter().all(|claim| claim.0 == at || claim.1 != role);
            let is_ruled_out = self.has(Role::Option) && matches!(role, Role::Choice | Role::Votes);
            if (is_alone && !is_ruled_out) || matches!(role, Role::Time | Role::Voter) {
                self.fill(at, role, Basis::Header);
            }
        }
    }

    /// Finds the columns that a line of the ballot paper heads.
    fn read_names(&mut self, headers: &[&str]) {
        let meanings: Vec<_> = self.open().filter_map(|at| Some((at, self.meaning(headers[at])?))).collect();
        // `No` also heads the numbers of rows.
        let is_once = |yes| meanings.iter().filter(|(_, meaning)| *meaning == Meaning::Answer(yes)).count() == 1;
        let has_answers = self.vote == Vote::Question && is_once(true) && is_once(false);
        for &(at, meaning) in &meanings {
            match meaning {
                Meaning::Listed => self.fill(at, Role::Option, Basis::Paper),
                Meaning::AgainstAll => self.fill(at, Role::Option, Basis::Header),
                Meaning::Answer(_) if has_answers => self.fill(at, Role::Option, Basis::Header),
                _ => {}
            }
        }
    }

    /// Under a rule for lists the party is the choice, and a candidate only says for whom on its list.
    fn choose_lists(&mut self) {
        let is_chosen = self.roles.contains(&Some((Role::Choice, Basis::Option))) || self.has(Role::Option);
        if self.vote != Vote::Lists || !self.has(Role::Party) || is_chosen {
            return;
        }
        for (role, _) in self.roles.iter_mut().flatten() {
            *role = match *role {
                Role::Party => Role::Choice,
                Role::Choice => Role::Beside,
                other => other,
            };
        }
    }

    /// Where no other header names the choice, states the column that is headed `vote` unless it `has_figures`.
    #[doc(hidden)]
    pub fn find_vote(&mut self, headers: &[&str], has_figures: impl Fn(usize) -> bool) {
        let has_rival = headers.iter().any(|header| matches!(spelling(header), Some((Role::Choice | Role::Party, _))));
        let is_vote = |at: &usize| documented_above(headers[*at], || has_figures(*at)) == Some(Role::Choice);
        if let [only] = self.open().filter(is_vote).collect::<Vec<_>>()[..]
            && !(has_rival || self.has(Role::Choice) || self.has(Role::Option))
        {
            self.fill(only, Role::Choice, Basis::Header);
        }
    }

    /// Where no header names the choice of numbered ballots, states the only open column whose distinct `names` are
    /// mostly on the ballot paper.
    pub fn find_choice<'n>(&mut self, names: impl Fn(usize) -> BTreeSet<&'n str>) {
        if self.paper.0.is_empty() || !self.choice().is_empty() || !self.has_ballots() || self.has(Role::Option) {
            return;
        }
        let is_listed = |at: &usize| {
            let names = names(*at);
            2 * names.iter().filter(|name| self.paper.has(name)).count() > names.len().max(2)
        };
        if let [only] = self.open().filter(is_listed).collect::<Vec<_>>()[..] {
            self.fill(only, Role::Choice, Basis::Paper);
        }
    }

    /// Whether a column says that each row is one ballot, by its number or its voter.
    pub fn has_ballots(&self) -> bool {
        self.has(Role::Ballot) || self.has(Role::Voter)
    }

    /// Gives a role to a column, unless it has one.
    pub fn propose(&mut self, at: usize, role: Role) {
        self.fill(at, role, Basis::Proposed);
    }

    /// Proposes that the table is a protocol, in which these names are `lines` and the others have votes.
    pub fn propose_protocol(&mut self, lines: BTreeMap<String, Option<Account>>) {
        self.lines = Some(lines);
    }

    /// Whether the table is proposed as a protocol.
    pub fn is_protocol(&self) -> bool {
        self.lines.is_some()
    }

    /// The role of a column, unless it is only proposed.
    pub fn stated(&self, at: usize) -> Option<Role> {
        self.role(at).filter(|_| self.basis(at) != Some(Basis::Proposed))
    }

    /// The role of a column, stated or proposed.
    pub fn role(&self, at: usize) -> Option<Role> {
        Some((*self.roles.get(at)?)?.0)
    }

    /// What the role of a column rests on.
    pub fn basis(&self, at: usize) -> Option<Basis> {
        Some((*self.roles.get(at)?)?.1)
    }

    /// The columns with this role.
    pub fn columns(&self, role: Role) -> Vec<usize> {
        (0..self.roles.len()).filter(|at| self.role(*at) == Some(role)).collect()
    }

    /// Whether some column has this role.
    pub fn has(&self, role: Role) -> bool {
        self.roles.iter().flatten().any(|(own, _)| *own == role)
    }

    /// The columns without a role.
    pub fn open(&self) -> impl Iterator<Item = usize> {
        (0..self.roles.len()).filter(|at| self.roles[*at].is_none())
    }

    /// What is voted on.
    pub fn vote(&self) -> Vote {
        self.vote
    }

    /// The columns that name the choice of a row: those of the candidate, or else of the party.
    pub fn choice(&self) -> Vec<usize> {
        self.columns(if self.has(Role::Choice) { Role::Choice } else { Role::Party })
    }

    /// The columns whose values each elect their own, by the law or by an option.
    pub fn constituency(&self) -> Vec<usize> {
        let mut columns = self.columns(Role::Constituency);
        match self.vote {
            Vote::Regions if columns.is_empty() => return self.columns(Role::Region),
            Vote::Regions | Vote::Constituencies => {}
            Vote::Lists if self.has_district_seats => {}
            Vote::Open => columns.retain(|at| self.basis(*at) == Some(Basis::Option)),
            Vote::Nationwide | Vote::Lists | Vote::Question => columns.clear(),
        }
        columns
    }

    /// What a row holds; `None` while that depends on an open column.
    pub fn shape(&self) -> Option<Shape> {
        let has_figures = self.roles.iter().flatten().any(|(role, _)| role.account().is_some());
        match (self.choice().is_empty(), self.has(Role::Votes)) {
            _ if self.has(Role::Option) => Some(Shape::Wide),
            (false, true) => Some(Shape::Long),
            (false, false) if !has_figures && (self.has_ballots() || self.open().next().is_none()) => {
                Some(Shape::Ballots)
            }
            _ => None,
        }
    }

    /// What a name stands for, by the ballot paper, the manual or a proposal.
    pub fn meaning(&self, name: &str) -> Option<Meaning> {
        let word = Meaning::of_word(name);
        if self.paper.has(name) && word != Some(Meaning::Spoilt) {
            Some(Meaning::Listed)
        } else {
            word.or_else(|| Some(Meaning::Line(*self.lines.as_ref()?.get(name)?)))
        }
    }
}
