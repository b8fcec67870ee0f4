//! States a contest, its rule and its ballot papers, alike for every shape of file.

use std::collections::BTreeSet;

use saylau_statement::compile::{BallotOption, Contest, Rule, visible};
use saylau_tally::message::{Message, say};
use saylau_tally::titles::seats_in;

use crate::request::{DraftChoices, DraftKind};
use crate::words::answer;

/// The id of a contest that is the only one.
pub const CONTEST: &str = "contest";

/// A contest of the kind that the user names. `titles` may state its seats, and there may be `several` that fill seats.
pub fn contest<'t>(
    id: &str,
    titles: impl IntoIterator<Item = &'t str>,
    several: bool,
    choices: &DraftChoices,
) -> Contest {
    let is_national = matches!(choices.kind, DraftKind::MajilisConstituency | DraftKind::Senate);
    let (seats, seats_assumed) = if choices.has_seats_column() {
        (choices.seats, None)
    } else {
        seats(titles.into_iter().filter(|_| choices.rule.is_some()), choices.seats, several)
    };
    let DraftChoices { rule: kind, bar, base, method, ranked, .. } = choices.clone();
    Contest {
        id: id.to_owned(),
        kind: choices.kind.name(),
        unconfirmed: is_national.then_some("constituencies").into_iter().collect(),
        unstated_invalid_is_zero: choices.kind != DraftKind::Custom || base.as_deref() == Some("ballots"),
        is_question: choices.answers(),
        rule: (choices.kind == DraftKind::Custom).then_some(Rule {
            kind,
            seats,
            seats_assumed,
            bar,
            base,
            method,
            ranked,
        }),
        ..Contest::default()
    }
}

/// The number of seats, and why to check it. The user's number overrides a title such as `Ward 3 (1 seat)`, unless
/// there are `several` contests, since it applies to all of them.
fn seats<'t>(
    mut titles: impl Iterator<Item = &'t str>,
    given: Option<u64>,
    several: bool,
) -> (Option<u64>, Option<Message>) {
    match titles.find_map(|title| Some((title, seats_in(title)?))) {
        Some((_, seats)) if given == Some(seats) => (given, None),
        Some((title, _)) if given.is_some() && !several => {
            (given, Some(say!("the title gives another number of seats: “{title}”")))
        }
        Some((title, seats)) => (Some(seats), Some(say!("the number of seats comes from the title “{title}”"))),
        None => (given, given.filter(|_| several).map(|seats| say!("each vote fills {seats} {seats|seat|seats}"))),
    }
}

/// Whether an option is allowed on the ballot paper. Only custom elections of candidates allow write-ins.
pub fn may_stand(option: &BallotOption, choices: &DraftChoices) -> bool {
    option.role != Some("write-in") || (choices.kind == DraftKind::Custom && !choices.answers())
}

/// The answer that a question's ballot paper lacks. A program writes no row for one that nobody gave.
pub fn missing_answer(options: &[BallotOption], choices: &DraftChoices) -> Option<BallotOption> {
    let [only] = options else { return None };
    let (role, words) = if answer(&only.name).filter(|_| choices.answers())? {
        ("no", ["No", "Нет"])
    } else {
        ("yes", ["Yes", "Да"])
    };
    let name = words[usize::from(!only.name.is_ascii())].to_owned();
    Some(BallotOption { id: name.clone(), name, role: Some(role), party: None })
}

/// The ballot paper with the options that were `found`, each in a role that this kind of vote has.
pub fn paper(found: &[BallotOption], choices: &DraftChoices, assumed: &mut Vec<Message>) -> Vec<BallotOption> {
    let (mut roles, mut paper) = (BTreeSet::new(), Vec::new());
    for option in found {
        let name = visible(&option.name);
        if !may_stand(option, choices) {
            assumed.extend((!choices.answers()).then(|| say!("the law has no names written in: the votes of {name} are not counted, and you have to say what they are")));
            continue;
        }
        let role = match option.role {
            _ if choices.answers() => answer(&name).map(|is_yes| if is_yes { "yes" } else { "no" }),
            Some("against-all") if choices.counts_rounds() => {
                assumed.push(say!("{} is counted like a candidate, and can win", name));
                None
            }
            role => role.filter(|role| !matches!(*role, "yes" | "no")),
        };
        // A ballot paper has each role once.
        paper.push(BallotOption {
            role: role.filter(|role| *role == "withdrawn" || roles.insert(*role)),
            ..option.clone()
        });
    }
    paper.extend(missing_answer(found, choices));
    paper
}
