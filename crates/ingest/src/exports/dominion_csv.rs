//! Parses the multi-row header of Dominion's CSV export, including the variants that counties publish.
//!
//! Dominion writes four rows: the election, each column's contest, each column's choice, and the names of the origin
//! columns (ballot number, precinct and so on). Counties may drop the first row, move the last to the top, or merge it
//! with the choices, so rows are identified by content, not by position.

use super::ballot::{Contest, folded};
use super::table::MarkLayout;

/// The most rows that a header can span.
pub(crate) const MAX_HEADER_ROWS: usize = 8;

/// The most leading cells that the title row fills. A row with more describes columns.
const TITLE_CELLS: usize = 2;

/// Names of origin columns (ballot number, tabulator, precinct) that identify a Dominion header.
const ORIGIN: [&str; 11] = [
    "CvrNumber",
    "TabulatorNum",
    "BatchId",
    "RecordId",
    "ImprintedId",
    "PrecinctPortion",
    "BallotType",
    "UniqueVotingIdentifier",
    "BoxID",
    "BoxPosition",
    "BallotID",
];

/// A parsed Dominion header.
pub(crate) struct Header {
    /// The number of header rows.
    pub rows: usize,
    /// The header row that names the origin columns.
    pub names: Vec<String>,
    /// The origin columns, contests and mark columns.
    pub columns: MarkLayout,
}

/// Parses a Dominion header from the first rows of a table; `None` if there is none.
pub(crate) fn parse_header(rows: &[Vec<String>]) -> Option<Header> {
    let is_origin = |cell: &String| ORIGIN.iter().any(|name| cell.eq_ignore_ascii_case(name));
    let at = rows.iter().position(|row| row.iter().filter(|cell| is_origin(cell)).count() > 1)?;
    let names = &rows[at];
    let origin: Vec<usize> = (0..names.len()).filter(|&column| is_origin(&names[column])).collect();
    let is_choice_row = |row: &&Vec<String>| origin.iter().all(|&column| row.get(column).is_none_or(String::is_empty));
    // The title row has only two cells: the election's name and the software version.
    let is_title_row = |row: &Vec<String>| row.iter().skip(TITLE_CELLS).all(String::is_empty);
    let behind = rows[at + 1..].iter().take_while(|row| is_choice_row(row) || is_title_row(row)).count();
    let filled = |row: &&Vec<String>| row.iter().any(|cell| !cell.is_empty());
    let mut others = rows[..=at + behind].iter().filter(is_choice_row).filter(filled);
    let (mut titles, mut choices) = (others.next()?, others.next());
    // A single row below the column names would hold the choices, with the contests among the names.
    if choices.is_none() && rows[at + 1..=at + behind].contains(titles) {
        return None;
    }
    let says_votes = |row: &Vec<String>| row.iter().any(|cell| votes_each(cell).is_some());
    if let Some(other) = choices.filter(|other| says_votes(other) && !says_votes(titles)) {
        (titles, choices) = (other, Some(titles));
    }
    let columns = layout_from_rows(titles, choices, names);
    (!columns.contests.is_empty()).then(|| Header { rows: at + behind + 1, names: names.clone(), columns })
}

/// Builds the column layout from a row of contest `titles` and a row of `choices`. Without `choices`, the choice names
/// are taken from `names`, the row that also names the origin columns.
pub(crate) fn layout_from_rows(titles: &[String], choices: Option<&Vec<String>>, names: &[String]) -> MarkLayout {
    let mut columns = MarkLayout::default();
    let mut title = String::new();
    let width = names.len().max(titles.len());
    for column in 0..width {
        let cell = |row: &[String]| row.get(column).map_or_default(|cell| folded(cell));
        let own = cell(titles);
        let choice = match choices {
            Some(choices) => cell(choices),
            // In this row, a colon and the party follow the name.
            None => cell(names).split(':').next().unwrap_or_default().to_owned(),
        };
        // With merged cells, only a contest's first column has its title.
        if own.is_empty() && (title.is_empty() || choice.is_empty()) {
            columns.members.extend((column < names.len()).then_some(column));
            continue;
        }
        if !own.is_empty() {
            title = own;
        }
        let ranked = number_after(&title, "number of ranks=") > Some(1);
        let (name, rank) = match split_rank(&choice) {
            Some(split) if ranked => split,
            _ => (choice.as_ref(), 1),
        };
        let votes_each = if ranked { None } else { votes_each(&title) };
        let contest = Contest { name: strip_parameters(&title).to_owned(), votes_each, ..Contest::named(&title) };
        columns.add_column(column, contest, name, Some(rank));
    }
    columns
}

/// Strips a trailing parameter list such as ` (Vote For=1)` from a contest title.
fn strip_parameters(title: &str) -> &str {
    let inside = |at: usize| title[at..].contains('=') && title.ends_with(')');
    title.rfind(" (").filter(|at| inside(*at)).map_or(title, |at| title[..at].trim_end())
}

/// Parses the votes per voter from `Vote For=N` or `Number of positions=N` in a contest title.
fn votes_each(title: &str) -> Option<u64> {
    number_after(title, "vote for=").or_else(|| number_after(title, "number of positions="))
}

/// Parses the number that follows `key` (given in lower case) in a contest title, ignoring case.
fn number_after(title: &str, key: &str) -> Option<u64> {
    // ASCII lowercasing preserves byte offsets.
    let at = title.to_ascii_lowercase().find(key)? + key.len();
    let digits = title[at..].trim_start();
    let digits = &digits[..digits.bytes().take_while(u8::is_ascii_digit).count()];
    // A number that overflows is in any case more than one.
    (!digits.is_empty()).then(|| digits.parse().unwrap_or(u64::MAX))
}

/// Splits a header such as `Name(2)` into the choice name and the rank.
fn split_rank(choice: &str) -> Option<(&str, u64)> {
    let (name, rank) = choice.strip_suffix(')')?.rsplit_once('(')?;
    Some((name.trim_end(), rank.parse().ok()?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_votes_and_ranks_from_title() {
        assert_eq!(number_after("Mayor (Vote For=1)", "vote for="), Some(1));
        assert_eq!(number_after("Mayor (Number of positions=1, Number of ranks=4)", "number of ranks="), Some(4));
        assert_eq!(number_after("Mayor", "vote for="), None);
        assert_eq!(strip_parameters("Mayor (Vote For=1)"), "Mayor");
        assert_eq!(strip_parameters("Әкім (Қарағанды) (Vote For=1)"), "Әкім (Қарағанды)");
        assert_eq!(strip_parameters("Akim (Karaganda)"), "Akim (Karaganda)");
    }

    #[test]
    fn parses_rank_suffix() {
        assert_eq!(split_rank("HULL David(2)"), Some(("HULL David", 2)));
        assert_eq!(split_rank("Name (Party)(10)"), Some(("Name (Party)", 10)));
        assert_eq!((split_rank("Name"), split_rank("Name (Party)")), (None, None));
    }
}
