//! Classifies a column by its header, using the rules in `headers.txt`.
//!
//! The headers of a polling station's results protocol are whole sentences, so the rules look for the keywords that
//! distinguish one protocol line from the others.

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::LazyLock;

use memchr::memmem::Finder;
use saylau_tally::count::Account;

use crate::words::{self, Header, Word};

/// The meaning of a column according to its header.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Says {
    /// The column names the polling station.
    Station,
    /// A region, the largest area that contains a station.
    Region,
    /// A place between region and station, such as a district or a territorial commission.
    Place,
    /// A constituency.
    Constituency,
    /// The number of a ballot.
    Ballot,
    /// The contest that a row belongs to.
    Contest,
    /// The choice marked on a ballot, or the candidate or option whose votes a row holds.
    Choice,
    /// The party of a candidate; the option itself where no column names candidates.
    Party,
    /// A number of votes.
    Votes,
    /// The votes cast by one voting method, such as by post.
    VotesInOneWay,
    /// A line of the results protocol, such as registered voters or invalid ballots.
    Account(Account),
    /// One of several columns that add up to a protocol line, such as the ballots in stationary boxes.
    Part(Account),
    /// A number of ballots of unspecified kind.
    Ballots,
    /// Votes for "against all".
    AgainstAll,
    /// The answer yes.
    Yes,
    /// The answer no.
    No,
    /// The number of the row.
    RowNumber,
    /// A code or number of something that has a name as well.
    Code,
    /// The date or year of an election.
    Day,
    /// A figure outside the ballot account, such as absentee certificates or hourly turnout.
    Beside,
}

const RULES: &str = include_str!("headers.txt");

/// The parsed rules of `headers.txt`, which documents their syntax.
static HEADERS: LazyLock<HeaderRules> = LazyLock::new(|| HeaderRules::new(RULES));

#[derive(Default)]
struct HeaderRules {
    /// The meanings of headers that match as a whole.
    whole: HashMap<&'static str, Says>,
    rules: Vec<Rule>,
    /// Named word lists that are not rules, such as `surnames`.
    lists: HashMap<&'static str, Vec<&'static str>>,
}

struct Rule {
    says: Says,
    /// Whether the keywords must come at the end of the header.
    ends: bool,
    /// Groups of keywords; the header must contain one of each group. Spaces around a keyword mark word boundaries.
    all: Vec<Vec<Finder<'static>>>,
    /// Keywords that the header must not contain.
    none: Vec<Finder<'static>>,
}

impl HeaderRules {
    fn new(text: &'static str) -> Self {
        let mut headers = Self::default();
        for line in text.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let of = |mark| line.split_once(mark);
            if let Some((name, words)) = of(" = ") {
                let words = words.split(", ");
                match Says::named(name) {
                    Some(says) => headers.whole.extend(words.map(|word| (word, says))),
                    None => headers.lists.entry(name).or_default().extend(words),
                }
            } else if let Some((name, words)) = of(" : ").or(of(" ~ ")) {
                let (all, none) = words.split_once(" ! ").unwrap_or((words, ""));
                let words = |words: &str| {
                    let words = words.split(", ").filter(|word| !word.is_empty());
                    words
                        .map(|word| word.strip_suffix('*').map_or(format!(" {word} "), |word| format!(" {word}")))
                        .map(|word| Finder::new(&word).into_owned())
                        .collect()
                };
                headers.rules.extend(Says::named(name).map(|says| Rule {
                    says,
                    ends: of(" ~ ").is_some(),
                    all: all.split(" & ").map(words).collect(),
                    none: words(none),
                }));
            }
        }
        headers
    }

    fn list(&self, name: &str) -> &[&'static str] {
        self.lists.get(name).map_or(&[], Vec::as_slice)
    }
}

impl Says {
    /// Whether the column holds names or identifiers, which must not be summed.
    pub fn labels(self) -> bool {
        matches!(
            self,
            Self::Station | Self::Region | Self::Place | Self::Constituency | Self::Ballot | Self::Contest | Self::Code
        )
    }

    /// Parses the name of a rule in `headers.txt`.
    fn named(name: &str) -> Option<Self> {
        Some(match name {
            "station" => Self::Station,
            "region" => Self::Region,
            "place" => Self::Place,
            "constituency" => Self::Constituency,
            "ballot" => Self::Ballot,
            "contest" => Self::Contest,
            "choice" => Self::Choice,

            "votes" => Self::Votes,
            "way-of-voting" => Self::VotesInOneWay,
            "ballots" => Self::Ballots,
            "against-all" => Self::AgainstAll,
            "yes" => Self::Yes,
            "no" => Self::No,
            "row-number" => Self::RowNumber,
            "code" => Self::Code,
            "day" => Self::Day,
            "beside" => Self::Beside,
            name => match name.strip_prefix("part ") {
                Some(account) => Self::Part(Account::from_name(account)?),
                None => Self::Account(Account::from_name(name)?),
            },
        })
    }
}

/// The keywords of the first rule for `meaning`, as `headers.txt` lists them. They are safe to look for in any text.
#[doc(hidden)]
pub fn keywords(meaning: &str) -> &'static str {
    let rule = RULES.lines().find_map(|line| line.strip_prefix(meaning)?.strip_prefix(" : "));
    rule.and_then(|rule| rule.split(" ! ").next()).unwrap_or_default()
}

/// The words and phrases that say `meaning` by themselves: they have no open ending, and need no other beside them.
pub(crate) fn plain_keywords(meaning: &str) -> impl Iterator<Item = &'static str> {
    // A whole header for a place may be a party's name too.
    let is_account = Account::from_name(meaning).is_some();
    let rules = RULES.lines().filter_map(move |line| {
        let rule = line.strip_prefix(meaning).filter(|rule| !rule.contains(" & "))?;
        rule.strip_prefix(" : ").or(rule.strip_prefix(" = ").filter(|_| is_account))?.split(" ! ").next()
    });
    rules.flat_map(|words| words.split(", ")).filter(|word| !word.ends_with('*'))
}

/// The line that a normalised phrase of nothing but words for ballots or members names, in whatever order. Unlike one
/// that merely has a keyword, it is nobody's name.
pub(crate) fn plain_line(said: &str) -> Option<Account> {
    // The rules know the words as they are written, not as they are normalised.
    static WRITTEN: LazyLock<HashMap<String, &str>> = LazyLock::new(|| {
        let all = HEADERS.list("line-subjects").iter().chain(HEADERS.list("line-words")).copied();
        all.chain(keywords("handling").split(", ")).map(|word| (words::norm(word), word)).collect()
    });
    let written: Vec<&str> = said.split(' ').map(|word| WRITTEN.get(word).copied()).collect::<Option<_>>()?;
    let is_plain = written.len() > 1 && written.iter().any(|word| HEADERS.list("line-subjects").contains(word));
    match is_plain.then(|| read(&written.join(" ")))?? {
        Says::Account(account) => Some(account),
        _ => None,
    }
}

/// Whether the label of a row says that its figures are percentages.
#[doc(hidden)]
pub fn labels_shares(label: &str) -> bool {
    !label.contains(char::is_numeric)
        && (label.contains('%') || (Word::Share.is_in(label) && read(label) == Some(Says::Beside)))
}

/// Whether a header just means "votes", in any known wording. Next to a candidate column, it holds their votes.
pub fn counts_votes(header: &str) -> bool {
    words::header(header) == Some(Header::Votes) || read(header) == Some(Says::Votes)
}

/// Whether a column with this header may hold counts of votes or ballots: the header says so, or is unknown.
pub fn may_be_figures(header: &str) -> bool {
    matches!(
        read(header),
        None | Some(
            Says::Votes
                | Says::VotesInOneWay
                | Says::Account(_)
                | Says::Part(_)
                | Says::Ballots
                | Says::AgainstAll
                | Says::Yes
                | Says::No
        )
    )
}

/// Whether a text is the name of a person whose surname is also an election term: `Joan Ward`, `BLANK, JOAN`.
fn is_person(text: &str) -> bool {
    let name = |word: &&str| word.chars().next().is_some_and(char::is_uppercase);
    let words: Vec<String> = text.split_whitespace().filter(name).map(str::to_lowercase).collect();
    let (surname, others) = match (text.split_once(','), words.as_slice()) {
        (Some((surname, _)), [_, others @ ..]) => (surname.to_lowercase(), others),
        (None, [others @ .., surname]) => (surname.clone(), others),
        _ => return false,
    };
    let is_one = |word: &str, list| HEADERS.list(list).contains(&word);
    let first = |word: &String| !is_one(word, "no-first-names") && !is_one(word, "surnames");
    let all = words.len() == text.split_whitespace().count() && (1..=2).contains(&others.len());
    all && is_one(&surname, "surnames") && others.iter().all(first)
}

/// So many headers are remembered with their meanings. Each check asks about every name, and there are hundreds of rules.
const REMEMBERED: usize = 1 << 15;

/// Classifies a header; `None` if no rule matches.
pub fn read(header: &str) -> Option<Says> {
    thread_local!(static KNOWN: RefCell<HashMap<Box<str>, Option<Says>>> = RefCell::default());
    if header.is_empty() || header.len() > words::MAX_HEADER_BYTES {
        return None;
    }
    KNOWN.with_borrow(|known| known.get(header).copied()).unwrap_or_else(|| {
        let says = classify(header);
        KNOWN.with_borrow_mut(|known| {
            if known.len() == REMEMBERED {
                known.clear();
            }
            known.insert(header.into(), says);
        });
        says
    })
}

fn classify(header: &str) -> Option<Says> {
    if is_person(header) {
        return None;
    }
    let plain = normalise(header);
    if let Some(account) = Account::from_name(&plain.trim().replace(' ', "_")) {
        return Some(Says::Account(account));
    }
    let named = |header: &str| HEADERS.whole.get(header).copied();
    let chosen = || match words::header(header) {
        _ if Word::Yes.is(header) => Some(Says::Yes),
        _ if Word::No.is(header) && !Word::Refusal.is(header) => Some(Says::No),
        _ if Word::Mark.is_in(header) || Word::Person.heads(header) => None,
        Some(Header::Choice | Header::List) => Some(Says::Choice),
        Some(Header::Party) => Some(Says::Party),
        _ => None,
    };
    let other = || match words::header(header)? {
        Header::Votes => Some(Says::Votes),
        _ => Word::Poll.is(header).then_some(Says::Station),
    };
    // A bilingual header says one thing twice, and one half may be recognised.
    let halves = || match header.split_once('/').map(|(one, other)| (read(one), read(other)))? {
        (Some(one), Some(other)) if one != other => None,
        (one, other) => one.or(other),
    };
    let fits = |rule: &&Rule| {
        let plain = plain.as_bytes();
        let any = |words: &Vec<Finder>| {
            words.iter().any(|word| if rule.ends { plain.ends_with(word.needle()) } else { word.find(plain).is_some() })
        };
        rule.all.iter().all(any) && !any(&rule.none)
    };
    named(plain.trim())
        .or_else(chosen)
        .or_else(halves)
        .or_else(|| HEADERS.rules.iter().find(fits).map(|rule| rule.says))
        .or_else(other)
}

/// The ballot position that prefixes a candidate or list in a header: `3` for `3. Party`, `12` for `12 - Party`.
pub fn ballot_number(header: &str) -> Option<&str> {
    let header = header.trim();
    let digits = header.len() - header.trim_start_matches(|c: char| c.is_ascii_digit()).len();
    let behind = header[digits..].trim_start();
    let marked = behind.starts_with(['.', ')', '-', '–', '—', ':']);
    let named =
        behind.trim_start_matches(['.', ')', '-', '–', '—', ':', ' ']).chars().next().is_some_and(char::is_alphabetic);
    (1..=3).contains(&digits).then(|| &header[..digits]).filter(|_| marked && named)
}

/// Normalises a header for keyword search: lower case, with one space between words and at each end. Camel case is
/// split, so `TotalVotes` is two words.
fn normalise(header: &str) -> String {
    let mut apart = String::with_capacity(header.len() + 2);
    let mut letters = header.chars().peekable();
    while let Some(letter) = letters.next() {
        // An acronym ends where a word begins: `VDNumber` is two words.
        let ends = |before: &str| before.ends_with(|last: char| last.is_ascii_uppercase());
        let begins = letters.peek().is_some_and(char::is_ascii_lowercase);
        if letter.is_uppercase() && (apart.ends_with(char::is_lowercase) || (begins && ends(&apart))) {
            apart.push(' ');
        }
        apart.push(letter);
    }
    let header = apart.to_lowercase().replace('ё', "е").replace("’s ", " ").replace("'s ", " ");
    // Kazakh texts often have the Latin letter where the Cyrillic one belongs.
    let kazakh = header.chars().any(|c| "әғқңөұүһ".contains(c));
    let header = if kazakh { header.replace('i', "і") } else { header };
    let words = header.split(|c: char| {
        c.is_whitespace() || matches!(c, '_' | ',' | ';' | ':' | '(' | ')' | '"' | '«' | '»' | '-' | '°')
    });
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    format!(" {} ", words.join(" "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lines_of_a_protocol_are_known_in_russian() {
        use Account::{
            InBoxes, InMobileBoxes, Invalid, Issued, IssuedOutside, Lost, OnList, Received, Unaccounted, Unused, Valid,
        };
        let lines = [
            ("Число избирателей, внесённых в список", OnList),
            ("Число бюллетеней, полученных участковой комиссией", Received),
            ("Число бюллетеней, выданных вне помещения", IssuedOutside),
            ("Число избирателей, получивших бюллетени", Issued),
            ("Число погашенных бюллетеней", Unused),
            ("Число бюллетеней в переносных ящиках", InMobileBoxes),
            ("Бюллетени, извлечённые из урн для голосования", InBoxes),
            ("Число недействительных бюллетеней", Invalid),
            ("Число действительных бюллетеней", Valid),
            ("Число утраченных бюллетеней", Lost),
            ("Число бюллетеней, не учтённых при получении", Unaccounted),
        ];
        for (header, account) in lines {
            assert_eq!(read(header), Some(Says::Account(account)), "{header}");
        }
        assert_eq!(read("Число открепительных удостоверений, полученных комиссией"), Some(Says::Beside));
        assert_eq!(read("Против всех"), Some(Says::AgainstAll));
        let parts = [
            ("Число бюллетеней, выданных досрочно", Issued),
            ("Число бюллетеней, выданных в помещении для голосования", Issued),
            ("Число бюллетеней в стационарных ящиках", InBoxes),
        ];
        for (header, account) in parts {
            assert_eq!(read(header), Some(Says::Part(account)), "{header}");
        }
    }

    #[test]
    fn the_lines_of_a_protocol_are_known_in_kazakh() {
        use Account::{InBoxes, Invalid, Issued, OnList, Received, Unused, Valid};
        let lines = [
            ("Учаскедегі сайлаушылардың жалпы саны", OnList),
            ("Бюллетеньдер алған сайлаушылар саны", Issued),
            ("Комиссияның әрбір мүшесі берген бюллетеньдер саны", Issued),
            ("Учаскелік сайлау комиссиясы алған бюллетеньдер саны", Received),
            ("Жойылған бюллетеньдер саны", Unused),
            ("Жәшiктерден алынған бюллетеньдер саны", InBoxes),
            ("Жарамсыз деп танылған бюллетеньдер саны", Invalid),
            ("Жарамды бюллетеньдер саны", Valid),
        ];
        for (header, account) in lines {
            assert_eq!(read(header), Some(Says::Account(account)), "{header}");
        }
        assert_eq!(read("Сайлау учаскесі"), Some(Says::Station));
        assert_eq!(read("Облыс"), Some(Says::Region));
        assert_eq!(read("Сайлау округі"), Some(Says::Constituency));
        assert_eq!(read("Бәріне қарсымын"), Some(Says::AgainstAll));
    }

    #[test]
    fn the_lines_of_a_protocol_are_known_in_english_and_by_their_own_names() {
        use Account::{InBoxes, Invalid, Issued, IssuedOutside, OnList, Received, Valid};
        let lines = [
            ("possible voters", OnList),
            ("Registered voters", OnList),
            ("Ballots received", Received),
            ("ballots signed for", Issued),
            ("ballots issued outside", IssuedOutside),
            ("invalid votes", Invalid),
            ("valid votes", Valid),
            ("Total ballots cast", InBoxes),
            ("in_boxes", InBoxes),
            ("on_list", OnList),
            ("On the list", OnList),
        ];
        for (header, account) in lines {
            assert_eq!(read(header), Some(Says::Account(account)), "{header}");
        }
        assert_eq!(read("special voters"), None);
        assert_eq!(read("num ballots"), Some(Says::Ballots));
        assert_eq!(read("district_id"), Some(Says::Constituency));
        assert_eq!(read("PrecinctPortion"), Some(Says::Station));
        assert_eq!((read("State"), read("State for the People")), (Some(Says::Region), None));
    }

    #[test]
    fn a_surname_that_begins_as_a_word_of_results_does_is_a_surname() {
        for name in ["Don Blankenship", "Ann Lostetter", "PLATNER, GRAHAM", "Joan Blank", "WARD, JOAN", "JOAN WARD"] {
            assert_eq!(read(name), None, "{name}");
        }
        assert_eq!(read("UNDER VOTE"), Some(Says::Account(Account::Blank)));
        assert_eq!(read("CITY WARD"), Some(Says::Place));
    }

    #[test]
    fn every_rule_is_about_something() {
        let lists = ["part-of", "weights", "handling", "line-subjects", "line-words", "surnames", "no-first-names"];
        for line in RULES.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
            let name = line.split([' ', '=', ':', '~']).next().unwrap();
            let name = if name == "part" { line.split([':']).next().unwrap().trim() } else { name };
            assert!(lists.contains(&name) || Says::named(name).is_some(), "{line}");
        }
    }

    #[test]
    fn a_number_before_a_name_is_its_place_on_the_ballot_paper() {
        assert_eq!(ballot_number("1. Политическая партия"), Some("1"));
        assert_eq!(ballot_number("44 - Initiative Group"), Some("44"));
        assert_eq!(ballot_number("12"), None);
        assert_eq!(ballot_number("2016"), None);
        assert_eq!(ballot_number("1.1"), None);
    }
}
