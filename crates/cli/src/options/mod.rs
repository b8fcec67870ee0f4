//! The options that several commands share, and how they are passed to an election.

pub(crate) mod ballots;
pub(crate) mod commission;
pub(crate) mod decisions;
pub(crate) mod election;
pub(crate) mod limits;
pub(crate) mod patterns;
mod per_question;
pub(crate) mod ranked;
pub(crate) mod repeated;
pub(crate) mod rules;
pub(crate) mod secrecy;
use std::fmt::Display;
use std::path::PathBuf;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use saylau_job::{Election, Input};

/// Builder methods that set an election option once per value, which may be zero times.
pub(crate) trait WithOptions {
    fn with(self, name: &str, values: impl IntoIterator<Item = impl Display>) -> Election;

    fn with_files(
        self,
        add: fn(Election, Input) -> Election,
        paths: impl IntoIterator<Item = impl Into<PathBuf>>,
    ) -> Election;
}

impl WithOptions for Election {
    fn with(self, name: &str, values: impl IntoIterator<Item = impl Display>) -> Election {
        values.into_iter().fold(self, |election, value| election.option(name, value))
    }

    fn with_files(
        self,
        add: fn(Election, Input) -> Election,
        paths: impl IntoIterator<Item = impl Into<PathBuf>>,
    ) -> Election {
        paths.into_iter().map(Input::path).fold(self, add)
    }
}

/// Returns a parser that accepts the `name` of any value in `all`.
pub(crate) fn enum_parser<T: Copy + Send + Sync + 'static>(
    all: &'static [T],
    name: fn(T) -> &'static str,
) -> impl TypedValueParser<Value = T> {
    let find = move |input: String| all.iter().copied().find(|item| name(*item) == input).ok_or("unknown value");
    PossibleValuesParser::new(all.iter().copied().map(name)).try_map(find)
}
