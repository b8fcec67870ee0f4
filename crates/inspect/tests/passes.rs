//! What makes a count slow is reading a file again, so the bytes that are read are counted, and never the time.

use std::fmt::Write;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use saylau_ingest::Options;
use saylau_inspect::{DraftChoices, DraftRule, InspectOptions, Request, plan};
use saylau_sheets::input::{ReadAt, Store};
use saylau_tally::text::Language;

/// A file that counts the bytes it gives out.
struct Metered {
    content: Vec<u8>,
    read: AtomicUsize,
}

impl ReadAt for Metered {
    fn length(&self) -> u64 {
        self.content.length()
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> io::Result<usize> {
        self.content.read_at(offset, buffer).inspect(|read| _ = self.read.fetch_add(*read, Ordering::Relaxed))
    }
}

/// Has the caller `run` a request to elect by a file of this `text`. Also returns the bytes read.
pub(crate) fn metered<T>(text: &str, run: impl Fn(Request) -> T) -> (T, usize) {
    let file = Arc::new(Metered { content: text.into(), read: AtomicUsize::new(0) });
    let paths = [Store::new([("votes.csv".into(), file.clone() as Arc<dyn ReadAt>)], false).at("votes.csv")];
    let plan = run(Request::new(&paths, &InspectOptions::default(), &by_rule(), &Options::default()));
    (plan, file.read.load(Ordering::Relaxed))
}

fn by_rule() -> DraftChoices {
    DraftChoices {
        rule: Some(DraftRule::Plurality),
        seats: Some(1),
        date: "2024-06-09".parse().ok(),
        ..DraftChoices::default()
    }
}

/// Counts so many ballots, of which only the last names Di Nook. Returns the file's length and the bytes read.
fn lengths(header: &str, tail: &str, choices: &DraftChoices, ballots: usize) -> (usize, usize) {
    let mut text = format!("{header}\n");
    for ballot in 1..=ballots {
        let name = if ballot == ballots { "Di Nook" } else { ["Ann Hill", "Bo Lake"][ballot % 3 / 2] };
        let tail = tail.replace('#', &(1 + ballot % 9).to_string());
        let number = if header.starts_with("station") { String::new() } else { format!("{ballot},") };
        writeln!(text, "{number}Hall {} of the Northern Harbour and the Meadows,{name}{tail}", ballot / 500).unwrap();
    }
    let (loaded, read) =
        metered(&text, |request| plan(&Request { choices: choices.clone(), ..request }).unwrap().count.unwrap());
    let options = &loaded.election.contests[0].constituencies[0].options;
    let late = options.iter().position(|option| option.name.get(Language::English) == "Di Nook").unwrap();
    let votes: u64 = loaded.counts[0].stations.iter().map(|station| station.count.votes[late]).sum();
    assert_eq!(votes, if tail.contains('#') { 1 + ballots as u64 % 9 } else { 1 }, "{header}");
    (text.len(), read)
}

#[test]
fn plain_and_weighted_ballots_are_read_once_and_ranked_ones_twice_however_late_a_name_comes() {
    for (header, tail, passes) in [
        ("ballot,station,choice", "", 1),
        ("ballot,station,choice,weight", ",#", 1),
        ("station,choice,weight", ",#", 1),
        ("Cast Vote Record,Precinct,Mayor 1st Choice,Mayor 2nd Choice", ",Cy Moor", 2),
    ] {
        // The samples from the beginning of a file are as long in both, so they cancel out.
        for choices in [&DraftChoices::default(), &by_rule()] {
            let [(short, read_of_short), (long, read_of_long)] =
                [40_000, 60_000].map(|rows| lengths(header, tail, choices, rows));
            assert_eq!(read_of_long - read_of_short, passes * (long - short), "{header}");
        }
    }
}
