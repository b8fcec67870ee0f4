//! The scanner for readers that know themselves what the cells of a row mean.

use std::ops::Range;

use super::plan::Scanner;
use super::scanner::{Carry, Instructions, Span, WORD, index};

/// So many bytes of any value must follow a text that is scanned.
pub const PADDING: usize = WORD;

/// Bytes indexed at a time. No longer line is found.
const WINDOW: usize = 32 * 1024;

/// A line, and where its cells stand in the text.
pub struct Line<'s> {
    origin: usize,
    /// The first stands before the line.
    separators: &'s [u16],
    /// The byte behind its last cell.
    end: usize,
}

impl Line<'_> {
    /// The bytes from the cell `first` to the cell `last`, with their quotes.
    #[inline]
    pub fn span(&self, first: usize, last: usize) -> Range<usize> {
        let behind = |separator: usize| self.origin + usize::from(self.separators[separator]);
        behind(first)..self.end.min(behind(last + 1) - 1)
    }
}

/// Gives `each` the lines of a `padded` text that are whole rows of `width` cells, in their order. Around a quote or a carriage return that has to be
/// thought about, it passes over some: whoever needs every row reads what stands between those that are given.
pub fn scan(padded: &[u8], delimiter: u8, width: usize, mut each: impl FnMut(&Line)) {
    let (instructions, length) = (Instructions::detect(Scanner::Fastest), padded.len() - PADDING);
    let (mut separators, mut at) = (vec![0; WINDOW + 2 * WORD], 0);
    while at < length {
        // Each position is then that of the byte behind a separator.
        let span = Span { from: at, to: length.min(at + WINDOW), origin: at.wrapping_sub(1) };
        let found = index(instructions, padded, span, delimiter, &mut { Carry::RECORD }, &mut separators[1..]);
        let (window, all) = (&padded[at..span.to], &separators[..=found.separators]);
        let ends_line = |separator: usize| window[usize::from(all[separator]) - 1] == b'\n';
        // `="17"` is no quoted cell, and does no harm as long as no separator stands between its quotes.
        let are_harmless = || memchr::memchr_iter(delimiter, window).count() + found.rows == found.separators;
        if !found.lone_return && found.lines == found.rows && (!found.odd_quote || are_harmless()) {
            let are_even = found.rows * width < all.len() && (1..=found.rows).all(|row| ends_line(row * width));
            let mut first = 0;
            for _ in 0..found.rows {
                let last = if are_even {
                    first + width
                } else {
                    (first + 1..all.len()).find(|at| ends_line(*at)).unwrap_or(first)
                };
                let line = &window[usize::from(all[first])..usize::from(all[last]) - 1];
                let length = line.strip_suffix(b"\r").unwrap_or(line).len();
                if last - first == width && length > 0 {
                    each(&Line {
                        origin: at,
                        separators: &all[first..=last],
                        end: at + usize::from(all[first]) + length,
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

    fn pairs(text: &str) -> Vec<[&str; 2]> {
        let mut found = Vec::new();
        scan(&[text.as_bytes(), &[b','; PADDING]].concat(), b',', 2, |line| {
            found.push([0, 1].map(|at| &text[line.span(at, at)]));
        });
        found
    }

    #[test]
    fn lines_of_the_width_are_given_with_their_cells_as_they_stand() {
        assert_eq!(pairs("1,a\r\n\n2\n3\n4,a,b\n,\n5,\"a,b\"\n6,z"), [["1", "a"], ["", ""], ["5", "\"a,b\""]]);
        assert_eq!(pairs("=\"1\",a\n"), [["=\"1\"", "a"]]);
        assert_eq!(pairs(&"17,name\n".repeat(10_000)), vec![["17", "name"]; 10_000]);
    }

    #[test]
    fn nothing_is_given_where_a_line_may_be_no_row() {
        for text in ["1,\"a\nb\"\n2,c\n", "1,a\r2,b\n", "5\" pipe,x\"y,z\n"] {
            assert!(pairs(text).is_empty(), "{text:?}");
        }
    }
}
