//! Ballots, one a row: added up by station as they are read.
//!
//! A numbered ballot is also kept by its number until the numbers of all files have been compared, so that the second of two
//! ballots with one number can be taken out of the count again. A row may also stand for a group of ballots: see `ballot_groups`.

use std::collections::HashMap;

use saylau_ballots::groups::Group;
use saylau_tally::finding::Code;

use crate::readers::selection::Selection;
use crate::readers::source_rows::{Mark, Numbered, SourceRows, Tally, ToldBy, locate};
use crate::scope::{Located, Locator, Scope};
use saylau_definition::SourceSettings;
use saylau_sheets::error::Error;
use saylau_sheets::reason::Reason;
use saylau_sheets::sheet::{Row, Sheet};

/// The rows of a text that each stand for a group, and what becomes of them.
pub(crate) struct InGroups {
    /// Where each row starts, and how many ballots it stands for.
    rows: Vec<(usize, u64)>,
    /// One for each row.
    pub fates: Vec<Fate>,
    /// The cells within which ballots are numbered.
    pub within: Vec<Box<[u8]>>,
}

/// What becomes of the ballots of a group.
#[derive(Clone, Copy)]
pub(crate) enum Fate {
    /// They are set aside or passed over.
    NotCounted,
    /// They belong to another source.
    OfOthers,
    /// They count in a contest, and are numbered within the cells at this place of [`InGroups::within`].
    Counted { contest: u32, within: u32 },
}

impl InGroups {
    pub(crate) fn of(groups: &[Group]) -> Self {
        let rows = groups.iter().map(|group| (group.start, group.rows)).collect();
        Self { rows, fates: vec![Fate::NotCounted; groups.len()], within: Vec::new() }
    }
}

/// The columns that tell a ballot from all others.
pub(crate) struct Numbering {
    /// That of its number.
    pub ballot: Option<usize>,
    /// Those in each of whose values the numbers begin anew.
    within: Vec<usize>,
    /// Whether a ballot without a number counts.
    is_optional: bool,
}

impl Numbering {
    pub(crate) fn new(
        scope: &Scope,
        source: &SourceSettings,
        sheet: &Sheet,
        ballot: Option<usize>,
    ) -> Result<Self, Error> {
        let within = source.ballots.within.iter().map(|name| sheet.column(name, scope.file));
        Ok(Self { ballot, is_optional: source.ballots.number_optional, within: within.collect::<Result<_, _>>()? })
    }
}

/// Reads every row of a file; `mark` says what the ballot of a row says.
pub(crate) fn read(
    scope: &Scope,
    locator: &Locator,
    selection: &Selection,
    numbering: &Numbering,
    sheet: &mut Sheet,
    reading: &mut SourceRows,
    mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
) -> Result<(), Error> {
    let mut ballots = Ballots::new(scope, locator, numbering);
    if let Some(mut groups) = reading.in_groups.take() {
        ballots.read_groups(selection, sheet, &mut groups, reading, mark)?;
        reading.in_groups = Some(groups);
        return Ok(());
    }
    let mut refused = Vec::new();
    while let Some(row) = sheet.next_row()? {
        if !selection.takes(&row, reading) {
            continue;
        }
        match ballots.enter(&row, 1, reading, &mark) {
            Ok((tally, mark)) => ballots.keep_number(&row, tally, mark, reading),
            Err((reason, contest, station)) => refused.push((row.place, contest, station, reason)),
        }
    }
    for ballot in &mut reading.numbered {
        ballot.column = sheet.line_and_column(ballot.origin.place, numbering.ballot).1;
    }
    for (place, contest, station, reason) in refused {
        reading.refuse(scope, sheet, place, (contest, station.as_deref()), &reason);
    }
    Ok(())
}

/// Adds up ballots by station, one after another.
struct Ballots<'a> {
    scope: &'a Scope<'a>,
    locator: &'a Locator,
    numbering: &'a Numbering,
    stations: Stations,
    name: String,
    /// The columns that say where a row belongs.
    places: Vec<usize>,
    /// Their cells in the last row that was counted, and its tally: most rows are of the station of the one before.
    last: Option<(Vec<Vec<u8>>, usize)>,
}

/// Why a ballot cannot be taken, and the contest and station it was about, as far as they were understood.
type Refused = (Reason, Option<usize>, Option<String>);

impl<'a> Ballots<'a> {
    /// No ballots yet.
    fn new(scope: &'a Scope, locator: &'a Locator, numbering: &'a Numbering) -> Self {
        let stations = Stations::new(scope.settings.contests.len());
        Self { scope, locator, numbering, stations, name: String::new(), places: locator.columns(), last: None }
    }

    /// Enters each row as often as it has ballots. Nothing is set aside here: the rows of such a group come again one by one.
    fn read_groups(
        &mut self,
        selection: &Selection,
        sheet: &mut Sheet,
        groups: &mut InGroups,
        reading: &mut SourceRows,
        mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
    ) -> Result<(), Error> {
        let small = |number: usize| u32::try_from(number).map_err(|_| Error::internal("too many groups"));
        let mut at = 0;
        while let Some(row) = sheet.next_row()? {
            at += groups.rows[at + 1..].iter().take_while(|(start, _)| *start <= row.place.start).count();
            let (times, is_own) = (groups.rows[at].1, selection.fits(&row));
            if let Some(selected) = &mut reading.selected {
                selected.extend((0..times).map(|_| is_own));
            }
            if !is_own {
                groups.fates[at] = Fate::OfOthers;
            } else if let Ok((tally, _)) = self.enter(&row, times, reading, &mark) {
                let within = self.within(&row);
                if groups.within.last() != Some(&within) {
                    groups.within.push(within);
                }
                let contest = small(reading.tallies[tally].located.contest)?;
                groups.fates[at] = Fate::Counted { contest, within: small(groups.within.len() - 1)? };
            }
        }
        Ok(())
    }

    /// Enters the ballots of a row into the tally of their station, and gives that with what they say.
    fn enter(
        &mut self,
        row: &Row,
        times: u64,
        reading: &mut SourceRows,
        mark: impl Fn(&Row, &Located) -> Result<Mark, Reason>,
    ) -> Result<(usize, Mark), Refused> {
        reading.rows += times;
        let read = |located: &Located| match (mark(row, located)?, self.numbering.ballot) {
            (_, Some(column)) if row.cell(column).is_empty() && !self.numbering.is_optional => {
                Err(Reason::at(Code::CellEmpty, column))
            }
            (mark, _) => Ok(mark),
        };
        let is_last = |cells: &[Vec<u8>]| self.places.iter().zip(cells).all(|(column, cell)| row.cell(*column) == cell);
        let last = self.last.as_ref().filter(|(cells, _)| row.malformed.is_none() && is_last(cells));
        let known = last.and_then(|(_, tally)| Some((*tally, read(&reading.tallies[*tally].located).ok()?)));
        let (tally, mark) = if let Some(known) = known {
            known
        } else {
            let mut contest = None;
            self.name.clear();
            let (mark, located) = locate(self.scope, self.locator, row, &mut contest, &mut self.name)
                .and_then(|located| Ok((read(&located)?, located)))
                .map_err(|reason| (reason, contest, (!self.name.is_empty()).then(|| self.name.clone())))?;
            let tally = self.stations.tally(self.scope, located, &self.name, reading);
            let (cells, last) = self.last.get_or_insert_with(|| (vec![Vec::new(); self.places.len()], tally));
            cells.iter_mut().zip(&self.places).for_each(|(cell, column)| row.cell(*column).clone_into(cell));
            *last = tally;
            (tally, mark)
        };
        reading.tallies[tally].enter(&mark, times);
        Ok((tally, mark))
    }

    fn keep_number(&self, row: &Row, tally: usize, mark: Mark, reading: &mut SourceRows) {
        let Some(column) = self.numbering.ballot.filter(|column| !row.cell(*column).is_empty()) else { return };
        reading.numbered.push(Numbered {
            number: row.cell(column).into(),
            told_by: ToldBy::Number,
            within: self.within(row),
            column: None,
            origin: reading.origin(row.place),
            contest: reading.tallies[tally].located.contest,
            entered: vec![(tally, mark)],
            times: 1,
            whole: true,
        });
    }

    /// The cells within which a row is numbered, each with a byte behind it that no text has.
    fn within(&self, row: &Row) -> Box<[u8]> {
        self.numbering.within.iter().flat_map(|column| row.cell(*column).iter().copied().chain([0xff])).collect()
    }
}

/// The tallies of a reading by station.
struct Stations {
    /// For each contest, the tallies of a station: one, unless it serves several constituencies.
    index: Vec<HashMap<String, Vec<usize>>>,
}

impl Stations {
    fn new(contests: usize) -> Self {
        Self { index: vec![HashMap::new(); contests] }
    }

    fn tally(&mut self, scope: &Scope, located: Located, name: &str, reading: &mut SourceRows) -> usize {
        let tallies = match self.index[located.contest].get_mut(name) {
            Some(tallies) => tallies,
            None => self.index[located.contest].entry(name.to_owned()).or_default(),
        };
        let known = tallies.iter().copied().find(|&at| reading.tallies[at].located == located);
        known.unwrap_or_else(|| {
            tallies.push(reading.tallies.len());
            let options = scope.ballot(located.contest, located.ballot).len();
            reading.tallies.push(Tally::of_options(located, options));
            reading.tallies.len() - 1
        })
    }
}
