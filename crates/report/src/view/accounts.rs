//! Who could vote and who did: voters, ballots, spoilt ballots and turnout.

use saylau_record::record::Record;
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_words::{Values, Words, numbers};

/// One line of the accounts of the ballots.
pub(crate) struct AccountRow {
    pub(crate) account: Account,
    pub(crate) name: String,
    pub(crate) number: u64,
    pub(crate) sum: String,
    /// What part of the voters on the lists that is, in thousandths and in words; empty where they are not known.
    pub(crate) of_voters: Option<(u64, String)>,
    /// Said where not every station reported it.
    pub(crate) partial: Option<String>,
}

/// The count of a constituency, with the voters that are stated for it where its stations do not report theirs. While stations are missing, the
/// voters of all are no measure of the ballots of some.
pub(crate) fn with_voters(record: &Record, contest: &Contest, constituency: &Constituency) -> Option<Count> {
    let mut count = record.count_of(&contest.id, &constituency.id)?.clone();
    let is_whole = record.progress_in(&contest.id, &constituency.id).is_none();
    if let Some(sum) = constituency.entitled.filter(|_| is_whole && count.account(Account::OnList).is_none()) {
        count.accounts.insert(Account::OnList, Figure { sum, stations: count.stations });
    }
    Some(count)
}

/// The accounts of all constituencies together.
pub(crate) fn in_all(record: &Record, contest: &Contest) -> Count {
    let counts: Vec<Count> =
        contest.constituencies.iter().filter_map(|one| with_voters(record, contest, one)).collect();
    together(counts.iter())
}

/// The accounts of several counts together, with all their votes as one number; a sum that does not fit is left out.
pub(crate) fn together<'a>(counts: impl Iterator<Item = &'a Count>) -> Count {
    let mut all = Count::empty(1);
    for count in counts {
        // On overflow the sum so far stays: it lacks stations, so that no account passes for a complete one.
        let _ = count.votes_cast().and_then(|votes| all.add(&Count { votes: vec![votes], ..count.clone() }));
    }
    all
}

/// The accounts of a count, in the order of a protocol.
pub(crate) fn rows(contest: &Contest, count: &Count, words: &Words) -> Vec<AccountRow> {
    let language = words.language();
    let on_list = count.account(Account::OnList).filter(|voters| *voters > 0);
    let row = |(account, figure): (&Account, &Figure)| AccountRow {
        account: *account,
        of_voters: on_list
            .map(|voters| (numbers::permille(figure.sum, voters), numbers::percent(figure.sum, voters, language))),
        name: match account {
            Account::OnList if contest.kind == ContestKind::Senate => words.plain("account-electors"),
            _ => words.plain(&format!("account-{}", account.name())),
        },
        number: figure.sum,
        sum: numbers::whole(figure.sum, language),
        partial: (figure.stations < count.stations).then(|| {
            let values = Values::default().number("reported", figure.stations, words);
            words.say("account-partial", &values.number("stations", count.stations, words))
        }),
    };
    // A file that says only “invalid” does not say that none of them was blank.
    let is_stated = |(account, figure): &(&Account, &Figure)| {
        figure.sum > 0 || !matches!(account, Account::Blank | Account::Overvoted)
    };
    count.accounts.iter().filter(is_stated).map(row).collect()
}

/// How many stations a count holds. One row may be the sum of all of them, as published results have it, so one is no number to tell.
pub(crate) fn stations(count: &Count) -> Option<u64> {
    (count.stations > 1).then_some(count.stations)
}

/// The ballots that were cast, as the stations report them or as they add up.
pub(crate) fn ballots(contest: &Contest, count: &Count) -> Option<u64> {
    count.account(Account::InBoxes).or_else(|| valid(contest, count)?.checked_add(count.account(Account::Invalid)?))
}

/// The valid ones among them. Where a voter has several votes, the votes do not tell.
pub(crate) fn valid(contest: &Contest, count: &Count) -> Option<u64> {
    count.account(Account::Valid).or_else(|| {
        let votes = count.votes_cast().ok().filter(|_| contest.votes_each == 1)?;
        votes.checked_add(count.account(Account::NotCounted).unwrap_or(0))
    })
}

/// The share of the voters who received a ballot; where that is not reported, who cast one.
pub(crate) fn turnout(contest: &Contest, count: &Count, words: &Words) -> Option<String> {
    let took_part = count.account(Account::Issued).or_else(|| ballots(contest, count))?;
    Some(numbers::percent(took_part, count.account(Account::OnList)?, words.language()))
}
