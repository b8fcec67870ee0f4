//! Help layout. `-h` fits on one screen, and `--help` lists every option, grouped by task.

use std::fmt::Write as _;

use clap::{Arg, Command};

/// The subcommands, grouped by topic.
pub(crate) const GROUPS: [(&str, &[&str]); 6] = [
    ("Files", &["tally", "certify", "inspect", "init"]),
    ("Results", &["verify", "diff", "compare", "prove", "audit", "sign", "protocol", "page", "export"]),
    ("Examples and benchmarks", &["example", "generate", "bench"]),
    ("Parliament", &["vote", "absences", "procedure", "composition"]),
    ("Law", &["law", "calendar", "eligibility", "succession"]),
    ("Shell", &["completions"]),
];

/// The number of groups whose commands `-h` describes. The remaining commands are only listed by name.
const DESCRIBED_GROUPS: usize = 3;

const QUICK_START: &str = "\
Import, certify and benchmark, with the files that `saylau example president` writes:
  saylau tally president/ballots.csv
  saylau certify president/ballots.csv --kind president --date 1999-01-10
  saylau bench president/ballots.csv";

const FOOTER: &str = "`saylau help COMMAND` shows its options and examples. docs/README.md is the manual.";

const EXIT_CODES: &str = "\
Exit codes:
  0  success
  1  a verification found a difference
  2  the input or the command line is wrong; nothing was written
  3  the election cannot be certified as it is; no result was written
  4  everything was written, but the output could not be printed";

const PROGRAM_TEMPLATE: &str = "{usage-heading} {usage}\n\n{before-help}Options:\n{options}{after-help}";

/// The help template for subcommands. Examples come first, so that they are visible without scrolling past the options.
const COMMAND_TEMPLATE: &str = "{about-with-newline}\n{usage-heading} {usage}{after-help}\n\n{all-args}";

/// The options of the counting commands, grouped by task, with the most common first.
const OPTION_GROUPS: [(&str, &[&str]); 8] = [
    (
        "Election",
        &[
            "kind",
            "date",
            "law",
            "rule",
            "seats",
            "threshold",
            "threshold-in",
            "list-threshold",
            "others",
            "base",
            "method",
            "quorum",
            "completes",
            "by-election",
            "title",
            "id",
        ],
    ),
    ("Checks and voters", &["candidates", "expect", "strict", "voters", "present", "amends-constitution"]),
    ("Runoff", &["second-round", "second-date", "round", "withdrawn"]),
    (
        "Input files",
        &[
            "column",
            "contest",
            "invalid",
            "same",
            "only",
            "skip",
            "keep",
            "votes-each",
            "missing",
            "confirm",
            "header",
            "sheet",
            "member",
            "encoding",
            "profile",
            "scanner",
        ],
    ),
    (
        "Commission decisions",
        &["lot", "ruling", "accept", "replace", "reason", "decided-on", "decided-by", "corrections"],
    ),
    ("Annulment and repeat voting", &["annul", "annul-in", "votes-again", "repeat-voting", "repeat-date"]),
    ("Commission and signatures", &["commission", "commission-name", "key", "part", "lower-commissions", "lists"]),
    ("Ranked ballots", &["overvote", "skipped-ranks", "repeated", "ties", "batch", "until-two"]),
];

/// The options that `-h` shows for the counting commands, each with a one-line description.
const COMMON_OPTIONS: [(&str, &str); 19] = [
    ("files", "Files of ballots or totals, or folders"),
    ("out", "The output folder"),
    ("provisional", "Write the result even if it cannot be certified"),
    ("steps", "Print every step with its arithmetic"),
    ("page", "Also write the result as a web page"),
    ("by", "Also add up by region or any column"),
    ("ballots", "How many ballots to generate, such as 12M"),
    ("json", "Print JSON instead of text"),
    ("lang", "The output language"),
    ("kind", "The kind of election in Kazakhstan"),
    ("rule", "The voting rule, for an election elsewhere"),
    ("seats", "The number of seats"),
    ("date", "The voting date, such as 2004-09-19"),
    ("law", "Another edition of the law, such as 1998"),
    ("second_round", "The ballots or totals of the runoff"),
    ("second_date", "The runoff date"),
    ("voters", "Eligible voters: a number or a table"),
    ("candidates", "The ballot paper: names, or a table of them"),
    ("expect", "A control figure, such as ballots=500"),
];

/// Applies the help layout to the program and each subcommand.
pub(crate) fn apply_layout(program: Command) -> Command {
    let program = program.mut_subcommands(|command| {
        let command = with_first_example(command).help_template(COMMAND_TEMPLATE);
        match command.get_name() {
            "certify" | "tally" | "init" | "bench" => group_by_task(command).mut_args(shorten),
            _ => command,
        }
    });
    let (short, long) = (render_command_list(&program, DESCRIBED_GROUPS), render_command_list(&program, GROUPS.len()));
    program
        .before_help(short)
        .before_long_help(long)
        .after_help(FOOTER)
        .after_long_help(format!("{EXIT_CODES}\n\n{FOOTER}"))
        .help_template(format!("{{about}}\n\n{QUICK_START}\n\n{PROGRAM_TEMPLATE}"))
}

/// Lists the commands, with descriptions in the first `described` groups.
fn render_command_list(program: &Command, described: usize) -> String {
    let mut text = String::new();
    for (group, names) in &GROUPS[..described] {
        let _ = writeln!(text, "{group}:");
        for command in names.iter().filter_map(|name| program.find_subcommand(name)) {
            let about = command.get_about().map_or_default(ToString::to_string);
            let _ = writeln!(text, "  {:12} {about}", command.get_name());
        }
    }
    for (group, names) in &GROUPS[described..] {
        let _ = writeln!(text, "{group}: {}", names.join(", "));
    }
    text.trim_end().to_owned()
}

/// Moves the options under the headings of [`OPTION_GROUPS`].
fn group_by_task(mut command: Command) -> Command {
    let options = OPTION_GROUPS.iter().flat_map(|(heading, names)| names.iter().map(move |name| (*heading, *name)));
    for (order, (heading, name)) in options.enumerate() {
        let found = command.get_arguments().find(|option| option.get_long() == Some(name));
        if let Some(id) = found.map(|option| option.get_id().clone()) {
            // `mut_arg` moves an option to the end, which puts the headings in order.
            command = command.mut_arg(id, |option| option.help_heading(heading).display_order(order));
        }
    }
    command
}

/// Gives a common option its short description, and hides any other option from `-h`.
fn shorten(option: Arg) -> Arg {
    match COMMON_OPTIONS.iter().find(|(id, _)| option.get_id() == *id) {
        Some((_, short)) => {
            let long = option.get_help().cloned().unwrap_or_default();
            option.long_help(long).help(*short)
        }
        None => option.hide_short_help(true),
    }
}

/// Limits `-h` to the command's first example and its setup lines.
fn with_first_example(command: Command) -> Command {
    let all = command.get_after_help().map_or_default(ToString::to_string);
    let lines: Vec<&str> = all.lines().skip(1).collect();
    let prefix = format!("  saylau {}", command.get_name());
    let first = lines.iter().position(|line| line.starts_with(&prefix)).unwrap_or(0);
    let end = (first..lines.len()).find(|&index| !lines[index].ends_with('\\')).map_or(0, |last| last + 1);
    command.after_help(format!("Example (--help has more):\n{}", lines[..end].join("\n"))).after_long_help(all)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command_line;

    #[test]
    fn every_command_is_in_one_group() {
        let mut grouped: Vec<&str> = GROUPS.iter().flat_map(|(_, names)| names.iter().copied()).collect();
        let program = command_line();
        let mut all: Vec<&str> = program.get_subcommands().map(Command::get_name).collect();
        grouped.sort_unstable();
        all.sort_unstable();
        assert_eq!(grouped, all);
    }

    #[test]
    fn every_grouped_option_exists() {
        let program = command_line();
        let certify = program.find_subcommand("certify").unwrap();
        for name in OPTION_GROUPS.iter().flat_map(|(_, names)| *names) {
            assert!(certify.get_arguments().any(|option| option.get_long() == Some(name)), "{name}");
        }
    }

    #[test]
    fn examples_fit_in_eighty_columns() {
        for command in command_line().get_subcommands() {
            let help = command.get_after_long_help().unwrap().to_string();
            for line in help.lines().filter(|line| line.starts_with("  ")) {
                assert!(line.chars().count() < 80, "{line}");
            }
        }
    }
}
