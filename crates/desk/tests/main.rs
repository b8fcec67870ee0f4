//! Integration tests that drive `saylau-desk` over HTTP.

// A failed unwrap is a failed test.
#![allow(clippy::unwrap_used)]

mod browser;
mod corrections;
mod count;
mod doubts;
mod end_to_end;
mod environment;
mod large;
mod lot;
mod recovery;
mod released;
mod replacement;
mod runoff;
mod scenarios;
mod server;
mod sessions;
mod signing;
mod untrusted;

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use browser::Browser;

const PROGRAM: &str = env!("CARGO_BIN_EXE_saylau-desk");

/// A running desk. Dropping it kills the process, as a power cut would.
struct Desk {
    process: Child,
    host: String,
    code: String,
}

impl Desk {
    /// Starts the desk on a folder. Port 0 selects any free port.
    fn start(folder: &Path, port: &str) -> Self {
        Self::run(Command::new(PROGRAM).arg(folder).args(["--port", port]))
    }

    /// Starts the desk with a custom command.
    fn run(command: &mut Command) -> Self {
        let mut process = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines().map(Result::unwrap);
        let address = lines.next().expect("the address is printed");
        let code = lines.next().unwrap().split(": ").nth(1).unwrap().to_owned();
        let host = address.trim_start_matches("http://").trim_end_matches('/').to_owned();
        Self { process, host, code }
    }

    fn port(&self) -> String {
        self.host.split(':').nth(1).unwrap().to_owned()
    }

    /// Signs in with a code.
    fn browser(&self, code: &str) -> Browser {
        let mut browser = Browser::new(&self.host);
        code.clone_into(&mut browser.code);
        assert_eq!(browser.post("/enter", &[("code", code)]).status, 303);
        browser
    }
}

impl Drop for Desk {
    fn drop(&mut self) {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
    }
}
