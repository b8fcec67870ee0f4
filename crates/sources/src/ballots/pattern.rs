//! Row patterns, which recognise a row with a known layout in a single comparison.
//!
//! Cell boundaries depend only on a row's special bytes: delimiters, quotes and line endings. A row whose special bytes
//! are at the same positions as in an earlier row therefore has the same cells and need not be parsed.
//!
//! A pattern specifies the allowed values of each byte. Special bytes and the station and contest cells must match
//! exactly, and all other bytes must not be special. Only the choice may vary in length. It is looked up as raw text,
//! and a line with an unknown choice may not be a complete row, because the cell may continue on the next line.

use std::ops::Range;

use super::layout::{Bucket, Layout};
use super::names::Key;
use super::rows::cell;
use super::view::{Bounds, Cell, View, WIDTH};

/// For each byte, the range of bytes that may replace it, as a minimum and the distance to the maximum.
pub(super) struct ByteClasses([(u8, u8); 256]);

/// The allowed range of each of [`WIDTH`] bytes.
#[derive(Clone)]
#[repr(align(64))]
struct Template {
    min: [u8; WIDTH],
    span: [u8; WIDTH],
}

/// The templates for one part of a row: one for the same station and one for any station.
struct Templates {
    same: Template,
    any: Template,
}

/// The bounds of a cell relative to the line ending before its row or, if the cell follows the choice, the line ending
/// after it.
#[derive(Clone, Copy)]
struct RelativeBounds {
    from_end: bool,
    before: u16,
    after: u16,
}

/// The layout of the rows of one station and contest.
pub(super) struct Pattern {
    start: Templates,
    /// Templates for the bytes after the first [`WIDTH`] and after the choice, each with whether it is anchored at the
    /// end of the line and its distance from the anchor. Usually empty.
    rest: Vec<(bool, u16, Templates)>,
    choice: (u16, u16),
    station: Option<(RelativeBounds, Key)>,
    ballot: Option<RelativeBounds>,
    /// The bucket in which the station's rows are counted.
    pub bucket: Bucket,
    pub contest: u32,
}

impl ByteClasses {
    /// Builds the classes for a delimiter. Each special byte is its own class, and each range between special bytes is
    /// one class.
    pub(super) fn new(delimiter: u8) -> Self {
        let special = [delimiter, b'\n', b'\r', b'"'];
        let class = |byte: u8| {
            let min = special.iter().filter(|other| **other < byte).max().map_or(0, |below| below + 1);
            let max = special.iter().filter(|other| **other > byte).min().map_or(u8::MAX, |above| above - 1);
            if special.contains(&byte) { (byte, 0) } else { (min, max - min) }
        };
        let mut classes = [(0, 0); 256];
        (0..=u8::MAX).zip(&mut classes).for_each(|(byte, entry)| *entry = class(byte));
        Self(classes)
    }

    /// Returns `true` if `byte` is special.
    pub(super) fn is_special(&self, byte: u8) -> bool {
        self.0[usize::from(byte)] == (byte, 0)
    }
}

impl Template {
    /// Builds the template for the first [`WIDTH`] bytes of `part`.
    fn new(view: View, part: &Range<u16>, classes: &ByteClasses) -> Self {
        let mut template = Self { min: [0; WIDTH], span: [u8::MAX; WIDTH] };
        let bytes = view.bytes_at(part.start).iter().take(part.len());
        for (byte, (min, span)) in bytes.zip(template.min.iter_mut().zip(&mut template.span)) {
            (*min, *span) = classes.0[usize::from(*byte)];
        }
        template
    }

    /// Requires an exact match for the bytes of `cell` that are within `part`.
    fn require_exact(&mut self, view: View, part: &Range<u16>, cell: Bounds) {
        let bytes = view.bytes_at(part.start);
        for position in cell.before.max(part.start)..cell.after.min(part.end) {
            let at = usize::from(position - part.start);
            if at < WIDTH {
                (self.min[at], self.span[at]) = (bytes[at], 0);
            }
        }
    }

    /// Returns `true` if every byte is in its allowed range. The code is branch-free so that it vectorises at any
    /// width.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop")]
    fn matches(&self, bytes: &[u8; WIDTH]) -> bool {
        let allowed = self.min.iter().zip(&self.span);
        let excess = |(byte, (min, span)): (&u8, (&u8, &u8))| byte.wrapping_sub(*min).saturating_sub(*span);
        bytes.iter().zip(allowed).map(excess).fold(0, |all, excess| all | excess) == 0
    }
}

impl RelativeBounds {
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop")]
    fn resolve(self, line: Bounds) -> Bounds {
        let origin = if self.from_end { line.after } else { line.before };
        Bounds { before: origin.wrapping_add(self.before), after: origin.wrapping_add(self.after) }
    }
}

impl Pattern {
    /// Builds the pattern of a single-line row that was counted in `bucket`. The last of the `separators` is the end of
    /// the row, excluding any carriage return.
    ///
    /// Returns `None` if the choice column also has another role.
    pub(super) fn new(
        (view, line, separators): (View, Bounds, &[u16]),
        (layout, classes): (&Layout, &ByteClasses),
        (contest, bucket): (u32, Bucket),
    ) -> Option<Self> {
        let columns = &layout.plan.columns;
        // If the choice column had another role, it would have to be identical in every row.
        if [columns.contest, columns.ballot].contains(&Some(columns.choice))
            || columns.station.contains(&columns.choice)
        {
            return None;
        }
        let cell = |column: usize| cell(separators, column);
        let relative = |column: usize, Bounds { before, after }: Bounds| {
            let from_end = column > columns.choice;
            let origin = if from_end { line.after } else { line.before };
            RelativeBounds { from_end, before: before.wrapping_sub(origin), after: after.wrapping_sub(origin) }
        };
        // A station that spans several cells or contains a quote is looked up by a slower path.
        let station = match columns.station.as_slice() {
            [column] => {
                let name = cell(*column).and_then(|cell| view.unquoted_bounds(cell));
                name.map(|name| (relative(*column, name), view.cell(name).key()))
            }
            _ => None,
        };
        let choice = cell(columns.choice)?;
        let templates = |part: &Range<u16>| {
            let mut any = Template::new(view, part, classes);
            let require_exact = |template: &mut Template, columns: &[usize]| {
                columns
                    .iter()
                    .filter_map(|column| cell(*column))
                    .for_each(|cell| template.require_exact(view, part, cell));
            };
            require_exact(&mut any, columns.contest.as_slice());
            let mut same = any.clone();
            require_exact(&mut same, &columns.station);
            Templates { same, any }
        };
        let (head, tail) = (line.before + 1..choice.before + 1, choice.after..line.after);
        let parts = |part: Range<u16>| part.clone().step_by(WIDTH).map(move |start| start..part.end);
        let middle = parts(head.clone()).skip(1).map(|part| (false, part.start - line.before, templates(&part)));
        let last = parts(tail).map(|part| (true, line.after - part.start, templates(&part)));
        Some(Self {
            start: templates(&head),
            rest: middle.chain(last).collect(),
            choice: (choice.before - line.before, line.after - choice.after),
            station,
            ballot: columns.ballot.and_then(|column| Some(relative(column, cell(column)?))),
            bucket,
            contest,
        })
    }

    /// Updates the pattern to the station in `cell`, given a line that differs only in its station. Returns `false` if
    /// the pattern must be rebuilt instead.
    pub(super) fn set_station(&mut self, view: View, line: Bounds, cell: Bounds, bucket: Bucket) -> bool {
        let Some((relative, key)) = self.station.as_mut().filter(|_| self.rest.is_empty()) else { return false };
        let start = line.before + 1;
        self.start.same = self.start.any.clone();
        self.start.same.require_exact(view, &(start..start + self.choice.0), cell);
        (*key, self.bucket) = (view.cell(relative.resolve(line)).key(), bucket);
        true
    }

    /// Returns `true` if `line` is a row of the same station and contest, assuming that its choice is valid.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop")]
    pub(super) fn matches(&self, view: View, line: Bounds) -> bool {
        self.matches_start(view, line) && (!self.is_long() || self.matches_rest(view, line, false))
    }

    /// Returns `true` if the first [`WIDTH`] bytes of `line` match. This is a full match unless the pattern is long.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop")]
    pub(super) fn matches_start(&self, view: View, line: Bounds) -> bool {
        self.start.same.matches(view.bytes_after(line.before))
    }

    /// Returns `true` if the pattern covers more than the start of a row.
    pub(super) fn is_long(&self) -> bool {
        !self.rest.is_empty()
    }

    /// Returns `true` if `line` has the same layout and contest, with any station, assuming that its choice is valid.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop of shuffled files")]
    pub(super) fn matches_any_station(&self, view: View, line: Bounds) -> bool {
        self.start.any.matches(view.bytes_after(line.before))
            && (!self.is_long() || self.matches_rest(view, line, true))
    }

    /// Returns `true` if the rest of `line` matches. If `any_station` is set, the station may differ.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop of long rows")]
    pub(super) fn matches_rest(&self, view: View, line: Bounds, any_station: bool) -> bool {
        self.rest.iter().all(|(from_end, at, templates)| {
            let template = if any_station { &templates.any } else { &templates.same };
            let start = if *from_end { line.after.checked_sub(*at) } else { line.before.checked_add(*at) };
            // The line may be shorter than the pattern's suffix.
            start.is_some_and(|start| template.matches(view.bytes_at(start)))
        })
    }

    /// Returns the choice cell of a matching line.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop")]
    pub(super) fn choice<'d>(&self, view: View<'d>, line: Bounds) -> Cell<'d> {
        let (before, after) = (line.before.wrapping_add(self.choice.0), line.after.wrapping_sub(self.choice.1));
        view.cell(Bounds { before, after })
    }

    /// Returns the bounds of the ballot number in a matching line.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop")]
    pub(super) fn ballot(&self, line: Bounds) -> Option<Bounds> {
        self.ballot.map(|ballot| ballot.resolve(line))
    }

    /// Returns `true` if the pattern's station has the given key.
    pub(super) fn has_station(&self, key: Key) -> bool {
        self.station.is_some_and(|(_, station_key)| station_key == key)
    }

    /// Returns the bounds of the station name in a matching line. The name is unquoted and contains no quotes.
    #[inline(always)]
    #[expect(clippy::inline_always, reason = "the body of the hot loop of shuffled files")]
    pub(super) fn station(&self, line: Bounds) -> Option<Bounds> {
        self.station.map(|(station, _)| station.resolve(line))
    }
}

#[cfg(test)]
mod tests {
    use super::super::layout::NO_BASE;
    use super::super::plan::{BallotPlan, Columns, ContestPlan, Marks, Plan, Settings, Stations};
    use super::super::view::PAD;
    use super::*;

    fn plan(columns: Columns) -> Plan {
        let paper = BallotPlan { constituency: "1".to_owned(), options: 1, spellings: vec![("A".to_owned(), 0)] };
        Plan {
            delimiter: b',',
            header_rows: 0,
            columns,
            expected_cells: None,
            stations: Stations::AsFound,
            contests: vec![ContestPlan { id: "c1".to_owned(), ballots: vec![paper] }],
            marks: Marks::default(),
            default_contest: 0,
            settings: Settings::default(),
        }
    }

    /// Matches each later line against the pattern of the first. Returns whether it matches exactly, whether it matches
    /// for any station, and its choice if so. The cells of the first line must not contain commas.
    fn match_lines(columns: Columns, text: &str) -> Vec<(bool, bool, String)> {
        let plan = plan(columns);
        let layout = Layout::new(&plan).unwrap();
        let data = [&[b'\n'; 64], text.as_bytes(), &vec![b'x'; PAD]].concat();
        let view = View::new(&data, 63).unwrap();
        let positions = |pattern: &[char]| {
            let found = text.match_indices(pattern).map(|(at, _)| u16::try_from(at + 1).unwrap());
            std::iter::once(0).chain(found).collect::<Vec<_>>()
        };
        let ends = positions(&['\n']);
        let lines = ends.windows(2).map(|ends| Bounds { before: ends[0], after: ends[1] });
        let first = lines.clone().next().unwrap();
        let mut separators = positions(&[',', '\r', '\n']);
        separators.truncate(text.lines().next().unwrap().split(',').count() + 1);
        let target = (0, Bucket { base: NO_BASE, table: 0 });
        let pattern = Pattern::new((view, first, &separators), (&layout, &ByteClasses::new(b',')), target).unwrap();
        let check = |line: Bounds| {
            let any_station = pattern.matches_any_station(view, line);
            let choice = if any_station { pattern.choice(view, line).text() } else { &[] };
            (pattern.matches(view, line), any_station, String::from_utf8_lossy(choice).into_owned())
        };
        assert!(check(first).0);
        lines.skip(1).map(check).collect()
    }

    fn columns(ballot: usize, station: usize, choice: usize) -> Columns {
        Columns { ballot: Some(ballot), station: vec![station], contest: None, choice }
    }

    fn outcome(exact: bool, any_station: bool, choice: &str) -> (bool, bool, String) {
        (exact, any_station, choice.to_owned())
    }

    #[test]
    fn matches_rows_with_same_special_bytes() {
        let text = "0001,s1,A\n0002,s1,Some\n9,,3,s1,A\n0004,s2,B\n0005,s,B\n00\"6,s1,A\n0007,s1,\n\n0008,s1\n";
        let matched = |choice| outcome(true, true, choice);
        let other = || outcome(false, false, "");
        let expected =
            [matched("Some"), other(), outcome(false, true, "B"), other(), other(), matched(""), other(), other()];
        assert_eq!(match_lines(columns(0, 1, 2), text), expected);
    }

    #[test]
    fn suffix_is_matched_from_line_end() {
        let text = "A,s1,0001\r\nB,s1,0002\r\nlonger,s2,0003\r\nA,s1,0004\nA,s1,00,5\r\n1,0006\r\n";
        let found = match_lines(columns(2, 1, 0), text);
        assert_eq!(found[..2], [outcome(true, true, "B"), outcome(false, true, "longer")]);
        assert!(found[2..].iter().all(|(exact, any_station, _)| !exact && !any_station));
    }

    #[test]
    fn long_rows_are_matched_in_parts() {
        let (before, after) = ("b".repeat(150), "a".repeat(100));
        let row = |before: &str, station: &str, after: &str| format!("{before},{station},1,A,{after}\n");
        let text = [
            row(&before, "s1", &after),
            row(&before.replace('b', "c"), "s1", &after),
            row(&before, "s2", &after),
            row(&format!("{},", &before[1..]), "s1", &after),
            row(&before, "s1", &format!("{},", &after[1..])),
        ];
        let other = || outcome(false, false, "");
        assert_eq!(
            match_lines(columns(2, 1, 3), &text.concat()),
            [outcome(true, true, "A"), outcome(false, true, "A"), other(), other()]
        );
    }

    #[test]
    fn byte_classes_exclude_special_bytes() {
        for delimiter in *b",;\t" {
            let ByteClasses(classes) = ByteClasses::new(delimiter);
            let special = |byte: u8| byte == delimiter || matches!(byte, b'\n' | b'\r' | b'"');
            for byte in 0..=u8::MAX {
                let (min, span) = classes[usize::from(byte)];
                assert!((min..=min + span).contains(&byte));
                assert!(span == 0 || !(min..=min + span).any(special), "{byte}");
                assert_eq!(ByteClasses(classes).is_special(byte), special(byte) || span == 0);
            }
        }
    }
}
