//! The command line of `saylau-desk`.

use std::ffi::{OsStr, OsString};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use saylau_i18n::message::{Message, msg};
use saylau_i18n::tr;

use super::manual;
use super::server::Server;
use crate::words::Words;

const EXAMPLE: &str = "\
Example:
  saylau-desk town

Open the printed address in a browser on this machine, and sign in with the printed code. Input is saved \
immediately, so you can stop the program with Ctrl+C and continue later.

`saylau certify town --out result` produces the same result without the desk. If only the desk is installed, run:

  saylau-desk --as-saylau certify town --out result";

/// Receive paper protocols on election night, have each typed twice, and certify the result
#[derive(Debug, Parser)]
#[command(name = "saylau-desk", version, after_help = EXAMPLE)]
pub(super) struct Arguments {
    /// The election folder; it is created if it does not exist
    #[arg(required_unless_present = "manual")]
    folder: Option<PathBuf>,
    /// Keep a backup in this folder on a USB drive; another laptop can continue from it
    #[arg(long, value_name = "FOLDER")]
    copy: Option<PathBuf>,
    /// The local port to listen on
    #[arg(long, default_value_t = 7417)]
    port: u16,
    /// Write manual pages and shell completions into this folder, for packaging
    #[arg(long, value_name = "FOLDER", hide = true)]
    manual: Option<PathBuf>,
}

/// Runs the program with the arguments of this process.
pub fn run() -> ExitCode {
    let mut given = std::env::args_os();
    let program = given.next().unwrap_or_default();
    let mut given = given.peekable();
    // Packages ship one executable, and a link to it named `saylau`.
    let is_saylau = Path::new(&program).file_stem() == Some(OsStr::new("saylau"));
    if given.next_if(|first| first == "--as-saylau").is_some() || is_saylau {
        return saylau_cli::run([OsString::from("saylau")].into_iter().chain(given));
    }
    // A double-click passes no arguments. Use the same folder as the Linux menu entry.
    let own_folder = if cfg!(windows) && given.peek().is_none() { std::env::home_dir() } else { None };
    let own_folder = own_folder.map(|home| home.join("saylau").into_os_string());
    let is_clicked = own_folder.is_some();
    let arguments = Arguments::parse_from([program].into_iter().chain(given).chain(own_folder));
    let words = Words::new(saylau_cli::language_of_locale());
    let done = match (&arguments.manual, arguments.folder) {
        (Some(folder), _) => {
            manual::write(folder).map_err(|error| Message::same(format!("{}: {error}", folder.display())))
        }
        (None, folder) => serve(folder.unwrap_or_default(), arguments.copy, arguments.port, is_clicked, &words),
    };
    match done {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("{}", msg!("error-prefix", message = error).get(words.language()));
            if is_clicked {
                // Otherwise the window would close before the error can be read.
                eprintln!("{}", msg!("desk-press-enter").get(words.language()));
                let _ = std::io::stdin().read_line(&mut String::new());
            }
            ExitCode::from(2)
        }
    }
}

/// Serves an election folder until the program is stopped.
fn serve(folder: PathBuf, copy: Option<PathBuf>, port: u16, is_clicked: bool, words: &Words) -> Result<(), Message> {
    let place = folder.display().to_string();
    std::fs::create_dir_all(&folder).map_err(|error| msg!("cannot-create-path", folder = folder.display(), error))?;
    let server = Server::bind(folder, copy, port)
        .map_err(|error| Message::same(format!("{place}: {}", error.message(words))))?;
    if server.desk.has_backup_on_same_disk() {
        eprintln!("{}", tr!(words, "desk-backup-same-disk"));
    }
    let code = msg!("desk-chair-code", code = server.code);
    // A closed stdout is not an error: people with slips can still sign in.
    let _ = writeln!(std::io::stdout(), "{}\n{}", server.desk.address, code.get(words.language()));
    if is_clicked {
        let folder = msg!("desk-election-folder", place);
        let next = msg!("desk-type-code");
        let _ = writeln!(std::io::stdout(), "\n{}\n{}", folder.get(words.language()), next.get(words.language()));
        // If no browser opens, the user can type the printed address.
        #[cfg(windows)]
        drop(::open::that_in_background(&server.desk.address));
    }
    server.run()
}
