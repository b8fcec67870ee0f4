//! `votes.csv`: the vote of each member in a roll-call vote.
//!
//! The rows add up to the record's counts, so members can check their own vote and anyone can check the totals.

use saylau_parliament::votes::roll::Answers;
use saylau_parliament::votes::roll::{Body, BodyCount, Choice, Counted, CountedMember, Doubt};
use saylau_record::error::Error;
use saylau_record::tables::cell;

use crate::format::{csv_writer, render_error};

/// The header row.
pub(crate) const HEADER: [&str; 5] = ["body", "deputy", "vote", "file", "line"];
/// The `vote` value for a member who has no row in the input.
const NO_ROW: &str = "no-row";
/// The `vote` value for a vote that cannot be determined.
const UNKNOWN_VOTE: &str = "not-known";

/// Renders `votes.csv`.
///
/// # Errors
///
/// Returns [`Error::Document`] if the CSV writer fails.
pub(crate) fn write(members: &[CountedMember]) -> Result<Vec<u8>, Error> {
    let mut writer = csv_writer();
    writer.write_record(HEADER).map_err(render_error("votes.csv"))?;
    for CountedMember { body, member, counted, place } in members {
        let vote = match counted {
            Counted::Choice(choice) => choice.name(),
            Counted::NoRow => NO_ROW,
            Counted::NotKnown => UNKNOWN_VOTE,
        };
        let file = place.as_ref().map_or_default(|place| place.file.as_str());
        let line = place.as_ref().map_or_default(|place| place.line.to_string());
        let cells =
            [body.name().into(), cell::escape(member.as_str()), vote.into(), cell::escape(file), line.as_str().into()];
        writer.write_record(cells.iter().map(|cell| cell.as_bytes())).map_err(render_error("votes.csv"))?;
    }
    writer.into_inner().map_err(render_error("votes.csv"))
}

/// Adds up the rows of `votes.csv` into one count per body, in file order.
///
/// The rows do not identify the Chairperson, or show whether a member with an unknown vote was present or holds a seat.
/// That information is taken from `recorded`.
///
/// # Errors
///
/// Returns an error if the CSV is malformed, a body or vote is unrecognised, or a member is out of order or repeated. A
/// repeated member could otherwise vote in another's place.
pub(crate) fn counts(bytes: &[u8], recorded: &[BodyCount]) -> Result<Vec<BodyCount>, String> {
    let mut counts: Vec<BodyCount> = Vec::new();
    let mut last = String::new();
    for row in csv::Reader::from_reader(bytes).records() {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default());
        let body = Body::from_name(cell(0)).ok_or_else(|| format!("`{}` is not a body", cell(0)))?;
        if counts.last().is_none_or(|last| last.body != body) {
            counts.push(initial_count(body, recorded));
        } else if cell(1) <= last.as_str() {
            return Err(format!("`{}` after `{last}`, repeated or out of order", cell(1)));
        }
        cell(1).clone_into(&mut last);
        if let Some(count) = counts.last_mut() {
            add_vote(count, cell(2))?;
        }
    }
    Ok(counts)
}

/// Returns a body's count before any rows are added.
fn initial_count(body: Body, recorded: &[BodyCount]) -> BodyCount {
    let recorded = recorded.iter().find(|count| count.body == body);
    let doubt = recorded.map_or_default(|count| count.doubt);
    BodyCount {
        // The rows do not include the number of seats or the Chairperson.
        seats: recorded.and_then(|count| count.seats),
        chairperson: recorded.and_then(|count| count.chairperson),
        // Some members with an unknown vote are known to have been present.
        present: Some(doubt.votes.saturating_sub(doubt.present)),
        doubt: Doubt { votes: 0, ..doubt },
        ..BodyCount::totals(body, 0, 0, Answers { votes_for: 0, against: 0, abstained: 0 })
    }
}

fn add_vote(count: &mut BodyCount, vote: &str) -> Result<(), String> {
    let increment = |number: &mut Option<u64>| *number = number.map(|number| number.saturating_add(1));
    count.total += 1;
    let choice = match vote {
        NO_ROW => return Ok(()),
        UNKNOWN_VOTE => {
            count.doubt.votes += 1;
            return Ok(());
        }
        vote => Choice::from_name(vote).ok_or_else(|| format!("`{vote}` is not a vote"))?,
    };
    if choice != Choice::Absent {
        increment(&mut count.present);
    }
    match choice {
        Choice::For => count.votes_for += 1,
        Choice::Against => increment(&mut count.against),
        Choice::Abstained => increment(&mut count.abstained),
        Choice::DidNotVote | Choice::Absent => {}
    }
    Ok(())
}
