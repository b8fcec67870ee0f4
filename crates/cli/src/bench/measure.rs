//! Times of several rounds, and the memory that the process uses.

use std::fs;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

/// The rounds of something that is timed.
#[derive(Default)]
pub(super) struct Rounds {
    times: Vec<Duration>,
    /// The highest memory in bytes, where the system tells it.
    memory: Option<u64>,
}

impl Rounds {
    /// Does some work, and keeps its figures if the round `counts`.
    pub(super) fn of<T, E>(&mut self, counts: bool, work: impl FnOnce() -> Result<T, E>) -> Result<T, E> {
        // Linux starts over with the highest memory when it is told so.
        let is_told = fs::write("/proc/self/clear_refs", "5").is_ok();
        let done = self.time(counts, work)?;
        if counts {
            self.memory = self.memory.max(is_told.then(highest_memory).flatten());
        }
        Ok(done)
    }

    /// The same without the memory, so that the work may be a part of other work.
    pub(super) fn time<T, E>(&mut self, counts: bool, work: impl FnOnce() -> Result<T, E>) -> Result<T, E> {
        let start = Instant::now();
        let done = work()?;
        self.times.extend(counts.then(|| start.elapsed()));
        Ok(done)
    }

    /// The nanoseconds of the median round.
    pub(super) fn median(&self) -> u128 {
        let mut times = self.times.clone();
        times.sort_unstable();
        times.get(times.len() / 2).map_or(0, Duration::as_nanos)
    }

    pub(super) fn memory(&self) -> Option<u64> {
        self.memory
    }

    pub(super) fn json(&self, stage: &str) -> Value {
        let rounds: Vec<u64> = self.times.iter().map(|time| whole(time.as_nanos())).collect();
        json!({ "stage": stage, "nanoseconds": whole(self.median()), "rounds": rounds, "memory_bytes": self.memory })
    }
}

pub(super) fn whole(nanoseconds: u128) -> u64 {
    u64::try_from(nanoseconds).unwrap_or(u64::MAX)
}

fn highest_memory() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.trim().strip_suffix("kB")?.trim().parse::<u64>().ok()? * 1024)
}

pub(super) fn seconds(nanoseconds: u128) -> String {
    format!("{}.{:03}", nanoseconds / 1_000_000_000, nanoseconds / 1_000_000 % 1000)
}

/// A quotient with two decimals.
pub(super) fn quotient(part: u128, whole: u128) -> String {
    let hundredths = (part * 100 + whole / 2) / whole.max(1);
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotients_are_rounded_to_two_decimals() {
        assert_eq!(quotient(1, 3), "0.33");
        assert_eq!(quotient(2, 3), "0.67");
        assert_eq!(quotient(300, 2), "150.00");
    }
}
