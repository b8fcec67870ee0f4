//! Merges the counts of all threads.

use super::error::Error;
use super::layout::{BLANK, INVALID, Layout, MARK_COUNT, NO_BASE, OVERVOTED};
use super::names::{Key, Names};
use super::number_check::NumberCheck;
use super::output::{ContestTally, StationTally};
use super::plan::Stations;
use super::rows::Counter;

/// The merged counts. Addition is commutative and discovered stations are sorted by name at the end, so the result does
/// not depend on the order of the threads.
pub(super) struct Sums {
    counts: Vec<u64>,
    /// The discovered stations, if there is no register. Their counts are stored consecutively, in the same order.
    found_stations: Names,
}

impl Default for Sums {
    fn default() -> Self {
        Self { counts: Vec::new(), found_stations: Names::new() }
    }
}

impl Sums {
    /// Adds a thread's counts.
    pub(super) fn add<N: NumberCheck>(&mut self, layout: &Layout, counter: &Counter<N>) -> Result<(), Error> {
        self.combine(layout, counter, u64::checked_add)
    }

    /// Subtracts a thread's counts, such as those of duplicate ballots.
    pub(super) fn subtract<N: NumberCheck>(&mut self, layout: &Layout, counter: &Counter<N>) -> Result<(), Error> {
        self.combine(layout, counter, u64::checked_sub)
    }

    fn combine<N: NumberCheck>(
        &mut self,
        layout: &Layout,
        counter: &Counter<N>,
        apply: impl Fn(u64, u64) -> Option<u64>,
    ) -> Result<(), Error> {
        let combine_into = |ours: &mut [u64], first: usize| {
            for (index, ours) in (first..).zip(ours) {
                let sum = counter.total(index).and_then(|theirs| apply(*ours, theirs));
                let Some(sum) = sum else { return Err(Error::Overflow) };
                *ours = sum;
            }
            Ok(())
        };
        if !layout.discovers_stations {
            self.counts.resize(counter.counts.len(), 0);
            return combine_into(&mut self.counts, 0);
        }
        if self.found_stations.len() == 0 {
            self.found_stations = counter.found_stations.clone();
        }
        let stride = counter.counts.len() / counter.found_stations.len().max(1);
        for (number, first) in (0..counter.counts.len()).step_by(stride.max(1)).enumerate() {
            let name = counter.found_stations.name(u32::try_from(number).unwrap_or(u32::MAX));
            let station = self.found_stations.find(name).unwrap_or_else(|| self.found_stations.add(name)) as usize;
            self.counts.resize(self.found_stations.len() * stride, 0);
            combine_into(&mut self.counts[station * stride..(station + 1) * stride], first)?;
        }
        Ok(())
    }

    /// Returns the station names and the tallies of each contest.
    pub(super) fn into_tallies(self, layout: &Layout) -> (Vec<String>, Vec<ContestTally>) {
        let contests = layout.plan.contests.len();
        let mut tallies = vec![ContestTally { stations: Vec::new() }; contests];
        if !layout.discovers_stations {
            for (number, bucket) in layout.buckets.iter().enumerate() {
                let tally = (bucket.base != NO_BASE)
                    .then(|| bucket_tally(layout, bucket.table, &self.counts[bucket.base as usize..]));
                tallies[number % contests].stations.push(tally);
            }
            let stations = match &layout.plan.stations {
                Stations::One(name) => vec![name.clone()],
                Stations::Known(stations) => stations.iter().map(|station| station.name.clone()).collect(),
                Stations::AsFound => Vec::new(),
            };
            return (stations, tallies);
        }
        let run = (self.counts.len() / self.found_stations.len().max(1)).max(1);
        let counted = (0..).zip(self.counts.chunks(run)).filter(|(_, run)| run.iter().any(|count| *count > 0));
        // Most names differ in their first eight bytes, and integers compare faster than strings.
        let sort_prefix = |name: &[u8]| Key::new(&name[..name.len().min(8)]).low.swap_bytes();
        let with_sort_key =
            |(number, run)| (sort_prefix(self.found_stations.name(number)), self.found_stations.name(number), run);
        let mut found: Vec<(u64, &[u8], &[u64])> = counted.map(with_sort_key).collect();
        found.sort_unstable();
        for (_, _, run) in &found {
            let mut rest = *run;
            for (paper, contest) in layout.papers.iter().zip(&mut tallies) {
                let (contest_counts, after) = rest.split_at(paper.options + MARK_COUNT);
                let counted = contest_counts.iter().any(|count| *count > 0);
                contest.stations.push(counted.then(|| station_tally(paper.ballot, paper.options, contest_counts)));
                rest = after;
            }
        }
        let stations = found.into_iter().map(|(_, name, _)| String::from_utf8_lossy(name).into_owned()).collect();
        (stations, tallies)
    }
}

fn bucket_tally(layout: &Layout, table: u32, counts: &[u64]) -> StationTally {
    let paper = layout.paper(table);
    station_tally(paper.ballot, paper.options, counts)
}

fn station_tally(ballot: usize, options: usize, counts: &[u64]) -> StationTally {
    StationTally {
        ballot,
        votes: counts[..options].to_vec(),
        blank: counts[options + BLANK],
        invalid: counts[options + INVALID],
        overvoted: counts[options + OVERVOTED],
    }
}
