//! The summary table of a result that adds up lower commissions' results. The record stores each row as a note.

use std::collections::BTreeMap;

use saylau_i18n::message::say;
use saylau_tally::count::{Account, Count, Figure};
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use crate::difference::{Difference, difference};
use crate::record::Record;

/// The totals of one part (a lower commission's result) for one ballot paper.
#[derive(Clone, Debug)]
pub struct PartRow<'a> {
    /// The name of the part.
    pub part: &'a str,
    /// The SHA-256 digest of the record that the lower commission signed.
    pub record: &'a str,
    /// The contest.
    pub contest: &'a Id,
    /// The constituency.
    pub constituency: &'a str,
    /// The votes, and the accounts that every station in the part reported.
    pub count: Count,
}

impl<'a> PartRow<'a> {
    /// Returns the rows in a record, ordered by contest and then by commission.
    pub fn all(record: &'a Record) -> impl Iterator<Item = Self> {
        record.listed(LaterCode::PartFigures.name()).filter_map(Self::parse)
    }

    /// Converts the row to a note.
    pub fn note(&self) -> Finding {
        let mut note = LaterCode::PartFigures.finding(Severity::Note).about(self.contest);
        let votes = self.count.votes.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
        let texts = [("part", self.part), ("record", self.record), ("paper", self.constituency), ("votes", &votes)];
        note.values.extend(texts.map(|(key, text)| (key.to_owned(), Value::Text(text.to_owned()))));
        let reported = |account: Account| Some((account.name().to_owned(), self.count.account(account)?.into()));
        note.values.extend(Account::ALL.into_iter().filter_map(reported));
        note.with("stations", self.count.stations)
    }

    fn parse(note: &'a Finding) -> Option<Self> {
        let votes = note.text("votes")?.split(' ').map(|votes| votes.parse().ok()).collect::<Option<_>>()?;
        let mut count = Count { stations: note.number("stations")?, votes, ..Count::empty(0) };
        for account in Account::ALL {
            if let Some(sum) = note.number(account.name()) {
                count.accounts.insert(account, Figure { sum, stations: count.stations });
            }
        }
        let (part, record, constituency) = (note.text("part")?, note.text("record")?, note.text("paper")?);
        Some(Self { part, record, contest: note.contest.as_ref()?, constituency, count })
    }
}

/// Checks that the rows add up to the record's sums.
pub(crate) fn validate(record: &Record) -> Option<Difference> {
    (rows_match_totals(record) != Some(true)).then(|| {
        difference("record.json", LaterCode::PartFigures.name(), say!("rows that add up to the totals"), say!("others"))
    })
}

fn rows_match_totals(record: &Record) -> Option<bool> {
    let mut sums: BTreeMap<_, (Count, &Count)> = BTreeMap::new();
    for note in record.listed(LaterCode::PartFigures.name()) {
        let PartRow { contest, constituency, count, .. } = PartRow::parse(note)?;
        let total = record.count_of(contest, &Id::new(constituency).ok()?);
        let total = total.filter(|total| total.votes.len() == count.votes.len())?;
        let (sum, _) = sums.entry((contest, constituency)).or_insert((Count::empty(count.votes.len()), total));
        sum.add(&count).ok()?;
    }
    let figures = |count: &Count| (count.stations, Account::ALL.map(|account| count.account(account)));
    Some(sums.values().all(|(sum, total)| sum.votes == total.votes && figures(sum) == figures(total)))
}
