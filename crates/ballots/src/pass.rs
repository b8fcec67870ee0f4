//! One reading of all inputs, on all threads.

use std::collections::BTreeMap;
use std::io::{Read, Seek};
use std::sync::{Mutex, PoisonError};

use super::blocks::{Block, BlockReader, Shape};
use super::bytes::{Bytes, Stream};
use super::error::Error;
use super::plan::{Again, Content, Input, Settings};
use super::rows::Figures;
use super::scanner::Instructions;
use super::schedule::{Done, Opened, Run};
use super::{pipeline, scratch_file};

/// The inputs of one reading.
pub(super) struct Pass {
    pub settings: Settings,
    pub instructions: Instructions,
    pub names: Vec<String>,
    /// For each input its delimiter, and how many rows stand above the data.
    shapes: Vec<(u8, u64)>,
    /// Where the inputs are that can be opened again.
    again: Vec<Option<Again>>,
    /// What those begin with that were looked at before.
    begins: Vec<Vec<u8>>,
    streams: Mutex<BTreeMap<usize, Box<dyn Read + Send>>>,
    /// Whether streams are copied so that they can be read again.
    spool: bool,
}

impl Pass {
    pub(super) fn new(inputs: Vec<Input>, shapes: Vec<(u8, u64)>, settings: &Settings, spool: bool) -> Self {
        let (mut names, mut again, mut streams) = (Vec::new(), Vec::new(), BTreeMap::new());
        let mut begins = vec![Vec::new(); inputs.len()];
        for (number, input) in inputs.into_iter().enumerate() {
            names.push(input.name);
            match input.content {
                Content::File(path) => again.push(Some(Again::File(path))),
                Content::Reopen(open) => again.push(Some(Again::Open(open))),
                Content::Seen(text, seen) => {
                    begins[number] = text;
                    again.push(Some(seen));
                }
                Content::Stream(stream) => {
                    again.push(None);
                    streams.insert(number, stream);
                }
            }
        }
        let (settings, instructions) = (settings.clone(), Instructions::detect(settings.scanner));
        Self { settings, instructions, names, shapes, again, begins, streams: Mutex::new(streams), spool }
    }

    /// A further reading of the same inputs.
    pub(super) fn again(&self, done: &[Done]) -> Result<Self, Error> {
        let mut streams: BTreeMap<usize, Box<dyn Read + Send>> = BTreeMap::new();
        for (number, done) in done.iter().enumerate() {
            if let Some(spool) = &done.spool {
                let mut copy = spool.try_clone().map_err(Error::Scratch)?;
                copy.rewind().map_err(Error::Scratch)?;
                streams.insert(number, Box::new(copy));
            }
        }
        Ok(Self {
            settings: self.settings.clone(),
            instructions: self.instructions,
            names: self.names.clone(),
            shapes: self.shapes.clone(),
            again: self.again.clone(),
            begins: self.begins.clone(),
            streams: Mutex::new(streams),
            spool: false,
        })
    }

    fn open(&self, input: usize) -> Result<Opened, Error> {
        let name = self.names[input].clone();
        let failed = |source| Error::Read { input: name.clone(), source };
        let stream = |source| Bytes::Stream(Stream { source, spool: None });
        let bytes = match &self.again[input] {
            Some(Again::File(path)) => Bytes::of_file(path).map_err(failed)?,
            Some(Again::Open(open)) => stream(open().map_err(failed)?),
            None => {
                let source = self.streams.lock().unwrap_or_else(PoisonError::into_inner).remove(&input);
                let spool = if self.spool { Some(scratch_file(&self.settings)?) } else { None };
                Bytes::Stream(Stream { source: source.unwrap_or_else(|| Box::new(std::io::empty())), spool })
            }
        };
        let (delimiter, header_rows) = self.shapes[input];
        let shape = Shape { delimiter, header_rows, instructions: self.instructions };
        let reader = BlockReader::new(&name, input, shape, self.begins[input].clone());
        Ok(Opened { name, bytes, reader })
    }

    /// Gives every block to `count`, with what `make` made for its thread; if they are `ordered`, all to the first thread.
    pub(super) fn run<C: Send>(
        &self,
        ordered: bool,
        progress: &(dyn Fn(u64) + Sync),
        make: impl Fn(usize) -> C + Sync,
        count: impl Fn(&mut C, &Block) -> Result<Figures, Error> + Sync,
    ) -> Result<(Vec<Done>, Vec<C>), Error> {
        let settings = &self.settings;
        let threads = match settings.threads {
            0 => std::thread::available_parallelism().map_or(1, std::num::NonZero::get),
            threads => threads,
        };
        let run = Run { threads, block_size: settings.block_size.max(1), digest: settings.digest, ordered };
        pipeline::run(self.names.len(), run, &|input| self.open(input), progress, make, count)
    }
}

/// For each block the number of its first line, 0 for the first of the file.
pub(super) fn starts(lines: &[u64]) -> Vec<u64> {
    let mut before = 0;
    let start = |lines: &u64| {
        let start = before;
        before += lines;
        start
    };
    lines.iter().map(start).collect()
}
