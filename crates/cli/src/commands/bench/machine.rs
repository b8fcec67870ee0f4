//! Describes the machine that a benchmark runs on.

use std::env::consts::{ARCH, OS};
use std::num::NonZeroUsize;
use std::{fmt, fs, thread};

use serde::Serialize;

/// What the system reports about the machine.
#[derive(Serialize)]
pub(super) struct Machine {
    processor: Option<String>,
    pub cores: usize,
    memory_bytes: Option<u64>,
    system: &'static str,
    architecture: &'static str,
}

impl Machine {
    pub(super) fn this() -> Self {
        Self {
            processor: system_value("/proc/cpuinfo", "model name"),
            cores: thread::available_parallelism().map_or(1, NonZeroUsize::get),
            memory_bytes: system_bytes("/proc/meminfo", "MemTotal"),
            system: OS,
            architecture: ARCH,
        }
    }
}

impl fmt::Display for Machine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let cores = format!("{} {}", self.cores, if self.cores == 1 { "core" } else { "cores" });
        let memory = self.memory_bytes.map(|bytes| format!("{} GiB", bytes.div_ceil(1 << 30)));
        let parts =
            [self.processor.clone(), Some(cores), memory, Some(format!("{} on {}", self.system, self.architecture))];
        f.write_str(&parts.into_iter().flatten().collect::<Vec<_>>().join(", "))
    }
}

/// Returns the value of a `name: value` line in a file of `/proc`.
fn system_value(file: &str, name: &str) -> Option<String> {
    let text = fs::read_to_string(file).ok()?;
    text.lines().find_map(|line| Some(line.strip_prefix(name)?.trim_start().strip_prefix(':')?.trim().to_owned()))
}

/// Like [`system_value`], for a size.
pub(super) fn system_bytes(file: &str, name: &str) -> Option<u64> {
    Some(system_value(file, name)?.strip_suffix(" kB")?.parse::<u64>().ok()? * 1024)
}
