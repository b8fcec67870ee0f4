//! Decides what a row of a table holds, and completes the roles that follow from it.

use rustc_hash::FxHashSet;
use saylau_i18n::message::msg;
use saylau_tally::iter::single;

use super::roles::has_marks;
use super::{Answer, Argument, Request, Role, column_questions};
use crate::dictionary::cells::figure;
use crate::dictionary::words;
use crate::questions::asker::Confirm;
use crate::questions::{Asker, Check};
use crate::table::evidence::{is_identifier, is_mostly_distinct, possible_choices};
use crate::table::figures::is_descriptive;
use crate::table::{Shape, Table, trailer};

/// Returns the columns without a role that have figures and no header of another meaning, so may hold votes.
pub(crate) fn unknown_figures(table: &Table) -> Vec<usize> {
    let is_unknown = |column: &usize| {
        let header = &table.headers[*column];
        let is_term = words::exact_role(header).is_some_and(Role::is_figure);
        table.has_numbers(*column)
            && !table.explained.contains(column)
            && !is_term
            && !words::is(header, "total")
            && !is_descriptive(table, *column)
    };
    table.open_where(is_unknown)
}

fn headed(table: &Table, meaning: &str) -> Vec<usize> {
    table.open_where(|column| table.header_is(*column, meaning))
}

/// Returns `true` if no two rows agree in their place, contest, round and choice.
pub(crate) fn are_rows_distinct(table: &Table) -> bool {
    let keys = table.columns_where(|role| {
        role.is_place() || matches!(role, Role::Contest | Role::Round | Role::Choice | Role::Party)
    });
    let (keys, mut seen) = (table.joined(&keys), FxHashSet::default());
    let repeats = table.counted.iter().filter(|row| !seen.insert(keys.code(*row))).count();
    // A row that was pasted twice does not turn totals into ballots.
    2 * repeats < seen.len()
}

/// Uses as the choice a column that has protocol lines or that precedes the station columns.
pub(crate) fn infer_labels(table: &mut Table) {
    let figures = unknown_figures(table);
    if figures.is_empty() && !table.has(Role::Votes)
        || table.has_labels()
        || table.has(Role::Option)
        || table.identifies_ballots()
    {
        return;
    }
    let is_line = |cell: &str| matches!(words::exact_role(cell), Some(Role::Account(_)));
    let has_places = figures.len() > 1
        && figures.iter().all(|column| words::header_role(&table.headers[*column]) == Some(Role::Station));
    let has_labels = |column: &usize| {
        let values = table.filled(*column);
        !table.has_numbers(*column)
            && (has_places || (values.len() < 100 && values.iter().filter(|value| is_line(&value.text)).count() > 1))
    };
    if let Some(column) = table.open_columns().into_iter().find(has_labels) {
        table.infer(column, Role::Choice);
    }
}

/// Returns the columns that head the votes of a station each, if the table has its stations in columns.
pub(crate) fn station_columns(table: &Table) -> Vec<usize> {
    let stated: Vec<usize> =
        table.columns(Role::Station).into_iter().filter(|column| *column < table.width()).collect();
    if table.has(Role::Votes) || table.has(Role::Option) || !table.has_labels() || table.identifies_ballots() {
        return Vec::new();
    }
    if stated.len() > 1 && stated.iter().all(|column| table.has_numbers(*column)) {
        return stated;
    }
    let unknown = unknown_figures(table);
    let is_station = |column: &usize| {
        let header = &table.headers[*column];
        words::header_role(header).is_some_and(Role::is_place)
            || figure(header).is_some_and(|number| !(1900..2100).contains(&number))
    };
    let has_places = table.has_where(Role::is_place);
    if unknown.len() > 1 && !has_places && unknown.iter().all(is_station) && are_rows_distinct(table) {
        unknown
    } else {
        Vec::new()
    }
}

/// Sets the shape of a table, or asks how to read it.
pub(crate) fn decide(table: &mut Table, request: &Request, asker: &mut Asker) {
    if table.head.has_labelled_lines() && table.roles[..2] == [None, None] {
        table.roles[..2].copy_from_slice(&[Some(Role::Choice), Some(Role::Votes)]);
    }
    if !request.reading.is_strict {
        infer_choice(table);
        infer_only_choice(table);
        infer_votes(table);
    }
    // Under a list rule the party is the choice, and the candidate is only a preference within its list.
    if request.choices.is_for_lists() && table.has(Role::Party) && !request.reading.states(Role::Choice) {
        table.explained.extend(table.columns(Role::Choice));
        table.columns(Role::Choice).into_iter().for_each(|column| table.roles[column] = None);
    }
    let has_choice = table.has_labels();
    let are_marks = || {
        let (options, has_places) =
            (table.columns(Role::Option), table.has_where(|role| role.is_place() || role == Role::Contest));
        let has_signs = options.iter().any(|column| !table.filled(*column).is_empty() && !table.has_numbers(*column));
        let is_one_row_each = table.counted.len() < 2 || (has_places && are_rows_distinct(table));
        table.identifies_ballots()
            || (options.iter().all(|column| has_marks(table, *column)) && (has_signs || !is_one_row_each))
    };
    let has_ranks = table.columns(Role::Rank).len() > usize::from(has_choice);
    let ranks_names = table.has(Role::Preference) || table.has(Role::Score) || has_ranks;
    table.shape = if ranks_names && !table.has(Role::Votes) && !table.has(Role::Option) {
        Some(Shape::Ballots)
    } else if table.has(Role::Option) {
        Some(if are_marks() { Shape::Ballots } else { Shape::Wide })
    } else if has_choice && table.has(Role::Votes) {
        Some(Shape::Long)
    } else if has_choice
        && (table.identifies_ballots() || unknown_figures(table).is_empty() || !are_rows_distinct(table))
    {
        Some(Shape::Ballots)
    } else if !has_choice
        && !request.reading.is_strict
        && !table.identifies_ballots()
        && !unknown_figures(table).is_empty()
    {
        Some(Shape::Wide)
    } else {
        None
    };
    if table.contains_ballots() {
        // Once ballots are grouped, nothing shows that a column numbers their rows.
        let numbering = table.open_where(|column| {
            (table.headers[*column].is_empty() && is_descriptive(table, *column)) || is_identifier(table, *column)
        });
        table.explained.extend(numbering);
        trailer::leave_out(table);
        check_first_row(table, asker);
        column_questions::check_ballots(table, asker);
    }
    match table.shape {
        None => column_questions::ask_for_roles(table, asker),
        Some(Shape::Ballots) if !request.reading.is_strict => infer_identity(table),
        Some(Shape::Ballots) => {}
        Some(_) => release_ballot_roles(table, asker),
    }
}

/// Finds the choice, or the columns of marks, where no header of the dictionary names them.
fn infer_choice(table: &mut Table) {
    if let Some(column) =
        table.column(Role::Choice).filter(|column| table.has(Role::Votes) && table.header_is(*column, "name"))
    {
        // A surname is accompanied by given names.
        let near = table.open_where(|other| table.header_is(*other, "name") && other.abs_diff(column) < 3);
        table.infer_all(near, Role::Choice);
    }
    let has_candidates =
        table.columns(Role::Option).iter().any(|column| !words::has(&table.headers[*column], "against-all"));
    let has_votes = has_candidates || [Role::Choice, Role::Preference, Role::Score].iter().any(|role| table.has(*role));
    if has_votes
        || (table.columns(Role::Rank).len() > usize::from(table.identifies_ballots()) && !table.has(Role::Votes))
    {
        return;
    }
    let is_text = |column: &usize| !table.has_numbers(*column) && !table.filled(*column).is_empty();
    let text = table.open_where(|column| is_text(column) && !is_descriptive(table, *column));
    let is_title = |column: &usize| table.headers[*column].ends_with('?') || table.header_is(*column, "office");
    let titled: Vec<usize> = text.iter().copied().filter(is_title).collect();
    let named: Vec<usize> = headed(table, "name").into_iter().filter(is_text).collect();
    let is_unexplained = |column: &usize| !is_descriptive(table, *column) && !table.header_is(*column, "row-number");
    let marked = table.open_where(|column| {
        has_marks(table, *column)
            && is_unexplained(column)
            && !table.headers[*column].is_empty()
            && !(table.filled(*column).is_empty() && words::exact_role(&table.headers[*column]).is_some())
    });
    let figures = unknown_figures(table);
    let has_one_figure = table.has(Role::Votes) && figures.is_empty()
        || !table.has(Role::Votes) && figures.len() + headed(table, "total").len() == 1;

    let (role, found) = if table.width() == 1 && table.roles[0].is_none() {
        (Role::Choice, vec![0])
    } else if !titled.is_empty() && figures.is_empty() && !table.has(Role::Votes) {
        (Role::Choice, titled)
    } else if table.has(Role::Party) && named.is_empty() {
        return;
    } else if has_one_figure && !named.is_empty() {
        (Role::Choice, named)
    } else if table.has(Role::Votes) && has_one_figure && text.len() == 1 && table.has_where(Role::is_place) {
        (Role::Choice, text)
    } else if marked.len() > 1
        && titled.is_empty()
        && figures.iter().all(|column| marked.contains(column))
        && !table.has(Role::Votes)
    {
        (Role::Option, marked)
    } else {
        return;
    };
    table.infer_all(found, role);
}

/// Asks whether the first cell of a single column is its header, if no other row has it.
fn check_first_row(table: &Table, asker: &mut Asker) {
    let has_figure =
        |cell: &str| cell.contains(char::is_alphabetic) && cell.rsplit(' ').take(2).any(|word| figure(word).is_some());
    if table.width() == 1
        && table.counted.len() > 1
        && table.mostly(0, has_figure)
        && table.filled(0).len() == table.counted.len()
    {
        let answers = asker.skip_table(table).into_iter().chain([Answer::advice(msg!("hint-save-plain-table"))]);
        let text = msg!("ask-typed-votes", line = table.cell(table.counted.nth(0), 0));
        return asker.doubt(
            Check::Reading,
            table.name(),
            text,
            answers,
            Confirm { subject: "lines", meaning: msg!("choice-ballot") },
        );
    }
    if table.width() > 1 || !table.head.header.is_empty() || !table.head.titles.is_empty() || !asker.finds_header {
        return;
    }
    if let Some(first) = table.values(0).first().filter(|first| first.rows == 1) {
        let line = table.head.data.0;
        let answers = [
            Answer::new([Argument::new("header", 0)], msg!("choice-ballot")),
            Answer::new([Argument::new("header", line)], msg!("choice-header")),
        ];
        let answers = asker.skip_table(table).into_iter().chain(answers);
        let text = msg!("ask-ballot-or-header", row = first.text.as_ref());
        asker.ask(Check::Reading, table.head.at(line), text, answers);
    }
}

/// Finds the votes next to a choice column, if no known header names them.
fn infer_votes(table: &mut Table) {
    if !table.has_labels()
        || table.has(Role::Votes)
        || table.has(Role::Option)
        || table.identifies_ballots()
        || table.form.is_some()
    {
        return;
    }
    let figures = unknown_figures(table);
    let totals: Vec<usize> = headed(table, "total").into_iter().filter(|column| table.has_numbers(*column)).collect();
    let are_ways = figures.iter().all(|column| table.header_is(*column, "way"));
    if totals.len() == 1 {
        table.infer_all(totals, Role::Votes);
    } else if (figures.len() == 1 || are_ways)
        && are_rows_distinct(table)
        && !figures.iter().any(|column| words::has(&table.headers[*column], "seat-word"))
    {
        table.infer_all(figures, Role::Votes);
    }
}

/// Finds the number or the voter of a ballot under a general header, such as `id` or `name`.
fn infer_identity(table: &mut Table) {
    let is_distinct = |table: &Table, column: &usize| 2 * table.filled(*column).len() > table.counted.len();
    for (meaning, role) in [("row-number", Role::Ballot), ("name", Role::Voter)] {
        if let Some(column) = headed(table, meaning).into_iter().find(|column| is_distinct(table, column))
            && !table.has(role)
        {
            table.infer(column, role);
        }
    }
    // Any other identifier is checked for repeats too. An index that a program added says nothing about the ballots.
    let is_own = |column: &usize| {
        is_identifier(table, *column)
            && !table.headers[*column].is_empty()
            && !words::has(&table.headers[*column], "no-ballot-number")
    };
    if !table.identifies_ballots()
        && let Some(&column) = table.open_where(is_own).first()
    {
        table.infer(column, Role::Ballot);
    }
}

/// Removes ballot-only roles from the columns of a table of totals.
fn release_ballot_roles(table: &mut Table, asker: &mut Asker) {
    for column in table.columns_where(|role| matches!(role, Role::Voter | Role::Weight)) {
        // Ballots would repeat a name.
        let are_names_distinct = table.counted.len() > 2
            && table.column(Role::Choice).is_some_and(|choice| table.filled(choice).len() == table.counted.len());
        if table.is_inferred[column] && table.roles[column] == Some(Role::Voter) && are_names_distinct {
            table.roles[column] = None;
            table.explained.push(column);
            continue;
        }
        let weighted = if table.has(Role::Weight) {
            None
        } else {
            table.column(Role::Votes).map(|votes| table.answer(Role::Weight, &[votes], msg!("choice-weighted-ballots")))
        };
        let answers = weighted.into_iter().chain([table.answer(Role::None, &[column], msg!("choice-totals"))]);
        let text = msg!("ask-totals-or-ballots", column = table.label(column));
        table.ask(asker, text, answers);
    }
    for column in table.columns_where(|role| matches!(role, Role::Ballot | Role::Rank)) {
        table.roles[column] = None;
        table.explained.push(column);
    }
}

/// Corrects two roles that headers suggest: totals may have a barcode, and a name on each ballot is the voter's.
pub(crate) fn release_identifiers(table: &mut Table) {
    let figures = unknown_figures(table);
    let has_counts = figures.len() > 1
        && figures.iter().all(|column| !table.mostly(*column, |cell| figure(cell).is_none_or(|figure| figure <= 20)));
    if has_counts
        && !table.has_labels()
        && table.has_where(Role::is_place)
        && table.joined(&table.columns_where(Role::is_place)).values.len() > table.counted.len()
    {
        for column in table.columns(Role::Ballot).into_iter().filter(|column| table.is_inferred[*column]) {
            table.roles[column] = None;
            table.explained.push(column);
        }
    }
    let choices = table.columns(Role::Choice);
    if choices.len() > 1 && !table.has(Role::Votes) && figures.is_empty() && !table.has(Role::Voter) {
        let names_voter = |column: &usize| {
            table.is_inferred[*column] && table.header_is(*column, "name") && is_mostly_distinct(table, *column)
        };
        if let Some(column) = single(choices.into_iter().filter(names_voter)) {
            table.infer(column, Role::Voter);
        }
    }
}

/// Finds the choice in a table without one, if only one column can hold it.
fn infer_only_choice(table: &mut Table) {
    if table.has_where(|role| {
        matches!(role, Role::Choice | Role::Party | Role::Option | Role::Rank | Role::Preference | Role::Score)
    }) {
        return;
    }
    let figures = unknown_figures(table);
    if table.head.header.is_empty() && table.width() == 2 && figures == [1] && !table.has_numbers(0) {
        let are_names = table.filled(0).iter().all(|value| value.text.split(' ').count() < 5);
        if are_names && table.filled(0).len() == table.counted.len() && is_mostly_distinct(table, 1) {
            table.infer(0, Role::Choice);
        }
        return;
    }
    let possible = possible_choices(table);
    let says_so =
        |column: &usize| words::has(&table.headers[*column], "voting") || table.headers[*column].ends_with('?');
    // A flag is not a choice, unless its header says so.
    let repeats = |column: &usize| 2 * table.filled(*column).len() <= table.counted.len() && !has_marks(table, *column);
    let named = single(possible.iter().copied().filter(says_so));
    // A further sheet may list who attended, and a column may name the proxy of each voter.
    let is_about_voter = |column: &usize| table.is_one_of_sheets || words::has(&table.headers[*column], "proxy");
    let only = if figures.is_empty() {
        single(possible).filter(|column| repeats(column) && !is_about_voter(column))
    } else {
        None
    };
    if let Some(column) = named.or(only)
        && !table.has_where(Role::is_figure)
        && (figures.len() < 2 || table.identifies_ballots())
    {
        table.infer(column, Role::Choice);
    }
}
