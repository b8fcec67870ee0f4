//! Global output settings (`--quiet` and `--color`) and printing helpers.

use std::cell::RefCell;
use std::io::{self, IsTerminal, Write};
use std::sync::OnceLock;

use clap::ValueEnum;
use saylau_report::Summary;
use serde::Serialize;
use terminal_size::{Height, Width, terminal_size_of};

use super::wrap::wrap;

static SETTINGS: OnceLock<(bool, Colour)> = OnceLock::new();

thread_local! {
    /// The stdout and stderr of this thread, while they are captured.
    static CAPTURED: RefCell<Option<[Vec<u8>; 2]>> = const { RefCell::new(None) };
}

/// When to colour output and errors.
#[derive(Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
pub(crate) enum Colour {
    /// On a terminal, unless `NO_COLOR` is set
    #[default]
    Auto,
    /// Even when piped
    Always,
    /// Disable colour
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

/// Sets the output settings. Must be called once, before anything is printed.
pub(crate) fn set(quiet: bool, colour: Colour) {
    SETTINGS.get_or_init(|| (quiet, colour));
}

/// Returns `true` if only results, warnings and errors should be printed.
pub(crate) fn quiet() -> bool {
    SETTINGS.get().is_some_and(|(quiet, _)| *quiet)
}

/// Returns `true` if output to `stream` should be coloured.
pub(crate) fn use_colour(stream: Stream) -> bool {
    match SETTINGS.get().map_or_default(|(_, colour)| *colour) {
        Colour::Auto => stream.is_terminal() && std::env::var_os("NO_COLOR").is_none_or(|value| value.is_empty()),
        Colour::Always => true,
        Colour::Never => false,
    }
}

/// A standard stream that discards its output once the reader has closed the pipe.
///
/// The command then runs to its end, so `saylau verify result | head -1` has the exit code of `saylau verify result`.
#[derive(Clone, Copy)]
pub(crate) enum Stream {
    Stdout,
    Stderr,
}

impl Stream {
    /// Returns `true` if the stream writes to a terminal.
    pub(crate) fn is_terminal(self) -> bool {
        !is_captured()
            && match self {
                Self::Stdout => io::stdout().is_terminal(),
                Self::Stderr => io::stderr().is_terminal(),
            }
    }

    fn with_writer<T>(self, write: impl FnOnce(&mut dyn Write) -> T) -> T {
        CAPTURED.with_borrow_mut(|captured| match (captured, self) {
            (Some(buffers), _) => write(&mut buffers[self as usize]),
            (None, Self::Stdout) => write(&mut io::stdout()),
            (None, Self::Stderr) => write(&mut io::stderr()),
        })
    }
}

impl Write for Stream {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        ignore_broken_pipe(self.with_writer(|writer| writer.write(bytes)), bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        ignore_broken_pipe(self.with_writer(|writer| writer.flush()), ())
    }
}

/// Calls `run`, and returns its result with the stdout and stderr that it wrote on this thread.
pub(crate) fn capture<T>(run: impl FnOnce() -> T) -> (T, [Vec<u8>; 2]) {
    CAPTURED.set(Some(Default::default()));
    (run(), CAPTURED.take().unwrap_or_default())
}

/// Returns `true` within [`capture`].
pub(crate) fn is_captured() -> bool {
    CAPTURED.with_borrow(Option::is_some)
}

fn ignore_broken_pipe<T>(result: io::Result<T>, fallback: T) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(fallback),
        result => result,
    }
}

/// Returns standard output. Commands write to this rather than to [`io::stdout`].
pub(crate) fn stdout() -> Stream {
    Stream::Stdout
}

/// Returns standard error. Commands write to this rather than to [`io::stderr`].
pub(crate) fn stderr() -> Stream {
    Stream::Stderr
}

/// Prints text to stdout, wrapping prose to the width of the terminal, if there is one.
pub(crate) fn print(text: &str) -> io::Result<()> {
    write_wrapped(stdout(), terminal_size_of(io::stdout()), text)
}

/// Like [`print`], but writes to stderr.
pub(crate) fn eprint(text: &str) -> io::Result<()> {
    write_wrapped(stderr(), terminal_size_of(io::stderr()), text)
}

/// Prints `value` to stdout as pretty-printed JSON.
pub(crate) fn print_json(value: &impl Serialize) -> io::Result<()> {
    writeln!(stdout(), "{}", serde_json::to_string_pretty(value)?)
}

/// Prints `value` as JSON if `is_json` is `true`, and otherwise the output of `render`.
pub(crate) fn print_json_or(is_json: bool, value: &impl Serialize, render: impl FnOnce() -> String) -> io::Result<()> {
    if is_json { print_json(value) } else { print(&render()) }
}

fn write_wrapped(mut stream: Stream, size: Option<(Width, Height)>, text: &str) -> io::Result<()> {
    let size = if stream.is_terminal() { size } else { None };
    match size {
        Some((Width(columns), _)) => stream.write_all(wrap(text, columns.into()).as_bytes()),
        None => stream.write_all(text.as_bytes()),
    }
}

/// Formats a result: the headline and, unless `--quiet` is given, the figures and the rows.
pub(crate) fn result_text(Summary { mut headline, figures, rows, .. }: Summary) -> String {
    if let Some(first) = headline.first_mut()
        && use_colour(stdout())
    {
        *first = format!("\u{1b}[1m{first}\u{1b}[0m");
    }
    let rest = (!quiet()).then(|| figures.into_iter().chain([rows.lines()])).into_iter().flatten();
    [headline].into_iter().chain(rest).map(|lines| lines.join("\n") + "\n").collect::<Vec<_>>().join("\n")
}
