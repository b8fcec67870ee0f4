//! Objections to a reading after it is counted: signs in the table that the reading does not explain.

pub(crate) mod any;
mod cautions;
pub(crate) mod long;
pub(crate) mod wide;

use saylau_tally::message::{Message, say};

pub(crate) use self::cautions::cautions;
use crate::column::{Code, Column, Kind};
use crate::forms::{Proposal, Roles, Votes};
use crate::table::Table;
use crate::words::{Header, Word};

fn choices<'t>(table: &'t Table, proposal: &Proposal) -> Vec<&'t Column> {
    table.at(&proposal.roles.choices)
}

/// The non-zero numeric columns that have no role in a reading and are neither account lines nor codes.
fn unexplained<'t>(table: &'t Table, proposal: &Proposal) -> Vec<&'t Column> {
    let Roles { choices, votes, places, contests, .. } = &proposal.roles;
    let is_open = |column: &&Column| {
        column.kind == Kind::Figure
            && column.account.is_none()
            && column.code(&table.columns) != Code::Yes
            && [choices, votes, places, contests].iter().all(|used| !used.contains(&column.at))
            && column.whole() > 0
    };
    table.columns.iter().filter(is_open).collect()
}

/// Objects if a choice such as `Unaffiliated` suggests voter registration by party, unless a header says votes.
pub(crate) fn registered(table: &Table, proposal: &Proposal) -> Option<Message> {
    let said = match proposal.roles.votes[..] {
        [at] => table.columns[at].header == Some(Header::Votes),
        _ => proposal.votes == Votes::Header,
    };
    let mut choices = proposal.judged.facts.choices.iter().filter(|_| !said);
    choices
        .find(|choice| Word::Unenrolled.is(&choice.text))
        .map(|choice| say!("“{}” suggests that these are registered voters.", choice.text))
}
