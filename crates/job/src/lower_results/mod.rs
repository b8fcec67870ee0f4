//! Verifies the signed results of lower commissions, so that their station rows can be counted like protocols.

pub(crate) mod decisions;
mod files;
mod papers;
mod parts;
pub(crate) mod search;

use std::ops::Range;

use saylau_ingest::Options;
use saylau_ingest::lower_commissions::Signed;
use saylau_manifest::{Constituencies, ElectionFile, LowerResultSettings, Settings, SourceSettings};
use saylau_record::lower_commissions::LowerResult;
use saylau_record::tables::results_csv::heading;
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_tally::election::{BallotOption, Constituency, Election};
use saylau_tally::finding::{Finding, Source};
use saylau_tally::text::Language;
use toml::Spanned;

use crate::contests::all_options;

pub(crate) use self::files::{PartResult, ResultFiles};
pub(crate) use self::papers::{is_same_vote, is_unnamed};

/// Returns the default options for loading an election that may have keys and signed results.
pub fn load_options<'a>() -> Options<'a> {
    Options { open_signed, ..Options::default() }
}

fn open_signed<'f>(folder: &Folder, file: &'f ElectionFile, settings: &mut Settings) -> Result<Signed<'f>, Error> {
    crate::keys::validate(file, &file.extra().keys)?;
    let mut signed = Signed::default();
    signed.findings = import_results(folder, file, settings, &mut signed.sources)?;
    parts::import(folder, file, settings, &mut signed)?;
    Ok(signed)
}

/// Verifies each result whose commission is identified by a digest. Adds the valid results to `settings` as sources and
/// returns findings for the others.
fn import_results(
    folder: &Folder,
    file: &ElectionFile,
    settings: &mut Settings,
    sources: &mut Vec<Source>,
) -> Result<Vec<Finding>, Error> {
    let (mut counted, mut spans, mut findings) = (Vec::new(), Vec::new(), Vec::new());
    for LowerResultSettings { result, commission } in &settings.below {
        let files = ResultFiles::open_named(folder, file, result, sources)?;
        let mut annulments = Vec::new();
        let expected = |lower: &Election| {
            let part = lower.part.as_ref().map_or(result.get_ref().as_str(), |part| part.get(Language::English));
            for (index, contest) in lower.contests.iter().enumerate() {
                annulments.extend(
                    contest.annulments.iter().map(|annulment| (index, decisions::attributed_to(part, annulment))),
                );
            }
            expected_definition(settings, lower)
        };
        match LowerResult::new(&files.to_given(commission), expected) {
            Ok(lower) => {
                counted.push(lower);
                spans.push((result.span(), annulments));
            }
            Err(finding) => findings.push(finding.at(file.place(result.span()))),
        }
    }
    for (index, (span, annulments)) in spans.into_iter().enumerate() {
        if let Some(finding) = LowerResult::beside(&counted, index) {
            findings.push(finding.at(file.place(span)));
        } else {
            let contests = settings.election.contests.iter().zip(&settings.contests);
            let options =
                contests.flat_map(|(contest, contest_settings)| all_options(contest).chain(&contest_settings.shared));
            let rows = results_csv_source(&counted[index], span, options);
            settings.sources.push(rows);
            for (contest, annulment) in annulments {
                settings.election.contests[contest].annulments.push(annulment);
            }
        }
    }
    Ok(findings)
}

/// Returns the election definition that a lower-level result must match. This is the current definition, except that
/// unlisted constituencies are taken from `lower`.
fn expected_definition(settings: &Settings, lower: &Election) -> Election {
    let mut contests = settings.election.contests.clone();
    for (contest, contest_settings) in contests.iter_mut().zip(&settings.contests) {
        if let Some(theirs) = lower.contest(&contest.id) {
            // These decide the outcome of the whole, and do not change the figures of a part.
            (contest.quorum, contest.lists) = (theirs.quorum, theirs.lists.clone());
            contest.annulments.clone_from(&theirs.annulments);
        }
        if contest_settings.constituencies == Constituencies::AsFound {
            let found = lower.contest(&contest.id).into_iter().flat_map(|contest| &contest.constituencies);
            let found = found.map(|constituency| Constituency {
                options: contest_settings.shared.clone().into(),
                ..constituency.clone()
            });
            contest.constituencies = found.collect();
        }
    }
    let Election { id, date, .. } = &settings.election;
    Election { id: id.clone(), date: *date, contests, ..lower.clone() }
}

/// Builds source settings that read the station rows of a result's `results.csv` as protocols. `span` locates the
/// result in `election.toml`.
fn results_csv_source<'o>(
    lower: &LowerResult,
    span: Range<usize>,
    options: impl IntoIterator<Item = &'o BallotOption>,
) -> SourceSettings {
    let options = options.into_iter().map(|option| (option.id.to_string(), heading(&option.id)));
    let file = Spanned::new(span, format!("{}/results.csv", lower.path));
    SourceSettings::from_result(&file, (!lower.is_paired).then_some(options))
}
