//! Which figures beside the votes are the lines of a protocol.

use std::cell::LazyCell;
use std::collections::BTreeMap;

use saylau_columns::headers::{self, Says};
use saylau_reading::column::{Column, Columns, Groups, Kind};
use saylau_reading::{Reading, Table, words};
use saylau_tally::count::Account;

/// The columns that count ballots, where each row is the protocol of one contest. Several of one account are added up.
pub(crate) fn columns<'t>(table: &'t Table, reading: &Reading) -> Vec<(Account, &'t Column)> {
    let roles = &reading.roles;
    let contests = reading.contests.iter().filter(|contest| !contest.options.is_empty()).count();
    if !roles.votes.is_empty() || reading.facts.ballots || (contests > 1 && roles.contests.is_empty()) {
        return Vec::new();
    }
    let (choices, others): (Vec<_>, Vec<_>) =
        table.columns.iter().partition(|column| roles.choices.contains(&column.at));
    let mut called: BTreeMap<Account, Vec<&Column>> = BTreeMap::new();
    let away = stayed_away(table, reading);
    for column in others.into_iter().filter(|column| column.kind == Kind::Figure && Some(column.at) != away) {
        if let Some(account) = line_of(&column.name, column.account) {
            called.entry(account).or_default().push(column);
        }
    }
    // Several headers may speak of one account. The figures show whether one of them is the whole.
    let is_told = |column: &&Column| table.told.columns.iter().any(|(at, _)| *at == column.at);
    let votes = choices.whole();
    for (account, columns) in &mut called {
        let all = columns.whole();
        let is_whole = |column: &&Column| match account {
            Account::OnList | Account::InBoxes | Account::Valid => 50 * column.whole() >= 49 * votes,
            _ => 2 * column.whole() == all,
        };
        let wholes = columns.iter().copied().filter(is_whole);
        let whole = match account {
            _ if columns.iter().any(is_told) => {
                columns.retain(is_told);
                None
            }
            Account::OnList => wholes.max_by_key(|column| column.whole()),
            // Few ballots may lie in a second box, or in a second pile.
            Account::InBoxes | Account::Valid if 2 * all < 3 * votes => None,
            Account::InBoxes => wholes.min_by_key(|column| (column.whole() <= votes, column.whole())),
            _ => wholes.min_by_key(|column| column.whole().abs_diff(votes)),
        };
        if let Some(whole) = whole {
            *columns = vec![whole];
        }
    }
    called.into_iter().flat_map(|(account, columns)| columns.into_iter().map(move |column| (account, column))).collect()
}

/// The column of abstentions, if they make the voters together with all ballots: then they are no blank ballots, but those who did not vote. In a
/// chamber everybody may be present.
pub(crate) fn stayed_away(table: &Table, reading: &Reading) -> Option<usize> {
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

/// The positions of the accounts that are the same beside all choices of a place.
pub(crate) fn in_every_row(table: &Table, reading: &Reading) -> BTreeMap<Account, Vec<usize>> {
    let roles = &reading.roles;
    let named: Vec<&Column> = roles.places.iter().chain(&roles.contests).map(|at| &table.columns[*at]).collect();
    let places = LazyCell::new(|| Groups::by(&named, table.rows()));
    let figures =
        table.columns.iter().rev().filter(|column| column.kind == Kind::Figure && !roles.votes.contains(&column.at));
    let accounts = figures.filter_map(|column| Some((line_of(&column.name, column.account)?, column)));
    // The voters of a region may stand beside each of its stations.
    let of_more = |column: &Column| {
        named
            .iter()
            .map(|one| Groups::by(&[one], table.rows()))
            .chain([Groups::one(table.rows())])
            .any(|areas| areas.count() < places.count() && areas.tell(column, 100))
    };
    accounts
        .filter(|(_, column)| {
            places.tell(column, 101) && (column.account == Some(words::Account::Invalid) || !of_more(column))
        })
        .map(|(account, column)| (account, vec![column.at + 1]))
        .collect()
}

/// The line of a protocol that a text means, which is known to stand for nobody.
pub(crate) fn line_of(text: &str, known: Option<words::Account>) -> Option<Account> {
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

/// Whether ballots without a mark are counted beside the other invalid ones, as in France, and not among them.
pub(crate) fn parts_stand_apart<'s>(stations: impl Iterator<Item = &'s (Vec<u64>, BTreeMap<Account, u64>)>) -> bool {
    let (mut votes, mut accounts) = (0_u128, BTreeMap::new());
    let (mut all, mut more) = (0, 0);
    for (of_options, of_accounts) in stations {
        all += 1;
        more += usize::from(
            of_accounts.get(&Account::Invalid).is_some_and(|invalid| parts_of_invalid(of_accounts) > *invalid),
        );
        votes += of_options.iter().map(|votes| u128::from(*votes)).sum::<u128>();
        for (account, figure) in of_accounts {
            *accounts.entry(*account).or_default() += u128::from(*figure);
        }
    }
    let of = |account: Account| accounts.get(&account).copied();
    let Some(invalid) = of(Account::Invalid) else { return false };
    let parts = of(Account::Blank).unwrap_or(0) + of(Account::Overvoted).unwrap_or(0);
    let together = of(Account::Valid).unwrap_or(votes) + invalid + parts;
    parts > 0 && (parts > invalid || (more > 1 && 100 * more > all) || of(Account::InBoxes) == Some(together))
}

pub(crate) fn parts_of_invalid(accounts: &BTreeMap<Account, u64>) -> u64 {
    let parts = [Account::Blank, Account::Overvoted].iter().filter_map(|part| accounts.get(part));
    parts.fold(0, |sum, part| sum.saturating_add(*part))
}
