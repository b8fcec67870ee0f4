//! Distributes the reading, hashing and counting of blocks among threads.
//!
//! Each thread takes the next available job. Any thread may read a block of a file, but a stream is read sequentially.
//! Blocks are split and hashed in order, and counted in any order.
//!
//! Hashing has the highest priority because it cannot be parallelised within an input. Next, a thread counts the blocks
//! that it read itself, which are still in its cache. It then reads ahead while there are free buffers, and only then
//! counts blocks read by other threads. Memory use therefore stays at a few blocks, regardless of file size.

use std::sync::atomic::{AtomicU64, AtomicUsize, Ordering};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};

use sha2::Digest;

use super::blocks::{Block, BlockReader};
use super::error::Error;
use super::pass::Pass;
use super::schedule::{InputStats, Job, State};
use crate::lock;
use crate::stop::Stop;

/// The number of times an idle thread spins before it sleeps, which takes some tens of microseconds.
const SPIN_LIMIT: usize = 1000;

/// The state shared by all threads.
struct Shared<'a> {
    state: Mutex<State>,
    /// The number of completed jobs.
    jobs_done: AtomicUsize,
    /// The number of bytes read.
    bytes_read: AtomicU64,
    wake: Condvar,
    pass: &'a Pass,
    progress: &'a (dyn Fn(u64) + Sync),
    stop: Option<Stop>,
}

/// Passes every block of the inputs to `count`. `init` creates each thread's state, and `count` returns the number of
/// line feeds in a block. Returns the statistics of each input and the final state of each thread.
pub(super) fn run<C: Send>(
    pass: &Pass,
    progress: &(dyn Fn(u64) + Sync),
    init: impl Fn() -> C + Sync,
    count: impl Fn(&mut C, &Block) -> Result<u64, Error> + Sync,
) -> Result<(Vec<InputStats>, Vec<C>), Error> {
    let threads = pass.settings.threads;
    let shared = Shared {
        state: Mutex::new(State::new(pass.inputs.len(), &pass.settings)),
        jobs_done: AtomicUsize::new(0),
        bytes_read: AtomicU64::new(0),
        wake: Condvar::new(),
        pass,
        progress,
        stop: Stop::current(),
    };
    let work = |worker: usize| {
        let mut counter = init();
        shared.work(worker, &mut |block| count(&mut counter, block));
        counter
    };
    let work = &work;
    let counters = std::thread::scope(|scope| {
        let others: Vec<_> = (1..threads).map(|worker| scope.spawn(move || work(worker))).collect();
        let mut counters = vec![work(0)];
        counters.extend(
            others.into_iter().map(|other| other.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic))),
        );
        counters
    });
    let mut state = shared.state.into_inner().unwrap_or_else(PoisonError::into_inner);
    match state.error.take() {
        Some(Error::RowTooLong { input, line, limit }) => {
            let before: u64 =
                state.stats.get(usize::try_from(line).unwrap_or(0)).map_or(0, |stats| stats.lines.iter().sum());
            Err(Error::RowTooLong { input, line: before + 1, limit })
        }
        Some(error) => Err(error),
        None => Ok((state.stats, counters)),
    }
}

/// A guard that wakes the other threads if this one panics, so that they do not wait forever.
struct PanicGuard<'a>(&'a Shared<'a>);

impl Drop for PanicGuard<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            self.0.lock().stopped = true;
            self.0.wake.notify_all();
        }
    }
}

impl Shared<'_> {
    fn lock(&self) -> MutexGuard<'_, State> {
        lock(&self.state)
    }

    fn work(&self, worker: usize, count: &mut dyn FnMut(&Block) -> Result<u64, Error>) {
        let _guard = PanicGuard(self);
        let mut state = self.lock();
        let mut has_spun = false;
        loop {
            match state.next_job(worker) {
                Job::Wait if !has_spun => {
                    // Spin first: the awaited job usually finishes faster than a sleeping thread can wake.
                    let jobs_before = self.jobs_done.load(Ordering::Relaxed);
                    drop(state);
                    let mut spins = 0;
                    while spins < SPIN_LIMIT && self.jobs_done.load(Ordering::Relaxed) == jobs_before {
                        std::hint::spin_loop();
                        spins += 1;
                    }
                    has_spun = spins == SPIN_LIMIT;
                    state = self.lock();
                }
                Job::Wait => {
                    has_spun = false;
                    state.waiting += 1;
                    state = self.wake.wait(state).unwrap_or_else(PoisonError::into_inner);
                    state.waiting -= 1;
                }
                Job::End => {
                    self.wake.notify_all();
                    return;
                }
                job => {
                    has_spun = false;
                    state.busy += 1;
                    drop(state);
                    state = self.run_job(worker, job, count);
                    state.busy -= 1;
                    self.jobs_done.fetch_add(1, Ordering::Relaxed);
                    // Notifying costs a system call even if no thread is waiting.
                    if state.waiting > 0 {
                        self.wake.notify_all();
                    }
                }
            }
        }
    }

    /// Runs a job and records its result in the shared state.
    fn run_job(
        &self,
        worker: usize,
        job: Job,
        count: &mut dyn FnMut(&Block) -> Result<u64, Error>,
    ) -> MutexGuard<'_, State> {
        match job {
            Job::Open(input) => {
                let opened = self.pass.open(input);
                let mut state = self.lock();
                state.opening -= 1;
                match opened {
                    Ok(source) => state.on_opened(input, source, BlockReader::new(self.pass, input)),
                    Err(error) => state.fail(error),
                }
                state
            }
            Job::Fetch(input, index, mut bytes, buffer) => {
                let size = self.pass.settings.block_size;
                let may_go_on = self.stop.as_ref().map_or(Ok(()), Stop::check);
                let fetched = may_go_on
                    .and_then(|()| bytes.fetch(index, size, buffer))
                    .map_err(|source| self.pass.read_error(input, source));
                let read = fetched.as_ref().map_or(0, |fetched| fetched.read as u64);
                (self.progress)(self.bytes_read.fetch_add(read, Ordering::Relaxed) + read);
                let mut state = self.lock();
                state.on_fetched(worker, (input, index), bytes, fetched, size);
                state
            }
            Job::Split(input, mut reader, (owner, fetched), last) => {
                let block = reader.next_block(fetched, last);
                let mut state = self.lock();
                state.stats[input].bytes = reader.bytes;
                state.on_split(owner, (input, reader), block, last);
                state
            }
            Job::Digest(input, mut hasher, blocks) => {
                for block in &blocks {
                    hasher.update(&block.data[block.read.clone()]);
                }
                let mut state = self.lock();
                state.on_digested(input, hasher, blocks);
                state
            }
            Job::Count(block) => {
                let counted = count(&block);
                let mut state = self.lock();
                match counted {
                    Ok(lines) => {
                        let input_stats = &mut state.stats[block.input];
                        if input_stats.lines.len() <= block.index {
                            input_stats.lines.resize(block.index + 1, 0);
                        }
                        input_stats.lines[block.index] += lines;
                    }
                    Err(error) => state.fail(error),
                }
                state.release(block);
                state
            }
            Job::Wait | Job::End => self.lock(),
        }
    }
}
