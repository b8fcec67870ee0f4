//! Long tables in which no header says which numeric column holds the votes.

use saylau_tally::message::say;

use super::evidence::counts_many;
use super::long::{LongReader, PROPOSED};
use super::{Proof, Proposal, Votes};
use crate::column::Column;
use crate::shares;
use crate::table::Counts;
use crate::words::{self, Account, Header, Word};

/// Proposes the one column that other evidence shows to hold votes, or else readings of the `open` columns that the
/// user must confirm.
pub(super) fn unheaded<'t>(reader: &LongReader<'t, '_>, open: &[&'t Column], proof: Proof) -> Vec<Proposal<'t>> {
    let unsaid = |column: &Column| say!("No header says that the figures in “{}” are votes.", column.name);
    if let Some(votes) = infer_votes_column(reader, open).filter(|votes| counts_many(reader.table, &[votes]))
        && let Some(mut proposal) = reader.read(&[votes], proof, Votes::Election)
    {
        proposal.judged.notes.extend((!words::speaks_of_votes(&votes.name)).then(|| unsaid(votes)));
        return vec![proposal];
    }
    let ask = |votes: &[&'t Column], why| {
        Some(Proposal { why: Some(why), ..reader.read(votes, Proof::Shape, Votes::Unknown)? })
    };
    let people = reader.choice.named.iter().any(|column| column.header == Some(Header::Choice));
    // The columns may be places without a stated total, so also offer their sum.
    let together = (open.len() > if people { 1 } else { 2 }
        && !open.iter().any(|column| column.answers || words::election_of(&column.name).is_some()))
    .then(|| ask(open, say!("No header says that these figures are votes, and none that they are added up.")));
    together
        .flatten()
        .into_iter()
        .chain(open.iter().take(PROPOSED).filter_map(|column| ask(&[column], unsaid(column))))
        .collect()
}

/// Infers the votes column: the only numeric one under an election title, one with a generic header such as `value`
/// next to candidates, or the one that a percentage column is computed from.
fn infer_votes_column<'t>(
    LongReader { table, choice, figures }: &LongReader<'t, '_>,
    open: &[&'t Column],
) -> Option<&'t Column> {
    let all_are = |header| choice.named.iter().all(|column| column.header == Some(header));
    // Amounts of money are not votes.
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
        // Next to parties, an amount may also be members or registered voters.
        [amount] if election || !all_are(Header::Party) => Some(amount),
        _ => shares::taken_of(table, &such(&says_no_more)),
    }
}
