//! `docs/reference/commands.md` lists every command with its options, and is made here from the program's own help.
//! `SAYLAU_BLESS=1 cargo test -p saylau-cli --lib commands_page` writes it anew.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use clap::{Arg, Command};

use crate::arguments::command_line;
use crate::help::GROUPS;

const HEAD: &str = "\
# Commands

`saylau help COMMAND` shows a command with examples. This page is made from that help. Where several commands of a group share an option, the first of them
explains it.
";

const FOOT: &str = "
The language is that of the locale (`LC_ALL`, `LC_MESSAGES`, `LANG`, then the display language of Windows) where it is Kazakh or Russian, else English. Help is in English. `NO_COLOR` turns colours off.

## Exit codes

| Code | Meaning |
|---|---|
| 0 | done |
| 1 | the answer is no: a result does not verify, two results differ, an audit does not confirm the outcome yet, a date is not lawful, somebody is not eligible |
| 2 | the input or the command line is wrong; nothing was written |
| 3 | the election, vote or question cannot be decided as it stands; nothing was written |
| 4 | everything was written, but what was to be printed could not be |
";

const JSON: &str = "
## What `--json` prints

One object, or a list of them, on standard output. `written` names the files that a command wrote. Errors and findings go to the error stream, with `--message-format json` as JSON too.

`tally` and `init` have the reading under `read`: `columns` with their roles and samples, `ballot_papers`, `loose_ends` and `names_voters`. Where a command stops with a question, \
its last line on the error stream has `questions`, and so has the output of `inspect`. Each has a `message` and `answers`. Add the `arguments` of `choose` answers to the command; \
those of an answer that is not `complete` have a placeholder, such as `N` or `FILE`.

| Command | |
|---|---|
";

/// Options that say the same in every command.
const SHARED: [&str; 2] = ["lang", "json"];

#[test]
fn the_page_of_commands_is_the_help_of_the_program() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/commands.md");
    let made = page();
    if std::env::var_os("SAYLAU_BLESS").is_some() {
        fs::write(path, &made).unwrap();
    }
    assert!(
        fs::read_to_string(path).unwrap() == made,
        "docs/reference/commands.md is not up to date; make it again with SAYLAU_BLESS=1"
    );
}

fn page() -> String {
    let mut program = command_line();
    program.build();
    let mut page = HEAD.to_owned();
    let mut told = BTreeSet::new();
    for (group, names) in GROUPS {
        let _ = write!(page, "\n## {group}\n");
        for name in names {
            command(&mut page, &mut told, program.find_subcommand(name).unwrap(), "saylau");
        }
    }
    page.push_str("\n## Options of every command\n\n| | |\n|---|---|\n");
    for argument in program.get_arguments().filter(|argument| argument.is_global_set()) {
        row(&mut page, argument);
    }
    page.push_str("| `--lang kk\\|ru\\|en` | The language to print in |\n");
    page.push_str(JSON);
    for name in GROUPS.iter().flat_map(|(_, names)| *names) {
        as_json(&mut page, program.find_subcommand(name).unwrap(), "saylau");
    }
    page.push_str(FOOT);
    page
}

/// A command with its arguments, and those below it. What `told` has stands further up, word for word.
fn command(page: &mut String, told: &mut BTreeSet<String>, command: &Command, above: &str) {
    let name = format!("{above} {}", command.get_name());
    let _ = write!(page, "\n### `{name}`\n\n{}.\n", command.get_about().unwrap());
    let own = |argument: &&Arg| {
        let id = argument.get_id().as_str();
        !argument.is_global_set()
            && !argument.is_hide_set()
            && !["help", "version"].contains(&id)
            && !SHARED.contains(&id)
    };
    let (mut rows, mut also) = (String::new(), Vec::new());
    for argument in command.get_arguments().filter(own) {
        let mut text = String::new();
        row(&mut text, argument);
        let again = !told.insert(text.clone());
        match argument.get_long().filter(|_| again) {
            Some(long) => also.push(format!("`--{long}`")),
            None => rows.push_str(&text),
        }
    }
    if !rows.is_empty() {
        let _ = write!(page, "\n| | |\n|---|---|\n{rows}");
    }
    if !also.is_empty() {
        let _ = write!(page, "\nAlso {}.\n", also.join(", "));
    }
    for below in command.get_subcommands().filter(|below| below.get_name() != "help") {
        self::command(page, told, below, &name);
    }
}

/// What a command prints with `--json`, and those below it.
fn as_json(page: &mut String, command: &Command, above: &str) {
    let name = format!("{above} {}", command.get_name());
    if let Some(argument) = command.get_arguments().find(|argument| argument.get_id() == "json") {
        let help = argument.get_long_help().or(argument.get_help()).unwrap().to_string();
        let what = help.strip_prefix("Print JSON instead of text: ").expect("the help says what the JSON holds");
        let _ = writeln!(page, "| `{name}` | {what} |");
    }
    for below in command.get_subcommands() {
        as_json(page, below, &name);
    }
}

fn row(page: &mut String, argument: &Arg) {
    let mut said = argument.get_long_help().or(argument.get_help()).map(ToString::to_string).unwrap_or_default();
    let values: Vec<String> = argument
        .get_possible_values()
        .iter()
        .filter(|value| !value.is_hide_set())
        .map(|value| format!("`{}`", value.get_name()))
        .collect();
    if argument.get_action().takes_values() && !values.is_empty() {
        let _ = write!(said, ": {}", values.join(", "));
    }
    if argument.get_action().takes_values()
        && !argument.is_hide_default_value_set()
        && !argument.get_default_values().is_empty()
    {
        let defaults: Vec<_> = argument.get_default_values().iter().map(|value| value.to_string_lossy()).collect();
        let _ = write!(said, " (default `{}`)", defaults.join(" "));
    }
    let short = argument.get_short().map(|short| format!("`-{short}`, ")).unwrap_or_default();
    let _ = writeln!(page, "| {short}`{}` | {} |", argument.to_string().replace('|', "\\|"), said.replace('|', "\\|"));
}
