//! One place has one name: stations, constituencies and regions that differ in case, spaces, look-alike letters or leading zeros are the same.

use std::collections::BTreeMap;

use saylau_tally::message::say;

use super::lists::List;
use super::roles::Roles;
use super::table::At;
use super::{Asking, Read, Stop};
use crate::Role;
use crate::describe::words::likeness;
use crate::draft::Assumed;
use crate::draft::options::visible;

/// So many spellings are named.
const NAMED: usize = 10;

/// Other spellings of places, each with the usual one.
pub(crate) type Spellings = BTreeMap<String, String>;

impl Read {
    /// The columns that name places, or may.
    fn place_columns(&self, has_constituencies: bool) -> Vec<usize> {
        let (roles, columns) = (&self.roles, &self.table.columns);
        let may_be = |at: &&usize| columns[**at].hint.map_or(has_constituencies, Role::is_place);
        let mut all: Vec<usize> =
            roles.station.iter().chain(&roles.region).chain(roles.places.iter().filter(may_be)).copied().collect();
        all.retain(|at| matches!(columns[*at].at, At::Cell(_)));
        all.sort_unstable();
        all.dedup();
        all
    }
}

/// Gives every place its usual spelling, and says which others there were. The roles of columns rest on their values, so they are found again.
pub(super) fn join(all: &mut [Read], voters: Option<&List>, asking: &Asking) -> Result<Spellings, Stop> {
    let is_station = |list: &List, at: usize| list.hint(at) == Some(Role::Station);
    let listed = voters.iter().flat_map(|list| {
        list.columns().filter(|at| is_station(list, *at)).flat_map(|at| list.rows.iter().map(move |row| &row[at]))
    });
    let spellings = spellings(all, &listed.collect::<Vec<_>>(), asking.has_constituencies());
    for read in all.iter_mut().filter(|read| !spellings.is_empty() && !read.table.ballots.is_empty()) {
        for at in read.place_columns(asking.has_constituencies()) {
            read.table.columns[at].respell(&spellings, &read.table.ballots);
        }
        if read.survey.is_some() {
            read.roles.stations = read.roles.stations.map(|_| read.table.join(&read.roles.station));
        } else {
            read.table.columns.truncate(read.files.headers.len() + 2);
            read.roles = Roles::of(&mut read.table, &Asking { file: read.files.called.clone(), ..asking.clone() })?;
        }
    }
    Ok(spellings)
}

/// The places that are spelled in several ways. The usual spelling is that of most ballots, unless the station is `listed` in a table of voters.
fn spellings(all: &[Read], listed: &[&String], has_constituencies: bool) -> Spellings {
    let mut alike: BTreeMap<String, BTreeMap<&String, u64>> = BTreeMap::new();
    let columns = all
        .iter()
        .flat_map(|read| read.place_columns(has_constituencies).into_iter().map(|at| &read.table.columns[at]));
    for (value, ballots) in columns.flat_map(|column| column.values.iter().zip(&column.ballots)) {
        *alike.entry(likeness(value)).or_default().entry(value).or_default() += ballots;
    }
    alike.remove("");
    let listed: BTreeMap<String, &String> = listed.iter().map(|name| (likeness(name), *name)).collect();
    let mut spellings = Spellings::new();
    for (kind, values) in &alike {
        let most = values.iter().max_by_key(|(value, ballots)| (**ballots, *value)).map(|(value, _)| *value);
        let Some(usual) = listed.get(kind).copied().or(most) else { continue };
        spellings.extend(values.keys().filter(|value| **value != usual).map(|value| ((*value).clone(), usual.clone())));
    }
    spellings
}

/// What the result says of them.
pub(super) fn assumed(spellings: &Spellings) -> impl Iterator<Item = Assumed> {
    let named = spellings
        .iter()
        .take(NAMED)
        .map(|(spelling, usual)| say!("“{}” counts as “{}”", visible(spelling), visible(usual)));
    let more =
        (spellings.len() > NAMED).then(|| say!("election.toml lists further spellings that count as the same place"));
    named.chain(more).map(Assumed::from)
}
