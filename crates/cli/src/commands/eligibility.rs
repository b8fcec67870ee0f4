//! `saylau eligibility`: checks a register of candidates or voters against the legal requirements.

use std::collections::BTreeMap;
use std::io::{self, Write as _};
use std::path::PathBuf;

use clap::ValueEnum;
use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_parliament::eligibility::{Field, Right, Verdict};
use saylau_parliament::files::{CandidateColumns, read_candidates};
use saylau_report::{Examined, eligibility_csv, render_eligibility};
use serde_json::json;

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::output::{print, print_json, stdout};

const EXAMPLE: &str = "\
Examples:
  printf 'name,birth,citizen,incapable,confined\\n' > voters.csv
  printf 'A. Akhmetov,1970-05-01,yes,no,no\\n' >> voters.csv
  saylau eligibility voters.csv --office voter --on 2004-09-19

Columns: name, birth, citizen, citizen_by_birth, citizen_since, state_language, resident_since, lived_years, region, region_since, \
stands_in, higher_education, service, law_degree, law_practice, judge_examination, other_citizenship, terms_in_row, incapable, confined, conviction, offices. Not every office needs all of them. An empty cell or a missing column means that the value is unknown, and an unknown value never meets a requirement.

Cells: dates as 1979-09-20 or 20.09.1979; yes, да, иә, 1 or no, нет, жоқ, 0; service as 5 or 4+11 (years and months); offices as \
`none` or a list with `;` of president, senator, majilis-deputy, maslikhat-deputy, government-member, council-member, judge, military, \
national-security, law-enforcement, paid-office, teaching-or-creative, entrepreneur, company-board, party-member.

Exit codes: 0 all are eligible, 1 somebody is not, 3 somebody's eligibility cannot be established.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The register of candidates or voters, a CSV file with a header
    file: PathBuf,
    /// The office they stand for: president, senate, majilis, maslikhat or judge; or voter, to check who may vote
    #[arg(long, value_parser = parse_right)]
    office: Right,
    /// The day of the election or referendum
    #[arg(long, value_name = "DATE")]
    on: Date,
    /// The header of a field, if non-standard: birth="Date of birth"
    #[arg(long, value_name = "FIELD=HEADER", value_parser = parse_column)]
    column: Vec<(String, String)>,
    /// The field delimiter: a character, or `tab`
    #[arg(long, default_value = ",", value_parser = parse_delimiter)]
    delimiter: u8,
    /// The output format
    #[arg(long, value_enum, default_value = "text")]
    format: Format,
    /// Print JSON instead of text: the verdict on each person
    #[arg(long, conflicts_with = "format")]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

/// An output format for the verdicts.
#[derive(Clone, Copy, ValueEnum)]
enum Format {
    /// Human-readable text
    Text,
    /// One row per reason
    Csv,
    /// Every requirement of every candidate, with its step
    Json,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let columns = column_mapping(arguments)?;
    let candidates = read_candidates(&arguments.file, &columns)?;
    let examined: Vec<Examined> = candidates
        .into_iter()
        .map(|candidate| (candidate.name, arguments.office.examine(&candidate.person, arguments.on)))
        .collect();
    let language = arguments.lang.into();
    match if arguments.json { Format::Json } else { arguments.format } {
        Format::Text => print(&render_eligibility(&examined, arguments.office, arguments.on, language))?,
        Format::Csv => stdout().write_all(&eligibility_csv(&examined, language).map_err(io::Error::from)?)?,
        Format::Json => {
            let entry = |(name, examination): &Examined| json!({ "name": name, "examination": examination });
            print_json(&examined.iter().map(entry).collect::<Vec<_>>())?;
        }
    }
    let mut verdicts = examined.iter().map(|(_, examination)| &examination.verdict);
    if verdicts.clone().any(|verdict| *verdict == Verdict::NotEligible) {
        return Ok(Exit::CheckFailed);
    }
    Ok(Exit::undecided_if(verdicts.any(|verdict| *verdict != Verdict::Eligible)))
}

fn column_mapping(arguments: &Arguments) -> Result<CandidateColumns, Failure> {
    let mut columns = CandidateColumns { delimiter: arguments.delimiter, name: None, headers: BTreeMap::new() };
    for (name, header) in &arguments.column {
        let previous = match Field::from_name(name) {
            Some(field) => columns.headers.insert(field, header.clone()),
            None => columns.name.replace(header.clone()),
        };
        if previous.is_some() {
            return Err(msg!("column-given-twice", name).into());
        }
    }
    Ok(columns)
}

fn parse_right(name: &str) -> Result<Right, &'static str> {
    let right = Right::ALL.into_iter().find(|right| right.name() == name);
    right.ok_or("expected president, senate, majilis, maslikhat, voter or judge")
}

fn parse_column(text: &str) -> Result<(String, String), String> {
    let (field, header) = text.split_once('=').ok_or("expected FIELD=HEADER, such as birth=Born")?;
    if field != "name" && Field::from_name(field).is_none() {
        return Err(format!("unknown field `{field}`; see `saylau eligibility --help`"));
    }
    Ok((field.to_owned(), header.to_owned()))
}

fn parse_delimiter(text: &str) -> Result<u8, &'static str> {
    match text.as_bytes() {
        b"tab" => Ok(b'\t'),
        [byte] if byte.is_ascii() && !matches!(byte, b'"' | b'\r' | b'\n') => Ok(*byte),
        _ => Err("expected one character such as `;`, or `tab`"),
    }
}
