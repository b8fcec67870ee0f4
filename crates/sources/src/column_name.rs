//! References to columns: by header, by position, or as a value taken from the file name.

use std::collections::HashMap;
use std::fmt;

use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::mapping::Column;
use serde::de::value::MapAccessDeserializer;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

/// A reference to a column.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum ColumnName {
    /// The text of the header.
    Header(String),
    /// The 1-based position.
    Position(usize),
    /// A virtual column whose value comes from the file name.
    File(FileCell),
}

impl ColumnName {
    /// Returns whether this is a header pattern, in which `*` matches any characters.
    pub fn is_pattern(&self, headers: &[String]) -> bool {
        matches!(self, Self::Header(header) if header.contains('*') && !headers.contains(header))
    }
}

/// A value taken from a file name.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileCell {
    /// The part of the name to use.
    file: FilePart,
    /// A pattern in which `*` captures the value. If `None`, the whole part is the value.
    pattern: Option<String>,
}

/// A part of a file's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum FilePart {
    /// The file name without extensions.
    Name,
    /// The name of the parent folder.
    Folder,
    /// The sheet that is read, if the file is a workbook.
    Sheet,
}

/// Extensions that indicate the format and are not part of the name.
const EXTENSIONS: [&str; 11] =
    [".csv", ".tsv", ".txt", ".gz", ".zst", ".zip", ".xlsx", ".xlsm", ".xlsb", ".xls", ".ods"];

impl FileCell {
    /// The file name without extensions.
    pub const NAME: Self = Self { file: FilePart::Name, pattern: None };
    /// The name of the folder that contains the file.
    pub const FOLDER: Self = Self { file: FilePart::Folder, pattern: None };
    /// The name of the sheet that is read.
    pub const SHEET: Self = Self { file: FilePart::Sheet, pattern: None };

    /// Converts this to the form that is stored in a result.
    pub(crate) fn mapped(&self) -> Column {
        let file = match self.file {
            FilePart::Name => "name",
            FilePart::Folder => "folder",
            FilePart::Sheet => "sheet",
        };
        Column { file: Some(file.to_owned()), pattern: self.pattern.clone(), ..Column::default() }
    }

    /// Returns the value for a file, or the reason that there is none.
    pub fn of(&self, path: &str) -> Result<String, Message> {
        self.value_in_sheet(path, None)
    }

    /// Returns the value for a file, where `sheet` is the sheet being read if it is a workbook.
    pub(crate) fn value_in_sheet(&self, path: &str, sheet: Option<&str>) -> Result<String, Message> {
        let (folders, name) = path.rsplit_once('/').unwrap_or(("", path));
        let part = match self.file {
            FilePart::Name => strip_extensions(name),
            FilePart::Folder => folders.rsplit('/').next().unwrap_or_default(),
            FilePart::Sheet => match sheet.map(str::trim).filter(|sheet| !sheet.is_empty()) {
                Some(sheet) => sheet,
                None => return Err(msg!("path-has-no-sheets", path)),
            },
        };
        if part.is_empty() {
            return Err(msg!("path-has-no-folder", path));
        }
        let Some(pattern) = &self.pattern else { return Ok(part.to_owned()) };
        let Some((before, after)) = pattern.split_once('*').filter(|(_, after)| !after.contains('*')) else {
            return Err(msg!("pattern-needs-wildcard"));
        };
        let meant = part.strip_prefix(before).and_then(|rest| rest.strip_suffix(after));
        meant
            .filter(|meant| !meant.is_empty())
            .map(str::to_owned)
            .ok_or_else(|| msg!("path-pattern-mismatch", part, path, pattern))
    }
}

fn strip_extensions(name: &str) -> &str {
    let lower = name.to_ascii_lowercase();
    let ending = EXTENSIONS.iter().find(|ending| lower.ends_with(**ending) && name.len() > ending.len());
    ending.map_or(name, |ending| strip_extensions(&name[..name.len() - ending.len()]))
}

impl ToMessage for ColumnName {
    fn to_message(&self) -> Message {
        match self {
            Self::Header(header) => msg!("code", text = header),
            Self::Position(position) => position.to_message(),
            Self::File(_) => msg!("of-file-name"),
        }
    }
}

impl<'de> Deserialize<'de> for ColumnName {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct ColumnVisitor;
        impl<'de> Visitor<'de> for ColumnVisitor {
            type Value = ColumnName;

            fn expecting(&self, f: &mut fmt::Formatter) -> fmt::Result {
                f.write_str(&msg!("expected-column").encode())
            }

            fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<ColumnName, A::Error> {
                FileCell::deserialize(MapAccessDeserializer::new(map)).map(ColumnName::File)
            }

            fn visit_str<E: serde::de::Error>(self, header: &str) -> Result<ColumnName, E> {
                Ok(ColumnName::Header(header.to_owned()))
            }

            fn visit_i64<E: serde::de::Error>(self, position: i64) -> Result<ColumnName, E> {
                match usize::try_from(position) {
                    Ok(position) if position > 0 => Ok(ColumnName::Position(position)),
                    _ => Err(E::custom(msg!("column-zero").encode())),
                }
            }
        }
        deserializer.deserialize_any(ColumnVisitor)
    }
}

/// Appends a number to each column name that occurs more than once.
pub fn numbered(names: &[String]) -> Vec<String> {
    let mut times = HashMap::new();
    for name in names {
        times.entry(name.as_str()).or_insert((0_usize, 0_usize)).0 += 1;
    }
    let number = |name: &String| match times.get_mut(name.as_str()) {
        Some((all, so_far)) if *all > 1 && !name.is_empty() => {
            *so_far += 1;
            format!("{name} {so_far}")
        }
        _ => name.clone(),
    };
    names.iter().map(number).collect()
}
