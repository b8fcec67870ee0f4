//! A drafted `election.toml`, and the parts of it that follow from the user's options alone.
//!
//! What the files cannot say, such as the day of voting, is left open in a commented line and listed, so that nobody
//! gets a result from a made-up value.

pub mod beginning;
pub mod contest;
pub mod members;
pub mod options;
pub mod originals;
pub(crate) mod profile;

use std::path::PathBuf;

use saylau_sheets::input::{InputPath, Store};
use saylau_statement::compile::{Election, Toml};
use saylau_statement::{Assumed, Open};
use saylau_tally::message::Message;

use crate::request::DraftChoices;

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
    #[doc(hidden)]
    pub fn inputs(&self, store: &Store) -> Vec<(InputPath, String)> {
        store.named(&self.files).into_iter().chain(self.copy.iter().map(|copy| in_memory_input(store, copy))).collect()
    }
}

/// Wraps a named text as an in-memory input file, and returns it with its name.
pub fn in_memory_input(store: &Store, (name, text): &(String, String)) -> (InputPath, String) {
    (store.with(name.as_ref(), text.clone().into_bytes()).at(name), name.clone())
}

/// The statement of an election, with the files of its folder.
pub struct Stated {
    pub election: Election,
    /// The path of each input file, and its name in the folder.
    pub files: Vec<(PathBuf, String)>,
    /// The name and text of a copy of the figures.
    pub copy: Option<(String, String)>,
}

impl Stated {
    pub fn compile(self) -> Draft {
        let Toml { text, assumed, open } = self.election.compile();
        Draft { toml: text, files: self.files, copy: self.copy, open, assumed }
    }
}

/// An election without contests and sources yet. `file` gives its id, unless the user does.
pub fn empty(file: &str, choices: &DraftChoices) -> Election {
    Election {
        id: choices.id.clone().unwrap_or_else(|| stem(file)),
        date: choices.date.map(|date| date.to_string()),
        title: choices.title.as_ref().map_or_else(|| choices.called(), Message::same),
        ..Election::default()
    }
}

/// A file's name without its folder and extensions.
fn stem(path: &str) -> String {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    let stem = name.split('.').find(|part| !part.is_empty()).unwrap_or("election");
    stem.to_owned()
}
