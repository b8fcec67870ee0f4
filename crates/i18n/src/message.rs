//! Localised error messages, created with a macro: ``say!("there is no column `{header}`")``.
//!
//! The translations are in the `texts` module of the crate that uses the message. A message without translations does
//! not compile.

use std::borrow::Cow;
use std::{fmt, io, path};

use jiff::civil::{Date, DateTime};
pub use saylau_messages::{ToMessage, say, texts};

use saylau_tally::text::{Id, Language};

/// A formatted message in Kazakh, Russian and English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message(Repr);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Repr {
    Static(&'static [&'static str; 3]),
    Owned(Box<[String; 3]>),
}

impl Message {
    /// Creates a message without arguments.
    pub const fn fixed(texts: &'static [&'static str; 3]) -> Self {
        Self(Repr::Static(texts))
    }

    /// Creates a message from templates and arguments.
    ///
    /// In a template, the character with code point `n` is replaced with `values[n]`. A plural is written as U+000E,
    /// such a character, the plural forms separated by `|`, and U+000F.
    pub fn new(texts: &[&str; 3], values: &[Self]) -> Self {
        let render = |language: Language| {
            let value = |ch: char| Some(values.get(usize::try_from(u32::from(ch)).ok()?)?.get(language));
            let (mut output, mut chars) = (String::new(), texts[language as usize].chars());
            while let Some(ch) = chars.next() {
                if ch == '\u{e}' {
                    let number = chars.next().and_then(value).unwrap_or_default();
                    let forms: String = chars.by_ref().take_while(|ch| *ch != '\u{f}').collect();
                    output += plural_form(number, &forms, language);
                } else if let Some(value) = value(ch) {
                    output += value;
                } else {
                    output.push(ch);
                }
            }
            output
        };
        Self(Repr::Owned(Box::new(Language::ALL.map(render))))
    }

    /// Creates a message that is the same in every language, such as a name, a number or the output of another program.
    pub fn same(text: impl Into<String>) -> Self {
        let text = text.into();
        Self(Repr::Owned(Box::new([text.clone(), text.clone(), text])))
    }

    /// Creates a message by calling `text` for each language.
    pub fn in_each_language(text: impl Fn(Language) -> String) -> Self {
        Self(Repr::Owned(Box::new(Language::ALL.map(text))))
    }

    /// Returns the message in `language`.
    pub fn get(&self, language: Language) -> &str {
        match &self.0 {
            Repr::Static(texts) => texts[language as usize],
            Repr::Owned(texts) => &texts[language as usize],
        }
    }

    /// Encodes the message as one string, so that it can pass through the error type of a library such as a TOML
    /// parser. Decode it with [`opened`](Self::opened).
    pub fn sealed(&self) -> String {
        Language::ALL.map(|language| self.get(language)).join("\u{1f}")
    }

    /// Decodes a string produced by [`sealed`](Self::sealed). Any other string is used as is for every language.
    pub fn opened(text: &str) -> Self {
        match text.split('\u{1f}').collect::<Vec<_>>().as_slice() {
            [kazakh, russian, english] => {
                Self(Repr::Owned(Box::new([kazakh, russian, english].map(|text| (*text).to_owned()))))
            }
            _ => Self::same(text),
        }
    }
}

/// Returns the CLDR plural category of `number` in `language`: `one`, `few`, `many` or `other`.
pub fn plural(number: u64, language: Language) -> &'static str {
    match (language, number % 10, number % 100) {
        (Language::Russian, 1, tens) if tens != 11 => "one",
        (Language::Russian, 2..=4, tens) if !(12..=14).contains(&tens) => "few",
        (Language::Russian, ..) => "many",
        _ if number == 1 => "one",
        _ => "other",
    }
}

/// Selects the plural form for `number`, which may contain thousands separators.
fn plural_form<'f>(number: &str, forms: &'f str, language: Language) -> &'f str {
    let number = number.replace(|ch: char| !ch.is_ascii_digit(), "").parse().unwrap_or(0);
    let mut forms = forms.split('|');
    let form = match plural(number, language) {
        "one" => forms.next(),
        "few" => forms.nth(1),
        _ => forms.next_back(),
    };
    form.unwrap_or_default()
}

impl Default for Message {
    fn default() -> Self {
        Self::fixed(&[""; 3])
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
macro_rules! said_as_written {
    ($($value:ty),* $(,)?) => {
        $(impl $crate::message::ToMessage for $value {
            fn to_message(&self) -> $crate::message::Message {
                $crate::message::Message::same(self.to_string())
            }
        })*
    };
}

said_as_written!(i16, u8, u16, u32, u64, u128, usize, char, str, String, Cow<'_, str>);
said_as_written!(Date, DateTime, Id, fmt::Arguments<'_>, path::Display<'_>);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn substitutes_arguments_in_each_language() {
        let reason = Message::fixed(&["себеп", "причина", "reason"]);
        let message = Message::new(&["\u{1}: \u{0}", "\u{0}: \u{1}", "\u{0}, \u{1}"], &[reason, 17_u64.to_message()]);
        assert_eq!(Language::ALL.map(|language| message.get(language)), ["17: себеп", "причина: 17", "reason, 17"]);
        assert_eq!(message.to_string(), "reason, 17");
    }

    #[test]
    fn selects_plural_form() {
        let texts = ["\u{0} жол", "\u{0} \u{e}\u{0}строка|строки|строк\u{f}", "\u{0} \u{e}\u{0}row|rows\u{f}."];
        let render = |rows: &str, language| Message::new(&texts, &[Message::same(rows)]).get(language).to_owned();
        assert_eq!(
            ["1", "21", "1,001"].map(|rows| render(rows, Language::English)),
            ["1 row.", "21 rows.", "1,001 rows."]
        );
        let russian = ["21", "3", "12", "0"].map(|rows| render(rows, Language::Russian));
        assert_eq!(russian, ["21 строка", "3 строки", "12 строк", "0 строк"]);
    }
}
