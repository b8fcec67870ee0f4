//! Ballot papers, vote totals and outcomes for each constituency.

use saylau_record::record::Record;
use saylau_record::state::{Pending, State};
use saylau_tally::Verdict;
use saylau_tally::count::ContestSums;
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::outcome::Outcome as Decided;
use saylau_tally::text::{Id, Language, Text};
use serde::ser::{Serialize, SerializeStruct, Serializer};

/// The candidates, lists or answers for one contest in one constituency, with their votes.
#[derive(Clone, Debug)]
pub struct BallotPaper {
    contest: (Id, Text),
    constituency: (Id, Text),
    options: Vec<(Id, Text, u64)>,
}

impl BallotPaper {
    pub(crate) fn new(contest: &Contest, constituency: &Constituency, sums: Option<&ContestSums>) -> Self {
        let votes =
            sums.and_then(|sums| sums.constituencies.get(&constituency.id)).map_or(&[][..], |count| &count.votes);
        let options = constituency.options.iter().enumerate();
        Self {
            contest: (contest.id.clone(), contest.title.clone()),
            constituency: (constituency.id.clone(), constituency.name.clone()),
            options: options
                .map(|(index, option)| (option.id.clone(), option.name.clone(), votes.get(index).copied().unwrap_or(0)))
                .collect(),
        }
    }

    /// Returns the ID of the contest.
    pub fn contest(&self) -> &str {
        self.contest.0.as_str()
    }

    /// Returns the title of the contest.
    pub fn title(&self, language: Language) -> &str {
        self.contest.1.get(language)
    }

    /// Returns the ID of the constituency, or `nation` if the contest is not divided into constituencies.
    pub fn constituency(&self) -> &str {
        self.constituency.0.as_str()
    }

    /// Returns the name of the constituency.
    pub fn place(&self, language: Language) -> &str {
        self.constituency.1.get(language)
    }

    /// Returns each name with its number of votes, in ballot paper order. For ranked ballots, these are first
    /// preferences.
    pub fn votes(&self, language: Language) -> Vec<(&str, u64)> {
        self.options.iter().map(|(_, name, votes)| (name.get(language), *votes)).collect()
    }

    fn name<'p>(&'p self, id: &'p Id, language: Language) -> &'p str {
        self.options.iter().find(|(other, ..)| other == id).map_or(id.as_str(), |(_, name, _)| name.get(language))
    }
}

/// The outcome of one contest in one constituency.
#[derive(Clone, Debug)]
pub struct Outcome {
    paper: BallotPaper,
    decided: Decided,
    /// The list ID and name of each deputy elected from a party list.
    deputies: Vec<(Id, String)>,
    reservation: Option<&'static str>,
}

/// Serialises the `contest`, `constituency`, `votes`, `verdict` and `deputies`, with English names, and the
/// [`reservation`](Outcome::reservation) if there is one.
impl Serialize for Outcome {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let language = Language::English;
        let deputies = self.deputies.iter().map(|(list, name)| (self.paper.name(list, language), name));
        let mut outcome = serializer.serialize_struct("Outcome", 5 + usize::from(self.reservation.is_some()))?;
        outcome.serialize_field("contest", self.paper.contest())?;
        outcome.serialize_field("constituency", self.paper.constituency())?;
        outcome.serialize_field("votes", &self.paper.votes(language))?;
        outcome.serialize_field("verdict", &self.verdict(language))?;
        outcome.serialize_field("deputies", &deputies.collect::<Vec<_>>())?;
        if let Some(reservation) = self.reservation {
            outcome.serialize_field("reservation", reservation)?;
        }
        outcome.end()
    }
}

impl Outcome {
    pub(crate) fn from_record(record: &Record) -> Vec<Self> {
        let (mut outcomes, pending) = (Vec::new(), record.pending());
        let what_if = record.is_what_if().then(|| State::WhatIf.name());
        for (contest, result) in record.election.contests.iter().zip(&record.results) {
            let sums = record.sums.iter().find(|sums| sums.contest == contest.id);
            outcomes.extend(result.determinations.iter().filter_map(|determination| {
                let paper = BallotPaper::new(contest, contest.constituency(&determination.constituency)?, sums);
                let mut list_deputies = Vec::new();
                for (list, ..) in
                    if matches!(determination.outcome, Decided::Seats { .. }) { &paper.options[..] } else { &[] }
                {
                    let deputies = record.deputies_of(&contest.id, &determination.constituency, list);
                    let named = deputies.into_iter().flat_map(|deputies| &deputies.named);
                    list_deputies.extend(named.map(|deputy| (list.clone(), deputy.name.clone())));
                }
                let reservation = what_if.or_else(|| pending(contest, &determination.constituency).map(Pending::name));
                Some(Self { paper, decided: determination.outcome.clone(), deputies: list_deputies, reservation })
            }));
        }
        outcomes
    }

    /// Returns the ballot paper, which identifies the contest and constituency and contains the votes.
    pub fn ballot_paper(&self) -> &BallotPaper {
        &self.paper
    }

    /// Returns why this is not an outcome of the election: `what-if`, or `counting` or `undecided` in a provisional
    /// result. The other methods then tell what the figures would give.
    pub fn reservation(&self) -> Option<&'static str> {
        self.reservation
    }

    /// Returns the kind of outcome as it appears in `record.json`, such as `elected`, `runoff`, `seats`, `adopted`,
    /// `not-adopted`, or `not-valid` if the quorum was not met.
    pub fn kind(&self) -> &'static str {
        self.decided.name()
    }

    /// Returns the outcome as an enum, with names in `language`.
    pub fn verdict(&self, language: Language) -> Verdict {
        Verdict::new(&self.decided, |id| self.paper.name(id, language).to_owned())
    }

    /// Returns the elected candidates. Empty unless the [kind](Self::kind) is `elected`.
    pub fn elected(&self, language: Language) -> Vec<&str> {
        let Decided::Elected { elected } = &self.decided else { return Vec::new() };
        elected.iter().map(|id| self.paper.name(id, language)).collect()
    }

    /// Returns the candidates who advance to the runoff. Empty if there is no runoff.
    pub fn runoff(&self, language: Language) -> Vec<&str> {
        let Decided::Runoff { between } = &self.decided else { return Vec::new() };
        between.iter().map(|id| self.paper.name(id, language)).collect()
    }

    /// Returns the deputies named so far from the [party lists](crate::Election::lists), as `(list, deputy)` pairs.
    pub fn deputies(&self, language: Language) -> Vec<(&str, &str)> {
        self.deputies.iter().map(|(list, name)| (self.paper.name(list, language), name.as_str())).collect()
    }

    /// Returns each party list with the number of seats that it fills. Empty unless the [kind](Self::kind) is `seats`.
    pub fn seats(&self, language: Language) -> Vec<(&str, u64)> {
        let Decided::Seats { seats, .. } = &self.decided else { return Vec::new() };
        seats.iter().map(|list| (self.paper.name(&list.option, language), list.taken())).collect()
    }
}
