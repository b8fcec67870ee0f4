//! The deputies elected from party lists.

use saylau_i18n::message::msg;
use saylau_tally::law::deputies::ListDeputies;
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::record::Record;
use crate::release::PROGRAM;

impl Record {
    /// Returns the deputies of a list, if it won seats and the record has candidates of lists.
    pub fn deputies_of(&self, contest: &Id, constituency: &Id, list: &Id) -> Option<&ListDeputies> {
        let key = (contest, constituency, list);
        self.deputies.iter().find(|entry| (&entry.contest, &entry.constituency, &entry.option) == key)
    }
}

/// Checks that the recorded deputies follow from the candidate lists and the seats won.
pub(crate) fn validate(record: &Record) -> Option<Difference> {
    let lists = if record.provisional { &[][..] } else { &record.lists };
    let expected = ListDeputies::all(&record.election, record.edition.law()?, &record.results, lists);
    let is_recorded = |due: &ListDeputies| {
        // Another release may not have supported this seating rule, and so named no deputies.
        let found = record.deputies_of(&due.contest, &due.constituency, &due.option);
        found.is_some_and(|found| found == due || (record.program != PROGRAM && found.named.is_empty()))
    };
    (expected.len() != record.deputies.len() || !expected.iter().all(is_recorded))
        .then(|| difference("record.json", "deputies", msg!("expected-list-names"), msg!("found-other-signers")))
}
