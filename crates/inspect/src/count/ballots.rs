//! Counts ballots by their draft.

use jiff::civil::date;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::Grouped;
use saylau_sheets::error::Error;
use saylau_tally::finding::Code;

use super::is_countable;
use crate::ask::ledger::Ledger;
use crate::compile::Draft;
use crate::compile::write::ballots::{Ballots, from_ballots};
use crate::propose::Stop;
use crate::request::Request;
use crate::request::choices::{DraftChoices, DraftKind};
use crate::request::hints::Hints;

/// Drafts `election.toml` for the ballots that were `found`, and counts them by it.
pub(crate) fn draft_and_count(
    found: &Ballots,
    ledger: &Ledger,
    grouped: Option<&Grouped>,
    request: &Request,
) -> Result<(Draft, Result<Loaded, Error>), Stop> {
    let Request { choices, hints, options, .. } = request;
    let mut draft = from_ballots(found, choices, hints)?;
    let is_closed = found.contests.iter().all(|contest| contest.is_closed);
    let reading = ledger.reading_toml(is_closed.then_some(hints.candidates.is_some() || choices.answers()));
    draft.toml.extend([&reading, &ledger.toml(), request.commission]);
    let toml = if is_countable(&draft) {
        draft.toml.clone()
    } else {
        // Adding up needs neither a date nor a rule, so use placeholders.
        let stand_in = if choices.kind == DraftKind::KurultaiList { date(2026, 7, 1) } else { date(2000, 1, 1) };
        let to_count = DraftChoices { date: choices.date.or(Some(stand_in)), rule: None, ..choices.clone() };
        from_ballots(found, &to_count, &Hints { second_date: None, ..(*hints).clone() })?.toml + &ledger.toml()
    };
    let count = match grouped {
        Some(grouped) => Ok(grouped.load(&toml, &draft.inputs(&request.store), options)?),
        None => request.digests.load(&toml, &draft.inputs(&request.store), options),
    };
    Ok((draft, count))
}

/// Whether the count found a duplicate ballot number.
pub(crate) fn has_repeats(count: &Result<Loaded, Error>) -> bool {
    count.iter().flat_map(|loaded| &loaded.findings).any(|finding| finding.code == Code::BallotRepeated)
}
