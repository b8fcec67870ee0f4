//! `saylau completions`: generates shell completion scripts.

use std::io::Write as _;

use clap_complete::{Shell, generate};

use crate::command_line;
use crate::exit::{Exit, Failure};
use crate::terminal::output::stdout;

const EXAMPLE: &str = "\
Examples:
  saylau completions bash > saylau.bash
  saylau completions fish > saylau.fish
  saylau completions zsh > _saylau

Move the file to where your shell finds it, and open a new terminal: ~/.local/share/bash-completion/completions, ~/.config/fish/completions, or \
a folder of $fpath for zsh.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The shell to generate for
    shell: Shell,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let mut completions = Vec::new();
    generate(arguments.shell, &mut command_line(), "saylau", &mut completions);
    stdout().write_all(&completions)?;
    Ok(Exit::Success)
}
