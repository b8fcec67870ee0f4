//! Questions about several columns that may belong to one choice: allied parties, or votes split by sex or method.

use std::collections::{BTreeMap, BTreeSet};

use saylau_tally::message::say;

use crate::column::Column;
use crate::facts::Facts;
use crate::index;
use crate::invariants::{Change, Doubt, Judged};
use crate::words::{self, Account, Word};

/// The most words in the name of a voting method.
const MAX_METHOD_WORDS: usize = 2;

/// A coalition has votes next to all its members in more than one of this many of its rows.
const ROWS_PER_OVERLAP: usize = 4;

/// Asks whether parties form a coalition, if a column such as `A_B_C` appears next to `A`, `B` and `C`.
pub(super) fn joint(columns: &[&Column], facts: &Facts) -> Option<Doubt> {
    let names: Vec<String> = columns.iter().map(|column| words::norm(&column.name)).collect();
    let first: BTreeMap<&str, usize> = names.iter().map(String::as_str).zip(0..names.len()).rev().collect();
    let at = |word: &str| first.get(word).copied();
    let members = |name: &String| -> Option<Vec<usize>> {
        // The first word may be a word for a coalition.
        let words = name.split(' ').enumerate().filter(|(number, word)| *number > 0 || at(word).is_some());
        let all: Option<Vec<usize>> = words.map(|(_, word)| at(word)).collect();
        all.filter(|all| all.len() > 1)
    };
    // `Soc Lab` is a separate party if it has votes where `Soc` has none.
    let beside = |(at, members): &(usize, Vec<usize>)| {
        let rows = || (0..columns[*at].cells.len()).filter(|row| columns[*at].number(*row) > 0);
        ROWS_PER_OVERLAP * rows().filter(|row| members.iter().all(|member| columns[*member].number(*row) > 0)).count()
            > rows().count()
    };
    let joint: Vec<(usize, Vec<usize>)> =
        names.iter().enumerate().filter_map(|(at, name)| Some((at, members(name)?))).filter(beside).collect();
    let first = joint.first()?.0;
    let mut team: Vec<usize> = (0..columns.len()).collect();
    for (name, members) in &joint {
        let to = team[members[0]];
        let all: Vec<usize> = members.iter().chain([name]).map(|&member| team[member]).collect();
        for one in team.iter_mut().filter(|one| all.contains(one)) {
            *one = to;
        }
    }
    Some(Doubt {
        question: say!("Do parties stand for one candidate together, as “{}” suggests?", columns[first].name),
        answers: vec![(say!("no, each for itself"), Change::None), (say!("yes"), join(columns, &team, facts))],
    })
}

/// Asks whether `Ann Ash (Democratic)` and `Ann Ash (Working Families)` are one candidate with a column per party.
pub(super) fn candidate_of_several_parties(columns: &[&Column], facts: &Facts) -> Option<Doubt> {
    let person = |column: &Column| {
        Some(words::key(column.name.strip_suffix(')')?.split_once('(')?.0)).filter(|name| name.contains(' '))
    };
    let people: Vec<Option<String>> = columns.iter().map(|column| person(column)).collect();
    let firsts: BTreeMap<&Option<String>, usize> =
        people.iter().enumerate().rev().map(|(at, name)| (name, at)).collect();
    let first = |at: usize| people[at].as_ref().map(|_| firsts[&people[at]]);
    let team: Vec<usize> = (0..columns.len()).map(|at| first(at).unwrap_or(at)).collect();
    let again = (0..columns.len()).find(|at| team[*at] != *at)?;
    Some(Doubt {
        question: say!(
            "“{}” stands for several parties. Is it the same person?",
            columns[again].name.split('(').next()?.trim()
        ),
        answers: vec![(say!("no"), Change::None), (say!("yes"), join(columns, &team, facts))],
    })
}

/// Asks whether to add up columns whose headers combine every prefix with every suffix: `Ash_M`, `Ash_F`, `Birch_M`,
/// `Birch_F`. Either half may be the choice.
pub(super) fn choices_in_parts(Judged { contests, facts, .. }: &Judged) -> Option<Doubt> {
    let choices: BTreeSet<u32> =
        contests.iter().flat_map(|contest| &contest.options).map(|(choice, _)| *choice).collect();
    let text = |choice: &u32| facts.choices[*choice as usize].text.as_str();
    // One set of columns may hold the votes of several years.
    let one_paper = contests.iter().all(|contest| contest.options.len() == choices.len());
    let is_total = |word: &str| words::account(word) == Some(Account::Total);
    let are_parts = |words: &BTreeSet<&str>| words.iter().all(|word| is_part(word) || is_total(word));
    let (all, ends_differ) =
        (1..=MAX_METHOD_WORDS).flat_map(|words| [(words, true), (words, false)]).find_map(|(words, from_end)| {
            let all: Vec<_> =
                choices.iter().map(|choice| halves(text(choice), words, from_end)).collect::<Option<_>>()?;
            let (names, ends): (BTreeSet<&str>, BTreeSet<&str>) = all.iter().copied().unzip();
            // Several referendum questions have the same answers without being parts.
            let may_be = one_paper || are_parts(&names) || are_parts(&ends);
            let ends_differ = are_parts(&names) || (ends.len() > names.len() && !are_parts(&ends));
            (may_be && names.len() > 1 && ends.len() > 1 && names.len() * ends.len() == all.len())
                .then_some((all, ends_differ))
        })?;
    let added = |by_end: bool| {
        let parts = choices.iter().zip(&all).filter(|(_, (name, end))| !is_total(name) && !is_total(end));
        Change::Called(
            parts.map(|(choice, (name, end))| (*choice, (*if by_end { end } else { name }).to_owned())).collect(),
        )
    };
    let mut answers = vec![
        (say!("those that begin alike are added up"), added(false)),
        (say!("those that end alike are added up"), added(true)),
        (say!("no, each for itself"), Change::None),
    ];
    answers.swap(0, usize::from(ends_differ));
    let mut alike = choices.iter().zip(&all).filter(|(_, (name, _))| *name == all[0].0).map(|(choice, _)| text(choice));
    let (one, other) = alike.next().zip(alike.next())?;
    Some(Doubt {
        question: say!("Does each choice have several columns, as “{one}” and “{other}” suggest?"), answers
    })
}

/// Asks whether to merge contests whose titles are all sexes or voting methods, such as `Men` and `Women`.
pub(super) fn contests_of_parts(Judged { contests, facts, .. }: &Judged) -> Option<Doubt> {
    let titles: Vec<&str> = contests.iter().map(|sums| &*facts.contests[sums.contest as usize].text).collect();
    let ([one, other, ..], true) = (&titles[..], titles.iter().all(|title| is_part(title))) else { return None };
    Some(Doubt {
        question: say!("Does each choice have several columns, as “{one}” and “{other}” suggest?"),
        answers: vec![(say!("all of them, added up"), Change::Together), (say!("no, each for itself"), Change::None)],
    })
}

/// Whether a text names a sex or a voting method.
fn is_part(text: &str) -> bool {
    Word::Sex.is(text) || words::is_way(text)
}

/// Splits a header after its first `words` words, or before its last ones if `from_end`.
fn halves(header: &str, words: usize, from_end: bool) -> Option<(&str, &str)> {
    const BETWEEN: [char; 4] = [' ', '_', '.', '-'];
    let mut ends = header.match_indices(BETWEEN).map(|(at, _)| at).filter(|at| !header[..*at].ends_with(BETWEEN));
    let at = if from_end { ends.nth_back(words - 1) } else { ends.nth(words - 1) }?;
    Some((&header[..at], header[at..].trim_start_matches(BETWEEN)))
}

/// The change that adds the votes of each column `i` to those of column `team[i]`, in all contests.
fn join(columns: &[&Column], team: &[usize], facts: &Facts) -> Change {
    let choice = |at: usize| facts.choices.iter().position(|choice| choice.text == columns[at].name).map(index);
    let pairs = team.iter().enumerate().filter_map(|(at, to)| choice(at).zip(choice(*to)));
    let in_contests = |(one, other)| (0..index(facts.contests.len())).map(move |contest| ((contest, one), other));
    Change::Join(pairs.flat_map(in_contests).collect())
}
