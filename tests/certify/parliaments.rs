//! Tests grouped minor lists, seats per constituency, national thresholds and per-list thresholds.

use std::collections::BTreeMap;
use std::fs;

use saylau_testing::Like;

use super::Workdir;
use crate::program::fixtures;

const LISTS: &str = "--rule party-list --method d-hondt --date 2024-06-09";

/// Marsh has 2 % in the North, 19 % in the South and 10.5 % in the nation.
const DISTRICTS: &str = "constituency,seats,party,votes\n\
    North,5,River,500\nNorth,5,Hill,310\nNorth,5,Marsh,20\nNorth,5,Others,170\n\
    South,3,River,200\nSouth,3,Hill,260\nSouth,3,Marsh,190\nSouth,3,Others,350\n";

/// Returns each list's seats across all constituencies, such as `Hill 3, River 4`.
fn seats(dir: &Workdir, line: &str, more: &[&str]) -> String {
    let mut all: BTreeMap<String, u64> = BTreeMap::new();
    for (list, seats) in dir.certify(line, more).into_iter().flat_map(|(.., seats)| seats) {
        *all.entry(list).or_default() += seats;
    }
    all.iter().map(|(list, seats)| format!("{list} {seats}")).collect::<Vec<_>>().join(", ")
}

fn with_table(text: &str) -> Workdir {
    let dir = Workdir::new();
    dir.save("votes.csv", text);
    dir
}

fn seats_of(text: &str, options: &str) -> String {
    seats(&with_table(text), &format!("votes.csv {LISTS} {options}"), &[])
}

#[test]
fn real_parliaments_match_official_seats() {
    let official = |name: &str, options: &str, more: &[&str]| {
        let text = fs::read_to_string(fixtures().join("parliaments").join(name).join("votes.csv")).unwrap();
        seats(&with_table(&text), &format!("votes.csv {LISTS} --threshold 5 --threshold-in nation {options}"), more)
    };
    assert_eq!(
        official(
            "poland-2015",
            "",
            &["--list-threshold=Zjednoczona Lewica=8", "--list-threshold=Mniejszość Niemiecka=0"]
        ),
        "Kukiz'15 42, Mniejszość Niemiecka 1, Nowoczesna Ryszarda Petru 28, Platforma Obywatelska RP 138, \
         Polskie Stronnictwo Ludowe 16, Prawo i Sprawiedliwość 235"
    );
    assert_eq!(
        official("czechia-2017", "", &[]),
        "ANO 78, KDU-ČSL 10, KSČM 15, ODS 25, Piráti 22, SPD 22, STAN 6, TOP 09 7, ČSSD 15"
    );
    assert_eq!(
        official("valencia-2011", "--base ballots", &[]),
        "Bloc-Iniciativa-Verds: Coalició Compromís 6, Esquerra Unida del País Valencià 5, Partido Popular 55, \
         Partido Socialista Obrero Español 33"
    );
}

#[test]
fn threshold_applies_at_stated_level() {
    let (with_marsh, without) = ("Hill 3, Marsh 1, River 4", "Hill 4, River 4");
    for (options, expected) in [
        ("--threshold 19", with_marsh),
        ("--threshold 19 --threshold-in constituency", with_marsh),
        ("--threshold 19 --threshold-in nation", without),
        ("--threshold 10.5 --threshold-in nation", with_marsh),
        ("--threshold >10.5 --threshold-in nation", without),
        ("--threshold 5 --threshold-in nation --list-threshold Marsh=10.51", without),
        ("--threshold 20 --list-threshold marsh=0", with_marsh),
        ("--list-threshold Marsh=>19", without),
        ("--list-threshold Marsh=>=19", with_marsh),
    ] {
        assert_eq!(seats_of(DISTRICTS, &format!("--others Others {options}")), expected, "{options}");
    }
}

#[test]
fn seats_are_read_from_any_layout() {
    let wide = "constituency,seats,River,Hill\nNorth,5,500,310\nSouth,3,200,260\nTotal,8,700,570\n";
    let stations = "constituency,station,seats,party,votes\nNorth,1,5,River,400\nNorth,1,,Hill,10\n\
                    North,2,5,River,100\nNorth,2,,Hill,300\nSouth,1,3,River,200\nSouth,1,3,Hill,260\n";
    assert_eq!([wide, stations].map(|text| seats_of(text, "")), ["Hill 4, River 4"; 2]);
    let renamed = wide.replace("constituency,seats", "district,mandates");
    assert_eq!(seats_of(&renamed, "--column constituency=district --column seats=mandates"), "Hill 4, River 4");
    assert_eq!(seats_of(DISTRICTS, "--others Others --seats 8"), seats_of(DISTRICTS, "--others Others"));
    // Without the column the constituencies are added up.
    assert_eq!(seats_of(DISTRICTS, "--others Others --seats 2 --column none=seats"), "Hill 1, River 1");
}

#[test]
fn list_spelling_variants_merge_nationally() {
    let text =
        "constituency,seats,party,votes\nA,1,River,99\nA,1,NYT,1\nB,1,River,98\nB,1,NYT,2\nC,1,River,42\nC,1,Nyt,58\n";
    assert_eq!(seats_of(text, "--threshold 20 --threshold-in nation"), "Nyt 1, River 2");
}

#[test]
fn invalid_settings_are_reported() {
    let refused =
        |text: &str, options: &str| with_table(text).certify_error(&format!("votes.csv {LISTS} {options}"), 2);
    for (text, options, expected) in [
        (&*DISTRICTS.replace("North,5,Marsh", "North,4,Marsh"), "", "votes.csv:4"),
        (&DISTRICTS.replace("South,3", "South,"), "--others Others", "@seats-row-missing(constituency=South)"),
        (DISTRICTS, "", "--others Others"),
        (DISTRICTS, "--others Others --others Lake", "`--others Lake`: @name-matches-no-option()"),
        (DISTRICTS, "--others Others --list-threshold Mrsh=3", "@did-you-mean-prefix(meant=Marsh)"),
        (DISTRICTS, "--others Others --list-threshold Others=3", "@name-matches-no-option()"),
        (DISTRICTS, "--others Others --list-threshold Marsh", "@invalid-list-threshold()"),
        (DISTRICTS, "--others Others --list-threshold Marsh=x", "Marsh=x"),
        (DISTRICTS, "--others Others --seats 7", "@seats-option-redundant()"),
    ] {
        let output = refused(text, options);
        assert!(output.contains_like(expected), "{options}: {output}");
    }
    let by_law = with_table(DISTRICTS)
        .certify_error("votes.csv --kind majilis-list --date 2021-01-10 --others Others --threshold-in nation", 2);
    assert!(by_law.contains_like("@requires-party-list-rule()"), "{by_law}");
}

#[test]
fn others_need_not_be_on_ballot_paper() {
    // Marsh has 6 % with the others and 7.5 % without them.
    let totals = "party,votes\nRiver,50\nHill,24\nMarsh,6\nOthers,20\n";
    let names = [("River", 50), ("Hill", 24), ("Marsh", 6), ("Others", 20)]
        .into_iter()
        .flat_map(|(name, votes)| vec![name; votes]);
    let ballots = names.zip(1..).map(|(name, number)| format!("{number},{name}\n")).collect::<Vec<_>>().concat();
    for text in [totals, &format!("ballot,choice\n{ballots}")] {
        for paper in ["", "--candidates River,Hill,Marsh"] {
            let dir = with_table(text);
            let line = format!("votes.csv --kind majilis-list --date 2021-01-10 --others Others {paper}");
            assert_eq!(seats(&dir, &line, &[]), "Hill 32, River 66", "{line}");
            assert!(dir.read("out/report.html").contains_like("@title-other-lists()"));
        }
    }
}

#[test]
fn ballots_can_carry_seat_count() {
    let votes = [("North,4,River", 50), ("North,4,Hill", 26), ("South,2,River", 20), ("South,2,Hill", 61)];
    let rows = votes.into_iter().flat_map(|(row, votes)| vec![row; votes]);
    let rows = rows.zip(1..).map(|(row, number)| format!("{number},{row}\n")).collect::<Vec<_>>().concat();
    let dir = with_table(&format!("ballot,constituency,seats,choice\n{rows}"));
    assert_eq!(seats(&dir, &format!("votes.csv {LISTS}"), &[]), "Hill 3, River 3");
    let run = dir.run(&format!("tally votes.csv {LISTS}"), &[]);
    assert!(run.stderr.contains("157 ballots") && !run.stderr.contains("not used"), "{}", run.stderr);
}

#[test]
fn write_ins_count_in_base_but_are_not_elected() {
    for rule in ["--rule majority", "--kind president"] {
        let dir = with_table("candidate,votes\nAsh,300\nElm,200\nOak,10\nWrite-in,350\n");
        let output = dir.stdout(&format!("certify votes.csv {rule} --date 2024-06-09 --others Write-in --out out"));
        assert!(
            output.contains_like("@headline-runoff(options=Ash and Elm)")
                && output.contains_like("@step-others-lead()"),
            "{output}"
        );
    }
}

#[test]
fn national_threshold_has_no_margins_or_audit() {
    let dir = with_table(DISTRICTS);
    let output = dir.stdout(&format!(
        "certify votes.csv {LISTS} --others Others --threshold 10 --threshold-in nation --steps --out out"
    ));
    assert!(output.contains_like("@step-nation-bar-met(list=Marsh, votes=210)"), "{output}");
    assert!(
        output.contains_like("@close-national-threshold()")
            && dir.read("out/report.html").contains_like("@close-national-threshold()")
    );
    assert!(!dir.read("out/record.json").contains("\"margins\""));
    let audit = dir.run("audit plan out", &[]);
    assert!(audit.stderr.contains_like("@audit-national-threshold()"), "{}", audit.stderr);
}

#[test]
fn invalid_ballots_affect_national_threshold() {
    let line = format!(
        "certify votes.csv {LISTS} --others Others --threshold 10.5 --threshold-in nation --base ballots --out out"
    );
    let output = with_table(DISTRICTS).output(&line);
    assert!(output.contains_like("@outcome-assumes-no-invalid(place=, fewest=1)"), "{output}");
}

#[test]
fn settings_carry_over_to_rehearsal_and_aggregate() {
    let (dir, options) =
        (with_table(DISTRICTS), "--others Others --threshold 19 --threshold-in nation --list-threshold Hill=30");
    assert_eq!(seats(&dir, &format!("votes.csv {LISTS} {options}"), &[]), "River 8");
    dir.stdout("generate out-election --out rehearsal");
    assert!(dir.stdout("certify rehearsal --out rehearsed").contains_like("@headline-majority(seats=8, all=8)"));

    let seven = fixtures().join("oddities/a-commission-of-seven/keys");
    let definition = fs::read_to_string(seven.with_file_name("election.toml")).unwrap();
    let member =
        format!("Aigul,chairperson,{}\n", definition.split('"').find(|text| text.starts_with("ssh-")).unwrap());
    dir.save("key", fs::read(seven.join("aigul")).unwrap());
    for part in ["North", "South"] {
        dir.save(&format!("lower/{part}.csv"), format!("name,role,key\n{member}"));
        let signed = format!("--part {part} --commission lower/{part}.csv --key key --out {part}");
        dir.stdout(&format!("certify votes.csv --only constituency={part} {LISTS} {options} {signed}"));
    }
    let whole = dir.stdout("certify North South --lower-commissions lower --out whole");
    assert!(
        whole.contains_like("@headline-majority(party=River, seats=8, all=8)")
            && whole.contains_like("@title-other-lists()"),
        "{whole}"
    );
}
