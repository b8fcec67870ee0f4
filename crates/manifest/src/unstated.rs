//! Figures that `election.toml` supplies because the input files lack them.

use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::election::DroppedOut;
use saylau_tally::text::Id;

use super::ElectionFile;
use super::contests::read_dropped_out;
use super::format::ContestFormat;
use saylau_tally::Kind;

/// The figures that `election.toml` supplies for one contest.
#[non_exhaustive]
#[derive(Debug, Default)]
pub struct Unstated {
    /// Whether to assume no invalid ballots at a station that reports neither them nor the ballots in its boxes.
    pub invalid_is_zero: bool,
    /// Each constituency with the number of electors present at its sitting, and the span of that number.
    pub present: Vec<(Id, u64, Range<usize>)>,
    /// The candidates who withdrew after a first round, each with its span.
    pub dropped_out: Vec<(DroppedOut, Range<usize>)>,
}

pub(super) fn read(file: &ElectionFile, contest: &ContestFormat, has_quorum: bool) -> Result<Unstated, Error> {
    let invalid_is_zero = contest.unstated_invalid.is_some() || has_quorum;
    let mut unstated = Unstated { invalid_is_zero, ..Unstated::default() };
    if contest.follows.is_none() {
        for out in &contest.dropped_out {
            unstated.dropped_out.push((read_dropped_out(file, out)?, out.option.span()));
        }
    }
    for constituency in &contest.constituency {
        let Some(raw) = &constituency.present else { continue };
        let present = *raw.get_ref();
        if *contest.kind.get_ref() != Kind::Senate {
            return Err(file.invalid(raw, msg!("present-senate-only")).help(msg!("hint-remove-present")));
        }
        if let Some(entitled) = constituency.entitled.filter(|entitled| *entitled < present) {
            return Err(file
                .invalid(raw, msg!("present-exceeds-electors", present, entitled))
                .help(msg!("hint-correct-number")));
        }
        unstated.present.push((file.id(&constituency.id)?, present, raw.span()));
    }
    Ok(unstated)
}
