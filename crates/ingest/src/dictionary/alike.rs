//! Whether two names may be spellings of one.

use saylau_sources::nearest::distance;

use super::words::normalise;

/// A name as lower-case Latin words.
pub(crate) struct Spelling {
    pub(super) words: Vec<String>,
    pub(super) letters: String,
    is_abbreviation: Vec<bool>,
}

/// Returns a Cyrillic letter as it is usually written in Latin ones.
fn transliterate(letter: char) -> Option<&'static str> {
    const CYRILLIC: &str = "абвгдежзиклмнопрстуфхцчшщъыьэюяәғқңөұүһіїєґ";
    const LATIN: [&str; 43] = [
        "a", "b", "v", "g", "d", "e", "zh", "z", "i", "k", "l", "m", "n", "o", "p", "r", "s", "t", "u", "f", "kh",
        "ts", "ch", "sh", "shch", "", "y", "", "e", "yu", "ya", "a", "g", "k", "n", "o", "u", "u", "h", "i", "i", "e",
        "g",
    ];
    CYRILLIC.chars().position(|other| other == letter).map(|index| LATIN[index])
}

impl Spelling {
    pub(crate) fn new(name: &str) -> Self {
        let latin = |word: &str| {
            let letter = |letter: char| transliterate(letter).map_or_else(|| letter.to_string(), str::to_owned);
            // These are written in several ways: `Sarsenbayev`, `Sarsenbaev`, `Akhmetov`, `Ahmetov`.
            word.chars()
                .map(letter)
                .collect::<String>()
                .replace("ye", "e")
                .replace("kh", "h")
                .replace('y', "i")
                .replace('q', "k")
        };
        let written: Vec<&str> =
            name.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let words: Vec<String> = written.iter().map(|word| latin(&normalise(&word.to_lowercase()))).collect();
        let is_abbreviation =
            written.iter().map(|word| word.chars().count() < 6 && !word.contains(char::is_lowercase)).collect();
        Self { letters: words.concat(), words, is_abbreviation }
    }

    /// Returns `true` if each word of this name is a word of `longer`, its beginning or its initial.
    fn is_short_for(&self, longer: &Self) -> bool {
        let mut rest: Vec<&String> = longer.words.iter().collect();
        let mut words: Vec<&String> = self.words.iter().collect();
        words.sort_by_key(|word| std::cmp::Reverse(word.len()));
        let has_word = words.first().is_some_and(|word| word.len() > 2 && !word.contains(char::is_numeric));
        has_word
            && words.iter().all(|word| {
                let is_beginning = |other: &&String| {
                    other.starts_with(word.as_str()) && !word.contains(char::is_numeric) && !is_feminine(word, other)
                };
                let found = rest.iter().position(|other| other == word).or_else(|| rest.iter().position(is_beginning));
                found.map(|index| rest.swap_remove(index)).is_some()
            })
    }

    /// Returns `true` if both names may be spellings of one. If one `is_rare`, a larger slip is likely.
    ///
    /// [`possible_pairs`](super::alike_index::possible_pairs) must yield every pair that this accepts.
    pub(crate) fn is_like(&self, other: &Self, is_rare: bool) -> bool {
        if self.words.len() == other.words.len() {
            let differing: Vec<usize> =
                (0..self.words.len()).filter(|index| self.words[*index] != other.words[*index]).collect();
            if let [index] = differing[..] {
                let (one, another) = (&self.words[index], &other.words[index]);
                let is_series = [one, another].iter().any(|word| word.contains(char::is_numeric))
                    && [one, another].iter().all(|word| word.len() < 3 || word.contains(char::is_numeric));
                if is_series
                    || (self.is_abbreviation[index] && other.is_abbreviation[index])
                    || is_feminine(one, another)
                    || is_feminine(another, one)
                {
                    return false;
                }
                let length = one.chars().count().max(another.chars().count());
                let edits = match length {
                    ..4 => usize::from(is_rare),
                    4..8 => 1,
                    _ => 1 + usize::from(is_rare),
                };
                if one.len().abs_diff(another.len()) <= 2 * edits
                    && (distance(one, another) <= edits || (edits > 0 && are_transposed(one, another)))
                {
                    return true;
                }
            }
        }
        let has_digits = self.letters.contains(char::is_numeric) || other.letters.contains(char::is_numeric);
        let is_respaced = self.words.len() != other.words.len()
            && self.letters.len() > 4
            && !has_digits
            && self.letters.len().abs_diff(other.letters.len()) < 2
            && distance(&self.letters, &other.letters) < 2;
        self.is_short_for(other)
            || other.is_short_for(self)
            || is_respaced
            || (self.letters == other.letters && self.letters.len() > 2)
    }
}

/// Returns `true` if two words differ only in the order of two adjacent letters.
fn are_transposed(one: &str, other: &str) -> bool {
    let differing: Vec<_> =
        one.chars().zip(other.chars()).enumerate().filter(|(_, (own, other))| own != other).collect();
    one.len() == other.len()
        && matches!(differing[..], [(at, (a, b)), (next, (c, d))] if at + 1 == next && (a, b) == (d, c))
}

/// Returns `true` if `word` is the feminine form of the surname `masculine`.
fn is_feminine(masculine: &str, word: &str) -> bool {
    word.strip_suffix('a') == Some(masculine) && ["ov", "ev", "in"].iter().any(|ending| masculine.ends_with(ending))
}

/// Returns `true` if two names may be spellings of one, of which one is rare.
pub fn are_alike(one: &str, other: &str) -> bool {
    Spelling::new(one).is_like(&Spelling::new(other), true)
}

#[cfg(test)]
mod tests {
    use super::are_alike;

    #[test]
    fn spellings_of_one_name_are_alike() {
        let pairs = [
            ("Sarsenbayev", "Sarsenbaev"),
            ("Ахметов", "Akhmetov"),
            ("Ann Ash", "Ash, Ann"),
            ("A. Ash", "Ann Ash"),
            ("Unity", "Unity Party"),
            ("Müller", "Muller"),
            ("Berikova", "Berikva"),
        ];
        assert_eq!(pairs.iter().find(|(one, other)| !are_alike(one, other)), None);
    }

    #[test]
    fn series_relatives_and_abbreviations_are_not_alike() {
        let pairs = [
            ("List A", "List B"),
            ("Candidate 1", "Candidate 12"),
            ("Ann Ash", "Ann Elm"),
            ("Akhmetov", "Akhmetova"),
            ("DPK", "PPK"),
            ("DPK candidate 22", "PPK candidate 22"),
        ];
        assert_eq!(pairs.iter().find(|(one, other)| are_alike(one, other)), None);
    }
}
