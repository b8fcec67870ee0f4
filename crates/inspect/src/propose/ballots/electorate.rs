//! Takes the voters that a quorum needs from the lines above and below the ballots.

use std::collections::{BTreeMap, BTreeSet};

use saylau_sheets::opening::Wanted;
use saylau_tally::count::Account;

use super::BallotSet;
use super::contests::{Contest, Election};
use crate::open;
use crate::open::heads::Head;
use crate::open::strays::Stated;
use crate::request::Request;
use crate::state::protocol::lines::{self, Lines};

/// A file, by its ballot set and its index there.
type File = (usize, usize);

/// For each contest, the lines of each constituency. `None` unless a quorum needs them, and each constituency has one
/// file. The figures of several could be those of their stations, or repeat that of the whole.
pub(crate) fn find(election: &Election, all: &[BallotSet], request: &Request) -> Option<Vec<BTreeMap<String, Lines>>> {
    // A figure is that of the whole file and of one round, and counts heads.
    let is_whole = |read: &BallotSet| {
        !read.is_export()
            && read.roles.round.is_none()
            && read.table.left_out.is_empty()
            && read.files.voters.weight.is_none()
    };
    if !request.has_quorum() || request.is_strict || request.hints.voters.is_some() || !all.iter().all(is_whole) {
        return None;
    }
    let of_contest = |contest: &Contest| {
        let own = |(name, (set, at)): (&str, File)| Some((name.to_owned(), of_file(&all[set], at, request)?));
        files_by_constituency(contest, all)?.into_iter().map(own).collect()
    };
    election.contests.iter().map(of_contest).collect()
}

impl BallotSet {
    /// The filled cells of each row that stands above the ballots of file `at`, or is none of them.
    pub(crate) fn notes(&self, at: usize, request: &Request) -> Option<Vec<Vec<String>>> {
        let sheet = self.files.dialects.get(at)?.sheet.clone();
        let wanted = Wanted { sheet, ..open::wanted("", &request.look).ok()? };
        let mut head = Head::open(&self.files.paths[at], &wanted).ok()??;
        head.find_strays(1, Stated { hints: request.hints, listed: &BTreeSet::new() });
        let above = head.first_rows(head.dialect.titles.try_into().ok()?).ok()?;
        let rows = above.iter().chain(head.strays.iter().map(|stray| &stray.row));
        Some(rows.map(|row| row.iter().filter(|cell| !cell.is_empty()).cloned().collect()).collect())
    }
}

fn of_file(read: &BallotSet, at: usize, request: &Request) -> Option<Lines> {
    let notes = read.notes(at, request)?;
    let is_all = |lines: &Lines| {
        lines::are_all(lines, &notes) && !notes.iter().flatten().any(|cell| lines::may_count_people(cell))
    };
    lines::among(&notes).filter(|lines| lines.contains_key(&Account::OnList) && is_all(lines))
}

/// `None` unless files and constituencies go in pairs.
fn files_by_constituency<'e>(contest: &'e Contest, all: &'e [BallotSet]) -> Option<BTreeMap<&'e str, File>> {
    let mut homes: BTreeMap<&str, File> = BTreeMap::new();
    for part in &contest.parts {
        let BallotSet { table, files, .. } = &all[part.table];
        let area = part.area.map(|at| &table.columns[at]).filter(|_| contest.papers.len() > 1);
        for group in part.groups() {
            let name = area.map_or(&contest.papers.first()?.constituency, |area| &area.values[area.code(group)]);
            let file = (part.table, (table.inputs[group] as usize).checked_sub(files.inputs.start)?);
            if *homes.entry(name).or_insert(file) != file {
                return None;
            }
        }
    }
    (homes.values().collect::<BTreeSet<_>>().len() == homes.len()).then_some(homes)
}
