//! `saylau export`: converts a result to standard formats.

use std::io::Write as _;
use std::path::PathBuf;

use jiff::Timestamp;
use saylau_i18n::message::msg;
use serde_json::json;

use crate::arguments::unused_sibling_path;
use crate::exit::{Exit, Failure, report_paths};
use crate::language_of_locale;
use crate::terminal::messages::MessageFormat;
use crate::terminal::output::{eprint, stderr};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau export result
  saylau export result --out export

Writes the outcome and the figures of every station as tables (outcome.csv, votes.csv, ballots.csv, options.csv) with a Data Package that describes them \
(datapackage.json), and the whole result in the NIST Common Data Format (election-results.json). docs/guides/export.md describes them. A result that does \
not verify is not exported.";

#[derive(clap::Args)]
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

pub(crate) fn run(arguments: &Arguments, format: MessageFormat) -> Result<Exit, Failure> {
    let out = match &arguments.out {
        Some(out) => out.clone(),
        None => unused_sibling_path(&arguments.result, "-export")?,
    };
    let written = saylau_report::export_at(&arguments.result, &out, export_time()?)?;
    if written.files.iter().all(|(name, ..)| *name != "election-results.json") {
        let warning = msg!("export-needs-runoff-date");
        let warning = warning.get(language_of_locale());
        match format {
            MessageFormat::Text => eprint(&format!("{warning}\n"))?,
            MessageFormat::Json => {
                let line = json!({ "code": "runoff-date-missing", "severity": "warning", "message": warning });
                writeln!(stderr(), "{line}")?;
            }
        }
    }
    let files: Vec<PathBuf> = written.files.iter().map(|(name, ..)| written.folder.join(name)).collect();
    report_paths(&files, arguments.json)
}

/// Returns the current time, or the one that `SOURCE_DATE_EPOCH` sets for reproducible output.
fn export_time() -> Result<Timestamp, Failure> {
    let Some(seconds) = std::env::var_os("SOURCE_DATE_EPOCH").filter(|seconds| !seconds.is_empty()) else {
        return Ok(Timestamp::now());
    };
    let time = seconds.to_str().and_then(|seconds| Timestamp::from_second(seconds.parse().ok()?).ok());
    time.ok_or_else(|| msg!("invalid-source-date-epoch").into())
}
