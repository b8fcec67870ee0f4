//! Cuts a sheet into the tables that stand side by side or one below another. It goes by their layout alone.

use std::collections::BTreeSet;
use std::ops::Range;

use saylau_columns::words::{is_signature, key};
use saylau_draft::source::lines::{self, Line};
use saylau_draft::source::{CutTable, File};
use saylau_draft::words::choices::may_be_line;
use saylau_draft::words::figures::{is_figure, labelled_figure, spoilt_in_sentence};
use saylau_draft::words::{has, repeated};
use saylau_reading::letterhead::heads_figures;

/// A longer sheet was written by a program, and is one table.
pub const MAX_BYTES: u64 = 128 << 10;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Empty,
    Title,
    /// Several cells without a figure: a header, a field or a signature.
    Words,
    Figures,
    /// Texts with figures of a table in them, as in `Invalid ballots: 3`.
    Note,
    Signature,
}

#[derive(Clone)]
struct Row {
    line: Line,
    kind: Kind,
}

impl Row {
    fn new(mut line: Line) -> Self {
        line.cells.iter_mut().for_each(|cell| *cell = cell.replace(['\r', '\n'], " "));
        let is_note = |text: &&str| {
            labelled_figure(text).is_some_and(|(label, _)| may_be_line(label))
                || spoilt_in_sentence(text).next().is_some()
        };
        let filled: Vec<&str> = line.texts().collect();
        let kind = match &filled[..] {
            [] => Kind::Empty,
            [_, others @ ..] if others.iter().any(|cell| is_figure(cell)) => Kind::Figures,
            all if all.iter().all(is_note) => Kind::Note,
            [only]
                if only
                    .split_once([':', '_'])
                    .is_some_and(|(label, _)| is_signature(if label.is_empty() { only } else { label })) =>
            {
                Kind::Signature
            }
            [_] => Kind::Title,
            _ => Kind::Words,
        };
        Self { line, kind }
    }

    fn may_be_header(&self) -> bool {
        self.kind == Kind::Words && self.line.has_neighbours()
    }

    /// Whether it has a figure that the count would use.
    fn counts(&self) -> bool {
        self.kind == Kind::Figures || (self.kind == Kind::Note && self.line.texts().any(|text| has(text, "spoilt")))
    }

    fn is_heading(&self) -> bool {
        self.kind == Kind::Title || (self.kind == Kind::Words && !self.may_be_header())
    }
}

/// A part of the sheet, which begins in this `column`.
struct Piece {
    column: usize,
    rows: Vec<Row>,
}

/// The tables of a sheet, each as a sheet of its own with the same line numbers; `None` unless it has several
/// that follow one form.
pub fn tables(file: &File) -> Option<Vec<File>> {
    if file.digest.is_none() || file.text_bytes > MAX_BYTES {
        return None;
    }
    let mut rows: Vec<Row> = lines::read(&file.beginning, file.delimiter)?.into_iter().map(Row::new).collect();
    // Right above a table, `For Chair:` is no line to sign on.
    for at in 1..rows.len() {
        let is_open = rows[at - 1].kind == Kind::Signature && rows[at - 1].line.texts().all(|text| text.ends_with(':'));
        if is_open && (rows[at].kind == Kind::Figures || rows[at].may_be_header()) {
            rows[at - 1].kind = Kind::Title;
        }
    }
    let whole = Piece { column: 0, rows };
    let groups = whole.below_headings();
    let bands = whole.one_below_another();
    let is_stacked = bands.iter().all(|band| band.starts().len() < 2);
    let pieces: Vec<_> = bands.into_iter().flat_map(Piece::side_by_side).flat_map(Piece::one_below_another).collect();
    let groups = groups.filter(|_| is_stacked).unwrap_or_default();
    let share_header = groups.first().is_some_and(|first| !first.header().is_empty());
    let [one, other] = if share_header { [groups, pieces] } else { [pieces, groups] };
    sheets(&one, is_stacked, file).or_else(|| sheets(&other, is_stacked, file))
}

fn sheets(pieces: &[Piece], is_stacked: bool, file: &File) -> Option<Vec<File>> {
    let [first, others @ ..] = pieces else { return None };
    let is_section = is_stacked && others.iter().all(|other| other.header_cells() == first.header_cells());
    if others.is_empty() || !others.iter().all(|other| other.is_like(first)) {
        return None;
    }
    let titles = titles(pieces);
    let table = |(at, piece): (usize, &Piece)| {
        let (text, line) = (piece.text(file.delimiter)?, piece.rows[piece.runs().first()?.start].line.number);
        let title = titles.as_ref().map_or_else(|| (at + 1).to_string(), |titles| titles[at].clone());
        Some(File {
            cut: Some(CutTable { title, is_titled: titles.is_some(), is_section, column: piece.column, line }),
            text_bytes: text.len() as u64,
            beginning: text.into(),
            lacks_line_end: file.lacks_line_end && at == others.len(),
            coded: None,
            ..file.clone()
        })
    };
    pieces.iter().enumerate().map(table).collect()
}

/// Whether these `tables` can be read as one, with a column for their titles.
pub fn are_sections(tables: &[File]) -> bool {
    tables.iter().all(|file| file.cut.as_ref().is_some_and(|table| table.is_section))
}

/// What the titles of the `pieces` do not have in common, if that tells them apart. The first may have the title of the
/// whole sheet above its own.
fn titles(pieces: &[Piece]) -> Option<Vec<String>> {
    let all: Vec<_> = pieces.iter().map(Piece::titles).collect();
    let lines = all.iter().map(Vec::len).min()?;
    let differs = |at: &usize| all.iter().any(|own| own[*at] != all[0][*at]);
    let telling: Vec<usize> = (0..lines).rev().filter(differs).collect();
    let titles: Vec<String> =
        all.iter().map(|own| telling.iter().map(|at| own[*at]).collect::<Vec<_>>().join(", ")).collect();
    repeated(titles.iter().map(String::as_str)).is_empty().then_some(titles)
}

impl Piece {
    /// The ranges of consecutive rows with figures.
    fn runs(&self) -> Vec<Range<usize>> {
        let rows: Vec<usize> = (0..self.rows.len()).filter(|at| self.rows[*at].kind == Kind::Figures).collect();
        rows.chunk_by(|one, next| one + 1 == *next).map(|run| run[0]..run[0] + run.len()).collect()
    }

    /// The first rows of words that stand on figures, without any shorter field above them.
    fn header(&self) -> &[Row] {
        let above = |run: &Range<usize>| {
            let rows = &self.rows[..run.start];
            let last = rows.last().filter(|last| last.may_be_header())?;
            let is_upper = |row: &&Row| row.may_be_header() && row.line.margin() < last.line.margin();
            Some(&rows[rows.len() - 1 - rows.iter().rev().skip(1).take_while(is_upper).count()..])
        };
        self.runs().iter().find_map(above).unwrap_or_default()
    }

    fn header_cells(&self) -> Vec<&str> {
        self.header().iter().flat_map(|row| row.line.texts()).collect()
    }

    /// The titles above it, from the nearest to the farthest.
    fn titles(&self) -> Vec<&str> {
        let above = self.rows.iter().rev().skip(self.rows.len() - self.runs().first().map_or(0, |run| run.start));
        above.filter(|row| row.kind == Kind::Title).flat_map(|row| row.line.texts()).collect()
    }

    /// Whether two tables follow one form. Figures that stand above or apart from only one of them may be those of all.
    fn is_like(&self, other: &Self) -> bool {
        let form = |piece: &Self| {
            let cells = piece.header_cells();
            let gaps = piece.runs().iter().skip(1).filter(|run| piece.rows[run.start - 1].kind == Kind::Empty).count();
            let votes = cells.iter().copied().find(|cell| heads_figures(cell)).map(key);
            let header = piece.header().first().map_or(0, |row| row.line.number);
            let has_others =
                piece.rows.iter().any(|row| row.counts() && (row.kind == Kind::Note || row.line.number < header));
            (cells.first().copied().map(key), votes, gaps, has_others)
        };
        form(self) == form(other)
    }

    fn one_below_another(mut self) -> Vec<Self> {
        let (runs, header) = (self.runs(), self.header_cells());
        let first_header = self.header().first().map_or(0, |row| row.line.number);
        let start = |pair: &[Range<usize>]| {
            let between = &self.rows[pair[0].end..pair[1].start];
            let is_below = between[0].line.number > first_header;
            Some(pair[0].end + next_table(between, header.first().copied()).filter(|_| is_below)?)
        };
        let mut starts: Vec<usize> = Vec::new();
        for start in runs.windows(2).filter_map(start) {
            // Voters and ballots may stand between a title and its header.
            let has_header = |last: &usize| self.rows[*last..start].iter().any(Row::may_be_header);
            starts.extend((header.is_empty() || starts.last().is_none_or(has_header)).then_some(start));
        }
        let column = self.column;
        let below: Vec<_> = starts.into_iter().rev().map(|at| Self { column, rows: self.rows.split_off(at) }).collect();
        [self].into_iter().chain(below.into_iter().rev()).collect()
    }

    /// The groups of rows that each have a heading, below one header or none. Each gets that header below its heading.
    fn below_headings(&self) -> Option<Vec<Self>> {
        let runs = self.runs();
        let heads = |run: &Range<usize>| {
            let at = run.start.checked_sub(1).filter(|_| run.len() > 1)?;
            (self.rows[at].kind == Kind::Title).then_some(at)
        };
        let starts: Vec<usize> = runs.iter().filter_map(heads).collect();
        let above = &self.rows[..heads(runs.first()?).filter(|_| starts.len() > 1)?];
        let header = above.iter().rfind(|row| row.kind != Kind::Empty).filter(|row| row.may_be_header());
        let ends = starts[1..].iter().copied().chain([self.rows.len()]);
        let group = |(&start, end): (&usize, usize)| {
            let heading = &self.rows[start].line;
            let title = Line::new(header.map_or(heading, |header| &header.line).number, heading.cells.clone());
            let header = header.map(|header| Row::new(Line::new(heading.number, header.line.cells.clone())));
            let rows = [Row { line: title, kind: Kind::Title }].into_iter().chain(header);
            Self { column: self.column, rows: rows.chain(self.rows[start + 1..end].iter().cloned()).collect() }
        };
        // A figure above all groups would be lost, or counted in each.
        (!above.iter().any(Row::counts)).then(|| starts.iter().zip(ends).map(group).collect())
    }

    /// The columns in which tables begin: those with the first header or, without one, with labels after an empty column.
    fn starts(&self) -> Vec<usize> {
        let figures = || self.rows.iter().filter(|row| row.kind == Kind::Figures);
        let is_empty = |at: usize| figures().all(|row| row.line.cell(at).is_empty());
        if let Some(header) = self.header().first() {
            let first = header.line.margin();
            let has_margin = (0..first).all(is_empty);
            return (first..header.line.width())
                .filter(|at| has_margin && header.line.cell(*at) == header.line.cell(first))
                .collect();
        }
        let Some(top) = figures().next() else { return Vec::new() };
        let labels = |at: usize| -> BTreeSet<&str> {
            figures().map(|row| row.line.cell(at)).filter(|cell| !cell.is_empty() && !is_figure(cell)).collect()
        };
        let first = labels(top.line.margin());
        (top.line.margin()..top.line.width())
            .filter(|at| (*at == 0 || is_empty(at - 1)) && !labels(*at).is_disjoint(&first))
            .collect()
    }

    /// The titles above all tables are given to each, and the words that stand apart below them to the first.
    fn side_by_side(self) -> Vec<Self> {
        let (starts, runs) = (self.starts(), self.runs());
        let (&[_, second, ..], Some(last)) = (&starts[..], runs.last()) else { return vec![self] };
        let top = self.rows.iter().position(|row| row.line.margin() < second && row.line.width() > second).unwrap_or(0);
        if self.rows[..top].iter().any(Row::counts) {
            return vec![self];
        }
        let end = last.end + self.rows[last.end..].iter().take_while(|row| row.kind != Kind::Empty).count();
        let ends = starts[1..].iter().copied().chain([usize::MAX]);
        let piece = |(&column, next): (&usize, usize)| {
            let own = |(at, row): (usize, &Row)| {
                Row::new(if (top..end).contains(&at) || row.counts() {
                    row.line.within(&(column..next), 0)
                } else {
                    let cells = row.line.texts().filter(|_| at < top || column < second);
                    Line::new(row.line.number, cells.map(str::to_owned).collect())
                })
            };
            Self { column, rows: self.rows.iter().enumerate().map(own).collect() }
        };
        starts.iter().zip(ends).map(piece).collect()
    }

    /// As a spreadsheet would save it alone. A row of figures that ends too soon stays short, so that it is noticed.
    fn text(&self, delimiter: u8) -> Option<Vec<u8>> {
        let table = self.rows.iter().filter(|row| row.kind == Kind::Figures).chain(self.header());
        let width = table.map(|row| row.line.width()).max()?;
        let cells = |Row { line, kind }: &Row| {
            if *kind == Kind::Figures { width.min(line.cells.len()) } else { width.max(line.width()) }
        };
        Some(lines::write(self.rows.iter().map(|row| (&row.line, cells(row))), delimiter))
    }
}

/// Where another table begins among the rows `between` two rows of figures: at the empty row before its titles, or else
/// at the title or the row that begins with the `header` of the first. A single cell just below the figures may be a
/// name that has lost its own, so only the last can be a title.
fn next_table(between: &[Row], header: Option<&str>) -> Option<usize> {
    let again = between.iter().position(|row| row.may_be_header() && row.line.texts().next() == header);
    let Some(title) = between[..again.unwrap_or(between.len())].iter().rposition(Row::is_heading) else { return again };
    let above = (0..title).rev().take_while(|at| between[*at].is_heading() || between[*at].kind == Kind::Empty);
    above.filter(|at| between[*at].kind == Kind::Empty).last().or(again.map(|_| title))
}
