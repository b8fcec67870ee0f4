//! Where ballot numbers begin anew. In each station they may run from 1, and then the same number in two stations is no repeat.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;
use saylau_ingest::grouped::Grouped;

use super::Read;
use super::contests::Election;
use crate::Role;

/// For each table the columns in each of whose values the numbers begin anew; none where they run through.
pub(super) fn within(all: &[Read], election: &Election, grouped: Option<&Grouped>) -> Vec<Vec<usize>> {
    let lowest: Vec<_> = all.iter().map(|read| (read.files.is_second, read.table.lowest.iter().min())).collect();
    let of = |(at, read): (usize, &Read)| {
        let Read { files, table, roles, survey } = read;
        if survey.is_some() {
            return Vec::from_iter(files.within);
        }
        let is_told =
            |column: &usize| files.told[*column] == Some(Role::Ballot) && Some(*column) != files.serial.number;
        let told: Vec<usize> = (0..files.told.len()).filter(is_told).collect();
        if !told.is_empty()
            || files.serial.scanned().is_none()
            || !grouped.is_some_and(|grouped| grouped.groups.has_repeats())
        {
            return told;
        }
        // Two files with the same stations may be one and its copy, and without stations two files do not show that they are not.
        let file = table.file();
        let is_apart =
            roles.stations.map_or(files.inputs.len() > 2, |stations| table.fixed_by(stations, file, None) == 1000);
        let by_file = read.by_file();
        let places = roles.places.iter().copied().filter(|place| *place < file && Some(*place) != roles.stations);
        let is_above = |place: &usize| {
            roles.stations.map_or(Some(*place) == election.areas[at] || Some(*place) == roles.region, |stations| {
                table.fixes(stations, *place)
            })
        };
        let mut levels: Vec<(usize, Vec<usize>)> = places.filter(is_above).map(|place| (place, vec![place])).collect();
        levels.extend((is_apart && !by_file.is_empty()).then_some((file, by_file)));
        levels.sort_by_key(|(level, _)| table.columns[*level].values.len());
        levels.extend(roles.stations.map(|stations| (stations, roles.station.clone())));
        let mut found: Option<&(usize, Vec<usize>)> = None;
        for level in &levels {
            if read.begin_alike(found.map(|(above, _)| *above), level.0) {
                found = Some(level);
            }
        }
        // Files with other headers may each begin anew too.
        let is_one_of_many = lowest.iter().filter(|other| **other == lowest[at]).count() > 1;
        let found = found.or_else(|| {
            levels.last().filter(|_| is_one_of_many && all.iter().all(|other| other.roles.stations.is_some()))
        });
        found.map(|(_, columns)| columns.clone()).unwrap_or_default()
    };
    all.iter().enumerate().map(of).collect()
}

impl Read {
    /// The parts of a file's name that tell the files apart; none where there is one, or sheets are among them.
    pub(super) fn by_file(&self) -> Vec<usize> {
        let (file, files) = (self.table.file(), self.files.inputs.len());
        if files < 2 || self.files.lies.iter().any(|lie| lie.sheet.is_some()) {
            return Vec::new();
        }
        if self.table.fixed_by(file, file + 1, None) == 1000 { vec![file] } else { vec![file + 1, file] }
    }

    /// Whether most places of a level begin with the same number as another one within the same place `above`.
    fn begin_alike(&self, above: Option<usize>, level: usize) -> bool {
        let Self { table, roles, .. } = self;
        let code = |column: Option<usize>, group| column.map(|column| table.columns[column].code(group));
        let round = roles.round.as_ref().map(|(round, _)| *round);
        let mut lowest: FxHashMap<_, u64> = FxHashMap::default();
        for group in table.groups() {
            // Files of one name may lie in several folders.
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
        2 * alike.values().filter(|places| **places > 1).sum::<usize>() > places
    }
}
