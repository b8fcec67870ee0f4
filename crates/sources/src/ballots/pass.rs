//! A single multi-threaded pass over all inputs.

use super::blocks::{Block, BlockReader, Format};
use super::error::Error;
use super::pipeline;
use super::scanner::Instructions;
use super::schedule::{InputStats, OpenedInput, RunOptions};
use super::settings::{Content, Input, Settings};
use super::source::Source;

/// The inputs and settings of a pass, which may be run several times.
pub(super) struct Pass {
    pub settings: Settings,
    pub instructions: Instructions,
    pub inputs: Vec<Input>,
    /// The delimiter and number of header rows of each input.
    formats: Vec<(u8, u64)>,
}

impl Pass {
    pub(super) fn new(inputs: Vec<Input>, formats: Vec<(u8, u64)>, settings: &Settings) -> Self {
        Self { settings: settings.clone(), instructions: Instructions::detect(settings.scanner), inputs, formats }
    }

    fn open(&self, input: usize) -> Result<OpenedInput, Error> {
        let Input { name, content, prefix } = &self.inputs[input];
        let bytes = match content {
            Content::File(path) => Source::open(path),
            Content::Open(open) => open().map(Source::Stream),
        };
        let bytes = bytes.map_err(|source| Error::Read { input: name.clone(), source })?;
        let (delimiter, header_rows) = self.formats[input];
        let format = Format { delimiter, header_rows, instructions: self.instructions };
        Ok(OpenedInput { name: name.clone(), bytes, reader: BlockReader::new(name, input, format, prefix.clone()) })
    }

    /// Passes every block to `visit`, together with the per-thread state created by `init`. `visit` returns the number
    /// of line feeds in the block.
    pub(super) fn run<C: Send>(
        &self,
        progress: &(dyn Fn(u64) + Sync),
        init: impl Fn() -> C + Sync,
        visit: impl Fn(&mut C, &Block) -> Result<u64, Error> + Sync,
    ) -> Result<(Vec<InputStats>, Vec<C>), Error> {
        let settings = &self.settings;
        let threads = match settings.threads {
            0 => std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
            threads => threads,
        };
        let options = RunOptions { threads, block_size: settings.block_size.max(1), digest: settings.digest };
        pipeline::run(self.inputs.len(), options, &|input| self.open(input), progress, init, visit)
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
