//! The scanner, for readers that interpret the cells of a row themselves.

use std::ops::Range;

use super::scanner::{Carry, Instructions, Span, WORD, index};
use super::settings::Scanner;

/// The number of padding bytes, of any value, that must follow the scanned text.
pub const PADDING: usize = WORD;

/// The number of bytes indexed at a time. Longer lines are skipped.
const WINDOW: usize = 32 * 1024;

/// A line and the positions of its cells in the text.
pub struct Line<'s> {
    origin: usize,
    /// The separator positions, starting with the one before the line.
    separators: &'s [u16],
    /// The offset just past the last cell.
    end: usize,
    /// Whether the line may contain a quote.
    pub may_have_quotes: bool,
}

impl Line<'_> {
    /// Returns the byte range of cells `first` to `last` inclusive, with their quotes.
    #[inline]
    pub fn span(&self, first: usize, last: usize) -> Range<usize> {
        let after = |separator: usize| self.origin + usize::from(self.separators[separator]);
        after(first)..self.end.min(after(last + 1) - 1)
    }

    /// Returns the byte range of each cell, with its quotes.
    #[inline]
    pub fn cells(&self) -> impl Iterator<Item = Range<usize>> {
        let after = |separator: u16| self.origin.wrapping_add(usize::from(separator));
        self.separators
            .array_windows()
            .map(move |[start, end]| after(*start)..self.end.min(after(*end).wrapping_sub(1)))
    }
}

/// Adjacent lines that each have `width` cells.
#[derive(Clone, Copy)]
pub(crate) struct Lines<'s> {
    text: &'s [u8],
    origin: usize,
    /// The separator positions, starting with the one before the first line.
    separators: &'s [u16],
    width: usize,
    pub may_have_quotes: bool,
}

impl<'s> Lines<'s> {
    pub(crate) fn len(self) -> usize {
        self.separators.len().saturating_sub(1) / self.width
    }

    pub(crate) fn first(self, lines: usize) -> Self {
        Self { separators: &self.separators[..=lines * self.width], ..self }
    }

    pub(crate) fn skip(self, lines: usize) -> Self {
        Self { separators: &self.separators[lines * self.width..], ..self }
    }

    /// Returns the byte range of these adjacent columns in each line, with their quotes.
    #[inline]
    pub(crate) fn spans(self, Range { start, end }: Range<usize>) -> impl Iterator<Item = Range<usize>> {
        let after = move |separator: u16| self.origin.wrapping_add(usize::from(separator));
        let ends = self.separators.get(end..).unwrap_or_default().iter().step_by(self.width);
        self.separators.get(start..).unwrap_or_default().iter().step_by(self.width).zip(ends).map(
            move |(first, last)| {
                let (first, last) = (after(*first), after(*last).wrapping_sub(1));
                let has_return = end == self.width && self.text.get(last.wrapping_sub(1)) == Some(&b'\r');
                first..last.wrapping_sub(usize::from(has_return))
            },
        )
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = Line<'s>> {
        let Self { origin, width, may_have_quotes, .. } = self;
        let lines = self.separators.windows(width + 1).step_by(width).zip(self.spans(0..width));
        lines.map(move |(separators, line)| Line { origin, separators, end: line.end, may_have_quotes })
    }
}

/// Calls `visit`, in order, for each line of `padded` that is a complete row of `width` cells.
///
/// Lines near an ambiguous quote or carriage return may be skipped. A caller that needs every row must parse the gaps
/// between the visited lines.
pub fn scan(padded: &[u8], delimiter: u8, width: usize, mut visit: impl FnMut(&Line)) {
    scan_adjacent(padded, delimiter, width, |lines| lines.iter().for_each(|line| visit(&line)));
}

/// Like [`scan`], but passes on many lines at once.
pub(crate) fn scan_adjacent(padded: &[u8], delimiter: u8, width: usize, mut visit: impl FnMut(Lines)) {
    let (instructions, length) = (Instructions::detect(Scanner::Fastest), padded.len() - PADDING);
    let (mut separators, mut at) = (vec![0; WINDOW + 2 * WORD], 0);
    while at < length {
        // With this origin, each position refers to the byte after a separator.
        let span = Span { from: at, to: length.min(at + WINDOW), origin: at.wrapping_sub(1) };
        let found = index(instructions, padded, span, delimiter, &mut { Carry::RECORD }, &mut separators[1..]);
        let (window, all) = (&padded[at..span.to], &separators[..=found.separators]);
        let ends_line = |separator: usize| window[usize::from(all[separator]) - 1] == b'\n';
        // `="17"` is not a quoted cell, and is harmless as long as its quotes contain no separator.
        let quotes_are_harmless = || memchr::memchr_iter(delimiter, window).count() + found.rows == found.separators;
        if !found.lone_cr && found.lines == found.rows && (!found.stray_quote || quotes_are_harmless()) {
            let lines =
                |separators| Lines { text: padded, origin: at, separators, width, may_have_quotes: found.quoted };
            // With a single column, a line could be empty.
            if width > 1 && found.rows * width < all.len() && (1..=found.rows).all(|row| ends_line(row * width)) {
                visit(lines(&all[..=found.rows * width]));
            } else {
                let mut first = 0;
                for last in (1..all.len()).filter(|at| ends_line(*at)) {
                    let line = &window[usize::from(all[first])..usize::from(all[last]) - 1];
                    if last - first == width && !matches!(line, [] | [b'\r']) {
                        visit(lines(&all[first..=last]));
                    }
                    first = last;
                }
            }
        }
        at += memchr::memrchr(b'\n', window).map_or(window.len(), |end| end + 1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn scan_pairs(text: &str) -> Vec<[&str; 2]> {
        let mut found = Vec::new();
        scan(&[text.as_bytes(), &[b','; PADDING]].concat(), b',', 2, |line| {
            found.push([0, 1].map(|at| &text[line.span(at, at)]));
        });
        found
    }

    #[test]
    fn yields_raw_cells_of_matching_lines() {
        assert_eq!(scan_pairs("1,a\r\n\n2\n3\n4,a,b\n,\n5,\"a,b\"\n6,z"), [["1", "a"], ["", ""], ["5", "\"a,b\""]]);
        assert_eq!(scan_pairs("=\"1\",a\n"), [["=\"1\"", "a"]]);
        assert_eq!(scan_pairs(&"17,name\n".repeat(10_000)), vec![["17", "name"]; 10_000]);
    }

    #[test]
    fn skips_ambiguous_lines() {
        for text in ["1,\"a\nb\"\n2,c\n", "1,a\r2,b\n", "5\" pipe,x\"y,z\n"] {
            assert!(scan_pairs(text).is_empty(), "{text:?}");
        }
    }
}
