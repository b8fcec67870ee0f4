//! Words that voting systems, and those who publish their files, write where no choice stands: in headers and in cells.

use std::collections::HashMap;
use std::sync::LazyLock;

use saylau_sheets::sheet::text;

/// What a cell says that names no choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoChoice {
    /// The ballot does not have the contest.
    NotThere,
    /// Nobody was chosen, or nobody may see who was.
    Undervote,
    /// Too many were.
    Overvote,
    /// The ballot is spoilt.
    Invalid,
}

/// What stands, as signs alone do, for what would tell how somebody voted.
const HIDDEN: [&str; 3] = ["redacted", "suppressed", "withheld"];

/// What a cell says where it names no choice.
pub(crate) fn no_choice(cell: &str) -> Option<NoChoice> {
    let cell = cell.trim();
    if cell.is_empty() {
        return Some(NoChoice::NotThere);
    }
    if is_hidden(cell) {
        return Some(NoChoice::Undervote);
    }
    match letters(cell).as_str() {
        "n/a" | "notapplicable" | "notonballot" => Some(NoChoice::NotThere),
        "overvote" | "overvoted" | "overvotes" => Some(NoChoice::Overvote),
        letters if list_words("invalid").any(|word| word == letters) => Some(NoChoice::Invalid),
        letters => list_words("undervote").any(|word| word == letters).then_some(NoChoice::Undervote),
    }
}

/// The mark, as `[source.marks]` has it, that a cell is where it names no choice.
pub fn mark(cell: &str) -> Option<&'static str> {
    no_choice(cell).map(|said| match said {
        NoChoice::Overvote => "overvoted",
        NoChoice::Invalid => "invalid",
        NoChoice::NotThere | NoChoice::Undervote => "blank",
    })
}

/// Whether a cell hides what would tell ballots apart.
pub fn is_hidden(cell: &str) -> bool {
    if cell.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }
    (each_letter(cell).next().is_none() && !cell.trim().is_empty()) || says_that_it_hides(cell)
}

/// Whether a cell says so in a word.
pub fn says_that_it_hides(cell: &str) -> bool {
    begins_with_any(cell, &HIDDEN)
}

/// Whether the number of a ballot says that the row is the sum of those above: `Total`, `Total : 60`.
pub(crate) fn is_total(number: &[u8]) -> bool {
    if number.first().is_some_and(u8::is_ascii_digit) || !begins_with_any(text(number), &["grand", "total"]) {
        return false;
    }
    let letters = letters(text(number));
    let rest = letters.strip_prefix("grand").unwrap_or(&letters).strip_prefix("total");
    rest.is_some_and(|rest| rest.trim_start_matches('s').bytes().all(|byte| byte.is_ascii_digit()))
}

/// How many ballots a cell says that its row holds together, as counties write it that hide ballots of small styles: `Redacted and Consolidated 10
/// Ballots`.
pub(crate) fn ballots_together(cell: &[u8]) -> Option<u64> {
    // Every cell of every ballot is asked this.
    if !cell.windows(7).any(|letters| letters.eq_ignore_ascii_case(b"ballots")) {
        return None;
    }
    let lower = text(cell).to_lowercase();
    let words: Vec<&str> = lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let number = words.windows(2).find_map(|pair| pair[0].parse().ok().filter(|_| pair[1] == "ballots"))?;
    (number > 1).then_some(number)
}

/// Whether a header is made of words about ballots alone, written together or apart: `Ballot Style`, `PrecinctID`. Contests have a word more: `County Clerk`.
pub(crate) fn is_of_ballots(header: &str) -> bool {
    let letters = letters(&header.replace('/', " "));
    !letters.is_empty() && made_of(&letters, &["record"])
}

fn made_of(letters: &str, sorts: &[&str]) -> bool {
    let mut words = sorts.iter().flat_map(|sort| list_words(sort));
    letters.is_empty() || words.any(|word| letters.strip_prefix(word).is_some_and(|rest| made_of(rest, sorts)))
}

/// Whether a whole header is one of a sort.
pub(crate) fn is_one_of(header: &str, sort: &str) -> bool {
    let header = header.trim().to_lowercase().replace([' ', '-'], "_");
    list_words(sort).any(|word| word == header)
}

/// Whether a header says that its column names or numbers something, so that nobody wants it added up.
pub fn names_a_thing(header: &str) -> bool {
    let plain = header.trim().to_lowercase().replace([' ', '-'], "_");
    plain.is_empty()
        || plain.ends_with("_id")
        || ["number", "station", "place", "ballot", "contest"].iter().any(|sort| is_one_of(header, sort))
}

/// Words of lists of ballots, by their sort; the file says what each is.
static LIST_WORDS: LazyLock<HashMap<&str, Vec<&str>>> = LazyLock::new(|| {
    let mut words: HashMap<&str, Vec<&str>> = HashMap::new();
    for (sort, line) in include_str!("list_words.txt").lines().filter_map(|line| line.split_once(" = ")) {
        words.entry(sort).or_default().extend(line.split_whitespace());
    }
    words
});

fn list_words(sort: &str) -> impl Iterator<Item = &'static str> {
    LIST_WORDS.get(sort).into_iter().flatten().copied()
}

/// Whether a header is made of words about ballots, voters and what stands beside a vote: `Voter Name`, `Email Address`. A column without a name has none.
pub fn is_beside(header: &str) -> bool {
    !header.is_empty() && made_of(&letters(&header.replace('/', " ")), &["record", "voter", "beside"])
}

/// Whether a header says what became of a ballot, so that marks below it stand where no candidate has one.
pub fn is_fate(header: &str) -> bool {
    is_beside(header) && list_words("fate").any(|word| letters(header).contains(word))
}

/// Whether a header is that of a voter, of what he is known by, or of the moment in which he voted.
pub(crate) fn is_about_a_voter(header: &str) -> bool {
    let letters = letters(header);
    is_beside(header) && list_words("voter").any(|word| letters.contains(word))
}

/// Whether a header is that of a column in which a form writes who filled it in, or when.
pub(crate) fn comes_of_a_form(header: &str) -> bool {
    let letters = letters(header);
    is_beside(header) && list_words("form").any(|word| letters.contains(word))
}

/// Whether a header says that its column has the choice of a ballot.
pub(crate) fn names_the_choice(header: &str) -> bool {
    let letters = letters(header);
    list_words("choice").any(|word| word == letters)
}

/// Whether a cell says that the numbers beside it are sums.
pub(crate) fn speaks_of_sums(cell: &str) -> bool {
    begins_with_any(cell, &["total", "sum", "итог", "всего", "барлығы", "жиыны"])
}

/// Whether a cell begins as those do by which a row is known to be a sum.
pub(crate) fn begins_as_a_sum(cell: &str) -> bool {
    speaks_of_sums(cell) || begins_with_any(cell, &["grand"])
}

/// Whether a header speaks of votes, so that numbers below it are some.
pub(crate) fn speaks_of_votes(header: &str) -> bool {
    let letters = letters(header);
    ["vote", "count", "total", "result", "голос", "дауыс", "итог"].iter().any(|word| letters.contains(word))
}

/// What stands in the column of a candidate where he is chosen, and where he is not.
const MARKED: &[&str] = &["1", "x", "х", "✓", "✔", "✔️", "☑", "☑️", "✅", "+", "v", "yes", "true", "да", "иә"];
const NOT_MARKED: &[&str] = &["", "0", "-", "–", "☐", "no", "false", "нет", "жоқ", "❌"];

/// Whether a candidate is chosen, by the cell in his column; nothing where it is no mark.
pub(crate) fn is_marked(cell: &str) -> Option<bool> {
    // Nearly all are one of these.
    match cell {
        "1" => return Some(true),
        "" | "0" => return Some(false),
        _ => {}
    }
    let cell = cell.to_lowercase();
    if MARKED.contains(&cell.as_str()) {
        return Some(true);
    }
    (NOT_MARKED.contains(&cell.as_str()) || says_that_it_hides(&cell)).then_some(false)
}

/// Whether a cell answers a question, as votes of a parliament do.
pub(crate) fn is_answer(cell: &str) -> bool {
    let letters = letters(cell);
    list_words("answer").any(|word| word == letters)
}

/// Whether a cell says that somebody did not choose.
#[doc(hidden)]
pub fn is_abstention(cell: &str) -> bool {
    let letters = letters(cell);
    list_words("abstention").any(|word| word == letters)
}

/// Whether these headers are those of a list of ballots without their votes, as voting systems write it beside them.
pub fn list_ballots_alone<'h>(headers: impl Iterator<Item = &'h str> + Clone) -> bool {
    let numbers = |header: &str| ["cvr", "castvoterecord"].iter().any(|name| letters(header).contains(name));
    headers.clone().any(numbers) && headers.filter(|header| !header.is_empty()).all(is_of_ballots)
}

/// The letters, digits and slashes of a text, in lower case.
fn letters(text: &str) -> String {
    each_letter(text).collect()
}

fn each_letter(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|c| c.is_alphanumeric() || *c == '/').flat_map(char::to_lowercase)
}

/// Whether the letters of a text begin with one of some words. Every ballot is asked, and its first letter nearly always settles it.
fn begins_with_any(text: &str, words: &[&str]) -> bool {
    let first = text.chars().next().filter(char::is_ascii_alphanumeric).map(|first| first.to_ascii_lowercase());
    words.iter().any(|word| first.is_none_or(|first| word.starts_with(first)) && letters(text).starts_with(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_names_no_choice_is_told_however_it_is_written() {
        for cell in ["overvote", "Over Vote", "OVER-VOTE", "Overvoted"] {
            assert_eq!(no_choice(cell), Some(NoChoice::Overvote), "{cell}");
        }
        for cell in ["undervote", "Under Vote", "skipped", "Blank", "No Selection", "*", "**", "Redacted"] {
            assert_eq!(no_choice(cell), Some(NoChoice::Undervote), "{cell}");
        }
        assert_eq!((no_choice(""), no_choice("N/A")), (Some(NoChoice::NotThere), Some(NoChoice::NotThere)));
        for cell in ["Ann Blank", "Na", "No", "None of the above", "Votes"] {
            assert_eq!(no_choice(cell), None, "{cell}");
        }
    }

    #[test]
    fn a_row_may_say_that_it_holds_several_ballots() {
        assert_eq!(ballots_together(b"Redacted and Consolidated 10 Ballots"), Some(10));
        for cell in ["Redacted", "10", "1 ballots", "Ballots 10", "Ballot 10"] {
            assert_eq!(ballots_together(cell.as_bytes()), None, "{cell}");
        }
    }

    #[test]
    fn a_sum_of_ballots_is_told_from_one() {
        assert!(["Total", "TOTALS", "Total : 60", "Grand total"].map(str::as_bytes).into_iter().all(is_total));
        assert!(!["", "1", "Total Recall", "T-1"].map(str::as_bytes).into_iter().any(is_total));
    }

    #[test]
    fn a_header_made_of_words_of_ballots_is_no_contest() {
        for header in ["Cast Vote Record", "BallotStyleID", "Remade", "Image File", "Precinct Portion", "Vote Center"] {
            assert!(is_of_ballots(header), "{header}");
        }
        for header in ["", "Mayor", "County Clerk", "Precinct Committee", "Ward 1", "Position 4", "Vote", "Yes", "No"] {
            assert!(!is_of_ballots(header), "{header}");
        }
    }
}
