//! Says which vote a title, or the name of a file, a folder or a sheet, speaks of.

use saylau_columns::words::{Word, is_way, norm};
use saylau_statement::{Role, says_total};

use super::{
    consists_of, has, has_digit, header_role, is_all, is_named, match_key, padded, whole_number, words_of_name,
};
use crate::words::{has_any, is_any, is_named_any};

/// The ending of an ordinal number has fewer letters, as in `2nd` and `2-ші`.
const ENDING_LETTERS: usize = 3;

/// The offices that `words.txt` knows in every language and case.
const OFFICES: [&str; 4] = ["president", "treasurer", "secretary", "chairperson"];

/// These words without the ending of a last number, and whether there is one.
pub(super) fn without_ending<'w>(words: &'w [&'w str]) -> (&'w [&'w str], bool) {
    match words {
        [rest @ .., ending] if rest.last().is_some_and(|last| has_digit(last)) && is_ending(ending) => (rest, true),
        _ => (words, false),
    }
}

fn is_ending(word: &str) -> bool {
    word.chars().count() < ENDING_LETTERS && !has_digit(word)
}

/// The number of the constituency or the question, by this `meaning`, that a text names. One elsewhere in it may be
/// that of a station or a day.
pub fn number_of(text: &str, meaning: &str) -> Option<u64> {
    let has_station = is_named(text, "station");
    let clauses = text.split(|sign| has_station && [',', ';', '(', '-', '–', '—'].contains(&sign));
    clauses.flat_map(numbered_parts).filter(|clause| !is_named(clause, "station")).find_map(|words| {
        let words: Vec<&str> = words.split(' ').filter(|word| !is_all(word, "serial")).collect();
        // The last word of a phrase, such as `electoral district`.
        let ends_phrase = |at: &usize| {
            let before = words[..*at].last().copied().unwrap_or_default();
            has(words[*at], meaning) || (!has(before, meaning) && has(&[before, words[*at]].join(" "), meaning))
        };
        let at = (0..words.len()).rfind(ends_phrase)?;
        let is_day = words.get(at + 2).is_some_and(|word| is_all(word, "month"));
        let after = words.get(at + 1).filter(|_| !is_day).and_then(|number| number.parse().ok());
        // In Kazakh the number comes first.
        let before: Vec<&str> = words[..at].iter().copied().filter(|word| !has(word, "election")).collect();
        after.or_else(|| if let ([number], _) = without_ending(&before) { number.parse().ok() } else { None })
    })
}

/// The words of a clause. If it names a station and every part has a number, as in `Ward 1 station 7`, those of each part.
fn numbered_parts(clause: &str) -> Vec<String> {
    let all = words_of_name(clause);
    let words: Vec<&str> = all.split(' ').filter(|word| !is_all(word, "serial") && *word != "№").collect();
    let [leads, ends] = [words.first(), words.last()].map(|word| word.is_some_and(|word| has_digit(word)));
    if leads == ends || !is_named(clause, "station") {
        return vec![all];
    }
    let parts = words.chunk_by(|one, next| !has_digit(if leads { next } else { one })).map(|part| part.join(" "));
    let parts: Vec<String> = parts.collect();
    // A serial number or a day would shift the numbers to the wrong words.
    let is_known = |part: &String| is_named_any(part, &["station", "constituency", "round"]);
    if parts.iter().all(is_known) { parts } else { vec![all] }
}

/// The number of a constituency, if a name has nothing else: `Constituency No. 1` is the `1` of another table.
pub fn bare_constituency(name: &str) -> &str {
    let number = name.trim_matches(|sign: char| !sign.is_ascii_digit());
    if number.is_empty() || number == name || number.contains(|sign: char| !sign.is_ascii_digit()) {
        return name;
    }
    let words = name.replacen(number, " ", 1).replace(['№', '#'], "");
    let is_bare = consists_of(&words, "constituency", &["serial", "election"]) || Word::Constituency.is(&words);
    if is_bare { number } else { name }
}

/// The key by which a table of voters or candidates is matched with the places of the count.
pub(crate) fn area_key(name: &str) -> String {
    // A constituency that has a file to itself is called like it.
    let is_extension = |end: &str| ["csv", "tsv", "txt", "xls", "xlsx", "ods"].contains(&end);
    match_key(bare_constituency(
        name.rsplit_once('.').filter(|(_, end)| is_extension(end)).map_or(name, |(own, _)| own),
    ))
}

/// The number of the constituency that each of these `labels` names, if they name several.
pub fn constituency_numbers<'l>(labels: impl IntoIterator<Item = &'l str>) -> Option<Vec<u64>> {
    let numbers: Vec<u64> = labels.into_iter().map(|label| number_of(label, "constituency")).collect::<Option<_>>()?;
    numbers.iter().any(|number| *number != numbers[0]).then_some(numbers)
}

/// Whether a heading names a station, an area or a way of voting. `Akmola Region` is no person here.
pub fn names_place(heading: &str) -> bool {
    is_way(heading)
        || has(heading, "way")
        || Word::Poll.is_in(heading)
        || is_named(heading, "station")
        || header_role(&heading.to_lowercase()).is_some_and(Role::is_place)
}

/// Whether a header says that its column has the titles of motions, and is not itself one.
pub fn heads_motions(header: &str) -> bool {
    consists_of(header, "agenda", &["of-agenda"])
}

/// Whether a title is worded as a motion, and so is that of no place: `Approve the accounts`, `О ремонте крыши`.
pub fn sounds_like_motion(title: &str) -> bool {
    has(title, "moved") || title.split_once(' ').is_some_and(|(first, _)| ["О", "Об"].contains(&first))
}

/// Whether a name is like `Postal`, `Proxies` or `Box 2`.
pub fn is_way_of_voting(name: &str) -> bool {
    (names_place(name) || has(name, "proxy")) && !may_name_vote(name)
}

/// Whether a name says only that votes came from outside the room: `Postal`, `Votes by proxy`.
pub fn is_remote_voting(name: &str) -> bool {
    ["way", "proxy"].iter().any(|way| consists_of(name, way, &["of-lines"]))
}

/// Whether a heading names a place, or some of its ballots: `Bundle 2`, `Papers 21-40`.
pub fn names_part(heading: &str) -> bool {
    let is_range = |word: &str| {
        word.split_once(['-', '–']).is_some_and(|(from, to)| whole_number(from).and(whole_number(to)).is_some())
    };
    names_place(heading) || is_named(heading, "bundle") || (has(heading, "papers") && heading.split(' ').any(is_range))
}

/// Whether a heading has a word for a part of a society or of its premises: `Branch`, `Building 2`.
pub fn names_unit(heading: &str) -> bool {
    has(heading, "subdivision")
}

/// Whether a header is just such a word.
pub fn heads_units(header: &str) -> bool {
    consists_of(header, "subdivision", &["serial"])
}

/// Whether a heading has a word for an office, a round, a motion or a constituency.
pub fn may_name_vote(heading: &str) -> bool {
    Word::Office.is_in(heading) || is_named_any(heading, &["round", "motion", "constituency"])
}

/// A name without its words for the stage of a count, and whether these call it final or preliminary.
pub fn without_stage(name: &str) -> (String, Option<bool>) {
    let mut rest = padded(&words_of_name(name));
    let mut is_final = None;
    // A preliminary result may have the word for a result, which is that for a final one.
    for (stage, is_late) in [(Word::Late, true), (Word::Early, false)] {
        let words: Vec<&str> = rest.split(' ').collect();
        let phrases = [1, 2].into_iter().flat_map(|length| words.windows(length)).map(|words| words.join(" "));
        for phrase in phrases.filter(|phrase| stage.has(phrase)).collect::<Vec<_>>() {
            (rest, is_final) = (rest.replace(&padded(&phrase), " "), Some(is_late));
        }
    }
    (rest.split_whitespace().filter(|word| !Word::Stage.has(word)).collect::<Vec<_>>().join(" "), is_final)
}

/// The office that a text is, or whose election it speaks of. The chambers of a parliament may vote together.
pub fn office(text: &str) -> Option<String> {
    let text = text.split_once([':', '(']).filter(|(_, rest)| has(rest, "seats")).map_or(text, |(own, _)| own.trim());
    let words = words_of_name(text);
    let words: Vec<&str> = words.split(' ').filter(|word| !is_all(word, "before-office")).collect();
    // `1. Chair`, `For Chair:`.
    let is_number = |(number, _): &(&str, &str)| number.parse::<u8>().is_ok();
    let text = text.split_once(['.', ')']).filter(is_number).map_or(text, |(_, rest)| rest.trim());
    let text = text.split_once(' ').filter(|(first, _)| is_all(first, "before-office")).map_or(text, |(_, rest)| rest);
    let is_bare = Word::Office.is(text) && !has(text, "chamber");
    let (is_deputy, is_election) = (|word: &str| has(word, "deputy"), |word: &&str| has(word, "election"));
    let elected = |at: usize| {
        let office = OFFICES.into_iter().find(|office| has(words[at], office))?;
        let (before, of) = match words[..at].split_last() {
            Some((last, before)) if is_deputy(last) => (before, "deputy "),
            _ => (&words[..at], ""),
        };
        (is_bare || before.last().into_iter().chain(words.get(at + 1)).any(is_election))
            .then(|| format!("{of}{office}"))
    };
    (0..words.len()).find_map(elected).or_else(|| is_bare.then(|| norm(text)))
}

/// Whether a text has a word for an office, in any form.
pub fn has_office(text: &str) -> bool {
    Word::Office.is_in(text) || OFFICES.iter().any(|office| has(text, office))
}

/// Whether a sheet still has a name such as `Sheet2`.
pub fn is_unnamed(sheet: &str) -> bool {
    is_all(sheet.trim_end_matches(char::is_numeric).trim_end(), "page")
}

/// Whether a sheet is named as one box or way of voting, which any place may have: `Mobile box`, `Postal`.
pub fn names_box(sheet: &str) -> bool {
    !has_digit(sheet) && (is_way(sheet) || has_any(sheet, &["way", "remote", "in-person"]))
}

/// Whether tables are named like `In person` and `Postal`. Beside any other name, `Proxies` may be a motion.
pub fn are_in_person_and_remote(names: &[String]) -> bool {
    let others: Vec<&String> = names.iter().filter(|name| !is_remote_voting(name)).collect();
    names.len() > 1 && matches!(others[..], [only] if has(only, "in-person") || is_all(only, "room"))
}

/// Whether a header says only how votes were cast: `Hall`, `Postal`, `Proxy vote`.
pub fn heads_way(header: &str) -> bool {
    is_any(header, &["manner", "room"]) || is_remote_voting(header)
}

/// Whether columns with these titles hold one vote if no voter fills two: one is a way of voting, or all are numbered
/// boxes or bundles.
pub fn are_parts_of_vote(titles: &[String]) -> bool {
    titles.iter().any(|title| heads_way(title) && !is_all(title, "room"))
        || titles.iter().all(|title| has_digit(title) && (is_named_any(title, &["station", "bundle"])))
}

/// The one body that a label names, as a meaning in `words.txt`: the parliament, a maslikhat, or the level of one.
pub fn elected_body(label: &str) -> Option<&'static str> {
    let words: Vec<&str> = label.split([' ', '_', '-']).collect();
    let has_level = |level: &&str| words.windows(2).any(|pair| has(pair[0], level) && has(pair[1], "maslikhat"));
    match (has(label, "parliament"), has(label, "maslikhat")) {
        (true, false) => Some("parliament"),
        (false, true) => Some(["regional", "municipal"].into_iter().find(has_level).unwrap_or("maslikhat")),
        _ => None,
    }
}

/// Whether a header ends in a legend that makes 0 a yes and 1 a no.
pub fn reverses_codes(header: &str) -> bool {
    let word = |word: &str| match word {
        "0" | "1" => Some((true, word == "1")),
        _ => super::answer(word).map(|is_yes| (false, is_yes)),
    };
    let legend: Vec<_> = header.split(|sign: char| !sign.is_alphanumeric()).filter_map(word).collect();
    let is_reversed = |pair: &&[(bool, bool)]| pair[0].0 != pair[1].0 && pair[0].1 != pair[1].1;
    legend.rchunks_exact(2).take(2).filter(is_reversed).count() == 2
}

/// Whether a header says that its column has the votes of each row, and names nobody: `Total`, `Count`, `Result`.
pub fn heads_votes(header: &str) -> bool {
    says_total(header) || header_role(header) == Some(Role::Votes) || is_all(header, "result")
}

/// Whether a header says only that voters rejected what stands under it: `Struck out`, `Голосовал против`.
pub fn heads_rejection(header: &str) -> bool {
    ["opposes", "struck"]
        .iter()
        .any(|meaning| super::consists_of(header, meaning, &["of-lines", "elects", "own-name", "out"]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_its_own_number_is_that_of_a_constituency() {
        for title in [
            "okrug5",
            "Constituency 5 Station 1",
            "Участок 101 округ № 5",
            "№5 сайлау округі №101 сайлау учаскесі",
            "Electoral district no. 5",
            "№5 сайлау округі, №101 сайлау учаскесі",
            "Выборы 10 мая по округу № 5",
        ] {
            assert_eq!(number_of(title, "constituency"), Some(5), "{title}");
        }
        for title in [
            "Округ Медеуский, школа 5",
            "Округ Медеуский школа 5",
            "01 Constituency 5 station 101 results",
            "Участок 5 округ Медеуский",
            "Медеуский округ уч. № 101",
        ] {
            assert_eq!(number_of(title, "constituency"), None, "{title}");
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
        for name in [
            "President Street",
            "Председатель: Ким",
            "Сайлау комиссиясының төрағасы",
            "Ballots counted by the secretary",
            "Senate",
        ] {
            assert_eq!(office(name), None, "{name}");
        }
    }
}
