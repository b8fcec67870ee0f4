//! Matches percentage columns to the counts they were computed from, whatever the headers say.

use std::collections::BTreeMap;

use crate::column::{Column, Kind};
use crate::facts::Fact;
use crate::table::Table;
use crate::tolerance::{HALF, NEARLY_ALL, ratio};

/// The most rows that are compared.
const MAX_ROWS: usize = 5000;

/// The agreement in percent above which shares belong to a column. With two choices per place, only half of the
/// adjacent rows agree.
const MIN_AGREEMENT: usize = 45;

/// A count with the percentage printed next to it.
#[derive(Clone, Copy)]
struct Share {
    figure: u128,
    /// The printed share, in millionths of its unit.
    size: u128,
    /// The rounding error of `size`: one unit of the last printed digit.
    off: u128,
}

/// A share must be at least this many times its rounding error to be compared.
const MIN_PRECISION: u128 = 20;

impl Share {
    /// Parses the share printed for a count. `None` for a zero count, or a share so imprecise that it fits nearly
    /// anything.
    fn parse(figure: u64, text: &str) -> Option<Self> {
        let number = text.trim_end_matches(['%', ' ']);
        let (whole, behind) = number.split_once(['.', ',']).unwrap_or((number, ""));
        let behind = behind.get(..6).unwrap_or(behind);
        let size = format!("{whole}{behind:0<6}").parse::<u32>().ok()?.into();
        let off = 10_u128.pow(6 - u32::try_from(behind.len()).ok()?);
        (figure > 0 && size >= MIN_PRECISION * off).then_some(Self { figure: figure.into(), size, off })
    }

    /// Whether both are shares of the same total, within rounding.
    fn fits(self, other: Self) -> bool {
        (self.figure * other.size).abs_diff(other.figure * self.size)
            <= self.figure * other.off + other.figure * self.off
    }
}

/// Shares that agree in up to this many bits may do so by chance.
const CHANCE_BITS: u32 = 11;

/// The percentage of adjacent row pairs whose `figures` are proportional to their `shares`; 0 on too little evidence.
/// Pairs that span two places do not agree.
fn agreement_of(shares: &Column, figures: &Column) -> usize {
    let rows: Vec<_> = (0..shares.cells.len().min(MAX_ROWS))
        .filter_map(|row| Share::parse(figures.number(row), shares.text(row)))
        .collect();
    let held = || rows.windows(2).filter(|pair| pair[0].fits(pair[1]));
    let digits = held()
        .filter(|pair| pair[0].figure != pair[1].figure)
        .filter_map(|pair| pair.iter().map(|share| share.size / share.off / 4).min()?.checked_ilog2());
    if digits.sum::<u32>() > CHANCE_BITS { 100 * held().count() / (rows.len() - 1) } else { 0 }
}

/// The highest [`agreement_of`] between `figures` and any percentage column of the table.
pub(crate) fn agreement(table: &Table, figures: &Column) -> usize {
    let shares = table.of_kind(Kind::Share);
    shares.map(|shares| agreement_of(shares, figures)).max().unwrap_or(0)
}

/// Whether the column `shares` holds percentages computed from `figures`.
pub(crate) fn are_of(shares: &Column, figures: &Column) -> bool {
    agreement_of(shares, figures) > MIN_AGREEMENT
}

/// Shares that add up to more than this, in millionths of the whole, cannot be of one contest.
const EXCESSIVE_SUM: u128 = 1_900_000;

/// Whether most facts (one per choice) are in contests whose shares are based on different totals and add up to far
/// more than 100 %.
pub(crate) fn of_other_totals(facts: &[Fact], shares: &Column) -> bool {
    let mut rivals: BTreeMap<u32, Vec<Share>> = BTreeMap::new();
    for fact in facts {
        rivals.entry(fact.contest).or_default().extend(Share::parse(fact.figure, shares.text(fact.row as usize)));
    }
    // Shares may be fractions of 1 instead of percentages.
    let most = if rivals.values().flatten().all(|share| share.size <= 1_000_000) {
        EXCESSIVE_SUM
    } else {
        100 * EXCESSIVE_SUM
    };
    let mixed = |all: &&Vec<Share>| {
        all.iter().map(|share| share.size).sum::<u128>() > most
            && all.iter().any(|share| share.size != all[0].size && !share.fits(all[0]))
    };
    ratio(rivals.values().filter(mixed).map(Vec::len).sum::<usize>(), facts.len()) > HALF
}

/// Whether some column of the table holds `part` as a percentage of `whole`, as turnout does.
pub(crate) fn is_part_of(table: &Table, part: &Column, whole: &Column) -> bool {
    let rows = table.rows().min(MAX_ROWS);
    let fits = |shares: &Column, row: usize| {
        let both = Share::parse(part.number(row), shares.text(row)).zip(Share::parse(whole.number(row), "100.00"));
        both.is_some_and(|(part, whole)| part.fits(whole))
    };
    let mut shares = table.of_kind(Kind::Share);
    shares.any(|shares| ratio((0..rows).filter(|row| fits(shares, *row)).count(), rows) > NEARLY_ALL)
}

/// The best column must beat the next one's agreement by more than this many percentage points.
const CLEAR_LEAD: usize = 5;

/// The one of these columns from which a percentage column was computed, if it clearly fits best.
pub(crate) fn taken_of<'t>(table: &Table, columns: &[&'t Column]) -> Option<&'t Column> {
    let mut all: Vec<_> = columns.iter().map(|column| (agreement(table, column), *column)).collect();
    all.sort_by_key(|(agreement, _)| *agreement);
    let (best, column) = all.pop()?;
    (best > MIN_AGREEMENT && all.last().is_none_or(|(next, _)| next + CLEAR_LEAD < best)).then_some(column)
}
