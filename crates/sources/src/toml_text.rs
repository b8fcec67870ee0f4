//! The source text of a TOML file, for locating errors.

use std::ops::Range;

use saylau_i18n::message::{Message, msg};

use serde::de::{DeserializeOwned, IntoDeserializer};
use toml::Spanned;
use toml::de::{DeArray, DeTable, DeValue};

use crate::error::{Error, ErrorKind, Location};
use crate::nearest::did_you_mean;
use crate::toml_error;

/// A TOML file.
pub struct TomlText {
    name: String,
    text: String,
}

impl TomlText {
    /// Creates a file from its name and bytes.
    pub fn new(name: &str, content: &[u8]) -> Result<Self, Error> {
        match std::str::from_utf8(content) {
            Ok(text) => {
                Ok(Self { name: name.to_owned(), text: text.strip_prefix('\u{feff}').unwrap_or(text).to_owned() })
            }
            Err(error) => {
                let valid = String::from_utf8_lossy(&content[..error.valid_up_to()]);
                Err(Error::new(ErrorKind::NotUtf8, name, msg!("file-not-utf8"))
                    .spot(Location::in_text(&valid, valid.len()..valid.len()))
                    .help(msg!("hint-save-utf8")))
            }
        }
    }

    /// Returns the file name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Deserialises the file.
    pub fn parse<T: DeserializeOwned>(&self) -> Result<T, Error> {
        toml::from_str(&self.text).map_err(|error| toml_error::explain(&self.name, &self.text, &error))
    }

    /// Deserialises the file without the array `key`, and passes each table of that array to `each`. The tables may
    /// have different types.
    pub fn parse_apart<T: DeserializeOwned, A>(
        &self,
        key: &str,
        each: impl Fn(Spanned<DeValue>) -> Result<A, toml::de::Error>,
    ) -> Result<(T, Vec<A>), Error> {
        let explain = |error: toml::de::Error| toml_error::explain(&self.name, &self.text, &error);
        let mut whole = DeTable::parse(&self.text).map_err(explain)?;
        let tables = match whole.get_mut().get_mut(key).map(Spanned::get_mut) {
            Some(DeValue::Array(tables)) => std::mem::replace(tables, DeArray::new()),
            _ => DeArray::new(),
        };
        let tables = tables.into_iter().map(each).collect::<Result<_, _>>().map_err(explain)?;
        Ok((T::deserialize(whole.into_deserializer()).map_err(explain)?, tables))
    }

    /// Returns an error about the value at `span`.
    pub fn error_at(&self, span: Range<usize>, message: Message) -> Error {
        Error::new(ErrorKind::Setting, self.name.as_str(), message).spot(self.spot(span))
    }

    /// Returns the location of a span, for an error that is built elsewhere.
    pub fn spot(&self, span: Range<usize>) -> Location {
        Location::in_text(&self.text, span)
    }

    /// Looks up a value by name, or returns an error that suggests the nearest name.
    pub fn named<T: Copy>(
        &self,
        what: &Message,
        name: &Spanned<String>,
        known: &[T],
        name_of: fn(T) -> &'static str,
    ) -> Result<T, Error> {
        let found = known.iter().copied().find(|value| name_of(*value) == name.get_ref());
        found.ok_or_else(|| {
            let names: Vec<&str> = known.iter().map(|value| name_of(*value)).collect();
            let error = self.error_at(name.span(), msg!("item-not-found", what, name = name.get_ref()));
            let meant = did_you_mean(name.get_ref(), names.iter().copied());
            error.help(msg!("hint-known-values", meant, names = names.join(", ")))
        })
    }
}
