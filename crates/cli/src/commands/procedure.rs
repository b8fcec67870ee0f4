//! `saylau procedure`: traces a case through a constitutional procedure, state by state.

use std::cell::RefCell;
use std::io::Write;
use std::path::PathBuf;

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_parliament::answers::render_case;
use saylau_parliament::files::{LoadedCase, load_case};
use saylau_parliament::holidays::HolidaysError;
use saylau_parliament::procedures::procedure::Account;
use saylau_parliament::procedures::{self, PROCEDURES};

use super::vote::Format;
use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::output::{print_json_or, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau example procedure
  saylau procedure bill/case.toml
  saylau procedure bill/case.toml --lang ru
  saylau procedure --diagram bill

The exit code is 3 if an event was rejected, a required fact is missing, or a deadline passed and the Constitution does not say what follows.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The case file
    #[arg(required_unless_present = "diagram", conflicts_with = "diagram")]
    file: Option<PathBuf>,
    /// Print a procedure as a Mermaid diagram
    #[arg(long, value_name = "PROCEDURE")]
    diagram: Option<String>,
    /// The output format
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
    /// Print JSON instead of text: past events, possible next steps and deadlines
    #[arg(long, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    if let Some(name) = &arguments.diagram {
        let names: Vec<&str> = PROCEDURES.iter().map(|table| table.name).collect();
        let table = procedures::find(name).ok_or_else(|| msg!("unknown-procedure", name, names = names.join(", ")))?;
        write!(stdout(), "{}", (table.diagram)())?;
    }
    let Some(file) = &arguments.file else { return Ok(Exit::Success) };
    let loaded = load_case(file)?;
    let account = run_case(&loaded)?;
    let json = serde_json::json!({ "title": loaded.title, "account": account, "source": loaded.source });
    let is_json = arguments.json || matches!(arguments.format, Format::Json);
    print_json_or(is_json, &json, || render_case(loaded.title.as_ref(), &account, arguments.lang.into()))?;
    let has_problem = account.entries.iter().any(|entry| entry.refused || entry.open);
    Ok(Exit::undecided_if(has_problem || account.open_question.is_some()))
}

/// Runs the case through its procedure. A year with unknown holidays is an error, rather than being treated as having
/// none.
fn run_case(loaded: &LoadedCase) -> Result<Account, Failure> {
    let first_error: RefCell<Option<HolidaysError>> = RefCell::new(None);
    let is_working_day = |day: Date| {
        loaded.holidays.is_working_day(day).unwrap_or_else(|error| {
            first_error.borrow_mut().get_or_insert(error);
            true
        })
    };
    let account = loaded.procedure.run(&loaded.case, &is_working_day)?;
    first_error.into_inner().map_or(Ok(account), |error| Err(error.into()))
}
