//! Warns of days that cannot be right: a runoff after the law's term, and an act of the commission before the vote.

use std::collections::BTreeSet;

use jiff::civil::Date;
use saylau_definition::Settings;
use saylau_parliament::calendar::{Fact, Facts, Matter, answer};
use saylau_tally::correction::Correction;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::finding::Finding;
use saylau_tally::message::say;
use saylau_tally::outcome::QuestionKind;
use saylau_tally::text::Id;

use super::assumed::notice;

pub(crate) fn findings(settings: &Settings, corrections: &[Correction]) -> Vec<Finding> {
    let election = &settings.election;
    let runoffs =
        || election.contests.iter().zip(&settings.contests).filter_map(|(contest, own)| Some((contest, own.date?)));
    let voting =
        |id: Option<&Id>| runoffs().find(|(contest, _)| Some(&contest.id) == id).map_or(election.date, |(_, day)| day);
    // Who stands in a runoff is decided before it is held.
    let decided =
        settings.decisions.iter().map(|one| (one.date, (one.question == QuestionKind::Winner).then_some(&one.contest)));
    let accepted = settings.acceptances.iter().map(|(_, one)| (one.date, one.contest.as_ref()));
    let corrected = corrections.iter().map(|one| (one.date, Some(&one.contest)));
    let acts: BTreeSet<_> =
        decided.chain(accepted).chain(corrected).map(|(day, contest)| (day, voting(contest))).collect();
    let late = runoffs().filter_map(|(contest, day)| too_late(contest, election.date, day));
    late.chain(acts.into_iter().filter_map(|(day, voting)| too_early(day, voting))).collect()
}

fn too_late(runoff: &Contest, first: Date, day: Date) -> Option<Finding> {
    let matter = match runoff.kind {
        ContestKind::President => Matter::PresidentRepeatVoting,
        ContestKind::MajilisConstituency => Matter::MajilisRepeatVoting,
        ContestKind::Senate => Matter::SenateRepeatVoting,
        _ => return None,
    };
    let term = answer(matter, &Facts::of([(Fact::VotingDay, first)])).ok()?;
    let (last, article) = (term.allowed?.last_day()?, term.citation.article.to_string());
    let warning = say!("The runoff is dated {day}, and its term ended on {last} (Law on Elections, Art. {article}).");
    (day > last).then(|| notice(&warning).about(&runoff.id))
}

fn too_early(day: Date, voting: Date) -> Option<Finding> {
    let warning = say!("A decision or correction is dated {day}, before the vote of {voting}.");
    (day < voting).then(|| notice(&warning))
}
