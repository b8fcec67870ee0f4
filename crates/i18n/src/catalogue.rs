//! The messages of one language. Each is parsed when it is first used, because parsing all of them takes longer than
//! certifying a small election. A message therefore cannot refer to another message or to a term.

use std::sync::OnceLock;

use fluent_bundle::FluentResource;
use fluent_bundle::concurrent::FluentBundle;
use saylau_tally::text::Language;

use crate::files;

type Bundle = FluentBundle<FluentResource>;

pub(crate) struct Catalogue {
    language: Language,
    /// The messages, sorted by [`sort_key`].
    messages: Vec<Message>,
}

struct Message {
    key: &'static str,
    /// The definition, which begins with the key.
    source: &'static str,
    parsed: OnceLock<Box<Bundle>>,
}

impl Catalogue {
    pub(crate) fn of(language: Language) -> &'static Self {
        static ALL: [OnceLock<Catalogue>; 3] = [const { OnceLock::new() }; 3];
        ALL[language as usize].get_or_init(|| {
            let sources = files(language).iter().flat_map(|(_, file)| split_messages(file));
            let message = |source: &'static str| {
                Some(Message { key: source.split_once(' ')?.0, source, parsed: OnceLock::new() })
            };
            let mut messages: Vec<Message> = sources.filter_map(message).collect();
            messages.sort_unstable_by_key(|message| sort_key(message.key));
            Self { language, messages }
        })
    }

    fn find(&self, key: &str) -> Option<&Message> {
        Some(&self.messages[self.messages.binary_search_by_key(&sort_key(key), |message| sort_key(message.key)).ok()?])
    }

    pub(crate) fn contains(&self, key: &str) -> bool {
        self.find(key).is_some()
    }

    /// Returns a bundle that holds only the message with this key.
    pub(crate) fn bundle(&self, key: &str) -> Option<&Bundle> {
        let Message { source, parsed, .. } = self.find(key)?;
        Some(parsed.get_or_init(|| {
            // Fluent's plural rules are not used, so an unknown language would do.
            let mut bundle = Bundle::new_concurrent(vec![self.language.code().parse().unwrap_or_default()]);
            // Isolation marks would end up in files that people search and copy from. No text is right-to-left.
            bundle.set_use_isolating(false);
            // A test checks that every message parses.
            let resource = FluentResource::try_new((*source).to_owned()).unwrap_or_else(|(resource, _)| resource);
            bundle.add_resource_overriding(resource);
            Box::new(bundle)
        }))
    }
}

/// Orders keys by length first, which is faster to compare.
fn sort_key(key: &str) -> (usize, &str) {
    (key.len(), key)
}

/// Splits a Fluent file before each line that starts with a letter, which only a key does.
fn split_messages(file: &str) -> impl Iterator<Item = &str> {
    let lines = std::iter::once(0).chain(memchr::memchr_iter(b'\n', file.as_bytes()).map(|end| end + 1));
    let mut starts = lines.filter(|&start| file.as_bytes().get(start).is_some_and(u8::is_ascii_alphabetic)).peekable();
    std::iter::from_fn(move || Some(&file[starts.next()?..starts.peek().copied().unwrap_or(file.len())]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_message_alone_equals_the_message_in_its_file() {
        for language in Language::ALL {
            let catalogue = Catalogue::of(language);
            let mut whole = Bundle::new_concurrent(Vec::new());
            let mut entries = 0;
            for (_, file) in files(language) {
                entries += file.lines().filter(|line| line.starts_with(char::is_alphabetic)).count();
                whole.add_resource(FluentResource::try_new((*file).to_owned()).unwrap()).unwrap();
            }
            assert_eq!(catalogue.messages.len(), entries);
            for Message { key, .. } in &catalogue.messages {
                let alone = catalogue.bundle(key).unwrap().get_message(key).unwrap();
                assert_eq!(alone, whole.get_message(key).unwrap());
                let parsed = format!("{alone:?}");
                assert!(!parsed.contains("MessageReference") && !parsed.contains("TermReference"), "{key}");
            }
        }
    }
}
