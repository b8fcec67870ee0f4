//! Questions about the roles of columns.

use saylau_i18n::message::{Message, msg};
use saylau_tally::count::Account;

use super::asker::skip_rows;
use super::{Asker, Check, column_subject, listed};
use crate::import::cells::{days, figure, is_nothing, mark};
use crate::import::contests::is_contender;
use crate::import::roles::has_marks;
use crate::import::rows::Column;
use crate::import::shape::{are_rows_distinct, unknown_figures};
use crate::import::table::Table;
use crate::import::totals::{figures, sums};
use crate::import::words::{self, Match};
use crate::import::{Answer, Argument, Question, Request, Role, Shape, TableReading};

/// Returns `true` if a column's header says that it only describes its row.
pub(crate) fn is_descriptive(table: &Table, column: usize) -> bool {
    let header = &table.headers[column];
    if table.has_numbers(column) {
        let has_percentages = table.mostly(column, |cell| cell.ends_with('%'));
        // `n` also heads a count.
        let numbers_rows = match words::normalise(header).as_str() {
            "" | "n" if !header.contains(['#', '№']) => {
                let numbers = table.counted.iter().map(|row| figure(table.rows.cell(row, column)));
                numbers
                    .clone()
                    .zip(numbers.skip(1))
                    .all(|(one, next)| next.is_some() && one.and_then(|one| one.checked_add(1)) == next)
            }
            "" => true,
            _ => words::is(header, "row-number"),
        };
        // `pct` can also mean precinct.
        let is_share = words::is_share(header)
            && (header.contains('%')
                || table.values(column).iter().all(|value| !value.text.parse().is_ok_and(|whole: u64| whole > 100)));
        has_percentages || numbers_rows || is_share || words::is(header, "descriptive-figure")
    } else {
        words::has_any(header, &["notes", "method", "descriptive", "descriptive-figure"])
    }
}

/// Returns the answer that gives `columns` a role.
fn assign(table: &Table, role: Role, columns: &[usize], meaning: Message) -> Answer {
    Answer::new([table.column_option(role, columns)], meaning)
}

fn all_candidates(table: &Table, columns: &[usize]) -> Answer {
    assign(table, Role::Option, columns, msg!("choice-all-candidates"))
}

fn ignore(table: &Table, column: usize) -> Answer {
    assign(table, Role::None, &[column], msg!("choice-not-needed"))
}

/// Shows the columns with samples, and proposes their roles.
pub(crate) fn ask_for_roles(table: &Table, asker: &mut Asker) {
    let figures: Vec<usize> = unknown_figures(table)
        .into_iter()
        .chain(
            (0..table.width())
                .filter(|column| table.is_inferred[*column] && table.roles[*column] == Some(Role::Option)),
        )
        .collect();
    let is_text = |column: &usize| {
        !table.has_numbers(*column) && !table.filled(*column).is_empty() && !is_descriptive(table, *column)
    };
    let text: Vec<usize> = table.open_columns().into_iter().filter(is_text).collect();
    let option = |role, columns: &[usize]| table.column_option(role, columns);
    let has_choice = table.has(Role::Choice) || table.has(Role::Party);
    let has_place = !table.columns_where(Role::is_place).is_empty();
    let are_distinct = |columns: &[usize]| table.joined(columns).values.len() >= table.counted.len();
    let names = match text[..] {
        _ if has_choice => Some(Vec::new()),
        [name, ..] if has_place || are_distinct(&[name]) => Some(vec![option(Role::Choice, &[name])]),
        [place, name, ..] if are_distinct(&[place, name]) => {
            Some(vec![option(Role::Station, &[place]), option(Role::Choice, &[name])])
        }
        _ => None,
    };
    let mut answers = Vec::new();
    if figures.len() > 1 && !has_choice {
        let (place, votes) = text.first().map_or((figures[0], &figures[1..]), |place| (*place, &figures[..]));
        let stated = if has_place {
            vec![option(Role::Option, &figures)]
        } else {
            vec![option(Role::Station, &[place]), option(Role::Option, votes)]
        };
        answers.push(Answer::new(stated, msg!("choice-rows-are-places")));
    }
    if let Some(names) = names {
        let votes: Vec<usize> = table.column(Role::Votes).map_or_else(|| figures.clone(), |column| vec![column]);
        for column in votes.iter().take(3) {
            let stated = names.clone().into_iter().chain([option(Role::Votes, &[*column])]);
            answers.push(Answer::new(stated, msg!("choice-rows-are-candidates", column = table.label(*column))));
        }
        if figures.len() > 1 {
            let stated = names.clone().into_iter().chain([option(Role::Station, &figures)]);
            answers.push(Answer::new(stated, msg!("choice-columns-are-places")));
        }
    }
    let repeated: Vec<usize> = text
        .iter()
        .copied()
        .filter(|column| !has_choice && table.filled(*column).len() < table.counted.len())
        .collect();
    for column in repeated.iter().take(4) {
        answers.push(assign(
            table,
            Role::Choice,
            &[*column],
            msg!("choice-rows-are-ballots", column = table.label(*column)),
        ));
    }
    if repeated.len() > 1 {
        answers.push(assign(table, Role::Choice, &repeated, msg!("choice-columns-are-contests")));
        if repeated.len() == text.len() && figures.is_empty() {
            answers.push(assign(table, Role::Preference, &repeated, msg!("choice-preference-columns")));
        }
    }
    if has_choice && !figures.is_empty() {
        answers.push(assign(table, Role::None, &figures, msg!("choice-figures-not-needed")));
    }
    if answers.is_empty() {
        answers.push(Answer::new([Argument::placeholder("column", "choice=N")], msg!("choice-choice-column")));
    }
    if table.head.header.is_empty() || !table.head.titles.is_empty() {
        answers.push(Answer::new([Argument::placeholder("header", "N")], msg!("choice-header-line")));
    }
    answers.extend(asker.skip_table(table));
    answers.push(Answer::advice(msg!("hint-save-plain-table")));
    let text = if table.head.header.is_empty() {
        msg!("ask-headerless-layout")
    } else {
        msg!("ask-table-layout", headers = listed(table.headers[..table.width()].iter().map(String::as_str)))
    };
    let details = [msg!("label-its-columns")].into_iter().chain(TableReading::new(table).column_lines()).collect();
    asker.push(Question { details, ..Question::new(Check::Reading, &table.head.name, text, answers) });
}

/// Asks which of several columns has a role.
pub(crate) fn ask_which(table: &Table, role: Role, rivals: &[usize], asker: &mut Asker) {
    let only = |column: &usize| {
        let others: Vec<usize> = rivals.iter().copied().filter(|other| other != column).collect();
        Answer::new(
            [table.column_option(role, &[*column]), table.column_option(Role::None, &others)],
            msg!("choice-only", column = table.label(*column)),
        )
    };
    let all = (role != Role::Weight).then(|| assign(table, role, rivals, msg!("choice-add-up")));
    let text = msg!(
        "ask-role-column",
        columns = listed(rivals.iter().map(|column| table.headers[*column].as_str())),
        role = role.name()
    );
    asker.ask(Check::Reading, table.header_place(), text, rivals.iter().take(4).map(only).chain(all));
}

/// Asks about a column of totals that is neither the sum of the `votes` nor of the `ballots`.
pub(crate) fn ask_about_total(table: &Table, column: usize, (votes, ballots): (&[u128], &[u128]), asker: &mut Asker) {
    let totals = figures(table, column);
    let differs = |sums: &[u128]| (0..totals.len()).find(|row| sums[*row] != totals[*row]);
    let Some(row) = differs(votes).max(differs(ballots)) else { return };
    let text = msg!(
        "ask-total-mismatch",
        column = table.label(column),
        total = totals[row].to_string(),
        votes = votes[row].to_string()
    );
    let answers = [
        Answer::advice(msg!("hint-correct-file")),
        assign(table, Role::Account(Account::InBoxes), &[column], msg!("choice-total-includes-invalid")),
        ignore(table, column),
    ];
    asker.ask(Check::TotalDiffers, table.place(table.counted.nth(row)), text, answers);
}

/// Returns `true` if the first two or more of `parts` add up to `total` in every row.
fn is_sum_of_first<'f>(total: &[u128], parts: impl IntoIterator<Item = &'f Vec<u128>>) -> bool {
    let mut sums = vec![0; total.len()];
    for (index, part) in parts.into_iter().filter(|part| part.iter().any(|figure| *figure > 0)).enumerate() {
        sums.iter_mut().zip(part).for_each(|(sum, figure)| *sum += figure);
        if sums[..] >= *total {
            return index > 0 && sums == total;
        }
    }
    false
}

/// Asks about columns that were treated as candidates only because nothing else explains their figures.
pub(crate) fn check_candidates(table: &Table, asker: &mut Asker) {
    let options = table.columns(Role::Option);
    let as_candidates = all_candidates(table, &options);
    let all = sums(table, &options);
    let columns: Vec<Vec<u128>> = options.iter().map(|column| figures(table, *column)).collect();
    for (index, &column) in options.iter().enumerate() {
        let (header, own) = (&table.headers[column], &columns[index]);
        let sums_neighbours =
            || is_sum_of_first(own, columns[..index].iter().rev()) || is_sum_of_first(own, &columns[index + 1..]);
        let is_sum = options.len() > 2
            && (own.iter().zip(&all).all(|(own, all)| 2 * own == *all) || (own.len() > 1 && sums_neighbours()))
            && own.iter().any(|figure| figure % 10 != 0);
        let ask_candidate = || (msg!("ask-column-candidate", column = table.label(column)), None);
        let (text, role) = match words::match_header(header) {
            _ if !table.is_inferred[column] || asker.is_confirmed_name(header) => continue,
            _ if is_sum => (msg!("ask-sum-column", column = table.label(column)), Some(Role::Account(Account::Valid))),
            Some((role @ Role::Account(_), _)) => {
                (msg!("ask-candidate-or-account", column = table.label(column)), Some(role))
            }
            Some((role, how))
                if how < Match::Part
                    || role.is_place()
                    || (role == Role::Votes && header.ends_with(char::is_numeric)) =>
            {
                ask_candidate()
            }
            _ if !header.contains(char::is_alphanumeric)
                || words::is(header, "way")
                || words::has_any(header, &["part-of", "uncounted"]) =>
            {
                ask_candidate()
            }
            _ if table.headers[..column].contains(header) => {
                (msg!("ask-duplicate-header", column = table.label(column)), None)
            }
            _ => continue,
        };
        let stated = role.map(|role| assign(table, role, &[column], msg!("choice-is-figure", likely = role.name())));
        asker.ask(
            Check::Reading,
            table.header_place(),
            text,
            stated.into_iter().chain([as_candidates.clone(), ignore(table, column)]),
        );
    }
}

/// Asks about candidates whose headers fall into groups, such as contests, rounds or ways of voting.
pub(crate) fn check_groups(table: &Table, is_proven: bool, asker: &mut Asker) {
    let options = table.columns(Role::Option);
    let is_series = |part: &str| part.chars().count() < 2 || figure(part).is_some();
    let parts = |column: &usize| {
        let header = table.headers[*column].as_str();
        let (first, rest) = header.split_once(" - ").or_else(|| header.split_once(['/', '(', '_', ':']))?;
        Some((first.trim(), rest.trim()))
    };
    let are_grouped = |one: &usize, other: &usize| {
        let extends = || {
            let rest = table.headers[*other].strip_prefix(&table.headers[*one]);
            !is_proven && rest.is_some_and(|rest| rest.starts_with([' ', '_']))
        };
        let share_a_part = parts(one)
            .zip(parts(other))
            .is_some_and(|(one, other)| one.0 == other.0 && !is_series(one.1) || one.1 == other.1 && !is_proven);
        one != other && (share_a_part || extends())
    };
    let above = table.head.titles.iter().chain(&table.head.header).rev().nth(1);
    let above = above.map_or_default(|row| &row.cells[..]);
    let is_heading = |column: &&usize| above.get(**column).is_some_and(|cell| !cell.is_empty());
    let headings = options.iter().filter(is_heading).filter(|column| above[**column] != table.headers[**column]);
    let headings: Vec<&str> = headings.map(|column| above[*column].as_str()).collect();
    let grouped: Vec<&str> = if headings.len() > 1 && headings.len() < options.len() {
        headings
    } else {
        let pair = options.iter().find_map(|one| Some([one, options.iter().find(|other| are_grouped(one, other))?]));
        pair.into_iter().flatten().map(|column| table.headers[*column].as_str()).collect()
    };
    if !grouped.is_empty() {
        let answers = [all_candidates(table, &options), Answer::advice(msg!("hint-save-one-contest"))];
        let text = msg!("ask-grouped-headers", headers = listed(grouped));
        asker.ask(Check::Reading, table.header_place(), text, answers);
    }
}

/// Asks about ballots that may be totals, and about marks that may be answers or may lack a candidate.
pub(crate) fn check_ballots(table: &Table, asker: &mut Asker) {
    let options = table.columns(Role::Option);
    let figures = table.columns_where(|role| matches!(role, Role::Account(_)));
    if let Some(&column) =
        figures.first().filter(|_| !table.has(Role::Ballot) && options.is_empty() && are_rows_distinct(table))
    {
        let text = msg!("ask-votes-column", column = table.label(column));
        let answers = [assign(table, Role::Votes, &[column], msg!("choice-yes")), ignore(table, column)];
        asker.ask(Check::Reading, table.head.name.clone(), text, answers);
    }
    if !options.iter().any(|column| table.is_inferred[*column]) {
        return;
    }
    let is_marked = |row: usize, column: usize| mark(table.rows.cell(row, column)) == Some(true);
    let marks_other_rows = |column: &usize| {
        let mut marked = table.counted.iter().filter(|row| is_marked(*row, *column)).peekable();
        table.roles[*column].is_none_or(|role| role == Role::Place && table.is_inferred[*column])
            && has_marks(table, *column)
            && marked.peek().is_some()
            && marked.all(|row| !options.iter().any(|option| is_marked(row, *option)))
    };
    let is_answer = |cell: &str| cell.chars().count() > 1 && words::is(cell, "no") && !words::is(cell, "false");
    let marked_rows = |column: &usize| table.counted.iter().filter(|row| is_marked(*row, *column)).count();
    let marks_all_rows = |column: &usize| {
        marked_rows(column) == table.counted.len()
            && options.iter().any(|other| other != column && marked_rows(other) > 0)
    };
    if let Some(column) =
        (0..table.width()).find(marks_other_rows).or_else(|| options.iter().copied().find(marks_all_rows))
    {
        let mut all = [&options[..], &[column]].concat();
        all.sort_unstable();
        all.dedup();
        let answers = [all_candidates(table, &all), ignore(table, column)];
        asker.ask(
            Check::Reading,
            table.header_place(),
            msg!("ask-column-candidate", column = table.label(column)),
            answers,
        );
    } else if options.iter().any(|column| table.values(*column).iter().any(|value| is_answer(&value.text))) {
        let headers = listed(options.iter().map(|column| table.headers[*column].as_str()));
        let answers =
            [all_candidates(table, &options), assign(table, Role::Choice, &options, msg!("choice-separate-votes"))];
        asker.ask(Check::Reading, table.header_place(), msg!("ask-yes-no-columns", headers), answers);
    }
}

/// Under `--strict`, asks about every column without a role, and for the ballot paper.
pub(crate) fn check_strict(table: &Table, request: &Request, asker: &mut Asker) {
    for column in table
        .open_columns()
        .into_iter()
        .filter(|column| !table.headers[*column].is_empty() || !table.filled(*column).is_empty())
    {
        let likely = words::header_role(&table.headers[column])
            .map(|role| assign(table, role, &[column], msg!("choice-has-role")));
        let text = msg!("strict-needs-role", column = table.label(column));
        asker.ask(
            Check::ColumnUnexplained,
            table.head.name.clone(),
            text,
            likely.into_iter().chain([ignore(table, column)]),
        );
    }
    if request.paper.is_empty() && !request.choices.is_question() {
        let answer = Answer::new([Argument::placeholder("candidates", "FILE")], msg!("choice-names-or-table"));
        asker.ask(Check::ChoiceUnknown, table.head.name.clone(), msg!("strict-needs-ballot-paper"), [answer]);
    }
}

/// Asks about each column without a role that may bear on the count. Those with figures are only checked
/// `with_figures`.
pub(crate) fn check_unused(table: &Table, with_figures: bool, asker: &mut Asker) {
    let choices = Some(table.columns(Role::Choice))
        .filter(|choices| !choices.is_empty())
        .unwrap_or_else(|| table.columns(Role::Party));
    let choice = (!choices.is_empty()).then(|| table.joined(&choices));
    for column in table.open_columns().into_iter().filter(|column| !table.filled(*column).is_empty()) {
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
            || is_descriptive(table, column)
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
        if let Some((text, answers)) = question {
            let answers = answers.into_iter().chain([ignore(table, column)]);
            let place = is_figure
                .then(|| failing_sum(table))
                .flatten()
                .map_or_else(|| table.head.name.clone(), |row| table.place(row));
            asker.ask_unless(column_subject(table, column), Check::ColumnUnexplained, place, text, answers);
        }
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
    let answer = |role, columns: &[usize], meaning| Some(assign(table, role, columns, meaning));
    if table.shape == Some(Shape::Wide) && has_odd_figures(table, column) {
        let mut options = [table.columns(Role::Option), vec![column]].concat();
        options.sort_unstable();
        return answer(Role::Option, &options, msg!("choice-further-votes"));
    } else if table.shape != Some(Shape::Ballots) {
        let has_years = words::is(header, "year") && table.filled(column).len() > 1;
        return answer(Role::Contest, &[column], msg!("choice-separate-votes")).filter(|_| has_years);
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
        let is_code =
            table.values(column).iter().all(|value| figure(&value.text).is_none_or(|figure| figure > 999_999_999));
        let answers = vec![
            assign(table, Role::Weight, &[column], msg!("choice-ballot-weights")),
            assign(table, Role::Station, &[column], msg!("choice-stations")),
            assign(table, Role::Ballot, &[column], msg!("choice-ballot-numbers")),
        ];
        return (!is_code).then_some((text, answers));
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
        msg!("choice-is-figure", likely = likely.name()),
    );
    Some((text, vec![assign(table, role, &further, msg!("choice-further-votes")), account]))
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
        let answers = answers.map(|(role, meaning)| assign(table, role, &[column], meaning));
        return Some((msg!("ask-candidate-groups", label, samples), answers.into()));
    }
    let rarest = values.iter().min_by_key(|value| value.rows).filter(|_| is_flag && !has_status)?;
    let mut answers = vec![skip_rows(table, column, &rarest.text)];
    if table.shape == Some(Shape::Ballots) && !rarest.text.is_empty() {
        let spoilt = [Argument::new("invalid", &rarest.text), Argument::new("confirm", column_subject(table, column))];
        answers.push(Answer::new(spoilt, msg!("choice-are-spoilt")));
        answers.push(assign(
            table,
            Role::Choice,
            &[table.columns(Role::Choice), vec![column]].concat(),
            msg!("choice-another-contest"),
        ));
    }
    Some((msg!("ask-filter-column", label, samples), answers))
}
