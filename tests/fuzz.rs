//! Runs the fuzz targets without a fuzzer: on past failures, on the seeds, and on a fixed number of mutated seeds.
//!
//! The mutations depend only on the name of the target, so runs are reproducible. `SAYLAU_FUZZ_TRIES=50` tries fifty
//! times as many. A failing input is saved in the build directory; commit it to `fixtures/fuzz/` with the fix.
//!
//! `cargo test` skips this target unless it is named: `cargo test --test fuzz`.

#![allow(clippy::unwrap_used, reason = "a failed unwrap is a failed test")]

#[path = "../fuzz/src/lib.rs"]
mod targets;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::{env, fs};

use libtest_mimic::{Arguments, Failed, Trial};
use targets::{TARGETS, Target};

fn main() -> ExitCode {
    let mut arguments = Arguments::from_args();
    arguments.test_threads.get_or_insert(4);
    let trials = TARGETS.iter().flat_map(|target| {
        let replay = Trial::test(format!("{}: regressions", target.name), || replay_regressions(target));
        let seeds = Trial::test(format!("{}: seeds and mutations", target.name), || run_seeds(target));
        [replay, seeds]
    });
    libtest_mimic::run(&arguments, trials.collect()).exit_code()
}

/// Returns the inputs on which the target has failed before.
fn regressions(target: &Target) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("fixtures/fuzz").join(target.name);
    let Ok(entries) = fs::read_dir(folder) else { return Vec::new() };
    let mut files: Vec<PathBuf> = entries.map(|entry| entry.unwrap().path()).collect();
    files.sort();
    files
}

fn replay_regressions(target: &Target) -> Result<(), Failed> {
    for path in regressions(target) {
        run_input(target, &fs::read(&path).unwrap(), &path.display().to_string())?;
    }
    Ok(())
}

fn run_seeds(target: &Target) -> Result<(), Failed> {
    let mut seeds = (target.seeds)();
    assert!(!seeds.is_empty(), "{} has no seeds", target.name);
    for (number, seed) in seeds.iter().enumerate() {
        run_input(target, seed, &format!("seed {number}"))?;
        if let Some(corpus) = env::var_os("SAYLAU_FUZZ_CORPUS") {
            let folder = Path::new(&corpus).join(target.name);
            fs::create_dir_all(&folder)?;
            fs::write(folder.join(format!("seed-{number}")), seed)?;
        }
    }
    seeds.extend(regressions(target).iter().map(|path| fs::read(path).unwrap()));
    let times = env::var("SAYLAU_FUZZ_TRIES").ok().and_then(|times| times.parse().ok()).unwrap_or(1);
    let mut rng = Rng::from_name(target.name);
    for number in 0..target.tries * times {
        let input = rng.mutate(&seeds, target.words);
        run_input(target, &input, &format!("try {number}"))?;
    }
    Ok(())
}

fn run_input(target: &Target, bytes: &[u8], what: &str) -> Result<(), Failed> {
    catch_unwind(AssertUnwindSafe(|| (target.run)(bytes))).map_err(|panic| {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{}-found", target.name));
        fs::write(&path, bytes).unwrap();
        let text = panic.downcast_ref::<String>().cloned();
        let text = text.or_else(|| panic.downcast_ref::<&str>().map(|text| (*text).to_owned())).unwrap_or_default();
        format!("`{}` failed on {what}: {text}\nthe input is saved in {}", target.name, path.display()).into()
    })
}

/// A portable random number generator (SplitMix64).
struct Rng(u64);

impl Rng {
    fn from_name(name: &str) -> Self {
        Self(
            name.bytes()
                .fold(0xcbf2_9ce4_8422_2325, |state, byte| (state ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)),
        )
    }

    fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ self.0 >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ mixed >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ mixed >> 31
    }

    /// Returns a number below `end`, which must not be zero.
    fn below(&mut self, end: usize) -> usize {
        usize::try_from(self.next() % u64::try_from(end).unwrap()).unwrap()
    }

    /// Returns a seed with one to four mutations. The first byte may select the kind of input, so it is rarely changed.
    fn mutate(&mut self, seeds: &[Vec<u8>], words: &[&str]) -> Vec<u8> {
        let mut bytes = seeds[self.below(seeds.len())].clone();
        for _ in 0..=self.below(4) {
            let from = usize::from(self.below(10) > 0).min(bytes.len());
            let at = from + self.below(bytes.len() - from + 1);
            let end = (at + 1 + self.below(12)).min(bytes.len());
            match self.below(9) {
                0 if at < bytes.len() => bytes[at] ^= 1 << self.below(8),
                1 if at < bytes.len() => bytes[at] = self.below(256).to_le_bytes()[0],
                2 => drop(bytes.splice(at..end, [])),
                3 => bytes.splice(at..at, bytes[at..end].to_vec()).for_each(drop),
                4 if !words.is_empty() => {
                    let word = words[self.below(words.len())];
                    bytes.splice(at..at, word.bytes()).for_each(drop);
                }
                5 if !words.is_empty() => {
                    let word = words[self.below(words.len())];
                    bytes.splice(at..end, word.bytes()).for_each(drop);
                }
                6 => self.replace_number(&mut bytes, at),
                7 => {
                    let other = &seeds[self.below(seeds.len())];
                    let start = self.below(other.len().max(1));
                    let part = other[start.min(other.len())..(start + 40).min(other.len())].to_vec();
                    bytes.splice(at..at, part).for_each(drop);
                }
                _ => self.mutate_lines(&mut bytes),
            }
        }
        bytes
    }

    /// Replaces the first number at or after `at`.
    fn replace_number(&mut self, bytes: &mut Vec<u8>, at: usize) {
        const NUMBERS: [&str; 8] =
            ["0", "1", "-1", "7", "100", "4294967296", "9007199254740992", "18446744073709551615"];
        let Some(start) = (at..bytes.len()).find(|place| bytes[*place].is_ascii_digit()) else { return };
        let end = (start..bytes.len()).find(|place| !bytes[*place].is_ascii_digit()).unwrap_or(bytes.len());
        bytes.splice(start..end, NUMBERS[self.below(NUMBERS.len())].bytes()).for_each(drop);
    }

    /// Removes, duplicates or swaps a line.
    fn mutate_lines(&mut self, bytes: &mut Vec<u8>) {
        let mut lines: Vec<Vec<u8>> = bytes.split_inclusive(|byte| *byte == b'\n').map(<[u8]>::to_vec).collect();
        if lines.is_empty() {
            return;
        }
        let (one, other) = (self.below(lines.len()), self.below(lines.len()));
        match self.below(3) {
            0 => drop(lines.remove(one)),
            1 => lines.insert(other, lines[one].clone()),
            _ => lines.swap(one, other),
        }
        *bytes = lines.concat();
    }
}
