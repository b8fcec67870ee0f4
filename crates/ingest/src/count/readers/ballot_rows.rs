//! Tallies files with one ballot per row, by station, as they are read.
//!
//! Numbered ballots are also kept until the numbers of all files have been compared, so that duplicates can be
//! subtracted again. A row may also represent a group of ballots: see `ballot_groups`.

use std::collections::BTreeMap;
use std::sync::Arc;

use rustc_hash::FxHashMap;
use saylau_manifest::SourceSettings;
use saylau_sources::coded::CodedRows;
use saylau_sources::column_name::ColumnName;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet};
use saylau_tally::finding::Code;
use saylau_tally::mapping::{Mapping, Meaning};
use toml::Spanned;

use super::known_groups::KnownGroups;
use super::mapping;
use super::selection::Selection;
use super::source_rows::{IdentifiedBy, Mark, NumberedBallot, SourceRows, Tally, malformed};
use crate::count::grouped::GroupRows;
use crate::count::scope::{Located, Locator, Scope};
use crate::count::stored_formats::plain::PlainRules;
use crate::exports::key_ids::KeyIds;

/// The rows that each represent a group of identical ballots, and each group's outcome.
pub(crate) struct GroupedRows {
    /// Each row's byte offset and number of ballots.
    rows: Vec<(usize, u64)>,
    /// The cells of the rows, if each group has exactly one that can be read.
    coded: Option<Arc<CodedRows>>,
    /// The outcome of each row's group.
    pub outcomes: Vec<GroupOutcome>,
    /// The numbering scopes: the cell values within which ballot numbers are unique.
    pub within: Vec<Box<[u8]>>,
}

/// Whether a group of identical ballots was counted, rejected or left to another source.
#[derive(Clone, Copy)]
pub(crate) enum GroupOutcome {
    /// The ballots are set aside or skipped.
    NotCounted,
    /// The ballots belong to another source.
    OtherSource,
    /// The ballots count in `contest`; `within` indexes their numbering scope in [`GroupedRows::within`].
    Counted { contest: u32, within: u32 },
}

impl GroupedRows {
    /// Takes the groups of a file, without the rows that are `picked` from each.
    pub(crate) fn new(GroupRows { groups, coded, .. }: &GroupRows, picked: &BTreeMap<usize, u64>) -> Self {
        let rows =
            groups.iter().map(|group| (group.start, group.rows - picked.get(&group.index).unwrap_or(&0))).collect();
        let starts = groups.iter().map(|group| group.start as u64);
        let coded = coded.clone().ok().filter(|coded| !coded.is_damaged() && coded.starts().iter().eq(starts));
        Self { rows, coded, outcomes: vec![GroupOutcome::NotCounted; groups.len()], within: Vec::new() }
    }
}

/// The columns that locate, select and number the ballots of a source.
pub(crate) struct BallotColumns<'a> {
    scope: &'a Scope<'a>,
    source: &'a SourceSettings,
    pub locator: Locator,
    pub selection: Selection<'a>,
    /// The column of the ballot number.
    pub number: Option<usize>,
    /// The columns that have the vote.
    pub votes: Vec<usize>,
}

impl<'a> BallotColumns<'a> {
    pub(crate) fn new(
        scope: &'a Scope<'a>,
        source: &'a SourceSettings,
        sheet: &Sheet,
        number: Option<&Spanned<ColumnName>>,
    ) -> Result<Self, Error> {
        Ok(Self {
            scope,
            source,
            locator: Locator::new(source, sheet, scope.file)?,
            selection: Selection::new(scope, source, sheet)?,
            number: number.map(|name| sheet.column(name, scope.file)).transpose()?,
            votes: Vec::new(),
        })
    }

    /// Resolves the columns that scope the numbers: numbering restarts for each of their values.
    pub(crate) fn within(&self, sheet: &Sheet) -> Result<Vec<usize>, Error> {
        self.source.ballots.within.iter().map(|name| sheet.column(name, self.scope.file)).collect()
    }

    /// Creates the source's mapping with these columns.
    pub(crate) fn mapping(&self, sheet: &Sheet) -> Mapping {
        let mut mapping = mapping::new(self.scope, self.source, sheet, &self.locator);
        mapping::add_columns(&mut mapping, sheet, Meaning::Ballot, self.number);
        Mapping { only: self.selection.conditions(sheet), ..mapping }
    }
}

/// Appends a row's cells in `columns` to `key`, each ended by a byte that UTF-8 never uses.
#[inline]
pub(crate) fn extend_key(key: &mut Vec<u8>, row: &Row, columns: &[usize]) {
    for &column in columns {
        key.extend_from_slice(row.cell(column));
        key.push(0xff);
    }
}

/// Tallies every ballot row of a sheet into `reading`. `plain` has the rules of a plain source, and `mark` interprets a
/// row's vote.
pub(crate) fn read(
    columns: &BallotColumns,
    plain: Option<&PlainRules>,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
    mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
) -> Result<(), Error> {
    let mut ballots = BallotCounter {
        columns,
        plain,
        within: columns.within(sheet)?,
        stations: FxHashMap::default(),
        places: columns.locator.columns(),
        known: KeyIds::default(),
        cells: Vec::new(),
    };
    columns.selection.track(reading);
    if let Some(mut groups) = reading.grouped_rows.take() {
        ballots.read_groups(sheet, &mut groups, reading, mark)?;
        reading.grouped_rows = Some(groups);
        return Ok(());
    }
    let mut rejected = Vec::new();
    while let Some(mut row) = sheet.next_row()? {
        if let Some(plain) = plain {
            plain.ignore_unread_cells(&mut row);
        }
        if !columns.selection.select(&row, reading) {
            continue;
        }
        match ballots.add_ballot(&row, 1, reading, &mark) {
            Ok((tally, mark)) => ballots.record_number(&row, tally, mark, reading),
            Err((reason, contest, station)) => rejected.push((row.place, contest, station, reason)),
        }
    }
    for ballot in &mut reading.numbered {
        ballot.column = sheet.line_and_column(ballot.origin.place, columns.number).1;
    }
    for (place, contest, station, reason) in rejected {
        reading.reject(columns.scope, sheet, place, (contest, station.as_deref()), &reason);
    }
    Ok(())
}

/// An accumulator that tallies ballots by station.
struct BallotCounter<'a> {
    columns: &'a BallotColumns<'a>,
    plain: Option<&'a PlainRules>,
    within: Vec<usize>,
    /// The tallies of each contest, station name and group: one, unless the station serves several constituencies.
    stations: FxHashMap<(usize, String, Option<String>), Vec<usize>>,
    /// The columns that locate a row: contest, station, region, constituency and group.
    places: Vec<usize>,
    /// The tally index for the location cells of each counted row, and a buffer for those cells.
    known: KeyIds,
    cells: Vec<u8>,
}

/// The reason that a ballot is rejected, with its contest and station if they could be determined.
type Rejection = (Reason, Option<usize>, Option<String>);

impl BallotCounter<'_> {
    /// Tallies each row once per ballot in its group. Nothing is set aside here: rejected groups are read again row by
    /// row.
    fn read_groups(
        &mut self,
        sheet: &mut Sheet,
        groups: &mut GroupedRows,
        reading: &mut SourceRows,
        mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
    ) -> Result<(), Error> {
        let to_u32 = |number: usize| u32::try_from(number).map_err(|_| Error::internal("too many groups"));
        let BallotColumns { scope, source, selection, votes, .. } = self.columns;
        let skipping = source.rules.skip.iter().map(|rule| sheet.column(&rule.column, scope.file).ok());
        let placing: Vec<usize> =
            skipping.flatten().chain(selection.columns()).chain([&self.places[..], &self.within].concat()).collect();
        let mut known = groups.coded.as_deref().and_then(|coded| KnownGroups::new(coded, votes, &placing));
        let select = |reading: &mut SourceRows, is_selected: bool, rows: u64| {
            if let Some(selected) = &mut reading.selected {
                selected.add(is_selected, usize::try_from(rows).map_err(|_| Error::internal("too many rows"))?);
            }
            Ok::<_, Error>(())
        };
        let mut next = 0;
        loop {
            let first = next;
            while let Some((outcome, vote)) = known.as_ref().and_then(|known| known.get(next, &reading.tallies)) {
                let (_, weight) = groups.rows[next];
                select(reading, vote.is_some(), weight)?;
                if let Some((tally, mark)) = vote {
                    reading.rows += weight;
                    reading.tallies[tally].add(mark, weight);
                }
                (groups.outcomes[next], next) = (outcome, next + 1);
            }
            if next > first {
                sheet.skip_to(groups.rows.get(next).map_or(sheet.content().len(), |(start, _)| *start));
            }
            let Some(row) = sheet.next_row()? else { return Ok(()) };
            let passed = groups.rows[next..].iter().take_while(|(start, _)| *start <= row.place.start).count();
            next += passed;
            let index = next - 1;
            // The scanner treats the lines between two stray quotes as one row, so they must be read individually.
            if passed == 0 {
                groups.outcomes[index] = GroupOutcome::NotCounted;
                continue;
            }
            let (weight, is_selected) = (groups.rows[index].1, selection.matches(&row));
            select(reading, is_selected, weight)?;
            let mut vote = None;
            if is_selected {
                let Ok((tally, mark)) = self.add_ballot(&row, weight, reading, &mark) else { continue };
                let within = self.within(&row);
                // Comparing two empty boxes is slow on some processors, and they are always equal.
                if groups.within.last().is_none_or(|last| !within.is_empty() && *last != within) {
                    groups.within.push(within);
                }
                let contest = to_u32(reading.tallies[tally].located.contest)?;
                groups.outcomes[index] = GroupOutcome::Counted { contest, within: to_u32(groups.within.len() - 1)? };
                vote = Some((tally, mark));
            } else {
                groups.outcomes[index] = GroupOutcome::OtherSource;
            }
            if let Some(known) = &mut known {
                known.insert(index, groups.outcomes[index], vote, &reading.tallies);
            }
        }
    }

    /// Adds `weight` copies of a row's ballot to its station's tally. Returns the tally's index and the mark.
    fn add_ballot(
        &mut self,
        row: &Row,
        weight: u64,
        reading: &mut SourceRows,
        mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
    ) -> Result<(usize, Mark), Rejection> {
        reading.rows += weight;
        let read = |located: &Located| match (mark(row, located)?, self.columns.number) {
            (_, Some(column)) if row.cell(column).is_empty() && !self.columns.source.ballots.number_optional => {
                Err(Reason::at(Code::CellEmpty, column))
            }
            (mark, _) => Ok(mark),
        };
        self.cells.clear();
        extend_key(&mut self.cells, row, &self.places);
        let known = if row.malformed.is_none() { self.known.get(&self.cells) } else { None };
        let known = known.and_then(|tally| Some((tally, read(&reading.tallies[tally].located).ok()?)));
        let (tally, mark) = if let Some(known) = known {
            known
        } else {
            let (scope, mut contest, mut name) = (self.columns.scope, None, String::new());
            let (mark, located) = self
                .locate(row, &mut contest, &mut name)
                .map_err(|reason| match self.plain {
                    Some(plain) => plain.explain(scope, contest, reason),
                    None => reason,
                })
                .and_then(|located| Ok((read(&located)?, located)))
                .map_err(|reason| (reason, contest, (!name.is_empty()).then(|| name.clone())))?;
            let tallies = self.stations.entry((located.contest, name, located.group().map(str::to_owned))).or_default();
            let existing = tallies.iter().copied().find(|&index| reading.tallies[index].located == located);
            let tally = existing.unwrap_or_else(|| {
                tallies.push(reading.tallies.len());
                let options = scope.ballot_paper(located.contest, located.ballot).len();
                reading.tallies.push(Tally::new(located, options));
                reading.tallies.len() - 1
            });
            self.known.insert(&self.cells, tally);
            (tally, mark)
        };
        reading.tallies[tally].add(&mark, weight);
        Ok((tally, mark))
    }

    /// Resolves a row's contest, station, constituency and region. `contest` and `name` are updated as far as possible,
    /// even on failure.
    fn locate(&self, row: &Row, contest: &mut Option<usize>, name: &mut String) -> Result<Located, Reason> {
        let BallotColumns { scope, locator, .. } = self.columns;
        self.plain.map_or(Ok(()), |plain| plain.check(row))?;
        if let Some(reason) = malformed(row) {
            return Err(reason);
        }
        let contest = *contest.insert(locator.contest(scope, row)?);
        locator.station_name(row, name)?;
        locator.locate(scope, contest, name, row)
    }

    /// Records a numbered ballot for the later check for duplicates.
    fn record_number(&self, row: &Row, tally: usize, mark: Mark, reading: &mut SourceRows) {
        let Some(column) = self.columns.number.filter(|column| !row.cell(*column).is_empty()) else { return };
        reading.numbered.push(NumberedBallot {
            number: row.cell(column).into(),
            identified_by: IdentifiedBy::Number,
            within: self.within(row),
            column: None,
            origin: reading.origin(row.place),
            contest: reading.tallies[tally].located.contest,
            entered: vec![(tally, mark)],
            weight: 1,
            moments: None,
            is_fully_counted: true,
        });
    }

    /// Returns the key of a row's numbering scope.
    fn within(&self, row: &Row) -> Box<[u8]> {
        let mut key = Vec::new();
        match self.plain {
            Some(plain) => key.extend(plain.source.to_le_bytes()),
            None => extend_key(&mut key, row, &self.within),
        }
        key.into()
    }
}
