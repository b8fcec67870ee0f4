//! Who stood in a constituency, with how many votes, and what the law makes of them.

use saylau_record::deputies;
use saylau_record::record::Record;
use saylau_tally::Verdict;
use saylau_tally::count::ContestSums;
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::outcome::Outcome as Decided;
use saylau_tally::text::{Id, Language, Text};

/// The candidates, lists or answers of one contest in one constituency.
#[derive(Clone, Debug)]
pub struct BallotPaper {
    contest: (Id, Text),
    constituency: (Id, Text),
    options: Vec<(Id, Text, u64)>,
}

impl BallotPaper {
    pub(crate) fn of(contest: &Contest, constituency: &Constituency, sums: Option<&ContestSums>) -> Self {
        let votes =
            sums.and_then(|sums| sums.constituencies.get(&constituency.id)).map_or(&[][..], |count| &count.votes);
        let options = constituency.options.iter().enumerate();
        Self {
            contest: (contest.id.clone(), contest.title.clone()),
            constituency: (constituency.id.clone(), constituency.name.clone()),
            options: options
                .map(|(at, one)| (one.id.clone(), one.name.clone(), votes.get(at).copied().unwrap_or(0)))
                .collect(),
        }
    }

    /// The identifier of the contest.
    pub fn contest(&self) -> &str {
        self.contest.0.as_str()
    }

    /// The title of the contest.
    pub fn title(&self, language: Language) -> &str {
        self.contest.1.get(language)
    }

    /// The identifier of the constituency: `nation` where the contest has no others.
    pub fn constituency(&self) -> &str {
        self.constituency.0.as_str()
    }

    /// The name of the constituency.
    pub fn place(&self, language: Language) -> &str {
        self.constituency.1.get(language)
    }

    /// Each name with its votes, in the order of the ballot paper. Of ranked ballots these are the first preferences.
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
    /// The list and the name of each deputy of a list.
    deputies: Vec<(Id, String)>,
}

impl Outcome {
    pub(crate) fn all(record: &Record) -> Vec<Self> {
        let mut all = Vec::new();
        for (contest, result) in record.election.contests.iter().zip(&record.results) {
            let sums = record.sums.iter().find(|sums| sums.contest == contest.id);
            all.extend(result.determinations.iter().filter_map(|one| {
                let paper = BallotPaper::of(contest, contest.constituency(&one.constituency)?, sums);
                let mut named = Vec::new();
                for (list, ..) in paper.options.iter().filter(|_| matches!(one.outcome, Decided::Seats { .. })) {
                    let note = deputies::of_list(record, (&contest.id, &one.constituency, list));
                    named.extend(
                        note.into_iter().flat_map(deputies::named).map(|(_, name)| (list.clone(), name.to_owned())),
                    );
                }
                Some(Self { paper, decided: one.outcome.clone(), deputies: named })
            }));
        }
        all
    }

    /// The contest, the constituency and the votes.
    pub fn ballot_paper(&self) -> &BallotPaper {
        &self.paper
    }

    /// Its kind as `record.json` has it, such as `elected`, `runoff`, `seats`, `adopted`, `not-adopted`, or `not-valid` for want of a quorum.
    pub fn kind(&self) -> &'static str {
        self.decided.name()
    }

    /// Returns the outcome as an enum, with names in `language`.
    pub fn verdict(&self, language: Language) -> Verdict {
        Verdict::new(&self.decided, |id| self.paper.name(id, language).to_owned())
    }

    /// The candidates who are elected.
    pub fn elected(&self, language: Language) -> Vec<&str> {
        let Decided::Elected { elected } = &self.decided else { return Vec::new() };
        elected.iter().map(|id| self.paper.name(id, language)).collect()
    }

    /// The candidates who go to the runoff.
    pub fn runoff(&self, language: Language) -> Vec<&str> {
        let Decided::Runoff { between } = &self.decided else { return Vec::new() };
        between.iter().map(|id| self.paper.name(id, language)).collect()
    }

    /// The deputies of the [lists](crate::Election::lists) who are named so far: the list, and the name.
    pub fn deputies(&self, language: Language) -> Vec<(&str, &str)> {
        self.deputies.iter().map(|(list, name)| (self.paper.name(list, language), name.as_str())).collect()
    }

    /// The lists with the seats that they fill.
    pub fn seats(&self, language: Language) -> Vec<(&str, u64)> {
        let Decided::Seats { seats, .. } = &self.decided else { return Vec::new() };
        seats.iter().map(|list| (self.paper.name(&list.option, language), list.taken())).collect()
    }
}
