//! The layouts a table may have: long (a row per choice), wide (a row per place), or a row per ballot. Each layout
//! proposes readings independently of the others; the invariants judge all proposals alike.

mod ballots;
mod choice_columns;
mod context_columns;
mod doubts;
mod evidence;
mod headings;
mod long;
mod names;
mod primaries;
mod several;
mod split_contests;
mod together;
mod unheaded;
mod wide;

pub use self::ballots::ballot_a_row;
pub(crate) use self::choice_columns::contested;
#[doc(hidden)]
pub use self::doubts::are_namesakes;
pub(crate) use self::evidence::is_upper_bound;
pub use self::long::{Choice, figure_a_row};
pub(crate) use self::several::repeats_over_rows;
pub use self::wide::place_a_row;

use saylau_tally::message::{Message, say};

use crate::column::{Column, Figure, Kind};
use crate::facts::{Facts, Name};
use crate::grid::{Aside, Class};
use crate::invariants::{Judged, judge};
use crate::table::Table;
use crate::tolerance::{BULK, HALF, NEARLY_ALL, Ratio, percent, ratio};
use crate::words::{self, Header, Word};

/// The strength of the evidence for a reading, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Proof {
    /// Only the layout of the table suggests it.
    Shape,
    /// Recognised headers support it.
    Headers,
    /// Columns add up to a stated total across the rows.
    Sums,
}

/// The evidence that the figures are votes; tables of population, houses or seats have the same layout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Votes {
    /// Their header says that they are votes.
    Header,
    /// They add up to a stated total of ballots.
    Sum,
    /// The table has ballot account columns, such as registered voters or invalid ballots.
    Account,
    /// The rows are polling stations, where little else is counted.
    Stations,
    /// Known party names, a winner column or the title shows that this is an election.
    Election,
    /// Every row is a ballot.
    Ballots,
    /// Every row is a ballot that ranks the candidates.
    Ranks,
    /// There is no evidence, so the user must be asked.
    Unknown,
}

/// The role of each column in a reading, as lists of column indices.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    /// The columns that name the choice; in a wide table, the columns that each hold one choice's votes.
    pub choices: Vec<usize>,
    /// The columns that hold the votes; empty for a wide table or a row per ballot.
    pub votes: Vec<usize>,
    /// The columns that name the place.
    pub places: Vec<usize>,
    /// The columns that name the contest.
    pub contests: Vec<usize>,
    /// The region columns that split some contests but not others.
    pub regions: Vec<usize>,
}

/// A candidate reading of a table, with its figures already tested against the invariants.
pub struct Proposal<'t> {
    /// The strength of the evidence for the reading.
    pub proof: Proof,
    /// The evidence that the figures are votes.
    pub votes: Votes,
    /// A sentence that describes the reading to the user.
    pub says: Message,
    /// The role of each column.
    pub roles: Roles,
    /// The figures after the invariants were applied.
    pub judged: Judged<'t>,
    /// The empty cells where votes are expected.
    pub missing: Missing,
    /// The reason, if any, why the user must confirm the reading.
    pub why: Option<Message>,
}

impl<'t> Proposal<'t> {
    fn new(proof: Proof, votes: Votes, says: Message, roles: Roles, gathered: Extracted<'t>) -> Self {
        let Extracted { facts, aside, missing } = gathered;
        let mut judged = judge(facts);
        judged.classes.extend(aside);
        Self { proof, votes, says, roles, judged, missing, why: None }
    }
}

/// Empty cells where votes are expected: their count, and the row and column of the first.
pub type Missing = (usize, Option<(u32, usize)>);

/// The figures extracted from a table, with the excluded rows and empty cells, before the invariants are applied.
struct Extracted<'t> {
    facts: Facts<'t>,
    aside: Vec<(u32, Class)>,
    missing: Missing,
}

/// Scans vote columns for rows to set aside because of a malformed number, and for empty cells in the rows where a
/// figure is `expected`.
fn scan_gaps(table: &Table, columns: &[&Column], expected: impl Fn(usize) -> bool) -> (Vec<(u32, Class)>, Missing) {
    let columns: Vec<&Column> = columns.iter().copied().filter(|column| column.has_gaps()).collect();
    let (mut aside, mut missing, mut first) = (Vec::new(), 0, None);
    for (row, number) in (0..table.rows()).zip(0_u32..).take_while(|_| !columns.is_empty()) {
        let with = |figure| columns.iter().filter(move |column| column.figure(row) == figure);
        if let Some(odd) = with(Figure::Odd).next() {
            aside.push((number, Class::SetAside(Aside::NoNumber(odd.at))));
        } else if let Some(empty) = with(Figure::Nothing).next().filter(|_| expected(row)) {
            missing += with(Figure::Nothing).count();
            first.get_or_insert((number, empty.at));
        }
    }
    (aside, (missing, first))
}

/// Whether `row` is in a list sorted by row.
fn is_among(rows: &[(u32, Class)], row: u32) -> bool {
    rows.binary_search_by_key(&row, |(row, _)| *row).is_ok()
}

/// Whether a district column names places rather than contests: choices that stand in most districts hold nearly all
/// votes. `votes` yields (row, choice, votes).
fn districts_are_places(column: &Column, votes: &mut dyn Iterator<Item = (usize, u32, u64)>) -> bool {
    Word::District.heads(&column.name)
        && column.distinct > 2
        && widespread_choices_exceed(&districts_per_choice(column, votes), column.distinct / 2 + 1, NEARLY_ALL)
}

/// Whether a constituency column names parts of one contest. A candidate stands in only one constituency, so it does if
/// candidates who appear in several hold nearly all votes. `offices`: the table has several offices.
fn constituencies_are_places(
    column: &Column,
    offices: bool,
    votes: &mut dyn Iterator<Item = (usize, u32, u64)>,
) -> bool {
    if !words::is_constituency(&column.name) || column.distinct < 2 {
        return false;
    }
    let standing = districts_per_choice(column, votes);
    // A mayor stands in all districts, while councillors stand in one each.
    widespread_choices_exceed(&standing, 2, NEARLY_ALL)
        || (offices && column.distinct > 2 && widespread_choices_exceed(&standing, column.distinct / 2 + 1, HALF))
}

/// Whether a constituency column has a total row, which suggests that the constituencies form one contest.
fn has_total_row(column: &Column) -> bool {
    column.kind == Kind::Text
        && words::is_constituency(&column.name)
        && column.texts.iter().any(|text| words::account(text) == Some(words::Account::Total))
}

/// For each choice, the number of districts in which it has votes, and its total. `votes` yields (row, choice, votes).
fn districts_per_choice(column: &Column, votes: &mut dyn Iterator<Item = (usize, u32, u64)>) -> Vec<(usize, u128)> {
    let mut stands: rustc_hash::FxHashMap<u32, (rustc_hash::FxHashSet<u32>, u128)> = rustc_hash::FxHashMap::default();
    for (row, choice, figure) in votes.filter(|(.., figure)| *figure > 0) {
        let (districts, size) = stands.entry(choice).or_default();
        districts.insert(column.name_code(row));
        *size += u128::from(figure);
    }
    stands.into_values().map(|(districts, size)| (districts.len(), size)).collect()
}

/// Whether the choices that stand in at least `districts` districts hold more than `share` of all votes.
fn widespread_choices_exceed(standing: &[(usize, u128)], districts: usize, share: Ratio) -> bool {
    let votes = |least: usize| standing.iter().filter(|(at, _)| *at >= least).map(|(_, size)| size).sum::<u128>();
    ratio(votes(districts), votes(0)) > share
}

/// The title of a row's contest, from these columns. An office such as `Registered voters` is marked as an account
/// line, but a constituency may have any name.
fn title(columns: &[&Column], row: usize) -> Name {
    use words::Account::{Ballots, Electors, Invalid};
    let nobody = |column: &&Column| {
        let name = Name::new(column.name_of(row));
        let counts = matches!(
            (name.account, column.header),
            (Some(Electors | Ballots), None)
                | (Some(Electors | Ballots | Invalid), Some(Header::Contest | Header::Party))
        );
        (counts && !words::is_constituency(&column.name)).then_some(name)
    };
    let cells = columns.iter().map(|column| column.name_of(row)).filter(|cell| !cell.is_empty());
    columns.iter().find_map(nobody).unwrap_or_else(|| Name { text: cells.collect::<Vec<_>>().join(" "), account: None })
}

/// The question of which report counts, if one of the contest columns holds timestamps.
fn repeated_reports_question(contests: &[&Column]) -> Option<Message> {
    let hours = contests.iter().find(|column| column.hours())?;
    Some(say!("The same places appear again at another time (“{}”). Which of them count?", hours.name))
}

fn positions(columns: &[&Column]) -> Vec<usize> {
    columns.iter().map(|column| column.at).collect()
}

fn is(column: &Column, headers: &[Header]) -> bool {
    column.header.is_some_and(|header| headers.contains(&header))
}

/// Contests have the same voters if the lowest turnout is at least this share of the highest.
const SIMILAR_TURNOUT: Ratio = percent(70);

/// In up to this many places, turnouts may be similar by chance.
const FEW_PLACES: usize = 3;

/// Whether most places have a similar turnout in each of their contests. `sums` yields (place, total votes) for each
/// contest of each place.
fn similar_turnout(places: usize, sums: impl Iterator<Item = (u32, u64)>) -> bool {
    // For each place: the lowest turnout, the highest, and the number of contests.
    let mut turnouts = vec![(u64::MAX, 0_u64, 0_u32); places];
    for (place, sum) in sums {
        let (least, most, times) = &mut turnouts[place as usize];
        (*least, *most, *times) = (sum.min(*least), sum.max(*most), *times + 1);
    }
    turnouts.retain(|(.., times)| *times > 1);
    let alike = turnouts.iter().filter(|(least, most, _)| ratio(least, most) >= SIMILAR_TURNOUT).count();
    turnouts.len() > FEW_PLACES && ratio(alike, turnouts.len()) > BULK
}
