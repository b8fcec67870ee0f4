//! The dictionary of headers and cell values. The words are in `words.txt`.

use std::ops::BitOr;
use std::sync::LazyLock;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use unicode_normalization::char::{decompose_compatible, is_combining_mark};

use super::role::Role;

pub use super::alike::are_alike;
pub use super::cells::{days, figure, number_format};

const WORDS: [&str; 2] = [include_str!("words.txt"), include_str!("side_words.txt")];

static DICTIONARY: LazyLock<Dictionary> = LazyLock::new(Dictionary::parse);

#[derive(Default)]
struct Dictionary {
    /// The meanings of each whole text, in the order of the lines.
    texts: FxHashMap<String, Vec<&'static str>>,
    rules: Vec<Rule>,
    /// Each word of a header that names a line of a protocol.
    terms: FxHashSet<String>,
}

/// A line of phrases. Each has a space before it, and one after it unless it may have any ending.
struct Rule {
    meaning: &'static str,
    role: Option<Role>,
    /// The [`word_starts`] of the first list of phrases. A text that has none of them cannot match.
    starts: u128,
    /// The text must contain a phrase of each list.
    required: Vec<Vec<String>>,
    excluded: Vec<String>,
}

impl Dictionary {
    fn parse() -> Self {
        let mut dictionary = Self::default();
        let phrases = |list: &str| -> Vec<String> {
            let phrase = |text: &str| match text.strip_suffix('*') {
                Some(stem) => [" ", &normalise(stem)].concat(),
                None => [" ", &normalise(text), " "].concat(),
            };
            list.split(", ").map(phrase).collect()
        };
        for line in WORDS.iter().flat_map(|words| words.lines()).filter(|line| !line.starts_with('#')) {
            let Some((meaning, rest)) = line.split_once(' ') else { continue };
            let (sign, list) = rest.split_at(2);
            let has_terms = Account::from_name(meaning).is_some() || ["filler", "joint"].contains(&meaning);
            if sign == "= " {
                for text in list.split(", ").map(normalise).filter(|text| !text.is_empty()) {
                    if has_terms {
                        dictionary.terms.extend(text.split(' ').map(str::to_owned));
                    }
                    dictionary.texts.entry(text).or_default().push(meaning);
                }
            } else {
                if has_terms {
                    dictionary.terms.extend(normalise(list).split(' ').map(str::to_owned));
                }
                let (required, excluded) = list
                    .split_once(" ! ")
                    .map_or((list, Vec::new()), |(required, excluded)| (required, phrases(excluded)));
                dictionary.rules.push(Rule::new(meaning, required.split(" & ").map(phrases).collect(), excluded));
            }
        }
        dictionary
    }

    /// Returns the first wanted rule that a normalised text matches.
    fn matching(&self, words: &str, is_wanted: impl Fn(&Rule) -> bool) -> Option<&Rule> {
        let padded = format!(" {words} ");
        let starts = word_starts(&padded).reduce(u128::bitor).unwrap_or(u128::MAX);
        self.rules.iter().find(|rule| rule.starts & starts != 0 && is_wanted(rule) && rule.matches(&padded))
    }

    fn meanings(&self, words: &str) -> &[&'static str] {
        self.texts.get(words).map_or(&[], Vec::as_slice)
    }

    fn role(&self, words: &str, prefix: &str) -> Option<Role> {
        self.meanings(words).iter().find_map(|meaning| Role::from_name(meaning.strip_prefix(prefix)?))
    }
}

/// Returns a bit for the first three bytes of each word of a padded text.
fn word_starts(padded: &str) -> impl Iterator<Item = u128> {
    let starts = padded.as_bytes().array_windows().filter(|[space, ..]: &&[u8; 4]| *space == b' ');
    starts.map(|bytes| 1 << (u32::from_be_bytes(*bytes).wrapping_mul(0x9e37_79b1) >> 25))
}

impl Rule {
    fn new(meaning: &'static str, required: Vec<Vec<String>>, excluded: Vec<String>) -> Self {
        let starts =
            required[0].iter().map(|phrase| word_starts(phrase).next().unwrap_or(u128::MAX)).fold(0, u128::bitor);
        Self { meaning, role: Role::from_name(meaning), starts, required, excluded }
    }

    /// `padded` is a normalised text between two spaces.
    fn matches(&self, padded: &str) -> bool {
        let contains = |phrases: &Vec<String>| phrases.iter().any(|phrase| padded.contains(phrase.as_str()));
        self.required.iter().all(contains) && !contains(&self.excluded)
    }
}

/// Like [`char::is_alphanumeric`], but fast for Cyrillic letters, Hangul and Chinese characters.
fn is_letter(letter: char) -> bool {
    matches!(letter, 'Ѐ'..='ҁ' | 'Ҋ'..='ӿ' | '\u{1100}'..='\u{11ff}' | '\u{4e00}'..='\u{9fff}')
        || letter.is_alphanumeric()
}

/// Returns the words of `text` in lower case, without accents and with one space between them. `camelCase` is split.
pub fn normalise(text: &str) -> String {
    // Most of the dictionary is normalised already.
    let is_normal = |letter| matches!(letter, 'a'..='z' | '0'..='9' | 'а'..='и' | 'к'..='я');
    if text.split(' ').all(|word| !word.is_empty() && word.chars().all(is_normal)) {
        return text.to_owned();
    }
    let (mut words, mut previous) = (String::with_capacity(text.len()), ' ');
    let mut push = |letter: char| {
        let is_in_word = is_letter(letter);
        let is_gap = !is_in_word || (letter.is_ascii_uppercase() && previous.is_ascii_lowercase());
        if is_gap && !words.is_empty() && !words.ends_with(' ') {
            words.push(' ');
        }
        match letter {
            'a'..='z' | '0'..='9' | 'а'..='я' => words.push(letter),
            _ if is_in_word => words.extend(letter.to_lowercase()),
            _ => {}
        }
        previous = letter;
    };
    for letter in text.chars() {
        // Most letters are their own decomposition, and the tables of Unicode are slow to search.
        if letter.is_ascii() || (matches!(letter, 'А'..='я') && !matches!(letter, 'Й' | 'й')) {
            push(letter);
        } else {
            decompose_compatible(letter, |part| {
                if !is_combining_mark(part) {
                    push(part);
                }
            });
        }
    }
    words.truncate(words.trim_end().len());
    words
}

/// Returns `true` if the whole `text` is listed under `meaning`, ignoring case, accents and punctuation.
pub fn is(text: &str, meaning: &str) -> bool {
    DICTIONARY.meanings(&normalise(text)).contains(&meaning)
}

/// Returns `true` if `text` is listed under `meaning`, or contains a phrase of it as whole words.
pub fn has(text: &str, meaning: &str) -> bool {
    has_any(text, &[meaning])
}

/// Like [`has`], for any of several meanings.
pub fn has_any(text: &str, meanings: &[&str]) -> bool {
    let words = normalise(text);
    DICTIONARY.meanings(&words).iter().any(|meaning| meanings.contains(meaning))
        || DICTIONARY.matching(&words, |rule| meanings.contains(&rule.meaning)).is_some()
}

/// The confidence of a header match, from highest to lowest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Match {
    /// It is documented.
    Documented,
    /// It is documented, and ends in `name`.
    Name,
    /// It is documented, and ends in `id`, `code` or `hash`.
    Code,
    /// The dictionary has all of it.
    Whole,
    /// It contains a word of the role among others.
    Part,
}

/// Returns the role that a header suggests, and the confidence.
pub(crate) fn match_header(header: &str) -> Option<(Role, Match)> {
    if header.is_empty() || is_share(header) {
        return None;
    }
    let (dictionary, words) = (&*DICTIONARY, normalise(header));
    let documented = || {
        let account = Account::from_name(&words.replace(' ', "_")).map(Role::Account);
        dictionary.role(&words, "header-").or(account).map(|role| (role, Match::Documented))
    };
    let with_ending = || {
        let (stem, ending) = words.rsplit_once(' ')?;
        let is_named = |role: &Role| {
            role.is_place() || matches!(role, Role::Ballot | Role::Voter | Role::Contest | Role::Choice | Role::Party)
        };
        match (dictionary.role(stem, "header-").filter(is_named)?, ending) {
            (role, "id" | "code" | "hash") => Some((role, Match::Code)),
            (Role::Ballot, "name") => Some((Role::Choice, Match::Part)),
            (role, "name") => Some((role, Match::Name)),
            _ => None,
        }
    };
    let whole = || {
        let essential = words.split(' ').filter(|word| !dictionary.meanings(word).contains(&"filler"));
        let texts = [words.clone(), essential.collect::<Vec<_>>().join(" ")];
        let role = |text: &String| dictionary.role(text, "").or_else(|| dictionary.role(text, "header-"));
        texts.iter().find_map(role).map(|role| (role, Match::Whole))
    };
    let part = || {
        let role = dictionary.matching(&words, |rule| rule.role.is_some())?.role?;
        let is_term = |word: &str| {
            let stems = word.char_indices().map(|(at, _)| &word[..at]).skip(5);
            figure(word).is_some() || stems.chain([word]).any(|stem| dictionary.terms.contains(stem))
        };
        // A sentence is not a party name, but `Free Voters` is.
        let (all, terms) = (words.split(' ').count(), words.split(' ').filter(|word| is_term(word)).count());
        let is_line = terms == all || (all > 4 && 2 * terms >= all);
        Some((role, if is_line && matches!(role, Role::Account(_)) { Match::Whole } else { Match::Part }))
    };
    // `Үміткер / Candidate` says the same in two languages.
    let bilingual = || {
        let (one, other) = header.split_once(" / ")?;
        let role = exact_role(one)?;
        (exact_role(other) == Some(role)).then_some((role, Match::Whole))
    };
    documented().or_else(with_ending).or_else(whole).or_else(bilingual).or_else(part)
}

/// Returns the role that a header suggests.
pub fn header_role(header: &str) -> Option<Role> {
    match_header(header).map(|(role, _)| role)
}

/// Returns `true` if one of `headers` is a documented header of the choice.
pub(crate) fn has_choice_header(headers: &[String]) -> bool {
    headers.iter().any(|header| match_header(header) == Some((Role::Choice, Match::Documented)))
}

/// Like [`header_role`], but only if the dictionary has the whole header.
pub(crate) fn exact_role(header: &str) -> Option<Role> {
    match_header(header).filter(|(_, how)| *how < Match::Part).map(|(role, _)| role)
}

/// Returns `true` if a header or label is that of a percentage.
pub(crate) fn is_share(header: &str) -> bool {
    header.contains('%') || (has(header, "share") && !has(header, "weight"))
}

/// Returns `true` if `name` is written like a person's, and its only word in the dictionary is one that people are also
/// called, as in `Toivo Tasa`.
pub(crate) fn is_personal_name(name: &str) -> bool {
    let is_known = |word: &str| {
        let words = normalise(word);
        !DICTIONARY.meanings(&words).is_empty() || DICTIONARY.matching(&words, |_| true).is_some()
    };
    let (listed, others): (Vec<&str>, Vec<&str>) = name.split(' ').partition(|word| has(word, "personal-name"));
    has(name, "personal-name")
        && listed.len() == 1
        && !others.is_empty()
        && others.iter().all(|word| word.starts_with(char::is_uppercase) && !word.contains('%') && !is_known(word))
}

/// Returns the role that a name has on a ballot paper: against all, write-in, yes, no, or a contender.
pub fn option_role(name: &str) -> OptionRole {
    // `Yes, I agree` is an answer too.
    let answer = name.split([',', '(']).next().unwrap_or(name);
    if has(name, "against-all") {
        OptionRole::AgainstAll
    } else if is(name, "write-in") {
        OptionRole::WriteIn
    } else if is(answer, "yes") {
        OptionRole::Yes
    } else if is(answer, "no") {
        OptionRole::No
    } else {
        OptionRole::Contender
    }
}

/// Returns `true` if a name is the answer yes or no.
pub(crate) fn is_answer(name: &str) -> bool {
    matches!(option_role(name), OptionRole::Yes | OptionRole::No)
}

/// Returns the kind of ballot if a choice is not a vote: invalid, blank or overvoted.
pub(crate) fn no_vote(choice: &str) -> Option<Account> {
    DICTIONARY.meanings(&normalise(choice)).iter().find_map(|meaning| match *meaning {
        "spoilt" => Some(Account::Invalid),
        "unmarked-ballot" | "abstention" => Some(Account::Blank),
        "overvote" => Some(Account::Overvoted),
        _ => None,
    })
}

/// Returns `true` if a label says that its row is a total, as `Total` and `Ward 5 total` do.
pub fn says_total(label: &str) -> bool {
    let words = normalise(label);
    let mut ends = words.split(' ').take(1).chain(words.rsplit(' ').take(1));
    DICTIONARY.meanings(&words).contains(&"total") || ends.any(|word| DICTIONARY.meanings(word).contains(&"total-word"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn word_starts_never_hide_a_matching_rule() {
        for rule in &DICTIONARY.rules {
            for phrase in &rule.required[0] {
                for padded in [format!(" x{phrase} "), format!("{phrase}ing x ")] {
                    assert_ne!(word_starts(&padded).fold(0, u128::bitor) & rule.starts, 0, "{padded}");
                }
            }
        }
    }
}
