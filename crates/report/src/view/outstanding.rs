//! Says what has not reported yet, by region or constituency where possible.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::{Values, Words, key, tr};
use saylau_tally::count::ContestSums;
use saylau_tally::election::{Contest, Election};
use saylau_tally::expected::Expected;
use saylau_tally::text::{Id, visible};

use crate::view::{contest, titles};

/// The most places that a sentence names.
const MAX_NAMED: usize = 6;

/// Returns sentences that name the places without figures, then those with missing stations. A sentence has the title
/// of its contest unless it holds for all contests that have something outstanding.
pub(crate) fn lines(election: &Election, expected: &[Expected], sums: &[ContestSums], words: &Words) -> Vec<String> {
    let of_contest = |contest: &Contest| {
        let expected = expected.iter().find(|expected| expected.contest == contest.id);
        let sums = sums.iter().find(|sums| sums.contest == contest.id)?;
        let text = describe(election, contest, expected, sums, words);
        (!text.is_empty()).then(|| (titles::contest(election, contest, words), text))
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
    sums: &ContestSums,
    words: &Words,
) -> String {
    // The notice of an annulment names its places.
    let awaited: BTreeSet<&Id> = contest.awaited_stations().map(|station| &station.station).collect();
    let missing = expected.iter().flat_map(|expected| &expected.missing);
    let positions: BTreeMap<&Id, usize> = contest.constituencies.iter().map(|paper| &paper.id).zip(0..).collect();
    let region_name = |id| visible(&contest::region_name(election, id, words)).into_owned();
    let is_divided = contest.constituencies.len() > 1;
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
        let index = station.constituency.as_ref().and_then(|id| positions.get(id).copied());
        let (place, has_begun) = match (&station.region, if is_divided { index } else { None }) {
            (Some(region), _) => {
                ((0, region_name(region)), sums.regions.values().any(|regions| regions.contains_key(region)))
            }
            (None, Some(index)) => {
                let paper = &contest.constituencies[index];
                ((index + 1, titles::constituency(paper, words)), sums.constituencies.contains_key(&paper.id))
            }
            (None, None) => {
                unplaced.push(visible(station.station.as_str()).into_owned());
                continue;
            }
        };
        covered.extend(&station.constituency);
        places.entry(place).or_insert((has_begun, 0)).1 += 1;
    }
    for region in expected.iter().flat_map(|expected| &expected.regions).filter(|id| !rejected_regions.contains(id)) {
        places.entry((0, region_name(region))).or_default();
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
    sentences.map(|(key, names)| sentence(key, names, words)).collect::<Vec<_>>().join(" ")
}

fn sentence(key: &str, mut names: Vec<String>, words: &Words) -> String {
    if names.len() > MAX_NAMED {
        let more = names.split_off(MAX_NAMED - 1).len();
        names.push(tr!(words, "outstanding-more", more));
    }
    words.say(key, &Values::default().names("places", names, words))
}
