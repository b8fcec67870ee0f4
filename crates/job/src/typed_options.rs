//! Typed setters for the common options of an [`Election`].

use saylau_ingest::import::{DraftKind, DraftRule};
use saylau_tally::{Base, Method, Threshold, ThresholdIn};

use crate::{Election, Input};

/// A total from the official results sheet (the *protocol*) that the count must match.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ControlFigure {
    /// The number of ballots cast.
    Ballots(u64),
    /// The number of invalid ballots.
    Invalid(u64),
    /// The number of polling stations.
    Stations(u64),
}

impl Election {
    /// Decides the election by `rule` instead of the law of Kazakhstan.
    pub fn rule(mut self, rule: DraftRule) -> Self {
        (self.settings.choices.kind, self.settings.choices.rule) = (DraftKind::Custom, Some(rule));
        self
    }

    /// Sets the share of the vote that a list, candidate or question needs under a custom [`rule`](Self::rule).
    pub fn threshold(self, threshold: Threshold) -> Self {
        self.option("threshold", format_threshold(threshold))
    }

    /// Overrides the threshold for one list. A threshold of "at least 0 %" exempts the list.
    pub fn list_threshold(self, list: &str, threshold: Threshold) -> Self {
        self.option("list-threshold", format_args!("{list}={}", format_threshold(threshold)))
    }

    /// Sets whether list thresholds apply per constituency or nationwide. The default is [`ThresholdIn::Constituency`].
    pub fn threshold_in(self, threshold_in: ThresholdIn) -> Self {
        self.option("threshold-in", threshold_in.name())
    }

    /// Treats the votes under `name` as valid votes for unnamed lists or candidates. They count towards the
    /// [`base`](Self::base) but win no seats.
    pub fn others(self, name: &str) -> Self {
        self.option("others", name)
    }

    /// Sets the share of eligible [`voters`](Self::voters) who must cast a ballot under a custom [`rule`](Self::rule).
    pub fn quorum(self, quorum: Threshold) -> Self {
        self.option("quorum", format_threshold(quorum))
    }

    /// Sets the total from which a custom [`rule`](Self::rule) calculates shares. The default is [`Base::Valid`].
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

    /// Sets the names on the ballot paper. Any other name in the files is an error. To include parties or
    /// constituencies, pass a table to [`candidates`](Self::candidates) instead.
    pub fn ballot_paper(self, names: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let rows = names.into_iter().map(|name| saylau_sources::cells::quote(name.as_ref()) + "\n");
        let table: String = ["candidate\n".to_owned()].into_iter().chain(rows).collect();
        self.candidates(Input::bytes("ballot-paper.csv", table))
    }

    /// Adds a control figure for the whole election. The result is not certified if the count differs from it.
    pub fn control_figure(self, figure: ControlFigure) -> Self {
        let (name, number) = match figure {
            ControlFigure::Ballots(number) => ("ballots", number),
            ControlFigure::Invalid(number) => ("invalid", number),
            ControlFigure::Stations(number) => ("stations", number),
        };
        self.option("expect", format_args!("{name}={number}"))
    }

    /// Enables or disables strict mode, which forbids guessing. In strict mode, every column must have a documented
    /// header and the ballot paper must be set.
    pub fn strict(self, is_strict: bool) -> Self {
        self.option("strict", is_strict)
    }
}

/// Formats `threshold` in the syntax of `--threshold`.
fn format_threshold(threshold: Threshold) -> String {
    let sign = if matches!(threshold, Threshold::MoreThan(_)) { ">" } else { "" };
    format!("{sign}{}/{}", threshold.ratio().numerator(), threshold.ratio().denominator())
}
