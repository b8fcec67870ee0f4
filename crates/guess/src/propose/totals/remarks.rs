//! Reads a table's title and how many stations have reported. A partial count elects nobody.

use saylau_columns::words::Word;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_statement::compile::{StationCount, visible};

use super::reading::TableReading;

/// The most note rows that are examined.
const NOTES: usize = 200;

/// What a table says besides its figures: its title and the progress of the count.
#[derive(Clone, Default)]
pub struct Remarks {
    /// The first filled cell of each note above the header.
    pub above: Vec<String>,
    pub title: Option<String>,
    pub stations: Option<StationCount>,
    /// A note that gives a share of stations counted below 100%, such as `75% of precincts reporting`.
    pub in_part: Option<String>,
}

impl Remarks {
    /// Collects the remarks from a table's notes and columns.
    pub fn from_table(taken: &TableReading) -> Self {
        let table = taken.table;
        let is_note = |(_, class): &&(u64, Class)| matches!(class, Class::Note | Class::Signature | Class::SetAside(_));
        let lines = table.others.iter().filter(is_note).map(|(line, _)| *line).take(NOTES);
        // In a table with few columns, a remark looks like a row without its figure.
        let remarks =
            taken.set_aside().into_iter().map(|(line, _)| line).chain(taken.reading.missing.1.map(|(line, _)| line));
        let rows = taken.open.rows(lines.chain(remarks.take(NOTES)).chain(table.lines.last().copied()));
        let filled = |cells: Vec<String>| cells.into_iter().filter(|cell| !cell.is_empty()).collect::<Vec<_>>();
        let notes: Vec<(u64, Vec<String>)> = rows.into_iter().map(|(line, row)| (line, filled(row.cells))).collect();
        let first = table.head_line.or(table.lines.first().copied()).unwrap_or(0);
        let above = || notes.iter().filter(|(line, _)| *line < first).map(|(_, cells)| cells);
        let is_title = |cells: &&Vec<String>| matches!(&cells[..], [only] if only.split_whitespace().count() > 1 && !Word::Reporting.is_in(only));
        let texts: Vec<String> = notes.iter().map(|(_, cells)| cells.join(" ")).collect();
        Self {
            above: above().filter_map(|cells| cells.first().cloned()).collect(),
            title: above().next().filter(is_title).map(|cells| cells.concat()),
            stations: count_from_notes(&texts, !taken.station.is_empty()).or_else(|| count_from_columns(taken)),
            in_part: texts.iter().find(|note| states_partial_percentage(note)).map(|note| visible(note)),
        }
    }
}

/// Reads the station count from `notes`, preferring an incomplete one. `None` if there is none, or if complete counts
/// differ, as for several contests.
fn count_from_notes(notes: &[String], has_stations: bool) -> Option<StationCount> {
    let stated = |note: &String| {
        let (reported, stations) = parse_progress(note).filter(|(reported, all)| reported <= all)?;
        let in_part = reported < stations;
        // With a row per station, the rows show the progress, even if more are added later.
        Some(StationCount {
            stations,
            reported: (!(in_part && has_stations)).then_some(reported),
            in_part,
            said: note.clone(),
        })
    };
    let all: Vec<StationCount> = notes.iter().filter_map(stated).collect();
    let same = all.iter().all(|stated| stated.stations == all[0].stations);
    let at = all.iter().position(|stated| stated.in_part).or(same.then_some(0))?;
    all.into_iter().nth(at)
}

/// Whether a note gives the progress of the count as a percentage below 100.
fn states_partial_percentage(note: &str) -> bool {
    let is_part = |note: &str| {
        let Some((before, _)) = note.split_once('%') else { return false };
        let share = before.trim_end().rsplit(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter)).next();
        let whole = share.and_then(|share| share.split(['.', ',']).next()?.parse::<u8>().ok());
        whole.is_some_and(|whole| whole < 100) && parse_progress(note).is_none() && Word::Progress.is_in(note)
    };
    // Another part of the same note may give the turnout.
    note.replace(". ", ";").replace(", ", ";").split([';', '|', '(']).any(is_part)
}

/// Finds a column that marks some stations as not yet reported, and the values that say so.
pub(super) fn not_reported<'t>(taken: &TableReading<'t>) -> Option<(&'t Column, Vec<&'t str>)> {
    let mut texts = taken.table.of_kind(Kind::Text).filter(|_| taken.is_wide());
    texts.find_map(|column| {
        let cells: Vec<&str> = column.texts.iter().map(AsRef::as_ref).filter(|text| Word::Pending.is(text)).collect();
        (!cells.is_empty() && cells.len() + 1 < column.texts.len()).then_some((column, cells))
    })
}

/// Reads the station count from a status column, or from columns of reported and total stations.
fn count_from_columns(taken: &TableReading) -> Option<StationCount> {
    let table = taken.table;
    let totals = taken.table_roles().totals;
    let rows = || (0..table.rows()).filter(|row| totals.binary_search(&table.lines[*row]).is_err());
    if let Some((column, cells)) = not_reported(taken) {
        let said = format!("{}: {}", column.name, cells.join(", "));
        return Some(StationCount { stations: rows().count() as u64, reported: None, in_part: true, said });
    }
    let numbers = || table.of_kind(Kind::Figure).filter(|_| taken.is_wide());
    let reported = numbers().find(|column| Word::Reported.is(&column.name))?;
    let all = numbers().find(|column| Word::Stations.is(&column.name))?;
    let sum = |column: &Column| rows().try_fold(0_u64, |sum, row| sum.checked_add(column.number(row)));
    let (stations, counted) = (sum(all)?, sum(reported)?);
    let said = format!("{} {counted}, {} {stations}", reported.name, all.name);
    (counted <= stations).then_some(StationCount {
        stations,
        reported: Some(counted),
        in_part: counted < stations,
        said,
    })
}

/// Parses a note like `45 of 60 precincts reporting` into the reported and total numbers of stations.
fn parse_progress(note: &str) -> Option<(u64, u64)> {
    if !Word::Reporting.is_in(note) {
        return None;
    }
    let words: Vec<&str> = note.split(|c: char| c.is_whitespace() || "():;/".contains(c)).collect();
    let words: Vec<&str> = words.into_iter().filter(|word| !word.is_empty() && *word != "out").collect();
    let number = |word: &str| word.trim_matches([',', '.']).replace(',', "").parse::<u64>().ok();
    let between = words.windows(3).find_map(|words| match words {
        [one, "of" | "из", all] => Some((number(one)?, number(all)?)),
        // In Kazakh the total comes first.
        [all, "учаскенің" | "учаскеден", one] => {
            Some((number(one.split('-').next().unwrap_or_default())?, number(all)?))
        }
        _ => None,
    });
    let slash =
        || note.contains('/').then(|| words.windows(2).find_map(|words| Some((number(words[0])?, number(words[1])?))));
    between.or_else(|| slash().flatten())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_says_how_many_stations_have_reported() {
        for (note, found) in [
            ("Precincts reporting: 45 of 60", Some((45, 60))),
            ("1,204 out of 2,000 precincts counted", Some((1204, 2000))),
            ("Обработано участков: 7 из 9", Some((7, 9))),
            ("Stations reported (3/5)", Some((3, 5))),
            ("60 учаскенің 45-і есептелді", Some((45, 60))),
            ("Page 1 of 3", None),
            ("Precincts reporting", None),
        ] {
            assert_eq!(parse_progress(note), found, "{note}");
        }
    }
}
