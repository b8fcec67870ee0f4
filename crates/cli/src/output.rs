//! How much is printed, and whether in colour, which every subcommand keeps to.

use std::io::{self, IsTerminal};
use std::sync::OnceLock;

use clap::ValueEnum;
use saylau_report::Summary;

static ASKED: OnceLock<(bool, Colour)> = OnceLock::new();

/// When the answer and the errors are coloured.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Colour {
    /// On a terminal, unless `NO_COLOR` is set
    #[default]
    Auto,
    /// In a pipe, too
    Always,
    /// Not at all
    Never,
}

impl From<Colour> for clap::ColorChoice {
    fn from(colour: Colour) -> Self {
        match colour {
            Colour::Auto => Self::Auto,
            Colour::Always => Self::Always,
            Colour::Never => Self::Never,
        }
    }
}

/// Sets both, once, before anything is printed.
pub(crate) fn set(quiet: bool, colour: Colour) {
    ASKED.get_or_init(|| (quiet, colour));
}

/// Whether only answers, warnings and errors are printed.
pub(crate) fn quiet() -> bool {
    ASKED.get().is_some_and(|(quiet, _)| *quiet)
}

/// Whether what goes to a stream is coloured.
pub(crate) fn in_colour(stream: &impl IsTerminal) -> bool {
    match ASKED.get().map(|(_, colour)| *colour).unwrap_or_default() {
        Colour::Auto => stream.is_terminal() && std::env::var_os("NO_COLOR").is_none(),
        Colour::Always => true,
        Colour::Never => false,
    }
}

/// A result as the terminal shows it: the headline, and unless quiet is asked for the figures and the notes, which end with `last`.
pub(crate) fn result_text(summary: Summary, last: Vec<String>) -> String {
    let Summary { state, is_final, mut headline, figures, mut notes, .. } = summary;
    if let Some(first) = headline.first_mut().filter(|_| in_colour(&io::stdout())) {
        *first = format!("\u{1b}[1m{first}\u{1b}[0m");
    }
    // Nobody may take a count so far for the result, however little is printed.
    headline.extend((!is_final).then(|| format!("{state}.")));
    notes.extend(last);
    let rest = figures.into_iter().chain([notes]).filter(|_| !quiet());
    [headline].into_iter().chain(rest).map(|lines| lines.join("\n") + "\n").collect::<Vec<_>>().join("\n")
}
