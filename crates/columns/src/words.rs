//! What whole headers and whole cells say, in the languages of `words.txt`. A part of a name says nothing.

mod folding;
mod vocabulary;

pub use self::folding::{key, norm};
use self::vocabulary::WORDS;
pub use self::vocabulary::Word;

/// What a header says its column names or counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Header {
    /// A place, such as a polling station.
    Place,
    /// What is decided: an office, a question, a constituency.
    Contest,
    /// Who or what is voted for.
    Choice,
    /// A party.
    Party,
    /// A list of candidates.
    List,
    /// Numbers of votes.
    Votes,
    /// A ballot or a row.
    Ballot,
}

/// What a text says of ballots that stand for nobody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Account {
    /// Those who may vote.
    Electors,
    /// All ballots or voters.
    Ballots,
    /// Ballots without a valid vote.
    Invalid,
    /// Valid ballots.
    Valid,
    /// Ballots that are no votes yet or any more, or some of those that are: unused, lost, in mobile boxes.
    Part,
    /// A sum, of whatever stands beside it.
    Total,
    /// Something else that nobody votes for.
    Other,
}

/// The lines of a protocol are the longest headers. A text of more bytes is none, and looking for words in it would only cost time.
pub(crate) const LONGEST: usize = 4096;

/// No two known words together have more bytes.
const TWO_WORDS: usize = 128;

/// The words of a text without those that only say what kind of value it is, such as `name` or `number`.
pub fn bare(text: &str) -> String {
    WORDS.bare(&norm(text))
}

/// What a whole cell says of ballots that stand for nobody: `spoilt`, `spoilt votes` and `bulletins nuls` are made of the same few words.
pub fn account(text: &str) -> Option<Account> {
    if text.is_empty() || text.len() > 120 || text.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }
    // A star has no letters to look up.
    if text == "*" {
        return Some(Account::Invalid);
    }
    let said = norm(text);
    // `總　計`: blanks within words of two letters only fill the line.
    let joined = || if said.is_ascii() { None } else { account_of(&said.replace(' ', "")) };
    let in_two_languages = || {
        let (one, other) = text.split_once('/')?;
        account(one).filter(|said| account(other) == Some(*said))
    };
    account_of(&said).or_else(joined).or_else(in_two_languages)
}

fn account_of(said: &str) -> Option<Account> {
    let words = &*WORDS;
    if let Some(found) = words.accounts.get(said) {
        return Some(*found);
    }
    let rest = said.split(' ').filter(|word| !Word::Thing.has(word)).collect::<Vec<_>>().join(" ");
    words.accounts.get(&rest).copied().filter(|account| matches!(account, Account::Invalid | Account::Valid))
}

/// The texts that say what a whole header says: all of it, or either half where it is in two languages. A year says when, and not what.
fn halves(header: &str) -> impl Iterator<Item = String> {
    // Programs that put two tables side by side write `Total.x` and `Total.y`.
    let header = header.strip_suffix(".x").or_else(|| header.strip_suffix(".y")).unwrap_or(header);
    // A translation is not much shorter than the rest.
    let is_half = move |part: &&str| 6 * part.split_whitespace().count() > header.split_whitespace().count();
    let parts = header.split(['/', '|', '\\']).chain(header.split(" - ")).filter(is_half);
    let parts = std::iter::once(header).chain(parts).chain(in_two_scripts(header).into_iter().flatten());
    let undated = |said: &str| said.split(' ').filter(|word| !is_one_year(word)).collect::<Vec<_>>().join(" ");
    parts.flat_map(move |part| [norm(part), bare(part), undated(&norm(part))])
}

/// The halves of a header that goes on in Latin letters after those of another script: `所得票數 Votes obtained`.
fn in_two_scripts(header: &str) -> Option<[&str; 2]> {
    let is_other = |letter: char| letter.is_alphabetic() && letter > '\u{36f}';
    let (other, latin) = header.split_at(header.find(|letter: char| letter.is_ascii_alphabetic())?);
    let apart = other.contains(is_other) && other.ends_with(char::is_whitespace) && !latin.contains(is_other);
    // A remark may say which language it is in.
    (apart && latin.len() > 3).then(|| [other, latin].map(|half| half.split('(').next().unwrap_or(half)))
}

/// What a text says that is made of known words alone, such as `votes for candidate`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Made {
    Votes,
    Account(Account),
}

/// What a single word says within a header.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Part {
    Votes,
    /// Who or what is voted for.
    Choice,
    Account(Account),
    Nothing,
}

fn part(word: &str) -> Option<Part> {
    let words = &*WORDS;
    if Word::Kind.has(word) || Word::Joint.has(word) || is_one_year(word) {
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

/// What a header says all of whose words are known, even if some are written as one: `candidatevotes`.
fn made(said: &str) -> Option<Made> {
    let mut parts = Vec::new();
    for word in said.split(' ') {
        if let Some(part) = part(word) {
            parts.push(part);
            continue;
        }
        if word.len() > TWO_WORDS {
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
    // Shares and men come before what they are of, and what is said of ballots before their sum.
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
        .then_some(Made::Account(account));
    }
    (votes && parts.len() > 1).then_some(Made::Votes)
}

/// What a whole header says its column is.
pub fn header(header: &str) -> Option<Header> {
    if header.is_empty() || header.len() > LONGEST {
        return None;
    }
    let words = &WORDS.headers;
    if let Some(found) = halves(header).find_map(|said| words.get(&said).copied()) {
        return Some(found);
    }
    // `candidate or option`: words that mean the same.
    let said = bare(header);
    let mut each = said.split(' ').map(|word| words.get(word).copied());
    if let Some(first) = each.next().flatten()
        && each.all(|other| other == Some(first))
    {
        return Some(first);
    }
    if made(&norm(header)) == Some(Made::Votes) {
        return Some(Header::Votes);
    }
    // `constituencyname` is one word of two.
    let kinds = || Word::Kind.all().filter(|kind| kind.len() > 3);
    let known = |word: &str| words.get(word).copied().filter(|_| word.len() > 3);
    let whole = || kinds().flat_map(|kind| [said.strip_suffix(kind), said.strip_prefix(kind)]).flatten();
    if said.contains(' ') { None } else { whole().find_map(known) }
}

/// What a whole header says of ballots that stand for nobody.
pub fn header_account(header: &str) -> Option<Account> {
    if header.len() > LONGEST {
        return None;
    }
    // The lines of a protocol are numbered.
    let header = header
        .split_once('.')
        .filter(|(number, rest)| number.parse::<u8>().is_ok() && rest.trim().contains(' '))
        .map_or(header, |(_, rest)| rest);
    let said = norm(header);
    if is_hourly(&said) {
        return Some(Account::Part);
    }
    if let Some(account) = numbered(&said) {
        return Some(account);
    }
    let known = halves(header).filter(|said| !said.is_empty()).find_map(|said| account_of(&said));
    known.or_else(|| match made(&norm(header)) {
        Some(Made::Account(account)) => Some(account),
        _ => None,
    })
}

/// Whether all of a text is one of the words for headers, even above figures.
pub fn is_header(text: &str) -> bool {
    let said = norm(text);
    WORDS.headers.contains_key(&said) && !WORDS.names.contains(&said)
}

/// Whether a text is a way of voting, such as `mail`; words for votes may stand beside it.
pub fn is_way(text: &str) -> bool {
    if text.len() > LONGEST {
        return false;
    }
    let said = bare(text);
    // `Advance in Person 2` is one more of them.
    let around = |word: &&str| {
        !matches!(*word, "vote" | "votes" | "voting" | "total") && !word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let said = said.split(' ').filter(around).collect::<Vec<_>>().join(" ");
    let is_known = |way: &str| Word::Way.has(way);
    // `Advance in person`, too.
    is_known(&said) || said.match_indices(' ').any(|(at, _)| is_known(&said[..at]) && is_known(&said[at + 1..]))
}

/// Whether a whole header counts those who did not vote.
pub fn is_away(header: &str) -> bool {
    halves(header).any(|said| Word::Away.has(&said))
}

/// Whether a header names constituencies, which are contests or, where the same people stand in all of them, places.
pub fn is_constituency(header: &str) -> bool {
    Word::District.heads(header) || Word::Constituency.heads(header)
}

/// Whether a word speaks of seats, alone or at its end: `totalseats`.
pub fn is_seats(word: &str) -> bool {
    Word::Seats.all().any(|seats| word.ends_with(seats))
}

/// The number of a count in which votes went on to others, such as `Count 2` and `2nd count`.
pub fn count_number(header: &str) -> Option<usize> {
    let said = norm(header);
    let (one, other) = said.split_once(' ')?;
    let number = |word: &str| word.trim_end_matches(['s', 't', 'n', 'd', 'r', 'h']).parse().ok();
    let is_count = |word: &str| matches!(word, "count" | "round" | "stage");
    if is_count(one) { number(other) } else { number(one).filter(|_| is_count(other)) }
}

/// Whether a header ends in a word for votes, even if it is written as one: `obamavote`.
pub fn ends_in_votes(header: &str) -> bool {
    let said = norm(header);
    Word::Thing.all().any(|thing| thing.len() > 3 && said.len() > thing.len() && said.ends_with(thing))
}

/// Whether two headers hold the same word for somebody who is voted for, as `candidate_id` and `candidate_label` do.
pub fn name_one_choice(one: &str, other: &str) -> bool {
    let others = norm(other);
    norm(one)
        .split(' ')
        .any(|word| WORDS.headers.get(word) == Some(&Header::Choice) && others.split(' ').any(|other| other == word))
}

/// The year that a header names.
pub fn year_of(header: &str) -> Option<String> {
    norm(header).split(' ').find(|word| is_one_year(word)).map(str::to_owned)
}

/// The year or the round of an election that a header names, as `votes_2016` and `votos_segundo_turno` do.
pub fn election_of(header: &str) -> Option<String> {
    let said = norm(header);
    let words: Vec<&str> = said.split(' ').collect();
    let round = || words.windows(2).find(|pair| pair.iter().any(|word| Word::Round.has(word)));
    year_of(header).or_else(|| round().map(|pair| pair.join(" ")))
}

/// Whether a word is a year, with or without a month: `2016`, `201603`.
fn is_one_year(word: &str) -> bool {
    matches!(word.len(), 4 | 6)
        && word.bytes().all(|byte| byte.is_ascii_digit())
        && ["18", "19", "20"].contains(&&word[..2])
}

/// Which of two versions is the later one, where their words say it.
pub fn finality(version: &str) -> Option<u64> {
    let said = norm(version);
    if Word::Late.has(&said) { Some(2) } else { Word::Early.has(&said).then_some(1) }
}

/// The same by how any of its words begins, for a column that is known to hold versions.
pub fn hints_at_finality(version: &str) -> Option<u64> {
    let said = format!(" {}", norm(version));
    let hints = |stage: Word| stage.all().any(|word| said.contains(&format!(" {word:.6}")));
    if hints(Word::Early) { Some(1) } else { hints(Word::Late).then_some(2) }
}

/// Whether a cell begins with a word for a total and says of what it is one, such as `Total for the district`.
pub fn begins_total(text: &str) -> bool {
    let said = norm(text);
    let first = said.split_once(' ').map(|(first, _)| first).filter(|first| !matches!(*first, "all" | "sum" | "tot"));
    first.is_some_and(|first| WORDS.accounts.get(first) == Some(&Account::Total))
}

/// The same at its end: `Ward 5 total`.
pub fn ends_in_total(text: &str) -> bool {
    text.trim()
        .rsplit_once(' ')
        .is_some_and(|(_, last)| last.starts_with(char::is_alphabetic) && begins_total(&format!("{last} of")))
}

/// What a sentence counts that says it gives a number: `Number of voters on the lists`. Nobody is called so, but votes for somebody may be.
fn numbered(said: &str) -> Option<Account> {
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

/// Whether a header counts those who had voted by some hour: `votes by 12:00`.
fn is_hourly(said: &str) -> bool {
    let words: Vec<&str> = said.split(' ').collect();
    let Some(end) = words.iter().rposition(|word| word.bytes().any(|byte| !byte.is_ascii_digit())) else {
        return false;
    };
    let hour = words[end + 1..].first().and_then(|hour| hour.parse::<u8>().ok());
    let about = |word: &&str| matches!(part(word), Some(Part::Votes | Part::Account(_) | Part::Nothing));
    hour.is_some_and(|hour| hour <= 24) && Word::Hour.has(words[end]) && end > 0 && words[..end].iter().all(about)
}

/// Whether one of the words of a header speaks of votes, and none of shares.
pub fn speaks_of_votes(header: &str) -> bool {
    let said = norm(header);
    said.split(' ').any(|word| part(word) == Some(Part::Votes)) && !said.split(' ').any(|word| Word::Share.has(word))
}

/// Whether no word of a header speaks of votes, ballots, people or places. `Party` and `list` are parts of many names.
pub fn is_name(header: &str) -> bool {
    let headers = [Header::Place, Header::Contest, Header::Choice, Header::Ballot];
    let is_header =
        |word: &str| WORDS.headers.get(word).is_some_and(|one| headers.contains(one)) && !WORDS.names.contains(word);
    let known = |word: &str| matches!(part(word), Some(Part::Votes | Part::Account(_))) || is_header(word);
    !norm(header).split(' ').any(|word| known(word.trim_end_matches(|last: char| last.is_ascii_digit())))
}

/// Whether one of the words of a header is one for voters or for a sort of ballots.
pub fn hints_at_account(header: &str) -> bool {
    let counts =
        |word: &str| word.len() > 4 && WORDS.accounts.get(word).is_some_and(|account| *account <= Account::Part);
    norm(header).split(' ').any(|word| counts(word) || Word::Hint.all().any(|hint| word.starts_with(hint)))
}

/// Whether one of the words of a header is one for a sum.
pub fn has_total(header: &str) -> bool {
    norm(header)
        .split(' ')
        .any(|word| WORDS.accounts.get(word) == Some(&Account::Total) && !Word::Unclear.has(word) || word == "total")
}

/// Whether one of the words of a header is one for who is voted for, and none for something else about them, such as their age.
pub fn names_choice(header: &str) -> bool {
    let parts: Vec<Part> = norm(header).split(' ').filter_map(part).collect();
    parts.contains(&Part::Choice) && !parts.iter().any(|part| matches!(part, Part::Account(_)))
}

/// Whether a cell begins the signatures below a protocol.
pub fn is_signature(cell: &str) -> bool {
    norm(cell).split(' ').take(3).any(|word| Word::Signer.has(word))
}

/// Whether a header speaks of men or of women.
pub fn is_of_sex(header: &str) -> bool {
    norm(header).split(' ').any(|word| word.len() > 1 && Word::Sex.has(word))
}

/// What a header is called without the word by which it speaks of the election before: `cdu_last` is `cdu`.
pub fn now(header: &str) -> Option<String> {
    let said = norm(header);
    let now = said.split(' ').filter(|word| !Word::Before.has(word)).collect::<Vec<_>>().join(" ");
    (now != said && !now.is_empty()).then_some(now)
}

/// Whether a heading speaks of the election before.
pub fn is_before(heading: &str) -> bool {
    norm(heading).split(' ').any(|word| Word::Before.has(word))
}

/// Whether a word speaks of what is counted at elections beside votes, such as voters and seats.
pub fn is_beside_votes(word: &str) -> bool {
    Word::Beside.has(word) || is_seats(word)
}

/// Whether a word speaks of codes, as no name does.
pub fn is_code(word: &str) -> bool {
    Word::Mark.has(word) && !matches!(word, "no" | "nr" | "num" | "number" | "nummer" | "numero")
}

/// Whether a text is an answer to a question.
pub fn is_answer(text: &str) -> bool {
    let said = norm(text);
    [Word::Yes, Word::No, Word::Abstain].iter().any(|answer| answer.has(&said))
}

/// Whether a text only says that something is so, or isn't.
pub fn is_flag(text: &str) -> bool {
    is_answer(text) || Word::Flag.is(text)
}

/// Whether a cell holds nothing, however it says so.
pub fn is_nothing(cell: &str) -> bool {
    cell.is_empty() || (cell.len() < 24 && Word::Nothing.has(&cell.to_lowercase()))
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
