//! Recognises the words in headers and cells, using the phrases in `words.txt`.

pub mod address;
pub mod choices;
pub mod distinct;
pub mod figures;
pub mod forms;
pub mod near;
pub mod neighbours;
pub mod notes;
pub mod rounds;
pub mod tallies;
pub mod times;
pub mod titles;
pub mod votes;
pub mod wording;

pub use self::distinct::are_distinct;
pub use self::distinct::count_distinct;
pub use self::distinct::pairs;
pub use self::figures::sum;

use std::collections::BTreeSet;
use std::sync::LazyLock;

use rustc_hash::FxHashMap;
use saylau_columns::cell::{self, Written, has_only_digits};
use saylau_columns::headers::{self, Says};
use saylau_columns::words::{self, Word, norm};
use saylau_cvr::ballot::is_write_in;
use saylau_sheets::alike::fold;
use saylau_statement::Role;
use saylau_tally::count::Account;

pub use self::wording::{file_name, joined, quoted_names, range, sanitized, truncated};

/// A line of `words.txt`: a meaning and its phrases.
pub struct Line {
    meaning: &'static str,
    phrases: Vec<&'static str>,
    /// Each phrase, normalised and padded with spaces for whole-word search.
    sought: Vec<String>,
}

static LINES: LazyLock<Vec<Line>> = LazyLock::new(|| {
    let lines = include_str!("words.txt").lines().filter(|line| !line.starts_with('#'));
    let lines = lines.filter_map(|line| line.split_once(" = "));
    let shared = |name: &str| {
        let own = lines.clone().find(|(meaning, phrases)| *meaning == name && !phrases.contains('@'));
        own.map_or_else(|| headers::keywords(name), |(_, phrases)| phrases)
    };
    let line = |(meaning, phrases): (&'static str, &'static str)| {
        let sought = |phrase: &str| format!(" {}{}", norm(phrase), if phrase.ends_with('*') { "" } else { " " });
        let phrases = phrases.split(", ").map(|phrase| phrase.strip_prefix('@').map_or(phrase, shared));
        let phrases: Vec<&str> = phrases.flat_map(|phrases| phrases.split(", ")).collect();
        Line { meaning, sought: phrases.iter().copied().map(sought).collect(), phrases }
    };
    lines.clone().map(line).collect()
});

/// The lines of `words.txt` that list phrases under `meaning`.
pub(crate) fn lines_of(meaning: &str) -> impl Iterator<Item = &'static Line> {
    static BY_MEANING: LazyLock<FxHashMap<&str, Vec<&Line>>> = LazyLock::new(|| {
        let mut all: FxHashMap<&str, Vec<&Line>> = FxHashMap::default();
        LINES.iter().for_each(|line| all.entry(line.meaning).or_default().push(line));
        all
    });
    BY_MEANING.get(meaning).into_iter().flatten().copied()
}

/// Normalises `text` and pads it with spaces, like the phrases that are sought in it.
pub fn padded(text: &str) -> String {
    [" ", &norm(text), " "].concat()
}

/// A surname without the initials beside it, which may spell an abbreviation: `Петров П.П.` numbers no rows.
fn without_initials(text: &str) -> String {
    let is_initial = |part: &str| part.chars().count() == 1 && part.starts_with(char::is_uppercase);
    let are_initials = |word: &&str| word.contains('.') && word.split_terminator('.').all(is_initial);
    let others: Vec<&str> = text.split(' ').filter(|word| !are_initials(word)).collect();
    let is_surname = matches!(others[..], [only] if only.starts_with(char::is_uppercase) && only.chars().count() > 1);
    if is_surname { others.concat() } else { text.to_owned() }
}

/// The column roles, as named in `words.txt`, that have a phrase in the header `text`, in the order of that file.
fn meanings(text: &str) -> impl Iterator<Item = &'static str> {
    let said = padded(&without_initials(text));
    let of_headers = LINES.iter().take_while(|line| line.meaning != "chosen");
    of_headers.filter(move |line| line.sought.iter().any(|phrase| said.contains(phrase))).map(|line| line.meaning)
}

/// Whether `text` contains one of the phrases listed under `meaning` in `words.txt`.
pub fn has(text: &str, meaning: &str) -> bool {
    let said = padded(text);
    lines_of(meaning).flat_map(|line| &line.sought).any(|phrase| said.contains(phrase))
}

/// Whether `text` equals one of the phrases listed under `meaning` in `words.txt`, ignoring only case.
pub fn is(text: &str, meaning: &str) -> bool {
    let lower = text.to_lowercase();
    lines_of(meaning).any(|line| line.phrases.contains(&lower.as_str()))
}

/// Whether `text` equals one of the phrases listed under `meaning` in `words.txt`, ignoring case and punctuation.
pub fn is_all(text: &str, meaning: &str) -> bool {
    phrase_index(text, meaning).is_some()
}

/// Whether `text` has a word listed under `meaning`, and none but those and the ones listed under `beside`.
pub fn consists_of(text: &str, meaning: &str, beside: &[&str]) -> bool {
    let is_known = |word: &str| beside.iter().chain([&meaning]).any(|meaning| is_all(word, meaning));
    has(text, meaning) && norm(text).split(' ').filter(|word| word.contains(char::is_alphanumeric)).all(is_known)
}

/// The 0-based index of the phrase that `text` equals among those listed under `meaning`, such as a month's number.
pub fn phrase_index(text: &str, meaning: &str) -> Option<usize> {
    let said = padded(text);
    let is_it = |phrase: &String| said == *phrase || (!phrase.ends_with(' ') && said.starts_with(phrase));
    lines_of(meaning).find_map(|line| line.sought.iter().position(is_it))
}

/// Whether `text` begins with a phrase listed under `meaning` that is cut short, as in `Inv. ballots` and `Недейств-х`.
pub fn abbreviates(text: &str, meaning: &str) -> bool {
    let contracted =
        || text.split_once('-').filter(|(_, ending)| !ending.is_ascii() && ending.starts_with(char::is_lowercase));
    let short = text
        .split_once('.')
        .or_else(contracted)
        .map(|(short, _)| short.to_lowercase())
        .filter(|short| short.chars().count() > 2);
    short.is_some_and(|short| lines_of(meaning).flat_map(|line| &line.phrases).any(|phrase| phrase.starts_with(&short)))
}

/// The phrase listed under `meaning` that `text` is with some words cut short, as in `Пр. всех`. One letter is an initial.
pub fn in_full(text: &str, meaning: &str) -> Option<&'static str> {
    let lower = text.contains(['.', '/']).then(|| text.to_lowercase())?;
    let words = || lower.split(['.', '/', ' ']).filter(|word| !word.is_empty());
    let begins = |(short, full): (&str, &str)| short.chars().count() > 1 && full.starts_with(short);
    let fits =
        |phrase: &&str| words().count() == phrase.split(' ').count() && words().zip(phrase.split(' ')).all(begins);
    lines_of(meaning).flat_map(|line| &line.phrases).map(|phrase| phrase.trim_end_matches('*')).find(fits)
}

/// Whether a cell says "the same as above".
pub fn is_ditto(cell: &str) -> bool {
    is(cell.trim_matches(['-', '–', '—', ' ']), "ditto")
}

/// The texts that come more than once.
pub fn repeated<'t>(texts: impl Iterator<Item = &'t str>) -> BTreeSet<&'t str> {
    let mut seen = BTreeSet::new();
    texts.filter(|text| !seen.insert(*text)).collect()
}

/// The role that the words of a header give its column, in a table of any shape.
pub fn header_role(header: &str) -> Option<Role> {
    Some(match headers::read(header)? {
        Says::Station => Role::Station,
        Says::Region => Role::Region,
        Says::Constituency => Role::Constituency,
        Says::Place => Role::Place,
        Says::Ballot => Role::Ballot,
        Says::Contest => Role::Contest,
        Says::Choice => Role::Choice,
        Says::Party => Role::Party,
        Says::Votes | Says::VotesInOneWay => Role::Votes,
        Says::Account(Account::Present) if has(header, "onlookers") && !has(header, "voters") => Role::Beside,
        Says::Account(account) => Role::Account(account),
        Says::Part(account) => Role::Part(account),
        Says::AgainstAll | Says::Yes | Says::No => Role::Option,
        Says::RowNumber | Says::Code => Role::RowNumber,
        Says::Day => Role::Time,
        Says::Beside => Role::Beside,
        Says::Ballots => Role::Unknown,
    })
}

/// The role that a header suggests for a column of ballots.
pub fn suggested_role(header: &str) -> Option<Role> {
    let named = |meaning: &str| {
        Some(match meaning {
            "rank" => Role::Rank,
            "number" => Role::Ballot,
            "row-number" => Role::RowNumber,
            "paper" => Role::Contest,
            "status" => Role::Status,
            "aside" => Role::Beside,
            "round" | "station" | "party" | "choice" | "constituency" | "region" => Role::from_option(meaning)?,
            _ => return None,
        })
    };
    // One stray cell gives a workbook thousands of columns without a header.
    if header.is_empty() {
        return None;
    }
    if is_flag(header) || is_all(header, "demographic") {
        return Some(Role::Beside);
    }
    let ours = meanings(header).find_map(named);
    // Ballots have no figures, and a way of voting only describes them.
    let of_tables = || match header_role(header)? {
        Role::Time => Some(Role::Beside),
        Role::Votes => (headers::read(header) == Some(Says::VotesInOneWay)).then_some(Role::Beside),
        Role::Account(_) | Role::Part(_) | Role::Option | Role::Unknown => None,
        role => Some(role),
    };
    // `District no.` is a place.
    ours.filter(|hint| *hint != Role::RowNumber).or_else(of_tables).or(ours)
}

/// Whether a label is written as a name is, and no vocabulary knows it as anything else.
pub fn is_unknown_name(label: &str) -> bool {
    label.starts_with(char::is_uppercase)
        && header_role(label).is_none()
        && suggested_role(label).is_none()
        && words::is_name(label)
        && !Word::Notes.heads(label)
        && words::account(label).is_none()
        && !choices::may_be_line(label)
}

/// Whether a header such as `is_test` or `present` names a flag that says if the row counts. Such a column holds no
/// votes.
pub fn is_flag(header: &str) -> bool {
    let words = norm(header);
    let words = words.split(' ').filter(|word| !is(word, "of-a-flag")).collect::<Vec<_>>().join(" ");
    is_any(&words, &["void", "flag"])
}

/// A key for comparing names or places that ignores case, spaces, Unicode form, look-alike letters and leading zeros.
pub fn match_key(name: &str) -> String {
    if name.is_ascii() { fold(whole(name)) } else { fold(&words::key(name)) + &serial_letters(name) }
}

/// A place without what the eye passes over.
pub fn place_key(place: &str) -> String {
    fold(place) + &serial_letters(place)
}

/// Kazakh classes and houses are lettered А, Ә, Б, В, Г, Ғ, so `5Ә` follows `5А` and is no spelling of it. A letter with a
/// full stop is an initial.
fn serial_letters(name: &str) -> String {
    if !name.contains(['Ә', 'ә', 'Ғ', 'ғ']) || !has_digit(name) || name.contains('.') {
        return String::new();
    }
    name.to_lowercase().split(|sign: char| !sign.is_alphabetic()).filter(|word| matches!(*word, "ә" | "ғ")).collect()
}

/// Strips the `.0` that some programs append to a whole number.
pub fn whole(cell: &str) -> &str {
    cell.strip_suffix(".0").filter(|number| has_only_digits(number)).unwrap_or(cell)
}

/// Parses a boolean as databases write it: `t`, `true`, `y` or `1`, and their opposites.
pub fn parse_boolean(cell: &str) -> Option<bool> {
    match whole(cell).to_lowercase().as_str() {
        "t" | "true" | "истина" | "ақиқат" | "y" | "1" => Some(true),
        "f" | "false" | "ложь" | "жалған" | "n" | "0" => Some(false),
        _ => None,
    }
}

/// Whether `header` names a count of votes or ballots, so that a row stands for more than one ballot.
pub fn counts(header: &str) -> bool {
    let says = headers::read(header);
    matches!(says, Some(Says::Votes | Says::VotesInOneWay | Says::Account(_) | Says::Part(_) | Says::Ballots))
        || Word::Weight.heads(header)
        || words::ends_in_votes(header)
}

/// Whether `header` is a word for a ballot without a vote.
pub fn heads_blank(header: &str) -> bool {
    header.contains(char::is_alphabetic) && Spoilt::from_cell(header) == Some(Spoilt::Blank)
}

/// Whether `header` may stand above the names of voters.
pub fn heads_voters(header: &str) -> bool {
    has_any(header, &["voter", "attendee", "person"])
}

/// Whether `header` names the weight of a voter.
pub fn heads_weight(header: &str) -> bool {
    has(header, "weight") || Word::Weight.heads(header)
}

/// The ways in which a ballot can count for nobody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Spoilt {
    Blank,
    Invalid,
    Overvoted,
}

impl Spoilt {
    /// Recognises an empty cell, or one of the usual words for a blank, invalid or overvoted ballot.
    pub fn from_cell(cell: &str) -> Option<Self> {
        if cell.is_empty() || is(cell, "blank") || is_all(cell, "abstains") {
            return Some(Self::Blank);
        }
        // A surname may begin like a word for a spoilt ballot.
        let capitals = || cell.split_whitespace().filter(|word| word.starts_with(char::is_uppercase)).count();
        let is_name = || words::account(cell).is_none() && capitals() == cell.split_whitespace().count();
        // A title may contain such a word too: `Into the Void`.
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
            // A number or a symbol may stand for a candidate.
            (_, Some(_)) if cell.contains(char::is_alphabetic) => Some(Self::Blank),
            // The grounds for rejecting a ballot, which totals list too. A single such word may be a name.
            (None, None) if cell.contains(' ') && capitals() < 2 && !is_write_in(cell) => {
                (words::account(cell) == Some(words::Account::Invalid)).then_some(Self::Invalid)
            }
            _ => None,
        }
    }

    /// The key for this kind of ballot in `[source.marks]`.
    pub fn key(self) -> &'static str {
        match self {
            Self::Blank => "blank",
            Self::Invalid => "invalid",
            Self::Overvoted => "overvoted",
        }
    }
}

/// Parses a cell in a candidate's column as marked or unmarked; `None` if it is neither.
pub fn is_marked(cell: &str) -> Option<bool> {
    if cell.is_empty() || is(cell, "unmarked") { Some(false) } else { is(cell, "marked").then_some(true) }
}

/// Whether a cell is a missing-value code of survey software, such as `-99`.
pub fn is_unanswered(cell: &str) -> bool {
    matches!(cell.strip_suffix(".0").unwrap_or(cell), "-9" | "-66" | "-77" | "-88" | "-98" | "-99" | "-999" | "-9999")
}

/// Parses a cell as yes (`true`) or no (`false`); `None` if it is neither.
pub fn answer(cell: &str) -> Option<bool> {
    match choices::role(cell) {
        Some("yes") => Some(true),
        Some("no") => Some(false),
        _ => Word::Refusal.is(cell).then_some(false),
    }
}

/// A choice however it is spelt, and in whatever language it says yes or no.
pub fn choice_key(name: &str) -> String {
    answer(name).map_or_else(|| match_key(name), |is_yes| is_yes.to_string())
}

/// The words of the name of a file or a sheet, where `round2` is two.
pub fn words_of_name(name: &str) -> String {
    let letters: Vec<char> = norm(name).chars().collect();
    let runs = letters.chunk_by(|one, next| one.is_numeric() == next.is_numeric()).map(String::from_iter);
    runs.collect::<Vec<_>>().join(" ").split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Whether the name of a file or a sheet has a phrase listed under `meaning`, even right before its number.
pub fn is_named(name: &str, meaning: &str) -> bool {
    has(&words_of_name(name), meaning)
}

/// Whether a cell is an e-mail address.
pub fn is_address(cell: &str) -> bool {
    cell.split_once('@').is_some_and(|(_, host)| host.contains('.') && !host.contains(' '))
}

pub fn has_digit(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_digit())
}

/// Parses a whole number, allowing spaces or commas as thousands separators.
pub fn whole_number(text: &str) -> Option<u64> {
    if let (Written::Grouped(','), number) = cell::read(text) {
        return number;
    }
    whole(&text.replace(char::is_whitespace, "")).parse().ok().filter(|_| !text.starts_with('+'))
}

/// Whether the `text` [`has`] any of these `meanings`.
pub fn has_any(text: &str, meanings: &[&str]) -> bool {
    meanings.iter().any(|meaning| has(text, meaning))
}

/// Whether the whole `text` has one of these `meanings`.
pub fn is_any(text: &str, meanings: &[&str]) -> bool {
    meanings.iter().any(|meaning| is_all(text, meaning))
}

/// Whether the `text` [`is_named`] by any of these `meanings`.
pub fn is_named_any(text: &str, meanings: &[&str]) -> bool {
    meanings.iter().any(|meaning| is_named(text, meaning))
}
#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_reference_is_to_some_words() {
        for line in LINES.iter() {
            assert!(!line.phrases.contains(&""), "{}", line.meaning);
        }
    }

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
            assert_eq!(suggested_role(header), Some(hint), "{header}");
        }
    }

    #[test]
    fn a_phrase_for_a_spoilt_ballot_is_told_from_a_name() {
        for cell in ["Недействительный Бюллетень", "признан недействительным", "SPOILT BALLOT", "Жарамсыз бюллетень"]
        {
            assert_eq!(Spoilt::from_cell(cell), Some(Spoilt::Invalid), "{cell}");
        }
        for cell in ["Пустовалов И.", "Anna Blank", "Против всех", "7", "Свободные избиратели", "Into the Void"]
        {
            assert_eq!(Spoilt::from_cell(cell), None, "{cell}");
        }
    }
}
