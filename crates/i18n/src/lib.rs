//! Formats sentences, numbers and legal citations in Kazakh, Russian and English. The sentences are compiled in from
//! `<language>/*.ftl`, and the build requires every key, with the same variables, in all three languages. Begin with
//! [`tr!`] for a sentence in one language, [`msg!`] for an error, and [`wording`] for election outcomes.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.
//!
//! ```
//! use saylau_i18n::numbers;
//! use saylau_tally::text::Language;
//!
//! assert_eq!(numbers::whole(12_345_u64, Language::English), "12,345");
//! ```

#![forbid(unsafe_code)]

mod catalogue;
pub mod citation;
mod law_error;
mod macros;
pub mod message;
pub mod number_words;
pub mod numbers;
pub mod shell;
mod tally_errors;
pub mod wording;

use std::borrow::Cow;
use std::collections::BTreeMap;

use fluent_bundle::FluentArgs;
use jiff::civil::Date;
use saylau_tally::count::Account;
use saylau_tally::law::Citation;
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, Language, Text};

pub use catalogue::Key;
pub use law_error::render_law_error;

/// Joins names with commas, or with semicolons if a name contains a comma: `Kyle, Rupert; Shaw, Beth`.
fn listed(names: impl Iterator<Item = String>) -> String {
    let names: Vec<String> = names.collect();
    names.join(if names.iter().any(|name| name.contains(',')) { "; " } else { ", " })
}

/// The variables of messages and steps that hold votes, ballots or voters. With weighted ballots, these are weights.
const WEIGHED: [&str; 26] = [
    "accounted",
    "ahead",
    "ballots",
    "base",
    "entitled",
    "first_votes",
    "in_boxes",
    "invalid",
    "least",
    "not_counted",
    "on_list",
    "option_votes",
    "other_base",
    "other_votes",
    "part",
    "present",
    "product",
    "quota",
    "second_votes",
    "took_part",
    "voters",
    "votes",
    "whole",
    "with_invalid",
    "without_invalid",
    "yes",
];

/// The messages of one language.
#[derive(Clone, Copy)]
pub struct Words {
    language: Language,
    /// The decimal places of the weights, in whose units votes, ballots and voters are given.
    decimals: u8,
    /// Whether outcomes are worded as those of a what-if.
    is_what_if: bool,
}

impl Words {
    /// Returns the messages of `language`.
    pub fn new(language: Language) -> Self {
        Self { language, decimals: 0, is_what_if: false }
    }

    /// Returns these messages for ballots whose weights have this many decimal places.
    #[must_use]
    pub fn with_decimals(self, decimals: u8) -> Self {
        Self { decimals, ..self }
    }

    /// Returns these messages for a what-if, or for a result. In a what-if, the message `supposed-KEY` of `what-if.ftl`
    /// replaces `KEY`, so that every document says who would win, and none who is elected.
    #[must_use]
    pub fn for_what_if(self, is_what_if: bool) -> Self {
        Self { is_what_if, ..self }
    }

    /// Returns the decimal places of the weights.
    pub fn decimals(&self) -> u8 {
        self.decimals
    }

    /// Formats a number of votes, ballots or voters, as a weight if the ballots have weights.
    pub fn votes(&self, units: u64) -> String {
        numbers::decimal(units, self.decimals, self.language)
    }

    /// Returns the language.
    pub fn language(&self) -> Language {
        self.language
    }

    /// Formats a message without variables.
    pub fn message(&self, key: &str) -> String {
        self.say(key, &Values::default())
    }

    /// Formats a message. An unknown key is returned with its values, so that no information is lost.
    pub fn say(&self, key: &str, values: &Values) -> String {
        self.find(key, None, values).unwrap_or_else(|| format!("{key}{}", values.bare()))
    }

    /// Formats a message with variables. Use [`tr!`], which checks them.
    pub fn format(&self, key: Key, variables: &[(&str, &dyn Variable)]) -> String {
        let add = |values, (name, value): &(&str, &dyn Variable)| value.add_to(values, name, self);
        self.render(key, None, &variables.iter().fold(Values::default(), add)).unwrap_or_default()
    }

    /// Returns the message's short heading, or the key if it has none.
    pub fn heading(&self, key: &str) -> String {
        self.find(key, Some("heading"), &Values::default()).unwrap_or_else(|| key.to_owned())
    }

    /// Returns the message's remedy, or an empty string if it has none.
    pub fn help(&self, key: &str) -> String {
        self.find(key, Some("help"), &Values::default()).unwrap_or_default()
    }

    /// Returns what the cell in a message should contain, or an empty string if the message does not say.
    pub fn expected(&self, key: &str) -> String {
        self.find(key, Some("expected"), &Values::default()).unwrap_or_default()
    }

    /// Returns `true` if there is a message with this key.
    pub fn has(&self, key: &str) -> bool {
        Key::find(key).is_some()
    }

    /// Formats an integer with thousands separators.
    pub fn whole(&self, number: u64) -> String {
        numbers::whole(number, self.language)
    }

    /// Formats a date.
    pub fn date(&self, date: Date) -> String {
        numbers::date(date, self.language)
    }

    /// Returns the translation of a name or title.
    pub fn translate(&self, text: &Text) -> String {
        text.get(self.language).to_owned()
    }

    /// Returns the name of a line of the protocol.
    pub fn account(&self, account: Account) -> String {
        self.message(&format!("account-{}", account.name()))
    }

    /// Returns the heading of the findings with this code.
    pub fn finding_heading(&self, code: &str) -> String {
        self.heading(&format!("finding-{code}"))
    }

    /// Appends a citation in brackets to `text`.
    pub fn cite(&self, text: &str, citation: &Citation) -> String {
        format!("{text} [{}]", citation::format(citation, self))
    }

    /// Formats a message that has one numeric variable and is chosen at run time.
    pub fn say_number(&self, key: &str, name: &str, number: u64) -> String {
        self.say(key, &Values::default().number(name, number, self))
    }

    /// Formats a message that has one text variable and is chosen at run time.
    pub fn say_text(&self, key: &str, name: &str, text: &str) -> String {
        self.say(key, &Values::default().text(name, text))
    }

    fn find(&self, key: &str, attribute: Option<&str>, values: &Values) -> Option<String> {
        self.render(Key::find(key)?, attribute, values)
    }

    fn render(&self, key: Key, attribute: Option<&str>, values: &Values) -> Option<String> {
        let conditional =
            if self.is_what_if && attribute.is_none() { Key::find(&format!("supposed-{}", key.name())) } else { None };
        let key = conditional.unwrap_or(key);
        let arguments: FluentArgs = values.0.iter().map(|(name, value)| (name.as_str(), value.as_str())).collect();
        let text = key.format(self.language, attribute, &arguments)?;
        Some(with_one_stop(text.unwrap_or_else(|text| without_gaps(&text))))
    }
}

/// A value that [`tr!`] accepts.
pub trait Variable {
    /// Adds the value to `values`, formatted for the language of `words`.
    fn add_to(&self, values: Values, name: &str, words: &Words) -> Values;
}

impl<T: Variable + ?Sized> Variable for &T {
    fn add_to(&self, values: Values, name: &str, words: &Words) -> Values {
        (**self).add_to(values, name, words)
    }
}

impl Variable for str {
    fn add_to(&self, values: Values, name: &str, _: &Words) -> Values {
        values.text(name, self)
    }
}

impl Variable for String {
    fn add_to(&self, values: Values, name: &str, _: &Words) -> Values {
        values.text(name, self)
    }
}

impl Variable for Cow<'_, str> {
    fn add_to(&self, values: Values, name: &str, _: &Words) -> Values {
        values.text(name, self.as_ref())
    }
}

impl Variable for u64 {
    fn add_to(&self, values: Values, name: &str, words: &Words) -> Values {
        values.number(name, *self, words)
    }
}

impl Variable for usize {
    fn add_to(&self, values: Values, name: &str, words: &Words) -> Values {
        values.number(name, *self as u64, words)
    }
}

impl Variable for Date {
    fn add_to(&self, values: Values, name: &str, words: &Words) -> Values {
        values.text(name, numbers::date(*self, words.language)).text(&format!("{name}-any"), "yes")
    }
}

/// Removes the second full stop after a name that ends with one, such as `Jr.`.
fn with_one_stop(text: String) -> String {
    if !text.contains("..") {
        return text;
    }
    let letters: Vec<char> = text.chars().collect();
    let second = |at: usize| {
        let before = at.checked_sub(2).and_then(|before| letters.get(before));
        letters[at - 1..=at] == ['.', '.']
            && before.is_some_and(|before| before.is_alphanumeric())
            && letters.get(at + 1).is_none_or(|next| next.is_whitespace())
    };
    (0..letters.len()).filter(|&at| at == 0 || !second(at)).map(|at| letters[at]).collect()
}

/// Replaces each `{$name}`, which Fluent writes for a variable without a value, with a dash.
fn without_gaps(text: &str) -> String {
    let mut parts = text.split("{$");
    let mut whole = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        whole.push('–');
        whole.push_str(part.split_once('}').map_or(part, |(_, rest)| rest));
    }
    whole
}

/// The values of a message's variables, formatted for its language.
///
/// A number `n` also provides `n-plural`, its plural category, and `n-any`, which is `no` for zero and `yes` otherwise.
/// A date `d` provides `d-any`, for messages in which it is optional.
#[derive(Default)]
#[must_use]
pub struct Values(BTreeMap<String, String>);

impl Values {
    /// Adds a text.
    pub fn text(mut self, name: &str, text: impl Into<String>) -> Self {
        self.0.insert(name.to_owned(), text.into());
        self
    }

    /// Adds a number. That of a variable for votes, ballots or voters is added as by [`votes`](Self::votes).
    pub fn number(self, name: &str, number: u64, words: &Words) -> Self {
        let is_weight = words.decimals > 0 && WEIGHED.contains(&name);
        self.votes(name, number, &if is_weight { *words } else { words.with_decimals(0) })
    }

    /// Adds a number of votes, ballots or voters.
    pub fn votes(mut self, name: &str, number: u64, words: &Words) -> Self {
        // Decimals take the same plural form as the number two.
        let plural = numbers::plural(if words.decimals > 0 { 2 } else { number }, words.language);
        self.0.insert(name.to_owned(), words.votes(number));
        self.0.insert(format!("{name}-plural"), plural.to_owned());
        self.0.insert(format!("{name}-any"), if number > 0 { "yes" } else { "no" }.to_owned());
        self
    }

    /// Adds a list of names, such as `A, B and C`, and its plural category.
    pub fn names(self, name: &str, names: impl IntoIterator<Item = String>, words: &Words) -> Self {
        let mut names: Vec<String> = names.into_iter().collect();
        let last = names.pop().unwrap_or_default();
        if names.is_empty() {
            return self.text(name, last).text(&format!("{name}-plural"), "one");
        }
        let both = Self::default().text("first", listed(names.into_iter())).text("last", last);
        self.text(name, words.say("list-and", &both)).text(&format!("{name}-plural"), "other")
    }

    /// Formats the values of a step or a finding; `name` returns the name of an option.
    pub fn from_record(values: &BTreeMap<String, Value>, words: &Words, name: impl Fn(&Id) -> String) -> Self {
        values.iter().fold(Self::accounted(values, words), |all, (key, value)| match value {
            Value::Number(number) => all.number(key, *number, words),
            Value::Option(option) => all.text(key, name(option)),
            Value::Options(options) if options.is_empty() => all.names(key, ["–".to_owned()], words),
            Value::Options(options) => all.names(key, options.iter().map(&name), words),
            Value::Fraction(numerator, denominator) => {
                all.text(key, numbers::weighted_fraction(*numerator, *denominator, words.decimals, words.language))
            }
            Value::Date(date) => date.add_to(all, key, words),
            Value::Word(word) => all.text(key, words.message(&format!("word-{word}"))),
            Value::Text(text) => all.text(key, text.clone()),
        })
    }

    /// Adds up the ballots that a protocol accounts for. Results store only the parts of this sum.
    fn accounted(values: &BTreeMap<String, Value>, words: &Words) -> Self {
        let number = |name: &str| if let Some(Value::Number(number)) = values.get(name) { Some(*number) } else { None };
        match ["in_boxes", "votes", "invalid", "not_counted"].map(number) {
            [Some(_), Some(votes), Some(invalid), rest] => {
                let sum = votes.saturating_add(invalid).saturating_add(rest.unwrap_or(0));
                Self::default().number("accounted", sum, words)
            }
            _ => Self::default(),
        }
    }

    /// Returns one of the values, or an empty string if there is none with this name.
    pub fn take(mut self, name: &str) -> String {
        self.0.remove(name).unwrap_or_default()
    }

    /// Lists the values, for display after an unknown key.
    fn bare(&self) -> String {
        let values: Vec<_> = self
            .0
            .iter()
            .filter(|(name, _)| !name.ends_with("-plural") && !name.ends_with("-any"))
            .map(|(name, value)| format!("{name} {value}"))
            .collect();
        if values.is_empty() { String::new() } else { format!(": {}", values.join(", ")) }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::fs;
    use std::path::Path;

    use saylau_tally::finding::Code;
    use saylau_tally::law::{Edition, messages};

    use super::*;

    /// Reads every file below `folder`, without its unit tests.
    fn read_below(folder: &Path, texts: &mut Vec<String>) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                read_below(&path, texts);
            } else {
                let text = String::from_utf8_lossy(&fs::read(path).unwrap()).into_owned();
                texts.push(text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().to_owned());
            }
        }
    }

    #[test]
    fn every_step_of_the_law_has_a_message_with_its_variables() {
        for (step, variables) in messages::STEPS.iter().chain(messages::FLAGS) {
            assert!(Key::with_variables(&format!("step-{step}"), variables).is_some(), "step-{step}");
        }
        for word in messages::WORDS {
            assert!(Key::find(&format!("word-{word}")).is_some(), "word-{word}");
        }
    }

    #[test]
    fn every_account_and_parameter_has_a_name() {
        let words = Words::new(Language::English);
        for account in Account::ALL {
            assert!(words.has(&format!("account-{}", account.name())));
        }
        for parameter in Edition::all().iter().flat_map(Edition::parameters) {
            assert!(words.has(&format!("parameter-{}", parameter.key)), "parameter-{}", parameter.key);
        }
    }

    #[test]
    fn every_column_role_has_a_name() {
        let schema: serde_json::Value =
            serde_json::from_str(include_str!("../../../docs/record.schema.json")).expect("the schema is JSON");
        let columns = &schema["$defs"]["mapping"]["properties"]["columns"]["propertyNames"]["enum"];
        let columns = columns.as_array().expect("the schema lists the roles of columns");
        let words = Words::new(Language::English);
        for column in columns.iter().filter_map(serde_json::Value::as_str) {
            assert!(words.has(&format!("meaning-{column}")), "meaning-{column}");
        }
    }

    #[test]
    fn every_finding_has_a_message_heading_and_help() {
        let words = Words::new(Language::English);
        let wanted: BTreeSet<String> = Code::ALL.iter().map(|code| format!("finding-{}", code.name())).collect();
        for key in &wanted {
            assert!(words.heading(key) != *key && !words.help(key).is_empty(), "{key}");
        }
        let found = Key::all().map(Key::name).filter(|key| key.starts_with("finding-"));
        assert_eq!(found.map(str::to_owned).collect::<BTreeSet<_>>(), wanted);
    }

    #[test]
    fn every_error_message_is_used() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
        let mut sources = Vec::new();
        for member in fs::read_dir(folder.join("..")).unwrap().map(|entry| entry.unwrap().path().join("src")) {
            if member.is_dir() {
                read_below(&member, &mut sources);
            }
        }
        let literals: BTreeSet<&str> = sources.iter().flat_map(|source| source.split('"')).collect();
        let files = fs::read_dir(folder.join("en")).unwrap().map(|entry| entry.unwrap().path());
        for file in files.filter(|file| file.file_name().unwrap().to_string_lossy().starts_with("errors-")) {
            let text = fs::read_to_string(file).unwrap();
            let keys = text.lines().filter(|line| line.starts_with(char::is_alphabetic));
            let keys = keys.filter_map(|line| line.split(' ').next());
            assert_eq!(keys.filter(|key| !literals.contains(key)).collect::<Vec<_>>(), [""; 0]);
        }
    }

    #[test]
    fn names_with_commas_are_joined_by_semicolons() {
        let of = |names: [&str; 2]| listed(names.into_iter().map(str::to_owned));
        assert_eq!(of(["Kyle, Rupert", "Shaw, Beth"]), "Kyle, Rupert; Shaw, Beth");
        assert_eq!(of(["Rupert Kyle", "Beth Shaw"]), "Rupert Kyle, Beth Shaw");
    }

    #[test]
    fn final_initial_has_one_full_stop() {
        let words = Words::new(Language::Russian);
        let said = |name: &str| words.say("headline-elected", &Values::default().text("option", name));
        assert!(said("Петров П. П.").ends_with("Петров П. П."), "{}", said("Петров П. П."));
        let written = |file: &str| words.say("init-written", &Values::default().text("file", file));
        assert!(written("../e").contains("../e") && written("a...").contains("a..."));
    }

    #[test]
    fn missing_value_is_a_dash_and_unknown_key_is_shown() {
        let words = Words::new(Language::English);
        assert_eq!(words.message("finding-contest-unknown"), "There is no contest –.");
        let values = Values::default().number("votes", 5, &words);
        assert_eq!(words.say("no-such-message", &values), "no-such-message: votes 5");
    }
}
