//! Formats sentences, numbers and legal citations in Kazakh, Russian and English. The sentences are compiled in from
//! `<language>/*.ftl`, and tests require every key, with the same values, in all three languages. Begin with [`Words`],
//! then [`wording`] for election outcomes and [`message`] for errors.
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

// The message macros refer to this crate by name.
extern crate self as saylau_i18n;

mod catalogue;
pub mod citation;
mod law_error;
pub mod message;
pub mod number_words;
pub mod numbers;
mod phrases;
pub mod shell;
mod tally_errors;
mod texts;
pub mod wording;

use std::collections::BTreeMap;

use fluent_bundle::FluentArgs;

use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, Language};

use catalogue::Catalogue;
pub use law_error::render_law_error;
pub use phrases::Phrases;

/// The files of one language, each with its name.
macro_rules! files_of {
    ($language:literal) => {
        files_of!(
            $language, "annulments", "audit", "calendar", "chambers", "checks", "comparison", "composition", "corrections", "documents",
            "eligibility", "files", "findings", "law", "page", "proof", "protocol", "ranked", "signatures", "states", "steps"
        )
    };
    ($language:literal, $($name:literal),*) => {
        &[$((concat!($name, ".ftl"), include_str!(concat!("../", $language, "/", $name, ".ftl")))),*]
    };
}

/// The files of one language, in the order of their names.
pub fn files(language: Language) -> &'static [(&'static str, &'static str)] {
    match language {
        Language::Kazakh => files_of!("kk"),
        Language::Russian => files_of!("ru"),
        Language::English => files_of!("en"),
    }
}

/// Names one after another, with semicolons between them where one has a comma of its own: `Kyle, Rupert; Shaw, Beth`.
fn listed(names: impl Iterator<Item = String>) -> String {
    let names: Vec<String> = names.collect();
    names.join(if names.iter().any(|name| name.contains(',')) { "; " } else { ", " })
}

/// The messages of one language.
#[derive(Clone, Copy)]
pub struct Words {
    language: Language,
    catalogue: &'static Catalogue,
}

impl Words {
    /// The messages of `language`.
    pub fn of(language: Language) -> Self {
        Self { language, catalogue: Catalogue::of(language) }
    }

    /// The language.
    pub fn language(&self) -> Language {
        self.language
    }

    /// A message without values.
    pub fn plain(&self, key: &str) -> String {
        self.say(key, &Values::default())
    }

    /// A message with values. A key without words is shown as it is: better a bare key than a missing sentence.
    pub fn say(&self, key: &str, values: &Values) -> String {
        self.find(key, None, values).unwrap_or_else(|| format!("{key}{}", values.bare()))
    }

    /// The short heading that belongs to a message, where it has one.
    pub fn heading(&self, key: &str) -> String {
        self.find(key, Some("heading"), &Values::default()).unwrap_or_else(|| key.to_owned())
    }

    /// What to do about what a message says; empty where nothing is said of it.
    pub fn help(&self, key: &str) -> String {
        self.find(key, Some("help"), &Values::default()).unwrap_or_default()
    }

    /// What was expected of the cell that a message is about; empty where nothing is said of it.
    pub fn expected(&self, key: &str) -> String {
        self.find(key, Some("expected"), &Values::default()).unwrap_or_default()
    }

    /// Whether there is a message of this key.
    pub fn has(&self, key: &str) -> bool {
        self.catalogue.contains(key)
    }

    fn find(&self, key: &str, attribute: Option<&str>, values: &Values) -> Option<String> {
        let bundle = self.catalogue.bundle(key)?;
        let message = bundle.get_message(key)?;
        let pattern = match attribute {
            Some(attribute) => message.get_attribute(attribute)?.value(),
            None => message.value()?,
        };
        let mut arguments = FluentArgs::new();
        for (name, value) in &values.0 {
            arguments.set(name.as_str(), value.as_str());
        }
        let mut errors = Vec::new();
        let text = bundle.format_pattern(pattern, Some(&arguments), &mut errors).into_owned();
        Some(with_one_stop(if errors.is_empty() { text } else { without_gaps(&text) }))
    }
}

/// The text without a second full stop behind a name that ends with one, such as `Jr.`.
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

/// The text with a dash for every variable that has no value; Fluent leaves `{$name}` there.
fn without_gaps(text: &str) -> String {
    let mut parts = text.split("{$");
    let mut whole = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        whole.push('–');
        whole.push_str(part.split_once('}').map_or(part, |(_, rest)| rest));
    }
    whole
}

/// The values of a message, already worded for its language.
///
/// A number `n` brings two more values: `n-plural`, the plural form it takes, for messages that inflect a noun, and `n-any`, `yes` or `no`, for those that
/// leave a zero out. A date `d` brings `d-any`, for messages in which it is optional.
#[derive(Default)]
#[must_use]
pub struct Values(BTreeMap<String, String>);

impl Values {
    /// The same values with one more text.
    pub fn text(mut self, name: &str, text: impl Into<String>) -> Self {
        self.0.insert(name.to_owned(), text.into());
        self
    }

    /// The same values with one more number.
    pub fn number(mut self, name: &str, number: u64, words: &Words) -> Self {
        self.0.insert(name.to_owned(), numbers::whole(number, words.language));
        self.0.insert(format!("{name}-plural"), numbers::plural(number, words.language).to_owned());
        self.0.insert(format!("{name}-any"), if number > 0 { "yes" } else { "no" }.to_owned());
        self
    }

    /// The same values with some names as a sentence lists them, and the plural form of their verb.
    pub fn names(self, name: &str, names: impl IntoIterator<Item = String>, words: &Words) -> Self {
        let mut names: Vec<String> = names.into_iter().collect();
        let last = names.pop().unwrap_or_default();
        if names.is_empty() {
            return self.text(name, last).text(&format!("{name}-plural"), "one");
        }
        let both = Self::default().text("first", listed(names.into_iter())).text("last", last);
        self.text(name, words.say("list-and", &both)).text(&format!("{name}-plural"), "other")
    }

    /// The values of a step or a finding; `name` gives the name of an option.
    pub fn of(values: &BTreeMap<String, Value>, words: &Words, name: impl Fn(&Id) -> String) -> Self {
        values.iter().fold(Self::accounted(values, words), |all, (key, value)| match value {
            Value::Number(number) => all.number(key, *number, words),
            Value::Option(option) => all.text(key, name(option)),
            Value::Options(options) if options.is_empty() => all.names(key, ["–".to_owned()], words),
            Value::Options(options) => all.names(key, options.iter().map(&name), words),
            Value::Fraction(numerator, denominator) => {
                all.text(key, numbers::fraction(*numerator, *denominator, words.language))
            }
            Value::Date(date) => all.text(key, numbers::date(*date, words.language)).text(&format!("{key}-any"), "yes"),
            Value::Word(word) => all.text(key, words.plain(&format!("word-{word}"))),
            Value::Text(text) => all.text(key, text.clone()),
        })
    }

    /// The ballots that a protocol accounts for. Results store only the parts of this sum.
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

    /// One of the values; empty where there is none of that name.
    pub fn take(mut self, name: &str) -> String {
        self.0.remove(name).unwrap_or_default()
    }

    /// The values behind a key that has no words.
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

    use fluent_bundle::FluentResource;
    use saylau_tally::count::Account;
    use saylau_tally::finding::Code;
    use saylau_tally::law::{Edition, messages};

    use super::*;

    /// The text of every file below a folder, without its tests.
    fn read_below(folder: &Path, texts: &mut Vec<String>) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            if path.is_dir() {
                read_below(&path, texts);
            } else {
                let text = fs::read_to_string(path).unwrap();
                texts.push(text.split("#[cfg(test)]\nmod ").next().unwrap_or_default().to_owned());
            }
        }
    }

    /// The variables of every message and attribute, by its key, read from the text of the files.
    fn variables(language: Language) -> BTreeMap<String, BTreeSet<String>> {
        let mut all: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        let mut message = String::new();
        let mut key = String::new();
        for line in files(language).iter().flat_map(|(_, text)| text.lines()) {
            if let Some((attribute, _)) = line.trim_start().strip_prefix('.').and_then(|line| line.split_once(" =")) {
                key = format!("{message}.{attribute}");
                assert!(all.insert(key.clone(), BTreeSet::new()).is_none(), "{key} stands twice");
            } else if let Some((name, _)) = line.split_once(" =").filter(|_| line.starts_with(char::is_alphabetic)) {
                message = name.to_owned();
                key.clone_from(&message);
                assert!(all.insert(key.clone(), BTreeSet::new()).is_none(), "{key} stands twice");
            }
            for part in line.split("{ $").skip(1) {
                let name = part.split([' ', '}']).next().unwrap().trim_end_matches("-plural").trim_end_matches("-any");
                all.get_mut(&key).unwrap().insert(name.to_owned());
            }
        }
        all
    }

    #[test]
    fn the_files_are_well_formed() {
        for language in Language::ALL {
            for (name, text) in files(language) {
                let resource = FluentResource::try_new((*text).to_owned());
                assert!(resource.is_ok(), "{}/{name}: {:?}", language.code(), resource.err().map(|(_, errors)| errors));
            }
        }
    }

    #[test]
    fn the_three_languages_have_the_same_messages_with_the_same_variables() {
        let english = variables(Language::English);
        assert!(english.len() > 300, "the files are read");
        for language in [Language::Kazakh, Language::Russian] {
            let other = variables(language);
            let keys = |all: &BTreeMap<String, _>| all.keys().cloned().collect::<BTreeSet<_>>();
            let differing: Vec<_> = keys(&english).symmetric_difference(&keys(&other)).cloned().collect();
            assert!(differing.is_empty(), "{}: {differing:?}", language.code());
            for (key, variables) in &english {
                assert_eq!(variables, &other[key], "{} {key}", language.code());
            }
        }
    }

    #[test]
    fn every_step_and_flag_of_the_law_has_a_sentence_with_all_its_values() {
        let words = variables(Language::English);
        for (key, values) in messages::STEPS.iter().chain(messages::FLAGS) {
            let said = words.get(&format!("step-{key}")).unwrap_or_else(|| panic!("step-{key} has no words"));
            let values: BTreeSet<String> = values.iter().map(|value| (*value).to_owned()).collect();
            assert_eq!(said, &values, "step-{key}");
        }
        let listed = |key: &str| messages::STEPS.iter().chain(messages::FLAGS).any(|(listed, _)| *listed == key);
        let steps = FluentResource::try_new(files(Language::English).last().unwrap().1.to_owned()).unwrap();
        let stale = steps.source().lines().filter_map(|line| line.strip_prefix("step-")?.split_once(" ="));
        for (key, _) in stale {
            assert!(listed(key), "the law does not say step-{key}");
        }
        for word in messages::WORDS {
            assert!(words.contains_key(&format!("word-{word}")), "word-{word}");
        }
    }

    #[test]
    fn every_account_and_parameter_has_a_name() {
        let words = Words::of(Language::English);
        for account in Account::ALL {
            assert!(words.has(&format!("account-{}", account.name())));
        }
        for parameter in Edition::all().iter().flat_map(Edition::parameters) {
            assert!(words.has(&format!("parameter-{}", parameter.key)), "parameter-{}", parameter.key);
        }
    }

    #[test]
    fn everything_that_a_column_can_say_has_a_name() {
        let schema: serde_json::Value =
            serde_json::from_str(include_str!("../../../docs/record.schema.json")).expect("the schema is JSON");
        let columns = &schema["$defs"]["mapping"]["properties"]["columns"]["propertyNames"]["enum"];
        let columns = columns.as_array().expect("the schema lists what a column can say");
        let words = Words::of(Language::English);
        for column in columns.iter().filter_map(serde_json::Value::as_str) {
            assert!(words.has(&format!("meaning-{column}")), "meaning-{column}");
        }
    }

    #[test]
    fn every_finding_has_a_sentence_a_heading_and_what_to_do() {
        let words = variables(Language::English);
        let codes = Code::ALL.iter().map(|code| code.name());
        let wanted = codes.flat_map(|code| ["", ".heading", ".help"].map(|part| format!("finding-{code}{part}")));
        let wanted: BTreeSet<String> = wanted.collect();
        let there = words.keys().filter(|key| key.starts_with("finding-") && !key.ends_with(".expected"));
        assert_eq!(there.cloned().collect::<BTreeSet<_>>(), wanted);
    }

    #[test]
    fn every_word_that_the_program_asks_for_is_there() {
        // The keys stand as literals in the sources and templates; those built from parts are held to their lists above.
        let mut sources = Vec::new();
        for folder in ["cli/src", "parliament/src/answers", "report/src", "report/templates"] {
            read_below(&Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder), &mut sources);
        }
        let words = Words::of(Language::English);
        let mut asked = 0;
        for source in sources {
            for call in ["words.plain(\"", "words.say(\"", "plain(\""] {
                for key in source.split(call).skip(1).filter_map(|rest| rest.split('"').next()) {
                    assert!(words.has(key), "{key}");
                    asked += 1;
                }
            }
        }
        assert!(asked > 100, "the sources are read");
    }

    #[test]
    fn names_with_commas_are_told_apart() {
        let of = |names: [&str; 2]| listed(names.into_iter().map(str::to_owned));
        assert_eq!(of(["Kyle, Rupert", "Shaw, Beth"]), "Kyle, Rupert; Shaw, Beth");
        assert_eq!(of(["Rupert Kyle", "Beth Shaw"]), "Rupert Kyle, Beth Shaw");
    }

    #[test]
    fn a_sentence_that_ends_with_an_initial_has_one_full_stop() {
        let words = Words::of(Language::Russian);
        let said = |name: &str| words.say("headline-elected", &Values::default().text("option", name));
        assert!(said("Петров П. П.").ends_with("Петров П. П."), "{}", said("Петров П. П."));
        let written = |file: &str| words.say("init-written", &Values::default().text("file", file));
        assert!(written("../e").contains("../e") && written("a...").contains("a..."));
    }

    #[test]
    fn a_missing_value_leaves_no_hole_and_a_missing_message_shows_its_key() {
        let words = Words::of(Language::English);
        assert_eq!(words.plain("finding-contest-unknown"), "There is no contest –.");
        let values = Values::default().number("votes", 5, &words);
        assert_eq!(words.say("no-such-message", &values), "no-such-message: votes 5");
    }
}
