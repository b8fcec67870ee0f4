//! Merges separately imported files into an election.

use saylau_ingest::import::ImportError;
use saylau_tally::text::Id;
use toml_edit::{InlineTable, Table, value};

use super::text::{ElectionText, column_key, get_table_mut, is_totals_source, items};
use super::{Editor, is_same_file};
use crate::plan::Plan;

impl Editor<'_> {
    /// Merges the plan `other`, with its edited `text`, into this election. New files go into a subfolder named after
    /// `folder`.
    pub(super) fn merge_plan(&mut self, other: Plan, mut text: ElectionText, folder: &str) -> Result<(), ImportError> {
        let folder = self.choose_subfolder(&other, folder);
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
        self.text_mut()?.merge(text)?;
        if other.names_voters {
            self.text_mut()?.root().insert("names_voters", value(true));
        }
        self.plan.reading.tables.extend(other.reading.tables);
        self.plan.reading.notes.extend(other.reading.notes);
        Ok(())
    }
}

impl ElectionText {
    /// Changes the ID of a contest, and the references to it in its sources.
    pub(super) fn rename_contest(&mut self, old: &Id, new: &str) {
        let is_only_contest = self.tables("contest").len() == 1;
        let mut copies = Vec::new();
        for source in self.sources(old) {
            if let Some(named) = get_table_mut(source, "contests") {
                let matching = named.iter_mut().filter(|(_, id)| id.as_str() == Some(old.as_str()));
                matching.for_each(|(_, id)| *id = value(new));
            } else if is_only_contest || source.contains_key("contest") {
                get_table_mut(source, "columns").and_then(|columns| columns.remove("contest"));
                source.insert("contest", value(new));
            } else {
                copies.extend(restrict_to_contest(source, old, new));
            }
        }
        if !copies.is_empty() {
            self.tables("source").extend(copies);
        }
        self.contest(old).insert("id", value(new));
    }
}

/// Copies a source whose columns name the contest, restricting it to the rows of `old` and assigning them to `new`.
fn restrict_to_contest(source: &Table, old: &Id, new: &str) -> Option<Table> {
    let mut copy = source.clone().into_inline_table().into_table();
    let columns = items(Some(&get_table_mut(&mut copy, "columns")?.remove("contest")?.into_value().ok()?));

    let cells = columns.iter().zip(old.as_str().splitn(columns.len(), '/'));
    let kept: InlineTable = cells.map(|(column, cell)| Some((column_key(column)?, cell))).collect::<Option<_>>()?;
    copy.remove("other_contests");
    copy.extend([("contest", value(new)), (if is_totals_source(source) { "keep" } else { "where" }, value(kept))]);
    Some(copy)
}
