//! Ballot accounting: voters, ballots, spoilt ballots and turnout.

use saylau_i18n::{Words, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::election::{Constituency, Contest, ContestKind};

use crate::view::abstentions::Abstentions;

/// One row of the ballot accounts.
pub(crate) struct AccountRow {
    pub(crate) account: Account,
    pub(crate) name: String,
    pub(crate) number: u64,
    pub(crate) sum: String,
    /// The share of registered voters, in thousandths and as text, or `None` if their number is unknown.
    pub(crate) of_voters: Option<(u64, String)>,
    /// The note shown if only some stations reported this account.
    pub(crate) partial: Option<String>,
}

/// Returns the count of a constituency, filling in its stated electorate if the stations report none. The electorate is
/// left out while stations are missing, since it would distort the turnout.
pub(crate) fn count_with_voters(record: &Record, contest: &Contest, constituency: &Constituency) -> Option<Count> {
    let mut count = record.count_of(&contest.id, &constituency.id)?.clone();
    let is_complete = record.progress_in(&contest.id, &constituency.id).is_none();
    if let Some(sum) = constituency.entitled
        && is_complete
        && count.account(Account::OnList).is_none()
    {
        count.accounts.insert(Account::OnList, Figure { sum, stations: count.stations });
    }
    Some(count)
}

/// Sums the accounts of all constituencies.
pub(crate) fn contest_total(record: &Record, contest: &Contest) -> Count {
    let counts: Vec<Count> =
        contest.constituencies.iter().filter_map(|paper| count_with_voters(record, contest, paper)).collect();
    sum_counts(counts.iter())
}

/// Sums the accounts of several counts, collapsing their votes into one number. A count that would overflow the sum is
/// skipped.
pub(crate) fn sum_counts<'a>(counts: impl Iterator<Item = &'a Count>) -> Count {
    let mut all = Count::empty(1);
    for count in counts {
        // On overflow, keep the partial sum. It lacks stations, so no account appears complete.
        let _ = count.votes_cast().and_then(|votes| all.add(&Count { votes: vec![votes], ..count.clone() }));
    }
    all
}

/// Returns the accounts of a count in protocol order. Abstentions follow the invalid ballots, which exclude them.
pub(crate) fn rows(contest: &Contest, count: &Count, abstentions: Abstentions, words: &Words) -> Vec<AccountRow> {
    let language = words.language();
    let on_list = count.account(Account::OnList).filter(|voters| *voters > 0);
    let row = |(account, figure): (Account, Figure)| AccountRow {
        account,
        of_voters: on_list
            .map(|voters| (numbers::permille(figure.sum, voters), numbers::percent(figure.sum, voters, language))),
        name: match account {
            Account::OnList if contest.kind == ContestKind::Senate => tr!(words, "account-electors"),
            _ => words.message(&abstentions.account_key(account)),
        },
        number: figure.sum,
        sum: words.votes(figure.sum),
        partial: (figure.stations < count.stations)
            .then(|| tr!(words, "account-partial", reported = figure.stations, stations = count.stations)),
    };
    // A file that reports only invalid ballots does not imply that none were blank.
    let is_abstentions = |account| account == Account::Blank && abstentions == Abstentions::Blank;
    let is_stated = |(account, figure): &(Account, Figure)| {
        figure.sum > 0 || is_abstentions(*account) || !matches!(account, Account::Blank | Account::Overvoted)
    };
    let figures = count
        .accounts
        .iter()
        .map(|(&account, &figure)| (account, Figure { sum: abstentions.figure(account, figure.sum, count), ..figure }));
    let mut rows: Vec<_> = figures.filter(is_stated).map(row).collect();
    // Overvoted ballots are labelled as a part of the row above them.
    rows.sort_by_key(|row| if is_abstentions(row.account) { (Account::Overvoted, 1) } else { (row.account, 0) });
    rows
}

/// Returns the number of stations in a count, or `None` for a single row, which may be a published total.
pub(crate) fn station_count(count: &Count) -> Option<u64> {
    (count.stations > 1).then_some(count.stations)
}

/// Returns the number of ballots cast, as reported or as the sum of valid and invalid ballots.
pub(crate) fn ballots_cast(contest: &Contest, count: &Count) -> Option<u64> {
    count
        .account(Account::InBoxes)
        .or_else(|| valid_ballots(contest, count)?.checked_add(count.account(Account::Invalid)?))
}

/// Returns the number of valid ballots. If it is not reported, it can be derived only if each voter has one vote.
pub(crate) fn valid_ballots(contest: &Contest, count: &Count) -> Option<u64> {
    count.account(Account::Valid).or_else(|| {
        if contest.votes_each != 1 {
            return None;
        }
        let votes = count.votes_cast().ok()?;
        votes.checked_add(count.account(Account::NotCounted).unwrap_or(0))
    })
}

/// Returns the number of voters who received a ballot or, if that is not reported, who cast one.
pub(crate) fn participants(contest: &Contest, count: &Count) -> Option<u64> {
    count.account(Account::Issued).or_else(|| ballots_cast(contest, count))
}

/// Returns the share of registered voters who [took part](participants).
pub(crate) fn turnout(contest: &Contest, count: &Count, words: &Words) -> Option<String> {
    Some(numbers::percent(participants(contest, count)?, count.account(Account::OnList)?, words.language()))
}
