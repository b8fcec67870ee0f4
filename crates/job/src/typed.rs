//! Typed methods for the usual options of an [`Election`].

use saylau_inspect::{DraftKind, DraftRule};
use saylau_tally::{Base, Method, Threshold, ThresholdIn};

use crate::{Election, Input};

/// A figure from the paper protocol that the count must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ControlFigure {
    /// All ballots cast.
    Ballots(u64),
    /// The invalid ballots.
    Invalid(u64),
    /// The polling stations.
    Stations(u64),
}

impl Election {
    /// Decides by `rule` instead of the law of Kazakhstan.
    pub fn rule(mut self, rule: DraftRule) -> Self {
        (self.settings.choices.kind, self.settings.choices.rule) = (DraftKind::Custom, Some(rule));
        self
    }

    /// Sets the share that a list, a candidate or a question needs under a [`rule`](Self::rule).
    pub fn threshold(self, threshold: Threshold) -> Self {
        self.option("threshold", share(threshold))
    }

    /// Sets another threshold for one list. At least 0 % exempts it.
    pub fn list_threshold(self, list: &str, threshold: Threshold) -> Self {
        self.option("list-threshold", format_args!("{list}={}", share(threshold)))
    }

    /// Sets where the thresholds of lists are measured. The default is [`ThresholdIn::Constituency`].
    pub fn threshold_in(self, threshold_in: ThresholdIn) -> Self {
        self.option("threshold-in", threshold_in.name())
    }

    /// Treats the votes under `name` as valid votes for lists or candidates that are not named. They count in the base
    /// and win no seat.
    pub fn others(self, name: &str) -> Self {
        self.option("others", name)
    }

    /// Sets the share of the [`voters`](Self::voters) who must cast a ballot under a [`rule`](Self::rule).
    pub fn quorum(self, quorum: Threshold) -> Self {
        self.option("quorum", share(quorum))
    }

    /// Sets what the shares of a [`rule`](Self::rule) are taken of. The default is [`Base::Valid`].
    pub fn base(self, base: Base) -> Self {
        self.option("base", base.name())
    }

    /// Sets how a [`rule`](Self::rule) allocates seats among lists. The default is [`Method::LargestRemainders`].
    pub fn method(self, method: Method) -> Self {
        self.option("method", method.name())
    }

    /// Sets the number of seats in each contest.
    pub fn seats(self, seats: u64) -> Self {
        self.option("seats", seats)
    }

    /// Applies this edition of the law, such as `1998`, instead of the one in force on the day of voting.
    pub fn law(self, edition: &str) -> Self {
        self.option("law", edition)
    }

    /// Gives the ballot paper as names. Any other name in the files is an error. For a table with parties or
    /// constituencies, use [`candidates`](Self::candidates).
    pub fn ballot_paper(self, names: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let rows = names.into_iter().map(|name| format!("\"{}\"\n", name.as_ref().replace('"', "\"\"")));
        let table: String = ["candidate\n".to_owned()].into_iter().chain(rows).collect();
        self.candidates(Input::bytes("ballot-paper.csv", table))
    }

    /// Adds a control figure for the whole election. A count that differs from it is not certified.
    pub fn control_figure(self, figure: ControlFigure) -> Self {
        let (name, number) = match figure {
            ControlFigure::Ballots(number) => ("ballots", number),
            ControlFigure::Invalid(number) => ("invalid", number),
            ControlFigure::Stations(number) => ("stations", number),
        };
        self.option("expect", format_args!("{name}={number}"))
    }

    /// Sets whether guessing is refused. If so, every column needs a documented header, and the ballot paper must be
    /// given.
    pub fn strict(self, is_strict: bool) -> Self {
        self.option("strict", is_strict)
    }
}

/// Formats a threshold as `--threshold` takes it.
fn share(threshold: Threshold) -> String {
    let sign = if matches!(threshold, Threshold::MoreThan(_)) { ">" } else { "" };
    format!("{sign}{}/{}", threshold.ratio().numerator(), threshold.ratio().denominator())
}
