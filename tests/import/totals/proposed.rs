//! Files as commissions keep them, in which the plainest guess would elect somebody else.

use super::paper::ballots;
use super::{CLUB, Election, MAJORITY, PRESIDENT};

const MASLIKHAT: [&str; 2] = ["--kind=maslikhat", "--date=2016-03-20"];
const MAJILIS: [&str; 2] = ["--kind=majilis", "--date=1999-10-10"];
const MOTION: [&str; 3] = ["--rule=question", "--threshold=>50", "--date=2024-06-09"];

/// A table of numbered rows, so many of each.
fn rows(header: &str, rows: &[(&str, usize)]) -> String {
    ballots(rows).replace("choice", header)
}

#[test]
fn an_unknown_mark_is_never_a_candidate() {
    let marks = ["x,,", "ok,,", "tick,,", "done,,", "sure,,", ",x,", ",,x"].map(|row| (row, 3));
    Election::of(&CLUB, &rows("Ash,Elm,Oak", &marks)).stops(&[], "a.csv:5");
}

#[test]
fn votes_against_a_sole_candidate_elect_nobody() {
    for table in [&ballots(&[("Ash", 4), ("Against", 7)]), "candidate,votes\nAsh,4\nAgainst,7\n"] {
        Election::of(&CLUB, table).asks(&[], "use --rule majority");
        let election = Election::of(&MAJORITY, table);
        election.asks(&[], "Against=Against all");
        let run = election.certify(&["--same=Against=Against all"]).run;
        assert!(run.code == Some(0) && !run.stdout.contains("Ash is elected"), "{}", run.said());
    }
}

#[test]
fn blank_ballots_among_the_invalid_ones_get_a_warning_unless_confirmed() {
    for table in [
        "station,Ash,Elm,Oak,blank,invalid\n1,52,30,8,7,9\n",
        "candidate,votes\nAsh,52\nElm,30\nOak,8\nblank,7\ninvalid,9\n",
    ] {
        Election::of(&PRESIDENT, table).finds(&[], "among the invalid ones");
        Election::of(&PRESIDENT, &table.replace("52", "72")).votes(&["--expect", "ballots=119"]);
    }
}

#[test]
fn an_abbreviation_of_invalid_is_asked_about() {
    let election = Election::of(
        &["--kind=president", "--date=2011-04-03"],
        "station,Ash,Elm,Oak,Rej. pap.\n1,52,30,18,9\n2,41,33,7,6\n",
    );
    election.asks(&[], "--invalid 'Rej. pap.'");
    assert_eq!(election.votes(&["--invalid=Rej. pap."]), "Ash 93, Elm 63, Oak 25");
}

#[test]
fn remarks_that_spoil_ballots_are_taken_together() {
    let table =
        rows("choice,notes", &[("Ash,", 8), ("Elm,", 9), ("Ash,invalid: torn", 2), ("Ash,rejected by the chair", 2)]);
    let election = Election::of(&MASLIKHAT, &table);
    election.asks(&[], "--column status=3");
    assert_eq!(election.votes(&["--column=status=3"]), "Ash 8, Elm 9");
}

#[test]
fn an_unknown_value_can_be_left_out() {
    let election = Election::of(&MOTION, &ballots(&[("Yes", 7), ("No", 3), ("spare", 4)]));
    election.asks(&[], "--skip choice=spare");
    assert_eq!(election.votes(&["--skip=choice=spare"]), "No 3, Yes 7");
}

#[test]
fn unknown_answers_are_asked_about() {
    let election = Election::of(&MOTION, "station,n_up,n_down\n1,21,18\n2,19,12\n");
    election.asks(&["--column=option=2,3"], "--same n_up=Yes --same n_down=No");
    assert_eq!(election.votes(&["--column=option=2,3", "--same=n_up=Yes", "--same=n_down=No"]), "No 30, Yes 40");
}

#[test]
fn a_question_that_all_answer_alike_is_decided() {
    let election = Election::of(&[], &rows("Q1,Q2", &[("yes,no", 12), ("yes,yes", 9)]));
    election.says("tally a.csv --kind=referendum --date=2004-09-19 --voters=30", "Adopted: 1 of 2");
}

#[test]
fn candidates_get_no_seats_of_lists() {
    let election = Election::of(&MAJILIS, "constituency,station,Ash,Elm\nEast,1,60,45\nEast,2,50,42\n")
        .and("b.csv", "station,constituency,candidate,votes\n3,East,Ash,11\n3,East,Elm,70\n");
    let certified = election.certify(&[]);
    assert_eq!((&*certified.votes, certified.draft.matches("[[contest]]").count()), ("Ash 121, Elm 157", 1));
}

#[test]
fn files_with_other_spellings_are_not_silently_two_contests() {
    let election = Election::of(&CLUB, "station,Ida Ash,Tom Elm\n1,70,50\n2,60,55\n")
        .and("b.csv", "station,Ash I.,Elm T.\n3,10,80\n4,20,85\n");
    election.asks(&[], "--same 'Ash I.=Ida Ash' --same 'Elm T.=Tom Elm'");
    assert_eq!(election.votes(&["--same=Ash I.=Ida Ash", "--same=Elm T.=Tom Elm"]), "Ida Ash 160, Tom Elm 270");
}

#[test]
fn a_corrected_protocol_is_no_further_station() {
    let protocol =
        |station, ash, elm| format!("Polling station no. {station},\n,\ncandidate,votes\nAsh,{ash}\nElm,{elm}\n");
    let election = Election::of(&MASLIKHAT, &protocol(7, 300, 150)).and("b.csv", &protocol(8, 100, 200));
    assert_eq!(election.votes(&[]), "Ash 400, Elm 350");
    election.and("c.csv", &protocol(8, 103, 199)).asks(&[], "once more");
}

#[test]
fn rounds_are_not_added_up() {
    let first = ballots(&[("Ash", 12), ("Elm", 10), ("Oak", 5)]);
    let second = ballots(&[("Ash", 12), ("Elm", 13)]).trim_end().replace('\n', "\n10") + "\n";
    Election::of(&MAJORITY, &first).and("runoff.csv", &second).asks(&[], "--second-round");
    Election::of(&MAJORITY, &first).and("b.csv", &second).finds(&[], "--second-round");
}

#[test]
fn votes_are_held_against_their_ways_of_voting() {
    let table =
        "station,candidate,votes,mail,election day\n1,Ash,50,10,40\n1,Elm,48,8,40\n2,Ash,31,11,20\n2,Elm,21,12,29\n";
    Election::of(&CLUB, table).finds(&[], "a.csv:5 is counted as 21, and its ways of voting add up to 41");
}

#[test]
fn a_sheet_may_have_figures_above_its_table_and_signatures_below() {
    let protocol = "Result,,\n,Registered voters,290\n,Invalid ballots,3\n,,\nNo.,Candidate,Votes\n1,Ash,61\n2,Elm,110\n3,Oak,23\n";
    assert_eq!(Election::of(&MASLIKHAT, protocol).votes(&[]), "Ash 61, Elm 110, Oak 23");
    let signed = rows("station,choice", &[("5,Ash", 7), ("5,Elm", 4)])
        + ",,\nChair,______,I. Yew\nSecretary,______,T. Fir\nSeal,,\n";
    assert_eq!(Election::of(&PRESIDENT, &signed).votes(&[]), "Ash 7, Elm 4");
}

#[test]
fn the_voters_are_found_under_the_words_of_the_law() {
    let table =
        "Область;Число граждан, имеющих право голоса;За;Против\nАкмолинская;400;260;10\nАтырауская;377;150;15\n";
    Election::of(&[], table).says("tally a.csv --kind=referendum --date=2005-12-04", "777");
}

#[test]
fn forms_are_read_by_their_ticks_alone() {
    let ticks = rows("Which trees do you choose?", &[("\"Ash, Oak\"", 3), ("\"Elm, Oak\"", 4), ("Ash", 2)]);
    assert_eq!(Election::of(&CLUB, &ticks).votes(&["--votes-each=any"]), "Ash 5, Elm 4, Oak 7");
    let shown = rows(
        "Who should chair?,Who should chair? - Display Order",
        &[("Ash,Ash|Elm", 3), ("Ash,Elm|Ash", 4), ("Elm,Elm|Ash", 2), ("Elm,Ash|Elm", 1)],
    );
    let shown =
        shown.trim_end().replace("ballot", "Timestamp,ResponseId").replace('\n', "\n1999-01-10 09:00:00,R_") + "\n";
    assert_eq!(Election::of(&CLUB, &shown).votes(&[]), "Ash 7, Elm 3");
}

#[test]
fn a_repeated_header_is_no_mark() {
    let marks = |ballot| {
        format!(
            "ballot,contest,candidate\n{ballot}1,Board,Ash\n{ballot}1,Board,Elm\n{ballot}2,Board,Ash\n{ballot}2,Board,Elm\n"
        )
    };
    let election = Election::of(&["--rule=plurality", "--seats=2", "--date=2024-06-09"], &[1, 2].map(marks).concat());
    assert_eq!(election.votes(&[]), "Ash 4, Elm 4");
}

#[test]
fn a_blt_file_may_have_single_quotes_and_must_end_its_ballots() {
    let ranked = ["--rule=instant-runoff", "--date=2024-06-09"];
    let quoted = "2 1\n4 1 2 0\n3 2 0\n0\n'O'Ash' # it's first\n'Elm'\n'Chair'\n";
    assert_eq!(Election::of(&ranked, quoted).votes(&[]), "Elm 3, O'Ash 4");
    Election::of(&ranked, "2 1\n4 1 2\n3 2\n0\n\"Ash\"\n\"Elm\"\n\"Chair\"\n").asks(&[], "does not end with 0");
}

#[test]
fn a_station_without_a_vote_can_be_left_out() {
    let election = Election::of(&PRESIDENT, "station,Ash,Elm\n1,26,19\n2,,\n3,25,22\n");
    election.stops(&[], "--skip station=2");
    assert_eq!(election.votes(&["--skip=station=2"]), "Ash 51, Elm 41");
}

#[test]
fn a_scanner_may_number_each_batch_from_one() {
    let row = |at: usize| {
        format!(
            "1999-01-10T10:{at:02}:00,{},{},{},0.9{}\n",
            at / 20 + 1,
            at % 20 + 1,
            ["Ash", "Ash", "Elm"][at % 3],
            at % 7
        )
    };
    let election = Election::of(
        &PRESIDENT,
        &format!("time,batch,sheet,choice,confidence\n{}", (0..60).map(row).collect::<Vec<_>>().concat()),
    );
    election.stops(&[], "--column ballot=2,3");
    assert_eq!(election.votes(&["--column=ballot=2,3"]), "Ash 40, Elm 20");
    election.says("tally a.csv --column=ballot=2,3", "60 rows counted");
}

#[test]
fn those_who_sign_get_no_vote() {
    for table in [
        &ballots(&[("Ash", 7), ("Elm", 4)]).replace("ballot,choice", "Ballot no.,Voted for"),
        "Кандидат,Голосов\nAsh,7\nElm,4\nВсего,11\n",
    ] {
        assert_eq!(
            Election::of(&MASLIKHAT, &format!("{table}\nChair,I. Yew\nSecretary,T. Fir\n")).votes(&[]),
            "Ash 7, Elm 4"
        );
    }
}

#[test]
fn initials_that_split_a_majority_are_named() {
    Election::of(&MAJORITY, &ballots(&[("Alder", 8), ("Alder B.", 3), ("Elm", 8)])).asks(&[], "nearly “Alder”");
}

#[test]
fn blank_ballots_are_among_those_expected() {
    let election = Election::of(&CLUB, "station,Ash,Elm,Blank\n1,52,30,9\n2,50,33,5\n");
    election.finds(&["--candidates=Ash,Elm", "--column=blank=4", "--expect=ballots=179"], "Totals were checked");
}

#[test]
fn a_response_with_an_unknown_name_can_be_left_out_of_a_form() {
    let responses = ["Ash", "Ash", "Ash", "Elm", "Elm", "Zed"]
        .iter()
        .zip(1..)
        .map(|(name, at)| format!("v{at}@example.org,{name}\n"));
    let election =
        Election::of(&CLUB, &format!("Email,Who should be chair?\n{}", responses.collect::<Vec<_>>().concat()))
            .and("--candidates=c.csv", "name\nAsh\nElm\n");
    assert_eq!(election.answered("Zed", &["--skip", "Who should be chair?=Zed"]), "Ash 3, Elm 2");
}
