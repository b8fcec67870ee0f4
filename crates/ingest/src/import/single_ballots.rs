//! Pools the files that hold one ballot each. As stations, they would publish the names of their voters.

use std::collections::BTreeMap;

use saylau_sources::folder::digest;
use saylau_tally::Kind;

use super::Request;
use super::contests::{Contest, Part};
use super::sources::has_row_for_each_mark;

/// The name of the station.
const POOL: &str = "single ballots";

/// Makes one station of the files or folders of `contest` that would each be a station of one ballot. The law publishes every
/// station, so this is only for a rule of one's own.
pub(super) fn pool(contest: &mut Contest, request: &Request) {
    if contest.kind != Kind::Custom {
        return;
    }
    // A folder may be a station of many such files.
    let mut is_single: BTreeMap<&str, bool> = BTreeMap::new();
    for part in contest.parts.iter().filter(|part| part.contains_ballots()) {
        let Some(&column) = part.station.last().filter(|column| **column >= part.table.width()) else { continue };
        for (name, _) in part.cells(column) {
            is_single.entry(name).and_modify(|single| *single = false).or_insert_with(|| has_one_ballot(part, contest));
        }
    }
    let files: Vec<String> =
        is_single.into_iter().filter(|(_, single)| *single).map(|(name, _)| name.to_owned()).collect();
    // Late files are a station of their own, so that their difference from an earlier result is checked.
    let station = if request.known.is_empty() || request.is_paper_of_first_round {
        POOL.to_owned()
    } else {
        format!("{POOL} {}", &digest(files.concat().as_bytes())[..6])
    };
    contest.spellings.extend(files.into_iter().map(|file| (file, station.clone())));
}

/// Returns `true` if `part` has one row, or one for each rank or mark.
fn has_one_ballot(part: &Part, contest: &Contest) -> bool {
    let rows: u64 = part.rows.iter().map(|row| part.table.rows.counts.at(row)).sum();
    let most = match part.vote.question.rank {
        Some(rank) => part.cells(rank.0).len(),
        None if has_row_for_each_mark(part, contest) => part.labels.len(),
        None => 1,
    };
    rows <= most as u64
}
