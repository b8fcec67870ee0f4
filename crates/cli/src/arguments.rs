//! What can be typed on the command line.

use std::iter;
use std::path::{Path, PathBuf};

use clap::{CommandFactory, Parser, Subcommand, ValueEnum};
use jiff::civil::Date;
use saylau_job::paths::{nameless, result_beside};
use saylau_parliament::calendar::Office;
use saylau_report::shell_word;
use saylau_tally::text::Language;

use crate::exit::Failure;
use crate::messages::MessageFormat;
use crate::output::Colour;
use crate::{
    absences, audit, bench, calendar, certify, completions, composition, diff, eligibility, example, export, generate,
    init, inspect, law, limits, page, procedure, protocol, prove, sign, succession, tally, verify, vote,
};

/// Counts ballots and certifies elections, under the Constitution of Kazakhstan or by a rule you name.
#[derive(Debug, Parser)]
#[command(name = "saylau", version, subcommand_required = true, arg_required_else_help = true)]
pub(crate) struct Arguments {
    /// The number of threads; by default one for each core. It does not affect the result
    // More threads than this only wait for each other, and a mistyped number must not bring a machine to its knees.
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=512))]
    pub(crate) threads: Option<u16>,

    /// The format of errors and findings; json prints one object per line on standard error
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "FORMAT", value_enum, default_value = "text")]
    pub(crate) message_format: MessageFormat,

    /// Print the headline, warnings and errors only
    #[arg(short, long, global = true, help_heading = GLOBAL)]
    pub(crate) quiet: bool,

    /// When to print in colour
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "WHEN", value_enum, default_value = "auto")]
    pub(crate) color: Colour,

    /// The maximum uncompressed size of a file, such as 2000000, 512M or 2G; by default 512M, or 250 times the size of a
    /// compressed ballot file if that is more
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "BYTES", value_parser = limits::bytes)]
    pub(crate) max_bytes: Option<u64>,

    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Decide an election and write the result, with a report to sign and publish
    Certify(certify::Arguments),
    /// Count ballots or totals; with --kind or --rule, say who is elected
    Tally(tally::Arguments),
    /// Show the columns of a file and how they would be read
    Inspect(inspect::Arguments),
    /// Copy files into a new election folder and draft its election.toml
    Init(init::Arguments),
    /// Check a result, alone or against the files it was made from
    Verify(verify::Arguments),
    /// Prove that a station's figures are in a result
    Prove(prove::Arguments),
    /// Confirm an outcome by counting a few stations again by hand
    Audit(audit::Arguments),
    /// Sign a result as a member of the commission, or attach a dissenting opinion
    Sign(sign::Arguments),
    /// Write the protocol of a result, for the commission to print and sign
    Protocol(protocol::Arguments),
    /// Write the report of a result again, for example after an upgrade
    Page(page::Arguments),
    /// Export a result as tidy tables and in the Common Data Format of NIST
    Export(export::Arguments),
    /// Compare a result with another, or with an observer's table
    Diff(diff::Arguments),
    /// Write a small election to try the program with
    Example(example::Arguments),
    /// Generate stations, protocols and ballots that add up to a given result
    Generate(generate::Arguments),
    /// Measure how fast this machine counts ballots
    Bench(bench::Arguments),
    /// Show the rules of an article, an edition of the law, or what changed
    Law(law::Arguments),
    /// Find the lawful dates that follow from an event, or check a date
    Calendar(calendar::Arguments),
    /// Check who in a register may stand for an office, or may vote
    Eligibility(eligibility::Arguments),
    /// Work out who sits in a Chamber after an election
    Composition(composition::Arguments),
    /// Find who takes over the powers of a President who leaves office early
    Succession(succession::Arguments),
    /// Decide a vote of the Chambers or another body: quorum, preconditions, majority
    Vote(vote::Arguments),
    /// Count how often deputies were absent, over several votes
    Absences(absences::Arguments),
    /// Follow a case through a procedure: what happened, what may follow, by when
    Procedure(procedure::Arguments),
    /// Print completions of commands and options for a shell
    Completions(completions::Arguments),
}

/// The heading of the options that every command has.
const GLOBAL: &str = "Options of every command";

/// Returns the definition of the command line, for example to make manual pages.
pub fn command_line() -> clap::Command {
    crate::help::lay_out(Arguments::command())
}

/// A language of the documents.
#[derive(Clone, Copy, Debug, ValueEnum)]
pub(crate) enum Lang {
    /// Kazakh
    Kk,
    /// Russian
    Ru,
    /// English
    En,
}

impl Lang {
    /// The language of the first of `LC_ALL`, `LC_MESSAGES` and `LANG` that is set, else that of Windows; English where
    /// it is another.
    pub(crate) fn of_locale() -> Self {
        let set = |name| std::env::var(name).ok().filter(|value| !value.is_empty());
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(set);
        #[cfg(windows)]
        let locale = locale.or_else(sys_locale::get_locale);
        Self::of(&locale.unwrap_or_default())
    }

    /// The language of a locale such as `kk_KZ.UTF-8` or `kk-KZ`.
    fn of(locale: &str) -> Self {
        match locale.split(['_', '.', '@', '-']).next() {
            Some("kk") => Self::Kk,
            Some("ru") => Self::Ru,
            _ => Self::En,
        }
    }
}

impl From<Lang> for Language {
    fn from(lang: Lang) -> Self {
        match lang {
            Lang::Kk => Self::Kazakh,
            Lang::Ru => Self::Russian,
            Lang::En => Self::English,
        }
    }
}

/// A day as files and documents write it.
pub(crate) fn day(text: &str) -> Result<Date, String> {
    // With dots the day stands first everywhere.
    let with_dots = match text.split('.').collect::<Vec<_>>()[..] {
        [day, month, year] if year.len() == 4 => format!("{year}-{month:0>2}-{day:0>2}"),
        _ => text.to_owned(),
    };
    with_dots.parse().map_err(|_| "expected a day as year-month-day, such as 2004-09-19".to_owned())
}

/// A whole number that is not 0.
pub(crate) fn number(text: &str) -> Result<u64, &'static str> {
    text.parse().ok().filter(|number| *number > 0).ok_or("expected a whole number, such as 3")
}

/// An office by its name.
pub(crate) fn office(name: &str) -> Result<Office, &'static str> {
    let office = Office::ALL.into_iter().find(|office| office.name() == name);
    office.ok_or("expected president, senate, majilis or maslikhat")
}

/// What belongs to the file or folder `path` and has no name of its own: it lies beside it, with `ending` behind the name.
pub(crate) fn beside(path: &Path, ending: &str) -> Option<PathBuf> {
    // A folder such as `.` has its name in its full path only.
    let named = if path.file_name().is_some() { path.to_owned() } else { path.canonicalize().ok()? };
    let mut name = named.file_name()?.to_owned();
    name.push(ending);
    Some(named.with_file_name(name))
}

/// A new folder beside `path`: where there is a `town` already, it is `town-2`, then `town-3`.
pub(crate) fn new_beside(path: &Path, ending: &str) -> Result<PathBuf, Failure> {
    let first = beside(path, ending).ok_or_else(nameless)?;
    let numbered = (2..).filter_map(|number: u64| beside(&first, &format!("-{number}")));
    let free = |path: &PathBuf| path.symlink_metadata().is_err();
    Ok(iter::once(first.clone()).chain(numbered).find(free).unwrap_or(first))
}

/// The command that certifies the election in a folder, with the result beside it.
pub(crate) fn certify_command(folder: &Path) -> String {
    let result = result_beside(folder);
    let folder: PathBuf = folder.components().collect();
    format!("saylau certify {} --out {}", shell_word(&folder), shell_word(&result))
}
