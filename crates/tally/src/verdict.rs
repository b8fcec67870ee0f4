//! An outcome with names instead of identifiers.

use serde::Serialize;

use crate::outcome::{Outcome, Question};
use crate::text::Id;

/// The outcome of a contest in one constituency.
///
/// It serialises with the name of the variant in kebab case: `{"elected": "Ash"}`, `"no-quorum"`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Verdict {
    /// This candidate is elected.
    Elected(String),
    /// These candidates fill several seats, in the order of their votes.
    SeveralElected(Vec<String>),
    /// These two go to a runoff; the first has at least as many votes.
    Runoff(String, String),
    /// These three or more tied leaders go to a runoff, as in a Majilis constituency since 2023.
    RunoffAmong(Vec<String>),
    /// The seats that each list fills, in the order of the ballot paper. A list below the threshold has 0.
    Seats(Vec<(String, u64)>),
    /// A tie leaves the outcome open. A lot or a ruling must resolve it.
    Tie {
        /// The candidates or lists that are tied.
        among: Vec<String>,
        /// The number of them to choose for a seat, for the runoff or, in a ranked count, for the next step.
        places: u64,
    },
    /// Too few voters took part, so the vote has no effect.
    NoQuorum,
    /// Nobody is elected and no runoff follows, or no list reaches the threshold.
    NobodyElected,
    /// The question is adopted.
    Adopted,
    /// The question is not adopted.
    NotAdopted,
    /// There is no outcome, because a figure is missing, the law has two interpretations, or the votes are only
    /// counted.
    Undecided,
}

impl Verdict {
    /// Converts the engine's outcome, looking up each identifier with `name`.
    pub fn new(outcome: &Outcome, name: impl Fn(&Id) -> String) -> Self {
        let names = |ids: &[Id]| ids.iter().map(&name).collect();
        match outcome {
            Outcome::Elected { elected } => match &elected[..] {
                [] => Self::NobodyElected,
                [only] => Self::Elected(name(only)),
                several => Self::SeveralElected(names(several)),
            },
            Outcome::Runoff { between } => match &between[..] {
                [first, second] => Self::Runoff(name(first), name(second)),
                tied => Self::RunoffAmong(names(tied)),
            },
            Outcome::Seats { seats, .. } => {
                Self::Seats(seats.iter().map(|list| (name(&list.option), list.taken())).collect())
            }
            Outcome::Unresolved { question: Question { kind, among, choose } } if kind.is_about_options() => {
                Self::Tie { among: names(among), places: *choose }
            }
            Outcome::NotValid => Self::NoQuorum,
            Outcome::NotElected | Outcome::RepeatElection | Outcome::NotDistributed => Self::NobodyElected,
            Outcome::Adopted => Self::Adopted,
            Outcome::NotAdopted => Self::NotAdopted,
            Outcome::Unresolved { .. } | Outcome::Leads { .. } | Outcome::Figures => Self::Undecided,
        }
    }
}
