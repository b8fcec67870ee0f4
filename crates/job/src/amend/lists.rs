//! Applies `--lists`: the candidates of each party list, and whom the party chose.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{ImportError, words};
use saylau_manifest::manifest::unspanned;
use saylau_sources::error::{Error, ErrorKind};
use saylau_tally::election::{BallotOption, Constituency, Contest, Role};
use saylau_tally::law::deputies::{PartyList, Seating};
use saylau_tally::text::is_control;

use super::Editor;
use crate::contests::option_name;
use crate::names::{match_key, matches_name, quoted_names};
use crate::options::request::option_error;
use crate::side_tables::{SideTable, is_marked};

/// A list on a ballot paper.
type ListOnPaper<'c> = (&'c Contest, &'c Constituency, &'c BallotOption);

/// The table, with the indices of its columns.
struct ListsTable {
    source: SideTable,
    party: usize,
    position: usize,
    name: usize,
    chosen: Option<usize>,
    constituency: Option<usize>,
}

impl Editor<'_> {
    /// Applies `--lists`. Each list in the table replaces the stored one, and other stored lists are kept.
    pub(super) fn apply_lists(&mut self) -> Result<(), ImportError> {
        let Some(path) = &self.request.hierarchy.lists else { return Ok(()) };
        let contests = self.contests()?;
        let mut known: Vec<ListOnPaper> = Vec::new();
        for contest in contests.iter().filter(|contest| contest.may_have_lists()) {
            for paper in &contest.constituencies {
                let lists =
                    paper.options.iter().filter(|option| matches!(option.role, Role::Contender | Role::Withdrawn));
                known.extend(lists.map(|list| (contest, paper, list)));
            }
        }
        if known.is_empty() || self.loaded.election.part.is_some() {
            return Err(option_error("--lists", msg!("no-list-seats")));
        }
        let table = ListsTable::new(SideTable::read(path, self.request)?)?;
        let used = [Some(table.party), Some(table.position), Some(table.name), table.chosen, table.constituency];
        table.source.check_unused(&used.into_iter().flatten().collect::<Vec<_>>(), self.request)?;
        for (index, rows) in table.rows_by_list(&known)? {
            let (contest, paper, list) = known[index];
            let seating = self.edition().seating(&contest.kind);
            let (contest, constituency, option) = (contest.id.clone(), paper.id.clone(), list.id.clone());
            let entry = PartyList {
                contest,
                constituency,
                option,
                names: table.names(&rows)?,
                chosen: table.chosen(&rows, seating)?,
            };
            let all = &mut self.format().list;
            let is_same = |other: &&mut PartyList| {
                (&other.contest, &other.constituency, &other.option)
                    == (&entry.contest, &entry.constituency, &entry.option)
            };
            match all.iter_mut().map(toml::Spanned::get_mut).find(is_same) {
                Some(earlier) => *earlier = entry,
                None => all.push(unspanned(entry)),
            }
        }
        Ok(())
    }
}

impl ListsTable {
    fn new(source: SideTable) -> Result<Self, Error> {
        let header = &source.rows[0];
        let column = |meaning| header.iter().position(|cell| words::is(cell, meaning));
        let position = column("list-position-header").or_else(|| header.iter().position(|cell| cell == "№"));
        let (Some(party), Some(position), Some(name), 2..) =
            (column("list-party-header"), position, column("list-name-header"), source.rows.len())
        else {
            let help = msg!("hint-list-columns");
            return Err(source.row_error(0, ErrorKind::ColumnMissing, msg!("not-party-list-table")).help(help));
        };
        let (chosen, constituency) = (column("list-chosen-header"), column("list-place-header"));
        let is_name_part = |index: &usize| *index != name && words::has(&header[*index], "name-part-header");
        if let Some(index) = source.columns().find(is_name_part) {
            let reason = msg!("two-name-columns", first = header[index], second = header[name]);
            return Err(source.row_error(0, ErrorKind::Setting, reason));
        }
        Ok(Self { source, party, position, name, chosen, constituency })
    }

    fn row_error(&self, row: usize, reason: Message) -> Error {
        self.source.row_error(row, ErrorKind::Setting, reason)
    }

    /// Groups the rows by their index in `known`, and sorts each group by position.
    fn rows_by_list(&self, known: &[ListOnPaper]) -> Result<BTreeMap<usize, Vec<usize>>, Error> {
        let mut lists: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for row in 1..self.source.rows.len() {
            lists.entry(self.list_sources(row, known)?).or_default().push(row);
        }
        let position = |row: &usize| words::figure(&self.source.rows[*row][self.position]);
        for rows in lists.values_mut() {
            rows.sort_by_key(position);
            // A gap may be a lost row, which would give the seat to the next candidate.
            if let Some((row, due)) = rows.iter().zip(1_u64..).find(|(row, due)| position(row) != Some(*due)) {
                let error = self.row_error(*row, msg!("list-position-expected", due));
                return Err(error.help(msg!("hint-number-lists")));
            }
        }
        Ok(lists)
    }

    fn list_sources(&self, row: usize, known: &[ListOnPaper]) -> Result<usize, Error> {
        let (party, place) =
            (&self.source.rows[row][self.party], self.constituency.map(|index| &self.source.rows[row][index]));
        let mut matching = known.iter().enumerate().filter(|(_, (contest, paper, list))| {
            let is_in_place = |place: &String| {
                matches_name(&paper.id, &paper.name, place) || matches_name(&contest.id, &contest.title, place)
            };
            matches_name(&list.id, &list.name, party) && place.filter(|place| !place.is_empty()).is_none_or(is_in_place)
        });
        match (matching.next(), matching.next()) {
            (Some((index, _)), None) => Ok(index),
            (Some(_), Some(_)) => Err(self.row_error(row, msg!("party-ambiguous", party))),
            (None, _) => {
                let names = quoted_names(known.iter().map(|(.., list)| option_name(list)).collect::<BTreeSet<_>>());
                Err(self.row_error(row, msg!("party-not-on-ballot", party, names)))
            }
        }
    }

    fn names(&self, rows: &[usize]) -> Result<Vec<String>, Error> {
        let mut seen = BTreeSet::new();
        let name = |row: &usize| match self.source.rows[*row][self.name].as_str() {
            name if name.is_empty() || name.contains(';') || name.contains(is_control) => {
                Err(self.row_error(*row, msg!("candidate-name-invalid")))
            }
            name if !seen.insert(match_key(name)) => Err(self.row_error(*row, msg!("candidate-listed-twice", name))),
            name => Ok(name.to_owned()),
        };
        rows.iter().map(name).collect()
    }

    fn chosen(&self, rows: &[usize], seating: Seating) -> Result<BTreeSet<usize>, Error> {
        let mut chosen = BTreeSet::new();
        for (row, position) in rows.iter().zip(1..) {
            match self.chosen.map_or(Some(false), |index| is_marked(&self.source.rows[*row][index])) {
                None => return Err(self.row_error(*row, msg!("hint-mark-chosen"))),
                Some(true) if seating == Seating::ListOrder => {
                    return Err(self.row_error(*row, msg!("list-order-decides")));
                }
                Some(true) => chosen.extend([position]),
                Some(false) => {}
            }
        }
        Ok(chosen)
    }
}
