//! Applies candidate withdrawals declared in a first round to the runoff in the same constituency.

use saylau_i18n::message::{Message, msg};
use saylau_manifest::ElectionFile;
use saylau_sources::error::Error;
use saylau_tally::election::{Contest, DroppedOut, Election, Round};
use saylau_tally::finding::Finding;

use super::findings::assumptions::{in_each_language, notice};

/// Adds each withdrawal to its runoff, and warns about withdrawals that have no runoff yet.
pub(crate) fn apply(file: &ElectionFile, election: &mut Election) -> Result<Vec<Finding>, Error> {
    let mut findings = Vec::new();
    for (index, unstated) in file.extra().unstated.iter().enumerate() {
        for (withdrawal, span) in &unstated.dropped_out {
            let first = election.contests[index].id.clone();
            let who = candidate_label(&election.contests[index], withdrawal).ok_or_else(|| {
                let message =
                    msg!("candidate-did-not-stand", option = withdrawal.option, constituency = withdrawal.constituency);
                file.error_at(span.clone(), message).help(msg!("hint-spell-both"))
            })?;
            let mut runoffs = election.contests.iter_mut().filter(|contest| contest.first_round() == Some(&first));
            let runoff = runoffs.find(|runoff| runoff.constituency(&withdrawal.constituency).is_some());
            if let Some(Contest { round: Round::Second { dropped_out, .. }, .. }) = runoff {
                dropped_out.extend((!dropped_out.contains(withdrawal)).then(|| withdrawal.clone()));
            } else {
                let warning = msg!("withdrew-after-vote", who);
                findings.push(notice(&warning).about(&first));
            }
        }
    }
    Ok(findings)
}

/// Returns the candidate's name, followed by the constituency if the contest has several.
fn candidate_label(first: &Contest, withdrawal: &DroppedOut) -> Option<Message> {
    let paper = first.constituency(&withdrawal.constituency)?;
    let (name, place) = (in_each_language(&paper.option(&withdrawal.option)?.name), &paper.id);
    Some(if first.constituencies.len() > 1 { msg!("name-with-constituency", name, place) } else { name })
}
