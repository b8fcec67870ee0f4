//! The calls between this module and `page/worker.js`. They are few enough to need no generator of bindings, and so no tool beside Cargo.

#![allow(unsafe_code, reason = "a module cannot import or export a function without it")]

use std::cell::RefCell;
use std::sync::Arc;
use std::{io, panic};

use crate::{Host, Session};

// SAFETY, for every call below: the worker touches no memory but the `length` bytes at `at`, writes only where that is `*mut`, and keeps no pointer.
#[link(wasm_import_module = "worker")]
unsafe extern "C" {
    fn take_request(at: *mut u8, length: usize);
    fn give_reply(at: *const u8, length: usize);
    fn give_panic(at: *const u8, length: usize);
    /// Negative where the file cannot be read.
    fn read_file(file: u32, offset: u64, at: *mut u8, length: usize) -> isize;
    fn write_file(at: *const u8, length: usize);
    fn finish_file(at: *const u8, length: usize);
}

struct Worker;

impl Host for Worker {
    fn read(&self, file: u32, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        let read = unsafe { read_file(file, offset, buffer.as_mut_ptr(), buffer.len()) };
        usize::try_from(read).map_err(|_| io::ErrorKind::Other.into())
    }

    fn write(&self, bytes: &[u8]) {
        unsafe { write_file(bytes.as_ptr(), bytes.len()) }
    }

    fn finish(&self, name: &str) {
        unsafe { finish_file(name.as_ptr(), name.len()) }
    }
}

thread_local! {
    static SESSION: RefCell<Session> = {
        // A panic ends as a trap that says nothing, so its words go out before.
        panic::set_hook(Box::new(|panic| {
            let text = panic.to_string();
            unsafe { give_panic(text.as_ptr(), text.len()) }
        }));
        RefCell::new(Session::new(Arc::new(Worker)))
    };
}

/// Answers the request of so many bytes that the worker holds.
#[unsafe(no_mangle)]
extern "C" fn serve(length: usize) {
    let mut request = vec![0; length];
    unsafe { take_request(request.as_mut_ptr(), request.len()) };
    let reply = SESSION.with_borrow_mut(|session| session.answer(&request));
    unsafe { give_reply(reply.as_ptr(), reply.len()) }
}
