//! Completes the statement of an election from the reading of its files, and has it compiled.
//!
//! What the files say is written out. What they cannot say, such as the day of voting, is left open in a commented line
//! and listed, so that nobody gets a result from a made-up value. What was only guessed has a comment that says so.

pub(crate) mod ballots;
pub(crate) mod beginning;

pub(crate) mod contest;
pub(crate) mod copy;
pub(crate) mod figures;
pub(crate) mod members;
mod options;
pub(crate) mod originals;
pub(crate) mod profile;
pub(crate) mod source;
pub(crate) mod totals;

use std::path::PathBuf;

use saylau_sheets::input::{InputPath, Store};
use saylau_statement::compile::{Election, Toml};
use saylau_statement::{Assumed, Open};
use saylau_tally::message::Message;

use crate::propose::totals::remarks::Remarks;
use crate::request::choices::DraftChoices;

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

    /// The files that a count needs, each with its name in the election's folder.
    pub(crate) fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        store.named(&self.files).into_iter().chain(self.copy.iter().map(|copy| in_memory_input(store, copy))).collect()
    }
}

/// Wraps a named text as an in-memory input file, and returns it with its name.
pub(crate) fn in_memory_input(store: &Store, (name, text): &(String, String)) -> (InputPath, String) {
    (store.with(name.as_ref(), text.clone().into_bytes()).at(name), name.clone())
}

/// The statement of an election, with the files of its folder.
pub(crate) struct Stated {
    pub election: Election,
    /// The path of each input file, and its name in the folder.
    pub files: Vec<(PathBuf, String)>,
    /// The name and text of a copy of the figures.
    pub copy: Option<(String, String)>,
}

impl Stated {
    pub(crate) fn compile(self) -> Draft {
        let Toml { text, assumed, open } = self.election.compile();
        Draft { toml: text, files: self.files, copy: self.copy, open, assumed }
    }
}

/// An election without contests and sources yet. `file` gives its id and `remarks` its title, unless the user does.
pub(crate) fn election(file: &str, remarks: &[Remarks], choices: &DraftChoices) -> Election {
    let above = remarks.iter().find_map(|remarks| remarks.title.as_ref());
    let counts = || remarks.iter().filter_map(|remarks| remarks.stations.as_ref());
    Election {
        id: choices.id.clone().unwrap_or_else(|| stem(file)),
        date: choices.date.map(|date| date.to_string()),
        title: choices.title.as_ref().or(above).map_or_else(|| choices.called(), Message::same),
        is_title_proposed: choices.title.is_none() && above.is_some(),
        // Several tables each have their own stations, so use a count only if it is the only one or is incomplete.
        stations: counts().find(|count| count.in_part || counts().nth(1).is_none()).cloned(),
        in_part: remarks.iter().find_map(|remarks| remarks.in_part.clone()),
        ..Election::default()
    }
}

/// A file's name without its folder and extensions.
fn stem(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.split('.').find(|part| !part.is_empty()).unwrap_or("election");
    stem.to_owned()
}
