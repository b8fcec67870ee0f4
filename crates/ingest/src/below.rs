//! Imports the signed results of lower-level commissions, whose station rows are counted like protocols.

use std::path::Path;

use saylau_record::below::{Below, Given};
use saylau_record::results_csv::heading;
use saylau_record::signatures::{FOLDER, SignatureFiles};
use saylau_sheets::column_name::ColumnName;
use saylau_sheets::error::Error;
use saylau_sheets::folder::Folder;
use saylau_sheets::opening::Wanted;
use saylau_sheets::row_rules::{Cells, RowRules};
use saylau_tally::election::{Constituency, Election};
use saylau_tally::finding::{Finding, Source};
use saylau_tally::message::ToMessage;
use toml::Spanned;

use crate::load::source;
use saylau_definition::{
    BelowSettings, Constituencies, ContestOf, ElectionFile, Layout, Purpose, Settings, SourceSettings, WideLayout,
};

/// Verifies each lower-level result, adds the valid ones to `settings` as sources and returns findings for the rest.
pub(crate) fn import_results(
    folder: &Folder,
    file: &ElectionFile,
    settings: &mut Settings,
    sources: &mut Vec<Source>,
) -> Result<Vec<Finding>, Error> {
    let (mut counted, mut places, mut findings) = (Vec::new(), Vec::new(), Vec::new());
    for BelowSettings { result, commission } in &settings.below {
        let path = result.get_ref().trim_end_matches('/');
        let read =
            |name: &str| folder.read(&format!("{path}/{name}")).map_err(|error| error.spot_in(file, result.span()));
        let (record, results_csv) = (read("record.json")?, read("results.csv")?);
        let lies = folder.input(&record.path)?;
        let signatures = if lies.is_on_disk() {
            SignatureFiles::read(lies.parent().unwrap_or(Path::new("")))
                .map_err(|error| file.complain(result.span(), error.to_message()))?
        } else {
            let names = folder.matching(&format!("{path}/{FOLDER}/*")).unwrap_or_default();
            let files = names.iter().map(|name| folder.read(name)).collect::<Result<Vec<_>, _>>()?;
            let contents = files.iter().filter_map(|file| Some((file.path.rsplit_once('/')?.1, &file.content[..])));
            SignatureFiles::of_files(contents)
        };
        let given = Given {
            path,
            record: &record.content,
            results_csv: &results_csv.sha256,
            signatures: &signatures,
            commission,
        };
        match Below::of(&given, |below| expected_definition(settings, below)) {
            Ok(below) => {
                counted.push(below);
                places.push(result.span());
            }
            Err(finding) => findings.push(finding.at(file.place(result.span()))),
        }
        if sources.iter().all(|other| other.path != record.path) {
            sources.push(source(&record, 0, 0));
        }
    }
    for (at, place) in places.into_iter().enumerate() {
        if let Some(finding) = Below::beside(&counted, at) {
            findings.push(finding.at(file.place(place)));
        } else {
            let rows = results_csv_source(settings, &Spanned::new(place, format!("{}/results.csv", counted[at].path)));
            settings.sources.push(rows);
        }
    }
    Ok(findings)
}

/// The election definition that a lower-level result must match: this level's own, except that as-found constituencies
/// are taken from `below`.
fn expected_definition(settings: &Settings, below: &Election) -> Election {
    let mut contests = settings.election.contests.clone();
    for (contest, more) in contests.iter_mut().zip(&settings.contests) {
        if more.constituencies == Constituencies::AsFound {
            let found = below.contest(&contest.id).into_iter().flat_map(|contest| &contest.constituencies);
            let found = found.map(|one| Constituency { options: more.shared.clone(), ..one.clone() });
            contest.constituencies = found.collect();
        }
    }
    let Election { id, date, .. } = &settings.election;
    Election { id: id.clone(), date: *date, contests, ..below.clone() }
}

/// Builds source settings that read the station rows of a `results.csv` as protocols.
fn results_csv_source(settings: &Settings, file: &Spanned<String>) -> SourceSettings {
    let at = |text: &str| Spanned::new(file.span(), text.to_owned());
    let column = |name: &str| Spanned::new(file.span(), ColumnName::Header(name.to_owned()));
    let contests = settings.election.contests.iter().zip(&settings.contests);
    let options = contests
        .flat_map(|(contest, more)| contest.constituencies.iter().flat_map(|one| &one.options).chain(&more.shared));
    SourceSettings {
        files: vec![file.clone()],
        opening: Wanted::default(),
        header_rows: 1,
        rules: RowRules { cells: Cells::Apostrophe, of_stations: true, ..RowRules::default() },
        purpose: Purpose::Count,
        contest: ContestOf::Columns(vec![column("contest")]),
        leaves_out_others: false,
        station: vec![column("station")],
        station_else: Vec::new(),
        region: Some(column("region")),
        constituency: Some(column("constituency")),
        only: vec![(at("level"), vec![at("station")])],
        not_votes: Vec::new(),
        versions: None,
        layout: Layout::Wide(WideLayout {
            accounts: None,
            options: Some(options.map(|option| (at(option.id.as_str()), column(&heading(&option.id)))).collect()),
            empty_is_zero: false,
        }),
        columns_at: file.span(),
        is_result: true,
        ballots: saylau_definition::BallotRules::default(),
    }
}
