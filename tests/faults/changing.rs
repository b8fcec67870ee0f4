//! Files that change while they are read. The bytes that are counted must be the bytes that are hashed.

use std::fs::{self, File};
use std::io::{Seek, SeekFrom, Write};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use saylau_record::digest::sha256;
use serde_json::Value;

use crate::program::{Run, spawn};

const ELECTION: &str = r#"id = "changing"
date = 2004-09-19
title = "Changing"
[[contest]]
id = "lists"
kind = "majilis-list"
[[contest.option]]
id = "a"
[[contest.option]]
id = "b"
[[source]]
kind = "ballots"
layout = "choice"
files = ["ballots.csv"]
contest = "lists"
[source.columns]
station = "station"
choice = "choice"
"#;

fn certify(folder: &Path, out: &Path) -> Run {
    spawn([Path::new("certify"), folder, Path::new("--provisional"), Path::new("--out"), out])
}

/// An upper bound on the time that the program takes for these files.
const RUN: Duration = Duration::from_millis(400);

/// Calls `work` while another thread alternates between calling `change` repeatedly and pausing for [`RUN`].
fn while_changing<T>(change: impl Fn() + Sync, work: impl FnOnce() -> T) -> T {
    let done = AtomicBool::new(false);
    thread::scope(|scope| {
        scope.spawn(|| {
            while !done.load(Ordering::Relaxed) {
                let start = Instant::now();
                while start.elapsed() < RUN && !done.load(Ordering::Relaxed) {
                    change();
                }
                thread::sleep(RUN);
            }
        });
        // Stop the other thread even if `work` panics.
        let result = catch_unwind(AssertUnwindSafe(work));
        done.store(true, Ordering::Relaxed);
        result.unwrap_or_else(|panic| resume_unwind(panic))
    })
}

/// Returns the digest and size of `ballots.csv`, and the sums, from a record.
fn read_record(out: &Path) -> (String, usize, Value) {
    let record: Value = serde_json::from_slice(&fs::read(out.join("record.json")).unwrap()).unwrap();
    let sources = record["sources"].as_array().unwrap();
    let source = sources.iter().find(|source| source["path"] == "ballots.csv").unwrap();
    let length = usize::try_from(source["bytes"].as_u64().unwrap()).unwrap();
    (source["sha256"].as_str().unwrap().to_owned(), length, record["sums"].clone())
}

#[test]
fn header_and_rows_come_from_same_file() {
    // The same rows count for `a` under one header and for `b` under the other.
    let rows = "1,a,b\n".repeat(1000);
    let texts = ["station,choice,note\n", "station,note,choice\n"].map(|header| format!("{header}{rows}"));
    let digests = texts.each_ref().map(|text| sha256(text.as_bytes()));
    let scratch = tempfile::tempdir().unwrap();
    let (folder, out) = (scratch.path().join("election"), scratch.path().join("out"));
    fs::create_dir(&folder).unwrap();
    fs::write(folder.join("election.toml"), ELECTION).unwrap();
    let ballots = folder.join("ballots.csv");
    let others = [0, 1].map(|which| scratch.path().join(format!("{which}.csv")));
    let exchange = || {
        for (text, other) in texts.iter().zip(&others) {
            fs::write(other, text).unwrap();
            fs::rename(other, &ballots).unwrap();
        }
    };
    exchange();
    let (mut certified, mut tallied) = (0, 0);
    while_changing(exchange, || {
        for _ in 0..15 {
            let run = certify(&folder, &out);
            if run.code == Some(0) {
                let (sha256, _, sums) = read_record(&out);
                let which = digests.iter().position(|digest| *digest == sha256).unwrap();
                let votes = &sums[0]["constituencies"]["nation"]["votes"];
                assert_eq!(votes[which], 1000, "{sums}");
                certified += 1;
            } else {
                assert!(run.code == Some(2) && run.stderr.contains("the file changed"), "{}", run.stderr);
            }
            let run = spawn([Path::new("tally"), &ballots, Path::new("--format"), Path::new("json")]);
            if run.code == Some(0) {
                let counted: Value = serde_json::from_str(&run.stdout).unwrap();
                let sha256 = counted["sources"][0]["sha256"].as_str().unwrap();
                let which = digests.iter().position(|digest| digest == sha256).unwrap();
                let option = ["a", "b"][which];
                assert_eq!(counted["contests"][0]["options"], serde_json::json!([{ "name": option, "votes": 1000 }]));
                tallied += 1;
            } else {
                assert!(run.code == Some(2) && run.stderr.contains("the file changed"), "{}", run.stderr);
            }
        }
    });
    assert!(certified > 0 && tallied > 0, "{certified} {tallied}");
}

/// A multiple of every page size that Linux uses for files.
const PAGE: usize = 1 << 21;

#[test]
fn resized_file_is_counted_as_read() {
    let note = "x".repeat(34);
    let three = format!("{note},17,a\n{note},1734,b\n{note},1734,b\n");
    let text = format!("note,station,choice\n{}", three.repeat(20_000));
    let scratch = tempfile::tempdir().unwrap();
    let folders = ["election", "again"].map(|name| scratch.path().join(name));
    // A prefix may end within a name. The figures that are read from it are compared here, not that question.
    for (folder, confirmed) in folders.iter().zip(["", "confirmed = [\"cut-short\"]\n"]) {
        fs::create_dir(folder).unwrap();
        fs::write(folder.join("election.toml"), format!("{confirmed}{ELECTION}")).unwrap();
    }
    let [folder, again] = &folders;
    let ballots = folder.join("ballots.csv");
    fs::write(&ballots, &text).unwrap();
    // The file always holds a prefix of the text.
    let change = || {
        let mut file = File::options().write(true).open(&ballots).unwrap();
        // Truncate at a page boundary, because a concurrent read of a partly truncated page may return zeros.
        file.set_len(PAGE as u64).unwrap();
        file.seek(SeekFrom::End(0)).unwrap();
        text.as_bytes()[PAGE..].chunks(10_000).for_each(|part| file.write_all(part).unwrap());
    };
    let mut lengths = Vec::new();
    while_changing(change, || {
        for _ in 0..10 {
            let out = scratch.path().join("out");
            let run = certify(folder, &out);
            if run.code != Some(0) {
                let is_named = ["the file changed", "[cut-short]"].iter().any(|cause| run.stderr.contains(cause));
                assert!(run.code == Some(2) && is_named, "{}", run.stderr);
                continue;
            }
            let (digest, length, sums) = read_record(&out);
            assert_eq!(digest, sha256(&text.as_bytes()[..length]));
            fs::write(again.join("ballots.csv"), &text[..length]).unwrap();
            let quiet = scratch.path().join("quiet");
            assert_eq!(certify(again, &quiet).code, Some(0));
            assert_eq!(read_record(&quiet), (digest, length, sums));
            lengths.push(length);
        }
    });
    assert_ne!(lengths, [] as [usize; 0]);
}
