//! The help fits on a screen, and its examples run.

use std::process::Command;

use saylau_testing::is_exhaustive;

use super::examples::{is_installed, path};
use crate::program::saylau;

/// Returns the names of all commands, from the program's help.
pub(super) fn commands() -> Vec<String> {
    let help = saylau(["--help"]).stdout;
    let listed = help.lines().skip_while(|line| *line != "Files:").take_while(|line| !line.is_empty());
    let names: Vec<String> =
        listed.filter_map(|line| Some(line.strip_prefix("  ")?.split(' ').next()?.to_owned())).collect();
    assert_eq!(names.len(), 25, "{help}");
    names
}

#[test]
fn every_short_help_fits_in_forty_lines() {
    let of_commands = commands().into_iter().map(|command| saylau([&command, "-h"]));
    for run in of_commands.chain([saylau(["-h"])]) {
        assert!(run.stdout.lines().count() <= 40, "{}", run.stdout);
    }
}

#[test]
fn every_example_runs_in_an_empty_folder() {
    // These two write hundreds of thousands of ballots.
    let is_slow = |command: &str| matches!(command, "bench" | "generate");
    for command in commands().into_iter().filter(|command| is_exhaustive() || !is_slow(command)) {
        let help = saylau([&command, "--help"]).stdout;
        let examples = help.lines().skip_while(|line| *line != "Examples:").skip(1);
        let lines = examples.take_while(|line| line.is_empty() || line.starts_with("  "));
        let lines = lines.map(|line| match line.split_once("# exits with ") {
            Some((line, code)) => format!("code=0; {line} || code=$?; test $code = {code}"),
            None => line.to_owned(),
        });
        let script = lines.collect::<Vec<_>>().join("\n");
        assert!(script.contains(&format!("saylau {command}")), "{help}");
        if script.contains("ssh-keygen") && !is_installed("ssh-keygen") {
            eprintln!("NOT TESTED: the examples of {command} need ssh-keygen");
            continue;
        }
        let folder = tempfile::tempdir().unwrap();
        let run = Command::new("sh").args(["-exc", &script]).env("PATH", path()).current_dir(&folder).output().unwrap();
        assert!(run.status.success(), "{}", String::from_utf8_lossy(&run.stderr));
    }
}
