//! What makes a count slow is reading a file again, so the bytes that are read are counted, and never the time.

use std::fmt::Write;
use std::sync::atomic::{AtomicU64, Ordering};

use saylau_ingest::Options;
use saylau_inspect::{DraftChoices, InspectOptions, tally};

use crate::folder::folder;

#[test]
fn ballots_are_counted_in_one_pass_however_late_a_name_comes() {
    for header in ["ballot,station,choice", "Cast Vote Record,Precinct,Mayor 1st Choice,Mayor 2nd Choice"] {
        let mut text = format!("{header}\n");
        let second = if header.contains("2nd") { ",Cy Moor" } else { "" };
        for ballot in 1..=80_000 {
            let name = if ballot == 79_999 { "Di Nook" } else { ["Ann Hill", "Bo Lake"][ballot % 3 / 2] };
            writeln!(text, "{ballot},Hall {},{name}{second}", ballot / 500).unwrap();
        }
        let (dir, read) = (folder(&[("ballots.csv", &text)]), AtomicU64::new(0));
        let progress = |bytes: u64| _ = read.fetch_add(bytes, Ordering::Relaxed);
        let options = Options { progress: Some(&progress), ..Options::default() };
        let files = [dir.path().join("ballots.csv")];
        let counted = tally(&files, &InspectOptions::default(), &DraftChoices::default(), &options).unwrap();
        assert!(crate::tally::told(&counted)[0].contains("Di Nook 1"), "{header}");
        assert_eq!(read.into_inner(), text.len() as u64, "{header}");
    }
}
