//! Measures time and peak memory over several rounds.

use std::fs;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

/// The measurements of one operation over several rounds.
#[derive(Default)]
pub(super) struct Timings {
    times: Vec<Duration>,
    /// The peak memory in bytes, if the system reports it.
    memory: Option<u64>,
}

impl Timings {
    /// Runs `work` and, if `record` is `true`, records its time and peak memory.
    pub(super) fn measure<T, E>(&mut self, record: bool, work: impl FnOnce() -> Result<T, E>) -> Result<T, E> {
        // Writing 5 to `clear_refs` makes Linux reset the peak resident set size.
        let was_reset = fs::write("/proc/self/clear_refs", "5").is_ok();
        let output = self.time(record, work)?;
        if record {
            self.memory = self.memory.max(was_reset.then(peak_memory).flatten());
        }
        Ok(output)
    }

    /// Like [`Self::measure`], but leaves the peak memory alone, so it can be nested in another measurement.
    pub(super) fn time<T, E>(&mut self, record: bool, work: impl FnOnce() -> Result<T, E>) -> Result<T, E> {
        let start = Instant::now();
        let output = work()?;
        self.times.extend(record.then(|| start.elapsed()));
        Ok(output)
    }

    /// Returns the median time in nanoseconds.
    pub(super) fn median(&self) -> u128 {
        let mut times = self.times.clone();
        times.sort_unstable();
        times.get(times.len() / 2).map_or(0, Duration::as_nanos)
    }

    pub(super) fn memory(&self) -> Option<u64> {
        self.memory
    }

    pub(super) fn json(&self, stage: &str) -> Value {
        let rounds: Vec<u64> = self.times.iter().map(|time| saturating_u64(time.as_nanos())).collect();
        json!({ "stage": stage, "nanoseconds": saturating_u64(self.median()), "rounds": rounds, "memory_bytes": self.memory })
    }
}

pub(super) fn saturating_u64(nanoseconds: u128) -> u64 {
    u64::try_from(nanoseconds).unwrap_or(u64::MAX)
}

fn peak_memory() -> Option<u64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    Some(line.trim().strip_suffix("kB")?.trim().parse::<u64>().ok()? * 1024)
}

pub(super) fn format_seconds(nanoseconds: u128) -> String {
    format!("{}.{:03}", nanoseconds / 1_000_000_000, nanoseconds / 1_000_000 % 1000)
}

/// Formats a quotient, rounded to two decimal places.
pub(super) fn format_quotient(dividend: u128, divisor: u128) -> String {
    let hundredths = (dividend * 100 + divisor / 2) / divisor.max(1);
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounds_quotient_to_two_decimals() {
        assert_eq!(format_quotient(1, 3), "0.33");
        assert_eq!(format_quotient(2, 3), "0.67");
        assert_eq!(format_quotient(300, 2), "150.00");
    }
}
