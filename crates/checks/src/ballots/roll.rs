//! Checks the voters named on the ballots against the voter roll.

use std::collections::BTreeSet;

use saylau_draft::ask::common::skip_rows;
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::{InspectOptions, RowFilter};
use saylau_draft::side_tables::lists::List;
use saylau_draft::side_tables::roll;
use saylau_draft::words::match_key;
use saylau_guess::propose::ballots::BallotSet;
use saylau_sheets::error::Error;
use saylau_sheets::form::{self, Position};
use saylau_sheets::sheet::text;
use saylau_tally::message::say;

use crate::ballots::rows::each_row;

/// The most voters for whom a `--skip` option is suggested.
const OFFERED: usize = 20;

/// Asks about voters who cast a ballot but are not on the roll, provided that ballots and roll identify voters alike.
pub fn check_voters(list: &List, all: &[BallotSet], look: &InspectOptions, ledger: &mut Ledger) -> Result<(), Error> {
    let (Some(at), presence) = (roll::column(list), roll::presence(list)) else { return Ok(()) };
    let may_vote = |row: &&Vec<String>| presence.is_none_or(|at| roll::is_present(&row[at]) != Some(false));
    let roll: BTreeSet<String> = list.rows[1..].iter().filter(may_vote).map(|row| match_key(&row[at])).collect();
    for read @ BallotSet { files, table, .. } in all {
        let [Position(own)] = files.voters.columns[..] else { continue };
        let mut voters = BTreeSet::new();
        let mut take = |row: &[String]| {
            if table.left_out.keys().all(|(at, cell)| row.get(*at) != Some(cell)) {
                voters.extend(row.get(own).filter(|voter| **voter != files.headers[own]).cloned());
            }
        };
        if files.is_whole {
            files.rows.iter().for_each(|row| take(row));
        } else {
            let headers = files.form.as_ref().map_or(1, |guess| guess.form.header_rows);
            for file in 0..files.paths.len() {
                let mut further_headers = 1..headers;
                each_row(read, file, look, |_, record, _| {
                    if further_headers.next().is_none() {
                        take(&record.iter().map(|cell| text(cell.trim_ascii()).to_owned()).collect::<Vec<_>>());
                    }
                })?;
            }
        }
        let is_stranger = |voter: &&String| {
            !form::voter([voter.as_str()].into_iter()).is_empty() && !roll.contains(&match_key(voter))
        };
        let strangers: Vec<&String> = voters.iter().filter(is_stranger).collect();
        if strangers.len() == voters.len() {
            ledger.note(say!("The roll gives the number of voters. Whether all who voted are on it is not checked."));
        }
        if !strangers.is_empty() && strangers.len() < voters.len() {
            let skips: Vec<Argument> = strangers
                .iter()
                .take(OFFERED)
                .map(|voter| RowFilter::skip(&(own + 1).to_string(), voter).option())
                .collect();
            let question = say!(
                "{} of the {} who voted {0|is|are} not on the roll. Do their ballots count?",
                strangers.len(),
                voters.len()
            );
            ledger.ask(
                Check::NotOnRoll,
                &files.display_name,
                question,
                [skip_rows(skips), Answer::advice(say!("If they do, add them to the roll."))],
            );
        }
    }
    Ok(())
}
