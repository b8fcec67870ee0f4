//! Selects one count from a table that reports the same votes several times: interim reports, corrected versions, or
//! the rounds of a transferable vote.

use saylau_tally::message::{Message, say};

use crate::column::{Column, Groups, Kind};
use crate::grid::Class;
use crate::table::Table;
use crate::tolerance::{HALF, NEGLIGIBLE, Tolerance, ratio};
use crate::words::{self, Header, Word};

/// The rows selected as the one count, with a note that tells the user why the others are dropped.
struct Selection {
    rows: Vec<bool>,
    note: Message,
    /// The index of the version column, which is blanked once the latest rows are selected.
    told: Option<usize>,
}

/// Reduces a table with several counts of the same votes to one: the last report, the latest version, or the first
/// preferences.
pub(crate) fn one_count(table: Table) -> Table {
    match last_report(&table).or_else(|| latest_version(&table)).or_else(|| first_preferences(&table)) {
        Some(counted) => keep_selected(table, counted),
        None => table,
    }
}

impl Table {
    /// Keeps only the latest version of each row, by the column at index `versions`. `None` if its values cannot be
    /// ordered.
    #[doc(hidden)]
    pub fn latest(self, versions: usize) -> Option<Self> {
        let counted = latest(&self, &self.columns[versions])?;
        Some(keep_selected(self, counted))
    }
}

/// Keeps the selected rows and classifies the other lines as [`Class::OtherCount`].
fn keep_selected(table: Table, Selection { rows, note, told }: Selection) -> Table {
    let kept: Vec<usize> = (0..table.rows()).filter(|row| rows[*row]).collect();
    let of_kept = |column: &Column| {
        let cells = kept.iter().map(|&row| if told == Some(column.at) { 0 } else { column.cells[row] }).collect();
        column.with_cells(cells)
    };
    let columns = table.columns.iter().map(of_kept).collect();
    let left =
        table.lines.iter().zip(&rows).filter(|(_, counts)| !**counts).map(|(line, _)| (*line, Class::OtherCount));
    let mut others: Vec<(u64, Class)> = table.others.iter().copied().chain(left).collect();
    others.sort_by_key(|(line, _)| *line);
    Table { others, notes: vec![note], versions: told, ..table.rebuilt(columns, &kept) }
}

/// Groups rows by what they report on (place, contest, choice), ignoring the version column `but` and any column
/// equivalent to it, such as a translation.
fn subjects(table: &Table, but: &Column) -> Groups {
    let counts = Groups::by(&[but], table.rows());
    let names = |column: &&Column| {
        let place = column.header.is_some_and(|header| header != Header::Votes);
        column.at != but.at
            && !column.time
            && (column.kind == Kind::Text || column.coded() || place)
            && !(column.distinct == but.distinct && counts.determines(column, Tolerance::Exactly))
    };
    Groups::by(&table.columns.iter().filter(names).collect::<Vec<_>>(), table.rows())
}

/// Marks the rows with the highest `rank` in each group. `order` lists the rows sorted by group.
fn highest_ranked(whom: &Groups, order: &[usize], rank: impl Fn(usize) -> u64) -> Vec<bool> {
    let mut rows = vec![false; order.len()];
    for run in order.chunk_by(|one, next| whom.of[*one] == whom.of[*next]) {
        let most = run.iter().map(|&row| rank(row)).max();
        for &row in run.iter().filter(|row| Some(rank(**row)) == most) {
            rows[row] = true;
        }
    }
    rows
}

/// Selects the last report for each subject, if the table has timestamps and its figures hardly ever fall over time.
fn last_report(table: &Table) -> Option<Selection> {
    let hours = table.columns.iter().find(|column| column.hours() && column.distinct > 1)?;
    let whom = subjects(table, hours);
    let times: Vec<String> = hours.texts.iter().map(|text| sortable(text)).collect::<Option<_>>()?;
    let mut order: Vec<usize> = (0..table.rows()).collect();
    order.sort_by_key(|&row| (whom.of[row], &times[hours.cells[row] as usize]));
    let (mut all, mut fell, mut grew) = (0_usize, 0_usize, 0_usize);
    let figures = || table.of_kind(Kind::Figure).filter(|column| !column.coded());
    let votes = |column: &&Column| column.header == Some(Header::Votes);
    let headed = figures().any(|column| votes(&column));
    // A report has all its candidates at one time; a ballot has a time of its own.
    if !headed && ratio(hours.distinct, table.rows()) > HALF && table.headed(Header::Choice).next().is_some() {
        return None;
    }
    for column in figures().filter(|column| !headed || votes(column)) {
        for pair in order.windows(2).filter(|pair| whom.of[pair[0]] == whom.of[pair[1]]) {
            let (before, after) = (column.number(pair[0]), column.number(pair[1]));
            all += 1;
            fell += usize::from(after < before);
            grew += usize::from(after > before);
        }
    }
    if grew == 0 || ratio(fell, all) > NEGLIGIBLE {
        return None;
    }
    let mut place = vec![0; table.rows()];
    for (at, row) in (0_u64..).zip(&order) {
        place[*row] = at;
    }
    let note = say!("of votes reported at several times (“{}”) only the last count", hours.name);
    Some(Selection { rows: highest_ranked(&whom, &order, |row| place[row]), note, told: None })
}

/// Rewrites a timestamp so that it sorts chronologically. `None` if day and month are ambiguous, as in `3/4/2024`.
fn sortable(time: &str) -> Option<String> {
    let (day, hour) = time.split_once([' ', 'T']).unwrap_or((time, ""));
    let year_first = day.split(['-', '/', '.']).next().is_none_or(|part| part.len() != 2 && part.len() != 1);
    let time = match day.split('.').collect::<Vec<_>>()[..] {
        _ if year_first => time.to_owned(),
        [day, month, year] => format!("{year}-{month}-{day} {hour}"),
        _ => return None,
    };
    // Without its leading zero, 9:15 would come after 10:00.
    let padded = |part: &str| {
        let is_single = part.bytes().filter(u8::is_ascii_digit).count() == 1;
        if is_single { format!("0{part}") } else { part.to_owned() }
    };
    Some(time.split_inclusive(|letter: char| !letter.is_ascii_digit()).map(padded).collect())
}

/// Finds a version column and selects the latest version of each row; `None` if no row is superseded.
fn latest_version(table: &Table) -> Option<Selection> {
    let known = |column: &Column| {
        column.kind == Kind::Text
            && column.texts[1..].iter().all(|text| words::is_nothing(text) || words::finality(text).is_some())
    };
    let is_version = |column: &&Column| column.distinct > 1 && (Word::Version.heads(&column.name) || known(column));
    let versions = table.columns.iter().find(is_version)?;
    latest(table, versions).filter(|counted| counted.rows.contains(&false))
}

fn is_day(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_digit()) && text.matches(['-', '.']).count() > 1
}

/// Selects the latest version of each row by a column of numbers, dates, or words such as `final`.
fn latest(table: &Table, versions: &Column) -> Option<Selection> {
    let mut days: Vec<String> =
        versions.texts.iter().filter(|text| is_day(text)).filter_map(|text| sortable(text)).collect();
    days.sort_unstable();
    let day = |text: &str| Some(1 + days.binary_search(&sortable(text)?).ok()? as u64);
    let rank = |text: &str| {
        if text.is_empty() {
            Some(0)
        } else {
            text.parse().ok().or_else(|| words::finality(text)).or_else(|| day(text))
        }
    };
    let ranks: Vec<Option<u64>> = versions.texts.iter().map(|text| rank(text)).collect();
    let rank = |row: usize| ranks[versions.cells[row] as usize].unwrap_or(0);
    if !(0..table.rows()).all(|row| ranks[versions.cells[row] as usize].is_some()) {
        return None;
    }
    let whom = subjects(table, versions);
    let mut order: Vec<usize> = (0..table.rows()).collect();
    order.sort_by_key(|&row| whom.of[row]);
    let note = say!("of several versions (“{}”) only the latest counts", versions.name);
    Some(Selection { rows: highest_ranked(&whom, &order, rank), note, told: Some(versions.at) })
}

/// Selects the rows of the first round, if most candidates have a row in several rounds of a transferable-vote count.
fn first_preferences(table: &Table) -> Option<Selection> {
    let is_count = |column: &&Column| {
        column.kind == Kind::Figure
            && Word::Count.heads(&column.name)
            && !table.told.names(column)
            && column.distinct > 1
    };
    let counts = table.columns.iter().find(is_count)?;
    let first = (0..table.rows()).map(|row| counts.number(row)).min()?;
    // `Count` may head the votes themselves.
    let has_votes = |column: &Column| {
        column.at != counts.at && column.kind == Kind::Figure && matches!(column.header, None | Some(Header::Votes))
    };
    let last = (0..table.rows()).map(|row| counts.number(row)).max()?;
    if !table.columns.iter().any(has_votes) || last - first >= 2 * counts.distinct as u64 {
        return None;
    }
    let names = |column: &&Column| {
        matches!(column.header, Some(Header::Choice | Header::Party | Header::Contest | Header::Place))
    };
    let whom = Groups::by(&table.columns.iter().filter(names).collect::<Vec<_>>(), table.rows());
    let mut times = vec![0_usize; whom.count()];
    for group in whom.of.iter() {
        times[*group as usize] += 1;
    }
    let several = ratio(times.iter().filter(|times| **times > 1).count(), times.len()) > HALF;
    let rows: Vec<bool> = (0..table.rows()).map(|row| counts.number(row) == first).collect();
    let note = say!("“{}” {first} counts, the first preferences. Later counts move these votes on.", counts.name);
    (several && first < 2).then_some(Selection { rows, note, told: None })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_without_leading_zeros_sort_by_the_clock() {
        for (earlier, later) in [
            ("9:15", "10:00"),
            ("2024-06-09 9:15", "2024-06-09 10:00"),
            ("2024-6-9 23:00", "2024-6-10 0:30"),
            ("9.6.2024 9:15", "09.06.2024 10:00"),
        ] {
            assert!(sortable(earlier).unwrap() < sortable(later).unwrap(), "{earlier}");
        }
    }
}
