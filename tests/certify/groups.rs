//! Tests `tally --by`: the sums by a place or column.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;

use saylau_testing::stride;

use super::totals::Rng;
use super::{Workdir, assert_says, english_text, numbered};

const STATIONS: &str = "region,district,station,registered,Ash,Elm,invalid\n\
                        North,Burabay,1,1000,310,281,9\nNorth,Zerendi,2,500,190,99,11\nSouth,Sairam,3,800,121,275,4\n";
const PRESIDENT: &str = "--kind president --date 1999-01-10";
const NAMES: [&str; 3] = ["Ash", "Elm", "Oak"];

/// The columns to add up by, apart from `file`. A channel divides the stations.
const COLUMNS: [&str; 3] = ["region", "station", "channel"];

struct Ballot {
    voter: usize,
    /// The cells of `COLUMNS`, and the file.
    groups: [String; 4],
    is_cancelled: bool,
    weight: u64,
    /// The first choice, unless the ballot is spoilt.
    choice: Option<usize>,
}

/// The options of an election, which the bits of a seed select.
#[derive(Clone, Copy, Debug)]
struct Features(usize);

impl Features {
    const WEIGHTS: usize = 1;
    const RANKS: usize = 2;
    const FILTER: usize = 4;
    const REPEATS: usize = 8;
    const FILES: usize = 16;
    const RULE: usize = 32;

    fn has(self, feature: usize) -> bool {
        self.0 & feature != 0
    }

    fn ballots(self) -> Vec<Ballot> {
        let mut rng = Rng(self.0);
        let ballot = |number: usize| {
            let station = rng.below(6);
            let channel = ["post", "hall", "mobile box", ""][rng.below(4)];
            let file = if self.has(Self::FILES) && number >= 200 { "late" } else { "early" };
            Ballot {
                voter: if self.has(Self::REPEATS) && number % 7 == 6 { rng.below(number) } else { number },
                groups: [["North", "South"][station / 3], &format!("10{station}"), channel, file].map(str::to_owned),
                is_cancelled: self.has(Self::FILTER) && rng.below(9) == 0,
                weight: if self.has(Self::WEIGHTS) { 1 + rng.below(5) as u64 } else { 1 },
                choice: [0, 0, 0, 0, 0, 0, 0, 1, 1, 2].get(rng.below(11)).copied(),
            }
        };
        (0..300).map(ballot).collect()
    }

    /// Saves the ballots, and returns the files and options that count them.
    fn save(self, dir: &Workdir, ballots: &[Ballot]) -> String {
        let mut files = BTreeMap::new();
        for Ballot { voter, groups: [region, station, channel, file], is_cancelled, weight, choice } in ballots {
            let status = if *is_cancelled { "cancelled" } else { "cast" };
            let (mut header, mut row) = (
                "email,region,station,channel,status".to_owned(),
                format!("v{voter}@example.org,{region},{station},{channel},{status}"),
            );
            if self.has(Self::WEIGHTS) {
                (header, row) = (header + ",weight", format!("{row},{weight}"));
            }
            let name = |rank: usize| choice.map_or("", |choice| NAMES[(choice + rank) % 3]);
            let (header, row) = if self.has(Self::RANKS) {
                (header + ",rank1,rank2", format!("{row},{},{}", name(0), name(1)))
            } else {
                (header + ",choice", format!("{row},{}", choice.map_or("invalid", |choice| NAMES[choice])))
            };
            writeln!(files.entry(format!("{file}.csv")).or_insert(header + "\n"), "{row}").unwrap();
        }
        let mut line = "--no-merge-small --column none=channel".to_owned();
        for (name, text) in &files {
            dir.save(name, text);
            write!(line, " {name}").unwrap();
        }
        let rule = if self.has(Self::RANKS) { "instant-runoff" } else { "plurality --seats 1" };
        let options = [
            (Self::FILTER, "--skip status=cancelled"),
            (Self::REPEATS, "--keep last"),
            (Self::RULE | Self::RANKS, &format!("--rule {rule}")),
        ];
        options.iter().filter(|(feature, _)| self.has(*feature)).fold(line, |line, (_, option)| line + " " + option)
    }
}

/// Returns `group,name,votes,ballots` for the last ballot of each voter that is not cancelled.
fn count_by(ballots: &[Ballot], column: usize) -> BTreeSet<String> {
    let counted: BTreeMap<_, _> = ballots.iter().filter(|one| !one.is_cancelled).map(|one| (one.voter, one)).collect();
    let mut sums: BTreeMap<&str, [u64; 4]> = BTreeMap::new();
    for ballot in counted.values() {
        sums.entry(&ballot.groups[column]).or_default()[ballot.choice.unwrap_or(3)] += ballot.weight;
    }
    let rows = |(group, sums): (&str, [u64; 4])| {
        [0, 1, 2].map(|option| format!("{group},{},{},{}", NAMES[option], sums[option], sums.iter().sum::<u64>()))
    };
    sums.into_iter().flat_map(rows).collect()
}

#[test]
fn sums_by_any_column_equal_independent_count() {
    for features in (0..64).step_by(stride(7)).map(Features) {
        let (dir, ballots) = (Workdir::new(), features.ballots());
        let line = features.save(&dir, &ballots);
        for (index, by) in COLUMNS.into_iter().chain(["file"]).enumerate() {
            let rows = dir.csv_rows(&format!("tally {line} --by {by}"), &[by, "name", "votes", "ballots"]);
            assert_eq!(BTreeSet::from_iter(rows), count_by(&ballots, index), "{line} --by {by}");
        }
    }
}

#[test]
fn shares_use_base_of_rule() {
    let dir = Workdir::new();
    dir.save("t.csv", STATIONS);
    let columns = ["region", "name", "votes", "percent", "voters", "ballots", "turnout"];
    let north = |options: &str| dir.csv_rows(&format!("tally t.csv --by region {options}"), &columns).remove(1);
    assert_eq!(north(""), "North,Ash,500,56.82,1500,900,60.00");
    assert_eq!(north(PRESIDENT), "North,Ash,500,55.56,1500,900,60.00");
}

#[test]
fn column_divides_rows_of_totals() {
    let dir = Workdir::new();
    let rows = "1,post,Ash,5\n1,post,Elm,7\n1,hall,Ash,50\n1,hall,Elm,17\n2,post,Ash,6\n2,post,Elm,8\n2,hall,Ash,15\n2,hall,Elm,27\n";
    dir.save("t.csv", format!("station,method,candidate,votes\n{rows}"));
    let rows = dir.csv_rows("tally t.csv --by method", &["method", "name", "votes"]);
    assert_eq!(rows, ["hall,Ash,65", "hall,Elm,44", "post,Ash,11", "post,Elm,15"]);
}

#[test]
fn folder_has_late_files_and_corrections() {
    let dir = Workdir::new();
    dir.save("t.csv", STATIONS).stdout(&format!("certify t.csv {PRESIDENT} --out o"));
    dir.save("late.csv", "region,district,station,registered,Ash,Elm,invalid\nSouth,Sairam,4,200,50,40,10\n");
    dir.stdout("certify o-election late.csv --out o");
    let act = "1999-01-12,Commission,recount,2";
    dir.save("c.csv", format!("date,author,reason,station,figure,old,new\n{act},Ash,190,180\n{act},Elm,99,109\n"));
    dir.stdout("certify o-election --corrections c.csv --out o");
    let rows = |by: &str| dir.csv_rows(&format!("tally o-election --by {by}"), &[by, "name", "votes", "turnout"]);
    assert_eq!(
        rows("region"),
        ["North,Elm,390,60.00", "North,Ash,490,60.00", "South,Elm,315,50.00", "South,Ash,171,50.00"]
    );
    assert_eq!(
        rows("district")[2..],
        ["Sairam,Elm,315,50.00", "Sairam,Ash,171,50.00", "Zerendi,Elm,109,60.00", "Zerendi,Ash,180,60.00"]
    );
}

#[test]
fn corrected_station_is_not_divided() {
    let dir = Workdir::new();
    let rows = [("1,post,Ash", 20), ("1,hall,Ash", 15), ("1,post,Elm", 12), ("1,hall,Elm", 11)];
    dir.save("b.csv", numbered("ballot,station,channel,choice", &rows));
    let act = "1999-01-12,Commission,recount,1";
    dir.save("c.csv", format!("date,author,reason,station,figure,old,new\n{act},Ash,35,34\n{act},Elm,23,24\n"));
    dir.stdout(&format!("certify b.csv {PRESIDENT} --column none=channel --corrections c.csv --out o"));
    assert_says(dir.failure("tally o-election --by channel", 2), "@group-station-changed(station=1)");
}

#[test]
fn column_that_identifies_people_is_refused() {
    let dir = Workdir::new();
    let row = |(at, letter): (usize, char)| {
        let (code, name) = (7919 * (at + 3) % 997, NAMES[at % 2]);
        format!("{at},2024-06-09 10:{at:02}:00,u{at}@example.org,Member {letter},K{code},{name}\n")
    };
    let rows: String = (1..20).zip('A'..).map(row).collect();
    dir.save("b.csv", format!("ballot,Timestamp,Email,Full name,code,choice\n{rows}"));
    for by in ["ballot", "Timestamp", "Email", "4", "code"] {
        let printed = dir.failure(&format!("tally b.csv --by {by} --column none=code"), 2);
        assert_says(&printed, "@group-identifies-people()");
        assert!(!printed.contains("example.org"), "{printed}");
    }
    assert_says(dir.failure("tally b.csv --by choice --column none=code", 2), "@group-has-votes()");
}

#[test]
fn missing_place_is_an_error() {
    let dir = Workdir::new();
    dir.save("t.csv", "station,Ash,Elm\n1,30,20\n2,25,26\n");
    assert_says(dir.failure("tally t.csv --by region", 2), "@group-not-found(by=region)");
}

#[test]
fn result_merges_small_groups() {
    let dir = Workdir::new();
    let rows = [("1,post,Ash", 1), ("1,hall,Ash", 9), ("1,hall,Elm", 5), ("1,van,Ash", 13), ("1,van,Elm", 16)];
    dir.save("b.csv", numbered("ballot,station,channel,choice", &rows));
    let groups = |options: &str| {
        BTreeSet::from_iter(dir.csv_rows(&format!("tally b.csv --by channel {options}"), &["channel", "ballots"]))
    };
    let merged = BTreeSet::from(["hall,14", "post+van,30"].map(str::to_owned));
    // The law publishes stations, but no part of one.
    for options in ["--rule plurality --seats 1", PRESIDENT, "--merge-small", ""] {
        assert_eq!(groups(options), merged, "{options}");
    }
    assert!(groups("--no-merge-small").contains("post,1"));
    assert!(groups("--rule plurality --seats 1 --no-merge-small").contains("post,1"));
}

#[test]
fn groups_do_not_undo_merged_stations() {
    let dir = Workdir::new();
    dir.save("t.csv", "district,station,Ash,Elm\nEast,1,40,31\nEast,2,1,0\nWest,3,9,5\nWest,4,35,46\nHills,5,50,52\n");
    dir.stdout("certify t.csv --rule plurality --seats 1 --date 2024-06-09 --out o");
    assert!(dir.station_rows("o").contains(&"2+3".to_owned()));
    // East less station 1 would be the one vote of station 2.
    let groups = BTreeSet::from_iter(dir.csv_rows("tally o-election --by district", &["district"]));
    assert_eq!(Vec::from_iter(groups), ["East+West", "Hills"]);
}

#[test]
fn regional_table_has_turnout() {
    let dir = Workdir::new();
    dir.save("t.csv", STATIONS).stdout(&format!("certify t.csv {PRESIDENT} --out o"));
    let text = english_text(&dir.read("o/report.html"));
    assert_says(&text, "North[..]60.00%[..]South[..]50.00%");
}
