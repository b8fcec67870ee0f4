//! Top-level command line arguments, shared value parsers and default output paths.

use std::iter;
use std::path::{Path, PathBuf};

use clap::{CommandFactory, Parser, Subcommand, ValueEnum};
use jiff::civil::Date;
use saylau_job::paths::{missing_output_error, sibling_result_path};
use saylau_record::disk::staging::parent;
use saylau_report::shell_word;
use saylau_sources::values;
use saylau_tally::text::Language;

use crate::commands::{
    absences, audit, bench, calendar, certify, compare, completions, composition, diff, eligibility, example, export,
    generate, init, inspect, law, page, procedure, protocol, prove, sign, succession, tally, verify, vote,
};
use crate::exit::Failure;
use crate::options::limits;
use crate::terminal::messages::MessageFormat;
use crate::terminal::output::{Colour, is_captured};

/// Counts ballots and certifies elections, under the Constitution of Kazakhstan or a custom rule.
#[derive(Parser)]
#[command(name = "saylau", version, subcommand_required = true, arg_required_else_help = true)]
pub(crate) struct Arguments {
    /// The number of threads; defaults to one per core. Does not affect the result
    // More than 512 threads only add contention, and a typo must not overload the machine.
    #[arg(long, global = true, help_heading = GLOBAL_HEADING, hide_short_help = true, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=512))]
    pub(crate) threads: Option<u16>,

    /// The format of errors and findings; json prints one object per line on standard error
    #[arg(long, global = true, help_heading = GLOBAL_HEADING, hide_short_help = true, value_name = "FORMAT", value_enum, default_value = "text")]
    pub(crate) message_format: MessageFormat,

    /// Print only the headline, warnings and errors
    #[arg(short, long, global = true, help_heading = GLOBAL_HEADING)]
    pub(crate) quiet: bool,

    /// Stop at a question instead of asking it on the terminal
    #[arg(long, global = true, help_heading = GLOBAL_HEADING, hide_short_help = true)]
    pub(crate) no_input: bool,

    /// When to use colour
    #[arg(long, global = true, help_heading = GLOBAL_HEADING, hide_short_help = true, value_name = "WHEN", value_enum, default_value = "auto")]
    pub(crate) color: Colour,

    /// The maximum uncompressed file size, such as 2000000, 512M or 2G; defaults to 512M, or 250 times the size of a
    /// compressed ballot file if larger
    #[arg(long, global = true, help_heading = GLOBAL_HEADING, hide_short_help = true, value_name = "BYTES", value_parser = limits::parse_size)]
    pub(crate) max_bytes: Option<u64>,

    #[command(subcommand)]
    pub(crate) command: Command,
}

#[derive(Subcommand)]
pub(crate) enum Command {
    /// Decide an election and write the result, with a report to sign and publish
    Certify(certify::Arguments),
    /// Count ballots or totals; with --kind or --rule, show who is elected
    Tally(tally::Arguments),
    /// Show the columns of a file and how they would be read
    Inspect(inspect::Arguments),
    /// Copy files into a new election folder and draft its election.toml
    Init(init::Arguments),
    /// Verify a result, alone or against its input files
    Verify(verify::Arguments),
    /// Prove that a station's figures are in a result
    Prove(prove::Arguments),
    /// Confirm an outcome by recounting sampled stations by hand
    Audit(audit::Arguments),
    /// Sign a result as a member of the commission, or attach a dissenting opinion
    Sign(sign::Arguments),
    /// Write a result's protocol, for the commission to print and sign
    Protocol(protocol::Arguments),
    /// Regenerate a result's report, for example after an upgrade
    Page(page::Arguments),
    /// Export a result as tidy tables and in the NIST Common Data Format
    Export(export::Arguments),
    /// Find what differs from another result, or from an observer's table
    Diff(diff::Arguments),
    /// Put the votes, shares and seats of two results side by side
    Compare(compare::Arguments),
    /// Write a small example election
    Example(example::Arguments),
    /// Generate stations, protocols and ballots that add up to a given result
    Generate(generate::Arguments),
    /// Measure how fast this machine counts ballots
    Bench(bench::Arguments),
    /// Show an article's rules, an edition of the law, or what changed
    Law(law::Arguments),
    /// Compute the legal deadlines for an event, or check a date
    Calendar(calendar::Arguments),
    /// Check who in a register may stand for office or vote
    Eligibility(eligibility::Arguments),
    /// Compute a Chamber's composition after an election
    Composition(composition::Arguments),
    /// Determine who succeeds a President who leaves office early
    Succession(succession::Arguments),
    /// Decide a vote of the Chambers or another body: quorum, preconditions, majority
    Vote(vote::Arguments),
    /// Count deputies' absences across several votes
    Absences(absences::Arguments),
    /// Trace a case through a procedure: past events, next steps and deadlines
    Procedure(procedure::Arguments),
    /// Generate shell completions
    Completions(completions::Arguments),
}

/// The help heading for global options.
const GLOBAL_HEADING: &str = "Global options";

/// Returns the command line definition, for example to generate man pages.
pub fn command_line() -> clap::Command {
    crate::help::apply_layout(Arguments::command())
}

/// An output language.
#[derive(Clone, Copy, ValueEnum)]
pub(crate) enum Lang {
    /// Kazakh
    Kk,
    /// Russian
    Ru,
    /// English
    En,
}

impl Lang {
    /// Returns the language of the first of `LC_ALL`, `LC_MESSAGES` and `LANG` that is set, falling back to the Windows
    /// locale. Unsupported languages map to English, as does any locale while the output is captured.
    pub(crate) fn from_locale() -> Self {
        let non_empty_var = |name| std::env::var(name).ok().filter(|value| !value.is_empty());
        let locale = ["LC_ALL", "LC_MESSAGES", "LANG"].into_iter().find_map(non_empty_var);
        #[cfg(windows)]
        let locale = locale.or_else(sys_locale::get_locale);
        // A locale name looks like `kk_KZ.UTF-8` or `kk-KZ`.
        let locale = if is_captured() { None } else { locale };
        match locale.unwrap_or_default().split(['_', '.', '@', '-']).next() {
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

/// The `--lang` option.
#[derive(Clone, Copy, clap::Args)]
pub(crate) struct LangArg {
    /// The output language; defaults to the locale
    #[arg(long, value_enum, default_value_t = Lang::from_locale(), hide_default_value = true)]
    lang: Lang,
}

impl From<LangArg> for Language {
    fn from(argument: LangArg) -> Self {
        argument.lang.into()
    }
}

/// Parses a date such as `2004-09-19` or `19.09.2004`.
pub(crate) fn parse_date(text: &str) -> Result<Date, &'static str> {
    values::day(text).ok_or(if values::days(text).len() > 1 {
        "the day and the month are ambiguous; write year-month-day, such as 2004-09-19"
    } else {
        "expected a date as year-month-day, such as 2004-09-19"
    })
}

/// Parses a positive integer.
pub(crate) fn parse_positive(text: &str) -> Result<u64, &'static str> {
    values::figure(text).filter(|number| *number > 0).ok_or("expected a whole number, such as 3")
}

/// Parses a whole number with an optional suffix, in either case, that multiplies it by its factor in `units`.
pub(crate) fn parse_with_unit(text: &str, units: &[(char, u64)]) -> Option<u64> {
    let text = text.to_ascii_lowercase();
    let suffixed = units.iter().find_map(|(suffix, factor)| Some((text.strip_suffix(*suffix)?, *factor)));
    let (digits, factor) = suffixed.unwrap_or((&text, 1));
    factor.checked_mul(digits.parse().ok()?)
}

/// Returns the sibling of `path` whose name is that of `path` followed by `suffix`, or `None` if `path` has no name.
pub(crate) fn sibling_path(path: &Path, suffix: &str) -> Option<PathBuf> {
    // A path such as `.` has no file name until it is canonicalised.
    let named = if path.file_name().is_some() { path.to_owned() } else { path.canonicalize().ok()? };
    let mut name = named.file_name()?.to_owned();
    name.push(suffix);
    Some(named.with_file_name(name))
}

/// Like [`sibling_path`], but returns a path that does not exist yet. If `town` exists, tries `town-2`, then `town-3`,
/// and so on.
pub(crate) fn unused_sibling_path(path: &Path, suffix: &str) -> Result<PathBuf, Failure> {
    let first = sibling_path(path, suffix).ok_or_else(missing_output_error)?;
    let numbered = (2..).filter_map(|number: u64| sibling_path(&first, &format!("-{number}")));
    let is_unused = |path: &PathBuf| path.symlink_metadata().is_err();
    Ok(iter::once(first.clone()).chain(numbered).find(is_unused).unwrap_or(first))
}

/// Returns `true` if `file` would be directly inside `folder`.
pub(crate) fn is_in_folder(file: &Path, folder: &Path) -> bool {
    parent(file).canonicalize().is_ok_and(|parent| folder.canonicalize().is_ok_and(|folder| parent == folder))
}

/// Returns the command that certifies the election in `folder` and writes the result next to it.
pub(crate) fn certify_command(folder: &Path) -> String {
    let result = sibling_result_path(folder);
    let folder: PathBuf = folder.components().collect();
    format!("saylau certify {} --out {}", shell_word(&folder), shell_word(&result))
}
