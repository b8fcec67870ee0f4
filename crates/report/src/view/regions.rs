//! The votes of a national contest by region.

use std::collections::BTreeSet;

use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::CustomRule;
use saylau_tally::count::{Account, ContestSums, Count};
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::outcome::{Determination, StepKey};
use saylau_tally::text::Id;

use crate::view::contest::{format_share, region_name, threshold};
use crate::view::{accounts, outstanding};

/// The maximum number of option columns that fit on a sheet. `results.csv` has all options.
const MAX_COLUMNS: usize = 10;

/// Votes by region.
pub(crate) struct RegionTable {
    pub(crate) options: Vec<String>,
    /// The note shown if some options are omitted.
    pub(crate) shortened: Option<String>,
    /// The note shown if some regions are omitted.
    pub(crate) pooled: Option<String>,
    /// Whether any region has more than one station row.
    pub(crate) has_stations: bool,
    /// Whether any region has a turnout.
    pub(crate) has_turnout: bool,
    pub(crate) rows: Vec<RegionRow>,
}

/// The row of one region.
pub(crate) struct RegionRow {
    /// The region's identifier.
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) stations: String,
    pub(crate) stations_number: u64,
    pub(crate) turnout: String,
    /// A cell for each option that has a column.
    pub(crate) cells: Vec<RegionCell>,
}

/// The votes of one option in one region.
pub(crate) struct RegionCell {
    pub(crate) votes: String,
    pub(crate) share: String,
    /// Whether the option has the most votes in the region.
    pub(crate) leads: bool,
}

impl RegionTable {
    pub(crate) fn new(
        record: &Record,
        contest: &Contest,
        sums: &ContestSums,
        determination: &Determination,
        words: &Words,
    ) -> Option<Self> {
        let constituency = contest.constituency(&determination.constituency)?;
        let regions = sums.regions.get(&constituency.id)?;
        let nation = sums.constituencies.get(&constituency.id)?;
        let mut order: Vec<usize> = (0..constituency.options.len()).collect();
        order.sort_by(|a, b| nation.votes[*b].cmp(&nation.votes[*a]));
        order.truncate(MAX_COLUMNS);
        let progress = record
            .progress(&contest.id)
            .and_then(|_| outstanding::by_region(contest, record.expected_in(&contest.id), &record.sums));
        let ids: BTreeSet<&Id> =
            regions.keys().chain(progress.iter().flat_map(|progress| progress.keys().copied())).collect();
        let named = record.election.regions.iter().map(|region| &region.id).filter(|id| ids.contains(id));
        let unnamed = ids.iter().copied().filter(|id| record.election.regions.iter().all(|region| &region.id != *id));
        let empty = Count::empty(constituency.options.len());
        let (base, bar) = (ShareBase::new(record, contest, determination), threshold(determination));
        let row = |id: &Id| {
            let count = regions.get(id).unwrap_or(&empty);
            let all = progress.as_ref().and_then(|progress| progress.get(id)).map(|[_, all]| *all);
            let base = base.of(count).unwrap_or(0);
            let most = count.votes.iter().copied().max().unwrap_or(0);
            let cell = |index: &usize| {
                let number = count.votes[*index];
                if count.stations == 0 {
                    return RegionCell { votes: String::new(), share: "–".to_owned(), leads: false };
                }
                RegionCell {
                    votes: words.votes(number),
                    share: format_share(number, base, bar, words),
                    leads: number == most && most > 0,
                }
            };
            RegionRow {
                id: id.to_string(),
                name: region_name(&record.election, id, words),
                stations_number: count.stations,
                stations: all.map_or_else(
                    || words.whole(count.stations),
                    |all| tr!(words, "regions-reported", counted = count.stations, all),
                ),
                turnout: accounts::turnout(contest, count, words).unwrap_or_default(),
                cells: order.iter().map(cell).collect(),
            }
        };
        let rows: Vec<_> = named.chain(unnamed).map(row).collect();
        let name = |index: &usize| constituency.options[*index].name.get(words.language()).to_owned();
        Some(Self {
            options: order.iter().map(name).collect(),
            shortened: (order.len() < constituency.options.len())
                .then(|| tr!(words, "regions-shortened", columns = MAX_COLUMNS)),
            pooled: pooled_note(record, &contest.id, &constituency.id, words),
            has_stations: progress.is_some() || rows.iter().any(|row| row.stations_number > 1),
            has_turnout: rows.iter().any(|row| !row.turnout.is_empty()),
            rows,
        })
    }
}

/// Returns a note if some regions of a constituency have no totals because they are pooled.
pub(crate) fn pooled_note(record: &Record, contest: &Id, constituency: &Id, words: &Words) -> Option<String> {
    let mut merged = record.secrecy.merged.iter();
    let is_pooled = merged.any(|row| (&row.contest, &row.constituency, &row.region) == (contest, constituency, &None));
    is_pooled.then(|| tr!(words, "regions-pooled"))
}

/// Returns `true` if shares are relative to all ballots rather than to the votes.
pub(crate) fn base_is_all_ballots(determination: &Determination) -> bool {
    determination.steps.iter().any(|step| matches!(step.key, StepKey::BaseBallots | StepKey::BaseBallotsSummed))
}

/// What the shares of a ballot paper are relative to.
#[derive(Clone, Copy, PartialEq, Eq, serde::Serialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum ShareBase {
    Votes,
    Ballots,
    /// The valid ballots, where each may mark several names.
    Voters,
}

impl ShareBase {
    pub(crate) fn new(record: &Record, contest: &Contest, determination: &Determination) -> Self {
        let has_marks =
            contest.votes_each > 1 && matches!(contest.kind, ContestKind::Custom(CustomRule::Plurality { .. }));
        // Points may exceed the ballots.
        let has_voters = |count: &Count| count.votes.iter().all(|votes| Some(*votes) <= count.account(Account::Valid));
        if base_is_all_ballots(determination) {
            Self::Ballots
        } else if has_marks && record.count_of(&contest.id, &determination.constituency).is_some_and(has_voters) {
            Self::Voters
        } else {
            Self::Votes
        }
    }

    /// Returns the base of the shares in a count.
    pub(crate) fn of(self, count: &Count) -> Option<u64> {
        let votes = count.votes_cast().ok()?;
        let mut others =
            [Account::Invalid, Account::NotCounted].into_iter().filter_map(|account| count.account(account));
        match self {
            Self::Votes => Some(votes),
            Self::Ballots => count.account(Account::InBoxes).or_else(|| others.try_fold(votes, u64::checked_add)),
            Self::Voters => count.account(Account::Valid),
        }
    }
}
