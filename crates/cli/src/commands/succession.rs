//! `saylau succession`: determines who takes over from a President who leaves office early (Art. 48).

use clap::ValueEnum;
use jiff::civil::Date;
use saylau_i18n::message::msg;
use saylau_parliament::answers::render_succession;
use saylau_parliament::succession::{Able, Cause, Outcome, succession};

use crate::arguments::LangArg;
use crate::exit::{Exit, Failure};
use crate::terminal::output::print_json_or;

const EXAMPLE: &str = "\
Examples:
  saylau succession --cause resignation --on 2019-03-20 \\
      --term-end 2020-04-29 --senate-chair able
  saylau succession --cause death --on 2004-03-20 --senate-chair unable \\
      --majilis-chair able --lang ru

State whether each official can take over; `unable` also covers a vacant office. Without this, no successor is named.

Exit codes: 0 the successor is named, or the article does not apply; 3 it cannot be established, or the Constitution does not say.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// Why the President leaves: release (for illness), discharge (for high treason), death or resignation
    #[arg(long, value_parser = parse_cause)]
    cause: Cause,
    /// The date on which the powers pass
    #[arg(long, value_name = "DATE")]
    on: Date,
    /// The last day of the President's term, until which the successor serves
    #[arg(long, value_name = "DATE")]
    term_end: Option<Date>,
    /// Whether the Chairperson of the Senate is able to take over
    #[arg(long, value_enum)]
    senate_chair: Option<Ability>,
    /// Whether the Chairperson of the Majilis is able to take over
    #[arg(long, value_enum)]
    majilis_chair: Option<Ability>,
    /// Whether the Prime Minister is able to take over
    #[arg(long, value_enum)]
    prime_minister: Option<Ability>,
    /// Print JSON instead of text: the successor and the reasoning
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

/// Whether an official in the line of succession can take over.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum Ability {
    /// Can take over the powers
    Able,
    /// Cannot, or the office is vacant
    Unable,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    if arguments.term_end.is_some_and(|end| end < arguments.on) {
        return Err(msg!("term-ends-too-early").into());
    }
    let is_able = |ability: Option<Ability>| ability.map(|ability| ability == Ability::Able);
    let able = Able {
        senate_chair: is_able(arguments.senate_chair),
        majilis_chair: is_able(arguments.majilis_chair),
        prime_minister: is_able(arguments.prime_minister),
    };
    let succession = succession(arguments.cause, arguments.on, arguments.term_end, able)?;
    print_json_or(arguments.json, &succession, || render_succession(&succession, arguments.lang.into()))?;
    Ok(match succession.outcome {
        Outcome::Successor { .. } | Outcome::NotApplicable => Exit::Success,
        Outcome::CannotBeEstablished { .. } | Outcome::Unresolved => Exit::Undecided,
    })
}

fn parse_cause(name: &str) -> Result<Cause, &'static str> {
    Cause::from_name(name).ok_or("expected release, discharge, death or resignation")
}
