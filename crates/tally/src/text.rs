//! Identifiers, and names in the three languages of the documents.

use std::borrow::{Borrow, Cow};
use std::fmt;
use std::str::FromStr;
use std::sync::{Arc, LazyLock};

use serde::{Deserialize, Serialize, Serializer};

/// A language in which results are published: Kazakh, the state language; Russian, the official language (Art. 7); or
/// English.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Language {
    /// Kazakh.
    #[serde(rename = "kk")]
    Kazakh,
    /// Russian.
    #[serde(rename = "ru")]
    Russian,
    /// English.
    #[serde(rename = "en")]
    English,
}

impl Language {
    /// All languages, in the order in which documents show them.
    pub const ALL: [Self; 3] = [Self::Kazakh, Self::Russian, Self::English];

    /// Returns the ISO 639-1 code: `kk`, `ru` or `en`.
    pub fn code(self) -> &'static str {
        match self {
            Self::Kazakh => "kk",
            Self::Russian => "ru",
            Self::English => "en",
        }
    }
}

/// A name in one to three languages.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Text {
    /// The Kazakh name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kk: Option<String>,
    /// The Russian name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub ru: Option<String>,
    /// The English name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub en: Option<String>,
}

impl Text {
    /// Creates a name that is the same in all three languages.
    pub fn same(name: impl Into<String>) -> Self {
        let name = Some(name.into());
        Self { kk: name.clone(), ru: name.clone(), en: name }
    }

    /// Returns the name in `language`, falling back to Kazakh, Russian and English in that order. Returns an empty
    /// string if there is no name.
    pub fn get(&self, language: Language) -> &str {
        let wanted = match language {
            Language::Kazakh => &self.kk,
            Language::Russian => &self.ru,
            Language::English => &self.en,
        };
        [wanted, &self.kk, &self.ru, &self.en].into_iter().flatten().next().map_or("", String::as_str)
    }

    /// Returns `true` if there is no name in any language.
    pub fn is_empty(&self) -> bool {
        self.kk.is_none() && self.ru.is_none() && self.en.is_none()
    }
}

/// Returns `true` if `c` is a control character, such as a line break, or a bidirectional control, which can make text
/// display in a different order than it is stored.
pub fn is_control(c: char) -> bool {
    c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

/// Returns `true` if `text` contains a control character. Most strings lack the possible leading bytes, so the byte
/// scan avoids decoding them.
fn has_control(text: &str) -> bool {
    text.bytes().any(|byte| matches!(byte, ..b' ' | 0x7f | 0xc2 | 0xe2)) && text.contains(is_control)
}

/// Returns `true` if a spreadsheet would evaluate a CSV cell with this text.
pub fn is_formula(text: &str) -> bool {
    text.starts_with(['=', '+', '-', '@', '\t', '\r'])
}

fn needs_apostrophe(text: &str) -> bool {
    is_formula(text) || text.starts_with('\'')
}

/// Puts an apostrophe before a CSV cell that a spreadsheet would evaluate, or that begins with an apostrophe.
pub fn escape_cell(text: &str) -> Cow<'_, str> {
    if needs_apostrophe(text) { format!("'{text}").into() } else { text.into() }
}

/// Reverses [`escape_cell`].
pub fn unescape_cell(cell: &str) -> &str {
    cell.strip_prefix('\'').filter(|rest| needs_apostrophe(rest)).unwrap_or(cell)
}

/// Like [`visible`], but keeps line breaks.
pub fn visible_lines(text: &str) -> String {
    text.split('\n').map(visible).collect::<Vec<_>>().join("\n")
}

/// Escapes untrusted text for printing, by replacing each [control character](is_control) with its code point.
pub fn visible(text: &str) -> Cow<'_, str> {
    if !text.contains(is_control) {
        return text.into();
    }
    let escape = |c: char| if is_control(c) { format!("<U+{:04X}>", u32::from(c)) } else { c.to_string() };
    text.chars().map(escape).collect::<String>().into()
}

/// Returns `true` if `name` is a hidden file that the file manager of macOS or Windows creates.
pub fn is_file_manager_name(name: &str) -> bool {
    name.starts_with("._")
        || [".DS_Store", "Thumbs.db", "desktop.ini"].iter().any(|known| name.eq_ignore_ascii_case(known))
}

/// The identifier of an election, contest, option, constituency, region or station, as written in the input files.
///
/// An identifier is never empty and contains no [control characters](is_control), but may use any script. Clones share
/// their text, because every station refers to its region and constituency.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize)]
#[serde(try_from = "String")]
pub struct Id(Arc<str>);

/// An error from creating an identifier.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum IdError {
    /// The text is empty.
    #[error("an identifier cannot be empty")]
    Empty,
    /// The text contains a control character, such as a line break or a bidirectional control.
    #[error("an identifier cannot contain a control character")]
    Control,
}

impl Id {
    /// Creates an identifier.
    ///
    /// # Errors
    ///
    /// Returns an error if `text` is empty or contains a control character.
    pub fn new(text: impl Into<Arc<str>>) -> Result<Self, IdError> {
        let text = text.into();
        if text.is_empty() {
            Err(IdError::Empty)
        } else if has_control(&text) {
            Err(IdError::Control)
        } else {
            Ok(Self(text))
        }
    }

    /// Returns the identifier of the single nationwide constituency, which is used for the President, party lists and
    /// referendums (Law on Elections, Art. 21).
    pub fn nation() -> Self {
        static NATION: LazyLock<Id> = LazyLock::new(|| Id("nation".into()));
        NATION.clone()
    }

    /// Returns the identifier as a string slice.
    #[inline]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Id {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0)
    }
}

impl AsRef<str> for Id {
    #[inline]
    fn as_ref(&self) -> &str {
        &self.0
    }
}

impl Borrow<str> for Id {
    fn borrow(&self) -> &str {
        &self.0
    }
}

impl FromStr for Id {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::new(text)
    }
}

impl TryFrom<String> for Id {
    type Error = IdError;

    fn try_from(text: String) -> Result<Self, Self::Error> {
        Self::new(text)
    }
}

impl From<Id> for String {
    fn from(id: Id) -> Self {
        id.as_str().to_owned()
    }
}

impl Serialize for Id {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_name_falls_back() {
        let text = Text { ru: Some("Отан".to_owned()), ..Text::default() };
        assert_eq!(text.get(Language::Kazakh), "Отан");
        assert_eq!(text.get(Language::English), "Отан");
        assert!(Text::default().is_empty());
    }

    #[test]
    fn rejects_empty_and_control_ids() {
        assert_eq!(Id::new(""), Err(IdError::Empty));
        assert_eq!(Id::new("a\nb"), Err(IdError::Control));
        assert_eq!(Id::new("17\u{202e}1"), Err(IdError::Control));
        assert_eq!(Id::new("Ақ жол").unwrap().as_str(), "Ақ жол");
    }

    #[test]
    fn id_serialises_and_borrows_as_str() {
        let region = Id::new("17").unwrap();
        assert_eq!(serde_json::to_string(&region).unwrap(), r#""17""#);
        let names = std::collections::BTreeMap::from([(region, "Shymkent")]);
        assert_eq!((names.get("17"), names.get("71")), (Some(&"Shymkent"), None));
    }
}
