//! What `election.toml` says of figures that the files do not state.

use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::election::DroppedOut;
use saylau_tally::text::Id;

use super::ElectionFile;
use super::contests::read_dropped_out;
use super::format::ContestFormat;
use saylau_tally::Kind;

/// What one contest says of figures that its files do not state.
#[non_exhaustive]
#[derive(Debug, Default)]
pub struct Unstated {
    /// Whether a station that states neither its invalid ballots nor those in its boxes has no invalid ones.
    pub invalid_is_zero: bool,
    /// Constituencies with the electors present at their sitting, and where that stands in the file.
    pub present: Vec<(Id, u64, Range<usize>)>,
    /// Of a first round: who withdrew after it, and where that stands in the file.
    pub dropped_out: Vec<(DroppedOut, Range<usize>)>,
}

pub(super) fn read(file: &ElectionFile, contest: &ContestFormat, has_quorum: bool) -> Result<Unstated, Error> {
    let invalid_is_zero = contest.unstated_invalid.is_some() || has_quorum;
    let mut unstated = Unstated { invalid_is_zero, present: Vec::new(), dropped_out: Vec::new() };
    for out in contest.dropped_out.iter().filter(|_| contest.follows.is_none()) {
        unstated.dropped_out.push((read_dropped_out(file, out)?, out.option.span()));
    }
    for constituency in &contest.constituency {
        let Some(written) = &constituency.present else { continue };
        let present = *written.get_ref();
        if *contest.kind.get_ref() != Kind::Senate {
            return Err(file.complain(written.span(), msg!("present-senate-only")).help(msg!("hint-remove-present")));
        }
        if let Some(entitled) = constituency.entitled.filter(|entitled| *entitled < present) {
            return Err(file
                .complain(written.span(), msg!("present-exceeds-electors", present, entitled))
                .help(msg!("hint-correct-number")));
        }
        unstated.present.push((file.id(&constituency.id)?, present, written.span()));
    }
    Ok(unstated)
}
