//! Tests that no output lets a what-if or an unfinished count pass for a result.

use serde_json::Value;

use super::{Workdir, assert_says, english_text};
use crate::program::{copy_folder, fixtures};
use crate::verify::released::released;
use crate::verify::web_verifier;

const VOTES: &str = "station,River,Hill,Marsh,invalid\n1,310,241,40,9\n2,190,79,20,11\n3,121,250,25,4\n";
const REGISTER: &str = "station,voters\n1,1000\n2,500\n3,800\n4,5000\n5,4000\n";
const MAJILIS: &str = "--kind majilis-list --date 2004-09-19";
const WHAT_IF: &str = "@state-what-if()";

/// Certifies the lawful result `law` and the what-if `five`. Marsh has 85 of 1,276 valid votes, which is between 5% and 7%.
fn with_what_if() -> Workdir {
    let dir = Workdir::new();
    dir.save("t.csv", VOTES).save("register.csv", REGISTER).stdout(&format!("certify t.csv {MAJILIS} --out law"));
    dir.stdout("certify law-election --threshold 5 --out five");
    dir
}

fn json(text: &str) -> Value {
    serde_json::from_str(text).unwrap()
}

fn statuses(table: &str) -> Vec<&str> {
    table.lines().skip(1).map(|row| row.rsplit(',').nth(1).unwrap()).collect()
}

fn title(page: &str) -> &str {
    page.split_once("<title>").unwrap().1.split_once("</title>").unwrap().0
}

#[test]
fn every_table_of_a_what_if_says_so() {
    let dir = with_what_if();
    let table = dir.read("five/outcome.csv");
    assert_eq!(statuses(&dir.read("law/outcome.csv")), ["elected", "elected", "below-threshold"]);
    assert_eq!(statuses(&table), ["what-if-would-win"; 3]);
    assert_eq!(dir.stdout("tally law-election --threshold 5 --format outcome"), table);
    let higher = dir.stdout("tally law-election --threshold 10 --format outcome");
    assert_eq!(statuses(&higher)[2], "what-if-below-threshold");

    dir.stdout("export five --out export");
    assert_eq!(dir.read("export/outcome.csv"), table);
    let package = json(&dir.read("export/datapackage.json"));
    assert_eq!(package["state"], "what-if");
    assert_says(package["title"].as_str().unwrap(), WHAT_IF);
    let nist = dir.read("export/election-results.json");
    assert!(json(&nist)["IsTest"] == true && !nist.contains("\"seats\""));
    assert_eq!(dir.csv_rows("compare law five", &["state_before", "state_after"])[0], "counted,what-if");
}

#[test]
fn json_says_what_if() {
    let dir = with_what_if();
    assert_eq!(json(&dir.stdout("tally law-election --threshold 5 --json"))["state"], "what-if");
    assert_eq!(json(&dir.stdout("prove five 1 --out proof.json --json"))["state"], "what-if");
    for (result, is_what_if) in [("law", false), ("five", true)] {
        assert_eq!(json(&dir.stdout(&format!("verify {result} --json")))["what_if"], is_what_if);
    }
}

#[test]
fn comparison_with_an_observer_says_what_if() {
    let dir = with_what_if();
    assert_says(dir.stdout("diff five t.csv"), WHAT_IF);
}

#[test]
fn titles_begin_with_any_state_but_the_final_one() {
    let dir = with_what_if();
    dir.stdout(&format!("certify t.csv {MAJILIS} --voters register.csv --provisional --out night"));
    dir.stdout("certify night-election --threshold 5 --provisional --out both");
    let counting = "@state-counting(counted=3, stations=5)";
    for (result, labels) in [("five", &[WHAT_IF][..]), ("night", &[counting]), ("both", &[WHAT_IF, counting])] {
        dir.stdout(&format!("protocol {result} --lang en --out protocol.html"));
        let proved = dir.stdout(&format!("prove {result} 1 --out proof.json"));
        let pages = [&format!("{result}/report.html"), "protocol.html", "proof.html"].map(|page| dir.read(page));
        for label in labels {
            for page in &pages {
                assert_says(title(page), label);
            }
            assert_says(&proved, label);
        }
    }
    assert!(title(&dir.read("law/report.html")).starts_with("River and Hill win"));
    assert_eq!(statuses(&dir.read("both/outcome.csv")), ["what-if-counting"; 3]);
    assert_says(dir.stdout("verify both").lines().next().unwrap(), WHAT_IF);
}

#[test]
fn protocol_of_a_what_if_cannot_be_signed() {
    let dir = with_what_if();
    for (result, can_be_signed) in [("law", true), ("five", false)] {
        dir.stdout(&format!("protocol {result} --lang en --out protocol.html"));
        let page = dir.read("protocol.html");
        for part in ["<p class=\"seal\">", "<td class=\"line\">", "<p class=\"blanks\">"] {
            assert_eq!(page.contains(part), can_be_signed, "{result}: {part}");
        }
    }
}

#[test]
fn what_if_of_lists_and_constituencies_elects_nobody() {
    let dir = Workdir::new();
    copy_folder(&fixtures().join("history/parliament-2004"), &dir.path().join("majilis"));
    let mut texts = vec![dir.stdout("certify majilis --threshold 3 --steps --out three")];
    texts.extend([dir.stdout("verify three"), english_text(&dir.read("three/report.html"))]);
    dir.stdout("protocol three --lang en --out protocol.html");
    texts.push(english_text(&dir.read("protocol.html")));
    if let Some((passed, printed)) = web_verifier::check(&dir.path().join("three")) {
        assert!(passed, "{printed}");
        texts.push(printed);
    }
    for text in texts {
        assert!(text.contains("would win"), "{text}");
        // The parameters of the law are no outcomes.
        let text = text.replace("Senators elected in each", "").replace("Deputies elected by the Assembly", "");
        for claim in ["elected", "Elected", " wins ", " takes one"] {
            assert_eq!(text.split(['.', '\n']).find(|sentence| sentence.contains(claim)), None);
        }
    }
    assert!(!dir.read("three/outcome.csv").contains("elected"));
}

#[test]
fn what_if_of_0_8_0_verifies_with_its_table_and_is_exported_as_one() {
    let (stored, dir) = (released("0.8.0"), Workdir::new());
    copy_folder(&stored.path().join("0.8.0/analysis-law"), &dir.path().join("old"));
    assert_eq!(statuses(&dir.read("old/result/outcome.csv")), ["elected"; 3]);
    assert_says(dir.stdout("verify old/result --inputs old/election"), WHAT_IF);
    if let Some((passed, printed)) = web_verifier::check(&dir.path().join("old/result")) {
        assert!(passed && printed.contains("would win"), "{printed}");
    }
    dir.stdout("export old/result --out export");
    assert_eq!(statuses(&dir.read("export/outcome.csv")), ["what-if-would-win"; 3]);
}

#[test]
fn unfinished_count_seats_nobody() {
    let dir = with_what_if();
    dir.stdout(&format!("certify t.csv {MAJILIS} --voters register.csv --provisional --out night"));
    dir.save("slip.csv", "station,River,Hill,Marsh\n1,310,241,40\n2,190,79,20\n3,121,2500,25\nTotal,621,570,85\n");
    dir.failure(&format!("certify slip.csv {MAJILIS} --out slip"), 3);
    for folder in ["night-election", "slip-election"] {
        for options in ["", "--json", "--page chamber.html", "--law 1998"] {
            let printed = dir.failure(&format!("composition {folder} {options}"), 2);
            assert_says(&printed, "@count-not-finished()");
            assert!(!printed.contains("River") && !dir.path().join("chamber.html").exists(), "{printed}");
        }
    }
    // The 67 constituencies are open.
    assert_says(dir.failure("composition law-election", 3), "@composition-majilis(filled=10, total=77)");
}

#[test]
fn chamber_under_another_law_says_so() {
    let (dir, label) = (with_what_if(), "@state-other-edition(name=1998)");
    dir.stdout("certify t.csv --kind majilis-list --date 2004-09-19 --law 1998 --out other");
    for source in ["law-election --law 1998", "other"] {
        assert_says(dir.failure(&format!("composition {source} --page chamber.html"), 3), label);
        assert_says(title(&dir.read("chamber.html")), label);
        assert_eq!(json(&dir.run(&format!("composition {source} --json"), &[]).stdout)["other_edition"], "1998");
    }
}

#[test]
fn page_is_never_written_into_a_result() {
    let dir = with_what_if();
    let mut pages = vec!["law/report.html", "five/report.html", "./law/../five/report.html", "law/chamber.html"];
    pages.extend(["missing/../law/report.html", "law/missing/../report.html", "law/signatures/chamber.html"]);
    #[cfg(unix)]
    for (link, target) in [("link.html", "law/report.html"), ("linked", "five")] {
        std::os::unix::fs::symlink(target, dir.path().join(link)).unwrap();
        pages.push(if link == "linked" { "linked/report.html" } else { link });
    }
    for page in pages {
        for command in ["composition law", "composition law-election", "tally law-election"] {
            assert_says(dir.failure(&format!("{command} --page {page}"), 2), "@file-inside-result()");
        }
    }
    assert_says(dir.failure("composition law --page missing/../t.csv", 2), "@foreign-file-exists()");
    for result in ["law", "five"] {
        dir.stdout(&format!("verify {result}"));
    }
}

#[test]
fn error_in_the_files_leaves_no_winner_under_any_law() {
    let dir = Workdir::new();
    dir.save("slip.csv", "station,River,Hill\n1,310,241\n2,190,790\nTotal,500,320\n");
    for law in ["", "--law 1998"] {
        assert_says(dir.run(&format!("tally slip.csv {MAJILIS} {law}"), &[]).stdout, "@headline-open()");
    }
}
