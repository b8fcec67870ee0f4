//! Formats the command line's own messages, as opposed to those of the documents.

use saylau_tally::count::Account;
use saylau_tally::text::Language;

use crate::numbers;
use crate::{Values, Words};

/// The command line's messages in one language.
pub struct Phrases(Words);

impl Phrases {
    /// Returns the messages of `language`.
    pub fn of(language: Language) -> Self {
        Self(Words::of(language))
    }

    /// Formats a message with named values. An unknown key is returned as is.
    pub fn say(&self, key: &str, values: &[(&str, &str)]) -> String {
        let with = |all: Values, (name, value): &(&str, &str)| {
            // A number that is already formatted still selects a plural form.
            let number = value.replace(|letter: char| letter == ',' || letter.is_whitespace(), "").parse();
            number.into_iter().fold(all, |all, number| all.number(name, number, &self.0)).text(name, *value)
        };
        self.0.say(key, &values.iter().fold(Values::default(), with))
    }

    /// Formats a message without variables.
    pub fn message(&self, key: &str) -> String {
        self.0.message(key)
    }

    /// Formats an integer with thousands separators.
    pub fn number(&self, number: u64) -> String {
        numbers::whole(number, self.0.language())
    }

    /// Formats a percentage with two decimals.
    pub fn percent(&self, part: u64, whole: u64) -> String {
        numbers::percent(part, whole, self.0.language())
    }

    /// Returns the name of a line of the protocol.
    pub fn account(&self, account: Account) -> String {
        self.0.message(&format!("account-{}", account.name()))
    }

    /// Returns the heading of the findings with this code.
    pub fn finding(&self, code: &str) -> String {
        self.0.heading(&format!("finding-{code}"))
    }
}
