//! Checks that produce findings about contradictions, missing data and confusable names.

pub(crate) mod alike;
pub(crate) mod assumptions;
pub(crate) mod calendar;
pub(crate) mod cells;
pub(crate) mod completeness;
pub(crate) mod controls;
pub(crate) mod cross_check;
pub(crate) mod dates;
pub(crate) mod duplicates;
pub(crate) mod expected;
pub(crate) mod impossible;
pub(crate) mod invalid;
pub(crate) mod lines;
mod numbering;
pub(crate) mod runoff;
pub(crate) mod skipped;
pub(crate) mod truncation;
pub(crate) mod uncounted;

use std::fmt::Display;

use saylau_tally::finding::Finding;
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

/// Builder methods for the text arguments of a finding's message.
pub(crate) trait FindingExt {
    /// Adds a named text.
    fn with_text(self, name: &str, text: impl Display) -> Self;

    /// Sets the affected station, and adds its name as the argument `station`.
    fn for_station(self, station: &Id) -> Self;
}

impl FindingExt for Finding {
    fn with_text(self, name: &str, text: impl Display) -> Self {
        self.with(name, Value::Text(text.to_string()))
    }

    fn for_station(self, station: &Id) -> Self {
        self.station(station).with_text("station", station)
    }
}
