//! What `election.toml` says of a contest that the figures do not show, and that a reader of the result has to know.

use saylau_definition::Assumption;
use saylau_tally::election::{Contest, ContestKind, Election, Round};
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::law::Edition;
use saylau_tally::outcome::Value;

use crate::doubts::completeness::regions_on;
use crate::scope::Scope;

/// A note for each assumption, and for the day of a second round.
pub(crate) fn look(scope: &Scope, election: &Election) -> Vec<Finding> {
    let mut findings = Vec::new();
    for (contest, settings) in election.contests.iter().zip(&scope.settings.contests) {
        let note = |code| Finding::new(code, Severity::Note);
        let day = settings.date.map(|date| note(Code::SecondRoundDay).with("date", Value::Date(date)));
        let assumed = settings.assumed.iter().filter_map(|assumption| match assumption {
            Assumption::BallotPaper => Some(note(Code::BallotPaperAssumed)),
            Assumption::NoRepeats => Some(note(Code::BallotsNotNumbered)),
            Assumption::Constituencies => not_all(contest, election),
        });
        findings.extend(day.into_iter().chain(assumed).map(|finding| finding.about(&contest.id)));
    }
    findings
}

/// The files have another number of constituencies than the law.
fn not_all(contest: &Contest, election: &Election) -> Option<Finding> {
    let all = match (&contest.kind, &contest.round) {
        (ContestKind::MajilisConstituency, Round::First) => Edition::on(election.date)?.constituency_seats().value,
        (ContestKind::Senate, Round::First) => regions_on(election.date)? as u64,
        _ => return None,
    };
    let found = contest.constituencies.len() as u64;
    let severity = if found > all { Severity::Warning } else { Severity::Note };
    (found != all).then(|| Finding::new(Code::ConstituenciesNotAll, severity).with("found", found).with("all", all))
}
