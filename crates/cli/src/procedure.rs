//! `saylau procedure`: walk a case through a procedure of the Constitution, state by state.

use std::cell::RefCell;
use std::io::{self, Write};
use std::path::PathBuf;

use jiff::civil::Date;
use saylau_parliament::holidays::HolidaysError;
use saylau_parliament::procedures::procedure::Account;
use saylau_parliament::procedures::{self, PROCEDURES};
use saylau_proceedings::{LoadedCase, load_case};
use saylau_tally::message::say;
use saylau_words::render_case;

use crate::arguments::Lang;
use crate::exit::{Exit, Failure};
use crate::messages::readable_json;
use crate::output::print;
use crate::vote::Format;

const EXAMPLE: &str = "\
Examples:
  saylau example procedure
  saylau procedure bill/case.toml
  saylau procedure bill/case.toml --lang ru
  saylau procedure --diagram bill

The exit code is 3 if an event was refused, if a fact that it needs is missing, or if a term ran out and the Constitution does not say what follows.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The file of the case
    #[arg(required_unless_present = "diagram", conflicts_with = "diagram")]
    file: Option<PathBuf>,
    /// Print the diagram of a procedure in the language of Mermaid
    #[arg(long, value_name = "PROCEDURE")]
    diagram: Option<String>,
    /// The output format
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
    /// Print JSON instead of text: what happened, what may follow, and by when
    #[arg(long, conflicts_with = "format")]
    json: bool,
    /// The language to print in; by default that of the locale
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let mut out = io::stdout();
    if let Some(name) = &arguments.diagram {
        let names: Vec<&str> = PROCEDURES.iter().map(|table| table.name).collect();
        let table = procedures::find(name)
            .ok_or_else(|| say!("there is no procedure `{name}`; there are: {}", names.join(", ")))?;
        write!(out, "{}", (table.diagram)())?;
    }
    let Some(file) = &arguments.file else { return Ok(Exit::Done) };
    let loaded = load_case(file)?;
    let account = walk(&loaded)?;
    match if arguments.json { Format::Json } else { arguments.format } {
        Format::Json => {
            let json = serde_json::json!({ "title": loaded.title, "account": account, "source": loaded.source });
            write!(out, "{}", readable_json(&json)?)?;
        }
        Format::Text => {
            print(&render_case(loaded.title.as_ref(), &account, arguments.lang.into()))?;
        }
    }
    let refused = account.entries.iter().any(|entry| entry.refused || entry.open);
    Ok(if refused || account.open_question.is_some() { Exit::Undecided } else { Exit::Done })
}

/// Walks the case. A year whose holidays nobody knows is an error, and not a year without holidays.
fn walk(loaded: &LoadedCase) -> Result<Account, Failure> {
    let unknown: RefCell<Option<HolidaysError>> = RefCell::new(None);
    let working = |day: Date| {
        loaded.holidays.is_working_day(day).unwrap_or_else(|error| {
            unknown.borrow_mut().get_or_insert(error);
            true
        })
    };
    let account = loaded.procedure.run(&loaded.case, &working)?;
    match unknown.into_inner() {
        Some(error) => Err(error.into()),
        None => Ok(account),
    }
}
