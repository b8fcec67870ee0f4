//! A single multi-threaded pass over all inputs.

use super::error::Error;
use super::scanner::Instructions;
use super::settings::{Content, Input, Settings};
use super::source::Source;

/// The inputs and settings of a pass, which may be run several times.
pub(super) struct Pass {
    pub settings: Settings,
    pub instructions: Instructions,
    pub inputs: Vec<Input>,
    /// The delimiter and number of header rows of each input.
    pub formats: Vec<(u8, u64)>,
}

impl Pass {
    pub(super) fn new(inputs: Vec<Input>, formats: Vec<(u8, u64)>, settings: &Settings) -> Self {
        let threads = match settings.threads {
            0 => std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
            threads => threads,
        };
        let settings = Settings { threads, block_size: settings.block_size.max(1), ..*settings };
        Self { instructions: Instructions::detect(settings.scanner), settings, inputs, formats }
    }

    pub(super) fn open(&self, input: usize) -> Result<Source, Error> {
        let source = match &self.inputs[input].content {
            Content::File(path) => Source::open(path),
            Content::Open(open) => open().map(Source::Stream),
        };
        source.map_err(|source| self.read_error(input, source))
    }

    pub(super) fn read_error(&self, input: usize, source: std::io::Error) -> Error {
        Error::Read { input: self.inputs[input].name.clone(), source }
    }
}

/// Converts the line count of each block to the zero-based number of its first line.
pub(super) fn first_line_numbers(lines: &[u64]) -> Vec<u64> {
    let mut total = 0;
    let start = |lines: &u64| {
        let start = total;
        total += lines;
        start
    };
    lines.iter().map(start).collect()
}
