//! Lists the figures of a table as its completed statement reads them, for the checks. A damaged row is marked, and
//! stays among those that the engine sees.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashMap;
use saylau_cvr::ballot::is_write_in;
use saylau_reading::column::{Column, Columns, Figure, Groups};
use saylau_reading::facts::{Fact, Facts, NAMELESS, Name, Places};
use saylau_reading::forms::{Proof, Roles, Votes, are_namesakes};
use saylau_reading::grid::{Aside, Class};
use saylau_reading::hints::Is;
use saylau_reading::invariants::Misfit;
use saylau_reading::words::Account;
use saylau_reading::{Contest, Reading};
use saylau_statement::{Meaning, Role, Vote};
use saylau_tally::message::{Message, say};

use super::reading::is_damaged;
use super::rows::Rows;
use super::{Completed, Stated};
use crate::state::columns::hint;

/// The most totals that a note names.
const MAX_NAMED: usize = 3;

fn joined(columns: &[&Column], row: u32) -> String {
    let cells = columns.iter().map(|column| column.name_of(row as usize));
    cells.filter(|cell| !cell.is_empty()).collect::<Vec<_>>().join(" ")
}

/// The place, the contest and, in a long table, the choice of each row.
struct Keys {
    places: Groups,
    contests: Groups,
    names: Groups,
}

impl<'t> Stated<'t> {
    /// The reading of the table. It keeps the evidence and the notes of a `guess` with the same votes.
    pub(super) fn reading(&self, Completed { roles, rows }: Completed, guess: Option<&Reading>) -> Reading<'t> {
        let table = self.table;
        let by = |columns: &[usize]| Groups::by(&table.at(columns), table.rows());
        let names = by(if roles.votes.is_empty() { &[] } else { &roles.choices });
        let keys = Keys { places: by(&roles.places), contests: by(&roles.contests), names };
        let title = |row: &u32| Name { text: joined(&table.at(&roles.contests), *row), account: None };
        let (choices, cells) = self.choices(&roles, &rows, &keys);
        let mut facts = Facts {
            list: Vec::with_capacity(table.rows() * cells.len()),
            places: Places::new(table.at(&roles.places), &keys.places),
            contests: keys.contests.first.iter().map(title).collect(),
            choices,
            parts: vec![String::new()],
            stated: true,
            ..Facts::default()
        };
        let classes = self.classes(&roles, &rows, &keys, &facts.choices);
        let (mut totals, mut missing) = (Vec::new(), (0, None));
        for (row, number) in (0..table.rows()).zip(0..) {
            let (place, contest, class) = (keys.places.of[row], keys.contests.of[row], classes.get(&row));
            for (choice, columns) in &cells {
                let choice = choice + keys.names.of[row];
                let fact = Fact { row: number, place, contest, choice, part: 0, figure: columns.sum_in(row) };
                let is_empty = columns.iter().all(|column| column.figure(row) == Figure::Nothing);
                match class {
                    Some(Class::Total) => totals.extend((!is_empty).then_some(fact)),
                    Some(Class::SetAside(Aside::Again)) => {}
                    // Its names stay on the ballot paper, or the engine would not look at their cells.
                    Some(_) => facts.list.push(Fact { figure: 0, ..fact }),
                    None if !is_empty || self.is_heading(&facts.choices[choice as usize]) => facts.list.push(fact),
                    None if facts.choices[choice as usize].text.is_empty() => {}
                    None => missing = (missing.0 + 1, missing.1.or(Some((table.lines[row], columns[0].at)))),
                }
            }
        }
        let contests = sums(&facts, &rows);
        let same = guess.filter(|guess| votes(&guess.contests).eq(votes(&contests)));
        Reading {
            says: guess.map(|guess| guess.says.clone()).unwrap_or_default(),
            votes: same.map_or(Votes::Header, |guess| guess.votes),
            proof: same.map_or(Proof::Headers, |guess| guess.proof),
            notes: same.map_or_else(|| self.notes(&facts, &totals), |guess| guess.notes.clone()),
            misfit: misfit(&facts, &totals),
            classes: classes.into_iter().map(|(row, class)| (table.lines[row], class)).collect(),
            roles,
            contests,
            missing,
            facts,
        }
    }

    /// The choices, and the columns of each figure in a row, with the index of its choice if they head the columns.
    fn choices(&self, roles: &Roles, rows: &Rows, keys: &Keys) -> (Vec<Name>, Vec<(u32, Vec<&'t Column>)>) {
        let columns = self.table.at(&roles.choices);
        if !roles.votes.is_empty() {
            let name = |row: &u32| {
                let name = Name::new(joined(&columns, *row));
                let account = match self.statement.meaning(&name.text) {
                    Some(Meaning::Line(None)) => Some(Account::Other),
                    _ if columns.iter().any(|column| column.is_spoilt(*row as usize)) => {
                        let text = if name.text.is_empty() { NAMELESS.to_owned() } else { name.text };
                        return Name { text, account: Some(Account::Invalid) };
                    }
                    Some(Meaning::Spoilt) => Some(Account::Invalid),
                    Some(Meaning::Total) => Some(Account::Total),
                    Some(Meaning::Line(line)) => match line.map(|line| hint(Role::Account(line))) {
                        Some(Is::Account(account)) => Some(account),
                        _ => Some(Account::Other),
                    },
                    Some(_) => None,
                    None => rows
                        .lines
                        .get(&(*row as usize))
                        .copied()
                        .flatten()
                        .filter(|line| *line != Account::Other)
                        .or(name.account),
                };
                Name { account, ..name }
            };
            return (keys.names.first.iter().map(name).collect(), vec![(0, self.table.at(&roles.votes))]);
        }
        let (mut choices, mut cells): (Vec<Name>, Vec<(u32, Vec<&Column>)>) = Default::default();
        let (mut by_name, mut places) = (FxHashMap::<&str, Vec<&Column>>::default(), FxHashMap::default());
        for column in &columns {
            let earlier = by_name.entry(&column.name).or_default();
            let is_namesake = earlier.iter().any(|other| are_namesakes(column, other));
            earlier.push(column);
            let text = if is_namesake { format!("{} ({})", column.name, column.at + 1) } else { column.name.clone() };
            if let Some((_, known)) = cells.get_mut(*places.entry(text.clone()).or_insert(choices.len())) {
                known.push(column);
            } else {
                choices.push(Name { text, account: None });
                cells.push((cells.last().map_or(0, |(last, _)| last + 1), vec![column]));
            }
        }
        (choices, cells)
    }

    /// Whether a line of a protocol has no figure that the count uses.
    fn is_heading(&self, name: &Name) -> bool {
        self.statement.is_protocol() && self.statement.meaning(&name.text) == Some(Meaning::Line(None))
    }

    /// The totals and the damaged rows, by row.
    fn classes(&self, roles: &Roles, rows: &Rows, keys: &Keys, choices: &[Name]) -> BTreeMap<usize, Class> {
        let (table, is_wide) = (self.table, roles.votes.is_empty());
        let votes = table.at(if is_wide { &roles.choices } else { &roles.votes });
        let reports = keys.places.with(&keys.contests);

        let in_report = std::cell::LazyCell::new(|| {
            let mut sums = vec![0_u128; reports.count()];
            (0..table.rows()).for_each(|row| sums[reports.of[row] as usize] += u128::from(votes.sum_in(row)));
            sums
        });
        let sums = std::cell::LazyCell::new(|| {
            let stations = self.statement.columns(Role::Station);
            let may_be_station = |row| !table.is_blank(&stations, row);
            nameless_sums(&votes, &reports, |row| &choices[keys.names.of[row] as usize], may_be_station)
        });
        let is_nameless = |row: usize| {
            let own = u128::from(votes.sum_in(row));
            choices[keys.names.of[row] as usize].text.is_empty()
                && !rows.lines.contains_key(&row)
                && own > 0
                && 2 * own != in_report[reports.of[row] as usize]
        };
        let damage = |row: usize| match votes.iter().find(|column| is_damaged(column, row)) {
            _ if self.is_heading(&choices[keys.names.of[row] as usize]) => None,
            Some(column) => Some(Aside::NoNumber(column.at)),
            None if !is_wide && choices[keys.names.of[row] as usize].text.is_empty() && sums.contains(&row) => None,
            None if !is_wide && is_nameless(row) => Some(Aside::Number(roles.choices[0])),
            None if !rows.repeated.contains(&row) => None,
            // Several rows may share a label that is nobody's name.
            None if !is_wide && is_write_in(&choices[keys.names.of[row] as usize].text) => None,
            None if self.statement.vote() == Vote::Open && matches!(rows.lines.get(&row), Some(Some(_))) => None,
            None => rows
                .lines
                .get(&row)
                .copied()
                .flatten()
                .is_none_or(|line| line == Account::Invalid)
                .then_some(Aside::Again),
        };
        let damaged = (0..table.rows()).filter_map(|row| Some((row, damage(row)?)));
        let damaged = damaged.chain(self.short_rows(&votes).into_iter().map(|row| (row, Aside::Cells)));
        let totals = rows.totals.iter().map(|row| (*row, Class::Total));
        damaged.map(|(row, why)| (row, Class::SetAside(why))).chain(totals).collect()
    }

    /// The rows that end before their last figure: it is not known which cell is lost.
    fn short_rows(&self, votes: &[&Column]) -> Vec<usize> {
        let table = self.table;
        let is_figure = |column: &&Column| {
            votes.iter().any(|own| own.at == column.at)
                || self.statement.role(column.at).is_some_and(|role| role.account().is_some())
        };
        let is_text = self.open.files.iter().all(|file| file.worksheet().is_none()) && !self.open.is_unwrapped;
        let Some(last) = table.columns.iter().rfind(is_figure).filter(|_| is_text) else { return Vec::new() };
        let lines = (0..table.rows()).filter(|row| last.cells[*row] == 0).map(|row| table.lines[row]);
        let width = table.head.last().map_or(0, Vec::len);
        let short = self.open.rows(lines).into_iter().filter(|(_, row)| (row.cells.len()..width).contains(&last.at));
        short.filter_map(|(line, _)| table.lines.binary_search(&line).ok()).collect()
    }

    fn notes(&self, facts: &Facts, totals: &[Fact]) -> Vec<Message> {
        let places: BTreeSet<u32> = totals.iter().map(|fact| fact.place).collect();
        let names = places.iter().take(MAX_NAMED).map(|place| format!("“{}”", facts.places.name(*place)));
        let names = names.chain((places.len() > MAX_NAMED).then(|| "…".to_owned())).collect::<Vec<_>>().join(", ");
        let note = (!places.is_empty())
            .then(|| say!("{} {0|sum|sums} of other places {0|is|are} not added ({names})", places.len()));
        self.table.notes.iter().cloned().chain(note).collect()
    }
}

/// The rows that are the sum of whole `reports` right above or below them, with or without the invalid ballots. They
/// belong to no report with a `name`, so no candidate's is lost there. One that `may_be_station` has to sum them all.
fn nameless_sums<'n>(
    votes: &[&Column],
    reports: &Groups,
    name: impl Fn(usize) -> &'n Name,
    may_be_station: impl Fn(usize) -> bool,
) -> BTreeSet<usize> {
    let rows = || 0..reports.of.len();
    let named: BTreeSet<u32> = rows().filter(|row| !name(*row).text.is_empty()).map(|row| reports.of[row]).collect();
    let mut found = BTreeSet::new();
    for also in [None, Some(Account::Invalid)] {
        let mut above = vec![0_u128];
        for row in rows() {
            let counts = !name(row).text.is_empty() && [None, also].contains(&name(row).account);
            above.push(above[row] + if counts { votes.sum_in(row).into() } else { 0 });
        }
        let ends = rows().filter(|row| reports.of.get(row + 1) != Some(&reports.of[*row]));
        let edges: BTreeSet<u128> = ends.map(|row| above[row + 1]).chain([0]).collect();
        found.extend(rows().filter(|row| !named.contains(&reports.of[*row])).filter(|row| {
            let (here, own) = (above[*row], u128::from(votes.sum_in(*row)));
            here.checked_sub(own).into_iter().chain([here + own]).any(|edge| edges.contains(&edge))
                && (!may_be_station(*row) || (named.len() > 1 && above.last() == Some(&own)))
        }));
    }
    found
}

fn votes(contests: &[Contest]) -> impl Iterator<Item = u64> {
    contests.iter().flat_map(|contest| &contest.options).map(|(.., votes)| *votes)
}

/// Adds up the votes and the lines of the protocol in each contest, in the order of their first rows.
fn sums(facts: &Facts, rows: &Rows) -> Vec<Contest> {
    let (mut known, mut all) = (FxHashMap::default(), Vec::<(&Fact, u64)>::new());
    // Most choices stand in one contest only, and are found here without a search.
    let mut last = vec![usize::MAX; facts.choices.len()];
    for fact in &facts.list {
        let at = &mut last[fact.choice as usize];
        if all.get(*at).is_none_or(|(first, _)| first.contest != fact.contest) {
            *at = *known.entry((fact.contest, fact.choice)).or_insert(all.len());
            all.extend((*at == all.len()).then_some((fact, 0)));
        }
        all[*at].1 = all[*at].1.saturating_add(fact.figure);
    }
    let mut contests = BTreeMap::new();
    for (&Fact { row, contest: number, choice, .. }, sum) in all {
        let Contest { options, accounts, .. } = contests.entry(number).or_insert_with(|| Contest {
            number,
            title: facts.contests[number as usize].text.clone(),
            options: Vec::new(),
            accounts: Vec::new(),
        });
        let name = &facts.choices[choice as usize];
        match rows.lines.get(&(row as usize)).copied().unwrap_or(name.account) {
            _ if name.text.is_empty() => {}
            Some(account) => accounts.push((account, sum)),
            None => options.push((choice, name.text.clone(), sum)),
        }
    }
    contests.into_values().collect()
}

/// The first choice whose `totals` sum neither all its rows nor those since the total before. The engine checks totals
/// itself, but sees none in a copy of the figures.
fn misfit(facts: &Facts, totals: &[Fact]) -> Option<Misfit> {
    // The totals of each choice in each contest, and the sum of its rows before each of them and after the last.
    let mut all: BTreeMap<_, (Vec<_>, Vec<u64>)> = BTreeMap::new();
    for total in totals.iter().filter(|total| facts.is_choice(total)) {
        all.entry((total.contest, total.choice)).or_default().0.push(total);
    }
    for fact in facts.list.iter().take_while(|_| !totals.is_empty()) {
        if let Some((totals, blocks)) = all.get_mut(&(fact.contest, fact.choice)) {
            blocks.resize(totals.len() + 1, 0);
            let block = &mut blocks[totals.partition_point(|total| total.row < fact.row)];
            *block = block.saturating_add(fact.figure);
        }
    }
    all.into_values().find_map(|(totals, blocks)| {
        let made = blocks.iter().copied().fold(0, u64::saturating_add);
        let subtotals =
            totals.iter().map(|total| total.figure).filter(|figure| *figure != made).fold(0, u64::saturating_add);
        let (total, _) = totals.iter().zip(&blocks).rfind(|(total, block)| ![made, **block].contains(&total.figure))?;
        let choice = facts.choices[total.choice as usize].text.clone();
        (total.figure > made || subtotals == 0 || !subtotals.is_multiple_of(made)).then_some(Misfit {
            choice,
            said: total.figure,
            made,
        })
    })
}
