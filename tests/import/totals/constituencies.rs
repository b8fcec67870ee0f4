//! Constituencies that a name, a title or a header gives. Bo Elm has a namesake in the second.

use super::{DEPUTIES, Election, LISTS, SENATE};

const MAJILIS: [&str; 2] = ["--kind=majilis", "--date=1999-10-10"];

const STATIONS: [(&str, &str); 3] = [
    ("Constituency 1 Station 1", "Candidate,Votes\nAnn Ash,70\nBo Elm,30\nInvalid,2\n"),
    ("Constituency 1 Station 2", "Candidate,Votes\nAnn Ash,41\nBo Elm,16\nInvalid,1\n"),
    ("Constituency 2 Station 1", "Candidate,Votes\nBo Elm,80\nCy Oak,26\nInvalid,3\n"),
];

#[track_caller]
fn elects_both(election: &Election, more: &[&str]) {
    let run = election.certify(more).run;
    for outcome in ["Ann Ash is elected with 111 votes", "Bo Elm is elected with 80 votes"] {
        assert!(run.code == Some(0) && run.stdout.contains(outcome), "{}", run.said());
    }
}

fn ballots(header: &str, votes: &[(&str, usize)]) -> String {
    votes.iter().fold(format!("{header}\n"), |text, (row, times)| text + &format!("{row}\n").repeat(*times))
}

#[test]
fn stations_belong_to_the_constituency_in_their_name() {
    let names = STATIONS.map(|(name, _)| format!("{name}.csv"));
    let files: Vec<_> = names.iter().zip(STATIONS).map(|(name, (_, text))| (name.as_str(), text)).collect();
    elects_both(&Election::of_files(&DEPUTIES, &files), &[]);
    elects_both(&Election::of_sheets(&DEPUTIES, &STATIONS), &[]);
}

#[test]
fn the_sheets_of_stations_keep_the_constituency_in_their_column() {
    let sheets = [
        ("Station 101", "Constituency,Candidate,Votes\n1,Ann Ash,70\n1,Bo Elm,30"),
        ("Station 102", "Constituency,Candidate,Votes\n1,Ann Ash,41\n1,Bo Elm,16"),
        ("Station 201", "Constituency,Candidate,Votes\n2,Bo Elm,80\n2,Cy Oak,26"),
    ];
    elects_both(&Election::of_sheets(&DEPUTIES, &sheets), &[]);
    elects_both(&Election::of_sheets(&DEPUTIES, &sheets), &["--column=station=file"]);
}

#[test]
fn titles_divide_a_region_and_match_the_numbers_of_other_tables() {
    let table = "Constituency 1\nRegion,Station,Candidate,Votes\nNorth,101,Ann Ash,111\nNorth,101,Bo Elm,46\n\n\
                 Constituency 2\nRegion,Station,Candidate,Votes\nNorth,201,Bo Elm,80\nNorth,201,Cy Oak,26\n";
    let election = Election::of(&DEPUTIES, table)
        .and("--voters=v.csv", "constituency,voters\n1,200\n2,150\n")
        .and("--candidates=c.csv", "name,constituency\nAnn Ash,1\nBo Elm,1\nBo Elm,2\nCy Oak,2\n");
    elects_both(&election, &[]);
}

#[test]
fn a_row_of_constituencies_above_the_stations_divides_them() {
    for head in [
        "Constituency,1,1,2\nStation,101,102,201",
        ",Constituency 1,Constituency 1,Constituency 2\nCandidate,Station 101,Station 102,Station 201",
    ] {
        let table = format!("{head}\nAnn Ash,70,41,\nBo Elm,30,16,80\nCy Oak,,,26\nInvalid,2,1,3\n");
        elects_both(&Election::of(&DEPUTIES, &table), &[]);
    }
}

#[test]
fn lists_are_added_up_over_a_row_of_constituencies() {
    let table = "Constituency,1,1,2\nStation,101,102,201\nOtan,70,41,35\nAsar,30,16,80\nInvalid,2,1,3\n";
    Election::of(&LISTS, table).ends_in(&[], "Otan", "Asar 126, Otan 146");
}

#[test]
fn the_column_of_a_single_station_has_its_votes() {
    let kind = ["--kind=referendum", "--date=1999-10-10", "--voters=1200"];
    let election = Election::of(&kind, "Vote,Precinct 101\nFor,673\nAgainst,300\nSpoilt ballots,22\n");
    election.ends_in(&[], "673", "Against 300, For 673");
}

#[test]
fn neither_a_namesake_nor_a_sole_candidate_joins_two_ballot_papers() {
    let totals = [("North.csv", STATIONS[0].1), ("South.csv", STATIONS[2].1)];
    Election::of_files(&DEPUTIES, &totals).asks(&[], "--column constituency=file");
    let north = ballots("choice", &[("Ann Ash", 111), ("Di Yew", 46)]);
    for south in [&[("Bo Elm", 80), ("Di Yew", 26)][..], &[("Bo Elm", 80)]] {
        Election::of_files(&DEPUTIES, &[("North.csv", &north), ("South.csv", &ballots("choice", south))])
            .asks(&[], "--column constituency=file");
    }
}

#[test]
fn other_people_with_the_same_votes_are_no_copy() {
    let sheets =
        [("North", "Candidate,Votes\nAnn Ash,39\nBo Elm,28"), ("South", "Candidate,Votes\nCy Oak,39\nDi Yew,28")];
    Election::of_sheets(&DEPUTIES, &sheets).ends_in(&[], "2 of 2", "Ann Ash 39, Bo Elm 28, Cy Oak 39, Di Yew 28");
}

#[test]
fn a_senate_sitting_in_two_files_gets_a_warning() {
    Election::of_files(&SENATE, &[("Poll 1.csv", STATIONS[0].1), ("Poll 2.csv", STATIONS[1].1)])
        .finds(&["--voters=200"], "are added up; if they are different votes");
}

const PARTIES: &str = "Constituency,Party,Votes\n1,Otan,100\n1,Asar,57\n2,Otan,66\n2,Asar,40\n";

#[test]
fn the_rounds_of_the_constituencies_leave_the_lists_whole() {
    let rounds = "Round,Constituency,Candidate,Votes\n1,1,Ann Ash,60\n1,1,Bo Elm,55\n1,1,Ed Fir,42\n\
                  1,2,Cy Oak,80\n1,2,Di Yew,26\n2,1,Ann Ash,70\n2,1,Bo Elm,81\n";
    Election::of_files(&MAJILIS, &[("lists.csv", PARTIES), ("seats.csv", rounds)]).ends_in(
        &["--second-date=1999-10-24"],
        "Bo Elm is elected",
        "Ann Ash 130, Asar 97, Bo Elm 136, Cy Oak 80, Di Yew 26, Ed Fir 42, Otan 166",
    );
}

#[test]
fn a_namesake_makes_no_list_of_the_candidates() {
    let people = ballots("Candidate", &[("Ann Ash", 111), ("Bo Elm", 46)]);
    let others = ballots("Candidate", &[("Bo Elm", 80), ("Cy Oak", 26)]);
    let lists = ballots("Constituency,Party", &[("1,Otan", 100), ("1,Asar", 57), ("2,Otan", 66), ("2,Asar", 40)]);
    let files = [("Constituency 1.csv", &*people), ("Constituency 2.csv", &others), ("lists.csv", &lists)];
    elects_both(&Election::of_files(&MAJILIS, &files), &["--same=Bo Elm=Bo Elm"]);
}

#[test]
fn constituencies_that_cannot_be_read_are_not_dropped() {
    let seats = "Constituency 1\nAnn Ash,Bo Elm,Ed Fir,Invalid\n550,200,40,13\n\n\
                 Constituency 2\nCy Oak,Di Yew,Invalid\n883,273,34\n\n\
                 Constituency 3\nFay Box,Gus Bay,Hal Ivy,Invalid\n61,512,193,6\n\n\
                 Constituency 4\nIda Fig,Jo Rue,Invalid\n161,557,17\n";
    Election::of_files(&MAJILIS, &[("lists.csv", PARTIES), ("seats.csv", seats)]).asks(&[], "is not counted");
}

#[test]
fn rural_districts_with_the_same_candidates_elect_one_deputy() {
    let table = "Сельский округ,Кандидат,Голоса\nАксу,Ахметов,100\nАксу,Беков,40\nКоктал,Ахметов,30\nКоктал,Беков,50\n";
    Election::of(&DEPUTIES, table).ends_in(&[], "59.09%", "Ахметов 130, Беков 90");
}

#[test]
fn sheets_of_rural_districts_elect_one_deputy() {
    let sheets = [
        ("Участок 101", "Сельский округ,Кандидат,Голоса\nАксу,Ахметов,100\nАксу,Беков,40"),
        ("Участок 102", "Сельский округ,Кандидат,Голоса\nАксу,Ахметов,90\nАксу,Беков,30"),
        ("Участок 103", "Сельский округ,Кандидат,Голоса\nКоктал,Ахметов,30\nКоктал,Беков,50"),
    ];
    Election::of_sheets(&DEPUTIES, &sheets).ends_in(&[], "Ахметов is elected.", "Ахметов 220, Беков 120");
}

#[test]
fn a_lettered_constituency_is_one_with_and_without_its_word() {
    let table = "Constituency,Station,Candidate,Votes\n1A,1,Ann Ash,50\n1A,1,Bo Elm,20\n\
                 Constituency 1A,2,Ann Ash,20\nConstituency 1A,2,Bo Elm,30\n";
    Election::of(&DEPUTIES, table).ends_in(&[], "Ann Ash is elected.", "Ann Ash 70, Bo Elm 50");
}

#[test]
fn rural_districts_of_several_constituencies_are_a_question() {
    let sheets = [
        ("Station 101", "Сельский округ,Candidate,Votes\nAkzhar,Ann Ash,30\nAkzhar,Di Fir,12"),
        ("Station 102", "Сельский округ,Candidate,Votes\nAkzhar,Ann Ash,40\nAkzhar,Di Fir,18"),
        ("Station 103", "Сельский округ,Candidate,Votes\nBeskol,Ann Ash,41\nBeskol,Di Fir,16"),
        ("Station 104", "Сельский округ,Candidate,Votes\nKoktal,Bo Elm,80\nKoktal,Cy Oak,26"),
    ];
    let election = Election::of_sheets(&DEPUTIES, &sheets);
    election.asks(&[], "--column station=file");
    elects_both(&election, &["--column=station=file"]);
}

#[test]
fn each_constituency_has_its_invalid_ballots_from_another_sheet() {
    let sheets = [
        ("Votes", "Constituency,Candidate,Votes\n1,Ann Ash,111\n1,Di Fir,46\n2,Bo Elm,80\n2,Cy Oak,26"),
        ("Turnout", "Constituency,Voters,Ballots cast,Invalid\nConstituency 2,170,114,8\nConstituency 1,210,160,3"),
    ];
    for outcome in ["111 votes (81 needed)", "80 votes (58 needed)"] {
        Election::of_sheets(&DEPUTIES, &sheets).ends_in(&[], outcome, "Ann Ash 111, Bo Elm 80, Cy Oak 26, Di Fir 46");
    }
}
