//! Interrupted amendments of an election. Its folder must still verify every earlier result, and the next run must
//! succeed.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};

use crate::program::{EXECUTABLE, Run, fixtures};
use crate::scenario::files;
use crate::{all_faults, has_strace};

const FIRST: &str = "certify first.csv --kind majilis-constituency --date 2004-09-19 --commission members.csv --out o";
const NAMES: [[&str; 3]; 3] = [["Ash", "Elm", "Fir"], ["Oak", "Bay", "Yew"], ["Pine", "Lime", "Teak"]];
pub(crate) const FAULTS: [&str; 2] = ["signal=KILL", "error=ENOSPC"];

/// The working directory of a commission.
pub(crate) struct Workdir(tempfile::TempDir);

impl Workdir {
    /// Creates a folder with `o`, the result of a first round in which every constituency voted 40, 30 and 20.
    pub(crate) fn new() -> Self {
        let (dir, seven) = (Self(tempfile::tempdir().unwrap()), fixtures().join("oddities/a-commission-of-seven"));
        fs::copy(seven.join("keys/aigul"), dir.path("aigul")).unwrap();
        let toml = fs::read_to_string(seven.join("election.toml")).unwrap();
        let key = toml.split('"').find(|text| text.starts_with("ssh-")).unwrap();
        dir.save("members.csv", &format!("name,role,key\nAigul,chairperson,{key}\n"));
        let rows = (1..).zip(NAMES).map(|(at, [a, b, c])| format!("{at},{a},40\n{at},{b},30\n{at},{c},20\n"));
        dir.save("first.csv", &format!("constituency,candidate,votes\n{}", rows.collect::<Vec<_>>().concat()));
        dir.run_ok(FIRST);
        dir
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn save(&self, name: &str, text: &str) {
        fs::write(self.path(name), text).unwrap();
    }

    fn run(&self, command: &mut Command, line: &str) -> Run {
        command.env("LC_ALL", "C").current_dir(self.0.path()).args(line.split_whitespace()).output().unwrap().into()
    }

    #[track_caller]
    pub(crate) fn run_ok(&self, line: &str) {
        let run = self.run(&mut Command::new(EXECUTABLE), line);
        assert_eq!(run.code, Some(0), "{line}\n{}{}", run.stdout, run.stderr);
    }

    /// Injects a fault into the `number`th system call of a kind, and returns `true` if the run reached it. Asserts that
    /// a run that reports an error has changed no file.
    pub(crate) fn interrupt(&self, line: &str, call: &str, fault: &str, number: usize) -> bool {
        let (before, log) = (files(self.0.path()), tempfile::NamedTempFile::new().unwrap());
        let (trace, inject) = (format!("trace={call}"), format!("inject={call}:{fault}:when={number}"));
        let run = self.run(
            Command::new("strace").args(["-f", "-e", &trace, "-e", &inject, "-o"]).arg(log.path()).arg(EXECUTABLE),
            line,
        );
        println!("{line}, {inject}: {:?}", run.code);
        assert!(run.code != Some(2) || files(self.0.path()) == before, "{}", run.stderr);
        run.code.is_none() || fs::read_to_string(log.path()).unwrap().contains("(INJECTED)")
    }

    fn assert_verifies(&self, result: &str) {
        self.run_ok(&format!("verify {result} --inputs o-election"));
    }

    pub(crate) fn record(&self, result: &str) -> Vec<u8> {
        fs::read(self.path(result).join("record.json")).unwrap()
    }

    fn runoff(&self, place: usize, rival: &str) -> String {
        let (at, leader) = (place + 1, NAMES[place][0]);
        self.save("second.csv", &format!("constituency,candidate,votes\n{at},{leader},40\n{at},{rival},50\n"));
        format!("certify o-election --second-round second.csv --second-date 2004-10-0{at}")
    }

    fn correction(&self, act: usize, place: usize, name: &str, (old, new): (u64, u64)) -> String {
        let row = format!("2004-09-21,Commission,act {act},1,{},{name},{old},{new}", place + 1);
        self.save("recount.csv", &format!("date,author,reason,round,constituency,figure,old,new\n{row}\n"));
        "certify o-election --corrections recount.csv".to_owned()
    }
}

/// Interrupts the command that `prepare` returns at each rename, and with `SAYLAU_FAULTS=all` at other calls too.
fn interrupt_at_every_call(prepare: fn(&Workdir) -> String) {
    let calls = ["rename", "renameat2", "mkdir", "write", "fsync", "linkat", "unlink", "unlinkat"];
    let reference = Workdir::new();
    reference.run_ok(&prepare(&reference));
    for call in calls[..if all_faults() { calls.len() } else { 2 }].iter().filter(|_| has_strace()) {
        for fault in FAULTS {
            for number in 1.. {
                let dir = Workdir::new();
                let line = prepare(&dir);
                if !dir.interrupt(&line, call, fault, number) {
                    break;
                }
                dir.assert_verifies("o");
                dir.run_ok(&line);
                dir.assert_verifies("o");
                assert!(dir.record("o") == reference.record("o"));
            }
        }
    }
}

#[test]
fn runoff_survives_interruption() {
    interrupt_at_every_call(|dir| dir.runoff(0, "Elm") + " --out o");
}

#[test]
fn correction_of_tie_survives_interruption() {
    interrupt_at_every_call(|dir| {
        dir.run_ok(&(dir.correction(1, 0, "Fir", (20, 30)) + " --lot Fir --out o"));
        dir.correction(2, 0, "Fir", (30, 29)) + " --out o"
    });
}

#[test]
fn redraft_survives_interruption() {
    interrupt_at_every_call(|dir| {
        let save = |ash: usize| {
            let rows = (0..9).map(|at| format!("{at},1,{}\n", if at < ash { "Ash" } else { "Elm" }));
            dir.save("first.csv", &format!("ballot,constituency,choice\n{}", rows.collect::<Vec<_>>().concat()));
        };
        save(6);
        dir.run_ok(FIRST);
        save(3);
        FIRST.to_owned()
    });
}

#[test]
fn recount_from_files_links_to_signed_result() {
    let dir = Workdir::new();
    dir.run_ok("sign o --key aigul");
    dir.correction(1, 0, "Ash", (40, 60));
    dir.run_ok(&FIRST.replace("--out o", "--corrections recount.csv --out p"));
    dir.run_ok("verify p --former o --inputs p-election");
}

/// A linear congruential generator.
pub(crate) struct Rng(pub u64);

impl Rng {
    pub(crate) fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % bound
    }
}

/// The expected state of a constituency.
#[derive(Clone, Copy, Default)]
struct Seat {
    /// The votes that the leader gained in recounts.
    gained: u64,
    /// The candidate drawn by lot, while the second and third places are tied.
    drawn: Option<&'static str>,
    has_runoff: bool,
}

impl Seat {
    fn rival(self, place: usize) -> &'static str {
        self.drawn.unwrap_or(NAMES[place][1])
    }

    /// Applies a random event and returns the command that records it.
    fn advance(&mut self, place: usize, step: usize, dir: &Workdir, rng: &mut Rng) -> String {
        let [leader, _, third] = NAMES[place];
        match if self.has_runoff { 0 } else { rng.below(4) } {
            0 => {
                self.gained += 1;
                dir.correction(step, place, leader, (39 + self.gained, 40 + self.gained))
            }
            1 => {
                self.has_runoff = true;
                dir.runoff(place, self.rival(place))
            }
            _ if self.drawn.take().is_some() => dir.correction(step, place, third, (30, 20)),
            _ => {
                self.drawn = Some(NAMES[place][1 + rng.below(2)]);
                dir.correction(step, place, third, (20, 30)) + " --lot " + self.rival(place)
            }
        }
    }

    fn outcomes(self, place: usize) -> Vec<Value> {
        let first = json!({"kind": "runoff", "between": [NAMES[place][0], self.rival(place)]});
        let second = self.has_runoff.then(|| json!({"kind": "elected", "elected": [self.rival(place)]}));
        [first].into_iter().chain(second).collect()
    }
}

fn outcomes(record: &Value, place: usize) -> Vec<Value> {
    let all = record["results"].as_array().unwrap().iter().flat_map(|one| one["determinations"].as_array().unwrap());
    let place = (place + 1).to_string();
    all.filter(|one| one["constituency"] == place).map(|one| one["outcome"].clone()).collect()
}

#[test]
fn earlier_results_verify_after_any_amendment() {
    let seeds = if all_faults() { 20 } else { 3 };
    for seed in 0..seeds {
        let (dir, mut rng, mut seats) = (Workdir::new(), Rng(seed), [Seat::default(); 3]);
        let (mut results, mut signed) = (vec!["o".to_owned()], None);
        for step in 0..7 {
            let (last, out, place) = (&results[step], format!("o{step}"), rng.below(3));
            let digest = saylau_record::digest::sha256(&dir.record(last));
            if rng.below(2) == 0 {
                dir.run_ok(&format!("sign {last} --key aigul"));
                signed = Some(digest);
            }
            let line = format!("{} --out {out}", seats[place].advance(place, step, &dir, &mut rng));
            println!("seed {seed}: {line}");
            let (call, fault, number) = (["rename", "fsync"][rng.below(2)], FAULTS[rng.below(2)], 1 + rng.below(8));
            if rng.below(2) == 0 && has_strace() && dir.interrupt(&line, call, fault, number) {
                for result in &results {
                    dir.assert_verifies(result);
                }
            }
            dir.run_ok(&line);
            let record: Value = serde_json::from_slice(&dir.record(&out)).unwrap();
            for (place, seat) in seats.iter().enumerate() {
                assert_eq!(outcomes(&record, place), seat.outcomes(place));
            }
            if line.contains("--corrections") {
                assert_eq!(record["replaces"].as_str(), signed.as_deref());
            }
            results.push(out);
            for result in &results {
                dir.assert_verifies(result);
            }
        }
    }
}
