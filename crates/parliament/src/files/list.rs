//! A list of votes alone, with what a person says of it on the command line in the place of a `vote.toml`.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use crate::term::When;
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_sources::toml_text::TomlText;

use crate::files::votes::{LoadedVote, load};

/// A list of votes, and all that it does not say itself.
#[derive(Clone, Debug)]
pub struct VoteList {
    /// The file.
    pub list: PathBuf,
    /// The file of those in office; the list itself where absent.
    pub roll: Option<PathBuf>,
    /// The name of the motion.
    pub motion: String,
    /// When the vote was held.
    pub date: When,
    /// What was voted on, in words.
    pub title: Option<String>,
    /// The wording of the Constitution, where another one than that of the day is asked for.
    pub edition: Option<String>,
    /// The name of the body, where neither the motion nor the list says it.
    pub body: Option<String>,
    /// How many members are in office, where the list has not all of them.
    pub total: Option<u64>,
    /// What the minutes and letters state: names and values.
    pub facts: Vec<(String, String)>,
}

impl VoteList {
    /// Reads the list.
    pub fn load(&self) -> Result<LoadedVote, Error> {
        let name = |path: &Path| path.display().to_string();
        let files = std::iter::once(&self.list).chain(&self.roll);
        let folder = Folder::of_files(files.map(|path| (name(path), path.clone())));
        load(&folder, &TomlText::new("command line", self.vote_toml(name).as_bytes())?)
    }

    /// What was said as a `vote.toml`, with the files by the names that `name` gives them.
    pub fn vote_toml(&self, name: impl Fn(&Path) -> String) -> String {
        let quoted = |text: &str| toml::Value::from(text).to_string();
        let mut text = format!("motion = {}\ndate = {}\n", quoted(&self.motion), self.date);
        // Writing to a text cannot fail.
        let mut line = |key: &str, value: String| _ = writeln!(text, "{key} = {value}");
        for (key, text) in [("title", &self.title), ("edition", &self.edition)] {
            if let Some(text) = text {
                line(key, quoted(text));
            }
        }
        line("\n[roll]\nfile", quoted(&name(self.roll.as_ref().unwrap_or(&self.list))));
        if let Some(body) = &self.body {
            line("body", quoted(body));
        }
        if let Some(total) = self.total {
            line("total", total.to_string());
        }
        line("\n[votes]\nfile", quoted(&name(&self.list)));
        for (at, (fact, value)) in self.facts.iter().enumerate() {
            let is_value = toml::from_str::<toml::Table>(&format!("value = {value}")).is_ok();
            let heading = if at == 0 { "\n[facts]\n" } else { "" };
            line(&format!("{heading}{fact}"), if is_value { value.clone() } else { quoted(value) });
        }
        text
    }
}
