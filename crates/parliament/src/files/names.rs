//! Matches names in the minutes to their spelling on the roll.

use std::collections::BTreeMap;

use saylau_sources::nearest::nearest;
use saylau_tally::text::Id;
use unicode_normalization::UnicodeNormalization as _;

/// The people on a roll, indexed by the words of their names.
#[derive(Default)]
pub(crate) struct People(BTreeMap<Vec<String>, Id>);

impl People {
    /// Adds a person. Returns the existing entry if it has the same name in another spelling.
    pub(crate) fn add(&mut self, person: Id) -> Id {
        self.0.entry(words(person.as_str())).or_insert(person).clone()
    }

    /// Returns whether any name has the same words.
    pub(crate) fn has(&self, written: &str) -> bool {
        self.0.contains_key(&words(written))
    }

    /// Returns the only person who matches a name. Identical words are preferred; otherwise initials, a missing
    /// patronymic and homoglyphs are allowed.
    pub(crate) fn find(&self, written: &str) -> Option<&Id> {
        let wanted = words(written);
        let alike = |words: &[String]| words.iter().map(|word| alike(word)).collect::<Vec<_>>();
        self.0.get(&wanted).or_else(|| {
            let wanted = alike(&wanted);
            let mut found = self.0.iter().filter(|(known, _)| fits(&alike(known), &wanted)).map(|(_, id)| id);
            let first = found.next()?;
            found.next().is_none().then_some(first)
        })
    }

    /// Returns the names as written on the roll.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> + Clone {
        self.0.values().map(Id::as_str)
    }
}

/// Returns the name closest to a misspelt one, comparing whole names or, for abbreviated names, the first word.
pub(crate) fn like<'a>(written: &str, names: impl Iterator<Item = &'a str> + Clone) -> Option<&'a str> {
    nearest(written, names.clone()).or_else(|| {
        let first = |name: &str| words(name).into_iter().next().unwrap_or_default();
        let firsts: Vec<(String, &str)> = names.map(|name| (first(name), name)).collect();
        let meant = nearest(&first(written), firsts.iter().map(|(first, _)| first.as_str()))?;
        firsts.iter().find(|(first, _)| first == meant).map(|(_, name)| *name)
    })
}

/// Splits a text into lower-case words.
pub(crate) fn words(text: &str) -> Vec<String> {
    // The numero sign would become the word "no".
    let shown = text
        .chars()
        .filter(|c| !matches!(c, '№' | '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\'' | '’' | 'ʼ'))
        .nfkc();
    let lower: String = shown.flat_map(char::to_lowercase).collect();
    lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

/// Folds homoglyphs, and Kazakh letters that Russian writes differently, to one letter each.
fn alike(word: &str) -> String {
    const FROM: &str = "abcehkmoptxyiәғқңөұүһіё";
    const TO: &str = "авсенкмортхуиагкноуухие";
    let letter = |c| FROM.chars().zip(TO.chars()).find(|(from, _)| *from == c).map_or(c, |(_, to)| to);
    word.chars().map(letter).collect()
}

/// Returns whether two names are compatible: they share a whole word, and each other word equals its counterpart or
/// that word's initial.
fn fits(a: &[String], b: &[String]) -> bool {
    let (a, b) = match (unnumbered(a), unnumbered(b)) {
        (Some(a), None) => (a, b),
        (None, Some(b)) => (a, b),
        _ => (a, b),
    };
    let without = |words: &[String], at: usize| [&words[..at], &words[at + 1..]].concat();
    a.iter().enumerate().filter(|(_, word)| word.chars().count() > 1 && word.chars().all(char::is_alphabetic)).any(
        |(at, word)| {
            let Some(there) = b.iter().position(|other| other == word) else { return false };
            without(a, at).iter().zip(&without(b, there)).all(|(one, other)| one == other || is_initial(one, other))
        },
    )
}

/// Strips a leading row number.
fn unnumbered(words: &[String]) -> Option<&[String]> {
    words.split_first().filter(|(first, _)| first.bytes().all(|byte| byte.is_ascii_digit())).map(|(_, rest)| rest)
}

fn is_initial(one: &str, other: &str) -> bool {
    let (short, long) = if one.len() < other.len() { (one, other) } else { (other, one) };
    short.chars().count() == 1 && short.chars().all(char::is_alphabetic) && long.starts_with(short)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(roll: &[&str], written: &str) -> Option<String> {
        let mut people = People::default();
        for name in roll {
            people.add(Id::new(*name).unwrap());
        }
        people.find(written).map(ToString::to_string)
    }

    #[test]
    fn spelling_variants_match() {
        let roll =
            ["Ахметов Айдар Болатович", "Ахметов Бауыржан Серікович", "Қасымова Дина", "O'Brien Pat", "Senator 07"];
        for (written, meant) in [
            ("АХМЕТОВ  Айдар Болатович", 0),
            ("Ахметов А.Б.", 0),
            ("А. Б. Ахметов", 0),
            ("Ахметов Айдар", 0),
            ("Ахметов, Б. С.", 1),
            ("Aхмeтoв А.", 0),
            ("Касымова Д.", 2),
            ("Дина Қасымова", 2),
            ("OBrien", 3),
            ("Senator\u{a0}07.", 4),
            ("Senator \u{200b}07", 4),
            ("Қасымова Ди\u{ad}на", 2),
            ("3. Қасымова Дина", 2),
        ] {
            assert_eq!(found(&roll, written).as_deref(), Some(roll[meant]), "{written}");
        }
    }

    #[test]
    fn ambiguous_or_different_name_does_not_match() {
        let roll = ["Ахметов Айдар", "Ахметов Бауыржан", "Иванов Сергей Петрович", "Senator 01", "Senator 10", "1 Ким"];
        for written in [
            "Ахметов",
            "Ахметова А.",
            "Иванов П.",
            "Иванов П.С.",
            "Senator 1",
            "Senator",
            "С. П.",
            "01",
            "2 Ким",
            "",
            ".",
        ] {
            assert_eq!(found(&roll, written), None, "{written}");
        }
    }

    #[test]
    fn misspelt_name_suggests_closest() {
        let roll = ["Ахметов Айдар Болатович", "Жумабаев Серик Асанович"];
        for (written, meant) in [("Жумабев Серик Асанович", 1), ("мумабаев С.", 1), ("Ахметоф", 0), ("АхметовА. Б.", 0)]
        {
            assert_eq!(like(written, roll.into_iter()), Some(roll[meant]), "{written}");
        }
        assert_eq!(like("Ким А.", roll.into_iter()), None);
    }

    #[test]
    fn two_spellings_are_one_person() {
        let mut people = People::default();
        let first = people.add(Id::new("Ким А.").unwrap());
        assert_eq!(people.add(Id::new("КИМ А").unwrap()), first);
        assert_ne!(people.add(Id::new("Ким Б.").unwrap()), first);
        assert_eq!(people.names().count(), 2);
    }
}
