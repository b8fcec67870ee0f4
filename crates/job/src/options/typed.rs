//! Typed setters for the common options of an [`Election`].

use saylau_ingest::import::invalid_value;
use saylau_tally::{Base, Kind, Method, Rule, Threshold, ThresholdIn};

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
    pub fn rule(mut self, rule: Rule) -> Self {
        (self.settings.choices.kind, self.settings.choices.rule) = (Kind::Custom, Some(rule));
        self.checked(Rule::DECIDING.contains(&rule).ok_or_else(|| invalid_value("rule", rule.name())))
    }

    /// Sets the share of the vote that a list, candidate or question needs under a custom [`rule`](Self::rule).
    pub fn threshold(mut self, threshold: Threshold) -> Self {
        (self.settings.choices.threshold, self.settings.threshold_error) = (Some(threshold), None);
        self
    }

    /// Overrides the threshold for one list. A threshold of "at least 0 %" exempts the list.
    pub fn list_threshold(mut self, list: &str, threshold: Threshold) -> Self {
        self.settings.details.list_thresholds.push((list.to_owned(), threshold));
        let claimed = self.claims.add_threshold(list, threshold);
        self.checked(claimed)
    }

    /// Sets whether list thresholds apply per constituency or nationwide. The default is [`ThresholdIn::Constituency`].
    pub fn threshold_in(mut self, threshold_in: ThresholdIn) -> Self {
        self.settings.details.threshold_in = Some(threshold_in);
        self
    }

    /// Treats the votes under `name` as valid votes for unnamed lists or candidates. They count towards the
    /// [`base`](Self::base) but win no seats.
    pub fn others(mut self, name: &str) -> Self {
        self.settings.details.others.push(name.to_owned());
        self
    }

    /// Sets the share of eligible [`voters`](Self::voters) who must cast a ballot under a custom [`rule`](Self::rule).
    pub fn quorum(mut self, quorum: Threshold) -> Self {
        self.settings.quorum = Some(quorum);
        self
    }

    /// Sets the total from which a custom [`rule`](Self::rule) calculates shares. The default is [`Base::Valid`].
    pub fn base(mut self, base: Base) -> Self {
        self.settings.choices.base = Some(base);
        self
    }

    /// Sets how a [`rule`](Self::rule) allocates seats among lists. The default is [`Method::LargestRemainders`].
    pub fn method(mut self, method: Method) -> Self {
        self.settings.choices.method = Some(method.into());
        self
    }

    /// Sets the number of seats in each contest.
    pub fn seats(mut self, seats: u64) -> Self {
        self.settings.choices.seats = Some(seats);
        self.checked((seats > 0).ok_or_else(|| invalid_value("seats", "0")))
    }

    /// Decides one of several questions by `rule`. `question` is the number of its column, or any part of its title
    /// that fits only one.
    pub fn rule_for(self, question: &str, rule: Rule) -> Self {
        self.option("rule", format_args!("{question}={}", rule.name()))
    }

    /// Sets the number of seats of one [question](Self::rule_for). A voter may mark that many names.
    pub fn seats_for(self, question: &str, seats: u64) -> Self {
        self.option("seats", format_args!("{question}={seats}"))
    }

    /// Sets the share of the vote that one [question](Self::rule_for) needs.
    pub fn threshold_for(mut self, question: &str, threshold: Threshold) -> Self {
        self.settings.choices.question_mut(question).threshold = Some(threshold);
        self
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
    pub fn control_figure(mut self, figure: ControlFigure) -> Self {
        let (name, number) = match figure {
            ControlFigure::Ballots(number) => ("ballots", number),
            ControlFigure::Invalid(number) => ("invalid", number),
            ControlFigure::Stations(number) => ("stations", number),
        };
        self.settings.controls.overall.insert(name, number);
        let claimed = self.claims.add_figure(name, number);
        self.checked(claimed)
    }

    /// Lets late files of a [stored](Self::stored) election replace the protocols of stations that are already counted.
    /// Each figure that differs is recorded as a correction, with this reason, author and date.
    pub fn replace_protocols(self, reason: &str, author: &str, date: jiff::civil::Date) -> Self {
        self.option("replace", true).option("reason", reason).option("decided-by", author).option("decided-on", date)
    }

    /// Takes a file of votes out of a [stored](Self::stored) election. The result names the file and the reason.
    pub fn remove_file(self, name: &str, reason: &str) -> Self {
        self.option("remove", name).option("reason", reason)
    }

    /// Enables or disables strict mode, which forbids guessing. In strict mode, every column must have a documented
    /// header and the ballot paper must be set.
    pub fn strict(mut self, is_strict: bool) -> Self {
        self.settings.reading.is_strict = is_strict;
        self
    }
}
