//! Fits a table to its statement before the guesser sees it.

use std::collections::BTreeSet;

use saylau_draft::request::DraftChoices;
use saylau_draft::words::{choices, is_all, is_any};
use saylau_reading::Table;
use saylau_reading::column::{Column, Groups, Kind};
use saylau_reading::hints::Is;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::{Basis, DraftRule, Meaning, Paper, Role, Shape, Statement, Vote, says_total};

use super::MAX_TYPED_ROWS;
use super::columns::hint;

/// Tells the guesser the documented headers that its own vocabulary takes for something else, and the open columns
/// of ballots with `no_votes`.
pub(super) fn hints(statement: &Statement, table: &Table, no_votes: &BTreeSet<String>) -> Vec<(usize, Is)> {
    let of = |column: &Column| {
        let is_spoilt = column.account.map_or(no_votes.contains(&column.name), |account| {
            account == words::Account::Invalid
                && statement.vote() != Vote::Open
                && !choices::may_be_surname(&column.name)
        });
        if is_spoilt
            && column.kind == Kind::Figure
            && statement.role(column.at).is_none()
            && statement.choice().is_empty()
        {
            return Some((column.at, Is::Account(words::Account::Invalid)));
        }
        let role = statement.role(column.at).filter(|_| statement.basis(column.at) == Some(Basis::Header))?;
        // Each region elects its own senator.
        let is_contest = statement.vote() == Vote::Regions && statement.constituency() == [column.at];
        let role = if is_contest { Role::Constituency } else { role };
        let is_misread = match hint(role) {
            Is::Account(account) => column.account != Some(account),
            Is::Header(Header::Votes) => statement.shape() == Some(Shape::Long) && column.header != Some(Header::Votes),
            Is::Header(Header::Place) => column.header.is_none(),
            _ => false,
        };
        is_misread.then(|| (column.at, hint(role)))
    };
    table.columns.iter().filter_map(of).collect()
}

/// Says which column names the choices, where the guesser would take the number of a list although the ballot paper has
/// its name or invalid ballots have a number too, or a party although a person is elected.
pub(super) fn names_hint(table: &Table, paper: Option<&Paper>, choices: &DraftChoices) -> Option<(usize, Is)> {
    let headed = |header| table.columns.iter().find(|column| column.header == Some(header));
    let is_listed = |column: &Column| paper.is_some_and(|paper| column.texts[1..].iter().any(|text| paper.has(text)));
    if !choices.decides() || choices.describe_votes() || choices.reading.is_some() {
        return None;
    }
    let elects_people = choices.vote() != Vote::Lists && choices.rule != Some(DraftRule::PartyList);
    let has_lines = |numbers: &&Column| {
        let names = choices::column_of_names(table.columns.iter().map(|column| column.name.as_str()), numbers.at)
            .map(|at| &table.columns[at]);
        numbers.kind == Kind::Figure
            && names.is_some_and(|names| {
                names.texts.iter().any(|name| {
                    words::account(name).is_some_and(|line| line < words::Account::Total) || choices::is_no_vote(name)
                })
            })
    };
    if let Some(numbers) = headed(Header::List).filter(has_lines) {
        return Some((numbers.at, Is::Nothing));
    }
    let Some(party) = headed(Header::Party) else {
        let has_surnames = headed(Header::Choice).is_some_and(|names| is_any(&names.name, &["surname", "given-name"]));
        let lists = headed(Header::List).filter(|lists| lists.kind == Kind::Text && !is_listed(lists))?;
        return (elects_people && has_surnames).then_some((lists.at, Is::Header(Header::Party)));
    };
    if let Some(lists) = headed(Header::List) {
        return (lists.kind == Kind::Figure && !is_listed(lists) && is_listed(party))
            .then_some((lists.at, Is::Nothing));
    }
    let is_open = elects_people && headed(Header::Choice).is_none();
    let has_people = |column: &&Column| {
        let people = column.texts.iter().filter(|text| choices::is_personal_name(text));
        let names = || {
            column.texts[1..]
                .iter()
                .filter(|text| words::account(text).is_none() && !choices::is_protocol_line(text))
                .count()
        };
        column.header.is_none()
            && Word::Called.is(&column.name)
            && if paper.is_some() { is_listed(column) } else { 2 * people.count() > names().min(column.distinct) }
            && (0..table.rows()).all(|row| column.name_code(row) > 0 || party.name_code(row) == 0)
            // A place may be written like a person, but has a row for every party.
            && 2 * Groups::by(&[column, party], table.rows()).count() <= 3 * column.distinct
    };
    table.columns.iter().filter(|_| is_open).find(has_people).map(|names| (names.at, Is::Header(Header::Choice)))
}

/// The names that a word list takes for something else, such as `Page`, although a stated total or the valid ballots
/// include their figures.
pub(super) fn names_in_total(table: &Table) -> Paper {
    let headed = |kind, headers: &[Header]| {
        table
            .columns
            .iter()
            .find(|column| column.kind == kind && column.header.is_some_and(|own| headers.contains(&own)))
    };
    let is_doubtful =
        |label: &str| words::account(label) == Some(words::Account::Other) && choices::may_be_nominee(label);
    let labels: Vec<(&str, u128)> =
        match (headed(Kind::Text, &[Header::Choice, Header::Party]), headed(Kind::Figure, &[Header::Votes])) {
            (Some(names), Some(votes)) if names.texts.iter().any(|label| is_doubtful(label)) => {
                let mut sums = vec![0; names.texts.len()];
                (0..table.rows()).for_each(|row| sums[names.cells[row] as usize] += u128::from(votes.number(row)));
                names.texts.iter().map(AsRef::as_ref).zip(sums).collect()
            }
            (None, None) if table.columns.iter().any(|column| is_doubtful(&column.name)) => {
                let is_figure = |column: &&Column| column.kind == Kind::Figure && column.header.is_none();
                table.columns.iter().filter(is_figure).map(|column| (column.name.as_str(), column.whole())).collect()
            }
            _ => return Paper::default(),
        };
    let sum =
        |fits: &dyn Fn(&str) -> bool| labels.iter().filter(|(label, _)| fits(label)).map(|(_, sum)| sum).sum::<u128>();
    let votes = sum(&|label| is_doubtful(label) || words::account(label).is_none());
    let invalid = sum(&|label| words::account(label) == Some(words::Account::Invalid));
    // Each row of a place may repeat its valid ballots.
    let is_valid = |valid: &Column| {
        let firsts = (0..table.rows()).filter(|row| *row == 0 || valid.cells[*row] != valid.cells[row - 1]);
        firsts.map(|row| u128::from(valid.number(row))).sum::<u128>() == votes
    };
    let is_included = [votes, votes + invalid].contains(&sum(&|label| Meaning::of_word(label) == Some(Meaning::Total)))
        || table.counting(words::Account::Valid).any(is_valid);
    Paper::new(
        labels.iter().filter(|(label, sum)| is_included && *sum > 0 && is_doubtful(label)).map(|(label, _)| *label),
    )
}

/// Gives a row without a choice the line that it has in the other column of names: "against all" in place of a list's
/// candidate, or "turnout" in place of a candidate's party. Returns whether there was one.
pub(crate) fn name_lines(statement: &Statement, table: &mut Table, choices: &DraftChoices) -> bool {
    let is_person = |at: &usize| statement.basis(*at) == Some(Basis::Header);
    let has_lines = |at: &usize| {
        choices.decides()
            && table.columns[*at].distinct <= MAX_TYPED_ROWS
            && table.columns[*at].texts.iter().any(|text| choices::is_protocol_line(text))
    };
    let people = statement.columns(Role::Beside).into_iter().find(is_person);
    let other = people.or_else(|| statement.columns(Role::Party).into_iter().find(has_lines));
    let (&[at], Some(other)) = (&statement.choice()[..], other) else { return false };
    let (own, other) = (&table.columns[at], &table.columns[other]);
    let (mut cells, mut texts) = (own.cells.clone(), own.texts.clone());
    let is_line = |name: &str| words::account(name).is_some() || choices::role(name).is_some();
    for (row, cell) in cells.iter_mut().enumerate().filter(|(row, cell)| **cell == 0 && is_line(other.text(*row))) {
        let line = other.text(row).into();
        *cell = (1..).zip(&texts).take_while(|(_, text)| **text != line).last().map_or(0, |(code, _)| code);
        texts.extend((*cell as usize == texts.len()).then_some(line));
    }
    let has_lines = cells != own.cells;
    if has_lines {
        table.columns[at] = Column::new(at, own.name.clone(), own.above.clone(), cells, texts);
    }
    has_lines
}

/// Whether a column may tell apart rows of one station that are added up, as the way of voting does. Figures, times,
/// remarks and the numbers of rows also differ between two reports of the same votes.
pub(crate) fn may_split_figures(statement: &Statement, column: &Column) -> bool {
    let numbers_rows = || {
        column.kind == Kind::Figure
            && column.header.is_none_or(|header| header == Header::Ballot)
            && column.distinct == column.filled
    };
    match statement.role(column.at) {
        Some(role) => matches!(role, Role::Party | Role::Status | Role::Beside),
        None => {
            (column.kind == Kind::Text
                || (column.kind == Kind::Figure
                    && (column.coded() || column.header.is_some() || is_all(&column.name, "batch"))))
                && !column.time
                && !Word::Notes.heads(&column.name)
                && !numbers_rows()
        }
    }
}

/// Whether a statement says enough of a table to hold the guesser to it.
pub(crate) fn applies(statement: &Statement, table: &Table) -> bool {
    let has_total =
        |column: &Column| column.header == Some(Header::Place) && column.texts.iter().any(|label| says_total(label));
    let has_places = [Role::Station, Role::Region, Role::Constituency].into_iter().any(|role| statement.has(role))
        || (statement.vote() != Vote::Open && table.columns.iter().any(has_total));
    let has_ballots = statement.has(Role::Ballot) || statement.has(Role::Weight);
    let has_accounts = table.columns.iter().any(|column| statement.role(column.at).and_then(Role::account).is_some());
    table.rows() > 0
        && !table.grouped
        && match statement.shape() {
            Some(Shape::Long) => table.at(&statement.columns(Role::Votes)).iter().any(|column| column.whole() > 0),
            Some(Shape::Wide) => !has_ballots,
            Some(Shape::Ballots) => false,
            None => {
                (has_places || has_accounts || (table.rows() == 1 && statement.vote() != Vote::Open)) && !has_ballots
            }
        }
}
