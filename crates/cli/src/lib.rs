//! The `saylau` command line, with one module for each subcommand. It reads the arguments, the clock and the
//! environment, calls the crates that do the work, and prints their answers. Begin with [`run`], then read `certify.rs`
//! for the main command.
//!
//! This crate is internal to Saylau. Use `saylau-ingest`, `saylau-tally` and `saylau-report`, or `saylau`.

#![forbid(unsafe_code)]

mod absences;
mod advice;
mod arguments;
mod audit;
mod ballots;
mod bench;
mod calendar;
mod certify;
#[cfg(test)]
mod commands_page;
mod commission;
mod completions;
mod composition;
mod decisions;
mod diff;
mod drafting;
mod eligibility;
mod example;
mod exit;
mod export;
mod generate;
mod help;
mod init;
mod inspect;
mod law;
mod limits;
mod messages;
mod outcome;
mod output;
mod own_output;
mod page;
mod patterns;
mod procedure;
mod progress;
mod protocol;
mod prove;
mod ranked;
mod reading;
#[cfg(test)]
mod released;
mod rules;
mod sign;
mod succession;
mod tally;
#[cfg_attr(feature = "pdf", allow(dead_code, reason = "one says that there is no PDF"))]
mod texts;
mod verify;
mod vote;
mod wrap;

use std::ffi::OsString;
use std::path::Path;
use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue};
use clap::parser::ValueSource;
use clap::{ArgMatches, FromArgMatches, ValueEnum};
use saylau_inspect::DraftRule;
use saylau_report::shell_word;
use saylau_tally::message::Message;
use saylau_tally::text::Language;

pub use crate::arguments::command_line;
use crate::arguments::{Arguments, Command, Lang};
use crate::exit::{Exit, Failure};
use crate::messages::{MessageFormat, say_failure};
use crate::output::Colour;

/// The language of the locale, in which the desk speaks to its terminal too.
#[doc(hidden)]
pub fn language_of_locale() -> Language {
    Lang::of_locale().into()
}

/// Runs the program with the arguments of its command line, its own name first, and returns its exit code.
pub fn run(arguments: impl IntoIterator<Item = OsString>) -> ExitCode {
    let arguments: Vec<OsString> = arguments.into_iter().collect();
    let asked_for_json = given(&arguments, "--message-format").is_some_and(|format| format == "json");
    let colour = given(&arguments, "--color").and_then(|colour| Colour::from_str(&colour, false).ok());
    let matches = command_line().color(colour.unwrap_or_default().into()).try_get_matches_from(&arguments);
    let typed = arguments.get(1..).unwrap_or_default();
    let read = matches.and_then(|matches| Ok((language(&matches), Arguments::from_arg_matches(&matches)?)));
    let (language, arguments) = match read {
        Ok(read) => read,
        Err(mut error) => {
            suggest_a_count(&mut error);
            suggest_the_job(&mut error);
            explain_the_rules(&mut error);
            let exit = if error.use_stderr() { Exit::BadInput } else { Exit::Done };
            if asked_for_json && error.use_stderr() {
                // What clap says is in English, as its help is.
                let failure = Failure::from(Message::same(error.to_string().trim_end()));
                say_failure(&failure, Language::English, MessageFormat::Json);
                return exit.into();
            }
            // Nobody is left to tell where even the error stream is closed.
            let _ = error.print();
            return exit.into();
        }
    };
    let format = arguments.message_format;
    match dispatch(arguments, typed) {
        Ok(exit) => exit.into(),
        // A reader that has seen enough closes the pipe: `saylau tally big.csv | head`.
        Err(failure) if exit::is_broken_pipe(&failure) => Exit::Done.into(),
        Err(failure) => {
            say_failure(&failure, language, format);
            if let Some(next) = advice::answer(failure.questions(), &advice::typed(typed))
                .filter(|_| format == MessageFormat::Text && !failure.is_undecided())
            {
                let _ = output::eprint(&format!("{}\n", next.get(language)));
            }
            Exit::of(&failure).into()
        }
    }
}

/// Says how a file is counted, where one was named in the place of a command.
fn suggest_a_count(error: &mut clap::Error) {
    if let Some(ContextValue::String(file)) = error.get(ContextKind::InvalidSubcommand)
        && Path::new(file).exists()
    {
        let tip = format!("to count what is in it, use `saylau tally {}`", shell_word(Path::new(file)));
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
}

/// Leads from the name of a job to its command. By spelling alone, `import` and `report` would both lead to `export`.
fn suggest_the_job(error: &mut clap::Error) {
    let Some(ContextValue::String(typed)) = error.get(ContextKind::InvalidSubcommand) else { return };
    let tip = match typed.as_str() {
        "import" | "count" => "to import ballots and count them, use `saylau tally FILE`",
        "report" => "to write a certified report, use `saylau certify FILE`",
        _ => return,
    };
    error.remove(ContextKind::SuggestedSubcommand);
    error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
}

/// Few know the rules by these names.
fn explain_the_rules(error: &mut clap::Error) {
    if matches!(error.get(ContextKind::InvalidArg), Some(ContextValue::String(option)) if option == "--rule <RULE>") {
        let tip =
            |rule: &DraftRule| Some(format!("{}: {}", rule.name(), drafting::meaning(*rule)?.to_lowercase()).into());
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(DraftRule::ALL.iter().filter_map(tip).collect()));
    }
}

/// The language that was asked for, else that of the locale: a protocol is in Kazakh where nothing is asked, an error about it is not.
fn language(matches: &ArgMatches) -> Language {
    match (matches.try_get_one::<Lang>("lang"), matches.subcommand()) {
        (Ok(Some(lang)), _) if matches.value_source("lang") == Some(ValueSource::CommandLine) => (*lang).into(),
        (_, Some((_, matches))) => language(matches),
        _ => Lang::of_locale().into(),
    }
}

/// The value of an option on a command line that may not be readable as a whole.
fn given(arguments: &[OsString], option: &str) -> Option<String> {
    let behind = arguments.iter().position(|argument| argument == option).and_then(|at| arguments.get(at + 1));
    let joined = || arguments.iter().find_map(|one| one.to_str()?.strip_prefix(option)?.strip_prefix('='));
    behind.and_then(|value| value.to_str()).or_else(joined).map(str::to_owned)
}

fn dispatch(mut arguments: Arguments, typed: &[OsString]) -> Result<Exit, Failure> {
    if let Some(threads) = arguments.threads {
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
    match arguments.command {
        Command::Certify(certify) => certify::run(&certify, typed, arguments.message_format),
        Command::Tally(tally) => tally::run(&tally, typed, arguments.message_format),
        Command::Inspect(arguments) => inspect::run(&arguments),
        Command::Init(arguments) => init::run(&arguments),
        Command::Verify(verify) => verify::run(&verify, arguments.message_format),
        Command::Diff(diff) => diff::run(&diff, arguments.message_format),
        Command::Prove(arguments) => prove::run(&arguments),
        Command::Export(arguments) => export::run(&arguments),
        Command::Protocol(arguments) => protocol::run(&arguments),
        Command::Page(arguments) => page::run(&arguments),
        Command::Audit(arguments) => audit::run(&arguments),
        Command::Sign(arguments) => sign::run(&arguments),
        Command::Example(arguments) => example::run(&arguments),
        Command::Completions(arguments) => completions::run(&arguments),
        Command::Generate(arguments) => generate::run(&arguments),
        Command::Bench(bench) => bench::run(&bench, arguments.threads),
        Command::Law(arguments) => law::run(&arguments),
        Command::Calendar(arguments) => calendar::run(&arguments),
        Command::Eligibility(arguments) => eligibility::run(&arguments),
        Command::Composition(arguments) => composition::run(&arguments),
        Command::Absences(arguments) => absences::run(&arguments),
        Command::Succession(arguments) => succession::run(&arguments),
        Command::Vote(vote) => vote::run(&vote, arguments.message_format),
        Command::Procedure(arguments) => procedure::run(&arguments),
    }
}
