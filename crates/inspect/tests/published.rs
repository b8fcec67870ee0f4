//! Tables as those who publish results write them: what is right follows from adding up the rows by hand.

use saylau_ingest::{Options, load_files};
use saylau_inspect::{DraftChoices, DraftError, DraftKind, DraftRule, InspectOptions, Open, TallyError};
use saylau_tally::count::Account;
use saylau_tally::finding::Severity;

use crate::folder::folder;
use crate::planned::{draft, inspect, tally};
use crate::tally::{account, count, told};

/// The contests of a table, each with its votes.
fn of(table: &str) -> Vec<String> {
    told(&count(&[("results.csv", table)]).unwrap())
}

#[test]
fn votes_beside_a_candidate_are_his_under_any_name() {
    for header in ["Total Votes", "VoteTotal", "Votes For", "candidate votes", "Ballots", "Получено голосов"]
    {
        let table = format!(
            "Precinct,Candidate Name,Party Name,{header}\n1,Rowan Ash,Green,310\n1,Lily Beech,Blue,290\n2,Rowan Ash,Green,120\n2,Lily Beech,Blue,180\n"
        );
        assert_eq!(of(&table), ["contest: Rowan Ash 430, Lily Beech 470"], "{header}");
    }
    assert_eq!(of("Candidate,Votes\nRowan Ash,31\nLily Beech,29\n"), ["contest: Rowan Ash 31, Lily Beech 29"]);
}

#[test]
fn a_total_is_one_by_what_it_holds_and_what_is_none_is_counted() {
    let table = "\
Ward,Contest,Choice,Votes
1,Mayor,Rowan Ash,300
1,Mayor,Lily Beech,250
1,Mayor,Overvotes,2
1,Mayor,Everybody,552
2,Mayor,Rowan Ash,210
2,Mayor,Lily Beech,280
2,Mayor,Overvotes,0
2,Mayor,Everybody,490
";
    assert_eq!(of(table), ["Mayor: Rowan Ash 510, Lily Beech 530"]);
    // Below the stations stand their total, the votes by post, and the total of both.
    let below = "\
Booth,Rowan Ash,Lily Beech,Valid votes
1,300,310,610
2,200,220,420
Total of booths,500,530,1030
Total by post,70,20,90
Total,570,550,1120
";
    assert_eq!(of(below), ["contest: Rowan Ash 570, Lily Beech 550"]);
}

#[test]
fn merged_header_cells_hold_contests_or_those_who_stand() {
    let offices = "\
,MAYOR,,CLERK,
Precinct,Rowan Ash,Lily Beech,Iris Cole,Finn Dale
East,120,90,30,140
West,100,115,40,150
";
    assert_eq!(of(offices), ["MAYOR: Rowan Ash 220, Lily Beech 205", "CLERK: Iris Cole 70, Finn Dale 290"]);
    let ways = "\
,,Rowan Ash,,,Lily Beech,,
Precinct,Registered Voters,Polls,Post,Total Votes,Polls,Post,Total Votes
East,900,100,90,190,120,130,250
West,800,110,60,170,80,100,180
";
    assert_eq!(of(ways), ["contest: Rowan Ash 360, Lily Beech 430"]);
}

#[test]
fn a_place_with_candidates_of_its_own_is_a_contest() {
    let wards = "Ward,Candidate,Votes\nAbbey,Ash,500\nAbbey,Beech,510\nCastle,Cole,90\nCastle,Dale,70\n";
    assert_eq!(of(wards), ["Abbey: Ash 500, Beech 510", "Castle: Cole 90, Dale 70"]);
    let divisions = "\
Ward,Division,Category,Selection,Vote Count
1,1,Mayor,Ash,40
1,1,Mayor,Beech,50
1,2,Mayor,Ash,60
1,2,Mayor,Beech,20
2,1,Mayor,Ash,30
2,1,Mayor,Beech,20
";
    assert_eq!(of(divisions), ["Mayor: Ash 130, Beech 90"]);
}

#[test]
fn lines_that_add_up_are_known_in_any_language_and_in_few_rows() {
    let table = "\
Kommune;Berettigede;Afgivne;Ugyldige;Gyldige;Holm;Lund;Krag
Nord;1200;705;5;700;300;250;150
Syd;1100;613;3;610;200;280;130
Vest;900;508;8;500;210;190;100
Ost;1300;806;6;800;350;330;120
";
    assert_eq!(of(table), ["contest: Holm 1060, Lund 1050, Krag 500"]);
    // Blank papers stand beside the rejected ones, not among them.
    let blank = "\
District,Blank papers,Rejected papers,Valid votes,Holm,Lund
1,11,9,680,380,300
2,19,17,1560,1000,560
3,18,3,1990,1000,990
";
    assert_eq!(of(blank), ["contest: Holm 2380, Lund 1850"]);
}

#[test]
fn ways_of_voting_are_nobody() {
    let table = "\
Number,Surname,Given,OrdinaryVotes,PostalVotes,TotalVotes
33319,ASH,Rowan,28361,1497,29858
33320,BEECH,Lily,26325,8911,35236
33321,COLE,Iris,6325,911,7236
";
    assert_eq!(of(table), ["contest: ASH Rowan 29858, BEECH Lily 35236, COLE Iris 7236"]);
}

#[test]
fn ballots_and_figures_are_told_apart() {
    let stations = "Candidate,North Hall,South Hall\nAsh,120,200\nBeech,180,150\nCole,30,40\n";
    assert_eq!(of(stations), ["contest: Ash 320, Beech 330, Cole 70"]);
    assert_eq!(of("deputy,chamber,vote\nAsh,senate,for\n"), ["contest: for 1"]);
    let flats =
        "Time,Flat,Owner,Your vote\n2024-03-01,12,Ash,For\n2024-03-01,14,Beech,Against\n2024-03-02,15,Cole,For\n";
    assert_eq!(of(flats), ["contest: Against 1, For 2"]);
    assert_eq!(of("Kandidat;Stimmen\nHolm;1412\nLund;1388\n"), ["contest: Holm 1412, Lund 1388"]);
    let shares = "Candidate,Result\nAsh,412 (51.0%)\nBeech,396 (49.0%)\n";
    assert!(matches!(count(&[("results.csv", shares)]), Err(TallyError::Draft(_))));
}

#[test]
fn voters_may_have_several_votes_each_and_leave_one_unused() {
    let rows = "1,105,100,5,100,100,60\n2,100,100,0,60,40,0\n3,110,100,10,100,100,100\n4,100,100,0,70,20,9\n";
    let table = format!("station,in the box,valid,invalid,Ash,Beech,Cole\n{rows}");
    assert_eq!(of(&table), ["contest: Ash 330, Beech 260, Cole 169"]);
}

#[test]
fn a_list_of_members_and_signatures_are_no_votes() {
    let member = |number: usize| {
        let (state, party) = (["Elm", "Fir", "Oak"][number % 3], ["Red", "Blue"][number % 2]);
        format!("Third Assembly,Member {number},{state},{party}\n")
    };
    let members: String = (0..30).map(member).collect();
    assert!(count(&[("members.csv", &format!("Assembly,Member Name,State Name,Party Name\n{members}"))]).is_err());
    let signatures = "candidate,signatures,verified\nash,5522,2752\nbeech,2208,841\ncole,1316,836\n";
    assert!(count(&[("signatures.csv", signatures)]).is_err());
}

#[test]
fn what_is_told_of_a_contest_is_nobody_and_a_name_is_a_person() {
    let rows = "\
Precinct,Contest,Candidate,Votes,Contest Votes
1,Sheriff,Turnout,205,200
1,Sheriff,Joan Blank,120,200
1,Sheriff,Finn Dale,80,200
2,Sheriff,Turnout,310,300
2,Sheriff,Joan Blank,100,300
2,Sheriff,Finn Dale,200,300
";
    assert_eq!(of(rows), ["Sheriff: Joan Blank 220, Finn Dale 280"]);
    // Whether nobody is called Total Red only a person knows.
    let columns =
        "Precinct,Voted,Joan Ward,Finn Dale,Total RED,Margin\nEast,205,120,80,90,40\nWest,300,100,190,95,90\n";
    assert!(count(&[("results.csv", columns)]).is_err());
}

#[test]
fn the_votes_are_those_that_differ_between_people_and_places() {
    // The voters on the list and all votes of a contest stand beside everybody, and a candidate's number in every place.
    let all = "\
county,ward,office,registered,number,total votes,party,candidate,votes
Elm,1,Mayor,900,7,133,RED,Rowan Ash,46
Elm,1,Mayor,900,8,133,BLU,Lily Beech,87
Elm,2,Mayor,800,7,50,RED,Rowan Ash,30
Elm,2,Mayor,800,8,50,BLU,Lily Beech,20
";
    assert_eq!(of(all), ["Mayor: Rowan Ash 76, Lily Beech 107"]);
    let obtained = "\
Place ID,Registered Voters,Candidate Name,Votes Obtained
39010001,800,ASH,300
39010001,800,BEECH,200
39010002,700,ASH,150
39010002,700,BEECH,120
";
    assert_eq!(of(obtained), ["contest: ASH 450, BEECH 320"]);
    // Nobody knows the last header: it may be a rating.
    let unknown = "Nimi;Party;Sumu\nOulu;Holm;100\nOulu;Lund;90\nTurku;Holm;40\nTurku;Lund;45\n";
    let asked = count(&[("results.csv", unknown)]).err().map(|error| error.to_string()).unwrap_or_default();
    assert!(asked.contains("--reading 1") && asked.contains("Holm 140, Lund 135"), "{asked}");
}

#[test]
fn a_district_is_one_of_the_contest_where_others_stand_in_it() {
    let districts = "\
county,office,district,party,last,first,votes
Elm,House,8,RED,Ash,Rowan,4899
Elm,House,8,BLU,Beech,Lily,2936
Oak,House,17,RED,Cole,Iris,2991
Oak,House,17,BLU,Dale,Finn,1572
";
    assert_eq!(of(districts), ["House 8: Ash Rowan 4899, Beech Lily 2936", "House 17: Cole Iris 2991, Dale Finn 1572"]);
    let stations = "\
Electoral District Name,Polling Station Number,Candidate,Votes
Abbey,1,Ash,50
Abbey,1,Beech,40
Abbey,2,Ash,60
Abbey,2,Beech,30
Castle,1,Cole,80
Castle,1,Dale,20
";
    assert_eq!(of(stations), ["Abbey: Ash 110, Beech 70", "Castle: Cole 80, Dale 20"]);
    let years =
        "year,county,candidate,votes\n2010,Elm,Ash,100\n2010,Elm,Beech,90\n2014,Elm,Ash,80\n2014,Elm,Beech,120\n";
    assert_eq!(of(years), ["2010: Ash 100, Beech 90", "2014: Ash 80, Beech 120"]);
}

#[test]
fn rows_that_hold_the_sums_of_others_are_totals_wherever_they_say_so() {
    let late = "\
candidate,office,county,precinct,votes
Ash,Mayor,Elm,P 1,18
Beech,Mayor,Elm,P 1,2
Ash,Mayor,Elm,P 2,8
Beech,Mayor,Elm,P 2,3
Ash,Mayor,Elm,TOTALS,26
Beech,Mayor,Elm,TOTALS,5
";
    assert_eq!(of(late), ["Mayor: Ash 26, Beech 5"]);
    let first = "\
Code;Area;Electors;Valid votes;Holm;Lund
G10000;Land;600;420;220;200
G10101;Nord;200;140;80;60
G10201;Syd;150;100;40;60
G10301;Vest;250;180;100;80
";
    assert_eq!(of(first), ["contest: Holm 220, Lund 200"]);
    // Of places whose every row says so, none is a total.
    let all =
        "county,precinct,candidate,votes\nElm,TOTAL,Ash,40\nElm,TOTAL,Beech,52\nOak,TOTAL,Ash,17\nOak,TOTAL,Beech,13\n";
    assert_eq!(of(all), ["contest: Ash 57, Beech 65"]);
}

#[test]
fn rows_that_differ_in_their_numbers_alone_are_parts_of_one_figure() {
    let parts =
        "precinct,office,candidate,votes\nElm,Mayor,Ash,5\nElm,Mayor,Beech,2\nElm,Mayor,Ash,1\nElm,Mayor,Beech,4\n";
    assert_eq!(of(parts), ["Mayor: Ash 6, Beech 6"]);
    let once_more =
        "precinct,office,candidate,votes\nElm,Mayor,Ash,5\nElm,Mayor,Beech,2\nElm,Mayor,Ash,5\nElm,Mayor,Beech,2\n";
    assert_eq!(of(once_more), ["Mayor: Ash 5, Beech 2"]);
}

#[test]
fn cells_are_taken_as_they_are_meant() {
    // Below the header stand the voters of each place, whose other figures are empty.
    let voters = "\
precinct,office,candidate,votes,polls,post
1,Registered Voters,,412,,
1,Mayor,Ash,101,60,41
1,Clerk,Beech,90,60,30
2,Registered Voters,,300,,
2,Mayor,Ash,50,30,20
2,Clerk,Beech,45,30,15
";
    assert_eq!(of(voters), ["Mayor: Ash 151", "Clerk: Beech 135"]);
    let answers = "county,office,candidate,votes\nElm,Bonds,Approved,409\nElm,Bonds,Rejected,429\nOak,Bonds,Approved,8\nOak,Bonds,Rejected,7\n";
    assert_eq!(of(answers), ["Bonds: Approved 417, Rejected 436"]);
    let broken = "precinct,candidate,votes\n\"City,\nWard 1\",Ash,219\n\"City,\nWard 1\",Beech,276\nTown,Ash,116\nTown,Beech,62\n";
    assert_eq!(of(broken), ["contest: Ash 335, Beech 338"]);
    let letter =
        "precinct,candidate,votes\n1,Ash,88\n1,Beech,134\n1,Over votes,O\n2,Ash,113\n2,Beech,166\n2,Over votes,0\n";
    // A station with a damaged figure is set aside whole.
    assert_eq!(of(letter), ["contest: Ash 113, Beech 166"]);
    let surname = "precinct,office,candidate,votes\n1,Senate,Don Blankenship,50\n1,Senate,Joe Ash,40\n2,Senate,Don Blankenship,30\n2,Senate,Joe Ash,45\n";
    assert_eq!(of(surname), ["Senate: Don Blankenship 80, Joe Ash 85"]);
}

#[test]
fn stations_are_numbered_anew_in_places_of_any_language() {
    let stations = "\
Kelurahan,TPS,Suara Sah,Suara Tidak Sah,Holm,Lund
Keude,1,250,3,100,150
Keude,2,210,2,90,120
Ujong,1,180,4,60,120
Ujong,2,300,1,200,100
";
    assert_eq!(of(stations), ["contest: Holm 450, Lund 490"]);
    let wards = "city,ward,precinct,candidate,votes\nElm,,1,Ash,400\nElm,,1,Beech,600\nOak,1,1,Ash,500\nOak,1,1,Beech,200\nOak,2,1,Ash,520\nOak,2,1,Beech,210\n";
    assert_eq!(of(wards), ["contest: Ash 1420, Beech 1010"]);
}

#[test]
fn people_in_groups_of_columns_have_their_votes() {
    let groups = "Station,Number 1,Name 1,Votes 1,Number 2,Name 2,Votes 2\n1,1,Ash,200,2,Beech,300\n2,1,Ash,150,2,Beech,250\n3,1,Ash,10,2,Beech,20\n";
    assert_eq!(of(groups), ["contest: Ash 360, Beech 570"]);
}

#[test]
fn contests_side_by_side_each_have_their_own_ballots_without_a_vote() {
    let table = "\
,,,For District 1 Council,For District 1 Council,For District 1 Council,Tax Question,Tax Question,Tax Question
Precinct,Registered Voters,Ballots Cast,Rowan Ash,Lily Beech,UNDER VOTES,Yes,No,UNDER VOTES
1,1207,222,137,53,32,150,20,52
2,1019,195,106,40,49,100,80,15
3,310,9,REDACTED,REDACTED,REDACTED,REDACTED,REDACTED,REDACTED
4,1291,215,131,49,35,60,99,56
5,800,100,50,40,10,30,50,20
";
    assert_eq!(of(table), ["For District 1 Council: Rowan Ash 424, Lily Beech 182", "Tax Question: Yes 340, No 249"]);
}

#[test]
fn a_place_that_is_called_a_total_is_none_however_wrong_its_sums_are() {
    let table = "\
page,candidate,office,party,county,precinct,votes
4,Ash,Mayor,R,Elm,North,120
4,Beech,Mayor,R,Elm,North,53
4,Ash,Mayor,R,Elm,TOTAL,120
4,Beech,Mayor,R,Elm,TOTAL,55
";
    assert_eq!(of(table), ["Mayor: Ash 120, Beech 53"]);
    let written_in = "precinct,candidate,votes\n1,Ash,46\n1,Beech,87\n1,Write-in totals,5\n2,Ash,30\n2,Beech,20\n2,Write-in totals,4\n";
    assert_eq!(of(written_in), ["contest: Ash 76, Beech 107, Write-in totals 9"]);
}

#[test]
fn a_contest_has_the_name_beside_its_code() {
    let table = "\
Precinct,OfficeID,Reportname,CandidateName,TotalVotes
1,1,President,Ash,87
1,1,President,Beech,72
1,3,Clerk,Cole,74
1,3,Clerk,Dale,78
2,1,President,Ash,7
2,1,President,Beech,2
2,3,Clerk,Cole,4
2,3,Clerk,Dale,8
";
    assert_eq!(of(table), ["President: Ash 94, Beech 74", "Clerk: Cole 78, Dale 86"]);
}

#[test]
fn a_strange_cell_among_figures_is_told_and_makes_nobody_vanish() {
    for (cell, code) in
        [("31O", "votes-not-a-number"), ("310*", "votes-not-a-number"), ("absent", "votes-not-a-number")]
    {
        let table = format!("Station,Rowan Ash,Lily Beech\n1,{cell},290\n2,120,180\n3,50,60\n");
        let counted = count(&[("results.csv", &table)]).unwrap();
        assert_eq!(told(&counted), ["contest: Rowan Ash 170, Lily Beech 240"], "{cell}");
        assert!(counted.loaded.findings.iter().any(|finding| finding.code == code), "{cell}");
    }
    let noted = count(&[("results.csv", "Candidate,Votes\nRowan Ash,1310*\nLily Beech,1290\nIris Cole,7\n")]).unwrap();
    let codes = |code: &str| noted.loaded.findings.iter().filter(|finding| finding.code == code).count();
    assert_eq!((codes("votes-not-a-number"), codes("cell-empty")), (1, 0));
}

#[test]
fn places_across_a_table_of_candidates_are_stations() {
    let votes = ["contest: Rowan Ash 150, Lily Beech 170"];
    assert_eq!(of("Candidate,Ward 1,Ward 2,Total\nRowan Ash,100,50,150\nLily Beech,90,80,170\n"), votes);
    assert_eq!(of("Candidate,Votes,Mill,Quay\nRowan Ash,150,100,50\nLily Beech,170,90,80\n"), votes);
    let shares = "Партия;УИК 1;УИК 2;Всего;%\nРябина;100;50;150;46,88\nЛипа;90;80;170;53,13\n";
    assert_eq!(of(shares), ["contest: Рябина 150, Липа 170"]);
}

#[test]
fn spoilt_papers_and_abstentions_are_nobody() {
    for header in ["Испорчено", "Недейств.", "Не действ.", "Брак", "Бүлінген", "Null", "Void", "Spoilt papers"]
    {
        let table = format!("Station,Papers,{header},Rowan Ash,Lily Beech\n1,701,11,400,290\n2,650,10,310,330\n");
        let counted = count(&[("results.csv", &table)]).unwrap();
        assert_eq!(told(&counted), ["contest: Rowan Ash 710, Lily Beech 620"], "{header}");
        let ballots = (account(&counted, Account::InBoxes), account(&counted, Account::Invalid));
        assert_eq!(ballots, (Some(1351), Some(21)), "{header}");
    }
    for word in ["Abstain", "Воздержался", "Қалыс қалды"] {
        let ballots = format!("Member,Vote\n1,Rowan Ash\n2,{word}\n3,{word}\n4,Lily Beech\n5,Rowan Ash\n");
        let counted = count(&[("ballots.csv", &ballots)]).unwrap();
        assert_eq!(told(&counted), ["contest: Lily Beech 1, Rowan Ash 2"], "{word}");
        assert_eq!(account(&counted, Account::Blank), Some(2), "{word}");
    }
}

#[test]
fn results_without_a_column_of_votes_are_no_ballots() {
    let refused =
        |table: &str| count(&[("results.csv", table)]).err().map(|error| error.to_string()).unwrap_or_default();
    for table in ["Candidate,Share\nRowan Ash,50.2%\nLily Beech,49.8%\n", "Party;%\nGreen;50,2\nBlue;49,8\n"] {
        assert!(refused(table).contains("no numbers of votes"), "{}", refused(table));
    }
    let rounds = "Candidate,Round 1,Round 2\nRowan Ash,500,560\nLily Beech,480,600\nIris Cole,200,\n";
    assert!(refused(rounds).contains("--reading 3"), "{}", refused(rounds));
    let dir = folder(&[("results.csv", rounds)]);
    let choices = DraftChoices { columns: vec!["votes=3".to_owned()], ..DraftChoices::default() };
    let second = tally(&[dir.path().join("results.csv")], &InspectOptions::default(), &choices, &Options::default());
    let second = second.unwrap();
    assert_eq!(told(&second), ["contest: Rowan Ash 560, Lily Beech 600"]);
    let drafted = draft(&[dir.path().join("results.csv")], &choices).unwrap().toml;
    assert!(drafted.contains("\nvotes = \"Round 2\""), "{drafted}");
}

#[test]
fn an_office_that_is_named_once_is_that_of_all_below() {
    let table =
        "Position,Candidate,Votes\nChair,Rowan Ash,40\n,Lily Beech,50\nClerk,Iris Cole,30\n,Finn Dale,20\n,Una Elm,9\n";
    assert_eq!(of(table), ["Chair: Rowan Ash 40, Lily Beech 50", "Clerk: Iris Cole 30, Finn Dale 20, Una Elm 9"]);
}

#[test]
fn a_total_that_its_rows_do_not_make_is_told() {
    let rows = "Booth,Rowan Ash,Lily Beech\n1,100,90\n2,80,120\n3,60,20\nTotal,240,230\n";
    let columns = "Candidate,Ward 1,Ward 2,Total\nRowan Ash,100,50,150\nLily Beech,90,80,170\n";
    let said = |table: &str| count(&[("results.csv", table)]).map(|counted| counted.draft.toml);
    for (table, slip, says) in [
        (rows, ("240", "244"), "“Total” says 244 for “Rowan Ash”, and the places make 240"),
        (columns, ("170", "180"), "“Total” says 180 for “Lily Beech”, and the places make 170"),
    ] {
        assert!(!said(table).unwrap().contains("and the places make"));
        let slipped = said(&table.replace(slip.0, slip.1)).unwrap();
        assert!(slipped.contains(says), "{slipped}");
    }
    // Somebody else leads by the total.
    for table in [rows.replace("230", "250"), columns.replace("170", "140")] {
        assert!(matches!(count(&[("results.csv", &table)]), Err(TallyError::Draft(DraftError::Asked(_)))), "{table}");
    }
}

#[test]
fn stations_that_have_not_reported_are_missing() {
    let people = "Candidate,Votes\nRowan Ash,510\nLily Beech,490\n";
    let counties = "County,Precincts,Reporting,Rowan Ash,Lily Beech\nElm,20,20,1000,900\nFir,15,4,300,350\n";
    let states = "Precinct,Status,Rowan Ash,Lily Beech\n1,Reported,100,90\n2,Reported,90,95\n3,Not reported,0,0\n";
    for (table, stations, votes) in [
        (format!("{people}\nPrecincts reporting: 45 of 60\n"), (Some(45), Some(60)), "510, Lily Beech 490"),
        (format!("Unofficial\n3 of 5 precincts reporting\n{people}"), (Some(3), Some(5)), "510, Lily Beech 490"),
        (format!("{people}\nPrecincts reporting: 60 of 60\n"), (Some(60), Some(60)), "510, Lily Beech 490"),
        (counties.to_owned(), (Some(24), Some(35)), "1300, Lily Beech 1250"),
        (counties.replace(",4,", ",15,"), (Some(35), Some(35)), "1300, Lily Beech 1250"),
        (states.to_owned(), (None, Some(3)), "190, Lily Beech 185"),
    ] {
        let counted = count(&[("results.csv", &table)]).unwrap();
        assert_eq!(told(&counted), [format!("contest: Rowan Ash {votes}")], "{table}");
        let expected = &counted.loaded.expected[0];
        assert_eq!((expected.reported, expected.stations), stations, "{table}");
    }
}

#[test]
fn blank_ballots_beside_the_invalid_ones_are_invalid_too() {
    let head = "Bureau;Inscrits;Votants;Blancs;Nuls;Exprimés;Mme Bérard;M. Gérôme\n";
    let invalid = |rows: &str| {
        let counted = count(&[("results.csv", &format!("{head}{rows}"))]).unwrap();
        counted.loaded.counts[0].sums().unwrap().constituencies.values().next().unwrap().account(Account::Invalid)
    };
    assert_eq!(
        invalid("1;1102;640;8;5;627;301;326\n2;986;571;6;9;556;290;266\n3;1240;702;11;4;687;339;348\n"),
        Some(43)
    );
    // Here the blank ones are among them.
    assert_eq!(
        invalid("1;1102;640;8;13;627;301;326\n2;986;571;6;15;556;290;266\n3;1240;702;11;15;687;339;348\n"),
        Some(43)
    );
}

#[test]
fn a_voter_may_have_several_votes() {
    let each = |table: &str| {
        let counted = count(&[("results.csv", table)]).unwrap();
        (
            counted.loaded.election.contests.last().unwrap().votes_each,
            counted.draft.toml.contains("more votes than ballots"),
        )
    };
    let title = "office,candidate,votes\nMayor,Rowan Ash,270\nMayor,Lily Beech,200\nCouncil (vote for 2),Iris Cole,177\nCouncil (vote for 2),Finn Dale,359\nCouncil (vote for 2),Una Elm,376\n";
    assert_eq!(each(title), (2, false));
    let protocols = "Hall,Ballots cast,Invalid,Ash,Beech,Cole,Dale\nA,100,4,90,70,60,30\nB,80,2,70,75,40,29\n";
    assert_eq!(each(protocols), (1, true));
    let marks = "Ballot,Ash,Beech,Cole,Dale\n1,x,x,x,\n2,x,x,,x\n3,,x,x,x\n";
    let asked = count(&[("marks.csv", marks)]).err().unwrap().to_string();
    assert!(asked.contains("3 of 3 ballots have more than one mark") && asked.contains("--votes-each 4"), "{asked}");
    let dir = folder(&[("marks.csv", marks)]);
    let choices = DraftChoices { votes_each: Some(3), ..DraftChoices::default() };
    let counted = tally(&[dir.path().join("marks.csv")], &InspectOptions::default(), &choices, &Options::default());
    assert_eq!(told(&counted.unwrap()), ["contest: Ash 2, Beech 3, Cole 2, Dale 2"]);
}

#[test]
fn the_answer_no_has_its_role_and_stations_may_lie_in_one_constituency() {
    let dir = folder(&[
        ("results.csv", "Station,Yes,No\n1,301,288\n2,410,397\n"),
        ("marks.csv", "Station,Ash,Beech\n1,301,288\n2,410,397\n"),
    ]);
    let drafted = |file: &str, choices: DraftChoices| {
        let choices = DraftChoices { date: Some("2026-03-15".parse().unwrap()), ..choices };
        draft(&[dir.path().join(file)], &choices).unwrap()
    };
    let question = DraftChoices { rule: Some(DraftRule::Question), ..DraftChoices::default() };
    let answers = drafted("results.csv", question.clone());
    assert!(answers.open.is_empty() && answers.toml.contains("id = \"No\"\nrole = \"no\""), "{}", answers.toml);
    assert_eq!(drafted("marks.csv", question).open, [Open::Answers]);
    let seat = DraftChoices { kind: DraftKind::MajilisConstituency, ..DraftChoices::default() };
    let seat = drafted("marks.csv", seat);
    assert!(seat.open.is_empty() && seat.toml.contains("are of one constituency"), "{}", seat.toml);
    let loaded = load_files(&seat.toml, &seat.files, &Options::default());
    assert_eq!(loaded.unwrap().election.contests[0].constituencies.len(), 1);
}

#[test]
fn what_stands_beside_the_lines_of_a_protocol_are_their_figures() {
    let station = |number: u32, figures: [u32; 5]| {
        let lines = [
            "Число избирателей в списках",
            "Бюллетеней в ящиках",
            "Недействительных бюллетеней",
            "Ахметов А.",
            "Берік Б.",
        ];
        lines
            .iter()
            .zip(figures)
            .map(|(line, figure)| format!("{number};{line};{figure}\n"))
            .collect::<Vec<_>>()
            .concat()
    };
    let rows = station(101, [900, 612, 12, 300, 300]) + &station(102, [750, 500, 5, 245, 250]);
    let counted = count(&[("results.csv", &format!("Участок;Строка;Число\n{rows}"))]).unwrap();
    assert_eq!(told(&counted), ["contest: Ахметов А. 545, Берік Б. 550"]);
}

#[test]
fn columns_that_speak_of_one_account_are_added_only_if_none_is_the_whole() {
    let table = "Station,Number of registered voters,Number of voters on the list who came,Valid ballots,Valid votes,Ash,Beech\n\
        1,900,612,612,600,310,290\n2,750,500,500,495,245,250\n3,810,431,431,424,201,223\n";
    let counted = count(&[("results.csv", table)]).unwrap();
    assert_eq!([Account::OnList, Account::Valid].map(|line| account(&counted, line)), [Some(2460), Some(1519)]);
}

#[test]
fn a_station_of_one_constituency_is_not_missing_in_the_others() {
    let results = "constituency,station,candidate,votes\nA,1,Ann,100\nA,1,Bo,90\nB,2,Cy,10\nB,2,Di,95\n";
    let loaded =
        count(&[("results.csv", results), ("stations.csv", "station,on_list\n1,900\n2,800\n3,750\n")]).unwrap().loaded;
    assert!(loaded.findings.iter().all(|finding| finding.severity == Severity::Note));
    assert!(format!("{:?}", loaded.findings).contains("Only 2 of the register's 3 stations have figures"));
}

#[test]
fn lists_of_people_places_and_measures_are_no_ballots() {
    let table = |header: &str, row: &dyn Fn(usize) -> String| {
        [header.to_owned()].into_iter().chain((0..60).map(row)).collect::<Vec<_>>().join("\n")
    };
    let mark = |is: bool| if is { "✓" } else { "" };
    let tables = [
        table("Voter ID,Veteran,Orphan", &|at| format!("v{at},{},{}", mark(at % 19 == 0), mark(at % 23 == 1))),
        table("district_code,district_name_eng,provincial_capital", &|at| {
            format!("{:04},{},{}", 100 + 7 * at, "o".repeat(at + 1), if at % 5 == 0 { "YES" } else { "NO" })
        }),
        table("Branch,Measure,2019.1/2,2019.2/2,2020.1/2", &|at| {
            format!("{},{},{at}.5,{at}.7,{at}.2", ["Farming", "Mining", "Trade"][at % 3], ["Jobs", "Error"][at % 2])
        }),
    ];
    assert_eq!(tables.map(|table| count(&[("list.csv", &table)]).is_ok()), [false; 3]);
}

#[test]
fn a_mark_alone_in_its_row_is_a_ballot() {
    assert_eq!(
        of("Rowan Ash;Lily Beech;Tom Cedar\n;;X\nX;;\nX;;\n;X;\nX;;\n"),
        ["contest: Rowan Ash 3, Lily Beech 1, Tom Cedar 1"]
    );
}

#[test]
fn it_is_said_that_a_list_is_taken_for_ballots() {
    let counted = count(&[("list.csv", "Name,Fees paid\nRowan Ash,yes\nLily Beech,yes\nTom Cedar,no\n")]).unwrap();
    assert!(
        counted
            .draft
            .assumed
            .iter()
            .any(|assumed| assumed.why.to_string().contains("each row is a ballot, and each column"))
    );
}

#[test]
fn those_who_did_not_vote_cast_no_blank_ballots() {
    let table = "Bureau,Inscrits,Abstentions,Votants,Nuls,Exprimés,Dupont,Martin\n\
        A,1000,400,600,10,590,300,290\nB,900,350,550,10,540,310,230\nC,800,300,500,5,495,200,295\n";
    let counted = count(&[("results.csv", table)]).unwrap();
    assert_eq!((account(&counted, Account::Invalid), account(&counted, Account::Blank)), (Some(25), None));
    let folder = folder(&[("results.csv", table)]);
    let groups = inspect(&[folder.path().join("results.csv")], &InspectOptions::default()).unwrap();
    assert_eq!(groups[0].roles.accounts()[&Account::Invalid], [5]);
}
