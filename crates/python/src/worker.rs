//! Runs the library on threads of its own, while the calling thread watches for Ctrl-C.
//!
//! Each call starts its threads and ends them. Rayon's global pool would not survive `fork`: a worker process would
//! wait for ever for threads that exist only in its parent.

use std::io;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use pyo3::prelude::*;
use saylau::Stop;

/// How often Python's signal handlers get to run.
const SIGNAL_INTERVAL: Duration = Duration::from_millis(50);

/// The stack of a main thread, on which the command does the same work.
const STACK_BYTES: usize = 8 << 20;

/// Runs work that writes nothing. If a signal handler raises, so does this, at once, and the work ends at its next read.
pub(crate) fn read<T: Send + 'static>(py: Python, work: impl FnOnce() -> T + Send + 'static) -> PyResult<T> {
    let mut worker = Worker::start(work)?;
    worker.wait(py)?;
    worker.join(py)
}

/// Like [`read`], but raises only after the work has removed what it had begun to write.
pub(crate) fn write<T: Send + 'static>(py: Python, work: impl FnOnce() -> T + Send + 'static) -> PyResult<T> {
    py.check_signals()?;
    let mut worker = Worker::start(work)?;
    let waited = worker.wait(py);
    waited.and(worker.join(py))
}

struct Worker<T> {
    thread: JoinHandle<io::Result<T>>,
    /// A channel that closes when the work ends or panics.
    running: Receiver<()>,
    stop: Stop,
}

impl<T: Send + 'static> Worker<T> {
    fn start(work: impl FnOnce() -> T + Send + 'static) -> io::Result<Self> {
        let (stop, (sender, running)) = (Stop::default(), mpsc::channel());
        let shared = stop.clone();
        let thread = thread::Builder::new().spawn(move || {
            let _sender = sender;
            let run = |thread: rayon::ThreadBuilder| {
                shared.obey();
                thread.run();
            };
            let pool = rayon::ThreadPoolBuilder::new().stack_size(STACK_BYTES);
            pool.build_scoped(run, |pool| pool.install(work)).map_err(io::Error::other)
        })?;
        Ok(Self { thread, running, stop })
    }

    /// Waits for the work to end. If a signal handler raises first, asks the work to stop and returns that exception.
    fn wait(&mut self, py: Python) -> PyResult<()> {
        loop {
            let running = &mut self.running;
            if py.detach(move || running.recv_timeout(SIGNAL_INTERVAL)) != Err(RecvTimeoutError::Timeout) {
                return Ok(());
            }
            py.check_signals().inspect_err(|_| self.stop.request())?;
        }
    }

    fn join(self, py: Python) -> PyResult<T> {
        let thread = self.thread;
        Ok(py.detach(|| thread.join()).unwrap_or_else(|panic| std::panic::resume_unwind(panic))?)
    }
}
