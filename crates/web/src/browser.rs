//! The foreign function interface to `page/worker.js`. It is small enough to need no binding generator.

#![allow(unsafe_code, reason = "a module cannot import or export a function without it")]

use std::cell::RefCell;
use std::sync::Arc;
use std::{io, panic};

use crate::{Host, Session};

// SAFETY, for every call below: the worker accesses only the `length` bytes at `data`, writes only through `*mut`,
// and does not keep the pointer.
#[link(wasm_import_module = "worker")]
unsafe extern "C" {
    fn take_request(data: *mut u8, length: usize);
    fn give_reply(data: *const u8, length: usize);
    fn give_panic(data: *const u8, length: usize);
    /// Returns the number of bytes read, or a negative number on failure.
    fn read_file(file: u32, offset: u64, data: *mut u8, length: usize) -> isize;
    fn write_file(data: *const u8, length: usize);
    fn finish_file(data: *const u8, length: usize);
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
        // A panic becomes a trap without a message, so send the message first.
        panic::set_hook(Box::new(|panic| {
            let text = panic.to_string();
            unsafe { give_panic(text.as_ptr(), text.len()) }
        }));
        RefCell::new(Session::new(Arc::new(Worker)))
    };
}

/// Handles the worker's pending request, which is `length` bytes long.
#[unsafe(no_mangle)]
extern "C" fn serve(length: usize) {
    let mut request = vec![0; length];
    unsafe { take_request(request.as_mut_ptr(), request.len()) };
    let reply = SESSION.with_borrow_mut(|session| session.handle(&request));
    unsafe { give_reply(reply.as_ptr(), reply.len()) }
}
