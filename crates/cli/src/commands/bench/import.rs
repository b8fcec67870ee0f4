//! Splits import time into stages and compares each with a baseline operation on this machine.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_sources::input::InputPath;
use serde_json::{Value, json};

use super::measure::{Timings, format_seconds, saturating_u64};

#[derive(Default)]
pub(super) struct ImportStages {
    /// Hashing and copying share their blocks with the count, so the cost of each is measured as the difference from a
    /// run without it.
    pub(super) without_digest: Timings,
    pub(super) with_digest: Timings,
    baseline_digest: Timings,
    baseline_copy: Timings,
}

impl ImportStages {
    /// Times the baselines: hashing the files, and copying them into the `scratch` folder.
    pub(super) fn run_baselines(&mut self, files: &[PathBuf], scratch: &Path, record: bool) -> io::Result<()> {
        self.baseline_digest
            .time(record, || files.iter().try_for_each(|file| InputPath::on_disk(file).sha256().map(drop)))?;
        fs::create_dir(scratch)?;
        self.baseline_copy.time(record, || {
            files.iter().enumerate().try_for_each(|(index, file)| {
                let copy = scratch.join(index.to_string());
                fs::copy(file, &copy)?;
                File::options().write(true).open(copy)?.sync_all()
            })
        })
    }

    /// Returns the name and nanoseconds of each stage, followed by those of its baseline.
    fn stages(&self, import: &Timings, read: &Timings) -> [(&'static str, u128, &'static str, u128); 3] {
        let total = import.median();
        let count_and_digest = self.with_digest.median().min(total);
        let count = self.without_digest.median().min(count_and_digest);
        [
            ("count", count, "reading the files", read.median()),
            ("digest", count_and_digest - count, "SHA-256 on one thread", self.baseline_digest.median()),
            ("copy", total - count_and_digest, "a plain copy, flushed to the disk", self.baseline_copy.median()),
        ]
    }

    pub(super) fn print(&self, import: &Timings, read: &Timings, out: &mut impl Write) -> io::Result<()> {
        writeln!(out, "\nThe first part, compared with the bare operations on this machine:")?;
        writeln!(out, "{:<8}{:>10}{:>10}", "stage", "seconds", "bare")?;
        self.stages(import, read).into_iter().try_for_each(|(stage, time, operation, baseline)| {
            writeln!(out, "{stage:<8}{:>10}{:>10}  {operation}", format_seconds(time), format_seconds(baseline))
        })
    }

    pub(super) fn json(&self, import: &Timings, read: &Timings) -> Vec<Value> {
        let json = |(stage, time, _, baseline)| json!({ "stage": stage, "nanoseconds": saturating_u64(time), "bare_nanoseconds": saturating_u64(baseline) });
        self.stages(import, read).map(json).into()
    }
}
