//! `saylau page`: regenerates the HTML report of a result.

use std::path::PathBuf;

use saylau_record::bundle::OUTPUTS;
use serde_json::json;

use crate::exit::{Exit, Failure, report_written_files};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau page result

Only report.html and its digest in outputs.sha256 change. The record, tables and signatures are untouched. The result must \
pass verification.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The result folder of an election or a vote
    result: PathBuf,
    /// Print JSON instead of text: the files written
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let page = saylau_report::write_page(&arguments.result)?;
    let text = format!("{}\n", page.display());
    let digests = page.with_file_name(OUTPUTS);
    report_written_files(&[page, digests], arguments.json.then(|| json!({})), &text)
}
