//! Recognises a commission's protocol by its words: labels, each with one figure. Some are lines such as "voters on the
//! list", and the others are candidates. The headers of such a table say little, and often it has none.

mod head;
pub mod lines;
mod scattered;

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::request::DraftChoices;
use saylau_draft::words::choices::{
    account_named_by, counts_invalid, has_capitals, heads_station, is_full_name, is_no_vote, is_protocol_line,
    may_count_votes, role, sounds_like_line,
};
use saylau_draft::words::figures::is_figure;
use saylau_draft::words::{answer, has, has_any, header_role, is_all, is_named};
use saylau_reading::Grid;
use saylau_reading::column::{Column, Figure, Kind};
use saylau_reading::table::Table;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::{Meaning, Role, Shape, Statement, Vote, documented};
use saylau_tally::count::Account;

use crate::state::columns::AssignedRole;

/// The table of a protocol whose figures are scattered over its sheet, and the columns of its labels and figures.
/// `None` if an option says that the sheet is something else.
pub(super) fn gather(grid: &Grid, choices: &DraftChoices) -> Option<(Table, [usize; 2])> {
    if choices.reading.is_some() {
        return None;
    }
    let (table, at @ [labels, figures]) = scattered::gather(grid, choices)?;
    // Where lists are chosen, the names of their candidates are no labels.
    if choices.vote() == Vote::Lists
        && table.columns.iter().any(|column| column.at != labels && column.header == Some(Header::Party))
    {
        return None;
    }
    let agrees = |given: &AssignedRole| match given.role {
        Role::Choice => given.columns == [labels],
        Role::Votes => given.columns == [figures],
        role => matches!(role, Role::Beside | Role::Party) && at.iter().all(|at| !given.columns.contains(at)),
    };
    super::columns::resolve(&table, choices).ok()?.iter().all(agrees).then_some((table, at))
}

/// Completes the statement of a table, if that is a protocol.
pub(super) fn complete(statement: &mut Statement, table: &Table) -> Option<()> {
    let (part, parts) = parts(table).map_or((None, 1), |parts| (Some(parts.at), parts.distinct));
    let has_people = statement.vote() != Vote::Lists && table.headed(Header::Choice).next().is_some();
    let is_beside = |column: &&Column| {
        matches!(column.kind, Kind::Empty | Kind::Share)
            || statement.role(column.at) == Some(Role::Beside)
            || (statement.role(column.at).is_none() && numbers_lines(table, column))
            || (statement.role(column.at).is_none()
                && (has(&column.name, "other-day") || (has_people && column.header == Some(Header::Party))))
    };
    let used: Vec<&Column> =
        table.columns.iter().filter(|column| Some(column.at) != part && !is_beside(column)).collect();
    let [labels, figures, ref remarks @ ..] = used[..] else { return None };
    // A figure may be followed by the same in words.
    let is_remark =
        |column: &&Column| column.kind == Kind::Text && column.header.is_none() && statement.role(column.at).is_none();
    let is_free = matches!(statement.role(labels.at), None | Some(Role::Choice | Role::Party))
        && statement.role(figures.at).is_none_or(|role| role == Role::Votes);
    if !is_free || !remarks.iter().all(is_remark) || labels.kind != Kind::Text || figures.kind != Kind::Figure {
        return None;
    }
    // Under a rule, the guesser says whether each title has a vote of its own.
    if table.file_column().is_none() && part.is_some() && statement.vote() == Vote::Open {
        return None;
    }
    let lines = lines(statement, labels);
    let are_apart = have_own_candidates(statement, table, labels, &lines);
    if labels.distinct * parts.max(table.files.len()) != table.rows() && !are_apart {
        return None;
    }
    let listed: Vec<&str> = names(labels).filter(|name| statement.meaning(name) == Some(Meaning::Listed)).collect();
    // The guesser knows no sentences, and would take a list that is named after voters for their number.
    let has_sentences = lines.iter().any(|line| words::account(line).is_none() && !is_no_vote(line))
        || listed.iter().any(|name| is_protocol_line(name))
        || (statement.vote() == Vote::Question
            && names(labels).any(|name| role(name).is_some() && may_count_votes(name)));
    let are_votes = figures.header == Some(Header::Votes) || words::speaks_of_votes(&figures.name);
    let signs = lines.len() + usize::from(are_votes) + usize::from(listed.len() > 1);
    let is_plain = statement.shape() == Some(Shape::Long) || (are_votes && labels.header.is_some());
    let needs_statement = has_sentences || (are_apart && table.file_column().is_none());
    if signs < 2 || lines.len() == labels.distinct || ((is_plain || !remarks.is_empty()) && !needs_statement) {
        return None;
    }
    propose(statement, table, [labels.at, figures.at])
}

/// The column that tells several protocols apart: by their files, or by their titles in one.
fn parts(table: &Table) -> Option<&Column> {
    table.file_column().or_else(|| table.title_column())
}

/// Whether the law elects by constituencies, and each of several protocols has its own candidates. A phrase that all of
/// them have is none of those. Stations may only spell the same names differently.
fn have_own_candidates(statement: &Statement, table: &Table, labels: &Column, lines: &[&str]) -> bool {
    let Some(parts) = parts(table).filter(|parts| !parts.texts.iter().any(|part| is_named(part, "station"))) else {
        return false;
    };
    if !matches!(statement.vote(), Vote::Constituencies | Vote::Regions) || !statement.constituency().is_empty() {
        return false;
    }
    let mut homes: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
    (0..table.rows()).for_each(|row| homes.entry(labels.name_of(row)).or_default().push(parts.cells[row]));
    let rows_differ = homes.values().all(|own| own.is_sorted_by(|one, next| one < next));
    let is_own = |(name, homes): (&&str, &Vec<u32>)| {
        homes.len() == 1
            || lines.contains(name)
            || role(name).is_some()
            || (homes.len() == parts.distinct && !has_capitals(name))
    };
    rows_differ && homes.iter().all(is_own) && homes.values().filter(|own| own.len() == 1).count() >= parts.distinct
}

/// The labels, in the order of their first rows.
fn names(labels: &Column) -> impl Iterator<Item = &str> {
    let mut seen = BTreeSet::new();
    (0..labels.cells.len()).map(|row| labels.name_of(row)).filter(move |name| seen.insert(*name))
}

/// The labels that count voters or ballots. One that only sounds so is a line where people or answers are voted for, or
/// where the ballots and the invalid ones would show that its votes are missing.
fn lines<'l>(statement: &Statement, labels: &'l Column) -> Vec<&'l str> {
    let others = || names(labels).filter(|name| statement.meaning(name) != Some(Meaning::Listed));
    let has_answers = others().any(|name| answer(name) == Some(true));
    let known: Vec<_> =
        others().filter(|name| is_protocol_line(name)).map(|line| header_role(line)?.account()).collect();
    let has_ballots = others().any(|name| {
        matches!(header_role(name), Some(Role::Account(Account::InBoxes | Account::Issued | Account::Valid)))
    });
    let is_safe = if matches!(statement.vote(), Vote::Open | Vote::Lists) {
        has_ballots && known.contains(&Some(Account::Invalid))
    } else {
        !known.is_empty()
    };
    others()
        .filter(|name| {
            is_protocol_line(name) || (is_safe && sounds_like_line(name)) || (!has_answers && is_no_vote(name))
        })
        .collect()
}

/// Completes the statement of a protocol whose labels and figures are in these columns.
pub(super) fn propose(statement: &mut Statement, table: &Table, columns: [usize; 2]) -> Option<()> {
    let [labels, figures] = columns.map(|at| &table.columns[at]);
    let lines = lines(statement, labels);
    // A subheading stands before the first candidate, and a closing sentence apart from the last.
    let is_remark = |row: usize| {
        let label = labels.name_of(row);
        let is_sentence = label.split(' ').count() > 2
            && label.matches(char::is_uppercase).count() < 2
            && !words::names_choice(label);
        let follows_lines = || (0..row).all(|above| lines.contains(&labels.name_of(above)));
        let is_first = || is_sentence && follows_lines();
        if label.ends_with(':') {
            let has_only_colon = || names(labels).filter(|other| other.ends_with(':')).count() == 1;
            words::speaks_of_votes(label)
                || is_first()
                || (follows_lines() && has_only_colon() && role(label).is_none())
        } else if words::speaks_of_votes(label) && role(label).is_none() && is_first() {
            true
        } else {
            let end = (0..labels.distinct).rfind(|row| !figures.text(*row).is_empty());
            is_sentence && end.is_some_and(|end| row > end && table.lines[end + 1] > table.lines[end] + 1)
        }
    };
    // Where the lines come first, no candidate stands above them: a label with a text there is an address or the like.
    let has_figure = |row: usize| match figures.figure(row) {
        // `20.00` may be the hour at which the station closed.
        Figure::Whole(..=24) if figures.text(row).ends_with(".00") => is_full_name(labels.name_of(row)),
        figure => matches!(figure, Figure::Whole(_)) || is_figure(figures.text(row)),
    };
    let first_line = (0..labels.distinct).find(|row| has_figure(*row) && !heads_station(labels.name_of(*row)));
    let head = first_line.filter(|row| lines.contains(&labels.name_of(*row))).unwrap_or(0);
    // The head of a protocol may have the station and the day as such lines too.
    let is_heading = |row: &usize| {
        let label = labels.name_of(*row);
        statement.meaning(label) != Some(Meaning::Listed)
            && (documented(label).is_some_and(|role| role.is_place() || role == Role::Time)
                || heads_station(label)
                || (*row < head
                    && !lines.contains(&label)
                    && figures.text(*row).contains(char::is_alphanumeric)
                    && !(is_full_name(label) && words::is_nothing(figures.text(*row))))
                || (Word::Constituency.heads(label) && !(lines.contains(&label) && has_figure(*row)))
                || (figures.text(*row).is_empty() && (is_remark(*row) || heads_numbered_lines(table, *row))))
    };
    let headings = (0..labels.distinct).filter(is_heading).map(|row| (labels.name_of(row).to_owned(), None));
    // A quorum must not rest on a part of the voters.
    let (voters, has_total) = lines::voters_in_parts(labels, figures);
    let unused =
        if has_total || matches!(statement.vote(), Vote::Regions | Vote::Question) { voters } else { Vec::new() };
    let used: Vec<&str> = lines.iter().copied().filter(|line| unused.iter().all(|(part, _)| part != line)).collect();
    let unused = unused.iter().filter(|(part, _)| lines.contains(part)).map(|(part, _)| ((*part).to_owned(), None));
    let all = accounts(&used)?.into_iter().chain(unused).chain(headings).collect();
    if let Some(parts) = parts(table).filter(|_| have_own_candidates(statement, table, labels, &lines)) {
        statement.propose(parts.at, Role::Constituency);
    }
    statement.propose_protocol(all);
    statement.propose(labels.at, Role::Choice);
    statement.propose(figures.at, Role::Votes);
    let part = parts(table).map(|parts| parts.at);
    for column in table.columns.iter().filter(|column| Some(column.at) != part) {
        statement.propose(column.at, Role::Beside);
    }
    Some(())
}

/// Whether a first column numbers the lines, or the candidates among them.
fn numbers_lines(table: &Table, column: &Column) -> bool {
    table.columns[..column.at].iter().all(|margin| margin.kind == Kind::Empty)
        && column.header.is_none_or(|header| header == Header::Ballot)
        && column.texts.get(1).is_some_and(|first| first.trim_end_matches(['.', ')']) == "1")
        && column.texts[1..].iter().all(|text| text.len() < "10.10".len())
}

/// Whether the number of a `row` begins that of the next, as 4 begins 4.1.
fn heads_numbered_lines(table: &Table, row: usize) -> bool {
    let numbers = table.columns.iter().find(|column| numbers_lines(table, column)).filter(|_| row + 1 < table.rows());
    numbers.is_some_and(|numbers| {
        let [own, next] = [row, row + 1].map(|row| numbers.text(row).trim_end_matches(['.', ')']));
        next.split_once(['.', ',']).is_some_and(|(first, _)| first == own)
    })
}

/// The account of each line. Of two that sound alike, the first is the whole and the second a part of it; among
/// those of the ballots in the boxes, the figures decide. `None` if another account has to be added up from its
/// parts, which the guesser does where it knows all lines.
fn accounts(lines: &[&str]) -> Option<BTreeMap<String, Option<Account>>> {
    let mut all: BTreeMap<String, Option<Account>> = BTreeMap::new();
    let are_known = lines.iter().all(|line| words::header_account(line).is_some());
    let is_replaced = |line: &str| {
        has(line, "replaced")
            && is_all(line.split(' ').next().unwrap_or(line), "spoiled")
            && !has(line, "negation")
            && !has(line, "omitted")
    };
    let has_invalid = lines.iter().any(|line| counts_invalid(line) && !is_replaced(line));
    for line in lines {
        let mut account = match header_role(line) {
            Some(Role::Part(boxes @ Account::InBoxes) | Role::Account(boxes @ Account::InMobileBoxes)) if are_known => {
                all.insert((*line).to_owned(), Some(boxes));
                continue;
            }
            Some(Role::Part(_)) if are_known => return None,
            Some(Role::Part(_) | Role::Account(Account::InMobileBoxes)) if !are_known => None,
            _ if is_replaced(line) && has_invalid => None,
            _ if lines::counts_voters(line) && has(line, "quorum") && has(line, "needed") => None,
            _ if is_no_vote(line) => Some(Account::Blank),

            _ => account_named_by(line, words::header_account(line).or(Some(words::Account::Part))),
        };
        let is_part = has_any(line, &["of-which", "way"]);
        match all.values().find(|other| **other == account) {
            None if matches!(account, Some(Account::Invalid | Account::Valid | Account::Blank)) => {}
            _ if is_part => account = None,
            None | Some(Some(Account::Invalid | Account::Blank | Account::InBoxes)) => {}
            Some(_) => account = None,
        }
        all.insert((*line).to_owned(), account);
    }
    Some(all)
}
