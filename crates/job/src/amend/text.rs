//! Edits `election.toml` in place, preserving its comments and whatever the commission has added.

use std::fmt;

use jiff::civil::Date;
use saylau_i18n::message::Message;
use saylau_ingest::import::ImportError;
use saylau_manifest::manifest::ElectionFormat;
use saylau_tally::election::{BallotOption, Contest, Role};
use saylau_tally::text::{Id, Language, Text};
use serde::Serialize;
use toml_edit::{Array, ArrayOfTables, DocumentMut, InlineTable, Item, Table, TableLike, Value, value};

/// The keys of the arrays of tables that can be copied from one `election.toml` into another.
const MERGEABLE_KEYS: [&str; 6] = ["contest", "source", "reading", "original", "assumption", "warning"];

/// An editable `election.toml` document.
#[derive(Default)]
pub(crate) struct ElectionText(DocumentMut);

impl fmt::Display for ElectionText {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl ElectionText {
    pub(crate) fn parse(toml: &str) -> Result<Self, ImportError> {
        toml.parse().map(Self).map_err(|error| ImportError::Usage(Message::same(error.to_string())))
    }

    pub(crate) fn root(&mut self) -> &mut Table {
        self.0.as_table_mut()
    }

    /// Returns the top-level array of tables under `key`. See [`tables`].
    pub(crate) fn tables(&mut self, key: &str) -> &mut ArrayOfTables {
        tables(self.root(), key)
    }

    /// Appends TOML text with further tables to the end of the document.
    pub(crate) fn append(&mut self, toml: &str) -> Result<(), ImportError> {
        for key in MERGEABLE_KEYS.into_iter().chain(["decision", "acceptance", "annulment", "notice"]) {
            if self.0.contains_key(key) {
                self.tables(key);
            }
        }
        *self = Self::parse(&format!("{self}{toml}"))?;
        Ok(())
    }

    /// Appends the contests, sources, assumptions and warnings of another election.
    pub(crate) fn merge(&mut self, mut other: Self) -> Result<(), ImportError> {
        self.confirm(strings(&other.0, "confirmed"));
        other.0.retain(|key, _| MERGEABLE_KEYS.contains(&key));
        // Both parts are usually read the same way, and the result need not say so twice.
        for key in ["assumption", "warning"] {
            let text = |table: &Table| {
                let text = table.get("text")?;
                text.get("en").unwrap_or(text).as_str().map(str::to_owned)
            };
            let known: Vec<_> = self.tables(key).iter().map(text).collect();
            other.tables(key).retain(|table| !known.contains(&text(table)));
        }
        self.append(&format!("\n{}", other.to_string().trim_start()))
    }

    /// Appends the new `entries` to `confirmed`. Returns `true` if there were any.
    pub(crate) fn confirm<'e>(&mut self, entries: impl Iterator<Item = &'e str>) -> bool {
        let mut is_changed = false;
        for entry in entries {
            is_changed |= push_unique(self.root(), "confirmed", entry);
        }
        is_changed
    }

    /// Appends an `[[assumption]]` that has `reason` as a sentence, unless it is there already.
    pub(crate) fn add_assumption(&mut self, reason: &Message) -> Result<(), ImportError> {
        let text = name(|language| {
            let mut letters = reason.get(language).chars();
            letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).chain(['.']).collect()
        });
        let mut other = Self::default();
        other.tables("assumption").push(Table::from_iter([("text", text)]));
        self.merge(other)
    }

    /// Replaces each file name for which `rename` returns another.
    pub(crate) fn rename_files(&mut self, rename: impl Fn(&str) -> Option<String>) {
        let apply = |file: &mut Value| {
            if let Some(new) = file.as_str().and_then(&rename) {
                *file = new.into();
            }
        };
        for source in self.tables("source").iter_mut() {
            match source.get_mut("files") {
                Some(Item::Value(Value::Array(files))) => files.iter_mut().for_each(apply),
                Some(Item::Value(file)) => apply(file),
                _ => {}
            }
        }
        for key in ["register", "corrections"] {
            get_table_mut(self.root(), key)
                .and_then(|table| table.get_mut("file")?.as_value_mut())
                .into_iter()
                .for_each(apply);
        }
    }

    /// Returns the `[[contest]]` table with this ID, created if it is missing.
    pub(crate) fn contest(&mut self, id: &Id) -> &mut Table {
        with_id(self.tables("contest"), id)
    }

    /// Returns the `[[source]]` tables that may supply rows to a contest.
    pub(crate) fn sources(&mut self, contest: &Id) -> impl Iterator<Item = &mut Table> {
        let may_supply = |source: &&mut Table| get_str(source, "contest").is_none_or(|id| id == contest.as_str());
        self.tables("source").iter_mut().filter(may_supply)
    }

    /// Returns the table with the settings of one constituency. For a nationwide contest, that is the contest's own
    /// table.
    pub(crate) fn constituency(&mut self, contest: &Contest, id: &Id) -> &mut Table {
        let table = self.contest(&contest.id);
        if table.remove("constituencies").is_some() {
            for constituency in &contest.constituencies {
                let mut listed = Table::from_iter([("id", constituency.id.as_str())]);
                listed.extend(constituency.region.iter().map(|region| ("region", region.as_str())));
                tables(table, "constituency").push(listed);
            }
        }
        if !table.contains_key("constituency") {
            return table;
        }
        with_id_near(tables(table, "constituency"), id, contest.constituencies.position(id.as_str()))
    }

    /// Writes the ballot options of every constituency of `contest`, replacing those in the text.
    pub(crate) fn write_options(&mut self, contest: &Contest) {
        let table = self.contest(&contest.id);
        table.remove("options");
        table.remove("option");
        for constituency in &contest.constituencies {
            let options = constituency.options.iter().map(option_table).collect();
            self.constituency(contest, &constituency.id).insert("option", Item::ArrayOfTables(options));
        }
    }

    /// Works like [`write_options`](Self::write_options), and counts a missing figure as no votes unless the protocols
    /// already have gaps that block certification.
    pub(crate) fn replace_options(&mut self, contest: &Contest, has_gaps: bool) {
        self.write_options(contest);
        if !has_gaps {
            self.count_missing_as_zero(&contest.id);
        }
    }

    /// Removes the constituency column from the contest's sources.
    pub(crate) fn unmap_constituencies(&mut self, contest: &Id) {
        for source in self.sources(contest) {
            get_table_mut(source, "columns").and_then(|columns| columns.remove("constituency"));
        }
    }

    /// Removes the statement of where the ballot paper came from, which each `[[reading]]` has.
    pub(crate) fn forget_ballot_paper_source(&mut self) {
        for reading in self.tables("reading").iter_mut() {
            reading.remove("ballot_paper");
        }
    }

    /// Sets `empty_votes = "zero"` on the contest's sources of totals, so that a missing figure counts as no votes.
    pub(crate) fn count_missing_as_zero(&mut self, contest: &Id) {
        for source in self.sources(contest).filter(|source| is_totals_source(source)) {
            source.insert("empty_votes", value("zero"));
        }
    }
}

/// Returns the tables that `fill` adds to an empty `election.toml`, as text that can be appended to another.
pub(crate) fn section(fill: impl FnOnce(&mut ElectionFormat)) -> String {
    let mut manifest = ElectionFormat::new(String::new(), Date::ZERO, Text::same(""));
    let head = manifest.to_toml().len();
    fill(&mut manifest);
    manifest.to_toml().split_off(head)
}

/// Appends `item` to the array under `key`, unless it is there already. Returns `true` if it was appended.
pub(crate) fn push_unique(table: &mut Table, key: &str, item: &str) -> bool {
    let all = table.entry(key).or_insert(value(Array::new())).as_array_mut();
    all.filter(|all| all.iter().all(|other| other.as_str() != Some(item))).map(|all| all.push(item)).is_some()
}

/// Returns a value as TOML.
pub(crate) fn serialized(value: &impl Serialize) -> Option<Item> {
    toml::Value::try_from(value).ok()?.to_string().parse().ok().map(Item::Value)
}

pub(crate) fn is_totals_source(source: &Table) -> bool {
    !source.contains_key("kind") && !source.contains_key("layout")
}

/// Returns the array of tables under `key`. Converts an inline array, and creates an empty one if the key is missing.
pub(crate) fn tables<'t>(parent: &'t mut Table, key: &str) -> &'t mut ArrayOfTables {
    if !parent.get(key).is_some_and(Item::is_array_of_tables) {
        let inline = parent.remove(key).and_then(|item| item.into_array_of_tables().ok());
        parent.insert(key, Item::ArrayOfTables(inline.unwrap_or_default()));
    }
    match &mut parent[key] {
        Item::ArrayOfTables(tables) => tables,
        _ => unreachable!("the key was given such tables above"),
    }
}

/// Returns the table with this `id`, appending one if there is none.
pub(super) fn with_id<'t>(tables: &'t mut ArrayOfTables, id: &Id) -> &'t mut Table {
    with_id_near(tables, id, None)
}

/// Works like [`with_id`], but tries the `likely` position before it searches.
fn with_id_near<'t>(tables: &'t mut ArrayOfTables, id: &Id, likely: Option<usize>) -> &'t mut Table {
    let has_id = |table: &Table| get_str(table, "id") == Some(id.as_str());
    let found =
        likely.filter(|index| tables.get(*index).is_some_and(has_id)).or_else(|| tables.iter().position(has_id));
    let index = found.unwrap_or_else(|| {
        tables.push(Table::from_iter([("id", id.as_str())]));
        tables.len() - 1
    });
    tables.get_mut(index).unwrap_or_else(|| unreachable!("the position was found or made above"))
}

/// Returns the table under a key, inline or not.
pub(crate) fn get_table_mut<'t>(parent: &'t mut Table, key: &str) -> Option<&'t mut dyn TableLike> {
    parent.get_mut(key)?.as_table_like_mut()
}

pub(crate) fn get_str<'t>(table: &'t Table, key: &str) -> Option<&'t str> {
    table.get(key)?.as_str()
}

/// Converts `number` to a TOML integer, saturating at `i64::MAX`. TOML has no larger integers, and no election has that
/// many voters.
pub(super) fn number(number: u64) -> Item {
    value(i64::try_from(number).unwrap_or(i64::MAX))
}

pub(crate) fn day(day: Date) -> Item {
    day.to_string().parse::<Value>().map_or_default(Item::Value)
}

/// Returns a TOML value for a translated name: a string if all languages agree, else an inline table by language.
pub(crate) fn name(in_language: impl Fn(Language) -> String) -> Item {
    let names = Language::ALL.map(|language| (language.code(), in_language(language)));
    if names.iter().all(|(_, name)| *name == names[0].1) {
        value(&names[0].1)
    } else {
        value(InlineTable::from_iter(names))
    }
}

fn option_table(BallotOption { id, name, role, registered, candidates, party }: &BallotOption) -> Table {
    let role = toml::Value::try_from(role).ok().filter(|_| *role != Role::Contender);
    sparse_table([
        ("id", Some(value(id.as_str()))),
        ("name", own_name(name, id)),
        ("role", role.as_ref().and_then(toml::Value::as_str).map(value)),
        ("registered", registered.map(number)),
        ("candidates", candidates.map(number)),
        ("party", party.as_ref().filter(|party| *party != id).map(|party| value(party.as_str()))),
    ])
}

/// Returns a translated name as TOML.
pub(super) fn translated(text: &Text) -> Item {
    name(|language| text.get(language).to_owned())
}

/// Returns a translated name as TOML, or `None` if it only repeats the ID.
pub(super) fn own_name(text: &Text, id: &Id) -> Option<Item> {
    (*text != Text::same(id.as_str())).then(|| translated(text))
}

/// Creates a table from the entries that have a value.
pub(super) fn sparse_table<const N: usize>(entries: [(&str, Option<Item>); N]) -> Table {
    entries.into_iter().filter_map(|(key, item)| Some((key, item?))).collect()
}

/// Converts the entries that have a value to TOML integers.
pub(super) fn number_entries(entries: [(&str, Option<u64>); 2]) -> Table {
    sparse_table(entries.map(|(key, figure)| (key, figure.map(number))))
}

/// Returns the strings in the array under `key`.
pub(super) fn strings<'t>(table: &'t Table, key: &str) -> impl Iterator<Item = &'t str> + use<'t> {
    table.get(key).and_then(Item::as_array).into_iter().flatten().filter_map(Value::as_str)
}

/// Returns `true` if `table` contains all of `entries`.
pub(super) fn has_values(table: &Table, entries: &[(&str, &str)]) -> bool {
    entries.iter().all(|(key, text)| get_str(table, key) == Some(text))
}

/// Returns the English text of a translated `[[assumption]]`, or an empty string if it has none.
pub(super) fn english_text(assumption: &Table) -> &str {
    assumption.get("text").and_then(|text| text.get("en")?.as_str()).unwrap_or_default()
}

/// Removes `constituencies` from the `assumed` list of a `[[contest]]`.
pub(super) fn clear_assumed_constituencies(contest: &mut Table) {
    if let Some(assumed) = contest.get_mut("assumed").and_then(Item::as_array_mut) {
        assumed.retain(|entry| entry.as_str() != Some("constituencies"));
    }
}

/// Converts a column's header or position to a TOML key.
pub(super) fn column_key(column: &Value) -> Option<String> {
    column.as_str().map(str::to_owned).or_else(|| Some(column.as_integer()?.to_string()))
}

/// Converts a column's index to its position, which starts at 1.
pub(super) fn column_position(index: usize) -> i64 {
    i64::try_from(index + 1).unwrap_or(i64::MAX)
}

/// Returns the items of a value that may be one item or an array.
pub(super) fn items(value: Option<&Value>) -> Vec<Value> {
    match value {
        Some(Value::Array(array)) => array.iter().cloned().collect(),
        value => value.into_iter().cloned().collect(),
    }
}
