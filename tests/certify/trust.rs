//! A command that succeeds has done what was meant, and users' text stays text.

use saylau_testing::Like;
use serde_json::Value;

use super::Workdir;

const PRESIDENT: &str = "certify votes.csv --kind president --date 2005-12-04";
const VOTES: &str = "station,Ash,Elm,invalid\n1,300,200,5\n2,250,230,5\n";
const RECOUNT: &str = "station,Ash,Elm,invalid\n2,249,231,5\n";
const ODD_TEXTS: [&str; 9] = [
    "a\u{202a}b",
    "a\u{2066}b",
    "a\u{1b}[2Jb",
    "a\u{85}b",
    "a\nb\tc",
    "a\u{200b}b\u{feff}",
    "=1+2",
    "'@a",
    "a\"b\\c</script>,{x}",
];

/// Asserts that no table in `folder` has a cell that begins with `=`.
fn assert_no_formula(here: &Workdir, folder: &str) {
    for entry in std::fs::read_dir(here.path().join(folder)).unwrap().map(|entry| entry.unwrap().path()) {
        if entry.extension().is_some_and(|end| end == "csv") {
            for row in csv::ReaderBuilder::new().has_headers(false).from_path(&entry).unwrap().records() {
                assert!(row.unwrap().iter().all(|cell| !cell.starts_with('=')), "{}", entry.display());
            }
        }
    }
}

#[test]
fn odd_text_in_any_option_is_refused_or_verifies() {
    let decided = "--decided-on 2005-12-06";
    let (replace, annul) =
        ("certify first-election recount.csv --replace", "certify first-election --provisional --annul station=2");
    let lines = [
        format!("{replace} {decided} --decided-by Commission --reason"),
        format!("{replace} {decided} --reason Recount --decided-by"),
        format!("{annul} {decided} --decided-by Commission --reason"),
        format!("{annul} {decided} --reason Void --decided-by"),
        format!("certify first-election --votes-again no {decided} --reason Void --decided-by Commission --annul"),
        format!(
            "{PRESIDENT} --expect ballots=9 --accept control-figure-differs {decided} --decided-by Commission --reason"
        ),
        format!("{PRESIDENT} --title"),
        format!("{PRESIDENT} --part"),
        format!("{PRESIDENT} --invalid"),
        format!("{PRESIDENT} --confirm"),
        format!("{PRESIDENT} --commission members.csv --commission-name"),
        format!("{PRESIDENT} --candidates"),
        format!("{PRESIDENT} --same"),
        format!("{PRESIDENT} --kind"),
    ];
    for line in lines {
        let prefix = match line.rsplit(' ').next().unwrap() {
            "--annul" => "station=",
            "--candidates" => "Ash,Elm,",
            "--same" => "Ash=",
            _ => "",
        };
        for text in ["Plain"].into_iter().chain(ODD_TEXTS) {
            let here = Workdir::new();
            here.save("votes.csv", VOTES).save("recount.csv", RECOUNT).save("members.csv", "name\nAnn\nBo\nCy\n");
            let is_stored = line.contains("first-election");
            if is_stored {
                here.stdout(&format!("{PRESIDENT} --out first"));
            }
            let run = here.run(&line, &[&format!("{prefix}{text}"), "--out", "out"]);
            let said = run.stdout + &run.stderr;
            assert!(!said.contains(['\u{1b}', '\u{85}', '\u{202a}', '\u{2066}']), "{line} {text:?}: {said:?}");
            let takes_any_text = ["--reason", "--decided-by", "--title"].iter().any(|option| line.ends_with(option));
            assert!(run.code == Some(0) || !(takes_any_text && ["Plain", "=1+2"].contains(&text)), "{line}: {said}");
            if run.code == Some(0) {
                let folder = if is_stored { "first-election" } else { "out-election" };
                here.stdout(&format!("verify out --inputs {folder}"));
                assert_no_formula(&here, folder);
                assert_no_formula(&here, "out");
            }
        }
    }
}

#[test]
fn escaped_reason_is_recorded_as_written_after_further_corrections() {
    let here = Workdir::new();
    here.save("votes.csv", VOTES).stdout(&format!("{PRESIDENT} --out out"));
    for (name, recount) in [("second.csv", RECOUNT), ("first.csv", "station,Ash,Elm,invalid\n1,299,201,5\n")] {
        here.save(name, recount).certify(
            &format!("out-election {name} --replace --decided-by Commission --decided-on 2005-12-06 --reason =1+2"),
            &[],
        );
    }
    assert_eq!(here.read("out-election/corrections.csv").matches(",'=1+2,").count(), 4);
    assert_eq!(here.read("out/record.json").matches("\"reason\":\"=1+2\"").count(), 4);
}

#[test]
fn protocol_called_pdf_is_a_pdf_or_refused() {
    let here = Workdir::new();
    here.save("votes.csv", VOTES).stdout(&format!("{PRESIDENT} --out out"));
    let run = here.run("protocol out --out protocol.PDF", &[]);
    let written = std::fs::read(here.path().join("protocol.PDF")).ok();
    if cfg!(feature = "pdf") {
        assert!(written.unwrap().starts_with(b"%PDF-"));
    } else {
        assert!(written.is_none() && run.stderr.contains_like("@pdf-not-supported()"), "{}", run.stderr);
    }
}

#[test]
fn senate_has_the_seats_of_all_regions() {
    let here = Workdir::new();
    here.save("votes.csv", "region,electors,Ash,Elm,invalid\nAbai,100,60,20,0\nAkmola,100,20,70,0\n");
    here.certify("votes.csv --column constituency=region --kind senate --date 2026-01-14", &[]);
    // Two for each of 20 regions, and ten appointed senators.
    for (options, filled) in [("", 2), ("--sitting 1 --appointed 10", 32)] {
        let run = here.run(&format!("composition out --json {options}"), &[]);
        let json: Value = serde_json::from_str(&run.stdout).unwrap();
        assert_eq!((&json["total"], &json["filled"]), (&50.into(), &filled.into()), "{json}");
        assert_ne!(run.code, Some(0));
    }
}

#[test]
fn every_format_of_tally_has_the_same_exit_code() {
    let here = Workdir::new();
    here.save("slip.csv", VOTES.replace("250", "25O")).save("votes.csv", VOTES);
    here.save("tie.csv", "rank 1,rank 2\nAsh,Elm\nElm,Ash\n");
    for (line, code, further) in [
        ("votes.csv --rule majority", 0, "outcome"),
        ("slip.csv --rule majority", 3, "outcome"),
        ("slip.csv", 3, "csv"),
        ("tie.csv --rule instant-runoff --date 2024-06-09", 3, "rctab"),
    ] {
        for format in ["table", "csv", "json", further] {
            let run = here.run(&format!("tally {line} --format {format}"), &[]);
            assert_eq!(run.code, Some(code), "{line} {format}: {}", run.stderr);
        }
    }
}

#[test]
fn decimal_fraction_is_no_percentage_of_a_majority_or_quorum() {
    let here = Workdir::new();
    here.save("votes.csv", VOTES).save("motion.csv", "choice,votes\nyes,55\nno,45\n");
    for line in [
        "votes.csv --rule majority --threshold",
        "motion.csv --rule question --threshold",
        "motion.csv --rule question --voters 1000 --quorum",
    ] {
        for share in ["0.67", "0,5", ">.5", ">=0,67", "1.0"] {
            let run = here.run(&format!("tally {line} {share}"), &[]);
            assert!(run.code == Some(2) && run.stderr.contains_like("@share-may-be-fraction()"), "{line} {share}");
            here.stdout(&format!("tally {line} {share}%"));
        }
        here.stdout(&format!("tally {line} 2/3"));
    }
    here.stdout("tally votes.csv --threshold 0.67 --rule party-list --seats 150");
}

#[test]
fn share_of_a_list_is_of_the_votes_if_each_voter_has_several() {
    let here = Workdir::new();
    here.save("votes.csv", "station,ballots,invalid,valid,River,Hill,Marsh\n1,940,10,930,4800,4050,270\n");
    for base in ["valid", "ballots"] {
        let rule = "--rule party-list --seats 30 --threshold 5 --method sainte-lague --quorum 50 --voters 1000";
        here.certify(&format!("votes.csv {rule} --votes-each 10 --base {base} --date 2024-06-09"), &[]);
        // 270 of 9,120 votes.
        assert!(
            here.read("out/outcome.csv").contains(",270,2.96,below-threshold,0"),
            "{}",
            here.read("out/outcome.csv")
        );
        here.stdout("verify out --inputs out-election");
        here.remove_result();
    }
}
