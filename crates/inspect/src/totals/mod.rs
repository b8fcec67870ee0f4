//! What holds for tables of totals whatever their reading: known headers bind, options apply, and whatever is not used is named.
//!
//! `headed` and `said` act on a table before it is read. The others look at the `papers` that its reading gives, and fill the ledger.

mod columns;
mod files;
pub(crate) mod headed;
pub(crate) mod joined;
mod listed;
mod names;
mod papers;
mod places;
pub(crate) mod said;
pub(crate) mod sheets;

use std::collections::BTreeSet;

use saylau_sheets::alike::fold;
use saylau_tally::message::{Message, say};

pub(crate) use self::names::may_be_one;
use self::papers::Paper;
pub(crate) use self::said::{invalid_option, same_option, values};
use crate::ballots::Hints;
use crate::ballots::lists::Candidate;
use crate::ledger::Ledger;
use crate::open::OpenTable;
use crate::plan::Request;
use crate::taken::Taken;
use crate::{DraftChoices, DraftError, DraftKind, TallyError};

/// Tables with more figures than this are long.
const MANY_FIGURES: usize = 100_000;

/// What a look at the readings comes to.
pub(crate) struct Looked {
    /// Where some names are others: the hints with which the tables are read again, and the lines that say so.
    pub again: Option<(Hints, Vec<Message>)>,
    /// The loose ends of the tables as they are read now.
    pub ledger: Ledger,
    /// The table of candidates.
    pub listed: Option<Vec<Candidate>>,
}

/// Looks at the `results`, which may be counted `together`, and at the tables beside them that are `unread`.
pub(crate) fn look(
    results: &[Taken],
    together: bool,
    unread: &[&OpenTable],
    request: &Request,
) -> Result<Looked, TallyError> {
    refuse_unusable(request.hints)?;
    let are_places = sheets::are_places(results, &request.choices);
    let papers = if is_plain_sum(results, request) {
        Vec::new()
    } else {
        Paper::all(results, together || are_places || is_one_contest(&request.choices), &request.choices)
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
    let lines =
        spellings.iter().map(|(written, name)| crate::shown::plain(&say!("“{written}” is counted as “{name}”.")));
    let again = (!spellings.is_empty()).then(|| (said::with_spellings(request.hints, &spellings), lines.collect()));
    files::look(results, unread, &mut ledger);
    for taken in results {
        columns::look(taken, &papers, request, &mut ledger);
    }
    names::look(&papers, request, &mut ledger);
    if !are_places {
        files::one_contest(results, together, &request.choices, &mut ledger);
    }
    for paper in &papers {
        places::look(paper, request, &mut ledger);
        files::runoff_among_them(paper, &request.choices, &mut ledger);
    }
    Ok(Looked { again, ledger, listed })
}

/// Whether long tables are only added up, and have no two names that are one: then nobody waits for a look at each of their places.
fn is_plain_sum(results: &[Taken], request: &Request) -> bool {
    let names: BTreeSet<&str> = results
        .iter()
        .flat_map(Taken::contests)
        .flat_map(|contest| &contest.options)
        .map(|(_, name, _)| name.as_str())
        .collect();
    !request.choices.decides()
        && request.hints.candidates.is_none()
        && results.iter().map(|taken| taken.reading.facts.list.len()).sum::<usize>() > MANY_FIGURES
        && names.iter().map(|name| fold(name)).collect::<BTreeSet<_>>().len() == names.len()
}

/// Whether the law has the whole country decide one thing.
fn is_one_contest(choices: &DraftChoices) -> bool {
    matches!(choices.kind, DraftKind::President | DraftKind::MajilisList | DraftKind::KurultaiList)
}

/// An option that only ballots have a use for is never dropped.
pub(crate) fn refuse_unusable(hints: &Hints) -> Result<(), DraftError> {
    let why = || {
        say!(
            "only ballots take this option, and these files are not read as ballots; leave it out, or if each row is a ballot, name the column of the choice, as in --column choice=4"
        )
    };
    hints.keep.map_or(Ok(()), |_| Err(crate::amend::refused("--keep", why())))
}
