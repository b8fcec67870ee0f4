//! The contests of ballots that name their choice, and who is chosen in each. No single column shows that, so the rows are read once more.

use std::collections::{BTreeMap, BTreeSet, HashSet};
use std::io::Read;
use std::path::Path;

use saylau_sheets::alike::fold;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Bytes;
use saylau_sheets::opening::{self, Wanted, explain};
use saylau_sheets::sheet::{Row, Shape, Sheet, text};

use crate::{Inspected, Role};

/// What was found.
pub(crate) struct Survey {
    /// The columns that name the contest of a row together, by their positions.
    pub contest: Vec<usize>,
    /// The contests by their names; one without a name where no column tells them apart.
    pub contests: Vec<Contest>,
}

/// A contest of the ballots.
pub(crate) struct Contest {
    /// Its filled cells, with `/` between them.
    pub name: String,
    /// What its ballots say.
    pub choices: Vec<String>,
    /// Spellings of a choice, each with the usual one: no station has both.
    pub alike: Vec<(String, String)>,
}

/// Choices, each with the stations whose ballots name it.
type Chosen<'t> = BTreeMap<&'t str, BTreeSet<&'t str>>;

/// Reads the ballots of a group of files, as far as they were looked at.
pub(crate) fn of(group: &Inspected, wanted: &Wanted) -> Result<Survey, Error> {
    let columns = [group.roles.of(Role::Contest), group.roles.station.clone(), group.roles.of(Role::Choice)];
    let mut ballots = HashSet::new();
    let mut ballot = <[String; 3]>::default();
    for file in &group.files {
        let most = if file.whole { u64::MAX } else { file.text_bytes };
        let opened = opening::stream(&file.path, Path::new(&file.path), wanted)?;
        let mut content = Vec::new();
        opened.text.take(most).read_to_end(&mut content).map_err(|error| explain(&file.path, error))?;
        let bytes = Bytes { path: file.path.clone(), content, read_as: opened.read_as, ..Bytes::default() };
        let shape = Shape { delimiter: group.delimiter, header_rows: group.header_rows as u64 };
        let mut sheet = Sheet::open_part(&bytes, shape, !file.whole)?;
        while let Some(row) = sheet.next_row()? {
            ballot.iter_mut().zip(&columns).for_each(|(name, columns)| join(&row, columns, name));
            if !ballots.contains(&ballot) && !ballot[2].is_empty() && is_ballot(&row, group, &columns[2]) {
                ballots.insert(ballot.clone());
            }
        }
    }
    let ballots = BTreeSet::from_iter(ballots);
    // The contests that the first or the second of these columns name.
    let by = |named: usize| {
        let mut contests: BTreeMap<&str, Chosen> = BTreeMap::new();
        for ballot @ [_, station, choice] in &ballots {
            contests.entry(&ballot[named]).or_default().entry(choice).or_default().insert(station);
        }
        contests
    };
    let named = usize::from(columns[0].is_empty() && have_own_choices(&by(1)));
    let contests = by(named).iter().map(|(name, chosen)| contest(name, chosen)).collect();
    Ok(Survey { contest: columns[named].clone(), contests })
}

fn cell<'r>(row: &'r Row, position: usize) -> &'r str {
    text(row.cell(position - 1)).trim()
}

/// Makes a `name` of the filled cells of some columns.
fn join(row: &Row, columns: &[usize], name: &mut String) {
    name.clear();
    for cell in columns.iter().map(|position| cell(row, *position)).filter(|cell| !cell.is_empty()) {
        name.extend([if name.is_empty() { "" } else { "/" }, cell]);
    }
}

/// Whether a row is whole, and neither the header again nor a total.
fn is_ballot(row: &Row, group: &Inspected, choice: &[usize]) -> bool {
    let is_header = |position: &usize| cell(row, *position) == group.columns[position - 1].name;
    row.malformed.is_none()
        && !group.total_cells.iter().any(|(position, total)| cell(row, *position) == total)
        && (group.headers_again.count == 0 || !choice.iter().any(is_header))
}

/// Whether every place has people of its own to choose from, as wards have that elect one councillor each.
fn have_own_choices(places: &BTreeMap<&str, Chosen>) -> bool {
    let mut seen = BTreeSet::new();
    places.len() > 1 && places.values().all(|chosen| chosen.len() > 1 && chosen.keys().all(|one| seen.insert(one)))
}

/// Of several spellings the one of most stations is the usual one; names that stand in one station together are two.
fn contest(name: &str, chosen: &Chosen) -> Contest {
    let mut usual: BTreeMap<String, &str> = BTreeMap::new();
    for (choice, stations) in chosen {
        let best = usual.entry(fold(choice)).or_insert(choice);
        if stations.len() > chosen[best].len() {
            *best = choice;
        }
    }
    let mut contest = Contest { name: name.to_owned(), choices: Vec::new(), alike: Vec::new() };
    for (&choice, stations) in chosen {
        let same = |name: &str| usual.get(&fold(name)).copied().filter(|other| *other != choice);
        // A party may stand behind the name in brackets.
        let bare = || same(choice.strip_suffix(')')?.rsplit_once('(')?.0.trim());
        match same(choice).or_else(bare).filter(|other| chosen[other].is_disjoint(stations)) {
            Some(other) => contest.alike.push((choice.to_owned(), other.to_owned())),
            None => contest.choices.push(choice.to_owned()),
        }
    }
    contest
}
