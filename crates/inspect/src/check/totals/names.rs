//! Checks the names of choices: finds two spellings of one candidate, and headings that are no person or party and must
//! not be elected.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::cell::is_spreadsheet_error;
use saylau_columns::headers::{self, Says};
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{self, Header, Word};
use saylau_sheets::alike::fold;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::papers::{Paper, PlaceResult};
use crate::ask::error::TallyError;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::open::lists::List;
use crate::request::choices::{DraftKind, veto_advice};
use crate::request::filters::RowFilter;
use crate::request::{Purpose, Request};
use crate::state::columns::column_word;
use crate::words::choices::{AGAINST_ALL, abstains, counts_voting_method, is_mostly_known, role};
use crate::words::near::{Sketch, folded_words, may_be_same_name};
use crate::words::wording::{joined, sanitized};
use crate::words::{abbreviates, answer, has};

/// Whether a `--same` option already says what `name` means.
pub(super) fn is_said(name: &str, request: &Request) -> bool {
    request.hints.same.iter().any(|(written, _)| words::key(written) == words::key(name))
}

impl Paper<'_> {
    /// Whether every name comes from a single cell or header, so that `--same` can refer to it.
    pub(super) fn has_plain_names(&self) -> bool {
        self.places.iter().all(|place| place.taken.is_wide() || place.taken.reading.roles.choices.len() == 1)
    }

    /// The index pairs of names that `are_alike` and never have votes in the same place, the rarer or later one first.
    /// Names that share a place are different candidates, however similar.
    fn similar_pairs(&self, are_alike: fn(&str, &str) -> bool) -> Vec<(usize, usize)> {
        if self.places.len() < 2 {
            return Vec::new();
        }
        let mut places = vec![Vec::new(); self.names.len()];
        for (at, place) in self.places.iter().enumerate() {
            for figure in place.figures.iter().filter(|figure| figure.votes > 0 || !place.taken.is_wide()) {
                places[figure.name].push(at);
            }
        }
        let mut order: Vec<usize> = (0..self.names.len()).filter(|name| self.votes[*name] > 0).collect();
        order.sort_by_key(|name| std::cmp::Reverse(places[*name].len()));
        let meet =
            |one: usize, other: usize| places[one].iter().any(|place| places[other].binary_search(place).is_ok());
        let sketches: Vec<Sketch> = self.names.iter().map(|name| Sketch::new(name)).collect();
        let like = |(at, one): (usize, &usize)| {
            let other = order[..at]
                .iter()
                .filter(|other| sketches[*one].may_be(&sketches[**other]))
                .find(|other| !meet(*one, **other) && are_alike(self.names[*one], self.names[**other]))?;
            Some((*one, *other))
        };
        order.iter().enumerate().filter_map(like).collect()
    }
}

/// Maps each name that is only a trivial spelling variant of another to the more common spelling.
pub(super) fn spellings(papers: &[Paper], request: &Request) -> BTreeMap<String, String> {
    let mut all = BTreeMap::new();
    // Merge nothing under `--reading`: its numbers refer to the readings of the names as written.
    for paper in papers.iter().filter(|paper| paper.has_plain_names() && request.choices.reading.is_none()) {
        for (one, other) in paper.similar_pairs(|one, other| !fold(one).is_empty() && fold(one) == fold(other)) {
            let (written, name) = (paper.names[one], paper.names[other]);
            // Two spellings with a column each in one table may be two candidates.
            let has_both = |place: &PlaceResult| {
                [written, name].iter().all(|name| place.taken.open.headers.iter().any(|header| header == name))
            };
            if !paper.places.iter().any(has_both)
                && !is_said(written, request)
                && !is_said(name, request)
                && !all.contains_key(name)
            {
                all.insert(written.to_owned(), name.to_owned());
            }
        }
    }
    all
}

/// For a yes/no vote on a single candidate, maps "yes" to the candidate's name, taken from the candidates list or a
/// column, and "no" to against all. Empty for any other vote.
pub(super) fn for_and_against(papers: &[Paper], request: &Request) -> Result<BTreeMap<String, String>, TallyError> {
    let is_by_law = request.choices.kind != DraftKind::Custom && !request.choices.answers();
    let [paper] = papers else { return Ok(BTreeMap::new()) };
    let given = |wanted: bool| paper.names.iter().find(|name| answer(name) == Some(wanted) && !is_said(name, request));
    let (Some(yes), Some(no), 2, true) = (given(true), given(false), paper.names.len(), is_by_law) else {
        return Ok(BTreeMap::new());
    };
    let list = request.hints.candidates.as_ref().map(|path| List::read(path, &request.look)).transpose()?;
    let listed = list.as_ref().and_then(List::only_name).map(str::to_owned);
    let is_name =
        |column: &&Column| has(&column.name, "candidates") && column.distinct == 1 && column.kind == Kind::Text;
    let in_table = paper.places[0]
        .taken
        .table
        .columns
        .iter()
        .find(is_name)
        .map(|column| column.name_of(paper.places[0].row).to_owned());
    let name = listed.or(in_table).filter(|name| !name.is_empty());
    Ok(name
        .into_iter()
        .flat_map(|name| [((*yes).to_owned(), name), ((*no).to_owned(), AGAINST_ALL.to_owned())])
        .collect())
}

/// Checks the names on all ballot papers for spelling variants and for entries that are not candidates.
pub(super) fn check(papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    for paper in papers {
        // With a candidates list, every name is already settled.
        if request.hints.candidates.is_none() {
            check_similar_names(paper, request, ledger);
            check_non_candidates(paper, request, ledger);
            check_answers(paper, request, ledger);
        }
    }
    check_word_order(papers, request, ledger);
    check_other_files(papers, request, ledger);
}

/// Asks which of two unknown words is the yes, where a question is to be decided.
fn check_answers(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let [one, other] = paper.names[..] else { return };
    let is_unknown = |name: &str| answer(name).is_none() && !is_said(name, request);
    if request.choices.answers()
        && matches!(request.purpose, Purpose::Outcome | Purpose::Result)
        && is_unknown(one)
        && is_unknown(other)
    {
        let ways = [(one, other), (other, one)].map(|(yes, no)| {
            Answer::new(
                [Argument::same(yes, "Yes"), Argument::same(no, "No")],
                say!("“{yes}” is for, and “{no}” against"),
            )
        });
        ledger.ask(&paper.file(), say!("Which answer means yes?"), ways);
    }
}

fn merge_answers(pairs: &[(&str, &str)]) -> [Answer; 2] {
    let options = |option: fn(&(&str, &str)) -> Argument| pairs.iter().map(option);
    [
        Answer::new(options(|(one, other)| Argument::same(one, other)), say!("yes, add them up")),
        Answer::new(options(|(one, _)| Argument::same(one, one)), say!("no, each stands alone")),
    ]
}

fn list_pairs(pairs: &[(&str, &str)]) -> Message {
    sanitized(&joined(pairs.iter().map(|(one, other)| say!("“{one}” and “{other}”")), "; "))
}

/// Reports similar names that never share a place: as a question if merging them changes the outcome, else as a
/// warning.
fn check_similar_names(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let mut votes = paper.votes.clone();
    let mut pairs: Vec<(&str, &str)> = Vec::new();
    let mut meant: Vec<usize> = (0..votes.len()).collect();
    let is_kept = |name: usize| {
        request.hints.same.iter().any(|(written, meant)| written == paper.names[name] && meant == written)
    };
    // Zeros in each other's places suggest two candidates who stand in different places, so only names with the same
    // words match.
    let have_zeros = |one: usize, other: usize| {
        let has = |place: &PlaceResult, name| place.figures.iter().any(|figure| figure.name == name);
        let (mine, theirs) = (paper.names[one], paper.names[other]);
        fold(mine) != fold(theirs)
            && folded_words(mine) != folded_words(theirs)
            && paper.places.iter().any(|place| has(place, one) && has(place, other))
    };
    let is_open = |(one, other): &(usize, usize)| !is_kept(*one) && !is_kept(*other) && !have_zeros(*one, *other);
    for (one, other) in paper.similar_pairs(may_be_same_name).into_iter().filter(is_open) {
        let other = meant[other];
        (meant[one], votes[other], votes[one]) = (other, votes[other].saturating_add(votes[one]), 0);
        pairs.push((paper.names[one], paper.names[other]));
    }
    if pairs.is_empty() {
        return;
    }
    let names = list_pairs(&pairs);
    if paper.has_plain_names() && paper.changes_outcome(&votes, paper.invalid()) {
        ask_if_same(paper, &pairs, ledger);
    } else {
        ledger.warn(say!("these names are counted apart, though they are alike and no place has both: {names}"));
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
        for name in paper.names.iter().filter(|name| !is_said(name, request)) {
            let first = *usual.entry(folded_words(name)).or_insert(*name);
            pairs.extend((first != *name).then_some((*name, first)));
        }
    }
    let pairs: Vec<(&str, &str)> = pairs.into_iter().collect();
    if !pairs.is_empty() && request.choices.decides() {
        ask_if_same(&papers[0], &pairs, ledger);
    }
}

/// Asks about two files that would each fill the seats, although one has all names of the other in another spelling.
fn check_other_files(papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let untitled: Vec<&Paper> = papers
        .iter()
        .filter(|paper| request.choices.decides() && paper.title.is_empty() && paper.has_plain_names())
        .collect();
    for (at, paper) in untitled.iter().enumerate() {
        for first in
            untitled[..at].iter().filter(|first| first.names.len() > 1 && first.names.len() == paper.names.len())
        {
            let like = |name| {
                Some((name, *first.names.iter().find(|other| **other == name || may_be_same_name(name, other))?))
            };
            let mut pairs: Vec<(&str, &str)> =
                paper.names.iter().copied().map(like).collect::<Option<_>>().unwrap_or_default();
            pairs.retain(|(name, other)| words::key(name) != words::key(other) && !is_said(name, request));
            if !pairs.is_empty() {
                return ask_if_same(paper, &pairs, ledger);
            }
        }
    }
}

fn ask_if_same(paper: &Paper, pairs: &[(&str, &str)], ledger: &mut Ledger) {
    let names = list_pairs(pairs);
    let question = say!("No place has both of these names, and the outcome depends on it: {names}. Are they the same?");
    ledger.ask(&paper.file(), question, merge_answers(pairs));
}

/// Whether a name seems to be an account of the protocol, or a subset of the votes such as "of which by post", rather
/// than a candidate.
fn is_account_name(name: &str) -> bool {
    let counts = matches!(headers::read(name), Some(Says::Account(_) | Says::Part(_) | Says::Ballots | Says::Beside));
    (counts && is_mostly_known(name) && !abstains(name) && !words::is_answer(name))
        || (Word::Remark.begins(name) && has(name, "of-which"))
        || counts_voting_method(&name.to_lowercase())
        || abbreviates(name, "spoilt")
}

/// The `--column` or `--skip` option that excludes the figures of the name at index `name` from the count.
pub(super) fn exclude_option(paper: &Paper, name: usize) -> Option<Argument> {
    let has_it = |place: &&PlaceResult| place.figures.iter().any(|figure| figure.name == name);
    let PlaceResult { taken, figures, .. } = paper.places.iter().find(has_it)?;
    let columns = taken.table.at(&taken.reading.roles.choices);
    if taken.is_wide() {
        let column = columns.iter().find(|column| column.name == paper.names[name])?;
        return Some(Argument::column("none", column_word(taken.open, column.at)));
    }
    let (column, figure) = (columns.last()?, figures.iter().find(|figure| figure.name == name)?);
    Some(RowFilter::skip(&column_word(taken.open, column.at), &visible(column.text(figure.row))).option())
}

/// Reports names that are counted as candidates but look like a catch-all, an answer, an account or a spoilt ballot.
fn check_non_candidates(paper: &Paper, request: &Request, ledger: &mut Ledger) {
    let choices = &request.choices;
    let is_about_one = paper.places[0].taken.table.columns.iter().any(|column| {
        (column.header == Some(Header::Choice) || has(&column.name, "candidates"))
            && column.distinct == 1
            && paper.places[0].taken.is_wide()
    });
    let lacks_yes = paper.names.len() > 1 && paper.names.iter().all(|name| role(name) != Some("yes"));
    let elects = !choices.answers() && (choices.kind != DraftKind::Custom || is_about_one || lacks_yes);
    for (at, name) in
        paper.names.iter().enumerate().filter(|(at, name)| paper.votes[*at] > 0 && !is_said(name, request))
    {
        let mut others = paper.votes.clone();
        let own = std::mem::take(&mut others[at]);
        let wins = || paper.changes_outcome(&others, paper.invalid().saturating_add(own));
        let stands = || Answer::new([Argument::same(name, name)], say!("a candidate or list of this name"));
        if is_spreadsheet_error(name) {
            let place = paper.places.iter().find(|place| place.figures.iter().any(|figure| figure.name == at));
            let question = say!(
                "“{name}” is a spreadsheet's error. Whose votes does it have in {}?",
                place.map(PlaceResult::called).unwrap_or_default()
            );
            ledger.ask(&paper.file(), sanitized(&question), [Answer::advice(say!("Correct the file.")), stands()]);
        } else if Word::Rest.is(name) && wins() {
            let question =
                say!("“{name}” would be elected or take part in a runoff. Is it several who are counted together?");
            let way = Answer::new([Argument::invalid(name)], say!("yes: the ballots were cast, and elect nobody"));
            ledger.ask(&paper.file(), sanitized(&question), [way, stands()]);
        } else if elects && matches!(role(name), Some("yes" | "no")) && wins() {
            let question =
                say!("“{name}” would be elected or take part in a runoff, but it is an answer. What was voted on?");
            let ways = [
                Answer::new(
                    [Argument::new("rule", "question")],
                    say!("for or against one person; leave out --kind and any other --rule"),
                ),
                match paper.names.iter().find(|other| answer(other).is_some() && answer(other) != answer(name)) {
                    Some(other) if paper.names.len() == 2 => {
                        let (yes, no) = if answer(name) == Some(true) { (name, other) } else { (other, name) };
                        let both = [Argument::same(yes, "NAME"), Argument::same(no, AGAINST_ALL)];
                        Answer::new(both, say!("for and against NAME, who stands alone"))
                    }
                    _ => Answer::new([Argument::same(name, AGAINST_ALL)], say!("votes against all candidates")),
                },
                stands(),
            ];
            ledger.ask(&paper.file(), sanitized(&question), ways.into_iter().chain(veto_advice(name, choices)));
        } else if is_account_name(name) && paper.changes_outcome(&others, paper.invalid()) {
            let question =
                say!("“{name}” is counted as a candidate or list, and the outcome depends on it. What is it?");
            let out = exclude_option(paper, at).map(|option| Answer::new([option], say!("no votes of its own")));
            let ways =
                out.into_iter().chain([Answer::new([Argument::invalid(name)], say!("a spoilt ballot")), stands()]);
            ledger.ask(&paper.file(), sanitized(&question), ways);
        } else if choices.decides() && crate::words::is(name, "doubtful") {
            let question = say!("“{name}” sounds like a spoilt ballot. What is it?");
            let ways = [Answer::new([Argument::invalid(name)], say!("a spoilt ballot")), stands()];
            ledger.ask(&paper.file(), sanitized(&question), ways);
        } else if is_account_name(name) {
            ledger.warn(sanitized(&say!(
                "“{name}” is counted as a candidate or list, though it sounds like a line of the protocol"
            )));
        }
    }
}

/// Whether no check has anything to say of these names, wherever they have votes.
pub(super) fn are_plain(names: &BTreeSet<&str>) -> bool {
    let all: Vec<(&str, Sketch)> = names.iter().map(|name| (*name, Sketch::new(name))).collect();
    all.iter().enumerate().all(|(at, (name, sketch))| {
        let mut near = all[..at].iter().filter(|(_, other)| sketch.may_be(other));
        !is_spreadsheet_error(name)
            && !is_account_name(name)
            && !near.any(|(other, _)| fold(name) == fold(other) || may_be_same_name(name, other))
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
