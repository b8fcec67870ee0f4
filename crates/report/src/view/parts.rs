//! The summary table: a row for each lower commission, and the total.

use saylau_i18n::{Words, tr};
use saylau_record::places::are_stations;
use saylau_record::record::Record;
use saylau_tally::count::{Account, Count};
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::text::visible;

use crate::view::abstentions::Abstentions;
use crate::view::{accounts, assumptions, titles};

/// The summary table of one ballot paper.
pub(crate) struct PartsTable {
    /// The contest and constituency, if the election has several.
    pub(crate) place: Option<String>,
    pub(crate) head: Vec<String>,
    /// The rows, each starting with a name and ending with the votes. The total comes last.
    pub(crate) rows: Vec<Vec<String>>,
}

impl PartsTable {
    pub(crate) fn all(record: &Record, words: &Words) -> Vec<Self> {
        titles::papers(&record.election)
            .filter_map(|(contest, paper)| Self::new(record, contest, paper, words))
            .collect()
    }

    fn new(record: &Record, contest: &Contest, paper: &Constituency, words: &Words) -> Option<Self> {
        let matching =
            record.parts.figures.iter().filter(|row| row.contest == contest.id && row.constituency == paper.id);
        let mut counts: Vec<(String, &Count)> =
            matching.map(|row| (visible(&row.part).into_owned(), &row.count)).collect();
        if counts.is_empty() {
            return None;
        }
        let total = record.count_of(&contest.id, &paper.id)?;
        counts.push((tr!(words, "parts-total"), total));
        // Omit assumed figures, since the commission signs this table.
        let is_assumed = |account| {
            matches!(account, Account::Invalid | Account::InBoxes) && assumptions::lacks_invalid(record, contest)
        };
        let mut lines = accounts::rows(contest, total, Abstentions::None, words);
        lines.retain(|line| !is_assumed(line.account));
        let has_stations = are_stations(record, contest);
        let row = |(name, count): (String, &Count)| {
            let accounts = lines.iter().map(|line| count.account(line.account));
            let figures = has_stations
                .then_some(Some(count.stations))
                .into_iter()
                .chain(accounts)
                .chain(count.votes.iter().copied().map(Some));
            let cells = figures.map(|figure| figure.map_or("–".to_owned(), |sum| words.whole(sum)));
            [name].into_iter().chain(cells).collect()
        };
        let mut head = vec![tr!(words, "parts-commission")];
        head.extend(has_stations.then(|| tr!(words, "column-stations")));
        head.extend(lines.iter().map(|line| line.name.clone()));
        head.extend(paper.options.iter().map(|option| words.translate(&option.name)));
        let election = &record.election;
        let place = titles::papers(election).nth(1).map(|_| titles::place(election, contest, &paper.id, words));
        Some(Self { place, head, rows: counts.into_iter().map(row).collect() })
    }
}
