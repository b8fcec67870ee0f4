//! Tests the report's section on unusual stations.

use std::collections::BTreeSet;
use std::fmt::Write;

use saylau_testing::stride;

use super::{Workdir, assert_says, english_text};

const PRESIDENT: &str = "--kind president --date 1999-01-10";
const CLUB: &str = "--rule plurality --seats 1 --date 2024-06-09";

impl Workdir {
    /// Returns the English section on unusual stations.
    fn unusual(&self, result: &str) -> String {
        let page = self.read(&format!("{result}/report.html"));
        let section = page.split_once("<section aria-labelledby=\"en-unusual\">").map_or("", |(_, rest)| rest);
        section.split("</section>").next().unwrap().to_owned()
    }

    fn listed_stations(&self, result: &str) -> BTreeSet<String> {
        let section = self.unusual(result);
        section.split("<th scope=\"row\">").skip(1).map(|row| row.split(" <").next().unwrap().to_owned()).collect()
    }
}

/// Generates an honest election of 1,000 stations in the folder `honest`.
fn generated(seed: usize) -> Workdir {
    let dir = Workdir::new();
    dir.stdout("example");
    dir.stdout(&format!("generate majilis-2004 --out honest --stations 1000 --ballots none --seed {seed}"));
    dir
}

/// Returns a table of 12 ordinary stations, followed by `more`.
fn ordinary_stations(more: &str) -> String {
    let row = |at: usize| format!("{at},500,{},{},2\n", 150 + at * 7 % 13, 140 + at * 5 % 11);
    format!("station,registered,Ash,Elm,invalid\n{}{more}", (1..=12).map(row).collect::<String>())
}

#[test]
fn honest_election_lists_at_most_one_per_cent() {
    for seed in (1..=3).step_by(stride(3)) {
        let dir = generated(seed);
        dir.stdout("certify honest --out o");
        assert!(dir.unusual("o").contains("class=\"scatter\""));
        assert!(dir.listed_stations("o").len() <= 10, "seed {seed}");
    }
}

#[test]
fn planted_stations_are_listed() {
    for seed in (1..=3).step_by(stride(3)) {
        let dir = generated(seed);
        let protocols = dir.read("honest/protocols.csv");
        let mut rows = protocols.lines().map(|line| line.split(',').collect::<Vec<_>>());
        let header = rows.next().unwrap();
        let column = |name: &str| header.iter().position(|own| *own == name).unwrap();
        let (leader, mut planted) = (column("otan"), BTreeSet::new());
        let mut table = format!("station,region,registered,invalid,{}\n", header[leader..].join(","));
        for (index, cells) in rows.enumerate() {
            let figure = |column: usize| cells[column].parse::<u64>().unwrap();
            let (on_list, invalid) = (figure(column("on_list")), figure(column("invalid")));
            let mut votes: Vec<u64> = (leader..cells.len()).map(figure).collect();
            // Ballots for the leader raise the turnout to 99 %.
            if index % 67 == 10 {
                votes[0] += on_list * 99 / 100 - invalid - votes.iter().sum::<u64>();
                planted.insert(cells[0].to_owned());
            }
            let votes = votes.iter().map(u64::to_string).collect::<Vec<_>>().join(",");
            writeln!(table, "{},{},{on_list},{invalid},{votes}", cells[0], cells[1]).unwrap();
        }
        dir.save("t.csv", table).stdout("certify t.csv --kind majilis-list --date 2004-09-19 --out o");
        let listed = dir.listed_stations("o");
        assert_eq!(planted.len(), 15);
        assert!(listed.intersection(&planted).count() >= 13 && listed.len() <= 25, "seed {seed}: {listed:?}");
    }
}

#[test]
fn station_is_compared_with_its_own_region() {
    let row = |at: usize| {
        let (region, ash, elm) = if at <= 12 { ("North", 400, 50) } else { ("South", 150, 140) };
        format!("{region},{at},500,{},{},2\n", ash + at * 7 % 13, elm + at * 5 % 11)
    };
    let rows: String = (1..=24).map(row).collect();
    let dir = Workdir::new();
    dir.save("t.csv", format!("region,station,registered,Ash,Elm,invalid\n{rows}South,25,500,405,55,2\n"));
    dir.stdout(&format!("certify t.csv {PRESIDENT} --out o"));
    assert_eq!(Vec::from_iter(dir.listed_stations("o")), ["25"]);
}

#[test]
fn merged_station_is_never_shown() {
    let dir = Workdir::new();
    dir.save("t.csv", ordinary_stations("Tiny,4,4,0,0\nBarracks,100,98,1,0\n"));
    dir.stdout(&format!("certify t.csv {CLUB} --no-merge-small --out open"));
    assert!(dir.listed_stations("open").contains("Barracks"));
    dir.stdout(&format!("certify t.csv {CLUB} --out o"));
    assert!(dir.station_rows("o").contains(&"Barracks+Tiny".to_owned()));
    let section = dir.unusual("o");
    assert_says(english_text(&section), "@unusual-none(stations=12)");
    assert!(section.contains("class=\"dots far\" d=\"\""), "{section}");
}

#[test]
fn equal_figures_are_named() {
    let dir = Workdir::new();
    let rows = "1,300,41,41,9,2\n2,280,17,17,9,0\n3,310,25,25,9,1\n";
    dir.save("t.csv", format!("station,Ash,Elm,Oak,Yew,invalid\n{rows}"));
    dir.stdout(&format!("certify t.csv {PRESIDENT} --out o"));
    let text = english_text(&dir.unusual("o"));
    assert_says(&text, "@unusual-equal(option=Elm and Oak, stations=3)");
    assert_says(&text, "@unusual-constant(option=Yew, stations=3, votes=9)");
}
