//! Times the whole pipeline using the commands' own code: from input files to a written result, or to vote totals if no
//! kind or rule is given.

use std::io::{self, Write};
use std::path::{Path, PathBuf};

use saylau_i18n::message::msg;
use saylau_i18n::numbers;
use saylau_ingest::{Digests, Loaded};
use saylau_job::Purpose;
use saylau_record::disk::staging::Staging;
use saylau_report::Documents;
use saylau_sources::ballots::limit::read_and_add;
use saylau_tally::text::Language;
use serde_json::{Value, json};

use super::import::ImportStages;
use super::machine::Machine;
use super::measure::{Spread, Timings, format_quotient, format_seconds, saturating_u64};
use crate::exit::Failure;
use crate::options::election::ElectionArgs;

/// The kind of output that a job produced.
#[derive(Clone, Copy, PartialEq, Eq)]
enum JobOutput {
    Sums,
    Provisional,
    Certified,
}

/// What a round counted and produced.
struct Round {
    output: JobOutput,
    files: Vec<PathBuf>,
    rows: u64,
    are_ballots: bool,
    stations: usize,
    constituencies: usize,
    bytes: u64,
}

pub(super) struct Job {
    files: Vec<PathBuf>,
    election_args: ElectionArgs,
    threads: usize,
    /// The last round that completed.
    completed: Option<Round>,
    import: Timings,
    /// Import timings, present only when files are certified: an election folder is not copied, and totals need no
    /// digest.
    stages: Option<ImportStages>,
    report: Timings,
    write: Timings,
    read: Timings,
}

impl Job {
    pub(super) fn new(files: Vec<PathBuf>, election_args: ElectionArgs, threads: usize) -> Self {
        let [import, report, write, read] = Default::default();
        Self { files, election_args, threads, completed: None, import, stages: None, report, write, read }
    }

    pub(super) fn run(&mut self, record: bool) -> Result<(), Failure> {
        if self.files.iter().any(|path| path.as_os_str() == "-") {
            return Err(msg!("stdin-read-twice").into());
        }
        let is_election = self.files.iter().any(|path| path.join("election.toml").exists());
        // The scratch folder holds the copies that are read below. It is created next to the input, on the disk that
        // `certify` would write to.
        let scratch = Staging::new(&self.files[0]).or_else(|_| super::temp_folder())?;
        let mut round = if is_election || self.election_args.rule_args.has_kind_or_rule() {
            let mut stages = self.stages.take().unwrap_or_default();
            let round = self.certify(&scratch.join("result"), record)?;
            // A fresh copy is not in the page cache, so read it once before timing the baselines.
            round.files.iter().try_for_each(|file| read_and_add(file, self.threads).map(drop))?;
            if !is_election {
                let election = self.election_args.election(&self.files).option("provisional", true);
                stages.without_digest.time(record, || election.plan(Purpose::Result, Digests::Skip))?;
                stages.with_digest.time(record, || election.count())?;
                stages.run_baselines(&round.files, &scratch.join("copies"), record)?;
                self.stages = Some(stages);
            }
            round
        } else {
            self.tally(record)?
        };
        self.read.measure(record, || {
            round.files.iter().try_for_each(|file| read_and_add(file, self.threads).map(std::hint::black_box).map(drop))
        })?;
        round.bytes = round.files.iter().map(|file| Ok(file.metadata()?.len())).sum::<io::Result<u64>>()?;
        self.completed = Some(round);
        Ok(())
    }

    fn tally(&mut self, record: bool) -> Result<Round, Failure> {
        let plan = self
            .import
            .measure(record, || self.election_args.election(&self.files).plan(Purpose::Sums, Digests::Skip))?;
        let files = plan.files.iter().map(|(path, _)| path.to_path_buf()).collect();
        Ok(Round::new(JobOutput::Sums, files, &plan.count?, plan.has_explicit_papers.is_some()))
    }

    fn certify(&mut self, out: &Path, record: bool) -> Result<Round, Failure> {
        let (counted, folder) = self.import.measure(record, || {
            let election = self.election_args.election(&self.files).option("provisional", true);
            let counted = election.count_to_write(Some(out))?;
            let folder = counted.save_undecided(out)?;
            Ok::<_, Failure>((counted, folder))
        })?;
        let (decided, are_ballots) = (&counted.decided, counted.drafted().is_some_and(saylau_job::Plan::has_ballots));
        let is_provisional = !decided.certification(false)?.can_be_certified();
        let certification = decided.certification(is_provisional)?;
        let documents = self.report.measure(record, || Documents::sharing(&certification, Some(decided.clone())))?;
        self.write.measure(record, || documents.write(out))?;
        let files = decided.loaded.sources.iter().map(|source| folder.join(&source.path)).collect();
        let output = if is_provisional { JobOutput::Provisional } else { JobOutput::Certified };
        Ok(Round::new(output, files, &decided.loaded, are_ballots))
    }

    /// Returns the JSON name, description and timings of each part of the job.
    fn parts(&self, kind: JobOutput) -> Vec<(&'static str, &'static str, &Timings)> {
        if kind == JobOutput::Sums {
            return vec![("import", "finding the columns, checking and counting every row", &self.import)];
        }
        vec![
            ("import", "checking and counting every row, the digest, and the law", &self.import),
            ("report", "making the record, the tables and the page", &self.report),
            ("write", "writing them safely to the disk", &self.write),
        ]
    }

    fn total(&self, kind: JobOutput) -> Timings {
        Timings::total(&self.parts(kind).iter().map(|(.., timings)| *timings).collect::<Vec<_>>())
    }

    pub(super) fn bytes(&self) -> u64 {
        self.completed.as_ref().map_or(0, |round| round.bytes)
    }

    pub(super) fn print(&self, machine: &Machine, out: &mut impl Write) -> io::Result<()> {
        let Some(round) = &self.completed else {
            return writeln!(out, "No election can be decided from these ballots.");
        };
        let all = self.total(round.output);
        let (total, memory) = (all.median(), all.memory());
        let goal = match round.output {
            JobOutput::Sums => "the sums",
            JobOutput::Provisional => "provisional result",
            JobOutput::Certified => "certified result",
        };
        let memory_note = memory.map_or_default(|bytes| format!(", {} MiB", bytes >> 20));
        writeln!(out, "{}, from file to {goal}: {} seconds{memory_note}.", round.describe(), format_seconds(total))?;
        for (_, description, timings) in self.parts(round.output) {
            writeln!(out, "{:>10} s  {description}", format_seconds(timings.median()))?;
        }
        let (read, rate) = (self.read.median(), u128::from(round.rows) * 1_000_000_000 / total.max(1));
        let rate = if rate < 1_000_000 {
            numbers::whole(rate, Language::English)
        } else {
            format!("{} million", format_quotient(rate, 1_000_000))
        };
        let threads = if self.threads == 1 { "1 thread".to_owned() } else { format!("{} threads", self.threads) };
        writeln!(out, "That is {rate} {} a second, on {threads}.", round.unit())?;
        if memory.is_none() {
            writeln!(out, "Memory is not measured: Saylau reads it from /proc of Linux, and cannot do so here.")?;
        }
        let megabytes = format_quotient(u128::from(round.bytes), 1_000_000);
        writeln!(
            out,
            "Only reading the {megabytes} MB takes {} seconds: no count can be faster.",
            format_seconds(read)
        )?;
        writeln!(out, "\n{:<10}{:>8}{:>10}{:>10}", "seconds", "median", "least", "most")?;
        for (name, spread) in all.spreads() {
            if let Some(Spread { median, least, most }) = spread {
                let [median, least, most] = [median, least, most].map(|time| format_seconds(time.into()));
                writeln!(out, "{name:<10}{median:>8}{least:>10}{most:>10}")?;
            }
        }
        writeln!(out, "Machine: {machine}.")?;
        self.stages.iter().try_for_each(|stages| stages.print(&self.import, &self.read, out))
    }

    pub(super) fn json(&self) -> Option<Value> {
        let round = self.completed.as_ref()?;
        let all = self.total(round.output);
        let (total, memory) = (all.median(), all.memory());
        let parts: Vec<Value> = self.parts(round.output).iter().map(|(name, _, timings)| timings.json(name)).collect();
        let [(_, elapsed), (_, processor)] = all.spreads();
        Some(json!({
            "ends_with": match round.output {
                JobOutput::Sums => "sums",
                JobOutput::Provisional => "provisional",
                JobOutput::Certified => "certified",
            },
            "rows": round.rows,
            "stations": round.stations,
            "constituencies": round.constituencies,
            "nanoseconds": saturating_u64(total),
            "elapsed_nanoseconds": elapsed,
            "processor_nanoseconds": processor,
            "memory_bytes": memory,
            "read_nanoseconds": saturating_u64(self.read.median()),
            "parts": parts,
            "import": self.stages.as_ref().map_or_default(|stages| stages.json(&self.import, &self.read)),
        }))
    }
}

impl Round {
    fn new(output: JobOutput, files: Vec<PathBuf>, loaded: &Loaded, are_ballots: bool) -> Self {
        let contests = loaded.election.contests.iter();
        Self {
            output,
            files,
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

    fn describe(&self) -> String {
        let number = |number: u64| numbers::whole(number, Language::English);
        let rows = format!("{} {}", number(self.rows), self.unit());
        match (self.constituencies as u64, self.stations as u64) {
            (constituencies @ 2.., _) => format!("{rows} in {} constituencies", number(constituencies)),
            (_, stations @ 2..) => format!("{rows} from {} stations", number(stations)),
            _ => rows,
        }
    }
}
