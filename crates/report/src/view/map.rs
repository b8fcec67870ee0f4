//! The regions as tiles, and beside them the same in a list: by the share that decides, by who leads, by turnout; while stations are missing,
//! by how many have reported.
//!
//! Every class is found with whole numbers, so a region with exactly 70 % is in the class that begins at 70 %.

use crate::view::accounts::together;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{Contest, Role};
use saylau_tally::outcome::{Comparison, Determination, Outcome};
use saylau_tally::text::Id;

use crate::view::contest::{self, ballot_order, colour_of};
use crate::view::near_bar::NearBar;
use crate::view::regions::{all_ballots, base};
use crate::view::standing;
use crate::view::tiles::{self, Tile};
use saylau_record::record::Record;
use saylau_words::Words;
use saylau_words::numbers;
use saylau_words::wording::Names;

/// The map of a contest: the regions by one thing or another.
pub(crate) struct MapView {
    pub(crate) modes: Vec<Mode>,
}

/// What the tiles show at a time.
pub(crate) struct Mode {
    pub(crate) name: String,
    /// The regions in the order of the election.
    pub(crate) tiles: Vec<TileView>,
    /// The classes in use, with their names in the style sheet.
    pub(crate) legend: Vec<(String, String)>,
}

/// One region.
pub(crate) struct TileView {
    pub(crate) column: u8,
    pub(crate) row: u8,
    /// The region's identifier.
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) short: &'static str,
    /// The class in the style sheet; empty where there is no figure.
    pub(crate) class: String,
    /// The share in per cent, or a dash.
    pub(crate) value: String,
    /// The same in thousandths.
    pub(crate) fill: u64,
    /// What is said beside the share, such as who leads.
    pub(crate) beside: String,
}

/// A part of a whole in one region.
type Part = Option<(u64, u64)>;

/// Shares above this many per cent, which only contradictory protocols have, share a class.
const LARGEST: u64 = 999;

/// How many classes a legend has.
const CLASSES: u64 = 5;

impl MapView {
    /// The map, where the election's regions are known; `only` is the one determination of a contest with one ballot paper, and
    /// without it there is turnout alone.
    pub(crate) fn of(
        record: &Record,
        contest: &Contest,
        sums: &ContestSums,
        only: Option<&Determination>,
        words: &Words,
    ) -> Option<Self> {
        let places = tiles::tiles(&record.election)?;
        let draw = |name: String, part: &dyn Fn(&Id) -> Part| Mode::shares(record, &places, name, part, None, words);
        let reported = |region: &Id| reported(record, contest, sums, region);
        let turnout = |region: &Id| {
            let count = accounts(sums, region);
            count.account(Account::Issued).zip(count.account(Account::OnList))
        };
        let mut modes = Vec::new();
        if record.progress(&contest.id).is_some() {
            modes.extend(draw(words.plain("map-reported"), &reported));
        }
        modes.extend(only.and_then(|only| of_votes(record, contest, sums, only, &places, words)).into_iter().flatten());
        modes.extend(draw(words.plain("column-turnout"), &turnout));
        (!modes.is_empty()).then_some(Self { modes })
    }
}

impl Mode {
    /// The regions, the largest share first.
    pub(crate) fn ranked(&self) -> Vec<&TileView> {
        let mut tiles: Vec<_> = self.tiles.iter().collect();
        tiles.sort_by_key(|tile| std::cmp::Reverse(tile.fill));
        tiles
    }

    /// The regions by a share of something in each; nothing where no region has any.
    fn shares(
        record: &Record,
        places: &[Tile],
        name: String,
        part: &dyn Fn(&Id) -> Part,
        bar: Option<Comparison>,
        words: &Words,
    ) -> Option<Self> {
        let regions = record.election.regions.iter();
        let parts: Vec<Part> = regions.clone().map(|region| part(&region.id).filter(|(_, whole)| *whole > 0)).collect();
        let percents = parts.iter().flatten().map(|(part, whole)| percent(*part, *whole));
        let (start, width) = scale(percents.clone().min()?, percents.max()?);
        let class = |part: u64, whole: u64| ((percent(part, whole) - start) / width).min(CLASSES - 1) + 1;
        let tiles = regions.zip(places).zip(&parts).map(|((region, place), part)| {
            let empty = empty(*place, &region.id, region.name.get(words.language()).to_owned(), words);
            match part {
                Some((part, whole)) => TileView {
                    class: format!("q{}", class(*part, *whole)),
                    value: contest::share(*part, *whole, bar, words),
                    fill: numbers::permille(*part, *whole),
                    ..empty
                },
                None => empty,
            }
        });
        let highest = parts.iter().flatten().map(|(part, whole)| class(*part, *whole)).max()?;
        let bound = |class: u64| numbers::whole_percent((class - 1) * width + start, words.language());
        let legend = (1..=highest).map(|class| (format!("q{class}"), format!("≥ {}", bound(class)))).collect();
        Some(Self { name, tiles: tiles.collect(), legend })
    }
}

/// By votes: the share of the option that the outcome hangs on, and who leads where that is not the same everywhere.
fn of_votes(
    record: &Record,
    contest: &Contest,
    sums: &ContestSums,
    only: &Determination,
    places: &[Tile],
    words: &Words,
) -> Option<Vec<Mode>> {
    let constituency = contest.constituency(&only.constituency)?;
    let (nation, regions) = (sums.constituencies.get(&constituency.id)?, sums.regions.get(&constituency.id)?);
    let (all, bar) = (all_ballots(only), contest::bar(only));
    let share = |index: usize| {
        move |region: &Id| {
            let count = regions.get(region)?;
            Some((*count.votes.get(index)?, base(count, all)?))
        }
    };
    let place = |id: &Id| constituency.options.iter().position(|option| option.id == *id);
    let yes = constituency.options.iter().position(|option| option.role == Role::Yes);
    let near = NearBar::of(only).filter(|_| yes.is_none()).and_then(|near| place(&near.option));
    let first = yes.or_else(|| place(standing::leaders(constituency, nation).first()?.0));
    let names = Names::of(&record.election, &contest.id, &constituency.id, words).short();
    let called = |index: &usize| names.option(&constituency.options[*index].id);
    let mut shown: Vec<usize> = near.into_iter().chain(first).collect();
    shown.dedup();
    let modes =
        shown.iter().filter_map(|index| Mode::shares(record, places, called(index), &share(*index), bar, words));
    let mut modes: Vec<Mode> = modes.collect();
    let tiles = record.election.regions.iter().zip(places).map(|(region, place)| {
        let name = region.name.get(words.language()).to_owned();
        let empty = empty(*place, &region.id, name, words);
        let Some(count) = regions.get(&region.id) else { return (None, empty) };
        let order = ballot_order(constituency, count);
        let most = order.iter().map(|index| count.votes[*index]).max().unwrap_or(0);
        let leading: Vec<usize> = order.into_iter().filter(|index| most > 0 && count.votes[*index] == most).collect();
        let [leader] = leading.as_slice() else {
            return (None, TileView { beside: words.plain("map-tie"), ..empty });
        };
        let colour = colour_of(record, contest, constituency, nation, &constituency.options[*leader].id);
        let base = base(count, all).unwrap_or(0);
        let tile = TileView {
            class: format!("tint p{colour}"),
            value: contest::share(most, base, bar, words),
            fill: numbers::permille(most, base),
            beside: called(leader),
            ..empty
        };
        (Some((colour, *leader)), tile)
    });
    let (leaders, tiles): (Vec<_>, Vec<_>) = tiles.unzip();
    let mut leaders: Vec<_> = leaders.into_iter().flatten().collect();
    leaders.sort_unstable();
    leaders.dedup();
    if leaders.len() > 1 && !matches!(only.outcome, Outcome::Adopted | Outcome::NotAdopted) {
        let legend = leaders.iter().map(|(colour, leader)| (format!("tint p{colour}"), called(leader))).collect();
        modes.push(Mode { name: words.plain("column-leader"), tiles, legend });
    }
    Some(modes)
}

/// How many stations of a region have reported, of all of which anybody says that they are in it.
fn reported(record: &Record, contest: &Contest, sums: &ContestSums, region: &Id) -> Part {
    let expected = record.expected.iter().find(|expected| expected.contest == contest.id)?;
    // Where some of the missing have no region, how many a region lacks is not known.
    if expected.missing.iter().any(|station| station.region.is_none()) {
        return None;
    }
    let missing = expected.missing.iter().filter(|station| station.region.as_ref() == Some(region)).count();
    let counted = accounts(sums, region).stations;
    Some((counted, counted.checked_add(u64::try_from(missing).ok()?)?))
}

fn percent(part: u64, whole: u64) -> u64 {
    let percent = u128::from(part) * 100 / u128::from(whole.max(1));
    u64::try_from(percent).unwrap_or(LARGEST).min(LARGEST)
}

fn empty(place: Tile, id: &Id, name: String, words: &Words) -> TileView {
    TileView {
        column: place.column,
        row: place.row,
        id: id.to_string(),
        name,
        short: place.short(words.language()),
        class: String::new(),
        value: "–".to_owned(),
        fill: 0,
        beside: String::new(),
    }
}

/// The accounts of a region in all constituencies together.
fn accounts(sums: &ContestSums, region: &Id) -> Count {
    together(sums.regions.values().filter_map(|regions| regions.get(region)))
}

/// Where five classes begin and how wide each is, in per cent, so that all from `least` to `most` are in one.
fn scale(least: u64, most: u64) -> (u64, u64) {
    let widths = [1, 2, 5, 10, 20, 50, 100, 200];
    let scale = widths.map(|width| (least / width * width, width));
    scale.into_iter().find(|(start, width)| most < start + CLASSES * width).unwrap_or((0, 200))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_classes_hold_every_share_and_begin_at_round_numbers() {
        assert_eq!([scale(70, 74), scale(70, 75), scale(43, 89), scale(0, 100)], [(70, 1), (70, 2), (40, 10), (0, 50)]);
        for least in 0..=100 {
            for most in least..=LARGEST {
                let (start, width) = scale(least, most);
                assert!(start <= least && most < start + CLASSES * width, "{least} to {most}");
            }
        }
    }
}
