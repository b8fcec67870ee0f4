//! The `[[decision]]` and `[[acceptance]]` tables.

use std::collections::BTreeSet;
use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::election::{Contest, Election};
use saylau_tally::finding::Acceptance;
use saylau_tally::outcome::{DecisionKind, QuestionKind, RecordedDecision};
use saylau_tally::text::Id;
use toml::Spanned;

use super::format::{AcceptanceFormat, DecisionFormat};
use super::{Constituencies, ContestSettings, ElectionFile};

/// Validates the decisions against the election.
pub(super) fn decisions(
    file: &ElectionFile,
    formats: &[DecisionFormat],
    election: &Election,
    contests: &[ContestSettings],
) -> Result<Vec<RecordedDecision>, Error> {
    let mut decisions: Vec<RecordedDecision> = Vec::new();
    for format in formats {
        let position = file.contest(&format.contest, election)?;
        let decision = read(file, format, election, contests, position)?;
        let among = |decision: &RecordedDecision| decision.among.iter().cloned().collect::<BTreeSet<_>>();
        let is_duplicate = decisions.iter().any(|other| {
            (&other.contest, &other.constituency, other.question)
                == (&decision.contest, &decision.constituency, decision.question)
                && among(other) == among(&decision)
        });
        if is_duplicate {
            return Err(file.invalid(&format.question, msg!("decision-duplicate")));
        }
        decisions.push(decision);
    }
    Ok(decisions)
}

fn read(
    file: &ElectionFile,
    format: &DecisionFormat,
    election: &Election,
    contests: &[ContestSettings],
    position: usize,
) -> Result<RecordedDecision, Error> {
    let (contest, settings) = (&election.contests[position], &contests[position]);
    let question = *format.question.get_ref();
    if question == QuestionKind::MissingFigure {
        return Err(file.invalid(&format.question, msg!("decision-for-missing-figure")));
    }
    if question == QuestionKind::Reading && format.by == DecisionKind::Lot {
        return Err(file.invalid(&format.question, msg!("lot-for-legal-question")).help(msg!("hint-record-ruling")));
    }
    let constituency = constituency(file, format, contest, settings)?;
    let among = names(file, &format.among)?;
    let chosen = names(file, &format.chosen)?;
    if among.is_empty() || chosen.is_empty() {
        return Err(file.invalid(&format.question, msg!("decision-incomplete")));
    }
    if let Some(unknown_option) = format.chosen.iter().find(|one| among.iter().all(|id| id.as_str() != one.get_ref())) {
        return Err(file.invalid(unknown_option, msg!("decision-chose-outsider", name = unknown_option.get_ref())));
    }
    // Options from the input files are not known yet. A decision that answers no question is rejected after the count.
    if question != QuestionKind::Reading && !settings.options_as_found {
        let options = eligible_options(election, contests, contest, &constituency);
        if let Some(unknown_option) =
            format.among.iter().find(|one| options.iter().all(|id| id.as_str() != one.get_ref()))
        {
            return Err(file.unknown(&msg!("noun-option"), unknown_option, options));
        }
    }
    Ok(RecordedDecision {
        contest: contest.id.clone(),
        constituency,
        question,
        among,
        chosen,
        by: format.by,
        author: format.author.as_ref().map(|author| file.statement(&msg!("noun-author"), author)).transpose()?,
        date: format.date.as_ref().map(|date| file.date(date)).transpose()?,
    })
}

/// Returns the options that a decision may name. For a second round these include the first round's, who may replace a
/// candidate.
fn eligible_options<'a>(
    election: &'a Election,
    contests: &'a [ContestSettings],
    asked: &'a Contest,
    constituency: &Id,
) -> Vec<&'a Id> {
    let followed = asked.first_round();
    let mut options = Vec::new();
    for (contest, settings) in election.contests.iter().zip(contests) {
        if contest.id == asked.id || followed == Some(&contest.id) {
            let listed = contest.constituency(constituency).map_or(&settings.shared, |one| &one.options);
            options.extend(listed.iter().map(|option| &option.id));
        }
    }
    options
}

fn constituency(
    file: &ElectionFile,
    format: &DecisionFormat,
    contest: &Contest,
    settings: &ContestSettings,
) -> Result<Id, Error> {
    match (&format.constituency, settings.constituencies) {
        (None, Constituencies::Nation) => Ok(Id::nation()),
        (None, _) => Err(file.invalid(&format.contest, msg!("decision-constituency-missing"))),
        (Some(name), Constituencies::AsFound) => file.id(name),
        (Some(name), _) => {
            let ids = || contest.constituencies.iter().map(|constituency| &constituency.id);
            let found = ids().find(|id| id.as_str() == name.get_ref());
            found.cloned().ok_or_else(|| file.unknown(&msg!("noun-constituency"), name, ids()))
        }
    }
}

fn names(file: &ElectionFile, names: &[Spanned<String>]) -> Result<Vec<Id>, Error> {
    let mut ids = Vec::new();
    for name in names {
        let id = file.id(name)?;
        if ids.contains(&id) {
            return Err(file.invalid(name, msg!("named-twice", id)));
        }
        ids.push(id);
    }
    Ok(ids)
}

/// Validates the acceptances, and returns each with its span.
pub(super) fn acceptances(
    file: &ElectionFile,
    formats: &[AcceptanceFormat],
    election: &Election,
) -> Result<Vec<(Range<usize>, Acceptance)>, Error> {
    let mut acceptances: Vec<(Range<usize>, Acceptance)> = Vec::new();
    for format in formats {
        let contest = format.contest.as_ref().map(|name| file.contest(name, election)).transpose()?;
        let acceptance = Acceptance {
            code: format.code.get_ref().clone(),
            contest: contest.map(|index| election.contests[index].id.clone()),
            station: format.station.as_ref().map(|station| file.id(station)).transpose()?,
            author: format.author.as_ref().map(|author| file.statement(&msg!("noun-author"), author)).transpose()?,
            date: format.date.as_ref().map(|date| file.date(date)).transpose()?,
            reason: file.statement(&msg!("noun-reason"), &format.reason)?,
        };
        let key = |one: &Acceptance| (one.code.clone(), one.contest.clone(), one.station.clone());
        if acceptances.iter().any(|(_, other)| key(other) == key(&acceptance)) {
            let message = msg!("accepted-twice", code = acceptance.code);
            return Err(file.invalid(&format.code, message).help(msg!("hint-keep-one-acceptance")));
        }
        acceptances.push((format.code.span(), acceptance));
    }
    Ok(acceptances)
}
