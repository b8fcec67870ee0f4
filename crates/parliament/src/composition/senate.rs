//! The composition of the Senate: two senators per region, plus presidential appointees. Half of the elected senators
//! are renewed every three years.

use std::collections::{BTreeMap, BTreeSet};

use jiff::ToSpan;
use jiff::civil::Date;

use super::{Composition, CompositionError, Part, PartKind, elected, last_of_each, open_seat, sum};
use crate::calendar::arithmetic::last_day_before;
use crate::calendar::{Office, years_in_office};
use saylau_tally::law::{Citation, Edition};
use saylau_tally::outcome::{Determination, Step, Value};
use saylau_tally::text::Id;

/// Art. 50(2): two deputies from each oblast, major city and the capital, and seven appointed; more in later editions.
const SEATS: Citation = Citation::constitution("50(2)");
/// Art. 51(2): half the elected deputies are re-elected every three years, two months before their term ends.
const HALVES: Citation = Citation::constitution("51(2)");

/// A region of the Senate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Region {
    /// The region; its college is the constituency of the same identifier.
    pub id: Id,
    /// The region's senators whose term continues.
    pub sitting: u64,
}

/// Computes the Senate after an election.
///
/// `rounds` has the determinations of the colleges, first round first. `appointed` is the number of presidential
/// appointees, or `None` if unknown; it is never derived from votes.
pub fn senate(
    edition: &Edition,
    regions: &[Region],
    rounds: &[&[Determination]],
    appointed: Option<u64>,
) -> Result<Composition, CompositionError> {
    senate_of_elections(edition, (regions, &[]), &[rounds], appointed)
}

/// The Senate after several elections at once: each fills one seat of a region.
///
/// Both senators of a region are elected on one day after a premature end of the Parliament, one for six years and one for three, and their
/// votes are counted apart (Law on Elections, Art. 129). `elections` has the rounds of each, as [`senate`] takes them.
/// `others` has the sitting senators of each region that the elections do not name.
pub fn senate_of_elections(
    edition: &Edition,
    (regions, others): (&[Region], &[u64]),
    elections: &[&[&[Determination]]],
    appointed: Option<u64>,
) -> Result<Composition, CompositionError> {
    if !edition.has_senate() {
        return Err(CompositionError::NoSenate { edition: edition.name().to_owned() });
    }
    let mut flags = Vec::new();
    let last: Vec<_> = elections.iter().map(|rounds| last_of_each(rounds)).collect();
    let mut named = last.iter().flat_map(BTreeMap::keys);
    if let Some(stray) = named.find(|id| !regions.iter().any(|region| region.id == ***id)) {
        return Err(CompositionError::UnknownRegion { region: (*stray).clone() });
    }
    let filled = sum(regions
        .iter()
        .map(|region| {
            let results = last.iter().filter_map(|last| last.get(&region.id).copied());
            in_region(edition, region, results, &mut flags)
        })
        .chain(others.iter().copied().map(Ok))
        .collect::<Result<Vec<_>, _>>()?)?;
    let seats = ((regions.len() + others.len()) as u64)
        .checked_mul(edition.senators_per_region().value)
        .ok_or(CompositionError::Overflow)?;
    if appointed.is_none() {
        flags.push(SEATS.step("appointed-not-known").with("seats", edition.appointed_senators().value));
    }
    let parts = vec![
        Part::new(PartKind::Colleges, SEATS, seats, filled, 0)?,
        Part::new(PartKind::Appointed, SEATS, edition.appointed_senators().value, appointed.unwrap_or(0), 0)?,
    ];
    Composition::new(parts, BTreeMap::new(), flags)
}

/// Computes a region's continuing and newly elected senators. A person who wins both seats fills one. The law does not
/// say which, or who fills the other.
fn in_region<'a>(
    edition: &Edition,
    region: &Region,
    results: impl Iterator<Item = &'a Determination>,
    flags: &mut Vec<Step>,
) -> Result<u64, CompositionError> {
    let (mut new, mut given) = (BTreeSet::new(), region.sitting);
    for determination in results {
        match elected(determination)? {
            None => flags.push(open_seat(&SEATS, determination)),
            Some(senator) if new.insert(senator) => given = given.checked_add(1).ok_or(CompositionError::Overflow)?,
            Some(senator) => {
                let step = SEATS.step("elected-to-both-seats").with("person", senator.clone());
                flags.push(step.with("region", Value::Text(region.id.to_string())));
            }
        }
    }
    let seats = edition.senators_per_region().value;
    if given > seats {
        return Err(CompositionError::TooManyInRegion { region: region.id.clone(), given, seats });
    }
    Ok(given)
}

/// A renewal of one half of the elected senators.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Renewal {
    /// The day on which the half's term ends.
    pub term_ends: Date,
    /// The last undisputed day of the regular election.
    pub elected_by: Date,
}

/// Returns the ends of the terms in the first convocation, in which one half was elected for two years and the other
/// for four (Art. 95(1)).
pub fn first_convocation(began: Date) -> Option<(Date, Date)> {
    Some((began.checked_add(2.years()).ok()?, began.checked_add(4.years()).ok()?))
}

/// Returns the requested number of six-year renewals for each half in date order, starting from the current terms.
/// Returns `None` beyond the known editions.
pub fn renewals(ends: [Date; 2], each: usize) -> Option<Vec<Renewal>> {
    let mut all = Vec::new();
    for end in ends {
        let mut term_ends = end;
        for _ in 0..each {
            let (elected_by, _) = last_day_before(term_ends, 2).ok()?;
            all.push(Renewal { term_ends, elected_by });
            let years = years_in_office(Office::Senate, term_ends)?.years;
            term_ends = term_ends.checked_add(years.years()).ok()?;
        }
    }
    all.sort_unstable();
    Some(all)
}

/// Checks that a region's two seats fall vacant three years apart, and flags the region if not. This can happen after
/// extraordinary elections and in the first convocation.
pub fn halves_apart(region: &Id, ends: [Date; 2]) -> Option<Step> {
    let [one, other] = ends;
    let (earlier, later) = (one.min(other), one.max(other));
    if earlier.checked_add(3.years()).ok() == Some(later) {
        return None;
    }
    Some(
        HALVES
            .step("halves-not-apart")
            .with("region", Value::Text(region.to_string()))
            .with("first", earlier)
            .with("second", later),
    )
}
