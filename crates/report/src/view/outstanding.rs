//! Says what has not reported yet, by region or constituency where possible.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::{Values, Words, key, tr};
use saylau_tally::count::ContestSums;
use saylau_tally::election::{Contest, Election};
use saylau_tally::expected::{Expected, StatedBy};
use saylau_tally::text::{Id, visible};

use crate::view::{contest, titles};

/// The most places that a sentence names.
const MAX_NAMED: usize = 6;

/// Returns the stations counted and expected in each region, if a register or the first round shows them.
pub(crate) fn by_region<'a>(
    contest: &Contest,
    expected: Option<&'a Expected>,
    sums: &'a [ContestSums],
) -> Option<BTreeMap<&'a Id, [u64; 2]>> {
    let stations = |contest: &Id| {
        let regions = sums.iter().filter(|sums| sums.contest == *contest).flat_map(|sums| sums.regions.values());
        regions.flatten().map(|(region, count)| (region, count.stations)).collect::<Vec<_>>()
    };
    let mut regions = BTreeMap::<&Id, [u64; 2]>::new();
    let mut add = |region, column: usize, stations: u64| {
        let sum = &mut regions.entry(region).or_default()[column];
        *sum = sum.saturating_add(stations);
    };
    let counted = stations(&contest.id);
    let registered = expected.filter(|expected| expected.stated_by == StatedBy::Register);
    let all = if let Some(expected) = registered {
        let missing = expected.missing.iter().map(|station| Some((station.region.as_ref()?, 1)));
        missing.chain(counted.iter().copied().map(Some)).collect::<Option<_>>()?
    } else if contest.constituencies.len() == 1 && !counted.is_empty() {
        stations(
            contest
                .first_round()
                .filter(|first| sums.iter().any(|sums| sums.contest == **first && sums.constituencies.len() == 1))?,
        )
    } else {
        return None;
    };
    for (column, stations) in [counted, all].into_iter().enumerate() {
        for (region, stations) in stations {
            add(region, column, stations);
        }
    }
    (!regions.is_empty() && regions.values().all(|[counted, all]| counted <= all)).then_some(regions)
}

/// Returns sentences that name the places without figures, then those with missing stations. A sentence has the title
/// of its contest unless it holds for all contests that have something outstanding.
pub(crate) fn lines(election: &Election, expected: &[Expected], sums: &[ContestSums], words: &Words) -> Vec<String> {
    let of_contest = |contest: &Contest| {
        let expected = expected.iter().find(|expected| expected.contest == contest.id);
        let text = describe(election, contest, expected, sums, words)?;
        Some((titles::contest(election, contest, words), text))
    };
    let all: Vec<(String, String)> = election.contests.iter().filter_map(of_contest).collect();
    match &all[..] {
        [(_, first), rest @ ..]
            if all.len() == election.contests.len() && rest.iter().all(|(_, text)| text == first) =>
        {
            vec![first.clone()]
        }
        _ => all.iter().take(MAX_NAMED).map(|(title, text)| format!("{title}: {text}")).collect(),
    }
}

fn describe(
    election: &Election,
    contest: &Contest,
    expected: Option<&Expected>,
    all_sums: &[ContestSums],
    words: &Words,
) -> Option<String> {
    let sums = all_sums.iter().find(|sums| sums.contest == contest.id)?;
    // The notice of an annulment names its places.
    let awaited: BTreeSet<&Id> = contest.awaited_stations().map(|station| &station.station).collect();
    let missing = expected.iter().flat_map(|expected| &expected.missing);
    let positions: BTreeMap<&Id, usize> = contest.constituencies.iter().map(|paper| &paper.id).zip(0..).collect();
    let region_name = |id| visible(&contest::region_name(election, id, words)).into_owned();
    let (is_divided, is_nationwide) = (contest.constituencies.len() > 1, contest.constituency(&Id::nation()).is_some());
    // The name of each place, whether any of it is counted, and how many of its stations are missing.
    let mut places: BTreeMap<(usize, String), (bool, u64)> = BTreeMap::new();
    let mut covered: BTreeSet<&Id> = contest.annulled_stations().map(|station| &station.constituency).collect();
    let (mut unplaced, mut rejected, mut rejected_regions) = (Vec::new(), Vec::new(), BTreeSet::new());
    for station in missing.filter(|station| !awaited.contains(&station.station)) {
        if station.rejected {
            rejected.push(visible(station.station.as_str()).into_owned());
            rejected_regions.extend(&station.region);
            covered.extend(&station.constituency);
            continue;
        }
        // A row of totals for a whole constituency is named after it.
        let index = positions.get(station.constituency.as_ref().unwrap_or(&station.station)).copied();
        let unknown = if index.is_none() { station.constituency.as_ref() } else { None };
        let (place, has_begun) = match (&station.region, if is_divided { index } else { None }) {
            (Some(region), _) => {
                ((0, region_name(region)), sums.regions.values().any(|regions| regions.contains_key(region)))
            }
            (None, Some(index)) => {
                let paper = &contest.constituencies[index];
                ((index + 1, titles::constituency(paper, words)), sums.constituencies.contains_key(&paper.id))
            }
            (None, None) if let Some(id) = unknown => ((0, titles::place_name(id.as_str(), words)), false),
            (None, None) => {
                unplaced.push(visible(station.station.as_str()).into_owned());
                continue;
            }
        };
        covered.extend(&station.constituency);
        places.entry(place).or_insert((has_begun, 0)).1 += 1;
    }
    // The missing stations of a runoff have no region, but the first round shows how many each region lacks.
    if places.is_empty() && awaited.is_empty() && rejected.is_empty() {
        let regions = by_region(contest, expected, all_sums).into_iter().flatten();
        let short = regions.filter(|(_, [counted, all])| counted < all && (*counted == 0 || !unplaced.is_empty()));
        places.extend(short.map(|(region, [counted, all])| ((0, region_name(region)), (counted > 0, all - counted))));
        unplaced.retain(|_| places.is_empty());
    }
    for region in expected.iter().flat_map(|expected| &expected.regions).filter(|id| !rejected_regions.contains(id)) {
        let name = region_name(region);
        places.entry((0, if is_nationwide { name } else { titles::place_name(&name, words) })).or_default();
    }
    if is_divided {
        for (index, paper) in contest.constituencies.iter().enumerate() {
            if !sums.constituencies.contains_key(&paper.id) && !covered.contains(&paper.id) {
                places.entry((index + 1, titles::constituency(paper, words))).or_default();
            }
        }
    }

    let (begun, silent): (Vec<_>, Vec<_>) = places.into_iter().partition(|(_, (has_begun, _))| *has_begun);
    let silent = silent.into_iter().map(|((_, name), _)| name).collect();
    let begun = begun.into_iter().map(|((_, name), (_, stations))| format!("{name} ({stations})")).collect();
    let sentences = [
        (key!("outstanding-places"), silent),
        (key!("outstanding-partly"), begun),
        (key!("outstanding-stations"), unplaced),
        (key!("outstanding-rejected"), rejected),
    ];
    let sentences = sentences.into_iter().filter(|(_, names)| !names.is_empty());
    sentences.map(|(key, names)| sentence(key, names, words)).reduce(|text, next| format!("{text} {next}"))
}

fn sentence(key: &str, mut names: Vec<String>, words: &Words) -> String {
    if names.len() > MAX_NAMED {
        let more = names.split_off(MAX_NAMED - 1).len();
        names.push(tr!(words, "outstanding-more", more));
    }
    words.say(key, &Values::default().names("places", names, words))
}
