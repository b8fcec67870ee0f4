//! Checks tables of totals by the ballot papers that their reading gives.

mod added;
mod apart;
mod columns;
mod dropped;
mod electorate;
mod files;
mod frame;
pub(crate) mod further_tables;
pub mod gaps;
mod invalid;
mod labels;
mod merged;
mod motions;
mod names;
mod notes;
mod outsiders;
mod owners;
pub mod papers;
pub mod percentages;
pub mod places;
mod repeats;
pub mod rows;
mod second_counts;
mod separators;
pub mod sheets;
mod slips;
pub mod sums;
mod titles;
mod unplaced;
mod unused;
mod ways;
pub(crate) mod wholes;
mod worded;

use saylau_draft::ask::error::refused;
use saylau_draft::ask::{Check, DraftError, Ledger};
use saylau_draft::law::Law;
use saylau_draft::request::{DraftChoices, Hints, Request, is_one_contest};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::sheets::are_places;
use saylau_guess::state::OpenTable;
use saylau_tally::message::say;

use self::papers::Paper;
use crate::twins::{self, Titled};

/// The number of figures above which a plain sum skips the checks of each place.
const MANY_FIGURES: usize = 100_000;

/// The ballot papers of the `results`. `together` says whether these are parts of the same contests.
pub fn papers<'p>(results: &'p [TableReading], together: bool, law: &'p Law) -> Vec<Paper<'p>> {
    let choices = &law.request.choices;
    if is_plain_sum(results, law.request) {
        return Vec::new();
    }
    Paper::all(results, together || are_places(results, choices) || is_one_contest(choices), law)
}

/// Checks the `results` with their `papers`, and the `unread` tables given with them.
pub fn check(
    results: &[TableReading],
    papers: &[Paper],
    together: bool,
    unread: &[&OpenTable],
    request: &Request,
    ledger: &mut Ledger,
) {
    files::check(results, unread, papers, request, ledger);
    for taken in results {
        if request.is_strict {
            rows::record_guesses(taken, ledger);
        }
        columns::check(taken, papers, request, ledger);
        if request.choices.decides() && request.choices.has_one_vote() {
            sums::check_totals(taken, papers, request, ledger);
            if let Some(warning) = percentages::missing_votes(taken) {
                ledger.remark(Check::MissingVotes, warning);
            }
        }
        if request.choices.decides() {
            further_tables::check_side_by_side(taken, ledger);
            owners::check(taken, &request.choices, ledger);
            unused::check(taken, papers, request, ledger);
            merged::check(taken, papers, request, ledger);
            ways::check(taken, ledger);
            wholes::check_columns(taken, request, ledger);
            ways::check_counts(taken, request, ledger);
            ways::check_columns(taken, papers, request, ledger);
            super::transposed::check_totals(taken, request, ledger);
            invalid::check(taken, papers, request, ledger);
            rows::tell_of_unchecked(taken, ledger);
            rows::check_second_reports(taken, ledger);
            rows::check_notes(taken, papers, request, ledger);
            notes::check(taken, papers, request, ledger);
            electorate::check_quorum(taken, papers, request, ledger);
            frame::check(taken, papers, request, ledger);
            super::strays::check_table(taken, papers, request, ledger);
            motions::check(taken, papers, request, ledger);
            rows::check_text_rows(taken, ledger);
            slips::check_ballots(taken, ledger);
            separators::check(taken, ledger);
            gaps::check_contests(taken, ledger);
            gaps::check_empty(taken, &request.choices, ledger);
            sums::check_excess(taken, papers, request, ledger);
            dropped::check_names(taken, request, ledger);
            worded::check(taken, papers, request, ledger);
            dropped::check_copies(taken, ledger);
            dropped::check_places(taken, ledger);
            sums::check_ways(taken, ledger);
        }
    }
    if request.choices.decides() && are_places(results, &request.choices) {
        for taken in results {
            sums::check_sheet(taken, papers, request, ledger);
        }
    }
    check_twins(results, papers, request, ledger);
    apart::check_files(results, papers, request, ledger);
    motions::check_everywhere(results, papers, request, ledger);
    electorate::check_full_turnout(papers, request, ledger);
    names::check(papers, request, ledger);
    super::options::check_chains(request.hints, |name| papers.iter().any(|paper| paper.names.contains(&name)), ledger);
    let has_runoff = papers.iter().any(|paper| files::ask_about_runoff(paper, &request.choices, ledger));
    if !has_runoff && !are_places(results, &request.choices) {
        files::check_single_contest(results, together, &request.choices, ledger);
    }
    let are_apart = has_runoff || added::check(results, papers, request, ledger);
    let everywhere = outsiders::on_every_paper(papers);
    for paper in papers {
        if !are_apart {
            apart::check_rivals(paper, request, ledger);
        }
        places::check(paper, request, ledger);
        outsiders::check_leader(paper, &everywhere, request, ledger);
        outsiders::check_lines(paper, &everywhere, request, ledger);
        outsiders::check_left_out(paper, request, ledger);
        outsiders::check_stations(paper, request, ledger);
        outsiders::check_people_as_places(paper, request, ledger);
        wholes::check_counted_totals(paper, ledger);
        if request.choices.decides() {
            wholes::check_last_place(paper, ledger);
            sums::check_column_numbers(paper, ledger);
            sums::check_blank(paper, ledger);
        }
    }
}

fn check_twins(results: &[TableReading], papers: &[Paper], request: &Request, ledger: &mut Ledger) {
    let [first, _, ..] = papers else { return };
    let all = papers.iter().map(|paper| Titled {
        title: &paper.title,
        names: paper.names.iter().copied().collect(),
        places: paper.places.len(),
    });
    let is_cell = |title: &str| {
        let mut columns = results.iter().flat_map(|taken| &taken.table.columns);
        columns.any(|column| column.texts.iter().any(|text| **text == *title))
    };
    twins::check(&all.collect::<Vec<_>>(), is_cell, &first.file(), request, ledger);
}

/// Whether the slow checks of each place can be skipped: the tables are long, only sums are wanted, and no name is
/// suspect.
fn is_plain_sum(results: &[TableReading], request: &Request) -> bool {
    !request.choices.decides()
        && request.hints.candidates.is_none()
        && results.iter().map(|taken| taken.reading.facts.list.len()).sum::<usize>() > MANY_FIGURES
        && names::are_all_plain(results)
}

/// Fails if the election has a single result, for tables that could only be counted each by itself.
pub fn refuse_separate_counts(results: &[TableReading], choices: &DraftChoices) -> Result<(), DraftError> {
    if !is_one_contest(choices) {
        return Ok(());
    }
    let files: Vec<String> = results.iter().map(|taken| taken.open.called()).collect();
    let question = say!(
        "These tables cannot be added up as they are, and this election has one result. If they report the same places, leave one out. If not, give them the same columns."
    );
    Err(DraftError::ask(Check::UnlikeFiles, files.join(", "), question, []))
}

/// Fails if `--keep` was given: it applies only to ballots, and must not be ignored silently.
pub fn refuse_unusable(hints: &Hints) -> Result<(), DraftError> {
    let why = || {
        say!(
            "only ballots take this setting, and these files are not read as ballots; leave it out, or if each row is a ballot, name the column of the choice, as in --column choice=4"
        )
    };
    hints.keep.map_or(Ok(()), |_| Err(refused("--keep", why())))
}
