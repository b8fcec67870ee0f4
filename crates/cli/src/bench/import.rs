//! Where the time of importing files goes, beside what this machine needs for the bare operations.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_sheets::input::InputPath;
use serde_json::{Value, json};

use super::measure::{Rounds, seconds, whole};

#[derive(Default)]
pub(super) struct Import {
    /// The digest and the copy are made of the blocks that are being counted, so each shows only beside a count without it.
    pub(super) without_digest: Rounds,
    pub(super) with_digest: Rounds,
    bare_digest: Rounds,
    bare_copy: Rounds,
}

impl Import {
    /// Digests the files, and copies them into the `scratch` folder.
    pub(super) fn run_bare(&mut self, files: &[PathBuf], scratch: &Path, counts: bool) -> io::Result<()> {
        self.bare_digest
            .time(counts, || files.iter().try_for_each(|file| InputPath::on_disk(file).sha256().map(drop)))?;
        fs::create_dir(scratch)?;
        self.bare_copy.time(counts, || {
            files.iter().enumerate().try_for_each(|(number, file)| {
                let copy = scratch.join(number.to_string());
                fs::copy(file, &copy)?;
                File::options().write(true).open(copy)?.sync_all()
            })
        })
    }

    /// The name and the nanoseconds of each stage, and those of its bare operation.
    fn stages(&self, whole_import: &Rounds, read: &Rounds) -> [(&'static str, u128, &'static str, u128); 3] {
        let all = whole_import.median();
        let both = self.with_digest.median().min(all);
        let count = self.without_digest.median().min(both);
        [
            ("count", count, "reading the files", read.median()),
            ("digest", both - count, "SHA-256 on one thread", self.bare_digest.median()),
            ("copy", all - both, "a plain copy, flushed to the disk", self.bare_copy.median()),
        ]
    }

    pub(super) fn print(&self, whole_import: &Rounds, read: &Rounds, out: &mut impl Write) -> io::Result<()> {
        writeln!(out, "\nThe first part, beside the bare operations on this machine:")?;
        writeln!(out, "{:<8}{:>10}{:>10}", "stage", "seconds", "bare")?;
        self.stages(whole_import, read).into_iter().try_for_each(|(stage, own, operation, bare)| {
            writeln!(out, "{stage:<8}{:>10}{:>10}  {operation}", seconds(own), seconds(bare))
        })
    }

    pub(super) fn json(&self, whole_import: &Rounds, read: &Rounds) -> Vec<Value> {
        let json = |(stage, own, _, bare)| json!({ "stage": stage, "nanoseconds": whole(own), "bare_nanoseconds": whole(bare) });
        self.stages(whole_import, read).map(json).into()
    }
}
