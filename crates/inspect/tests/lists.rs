//! Lists of ballots that forms gather, clerks type and parliaments publish: what is right follows from adding up the ballots by hand.

use std::path::PathBuf;

use saylau_ingest::Options;
use saylau_inspect::{DraftChoices, InspectOptions, TallyError};
use saylau_tally::count::Account;

use crate::folder::folder;
use crate::planned::{Tally, draft, inspect, tally};
use crate::tally::{account, count, told};

fn counted(list: &str) -> Tally {
    count(&[("list.csv", list)]).unwrap()
}

/// The contests of a list, each with its votes.
fn of(list: &str) -> Vec<String> {
    told(&counted(list))
}

#[test]
fn every_question_of_a_form_is_a_contest_whatever_stands_beside() {
    let form = "\
Timestamp,Email Address,Full name,Age,Gender,City,Who should be chair?,Treasurer,Any comments?
3/4/2024 9:01:00,one@mail.example,Rowan Ash,31,M,Elmton,Lily Beech,Iris Cole,
3/4/2024 9:02:00,two@mail.example,Flora Dale,44,F,Elmton,Tom Elder,Iris Cole,Good luck
3/4/2024 9:03:00,six@mail.example,Hugo Fern,27,M,Oakham,Lily Beech,Otto Gorse,
";
    assert_eq!(of(form), ["Who should be chair?: Lily Beech 2, Tom Elder 1", "Treasurer: Iris Cole 2, Otto Gorse 1"]);
    let russian = "\
Отметка времени;Адрес электронной почты;За кого вы голосуете?
04.03.2024 9:01:00;one@mail.example;Ясенева Л.
04.03.2024 9:02:00;two@mail.example;Буков Т.
04.03.2024 9:03:00;six@mail.example;Ясенева Л.
";
    assert_eq!(of(russian), ["За кого вы голосуете?: Буков Т. 1, Ясенева Л. 2"]);
    let kazakh = "Уақыт белгісі,Төрағалыққа кімді ұсынасыз?\n2024/03/04 9:01,Терекова\n2024/03/04 9:02,Емен\n2024/03/04 9:03,Терекова\n";
    assert_eq!(of(kazakh), ["Төрағалыққа кімді ұсынасыз?: Емен 1, Терекова 2"]);
}

#[test]
fn a_roll_call_has_the_votes_and_not_the_parties_of_those_who_vote() {
    let two =
        "Deputy,Party,Roads bill,Parks bill\nAsh,Red,For,Against\nBeech,Blue,Against,Against\nCole,Red,For,Abstain\n";
    assert_eq!(of(two), ["Roads bill: Against 1, For 2", "Parks bill: Abstain 1, Against 2"]);
    let one = "№;Депутат;Фракция;Закон о парках\n1;Ясенев;Лес;За\n2;Буков;Сад;Против\n3;Вязов;Лес;За\n4;Дубов;Сад;За\n";
    assert_eq!(of(one), ["Закон о парках: За 3, Против 1"]);
    assert_eq!(
        of("Name,Party,Decision\nAsh,Red,For\nBeech,Blue,Against\nCole,Red,For\n"),
        ["contest: Against 1, For 2"]
    );
    let rows = "bill_number,legislator_name,vote\nHB 7,Ash,Yea\nHB 7,Beech,Yea\nSB 9,Ash,Nay\nSB 9,Beech,Yea\n";
    assert_eq!(of(rows), ["HB 7: Yea 2", "SB 9: Nay 1, Yea 1"]);
}

#[test]
fn numbers_beside_ballots_are_nobodys_votes() {
    let survey = "\
id,submitdate,lastpage,startlanguage,seed,Who should be chair?
1,2024-03-04 09:01:00,2,en,1007919,Lily Beech
2,2024-03-04 09:02:00,2,en,1015838,Tom Elder
3,2024-03-04 09:03:00,2,en,1023757,Lily Beech
";
    assert_eq!(of(survey), ["Who should be chair?: Lily Beech 2, Tom Elder 1"]);
    let weights =
        "Voter ID,Weight,Chair - Ash,Chair - Beech,Dues - Yes,Dues - No\nV1,1,1,0,1,0\nV2,1,0,1,1,0\nV3,1,1,0,0,1\n";
    assert_eq!(of(weights), ["Chair: Ash 2, Beech 1", "Dues: No 1, Yes 2"]);
    // Stations send in their protocols by forms too, and there the numbers are votes.
    let protocols = "\
Timestamp,Email,Station,Chairperson,Ash,Beech,Invalid
3/4/2024 9:01,one@mail.example,1,Rowan Elder,120,80,3
3/4/2024 9:02,two@mail.example,2,Lily Fern,110,90,2
3/4/2024 9:03,six@mail.example,3,Rowan Elder,100,70,1
";
    assert_eq!(of(protocols), ["contest: Ash 330, Beech 240"]);
}

#[test]
fn contests_stand_above_candidates_or_before_their_names() {
    for header in [
        "CvrNumber,Precinct,MAYOR||ASH||RED,MAYOR||BEECH||BLUE,CLERK||COLE,CLERK||DALE\n",
        "CvrNumber,Precinct,MAYOR,MAYOR,CLERK,CLERK\n,,ASH,BEECH,COLE,DALE\n",
        "CvrNumber,Precinct,MAYOR,,CLERK,\n,,ASH,BEECH,COLE,DALE\n",
        "City 2024,5.1,,,,\nCvrNumber,Precinct,MAYOR,MAYOR,CLERK,CLERK\n,,ASH,BEECH,COLE,DALE\n,,RED,BLUE,RED,BLUE\n",
    ] {
        let list = format!("{header}1,7,1,0,1,0\n2,7,0,1,1,0\n3,8,1,0,,\n");
        assert_eq!(of(&list), ["MAYOR: ASH 2, BEECH 1", "CLERK: COLE 2"], "{header}");
        let files_joined = format!("{list}{header}4,8,1,0,0,1\n");
        assert_eq!(of(&files_joined), ["MAYOR: ASH 3, BEECH 1", "CLERK: COLE 2, DALE 1"], "{header}");
    }
    let of_system =
        "CvrNumber,TabulatorNum,BatchId,RecordId,MAYOR,MAYOR\n,,,,ASH,BEECH\n1,1,1,1,1,0\n2,1,1,2,1,0\n3,1,1,3,0,1\n";
    assert_eq!(of(of_system), ["MAYOR: ASH 2, BEECH 1"]);
}

#[test]
fn a_mark_is_one_however_it_is_written() {
    for (marked, other) in [("yes", ""), ("TRUE", "FALSE"), ("✓", ""), ("☑", "☐"), ("+", ""), ("v", ""), ("да", "")]
    {
        let row = |number: u8, first: bool| {
            let (one, two) = if first { (marked, other) } else { (other, marked) };
            format!("{number},{one},{two}\n")
        };
        let list = ["Ballot,Ash,Beech\n".to_owned(), row(1, true), row(2, false), row(3, true)].concat();
        assert_eq!(of(&list), ["contest: Ash 2, Beech 1"], "{marked}");
    }
}

#[test]
fn several_names_in_a_cell_are_several_votes() {
    let list = "Ballot,Vote\n1,\"Ash, Beech\"\n2,Ash\n3,\"Ash, Beech\"\n4,Beech\n5,\"Beech, Cole\"\n6,Cole\n";
    let tally = counted(list);
    assert_eq!(told(&tally), ["contest: Ash 3, Beech 4, Cole 2"]);
    assert_eq!(account(&tally, Account::InBoxes), Some(6));
    assert!(tally.draft.toml.contains("votes_each = 2  # CHECK"), "{}", tally.draft.toml);
    let few = "Timestamp,Vote (choose up to two)\n3/4/2024 9:01,\"Ash, Beech\"\n3/4/2024 9:02,Ash\n3/4/2024 9:03,\"Ash, Cole\"\n";
    assert_eq!(of(few), ["Vote (choose up to two): Ash 3, Beech 1, Cole 1"]);
    // A surname before each name is none by itself, nor is an answer with a condition two.
    let condition =
        "Timestamp,Do you agree?\n3/4/2024 9:01,Yes\n3/4/2024 9:02,\"Yes, with changes\"\n3/4/2024 9:03,Yes\n";
    assert_eq!(of(condition), ["Do you agree?: Yes 2, Yes, with changes 1"]);
    let surnames = "Ballot,Vote\n1,\"Ash, Rowan\"\n2,\"Ash, Lily\"\n3,\"Ash, Rowan\"\n";
    assert_eq!(of(surnames), ["contest: Ash, Lily 1, Ash, Rowan 2"]);
}

#[test]
fn rows_with_the_marks_of_one_ballot_are_put_together() {
    let marks = "cvrNumber,precinct,contest,candidate\n1,7,COUNCIL,ASH\n1,7,COUNCIL,BEECH\n2,7,COUNCIL,ASH\n2,7,COUNCIL,BEECH\n3,8,COUNCIL,BEECH\n";
    assert_eq!(of(marks), ["COUNCIL: ASH 2, BEECH 3"]);
    let seen = "CVRNumber,Contest,Candidate,IsVote\n1,MAYOR,ASH,false\n1,MAYOR,BEECH,true\n2,MAYOR,ASH,false\n2,MAYOR,BEECH,true\n3,MAYOR,ASH,false\n3,MAYOR,BEECH,false\n";
    let tally = counted(seen);
    assert_eq!((told(&tally), account(&tally, Account::Blank)), (vec!["MAYOR: BEECH 2".to_owned()], Some(1)));
    let ranks = "ballot_id,rank,candidate\n1,1,Ash\n1,2,Beech\n2,1,Beech\n3,1,Ash\n3,2,Beech\n";
    assert_eq!(of(ranks), ["contest: Ash 2, Beech 1"]);
}

#[test]
fn ranks_may_be_words() {
    let grid = "Timestamp,Rank them [Ash],Rank them [Beech]\n3/4/2024 9:01,1st choice,2nd choice\n3/4/2024 9:02,2nd choice,1st choice\n3/4/2024 9:03,1st choice,\n";
    assert_eq!(of(grid), ["Rank them: Ash 2, Beech 1"]);
    let places = "Timestamp,Chair [First],Chair [Second]\n3/4/2024 9:01,Ash,Beech\n3/4/2024 9:02,Beech,Ash\n3/4/2024 9:03,Ash,\n";
    assert_eq!(of(places), ["Chair: Ash 2, Beech 1"]);
    let ordered = "Ballot,Ranking\n1,Ash > Beech > Cole\n2,Ash\n3,Beech > Cole\n4,Ash > Beech > Cole\n";
    assert_eq!(of(ordered), ["Ranking: Ash 3, Beech 1"]);
}

#[test]
fn one_person_is_one_however_he_is_spelled_and_sums_below_are_no_ballots() {
    assert_eq!(
        of("Ballot,Vote\n1,Lily Ash\n2,lily ash\n3, Lily Ash \n4,Tom Beech\n"),
        ["contest: Lily Ash 3, Tom Beech 1"]
    );
    let totals = "Ballot,Vote\n1,Ash\n2,Beech\n3,Ash\n4,Ash\n,\nAsh,3\nBeech,1\nTotal ballots,4\n";
    assert_eq!(of(totals), ["contest: Ash 3, Beech 1"]);
}

#[test]
fn cells_missing_at_the_end_are_empty_but_a_header_with_too_many_is_refused() {
    let export = "Cast Vote Record,Precinct,Mayor,Clerk\n1,7,Ash,Cole\n2,7,Ash\n3,7,Beech,Cole\n";
    assert_eq!(of(export), ["Mayor: Ash 2, Beech 1", "Clerk: Cole 2"]);
    let commas = "Cast Vote Record,Precinct,Mayor,Levy, 2 mills,Clerk\n1,7,Ash,For,Cole\n2,7,Ash,Against,Dale\n";
    assert!(matches!(count(&[("list.csv", commas)]), Err(TallyError::File(_))));
}

#[test]
fn a_person_may_name_the_columns_of_several_contests_and_that_of_a_file_without_a_header() {
    let said = |list: &str, columns: &[&str]| {
        let dir = folder(&[("list.csv", list)]);
        let files: Vec<PathBuf> = vec![dir.path().join("list.csv")];
        let columns = columns.iter().map(|column| (*column).to_owned()).collect();
        let choices = DraftChoices { columns, ..DraftChoices::default() };
        told(&tally(&files, &InspectOptions::default(), &choices, &Options::default()).unwrap())
    };
    let two = "Chair,Clerk,Hall\nAsh,Cole,A\nBeech,Cole,B\nAsh,Dale,A\n";
    assert_eq!(said(two, &["choice=Chair", "choice=2"]), ["Chair: Ash 2, Beech 1", "Clerk: Cole 2, Dale 1"]);
    assert_eq!(said("Ash\nBeech\nAsh\nAsh\n", &["choice=1"]), ["contest: Ash 3, Beech 1"]);
}

#[test]
fn nobody_is_told_who_voted() {
    let list = "\
Timestamp,First name,Last name,Voter Email,District,Choice
2024-03-04T09:01:00Z,Rowan,Ash,one@mail.example,1,Lily Beech
2024-03-04T09:02:00Z,Rowan,Dale,two@mail.example,2,Tom Elder
2024-03-04T09:03:00Z,Hugo,Dale,six@mail.example,3,Lily Beech
";
    let tally = counted(list);
    assert_eq!(
        (told(&tally), tally.loaded.counts[0].stations.len()),
        (vec!["contest: Lily Beech 2, Tom Elder 1".to_owned()], 1)
    );
    let dir = folder(&[("list.csv", list)]);
    let groups = inspect(&[dir.path().join("list.csv")], &InspectOptions::default()).unwrap();
    assert_eq!(groups[0].rows, 3);
    let draft = draft(&[dir.path().join("list.csv")], &DraftChoices::default()).unwrap();
    let all = format!("{groups:?}{}", draft.toml);
    for secret in ["Rowan", "Dale", "mail.example", "09:0"] {
        assert!(!all.contains(secret), "{secret}: {all}");
    }
}

#[test]
fn a_table_of_elections_with_turnouts_is_no_list_of_ballots() {
    let table = "region,turnout %,winner,incumbent?,party\nA1,66.5,Ann Hill,yes,Ash\nB2,61.2,Bo Lake,yes,Birch\nC3,58.9,Cy Moor,yes,Ash\n\
                 D4,49.3,Di Nook,no,Ash\nE5,71.4,Ed Park,yes,Cedar\nF6,44.8,Flo Reed,no,Birch\nG7,52.6,Gus Tarn,yes,Ash\n";
    assert!(count(&[("list.csv", table)]).is_err());
}
