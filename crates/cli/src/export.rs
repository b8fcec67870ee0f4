//! `saylau export`: converts a result to standard formats.

use std::path::PathBuf;

use serde_json::json;

use crate::arguments::unused_sibling_path;
use crate::exit::{Exit, Failure, report_written_files};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau export result
  saylau export result --out export

Writes the votes and ballots of every station as tables (votes.csv, ballots.csv, options.csv) with a Data Package that describes them \
(datapackage.json), and the whole result in the NIST Common Data Format (election-results.json). docs/guides/export.md describes them. A result that does \
not verify is not exported.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The result folder
    result: PathBuf,
    /// The output folder; defaults to NAME-export, next to the result. Overwrites only an earlier export
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print JSON instead of text: the files written
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let out = match &arguments.out {
        Some(out) => out.clone(),
        None => unused_sibling_path(&arguments.result, "-export")?,
    };
    let written = saylau_report::export(&arguments.result, &out)?;
    let files: Vec<PathBuf> = written.files.iter().map(|(name, ..)| written.folder.join(name)).collect();
    let names = files.iter().map(|file| format!("{}\n", file.display()));
    report_written_files(&files, arguments.json.then(|| json!({})), &names.collect::<String>())
}
