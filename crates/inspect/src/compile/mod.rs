//! Drafts an `election.toml` for files that have been read.
//!
//! What the files say is written out. What they cannot say, such as the day of voting, is left open in a commented line
//! and listed, so that nobody gets a result from a made-up value. What was only guessed has a comment that says so.

pub(crate) mod ballots;
pub(crate) mod beginning;
mod contests;
pub(crate) mod figures;
pub(crate) mod members;
mod options;
pub(crate) mod originals;
mod seats;
pub(crate) mod source;
pub(crate) mod totals;
pub(crate) mod write;

use std::path::PathBuf;

use jiff::civil::Date;
use saylau_sheets::input::{InputPath, Store};

use crate::ask::assumed::Assumed;
use crate::request::choices::{DraftChoices, DraftKind};

/// A drafted `election.toml`, and the names that its input files get in the election folder.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    /// The text of `election.toml`.
    pub toml: String,
    /// The path of each input file, and its name in the election folder.
    pub files: Vec<(PathBuf, String)>,
    /// The name and text of a generated file, if a copy of the figures is counted instead of the original files.
    pub copy: Option<(String, String)>,
    /// The settings that the user must fill in before anything can be decided.
    pub open: Vec<Open>,
    /// The assumptions made; `toml` also has them as comments.
    pub assumed: Vec<Assumed>,
}

impl Draft {
    /// The files that a count needs, each with its name in the election's folder.
    pub(crate) fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        store.named(&self.files).into_iter().chain(self.copy.iter().map(|copy| in_memory_input(store, copy))).collect()
    }
}

/// Wraps a named text as an in-memory input file, and returns it with its name.
pub(crate) fn in_memory_input(store: &Store, (name, text): &(String, String)) -> (InputPath, String) {
    (store.with(name.as_ref(), text.clone().into_bytes()).at(name), name.clone())
}

impl Draft {
    /// Appends the assumptions to the draft's text, so that the result repeats them.
    fn stating_assumptions(mut self) -> Self {
        for (at, assumed) in self.assumed.iter().enumerate() {
            if at == 0 {
                self.toml
                    .push_str("\n# The result repeats these assumptions. Take out each one that you have checked.\n");
            }
            self.toml.push_str(&assumed.toml());
        }
        self
    }

    /// Renames a file of the election folder from `name` to `to`, in both the text and the list of files.
    pub fn rename(&mut self, name: &str, to: &str) {
        let quoted = |text: &str| toml::Value::String(text.to_owned()).to_string();
        let lines = self.toml.lines().map(|line| match line.strip_prefix("file") {
            Some(_) => format!("{}\n", line.replace(&quoted(name), &quoted(to))),
            None => format!("{line}\n"),
        });
        self.toml = lines.collect();
        for (_, file) in self.files.iter_mut().filter(|(_, file)| file == name) {
            to.clone_into(file);
        }
    }
}

/// A setting that the files cannot supply, and that the draft leaves for the user.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Open {
    /// The day of voting.
    Date,
    /// The options on the ballot paper.
    Options,
    /// The column that names the polling station.
    Station,
    /// Whether all stations are of one constituency. No draft leaves this open: it assumes one.
    Constituency,
    /// The rule of a contest that no law known here decides.
    Rule,
    /// How many seats the rule fills.
    Seats,
    /// Which of the options are the answers yes and no.
    Answers,
    /// How many stations there are, where a file says only what share of them is counted.
    Stations,
}

impl Open {
    /// The setting's name in files and messages.
    pub fn name(self) -> &'static str {
        match self {
            Self::Date => "date",
            Self::Options => "options",
            Self::Station => "station",
            Self::Constituency => "constituency",
            Self::Rule => "rule",
            Self::Seats => "seats",
            Self::Answers => "answers",
            Self::Stations => "stations",
        }
    }
}

/// An option of the ballot paper.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct BallotOption {
    pub id: String,
    pub name: String,
    pub role: Option<&'static str>,
}

impl BallotOption {
    /// Whether the option is "against all" or the write-in line, rather than a candidate.
    fn is_nobody(&self) -> bool {
        matches!(self.role, Some("against-all" | "write-in"))
    }

    /// Whether the option is allowed on the ballot paper. Only custom elections of candidates allow write-ins.
    fn may_stand(&self, choices: &DraftChoices) -> bool {
        self.role != Some("write-in") || (choices.kind == DraftKind::Custom && !choices.answers())
    }
}

/// Formats a date for `election.toml`.
pub(super) fn day(date: Date) -> String {
    date.to_string()
}
