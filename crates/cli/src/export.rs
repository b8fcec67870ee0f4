//! `saylau export`: a written result in the formats of others.

use std::path::PathBuf;

use serde_json::json;

use crate::arguments::new_beside;
use crate::exit::{Exit, Failure, told_as};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau export result
  saylau export result --out export

Writes the votes and ballots of every station as tables (votes.csv, ballots.csv, options.csv) with a Data Package that describes them \
(datapackage.json), and the whole result in the Common Data Format of NIST (election-results.json). docs/guides/export.md describes them. A result that does \
not verify is not exported.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the result
    result: PathBuf,
    /// The folder to write; by default NAME-export, beside the result. Replaces nothing but an earlier export
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print JSON instead of text: the files that were written
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let out = match &arguments.out {
        Some(out) => out.clone(),
        None => new_beside(&arguments.result, "-export")?,
    };
    let written = saylau_report::export(&arguments.result, &out)?;
    let files: Vec<PathBuf> = written.files.iter().map(|(name, ..)| written.folder.join(name)).collect();
    let names = files.iter().map(|file| format!("{}\n", file.display()));
    told_as(&files, arguments.json.then(|| json!({})), &names.collect::<String>())
}
