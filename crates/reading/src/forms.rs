//! How a table may be read. Each form is a function from columns to readings that knows no other; the invariants judge them all alike.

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
pub(crate) use self::evidence::bounds;
pub use self::long::{Choice, figure_a_row};
pub(crate) use self::several::counts_all;
pub use self::wide::place_a_row;

use saylau_tally::message::{Message, say};

use crate::column::{Column, Figure, Kind};
use crate::facts::{Facts, Name};
use crate::grid::{Aside, Class};
use crate::invariants::{Judged, judge};
use crate::table::Table;
use crate::tolerance::{BULK, ratio};
use crate::words::{self, Header, Word};

/// How well a reading is proven.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Proof {
    /// By the shape of the table alone.
    Shape,
    /// By whole headers.
    Headers,
    /// By sums in all rows.
    Sums,
}

/// What makes figures votes. Tables of people, houses or seats have the same shape.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Votes {
    /// Their header says so.
    Header,
    /// They make stated sums of ballots.
    Sum,
    /// An account of ballots stands beside them.
    Account,
    /// They are of polling stations, where little else is counted.
    Stations,
    /// They are of parties, or somebody wins by them, or a title says it.
    Election,
    /// Every row is a ballot.
    Ballots,
    /// Every row is a ballot that ranks those who stand.
    Ranks,
    /// Nothing: it has to be asked.
    Unknown,
}

/// Which columns mean what, by their positions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Roles {
    /// Those that name the choice; where a row is a place, those that are choices.
    pub choices: Vec<usize>,
    /// Those that hold its votes; none where the choices are columns or rows are ballots.
    pub votes: Vec<usize>,
    /// Those that name the place.
    pub places: Vec<usize>,
    /// Those that name the contest.
    pub contests: Vec<usize>,
    /// Those that name a region by which some contests are told apart, and others aren't.
    pub regions: Vec<usize>,
}

/// A reading that was proposed, under the invariants.
pub struct Proposal<'t> {
    /// How well it is proven.
    pub proof: Proof,
    /// What makes its figures votes.
    pub votes: Votes,
    /// The reading in a sentence.
    pub says: Message,
    /// Which columns mean what.
    pub roles: Roles,
    /// Its figures.
    pub judged: Judged<'t>,
    /// The cells without a figure.
    pub missing: Missing,
    /// Why it has to be asked about.
    pub why: Option<Message>,
}

impl<'t> Proposal<'t> {
    fn new(proof: Proof, votes: Votes, says: Message, roles: Roles, gathered: Gathered<'t>) -> Self {
        let Gathered { facts, aside, missing } = gathered;
        let mut judged = judge(facts);
        judged.classes.extend(aside);
        Self { proof, votes, says, roles, judged, missing, why: None }
    }
}

/// Cells that hold nothing where votes are expected: how many, and the row and column of the first.
pub type Missing = (usize, Option<(u32, usize)>);

/// Figures on their way into a reading.
struct Gathered<'t> {
    facts: Facts<'t>,
    aside: Vec<(u32, Class)>,
    missing: Missing,
}

/// The rows that a doubtful cell in these columns sets aside, and the cells without a figure. Where no figure is `expected`, none is missing.
fn gaps(table: &Table, columns: &[&Column], expected: impl Fn(usize) -> bool) -> (Vec<(u32, Class)>, Missing) {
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

/// Whether a row is among these, which are in their order.
fn is_among(rows: &[(u32, Class)], row: u32) -> bool {
    rows.binary_search_by_key(&row, |(row, _)| *row).is_ok()
}

/// Whether a district is a place: the same choices stand in all of them. Where it has choices of its own it's a contest.
fn is_alike(column: &Column, votes: &mut dyn Iterator<Item = (usize, u32, u64)>) -> bool {
    Word::District.heads(&column.name)
        && column.distinct > 2
        && have_tenths(&standing(column, votes), column.distinct / 2 + 1, 9)
}

/// The same where people are voted for, who stand in one constituency alone: where nearly all stand in several, these are parts of one.
fn is_alike_for_people(column: &Column, offices: bool, votes: &mut dyn Iterator<Item = (usize, u32, u64)>) -> bool {
    if !words::is_constituency(&column.name) || column.distinct < 2 {
        return false;
    }
    let standing = standing(column, votes);
    // A mayor stands in all districts, beside councillors who stand in one.
    have_tenths(&standing, 2, 9)
        || (offices && column.distinct > 2 && have_tenths(&standing, column.distinct / 2 + 1, 5))
}

/// Whether a row states the sum of all constituencies: then they decide together.
fn has_whole(column: &Column) -> bool {
    column.kind == Kind::Text
        && words::is_constituency(&column.name)
        && column.texts.iter().any(|text| words::account(text) == Some(words::Account::Total))
}

/// For each choice, in how many districts it has votes, and how many.
fn standing(column: &Column, votes: &mut dyn Iterator<Item = (usize, u32, u64)>) -> Vec<(usize, u128)> {
    let mut stands: rustc_hash::FxHashMap<u32, (rustc_hash::FxHashSet<u32>, u128)> = rustc_hash::FxHashMap::default();
    for (row, choice, figure) in votes.filter(|(.., figure)| *figure > 0) {
        let (districts, size) = stands.entry(choice).or_default();
        districts.insert(column.name_code(row));
        *size += u128::from(figure);
    }
    stands.into_values().map(|(districts, size)| (districts.len(), size)).collect()
}

/// Whether those who stand in so many `districts` have more than so many `tenths` of the votes.
fn have_tenths(standing: &[(usize, u128)], districts: usize, tenths: u128) -> bool {
    let votes = |least: usize| standing.iter().filter(|(at, _)| *at >= least).map(|(_, size)| size).sum::<u128>();
    10 * votes(districts) > tenths * votes(0)
}

/// What a contest is called by these columns in a row. Numbers of voters may stand among offices, but a constituency may have any name.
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

/// Why rows that tell the hours apart have to be asked about.
fn versions(contests: &[&Column]) -> Option<Message> {
    let hours = contests.iter().find(|column| column.hours())?;
    Some(say!("The same places appear again at another time (“{}”). Which of them count?", hours.name))
}

fn positions(columns: &[&Column]) -> Vec<usize> {
    columns.iter().map(|column| column.at).collect()
}

fn is(column: &Column, headers: &[Header]) -> bool {
    column.header.is_some_and(|header| headers.contains(&header))
}

/// Whether about as many people vote in each contest of a place, in most places. Each sum of votes comes with its place.
fn as_many_vote_again(places: usize, sums: impl Iterator<Item = (u32, u64)>) -> bool {
    // The fewest votes, the most, and in how many contests.
    let mut turnouts = vec![(u64::MAX, 0_u64, 0_u32); places];
    for (place, sum) in sums {
        let (least, most, times) = &mut turnouts[place as usize];
        (*least, *most, *times) = (sum.min(*least), sum.max(*most), *times + 1);
    }
    turnouts.retain(|(.., times)| *times > 1);
    let alike = turnouts.iter().filter(|(least, most, _)| 10 * u128::from(*least) >= 7 * u128::from(*most)).count();
    turnouts.len() > 3 && ratio(alike, turnouts.len()) > BULK
}
