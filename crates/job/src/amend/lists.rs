//! Applies `--lists`: the candidates of each party list, and whom the party chose.

use crate::names::{match_key, quoted_names};
use crate::request::refused;
use crate::side_tables::{SideTable, is_marked};
use saylau_ingest::import::{ImportError, words};
use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{Message, msg};
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::election::{BallotOption, Constituency, Contest, Role};
use saylau_tally::law::deputies::Seating;
use saylau_tally::text::{Id, is_control};
use toml_edit::{Array, Table, value};

use super::Editor;
use super::candidates::name;
use super::corrections::is_called;
use super::text::{tables, text_of};

/// A list on a ballot paper.
type OnPaper<'c> = (&'c Contest, &'c Constituency, &'c BallotOption);

/// The table, with the indices of its columns.
struct Lists {
    list: SideTable,
    party: usize,
    position: usize,
    name: usize,
    chosen: Option<usize>,
    constituency: Option<usize>,
}

impl Editor<'_> {
    /// Each list of the table takes the place of the one that the election has. The others stay.
    pub(super) fn enter_lists(&mut self) -> Result<(), ImportError> {
        let Some(path) = &self.request.levels.lists else { return Ok(()) };
        let contests = self.contests()?;
        let mut known: Vec<OnPaper> = Vec::new();
        for contest in contests.iter().filter(|contest| contest.may_have_lists()) {
            for paper in &contest.constituencies {
                let lists = paper.options.iter().filter(|one| matches!(one.role, Role::Contender | Role::Withdrawn));
                known.extend(lists.map(|list| (contest, paper, list)));
            }
        }
        if known.is_empty() || self.loaded.election.part.is_some() {
            return Err(refused("--lists", msg!("no-list-seats")));
        }
        let table = Lists::new(SideTable::read(path, self.request)?)?;
        let used = [Some(table.party), Some(table.position), Some(table.name), table.chosen, table.constituency];
        table.list.check_unused(&used.into_iter().flatten().collect::<Vec<_>>(), self.request)?;
        for (at, rows) in table.rows_by_list(&known)? {
            let (contest, paper, list) = known[at];
            let seating = self.edition().map(|edition| Seating::of(&contest.kind, edition.in_force_from()));
            let keys = [("contest", &contest.id), ("constituency", &paper.id), ("option", &list.id)];
            let mut own = Table::from_iter(keys.map(|(key, id)| (key, id.as_str())));
            own.insert("names", value(table.names(&rows)?));
            own.insert("chosen", value(table.chosen(&rows, seating)?));
            let (all, nation) = (tables(self.text_mut()?.root(), "list"), Id::nation());
            let is_it = |other: &&mut Table| {
                keys.iter().all(|(key, id)| text_of(other, key).unwrap_or(nation.as_str()) == id.as_str())
            };
            let earlier = all.iter_mut().find(is_it);
            match earlier {
                Some(earlier) => earlier.extend(own),
                None => all.push(own),
            }
        }
        Ok(())
    }
}

impl Lists {
    fn new(list: SideTable) -> Result<Self, Error> {
        let header = &list.rows[0];
        let column = |meaning| header.iter().position(|cell| words::is(cell, meaning));
        let position = column("list-position-header").or_else(|| header.iter().position(|cell| cell == "№"));
        let (Some(party), Some(position), Some(name), 2..) =
            (column("list-party-header"), position, column("list-name-header"), list.rows.len())
        else {
            let help = msg!("hint-list-columns");
            return Err(list.at_row(0, ErrorKind::ColumnMissing, msg!("not-party-list-table")).help(help));
        };
        let (chosen, constituency) = (column("list-chosen-header"), column("list-place-header"));
        let is_of_name = |at: &usize| *at != name && words::has(&header[*at], "name-part-header");
        if let Some(at) = list.columns().find(is_of_name) {
            let why = msg!("two-name-columns", first = header[at], second = header[name]);
            return Err(list.at_row(0, ErrorKind::Setting, why));
        }
        Ok(Self { list, party, position, name, chosen, constituency })
    }

    fn wrong(&self, row: usize, why: Message) -> Error {
        self.list.at_row(row, ErrorKind::Setting, why)
    }

    /// For each of the `known` lists that the table has, its rows in the order of their positions.
    fn rows_by_list(&self, known: &[OnPaper]) -> Result<BTreeMap<usize, Vec<usize>>, Error> {
        let mut lists: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for row in 1..self.list.rows.len() {
            lists.entry(self.list_of(row, known)?).or_default().push(row);
        }
        let position = |row: &usize| words::figure(&self.list.rows[*row][self.position]);
        for rows in lists.values_mut() {
            rows.sort_by_key(position);
            // A gap may be a lost row, which would seat the next candidate.
            if let Some((row, due)) = rows.iter().zip(1_u64..).find(|(row, due)| position(row) != Some(*due)) {
                let error = self.wrong(*row, msg!("list-position-expected", due));
                return Err(error.help(msg!("hint-number-lists")));
            }
        }
        Ok(lists)
    }

    fn list_of(&self, row: usize, known: &[OnPaper]) -> Result<usize, Error> {
        let (party, place) = (&self.list.rows[row][self.party], self.constituency.map(|at| &self.list.rows[row][at]));
        let mut meant = known.iter().enumerate().filter(|(_, (contest, paper, list))| {
            let is_there = |place: &String| {
                is_called(&paper.id, &paper.name, place) || is_called(&contest.id, &contest.title, place)
            };
            is_called(&list.id, &list.name, party) && place.filter(|place| !place.is_empty()).is_none_or(is_there)
        });
        match (meant.next(), meant.next()) {
            (Some((at, _)), None) => Ok(at),
            (Some(_), Some(_)) => Err(self.wrong(row, msg!("party-ambiguous", party))),
            (None, _) => {
                let names = quoted_names(known.iter().map(|(.., list)| name(list)).collect::<BTreeSet<_>>());
                Err(self.wrong(row, msg!("party-not-on-ballot", party, names)))
            }
        }
    }

    fn names(&self, rows: &[usize]) -> Result<Array, Error> {
        let mut seen = BTreeSet::new();
        let name = |row: &usize| match self.list.rows[*row][self.name].as_str() {
            name if name.is_empty() || name.contains(';') || name.contains(is_control) => {
                Err(self.wrong(*row, msg!("candidate-name-invalid")))
            }
            name if !seen.insert(match_key(name)) => Err(self.wrong(*row, msg!("candidate-listed-twice", name))),
            name => Ok(name),
        };
        rows.iter().map(name).collect()
    }

    fn chosen(&self, rows: &[usize], seating: Option<Seating>) -> Result<Array, Error> {
        let mut chosen = Array::new();
        for (row, position) in rows.iter().zip(1_i64..) {
            match self.chosen.map_or(Some(false), |at| is_marked(&self.list.rows[*row][at])) {
                None => {
                    return Err(self.wrong(*row, msg!("hint-mark-chosen")));
                }
                Some(true) if seating == Some(Seating::ListOrder) => {
                    return Err(self.wrong(*row, msg!("list-order-decides")));
                }
                Some(true) => chosen.push(position),
                Some(false) => {}
            }
        }
        Ok(chosen)
    }
}
