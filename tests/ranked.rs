//! Ranked ballots from their files to a result, and all that refuses to answer from first preferences.

use std::fmt::Write as _;
use std::fs;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::program::{Run, fixtures, saylau};

const RUNOFF: &str = "--rule instant-runoff --date 2024-06-09";

/// A folder in which commands are run; `@` before a word makes it a path there.
struct Place(TempDir);

impl Place {
    fn with(files: &[(&str, &str)]) -> Self {
        let place = Self(tempfile::tempdir().unwrap());
        for (name, text) in files {
            fs::write(place.0.path().join(name), text).unwrap();
        }
        place
    }

    /// The instant runoff with two lots, with a change of its `election.toml`.
    fn of_runoff(change: impl Fn(String) -> String) -> Self {
        let read =
            |name| fs::read_to_string(fixtures().join("oddities/ranked-runoff-with-two-lots").join(name)).unwrap();
        Self::with(&[("election.toml", &change(read("election.toml"))), ("ballots.csv", &read("ballots.csv"))])
    }

    fn run(&self, command: &str) -> Run {
        saylau(
            command.split(' ').map(|word| word.strip_prefix('@').map_or(word.into(), |name| self.0.path().join(name))),
        )
    }

    fn printed(&self, command: &str) -> String {
        let run = self.run(command);
        assert_eq!(run.code, Some(0), "{command}: {}", run.stderr);
        run.stdout
    }

    fn refuses(&self, command: &str, code: i32, said: &str) {
        let run = self.run(command);
        assert!(run.code == Some(code) && run.stderr.contains(said), "{command}: {:?}, {}", run.code, run.stderr);
    }

    fn summary(&self, options: &str) -> Value {
        serde_json::from_str(&self.printed(&format!("tally {options} --format rctab"))).unwrap()
    }

    fn json(&self, name: &str) -> Value {
        serde_json::from_slice(&fs::read(self.0.path().join(name)).unwrap()).unwrap()
    }
}

#[test]
fn the_record_has_paths_and_no_preference_that_never_counted() {
    let place = Place::of_runoff(|toml| toml + "\n[secrecy]\nmin_ballots = 2\n");
    place.printed("certify @ --out @result");
    place.printed("verify @result --inputs @");
    let record = place.json("result/record.json");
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
    let findings = fs::read_to_string(place.0.path().join("result/findings.csv")).unwrap();
    assert!(findings.contains("5 paths were taken by fewer than 2 ballots."), "{findings}");
    // A former export is replaced, with its summaries.
    for _ in 0..2 {
        place.printed("export @result --out @export");
    }
    assert_eq!(place.json("export/rctab-1.json")["results"][4]["tally"], json!({ "Ash": "8", "Birch": "13" }));
    place.printed("protocol @result --lang en --out @protocol.html");
    let lots = [
        ("result/report.html", "Round 3. Cedar and Dogwood are tied in round 3. Lot drawn on"),
        ("protocol.html", "A lot settled the tie between Cedar and Dogwood."),
    ];
    for (page, lot) in lots {
        let page = fs::read_to_string(place.0.path().join(page)).unwrap();
        assert!(page.contains(lot), "{lot}");
    }
}

#[test]
fn the_order_of_ballots_their_files_and_the_threads_change_nothing() {
    let names = ["Ash", "Birch", "Cedar", "Dogwood", "Elm", "undervote", "overvote"];
    let row = |n: usize| {
        format!("{n},P{},{},{},{}\n", n % 9, names[n * n % 61 % 5], names[n * n % 59 % 7], names[n % 53 % 7])
    };
    let table = |rows: &mut dyn Iterator<Item = usize>| {
        rows.map(row).fold("Cast Vote Record,Precinct,Rank 1,Rank 2,Rank 3\n".to_owned(), |table, row| table + &row)
    };
    let (all, late, early) = (table(&mut (0..3000)), table(&mut (1000..3000).rev()), table(&mut (0..1000)));
    let place = Place::with(&[("all.csv", &all), ("late.csv", &late), ("early.csv", &early)]);
    let rounds = |files: &str| {
        place.summary(&format!("{files} --rule stv --method scotland --seats 2 --date 2024-06-09"))["results"].take()
    };
    let expected = rounds("@all.csv --threads 1");
    assert!(expected.as_array().unwrap().len() > 2);
    assert_eq!(rounds("@all.csv --threads 4"), expected);
    assert_eq!(rounds("@late.csv @early.csv --threads 3"), expected);
}

#[test]
fn a_ballot_whose_number_stands_twice_moves_no_vote() {
    let mut table = "Cast Vote Record,Precinct,Rank 1,Rank 2\n".to_owned();
    for (number, ranks) in
        (1..).zip([["Ash,undervote"; 10].as_slice(), &["Birch,undervote"; 9], &["Cedar,Birch"; 2]].concat())
    {
        writeln!(table, "{number},North,{ranks}").unwrap();
    }
    let place = Place::with(&[("cvr.csv", &(table + "21,North,Cedar,Ash\n"))]);
    assert_eq!(
        place.summary(&format!("@cvr.csv {RUNOFF}"))["results"][1]["tally"],
        json!({ "Ash": "10", "Birch": "11" })
    );
}

#[test]
fn a_tie_names_the_command_with_its_lot_and_a_lot_must_answer_a_tie() {
    let place = Place::of_runoff(|toml| toml);
    let tally = format!("tally @ballots.csv {RUNOFF}");
    assert!(place.printed(&tally).trim_end().ends_with("--date 2024-06-09 --lot NAME"));
    place.refuses(&format!("{tally} --lot Fir --format rctab"), 3, "who is eliminated: Cedar; Dogwood.");
    assert_eq!(place.run(&format!("{tally} --format rctab")).stdout, "");
    assert!(place.printed(&format!("{tally} --lot Fir --lot Dogwood")).contains("Birch is elected."));
    place.refuses(&format!("{tally} --lot Ash"), 2, "names none of the tied: Cedar; Dogwood; Fir");
    place.refuses(&format!("{tally} --lot Fir --lot Dogwood --lot Ash"), 2, "answers no tie");
}

#[test]
fn ballots_with_one_choice_decide_no_ranked_count() {
    let rows = (1..=30)
        .map(|number| format!("{number},North,{}\n", ["Ash", "Ash", "Birch"][number % 3]))
        .collect::<Vec<_>>()
        .concat();
    for header in ["Cast Vote Record,Precinct,Mayor", "ballot,station,choice"] {
        let place = Place::with(&[("ballots.csv", &format!("{header}\n{rows}"))]);
        place.refuses(&format!("certify @ballots.csv {RUNOFF}"), 3, "the preferences after the first");
    }
}

#[test]
fn options_that_the_rule_would_ignore_are_refused() {
    let place = Place::of_runoff(|toml| toml);
    for (options, said) in [
        ("--rule stv --seats 2", "add --method scotland or --method portland"),
        ("--rule stv --method scotland", "say how many seats there are"),
        ("--rule stv --method portland --seats 2 --batch", "--rule stv does not use --batch"),
        ("--rule instant-runoff --seats 2", "instant runoff fills one seat"),
        ("--rule plurality --seats 1 --until-two", "--until-two needs --rule instant-runoff"),
        ("--rule party-list --seats 3 --method scotland", "this method belongs to --rule stv"),
        ("--rule plurality --seats 1 --format rctab", "--format rctab needs"),
    ] {
        place.refuses(&format!("tally @ballots.csv --date 2024-06-09 {options}"), 2, said);
    }
    for (line, with, said) in [
        ("kind = \"custom\"", "kind = \"custom\"\nranks = \"first\"", "`ranks` has no meaning"),
        ("kind = \"custom\"", "kind = \"custom\"\nvotes_each = 2", "`votes_each` has no meaning"),
        ("date = 2024-06-09", "date = 2024-06-09\npart = \"North\"", "cannot be added up from parts"),
        ("role = \"write-in\"", "role = \"against-all\"", "no rule for votes against all"),
        ("\"instant-runoff\"", "\"stv\", method = \"d-hondt\", seats = 2", "scotland, portland"),
    ] {
        Place::of_runoff(|toml| toml.replacen(line, with, 1)).refuses("certify @ --out @result", 2, said);
    }
}

#[test]
fn audits_and_corrections_refuse_a_ranked_count() {
    let place = Place::of_runoff(|toml| toml);
    place.printed("certify @ --out @result");
    place.refuses("audit plan @result", 2, "a sample is not defined");
    let place = Place::of_runoff(|toml| toml + "\n[corrections]\nfile = \"corrections.csv\"\n");
    let corrections =
        "date,author,reason,contest,station,figure,old,new\n2024-06-11,Commission,Recount,seat,North,Ash,7,9\n";
    fs::write(place.0.path().join("corrections.csv"), corrections).unwrap();
    place.refuses("certify @ --out @result", 2, "no figure of it can be corrected");
}

#[test]
fn a_blt_file_is_read_however_its_names_are_written() {
    for names in [
        "Ash\nBirch (Ind)\nWard 1",
        "\"Ash\" \"Party\"\r\n\"Birch (Ind)\" \"\"\r\n\"Ward 1\"",
        "\"\"\"Ash\"\" \"\"Party\"\"\",\n\"\"\"Birch (Ind)\"\"\",\nWard 1,",
        "\"Ash\" \"Birch (Ind)\" \"Ward 1\"",
    ] {
        let place =
            Place::with(&[("ward.txt", &format!("# A ward\n2 1\n3 1 2 0\n(b) 2 - 2 0 # late\n1 1=2 0\n0\n{names}\n"))]);
        let summary = place.summary(&format!("@ward.txt {RUNOFF}"));
        assert_eq!(summary["results"][0]["tally"], json!({ "Ash": "3", "Birch (Ind)": "2" }), "{names}");
        assert_eq!(summary["results"][0]["inactiveBallots"]["overvotes"], "1");
    }
}

#[test]
fn a_broken_blt_file_is_refused_with_its_line() {
    for (rest, said) in [
        ("1.5 2 0\n0\nAsh\nBirch", "`1.5` is no number of ballots"),
        ("1 3 0\n0\nAsh\nBirch", "there is no candidate `3`"),
        ("1 2 1\n0\nAsh\nBirch", "does not end with 0"),
        ("1 2 0", "the ballots have no end"),
        ("0\nAsh", "not as many different names"),
        ("0\nAsh\nAsh", "not as many different names"),
    ] {
        let place = Place::with(&[("ward.blt", &format!("2 1\n3 1 2 0\n{rest}\n"))]);
        place.refuses(&format!("tally @ward.blt {RUNOFF}"), 2, said);
        place.refuses(&format!("tally @ward.blt {RUNOFF}"), 2, "ward.blt:3");
    }
}

/// Ballots by their marks, each a candidate and a rank. Of the four for Cedar, three go on to Birch and one ends at an overvote.
const MARKED: [(usize, &[(usize, u64)]); 4] =
    [(6, &[(0, 1)]), (5, &[(1, 1)]), (3, &[(2, 1), (2, 2), (2, 3), (1, 4)]), (1, &[(2, 1), (0, 2), (1, 2), (1, 3)])];

fn marked() -> impl Iterator<Item = (&'static [(usize, u64)], u64)> {
    MARKED.into_iter().flat_map(|(times, marks)| std::iter::repeat_n(marks, times)).zip(1..)
}

fn is_counted_by_all_marks(place: &Place) {
    let last = place.summary(&format!("@ {RUNOFF}"))["results"][1].take();
    assert_eq!(
        (&last["tally"], &last["inactiveBallots"]["overvotes"]),
        (&json!({ "Ash": "6", "Birch": "8" }), &json!("1"))
    );
}

#[test]
fn a_repeated_name_that_dominion_calls_no_vote_is_no_empty_rank() {
    let session = |(marks, number): (&[(usize, u64)], u64)| {
        let mark = |(who, rank): &(usize, u64)| json!({ "CandidateId": who + 1, "Rank": rank, "IsAmbiguous": false, "IsVote": matches!(rank, 1 | 4) });
        let contest = json!({ "Id": 1, "Marks": marks.iter().map(mark).collect::<Vec<_>>() });
        json!({ "TabulatorId": 1, "BatchId": 1, "RecordId": number, "Original": { "IsCurrent": true, "Cards": [{ "Id": 1, "Contests": [contest] }] } })
    };
    let candidates = [(1, "Ash"), (2, "Birch"), (3, "Cedar")]
        .map(|(id, name)| json!({ "Description": name, "Id": id, "ContestId": 1 }));
    is_counted_by_all_marks(&Place::with(&[
        ("ContestManifest.json", r#"{"List": [{"Description": "Mayor", "Id": 1, "VoteFor": 1, "NumOfRanks": 4}]}"#),
        ("CandidateManifest.json", &json!({ "List": candidates }).to_string()),
        ("CvrExport_1.json", &json!({ "Sessions": marked().map(session).collect::<Vec<_>>() }).to_string()),
    ]));
}

#[test]
fn later_preferences_count_although_a_record_of_nist_does_not_allocate_them_yet() {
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
    is_counted_by_all_marks(&Place::with(&[("cvr.json", &report.to_string())]));
}

#[test]
fn an_overvote_at_a_later_rank_of_a_form_is_no_empty_rank() {
    let ranks = [["Ash,,"; 6].as_slice(), &["Birch,,"; 5], &["Cedar,Birch,"; 3], &["Cedar,overvote,Birch"]].concat();
    let mut table = "Timestamp,Email Address,First choice,Second choice,Third choice\n".to_owned();
    for (number, ranks) in (10..).zip(ranks) {
        writeln!(table, "2024-06-09 10:{number}:00,voter{number}@example.org,{ranks}").unwrap();
    }
    is_counted_by_all_marks(&Place::with(&[("answers.csv", &table)]));
}
