//! Says which vote a title, or the name of a file, a folder or a sheet, speaks of.

use saylau_columns::words::{Word, norm};

use super::{has, is_named, words_of_name};

/// A word of fewer letters may stand between a thing and its number, as in `Question no. 2` and `2-й тур`.
pub(super) const TELLING_LETTERS: usize = 3;

/// The offices that `words.txt` knows in every language and case.
const OFFICES: [&str; 4] = ["president", "treasurer", "secretary", "chairperson"];

/// The parts of a title that speak of no station.
fn clauses(text: &str) -> impl Iterator<Item = &str> {
    let parts = text.split(" - ").flat_map(|part| part.split([',', ';', '(', '\t', '–', '—']));
    parts.filter(|part| !is_named(part, "station"))
}

/// The number of the constituency or the question, by this `meaning`, that a text names.
pub(crate) fn numbered(text: &str, meaning: &str) -> Option<u64> {
    // `Office 2` is a place.
    clauses(text).filter(|clause| !is_named(clause, "role")).find_map(|clause| {
        let words = words_of_name(clause);
        let is_telling = |word: &&str| word.parse::<u64>().is_ok() || word.chars().count() >= TELLING_LETTERS;
        let words: Vec<&str> = words.split(' ').filter(is_telling).collect();
        // The last word of a phrase, such as `electoral district`.
        let ends_phrase = |at: &usize| {
            let before = words[..*at].last().copied().unwrap_or_default();
            has(words[*at], meaning) || (!has(before, meaning) && has(&[before, words[*at]].join(" "), meaning))
        };
        let at = (0..words.len()).rfind(ends_phrase)?;
        let after = words.get(at + 1).and_then(|number| number.parse().ok());
        // In Kazakh the number comes first.
        after.or_else(|| words[0].parse().ok().filter(|_| at + 1 == words.len() && at <= 2))
    })
}

/// The office that a text is, or whose election it speaks of. The chambers of a parliament may vote together.
pub(crate) fn office(text: &str) -> Option<String> {
    let is_bare = Word::Office.is(text) && !has(text, "chamber");
    let elected = |clause: &str| {
        let office = OFFICES.into_iter().find(|office| is_named(clause, office))?;
        Some(if is_named(clause, "deputy") { format!("deputy {office}") } else { office.to_owned() })
    };
    let mut clauses = text.split(['.', ';', ',']).filter(|clause| is_bare || is_named(clause, "election"));
    clauses.find_map(elected).or_else(|| is_bare.then(|| norm(text)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_its_own_number_is_that_of_a_constituency() {
        for title in [
            "okrug5",
            "Electoral district no. 5",
            "№5 сайлау округі, №101 сайлау учаскесі",
            "Выборы 10 мая по округу № 5",
        ] {
            assert_eq!(numbered(title, "constituency"), Some(5), "{title}");
        }
        for title in ["Округ Медеуский, школа 5", "Округ Медеуский школа 5", "Участок 5 округ Медеуский"]
        {
            assert_eq!(numbered(title, "constituency"), None, "{title}");
        }
    }

    #[test]
    fn an_office_is_the_same_in_every_language() {
        for name in
            ["Выборы председателя", "Төраға сайлауы", "chair_ballots", "Election of the chair. Secretary: Ann Ash"]
        {
            assert_eq!(office(name), office("Chair"), "{name}");
        }
        assert_ne!(office("Vice chair"), office("Chair"));
        for name in ["President Street", "Председатель: Ким", "Senate"] {
            assert_eq!(office(name), None, "{name}");
        }
    }
}
