//! Gives columns their roles: from the options, then the ballot paper, then the dictionary if the cells fit.

use std::collections::BTreeMap;

use saylau_i18n::message::{Message, msg};
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::iter::single;
use saylau_tally::{Kind, Rule};

use super::paper::Paper;
use super::shape::unknown_figures;
use super::{Request, Role, column_questions};
use crate::dictionary::cells::{days, is_address, mark};
use crate::dictionary::words::{self, Match};
use crate::questions::Asker;
use crate::table::Table;
use crate::table::evidence::{has_gaps, sums_its_rows};
use crate::table::figures::is_descriptive;
use crate::table::filter::resolve;

/// Applies `--column`, `--only` and `--skip` to each table that has their columns.
pub(crate) fn apply_options(tables: &mut [Table], request: &Request) -> Result<(), Message> {
    for option in &request.reading.columns {
        let (role, names) = Role::parse_option(option)?;
        for_each_with(tables, names, |table, columns| state(table, role, columns))
            .map_err(|why| msg!("column-option-error", option, why))?;
    }
    for filter in &request.reading.filters {
        let add = |table: &mut Table, columns: Vec<usize>| {
            let width = table.width();
            table
                .filters
                .extend(columns.into_iter().filter(|column| *column < width).map(|column| (column, filter.clone())));
        };
        for_each_with(tables, &filter.column, add)
            .map_err(|why| msg!("code-with-detail", text = filter.option(), detail = why))?;
    }
    tables.iter_mut().for_each(Table::apply_filters);
    Ok(())
}

/// Calls `apply` for each table that has the columns with these `names`. Fails if none has them.
fn for_each_with(tables: &mut [Table], names: &str, apply: impl Fn(&mut Table, Vec<usize>)) -> Result<(), Message> {
    let results: Vec<_> =
        tables.iter_mut().map(|table| resolve(table, names).map(|columns| apply(table, columns))).collect();
    results.into_iter().reduce(|first, other| other.or(first)).unwrap_or(Ok(()))
}

fn state(table: &mut Table, role: Role, mut columns: Vec<usize>) {
    if role == Role::Ballot && columns.len() > 1 {
        table.within = columns.drain(..columns.len() - 1).collect();
    }
    for column in columns {
        // A station may also be a place or contest of its own.
        let is_area = |role| matches!(role, Role::Region | Role::Place | Role::Constituency | Role::Contest);
        if role != Role::Station || !table.roles[column].is_some_and(is_area) {
            table.roles[column] = Some(role);
        }
    }
}

/// Gives roles to the columns that no option names.
pub(crate) fn assign(table: &mut Table, request: &Request, paper: &Paper, asker: &mut Asker) {
    if !table.has(Role::Choice) {
        by_names(table, request, paper);
    }
    by_headers(table, request, asker);
    if !table.has(Role::Option) && (!table.has(Role::Choice) || request.has_both_votes()) {
        let is_listed = |column: &usize| table.mostly(*column, |cell| paper.line(cell).is_some());
        let listed = table.open_where(is_listed);
        let has_text = listed.iter().any(|column| !table.has_numbers(*column));
        let role = if request.choices.is_ranked() && listed.len() > 1 { Role::Preference } else { Role::Choice };
        for &column in &listed {
            if listed.len() == 1 || (has_text && !table.has_numbers(column)) {
                table.roles[column] = Some(role);
            }
        }
    }
    if request.choices.is_question() && !request.reading.is_strict {
        by_answers(table);
    }
    if !request.reading.is_strict {
        for column in table.open_columns() {
            if table.mostly(column, is_address) && !table.has(Role::Voter) {
                table.infer(column, Role::Voter);
            } else if table.mostly(column, |cell| !days(cell).is_empty())
                && !words::has(&table.headers[column], "descriptive")
                && !has_gaps(table, column)
            {
                table.infer(column, Role::Time);
            }
        }
    }
}

/// Treats each column of answers as a question, unless a header names the choice or asks one. Yes and no may also be a
/// flag, so their header must name a question.
fn by_answers(table: &mut Table) {
    let is_titled = table.headers.iter().any(|header| header.ends_with('?'));
    if table.has(Role::Choice) || table.has(Role::Option) || is_titled || !unknown_figures(table).is_empty() {
        return;
    }
    for column in 0..table.width() {
        let is_open = table.roles[column].is_none() || table.is_inferred[column];
        let is_question = || {
            !has_marks(table, column)
                || table.has(Role::Votes)
                || words::header_role(&table.headers[column]) == Some(Role::Contest)
        };
        if is_open && !is_descriptive(table, column) && table.mostly(column, words::is_answer) && is_question() {
            table.infer(column, Role::Choice);
        }
    }
}

/// Finds the columns that a line of the ballot paper heads.
fn by_names(table: &mut Table, request: &Request, paper: &Paper) {
    let open = table.open_columns();
    let role = |header: &str| {
        words::option_role(if paper.is_given() { paper.renamed(header).unwrap_or(header) } else { header })
    };
    let roles: Vec<OptionRole> = open.iter().map(|column| role(&table.headers[*column])).collect();
    // `No` also heads the numbers of rows, which come first.
    let answer = |wanted| open.iter().zip(&roles).rfind(|(_, role)| **role == wanted).map(|(column, _)| *column);
    let answers = if table.has(Role::Option) { None } else { answer(OptionRole::Yes).zip(answer(OptionRole::No)) };
    for (&column, role) in open.iter().zip(&roles) {
        let is_option = match role {
            // Among candidates, `No` is a line of the ballot paper like any other.
            OptionRole::Yes | OptionRole::No if answers.is_none() && !request.choices.is_question() => {
                paper.line(&table.headers[column]).is_some()
            }
            OptionRole::Yes | OptionRole::No => {
                answers.is_some_and(|(yes, no)| column == yes || column == no)
                    && (request.choices.is_question()
                        || !request.choices.decides()
                        || paper.line(&table.headers[column]).is_some())
            }
            OptionRole::AgainstAll => !table.has(Role::Option) || table.has_numbers(column),
            _ => {
                let header = &table.headers[column];
                paper.line(header).is_some()
                    || (paper.is_given() && (paper.is_others(header) || paper.is_invalid(header)))
            }
        };
        if is_option {
            table.roles[column] = Some(Role::Option);
        }
    }
}

/// Returns `true` if all filled cells of a column are marks.
pub(crate) fn has_marks(table: &Table, column: usize) -> bool {
    let values = table.values(column);
    values.len() < 12 && values.iter().all(|value| mark(&value.text).is_some())
}

fn by_headers(table: &mut Table, request: &Request, asker: &mut Asker) {
    let matches: Vec<_> =
        table.open_columns().into_iter().map(|column| (column, header_match(table, column, request))).collect();
    let is_unknown_figure = |(column, found): &&(usize, Option<_>)| {
        found.is_none() && table.has_numbers(*column) && !is_descriptive(table, *column)
    };
    let first_figure = matches.iter().find(is_unknown_figure).map(|(column, _)| *column).or(table.column(Role::Option));
    let mut claims: BTreeMap<Role, Vec<(Match, usize)>> = BTreeMap::new();
    for (column, (role, how)) in matches.into_iter().filter_map(|(column, found)| Some((column, found?))) {
        // A candidate may be called Ward.
        let is_among_figures = first_figure.is_some_and(|first| first < column)
            && table.has_numbers(column)
            && !table.headers[column].contains('№');
        let may_be_candidate = is_among_figures && how >= Match::Whole && !role.is_figure();
        if !may_be_candidate && (how < Match::Whole || !request.reading.is_strict) {
            claims.entry(role).or_default().push((how, column));
        }
    }
    for (role, mut claims) in claims {
        claims.sort_unstable();
        // Next to another header for registered voters, `voters` may mean the turnout.
        if role == Role::Account(Account::OnList)
            && claims.len() > 1
            && claims.iter().any(|(how, _)| *how == Match::Documented)
        {
            let is_voters = |column: usize| words::normalise(&table.headers[column]) == "voters";
            let is_plain = |column: usize| {
                words::has_any(&table.headers[column], &["header-on_list"])
                    || table.headers[column].contains([' ', '_'])
            };
            if claims.iter().any(|(_, column)| !is_voters(*column) && is_plain(*column)) {
                claims.retain(|(_, column)| !is_voters(*column));
            }
        }
        // The kinds of invalid ballots may stand beside their total.
        if role == Role::Account(Account::Invalid)
            && claims.len() > 1
            && let Some(total) =
                single(claims.iter().copied().filter(|(_, column)| words::says_total(&table.headers[*column])))
        {
            table.explained.extend(claims.iter().map(|(_, column)| column));
            claims = vec![total];
        }
        // The total of a place recurs in all of its rows.
        if role == Role::Votes
            && let [(_, one), (_, other)] = claims[..]
            && let Some(total) =
                [(one, other), (other, one)].into_iter().position(|(total, votes)| sums_its_rows(table, total, votes))
        {
            table.explained.push(claims.remove(total).1);
        }
        let best = if table.has(role) { 0 } else { claims.iter().filter(|(how, _)| *how == claims[0].0).count() };
        let is_repeatable = matches!(role, Role::Time | Role::Status | Role::Account(Account::Invalid));
        let winners = match role {
            _ if is_repeatable && (role != Role::Account(Account::Invalid) || !table.has(role)) => claims.len(),
            Role::Choice | Role::Contest | Role::Voter => best,
            Role::Votes | Role::Account(_) | Role::Weight if best > 1 => {
                let rivals: Vec<usize> = claims[..best].iter().map(|(_, column)| *column).collect();
                column_questions::ask_which(table, role, &rivals, asker);
                0
            }
            _ => best.min(1),
        };
        for (index, (how, column)) in claims.into_iter().enumerate() {
            if index < winners && !words::has(&table.headers[column], "part-of") {
                (table.roles[column], table.is_inferred[column]) = (Some(role), how >= Match::Whole);
            } else if role.is_place() {
                (table.roles[column], table.is_inferred[column]) = (Some(Role::Place), how >= Match::Whole);
            }
        }
    }
}

fn has_header_of_votes(table: &Table) -> bool {
    table.has(Role::Votes) || table.headers.iter().any(|header| words::header_role(header) == Some(Role::Votes))
}

/// Returns the role that a column's header suggests, if its cells fit that role.
fn header_match(table: &Table, column: usize, request: &Request) -> Option<(Role, Match)> {
    let header = &table.headers[column];
    let is_term = || !table.has_numbers(column) || table.mostly(column, |cell| words::has_any(cell, &["six", "three"]));
    if request.choices.kind == Kind::Senate && words::has(header, "term") && is_term() {
        return Some((Role::Contest, Match::Documented));
    }
    let (has_numbers, filled) = (table.has_numbers(column), table.filled(column));
    if has_numbers && words::is(header, "way") {
        return None;
    }
    // Elsewhere `Abstentions` may be those who stayed at home.
    if has_numbers
        && words::is(header, "abstention")
        && table.headers.iter().any(|other| words::option_role(other) == OptionRole::Yes)
    {
        return Some((Role::Account(Account::Blank), Match::Whole));
    }
    let (role, how) = match words::match_header(header)? {
        // A pivot table counts the rows of any column.
        (Role::Ballot | Role::Voter | Role::Choice, _) if has_numbers && words::has(header, "pivot-count") => {
            (Role::Votes, Match::Whole)
        }
        (Role::Choice, _) if words::normalise(header) == "vote" && !has_numbers => (Role::Choice, Match::Code),
        (Role::Choice, _) if words::normalise(header) == "vote" => (Role::Votes, Match::Whole),
        // A column of codes next to the names is not a second contest.
        (Role::Choice, _) if words::normalise(header) == "candidate id" && !has_header_of_votes(table) => {
            (Role::Choice, Match::Code)
        }
        found => found,
    };
    let is_documented = how < Match::Whole;
    let is_text = !has_numbers && !filled.is_empty();
    let are_distinct = || 2 * filled.len() as u64 > filled.iter().map(|value| value.rows).sum();
    let is_marked = || how == Match::Part && has_marks(table, column);
    let fits = match role {
        Role::Choice | Role::Votes if table.has(Role::Option) => {
            role == Role::Votes && has_numbers && how < Match::Part
        }
        Role::Account(Account::Invalid) if words::says_total(header) => has_numbers,
        // `Ash votes` and `Free Voters` may head the votes of a candidate.
        Role::Votes | Role::Account(_) if how == Match::Part => false,
        Role::Votes | Role::Account(_) | Role::Weight | Role::Rank => {
            has_numbers || (filled.is_empty() && is_documented && role != Role::Weight)
        }
        Role::Seats => has_numbers && are_seats_to_fill(table, column, request),
        Role::Choice | Role::Party | Role::Contest => is_documented || (is_text && !is_marked()),
        Role::Ballot => {
            table.mostly(column, |cell| cell.contains(|letter: char| letter.is_ascii_digit()))
                || (is_documented && are_distinct())
        }
        Role::Voter => {
            !filled.is_empty() && (is_documented || are_distinct() || (how == Match::Whole && filled.len() > 2))
        }
        Role::Time => {
            is_documented
                || (!has_gaps(table, column)
                    && table.mostly(column, |cell| cell.contains(':') || !days(cell).is_empty()))
        }
        Role::Round => is_documented || table.mostly(column, |cell| super::contests::is_runoff(cell).is_some()),
        Role::Status | Role::Version => is_documented || is_text || role == Role::Version,
        // `Station 12` heads the votes of one station, and `Area` may head square metres.
        _ if is_text => !is_marked(),
        _ => !(filled.is_empty() || header.contains(char::is_numeric) || words::is(header, "size")),
    };
    fits.then_some((role, how))
}

/// Returns `true` if a column has the seats of each constituency, rather than those that each list won.
fn are_seats_to_fill(table: &Table, column: usize, request: &Request) -> bool {
    let fixes_seats = |place: usize| {
        let is_area = |role: Role| role.is_place() && role != Role::Station;
        table.roles[place].or(words::header_role(&table.headers[place])).is_some_and(is_area)
            && (2..table.counted.len()).contains(&table.filled(place).len())
            && table.determines(&table.rows.columns[place], &table.rows.columns[column])
    };
    match request.choices.rule {
        Some(Rule::PartyList) if request.choices.seats.is_none() => true,
        Some(Rule::PartyList | Rule::Plurality | Rule::Stv) => (0..table.width()).any(fixes_seats),
        _ => false,
    }
}
