//! Completes the statement of an election from the reading of its files, and has it compiled.
//!
//! What the files say is written out. What was only guessed has a comment that says so.

pub mod ballots;

pub(crate) mod copy;
pub mod figures;

pub(crate) mod originals;

pub mod source;
pub mod totals;

use saylau_draft::election;
use saylau_draft::request::DraftChoices;
use saylau_statement::compile::Election;
use saylau_tally::message::Message;

use crate::propose::totals::remarks::Remarks;

/// An election without contests and sources yet. `file` gives its id and `remarks` its title, unless the user does.
pub fn election(file: &str, remarks: &[Remarks], choices: &DraftChoices) -> Election {
    let above = remarks.iter().find_map(|remarks| remarks.title.as_ref());
    let counts = || remarks.iter().filter_map(|remarks| remarks.stations.as_ref());
    Election {
        title: choices.title.as_ref().or(above).map_or_else(|| choices.called(), Message::same),
        is_title_proposed: choices.title.is_none() && above.is_some(),
        // Several tables each have their own stations, so use a count only if it is the only one or is incomplete.
        stations: counts().find(|count| count.in_part || counts().nth(1).is_none()).cloned(),
        in_part: remarks.iter().find_map(|remarks| remarks.in_part.clone()),
        ..election::empty(file, choices)
    }
}
