//! Checks tables of totals by the ballot papers that their reading gives.

mod columns;
mod files;
pub(crate) mod joined;
mod listed;
mod names;
mod papers;
pub(crate) mod percentages;
pub(crate) mod places;
pub(crate) mod rows;
mod sums;

use std::collections::BTreeSet;

use saylau_tally::message::{Message, say};

use self::papers::Paper;
use crate::ask::error::{DraftError, TallyError, refused};
use crate::ask::ledger::Ledger;
use crate::open::lists::Candidate;
use crate::propose::totals::reading::TableReading;
use crate::propose::totals::sheets;
use crate::request::Request;
use crate::request::choices::{DraftChoices, is_one_contest};
use crate::request::hints::Hints;
use crate::state::OpenTable;
use crate::state::rows::with_spellings;
use crate::words::wording::sanitized;

/// The number of figures above which a plain sum skips the checks of each place.
const MANY_FIGURES: usize = 100_000;

/// The result of checking tables of totals for loose ends.
pub(crate) struct TotalsCheck {
    /// If some names must be merged: the hints with which to read the tables again, and the lines that report the
    /// merges.
    pub again: Option<(Hints, Vec<Message>)>,
    /// The loose ends of the tables under their current reading.
    pub ledger: Ledger,
    /// The entries of the candidates table, if one was given.
    pub listed: Option<Vec<Candidate>>,
}

/// Checks the `results`, and the `unread` tables given with them, for loose ends. `together` says whether the results
/// are parts of the same contests.
pub(crate) fn check(
    results: &[TableReading],
    together: bool,
    unread: &[&OpenTable],
    request: &Request,
) -> Result<TotalsCheck, TallyError> {
    refuse_unusable(request.hints)?;
    let are_places = sheets::are_places(results, &request.choices);
    let papers = if is_plain_sum(results, request) {
        Vec::new()
    } else {
        Paper::all(results, together || are_places || is_one_contest(&request.choices), request)
    };
    let mut ledger = Ledger::default();
    let answers = names::for_and_against(&papers, request)?;
    let (spellings, listed) = match &request.hints.candidates {
        _ if !answers.is_empty() => (answers, None),
        Some(path) => {
            listed::spellings(path, &papers, request, &mut ledger).map(|(all, listed)| (all, Some(listed)))?
        }
        None => (names::spellings(&papers, request), None),
    };
    let lines = spellings.iter().map(|(written, name)| sanitized(&say!("“{written}” is counted as “{name}”.")));
    let again = (!spellings.is_empty()).then(|| (with_spellings(request.hints, &spellings), lines.collect()));
    files::check(results, unread, &mut ledger);
    for taken in results {
        columns::check(taken, &papers, request, &mut ledger);
        if request.choices.decides() && request.choices.has_one_vote() {
            sums::check_totals(taken, &mut ledger);
            if let Some(warning) = percentages::missing_votes(taken) {
                ledger.remark(warning);
            }
        }
        if request.choices.decides() {
            sums::check_places(taken, &mut ledger);
            sums::check_ways(taken, &mut ledger);
        }
    }
    sums::check_voters(&papers, request, &mut ledger);
    names::check(&papers, request, &mut ledger);
    if !are_places {
        files::check_single_contest(results, together, &request.choices, &mut ledger);
    }
    for paper in &papers {
        places::check(paper, request, &mut ledger);
        sums::check_candidates(paper, request, &mut ledger);
        sums::check_column_numbers(paper, &mut ledger);
        sums::check_blank(paper, &mut ledger);
        files::check_for_runoff(paper, &request.choices, &mut ledger);
    }
    Ok(TotalsCheck { again, ledger, listed })
}

/// Whether the slow checks of each place can be skipped: the tables are long, only sums are wanted, and no name is
/// suspect.
fn is_plain_sum(results: &[TableReading], request: &Request) -> bool {
    let names: BTreeSet<&str> = results
        .iter()
        .flat_map(TableReading::contests)
        .flat_map(|contest| &contest.options)
        .map(|(_, name, _)| name.as_str())
        .collect();
    !request.choices.decides()
        && request.hints.candidates.is_none()
        && results.iter().map(|taken| taken.reading.facts.list.len()).sum::<usize>() > MANY_FIGURES
        && names::are_plain(&names)
}

/// Fails if the election has a single result, for tables that could only be counted each by itself.
pub(crate) fn refuse_separate_counts(results: &[TableReading], choices: &DraftChoices) -> Result<(), DraftError> {
    if !is_one_contest(choices) {
        return Ok(());
    }
    let files: Vec<String> = results.iter().map(|taken| taken.open.called()).collect();
    let question = say!(
        "These tables cannot be added up as they are, and this election has one result. If they report the same places, leave one out. If not, give them the same columns."
    );
    Err(DraftError::ask(files.join(", "), question, []))
}

/// Fails if `--keep` was given: it applies only to ballots, and must not be ignored silently.
pub(crate) fn refuse_unusable(hints: &Hints) -> Result<(), DraftError> {
    let why = || {
        say!(
            "only ballots take this option, and these files are not read as ballots; leave it out, or if each row is a ballot, name the column of the choice, as in --column choice=4"
        )
    };
    hints.keep.map_or(Ok(()), |_| Err(refused("--keep", why())))
}
