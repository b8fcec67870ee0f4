//! What the program says of a mistake, in each language: ``say!("there is no column `{header}`")``.
//!
//! The translations stand in the module `texts` of the crate that says it. A text without them does not compile.

use std::borrow::Cow;
use std::{fmt, io, path};

use jiff::civil::{Date, DateTime};
pub use saylau_messages::{ToMessage, say, texts};

use crate::text::{Id, Language};

/// A sentence with its values, in Kazakh, Russian and English.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message(Said);

#[derive(Clone, Debug, PartialEq, Eq)]
enum Said {
    Fixed(&'static [&'static str; 3]),
    Made(Box<[String; 3]>),
}

impl Message {
    /// A text without values.
    pub const fn fixed(texts: &'static [&'static str; 3]) -> Self {
        Self(Said::Fixed(texts))
    }

    /// A text in which each value stands where the character of its number does. Between U+000E and U+000F stand such a character and the
    /// plural forms that its value chooses from.
    pub fn new(texts: &[&str; 3], values: &[Self]) -> Self {
        let filled = |language: Language| {
            let value = |letter: char| Some(values.get(usize::try_from(u32::from(letter)).ok()?)?.get(language));
            let (mut said, mut letters) = (String::new(), texts[language as usize].chars());
            while let Some(letter) = letters.next() {
                if letter == '\u{e}' {
                    let number = letters.next().and_then(value).unwrap_or_default();
                    let forms: String = letters.by_ref().take_while(|letter| *letter != '\u{f}').collect();
                    said += plural_form(number, &forms, language);
                } else if let Some(value) = value(letter) {
                    said += value;
                } else {
                    said.push(letter);
                }
            }
            said
        };
        Self(Said::Made(Box::new(Language::ALL.map(filled))))
    }

    /// What is the same in every language: a name, a number, or the words of another program.
    pub fn same(text: impl Into<String>) -> Self {
        let text = text.into();
        Self(Said::Made(Box::new([text.clone(), text.clone(), text])))
    }

    /// What a function says in each language.
    #[doc(hidden)]
    pub fn in_each_language(text: impl Fn(Language) -> String) -> Self {
        Self(Said::Made(Box::new(Language::ALL.map(text))))
    }

    /// The sentence in a language.
    pub fn get(&self, language: Language) -> &str {
        match &self.0 {
            Said::Fixed(texts) => texts[language as usize],
            Said::Made(texts) => &texts[language as usize],
        }
    }

    /// As one text that can go through the error of a library, such as one that reads TOML; [`opened`](Self::opened) behind it.
    pub fn sealed(&self) -> String {
        Language::ALL.map(|language| self.get(language)).join("\u{1f}")
    }

    /// The message that was sealed into a text; the text itself where none was.
    pub fn opened(text: &str) -> Self {
        match text.split('\u{1f}').collect::<Vec<_>>().as_slice() {
            [kazakh, russian, english] => {
                Self(Said::Made(Box::new([kazakh, russian, english].map(|text| (*text).to_owned()))))
            }
            _ => Self::same(text),
        }
    }
}

/// The plural form that a number takes in a language: `one`, `few`, `many` or `other`, as the CLDR names them.
#[doc(hidden)]
pub fn plural(number: u64, language: Language) -> &'static str {
    match (language, number % 10, number % 100) {
        (Language::Russian, 1, tens) if tens != 11 => "one",
        (Language::Russian, 2..=4, tens) if !(12..=14).contains(&tens) => "few",
        (Language::Russian, ..) => "many",
        _ if number == 1 => "one",
        _ => "other",
    }
}

/// The one of `forms` that goes with a number, whose thousands may be grouped.
fn plural_form<'f>(number: &str, forms: &'f str, language: Language) -> &'f str {
    let number = number.replace(|letter: char| !letter.is_ascii_digit(), "").parse().unwrap_or(0);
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

/// In English.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.get(Language::English))
    }
}

impl std::error::Error for Message {}

/// What can be said in each language: an error, and a value in a message.
pub trait ToMessage {
    /// What is said of it.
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

/// What the system says, or the message that a stream of ours ended with.
impl ToMessage for io::Error {
    fn to_message(&self) -> Message {
        let ours = self.get_ref().and_then(|error| error.downcast_ref::<Message>());
        ours.cloned().unwrap_or_else(|| Message::same(self.to_string()))
    }
}

/// Says values that are written in the same way in every language.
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
    fn a_message_holds_its_values_in_each_language() {
        let reason = Message::fixed(&["себеп", "причина", "reason"]);
        let message = Message::new(&["\u{1}: \u{0}", "\u{0}: \u{1}", "\u{0}, \u{1}"], &[reason, 17_u64.to_message()]);
        assert_eq!(Language::ALL.map(|language| message.get(language)), ["17: себеп", "причина: 17", "reason, 17"]);
        assert_eq!(message.to_string(), "reason, 17");
    }

    #[test]
    fn a_number_chooses_its_plural_form() {
        let texts = ["\u{0} жол", "\u{0} \u{e}\u{0}строка|строки|строк\u{f}", "\u{0} \u{e}\u{0}row|rows\u{f}."];
        let said = |rows: &str, language| Message::new(&texts, &[Message::same(rows)]).get(language).to_owned();
        assert_eq!(
            ["1", "21", "1,001"].map(|rows| said(rows, Language::English)),
            ["1 row.", "21 rows.", "1,001 rows."]
        );
        let russian = ["21", "3", "12", "0"].map(|rows| said(rows, Language::Russian));
        assert_eq!(russian, ["21 строка", "3 строки", "12 строк", "0 строк"]);
    }
}
