//! Tests that the library examples and command lines of earlier releases still work.

#[allow(deprecated, clippy::pedantic, reason = "released examples must not be edited")]
#[path = "../../../fixtures/released/754e451/examples.rs"]
mod first;
#[allow(deprecated, clippy::pedantic, reason = "released examples must not be edited")]
#[path = "../../../fixtures/released/f5c453a/examples.rs"]
mod second;
#[allow(deprecated, clippy::pedantic, reason = "released examples must not be edited")]
#[path = "../../../fixtures/released/a50d1edf/examples.rs"]
mod third;

use clap::Command;
use clap::error::ErrorKind;

use crate::command_line;

/// Returns the parse errors for a line of a release's `commands.txt`, such as `init --base <BASE> = ballots|valid`.
fn parse_errors(command: &mut Command, line: &str) -> Vec<String> {
    let (args, values) = line.split_once(" = ").unwrap_or((line, ""));
    let mut parts = args.split(" <");
    let (args, value_count) = (parts.next().unwrap_or_default(), parts.count());
    let errors = values.split('|').filter_map(|value| {
        let args = match (value_count, value) {
            (0, _) => args.to_owned(),
            (1, "") => format!("{args}=1"),
            (1, value) => format!("{args}={value}"),
            _ => format!("{args}{}", " 1".repeat(value_count)),
        };
        let words = ["saylau"].into_iter().chain(args.split(' '));
        let error = command.try_get_matches_from_mut(words).err()?;
        // Missing arguments are expected, and the placeholder `1` may be invalid, for example as a date. Every listed
        // value must still be accepted.
        let is_expected = match error.kind() {
            ErrorKind::MissingRequiredArgument
            | ErrorKind::MissingSubcommand
            | ErrorKind::DisplayHelpOnMissingArgumentOrSubcommand => true,
            ErrorKind::ValueValidation => value.is_empty(),
            _ => false,
        };
        (!is_expected).then(|| format!("{args}: {error}"))
    });
    errors.collect()
}

#[test]
fn accepts_released_commands_flags_and_values() {
    let mut command = command_line();
    for commands in [
        include_str!("../../../fixtures/released/754e451/commands.txt"),
        include_str!("../../../fixtures/released/f5c453a/commands.txt"),
        include_str!("../../../fixtures/released/a50d1edf/commands.txt"),
        include_str!("../../../fixtures/released/54a2a695/commands.txt"),
        include_str!("../../../fixtures/released/b5242833/commands.txt"),
        include_str!("../../../fixtures/released/4bcaa01f/commands.txt"),
    ] {
        assert_eq!(commands.lines().flat_map(|line| parse_errors(&mut command, line)).collect::<Vec<_>>(), [""; 0]);
    }
    for invalid in ["tallies", "tally --colour", "tally --format <FORMAT> = pdf", "tally --format", "init --list <N>"] {
        assert_eq!(parse_errors(&mut command, invalid).len(), 1, "{invalid}");
    }
}
