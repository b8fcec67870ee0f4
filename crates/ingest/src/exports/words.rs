//! Classifies headers and cells by keyword: metadata columns, totals, marks, undervotes, overvotes and redactions.

use std::collections::HashMap;
use std::sync::LazyLock;

use saylau_sources::sheet::text;

/// The meaning of a contest cell that does not name a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoChoice {
    /// The contest is not on the ballot.
    NotOnBallot,
    /// No choice was marked, or the choice is redacted.
    Undervote,
    /// Too many choices were marked.
    Overvote,
    /// The ballot is spoilt.
    Invalid,
}

/// Words that, like a run of symbols, replace a value that would reveal how somebody voted.
const REDACTION_WORDS: [&str; 3] = ["redacted", "suppressed", "withheld"];

/// Classifies a cell that is empty, redacted or a keyword such as `overvote`; `None` if it names a choice.
pub(crate) fn no_choice(cell: &str) -> Option<NoChoice> {
    let cell = cell.trim();
    if cell.is_empty() {
        return Some(NoChoice::NotOnBallot);
    }
    if is_masked(cell) {
        return Some(NoChoice::Undervote);
    }
    match normalised(cell).as_str() {
        "n/a" | "notapplicable" | "notonballot" => Some(NoChoice::NotOnBallot),
        "overvote" | "overvoted" | "overvotes" => Some(NoChoice::Overvote),
        letters if list_words("invalid").contains(&letters) => Some(NoChoice::Invalid),
        letters => list_words("undervote").contains(&letters).then_some(NoChoice::Undervote),
    }
}

/// Whether `cell` is redacted: only symbols such as `***`, or a word such as `Redacted`.
pub(crate) fn is_masked(cell: &str) -> bool {
    if cell.starts_with(|c: char| c.is_ascii_digit()) {
        return false;
    }
    (normalised_chars(cell).next().is_none() && !cell.trim().is_empty()) || has_redaction_word(cell)
}

/// Whether `cell` starts with `redacted`, `suppressed` or `withheld`, ignoring case and punctuation.
pub(crate) fn has_redaction_word(cell: &str) -> bool {
    begins_with_any(cell, &REDACTION_WORDS)
}

/// Whether a ballot number cell labels a totals row, as `Total` or `Total : 60` does.
pub(crate) fn is_total(number: &[u8]) -> bool {
    if number.first().is_some_and(u8::is_ascii_digit) || !begins_with_any(text(number), &["grand", "total"]) {
        return false;
    }
    let letters = normalised(text(number));
    let rest = letters.strip_prefix("grand").unwrap_or(&letters).strip_prefix("total");
    rest.is_some_and(|rest| rest.trim_start_matches('s').bytes().all(|byte| byte.is_ascii_digit()))
}

/// Parses the number of ballots merged into one row from a cell such as `Redacted and Consolidated 10 Ballots`.
/// Counties merge ballots of rare styles to keep votes secret.
pub(crate) fn merged_ballot_count(cell: &[u8]) -> Option<u64> {
    // Fast path, as this runs for every origin cell of every ballot.
    if !cell.windows(7).any(|letters| letters.eq_ignore_ascii_case(b"ballots")) {
        return None;
    }
    let lower = text(cell).to_lowercase();
    let words: Vec<&str> = lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let number = words.windows(2).filter(|pair| pair[1] == "ballots").find_map(|pair| pair[0].parse().ok())?;
    (number > 1).then_some(number)
}

/// Whether `header` consists only of ballot metadata words, as `Ballot Style` and `PrecinctID` do. A contest such as
/// `County Clerk` has some other word.
pub(crate) fn is_ballot_metadata(header: &str) -> bool {
    let letters = normalised(&header.replace('/', " "));
    !letters.is_empty() && is_concatenation(&letters, &["record"])
}

/// Whether `letters` is a concatenation of words from the word lists named in `lists`.
fn is_concatenation(letters: &str, lists: &[&str]) -> bool {
    let mut words = lists.iter().flat_map(|list| list_words(list));
    letters.is_empty() || words.any(|word| letters.strip_prefix(word).is_some_and(|rest| is_concatenation(rest, lists)))
}

/// Whether the whole `header` is in the word list named `list`, ignoring case and reading spaces and hyphens as `_`.
pub(crate) fn is_in_word_list(header: &str, list: &str) -> bool {
    let header = header.trim().to_lowercase().replace([' ', '-'], "_");
    list_words(list).contains(&header.as_str())
}

/// Whether `header` is empty or names an identifier column (id, station, region, contest), which must not be summed.
pub(crate) fn is_identifier_header(header: &str) -> bool {
    let plain = header.trim().to_lowercase().replace([' ', '-'], "_");
    plain.is_empty()
        || plain.ends_with("_id")
        || ["number", "station", "place", "ballot", "contest"].iter().any(|list| is_in_word_list(header, list))
}

/// The word lists of `list_words.txt` by name; that file explains each list.
static LIST_WORDS: LazyLock<HashMap<&str, Vec<&str>>> = LazyLock::new(|| {
    let mut words: HashMap<&str, Vec<&str>> = HashMap::new();
    for (list, line) in include_str!("list_words.txt").lines().filter_map(|line| line.split_once(" = ")) {
        words.entry(list).or_default().extend(line.split_whitespace());
    }
    words
});

fn list_words(list: &str) -> &'static [&'static str] {
    LIST_WORDS.get(list).map_or_default(Vec::as_slice)
}

/// Whether the normalised `text` is in the word list named `list`.
fn is_listed(text: &str, list: &str) -> bool {
    list_words(list).contains(&normalised(text).as_str())
}

/// Whether `header` consists only of metadata words, and contains one from the word list named `list`.
fn is_metadata_about(header: &str, list: &str) -> bool {
    let letters = normalised(header);
    is_metadata_header(header) && list_words(list).iter().any(|word| letters.contains(word))
}

/// Whether `header` consists only of words for ballot or voter metadata, as `Voter Name` and `Email Address` do. An
/// empty header does not.
pub(crate) fn is_metadata_header(header: &str) -> bool {
    !header.is_empty()
        && is_concatenation(&normalised(&header.replace('/', " ")), &["record", "voter", "beside", "remarks"])
}

pub(crate) fn is_remarks_header(header: &str) -> bool {
    is_concatenation(&normalised(header), &["remarks"])
}

/// Whether `header` names a ballot status such as `Spoiled`, whose marks fall in rows where no candidate is marked.
pub(crate) fn is_status_header(header: &str) -> bool {
    is_metadata_about(header, "fate")
}

/// Whether `header` names a column that identifies the voter or ballot, or gives the time of voting.
pub(crate) fn is_voter_header(header: &str) -> bool {
    is_metadata_about(header, "voter")
}

/// Whether `header` names a column that online forms add, such as the respondent or a timestamp.
pub(crate) fn is_form_header(header: &str) -> bool {
    is_metadata_about(header, "form")
}

/// Whether `header` is a generic label for the voter's choice, such as `Choice`, `Vote` or `Candidate`.
pub(crate) fn is_choice_header(header: &str) -> bool {
    is_listed(header, "choice")
}

/// Whether `cell` starts with a word for "total" or "sum" in English, Russian or Kazakh.
pub(crate) fn starts_with_sum_word(cell: &str) -> bool {
    begins_with_any(cell, &["total", "sum", "итог", "всего", "барлығы", "жиыны"])
}

/// Whether `cell` consists only of words that label a total, as `Total ballots` does and `Total Energies` does not.
pub(crate) fn is_total_label(cell: &str) -> bool {
    let lower = cell.to_lowercase();
    let mut words = lower.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty());
    !lower.contains('@') && words.all(|word| list_words("total").contains(&word))
}

/// Whether `cell` starts like any label of a totals row, including `Grand total`.
pub(crate) fn may_label_total(cell: &str) -> bool {
    starts_with_sum_word(cell) || begins_with_any(cell, &["grand"])
}

/// Whether the first two bytes of `cell` already show that [`may_label_total`] is false.
#[inline]
pub(crate) fn rules_out_total(cell: &[u8]) -> bool {
    cell.first_chunk::<2>().is_some_and(|first| {
        first.iter().all(u8::is_ascii_alphanumeric)
            && ![*b"to", *b"su", *b"gr"].contains(&first.map(|letter| letter.to_ascii_lowercase()))
    })
}

/// Whether `header` contains a word such as "vote", "count" or "total", which suggests that its numbers are votes.
pub(crate) fn mentions_votes(header: &str) -> bool {
    let letters = normalised(header);
    ["vote", "count", "total", "result", "голос", "дауыс", "итог"].iter().any(|word| letters.contains(word))
}

/// The cell values, in lower case, that mean a candidate is marked.
const MARKED: &[&str] = &["1", "x", "х", "✓", "✔", "✔️", "☑", "☑️", "✅", "+", "v", "yes", "true", "да", "иә"];
/// The cell values, in lower case, that mean a candidate is not marked.
const NOT_MARKED: &[&str] = &["", "0", "-", "–", "☐", "no", "false", "нет", "жоқ", "❌"];

/// Parses a cell of a candidate's column as marked or unmarked; `None` if it is neither. Redacted means unmarked.
pub(crate) fn is_marked(cell: &str) -> Option<bool> {
    // Fast path for the most common values.
    match cell {
        "1" => return Some(true),
        "" | "0" => return Some(false),
        _ => {}
    }
    let cell = cell.to_lowercase();
    if MARKED.contains(&cell.as_str()) {
        return Some(true);
    }
    (NOT_MARKED.contains(&cell.as_str()) || has_redaction_word(&cell)).then_some(false)
}

/// Whether `cell` is an answer to a question or roll call, such as `Yes`, `Against` or `Abstain`.
pub(crate) fn is_answer(cell: &str) -> bool {
    is_listed(cell, "answer")
}

/// Whether `cell` records an abstention or absence, such as `Abstain` or `Not voting`.
pub(crate) fn is_abstention(cell: &str) -> bool {
    is_listed(cell, "abstention")
}

/// Normalises `text` to its letters, digits and slashes, in lower case.
fn normalised(text: &str) -> String {
    normalised_chars(text).collect()
}

fn normalised_chars(text: &str) -> impl Iterator<Item = char> {
    text.chars().filter(|c| c.is_alphanumeric() || *c == '/').flat_map(char::to_lowercase)
}

/// Whether the normalised `text` starts with one of `words`. This runs for every ballot, so the first character is
/// checked first, which nearly always settles it.
fn begins_with_any(text: &str, words: &[&str]) -> bool {
    // This runs for the voter of every row, and the first two letters rule out nearly all of them.
    let letter = |at: usize| text.as_bytes().get(at).copied().filter(u8::is_ascii_alphanumeric);
    let may_begin_with =
        |word: &[u8]| (0..2).map_while(letter).zip(word).all(|(letter, wanted)| letter.to_ascii_lowercase() == *wanted);
    let begins_with = |word: &str| {
        let mut letters = normalised_chars(text);
        word.chars().all(|letter| letters.next() == Some(letter))
    };
    words.iter().any(|word| may_begin_with(word.as_bytes()) && begins_with(word))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn classifies_non_choices_in_any_spelling() {
        for cell in ["overvote", "Over Vote", "OVER-VOTE", "Overvoted"] {
            assert_eq!(no_choice(cell), Some(NoChoice::Overvote), "{cell}");
        }
        for cell in ["undervote", "Under Vote", "skipped", "Blank", "No Selection", "*", "**", "Redacted"] {
            assert_eq!(no_choice(cell), Some(NoChoice::Undervote), "{cell}");
        }
        assert_eq!((no_choice(""), no_choice("N/A")), (Some(NoChoice::NotOnBallot), Some(NoChoice::NotOnBallot)));
        for cell in ["Ann Blank", "Na", "No", "None of the above", "Votes"] {
            assert_eq!(no_choice(cell), None, "{cell}");
        }
    }

    #[test]
    fn parses_merged_ballot_count() {
        assert_eq!(merged_ballot_count(b"Redacted and Consolidated 10 Ballots"), Some(10));
        for cell in ["Redacted", "10", "1 ballots", "Ballots 10", "Ballot 10"] {
            assert_eq!(merged_ballot_count(cell.as_bytes()), None, "{cell}");
        }
    }

    #[test]
    fn detects_totals_row() {
        assert!(["Total", "TOTALS", "Total : 60", "Grand total"].map(str::as_bytes).into_iter().all(is_total));
        assert!(!["", "1", "Total Recall", "T-1"].map(str::as_bytes).into_iter().any(is_total));
    }

    #[test]
    fn metadata_header_is_not_contest() {
        for header in ["Cast Vote Record", "BallotStyleID", "Remade", "Image File", "Precinct Portion", "Vote Center"] {
            assert!(is_ballot_metadata(header), "{header}");
        }
        for header in ["", "Mayor", "County Clerk", "Precinct Committee", "Ward 1", "Position 4", "Vote", "Yes", "No"] {
            assert!(!is_ballot_metadata(header), "{header}");
        }
    }
}
