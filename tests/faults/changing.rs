//! Files that change while they are read: what is counted is what is digested.

use std::fs::{self, File};
use std::io::{Seek, SeekFrom, Write};
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use saylau_record::digest::sha256;
use serde_json::Value;

use crate::program::{Run, saylau};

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
    saylau([Path::new("certify"), folder, Path::new("--provisional"), Path::new("--out"), out])
}

/// Longer than the program needs for files as small as these.
const RUN: Duration = Duration::from_millis(400);

/// Does something to a file while something else is done: many times, then nothing for as long as a run of the program takes, and again.
fn meanwhile<T>(change: impl Fn() + Sync, work: impl FnOnce() -> T) -> T {
    let done = AtomicBool::new(false);
    thread::scope(|scope| {
        scope.spawn(|| {
            while !done.load(Ordering::Relaxed) {
                let begun = Instant::now();
                while begun.elapsed() < RUN && !done.load(Ordering::Relaxed) {
                    change();
                }
                thread::sleep(RUN);
            }
        });
        // A test that falls must end too.
        let result = catch_unwind(AssertUnwindSafe(work));
        done.store(true, Ordering::Relaxed);
        result.unwrap_or_else(|panic| resume_unwind(panic))
    })
}

/// The file as the record has it: its digest and its length.
fn of_record(out: &Path) -> (String, usize, Value) {
    let record: Value = serde_json::from_slice(&fs::read(out.join("record.json")).unwrap()).unwrap();
    let sources = record["sources"].as_array().unwrap();
    let source = sources.iter().find(|source| source["path"] == "ballots.csv").unwrap();
    let length = usize::try_from(source["bytes"].as_u64().unwrap()).unwrap();
    (source["sha256"].as_str().unwrap().to_owned(), length, record["sums"].clone())
}

#[test]
fn the_columns_of_one_file_are_never_those_of_another() {
    // The same rows under two headers: all of them for `a`, or all for `b`.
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
    meanwhile(exchange, || {
        for _ in 0..15 {
            let run = certify(&folder, &out);
            if run.code == Some(0) {
                let (sha256, _, sums) = of_record(&out);
                let which = digests.iter().position(|digest| *digest == sha256).unwrap();
                let votes = &sums[0]["constituencies"]["nation"]["votes"];
                assert_eq!(votes[which], 1000, "{sums}");
                certified += 1;
            } else {
                assert!(run.code == Some(2) && run.stderr.contains("the file changed"), "{}", run.stderr);
            }
            let run = saylau([Path::new("tally"), &ballots, Path::new("--format"), Path::new("json")]);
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

/// Linux keeps a file in pages of this length, or a power of two shorter.
const PAGE: usize = 1 << 21;

#[test]
fn of_a_file_that_grows_and_shrinks_what_was_read_is_counted() {
    let note = "x".repeat(34);
    let three = format!("{note},17,a\n{note},1734,b\n{note},1734,b\n");
    let text = format!("note,station,choice\n{}", three.repeat(20_000));
    let scratch = tempfile::tempdir().unwrap();
    let folders = ["election", "again"].map(|name| scratch.path().join(name));
    for folder in &folders {
        fs::create_dir(folder).unwrap();
        fs::write(folder.join("election.toml"), ELECTION).unwrap();
    }
    let [folder, again] = &folders;
    let ballots = folder.join("ballots.csv");
    fs::write(&ballots, &text).unwrap();
    // At any time the file holds the first bytes of the text, now more of them and now fewer.
    let change = || {
        let mut file = File::options().write(true).open(&ballots).unwrap();
        // Between pages: a system may hand out zeros for the end of a page that is cut off while somebody reads it.
        file.set_len(PAGE as u64).unwrap();
        file.seek(SeekFrom::End(0)).unwrap();
        text.as_bytes()[PAGE..].chunks(10_000).for_each(|part| file.write_all(part).unwrap());
    };
    let mut lengths = Vec::new();
    meanwhile(change, || {
        for _ in 0..10 {
            let out = scratch.path().join("out");
            let run = certify(folder, &out);
            if run.code != Some(0) {
                let is_named = ["the file changed", "[cut-short]"].iter().any(|cause| run.stderr.contains(cause));
                assert!(run.code == Some(2) && is_named, "{}", run.stderr);
                continue;
            }
            let (digest, length, sums) = of_record(&out);
            assert_eq!(digest, sha256(&text.as_bytes()[..length]));
            fs::write(again.join("ballots.csv"), &text[..length]).unwrap();
            let quiet = scratch.path().join("quiet");
            assert_eq!(certify(again, &quiet).code, Some(0));
            assert_eq!(of_record(&quiet), (digest, length, sums));
            lengths.push(length);
        }
    });
    assert_ne!(lengths, [] as [usize; 0]);
}
