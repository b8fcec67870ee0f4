//! Withholds the cells of ballots that options such as `--same`, `--invalid` and `--skip` quote.
//!
//! A voter can write anything into a cell, such as a name or a mark agreed with a buyer. So a text is published only if
//! it is known to be one that many ballots share.

use std::collections::BTreeSet;

use saylau_ingest::import::{Role, words};
use saylau_record::secrecy::OMITTED;
use saylau_tally::count::Account;
use saylau_tally::election::Election;
use saylau_tally::mapping::{Column, Mapping, Meaning};
use saylau_tally::secrecy::is_custom;
use saylau_tally::text::Language;

/// The most digits of a number that stands for a candidate.
const MAX_CODE_DIGITS: usize = 3;

/// Returns `mapping` without the texts of its ballots. Each option or account that had any gets one entry that says so.
pub(super) fn withhold(mapping: &Mapping, election: &Election) -> Mapping {
    let mut public = mapping.clone();
    if !mapping.has_ballots() {
        return public;
    }
    // Under the law, the spellings are those of tellers, and observers must see for whom they were counted.
    let shows_spellings = !election.contests.iter().any(is_custom);
    let is_private = |text: &String, meaning: &mut String| {
        if Account::from_name(meaning).is_some() {
            !is_word_for_no_vote(text)
        } else {
            !shows_spellings && !is_code(text) && !is_name_of(text, meaning, (mapping, election))
        }
    };
    let meanings: BTreeSet<String> = public.choices.extract_if(.., is_private).map(|(_, meaning)| meaning).collect();
    public
        .choices
        .extend(meanings.into_iter().zip(1_u64..).map(|(meaning, number)| (format!("{OMITTED}{number}"), meaning)));
    for condition in public.only.iter_mut().filter(|condition| is_personal(&condition.column, mapping)) {
        condition.values = vec![OMITTED.to_owned()];
    }
    public
}

fn is_word_for_no_vote(text: &str) -> bool {
    text.is_empty() || words::no_vote(text).is_some() || Account::from_name(text).is_some()
}

fn is_code(text: &str) -> bool {
    text.len() <= MAX_CODE_DIGITS && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Returns `true` if `text` is the option's name on the ballot paper. It may follow the title of its contest.
fn is_name_of(text: &str, option: &str, (mapping, election): (&Mapping, &Election)) -> bool {
    let in_contest = mapping.contests.keys().find_map(|title| text.strip_prefix(title)?.strip_prefix(" / "));
    let papers = election.contests.iter().flat_map(|contest| &contest.constituencies);
    let option = papers.flat_map(|paper| &paper.options).find(|own| own.id.as_str() == option);
    option.is_some_and(|own| {
        Language::ALL.into_iter().any(|language| own.name.get(language) == in_contest.unwrap_or(text))
    })
}

/// Returns `true` if `column` has the choice, or identifies a ballot or its voter.
fn is_personal(column: &Column, mapping: &Mapping) -> bool {
    let mut columns = [Meaning::Choice, Meaning::Ballot].iter().filter_map(|meaning| mapping.columns.get(meaning));
    let role = column.header.as_deref().and_then(words::header_role);
    columns.any(|columns| columns.contains(column)) || matches!(role, Some(Role::Voter | Role::Ballot))
}

/// Removes the value from a `sentence` that ends in an option `--skip` or `--only`, if any of the `mappings` is that of
/// ballots. A place, a contest, a round and a status such as `cancelled` stay, because they say what the result covers.
pub fn withhold_filter(sentence: &mut String, mappings: &[Mapping]) {
    let starts = ["--skip ", "--only "].into_iter().filter_map(|option| Some(sentence.find(option)? + option.len()));
    let Some(start) = starts.min().filter(|_| mappings.iter().any(Mapping::has_ballots)) else { return };
    let filter = &sentence[start..];
    let full_stop = if filter.ends_with('.') { "." } else { "" };
    let Some((column, values)) = filter.trim_end_matches('.').trim_matches(['\'', '"']).split_once('=') else { return };
    if !divides_count(column, mappings) && !values.split(',').map(str::trim).all(is_status) {
        *sentence = format!("{}{column}={OMITTED}{full_stop}", &sentence[..start]);
    }
}

/// Returns `true` if the column with this header or position has places, contests or rounds.
fn divides_count(name: &str, mappings: &[Mapping]) -> bool {
    let is_named = |column: &Column| {
        column.header.as_ref().is_some_and(|header| header.to_lowercase() == name.to_lowercase())
            || column.position.is_some_and(|position| name.parse() == Ok(position))
    };
    let mut columns = mappings.iter().flat_map(|mapping| &mapping.columns);
    match columns.find(|(_, columns)| columns.iter().any(is_named)) {
        Some((meaning, _)) => {
            matches!(meaning, Meaning::Station | Meaning::Region | Meaning::Constituency | Meaning::Contest)
        }
        None => words::exact_role(name).is_some_and(|role| {
            matches!(role, Role::Station | Role::Region | Role::Constituency | Role::Contest | Role::Round)
        }),
    }
}

fn is_status(value: &str) -> bool {
    value.is_empty() || (value.chars().all(char::is_alphabetic) && words::has_any(value, &["counted", "uncounted"]))
}
