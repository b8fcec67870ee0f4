//! Tests one electorate in every layout, with each fault at the start and at the end, under each option. Every layout
//! must give the same figures or stop for the same reason. The expected values are summed here, ballot by ballot.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use jiff::civil::date;
use saylau::{Election, Input, Kind};
use saylau_ingest::Digests;
use saylau_job::Purpose;
use saylau_tally::finding::Severity;
use saylau_tally::text::Language;
use saylau_testing::stride;

const NAMES: [&str; 3] = ["Ann Ashworth", "Ben Beechcroft", "Cem Colebrook"];

/// Exceeds the sample of rows from which column roles are inferred.
const VOTERS: usize = 360;

#[derive(Clone)]
struct Ballot {
    number: usize,
    voter: usize,
    station: String,
    status: &'static str,
    choice: String,
}

/// The winner has a majority by one vote, so that every fault decides the election.
fn electorate() -> Vec<Ballot> {
    let mut choices = [[NAMES[0]; 181].as_slice(), &[NAMES[1]; 159], &[NAMES[2]; 20]].concat();
    let mut seed = 0x5a71_a0c3_usize;
    for at in (1..VOTERS).rev() {
        seed = (seed * 1_103_515_245 + 12_345) % (1 << 31);
        choices.swap(at, (seed >> 8) % (at + 1));
    }
    let ballot = |(at, choice): (usize, &str)| Ballot {
        number: at + 1,
        voter: at + 1,
        station: (11 + at / 90).to_string(),
        status: "cast",
        choice: choice.to_owned(),
    };
    choices.into_iter().enumerate().map(ballot).collect()
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Fault {
    None,
    Cancelled,
    Misspelt,
    Capitals,
    Torn,
    NumberTwice,
    VoterTwice,
}

impl Fault {
    const ALL: [Self; 7] =
        [Self::None, Self::Cancelled, Self::Misspelt, Self::Capitals, Self::Torn, Self::NumberTwice, Self::VoterTwice];

    /// Injects the fault into the first or last station.
    fn apply(self, ballots: &mut Vec<Ballot>, at_end: bool) {
        let near = if at_end { VOTERS - 90 } else { 0 };
        let those = |name: &str| (near..near + 90).filter(|at| ballots[*at].choice == name).collect::<Vec<_>>();
        let five = |all: Vec<usize>| if at_end { all[all.len() - 5..].to_vec() } else { all[..5].to_vec() };
        let (winners, losers) = (those(NAMES[0]), five(those(NAMES[1])));
        // A clerk spells a name consistently within a station.
        for at in winners.into_iter().filter(|_| matches!(self, Self::Misspelt | Self::Capitals)) {
            if self == Self::Misspelt { "Ann Ashwerth" } else { "ANN ASHWORTH" }.clone_into(&mut ballots[at].choice);
        }
        for (more, loser) in (VOTERS + 1..).zip(losers.into_iter().rev()) {
            let again = ballots[loser].clone();
            match self {
                Self::None | Self::Misspelt | Self::Capitals => {}
                Self::Cancelled => {
                    ballots.insert(loser + 1, Ballot { number: more, voter: more, status: "cancelled", ..again });
                }
                Self::Torn => {
                    ballots.insert(loser + 1, Ballot { number: more, voter: more, choice: "torn".to_owned(), ..again });
                }
                Self::NumberTwice => ballots.insert(loser + 1, Ballot { voter: more, ..again }),
                Self::VoterTwice => ballots.insert(loser + 1, Ballot { number: more, ..again }),
            }
        }
    }

    /// Returns the text that the error must contain, or `None` if the count continues.
    fn cause(self) -> Option<&'static str> {
        match self {
            Self::None | Self::Capitals => None,
            Self::Cancelled => Some("cancelled"),
            Self::Misspelt => Some("Ashwerth"),
            Self::Torn => Some("torn"),
            Self::NumberTwice | Self::VoterTwice => Some("ballot-repeated"),
        }
    }

    /// Returns the option that resolves the fault, if any.
    fn answer(self) -> Option<(&'static str, &'static str)> {
        match self {
            Self::Cancelled => Some(("skip", "status=cancelled")),
            Self::Misspelt => Some(("same", "Ann Ashwerth=Ann Ashworth")),
            Self::Torn => Some(("invalid", "torn")),
            Self::VoterTwice => Some(("keep", "first")),
            Self::None | Self::Capitals | Self::NumberTwice => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Shape {
    Plain,
    Voters,
    Weighted,
    Form,
    Marks,
    Export,
    JsonLines,
    Files,
    Totals,
}

impl Shape {
    const ALL: [Self; 9] = [
        Self::Plain,
        Self::Voters,
        Self::Weighted,
        Self::Form,
        Self::Marks,
        Self::Export,
        Self::JsonLines,
        Self::Files,
        Self::Totals,
    ];

    /// Returns whether this layout has the column that the fault affects.
    fn shows(self, fault: Fault) -> bool {
        match fault {
            Fault::VoterTwice => matches!(self, Self::Voters | Self::Form | Self::Marks),
            Fault::NumberTwice => !matches!(self, Self::Form | Self::Totals),
            Fault::Misspelt | Fault::Capitals | Fault::Torn => self != Self::Marks,
            Fault::None | Fault::Cancelled => true,
        }
    }

    fn header(self) -> String {
        match self {
            Self::Plain | Self::Files => "ballot,station,status,choice\n".to_owned(),
            Self::Voters => "ballot,email,station,status,choice\n".to_owned(),
            Self::Weighted => "ballot,station,status,choice,weight\n".to_owned(),
            Self::Form => "Timestamp,Email Address,station,status,Who should be elected?\n".to_owned(),
            Self::Marks => format!("ballot,ЖСН,station,status,{}\n", NAMES.join(",")),
            Self::Export => "Cast Vote Record,Precinct,Ballot Style,status,President\n".to_owned(),
            Self::JsonLines => String::new(),
            Self::Totals => "station,status,candidate,votes\n".to_owned(),
        }
    }

    fn row(self, at: usize, Ballot { number, voter, station, status, choice }: &Ballot) -> String {
        let marks = NAMES.map(|name| if name == choice { "1" } else { "0" }).join(",");
        match self {
            Self::Plain | Self::Files | Self::Totals => format!("{number},{station},{status},{choice}\n"),
            Self::Voters => format!("{number},m{voter}@example.org,{station},{status},{choice}\n"),
            Self::Weighted => format!("{number},{station},{status},{choice},1\n"),
            Self::Form => format!(
                "1999-01-10 {:02}:{:02}:00,m{voter}@example.org,{station},{status},{choice}\n",
                8 + at / 60,
                at % 60
            ),
            Self::Marks => format!("{number},{},{station},{status},{marks}\n", 700_101_300_000 + 37 * voter),
            Self::Export => format!("{number},{station},A,{status},{choice}\n"),
            Self::JsonLines => format!(
                "{{\"ballot\": {number}, \"station\": {station}, \"status\": \"{status}\", \"choice\": \"{choice}\"}}\n"
            ),
        }
    }

    fn write(self, ballots: &[Ballot], folder: &Path) -> Vec<PathBuf> {
        let mut files: BTreeMap<String, String> = BTreeMap::new();
        let mut add = |name: String, row: &str| files.entry(name).or_insert_with(|| self.header()).push_str(row);
        let mut sums: BTreeMap<_, u64> = BTreeMap::new();
        for (at, ballot) in ballots.iter().enumerate() {
            match self {
                Self::Totals => *sums.entry((&ballot.station, ballot.status, &*ballot.choice)).or_default() += 1,
                Self::Files => add(format!("{}.csv", ballot.station), &self.row(at, ballot)),
                Self::JsonLines => add("votes.jsonl".to_owned(), &self.row(at, ballot)),
                _ => add("votes.csv".to_owned(), &self.row(at, ballot)),
            }
        }
        for ((station, status, choice), votes) in sums {
            add("votes.csv".to_owned(), &format!("{station},{status},{choice},{votes}\n"));
        }
        files
            .into_iter()
            .map(|(name, text)| fs::write(folder.join(&name), text).map(|()| folder.join(name)).unwrap())
            .collect()
    }
}

/// Returns variants whose options only state true facts, so all must give the same result.
fn elections(shape: Shape, files: &[PathBuf]) -> [(&'static str, Election); 4] {
    let of = |kind| files.iter().map(Input::path).fold(Election::new(kind, date(1999, 1, 10)), Election::ballots);
    let plurality = || of(Kind::Custom).option("rule", "plurality").seats(1);
    let station = if shape == Shape::Export { "Precinct" } else { "station" };
    [
        ("--rule", plurality()),
        ("--kind", of(Kind::President)),
        ("--candidates", plurality().ballot_paper(NAMES)),
        ("--column", plurality().option("column", format!("station={station}"))),
    ]
}

/// Returns the votes of each name, or the error.
fn count(election: &Election) -> Result<BTreeMap<String, u64>, String> {
    let plan = election.plan(Purpose::Result, Digests::Compute).map_err(|error| error.to_string())?;
    let loaded = plan.count.map_err(|error| error.to_string())?;
    if let Some(finding) = loaded.findings.iter().find(|finding| finding.severity == Severity::Blocking) {
        return Err(format!("{} {:?}", finding.code, finding.values));
    }
    let mut votes = BTreeMap::new();
    for (contest, count) in loaded.election.contests.iter().zip(&loaded.counts) {
        let sums = count.sums().unwrap().constituencies;
        for paper in &contest.constituencies {
            let names = paper.options.iter().map(|option| option.name.get(Language::English).to_lowercase());
            votes.extend(names.zip(sums[&paper.id].votes.iter().copied()));
        }
    }
    Ok(votes)
}

/// Returns the failures for one layout.
fn failures(shape: Shape) -> Vec<String> {
    let mut right: BTreeMap<String, u64> = BTreeMap::new();
    for ballot in electorate() {
        *right.entry(ballot.choice.to_lowercase()).or_default() += 1;
    }
    let mut exceptions = Vec::new();
    for fault in Fault::ALL.into_iter().cycle().skip(shape as usize).take(Fault::ALL.len()).step_by(stride(6)) {
        for at_end in
            [false, true].into_iter().filter(|at_end| shape.shows(fault) && !(*at_end && fault == Fault::None))
        {
            let (folder, mut ballots) = (tempfile::tempdir().unwrap(), electorate());
            fault.apply(&mut ballots, at_end);
            let files = shape.write(&ballots, folder.path());
            for (option, election) in elections(shape, &files) {
                let mut expect = |cause: Option<&str>, election: &Election| {
                    let found = count(election);
                    let is_right = match (&found, cause) {
                        (Ok(votes), None) => *votes == right,
                        (Err(why), Some(cause)) => why.contains(cause),
                        _ => false,
                    };
                    exceptions.extend((!is_right).then(|| {
                        format!("{shape:?}, {fault:?}, at the end: {at_end}, {option}, {cause:?}: {found:?}")
                    }));
                };
                expect(fault.cause(), &election);
                if let Some((name, value)) = fault.answer() {
                    expect(None, &election.option(name, value));
                }
            }
        }
    }
    exceptions
}

#[test]
fn all_layouts_give_same_votes_or_same_error() {
    let exceptions: Vec<String> = std::thread::scope(|scope| {
        let threads = Shape::ALL.map(|shape| scope.spawn(move || failures(shape)));
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    });
    assert!(exceptions.is_empty(), "{}", exceptions.join("\n"));
}
