//! Finds columns beside a motion that may say whose answer counts.

use saylau_columns::words::Word;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::law::Law;
use saylau_draft::request::Request;
use saylau_draft::words::{answer, has};

use super::{Layout, MAX_ROWS};
use crate::column::LooseColumn;

impl Layout<'_> {
    /// Warns if the outcome depends on the rarer of two values in such a column, as `advisory` beside `full`.
    pub(super) fn check_beside_motions(&self, request: &Request, ledger: &mut Ledger) {
        if self.rows.len() >= MAX_ROWS || !request.filters.is_empty() {
            return;
        }
        let law = Law::new(request, false, false);
        for &at in
            self.not_motions.iter().filter(|at| !self.settled.contains(at) && !Word::Office.is_in(&self.headers[**at]))
        {
            let rows = |value| (value, self.cells(at).filter(|cell| *cell == value).count() as u64);
            let values: Vec<_> = self.values(at).into_iter().flatten().map(rows).collect();
            let decides = |value: &&str| {
                self.single_votes().any(|vote| {
                    let side = |row: &Vec<String>| Some(if answer(&row[vote])? { "Yes" } else { "No" });
                    law.differs(
                        self.rows.iter().filter_map(|row| Some((Some(side(row)?), [1, u64::from(row[at] != *value)]))),
                    )
                })
            };
            // The warning quotes them, so none may be the name of a voter or a proxy.
            let are_categories = values.len() <= 2
                && !has(&self.headers[at], "proxy")
                && values
                    .iter()
                    .all(|(value, rows)| *rows > 1 && !(value.contains(' ') && value.contains(char::is_uppercase)));
            let rarer = values.iter().min_by_key(|(_, rows)| rows).map(|(value, _)| *value).filter(|_| are_categories);
            let column = LooseColumn {
                file: &self.file,
                headers: self.headers,
                at,
                role: None,
                values,
                without_choice: Vec::new(),
            };
            if let Some(warning) = column.warning_if(|| rarer.filter(decides)) {
                ledger.remark(Check::DecidingColumn, warning);
            }
        }
    }
}
