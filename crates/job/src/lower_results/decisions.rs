//! Copies the corrections, annulments and accepted findings of a lower commission into the combined result.

use saylau_ingest::lower_commissions::Paper;
use saylau_manifest::{LowerCommission, PartSettings};
use saylau_record::parts::{acceptances_of, corrections_of};
use saylau_record::places::are_stations;
use saylau_record::record::Record;
use saylau_tally::annulment::{Annulment, Area};
use saylau_tally::correction::Corrected;
use saylau_tally::election::Election;
use saylau_tally::outcome::Value;
use saylau_tally::parts::Parts;
use saylau_tally::text::Id;

/// Returns the corrections and acceptances in the `record` of `part`, with identifiers translated to those of the
/// combined `election`.
pub(super) fn collect(part: &str, record: &Record, papers: &[Paper], election: &Election) -> Parts {
    let target_contest = |paper: &Paper| &election.contests[paper.contest];
    let corrections = corrections_of(part, record).into_iter().filter_map(|mut entry| {
        let correction = &mut entry.correction;
        let paper = papers.iter().find(|paper| {
            (&paper.source_ids.0, &paper.source_ids.1) == (&correction.contest, &correction.constituency)
        })?;
        correction.contest = target_contest(paper).id.clone();
        correction.constituency = target_contest(paper).constituencies[paper.constituency].id.clone();
        if let Corrected::Option(id) = &mut correction.figure {
            translate_option_id(id, [paper]);
        }
        correction.region = None;
        Some(entry)
    });
    let acceptances = acceptances_of(part, record).into_iter().map(|mut entry| {
        let contest = entry.finding.contest.take();
        let matching: Vec<&Paper> =
            papers.iter().filter(|paper| Some(&paper.source_ids.0) == contest.as_ref()).collect();
        entry.finding.contest = matching.first().map(|paper| target_contest(paper).id.clone());
        for value in entry.finding.values.values_mut() {
            match value {
                Value::Option(id) => translate_option_id(id, matching.iter().copied()),
                Value::Options(ids) => ids.iter_mut().for_each(|id| translate_option_id(id, matching.iter().copied())),
                _ => {}
            }
        }
        entry
    });
    let non_station_contests = record.election.contests.iter().filter(|contest| !are_stations(record, contest));
    let not_stations = non_station_contests.filter_map(|contest| {
        let paper = papers.iter().find(|paper| paper.source_ids.0 == contest.id)?;
        Some(target_contest(paper).id.clone())
    });
    Parts {
        corrections: corrections.collect(),
        acceptances: acceptances.collect(),
        not_stations: not_stations.collect(),
        ..Parts::default()
    }
}

/// Returns a copy of `annulment` that is attributed to `part`.
pub(super) fn attributed_to(part: &str, annulment: &Annulment) -> Annulment {
    let lower = annulment.part.as_ref().map_or_default(|lower| format!(" / {lower}"));
    Annulment { part: Some(format!("{part}{lower}")), ..annulment.clone() }
}

/// Returns the annulments in the `record` of `commission`, each with the index of its contest in the combined
/// `election`.
pub(super) fn annulments(
    commission: &LowerCommission,
    settings: &PartSettings,
    record: &Record,
    papers: &[Paper],
    election: &Election,
) -> Vec<(usize, Annulment)> {
    let respell = |id: &Id| Id::new(settings.local_name(id.as_str())).unwrap_or_else(|_| id.clone());
    let station_id = |id: &Id| {
        let prefixed = commission.own_numbers.then(|| Id::new(format!("{}/{id}", commission.part)).ok());
        prefixed.flatten().unwrap_or_else(|| id.clone())
    };
    let mut all = Vec::new();
    for contest in &record.election.contests {
        let papers = || papers.iter().filter(|paper| paper.source_ids.0 == contest.id);
        let Some(target) = papers().next().map(|paper| paper.contest) else { continue };
        for mut annulment in
            contest.annulments.iter().map(|annulment| attributed_to(commission.part.as_str(), annulment))
        {
            annulment.place =
                if annulment.area == Area::Station { station_id(&annulment.place) } else { respell(&annulment.place) };
            for station in &mut annulment.stations {
                let paper = papers().find(|paper| paper.source_ids.1 == station.constituency);
                (station.station, station.constituency) =
                    (station_id(&station.station), respell(&station.constituency));
                station.region = station.region.as_ref().map(respell);
                for votes in station.figures.iter_mut().map(|figures| &mut figures.votes) {
                    let translated = std::mem::take(votes).into_iter().map(|(mut option, number)| {
                        translate_option_id(&mut option, paper);
                        (option, number)
                    });
                    *votes = translated.collect();
                }
                for correction in &mut station.corrections {
                    correction.contest = election.contests[target].id.clone();
                    if let Corrected::Option(option) = &mut correction.figure {
                        translate_option_id(option, paper);
                    }
                }
            }
            all.push((target, annulment));
        }
    }
    all
}

/// Replaces a lower commission's option identifier with the corresponding identifier in the combined election.
fn translate_option_id<'p>(id: &mut Id, papers: impl IntoIterator<Item = &'p Paper>) {
    if let Some(target) = papers.into_iter().find_map(|paper| paper.options.get(id)) {
        *id = target.clone();
    }
}
