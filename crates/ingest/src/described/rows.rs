//! Extracts the figures from each row of a described table.

use saylau_definition::{ContestOf, Description, ElectionFile, Settings, SourceSettings};
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::folder::{Bytes, Folder, ReadFile};
use saylau_sheets::opening::{Digest, Opened, explain};
use saylau_sheets::reason::Reason;
use saylau_sheets::records::mend_line_ends;
use saylau_sheets::reshaped::Reshaped;
use saylau_sheets::sheet::{BYTE_ORDER_MARK, Malformed, Row, RowPlace, Shape, Sheet, Skipped, one_line, text};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::mapping::Mapping;
use saylau_tally::text::Id;

use super::columns::{ChoiceColumns, DescribedColumns, PlaceColumns, SummedColumns, columns, first_column, not_votes};
use super::found::{Figure, PackedRows, PlaceKey};
use super::interner::Interner;
use super::known::RowCache;
use super::select::match_wildcard;
use super::shape;
use crate::inputs::InputFile;
use crate::readers::source_rows::{CellPlace, malformed, not_a_number};
use crate::readers::unused::{UnusedColumns, UnusedTracker};

/// The settings needed to read one described source.
pub(super) struct Context<'a> {
    pub file: &'a ElectionFile,
    pub settings: &'a Settings,
    pub source: &'a SourceSettings,
    pub description: &'a Description,
}

/// A row that cannot be counted, with its location, its text and the reason.
pub(super) struct RejectedRow {
    pub at: RowPlace,
    pub cell: CellPlace,
    pub place: Option<PlaceKey>,
    pub reason: Reason,
    pub text: String,
}

/// Everything extracted from one described file for one source.
pub(crate) struct Extract {
    pub(super) usage: usize,
    pub(super) file: ReadFile,
    pub(super) mapping: Mapping,
    pub(super) columns: PlaceColumns,
    pub(super) found: PackedRows,
    /// The total and subtotal rows.
    pub(super) totals: PackedRows,
    pub(super) refused: Vec<RejectedRow>,
    pub(super) skipped: Skipped,
    pub(super) selected: Option<Vec<bool>>,
    pub(super) unused: UnusedColumns,
}

/// How many line numbers of skipped rows are listed in the finding.
const MAX_LISTED_LINES: usize = 10;

/// A file larger than this many bytes is streamed in blocks instead of being kept in memory.
const STREAMING_THRESHOLD: usize = 2 << 20;

/// The block size for streaming, small enough to still be in the CPU cache when its rows are parsed.
const BLOCK_BYTES: usize = 512 << 10;

/// Extracts the figures from a described file, streaming it if it is large.
pub(super) fn read(
    given: &Context,
    usage: usize,
    folder: &Folder,
    input: &InputFile,
    texts: &mut Interner,
) -> Result<Extract, Error> {
    let Description { each, tables, turned, .. } = given.description;
    if each.is_none()
        && tables.is_none()
        && !turned
        && let Some(opened) = folder.stream_text(&input.path, &input.opening, STREAMING_THRESHOLD as u64)
        && let Some(extract) = read_in_blocks(given, usage, &input.path, opened, texts)?
    {
        return Ok(extract);
    }
    let mut bytes = folder.read_text(&input.path, &input.opening)?;
    mend_line_ends(&mut bytes.content);
    let reshaped = shape::reshaped(&bytes, given.source, given.description)?;
    let (mut table, mut sheet) = TableReader::open(given, &bytes, reshaped.as_ref(), texts)?;
    table.read(&mut sheet, 0)?;
    let file =
        ReadFile { sha256: bytes.sha256.clone(), length: bytes.length, read_as: bytes.read_as.clone(), bytes: None };
    let mut extract = table.extract(&sheet, usage, file);
    extract.file.bytes = Some(bytes);
    Ok(extract)
}

/// Streams a large file block by block; `None` if its header or encoding cannot be determined from the first block, so
/// that the caller must read it whole.
fn read_in_blocks(
    given: &Context,
    usage: usize,
    path: &str,
    opened: Opened,
    texts: &mut Interner,
) -> Result<Option<Extract>, Error> {
    let Opened { text, read_as, stamp } = opened;
    let mut blocks = Blocks::new(text, given.source.opening.delimiter);
    let mut fill = |block: &mut Vec<u8>| blocks.read(block, BLOCK_BYTES).map_err(|error| explain(path, error));
    let mut first = Bytes { path: path.to_owned(), ..Bytes::default() };
    fill(&mut first.content)?;
    let Ok((mut table, mut sheet)) = TableReader::open(given, &first, None, texts) else { return Ok(None) };
    if sheet.lines() as u64 <= given.description.header.last
        || (first.content.is_ascii() && read_as.as_ref().is_some_and(|read_as| read_as.encoding.is_some()))
    {
        return Ok(None);
    }
    table.read(&mut sheet, 0)?;
    let mut before = first.content.strip_prefix(BYTE_ORDER_MARK).unwrap_or(&first.content).len();
    let (mut block, mut next) = (Vec::new(), Vec::new());
    fill(&mut block)?;
    while !block.is_empty() && sheet.is_utf8() {
        let (taken, filled) = rayon::join(|| sheet.go_on(&block, |rows| table.read(rows, before)), || fill(&mut next));
        taken.and(filled)?;
        before += block.len();
        std::mem::swap(&mut block, &mut next);
    }
    let whole = |Digest { sha256, length }| ReadFile { sha256, length, read_as, bytes: None };
    Ok(stamp.take().filter(|_| sheet.is_utf8()).map(|digest| table.extract(&sheet, usage, whole(digest))))
}

/// Maps a row of a reshaped table back to its location in the original file.
fn place_in_file(reshaped: Option<&Reshaped>, at: RowPlace) -> RowPlace {
    let Some(reshaped) = reshaped else { return at };
    usize::try_from(at.line - 1).ok().and_then(|line| reshaped.places.get(line)).copied().unwrap_or_default()
}

/// Reads the rows of one described table and accumulates their figures.
struct TableReader<'a> {
    given: &'a Context<'a>,
    columns: DescribedColumns,
    mapping: Mapping,
    reshaped: Option<&'a Reshaped>,
    texts: &'a mut Interner,
    unused: UnusedTracker,
    known: Option<RowCache>,
    found: PackedRows,
    totals: PackedRows,
    refused: Vec<RejectedRow>,
    skipped: Skipped,
    selected: Option<Vec<bool>>,
}

impl<'a> TableReader<'a> {
    fn open(
        given: &'a Context<'a>,
        bytes: &'a Bytes,
        reshaped: Option<&'a Reshaped>,
        texts: &'a mut Interner,
    ) -> Result<(Self, Sheet<'a>), Error> {
        let sheet = open(given, bytes, reshaped)?;
        let (columns, mapping) = columns(given, &sheet, texts)?;
        let merged = given.description.merged.iter().map(|name| first_column(&sheet, name, given.file));
        let merged = merged.collect::<Result<Vec<_>, _>>()?;
        let is_plain = reshaped.is_none() && merged.is_empty() && given.description.lines.is_none();
        let table = Self {
            known: RowCache::new(&columns, given.source.opening.delimiter).filter(|_| is_plain),
            unused: UnusedTracker::new(&sheet, &[columns.used(&merged), not_votes(given, &sheet)?].concat()),
            selected: (!columns.keep.is_empty() || given.source.leaves_out_others).then(Vec::new),
            found: PackedRows::default(),
            totals: PackedRows::default(),
            refused: Vec::new(),
            skipped: Skipped::default(),
            given,
            columns,
            mapping,
            reshaped,
            texts,
        };
        Ok((table, sheet.with_merged(merged)))
    }

    /// Reads every row of `sheet`, which starts at byte offset `before` in its file.
    fn read(&mut self, sheet: &mut Sheet, before: usize) -> Result<(), Error> {
        let Context { settings, source, description, .. } = *self.given;
        let (columns, texts) = (&self.columns, &mut *self.texts);
        let in_file = |at: RowPlace| {
            place_in_file(self.reshaped, RowPlace { start: before + at.start, end: before + at.end, ..at })
        };
        let (mut figures, last_of_place) = (Vec::new(), columns.place.last());
        let mut first = description.header.last + 1;
        if before == 0 && description.header.last == 1 && sheet.shares_first_line() {
            sheet.next_row()?;
            first = 1;
        }
        let lines = description.lines.map_or(first..=u64::MAX, |lines| lines.first..=lines.last);
        let (mut name, mut above, mut place_is_known) = (String::new(), PlaceKey::default(), false);

        while let Some(mut row) = sheet.next_row()? {
            if row.malformed.is_some() && source.is_revised() && has_used_cells(&row, columns.width) {
                row.malformed = None;
            }
            // In a sorted table most rows have the same place as the row above.
            let is_of_place_above = std::mem::take(&mut place_is_known) && row.repeats(last_of_place);
            if !lines.contains(&row.place.line) {
                continue;
            }
            let any = |rules: &[(usize, Vec<String>)]| rules.iter().any(|rule| matches_rule(rule, &row));
            let is_dropped = any(&columns.drop);
            let is_total = !is_dropped && any(&columns.total);
            if is_dropped || (is_total && row.malformed.is_some() && !source.is_revised()) {
                skip(&mut self.skipped, in_file(row.place));
                continue;
            }
            // A total need not sum the last columns. If a cell is lost before them, its figures will not add up.
            if is_total && matches!(row.malformed, Some(Malformed::Length { cells, expected }) if cells < expected) {
                row.malformed = None;
            }
            let place = if is_of_place_above { above } else { columns.place(&row, above, texts, &mut name) };
            (above, place_is_known) = (place, true);
            let known = !source.leaves_out_others
                || matches!(source.contest, ContestOf::Source(_))
                || contest_named(settings, texts.text(place.contest)).is_some();
            let own = columns.keep.iter().all(|rule| matches_rule(rule, &row)) && known;
            if !is_total && let Some(selected) = &mut self.selected {
                selected.push(own || row.malformed.is_some());
            }
            if !own && row.malformed.is_none() {
                if is_total {
                    skip(&mut self.skipped, in_file(row.place));
                }
                continue;
            }
            let taken = match malformed(&row) {
                Some(reason) => Err((None, reason)),
                // A total row needs no station.
                None if place.station == 0 && !is_total => {
                    Err((None, Reason::at(Code::CellEmpty, columns.place.station[0])))
                }
                None => {
                    let taken = columns.figures(&row, is_total && source.is_revised(), texts, &mut name, &mut figures);
                    taken.map_err(|reason| ((!is_total).then_some(place), reason))
                }
            };
            if !is_total {
                self.unused.observe(&row);
            }
            let at = row.place;
            match taken {
                Ok(()) if is_total => {
                    skip(&mut self.skipped, in_file(at));
                    self.totals.push(in_file(at), place, &figures);
                }
                Ok(()) => {
                    self.found.push(in_file(at), place, &figures);
                    if columns.groups.is_empty() {
                        assess_unused(self.given, texts, &mut self.unused, &row, place, &figures);
                    } else if let (Some(known), [figure]) = (&mut self.known, &mut figures[..]) {
                        known.follow(sheet, at, figure, &mut self.unused, |at, figure| {
                            self.found.push(in_file(at), place, &[figure]);
                            if let Some(selected) = &mut self.selected {
                                selected.push(true);
                            }
                        });
                    }
                }
                Err(_) if is_total && !source.is_revised() => skip(&mut self.skipped, in_file(at)),
                Err((place, reason)) => {
                    if is_total && let Some(selected) = &mut self.selected {
                        selected.push(true);
                    }
                    let mut cell = CellPlace::new(sheet, at, reason.column);
                    if self.reshaped.is_some() {
                        (cell.place.line, cell.place.column) = (in_file(at).line, None);
                    }
                    self.refused.push(RejectedRow { at: in_file(at), cell, place, reason, text: sheet.text(at) });
                }
            }
        }
        Ok(())
    }

    fn extract(self, sheet: &Sheet, usage: usize, file: ReadFile) -> Extract {
        let Self { columns, mapping, unused, found, totals, refused, skipped, selected, .. } = self;
        let (columns, unused) = (columns.place, unused.columns(sheet));
        Extract { usage, file, mapping, columns, found, totals, refused, skipped, selected, unused }
    }
}

fn skip(skipped: &mut Skipped, row: RowPlace) {
    skipped.rows += 1;
    if skipped.first.len() < MAX_LISTED_LINES {
        skipped.first.push(row.line);
    }
}

/// Whether a row of the wrong length has its first `used` cells in place: it only lacks unused cells at its end, or has
/// further ones that are empty or continue a remark.
fn has_used_cells(row: &Row, used: usize) -> bool {
    let Some(Malformed::Length { cells, expected }) = row.malformed else { return false };
    let is_harmless = |at: usize| row.cell(at).first().is_none_or(|first| used < expected && !first.is_ascii_digit());
    row.cells.iter().all(|cell| std::str::from_utf8(cell).is_ok())
        && if cells < expected {
            // An empty last cell may be the unused one, moved left by a lost figure.
            cells >= used && !row.cell(cells - 1).is_empty()
        } else {
            (used.max(expected - 1)..cells).all(is_harmless)
        }
}

/// Opens a file as a sheet with the described header, using its reshaped form if there is one.
pub(super) fn open<'b>(given: &Context, bytes: &'b Bytes, reshaped: Option<&'b Reshaped>) -> Result<Sheet<'b>, Error> {
    let Context { file, source, description, .. } = *given;
    let table = reshaped.map_or(bytes, |reshaped| &reshaped.bytes);
    let delimiter = if reshaped.is_some() { b',' } else { source.opening.delimiter };
    shape::open(table, Shape { delimiter, header_rows: 0 }, source, description, file)
}

/// Feeds a station's row to the heuristic that detects unused columns which may hold votes.
fn assess_unused(
    given: &Context,
    texts: &Interner,
    unused: &mut UnusedTracker,
    row: &Row,
    place: PlaceKey,
    figures: &[Figure],
) {
    let contest = match given.source.contest {
        ContestOf::Source(contest) => Some(contest),
        ContestOf::Columns(_) | ContestOf::File => contest_named(given.settings, texts.text(place.contest)),
    };
    let constituency = Id::new(texts.text(place.constituency)).unwrap_or_else(|_| Id::nation());
    let (mut votes, mut accounts) = (0_u64, Vec::new());
    for figure in figures {
        let written = texts.text(figure.choice);
        match Account::from_name(given.description.choices.get(written).map_or(written, String::as_str)) {
            Some(account) => accounts.push((account, figure.number)),
            None => votes = votes.saturating_add(figure.number),
        }
    }
    if let (Some(contest), false) = (contest, figures.is_empty()) {
        unused.assess_figures(row, contest, &constituency, votes, &accounts);
    }
}

/// The index of the contest with this identifier.
fn contest_named(settings: &Settings, name: &str) -> Option<usize> {
    settings.election.contests.iter().position(|contest| contest.id.as_str() == name)
}

/// Whether the row's cell in the rule's column matches one of the rule's `*` patterns.
fn matches_rule((column, texts): &(usize, Vec<String>), row: &Row) -> bool {
    let cell = text(row.cell(*column));
    texts.iter().any(|text| match_wildcard(text, cell).is_some())
}

impl DescribedColumns {
    /// Interns a row's contest, constituency, region and station; the station is 0 if the row names none.
    fn place(&self, row: &Row, above: PlaceKey, texts: &mut Interner, name: &mut String) -> PlaceKey {
        let PlaceColumns { contest, station, region, constituency } = &self.place;
        let mut cell = |above: u32, column: &Option<usize>| {
            let Some(column) = column else { return 0 };
            let cell = row.cell(*column);
            texts.predict_after(above, cell).unwrap_or_else(|| texts.intern_after(above, text(cell)))
        };
        PlaceKey {
            region: cell(above.region, region),
            constituency: cell(above.constituency, constituency),
            contest: intern_cells(row, contest, above.contest, texts, name),
            station: intern_cells(row, station, above.station, texts, name),
        }
    }

    /// Replaces the contents of `figures` with this row's figures. Those repeated in every row of a station come last.
    /// A row that `is_total` may lack its name or its figure.
    fn figures(
        &self,
        row: &Row,
        is_total: bool,
        texts: &mut Interner,
        name: &mut String,
        figures: &mut Vec<Figure>,
    ) -> Result<(), Reason> {
        let last = figures.last().map_or((0, 0), |figure| (figure.part, figure.choice));
        figures.clear();
        let part = if self.parts.is_empty() { 0 } else { intern_cells(row, &self.parts, last.0, texts, name) };
        for ChoiceColumns { choice, votes } in &self.groups {
            let called = intern_cells(row, choice, last.1, texts, name);
            let Some(number) = self.sum(row, votes, false)? else {
                if self.groups.len() == 1 && !self.empty_is_zero && !is_total {
                    return Err(Reason::at(Code::CellEmpty, votes[0].0));
                }
                continue;
            };
            if called == 0 && !self.takes_nameless && !is_total {
                return Err(Reason::at(Code::CellEmpty, choice[0]));
            }
            figures.push(Figure { choice: called, part, number, repeats: false });
        }
        let repeats = !self.groups.is_empty();
        for SummedColumns { choice, is_account, columns } in &self.sums {
            if let Some(number) = self.sum(row, columns, *is_account)? {
                figures.push(Figure { choice: *choice, part: if repeats { 0 } else { part }, number, repeats });
            }
        }
        Ok(())
    }

    /// Sums cells, subtracting the flagged ones. `None` if all are empty or, for an account, if any is: a partial sum
    /// is not the figure.
    fn sum(&self, row: &Row, columns: &[(usize, bool)], is_account: bool) -> Result<Option<u64>, Reason> {
        let number = |column: usize| {
            let cell = row.cell(column);
            if cell.is_empty() || self.empty.iter().any(|empty| empty.as_bytes() == cell) {
                return Ok(None);
            }
            row.whole_number(cell).map(Some).ok_or_else(|| not_a_number(column, cell))
        };
        if let [(column, false)] = columns {
            return number(*column);
        }
        let (mut sum, mut filled) = (0_i128, 0);
        for &(column, minus) in columns {
            let Some(number) = number(column)? else { continue };
            sum += if minus { -i128::from(number) } else { i128::from(number) };
            filled += 1;
        }
        if filled == 0 || (is_account && filled < columns.len()) {
            return Ok(None);
        }
        let wrong = || Reason::at(Code::VotesNotANumber, columns[0].0).text("cell", sum.to_string());
        u64::try_from(sum).map(Some).map_err(|_| wrong())
    }
}

/// Interns the non-empty cells of `columns`, joined by `/`. `above` is the previous row's id, used as a hint, and
/// `name` is a scratch buffer.
fn intern_cells(row: &Row, columns: &[usize], above: u32, texts: &mut Interner, name: &mut String) -> u32 {
    if let [only] = columns {
        let cell = row.cell(*only);
        return texts.predict_after(above, cell).unwrap_or_else(|| texts.intern_after(above, &one_line(text(cell))));
    }
    name.clear();
    for cell in columns.iter().map(|column| text(row.cell(*column))).filter(|cell| !cell.is_empty()) {
        if !name.is_empty() {
            name.push('/');
        }
        name.push_str(&one_line(cell));
    }
    texts.intern_after(above, name)
}
