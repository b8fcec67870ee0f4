//! Recognises a commission's protocol by its words: labels, each with one figure. Some are lines such as "voters on the
//! list", and the others are candidates. The headers of such a table say little, and often it has none.

use std::collections::BTreeMap;

use saylau_reading::column::{Column, Kind};
use saylau_reading::table::Table;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::{Meaning, Role, Shape, Statement, documented};
use saylau_tally::count::Account;

use crate::words::choices::{account_named_by, is_no_vote, is_protocol_line};
use crate::words::header_role;
use crate::words::{answer, has};

/// Completes the statement of a table, if that is a protocol.
pub(super) fn complete(statement: &mut Statement, table: &Table) -> Option<()> {
    let file = table.file_column().map(|file| file.at);
    let is_beside = |column: &&Column| {
        matches!(column.kind, Kind::Empty | Kind::Share)
            || statement.role(column.at) == Some(Role::Beside)
            || (statement.role(column.at).is_none() && numbers_lines(column))
    };
    let (beside, used): (Vec<&Column>, Vec<&Column>) =
        table.columns.iter().filter(|column| Some(column.at) != file).partition(is_beside);
    let [labels, figures, ref remarks @ ..] = used[..] else { return None };
    // A figure may be followed by the same in words.
    let is_remark =
        |column: &&Column| column.kind == Kind::Text && column.header.is_none() && statement.role(column.at).is_none();
    let is_free = matches!(statement.role(labels.at), None | Some(Role::Choice | Role::Party))
        && statement.role(figures.at).is_none_or(|role| role == Role::Votes);
    if !is_free
        || !remarks.iter().all(is_remark)
        || labels.kind != Kind::Text
        || figures.kind != Kind::Figure
        || labels.distinct * table.files.len() != table.rows()
    {
        return None;
    }
    let names = || (0..labels.distinct).map(|row| labels.name_of(row));
    let (listed, others): (Vec<&str>, Vec<&str>) =
        names().partition(|name| statement.meaning(name) == Some(Meaning::Listed));
    let has_answers = others.iter().any(|name| answer(name) == Some(true));
    let lines: Vec<&str> =
        others.iter().copied().filter(|name| is_protocol_line(name) || (!has_answers && is_no_vote(name))).collect();
    let has_sentences = lines.iter().any(|line| words::account(line).is_none() && !is_no_vote(line));
    let are_votes = figures.header == Some(Header::Votes) || words::speaks_of_votes(&figures.name);
    let signs = lines.len() + usize::from(are_votes) + usize::from(listed.len() > 1);
    let is_plain = statement.shape() == Some(Shape::Long) || (are_votes && labels.header.is_some());
    if signs < 2 || lines.len() == labels.distinct || ((is_plain || !remarks.is_empty()) && !has_sentences) {
        return None;
    }
    // The head of a protocol may have the station and the day as such lines too, and a subheading has no figure.
    let is_heading = |row: &usize| {
        let label = labels.name_of(*row);
        others.contains(&label)
            && (documented(label).is_some_and(|role| role.is_place() || role == Role::Time)
                || Word::Poll.heads(label)
                || Word::Constituency.heads(label)
                || (figures.text(*row).is_empty() && label.ends_with(':') && words::speaks_of_votes(label)))
    };
    let headings = (0..labels.distinct).filter(is_heading).map(|row| (labels.name_of(row).to_owned(), None));
    statement.propose_protocol(accounts(&lines)?.into_iter().chain(headings).collect());
    statement.propose(labels.at, Role::Choice);
    statement.propose(figures.at, Role::Votes);
    for column in beside.iter().chain(remarks) {
        statement.propose(column.at, Role::Beside);
    }
    Some(())
}

/// Whether a first column numbers the lines, or the candidates among them.
fn numbers_lines(column: &Column) -> bool {
    column.at == 0
        && column.header.is_none_or(|header| header == Header::Ballot)
        && column.texts.get(1).is_some_and(|first| first.trim_end_matches(['.', ')']) == "1")
        && column.texts[1..].iter().all(|text| text.len() < "10.10".len())
}

/// The account of each line. Of two that sound alike, the first is the whole and the second a part of it, except that
/// the ballots in the boxes follow the voters who came. `None` if an account has to be added up from its parts.
fn accounts(lines: &[&str]) -> Option<BTreeMap<String, Option<Account>>> {
    let mut all: BTreeMap<String, Option<Account>> = BTreeMap::new();
    for line in lines {
        let mut account = match header_role(line) {
            Some(Role::Part(_)) => return None,
            _ if is_no_vote(line) => Some(Account::Blank),

            _ => account_named_by(line, words::header_account(line).or(Some(words::Account::Part))),
        };
        let is_part = has(line, "of-which") || has(line, "way");
        match all.values_mut().find(|other| **other == account) {
            None if matches!(account, Some(Account::Invalid | Account::Valid | Account::Blank)) => {}
            _ if is_part => account = None,
            Some(other @ Some(Account::InBoxes)) => *other = None,
            None | Some(Some(Account::Invalid | Account::Blank)) => {}
            Some(_) => account = None,
        }
        all.insert((*line).to_owned(), account);
    }
    Some(all)
}
