//! Edits `election.toml` in place, preserving its comments and whatever the commission has added.

use std::fmt;

use saylau_tally::election::{BallotOption, Contest, Role};
use saylau_tally::message::Message;
use saylau_tally::text::{Id, Language, Text};
use toml_edit::{ArrayOfTables, DocumentMut, InlineTable, Item, Table, TableLike, Value, value};

use crate::ask::DraftError;

/// The keys of the arrays of tables that can be copied from one `election.toml` into another.
const MERGEABLE_KEYS: [&str; 6] = ["contest", "source", "reading", "original", "assumption", "warning"];

/// An editable `election.toml` document.
#[derive(Default)]
pub struct ElectionText(DocumentMut);

impl fmt::Display for ElectionText {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        self.0.fmt(formatter)
    }
}

impl ElectionText {
    pub fn parse(toml: &str) -> Result<Self, DraftError> {
        toml.parse().map(Self).map_err(|error| DraftError::File(Message::same(error.to_string())))
    }

    pub fn root(&mut self) -> &mut Table {
        self.0.as_table_mut()
    }

    /// Appends TOML text with further tables to the end of the document.
    pub fn append(&mut self, toml: &str) -> Result<(), DraftError> {
        for key in MERGEABLE_KEYS.into_iter().chain(["decision", "acceptance"]) {
            if self.0.contains_key(key) {
                tables(self.root(), key);
            }
        }
        *self = Self::parse(&format!("{self}{toml}"))?;
        Ok(())
    }

    /// Appends the contests, sources, assumptions and warnings of another election.
    pub(crate) fn absorb(&mut self, mut other: Self) -> Result<(), DraftError> {
        other.0.retain(|key, _| MERGEABLE_KEYS.contains(&key));
        // Both parts are usually read the same way, and the result need not say so twice.
        for key in ["assumption", "warning"] {
            let text = |table: &Table| table.get("text").map(ToString::to_string);
            let known: Vec<_> = tables(self.root(), key).iter().map(text).collect();
            tables(other.root(), key).retain(|table| !known.contains(&text(table)));
        }
        self.append(&format!("\n{}", other.to_string().trim_start()))
    }

    /// The `[[contest]]` table with this id, created if it is missing.
    pub fn contest(&mut self, id: &Id) -> &mut Table {
        with_id(tables(self.root(), "contest"), id)
    }

    /// The `[[source]]` tables that may supply rows to a contest.
    pub fn sources(&mut self, contest: &Id) -> impl Iterator<Item = &mut Table> {
        let is_own = |source: &&mut Table| text_of(source, "contest").is_none_or(|id| id == contest.as_str());
        tables(self.root(), "source").iter_mut().filter(is_own)
    }

    /// The table with the settings of one constituency. For a nationwide contest, that is the contest's own table.
    pub fn constituency(&mut self, contest: &Contest, id: &Id) -> &mut Table {
        let table = self.contest(&contest.id);
        if table.remove("constituencies").is_some() {
            for constituency in &contest.constituencies {
                let listed = with_id(tables(table, "constituency"), &constituency.id);
                listed.extend(constituency.region.iter().map(|region| ("region", value(region.as_str()))));
            }
        }
        if table.contains_key("constituency") { with_id(tables(table, "constituency"), id) } else { table }
    }

    /// Writes the ballot options of every constituency of `contest`, replacing those in the text.
    pub fn list_papers(&mut self, contest: &Contest) {
        let table = self.contest(&contest.id);
        table.remove("options");
        table.remove("option");
        for constituency in &contest.constituencies {
            let options = constituency.options.iter().map(option).collect();
            self.constituency(contest, &constituency.id).insert("option", Item::ArrayOfTables(options));
        }
    }

    /// Sets `empty_votes = "zero"` on the contest's sources of totals, so that a missing figure counts as no votes.
    pub(crate) fn count_lacking_as_zero(&mut self, contest: &Id) {
        for source in self.sources(contest).filter(|source| is_of_totals(source)) {
            source.insert("empty_votes", value("zero"));
        }
    }
}

pub fn is_of_totals(source: &Table) -> bool {
    !source.contains_key("kind") && !source.contains_key("layout")
}

/// The array of tables under `key`. Converts an inline array, and creates an empty one if the key is missing.
pub fn tables<'t>(parent: &'t mut Table, key: &str) -> &'t mut ArrayOfTables {
    if !parent.get(key).is_some_and(Item::is_array_of_tables) {
        let inline = parent.remove(key).and_then(|item| item.into_array_of_tables().ok());
        parent.insert(key, Item::ArrayOfTables(inline.unwrap_or_default()));
    }
    match &mut parent[key] {
        Item::ArrayOfTables(tables) => tables,
        _ => unreachable!("the key was given such tables above"),
    }
}

/// The table whose `id` matches, appended if there is none.
pub(super) fn with_id<'t>(tables: &'t mut ArrayOfTables, id: &Id) -> &'t mut Table {
    let found = tables.iter().position(|table| text_of(table, "id") == Some(id.as_str()));
    let at = found.unwrap_or_else(|| {
        tables.push(Table::from_iter([("id", id.as_str())]));
        tables.len() - 1
    });
    tables.get_mut(at).unwrap_or_else(|| unreachable!("the position was found or made above"))
}

/// The table under a key, inline or not.
pub fn inner<'t>(parent: &'t mut Table, key: &str) -> Option<&'t mut dyn TableLike> {
    parent.get_mut(key)?.as_table_like_mut()
}

pub fn text_of<'t>(table: &'t Table, key: &str) -> Option<&'t str> {
    table.get(key)?.as_str()
}

/// A TOML integer, capped at `i64::MAX`: TOML has no larger one, and no election has that many voters.
pub(super) fn number(number: u64) -> Item {
    value(i64::try_from(number).unwrap_or(i64::MAX))
}

pub(crate) fn day(day: jiff::civil::Date) -> Item {
    day.to_string().parse::<Value>().map(Item::Value).unwrap_or_default()
}

/// A TOML value for a translated name: a string if all languages agree, else an inline table by language.
pub(crate) fn name(in_language: impl Fn(Language) -> String) -> Item {
    let names = Language::ALL.map(|language| (language.code(), in_language(language)));
    if names.iter().all(|(_, name)| *name == names[0].1) {
        value(&names[0].1)
    } else {
        value(InlineTable::from_iter(names))
    }
}

fn option(BallotOption { id, name: called, role, registered, candidates, party }: &BallotOption) -> Table {
    let role = toml::Value::try_from(role).ok().filter(|_| *role != Role::Contender);
    let keys = [
        ("id", Some(value(id.as_str()))),
        ("name", (*called != Text::same(id.as_str())).then(|| name(|language| called.get(language).to_owned()))),
        ("role", role.as_ref().and_then(toml::Value::as_str).map(value)),
        ("registered", registered.map(number)),
        ("candidates", candidates.map(number)),
        ("party", party.as_ref().filter(|party| *party != id).map(|party| value(party.as_str()))),
    ];
    keys.into_iter().filter_map(|(key, item)| Some((key, item?))).collect()
}
