//! What speaks against a reading once it is counted, whichever form proposed it: the table holds signs of votes that it does not explain.

mod cautions;
mod long;
mod wide;

use saylau_tally::message::{Message, say};

pub(crate) use self::cautions::cautions;
use crate::column::{Code, Column, Kind};
use crate::forms::{Proposal, Roles, Votes};
use crate::table::Table;
use crate::words::{Header, Word};

type Objection = fn(&Table, &Proposal) -> Option<Message>;

/// Why a person has to be asked.
pub(crate) fn objection(table: &Table, proposal: &Proposal) -> Option<Message> {
    if table.told.says_votes() || proposal.judged.facts.ballots {
        return None;
    }
    let objections = if proposal.roles.votes.is_empty() { wide::ALL } else { long::ALL };
    objections.iter().find_map(|objection| objection(table, proposal))
}

fn choices<'t>(table: &'t Table, proposal: &Proposal) -> Vec<&'t Column> {
    table.at(&proposal.roles.choices)
}

/// The columns of figures that a reading does not explain.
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

/// Voters register by party, and many without one.
fn registered(table: &Table, proposal: &Proposal) -> Option<Message> {
    let said = match proposal.roles.votes[..] {
        [at] => table.columns[at].header == Some(Header::Votes),
        _ => proposal.votes == Votes::Header,
    };
    let mut choices = proposal.judged.facts.choices.iter().filter(|_| !said);
    choices
        .find(|choice| Word::Unenrolled.is(&choice.text))
        .map(|choice| say!("“{}” suggests that these are registered voters.", choice.text))
}
