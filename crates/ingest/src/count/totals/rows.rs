//! Extracts the figures from each row of a described table.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::Arc;

use saylau_manifest::{ContestSelector, Description, ElectionFile, Purpose, Settings, SourceSettings};
use saylau_sources::error::Error;
use saylau_sources::folder::Bytes;
use saylau_sources::reason::Reason;
use saylau_sources::reshaped::Reshaped;
use saylau_sources::sheet::{Malformed, Row, RowPlace, Sheet, one_line, text};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::text::Id;

use super::code_cache::CodeCache;
use super::columns::{ChoiceColumns, PlaceColumns, SummedColumns, TotalsColumns, columns, first_column};
use super::interner::Interner;
use super::packed::{Figure, PackedRows, PlaceKey};
use super::select::match_wildcard;
use super::shape;
use super::shared_table::{SharedTable, StationRules};
use crate::count::readers::selection::Selected;
use crate::count::readers::source_rows::{CellPlace, SourceRows, malformed, not_a_number, record_skipped};
use crate::count::readers::unused::UnusedTracker;
use crate::count::readers::versions::parse_version;
use crate::count::stored_formats::layouts::StrictRules;

/// The most rows that are searched at a time for one of another width, so that a search is not repeated often.
const MAX_RUN: usize = 256;

/// The settings needed to read one described source.
pub(crate) struct Context<'a> {
    pub file: &'a ElectionFile,
    pub settings: &'a Settings,
    pub source: &'a SourceSettings,
    pub description: &'a Description,
}

/// Why a row cannot be counted, and its place if known.
pub(crate) struct Rejection {
    pub place: Option<PlaceKey>,
    pub reason: Reason,
}

/// A row that cannot be counted, with its location and its text.
pub(crate) struct RejectedFigures {
    pub location: RowPlace,
    pub cell: CellPlace,
    pub rejection: Rejection,
    pub text: String,
}

/// The rows extracted from one described file for one source.
#[derive(Default)]
pub(crate) struct Extract {
    pub(super) source_file: usize,
    pub(super) columns: PlaceColumns,
    /// The first column that names a choice, if any does.
    pub(super) choice_column: Option<usize>,
    /// Whether the table has figures that are not read.
    pub(super) has_other_figures: bool,
    pub found: PackedRows,
    /// The total and subtotal rows.
    pub(super) totals: PackedRows,
    pub rejected: Vec<RejectedFigures>,
    /// The rows in `found` whose figure is unreadable. Faults of their place or choice are reported first.
    pub unreadable: BTreeMap<RowPlace, Reason>,
    /// The cells that are not whole numbers and count as zero until they are corrected.
    pub(super) pending: Vec<(RowPlace, PlaceKey, Figure, Reason)>,
}

impl Extract {
    /// Replaces each interned id by its entry in `ids`. Each row must have one figure, and none may be a total.
    pub(super) fn renumbered(mut self, ids: &[u32]) -> Self {
        let id = |old: u32| ids[old as usize];
        let renumber = |place: PlaceKey| PlaceKey {
            contest: id(place.contest),
            constituency: id(place.constituency),
            region: id(place.region),
            station: id(place.station),
            version: id(place.version),
            group: id(place.group),
        };
        std::mem::take(&mut self.found).for_each_figure(|place, row, figure| {
            self.found.push(
                row,
                renumber(place),
                &[Figure { choice: id(figure.choice), part: id(figure.part), ..*figure }],
            );
        });
        for RejectedFigures { rejection, .. } in &mut self.rejected {
            rejection.place = rejection.place.map(renumber);
        }
        self
    }
}

/// Returns the index of the contest of all the source's rows, if it has a fixed one.
pub(super) fn fixed_contest(source: &SourceSettings) -> Option<usize> {
    if let ContestSelector::Fixed(contest) = source.contest { Some(contest) } else { None }
}

/// Maps a row of a reshaped table back to its location in the original file.
fn place_in_file(reshaped: Option<&Reshaped>, location: RowPlace) -> RowPlace {
    let Some(reshaped) = reshaped else { return location };
    usize::try_from(location.line - 1).ok().and_then(|line| reshaped.places.get(line)).copied().unwrap_or_default()
}

/// The outcome of processing a row.
pub(crate) enum RowOutcome {
    /// The row's figures were added to those of this place.
    Counted(PlaceKey),
    Rejected(Rejection),
    /// The row is a whole protocol or a total, is skipped, or belongs to another source.
    Done,
}

/// Reads the rows of one described table and accumulates their figures.
pub(crate) struct TableReader<'a> {
    pub context: &'a Context<'a>,
    pub columns: TotalsColumns,
    strict: Option<&'a StrictRules<'a>>,
    reshaped: Option<&'a Reshaped>,
    pub texts: &'a mut Interner,
    pub unused: UnusedTracker,

    pub reading: SourceRows,
    pub extract: Extract,
    /// The columns in which an empty cell has the value of the one above it.
    pub merged: Vec<usize>,
    /// The place of the previous row. `figures` contains the figures of the last row that had any.
    pub previous: PlaceKey,
    pub figures: Vec<Figure>,
    /// A scratch buffer for names that span several cells.
    pub name: String,
}

impl<'a> TableReader<'a> {
    /// Opens the file of a source without a layout.
    pub(super) fn open(
        context: &'a Context<'a>,
        source_file: usize,
        bytes: &'a Bytes,
        reshaped: Option<&'a Reshaped>,
        texts: &'a mut Interner,
    ) -> Result<(Self, Sheet<'a>), Error> {
        let sheet = shape::open(context, bytes, reshaped)?;
        let table = Self::new(context, source_file, &sheet, None, texts)?;
        let sheet = sheet.with_merged(table.merged.clone());
        Ok((Self { reshaped, ..table }, sheet))
    }

    /// Creates a reader for rows under the header of `sheet`.
    pub(crate) fn new(
        context: &'a Context<'a>,
        source_file: usize,
        sheet: &Sheet,
        strict: Option<&'a StrictRules<'a>>,
        texts: &'a mut Interner,
    ) -> Result<Self, Error> {
        let Context { source, description, .. } = *context;
        let (mut columns, mut mapping) = columns(context, sheet, texts)?;
        if let Some(strict) = strict {
            strict.add_columns(description, sheet, &mut columns, &mut mapping);
        }
        let merged = description.merged.iter().map(|name| first_column(sheet, name, context.file));
        let merged: Vec<usize> = merged.collect::<Result<_, _>>()?;
        let is_filtered = !columns.keep.is_empty() || !source.only.is_empty() || source.skips_other_contests;
        let (mapping, selected) = (Some(Arc::new(mapping)), is_filtered.then(Selected::default));
        Ok(Self {
            unused: UnusedTracker::new(sheet, &[columns.used().as_slice(), &merged, &columns.not_votes].concat()),
            reading: SourceRows { source_file, mapping, selected, ..SourceRows::default() },
            extract: Extract::default(),
            merged,
            previous: PlaceKey::default(),
            figures: Vec::new(),
            name: String::new(),
            reshaped: None,
            context,
            columns,
            strict,
            texts,
        })
    }

    /// Reads every row of `sheet`, which starts at byte `offset` in its file.
    pub(crate) fn read(&mut self, sheet: &mut Sheet, offset: usize) -> Result<(), Error> {
        let (reshaped, last_place_column) = (self.reshaped, self.columns.place.last());
        let in_file = |location: RowPlace| {
            place_in_file(reshaped, RowPlace { start: offset + location.start, end: offset + location.end, ..location })
        };
        let mut header = self.context.description.header.last;
        if offset == 0 && header == 1 && sheet.shares_first_line() {
            sheet.next_row()?;
            header = 0;
        }
        let (lines, mut place_is_known) = (self.lines(header), false);
        while let Some(mut row) = sheet.next_row()? {
            // In a sorted table most rows have the same place as the row above.
            let place =
                (std::mem::take(&mut place_is_known) && row.repeats(last_place_column)).then_some(self.previous);
            let location = row.place;
            if !lines.contains(&location.line) {
                continue;
            }
            match self.process_row(&mut row, in_file(location), place) {
                RowOutcome::Counted(_) => place_is_known = true,
                RowOutcome::Rejected(rejection) => {
                    let mut cell = CellPlace::new(sheet, location, rejection.reason.column);
                    if reshaped.is_some() {
                        (cell.place.line, cell.place.column) = (in_file(location).line, None);
                    }
                    let text = sheet.text(location);
                    self.extract.rejected.push(RejectedFigures { location: in_file(location), cell, rejection, text });
                }
                RowOutcome::Done => {}
            }
        }
        Ok(())
    }

    /// Reads the rows of the file from its dictionary-encoded form. `sheet` has the start of its text. Stops and
    /// returns `false` if the text has to be parsed instead, as for a rejected row, which is quoted verbatim.
    pub(super) fn read_shared(&mut self, sheet: &mut Sheet, shared: &mut SharedTable) -> bool {
        let (&Context { file, source, description, .. }, coded) = (self.context, Arc::clone(&shared.file));
        let (table, lines) = (&coded.rows, self.lines(description.header.last));
        let Some(width) = sheet.width().filter(|width| *width <= table.columns().len()) else { return false };
        let data = table.lines().count_below(*lines.start())..table.lines().count_below(lines.end().saturating_add(1));
        if !(description.merged.is_empty() && source.rules.merged.is_empty() && source.rules.skip.is_empty())
            || file.extra().corrects_cells
            || sheet.shares_first_line()
            || !table.can_replace(sheet.content(), source.opening.delimiter)
            || table.overlong().iter().any(|row| data.contains(row))
        {
            return false;
        }
        let own = shared.rows_to_read(sheet, &self.columns, (source.rules.cells, file.extra().flags.joins_lines));
        let station_rules = StationRules::new(&self.columns, source.rules.cells);
        let (mut known, mut next) =
            (CodeCache::new(&self.columns, table, shared.take_stations(&station_rules)), data.start);
        let ranges = own.as_ref().map_or(std::slice::from_ref(&data), |own| own.ranges());
        for (number, range) in ranges.iter().enumerate() {
            // The rows of one contest are often far apart.
            if let Some(later) = ranges.get(number + 4) {
                table.prefetch(later.start);
            }
            let mut range = range.start.max(data.start)..range.end.min(data.end);
            if range.is_empty() {
                continue;
            }
            record_selection(&mut self.reading.selected, false, range.start - next);
            next = range.end;
            while let Some(mut index) = range.next() {
                let mut known = if table.widths().index_at(index) == width { known.as_mut() } else { None };
                if let Some(known) = &mut known {
                    let end = table.widths().run_end(index..range.end.min(index + MAX_RUN));
                    let unknown = known.read(index..end, &mut self.extract.found);
                    record_selection(&mut self.reading.selected, true, unknown - index);
                    (index, range.start) = (unknown, end.min(unknown + 1));
                    if unknown == end {
                        continue;
                    }
                }
                let location = table.place(index);
                let Some(mut row) = sheet.next_row_of(table.cells(index), location) else { continue };
                match (self.process_row(&mut row, location, None), known, &self.figures[..]) {
                    (RowOutcome::Rejected(..), ..) => return false,
                    (RowOutcome::Counted(place), Some(known), [figure]) if !figure.is_unreported => {
                        known.insert(index, &row, place, *figure);
                    }
                    _ => {}
                }
            }
        }
        record_selection(&mut self.reading.selected, false, data.end.saturating_sub(next));
        shared.stations = known.map(|known| (station_rules, known.finish(&mut self.unused)));
        true
    }

    /// Returns the range of data lines, given that the header ends on line `header`.
    fn lines(&self, header: u64) -> RangeInclusive<u64> {
        self.context.description.lines.map_or(header + 1..=u64::MAX, |lines| lines.first..=lines.last)
    }

    /// Extracts the figures from the row at `location`. `place` is the row's place key, if already known.
    pub(crate) fn process_row(&mut self, row: &mut Row, location: RowPlace, place: Option<PlaceKey>) -> RowOutcome {
        if let Some(strict) = self.strict {
            return strict.process_row(self, row, place).unwrap_or_else(RowOutcome::Rejected);
        }
        let Context { file, settings, source, .. } = *self.context;
        let joins_lines = file.extra().flags.joins_lines;
        let Self { columns, texts, name, figures, .. } = self;
        if row.malformed.is_some() && source.ballots.flags.tolerates_unused_cells && has_used_cells(row, columns.width)
        {
            row.malformed = None;
        }
        let matches_any =
            |rules: &[(usize, Vec<String>)]| rules.iter().any(|rule| matches_rule(rule, row, joins_lines));
        let is_dropped = matches_any(&columns.drop);
        let is_total = !is_dropped && matches_any(&columns.total);
        if is_dropped || (is_total && row.malformed.is_some() && !source.ballots.flags.checks_total_rows) {
            return self.skip(location);
        }
        // A total row may omit the last columns. If an earlier cell is missing instead, the totals will not match.
        if is_total && matches!(row.malformed, Some(Malformed::Length { cells, expected }) if cells < expected) {
            row.malformed = None;
        }
        let place = place.unwrap_or_else(|| columns.place(row, self.previous, texts, name));
        self.previous = place;
        let known = !source.skips_other_contests
            || fixed_contest(source).is_some()
            || find_contest(settings, texts.text(place.contest)).is_some();
        let is_selected =
            (columns.keep.iter().all(|rule| matches_rule(rule, row, joins_lines)) && known) || row.malformed.is_some();
        if !is_total {
            record_selection(&mut self.reading.selected, is_selected, 1);
        }
        if !is_selected {
            return if is_total { self.skip(location) } else { RowOutcome::Done };
        }
        let is_correctable =
            file.extra().corrects_cells && source.purpose == Purpose::Count && source.versions.is_none();
        let mut pending = (is_correctable && !is_total).then(Vec::new);
        let result = match malformed(row) {
            Some(reason) => Err((None, reason)),
            // A total row needs no station.
            None if place.station == 0 && !is_total => {
                Err((None, Reason::at(Code::CellEmpty, columns.place.station[0])))
            }
            None => {
                let version = if is_total { None } else { source.versions.as_ref().zip(columns.place.version) };
                let result = version
                    .map_or(Ok(()), |(settings, column)| parse_version(settings, row, column).map(drop))
                    .and_then(|()| {
                        columns.figures(
                            row,
                            is_total && source.ballots.flags.checks_total_rows,
                            texts,
                            RowBuffers { name, figures, pending: &mut pending },
                        )
                    });
                result.map_err(|reason| ((!is_total).then_some(place), reason))
            }
        };
        if !is_total {
            self.unused.observe(row);
        }
        match result {
            Ok(()) if is_total => {
                self.extract.totals.push(location, place, figures);
                self.skip(location)
            }
            Ok(()) => {
                self.extract.found.push(location, place, figures);
                for (figure, reason) in pending.into_iter().flatten() {
                    self.extract.pending.push((location, place, figure, reason));
                }
                if columns.groups.is_empty() && !self.unused.is_empty() {
                    assess_unused(self.context, texts, &mut self.unused, ReadRow { row, place, figures });
                }
                RowOutcome::Counted(place)
            }
            Err(_) if is_total && !source.ballots.flags.checks_total_rows => self.skip(location),
            Err((place, reason)) => {
                if is_total {
                    record_selection(&mut self.reading.selected, true, 1);
                }
                RowOutcome::Rejected(Rejection { place, reason })
            }
        }
    }

    fn skip(&mut self, row: RowPlace) -> RowOutcome {
        record_skipped(&mut self.reading.skipped, row.line);
        RowOutcome::Done
    }

    /// Returns the reading, and the rows that are yet to be grouped by station.
    pub(crate) fn finish(self, sheet: &Sheet) -> (SourceRows, Extract) {
        let Self { columns, unused, mut reading, extract, .. } = self;
        reading.rows = extract.found.rows + (extract.rejected.len() + reading.protocols.len()) as u64;
        let has_other_figures = unused.has_figures() || !columns.not_votes.is_empty();
        reading.unused = Some(unused.columns(sheet));
        let (source_file, choice_column) = (reading.source_file, columns.groups.first().map(|group| group.choice[0]));

        (reading, Extract { source_file, has_other_figures, columns: columns.place, choice_column, ..extract })
    }
}

/// Records whether the next `rows` belong to the source. Does nothing if the source has no row filter.
#[inline]
fn record_selection(selected: &mut Option<Selected>, is_selected: bool, rows: usize) {
    if let Some(selected) = selected {
        selected.add(is_selected, rows);
    }
}

/// Returns `true` if the first `used` cells of a row of the wrong length are intact. That is the case if the row only
/// lacks unused trailing cells, or if its extra cells are empty or continue a free-text remark.
fn has_used_cells(row: &Row, used: usize) -> bool {
    let Some(Malformed::Length { cells, expected }) = row.malformed else { return false };
    let is_harmless =
        |index: usize| row.cell(index).first().is_none_or(|first| used < expected && !first.is_ascii_digit());
    row.cells.iter().all(|cell| std::str::from_utf8(cell).is_ok())
        && if cells < expected {
            // An empty last cell may be the unused cell, shifted left by a missing figure.
            cells >= used && !row.cell(cells - 1).is_empty()
        } else {
            (used.max(expected - 1)..cells).all(is_harmless)
        }
}

/// A row with what was read from it.
#[derive(Clone, Copy)]
struct ReadRow<'a> {
    row: &'a Row<'a>,
    place: PlaceKey,
    figures: &'a [Figure],
}

/// Feeds a station's row to the heuristic that detects unused columns which may contain votes.
fn assess_unused(cx: &Context, texts: &Interner, unused: &mut UnusedTracker, ReadRow { row, place, figures }: ReadRow) {
    let contest = fixed_contest(cx.source).or_else(|| find_contest(cx.settings, texts.text(place.contest)));
    let constituency = Id::new(texts.text(place.constituency)).unwrap_or_else(|_| Id::nation());
    let (mut votes, mut accounts) = (0_u64, Vec::new());
    for figure in figures {
        match Account::from_name(cx.description.meaning(texts.text(figure.choice))) {
            Some(account) => accounts.push((account, figure.number)),
            None => votes = votes.saturating_add(figure.number),
        }
    }
    if let (Some(contest), false) = (contest, figures.is_empty()) {
        unused.assess_figures(row, contest, &constituency, votes, &accounts);
    }
}

/// Returns the index of the contest with this identifier.
fn find_contest(settings: &Settings, name: &str) -> Option<usize> {
    settings.election.contests.iter().position(|contest| contest.id.as_str() == name)
}

/// Returns `true` if the row's cell in the rule's column matches one of the rule's `*` patterns.
fn matches_rule((column, texts): &(usize, Vec<String>), row: &Row, joins_lines: bool) -> bool {
    matches_any_pattern(text(row.cell(*column)), texts, joins_lines)
}

/// Returns `true` if a cell matches one of the `*` patterns in `texts`.
pub(crate) fn matches_any_pattern(cell: &str, texts: &[String], joins_lines: bool) -> bool {
    let joined = if joins_lines { one_line(cell) } else { cell.into() };
    texts.iter().any(|text| {
        match_wildcard(text, cell).is_some() || (joined != cell && match_wildcard(text, joined.trim()).is_some())
    })
}

/// The buffers that the figures of a row are read into.
struct RowBuffers<'a> {
    name: &'a mut String,
    figures: &'a mut Vec<Figure>,
    pending: &'a mut Option<Vec<(Figure, Reason)>>,
}

impl TotalsColumns {
    /// Interns a row's contest, constituency, region, version and station; the station is 0 if the row names none.
    pub(crate) fn place(&self, row: &Row, previous: PlaceKey, texts: &mut Interner, name: &mut String) -> PlaceKey {
        let PlaceColumns { contest, station, region, constituency, version, group } = &self.place;
        let mut cell = |previous: u32, column: &Option<usize>| {
            let Some(column) = column else { return 0 };
            let cell = row.cell(*column);
            texts.predict_after(previous, cell).unwrap_or_else(|| texts.intern_after(previous, text(cell)))
        };
        PlaceKey {
            region: cell(previous.region, region),
            constituency: cell(previous.constituency, constituency),
            version: cell(previous.version, version),
            group: cell(previous.group, group),
            contest: intern_cells(row, contest, previous.contest, texts, name),
            station: intern_cells(row, station, previous.station, texts, name),
        }
    }

    /// Replaces the contents of `figures` with this row's figures. Figures repeated in every row of a station come
    /// last. If `is_total` is set, the name or the figure may be missing. If there is a list of `pending` cells, a cell
    /// that is not a whole number is added to it instead of failing the row.
    fn figures(
        &self,
        row: &Row,
        is_total: bool,
        texts: &mut Interner,
        RowBuffers { name, figures, pending }: RowBuffers,
    ) -> Result<(), Reason> {
        // A correction cannot tell apart the cells of a sum. A repeated figure is left out, since zero would conflict
        // with the station's other rows.
        let mut defer = |reason, is_one_cell: bool, figure: Figure| match pending {
            Some(pending) if is_one_cell => {
                pending.push((figure, reason));
                Ok((!figure.repeats).then_some(0))
            }
            _ => Err(reason),
        };
        let last = figures.last().map_or((0, 0), |figure| (figure.part, figure.choice));
        figures.clear();
        let part = if self.parts.is_empty() { 0 } else { intern_cells(row, &self.parts, last.0, texts, name) };
        for ChoiceColumns { choice, votes } in &self.groups {
            let choice_id = intern_cells(row, choice, last.1, texts, name);
            let figure = Figure { choice: choice_id, part, ..Figure::default() };
            let sum = self.sum(row, votes.iter().map(|column| (*column, false)), false);
            let Some(number) = sum.or_else(|reason| defer(reason, votes.len() == 1, figure))? else {
                if self.groups.len() == 1 && !self.empty_is_zero && !is_total {
                    return Err(Reason::at(Code::CellEmpty, votes[0]));
                }
                if self.keeps_empty && choice_id != 0 && !is_total {
                    figures.push(Figure { is_unreported: true, ..figure });
                }
                continue;
            };
            if choice_id == 0 && !self.allows_empty_choice && !is_total {
                return Err(Reason::at(Code::CellEmpty, choice[0]));
            }
            figures.push(Figure { number, ..figure });
        }
        let repeats = !self.groups.is_empty();
        for SummedColumns { choice, is_account, columns } in &self.sums {
            let figure = Figure { choice: *choice, part: if repeats { 0 } else { part }, repeats, ..Figure::default() };
            let sum = self.sum(row, columns.iter().copied(), *is_account);
            if let Some(number) = sum.or_else(|reason| defer(reason, matches!(columns[..], [(_, false)]), figure))? {
                figures.push(Figure { number, ..figure });
            }
        }
        Ok(())
    }

    /// Sums the cells in `columns`, subtracting the flagged ones. Returns `None` if all cells are empty or, for an
    /// account, if any cell is empty, since a partial sum would be misleading.
    fn sum(
        &self,
        row: &Row,
        mut columns: impl ExactSizeIterator<Item = (usize, bool)>,
        is_account: bool,
    ) -> Result<Option<u64>, Reason> {
        let number = |column: usize| {
            let cell = row.cell(column);
            if cell.is_empty() || self.empty.iter().any(|empty| empty.as_bytes() == cell) {
                return Ok(None);
            }
            row.whole_number(cell).map(Some).ok_or_else(|| not_a_number(column, cell))
        };
        let count = columns.len();
        let Some(first) = columns.next() else { return Ok(None) };
        if let (1, (column, false)) = (count, first) {
            return number(column);
        }
        let (mut sum, mut filled) = (0_i128, 0);
        for (column, minus) in std::iter::once(first).chain(columns) {
            let Some(number) = number(column)? else { continue };
            sum += if minus { -i128::from(number) } else { i128::from(number) };
            filled += 1;
        }
        if filled == 0 || (is_account && filled < count) {
            return Ok(None);
        }
        u64::try_from(sum)
            .map(Some)
            .map_err(|_| Reason::at(Code::VotesNotANumber, first.0).text("cell", sum.to_string()))
    }
}

/// Interns the non-empty cells of `columns`, joined by `/`. `previous` is the previous row's id, used as a hint, and
/// `name` is a scratch buffer.
fn intern_cells(row: &Row, columns: &[usize], previous: u32, texts: &mut Interner, name: &mut String) -> u32 {
    if let [only] = columns {
        let cell = row.cell(*only);
        return texts
            .predict_after(previous, cell)
            .unwrap_or_else(|| texts.intern_after(previous, &one_line(text(cell))));
    }
    name.clear();
    for cell in columns.iter().map(|column| text(row.cell(*column))).filter(|cell| !cell.is_empty()) {
        if !name.is_empty() {
            name.push('/');
        }
        name.push_str(&one_line(cell));
    }
    texts.intern_after(previous, name)
}
