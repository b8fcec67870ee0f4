//! Which figures beside the votes are the lines of a protocol.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::headers::{self, Says};
use saylau_reading::column::{Column, Columns, Figure, Groups, Kind};
use saylau_reading::hints::Is;
use saylau_reading::tolerance::Tolerance;
use saylau_reading::{Reading, Table, words};
use saylau_tally::count::{Account, Count};
use saylau_tally::message::{Message, say};
use saylau_tally::relations::contradictions;

use crate::given::{Given, role_of};

/// The columns of each account, 0 for the first. Several are added up.
pub(crate) type Accounts = BTreeMap<Account, Vec<usize>>;

/// Sums are tried on so many rows.
const ROWS: usize = 2000;

/// Among more unexplained columns, two would make a sum by chance.
const PAIRED: usize = 20;

/// A station has fewer voters, and fewer ballots, than so many for each of its votes.
const VOTERS_A_VOTE: u128 = 5;
const BALLOTS_A_VOTE: u128 = 2;

/// The accounts of a table: those that a person names, those that headers name, and those that make a sum with the votes.
pub(crate) fn of(table: &Table, reading: &Reading, given: &[Given]) -> Accounts {
    let roles = &reading.roles;
    let mut told = Accounts::new();
    for given in given {
        told.extend(given.role.account().map(|account| (account, given.columns.clone())));
    }
    let used = [&roles.choices, &roles.votes, &roles.places, &roles.contests];
    let away = stayed_away(table, reading);
    let is_free = |column: &&Column| {
        column.kind == Kind::Figure
            && Some(column.at) != away
            && !table.told.columns.contains(&(column.at, Is::Account(words::Account::Other)))
            && role_of(given, column.at).is_none()
            && used.iter().all(|used| !used.contains(&column.at))
    };
    let free: Vec<&Column> = table.columns.iter().filter(is_free).collect();
    let side_by_side =
        roles.contests.is_empty() && reading.contests.iter().filter(|one| !one.options.is_empty()).count() > 1;
    if reading.facts.ballots || side_by_side {
        return told;
    }
    let mut accounts =
        if roles.votes.is_empty() { by_headers(table, reading, &free) } else { in_every_row(table, reading, &free) };
    accounts.extend(told.clone());
    if roles.votes.is_empty() {
        Sums { table, votes: &roles.choices }.explain(&mut accounts, &free);
    }
    let sum = |account| accounts.get(&account).map(|columns| table.at(columns).whole());
    let parts = [Account::Blank, Account::Overvoted].into_iter().filter_map(|part| accounts.get(&part)).flatten();
    let parts: Vec<usize> = parts.copied().collect();
    if let Some(invalid) = accounts.get(&Account::Invalid).filter(|_| !told.contains_key(&Account::Invalid)) {
        let (invalid, of_parts) = (table.at(invalid), table.at(&parts));
        let more = (0..table.rows()).filter(|row| of_parts.sum_in(*row) > invalid.sum_in(*row)).count();
        let valid = sum(Account::Valid).unwrap_or_else(|| table.at(&roles.choices).whole());
        let rest = sum(Account::InBoxes).and_then(|ballots| ballots.checked_sub(valid));
        // In France ballots without a mark are counted beside the other invalid ones, and in a protocol among them.
        let exceed = of_parts.whole() > invalid.whole() || (more > 1 && 100 * more > table.rows());
        if rest != Some(invalid.whole()) && (exceed || rest == Some(invalid.whole() + of_parts.whole())) {
            accounts.entry(Account::Invalid).or_default().extend(parts);
        }
    }
    accounts
}

/// The accounts that headers name, where each row is a protocol.
fn by_headers(table: &Table, reading: &Reading, free: &[&Column]) -> Accounts {
    let says = |column: &Column| headers::read(&column.name).or_else(|| headers::read(&column.above));
    let account = |column: &Column| match (line_of(&column.name, column.account), says(column)) {
        (None, Some(Says::Account(account) | Says::Part(account))) => Some(account),
        (named, _) => named,
    };
    let mut called: BTreeMap<Account, Vec<&Column>> = BTreeMap::new();
    for (account, column) in free.iter().filter_map(|column| Some((account(column)?, *column))) {
        called.entry(account).or_default().push(column);
    }
    let is_part = |column: &&Column| matches!(says(column), Some(Says::Part(_)));
    // The ballots issued outside and those in mobile boxes have lines of their own, and are parts as well.
    for (whole, part) in [(Account::Issued, Account::IssuedOutside), (Account::InBoxes, Account::InMobileBoxes)] {
        let more = called.get(&part).cloned().unwrap_or_default();
        if let Some(parts) = called.get_mut(&whole).filter(|parts| parts.iter().all(is_part)) {
            parts.extend(more);
            parts.sort_by_key(|column| column.at);
        }
    }
    // Several headers may speak of one account. The figures show whether one of them is the whole.
    let votes = table.at(&reading.roles.choices).whole();
    let whole = |account: Account, columns: &[&Column]| {
        let all = columns.whole();
        let is_whole = |column: &&&Column| match account {
            Account::OnList | Account::InBoxes | Account::Valid => 50 * column.whole() >= 49 * votes,
            Account::Invalid | Account::Blank | Account::Overvoted => 2 * column.whole() == all,
            _ => {
                !is_part(column)
                    && !columns.iter().any(|other| other.at < column.at && !is_part(other))
                    && !columns.iter().any(is_part)
                    || 2 * column.whole() == all
            }
        };
        let wholes = columns.iter().filter(is_whole);
        let whole = match account {
            Account::OnList => wholes.max_by_key(|column| column.whole()),
            // Few ballots may lie in a second box, or in a second pile.
            Account::InBoxes | Account::Valid if 2 * all < 3 * votes => None,
            Account::InBoxes => wholes.min_by_key(|column| (column.whole() <= votes, column.whole())),
            _ => wholes.min_by_key(|column| column.whole().abs_diff(votes)),
        };
        whole.map_or_else(|| columns.iter().map(|column| column.at).collect(), |column| vec![column.at])
    };
    called.into_iter().map(|(account, columns)| (account, whole(account, &columns))).collect()
}

/// The sums in a table with a protocol in each row.
struct Sums<'t> {
    table: &'t Table,
    /// The columns of the choices.
    votes: &'t [usize],
}

impl Sums<'_> {
    /// Whether some columns make another one in nine rows of ten.
    fn make(&self, parts: &[&[usize]], whole: &[usize]) -> bool {
        let (parts, whole, rows) = (self.table.at(&parts.concat()), self.table.at(whole), self.table.rows().min(ROWS));
        let mut others = (0..rows).filter(|row| parts.sum_in(*row) != whole.sum_in(*row));
        whole.whole() > 0 && others.nth(rows / 10).is_none()
    }

    /// Adds the accounts that no header names, and a sum with the votes does.
    fn explain(&self, accounts: &mut Accounts, free: &[&Column]) {
        let named: BTreeSet<usize> = accounts.values().flatten().copied().collect();
        let mut free: Vec<usize> = free.iter().map(|column| column.at).filter(|at| !named.contains(at)).collect();
        let mut find = |accounts: &mut Accounts, account: Account, fits: &dyn Fn(usize, &[usize]) -> bool| {
            if !accounts.contains_key(&account)
                && let Some(at) = free.iter().position(|column| fits(*column, &free))
            {
                accounts.insert(account, vec![free.remove(at)]);
            }
        };
        find(accounts, Account::Valid, &|column, _| self.make(&[self.votes], &[column]));
        let (ballots, has_valid) = (accounts.get(&Account::InBoxes).cloned(), accounts.contains_key(&Account::Valid));
        find(accounts, Account::Invalid, &|column, free| {
            // A column of zeros is part of any sum.
            let is_filled = 2
                * (0..self.table.rows()).filter(|row| self.table.columns[column].number(*row) > 0).count()
                > self.table.rows();
            let makes = |whole: &[usize]| is_filled && self.make(&[self.votes, &[column]], whole);
            let any = || has_valid && free.len() <= PAIRED && free.iter().any(|whole| makes(&[*whole]));
            ballots.as_deref().map_or_else(any, makes)
        });
        if let Some(invalid) = accounts.get(&Account::Invalid).cloned() {
            let blank = accounts.get(&Account::Blank).cloned().unwrap_or_default();
            find(accounts, Account::InBoxes, &|column, _| {
                self.make(&[self.votes, &invalid], &[column]) || self.make(&[self.votes, &invalid, &blank], &[column])
            });
        }
        self.early_ballots(accounts);
    }

    /// Where the ballots in mobile boxes are those issued outside and others, such as those of voters who voted early, all of these were issued outside.
    fn early_ballots(&self, accounts: &mut Accounts) {
        let [Some(mobile), Some(outside), Some(issued)] =
            [Account::InMobileBoxes, Account::IssuedOutside, Account::Issued].map(|account| accounts.get(&account))
        else {
            return;
        };
        let is_early = |part: &&usize| !outside.contains(part) && self.make(&[outside, &[**part]], mobile);
        if let Some(&early) = issued.iter().find(is_early).filter(|_| !self.make(&[outside], mobile)) {
            accounts.entry(Account::IssuedOutside).or_default().insert(0, early);
        }
    }
}

/// The column of abstentions, if they make the voters together with all ballots: then they are no blank ballots, but those who did not vote. In a
/// chamber everybody may be present.
fn stayed_away(table: &Table, reading: &Reading) -> Option<usize> {
    let away = table.counting(words::Account::Electors).find(|column| words::is_away(&column.name))?;
    let electors =
        table.counting(words::Account::Electors).map(Column::whole).max().filter(|electors| *electors > 1000)?;
    let cast = || {
        table.at(&reading.roles.choices).whole()
            + table.counting(words::Account::Invalid).map(Column::whole).sum::<u128>()
    };
    let ballots = table.counting(words::Account::Ballots).map(Column::whole).max().unwrap_or_else(cast);
    (50 * electors.abs_diff(away.whole() + ballots) < electors).then_some(away.at)
}

/// The accounts that are the same beside all choices of a place.
fn in_every_row(table: &Table, reading: &Reading, free: &[&Column]) -> Accounts {
    let roles = &reading.roles;
    let named: Vec<&Column> = roles.places.iter().chain(&roles.contests).map(|at| &table.columns[*at]).collect();
    let places = LazyCell::new(|| Groups::by(&named, table.rows()));
    let accounts = free.iter().rev().filter_map(|column| Some((line_of(&column.name, column.account)?, column)));
    // The voters of a region may stand beside each of its stations.
    let of_more = |column: &Column| {
        let once_each =
            |groups: &Groups| groups.first.iter().map(|row| u128::from(column.number(*row as usize))).sum::<u128>();
        let votes =
            reading.contests.iter().flat_map(|contest| &contest.options).map(|(.., votes)| u128::from(*votes)).sum();
        // Stations may also have the same figure by chance: then it is too small for their region, and of the size of their own votes.
        let most = if column.account == Some(words::Account::Electors) { VOTERS_A_VOTE } else { BALLOTS_A_VOTE };
        let is_own = |areas: &Groups| once_each(areas) < votes && once_each(&places) < most * votes;
        let areas = named.iter().map(|one| Groups::by(&[one], table.rows()));
        areas.chain([Groups::one(table.rows())]).any(|areas| {
            areas.count() < places.count() && areas.determines(column, Tolerance::Exactly) && !is_own(&areas)
        })
    };
    accounts
        .filter(|(_, column)| {
            places.determines(column, Tolerance::ButForSlips)
                && (column.account == Some(words::Account::Invalid) || !of_more(column))
        })
        .map(|(account, column)| (account, vec![column.at]))
        .collect()
}

/// The names among the choices that are lines of a protocol.
pub(crate) fn among_choices(reading: &Reading) -> BTreeMap<String, Account> {
    let voted_for: BTreeSet<u32> =
        reading.contests.iter().flat_map(|contest| &contest.options).map(|(choice, ..)| *choice).collect();
    let others = (0..)
        .zip(&reading.facts.choices)
        .filter(|(choice, name)| !voted_for.contains(choice) && name.account < Some(words::Account::Total));
    let mut lines: BTreeMap<_, _> =
        others.filter_map(|(_, name)| Some((name.text.clone(), line_of(&name.text, name.account)?))).collect();
    // A total that does not fit has to stop a certification.
    if lines.values().all(|line| *line == Account::OnList)
        && reading.contests.iter().any(|contest| contest.misfit().is_some())
    {
        let totals = reading.facts.choices.iter().filter(|name| name.account == Some(words::Account::Total));
        lines.extend(totals.map(|name| (name.text.clone(), Account::Valid)));
    }
    // Publishers count blank ballots beside the invalid ones, and a protocol among them.
    if lines.iter().any(|(name, line)| *line == Account::Invalid && name != line.name()) {
        lines
            .values_mut()
            .filter(|line| matches!(line, Account::Blank | Account::Overvoted))
            .for_each(|line| *line = Account::Invalid);
    }
    lines
}

/// The line of a protocol that a text means, which is known to stand for nobody.
fn line_of(text: &str, known: Option<words::Account>) -> Option<Account> {
    match (known?, headers::read(text)) {
        // `Total votes rejected` only begins as the ballots cast do.
        (words::Account::Invalid, Some(Says::Account(Account::InBoxes))) => Some(Account::Invalid),
        (_, Some(Says::Account(account) | Says::Part(account))) => Some(account),
        (words::Account::Electors, _) => Some(Account::OnList),
        (words::Account::Ballots, _) => Some(Account::InBoxes),
        (words::Account::Invalid, _) => Some(Account::Invalid),
        (words::Account::Valid, _) => Some(Account::Valid),
        _ => None,
    }
}

/// What some columns make together in a row; nothing where one has no number there, for a part is not the whole.
pub(crate) fn figure(table: &Table, columns: &[usize], row: usize) -> Option<u64> {
    columns.iter().try_fold(0_u64, |sum, at| match table.columns[*at].figure(row) {
        Figure::Whole(number) => Some(sum.saturating_add(number)),
        Figure::Nothing | Figure::Odd => None,
    })
}

/// The accounts that count something else than they seem to: they contradict the votes in nearly all of several stations, which one wrong figure never
/// does. Each count comes with the votes that a voter has. As few as possible are named, so that the others still check the votes.
pub(crate) fn mistaken(stations: &[(&Count, u64)]) -> Vec<Account> {
    let contradicted = |without: &[Account]| {
        let contradicts = |(count, votes_each): &&(&Count, u64)| {
            !contradictions(&self::without(count, without), *votes_each).is_ok_and(|found| found.is_empty())
        };
        stations.iter().step_by(1 + stations.len() / ROWS).filter(contradicts).count()
    };
    let tried = stations.len().div_ceil(1 + stations.len() / ROWS);
    let mut left: Vec<Account> = Account::ALL.into();
    left.retain(|account| stations.iter().any(|(count, _)| count.account(*account).is_some()));
    let mut mistaken = Vec::new();
    while tried > 3 && 10 * contradicted(&mistaken) > 9 * tried && !left.is_empty() {
        let fewest = (0..left.len()).min_by_key(|at| contradicted(&[&mistaken[..], &[left[*at]]].concat()));
        mistaken.push(left.remove(fewest.unwrap_or(0)));
    }
    mistaken
}

/// The count of a station without some accounts.
pub(crate) fn without(count: &Count, accounts: &[Account]) -> Count {
    let kept = Account::ALL.into_iter().filter(|account| !accounts.contains(account));
    Count::of_station(count.votes.clone(), kept.filter_map(|account| Some((account, count.account(account)?))))
}

/// What is said where accounts are left out.
pub(crate) fn unchecked(accounts: &[Account]) -> Message {
    let names = crate::shown::joined(accounts.iter().map(|account| crate::shown::account(*account)), ", ");
    say!("these figures contradict the votes nearly everywhere, so the votes are not checked against them: {names}")
}
