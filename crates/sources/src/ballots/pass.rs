//! A single multi-threaded pass over all inputs.

use std::collections::BTreeMap;
use std::io::{Read, Seek};
use std::sync::{Mutex, PoisonError};

use super::blocks::{Block, BlockReader, Format};
use super::error::Error;
use super::plan::{Again, Content, Input, Settings};
use super::rows::BlockStats;
use super::scanner::Instructions;
use super::schedule::{InputStats, OpenedInput, RunOptions};
use super::source::{Source, Stream};
use super::{pipeline, scratch_file};

/// The inputs and settings of one pass.
pub(super) struct Pass {
    pub settings: Settings,
    pub instructions: Instructions,
    pub names: Vec<String>,
    /// The delimiter and number of header rows of each input.
    formats: Vec<(u8, u64)>,
    /// How to reopen each input, or `None` for a stream.
    reopeners: Vec<Option<Again>>,
    /// The bytes that each input must start with. Empty unless the input was inspected earlier.
    expected_prefixes: Vec<Vec<u8>>,
    streams: Mutex<BTreeMap<usize, Box<dyn Read + Send>>>,
    /// Whether streams are copied to temporary files so that they can be read again.
    spool: bool,
}

impl Pass {
    pub(super) fn new(inputs: Vec<Input>, formats: Vec<(u8, u64)>, settings: &Settings, spool: bool) -> Self {
        let (mut names, mut reopeners, mut streams) = (Vec::new(), Vec::new(), BTreeMap::new());
        let mut expected_prefixes = vec![Vec::new(); inputs.len()];
        for (index, input) in inputs.into_iter().enumerate() {
            names.push(input.name);
            match input.content {
                Content::File(path) => reopeners.push(Some(Again::File(path))),
                Content::Reopen(open) => reopeners.push(Some(Again::Open(open))),
                Content::Seen(text, reopener) => {
                    expected_prefixes[index] = text;
                    reopeners.push(Some(reopener));
                }
                Content::Stream(stream) => {
                    reopeners.push(None);
                    streams.insert(index, stream);
                }
            }
        }
        let (settings, instructions) = (settings.clone(), Instructions::detect(settings.scanner));
        Self {
            settings,
            instructions,
            names,
            formats,
            reopeners,
            expected_prefixes,
            streams: Mutex::new(streams),
            spool,
        }
    }

    /// Prepares another pass over the same inputs.
    pub(super) fn reopen(&self, stats: &[InputStats]) -> Result<Self, Error> {
        let mut streams: BTreeMap<usize, Box<dyn Read + Send>> = BTreeMap::new();
        for (index, stats) in stats.iter().enumerate() {
            if let Some(spool) = &stats.spool {
                let mut copy = spool.try_clone().map_err(Error::Scratch)?;
                copy.rewind().map_err(Error::Scratch)?;
                streams.insert(index, Box::new(copy));
            }
        }
        Ok(Self {
            settings: self.settings.clone(),
            instructions: self.instructions,
            names: self.names.clone(),
            formats: self.formats.clone(),
            reopeners: self.reopeners.clone(),
            expected_prefixes: self.expected_prefixes.clone(),
            streams: Mutex::new(streams),
            spool: false,
        })
    }

    fn open(&self, input: usize) -> Result<OpenedInput, Error> {
        let name = self.names[input].clone();
        let read_error = |source| Error::Read { input: name.clone(), source };
        let stream = |source| Source::Stream(Stream { source, spool: None });
        let bytes = match &self.reopeners[input] {
            Some(Again::File(path)) => Source::open(path).map_err(read_error)?,
            Some(Again::Open(open)) => stream(open().map_err(read_error)?),
            None => {
                let source = self.streams.lock().unwrap_or_else(PoisonError::into_inner).remove(&input);
                let spool = if self.spool { Some(scratch_file(&self.settings)?) } else { None };
                Source::Stream(Stream { source: source.unwrap_or_else(|| Box::new(std::io::empty())), spool })
            }
        };
        let (delimiter, header_rows) = self.formats[input];
        let format = Format { delimiter, header_rows, instructions: self.instructions };
        let reader = BlockReader::new(&name, input, format, self.expected_prefixes[input].clone());
        Ok(OpenedInput { name, bytes, reader })
    }

    /// Passes every block to `count`, together with the per-thread state created by `init`. If `ordered` is set, the
    /// first thread counts all blocks in order.
    pub(super) fn run<C: Send>(
        &self,
        ordered: bool,
        progress: &(dyn Fn(u64) + Sync),
        init: impl Fn(usize) -> C + Sync,
        count: impl Fn(&mut C, &Block) -> Result<BlockStats, Error> + Sync,
    ) -> Result<(Vec<InputStats>, Vec<C>), Error> {
        let settings = &self.settings;
        let threads = match settings.threads {
            0 => std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
            threads => threads,
        };
        let options = RunOptions { threads, block_size: settings.block_size.max(1), digest: settings.digest, ordered };
        pipeline::run(self.names.len(), options, &|input| self.open(input), progress, init, count)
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
