//! Unifies place names: stations, constituencies and regions that differ only in case, spaces, look-alike letters or
//! leading zeros are the same place.

use std::collections::BTreeMap;

use saylau_draft::side_tables::lists::List;
use saylau_draft::words::match_key;
use saylau_statement::compile::{ColumnSource, visible};
use saylau_statement::{Assumed, Role};
use saylau_tally::message::say;

use super::BallotSet;
use super::roles::Roles;
use crate::propose::{BallotContext, Stop};

/// The most merged spellings that are listed among the assumptions.
const MOST_LISTED: usize = 10;

/// Maps each variant spelling of a place to its usual spelling.
pub(crate) type Spellings = BTreeMap<String, String>;

impl BallotSet {
    /// The indices of the columns that name places, or might.
    fn place_columns(&self, has_constituencies: bool) -> Vec<usize> {
        let (roles, columns) = (&self.roles, &self.table.columns);
        let may_be = |at: &&usize| columns[**at].hint.map_or(has_constituencies, Role::is_place);
        let mut all: Vec<usize> =
            roles.station.iter().chain(&roles.region).chain(roles.places.iter().filter(may_be)).copied().collect();
        all.retain(|at| matches!(columns[*at].at, ColumnSource::Cell(_)));
        all.sort_unstable();
        all.dedup();
        all
    }
}

/// Replaces variant spellings of places with the usual one, and returns the replacements. Column roles depend on the
/// values, so they are detected again.
pub fn unify_spellings(
    all: &mut [BallotSet],
    voters: Option<&List>,
    asking: &BallotContext,
) -> Result<Spellings, Stop> {
    let is_station = |list: &List, at: usize| list.hint(at) == Some(Role::Station);
    let listed = voters.iter().flat_map(|list| {
        list.columns().filter(|at| is_station(list, *at)).flat_map(|at| list.rows.iter().map(move |row| &row[at]))
    });
    let spellings = spellings(all, &listed.collect::<Vec<_>>(), asking);
    for read in all.iter_mut().filter(|read| !spellings.is_empty() && !read.table.ballots.is_empty()) {
        for at in read.place_columns(asking.has_constituencies()) {
            read.table.columns[at].respell(&spellings, &read.table.ballots);
        }
        if read.survey.is_some() {
            read.roles.stations = read.roles.stations.map(|_| read.table.join(&read.roles.station));
        } else {
            read.table.columns.truncate(read.files.headers.len() + 2);
            read.roles = Roles::infer(
                &mut read.table,
                read.files.serial.number,
                &BallotContext { file: read.files.display_name.clone(), ..asking.clone() },
            )?;
        }
    }
    Ok(spellings)
}

/// Finds the places that are spelled in several ways. The usual spelling is the one `listed` in the table of voters, or
/// else the one on most ballots.
fn spellings(all: &[BallotSet], listed: &[&String], asking: &BallotContext) -> Spellings {
    let columns = all
        .iter()
        .flat_map(|read| read.place_columns(asking.has_constituencies()).into_iter().map(|at| &read.table.columns[at]));
    let values = columns.flat_map(|column| column.values.iter().zip(&column.ballots));
    let mut values: Vec<_> =
        values.map(|(value, ballots)| (match_key(asking.hints.meant(value)), value, *ballots)).collect();
    values.retain(|(key, ..)| !key.is_empty());
    values.sort_unstable();
    let listed: BTreeMap<String, &String> = listed.iter().map(|name| (match_key(name), *name)).collect();
    let mut spellings = Spellings::new();
    for alike in values.chunk_by(|one, next| one.0 == next.0) {
        let written = || alike.chunk_by(|one, next| one.1 == next.1);
        let most = written().max_by_key(|same| same.iter().map(|(.., ballots)| ballots).sum::<u64>());
        let Some(usual) = listed.get(&alike[0].0).copied().or(most.map(|same| same[0].1)) else { continue };
        let others = written().map(|same| same[0].1).filter(|value| *value != usual);
        spellings.extend(others.map(|value| (value.clone(), usual.clone())));
    }
    spellings
}

/// The assumptions that report the merged spellings of places.
pub fn assumed(spellings: &Spellings) -> impl Iterator<Item = Assumed> {
    let named = spellings
        .iter()
        .take(MOST_LISTED)
        .map(|(spelling, usual)| say!("“{}” counts as “{}”", visible(spelling), visible(usual)));
    let more = (spellings.len() > MOST_LISTED)
        .then(|| say!("election.toml lists further spellings that count as the same place"));
    named.chain(more).map(Assumed::from)
}
