//! Adds to the setup in `election.toml` what was decided at the desk since.

use jiff::civil::Date;
use saylau_manifest::manifest::{
    ColumnName, ContestFormat, ElectionFormat, ForContests, SourceFormat, Wide, date, unspanned,
};
use saylau_tally::election::Contest;

use super::{BLOCK_START, FolderError, protocols};
use crate::night::ElectionNight;

/// Returns `toml` with the answered questions and the runoffs. Keeps the text as it is if it has them already.
pub(super) fn added_to(toml: String, night: &ElectionNight) -> Result<String, FolderError> {
    if night.dismissed().is_empty() && night.runoffs().next().is_none() {
        return Ok(toml);
    }
    let (setup, rest) = toml.split_at(toml.find(BLOCK_START).unwrap_or(toml.len()));
    let setup = setup.trim_start_matches('\u{feff}');
    let mut format = ElectionFormat::parse(setup)?;
    for entry in night.dismissed() {
        if !format.confirmed.contains(entry) {
            format.confirmed.push(entry.clone());
        }
    }
    for (contest, day) in night.runoffs() {
        if format.contest.iter().all(|known| known.get_ref().id.get_ref() != contest.id.as_str()) {
            add_runoff(&mut format, contest, day);
        }
    }
    Ok(format.merged_into(setup)? + rest)
}

/// Adds a runoff with its table of protocols. The register gives it the constituencies of its first round.
fn add_runoff(format: &mut ElectionFormat, contest: &Contest, day: Date) {
    let mut runoff = ContestFormat { date: Some(date(day)), ..ContestFormat::from_contest(contest, day) };
    runoff.write_options(contest);
    let columns = format.register.as_mut().and_then(|register| register.columns.constituency.as_mut());
    if let (Some(ForContests::Each(columns)), Some(first)) = (columns, &runoff.follows) {
        columns.extend(columns.get(first).cloned().map(|column| (runoff.id.clone(), column)));
    }
    let mut source = Wide::new(vec![protocols(&contest.id)]);
    source.contest = Some(runoff.id.clone());
    source.columns.get_mut().station = Some([ColumnName::Header("station".to_owned())].into_iter().collect());
    format.source.push(SourceFormat::Wide(Box::new(unspanned(source))));
    format.contest.push(unspanned(runoff));
}
