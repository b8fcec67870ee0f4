//! Validates a record's column mappings (docs/development/record.md, "Mappings").

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{ToMessage, msg};
use saylau_tally::mapping::{Column, Mapping};
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::record::Record;

/// Validates the mappings against the rest of the record and returns the first inconsistency.
pub(crate) fn validate(record: &Record) -> Option<Difference> {
    if let Some(mismatch) = validate_numbering(record) {
        return Some(mismatch);
    }
    let mut seen: BTreeMap<&Mapping, usize> = BTreeMap::new();
    let mut options = BTreeMap::new();
    record.mappings.iter().enumerate().find_map(|(index, mapping)| {
        if let Some(first) = seen.insert(mapping, index) {
            return Some(mapping_difference(
                index,
                "",
                msg!("expected-unique-mapping"),
                msg!("found-duplicate-mapping", first),
            ));
        }
        let options = options.entry(&mapping.contest).or_insert_with(|| option_ids(record, mapping.contest.as_ref()));
        validate_ids(record, index, mapping, options.as_ref())
            .or_else(|| validate_columns(index, mapping))
            .or_else(|| validate_distinct_columns(index, mapping))
    })
}

fn mapping_difference(index: usize, at: &str, expected: impl ToMessage, found: impl ToMessage) -> Difference {
    difference("record.json", format!("mappings[{index}]{at}"), expected, found)
}

/// Checks that the sources refer to every mapping, and that mappings are numbered in order of first use.
fn validate_numbering(record: &Record) -> Option<Difference> {
    let mut next = 0;
    for (index, source) in record.sources.iter().enumerate() {
        let mut seen = BTreeSet::new();
        for number in &source.mappings {
            if *number > next || !seen.insert(number) {
                let at = format!("sources[{index}].mappings");
                let expected = msg!("expected-mapping-numbers", next);
                return Some(difference("record.json", &at, expected, number.to_string()));
            }
            next = next.max(number + 1);
        }
    }
    let total = record.mappings.len() as u64;
    (next != total)
        .then(|| difference("record.json", "mappings", msg!("expected-mapping-count", next), total.to_string()))
}

/// Returns the options of one contest or of all, or `None` if some ballot papers are unknown.
fn option_ids<'r>(record: &'r Record, only: Option<&Id>) -> Option<BTreeSet<&'r Id>> {
    let contests = record.election.contests.iter().filter(|contest| only.is_none_or(|id| *id == contest.id));
    let papers = contests.clone().flat_map(|contest| &contest.constituencies);
    let ids = papers.flat_map(|paper| &paper.options).map(|option| &option.id);
    contests.clone().all(|contest| !contest.constituencies.is_empty()).then(|| ids.collect())
}

/// Checks that the mapping refers only to contests and options in the election.
fn validate_ids(
    record: &Record,
    index: usize,
    mapping: &Mapping,
    options: Option<&BTreeSet<&Id>>,
) -> Option<Difference> {
    let mut named = mapping.contest.iter().chain(mapping.contests.values()).chain(mapping.constituencies.keys());
    if let Some(unknown) = named.find(|id| record.election.contest(id).is_none()) {
        return Some(mapping_difference(index, "", msg!("expected-known-contest"), unknown.as_str()));
    }
    let options = options?;
    let unknown = mapping.options.keys().find(|id| !options.contains(id))?;
    Some(mapping_difference(index, ".options", msg!("expected-ballot-options"), unknown.as_str()))
}

/// Checks that each column refers either to a table column or to a part of the file path, but not both, and that no
/// value is empty.
fn validate_columns(index: usize, mapping: &Mapping) -> Option<Difference> {
    let condition_columns = mapping.only.iter().map(|condition| &condition.column);
    let lists = mapping.columns.values().chain(mapping.accounts.values());
    if lists.clone().any(Vec::is_empty) || mapping.only.iter().any(|condition| condition.values.is_empty()) {
        return Some(mapping_difference(index, "", msg!("expected-nonempty-lists"), msg!("found-empty-list")));
    }
    if mapping.choices.values().any(String::is_empty) {
        return Some(mapping_difference(index, ".choices", msg!("expected-alias-target"), msg!("noun-nothing")));
    }
    let single_columns = mapping.options.values().chain(mapping.constituencies.values());
    let malformed = |column: &&Column| {
        let is_table_column = column.position.is_some() || column.header.is_some();
        let empty = |text: &Option<String>| text.as_deref() == Some("");
        let is_valid_part = column.file.as_deref().is_none_or(|part| ["name", "folder", "sheet"].contains(&part));
        is_table_column == column.file.is_some()
            || (column.pattern.is_some() && column.file.is_none())
            || column.position == Some(0)
            || empty(&column.header)
            || empty(&column.pattern)
            || !is_valid_part
    };
    let column = lists.flatten().chain(single_columns).chain(condition_columns).find(malformed)?;
    Some(mapping_difference(index, "", msg!("expected-column-reference"), format!("{column:?}")))
}

/// Checks that no column is mapped to two options, or to an option and an account.
fn validate_distinct_columns(index: usize, mapping: &Mapping) -> Option<Difference> {
    let accounts = mapping.accounts.values().flatten().filter_map(|column| column.position);
    let mut used: BTreeSet<u64> = accounts.collect();
    let (option, column) =
        mapping.options.iter().find(|(_, column)| column.position.is_some_and(|at| !used.insert(at)))?;
    let position = column.position.unwrap_or_default();
    Some(mapping_difference(
        index,
        &format!(".options.{option}"),
        msg!("expected-distinct-column"),
        msg!("found-duplicate-column", position),
    ))
}
