//! The scheduler, which tracks progress and selects the next job for each thread of [`super::pipeline`].

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;

use base16ct::lower::encode_string as hexadecimal;
use sha2::{Digest, Sha256};

use super::blocks::{Block, BlockReader};
use super::error::Error;
use super::settings::Settings;
use super::source::{RawBlock, Source};

/// The maximum number of blocks hashed per job, after which their buffers are released.
const DIGEST_BATCH_SIZE: usize = 2;

/// The state of an input that is being processed.
struct InputState {
    /// The source, or `None` while a thread is using it.
    bytes: Option<Source>,
    /// The index of the next block to read.
    next: usize,
    /// The index of the last block, once known.
    last: Option<usize>,
    /// Whether the last block has been split.
    ended: bool,
    /// The blocks that have been read but not split, each with the thread that read it.
    fetched: BTreeMap<usize, (usize, RawBlock)>,
    /// The block reader, or `None` while a thread is using it or after an error.
    reader: Option<BlockReader>,
    /// The digest state, or `None` while a thread is using it or if digests are disabled.
    hasher: Option<Sha256>,
    /// Whether a thread is using the hasher.
    digesting: bool,
    /// The blocks waiting to be hashed, in order.
    undigested: VecDeque<Arc<Block>>,
}

/// The statistics of a fully processed input.
#[derive(Default)]
pub(super) struct InputStats {
    pub sha256: Option<String>,
    pub bytes: u64,
    /// The number of line feeds in each block.
    pub lines: Vec<u64>,
}

/// The scheduler state shared by all threads.
pub(super) struct State {
    threads: usize,
    /// Whether the inputs are hashed.
    digest: bool,
    /// The open, unfinished inputs and their indices.
    open: Vec<(usize, InputState)>,
    unopened: VecDeque<usize>,
    /// The number of inputs currently being opened.
    pub opening: usize,
    /// The blocks waiting to be counted, each with the thread that read it.
    uncounted: VecDeque<(usize, Arc<Block>)>,
    free: Vec<Vec<u8>>,
    buffers: usize,
    pub busy: usize,
    /// The number of threads waiting for a job.
    pub waiting: usize,
    pub stats: Vec<InputStats>,
    pub error: Option<Error>,
    pub stopped: bool,
}

/// A unit of work for a thread.
pub(super) enum Job {
    Open(usize),
    /// Read the block with the given index from a file or stream.
    Fetch(usize, usize, Source, Vec<u8>),
    /// Split a raw block at its last row boundary. Includes the thread that read it and whether it is the last block.
    Split(usize, BlockReader, (usize, RawBlock), bool),
    Digest(usize, Sha256, Vec<Arc<Block>>),
    Count(Arc<Block>),
    Wait,
    End,
}

impl InputState {
    /// Returns the source from which to read the next block, if it is available.
    fn take_source(&mut self) -> Option<Source> {
        if self.last.is_some() {
            return None;
        }
        match &self.bytes {
            Some(Source::File(file)) => Some(Source::File(Arc::clone(file))),
            _ => self.bytes.take(),
        }
    }

    /// Takes the reader, the next raw block with the thread that read it, and whether that block is the last.
    fn take_split_job(&mut self) -> Option<(BlockReader, (usize, RawBlock), bool)> {
        let index = self.reader.as_ref()?.blocks;
        let fetched = self.fetched.remove(&index)?;
        Some((self.reader.take()?, fetched, self.last == Some(index)))
    }
}

impl State {
    /// Creates the initial state.
    pub(super) fn new(inputs: usize, &Settings { threads, digest, .. }: &Settings) -> Self {
        Self {
            threads,
            digest,
            open: Vec::new(),
            unopened: (0..inputs).collect(),
            opening: 0,
            uncounted: VecDeque::new(),
            free: Vec::new(),
            buffers: 4 * threads + 4,
            busy: 0,
            waiting: 0,
            stats: (0..inputs).map(|_| InputStats::default()).collect(),
            error: None,
            stopped: false,
        }
    }

    /// Registers a newly opened input.
    pub(super) fn on_opened(&mut self, input: usize, source: Source, reader: BlockReader) {
        let input_state = InputState {
            bytes: Some(source),
            next: 0,
            last: None,
            ended: false,
            fetched: BTreeMap::new(),
            reader: Some(reader),
            hasher: self.digest.then(Sha256::default),
            digesting: false,
            undigested: VecDeque::new(),
        };
        self.open.push((input, input_state));
    }

    pub(super) fn next_job(&mut self, worker: usize) -> Job {
        if self.stopped {
            return Job::End;
        }
        for (input, input_state) in &mut self.open {
            if !input_state.undigested.is_empty()
                && let Some(hasher) = input_state.hasher.take()
            {
                input_state.digesting = true;
                // Hash only a few blocks at a time, so that their buffers are soon available for reading.
                let batch_len = input_state.undigested.len().min(DIGEST_BATCH_SIZE);
                return Job::Digest(*input, hasher, input_state.undigested.drain(..batch_len).collect());
            }
        }
        for (input, input_state) in &mut self.open {
            if let Some((reader, fetched, last)) = input_state.take_split_job() {
                return Job::Split(*input, reader, fetched, last);
            }
        }
        let own_block = self.uncounted.iter().position(|(reader, _)| *reader == worker);
        if let Some((_, block)) = own_block.and_then(|index| self.uncounted.remove(index)) {
            return Job::Count(block);
        }
        if self.error.is_none() {
            if self.buffers > 0 {
                for (input, input_state) in &mut self.open {
                    if let Some(bytes) = input_state.take_source() {
                        self.buffers -= 1;
                        input_state.next += 1;
                        return Job::Fetch(*input, input_state.next - 1, bytes, self.free.pop().unwrap_or_default());
                    }
                }
            }
            if self.open.len() + self.opening < self.threads
                && let Some(input) = self.unopened.pop_front()
            {
                self.opening += 1;
                return Job::Open(input);
            }
        }
        if let Some((_, block)) = self.uncounted.pop_front() {
            return Job::Count(block);
        }
        if self.busy > 0 { Job::Wait } else { Job::End }
    }

    pub(super) fn fail(&mut self, error: Error) {
        self.error.get_or_insert(error);
    }

    /// Records the result of reading a block.
    pub(super) fn on_fetched(
        &mut self,
        worker: usize,
        (input, index): (usize, usize),
        bytes: Source,
        fetched: Result<RawBlock, Error>,
        size: usize,
    ) {
        // Discard the block if it is past an end of input that was found in the meantime.
        let input_state = self.open.iter_mut().find(|(open, _)| *open == input).map(|(_, input_state)| input_state);
        let Some(input_state) = input_state.filter(|input_state| input_state.last.is_none_or(|last| index <= last))
        else {
            self.buffers += 1;
            return;
        };
        if matches!(bytes, Source::Stream(_)) {
            input_state.bytes = Some(bytes);
        }
        match fetched {
            Ok(fetched) => {
                if fetched.read < size {
                    input_state.last = Some(index);
                    let past_end = input_state.fetched.split_off(&index);
                    self.buffers += past_end.len();
                    self.free.extend(past_end.into_values().map(|(_, fetched)| fetched.data));
                }
                input_state.fetched.insert(index, (worker, fetched));
            }
            Err(error) => self.fail(error),
        }
    }

    /// Records the result of splitting a block.
    pub(super) fn on_split(
        &mut self,
        worker: usize,
        (input, reader): (usize, BlockReader),
        block: Result<Block, Error>,
        last: bool,
    ) {
        let Some((_, input_state)) = self.open.iter_mut().find(|(open, _)| *open == input) else { return };
        match block {
            Ok(block) => {
                input_state.reader = Some(reader);
                input_state.ended = last;
                let block = Arc::new(block);
                if self.digest {
                    input_state.undigested.push_back(Arc::clone(&block));
                }
                self.uncounted.push_back((worker, block));
                self.close_if_complete(input);
            }
            Err(error) => self.fail(error),
        }
    }

    /// Stores the updated hasher and releases the hashed blocks.
    pub(super) fn on_digested(&mut self, input: usize, hasher: Sha256, blocks: Vec<Arc<Block>>) {
        if let Some((_, input_state)) = self.open.iter_mut().find(|(open, _)| *open == input) {
            (input_state.hasher, input_state.digesting) = (Some(hasher), false);
        }
        for block in blocks {
            self.release(block);
        }
        self.close_if_complete(input);
    }

    /// Closes an input if its end has been reached and its digest is complete.
    fn close_if_complete(&mut self, input: usize) {
        let complete =
            |input_state: &InputState| input_state.ended && input_state.undigested.is_empty() && !input_state.digesting;
        if let Some(at) = self.open.iter().position(|(open, input_state)| *open == input && complete(input_state)) {
            let (_, input_state) = self.open.remove(at);
            self.stats[input].sha256 = input_state.hasher.map(|hasher| hexadecimal(&hasher.finalize()));
        }
    }

    /// Recycles the buffer of a block if this is the last reference to it.
    pub(super) fn release(&mut self, block: Arc<Block>) {
        if let Ok(block) = Arc::try_unwrap(block) {
            self.free.push(block.data);
            self.buffers += 1;
        }
    }
}
