//! The test harness, which runs `saylau` and collects its output.
//!
//! [`saylau`] and [`saylau_in`] call the command line in this process, so the dictionary, the translations and the law
//! are parsed only once. [`spawn`], [`spawn_in`] and [`command`] start the executable, for tests of signals, pipes,
//! terminals and the environment.

#![allow(dead_code, reason = "each test target uses only part of the harness")]

use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::{env, iter, panic, thread};

/// The path of the executable.
pub(crate) const EXECUTABLE: &str = env!("CARGO_BIN_EXE_saylau");

/// The result of running the program.
pub(crate) struct Run {
    /// The exit code, or `None` if a signal ended the program.
    pub code: Option<i32>,
    pub stdout: String,
    pub stderr: String,
}

impl Run {
    fn new(code: Option<i32>, streams: [Vec<u8>; 2]) -> Self {
        let [stdout, stderr] = streams.map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        Self { code, stdout, stderr }
    }
}

impl From<Output> for Run {
    fn from(output: Output) -> Self {
        Self::new(output.status.code(), [output.stdout, output.stderr])
    }
}

/// Returns the path of `fixtures/`.
pub(crate) fn fixtures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures")
}

/// Returns a command for the executable, with English messages.
pub(crate) fn command() -> Command {
    let mut command = Command::new(EXECUTABLE);
    command.env("LC_ALL", "C");
    command
}

/// Starts the executable and waits for it.
pub(crate) fn spawn(arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Run {
    spawn_in(".", arguments)
}

/// Like [`spawn`], with `dir` as the working directory.
pub(crate) fn spawn_in(dir: impl AsRef<Path>, arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Run {
    command().current_dir(dir).args(arguments).output().expect("failed to start saylau").into()
}

/// Runs the program in this process, unless the arguments require a separate one.
pub(crate) fn saylau(arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Run {
    run(None, &collect(arguments))
}

/// Like [`saylau`], with `dir` as the working directory.
pub(crate) fn saylau_in(dir: impl AsRef<Path>, arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Run {
    run(Some(dir.as_ref()), &collect(arguments))
}

/// Like [`saylau`], with the equivalent of `--threads`.
pub(crate) fn saylau_with_threads(threads: usize, arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Run {
    call(threads, &collect(arguments))
}

fn collect(arguments: impl IntoIterator<Item = impl AsRef<OsStr>>) -> Vec<OsString> {
    arguments.into_iter().map(|argument| argument.as_ref().to_owned()).collect()
}

fn run(dir: Option<&Path>, arguments: &[OsString]) -> Run {
    if arguments.is_empty() || arguments.iter().any(|argument| needs_process(argument)) {
        return spawn_in(dir.unwrap_or(Path::new(".")), arguments);
    }
    let Some(dir) = dir else { return call(0, arguments) };
    // Start the global pool now, or its threads could inherit `dir`.
    rayon::current_num_threads();
    thread::scope(|scope| {
        let thread = scope.spawn(|| {
            if !unshare_working_directory() {
                return spawn_in(dir, arguments);
            }
            env::set_current_dir(dir).expect("failed to change the working directory");
            call(0, arguments)
        });
        thread.join().unwrap_or_else(|payload| panic::resume_unwind(payload))
    })
}

/// Returns `true` if an argument changes a global setting, reads stdin, or depends on the terminal or on memory use.
fn needs_process(argument: &OsStr) -> bool {
    let name = argument.to_str().and_then(|argument| argument.split('=').next()).unwrap_or_default();
    matches!(name, "-q" | "--quiet" | "--color" | "--max-bytes" | "--threads" | "-" | "/dev/stdin")
        || matches!(name, "-h" | "--help" | "help" | "-V" | "--version" | "bench")
}

/// Calls the command line in a new thread pool, which inherits the caller's working directory. Zero `threads` selects
/// the default number.
fn call(threads: usize, arguments: &[OsString]) -> Run {
    const MAIN_STACK_SIZE: usize = 8 << 20;
    let arguments: Vec<OsString> = iter::once("saylau".into()).chain(arguments.iter().cloned()).collect();
    let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).stack_size(MAIN_STACK_SIZE).build();
    let (code, streams) = pool.expect("failed to start threads").install(|| saylau_cli::run_captured(&arguments));
    Run::new(Some(code), streams)
}

/// Gives the calling thread, and the threads that it starts, a private working directory. Returns `false` if the
/// system does not allow it.
#[cfg(target_os = "linux")]
#[expect(unsafe_code, reason = "the standard library has no per-thread working directory")]
fn unshare_working_directory() -> bool {
    use std::ffi::c_int;
    const CLONE_FS: c_int = 0x200;
    unsafe extern "C" {
        fn unshare(flags: c_int) -> c_int;
    }
    // SAFETY: `CLONE_FS` unshares only the root directory, the working directory and the umask.
    unsafe { unshare(CLONE_FS) == 0 }
}

#[cfg(not(target_os = "linux"))]
fn unshare_working_directory() -> bool {
    false
}

pub(crate) fn copy_folder(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap() {
        let path = entry.unwrap().path();
        let target = to.join(path.file_name().unwrap());
        if path.is_dir() {
            copy_folder(&path, &target);
        } else {
            std::fs::copy(&path, target).unwrap();
        }
    }
}
