//! Reads cast vote records (CVRs): interprets and tallies the ballots that a voting system exports.

mod cache;
mod classify;
mod counter;
mod groups;
mod numbers;
mod places;
mod ranking;
mod skip;
mod totals;
pub(crate) mod weights;

use rayon::prelude::*;
use saylau_i18n::message::msg;
use saylau_manifest::{Layout, Purpose, SourceSettings, WithoutContest};
use saylau_sources::ballots::Settings;
use saylau_sources::ballots::seen::Seen;
use saylau_sources::error::{Error, ErrorKind};

use self::counter::{CvrCounter, Pass};
use self::numbers::{NumberFilter, NumberRetention};
use super::source_rows::Counted;
use crate::count::Input;
use crate::count::grouped::cannot_count;
use crate::count::inputs::Inputs;
use crate::count::options::Options;
use crate::count::scope::Scope;
use crate::exports::{ExportInput, read_by, sets_of};

/// Tallies the cast vote records of `sources`, with a second pass if a ballot number is repeated.
pub(crate) fn count(scope: &Scope, input: Input, inputs: &Inputs, sources: &[usize]) -> Result<Counted, Error> {
    let options = input.options;
    let all = |retention: NumberRetention, options: &Options| {
        let each =
            sources.iter().map(|&source| count_source(scope, Input { options, ..input }, inputs, source, retention));
        Ok(each.collect::<Result<Vec<_>, Error>>()?.into_iter().flatten().collect())
    };
    let is_non_cvr =
        |source: &SourceSettings| source.layout.contains_ballots() && !matches!(source.layout, Layout::Cvr { .. });
    if sources.is_empty() || scope.settings.sources.iter().any(is_non_cvr) {
        return all(NumberRetention::All, options);
    }
    if let Some(counted) = groups::count(scope, input, inputs, sources)? {
        return Ok(counted);
    }
    let seen = Seen::new(&Settings::default());
    let counted = all(NumberRetention::None(&seen), options)?;
    let duplicates = seen.duplicates().map_err(cannot_count)?;
    if duplicates.is_empty() {
        return Ok(counted);
    }
    drop(counted);
    all(NumberRetention::Repeated(&duplicates), &Options { progress: None, ..*options })
}

/// Tallies the cast vote records of one source, returning them in file order.
fn count_source(
    scope: &Scope,
    input: Input,
    inputs: &Inputs,
    source: usize,
    retention: NumberRetention,
) -> Result<Counted, Error> {
    let (Input { folder, options, .. }, digests) = (input, input.files.digests_for(inputs.files.len()));
    let settings = &scope.settings.sources[source];
    let Layout::Cvr { without_contest, .. } = &settings.layout else {
        return Err(Error::internal("expected a source with the CVR layout"));
    };
    let missing_is_blank = without_contest.map(|without| without == WithoutContest::Blank);
    let series = if settings.purpose == Purpose::Count { 0 } else { source + 1 };
    let source_files = inputs.files_of_source(source);
    let paths = source_files
        .iter()
        .map(|&source_file| folder.input(inputs.path(source_file)))
        .collect::<Result<Vec<_>, _>>()?;
    let form = settings.ballots.form.as_ref();
    let sets = match form {
        Some(_) => (0..paths.len()).map(|index| vec![index]).collect(),
        None => sets_of(&paths),
    };
    let read_set = |set: &Vec<usize>| -> Result<_, Error> {
        let file = |&index: &usize| ExportInput {
            name: inputs.path(source_files[index]).to_owned(),
            path: paths[index].clone(),
            opened: None,
        };
        let set_source_files: Vec<usize> = set.iter().map(|&index| source_files[index]).collect();
        let mut counter = CvrCounter::new(
            scope,
            settings,
            inputs,
            &set_source_files,
            Pass { numbers: NumberFilter::new(retention, series), digests, options },
        )?;
        let wanted = &inputs.file(set_source_files[0]).opening;
        let Some((system, read)) =
            read_by(form, set.iter().map(file).collect(), wanted, missing_is_blank, &mut counter)?
        else {
            return Err(Error::new(ErrorKind::Setting, inputs.path(set_source_files[0]), msg!("unsupported-export"))
                .help(msg!("hint-supported-exports")));
        };
        if let Some(progress) = options.progress {
            progress(read.iter().map(|file| file.length).sum());
        }
        let (readings, contests) = counter.finish(system.has_members());
        let readings = set_source_files
            .into_iter()
            .zip(read)
            .zip(readings)
            .map(|((source_file, file), reading)| (source_file, file, reading));
        Ok((readings.collect::<Vec<_>>(), contests))
    };
    // Report the first error in file order, regardless of which thread failed first.
    let counted: Vec<Result<_, Error>> = sets.par_iter().map(read_set).collect();
    let (mut all, mut found) = (Vec::new(), Vec::new());
    for result in counted {
        let (readings, contests) = result?;
        all.extend(readings);
        found.extend(contests);
    }
    counter::require_named_contests(scope, settings, &found)?;
    Ok(all)
}
