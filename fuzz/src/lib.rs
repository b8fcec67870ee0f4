//! Fuzz targets and their invariants.
//!
//! A target is a function that takes arbitrary bytes and panics if an invariant is violated. The fuzzer calls it with
//! generated input (`fuzz_targets/`). `tests/fuzz.rs` calls it with seeds, mutated seeds and all past failures.
//! `docs/development/testing.md` lists the invariants.

#![allow(clippy::unwrap_used, reason = "a panic reports a bug")]

mod ballots;
mod folders;
mod importer;
#[allow(dead_code, reason = "the rest is used by the crate's tests")]
#[path = "../../crates/tally/tests/oracle.rs"]
mod oracle;
#[allow(dead_code, reason = "the rest is used by the crate's tests")]
#[path = "../../crates/tally/tests/polls.rs"]
mod polls;
mod procedures;
mod results;
mod rules;
mod scratch;

/// A fuzz target.
#[derive(Clone, Copy)]
pub(crate) struct Target {
    /// The name that is passed to `cargo fuzz run`.
    pub name: &'static str,
    /// Panics if an invariant is violated.
    pub run: fn(&[u8]),
    /// Returns the inputs that mutation starts from.
    pub seeds: fn() -> Vec<Vec<u8>>,
    /// A dictionary of strings to insert.
    pub words: &'static [&'static str],
    /// The number of mutated seeds that the tests run.
    pub tries: usize,
}

/// All targets.
pub(crate) const TARGETS: &[Target] = &[
    ballots::SCANNERS,
    folders::ELECTION_TOML,
    folders::TABLES,
    folders::CAST_VOTE_RECORDS,
    folders::CONTAINERS,
    folders::CERTIFIED,
    importer::IMPORTER,
    procedures::VOTES,
    procedures::CASES,
    procedures::PERSONS,
    results::RECORD,
    results::FILES,
    results::PROOF,
    results::SIGNATURE,
    rules::DISTRIBUTION,
    rules::SHARES,
    rules::DECISION,
];

/// Runs the named target for the fuzzer, and aborts the process if it fails.
///
/// By default the fuzzer treats every panic as a failure. A library may panic on a malformed file, though, as long as
/// the program converts the panic to an error.
///
/// # Panics
///
/// Panics if there is no such target.
#[allow(dead_code, reason = "the tests call the targets directly")]
pub(crate) fn fuzz(name: &str, bytes: &[u8]) {
    static ONCE: std::sync::Once = std::sync::Once::new();
    ONCE.call_once(|| std::panic::set_hook(Box::new(|panic| eprintln!("{panic}"))));
    let target = TARGETS.iter().find(|target| target.name == name).unwrap();
    if std::panic::catch_unwind(|| (target.run)(bytes)).is_err() {
        std::process::abort();
    }
}

/// Splits off the first byte, which selects the kind of input.
fn split(bytes: &[u8]) -> (usize, &[u8]) {
    bytes.split_first().map_or((0, bytes), |(first, rest)| (usize::from(*first), rest))
}

/// Prefixes `bytes` with the byte that selects `kind`.
fn seed(kind: usize, bytes: &[u8]) -> Vec<u8> {
    [&[u8::try_from(kind).unwrap()], bytes].concat()
}
