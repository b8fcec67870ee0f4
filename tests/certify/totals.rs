//! Tests that totals give the same result as their ballots, for every kind of election and every option.

use std::collections::BTreeMap;
use std::fmt::Write;

use saylau_testing::{Like, stride};

use super::{Workdir, outcome};

const REGIONS: [&str; 3] = ["Akmola", "Aktobe", "Atyrau"];
const PEOPLE: [&str; 9] = ["Abenov", "Bekova", "Chen", "Dauletov", "Esenova", "Fomin", "Galiev", "Hasenova", "Iskakov"];
const PARTIES: [&str; 4] = ["Altyn", "Bereke", "Dala", "Zhol"];

/// The region, the constituency, the station and the choice.
type Ballot = [String; 4];

pub(super) struct Rng(pub(super) usize);

impl Rng {
    pub(super) fn below(&mut self, bound: usize) -> usize {
        self.0 = (self.0 * 1_103_515_245 + 12_345) % (1 << 31);
        (self.0 >> 8) % bound
    }

    /// Generates ballots for two stations in each region. A region's first name has the weight `lead`. Some ballots are
    /// spoilt or blank.
    fn ballots(&mut self, lead: usize, names: impl Fn(usize) -> &'static [&'static str]) -> Vec<Ballot> {
        let mut all = Vec::new();
        for (region, station) in
            (0..REGIONS.len()).flat_map(|region| [(region, 2 * region + 11), (region, 2 * region + 12)])
        {
            let weights = names(region).iter().zip([lead, 30, 12, 4]).chain([(&"invalid", 2), (&"", 1)]);
            let urn: Vec<&str> = weights.flat_map(|(name, weight)| vec![*name; weight]).collect();
            for _ in 0..150 + self.below(50) {
                let choice = urn[self.below(urn.len())].to_owned();
                all.push([REGIONS[region].to_owned(), (region + 1).to_string(), station.to_string(), choice]);
            }
        }
        all
    }
}

/// The layout of a file.
#[derive(Clone, Copy, Debug)]
enum Shape {
    Ballots,
    /// One row per choice, grouped by this many location columns.
    Long(usize),
    /// A column for each choice.
    Wide(usize),
}

fn table(ballots: &[Ballot], header: &str, shape: Shape) -> String {
    let places = ["region", "constituency", "station"];
    let (Shape::Long(depth) | Shape::Wide(depth)) = shape else {
        let rows = ballots.iter().zip(1..).map(|(ballot, number): (_, u32)| format!("{number},{}\n", ballot.join(",")));
        return format!("ballot,{},{header}\n{}", places.join(","), rows.collect::<Vec<_>>().concat());
    };
    let mut sums: BTreeMap<String, BTreeMap<&str, u64>> = BTreeMap::new();
    for ballot in ballots {
        let choice = if ballot[3].is_empty() && matches!(shape, Shape::Wide(_)) { "invalid" } else { &ballot[3] };
        *sums.entry(ballot[..depth].join(",")).or_default().entry(choice).or_default() += 1;
    }
    let mut names: Vec<&str> = sums.values().flat_map(BTreeMap::keys).copied().collect();
    names.sort_by_key(|name| (*name == "invalid", *name));
    names.dedup();
    let columns = if matches!(shape, Shape::Wide(_)) { names.join(",") } else { format!("{header},votes") };
    let mut text = format!("{},{columns}\n", places[..depth].join(","));
    for (place, votes) in &sums {
        if matches!(shape, Shape::Wide(_)) {
            let cells: Vec<String> = names.iter().map(|name| votes.get(name).unwrap_or(&0).to_string()).collect();
            writeln!(text, "{place},{}", cells.join(",")).unwrap();
        } else {
            for (name, votes) in votes {
                writeln!(text, "{place},{name},{votes}").unwrap();
            }
        }
    }
    text
}

/// The ballots of one file, and the header of their choices.
type File<'b> = (&'b [Ballot], &'b str);

#[test]
fn totals_and_ballots_give_same_outcomes() {
    let (nation, local) = (|_| &PEOPLE[..3], |region: usize| &PEOPLE[3 * region..3 * region + 3]);
    for (seed, lead) in [(1, 45), (2, 60)].into_iter().step_by(stride(2)) {
        let mut seeded = Rng(seed);
        let (people, lists) = (seeded.ballots(lead, nation), seeded.ballots(lead, |_| &PARTIES));
        let (deputies, answers) = (seeded.ballots(lead, local), seeded.ballots(lead - 12, |_| &["Yes", "No"]));
        let (first, second) = (seeded.ballots(32, nation), seeded.ballots(31, |_| &PEOPLE[..2]));
        let elections: [(&str, &[File], bool); 7] = [
            ("0.csv --kind president", &[(&people, "candidate")], true),
            (
                "0.csv --kind president --second-round 1.csv --second-date 1999-10-24",
                &[(&first, "candidate"), (&second, "candidate")],
                true,
            ),
            ("0.csv --kind majilis-list", &[(&lists, "party")], true),
            ("0.csv --kind majilis-constituency", &[(&deputies, "candidate")], false),
            ("0.csv 1.csv --kind majilis", &[(&deputies, "candidate"), (&lists, "party")], false),
            ("0.csv --kind senate --voters voters.csv", &[(&deputies, "candidate")], false),
            ("0.csv --kind referendum --voters voters.csv", &[(&answers, "answer")], true),
        ];
        for (line, files, may_be_wide) in elections {
            let certified = |shape: Shape| {
                let dir = Workdir::new();
                dir.save("voters.csv", "region,voters\nAkmola,450\nAktobe,690\nAtyrau,900\n");
                for ((ballots, header), at) in files.iter().zip(0..) {
                    dir.save(&format!("{at}.csv"), table(ballots, header, shape));
                }
                // Votes without a name and rows without votes are questions in totals.
                let is_long = matches!(shape, Shape::Long(_));
                dir.certify(
                    &format!("{line} --date 1999-10-10"),
                    if is_long { &["--invalid=", "--missing=zero"] } else { &[] },
                )
            };
            let (of_ballots, shapes) =
                (certified(Shape::Ballots), [Shape::Long(3), Shape::Long(2), Shape::Wide(3), Shape::Wide(1)]);
            for shape in &shapes[..if may_be_wide { 4 } else { 2 }] {
                assert_eq!(certified(*shape), of_ballots, "{line}, {shape:?}, seed {seed}");
            }
        }
    }
}

#[test]
fn official_2004_totals_give_official_seats() {
    let votes = [
        ("Otan", 2_883_706),
        ("Ak Zhol", 572_672),
        ("Asar", 541_239),
        ("AIST", 336_177),
        ("Communists and DCK", 163_824),
        ("Communist People's Party", 94_140),
        ("Auyl", 82_523),
        ("Democratic Party", 36_379),
        ("Party of Patriots", 26_287),
        ("Rukhaniyat", 20_826),
    ];
    let dir = Workdir::new();
    dir.save(
        "a.csv",
        votes.iter().fold("party,votes\n".to_owned(), |text, (name, votes)| format!("{text}{name},{votes}\n")),
    );
    let (_, kind, seats) = dir.certify("a.csv --kind majilis --date 2004-09-19", &[]).pop_first().unwrap();
    let official =
        [("Otan", 7), ("Ak Zhol", 1), ("Asar", 1), ("AIST", 1)].map(|(name, seats)| (name.to_owned(), seats));
    assert_eq!((kind.as_str(), seats), ("seats", official.into()));
    let findings = dir.read("out/findings.csv");
    assert!(
        findings.contains("Only the vote for the party lists")
            && findings.contains_like("@no-invalid-ballots-stated()"),
        "{findings}"
    );
}

#[test]
fn table_can_hold_both_rounds_but_lists_are_not_constituency() {
    let runoff = outcome(&[("Ash", 48), ("Elm", 52)], "elected", &["Elm"]);
    let table = "round,candidate,votes\n1,Ash,45\n1,Elm,35\n1,Fir,20\n2,Ash,48\n2,Elm,52\n";
    let (dir, line) = (Workdir::new(), "a.csv --kind president --date 2005-12-04");
    assert!(dir.save("a.csv", table).certify_error(line, 2).contains_like("@runoff-date-missing()"));
    assert!(dir.certify(line, &["--second-date=2005-12-18"]).contains(&runoff), "{table}");
    let dir = Workdir::new();
    dir.save(
        "a.csv",
        "constituency,name,votes\n1,Ash,70\n1,Elm,30\n2,Fir,25\n2,Oak,75\nParty lists,Altyn,140\nParty lists,Dala,60\n",
    );
    assert!(
        dir.certify_error("a.csv --kind majilis --date 2004-09-19", 2)
            .contains_like("@ask-cell-constituency(cell=@title-party-lists())")
    );
}

#[test]
fn runoff_can_change_layout_and_candidate_numbers() {
    let dir = Workdir::new();
    dir.save("a.csv", super::numbered("ballot,choice", &[("Ash", 20), ("Elm", 35), ("Fir", 45)]));
    dir.save("w.csv", "station,1. Ash,2. Elm,3. Fir,invalid\n11,8,20,21,1\n12,12,15,24,2\n");
    dir.save("b.csv", "station,1. Elm,2. Fir,invalid\n11,30,21,1\n12,22,27,0\n");
    dir.save("c.csv", "candidate,votes\nFIR,48\nElm,52\n");
    let line = "--kind president --date 2005-12-04 --second-date 2005-12-18 --second-round";
    assert!(dir.certify(&format!("a.csv {line} c.csv"), &[]).contains(&outcome(
        &[("Elm", 52), ("Fir", 48)],
        "elected",
        &["Elm"]
    )));
    dir.remove_result();
    let found = dir.certify(&format!("w.csv {line} b.csv"), &["--same=1. Elm=2. Elm", "--same=2. Fir=3. Fir"]);
    assert!(found.contains(&outcome(&[("2. Elm", 52), ("3. Fir", 48)], "elected", &["2. Elm"])), "{found:?}");
}

#[test]
fn impossible_figures_are_rejected() {
    let president = "--kind president --date 2005-12-04";
    let regions = "region,candidate,votes\nAkmola,Ash,70\nAkmola,Elm,30\nAktobe,Ash,20\nAktobe,Elm,45\n";
    let lists = "region,party,votes\nAkmola,Altyn,70\nAkmola,Dala,30\nAktobe,Altyn,20\nAktobe,Dala,45\n";
    for (first, second, line, expected) in [
        (regions, "", format!("{president} --voters 100"), "@ballots-exceed-voters(ballots=165, voters=100)"),
        (
            regions,
            "region,voters\nAkmola,90\nAktobe,900\n",
            format!("{president} --voters b.csv"),
            "@place-ballots-and-voters(place=“Akmola”, ballots=100, voters=90)",
        ),
        (
            regions,
            "region,voters\nAkmola,190\nAktobe,90\nAtyrau,80\n",
            format!("{president} --voters b.csv"),
            "@voters-without-ballots(names=“Atyrau”)",
        ),
        (
            "candidate,votes\nAsh,45\nElm,35\nFir,20\n",
            "candidate,votes\nAsh,48\nElm,62\n",
            format!("b.csv {president}"),
            "b.csv:2",
        ),
        (lists, "", "--kind maslikhat --date 2021-01-10 --seats 10".to_owned(), "region=Akmola"),
        (
            &lists.replace("region", "maslikhat"),
            "",
            "--kind maslikhat --date 2021-01-10 --seats 10".to_owned(),
            "maslikhat=Akmola",
        ),
        (lists, "", "--kind maslikhat --date 2023-03-19 --only region=Akmola".to_owned(), "--seats"),
        ("name,votes\nAltyn,70\nDala,30\n", "", "--kind majilis --date 2004-09-19".to_owned(), "[lists-or-people]"),
        (regions, "", "--kind senate --date 2005-08-19 --seats 2".to_owned(), "@option-unused-by-rule(option=--seats)"),
    ] {
        let dir = Workdir::new();
        let refusal = dir.save("a.csv", first).save("b.csv", second).certify_error(&format!("a.csv {line}"), 2);
        assert!(refusal.contains_like(expected), "{line}: {refusal}");
    }
    let dir = Workdir::new();
    dir.save("a.csv", lists);
    let (.., seats) = dir
        .certify("a.csv --kind maslikhat --date 2021-01-10 --seats 10 --only region=Akmola", &[])
        .pop_first()
        .unwrap();
    assert_eq!(seats, [("Altyn".to_owned(), 7), ("Dala".to_owned(), 3)].into());
}

#[test]
fn station_table_supplies_voters_despite_spelling() {
    let totals = "constituency,station,candidate,votes\n1,11,Ash,70\n1,11,Elm,30\n1,12,Ash,20\n1,12,Elm,25\n2,21,Fir,9\n2,21,Oak,46\n";
    let line = "a.csv --kind majilis-constituency --date 2004-09-19 --voters v.csv";
    for voters in [
        "constituency,station,voters\n1,11,200\n1,12,100\n2,21,100\n",
        "station,voters\n011,200\n012,100\n021,100\nTotal,400\n",
    ] {
        let dir = Workdir::new();
        dir.save("a.csv", totals).save("v.csv", voters);
        dir.stdout(&format!("certify {line} --out whole"));
        let record = dir.read("whole/record.json");
        assert!([r#""sum":300"#, r#""entitled":300"#].iter().any(|expected| record.contains(expected)), "{voters}");
        dir.save("a.csv", totals.replace("1,12,Ash,20\n1,12,Elm,25\n", ""));
        let run = dir.run(&format!("certify {line} --out out"), &[]);
        assert!(run.code != Some(0) && run.stderr.contains("12"), "{}", run.stderr);
    }
}
