//! Takes the voters that a quorum needs from a column of the ballots, or from the lines above and below them.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::amend::voters::{Electorate, Lines};
use saylau_draft::request::Request;
use saylau_draft::source::{self, Head};
use saylau_draft::words::{are_distinct, count_distinct, whole_number};
use saylau_sheets::opening::Wanted;
use saylau_tally::count::Account;

use super::BallotSet;
use super::contests::{Contest, Election, Part};
use super::table::Table;
use crate::open::strays::Stated;
use crate::open::strays::search::find_strays;
use crate::propose::sample::ON_LIST;
use crate::state::protocol::lines;

/// A file, by its ballot set and its index there.
type File = (usize, usize);

/// `None` unless a quorum needs the voters. Those in notes need one file for each constituency: the figures of several
/// could be those of their stations, or repeat that of the whole.
pub fn find(election: &Election, all: &[BallotSet], request: &Request) -> Option<Electorate> {
    // A figure is that of the whole file and of one round, and counts heads.
    let is_whole = |read: &BallotSet| {
        !read.is_export()
            && read.roles.round.is_none()
            && read.table.left_out.is_empty()
            && read.files.voters.weight.is_none()
    };
    if !request.has_quorum() || request.hints.voters.is_some() || !all.iter().all(is_whole) {
        return None;
    }
    if let Some(lines) = election.contests.iter().map(|contest| in_column(contest, all)).collect() {
        return Some(Electorate { lines, is_stated: true });
    }
    let of_contest = |contest: &Contest| {
        let own = |(name, (set, at)): (&str, File)| Some((name.to_owned(), of_file(&all[set], at, request)?));
        files_by_constituency(contest, all)?.into_iter().map(own).collect()
    };
    let lines = election.contests.iter().map(of_contest).collect::<Option<_>>()?;
    (!request.is_strict).then_some(Electorate { lines, is_stated: false })
}

/// The voters of each constituency, if each of its places repeats its own on all ballots. `None` if several places have
/// one and the same figure, which may be that of the whole.
fn in_column(contest: &Contest, all: &[BallotSet]) -> Option<BTreeMap<String, Lines>> {
    let mut places: BTreeMap<&str, BTreeMap<[Option<&str>; 2], u64>> = BTreeMap::new();
    for part in &contest.parts {
        let BallotSet { table, roles, .. } = &all[part.table];
        let [voters] = table.columns.iter().filter(|column| column.hint == Some(ON_LIST)).collect::<Vec<_>>()[..]
        else {
            return None;
        };
        for group in part.groups() {
            let cell = |at: usize| table.columns[at].values[table.columns[at].code(group)].as_str();
            let figure = whole_number(&voters.values[*voters.codes.get(group)? as usize])?;
            let own = places.entry(constituency(contest, part, table, group)?).or_default();
            if *own.entry([roles.region, roles.stations].map(|at| at.map(cell))).or_insert(figure) != figure {
                return None;
            }
        }
    }
    let sum = |(name, own): (&str, BTreeMap<_, u64>)| {
        let is_clear = own.len() == 1 || count_distinct(own.values()) > 1;
        let voters = own.into_values().try_fold(0, u64::checked_add).filter(|_| is_clear)?;
        Some((name.to_owned(), Lines::from([(Account::OnList, voters)])))
    };
    places.into_iter().map(sum).collect()
}

/// The constituency of a group of ballots.
fn constituency<'e>(contest: &'e Contest, part: &Part, table: &'e Table, group: usize) -> Option<&'e str> {
    let area = part.area.map(|at| &table.columns[at]).filter(|_| contest.papers.len() > 1);
    Some(area.map_or(&contest.papers.first()?.constituency, |area| &area.values[area.code(group)]))
}

impl BallotSet {
    /// The filled cells of each row that stands above the ballots of file `at`, or is none of them.
    pub fn notes(&self, at: usize, request: &Request) -> Option<Vec<Vec<String>>> {
        let sheet = self.files.dialects.get(at)?.sheet.clone();
        let wanted = Wanted { sheet, ..source::wanted("", &request.look).ok()? };
        let mut head = Head::open(&self.files.paths[at], &wanted).ok()??;
        find_strays(&mut head, 1, Stated { hints: request.hints, listed: &BTreeSet::new() });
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
        for group in part.groups() {
            let name = constituency(contest, part, table, group)?;
            let file = (part.table, (table.inputs[group] as usize).checked_sub(files.inputs.start)?);
            if *homes.entry(name).or_insert(file) != file {
                return None;
            }
        }
    }
    are_distinct(homes.values()).then_some(homes)
}
