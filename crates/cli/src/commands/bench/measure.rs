//! Measures time and peak memory over several rounds.

use std::fs;
use std::time::{Duration, Instant};

use serde::Serialize;
use serde_json::{Value, json};

use super::machine::system_bytes;

/// The measurements of one operation over several rounds.
#[derive(Default)]
pub(super) struct Timings {
    times: Vec<Duration>,
    /// The processor time of all threads in each round, if the system reports it.
    processor: Vec<Duration>,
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
        let (start, used) = (Instant::now(), processor_time());
        let output = work()?;
        if record {
            self.times.push(start.elapsed());
            self.processor.extend(processor_time().zip(used).map(|(now, used)| now.saturating_sub(used)));
        }
        Ok(output)
    }

    /// Returns the measurements of operations that ran one after another in each round.
    pub(super) fn total(parts: &[&Self]) -> Self {
        let sums = |times: fn(&Self) -> &[Duration]| {
            let rounds = parts.iter().map(|part| times(part).len()).min().unwrap_or(0);
            (0..rounds).map(|round| parts.iter().map(|part| times(part)[round]).sum()).collect()
        };
        let memory = parts.iter().filter_map(|part| part.memory()).max();
        Self { times: sums(|part| &part.times), processor: sums(|part| &part.processor), memory }
    }

    /// Returns the median time in nanoseconds.
    pub(super) fn median(&self) -> u128 {
        Spread::new(&self.times).map_or(0, |spread| spread.median.into())
    }

    /// Returns the elapsed time and the processor time, each with its name.
    pub(super) fn spreads(&self) -> [(&'static str, Option<Spread>); 2] {
        [("elapsed", Spread::new(&self.times)), ("processor", Spread::new(&self.processor))]
    }

    pub(super) fn memory(&self) -> Option<u64> {
        self.memory
    }

    pub(super) fn json(&self, stage: &str) -> Value {
        let rounds: Vec<u64> = self.times.iter().map(|time| saturating_u64(time.as_nanos())).collect();
        json!({ "stage": stage, "nanoseconds": saturating_u64(self.median()), "rounds": rounds, "memory_bytes": self.memory })
    }
}

/// The nanoseconds that several rounds took.
#[derive(Serialize)]
pub(super) struct Spread {
    pub median: u64,
    pub least: u64,
    pub most: u64,
}

impl Spread {
    fn new(times: &[Duration]) -> Option<Self> {
        let mut times: Vec<u64> = times.iter().map(|time| saturating_u64(time.as_nanos())).collect();
        times.sort_unstable();
        Some(Self { least: *times.first()?, most: *times.last()?, median: times[times.len() / 2] })
    }
}

#[cfg(unix)]
fn processor_time() -> Option<Duration> {
    rustix::time::clock_gettime(rustix::time::ClockId::ProcessCPUTime).try_into().ok()
}

#[cfg(not(unix))]
fn processor_time() -> Option<Duration> {
    None
}

pub(super) fn saturating_u64(nanoseconds: u128) -> u64 {
    u64::try_from(nanoseconds).unwrap_or(u64::MAX)
}

fn peak_memory() -> Option<u64> {
    system_bytes("/proc/self/status", "VmHWM")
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
