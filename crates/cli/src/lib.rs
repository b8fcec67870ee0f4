//! The `saylau` command line, with one module per subcommand. This crate reads the arguments, the clock and the
//! environment, calls the library crates and prints their results. Start with [`run`], then read `certify.rs` for the
//! main command.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

#![forbid(unsafe_code)]
#![warn(clippy::missing_errors_doc)]

mod arguments;
mod commands;
#[cfg(test)]
mod commands_page;
mod exit;
mod generator;
mod help;
mod options;
mod overwrite;
mod terminal;

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};

use clap::error::{ContextKind, ContextValue};
use clap::parser::ValueSource;
use clap::{ArgMatches, CommandFactory, FromArgMatches, ValueEnum};
use saylau_i18n::message::Message;
use saylau_report::shell_word;
use saylau_tally::Rule;
use saylau_tally::text::{Language, visible};

use crate::arguments::{Arguments, Command, Lang};
use crate::commands::{
    absences, audit, bench, calendar, certify, compare, completions, composition, diff, eligibility, example, export,
    generate, init, inspect, law, page, procedure, protocol, prove, sign, succession, tally, verify, vote,
};
use crate::exit::{Exit, Failure};
use crate::options::repeated::{self, option_values};
use crate::options::{limits, patterns, rules};
use crate::terminal::advice;
use crate::terminal::messages::{MessageFormat, print_failure};
use crate::terminal::output::{self, Colour};
use crate::terminal::prompt::{self, Attempt};

pub use crate::arguments::command_line;

static HAS_THREAD_POOL: AtomicBool = AtomicBool::new(false);

/// Returns the language of the locale. `saylau-desk` also uses it for terminal output.
pub fn language_of_locale() -> Language {
    Lang::from_locale().into()
}

/// Runs the program and returns its exit code. The first argument is the program name.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    ExitCode::from(prompt::run_with_answers(&Vec::from_iter(arguments), attempt) as u8)
}

/// Runs the program as if its output were piped and its locale English. Returns the exit code, stdout and stderr.
///
/// This lets tests share one process, so `arguments` must not contain an option that applies to the whole process:
/// `--quiet`, `--color`, `--max-bytes` or `--threads`.
pub fn run_captured(arguments: &[OsString]) -> (i32, [Vec<u8>; 2]) {
    output::capture(|| {
        let Attempt { exit, report, .. } = attempt(arguments);
        report();
        exit as i32
    })
}

/// Runs the command once, and prints its result.
fn attempt(arguments: &[OsString]) -> Attempt {
    let wants_json = option_values(arguments, "--message-format").any(|format| format == "json");
    let colour = option_values(arguments, "--color").find_map(|colour| Colour::from_str(colour, false).ok());
    // The help layout is slow to apply, and only help and error messages show it.
    let matches = Arguments::command()
        .try_get_matches_from(arguments)
        .or_else(|_| command_line().color(colour.unwrap_or_default().into()).try_get_matches_from(arguments));
    let raw_args = arguments.get(1..).unwrap_or_default();
    let parsed = matches.and_then(|matches| Ok((message_language(&matches), Arguments::from_arg_matches(&matches)?)));
    let (language, arguments) = match parsed {
        Ok(parsed) => parsed,
        Err(mut error) => {
            escape_arguments(&mut error);
            suggest_tally(&mut error);
            suggest_subcommand(&mut error);
            describe_rules(&mut error);
            let exit = if error.use_stderr() { Exit::BadInput } else { Exit::Success };
            if wants_json && error.use_stderr() {
                // clap's errors, like its help, are only available in English.
                let failure = Failure::from(Message::same(error.to_string().trim_end()));
                print_failure(&failure, Language::English, MessageFormat::Json);
            } else {
                // If stderr is closed, there is nowhere to report the error.
                let _ = if output::is_captured() { output::eprint(&error.to_string()) } else { error.print() };
            }
            return Attempt { exit, language: Language::English, questions: Vec::new(), report: Box::new(|| ()) };
        }
    };
    let format = arguments.message_format;
    let may_prompt = !arguments.no_input;
    match dispatch(arguments, raw_args) {
        Ok(exit) => Attempt { exit, language, questions: Vec::new(), report: Box::new(|| ()) },
        Err(failure) => {
            let questions =
                if format == MessageFormat::Text && !failure.is_undecided() { failure.questions() } else { &[] };
            let next = advice::for_questions(questions, raw_args);
            let (exit, questions) =
                (Exit::from_failure(&failure), if may_prompt { questions.to_vec() } else { Vec::new() });
            let report = move || {
                print_failure(&failure, language, format);
                if let Some(next) = next {
                    let _ = output::eprint(&format!("{}\n", next.get(language)));
                }
            };
            Attempt { exit, language, questions, report: Box::new(report) }
        }
    }
}

/// Escapes the control characters of the arguments that `error` repeats.
fn escape_arguments(error: &mut clap::Error) {
    for kind in [ContextKind::InvalidValue, ContextKind::InvalidArg, ContextKind::InvalidSubcommand] {
        if let Some(ContextValue::String(text)) = error.get(kind) {
            let text = visible(text).into_owned();
            error.insert(kind, ContextValue::String(text));
        }
    }
}

/// Suggests `saylau tally` if a file was given instead of a subcommand.
fn suggest_tally(error: &mut clap::Error) {
    if let Some(ContextValue::String(file)) = error.get(ContextKind::InvalidSubcommand)
        && Path::new(file).exists()
    {
        let tip = format!("to count this file, use `saylau tally {}`", shell_word(Path::new(file)));
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
}

/// Suggests the right subcommand for `import`, `count` and `report`. By spelling alone, clap would suggest `export` for
/// both `import` and `report`.
fn suggest_subcommand(error: &mut clap::Error) {
    let Some(ContextValue::String(name)) = error.get(ContextKind::InvalidSubcommand) else { return };
    let tip = match name.as_str() {
        "import" | "count" => "to import ballots and count them, use `saylau tally FILE`",
        "report" => "to write a certified report, use `saylau certify FILE`",
        _ => return,
    };
    error.remove(ContextKind::SuggestedSubcommand);
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
}

/// Adds a description of each rule to an error about `--rule`, because the names are not widely known.
fn describe_rules(error: &mut clap::Error) {
    if matches!(error.get(ContextKind::InvalidArg), Some(ContextValue::String(option)) if option == "--rule <RULE>") {
        let tip =
            |rule: &Rule| Some(format!("{}: {}", rule.name(), rules::rule_description(*rule)?.to_lowercase()).into());
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(Rule::DECIDING.iter().filter_map(tip).collect()));
    }
}

/// Returns the language for error messages: `--lang` if it was given, otherwise the locale's. The default of `--lang`
/// is ignored, because `protocol` defaults to Kazakh but its errors should not.
fn message_language(matches: &ArgMatches) -> Language {
    match (matches.try_get_one::<Lang>("lang"), matches.subcommand()) {
        (Ok(Some(lang)), _) if matches.value_source("lang") == Some(ValueSource::CommandLine) => (*lang).into(),
        (_, Some((_, matches))) => message_language(matches),
        _ => language_of_locale(),
    }
}

fn dispatch(mut arguments: Arguments, raw_args: &[OsString]) -> Result<Exit, Failure> {
    repeated::check(raw_args)?;
    // `--quiet` is global, so clap sees no conflict if it precedes the subcommand.
    if arguments.quiet && raw_args.iter().any(|argument| argument == "--steps") {
        return Err(saylau_job::contradiction("--quiet", "--steps").into());
    }
    // The command runs again after a prompt, and the global pool can be built only once.
    if let Some(threads) = arguments.threads
        && !HAS_THREAD_POOL.swap(true, Ordering::Relaxed)
    {
        rayon::ThreadPoolBuilder::new()
            .num_threads(usize::from(threads))
            .build_global()
            .map_err(std::io::Error::other)?;
    }
    limits::set(arguments.max_bytes);
    output::set(arguments.quiet, arguments.color);
    if cfg!(windows)
        && let Command::Certify(certify::Arguments { files, .. })
        | Command::Tally(tally::Arguments { files, .. })
        | Command::Inspect(inspect::Arguments { files, .. })
        | Command::Init(init::Arguments { files, .. })
        | Command::Bench(bench::Arguments { files, .. }) = &mut arguments.command
    {
        patterns::expand(files)?;
    }
    let (format, threads) = (arguments.message_format, arguments.threads);
    match &arguments.command {
        Command::Certify(arguments) => certify::run(arguments, raw_args, format),
        Command::Tally(arguments) => tally::run(arguments, raw_args, format),
        Command::Inspect(arguments) => inspect::run(arguments),
        Command::Init(arguments) => init::run(arguments),
        Command::Verify(arguments) => verify::run(arguments, format),
        Command::Diff(arguments) => diff::run(arguments, format),
        Command::Compare(arguments) => compare::run(arguments, format),
        Command::Prove(arguments) => prove::run(arguments),
        Command::Export(arguments) => export::run(arguments, format),
        Command::Protocol(arguments) => protocol::run(arguments),
        Command::Page(arguments) => page::run(arguments),
        Command::Audit(arguments) => audit::run(arguments),
        Command::Sign(arguments) => sign::run(arguments),
        Command::Example(arguments) => example::run(arguments),
        Command::Completions(arguments) => completions::run(arguments),
        Command::Generate(arguments) => generate::run(arguments),
        Command::Bench(arguments) => bench::run(arguments, threads),
        Command::Law(arguments) => law::run(arguments),
        Command::Calendar(arguments) => calendar::run(arguments),
        Command::Eligibility(arguments) => eligibility::run(arguments),
        Command::Composition(arguments) => composition::run(arguments),
        Command::Absences(arguments) => absences::run(arguments),
        Command::Succession(arguments) => succession::run(arguments),
        Command::Vote(arguments) => vote::run(arguments, format),
        Command::Procedure(arguments) => procedure::run(arguments),
    }
}
