//! `saylau diff`: what differs between two results of one election.

use std::io::{self, Write};
use std::path::PathBuf;

use saylau_report::{compare, render_comparison};

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::messages::readable_json;

const EXAMPLE: &str = "\
Example:
  saylau diff provisional final
  saylau diff provisional final --json

Shows the outcomes, sums and stations that differ, and the findings that are gone or new. The exit code is 0 if they match, 1 if not. To check either result, use `saylau verify`.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the first result
    first: PathBuf,
    /// The folder of the second result
    second: PathBuf,
    /// Print JSON instead of text: all that differs, with every station and finding
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let comparison = compare(&arguments.first, &arguments.second)?;
    let text = if arguments.json {
        readable_json(&comparison)?
    } else {
        render_comparison(&comparison, arguments.lang.into())
    };
    io::stdout().write_all(text.as_bytes())?;
    Ok(if comparison.equal { Exit::Done } else { Exit::Differs })
}
