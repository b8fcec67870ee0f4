//! `saylau example`: writes sample input files.

use std::fs;
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use saylau_i18n::message::msg;
use saylau_i18n::{Words, tr};
use saylau_record::disk::staging::Staging;
use saylau_report::shell_word;
use serde_json::json;

use crate::arguments::{LangArg, certify_command};
use crate::exit::{Exit, Failure, report_written_files};
use saylau_job::paths::{already_exists_error, io_error};

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau certify president/ballots.csv --kind president --date 1999-01-10

  saylau example
  saylau certify majilis-2004 --out result
  saylau verify result --inputs majilis-2004";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The example
    #[arg(value_enum, default_value = "election")]
    what: ExampleKind,
    /// The output folder; defaults to `president`, `majilis`, `senate`, `majilis-2004`, `override` or `bill`
    #[arg(short, long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Print JSON instead of text: the files written
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    lang: LangArg,
}

/// The available examples.
#[derive(Clone, Copy, ValueEnum)]
enum ExampleKind {
    /// Sample ballots for a two-round presidential election, and a commission to sign the result
    President,
    /// Sample ballots for the Majilis: party lists, three constituencies and a runoff
    Majilis,
    /// Sample ballots for the Senate in three regions, with their electors and a runoff
    Senate,
    /// The party lists of the Majilis of 2004, for `saylau certify`
    Election,
    /// Both Chambers override a veto by roll call, for `saylau vote`
    Vote,
    /// A bill from its submission to its signature, for `saylau procedure`
    Procedure,
}

/// Embeds the named files from a folder under `fixtures/`.
macro_rules! files {
    ($folder:literal: $($name:literal),+) => {
        &[$(($name, include_str!(concat!("../../../../fixtures/", $folder, "/", $name)))),+]
    };
}

impl ExampleKind {
    /// Returns the default folder name, and the name and contents of each file.
    fn folder(self) -> (&'static str, &'static [(&'static str, &'static str)]) {
        match self {
            Self::President => ("president", files!("examples/president": "ballots.csv", "second.csv", "members.csv")),
            Self::Majilis => ("majilis", files!("examples/majilis": "ballots.csv", "second.csv")),
            Self::Senate => ("senate", files!("examples/senate": "ballots.csv", "second.csv", "electors.csv")),
            Self::Election => ("majilis-2004", files!("history/majilis-2004-lists": "election.toml", "protocols.csv")),
            Self::Vote => ("override", files!("votes/override-by-name": "vote.toml", "roll.csv", "votes.csv")),
            Self::Procedure => ("bill", files!("procedures/bill-vetoed-and-confirmed": "case.toml")),
        }
    }

    /// Returns the command to run on this example once it is written to `folder`.
    fn next_command(self, folder: &Path) -> String {
        let file = |name: &str| shell_word(&folder.join(name));
        let certify = |options: &str| {
            format!("saylau certify {} {options} --out {}", file("ballots.csv"), shell_word(&folder.join("result")))
        };
        match self {
            Self::President => certify("--kind president --date 1999-01-10"),
            Self::Majilis => certify("--kind majilis --date 1999-10-10"),
            Self::Senate => certify(&format!("--kind senate --date 1999-09-17 --voters {}", file("electors.csv"))),
            Self::Election => certify_command(folder),
            Self::Vote => format!("saylau vote {}", shell_word(folder)),
            Self::Procedure => format!("saylau procedure {}", shell_word(&folder.join("case.toml"))),
        }
    }
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let (name, files) = arguments.what.folder();
    let out = arguments.out.as_deref().unwrap_or(Path::new(name));
    if out.symlink_metadata().is_ok() {
        return Err(already_exists_error(out));
    }
    let staging = Staging::new(out)?;
    let staged = staging.join("folder");
    fs::create_dir(&staged).map_err(|error| io_error(&msg!("verb-make"), &staged, &error))?;
    for (name, content) in files {
        fs::write(staged.join(name), content)
            .map_err(|error| io_error(&msg!("verb-write"), &out.join(name), &error))?;
    }
    staging.put("folder", out)?;
    let files: Vec<PathBuf> = files.iter().map(|(name, _)| out.join(name)).collect();
    let words = Words::new(arguments.lang.into());
    let written = tr!(words, "init-written", file = out.to_string_lossy());
    let next = tr!(words, "init-then", command = arguments.what.next_command(out));
    report_written_files(&files, arguments.json.then(|| json!({})), &format!("{written}\n{next}\n"))
}
