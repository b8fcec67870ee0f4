//! How many stations there are and how many have reported, as a file says itself: a result of some of the stations elects nobody.

use std::collections::BTreeSet;

use crate::{Inspected, Layout};
use saylau_columns::column::ColumnType;

use saylau_columns::words::Word;

/// What a file says of its stations.
pub(crate) struct Stated {
    /// How many there are.
    pub stations: u64,
    /// How many are in the figures, where the rows do not tell.
    pub reported: Option<u64>,
    /// Whether some are missing.
    pub in_part: bool,
    /// What it says.
    pub said: String,
}

/// What a file says of its stations; nothing where it says different numbers of several contests, which are all complete.
pub(crate) fn stations(group: &Inspected) -> Option<Stated> {
    let rows = group.notes_above.iter().chain(&group.below.first).chain(&group.sections.first);
    let noted: Vec<Stated> = rows
        .filter_map(|row| {
            let (reported, stations) = of_all(&row.text).filter(|(reported, all)| reported <= all)?;
            let in_part = reported < stations;
            // Rows of stations tell how far the count is, also when more of them come.
            let told = in_part && !group.roles.station.is_empty();
            Some(Stated { stations, reported: (!told).then_some(reported), in_part, said: row.text.clone() })
        })
        .collect();
    let same = noted.iter().all(|stated| stated.stations == noted[0].stations);
    let at = noted.iter().position(|stated| stated.in_part).or(if same { Some(0) } else { None });
    let noted = at.and_then(|at| noted.into_iter().nth(at));
    noted.or_else(|| if group.roles.layout == Layout::Wide { in_columns(group) } else { None })
}

/// A note that gives the share of the stations that are counted, where that is not all: `75% of precincts reporting`.
pub(crate) fn in_part(group: &Inspected) -> Option<String> {
    let is_part = |note: &str| {
        let Some((before, _)) = note.split_once('%') else { return false };
        let share = before.trim_end().rsplit(|letter: char| !letter.is_ascii_digit() && !".,".contains(letter)).next();
        let whole = share.and_then(|share| share.split(['.', ',']).next()?.parse::<u8>().ok());
        whole.is_some_and(|whole| whole < 100) && of_all(note).is_none() && Word::Progress.is_in(note)
    };
    // Another part of the same note may give the turnout.
    let rows = group.notes_above.iter().chain(&group.below.first).chain(&group.sections.first);
    rows.map(|row| &row.text)
        .find(|note| note.replace(". ", ";").replace(", ", ";").split([';', '|', '(']).any(is_part))
        .map(|note| super::options::visible(note))
}

/// The cells of rows whose stations have not reported, by the position of their column.
pub(super) fn not_reported(group: &Inspected) -> Option<(usize, BTreeSet<String>)> {
    let texts = group.columns.iter().filter(|column| column.kind == ColumnType::Text);
    texts.filter(|_| group.roles.layout == Layout::Wide).find_map(|column| {
        let (without, with): (Vec<_>, Vec<_>) = column.values.iter().partition(|(value, _)| Word::Pending.is(value));
        let cells: BTreeSet<String> = without.into_iter().map(|(value, _)| value.clone()).collect();
        (!cells.is_empty() && !with.is_empty()).then_some((column.position, cells))
    })
}

fn in_columns(group: &Inspected) -> Option<Stated> {
    if let Some((position, cells)) = not_reported(group) {
        let cells = cells.into_iter().collect::<Vec<_>>().join(", ");
        let said = format!("{}: {cells}", group.columns[position - 1].name);
        return Some(Stated { stations: group.rows, reported: None, in_part: true, said });
    }
    let numbers = || group.columns.iter().filter(|column| column.kind == ColumnType::Numbers);
    let reported = numbers().find(|column| Word::Reported.is(&column.header))?;
    let all = numbers().find(|column| Word::Stations.is(&column.header))?;
    let (stations, counted) = (u64::try_from(all.sum).ok()?, u64::try_from(reported.sum).ok()?);
    let said = format!("{} {counted}, {} {stations}", reported.name, all.name);
    (counted <= stations).then_some(Stated { stations, reported: Some(counted), in_part: counted < stations, said })
}

/// The stations that reported, and all of them, where a note says both: `45 of 60 precincts reporting`.
fn of_all(note: &str) -> Option<(u64, u64)> {
    if !Word::Reporting.is_in(note) {
        return None;
    }
    let words: Vec<&str> = note.split(|c: char| c.is_whitespace() || "():;/".contains(c)).collect();
    let words: Vec<&str> = words.into_iter().filter(|word| !word.is_empty() && *word != "out").collect();
    let number = |word: &str| word.trim_matches([',', '.']).replace(',', "").parse::<u64>().ok();
    let between = words.windows(3).find_map(|words| match words {
        [one, "of" | "из", all] => Some((number(one)?, number(all)?)),
        // In Kazakh the whole comes first.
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
            assert_eq!(of_all(note), found, "{note}");
        }
    }
}
