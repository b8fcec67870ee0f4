//! The audit record: its scope, seed, findings and conclusion. With the counts and the result, it lets anyone reproduce
//! the audit.

use crate::error::Error;
use crate::reading::Stored;
use crate::record::Record;
use crate::{canonical, digest};
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::share::Ratio;
use saylau_tally::text::Id;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

use crate::audit::assess::{Conclusion, Found, assess};
use crate::audit::frame::{Frame, Refusal, Scope};
use crate::audit::plan::Plan;
use crate::audit::risk::Risk;
use crate::audit::sampler::Seed;
use crate::audit::sheet;

/// The format identifier of audit records.
pub const FORMAT: &str = "saylau-audit-1";
/// The file name of the record.
pub const FILE: &str = "audit.json";
/// The file name of the counts.
pub const COUNTS: &str = "counts.csv";

/// The contents of `audit.json`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AuditRecord {
    /// The format: `saylau-audit-1`.
    pub format: String,
    /// The SHA-256 digest of the `record.json` that was audited.
    pub record_sha256: String,
    /// The contests that the sample covers, in the order of the election.
    pub contests: Vec<Id>,
    /// The constituency, if only one was audited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub constituency: Option<Id>,
    /// The account that bounds each station's ballots.
    pub bound: Account,
    /// The maximum probability of confirming a wrong outcome.
    pub risk_limit: Ratio,
    /// The seed.
    pub seed: Seed,
    /// The planned workload.
    pub plan: Plan,
    /// The SHA-256 digest of `counts.csv`.
    pub counts_sha256: String,
    /// The number of draws used.
    pub draws: u64,
    /// The risk after them, as a fraction in lowest terms.
    pub risk: String,
    /// The stations whose hand count differs from the protocol.
    pub differences: Vec<Difference>,
    /// The conclusion.
    pub conclusion: Conclusion,
}

impl Stored for AuditRecord {
    const FORMAT: &'static str = FORMAT;
    const FILE: &'static str = FILE;

    /// Consistency with the result is checked by reproducing the audit.
    fn find_violation(&self) -> Option<crate::difference::Difference> {
        None
    }
}

/// A station whose hand count differs from its protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Difference {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The station.
    pub station: Id,
    /// The reported votes in ballot order, followed by the ballots without a valid vote.
    pub reported: Vec<u64>,
    /// The hand count, in the same order.
    pub found: Vec<u64>,
}

/// A published result: its record, the record's digest, and the rows of its `results.csv`.
#[derive(Clone, Debug)]
pub struct Audited {
    /// The record.
    pub record: Record,
    /// The SHA-256 digest of `record.json`.
    pub record_sha256: String,
    /// The rows of stations.
    pub counts: Vec<ContestCount>,
}

/// The parameters of an audit. All but the seed are fixed before the seed is generated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Terms {
    /// The scope.
    pub scope: Scope,
    /// The maximum probability of confirming a wrong outcome.
    pub risk_limit: Ratio,
    /// The seed.
    pub seed: Seed,
}

/// An audit in progress.
#[derive(Clone, Debug)]
pub struct Audit {
    /// Its record.
    pub record: AuditRecord,
    /// `counts.csv`: the hand counts, and an empty row for each station that is still needed.
    pub counts: Vec<u8>,
    /// The frame indices of the stations that are still needed, in retrieval order.
    pub needed: Vec<usize>,
    /// The hand counts so far.
    pub found: Found,
    /// The risk.
    pub risk: Risk,
    /// The sampling frame.
    pub frame: Frame,
}

impl Audit {
    /// Assesses a count sheet. An empty sheet gives the first stations to count.
    ///
    /// # Errors
    ///
    /// Returns an error if the result cannot be audited or the sheet is invalid.
    pub fn new(audited: &Audited, terms: &Terms, sheet: Option<&[u8]>) -> Result<Self, Refusal> {
        let Terms { scope, risk_limit, seed } = terms;
        let frame = Frame::new(&audited.record, &audited.counts, scope)?;
        let found = sheet.map_or_else(|| Ok(Found::new()), |sheet| sheet::read(sheet, &frame, &audited.record))?;
        let assessment = assess(&frame, seed, *risk_limit, &found)?;
        let needed =
            assessment.stations.iter().copied().filter(|station| !frame.is_counted(*station, &found)).collect();
        let drawn = assessment.stations.iter().flat_map(|station| &frame.stations[*station].rows);
        let mut rows: Vec<usize> = drawn.copied().collect();
        // Keep stations that were counted without being drawn, after the drawn ones.
        let drawn: BTreeSet<usize> = rows.iter().copied().collect();
        rows.extend(found.keys().filter(|row| !drawn.contains(row)));
        let counts = sheet::write(&frame, &audited.record, &rows, &found)?;
        let difference = |place: &usize| {
            let (row, found) = (&frame.rows[*place], found.get(place)?);
            (row.reported != *found).then(|| Difference {
                contest: row.contest.clone(),
                constituency: row.constituency.clone(),
                station: row.station.clone(),
                reported: row.reported.clone(),
                found: found.clone(),
            })
        };
        let record = AuditRecord {
            format: FORMAT.to_owned(),
            record_sha256: audited.record_sha256.clone(),
            contests: frame.contests.clone(),
            constituency: scope.constituency.clone(),
            bound: frame.bound,
            risk_limit: *risk_limit,
            seed: seed.clone(),
            plan: Plan::new(&frame, *risk_limit)?,
            counts_sha256: digest::sha256(&counts),
            draws: assessment.draws,
            risk: assessment.risk.to_string(),
            differences: rows.iter().filter_map(difference).collect(),
            conclusion: assessment.conclusion,
        };
        Ok(Self { record, counts, needed, found, risk: assessment.risk, frame })
    }
}

impl AuditRecord {
    /// Returns the parameters of the audit.
    pub fn terms(&self) -> Terms {
        let contest = if self.contests.len() == 1 { self.contests.first().cloned() } else { None };
        let scope = Scope { contest, constituency: self.constituency.clone(), bound: Some(self.bound) };
        Terms { scope, risk_limit: self.risk_limit, seed: self.seed.clone() }
    }

    /// Returns whether the outcome is confirmed.
    pub fn is_confirmed(&self) -> bool {
        self.conclusion == Conclusion::Confirmed
    }

    /// Serialises the record for `audit.json`.
    ///
    /// # Errors
    ///
    /// Returns an error if a number is too large for a record.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Error> {
        canonical::to_bytes(self, FILE)
    }
}
