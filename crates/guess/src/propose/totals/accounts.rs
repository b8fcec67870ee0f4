//! Finds the columns that hold *accounts*: the figures of a station's protocol other than votes, such as registered
//! voters, ballots cast and invalid ballots.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::words::choices::account_named_by;
use saylau_draft::words::{has, header_role, is_all, joined, wording};
use saylau_reading::column::{Column, Columns, Figure, Groups, Kind};
use saylau_reading::hints::Is;
use saylau_reading::tolerance::Tolerance;
use saylau_reading::{Reading, Table, words};
use saylau_statement::{Role, Vote};
use saylau_tally::count::{Account, Count};
use saylau_tally::message::{Message, say};
use saylau_tally::relations::{contradictions, invalid_with_parts};

use super::boxes::{self, MAX_PARTS_PERCENT, MIN_TOTAL_PERCENT};
use crate::state::OpenTable;
use crate::state::columns::role_of;

/// The zero-based column indices of each account. An account with several columns is their sum.
pub(crate) type Accounts = BTreeMap<Account, Vec<usize>>;

/// The sample size, in rows, on which sums are tested.
const SAMPLE_ROWS: usize = 2000;

/// The most unexplained columns among which pairs are tried. With more, some pair would add up by chance.
const MAX_PAIRED_COLUMNS: usize = 20;

/// A station has fewer registered voters than this per vote cast. A larger figure may be its whole region's.
const MAX_VOTERS_PER_VOTE: u128 = 5;
/// A station has fewer ballots than this per vote cast. A larger figure may be its whole region's.
const MAX_BALLOTS_PER_VOTE: u128 = 2;
/// Blank and overvoted ballots may exceed the invalid ones in this percentage of rows by mistake. In more rows, they
/// are counted separately from them.
const MAX_MISTYPED_PERCENT: usize = 1;
/// A sum still holds if one row in this many violates it.
const ROWS_PER_MISMATCH: usize = 10;
/// An electorate up to this size may be a chamber, where those who abstain are present.
const MAX_CHAMBER_SIZE: u128 = 1000;
/// Non-voters and ballots make up the electorate if their sum differs from it by less than this percentage.
const TURNOUT_TOLERANCE_PERCENT: u128 = 2;
/// The fewest stations that can show a misidentified column, as opposed to wrong figures.
const MIN_STATIONS: usize = 4;
/// If more than this percentage of the stations have contradictions, the column is at fault and not its figures.
const MAX_CONTRADICTED_PERCENT: usize = 90;

/// Whether several contests share the rows of a table, so that a column of ballots may be that of any.
pub(super) fn are_side_by_side(reading: &Reading) -> bool {
    reading.roles.contests.is_empty()
        && reading.contests.iter().filter(|one| !one.options.is_empty()).count() > 1
        && reading.facts.share_rows()
}

/// Finds the account columns of a table: from `--column`, from the headers, and from sums that hold with the votes.
pub(crate) fn find_accounts(OpenTable { table, given, statement, .. }: &OpenTable, reading: &Reading) -> Accounts {
    let roles = &reading.roles;
    let mut told = Accounts::new();
    for given in given {
        told.extend(given.role.account().map(|account| (account, given.columns.clone())));
    }
    let used = [&roles.choices, &roles.votes, &roles.places, &roles.contests];
    let away = non_voters_column(table, reading).or_else(|| absent_column(table));
    let is_free = |column: &&Column| {
        column.kind == Kind::Figure
            && Some(column.at) != away
            && !table.told.columns.contains(&(column.at, Is::Account(words::Account::Other)))
            && role_of(given, column.at).is_none()
            && used.iter().all(|used| !used.contains(&column.at))
    };
    let free: Vec<&Column> = table.columns.iter().filter(is_free).collect();
    if reading.facts.ballots || are_side_by_side(reading) {
        return told;
    }
    let mut accounts = if roles.votes.is_empty() {
        by_headers(table, reading, &free)
    } else {
        repeated_per_place(table, reading, &free)
    };
    let stated = |column: &Column| Some((column.at, statement.as_ref()?.role(column.at)?.account()?));
    // Where no law is applied, votes are still added up beside an account that differs between the rows of a station.
    let is_by_law = statement.as_ref().is_some_and(|statement| statement.vote() != Vote::Open);
    let places = LazyCell::new(|| Groups::by(&table.at(&[&roles.places[..], &roles.contests].concat()), table.rows()));
    let is_used = |(at, _): &(usize, Account)| {
        !roles.votes.contains(at)
            && (is_by_law || roles.votes.is_empty() || places.determines(&table.columns[*at], Tolerance::ButForSlips))
    };
    for (at, account) in table.columns.iter().filter(|column| column.texts.len() > 1).filter_map(stated).filter(is_used)
    {
        accounts.retain(|other, columns| {
            columns.retain(|column| *other == account || *column != at);
            !columns.is_empty()
        });
        // Spoilt ballots may stand in further columns.
        if account != Account::Invalid || !accounts.get(&account).is_some_and(|columns| columns.contains(&at)) {
            accounts.insert(account, vec![at]);
        }
    }
    accounts.extend(told.clone());
    if roles.votes.is_empty() {
        SumFinder { table, votes: &roles.choices }.infer_accounts(&mut accounts, &free);
    }
    leave_out_replaced(table, &roles.choices, &mut accounts, &told);
    let sum = |account| accounts.get(&account).map(|columns| table.at(columns).whole());
    let parts = [Account::Blank, Account::Overvoted].into_iter().filter_map(|part| accounts.get(&part)).flatten();
    let parts: Vec<usize> = parts.copied().collect();
    if let Some(invalid) = accounts.get(&Account::Invalid).filter(|_| !told.contains_key(&Account::Invalid)) {
        let (invalid, of_parts) = (table.at(invalid), table.at(&parts));
        let more = (0..table.rows()).filter(|row| of_parts.sum_in(*row) > invalid.sum_in(*row)).count();
        let valid = sum(Account::Valid).unwrap_or_else(|| table.at(&roles.choices).whole());
        let rest = sum(Account::InBoxes).and_then(|ballots| ballots.checked_sub(valid));
        // French results count blank ballots separately from invalid ones, whereas a protocol includes them.
        let exceed =
            of_parts.whole() > invalid.whole() || (more > 1 && 100 * more > MAX_MISTYPED_PERCENT * table.rows());
        let are_abstentions = of_parts.iter().any(|column| is_all(&column.name, "abstains"));
        // Where a header says that they are included, one station's sum may fit by chance.
        let by_chance = usize::from(
            invalid.iter().any(|column| column.name.eq_ignore_ascii_case(Account::Invalid.name()))
                || of_parts.iter().any(|column| has(&column.name, "of-which")),
        );
        let all = [&table.at(&roles.choices)[..], &invalid, &of_parts].concat();
        let were_issued = accounts.get(&Account::Issued).map(|issued| table.at(issued)).is_some_and(|issued| {
            (0..table.rows()).filter(|row| of_parts.sum_in(*row) > 0).count() > by_chance
                && (0..table.rows()).all(|row| all.sum_in(row) == issued.sum_in(row))
        });
        if rest != Some(invalid.whole())
            && (exceed || are_abstentions || were_issued || rest == Some(invalid.whole() + of_parts.whole()))
        {
            accounts.entry(Account::Invalid).or_default().extend(parts);
        }
    }
    accounts
}

/// Of several columns of invalid ballots, keeps the one that fills the boxes together with the valid ones. The others
/// count ballots that a voter spoiled and gave back.
fn leave_out_replaced(table: &Table, votes: &[usize], accounts: &mut Accounts, told: &Accounts) {
    let (Some(invalid @ [_, _, ..]), Some(boxes)) =
        (accounts.get(&Account::Invalid).map(Vec::as_slice), accounts.get(&Account::InBoxes))
    else {
        return;
    };
    let (valid, boxes) = (table.at(accounts.get(&Account::Valid).map_or(votes, Vec::as_slice)), table.at(boxes));
    let fills = |column: &&Column| {
        (0..table.rows()).all(|row| valid.sum_in(row).checked_add(column.number(row)) == Some(boxes.sum_in(row)))
    };
    let columns = table.at(invalid);
    if let Some(own) = columns.iter().copied().find(fills).filter(|own| own.whole() < columns.whole())
        && !told.contains_key(&Account::Invalid)
    {
        accounts.insert(Account::Invalid, vec![own.at]);
    }
}

/// Finds account columns by their headers, in a table with one row per station.
fn by_headers(table: &Table, reading: &Reading, free: &[&Column]) -> Accounts {
    let says = |column: &Column| header_role(&column.name).or_else(|| header_role(&column.above));
    let account = |column: &Column| match (account_named_by(&column.name, column.account), says(column)) {
        (None, Some(Role::Account(account) | Role::Part(account))) => Some(account),
        (named, _) => named,
    };
    let mut called: BTreeMap<Account, Vec<&Column>> = BTreeMap::new();
    for (account, column) in free.iter().filter_map(|column| Some((account(column)?, *column))) {
        called.entry(account).or_default().push(column);
    }
    let is_part = |column: &&Column| matches!(says(column), Some(Role::Part(_)));
    // Ballots issued outside the station and those in mobile boxes are accounts of their own, and also parts of a
    // larger one.
    for (whole, part) in [(Account::Issued, Account::IssuedOutside), (Account::InBoxes, Account::InMobileBoxes)] {
        let more = called.get(&part).cloned().unwrap_or_default();
        if let Some(parts) = called.get_mut(&whole).filter(|parts| parts.iter().all(is_part)) {
            parts.extend(more);
            parts.sort_by_key(|column| column.at);
        }
    }
    // Several headers may name the same account. The figures show whether one of those columns is the total.
    let votes = table.at(&reading.roles.choices).whole();
    let each = table.told.votes_each.unwrap_or(1).max(1);
    let invalid = called.get(&Account::Invalid).map_or(0, |invalid| invalid.whole());
    let whole = |account: Account, columns: &[&Column]| {
        let all = columns.whole();
        let is_whole = |column: &&&Column| match account {
            Account::OnList | Account::Valid => 100 * column.whole() >= MIN_TOTAL_PERCENT * votes,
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
            Account::InBoxes => {
                let figures: Vec<_> = columns.iter().map(|column| (column.name.as_str(), column.whole())).collect();
                boxes::whole(&figures, votes, each, invalid).map(|at| &columns[at])
            }
            Account::OnList => wholes.max_by_key(|column| column.whole()),
            Account::Valid if 100 * all < MAX_PARTS_PERCENT * votes => None,
            _ => wholes.min_by_key(|column| column.whole().abs_diff(votes)),
        };
        whole.map_or_else(|| columns.iter().map(|column| column.at).collect(), |column| vec![column.at])
    };
    called.into_iter().map(|(account, columns)| (account, whole(account, &columns))).collect()
}

/// Finds accounts by testing column sums, in a table with one row per station.
struct SumFinder<'t> {
    table: &'t Table,
    /// The indices of the columns that hold votes.
    votes: &'t [usize],
}

impl SumFinder<'_> {
    /// Whether the columns `parts` add up to the columns `whole` in at least 90% of the sampled rows.
    fn add_up_to(&self, parts: &[&[usize]], whole: &[usize]) -> bool {
        let (parts, whole, rows) =
            (self.table.at(&parts.concat()), self.table.at(whole), self.table.rows().min(SAMPLE_ROWS));
        let mut others = (0..rows).filter(|row| parts.sum_in(*row) != whole.sum_in(*row));
        whole.whole() > 0 && others.nth(rows / ROWS_PER_MISMATCH).is_none()
    }

    /// Adds to `accounts` the `free` columns that no header identifies but that satisfy a sum with the votes.
    fn infer_accounts(&self, accounts: &mut Accounts, free: &[&Column]) {
        let named: BTreeSet<usize> = accounts.values().flatten().copied().collect();
        let mut free: Vec<usize> = free.iter().map(|column| column.at).filter(|at| !named.contains(at)).collect();
        let mut find = |accounts: &mut Accounts, account: Account, fits: &dyn Fn(usize, &[usize]) -> bool| {
            if !accounts.contains_key(&account)
                && let Some(at) = free.iter().position(|column| fits(*column, &free))
            {
                accounts.insert(account, vec![free.remove(at)]);
            }
        };
        let has_one_vote = self.table.told.votes_each.is_none_or(|votes| votes == 1);
        find(accounts, Account::Valid, &|column, _| has_one_vote && self.add_up_to(&[self.votes], &[column]));
        let (ballots, has_valid) = (accounts.get(&Account::InBoxes).cloned(), accounts.contains_key(&Account::Valid));
        find(accounts, Account::Invalid, &|column, free| {
            // A column of zeros is part of any sum.
            let is_filled = 2
                * (0..self.table.rows()).filter(|row| self.table.columns[column].number(*row) > 0).count()
                > self.table.rows();
            let makes = |whole: &[usize]| is_filled && self.add_up_to(&[self.votes, &[column]], whole);
            let any = || has_valid && free.len() <= MAX_PAIRED_COLUMNS && free.iter().any(|whole| makes(&[*whole]));
            ballots.as_deref().map_or_else(any, makes)
        });
        if let Some(invalid) = accounts.get(&Account::Invalid).cloned() {
            let blank = accounts.get(&Account::Blank).cloned().unwrap_or_default();
            find(accounts, Account::InBoxes, &|column, _| {
                self.add_up_to(&[self.votes, &invalid], &[column])
                    || self.add_up_to(&[self.votes, &invalid, &blank], &[column])
            });
        }
        self.add_early_ballots(accounts);
    }

    /// Counts a further column, such as early votes, as issued outside the station, if it is needed to make the ballots
    /// issued outside add up to those in mobile boxes.
    fn add_early_ballots(&self, accounts: &mut Accounts) {
        let [Some(mobile), Some(outside), Some(issued)] =
            [Account::InMobileBoxes, Account::IssuedOutside, Account::Issued].map(|account| accounts.get(&account))
        else {
            return;
        };
        let is_early = |part: &&usize| !outside.contains(part) && self.add_up_to(&[outside, &[**part]], mobile);
        if let Some(&early) = issued.iter().find(is_early).filter(|_| !self.add_up_to(&[outside], mobile)) {
            accounts.entry(Account::IssuedOutside).or_default().insert(0, early);
        }
    }
}

/// Whether a `column` has the abstentions on one of several questions. Outside a chamber, they may be the non-voters if
/// they make up the electorate with the ballots.
pub(super) fn has_abstentions(table: &Table, column: &Column, question: &saylau_reading::Contest) -> bool {
    let invalid = table
        .counting(words::Account::Invalid)
        .filter(|other| other.at != column.at)
        .map(Column::whole)
        .max()
        .unwrap_or(0);
    let all = column.whole() + invalid + question.options.iter().map(|(.., votes)| u128::from(*votes)).sum::<u128>();
    is_all(&column.name, "abstains") && !is_electorate(table, all)
}

/// Whether so many `people` are about all the voters. Small bodies are exempt, since in a chamber everybody may be present.
fn is_electorate(table: &Table, people: u128) -> bool {
    table.counting(words::Account::Electors).map(Column::whole).max().is_some_and(|electors| {
        electors > MAX_CHAMBER_SIZE && 100 * electors.abs_diff(people) < TURNOUT_TOLERANCE_PERCENT * electors
    })
}

/// Finds a column such as `Did not vote` that is just what the ballots leave of the voters.
fn absent_column(table: &Table) -> Option<usize> {
    let absent = table.columns.iter().find(|column| is_all(&column.name, "absent") && column.whole() > 0)?;
    let sum = |account| table.counting(account).map(Column::whole).max();
    (sum(words::Account::Ballots)? + absent.whole() == sum(words::Account::Electors)?).then_some(absent.at)
}

/// Finds an abstentions column that counts non-voters rather than blank ballots: together with the ballots cast it
/// equals the electorate.
fn non_voters_column(table: &Table, reading: &Reading) -> Option<usize> {
    let away = table.counting(words::Account::Electors).find(|column| words::is_away(&column.name))?;
    let cast = || {
        table.at(&reading.roles.choices).whole()
            + table.counting(words::Account::Invalid).map(Column::whole).sum::<u128>()
    };
    let ballots = table.counting(words::Account::Ballots).map(Column::whole).max().unwrap_or_else(cast);
    is_electorate(table, away.whole() + ballots).then_some(away.at)
}

/// Finds account columns in a table with one row per choice: their value repeats in all rows of a place, or stands
/// only in the first.
fn repeated_per_place(table: &Table, reading: &Reading, free: &[&Column]) -> Accounts {
    let roles = &reading.roles;
    let named: Vec<&Column> = roles.places.iter().chain(&roles.contests).map(|at| &table.columns[*at]).collect();
    let places = LazyCell::new(|| Groups::by(&named, table.rows()));
    let accounts =
        free.iter().rev().filter_map(|column| Some((account_named_by(&column.name, column.account)?, column)));
    // A region's total of voters may be repeated in the rows of each of its stations.
    let of_more = |column: &Column| {
        let once_each =
            |groups: &Groups| groups.first.iter().map(|row| u128::from(column.number(*row as usize))).sum::<u128>();
        let votes = reading.options().map(|(.., votes)| u128::from(*votes)).sum();
        // Stations may also share a figure by chance. Then it is too small for their region and fits their own votes.
        let most =
            if column.account == Some(words::Account::Electors) { MAX_VOTERS_PER_VOTE } else { MAX_BALLOTS_PER_VOTE };
        let is_own = |areas: &Groups| once_each(areas) < votes && once_each(&places) < most * votes;
        let areas = named.iter().map(|one| Groups::by(&[one], table.rows()));
        areas.chain([Groups::one(table.rows())]).any(|areas| {
            areas.count() < places.count() && areas.determines(column, Tolerance::Exactly) && !is_own(&areas)
        })
    };
    let stands_first = |column: &Column| {
        places.count() > 1
            && (0..table.rows())
                .all(|row| (places.first[places.of[row] as usize] as usize == row) == (column.cells[row] > 0))
    };
    accounts
        .filter(|(_, column)| {
            (places.determines(column, Tolerance::ButForSlips) || stands_first(column))
                && (column.account == Some(words::Account::Invalid) || !of_more(column))
        })
        .map(|(account, column)| (account, vec![column.at]))
        .collect()
}

/// Maps the values of the choice column that are really accounts, such as "Invalid ballots", to those accounts.
pub(crate) fn among_choices(reading: &Reading) -> BTreeMap<String, Account> {
    let voted_for: BTreeSet<u32> = reading.options().map(|(choice, ..)| *choice).collect();
    let others = (0..)
        .zip(&reading.facts.choices)
        .filter(|(choice, name)| !voted_for.contains(choice) && name.account < Some(words::Account::Total));
    // `--invalid` holds, whatever the words of a line suggest.
    let account = |text: &str, known| match account_named_by(text, known)? {
        spoilt @ (Account::Blank | Account::Overvoted) => Some(spoilt),
        _ if known == Some(words::Account::Invalid) && words::header_account(text) != known => Some(Account::Invalid),
        other => Some(other),
    };
    let mut lines: BTreeMap<_, _> =
        others.filter_map(|(_, name)| Some((name.text.clone(), account(&name.text, name.account)?))).collect();
    // Treat a total that does not add up as the valid votes, so that it blocks certification.
    if lines.values().all(|line| *line == Account::OnList)
        && reading.contests.iter().any(|contest| contest.misfit().is_some())
    {
        let totals = reading.facts.choices.iter().filter(|name| name.account == Some(words::Account::Total));
        lines.extend(totals.map(|name| (name.text.clone(), Account::Valid)));
    }
    // Publishers count blank ballots separately from invalid ones, whereas a protocol includes them.
    if reading.facts.ballots || lines.iter().any(|(name, line)| *line == Account::Invalid && name != line.name()) {
        lines
            .values_mut()
            .filter(|line| matches!(line, Account::Blank | Account::Overvoted))
            .for_each(|line| *line = Account::Invalid);
    }
    lines
}

/// The sum of `columns` in one row, or `None` if any of the cells is not a number: a partial sum would mislead.
pub fn row_sum(table: &Table, columns: &[usize], row: usize) -> Option<u64> {
    columns.iter().try_fold(0_u64, |sum, at| match table.columns[*at].figure(row) {
        Figure::Whole(number) => Some(sum.saturating_add(number)),
        Figure::Nothing | Figure::Odd => None,
    })
}

/// Finds misidentified accounts: those that contradict the votes in nearly all of several stations, which a single
/// wrong figure never does. Each count is paired with the number of votes per voter. Returns as few accounts as
/// possible, so that the rest still check the votes.
pub(crate) fn misidentified(stations: &[(&Count, u64)]) -> Vec<Account> {
    let contradicted = |without: &[Account]| {
        let contradicts = |(count, votes_each): &&(&Count, u64)| {
            let mut count = self::without_accounts(count, without);
            if let Some(sum) = invalid_with_parts(&count, *votes_each) {
                count.accounts.insert(Account::Invalid, saylau_tally::count::Figure { sum, stations: 1 });
            }
            !contradictions(&count, *votes_each).is_ok_and(|found| found.is_empty())
        };
        stations.iter().step_by(1 + stations.len() / SAMPLE_ROWS).filter(contradicts).count()
    };
    let tried = stations.len().div_ceil(1 + stations.len() / SAMPLE_ROWS);
    let mut left: Vec<Account> = Account::ALL.into();
    left.retain(|account| stations.iter().any(|(count, _)| count.account(*account).is_some()));
    let mut mistaken = Vec::new();
    while tried >= MIN_STATIONS && 100 * contradicted(&mistaken) > MAX_CONTRADICTED_PERCENT * tried && !left.is_empty()
    {
        let fewest = (0..left.len()).min_by_key(|at| contradicted(&[&mistaken[..], &[left[*at]]].concat()));
        mistaken.push(left.remove(fewest.unwrap_or(0)));
    }
    mistaken
}

/// A copy of a station's count with the given accounts removed.
fn without_accounts(count: &Count, accounts: &[Account]) -> Count {
    let kept = Account::ALL.into_iter().filter(|account| !accounts.contains(account));
    Count::of_station(count.votes.clone(), kept.filter_map(|account| Some((account, count.account(account)?))))
}

/// The warning that the votes are not checked against these accounts.
pub(crate) fn unchecked_warning(accounts: &[Account]) -> Message {
    let names = joined(accounts.iter().map(|account| wording::account(*account)), ", ");
    say!("these figures contradict the votes nearly everywhere, so the votes are not checked against them: {names}")
}

/// Whether the votes and the invalid ballots of every row make up its ballots, so that no figure is missing.
pub fn adds_up(table: &Table, reading: &Reading, accounts: &Accounts) -> bool {
    let of = |account| accounts.get(&account).map(|columns| table.at(columns));
    let invalid = of(Account::Invalid).filter(|_| !accounts.contains_key(&Account::Valid));
    let parts = [table.at(&reading.roles.choices), invalid.unwrap_or_default()].concat();
    let ballots = [Account::Valid, Account::InBoxes, Account::Issued, Account::Present]
        .into_iter()
        .find_map(of)
        .filter(|_| reading.roles.votes.is_empty());
    ballots.is_some_and(|ballots| (0..table.rows()).all(|row| parts.sum_in(row) == ballots.sum_in(row)))
}
