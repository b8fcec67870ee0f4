//! Finds the names that may be alike without comparing every pair.
//!
//! Each name offers some keys and seeks others, chosen so that of two names that [`Spelling::is_like`] accepts, one
//! seeks a key that the other offers.

use std::collections::BTreeSet;
use std::hash::{BuildHasher, Hash};

use rustc_hash::{FxBuildHasher, FxHashMap};

use super::alike::Spelling;

/// The number of names up to which comparing every pair is faster.
const MAX_UNINDEXED: usize = 64;

/// The number of characters of a word, and of a whole name, that keys are made from.
const WORD_PREFIX: usize = 12;
const NAME_PREFIX: usize = 64;

/// Yields pairs of indices `(later, earlier)` in ascending order, including all pairs that are alike.
pub(crate) fn possible_pairs(names: &[Spelling]) -> impl Iterator<Item = (usize, usize)> {
    let is_indexed = names.len() > MAX_UNINDEXED;
    let mut frequency: FxHashMap<u64, usize> = FxHashMap::default();
    if is_indexed {
        for key in names.iter().flat_map(beginnings) {
            *frequency.entry(key).or_default() += 1;
        }
    }
    let (mut offered, mut sought) = (Postings::default(), Postings::default());
    names.iter().enumerate().flat_map(move |(index, name)| {
        let mut earlier = BTreeSet::new();
        if is_indexed {
            // Every word of a short form begins a word of the full name, so the rarest one is enough.
            let rarest = name.words.iter().map(hash).min_by_key(|key| frequency.get(key));
            let (slips, beginnings): (_, Vec<u64>) = (slips(name), beginnings(name).collect());
            earlier.extend(slips.iter().chain(&rarest).flat_map(|key| offered.get(*key)));
            earlier.extend(beginnings.iter().flat_map(|key| sought.get(*key)));
            slips.into_iter().chain(beginnings).for_each(|key| offered.insert(key, index));
            if let Some(key) = rarest {
                sought.insert(key, index);
            }
        } else {
            earlier.extend(0..index);
        }
        earlier.into_iter().map(move |other| (index, other))
    })
}

/// The names that have each key, as linked lists in one allocation.
#[derive(Default)]
struct Postings {
    last: FxHashMap<u64, usize>,
    /// A name, and the previous entry with the same key.
    entries: Vec<(usize, Option<usize>)>,
}

impl Postings {
    fn insert(&mut self, key: u64, name: usize) {
        self.entries.push((name, self.last.insert(key, self.entries.len())));
    }

    fn get(&self, key: u64) -> impl Iterator<Item = usize> {
        std::iter::successors(self.last.get(&key).copied(), |entry| self.entries[*entry].1)
            .map(|entry| self.entries[entry].0)
    }
}

fn hash(value: impl Hash) -> u64 {
    FxBuildHasher.hash_one(value)
}

/// Returns a key for each word of a name, and for each beginning of it without digits.
fn beginnings(name: &Spelling) -> impl Iterator<Item = u64> {
    name.words.iter().flat_map(|word| {
        let letters = word.char_indices().take_while(|(_, letter)| !letter.is_numeric());
        let ends = letters.map(|(at, letter)| at + letter.len_utf8()).filter(|end| *end < word.len());
        [0].into_iter().chain(ends).chain([word.len()]).map(|end| hash(&word[..end]))
    })
}

/// Returns the keys that two names share if they differ by a slip in one word, or in spacing and at most one slip.
fn slips(name: &Spelling) -> Vec<u64> {
    let mut keys = vec![hash(("letters", &name.letters))];
    let letters: Vec<char> = name.letters.chars().take(NAME_PREFIX).collect();
    add_deletions(&mut keys, hash("spacing"), &letters, 0, 1);
    for (index, word) in name.words.iter().enumerate() {
        let letters: Vec<char> = word.chars().take(WORD_PREFIX).collect();
        let others = hash((&name.words[..index], &name.words[index + 1..]));
        add_deletions(&mut keys, others, &letters, 0, if letters.len() < 8 { 1 } else { 2 });
    }
    keys
}

/// Adds a key for each text that remains of `letters` if at most `most` of those from `start` on are deleted. Texts with
/// digits are left out, because names that differ in a number are a series.
fn add_deletions(keys: &mut Vec<u64>, context: u64, letters: &[char], start: usize, most: usize) {
    if !letters.iter().any(|letter| letter.is_numeric()) {
        keys.push(hash((context, letters)));
    }
    if most > 0 {
        for at in start..letters.len() {
            add_deletions(keys, context, &[&letters[..at], &letters[at + 1..]].concat(), at, most - 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns names that are a few random edits away from some originals.
    fn mistyped(count: usize) -> Vec<Spelling> {
        let originals = ["Ash", "Ann Ash", "A. Berikova", "Sarsenbaev", "Konstantinopolskii Ivan", "List 12", "Ахмет2"];
        let mut state = 7_usize;
        let mut below = |limit: usize| {
            state = state * 16_807 % 65_521;
            state % limit
        };
        let name = |index: usize| {
            let mut letters: Vec<char> = originals[index % originals.len()].chars().collect();
            for _ in 0..below(3) {
                let (at, letter) = (below(letters.len()), ['a', 'n', 'o', ' ', '1'][below(5)]);
                match below(5) {
                    0 => letters.insert(at, letter),
                    1 => letters[at] = letter,
                    2 if at > 0 => letters.swap(at - 1, at),
                    3 => letters.truncate(at + 2),
                    _ => {
                        letters.remove(at);
                    }
                }
            }
            Spelling::new(&String::from_iter(letters))
        };
        (0..count).map(name).collect()
    }

    #[test]
    fn finds_every_pair_that_is_alike() {
        let names = mistyped(350);
        let is_alike = |(one, other): &(usize, usize)| names[*one].is_like(&names[*other], true);
        let all = (0..names.len()).flat_map(|one| (0..one).map(move |other| (one, other)));
        let expected: Vec<_> = all.filter(is_alike).collect();
        assert!(expected.len() > 1000);
        assert_eq!(possible_pairs(&names).filter(is_alike).collect::<Vec<_>>(), expected);
    }

    #[test]
    fn a_series_of_names_gives_few_pairs() {
        let names: Vec<_> = (0..2000).map(|number| Spelling::new(&format!("Candidate {number}"))).collect();
        assert!(possible_pairs(&names).count() < names.len());
    }
}
