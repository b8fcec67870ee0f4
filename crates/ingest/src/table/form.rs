//! What the headers of a form platform say besides the roles of columns.

use std::collections::BTreeMap;

use saylau_sources::form::Marker;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Platform {
    Google,
    Microsoft,
    Qualtrics,
    SurveyMonkey,
}

/// The information in a platform's headers apart from the roles.
pub(crate) struct Form {
    pub platform: Platform,
    /// For each question column, the choice that is replaced by a write-in from another column.
    pub written_in: BTreeMap<usize, Marker>,
}

impl Form {
    /// Returns the cells that the platform writes for no answer.
    pub(crate) fn blank(&self) -> Vec<String> {
        Vec::from_iter((self.platform == Platform::Qualtrics).then(|| UNANSWERED.to_owned()))
    }

    /// Returns `true` if a cell has a separator of ticked names that only the platform would write.
    pub(crate) fn has_ticks(&self, cell: &str, separator: &str) -> bool {
        match separator {
            ";" => cell.ends_with(';'),
            "," => self.platform == Platform::Qualtrics && cell.split(',').skip(1).any(|name| !name.starts_with(' ')),
            _ => false,
        }
    }

    pub(crate) fn is_written_in(&self, column: usize) -> bool {
        self.written_in.values().any(|marker| marker.column.0 == column)
    }
}

/// The Qualtrics code for a question that was seen but not answered.
pub(crate) const UNANSWERED: &str = "-99";
