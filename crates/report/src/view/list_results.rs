//! The threshold and the seats of each list in one constituency.

use std::collections::BTreeMap;

use saylau_i18n::Words;
use saylau_tally::outcome::{Comparison, Determination, ListSeats, Outcome, Step, StepKey, Value};
use saylau_tally::text::Id;

use super::contest::threshold;

/// An index of a determination by list.
pub(crate) struct ListResults<'d> {
    thresholds: BTreeMap<&'d Id, Comparison>,
    seats: BTreeMap<&'d Id, &'d ListSeats>,
    common_threshold: Option<Comparison>,
    /// Whether any list has its own threshold or is exempt from the common one.
    pub(crate) has_own_thresholds: bool,
}

impl<'d> ListResults<'d> {
    pub(crate) fn new(determination: &'d Determination) -> Self {
        let compared = |step: &'d Step| match step.values.get("list")? {
            Value::Option(list) => Some((list, step.comparison?)),
            _ => None,
        };
        let seats = if let Outcome::Seats { seats, .. } = &determination.outcome { &seats[..] } else { &[] };
        let is_own = |step: &Step| step.key.is_own_threshold() || step.key == StepKey::ListAdmittedWithoutBar;
        Self {
            // Reversed, so that the first comparison of a list is kept.
            thresholds: determination.steps.iter().rev().filter_map(compared).collect(),
            seats: seats.iter().map(|list| (&list.option, list)).collect(),
            common_threshold: threshold(determination),
            has_own_thresholds: determination.steps.iter().any(is_own),
        }
    }

    /// Returns the comparison of one list with its threshold, which may be list-specific or national.
    pub(crate) fn list_threshold(&self, list: &Id) -> Option<Comparison> {
        self.thresholds.get(list).copied()
    }

    /// Returns an option's own threshold comparison if it has one, or else the common one.
    pub(crate) fn option_threshold(&self, option: &Id) -> Option<Comparison> {
        if self.has_own_thresholds {
            self.list_threshold(option).or(self.common_threshold)
        } else {
            self.common_threshold
        }
    }

    /// Returns the seats of an option, if the outcome allocates seats to lists.
    pub(crate) fn seats(&self, option: &Id) -> Option<&'d ListSeats> {
        self.seats.get(option).copied()
    }
}

/// Returns the number of votes that are missing to reach a threshold, or `None` if it is met.
pub(crate) fn shortfall(comparison: Comparison) -> Option<u64> {
    comparison.bar.least(comparison.whole)?.checked_sub(comparison.part).filter(|votes| *votes > 0)
}

/// Formats the [`shortfall`] with the message `key`.
pub(crate) fn shortfall_note(key: &str, comparison: Comparison, words: &Words) -> Option<String> {
    Some(words.say_number(key, "votes", shortfall(comparison)?))
}
