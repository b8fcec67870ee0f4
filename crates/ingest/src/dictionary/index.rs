//! Looks texts up in the dictionary, as the build script has indexed it. Parsing it would take a third of a small run.

use std::ops::BitOr;

use super::keys::{SLOTS, slots, word_starts};

/// A line for each whole text: the text, a tab, and its meanings. The first line is empty.
static TEXTS: &str = include_str!(concat!(env!("OUT_DIR"), "/texts.txt"));
/// The offset in [`TEXTS`] of the line in each slot, in little-endian order.
static OFFSETS: &[u8; 4 * SLOTS] = include_bytes!(concat!(env!("OUT_DIR"), "/offsets.bin"));
static RULES: &[Rule] = &include!(concat!(env!("OUT_DIR"), "/rules.rs"));

/// A line of phrases. Each has a space before it, one after it unless it may have any ending, and then `|`.
struct Rule {
    meaning: &'static str,
    /// The [`word_starts`] of the first list of phrases. A text that has none of them cannot match.
    starts: u128,
    /// The text must contain a phrase of each list.
    required: &'static [&'static str],
    excluded: &'static str,
}

/// Returns the meanings of a whole normalised text, in the order of the lines.
pub(super) fn meanings(words: &str) -> impl Iterator<Item = &'static str> + use<> {
    let offsets = slots(words).map(|slot| u32::from_le_bytes(OFFSETS.as_chunks().0[slot]) as usize);
    let found = offsets
        .take_while(|offset| *offset > 0)
        .find_map(|offset| TEXTS[offset..].strip_prefix(words)?.strip_prefix('\t'));
    found.and_then(|rest| rest.lines().next()).unwrap_or_default().split_ascii_whitespace()
}

/// Returns the meanings that have a text or phrase with this word.
pub(super) fn meanings_with_word(word: &str) -> impl Iterator<Item = &'static str> {
    meanings(&format!(" {word}"))
}

/// Returns the first wanted meaning whose phrases a normalised text has.
pub(super) fn matching(words: &str, is_wanted: impl Fn(&str) -> bool) -> Option<&'static str> {
    let padded = [" ", words, " "].concat();
    let starts = word_starts(&padded).reduce(u128::bitor).unwrap_or(u128::MAX);
    let has_start = |phrase: &&str| word_starts(phrase).next().is_none_or(|start| start & starts != 0);
    let contains =
        |phrases: &str| phrases.split_terminator('|').filter(has_start).any(|phrase| padded.contains(phrase));
    let matches = |rule: &&Rule| rule.required.iter().copied().all(contains) && !contains(rule.excluded);
    RULES
        .iter()
        .filter(|rule| rule.starts & starts != 0 && is_wanted(rule.meaning))
        .find(matches)
        .map(|rule| rule.meaning)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn word_starts_never_hide_a_matching_rule() {
        for rule in RULES {
            for phrase in rule.required[0].split_terminator('|') {
                for padded in [format!(" x{phrase} "), format!("{phrase}ing x ")] {
                    assert_ne!(word_starts(&padded).fold(0, u128::bitor) & rule.starts, 0, "{padded}");
                }
            }
        }
    }

    #[test]
    fn every_text_is_found() {
        for (text, listed) in TEXTS.lines().filter_map(|line| line.split_once('\t')) {
            assert!(meanings(text).eq(listed.split(' ')), "{text}");
        }
    }
}
