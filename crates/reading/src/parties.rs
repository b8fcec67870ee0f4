//! Recognises known parties and presidential candidates, by country. Several names from one country identify the
//! choices, whatever the header says.

use std::sync::LazyLock;

use rustc_hash::{FxHashMap, FxHashSet};

use crate::tolerance::{HALF, Ratio, THIRD, percent, ratio};
use crate::words;

/// Maps each normalised name to the labels of the lists in `parties.txt` that contain it.
static NAMES: LazyLock<FxHashMap<String, Vec<&'static str>>> = LazyLock::new(|| {
    let mut names: FxHashMap<String, Vec<&'static str>> = FxHashMap::default();
    let lines = include_str!("parties.txt").lines().filter(|line| !line.starts_with('#'));
    for (line, texts) in lines.filter_map(|line| line.split_once(": ")) {
        for text in texts.split(", ") {
            let lines = names.entry(words::norm(text)).or_default();
            if !lines.contains(&line) {
                lines.push(line);
            }
        }
    }
    names
});

/// Whether enough of these names, and at least two, are known parties of one country.
pub fn are_parties<'n>(names: impl Iterator<Item = &'n str>) -> bool {
    best_list(names).is_some_and(|line| !line.ends_with(" people"))
}

/// Whether enough of these names, and at least two, are known presidential candidates of one country.
pub fn are_people<'n>(names: impl Iterator<Item = &'n str>) -> bool {
    best_list(names).is_some_and(|line| line.ends_with(" people"))
}

/// Whether a whole text is the name of a known party in any country.
pub fn is_party(text: &str) -> bool {
    NAMES.get(&words::norm(text)).into_iter().flatten().any(|line| !line.ends_with(" people"))
}

/// This many known names identify a list even as a minority.
const MANY_MATCHES: usize = 5;

/// Even many matches must be more than this share of the names.
const MIN_MATCHED_SHARE: Ratio = percent(25);

/// Matches with more letters than this in total are strong evidence.
const LONG_MATCH_LETTERS: usize = 20;

/// Matches with up to this many letters in total may be chance.
const CHANCE_MATCH_LETTERS: usize = 5;

/// The label of the list in `parties.txt` that matches the most of these names, if it matches enough of them.
fn best_list<'n>(names: impl Iterator<Item = &'n str>) -> Option<&'static str> {
    // For each list, count the matches and their letters: two short abbreviations may match by chance.
    let (mut all, mut known) = (0, FxHashMap::<&str, (usize, usize)>::default());
    let mut seen = FxHashSet::default();
    for name in names.map(words::norm).filter(|name| !name.is_empty()) {
        if seen.insert(name.clone()) {
            all += 1;
            for line in NAMES.get(&name).into_iter().flatten() {
                let (count, letters) = known.entry(line).or_default();
                (*count, *letters) = (*count + 1, *letters + name.chars().count());
            }
        }
    }
    let ((most, letters), line) = known.into_iter().map(|(line, found)| (found, line)).max()?;
    let many = (most > 1 && (ratio(most, all) > HALF || (2 * most == all && line.ends_with(" people"))))
        || (most >= MANY_MATCHES && ratio(most, all) > MIN_MATCHED_SHARE)
        || (letters > LONG_MATCH_LETTERS && ratio(most, all) > THIRD);
    (letters > CHANCE_MATCH_LETTERS && many).then_some(line)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parties_are_known_beside_each_other() {
        assert!(are_parties(["CDU", "SPD", "Grüne", "Sonstige"].into_iter()));
        assert!(are_parties(["Lab", "Con", "Lib Dem"].into_iter()));
        assert!(!are_parties(["PA", "NY", "AL", "DC", "PR"].into_iter()));
        assert!(!are_parties(["SPD", "Nord", "Süd"].into_iter()));
        assert!(are_people(["Clinton", "Trump"].into_iter()));
    }
}
