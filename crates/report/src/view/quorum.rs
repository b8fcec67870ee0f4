//! How many took part in a vote that needs a quorum, and how many had to.

use saylau_tally::outcome::{Determination, Step};
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, numbers};

use crate::view::contest::bar_point;

/// The turnout against its quorum.
pub(crate) struct Quorum {
    /// The figures, as a sentence.
    pub(crate) said: String,
    pub(crate) share: String,
    /// The turnout and the quorum in thousandths of those entitled.
    pub(crate) fill: u64,
    pub(crate) point: u64,
    pub(crate) met: bool,
    /// Whether `share` is of those who voted, and not of those who came to a sitting.
    pub(crate) is_turnout: bool,
}

impl Quorum {
    /// Nothing where the outcome hangs on no quorum.
    pub(crate) fn of(determination: &Determination, names: &Names, words: &Words) -> Option<Self> {
        let is_of_quorum = |step: &&Step| step.key.contains("quorum-") || step.key.starts_with("attendance-");
        let steps = determination.steps.iter().filter(is_of_quorum);
        let (compared, said): (Vec<_>, Vec<_>) =
            steps.filter_map(|step| step.comparison.zip(wording::figures(step, names, words))).unzip();
        let first = compared.first()?;
        Some(Self {
            said: words.say("sentence", &Values::default().text("text", wording::capital(&said.join("; ")))),
            share: numbers::percent_beside(first.part, first.whole, first.bar, words.language()),
            fill: numbers::permille(first.part, first.whole),
            point: numbers::permille(bar_point(*first), first.whole),
            is_turnout: determination
                .steps
                .iter()
                .find(is_of_quorum)
                .is_some_and(|step| step.key.starts_with("quorum-")),
            met: compared.iter().all(|comparison| comparison.met),
        })
    }
}
