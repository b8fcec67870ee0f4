//! Takes the rows of a block apart into the key of their group and their ballot number.
//!
//! A window in which every row has the right number of cells is cut by the separators that the scanner finds. Any other is read by the book, and
//! both ways give the same key for the same row.

use std::ops::Range;

use super::Grouping;
use super::days::{Counts, Days};
use super::table::Key;
use super::usual::Rows;
use crate::blocks::{Block, count_lines};
use crate::records::{Extent, next_record, unquote};
use crate::rows::Figures;
use crate::scanner::{Carry, Instructions, Span, WORD, index};
use crate::view::{Bounds, Cell, View};

/// Bytes indexed at a time: they and their positions stay in the first cache.
const WINDOW: usize = 16 * 1024;

/// What the row of a group has for the numbers and weights of its rows.
const STAND_IN: &[u8] = b"0";

/// A row of a block.
pub(super) struct Row<'r> {
    pub key: Key<'r>,
    /// Its ballot number, unless it has none that could be counted.
    pub number: Option<Number<'r>>,
    /// Its weight, if that is added up and no part of the key; else 0.
    pub weight: u64,
    /// Where it stands, without the line end.
    pub bytes: Range<usize>,
}

/// Takes rows. Where every instruction counts it is no closure, for those cannot be made a part of the loop.
pub(super) trait Visit {
    fn visit(&mut self, row: &Row);

    /// May take the first of some rows together, and says how many. Their `key` is a run of columns.
    fn visit_usual(&mut self, _rows: Rows, _grouping: &Grouping, _key: Range<usize>) -> usize {
        0
    }
}

impl<F: FnMut(&Row)> Visit for F {
    fn visit(&mut self, row: &Row) {
        self(row);
    }
}

/// A ballot number without quotes and spaces around it.
pub(super) enum Number<'r> {
    Cell(Cell<'r>),
    Text(&'r [u8]),
}

impl Number<'_> {
    pub(super) fn text(&self) -> &[u8] {
        match self {
            Self::Cell(cell) => cell.text(),
            Self::Text(text) => text,
        }
    }

    /// Its length and its last seven bytes: numbers that count up have ranks that do.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    pub(super) fn rank(&self) -> u64 {
        let (length, last) = match self {
            Self::Cell(cell) => (cell.length(), cell.tail().1.swap_bytes()),
            Self::Text(text) => (text.len(), text.iter().fold(0, |last, byte| last << 8 | u64::from(*byte))),
        };
        (length.min(255) as u64) << 56 | last & !(u64::MAX << (8 * length.min(7)))
    }
}

/// Makes the keys of one input.
pub(super) struct Cutter {
    grouping: Grouping,
    /// Whether each column is a part of the key.
    kept: Vec<bool>,
    /// Those columns, where they stand side by side: then the key is a part of the row as it stands, and nothing is copied.
    run: Option<Range<usize>>,
}

impl Cutter {
    pub(super) fn new(grouping: Grouping) -> Self {
        let mut kept = vec![true; grouping.width];
        for column in grouping.left_out.iter().chain(&grouping.number) {
            kept[*column] = false;
        }
        if let Some(weight) = grouping.weight {
            kept[weight.column] = false;
        }
        let (first, last) = (kept.iter().position(|kept| *kept), kept.iter().rposition(|kept| *kept));
        let run =
            first.zip(last).map(|(first, last)| first..last + 1).filter(|run| !kept[run.clone()].contains(&false));
        Self { grouping, kept, run }
    }

    /// Writes the row of a group.
    pub(super) fn write(&self, key: Key, text: &mut Vec<u8>) {
        let Some(run) = self.run.clone().filter(|_| !key.is_whole()) else { return text.extend_from_slice(key.bytes) };
        let stand_in =
            |column| if Some(column) == self.grouping.number || self.is_weight(column) { STAND_IN } else { &[] };
        for column in 0..run.start {
            text.extend_from_slice(stand_in(column));
            text.push(self.grouping.delimiter);
        }
        text.extend_from_slice(key.bytes);
        for column in run.end..self.kept.len() {
            text.push(self.grouping.delimiter);
            text.extend_from_slice(stand_in(column));
        }
    }

    fn is_weight(&self, column: usize) -> bool {
        self.grouping.weight.is_some_and(|weight| weight.column == column)
    }

    /// Makes the row of a group out of the cells of one of its rows.
    fn join(&self, data: &[u8], cell: impl Fn(usize) -> Extent, [number, weight]: [&[u8]; 2], row: &mut Vec<u8>) {
        row.clear();
        for (column, kept) in self.kept.iter().enumerate() {
            if *kept {
                row.extend_from_slice(&data[cell(column)]);
            } else if Some(column) == self.grouping.number {
                row.extend_from_slice(number);
            } else if self.is_weight(column) {
                row.extend_from_slice(weight);
            }
            row.push(self.grouping.delimiter);
        }
        row.pop();
    }

    /// The key of a row whose number and weight are usual ones.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of a hot loop")]
    fn key<'k>(&self, block: &'k Block, cell: impl Fn(usize) -> Extent, room: &'k mut Vec<u8>) -> Key<'k> {
        if let Some(run) = &self.run {
            return Key::new(block.input, false, &block.data[cell(run.start).start..cell(run.end - 1).end]);
        }
        self.join(&block.data, cell, [STAND_IN; 2], room);
        Key::new(block.input, true, room)
    }

    /// The number in a cell, without quotes and spaces around it, where it stands there in one piece and is a usual one.
    #[inline(never)]
    fn usual<'v>(&self, view: View<'v>, cell: Bounds) -> Option<Cell<'v>> {
        let mut bounds = view.text_of(cell)?;
        while view.cell(bounds).text().first().is_some_and(u8::is_ascii_whitespace) {
            bounds.before += 1;
        }
        while view.cell(bounds).text().last().is_some_and(u8::is_ascii_whitespace) {
            bounds.after -= 1;
        }
        Some(view.cell(bounds)).filter(|number| self.is_usual(number.text()) && is_text(number.text()))
    }

    /// Whether a number makes no group of its own.
    fn is_usual(&self, number: &[u8]) -> bool {
        number.iter().rev().any(u8::is_ascii_digit) || !(number.is_empty() || self.grouping.keeps_words)
    }
}

/// One thread's way through blocks.
pub(super) struct Walker {
    instructions: Instructions,
    separators: Vec<u16>,
    cells: Vec<Extent>,
    room: Vec<u8>,
    /// The days of each column that is left out, in the present block.
    in_block: Vec<Days>,
    pub days: Counts,
    /// Whether some row has a line end inside quotes.
    pub has_long_rows: bool,
}

impl Walker {
    pub(super) fn new(instructions: Instructions) -> Self {
        Self {
            instructions,
            separators: vec![0; WINDOW + 2 * WORD],
            cells: Vec::new(),
            room: Vec::new(),
            in_block: Vec::new(),
            days: Counts::new(),
            has_long_rows: false,
        }
    }

    /// Gives each row of a block to `each`, in their order.
    pub(super) fn walk(&mut self, block: &Block, cutter: &Cutter, mut each: impl Visit) -> Figures {
        let mut separators = std::mem::take(&mut self.separators);
        let (data, Grouping { delimiter, width, .. }) = (block.data.as_slice(), &cutter.grouping);
        let (mut at, mut lines) = (block.rows.start, count_lines(&data[block.text..block.rows.start]));
        self.in_block.resize(cutter.grouping.left_out.len(), Days::default());
        while at < block.rows.end {
            let span = Span { from: at, to: block.rows.end.min(at + WINDOW), origin: at - 1 };
            let found = index(self.instructions, data, span, *delimiter, &mut { Carry::RECORD }, &mut separators[1..]);
            let ends_line = |row: usize| data[span.origin + usize::from(separators[row * width])] == b'\n';
            let rows = separators[..=found.separators].get(..=found.rows * width).filter(|_| {
                !(found.odd_quote || found.lone_return || found.rows == 0) && (1..=found.rows).all(ends_line)
            });
            let from = at;
            if let Some((rows, view)) = rows.zip(View::new(data, span.origin)) {
                let all = Rows { view, separators: rows, width: *width, has_returns: found.returns };
                let taken = self.by_columns(cutter, all, &mut each);
                self.by_separators(block, cutter, view, &rows[taken * width..], &mut each);
                at = view.at(rows[rows.len() - 1]) + 1;
                let more = if found.lines == found.rows { found.rows as u64 } else { count_lines(&data[from..at]) };
                self.has_long_rows |= more > found.rows as u64;
                lines += more;
            } else {
                while at < span.to {
                    at = self.by_the_book(block, cutter, at, &mut each);
                }
                lines += count_lines(&data[from..at]);
            }
        }
        self.separators = separators;
        for (days, column) in self.in_block.drain(..).zip(&cutter.grouping.left_out) {
            days.hand_over(block.input, *column, &mut self.days);
        }
        Figures { lines, ..Figures::default() }
    }

    /// Takes the usual rows at the start of a window, and says how many.
    fn by_columns(&mut self, Cutter { grouping, run, .. }: &Cutter, mut rows: Rows, each: &mut impl Visit) -> usize {
        // With one column, a line may be empty.
        let Some(key) = run.clone().filter(|_| rows.width > 1) else { return 0 };
        for column in &grouping.left_out {
            rows = rows.first(rows.column(*column).take_while(|cell| is_text(cell.text())).count());
        }
        let taken = each.visit_usual(rows, grouping, key);
        for (days, column) in self.in_block.iter_mut().zip(&grouping.left_out) {
            rows.first(taken).column(*column).for_each(|cell| days.add(cell.text()));
        }
        taken
    }

    /// Takes rows that all have the right number of cells. The first of the separators stands before them.
    #[inline(never)]
    fn by_separators(&mut self, block: &Block, cutter: &Cutter, view: View, all: &[u16], each: &mut impl Visit) {
        let (data, Grouping { width, number, left_out, weight, .. }) = (block.data.as_slice(), &cutter.grouping);
        for separators in all.windows(width + 1).step_by(*width) {
            let last = separators[*width];
            let last = last - u16::from(last - 1 > separators[0] && data[view.at(last) - 1] == b'\r');
            let bounds = |column: usize| Bounds { before: separators[column], after: separators[column + 1].min(last) };
            let cell = |column: usize| view.at(bounds(column).before) + 1..view.at(bounds(column).after);
            let bytes = view.at(separators[0]) + 1..view.at(last);
            if bytes.is_empty() {
                continue;
            }
            let number = number.map(|column| {
                let code = Some(view.cell(bounds(column)).bare()).filter(|cell| cell.is_code());
                code.or_else(|| cutter.usual(view, bounds(column)))
            });
            let weight = weight.map_or(Some(0), |weight| weight.of(&data[cell(weight.column)]));
            if let Some(weight) = weight
                && number.is_none_or(|number| number.is_some())
                && left_out.iter().all(|column| is_text(&data[cell(*column)]))
            {
                self.in_block.iter_mut().zip(left_out).for_each(|(days, column)| days.add(&data[cell(*column)]));
                let number = number.flatten().map(Number::Cell);
                each.visit(&Row { key: cutter.key(block, cell, &mut self.room), number, weight, bytes });
            } else {
                self.by_the_book(block, cutter, bytes.start, each);
            }
        }
    }

    /// Takes one row, whatever it is like, and gives its end.
    #[inline(never)]
    fn by_the_book(&mut self, block: &Block, cutter: &Cutter, from: usize, each: &mut dyn Visit) -> usize {
        let (data, Grouping { delimiter, width, min_cells, number, weight, .. }) =
            (block.data.as_slice(), &cutter.grouping);
        let Some(record) = next_record(data, from, block.rows.end, *delimiter, &mut self.cells) else {
            return block.rows.end;
        };
        let is_short = self.cells.len() < *width;
        if min_cells.is_some_and(|least| self.cells.len() >= least)
            && self.cells.iter().skip(*width).all(|cell| unquote(&data[cell.clone()]).trim_ascii().is_empty())
        {
            self.cells.resize(*width, record.end..record.end);
        }
        let (bytes, cell) = (record.start..record.end, |column: usize| self.cells[column].clone());
        self.has_long_rows |= data[bytes.clone()].contains(&b'\n');
        let is_readable =
            |column: usize| cutter.kept[column] || cutter.is_weight(column) || is_text(&data[cell(column)]);
        if record.unclosed || self.cells.len() != *width || !(0..*width).all(is_readable) {
            each.visit(&Row { key: Key::new(block.input, true, &data[bytes.clone()]), number: None, weight: 0, bytes });
            return record.next;
        }
        self.in_block
            .iter_mut()
            .zip(&cutter.grouping.left_out)
            .for_each(|(days, column)| days.add(&data[cell(*column)]));
        let written = number.map(|column| &data[cell(column)]);
        let text = written.map(unquote);
        let text = text.as_deref().map(<[u8]>::trim_ascii);
        let odd_number = written.filter(|_| text.is_some_and(|text| !cutter.is_usual(text)));
        // Beside an odd number, the weight may be the figure of a total.
        let plain = weight.and_then(|weight| weight.of(&data[cell(weight.column)])).filter(|_| odd_number.is_none());
        let odd_weight = weight.filter(|_| plain.is_none()).map(|weight| &data[cell(weight.column)]);
        let key = if is_short || odd_number.or(odd_weight).is_some() {
            cutter.join(data, cell, [odd_number, odd_weight].map(|odd| odd.unwrap_or(STAND_IN)), &mut self.room);
            Key::new(block.input, true, &self.room)
        } else {
            cutter.key(block, cell, &mut self.room)
        };
        // Spaces alone are a number to a reader that keeps spaces, so they are compared like one.
        let number = text.zip(written).filter(|(_, written)| !unquote(written).is_empty());
        each.visit(&Row { key, number: number.map(|(text, _)| Number::Text(text)), weight: plain.unwrap_or(0), bytes });
        record.next
    }
}

#[inline(always)]
#[expect(clippy::inline_always, reason = "the body of a hot loop")]
fn is_text(bytes: &[u8]) -> bool {
    bytes.is_ascii() || std::str::from_utf8(bytes).is_ok()
}
