//! Shortens what `-h` prints for a command, so that it fits on a screen. `--help` has everything.

use clap::{Arg, Args, Command};

use crate::drafting::Drafting;

/// The options for reading and deciding files that `-h` shows, each in one line.
const USUAL: [(&str, &str); 9] = [
    ("kind", "What is elected, by the law of Kazakhstan"),
    ("rule", "Elsewhere, the rule that says who is elected"),
    ("seats", "How many seats there are"),
    ("date", "The day of voting, such as 2004-09-19"),
    ("law", "Another edition of the law, such as 1998"),
    ("second_round", "The ballots or totals of the runoff"),
    ("second_date", "The day of the runoff"),
    ("voters", "How many may vote: a number or a table"),
    ("candidates", "The ballot paper: names, or a table of them"),
];

/// The other options of `certify` that `-h` shows.
const OF_CERTIFY: [(&str, &str); 6] = [
    ("files", "Files of ballots or results, or an election's folder"),
    ("out", "The folder to write"),
    ("provisional", "Write the result although it cannot be certified"),
    ("steps", "Print every step with its arithmetic"),
    ("json", "Print record.json"),
    ("lang", "The language to print in"),
];

pub(crate) fn shorten(command: Command) -> Command {
    match command.get_name() {
        "certify" => with_first_example(command).mut_args(|option| in_one_line(option, &OF_CERTIFY)),
        "tally" | "init" | "bench" => {
            let shared = Drafting::augment_args(Command::new(""));
            let is_shared = |option: &Arg| shared.get_arguments().any(|own| own.get_id() == option.get_id());
            let is_rare = |option: &Arg| is_shared(option) || option.get_help_heading().is_some();
            with_first_example(command)
                .mut_args(|option| if is_rare(&option) { in_one_line(option, &[]) } else { option })
        }
        "verify" | "diff" | "sign" | "vote" | "eligibility" | "generate" => with_first_example(command),
        _ => command,
    }
}

/// Gives a usual option, or one of the command's `own`, its short text. Hides any other from `-h`.
fn in_one_line(option: Arg, own: &[(&str, &'static str)]) -> Arg {
    match USUAL.iter().chain(own).find(|(id, _)| option.get_id() == *id) {
        Some((_, short)) => {
            let long = option.get_help().cloned().unwrap_or_default();
            option.long_help(long).help(*short)
        }
        None => option.hide_short_help(true),
    }
}

/// Leaves all examples but the first, and the notes below them, to `--help`.
fn with_first_example(command: Command) -> Command {
    let all = command.get_after_help().map(ToString::to_string).unwrap_or_default();
    let first = all.lines().find(|line| line.starts_with("  saylau ")).unwrap_or_default();
    let short = format!("Example (--help has more):\n{first}");
    command.after_help(short).after_long_help(all)
}

#[cfg(test)]
mod tests {
    use crate::command_line;

    #[test]
    fn the_short_help_of_each_command_fits_in_forty_lines() {
        let mut program = command_line();
        program.build();
        for command in program.get_subcommands_mut() {
            let help = command.render_help().to_string();
            assert!(help.lines().count() <= 40 && !help.contains(" \\\n\n"), "{help}");
        }
    }
}
