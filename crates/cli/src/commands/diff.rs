//! `saylau diff`: compares two results of the same election, or a result with an observer's table.

use std::path::{Path, PathBuf};

use saylau_i18n::Words;
use saylau_i18n::message::msg;
use saylau_ingest::{Digests, Loaded};
use saylau_job::{Election, Purpose};
use saylau_record::places::says_station;
use saylau_record::record::read_record_at;
use saylau_report::{Observation, compare, render_comparison, render_observation};
use saylau_sources::alike::fold;
use saylau_tally::election::ContestKind;
use saylau_tally::mapping::{Mapping, Meaning};
use saylau_tally::text::{Id, Language};

use super::tally::print_input_report;
use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::options::WithOptions;
use crate::options::election::{ColumnArgs, InputArgs, election_from_files};
use crate::terminal::messages::{MessageFormat, print_row_findings};
use crate::terminal::output::print_json_or;

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau diff result majilis-2004/protocols.csv
  saylau certify majilis-2004 --out what-if --law 1998
  saylau diff result what-if  # exits with 1

Shows the outcomes, sums, stations and findings that differ. Exits with 0 if the results match, and 1 if not. To check either result, use `saylau verify`.

An observer's files may cover only some stations, but they match only if all their figures could be compared. The output counts the matches, lists each difference, and shows \
whether the observer's figures would change the outcome.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The first result folder
    first: PathBuf,
    /// The second result folder, or an observer's files
    #[arg(required = true)]
    second: Vec<PathBuf>,
    /// Compare the files only with this contest of the result, such as one of two rounds
    #[arg(long, value_name = "CONTEST")]
    against: Option<Id>,
    #[command(flatten)]
    column_args: ColumnArgs,
    #[command(flatten)]
    input_args: InputArgs,
    /// Read only the rows with this value in a column
    #[arg(long, value_name = "COLUMN=VALUE", allow_hyphen_values = true)]
    only: Vec<String>,
    /// Skip the rows with this value in a column
    #[arg(long, value_name = "COLUMN=VALUE", allow_hyphen_values = true)]
    skip: Vec<String>,
    /// Another spelling of a name in the files
    #[arg(long, value_name = "SPELLING=NAME")]
    same: Vec<String>,
    /// Print JSON instead of text: all differences, with every station and finding
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments, format: MessageFormat) -> Result<Exit, Failure> {
    let files = election_from_files(&arguments.second, &arguments.column_args, &arguments.input_args, None)
        .with("only", &arguments.only)
        .with("skip", &arguments.skip)
        .with("same", &arguments.same);
    match &arguments.second[..] {
        [second] if second.is_dir() || (!second.exists() && second.extension().is_none()) => {
            if second.is_dir() && (files.has_options() || arguments.against.is_some()) {
                return Err(msg!("observer-options-only").into());
            }
            diff_results(arguments, second)
        }
        _ => diff_observer(arguments, files, format),
    }
}

fn diff_results(arguments: &Arguments, second: &Path) -> Result<Exit, Failure> {
    let comparison = compare(&arguments.first, second)?;
    print_json_or(arguments.json, &comparison, || render_comparison(&comparison, arguments.lang.into()))?;
    Ok(Exit::from_check(comparison.equal))
}

/// Restores station names after each station was read as a separate contest, which happens if stations have different
/// candidates. Returns `true` if the names needed restoring.
fn restore_stations(loaded: &mut Loaded) -> bool {
    let has_station_as_contest = |mapping: &Mapping| {
        let headers =
            |meaning| mapping.columns.get(&meaning).into_iter().flatten().filter_map(|column| column.header.as_deref());
        headers(Meaning::Station).next().is_none() && headers(Meaning::Contest).any(says_station)
    };
    if loaded.mappings.is_empty() || !loaded.mappings.iter().all(has_station_as_contest) {
        return false;
    }
    for (contest, count) in loaded.election.contests.iter().zip(&mut loaded.counts) {
        for row in &mut count.stations {
            row.station = Id::new(contest.title.get(Language::English)).unwrap_or_else(|_| contest.id.clone());
        }
    }
    true
}

fn diff_observer(arguments: &Arguments, files: Election, format: MessageFormat) -> Result<Exit, Failure> {
    let (result, against, language) = (&arguments.first, arguments.against.as_ref(), arguments.lang.into());
    let election = read_record_at(result)?.election;
    if let Some(id) = against.filter(|id| election.contest(id).is_none()) {
        let known: Vec<&str> = election.contests.iter().map(|contest| contest.id.as_str()).collect();
        return Err(msg!("against-contest-unknown", id, contests = known.join(", ")).into());
    }
    let is_referendum = election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Referendum { .. }));
    let files = if is_referendum { files.option("kind", "referendum").option("date", election.date) } else { files };
    // A subset of stations decides no outcome, so skip the checks that guard one.
    let mut plan = files.plan(Purpose::Sums, Digests::Skip)?;
    let mut loaded = plan.sums()?;
    if restore_stations(&mut loaded) || format == MessageFormat::Json {
        print_row_findings(&loaded.findings, &loaded.set_aside, language, format)?;
    } else {
        print_input_report(&plan, &loaded, false, &Words::new(language))?;
    }
    let observed = (&loaded.election, &loaded.counts[..], &loaded.findings[..]);
    let observation = Observation::new(result, against, observed, loaded.set_aside.len(), fold)?;
    print_json_or(arguments.json, &observation, || render_observation(&observation, language))?;
    if observation.is_empty() {
        return Err(msg!("no-station-compared", path = result.join("results.csv").display()).into());
    }
    if !observation.has_differences() && !loaded.set_aside.is_empty() {
        return Err(msg!("rows-not-compared").into());
    }
    Ok(Exit::from_check(observation.agrees()))
}
