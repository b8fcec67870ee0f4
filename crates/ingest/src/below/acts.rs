//! Carries the corrections and acceptances of a part into the result of the whole.

use saylau_record::part_acts::{PartAcceptance, PartCorrection};
use saylau_record::places::are_stations;
use saylau_record::record::Record;
use saylau_tally::correction::Corrected;
use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::Id;

use super::papers::Paper;

/// Returns the notes on the `record` of `part`, with the identifiers that the whole `election` has.
pub(super) fn notes(part: &str, record: &Record, papers: &[Paper], election: &Election) -> Vec<Finding> {
    let contest_here = |paper: &Paper| &election.contests[paper.contest];
    let corrections = PartCorrection::of_part(part, record).into_iter().filter_map(|mut one| {
        let made = &mut one.correction;
        let paper =
            papers.iter().find(|paper| (&paper.theirs.0, &paper.theirs.1) == (&made.contest, &made.constituency))?;
        made.contest = contest_here(paper).id.clone();
        made.constituency = contest_here(paper).constituencies[paper.constituency].id.clone();
        if let Corrected::Option(id) = &mut made.figure {
            rename(id, [paper]);
        }
        Some(one.note())
    });
    let acceptances = PartAcceptance::of_part(part, record).into_iter().map(|mut one| {
        let contest = one.finding.contest.take();
        let own: Vec<&Paper> = papers.iter().filter(|paper| Some(&paper.theirs.0) == contest.as_ref()).collect();
        one.finding.contest = own.first().map(|paper| contest_here(paper).id.clone());
        for value in one.finding.values.values_mut() {
            match value {
                Value::Option(id) => rename(id, own.iter().copied()),
                Value::Options(ids) => ids.iter_mut().for_each(|id| rename(id, own.iter().copied())),
                _ => {}
            }
        }
        one.note()
    });
    let of_other_places = record.election.contests.iter().filter(|contest| !are_stations(record, contest));
    let not_stations = of_other_places.filter_map(|contest| {
        let paper = papers.iter().find(|paper| paper.theirs.0 == contest.id)?;
        let note = LaterCode::PartNotStations.finding(Severity::Note).about(&contest_here(paper).id);
        Some(note.with("part", Value::Text(part.to_owned())))
    });
    corrections.chain(acceptances).chain(not_stations).collect()
}

/// Replaces the identifier of a part's option with that in the whole.
fn rename<'p>(id: &mut Id, papers: impl IntoIterator<Item = &'p Paper>) {
    if let Some(here) = papers.into_iter().find_map(|paper| paper.options.get(id)) {
        *id = here.clone();
    }
}
