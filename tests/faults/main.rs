//! Runs that are killed, hindered, overtaken, or fed with files that change: afterwards there is the old result or the new one, each of
//! them whole.

// In a test an unwrap that fails is a failed test.
#![allow(clippy::unwrap_used)]

#[path = "../program.rs"]
mod program;

#[cfg(unix)]
mod at_once;
#[cfg(unix)]
mod changing;
#[cfg(unix)]
mod copies;
#[cfg(unix)]
mod flushed;
#[cfg(unix)]
mod hindered;
#[cfg(unix)]
mod history;
#[cfg(unix)]
mod killed;
#[cfg(unix)]
mod levels;
#[cfg(unix)]
mod work;
