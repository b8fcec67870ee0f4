//! A list of votes with its settings from the command line instead of a `vote.toml`.

use std::fmt::Write as _;
use std::path::{Path, PathBuf};

use crate::term::When;
use saylau_sources::error::Error;
use saylau_sources::folder::Folder;
use saylau_sources::toml_text::TomlText;

use crate::files::votes::{LoadedVote, load};

/// A list of votes and its settings.
#[derive(Clone, Debug)]
pub struct VoteList {
    /// The file.
    pub list: PathBuf,
    /// The roll of members in office. Defaults to the list itself.
    pub roll: Option<PathBuf>,
    /// The name of the motion.
    pub motion: String,
    /// When the vote was held.
    pub date: When,
    /// The title of the vote.
    pub title: Option<String>,
    /// The wording of the Constitution, if not the one in force on the day.
    pub edition: Option<String>,
    /// The name of the body, if neither the motion nor the list determines it.
    pub body: Option<String>,
    /// The number of members in office, if the list is incomplete.
    pub total: Option<u64>,
    /// The names and values of the facts from minutes and letters.
    pub facts: Vec<(String, String)>,
}

impl VoteList {
    /// Reads the list.
    pub fn load(&self) -> Result<LoadedVote, Error> {
        let name = |path: &Path| path.display().to_string();
        let files = std::iter::once(&self.list).chain(&self.roll);
        let folder = Folder::from_files(files.map(|path| (name(path), path.clone())));
        load(&folder, &TomlText::new("command line", self.vote_toml(name).as_bytes())?)
    }

    /// Returns the settings as a `vote.toml`, with the file names mapped by `name`.
    pub fn vote_toml(&self, name: impl Fn(&Path) -> String) -> String {
        let quoted = |text: &str| toml::Value::from(text).to_string();
        let mut text = format!("motion = {}\ndate = {}\n", quoted(&self.motion), self.date);
        // Writing to a string cannot fail.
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
