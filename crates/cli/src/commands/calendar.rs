//! `saylau calendar`: computes the legal deadlines that follow from an event, or checks a date.

use std::io::Write as _;
use std::path::{Path, PathBuf};

use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_job::contradiction;
use saylau_parliament::answers::{calendar_ics, render_calendar};
use saylau_parliament::calendar::{Answer, Fact, Facts, Given, Matter, Office, Verdict, answer, table};
use saylau_record::disk::put_files::put_files;
use serde_json::json;

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::overwrite::OutputKind;
use crate::terminal::output::{print_json_or, stdout};

const EXAMPLE: &str = "\
Examples:
  saylau calendar majilis-election --given majilis-term-began=1999-12-01 \\
      --check 2004-09-19
  saylau calendar --given president-took-office=1999-01-20 \\
      --given parliament-election=never
  saylau calendar --given voting-day=2004-09-19 --office majilis \\
      --ics deadlines.ics
  saylau calendar --list

Exit codes with --check: 0 lawful or not applicable, 1 not lawful, 3 disputed or cannot be established.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The deadline to find; defaults to all that follow from the given dates
    #[arg(value_parser = parse_matter)]
    matters: Vec<Matter>,
    /// A known date, such as voting-day=2004-09-19 or confidence-called=2003-05-13T15:30; FACT=never means it did not
    /// happen
    #[arg(long, value_name = "FACT=DATE", value_parser = parse_fact)]
    given: Vec<(Fact, Given)>,
    /// Omit deadlines for other offices: president, senate, majilis or maslikhat
    #[arg(long, value_parser = parse_office)]
    office: Option<Office>,
    /// Check whether this date, or date and time, is lawful
    #[arg(long, value_name = "DATE", value_parser = parse_check_date)]
    check: Option<Given>,
    /// An additional day off, such as one moved by the Government
    #[arg(long, value_name = "DATE")]
    day_off: Vec<Date>,
    /// An additional working day on a weekend or holiday
    #[arg(long, value_name = "DATE")]
    working_day: Vec<Date>,
    /// Write the dates as an iCalendar file; - for standard output
    #[arg(long, value_name = "FILE", conflicts_with_all = ["check", "json"])]
    ics: Option<PathBuf>,
    /// Print JSON instead of text: every date with its provision
    #[arg(long)]
    json: bool,
    /// List the available deadlines and the dates that can be given
    #[arg(long, conflicts_with_all = ["check", "ics"])]
    list: bool,
    #[command(flatten)]
    lang: LangArg,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    if arguments.list {
        stdout().write_all(render_list().as_bytes())?;
        return Ok(Exit::Success);
    }
    if arguments.matters.is_empty() && arguments.given.is_empty() {
        return Err(msg!("calendar-needs-date").into());
    }
    let facts = collect_facts(arguments)?;
    let is_selected =
        |office: Option<Office>| arguments.office.is_none() || office.is_none() || office == arguments.office;
    let other_office = arguments.matters.iter().find(|matter| !is_selected(matter.office()));
    if let Some((matter, office)) = other_office.zip(arguments.office) {
        return Err(contradiction(&matter.to_string(), &format!("--office {}", office.name())).into());
    }
    let answers = if arguments.matters.is_empty() {
        table(&facts)?.into_iter().filter(|answer| is_selected(answer.matter.office())).collect()
    } else {
        arguments.matters.iter().map(|matter| answer(*matter, &facts)).collect::<Result<Vec<_>, _>>()?
    };
    if let Some(path) = &arguments.ics {
        return write_ics(path, &calendar_ics(&answers, arguments.lang.into()));
    }
    if answers.is_empty() && arguments.check.is_some() {
        return Err(msg!("no-deadline-checked").into());
    }
    let answers: Vec<_> = answers
        .into_iter()
        .map(|answer| {
            let verdict = arguments.check.and_then(|date| check(&answer, date));
            (answer, verdict)
        })
        .collect();
    let json: Vec<_> =
        answers.iter().map(|(answer, verdict)| json!({ "answer": answer, "verdict": verdict })).collect();
    print_json_or(arguments.json, &json, || render_calendar(&answers, arguments.lang.into()))?;
    Ok(exit_status(&answers))
}

fn collect_facts(arguments: &Arguments) -> Result<Facts, Failure> {
    let mut facts = Facts::default();
    for (fact, given) in &arguments.given {
        if facts.given.insert(*fact, *given).is_some() {
            return Err(msg!("fact-given-twice", fact).into());
        }
    }
    for day in &arguments.day_off {
        facts.holidays.corrections.insert(*day, false);
    }
    for day in &arguments.working_day {
        if facts.holidays.corrections.insert(*day, true).is_some() {
            return Err(msg!("day-off-and-working", day).into());
        }
    }
    Ok(facts)
}

fn check(answer: &Answer, date: Given) -> Option<Verdict> {
    match date {
        Given::Day(day) => Some(answer.check_day(day)),
        Given::Moment(moment) => Some(answer.check_moment(moment)),
        Given::Never => None,
    }
}

/// Returns the exit status for the most severe verdict.
fn exit_status(answers: &[(Answer, Option<Verdict>)]) -> Exit {
    let has = |verdict| answers.iter().any(|(_, found)| *found == Some(verdict));
    if has(Verdict::NotLawful) {
        Exit::CheckFailed
    } else {
        Exit::undecided_if(has(Verdict::CannotBeEstablished) || has(Verdict::Disputed))
    }
}

fn write_ics(path: &Path, text: &str) -> Result<Exit, Failure> {
    if path.as_os_str() == "-" {
        stdout().write_all(text.as_bytes())?;
    } else {
        OutputKind::Calendar.check_overwrite(path)?;
        put_files(&[(path, text.as_bytes())])?;
    }
    Ok(Exit::Success)
}

fn render_list() -> String {
    let matters = Matter::ALL.map(|matter| format!("  {matter:<26} {}\n", matter.citation())).concat();
    let facts = Fact::ALL.map(|fact| format!("  {fact}\n")).concat();
    format!("Matters, with the provision that sets their time:\n{matters}\nDates that can be given:\n{facts}")
}

fn parse_office(name: &str) -> Result<Office, &'static str> {
    Office::ALL
        .into_iter()
        .find(|office| office.name() == name)
        .ok_or("expected president, senate, majilis or maslikhat")
}

fn parse_matter(name: &str) -> Result<Matter, &'static str> {
    Matter::from_name(name).ok_or("no such matter; see `saylau calendar --list`")
}

fn parse_fact(text: &str) -> Result<(Fact, Given), String> {
    let (name, value) = text.split_once('=').ok_or("expected FACT=DATE, such as voting-day=2004-09-19")?;
    let fact = Fact::from_name(name).ok_or_else(|| format!("no such date `{name}`; see `saylau calendar --list`"))?;
    Ok((fact, value.parse().map_err(|error| format!("{error}"))?))
}

fn parse_check_date(text: &str) -> Result<Given, &'static str> {
    match text.parse() {
        Ok(Given::Never) | Err(_) => Err("expected a date such as 2004-09-19, or 2004-09-19T20:00"),
        Ok(given) => Ok(given),
    }
}
