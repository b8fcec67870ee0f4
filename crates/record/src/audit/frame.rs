//! The sampling frame: the stations that an audit draws from, with their error bounds.

use std::collections::BTreeMap;

use crate::record::Record;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_tally::count::{Account, ContestCount, Count, Overflow, StationCount};
use saylau_tally::law::{Assertion, NoAssertions, assertions};
use saylau_tally::text::Id;

use crate::audit::assess::Found;
use crate::audit::bounds::{Ballots, Compared};
use crate::audit::sampler::{Seed, draw};
use crate::audit::sheet::SheetError;

/// The accounts that can bound a station's ballots, safest first. The voter list is safest because the counters do not
/// compile it.
pub const BOUNDS: [Account; 4] = [Account::OnList, Account::Received, Account::Issued, Account::InBoxes];

/// The scope of an audit.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scope {
    /// The contest to audit. If `None`, one sample covers all contests.
    pub contest: Option<Id>,
    /// The constituency to audit. If `None`, all are audited together.
    pub constituency: Option<Id>,
    /// The account that bounds a station's ballots. Defaults to the first of [`BOUNDS`] that all stations report.
    pub bound: Option<Account>,
}

/// The stations of an audit in published order, and the comparisons that their ballots must confirm.
#[derive(Clone, Debug)]
pub struct Frame {
    /// The contests, in the order of the election.
    pub contests: Vec<Id>,
    /// The account that bounds each station's ballots.
    pub bound: Account,
    /// The comparisons, with the ballots that they cover.
    pub asserted: Vec<(Assertion, Compared)>,
    /// The published rows of stations, in their order.
    pub rows: Vec<AuditRow>,
    /// The sampling units.
    pub stations: Vec<Station>,
    /// The sum of all error bounds, in billionths.
    pub total: u128,
    /// The cumulative error bound up to each station.
    ends: Vec<u128>,
}

/// The ballots of one contest in a station, or in several stations that are published as one row.
#[derive(Clone, Debug)]
pub struct AuditRow {
    /// The contest.
    pub contest: Id,
    /// Its constituency.
    pub constituency: Id,
    /// Its region, if any.
    pub region: Option<Id>,
    /// The station's name in `results.csv`.
    pub station: Id,
    /// The reported ballots: one number for each line of the ballot paper, and a last one for ballots without a valid vote.
    pub reported: Vec<u64>,
    /// The upper bound on its ballots.
    pub most: u64,
    /// The indices of the comparisons that cover its ballots.
    pub within: Vec<usize>,
}

/// A station with the ballots of all its contests, which are retrieved together.
#[derive(Clone, Debug)]
pub struct Station {
    /// The indices of its rows.
    pub rows: Vec<usize>,
    /// Its error bound, in billionths of the lead.
    pub weight: u128,
}

/// The reason that a result cannot be audited by sampling.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum Refusal {
    /// The result may still change.
    Provisional,
    /// Stations are missing.
    Missing(Id),
    /// A constituency belongs to several contests, and none was specified.
    SeveralContests(String),
    /// The contest or constituency does not exist, or has no stations.
    Nothing(String),
    /// This program does not know the edition of the law that decided.
    Edition(String),
    /// The seats of each constituency depend on the votes in the others.
    NationalThreshold(Id),
    /// No comparison confirms the outcome.
    NoAssertions {
        /// The contest.
        contest: Id,
        /// The reason and remedy.
        reason: NoAssertions,
    },
    /// The station rows alone do not support the outcome.
    NoLead(Id),
    /// No account bounds the ballots of every station.
    NoBound,
    /// Not all stations report the requested account.
    NotReported(&'static str),
    /// The count sheet is invalid.
    #[error(transparent)]
    Sheet(#[from] SheetError),
    /// A number overflows 128 bits.
    TooLarge,
}

impl ToMessage for Refusal {
    fn to_message(&self) -> Message {
        match self {
            Self::Provisional => msg!("audit-result-provisional"),
            Self::Missing(contest) => msg!("audit-stations-missing", contest),
            Self::SeveralContests(contests) => msg!("audit-contest-ambiguous", contests),
            Self::Nothing(place) => msg!("audit-no-stations", place),
            Self::Edition(edition) => msg!("audit-edition-unknown", edition),
            Self::NationalThreshold(contest) => msg!("audit-national-threshold", contest),
            Self::NoAssertions { contest, reason } => msg!("audit-not-sampleable", contest, reason),
            Self::NoLead(constituency) => msg!("audit-unaccounted-ballots", constituency),
            Self::NoBound => msg!("audit-bound-missing"),
            Self::NotReported(account) => msg!("audit-bound-incomplete", account),
            Self::Sheet(error) => error.to_message(),
            Self::TooLarge => msg!("audit-overflow"),
        }
    }
}

impl Refusal {
    fn nothing(contest: &Id, scope: &Scope) -> Self {
        let constituency = scope.constituency.as_ref().map(|id| format!(" in constituency `{id}`"));
        Self::Nothing(format!("contest `{contest}`{}", constituency.unwrap_or_default()))
    }
}

impl From<Overflow> for Refusal {
    fn from(_: Overflow) -> Self {
        Self::TooLarge
    }
}

impl Frame {
    /// Builds the frame of a result. `counts` are the rows of its `results.csv`.
    ///
    /// # Errors
    ///
    /// Returns an error if a sample cannot confirm the outcome; see [`Refusal`].
    pub fn new(record: &Record, counts: &[ContestCount], scope: &Scope) -> Result<Self, Refusal> {
        let contests = contests(record, scope)?;
        let (mut found, mut station_rows) = (Vec::new(), Vec::new());
        for contest in &contests {
            found.extend(asserted(record, contest, scope)?);
            let rows = counts.iter().filter(|count| count.contest == *contest).flat_map(|count| &count.stations);
            let in_scope = |row: &&StationCount| scope.constituency.as_ref().is_none_or(|id| *id == row.constituency);
            let before = station_rows.len();
            station_rows.extend(rows.filter(in_scope).map(|row| (contest, row)));
            if station_rows.len() == before {
                return Err(Refusal::nothing(contest, scope));
            }
        }
        let bound = bound(&station_rows, scope.bound)?;
        let mut places: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (place, one) in found.iter().enumerate() {
            places.entry((&one.contest, &one.constituency, one.region.as_ref())).or_default().push(place);
        }
        let row = |(contest, row): &(&Id, &StationCount)| {
            let reported = classes(&row.count)?;
            let all = sum(&reported)?;
            let within = |region| places.get(&(*contest, &row.constituency, region)).into_iter().flatten();
            let regional = row.region.as_ref().into_iter().flat_map(|region| within(Some(region)));
            Ok(AuditRow {
                contest: (*contest).clone(),
                constituency: row.constituency.clone(),
                region: row.region.clone(),
                station: row.station.clone(),
                reported,
                // An inconsistent protocol is bounded by the larger of its figures.
                most: row.count.account(bound).unwrap_or(0).max(all),
                within: within(None).chain(regional).copied().collect(),
            })
        };
        let rows = station_rows.iter().map(row).collect::<Result<Vec<_>, Overflow>>()?;
        Self::from_parts(contests, bound, found, rows)
    }

    /// Computes the leads and the error bounds.
    pub(crate) fn from_parts(
        contests: Vec<Id>,
        bound: Account,
        found: Vec<Assertion>,
        rows: Vec<AuditRow>,
    ) -> Result<Self, Refusal> {
        let with_constant = |assertion: Assertion| {
            let compared = Compared::new(&assertion.comparison.weights, assertion.comparison.constant);
            (assertion, compared)
        };
        let mut asserted: Vec<_> = found.into_iter().map(with_constant).collect();
        for row in &rows {
            let reported = Ballots::new(&row.reported);
            for place in &row.within {
                let (_, compared) = &mut asserted[*place];
                compared.lead = compared.lead.checked_add(compared.weigh(reported)?).ok_or(Overflow)?;
            }
        }
        if let Some((assertion, _)) = asserted.iter().find(|(_, compared)| compared.lead <= 0) {
            return Err(Refusal::NoLead(assertion.constituency.clone()));
        }
        let mut stations = stations(&rows);
        let (mut total, mut ends) = (0_u128, Vec::with_capacity(stations.len()));
        for station in &mut stations {
            for row in station.rows.iter().map(|row| &rows[*row]) {
                let reported = Ballots::new(&row.reported);
                for place in &row.within {
                    station.weight = station.weight.max(asserted[*place].1.bound(reported, row.most)?);
                }
            }
            total = total.checked_add(station.weight).ok_or(Overflow)?;
            ends.push(total);
        }
        Ok(Self { contests, bound, asserted, rows, stations, total, ends })
    }

    /// Returns the index of the station that a draw selects. Draws are numbered from 1.
    pub fn drawn(&self, seed: &Seed, number: u64) -> usize {
        let drawn = draw(seed.as_str(), number, self.total);
        self.ends.partition_point(|end| *end < drawn).min(self.stations.len() - 1)
    }

    /// Returns whether all of a station's contests have been counted.
    pub fn is_counted(&self, station: usize, found: &Found) -> bool {
        self.stations[station].rows.iter().all(|row| found.contains_key(row))
    }

    /// Returns the overstatement and lead of each comparison that covers a row, if its true ballots are `found`.
    ///
    /// # Errors
    ///
    /// Returns an error if a sum overflows.
    pub fn errors(&self, row: usize, found: &[u64]) -> Result<Vec<(i128, i128)>, Overflow> {
        let row = &self.rows[row];
        let (reported, found) = (Ballots::new(&row.reported), Ballots::new(found));
        let error = |place: &usize| {
            let compared = &self.asserted[*place].1;
            Ok((compared.overstated(reported, found)?, compared.lead))
        };
        row.within.iter().map(error).collect()
    }
}

/// Selects the contests that the sample covers.
fn contests(record: &Record, scope: &Scope) -> Result<Vec<Id>, Refusal> {
    let all = || record.election.contests.iter().map(|contest| &contest.id);
    match &scope.contest {
        Some(wanted) if all().any(|id| id == wanted) => Ok(vec![wanted.clone()]),
        Some(wanted) => Err(Refusal::nothing(wanted, &Scope::default())),
        None if scope.constituency.is_some() && all().count() > 1 => {
            Err(Refusal::SeveralContests(all().map(Id::as_str).collect::<Vec<_>>().join(", ")))
        }
        None => Ok(all().cloned().collect()),
    }
}

/// Returns the assertions of a contest whose stations are all published.
fn asserted(record: &Record, contest: &Id, scope: &Scope) -> Result<Vec<Assertion>, Refusal> {
    if record.missing(contest).is_some() {
        return Err(Refusal::Missing(contest.clone()));
    }
    if record.provisional {
        return Err(Refusal::Provisional);
    }
    if record.election.contest(contest).is_some_and(saylau_tally::election::Contest::has_national_threshold) {
        return Err(Refusal::NationalThreshold(contest.clone()));
    }
    let edition = record.edition.law();
    let edition = edition.ok_or_else(|| Refusal::Edition(record.edition.name.clone()))?;
    let wanted = (contest, scope.constituency.as_ref());
    let found = assertions(&record.election, &record.sums, &record.results, edition, wanted);
    let found = found.map_err(|reason| Refusal::NoAssertions { contest: contest.clone(), reason })?;
    if found.is_empty() { Err(Refusal::nothing(contest, scope)) } else { Ok(found) }
}

/// Groups rows into stations.
///
/// Rows of different contests belong to one station if their region and name match. If a contest has two such rows, the
/// match is ambiguous and each row is drawn separately. Either way, every ballot is in exactly one station.
fn stations(rows: &[AuditRow]) -> Vec<Station> {
    let mut named: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (place, row) in rows.iter().enumerate() {
        named.entry((&row.region, &row.station)).or_default().push(place);
    }
    // Rows are ordered by contest, and so are the rows with one name.
    named.retain(|_, places| !places.array_windows().any(|[a, b]| rows[*a].contest == rows[*b].contest));
    let station_of_row = |(place, row): (usize, &AuditRow)| match named.get(&(&row.region, &row.station)) {
        Some(places) if places[0] == place => Some(places.clone()),
        Some(_) => None,
        None => Some(vec![place]),
    };
    rows.iter().enumerate().filter_map(station_of_row).map(|rows| Station { rows, weight: 0 }).collect()
}

/// Selects the account that bounds the ballots of every station.
fn bound(rows: &[(&Id, &StationCount)], wanted: Option<Account>) -> Result<Account, Refusal> {
    let by_all = |account: &Account| rows.iter().all(|(_, row)| row.count.account(*account).is_some());
    match wanted {
        Some(account) if by_all(&account) => Ok(account),
        Some(account) => Err(Refusal::NotReported(account.name())),
        None => BOUNDS.into_iter().find(by_all).ok_or(Refusal::NoBound),
    }
}

/// Returns a row's ballots by class: the votes, then the reported ballots without a valid vote.
fn classes(count: &Count) -> Result<Vec<u64>, Overflow> {
    let votes = count.votes_cast()?;
    let without = match count.account(Account::Invalid) {
        Some(invalid) => invalid.checked_add(count.account(Account::NotCounted).unwrap_or(0)).ok_or(Overflow)?,
        None => count.account(Account::InBoxes).unwrap_or(votes).saturating_sub(votes),
    };
    Ok(count.votes.iter().copied().chain([without]).collect())
}

/// Returns the total number of a station's ballots.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn sum(classes: &[u64]) -> Result<u64, Overflow> {
    classes.iter().try_fold(0_u64, |sum, ballots| sum.checked_add(*ballots)).ok_or(Overflow)
}
