//! Aligns rows of text in columns.

use unicode_width::UnicodeWidthStr;

/// The maximum column width. Longer cells overflow without affecting other rows.
const MAX_WIDTH: usize = 64;

/// The alignment of a column.
#[derive(Clone, Copy)]
pub(super) enum Align {
    Left,
    Right,
}

/// Formats a table as lines, omitting empty columns.
pub(super) fn lines(rows: &[Vec<String>], columns: &[Align]) -> Vec<String> {
    let widest = |column: usize| {
        rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.width().min(MAX_WIDTH)).max().unwrap_or(0)
    };
    let widths: Vec<usize> = (0..columns.len()).map(widest).collect();
    let spaces = " ".repeat(MAX_WIDTH);
    let line = |row: &Vec<String>| {
        let mut line = String::with_capacity(widths.iter().map(|width| width + 2).sum());
        for ((cell, width), align) in row.iter().zip(&widths).zip(columns).filter(|((_, width), _)| **width > 0) {
            let padding = &spaces[..width.saturating_sub(cell.width())];
            line.extend(match align {
                Align::Left => [cell, padding, "  "],
                Align::Right => [padding, cell, "  "],
            });
        }
        line.truncate(line.trim_end().len());
        line
    };
    rows.iter().map(line).collect()
}

/// Lines with a label on the left, such as `Law` or `Report`.
#[derive(Default)]
pub struct Rows(Vec<Vec<String>>);

impl Rows {
    /// Appends `lines`, labelling the first one.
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
    fn aligns_cells_by_display_width() {
        let rows = [["Әли", "", "1,200"], ["李明", "", "7"], ["Bo", "", ""]].map(|row| row.map(str::to_owned).to_vec());
        assert_eq!(lines(&rows, &[Align::Left, Align::Left, Align::Right]), ["Әли   1,200", "李明      7", "Bo"]);
    }
}
