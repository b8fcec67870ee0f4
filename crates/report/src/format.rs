//! Helpers that the writers of all documents share.

use std::fmt::Display;

use csv::{Terminator, Writer, WriterBuilder};
use saylau_record::error::Error;

/// Returns a function that converts the error of a serialiser or template into an error about `file`.
pub(crate) fn render_error<E: Display>(file: &'static str) -> impl Fn(E) -> Error {
    move |error| Error::Document { file, reason: error.to_string() }
}

/// Returns a CSV writer that ends rows with `\n`.
pub(crate) fn csv_writer() -> Writer<Vec<u8>> {
    WriterBuilder::new().terminator(Terminator::Any(b'\n')).from_writer(Vec::new())
}
