//! What `docs/reference/cast-vote-records.md` says of each field, on a few ballots. Who has how many votes follows from the documents named there.

use saylau_tally::count::Account;
use saylau_tally::finding::Severity;

use crate::tally::{account, count, told};

/// A row of a table: its field, an export that shows it, and how that is counted.
type Row = (&'static str, Vec<(String, String)>, &'static str);

/// The votes, then the ballots without one and the doubts, where there are some.
fn counted(files: &[(String, String)]) -> String {
    let files: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    let tally = match count(&files) {
        Ok(tally) => tally,
        Err(error) => return error.to_string(),
    };
    let (blank, overvoted) = (account(&tally, Account::Blank), account(&tally, Account::Overvoted));
    let void = account(&tally, Account::Invalid).map(|all| all - blank.unwrap_or(0) - overvoted.unwrap_or(0));
    let ballots = [("blank", blank), ("overvoted", overvoted), ("invalid", void)];
    let ballots = ballots.into_iter().filter_map(|(name, number)| Some((name, number.filter(|number| *number > 0)?)));
    let doubts = tally.loaded.findings.iter().filter(|finding| finding.severity != Severity::Note);
    let mut said = told(&tally);
    said.extend(ballots.map(|(name, number)| format!("{name} {number}")));
    said.extend(doubts.map(|finding| finding.code.clone()));
    said.join("; ")
}

fn file(name: &str, text: impl Into<String>) -> (String, String) {
    (name.to_owned(), text.into())
}

/// An element with this content.
fn element(name: &str, content: &str) -> String {
    format!("<{name}>{content}</{name}>")
}

/// A report in the format of NIST; each record has one snapshot.
fn nist(of_contest: &str, snapshots: &[&str]) -> Vec<(String, String)> {
    let record = |snapshot: &&str| {
        format!(
            "<CVR><CurrentSnapshotId>s</CurrentSnapshotId><CVRSnapshot ObjectId=\"s\">{snapshot}</CVRSnapshot></CVR>"
        )
    };
    let records: String = snapshots.iter().map(record).collect();
    let choices = "<ContestSelection ObjectId=\"a\"><Selection>Ash</Selection></ContestSelection>\
                   <ContestSelection ObjectId=\"b\"><Selection>Beech</Selection></ContestSelection>";
    let contest = format!("<Contest ObjectId=\"c\">{choices}<Name>Mayor</Name>{of_contest}</Contest>");
    let report = format!("{records}<Election ObjectId=\"e\">{contest}</Election><Version>1.0.0</Version>");
    vec![file("cvr.xml", element("CastVoteRecordReport", &report))]
}

/// What a snapshot says of the contest.
fn contest(content: &str) -> String {
    element("CVRContest", &format!("<ContestId>c</ContestId>{content}"))
}

/// A mark with these members, beside a choice.
fn mark(choice: &str, members: &[(&str, &str)]) -> String {
    let members: String = members.iter().map(|(name, text)| element(name, text)).collect();
    let position = element("SelectionPosition", &members);
    element("CVRContestSelection", &format!("<ContestSelectionId>{choice}</ContestSelectionId>{position}"))
}

const SEEN: (&str, &str) = ("HasIndication", "yes");
const COUNTS: (&str, &str) = ("IsAllocable", "yes");
const VOID: (&str, &str) = ("IsAllocable", "no");
const UNKNOWN: (&str, &str) = ("IsAllocable", "unknown");

fn of_nist() -> Vec<Row> {
    let ash = contest(&mark("a", &[SEEN, COUNTS]));
    let beech = |members: &[(&str, &str)]| contest(&mark("b", members));
    let both = |marks: [&[(&str, &str)]; 2], rest: &str| {
        contest(&format!("{}{}{rest}", mark("a", marks[0]), mark("b", marks[1])))
    };
    let ranked = "<VoteVariation>rcv</VoteVariation><VotesAllowed>2</VotesAllowed>";
    let ranks =
        |name, ranks: [&str; 2]| both([&[SEEN, COUNTS, (name, ranks[0])], &[SEEN, COUNTS, (name, ranks[1])]], "");
    let two_readings = format!("{ash}</CVRSnapshot><CVRSnapshot ObjectId=\"r\">{}", beech(&[SEEN, COUNTS]));
    let written = element("CVRWriteIn", "<Text>Cy</Text>") + &element("HasIndication", "yes");
    let written = contest(&element("CVRContestSelection", &element("SelectionPosition", &written)));
    let behind = both([&[SEEN, COUNTS, ("Rank", "1")], &[SEEN, VOID, ("Rank", "2")]], "<Overvotes>1</Overvotes>");
    let first = both([&[SEEN, VOID, ("Rank", "1")], &[SEEN, VOID, ("Rank", "1")]], "<Status>overvoted</Status>");
    let later = both([&[SEEN, VOID, ("Rank", "1")], &[SEEN, COUNTS, ("Rank", "2")]], "");
    vec![
        (
            "`CurrentSnapshotId`",
            nist("", &[&two_readings, &ash, "</CVRSnapshot><CVRSnapshot ObjectId=\"s\">"]),
            "Mayor: Ash 2; snapshot-missing",
        ),
        (
            "`HasIndication`",
            nist("", &[&beech(&[SEEN]), &beech(&[("HasIndication", "no")]), &beech(&[("HasIndication", "unknown")])]),
            "Mayor: Beech 1; blank 1; not-adjudicated",
        ),
        (
            "`IsAllocable`",
            nist("", &[&beech(&[SEEN, COUNTS]), &beech(&[SEEN, VOID]), &beech(&[SEEN, UNKNOWN]), &later]),
            "Mayor: Beech 1; invalid 1; not-adjudicated; not-adjudicated",
        ),
        (
            "`IsAllocable`, always `unknown`",
            nist("", &[&beech(&[SEEN, UNKNOWN]), &beech(&[SEEN, UNKNOWN])]),
            "Mayor: Beech 2; marks-undecided",
        ),
        (
            "`NumberVotes`",
            nist("<VotesAllowed>2</VotesAllowed>", &[&beech(&[SEEN, COUNTS, ("NumberVotes", "2")]), &ash]),
            "Mayor: Ash 1, Beech 2",
        ),
        (
            "`FractionalVotes`",
            nist("", &[&beech(&[SEEN, COUNTS, ("FractionalVotes", "1/2")]), &ash]),
            "Mayor: Ash 1; mark-unknown",
        ),
        (
            "`Rank`",
            nist(ranked, &[&ranks("Rank", ["1", "2"]), &ranks("Position", ["2", "1"]), &ranks("Rank", ["1", "2"])]),
            "Mayor: Ash 2, Beech 1; first-preferences",
        ),
        (
            "`VoteVariation`, `VotesAllowed`",
            nist("<VotesAllowed>2</VotesAllowed>", &[&both([&[SEEN, COUNTS], &[SEEN, COUNTS]], ""), &ash]),
            "Mayor: Ash 2, Beech 1",
        ),
        (
            "`Status` `needs-adjudication`",
            nist("", &[&ash, &format!("{ash}<Status>needs-adjudication</Status>")]),
            "Mayor: Ash 1; not-adjudicated",
        ),
        (
            "`Status` `invalidated-rules`",
            nist("", &[&ash, &beech(&[SEEN, COUNTS, ("Status", "invalidated-rules")])]),
            "Mayor: Ash 1; invalid 1",
        ),
        (
            "`Status` `overvoted`, `Overvotes`",
            nist(ranked, &[&behind, &first]),
            "Mayor: Ash 1; overvoted 1; first-preferences",
        ),
        ("`CVRWriteIn`", nist("", &[&ash, &written]), "Mayor: Ash 1, Write-in 1"),
        ("`CVRContest`", nist("", &[&ash, &contest(""), ""]), "Mayor: Ash 1; blank 1"),
    ]
}

/// An export of Dominion; each ballot is what stands in its only contest.
fn dominion(of_contest: &str, ballots: &[&str]) -> Vec<(String, String)> {
    let list = |entries: &str| format!("{{\"List\": [{entries}]}}");
    let session = |(number, contest): (usize, &&str)| {
        format!(
            "{{\"TabulatorId\": 1, \"BatchId\": 1, \"RecordId\": {number}, \"Original\": {{\"IsCurrent\": true, \"Contests\": [{{\"Id\": 1, {contest}}}]}}}}"
        )
    };
    let sessions = ballots.iter().enumerate().map(session).collect::<Vec<_>>().join(",");
    vec![
        file("ContestManifest.json", list(&format!("{{\"Id\": 1, \"Description\": \"Mayor\", {of_contest}}}"))),
        file(
            "CandidateManifest.json",
            list(
                "{\"Id\": 1, \"Description\": \"Ash\", \"ContestId\": 1}, {\"Id\": 2, \"Description\": \"Beech\", \"ContestId\": 1},\
                 {\"Id\": 3, \"Description\": \"Line 1\", \"ContestId\": 1, \"Type\": \"WriteIn\"}",
            ),
        ),
        file("OutstackConditionManifest.json", list("{\"Id\": 7, \"Description\": \"InvalidContest\"}")),
        file("CvrExport.json", format!("{{\"Sessions\": [{sessions}]}}")),
    ]
}

/// The marks of a ballot: each the candidate, the rank and whether it is a vote.
fn marks(marks: &[(u8, u8, bool)], rest: &str) -> String {
    let mark = |(candidate, rank, vote): &(u8, u8, bool)| {
        format!("{{\"CandidateId\": {candidate}, \"Rank\": {rank}, \"IsVote\": {vote}, \"IsAmbiguous\": false}}")
    };
    format!("\"Marks\": [{}]{rest}", marks.iter().map(mark).collect::<Vec<_>>().join(","))
}

fn of_dominion() -> Vec<Row> {
    let (one, ranked) = ("\"VoteFor\": 1, \"NumOfRanks\": 0", "\"VoteFor\": 1, \"NumOfRanks\": 3");
    let ash = marks(&[(1, 1, true)], "");
    let corrected = format!(
        "{ash}}}]}}, \"Modified\": {{\"IsCurrent\": true, \"Contests\": [{{\"Id\": 1, {}",
        marks(&[(2, 1, true)], "")
    );
    let mut current = dominion(one, &[&ash, &corrected]);
    let before = current[3].1.rfind("true, \"Contests\": [{\"Id\": 1, \"Marks\": [{\"CandidateId\": 1").unwrap();
    current[3].1.replace_range(before..before + 4, "false");
    let faint = ash.replace("\"IsVote\": true, \"IsAmbiguous\": false", "\"IsVote\": false, \"IsAmbiguous\": true");
    let second = marks(&[(2, 2, false)], "");
    vec![
        ("`IsCurrent`", current, "Mayor: Ash 1, Beech 1"),
        ("`IsVote`", dominion(one, &[&ash, &marks(&[(2, 1, false)], "")]), "Mayor: Ash 1; invalid 1"),
        (
            "`IsVote` of ranks",
            dominion(ranked, &[&second, &marks(&[(1, 1, true), (2, 2, false)], "")]),
            "Mayor: Ash 1, Beech 1; first-preferences; ranks-skipped",
        ),
        ("`IsAmbiguous`", dominion(one, &[&ash, &faint]), "Mayor: Ash 1; blank 1"),
        (
            "`Overvotes`",
            dominion(one, &[&ash, &marks(&[(1, 1, false), (2, 1, false)], ", \"Overvotes\": 1")]),
            "Mayor: Ash 1; overvoted 1",
        ),
        (
            "`OutstackConditionIds` `InvalidContest`",
            dominion(one, &[&ash, &marks(&[(2, 1, true)], ", \"OutstackConditionIds\": [7]")]),
            "Mayor: Ash 1",
        ),
        (
            "`VoteFor`, `NumOfRanks`",
            dominion("\"VoteFor\": 2, \"NumOfRanks\": 0", &[&ash, &marks(&[(1, 1, true), (2, 1, true)], "")]),
            "Mayor: Ash 2, Beech 1",
        ),
        ("`Type` `WriteIn`", dominion(one, &[&ash, &marks(&[(3, 1, true)], "")]), "Mayor: Ash 1, Write-in 1"),
    ]
}

fn of_dominion_tables() -> Vec<Row> {
    let table = |title: &str, choices: &str, ballots: &str| {
        let titles = format!(",,,,{title},{title},Levy (Vote For=1)\n,,,,{choices},Yes\n");
        vec![file(
            "cvr.csv",
            format!("City,5.17,,,,,\n{titles}CvrNumber,TabulatorNum,BatchId,BallotType,,,\n{ballots}"),
        )]
    };
    let one = "Mayor (Vote For=1)";
    vec![
        ("`1`, `0`", table(one, "Ash,Beech", "1,1,1,A,1,0,1\n2,1,1,A,0,0,1\n"), "Mayor: Ash 1; Levy: Yes 2; blank 1"),
        ("empty cells", table(one, "Ash,Beech", "1,1,1,A,1,0,1\n2,1,1,B,,,1\n"), "Mayor: Ash 1; Levy: Yes 2"),
        (
            "`(Vote For=2)`",
            table("Mayor (Vote For=2)", "Ash,Beech", "1,1,1,A,1,1,1\n2,1,1,A,1,0,1\n"),
            "Mayor: Ash 2, Beech 1; Levy: Yes 2",
        ),
        (
            "`(Number of positions=1, Number of ranks=3)`",
            table("\"Mayor (Number of positions=1, Number of ranks=3)\"", "Ash(1),Beech(2)", "1,1,1,A,1,1,1\n"),
            "Mayor: Ash 1; Levy: Yes 1; first-preferences",
        ),
    ]
}

fn of_ess() -> Vec<Row> {
    let table =
        |ballots: &str| vec![file("cvr.csv", format!("Cast Vote Record,Precinct,Ballot Style,Mayor,Levy\n{ballots}"))];
    let ranks = "Cast Vote Record,Precinct,Ballot Style,Mayor 1st Choice,Mayor 2nd Choice\n1,P,A,Ash,Beech\n2,P,A,Ash|Beech,Cole\n";
    vec![
        ("a name", table("1,P,A,Ash,Yes\n2,P,A,Beech,Yes\n"), "Mayor: Ash 1, Beech 1; Levy: Yes 2"),
        ("`undervote`", table("1,P,A,Ash,Yes\n2,P,A,undervote,Yes\n"), "Mayor: Ash 1; Levy: Yes 2; blank 1"),
        ("`overvote`", table("1,P,A,Ash,Yes\n2,P,A,overvote,Yes\n"), "Mayor: Ash 1; Levy: Yes 2; overvoted 1"),
        ("`write-in`", table("1,P,A,Ash,Yes\n2,P,A,write-in,Yes\n"), "Mayor: Ash 1, Write-in 1; Levy: Yes 2"),
        ("an empty cell", table("1,P,A,Ash,Yes\n2,P,B,,Yes\n"), "Mayor: Ash 1; Levy: Yes 2"),
        ("`Ann Hill\\|Bo Lake`", vec![file("cvr.csv", ranks)], "Mayor: Ash 1; overvoted 1; first-preferences"),
    ]
}

fn of_clear_ballot() -> Vec<Row> {
    let table = |votes: u8, ballots: &str| {
        let choices = format!("Choice_1_1:Mayor:Vote For {votes}:Ash:,Choice_2_1:Mayor:Vote For {votes}:Beech:");
        vec![file("cvr.csv", format!("RowNumber,BallotID,PrecinctID,Status,Remade,{choices}\n{ballots}"))]
    };
    let ranks = "BallotID,PrecinctID,Choice_1_1:Mayor:1:Vote For 1:Ash:,Choice_2_1:Mayor:2:Vote For 1:Ash:,Choice_3_1:Mayor:1:Vote For 1:Beech:\n1,P,1,0,0\n2,P,0,1,1\n";
    vec![
        ("`1`, `0`", table(1, "1,1,P,0,0,1,0\n2,2,P,0,0,0,0\n"), "Mayor: Ash 1; blank 1"),
        ("`Vote For 2`", table(2, "1,1,P,0,0,1,1\n2,2,P,0,0,1,0\n"), "Mayor: Ash 2, Beech 1"),
        ("`Status` 0", table(1, "1,1,P,0,0,1,0\n2,2,P,0,1,0,1\n"), "Mayor: Ash 1, Beech 1"),
        ("`Status` -1, `Remade` 1", table(1, "1,1,P,0,0,1,0\n2,2,P,-1,1,0,1\n"), "Mayor: Ash 1, Beech 1"),
        ("`Status` -1, `Remade` 0", table(1, "1,1,P,0,0,1,0\n2,2,P,-1,0,0,0\n"), "Mayor: Ash 1; not-adjudicated"),
        (
            "`Status` 1 or more",
            table(1, "1,1,P,0,0,1,0\n2,2,P,1,0,0,0\n3,3,P,2,0,0,0\n"),
            "Mayor: Ash 1; not-adjudicated; not-adjudicated",
        ),
        ("`Mayor:2:`", vec![file("cvr.csv", ranks)], "Mayor: Ash 1, Beech 1; first-preferences"),
    ]
}

/// An export of Hart Verity: of each ballot what stands in its contest, and behind all contests.
fn hart(ballots: &[(&str, &str)]) -> Vec<(String, String)> {
    let ballot = |(number, (contest, rest)): (usize, &(&str, &str))| {
        let contest = element("Contest", &format!("<Name>Mayor</Name><Id>m</Id>{contest}"));
        let guid = element("CvrGuid", &number.to_string());
        file(&format!("{number}.xml"), element("Cvr", &format!("{}{rest}{guid}", element("Contests", &contest))))
    };
    ballots.iter().enumerate().map(ballot).collect()
}

fn of_hart() -> Vec<Row> {
    let marked = |name: &str, value: &str, rest: &str| {
        let option = format!("<Name>{name}</Name><Id>{name}</Id><Value>{value}</Value>{rest}");
        element("Option", &option)
    };
    let options = |options: &[&str], rest: &str| format!("{}{rest}", element("Options", &options.concat()));
    let (ash, beech) = (marked("Ash", "1", ""), marked("Beech", "1", ""));
    let first = (options(&[&ash], ""), "");
    let with = |contest: String| hart(&[(&first.0, ""), (&contest, "")]);
    let rejected = "<WriteInData><Text /><WriteInDataStatus>Rejected</WriteInDataStatus></WriteInData>";
    let rejected = format!("<Option><Id>w</Id><Value>1</Value>{rejected}</Option>");
    vec![
        (
            "`Value`",
            hart(&[(&options(&[&marked("Ash", "0100", ""), &marked("Beech", "1000", "")], ""), "")]),
            "Mayor: Beech 1; first-preferences",
        ),
        (
            "`Undervotes`",
            hart(&[(&options(&[&ash, &beech], ""), ""), (&options(&[&ash], "<Undervotes>1</Undervotes>"), "")]),
            "Mayor: Ash 2, Beech 1",
        ),
        ("`Overvoted`", with(options(&[&ash, &beech], "<Overvoted />")), "Mayor: Ash 1; overvoted 1"),
        ("`InvalidVote`", with(options(&[&beech], "<InvalidVote />")), "Mayor: Ash 1; invalid 1"),
        (
            "`InvalidStraightPartyVote`",
            with(options(&[&beech], "<InvalidStraightPartyVote />")),
            "Mayor: Ash 1; invalid 1",
        ),
        ("`NoVote`", with(options(&[], "<NoVote />")), "Mayor: Ash 1"),
        ("`WriteInDataStatus` `Rejected`", with(options(&[&rejected], "")), "Mayor: Ash 1; invalid 1"),
        (
            "`ProvisionalCode`",
            hart(&[(&first.0, ""), (&options(&[&beech], ""), "<ProvisionalCode>7</ProvisionalCode>")]),
            "Mayor: Ash 1; not-adjudicated",
        ),
    ]
}

#[test]
fn every_field_is_counted_as_the_documentation_says() {
    let tables = [
        ("NIST SP 1500-103", of_nist()),
        ("Dominion, JSON", of_dominion()),
        ("Dominion, table", of_dominion_tables()),
        ("ES&S", of_ess()),
        ("Clear Ballot", of_clear_ballot()),
        ("Hart Verity", of_hart()),
    ];
    let wrong = tables.iter().flat_map(|(format, rows)| {
        rows.iter().filter_map(move |(field, files, expected)| {
            let counted = counted(files);
            (counted != *expected).then(|| format!("{format}, {field}:\n  {counted}\n  {expected}"))
        })
    });
    let wrong: Vec<String> = wrong.collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    let shown: Vec<String> = tables
        .iter()
        .flat_map(|(format, rows)| rows.iter().map(move |(field, ..)| format!("{format}: {field}")))
        .collect();
    assert_eq!(documented(include_str!("../../../docs/reference/cast-vote-records.md")), shown);
}

/// The fields that the tables list, each with its format.
fn documented(text: &str) -> Vec<String> {
    let mut format = "";
    let mut fields = Vec::new();
    for line in text.lines() {
        if let Some(title) = line.strip_prefix("## ") {
            format = title;
        }
        let field = line.strip_prefix("| ").and_then(|row| row.split(" | ").next());
        fields.extend(field.filter(|field| *field != "Field").map(|field| format!("{format}: {field}")));
    }
    fields
}
