//! `saylau diff`: what differs between two results of one election, or between a result and an observer's table.

use std::io;
use std::path::{Path, PathBuf};

use saylau_ingest::Loaded;
use saylau_ingest::grouped::Digests;
use saylau_inspect::Purpose;
use saylau_job::Election;
use saylau_record::places::says_station;
use saylau_record::record::record_at;
use saylau_report::{Observation, compare, render_comparison, render_observation};
use saylau_sheets::alike::fold;
use saylau_tally::election::ContestKind;
use saylau_tally::mapping::{Mapping, Meaning};
use saylau_tally::message::say;
use saylau_tally::text::{Id, Language};
use saylau_words::Words;

use crate::arguments::Lang;
use crate::drafting::{WithOptions, of_files};
use crate::exit::{Exit, Failure};
use crate::inspect::{Opening, Told};
use crate::messages::{MessageFormat, readable_json, say_rows};
use crate::output::print_as;
use crate::tally::say_what_was_read;

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau diff result majilis-2004/protocols.csv
  saylau certify majilis-2004 --out what-if --law 1998
  saylau diff result what-if  # exits with 1

Shows the outcomes, sums, stations and findings that differ. Exits with 0 if the results match, and 1 if not. To check either result, use `saylau verify`.

An observer's files are compared on the stations and figures that the result has too. The output says how many agree, lists each difference, and says \
whether the observer's figures would change the outcome.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the first result
    first: PathBuf,
    /// The folder of the second result, or an observer's files
    #[arg(required = true)]
    second: Vec<PathBuf>,
    /// Compare the files only with this contest of the result, such as one of two rounds
    #[arg(long, value_name = "CONTEST")]
    against: Option<Id>,
    #[command(flatten)]
    told: Told,
    #[command(flatten)]
    opening: Opening,
    /// Choose one of the readings that a question lists, by its number
    #[arg(long, value_name = "N")]
    reading: Option<usize>,
    /// Read only the rows with this value in a column
    #[arg(long, value_name = "COLUMN=VALUE", allow_hyphen_values = true)]
    only: Vec<String>,
    /// Leave out the rows with this value in a column
    #[arg(long, value_name = "COLUMN=VALUE", allow_hyphen_values = true)]
    skip: Vec<String>,
    /// Another spelling of a name in the files
    #[arg(long, value_name = "SPELLING=NAME")]
    same: Vec<String>,
    /// Print JSON instead of text: all that differs, with every station and finding
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments, format: MessageFormat) -> Result<Exit, Failure> {
    let files = of_files(&arguments.second, &arguments.told, &arguments.opening, None, arguments.reading)
        .with("only", &arguments.only)
        .with("skip", &arguments.skip)
        .with("same", &arguments.same);
    match &arguments.second[..] {
        [second] if second.is_dir() || (!second.exists() && second.extension().is_none()) => {
            if second.is_dir() && (files.is_said() || arguments.against.is_some()) {
                return Err(
                    say!("these options are for an observer’s files; leave them out to compare two results").into()
                );
            }
            of_results(arguments, second)
        }
        _ => of_observer(arguments, files, format),
    }
}

fn of_results(arguments: &Arguments, second: &Path) -> Result<Exit, Failure> {
    let comparison = compare(&arguments.first, second)?;
    let text = if arguments.json {
        readable_json(&comparison)?
    } else {
        render_comparison(&comparison, arguments.lang.into())
    };
    print_as(arguments.json, &text)?;
    Ok(if comparison.equal { Exit::Done } else { Exit::Differs })
}

/// Stations with different candidates are read as contests. Names the only row of each after its station, and returns
/// whether that was needed.
fn restore_stations(loaded: &mut Loaded) -> bool {
    let has_station_as_contest = |mapping: &Mapping| {
        let headers =
            |meaning| mapping.columns.get(&meaning).into_iter().flatten().filter_map(|one| one.header.as_deref());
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

fn of_observer(arguments: &Arguments, files: Election, format: MessageFormat) -> Result<Exit, Failure> {
    let (result, against, language) = (&arguments.first, arguments.against.as_ref(), arguments.lang.into());
    let election = record_at(result)?.election;
    if let Some(id) = against.filter(|id| election.contest(id).is_none()) {
        let known: Vec<&str> = election.contests.iter().map(|contest| contest.id.as_str()).collect();
        return Err(say!("--against: the result has no contest `{id}`; it has {}", known.join(", ")).into());
    }
    let is_referendum = election.contests.iter().all(|contest| matches!(contest.kind, ContestKind::Referendum { .. }));
    let files = if is_referendum { files.option("kind", "referendum").option("date", election.date) } else { files };
    // Some stations decide nothing, so the questions that guard an outcome are not asked.
    let mut plan = files.plan(Purpose::Sums, Digests::Unseen)?.plan;
    let mut loaded = plan.sums()?;
    if restore_stations(&mut loaded) || format == MessageFormat::Json {
        say_rows(&loaded.findings, &loaded.set_aside, language, format)?;
    } else {
        say_what_was_read(&plan, &loaded, false, &Words::of(language))?;
    }
    let observation = Observation::of(result, against, (&loaded.election, &loaded.counts, &loaded.findings), fold)?;
    let text = if arguments.json {
        let mut object = serde_json::to_value(&observation).map_err(io::Error::from)?;
        object["rows_set_aside"] = loaded.set_aside.len().into();
        readable_json(&object)?
    } else {
        render_observation(&observation, language)
    };
    print_as(arguments.json, &text)?;
    if observation.is_empty() {
        return Err(say!(
            "no station could be compared; name the stations and the candidates as {} does",
            result.join("results.csv").display()
        )
        .into());
    }
    if observation.agrees() && !loaded.set_aside.is_empty() {
        return Err(say!("some rows could not be read and were not compared; correct them and run this again").into());
    }
    Ok(if observation.agrees() { Exit::Done } else { Exit::Differs })
}
