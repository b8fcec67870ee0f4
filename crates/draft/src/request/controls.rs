//! The control figures of `--expect`.

use std::collections::BTreeMap;

use saylau_sheets::input::InputPath;

use crate::words::whole_number;

/// The keys of `[[expect]]`.
pub(crate) const FIGURES: [&str; 3] = ["ballots", "invalid", "stations"];

/// The figures that a count must have.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Controls {
    pub of_election: BTreeMap<&'static str, u64>,
    pub tables: Vec<InputPath>,
}

impl Controls {
    /// Takes figures of the whole election, such as `ballots=500` or `ballots=500,invalid=9`. `None` if they are none.
    pub fn state(&mut self, text: &str) -> Option<()> {
        for pair in text.split(',') {
            let (name, figure) = pair.split_once('=')?;
            self.of_election.insert(FIGURES.into_iter().find(|known| *known == name.trim())?, whole_number(figure)?);
        }
        Some(())
    }

    /// The same figures, and those of these tables.
    #[must_use]
    pub fn with_tables(&self, tables: Vec<InputPath>) -> Self {
        Self { of_election: self.of_election.clone(), tables }
    }

    /// Whether no figure is given.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}
