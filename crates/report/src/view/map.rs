//! The tile map of regions and its accompanying list. It can show the decisive share, the leader, the turnout or the
//! reporting progress.
//!
//! Classes are computed in integers, so a region with exactly 70% falls in the class that starts at 70%.

use saylau_i18n::wording::Names;
use saylau_i18n::{Words, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{Contest, Region, Role};
use saylau_tally::outcome::{Comparison, Determination, Outcome};
use saylau_tally::text::Id;

use crate::view::accounts::{participants, sum_counts};
use crate::view::contest::{self, ballot_order};
use crate::view::near_threshold::NearThreshold;
use crate::view::palette::Palette;
use crate::view::regions::ShareBase;
use crate::view::tiles::{self, Tile};
use crate::view::{lookup, outstanding, standing};

/// The map of a contest, with all its display modes.
pub(crate) struct MapView {
    pub(crate) modes: Vec<Mode>,
}

/// One display mode of the map.
pub(crate) struct Mode {
    pub(crate) name: String,
    /// The regions in the order of the election.
    pub(crate) tiles: Vec<TileView>,
    /// The CSS class and label of each legend entry.
    pub(crate) legend: Vec<(String, String)>,
}

/// The tile of one region.
pub(crate) struct TileView {
    pub(crate) column: u8,
    pub(crate) row: u8,
    /// The region's identifier.
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) short: &'static str,
    /// The CSS class, or an empty string if there is no figure.
    pub(crate) class: String,
    /// The share in per cent, or a dash.
    pub(crate) value: String,
    /// The share in thousandths.
    pub(crate) fill: u64,
    /// The label next to the share, such as the leader's name.
    pub(crate) beside: String,
}

/// The numerator and denominator of a region's share, if known.
type Fraction = Option<(u64, u64)>;

/// The upper limit for percentages. Only inconsistent protocols can exceed it.
const MAX_PERCENT: u64 = 999;

/// The number of classes in a legend.
const CLASSES: u64 = 5;

/// A contest with its sums, and its outcome if it has only one.
#[derive(Clone, Copy)]
pub(crate) struct MappedContest<'a> {
    pub contest: &'a Contest,
    pub sums: &'a ContestSums,
    pub only: Option<&'a Determination>,
}

impl MapView {
    /// Builds the map, or returns `None` if the election's regions are not recognised. `only` is the determination of a
    /// contest with a single ballot paper; without it, the map shows no votes.
    pub(crate) fn new(
        record: &Record,
        MappedContest { contest, sums, only }: MappedContest,
        palette: &Palette,
        words: &Words,
    ) -> Option<Self> {
        let places = tiles::tiles(&record.election)?;
        let draw = |name: String, part: &dyn Fn(&Id) -> Fraction| {
            Mode::from_shares(record, &places, Shares { name, part, bar: None }, words)
        };
        let turnout = |region: &Id| {
            let count = region_accounts(sums, region);
            participants(contest, &count).zip(count.account(Account::OnList))
        };
        let mut modes = Vec::new();
        if record.lacks_stations() && record.progress(&contest.id).is_some() {
            let progress = outstanding::by_region(contest, record.expected_in(&contest.id), &record.sums);
            let reported = |region: &Id| progress.as_ref()?.get(region).map(|&[counted, all]| (counted, all));
            modes.extend(draw(tr!(words, "map-reported"), &reported));
        }
        modes.extend(
            only.and_then(|only| vote_modes(record, DecidedContest { contest, sums, only }, &places, palette, words))
                .into_iter()
                .flatten(),
        );
        modes.extend(draw(tr!(words, "column-turnout"), &turnout));
        (!modes.is_empty()).then_some(Self { modes })
    }
}

/// The shares that one mode of the map shows.
struct Shares<'a> {
    name: String,
    part: &'a dyn Fn(&Id) -> Fraction,
    bar: Option<Comparison>,
}

impl Mode {
    /// Returns the regions by decreasing share.
    pub(crate) fn ranked(&self) -> Vec<&TileView> {
        let mut tiles: Vec<_> = self.tiles.iter().collect();
        tiles.sort_by_key(|tile| std::cmp::Reverse(tile.fill));
        tiles
    }

    /// Builds a mode that shades each region by a share. Returns `None` if no region has one.
    fn from_shares(
        record: &Record,
        places: &[Tile],
        Shares { name, part, bar }: Shares,
        words: &Words,
    ) -> Option<Self> {
        let regions = record.election.regions.iter();
        let parts: Vec<Fraction> =
            regions.clone().map(|region| part(&region.id).filter(|(_, whole)| *whole > 0)).collect();
        let percents = parts.iter().flatten().map(|(part, whole)| percent(*part, *whole));
        let (start, width) = scale(percents.clone().min()?, percents.max()?);
        let class = |part: u64, whole: u64| ((percent(part, whole) - start) / width).min(CLASSES - 1) + 1;
        let tiles = regions.zip(places).zip(&parts).map(|((region, place), part)| {
            let empty = empty_tile(*place, region, words);
            match part {
                Some((part, whole)) => TileView {
                    class: format!("q{}", class(*part, *whole)),
                    value: contest::format_share(*part, *whole, bar, words),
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

/// A contest with its sums and the outcome of one ballot paper.
#[derive(Clone, Copy)]
struct DecidedContest<'a> {
    contest: &'a Contest,
    sums: &'a ContestSums,
    only: &'a Determination,
}

/// Builds the modes that show votes: the share of the decisive option, and the leader if that varies by region.
fn vote_modes(
    record: &Record,
    DecidedContest { contest, sums, only }: DecidedContest,
    places: &[Tile],
    palette: &Palette,
    words: &Words,
) -> Option<Vec<Mode>> {
    let constituency = contest.constituency(&only.constituency)?;
    let (nation, regions) = (sums.constituencies.get(&constituency.id)?, sums.regions.get(&constituency.id)?);
    let (base, bar) = (ShareBase::new(record, contest, only), contest::threshold(only));
    let share = |index: usize| {
        move |region: &Id| {
            let count = regions.get(region)?;
            Some((*count.votes.get(index)?, base.of(count)?))
        }
    };
    let place = |id: &Id| lookup::option_index(constituency, id);
    let yes = constituency.options.iter().position(|option| option.role == Role::Yes);
    let near = if yes.is_none() { NearThreshold::find(only).and_then(|near| place(&near.option)) } else { None };
    let first = yes.or_else(|| place(standing::leaders(constituency, nation).first()?.0));
    let names = Names::new(&record.election, &contest.id, &constituency.id, words).short();
    let option_name = |index: &usize| names.option(&constituency.options[*index].id);
    let mut shown: Vec<usize> = near.into_iter().chain(first).collect();
    shown.dedup();
    let modes = shown.iter().filter_map(|index| {
        Mode::from_shares(record, places, Shares { name: option_name(index), part: &share(*index), bar }, words)
    });
    let mut modes: Vec<Mode> = modes.collect();
    let tiles = record.election.regions.iter().zip(places).map(|(region, place)| {
        let empty = empty_tile(*place, region, words);
        let Some(count) = regions.get(&region.id) else { return (None, empty) };
        let order = ballot_order(constituency, count);
        let most = order.iter().map(|index| count.votes[*index]).max().unwrap_or(0);
        let leading: Vec<usize> = order.into_iter().filter(|index| most > 0 && count.votes[*index] == most).collect();
        let [leader] = leading.as_slice() else {
            return (None, TileView { beside: tr!(words, "map-tie"), ..empty });
        };
        let colour = palette.option(contest, constituency, nation, &constituency.options[*leader].id);
        let base = base.of(count).unwrap_or(0);
        let tile = TileView {
            class: format!("tint p{colour}"),
            value: contest::format_share(most, base, bar, words),
            fill: numbers::permille(most, base),
            beside: option_name(leader),
            ..empty
        };
        (Some((colour, *leader)), tile)
    });
    let (leaders, tiles): (Vec<_>, Vec<_>) = tiles.unzip();
    let mut leaders: Vec<_> = leaders.into_iter().flatten().collect();
    leaders.sort_unstable();
    leaders.dedup();
    if leaders.len() > 1 && !matches!(only.outcome, Outcome::Adopted | Outcome::NotAdopted) {
        let legend = leaders.iter().map(|(colour, leader)| (format!("tint p{colour}"), option_name(leader))).collect();
        modes.push(Mode { name: tr!(words, "column-leader"), tiles, legend });
    }
    Some(modes)
}

fn percent(part: u64, whole: u64) -> u64 {
    let percent = u128::from(part) * 100 / u128::from(whole.max(1));
    u64::try_from(percent).unwrap_or(MAX_PERCENT).min(MAX_PERCENT)
}

fn empty_tile(place: Tile, region: &Region, words: &Words) -> TileView {
    TileView {
        column: place.column,
        row: place.row,
        id: region.id.to_string(),
        name: words.translate(&region.name),
        short: place.short(words.language()),
        class: String::new(),
        value: "–".to_owned(),
        fill: 0,
        beside: String::new(),
    }
}

/// Sums the accounts of a region over all constituencies.
fn region_accounts(sums: &ContestSums, region: &Id) -> Count {
    sum_counts(sums.regions.values().filter_map(|regions| regions.get(region)))
}

/// Returns the start and width, in per cent, of five classes that cover the range from `least` to `most`.
fn scale(least: u64, most: u64) -> (u64, u64) {
    let widths = [1, 2, 5, 10, 20, 50, 100, 200];
    let scale = widths.map(|width| (least / width * width, width));
    scale.into_iter().find(|(start, width)| most < start + CLASSES * width).unwrap_or((0, 200))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scale_covers_range_from_round_start() {
        assert_eq!([scale(70, 74), scale(70, 75), scale(43, 89), scale(0, 100)], [(70, 1), (70, 2), (40, 10), (0, 50)]);
        for least in 0..=100 {
            for most in least..=MAX_PERCENT {
                let (start, width) = scale(least, most);
                assert!(start <= least && most < start + CLASSES * width, "{least} to {most}");
            }
        }
    }
}
