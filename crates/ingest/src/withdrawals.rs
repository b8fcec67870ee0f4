//! Carries the withdrawals that a first round lists over to the runoff of their constituency, whenever that is held.

use saylau_definition::ElectionFile;
use saylau_sheets::error::Error;
use saylau_tally::election::{Contest, DroppedOut, Election, Round};
use saylau_tally::finding::Finding;
use saylau_tally::message::{Message, say};

use crate::doubts::assumed::{in_each_language, notice};

/// Enters each withdrawal in its runoff, and warns of those that have none yet.
pub(crate) fn carry_over(file: &ElectionFile, election: &mut Election) -> Result<Vec<Finding>, Error> {
    let mut findings = Vec::new();
    for (at, unstated) in file.unstated().iter().enumerate() {
        for (out, span) in &unstated.dropped_out {
            let first = election.contests[at].id.clone();
            let who = candidate(&election.contests[at], out).ok_or_else(|| {
                let message = say!("`{}` did not stand in constituency `{}`", out.option, out.constituency);
                file.complain(span.clone(), message).help(say!("write both as results.csv has them"))
            })?;
            let mut runoffs = election.contests.iter_mut().filter(|contest| contest.first_round() == Some(&first));
            let runoff = runoffs.find(|runoff| runoff.constituency(&out.constituency).is_some());
            if let Some(Contest { round: Round::Second { dropped_out, .. }, .. }) = runoff {
                dropped_out.extend((!dropped_out.contains(out)).then(|| out.clone()));
            } else {
                let warning = say!("{who} withdrew after the vote, and cannot stand in a runoff.");
                findings.push(notice(&warning).about(&first));
            }
        }
    }
    Ok(findings)
}

/// The candidate's name, with the constituency if there are several.
fn candidate(first: &Contest, out: &DroppedOut) -> Option<Message> {
    let paper = first.constituency(&out.constituency)?;
    let (name, place) = (in_each_language(&paper.option(&out.option)?.name), &paper.id);
    Some(if first.constituencies.len() > 1 { say!("{name} (constituency {place})") } else { name })
}
