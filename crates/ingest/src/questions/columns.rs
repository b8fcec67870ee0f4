//! Asks about the columns that the count does not use.

use saylau_i18n::message::{Message, msg};
use saylau_sources::values::{decimal, percentage};
use saylau_tally::count::Account;

use super::asker::{role_name, skip_rows};
use super::question::{Answer, Argument};
use super::{Asker, Check, column_subject, listed};
use crate::dictionary::cells::{days, is_nothing, mark};
use crate::dictionary::names::is_contender;
use crate::dictionary::role::Role;
use crate::dictionary::words::{self, Match};
use crate::table::evidence::{has_gaps, names_code};
use crate::table::figures::{figures, is_descriptive, sums};
use crate::table::filter::RowFilter;
use crate::table::rows::Column;
use crate::table::{Shape, Table, Value};

pub(crate) fn ignore(table: &Table, column: usize) -> Answer {
    table.answer(Role::None, &[column], msg!("choice-not-needed"))
}

/// Asks about each column without a role that may bear on the count. Those with figures are only checked
/// `with_figures`.
pub(crate) fn check_unused(table: &Table, with_figures: bool, asker: &mut Asker) {
    let choices = Some(table.columns(Role::Choice))
        .filter(|choices| !choices.is_empty())
        .unwrap_or_else(|| table.columns(Role::Party));
    let choice = (!choices.is_empty()).then(|| table.joined(&choices));
    let mut unlikely = Vec::new();
    for column in
        table.open_where(|column| !table.filled(*column).is_empty() && !asker.is_other_question(table, *column))
    {
        let values = table.values(column);
        let is_figure = table.has_numbers(column);
        if let Some(answer) = likely_votes(table, column) {
            let text = msg!("ask-possible-votes", column = table.label(column), samples = samples(table, column));
            let (place, answers) = (table.place_of(column, |cell| !cell.is_empty()), [answer, ignore(table, column)]);
            asker.ask_unless(column_subject(table, column), Check::ColumnUnexplained, place, text, answers);
            continue;
        }
        // All figures of a reduced column are one value.
        let is_constant = values.len() < 2 && !(is_figure && table.reduced.contains_key(&column));
        if is_constant && (!is_figure || table.counted.len() > 1 || table.shape == Some(Shape::Ballots))
            || table.explained.contains(&column)
            || (is_descriptive(table, column) && !may_be_voting_rights(table, column))
            || (is_figure && !with_figures)
        {
            continue;
        }
        let cells = (!table.reduced.contains_key(&column)).then(|| &table.rows.columns[column]);
        let beside_choice = cells.zip(choice.as_ref());
        let is_one_to_one = beside_choice
            .is_some_and(|(cells, choice)| table.determines(cells, choice) && table.determines(choice, cells));
        let is_only_on_spoilt = beside_choice.is_some_and(|(cells, choice)| {
            table.counted.iter().all(|row| {
                cells.cell(row).is_empty() || is_nothing(choice.cell(row)) || words::no_vote(choice.cell(row)).is_some()
            })
        });
        let has_one_row_each = choice.as_ref().is_some_and(|choice| choice.values.len() + 1 >= table.counted.len())
            && table.shape == Some(Shape::Long);
        if (is_one_to_one && !(is_figure && has_one_row_each)) || (is_only_on_spoilt && !is_figure) {
            continue;
        }
        let question = if is_figure { about_figures(table, column) } else { about_text(table, column, beside_choice) };
        if let Some((text, mut answers)) = question {
            // Most columns that the dictionary does not know only describe their rows.
            let header = &table.headers[column];
            let may_count = if is_figure {
                table.shape == Some(Shape::Wide)
                    || (table.contains_ballots() && words::has_any(header, &["weight", "weighting"]))
                    || may_be_voting_rights(table, column)
                    || words::header_role(header).is_some_and(|role| matches!(role, Role::Account(_)))
            } else {
                words::has_any(header, &["uncounted", "checked"])
                    || !words::is(table.cell(table.counted.nth(0), column), "marked")
            };
            let place = is_figure
                .then(|| failing_sum(table))
                .flatten()
                .map_or_else(|| table.head.name.clone(), |row| table.place(row));
            if may_count {
                answers.push(ignore(table, column));
                asker.ask_unless(column_subject(table, column), Check::ColumnUnexplained, place, text, answers);
            } else if table.group != Some(column) {
                unlikely.push((column, place, text, answers));
            }
        }
    }
    // One answer dismisses all of these.
    let columns: Vec<usize> = unlikely.iter().map(|(column, ..)| *column).collect();
    for (column, place, text, answers) in unlikely {
        let answers = [table.answer(Role::None, &columns, msg!("choice-not-needed"))].into_iter().chain(answers);
        asker.ask_unless(column_subject(table, column), Check::ColumnUnexplained, place, text, answers);
    }
}

/// Returns `true` if a column has no plain figures, but cells such as `1.2E+03`, `120 (45%)` or `#REF!`.
fn has_odd_figures(table: &Table, column: usize) -> bool {
    let is_odd =
        |cell: &str| cell.starts_with(|first: char| first.is_numeric() || first == '#') && days(cell).is_empty();
    let may_be_votes = words::has(&table.headers[column], "votes") && table.shape == Some(Shape::Ballots);
    !table.has_numbers(column) && (may_be_votes || !is_descriptive(table, column)) && table.mostly(column, is_odd)
}

/// Returns how to count an unused column whose header or place suggests votes, whatever the pattern of its cells.
fn likely_votes(table: &Table, column: usize) -> Option<Answer> {
    let (header, choices) = (&table.headers[column], table.columns(Role::Choice));
    let answer = |role, columns: &[usize], meaning| Some(table.answer(role, columns, meaning));
    if table.shape == Some(Shape::Wide) && has_odd_figures(table, column) {
        let mut options = [table.columns(Role::Option), vec![column]].concat();
        options.sort_unstable();
        return answer(Role::Option, &options, msg!("choice-further-votes"));
    } else if table.shape != Some(Shape::Ballots) {
        let has_years = words::is(header, "year") && table.filled(column).len() > 1;
        return if has_years { answer(Role::Contest, &[column], msg!("choice-separate-votes")) } else { None };
    }
    let continues = |choice: &usize| {
        let own = &table.headers[*choice];
        choice + 1 == column
            && (header.is_empty()
                || header.starts_with("Unnamed")
                || header.strip_prefix(own).is_some_and(|rest| rest.starts_with('.')))
    };
    match words::match_header(header) {
        _ if table.explained.contains(&column) => None,
        found
            if found == Some((Role::Votes, Match::Documented))
                || (words::has(header, "votes") && has_odd_figures(table, column)) =>
        {
            Some(Answer::advice(msg!("hint-plain-figures")))
        }
        _ if words::is(header, "size") => answer(Role::Weight, &[column], msg!("choice-ballot-weights")),
        _ if !table.has_numbers(column) && (words::is(header, "office") || choices.iter().any(continues)) => {
            answer(Role::Choice, &[choices, vec![column]].concat(), msg!("choice-another-contest"))
        }
        _ => None,
    }
}

/// Returns the columns whose figures are votes.
pub(super) fn vote_columns(table: &Table) -> Vec<usize> {
    table.columns_where(|role| matches!(role, Role::Votes | Role::Option))
}

fn unused_figures(table: &Table) -> Vec<usize> {
    table
        .open_columns()
        .into_iter()
        .filter(|column| table.has_numbers(*column) && !is_descriptive(table, *column))
        .collect()
}

/// Returns the first row in which the unused figures do not add up to the votes, if they do in the first.
fn failing_sum(table: &Table) -> Option<usize> {
    let votes = sums(table, &vote_columns(table));
    let first = votes.iter().zip(sums(table, &unused_figures(table))).position(|(votes, sum)| *votes != sum)?;
    (first > 0 && table.shape != Some(Shape::Ballots)).then(|| table.counted.nth(first))
}

fn samples(table: &Table, column: usize) -> Message {
    listed(table.values(column).iter().map(|value| value.text.as_ref()))
}

fn about_figures(table: &Table, column: usize) -> Option<(Message, Vec<Answer>)> {
    let text = msg!("ask-unassigned-figures", column = table.label(column));
    if table.shape == Some(Shape::Ballots) {
        // Different numbers that are far too large for weights identify their rows.
        let is_code = table.values(column).iter().all(|value| {
            [false, true]
                .into_iter()
                .find_map(|has_comma| decimal(&value.text, has_comma))
                .is_none_or(|number| number > 999_999_999.into())
        });
        let answers = vec![
            table.answer(Role::Weight, &[column], msg!("choice-ballot-weights")),
            table.answer(Role::Station, &[column], msg!("choice-stations")),
            table.answer(Role::Ballot, &[column], msg!("choice-ballot-numbers")),
        ];
        return (!is_code).then_some((text, answers));
    }
    if names_code(&table.headers[column]) {
        return None;
    }
    let votes = vote_columns(table);
    let counted = sums(table, &votes);
    let with_invalid = sums(table, &[votes.clone(), table.columns(Role::Account(Account::Invalid))].concat());
    if [&counted, &with_invalid].contains(&&figures(table, column)) || sums(table, &unused_figures(table)) == counted {
        return None;
    }
    let role = if table.shape == Some(Shape::Long) { Role::Votes } else { Role::Option };
    let mut further = [votes, vec![column]].concat();
    further.sort_unstable();
    let likely = words::header_role(&table.headers[column])
        .filter(|role| matches!(role, Role::Account(_)))
        .unwrap_or(Role::Account(Account::Invalid));
    let others = table.columns(likely);
    let replaced = (likely != Role::Account(Account::Invalid) && !others.is_empty())
        .then(|| table.column_option(Role::None, &others));
    let account = Answer::new(
        [table.column_option(likely, &[column])].into_iter().chain(replaced),
        msg!("choice-is-figure", likely = role_name(likely)),
    );
    Some((text, vec![table.answer(role, &further, msg!("choice-further-votes")), account]))
}

fn about_text(
    table: &Table,
    column: usize,
    beside_choice: Option<(&Column, &Column)>,
) -> Option<(Message, Vec<Answer>)> {
    let values = table.values(column);
    let all: u64 = values.iter().map(|value| value.rows).sum();
    let is_flag = values.iter().any(|value| value.text.is_empty())
        || values.iter().all(|value| mark(&value.text).is_some())
        || (beside_choice.is_some() || table.shape == Some(Shape::Wide))
            && values.iter().any(|value| 5 * value.rows >= 4 * all);
    // `row-status` asks about these words with better answers.
    let has_status = values.iter().any(|value| words::has(&value.text, "uncounted"));
    let divides = beside_choice.is_some_and(|(cells, choice)| {
        // Every group may have spoilt ballots, and votes against all.
        let is_name = |name: &String| !is_nothing(name) && words::no_vote(name).is_none() && is_contender(name);
        let (is_name, mut groups): (Vec<bool>, _) =
            (choice.values.iter().map(is_name).collect(), vec![None; choice.values.len()]);
        let mut named = table.counted.iter().filter(|row| is_name[choice.code(*row)]);
        named.all(|row| *groups[choice.code(row)].get_or_insert(cells.code(row)) == cells.code(row))
            && groups.iter().flatten().min() != groups.iter().flatten().max()
            && (values.len() as u64) < all
            && table.filled(column).len() > 1
    });
    let (label, samples) = (table.label(column), samples(table, column));
    if (!is_flag || table.shape == Some(Shape::Long)) && divides {
        let answers = [(Role::Contest, msg!("choice-separate-votes")), (Role::Party, msg!("choice-parties"))];
        let answers = answers.map(|(role, meaning)| table.answer(role, &[column], meaning));
        return Some((msg!("ask-candidate-groups", label, samples), answers.into()));
    }
    if !is_flag || has_status {
        return None;
    }
    let rarest = values.iter().min_by_key(|value| (values.len() > 2 && !value.text.is_empty(), value.rows))?;
    if let Some(usual) = values.iter().max_by_key(|value| value.rows)
        && values.len() > 2
        && has_gaps(table, column)
    {
        let only = RowFilter::only(&table.reference(column), &usual.text).option();
        return Some((
            msg!("ask-filter-column", label, samples),
            vec![Answer::new([only], msg!("choice-skip-filled"))],
        ));
    }
    let mut answers = vec![skip_rows(table, column, &rarest.text)];
    if table.shape == Some(Shape::Ballots) && !rarest.text.is_empty() {
        let spoilt = [Argument::new("invalid", &rarest.text), Argument::new("confirm", column_subject(table, column))];
        answers.push(Answer::new(spoilt, msg!("choice-are-spoilt")));
        answers.push(table.answer(
            Role::Choice,
            &[table.columns(Role::Choice), vec![column]].concat(),
            msg!("choice-another-contest"),
        ));
    }
    Some((msg!("ask-filter-column", label, samples), answers))
}

/// Returns `true` if ballots have percentages that can be shares of one whole.
fn may_be_voting_rights(table: &Table, column: usize) -> bool {
    let is_share = words::is_share(&table.headers[column]) || table.mostly(column, |cell| cell.ends_with('%'));
    if !(table.contains_ballots() && is_share && table.has_numbers(column)) {
        return false;
    }
    let share = |value: &Value| percentage(&value.text)?.checked_mul(value.rows.into());
    table
        .filled(column)
        .iter()
        .filter_map(share)
        .try_fold(101.into(), |left, share| (share <= left).then(|| left - share))
        .is_some()
}
