//! Has the engine count by a draft. Its objection to a cell or a row is final.

pub(crate) mod ballots;
pub(crate) mod totals;

use crate::compile::{Draft, Open};

/// Whether a draft can be counted as it is. It may lack the rule: then the votes are only added up.
pub(crate) fn is_countable(draft: &Draft) -> bool {
    draft.open.iter().all(|open| *open == Open::Rule)
}
