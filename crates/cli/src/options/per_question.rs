//! The values of options that can be given for one question, as `NAME=VALUE`.

use std::ffi::OsStr;
use std::fmt;

use clap::builder::{PossibleValue, TypedValueParser};
use saylau_ingest::import::split_name;

/// A value, with its text as it was typed.
#[derive(Clone)]
pub(crate) struct PerQuestion<T> {
    text: String,
    pub(crate) value: T,
}

impl<T> fmt::Display for PerQuestion<T> {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.text)
    }
}

/// Applies a parser to what follows the name, if there is one.
#[derive(Clone)]
pub(crate) struct AfterName<P>(pub(crate) P);

impl<P: TypedValueParser> TypedValueParser for AfterName<P> {
    type Value = PerQuestion<P::Value>;

    fn parse_ref(
        &self,
        command: &clap::Command,
        arg: Option<&clap::Arg>,
        text: &OsStr,
    ) -> Result<Self::Value, clap::Error> {
        let text = text.to_string_lossy().into_owned();
        Ok(PerQuestion { value: self.0.parse_ref(command, arg, split_name(&text).1.as_ref())?, text })
    }

    fn possible_values(&self) -> Option<Box<dyn Iterator<Item = PossibleValue> + '_>> {
        self.0.possible_values()
    }
}
