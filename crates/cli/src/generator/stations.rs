//! Generates the stations: their number per region and constituency, their sizes, and the contests they vote in.

use std::collections::BTreeSet;

use saylau_i18n::message::msg;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::{Constituency, Contest, Election, Region, Round};
use saylau_tally::text::{Id, Text};

use super::apportion::apportion;
use super::random::Random;
use super::regions;
use super::totals::Totals;
use super::{BaseResult, GenerateError, Settings};

/// The random stream for station sizes.
const SIZE_STREAM: u64 = 4;

/// The default number of ballots per station. The 2004 election had 4.9 million ballots and about 10,000 stations.
const BALLOTS_PER_STATION: u64 = 490;
/// The upper limit for the default number of stations.
const MAX_DEFAULT_STATIONS: u64 = 10_000;

/// The regions and stations over which a result is distributed.
pub(super) struct Geography {
    /// The regions.
    pub regions: Vec<Region>,
    /// The stations, ordered by region and number.
    pub stations: Vec<Station>,
    /// For each contest, the groups of stations whose totals are known.
    pub groups: Vec<Vec<StationGroup>>,
}

/// A station of the register.
pub(super) struct Station {
    /// The identifier.
    pub id: Id,
    /// The index of its region.
    pub region: usize,
    /// Its relative size.
    pub size: u64,
    /// For each contest, the index of the constituency that it votes in.
    pub constituencies: Vec<Option<usize>>,
}

/// Stations with known totals: a constituency, or its part in one region.
pub(super) struct StationGroup {
    /// The index of the constituency in the contest.
    pub constituency: usize,
    /// The index of the region, if the group is only part of the constituency.
    pub region: Option<usize>,
    /// The totals.
    pub totals: Totals,
    /// The indices of the stations.
    pub stations: Vec<usize>,
}

impl Geography {
    /// Creates the stations for `base`, and assigns its scaled totals to groups of them.
    pub(super) fn new(base: BaseResult, settings: &Settings) -> Result<Self, GenerateError> {
        let (BaseResult { election, counts, .. }, &Settings { seed, stations, scale, .. }) = (base, settings);
        let sums = counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>()?;
        let places = RegionWeights::new(election, &sums)?;
        let (mut groups, mut home_regions) = (Vec::new(), Vec::new());
        for contest in &election.contests {
            let sums = sums.iter().find(|sums| sums.contest == contest.id);
            let sums = sums.filter(|sums| !sums.constituencies.is_empty());
            let sums = sums.ok_or_else(|| msg!("generate-no-result", contest = contest.id))?;
            groups.push(station_groups(contest, sums, &places, scale)?);
            home_regions.push(places.home_regions(contest, sums));
        }
        let sizes = stations_per_region(&places, &groups, &home_regions, stations)?;
        let stations = create_stations(
            seed,
            election,
            &places,
            ContestPlaces { groups: &groups, home_regions: &home_regions },
            &sizes,
        )?;
        for (contest, groups) in groups.iter_mut().enumerate() {
            for group in groups {
                let local = |station: &Station| {
                    station.constituencies[contest] == Some(group.constituency)
                        && group.region.is_none_or(|region| region == station.region)
                };
                group.stations = (0..stations.len()).filter(|index| local(&stations[*index])).collect();
            }
        }
        Ok(Self { regions: places.regions, stations, groups })
    }
}

/// The regions and their populations.
struct RegionWeights {
    regions: Vec<Region>,
    populations: Vec<u64>,
}

impl RegionWeights {
    /// Uses the regions that the election lists. Falls back to those of its constituencies and results, and then to
    /// those of Kazakhstan on its date.
    fn new(election: &Election, sums: &[ContestSums]) -> Result<Self, GenerateError> {
        let mut regions = election.regions.clone();
        if regions.is_empty() {
            let named = election.contests.iter().flat_map(|contest| &contest.constituencies);
            let named = named.filter_map(|constituency| constituency.region.as_ref());
            let found = sums.iter().flat_map(|sums| sums.regions.values()).flat_map(|regions| regions.keys());
            let ids: BTreeSet<&Id> = named.chain(found).collect();
            regions = ids.into_iter().map(|id| Region { id: id.clone(), name: Text::same(id.as_str()) }).collect();
        }
        if regions.is_empty() {
            let (regions, populations) = regions::as_of(election.date)?.into_iter().unzip();
            return Ok(Self { regions, populations });
        }
        let populations = regions.iter().map(|region| regions::population(&region.id).unwrap_or(1000)).collect();
        Ok(Self { regions, populations })
    }

    fn position(&self, region: &Id) -> Option<usize> {
        self.regions.iter().position(|known| &known.id == region)
    }

    /// Returns the region of each constituency, or `None` for a single constituency that spans all regions.
    fn home_regions(&self, contest: &Contest, sums: &ContestSums) -> Vec<Option<usize>> {
        let known = |constituency: &Constituency| {
            let found = sums.regions.get(&constituency.id).filter(|regions| regions.len() == 1);
            let found = found.and_then(|regions| regions.keys().next());
            let found = if contest.constituencies.len() > 1 { found } else { None };
            let id = constituency.region.as_ref().or(found)?;
            self.position(id)
        };
        let constituencies = contest.constituencies.len();
        let spread = |index: usize| (constituencies > 1).then(|| index * self.regions.len() / constituencies);
        contest
            .constituencies
            .iter()
            .enumerate()
            .map(|(index, constituency)| known(constituency).or(spread(index)))
            .collect()
    }
}

/// Returns one group per constituency, or one per region if there is a single constituency whose regional totals are
/// all known.
fn station_groups(
    contest: &Contest,
    sums: &ContestSums,
    places: &RegionWeights,
    scale: u64,
) -> Result<Vec<StationGroup>, GenerateError> {
    let unknown = |place: &Id| msg!("generate-unknown-place", contest = contest.id, place);
    let mut groups = Vec::new();
    for (id, count) in &sums.constituencies {
        let constituency =
            contest.constituencies.iter().position(|known| &known.id == id).ok_or_else(|| unknown(id))?;
        let entitled = contest.constituencies[constituency].entitled;
        let group = |region, totals| StationGroup { constituency, region, totals, stations: Vec::new() };
        let regions = sums.regions.get(id).filter(|regions| {
            let stations: u64 = regions.values().map(|count| count.stations).sum();
            stations == count.stations && contest.constituencies.len() == 1
        });
        match regions {
            Some(regions) => {
                for (region, count) in regions {
                    let region = places.position(region).ok_or_else(|| unknown(region))?;
                    groups.push(group(Some(region), Totals::new(count, None, scale)?));
                }
            }
            None => groups.push(group(None, Totals::new(count, entitled, scale)?)),
        }
    }
    groups.sort_by_key(|group| (group.constituency, group.region));
    Ok(groups)
}

/// Returns the number of stations in each region.
fn stations_per_region(
    places: &RegionWeights,
    groups: &[Vec<StationGroup>],
    home_regions: &[Vec<Option<usize>>],
    stations: Option<u64>,
) -> Result<Vec<u64>, GenerateError> {
    let regions = places.regions.len();
    let mut least = vec![0_u64; regions];
    let mut weights: Option<Vec<u64>> = None;
    for (groups, home_regions) in groups.iter().zip(home_regions) {
        let mut constituencies = vec![0_u64; regions];
        let mut ballots = vec![0_u64; regions];
        for group in groups {
            if let Some(region) = group.region.or(home_regions[group.constituency]) {
                constituencies[region] += 1;
                ballots[region] += group.totals.in_boxes();
            }
        }
        least.iter_mut().zip(constituencies).for_each(|(least, local)| *least = (*least).max(local));
        if ballots.iter().any(|ballots| *ballots > 0) {
            weights.get_or_insert(ballots);
        }
    }
    let ballots =
        groups.iter().map(|groups| groups.iter().map(|group| group.totals.in_boxes()).sum::<u64>()).max().unwrap_or(0);
    let needed = least.iter().sum::<u64>().max(1);
    let stations = stations.unwrap_or((ballots / BALLOTS_PER_STATION).min(MAX_DEFAULT_STATIONS).max(needed));
    if stations < needed {
        return Err(msg!("too-few-stations", stations, least = needed).into());
    }
    let spare = stations - least.iter().sum::<u64>();
    let weights = weights.unwrap_or_else(|| places.populations.clone());
    Ok(least.iter().zip(apportion(spare, &weights)).map(|(least, more)| least + more).collect())
}

/// For each contest, its groups of stations and their regions.
struct ContestPlaces<'a> {
    groups: &'a [Vec<StationGroup>],
    home_regions: &'a [Vec<Option<usize>>],
}

/// Creates the stations of every region, and assigns them to constituencies.
fn create_stations(
    seed: u64,
    election: &Election,
    places: &RegionWeights,
    ContestPlaces { groups, home_regions }: ContestPlaces,
    numbers: &[u64],
) -> Result<Vec<Station>, GenerateError> {
    let width = numbers.iter().max().map_or(4, |most| most.to_string().len().max(4));
    let mut stations = Vec::new();
    for (region, &number) in numbers.iter().enumerate() {
        let first = stations.len();
        for place in 1..=number {
            let id = Id::new(format!("{}-{place:0width$}", places.regions[region].id))?;
            let size = size(&mut Random::new(seed, &[SIZE_STREAM, region as u64, place]));
            stations.push(Station { id, region, size, constituencies: vec![None; election.contests.len()] });
        }
        for (contest, (groups, home_regions)) in groups.iter().zip(home_regions).enumerate() {
            if election.contests[contest].round == Round::First {
                assign_constituencies(&mut stations[first..], contest, groups, home_regions, region);
            }
        }
    }
    for (contest, second) in election.contests.iter().enumerate() {
        if let Round::Second { follows, .. } = &second.round {
            assign_runoff(&mut stations, &election.contests, contest, follows)?;
        }
    }
    Ok(stations)
}

/// Assigns consecutive stations of a region to its constituencies, in proportion to their ballots. Each gets at least
/// one.
fn assign_constituencies(
    stations: &mut [Station],
    contest: usize,
    groups: &[StationGroup],
    home_regions: &[Option<usize>],
    region: usize,
) {
    let local: Vec<&StationGroup> =
        groups.iter().filter(|group| home_regions[group.constituency] == Some(region)).collect();
    if local.is_empty() {
        let nationwide = groups.iter().find(|group| home_regions[group.constituency].is_none());
        if let Some(group) = nationwide {
            for station in stations {
                station.constituencies[contest] = Some(group.constituency);
            }
        }
        return;
    }
    let ballots: Vec<u64> = local.iter().map(|group| group.totals.in_boxes()).collect();
    let spare = stations.len().saturating_sub(local.len()) as u64;
    let mut rest = stations.iter_mut();
    for (group, more) in local.iter().zip(apportion(spare, &ballots)) {
        for (_, station) in (0..=more).zip(&mut rest) {
            station.constituencies[contest] = Some(group.constituency);
        }
    }
}

/// Assigns each station to the same constituency as in the first round, if that has a runoff.
fn assign_runoff(
    stations: &mut [Station],
    contests: &[Contest],
    contest: usize,
    follows: &Id,
) -> Result<(), GenerateError> {
    let unknown = || msg!("generate-unknown-first-round", contest = contests[contest].id, follows);
    let first = contests.iter().position(|first| &first.id == follows).ok_or_else(unknown)?;
    let second: Vec<Option<usize>> = contests[first]
        .constituencies
        .iter()
        .map(|constituency| contests[contest].constituencies.iter().position(|other| other.id == constituency.id))
        .collect();
    for station in stations {
        station.constituencies[contest] = station.constituencies[first].and_then(|home| second[home]);
    }
    Ok(())
}

/// Returns a random station size. Two in five are urban, near the limit of 3,000 voters, and the rest are rural.
fn size(random: &mut Random) -> u64 {
    if random.below(5) < 2 { random.between(1500, 2700) } else { random.between(60, 1000) }
}
