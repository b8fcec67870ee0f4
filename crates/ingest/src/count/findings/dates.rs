//! Warns about implausible dates: a runoff after the legal deadline, or a commission decision before the vote.

use std::collections::BTreeSet;

use jiff::ToSpan;
use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_manifest::Settings;
use saylau_parliament::calendar::{Fact, Facts, Matter, answer};
use saylau_tally::correction::Correction;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::Finding;
use saylau_tally::outcome::QuestionKind;
use saylau_tally::text::Id;

use super::assumptions::notice;

pub(crate) fn findings(settings: &Settings, corrections: &[Correction]) -> Vec<Finding> {
    let election = &settings.election;
    let runoffs = || {
        election
            .contests
            .iter()
            .zip(&settings.contests)
            .filter_map(|(contest, contest_settings)| Some((contest, contest_settings.date?)))
    };
    let voting_day =
        |id: Option<&Id>| runoffs().find(|(contest, _)| Some(&contest.id) == id).map_or(election.date, |(_, day)| day);
    // Runoff participants are decided before the runoff, so only decisions on the winner are compared with its date.
    let decided = settings
        .decisions
        .iter()
        .map(|entry| (entry.date, (entry.question == QuestionKind::Winner).then_some(&entry.contest)));
    let accepted = settings.acceptances.iter().map(|(_, entry)| (entry.date, entry.contest.as_ref()));
    let corrected = corrections.iter().map(|entry| (Some(entry.date), Some(&entry.contest)));
    let dates: BTreeSet<_> = decided
        .chain(accepted)
        .chain(corrected)
        .filter_map(|(day, contest)| Some((day?, voting_day(contest))))
        .collect();
    let late = runoffs().filter_map(|(contest, day)| check_runoff_deadline(contest, election.date, day));
    let early = dates.into_iter().filter(|(day, voting)| day < voting);
    late.chain(early.map(|(day, voting)| notice(&msg!("decision-before-vote", day, voting)))).collect()
}

fn check_runoff_deadline(runoff: &Contest, first: Date, day: Date) -> Option<Finding> {
    let term = |matter| {
        let term = answer(matter, &Facts::from_days([(Fact::VotingDay, first)])).ok()?;
        Some((term.allowed?.last_day()?, term.citation.article.to_string()))
    };
    let (last, article) = match runoff.kind {
        ContestKind::President => term(Matter::PresidentRepeatVoting)?,
        ContestKind::MajilisConstituency => term(Matter::MajilisRepeatVoting)?,
        ContestKind::Senate => term(Matter::SenateRepeatVoting)?,
        ContestKind::Akim => (first.checked_add(1.month()).ok()?, "113-9".to_owned()),
        _ => return None,
    };
    let warning = msg!("runoff-late", day, last, article);
    (day > last).then(|| notice(&warning).about(&runoff.id))
}
