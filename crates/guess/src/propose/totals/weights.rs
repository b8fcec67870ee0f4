//! Finds weighted ballots that reach the reader of tables. A voter with their votes looks like a candidate with theirs.

use std::collections::BTreeSet;

use saylau_draft::ask::common::{are_weights, weighted_voters};
use saylau_draft::ask::{Answer, Argument, Check, DraftError};
use saylau_draft::request::DraftChoices;
use saylau_draft::words::choices::{has_capitals, is_personal_name};
use saylau_draft::words::figures::{could_weigh, weight_in};
use saylau_draft::words::votes::{number_of, office};
use saylau_draft::words::{has, has_any, has_digit, heads_weight, is, is_marked, quoted_names, range, suggested_role};
use saylau_reading::Reading;
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{self, Header, Word};
use saylau_statement::compile::visible;
use saylau_statement::says_total;
use saylau_tally::message::say;

use crate::propose::sample::cells::is_answer;
use crate::propose::totals::reading::TableReading;
use crate::propose::totals::relation::MAX_OFFERED;
use crate::state::OpenTable;
use crate::state::rows::cells;

/// Fewer than one ballot in this many is blank or spoilt, as a rule.
const SPOILT_ONE_IN: usize = 7;

/// The totals of one motion have no more rows: for, against, abstained, blank, invalid and their sum.
const MAX_ANSWERS: usize = 6;

/// A table with a row for each voter, which has their weight and what they chose.
pub struct WeightedVoters<'t> {
    voters: &'t Column,
    /// The columns that may have the weights.
    weights: Vec<&'t Column>,
    /// The columns of the choices, if the weight stands once more below the chosen one.
    spread: Vec<usize>,
}

impl<'t> WeightedVoters<'t> {
    pub fn find(open @ OpenTable { table, .. }: &'t OpenTable, choices: &DraftChoices) -> Option<Self> {
        let is_open = |column: &&Column| open.is_unassigned(column.at);
        let all = || table.columns.iter().filter(is_open);
        let is_choice = |text: &str| if choices.answers() { is_answer(text) } else { is_name(text) };
        let recurs = |column: &Column| column.kind == Kind::Text && 2 * column.distinct <= column.filled + 1;
        // A voter may have a row for each office.
        let is_own = |column: &Column| !recurs(column) || Word::Person.heads(&column.name);
        let voters =
            all().find(|column| column.kind == Kind::Text && !column.time && column.filled > 2 && is_own(column))?;
        if table.turned
            || open.is_rearranged
            || matches!(voters.header, Some(Header::Place | Header::Party | Header::List))
            || (has(&voters.name, "candidates") && !Word::Person.heads(&voters.name))
        {
            return None;
        }
        let (named, others): (Vec<_>, Vec<_>) = all()
            .filter(|column| column.at > voters.at)
            .partition(|column| is_choice(&column.name) && may_have_marks(column));
        let all = others.iter().copied().filter(|column| could_weigh(&column.name, &cells(column)));
        let weights = Some(all.take(MAX_OFFERED).collect::<Vec<_>>()).filter(|all| !all.is_empty())?;
        let has_names = |column: &&Column| {
            let is_headed = choices.answers() || office(&column.name).is_some() || has(&column.name, "candidates");
            let chosen = || cells(column).into_iter().filter(|cell| is_choice(cell)).count();
            recurs(column) && (is(&column.name, "chosen") || (is_headed && 2 * chosen() > table.rows()))
        };
        let rows = || (0..table.rows()).filter(|row| !says_total(voters.text(*row)));
        let chosen = |row: usize| named.iter().filter(move |column| is_chosen(column, row));
        // A single word may head anything that is ticked for some of the candidates.
        let are_named = choices.answers() || named.iter().all(|column| is_personal_name(&column.name));
        let are_ballots = |fits: &dyn Fn(&Column, usize) -> bool| {
            let is_ballot = |row: usize| {
                (1..named.len()).contains(&chosen(row).count()) && chosen(row).all(|column| fits(column, row))
            };
            let odd = rows().filter(|row| !is_ballot(*row)).count();
            odd * if are_named { 2 } else { SPOILT_ONE_IN } < table.rows()
        };
        if others.iter().any(has_names) || are_ballots(&|column, row| column.number(row) < 2) {
            return Some(Self { voters, weights, spread: Vec::new() });
        }
        let has_split_answer = choices.answers() && rows().any(|row| chosen(row).count() > 1);
        let is_spread = |own: &&Column| are_ballots(&|column, row| column.text(row) == own.text(row));
        let weights = vec![weights.into_iter().find(is_spread).filter(|_| !has_split_answer)?];
        Some(Self { voters, weights, spread: named.iter().map(|column| column.at).collect() })
    }

    pub fn answers(&self, choices: &DraftChoices) -> Vec<Answer> {
        let answer = |column: &&Column| {
            weighted_voters(Some(self.voters.at), (column.at, &column.name), &self.spread, choices.answers())
        };
        self.weights.iter().map(answer).collect()
    }
}

/// The question to ask if such voters would be counted as the choices, or on only one of their motions. It comes
/// before any about their names.
pub(crate) fn voters_question(taken: &TableReading, choices: &DraftChoices) -> Option<DraftError> {
    let is_open =
        choices.decides() && !(choices.describe_votes() || taken.is_chosen || taken.reading.roles.votes.is_empty());
    let found = is_open.then(|| WeightedVoters::find(taken.open, choices))?;
    let (roles, chosen) = (&taken.reading.roles, &taken.reading.roles.choices);
    let is_lost_motion = |column: &&Column| {
        let answers = || cells(column).into_iter().filter(|cell| is_answer(cell)).count();
        choices.answers()
            && column.kind == Kind::Text
            && !chosen.contains(&column.at)
            && taken.open.is_unassigned(column.at)
            && (suggested_role(&column.name).is_none() || number_of(&column.name, "question").is_some())
            && 2 * answers() > taken.table.rows()
    };
    let lost: Vec<&Column> = taken.table.columns.iter().filter(is_lost_motion).collect();
    let question = match found.as_ref().map(|found| found.voters).filter(|voters| chosen.contains(&voters.at)) {
        Some(voters) => say!("Does “{}” name the voters or the choices?", visible(&voters.name)),
        None => say!(
            "“{}” has answers too, and would not be counted. Is it a further motion?",
            visible(&lost.first()?.name)
        ),
    };
    let answers = match (found, &taken.table.at(&roles.votes)[..]) {
        (Some(found), _) => found.answers(choices),
        (None, [weights])
            if roles.places.is_empty() && roles.contests.is_empty() && taken.table.rows() > MAX_ANSWERS =>
        {
            let motions: Vec<usize> = chosen.iter().copied().chain(lost.iter().map(|column| column.at)).collect();
            let mut answer = weighted_voters(None, (weights.at, &weights.name), &[], true);
            answer.arguments.insert(0, Argument::column("choice", range(&motions)));
            vec![answer]
        }
        _ => return None,
    };
    Some(DraftError::ask(
        Check::BallotsOrTotals,
        taken.open.called(),
        question,
        answers.into_iter().chain([as_read(taken)]),
    ))
}

/// Whether a text may be a candidate's name. Candidates have marks too, under `Elected` or `New Member`.
fn is_name(text: &str) -> bool {
    text.starts_with(char::is_uppercase)
        && has_capitals(text)
        && !has_digit(text)
        && (is_personal_name(text) || suggested_role(text).is_none())
        && !(Word::Winner.heads(text) || Word::Office.is(text) || words::is_of_sex(text))
        && !has_any(text, &["attendee", "elected", "admits"])
}

fn is_chosen(column: &Column, row: usize) -> bool {
    column.number(row) > 0 || is_marked(column.text(row)) == Some(true)
}

/// Whether a column has marks or figures, but not in every row.
fn may_have_marks(column: &Column) -> bool {
    let cells = cells(column);
    !has(&column.name, "of-votes")
        && (0..cells.len()).any(|row| !is_chosen(column, row))
        && 2 * cells.iter().filter(|cell| is_marked(cell).is_some() || weight_in(cell).is_some()).count() > cells.len()
}

/// The question to ask if a table of ballots has a column that may be weights, as in votes of shareholders or owners.
pub fn weights_question(open: &OpenTable, reading: &Reading) -> Option<DraftError> {
    let is_weight = |column: &&Column| {
        column.kind != Kind::Text
            && column.distinct > 1
            && (heads_weight(&column.name)
                || (column.account == Some(words::Account::Total) && !column.numbering)
                || (column.header.is_none() && !column.coded() && words::ends_in_votes(&column.name)))
    };
    let column = open.table.columns.iter().find(is_weight).filter(|_| reading.facts.ballots)?;
    let (question, mut ways) = are_weights(&visible(&column.name), column.at + 1);
    for way in &mut ways {
        way.arguments.insert(0, Argument::column("choice", reading.roles.choices[0] + 1));
    }
    Some(DraftError::ask(Check::Weights, open.called(), question, ways))
}

/// The answer that states the proposed columns.
pub fn as_read(taken: &TableReading) -> Answer {
    let roles = &taken.reading.roles;
    let names = Argument::column(if taken.is_wide() { "option" } else { "choice" }, range(&roles.choices));
    let votes = (!taken.is_wide()).then(|| Argument::column("votes", range(&roles.votes)));
    let options = taken.reading.names();
    Answer::new(
        [names].into_iter().chain(votes),
        say!("the votes are those of {}", quoted_names(options.collect::<BTreeSet<_>>())),
    )
}
