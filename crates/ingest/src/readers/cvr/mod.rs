//! Reads cast vote records (CVRs): interprets and tallies the ballots that a voting system exports.

mod alike;
mod counting;
mod groups;
mod meaning;
mod numbers;
mod places;
mod ranking;
mod skip;

use rayon::prelude::*;
use saylau_tally::message::say;

use self::counting::CvrCounter;
use self::numbers::{NumberFilter, NumberRetention};
use crate::grouped::{Digests, DraftHints, NUMBERS_IN_MEMORY};
use crate::inputs::Inputs;
use crate::load::Options;
use crate::readers::ballot_source::cannot_count;
use crate::readers::source_rows::SourceRows;
use crate::scope::Scope;
use saylau_ballots::Settings;
use saylau_ballots::seen::Seen;
use saylau_cvr::{ExportInput, read_by, sets_of};
use saylau_definition::{Layout, Purpose, SourceSettings, WithoutContest};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Folder, ReadFile};

/// The (usage, file, rows) of each usage that was counted.
type Counted = Vec<(usize, ReadFile, SourceRows)>;

/// Tallies the cast vote records of `sources`, with a second pass if a ballot number is repeated.
pub(crate) fn count(
    scope: &Scope,
    folder: &Folder,
    inputs: &Inputs,
    sources: &[usize],
    options: &Options,
    drafted: DraftHints,
) -> Result<Counted, Error> {
    let digests = drafted.digests_of(inputs);
    let all = |keeping: NumberRetention, options: &Options| {
        let each = sources.iter().map(|&source| count_source(scope, folder, inputs, source, keeping, options, digests));
        Ok(each.collect::<Result<Vec<_>, Error>>()?.into_iter().flatten().collect())
    };
    let is_other =
        |source: &SourceSettings| source.layout.is_of_ballots() && !matches!(source.layout, Layout::Cvr { .. });
    if sources.is_empty() || scope.settings.sources.iter().any(is_other) {
        return all(NumberRetention::All, options);
    }
    if let Some(counted) =
        drafted.grouped.and_then(|all| groups::count(scope, folder, inputs, sources, all, options.scanner))
    {
        return Ok(counted);
    }
    let seen = Seen::new(&Settings { memory_limit: NUMBERS_IN_MEMORY, ..Settings::default() });
    let counted = all(NumberRetention::None(&seen), options)?;
    let twice = seen.twice().map_err(cannot_count)?;
    if twice.is_empty() {
        return Ok(counted);
    }
    drop(counted);
    all(NumberRetention::Repeated(&twice), &Options { progress: None, ..*options })
}

/// Tallies the cast vote records of one source, returning them in file order.
fn count_source(
    scope: &Scope,
    folder: &Folder,
    inputs: &Inputs,
    source: usize,
    keeping: NumberRetention,
    options: &Options,
    digests: Digests,
) -> Result<Counted, Error> {
    let settings = &scope.settings.sources[source];
    let Layout::Cvr { without_contest, .. } = &settings.layout else {
        return Err(Error::internal("not a source of cast vote records"));
    };
    let blank_without = without_contest.map(|without| without == WithoutContest::Blank);
    let series = if settings.purpose == Purpose::Check { source + 1 } else { 0 };
    let usages = inputs.usages_of(source);
    let paths = usages.iter().map(|&usage| folder.input(inputs.path(usage))).collect::<Result<Vec<_>, _>>()?;
    let form = settings.ballots.form.as_ref();
    let sets = match form {
        Some(_) => (0..paths.len()).map(|at| vec![at]).collect(),
        None => sets_of(&paths),
    };
    let read_one = |set: &Vec<usize>| -> Result<_, Error> {
        let file = |&at: &usize| ExportInput {
            name: inputs.path(usages[at]).to_owned(),
            path: paths[at].clone(),
            opened: None,
        };
        let files: Vec<ExportInput> = set.iter().map(file).collect();
        let of_set: Vec<usize> = set.iter().map(|&at| usages[at]).collect();
        let first = files[0].name.clone();
        let mut counting = CvrCounter::new(
            scope,
            settings,
            inputs,
            &of_set,
            NumberFilter::new(keeping, series),
            (digests, options.scanner),
        )?;
        let wanted = &inputs.file(of_set[0]).opening;
        let Some((system, read)) = read_by(form, files, wanted, blank_without, &mut counting)? else {
            return Err(Error::new(ErrorKind::Setting, first, say!("no voting system that is known writes such a file"))
                .help(say!("known are the exports of Clear Ballot, Dominion, ES&S and Hart, and the format of NIST; for another table of ballots set `layout = \"choice\"` or `layout = \"marks\"`")));
        };
        if let Some(progress) = options.progress {
            progress(read.iter().map(|file| file.length).sum());
        }
        let (readings, contests) = counting.finish(system.has_members());
        let readings =
            of_set.into_iter().zip(read).zip(readings).map(|((usage, file), reading)| (usage, file, reading));
        Ok((readings.collect::<Vec<_>>(), contests))
    };
    // Report the error of the first file, whichever thread failed first.
    let counted: Vec<Result<_, Error>> = sets.par_iter().map(read_one).collect();
    let (mut all, mut found) = (Vec::new(), Vec::new());
    for one in counted {
        let (readings, contests) = one?;
        all.extend(readings);
        found.extend(contests);
    }
    counting::require_named_contests(scope, settings, &found)?;
    Ok(all)
}
