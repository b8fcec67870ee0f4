//! Cast vote records as voting systems export them and as people hand them on: what is right follows from adding up the ballots by hand.

use std::fs::File;
use std::io::Write;

use saylau_ingest::Options;
use saylau_inspect::{DraftChoices, DraftError, InspectOptions, TallyError};
use saylau_tally::count::Account;
use saylau_tally::finding::Severity;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::folder::folder;
use crate::planned::{Tally, draft, tally};
use crate::tally::{account, count, told};

fn counted(export: &str) -> Tally {
    let name = if export.starts_with('<') { "cvr.xml" } else { "cvr.csv" };
    count(&[(name, export)]).unwrap()
}

/// The contests of an export, each with its votes.
fn of(export: &str) -> Vec<String> {
    told(&counted(export))
}

#[test]
fn whatever_word_stands_for_no_vote_is_no_candidate() {
    let export = "\
Cast Vote Record,Precinct,Ballot Style,Mayor
1,P1,A,Ash
2,P1,A,Beech
3,P1,A,skipped
4,P1,A,Over Vote
5,P1,A,over-vote
6,P1,A,Under Vote
7,P1,A,No Selection
8,P1,A,*
9,P1,B,N/A
";
    let tally = counted(export);
    assert_eq!(told(&tally), ["Mayor: Ash 1, Beech 1"]);
    assert_eq!((account(&tally, Account::Blank), account(&tally, Account::Overvoted)), (Some(4), Some(2)));
    assert_eq!(account(&tally, Account::InBoxes), Some(8));
    let choices = "Ballot,Station,Choice\n1,1,Ash\n2,1,Beech\n3,1,skipped\n4,1,over-vote\n5,1,*\n6,1,\n";
    let tally = counted(choices);
    assert_eq!(told(&tally), ["contest: Ash 1, Beech 1"]);
    assert_eq!((account(&tally, Account::Blank), account(&tally, Account::Overvoted)), (Some(3), Some(1)));
}

#[test]
fn what_became_of_a_ballot_is_no_contest() {
    for header in ["Remade", "Party", "Language", "Voting Method", "Scanner ID", "Image File"] {
        let before = format!("Cast Vote Record,Precinct,Ballot Style,{header},Mayor\n1,P1,A,N,Ash\n2,P1,A,Y,Beech\n");
        assert_eq!(of(&before), ["Mayor: Ash 1, Beech 1"], "{header}");
        let behind = format!("Cast Vote Record,Precinct,Ballot Style,Mayor,{header}\n1,P1,A,Ash,N\n2,P1,A,Beech,Y\n");
        assert_eq!(of(&behind), ["Mayor: Ash 1, Beech 1"], "{header}");
    }
}

#[test]
fn a_second_vote_stands_in_a_column_that_lost_its_name() {
    for second in ["", "Council", "Council.1", "Unnamed: 4"] {
        let export = format!(
            "Cast Vote Record,Precinct,Ballot Style,Council,{second},Mayor,\n1,P1,A,Ash,Beech,Cole,\n2,P1,A,Ash,Dale,Cole,\n"
        );
        assert_eq!(of(&export), ["Council: Ash 2, Beech 1, Dale 1", "Mayor: Cole 2"], "{second}");
    }
}

#[test]
fn ranks_are_read_where_only_the_batch_of_a_ballot_is_told() {
    let export = "\
Source Filepath,CVR Provider,Contest Id,Tabulator Id,Batch Id,Record Id,Precinct,Precinct Portion,Rank 1,Rank 2
./a/,dominion,7,92200,1,1,,District 4,\"Ash, Rowan\",undervote
./a/,dominion,7,92200,1,2,,District 4,\"Beech, Lily\",\"Ash, Rowan\"
./a/,dominion,7,92207,1,1,,District 5,\"Beech, Lily\",undervote
";
    let tally = counted(export);
    assert_eq!(told(&tally), ["Choice: Ash, Rowan 1, Beech, Lily 2"]);
    assert_eq!(tally.loaded.counts[0].stations.len(), 2);
}

/// The findings that are no notes, by their codes.
fn doubts(tally: &Tally) -> Vec<&str> {
    let findings = tally.loaded.findings.iter().filter(|finding| finding.severity != Severity::Note);
    findings.map(|finding| finding.code.as_str()).collect()
}

const ELECTION: &str = "City 2022,5.13,,,,,,,\n";
const TITLES: &str = ",,,,,Mayor (Vote For=1),Mayor (Vote For=1),Ward 1 (Vote For=1),Ward 1 (Vote For=1)\n";
const CHOICES: &str = ",,,,,Ash,Beech,Cole,Dale\n";
const NAMES: &str = "CvrNumber,TabulatorNum,BatchId,RecordId,BallotType,DEM,REP,,\n";
const BALLOTS: &str = "1,1,1,1,A,1,0,1,0\n2,1,1,2,B,0,1,,\n3,1,1,3,A,1,0,0,1\n";

#[test]
fn header_rows_are_known_by_what_they_hold() {
    for header in [
        [ELECTION, TITLES, CHOICES, NAMES].as_slice(),
        &[TITLES, CHOICES, NAMES],
        &[NAMES, ELECTION, TITLES, CHOICES],
        &[ELECTION, NAMES, TITLES, CHOICES],
        &[",,,,,,,,\n", CHOICES, TITLES, NAMES],
        &[",,,,,Mayor,,Ward 1,\n", "RowNumber,BoxID,BoxPosition,BallotID,PrecinctID,Ash:Republican,Beech,Cole,Dale\n"],
    ] {
        let tally = counted(&[&header.concat(), BALLOTS].concat());
        assert_eq!(told(&tally), ["Mayor: Ash 2, Beech 1", "Ward 1: Cole 1, Dale 1"], "{header:?}");
        assert_eq!(doubts(&tally), [""; 0], "{header:?}");
    }
}

#[test]
fn a_header_may_have_an_empty_cell_more_than_the_ballots_and_no_ballot_a_cell_less() {
    let longer = [ELECTION, TITLES, CHOICES, NAMES.replace(",,\n", ",,,\n").as_str(), BALLOTS].concat();
    assert_eq!(of(&longer), ["Mayor: Ash 2, Beech 1", "Ward 1: Cole 1, Dale 1"]);
    let cut_off = longer.replace("3,1,1,3,A,1,0,0,1", "3,1,1,3,A,1,0,0");
    assert_eq!(doubts(&counted(&cut_off)), ["row-length"]);
}

#[test]
fn ballots_without_a_number_are_counted_and_sums_of_ballots_are_told() {
    let redacted = "Redacted,,,,C,0,1,,\nRedacted,,,,C,0,1,,\n";
    let merged = "Redacted and Consolidated 10 Ballots,,,,C,1,9,,\n";
    let tally = counted(&[ELECTION, TITLES, CHOICES, NAMES, BALLOTS, redacted, merged].concat());
    assert_eq!(told(&tally), ["Mayor: Ash 2, Beech 3", "Ward 1: Cole 1, Dale 1"]);
    assert_eq!(doubts(&tally), ["ballots-merged"]);
}

#[test]
fn how_many_votes_a_voter_has_is_asked_where_it_matters() {
    let unsaid = |ballots: &str| [ELECTION, ",,,,,Council,Council,Council,Council\n", CHOICES, NAMES, ballots].concat();
    let several = counted(&unsaid("1,1,1,1,A,1,1,0,0\n2,1,1,2,A,1,0,0,0\n"));
    assert_eq!((told(&several), doubts(&several)), (vec!["Council: Ash 1".to_owned()], vec!["votes-each-assumed"]));
    assert_eq!(doubts(&counted(&unsaid("1,1,1,1,A,1,0,0,0\n2,1,1,2,A,1,0,0,0\n"))), [""; 0]);
}

#[test]
fn a_mark_that_is_seen_counts_where_nobody_has_to_look_at_it_again() {
    let record = |number: &str, choice: &str, seen: &str, status: &str| {
        format!(
            "<CVR><BallotPrePrintedId>{number}</BallotPrePrintedId><CurrentSnapshotId>s</CurrentSnapshotId><CVRSnapshot ObjectId=\"s\"><CVRContest><ContestId>c</ContestId>\
             <CVRContestSelection><ContestSelectionId>{choice}</ContestSelectionId><SelectionPosition><HasIndication>{seen}</HasIndication><IsAllocable>unknown</IsAllocable>\
             <NumberVotes>1</NumberVotes></SelectionPosition>{status}</CVRContestSelection></CVRContest><Type>original</Type></CVRSnapshot></CVR>"
        )
    };
    let choice = |id: &str, name: &str| {
        format!("<ContestSelection ObjectId=\"{id}\"><Selection>{name}</Selection></ContestSelection>")
    };
    let records = [
        record("1", "a", "yes", ""),
        record("2", "b", "yes", ""),
        record("3", "b", "no", ""),
        record("4", "b", "unknown", ""),
        record("5", "b", "yes", "<Status>needs-adjudication</Status>"),
    ];
    let report = format!(
        "<CastVoteRecordReport>{}<Election ObjectId=\"e\"><Contest ObjectId=\"c\">{}{}<Name>Mayor</Name></Contest></Election><Version>1.0.0</Version></CastVoteRecordReport>",
        records.concat(),
        choice("a", "Ash"),
        choice("b", "Beech")
    );
    let tally = counted(&report);
    assert_eq!(told(&tally), ["Mayor: Ash 1, Beech 1"]);
    let doubted = vec!["marks-undecided", "not-adjudicated", "not-adjudicated"];
    assert_eq!((account(&tally, Account::Blank), doubts(&tally)), (Some(1), doubted));
}

#[test]
fn of_two_contests_that_are_named_none_is_lost_without_a_word() {
    let dir = folder(&[(
        "cvr.csv",
        "Cast Vote Record,Precinct,Ballot Style,Mayor,Clerk\n1,P1,A,Ash,Cole\n2,P1,A,Beech,Cole\n",
    )]);
    let paths = [dir.path().join("cvr.csv")];
    let drafted = |columns: &[&str]| {
        let columns = columns.iter().map(|column| (*column).to_owned()).collect();
        draft(&paths, &DraftChoices { columns, ..DraftChoices::default() })
    };
    assert!(drafted(&["choice=Mayor"]).is_ok());
    assert_eq!(drafted(&["choice=Mayor", "choice=Clerk"]).unwrap().toml.matches("[[contest]]").count(), 2);
}

#[test]
fn a_skipped_rank_is_told_and_two_leave_a_blank_ballot() {
    let ess = "\
Cast Vote Record,Precinct,Ballot Style,Mayor Choice 1,Mayor Choice 2,Mayor Choice 3
1,P1,A,Ash,Beech,Cole
2,P1,A,undervote,Beech,Cole
3,P1,A,undervote,undervote,Cole
4,P1,A,undervote,undervote,overvote
5,P1,A,undervote,overvote,Cole
6,P1,A,overvote,Ash,Cole
";
    let clear_ballot = "\
BallotID,PrecinctID,Choice_1_1:Mayor:1:Number of Winners 1:Ash:,Choice_1_1:Mayor:2:Number of Winners 1:Ash:,Choice_1_1:Mayor:3:Number of Winners 1:Ash:,Choice_2_1:Mayor:1:Number of Winners 1:Beech:,Choice_2_1:Mayor:2:Number of Winners 1:Beech:,Choice_2_1:Mayor:3:Number of Winners 1:Beech:
1,P1,1,0,0,0,1,0
2,P1,0,0,0,0,1,0
3,P1,0,0,1,0,0,0
4,P1,0,0,0,0,0,0
5,P1,0,1,0,0,1,0
6,P1,1,0,0,1,0,0
";
    for export in [ess, clear_ballot] {
        let tally = counted(export);
        assert_eq!(told(&tally), ["Mayor: Ash 1, Beech 1"]);
        assert_eq!((account(&tally, Account::Blank), account(&tally, Account::Overvoted)), (Some(2), Some(2)));
        assert_eq!(doubts(&tally), ["first-preferences", "ranks-skipped"]);
    }
}

#[test]
fn a_file_under_two_names_is_refused_whatever_it_holds() {
    let ballots = "Cast Vote Record,Precinct,Ballot Style,Mayor\n1,P1,A,Ash\n2,P1,A,Beech\n";
    let choices = "Station ID,Choice\n10,Ash\n9,Beech\n9,Beech\n";
    let results = "Precinct,Candidate,Votes\n1,Ash,310\n1,Beech,290\n2,Ash,120\n2,Beech,180\n";
    for file in [ballots, choices, results] {
        let Err(TallyError::File(error)) = count(&[("a.csv", file), ("a (1).csv", file)]) else { panic!("{file}") };
        assert!(["a (1).csv", "a.csv"].iter().all(|name| error.to_string().contains(name)), "{error}");
    }
}

#[test]
fn a_rank_in_the_column_of_a_candidate_is_no_number_of_votes() {
    let full = "Ballot ID,Precinct,Ash,Beech,Cole\n1,P1,1,2,3\n2,P2,1,3,2\n3,P3,2,1,3\n";
    assert_eq!(of(full), ["Choice: Ash 2, Beech 1"]);
    assert_eq!(of("Ballot,Ash,Beech\n1,1,2\n2,2,1\n3,1,\n"), ["Choice: Ash 2, Beech 1"]);
    // Not everybody ranks all, one nobody, and one gives the first rank twice.
    let some = "\
,Ash,Beech,Cole
R_a,,2,1
R_b,1,3,2
R_c,1,,
R_d,,,
R_e,2,1,3
R_f,3,2,1
R_g,1,1,2
R_h,3,1,2
R_i,1,2,3
R_j,,1,2
";
    let tally = counted(some);
    assert_eq!(told(&tally), ["Choice: Ash 3, Beech 3, Cole 2"]);
    assert_eq!((account(&tally, Account::Blank), account(&tally, Account::Overvoted)), (Some(1), Some(1)));
    // Very small stations, of which one row looks like ballots, and others whose voters are listed.
    assert_eq!(of("Precinct,Ash,Beech,Cole\nNorth,1,2,3\nSouth,4,2,0\n"), ["contest: Ash 5, Beech 4, Cole 3"]);
    let listed = "Precinct,Registered voters,Ash,Beech\nNorth,3,1,2\nSouth,3,2,1\nEast,3,1,2\n";
    assert_eq!(of(listed), ["contest: Ash 4, Beech 5"]);
}

#[test]
fn a_list_of_ballots_holds_no_votes_and_is_no_contest() {
    let votes = "Cast Vote Record,Precinct,Ballot Style,Mayor\n1,P1,A,Ash\n2,P1,A,Beech\n3,P2,A,Ash\n";
    let of_ess = "\
Ballots,,,,,
City,,,,,
,,,,,
Cast Vote Record,Batch,Ballot Status,Original Ballot Exception,Tabulator CVR,Precinct ID
1,B1,Not Reviewed,,0001,P1
2,B1,Not Reviewed,,0002,P1
3,B1,Not Reviewed,,0003,P2
Total : 3,,,,,
";
    let of_hart = "\
#FormatVersion 1
#BatchId,Workstation,VotingType,ScanSequence,Precinct,PageNumber,UniqueIdentifier,Status,VoterIntentIssues,vDriveDeviceDataId,CvrId
1,\"T1\",\"Absentee\",1,\"P1\",1,\"u-1\",\"Scanned\",False,\"A-1\",\"g-1\"
1,\"T1\",\"Absentee\",2,\"P1\",1,\"u-2\",\"Scanned\",False,\"A-1\",\"g-2\"
1,\"T1\",\"Absentee\",3,\"P2\",1,\"u-3\",\"Scanned\",False,\"A-1\",\"g-3\"
";
    for list in [of_ess, of_hart] {
        let both = count(&[("ballots.csv", list), ("cvr.csv", votes)]).unwrap();
        assert_eq!((told(&both), doubts(&both)), (vec!["Mayor: Ash 2, Beech 1".to_owned()], vec![]), "{list}");
        assert!(matches!(count(&[("ballots.csv", list)]), Err(TallyError::Draft(DraftError::NoVotes(_)))), "{list}");
    }
    let register = "Precinct ID,Precinct Name,District\n1,North,A\n2,South,B\n";
    assert!(matches!(count(&[("stations.csv", register)]), Err(TallyError::Draft(DraftError::NothingToCount))));
}

/// The contests of an archive with these files, each with its votes.
fn of_archive(files: &[(&str, &str)], member: Option<&str>) -> Result<Vec<String>, TallyError> {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("export.zip");
    let mut zip = ZipWriter::new(File::create(&path).unwrap());
    for (name, content) in files {
        zip.start_file(*name, SimpleFileOptions::default()).unwrap();
        zip.write_all(content.as_bytes()).unwrap();
    }
    zip.finish().unwrap();
    let look = InspectOptions { member, ..InspectOptions::default() };
    let choices = DraftChoices { member: member.map(str::to_owned), ..DraftChoices::default() };
    tally(&[path], &look, &choices, &Options::default()).map(|tally| told(&tally))
}

#[test]
fn batches_in_an_archive_are_one_export() {
    let batch = |ballots: &str| [ELECTION, TITLES, CHOICES, NAMES, ballots].concat();
    let (one, two) = (batch(BALLOTS), batch("1,2,1,1,A,0,1,0,1"));
    let files = [("export/1.csv", one.as_str()), ("export/2.csv", two.as_str())];
    let both = ["Mayor: Ash 2, Beech 2", "Ward 1: Cole 1, Dale 2"];
    assert_eq!(of_archive(&files, None).unwrap(), both);
    assert_eq!(of_archive(&[files[0], files[1], ("notes.txt", "of the county")], Some("*.csv")).unwrap(), both);
    assert_eq!(of_archive(&files, Some("*2.csv")).unwrap(), ["Mayor: Beech 1", "Ward 1: Dale 1"]);
    let Err(TallyError::File(error)) = of_archive(&[files[0], ("1 (1).csv", &one)], None) else { panic!() };
    assert!(error.message().contains("export/1.csv"), "{error}");
}

#[test]
fn what_stands_around_the_ballots_is_none() {
    let ess = "Cast Vote Record,Precinct,Ballot Style,Mayor\n1,P1,A,Ash\n2,P2,A,Beech\n";
    assert_eq!(of(&["City election,,,\n", ess, "Total : 2,,,\n"].concat()), ["Mayor: Ash 1, Beech 1"]);
    let dominion = [ELECTION, TITLES, CHOICES, NAMES, BALLOTS, "Total,,,,,2,1,1,1\n"].concat();
    assert_eq!(of(&dominion), ["Mayor: Ash 2, Beech 1", "Ward 1: Cole 1, Dale 1"]);
}

#[test]
fn a_ballot_whose_place_is_hidden_with_its_number_is_counted() {
    let names = NAMES.replace("BallotType", "PrecinctPortion");
    let hidden = "Redacted,,,,,0,1,,\nRedacted,,,,,0,1,,\n";
    let tally = counted(&[ELECTION, TITLES, CHOICES, &names, BALLOTS, hidden].concat());
    assert_eq!((told(&tally)[0].as_str(), doubts(&tally)), ("Mayor: Ash 2, Beech 3", vec![]));
    assert_eq!(tally.loaded.counts[0].stations.len(), 3);
}

#[test]
fn a_file_for_each_ballot_says_what_one_file_of_all_says() {
    let election = "\"Election\": [{\"@id\": \"e\", \"Contest\": [\
        {\"@id\": \"m\", \"Name\": \"Mayor\", \"ContestSelection\": [{\"@id\": \"a\", \"Selection\": \"Ash\"}, {\"@id\": \"b\", \"Selection\": \"Beech\"}]},\
        {\"@id\": \"j\", \"Name\": \"Judge\", \"ContestSelection\": [{\"@id\": \"c\", \"Selection\": \"Cole\"}]}]}]";
    let vote = |contest: &str, choice: &str| {
        format!(
            "{{\"ContestId\": \"{contest}\", \"CVRContestSelection\": [{{\"ContestSelectionId\": \"{choice}\", \"SelectionPosition\": [{{\"HasIndication\": \"yes\", \"IsAllocable\": \"yes\"}}]}}]}}"
        )
    };
    let blank = "{\"ContestId\": \"j\", \"Status\": [\"not-indicated\"]}".to_owned();
    let ballots = [vec![vote("m", "a"), vote("j", "c")], vec![vote("m", "b"), blank], vec![vote("m", "a")]];
    let record = |(number, contests): (usize, &Vec<String>)| {
        let contests = contests.join(",");
        format!(
            "{{\"@type\": \"CVR.CVR\", \"UniqueId\": \"{number}\", \"CurrentSnapshotId\": \"s\", \"CVRSnapshot\": [{{\"@id\": \"s\", \"CVRContest\": [{contests}]}}]}}"
        )
    };
    let records: Vec<String> = ballots.iter().enumerate().map(record).collect();
    let whole = format!("{{\"@type\": \"CVR.CastVoteRecordReport\", {election}, \"CVR\": [{}]}}", records.join(","));
    let each = |rest: &str| -> Vec<(String, String)> {
        let file = |(number, record): (usize, &String)| {
            (format!("{number}/report.json"), format!("{{{rest}\"CVR\": [{record}]}}"))
        };
        records.iter().enumerate().map(file).collect()
    };
    let common = ("metadata.json".to_owned(), format!("{{\"castVoteRecordReportMetadata\": {{{election}}}}}"));
    let apart: Vec<(String, String)> = each("").into_iter().chain([common]).collect();
    for files in [vec![("cvr.json".to_owned(), whole)], each(&format!("{election}, ")), apart] {
        let files: Vec<(&str, &str)> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
        let tally = count(&files).unwrap();
        assert_eq!(told(&tally), ["Mayor: Ash 2, Beech 1", "Judge: Cole 1"], "{files:?}");
        let judge = tally.loaded.counts[1].sums().unwrap();
        let judge = judge.constituencies.values().next().unwrap();
        assert_eq!((judge.account(Account::InBoxes), doubts(&tally)), (Some(2), vec![]));
    }
}

#[test]
fn tables_that_name_what_ballots_have_numbers_for_hold_no_ballots() {
    let ballots = "RowNumber,BallotID,PrecinctID,Choice_1_1:Mayor:Vote For 1:Ash:,Choice_2_1:Mayor:Vote For 1:Beech:\n1,1,1,1,0\n2,2,1,0,1\n3,3,1,0,1\n";
    let files = [
        ("Town.choices.csv", "ChoiceID,ContestID,ChoiceName\n1,1,Ash\n2,1,Beech\n"),
        ("Town.contests.csv", "ContestID,ContestName\n1,Mayor\n"),
        ("Town.cvr.csv", ballots),
        ("Town.parties.csv", "PartyID,PartyName\n1,NON\n"),
        ("Town.precincts.csv", "PrecinctID,PrecinctName,BallotStyleID\n1,Hilltown,1\n"),
    ];
    assert_eq!(told(&count(&files).unwrap()), ["Mayor: Ash 1, Beech 2"]);
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("Town.cvr.zip");
    let mut archive = ZipWriter::new(File::create(&path).unwrap());
    for (name, text) in files {
        archive.start_file(name, SimpleFileOptions::default()).unwrap();
        archive.write_all(text.as_bytes()).unwrap();
    }
    archive.finish().unwrap();
    let packed = tally(&[path], &InspectOptions::default(), &DraftChoices::default(), &Options::default()).unwrap();
    assert_eq!(told(&packed), ["Mayor: Ash 1, Beech 2"]);
}

#[test]
fn a_mark_that_was_taken_back_does_not_tell_which_contests_are_on_a_paper() {
    let record = |mark: &str| {
        format!("<CVR><CurrentSnapshotId>s</CurrentSnapshotId><CVRSnapshot ObjectId=\"s\">{mark}</CVRSnapshot></CVR>")
    };
    let mark = |seen: &str| {
        format!(
            "<CVRContest><ContestId>c</ContestId><CVRContestSelection><ContestSelectionId>a</ContestSelectionId><SelectionPosition><HasIndication>{seen}</HasIndication></SelectionPosition></CVRContestSelection></CVRContest>"
        )
    };
    let records = [record(&mark("yes")), record(&mark("no")), record("")].concat();
    let choices = ["Ash", "Beech"].map(|name| {
        format!(
            "<ContestSelection ObjectId=\"{}\"><Selection>{name}</Selection></ContestSelection>",
            &name[..1].to_lowercase()
        )
    });
    let report = format!(
        "<CastVoteRecordReport>{records}<Election ObjectId=\"e\"><Contest ObjectId=\"c\">{}<Name>Member of\n   the Council</Name></Contest></Election></CastVoteRecordReport>",
        choices.concat()
    );
    let tally = counted(&report);
    assert_eq!(
        (told(&tally), doubts(&tally)),
        (vec!["Member of the Council: Ash 1".to_owned()], vec!["contest-not-in-record"])
    );
}

#[test]
fn of_reports_with_other_contests_no_ballot_lacks_those_of_the_others() {
    let report = |contest: &str, name: &str| {
        let record = "<CVR><CurrentSnapshotId>s</CurrentSnapshotId><CVRSnapshot ObjectId=\"s\"><CVRContest><ContestId>c</ContestId><CVRContestSelection>\
            <ContestSelectionId>a</ContestSelectionId><SelectionPosition><HasIndication>yes</HasIndication></SelectionPosition></CVRContestSelection></CVRContest></CVRSnapshot></CVR>";
        let choice = format!("<ContestSelection ObjectId=\"a\"><Selection>{name}</Selection></ContestSelection>");
        let election = format!(
            "<Election ObjectId=\"e\"><Contest ObjectId=\"c\">{choice}<Name>{contest}</Name></Contest></Election>"
        );
        format!("<CastVoteRecordReport>{record}{record}{election}</CastVoteRecordReport>")
    };
    let tally = count(&[("north.xml", &report("Mayor", "Ash")), ("south.xml", &report("Judge", "Beech"))]).unwrap();
    assert_eq!((told(&tally), doubts(&tally)), (vec!["Mayor: Ash 2".to_owned(), "Judge: Beech 2".to_owned()], vec![]));
}

#[test]
fn names_of_several_in_one_rank_are_no_candidate_whatever_stands_between_them() {
    for between in ["|", ";", "/", " / ", ", ", " & "] {
        for header in ["Ballot #,1st Choice,2nd Choice", "Cast Vote Record,Mayor 1st Choice,Mayor 2nd Choice"] {
            let both = format!("\"Ash{between}Beech\"");
            let export = format!(
                "{header}\n1,{both},Cole\n2,{both},Cole\n3,Ash,Cole\n4,Beech,Cole\n5,Cole,Beech\n6,Cole,Beech\n"
            );
            let tally = counted(&export);
            let votes = told(&tally);
            assert!(votes[0].ends_with(": Ash 1, Beech 1, Cole 2"), "{votes:?}\n{export}");
            assert_eq!(account(&tally, Account::Overvoted), Some(2), "{export}");
        }
    }
}
