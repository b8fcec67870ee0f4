//! Finds columns of figures whose headers are of one kind, such as `Box 1` and `Box 2`. They hold the same thing, whatever
//! pattern the figures of one of them happen to make.

use saylau_draft::words::choices::{abstains, is_personal_name};
use saylau_draft::words::figures::follows;
use saylau_draft::words::votes::{is_remote_voting, names_part, names_unit};
use saylau_draft::words::{answer, has, has_digit, header_role, is_all, is_unknown_name};
use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{self, Account, is_way};
use saylau_statement::Role;

#[derive(PartialEq)]
pub enum Series {
    /// Numbered places, with the word for them.
    Places(String),
    Ways,
    Answers,
    People,
    /// Single words that may be the names of people, lists or places.
    Words,
}

impl Series {
    pub fn of(Column { name, kind, at, header, account, .. }: &Column) -> Option<Self> {
        Some(match () {
            () if *kind != Kind::Figure || *at == 0 => return None,
            () if answer(name).is_some() || abstains(name) => Self::Answers,
            () if is_way(name) || is_remote_voting(name) => Self::Ways,
            () if header.is_some() || account.is_some() => return None,
            () if has_digit(name) && (names_part(name) || names_unit(name) || !name.contains(char::is_alphabetic)) => {
                Self::Places(name.replace(char::is_numeric, ""))
            }
            () if is_personal_name(name)
                && header_role(name).is_none()
                && !name.split(' ').any(|word| words::account(word) == Some(Account::Total))
                && !has(name, "candidates") =>
            {
                Self::People
            }
            () if !name.contains(' ') && !has_digit(name) && is_unknown_name(name) => Self::Words,
            () => return None,
        })
    }

    /// A list may have a name of one word or of several.
    pub fn is_like(&self, other: &Self) -> bool {
        self == other || [self, other].iter().all(|series| matches!(series, Self::People | Self::Words))
    }
}

/// Takes figures that count up or look like years for votes, if a neighbour in their series has plain ones.
pub(super) fn restore_votes(table: &mut Table) {
    for at in (1..table.columns.len()).chain((1..table.columns.len()).rev()) {
        let own = &table.columns[at];
        let is_padded = || own.texts.iter().any(|text| text.len() > 1 && text.starts_with('0'));
        let Some(series) = (own.numbering && !is_padded()).then(|| Series::of(own)).flatten() else { continue };
        let is_fellow = |at: usize| {
            table
                .columns
                .get(at)
                .is_some_and(|other| !other.numbering && Series::of(other).is_some_and(|other| series.is_like(&other)))
        };
        // Beside the candidates, a code may be headed like a name. Before the answers, `No.` numbers the motions.
        let is_inside = match series {
            Series::People | Series::Words => is_fellow(at - 1) && is_fellow(at + 1),
            Series::Answers if answer(&own.name) == Some(false) => is_fellow(at - 1),
            _ => is_fellow(at - 1) || is_fellow(at + 1),
        };
        if is_inside {
            (table.columns[at].numbering, table.columns[at].time) = (false, false);
        }
    }
}

/// Takes a first column `No.` for the numbers of the rows, even if they are too few to show it, or have gaps. A header
/// of letters alone may be a name, and then the numbers have to count up.
pub(super) fn number_rows(table: &mut Table) {
    let answers = |side| table.columns.iter().filter(|column| answer(&column.name) == Some(side)).count();
    let has_one_no = answers(true) > 0 && answers(false) == 1;
    let is_choice =
        |column: &&Column| column.kind == Kind::Figure && column.header.is_none() && column.account.is_none();
    // Candidates stand side by side, so no column of texts parts one from the others.
    let stands_apart = matches!(&table.columns[..], [first, labels, others @ ..] if is_unknown_name(&first.name)
        && !is_personal_name(&first.name)
        && first.kind == Kind::Figure
        && labels.kind == Kind::Text
        && others.iter().filter(is_choice).count() > 1);
    let Some(first) = table.columns.iter_mut().find(|column| column.filled > 0) else { return };
    let numbers: Vec<&str> = first.texts.iter().map(AsRef::as_ref).filter(|text| has_digit(text)).collect();
    let is_serial = ["№", "#"].contains(&first.name.as_str()) || is_all(&first.name, "row-number");
    let counts_up = numbers == ["1"] || matches!(numbers[..], [one, two] if follows(one, two));
    let is_abbreviated = !first.name.chars().all(char::is_alphabetic) && first.distinct == first.filled;
    first.numbering |= stands_apart && first.distinct == first.filled;
    first.numbering |= first.kind == Kind::Figure
        && !has_digit(&first.name)
        && (counts_up || (is_serial && is_abbreviated))
        && (is_serial || header_role(&first.name).is_some_and(Role::is_place))
        && !(has_one_no && answer(&first.name).is_some());
}
