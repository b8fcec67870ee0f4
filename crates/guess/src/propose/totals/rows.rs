//! Says which rows of a table are totals, and which hold nobody's votes. A coincidence of figures drops no row with a
//! station's number or a candidate's name.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::numbering::Numbering;
use saylau_draft::words::figures::station_number;
use saylau_draft::words::votes::heads_units;
use saylau_reading::Reading;
use saylau_reading::column::{Column, Columns, Groups, Kind};
use saylau_reading::facts::Name;
use saylau_reading::forms::Roles;
use saylau_reading::grid::{Aside, Class};
use saylau_reading::tolerance::Tolerance;
use saylau_reading::words::{self, Account};
use saylau_statement::{Meaning, Role, Vote, says_total};

use super::{Stated, reading};
use crate::state::statement::may_split_figures;

/// The rows that hold no votes to add up.
#[derive(Default, PartialEq)]
pub(super) struct Rows {
    pub totals: BTreeSet<usize>,
    /// The rows that report a figure once more.
    pub repeated: BTreeSet<usize>,
    /// The rows that the guesser takes for lines of the protocol, or for a candidate's (`None`) despite their name.
    pub lines: BTreeMap<usize, Option<Account>>,
    /// Whether a row has neither a station's number nor the word for a total.
    pub has_open_places: bool,
    /// Whether a name may be a candidate's or that of a line of the protocol.
    pub has_open_names: bool,
}

/// For each row, whether its cell in one of `columns` `fits`.
fn rows_where(columns: &[&Column], rows: usize, fits: impl Fn(&Column, &str) -> bool) -> Vec<bool> {
    let mut found = vec![false; rows];
    for column in columns {
        let texts: Vec<bool> = column.texts.iter().map(|text| fits(column, text)).collect();
        if texts.contains(&true) {
            found.iter_mut().zip(&column.cells).for_each(|(found, cell)| *found |= texts[*cell as usize]);
        }
    }
    found
}

impl Stated<'_> {
    /// `None` if the `guess` leaves out rows that something open tells apart, as copies or in answer to a question.
    pub(super) fn rows(&self, roles: &Roles, guess: Option<&Reading>) -> Option<Rows> {
        let (table, all) = (self.table, || 0..self.table.rows());
        let mut totals = self.labelled_totals(roles, says_total);
        // `Total by post` may be votes of its own, if a plain `Total` checks that.
        let plain =
            self.labelled_totals(roles, |label| !totals.is_empty() && Meaning::of_word(label) == Some(Meaning::Total));
        let has_open_totals = !plain.is_empty() && plain != totals;
        for fact in
            guess.iter().filter(|guess| has_open_totals && guess.misfit.is_none()).flat_map(|guess| &guess.facts.list)
        {
            totals.remove(&(fact.row as usize));
        }
        totals.extend(plain);
        totals.extend(self.numbered_total(roles).filter(|_| totals.is_empty()).into_iter().flatten());
        let is_station = self.stations(roles);
        let is_open = |row: &usize| !is_station[*row] && !totals.contains(row);
        let has_open_places = has_open_totals || all().any(|row| is_open(&row));
        let named = if roles.votes.is_empty() { Vec::new() } else { table.at(&roles.choices) };
        let is_known = |place: &&Column| {
            self.statement.role(place.at).is_some()
                || heads_units(&place.name)
                || table.file_column().is_some_and(|file| file.at == place.at)
        };
        let are_placed = self.statement.has(Role::Station) || table.at(&roles.places).iter().all(is_known);
        let mut open_names =
            rows_where(&named, table.rows(), |column, name| self.is_open_name(column, name, are_placed));
        // A bare list of names may end in their total, under any word.
        if let ([names], [], [], Some(is_open)) =
            (&named[..], &roles.places[..], &roles.contests[..], open_names.last_mut())
        {
            *is_open |= self.statement.meaning(names.name_of(table.rows() - 1)).is_none();
        }
        let mut rows = Rows { has_open_places, has_open_names: open_names.contains(&true), ..Rows::default() };
        rows.repeated = self.repeated(roles, &totals);
        if let Some(guess) = guess {
            let mut copies =
                guess.classes.iter().filter(|(_, class)| matches!(class, Class::Copy | Class::SetAside(Aside::Again)));
            if copies.any(|(line, _)| {
                table.lines.binary_search(line).is_ok_and(|row| !rows.repeated.contains(&row) && !totals.contains(&row))
            }) {
                return None;
            }
            let sums = guess.classes.iter().filter(|(_, class)| *class == Class::Total);
            let sums: BTreeSet<usize> = sums.filter_map(|(line, _)| table.lines.binary_search(line).ok()).collect();
            // A guess may count the whole instead of its stations.
            let keeps_whole = is_station.contains(&true) && all().all(|row| !is_station[row] || sums.contains(&row));
            rows.totals = all().filter(is_open).filter(|row| sums.contains(row) != keeps_whole).collect();
            if guess.roles.choices == roles.choices && !named.is_empty() {
                rows.lines = self.guessed_lines(guess, &open_names);
            }
            // A name that counts in other rows is left out here with its place.
            let counted = LazyCell::new(|| {
                let choices = Groups::by(&named, table.rows());
                let kept: BTreeSet<u32> = guess.facts.list.iter().map(|fact| choices.of[fact.row as usize]).collect();
                choices.of.iter().map(|choice| kept.contains(choice)).collect::<Vec<_>>()
            });
            for row in self.left_out(guess) {
                if open_names[row] && !counted[row] {
                    rows.lines.insert(row, Some(Account::Other));
                } else if has_open_places {
                    return None;
                }
            }
        }
        rows.totals.append(&mut totals);
        let is_confirmed =
            |row: usize| table.at(&roles.places).iter().any(|place| self.open.applied.confirms(place.text(row)));
        rows.totals.retain(|row| !is_confirmed(*row));
        Some(rows)
    }

    /// The rows that nothing tells from an earlier one. Where no station is named, a place may have a row for each of
    /// its stations, but then it has several for most names.
    fn repeated(&self, roles: &Roles, totals: &BTreeSet<usize>) -> BTreeSet<usize> {
        let (table, is_long) = (self.table, !roles.votes.is_empty());
        let names = table.at(if is_long { &roles.choices } else { &[] });
        let file = table.file_column().map(|file| file.at);
        let splits = |column: &&Column| is_long && Some(column.at) != file && may_split_figures(self.statement, column);
        let key = [
            table.at(&roles.places),
            table.at(&roles.contests),
            names.clone(),
            table.columns.iter().filter(splits).collect(),
        ];
        let unused = self.open.unused.iter().filter(|groups| is_long && groups.of.len() == table.rows());
        let figures = unused.fold(Groups::by(&key.concat(), table.rows()), |all, unused| all.with(unused));
        if figures.count() == table.rows() {
            return BTreeSet::new();
        }
        // Two spellings of a name have a row each if ballots were grouped by them.
        let is_again = |row: &usize| {
            let first = figures.first[figures.of[*row] as usize] as usize;
            first != *row && !totals.contains(row) && names.iter().all(|name| name.cells[first] == name.cells[*row])
        };
        let mut again: BTreeSet<usize> = (0..table.rows()).filter(is_again).collect();
        let is_named =
            table.has_stations() || self.statement.has(Role::Station) || self.statement.vote() == Vote::Regions;
        let are_few = is_long && 2 * again.len() <= figures.count() && (is_named || !self.has_open_columns());
        if !(again.is_empty() || are_few || (is_named && (self.is_election || !is_long))) {
            let numbered = self.numbered().unwrap_or_default();
            again.retain(|row| numbered.get(*row) == Some(&true));
        }
        again
    }

    /// The rows that say that they are totals. If a contest has no others, they are its votes.
    fn labelled_totals(&self, roles: &Roles, says_so: impl Fn(&str) -> bool) -> BTreeSet<usize> {
        let (table, all) = (self.table, || 0..self.table.rows());
        let is_label = |column: &&Column| match self.statement.role(column.at) {
            Some(role) => role.is_place() || role == Role::Time,
            None if column.header == Some(words::Header::Place) => true,
            None => column.at == 0 && column.kind == Kind::Figure && !roles.choices.contains(&0),
        };
        let labels: Vec<&Column> = table.columns.iter().filter(is_label).collect();
        let is_total = rows_where(&labels, table.rows(), |_, label| says_so(label));
        if !is_total.contains(&true) || !is_total.contains(&false) {
            return BTreeSet::new();
        }
        let titles = table.at(&roles.contests);
        let contests = Groups::by(&titles, table.rows());
        let with_rows: BTreeSet<u32> = all().filter(|row| !is_total[*row]).map(|row| contests.of[row]).collect();
        let sums_contests = |row| titles.iter().all(|title| title.text(row).is_empty() || says_total(title.text(row)));
        all().filter(|row| is_total[*row] && (with_rows.contains(&contests.of[*row]) || sums_contests(*row))).collect()
    }

    /// The rows of a last station that is numbered out of sequence, such as 999, and sums all others in every column.
    fn numbered_total(&self, roles: &Roles) -> Option<std::ops::Range<usize>> {
        let (table, rows) = (self.table, self.table.rows());
        let station = &table.columns[self.statement.columns(Role::Station).pop()?];
        let first = (0..rows).rfind(|row| station.cells[*row] != station.cells[rows - 1])? + 1;
        let numbers = || (0..first).map(|row| station.number(row));
        let (lowest, highest) = (numbers().min()?, numbers().max()?);
        let span = highest - lowest;
        let number = station.number(first);
        if span == 0 || (number > 0 && number <= highest.saturating_add(span).max(highest.saturating_mul(2))) {
            return None;
        }
        let (names, figures) =
            if roles.votes.is_empty() { (&[][..], &roles.choices) } else { (&roles.choices[..], &roles.votes) };
        let names = Groups::by(&table.at(names), rows);
        let adds_up = |column: &Column| {
            let mut rests = vec![0_i128; names.count()];
            for row in 0..rows {
                rests[names.of[row] as usize] += i128::from(column.number(row)) * if row < first { 1 } else { -1 };
            }
            rests.iter().all(|rest| *rest == 0)
        };
        table.at(figures).into_iter().all(adds_up).then_some(first..rows)
    }

    /// For each row, whether it is stated to be a place: by its station's number, or as a whole contest.
    fn stations(&self, roles: &Roles) -> Vec<bool> {
        let (table, rows) = (self.table, self.table.rows());
        let within: Vec<usize> = roles.places.iter().copied().filter(|at| !roles.contests.contains(at)).collect();
        let mut is_station = match self.numbered() {
            Some(numbered) => numbered,
            None if within.is_empty() && !self.has_open_columns() => {
                rows_where(&table.at(&roles.contests), rows, |_, title| title.is_empty() || words::has_total(title))
                    .into_iter()
                    .map(|is_odd| !is_odd)
                    .collect()
            }
            None => vec![false; rows],
        };
        // A station may have a row for each way of voting, and one for their total.
        let open: Vec<usize> = self
            .statement
            .open()
            .filter(|at| table.columns[*at].kind == Kind::Text && !roles.choices.contains(at))
            .collect();
        let may_sum = rows_where(&table.at(&open), rows, |column, label| {
            words::has_total(label)
                || words::account(label) == Some(Account::Total)
                || (label.is_empty() && within.contains(&column.at))
        });
        is_station.iter_mut().zip(may_sum).for_each(|(is_station, may_sum)| *is_station &= !may_sum);
        is_station
    }

    /// For each row, whether it has a number in the stated column of stations.
    pub(super) fn numbered(&self) -> Option<Vec<bool>> {
        let station = &self.table.columns[self.statement.columns(Role::Station).pop()?];
        let numbering = Numbering::of(station.texts[1..].iter().map(|label| &**label));
        Some(rows_where(&[station], self.table.rows(), |_, label| numbering.has(label)))
    }

    /// Whether the name of a file tells its places from those of others. It never does so for a station with a number
    /// or for the sitting that elects a senator, unless each file is named as another station: a second report is no
    /// second place.
    pub(super) fn are_files_places(&self) -> bool {
        let (table, rows) = (self.table, self.table.rows());
        let Some(numbered) = self.numbered() else {
            let numbers: BTreeSet<u64> = table.files.iter().filter_map(|file| station_number(&file.name)).collect();
            return self.statement.vote() != Vote::Regions
                || self.statement.constituency().is_empty()
                || numbers.len() == table.files.len();
        };
        let is_label = |column: &&Column| matches!(column.header, Some(words::Header::Place | words::Header::Contest));
        let places = Groups::by(&table.columns.iter().filter(is_label).collect::<Vec<_>>(), rows);
        let shared = places.several(|row| table.file_column().map_or(0, |file| file.cells[row]));
        shared.contains(&true) && (0..rows).all(|row| !numbered[row] || !shared[places.of[row] as usize])
    }

    /// Whether a name may be nobody's. Any may, unless its column is stated and the rows `are_placed` by stated ones.
    fn is_open_name(&self, column: &Column, name: &str, are_placed: bool) -> bool {
        let is_odd = || {
            Name::new(name).account.or_else(|| words::header_account(name)).is_some()
                || words::header(name) == Some(words::Header::Votes)
                || name.split_whitespace().any(|word| words::account(word).is_some())
                || words::is_nothing(name)
                || (column.kind == Kind::Text && !name.contains(char::is_alphabetic))
        };
        self.statement.meaning(name).is_none_or(|meaning| meaning == Meaning::Total)
            && (self.statement.role(column.at).is_none() || !are_placed || is_odd())
    }

    /// What a `guess` makes of the rows with an open name, and of those that another column calls voters or ballots.
    fn guessed_lines(&self, guess: &Reading, open_names: &[bool]) -> BTreeMap<usize, Option<Account>> {
        let (facts, mut lines) = (&guess.facts, BTreeMap::new());
        let standing = reading::standing(guess);
        let has_open_columns = self.has_open_columns();
        for fact in &facts.list {
            let (row, name) = (fact.row as usize, &facts.choices[fact.choice as usize]);
            let is_explained = has_open_columns || !name.text.is_empty();
            if (open_names[row] && is_explained) || facts.contests[fact.contest as usize].account.is_some() {
                let stands = standing.contains(&(fact.contest, fact.choice));
                lines.insert(row, (!stands).then(|| name.account.unwrap_or(Account::Other)));
            }
        }
        lines
    }

    /// The rows with figures that a `guess` takes neither for votes nor for totals, copies or damage.
    fn left_out(&self, guess: &Reading) -> Vec<usize> {
        let mut is_seen = vec![false; self.table.rows()];
        let classed = guess.classes.iter().filter(|(_, class)| *class != Class::Account);
        let classed = classed.filter_map(|(line, _)| self.table.lines.binary_search(line).ok());
        guess.facts.list.iter().map(|fact| fact.row as usize).chain(classed).for_each(|row| is_seen[row] = true);
        let votes = self.table.at(if guess.roles.votes.is_empty() { &guess.roles.choices } else { &guess.roles.votes });
        (0..is_seen.len()).filter(|row| !is_seen[*row] && votes.sum_in(*row) > 0).collect()
    }

    /// Whether no column and no further file suggests more contests than are stated, or a second report.
    pub(super) fn has_stated_papers(&self) -> bool {
        let varies = |role: Role| self.table.at(&self.statement.columns(role)).iter().any(|column| column.distinct > 1);
        let is_grouped = self.has_stated_contests() || !(varies(Role::Constituency) || varies(Role::Region));
        is_grouped && !varies(Role::Time) && !varies(Role::Status) && self.table.files.len() < 2
    }

    /// Whether the places of a contest have the same names, and a name has one party.
    pub(super) fn has_one_paper(&self, roles: &Roles, rows: &Rows) -> bool {
        let (table, statement) = (self.table, self.statement);
        let by = |columns: &[&[usize]]| Groups::by(&table.at(&columns.concat()), table.rows());
        if roles.votes.is_empty() {
            return self.has_stated_contests();
        }
        let (names, places) = (by(&[&roles.contests, &roles.choices]), by(&[&roles.contests, &roles.places]));
        let contests = by(&[&roles.contests]);
        let sizes = |groups: &Groups| {
            let mut sizes = vec![0_usize; contests.count()];
            groups.first.iter().for_each(|row| sizes[contests.of[*row as usize] as usize] += 1);
            sizes
        };
        let full: usize = sizes(&names).into_iter().zip(sizes(&places)).map(|(names, places)| names * places).sum();
        full == table.rows()
            && rows.lines.is_empty()
            && table.at(&statement.columns(Role::Party)).iter().all(|party| {
                names.determines(party, Tolerance::Exactly)
                    && (statement.vote() != Vote::Open || roles.choices == [party.at])
            })
    }
}
