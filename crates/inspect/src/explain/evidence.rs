//! Explains how well a reading is supported. Arithmetic can confirm which figures are the votes. Which rows form one
//! contest is a matter of law, and remains an assumption until the user states it.

use std::collections::BTreeSet;

use rustc_hash::{FxHashMap, FxHashSet};
use saylau_checks::totals::percentages::missing_votes;
use saylau_checks::totals::sums::excessive_total;
use saylau_draft::ask::Argument;
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::wording::{column_names, first_few};
use saylau_draft::words::{joined, sanitized};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::columns::{column_word, role_of};
use saylau_ingest::Loaded;
use saylau_reading::column::{Column, Groups};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::Role;
use saylau_tally::count::{Account, Count};
use saylau_tally::message::{Message, say};

/// The votes count as confirmed if they add up at this percentage of the stations. The others are reported.
const MIN_CONFIRMED_PERCENT: usize = 98;
/// A choice stands "nearly everywhere" if it has votes in this percentage of the places.
const EVERYWHERE_PERCENT: usize = 80;
/// Places seem to share one contest if the choices that stand nearly everywhere hold this percentage of the votes.
const MIN_SHARED_VOTES_PERCENT: u128 = 75;

/// A sentence that says whether the file's own ballot counts, totals or percentages confirm the votes. `None` if it has none.
pub(crate) fn describe_evidence(taken: &TableReading, counted: Option<&Loaded>) -> Option<Message> {
    let stations = || counted.into_iter().flat_map(|loaded| &loaded.counts).flat_map(|count| &count.stations);
    let (all, confirmed) = (stations().count(), stations().filter(|station| adds_up(&station.count)).count());
    let has_total = |contest: &saylau_reading::Contest| {
        contest.accounts.iter().any(|(account, _)| *account == words::Account::Total)
    };
    let misfit = taken.reading.misfit.is_some() || taken.contests().any(|contest| contest.misfit().is_some());
    Some(if all > 0 && 100 * confirmed >= MIN_CONFIRMED_PERCENT * all {
        say!("The votes add up to the ballots in {confirmed} of {all} {all|place|places}.")
    } else if misfit || excessive_total(taken).is_some() {
        say!("A total in the file is not the sum of its rows.")
    } else if !taken.table_roles().totals.is_empty() || taken.contests().all(has_total) {
        say!("The votes add up to the totals in the file.")
    } else if let Some(shares) = taken.reading.percentages(taken.table).filter(|_| missing_votes(taken).is_none()) {
        sanitized(&say!("The votes agree with the percentages in “{}”.", shares.name))
    } else if confirmed > 0 {
        say!("The votes add up to the ballots in only {confirmed} of {all} places.")
    } else {
        return None;
    })
}

fn adds_up(count: &Count) -> bool {
    let rest = || count.account(Account::InBoxes)?.checked_sub(count.account(Account::Invalid).unwrap_or(0));
    count.votes_cast().ok().is_some_and(|votes| count.account(Account::Valid).or_else(rest) == Some(votes))
}

/// How the rows of a table are grouped into contests.
struct ContestGrouping<'t> {
    count: usize,
    /// `apart` are the columns that separate the contests; `over` are the place columns summed within each contest,
    /// largest places first.
    apart: Vec<&'t Column>,
    over: Vec<&'t Column>,
    /// Whether the user or the law fixes this grouping, so that it is not an assumption.
    is_said: bool,
}

impl<'t> ContestGrouping<'t> {
    fn new(taken: &TableReading<'t>, choices: &DraftChoices) -> Self {
        let (table, roles) = (taken.table, &taken.reading.roles);
        let apart = table.at(&[&roles.regions[..], &roles.contests].concat());
        let by_contest = Groups::by(&apart, table.rows());
        let totals = taken.table_roles().totals;
        // A row of totals does not count as another place.
        let differs = |column: &&Column| {
            let mut first = vec![None; by_contest.count()];
            let mut rows = (0..table.rows()).filter(|row| totals.binary_search(&table.lines[*row]).is_err());
            rows.any(|row| {
                *first[by_contest.of[row] as usize].get_or_insert(column.name_code(row)) != column.name_code(row)
            })
        };
        let mut over: Vec<&Column> = table.at(&roles.places).into_iter().filter(differs).collect();
        over.sort_by_key(|column| (column.header != Some(Header::Contest), column.distinct));
        // Name only the largest and the smallest places, and drop a code column that duplicates a name column.
        over.dedup_by(|next, one| {
            one.distinct == next.distinct && Groups::by(&[one], table.rows()).determines(next, Tolerance::Exactly)
        });
        if let [largest, _, .., smallest] = over[..] {
            over = vec![largest, smallest];
        }
        let given = &taken.open.given;
        let is_said = choices.kind != DraftKind::Custom
            || given.iter().any(|given| matches!(given.role, Role::Contest | Role::Constituency))
            || (!given.is_empty() && apart.iter().chain(&over).all(|column| role_of(given, column.at).is_some()));
        Self { count: taken.contests().count(), apart, over, is_said }
    }

    /// The `--column` option that would give a separate result for each of the largest places. `None` if those are
    /// polling stations that share their choices.
    fn split_option(&self, taken: &TableReading) -> Option<Argument> {
        if Word::Poll.heads(&self.over.first()?.name) && uneven_choices_warning(taken, &self.over).is_none() {
            return None;
        }
        let columns = self.apart.iter().chain([self.over.first()?]).map(|column| column_word(taken.open, column.at));
        Some(Argument::column("contest", columns.collect::<Vec<_>>().join(",")))
    }
}

fn column_labels(columns: &[&Column]) -> Message {
    column_names(columns.iter().map(|column| (column.at + 1, column.name.as_str())))
}

/// The distinct place names in a column, excluding rows of totals.
fn place_names<'t>(taken: &TableReading, column: &'t Column) -> Vec<&'t str> {
    let mut seen = vec![false; column.texts.len()];
    seen[0] = true;
    let rows = taken.reading.facts.list.iter().map(|fact| fact.row as usize);
    rows.filter(|row| !std::mem::replace(&mut seen[column.name_code(*row) as usize], true))
        .map(|row| column.name_of(row))
        .collect()
}

/// The lines that explain how the rows are grouped into contests, and which options would change that.
pub(crate) fn describe_grouping(taken: &TableReading, choices: &DraftChoices) -> Vec<Message> {
    let contests = ContestGrouping::new(taken, choices);
    let ContestGrouping { count, apart, over, is_said } = &contests;
    if *count == 1 && over.is_empty() {
        return Vec::new();
    }
    let over_one = |column: &&Column| {
        // The beginning of a long table does not tell how many places there are.
        if !taken.open.is_whole() {
            return column_labels(&[column]);
        }
        let places = place_names(taken, column);
        say!("{} ({})", column_labels(&[column]), first_few(&places))
    };
    let how_many = match (count, apart.is_empty()) {
        (1, _) => say!("one result"),
        (_, true) => say!("{count} {count|result|results} side by side"),
        _ => say!("{count} {count|result|results}, one for each {}", column_labels(apart)),
    };
    let by_law = choices.in_constituencies()
        && *count == 1
        && over.first().is_some_and(|first| first.header == Some(Header::Contest));
    let (how_many, over) =
        if by_law { (say!("a result for each {}", over_one(&over[0])), &over[1..]) } else { (how_many, &over[..]) };
    let added = (!over.is_empty()).then(|| say!("added up over {}", joined(over.iter().map(over_one), ", ")));
    let what = joined([how_many].into_iter().chain(added), ", ");
    if *is_said {
        return vec![sanitized(&say!("This gives {what}."))];
    }
    let mut lines = vec![say!("Assumed: {what}.")];
    lines.extend(uneven_choices_warning(taken, over).map(|warning| say!("  {warning}")));
    lines.extend(
        contests.split_option(taken).map(|option| say!("  A result for each {}: {option}", column_labels(&over[..1]))),
    );
    let papers: BTreeSet<Vec<u32>> =
        taken.contests().map(|one| one.options.iter().map(|(choice, ..)| *choice).collect()).collect();
    if *count > 1 && !apart.is_empty() && papers.len() == 1 {
        let columns: Vec<String> = apart.iter().map(|column| column_word(taken.open, column.at)).collect();
        lines.push(say!(
            "  All have the same choices. One result for all: {}",
            Argument::column("place", columns.join(","))
        ));
    }
    lines.iter().map(sanitized).collect()
}

/// A warning if the places summed `over` may be separate contests: the choices with votes in nearly every place hold
/// too small a share of all votes.
fn uneven_choices_warning(taken: &TableReading, over: &[&Column]) -> Option<Message> {
    let column = over.first()?;
    let mut places: FxHashMap<u32, FxHashSet<u32>> = FxHashMap::default();
    let mut stands: FxHashMap<(u32, u32), FxHashSet<u32>> = FxHashMap::default();
    for fact in taken.reading.facts.list.iter().filter(|fact| fact.figure > 0) {
        let place = column.name_code(fact.row as usize);
        if stands.entry((fact.contest, fact.choice)).or_default().insert(place) {
            places.entry(fact.contest).or_default().insert(place);
        }
    }
    let (mut everywhere, mut choices, mut held, mut all) = (0_usize, 0_usize, 0_u128, 0_u128);
    for contest in taken.contests() {
        let places = places.get(&contest.number).map_or(0, FxHashSet::len);
        for (choice, _, votes) in &contest.options {
            let stands =
                100 * stands.get(&(contest.number, *choice)).map_or(0, FxHashSet::len) >= EVERYWHERE_PERCENT * places;
            (everywhere, choices) = (everywhere + usize::from(stands), choices + 1);
            (held, all) = (held + if stands { u128::from(*votes) } else { 0 }, all + u128::from(*votes));
        }
    }
    (100 * held < MIN_SHARED_VOTES_PERCENT * all).then(|| {
        say!(
            "Only {everywhere} of the {choices} choices {everywhere|has|have} votes in nearly every {}.",
            column_labels(&[column])
        )
    })
}

/// The caveat shown with the outcome if the grouping into contests was only assumed. The report recognises such a
/// caveat by its first words.
pub(crate) fn assumed_contests(taken: &TableReading, choices: &DraftChoices) -> Option<Message> {
    let contests = ContestGrouping::new(taken, choices);
    let ContestGrouping { count, apart, over, is_said } = &contests;
    let said = match (over.first(), contests.split_option(taken)) {
        _ if *is_said => return None,
        (Some(first), Some(option)) if *count == 1 => {
            say!(
                "this outcome holds if the {} places in {} vote together; for a result in each, add {option}",
                place_names(taken, first).len(),
                column_labels(&[first])
            )
        }
        (Some(first), Some(option)) => {
            say!(
                "these outcomes hold if votes are added up over {}; for a result in each place, add {option}",
                column_labels(&[first])
            )
        }
        _ if *count > 1 && !apart.is_empty() => {
            say!("these outcomes hold if {} names {count} separate votes", column_labels(apart))
        }
        _ => return None,
    };
    Some(sanitized(&said))
}
