//! Which column of a file became which figure, for readers: whoever has the file can look whether it is the right one.

use std::collections::BTreeSet;

use saylau_tally::count::Account;
use saylau_tally::mapping::{Column, Layout, Mapping};
use saylau_tally::text::Id;

use crate::view::titles;
use saylau_record::record::Record;
use saylau_words::numbers;
use saylau_words::{Values, Words};

/// How many mappings the page shows; the record has all of them.
const SHOWN: usize = 20;

/// How many files of one mapping are named.
const FILES: usize = 3;

/// What the page says of the columns.
#[derive(Default)]
pub(crate) struct MappingsView {
    pub(crate) mappings: Vec<MappingView>,
    /// Said where not all are shown.
    pub(crate) more: Option<String>,
}

/// One way of reading files.
pub(crate) struct MappingView {
    /// The files that were read so.
    pub(crate) files: String,
    /// What holds for all of its rows.
    pub(crate) notes: Vec<String>,
    pub(crate) rows: Vec<MappingRow>,
}

/// One figure, or something that a row says.
pub(crate) struct MappingRow {
    pub(crate) name: String,
    /// Its identifier; empty where it has none.
    pub(crate) id: String,
    /// The columns or texts it was read from.
    pub(crate) read: String,
}

impl MappingsView {
    pub(crate) fn of(record: &Record, words: &Words) -> Self {
        let all = record.mappings.len();
        let shown = record.mappings.iter().enumerate().take(SHOWN);
        let whole = |number: usize| u64::try_from(number).unwrap_or(u64::MAX);
        let values = Values::default().number("shown", whole(SHOWN), words).number("all", whole(all), words);
        Self {
            mappings: shown.map(|(number, mapping)| of(record, whole(number), mapping, words)).collect(),
            more: (all > SHOWN).then(|| words.say("mappings-more", &values)),
        }
    }
}

fn of(record: &Record, number: u64, mapping: &Mapping, words: &Words) -> MappingView {
    let row = |name: String, id: &str, read: String| MappingRow { name, id: id.to_owned(), read };
    let several = |columns: &[Column], between: &str| {
        columns.iter().map(|column| said(column, mapping.layout, words)).collect::<Vec<_>>().join(between)
    };
    let mut rows = Vec::new();
    for (meaning, columns) in &mapping.columns {
        // Where the stations stand are columns even where a row of the table stands for one.
        let ends = ["line", "first_station", "last_station"].contains(&meaning.name());
        let layout = if ends { Layout::Wide } else { mapping.layout };
        let read = columns.iter().map(|column| said(column, layout, words)).collect::<Vec<_>>();
        rows.push(row(words.plain(&format!("meaning-{}", meaning.name())), "", read.join(" / ")));
    }
    for (contest, column) in &mapping.constituencies {
        rows.push(row(words.plain("meaning-constituency"), contest.as_str(), said(column, mapping.layout, words)));
    }
    for (id, name) in options(record, mapping, words) {
        let column = mapping.options.get(&id).map(|column| said(column, mapping.layout, words));
        let texts = mapping.choices.iter().filter(|(_, meaning)| *meaning == id.as_str());
        let texts = texts.map(|(text, _)| quoted(text, words));
        let read: Vec<String> = column.into_iter().chain(texts).collect();
        if !read.is_empty() {
            rows.push(row(name, id.as_str(), read.join("; ")));
        }
    }
    for account in Account::ALL {
        let columns = mapping.accounts.get(&account).map(|columns| several(columns, " + "));
        let texts = mapping.choices.iter().filter(|(_, meaning)| *meaning == account.name());
        let texts = texts.map(|(text, _)| quoted(text, words));
        let read: Vec<String> = columns.into_iter().chain(texts).collect();
        if !read.is_empty() {
            rows.push(row(words.plain(&format!("account-{}", account.name())), account.name(), read.join("; ")));
        }
    }
    MappingView { files: files(record, number, words), notes: notes(record, mapping, words), rows }
}

/// The options that may be read so, in the order of the ballot papers, with their names.
fn options(record: &Record, mapping: &Mapping, words: &Words) -> Vec<(Id, String)> {
    let contests = record.election.contests.iter();
    let contests = contests.filter(|contest| mapping.contest.as_ref().is_none_or(|id| *id == contest.id));
    let options = contests.flat_map(|contest| &contest.constituencies).flat_map(|paper| &paper.options);
    let mut seen = BTreeSet::new();
    let options = options.filter(|option| seen.insert(&option.id));
    options.map(|option| (option.id.clone(), option.name.get(words.language()).to_owned())).collect()
}

/// The files that were read so: the first ones by name, the others by their number.
fn files(record: &Record, number: u64, words: &Words) -> String {
    let of_mapping = || record.sources.iter().filter(|source| source.mappings.contains(&number));
    let named = of_mapping().take(FILES).map(|source| source.path.as_str()).collect::<Vec<_>>().join(", ");
    match of_mapping().count().saturating_sub(FILES) {
        0 => named,
        more => {
            let more = numbers::whole(u64::try_from(more).unwrap_or(u64::MAX), words.language());
            words.say("mapping-files", &Values::default().text("named", named).text("more", more))
        }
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
        let values = Values::default().text("contest", contest).text("called", title);
        notes.push(words.say("mapping-contest", &values));
    }
    for condition in &mapping.only {
        let texts = condition.values.iter().map(|text| quoted(text, words)).collect::<Vec<_>>().join(", ");
        let column = said(&condition.column, mapping.layout, words);
        notes.push(words.say("mapping-where", &Values::default().text("column", column).text("texts", texts)));
    }
    notes.extend(mapping.check.then(|| words.plain("mapping-check")));
    notes
}

fn quoted(text: &str, words: &Words) -> String {
    words.say("mapping-text", &Values::default().text("text", saylau_tally::text::visible(text)))
}

/// A column in words. In a table with a column a station it is a row.
fn said(column: &Column, layout: Layout, words: &Words) -> String {
    if let Some(part) = &column.file {
        let said = words.plain(match part.as_str() {
            "folder" => "mapping-folder",
            "sheet" => "mapping-sheet",
            _ => "mapping-name",
        });
        return match &column.pattern {
            Some(pattern) => format!("{said}: {pattern}"),
            None => said,
        };
    }
    let header = column.header.as_deref().map(|header| quoted(header, words));
    let position = column.position.map(|position| {
        let key = if layout == Layout::Columns { "mapping-row" } else { "mapping-column" };
        words.say(key, &Values::default().number("position", position, words))
    });
    header.into_iter().chain(position).collect::<Vec<_>>().join(", ")
}
