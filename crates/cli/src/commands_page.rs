//! Generates `docs/reference/commands.md`, which lists every command and option, from the program's help. Run
//! `SAYLAU_BLESS=1 cargo test -p saylau-cli --lib commands_page` to update it.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;

use clap::{Arg, Command};

use crate::arguments::command_line;
use crate::help::GROUPS;

const HEADER: &str = "\
# Commands

`saylau help COMMAND` shows a command with examples. This page is generated from that help. An option shared by several commands is described under the first
of them. Options that contradict each other, such as two dates or two thresholds for one list, are an error.
";

const FOOTER: &str = "
The language follows the locale (`LC_ALL`, `LC_MESSAGES`, `LANG`, then the Windows display language) if it is Kazakh or Russian, and is otherwise English. Help is in English. `NO_COLOR` turns colours off.

## Exit codes

| Code | Meaning |
|---|---|
| 0 | success |
| 1 | the answer is no: a result does not verify, two results differ, an audit does not confirm the outcome yet, a date is not lawful, somebody is not eligible |
| 2 | the input or the command line is wrong; nothing was written |
| 3 | the election, vote or question cannot be decided as it stands, and nothing was written; from `tally`, a blocking finding contradicts the count, as an uncounted row or a wrong total does, or a ranked count needs a lot |
| 4 | everything was written, but the output could not be printed |

A closed pipe, as in `saylau verify result | head -1`, ends the output but does not change the exit code.
";

const JSON: &str = "
## What `--json` prints

One object, or a list of them, on standard output. `written` names the files that a command wrote. Errors and findings go to standard error, as JSON with `--message-format json`.

`tally` and `init` have the reading under `read`: `columns` with their roles and samples, `ballot_papers`, `loose_ends` and `names_voters`. Where small stations are merged, `tally` withholds the samples, and all that a result would. If a command stops with a question, \
its last line on standard error has `questions`, as does the output of `inspect`. Each has a `message` and `answers`. Add the `arguments` of `choose` answers to the command, in place of any that they contradict; \
those of an answer that is not `complete` have a placeholder, such as `N` or `FILE`.

| Command | |
|---|---|
";

/// Options that have the same meaning in every command.
const SHARED_OPTIONS: [&str; 2] = ["lang", "json"];

#[test]
fn commands_page_is_up_to_date() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/reference/commands.md");
    let expected = render_page();
    if std::env::var_os("SAYLAU_BLESS").is_some() {
        fs::write(path, &expected).unwrap();
    }
    assert!(
        fs::read_to_string(path).unwrap() == expected,
        "docs/reference/commands.md is out of date; regenerate it with SAYLAU_BLESS=1"
    );
}

fn render_page() -> String {
    let mut program = command_line();
    program.build();
    let mut page = HEADER.to_owned();
    let mut seen = BTreeSet::new();
    for (group, names) in GROUPS {
        let _ = write!(page, "\n## {group}\n");
        for name in names {
            write_command(&mut page, &mut seen, program.find_subcommand(name).unwrap(), "saylau");
        }
    }
    page.push_str("\n## Global options\n\n| | |\n|---|---|\n");
    for argument in program.get_arguments().filter(|argument| argument.is_global_set()) {
        write_row(&mut page, argument);
    }
    page.push_str("| `--lang kk\\|ru\\|en` | The output language |\n");
    page.push_str(JSON);
    for name in GROUPS.iter().flat_map(|(_, names)| *names) {
        write_json_rows(&mut page, program.find_subcommand(name).unwrap(), "saylau");
    }
    page.push_str(FOOTER);
    page
}

/// Appends a command, its arguments and its subcommands. Options whose row is already in `seen` are only listed by
/// name.
fn write_command(page: &mut String, seen: &mut BTreeSet<String>, command: &Command, parent: &str) {
    let name = format!("{parent} {}", command.get_name());
    let _ = write!(page, "\n### `{name}`\n\n{}.\n", command.get_about().unwrap());
    let is_specific = |argument: &&Arg| {
        let id = argument.get_id().as_str();
        !argument.is_global_set()
            && !argument.is_hide_set()
            && !["help", "version"].contains(&id)
            && !SHARED_OPTIONS.contains(&id)
    };
    let (mut rows, mut repeated) = (String::new(), Vec::new());
    for argument in command.get_arguments().filter(is_specific) {
        let mut text = String::new();
        write_row(&mut text, argument);
        let is_repeat = !seen.insert(text.clone());
        let long = if is_repeat { argument.get_long() } else { None };
        match long {
            Some(long) => repeated.push(format!("`--{long}`")),
            None => rows.push_str(&text),
        }
    }
    if !rows.is_empty() {
        let _ = write!(page, "\n| | |\n|---|---|\n{rows}");
    }
    if !repeated.is_empty() {
        let _ = write!(page, "\nAlso {}.\n", repeated.join(", "));
    }
    for subcommand in command.get_subcommands().filter(|subcommand| subcommand.get_name() != "help") {
        self::write_command(page, seen, subcommand, &name);
    }
}

/// Appends a row that describes the `--json` output of a command and of each subcommand.
fn write_json_rows(page: &mut String, command: &Command, parent: &str) {
    let name = format!("{parent} {}", command.get_name());
    if let Some(argument) = command.get_arguments().find(|argument| argument.get_id() == "json") {
        let help = argument.get_long_help().or(argument.get_help()).unwrap().to_string();
        let description =
            help.strip_prefix("Print JSON instead of text: ").expect("the help for --json should describe its output");
        let _ = writeln!(page, "| `{name}` | {description} |");
    }
    for subcommand in command.get_subcommands() {
        write_json_rows(page, subcommand, &name);
    }
}

fn write_row(page: &mut String, argument: &Arg) {
    let mut help = argument.get_long_help().or(argument.get_help()).map_or_default(ToString::to_string);
    let values: Vec<String> = argument
        .get_possible_values()
        .iter()
        .filter(|value| !value.is_hide_set())
        .map(|value| format!("`{}`", value.get_name()))
        .collect();
    if argument.get_action().takes_values() && !values.is_empty() {
        let _ = write!(help, ": {}", values.join(", "));
    }
    if argument.get_action().takes_values()
        && !argument.is_hide_default_value_set()
        && !argument.get_default_values().is_empty()
    {
        let defaults: Vec<_> = argument.get_default_values().iter().map(|value| value.to_string_lossy()).collect();
        let _ = write!(help, " (default `{}`)", defaults.join(" "));
    }
    let short = argument.get_short().map_or_default(|short| format!("`-{short}`, "));
    let _ = writeln!(page, "| {short}`{}` | {} |", argument.to_string().replace('|', "\\|"), help.replace('|', "\\|"));
}
