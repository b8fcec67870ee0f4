//! Asks which role a column has, where the importer cannot tell.

use rustc_hash::FxHashMap;
use saylau_i18n::message::msg;
use saylau_tally::count::Account;

use super::reading::TableReading;
use super::request::Request;
use super::roles::has_marks;
use super::shape::{are_rows_distinct, unknown_figures};
use crate::dictionary::cells::{figure, is_time, mark};
use crate::dictionary::role::Role;
use crate::dictionary::words::{self, Match};
use crate::questions::Check;
use crate::questions::asker::{Asker, listed, role_name};
use crate::questions::columns::ignore;
use crate::questions::question::{Answer, Argument, Question};
use crate::table::Table;
use crate::table::evidence::{is_signed, possible_choices};
use crate::table::figures::{figures, is_descriptive, sums};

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
    let text = table.open_where(|column| is_text(column) && !table.mostly(*column, is_time));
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
        if text.is_empty()
            && !has_place
            && figures.iter().all(|column| !words::has(&table.headers[*column], "identifier"))
        {
            answers.push(table.answer(Role::Option, &figures, msg!("choice-all-candidates")));
        }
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
    let mut repeated = if has_choice { Vec::new() } else { possible_choices(table) };
    let as_ballots = repeated.iter().take(4).map(|column| {
        table.answer(Role::Choice, &[*column], msg!("choice-rows-are-ballots", column = table.label(*column)))
    });
    let are_ballots_likelier = table.identifies_ballots()
        || (figures.len() < 2
            && !table.has(Role::Votes)
            && table.counted.len() > 2 * table.joined(&repeated).values.len());
    let at = if are_ballots_likelier { 0 } else { answers.len() };
    answers.splice(at..at, as_ballots);
    repeated.sort_unstable();
    if let ([], [column], false) = (&repeated[..], &figures[..], has_choice)
        && 2 * table.filled(*column).len() < table.counted.len()
    {
        answers.insert(
            0,
            table.answer(Role::Choice, &[*column], msg!("choice-rows-are-ballots", column = table.label(*column))),
        );
    }
    if repeated.len() > 1 {
        answers.push(table.answer(Role::Choice, &repeated, msg!("choice-columns-are-contests")));
        if repeated.len() == text.len() && figures.is_empty() {
            answers.push(table.answer(Role::Preference, &repeated, msg!("choice-preference-columns")));
        }
    }
    if has_choice && !figures.is_empty() {
        answers.push(table.answer(Role::None, &figures, msg!("choice-figures-not-needed")));
    }
    let has_no_reading = answers.is_empty();
    answers.extend(asker.skip_table(table));
    if has_no_reading {
        answers.push(Answer::new([Argument::placeholder("column", "choice=N")], msg!("choice-choice-column")));
    }
    if table.head.header.is_empty() || !table.head.titles.is_empty() {
        answers.push(Answer::new([Argument::placeholder("header", "N")], msg!("choice-header-line")));
    }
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
    let all = (role != Role::Weight).then(|| table.answer(role, rivals, msg!("choice-add-up")));
    let text = msg!(
        "ask-role-column",
        columns = listed(rivals.iter().map(|column| table.headers[*column].as_str())),
        role = role_name(role)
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
        table.answer(Role::Account(Account::InBoxes), &[column], msg!("choice-total-includes-invalid")),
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
    check_neighbours(table, &options, &columns, asker);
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
            _ if table.with_same_header(column).0 < column => {
                (msg!("ask-duplicate-header", column = table.label(column)), None)
            }
            _ => continue,
        };
        let stated = role.map(|role| table.answer(role, &[column], msg!("choice-is-figure", likely = role_name(role))));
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
    // `ash_votes` and `elm_votes` only say what their figures are.
    let says_more =
        |column: &usize| words::normalise(&table.headers[*column]).split(' ').any(|word| words::is(word, "doubtful"));
    let are_names = !options.iter().any(says_more);
    let is_votes =
        |part: &str| are_names && (words::exact_role(part) == Some(Role::Votes) || words::is(part, "result"));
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
        let share_a_part = parts(one).zip(parts(other)).is_some_and(|(one, other)| {
            one.0 == other.0 && !is_series(one.1) && !is_votes(one.0)
                || one.1 == other.1 && !is_proven && !is_votes(one.1)
        });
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
        // Only headers that have a part in common, or of which one begins the other, can be grouped.
        let mut by_part: FxHashMap<&str, Vec<usize>> = FxHashMap::default();
        let keys = |column: &usize| {
            let shared = parts(column).map(|(first, rest)| {
                [
                    (!is_series(rest) && !is_votes(first)).then_some(first),
                    (!is_proven && !is_votes(rest)).then_some(rest),
                ]
            });
            shared.into_iter().flatten().flatten()
        };
        for column in &options {
            let header = table.headers[*column].as_str();
            let beginnings = header.match_indices([' ', '_']).map(|(at, _)| &header[..at]);
            for part in beginnings.chain(parts(column).into_iter().flat_map(<[&str; 2]>::from)) {
                by_part.entry(part).or_default().push(*column);
            }
        }
        let other = |one: &usize| {
            let lists = keys(one).chain([table.headers[*one].as_str()]).filter_map(|part| by_part.get(part));
            lists.filter_map(|others| others.iter().find(|other| are_grouped(one, other))).min().copied()
        };
        let pair = options.iter().find_map(|one| Some([*one, other(one)?]));
        pair.into_iter().flatten().map(|column| table.headers[column].as_str()).collect()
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
    if let Some(&column) = figures.first()
        && !table.has(Role::Ballot)
        && options.is_empty()
        && are_rows_distinct(table)
    {
        let text = msg!("ask-votes-column", column = table.label(column));
        let answers = [table.answer(Role::Votes, &[column], msg!("choice-yes")), ignore(table, column)];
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
            [all_candidates(table, &options), table.answer(Role::Choice, &options, msg!("choice-separate-votes"))];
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
            .map(|role| table.answer(role, &[column], msg!("choice-has-role")));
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

fn all_candidates(table: &Table, columns: &[usize]) -> Answer {
    table.answer(Role::Option, columns, msg!("choice-all-candidates"))
}

/// Asks about a column among the candidates that only its header sets apart from them.
fn check_neighbours(table: &Table, options: &[usize], votes: &[Vec<u128>], asker: &mut Asker) {
    let (Some(&first), Some(&last)) = (options.first(), options.last()) else { return };
    let total = |figures: &[u128]| figures.iter().sum::<u128>();
    for column in first.saturating_sub(1)..table.width().min(last + 2) {
        let header = &table.headers[column];
        if !table.has_numbers(column) || table.roles[column] == Some(Role::Option) || asker.is_confirmed_name(header) {
            continue;
        }
        let own = figures(table, column);
        let may_be_candidate = match table.roles[column] {
            None => {
                let is_margin = || {
                    (0..own.len()).all(|row| {
                        let mut votes: Vec<u128> = votes.iter().map(|figures| figures[row]).collect();
                        votes.sort_unstable();
                        matches!(votes[..], [.., second, most] if most - second == own[row])
                    })
                };
                words::is(header, "descriptive-figure")
                    && !words::has(header, "not-a-name")
                    && !is_margin()
                    && !is_signed(table, column)
                    && table
                        .filled(column)
                        .iter()
                        .all(|value| table.numbers.whole_number(value.text.as_bytes()).is_some())
            }
            Some(Role::Account(Account::Invalid | Account::Blank)) => {
                table.is_inferred[column]
                    && (first..last).contains(&column)
                    && votes.iter().any(|votes| total(votes) < total(&own))
            }
            Some(_) => false,
        };
        if may_be_candidate {
            let mut all = [options, &[column]].concat();
            all.sort_unstable();
            let other = table.roles[column].map_or_else(
                || ignore(table, column),
                |role| table.answer(role, &[column], msg!("choice-spoilt-ballots")),
            );
            asker.ask(
                Check::Reading,
                table.header_place(),
                msg!("ask-column-candidate", column = table.label(column)),
                [all_candidates(table, &all), other],
            );
        }
    }
}
