//! Takes random files through every way into a count, and compares the figures and the questions.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::ops::RangeInclusive;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use saylau::{Area, Date, Election, Error, Files, Input, Kind, Language, ReadAt, Rule};
use saylau_ingest::{ContestKind, CsvFile, CustomRule, Import};

const DAY: Date = Date::constant(2024, 6, 9);
const LATER: Date = Date::constant(2024, 6, 20);
const NAMES: [&str; 2] = ["Ash", "Elm"];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    Ballots,
    Weighted,
    Ranked,
    Long,
    Wide,
}

/// A fault at station 4.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    TestRow,
    LateRow,
    Mistyped,
    EmptyCell,
}

/// How the files of one election are written.
#[derive(Debug)]
struct Style {
    seed: u64,
    shape: Shape,
    /// The reading options that the files need.
    options: Vec<(&'static str, &'static str)>,
}

type Votes = BTreeMap<String, u64>;

fn random(seed: u64, below: u64) -> u64 {
    let mixed = seed.wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    ((mixed ^ mixed >> 31).wrapping_mul(0xbf58_476d_1ce4_e5b9) >> 33) % below
}

impl Style {
    fn new(seed: u64, shape: Shape) -> Self {
        let mut options =
            vec![("skip", "status=cancelled"), ("same", "Эш=Ash"), ("invalid", "XX"), ("column", "station=hall")];
        let chosen = random(seed, 16);
        options = (0..4).filter(|bit| chosen >> bit & 1 == 1).map(|bit| options[bit]).collect();
        options.retain(|(name, _)| *name != "invalid" || matches!(shape, Shape::Ballots | Shape::Weighted));
        Self { seed, shape, options }
    }

    fn has(&self, option: &str) -> bool {
        self.options.iter().any(|(name, _)| *name == option)
    }

    /// Returns a file for `stations`, and its votes. Another `draw` has other figures.
    fn file(&self, stations: RangeInclusive<u64>, draw: u64, fault: Option<Fault>) -> (String, Votes) {
        let (station, ash) =
            (if self.has("column") { "hall" } else { "station" }, if self.has("same") { "Эш" } else { "Ash" });
        let columns = match self.shape {
            Shape::Ballots => "ballot,choice".to_owned(),
            Shape::Weighted => "ballot,choice,weight".to_owned(),
            Shape::Ranked => "ballot,rank 1,rank 2".to_owned(),
            Shape::Long => "candidate,votes,percent".to_owned(),
            Shape::Wide => format!("{ash},Ash %,Elm"),
        };
        let (mut text, mut votes) = (format!("{station},status,date,{columns}\n"), Votes::new());
        for station in stations {
            let fault = fault.filter(|_| station == 4);
            let figures = [0, 1]
                .map(|name| 21 + 14 * (1 - name) + random(self.seed * 1000 + draw * 100 + station * 10 + name, 9));
            let mut rows = Vec::new();
            let percent = |figure: u64| format!("{}.9", 100 * figure / (figures[0] + figures[1]));
            let elm = match fault {
                Some(Fault::Mistyped) => (figures[1] / 10).to_string(),
                Some(Fault::EmptyCell) => String::new(),
                _ => figures[1].to_string(),
            };
            for (index, (name, figure)) in [ash, "Elm"].into_iter().zip(figures).enumerate() {
                let weight = if self.shape == Shape::Weighted { 1 + random(self.seed + station + draw, 5) } else { 1 };
                *votes.entry(NAMES[index].to_owned()).or_default() += weight * figure;
                for _ in 0..figure {
                    let number = 1000 * station + rows.len() as u64;
                    match self.shape {
                        Shape::Ballots => rows.push(format!("{number},{name}")),
                        Shape::Weighted => rows.push(format!("{number},{name},{weight}")),
                        Shape::Ranked => rows.push(format!("{number},{name},{}", NAMES[1 - index])),
                        Shape::Long | Shape::Wide => {}
                    }
                }
            }
            match self.shape {
                Shape::Long => rows.extend([
                    format!("{ash},{},{}", figures[0], percent(figures[0])),
                    format!("Elm,{elm},{}", percent(figures[1])),
                ]),
                Shape::Wide => rows.push(format!("{},{},{elm}", figures[0], percent(figures[0]))),
                _ if self.has("invalid") => rows.push(rows[0].replacen("000,", "999,", 1).replace(ash, "XX")),
                _ => {}
            }
            for (index, row) in rows.iter().enumerate() {
                let status = if index == 0 && fault == Some(Fault::TestRow) { "test" } else { "counted" };
                let date = if index == 0 && fault == Some(Fault::LateRow) { "2025-01-01" } else { "2024-06-09" };
                writeln!(text, "{station},{status},{date},{row}").unwrap();
            }
            if self.has("skip") {
                writeln!(text, "{station},cancelled,2024-06-09,{}", rows[0]).unwrap();
            }
        }
        (text, votes)
    }

    fn election(&self, rule: Rule, text: &str) -> Election {
        let election = Election::new(Kind::Custom, DAY).rule(rule).seats(1).ballots(Input::bytes("votes.csv", text));
        self.options.iter().fold(election, |election, (name, value)| election.option(name, value))
    }

    fn rule(&self) -> Rule {
        if self.shape == Shape::Ranked { Rule::InstantRunoff } else { Rule::Plurality }
    }

    fn folder(&self, text: &str) -> Files {
        self.election(self.rule(), text).certify().unwrap().election_files().unwrap()
    }

    /// Returns what each way in makes of stations 1 to 4.
    fn ways(&self, fault: Option<Fault>) -> BTreeMap<&'static str, Result<Votes, BTreeSet<String>>> {
        let (whole, last) = (self.file(1..=4, 0, fault).0, Input::bytes("last.csv", self.file(4..=4, 0, fault).0));
        let first = self.file(1..=3, 0, None).0;
        let other = self.file(4..=4, 1, None).0;
        let stored = |files: Files| Election::stored(Input::folder("election", files));
        let with_other = stored(self.folder(&first))
            .ballots(Input::bytes("other.csv", other))
            .certify()
            .unwrap()
            .election_files()
            .unwrap();
        let swapped = self.folder(&self.file(1..=4, 1, None).0);
        let swapped =
            swapped.iter().map(|(name, bytes)| (name, if name == "votes.csv" { whole.as_bytes() } else { bytes }));
        let annulled = stored(with_other.clone()).annul(Area::Station, "4").decision("Commission", DAY, "Stuffing");
        let mut ways = vec![
            ("file", self.election(self.rule(), &whole)),
            ("folder", stored(swapped.collect())),
            ("late file", stored(self.folder(&first)).ballots(last.clone())),
            (
                "replacement",
                stored(with_other.clone()).ballots(last.clone()).replace_protocols("Recount", "Commission", LATER),
            ),
            ("removal", stored(with_other).remove_file("other.csv", "Wrong batch").ballots(last.clone())),
            ("repeat voting", annulled.repeat_voting(last).repeat_date(LATER)),
        ];
        if self.shape != Shape::Ranked {
            let first = Input::bytes("first.csv", "station,Ash,Elm,Oak\n1,41,36,23\n");
            let first = Election::new(Kind::Custom, DAY).rule(Rule::Majority).ballots(first).certify().unwrap();
            let runoff =
                stored(first.election_files().unwrap()).second_round(Input::bytes("second.csv", whole.clone()));
            ways.push((
                "runoff",
                self.options.iter().fold(runoff.second_date(LATER), |runoff, (name, value)| runoff.option(name, value)),
            ));
        }
        let mut found: BTreeMap<_, _> = ways.into_iter().map(|(way, election)| (way, certify(&election))).collect();
        if self.shape != Shape::Ranked {
            found.insert("import", self.import(&whole));
        }
        found
    }

    fn import(&self, text: &str) -> Result<Votes, BTreeSet<String>> {
        let import = Import::new(ContestKind::Custom(CustomRule::Plurality { seats: 1 }), DAY)
            .file(CsvFile::bytes("votes.csv", text));
        match self.options.iter().fold(import, |import, (name, value)| import.option(name, value)).read_or_ask() {
            Ok(count) => Ok(count.outcomes().unwrap()[0].votes.iter().cloned().collect()),
            Err(error) => Err(error.questions().iter().map(|question| question.check.code().to_owned()).collect()),
        }
    }
}

/// Returns the votes of the last round, or else the codes of the questions.
fn certify(election: &Election) -> Result<Votes, BTreeSet<String>> {
    let codes = |error: Error| {
        assert!(!error.questions().is_empty(), "{}", error.text(Language::English));
        error.questions().iter().filter_map(|question| Some(question.check()?.to_owned())).collect::<BTreeSet<_>>()
    };
    let outcomes = election.certify().map_err(codes)?.outcome();
    let votes = outcomes.last().unwrap().ballot_paper().votes(Language::English);
    Ok(votes.into_iter().map(|(name, votes)| (name.to_owned(), votes)).collect())
}

fn check(shape: Shape, faults: &[(Fault, &str)]) {
    for seed in 0..6 {
        let style = Style::new(seed + 10 * shape as u64, shape);
        for (way, found) in style.ways(None) {
            assert_eq!(found, Ok(style.file(1..=4, 0, None).1), "{way}: {style:?}");
        }
        let (fault, code) = faults[usize::try_from(seed).unwrap() % faults.len()];
        for (way, found) in style.ways(Some(fault)) {
            assert_eq!(found, Err([code.to_owned()].into()), "{way}, {fault:?}: {style:?}");
        }
    }
}

const FAULTS: [(Fault, &str); 4] = [
    (Fault::TestRow, "row-status"),
    (Fault::LateRow, "other-day"),
    (Fault::Mistyped, "total-differs"),
    (Fault::EmptyCell, "figure-missing"),
];

#[test]
fn ballots_are_read_alike() {
    check(Shape::Ballots, &FAULTS[..2]);
}

#[test]
fn weighted_ballots_are_read_alike() {
    check(Shape::Weighted, &FAULTS[..2]);
}

#[test]
fn ranked_ballots_are_read_alike() {
    check(Shape::Ranked, &FAULTS[..2]);
}

#[test]
fn long_tables_are_read_alike() {
    check(Shape::Long, &FAULTS);
}

#[test]
fn wide_tables_are_read_alike() {
    check(Shape::Wide, &FAULTS);
}

/// A file that counts the bytes read from it.
#[derive(Clone)]
struct Metered(Arc<Vec<u8>>, Arc<AtomicU64>);

impl ReadAt for Metered {
    fn length(&self) -> u64 {
        self.0.length()
    }

    fn read_at(&self, offset: u64, buffer: &mut [u8]) -> std::io::Result<usize> {
        self.0.read_at(offset, buffer).inspect(|read| _ = self.1.fetch_add(*read as u64, Ordering::Relaxed))
    }
}

#[test]
fn folder_reads_a_file_no_more_often_than_the_file_alone() {
    let shapes = [
        ("ballot,station,choice", "#,@,Ash\n#1,@,Elm\n#2,@,Ash", None),
        (
            "ballot,station,choice,status",
            "#,@,Ash,counted\n#1,@,Elm,counted\n#2,@,Ash,counted",
            Some("#9,1,Elm,cancelled"),
        ),
        ("ballot,station,choice,weight", "#,@,Ash,2\n#1,@,Elm,1\n#2,@,Ash,3", None),
        ("station,candidate,votes", "#,Ash,31\n#,Elm,22", None),
    ];
    for (header, rows, skipped) in shapes {
        let text = |numbers: RangeInclusive<u64>| {
            let first = numbers.start().to_string();
            let rows = numbers
                .map(|number| rows.replace('#', &format!("{number}5")).replace('@', &(number / 1000).to_string()));
            [header.to_owned()]
                .into_iter()
                .chain(rows)
                .chain(skipped.map(|row| row.replace('#', &first)))
                .map(|line| line + "\n")
                .collect::<String>()
        };
        let file = Metered(Arc::new(text(10_000..=39_999).into()), Arc::default());
        let passes = |election: Election| {
            file.1.store(0, Ordering::Relaxed);
            let counted = election.count().unwrap();
            // Headers and last lines are read on their own.
            (file.1.load(Ordering::Relaxed) / file.length(), counted)
        };
        let alone = Election::new(Kind::Custom, DAY)
            .rule(Rule::Plurality)
            .seats(1)
            .ballots(Input::ranges("votes.csv", file.clone()));
        let (limit, counted) =
            passes(skipped.iter().fold(alone, |election, _| election.option("skip", "status=cancelled")));
        let toml = Metered(Arc::new(counted.drafted().unwrap().toml.clone().into()), Arc::default());
        let folder = || {
            Election::stored(Input::folder_of_ranges(
                "election",
                [("election.toml".to_owned(), toml.clone()), ("votes.csv".to_owned(), file.clone())],
            ))
        };
        let amended = || folder().voters(90_000_000).option("expect", "invalid=0").option("confirm", "name=Ash");
        let late = amended().ballots(Input::bytes("late.csv", text(40_000..=40_009)));
        for (way, election) in [("folder", folder()), ("amended", amended()), ("late file", late)] {
            let read = passes(election).0;
            assert!(read <= limit, "{header}, {way}: {read} passes against {limit}");
        }
    }
}
