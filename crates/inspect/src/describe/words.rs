//! What headers and cells of ballot files say. A known header fixes the role of its column.

use std::sync::LazyLock;

use crate::Role;
use saylau_columns::headers::{self, Says};
use saylau_columns::words::{self, Word, norm};
use saylau_sheets::alike::fold;
use saylau_tally::count::Account;

/// A line of `words.txt`.
struct Line {
    meaning: &'static str,
    phrases: Vec<&'static str>,
    /// Each phrase as it is looked for in a text that has a space at both ends.
    sought: Vec<String>,
}

static LINES: LazyLock<Vec<Line>> = LazyLock::new(|| {
    let lines = include_str!("words.txt").lines().filter(|line| !line.starts_with('#'));
    let line = |(meaning, phrases): (&'static str, &'static str)| {
        let sought = |phrase: &str| format!(" {}{}", norm(phrase), if phrase.ends_with('*') { "" } else { " " });
        Line { meaning, phrases: phrases.split(", ").collect(), sought: phrases.split(", ").map(sought).collect() }
    };
    lines.filter_map(|line| line.split_once(" = ")).map(line).collect()
});

/// The meanings of the first lines, those of roles, that have a phrase of this header, in their order.
fn meanings(text: &str) -> impl Iterator<Item = &'static str> {
    let said = format!(" {} ", norm(text));
    let of_headers = LINES.iter().take_while(|line| line.meaning != "chosen");
    of_headers.filter(move |line| line.sought.iter().any(|phrase| said.contains(phrase))).map(|line| line.meaning)
}

/// Whether a phrase of this meaning stands in a text.
pub(crate) fn has(text: &str, meaning: &str) -> bool {
    let said = format!(" {} ", norm(text));
    LINES
        .iter()
        .filter(|line| line.meaning == meaning)
        .flat_map(|line| &line.sought)
        .any(|phrase| said.contains(phrase))
}

/// Whether the whole text is one.
pub(crate) fn is(text: &str, meaning: &str) -> bool {
    let lower = text.to_lowercase();
    LINES.iter().any(|line| line.meaning == meaning && line.phrases.contains(&lower.as_str()))
}

/// Whether a phrase of this meaning is all of a text, whatever its punctuation.
pub(crate) fn is_all(text: &str, meaning: &str) -> bool {
    place_of(text, meaning).is_some()
}

/// The place of that phrase in its line, 0 for the first.
pub(crate) fn place_of(text: &str, meaning: &str) -> Option<usize> {
    let said = format!(" {} ", norm(text));
    let is_it = |phrase: &String| said == *phrase || (!phrase.ends_with(' ') && said.starts_with(phrase));
    LINES.iter().filter(|line| line.meaning == meaning).find_map(|line| line.sought.iter().position(is_it))
}

impl Role {
    /// What the header of a column of ballots says it is for.
    pub(crate) fn of_header(header: &str) -> Option<Self> {
        let named = |meaning: &str| {
            Some(match meaning {
                "rank" => Self::Rank,
                "number" => Self::Ballot,
                "row-number" => Self::RowNumber,
                "paper" => Self::Contest,
                "status" => Self::Status,
                "aside" => Self::Beside,
                "round" | "station" | "party" | "choice" | "constituency" | "region" => crate::told::role(meaning)?,
                _ => return None,
            })
        };
        if is_flag(header) {
            return Some(Self::Beside);
        }
        let ours = meanings(header).find_map(named);
        let of_tables = || {
            Some(match headers::read(header)? {
                Says::Station => Self::Station,
                Says::Region => Self::Region,
                Says::Constituency => Self::Constituency,
                Says::Place => Self::Place,
                Says::Ballot => Self::Ballot,
                Says::Contest => Self::Contest,
                Says::Choice => Self::Choice,
                Says::Party => Self::Party,
                Says::RowNumber | Says::Code => Self::RowNumber,
                Says::Day | Says::Beside | Says::VotesInOneWay => Self::Beside,
                _ => return None,
            })
        };
        // `District no.` is a place.
        ours.filter(|hint| *hint != Self::RowNumber).or_else(of_tables).or(ours)
    }
}

/// Whether yes or no under a header says if the row counts: `is_test`, `present`. Such a column holds no votes.
pub(crate) fn is_flag(header: &str) -> bool {
    let words = norm(header);
    let words = words.split(' ').filter(|word| !is(word, "of-a-flag")).collect::<Vec<_>>().join(" ");
    is_all(&words, "void") || is_all(&words, "flag")
}

/// What is left of a name or a place where case, spaces, Unicode form, look-alike letters and leading zeros do not matter.
pub(crate) fn likeness(name: &str) -> String {
    if name.is_ascii() { fold(whole(name)) } else { fold(&words::key(name)) }
}

/// A cell without the `.0` that some programs write behind a whole number.
pub(crate) fn whole(cell: &str) -> &str {
    cell.strip_suffix(".0").filter(|number| number.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or(cell)
}

/// What a cell says that a database wrote for true or false.
pub(crate) fn truth(cell: &str) -> Option<bool> {
    match whole(cell).to_ascii_lowercase().as_str() {
        "t" | "true" | "y" | "1" => Some(true),
        "f" | "false" | "n" | "0" => Some(false),
        _ => None,
    }
}

/// Whether numbers under this header count something, so that a row is more than one ballot.
pub(crate) fn counts(header: &str) -> bool {
    let says = headers::read(header);
    matches!(says, Some(Says::Votes | Says::VotesInOneWay | Says::Account(_) | Says::Part(_) | Says::Ballots))
        || Word::Weight.heads(header)
        || words::ends_in_votes(header)
}

/// A ballot that chooses nobody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Spoilt {
    Blank,
    Invalid,
    Overvoted,
}

impl Spoilt {
    /// What a cell says, where it is one of the usual words for that.
    pub(crate) fn of(cell: &str) -> Option<Self> {
        if cell.is_empty() || is(cell, "blank") || is_all(cell, "abstains") {
            return Some(Self::Blank);
        }
        // A surname may begin like a word for ballots without a choice.
        let capitals = || cell.split_whitespace().filter(|word| word.starts_with(char::is_uppercase)).count();
        let is_name = || words::account(cell).is_none() && capitals() == cell.split_whitespace().count();
        // So may any word of a title: `Into the Void`.
        if cell.is_ascii()
            && cell.contains(char::is_lowercase)
            && capitals() > 1
            && words::account(cell).is_none()
            && !has(cell, "of-ballots")
            && saylau_cvr::words::mark(cell).is_none()
        {
            return None;
        }
        let of_protocols = match headers::read(cell) {
            Some(Says::Account(account) | Says::Part(account)) if !is_name() && !Word::Refusal.is(cell) => {
                Some(account)
            }
            _ => None,
        };
        match (of_protocols, saylau_cvr::words::mark(cell)) {
            (Some(Account::Overvoted), _) | (_, Some("overvoted")) => Some(Self::Overvoted),
            (Some(Account::Invalid), _) | (_, Some("invalid")) => Some(Self::Invalid),
            _ if has(cell, "spoilt") => Some(Self::Invalid),
            (Some(Account::Blank), _) => Some(Self::Blank),
            // A number or a sign may be a candidate's.
            (_, Some(_)) if cell.contains(char::is_alphabetic) => Some(Self::Blank),
            _ => None,
        }
    }

    /// Its key in `[source.marks]`.
    pub(crate) fn key(self) -> &'static str {
        match self {
            Self::Blank => "blank",
            Self::Invalid => "invalid",
            Self::Overvoted => "overvoted",
        }
    }
}

/// Whether a cell in the column of a candidate is a mark; nothing where it is something else.
pub(crate) fn is_marked(cell: &str) -> Option<bool> {
    if cell.is_empty() || is(cell, "unmarked") { Some(false) } else { is(cell, "marked").then_some(true) }
}

/// Whether a cell is a code that programs for surveys write for a question without an answer.
pub(crate) fn is_unanswered(cell: &str) -> bool {
    matches!(cell.strip_suffix(".0").unwrap_or(cell), "-9" | "-66" | "-77" | "-88" | "-98" | "-99" | "-999" | "-9999")
}

/// Whether a cell answers yes; nothing where it is no answer.
pub(crate) fn answer(cell: &str) -> Option<bool> {
    match crate::draft::options::role(cell) {
        Some("yes") => Some(true),
        Some("no") => Some(false),
        _ => Word::Refusal.is(cell).then_some(false),
    }
}

/// Whether a cell names the second round; nothing where it names neither.
pub(crate) fn is_second(cell: &str) -> Option<bool> {
    match (has(cell, "first"), has(cell, "second")) {
        (true, false) => Some(false),
        (false, true) => Some(true),
        _ => None,
    }
}

/// Whether a cell is an e-mail address.
pub(crate) fn is_address(cell: &str) -> bool {
    cell.split_once('@').is_some_and(|(_, host)| host.contains('.') && !host.contains(' '))
}

pub(crate) fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_header_is_known_by_its_most_telling_word() {
        for (header, hint) in [
            ("№ бюллетеня", Role::Ballot),
            ("Вид бюллетеня", Role::Contest),
            ("Кандидат по округу", Role::Choice),
            ("Партия кандидата", Role::Party),
            ("Сайлау учаскесі", Role::Station),
            ("District no.", Role::Place),
            ("Vote method", Role::Beside),
        ] {
            assert_eq!(Role::of_header(header), Some(hint), "{header}");
        }
    }

    #[test]
    fn a_phrase_for_a_spoilt_ballot_is_told_from_a_name() {
        for cell in ["Недействительный Бюллетень", "признан недействительным", "SPOILT BALLOT", "Жарамсыз бюллетень"]
        {
            assert_eq!(Spoilt::of(cell), Some(Spoilt::Invalid), "{cell}");
        }
        for cell in ["Пустовалов И.", "Anna Blank", "Против всех", "7", "Свободные избиратели", "Into the Void"]
        {
            assert_eq!(Spoilt::of(cell), None, "{cell}");
        }
    }
}
