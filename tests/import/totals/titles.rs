//! Rows that say which of several votes they belong to.

use super::blocks::QUESTION;
use super::{CLUB, Election};

const ONE_VOTE: &str = "which vote a row belongs to, add --column contest=";
const ONE_OF_TWO: &str = "Adopted: 1 of 2 questions";

/// Four ballots on each of two motions. The first is adopted by 3 to 1, and the second lost by 1 to 3.
fn motions(header: &str, [one, other]: [&str; 2]) -> Election {
    let rows = ["Yes", "Yes", "No", "Yes"].into_iter().zip(["No", "No", "No", "Yes"]);
    let rows = rows.map(|(first, second)| format!("{one},{first}\n{other},{second}\n"));
    Election::of(&QUESTION, &rows.fold(format!("{header}\n"), |all, rows| all + &rows))
}

#[test]
fn ballots_on_different_motions_are_not_added_up() {
    for header in ["Motion,Vote", "Proposal,Response", "Agenda item,Result", "Пункт повестки,Решение", "Тақырып,Жауап"]
    {
        for titles in [["Budget", "Roof"], ["1", "2"], ["Approve the accounts", "Approve the dues"]] {
            motions(header, titles).ends_in(&[], ONE_OF_TWO, "No 4, Yes 4");
        }
    }
}

#[test]
fn as_many_ballots_under_each_unknown_label_get_a_warning() {
    for header in ["Subject,Decision", "Пункт,Голос", "Division,Vote"] {
        let election = motions(header, ["A", "B"]);
        election.finds(&[], ONE_VOTE);
        election.ends_in(&["--column=contest=1"], ONE_OF_TWO, "No 4, Yes 4");
    }
    let findings = motions("Building,Vote", ["A", "B"]).certify(&[]).findings;
    assert!(!findings.contains(ONE_VOTE), "{findings}");
}

#[test]
fn the_outcomes_of_motions_are_no_ballots_of_one() {
    let election = Election::of(&QUESTION, "Motion,Result\nBudget,Yes\nDues,No\nRoof,Yes\n");
    election.asks(&[], "which question a ballot answers");
    election.ends_in(&["--column=contest=1"], "Adopted: 2 of 3 questions", "No 1, Yes 2");
    assert_eq!(election.votes(&["--column=none=1"]), "No 1, Yes 2");
}

#[test]
fn the_title_of_the_only_motion_is_no_answer() {
    let rows = ["Yes", "No", "Yes", "Yes"].map(|answer| format!("North,Approve the accounts,{answer}\n"));
    assert_eq!(Election::of(&QUESTION, &format!("Station,Question,Cast\n{}", rows.concat())).votes(&[]), "No 1, Yes 3");
}

#[test]
fn a_lone_vote_for_the_chair_is_no_signature() {
    let rows = ["Chair,Ash", "Chair,Ash", "Chair,Elm", "Secretary,Oak", "Secretary,Oak", "Secretary,Yew"];
    let timed = rows.iter().zip(10..).map(|(row, minute)| format!("1999-01-10 10:{minute}:00,{row}\n"));
    for table in [
        timed.fold("Time,Office,Candidate\n".to_owned(), |all, row| all + &row),
        format!("Office,Candidate,Note\n{},\n", rows.join(",\n")),
    ] {
        assert_eq!(Election::of(&CLUB, &table).votes(&[]), "Ash 2, Elm 1, Oak 2, Yew 1", "{table}");
    }
}

#[test]
fn candidates_without_a_common_ballot_get_a_warning() {
    let rows = ["Captain,Ash", "Captain,Elm", "Captain,Ash", "Captain,Ash", "Coach,Oak", "Coach,Yew", "Coach,Oak"];
    let rows = rows.iter().zip(10..).map(|(row, minute)| format!("1999-01-10 10:{minute}:00,{row}\n"));
    let election = Election::of(&CLUB, &rows.fold("Timestamp,Group name,Choice\n".to_owned(), |all, row| all + &row));
    election.finds(&[], ONE_VOTE);
    election.ends_in(&["--column=contest=2"], "Coach: Oak is elected", "Ash 3, Elm 1, Oak 2, Yew 1");
}

#[test]
fn the_own_offices_of_the_voters_do_not_part_their_ballots() {
    let members = "Member,Ash\nMember,Ash\nMember,Ash\nMember,Elm\nMember,Ash\n";
    let election = Election::of(&CLUB, &format!("Position,Candidate\nChair,Elm\nSecretary,Elm\n{members}"));
    election.ends_in(&[], "\nAsh is elected", "Ash 4, Elm 3");
    let officers = ["Chair,Yes", "Secretary,Yes", "Treasurer,No", "Member,Yes"].iter().zip(10..);
    let officers = officers.map(|(row, minute)| format!("2026-05-14 10:{minute}:00,1,{row}\n"));
    let table = officers.fold("Timestamp,Station,Position,Vote\n".to_owned(), |all, row| all + &row);
    Election::of(&QUESTION, &table).finds(&[], "if all ballots are of one vote");
}

#[test]
fn a_building_is_not_elected_to_each_office() {
    let rows = (0..6).map(|at| {
        let (voter, one) = (format!("u{at}@example.org,{}", ["North", "South"][at % 2]), usize::from(at > 3));
        format!("{voter},Captain,{}\n{voter},Coach,{}\n", ["Ash", "Elm"][one], ["Oak", "Yew"][one])
    });
    let election = Election::of(&CLUB, &rows.fold("Email,Wing,Office,Choice\n".to_owned(), |all, rows| all + &rows));
    assert_eq!(election.answered("voted on?", &["--column", "none=2"]), "Ash 4, Elm 2, Oak 4, Yew 2");
}

#[test]
fn totals_of_different_motions_are_not_added_up() {
    for table in [
        "Topic,Response,Votes\n1,Yes,44\n1,No,34\n2,Yes,1\n2,No,79\n",
        "Пункт повестки,Choice,Votes\n1,Yes,44\n,No,34\n2,Yes,1\n,No,79\n",
    ] {
        Election::of(&QUESTION, table).ends_in(&[], ONE_OF_TWO, "No 113, Yes 45");
    }
    for table in [
        "Subject,Station,Option,Votes\nA,1,Yes,40\nA,1,No,4\nA,2,Yes,4\nA,2,No,30\nB,1,Yes,0\nB,1,No,70\nB,2,Yes,1\nB,2,No,9\n",
        "Subject,Response,Total\nQ1,Yes,44\nQ1,No,34\nQ2,Yes,1\nQ2,No,79\n",
        ",Answer,Votes\n1,Yes,44\n,No,34\n2,Yes,1\n,No,79\n",
    ] {
        Election::of(&QUESTION, table).finds(&[], ONE_VOTE);
        Election::of(&QUESTION, table).ends_in(&["--column=contest=1"], ONE_OF_TWO, "No 113, Yes 45");
    }
}

#[test]
fn an_office_may_stand_once_beside_numbered_candidates() {
    let table = "No.,Job,Nominee,Total\n1,Chair,Ash,2\n2,,Elm,7\n3,Secretary,Oak,4\n4,,Yew,5\n";
    Election::of(&CLUB, table).finds(&[], ONE_VOTE);
    let votes = "Ash 2, Elm 7, Oak 4, Yew 5";
    Election::of(&CLUB, table).ends_in(&["--column=contest=2"], "Secretary: Yew is elected", votes);
}

#[test]
fn votes_under_count_are_no_rounds_of_a_transfer() {
    let rows = "Chair,North,Ash,4\nChair,North,Elm,5\nChair,South,Ash,1\nChair,South,Elm,7\n";
    let table = format!("Office,Branch,Nominee,Count\n{rows}");
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ash 5, Elm 12");
}

#[test]
fn numbered_rows_of_totals_do_not_pass_for_ballots_in_silence() {
    let table = "No.,Bill,Vote,Number\n1,1,Yes,5\n2,1,No,3\n3,2,Yes,2\n4,2,No,7\n";
    Election::of(&QUESTION, table).finds(&[], "if “Number” holds the votes");
}

#[test]
fn the_own_office_of_a_voter_with_several_rows_names_no_vote() {
    let voters = ["Tom Hill,Leader", "Ivy Moss,Councillor", "Max Reed,Councillor", "Zoe Lane,Councillor"];
    let rows = voters
        .iter()
        .zip(["Ash", "Ash", "Elm", "Ash"])
        .map(|(voter, name)| format!("{voter},Chair,{name}\n{voter},Clerk,Oak\n"));
    let table = rows.fold("Member,Current office,Election,Voted for\n".to_owned(), |all, rows| all + &rows);
    Election::of(&CLUB, &table).ends_in(&[], "Chair: Ash is elected", "Ash 3, Elm 1, Oak 4");
}

#[test]
fn a_motion_may_stand_once_for_its_rooms_and_beside_the_number_of_members() {
    let rooms =
        Election::of(&QUESTION, "Proposal,Room,Yes,No\nBudget,North,40,4\n,South,4,30\nRoof,North,1,70\n,South,0,9\n");
    rooms.ends_in(&["--column=contest=Proposal"], ONE_OF_TWO, "No 113, Yes 45");
    let members = "Вопрос,Всего депутатов,Yes,No\nBudget,90,44,34\nRoof,90,1,79\n";
    Election::of(&QUESTION, members).ends_in(&[], ONE_OF_TWO, "No 113, Yes 45");
}

#[test]
fn a_topic_may_be_what_is_chosen() {
    let rows = ["Birds,Yes", "Birds,No", "Trees,Yes", "Birds,Yes", "Trees,No", "Birds,Yes"].iter().zip(10..);
    let rows = rows.map(|(row, minute)| format!("1999-01-10 10:{minute}:00,{row}\n"));
    let votes = Election::of(&CLUB, &rows.fold("Timestamp,Topic,Picnic\n".to_owned(), |all, row| all + &row))
        .certify(&[])
        .votes;
    assert_eq!(votes, "Birds 4, No 2, Trees 2, Yes 4");
}
