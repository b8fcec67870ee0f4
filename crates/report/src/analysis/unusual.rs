//! Finds the stations that lie far from the others of their region, and figures that are equal everywhere.
//!
//! The measure is a robust distance in turnout and in the leader's share (docs/guides/analysis.md). It is computed in
//! integers, so that every machine renders the same page.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_record::record::Record;
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::{Contest, Role};
use saylau_tally::text::Id;

use super::has_weights;
use crate::view::accounts::participants;

/// 100 %, in the hundredths of a per cent in which shares are measured.
pub(crate) const WHOLE: u64 = 10_000;

/// The distance above which a station is listed, in tenths.
const MAX_DISTANCE: u64 = 35;

/// The fewest stations whose median means something.
const MIN_STATIONS: usize = 10;

/// The least spread, so that no station stands out by a few votes among almost equal ones.
const MIN_SPREAD: u64 = 100;

/// The fewest stations, and votes, in which equal figures are unlikely to be chance.
const MIN_EQUAL: (usize, u64) = (3, 20);

/// What stands out in one contest.
#[derive(Clone, Debug)]
pub(crate) struct Screening {
    pub contest: Id,
    /// The number of stations that were compared.
    pub compared: usize,
    /// The number of stations that are not far out, by their turnout and share in whole per cent.
    pub cells: BTreeMap<[u64; 2], u64>,
    /// The stations that lie far out, the farthest first.
    pub far: Vec<FarStation>,
    pub equal: Vec<EqualFigures>,
}

/// A station that lies far from the others.
#[derive(Clone, Debug)]
pub(crate) struct FarStation {
    pub station: Id,
    pub region: Option<Id>,
    pub constituency: Id,
    /// The option with the most votes in the constituency.
    pub leader: usize,
    pub turnout: Option<Measure>,
    pub share: Measure,
    /// The distance, in tenths.
    pub distance: u64,
}

/// A share in one station, and its median among the stations that it is compared with.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Measure {
    pub value: u64,
    pub median: u64,
    /// The voters or votes that it is a share of.
    whole: u64,
}

/// Options of a ballot paper that have the same votes in every station, or one whose votes never change.
#[derive(Clone, Debug)]
pub(crate) struct EqualFigures {
    pub constituency: Id,
    pub options: Vec<usize>,
    pub stations: usize,
    /// The votes in each station, if there is one option.
    pub votes: u64,
}

struct Point<'a> {
    row: &'a StationCount,
    leader: usize,
    /// The turnout and the leader's share.
    measures: [Option<Measure>; 2],
}

impl Measure {
    fn new(part: u64, whole: u64) -> Option<Self> {
        let value = (u128::from(part) * u128::from(WHOLE)).checked_div(whole.into())?;
        Some(Self { value: u64::try_from(value).unwrap_or(u64::MAX).min(10 * WHOLE), median: 0, whole })
    }

    fn deviation(self) -> u64 {
        self.value.abs_diff(self.median)
    }

    /// Returns the square of the deviation in tenths of the `spread`. A small station is allowed its sampling error.
    fn squared_score(self, spread: u64) -> u64 {
        let sampling = self.median * WHOLE.saturating_sub(self.median) / self.whole;
        100 * self.deviation().pow(2) / spread.max(MIN_SPREAD).pow(2).max(sampling)
    }
}

/// Returns the turnout and the share in whole per cent, up to 100.
pub(crate) fn cell(measures: [Measure; 2]) -> [u64; 2] {
    measures.map(|measure| (measure.value.min(WHOLE) + 50) / 100)
}

/// Returns the index of the first option with the most votes.
pub(crate) fn leader(count: &Count) -> Option<usize> {
    (0..count.votes.len()).min_by_key(|option| Reverse(count.votes[*option]))
}

fn median(values: impl Iterator<Item = u64>) -> Option<u64> {
    let mut values: Vec<u64> = values.collect();
    let middle = values.len() / 2;
    (values.len() >= MIN_STATIONS).then(|| *values.select_nth_unstable(middle).1)
}

/// Screens the rows of a contest in `results.csv`, apart from those that merge stations. Returns `None` if there is
/// nothing to show.
pub(crate) fn screen(record: &Record, contest: &Contest, count: &ContestCount) -> Option<Screening> {
    // Sums of weights say little about how many people voted.
    if has_weights(&record.mappings) {
        return None;
    }
    let merged = record.secrecy.merged.iter().filter(|row| row.contest == contest.id);
    let merged: BTreeSet<_> = merged.map(|row| (&row.constituency, &row.row)).collect();
    let (mut points, mut equal) = (Vec::new(), Vec::new());
    for rows in count.stations.chunk_by(|left, right| left.constituency == right.constituency) {
        let rows: Vec<_> = rows.iter().filter(|row| !merged.contains(&(&row.constituency, &row.station))).collect();
        equal.extend(equal_figures(contest, &rows));
        points.extend(measure(record, contest, &rows).unwrap_or_default());
    }
    // For a normal distribution, 1.4826 times the median deviation is the standard deviation.
    let spreads = [0, 1].map(|axis| {
        median(points.iter().filter_map(|point| point.measures[axis]).map(Measure::deviation)).unwrap_or(0) * 14_826
            / 10_000
    });
    let (mut cells, mut far) = (FxHashMap::<[u64; 2], u64>::default(), Vec::new());
    for &Point { row, leader, measures: measures @ [turnout, share] } in &points {
        let Some(share) = share else { continue };
        let squared: u64 =
            measures.iter().zip(spreads).filter_map(|(own, spread)| Some((*own)?.squared_score(spread))).sum();
        if squared > MAX_DISTANCE.pow(2) {
            let StationCount { station, region, constituency, .. } = row.clone();
            far.push(FarStation { station, region, constituency, leader, turnout, share, distance: squared.isqrt() });
        } else if let Some(turnout) = turnout {
            *cells.entry(cell([turnout, share])).or_default() += 1;
        }
    }
    far.sort_by_key(|station| Reverse(station.distance));
    let (contest, cells) = (contest.id.clone(), cells.into_iter().collect());
    (!points.is_empty() || !equal.is_empty()).then_some(Screening {
        contest,
        compared: points.len(),
        cells,
        far,
        equal,
    })
}

/// Measures the stations of one constituency against their region or, if that has too few, against all of them.
fn measure<'a>(record: &Record, contest: &Contest, rows: &[&'a StationCount]) -> Option<Vec<Point<'a>>> {
    let leader = leader(record.count_of(&contest.id, &rows.first()?.constituency)?)?;
    let point = |row: &&'a StationCount| {
        let share = Measure::new(row.count.votes[leader], row.count.votes_cast().ok()?)?;
        let turnout = row
            .count
            .account(Account::OnList)
            .and_then(|voters| Measure::new(participants(contest, &row.count)?, voters));
        Some(Point { row, leader, measures: [turnout, Some(share)] })
    };
    let mut points: Vec<Point> = rows.iter().filter_map(point).collect();
    let medians = |points: &[Point]| {
        [0, 1].map(|axis| median(points.iter().filter_map(|point| Some(point.measures[axis]?.value))))
    };
    let overall = medians(&points);
    overall[1]?;
    points.sort_by_key(|point| &point.row.region);
    for region in points.chunk_by_mut(|left, right| left.row.region == right.row.region) {
        let own = medians(region);
        for (axis, median) in [0, 1].map(|axis| (axis, own[axis].or(overall[axis]))) {
            for measure in region.iter_mut().map(|point| &mut point.measures[axis]) {
                *measure = measure.zip(median).map(|(measure, median)| Measure { median, ..measure });
            }
        }
    }
    Some(points)
}

/// Returns the equal figures among the stations of one constituency.
fn equal_figures(contest: &Contest, rows: &[&StationCount]) -> Vec<EqualFigures> {
    let Some(paper) = rows.first().and_then(|row| contest.constituency(&row.constituency)) else { return Vec::new() };
    let column = |option: usize| rows.iter().map(move |row| row.count.votes[option]);
    let is_telling = |option: &usize| {
        let sums = column(*option).filter(|votes| *votes > 0).scan(0, |sum: &mut u64, votes| {
            *sum = sum.saturating_add(votes);
            Some(*sum)
        });
        paper.options[*option].role != Role::Withdrawn && sums.skip(MIN_EQUAL.0 - 1).any(|sum| sum >= MIN_EQUAL.1)
    };
    let mut options: Vec<usize> = (0..paper.options.len()).filter(is_telling).collect();
    options.sort_by(|left, right| column(*left).cmp(column(*right)));
    let figures = |options: &[usize]| {
        let votes = rows[0].count.votes[options[0]];
        (options.len() > 1 || column(options[0]).all(|own| own == votes)).then(|| EqualFigures {
            constituency: paper.id.clone(),
            options: options.to_vec(),
            stations: rows.len(),
            votes,
        })
    };
    options.chunk_by(|left, right| column(*left).eq(column(*right))).filter_map(figures).collect()
}
