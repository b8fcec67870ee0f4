//! Merges a separately imported files into an election.

use saylau_ingest::import::ImportError;
use saylau_tally::text::Id;
use toml_edit::{InlineTable, Table, Value, value};

use super::text::{ElectionText, inner, is_of_totals, tables};
use super::{Editor, is_same_file};
use crate::plan::Plan;

impl Editor<'_> {
    /// Merges the plan `other`, with its edited `text`, into this election. Files that this one does not have yet go
    /// into the subfolder `folder`.
    pub(super) fn join(&mut self, other: Plan, mut text: ElectionText, folder: &str) -> Result<(), ImportError> {
        // The whole election has a single register of stations.
        let register =
            text.root().get("register").and_then(|register| register.get("file")?.as_str()).map(str::to_owned);
        let mut shared = Vec::new();
        for (path, name) in other.files.into_iter().filter(|(_, name)| Some(name) != register.as_ref()) {
            match self.plan.files.iter().find(|(known, _)| is_same_file(known, &path)) {
                Some((_, known)) => shared.push((name, known.clone())),
                None => self.plan.files.push((path, format!("{folder}/{name}"))),
            }
        }
        text.rename_files(|name| {
            let known = shared.iter().find(|(other, _)| other == name).map(|(_, known)| known.clone());
            known.or_else(|| Some(format!("{folder}/{name}")))
        });
        self.text_mut()?.absorb(text)?;
        if other.names_voters {
            self.text_mut()?.root().insert("names_voters", value(true));
        }
        self.plan.reading.tables.extend(other.reading.tables);
        self.plan.reading.notes.extend(other.reading.notes);
        Ok(())
    }
}

impl ElectionText {
    /// Changes the id of a contest, and the references to it in its sources.
    pub(super) fn rename_contest(&mut self, old: &Id, new: &str) {
        let is_alone = tables(self.root(), "contest").len() == 1;
        let mut own_rows = Vec::new();
        for source in self.sources(old) {
            if let Some(named) = inner(source, "contests") {
                let own = named.iter_mut().filter(|(_, id)| id.as_str() == Some(old.as_str()));
                own.for_each(|(_, id)| *id = value(new));
            } else if is_alone || source.contains_key("contest") {
                inner(source, "columns").and_then(|columns| columns.remove("contest"));
                source.insert("contest", value(new));
            } else {
                own_rows.extend(rows_of_contest(source, old, new));
            }
        }
        if !own_rows.is_empty() {
            tables(self.root(), "source").extend(own_rows);
        }
        self.contest(old).insert("id", value(new));
    }
}

/// A copy of a source whose columns name the contest, for the rows of `old` alone and under the id `new`.
fn rows_of_contest(source: &Table, old: &Id, new: &str) -> Option<Table> {
    let mut own = source.clone().into_inline_table().into_table();
    let columns = match inner(&mut own, "columns")?.remove("contest")?.into_value().ok()? {
        Value::Array(columns) => columns.into_iter().collect(),
        column => vec![column],
    };
    let key = |column: &Value| column.as_str().map(str::to_owned).or_else(|| Some(column.as_integer()?.to_string()));
    let cells = columns.iter().zip(old.as_str().splitn(columns.len(), '/'));
    let kept: InlineTable = cells.map(|(column, cell)| Some((key(column)?, cell))).collect::<Option<_>>()?;
    own.remove("other_contests");
    own.extend([("contest", value(new)), (if is_of_totals(source) { "keep" } else { "where" }, value(kept))]);
    Some(own)
}
