//! Percentages beside figures. They show which figures the publisher took shares of, whatever the headers say.

use std::collections::BTreeMap;

use crate::column::{Column, Kind};
use crate::facts::Fact;
use crate::table::Table;
use crate::tolerance::{HALF, NEARLY_ALL, ratio};

/// So many rows are looked at.
const ROWS: usize = 5000;

/// With two choices in a place, half of the neighbours agree.
const AGREED: usize = 45;

/// A figure with its share.
#[derive(Clone, Copy)]
struct Share {
    figure: u128,
    /// In millionths.
    size: u128,
    /// How far that may be off by rounding.
    off: u128,
}

impl Share {
    /// Nothing of a share of one digit, which fits nearly anything.
    fn of(figure: u64, text: &str) -> Option<Self> {
        let number = text.trim_end_matches(['%', ' ']);
        let (whole, behind) = number.split_once(['.', ',']).unwrap_or((number, ""));
        let behind = behind.get(..6).unwrap_or(behind);
        let size = format!("{whole}{behind:0<6}").parse::<u32>().ok()?.into();
        let off = 10_u128.pow(6 - u32::try_from(behind.len()).ok()?);
        (figure > 0 && size >= 20 * off).then_some(Self { figure: figure.into(), size, off })
    }

    /// Whether both are shares of the same total.
    fn fits(self, other: Self) -> bool {
        (self.figure * other.size).abs_diff(other.figure * self.size)
            <= self.figure * other.off + other.figure * self.off
    }
}

/// In how many of a hundred neighbouring rows the figures are to each other as some shares are. Others lie where one place ends and the next begins.
fn agreement_of(shares: &Column, figures: &Column) -> usize {
    let rows: Vec<_> =
        (0..shares.cells.len().min(ROWS)).filter_map(|row| Share::of(figures.number(row), shares.text(row))).collect();
    let held = || rows.windows(2).filter(|pair| pair[0].fits(pair[1]));
    let digits = held()
        .filter(|pair| pair[0].figure != pair[1].figure)
        .filter_map(|pair| pair.iter().map(|share| share.size / share.off / 4).min()?.checked_ilog2());
    if digits.sum::<u32>() > 11 { 100 * held().count() / (rows.len() - 1) } else { 0 }
}

/// The same of the shares that agree best.
pub(crate) fn agreement(table: &Table, figures: &Column) -> usize {
    let shares = table.columns.iter().filter(|column| column.kind == Kind::Share);
    shares.map(|shares| agreement_of(shares, figures)).max().unwrap_or(0)
}

/// Whether a column holds the shares of these figures.
pub(crate) fn are_of(shares: &Column, figures: &Column) -> bool {
    agreement_of(shares, figures) > AGREED
}

/// Whether most of these figures, each the only one of its choice, have rivals whose shares are of other totals and make far more than 100 % with theirs.
pub(crate) fn of_other_totals(facts: &[Fact], shares: &Column) -> bool {
    let mut rivals: BTreeMap<u32, Vec<Share>> = BTreeMap::new();
    for fact in facts {
        rivals.entry(fact.contest).or_default().extend(Share::of(fact.figure, shares.text(fact.row as usize)));
    }
    // Shares may be fractions of one.
    let most = if rivals.values().flatten().all(|share| share.size <= 1_000_000) { 1_900_000 } else { 190_000_000 };
    let mixed = |all: &&Vec<Share>| {
        all.iter().map(|share| share.size).sum::<u128>() > most
            && all.iter().any(|share| share.size != all[0].size && !share.fits(all[0]))
    };
    ratio(rivals.values().filter(mixed).map(Vec::len).sum::<usize>(), facts.len()) > HALF
}

/// Whether a column gives the share that one figure is of another, as turnout does.
pub(crate) fn is_part_of(table: &Table, part: &Column, whole: &Column) -> bool {
    let rows = table.rows().min(ROWS);
    let fits = |shares: &Column, row: usize| {
        let both = Share::of(part.number(row), shares.text(row)).zip(Share::of(whole.number(row), "100.00"));
        both.is_some_and(|(part, whole)| part.fits(whole))
    };
    let mut shares = table.columns.iter().filter(|column| column.kind == Kind::Share);
    shares.any(|shares| ratio((0..rows).filter(|row| fits(shares, *row)).count(), rows) > NEARLY_ALL)
}

/// The one of these columns that shares are taken of.
pub(crate) fn taken_of<'t>(table: &Table, columns: &[&'t Column]) -> Option<&'t Column> {
    let mut all: Vec<_> = columns.iter().map(|column| (agreement(table, column), *column)).collect();
    all.sort_by_key(|(agreement, _)| *agreement);
    let (best, column) = all.pop()?;
    (best > AGREED && all.last().is_none_or(|(next, _)| next + 5 < best)).then_some(column)
}
