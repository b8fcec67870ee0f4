//! Asks for the rule or the seats that one of several questions lacks, and proposes what its answers suggest.

use saylau_i18n::message::msg;
use saylau_sources::titles::seats_in;
use saylau_tally::{Kind, Rule};

use super::agenda::Terms;
use super::contests::{Contest, Part};
use super::{Answer, Argument, Request, Role};
use crate::questions::{Asker, Check, listed};

pub(super) fn check(contests: &[Contest], request: &Request, asker: &mut Asker) {
    if !request.asks_for_rules || request.choices.kind != Kind::Custom {
        return;
    }
    let is_question = |contest: &&Contest| {
        let is_of_meeting = request.choices.has_named_rules() || contest.parts.iter().all(Part::contains_ballots);
        contest.follows.is_none() && contest.terms.name.is_some() && is_of_meeting
    };
    let questions: Vec<(&Contest, u64)> =
        contests.iter().filter(is_question).map(|own| (own, most_marks(own))).collect();
    let has_several_marks = questions.iter().any(|(_, marks)| *marks > 1);
    for (contest, marks) in questions {
        let (terms @ Terms { choices, named, name }, table) = (&contest.terms, contest.parts[0].table);
        let (title, has_column) = (name.as_deref().unwrap_or_default(), table.has(Role::Seats));
        let seats = |seats: u64| Answer::new([terms.option("seats", seats)], msg!("choice-seats", seats));
        let (text, answers) = match (choices.rule, choices.seats) {
            (None, _) => {
                let names = listed(contest.papers.iter().flat_map(|paper| &paper.names).map(String::as_str));
                (msg!("ask-question-rule", title, names), rules(contest, marks))
            }
            (Some(Rule::Plurality | Rule::Stv | Rule::PartyList), _) if has_column || seats_in(title).is_some() => {
                continue;
            }
            (Some(rule @ (Rule::Plurality | Rule::Stv | Rule::PartyList)), None) => {
                let likely = (rule == Rule::Plurality).then(|| seats(marks));
                let other = Answer::new([any_seats(terms)], msg!("choice-other-seats"));
                (msg!("ask-question-seats", title), likely.into_iter().chain([other]).collect())
            }
            (Some(Rule::Plurality), Some(several @ 2..))
                if named.seats.is_none() && marks == 1 && has_several_marks =>
            {
                (msg!("ask-seats-of-single-choice", title), vec![seats(1), seats(several)])
            }
            _ => continue,
        };
        asker.ask(Check::Rule, table.name(), text, answers);
    }
}

/// Returns the most names that a ballot of `contest` marks, or 1 if it has ranks, points or totals.
fn most_marks(contest: &Contest) -> u64 {
    let most = contest
        .parts
        .iter()
        .filter(|part| part.contains_ballots())
        .filter_map(|part| Some(part.most_choices()?.0))
        .max();
    if contest.is_ranked || contest.votes_each.is_some() { 1 } else { most.unwrap_or(0).max(1) as u64 }
}

fn any_seats(terms: &Terms) -> Argument {
    Argument { has_placeholder: true, ..terms.option("seats", "N") }
}

/// Returns the rules that suit ballots with up to this many `marks`, the likeliest first.
fn rules(contest: &Contest, marks: u64) -> Vec<Answer> {
    let (terms, part) = (&contest.terms, &contest.parts[0]);
    let rule = |rule: Rule| terms.option("rule", rule.name());
    let mut answers = Vec::new();
    let stated = terms.named.seats.or_else(|| seats_in(&contest.id));
    let seats = stated.unwrap_or(marks);
    if contest.is_ranked {
        answers.push(Answer::new([rule(Rule::InstantRunoff)], msg!("choice-rule-instant-runoff")));
    } else if seats == 1 && contest.votes_each.is_none() {
        answers.push(Answer::new([rule(Rule::Majority)], msg!("choice-rule-majority")));
    }
    answers
        .push(Answer::new([rule(Rule::Plurality), terms.option("seats", seats)], msg!("choice-rule-plurality", seats)));
    if stated.is_none() {
        answers.push(Answer::new([rule(Rule::Plurality), any_seats(terms)], msg!("choice-rule-other-seats")));
    }
    if !part.vote.is_only {
        answers.push(part.table.answer(Role::None, &part.vote.columns(), msg!("choice-not-a-vote")));
    }
    answers
}
