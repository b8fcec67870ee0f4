//! The program, by what a browser sends and gets.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

mod browser;
mod browsers;
mod count;
mod evening;
mod first_evening;
mod killed;
mod laptop;
mod large;
mod lot;
mod released;
mod replacement;
mod sessions;
mod signing;
mod strangers;

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::{Child, Command, Stdio};

use browser::Browser;

const PROGRAM: &str = env!("CARGO_BIN_EXE_saylau-desk");

/// A desk that runs until it is dropped, and then is killed like by a power cut.
struct Desk {
    process: Child,
    host: String,
    code: String,
}

impl Desk {
    /// Starts the program with a folder, at a port or at any that is free.
    fn start(folder: &Path, port: &str) -> Self {
        Self::run(Command::new(PROGRAM).arg(folder).args(["--port", port]))
    }

    /// Starts it by a command.
    fn run(command: &mut Command) -> Self {
        let mut process = command.stdout(Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(process.stdout.take().unwrap()).lines().map(Result::unwrap);
        let address = lines.next().expect("the program says where it is");
        let code = lines.next().unwrap().split(": ").nth(1).unwrap().to_owned();
        let host = address.trim_start_matches("http://").trim_end_matches('/').to_owned();
        Self { process, host, code }
    }

    fn port(&self) -> String {
        self.host.split(':').nth(1).unwrap().to_owned()
    }

    /// Somebody who came in with a code.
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
