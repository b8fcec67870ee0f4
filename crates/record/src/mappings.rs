//! Whether the mappings of a record fit the rest of it (docs/development/record.md, "Mappings").

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::election::Contest;
use saylau_tally::mapping::{Column, Mapping};
use saylau_tally::message::{ToMessage, say};
use saylau_tally::text::Id;

use crate::difference::Difference;
use crate::difference::difference;
use crate::record::Record;

/// The first thing in the mappings that fits nothing in the record.
pub fn misfit(record: &Record) -> Option<Difference> {
    if let Some(misnumbered) = misnumbered(record) {
        return Some(misnumbered);
    }
    let mut known: BTreeMap<&Mapping, usize> = BTreeMap::new();
    record.mappings.iter().enumerate().find_map(|(index, mapping)| {
        if let Some(first) = known.insert(mapping, index) {
            return Some(wrong(index, "", say!("a mapping that stands once"), say!("that of mappings[{first}] again")));
        }
        unknown_name(record, index, mapping)
            .or_else(|| malformed_column(index, mapping))
            .or_else(|| two_figures(index, mapping))
    })
}

fn wrong(index: usize, at: &str, expected: impl ToMessage, found: impl ToMessage) -> Difference {
    difference("record.json", format!("mappings[{index}]{at}"), expected, found)
}

/// The sources name the mappings in their order, and all of them.
fn misnumbered(record: &Record) -> Option<Difference> {
    let mut next = 0;
    for (index, source) in record.sources.iter().enumerate() {
        let mut seen = BTreeSet::new();
        for number in &source.mappings {
            if *number > next || !seen.insert(number) {
                let at = format!("sources[{index}].mappings");
                let expected = say!("numbers up to {next}, each once");
                return Some(difference("record.json", &at, expected, number.to_string()));
            }
            next = next.max(number + 1);
        }
    }
    let all = u64::try_from(record.mappings.len()).unwrap_or(u64::MAX);
    (next != all)
        .then(|| difference("record.json", "mappings", say!("{next}, as many as the sources name"), all.to_string()))
}

/// Contests are those of the election, and options stand on a ballot paper.
fn unknown_name(record: &Record, index: usize, mapping: &Mapping) -> Option<Difference> {
    let named = mapping.contest.iter().chain(mapping.contests.values()).chain(mapping.constituencies.keys());
    if let Some(stranger) = named.into_iter().find(|id| record.election.contest(id).is_none()) {
        return Some(wrong(index, "", say!("a contest of the election"), stranger.as_str()));
    }
    let concerned = |contest: &&Contest| mapping.contest.as_ref().is_none_or(|id| *id == contest.id);
    let contests: Vec<&Contest> = record.election.contests.iter().filter(concerned).collect();
    if contests.iter().any(|contest| contest.constituencies.is_empty()) {
        return None;
    }
    let papers = contests.iter().flat_map(|contest| &contest.constituencies);
    let options: BTreeSet<&Id> = papers.flat_map(|paper| &paper.options).map(|option| &option.id).collect();
    let stranger = mapping.options.keys().find(|id| !options.contains(id))?;
    Some(wrong(index, ".options", say!("options on a ballot paper"), stranger.as_str()))
}

/// A column is one of the rows, or a part of the path; never both, and never nothing.
fn malformed_column(index: usize, mapping: &Mapping) -> Option<Difference> {
    let of_conditions = mapping.only.iter().map(|condition| &condition.column);
    let lists = mapping.columns.values().chain(mapping.accounts.values());
    if lists.clone().any(Vec::is_empty) || mapping.only.iter().any(|condition| condition.values.is_empty()) {
        return Some(wrong(index, "", say!("lists of at least one element"), say!("an empty one")));
    }
    if mapping.choices.values().any(String::is_empty) {
        return Some(wrong(index, ".choices", say!("the option or account that a text was read as"), say!("nothing")));
    }
    let each = mapping.options.values().chain(mapping.constituencies.values());
    let malformed = |column: &&Column| {
        let of_rows = column.position.is_some() || column.header.is_some();
        let empty = |text: &Option<String>| text.as_deref() == Some("");
        let part = column.file.as_deref().is_none_or(|part| ["name", "folder", "sheet"].contains(&part));
        of_rows == column.file.is_some()
            || (column.pattern.is_some() && column.file.is_none())
            || column.position == Some(0)
            || empty(&column.header)
            || empty(&column.pattern)
            || !part
    };
    let column = lists.flatten().chain(each).chain(of_conditions).find(malformed)?;
    Some(wrong(index, "", say!("columns with a position, a header or a part of the path"), format!("{column:?}")))
}

/// No column holds the votes of two options, or votes and an account.
fn two_figures(index: usize, mapping: &Mapping) -> Option<Difference> {
    let accounts = mapping.accounts.values().flatten().filter_map(|column| column.position);
    let mut taken: BTreeSet<u64> = accounts.collect();
    let twice = mapping.options.iter().find(|(_, column)| column.position.is_some_and(|at| !taken.insert(at)));
    let (option, column) = twice?;
    let position = column.position.unwrap_or_default();
    Some(wrong(index, &format!(".options.{option}"), say!("a column of its own"), say!("column {position} again")))
}
