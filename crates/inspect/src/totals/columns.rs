//! The columns of a table that hold neither choices nor figures of the count, and the roles that `--strict` takes.

use saylau_columns::headers::{self, Says};
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::grid::Class;
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::{self, Header, Word};
use saylau_tally::message::say;

use super::headed::is_flag;
use super::papers::{Figure, Paper, Place};
use super::said::values;
use crate::describe::words::{has, is_address, is_all};
use crate::given::role_of;
use crate::ledger::{Ledger, LooseColumn, documented};
use crate::plan::Request;
use crate::shown::{column_word, option, plain};
use crate::taken::Taken;
use crate::{DraftKind, Role};

/// A column with more values than this sorts no rows into kinds, and the reading names it without them.
const FEW: usize = 12;

pub(super) fn look(taken: &Taken, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let (table, open) = (taken.table, taken.open);
    let file = table.file_column().map(|column| column.at);
    for (column, (role, _)) in table.columns.iter().zip(taken.roles().columns) {
        if role_of(&open.given, column.at).is_some()
            || Some(column.at) == file
            || open.applied.filtered.contains(&column.at)
        {
            continue;
        }
        if role != Role::Empty && !is_documented(column, role, request) {
            ledger.role(column.at, &open.headers[column.at], role);
        }
        let namesakes = if matches!(role, Role::Beside | Role::Party) { namesakes(taken, column) } else { Vec::new() };
        if !namesakes.is_empty() {
            ask_ids(taken, column, &namesakes, papers, ledger);
        } else if (role.is_place() || matches!(role, Role::Beside | Role::Contest)) && request.choices.decides() {
            weigh(taken, column, role, papers, request, ledger);
        }
    }
}

/// Whether the manual, or the list of candidates, gives a column the role that it has. A region may be all that names a station, and a party the choice.
fn is_documented(column: &Column, role: Role, request: &Request) -> bool {
    let labels = |role: Role| role.is_place() || role == Role::Contest;
    match (documented(&column.name), role) {
        (_, Role::Option) => request.hints.candidates.is_some() || words::is_answer(&column.name),
        (Some(Role::Party), Role::Choice)
        | (Some(Role::Choice | Role::Party | Role::Time | Role::Status | Role::Round), Role::Beside) => true,
        (Some(said), _) => labels(said) && (labels(role) || role == Role::Beside),
        (None, _) => false,
    }
}

/// Where a column has the numbers of those who stand, the rows of all who have the name of somebody with another number.
fn namesakes(taken: &Taken, ids: &Column) -> Vec<usize> {
    let (table, roles) = (taken.table, &taken.reading.roles);
    let names = table.at(&roles.choices);
    let numbers = |name: &&Column| {
        (name.header.is_some() && name.header == words::header(&ids.name))
            || words::name_one_choice(&name.name, &ids.name)
    };
    if taken.is_wide() || !ids.coded() || !names.iter().any(numbers) {
        return Vec::new();
    }
    let contests = table.at(&[&roles.contests[..], &roles.regions].concat());
    let district = crate::draft::Described::district(taken).map(|position| &table.columns[position - 1]);
    let contests = Groups::by(&contests.into_iter().chain(district).collect::<Vec<_>>(), table.rows());
    let (by_name, by_id) = (contests.with(&Groups::by(&names, table.rows())), contests.and(ids));
    let mut first = vec![0; by_name.count()];
    let facts = &taken.reading.facts;
    let rows = facts.list.iter().filter(|fact| facts.is_choice(fact)).map(|fact| fact.row as usize);
    let rows = rows.filter(|row| {
        let (id, first) = (ids.name_code(*row), &mut first[by_name.of[*row] as usize]);
        *first = if *first == 0 { id } else { *first };
        id != 0 && id != *first
    });
    // Numbers of rows, and places on a ballot paper that change from station to station, are nobody's own.
    let are_own =
        by_id.count() < 2 * by_name.count() && names.iter().all(|name| by_id.determines(name, Tolerance::ButForSlips));
    if are_own { rows.collect() } else { Vec::new() }
}

fn ask_ids(taken: &Taken, ids: &Column, rows: &[usize], papers: &[Paper], ledger: &mut Ledger) {
    let is_namesake =
        |place: &Place, figure: &Figure| std::ptr::eq(place.taken, taken) && rows.binary_search(&figure.row).is_ok();
    if !papers.iter().any(|paper| paper.depends_on(is_namesake)) {
        let name = taken.table.columns[taken.reading.roles.choices[0]].name_of(rows[0]);
        return ledger
            .warn(plain(&say!("“{name}” has two numbers under “{}”, and their votes are added up", ids.name)));
    }
    let word = |at: &usize| column_word(taken.open, *at);
    let both: Vec<String> = taken.reading.roles.choices.iter().chain([&ids.at]).map(word).collect();
    let votes: Vec<String> = taken.reading.roles.votes.iter().map(word).collect();
    let ways = [
        say!(
            "{} {}    yes, each number is a candidate or list",
            option("choice", &both.join(",")),
            option("votes", &votes.join(","))
        ),
        say!("{}    no, add them up", option("none", &word(&ids.at))),
    ];
    let question = say!("One name has two numbers under “{}”. Are they two of one name?", ids.name);
    ledger.ask(&taken.open.called(), plain(&question), ways);
}

/// Enters a column that may say which rows count.
fn weigh(taken: &Taken, column: &Column, role: Role, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let (table, header) = (taken.table, column.name.as_str());
    let is_day = headers::read(header) == Some(Says::Day) || documented(header) == Some(Role::Time) || column.time;
    // A state is a region, unless its cells are those of a status.
    let is_region = words::norm(header).split(' ').any(|word| word == "state")
        && !column.texts.iter().any(|text| is_all(text, "counts") || is_all(text, "void"));
    let is_remark = column.header.is_none()
        && !is_region
        && (Word::Notes.heads(header)
            || ["state", "void", "admits", "remarks"].iter().any(|meaning| has(header, meaning)));
    // Parties, winners and their like have any words in their names.
    if matches!(column.header, Some(Header::Party | Header::Choice | Header::List))
        || (!is_remark && has(header, "party"))
        || Word::Winner.heads(header)
        || (column.account.is_some() && !is_day && !is_remark)
    {
        return;
    }
    let is_by_law = request.choices.kind != DraftKind::Custom;
    // A table may hold the elections of several days, each a contest of its own.
    if !(column.kind == Kind::Text || is_flag(column))
        || (role == Role::Contest && !is_remark && !(is_day && is_by_law))
    {
        return;
    }
    let role = match role {
        _ if is_day => Some(Role::Time),
        _ if is_region => Some(Role::Place),
        Role::Beside if column.header != Some(Header::Place) => None,
        _ if is_remark => None,
        role => Some(role),
    };
    let mut values = values(column);
    let is_total = |(_, class): &&(u64, Class)| *class == Class::Total;
    for row in
        taken.reading.classes.iter().filter(is_total).filter_map(|(line, _)| table.lines.binary_search(line).ok())
    {
        values
            .iter_mut()
            .filter(|(value, _)| *value == column.text(row))
            .for_each(|(_, rows)| *rows = rows.saturating_sub(1));
    }
    values.retain(|(_, rows)| *rows > 0);
    if (values.len() > FEW && role.is_none() && !is_remark) || values.iter().any(|(value, _)| is_address(value)) {
        return;
    }
    // Without the rows of a party, or of all who won, the outcome is another, of course.
    let of_choices = role.is_none() && !taken.is_wide() && {
        let named = [&taken.reading.roles.contests[..], &taken.reading.roles.choices].concat();
        Groups::by(&table.at(&named), table.rows()).determines(column, Tolerance::Exactly)
    };
    // Nor does a name or a remark that each row has of its own sort them into kinds.
    let sorts = role.is_none()
        && !of_choices
        && (is_remark || 2 * values.len() <= Groups::by(&table.at(&taken.station), table.rows()).count());
    let decides = |value: &str| {
        sorts
            && !(is_remark && value.is_empty())
            && papers.iter().any(|paper| {
                paper.depends_on(|place, figure| std::ptr::eq(place.taken, taken) && column.text(figure.row) == value)
            })
    };
    let (file, headers) = (&taken.open.called(), &taken.open.headers);
    ledger.column(
        &LooseColumn { file, headers, at: column.at, role, values, without_choice: Vec::new() },
        &decides,
        request,
    );
}
