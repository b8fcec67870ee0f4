//! Views of a count for analysts and observers. They decide nothing.

pub(crate) mod breakdown;
mod groups;
mod secret_groups;
pub(crate) mod swing;
pub(crate) mod unusual;

use saylau_i18n::Words;
use saylau_record::slate::Slate;
use saylau_tally::election::Election;
use saylau_tally::mapping::Mapping;

use crate::view::titles;

/// Returns the title of a slate's contest, with its constituency if the contest has several slates.
pub(crate) fn slate_title(election: &Election, slate: &Slate, words: &Words) -> String {
    let title = titles::contest(election, slate.contest, words);
    match slate.constituency() {
        Some(paper) => format!("{title}, {}", paper.name.get(words.language())),
        None => title,
    }
}

/// Returns `true` if the figures of any file are sums of weights.
fn has_weights(mappings: &[Mapping]) -> bool {
    mappings.iter().any(|mapping| mapping.weight_decimals.is_some())
}
