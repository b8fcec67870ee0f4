//! Figures beside names, which no header calls votes.

use saylau_tally::message::say;

use super::evidence::counts_many;
use super::long::{PROPOSED, Reader};
use super::{Proof, Proposal, Votes};
use crate::column::Column;
use crate::shares;
use crate::table::Counts;
use crate::words::{self, Account, Header, Word};

/// The reading of the one column that something else shows to hold votes, or a question about each of the `open` ones.
pub(super) fn unheaded<'t>(reader: &Reader<'t, '_>, open: &[&'t Column], proof: Proof) -> Vec<Proposal<'t>> {
    let unsaid = |column: &Column| say!("No header says that the figures in “{}” are votes.", column.name);
    if let Some(votes) = shown(reader, open).filter(|votes| counts_many(reader.table, &[votes]))
        && let Some(mut proposal) = reader.read(&[votes], proof, Votes::Election)
    {
        proposal.judged.notes.extend((!words::speaks_of_votes(&votes.name)).then(|| unsaid(votes)));
        return vec![proposal];
    }
    let ask = |votes: &[&'t Column], why| {
        Some(Proposal { why: Some(why), ..reader.read(votes, Proof::Shape, Votes::Unknown)? })
    };
    let people = reader.choice.named.iter().any(|column| column.header == Some(Header::Choice));
    // Places may stand side by side, and nothing states their sum.
    let together = (open.len() > if people { 1 } else { 2 }
        && !open.iter().any(|column| column.answers || words::election_of(&column.name).is_some()))
    .then(|| ask(open, say!("No header says that these figures are votes, and none that they are added up.")));
    together
        .flatten()
        .into_iter()
        .chain(open.iter().take(PROPOSED).filter_map(|column| ask(&[column], unsaid(column))))
        .collect()
}

/// The only figures below the title of an election, or those beside candidates that are headed as a mere amount, or that shares are taken of.
fn shown<'t>(Reader { table, choice, figures }: &Reader<'t, '_>, open: &[&'t Column]) -> Option<&'t Column> {
    let all_are = |header| choice.named.iter().all(|column| column.header == Some(header));
    // Without a header parties are known by their names.
    if table.columns.iter().any(|column| Word::Money.is_in(&column.name)) {
        return None;
    }
    let election = match table.counts {
        Some(Counts::Votes) => all_are(Header::Party) || !table.head.is_empty(),
        _ => all_are(Header::Party) && table.head.is_empty(),
    };
    if let ([only], true) = (open, election) {
        return Some(*only).filter(|only| !Word::Share.is_in(&only.name));
    }
    let stand = table.columns.iter().any(|column| {
        matches!(column.header, Some(Header::Choice | Header::Party | Header::List))
            && !Word::Person.heads(&column.name)
    });
    let is_amount = |column: &&Column| Word::Amount.is(&column.name);
    let says_no_more = |column: &&Column| {
        table.head.is_empty() || is_amount(column) || matches!(column.account, Some(Account::Total | Account::Ballots))
    };
    let such = |is: &dyn Fn(&&Column) -> bool| {
        figures.iter().copied().filter(|column| stand && is(column)).collect::<Vec<_>>()
    };
    match such(&is_amount)[..] {
        // Parties have members and registered voters, too.
        [amount] if election || !all_are(Header::Party) => Some(amount),
        _ => shares::taken_of(table, &such(&says_no_more)),
    }
}
