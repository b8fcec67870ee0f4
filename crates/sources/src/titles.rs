//! Parses the title of a contest from the lines above its table.

/// Words that indicate the number of seats.
const SEAT_WORDS: [&str; 22] = [
    "vote",
    "votes",
    "choose",
    "elect",
    "elected",
    "seat",
    "seats",
    "sitz",
    "sitze",
    "siège",
    "sièges",
    "мандат",
    "мандата",
    "мандатов",
    "орын",
    "escaño",
    "escaños",
    "seggio",
    "seggi",
    "zetel",
    "zetels",
    "mandate",
];

/// Words that indicate the number of stations that have reported.
const REPORTING_WORDS: [&str; 16] = [
    "precinct",
    "precincts",
    "station",
    "stations",
    "reporting",
    "reported",
    "counted",
    "участок",
    "участка",
    "участков",
    "обработано",
    "учтено",
    "подсчитано",
    "учаске",
    "учаскенің",
    "саналды",
];

const NUMBER_WORDS: [&str; 9] = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Filler words that may accompany the words above.
const FILLER_WORDS: [&str; 15] =
    ["for", "up", "to", "of", "out", "no", "not", "more", "than", "be", "any", "polling", "places", "fully", "из"];

/// Returns the title of a contest after reading `line`, given the title `above` it.
///
/// A line such as `Vote for 2` is appended to the title, and a line about reporting stations is ignored. Any other line
/// replaces the title.
pub fn titled(above: &str, line: &str) -> String {
    let line = line.trim();
    let lower = line.to_lowercase();
    let words: Vec<&str> = lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit()) || NUMBER_WORDS.contains(&word);
    let numbers = words.iter().filter(|word| is_number(word)).count();
    let consists_of = |keywords: &[&str]| {
        words.iter().any(|word| keywords.contains(word))
            && words.iter().all(|word| is_number(word) || keywords.contains(word) || FILLER_WORDS.contains(word))
    };
    if above.is_empty() {
        line.to_owned()
    } else if numbers == 1 && consists_of(&SEAT_WORDS) {
        format!("{above} ({})", line.trim_matches(['(', ')']))
    } else if (numbers > 1 || line.contains('%')) && consists_of(&REPORTING_WORDS) {
        above.to_owned()
    } else {
        line.to_owned()
    }
}

/// Parses the number of votes per voter from a title such as `Council (Vote for 3)`.
pub fn votes_in(title: &str) -> Option<u64> {
    let title = title.to_lowercase();
    let rest = ["vote for ", "up to "].iter().find_map(|prefix| Some(&title[title.find(prefix)? + prefix.len()..]))?;
    let mut words = rest.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).take(4);
    words.find_map(|word| {
        word.parse()
            .ok()
            .or_else(|| (1..).zip(NUMBER_WORDS).find(|(_, other)| *other == word).map(|(number, _)| number))
    })
}

/// The exclusive upper bound on the number of seats, which prevents a year from being read as one.
const SEAT_LIMIT: u64 = 1000;

/// Parses the number of seats from a title such as `Ward 3 (1 seat)` or `Council (vote for 2)`.
pub fn seats_in(title: &str) -> Option<u64> {
    parse_seat_count(title).or_else(|| votes_in(title)).filter(|seats| (1..SEAT_LIMIT).contains(seats))
}

/// Parses the number before a word for seats, at the end of the title or in parentheses. The numbers in
/// `District 4 Seat 2` and `Ward 3 Seat` are not seat counts.
fn parse_seat_count(title: &str) -> Option<u64> {
    const WORDS: [&str; 11] =
        ["seats", "sitz", "sitze", "sitzen", "siège", "sièges", "mandate", "мандат", "мандата", "мандатов", "орын"];
    let title = title.to_lowercase();
    let inside = title.rsplit_once('(').and_then(|(_, inside)| inside.split_once(')')).map(|(inside, _)| inside);
    let words: Vec<&str> = inside.unwrap_or(&title).split_whitespace().collect();
    let [.., number, word] = words[..] else { return None };
    let number = number.parse().ok()?;
    (WORDS.contains(&word) || (word == "seat" && number == 1 && inside.is_some())).then_some(number)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_votes_per_voter() {
        assert_eq!(votes_in("Council (Vote for 3)"), Some(3));
        assert_eq!(votes_in("COUNCIL VOTE FOR UP TO TWO"), Some(2));
        assert_eq!(votes_in("Council"), None);
    }

    #[test]
    fn combines_title_lines() {
        for (lines, title) in [
            (&["General Election", "MAYOR", "Vote For 1"][..], "MAYOR (Vote For 1)"),
            (&["Ward 2", "(Vote for not more than two)"], "Ward 2 (Vote for not more than two)"),
            (&["Ward 1 (Vote for 2)", "12 of 12 Precincts Reporting"], "Ward 1 (Vote for 2)"),
            (&["Ward 1", "Precincts reporting: 100%", "2 seats"], "Ward 1 (2 seats)"),
            (&["Округ № 4", "2 мандата", "Обработано участков: 7 из 7"], "Округ № 4 (2 мандата)"),
            (&["Mayor", "Precinct 5"], "Precinct 5"),
            (&["Council", "Ward 2"], "Ward 2"),
            (&["Vote for 1"], "Vote for 1"),
        ] {
            assert_eq!(lines.iter().fold(String::new(), |above, line| titled(&above, line)), title);
        }
    }
}
