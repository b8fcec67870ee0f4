//! What a line of a ballot paper or of a protocol is, by its name.

use std::collections::BTreeMap;

use saylau_columns::headers::{self, Says};
use saylau_columns::words::{self, Word};
use saylau_cvr::ballot::is_write_in;
use saylau_cvr::words::is_abstention;
use saylau_statement::compile::visible;
use saylau_statement::{Meaning, Role, documented, says_total};
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::figures::is_nil;
use super::near::in_brackets;
use super::votes::names_place;
use super::{Spoilt, abbreviates, has, has_digit, header_role, is, is_all, is_marked, repeated};
use crate::words::{has_any, is_any, lines_of};

/// Whether the name of a choice means an abstention or a blank ballot.
pub fn abstains(name: &str) -> bool {
    headers::read(name) == Some(Says::Account(Account::Blank)) || is_all(name, "abstains")
}

/// Whether a cell says how a member voted, or that they were absent.
pub fn is_position(cell: &str) -> bool {
    super::answer(cell).is_some() || abstains(cell) || is_any(cell, &["agrees", "disagrees", "absent"])
}

/// Whether a cell of a roll call has one member's name, and nothing else.
pub fn is_one_name(cell: &str) -> bool {
    let says_else = is_nil(cell) || is_position(cell) || says_outcome(cell) || has(cell, "party");
    has_capitals(cell)
        && !(says_else || has_digit(cell) || cell.contains([':', ',', ';', '&', '/', '\n']))
        && !cell.split(' ').any(|word| is_all(word, "of-title"))
        && is_marked(cell).is_none()
        && Spoilt::from_cell(cell).is_none()
}

/// Whether a text says what became of a motion, or sums up its votes.
pub fn says_outcome(text: &str) -> bool {
    has(text, "outcome") || is_any(text, &["of-outcome", "summary"]) || says_total(text)
}

/// The name of the option for votes against a sole candidate.
pub const AGAINST_ALL: &str = "Against all";

/// Headers longer than this make poor identifiers.
const LONGEST_ID: usize = 40;
/// A cell with more bytes is no line of a protocol, and is not searched for its words.
const LONGEST_LINE: usize = 600;
/// A text with so many words is a sentence, and no name or note.
const SENTENCE_WORDS: usize = 4;

/// Returns `true` for a name such as "Others" or "Write-in", which stands for lists or candidates that are not named.
pub fn stands_for_others(name: &str) -> bool {
    Word::Rest.is(name) || role(name) == Some("write-in")
}

/// The special role that an option's name implies: `write-in`, `against-all`, `yes` or `no`.
pub fn role(name: &str) -> Option<&'static str> {
    // `Yes, I agree`, `No, thanks`, `Against the levy`.
    let begins = || {
        let (first, rest) = name.split_once(',').or(name.split_once(" the "))?;
        // `No` is also a header and a surname.
        let refuses = first.eq_ignore_ascii_case("no") && !is_written_as_name(rest.trim());
        headers::read(first).filter(|says| matches!(says, Says::Yes | Says::No)).or(refuses.then_some(Says::No))
    };
    // `Number of votes cast against`.
    let counts_answer = || {
        let said = (name.len() <= LONGEST_LINE).then(|| words::norm(name)).filter(|said| {
            said.contains(' ')
                && said.split(' ').any(|word| Word::Yes.has(word) || Word::No.has(word) || is(word, "favour"))
        })?;
        // `Не` alone is a no in Bulgarian, but `Не голосовали` counts those who did not vote.
        if is_all(name, "absent") {
            return None;
        }
        // `Votes in favour of NO`.
        if let Some((_, last)) =
            said.rsplit_once(" of ").filter(|(_, last)| ["yes", "no"].contains(last) && may_count_votes(name))
        {
            return Some(if last == "yes" { Says::Yes } else { Says::No });
        }
        let is_filler = |word: &&str| has(word, "of-lines") || Word::Number.has(word);
        let rest = said.split(' ').filter(|word| !is_filler(word)).collect::<Vec<_>>().join(" ");
        // `In` is a filler elsewhere, but belongs to `in favour`.
        let rest = if is(&rest, "favour") && said.contains(" in ") { format!("in {rest}") } else { rest };
        headers::read(&rest).filter(|says| matches!(says, Says::Yes | Says::No))
    };
    // `Votes for the question (“Yes”)`. A party may have such a name.
    let quoted = || {
        let (before, rest) = name.split_once(['«', '“', '"']).filter(|_| name.len() <= LONGEST_LINE)?;
        let (answer, after) = rest.split_once(['»', '”', '"'])?;
        let label = format!("{before} {after}");
        let is_line = words::speaks_of_votes(&label) && !has(&label, "party-list") && !after.contains(['«', '“', '"']);
        headers::read(answer.split(',').next()?).filter(|says| is_line && matches!(says, Says::Yes | Says::No))
    };
    match counts_answer().or_else(quoted).or_else(|| headers::read(name)).or_else(begins) {
        _ if is_write_in(name) => Some("write-in"),
        Some(Says::AgainstAll) => Some("against-all"),
        Some(Says::Yes) => Some("yes"),
        Some(Says::No) => Some("no"),
        _ => None,
    }
}

/// Whether these names answer a question.
pub fn has_yes<'n>(names: impl IntoIterator<Item = &'n str>) -> bool {
    names.into_iter().any(|name| role(name) == Some("yes"))
}

/// Whether a heading is generic, like `Choice`: it marks the choice column without naming a contest.
pub fn names_the_choice(heading: &str) -> bool {
    is(heading, "chosen") || is_all(heading, "the-choice")
}

/// Whether a name is short and plain enough for an identifier.
pub fn can_be_id(name: &str) -> bool {
    name.chars().count() <= LONGEST_ID
        && name == visible(name)
        && name.trim() == name
        && Id::new(name).is_ok()
        && Account::from_name(name).is_none()
}

/// Whether a header says that its column rules on the validity of ballots.
pub fn heads_status(header: &str) -> bool {
    super::consists_of(header, "status", &["negation", "of-ballots"]) || heads_invalid(header)
}

/// Above ticks, `Rejected` is no answer.
pub fn heads_invalid(header: &str) -> bool {
    is_all(header, "spoilt") || counts_invalid(header)
}

/// Whether a heading means invalid ballots, in any wording. A party name that merely contains such a word does not.
pub fn counts_invalid(heading: &str) -> bool {
    headers::read(heading) == Some(Says::Account(Account::Invalid))
        && !Word::Refusal.is(heading)
        && !Word::Share.is_in(heading)
        && !heading.contains('%')
        && is_mostly_known(heading)
}

/// Whether a heading counts voters by voting method, such as early voting. Their votes are already among the
/// candidates'. `Early` alone may be a surname, and does not match.
pub fn counts_voting_method(heading: &str) -> bool {
    let is_surname =
        heading.is_ascii() && heading.starts_with(char::is_uppercase) && heading.chars().all(char::is_alphabetic);
    let is_known = |word: &str| has_any(word, &["way", "of-lines"]);
    !is_surname && has(heading, "way") && words::norm(heading).split(' ').all(is_known)
}

/// Whether most words of a heading are protocol vocabulary. “Free Voters” fails this test: it is a party.
pub fn is_mostly_known(heading: &str) -> bool {
    let is_known = |word: &str| {
        has(word, "of-lines")
            || Word::Kind.has(word)
            || matches!(headers::read(word), Some(Says::Account(_) | Says::Part(_)))
    };
    let said = heading.to_lowercase();
    let all: Vec<&str> = said.split(|letter: char| !letter.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    2 * all.iter().filter(|word| is_known(word)).count() > all.len()
}

/// Whether a label is written as a person's name is: only a particle begins in lower case.
pub fn has_capitals(name: &str) -> bool {
    name.split(' ').filter(|word| word.chars().count() > "van".len()).all(|word| !word.starts_with(char::is_lowercase))
}

/// Whether a name has a given name or initials beside the surname.
pub fn is_full_name(name: &str) -> bool {
    name.split([' ', '.']).filter(|part| part.starts_with(char::is_uppercase)).count() > 1
}

/// Whether a text is written as a person's full name, and as nothing more.
pub fn is_personal_name(text: &str) -> bool {
    is_full_name(text) && has_capitals(text) && !has_digit(text) && !text.contains([':', '?'])
}

/// Whether at least half of these `cells` have a person's full name, and none stands twice.
pub fn are_people(cells: &[&str]) -> bool {
    let people = || cells.iter().copied().filter(|text| is_personal_name(text) && !names_place(text));
    2 * people().count() >= cells.len() && repeated(people()).is_empty()
}

pub fn is_sentence(text: &str) -> bool {
    let words = || text.split(' ');
    // A long name has more capitals.
    let is_name = |word: &&str| word.starts_with(char::is_uppercase) && word.contains(char::is_lowercase);
    words().count() >= SENTENCE_WORDS && words().filter(|word| !is_name(word)).count() >= SENTENCE_WORDS - 1
}

/// Whether a label says that it counts people or ballots, as `Number of pupils` does. A name would have
/// further capitals or quotation marks.
pub fn is_head_count(label: &str) -> bool {
    if label.len() > LONGEST_LINE
        || label.chars().skip(1).any(|sign| sign.is_uppercase() || sign.is_numeric() || "«\"“".contains(sign))
    {
        return false;
    }
    let Some(((first, _), (_, last))) = label.split_once(' ').zip(label.rsplit_once(' ')) else { return false };
    let says_number = is_all(first, "how-many")
        || is_all(last, "how-many")
        || label.to_lowercase().starts_with("number of ")
        || words::begins_total(label);
    // In English, `Paper ballots` need not count any.
    (says_number || (!label.is_ascii() && headers::read(label) == Some(Says::Ballots)))
        && !may_count_votes(label)
        && !words::names_choice(label)
        && role(label).is_none()
}

/// Whether a name seems to be an account of the protocol, or a subset of the votes such as "of which by post", rather
/// than a candidate.
pub fn is_account_name(name: &str) -> bool {
    let counts = matches!(headers::read(name), Some(Says::Account(_) | Says::Part(_) | Says::Ballots | Says::Beside));
    (counts && is_mostly_known(name) && !abstains(name) && !words::is_answer(name))
        || (Word::Remark.begins(name) && has(name, "of-which"))
        || counts_voting_method(&name.to_lowercase())
        || abbreviates(name, "spoilt")
        || is_head_count(name)
}

/// Whether a line of totals has a word that ballots have in place of a vote, and that no protocol has for more.
pub fn is_no_vote(name: &str) -> bool {
    (1..=LONGEST_LINE).contains(&name.len())
        && words::account(name).is_none()
        && (Spoilt::from_cell(name) == Some(Spoilt::Blank) || is_abstention(name))
        && role(name).is_none()
}

/// The account that a header or cell names. `known` is the reader's coarser classification; without one, the text may
/// be a candidate and the result is `None`.
pub fn account_named_by(text: &str, known: Option<words::Account>) -> Option<Account> {
    match (known?, header_role(text)) {
        // `Total votes rejected` merely starts like a header for ballots cast.
        (words::Account::Invalid, Some(Role::Account(Account::InBoxes))) => Some(Account::Invalid),
        (_, Some(Role::Account(account) | Role::Part(account))) => Some(account),
        (words::Account::Electors, _) => Some(Account::OnList),
        (words::Account::Ballots, _) => Some(Account::InBoxes),
        (words::Account::Invalid, _) => Some(Account::Invalid),
        (words::Account::Valid, _) => Some(Account::Valid),
        _ => None,
    }
}

/// Whether a label is written as a phrase, without the further capitals or quotation marks of a name. One that is all in
/// capitals shows nothing so, and has to have the words of a protocol.
fn is_phrase(label: &str) -> bool {
    let is_worded = || is_mostly_known(label) || has_any(label, &["how-many", "turnout"]);
    label.split_once(' ').is_some_and(|(_, rest)| {
        !rest.contains(['»', '"', '”'])
            && (!rest.contains(char::is_uppercase) || (!label.contains(char::is_lowercase) && is_worded()))
    })
}

/// Whether a label counts voters or ballots: it is a known word for them, or a sentence about them. A name has capitals
/// after its first word, or calls itself a party.
pub fn is_protocol_line(label: &str) -> bool {
    // A line in two languages has a capital for each.
    if let Some((one, other)) = label.split_once(" / ").filter(|_| label.len() <= LONGEST_LINE)
        && is_protocol_line(one)
        && is_protocol_line(other)
    {
        return true;
    }
    let counts = |account: Option<words::Account>| account.is_some_and(|account| account < words::Account::Total);
    let is_account = |text: &str| matches!(headers::read(text), Some(Says::Account(_) | Says::Part(_)));
    let label = label.trim_start_matches(|sign: char| !sign.is_alphabetic());
    let is_sentence = || {
        label.split_once(' ').is_some_and(|(first, _)| {
            let begins_so = counts(words::account(first))
                || is_mostly_known(label)
                || words::hints_at_account(label)
                || has(label, "how-many")
                || Word::Remark.begins(label);
            is_phrase(label)
                && (counts(words::header_account(label))
                    || (begins_so && is_account(label) && !words::names_choice(label) && !is_all(first, "association")))
        })
    };
    label.len() <= LONGEST_LINE && role(label).is_none() && (counts(words::account(label)) || is_sentence())
}

/// The name in a header such as `1. Ash` or `Ash (votes)`.
pub fn bare_name(header: &str) -> &str {
    let name = headers::ballot_number(&header.replace(['«', '"', '“'], ""))
        .and_then(|number| header.strip_prefix(number))
        .map_or(header, |rest| rest.trim_start_matches(['.', ')', '-', '–', '—', ':', ' ']));
    let name = name
        .split_once(' ')
        .filter(|(first, _)| Word::Yes.is(first) && Word::Joint.is(first))
        .map_or(name, |(_, name)| name);
    in_brackets(name)
        .or_else(|| name.rsplit_once(", "))
        .filter(|(_, unit)| words::header(unit) == Some(words::Header::Votes))
        .map_or(name, |(name, _)| name)
}

/// Whether a label only sounds like a line of a protocol. In a poll, `Postal voting` may be what is voted for.
pub fn sounds_like_line(label: &str) -> bool {
    let label = bare_name(label);
    label.len() <= LONGEST_LINE
        && is_phrase(label)
        && role(label).is_none()
        && words::account(label).is_none()
        && ((is_account_name(label) && !abbreviates(label, "spoilt")) || has(label, "turnout"))
}

/// Whether a label is a line of a protocol, or sounds like one.
pub fn may_be_line(label: &str) -> bool {
    is_protocol_line(label) || sounds_like_line(label)
}

/// Whether the figure beside a label is the number of a station, as in `Referendum station no.`.
pub fn heads_station(label: &str) -> bool {
    Word::Poll.heads(label)
        || (headers::read(label) == Some(Says::Station) && has(label, "row-number") && !is_protocol_line(label))
}

/// Whether a label such as `Total votes` may count the votes, and not their ballots.
pub fn may_count_votes(label: &str) -> bool {
    label.split(' ').any(|word| words::header(word) == Some(words::Header::Votes))
}

/// Whether a cell is like `Kim` or `Ann Ash`, and no mark or code.
pub fn is_written_as_name(cell: &str) -> bool {
    has_capitals(cell) && cell.starts_with(char::is_uppercase) && cell.contains(char::is_lowercase)
}

/// Whether a name is that of a numbered polling station.
pub fn names_station(name: &str) -> bool {
    has_digit(name) && has(name, "station")
}

/// Whether a word for spoilt ballots may be a candidate's name, as `Blank` and `Over` may.
pub fn may_be_surname(header: &str) -> bool {
    header.contains(char::is_uppercase) && has_capitals(header) && !has(header, "of-ballots") && !has(header, "spoilt")
}

/// Whether a label is written as a name, and is no documented header or word.
pub fn may_be_nominee(label: &str) -> bool {
    label.starts_with(char::is_uppercase)
        && may_be_surname(label)
        && documented(label).is_none()
        && Meaning::of_word(label).is_none()
}

/// The column with the names of the candidates or lists that column `numbers` numbers. Beside that of a list, a bare
/// `Name` is its leader's.
pub fn column_of_names<'h>(headers: impl Iterator<Item = &'h str> + Clone, numbers: usize) -> Option<usize> {
    let has_lists = |header| matches!(words::header(header), Some(words::Header::List | words::Header::Party));
    let are_lists = headers.clone().nth(numbers).is_some_and(has_lists);
    let mut others = headers.enumerate().filter(|(at, _)| *at != numbers);
    let lists = others.clone().find(|(_, header)| are_lists && has_lists(header));
    lists.or_else(|| others.find(|(_, header)| Word::Called.is(header))).map(|(at, _)| at)
}

/// The name of each code, if each has one of its own in all `pairs`.
pub fn one_name_each<'t>(pairs: impl Iterator<Item = (&'t str, &'t str)>) -> Option<BTreeMap<String, String>> {
    let mut names = BTreeMap::new();
    for (code, name) in pairs {
        (*names.entry(code).or_insert(name) == name && name.contains(char::is_alphabetic)).then_some(())?;
    }
    repeated(names.values().copied())
        .is_empty()
        .then(|| names.into_iter().map(|(code, name)| (code.to_owned(), name.to_owned())).collect())
}

/// Shorter words with the ending of a verb are mostly names: `Khaled`, `Морено`.
const VERB_LETTERS: usize = 7;

/// Whether a word ends as those do that say what became of ballots or voters: `Printed`, `Изготовлено`, `Келмегендер`.
pub fn is_verb_form(word: &str) -> bool {
    let lower = word.to_lowercase();
    let ends = |meaning| lines_of(meaning).flat_map(|line| &line.phrases).any(|ending| lower.ends_with(ending));
    word.chars().all(char::is_alphabetic)
        && word.chars().count() >= VERB_LETTERS
        && ends("verb-ending")
        && !ends("name-ending")
}
