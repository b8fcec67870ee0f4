//! Formatting helpers that all documents share.

use std::fmt::Display;

use csv::{Terminator, Writer, WriterBuilder};
use jiff::civil::Date;
use saylau_i18n::{Values, Words, citation, numbers};
use saylau_record::error::Error;
use saylau_tally::count::Account;
use saylau_tally::law::Citation;
use saylau_tally::text::Text;

/// Formats the parts of a record in the language of some [`Words`].
pub(crate) trait WordsExt {
    /// Formats an integer with thousands separators.
    fn whole(&self, number: u64) -> String;
    /// Formats a date.
    fn date(&self, date: Date) -> String;
    /// Returns the translation of a name or title.
    fn translate(&self, text: &Text) -> String;
    /// Returns the name of a line of the protocol.
    fn account(&self, account: Account) -> String;
    /// Returns the heading of the findings with this code.
    fn finding_heading(&self, code: &str) -> String;
    /// Appends a citation in brackets to `text`.
    fn cite(&self, text: &str, citation: &Citation) -> String;
    /// Formats a message that has one numeric variable and is chosen at run time.
    fn say_number(&self, key: &str, name: &str, number: u64) -> String;
    /// Formats a message that has one text variable and is chosen at run time.
    fn say_text(&self, key: &str, name: &str, text: &str) -> String;
}

impl WordsExt for Words {
    fn whole(&self, number: u64) -> String {
        numbers::whole(number, self.language())
    }

    fn date(&self, date: Date) -> String {
        numbers::date(date, self.language())
    }

    fn translate(&self, text: &Text) -> String {
        text.get(self.language()).to_owned()
    }

    fn account(&self, account: Account) -> String {
        self.message(&format!("account-{}", account.name()))
    }

    fn finding_heading(&self, code: &str) -> String {
        self.heading(&format!("finding-{code}"))
    }

    fn cite(&self, text: &str, citation: &Citation) -> String {
        format!("{text} [{}]", citation::format(citation, self))
    }

    fn say_number(&self, key: &str, name: &str, number: u64) -> String {
        self.say(key, &Values::default().number(name, number, self))
    }

    fn say_text(&self, key: &str, name: &str, text: &str) -> String {
        self.say(key, &Values::default().text(name, text))
    }
}

/// Returns a function that converts the error of a serialiser or template into an error about `file`.
pub(crate) fn render_error<E: Display>(file: &'static str) -> impl Fn(E) -> Error {
    move |error| Error::Document { file, reason: error.to_string() }
}

/// Returns a CSV writer that ends rows with `\n`.
pub(crate) fn csv_writer() -> Writer<Vec<u8>> {
    WriterBuilder::new().terminator(Terminator::Any(b'\n')).from_writer(Vec::new())
}
