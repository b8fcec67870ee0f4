//! Hands the names in totals to their checks, and compares those of different tables.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::no_votes;
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::law::Tally;
use saylau_draft::request::{Purpose, Request};
use saylau_draft::words::answer;
use saylau_draft::words::choices::abstains;
use saylau_draft::words::near::{folded_words, may_be_same_name};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::long::are_plain;
use saylau_guess::state::headers::sole_candidate;
use saylau_reading::words::{self, Header};
use saylau_sheets::alike::fold;
use saylau_statement::Statement;
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::say;

use super::papers::{Paper, PlaceResult};
use crate::names::{Names, Origin, Rows, ask_if_same};

/// The names of a file are compared with those of so many files before it.
const NEAREST_FILES: usize = 50;

impl Rows for Paper<'_> {
    fn never_meet(&self, one: &str, other: &str) -> bool {
        // Zeros in each other's places suggest two candidates who stand in different places, unless the words are the same.
        let are_zeros_gaps = fold(one) == fold(other) || folded_words(one) == folded_words(other);
        let has = |place: &PlaceResult, name| {
            place.figures.iter().any(|figure| {
                self.names[figure.name] == name && (figure.votes > 0 || !place.taken.is_wide() || !are_zeros_gaps)
            })
        };
        !self.places.iter().any(|place| has(place, one) && has(place, other))
    }

    fn leave_out(&self, name: &str) -> Option<Answer> {
        let option = exclude_option(self, self.names.iter().position(|other| *other == name)?)?;
        Some(no_votes(option))
    }

    fn location(&self, name: &str) -> Option<String> {
        self.places.iter().filter(|place| !place.taken.is_wide()).find_map(|PlaceResult { taken, figures, .. }| {
            let row = figures.iter().find(|figure| self.names[figure.name] == name)?.row;
            let (file, line) = taken.table.place(taken.table.lines[row]);
            Some(format!("{}:{line}", taken.open.files[file].path.display()))
        })
    }
}

impl Paper<'_> {
    pub fn to_names(&self) -> Names<'_> {
        let (mut names, first) =
            (Names::new(self.file(), vec![Tally::clone(self)], Origin::Totals, self, self.law), self.places[0].taken);
        names.is_about_one = first.is_wide() && sole_candidate(first.table).is_some();
        names.is_protocol = self.is_protocol();
        names.has_valid = first.accounts.contains_key(&Account::Valid);
        names.are_typed = first.reading.facts.ballots && !first.is_wide();
        names.are_cells = self.has_plain_names();
        names
    }

    pub(super) fn is_protocol(&self) -> bool {
        self.places[0].taken.open.statement.as_ref().is_some_and(Statement::is_protocol)
    }

    /// Whether every name comes from a single cell or header, so that `--same` can refer to it.
    pub fn has_plain_names(&self) -> bool {
        self.places.iter().all(|place| place.taken.is_wide() || place.taken.reading.roles.choices.len() == 1)
    }
}

/// Checks the names on all ballot papers for spelling variants and for entries that are not candidates.
pub(super) fn check(papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    for paper in papers {
        // With a candidates list, every name is already settled.
        if request.hints.candidates.is_none() {
            paper.to_names().check(ledger);
            check_answers(paper, request, ledger);
        }
    }
    check_word_order(papers, request, ledger);
    check_other_files(papers, request, ledger);
}

/// Asks which of two words is the yes, and what any further one is, where a question is to be decided.
fn check_answers(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    if !request.choices.answers() || !matches!(request.purpose, Purpose::Outcome | Purpose::Result) {
        return;
    }
    let is_unknown = |name: &str| answer(name).is_none() && !request.hints.explains(name);
    let [one, other] = paper.names[..] else {
        for name in paper.names.iter().filter(|name| is_unknown(name) && !abstains(name)) {
            paper.to_names().ask_about_unlisted(name, &say!("it is neither yes nor no"), &[], ledger);
        }
        return;
    };
    if (is_unknown(one) || is_unknown(other)) && ![one, other].into_iter().any(abstains) {
        let ways = [(one, other), (other, one)]
            .into_iter()
            .filter(|(yes, no)| answer(yes) != Some(false) && answer(no) != Some(true))
            .map(|(yes, no)| {
                Answer::new(
                    [Argument::same(yes, "Yes"), Argument::same(no, "No")],
                    say!("“{yes}” is for, and “{no}” against"),
                )
            });
        ledger.ask(Check::YesAndNo, &paper.file(), say!("Which answer means yes?"), ways);
    }
}

/// Asks about names whose word order differs between stations. Such stations seem to have their own candidates, and
/// were read as separate contests.
fn check_word_order(papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let is_station = |paper: &&Paper| {
        let (table, roles) = (paper.places[0].taken.table, &paper.places[0].taken.reading.roles);
        let columns = table.at(&[&roles.contests[..], &roles.regions].concat());
        !columns.is_empty() && columns.iter().all(|column| column.header == Some(Header::Place))
    };
    let (mut usual, mut pairs) = (BTreeMap::new(), BTreeSet::new());
    for paper in papers.iter().filter(is_station).filter(|paper| paper.has_plain_names()) {
        for name in paper.names.iter().filter(|name| !request.hints.explains(name)) {
            let first = *usual.entry(folded_words(name)).or_insert(*name);
            pairs.extend((first != *name).then_some((*name, first)));
        }
    }
    let pairs: Vec<(&str, &str)> = pairs.into_iter().collect();
    if !pairs.is_empty() && request.choices.decides() {
        ask_if_same(&papers[0].file(), &pairs, ledger);
    }
}

/// Asks about two files that would each fill the seats, although one has all names of the other in another spelling.
fn check_other_files(papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let untitled: Vec<&Paper> = papers
        .iter()
        .filter(|paper| request.choices.decides() && paper.title.is_empty() && paper.has_plain_names())
        .collect();
    for (at, paper) in untitled.iter().enumerate() {
        for first in untitled[at.saturating_sub(NEAREST_FILES)..at]
            .iter()
            .filter(|first| first.names.len() > 1 && first.names.len() == paper.names.len())
        {
            let like = |name| {
                Some((name, *first.names.iter().find(|other| **other == name || may_be_same_name(name, other))?))
            };
            let mut pairs: Vec<(&str, &str)> =
                paper.names.iter().copied().map(like).collect::<Option<_>>().unwrap_or_default();
            pairs.retain(|(name, other)| words::key(name) != words::key(other) && !request.hints.explains(name));
            if !pairs.is_empty() {
                return ask_if_same(&paper.file(), &pairs, ledger);
            }
        }
    }
}

/// The `--column` or `--skip` option that excludes the figures of the name at index `name` from the count.
pub(super) fn exclude_option(paper: &Paper, name: usize) -> Option<Argument> {
    let has_it = |place: &&PlaceResult| place.figures.iter().any(|figure| figure.name == name);
    let PlaceResult { taken, figures, .. } = paper.places.iter().find(has_it)?;
    let columns = taken.table.at(&taken.reading.roles.choices);
    if taken.is_wide() {
        let column = columns.iter().find(|column| column.name == paper.names[name])?;
        return Some(taken.open.column_option("none", column.at));
    }
    let (column, figure) = (columns.last()?, figures.iter().find(|figure| figure.name == name)?);
    Some(taken.open.skip_option(column.at, &visible(column.text(figure.row))))
}

/// Whether the names of these tables [are plain](are_plain), as far as the first place of each contest shows.
pub(super) fn are_all_plain(results: &[TableReading]) -> bool {
    let [only] = results else {
        let options = results.iter().flat_map(|taken| taken.reading.options());
        return are_plain(&options.map(|(_, name, _)| name.as_str()).collect(), |_, _| false);
    };
    let facts = &only.reading.facts;
    let mut firsts = vec![None; facts.contests.len()];
    let in_first =
        facts.list.iter().filter(|fact| *firsts[fact.contest as usize].get_or_insert(fact.place) == fact.place);
    let together: BTreeSet<_> =
        in_first.filter(|fact| fact.figure > 0 || !only.is_wide()).map(|fact| (fact.contest, fact.choice)).collect();
    only.contests().all(|contest| {
        let is_there: BTreeMap<&str, bool> = contest
            .options
            .iter()
            .map(|(choice, name, _)| (name.as_str(), together.contains(&(contest.number, *choice))))
            .collect();
        are_plain(&is_there.keys().copied().collect(), |one, other| is_there[one] && is_there[other])
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_may_be_one_by_their_words_or_by_a_letter() {
        for other in ["Belova Irina", "Belova I.", "Irina Belova (2)", "Irina Bel", "Irina Belowa", "Belova"] {
            assert!(may_be_same_name("Irina Belova", other), "{other}");
        }
        for (one, other) in
            [("Belova I.", "Belova A."), ("List 1", "List 2"), ("Irina Belova", "Irina Kim"), ("Kim", "Lim")]
        {
            assert!(!may_be_same_name(one, other), "{one} {other}");
        }
    }
}
