//! Completes bare votes with the voters and ballots that stand elsewhere: around their table, or in another one.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::amend::voters::Lines;
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::votes::bare_constituency;
use saylau_draft::words::{has_digit, header_role, place_key};
use saylau_reading::column::{Column, Kind};
use saylau_reading::facts::Fact;
use saylau_statement::Role;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::reading::TableReading;
use crate::state::OpenTable;
use crate::state::protocol::lines;

/// The lines of each protocol, by the indices of its contest and its place.
type Protocols = BTreeMap<(u32, u32), Lines>;

/// The accounts that a table lacks.
#[derive(Default)]
pub struct Elsewhere<'t> {
    places: Protocols,
    /// The other table that has them.
    pub table: Option<&'t OpenTable>,
}

impl Elsewhere<'_> {
    pub fn is_empty(&self) -> bool {
        self.places.is_empty()
    }

    pub fn has_invalid(&self) -> bool {
        self.places.values().any(|lines| lines.contains_key(&Account::Invalid))
    }

    pub fn of(&self, fact: &Fact) -> Option<&Lines> {
        self.places.get(&(fact.contest, fact.place))
    }
}

impl<'t> TableReading<'t> {
    /// Takes the lines from the titles and notes, or else from the first of the `others` that has those of just its
    /// places.
    pub fn complete(&mut self, others: &[&'t OpenTable]) {
        let facts = &self.reading.facts;
        // The valid ballots only repeat the votes.
        if facts.ballots || self.accounts.keys().chain(self.account_rows.values()).any(|line| *line != Account::Valid) {
            return;
        }
        let is_one_place = facts.places.count() < 2 && facts.contests.len() < 2;
        let in_notes = if is_one_place {
            lines::among(&self.notes()).map(|own| self.everywhere(&own))
        } else {
            self.of_each_file()
        };
        let in_tables = others.iter().filter(|other| other.is_whole()).filter_map(|other| {
            let alone = is_one_place.then(|| lines::alone(&other.table)).flatten();
            Some((alone.map(|own| self.everywhere(&own)).or_else(|| self.of_same_places(other))?, Some(*other)))
        });
        let mut found = in_notes.map(|places| (places, None)).into_iter().chain(in_tables);
        self.elsewhere = found.find_map(|(places, table)| self.with_invalid(places, table)).unwrap_or_default();
    }

    /// Takes from the titles and notes what a quorum needs and nothing else gives. Motions are put to the same voters.
    pub fn complete_for_quorum(&mut self, request @ Request { choices, hints, .. }: &Request) {
        let facts = &self.reading.facts;
        let has = |line: Account| self.accounts.keys().chain(self.account_rows.values()).any(|own| *own == line);
        let has_one_place = self.table.files.len() == 1
            && (self.lists_motions() || (facts.places.count() < 2 && facts.contests.len() == 1));
        if !(request.has_quorum() && has_one_place && self.elsewhere.is_empty()) || facts.ballots {
            return;
        }
        let notes = self.notes();
        let mut lines = lines::among(&notes).unwrap_or_default();
        let takes_voters = hints.voters.is_none() && !has(Account::OnList) && lines::are_all(&lines, &notes);
        let fewest = self.contests().map(|own| own.options.iter().map(|(.., votes)| u128::from(*votes)).sum()).min();
        lines.retain(|line, figure| match line {
            _ if has(*line) => false,
            Account::OnList => takes_voters,
            Account::Present => takes_voters && choices.kind == DraftKind::Senate && hints.present.is_none(),
            Account::InBoxes => takes_voters || (!self.has_invalid() && fewest < Some(u128::from(*figure))),
            _ => false,
        });
        if !lines.is_empty() {
            self.elsewhere.places = self.everywhere(&lines);
            self.reading.notes.push(say!("the quorum rests on figures in the notes around the table"));
        }
    }

    /// The lines in the notes of each file, if that is one place and all have their invalid ballots there.
    fn of_each_file(&self) -> Option<Protocols> {
        let (table, facts) = (self.table, &self.reading.facts);
        if facts.contests.len() > 1 || facts.places.count() != table.files.len() {
            return None;
        }
        let files: BTreeSet<_> = facts
            .list
            .iter()
            .map(|fact| (table.place(table.lines[fact.row as usize]).0, (fact.contest, fact.place)))
            .collect();
        let notes = files.iter().map(|(file, _)| *file).eq(0..table.files.len()).then(|| self.open.notes())?;
        let own = |notes: &Vec<Vec<String>>| lines::among(notes).filter(|lines| lines.contains_key(&Account::Invalid));
        files.into_iter().zip(&notes).map(|((_, place), notes)| Some((place, own(notes)?))).collect()
    }

    fn everywhere(&self, lines: &Lines) -> Protocols {
        self.reading.facts.list.iter().map(|fact| ((fact.contest, fact.place), lines.clone())).collect()
    }

    /// The titles and notes, and the texts that stand in place of a name with no figure beside them.
    pub fn notes(&self) -> Vec<Vec<String>> {
        let (table, roles) = (self.table, &self.reading.roles);
        let names = table.at(&roles.choices).pop().filter(|_| !roles.votes.is_empty());
        let texts = names.into_iter().flat_map(|names| {
            let rows = (0..table.rows()).filter(|row| table.is_blank(&roles.votes, *row));
            rows.map(|row| names.text(row)).filter(|text| has_digit(text)).collect::<BTreeSet<_>>()
        });
        self.open.notes().into_iter().flatten().chain(texts.map(|text| vec![text.to_owned()])).collect()
    }

    /// Adds the blank ballots to the invalid ones, unless the boxes show that they are among them. `None` if there are
    /// neither: then the votes are whole, and are counted where they are.
    fn with_invalid(&self, mut places: Protocols, table: Option<&'t OpenTable>) -> Option<Elsewhere<'t>> {
        let mut votes = BTreeMap::<_, u64>::new();
        for fact in self.reading.facts.list.iter().filter(|fact| self.reading.facts.is_choice(fact)) {
            let sum = votes.entry((fact.contest, fact.place)).or_default();
            *sum = sum.saturating_add(fact.figure);
        }
        for (place, lines) in &mut places {
            let votes = votes.get(place).copied().unwrap_or(0);
            let [blank, invalid] =
                [Account::Blank, Account::Invalid].map(|line| lines.get(&line).copied().unwrap_or(0));
            let is_among = blank <= invalid && lines.get(&Account::InBoxes) == Some(&votes.saturating_add(invalid));
            lines.insert(Account::Invalid, if is_among { invalid } else { invalid.saturating_add(blank) });
        }
        places.values().any(|lines| lines[&Account::Invalid] > 0).then_some(Elsewhere { places, table })
    }

    /// The lines of each protocol, if the `other` table has a row for each and for no other.
    fn of_same_places(&self, other: &OpenTable) -> Option<Protocols> {
        let facts = &self.reading.facts;
        let columns = [facts.places.columns.clone(), self.table.at(&self.reading.roles.contests)].concat();
        let (labels, rows) = lines::by_place(&other.table)?;
        let counted: BTreeMap<_, _> =
            facts.list.iter().rev().map(|fact| ((fact.contest, fact.place), fact.row as usize)).collect();
        let own_rows = || counted.values().copied();
        let cell = |column: &Column, row: usize| place_key(bare_constituency(column.text(row)));
        // Either table may name a station with its region, or have its address too.
        let (mut own, mut theirs) = (Vec::new(), Vec::new());
        for label in labels {
            let names: BTreeSet<String> = rows.keys().map(|row| cell(label, *row)).collect();
            let is_same = |column: &&&Column| names == own_rows().map(|row| cell(column, row)).collect();
            // Constituencies and their stations may have the same numbers.
            let is_headed_otherwise = |column: &&&Column| header_role(&column.name) != header_role(&label.name);
            if let Some(same) = columns.iter().filter(is_same).min_by_key(is_headed_otherwise) {
                own.push(*same);
                theirs.push(label);
            } else if label.kind == Kind::Figure && !header_role(&label.name).is_some_and(Role::is_place) {
                return None;
            }
        }
        if own.is_empty() || rows.len() != counted.len() {
            return None;
        }
        let key = |columns: &[&Column], row| columns.iter().map(|column| cell(column, row)).collect::<Vec<_>>();
        let mut rows: BTreeMap<_, _> = rows.into_iter().map(|(row, lines)| (key(&theirs, row), lines)).collect();
        counted.into_iter().map(|(place, row)| Some((place, rows.remove(&key(&own, row))?))).collect()
    }
}
