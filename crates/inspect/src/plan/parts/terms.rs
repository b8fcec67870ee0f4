//! Reads the two seats that a region fills at one sitting, for six years and for three (Law on Elections, Art. 129),
//! as two contests. Their counts are kept apart.

use std::collections::BTreeMap;

use saylau_reading::column::Column;

use super::{Part, PartReader, split};
use crate::Role;
use crate::amend::Election;
use crate::amend::plan::Plan;
use crate::ask::error::TallyError;
use crate::open::files;
use crate::request::choices::{DraftChoices, DraftKind};
use crate::request::hints::Hints;
use crate::words::{has, suggested_role};

impl PartReader<'_> {
    /// Plans one round. `follows_terms` says that its first round has a contest for each term.
    pub(super) fn read_by_terms(
        &mut self,
        part: &Part,
        choices: &DraftChoices,
        hints: &Hints,
        follows_terms: bool,
    ) -> Result<Plan, TallyError> {
        let terms = self.terms(part, choices, follows_terms).unwrap_or_default();
        self.is_split |= terms.len() > 1;
        let mut all: Option<Election> = None;
        for (years, rows) in terms {
            let term = Election::new(self.read(&rows, choices, hints)?, self.request)?.for_term(years)?;
            all = Some(match all {
                Some(first) => first.with_term(term)?,
                None => term,
            });
        }
        all.map_or_else(|| self.read(part, choices, hints), Election::finished)
    }

    /// The rows of each term, the longer first. `None` unless a column of which the user says nothing tells them apart.
    fn terms(&self, part: &Part, choices: &DraftChoices, follows_terms: bool) -> Option<Vec<(u64, Part)>> {
        if choices.kind != DraftKind::Senate {
            return None;
        }
        let opened = split::tables(files::expand(&part.paths).ok()?.first()?, self.request).ok()?;
        let table = &opened.first()?.table;
        let names: Vec<[&str; 2]> = table.columns.iter().map(|column| [column.name.as_str(); 2]).collect();
        let column = table
            .columns
            .iter()
            .find(|column| column.distinct > 0 && split::values(column).all(|cell| years(column, cell).is_some()))?;
        let is_told = choices.told().any(|told| told.find(&names).is_ok_and(|found| found.contains(&column.at)))
            || self.request.filters.iter().any(|filter| filter.find(&names) == Some(column.at));
        let region = table
            .columns
            .iter()
            .find(|one| matches!(suggested_role(&one.name), Some(Role::Region | Role::Constituency)));
        let mut seen = BTreeMap::new();
        let fills_both = (0..table.rows()).any(|row| {
            let term = years(column, column.text(row));
            *seen.entry(region.map(|region| region.text(row))).or_insert(term) != term
        });
        let cells = |term| split::values(column).filter(|cell| years(column, cell) == Some(term)).collect::<Vec<_>>();
        let rows = |term: u64| {
            let cells = Some(cells(term)).filter(|cells| !cells.is_empty())?;
            let [own, _] = split::split_by_cells(part, column, &cells);
            Some((term, own))
        };
        (!is_told && (fills_both || follows_terms)).then(|| [6, 3].into_iter().filter_map(rows).collect())
    }
}

/// The term that a cell names.
fn years(column: &Column, cell: &str) -> Option<u64> {
    let (years, _) = [(6, "six"), (3, "three")].into_iter().find(|(_, word)| has(cell, word))?;
    (has(&column.name, "term") || has(cell, "years")).then_some(years)
}
