//! Writes the changes of an [`ElectionFormat`] into its text, keeping the comments, layout and line ends.

use std::collections::BTreeMap;

use saylau_sources::error::Error;
use toml_edit::{Array, ArrayOfTables, DocumentMut, InlineTable, Item, TableLike, Value};

use crate::format::ElectionFormat;
use crate::manifest::{key_path, lay_out};

impl ElectionFormat {
    /// Returns `text`, which is an earlier state of this election, with only the keys changed that differ.
    ///
    /// # Errors
    ///
    /// Returns an error if `text` is not a valid `election.toml`.
    pub fn merged_into(&self, text: &str) -> Result<String, Error> {
        let (old, new) = (Self::parse(text)?.to_table(), self.to_table());
        if text_of(&old) == text_of(&new) {
            return Ok(text.to_owned());
        }
        let mut document: DocumentMut =
            text.parse().map_err(|error: toml_edit::TomlError| Error::internal(error.to_string()))?;
        merge(document.as_table_mut(), &old, &new, "");
        let merged = document.to_string().replace("\r\n", "\n");
        Ok(if text.contains("\r\n") { merged.replace('\n', "\r\n") } else { merged })
    }
}

fn text_of(value: &impl ToString) -> String {
    value.to_string().trim().to_owned()
}

/// Applies the difference between `old` and `new` to the table `written` at `path`.
fn merge(written: &mut dyn TableLike, old: &InlineTable, new: &InlineTable, path: &str) {
    for (key, _) in old.iter().filter(|(key, _)| !new.contains_key(key)) {
        written.remove(key);
    }
    for (key, value) in new.iter().filter(|(key, value)| old.get(key).map(text_of) != Some(text_of(value))) {
        let path = key_path(path, key);
        match (written.get_mut(key), old.get(key), value) {
            (Some(item), Some(Value::InlineTable(old)), Value::InlineTable(new)) if item.is_table_like() => {
                item.as_table_like_mut().into_iter().for_each(|table| merge(table, old, new, &path));
            }
            (Some(Item::ArrayOfTables(tables)), Some(Value::Array(old)), Value::Array(new)) => {
                merge_tables(tables, old, new, &path);
            }
            (Some(Item::Value(written)), ..) => {
                let decor = written.decor().clone();
                *written = value.clone();
                *written.decor_mut() = decor;
            }
            _ => _ = written.insert(key, lay_out(value.clone(), &path)),
        }
    }
}

/// Merges an array of tables. A new table continues the old one with its `id` or its content, or else the next one that
/// has no successor.
fn merge_tables(written: &mut ArrayOfTables, old: &Array, new: &Array, path: &str) {
    let key = |table: &Value| text_of(table.as_inline_table().and_then(|table| table.get("id")).unwrap_or(table));
    let mut wanted: BTreeMap<String, usize> = BTreeMap::new();
    new.iter().for_each(|table| *wanted.entry(key(table)).or_default() += 1);
    let mut earlier =
        std::mem::take(written).into_iter().zip(old).map(|(table, old)| (table, old, key(old))).peekable();
    let known: std::collections::BTreeSet<String> = old.iter().map(key).collect();
    for value in new {
        let own = key(value);
        let is_gone = |key: &String| wanted.get(key).is_none_or(|left| *left == 0);
        while known.contains(&own) && earlier.next_if(|(.., key)| is_gone(key)).is_some() {}
        match (earlier.next_if(|(.., key)| *key == own || is_gone(key)), value) {
            (Some((mut table, Value::InlineTable(old), _)), Value::InlineTable(new)) => {
                merge(&mut table, old, new, path);
                written.push(table);
            }
            _ => written.extend(lay_out(value.clone(), path).into_table()),
        }
        wanted.entry(own).and_modify(|left| *left -= 1);
    }
}
