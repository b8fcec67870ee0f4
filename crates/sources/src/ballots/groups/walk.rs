//! Splits each row of a block into a group key and a ballot number.
//!
//! If every row in a window has the expected number of cells, the window is split at the separators found by the
//! scanner. Otherwise it is parsed record by record. Both paths produce the same key for the same row.

use std::ops::Range;

use super::Grouping;
use super::columnar::Rows;
use super::days::{Counts, Days};
use super::table::Key;
use crate::ballots::blocks::Block;
use crate::ballots::records::{CellRange, next_record, unquote};
use crate::ballots::scanner::{Carry, Instructions, Span, WORD, index};
use crate::ballots::view::{Bounds, Cell, View};
use crate::sheet::line_ends;

/// The number of bytes indexed at a time, chosen so that the bytes and their positions fit in the L1 cache.
const WINDOW: usize = 16 * 1024;

/// The text that replaces the ballot number in a group's representative row.
const PLACEHOLDER: &[u8] = b"0";

/// The text that replaces a plain weight.
const UNIT: &[u8] = b"1";

/// A weight with up to this many digits is valid with any number of decimals that a weight may have.
pub(super) const MAX_WEIGHT_DIGITS: usize = 6;

/// Parses a weight of up to six digits.
#[inline]
pub fn plain_weight(cell: &[u8]) -> Option<u32> {
    let digit = |weight: u32, byte: &u8| byte.is_ascii_digit().then(|| 10 * weight + u32::from(byte - b'0'));
    if (1..=MAX_WEIGHT_DIGITS).contains(&cell.len()) { cell.iter().try_fold(0, digit) } else { None }
}

/// A row of a block.
pub(super) struct BlockRow<'r> {
    pub key: Key<'r>,
    /// The ballot number, or `None` if the row has no usable number.
    pub number: Option<Number<'r>>,
    /// The weight, if it is plain and therefore not in the key.
    pub weight: Option<u32>,
    /// The raw cell of the voter.
    pub voter: Option<&'r [u8]>,
    /// The range of the row in the block, without the line ending.
    pub bytes: Range<usize>,
}

/// A row visitor. Hot paths implement this trait directly, because closures cannot be force-inlined into the loop.
pub(super) trait Visitor {
    fn visit(&mut self, row: &BlockRow);

    /// Optionally processes a prefix of `rows` in bulk and returns its length. `key` is the range of key columns.
    fn visit_regular(&mut self, _rows: Rows, _grouping: &Grouping, _key: Range<usize>) -> usize {
        0
    }
}

impl<F: FnMut(&BlockRow)> Visitor for F {
    fn visit(&mut self, row: &BlockRow) {
        self(row);
    }
}

/// A ballot number without surrounding quotes and whitespace.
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

    /// Returns a sort key built from the length and the last seven bytes, so that increasing numbers have increasing
    /// ranks.
    #[inline(always)]
    pub(super) fn rank(&self) -> u64 {
        let (length, last) = match self {
            Self::Cell(cell) => (cell.length(), cell.tail().1.swap_bytes()),
            Self::Text(text) => (text.len(), text.iter().fold(0, |last, byte| last << 8 | u64::from(*byte))),
        };
        (length.min(255) as u64) << 56 | last & !(u64::MAX << (8 * length.min(7)))
    }
}

/// Builds the group keys for one input.
pub(super) struct KeyBuilder {
    pub grouping: Grouping,
    /// Whether each column is part of the key.
    in_key: Vec<bool>,
    /// The columns outside the key whose cells must be UTF-8.
    checked: Vec<usize>,
    /// The key columns, if they are contiguous. The key is then a slice of the row and needs no copying.
    key_columns: Option<Range<usize>>,
}

impl KeyBuilder {
    pub(super) fn new(grouping: Grouping) -> Self {
        let mut in_key = vec![true; grouping.width];
        for column in grouping.left_out.iter().chain(&grouping.number).chain(&grouping.weight) {
            in_key[*column] = false;
        }
        let (first, last) = (in_key.iter().position(|in_key| *in_key), in_key.iter().rposition(|in_key| *in_key));
        let key_columns = first
            .zip(last)
            .map(|(first, last)| first..last + 1)
            .filter(|key_columns| !in_key[key_columns.clone()].contains(&false));
        let checked = if grouping.ignores_encoding { Vec::new() } else { grouping.left_out.clone() };
        Self { grouping, in_key, checked, key_columns }
    }

    /// Appends the representative row for `key` to `text`.
    pub(super) fn write(&self, key: Key, text: &mut Vec<u8>) {
        if key.is_whole() {
            return key.write(text);
        }
        let Some(key_columns) = self.key_columns.clone() else {
            return key.write(text);
        };
        let placeholder = |column| self.substitute(column, PLACEHOLDER, UNIT);
        for column in 0..key_columns.start {
            text.extend_from_slice(placeholder(column));
            text.push(self.grouping.delimiter);
        }
        key.write(text);
        for column in key_columns.end..self.in_key.len() {
            text.push(self.grouping.delimiter);
            text.extend_from_slice(placeholder(column));
        }
    }

    /// Returns what a representative row has in a column that is not part of the key.
    fn substitute<'t>(&self, column: usize, number: &'t [u8], weight: &'t [u8]) -> &'t [u8] {
        match Some(column) {
            column if column == self.grouping.number => number,
            column if column == self.grouping.weight => weight,
            _ => &[],
        }
    }

    /// Builds a group's representative row from the cells of one of its rows.
    fn join(&self, data: &[u8], cell: impl Fn(usize) -> CellRange, [number, weight]: [&[u8]; 2], row: &mut Vec<u8>) {
        row.clear();
        for (column, in_key) in self.in_key.iter().enumerate() {
            row.extend_from_slice(if *in_key { &data[cell(column)] } else { self.substitute(column, number, weight) });
            row.push(self.grouping.delimiter);
        }
        row.pop();
    }

    /// Returns the key of a row with a regular ballot number and weight.
    #[inline(always)]
    fn key<'k>(&self, block: &'k Block, cell: impl Fn(usize) -> CellRange, buffer: &'k mut Vec<u8>) -> Key<'k> {
        if let Some(key_columns) = &self.key_columns {
            return Key::new(
                block.input,
                false,
                &block.data[cell(key_columns.start).start..cell(key_columns.end - 1).end],
            );
        }
        self.join(&block.data, cell, [PLACEHOLDER, UNIT], buffer);
        Key::new(block.input, true, buffer)
    }

    /// Returns the ballot number in a cell without surrounding quotes and whitespace, or `None` if it needs unescaping
    /// or is irregular.
    #[inline(never)]
    fn regular_number<'v>(&self, view: View<'v>, cell: Bounds) -> Option<Cell<'v>> {
        let mut bounds = view.unquoted_bounds(cell)?;
        while view.cell(bounds).text().first().is_some_and(u8::is_ascii_whitespace) {
            bounds.before += 1;
        }
        while view.cell(bounds).text().last().is_some_and(u8::is_ascii_whitespace) {
            bounds.after -= 1;
        }
        Some(view.cell(bounds)).filter(|number| self.is_regular(number.text()) && is_utf8(number.text()))
    }

    /// Returns `true` if `number` can be left out of the group key.
    fn is_regular(&self, number: &[u8]) -> bool {
        number.iter().rev().any(u8::is_ascii_digit) || !(number.is_empty() || self.grouping.keeps_words)
    }
}

/// The per-thread state for iterating over the rows of blocks.
pub(super) struct Walker {
    instructions: Instructions,
    separators: Vec<u16>,
    cells: Vec<CellRange>,
    buffer: Vec<u8>,
    /// The day counts of each ignored column in the current block.
    block_days: Vec<Days>,
    pub days: Counts,
}

impl Walker {
    pub(super) fn new(instructions: Instructions) -> Self {
        Self {
            instructions,
            separators: Vec::new(),
            cells: Vec::new(),
            buffer: Vec::new(),
            block_days: Vec::new(),
            days: Counts::new(),
        }
    }

    /// Passes each row of a block to `visitor`, in order. Returns the number of line feeds in the block.
    pub(super) fn walk(&mut self, block: &Block, key_builder: &KeyBuilder, mut visitor: impl Visitor) -> u64 {
        let mut separators = std::mem::take(&mut self.separators);
        separators.resize(WINDOW + 2 * WORD + key_builder.grouping.width, 0);
        let (data, Grouping { delimiter, width, .. }) = (block.data.as_slice(), &key_builder.grouping);
        let (mut at, mut lines) = (block.rows.start, line_ends(&data[block.text..block.rows.start]));
        self.block_days.resize(key_builder.grouping.left_out.len(), Days::default());
        while at < block.rows.end {
            let span = Span { from: at, to: block.rows.end.min(at + WINDOW), origin: at - 1 };
            let found = index(self.instructions, data, span, *delimiter, &mut { Carry::RECORD }, &mut separators[1..]);
            let ends_line = |row: usize| data[span.origin + usize::from(separators[row * width])] == b'\n';
            let is_plain = !(found.stray_quote || found.lone_cr || found.rows == 0);
            let rows = separators[..=found.separators].get(..=found.rows * width);
            let rows = if is_plain && rows.is_some() && (1..=found.rows).all(ends_line) { rows } else { None };
            let from = at;
            if let Some((rows, view)) = rows.zip(View::new(data, span.origin)) {
                let all = Rows {
                    view,
                    separators: &separators[..(found.rows + 1) * width],
                    width: *width,
                    has_returns: found.returns,
                };
                let visited = self.visit_columns(key_builder, all, &mut visitor);
                self.visit_indexed_rows(block, key_builder, view, &rows[visited * width..], &mut visitor);
                at = view.at(rows[rows.len() - 1]) + 1;
                let line_feeds = if found.lines == found.rows { found.rows as u64 } else { line_ends(&data[from..at]) };
                lines += line_feeds;
            } else {
                while at < span.to {
                    at = self.visit_record(block, key_builder, at, &mut visitor);
                }
                lines += line_ends(&data[from..at]);
            }
        }
        self.separators = separators;
        for (days, column) in self.block_days.drain(..).zip(&key_builder.grouping.left_out) {
            days.merge_into(block.input, *column, &mut self.days);
        }
        lines
    }

    /// Visits the regular rows at the start of a window column by column, and returns how many were visited.
    fn visit_columns(
        &mut self,
        KeyBuilder { grouping, checked, key_columns, .. }: &KeyBuilder,
        mut rows: Rows,
        visitor: &mut impl Visitor,
    ) -> usize {
        // With a single column, a row could be an empty line.
        if rows.width <= 1 {
            return 0;
        }
        let Some(key) = key_columns.clone() else { return 0 };
        for column in checked {
            rows = rows.first(rows.column(*column).take_while(|cell| is_utf8(cell.text())).count());
        }
        let visited = visitor.visit_regular(rows, grouping, key);
        for (days, column) in self.block_days.iter_mut().zip(&grouping.left_out) {
            rows.first(visited).column(*column).for_each(|cell| days.add(cell.text()));
        }
        visited
    }

    /// Visits rows that all have the expected number of cells. The first separator precedes the first row.
    #[inline(never)]
    fn visit_indexed_rows(
        &mut self,
        block: &Block,
        key_builder: &KeyBuilder,
        view: View,
        all: &[u16],
        visitor: &mut impl Visitor,
    ) {
        let (data, Grouping { width, number, left_out, weight, voter, .. }) =
            (block.data.as_slice(), &key_builder.grouping);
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
                let code = Some(view.cell(bounds(column)).unquoted()).filter(|cell| cell.is_simple_id());
                code.or_else(|| key_builder.regular_number(view, bounds(column)))
            });
            let weight = weight.map(|column| plain_weight(&data[cell(column)]));
            if number.is_none_or(|number| number.is_some())
                && weight.is_none_or(|weight| weight.is_some())
                && key_builder.checked.iter().all(|column| is_utf8(&data[cell(*column)]))
            {
                self.block_days.iter_mut().zip(left_out).for_each(|(days, column)| days.add(&data[cell(*column)]));
                let number = number.flatten().map(Number::Cell);
                let (weight, voter) = (weight.flatten(), voter.map(|voter| &data[cell(voter.column)]));
                visitor.visit(&BlockRow {
                    key: key_builder.key(block, cell, &mut self.buffer),
                    number,
                    weight,
                    voter,
                    bytes,
                });
            } else {
                self.visit_record(block, key_builder, bytes.start, visitor);
            }
        }
    }

    /// Parses and visits one row of any form, and returns the offset of the next row.
    #[inline(never)]
    fn visit_record(
        &mut self,
        block: &Block,
        key_builder: &KeyBuilder,
        from: usize,
        visitor: &mut dyn Visitor,
    ) -> usize {
        let (data, Grouping { delimiter, width, min_cells, number, weight, voter, .. }) =
            (block.data.as_slice(), &key_builder.grouping);
        let Some(record) = next_record(data, from, block.rows.end, *delimiter, &mut self.cells) else {
            return block.rows.end;
        };
        let is_short = self.cells.len() < *width;
        if min_cells.is_some_and(|min| self.cells.len() >= min)
            && self.cells.iter().skip(*width).all(|cell| unquote(&data[cell.clone()]).trim_ascii().is_empty())
        {
            self.cells.resize(*width, record.end..record.end);
        }
        let (bytes, cell) = (record.start..record.end, |column: usize| self.cells[column].clone());
        let is_readable = |column: &usize| is_utf8(&data[cell(*column)]);
        if record.unclosed || self.cells.len() != *width || !key_builder.checked.iter().chain(number).all(is_readable) {
            let key = Key::new(block.input, true, &data[bytes.clone()]);
            visitor.visit(&BlockRow { key, number: None, weight: None, voter: None, bytes });
            return record.next;
        }
        self.block_days
            .iter_mut()
            .zip(&key_builder.grouping.left_out)
            .for_each(|(days, column)| days.add(&data[cell(*column)]));
        let raw = number.map(|column| &data[cell(column)]);
        let text = raw.map(unquote);
        let text = text.as_deref().map(<[u8]>::trim_ascii);
        let irregular_number = if text.is_some_and(|text| !key_builder.is_regular(text)) { raw } else { None };
        let raw_weight = weight.map(|column| &data[cell(column)]);
        let weight = raw_weight.and_then(plain_weight);
        let irregular_weight = if weight.is_none() { raw_weight } else { None };
        let key = if is_short || irregular_number.is_some() || irregular_weight.is_some() {
            let cells = [irregular_number.unwrap_or(PLACEHOLDER), irregular_weight.unwrap_or(UNIT)];
            key_builder.join(data, cell, cells, &mut self.buffer);
            Key::new(block.input, true, &self.buffer)
        } else {
            key_builder.key(block, cell, &mut self.buffer)
        };
        // A reader that does not trim whitespace treats a blank cell as a ballot number, so check it for duplicates
        // too.
        let number = text.zip(raw).filter(|(_, raw)| !unquote(raw).is_empty());
        let voter = voter.map(|voter| &data[cell(voter.column)]);
        visitor.visit(&BlockRow { key, number: number.map(|(text, _)| Number::Text(text)), weight, voter, bytes });
        record.next
    }
}

#[inline(always)]
fn is_utf8(bytes: &[u8]) -> bool {
    bytes.is_ascii() || std::str::from_utf8(bytes).is_ok()
}
