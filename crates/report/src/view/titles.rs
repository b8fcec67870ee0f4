//! Display titles of elections, contests and constituencies.
//!
//! A record stores the identifier in place of a missing title. Such titles are replaced with a description of what is
//! elected.

use saylau_i18n::{Words, key, tr, wording};
use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, ContestKind, Election, Round};
use saylau_tally::law::Edition;
use saylau_tally::outcome::Determination;
use saylau_tally::text::{Id, Language, Text};

use crate::view::rounds;

fn is_placeholder(title: &Text, id: &Id) -> bool {
    Language::ALL.iter().all(|language| title.get(*language) == id.as_str())
}

/// Evaluates `title` in all three languages.
pub(crate) fn in_all_languages(title: impl Fn(&Words) -> String) -> Text {
    let [kk, ru, en] = Language::ALL.map(|language| Some(title(&Words::new(language))));
    Text { kk, ru, en }
}

/// Returns the title of an election.
pub(crate) fn election(election: &Election, words: &Words) -> String {
    let kinds = || election.contests.iter().map(|contest| kind_key(election, contest));
    let first = if is_placeholder(&election.title, &election.id) { kinds().next().flatten() } else { None };
    let first = if kinds().all(|key| key.is_some()) { first } else { None };
    match first {
        None => words.translate(&election.title),
        Some(first) if kinds().all(|key| key == Some(first)) => words.message(first),
        Some(_) if election.contests.iter().all(is_majilis) => tr!(words, "kind-majilis"),
        Some(_) => tr!(words, "kind-several"),
    }
}

pub(crate) fn is_majilis(contest: &Contest) -> bool {
    matches!(contest.kind, ContestKind::MajilisList | ContestKind::MajilisConstituency)
}

/// Returns `true` if the contest has an explicit title.
pub(crate) fn has_title(contest: &Contest) -> bool {
    !is_placeholder(&contest.title, &contest.id)
}

/// Returns the title of a contest. The identifier is used only if nothing else distinguishes the contests, as when they
/// are named by cells in a file.
pub(crate) fn contest(election: &Election, contest: &Contest, words: &Words) -> String {
    let stored_title = || words.translate(&contest.title);
    if has_title(contest) {
        return stored_title();
    }
    if election.contests.len() == 1 {
        let title = self::election(election, words);
        return round(election, contest, words).map_or(title.clone(), |round| format!("{title}, {round}"));
    }
    let first = rounds::first_round(election, contest);
    let round = round(election, contest, words);
    let mut others =
        election.contests.iter().filter(|other| other.first_round().is_none() && other.id != first.id).peekable();
    if others.peek().is_none() {
        return round.map_or_else(stored_title, |round| wording::capitalize(&round));
    }
    let key = if has_title(first) { None } else { kind_key(election, first) };
    let name = match key.filter(|key| others.all(|other| kind_key(election, other) != Some(key))) {
        Some(key) => words.message(key),
        None => words.translate(&first.title),
    };
    round.map_or(name.clone(), |round| format!("{name}, {round}"))
}

/// Returns the name of a contest's round, or `None` if there is only one round.
fn round(election: &Election, contest: &Contest, words: &Words) -> Option<String> {
    match contest.round {
        Round::First => rounds::runoff(election, contest).map(|_| tr!(words, "round-first")),
        Round::Second { .. } => Some(tr!(words, "round-second")),
    }
}

fn kind_key(election: &Election, contest: &Contest) -> Option<&'static str> {
    Some(match &contest.kind {
        ContestKind::President => key!("kind-president"),
        ContestKind::MajilisList if Edition::has_kurultai(election.date) => key!("kind-kurultai-list"),
        ContestKind::MajilisList => key!("kind-majilis-list"),
        ContestKind::MajilisConstituency => key!("kind-majilis-constituency"),
        ContestKind::Senate => key!("kind-senate"),
        ContestKind::Recall => key!("kind-recall"),
        ContestKind::Akim => key!("kind-akim"),
        ContestKind::Maslikhat { .. } => key!("kind-maslikhat"),
        ContestKind::Referendum { .. } => key!("kind-referendum"),
        ContestKind::Custom(_) => return None,
    })
}

/// Describes what a contest elects under the law, or its custom rule.
pub(crate) fn kind(record: &Record, contest: &Contest, words: &Words) -> String {
    let election = &record.election;
    match &contest.kind {
        ContestKind::MajilisList if Edition::has_kurultai(record.edition.in_force_from) => {
            tr!(words, "kind-kurultai-list")
        }
        ContestKind::MajilisList => tr!(words, "kind-majilis-list"),
        ContestKind::Custom(rule) => super::law::describe_rule(contest, rule, words).join(". "),
        _ => kind_key(election, contest).map_or_default(|key| words.message(key)),
    }
}

/// Returns the name of a constituency, adding a label if it is just a number.
pub(crate) fn constituency(constituency: &Constituency, words: &Words) -> String {
    place_name(constituency.name.get(words.language()), words)
}

/// Like [`constituency`], for one that has no ballot paper yet.
pub(crate) fn place_name(name: &str, words: &Words) -> String {
    if name.bytes().all(|byte| byte.is_ascii_digit()) {
        return tr!(words, "constituency-number", number = name);
    }
    name.to_owned()
}

/// Returns the constituency name of each outcome.
pub(crate) fn constituencies<'r>(
    outcomes: impl Iterator<Item = &'r (&'r Contest, &'r Determination)>,
    words: &Words,
) -> Vec<String> {
    outcomes
        .filter_map(|(contest, determination)| {
            Some(constituency(contest.constituency(&determination.constituency)?, words))
        })
        .collect()
}

/// Returns the name of a constituency, with as much of the contest title as is needed to identify it.
pub(crate) fn place(election: &Election, contest: &Contest, id: &Id, words: &Words) -> String {
    let first = rounds::first_round(election, contest);
    let paper = if first.constituencies.len() > 1 { contest.constituency(id) } else { None };
    let Some(paper) = paper else {
        return self::contest(election, contest, words);
    };
    let name = constituency(paper, words);
    let also_has_constituencies =
        |other: &Contest| other.first_round().is_none() && other.id != first.id && other.constituencies.len() > 1;
    if election.contests.iter().any(also_has_constituencies) {
        return format!("{}, {name}", self::contest(election, contest, words));
    }
    round(election, contest, words).map_or(name.clone(), |round| format!("{name}, {round}"))
}

/// Returns every ballot paper of an election with its contest.
pub(crate) fn papers(election: &Election) -> impl Iterator<Item = (&Contest, &Constituency)> {
    election.contests.iter().flat_map(|contest| contest.constituencies.iter().map(move |paper| (contest, paper)))
}
