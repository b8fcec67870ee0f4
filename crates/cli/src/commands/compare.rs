//! `saylau compare`: puts the votes, shares and seats of two results side by side.

use std::io::Write;
use std::path::PathBuf;

use clap::ValueEnum;
use saylau_ingest::Level;
use saylau_record::record::read_record_at;
use saylau_report::Swings;
use saylau_tally::text::Language;

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::messages::MessageFormat;
use crate::terminal::output::{eprint, print_json, quiet, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau example
  saylau certify majilis-2004 --out result
  saylau certify majilis-2004 --out five --threshold 5
  saylau compare result five
  saylau compare result five --format csv

The results may be of different elections, or a result and its what-if. Candidates and lists are matched by name, and shares are of the valid votes. \
To find the stations that differ between two results of one election, use `saylau diff`.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The result folder to compare with
    before: PathBuf,
    /// The result folder whose changes are shown
    after: PathBuf,
    /// Compare each of these places
    #[arg(long, value_name = "PLACE", value_parser = ["region", "constituency"])]
    by: Option<String>,
    /// The output format
    #[arg(long, value_enum, default_value = "table")]
    format: Format,
    /// Print JSON instead of text: an object for each row of the CSV
    #[arg(long, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Format {
    Table,
    Csv,
    Json,
}

pub(crate) fn run(arguments: &Arguments, messages: MessageFormat) -> Result<Exit, Failure> {
    let (before, after) = (read_record_at(&arguments.before)?, read_record_at(&arguments.after)?);
    let format = if arguments.json { Format::Json } else { arguments.format };
    let language = if format == Format::Table { arguments.lang.into() } else { Language::English };
    let swings = Swings::new([&before, &after], arguments.by.as_deref().and_then(Level::from_name), language)?;
    if format != Format::Table && messages == MessageFormat::Text && !quiet() {
        eprint(&swings.heading())?;
    }
    match format {
        Format::Table => write!(stdout(), "{}\n{}", swings.heading(), swings.text())?,
        Format::Csv => stdout().write_all(&swings.table().to_csv())?,
        Format::Json => print_json(&swings.table().to_json())?,
    }
    Ok(Exit::Success)
}
