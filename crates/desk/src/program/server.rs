//! The server: for browsers on this machine, and for nobody else.

use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

use saylau_i18n::message::msg;
use tiny_http::{Header, Request, Response, Server};

use super::access::{digest_of_code, new_code};
use super::answers::answer;
use super::desk::{Desk, Failed};
use super::request::{Answer, Asked};

/// No page asks another host for anything, runs a script that is not the desk's, or shows inside another page.
const POLICY: &str = "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self'; form-action 'self'; frame-ancestors 'none'; base-uri 'none'";

/// So often the copy is looked at. It costs next to nothing where nothing is new.
const COPIED_EACH: Duration = Duration::from_secs(2);

/// A desk that listens and does not answer yet.
pub struct Opened {
    server: Server,
    pub(super) desk: Desk,
    hosts: Vec<String>,
    /// Where a browser finds it.
    pub address: String,
    /// The chair's code, until the program ends.
    pub code: String,
}

/// Opens the evening of a folder at a port, 0 for any that is free; `copy` gets all that is written too.
pub fn open(folder: PathBuf, copy: Option<PathBuf>, port: u16) -> Result<Opened, Failed> {
    let cannot = |error: String| Failed::Other(msg!("cannot-listen-on-port", port, error));
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).map_err(|error| cannot(error.to_string()))?;
    let port = listener.local_addr().map_err(|error| cannot(error.to_string()))?.port();
    let code = new_code()?;
    let desk = Desk::open(folder, copy, port, digest_of_code(&code))?;
    let server = Server::from_listener(listener, None).map_err(|error| cannot(error.to_string()))?;
    let hosts = vec![format!("127.0.0.1:{port}"), format!("localhost:{port}")];
    Ok(Opened { address: desk.address.clone(), server, desk, hosts, code })
}

impl Opened {
    /// Answers until the program ends. Requests are read at once and done one after the other, so that there is one order of events.
    pub fn serve(self) {
        let (desk, hosts) = (Arc::new(Mutex::new(self.desk)), Arc::new(self.hosts));
        let copied = Arc::clone(&desk);
        thread::spawn(move || {
            while let Ok(mut desk) = copied.lock() {
                desk.copy();
                drop(desk);
                thread::sleep(COPIED_EACH);
            }
        });
        for request in self.server.incoming_requests() {
            let (desk, hosts) = (Arc::clone(&desk), Arc::clone(&hosts));
            thread::spawn(move || respond(request, &desk, &hosts));
        }
    }
}

fn respond(mut request: Request, desk: &Mutex<Desk>, hosts: &[String]) {
    let answer = match Asked::read(&mut request, hosts) {
        Err(status) => {
            Answer::of(status, "text/plain; charset=utf-8", "This request did not come from a page of the desk.")
        }
        Ok(asked) => match desk.lock() {
            Ok(mut desk) => answer(&mut desk, &asked),
            // A mistake of the program ended a request half way. What was answered is in the log, and a new start reads it from there.
            Err(_) => std::process::exit(1),
        },
    };
    let header = |name: &str, value: &str| Header::from_bytes(name, value).ok();
    let has_policy = answer.headers.iter().any(|(name, _)| *name == "Content-Security-Policy");
    let fixed = [
        ("Content-Type", answer.kind),
        ("Cache-Control", "no-store"),
        ("X-Content-Type-Options", "nosniff"),
        ("Referrer-Policy", "same-origin"),
        ("Cross-Origin-Opener-Policy", "same-origin"),
        ("Content-Security-Policy", POLICY),
    ];
    let mut response = Response::from_data(answer.body).with_status_code(answer.status);
    let fixed = fixed.iter().filter(|(name, _)| !(has_policy && *name == "Content-Security-Policy"));
    let all = fixed.map(|(name, value)| header(name, value));
    for header in all.chain(answer.headers.iter().map(|(name, value)| header(name, value))).flatten() {
        response.add_header(header);
    }
    // A browser that is gone asks again.
    let _ = request.respond(response);
}
