//! Warns of a name with figures that only a word list keeps from being counted, such as a candidate called Page.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::is_not_counted;
use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::words::choices::{is_no_vote, may_be_nominee};
use saylau_draft::words::sum;
use saylau_guess::propose::totals::TableReading;
use saylau_reading::column::{Groups, Kind};
use saylau_reading::words;
use saylau_tally::count::Account;

use super::papers::Paper;
use super::places::has_ballots;

/// A label that is taken for spoilt ballots, or for something that is no votes at all.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Label<'t> {
    text: &'t str,
    is_spoilt: bool,
    /// Whether it has a percentage as the candidates do, and no protocol has a line of that name.
    has_share: bool,
}

pub(super) fn check(taken: &TableReading, papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    if request.hints.candidates.is_some() || request.choices.answers() || taken.reading.facts.ballots {
        return;
    }
    let figures = figures(taken);
    if figures.is_empty() {
        return;
    }
    let (table, roles) = (taken.table, &taken.reading.roles);
    let district = taken.district().filter(|_| request.choices.in_constituencies()).map(|position| position - 1);
    let contests = Groups::by(&table.at(&[&roles.contests[..], district.as_slice()].concat()), table.rows());
    let mut sums: BTreeMap<u32, BTreeMap<Label, u64>> = BTreeMap::new();
    for (row, label, figure) in figures {
        let own = sums.entry(contests.of[row]).or_default().entry(label).or_default();
        *own = own.saturating_add(figure);
    }
    for paper in Paper::of_table(papers, taken) {
        let place = paper.places_of(taken).next();
        for (label, own) in place.and_then(|place| sums.get(&contests.of[place.row])).into_iter().flatten() {
            let is_open = !paper.names.contains(&label.text) && !request.hints.is_invalid(label.text);
            let advances = || paper.advances(label.text, *own, label.is_spoilt);
            if is_open && !is_explained(paper, label, *own) && (label.has_share || advances()) {
                ledger.warn(
                    Check::NameNotCounted,
                    is_not_counted(label.text, Some(&paper.names[..]).filter(|_| papers.len() == 1)),
                );
            }
        }
    }
}

/// Each figure under such a label, with its row.
fn figures<'t>(taken @ TableReading { open, table, reading, .. }: &'t TableReading) -> Vec<(usize, Label<'t>, u64)> {
    let label = |text: &'t str, account| {
        let is_spoilt = account == Some(words::Account::Invalid) || is_no_vote(text);
        let is_dropped = is_spoilt || account == Some(words::Account::Other);
        is_dropped.then_some(Label { text, is_spoilt, has_share: false })
    };
    let totals: BTreeSet<usize> = taken.total_rows().collect();
    let rows = || (0..table.rows()).filter(|row| !totals.contains(row));
    if taken.is_wide() {
        let columns = table.of_kind(Kind::Figure).filter(|column| !column.coded() && open.is_unassigned(column.at));
        let named = columns.filter(|column| may_be_nominee(&column.name));
        let labels = named.filter_map(|column| Some((column, label(&column.name, column.account)?)));
        return labels.flat_map(|(column, label)| rows().map(move |row| (row, label, column.number(row)))).collect();
    }
    let (&[names], votes) = (&table.at(&reading.roles.choices)[..], table.at(&reading.roles.votes)) else {
        return Vec::new();
    };
    let labels: Vec<Option<Label>> = names.texts.iter().map(|text| label(text, words::account(text))).collect();
    let figure = |row: usize| {
        let own = labels[names.cells[row] as usize]?;
        let has_share = is_no_vote(own.text) && table.of_kind(Kind::Share).any(|column| column.cells[row] > 0);
        let figure = sum(votes.iter().map(|votes| votes.number(row)));
        (has_share || may_be_nominee(own.text)).then_some((row, Label { has_share, ..own }, figure))
    };
    rows().filter_map(figure).collect()
}

/// Whether arithmetic shows that a label has no votes: they add up without it, or it is their total, the lead, or too
/// large for the voters.
fn is_explained(paper: &Paper, label: &Label, own: u64) -> bool {
    let taken = paper.places[0].taken;
    let has_valid = taken.accounts.keys().chain(taken.account_rows.values()).any(|line| *line == Account::Valid);
    let lead = |place| {
        let mut votes = paper.votes_in(place);
        votes.sort_unstable();
        votes.pop().unwrap_or(0) - votes.pop().unwrap_or(0)
    };
    let voters = paper.places.iter().map(|place| place.on_list).collect::<Option<Vec<_>>>().map(sum);
    has_valid
        || (!label.is_spoilt
            && (has_ballots(&paper.places[0])
                || [sum(paper.votes.iter().copied()), paper.ballots(), sum(paper.places.iter().map(lead))]
                    .contains(&own)
                || voters.is_some_and(|voters| sum([paper.ballots(), own]) > voters)))
}
