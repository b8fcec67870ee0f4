//! What can be typed on the command line.

use std::fmt::Write as _;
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
#[command(name = "saylau", version, after_help = EXIT_CODES, subcommand_required = true, arg_required_else_help = true)]
pub(crate) struct Arguments {
    /// How many threads to use; by default one for each core. The result is the same with any number
    // More threads than this only wait for each other, and a mistyped number must not bring a machine to its knees.
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=512))]
    pub(crate) threads: Option<u16>,

    /// Errors and findings as text for people, or as json for programs: one object a line on the error stream
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "FORMAT", value_enum, default_value = "text")]
    pub(crate) message_format: MessageFormat,

    /// Print the headline, warnings and errors only
    #[arg(short, long, global = true, help_heading = GLOBAL)]
    pub(crate) quiet: bool,

    /// When to print in colour
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "WHEN", value_enum, default_value = "auto")]
    pub(crate) color: Colour,

    /// The most text that one file may hold, such as 2000000, 512M or 2G; by default 512M, or 250 times the length of a packed file of
    /// ballots if that is more
    #[arg(long, global = true, help_heading = GLOBAL, hide_short_help = true, value_name = "BYTES", value_parser = limits::bytes)]
    pub(crate) max_bytes: Option<u64>,

    #[command(subcommand)]
    pub(crate) command: Command,
}

const EXIT_CODES: &str = "\
Exit codes:
  0  done
  1  a verification found something that does not agree
  2  the input or the command line is wrong; nothing was written
  3  the election cannot be certified as it stands; no result was written
  4  everything was written, but what was to be printed could not be";

#[derive(Debug, Subcommand)]
pub(crate) enum Command {
    /// Decide an election and write the result, with a report to sign and publish
    Certify(certify::Arguments),
    /// Import ballots or results and count them; with --kind or --rule, say who is elected
    Tally(tally::Arguments),
    /// Show what a file holds: its columns, what they seem to mean, and which of them add up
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
    /// Make an election to rehearse with: stations, protocols and ballots that add up to a given result
    Generate(generate::Arguments),
    /// Measure how fast this machine counts ballots
    Bench(bench::Arguments),
    /// Show the rules of an article, the parameters in force on a day, or what changed between two editions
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

/// What the help begins with: a command for each of the three jobs.
const JOBS: &str = "\
Import ballots and count them:
  saylau tally president/ballots.csv
Certify a result:
  saylau certify president/ballots.csv --kind president --date 1999-01-10
Benchmark this machine:
  saylau bench

`saylau example president` writes that file. `saylau help COMMAND` shows more examples,
and docs/README.md is the manual.";

/// The help of a command. Its example comes first, where it is seen without scrolling past the options.
const COMMAND_HELP: &str = "{about-with-newline}\n{usage-heading} {usage}{after-help}\n\n{all-args}";

/// The commands by what people hold in their hands.
pub(crate) const GROUPS: [(&str, &[&str]); 6] = [
    ("Files", &["tally", "inspect", "init", "certify"]),
    ("A result", &["verify", "diff", "prove", "audit", "sign", "protocol", "page", "export"]),
    ("A vote of Parliament", &["vote", "absences", "procedure", "composition"]),
    ("A question about the law", &["law", "calendar", "eligibility", "succession"]),
    ("To try things out", &["example", "generate", "bench"]),
    ("Your shell", &["completions"]),
];

/// What can be typed on the command line, its commands in groups: for those who make manual pages of it.
pub fn command_line() -> clap::Command {
    let command =
        Arguments::command().mut_subcommands(|command| crate::short_help::shorten(command).help_template(COMMAND_HELP));
    let mut commands = String::new();
    for (group, names) in GROUPS {
        let _ = writeln!(commands, "{group}:");
        for command in names.iter().filter_map(|name| command.find_subcommand(name)) {
            let about = command.get_about().map(ToString::to_string).unwrap_or_default();
            let _ = writeln!(commands, "  {:12} {about}", command.get_name());
        }
        commands.push('\n');
    }
    let top = format!("{{about-with-newline}}\n{JOBS}\n\n{{usage-heading}} {{usage}}");
    command.help_template(format!("{top}\n\n{commands}Options:\n{{options}}{{after-help}}"))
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_command_stands_in_one_group() {
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        let command = Arguments::command();
        let mut all: Vec<&str> = command.get_subcommands().map(clap::Command::get_name).collect();
        grouped.sort_unstable();
        all.sort_unstable();
        assert_eq!(grouped, all);
    }

    /// The lines of the examples in the help of all commands.
    fn examples() -> Vec<String> {
        let command = Arguments::command();
        let helps = command
            .get_subcommands()
            .filter_map(|command| Some(command.get_after_long_help().or(command.get_after_help())?.to_string()));
        helps
            .flat_map(|help| help.lines().filter(|line| line.starts_with("  ")).map(str::to_owned).collect::<Vec<_>>())
            .collect()
    }

    #[test]
    fn an_example_is_no_wider_than_a_terminal_and_names_no_file_of_the_source_code() {
        let examples = examples();
        assert!(examples.len() > 60, "{examples:#?}");
        let wrong = |line: &&String| line.chars().count() >= 80 || line.contains("fixtures");
        assert_eq!(examples.iter().filter(wrong).collect::<Vec<_>>(), [""; 0]);
    }
}
