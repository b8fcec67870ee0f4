//! Tests that the terminal, the report and the protocol state the outcome first, once, and accurately.

use saylau_testing::{Like, assert_in_order, assert_like};

use super::{Workdir, numbered};

const PRESIDENT: &str = "certify president/ballots.csv --kind president --date 1999-01-10 --second-round president/second.csv --second-date 1999-01-24 --out out";
const MAJILIS: &str = "certify majilis/ballots.csv --kind majilis --date 1999-10-10 --out out";
const SENATE: &str =
    "certify senate/ballots.csv --kind senate --date 1999-09-17 --voters senate/electors.csv --out out";
const OWN_RULE: &str = "--date 2024-06-09 --out out";

fn with_example(name: &str) -> Workdir {
    let dir = Workdir::new();
    dir.stdout(&format!("example {name}"));
    dir
}

/// Asserts that a command succeeds, and returns the lines of both streams with spaces collapsed.
fn output_lines(dir: &Workdir, line: &str) -> Vec<String> {
    let run = dir.run(line, &[]);
    assert_eq!(run.code, Some(0), "{}", run.stderr);
    run.output().lines().map(str::to_owned).collect()
}

/// Asserts that each of `wanted` starts exactly one line, in order.
#[track_caller]
fn assert_once(lines: &[String], wanted: &[&str]) {
    let places = wanted.iter().map(|start| {
        let found: Vec<usize> = (0..lines.len()).filter(|at| lines[*at].starts_like(start)).collect();
        assert_eq!(found.len(), 1, "{start}\n{}", lines.join("\n"));
        found[0]
    });
    assert!(places.collect::<Vec<_>>().is_sorted(), "{}", lines.join("\n"));
}

/// Returns the English part of the report.
fn page(dir: &Workdir) -> String {
    let page = dir.read("out/report.html");
    page.split("<article id=\"en\"").nth(1).unwrap().split("</article>").next().unwrap().to_owned()
}

#[test]
fn two_round_summary_fits_screen_with_turnout() {
    let dir = with_example("president");
    let lines = output_lines(&dir, &format!("{PRESIDENT} --voters 800"));
    let wanted = [
        "Read president/ballots.csv, president/second.csv: @read-runoff(counted=@read-stations(counted=500 ballots, places=4), runoff=460 ballots)",
        "@headline-president(option=Berikova)",
        "Berikova 239 52.76% 177 35.40%",
        "Valiev 86 17.20%",
        "Spoilt 7 9 1.80%",
        "Ballots 460 500",
        "Turnout 57.50% 62.50%",
        "@text-first-round-needed(least=251, bar=@bar-of-ballots(bar=@bar-more-than(bar=50%)))",
        "@text-runoff-base(base=453)",
        "Law @act-amended-1998(), Art. 41(5)",
        "Checks @checks-passed() @checks-add-both()",
        "Report out/report.html (@report-unsigned())",
        "Inputs out-election/",
        "SHA-256 ",
    ];
    assert_once(&lines, &wanted);
    assert!(lines.len() <= 25, "{lines:#?}");
    assert_like(output_lines(&dir, &format!("{PRESIDENT} -q")).join("\n"), "@headline-president(option=Berikova)");
    let verified = output_lines(&dir, "verify out --inputs out-election");
    assert!(verified[0].starts_like("@verdict-passed()") && verified.len() <= 6, "{verified:#?}");
}

#[test]
fn partial_majilis_is_not_called_complete() {
    let dir = with_example("majilis");
    let lines = output_lines(&dir, MAJILIS);
    let wanted = [
        "@headline-deputies-elected(seats=12)",
        "@stand-runoffs-in(places=Constituency 2, places-plural=one)",
        "@finding-constituencies-not-all(found=3, all=67, places=constituencies)",
        "Labour Union 42 7.00% 1 seat",
        "Green Steppe 41 6.83% @mark-short(votes=1, votes-plural=one)",
        "@needed-by-lists(least=42, bar=@bar-of-ballots(bar=7%)).",
        "Constituency 2 200 4 Runoff: Omarova 88, Petrenko 71 (101 needed)",
        "@text-each-needed(bar=@bar-of-ballots(bar=@bar-more-than(bar=50%)))",
    ];
    assert_once(&lines, &wanted);
    assert!(lines.len() <= 30, "{lines:#?}");
    let both = output_lines(&dir, &format!("{MAJILIS} -q --second-round majilis/second.csv --second-date 1999-10-24"));
    assert_like(
        both.join("\n"),
        [
            "@headline-deputies-elected(seats=13)",
            "@finding-constituencies-not-all(found=3, all=67, places=constituencies)",
        ]
        .join("\n"),
    );
}

#[test]
fn senate_shows_row_and_steps_per_region() {
    let dir = with_example("senate");
    let lines = output_lines(&dir, SENATE);
    let wanted = [
        "@headline-senator(option=Abenov, region=Akmola)",
        "Akmola 150 120 1 80.00% @text-elected(option=Abenov, votes=74) (61 needed)",
        "Aktobe 200 100 0 50.00% @outcome-not-valid-for(reason=@reason-electors(part=100, whole=200, least=101))",
        "Atyrau 110 90 0 81.82% Runoff: Bekova 41, Ermekov 33 (46 needed)",
    ];
    assert_once(&lines, &wanted);
    assert!(lines.len() <= 25, "{lines:#?}");
    let steps = output_lines(&dir, &format!("{SENATE} --steps"));
    assert_once(&steps, &["74 × 2 = 148 > 120", "100 × 2 = 200 = 200", "41 × 2 = 82 < 90", "@section-close()"]);
    assert!(!steps.concat().contains("threshold"), "a majority is not a threshold: {steps:#?}");
}

#[test]
fn quiet_still_reports_provisional_count() {
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,choice", &[("Ann", 2), ("Ben", 2)]));
    let lines = output_lines(&dir, &format!("certify a.csv --rule plurality --seats 1 {OWN_RULE} --provisional -q"));
    assert_like(lines.join("\n"), "@outcome-tied(options=Ann and Ben, votes=2)\n@state-open().");
}

#[test]
fn lot_is_reported_and_tie_hint_needs_no_toml() {
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,choice", &[("Ann", 2), ("Ben", 2)]));
    let refused = dir.certify_error("a.csv --rule plurality --seats 1 --date 2024-06-09", 3);
    assert!(
        refused.starts_like("@outcome-tied(options=Ann and Ben, votes=2)\n") && !refused.contains("toml"),
        "{refused}"
    );
    let lines = output_lines(&dir, &format!("certify a.csv --rule plurality --seats 1 {OWN_RULE} --lot Ben -q"));
    assert_like(lines.join("\n"), "@headline-elected-by-lot(option=Ben)");
    assert!(page(&dir).contains_like("<h1><span>@headline-elected-by-lot(option=Ben)</span>"));
}

#[test]
fn indirectly_decisive_lot_is_reported() {
    let dir = Workdir::new();
    let rows = [("Ann,Ben", 4), ("Ben,Ann", 3), ("Cy,Ben", 3)];
    dir.save("a.csv", numbered("ballot,Rank 1,Rank 2", &rows));
    let lines = output_lines(&dir, &format!("certify a.csv --rule instant-runoff {OWN_RULE} --lot Cy -q"));
    assert_like(lines.join("\n"), "@headline-elected(option=Ben)\n@stand-lot(options=Ben and Cy)");
    dir.save("a.csv", numbered("ballot,Rank 1,Rank 2", &[("Ann,Ben", 3), ("Ben,Ann", 3)]));
    let lines = output_lines(&dir, "certify a.csv --rule instant-runoff --date 2024-06-09 --out two --lot Ben -q");
    assert_like(lines.join("\n"), "@headline-elected-by-lot(option=Ben)");
}

#[test]
fn yes_is_not_called_elected() {
    let dir = Workdir::new();
    dir.save("a.csv", "Chair,Budget\nAnn,Yes\nAnn,Yes\nBob,No\n");
    let lines = output_lines(
        &dir,
        &format!(
            "certify a.csv --rule plurality --rule Budget=plurality --seats 1 {OWN_RULE} --column choice=1,2 --steps"
        ),
    );
    assert_once(
        &lines,
        &["@headline-office(title=Chair, options=Ann, options-plural=one) @headline-answer(title=Budget, option=Yes)"],
    );
    for text in [lines.join("\n"), page(&dir)] {
        assert!(
            !text.contains("Yes is elected") && !text.contains("elected No") && !text.contains("stations."),
            "{text}"
        );
    }
}

#[test]
fn questions_are_listed_below_headline() {
    let dir = Workdir::new();
    dir.save("a.csv", "Budget,Statute\nYes,No\nYes,No\nNo,Yes\n");
    let lines = output_lines(&dir, &format!("certify a.csv --column choice=1-2 --rule question {OWN_RULE} -q"));
    assert_like(
        lines.join("\n"),
        [
            "@headline-questions(adopted=1, all=2)",
            "@headline-question-adopted(title=Budget)",
            "@headline-question-not-adopted(title=Statute)",
        ]
        .join("\n"),
    );
}

#[test]
fn error_names_original_file() {
    let dir = Workdir::new();
    dir.save("sum.csv", "station,in_boxes,invalid,Ash,Elm\n1,709,8,400,300\n");
    let refused = dir.certify_error("sum.csv --kind president --date 1999-01-10", 3);
    assert!(refused.contains("--> sum.csv:2") && !refused.contains("toml"), "{refused}");
    dir.save("sum.csv", "station,in_boxes,invalid,Ash,Elm\n1,708,8,400,300\n");
    dir.stdout("certify sum.csv --kind president --date 1999-01-10 --out out");
}

#[test]
fn report_starts_with_turnout_and_keeps_colours_stable() {
    let dir = with_example("president");
    dir.stdout(&format!("{PRESIDENT} --voters 800"));
    let english = page(&dir);
    let (first_screen, _) = english.split_once("</header>").unwrap();
    for fact in ["<b>800</b> voters", "<b>460</b> ballots", "<b>7</b> spoilt", "<b>57.50%</b> turnout"] {
        assert!(first_screen.contains(fact), "{fact}");
    }
    for (name, colour) in [("Akhmetov", 1), ("Berikova", 2)] {
        let dot = format!("<i class=\"dot p{colour}\" aria-hidden=\"true\"></i>{name}");
        assert_eq!(english.matches(&dot).count(), 2, "{name} in both rounds");
    }
    assert!(!dir.read("out/report.html").contains("<td>ballots</td>"), "the law is told in words");
}

#[test]
fn ranked_shares_are_first_preferences() {
    let dir = Workdir::new();
    dir.save("a.csv", numbered("ballot,Rank 1,Rank 2", &[("Ash,Birch", 9), ("Birch,Ash", 7), ("Cedar,Birch", 4)]));
    dir.stdout(&format!("certify a.csv --rule instant-runoff {OWN_RULE}"));
    let english = page(&dir);
    let (bars, _) = english.split_once("</table>").unwrap();
    let shares: Vec<&str> = bars.split("number share\">").skip(1).filter_map(|rest| rest.split('<').next()).collect();
    assert_eq!(shares, ["35.00%", "45.00%", "20.00%"]);
    assert!(bars.contains_like("@ranked-mark-elected(round=2, votes=11)"), "{bars}");
    dir.stdout("protocol out --lang en");
    let protocol = dir.read("out-protocol.html");
    assert!(!protocol.contains("Office") && !protocol.contains("Transferred"), "{protocol}");
}

#[test]
fn protocol_contains_only_signable_content() {
    let dir = with_example("president");
    dir.stdout(&format!("{PRESIDENT} --voters 800"));
    dir.stdout("protocol out --lang en");
    let protocol = dir.read("out-protocol.html");
    let parts = [
        "@account-on_list()",
        "57.50%",
        "<b>239</b>",
        "@headline-president(option=Berikova)",
        "@protocol-signatures()",
    ];
    assert_in_order(&protocol, &parts);
    let last = protocol.split("<section").find(|section| section.contains_like(parts[4])).unwrap();
    assert!(last.contains_like(parts[3]), "the signatures stand with the decision");
    for unfit in ["not signed", "the record is valid", "@account-blank()"] {
        assert!(!protocol.contains_like(unfit), "{unfit}");
    }
}

#[test]
fn protocol_error_uses_one_language() {
    let dir = with_example("president");
    dir.stdout(PRESIDENT);
    let refused = dir.save("out/notes.txt", "").run("protocol out --lang ru", &[]).stderr;
    assert!(refused.contains("notes.txt") && !refused.contains("expected"), "{refused}");
}

#[test]
fn short_help_fits_screen_and_long_help_is_complete() {
    let dir = Workdir::new();
    let short = dir.stdout("certify -h");
    assert!(short.lines().count() <= 40 && short.contains("--second-round"), "{short}");
    assert!(dir.stdout("certify --help").contains("--merge-small"));
}

#[test]
fn one_problem_gives_one_leading_message() {
    let dir = Workdir::new();
    dir.save("a.csv", "candidate,votes\nAsh,50\nElm,5O\n");
    let refused = dir.run("certify a.csv --kind president --date 1999-01-10", &[]).stderr;
    assert!(refused.starts_like("error[votes-not-a-number]: @finding-votes-not-a-number(cell=5O)\n"), "{refused}");
    assert!(!refused.contains("Line 3"), "{refused}");
    let counted = dir.run("tally a.csv --kind president --law 1998", &[]);
    let counted = counted.stderr + &counted.stdout;
    assert!(counted.matches("error[").count() == 1 && counted.contains("Found 1 error."), "{counted}");

    dir.save("b.csv", "Precinct,Ash,Elm\n1,,950\n2,1240,1130\n3,1402,777\n");
    let asked = dir.certify_error("b.csv --rule plurality --seats 1 --date 2024-06-09", 2);
    assert_eq!(asked.matches("“Ash”").count(), 1, "{asked}");
}

#[test]
fn notes_are_not_repeated() {
    let dir = Workdir::new();
    dir.save("a.csv", "ballot,Voted for,scanner\n1,Ash,a\n2,Elm,a\n3,Ash,a\n4,Ash,a\n5,Elm,a\n");
    let output = dir.output("certify a.csv --kind president --date 2024-01-10 --law 1998");
    for once in ["“Voted for”", "Read by header", "“scanner”", "day of voting"] {
        assert_eq!(output.matches(once).count(), 1, "{once}\n{output}");
    }
}
