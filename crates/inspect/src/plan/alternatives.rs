//! The plain readings that a question offers beside those of the guesser, so that no doubtful one stands alone.

use saylau_columns::column::is_mark;
use saylau_reading::Reading;
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{Account, Header};
use saylau_tally::message::say;

use crate::Role;
use crate::ask::{Answer, Argument};
use crate::request::choices::DraftChoices;
use crate::state::OpenTable;
use crate::state::columns::column_word;
use crate::words::choices::{is_full_name, names_station};
use crate::words::wording::range;
use crate::words::{has, suggested_role, whole_number};

/// The most columns that are offered as the votes.
const MAX_OFFERED: usize = 6;

/// The answers that name columns, where the readings that are `offered` may all be wrong.
pub(super) fn beside(open: &OpenTable, offered: &[(usize, Reading)], choices: &DraftChoices) -> Vec<Answer> {
    let mut answers = each_column_alone(open, offered);
    if choices.decides() && open.given.is_empty() && !open.is_rearranged && !open.table.turned {
        answers.extend(candidates_in_rows(open, offered).unwrap_or_default());
        answers.extend(without_excessive(open, offered));
        answers.extend(marks_in_columns(open));
        answers.extend(ballots_in_rows(open).filter(|_| choices.votes_each > Some(1)));
    }
    answers
}

/// Where the first reading adds up two columns of votes, the answers that count one alone, unless those are `offered`.
fn each_column_alone(open: &OpenTable, offered: &[(usize, Reading)]) -> Vec<Answer> {
    let Some((&[choice], votes @ [_, _])) =
        offered.first().map(|(_, reading)| (&reading.roles.choices[..], &reading.roles.votes[..]))
    else {
        return Vec::new();
    };
    let others = votes.iter().filter(|at| offered.iter().all(|(_, reading)| reading.roles.votes != [**at]));
    others.map(|at| votes_in(open, choice, *at)).collect()
}

/// Where a column may list the candidates and no `offered` reading counts their votes, the answers that do.
fn candidates_in_rows(open: &OpenTable, offered: &[(usize, Reading)]) -> Option<Vec<Answer>> {
    let columns = &open.table.columns;
    let has_stations = columns.iter().any(|column| names_station(&column.name));
    let people = columns.iter().find(|column| {
        column.kind == Kind::Text
            && matches!(column.header, None | Some(Header::Choice | Header::Party | Header::List))
            && column.distinct == column.filled
            && (has_stations || column.texts.iter().filter(|name| is_full_name(name)).count() > 1)
    })?;
    let has_figures = |column: &&Column| {
        matches!(column.account, None | Some(Account::Total))
            && !has(&column.name, "other-day")
            && 2 * column.texts.iter().filter(|cell| whole_number(cell).is_some()).count() >= column.texts.len()
    };
    let figures = columns[people.at + 1..].iter().filter(has_figures);
    let parts: Vec<usize> =
        figures.clone().take_while(|column| column.account.is_none()).map(|column| column.at).collect();
    let sum = (parts.len() > 1).then(|| {
        let options =
            [Argument::column("choice", column_word(open, people.at)), Argument::column("votes", range(&parts))];
        Answer::new(options, say!("each row is a candidate, and these columns are added up"))
    });
    let alone = figures.filter(|column| !names_station(&column.name)).take(MAX_OFFERED);
    let counts_them = |Reading { roles, .. }: &Reading| {
        roles.choices.contains(&people.at) && !matches!(roles.votes[..], [only] if names_station(&columns[only].name))
    };
    (!offered.iter().any(|(_, reading)| counts_them(reading)))
        .then(|| sum.into_iter().chain(alone.map(|votes| votes_in(open, people.at, votes.at))).collect())
}

/// Where every `offered` reading gives a choice more votes than there are ballots, the answer that it is none.
fn without_excessive(open: &OpenTable, offered: &[(usize, Reading)]) -> Option<Answer> {
    let ballots = open.table.counting(Account::Ballots).map(Column::whole).max().filter(|_| !offered.is_empty())?;
    let excessive = those(open, |column| {
        column.whole() > ballots
            && offered
                .iter()
                .all(|(_, Reading { roles, .. })| roles.votes.is_empty() && roles.choices.contains(&column.at))
    });
    let &[at] = &excessive[..] else { return None };
    Some(Answer::new([Argument::column("none", at + 1)], say!("“{header}” is not used", header = open.headers[at])))
}

/// Where the same few texts recur beside figures that nothing calls votes, the answer that each row is a ballot.
fn ballots_in_rows(open: &OpenTable) -> Option<Answer> {
    let columns = &open.table.columns;
    let names = those(open, |column| {
        column.kind == Kind::Text
            && column.distinct < column.filled
            && suggested_role(&column.name) == Some(Role::Choice)
    });
    let figures = those(open, |column| column.kind == Kind::Figure && column.header.is_none());
    let has_votes = columns.iter().any(|column| column.kind == Kind::Figure && column.header == Some(Header::Votes));
    (!has_votes && !names.is_empty() && !figures.is_empty()).then(|| as_ballots("choice", &names, &figures))
}

/// Where crosses stand under several names, beside numbers such as those of flats, the answer that each row is a ballot.
fn marks_in_columns(open: &OpenTable) -> Option<Answer> {
    let marks = those(open, |column| column.kind == Kind::Text && column.texts[1..].iter().all(|text| is_mark(text)));
    let figures = those(open, |column| column.kind == Kind::Figure);
    (marks.len() > 1 && !figures.is_empty()).then(|| as_ballots("option", &marks, &figures))
}

fn as_ballots(role: &str, votes: &[usize], unused: &[usize]) -> Answer {
    let options = [Argument::column(role, range(votes)), Argument::column("none", range(unused))];
    Answer::new(options, say!("each row is read as a ballot"))
}

/// The indices of the columns that fit.
fn those(open: &OpenTable, fits: impl Fn(&&Column) -> bool) -> Vec<usize> {
    open.table.columns.iter().filter(fits).map(|column| column.at).collect()
}

fn votes_in(open: &OpenTable, choice: usize, votes: usize) -> Answer {
    let header = Some(open.headers[votes].clone()).filter(|header| !header.is_empty());
    Answer::new(
        [("choice", choice), ("votes", votes)].map(|(role, at)| Argument::column(role, column_word(open, at))),
        say!("only “{}” counts", header.unwrap_or_else(|| format!("column {}", votes + 1))),
    )
}
