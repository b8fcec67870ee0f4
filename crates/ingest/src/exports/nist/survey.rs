//! Infers an export's conventions from all its records, before any is counted.

use std::collections::BTreeMap;

use super::marks::current_snapshot;
use super::model::{Contest, Record, RecordedContest, SelectionPosition};

/// The conventions that the exporter of a NIST file follows, as inferred from its records.
#[derive(Clone, Copy, Default)]
pub(super) struct Conventions {
    /// Whether any mark is explicitly allocable or not allocable.
    pub decided: bool,
    /// Whether records also list unmarked contests, in which case an omitted contest was not on the ballot.
    pub lists_unmarked: bool,
}

/// The evidence about an exporter's conventions, collected in the first pass over a file's records.
#[derive(Default)]
pub(super) struct Survey {
    /// The number of records seen.
    pub records: u64,
    decided: bool,
    /// Whether some record lists a contest that has no selections and was never marked.
    listed: bool,
    /// By contest id: the most selections that one record lists without any of them being marked.
    unmarked: BTreeMap<String, usize>,
}

impl Survey {
    /// Updates the evidence with one record.
    pub(super) fn observe(&mut self, record: &Record) {
        self.records += 1;
        let Ok(snapshot) = current_snapshot(record) else { return };
        self.decided = self.decided || snapshot.contests.iter().flat_map(RecordedContest::positions).any(is_decided);
        if self.listed {
            return;
        }
        for contest in &snapshot.contests {
            // A mark removed in adjudication is no evidence: it is why the record lists the contest.
            let same = |other: &&RecordedContest| other.contest_id == contest.contest_id;
            let all = record.snapshots.iter().flat_map(|snapshot| &snapshot.contests).filter(same);
            if all.flat_map(RecordedContest::positions).any(|position| position.has_indication.as_deref() != Some("no"))
            {
                continue;
            }
            match contest.selections.len() {
                0 => self.listed = true,
                choices => {
                    let most = self.unmarked.entry(contest.contest_id.0.clone()).or_default();
                    *most = choices.max(*most);
                }
            }
        }
    }

    /// Infers the conventions from the evidence, given the `contests` that the file defines.
    pub(super) fn conventions(&self, contests: &[Contest]) -> Conventions {
        let all = |contest: &Contest| {
            let most = self.unmarked.get(&contest.id);
            contest.choices.len() > 1 && most.is_some_and(|most| *most >= contest.choices.len())
        };
        Conventions { decided: self.decided, lists_unmarked: self.listed || contests.iter().any(all) }
    }
}

fn is_decided(position: &SelectionPosition) -> bool {
    matches!(position.is_allocable.as_deref(), Some("yes" | "no"))
}
