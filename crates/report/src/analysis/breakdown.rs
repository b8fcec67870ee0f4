//! Votes, shares and turnout by region, or by any other place or column.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::Words;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::import::joined;
use saylau_ingest::{GroupCount, Level, Loaded, StationGroups};
use saylau_record::record::Record;
use saylau_record::secrecy::MergedRow;
use saylau_record::secrecy::merge::rows_to_publish;
use saylau_record::slate::Slate;
use saylau_sources::natural::natural;
use saylau_tally::count::{Account, Count, Figure, Overflow, StationCount};
use saylau_tally::election::Constituency;
use saylau_tally::mapping::weight_decimals;
use saylau_tally::secrecy::{Merging, RevealTest};
use saylau_tally::text::{Id, Language};

use super::groups::{self, Station};
use super::secret_groups::{self, Census, Division};
use super::slate_title;
use crate::table::{Cell, Table};
use crate::view::accounts::{ballots_cast, participants};
use crate::view::regions::ShareBase;

/// The merged rows of a result, by contest and constituency.
type MergedRows<'a> = BTreeMap<(&'a Id, &'a Id), Vec<&'a MergedRow>>;

/// A count, and what to add it up by.
#[derive(Clone, Copy)]
pub struct Grouping<'a> {
    /// The count.
    pub loaded: &'a Loaded,
    /// The place or column, or `None` for the totals.
    pub by: Option<&'a str>,
    /// The groups of each contest's stations by that column.
    pub groups: &'a [StationGroups],
    /// The result, if the count was decided. It sets the base of the shares, and the rows that the groups must not
    /// undo.
    pub record: Option<&'a Record>,
    /// Whether to merge small groups, or `None` for the default.
    pub merges_small: Option<bool>,
}

/// The sums of each slate by group.
pub struct Breakdown<'a> {
    pub(crate) grouping: Grouping<'a>,
    pub(crate) language: Language,
    pub(crate) slates: Vec<SlateSums<'a>>,
    /// Whether any groups were merged.
    pub(crate) has_merged: bool,
    census: Census,
}

/// The groups of one slate.
pub(crate) struct SlateSums<'a> {
    pub slate: Slate<'a>,
    pub base: ShareBase,
    /// The indices of the options, by decreasing votes.
    pub order: Vec<usize>,
    pub groups: Vec<GroupSums>,
}

/// The figures of one group.
pub(crate) struct GroupSums {
    pub name: String,
    pub count: Count,
    /// The indices of the options that stand in the group.
    pub options: BTreeSet<usize>,
}

impl<'a> Grouping<'a> {
    /// Adds up the count. Places are named in `language`.
    ///
    /// # Errors
    ///
    /// Returns an error if no file has the column, a sum overflows, a corrected station has several groups, or most
    /// groups have a single ballot.
    pub fn add_up(self, language: Language) -> Result<Breakdown<'a>, Message> {
        if let Some(by) = self.by
            && !self.is_known()
        {
            return Err(msg!("group-not-found", by));
        }
        let mut breakdown =
            Breakdown { grouping: self, language, slates: Vec::new(), has_merged: false, census: Census::default() };
        let merged = self.merged_rows()?;
        let mut merged_in: MergedRows = BTreeMap::new();
        merged.iter().for_each(|row| merged_in.entry((&row.contest, &row.constituency)).or_default().push(row));
        for (index, contest) in self.loaded.election.contests.iter().enumerate() {
            let result = self.record.and_then(|record| Some(record).zip(record.results.get(index)));
            for slate in Slate::all(contest) {
                let base = result.and_then(|(record, result)| {
                    let determination = contest.determination(&result.determinations, slate.papers[0].id.as_str())?;
                    Some(ShareBase::new(record, contest, determination))
                });
                let sums = breakdown.add_slate(index, slate, base.unwrap_or(ShareBase::Votes), &merged_in)?;
                breakdown.slates.push(sums);
            }
        }
        if let Some(text) = self.by.filter(|by| Level::from_name(by).is_none() && breakdown.census.lists_people()) {
            let error = msg!("group-identifies-people", column = msg!("quoted", text));
            return Err(joined([error, msg!("hint-wider-group")], "; "));
        }
        Ok(breakdown)
    }

    /// Returns the rows in which the result merges stations or, without one, in which a result would.
    fn merged_rows(&self) -> Result<Cow<'a, [MergedRow]>, Message> {
        let Loaded { election, counts, secrecy, .. } = self.loaded;
        if let Some(record) = self.record {
            return Ok(Cow::Borrowed(&record.secrecy.merged));
        }
        if self.by.is_none() || self.merges_small == Some(false) {
            return Ok(Cow::default());
        }
        let published = rows_to_publish(election, counts.iter().map(Cow::Borrowed), secrecy);
        published.map(|(_, merged)| Cow::Owned(merged)).map_err(|error| error.to_message())
    }

    /// Returns `true` if some station has a value in the column, or such a place.
    pub fn is_known(&self) -> bool {
        let mut rows = self.loaded.counts.iter().flat_map(|count| &count.stations);
        self.groups.iter().any(|groups| !groups.is_empty())
            || match self.by.and_then(Level::from_name) {
                Some(Level::Region) => rows.any(|row| row.region.is_some()),
                Some(Level::Constituency) => rows.any(|row| row.constituency != Id::nation()),
                Some(Level::Station) => true,
                None => false,
            }
    }
}

impl<'a> Breakdown<'a> {
    fn add_slate(
        &mut self,
        contest: usize,
        slate: Slate<'a>,
        base: ShareBase,
        merged: &MergedRows,
    ) -> Result<SlateSums<'a>, Message> {
        let overflow = |overflow: Overflow| overflow.to_message();
        let (mut sums, mut total) = (BTreeMap::<String, GroupSums>::new(), slate.empty_count());
        for (index, paper) in slate.papers.iter().enumerate() {
            for GroupCount { name, count, .. } in self.add_paper(contest, paper, merged)? {
                let empty = |name| GroupSums { name, count: slate.empty_count(), options: BTreeSet::new() };
                let sum = sums.entry(groups::key(&name)).or_insert_with(|| empty(name));
                sum.options.extend(slate.options_on(index));
                slate.add(&mut sum.count, index, &count).map_err(overflow)?;
            }
        }
        sums.values().try_for_each(|sum| total.add(&sum.count)).map_err(overflow)?;
        let (mut groups, mut order): (Vec<_>, Vec<_>) =
            (sums.into_values().collect(), (0..total.votes.len()).collect());
        groups.sort_by(|left, right| natural(&left.name, &right.name));
        order.sort_by_key(|option| Reverse(total.votes[*option]));
        Ok(SlateSums { slate, base, order, groups })
    }

    /// Returns the groups of one ballot paper of the contest with this index.
    fn add_paper(
        &mut self,
        index: usize,
        paper: &'a Constituency,
        merged: &MergedRows,
    ) -> Result<Vec<GroupCount>, Message> {
        let Grouping { loaded, by, record, merges_small, .. } = self.grouping;
        let (contest, stations) = (&loaded.election.contests[index], self.stations(index, paper));
        // The law publishes every station, but no part of one.
        let is_secret =
            loaded.secrecy.merging.get(index) != Some(&Merging::Off) || stations.iter().any(Station::is_divided);
        let hides_small = by.is_some() && merges_small.unwrap_or(is_secret);
        let mut shares = Vec::new();
        let mut sums = groups::add_up(&stations, |share| shares.extend(hides_small.then_some(share)))?;
        self.census.add(&sums);
        if hides_small && sums.len() > 1 {
            let merged = merged.get(&(&contest.id, &paper.id)).map_or_default(Vec::as_slice);
            let test = RevealTest::new(contest, &paper.id, loaded.secrecy.min_change_ballots, &loaded.secrecy);
            let (number, division) = (sums.len(), Division { stations: &stations, merged, shares: &shares });
            sums = secret_groups::merge(sums, &division, &test).map_err(|overflow| overflow.to_message())?;
            self.has_merged |= sums.len() < number;
        }
        let is_complete = record.is_none_or(|record| record.progress_in(&contest.id, &paper.id).is_none());
        if let ([GroupCount { count, .. }], Some(sum), true) = (&mut sums[..], paper.entitled, is_complete)
            && count.account(Account::OnList).is_none()
        {
            count.accounts.insert(Account::OnList, Figure { sum, stations: count.stations });
        }
        Ok(sums)
    }

    /// Returns the stations of a ballot paper with their groups.
    fn stations(&self, index: usize, paper: &'a Constituency) -> Vec<Station<'a>> {
        let (Grouping { loaded, by, groups, .. }, language) = (self.grouping, self.language);
        let (rows, level) = (&loaded.counts[index].stations, by.and_then(Level::from_name));
        let rows = &rows[rows.partition_point(|row| row.constituency < paper.id)..];
        let groups = if by.is_some() { groups.get(index).map_or_default(Vec::as_slice) } else { &[] };
        let mut groups =
            groups[groups.partition_point(|(constituency, ..)| *constituency < paper.id)..].iter().peekable();
        let regions = if level == Some(Level::Region) { &loaded.election.regions[..] } else { &[] };
        let regions: BTreeMap<&Id, &str> =
            regions.iter().map(|region| (&region.id, region.name.get(language))).collect();
        let station = |row: &'a StationCount| {
            let key = (&row.constituency, &row.station);
            while groups.next_if(|(constituency, station, _)| (constituency, station) < key).is_some() {}
            let own = groups.next_if(|(constituency, station, _)| (constituency, station) == key);
            let place = match (level, &row.region) {
                (Some(Level::Region), Some(id)) => regions.get(id).copied().unwrap_or(id.as_str()),
                (Some(Level::Constituency), _) => paper.name.get(language),
                (Some(Level::Station), _) => row.station.as_str(),
                _ => "",
            };
            let contest = &loaded.counts[index].contest;
            let weights = loaded.secrecy.weighted.get(contest, key.0, key.1);
            Station { row, groups: own.map(|(.., groups)| groups), place, weights }
        };
        rows.iter().take_while(|row| row.constituency == paper.id).map(station).collect()
    }

    /// Returns a row for each group and option.
    pub fn table(&self) -> Table {
        let Grouping { loaded, by, .. } = self.grouping;
        let (words, places) = (Words::new(self.language), weight_decimals(&loaded.mappings));
        let mut table = Table::new(by, &["contest", "name", "votes", "percent", "voters", "ballots", "turnout"]);
        for SlateSums { slate, base, order, groups } in &self.slates {
            let title = slate_title(&loaded.election, slate, &words);
            for GroupSums { name, count, options } in groups {
                let (base, on_list) = (base.of(count), count.account(Account::OnList));
                let accounts = [
                    Cell::units(on_list, places),
                    Cell::units(ballots_cast(slate.contest, count), places),
                    Cell::percent(participants(slate.contest, count), on_list),
                ];
                for &option in order.iter().filter(|option| options.contains(option)) {
                    let votes = Some(count.votes[option]);
                    let names = [title.as_str(), slate.options[option].name.get(self.language)];
                    let names = by.map(|_| name.as_str()).into_iter().chain(names).map(Cell::from);
                    let figures = [Cell::units(votes, places), Cell::percent(votes, base)];
                    table.rows.push(names.chain(figures).chain(accounts.clone()).collect());
                }
            }
        }
        table
    }
}
