//! Finds the names of candidates and lists, where ballots are counted by their numbers or their parties.

use std::collections::BTreeMap;

use saylau_draft::ask::{Answer, Argument, Check};
use saylau_draft::words::choices::{column_of_names, one_name_each, role};
use saylau_draft::words::{is_all, sanitized};
use saylau_sheets::alike::fold;
use saylau_statement::{Role, are_code_and_name};
use saylau_tally::message::say;

use super::BallotSet;
use super::contests::{Contest, Vote};
use super::table::Table;
use crate::propose::{BallotContext, Stop};

/// The column of the names beside a `choice` that is a code or a party. The name of a voter stands once.
fn names_beside(table: &Table, choice: usize) -> Option<usize> {
    let mut headers = table.columns[..table.file()].iter().map(|column| column.header.as_str());
    let own = &table.columns[choice];
    if let Some(at) = headers.clone().position(|header| are_code_and_name(&own.header, header)) {
        return Some(at).filter(|at| !table.columns[*at].is_told && !table.columns[*at].codes.is_empty());
    }
    let at = match own {
        codes if codes.is_coded() => column_of_names(headers, choice),
        parties if parties.hint == Some(Role::Party) => headers.position(|header| is_all(header, "surname")),
        _ => None,
    }?;
    let names = &table.columns[at];
    let recur = names.ballots.iter().any(|ballots| *ballots > 1);
    (recur && !names.is_told && !names.is_coded() && names.hint != Some(Role::Voter)).then_some(at)
}

/// That column, if the count needs it: an option or the ballot paper uses the names, or one stands for spoilt ballots.
pub(super) fn needed_names(table: &Table, choice: usize, asking: &BallotContext) -> Option<usize> {
    let codes = &table.columns[choice];
    let at = names_beside(table, choice).filter(|at| codes.is_coded() && table.determines(choice, *at))?;
    let names = &table.columns[at];
    let is_used = |name: &String| asking.listed.contains(&fold(name)) || asking.hints.invalid.contains(name);
    let is_spoilt = |group| {
        !names.values[names.code(group)].is_empty()
            && names.spoilt[names.code(group)].is_some()
            && codes.spoilt[codes.code(group)].is_none()
    };
    (names.values.iter().any(|name| !name.is_empty() && is_used(name)) || table.groups().any(is_spoilt)).then_some(at)
}

/// Asks if the ballots of a `runoff` give a code to another candidate than those of the `first` round did.
pub(super) fn ensure_same(
    first: &Contest,
    runoff: &Contest,
    all: &[BallotSet],
    asking: &BallotContext,
) -> Result<(), Stop> {
    let is_counted =
        |code: &String| first.papers.iter().flat_map(|paper| &paper.options).any(|option| option.name == *code);
    for (code, now) in runoff.names.labels.iter().filter(|(code, _)| is_counted(code)) {
        let is_other = |before: &&String| *before != now && first.names.labels.values().any(|name| name == now);
        if let Some(before) = first.names.labels.get(code).filter(is_other) {
            let table = &all[runoff.parts[0].table].table;
            let names = names_beside(table, runoff.parts[0].choice).map(|at| &table.columns[at]);
            let answer = names.map(|names| {
                let options =
                    [Argument::column("choice", names.option()), Argument::column("none", runoff.parts[0].choice + 1)];
                Answer::new(options, say!("only “{}” counts", names.display_name()))
            });
            let question = say!(
                "“{code}” is “{before}” in the first round, and “{now}” in the runoff. Which column holds the votes?"
            );
            return Err(asking.unclear(Check::RunoffMismatch, sanitized(&question), answer));
        }
    }
    Ok(())
}

/// The name of each such choice of a `contest`; `None` unless every ballot bears it out.
pub(super) fn find(contest: &Contest, all: &[BallotSet], asking: &BallotContext) -> Option<BTreeMap<String, String>> {
    let elects_people = asking.choices.decides() && !asking.elects_lists() && contest.vote != Vote::List;
    let mut pairs = Vec::new();
    for part in &contest.parts {
        let table = &all[part.table].table;
        let choice = &table.columns[part.choice];
        // Only their parties tell namesakes apart.
        let is_party = !choice.is_coded();
        let names = &table.columns[names_beside(table, part.choice).filter(|_| elects_people || !is_party)?];
        let mut codes: Vec<_> = part.groups().map(|group| (choice.code(group), names.code(group))).collect();
        codes.sort_unstable();
        codes.dedup();
        codes.retain(|(code, _)| {
            choice.spoilt[*code].is_none() && !choice.values[*code].is_empty() && role(&choice.values[*code]).is_none()
        });
        for (code, name) in codes.into_iter().map(|(code, name)| (&choice.values[code], &names.values[name])) {
            pairs.push((code.as_str(), if is_party { format!("{name} ({code})") } else { name.clone() }));
        }
    }
    one_name_each(pairs.iter().map(|(code, name)| (*code, name.as_str())))
}
