//! Cast vote records: what the marks on the ballots of an export mean in the contests of an election, and how many there are.

mod counting;
mod meaning;

use std::path::Path;

use rayon::prelude::*;
use saylau_tally::message::say;

use self::counting::Counting;
use crate::inputs::Inputs;
use crate::load::Options;
use crate::readers::source_rows::SourceRows;
use crate::scope::Scope;
use saylau_cvr::{ExportFile, read, sets};
use saylau_definition::{Layout, WithoutContest};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::folder::{Folder, ReadFile};

/// Counts the files of a source: each use of one, in the order of the files.
pub(crate) fn count(
    scope: &Scope,
    folder: &Folder,
    inputs: &Inputs,
    source: usize,
    options: &Options,
) -> Result<Vec<(usize, ReadFile, SourceRows)>, Error> {
    let settings = &scope.settings.sources[source];
    let Layout::Cvr { without_contest, .. } = &settings.layout else {
        return Err(Error::internal("not a source of cast vote records"));
    };
    let blank_without = without_contest.map(|without| without == WithoutContest::Blank);
    let usages = inputs.of_source(source);
    let paths = usages.iter().map(|&usage| folder.locate(inputs.path(usage))).collect::<Result<Vec<_>, _>>()?;
    let sets = sets(&paths.iter().map(AsRef::as_ref).collect::<Vec<&Path>>());
    let read_one = |set: &Vec<usize>| -> Result<_, Error> {
        let file = |&at: &usize| ExportFile {
            name: inputs.path(usages[at]).to_owned(),
            path: paths[at].clone(),
            opened: None,
        };
        let files: Vec<ExportFile> = set.iter().map(file).collect();
        let of_set: Vec<usize> = set.iter().map(|&at| usages[at]).collect();
        let first = files[0].name.clone();
        let mut counting = Counting::new(scope, settings, inputs, &of_set)?;
        let wanted = &inputs.file(of_set[0]).opening;
        let Some((system, read)) = read(files, wanted, blank_without, &mut counting)? else {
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
    // Of several errors the one in the first file is told, whichever thread met its own first.
    let counted: Vec<Result<_, Error>> = sets.par_iter().map(read_one).collect();
    let (mut all, mut found) = (Vec::new(), Vec::new());
    for one in counted {
        let (readings, contests) = one?;
        all.extend(readings);
        found.extend(contests);
    }
    counting::every_contest_is_there(scope, settings, &found)?;
    Ok(all)
}
