//! The exit code and the whole output of the README's commands and of each `-h`.
//!
//! `SNAPSHOTS=overwrite cargo test --test program snapshots` updates the files in `snapshots/`.

use std::fmt::Write as _;
use std::fs;
use std::path::Path;
use std::process::Command;

use snapbox::{Assert, Data};

use super::examples::path;
use super::help::commands;
use crate::program::fixtures;

/// Runs a command in `folder`. Returns it with both streams and its exit code.
fn transcript(command: &str, folder: &Path) -> String {
    let mut shell = Command::new("sh");
    shell.args(["-c", &format!("exec 2>&1\n{command}")]).env("PATH", path()).env("LC_ALL", "C").env_remove("COLUMNS");
    let run = shell.current_dir(folder).output().unwrap();
    format!("$ {command}\n{}[exit code {}]\n", String::from_utf8(run.stdout).unwrap(), run.status.code().unwrap())
}

fn assert_snapshot(name: &str, actual: &str) {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/manual/snapshots").join(name);
    Assert::new().action_env("SNAPSHOTS").eq(actual, Data::read_from(&file, None).raw());
}

#[test]
fn short_help() {
    let commands = commands().into_iter().map(|command| format!("saylau {command} -h"));
    let all = ["saylau -h".to_owned()].into_iter().chain(commands).map(|command| transcript(&command, Path::new(".")));
    assert_snapshot("short-help.txt", &all.collect::<Vec<_>>().join("\n"));
}

#[test]
fn readme_commands() {
    let (readme, folder) = (include_str!("../../README.md"), tempfile::tempdir().unwrap());
    std::os::unix::fs::symlink(fixtures(), folder.path().join("fixtures")).unwrap();
    let blocks: Vec<_> = readme.split("\n```").skip(1).step_by(2).filter_map(|block| block.split_once('\n')).collect();
    let mut all = String::new();
    for (head, body) in &blocks {
        if let Some(name) = head.strip_prefix("csv ") {
            fs::write(folder.path().join(name), format!("{body}\n")).unwrap();
        }
        let commands =
            body.lines().filter(|_| *head == "sh").map(|line| line.replace("cargo run --locked --", "saylau"));
        // The output of `bench` consists of times.
        for command in commands.filter(|command| command.starts_with("saylau") && !command.starts_with("saylau bench"))
        {
            writeln!(all, "{}", transcript(&command, folder.path())).unwrap();
        }
    }
    assert_snapshot("readme.txt", &all);

    let (_, shown) = blocks.iter().find(|(head, _)| *head == "text").unwrap();
    let first: Vec<&str> = all.lines().skip(1).take_while(|line| !line.starts_with("[exit code")).collect();
    assert_eq!(first.join("\n"), *shown, "the README shows the whole output of its first command");
    assert!(first.len() <= 18);
}
