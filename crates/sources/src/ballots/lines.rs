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

/// Calls `visit`, in order, for each line of `padded` that is a complete row of `width` cells.
///
/// Lines near an ambiguous quote or carriage return may be skipped. A caller that needs every row must parse the gaps
/// between the visited lines.
pub fn scan(padded: &[u8], delimiter: u8, width: usize, mut visit: impl FnMut(&Line)) {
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
            let is_uniform =
                found.rows * width < all.len() && width > 0 && (1..=found.rows).all(|row| ends_line(row * width));
            let mut first = 0;
            for _ in 0..found.rows {
                let last = if is_uniform {
                    first + width
                } else {
                    (first + 1..all.len()).find(|at| ends_line(*at)).unwrap_or(first)
                };
                let line = &window[usize::from(all[first])..usize::from(all[last]) - 1];
                let length = line.strip_suffix(b"\r").unwrap_or(line).len();
                if last - first == width && length > 0 {
                    visit(&Line {
                        origin: at,
                        separators: &all[first..=last],
                        end: at + usize::from(all[first]) + length,
                        may_have_quotes: found.quoted,
                    });
                }
                first = last;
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
