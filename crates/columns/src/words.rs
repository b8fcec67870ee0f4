//! Looks up headers and cells in the multilingual vocabulary of `words.txt`. Most lookups match the whole text, because
//! a candidate's or party's name may contain an election term.

mod folding;
mod vocabulary;

use saylau_tally::count;

pub use self::folding::{key, norm};
use self::vocabulary::WORDS;
pub use self::vocabulary::Word;
use crate::cell::has_only_digits;
use crate::headers::{self, Says};

/// The role of a column according to its header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Header {
    /// A place, such as a polling station.
    Place,
    /// A contest: an office, a referendum question, a constituency.
    Contest,
    /// A candidate or other option that is voted for.
    Choice,
    /// A party.
    Party,
    /// A list of candidates.
    List,
    /// Numbers of votes.
    Votes,
    /// The number or identifier of a ballot or a row.
    Ballot,
}

/// A line of the ballot account: a figure of voters or ballots, as opposed to the votes for a choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Account {
    /// Registered voters.
    Electors,
    /// All ballots cast, or all who voted.
    Ballots,
    /// Invalid, spoilt or blank ballots.
    Invalid,
    /// Valid ballots.
    Valid,
    /// Some other subset of ballots or voters: unused, lost, in mobile boxes.
    Part,
    /// A total of the neighbouring figures.
    Total,
    /// Any other figure that is not a vote count, such as a share or a margin.
    Other,
}

/// The longest header in bytes, with room for the sentences of a protocol. Longer texts are skipped to save time.
pub(crate) const MAX_HEADER_BYTES: usize = 4096;

/// The longest word, in bytes, that may be a compound of two known words.
const MAX_COMPOUND_BYTES: usize = 128;

/// Normalises a text and drops generic words such as `name` or `number`: `Party name` becomes `party`.
pub fn bare(text: &str) -> String {
    WORDS.bare(&norm(text))
}

/// A cell with more bytes is a sentence, not the label of an account line.
const MAX_ACCOUNT_BYTES: usize = 120;

/// The line of the ballot account that a whole cell names, such as [`Account::Invalid`] for `spoilt`, `spoilt votes` or
/// `bulletins nuls`.
pub fn account(text: &str) -> Option<Account> {
    if text.is_empty() || text.len() > MAX_ACCOUNT_BYTES || has_only_digits(text) {
        return None;
    }
    // A star would vanish in normalisation, so it cannot be looked up.
    if text == "*" {
        return Some(Account::Invalid);
    }
    let said = norm(text);
    // In `總　計`, the space between the two characters is only padding.
    let joined = || if said.is_ascii() { None } else { account_of(&said.replace(' ', "")) };
    let in_two_languages = || {
        let (one, other) = text.split_once('/')?;
        account(one).filter(|said| account(other) == Some(*said))
    };
    account_of(&said)
        .or_else(joined)
        .or_else(in_two_languages)
        .or_else(|| joins_invalid(&said).then_some(Account::Invalid))
}

/// Whether a text names two kinds of invalid ballots, with at most a word between them: `blank or spoilt`.
fn joins_invalid(said: &str) -> bool {
    let is_invalid = |part: &str| account_of(part) == Some(Account::Invalid);
    said.split_once(' ').is_some_and(|(first, rest)| {
        let mut tails = rest.splitn(2, ' ').skip(1).chain([rest]);
        WORDS.accounts.get(first) == Some(&Account::Invalid) && tails.any(is_invalid)
    })
}

fn account_of(said: &str) -> Option<Account> {
    let words = &*WORDS;
    if let Some(found) = words.accounts.get(said) {
        return Some(*found);
    }
    let rest = said.split(' ').filter(|word| !Word::Thing.has(word)).collect::<Vec<_>>().join(" ");
    let of_votes =
        words.accounts.get(&rest).copied().filter(|account| matches!(account, Account::Invalid | Account::Valid));
    of_votes.or_else(|| match headers::plain_line(said)? {
        count::Account::OnList => Some(Account::Electors),
        count::Account::Valid => Some(Account::Valid),
        _ => Some(Account::Ballots),
    })
}

/// A part of a header is a translation only if the whole has fewer than this many times its words.
const MAX_WORD_RATIO: usize = 6;

/// The normalised variants of a header to look up: the whole and each half of a bilingual one, each also without
/// generic words and without years.
fn lookup_variants(header: &str) -> impl Iterator<Item = String> {
    // Joining two tables in a program such as R yields `Total.x` and `Total.y`.
    let header = header.strip_suffix(".x").or_else(|| header.strip_suffix(".y")).unwrap_or(header);
    // A part counts as a translation only if it is not much shorter than the rest.
    let is_half =
        move |part: &&str| MAX_WORD_RATIO * part.split_whitespace().count() > header.split_whitespace().count();
    let parts = header.split(['/', '|', '\\']).chain(header.split(" - ")).filter(is_half);
    let parts = std::iter::once(header).chain(parts).chain(split_by_script(header).into_iter().flatten());
    let undated = |said: &str| said.split(' ').filter(|word| !is_year(word)).collect::<Vec<_>>().join(" ");
    parts.flat_map(move |part| [norm(part), bare(part), undated(&norm(part))])
}

/// A text of up to this many bytes may be an abbreviation or a chance part of another word, and is not matched as a
/// part.
const MAX_ABBREVIATION_BYTES: usize = 3;

/// Splits a bilingual header where a non-Latin script gives way to Latin: `所得票數 Votes obtained`.
fn split_by_script(header: &str) -> Option<[&str; 2]> {
    let is_other = |letter: char| letter.is_alphabetic() && letter > '\u{36f}';
    let (other, latin) = header.split_at(header.find(|letter: char| letter.is_ascii_alphabetic())?);
    let apart = other.contains(is_other) && other.ends_with(char::is_whitespace) && !latin.contains(is_other);
    // Drop a remark in parentheses, which may name the language.
    (apart && latin.len() > MAX_ABBREVIATION_BYTES)
        .then(|| [other, latin].map(|half| half.split('(').next().unwrap_or(half)))
}

/// Splits a header that a line break divided into Kazakh and Russian: `Өтелген Погашено`.
fn kazakh_and_russian(header: &str) -> Option<[&str; 2]> {
    let is_kazakh = |text: &str| text.to_lowercase().contains(['ә', 'ғ', 'қ', 'ң', 'ө', 'ұ', 'ү', 'һ', 'і']);
    let mut spaces = header.match_indices(' ').map(|(at, _)| (&header[..at], &header[at + 1..]));
    let (first, second) = spaces.find(|(_, rest)| rest.starts_with(char::is_uppercase))?;
    (is_kazakh(first) && !is_kazakh(second) && !second.is_ascii()).then_some([first, second])
}

/// The meaning of a phrase that consists of known words only, such as `votes for candidate`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PhraseMeaning {
    Votes,
    Account(Account),
}

/// The meaning of a single word within a header.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Votes,
    /// A word for a candidate, party or list.
    Choice,
    Account(Account),
    Nothing,
}

fn part(word: &str) -> Option<Part> {
    let words = &*WORDS;
    if Word::Kind.has(word) || Word::Joint.has(word) || is_year(word) {
        return Some(Part::Nothing);
    }
    if Word::Share.has(word) {
        return Some(Part::Account(Account::Other));
    }
    if Word::Sex.has(word) && word.len() > 1 {
        return Some(Part::Account(Account::Part));
    }
    if Word::Thing.has(word) || words.headers.get(word) == Some(&Header::Votes) {
        return Some(Part::Votes);
    }
    if let Some(account) = words.accounts.get(word) {
        return Some(Part::Account(*account));
    }
    match words.headers.get(word) {
        Some(Header::Choice | Header::Party | Header::List) if !words.names.contains(word) => Some(Part::Choice),
        _ => None,
    }
}

/// Classifies a normalised header whose words are all known, splitting compounds such as `candidatevotes`.
fn phrase_meaning(said: &str) -> Option<PhraseMeaning> {
    let mut parts = Vec::new();
    for word in said.split(' ') {
        if let Some(part) = part(word) {
            parts.push(part);
            continue;
        }
        if word.len() > MAX_COMPOUND_BYTES {
            return None;
        }
        let split = word.char_indices().map(|(at, _)| word.split_at(at)).find_map(|(one, other)| {
            let long = |word: &str| word.chars().count() > 2;
            (long(one) && long(other)).then(|| Some([part(one)?, part(other)?])).flatten()
        });
        parts.extend(split?);
    }
    let accounts =
        parts.iter().filter_map(|part| if let Part::Account(account) = part { Some(*account) } else { None });
    // Precedence: shares and subsets (such as men) first, then kinds of ballots, then their sums.
    let order = [Account::Other, Account::Part, Account::Invalid, Account::Valid, Account::Electors, Account::Ballots];
    let accounts: Vec<Account> = accounts.collect();
    let votes = parts.contains(&Part::Votes);
    // `The Valid Party`, `Valid Change` and `New Majority` are names.
    let counts = |account: &Account| {
        matches!(account, Account::Electors | Account::Ballots) || (*account < Account::Part && has_total(said))
    };
    if !votes && (parts.contains(&Part::Choice) || !accounts.iter().any(counts)) {
        return None;
    }
    if let Some(account) = order.into_iter().find(|account| accounts.contains(account)) {
        return (parts.iter().filter(|part| **part != Part::Nothing).count()
            > usize::from(account > Account::Valid || !has_total(said)))
        .then_some(PhraseMeaning::Account(account));
    }
    (votes && parts.len() > 1).then_some(PhraseMeaning::Votes)
}

/// The role of a column, if its whole header is known.
pub fn header(header: &str) -> Option<Header> {
    if header.is_empty() || header.len() > MAX_HEADER_BYTES {
        return None;
    }
    let words = &WORDS.headers;
    if let Some(found) = lookup_variants(header).find_map(|said| words.get(&said).copied()) {
        return Some(found);
    }
    // All words may have the same meaning: `candidate or option`.
    let said = bare(header);
    let mut each = said.split(' ').map(|word| words.get(word).copied());
    if let Some(first) = each.next().flatten()
        && each.all(|other| other == Some(first))
    {
        return Some(first);
    }
    if phrase_meaning(&norm(header)) == Some(PhraseMeaning::Votes) {
        return Some(Header::Votes);
    }
    // Strip a generic word from a compound: `constituencyname`.
    let kinds = || Word::Kind.all().filter(|kind| kind.len() > MAX_ABBREVIATION_BYTES);
    let known = |word: &str| words.get(word).copied().filter(|_| word.len() > MAX_ABBREVIATION_BYTES);
    let whole = || kinds().flat_map(|kind| [said.strip_suffix(kind), said.strip_prefix(kind)]).flatten();
    if said.contains(' ') { None } else { whole().find_map(known) }
}

/// The line of the ballot account that a whole header names, such as registered voters or invalid ballots.
pub fn header_account(header: &str) -> Option<Account> {
    if header.len() > MAX_HEADER_BYTES {
        return None;
    }
    // Drop the number of a protocol line: `3. Ballots issued`.
    let header = header
        .split_once('.')
        .filter(|(number, rest)| number.parse::<u8>().is_ok() && rest.trim().contains(' '))
        .map_or(header, |(_, rest)| rest);
    let said = norm(header);
    if is_hourly(&said) {
        return Some(Account::Part);
    }
    let by_words = account_of_number_phrase(&said);
    // The rules for headers know the inflected forms that a sentence has.
    if matches!(by_words, None | Some(Account::Part))
        && said.rsplit(' ').next().is_some_and(|last| Word::Number.has(last))
    {
        match headers::read(header) {
            Some(Says::Account(count::Account::OnList)) => return Some(Account::Electors),
            Some(Says::Account(count::Account::InBoxes)) => return Some(Account::Ballots),
            _ => {}
        }
    }
    if let Some(account) = by_words {
        // A known phrase says more than its single words.
        return account_of(&bare(header)).filter(|_| account == Account::Part).or(Some(account));
    }
    let known = lookup_variants(header)
        .chain(kazakh_and_russian(header).into_iter().flatten().map(norm))
        .filter(|said| !said.is_empty())
        .find_map(|said| account_of(&said));
    known.or_else(|| match phrase_meaning(&norm(header)) {
        Some(PhraseMeaning::Account(account)) => Some(account),
        Some(PhraseMeaning::Votes) => None,
        None => account_by_keywords(header),
    })
}

/// The account of an inflected phrase, which only the rules for headers know. A name would have further capitals, and
/// `Союз избирателей` says nothing of a list.
fn account_by_keywords(header: &str) -> Option<Account> {
    let (_, rest) = header.split_once(' ').filter(|_| header.contains(|letter| ('а'..='я').contains(&letter)))?;
    if rest.contains(|sign: char| sign.is_uppercase() || "«\"“".contains(sign)) || Word::Remark.begins(header) {
        return None;
    }
    match headers::read(header)? {
        Says::Account(count::Account::OnList) if ["спис", "тізім"].iter().any(|list| norm(header).contains(list)) => {
            Some(Account::Electors)
        }
        Says::Account(count::Account::Invalid) => Some(Account::Invalid),
        _ => None,
    }
}

/// Whether a whole text is a known header word that keeps its meaning above numbers, where others may be names.
pub fn is_header(text: &str) -> bool {
    let said = norm(text);
    WORDS.headers.contains_key(&said) && !WORDS.names.contains(&said)
}

/// Whether a text names a voting method, such as `mail` or `mail votes`.
pub fn is_way(text: &str) -> bool {
    if text.len() > MAX_HEADER_BYTES {
        return false;
    }
    let said = bare(text);
    // Ignore numbers, as in `Advance in Person 2`.
    let around = |word: &&str| !matches!(*word, "vote" | "votes" | "voting" | "total") && !has_only_digits(word);
    let said = said.split(' ').filter(around).collect::<Vec<_>>().join(" ");
    let is_known = |way: &str| Word::Way.has(way);
    // Two methods may be combined: `Advance in person`.
    is_known(&said) || said.match_indices(' ').any(|(at, _)| is_known(&said[..at]) && is_known(&said[at + 1..]))
}

/// Whether a whole header means abstentions: registered voters who did not vote.
pub fn is_away(header: &str) -> bool {
    lookup_variants(header).any(|said| Word::Away.has(&said))
}

/// Whether a header means constituency or district. Those are contests, or places if all have the same candidates.
pub fn is_constituency(header: &str) -> bool {
    Word::District.heads(header) || Word::Constituency.heads(header)
}

/// Whether a word is, or ends in, a word for seats: `totalseats`.
pub fn is_seats(word: &str) -> bool {
    Word::Seats.all().any(|seats| word.ends_with(seats))
}

/// The round number in a header of a transferable-vote count: 2 for `Count 2` or `2nd count`.
pub fn count_number(header: &str) -> Option<usize> {
    let said = norm(header);
    let (one, other) = said.split_once(' ')?;
    let number = |word: &str| word.trim_end_matches(['s', 't', 'n', 'd', 'r', 'h']).parse().ok();
    let is_count = |word: &str| matches!(word, "count" | "round" | "stage");
    if is_count(one) { number(other) } else { number(one).filter(|_| is_count(other)) }
}

/// Whether a header is something followed by a word for votes, with or without a space: `obamavote`.
pub fn ends_in_votes(header: &str) -> bool {
    let said = norm(header);
    Word::Thing
        .all()
        .any(|thing| thing.len() > MAX_ABBREVIATION_BYTES && said.len() > thing.len() && said.ends_with(thing))
}

/// Whether two headers share a word for a candidate, as `candidate_id` and `candidate_label` do.
pub fn name_one_choice(one: &str, other: &str) -> bool {
    let others = norm(other);
    norm(one)
        .split(' ')
        .any(|word| WORDS.headers.get(word) == Some(&Header::Choice) && others.split(' ').any(|other| other == word))
}

/// The first year that occurs as a word in a header.
pub fn year_of(header: &str) -> Option<String> {
    norm(header).split(' ').find(|word| is_year(word)).map(str::to_owned)
}

/// The year or the round of an election that a header names, as `votes_2016` and `votos_segundo_turno` do.
pub fn election_of(header: &str) -> Option<String> {
    let said = norm(header);
    let words: Vec<&str> = said.split(' ').collect();
    let round = || words.windows(2).find(|pair| pair.iter().any(|word| Word::Round.has(word)));
    year_of(header).or_else(|| round().map(|pair| pair.join(" ")))
}

/// Whether a word is a year, with or without a month: `2016`, `201603`.
fn is_year(word: &str) -> bool {
    matches!(word.len(), 4 | 6) && has_only_digits(word) && ["18", "19", "20"].contains(&&word[..2])
}

/// Ranks a version label: 1 for preliminary results, 2 for final ones, `None` if the label is unknown.
pub fn finality(version: &str) -> Option<u64> {
    let said = norm(version);
    if Word::Late.has(&said) { Some(2) } else { Word::Early.has(&said).then_some(1) }
}

/// Whether a cell labels a subtotal by its first word: `Total for the district`.
pub fn begins_total(text: &str) -> bool {
    let said = norm(text);
    let first = said.split_once(' ').map(|(first, _)| first).filter(|first| !matches!(*first, "all" | "sum" | "tot"));
    first.is_some_and(|first| WORDS.accounts.get(first) == Some(&Account::Total))
}

/// Whether a cell labels a subtotal by its last word: `Ward 5 total`.
pub fn ends_in_total(text: &str) -> bool {
    text.trim()
        .rsplit_once(' ')
        .is_some_and(|(_, last)| last.starts_with(char::is_alphabetic) && begins_total(&format!("{last} of")))
}

/// The account line named by a phrase such as `Number of voters on the lists`. No candidate has such a name, but
/// `Number of votes for …` may be a candidate's column and gives `None`.
fn account_of_number_phrase(said: &str) -> Option<Account> {
    let words: Vec<&str> = said.split(' ').collect();
    let [first, .., last] = words[..] else { return None };
    let is_votes = |word: &&str| WORDS.headers.get(*word) == Some(&Header::Votes);
    let is_number =
        (Word::Number.has(first) || Word::Number.has(last) || (Word::Number.has(words[1]) && hints_at_account(said)))
            && !is_answer(last);
    let accounts: Vec<Account> = words.iter().filter_map(|word| WORDS.accounts.get(*word).copied()).collect();
    let nobody = accounts.iter().copied().filter(|account| matches!(account, Account::Invalid | Account::Valid)).min();
    if !is_number || words.len() < 3 || (words.iter().any(is_votes) && nobody.is_none()) {
        return None;
    }
    Some(nobody.or(accounts.into_iter().min()).unwrap_or(Account::Part))
}

/// Whether a normalised header means the turnout at some hour: `votes by 12:00`.
fn is_hourly(said: &str) -> bool {
    let words: Vec<&str> = said.split(' ').collect();
    let Some(end) = words.iter().rposition(|word| word.bytes().any(|byte| !byte.is_ascii_digit())) else {
        return false;
    };
    let hour = words[end + 1..].first().and_then(|hour| hour.parse::<u8>().ok());
    let about = |word: &&str| matches!(part(word), Some(Part::Votes | Part::Account(_) | Part::Nothing));
    hour.is_some_and(|hour| hour <= 24) && Word::Hour.has(words[end]) && end > 0 && words[..end].iter().all(about)
}

/// Whether a header contains a word for votes and no word for a percentage.
pub fn speaks_of_votes(header: &str) -> bool {
    let said = norm(header);
    said.split(' ').any(|word| part(word) == Some(Part::Votes)) && !said.split(' ').any(|word| Word::Share.has(word))
}

/// Whether a header may be a proper name: none of its words means votes, ballots, candidates or places. `Party` and
/// `list` are allowed, since many names contain them.
pub fn is_name(header: &str) -> bool {
    let headers = [Header::Place, Header::Contest, Header::Choice, Header::Ballot];
    let is_header =
        |word: &str| WORDS.headers.get(word).is_some_and(|one| headers.contains(one)) && !WORDS.names.contains(word);
    let known = |word: &str| matches!(part(word), Some(Part::Votes | Part::Account(_))) || is_header(word);
    !norm(header).split(' ').any(|word| known(word.trim_end_matches(|last: char| last.is_ascii_digit())))
}

/// An account word of up to this many bytes is too short to be a hint within a longer header.
const MAX_AMBIGUOUS_BYTES: usize = 4;

/// Whether a header contains a word for voters or for a kind of ballots.
pub fn hints_at_account(header: &str) -> bool {
    let counts = |word: &str| {
        word.len() > MAX_AMBIGUOUS_BYTES && WORDS.accounts.get(word).is_some_and(|account| *account <= Account::Part)
    };
    norm(header).split(' ').any(|word| counts(word) || Word::Hint.all().any(|hint| word.starts_with(hint)))
}

/// Whether a header contains a word for a total.
pub fn has_total(header: &str) -> bool {
    norm(header)
        .split(' ')
        .any(|word| WORDS.accounts.get(word) == Some(&Account::Total) && !Word::Unclear.has(word) || word == "total")
}

/// Whether a header contains a word for a candidate, party or list, and none for an attribute such as their age.
pub fn names_choice(header: &str) -> bool {
    let parts: Vec<Part> = norm(header).split(' ').filter_map(part).collect();
    parts.contains(&Part::Choice) && !parts.iter().any(|part| matches!(part, Part::Account(_)))
}

/// An official's title must be among this many first words of a signature.
const SIGNATURE_WORDS: usize = 3;

/// Whether a cell starts the signature block below a protocol, by naming an official such as the chair, or as
/// `Counted by` does.
pub fn is_signature(cell: &str) -> bool {
    let said = norm(cell);
    // In Kazakh the title follows the body whose officer signs.
    let ends_in_title = || {
        let (body, title) = cell.trim_end_matches(':').rsplit_once(' ')?;
        Some(["ның", "нің"].iter().any(|ending| body.ends_with(ending)) && Word::Signer.is(title))
    };
    said.split(' ').take(SIGNATURE_WORDS).any(|word| Word::Signer.has(word))
        || said.ends_with("ed by")
        || ends_in_title() == Some(true)
}

/// Whether a header contains a word for men or women.
pub fn is_of_sex(header: &str) -> bool {
    norm(header).split(' ').any(|word| word.len() > 1 && Word::Sex.has(word))
}

/// Strips the word for the previous election from a header: `cdu_last` gives `cdu`. `None` if there is no such word.
pub fn now(header: &str) -> Option<String> {
    let said = norm(header);
    let now = said.split(' ').filter(|word| !Word::Before.has(word)).collect::<Vec<_>>().join(" ");
    (now != said && !now.is_empty()).then_some(now)
}

/// Whether a heading refers to the previous election.
pub fn is_before(heading: &str) -> bool {
    norm(heading).split(' ').any(|word| Word::Before.has(word))
}

/// Whether a word names an election figure other than votes, such as voters or seats.
pub fn is_beside_votes(word: &str) -> bool {
    Word::Beside.has(word) || is_seats(word)
}

/// Whether a word unambiguously means a code or identifier; `no` and `number` do not, as they occur in names.
pub fn is_code(word: &str) -> bool {
    Word::Mark.has(word) && !matches!(word, "no" | "nr" | "num" | "number" | "nummer" | "numero")
}

/// Whether a text is a referendum answer: yes, no or abstain.
pub fn is_answer(text: &str) -> bool {
    let said = norm(text);
    [Word::Yes, Word::No, Word::Abstain].iter().any(|answer| answer.has(&said))
}

/// Whether a text is a boolean value, such as `true` or `yes`, or another referendum answer.
pub fn is_flag(text: &str) -> bool {
    is_answer(text) || Word::Flag.is(text)
}

/// Placeholders for missing values are shorter than this, so longer cells need no lookup.
const PLACEHOLDER_BYTES: usize = 24;

/// Whether a cell is empty or a placeholder for a missing value, such as `n/a`.
pub fn is_nothing(cell: &str) -> bool {
    cell.is_empty() || (cell.len() < PLACEHOLDER_BYTES && Word::Nothing.has(&cell.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_headers_have_a_meaning_and_parts_of_names_have_none() {
        assert_eq!(header("DivisionNm"), Some(Header::Contest));
        assert_eq!(header("Candidate's name"), Some(Header::Choice));
        assert_eq!(header("Teritory/Place"), Some(Header::Place));
        assert_eq!(header("Freie Wähler"), None);
        assert_eq!(header_account("Freie Wähler"), None);
        assert_eq!(header_account("Wähler"), Some(Account::Ballots));
        assert_eq!(header_account("Число избирателей в списках"), Some(Account::Electors));
        assert_eq!(header_account("Число голосов, поданных за Ахметова"), None);
        assert_eq!(header_account("votes by 17:00"), Some(Account::Part));
    }

    #[test]
    fn accounts_are_made_of_a_word_for_them_and_one_for_ballots() {
        for text in [
            "spoilt",
            "Spoilt votes",
            "Bulletins nuls",
            "ungültige Stimmen",
            "Nieważne głosy",
            "Недействительных бюллетеней",
        ] {
            assert_eq!(account(text), Some(Account::Invalid), "{text}");
        }
        assert_eq!(account("The Invalid Party"), None);
    }

    #[test]
    fn one_name_has_one_key() {
        for text in ["CLERK", "Clerk.", "Ｃｌｅｒｋ", " clerk "] {
            assert_eq!(key(text), "clerk");
        }
        assert_eq!(key("Jose\u{301}"), key("José"));
        assert_ne!(key("Muller"), key("Müller"));
    }
}
