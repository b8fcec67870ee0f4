//! Lets a caller stop a count that runs on other threads, as Python does after Ctrl-C.
//!
//! A stopped count fails at its next read or write, like one whose disk has failed, and so leaves nothing behind. The
//! request belongs to the threads of one call, not to the election, whose files a later call may read again.

use std::cell::RefCell;
use std::io::{self, Read, Seek, SeekFrom};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::input::Seekable;

thread_local! {
    static CURRENT: RefCell<Option<Stop>> = const { RefCell::new(None) };
}

/// A request to stop. Its clones share it.
#[derive(Clone, Debug, Default)]
pub struct Stop(Arc<AtomicBool>);

impl Stop {
    /// Makes the work on this thread obey the request.
    pub fn obey(&self) {
        CURRENT.set(Some(self.clone()));
    }

    /// Makes the request.
    pub fn request(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    /// Returns the request that this thread obeys, for the threads that it starts.
    pub(crate) fn current() -> Option<Self> {
        CURRENT.with_borrow(Clone::clone)
    }

    /// Fails if the request has been made.
    pub(crate) fn check(&self) -> io::Result<()> {
        // Readers would try again after `ErrorKind::Interrupted`.
        if self.0.load(Ordering::Relaxed) { Err(io::Error::other("the count was stopped")) } else { Ok(()) }
    }
}

/// Fails if the work on this thread has been asked to stop.
pub fn check() -> io::Result<()> {
    CURRENT.with_borrow(|stop| stop.as_ref().map_or(Ok(()), Stop::check))
}

/// Returns a file that fails once the work on this thread has been asked to stop, whichever thread reads it.
pub(crate) fn stoppable(file: impl Seekable + 'static) -> Box<dyn Seekable> {
    match Stop::current() {
        Some(stop) => Box::new(Stoppable { file, stop }),
        None => Box::new(file),
    }
}

struct Stoppable<F> {
    file: F,
    stop: Stop,
}

impl<F: Read> Read for Stoppable<F> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        self.stop.check()?;
        self.file.read(buffer)
    }
}

impl<F: Seek> Seek for Stoppable<F> {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        self.file.seek(to)
    }
}
