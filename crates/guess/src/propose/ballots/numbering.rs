//! Finds where ballot numbers restart. If each station numbers from 1, equal numbers in two stations are no duplicate.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_draft::ask::{Answer, Argument};
use saylau_ingest::grouped::Grouped;
use saylau_statement::Role;
use saylau_tally::message::say;

use super::BallotSet;
use super::contests::Election;
use super::table::ALL;

/// For each ballot set, finds the columns within whose values the ballot numbers restart; none if they run through.
pub fn restart_columns(all: &[BallotSet], election: &Election, grouped: Option<&Grouped>) -> Vec<Vec<usize>> {
    let lowest: Vec<_> = all.iter().map(|read| (read.files.is_second, read.table.lowest.iter().min())).collect();
    let of = |(at, read): (usize, &BallotSet)| {
        let BallotSet { files, table, roles, survey } = read;
        if survey.is_some() {
            let restarts = |at: usize| {
                files.rows.iter().filter(|row| row[at] == files.rows[0][at]).count() >= files.paths.len().max(2)
            };
            let by_file = roles.station.contains(&table.file()) && files.serial.number.is_some_and(restarts);
            return files.within.into_iter().chain(by_file.then(|| table.file())).collect();
        }
        let is_told =
            |column: &usize| files.told[*column] == Some(Role::Ballot) && Some(*column) != files.serial.number;
        let told: Vec<usize> = (0..files.told.len()).filter(is_told).collect();
        let has_repeats = |at: usize| {
            if files.serial.keeps_numbers {
                table.columns[at].ballots.iter().any(|ballots| *ballots > 1)
            } else {
                grouped.is_some_and(|grouped| grouped.groups.has_repeats())
            }
        };
        if !told.is_empty() || !files.serial.number.is_some_and(has_repeats) {
            return told;
        }
        let file = table.file();
        // With headers of its own, the only file of a constituency is no copy of another.
        if election.areas[at] == Some(file) && files.inputs.len() == 1 && roles.stations.is_none() {
            return vec![file];
        }
        // Two files with the same stations may be copies, and without stations two files are too few to rule that out.
        let is_apart = roles.stations.map_or(files.inputs.len() > 2 || election.areas[at] == Some(file), |stations| {
            table.determined_per_mille(stations, file, None) == ALL
        });
        let by_file = read.by_file();
        let places = roles.places.iter().copied().filter(|place| {
            (*place < file || files.told.get(*place).is_some_and(|told| *place > file && told.is_some()))
                && Some(*place) != roles.stations
        });
        let is_above = |place: &usize| {
            roles.stations.map_or(Some(*place) == election.areas[at] || Some(*place) == roles.region, |stations| {
                table.determines(stations, *place)
            })
        };
        let mut levels: Vec<(usize, Vec<usize>)> = places.filter(is_above).map(|place| (place, vec![place])).collect();
        levels.extend((is_apart && !by_file.is_empty()).then_some((file, by_file)));
        levels.sort_by_key(|(level, _)| table.columns[*level].values.len());
        levels.extend(roles.stations.map(|stations| (stations, roles.station.clone())));
        let mut found: Option<&(usize, Vec<usize>)> = None;
        for level in &levels {
            if read.restarts_in(found.map(|(above, _)| *above), level.0) {
                found = Some(level);
            }
        }
        // Files with different headers may each restart the numbering too.
        let is_one_of_many = lowest.iter().filter(|other| **other == lowest[at]).count() > 1;
        let found = found.or_else(|| {
            levels.last().filter(|_| is_one_of_many && all.iter().all(|other| other.roles.stations.is_some()))
        });
        found.map(|(_, columns)| columns.clone()).unwrap_or_default()
    };
    all.iter().enumerate().map(of).collect()
}

impl BallotSet {
    /// The columns (file name, and folder if needed) that tell the files or sheets apart; empty if none do.
    pub(super) fn by_file(&self) -> Vec<usize> {
        let (file, files) = (self.table.file(), self.files.inputs.len());
        if files < 2
            || self.files.told[file] == Some(Role::Beside)
            || (!self.files.are_sheets && self.files.dialects.iter().any(|dialect| dialect.sheet.is_some()))
        {
            return Vec::new();
        }
        if self.table.determined_per_mille(file, file + 1, None) == ALL { vec![file] } else { vec![file + 1, file] }
    }

    /// The option that lets the numbers begin anew in a column that is no place, such as a scanner's batch. It is only
    /// offered, since ballots that were scanned twice look the same.
    pub fn restart_option(&self, all: &[Self]) -> Option<Answer> {
        let by_file = |option| Answer::new([option], say!("if each file or sheet numbers its own ballots"));
        if self.survey.is_some() {
            let is_open = self.files.paths.len() > 1 && self.files.told[self.table.file()].is_none();
            return is_open.then(|| by_file(Argument::column("station", "file")));
        }
        let number = self.files.serial.scanned()? + 1;
        let is_unused =
            |at: &usize| self.table.columns[*at].hint == Some(Role::Beside) && self.table.columns[*at].varies();
        let Some(at) = (0..self.table.file()).filter(is_unused).find(|at| self.restarts_in(None, *at)) else {
            let start = |read: &Self| (read.files.is_second, read.table.lowest.iter().min().copied());
            let begins_like_other = all.iter().filter(|other| start(other) == start(self)).count() > 1;
            return (begins_like_other || self.restarts_in(None, self.table.file()))
                .then(|| by_file(Argument::column("none", number)));
        };
        Some(Answer::new(
            [Argument::column("ballot", format!("{},{number}", at + 1))],
            say!("if the numbers begin anew with each “{}”", self.table.columns[at].display_name()),
        ))
    }

    /// Whether the numbering restarts in each place of column `level`: most share their lowest ballot number with
    /// another place under the same value of column `above`.
    fn restarts_in(&self, above: Option<usize>, level: usize) -> bool {
        let Self { table, roles, .. } = self;
        let code = |column: Option<usize>, group| column.map(|column| table.columns[column].code(group));
        let round = roles.round.as_ref().map(|(round, _)| *round);
        let mut lowest: FxHashMap<_, u64> = FxHashMap::default();
        for group in table.groups() {
            // Files with the same name may be in different folders.
            let place =
                if level == table.file() { table.inputs[group] as usize } else { table.columns[level].code(group) };
            let above =
                if above == Some(table.file()) { Some(table.inputs[group] as usize) } else { code(above, group) };
            let lowest =
                lowest.entry(([above, code(roles.paper, group), code(round, group)], place)).or_insert(u64::MAX);
            *lowest = table.lowest[group].min(*lowest);
        }
        let (places, mut alike) = (lowest.len(), BTreeMap::<_, usize>::new());
        for (([above, paper, round], _), lowest) in BTreeMap::from_iter(lowest) {
            *alike.entry((above, paper, round, lowest)).or_default() += 1;
        }
        let sharing: usize = alike.values().filter(|places| **places > 1).sum();
        // Of three files without stations, two that begin alike are more likely one file and its recount.
        2 * sharing > places && (level != table.file() || roles.stations.is_some() || (sharing, places) != (2, 3))
    }
}
