//! Puts two results side by side, by name and optionally by place.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use rust_decimal::{Decimal, RoundingStrategy};
use saylau_i18n::Words;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::Level;
use saylau_record::record::Record;
use saylau_record::slate::{self, Slate};
use saylau_record::state::State;
use saylau_sources::natural::natural;
use saylau_tally::count::{Count, Overflow};
use saylau_tally::election::Constituency;
use saylau_tally::mapping::weight_decimals;
use saylau_tally::share::Share;
use saylau_tally::text::{Id, Language};

use super::{groups, slate_title};
use crate::table::{Cell, Table};
use crate::view::contest::region_name;

/// Two results side by side.
pub struct Swings<'a> {
    /// The result before and the one after.
    pub(crate) records: [&'a Record; 2],
    pub(crate) by: Option<Level>,
    pub(crate) language: Language,
    pub(crate) blocks: Vec<Block>,
}

/// One slate in one place.
pub(crate) struct Block {
    pub title: String,
    pub place: String,
    pub rows: Vec<Row>,
}

/// One name with its figures before and after, where it stood.
pub(crate) struct Row {
    pub name: String,
    pub sides: [Option<Side>; 2],
}

/// The figures of a name in one result.
#[derive(Clone, Copy)]
pub(crate) struct Side {
    pub votes: u64,
    /// The votes for all names.
    pub cast: u64,
    pub seats: Option<u64>,
}

/// The figures of a slate in one place. The votes of an option that does not stand there are `None`.
struct Figures {
    place: String,
    sides: Vec<Option<Side>>,
}

/// Returns the change of a share in percentage points, rounded to two decimals.
pub(crate) fn swing(before: Side, after: Side) -> Option<Decimal> {
    let percent = |side: Side| Share::new(side.votes, side.cast).percent(12);
    let swing = (percent(after)? - percent(before)?).round_dp_with_strategy(2, RoundingStrategy::MidpointAwayFromZero);
    Some(if swing.is_zero() { Decimal::new(0, 2) } else { swing })
}

impl Row {
    pub(crate) fn swing(&self) -> Option<Decimal> {
        swing(self.sides[0]?, self.sides[1]?)
    }
}

impl<'a> Swings<'a> {
    /// Compares two results as a whole, or `by` region or constituency.
    ///
    /// # Errors
    ///
    /// Returns an error if the results have no contest in common, or one of them has no such places.
    pub fn new(records: [&'a Record; 2], by: Option<Level>, language: Language) -> Result<Self, Message> {
        let ([before, after], words) = (records, Words::new(language));
        let pairs = slate::pair(&after.election, &before.election);
        if pairs.iter().all(|(_, earlier)| earlier.is_none()) {
            return Err(msg!("compare-no-common-contest"));
        }
        let key = |slate: &Slate<'a>| (&slate.contest.id, &slate.papers[0].id);
        let mut others: Vec<Slate> = before.election.contests.iter().flat_map(Slate::all).collect();
        let paired: BTreeSet<_> = pairs.iter().filter_map(|(_, earlier)| earlier.as_ref()).map(key).collect();
        others.retain(|slate| !paired.contains(&key(slate)));
        let pairs = pairs.into_iter().map(|(slate, earlier)| [earlier, Some(slate)]);

        let mut swings = Self { records, by, language, blocks: Vec::new() };
        for slates in pairs.chain(others.into_iter().map(|slate| [Some(slate), None])) {
            swings.add(&slates, &words).map_err(|overflow| overflow.to_message())?;
        }
        let has_figures =
            |side: usize| swings.blocks.iter().flat_map(|block| &block.rows).any(|row| row.sides[side].is_some());
        match swings.column() {
            Some(by) if !(has_figures(0) && has_figures(1)) => Err(msg!("compare-lacks-places", by)),
            _ => Ok(swings),
        }
    }

    fn column(&self) -> Option<&'static str> {
        self.by.map(|level| if level == Level::Region { "region" } else { "constituency" })
    }

    /// Adds a block for each place of a slate before and after.
    fn add(&mut self, slates: &[Option<Slate>; 2], words: &Words) -> Result<(), Overflow> {
        let mut places: BTreeMap<String, [Option<Figures>; 2]> = BTreeMap::new();
        let mut title = String::new();
        for (side, slate) in slates.iter().enumerate().filter_map(|(side, slate)| Some((side, slate.as_ref()?))) {
            title = slate_title(&self.records[side].election, slate, words);
            for (id, figures) in figures(self.records[side], slate, self.by, words)? {
                places.entry(id).or_default()[side] = Some(figures);
            }
        }
        let lines = lines(slates);
        let start = self.blocks.len();
        for figures in places.into_values() {
            let row = |indices: &[Option<usize>; 2]| {
                let sides = [0, 1].map(|side| figures[side].as_ref()?.sides[indices[side]?]);
                let option =
                    [1, 0].into_iter().find_map(|side| Some(slates[side].as_ref()?.options[indices[side]?]))?;
                let name = option.name.get(self.language).to_owned();
                sides.iter().any(Option::is_some).then_some(Row { name, sides })
            };
            let mut rows: Vec<Row> = lines.iter().filter_map(row).collect();
            rows.sort_by_key(|row| Reverse([1, 0].map(|side| row.sides[side].map(|side| side.votes))));
            let place = figures.into_iter().flatten().last().map_or_default(|figures| figures.place);
            self.blocks.push(Block { title: title.clone(), place, rows });
        }
        self.blocks[start..].sort_by(|left, right| natural(&left.place, &right.place));
        Ok(())
    }

    /// Returns a row for each place and name.
    pub fn table(&self) -> Table {
        let mut columns = vec![
            "contest",
            "name",
            "votes_before",
            "votes_after",
            "percent_before",
            "percent_after",
            "swing",
            "seats_before",
            "seats_after",
        ];
        // The rows are passed on without the heading, so they say if either side is no final result.
        let has_states = self.records.iter().any(|record| !State::new(record, None).is_final());
        let states = if has_states { self.records.map(Record::state_name).to_vec() } else { Vec::new() };
        columns.extend(["state_before", "state_after"].iter().take(states.len()));
        let mut table = Table::new(self.column(), &columns);
        let places = self.records.map(|record| weight_decimals(&record.mappings));
        for Block { title, place, rows } in &self.blocks {
            for row in rows {
                let names =
                    self.by.map(|_| place).into_iter().chain([title, &row.name]).map(|name| name.as_str().into());
                let votes = [0, 1].map(|side| Cell::units(row.sides[side].map(|own| own.votes), places[side]));
                let shares = row.sides.map(|side| Cell::percent(side.map(|own| own.votes), side.map(|own| own.cast)));
                let seats = row.sides.map(|side| Cell::units(side.and_then(|own| own.seats), 0));
                let cells = names.chain(votes).chain(shares).chain([row.swing().into()]).chain(seats);
                table.rows.push(cells.chain(states.iter().map(|state| (*state).into())).collect());
            }
        }
        table
    }
}

/// Returns the index that each name has among the options before and after.
fn lines([before, after]: &[Option<Slate>; 2]) -> Vec<[Option<usize>; 2]> {
    let counterparts = match (before, after) {
        (Some(before), Some(after)) => after.counterparts(before),
        (None, Some(after)) => vec![None; after.options.len()],
        (_, None) => Vec::new(),
    };
    let mut is_matched = vec![false; before.as_ref().map_or(0, |slate| slate.options.len())];
    counterparts.iter().flatten().for_each(|index| is_matched[*index] = true);
    let gone = (0..is_matched.len()).filter(|index| !is_matched[*index]).map(|index| [Some(index), None]);
    counterparts.into_iter().enumerate().map(|(index, earlier)| [earlier, Some(index)]).chain(gone).collect()
}

/// Returns the figures of a slate in each place, by the key of its identifier.
fn figures(
    record: &Record,
    slate: &Slate,
    by: Option<Level>,
    words: &Words,
) -> Result<Vec<(String, Figures)>, Overflow> {
    let Some(sums) = record.sums.iter().find(|sums| sums.contest == slate.contest.id) else { return Ok(Vec::new()) };
    let counts = |paper: &'_ Constituency| -> Vec<(String, String, &Count)> {
        let whole = sums.constituencies.get(&paper.id).into_iter();
        match by {
            None => whole.map(|count| (String::new(), String::new(), count)).collect(),
            Some(Level::Region) => {
                let regions = sums.regions.get(&paper.id).into_iter().flatten();
                regions.map(|(id, count)| (id.to_string(), region_name(&record.election, id, words), count)).collect()
            }
            Some(_) if paper.id == Id::nation() => Vec::new(),
            Some(_) => whole.map(|count| (paper.id.to_string(), words.translate(&paper.name), count)).collect(),
        }
    };
    let mut places: BTreeMap<String, (String, Count, Vec<usize>)> = BTreeMap::new();
    for (index, paper) in slate.papers.iter().enumerate() {
        for (id, name, count) in counts(paper) {
            let (_, sum, papers) =
                places.entry(groups::key(&id)).or_insert_with(|| (name, slate.empty_count(), Vec::new()));
            slate.add(sum, index, count)?;
            papers.push(index);
        }
    }
    let has_seats = by != Some(Level::Region) && !record.provisional;
    let figures = |(id, (place, count, papers)): (String, (String, Count, Vec<usize>))| {
        let seats = if has_seats { slate.seats(record, papers.iter().copied()) } else { None };
        let (cast, mut sides) = (count.votes_cast()?, vec![None; count.votes.len()]);
        for option in papers.iter().flat_map(|paper| slate.options_on(*paper)) {
            sides[option] =
                Some(Side { votes: count.votes[option], cast, seats: seats.as_ref().map(|seats| seats[option]) });
        }
        Ok((id, Figures { place, sides }))
    };
    places.into_iter().map(figures).collect()
}
