//! How a table lies in a text: what separates its cells, which rows come before the data, which rows are no data.

use std::ops::Range;

use csv::{ReaderBuilder, StringRecord};

use super::totals;
use saylau_columns::cell::{self, Written};
use saylau_reading::grid::{self, Grid};
use saylau_sheets::sheet::one_line;

/// How many rows at the beginning of a text are looked at for its shape.
pub(super) const ROWS_LOOKED_AT: usize = 400;

/// How a table lies in a text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shape {
    /// What separates the cells.
    pub delimiter: u8,
    /// How many rows that are not empty come before the data.
    pub rows_before: usize,
    /// How many of those are notes above the header.
    pub notes: usize,
    /// How many cells a row has.
    pub width: usize,
    /// Whether every row says that it is one of totals, so that none is: of places, say.
    pub all_totals: bool,
    /// The rows before the data, with their lines.
    pub before: Vec<(u64, Vec<String>)>,
    /// The text of the rows before the data; empty where there are none, or no data.
    pub beginning: String,
}

/// The shape of a text by its beginning.
pub(super) fn of(head: &str, delimiter: Option<u8>) -> Shape {
    let delimiter = delimiter.unwrap_or_else(|| grid::delimiter(head.as_bytes()));
    let rows = rows(head, delimiter);
    let mut grid = Grid::default();
    for (line, (_, row)) in (1..).zip(&rows) {
        grid.push(line, &row.iter().collect());
    }
    let (width, Range { start: notes, end: rows_before }) = grid.outline();
    let before = rows.iter().take(rows_before);
    let before = before
        .map(|(line, row)| (*line, row.iter().map(|cell| one_line(cell.trim()).into_owned()).collect()))
        .collect();
    let data = rows.get(rows_before).and_then(|(_, row)| row.position()).map_or(0, csv::Position::byte);
    let beginning = usize::try_from(data).ok().and_then(|data| head.get(..data)).unwrap_or_default().to_owned();
    let all_totals = rows.len() > rows_before + 1
        && rows[rows_before..].iter().all(|(_, row)| totals::Totals::default().says_so(row.as_byte_record()).is_some());
    Shape { delimiter, rows_before, notes, width, all_totals, before, beginning }
}

/// The shape of a table written for this purpose, with one row of header.
pub(super) fn of_table(text: &str, width: usize, delimiter: u8) -> Shape {
    let before = rows(text, delimiter).into_iter().take(1);
    let before =
        before.map(|(line, row)| (line, row.iter().map(|cell| one_line(cell.trim()).into_owned()).collect())).collect();
    Shape { delimiter, rows_before: 1, notes: 0, width, all_totals: false, before, beginning: String::new() }
}

fn rows(head: &str, delimiter: u8) -> Vec<(u64, StringRecord)> {
    let mut reader =
        ReaderBuilder::new().delimiter(delimiter).has_headers(false).flexible(true).from_reader(head.as_bytes());
    let records = reader.records().filter_map(Result::ok).take(ROWS_LOOKED_AT);
    records.map(|row| (row.position().map_or(0, csv::Position::line), row)).collect()
}

/// Whether a row holds the numbers of the columns, as official forms have them below the header: `1, 2, 3, …`.
fn is_row_of_positions<'a>(row: impl Iterator<Item = &'a str> + Clone) -> bool {
    let number = |cell: &str| cell::read(cell).1;
    let cells: Vec<u64> = row.clone().filter_map(number).collect();
    let filled = filled(row);
    cells.len() >= 5 && cells.len() == filled && cells[0] <= 1 && cells.windows(2).all(|pair| pair[1] == pair[0] + 1)
}

/// Whether a row has one filled cell, and a text in it: it names the place of the rows below. A number alone is a station without
/// figures.
pub(super) fn names_a_place_alone<'a>(row: impl Iterator<Item = &'a str> + Clone) -> bool {
    let enough = row.clone().count() >= 4;
    let mut filled = row.filter(|cell| !cell.trim().is_empty());
    enough && filled.next().is_some_and(|cell| !is_figure(cell)) && filled.next().is_none()
}

fn is_figure(cell: &str) -> bool {
    !matches!(cell::read(cell).0, Written::Blank | Written::Text) || cell::stands_for_a_number(cell)
}

fn filled<'a>(cells: impl Iterator<Item = &'a str>) -> usize {
    cells.filter(|cell| !cell.trim().is_empty()).count()
}

/// These rows without the one that numbers the columns, which names nothing.
pub(super) fn header_rows(before: &[(u64, Vec<String>)]) -> Vec<&Vec<String>> {
    let named = |row: &&Vec<String>| !is_row_of_positions(row.iter().map(String::as_str));
    before.iter().map(|(_, row)| row).filter(named).collect()
}

/// The headers of the columns: what stands above the data in any header row, and in the last one alone.
pub(super) fn headers(shape: &Shape) -> Vec<(String, String)> {
    let last = shape.before.last();
    let rows = header_rows(&shape.before[shape.notes.min(shape.before.len())..]);
    let cell = |row: &Vec<String>, column: usize| row.get(column).cloned().unwrap_or_default();
    (0..shape.width)
        .map(|column| {
            let mut parts: Vec<String> = Vec::new();
            for row in &rows {
                let part = cell(row, column);
                if !part.is_empty() && !parts.contains(&part) {
                    parts.push(part);
                }
            }
            let last = last.map(|(_, row)| cell(row, column)).unwrap_or_default();
            (parts.join(" / "), last)
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shape(text: &str) -> (char, usize, usize, usize) {
        let shape = of(text, None);
        (char::from(shape.delimiter), shape.rows_before, shape.notes, shape.width)
    }

    #[test]
    fn the_separator_is_the_one_that_makes_the_most_regular_table() {
        assert_eq!(shape("a,b,c\n1,2,3\n4,5,6\n"), (',', 1, 0, 3));
        assert_eq!(shape("область;участок;за, против\nА, Б;1;2\nВ, Г;1;2\n"), (';', 1, 0, 3));
        assert_eq!(shape("a\tb\n1\t2\n3\t4\n"), ('\t', 1, 0, 2));
        assert_eq!(shape("choice\na\nb\n"), (',', 1, 0, 1));
    }

    #[test]
    fn several_header_rows_are_told_from_data() {
        let text =
            "Mayor 2021,5.1,,\n,,Mayor,Mayor\n,,A(1),B(1)\nCvrNumber,Precinct,,\n1,P 1,0,1\n2,P 1,1,0\n3,P 1,1,0\n";
        assert_eq!(shape(text), (',', 4, 0, 4));
        let headers = headers(&of(text, None));
        assert_eq!(headers[2], ("Mayor / A(1)".to_owned(), String::new()));
    }

    #[test]
    fn a_row_with_one_figure_below_the_header_is_data() {
        let text = "office,candidate,votes,polls,post\nVoters,,900,,\nMayor,Ash,300,200,100\nMayor,Beech,200,150,50\nClerk,Cole,9,8,1\n";
        assert_eq!(shape(text), (',', 1, 0, 5));
    }

    #[test]
    fn a_footnote_behind_the_first_figure_makes_no_header_of_its_row() {
        for figure in ["1204*", "n/a", "1204 (elected)"] {
            let text = format!("candidate,votes\nAsh,{figure}\nBeech,1190\nCole,310\n");
            assert_eq!(shape(&text), (',', 1, 0, 2), "{figure}");
        }
    }

    #[test]
    fn a_ballot_whose_number_is_none_is_no_header() {
        for number in ["", "spoilt-1"] {
            let text = format!("ballot,station,choice\n{number},A,Ann\n2,A,Ben\n3,B,Ann\n4,B,Ben\n5,C,Ann\n");
            assert_eq!(shape(&text), (',', 1, 0, 3), "{number}");
        }
    }

    #[test]
    fn notes_above_and_the_row_that_numbers_the_columns_are_no_data() {
        let text = "Итоги;;;;\nна 4 декабря;;;;\nУчасток;Выдано;В урнах;За;Против\n1;2;3;4;5\n17;100;99;60;39\n18;90;90;50;40\n19;9;9;5;4\n20;9;9;5;4\n";
        assert_eq!(shape(text), (';', 4, 2, 5));
    }

    #[test]
    fn notes_above_a_table_of_two_columns_are_no_header() {
        assert_eq!(shape("Draft\n3 of 5 in\nName,Votes\nAsh,12\nBeech,10\n"), (',', 3, 2, 2));
        assert_eq!(shape("Draft,\n3 of 5 in,\nName,Votes\nAsh,12\nBeech,10\n"), (',', 3, 2, 2));
    }

    #[test]
    fn rows_that_name_the_place_of_those_below_are_no_header() {
        let text = "Участок;Выдано;За;Против\nАбай;;;\n1;9;5;4\n2;9;5;4\nАқмола;;;\n3;9;5;4\n4;9;5;4\n5;9;5;4\n";
        assert_eq!(shape(text), (';', 1, 0, 4));
        assert_eq!(of(text, None).beginning, "Участок;Выдано;За;Против\n");
    }

    #[test]
    fn a_row_of_the_numbers_of_the_columns_names_none_of_them() {
        let text = "Участок;Выдано;В урнах;За;Против\n1;2;3;4;5\n17;100;99;60;39\n18;90;90;50;40\n19;9;9;5;4\n";
        assert_eq!(headers(&of(text, None))[3], ("За".to_owned(), "4".to_owned()));
    }

    #[test]
    fn a_file_without_a_header_has_none() {
        assert_eq!(shape("1,10,5\n2,11,6\n3,12,7\n"), (',', 0, 0, 3));
    }

    #[test]
    fn a_file_of_texts_alone_has_one_header_row() {
        assert_eq!(shape("station,choice\nA,x\nB,y\nC,x\n"), (',', 1, 0, 2));
    }

    #[test]
    fn nothing_has_no_shape() {
        assert_eq!(shape(""), (',', 0, 0, 0));
    }
}
