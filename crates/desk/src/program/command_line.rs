//! The command line of `saylau-desk`.

use std::ffi::{OsStr, OsString};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;
use saylau_i18n::message::{Message, msg};

use super::{manual, open};
use crate::words::Words;

const EXAMPLE: &str = "\
Example:
  saylau-desk town

Open the address that it prints in a browser on this machine, and sign in with the code beside it. What is typed is in the folder at once: the program can be ended \
at any moment with Ctrl+C, and goes on where it was. `saylau certify town --out result` makes the same result without the desk.

  saylau-desk --as-saylau certify town --out result

does the same where only the desk is installed.";

/// The desk of a commission on the evening of an election: receives protocols, has them typed twice, and certifies the result.
#[derive(Debug, Parser)]
#[command(name = "saylau-desk", version, after_help = EXAMPLE)]
pub(super) struct Arguments {
    /// The folder of the election; a new one begins an election
    #[arg(required_unless_present = "manual")]
    folder: Option<PathBuf>,
    /// Write everything into this folder on a stick too; if this laptop breaks, `saylau-desk` goes on in the copy
    #[arg(long, value_name = "FOLDER")]
    copy: Option<PathBuf>,
    /// The port of this machine on which browsers find the desk
    #[arg(long, default_value_t = 7417)]
    port: u16,
    /// Write manual pages and completions for shells into a folder, for those who make packages
    #[arg(long, value_name = "FOLDER", hide = true)]
    manual: Option<PathBuf>,
}

/// Runs the program with the arguments of this process.
pub fn run() -> ExitCode {
    let mut given = std::env::args_os();
    let program = given.next().unwrap_or_default();
    let mut given = given.peekable();
    // A package has this program once, and a link to it that is called `saylau`.
    let is_saylau = Path::new(&program).file_stem() == Some(OsStr::new("saylau"));
    if given.next_if(|first| first == "--as-saylau").is_some() || is_saylau {
        return saylau_cli::run([OsString::from("saylau")].into_iter().chain(given));
    }
    // A double-click gives no arguments. The folder is the one that the menu entry on Linux opens.
    let own_folder = std::env::home_dir().filter(|_| cfg!(windows) && given.peek().is_none());
    let own_folder = own_folder.map(|home| home.join("saylau").into_os_string());
    let is_clicked = own_folder.is_some();
    let arguments = Arguments::parse_from([program].into_iter().chain(given).chain(own_folder));
    let words = Words::of(saylau_cli::language_of_locale());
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
                // The window closes with the program, before anybody could read the error.
                eprintln!("{}", msg!("desk-press-enter").get(words.language()));
                let _ = std::io::stdin().read_line(&mut String::new());
            }
            ExitCode::from(2)
        }
    }
}

/// Serves the evening of a folder until the program is ended.
fn serve(folder: PathBuf, copy: Option<PathBuf>, port: u16, is_clicked: bool, words: &Words) -> Result<(), Message> {
    let place = folder.display().to_string();
    std::fs::create_dir_all(&folder).map_err(|error| msg!("cannot-create-path", folder = folder.display(), error))?;
    let desk = open(folder, copy, port).map_err(|error| Message::same(format!("{place}: {}", error.said(words))))?;
    if desk.desk.copies_to_its_own_disk() {
        eprintln!("{}", words.say("copy-same-disk"));
    }
    let code = msg!("desk-chair-code", code = desk.code);
    // Where nobody reads what is printed, nobody can come in; and whoever has a slip needs none of it.
    let _ = writeln!(std::io::stdout(), "{}\n{}", desk.address, code.get(words.language()));
    if is_clicked {
        let folder = msg!("desk-election-folder", place);
        let next = msg!("desk-type-code");
        let _ = writeln!(std::io::stdout(), "\n{}\n{}", folder.get(words.language()), next.get(words.language()));
        // Where no browser opens, the address is there to be typed.
        #[cfg(windows)]
        drop(::open::that_in_background(&desk.address));
    }
    desk.serve();
    Ok(())
}
