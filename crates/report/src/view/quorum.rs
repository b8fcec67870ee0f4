//! The actual and required turnout of a vote that needs a quorum.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, numbers, tr};
use saylau_tally::outcome::{Determination, Step, StepKey};

use crate::view::contest::threshold_votes;

/// The turnout compared with its quorum.
pub(crate) struct Quorum {
    /// The figures, as a sentence.
    pub(crate) said: String,
    pub(crate) share: String,
    /// The turnout, in thousandths of eligible voters. `point` is the quorum on the same scale.
    pub(crate) fill: u64,
    pub(crate) point: u64,
    pub(crate) met: bool,
    /// Whether `share` counts those who voted rather than those who attended a sitting.
    pub(crate) is_turnout: bool,
}

impl Quorum {
    /// Returns `None` if the outcome does not depend on a quorum.
    pub(crate) fn new(determination: &Determination, names: &Names, words: &Words) -> Option<Self> {
        let (compared, clauses): (Vec<_>, Vec<_>) = steps(determination)
            .filter_map(|step| step.comparison.zip(wording::quorum_figures(step, names, words)))
            .unzip();
        let first = compared.first()?;
        Some(Self {
            said: tr!(words, "sentence", text = wording::capitalize(&clauses.join("; "))),
            share: numbers::percent_near_threshold(first.part, first.whole, first.bar, words.language()),
            fill: numbers::permille(first.part, first.whole),
            point: numbers::permille(threshold_votes(*first), first.whole),
            is_turnout: steps(determination).next().is_some_and(|step| step.key.is_quorum()),
            met: compared.iter().all(|comparison| comparison.met),
        })
    }
}

/// Returns the steps that concern a quorum.
pub(crate) fn steps(determination: &Determination) -> impl Iterator<Item = &Step> {
    determination
        .steps
        .iter()
        .filter(|step| step.key.is_quorum() || step.key.is_attendance() || step.key == StepKey::SecondQuorumReading)
}
