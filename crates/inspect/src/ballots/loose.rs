//! The loose ends of ballots: columns that the election does not use, files that may be copies, and options that changed nothing.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use rustc_hash::FxHashMap;
use saylau_tally::message::say;

use super::contests::{Contest, Election, Vote};
use super::names::Meaning;
use super::table::Column;
use super::{Asking, Read, Stop};
use crate::describe::words::{self, Spoilt};
use crate::draft::Assumed;
use crate::draft::options::visible;
use crate::ledger::{self, Ledger, LooseColumn, documented, standing};
use crate::plan::Request;
use crate::told::shell_word;
use crate::{DraftRule, Role};

/// Without a station, two files need so many rows for the same ones not to be chance.
const ALIKE: u64 = 8;

/// An election with all that it was drafted from.
pub(super) struct Loose<'l> {
    pub election: &'l Election,
    pub all: &'l [Read],
    /// For each table where its numbers begin anew.
    pub within: &'l [Vec<usize>],
    pub request: &'l Request<'l>,
    pub asking: &'l Asking<'l>,
}

impl Loose<'_> {
    pub(super) fn enter(&self, ledger: &mut Ledger) {
        for (table, read) in self.all.iter().enumerate() {
            (0..read.files.headers.len()).for_each(|at| self.column(table, at, ledger));
            let file = read.table.file();
            for (at, name) in
                [(file, "file"), (file + 1, "folder")].into_iter().filter(|(at, _)| read.files.told[*at].is_none())
            {
                if let Some((role, _)) = read.roles_of(at, table, self.election, &self.within[table]).first() {
                    ledger.guess(say!(
                        "--column {}={name}    the name of a file is taken for a place",
                        crate::told::name(*role)
                    ));
                }
            }
            self.two_parties(table, ledger);
            read.copies(&self.within[table], ledger);
            read.times(self.request, ledger);
            read.numbers_written_twice(ledger);
        }
        self.missing_in_the_runoff(ledger);
        let choices = self.asking.choices;
        let seats = choices
            .seats
            .filter(|seats| *seats > 1 && choices.votes_each.is_none() && choices.rule == Some(DraftRule::Plurality));
        let found = self
            .election
            .contests
            .iter()
            .filter_map(|contest| contest.in_file.as_ref())
            .filter(|contest| contest.votes_found);
        if let Some((seats, marks)) =
            seats.zip(found.map(|contest| contest.votes_each).max()).filter(|(seats, marks)| marks > seats)
        {
            ledger.warn(say!("ballots with up to {marks} marks count, although there are only {seats} seats; --votes-each {seats} makes them invalid"));
        }
        let is_found = |cell: &str| {
            let cells = self.election.contests.iter().flat_map(|contest| contest.meanings.keys().map(String::as_str));
            let mut rows = self
                .all
                .iter()
                .filter(|read| read.files.form.is_some())
                .flat_map(|read| read.files.rows.iter().flatten());
            cells.map(visible).any(|value| value == cell) || rows.any(|value| value.contains(cell))
        };
        let hints = self.request.hints;
        let options = hints.invalid.iter().map(|word| (word, format!("--invalid {}", shell_word(word))));
        let options = options.chain(
            hints
                .same
                .iter()
                .map(|(spelling, name)| (spelling, format!("--same {}", shell_word(&format!("{spelling}={name}"))))),
        );
        for (_, option) in options.filter(|(cell, _)| !is_found(cell.trim())) {
            ledger.note(say!("{option} changes nothing: no ballot has this value."));
        }
    }

    /// Warns of stations that have ballots in the first round of a constituency, and none in its runoff.
    fn missing_in_the_runoff(&self, ledger: &mut Ledger) {
        let stations = |contest: &Contest| {
            let mut found = BTreeSet::new();
            for part in &contest.parts {
                let Read { table, roles, .. } = &self.all[part.table];
                let Some(stations) = roles.station.last().map(|at| &table.columns[*at]) else { continue };
                let codes: BTreeSet<_> = part
                    .groups()
                    .map(|group| (part.area.map(|at| (at, table.columns[at].code(group))), stations.code(group)))
                    .collect();
                found.extend(codes.into_iter().map(|(area, station)| {
                    (area.map(|(at, code)| &table.columns[at].values[code]), &stations.values[station])
                }));
            }
            found
        };
        for second in &self.election.contests {
            let Some(first) = self.election.contests.iter().find(|first| Some(&first.id) == second.follows.as_ref())
            else {
                continue;
            };
            let (before, again) = (stations(first), stations(second));
            let areas: BTreeSet<_> = again.iter().map(|(area, _)| *area).collect();
            let missing: Vec<&str> = before
                .difference(&again)
                .filter(|(area, _)| areas.contains(area))
                .map(|(_, station)| station.as_str())
                .collect();
            if !missing.is_empty() {
                ledger.warn(say!(
                    "these stations of the first round have no ballots in the runoff: {}",
                    super::some(missing)
                ));
            }
        }
    }

    fn column(&self, table: usize, at: usize, ledger: &mut Ledger) {
        let read @ Read { files, .. } = &self.all[table];
        let (column, filters) = (&read.table.columns[at], files.filters(self.request.filters));
        let is_export = read.is_export();
        if column.is_told
            || filters.get(&at).is_some_and(|filters| filters.iter().any(|filter| filter.is_only()))
            || (is_export && column.values.is_empty())
            || (read.knows_statuses() && words::is_all(&column.header, "state"))
        {
            return;
        }
        let used: Vec<Role> =
            read.roles_of(at, table, self.election, &self.within[table]).into_iter().map(|(role, _)| role).collect();
        let headed = documented(&column.header);
        // A region may be a constituency or a station too, and a party the choice.
        let is_documented = headed.is_some_and(|role| used.contains(&role) || role.is_place() || role == Role::Party);
        let is_listed = self.request.hints.candidates.is_some()
            && matches!(used[..], [Role::Option | Role::Rank])
            && self.asking.listed.contains(&saylau_sheets::alike::fold(&column.header));
        if let Some(role) =
            used.first().filter(|_| !(is_export || is_documented || is_listed || filters.contains_key(&at)))
        {
            ledger.role(at, &column.header, *role);
        }
        let role = match used.first() {
            _ if filters.contains_key(&at) => Some(Role::Beside),
            Some(role) if role.is_place() || matches!(role, Role::Status | Role::Contest | Role::Round) => Some(*role),
            Some(_) => return,
            None if is_export && !words::is_flag(&column.header) && !words::is_all(&column.header, "state") => {
                Some(Role::Beside)
            }
            None => headed.filter(|role| {
                role.is_place() || matches!(role, Role::Status | Role::Time | Role::Contest | Role::Party)
            }),
        };
        if used.iter().all(|role| role.is_place()) && read.may_weigh(at) {
            let (question, at) = (say!("Are the ballots weighted by “{}”?", column.called()), at + 1);
            return ledger.ask(
                &files.called,
                question,
                [say!("--column weight={at}    yes"), say!("--column none={at}    no, each is one vote")],
            );
        }
        let mut rows = vec![0; column.values.len()];
        column.codes.iter().zip(&read.table.rows).for_each(|(code, more)| rows[*code as usize] += more);
        let is_name = used.is_empty() && words::has(&column.header, "person");
        let is_shown = !(is_name || column.hint == Some(Role::Voter))
            && (rows.len() < 4 || 4 * rows.len() as u64 <= 3 * rows.iter().sum::<u64>());
        let is_spoilt =
            |code: usize| read.roles.status.as_ref().is_some_and(|(status, spoilt)| *status == at && spoilt[code]);
        let values = column
            .values
            .iter()
            .map(String::as_str)
            .zip(rows)
            .enumerate()
            .filter(|(code, _)| is_shown && !is_spoilt(*code));
        let values: Vec<(&str, u64)> = values.map(|(_, value)| value).collect();
        let mut without_choice = read.without_choice(column);
        without_choice.retain(|value| values.iter().any(|(other, _)| other == value));
        if column.hint.is_none() && !is_export && read.looks_weighted(at, &values) {
            ledger.warn(say!(
                "the numbers under “{name}” are not counted; if they weigh the ballots, say --column weight={}",
                at + 1,
                name = column.called()
            ));
        }
        let loose = LooseColumn { file: &files.called, headers: &files.headers, at, role, values, without_choice };
        ledger.column(&loose, &|value| self.decides(table, column, value), self.request);
        if used.is_empty() && column.hint == Some(Role::Choice) {
            self.namesakes(table, column, ledger);
        }
    }

    /// Warns where a name goes with two parties on one ballot paper. A single ballot may be a slip of the pen.
    fn two_parties(&self, table: usize, ledger: &mut Ledger) {
        let read = &self.all[table];
        let columns = &read.table.columns;
        let headed = |at: &usize| columns[*at].hint == Some(Role::Party) && !read.roles.choices.contains(at);
        let Some(parties) = (0..read.files.headers.len()).find(headed).map(|at| &columns[at]) else { return };
        let parts = self.election.contests.iter().flat_map(|contest| &contest.parts);
        for part in parts.filter(|part| part.table == table && !parties.codes.is_empty()) {
            let (choice, mut ballots) = (&columns[part.choice], BTreeMap::<_, BTreeMap<_, u64>>::new());
            let is_name = choice.names();
            for group in part.groups().filter(|group| is_name[choice.code(*group)]) {
                let name = (choice.code(group), part.area.map(|at| columns[at].code(group)));
                *ballots.entry(name).or_default().entry(parties.code(group)).or_default() += read.table.ballots[group];
            }
            for found in ballots.values_mut() {
                found.retain(|party, ballots| *ballots > 1 && !parties.values[*party].is_empty());
            }
            // Where most names have several, the party is the voter's.
            let several = || ballots.iter().filter(|(_, found)| found.len() > 1);
            for ((name, _), found) in several().filter(|_| 2 * several().count() <= ballots.len()) {
                ledger.warn(say!(
                    "“{}” is counted as one candidate, and has several parties: {}",
                    visible(&choice.values[*name]),
                    super::some(found.keys().map(|party| parties.values[*party].as_str()))
                ));
            }
        }
    }

    /// Whether any outcome is another without the rows that have a value in a column.
    fn decides(&self, table: usize, column: &Column, value: &str) -> bool {
        let left_out = column.values.iter().position(|other| other == value);
        self.election.contests.iter().any(|contest| {
            let are_lists = contest.vote == Vote::List || self.asking.elects_lists();
            let stands = |votes: &BTreeMap<Option<&String>, [u64; 2]>, at: usize| {
                let of_names: Vec<u64> =
                    votes.iter().filter(|(name, _)| name.is_some()).map(|(_, votes)| votes[at]).collect();
                standing(
                    &of_names,
                    votes.values().fold(0, |sum, votes| sum.saturating_add(votes[at])),
                    are_lists,
                    self.asking.choices,
                )
            };
            let is_out = |own: usize, group: usize| own == table && Some(column.code(group)) == left_out;
            let papers = self.votes(contest, &is_out);
            papers
                .values()
                .any(|votes| votes.values().any(|votes| votes[1] > 0) && stands(votes, 0) != stands(votes, 1))
        })
    }

    /// For each constituency and name of a contest: all votes, and those that are not left out. Spoilt ballots have no name.
    fn votes<'c>(
        &'c self,
        contest: &'c Contest,
        is_out: &dyn Fn(usize, usize) -> bool,
    ) -> BTreeMap<&'c str, BTreeMap<Option<&'c String>, [u64; 2]>> {
        let mut papers: BTreeMap<&str, BTreeMap<Option<&String>, [u64; 2]>> = BTreeMap::new();
        for part in &contest.parts {
            let read @ Read { table, .. } = &self.all[part.table];
            let (choice, area) = (&table.columns[part.choice], part.area.map(|at| &table.columns[at]));
            let mut sums: FxHashMap<_, [u64; 2]> = FxHashMap::default();
            for group in part.groups() {
                let chosen = Some(choice.code(group)).filter(|_| !read.is_spoilt(group));
                let sum = sums.entry((area.map(|area| area.code(group)), chosen)).or_default();
                let kept = if is_out(part.table, group) { 0 } else { table.votes[group] };
                *sum = [sum[0].saturating_add(table.votes[group]), sum[1].saturating_add(kept)];
            }
            for ((place, chosen), more) in BTreeMap::from_iter(sums) {
                let name = match chosen.and_then(|code| contest.meanings.get(&choice.values[code])) {
                    Some(Meaning::Name(name)) => Some(name),
                    _ => None,
                };
                let constituency = area.zip(place).map_or("", |(area, code)| &area.values[code]);
                let sum = papers.entry(constituency).or_default().entry(name).or_default();
                *sum = [sum[0].saturating_add(more[0]), sum[1].saturating_add(more[1])];
            }
        }
        papers
    }

    /// Asks where one name on a ballot paper goes with two codes: these are two people.
    fn namesakes(&self, table: usize, codes: &Column, ledger: &mut Ledger) {
        let read = &self.all[table];
        let parts = self.election.contests.iter().flat_map(|contest| &contest.parts);
        for part in parts.filter(|part| part.table == table && codes.is_coded() && !codes.values.is_empty()) {
            let (choice, mut first) = (&read.table.columns[part.choice], FxHashMap::default());
            let is_name = choice.names();
            let differs = |group: &usize| {
                let name = (choice.code(*group), part.area.map(|at| read.table.columns[at].code(*group)));
                is_name[name.0]
                    && !codes.values[codes.code(*group)].is_empty()
                    && *first.entry(name).or_insert(codes.code(*group)) != codes.code(*group)
            };
            if let Some(group) = part.groups().find(differs) {
                let (name, at) = (visible(&choice.values[choice.code(group)]), codes.option());
                let question = say!("“{name}” has two codes under “{}”. Are these two candidates?", codes.called());
                let ways = [
                    say!("--column choice={at}    yes: count by the codes"),
                    say!("--column none={at}    no, it is one"),
                ];
                ledger.ask(&read.files.called, question, ways);
            }
        }
    }
}

impl Read {
    /// Whether a column is headed as votes, and has other numbers than one.
    fn may_weigh(&self, at: usize) -> bool {
        let header = &self.files.headers[at];
        let cells = || self.files.rows.iter().map(|row| words::whole(&row[at])).filter(|cell| !cell.is_empty());
        let is_headed =
            words::has(header, "of-votes") && self.table.columns[at].hint.is_none_or(|role| role == Role::Choice);
        is_headed
            && self.files.voters.weight.is_none()
            && cells().all(|cell| cell.parse::<u32>().is_ok())
            && cells().any(|cell| !["0", "1"].contains(&cell))
    }

    /// Whether the numbers in a column with these `values` are like weights: most are 1, where stations are about equally large, or they have decimals.
    fn looks_weighted(&self, at: usize, values: &[(&str, u64)]) -> bool {
        let ones = values.iter().find(|(value, _)| *value == "1").map(|(_, rows)| *rows).filter(|_| values.len() > 2);
        let is_rarer = |ones: u64| {
            values.iter().all(|(value, rows)| *value == "1" || (value.parse::<u8>().is_ok() && 2 * ones > 3 * rows))
        };
        let has_decimals = |row: &Vec<String>| {
            words::whole(&row[at])
                .split_once(['.', ','])
                .is_some_and(|(one, other)| one.parse::<u32>().and(other.parse::<u64>()).is_ok())
        };
        let is_left_out = self.survey.is_none() && self.files.serial.left_out.contains(&at);
        ones.is_some_and(is_rarer) || (is_left_out && self.files.rows.first().is_some_and(has_decimals))
    }

    /// The values of a column whose rows all lack a choice.
    fn without_choice<'c>(&self, column: &'c Column) -> Vec<&'c str> {
        let mut has_choice = vec![false; column.values.len()];
        for choice in self.roles.choices.iter().map(|at| &self.table.columns[*at]) {
            let is_empty: Vec<bool> = choice
                .values
                .iter()
                .zip(&choice.spoilt)
                .map(|(value, spoilt)| value.is_empty() && *spoilt == Some(Spoilt::Blank))
                .collect();
            column
                .codes
                .iter()
                .zip(&choice.codes)
                .for_each(|(code, chosen)| has_choice[*code as usize] |= !is_empty[*chosen as usize]);
        }
        column
            .values
            .iter()
            .zip(has_choice)
            .filter(|(_, has_choice)| !has_choice)
            .map(|(value, _)| value.as_str())
            .collect()
    }

    /// Asks about two files that say the same, as one does that was saved again in another way, and warns of a station that is in two. Ballot numbers that
    /// run through all files show that by themselves.
    fn copies(&self, within: &[usize], ledger: &mut Ledger) {
        let Self { files, table, roles, .. } = self;
        let is_compared = self.finds_repeats() && within.iter().all(|at| *at < table.file());
        if files.paths.len() < 2 || is_compared || files.told[table.file()].is_some() || self.is_export() {
            return;
        }
        let cells = |group: usize| {
            let columns = table
                .columns
                .iter()
                .enumerate()
                .filter(|(at, column)| *at != table.file() && *at != table.file() + 1 && !column.codes.is_empty());
            columns.map(|(_, column)| column.codes[group]).collect::<Vec<u32>>()
        };
        let mut each: BTreeMap<u32, BTreeMap<Vec<u32>, u64>> = BTreeMap::new();
        for group in table.groups() {
            *each.entry(table.inputs[group]).or_default().entry(cells(group)).or_default() += table.ballots[group];
        }
        let own = |input: u32| input as usize - files.inputs.start;
        let name = |input: u32| {
            let (path, lie) = (&files.paths[own(input)], &files.lies[own(input)]);
            visible(
                &lie.sheet
                    .clone()
                    .unwrap_or_else(|| path.file_name().unwrap_or_default().to_string_lossy().into_owned()),
            )
        };
        let mut seen: BTreeMap<(&BTreeMap<Vec<u32>, u64>, u64), u32> = BTreeMap::new();
        for (input, groups) in &each {
            let order = if roles.stations.is_some() { 0 } else { files.orders[own(*input)] };
            let first = *seen.entry((groups, order)).or_insert(*input);
            if first != *input
                && !are_the_same_bytes(&files.paths[own(first)], &files.paths[own(*input)])
                && (roles.stations.is_some() || (groups.len() > 1 && groups.values().sum::<u64>() >= ALIKE))
            {
                let question = say!("“{}” has the same ballots as “{}”. Is it a copy?", name(*input), name(first));
                let ways = [
                    say!("If so, leave it out."),
                    say!("--column station=file    no, each file is a station of its own"),
                ];
                return ledger.ask(&files.called, question, ways);
            }
        }
        let Some(stations) = roles.stations.map(|at| &table.columns[at]) else { return };
        let mut homes: BTreeMap<_, BTreeSet<u32>> = BTreeMap::new();
        for group in table.groups() {
            let apart = roles
                .paper
                .into_iter()
                .chain(roles.round.as_ref().map(|(at, _)| *at))
                .map(|at| table.columns[at].code(group));
            homes.entry((stations.code(group), apart.collect::<Vec<_>>())).or_default().insert(table.inputs[group]);
        }
        let shared = || homes.iter().filter(|(_, inputs)| inputs.len() > 1);
        // Where all stations are in several files, these are batches or ballot papers.
        if let Some(((station, _), inputs)) = shared().next().filter(|_| shared().count() < homes.len()) {
            let names = inputs.iter().map(|input| name(*input)).collect::<Vec<_>>();
            ledger.warn(say!(
                "station “{}” has ballots in several files, and no number shows that they are different ones: {}",
                visible(&stations.values[*station]),
                super::some(names.iter().map(String::as_str))
            ));
        }
    }

    /// Warns where the first rows have both `101` and `101.0`. The scanner compares numbers as they are written.
    fn numbers_written_twice(&self, ledger: &mut Ledger) {
        let Some(at) = self.files.serial.number else { return };
        let cells = || self.files.rows.iter().map(|row| row[at].as_str());
        let with_point: BTreeSet<&str> = cells().filter(|cell| words::whole(cell) != *cell).map(words::whole).collect();
        if let Some(number) = cells().find(|cell| with_point.contains(cell)) {
            let header = self.table.columns[at].called();
            ledger.warn(say!("“{header}” has both {number} and {number}.0; each of these rows is counted"));
        }
    }

    /// Warns of times that are not of the day of voting. They differ in every row and are in no group, so only the first rows are looked at.
    fn times(&self, request: &Request, ledger: &mut Ledger) {
        let is_open = |at: &usize| {
            (self.table.columns[*at].values.is_empty() || self.survey.is_some()) && self.files.told[*at].is_none()
        };
        for at in (0..self.files.headers.len()).filter(is_open) {
            let mut days: BTreeMap<&str, u64> = BTreeMap::new();
            let cells =
                self.files.rows.iter().map(|row| &row[at]).take_while(|cell| cell.is_empty() || cell.contains(':'));
            cells.for_each(|cell| *days.entry(cell.split([' ', 'T']).next().unwrap_or_default()).or_default() += 1);
            ledger.times(&self.files.headers[at], &Vec::from_iter(days), request);
        }
    }
}

/// Whether two files are the same to the byte. The count refuses those, whatever a person answers.
fn are_the_same_bytes(one: &Path, other: &Path) -> bool {
    let length = |path: &Path| path.metadata().map(|metadata| metadata.len()).ok();
    one != other && length(one) == length(other) && fs::read(one).ok() == fs::read(other).ok()
}

/// What `--only` and `--skip` have left out. One that meets no row is an error, for it may be misspelt.
pub(super) fn left_out(all: &[Read], request: &Request) -> Result<Vec<Assumed>, Stop> {
    let mut assumed = Vec::new();
    for filter in request.filters {
        let columns = all.iter().filter_map(|read| {
            let (at, _) = read.files.filters(std::slice::from_ref(filter)).pop_first()?;
            Some((read, at, &read.table.columns[at]))
        });
        let (mut values, mut is_private) = (Vec::new(), false);
        for (read, at, column) in columns.clone() {
            let left_out = read
                .table
                .left_out
                .iter()
                .filter(|((other, _), _)| *other == at)
                .map(|((_, cell), rows)| (cell.as_str(), *rows));
            values.extend(column.values.iter().map(String::as_str).zip(column.ballots.iter().copied()).chain(left_out));
            is_private |= column.hint == Some(Role::Voter);
        }
        if !values.iter().any(|(cell, _)| filter.fits(cell)) {
            let has = columns.count() > 0;
            return Err(filter
                .unmet(has.then(|| if is_private { say!("voters") } else { ledger::counted(&values) }).as_ref())
                .into());
        }
    }
    for Read { table, .. } in all {
        for cells in Vec::from_iter(&table.left_out).chunk_by(|((one, _), _), ((next, _), _)| one == next) {
            let column = &table.columns[cells[0].0.0];
            let values: Vec<(&str, u64)> = cells.iter().map(|((_, cell), rows)| (cell.as_str(), **rows)).collect();
            let rows: u64 = values.iter().map(|(_, rows)| rows).sum();
            assumed.push(Assumed::from(if column.hint == Some(Role::Voter) {
                say!("as was asked, the ballots of some voters are left out ({rows})")
            } else {
                say!(
                    "as was asked, the rows with {values} under “{}” are left out",
                    column.called(),
                    values = ledger::counted(&values)
                )
            }));
        }
    }
    Ok(assumed)
}
