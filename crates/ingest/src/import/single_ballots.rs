//! Pools the files that hold one ballot each. As stations, they would publish the names of their voters.

use std::collections::BTreeSet;

use saylau_sources::folder::digest;
use saylau_tally::Kind;

use super::Request;
use super::contests::{Contest, Part};

/// The name of the station.
const POOL: &str = "single ballots";

/// Makes one station of the files of `contest` that would each be a station of one ballot. The law publishes every
/// station, so this is only for a rule of one's own.
pub(super) fn pool(contest: &mut Contest, request: &Request) {
    let is_station = |part: &&Part| part.contains_ballots() && part.station.last() == Some(&part.table.width());
    let single =
        contest.parts.iter().filter(is_station).filter(|part| contest.kind == Kind::Custom && has_one_ballot(part));
    let files: BTreeSet<String> =
        single.flat_map(|part| part.cells(part.table.width())).map(|(name, _)| name.to_owned()).collect();
    // Late files are a station of their own, so that their difference from an earlier result is checked.
    let station = if request.known.is_empty() || request.is_paper_of_first_round {
        POOL.to_owned()
    } else {
        let names: String = files.iter().map(String::as_str).collect();
        format!("{POOL} {}", &digest(names.as_bytes())[..6])
    };
    contest.spellings.extend(files.into_iter().map(|file| (file, station.clone())));
}

/// Returns `true` if `part` has one row, or one for each rank.
fn has_one_ballot(part: &Part) -> bool {
    let rows: u64 = part.rows.iter().map(|row| part.table.rows.counts.at(row)).sum();
    rows <= part.vote.question.rank.map_or(1, |rank| part.cells(rank.0).len() as u64)
}
