//! Shows which column each figure was read from, so that anyone with the file can check the mapping.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::count::Account;
use saylau_tally::election::BallotOption;
use saylau_tally::mapping::{Column, Layout, Mapping};
use saylau_tally::text::Id;

use crate::view::titles;
use saylau_i18n::{Words, key, tr};
use saylau_record::record::Record;
use saylau_record::secrecy::OMITTED;

/// The maximum number of mappings on the page. The record has all of them.
const MAX_MAPPINGS: usize = 20;

/// The maximum number of files named for one mapping.
const MAX_FILES: usize = 3;

/// The view of all column mappings.
#[derive(Default)]
pub(crate) struct MappingsView {
    pub(crate) mappings: Vec<MappingView>,
    /// The note shown if some mappings are omitted.
    pub(crate) more: Option<String>,
}

/// The view of one column mapping.
pub(crate) struct MappingView {
    /// The files that use this mapping.
    pub(crate) files: String,
    /// Notes that apply to the whole mapping.
    pub(crate) notes: Vec<String>,
    pub(crate) rows: Vec<MappingRow>,
}

/// A figure or field, and its source.
pub(crate) struct MappingRow {
    pub(crate) name: String,
    /// The identifier, or an empty string if there is none.
    pub(crate) id: String,
    /// The columns or cell values that it was read from.
    pub(crate) read: String,
}

impl MappingsView {
    pub(crate) fn new(record: &Record, words: &Words) -> Self {
        let all = record.mappings.len();
        let shown = record.mappings.iter().enumerate().take(MAX_MAPPINGS);
        Self {
            mappings: shown.map(|(number, mapping)| mapping_view(record, number as u64, mapping, words)).collect(),
            more: (all > MAX_MAPPINGS).then(|| tr!(words, "mappings-more", shown = MAX_MAPPINGS, all)),
        }
    }
}

fn mapping_view(record: &Record, number: u64, mapping: &Mapping, words: &Words) -> MappingView {
    let row = |name: String, id: &str, read: String| MappingRow { name, id: id.to_owned(), read };
    let join_columns = |columns: &[Column], between: &str| {
        columns.iter().map(|column| describe_column(column, mapping.layout, words)).collect::<Vec<_>>().join(between)
    };
    let mut rows = Vec::new();
    for (meaning, columns) in &mapping.columns {
        // These three always refer to columns, even if the table is transposed.
        let is_always_column = ["line", "first_station", "last_station"].contains(&meaning.name());
        let layout = if is_always_column { Layout::Wide } else { mapping.layout };
        let read = columns.iter().map(|column| describe_column(column, layout, words)).collect::<Vec<_>>();
        rows.push(row(words.message(&format!("meaning-{}", meaning.name())), "", read.join(" / ")));
    }
    for (contest, column) in &mapping.constituencies {
        rows.push(row(
            tr!(words, "meaning-constituency"),
            contest.as_str(),
            describe_column(column, mapping.layout, words),
        ));
    }
    let mut spellings: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (text, meaning) in &mapping.choices {
        spellings.entry(meaning).or_default().push(text);
    }
    let describe =
        |text: &str| if text.starts_with(OMITTED) { tr!(words, "mapping-withheld") } else { quote(text, words) };
    let texts = |meaning: &str| spellings.get(meaning).into_iter().flatten().copied().map(describe);
    let is_mapped = |id: &Id| mapping.options.contains_key(id) || spellings.contains_key(id.as_str());
    let mut seen = BTreeSet::new();
    for BallotOption { id, name, .. } in
        options(record, mapping).filter(|option| is_mapped(&option.id) && seen.insert(&option.id))
    {
        let column = mapping.options.get(id).map(|column| describe_column(column, mapping.layout, words));
        let read: Vec<String> = column.into_iter().chain(texts(id.as_str())).collect();
        rows.push(row(name.get(words.language()).to_owned(), id.as_str(), read.join("; ")));
    }
    for account in Account::ALL {
        let columns = mapping.accounts.get(&account).map(|columns| join_columns(columns, " + "));
        let read: Vec<String> = columns.into_iter().chain(texts(account.name())).collect();
        if !read.is_empty() {
            rows.push(row(words.account(account), account.name(), read.join("; ")));
        }
    }
    MappingView { files: describe_files(record, number, words), notes: notes(record, mapping, words), rows }
}

/// Returns the options that a mapping can refer to, in ballot order.
fn options<'r>(record: &'r Record, mapping: &Mapping) -> impl Iterator<Item = &'r BallotOption> {
    let contests = record.election.contests.iter();
    let contests = contests.filter(|contest| mapping.contest.as_ref().is_none_or(|id| *id == contest.id));
    contests.flat_map(|contest| &contest.constituencies).flat_map(|paper| &paper.options)
}

/// Names the first few files that use a mapping and counts the rest.
fn describe_files(record: &Record, number: u64, words: &Words) -> String {
    let mapped_sources = || record.sources.iter().filter(|source| source.mappings.contains(&number));
    let named = mapped_sources().take(MAX_FILES).map(|source| source.path.as_str()).collect::<Vec<_>>().join(", ");
    match mapped_sources().count().saturating_sub(MAX_FILES) {
        0 => named,
        more => tr!(words, "mapping-files", named, more),
    }
}

fn notes(record: &Record, mapping: &Mapping, words: &Words) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(contest) = mapping.contest.as_ref().and_then(|contest| record.election.contest(contest)) {
        notes.push(titles::contest(&record.election, contest, words));
    }
    for (title, id) in &mapping.contests {
        let contest = record
            .election
            .contest(id)
            .map_or_else(|| id.to_string(), |contest| titles::contest(&record.election, contest, words));
        notes.push(tr!(words, "mapping-contest", contest, called = title));
    }
    for condition in &mapping.only {
        let texts = condition.values.iter().map(|text| quote(text, words)).collect::<Vec<_>>().join(", ");
        let column = describe_column(&condition.column, mapping.layout, words);
        notes.push(tr!(words, "mapping-where", column, texts));
    }
    notes.extend(mapping.check.then(|| tr!(words, "mapping-check")));
    notes
}

fn quote(text: &str, words: &Words) -> String {
    tr!(words, "mapping-text", text = saylau_tally::text::visible(text))
}

/// Describes a column. In a table with one column per station, it is described as a row.
fn describe_column(column: &Column, layout: Layout, words: &Words) -> String {
    if let Some(part) = &column.file {
        let label = words.message(match part.as_str() {
            "folder" => key!("mapping-folder"),
            "sheet" => key!("mapping-sheet"),
            _ => key!("mapping-name"),
        });
        return match &column.pattern {
            Some(pattern) => format!("{label}: {pattern}"),
            None => label,
        };
    }
    let header = column.header.as_deref().map(|header| quote(header, words));
    let position = column.position.map(|position| {
        let key = if layout == Layout::Columns { key!("mapping-row") } else { key!("mapping-column") };
        words.say_number(key, "position", position)
    });
    header.into_iter().chain(position).collect::<Vec<_>>().join(", ")
}
