//! `saylau page`: the page of a written result, made anew.

use std::path::PathBuf;

use saylau_record::bundle::OUTPUTS;
use serde_json::json;

use crate::exit::{Exit, Failure, told_as};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau page result

Only report.html changes, and its digest in outputs.sha256. The record, the tables and the signatures stay as they are. A result that does not verify \
gets no page.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the result, of an election or of a vote
    result: PathBuf,
    /// Print JSON instead of text: the files that were written
    #[arg(long)]
    json: bool,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let page = saylau_report::write_page(&arguments.result)?;
    let text = format!("{}\n", page.display());
    let digests = page.with_file_name(OUTPUTS);
    told_as(&[page, digests], arguments.json.then(|| json!({})), &text)
}
