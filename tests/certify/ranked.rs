//! Tests ranked ballots from files to a result, and the commands that must not fall back to first preferences.

use std::fmt::Write as _;
use std::fs;

use saylau_testing::Like;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::program::{Run, fixtures, saylau};

const RUNOFF: &str = "--rule instant-runoff --date 2024-06-09";

/// A temporary folder for commands. An argument that starts with `@` is a path inside it.
struct Folder(TempDir);

impl Folder {
    fn with(files: &[(&str, &str)]) -> Self {
        let folder = Self(tempfile::tempdir().unwrap());
        for (name, text) in files {
            fs::write(folder.0.path().join(name), text).unwrap();
        }
        folder
    }

    /// Creates the instant runoff with two lots, and applies `change` to its `election.toml`.
    fn with_runoff(change: impl Fn(String) -> String) -> Self {
        let read =
            |name| fs::read_to_string(fixtures().join("oddities/ranked-runoff-with-two-lots").join(name)).unwrap();
        Self::with(&[("election.toml", &change(read("election.toml"))), ("ballots.csv", &read("ballots.csv"))])
    }

    fn run(&self, command: &str) -> Run {
        saylau(
            command.split(' ').map(|word| word.strip_prefix('@').map_or(word.into(), |name| self.0.path().join(name))),
        )
    }

    fn output(&self, command: &str) -> String {
        let run = self.run(command);
        assert_eq!(run.code, Some(0), "{command}: {}", run.stderr);
        run.stdout
    }

    fn assert_fails(&self, command: &str, code: i32, expected: &str) {
        let run = self.run(command);
        assert!(
            run.code == Some(code) && run.stderr.replace(['\'', '"'], "").contains_like(expected),
            "{command}: {:?}, {}",
            run.code,
            run.stderr
        );
    }

    fn summary(&self, options: &str) -> Value {
        serde_json::from_str(&self.output(&format!("tally {options} --format rctab"))).unwrap()
    }

    fn json(&self, name: &str) -> Value {
        serde_json::from_slice(&fs::read(self.0.path().join(name)).unwrap()).unwrap()
    }
}

#[test]
fn record_has_paths_but_no_unused_preferences() {
    let folder = Folder::with_runoff(|toml| toml + "\n[secrecy]\nmin_ballots = 2\n");
    folder.output("certify @ --out @result");
    folder.output("verify @result --inputs @");
    let record = folder.json("result/record.json");
    let path = |ballots: u64, through: &[u64], end: &str| json!({ "ballots": ballots, "through": through, "end": end });
    let paths = [
        path(2, &[], "blank"),
        path(1, &[], "overvote"),
        path(8, &[0], "held"),
        path(5, &[1], "held"),
        path(3, &[2, 1], "held"),
        path(1, &[3], "overvote"),
        path(1, &[3], "skipped"),
        path(1, &[3, 2, 1], "held"),
        path(3, &[4, 1], "held"),
        path(1, &[5, 1], "held"),
    ];
    assert_eq!(record["sums"][0]["paths"], json!({ "nation": paths }));
    assert!(record.get("closeness").is_none());
    let findings = fs::read_to_string(folder.0.path().join("result/findings.csv")).unwrap();
    assert!(findings.contains_like("@finding-rare-paths(paths=5, bound=2)"), "{findings}");
    // An earlier export is replaced, including its summaries.
    for _ in 0..2 {
        folder.output("export @result --out @export");
    }
    assert_eq!(folder.json("export/rctab-1.json")["results"][4]["tally"], json!({ "Ash": "8", "Birch": "13" }));
    folder.output("protocol @result --lang en --out @protocol.html");
    let lots = [
        (
            "result/report.html",
            "Round 3. @step-ranked-tie(options=Cedar and Dogwood, round=3) @step-decided-by-lot(date-any=yes)",
        ),
        ("protocol.html", "@stand-lot(options=Cedar and Dogwood)"),
    ];
    for (page, lot) in lots {
        let page = fs::read_to_string(folder.0.path().join(page)).unwrap();
        assert!(page.contains_like(lot), "{lot}");
    }
}

#[test]
fn result_is_independent_of_order_files_and_threads() {
    let names = ["Ash", "Birch", "Cedar", "Dogwood", "Elm", "undervote", "overvote"];
    let row = |n: usize| {
        format!("{n},P{},{},{},{}\n", n % 9, names[n * n % 61 % 5], names[n * n % 59 % 7], names[n % 53 % 7])
    };
    let table = |rows: &mut dyn Iterator<Item = usize>| {
        rows.map(row).fold("Cast Vote Record,Precinct,Rank 1,Rank 2,Rank 3\n".to_owned(), |table, row| table + &row)
    };
    let (all, late, early) = (table(&mut (0..3000)), table(&mut (1000..3000).rev()), table(&mut (0..1000)));
    let folder = Folder::with(&[("all.csv", &all), ("late.csv", &late), ("early.csv", &early)]);
    let rounds = |files: &str| {
        folder.summary(&format!("{files} --rule stv --method scotland --seats 2 --date 2024-06-09"))["results"].take()
    };
    let expected = rounds("@all.csv --threads 1");
    assert!(expected.as_array().unwrap().len() > 2);
    assert_eq!(rounds("@all.csv --threads 4"), expected);
    assert_eq!(rounds("@late.csv @early.csv --threads 3"), expected);
}

#[test]
fn duplicate_ballot_transfers_no_vote() {
    let mut table = "Cast Vote Record,Precinct,Rank 1,Rank 2\n".to_owned();
    for (number, ranks) in
        (1..).zip([["Ash,undervote"; 10].as_slice(), &["Birch,undervote"; 9], &["Cedar,Birch"; 2]].concat())
    {
        writeln!(table, "{number},North,{ranks}").unwrap();
    }
    let folder = Folder::with(&[("cvr.csv", &(table + "21,North,Cedar,Ash\n"))]);
    let run = folder.run(&format!("tally @cvr.csv {RUNOFF} --format rctab"));
    let summary: serde_json::Value = serde_json::from_str(&run.stdout).unwrap();
    assert_eq!((run.code, &summary["results"][1]["tally"]), (Some(3), &json!({ "Ash": "10", "Birch": "11" })));
    assert!(!run.stdout.contains("elected"), "{}", run.stdout);
}

#[test]
fn tie_suggests_lot_and_lot_requires_tie() {
    let folder = Folder::with_runoff(|toml| toml);
    let tally = format!("tally @ballots.csv {RUNOFF}");
    let tied = folder.run(&tally);
    assert!(tied.code == Some(3) && tied.stdout.trim_end().ends_with("--date 2024-06-09 --lot NAME"));
    folder.assert_fails(&format!("{tally} --lot Fir --format rctab"), 3, "@draw-lot-elimination(names=Cedar; Dogwood)");
    assert_eq!(folder.run(&format!("{tally} --format rctab")).stdout, "");
    assert!(
        folder.output(&format!("{tally} --lot Fir --lot Dogwood")).contains_like("@headline-elected(option=Birch)")
    );
    folder.assert_fails(&format!("{tally} --lot Ash"), 2, "@lot-names-nobody(names=Cedar; Dogwood; Fir)");
    folder.assert_fails(&format!("{tally} --lot Fir --lot Dogwood --lot Ash"), 2, "@decision-unused()");
}

#[test]
fn single_choice_ballots_are_rejected() {
    let rows = (1..=30)
        .map(|number| format!("{number},North,{}\n", ["Ash", "Ash", "Birch"][number % 3]))
        .collect::<Vec<_>>()
        .concat();
    for header in ["Cast Vote Record,Precinct,Mayor", "ballot,station,choice"] {
        let folder = Folder::with(&[("ballots.csv", &format!("{header}\n{rows}"))]);
        folder.assert_fails(&format!("certify @ballots.csv {RUNOFF}"), 3, "@word-account-preferences()");
    }
}

#[test]
fn inapplicable_options_are_rejected() {
    let folder = Folder::with_runoff(|toml| toml);
    for (options, expected) in [
        ("--rule stv --seats 2", "@stv-method-missing()"),
        ("--rule stv --method scotland", "@seats-missing()"),
        ("--rule stv --method portland --seats 2 --batch", "@option-unused-by-rule(by=--rule stv, option=--batch)"),
        ("--rule instant-runoff --seats 2", "@instant-runoff-one-seat()"),
        ("--rule plurality --seats 1 --until-two", "@option-requires-ranked(option=until-two)"),
        ("--rule party-list --seats 3 --method scotland", "@method-requires-stv()"),
        ("--rule plurality --seats 1 --format rctab", "@rctab-needs-ranked-rule()"),
    ] {
        folder.assert_fails(&format!("tally @ballots.csv --date 2024-06-09 {options}"), 2, expected);
    }
    for (line, with, expected) in [
        ("kind = \"custom\"", "kind = \"custom\"\nranks = \"first\"", "@key-unused-in-ranked(key=ranks)"),
        ("kind = \"custom\"", "kind = \"custom\"\nvotes_each = 2", "@key-unused-in-ranked(key=votes_each)"),
        ("date = 2024-06-09", "date = 2024-06-09\npart = \"North\"", "@ranked-from-parts()"),
        ("role = \"write-in\"", "role = \"against-all\"", "@ranked-against-all()"),
        ("\"instant-runoff\"", "\"stv\", method = \"d-hondt\", seats = 2", "scotland, portland"),
    ] {
        Folder::with_runoff(|toml| toml.replacen(line, with, 1)).assert_fails("certify @ --out @result", 2, expected);
    }
}

#[test]
fn audits_and_corrections_reject_ranked_count() {
    let folder = Folder::with_runoff(|toml| toml);
    folder.output("certify @ --out @result");
    folder.assert_fails("audit plan @result", 2, "@sample-multiple-marks()");
    let folder = Folder::with_runoff(|toml| toml + "\n[corrections]\nfile = \"corrections.csv\"\n");
    let corrections =
        "date,author,reason,contest,station,figure,old,new\n2024-06-11,Commission,Recount,seat,North,Ash,7,9\n";
    fs::write(folder.0.path().join("corrections.csv"), corrections).unwrap();
    folder.assert_fails("certify @ --out @result", 2, "@ranked-not-correctable()");
}

#[test]
fn blt_accepts_any_name_quoting() {
    for names in [
        "Ash\nBirch (Ind)\nWard 1",
        "\"Ash\" \"Party\"\r\n\"Birch (Ind)\" \"\"\r\n\"Ward 1\"",
        "\"\"\"Ash\"\" \"\"Party\"\"\",\n\"\"\"Birch (Ind)\"\"\",\nWard 1,",
        "\"Ash\" \"Birch (Ind)\" \"Ward 1\"",
    ] {
        let folder = Folder::with(&[(
            "ward.txt",
            &format!("# A ward\n2 1\n3 1 2 0\n(b) 2 - 2 0 # late\n1 1=2 0\n0\n{names}\n"),
        )]);
        let summary = folder.summary(&format!("@ward.txt {RUNOFF}"));
        assert_eq!(summary["results"][0]["tally"], json!({ "Ash": "3", "Birch (Ind)": "2" }), "{names}");
        assert_eq!(summary["results"][0]["inactiveBallots"]["overvotes"], "1");
    }
}

#[test]
fn malformed_blt_reports_line() {
    for (rest, expected) in [
        ("1.5 2 0\n0\nAsh\nBirch", "`1.5`"),
        ("1 3 0\n0\nAsh\nBirch", "@blt-candidate-unknown(number=3)"),
        ("1 2 1\n0\nAsh\nBirch", "@blt-line-unterminated()"),
        ("1 2 0", "@blt-end-missing()"),
        ("0\nAsh", "@blt-name-count()"),
        ("0\nAsh\nAsh", "@blt-name-count()"),
    ] {
        let folder = Folder::with(&[("ward.blt", &format!("2 1\n3 1 2 0\n{rest}\n"))]);
        folder.assert_fails(&format!("tally @ward.blt {RUNOFF}"), 2, expected);
        folder.assert_fails(&format!("tally @ward.blt {RUNOFF}"), 2, "ward.blt:3");
    }
}

/// Ballots as pairs of candidate and rank. Of Cedar's four, three transfer to Birch and one ends at an overvote.
const MARKED: [(usize, &[(usize, u64)]); 4] =
    [(6, &[(0, 1)]), (5, &[(1, 1)]), (3, &[(2, 1), (2, 2), (2, 3), (1, 4)]), (1, &[(2, 1), (0, 2), (1, 2), (1, 3)])];

fn marked() -> impl Iterator<Item = (&'static [(usize, u64)], u64)> {
    MARKED.into_iter().flat_map(|(times, marks)| std::iter::repeat_n(marks, times)).zip(1..)
}

fn assert_all_marks_count(folder: &Folder) {
    let last = folder.summary(&format!("@ {RUNOFF}"))["results"][1].take();
    assert_eq!(
        (&last["tally"], &last["inactiveBallots"]["overvotes"]),
        (&json!({ "Ash": "6", "Birch": "8" }), &json!("1"))
    );
}

#[test]
fn dominion_repeated_name_is_not_skipped_rank() {
    let session = |(marks, number): (&[(usize, u64)], u64)| {
        let mark = |(who, rank): &(usize, u64)| json!({ "CandidateId": who + 1, "Rank": rank, "IsAmbiguous": false, "IsVote": matches!(rank, 1 | 4) });
        let contest = json!({ "Id": 1, "Marks": marks.iter().map(mark).collect::<Vec<_>>() });
        json!({ "TabulatorId": 1, "BatchId": 1, "RecordId": number, "Original": { "IsCurrent": true, "Cards": [{ "Id": 1, "Contests": [contest] }] } })
    };
    let candidates = [(1, "Ash"), (2, "Birch"), (3, "Cedar")]
        .map(|(id, name)| json!({ "Description": name, "Id": id, "ContestId": 1 }));
    assert_all_marks_count(&Folder::with(&[
        ("ContestManifest.json", r#"{"List": [{"Description": "Mayor", "Id": 1, "VoteFor": 1, "NumOfRanks": 4}]}"#),
        ("CandidateManifest.json", &json!({ "List": candidates }).to_string()),
        ("CvrExport_1.json", &json!({ "Sessions": marked().map(session).collect::<Vec<_>>() }).to_string()),
    ]));
}

#[test]
fn nist_unallocated_later_preferences_count() {
    let names = ["Ash", "Birch", "Cedar"];
    let record = |(marks, number): (&[(usize, u64)], u64)| {
        let selection = |&(who, rank): &(usize, u64)| {
            let position = json!({ "HasIndication": "yes", "IsAllocable": if rank == 1 { "yes" } else { "no" }, "NumberVotes": 1, "Rank": rank });
            json!({ "ContestSelectionId": names[who], "SelectionPosition": [position] })
        };
        let contest =
            json!({ "ContestId": "mayor", "CVRContestSelection": marks.iter().map(selection).collect::<Vec<_>>() });
        json!({ "@type": "CVR.CVR", "UniqueId": number.to_string(), "CurrentSnapshotId": "s", "CVRSnapshot": [{ "@id": "s", "CVRContest": [contest] }] })
    };
    let selections = names.map(|name| json!({ "@id": name, "CandidateIds": [format!("c-{name}")] }));
    let election = json!({
        "Candidate": names.map(|name| json!({ "@id": format!("c-{name}"), "Name": name })),
        "Contest": [{ "@id": "mayor", "Name": "Mayor", "VoteVariation": "rcv", "ContestSelection": selections }],
    });
    let report = json!({ "@type": "CVR.CastVoteRecordReport", "CVR": marked().map(record).collect::<Vec<_>>(), "Election": [election] });
    assert_all_marks_count(&Folder::with(&[("cvr.json", &report.to_string())]));
}

#[test]
fn form_overvote_is_not_skipped_rank() {
    let ranks = [["Ash,,"; 6].as_slice(), &["Birch,,"; 5], &["Cedar,Birch,"; 3], &["Cedar,overvote,Birch"]].concat();
    let mut table = "Timestamp,Email Address,First choice,Second choice,Third choice\n".to_owned();
    for (number, ranks) in (10..).zip(ranks) {
        writeln!(table, "2024-06-09 10:{number}:00,voter{number}@example.org,{ranks}").unwrap();
    }
    assert_all_marks_count(&Folder::with(&[("answers.csv", &table)]));
}

/// Ash has 8 first preferences, Birch 7 and Cedar 5. All of Cedar's transfer to Birch, who then has 12.
const ELECTORATE: [(usize, &[usize]); 5] = [(5, &[0]), (3, &[0, 2, 1]), (7, &[1, 2]), (3, &[2, 1]), (2, &[2, 1, 0])];
const NAMES: [&str; 3] = ["Ash", "Birch", "Cedar"];

/// Builds a table of `ELECTORATE`. `lines` formats each ballot from its number and ranking.
fn electorate(header: &str, lines: impl Fn(usize, &[usize]) -> Vec<String>) -> String {
    let ballots = ELECTORATE.into_iter().flat_map(|(times, ranking)| std::iter::repeat_n(ranking, times));
    let lines = ballots.enumerate().flat_map(|(number, ranking)| lines(number + 1, ranking));
    lines.fold(format!("{header}\n"), |table, line| table + &line + "\n")
}

/// Builds a table with one row per ballot: the output of `before`, then three cells.
fn side_by_side(header: &str, before: impl Fn(usize) -> String, cell: impl Fn(usize, &[usize]) -> String) -> String {
    electorate(header, |number, ranking| vec![before(number) + &[0, 1, 2].map(|at| cell(at, ranking)).join(",")])
}

fn name_at(rank: usize, ranking: &[usize]) -> String {
    ranking.get(rank).map_or("", |who| NAMES[*who]).to_owned()
}

/// Returns a formatter for a candidate's rank, counted from `first`, or `none` if unranked.
fn rank_of(first: usize, none: &str) -> impl Fn(usize, &[usize]) -> String {
    move |who, ranking| {
        ranking.iter().position(|one| *one == who).map_or(none.to_owned(), |at| (at + first).to_string())
    }
}

#[track_caller]
fn assert_elects_birch(text: &str, options: &str) {
    let rounds = Folder::with(&[("ballots.txt", text)]).summary(&format!("@ballots.txt {RUNOFF}{options}"));
    let [first, second] = [0, 1].map(|round| &rounds["results"][round]["tally"]);
    assert_eq!(first, &json!({ "Ash": "8", "Birch": "7", "Cedar": "5" }), "{text}");
    assert_eq!(second, &json!({ "Ash": "8", "Birch": "12" }), "{text}");
}

#[track_caller]
fn assert_rejected(text: &str, expected: &str) {
    Folder::with(&[("ballots.txt", text)]).assert_fails(&format!("tally @ballots.txt {RUNOFF}"), 2, expected);
}

/// Formats `ELECTORATE` as BLT, with `before` ahead of each ranking and `behind` after the ballots.
fn blt(before: impl Fn(usize) -> String, behind: &str) -> String {
    let line = |number, ranking: &[usize]| {
        vec![ranking.iter().fold(before(number), |line, who| format!("{line} {}", who + 1)) + " 0"]
    };
    electorate("3 1", line) + "0\n" + behind
}

const QUOTED: &str = "\"Ash\"\n\"Birch\"\n\"Cedar\"\n\"Chair\"\n";

#[test]
fn blt_is_tokenised() {
    let plain = blt(|_| "1".to_owned(), QUOTED);
    assert_elects_birch(&plain.replace('\n', " ").replace(" \"C", "\n\"C"), "");
    assert_elects_birch(&plain.replace(" 0\n", " /* a remark */ 0 # another\n"), "");
    assert_elects_birch(&blt(|number| format!("(ballot {number})"), QUOTED), "");
    assert_elects_birch(&blt(|number| format!("(b{number}) 1"), QUOTED), "");
    assert_elects_birch(&blt(|_| "1".to_owned(), "\"Ash\" \"Birch\"\n\"Cedar\"\n\"Chair\"\n"), "");
    let options =
        "4 1\n[nick a b c d]\n[withdrawn d]\n8 a 0\n7 d b 0\n5 c b 0\n0\n\"Ash\" \"Birch\" \"Cedar\" \"Elm\" \"Chair\"";
    assert_elects_birch(options, "");
    assert_rejected(&options.replace("withdrawn", "excluded"), "@blt-option-unknown()");
}

#[test]
fn blt_content_is_never_dropped_or_guessed() {
    let plain = blt(|_| "1".to_owned(), QUOTED);
    assert_rejected(&plain.repeat(2), "@blt-ballots-after-end()");
    assert_rejected("2 1\n3 1 0\n0\n\"Ash\" \"Birch\"\n\"Chair\"\n\"Minutes\"\n", "@blt-name-ambiguous()");
    assert_rejected("3 1\n(a) 1 2 0\n(b) 1 3 0\n0\nAsh\nBirch\nCedar\nChair\n", "@blt-id-ambiguous()");
    for (text, expected) in [
        (plain.replace("\"Cedar\"\n", ""), "“Chair” is the title"),
        (plain.replace("3 1\n", "3 1\n[tie 3 2 1]\n"), "@blt-option-ignored(option=[tie 3 2 1])"),
        (blt(|number| format!("(b{})", number % 19), QUOTED), "@finding-ballot-repeated()"),
    ] {
        let run = Folder::with(&[("ward.blt", &text)]).run(&format!("tally @ward.blt {RUNOFF}"));
        assert!(run.output().contains_like(expected), "{}", run.output());
    }
}

#[test]
fn stored_election_keeps_handling_of_ids_and_gaps() {
    // As 0.3.0 read it, Ash has 4 and Birch 3, and Cedar's 2 pass the gap.
    let folder =
        Folder::with(&[("ward.blt", "3 1\n(a) 4 1 0\n(b) 3 2 0\n(c) 2 3 - 2 0\n0\nAsh\nBirch\nCedar\nChair\n")]);
    let toml = "id = \"ward\"\ndate = 2024-06-09\ntitle = \"Ward\"\n[[contest]]\nid = \"chair\"\nkind = \"custom\"\n\
        rule = { rule = \"stv\", method = \"scotland\", seats = 1 }\noption = [{ id = \"Ash\" }, { id = \"Birch\" }, { id = \"Cedar\" }]\n\
        [[source]]\nkind = \"ballots\"\nlayout = \"cvr\"\ncontest = \"chair\"\nfiles = [\"ward.blt\"]\n[source.columns]\n";
    fs::write(folder.0.path().join("election.toml"), toml).unwrap();
    assert!(folder.output("certify @ --out @result").contains_like("@headline-elected(option=Birch)"));
}

#[test]
fn scottish_ballot_ends_at_gap() {
    let folder = Folder::with(&[("ward.blt", "3 1\n4 1 0\n3 2 0\n2 3 - 2 0\n0\nAsh\nBirch\nCedar\nChair\n")]);
    let tally = "tally @ward.blt --rule stv --method scotland --date 2024-06-09";
    assert!(folder.output(tally).contains_like("@headline-elected(option=Ash)"));
    assert!(folder.output(&format!("{tally} --skipped-ranks 1")).contains_like("@headline-elected(option=Birch)"));
}

#[test]
fn name_is_same_candidate_at_every_rank() {
    let numbered = |rank: usize, ranking: &[usize]| match (name_at(rank, ranking), rank) {
        (name, 0) => format!("{name} (547{})", ranking[0]),
        (name, _) => name,
    };
    let header = "Cast Vote Record,Precinct,Mayor 1st Choice,Mayor 2nd Choice,Mayor 3rd Choice";
    assert_elects_birch(&side_by_side(header, |number| format!("{number},North,"), numbered), "");
    let typed = side_by_side("1st choice,2nd choice,3rd choice", |_| String::new(), name_at);
    let typed = typed.replace(",Birch", ",Ben Birch");
    assert_rejected(&typed, "--same Ben Birch=Birch");
}

#[test]
fn ballot_rows_are_grouped_by_shared_key() {
    let rows = |header: &str, first: usize, key: &dyn Fn(usize) -> String| {
        electorate(header, |number, ranking| {
            (first..).zip(ranking).map(|(rank, who)| format!("{}{rank},{}", key(number), NAMES[*who])).collect()
        })
    };
    for (first, options) in [(0, " --confirm reading=from-zero"), (1, "")] {
        assert_elects_birch(&rows("ballot_id,rank,choice", first, &|number| format!("B-{number},")), options);
        assert_elects_birch(
            &rows("ballot_id,rank,choice", first, &|number| format!("000001-00-{number:04},")),
            options,
        );
        assert_elects_birch(&rows("voter,rank,choice", first, &|number| format!("v{number}@club.example,")), options);
        let anew = |number: usize| format!("P{},B-{},", number % 2, number / 2);
        assert_elects_birch(&rows("precinct,ballot,rank,choice", first, &anew), options);
    }
    assert_rejected(&rows("ballot_id,rank,choice", 0, &|number| format!("B-{number},")), "@ask-zero-rank()");
    assert_elects_birch(&rows("ref,preference,candidate", 1, &|number| format!("k{number}z,")), " --column ballot=ref");
    let plain = rows("ballot_id,rank,choice", 1, &|number| format!("B-{number},"));
    assert_elects_birch(&plain.replace(",1,", ",1st,").replace(",2,", ",2nd,").replace(",3,", ",3rd,"), "");
    assert_rejected(&rows("rank,choice", 1, &|_| String::new()), "@ask-ballot-id-column()");
}

#[test]
fn common_rank_column_layouts_are_read() {
    let member = |number| format!("Member {number},");
    for (first, none) in [(1, "*"), (1, "-1"), (1, "x"), (1, "0"), (0, "")] {
        assert_elects_birch(&side_by_side("Voter,Ash,Birch,Cedar", member, rank_of(first, none)), " --column rank=2-4");
    }
    assert_elects_birch(&side_by_side("Voter,Ash,Birch,Cedar", member, rank_of(1, "*")), "");
    for header in ["Voter,CHAIR[1],CHAIR[2],CHAIR[3]", "Voter,rank0,rank1,rank2"] {
        assert_elects_birch(&side_by_side(header, member, name_at), "");
    }
    let year = |number: usize| format!("5/6/2024 9:{number:02}:00,{},", ["Junior", "Senior"][number % 2]);
    assert_elects_birch(&side_by_side("Timestamp,Your year,1st choice,2nd choice,3rd choice", year, name_at), "");
}

#[test]
fn number_in_rank_column_is_candidate() {
    let number = |rank: usize, ranking: &[usize]| ranking.get(rank).map_or(0, |who| who + 1).to_string();
    let names = " --same 0=- --same 1=Ash --same 2=Birch --same 3=Cedar";
    assert_elects_birch(&side_by_side("1st choice,2nd choice,3rd choice", |_| String::new(), number), names);
    let unclear = side_by_side("Choice 1,Choice 2,Choice 3", |_| String::new(), number);
    assert_rejected(&unclear, "--column preference=1-3");
    assert_elects_birch(&unclear, &format!(" --column preference=1-3{names}"));
}

#[test]
fn column_per_voter_is_rejected() {
    assert_rejected("Candidate,Al,Bo,Cy,Di\nAsh,1,2,1,3\nBirch,2,1,3,1\nCedar,3,3,2,2\n", "@ranks-transposed()");
}

#[test]
fn many_spoilt_ballots_are_a_question() {
    let points = |who: usize, ranking: &[usize]| match ranking.iter().position(|one| *one == who) {
        Some(0) => "3",
        Some(1) if ranking[0] == 2 => "2",
        _ => "1",
    };
    let table = side_by_side("Ash,Birch,Cedar", |_| String::new(), |who, ranking| points(who, ranking).to_owned());
    assert_rejected(&table, "@ask-irregular-ranks(odd=15, all=20)");
    assert_rejected(&table, "--same 3=1 --same 2=2 --same 1=3");
    assert_elects_birch(&table, " --same 3=1 --same 2=2 --same 1=3");
}

#[test]
fn single_cell_can_hold_ranking() {
    let line = |number, ranking: &[usize]| {
        vec![format!("{number},{}", ranking.iter().map(|who| NAMES[*who]).collect::<Vec<_>>().join(" > "))]
    };
    assert_elects_birch(&electorate("ballot,ranking", line), "");
}
