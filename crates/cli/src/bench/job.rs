//! The whole job, by the code of the commands themselves: from files to a written result, or to their sums where nothing says who is elected.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_ballots::limit::read_and_add;
use saylau_ingest::Loaded;
use saylau_ingest::grouped::Digests;
use saylau_inspect::Purpose;
use saylau_record::staging::Staging;
use saylau_report::Documents;
use saylau_tally::message::say;
use saylau_tally::text::Language;
use saylau_words::{Phrases, numbers};
use serde_json::{Value, json};

use super::import::Import;
use super::measure::{Rounds, quotient, seconds, whole};
use crate::drafting::Drafting;
use crate::exit::Failure;

/// What a job ends with.
#[derive(Clone, Copy, PartialEq, Eq)]
enum End {
    Sums,
    Provisional,
    Certified,
}

/// What was counted.
struct Size {
    rows: u64,
    are_ballots: bool,
    stations: usize,
    constituencies: usize,
    bytes: u64,
}

pub(super) struct Job {
    files: Vec<PathBuf>,
    drafting: Drafting,
    threads: usize,
    /// Nothing until a round has come to its end.
    done: Option<(Size, End)>,
    import: Rounds,
    /// Only where files are certified: an election's folder is not copied, and sums need no digest.
    stages: Option<Import>,
    report: Rounds,
    write: Rounds,
    read: Rounds,
}

impl Job {
    pub(super) fn new(files: Vec<PathBuf>, drafting: Drafting, threads: usize) -> Self {
        let [import, report, write, read] = Default::default();
        Self { files, drafting, threads, done: None, import, stages: None, report, write, read }
    }

    pub(super) fn run(&mut self, counts: bool) -> Result<(), Failure> {
        if self.files.iter().any(|path| path.as_os_str() == "-") {
            return Err(say!("standard input can be read only once; save it to a file first").into());
        }
        let is_election = self.files.iter().any(|path| path.join("election.toml").exists());
        // The result's folder holds the files that are read below. It lies beside them, on the disk that `certify` would write to.
        let scratch = Staging::of(&self.files[0]).or_else(|_| super::temporary())?;
        let (files, size, end) = if is_election || self.drafting.by.elects() {
            let mut stages = self.stages.take().unwrap_or_default();
            let done = self.certify(&scratch.join("result"), counts)?;
            // A fresh copy is not kept in memory, and the bare operations are to find it there.
            done.0.iter().try_for_each(|file| read_and_add(file, self.threads).map(drop))?;
            if !is_election {
                let election = self.drafting.election(&self.files).option("provisional", true);
                stages.without_digest.time(counts, || election.plan(Purpose::Result, Digests::Unseen))?;
                stages.with_digest.time(counts, || election.count())?;
                stages.run_bare(&done.0, &scratch.join("copies"), counts)?;
                self.stages = Some(stages);
            }
            done
        } else {
            self.tally(counts)?
        };
        self.read.of(counts, || {
            files.iter().try_for_each(|file| read_and_add(file, self.threads).map(std::hint::black_box).map(drop))
        })?;
        let bytes = files.iter().map(|file| Ok(file.metadata()?.len())).sum::<io::Result<u64>>()?;
        self.done = Some((Size { bytes, ..size }, end));
        Ok(())
    }

    fn tally(&mut self, counts: bool) -> Result<(Vec<PathBuf>, Size, End), Failure> {
        let plan =
            self.import.of(counts, || self.drafting.election(&self.files).plan(Purpose::Sums, Digests::Unseen))?.plan;
        let size = Size::of(&plan.count?, plan.is_closed.is_some());
        Ok((plan.draft.files.into_iter().map(|(path, _)| path).collect(), size, End::Sums))
    }

    fn certify(&mut self, out: &Path, counts: bool) -> Result<(Vec<PathBuf>, Size, End), Failure> {
        let (counted, folder) = self.import.of(counts, || {
            let election = self.drafting.election(&self.files).option("provisional", true);
            let counted = election.count_to_write(Some(out))?;
            let folder = counted.keep_undecided(out)?;
            Ok::<_, Failure>((counted, folder))
        })?;
        let (decided, are_ballots) =
            (&counted.decided, counted.drafted().is_some_and(|planned| planned.plan.are_ballots()));
        let is_provisional = !decided.certification(false)?.can_be_certified();
        let certification = decided.certification(is_provisional)?;
        let documents = self.report.of(counts, || Documents::sharing(&certification, Some(decided.clone())))?;
        self.write.of(counts, || documents.write(out))?;
        let files = decided.loaded.sources.iter().map(|source| folder.join(&source.path)).collect();
        Ok((
            files,
            Size::of(&decided.loaded, are_ballots),
            if is_provisional { End::Provisional } else { End::Certified },
        ))
    }

    /// Each part of the job with its name in JSON and its words.
    fn parts(&self, end: End) -> Vec<(&'static str, &'static str, &Rounds)> {
        if end == End::Sums {
            return vec![("import", "finding the columns, checking and counting every row", &self.import)];
        }
        vec![
            ("import", "checking and counting every row, the digest, and the law", &self.import),
            ("report", "making the record, the tables and the page", &self.report),
            ("write", "writing them safely to the disk", &self.write),
        ]
    }

    /// The nanoseconds and the bytes of memory of all parts.
    fn whole(&self, end: End) -> (u128, Option<u64>) {
        let parts = self.parts(end);
        (
            parts.iter().map(|(.., rounds)| rounds.median()).sum(),
            parts.iter().filter_map(|(.., rounds)| rounds.memory()).max(),
        )
    }

    pub(super) fn bytes(&self) -> u64 {
        self.done.as_ref().map_or(0, |(size, _)| size.bytes)
    }

    pub(super) fn print(&self, out: &mut impl Write) -> io::Result<()> {
        let Some((size, end)) = &self.done else {
            return writeln!(out, "These ballots make no election that could be decided.");
        };
        let (all, memory) = self.whole(*end);
        let goal = match end {
            End::Sums => "the sums",
            End::Provisional => "provisional result",
            End::Certified => "certified result",
        };
        let used = memory.map(|bytes| format!(", {} MiB", bytes >> 20)).unwrap_or_default();
        writeln!(out, "{}, from file to {goal}: {} seconds{used}.", size.in_words(), seconds(all))?;
        for (_, words, rounds) in self.parts(*end) {
            writeln!(out, "{:>10} s  {words}", seconds(rounds.median()))?;
        }
        let (read, rate) = (self.read.median(), u128::from(size.rows) * 1_000_000_000 / all.max(1));
        let rate = if rate < 1_000_000 {
            numbers::whole(rate, Language::English)
        } else {
            format!("{} million", quotient(rate, 1_000_000))
        };
        let threads = if self.threads == 1 { "1 thread".to_owned() } else { format!("{} threads", self.threads) };
        writeln!(out, "That is {rate} {} a second, on {threads}.", size.unit())?;
        if memory.is_none() {
            writeln!(out, "Memory is not measured: Saylau reads it from /proc of Linux, and cannot do so here.")?;
        }
        let megabytes = quotient(u128::from(size.bytes), 1_000_000);
        writeln!(out, "Only reading the {megabytes} MB takes {} seconds: no count can be faster.", seconds(read))?;
        self.stages.iter().try_for_each(|stages| stages.print(&self.import, &self.read, out))
    }

    pub(super) fn json(&self) -> Option<Value> {
        let (size, end) = self.done.as_ref()?;
        let (all, memory) = self.whole(*end);
        let parts: Vec<Value> = self.parts(*end).iter().map(|(name, _, rounds)| rounds.json(name)).collect();
        Some(json!({
            "ends_with": match end {
                End::Sums => "sums",
                End::Provisional => "provisional",
                End::Certified => "certified",
            },
            "rows": size.rows,
            "stations": size.stations,
            "constituencies": size.constituencies,
            "nanoseconds": whole(all),
            "memory_bytes": memory,
            "read_nanoseconds": whole(self.read.median()),
            "parts": parts,
            "import": self.stages.as_ref().map(|stages| stages.json(&self.import, &self.read)).unwrap_or_default(),
        }))
    }
}

impl Size {
    fn of(loaded: &Loaded, are_ballots: bool) -> Self {
        let contests = loaded.election.contests.iter();
        Self {
            rows: loaded.sources.iter().map(|source| source.rows_read).sum(),
            are_ballots,
            stations: loaded.counts.iter().map(|count| count.stations.len()).max().unwrap_or(0),
            constituencies: contests.map(|contest| contest.constituencies.len()).max().unwrap_or(0),
            bytes: 0,
        }
    }

    fn unit(&self) -> &'static str {
        if self.are_ballots { "ballots" } else { "rows" }
    }

    fn in_words(&self) -> String {
        let number = |number: u64| Phrases::of(Language::English).number(number);
        let rows = format!("{} {}", number(self.rows), self.unit());
        match (self.constituencies as u64, self.stations as u64) {
            (constituencies @ 2.., _) => format!("{rows} in {} constituencies", number(constituencies)),
            (_, stations @ 2..) => format!("{rows} from {} stations", number(stations)),
            _ => rows,
        }
    }
}
