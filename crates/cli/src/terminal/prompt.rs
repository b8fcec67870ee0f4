//! Asks the questions of `tally`, `certify` and `init` on a terminal.
//!
//! An answer is a set of options, which are added to the command line before the command is run again. A prompt
//! therefore has exactly the effect of the printed command.

use std::ffi::OsString;
use std::io::{self, IsTerminal, Write as _};
use std::{fs, iter};

use clap::{Arg, ArgAction, Command};
use dialoguer::Input;
use saylau_i18n::message::msg;
use saylau_ingest::import::{DraftChoices, split_name};
use saylau_job::{Answer, Question, contradicts};
use saylau_tally::text::{Language, visible};

use super::advice::shell_join;
use super::output::{eprint, stderr, stdout};
use crate::arguments::command_line;
use crate::exit::Exit;

/// The outcome of running a command once.
pub(crate) struct Attempt {
    pub exit: Exit,
    /// The language of messages.
    pub language: Language,
    /// The questions that stopped the command and may be asked.
    pub questions: Vec<Question>,
    /// Prints why the command stopped. It is only called if the questions are not answered.
    pub report: Box<dyn FnOnce()>,
}

/// Calls `attempt` until no question is left or the user stops. If any was answered, prints the command with the answers.
pub(crate) fn run_with_answers(typed: &[OsString], attempt: fn(&[OsString]) -> Attempt) -> Exit {
    let mut arguments = typed.to_vec();
    loop {
        let Attempt { exit, language, questions, report } = attempt(&arguments);
        // Treat a terminal I/O error as no answer.
        if ask_all(&questions, &mut arguments, language).unwrap_or(false) {
            continue;
        }
        report();
        if arguments != typed {
            let (text, command) = (msg!("repeat-answers-command"), shell_join(&arguments[1..]));
            // The command is not wrapped, so that it can be copied.
            let _ = writeln!(stderr(), "\n{}\n  saylau {}", text.get(language), visible(&command));
        }
        return exit;
    }
}

/// Asks the questions that options can answer, and adds the answers to `arguments`. Returns `true` if there were any
/// and all were answered.
fn ask_all(questions: &[Question], arguments: &mut Vec<OsString>, language: Language) -> io::Result<bool> {
    let is_terminal = io::stdin().is_terminal() && stdout().is_terminal() && stderr().is_terminal();
    if questions.is_empty() || !is_terminal || arguments.iter().any(is_stream) {
        return Ok(false);
    }
    let Some(command) = subcommand(arguments) else { return Ok(false) };
    let (mut chosen, mut is_answered) = (Vec::<&Answer>::new(), false);
    for question in questions {
        let answers = question.answers();
        let is_chosen = |answer: &Answer| chosen.iter().any(|other| other.options().eq(answer.options()));
        if answers.is_empty() || answers.iter().filter(|answer| answer.is_complete()).any(is_chosen) {
            continue;
        }
        loop {
            let Some(number) = choose(question, language)? else { return Ok(false) };
            let options = match answers.get(number) {
                Some(answer) => fill_in(answer)?,
                None => choose_roles(question, language)?,
            };
            let answered = with_options(arguments, &command, &options);
            match command_line().try_get_matches_from(&answered) {
                Ok(_) => {
                    *arguments = answered;
                    chosen.extend(answers.get(number));
                    is_answered = true;
                    break;
                }
                Err(error) => eprint(&format!("{}\n", error.to_string().lines().next().unwrap_or_default()))?,
            }
        }
    }
    if is_answered {
        eprint("\n")?;
    }
    Ok(is_answered)
}

/// Returns `true` if an argument names a pipe or a device, which cannot be read a second time.
fn is_stream(argument: &OsString) -> bool {
    let value = argument.to_str().and_then(|text| Some(text.strip_prefix("--")?.split_once('=')?.1));
    let path = value.map_or(argument.as_os_str(), AsRef::as_ref);
    path == "-" || fs::metadata(path).is_ok_and(|file| !file.is_file() && !file.is_dir())
}

/// Returns the definition of the subcommand, including the global options, if it is one that prompts.
fn subcommand(arguments: &[OsString]) -> Option<Command> {
    let mut program = command_line();
    program.build();
    let matches = program.try_get_matches_from_mut(arguments).ok()?;
    let name = matches.subcommand_name().filter(|name| matches!(*name, "tally" | "certify" | "init"))?;
    program.find_subcommand(name).cloned()
}

/// Lets the user choose an answer, and returns its index. The one after the last is to choose the roles. Returns `None` if they stop. There is no default, so that pressing
/// Enter cannot dismiss a question.
fn choose(question: &Question, language: Language) -> io::Result<Option<usize>> {
    let answers = question.answers();
    let line = |(number, answer): (usize, &Answer)| {
        let options: Vec<OsString> = answer.options().flat_map(|(name, value)| option_args(name, value)).collect();
        format!("  {number}  {} ({})", answer.meaning(language), shell_join(&options))
    };
    let stop = format!("  0  {}", msg!("choice-stop").get(language));
    let last = answers.len() + usize::from(!question.columns().is_empty());
    let roles = (last > answers.len()).then(|| format!("  {last}  {}", msg!("choice-choose-roles").get(language)));
    let columns = question.columns().iter().map(|column| column.get(language).to_owned());
    let lines = iter::once(question.text(language).to_owned())
        .chain(columns)
        .chain((1..).zip(answers).map(line))
        .chain(roles)
        .chain([stop]);
    eprint(&format!("\n{}\n", lines.map(|line| visible(&line).into_owned()).collect::<Vec<_>>().join("\n")))?;
    Ok(read_number(msg!("prompt-answer").get(language), last, language)?.checked_sub(1))
}

/// Reads a number from 0 to `last`. Fails at the end of input.
fn read_number(prompt: &str, last: usize, language: Language) -> io::Result<usize> {
    loop {
        eprint(&format!("{prompt}: "))?;
        let line = io::stdin().lines().next().ok_or(io::ErrorKind::UnexpectedEof)??;
        match line.trim().parse() {
            Ok(number) if number <= last => return Ok(number),
            _ => eprint(&format!("{}\n", msg!("prompt-number-range", last).get(language)))?,
        }
    }
}

/// Lets the user choose a role for each column, and returns the options that state them.
fn choose_roles(question: &Question, language: Language) -> io::Result<Vec<(&'static str, String)>> {
    let roles = [
        ("none", msg!("choice-not-needed")),
        ("choice", msg!("menu-choice")),
        ("votes", msg!("menu-votes")),
        ("option", msg!("menu-option")),
        ("station", msg!("menu-station")),
        ("constituency", msg!("menu-constituency")),
        ("region", msg!("menu-region")),
        ("ballot", msg!("menu-ballot")),
        ("voter", msg!("menu-voter")),
        ("weight", msg!("menu-weight")),
        ("invalid", msg!("choice-spoilt-ballots")),
        ("on_list", msg!("menu-on-list")),
    ];
    let lines: Vec<String> = (0..)
        .zip(&roles)
        .map(|(number, (_, meaning)): (usize, _)| format!("{number:>4}  {}\n", meaning.get(language)))
        .collect();
    eprint(&format!("\n{}", lines.concat()))?;
    let mut columns = vec![Vec::new(); roles.len()];
    for (position, line) in (1_usize..).zip(question.columns()) {
        columns[read_number(visible(line.get(language)).trim(), roles.len() - 1, language)?].push(position.to_string());
    }
    let stated = roles.iter().zip(columns).filter(|(_, columns)| !columns.is_empty());
    Ok(stated.map(|((role, _), columns)| ("column", format!("{role}={}", columns.join(",")))).collect())
}

/// Returns the options of an answer, with the user's value for each placeholder.
fn fill_in(answer: &Answer) -> io::Result<Vec<(&str, String)>> {
    let mut options = Vec::new();
    for (index, (name, value)) in answer.options().enumerate() {
        let (prefix, last) = value.split_at(value.rfind('=').map_or(0, |at| at + 1));
        let is_placeholder = |first| index == first || (index > first && last.ends_with(char::is_uppercase));
        let value = if answer.first_placeholder().is_some_and(is_placeholder) {
            Input::new().with_prompt(visible(&format!("--{name} {value}"))).with_initial_text(prefix).interact_text()?
        } else {
            value.to_owned()
        };
        options.push((name, value));
    }
    Ok(options)
}

/// Returns the command line arguments for an option and its value.
fn option_args(name: &str, value: &str) -> Vec<OsString> {
    if value.starts_with('-') {
        vec![format!("--{name}={value}").into()]
    } else {
        vec![format!("--{name}").into(), value.into()]
    }
}

/// Returns `arguments` with `options` added, and without the earlier options that these replace.
fn with_options(arguments: &[OsString], command: &Command, options: &[(&str, String)]) -> Vec<OsString> {
    let takes_value = |option: &Arg| option.get_action().takes_values();
    let (mut kept, mut rest) = (Vec::new(), arguments);
    while let Some(first) = rest.first().filter(|argument| *argument != "--") {
        let text = first.to_string_lossy();
        let (name, inline) = text.split_once('=').map_or((&*text, None), |(name, value)| (name, Some(value)));
        let earlier = name.strip_prefix("--").and_then(|name| find_option(command, name));
        let length = if inline.is_none() && earlier.is_some_and(takes_value) { rest.len().min(2) } else { 1 };
        let (typed, after) = rest.split_at(length);
        let value = typed.get(1).map_or(inline.unwrap_or_default().into(), |value| value.to_string_lossy());
        let is_replaced = |earlier| options.iter().any(|(name, new)| replaces(command, (name, new), (earlier, &value)));
        if !earlier.is_some_and(is_replaced) {
            kept.extend_from_slice(typed);
        }
        rest = after;
    }
    for (name, value) in options {
        if find_option(command, name).is_none_or(takes_value) {
            kept.extend(option_args(name, value));
        } else if !matches!(value.as_str(), "false" | "no") {
            kept.push(format!("--{name}").into());
        }
    }
    kept.extend_from_slice(rest);
    kept
}

fn find_option<'c>(command: &'c Command, name: &str) -> Option<&'c Arg> {
    let is_named = |option: &&Arg| {
        option.get_long() == Some(name) || option.get_all_aliases().is_some_and(|aliases| aliases.contains(&name))
    };
    command.get_arguments().find(is_named)
}

/// Returns `true` if an option repeats or contradicts an earlier one.
fn replaces(command: &Command, (name, value): (&str, &str), (earlier, earlier_value): (&Arg, &str)) -> bool {
    let (Some(option), Some(earlier_name)) = (find_option(command, name), earlier.get_long()) else { return false };
    let is_repeatable = matches!(option.get_action(), ArgAction::Append);
    let excludes = |one, other| command.get_arg_conflicts_with(one).contains(&other);
    let is_same_question =
        DraftChoices::PER_QUESTION.contains(&name) && split_name(value).0 == split_name(earlier_value).0;
    (option == earlier && (!is_repeatable || value == earlier_value || is_same_question))
        || excludes(option, earlier)
        || excludes(earlier, option)
        || matches!((name, earlier_name), ("kind", "rule") | ("rule", "kind"))
        || contradicts((name, value), (earlier_name, earlier_value))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answered(typed: &str, options: &[(&str, &str)]) -> String {
        let arguments: Vec<OsString> = iter::once("saylau").chain(typed.split(' ')).map(Into::into).collect();
        let options: Vec<_> = options.iter().map(|(name, value)| (*name, (*value).to_owned())).collect();
        let answered = with_options(&arguments, &subcommand(&arguments).expect("it prompts"), &options);
        command_line().try_get_matches_from(&answered).expect("the answered command is valid");
        answered[1..].iter().map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn answer_replaces_contradicting_options() {
        assert_eq!(answered("tally --seats=1 v.csv", &[("seats", "2")]), "tally v.csv --seats 2");
        assert_eq!(answered("tally v.csv --rule plurality", &[("kind", "senate")]), "tally v.csv --kind senate");
        let typed = "tally v.csv --column choice=2 --column station=1";
        assert_eq!(answered(typed, &[("column", "region=2")]), "tally v.csv --column station=1 --column region=2");
        let typed = "tally v.csv --only s=a --only s=b";
        assert_eq!(answered(typed, &[("skip", "s=a")]), "tally v.csv --only s=b --skip s=a");
    }

    #[test]
    fn answer_is_parsed_as_an_option() {
        assert_eq!(answered("tally -- --seats", &[("seats", "2")]), "tally --seats 2 -- --seats");
        assert_eq!(answered("tally v.csv", &[("invalid", "-")]), "tally v.csv --invalid=-");
        assert_eq!(answered("tally v.csv", &[("strict", "true")]), "tally v.csv --strict");
    }
}
