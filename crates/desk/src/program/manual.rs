//! Generates manual pages and shell completions for both programs.

use std::fs;
use std::io;
use std::path::Path;

use clap::CommandFactory as _;
use clap_complete::Shell;

use super::command_line::Arguments;

/// Writes the pages and completions of `saylau` and `saylau-desk` into a folder.
pub(super) fn write(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    for (name, command) in [("saylau", saylau_cli::command_line()), ("saylau-desk", Arguments::command())] {
        clap_mangen::generate_to(command.clone(), folder)?;
        for shell in [Shell::Bash, Shell::Fish, Shell::Zsh] {
            clap_complete::generate_to(shell, &mut command.clone(), name, folder)?;
        }
    }
    Ok(())
}
