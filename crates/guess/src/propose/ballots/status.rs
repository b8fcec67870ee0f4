//! Reads a column that says which ballots are invalid, whatever their choice.

use saylau_columns::words::norm;
use saylau_draft::words::choices::{heads_invalid, heads_status};
use saylau_draft::words::{Spoilt, has, heads_blank, is_all, is_marked};
use saylau_statement::Role;

use super::table::Column;

impl Column {
    /// For each value, whether it rules a ballot invalid; `None` if none does.
    pub fn invalid_rulings(&self) -> Option<Vec<bool>> {
        if self.hint != Some(Role::Status) && (self.is_told || !heads_status(&self.header)) {
            return None;
        }
        let header = norm(&self.header);
        // Yes under `Spoilt` means the same as no under `Valid` or `Not spoilt`.
        let yes_is_bad = match header.split(' ').collect::<Vec<_>>()[..] {
            [first, second, ..] if is_all(first, "negation") => !has(second, "spoilt"),
            _ => has(&header, "spoilt") || heads_blank(&header) || heads_invalid(&self.header),
        };
        let is_invalid = |(value, spoilt): (&String, &Option<Spoilt>)| match is_marked(value) {
            _ if value.is_empty() => *spoilt == Some(Spoilt::Invalid),
            Some(is_yes) => is_yes == yes_is_bad && !header.contains("status") && !header.contains("статус"),
            None => spoilt.or_else(|| Spoilt::from_cell(value)) == Some(Spoilt::Invalid),
        };
        Some(self.values.iter().zip(&self.spoilt).map(is_invalid).collect::<Vec<_>>()).filter(|all| all.contains(&true))
    }
}
