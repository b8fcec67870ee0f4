//! The inputs and options of a call.

use std::io;
use std::path::PathBuf;

use pyo3::exceptions::PyValueError;
use pyo3::prelude::*;
use pyo3::pybacked::{PyBackedBytes, PyBackedStr};
use saylau::{Election, Input, Language, ReadAt};

use crate::error::Answer;

/// The fields of `Job` in `_inputs.py`.
#[derive(FromPyObject)]
pub(crate) struct Job {
    votes: Vec<Source>,
    attached: Vec<Source>,
    options: Vec<(String, String)>,
    answers: Vec<Py<Answer>>,
    pub lang: Lang,
}

#[derive(FromPyObject)]
enum Source {
    Named(String, PyBackedBytes),
    Path(PathBuf),
}

/// The language of messages.
#[derive(Clone, Copy)]
pub(crate) struct Lang(pub Language);

/// The contents of a `bytes` object, which are read without a copy.
struct Shared(PyBackedBytes);

impl Job {
    pub(crate) fn into_election(self) -> Election {
        let election = self.votes.into_iter().map(Input::from).fold(Election::default(), Election::ballots);
        let election = self.attached.into_iter().map(Input::from).fold(election, Election::attach);
        let election = self.options.iter().fold(election, |election, (name, value)| election.option(name, value));
        self.answers.iter().fold(election, |election, answer| election.answer(&answer.get().answer))
    }
}

impl From<Source> for Input {
    fn from(source: Source) -> Self {
        match source {
            Source::Named(name, bytes) => Self::ranges(&name, Shared(bytes)),
            Source::Path(path) => Self::path(path),
        }
    }
}

impl FromPyObject<'_, '_> for Lang {
    type Error = PyErr;

    fn extract(object: Borrowed<'_, '_, PyAny>) -> PyResult<Self> {
        let code: PyBackedStr = object.extract()?;
        let language = Language::ALL.into_iter().find(|language| language.code() == &*code);
        language.map(Self).ok_or_else(|| PyValueError::new_err("lang must be 'en', 'kk' or 'ru'"))
    }
}

impl ReadAt for Shared {
    fn length(&self) -> u64 {
        self.0.len() as u64
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let mut rest = usize::try_from(offset).ok().and_then(|offset| self.0.get(offset..)).unwrap_or_default();
        io::Read::read(&mut rest, buffer)
    }
}
