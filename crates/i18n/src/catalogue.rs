//! The messages of all languages, as indexed by the build script. Each message is parsed when it is first used, because
//! parsing all of them takes longer than certifying a small election.

use std::cmp::Ordering;
use std::sync::OnceLock;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};
use saylau_tally::text::Language;

// The sorted `KEYS`, the `VARIABLES` of each, and the `OFFSETS` of their definitions in `SOURCES`.
#[allow(clippy::unreadable_literal)]
mod index {
    include!(concat!(env!("OUT_DIR"), "/index.rs"));
}
use index::{COUNT, KEYS, OFFSETS, VARIABLES};

static SOURCES: [&str; 3] = [
    include_str!(concat!(env!("OUT_DIR"), "/kk.ftl")),
    include_str!(concat!(env!("OUT_DIR"), "/ru.ftl")),
    include_str!(concat!(env!("OUT_DIR"), "/en.ftl")),
];

/// A message of the catalogue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Key(usize);

struct Parsed {
    /// A bundle that holds only this message.
    bundle: FluentBundle<FluentResource>,
    /// Whether the message selects a plural form.
    has_plural: bool,
    /// The message formatted without variables.
    text: OnceLock<String>,
}

impl Key {
    /// Returns all keys, in alphabetical order.
    pub fn all() -> impl Iterator<Item = Self> {
        (0..COUNT).map(Self)
    }

    /// Returns the key with this name, if there is one.
    pub const fn find(name: &str) -> Option<Self> {
        let (mut low, mut high) = (0, COUNT);
        while low < high {
            let middle = usize::midpoint(low, high);
            match compare(KEYS[middle], name) {
                Ordering::Less => low = middle + 1,
                Ordering::Greater => high = middle,
                Ordering::Equal => return Some(Self(middle)),
            }
        }
        None
    }

    /// Returns the key with this name, if its message has exactly these variables.
    pub const fn with_variables(name: &str, given: &[&str]) -> Option<Self> {
        let Some(key) = Self::find(name) else { return None };
        let mut wanted = key.variables();
        if wanted.len() != given.len() {
            return None;
        }
        while let [variable, rest @ ..] = wanted {
            let mut at = 0;
            while at < given.len() && compare(variable, given[at]).is_ne() {
                at += 1;
            }
            if at == given.len() {
                return None;
            }
            wanted = rest;
        }
        Some(key)
    }

    /// Returns the name of the key.
    pub const fn name(self) -> &'static str {
        KEYS[self.0]
    }

    /// Returns the variables of the message, in alphabetical order.
    pub const fn variables(self) -> &'static [&'static str] {
        VARIABLES[self.0]
    }

    /// Formats the message or one of its attributes. Fluent writes `{$name}` for a variable without a value; in that
    /// case the text is returned as an error.
    pub(crate) fn format(
        self,
        language: Language,
        attribute: Option<&str>,
        arguments: &FluentArgs,
    ) -> Option<Result<String, String>> {
        let bundle = &self.parsed(language).bundle;
        let message = bundle.get_message(self.name())?;
        let pattern = match attribute {
            Some(attribute) => message.get_attribute(attribute)?.value(),
            None => message.value()?,
        };
        let mut errors = Vec::new();
        let text = bundle.format_pattern(pattern, Some(arguments), &mut errors).into_owned();
        Some(if errors.is_empty() { Ok(text) } else { Err(text) })
    }

    /// Returns the text of a message without variables.
    pub(crate) fn text(self, language: Language) -> &'static str {
        let format = || self.format(language, None, &FluentArgs::new()).and_then(Result::ok).unwrap_or_default();
        self.parsed(language).text.get_or_init(format)
    }

    pub(crate) fn has_plural(self, language: Language) -> bool {
        self.parsed(language).has_plural
    }

    fn parsed(self, language: Language) -> &'static Parsed {
        static PARSED: [OnceLock<Vec<OnceLock<Box<Parsed>>>>; 3] = [const { OnceLock::new() }; 3];
        let messages = PARSED[language as usize].get_or_init(|| Self::all().map(|_| OnceLock::new()).collect());
        messages[self.0].get_or_init(|| {
            let [start, end] = [self.0, self.0 + 1].map(|at| OFFSETS[language as usize][at] as usize);
            let source = &SOURCES[language as usize][start..end];
            // The build script has checked that the message parses.
            let resource = FluentResource::try_new(source.to_owned());
            // Fluent's plural rules are not used, so an unknown language would do.
            let mut bundle = FluentBundle::new_concurrent(vec![language.code().parse().unwrap_or_default()]);
            // Isolation marks would end up in files that people search and copy from. No text is right-to-left.
            bundle.set_use_isolating(false);
            bundle.add_resource_overriding(resource.unwrap_or_else(|(resource, _)| resource));
            Box::new(Parsed { bundle, has_plural: source.contains("-plural"), text: OnceLock::new() })
        })
    }
}

/// Compares two strings as `Ord` does, which cannot be called in a constant.
const fn compare(left: &str, right: &str) -> Ordering {
    let (mut left, mut right) = (left.as_bytes(), right.as_bytes());
    loop {
        match (left, right) {
            ([a, left_rest @ ..], [b, right_rest @ ..]) if *a == *b => (left, right) = (left_rest, right_rest),
            ([], []) => return Ordering::Equal,
            ([], _) => return Ordering::Less,
            ([a, ..], [b, ..]) if *a < *b => return Ordering::Less,
            _ => return Ordering::Greater,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_every_key_and_no_other() {
        assert!(Key::all().all(|key| Key::find(key.name()) == Some(key)));
        assert_eq!(["", "list-an", "list-andy", "zzz"].map(Key::find), [None; 4]);
    }

    #[test]
    fn variables_must_match_exactly() {
        let matches = |given: &[&str]| Key::with_variables("list-and", given).is_some();
        assert!(matches(&["first", "last"]) && matches(&["last", "first"]));
        assert!(!matches(&["first"]) && !matches(&["first", "first"]) && !matches(&["first", "last", "other"]));
    }

    #[test]
    fn every_message_formats_in_every_language() {
        for key in Key::all() {
            let names =
                key.variables().iter().flat_map(|name| ["", "-plural", "-any"].map(|end| format!("{name}{end}")));
            let arguments: FluentArgs = names.map(|name| (name, "1")).collect();
            for language in Language::ALL {
                assert!(key.format(language, None, &arguments).is_none_or(|text| text.is_ok()), "{}", key.name());
            }
        }
    }
}
