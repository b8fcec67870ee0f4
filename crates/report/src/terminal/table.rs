//! Rows of text whose cells stand one below another.

use unicode_width::UnicodeWidthStr;

/// A longer cell does not push the cells of other rows aside.
const WIDEST: usize = 64;

/// The side of its column that a cell keeps to.
#[derive(Clone, Copy)]
pub(super) enum Align {
    Left,
    Right,
}

/// The lines of a table. A column that has no text takes no room.
pub(super) fn lines(rows: &[Vec<String>], columns: &[Align]) -> Vec<String> {
    let widest = |column: usize| {
        rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.width().min(WIDEST)).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..columns.len()).map(widest).collect();
    let line = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths).zip(columns).filter(|((_, width), _)| **width > 0);
        let cells = cells.map(|((cell, width), align)| {
            let room = " ".repeat(width.saturating_sub(cell.width()));
            match align {
                Align::Left => format!("{cell}{room}"),
                Align::Right => format!("{room}{cell}"),
            }
        });
        cells.collect::<Vec<_>>().join("  ").trim_end().to_owned()
    };
    rows.iter().map(line).collect()
}

/// Lines with a label to their left, such as `Law` or `Report`.
#[doc(hidden)]
#[derive(Default)]
pub struct Rows(Vec<Vec<String>>);

impl Rows {
    /// Adds `lines`, with the label beside the first.
    pub fn push(&mut self, label: &str, lines: impl IntoIterator<Item = String>) {
        let labels = [label].into_iter().chain(std::iter::repeat(""));
        self.0.extend(labels.zip(lines).map(|(label, line)| vec![label.to_owned(), line]));
    }

    /// Returns the aligned lines.
    pub fn lines(&self) -> Vec<String> {
        lines(&self.0, &[Align::Left; 2])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cells_are_aligned_by_the_room_that_they_take_on_a_screen() {
        let rows = [["Әли", "", "1,200"], ["李明", "", "7"], ["Bo", "", ""]].map(|row| row.map(str::to_owned).to_vec());
        assert_eq!(lines(&rows, &[Align::Left, Align::Left, Align::Right]), ["Әли   1,200", "李明      7", "Bo"]);
    }
}
