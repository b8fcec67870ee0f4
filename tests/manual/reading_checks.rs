//! Every check of the reading has a description and an example that triggers it. `docs/reference/reading-checks.md`
//! is generated from both: `SAYLAU_BLESS=1 cargo test --test program reading_checks` writes it.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use saylau_ingest::checks::Check;
use serde_json::Value;

use crate::program::{Run, fixtures};

const MAX_CODES: usize = 80;
/// Longer files are only named on the page.
const MAX_SHOWN_LINES: usize = 14;

const HEAD: &str = "\
# Checks of the reading

When Saylau reads files that have no `election.toml`, it checks its own reading. A *question* stops the command and lists the options that answer it. A *warning* lets the count go on, and the result repeats it. Both show their code:

```text
error: ballots.csv:10: What is “Sarsenbaev”? It is on 1 ballot, and it is nearly “Sarsenbayev”. [near-names]
warning[protocol-line]: “Tellers” is counted as a candidate; if it is a line of the protocol, --skip Candidate=Tellers leaves it out.
```

With `--message-format json` the code is the value of `check`. The key `code` is `usage` for a question and `reading-assumed` for a warning. A code that is not listed here is that of a [finding](findings.md) about the figures.

This page is generated from the program. Each example is a folder in `fixtures/checks/`.
";

fn folder(check: Check) -> PathBuf {
    fixtures().join("checks").join(check.code())
}

fn command(check: Check) -> String {
    let path = folder(check).join("command");
    fs::read_to_string(&path).unwrap_or_else(|_| panic!("`{}` has no example: add {}", check.code(), path.display()))
}

/// The input files of an example, by their paths within `root`.
fn inputs(root: &Path, within: &Path) -> BTreeSet<PathBuf> {
    let entries = fs::read_dir(root.join(within)).unwrap().map(|entry| within.join(entry.unwrap().file_name()));
    let files = entries.flat_map(|path| if root.join(&path).is_dir() { inputs(root, &path) } else { [path].into() });
    files.filter(|path| path != Path::new("command")).collect()
}

/// Runs the example of a check in a copy of its folder, and returns the error stream.
fn run(check: Check, options: &[&str]) -> String {
    let copy = tempfile::tempdir().unwrap();
    for file in inputs(&folder(check), Path::new("")) {
        let path = copy.path().join(&file);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::copy(folder(check).join(file), path).unwrap();
    }
    let mut program = Command::new(env!("CARGO_BIN_EXE_saylau"));
    program.current_dir(&copy).env("LC_ALL", "C").args(command(check).split_whitespace().skip(1)).args(options);
    Run::from(program.output().unwrap()).stderr
}

#[test]
fn every_check_has_its_own_code_a_description_and_a_remedy() {
    let codes: BTreeSet<String> = Check::ALL.iter().map(|check| check.code().to_owned()).collect();
    assert_eq!(codes.len(), Check::ALL.len());
    assert!(codes.len() <= MAX_CODES, "use an existing code");
    for check in Check::ALL {
        assert!(check.description().ends_with('.'), "{}", check.code());
    }
    let folders = fs::read_dir(fixtures().join("checks")).unwrap();
    assert_eq!(codes, folders.map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect());
}

#[test]
fn every_example_shows_its_code_in_the_terminal() {
    for &check in Check::ALL {
        let said = run(check, &[]);
        assert!(said.contains(&format!("[{}]", check.code())), "{}: {said}", check.code());
    }
}

#[test]
fn every_example_has_its_code_in_json_beside_the_released_one() {
    for &check in Check::ALL {
        let said = run(check, &["--message-format=json"]);
        let mut lines = said.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
        let line =
            lines.find(|line| line["check"] == check.code()).unwrap_or_else(|| panic!("{}: {said}", check.code()));
        assert_eq!(line["code"], if line["severity"] == "error" { "usage" } else { "reading-assumed" }, "{said}");
    }
}

#[test]
fn the_page_of_reading_checks_is_up_to_date() {
    let mut page = HEAD.to_owned();
    for &check in Check::ALL {
        let _ = write!(page, "\n## {}\n\n{}\n\n```text\n", check.code(), check.description());
        for file in inputs(&folder(check), Path::new("")) {
            let text = fs::read_to_string(folder(check).join(&file)).unwrap_or_default();
            if (1..=MAX_SHOWN_LINES).contains(&text.lines().count()) {
                let _ = writeln!(page, "$ cat {}\n{}", file.to_str().unwrap().replace('\\', "/"), text.trim_end());
            }
        }
        let _ = writeln!(page, "$ {}```", command(check));
    }
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/reference/reading-checks.md");
    if std::env::var_os("SAYLAU_BLESS").is_some() {
        fs::write(&path, &page).unwrap();
    }
    let written = fs::read_to_string(&path).unwrap_or_default();
    assert!(written == page, "docs/reference/reading-checks.md is out of date; generate it with SAYLAU_BLESS=1");
}
