//! Reads the cells of files and sheets within a memory budget, and sets exports apart.

use std::collections::BTreeSet;
use std::io::Read;
use std::sync::Arc;

use saylau_columns::words;
use saylau_cvr::{BEGINNINGS, System, is_table, sets_of};
use saylau_draft::request::opening::LONG_TABLE_SAMPLE_BYTES;
use saylau_draft::request::profiles::with_display_names;
use saylau_draft::request::{DraftChoices, InspectOptions, RowFilter};
use saylau_draft::source::export::{Export, has_stated_choice};
use saylau_draft::source::{File, HEAD_BYTES, files, is_markup, read_head, read_sample, sheets, wanted};
use saylau_reading::{Grid, grid};
use saylau_sheets::coded::CodedFile;
use saylau_sheets::error::Error;
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::{Members, Opened, Wanted, explain, is_workbook};
use saylau_sheets::sheet::BYTE_ORDER_MARK;
use saylau_sheets::width::refuse_wide;
use saylau_statement::Role;

use super::cut;

/// The size in bytes above which only the start of a ballot list is parsed to see whether it is really a table of
/// results.
const LONG_LIST_BYTES: u64 = 2 << 20;

/// The cells of all files and sheets, before any row is known for a header.
#[derive(Default)]
pub struct Grids {
    pub cells: Vec<(Grid, File)>,
    pub exports: Vec<Export>,
    /// The names of the XML and JSON files that are no exports.
    pub markup: Vec<String>,
    pub are_sheets: bool,
    /// Whether a table was too long to be held.
    pub is_partial: bool,
}

impl Grids {
    /// Holds `held_bytes` of text. Of a longer table only the start is read, if it `may_be_long`.
    pub fn open(
        paths: &[InputPath],
        look: &InspectOptions,
        choices: &DraftChoices,
        may_be_long: bool,
        held_bytes: u64,
        filters: &[RowFilter],
    ) -> Result<Self, Error> {
        let files = with_display_names(&files::expand(paths)?);
        let left = look.max_bytes.map_or(held_bytes, |most| most.min(held_bytes));
        let mut opener = Opener {
            look,
            filters: if files.len() > 1 { filters } else { &[] },
            may_be_long,
            is_choice_told: choices.tells(&[Role::Choice]),
            left,
            sample_bytes: held_bytes.min(LONG_TABLE_SAMPLE_BYTES),
            opened: Self::default(),
        };
        let first = sets_of(&files.iter().map(|(path, _)| path.clone()).collect::<Vec<_>>())
            .into_iter()
            .try_for_each(|set| opener.add_files(&set.into_iter().map(|at| &files[at]).collect::<Vec<_>>()));
        let is_book = match &first {
            Ok(()) => opener.opened.cells.iter().any(|(_, file)| is_workbook(file.read_as.as_ref())),
            Err(error) => !error.sheets_meant().is_empty(),
        };
        // An answer about one station's sheet holds for the sheets of the others.
        let is_for_all = !choices.picks_one_sheet() || (choices.decides() && choices.contest.is_none());
        if let ([(path, name)], true) = (&files[..], is_book && look.sheet.is_none() && is_for_all) {
            opener.add_other_sheets(path, name)?;
        }
        if !opener.opened.are_sheets {
            first?;
        }
        Ok(opener.opened)
    }

    /// Drops the other sheets of a workbook, if all these `names` are its own.
    pub fn keep_sheets(&mut self, names: &[String]) {
        let is_named = |(_, file): &(Grid, File)| names.iter().any(|name| file.sheet() == Some(name));
        if !names.is_empty() && self.are_sheets && self.cells.iter().filter(|own| is_named(own)).count() == names.len()
        {
            self.cells.retain(is_named);
        }
    }

    /// The sheets of a single file, with its tables in place of each sheet that has several; `None` if none has.
    pub fn cut(&self) -> Option<Vec<File>> {
        let is_plain = |(grid, file): &(Grid, File)| {
            file.beginning.len() as u64 + BYTE_ORDER_MARK.len() as u64 >= file.text_bytes
                && (file.sheet().is_some() || grid.swallowing_line().is_none())
        };
        let is_alone = self.markup.is_empty() && self.exports.iter().all(|export| export.system == System::List);
        if !(is_alone && (self.are_sheets || self.cells.len() == 1) && self.cells.iter().all(is_plain)) {
            return None;
        }
        let (mut all, mut titles) = (Vec::new(), BTreeSet::new());
        for (_, sheet) in &self.cells {
            let tables = cut::tables(sheet).filter(|tables| !(self.are_sheets && cut::are_sections(tables)));
            let mut tables = tables.unwrap_or_else(|| vec![sheet.clone()]);
            for table in tables.iter_mut().filter_map(|file| file.cut.as_mut()) {
                // With the same titles on several sheets, either may name the votes and the other the places.
                if !titles.insert(table.title.clone()) {
                    return None;
                }
                if self.are_sheets {
                    table.title = format!("{}, {}", sheet.sheet()?, table.title);
                }
            }
            all.extend(tables);
        }
        (!titles.is_empty()).then_some(all)
    }

    /// The cells of `sheets` whose text is held whole.
    pub fn of_sheets(sheets: Vec<File>) -> Result<Self, Error> {
        let read = |file: File| {
            let grid = Grid::read(&file.beginning[..], Some(file.delimiter));
            Ok((grid.map_err(|error| explain(&file.name, error))?, file))
        };
        Ok(Self {
            cells: sheets.into_iter().map(read).collect::<Result<_, Error>>()?,
            are_sheets: true,
            ..Self::default()
        })
    }
}

/// The state of opening files one after another within a memory budget.
struct Opener<'a> {
    look: &'a InspectOptions<'a>,
    /// Of several workbooks, none is read by a sheet that these leave out.
    filters: &'a [RowFilter],
    may_be_long: bool,
    /// Whether `--column` names the column of the choices.
    is_choice_told: bool,
    /// How many more bytes of text may be held in memory.
    left: u64,
    sample_bytes: u64,
    opened: Grids,
}

impl Opener<'_> {
    /// Opens one file, or a set of files that form one export, and stores it by its type.
    fn add_files(&mut self, set: &[&(InputPath, String)]) -> Result<(), Error> {
        let [(path, name), more @ ..] = set else { return Ok(()) };
        let paths: Vec<&InputPath> = set.iter().map(|(path, _)| path).collect();
        let called = path.display().to_string();
        let mut wanted = wanted(&called, self.look)?;
        wanted.sheet = wanted.sheet.clone().or_else(|| self.sheet_in_place_of_skipped(path, &wanted));
        let is_archive = || Members::names_in(&called, path, &wanted).is_ok_and(|names| names.is_some());
        if (!more.is_empty() || is_archive()) && self.add_export(Export::open(&paths, &wanted)?) {
            return Ok(());
        }
        let (head, opened) = read_head(&called, path, &wanted)?;
        let beginning = String::from_utf8_lossy(&head);
        if is_markup(&head) {
            let export = Export::open(&paths, &wanted);
            let seems_one = BEGINNINGS.iter().any(|word| beginning.contains(word));
            if !self.add_export(if seems_one { export? } else { export.unwrap_or_default() }) {
                self.opened.markup.push(called);
            }
            return Ok(());
        }
        refuse_wide(&called, &head)?;
        if is_table(&beginning, self.look.described, |header| words::header_account(header).is_some()) {
            let is_ordinary = |export: &Export| {
                has_stated_choice(export.system, &export.contests, &export.parts[0].sums.headers, self.is_choice_told)
            };
            let export = Export::open(&paths, &wanted)?.filter(|export| !is_ordinary(export));
            let is_typed = export.as_ref().is_none_or(|export| export.system == System::List);
            let is_long = export.as_ref().is_some_and(|export| export.files[0].text_bytes > LONG_LIST_BYTES);
            self.add_export(export);
            if !is_typed {
                return Ok(());
            }
            if is_long {
                let (delimiter, read_as) = (self.look.delimiter, opened.read_as);
                let grid = Grid::read(&head[..], delimiter).map_err(|error| explain(&called, error))?;
                let (delimiter, text_bytes) = (delimiter.unwrap_or_else(|| grid::delimiter(&head)), head.len() as u64);
                let (path, name, beginning) = (path.clone(), name.clone(), head.into());
                self.opened.cells.push((
                    grid,
                    File {
                        path,
                        name,
                        wanted,
                        read_as,
                        digest: None,
                        delimiter,
                        text_bytes,
                        lacks_line_end: false,
                        beginning,
                        coded: None,
                        cut: None,
                    },
                ));
                return Ok(());
            }
        }
        self.add_table(path, name, wanted, head, opened)
    }

    /// The first sheet that is not left out, if the workbook would be opened by one that is.
    fn sheet_in_place_of_skipped(&self, path: &InputPath, wanted: &Wanted) -> Option<String> {
        let is_skipped = |sheet: &String| self.filters.iter().any(|filter| filter.skips_sheet(sheet));
        self.filters.first()?;
        let meant = match path.stream("", wanted) {
            Ok(opened) => Vec::from_iter(opened.read_as.filter(|read_as| is_workbook(Some(read_as)))?.part),
            Err(error) => error.sheets_meant().to_vec(),
        };
        meant.iter().find(|sheet| is_skipped(sheet))?;
        meant.into_iter().chain(sheets(path, wanted)).find(|sheet| !is_skipped(sheet))
    }

    /// Stores an export, merging it into an earlier one of the same format. Returns whether `export` was `Some`.
    fn add_export(&mut self, export: Option<Export>) -> bool {
        let Some(export) = export else { return false };
        match self.opened.exports.iter_mut().find(|known| known.has_same_format(&export)) {
            Some(known) => known.add(export),
            None => self.opened.exports.push(export),
        }
        true
    }

    fn add_table(
        &mut self,
        path: &InputPath,
        name: &str,
        wanted: Wanted,
        head: Vec<u8>,
        opened: Opened,
    ) -> Result<(), Error> {
        let called = path.display().to_string();
        let is_short = (head.len() as u64) < HEAD_BYTES / 2;
        if !is_short && !self.may_be_long {
            path.refuse_long(&called, &wanted)?;
        }
        let Opened { text, read_as, stamp } = opened;
        let rows = |text: &mut (dyn Read + Send)| {
            Grid::read_coded(text, self.look.delimiter).map_err(|error| explain(&called, error))
        };
        let is_plain = read_as.as_ref().is_none_or(|read_as| read_as.container.is_none());
        let is_long = is_plain && path.length() > Some(self.left);
        let mut text = text.take(if is_long { 0 } else { self.left + 1 });
        let (mut grid, coded) = rows(&mut text)?;
        let (mut text_bytes, mut digest) = (self.left + 1 - text.limit(), stamp.take());
        if text.limit() == 0 {
            self.opened.is_partial = true;
            let first =
                if self.left > 0 { read_sample(&called, path, &wanted, self.sample_bytes)? } else { head.clone() };
            (grid, text_bytes, digest) = (rows(&mut &first[..])?.0, first.len() as u64, None);
        }
        self.left = text.limit().saturating_sub(1);
        let delimiter = self.look.delimiter.unwrap_or_else(|| grid::delimiter(&head));
        let coded =
            digest.clone().filter(|_| coded.blocks().len() > 1 && !is_workbook(read_as.as_ref())).map(|digest| {
                Arc::new(CodedFile { path: path.to_path_buf(), read_as: read_as.clone(), digest, rows: coded })
            });
        let (path, name, lacks_line_end) = (path.to_owned(), name.to_owned(), grid.lacks_line_end());
        self.opened.cells.push((
            grid,
            File {
                path,
                name,
                wanted,
                read_as,
                digest,
                delimiter,
                text_bytes,
                lacks_line_end,
                beginning: head.into(),
                coded,
                cut: None,
            },
        ));
        Ok(())
    }

    /// Opens the remaining sheets of a workbook, skipping those that cannot be read.
    fn add_other_sheets(&mut self, path: &InputPath, name: &str) -> Result<(), Error> {
        let wanted = wanted(name, self.look)?;
        let first = self.opened.cells.first().and_then(|(_, file)| file.sheet().map(str::to_owned));
        for sheet in sheets(path, &wanted).into_iter().filter(|sheet| Some(sheet) != first.as_ref()) {
            let wanted = Wanted { sheet: Some(sheet), ..wanted.clone() };
            let table = read_head(name, path, &wanted)
                .and_then(|(head, opened)| self.add_table(path, name, wanted, head, opened));
            self.opened.are_sheets |= table.is_ok();
        }
        Ok(())
    }
}
