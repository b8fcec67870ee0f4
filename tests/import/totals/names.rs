//! The votes go to the right name, wherever it stands. Right sums do not show that.

use super::{CLUB, DEPUTIES, Election, LISTS, MAJORITY, PRESIDENT, TWO_VOTES};

/// Numbers each of these rows so many times.
pub(super) fn ballots(header: &str, votes: &[(&str, usize)]) -> String {
    let rows = votes.iter().flat_map(|(row, times)| std::iter::repeat_n(row, *times));
    rows.zip(1..).fold(format!("Ballot,{header}\n"), |text, (row, number)| text + &format!("{number},{row}\n"))
}

const PAIRS: &str =
    "North,51,Ann Ash,1486,Bo Elm,310\nSouth,34,Cy Oak,1617,Di Fir,686\nWest,54,Ed Yew,1766,Flo Box,719\n";

#[test]
fn candidates_side_by_side_keep_their_names_beside_stated_columns() {
    for names in ["Candidate 1,Votes 1,Candidate 2,Votes 2", "Winner,Votes,Runner-up,Votes"] {
        let election = Election::of(&DEPUTIES, &format!("Constituency,Rejected ballots,{names}\n{PAIRS}"));
        let votes = "Ann Ash 1486, Bo Elm 310, Cy Oak 1617, Di Fir 686, Ed Yew 1766, Flo Box 719";
        for stated in [&[][..], &["--column=invalid=2"]] {
            election.ends_in(stated, "Ann Ash is elected with 1,486 votes (924 needed)", votes);
        }
    }
}

#[test]
fn a_runner_up_does_not_get_the_votes_of_the_winner() {
    let table = format!("Constituency,Invalid,Elected,Votes,Runner-up,Votes\n{PAIRS}");
    Election::of(&DEPUTIES, &table).asks(&[], "rival candidates");
    let table = format!("Constituency,Invalid,Winner,Votes,Runner-up,Lead\n{PAIRS}");
    Election::of(&DEPUTIES, &table).asks(&[], "--column choice=3 --column votes=4");
}

#[test]
fn the_ways_of_voting_of_a_candidate_are_added_up() {
    let by_name = "101,300,20,250,140,3\n102,280,31,240,120,2\n";
    for table in [
        format!("Station,Ann Ash,,Bo Elm,,Invalid\n,In person,Online,In person,Online,\n{by_name}"),
        format!("Station,Ann Ash (in person),Ann Ash (postal),Bo Elm (in person),Bo Elm (postal),Invalid\n{by_name}"),
        "Station,In person,,Postal,,Invalid\n,Ann Ash,Bo Elm,Ann Ash,Bo Elm,\n101,300,250,20,140,3\n102,280,240,31,120,2\n".into(),
    ] {
        assert_eq!(Election::of(&PRESIDENT, &table).votes(&[]), "Ann Ash 631, Bo Elm 750");
    }
}

#[test]
fn the_total_of_a_candidates_ways_is_checked() {
    let table = "Station,Ann Ash,,,Bo Elm,,\n,In person,Online,Total,In person,Online,Total\n\
                 101,34,11,45,506,48,554\n102,50,16,66,518,80,598\n103,160,47,207,589,140,729\n";
    assert_eq!(Election::of(&CLUB, table).votes(&[]), "Ann Ash 318, Bo Elm 1881");
    Election::of(&CLUB, &table.replace("598", "589")).stops(&[], "a.csv");
}

#[test]
fn votes_for_and_against_two_people_are_not_one_question() {
    let table = "Station,Ballots cast,Invalid,Ann Ash,,Bo Elm,\n,,,For,Against,For,Against\n\
                 101,718,3,561,154,154,561\n102,623,3,527,93,93,527\n103,775,3,632,140,140,632\n";
    Election::of(&MAJORITY, table).asks(&[], "below “Ann Ash”, “Bo Elm”");
}

#[test]
fn a_person_is_elected_and_not_the_party() {
    for table in [
        ballots("Name,Party", &[("Ann Ash,Green", 14), ("Bo Elm,Labour", 7)]),
        "Station,Name 1,Party 1,Votes 1,Name 2,Party 2,Votes 2\n101,Ann Ash,Green,8,Bo Elm,Labour,4\n102,Ann Ash,Green,6,Bo Elm,Labour,3\n".into(),
        "Name,Party,Votes\nAnn Ash,Green,14\nBo Elm,Labour,7\nVoters,,30\nBallots in box,,22\nInvalid,,1\n".into(),
    ] {
        Election::of(&PRESIDENT, &table).ends_in(&[], "Ann Ash is elected", "Ann Ash 14, Bo Elm 7");
    }
}

#[test]
fn the_parts_of_a_name_are_one_candidate() {
    let table = ballots("Фамилия,Имя,Отчество", &[("Ким,Олег,Ильич", 14), ("Пак,Юрий,Львович", 7)]);
    assert_eq!(Election::of(&CLUB, &table).votes(&[]), "Ким 14, Пак 7");
    let table = "Family name,Given name,Party,Votes\nAsh,Ann,Green,620\nElm,Bo,Labour,146\n";
    Election::of(&PRESIDENT, table).says("tally a.csv", "Ash Ann");
}

#[test]
fn a_surname_with_two_given_names_is_a_question() {
    for header in ["Surname,First name", "Candidate,First name"] {
        let table = ballots(header, &[("Ash,Ann", 8), ("Ash,Cy", 7), ("Elm,Bo", 11)]);
        Election::of(&CLUB, &table).asks(&[], "“Ash” has two names");
    }
}

#[test]
fn the_code_of_a_candidate_is_no_constituency() {
    let votes = [("1,1,Ash", 14), ("1,2,Elm", 7), ("1,3,Yew", 3), ("2,1,Oak", 15), ("2,2,Fir", 6), ("2,3,Box", 5)];
    let run = Election::of(&MAJORITY, &ballots("District,Candidate ID,Candidate", &votes)).certify(&[]).run;
    assert!(run.stdout.contains("Ash is elected with 14 votes (13 needed)"), "{}", run.said());
}

#[test]
fn the_votes_of_two_people_are_not_their_choices() {
    let election = Election::of(&PRESIDENT, "№,Аты-жөні,Дауыс\n1,Досанов Қайрат,63\n2,Әбенов Талғат,739\n");
    assert_eq!(election.answered("Are these votes?", &["--reading", "1"]), "Досанов Қайрат 63, Әбенов Талғат 739");
}

#[test]
fn one_answer_joins_all_surnames_with_their_full_names() {
    let table = ballots("Choice", &[("Ann Ash", 13), ("Ash", 9), ("ash", 3), ("Bo Elm", 15), ("Elm", 6)]);
    let election = Election::of(&CLUB, &table);
    let answered = |one, other| election.answered("the same people", &["--same", one, "--same", other]);
    assert_eq!(answered("Ash=Ann Ash", "Elm=Bo Elm"), "Ann Ash 25, Bo Elm 21");
    assert_eq!(answered("Ash=Ash", "Elm=Elm"), "Ann Ash 13, Ash 12, Bo Elm 15, Elm 6");
    let table = ballots("Choice", &[("Ann Ash", 13), ("Ash", 12), ("Bo Elm", 15)]);
    Election::of(&CLUB, &table).finds(&[], "nearly “Ann Ash”");
}

#[test]
fn votes_against_all_count_beside_candidates_side_by_side() {
    let table = "Station,Candidate 1,Votes 1,Candidate 2,Votes 2,Against all\n101,Ann Ash,300,Bo Elm,250,90\n102,Ann Ash,200,Bo Elm,170,60\n";
    Election::of(&PRESIDENT, table).ends_in(&[], "runoff", "Against all 150, Ann Ash 500, Bo Elm 420");
}

#[test]
fn a_part_of_the_votes_is_not_added_to_them() {
    for part in ["of which early", "Postal %"] {
        let table = format!(
            "Station,Ann Ash,,Bo Elm,\n,In person,{part},In person,{part}\n101,300,20,250,90\n102,280,31,240,80\n"
        );
        Election::of(&PRESIDENT, &table).stops(&[], "a.csv");
    }
}

#[test]
fn a_ballot_with_only_a_party_is_a_question() {
    let table = ballots("Name,Party", &[("Ann Ash,Green", 9), ("Bo Elm,Labour", 7), (",Labour", 4)]);
    Election::of(&PRESIDENT, &table).asks(&[], "nothing under “Name”");
}

#[test]
fn a_candidate_below_two_headings_is_not_two_people() {
    let table =
        "Station,Machine,,Hand,,Invalid\n,Ann Ash,Bo Elm,Ann Ash,Bo Elm,\n101,300,250,29,25,3\n102,280,240,28,24,2\n";
    Election::of(&PRESIDENT, table).asks(&[], "below “Hand”, “Machine”");
    let table = table.replace("29,25", "299,251").replace("28,24", "280,240");
    Election::of(&PRESIDENT, &table).ends_in(&["--reading=1"], "Ann Ash is elected", "Ann Ash 1159, Bo Elm 981");
}

#[test]
fn people_are_elected_and_not_their_lists() {
    let table = "Surname,Forename,List,Votes\nAsh,Ann,Labour,45\nElm,Bo,Green,27\nOak,Cy,Liberal,97\n";
    let run = Election::of(&CLUB, table).certify(&[]).run;
    assert!(run.stdout.contains("Oak Cy is elected"), "{}", run.said());
}

#[test]
fn a_vote_against_all_needs_no_number_of_a_list() {
    let table = ballots("List number,Party", &[("1,Labour Party", 9), ("2,Green Party", 7), (",Against all", 2)]);
    let votes = Election::of(&LISTS, &table).answered("“Against all”", &["--column", "choice=3"]);
    assert_eq!(votes, "Against all 2, Green Party 7, Labour Party 9");
}

#[test]
fn a_surname_among_several_names_in_a_cell_is_joined_too() {
    let table = ballots("Choice", &[("Ann Ash;Bo Elm", 8), ("Ash;Elm", 7), ("Cy Oak;Di Fir", 11)]);
    let answer = ["--same", "Ash=Ann Ash", "--same", "Elm=Bo Elm"];
    assert_eq!(Election::of(&TWO_VOTES, &table).votes(&answer), "Ann Ash 15, Bo Elm 15, Cy Oak 11, Di Fir 11");
}

#[test]
fn the_ways_of_voting_do_not_each_elect_somebody() {
    let table = "Station,Ann Ash,,,Bo Elm,,\n,In person,Postal,Total,In person,Postal,Total\n\
                 101,34,11,45,506,48,554\n102,50,16,66,518,80,589\n103,160,47,207,589,140,729\n";
    let votes =
        Election::of(&CLUB, table).answered("a.csv:4: The total of “Bo Elm” is 589", &["--column", "option=4,7"]);
    assert_eq!(votes, "Ann Ash 318, Bo Elm 1872");
}

#[test]
fn numbered_lists_keep_their_ids_and_get_their_names() {
    for table in [
        "List number,Name,Party name,Votes\n1,Ann Ash,Otan,14\n2,Bo Elm,Asar,6\n".to_owned(),
        ballots("List,Name", &[("1,Otan", 14), ("2,Asar", 6)]),
    ] {
        Election::of(&LISTS, &table).ends_in(&[], "Otan wins 7", "1 14, 2 6");
    }
}

#[test]
fn a_runoff_that_numbers_its_candidates_anew_is_a_question() {
    let first = ballots("Candidate ID,Name", &[("1,Ann Ash", 9), ("2,Bo Elm", 8), ("3,Cy Oak", 4)]);
    let second = ballots("Candidate ID,Name", &[("2,Ann Ash", 9), ("1,Bo Elm", 12)]);
    let election = Election::of(&[&MAJORITY[..], &["--second-date=1999-01-24"]].concat(), &first)
        .and("--second-round=b.csv", &second);
    let votes =
        election.answered("“1” is “Ann Ash” in the first round", &["--column", "choice=3", "--column", "none=2"]);
    assert_eq!(votes, "Ann Ash 18, Bo Elm 20, Cy Oak 4");
}

#[test]
fn the_number_of_invalid_ballots_on_the_list_wins_no_seat() {
    let header = "List number,Party name";
    let single = ballots(header, &[("1,Otan", 14), ("2,Asar", 6), ("9,Invalid", 5)]);
    for table in [format!("{header},Votes\n1,Otan,14\n2,Asar,6\n3,Invalid ballots,5\n"), single] {
        Election::of(&LISTS, &table).ends_in(&[], "Otan wins 7", "Asar 6, Otan 14");
    }
}

#[test]
fn a_candidate_who_is_counted_by_code_or_party_is_named() {
    let table = ballots("Candidate ID,Name", &[("1,Ann Ash", 7), ("2,Bo Elm", 14)]);
    Election::of(&CLUB, &table).ends_in(&[], "Bo Elm is elected", "1 7, 2 14");
    let listed = Election::of(&CLUB, &table).and("--candidates=paper.csv", "name\nAnn Ash\nBo Elm\n");
    assert_eq!(listed.votes(&[]), "Ann Ash 7, Bo Elm 14");
    let table = ballots("Surname,Party", &[("Ash,Green", 8), ("Ash,Liberal", 5), ("Elm,Labour", 11)]);
    Election::of(&CLUB, &table).ends_in(&[], "Elm (Labour) is elected", "Green 8, Labour 11, Liberal 5");
}

#[test]
fn a_confirmed_reading_elects_a_candidate_and_no_station() {
    let table = "Name,Station 1,Station 2\nAnn Ash,2,8\nBo Elm,54,6\nRejected papers,3,1\nSum,59,15\n";
    Election::of(&PRESIDENT, table).ends_in(&["--reading=1"], "Bo Elm is elected", "Ann Ash 10, Bo Elm 60");
}

#[test]
fn bare_numbers_may_head_the_stations() {
    for head in ["Name,1,2,3", ",101,102,103"] {
        let election =
            Election::of(&CLUB, &format!("{head}\nCy Oak,0,8,6\nAnn Ash,1,6,5\nBo Elm,11,3,7\nInvalid,3,3,1\n"));
        election.asks(&[], "each row is a candidate");
        election.ends_in(
            &["--column=choice=1-1", "--column=votes=2-4"],
            "Bo Elm is elected",
            "Ann Ash 12, Bo Elm 21, Cy Oak 14",
        );
    }
}

#[test]
fn the_numbers_of_two_rows_are_no_votes() {
    let table = "No,Box,Green,Liberal,Labour\n1,1,7,12,4\n2,2,2,12,7\n";
    assert_eq!(Election::of(&LISTS, table).certify(&[]).votes, "Green 9, Labour 11, Liberal 24");
}

#[test]
fn figures_beside_the_choices_of_each_place_are_offered_as_votes() {
    let table = "101,Ann Ash,0\n101,Bo Elm,28\n101,Cy Oak,52\n102,Ann Ash,21\n102,Bo Elm,38\n102,Cy Oak,51\n";
    let votes = Election::of(&CLUB, table).answered("Which column", &["--column", "choice=2", "--column", "votes=3"]);
    assert_eq!(votes, "Ann Ash 21, Bo Elm 66, Cy Oak 103");
}

#[test]
fn a_pair_of_names_wins_no_seat() {
    let sheet = ballots("Vote", &[("Ash and Elm", 9), ("Ash and Oak", 4), ("Elm and Oak", 2)]);
    Election::of(&super::TWO_VOTES, &sheet).asks(&[], "put | between them");
    assert_eq!(Election::of(&super::TWO_VOTES, &sheet.replace(" and ", "|")).votes(&[]), "Ash 13, Elm 11, Oak 6");
}

#[test]
fn the_code_of_a_candidate_beats_the_number_of_the_row() {
    let election = |code: &str| {
        Election::of(&PRESIDENT, &ballots("Choice", &[("1", 5), ("2", 19), ("3", 8)]))
            .and("--candidates=paper.csv", &format!("№,name,{code}\n1,Ash,2\n2,Elm,3\n3,Oak,1\n"))
    };
    for code in ["code", "Код", "Номер в бюллетене"] {
        assert_eq!(election(code).votes(&[]), "Ash 19, Elm 8, Oak 5");
    }
    election("Ballot order").finds(&[], "numbers them in two ways");
}

#[test]
fn each_station_may_have_its_own_order_of_names() {
    let table = "Candidate,Station 1,,Station 2\nAsh,60,Elm,90\nElm,55,Ash,31\nOak,15,Oak,7\n";
    Election::of(&PRESIDENT, table).asks(&["--candidates=Ash,Elm,Oak"], "names in another order");
}
