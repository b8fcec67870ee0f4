//! The figures that stand in each row of a described table.

use saylau_definition::{ContestOf, Description, ElectionFile, Settings, SourceSettings};
use saylau_sheets::blocks::Blocks;
use saylau_sheets::error::Error;
use saylau_sheets::folder::{Bytes, Folder, ReadFile};
use saylau_sheets::opening::{Digest, Opened, explain};
use saylau_sheets::reason::Reason;
use saylau_sheets::records::mend_line_ends;
use saylau_sheets::reshaped::Reshaped;
use saylau_sheets::sheet::{BYTE_ORDER_MARK, Row, RowPlace, Shape, Sheet, Skipped, one_line, text};
use saylau_tally::count::Account;
use saylau_tally::finding::Code;
use saylau_tally::mapping::Mapping;
use saylau_tally::text::Id;

use super::columns::{Columns, Group, PlaceColumns, Sum, columns, not_votes, one};
use super::found::{Figure, Found, Place};
use super::interner::Interner;
use super::known::Known;
use super::select::star;
use super::shape;
use crate::inputs::InputFile;
use crate::readers::source_rows::{CellPlace, malformed, not_a_number};
use crate::readers::unused::{Unused, UnusedColumns};

/// What a description is read with.
pub(super) struct Context<'a> {
    pub file: &'a ElectionFile,
    pub settings: &'a Settings,
    pub source: &'a SourceSettings,
    pub description: &'a Description,
}

/// A row that cannot be taken.
pub(super) struct Refused {
    pub at: RowPlace,
    pub cell: CellPlace,
    pub place: Option<Place>,
    pub reason: Reason,
    pub text: String,
}

/// What one use of a file gave.
pub(crate) struct Extract {
    pub(super) usage: usize,
    pub(super) file: ReadFile,
    pub(super) mapping: Mapping,
    pub(super) columns: PlaceColumns,
    pub(super) found: Found,
    /// Rows that are sums of others.
    pub(super) totals: Found,
    pub(super) refused: Vec<Refused>,
    pub(super) skipped: Skipped,
    pub(super) selected: Option<Vec<bool>>,
    pub(super) unused: UnusedColumns,
}

/// How many lines of rows that are passed over are listed.
const LISTED: usize = 10;

/// A longer file is read block by block, and its text is not kept.
const LONG: usize = 2 << 20;

/// A block of this size is still in the processor's cache when its rows are taken.
const BLOCK: usize = 512 << 10;

/// Reads a file by its description.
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
        && let Some(opened) = folder.stream_text(&input.path, &input.opening, LONG as u64)
        && let Some(extract) = in_blocks(given, usage, &input.path, opened, texts)?
    {
        return Ok(extract);
    }
    let mut bytes = folder.read_text(&input.path, &input.opening)?;
    mend_line_ends(&mut bytes.content);
    let reshaped = shape::reshaped(&bytes, given.source, given.description)?;
    let (mut table, mut sheet) = Table::open(given, &bytes, reshaped.as_ref(), texts)?;
    table.read(&mut sheet, 0)?;
    let file =
        ReadFile { sha256: bytes.sha256.clone(), length: bytes.length, read_as: bytes.read_as.clone(), bytes: None };
    let mut extract = table.extract(&sheet, usage, file);
    extract.file.bytes = Some(bytes);
    Ok(extract)
}

/// Reads a long file; nothing where its beginning does not show its header, or its encoding.
fn in_blocks(
    given: &Context,
    usage: usize,
    path: &str,
    opened: Opened,
    texts: &mut Interner,
) -> Result<Option<Extract>, Error> {
    let Opened { text, read_as, stamp } = opened;
    let mut blocks = Blocks::new(text, given.source.opening.delimiter);
    let mut fill = |block: &mut Vec<u8>| blocks.read(block, BLOCK).map_err(|error| explain(path, error));
    let mut first = Bytes { path: path.to_owned(), ..Bytes::default() };
    fill(&mut first.content)?;
    let Ok((mut table, mut sheet)) = Table::open(given, &first, None, texts) else { return Ok(None) };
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

/// Where a row of a table stands in the file that the table was made of.
fn place_in_file(reshaped: Option<&Reshaped>, at: RowPlace) -> RowPlace {
    let Some(reshaped) = reshaped else { return at };
    usize::try_from(at.line - 1).ok().and_then(|line| reshaped.places.get(line)).copied().unwrap_or_default()
}

/// What the rows of a file have given so far.
struct Table<'a> {
    given: &'a Context<'a>,
    columns: Columns,
    mapping: Mapping,
    reshaped: Option<&'a Reshaped>,
    texts: &'a mut Interner,
    unused: Unused,
    known: Option<Known>,
    found: Found,
    totals: Found,
    refused: Vec<Refused>,
    skipped: Skipped,
    selected: Option<Vec<bool>>,
}

impl<'a> Table<'a> {
    fn open(
        given: &'a Context<'a>,
        bytes: &'a Bytes,
        reshaped: Option<&'a Reshaped>,
        texts: &'a mut Interner,
    ) -> Result<(Self, Sheet<'a>), Error> {
        let sheet = open(given, bytes, reshaped)?;
        let (columns, mapping) = columns(given, &sheet, texts)?;
        let merged = given.description.merged.iter().map(|name| one(&sheet, name, given.file));
        let merged = merged.collect::<Result<Vec<_>, _>>()?;
        let is_plain = reshaped.is_none() && merged.is_empty() && given.description.lines.is_none();
        let table = Self {
            known: Known::of(&columns, given.source.opening.delimiter).filter(|_| is_plain),
            unused: Unused::new(&sheet, &[columns.used(&merged), not_votes(given, &sheet)?].concat()),
            selected: (!columns.keep.is_empty() || given.source.leaves_out_others).then(Vec::new),
            found: Found::default(),
            totals: Found::default(),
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

    /// Reads every row of a sheet, which has so many bytes of its file `before` it.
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
        let (mut name, mut above, mut place_is_known) = (String::new(), Place::default(), false);
        while let Some(row) = sheet.next_row()? {
            // Where rows are sorted, most are of the same place as the one above.
            let is_of_place_above = std::mem::take(&mut place_is_known) && row.repeats(last_of_place);
            if !lines.contains(&row.place.line) {
                continue;
            }
            let any = |rules: &[(usize, Vec<String>)]| rules.iter().any(|rule| fits(rule, &row));
            let is_dropped = any(&columns.drop);
            let is_total = !is_dropped && any(&columns.total);
            if is_dropped || is_total {
                self.skipped.rows += 1;
                if self.skipped.first.len() < LISTED {
                    self.skipped.first.push(in_file(row.place).line);
                }
                if !is_total || row.malformed.is_some() {
                    continue;
                }
            }
            let place = if is_of_place_above { above } else { columns.place(&row, above, texts, &mut name) };
            (above, place_is_known) = (place, true);
            let known = !source.leaves_out_others
                || matches!(source.contest, ContestOf::Source(_))
                || contest_named(settings, texts.text(place.contest)).is_some();
            let own = columns.keep.iter().all(|rule| fits(rule, &row)) && known;
            if !is_total && let Some(selected) = &mut self.selected {
                selected.push(own || row.malformed.is_some());
            }
            if !own && row.malformed.is_none() {
                continue;
            }
            let taken = match malformed(&row) {
                Some(reason) => Err((None, reason)),
                // A total is of no station.
                None if place.station == 0 && !is_total => {
                    Err((None, Reason::at(Code::CellEmpty, columns.place.station[0])))
                }
                None => {
                    let taken = columns.figures(&row, texts, &mut name, &mut figures);
                    taken.map_err(|reason| (Some(place), reason))
                }
            };
            if !is_total {
                self.unused.look(&row);
            }
            let at = row.place;
            match taken {
                Ok(()) if is_total => self.totals.push(in_file(at), place, &figures),
                Ok(()) => {
                    self.found.push(in_file(at), place, &figures);
                    if columns.groups.is_empty() {
                        weigh(self.given, texts, &mut self.unused, &row, place, &figures);
                    } else if let (Some(known), [figure]) = (&mut self.known, &mut figures[..]) {
                        known.follow(sheet, at, figure, &mut self.unused, |at, figure| {
                            self.found.push(in_file(at), place, &[figure]);
                            if let Some(selected) = &mut self.selected {
                                selected.push(true);
                            }
                        });
                    }
                }
                Err(_) if is_total => {}
                Err((place, reason)) => {
                    let mut cell = CellPlace::of(sheet, at, reason.column);
                    if self.reshaped.is_some() {
                        (cell.place.line, cell.place.column) = (in_file(at).line, None);
                    }
                    self.refused.push(Refused { at: in_file(at), cell, place, reason, text: sheet.text(at) });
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

/// Opens the table of a file, or the one that was made of it.
pub(super) fn open<'b>(given: &Context, bytes: &'b Bytes, reshaped: Option<&'b Reshaped>) -> Result<Sheet<'b>, Error> {
    let Context { file, source, description, .. } = *given;
    let table = reshaped.map_or(bytes, |reshaped| &reshaped.bytes);
    let delimiter = if reshaped.is_some() { b',' } else { source.opening.delimiter };
    shape::open(table, Shape { delimiter, header_rows: 0 }, source, description, file)
}

/// Looks whether the columns beside the figures of a station may be votes as well.
fn weigh(given: &Context, texts: &Interner, unused: &mut Unused, row: &Row, place: Place, figures: &[Figure]) {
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
        unused.weigh_figures(row, contest, &constituency, votes, &accounts);
    }
}

/// The position of the contest with this identifier.
fn contest_named(settings: &Settings, name: &str) -> Option<usize> {
    settings.election.contests.iter().position(|contest| contest.id.as_str() == name)
}

/// Whether the cell of a row is one of the texts.
fn fits((column, texts): &(usize, Vec<String>), row: &Row) -> bool {
    let cell = text(row.cell(*column));
    texts.iter().any(|text| star(text, cell).is_some())
}

impl Columns {
    /// Where a row belongs, as it says itself; the station is empty where it names none.
    fn place(&self, row: &Row, above: Place, texts: &mut Interner, name: &mut String) -> Place {
        let PlaceColumns { contest, station, region, constituency } = &self.place;
        let mut cell = |above: u32, column: &Option<usize>| {
            let Some(column) = column else { return 0 };
            let cell = row.cell(*column);
            texts.seen_after(above, cell).unwrap_or_else(|| texts.number_after(above, text(cell)))
        };
        Place {
            region: cell(above.region, region),
            constituency: cell(above.constituency, constituency),
            contest: named(row, contest, above.contest, texts, name),
            station: named(row, station, above.station, texts, name),
        }
    }

    /// Puts the figures of a row in the place of those of the row above, those that stand in every row of their station last.
    fn figures(
        &self,
        row: &Row,
        texts: &mut Interner,
        name: &mut String,
        figures: &mut Vec<Figure>,
    ) -> Result<(), Reason> {
        let last = figures.last().map_or((0, 0), |figure| (figure.part, figure.choice));
        figures.clear();
        let part = if self.parts.is_empty() { 0 } else { named(row, &self.parts, last.0, texts, name) };
        for Group { choice, votes } in &self.groups {
            let called = named(row, choice, last.1, texts, name);
            let Some(number) = self.sum(row, votes, false)? else {
                if self.groups.len() == 1 && !self.empty_is_zero {
                    return Err(Reason::at(Code::CellEmpty, votes[0].0));
                }
                continue;
            };
            if called == 0 && !self.takes_nameless {
                return Err(Reason::at(Code::CellEmpty, choice[0]));
            }
            figures.push(Figure { choice: called, part, number, repeats: false });
        }
        let repeats = !self.groups.is_empty();
        for Sum { choice, is_account, columns } in &self.sums {
            if let Some(number) = self.sum(row, columns, *is_account)? {
                figures.push(Figure { choice: *choice, part: if repeats { 0 } else { part }, number, repeats });
            }
        }
        Ok(())
    }

    /// The sum of some cells; nothing where all are empty, or any of an account, for a part is not the whole.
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

/// The number of the filled cells of some columns, with `/` between them, after that of the row above; `name` is room for several.
fn named(row: &Row, columns: &[usize], above: u32, texts: &mut Interner, name: &mut String) -> u32 {
    if let [only] = columns {
        let cell = row.cell(*only);
        return texts.seen_after(above, cell).unwrap_or_else(|| texts.number_after(above, &one_line(text(cell))));
    }
    name.clear();
    for cell in columns.iter().map(|column| text(row.cell(*column))).filter(|cell| !cell.is_empty()) {
        if !name.is_empty() {
            name.push('/');
        }
        name.push_str(&one_line(cell));
    }
    texts.number_after(above, name)
}
