//! Tables with a column a station: recognised by the names of lines in one of the first columns, and turned on their side.

use std::collections::BTreeSet;
use std::ops::Range;

use csv::{ReaderBuilder, StringRecord, WriterBuilder};

use super::forms::Turned;
use super::totals;
use saylau_columns::cell::{self, Written};
use saylau_columns::headers::{self, Says};

/// How many columns at the beginning may hold the names of the lines.
const NAMES_AMONG: usize = 4;

/// A protocol, with all its candidates, has no more lines than this.
const MOST_LINES: usize = 1_000;

/// A table turned on its side: each station a row, below a row of the names of the lines.
///
/// A row stands in the line whose number is the position of its column, so that what is said about a row leads to the column.
pub(super) struct OnItsSide {
    pub text: String,
    pub turned: Turned,
    /// How many cells a row has.
    pub width: usize,
}

/// Turns a text whose columns are stations; nothing where they do not seem to be.
pub(super) fn turn(text: &str, delimiter: u8) -> Option<OnItsSide> {
    let mut reader =
        ReaderBuilder::new().delimiter(delimiter).has_headers(false).flexible(true).from_reader(text.as_bytes());
    let rows: Vec<StringRecord> = reader.records().take(MOST_LINES + 1).collect::<Result<_, _>>().ok()?;
    let width = rows.iter().map(StringRecord::len).max().unwrap_or(0);
    if rows.len() > MOST_LINES || rows.iter().any(|row| row.len() != width) {
        return None;
    }
    let (line, stations) = (0..width.min(NAMES_AMONG)).find_map(|column| {
        let lines = names_lines(&rows, column, width).then_some(column + 1..width);
        Some((column, lines.or_else(|| stations_of_candidates(&rows, column, width))?))
    })?;
    let merged: Vec<usize> = (0..rows.len()).filter(|&row| is_merged(&rows[row], line)).collect();
    let mut turned = WriterBuilder::new().delimiter(delimiter).flexible(true).from_writer(Vec::new());
    let mut text = "\n".repeat(line);
    let mut before: Vec<&str> = vec![""; rows.len()];
    for column in line..width {
        let cells = rows.iter().enumerate().map(|(row, cells)| {
            let cell = cells.get(column).unwrap_or_default().trim();
            if cell.is_empty() && column > line && merged.contains(&row) {
                return before[row].to_owned();
            }
            before[row] = cell;
            // What stands over the candidates would name a choice.
            if row == 0 && column == line && matches!(headers::read(cell), Some(Says::Choice | Says::Party)) {
                return String::new();
            }
            cell.replace(['\n', '\r'], " ")
        });
        let cells: Vec<String> = cells.collect();
        let is_empty = rows.iter().all(|cells| cells.get(column).unwrap_or_default().trim().is_empty());
        if is_empty || (column > line && !stations.contains(&column)) {
            turned.write_record([""]).ok()?;
        } else {
            turned.write_record(&cells).ok()?;
        }
    }
    text.push_str(&String::from_utf8(turned.into_inner().ok()?).ok()?);
    let merged = merged.into_iter().map(|row| row + 1).collect();
    Some(OnItsSide {
        text,
        turned: Turned {
            line: line + 1,
            first_station: (stations.start > line + 1).then_some(stations.start + 1),
            last_station: (stations.end < width).then_some(stations.end),
            merged,
        },
        width: rows.len(),
    })
}

/// Whether a column names lines of a protocol: two accounts or more, each once, with the numbers of two stations or more behind.
fn names_lines(rows: &[StringRecord], column: usize, width: usize) -> bool {
    if width < column + 3 {
        return false;
    }
    let account = |row: &StringRecord| match headers::read(row.get(column).unwrap_or_default()) {
        Some(Says::Account(account)) => Some(account),
        _ => None,
    };
    let named: Vec<_> = rows.iter().filter_map(|row| Some((account(row)?, row))).collect();
    let different: BTreeSet<_> = named.iter().map(|(account, _)| *account).collect();
    different.len() >= 2
        && different.len() == named.len()
        && named.iter().all(|(_, row)| has_numbers(row, column + 1..width))
}

/// Whether a line has the numbers of two stations or more.
fn has_numbers(row: &StringRecord, stations: Range<usize>) -> bool {
    let filled = || stations.clone().filter_map(|at| row.get(at)).filter(|cell| !cell.trim().is_empty());
    let is_number =
        |cell: &str| !matches!(cell::read(cell).0, Written::Blank | Written::Text) || cell::stands_for_a_number(cell);
    filled().count() >= 2 && filled().all(is_number)
}

/// What stands over a column behind those who stand.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Over {
    /// A station or another place, by its words.
    Station,
    /// What may be the name of one.
    Name,
    /// The votes of all stations together.
    Total,
    /// A share or another figure that is not counted.
    Beside,
}

/// The columns of the stations where a column names those who stand, each once, and theirs side by side are what is behind it. Beside them may stand
/// totals and shares: then the words over the stations say that they are some, or they add up to the total.
fn stations_of_candidates(rows: &[StringRecord], column: usize, width: usize) -> Option<Range<usize>> {
    let header = rows.first().filter(|_| rows.len() > 2)?;
    let candidates: BTreeSet<&str> = rows.iter().filter_map(|row| row.get(column)).map(str::trim).collect();
    let named = matches!(headers::read(header.get(column)?), Some(Says::Choice | Says::Party));
    if !named || candidates.len() != rows.len() {
        return None;
    }
    let over = |at: usize| {
        let cell = header.get(at).unwrap_or_default().trim();
        if headers::counts_votes(cell) || totals::is_word(cell) {
            return Some(Over::Total);
        }
        match headers::read(cell) {
            Some(Says::Station | Says::Place) => Some(Over::Station),
            Some(Says::Beside | Says::Party) => Some(Over::Beside),
            None if !cell.is_empty() && !cell.to_lowercase().contains("vote") => Some(Over::Name),
            _ => None,
        }
    };
    let over: Vec<Over> = (column + 1..width).map(over).collect::<Option<_>>()?;
    let is_station = |over: &Over| matches!(over, Over::Station | Over::Name);
    let first = column + 1 + over.iter().position(is_station)?;
    let stations = first..column + 2 + over.iter().rposition(is_station)?;
    let side_by_side = over[first - column - 1..stations.end - column - 1].iter().all(is_station);
    if !side_by_side || !rows[1..].iter().all(|row| has_numbers(row, stations.clone())) {
        return None;
    }
    let number = |row: &StringRecord, at: usize| cell::read(row.get(at).unwrap_or_default()).1.map_or(0, u128::from);
    let make = |total: usize| {
        rows[1..].iter().all(|row| stations.clone().map(|at| number(row, at)).sum::<u128>() == number(row, total))
    };
    let totals = || over.iter().zip(column + 1..).filter(|(over, _)| **over == Over::Total).map(|(_, at)| at);
    let said = over.iter().all(|over| *over != Over::Name);
    (totals().next().is_none() || said || totals().any(make)).then_some(stations)
}

/// Whether a line names places in cells that were merged over the stations in them.
fn is_merged(row: &StringRecord, line: usize) -> bool {
    let place = matches!(
        headers::read(row.get(line).unwrap_or_default()),
        Some(Says::Region | Says::Place | Says::Constituency)
    );
    let mut cells = row.iter().skip(line + 1);
    let first = cells.next().is_some_and(|cell| !cell.trim().is_empty());
    place && first && cells.any(|cell| cell.trim().is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    const TABLE: &str = "No,Line,1,2,3\n,Region,AKM,,AKT\n,Station,1,2,1\n1,In the boxes,620,205,205\n2,Invalid,20,5,5\n3,Party A,300,120,120\n";

    #[test]
    fn a_table_with_the_lines_of_a_protocol_in_a_column_is_turned() {
        let found = turn(TABLE, b',').unwrap();
        assert_eq!(
            found.text,
            "\nLine,Region,Station,In the boxes,Invalid,Party A\n1,AKM,1,620,20,300\n2,AKM,2,205,5,120\n3,AKT,1,205,5,120\n"
        );
        assert_eq!(found.turned, Turned { line: 2, first_station: None, last_station: None, merged: vec![2] });
    }

    #[test]
    fn the_places_across_a_table_of_candidates_are_its_stations_and_their_total_is_none() {
        let stations =
            |text: &str| turn(text, b',').map(|found| (found.turned.first_station, found.turned.last_station));
        let said = "Candidate,Ward 1,Ward 2,Total,%\nAsh,10,20,30,60\nBeech,5,15,20,40\n";
        assert_eq!(stations(said), Some((None, Some(3))));
        let summed = "Candidate,Votes,Mill,Quay\nAsh,30,10,20\nBeech,20,5,15\n";
        assert_eq!(stations(summed), Some((Some(3), None)));
        for figures in [
            "Candidate,Age,Number,Votes\nAsh,40,1,30\nBeech,50,2,20\n",
            "Candidate,Mail,Polls,Total\nAsh,1,2,3\nBeech,3,4,7\n",
        ] {
            assert_eq!(stations(figures), None, "{figures}");
        }
    }

    #[test]
    fn a_table_with_a_row_a_station_and_one_with_a_row_a_figure_stay_as_they_are() {
        assert!(turn("Station,In the boxes,Invalid,A\n1,620,20,300\n2,205,5,120\n", b',').is_none());
        let long = "station,option,votes\n1,in_boxes,3\n1,invalid,1\n2,in_boxes,3\n2,invalid,1\n";
        assert!(turn(long, b',').is_none());
        assert!(turn("a,b\n", b',').is_none() && turn("", b',').is_none());
    }
}
