//! Localised error messages, which [`msg!`](crate::msg) creates from the Fluent files.

use std::borrow::Cow;
use std::{fmt, io, path};

use fluent_bundle::FluentArgs;
use jiff::civil::{Date, DateTime};
use saylau_tally::text::{Id, Language};

use crate::Key;
pub use crate::msg;
use crate::numbers::plural;

/// A formatted message in Kazakh, Russian and English.
#[derive(Clone, Debug, Eq)]
pub struct Message(Repr);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Repr {
    /// A message of the catalogue without variables.
    Fixed(Key),
    /// A text for each language, or one text for all.
    Formatted(Box<[String]>),
}

impl Message {
    /// Creates a message without variables. Use [`msg!`], which checks the key.
    pub const fn fixed(key: Key) -> Self {
        Self(Repr::Fixed(key))
    }

    /// Creates a message with variables. Use [`msg!`], which checks them.
    ///
    /// A variable `n` also provides `n-plural`, the plural category of the digits in its value.
    pub fn new(key: Key, variables: &[(&str, &dyn ToMessage)]) -> Self {
        let values: Vec<Self> = variables.iter().map(|(_, value)| value.to_message()).collect();
        Self::in_each_language(|language| {
            let mut arguments = FluentArgs::new();
            for ((name, _), value) in variables.iter().zip(&values) {
                let text = value.get(language);
                arguments.set(*name, text);
                if key.has_plural(language) {
                    let number = text.replace(|ch: char| !ch.is_ascii_digit(), "").parse().unwrap_or(0);
                    arguments.set(format!("{name}-plural"), plural(number, language));
                }
            }
            key.format(language, None, &arguments).map_or_default(|(Ok(text) | Err(text))| text)
        })
    }

    /// Creates a message that is the same in every language, such as a name, a number or the output of another program.
    pub fn same(text: impl Into<String>) -> Self {
        Self(Repr::Formatted(Box::new([text.into()])))
    }

    /// Creates a message by calling `text` for each language.
    pub fn in_each_language(text: impl Fn(Language) -> String) -> Self {
        Self(Repr::Formatted(Box::new(Language::ALL.map(text))))
    }

    /// Returns the message in `language`.
    pub fn get(&self, language: Language) -> &str {
        match &self.0 {
            Repr::Fixed(key) => key.text(language),
            Repr::Formatted(texts) => texts.get(language as usize).unwrap_or(&texts[0]),
        }
    }

    /// Encodes the message as one string, so that it can pass through the error type of a library such as a TOML
    /// parser. Decode it with [`decode`](Self::decode).
    pub fn encode(&self) -> String {
        Language::ALL.map(|language| self.get(language)).join("\u{1f}")
    }

    /// Decodes a string produced by [`encode`](Self::encode). Any other string is used as is for every language.
    pub fn decode(text: &str) -> Self {
        match text.split('\u{1f}').collect::<Vec<_>>().as_slice() {
            [kazakh, russian, english] => {
                Self(Repr::Formatted(Box::new([kazakh, russian, english].map(|text| (*text).to_owned()))))
            }
            _ => Self::same(text),
        }
    }
}

impl PartialEq for Message {
    fn eq(&self, other: &Self) -> bool {
        Language::ALL.iter().all(|&language| self.get(language) == other.get(language))
    }
}

impl Default for Message {
    fn default() -> Self {
        Self::same("")
    }
}

/// Formats the message in English.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.get(Language::English))
    }
}

impl std::error::Error for Message {}

/// Conversion to a localised message, implemented by errors and message arguments.
pub trait ToMessage {
    /// Returns the value as a message.
    fn to_message(&self) -> Message;
}

impl<T: ToMessage + ?Sized> ToMessage for &T {
    fn to_message(&self) -> Message {
        (**self).to_message()
    }
}

impl<T: ToMessage + ?Sized> ToMessage for Box<T> {
    fn to_message(&self) -> Message {
        (**self).to_message()
    }
}

impl ToMessage for Message {
    fn to_message(&self) -> Message {
        self.clone()
    }
}

/// Uses the wrapped [`Message`] if there is one, and the system's error text otherwise.
impl ToMessage for io::Error {
    fn to_message(&self) -> Message {
        let wrapped = self.get_ref().and_then(|error| error.downcast_ref::<Message>());
        wrapped.cloned().unwrap_or_else(|| Message::same(self.to_string()))
    }
}

/// Implements `ToMessage` for types whose `Display` output is the same in every language.
#[macro_export]
macro_rules! untranslated {
    ($($value:ty),* $(,)?) => {
        $(impl $crate::message::ToMessage for $value {
            fn to_message(&self) -> $crate::message::Message {
                $crate::message::Message::same(self.to_string())
            }
        })*
    };
}

untranslated!(i16, u8, u16, u32, u64, u128, usize, char, str, String, Cow<'_, str>);
untranslated!(Date, DateTime, Id, fmt::Arguments<'_>, path::Display<'_>);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn substitutes_arguments_in_each_language() {
        let first = Message::in_each_language(|language| language.code().to_owned());
        let message = msg!("list-and", first, last = 17_u64);
        assert_eq!(Language::ALL.map(|language| message.get(language)), ["kk және 17", "ru и 17", "en and 17"]);
        assert_eq!(Message::decode(&message.encode()), message);
    }

    #[test]
    fn values_are_not_interpreted() {
        assert_eq!(msg!("list-and", first = "{ $last }", last = "Jr..").to_string(), "{ $last } and Jr..");
    }

    #[test]
    fn selects_plural_form() {
        let render = |findings: &str| msg!("reason-findings", findings).get(Language::Russian).to_owned();
        for (number, form) in
            [("21", "ошибку"), ("1,001", "ошибку"), ("3", "ошибки"), ("12", "ошибок"), ("0", "ошибок")]
        {
            assert!(render(number).ends_with(&format!("{number} {form}.")), "{}", render(number));
        }
    }
}
