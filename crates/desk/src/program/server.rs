//! The HTTP server, which listens on the loopback interface only.

use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use std::{io, thread};

use axum::handler::HandlerWithoutStateExt as _;
use saylau_i18n::message::{Message, msg};

use super::access::{code_digest, new_code};
use super::desk::{Desk, Failure};
use super::handlers::handle;
use super::request::{Request, Response, TEXT};

/// How often the backup is brought up to date. This is cheap if nothing has changed.
const BACKUP_INTERVAL: Duration = Duration::from_secs(2);

/// A server that is bound to its port but not yet running.
pub(super) struct Server {
    listener: TcpListener,
    port: u16,
    pub desk: Desk,
    /// The chair's code, which is valid until the program exits.
    pub code: String,
}

impl Server {
    /// Binds to `port`, or to any free port if it is 0, and opens the election in `folder`.
    pub(super) fn bind(folder: PathBuf, backup: Option<PathBuf>, port: u16) -> Result<Self, Failure> {
        let failure = |error| Failure::Other(listen_error(port, &error));
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(failure)?;
        listener.set_nonblocking(true).map_err(failure)?;
        let port = listener.local_addr().map_err(failure)?.port();
        let code = new_code()?;
        let desk = Desk::open(folder, backup, port, code_digest(&code))?;
        Ok(Self { listener, port, desk, code })
    }

    /// Serves requests until the program exits. They are read concurrently but handled one at a time, so that events
    /// have a single order.
    pub(super) fn run(self) -> Result<(), Message> {
        let Self { listener, port, desk, .. } = self;
        let desk = Arc::new(Mutex::new(desk));
        let shared = Arc::clone(&desk);
        thread::spawn(move || {
            while let Ok(mut desk) = shared.lock() {
                desk.update_backup();
                drop(desk);
                thread::sleep(BACKUP_INTERVAL);
            }
        });
        let handler = move |request: axum::extract::Request| respond(request, desk, port);
        let serve =
            async { axum::serve(tokio::net::TcpListener::from_std(listener)?, handler.into_make_service()).await };
        // axum needs the timer to wait before it retries a failed `accept`.
        let runtime = tokio::runtime::Builder::new_current_thread().enable_io().enable_time().build();
        runtime.and_then(|runtime| runtime.block_on(serve)).map_err(|error| listen_error(port, &error))
    }
}

fn listen_error(port: u16, error: &io::Error) -> Message {
    msg!("cannot-listen-on-port", port, error)
}

async fn respond(request: axum::extract::Request, desk: Arc<Mutex<Desk>>, port: u16) -> Response {
    let text = |status, text| Response::new(status, TEXT, text);
    let request = match Request::read(request, port).await {
        Ok(request) => request,
        Err(413) => return text(413, "The form is larger than 1 MiB."),
        Err(status) => return text(status, "This request did not come from a page of the desk."),
    };
    // A blocking task runs to its end even if the browser disconnects.
    let handled = tokio::task::spawn_blocking(move || match desk.lock() {
        Ok(mut desk) => handle(&mut desk, &request),
        // An earlier request panicked half way. A restart restores a consistent state from the log.
        Err(_) => std::process::exit(1),
    });
    handled.await.unwrap_or_else(|_| text(500, "Internal error. Restart saylau-desk."))
}
