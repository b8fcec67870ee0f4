//! What programs and scripts took from earlier releases is still there.

#[allow(clippy::pedantic, reason = "the examples stay as they were written")]
#[path = "../../../fixtures/released/754e451/examples.rs"]
mod first;
#[allow(clippy::pedantic, reason = "the examples stay as they were written")]
#[path = "../../../fixtures/released/f5c453a/examples.rs"]
mod second;
#[allow(clippy::pedantic, reason = "the examples stay as they were written")]
#[path = "../../../fixtures/released/a50d1edf/examples.rs"]
mod third;

use clap::Command;
use clap::error::ErrorKind;

use crate::command_line;

/// What the command line has against a line of a release's `commands.txt`, such as `init --base <BASE> = ballots|valid`.
fn objections(command: &mut Command, line: &str) -> Vec<String> {
    let (typed, values) = line.split_once(" = ").unwrap_or((line, ""));
    let mut parts = typed.split(" <");
    let (typed, takes) = (parts.next().unwrap_or_default(), parts.count());
    let tried = values.split('|').filter_map(|value| {
        let typed = match (takes, value) {
            (0, _) => typed.to_owned(),
            (1, "") => format!("{typed}=1"),
            (1, value) => format!("{typed}={value}"),
            _ => format!("{typed}{}", " 1".repeat(takes)),
        };
        let words = ["saylau"].into_iter().chain(typed.split(' '));
        let error = command.try_get_matches_from_mut(words).err()?;
        // What the line leaves out may be missing, and `1` is no date, say; but whatever was one of a few values still is.
        let known = match error.kind() {
            ErrorKind::MissingRequiredArgument
            | ErrorKind::MissingSubcommand
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => true,
            ErrorKind::ValueValidation => value.is_empty(),
            _ => false,
        };
        (!known).then(|| format!("{typed}: {error}"))
    });
    tried.collect()
}

#[test]
fn every_command_flag_and_value_of_a_release_is_accepted() {
    let mut command = command_line();
    for commands in [
        include_str!("../../../fixtures/released/754e451/commands.txt"),
        include_str!("../../../fixtures/released/f5c453a/commands.txt"),
        include_str!("../../../fixtures/released/a50d1edf/commands.txt"),
        include_str!("../../../fixtures/released/54a2a695/commands.txt"),
        include_str!("../../../fixtures/released/b5242833/commands.txt"),
        include_str!("../../../fixtures/released/4bcaa01f/commands.txt"),
    ] {
        assert_eq!(commands.lines().flat_map(|line| objections(&mut command, line)).collect::<Vec<_>>(), [""; 0]);
    }
    for gone in ["tallies", "tally --colour", "tally --format <FORMAT> = pdf", "tally --format", "init --list <N>"] {
        assert_eq!(objections(&mut command, gone).len(), 1, "{gone}");
    }
}
