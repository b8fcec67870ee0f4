//! The dictionary of headers and cell values. The words are in `words.txt`.

use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;

use super::index::{self, matching, meanings};
use super::role::Role;

pub use super::alike::are_alike;
pub use super::cells::{days, figure, number_format};
pub use super::keys::normalise;

/// Returns `true` if the whole `text` is listed under `meaning`, ignoring case, accents and punctuation.
pub fn is(text: &str, meaning: &str) -> bool {
    meanings(&normalise(text)).any(|own| own == meaning)
}

/// Returns `true` if `text` is listed under `meaning`, or contains a phrase of it as whole words.
pub fn has(text: &str, meaning: &str) -> bool {
    has_any(text, &[meaning])
}

/// Like [`has`], for any of several meanings.
pub fn has_any(text: &str, wanted: &[&str]) -> bool {
    let words = normalise(text);
    meanings(&words).any(|meaning| wanted.contains(&meaning))
        || matching(&words, |meaning| wanted.contains(&meaning)).is_some()
}

/// Returns the role that is a meaning of the whole normalised text, after `prefix`.
fn listed_role(words: &str, prefix: &str) -> Option<Role> {
    meanings(words).find_map(|meaning| Role::from_name(meaning.strip_prefix(prefix)?))
}

/// Returns `true` if a word occurs in a header that names a line of a protocol.
fn is_protocol_word(word: &str) -> bool {
    index::meanings_with_word(word)
        .any(|meaning| Account::from_name(meaning).is_some() || ["filler", "joint"].contains(&meaning))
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
    let words = normalise(header);
    let documented = || {
        let account = Account::from_name(&words.replace(' ', "_")).map(Role::Account);
        listed_role(&words, "header-").or(account).map(|role| (role, Match::Documented))
    };
    let with_ending = || {
        let (stem, ending) = words.rsplit_once(' ')?;
        let is_named = |role: &Role| {
            role.is_place() || matches!(role, Role::Ballot | Role::Voter | Role::Contest | Role::Choice | Role::Party)
        };
        match (listed_role(stem, "header-").filter(is_named)?, ending) {
            (role, "id" | "code" | "hash") => Some((role, Match::Code)),
            (Role::Ballot, "name") => Some((Role::Choice, Match::Part)),
            (role, "name") => Some((role, Match::Name)),
            _ => None,
        }
    };
    let whole = || {
        let essential = words.split(' ').filter(|word| meanings(word).all(|meaning| meaning != "filler"));
        let texts = [words.clone(), essential.collect::<Vec<_>>().join(" ")];
        let role = |text: &String| listed_role(text, "").or_else(|| listed_role(text, "header-"));
        texts.iter().find_map(role).map(|role| (role, Match::Whole))
    };
    let part = || {
        let role = Role::from_name(matching(&words, |meaning| Role::from_name(meaning).is_some())?)?;
        let is_term = |word: &str| {
            let stems = word.char_indices().map(|(at, _)| &word[..at]).skip(5);
            figure(word).is_some() || stems.chain([word]).any(is_protocol_word)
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
pub fn exact_role(header: &str) -> Option<Role> {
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
        meanings(&words).next().is_some() || matching(&words, |_| true).is_some()
    };
    let (listed, others): (Vec<&str>, Vec<&str>) = name.split(' ').partition(|word| has(word, "personal-name"));
    has(name, "personal-name")
        && listed.len() == 1
        && !others.is_empty()
        && others.iter().all(|word| word.starts_with(char::is_uppercase) && !word.contains('%') && !is_known(word))
}

/// Returns the role that a name has on a ballot paper: against all, write-in, yes, no, or a contender.
pub fn option_role(name: &str) -> OptionRole {
    // `Yes, I approve the budget` is yes too.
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

/// Returns `true` if a name is yes, no or against all, and says nothing else. `Yes, I agree` is plain, and
/// `Yes, with changes` is not.
pub fn is_plain_answer(name: &str) -> bool {
    let mut parts = name.split([',', '(', ')']).filter(|part| !part.trim().is_empty());
    let role = option_role(name);
    matches!(role, OptionRole::Yes | OptionRole::No | OptionRole::AgainstAll)
        && parts.all(|part| option_role(part) == role)
}

/// Returns the kind of ballot if a choice is not a vote: invalid, blank or overvoted.
pub fn no_vote(choice: &str) -> Option<Account> {
    meanings(&normalise(choice)).find_map(|meaning| match meaning {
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
    meanings(&words).any(|meaning| meaning == "total")
        || ends.any(|word| meanings(word).any(|meaning| meaning == "total-word"))
}
