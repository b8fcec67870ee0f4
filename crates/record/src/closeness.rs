//! Derives winning margins, and what is already certain in an incomplete count, from a record's sums.

use saylau_i18n::message::{Message, msg};
use saylau_tally::law::{Certainty, Closeness, Edition, certainty, closeness};
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::record::Record;

impl Record {
    /// Computes the margins of fully counted constituencies and what is already certain in the others.
    pub fn margins(&self, edition: &Edition) -> (Vec<Closeness>, Vec<Certainty>) {
        let mut margins = closeness(&self.election, &self.sums, &self.results, edition);
        margins.retain(|margin| {
            self.election
                .contest(&margin.contest)
                .is_none_or(|contest| !self.may_lack_stations(contest, &margin.constituency))
        });
        (margins, certainty(&self.election, &self.sums, &self.results, &self.expected, edition))
    }

    /// Returns what is already certain in a constituency, if stations with a known number of voters are missing there.
    pub fn certainty_in(&self, contest: &Id, constituency: &Id) -> Option<&Certainty> {
        let position = |contest: &Id, constituency: &Id| {
            let index = self.election.contests.iter().position(|other| other.id == *contest)?;
            Some((index, self.election.contests[index].constituencies.position(constituency.as_str())?))
        };
        let wanted = position(contest, constituency);
        let found = self.certainty.binary_search_by_key(&wanted, |entry| position(&entry.contest, &entry.constituency));
        self.certainty.get(found.ok()?)
    }

    /// Recomputes [`margins`](Self::margins) and returns the first difference from the stored values.
    pub fn check_margins(&self, edition: &Edition) -> Option<Difference> {
        let (closeness, certainty) = self.margins(edition);
        first_mismatch("closeness", &closeness, &self.closeness)
            .or_else(|| first_mismatch("certainty", &certainty, &self.certainty))
    }
}

/// Returns the first pair of elements that differ, as JSON.
fn first_mismatch<T: PartialEq + serde::Serialize>(at: &str, expected: &[T], found: &[T]) -> Option<Difference> {
    let index = expected.iter().zip(found).take_while(|(expected, found)| expected == found).count();
    let describe = |items: &[T]| {
        items
            .get(index)
            .and_then(|item| serde_json::to_string(item).ok().map(Message::same))
            .unwrap_or_else(|| msg!("noun-nothing"))
    };
    (expected != found).then(|| difference("record.json", at, describe(expected), describe(found)))
}
