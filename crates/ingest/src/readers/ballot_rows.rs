//! Tallies files with one ballot per row, by station, as they are read.
//!
//! Numbered ballots are also kept until the numbers of all files have been compared, so that duplicates can be
//! subtracted again. A row may also represent a group of ballots: see `ballot_groups`.

use rustc_hash::FxHashMap;
use saylau_sources::ballots::groups::Group;
use saylau_tally::finding::Code;

use crate::cvr::key_ids::KeyIds;
use crate::readers::plain::PlainRules;
use crate::readers::selection::Selection;
use crate::readers::source_rows::{IdentifiedBy, Mark, NumberedBallot, SourceRows, Tally, locate};
use crate::scope::{Located, Locator, Scope};
use saylau_manifest::SourceSettings;
use saylau_sources::error::Error;
use saylau_sources::reason::Reason;
use saylau_sources::sheet::{Row, Sheet};

/// The rows that each represent a group of identical ballots, and each group's outcome.
pub(crate) struct GroupedRows {
    /// Each row's byte offset and number of ballots.
    rows: Vec<(usize, u64)>,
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
    pub(crate) fn new(groups: &[Group]) -> Self {
        let rows = groups.iter().map(|group| (group.start, group.rows)).collect();
        Self { rows, outcomes: vec![GroupOutcome::NotCounted; groups.len()], within: Vec::new() }
    }
}

/// The columns that identify a ballot uniquely.
pub(crate) struct Numbering {
    /// The column of the ballot number.
    pub ballot: Option<usize>,
    /// The columns that scope the numbers: numbering restarts for each of their values.
    within: Vec<usize>,
    /// Whether ballots without a number are counted.
    is_optional: bool,
    /// The rules of the source, if it is plain.
    pub plain: Option<PlainRules>,
}

impl Numbering {
    pub(crate) fn new(
        scope: &Scope,
        source: &SourceSettings,
        sheet: &Sheet,
        ballot: Option<usize>,
    ) -> Result<Self, Error> {
        let within = source.ballots.within.iter().map(|name| sheet.column(name, scope.file));
        Ok(Self {
            ballot,
            is_optional: source.ballots.number_optional,
            within: within.collect::<Result<_, _>>()?,
            plain: None,
        })
    }
}

/// Tallies every ballot row of a sheet into `reading`; `mark` interprets a row's vote.
pub(crate) fn read(
    scope: &Scope,
    locator: &Locator,
    selection: &Selection,
    numbering: &Numbering,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
    mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
) -> Result<(), Error> {
    let mut ballots = BallotCounter::new(scope, locator, numbering);
    if let Some(mut groups) = reading.grouped_rows.take() {
        ballots.read_groups(selection, sheet, &mut groups, reading, mark)?;
        reading.grouped_rows = Some(groups);
        return Ok(());
    }
    let mut rejected = Vec::new();
    while let Some(mut row) = sheet.next_row()? {
        numbering.plain.iter().for_each(|plain| plain.ignore_unread_cells(&mut row));
        if !selection.select(&row, reading) {
            continue;
        }
        match ballots.add_ballot(&row, 1, reading, &mark) {
            Ok((tally, mark)) => ballots.record_number(&row, tally, mark, reading),
            Err((reason, contest, station)) => rejected.push((row.place, contest, station, reason)),
        }
    }
    for ballot in &mut reading.numbered {
        ballot.column = sheet.line_and_column(ballot.origin.place, numbering.ballot).1;
    }
    for (place, contest, station, reason) in rejected {
        reading.reject(scope, sheet, place, (contest, station.as_deref()), &reason);
    }
    Ok(())
}

/// An accumulator that tallies ballots by station.
struct BallotCounter<'a> {
    scope: &'a Scope<'a>,
    locator: &'a Locator,
    numbering: &'a Numbering,
    stations: TallyIndex,
    name: String,
    /// The columns that locate a row: contest, station, region and constituency.
    places: Vec<usize>,
    /// The tally index for the location cells of each counted row, and a buffer for those cells.
    known: KeyIds,
    cells: Vec<u8>,
}

/// The reason that a ballot is rejected, with its contest and station if they could be determined.
type Rejection = (Reason, Option<usize>, Option<String>);

impl<'a> BallotCounter<'a> {
    /// Creates a counter with no ballots.
    fn new(scope: &'a Scope, locator: &'a Locator, numbering: &'a Numbering) -> Self {
        let stations = TallyIndex::new(scope.settings.contests.len());
        Self {
            scope,
            locator,
            numbering,
            stations,
            name: String::new(),
            places: locator.columns(),
            known: KeyIds::default(),
            cells: Vec::new(),
        }
    }

    /// Tallies each row once per ballot in its group. Nothing is set aside here: rejected groups are read again row by
    /// row.
    fn read_groups(
        &mut self,
        selection: &Selection,
        sheet: &mut Sheet,
        groups: &mut GroupedRows,
        reading: &mut SourceRows,
        mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
    ) -> Result<(), Error> {
        let to_u32 = |number: usize| u32::try_from(number).map_err(|_| Error::internal("too many groups"));
        let (mut index, mut previous) = (0, None);
        while let Some(row) = sheet.next_row()? {
            index += groups.rows[index + 1..].iter().take_while(|(start, _)| *start <= row.place.start).count();
            // The scanner treats the lines between two stray quotes as one row, so they must be read individually.
            if previous.replace(index) == Some(index) {
                groups.outcomes[index] = GroupOutcome::NotCounted;
                continue;
            }
            let (weight, is_selected) = (groups.rows[index].1, selection.matches(&row));
            if let Some(selected) = &mut reading.selected {
                selected.add(is_selected, usize::try_from(weight).map_err(|_| Error::internal("too many rows"))?);
            }
            if !is_selected {
                groups.outcomes[index] = GroupOutcome::OtherSource;
            } else if let Ok((tally, _)) = self.add_ballot(&row, weight, reading, &mark) {
                let within = self.within(&row);
                // Comparing two empty boxes is slow on some processors, and they are always equal.
                if groups.within.last().is_none_or(|last| !within.is_empty() && *last != within) {
                    groups.within.push(within);
                }
                let contest = to_u32(reading.tallies[tally].located.contest)?;
                groups.outcomes[index] = GroupOutcome::Counted { contest, within: to_u32(groups.within.len() - 1)? };
            }
        }
        Ok(())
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
        let read = |located: &Located| match (mark(row, located)?, self.numbering.ballot) {
            (_, Some(column)) if row.cell(column).is_empty() && !self.numbering.is_optional => {
                Err(Reason::at(Code::CellEmpty, column))
            }
            (mark, _) => Ok(mark),
        };
        self.cells.clear();
        for column in &self.places {
            self.cells.extend_from_slice(row.cell(*column));
            self.cells.push(0xff);
        }
        let known = self.known.get(&self.cells).filter(|_| row.malformed.is_none());
        let known = known.and_then(|tally| Some((tally, read(&reading.tallies[tally].located).ok()?)));
        let (tally, mark) = if let Some(known) = known {
            known
        } else {
            let mut contest = None;
            self.name.clear();
            let plain = self.numbering.plain.as_ref();
            let (mark, located) = plain
                .map_or(Ok(()), |plain| plain.check(row))
                .and_then(|()| locate(self.scope, self.locator, row, &mut contest, &mut self.name))
                .map_err(|reason| {
                    plain.into_iter().fold(reason, |reason, plain| plain.explain(self.scope, contest, reason))
                })
                .and_then(|located| Ok((read(&located)?, located)))
                .map_err(|reason| (reason, contest, (!self.name.is_empty()).then(|| self.name.clone())))?;
            let tally = self.stations.tally(self.scope, located, &self.name, reading);
            self.known.insert(&self.cells, tally);
            (tally, mark)
        };
        reading.tallies[tally].add(&mark, weight);
        Ok((tally, mark))
    }

    /// Records a numbered ballot for the later check for duplicates.
    fn record_number(&self, row: &Row, tally: usize, mark: Mark, reading: &mut SourceRows) {
        let Some(column) = self.numbering.ballot.filter(|column| !row.cell(*column).is_empty()) else { return };
        reading.numbered.push(NumberedBallot {
            number: row.cell(column).into(),
            identified_by: IdentifiedBy::Number,
            within: self.within(row),
            column: None,
            origin: reading.origin(row.place),
            contest: reading.tallies[tally].located.contest,
            entered: vec![(tally, mark)],
            weight: 1,
            is_fully_counted: true,
        });
    }

    /// Returns the key of a row's numbering scope: its `within` cells, each ended by a byte that UTF-8 never uses.
    fn within(&self, row: &Row) -> Box<[u8]> {
        if let Some(plain) = &self.numbering.plain {
            return plain.source.to_le_bytes().into();
        }
        self.numbering.within.iter().flat_map(|column| row.cell(*column).iter().copied().chain([0xff])).collect()
    }
}

/// An index from contest and station name to a reading's tallies.
struct TallyIndex {
    /// For each contest, the tallies of a station: one, unless it serves several constituencies.
    index: Vec<FxHashMap<String, Vec<usize>>>,
}

impl TallyIndex {
    fn new(contests: usize) -> Self {
        Self { index: vec![FxHashMap::default(); contests] }
    }

    /// Returns the index of the station's tally in `reading`, creating the tally if necessary.
    fn tally(&mut self, scope: &Scope, located: Located, name: &str, reading: &mut SourceRows) -> usize {
        let tallies = match self.index[located.contest].get_mut(name) {
            Some(tallies) => tallies,
            None => self.index[located.contest].entry(name.to_owned()).or_default(),
        };
        let known = tallies.iter().copied().find(|&index| reading.tallies[index].located == located);
        known.unwrap_or_else(|| {
            tallies.push(reading.tallies.len());
            let options = scope.ballot_paper(located.contest, located.ballot).len();
            reading.tallies.push(Tally::new(located, options));
            reading.tallies.len() - 1
        })
    }
}
