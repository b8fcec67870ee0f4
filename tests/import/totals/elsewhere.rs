//! Figures and names that stand away from the votes: beside them, in a sentence, or in another sheet or file.

use super::layouts::shows;
use super::{DEPUTIES, Election, MAJORITY, PRESIDENT, SENATE, TWO_VOTES};

const VOTES: &str = "Station;Ann Ash;Bo Elm;Cy Oak\n11;30;20;8\n12;22;10;10\n";
const TURNOUT: &str = "Station;Registered voters;Ballots cast;Invalid\n12;80;44;2\n11;90;62;4\nTotal;170;106;6\n";
const SUMS: &str = "Ann Ash 52, Bo Elm 30, Cy Oak 18";

#[test]
fn invalid_ballots_may_stand_beside_the_votes() {
    let table = "Nominee;Votes;;Reconciliation;\nAnn Ash;52;;Ballots cast;106\nBo Elm;30;;Blank;2\nCy Oak;18;;Spoiled;4\n;;;Needed to win;54\n";
    Election::of(&PRESIDENT, table).ends_in(&[], "go to a runoff", SUMS);
    Election::of(&PRESIDENT, table).ends_in(&["--column=choice=1", "--column=votes=2"], "go to a runoff", SUMS);
    Election::of(&PRESIDENT, &table.replace("106", "116")).stops(&[], "116");
}

#[test]
fn invalid_ballots_may_stand_in_a_sentence() {
    let table = |sentence: &str| format!("Candidate;Votes\nAnn Ash;52\nBo Elm;30\nCy Oak;18\n;\n{sentence};\n");
    for sentence in ["Всего проголосовало 58 чел., испорчено 3 бюллетеня", "3 ballots were spoiled."]
    {
        shows(&TWO_VOTES, &table(sentence), &["Ann Ash 52", "Spoilt 3"]);
    }
    Election::of(&TWO_VOTES, &table("Ballot 12 declared invalid")).finds(&[], "are not counted");
}

#[test]
fn invalid_ballots_may_stand_in_a_table_of_the_same_stations() {
    let files = Election::of(&PRESIDENT, VOTES).and("b.csv", TURNOUT);
    files.ends_in(&[], "go to a runoff", SUMS);
    files.says("certify a.csv b.csv --kind=president --date=1999-01-10 --out=result", "62.35%");
    files.says("verify result --inputs=result-election", "");
    assert!(std::fs::read_to_string(files.folder.path().join("result/inputs.sha256")).unwrap().contains("b.csv"));
    let voters = Election::of(&PRESIDENT, VOTES).and("--voters=b.csv", TURNOUT);
    voters.ends_in(&[], "go to a runoff", SUMS);
    voters.says("certify a.csv --voters=b.csv --kind=president --date=1999-01-10 --out=result", "62.35%");
    voters.says("verify result --inputs=result-election", "");
    let both = voters.and("--second-round=c.csv", "Station;Ann Ash;Bo Elm\n11;30;20\n12;22;10\n");
    both.finds(&["--second-date=1999-01-24"], "taken from “b.csv”");
    let sheets = [("Turnout", TURNOUT), ("Votes", VOTES)].map(|(name, text)| (name, text.replace(';', ",")));
    Election::of_sheets(&PRESIDENT, &sheets.each_ref().map(|(name, text)| (*name, &**text))).ends_in(
        &[],
        "go to a runoff",
        SUMS,
    );
}

#[test]
fn a_table_of_other_stations_is_not_joined() {
    let election = Election::of(&PRESIDENT, VOTES).and("b.csv", &TURNOUT.replace("12;", "13;"));
    election.asks(&[], "The outcome depends on it");
}

#[test]
fn a_sheet_may_name_the_codes_on_the_ballots() {
    let codes = [1, 2, 1, 0, 1, 2, 9, 1, 2, 1, 1, 0].iter().zip(1..);
    let ballots = codes.fold("ballot,choice\n".to_owned(), |all, (code, number)| format!("{all}{number},{code}\n"));
    let election = |name, key| Election::of_sheets(&PRESIDENT, &[("Ballots", &ballots), (name, key)]);
    let named = election("Key", "Code,Meaning\n1,Ann Ash\n2,Bo Elm\n3,Cy Oak\n9,Against all\n0,Invalid ballot\n");
    named.ends_in(&[], "Ann Ash and Bo Elm go to a runoff", "Against all 1, Ann Ash 6, Bo Elm 3");
    named.finds(&[], "The sheet “Key” says what each code stands for");
    named.ends_in(&["--sheet=Ballots"], "go to a runoff", "Against all 1, Ann Ash 6, Bo Elm 3");
    named.says("tally a.ods", "Ann Ash");
    named.stops(&["--strict"], "--invalid 0");
    let totals = [("Candidates", "No.,Candidate,Votes\n1,Ann Ash,60\n2,Bo Elm,30\n"), ("Notes", "Counted twice\n")];
    let by_number = Election::of_sheets(&PRESIDENT, &totals).certify(&["--column=choice=1", "--column=votes=3"]);
    assert_eq!(by_number.votes, "1 60, 2 30");
    let tellers = election("Tellers", "No.,Name\n0,P. Moss\n1,T. Reed\n2,Z. Kim\n9,Y. Lee\n");
    assert_eq!(tellers.certify(&[]).votes, "0 2, 1 6, 2 3, 9 1");
}

#[test]
fn regions_may_stand_one_below_the_other() {
    let sitting = |title: &str, present: u32, [one, other]: [&str; 2]| {
        let lines = format!("Electors;200\nElectors voting;{present}\nInvalid ballots;2\n");
        format!("{title};\n{lines}Candidate;Votes\n{one};{}\n{other};20\n;\n", present - 22)
    };
    let table =
        sitting("Akmola region", 190, ["Ann Ash", "Bo Elm"]) + &sitting("Aktobe region", 90, ["Cy Oak", "Di Yew"]);
    shows(&SENATE, &table, &["Ann Ash is elected with 168", "45.00% No quorum"]);
    shows(&SENATE, &format!("{table}Astana, Akmola region;\n"), &["Ann Ash is elected with 168"]);
    let observed = table.replace("Invalid ballots", "Invalid ballots;2\nObservers");
    shows(&SENATE, &observed, &["Ann Ash is elected with 168 votes (96 needed)", "45.00% No quorum"]);
}

#[test]
fn voters_and_ballots_may_have_a_row_of_their_own() {
    let table = "Членов совета;Избирателей по списку;Оказалось в урне;Недействительных\n120;106;106;6\n;;;\nКандидатура;Степень;Голосов;\nAnn Ash;PhD;52;\nBo Elm;MSc;30;\nCy Oak;PhD;18;\n";
    Election::of(&PRESIDENT, table).ends_in(&[], "go to a runoff", SUMS);
    Election::of(&PRESIDENT, &table.replace("106;6", "106;7")).stops(&[], "106");
}

#[test]
fn invalid_ballots_are_joined_to_votes_with_regions_or_constituencies() {
    let regions = "Region;Station;Ann Ash;Bo Elm;Cy Oak\nNorth;11;30;20;8\nSouth;12;22;10;10\n";
    for turnout in ["b.csv", "--voters=b.csv"] {
        let election = Election::of(&PRESIDENT, regions).and(turnout, TURNOUT);
        election.ends_in(&[], "go to a runoff", SUMS);
        election.says(&format!("certify a.csv {turnout} --kind=president --date=1999-01-10 --out=result"), "");
        assert!(
            std::fs::read_to_string(election.folder.path().join("result/results.csv")).unwrap().contains(",region,")
        );
    }
    let local = "Constituency;Station;Candidate;Votes\n1;11;Ann Ash;30\n1;11;Bo Elm;20\n1;11;Cy Oak;8\n2;12;Di Fir;32\n2;12;Ed Yew;10\n";
    let wide = "Constituency;Station;Ann Ash;Bo Elm;Cy Oak;Di Fir;Ed Yew\n1;11;30;20;8;;\n2;12;;;;32;10\n";
    for table in [local, wide] {
        let said = Election::of(&DEPUTIES, table).and("--voters=b.csv", TURNOUT).certify(&[]).run.said();
        assert!(said.contains("Runoff: Ann Ash 30, Bo Elm 20") && said.contains("Di Fir is elected"), "{said}");
    }
}

#[test]
fn invalid_ballots_among_the_voters_are_never_passed_over() {
    let regions = "Region;Station;Ann Ash;Bo Elm;Cy Oak\nNorth;11;30;20;8\nNorth;12;22;10;10\n";
    let election = Election::of(&PRESIDENT, regions).and("--voters=b.csv", "Region;Voters;Invalid\nNorth;170;6\n");
    election.asks(&[], "Copy its invalid ballots into the table of the votes");
    let ballots = format!("choice\n{}{}", "Ann Ash\n".repeat(30), "Bo Elm\n".repeat(10));
    let election = Election::of(&PRESIDENT, &ballots).and("--voters=b.csv", "Region;Voters;Invalid\nNorth;170;6\n");
    election.finds(&[], "“b.csv” has 6 invalid ballots, and they are not counted");
}

#[test]
fn listed_abstentions_stay_a_choice_in_a_copy() {
    let table = "Answer;Votes;;Ballots cast;106\nFor;52;;Spoiled;6\nAgainst;30;;;\nAbstained;18;;;\n";
    let votes = Election::of(&MAJORITY, table).certify(&["--same=Abstained=Abstained"]).votes;
    assert_eq!(votes, "Abstained 18, Against 30, For 52");
}

#[test]
fn a_margin_changes_nothing() {
    let table = "Members eligible to vote;820;;\nBallot papers returned;106;;\nInvalid papers;6;;\n;;;\nCandidate;Online;Postal;Total\n\
                 Ann Ash;41;11;52\nBo Elm;22;8;30\nCy Oak;12;6;18\n";
    let with_margin: String = table.lines().flat_map(|line| [";", line, "\n"]).collect();
    for table in [table, &with_margin] {
        Election::of(&PRESIDENT, table).ends_in(&[], "go to a runoff", SUMS);
    }
}
