//! The record of an audit: what was audited, by which seed, what was found and what follows. Whoever has it, the counts and the result can redo it.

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

/// What a record of an audit calls its own form.
pub const FORMAT: &str = "saylau-audit-1";
/// The file of the record.
pub const FILE: &str = "audit.json";
/// The file of the counts.
pub const COUNTS: &str = "counts.csv";

/// An audit as `audit.json` holds it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AuditRecord {
    /// The form: `saylau-audit-1`.
    pub format: String,
    /// The SHA-256 digest of the `record.json` that was audited.
    pub record_sha256: String,
    /// The contests that the one sample is drawn for, in the order of the election.
    pub contests: Vec<Id>,
    /// The constituency, where only one was audited.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub constituency: Option<Id>,
    /// The line of the protocols that bounds the ballots of each station.
    pub bound: Account,
    /// The largest chance that a wrong outcome is confirmed.
    pub risk_limit: Ratio,
    /// The seed.
    pub seed: Seed,
    /// What the audit was to take.
    pub plan: Plan,
    /// The SHA-256 digest of `counts.csv`.
    pub counts_sha256: String,
    /// How many draws the risk rests on.
    pub draws: u64,
    /// The risk after them, as a fraction in lowest terms.
    pub risk: String,
    /// The stations where something else was found than was reported.
    pub differences: Vec<Difference>,
    /// What follows.
    pub conclusion: Conclusion,
}

impl Stored for AuditRecord {
    const FORMAT: &'static str = FORMAT;
    const FILE: &'static str = FILE;

    /// Making the audit again shows whether it fits the result.
    fn misfit(&self) -> Option<crate::difference::Difference> {
        None
    }
}

/// A station whose paper says something else than its protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Difference {
    /// The contest.
    pub contest: Id,
    /// The constituency.
    pub constituency: Id,
    /// The station.
    pub station: Id,
    /// What was reported: the votes in the order of the ballot paper, then the ballots without a valid one.
    pub reported: Vec<u64>,
    /// What was found.
    pub found: Vec<u64>,
}

/// A published result: its record, the digest of that, and the rows of its `results.csv`.
#[derive(Clone, Debug)]
pub struct Audited {
    /// The record.
    pub record: Record,
    /// The SHA-256 digest of `record.json`.
    pub record_sha256: String,
    /// The rows of stations.
    pub counts: Vec<ContestCount>,
}

/// How an audit is made: all of it is fixed before a station is drawn, but the seed, which is thrown then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Terms {
    /// What is audited.
    pub scope: Scope,
    /// The largest chance that a wrong outcome is confirmed.
    pub risk_limit: Ratio,
    /// The seed.
    pub seed: Seed,
}

/// An audit as far as it has come.
#[derive(Clone, Debug)]
pub struct Audit {
    /// Its record.
    pub record: AuditRecord,
    /// `counts.csv`: what was found, and an empty row for each station that is still needed.
    pub counts: Vec<u8>,
    /// The stations that are still needed, by their place in the frame, in the order in which they are fetched.
    pub needed: Vec<usize>,
    /// What was found so far.
    pub found: Found,
    /// The risk.
    pub risk: Risk,
    /// The stations it draws from.
    pub frame: Frame,
}

impl Audit {
    /// Assesses a filled sheet; nothing filled in gives the stations to begin with.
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
        // Whoever counted more than was drawn keeps it, behind the others.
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
    /// The terms that it was made by.
    pub fn terms(&self) -> Terms {
        let only = if let [only] = self.contests.as_slice() { Some(only.clone()) } else { None };
        let scope = Scope { contest: only, constituency: self.constituency.clone(), bound: Some(self.bound) };
        Terms { scope, risk_limit: self.risk_limit, seed: self.seed.clone() }
    }

    /// Whether the outcome is confirmed.
    pub fn is_confirmed(&self) -> bool {
        self.conclusion == Conclusion::Confirmed
    }

    /// The record as it stands in `audit.json`.
    ///
    /// # Errors
    ///
    /// Returns an error if a number is too large for a record.
    pub fn to_bytes(&self) -> Result<Vec<u8>, Error> {
        canonical::to_bytes(self, FILE)
    }
}
