//! Limits the sum of the weights. A station's sums saturate while it is counted, so a larger one must not get further.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_sources::error::{Error, ErrorKind};

use crate::count::inputs::Inputs;
use crate::count::readers::source_rows::Counted;
use crate::count::scope::Scope;

/// The largest figure that a result can hold, in units of the last decimal place.
const MAX_SUM: u64 = (1 << 53) - 1;

/// Fails at the first file with which the weights of a contest add up to more than a result can hold.
pub(crate) fn check_sums(scope: &Scope, inputs: &Inputs, counted: &Counted) -> Result<(), Error> {
    let mut sums: BTreeMap<_, u128> = BTreeMap::new();
    for (source_file, _, rows) in counted {
        let source = &scope.settings.sources[inputs.source_files[*source_file].source];
        let Some(weight) = source.ballots.form.as_ref().and_then(|form| form.weight) else { continue };
        for tally in &rows.tallies {
            let sum = sums.entry((tally.located.contest, source.purpose as u8)).or_default();
            *sum +=
                [tally.valid, tally.blank, tally.invalid, tally.overvoted].into_iter().map(u128::from).sum::<u128>();
            if *sum > MAX_SUM.into() {
                let message = msg!("weights-sum-too-large", limit = weight.written(MAX_SUM));
                let error = Error::new(ErrorKind::Overflow, inputs.path(*source_file), message);
                return Err(error.help(msg!("hint-smaller-weights")));
            }
        }
    }
    Ok(())
}
