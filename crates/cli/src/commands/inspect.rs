//! `saylau inspect`: shows how files are read, without counting them.

use std::io::Write;
use std::path::PathBuf;

use saylau_i18n::message::{Message, msg};
use saylau_ingest::import::{self, ColumnReading, Role, Shape, TableReading};
use saylau_job::Question;
use saylau_tally::text::{Language, visible};
use serde_json::{Value, json};

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::options::election::{ColumnArgs, InputArgs, election_from_files};
use crate::terminal::output::{print_json, stdout};
use crate::terminal::reading::{questions_json, translate};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau inspect president/ballots.csv
  saylau inspect president/ballots.csv president/second.csv --lang ru
  gzip < president/ballots.csv | saylau inspect - --json

Files with the same columns are read together. The output shows each column with its role and samples, then any questions about the columns. \
Questions about rows and names arise only in a count.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Files, or folders of files; `-` is standard input
    #[arg(required = true)]
    pub(crate) files: Vec<PathBuf>,
    /// Print JSON instead of text: every column with its role and samples, and the questions
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    column_args: ColumnArgs,
    #[command(flatten)]
    input_args: InputArgs,
    /// A description of the files: a publisher's name, a file of `[[source]]` tables as in election.toml, or `none`
    #[arg(long, value_name = "NAME", conflicts_with_all = ["contest", "columns", "encoding", "member", "sheet", "header", "missing"])]
    profile: Option<String>,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let Arguments { files, column_args, input_args, profile, .. } = arguments;
    if let Some(folder) = files.iter().find(|path| path.join("election.toml").exists()) {
        return Err(msg!("inspect-election-folder", folder = folder.display()).into());
    }
    let (reading, questions) = election_from_files(files, column_args, input_args, profile.as_deref()).inspect()?;
    if arguments.json {
        print_json(&to_json(&reading, &questions))?;
        return Ok(Exit::Success);
    }
    let question_lines = questions.iter().flat_map(|question| [Message::same("")].into_iter().chain(question.lines()));
    for line in reading.lines().into_iter().chain(question_lines) {
        // Escape control characters, so that file contents cannot manipulate the terminal.
        writeln!(stdout(), "{}", visible(line.get(arguments.lang.into())))?;
    }
    Ok(Exit::Success)
}

/// Returns an object for each table, or a single one if there is no table. Each has the whole reading and all questions.
fn to_json(reading: &import::Reading, questions: &[import::Question]) -> Vec<Value> {
    let lines = translate(&reading.lines(), Language::English);
    let question_lines: Vec<_> =
        questions.iter().flat_map(|question| translate(&question.lines(), Language::English)).collect();
    let questions = questions_json(&questions.iter().map(Question::from).collect::<Vec<_>>(), Language::English);
    let mut tables: Vec<Value> = reading.tables.iter().map(table_json).collect();
    if tables.is_empty() {
        tables.push(json!({ "files": [], "columns": [] }));
    }
    for table in &mut tables {
        table["reading"] = json!(lines);
        table["question"] = (!question_lines.is_empty()).then(|| question_lines.join("\n")).into();
        table["questions"] = questions.clone();
    }
    tables
}

fn table_json(table: &TableReading) -> Value {
    let column = |column: &ColumnReading| {
        json!({
            "position": column.position,
            "header": column.header,
            "role": column.role.map_or("none", Role::name),
            "inferred": column.is_inferred,
            "examples": column.samples,
        })
    };
    let layout = table.shape.map(|shape| match shape {
        Shape::Ballots => "ballots",
        Shape::Long => "long",
        Shape::Wide => "wide",
    });
    json!({
        "files": table.files.iter().map(|path| json!({ "path": path })).collect::<Value>(),
        "sheet": table.sheet,
        "encoding": table.encoding,
        "delimiter": char::from(table.delimiter).to_string(),
        "header_rows": table.header.map_or(0, |(first, last)| last + 1 - first),
        "width": table.columns.len(),
        "layout": layout,
        "columns": table.columns.iter().map(column).collect::<Value>(),
    })
}
