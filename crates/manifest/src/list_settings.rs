//! The keys `others`, `threshold_in` and `list_threshold` of a contest.

use saylau_sources::error::Error;
use saylau_tally::ThresholdIn;
use saylau_tally::share::Threshold;
use toml::Spanned;

use crate::ElectionFile;
use crate::format::ContestFormat;
use crate::values::OptionalKey;

/// The raw list settings of one contest. The names are validated after the count, because the ballot paper may come
/// from the input files.
#[derive(Debug)]
#[non_exhaustive]
pub struct StatedLists {
    /// The options that collect the votes for unnamed lists or candidates.
    pub others: Vec<Spanned<String>>,
    /// Where the thresholds are measured.
    pub threshold_in: ThresholdIn,
    /// The lists with a threshold of their own.
    pub thresholds: Vec<(Spanned<String>, Threshold)>,
}

pub(super) fn read(file: &ElectionFile, contest: &ContestFormat) -> Result<StatedLists, Error> {
    let rule = contest.rule.as_ref().map(Spanned::get_ref);
    let thresholds = rule.and_then(|rule| rule.list_threshold.as_ref()).into_iter().flat_map(Spanned::get_ref);
    let thresholds =
        thresholds.map(|(name, bar)| Ok((Spanned::new(bar.span(), name.clone()), crate::threshold::read(file, bar)?)));
    Ok(StatedLists {
        others: contest.others.clone(),
        threshold_in: rule.and_then(|rule| rule.threshold_in.value()).unwrap_or_default(),
        thresholds: thresholds.collect::<Result<_, Error>>()?,
    })
}
