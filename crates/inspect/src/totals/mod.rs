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

use std::collections::BTreeSet;

use saylau_sheets::alike::fold;
use saylau_tally::message::{Message, say};

use self::papers::Paper;
use crate::ballots::Hints;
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
}

/// Looks at the `results`, which may be counted `together`, and at the tables beside them that are `unread`.
pub(crate) fn look(
    results: &[Taken],
    together: bool,
    unread: &[&OpenTable],
    request: &Request,
) -> Result<Looked, TallyError> {
    refuse_unusable(request.hints)?;
    let papers = if is_plain_sum(results, request) {
        Vec::new()
    } else {
        Paper::all(results, together || is_one_contest(&request.choices), &request.choices)
    };
    let mut ledger = Ledger::default();
    let spellings = match &request.hints.candidates {
        Some(path) => listed::spellings(path, &papers, request, &mut ledger)?,
        None => names::spellings(&papers, request),
    };
    let lines =
        spellings.iter().map(|(written, name)| crate::shown::plain(&say!("“{written}” is counted as “{name}”.")));
    let again = (!spellings.is_empty()).then(|| (said::with_spellings(request.hints, &spellings), lines.collect()));
    files::look(results, unread, &mut ledger);
    for taken in results {
        columns::look(taken, &papers, request, &mut ledger);
    }
    names::look(&papers, request, &mut ledger);
    files::one_contest(results, together, &request.choices, &mut ledger);
    for paper in &papers {
        places::look(paper, request, &mut ledger);
    }
    Ok(Looked { again, ledger })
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
    let given = [
        ("--second-round", !hints.second_round.is_empty()),
        ("--second-date", hints.second_date.is_some()),
        ("--voters", hints.voters.is_some()),
        ("--amends-constitution", hints.amends_constitution.is_some()),
        ("--keep", hints.keep.is_some()),
    ];
    given.into_iter().find(|(_, is_given)| *is_given).map_or(Ok(()), |(option, _)| {
        Err(said::refused(
            option,
            say!("only ballots take this option, and these files are not read as ballots; leave it out, or if each row is a ballot, name the column of the choice, as in --column choice=4"),
        ))
    })
}
