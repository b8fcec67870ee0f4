//! The page's JSON requests. `page/types.d.ts` declares the same types.

use std::sync::Arc;

use saylau_job::{Election, Input};
use saylau_sources::input::{InputPath, ReadAt, Store};
use saylau_tally::text::Language;
use serde::Deserialize;

use crate::host::{Host, Source};

/// A request. Each describes its election in full, because cancelling a worker discards its state.
#[derive(Deserialize)]
#[serde(tag = "to", rename_all = "kebab-case")]
pub(crate) enum Request {
    /// Lists the supported kinds of election, rules and column roles.
    List,
    Read {
        command: Command,
    },
    Certify {
        command: Command,
    },
    Print {
        command: Command,
        language: String,
    },
    PackResult {
        command: Command,
        folder: String,
    },
    PackElection {
        command: Command,
        folder: String,
    },
    /// Packs named texts into a ZIP file, such as a workbook.
    PackTexts {
        name: String,
        texts: Vec<(String, String)>,
    },
    Unpack {
        archive: File,
    },
    Verify {
        result: Vec<File>,
        election: Option<Upload>,
    },
}

/// The arguments of `saylau certify`. The page displays them so that users can reproduce the result.
#[derive(Clone, PartialEq, Deserialize)]
pub(crate) struct Command {
    votes: Vec<Upload>,
    /// The files that options refer to.
    attached: Vec<Upload>,
    options: Vec<(String, String)>,
}

#[derive(Clone, PartialEq, Deserialize)]
#[serde(untagged)]
pub(crate) enum Upload {
    File(File),
    Folder { name: String, files: Vec<File> },
}

#[derive(Clone, PartialEq, Deserialize)]
pub(crate) struct File {
    pub name: String,
    number: u32,
    pub length: u64,
}

impl Command {
    pub(crate) fn election(&self, host: &Arc<dyn Host>) -> Election {
        let election = self.votes.iter().map(|upload| upload.input(host)).fold(Election::default(), Election::ballots);
        let election = self.attached.iter().map(|upload| upload.input(host)).fold(election, Election::attach);
        self.options.iter().fold(election, |election, (name, value)| election.option(name, value))
    }
}

impl Upload {
    pub(crate) fn input(&self, host: &Arc<dyn Host>) -> Input {
        match self {
            Self::File(file) => Input::ranges(&file.name, file.source(host)),
            Self::Folder { name, files } => {
                Input::folder_of_ranges(name, files.iter().map(|file| (file.name.clone(), file.source(host))))
            }
        }
    }
}

impl File {
    fn source(&self, host: &Arc<dyn Host>) -> Source {
        Source { host: Arc::clone(host), number: self.number, length: self.length }
    }

    pub(crate) fn path(&self, host: &Arc<dyn Host>) -> InputPath {
        let source: Arc<dyn ReadAt> = Arc::new(self.source(host));
        Store::new([(self.name.clone().into(), source)], false).at(&self.name)
    }
}

/// Parses a language code, defaulting to Kazakh, the state language.
pub(crate) fn language(code: &str) -> Language {
    Language::ALL.into_iter().find(|language| language.code() == code).unwrap_or(Language::Kazakh)
}
