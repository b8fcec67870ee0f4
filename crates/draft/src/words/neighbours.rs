//! Finds the names that may be spellings of each other, without comparing every pair.
//!
//! Two typos leave one of any three pieces of a name whole, and a shortened name has all its words in the full one. So a name is compared
//! only with those that contain such a piece, and the pieces are chosen to be rare.

use std::collections::BTreeMap;

use saylau_sheets::alike::fold;

use super::near::folded_words;

/// The most typos between two spellings.
const TYPOS: usize = 2;

/// A piece is sought by at most this many letters.
const LONGEST_PIECE: usize = 64;

/// A name in its folded form.
struct Spelling {
    letters: Vec<char>,
    words: Vec<Vec<char>>,
    digits: String,
}

impl Spelling {
    fn new(name: &str) -> Self {
        let (folded, words) = (fold(name), folded_words(name).iter().map(|word| word.chars().collect()).collect());
        Self { letters: folded.chars().collect(), words, digits: folded.matches(char::is_numeric).collect() }
    }

    /// Whether it is `other` with typos, with its end cut off, or with fewer or shorter words in any order. Other numbers tell two names apart.
    fn may_stand_for(&self, other: &Self) -> bool {
        (self.digits.is_empty() || other.digits.is_empty() || self.digits == other.digits)
            && (other.letters.starts_with(&self.letters)
                || self.words.iter().all(|word| other.words.iter().any(|whole| whole.starts_with(word)))
                || are_within(TYPOS, &self.letters, &other.letters))
    }
}

/// Whether inserting, removing or replacing up to so many letters makes one text of the other.
fn are_within(edits: usize, one: &[char], other: &[char]) -> bool {
    let same = one.iter().zip(other).take_while(|(own, theirs)| own == theirs).count();
    match (&one[same..], &other[same..]) {
        _ if one.len().abs_diff(other.len()) > edits => false,
        (one @ [_, own @ ..], other @ [_, theirs @ ..]) => {
            edits > 0
                && [(own, theirs), (own, other), (one, theirs)]
                    .iter()
                    .any(|(one, other)| are_within(edits - 1, one, other))
        }
        _ => true,
    }
}

/// Texts in alphabetical order, each with the index of its name.
type Sorted<'s> = [(&'s [char], usize)];

/// Those `texts` that have this letter at a place before which they are all the same.
fn with_letter<'s>(texts: &'s Sorted, (at, letter): (usize, &char)) -> &'s Sorted<'s> {
    let texts = &texts[texts.partition_point(|(text, _)| text.get(at) < Some(letter))..];
    &texts[..texts.partition_point(|(text, _)| text.get(at) == Some(letter))]
}

/// Some names, to be searched by their pieces.
struct Index<'s> {
    names: Vec<usize>,
    /// What follows each place in each name.
    tails: Vec<(&'s [char], usize)>,
    words: Vec<(&'s [char], usize)>,
}

impl<'s> Index<'s> {
    fn new(all: &'s [Spelling], names: Vec<usize>) -> Self {
        let (mut tails, mut words) = (Vec::new(), Vec::new());
        for &name in &names {
            let letters = &all[name].letters;
            tails.extend((0..letters.len()).map(|at| (&letters[at..letters.len().min(at + LONGEST_PIECE)], name)));
            words.extend(all[name].words.iter().map(|word| (&word[..], name)));
        }
        tails.sort_unstable();
        words.sort_unstable();
        Self { names, tails, words }
    }

    /// All names that `own` may stand for, and some more.
    fn search(&self, own: &Spelling) -> Vec<usize> {
        let begun = own.words.iter().map(|word| word.iter().enumerate().fold(&self.words[..], with_letter));
        let bounds = std::iter::successors(Some(4_usize), |most| most.checked_mul(4));
        let pieces = bounds.take_while(|most| *most < self.names.len()).find_map(|most| self.pieces(own, most));
        match pieces.zip(begun.min_by_key(|words| words.len())) {
            Some((pieces, words)) => pieces.into_iter().flatten().chain(words).map(|(_, name)| *name).collect(),
            None => self.names.clone(),
        }
    }

    /// Where three pieces of `own` occur, if it has three that occur at `most` so often.
    fn pieces(&self, own: &Spelling, most: usize) -> Option<Vec<&Sorted<'_>>> {
        let mut letters = own.letters.iter();
        let piece = |_| {
            let mut found = &self.tails[..];
            letters.by_ref().take(LONGEST_PIECE).enumerate().find_map(|letter| {
                found = with_letter(found, letter);
                (found.len() <= most).then_some(found)
            })
        };
        (0..=TYPOS).map(piece).collect()
    }
}

/// For each of these different names, the others that may be spellings of it, in their order.
pub fn near_names<'n>(names: impl Iterator<Item = &'n str>) -> BTreeMap<&'n str, Vec<&'n str>> {
    let (names, all): (Vec<&str>, Vec<Spelling>) = names.map(|name| (name, Spelling::new(name))).unzip();
    let mut numbered: BTreeMap<&str, Vec<usize>> = BTreeMap::new();
    for (at, spelling) in all.iter().enumerate() {
        numbered.entry(&spelling.digits).or_default().push(at);
    }
    let mut near = vec![Vec::new(); all.len()];
    let mut compare = |sought: &[usize], index: &Index| {
        for &one in sought {
            for other in index.search(&all[one]) {
                if one != other && all[one].may_stand_for(&all[other]) {
                    near[one].push(other);
                    near[other].push(one);
                }
            }
        }
    };
    // Names such as `List 1` and `List 2` have no rare pieces.
    let plain = Index::new(&all, numbered.remove("").unwrap_or_default());
    compare(&(0..all.len()).collect::<Vec<_>>(), &plain);
    compare(&plain.names, &Index::new(&all, numbered.values().flatten().copied().collect()));
    for index in numbered.into_values().map(|names| Index::new(&all, names)) {
        compare(&index.names, &index);
    }
    let in_order = |mut others: Vec<usize>| {
        others.sort_unstable();
        others.dedup();
        others.into_iter().map(|other| names[other]).collect()
    };
    names.iter().copied().zip(near.into_iter().map(in_order)).collect()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use saylau_sheets::nearest::distance;

    use super::*;
    use crate::words::near::may_be_same_name;

    /// A word of six letters that is unlike that of the next number.
    fn word(number: u64) -> String {
        let mixed = (number + 1).wrapping_mul(0x9e37_79b9_7f4a_7c15).to_be_bytes();
        mixed[..6].iter().map(|byte| char::from(b'a' + byte % 26)).collect()
    }

    #[test]
    fn every_pair_is_found_that_comparing_all_would_find() {
        let spellings = |number: u64| {
            let (first, last) = (word(number % 3), word(number + 3));
            let (name, at) = (format!("{first} {last}"), usize::try_from(number).unwrap());
            let mut typed = name.clone();
            typed.remove(at);
            typed.insert(at * 5 % 12, 'q');
            let short = format!("{last} {}.", &first[..1]);
            [format!("{last} {first}"), format!("{name} (2)"), name[..=at].to_owned(), short, typed, last, name]
        };
        let names: BTreeSet<String> = (0..13).flat_map(spellings).chain(["-".to_owned()]).collect();
        let near = near_names(names.iter().map(String::as_str));
        for (one, other) in names.iter().flat_map(|one| names.iter().map(move |other| (&**one, &**other))) {
            let is_alike = may_be_same_name(one, other)
                || distance(&fold(one), &fold(other)) <= 2
                || folded_words(one).is_subset(&folded_words(other));
            assert!(one == other || !is_alike || near[one].contains(&other), "{one} | {other}");
        }
    }

    #[test]
    fn a_name_is_compared_with_few_of_thousands() {
        let name = |number: u64| Spelling::new(&format!("Party of {} {}", word(2 * number), word(2 * number + 1)));
        let all: Vec<Spelling> = (0..2000).map(name).collect();
        let index = Index::new(&all, (0..all.len()).collect());
        assert!(all.iter().map(|own| index.search(own).len()).sum::<usize>() < 20 * all.len());
    }
}
