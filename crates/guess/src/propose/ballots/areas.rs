//! Finds the constituency column: the finest place column in which each candidate appears under one value only.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::request::DraftKind;
use saylau_draft::words::choices::role;
use saylau_draft::words::votes::{constituency_numbers, number_of};
use saylau_draft::words::{self, Spoilt, are_distinct, count_distinct};
use saylau_statement::Role;
use saylau_statement::compile::ColumnSource;

use super::BallotSet;
use super::names::SEPARATORS;
use crate::propose::BallotContext;

/// Per mille of ballots that must choose a name found in one place only, for that place to be a constituency. The rest
/// allows for namesakes and unrecognised words for spoilt ballots.
pub(super) const CONFINED_PER_MILLE: u64 = 800;

/// The stricter per mille bound for the station column and for custom elections. Some constituencies have one station
/// and others two, so a station is a constituency only if nearly every name is confined to it.
const STRICTLY_CONFINED_PER_MILLE: u64 = 970;

/// A place column that confines names at least this well, relative to the best column, competes on fineness instead.
const AS_GOOD_PERCENT: u64 = 95;

/// Finds the index of each ballot set's constituency column, if it has one.
pub(super) fn constituency_columns(all: &[BallotSet], asking: &BallotContext) -> Vec<Option<usize>> {
    if !(asking.has_constituencies() || asking.choices.splits()) {
        return vec![None; all.len()];
    }
    let is_named = |read: &&BallotSet| asking.has_constituencies() && read.is_named_as_constituency();
    let first = all.iter().filter(|read| !read.files.is_second).filter(is_named);
    let names = first.flat_map(|read| &read.table.columns[read.table.file()].values).map(String::as_str);
    let are_named = constituency_numbers(names).is_some_and(are_distinct);
    let column = |read: &BallotSet| {
        if are_named && is_named(&read) { Some(read.table.file()) } else { read.constituency_column(asking) }
    };
    let found: Vec<Option<usize>> = all.iter().map(column).collect();
    // A file with a single constituency, as in a repeat vote, cannot reveal the column, so match it by header.
    let headers: Vec<&String> =
        all.iter().zip(&found).filter_map(|(read, area)| read.files.headers.get((*area)?)).collect();
    let by_header = |read: &BallotSet| {
        read.roles
            .places
            .iter()
            .copied()
            .find(|at| read.files.headers.get(*at).is_some_and(|header| headers.contains(&header)))
    };
    all.iter().zip(&found).map(|(read, area)| area.or_else(|| by_header(read))).collect()
}

impl BallotSet {
    /// Whether each file or sheet is named as a numbered constituency, and no column or option says otherwise.
    pub(super) fn is_named_as_constituency(&self) -> bool {
        let (columns, files) = (&self.table.columns, &self.table.columns[self.table.file()]);
        self.survey.is_none()
            && !files.is_told
            && columns.iter().all(|column| column.hint != Some(Role::Constituency))
            && files
                .values
                .iter()
                .all(|name| number_of(name, "constituency").is_some() && !words::is_named(name, "station"))
    }

    /// Per mille of the ballots for a name in column `choice` whose name appears under only one value of column
    /// `place`.
    pub fn confined_per_mille(&self, choice: usize, place: usize) -> u64 {
        self.table.determined_per_mille(choice, place, Some(&self.table.columns[choice].names()))
    }

    /// The same of the single votes, where a ballot has several. A combination of names may be in one place by chance.
    fn confined_votes_per_mille(&self, choice: usize, place: usize) -> u64 {
        let columns = &self.table.columns;
        let (cell, is_name) =
            (|at: usize, group| &columns[at].values[columns[at].code(group)], columns[choice].names());
        let alone: BTreeSet<&str> = columns[choice].values.iter().map(String::as_str).collect();
        let mut votes: BTreeMap<&str, (BTreeSet<usize>, u128)> = BTreeMap::new();
        for group in self.table.groups() {
            let names: Vec<&str> = match &columns[choice].at {
                ColumnSource::Marks(all) => {
                    let marked = all.iter().filter(|at| words::is_marked(cell(**at, group)) == Some(true));
                    marked.map(|at| columns[*at].header.as_str()).collect()
                }
                _ if is_name[columns[choice].code(group)] => {
                    let split = |signs: &[char]| cell(choice, group).split(signs).map(str::trim).collect::<Vec<_>>();
                    // A comma may also stand within one name.
                    let parts = Some(split(&[',']))
                        .filter(|parts| parts.len() > 1 && parts.iter().any(|part| alone.contains(part)));
                    parts.unwrap_or_else(|| split(&SEPARATORS))
                }
                _ => continue,
            };
            for name in names.into_iter().filter(|name| !name.is_empty()) {
                let (places, own) = votes.entry(name).or_default();
                places.insert(columns[place].code(group));
                *own += u128::from(self.table.ballots[group]);
            }
        }
        votes.retain(|name, _| role(name).is_none() && Spoilt::from_cell(name).is_none());
        let confined: u128 = votes.values().filter(|(places, _)| places.len() == 1).map(|(_, own)| own).sum();
        u64::try_from(1000 * confined / votes.values().map(|(_, own)| own).sum::<u128>().max(1)).unwrap_or(0)
    }

    /// Whether the user or the header says that each value of column `place` elects its own seats, even if the same
    /// candidates stand everywhere.
    pub(super) fn elect_their_own(&self, place: usize) -> bool {
        let column = &self.table.columns[place];
        column.is_told || (words::is(&column.header, "own-seats") && self.roles.choices.len() == 1)
    }

    /// Picks this set's constituency column: by `--column`, by header, or else by how well it confines the names.
    fn constituency_column(&self, asking: &BallotContext) -> Option<usize> {
        let (columns, roles) = (&self.table.columns, &self.roles);
        let hinted = |hint: Role, is_told: bool| {
            let fits = |at: &&usize| columns[**at].hint == Some(hint) && columns[**at].is_told == is_told;
            roles.places.iter().filter(fits).copied().max_by_key(|at| columns[*at].values.len())
        };
        let (is_senate, is_custom) =
            (asking.choices.kind == DraftKind::Senate, asking.choices.kind == DraftKind::Custom);
        let of_senate = |is_told| hinted(Role::Region, is_told).filter(|_| is_senate);
        let stated = hinted(Role::Constituency, true).or(of_senate(true)).or(of_senate(false));
        if let Some(named) =
            stated.or(hinted(Role::Constituency, false).filter(|at| !is_custom || self.elect_their_own(*at)))
        {
            return Some(named);
        }
        if self.survey.is_some() {
            return hinted(Role::Constituency, false);
        }
        let in_rows = asking.has_two_votes() && roles.choices.len() == 1;
        let is_local = |paper: &usize| match roles.stations {
            _ if in_rows => columns[*paper].values.len() > 2,
            stations => !is_custom && stations.is_none_or(|stations| self.table.determines(stations, *paper)),
        };
        let places = roles.places.iter().copied().chain(roles.paper.filter(is_local));
        let places = places.filter(|at| columns[*at].varies() && !columns[*at].values.contains(&String::new()));
        let places = places.filter(|at| !(columns[*at].is_told && columns[*at].hint == Some(Role::Beside)));
        // A candidate has one code and one given name, just as they have one constituency.
        let places = places
            .filter(|at| columns[*at].hint != Some(Role::Choice) && !words::is_all(&columns[*at].header, "given-name"));
        let measured = places.filter_map(|at| {
            // A constituency has at least two names on average; a column with a value per name is just an alias.
            let choices = roles.choices.iter().filter(|choice| {
                let names =
                    columns[**choice].values.iter().zip(columns[**choice].names()).filter(|(_, is_name)| *is_name);
                let names: Vec<String> = names.map(|(name, _)| words::match_key(name)).collect();
                // One teller may write in capitals what another does not.
                let are_respelt = 2 * count_distinct(names.iter()) <= names.len();
                2 * columns[at].values.len() <= names.len() && !are_respelt
            });
            let confined = if asking.choices.votes_each > Some(1) {
                Self::confined_votes_per_mille
            } else {
                Self::confined_per_mille
            };
            let stay = choices.map(|choice| confined(self, *choice, at)).max()?;
            let least =
                if is_custom || Some(at) == roles.stations { STRICTLY_CONFINED_PER_MILLE } else { CONFINED_PER_MILLE };
            (stay >= if in_rows { least / 2 } else { least }).then_some((at, stay))
        });
        let measured: Vec<(usize, u64)> =
            measured.filter(|_| !is_custom || roles.paper.is_none_or(|at| !columns[at].varies())).collect();
        // A file per ballot paper confines its names too, so only real place columns set the standard.
        let is_cell = |at: usize| matches!(columns[at].at, ColumnSource::Cell(_));
        let most = measured
            .iter()
            .filter(|(at, _)| is_cell(*at) && Some(*at) != roles.paper)
            .map(|(_, stay)| *stay)
            .max()
            .unwrap_or(0);
        let merit = |at: &usize| {
            (
                columns[*at].values.len(),
                Some(*at) != roles.stations,
                is_cell(*at),
                columns[*at].is_coded() != is_senate,
                Reverse(*at),
            )
        };
        measured.iter().filter(|(_, stay)| 100 * stay >= AS_GOOD_PERCENT * most).map(|(at, _)| *at).max_by_key(merit)
    }
}
