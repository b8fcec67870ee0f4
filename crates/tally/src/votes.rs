//! The four main rules, applied to vote totals. Each calls [`law::decide`], as a full election does.

use crate::count::{Account, ContestCount, Count, Overflow, StationCount};
use crate::election::{BallotOption, Constituency, Contest, ContestKind, Role, Round};
use crate::law::{self, Case, Edition};
use crate::rules::{Base, CustomRule, ListSettings, Method};
use crate::share::Threshold;
use crate::text::{Id, IdError, Text};
use crate::verdict::Verdict;

/// The edition of the law whose Senate quorum [`Votes::senate`] applies.
const SENATE_EDITION: &str = "1998";

/// The votes of each candidate or list in one contest.
#[derive(Clone, Debug, PartialEq, Eq)]
#[must_use]
pub struct Votes {
    by_name: Vec<(String, u64)>,
    invalid: u64,
    settings: ListSettings,
}

/// An error that prevents [`Votes`] from being decided.
#[derive(Debug, thiserror::Error)]
#[non_exhaustive]
pub enum VotesError {
    /// A name is empty or contains a control character.
    #[error("invalid name {name:?}")]
    InvalidName {
        /// The name.
        name: String,
        /// The underlying error.
        source: IdError,
    },
    /// A name occurs twice.
    #[error("the name {0:?} occurs twice")]
    DuplicateName(String),
    /// The [`ListSettings`] refer to a name that is not in the votes.
    #[error("the settings name {0:?}, which is not among the votes")]
    UnknownName(String),
    /// The votes add up to more than `u64::MAX`.
    #[error(transparent)]
    Overflow(#[from] Overflow),
    /// There are no seats to allocate.
    #[error("there must be at least one seat")]
    NoSeats,
    /// There are more ballots than electors.
    #[error("there are {ballots} ballots but only {electors} electors")]
    MoreBallotsThanElectors {
        /// The number of valid and invalid ballots.
        ballots: u64,
        /// The number of electors.
        electors: u64,
    },
    /// The rule does not apply to these votes, for example because a runoff has three candidates.
    #[error(transparent)]
    CustomRule(#[from] Box<law::Error>),
}

impl Votes {
    /// Creates the votes of a contest without invalid ballots.
    pub fn new(votes: impl IntoIterator<Item = (impl Into<String>, u64)>) -> Self {
        let by_name = votes.into_iter().map(|(name, votes)| (name.into(), votes)).collect();
        Self { by_name, invalid: 0, settings: ListSettings::new() }
    }

    /// Sets the number of invalid ballots. They count in [`Base::Ballots`] and towards a quorum.
    pub fn invalid(self, invalid: u64) -> Self {
        Self { invalid, ..self }
    }

    /// Sets the options that represent unnamed lists, and any per-list thresholds.
    ///
    /// ```
    /// use saylau_tally::{Base, ListSettings, Method, Threshold, Verdict, Votes};
    ///
    /// let settings = ListSettings::new().others("Others").list_threshold("Minority", Threshold::percent(0)?);
    /// let votes = Votes::new([("River", 60), ("Minority", 9), ("Others", 31)]).list_settings(settings);
    /// let seats = votes.party_list(8, Threshold::percent(10)?, Base::Valid, Method::DHondt)?;
    /// assert_eq!(seats, Verdict::Seats(vec![("River".into(), 7), ("Minority".into(), 1)]));
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn list_settings(self, settings: ListSettings) -> Self {
        Self { settings, ..self }
    }

    /// Decides a first round. A candidate with more than half of `base` wins, and otherwise the top two go to a runoff.
    ///
    /// # Errors
    ///
    /// Returns an error if a name is invalid, repeated or unknown, there is no candidate, or the sum overflows.
    pub fn majority(&self, base: Base) -> Result<Verdict, VotesError> {
        self.decide(majority(base), Round::First, None)
    }

    /// Decides a runoff between two candidates. The candidate with more votes wins.
    ///
    /// # Errors
    ///
    /// Returns an error in the same cases as [`majority`](Self::majority), or if there are not exactly two candidates.
    pub fn runoff(&self) -> Result<Verdict, VotesError> {
        self.decide(majority(Base::Valid), Round::Second { follows: Id::nation(), dropped_out: Vec::new() }, None)
    }

    /// Allocates `seats` by `method` among the lists whose share of `base` reaches `threshold`.
    ///
    /// # Errors
    ///
    /// Returns an error in the same cases as [`majority`](Self::majority), or if `seats` is 0.
    pub fn party_list(
        &self,
        seats: u64,
        threshold: Threshold,
        base: Base,
        method: Method,
    ) -> Result<Verdict, VotesError> {
        if seats == 0 {
            return Err(VotesError::NoSeats);
        }
        let rule = CustomRule::PartyList { seats, bar: Some(threshold), base, method };
        self.decide(ContestKind::Custom(rule), Round::First, None)
    }

    /// Decides the first round for a senator under Art. 51(5) of the Constitution as amended in 1998. More than half of
    /// the `electors` must cast a ballot, and the winner needs more than half of all ballots.
    ///
    /// # Errors
    ///
    /// Returns an error in the same cases as [`majority`](Self::majority), or if there are more ballots than electors.
    pub fn senate(&self, electors: u64) -> Result<Verdict, VotesError> {
        self.decide(ContestKind::Senate, Round::First, Some(electors))
    }

    fn decide(&self, kind: ContestKind, round: Round, electors: Option<u64>) -> Result<Verdict, VotesError> {
        let count = Count::of_station(
            self.by_name.iter().map(|(_, votes)| *votes).collect(),
            [(Account::Invalid, self.invalid)],
        );
        let ballots = count.votes_cast()?.checked_add(self.invalid).ok_or(Overflow)?;
        if let Some(electors) = electors.filter(|electors| ballots > *electors) {
            return Err(VotesError::MoreBallotsThanElectors { ballots, electors });
        }
        let (id, name) = (Id::nation(), Text::same(Id::nation().as_str()));
        let options = self.options()?;
        let mut named = self.settings.other_names().chain(self.settings.list_thresholds().map(|(name, _)| name));
        if let Some(unknown) = named.find(|name| !options.iter().any(|option| option.is_called(name))) {
            return Err(VotesError::UnknownName(unknown.to_owned()));
        }
        let constituency = Constituency {
            id: id.clone(),
            name: name.clone(),
            region: None,
            seats: None,
            entitled: electors,
            options: options.into(),
        };
        let station = StationCount { station: id.clone(), region: None, constituency: id.clone(), count };
        let sums = ContestCount { contest: id.clone(), stations: vec![station] }.sums()?;
        let contest = Contest {
            id,
            title: name,
            kind,
            round,
            votes_each: 1,
            quorum: None,
            lists: self.settings.clone(),
            ranked: false,
            annulments: Vec::new(),
            constituencies: vec![constituency].into(),
        };
        let case = Case { contest: &contest, sums: &sums, first_round: None, regions: &[], decisions: &[] };
        let edition = Edition::named(SENATE_EDITION).expect("the 1998 edition is built in");
        let decided = law::decide(case, edition).map_err(Box::new)?;
        Ok(Verdict::new(&decided[0].outcome, |id| id.as_str().to_owned()))
    }

    fn options(&self) -> Result<Vec<BallotOption>, VotesError> {
        let mut seen = std::collections::BTreeSet::new();
        let option = |(name, _): &(String, u64)| {
            let id = Id::new(name.as_str()).map_err(|source| VotesError::InvalidName { name: name.clone(), source })?;
            if !seen.insert(id.clone()) {
                return Err(VotesError::DuplicateName(name.clone()));
            }
            let name = Text::same(name);
            Ok(BallotOption { id, name, role: Role::Contender, registered: None, candidates: None, party: None })
        };
        self.by_name.iter().map(option).collect()
    }
}

fn majority(base: Base) -> ContestKind {
    ContestKind::Custom(CustomRule::Majority { bar: Threshold::MAJORITY, base, runoff: true })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tie(among: [&str; 2]) -> Verdict {
        Verdict::Tie { among: among.map(str::to_owned).into(), places: 1 }
    }

    #[test]
    fn majority_depends_on_base() {
        let votes = Votes::new([("Ash", 50), ("Elm", 30), ("Oak", 18)]).invalid(2);
        assert_eq!(votes.majority(Base::Ballots).unwrap(), Verdict::Runoff("Ash".into(), "Elm".into()));
        assert_eq!(votes.majority(Base::Valid).unwrap(), Verdict::Elected("Ash".into()));
    }

    #[test]
    fn every_rule_reports_ties() {
        let second = Votes::new([("Ash", 40), ("Elm", 30), ("Oak", 30)]);
        assert_eq!(second.majority(Base::Valid).unwrap(), tie(["Elm", "Oak"]));
        assert_eq!(second.senate(150).unwrap(), tie(["Elm", "Oak"]));
        let equal = Votes::new([("Ash", 50), ("Elm", 50)]);
        assert_eq!(equal.runoff().unwrap(), tie(["Ash", "Elm"]));
        let seven = Threshold::percent(7).unwrap();
        assert_eq!(equal.party_list(3, seven, Base::Valid, Method::DHondt).unwrap(), tie(["Ash", "Elm"]));
    }

    #[test]
    fn senate_quorum_needs_more_than_half() {
        let votes = Votes::new([("Ash", 35), ("Elm", 14)]);
        assert_eq!(votes.clone().invalid(1).senate(100).unwrap(), Verdict::NoQuorum);
        assert_eq!(votes.invalid(2).senate(100).unwrap(), Verdict::Elected("Ash".into()));
    }

    #[test]
    fn rejects_invalid_votes() {
        assert!(matches!(Votes::new([("Ash", 1), ("Ash", 2)]).runoff(), Err(VotesError::DuplicateName(_))));
        assert!(matches!(Votes::new([("", 1), ("Ash", 2)]).runoff(), Err(VotesError::InvalidName { .. })));
        assert!(matches!(Votes::new([("A", 1), ("B", 2), ("C", 3)]).runoff(), Err(VotesError::CustomRule(_))));
        assert!(matches!(Votes::new([("A", u64::MAX), ("B", 2)]).runoff(), Err(VotesError::Overflow(_))));
        assert!(matches!(Votes::new([("A", 6), ("B", 5)]).senate(10), Err(VotesError::MoreBallotsThanElectors { .. })));
        let unknown = Votes::new([("A", 6), ("B", 5)]).list_settings(ListSettings::new().others("C"));
        assert!(matches!(unknown.runoff(), Err(VotesError::UnknownName(_))));
        let no_seats = Votes::new([("A", 6)]).party_list(0, Threshold::MAJORITY, Base::Valid, Method::DHondt);
        assert!(matches!(no_seats, Err(VotesError::NoSeats)), "{no_seats:?}");
    }
}
