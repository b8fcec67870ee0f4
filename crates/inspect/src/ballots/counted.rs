//! Counts ballots by their draft, and asks about what only that count can show: a voter who votes again.

use jiff::civil::date;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::Grouped;
use saylau_sheets::error::Error;
use saylau_tally::finding::Code;
use saylau_tally::message::say;

use super::{Asking, Hints, Read, Stop, lines};
use crate::attempt::is_countable;
use crate::draft::{self, Draft, DraftChoices, DraftKind};
use crate::ledger::Ledger;
use crate::plan::Request;
use crate::typed_lists;

/// The draft of what was `found`, and the count by it.
pub(super) fn of(
    found: &draft::Ballots,
    ledger: &Ledger,
    grouped: Option<&Grouped>,
    request: &Request,
) -> Result<(Draft, Result<Loaded, Error>), Stop> {
    let Request { choices, hints, options, .. } = request;
    let mut draft = draft::of_ballots(found, choices, hints)?;
    draft.toml.extend([&ledger.toml(), request.commission]);
    let toml = if is_countable(&draft) {
        draft.toml.clone()
    } else {
        // A count needs neither a day nor a rule.
        let stand_in = if choices.kind == DraftKind::KurultaiList { date(2026, 7, 1) } else { date(2000, 1, 1) };
        let to_count = DraftChoices { date: choices.date.or(Some(stand_in)), rule: None, ..choices.clone() };
        draft::of_ballots(found, &to_count, &Hints { second_date: None, ..(*hints).clone() })?.toml + &ledger.toml()
    };
    let count = match grouped {
        Some(grouped) => Ok(grouped.load(&toml, &draft.inputs(&request.store), options)?),
        None => request.digests.load(&toml, &draft.inputs(&request.store), options),
    };
    Ok((draft, count))
}

pub(super) fn has_repeats(count: &Result<Loaded, Error>) -> bool {
    count.iter().flat_map(|loaded| &loaded.findings).any(|finding| finding.code == Code::BallotRepeated)
}

/// Gives the weights of all files the same unit. Ballots with weights and ballots without cannot be added up.
pub(super) fn weigh_alike(all: &mut [Read], asking: &Asking) -> Result<(), Stop> {
    let Some(decimals) = all.iter().filter_map(|read| Some(read.files.voters.weight?.decimals)).max() else {
        return Ok(());
    };
    for files in all.iter_mut().map(|read| &mut read.files) {
        let Some(weight) = &mut files.voters.weight else {
            let why = say!(
                "other files weigh their ballots, and this one does not; give all the same columns, or count each by itself"
            );
            return Err(Asking { file: files.called.clone(), ..asking.clone() }.refuse(why));
        };
        weight.decimals = decimals;
        files.form.iter_mut().for_each(|guess| guess.form.weight = Some(*weight));
    }
    Ok(())
}

/// The first question that a count raises.
pub(super) fn doubts(loaded: &Loaded, draft: &Draft, all: &[Read], asking: &Asking) -> Result<(), Stop> {
    answered_again(loaded, draft, all, asking)?;
    let is_typed = all.iter().any(|read| read.files.form.is_some()) && asking.choices.votes_each.is_none();
    if let Some(question) = typed_lists::votes_each(&asking.file, loaded, asking.choices).filter(|_| is_typed) {
        return Err(question.into());
    }
    Ok(())
}

/// Asks which ballot counts of those who cast several.
fn answered_again(loaded: &Loaded, draft: &Draft, all: &[Read], asking: &Asking) -> Result<(), Stop> {
    let again = loaded.findings.iter().filter(|finding| finding.code == Code::VoterRepeated);
    let again: Vec<_> = again.filter_map(|finding| finding.place.as_ref()).collect();
    let Some(first) = again.first() else { return Ok(()) };
    let path = draft.files.iter().find(|(_, name)| *name == first.file).map(|(path, _)| path.display().to_string());
    let file = format!("{}:{}", path.unwrap_or_else(|| first.file.clone()), first.line);
    let question = say!(
        "This voter has answered before, and {} {0|row repeats|rows repeat} a voter. Which answer counts?",
        again.len()
    );
    let ways = [
        say!("--keep first    the first of each voter"),
        say!("--keep last     the last of each voter"),
        say!("--keep every    all of them"),
    ];
    let may_join = all.iter().any(|read| read.files.form.as_ref().is_some_and(|guess| guess.may_join));
    let joined = may_join.then(|| say!("--votes-each N  the rows of a voter are one ballot with up to N votes"));
    Err(Asking { file, ..asking.clone() }.ask(question, lines(ways.into_iter().chain(joined))))
}
