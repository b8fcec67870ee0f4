//! The stations that an audit draws from, each with its error bound.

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

/// What can bound the ballots of a station, the safest first: a voters' list is made by others than those who count.
pub const BOUNDS: [Account; 4] = [Account::OnList, Account::Received, Account::Issued, Account::InBoxes];

/// What is audited.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scope {
    /// The only contest; one sample for all of them where absent.
    pub contest: Option<Id>,
    /// The only constituency; all of them together where absent.
    pub constituency: Option<Id>,
    /// The line of the protocols that says how many ballots a station holds at most; the first of [`BOUNDS`] that all stations report where absent.
    pub bound: Option<Account>,
}

/// The stations of an audit in the order of the published result, and the comparisons that their paper has to confirm.
#[derive(Clone, Debug)]
pub struct Frame {
    /// The contests, in the order of the election.
    pub contests: Vec<Id>,
    /// What bounds the ballots of each station.
    pub bound: Account,
    /// The comparisons, with the ballots that they are about.
    pub asserted: Vec<(Assertion, Compared)>,
    /// The published rows of stations, in their order.
    pub rows: Vec<Row>,
    /// What is drawn.
    pub stations: Vec<Station>,
    /// The sum of all error bounds, in billionths.
    pub total: u128,
    /// Up to which number each station is drawn.
    ends: Vec<u128>,
}

/// The ballots of one contest in a station, or in several that are published as one row and counted together.
#[derive(Clone, Debug)]
pub struct Row {
    /// The contest.
    pub contest: Id,
    /// Its constituency.
    pub constituency: Id,
    /// Its region, where it has one.
    pub region: Option<Id>,
    /// The station's name in `results.csv`.
    pub station: Id,
    /// The reported ballots: one number for each line of the ballot paper, and a last one for ballots without a valid vote.
    pub reported: Vec<u64>,
    /// The most ballots that it can hold.
    pub most: u64,
    /// The comparisons that its ballots are in, by their place.
    pub within: Vec<usize>,
}

/// A station with its ballots of every contest: whoever fetches one bag fetches all.
#[derive(Clone, Debug)]
pub struct Station {
    /// Its rows, by their place.
    pub rows: Vec<usize>,
    /// Its error bound, in billionths of what would change an outcome.
    pub weight: u128,
}

/// Why a result cannot be audited by a sample, and what to do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum Refusal {
    /// The result may still change.
    Provisional,
    /// Stations are missing.
    Missing(Id),
    /// A constituency of several contests, and none of these was named.
    SeveralContests(String),
    /// No such contest, constituency, or station in it.
    Nothing(String),
    /// This program does not know the edition of the law that decided.
    Edition(String),
    /// The seats of each constituency depend on the votes in the others.
    NationalThreshold(Id),
    /// No comparison confirms the outcome.
    NoAssertions {
        /// The contest.
        contest: Id,
        /// Why not, and what to do.
        reason: NoAssertions,
    },
    /// The rows of stations alone do not hold the outcome up.
    NoLead(Id),
    /// Nothing says how many ballots a station can hold.
    NoBound,
    /// The line that was asked for is not reported by all stations.
    NotReported(&'static str),
    /// The sheet of counts is not one.
    #[error(transparent)]
    Sheet(#[from] SheetError),
    /// A number that 128 bits do not hold.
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
    /// The stations of a result and what they have to confirm. `counts` are the rows of its `results.csv`.
    ///
    /// # Errors
    ///
    /// Returns an error if a sample cannot confirm the outcome; see [`Refusal`].
    pub fn new(record: &Record, counts: &[ContestCount], scope: &Scope) -> Result<Self, Refusal> {
        let contests = contests(record, scope)?;
        let (mut found, mut of_contests) = (Vec::new(), Vec::new());
        for contest in &contests {
            found.extend(asserted(record, contest, scope)?);
            let rows = counts.iter().filter(|count| count.contest == *contest).flat_map(|count| &count.stations);
            let in_scope = |row: &&StationCount| scope.constituency.as_ref().is_none_or(|id| *id == row.constituency);
            let before = of_contests.len();
            of_contests.extend(rows.filter(in_scope).map(|row| (contest, row)));
            if of_contests.len() == before {
                return Err(Refusal::nothing(contest, scope));
            }
        }
        let bound = bound(&of_contests, scope.bound)?;
        let mut places: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (place, one) in found.iter().enumerate() {
            places.entry((&one.contest, &one.constituency, one.region.as_ref())).or_default().push(place);
        }
        let row = |(contest, row): &(&Id, &StationCount)| {
            let reported = classes(&row.count)?;
            let all = sum(&reported)?;
            let within = |region| places.get(&(*contest, &row.constituency, region)).into_iter().flatten();
            let of_region = row.region.as_ref().into_iter().flat_map(|region| within(Some(region)));
            Ok(Row {
                contest: (*contest).clone(),
                constituency: row.constituency.clone(),
                region: row.region.clone(),
                station: row.station.clone(),
                reported,
                // A protocol that contradicts itself is bounded by the larger of its numbers.
                most: row.count.account(bound).unwrap_or(0).max(all),
                within: within(None).chain(of_region).copied().collect(),
            })
        };
        let rows = of_contests.iter().map(row).collect::<Result<Vec<_>, Overflow>>()?;
        Self::of(contests, bound, found, rows)
    }

    /// Computes the leads and the error bounds.
    pub(crate) fn of(
        contests: Vec<Id>,
        bound: Account,
        found: Vec<Assertion>,
        rows: Vec<Row>,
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

    /// The place of the station that a draw gives, the first one being number 1.
    pub fn drawn(&self, seed: &Seed, number: u64) -> usize {
        let drawn = draw(seed.as_str(), number, self.total);
        self.ends.partition_point(|end| *end < drawn).min(self.stations.len() - 1)
    }

    /// Whether the ballots of every contest were counted in a station.
    pub fn is_counted(&self, station: usize, found: &Found) -> bool {
        self.stations[station].rows.iter().all(|row| found.contains_key(row))
    }

    /// For each comparison that a row is in, what it overstates if its ballots truly are `found`, and the comparison's lead.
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

/// The contests that one sample is drawn for.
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

/// What the paper has to confirm of a contest whose every station is published.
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

/// The stations with their rows. Rows of different contests are of one station where region and name are the same, unless a contest has two such rows:
/// then nothing says which of them belong together, and each is drawn alone. Either way every ballot is in one station.
fn stations(rows: &[Row]) -> Vec<Station> {
    let mut named: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (place, row) in rows.iter().enumerate() {
        named.entry((&row.region, &row.station)).or_default().push(place);
    }
    // Rows stand contest by contest, and so do those of one name.
    named.retain(|_, places| !places.windows(2).any(|two| rows[two[0]].contest == rows[two[1]].contest));
    let of_row = |(place, row): (usize, &Row)| match named.get(&(&row.region, &row.station)) {
        Some(places) if places[0] == place => Some(places.clone()),
        Some(_) => None,
        None => Some(vec![place]),
    };
    rows.iter().enumerate().filter_map(of_row).map(|rows| Station { rows, weight: 0 }).collect()
}

/// The line of the protocols that bounds the ballots of every station.
fn bound(rows: &[(&Id, &StationCount)], wanted: Option<Account>) -> Result<Account, Refusal> {
    let by_all = |account: &Account| rows.iter().all(|(_, row)| row.count.account(*account).is_some());
    match wanted {
        Some(account) if by_all(&account) => Ok(account),
        Some(account) => Err(Refusal::NotReported(account.name())),
        None => BOUNDS.into_iter().find(by_all).ok_or(Refusal::NoBound),
    }
}

/// The ballots of a row by what is on them: the votes, and those without a valid one as far as they are reported.
fn classes(count: &Count) -> Result<Vec<u64>, Overflow> {
    let votes = count.votes_cast()?;
    let without = match count.account(Account::Invalid) {
        Some(invalid) => invalid.checked_add(count.account(Account::NotCounted).unwrap_or(0)).ok_or(Overflow)?,
        None => count.account(Account::InBoxes).unwrap_or(votes).saturating_sub(votes),
    };
    Ok(count.votes.iter().copied().chain([without]).collect())
}

/// All ballots of a station.
///
/// # Errors
///
/// Returns an error if a sum overflows.
pub fn sum(classes: &[u64]) -> Result<u64, Overflow> {
    classes.iter().try_fold(0_u64, |sum, ballots| sum.checked_add(*ballots)).ok_or(Overflow)
}
