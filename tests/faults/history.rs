//! An election goes on, and its runs are interrupted: its folder proves every result so far, and the next run works.

use std::fs;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};

use crate::killed::there_is_strace;
use crate::program::{Run, fixtures};
use crate::work::files;

const SAYLAU: &str = env!("CARGO_BIN_EXE_saylau");
const FIRST: &str = "certify first.csv --kind majilis-constituency --date 2004-09-19 --commission members.csv --out o";
const NAMES: [[&str; 3]; 3] = [["Ash", "Elm", "Fir"], ["Oak", "Bay", "Yew"], ["Pine", "Lime", "Teak"]];
pub(crate) const FAULTS: [&str; 2] = ["signal=KILL", "error=ENOSPC"];

/// The folder in which a commission works.
pub(crate) struct Office(tempfile::TempDir);

impl Office {
    /// With the result `o` of a first round, in which every constituency voted 40, 30 and 20.
    pub(crate) fn new() -> Self {
        let (office, seven) = (Self(tempfile::tempdir().unwrap()), fixtures().join("oddities/a-commission-of-seven"));
        fs::copy(seven.join("keys/aigul"), office.at("aigul")).unwrap();
        let toml = fs::read_to_string(seven.join("election.toml")).unwrap();
        let key = toml.split('"').find(|text| text.starts_with("ssh-")).unwrap();
        office.save("members.csv", &format!("name,role,key\nAigul,chairperson,{key}\n"));
        let rows = (1..).zip(NAMES).map(|(at, [a, b, c])| format!("{at},{a},40\n{at},{b},30\n{at},{c},20\n"));
        office.save("first.csv", &format!("constituency,candidate,votes\n{}", rows.collect::<Vec<_>>().concat()));
        office.does(FIRST);
        office
    }

    pub(crate) fn at(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn save(&self, name: &str, text: &str) {
        fs::write(self.at(name), text).unwrap();
    }

    fn run(&self, command: &mut Command, line: &str) -> Run {
        command.env("LC_ALL", "C").current_dir(self.0.path()).args(line.split_whitespace()).output().unwrap().into()
    }

    #[track_caller]
    pub(crate) fn does(&self, line: &str) {
        let run = self.run(&mut Command::new(SAYLAU), line);
        assert_eq!(run.code, Some(0), "{line}\n{}{}", run.stdout, run.stderr);
    }

    /// Runs with a fault at the call of this number, and says whether it came that far. An error changes nothing.
    pub(crate) fn is_interrupted(&self, line: &str, call: &str, fault: &str, number: usize) -> bool {
        let (before, log) = (files(self.0.path()), tempfile::NamedTempFile::new().unwrap());
        let (trace, inject) = (format!("trace={call}"), format!("inject={call}:{fault}:when={number}"));
        let run = self.run(
            Command::new("strace").args(["-f", "-e", &trace, "-e", &inject, "-o"]).arg(log.path()).arg(SAYLAU),
            line,
        );
        println!("{line}, {inject}: {:?}", run.code);
        assert!(run.code != Some(2) || files(self.0.path()) == before, "{}", run.stderr);
        run.code.is_none() || fs::read_to_string(log.path()).unwrap().contains("(INJECTED)")
    }

    fn proves(&self, result: &str) {
        self.does(&format!("verify {result} --inputs o-election"));
    }

    pub(crate) fn record(&self, result: &str) -> Vec<u8> {
        fs::read(self.at(result).join("record.json")).unwrap()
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

/// Interrupts the command that `prepare` gives at each move of a file; with `SAYLAU_FAULTS=all`, at other calls too.
fn at_every_call(prepare: fn(&Office) -> String) {
    let all = std::env::var("SAYLAU_FAULTS").is_ok_and(|which| which == "all");
    let calls = ["rename", "renameat2", "mkdir", "write", "fsync", "linkat", "unlink", "unlinkat"];
    let undisturbed = Office::new();
    undisturbed.does(&prepare(&undisturbed));
    for call in calls[..if all { calls.len() } else { 2 }].iter().filter(|_| there_is_strace()) {
        for fault in FAULTS {
            for number in 1.. {
                let office = Office::new();
                let line = prepare(&office);
                if !office.is_interrupted(&line, call, fault, number) {
                    break;
                }
                office.proves("o");
                office.does(&line);
                office.proves("o");
                assert!(office.record("o") == undisturbed.record("o"));
            }
        }
    }
}

#[test]
fn a_runoff_may_be_interrupted() {
    at_every_call(|office| office.runoff(0, "Elm") + " --out o");
}

#[test]
fn a_correction_that_ends_a_lot_may_be_interrupted() {
    at_every_call(|office| {
        office.does(&(office.correction(1, 0, "Fir", (20, 30)) + " --lot Fir --out o"));
        office.correction(2, 0, "Fir", (30, 29)) + " --out o"
    });
}

#[test]
fn another_draft_may_be_interrupted() {
    at_every_call(|office| {
        let save = |ash: usize| {
            let rows = (0..9).map(|at| format!("{at},1,{}\n", if at < ash { "Ash" } else { "Elm" }));
            office.save("first.csv", &format!("ballot,constituency,choice\n{}", rows.collect::<Vec<_>>().concat()));
        };
        save(6);
        office.does(FIRST);
        save(3);
        FIRST.to_owned()
    });
}

#[test]
fn a_recount_from_the_files_names_the_signed_result_beside_them() {
    let office = Office::new();
    office.does("sign o --key aigul");
    office.correction(1, 0, "Ash", (40, 60));
    office.does(&FIRST.replace("--out o", "--corrections recount.csv --out p"));
    office.does("verify p --former o --inputs p-election");
}

pub(crate) struct Dice(pub u64);

impl Dice {
    pub(crate) fn below(&mut self, sides: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(self.0 >> 33).unwrap() % sides
    }
}

/// What is true of a constituency.
#[derive(Clone, Copy, Default)]
struct Seat {
    /// The votes that recounts gave its leader.
    gained: u64,
    /// Who was drawn, while the second and the third are tied.
    drawn: Option<&'static str>,
    has_runoff: bool,
}

impl Seat {
    fn rival(self, place: usize) -> &'static str {
        self.drawn.unwrap_or(NAMES[place][1])
    }

    /// Lets something happen, and gives the command that records it.
    fn go_on(&mut self, place: usize, step: usize, office: &Office, dice: &mut Dice) -> String {
        let [leader, _, third] = NAMES[place];
        match if self.has_runoff { 0 } else { dice.below(4) } {
            0 => {
                self.gained += 1;
                office.correction(step, place, leader, (39 + self.gained, 40 + self.gained))
            }
            1 => {
                self.has_runoff = true;
                office.runoff(place, self.rival(place))
            }
            _ if self.drawn.take().is_some() => office.correction(step, place, third, (30, 20)),
            _ => {
                self.drawn = Some(NAMES[place][1 + dice.below(2)]);
                office.correction(step, place, third, (20, 30)) + " --lot " + self.rival(place)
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
fn every_result_stays_provable_whatever_follows_it() {
    let seeds = if std::env::var("SAYLAU_FAULTS").is_ok_and(|which| which == "all") { 20 } else { 3 };
    for seed in 0..seeds {
        let (office, mut dice, mut seats) = (Office::new(), Dice(seed), [Seat::default(); 3]);
        let (mut results, mut signed) = (vec!["o".to_owned()], None);
        for step in 0..7 {
            let (last, out, place) = (&results[step], format!("o{step}"), dice.below(3));
            let digest = saylau_record::digest::sha256(&office.record(last));
            if dice.below(2) == 0 {
                office.does(&format!("sign {last} --key aigul"));
                signed = Some(digest);
            }
            let line = format!("{} --out {out}", seats[place].go_on(place, step, &office, &mut dice));
            println!("seed {seed}: {line}");
            let (call, fault, number) = (["rename", "fsync"][dice.below(2)], FAULTS[dice.below(2)], 1 + dice.below(8));
            if dice.below(2) == 0 && there_is_strace() && office.is_interrupted(&line, call, fault, number) {
                for result in &results {
                    office.proves(result);
                }
            }
            office.does(&line);
            let record: Value = serde_json::from_slice(&office.record(&out)).unwrap();
            for (place, seat) in seats.iter().enumerate() {
                assert_eq!(outcomes(&record, place), seat.outcomes(place));
            }
            if line.contains("--corrections") {
                assert_eq!(record["replaces"].as_str(), signed.as_deref());
            }
            results.push(out);
            for result in &results {
                office.proves(result);
            }
        }
    }
}
