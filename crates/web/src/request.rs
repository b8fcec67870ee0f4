//! What the page asks for. `page/types.d.ts` has the same for its side.

use std::sync::Arc;

use saylau_job::{Election, Input};
use saylau_sources::input::{InputPath, ReadAt, Store};
use saylau_tally::text::Language;
use serde::Deserialize;

use crate::host::{Host, Source};

/// Each names its election in full, because a worker that is cancelled forgets everything.
#[derive(Deserialize)]
#[serde(tag = "to", rename_all = "kebab-case")]
pub(crate) enum Request {
    /// The kinds, rules and roles that there are.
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
    /// Texts with their names as one ZIP file, which is what a workbook is.
    PackTexts {
        name: String,
        texts: Vec<(String, String)>,
    },
    Unpack {
        archive: File,
    },
    Verify {
        result: Vec<File>,
        election: Option<Given>,
    },
}

/// The arguments of `saylau certify`. The page shows them, so that the command gives what the page gave.
#[derive(Clone, PartialEq, Deserialize)]
pub(crate) struct Command {
    votes: Vec<Given>,
    /// The files that options name.
    attached: Vec<Given>,
    options: Vec<(String, String)>,
}

#[derive(Clone, PartialEq, Deserialize)]
#[serde(untagged)]
pub(crate) enum Given {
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
        let election = self.votes.iter().map(|given| given.input(host)).fold(Election::default(), Election::ballots);
        let election = self.attached.iter().map(|given| given.input(host)).fold(election, Election::attach);
        self.options.iter().fold(election, |election, (name, value)| election.option(name, value))
    }
}

impl Given {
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

/// The language of a code; else Kazakh, the state language.
pub(crate) fn language(code: &str) -> Language {
    Language::ALL.into_iter().find(|language| language.code() == code).unwrap_or(Language::Kazakh)
}
