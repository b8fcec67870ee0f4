//! Views of a count for analysts and observers. They decide nothing.

pub(crate) mod breakdown;
mod groups;
pub(crate) mod swing;
pub(crate) mod unusual;

use saylau_i18n::Words;
use saylau_record::slate::Slate;
use saylau_tally::election::Election;

use crate::view::titles;

/// Returns the title of a slate's contest, with its constituency if the contest has several slates.
pub(crate) fn slate_title(election: &Election, slate: &Slate, words: &Words) -> String {
    let title = titles::contest(election, slate.contest, words);
    match slate.constituency() {
        Some(paper) => format!("{title}, {}", paper.name.get(words.language())),
        None => title,
    }
}
