//! What may be read in two ways is a question if an outcome depends on it, and is never counted in silence.

use super::layouts::shows;
use super::surroundings::padded;
use super::tellers::{COUNT, NUMBERED, ROLL_CALL, sheet};
use super::{CLUB, DEPUTIES, Election, LISTS, MAJORITY, PRESIDENT, SENATE, TWO_VOTES};

const DEPENDS: &str = "The outcome depends on it";

const BOXES: &str =
    "Ann Ash;9;40;31;22;93\nBo Elm;10;35;44;30;109\nCy Oak;11;12;15;19;46\nInvalid;;2;1;3;6\nBallots;;89;91;74;254\n";

/// The lines with these numbers, and nothing else.
fn unused(numbers: std::ops::RangeInclusive<u32>) -> String {
    numbers.map(|number| number.to_string() + ";\n").collect()
}

#[test]
fn lines_that_were_numbered_in_advance_deny_no_majority_unasked() {
    for last in [32, 60] {
        let table = sheet(NUMBERED) + &unused(25..=last);
        let election = Election::of(&PRESIDENT, &table);
        let asked = election.asks(&[], DEPENDS);
        let skips: Vec<String> = (25..=last).map(|number| format!("--skip=Ballot no={number}")).collect();
        assert!(asked.contains(&format!("--skip 'Ballot no={last}'")), "{asked}");
        shows(&[&PRESIDENT[..], &skips.iter().map(String::as_str).collect::<Vec<_>>()].concat(), &table, &COUNT);
        election.finds(&[&format!("--expect=ballots={last}")], "unused lines");
        Election::of(&CLUB, &table).finds(&[], "unused lines");
    }
}

#[test]
fn blank_ballots_may_come_last_in_piles_or_under_documented_headers() {
    let piles: String =
        (1..=24).map(|at| [at.to_string(), ["Ann Ash\n", "Bo Elm\n"][at / 17].to_owned()].join(";")).collect();
    for table in [format!("Ballot no;Choice\n{piles}"), sheet(("ballot;choice", "#;?"))] {
        assert_eq!(Election::of(&PRESIDENT, &(table + &unused(25..=40))).votes(&[]), "Ann Ash 16, Bo Elm 8");
    }
}

#[test]
fn a_row_that_may_be_a_signature_decides_nothing_unasked() {
    let close = sheet(ROLL_CALL).replacen("Ann Ash", "Cy Oak", 3).replacen("Bo Elm", "Cy Oak", 1) + "Z. Kim;Bo Elm\n";
    let election = Election::of(&MAJORITY, &(close + ";\nChair;Di Yew\n"));
    assert_eq!(election.answered(DEPENDS, &["--skip", "Member=Chair"]), "Ann Ash 13, Bo Elm 8, Cy Oak 4");
    assert!(election.answered(DEPENDS, &["--same", "Chair=Chair"]).ends_with("Di Yew 1"));
}

#[test]
fn a_total_is_no_ballot_although_its_column_is_not_used() {
    let table = sheet(("Box;No.;Mark", "1;#;?")) + ";;\nTotal ballots:;24;\n";
    shows(&[&MAJORITY[..], &["--column=choice=3", "--column=none=1-2"]].concat(), &table, &COUNT);
}

#[test]
fn constituencies_of_one_ballot_elect_their_own() {
    let table = sheet(("voter;constituency;choice", "~;North;?"))
        + "X. Kim;South;Cy Oak\nY. Kim;East;Di Yew\nZ. Kim;West;Ed Fir\n";
    shows(&CLUB, &table, &["All 4 constituencies are decided."]);
}

#[test]
fn a_column_that_describes_the_voter_is_not_elected() {
    for (header, at) in [("Voter;Campus;Choice", "2"), ("Voter;Workplace;Shop steward", "2")] {
        let table = sheet((header, "~;North;?")) + "Y. Kim;South;Bo Elm\nZ. Kim;South;Bo Elm\n";
        let votes = Election::of(&CLUB, &table).answered("voted on?", &["--column", &format!("none={at}")]);
        assert_eq!(votes, "Ann Ash 16, Bo Elm 10");
    }
}

#[test]
fn comments_are_not_elected() {
    let table =
        sheet(("Voter;Who should chair?;Anything else?", "~;?;")) + "Y. Kim;Bo Elm;Thanks\nZ. Kim;Bo Elm;Thanks\n";
    assert_eq!(Election::of(&CLUB, &table).answered("voted on?", &["--column", "none=3"]), "Ann Ash 16, Bo Elm 10");
}

#[test]
fn a_poll_after_the_election_is_still_counted() {
    let table = sheet(("Voter;Who should chair?;Dinner venue", "~;?;Hall")) + "Z. Kim;Bo Elm;Park\n";
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ann Ash 16, Bo Elm 9, Hall 24, Park 1");
}

#[test]
fn a_remark_that_calls_a_ballot_invalid_is_heard_in_a_form() {
    let table = sheet(("Owner;Area;Voted for;Notes", "~;40.5;?;")) + "Z. Kim;30;Bo Elm;invalid: unsigned\n";
    Election::of(&MAJORITY, &table).asks(&[], "calls ballots with a choice invalid (1)");
}

#[test]
fn the_same_people_before_different_voters_are_not_elected_on_each_sheet() {
    let of = |one, two| Election::of_sheets(&CLUB, &[("Days", one), ("Nights", two)]);
    let days = "Candidate,Votes\nAnn Ash,30\nBo Elm,11\n";
    let votes =
        of(days, "Candidate,Votes\nAnn Ash,9\nBo Elm,20\n").answered("one vote?", &["--column", "station=file"]);
    assert_eq!(votes, "Ann Ash 39, Bo Elm 31");
    of(days, "Candidate,Votes\nAnn Ash,9\nBo Elm,31\n").finds(&[], "each have a result");
}

#[test]
fn a_figure_that_describes_the_candidates_is_no_place() {
    let votes = "Ann Ash 93, Bo Elm 109, Cy Oak 46";
    let table = format!("Line;Class;Box 1;Box 2;Box 3;Total\n{BOXES}");
    assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, votes);
    let bare: String = table.lines().filter_map(|line| Some(line.rsplit_once(';')?.0.to_owned() + "\n")).collect();
    assert_eq!(Election::of(&CLUB, &bare).answered("Are they votes?", &["--skip", "Line=Class"]), votes);
}

#[test]
fn a_total_is_not_added_whatever_its_column_is_called() {
    let turned = "Result;Box 1;Box 2;Box 3;All\nAnn Ash;40;31;22;93\nBo Elm;35;44;30;109\nInvalid;2;1;3;6\nBallots;77;76;55;208\n";
    assert_eq!(Election::of(&CLUB, turned).certify(&[]).votes, "Ann Ash 93, Bo Elm 109");
    for header in ["Line", "Note", "Date", "Result", "Item"] {
        let table = format!(
            "{header};Ash;Elm;Invalid;Ballots\nBox 1;40;35;2;77\nBox 2;31;44;1;76\nBox 3;22;30;3;55\nTotal;93;109;6;208\n"
        );
        let election = Election::of(&CLUB, &table);
        let first = election.certify(&[]);
        let skip = format!("{header}=Total");
        let votes =
            if first.votes.is_empty() { election.answered("their total?", &["--skip", &skip]) } else { first.votes };
        assert_eq!(votes, "Ash 93, Elm 109", "{header}");
    }
}

#[test]
fn a_word_before_the_full_names_is_doubted() {
    let of = |columns, figures| {
        Election::of(
            &CLUB,
            &format!(
                "Station;Tellers;{columns}Ann Ash;Bo Elm;Cy Oak\n1;4;{figures}143;58;47\n2;3;{figures}87;168;60\n"
            ),
        )
    };
    of("", "").finds(&[], "“Tellers” is counted as a candidate");
    let votes = of("Registered;", "500;").answered("What is it?", &["--column", "none=Tellers"]);
    assert_eq!(votes, "Ann Ash 230, Bo Elm 226, Cy Oak 107");
}

#[test]
fn a_part_of_the_votes_is_not_counted_for_the_whole() {
    let table = "Партия;Бумажные бюллетени;Электронное голосование;Всего\nAsh;313;81;394\nElm;614;131;745\nOak;262;69;331\nYew;1251;318;1569\nНедействительные;31;0;31\nИтого;2471;599;3070\n";
    let answer = ["--column", "choice=Партия", "--column", "votes=Всего", "--column", "none=2"];
    assert_eq!(
        Election::of(&LISTS, table).answered("holds the votes?", &answer),
        "Ash 394, Elm 745, Oak 331, Yew 1569"
    );
}

#[test]
fn the_votes_stand_where_the_lines_of_the_protocol_have_their_figures() {
    let table = "Аты-жөні;Пәтер;Нәтиже\nAnn Ash;63;25 дауыс\nBo Elm;90;15 дауыс\nCy Oak;102;51 дауыс\nЖарамсыз бюллетень;;3 дана\nБарлық бюллетень;;94 дана\n";
    let answer = ["--column", "choice=1", "--column", "votes=Нәтиже", "--column", "none=Пәтер"];
    assert_eq!(
        Election::of(&MAJORITY, table).answered("holds the votes?", &answer),
        "Ann Ash 25, Bo Elm 15, Cy Oak 51"
    );
}

#[test]
fn for_and_against_are_not_elected_over_the_people_whom_they_are_about() {
    let table = "Ф.И.О.;Степень;Результаты голосования;;\n;;«за»;«против»;недейств.\nAnn Ash;к.х.н.;27;6;1\nBo Elm;к.х.н.;30;3;1\nCy Oak;к.т.н.;29;4;1\nDi Yew;д.т.н.;20;13;1\n";
    let answer = ["--column", "choice=1", "--column", "votes=3", "--column", "none=2,4-5"];
    let rule = ["--rule=plurality", "--seats=2", "--votes-each=4", "--date=2025-05-01"];
    assert_eq!(
        Election::of(&rule, table).answered("How are they elected?", &answer),
        "Ann Ash 27, Bo Elm 30, Cy Oak 29, Di Yew 20"
    );
}

#[test]
fn no_word_for_ballots_is_a_candidate() {
    for label in ["н/д бюллетени", "н/д", "Бұзылған бюллетень"] {
        let table = format!("station;Ash;Elm;{label}\n1;110;20;1\n2;95;36;2\n");
        assert_eq!(Election::of(&PRESIDENT, &table).answered("What is", &["--invalid", label]), "Ash 205, Elm 56");
    }
    let poll = "Option;Votes\nShow of hands;41\nPaper ballots;30\nRoll call;4\n";
    assert!(Election::of(&CLUB, poll).certify(&[]).votes.contains("Paper ballots 30"));
}

#[test]
fn a_sentence_among_people_gets_a_warning() {
    let table = "Candidate;Votes\nAnn Ash;156\nBo Elm;37\nCy Oak;54\nB Writing by which somebody could be known;4\n";
    Election::of(&CLUB, table).finds(&[], "is counted as a candidate");
}

#[test]
fn invalid_ballots_in_another_file_deny_no_majority_unseen() {
    let of = |invalid| {
        let turnout = format!(
            "Участок;Избирателей;Проголосовало;Недействительных\n1;200;{};{invalid}\n2;200;101;1\n3;90;0;0\n",
            100 + invalid
        );
        Election::of(&PRESIDENT, "Участок;Ann Ash;Bo Elm\n1;53;47\n2;52;48\n").and("b.csv", &turnout)
    };
    of(2).finds(&[], "has figures, and is not counted");
    of(20).asks(&[], DEPENDS);
}

#[test]
fn the_lines_above_a_table_of_several_figures_count() {
    let table = "Ballots cast;102\nBlank ballots;12\n\nOption;Online;Paper;Total\nAnn Ash;20;26;46\nBo Elm;21;9;30\nCy Oak;5;9;14\n";
    shows(&PRESIDENT, &padded(table), &["go to a runoff.", "Spoilt 12", "Ballots 102"]);
}

#[test]
fn ballots_that_were_spoiled_and_replaced_are_not_in_the_box() {
    let table = "УИК;Испорчено;Обнаружено в урнах;Действительных;Недействительных;Ann Ash;Bo Elm\n1;2;702;685;17;400;285\n2;3;895;870;25;500;370\n";
    shows(&PRESIDENT, table, &["Spoilt 42", "Ballots 1,597"]);
}

#[test]
fn a_header_in_kazakh_and_russian_is_known_by_either() {
    let table = "Учаске;Алынған бюллетень Получено бюллетеней;Өтелген Погашено;Жарамсыз;Ann Ash;Bo Elm\n1;777;269;2;400;106\n2;1179;427;13;520;219\n3;1111;298;24;535;254\n";
    shows(&PRESIDENT, table, &["Ann Ash 1,455", "Ballots 2,073"]);
}

#[test]
fn protocols_with_their_own_candidates_are_regions() {
    let protocol =
        |votes| format!("Число выборщиков по списку;170\nОбнаружено в урне;151\nИз них недействительных;5\n{votes}");
    let election =
        Election::of(&SENATE, &protocol("Ann Ash;109\nBo Elm;37\n")).and("b.csv", &protocol("Cy Oak;46\nDi Yew;100\n"));
    let said = election.certify(&[]).run.said();
    assert!(said.contains("Ann Ash is elected") && said.contains("Di Yew is elected"), "{said}");
}

#[test]
fn ballots_that_are_found_as_a_table_keep_their_constituencies() {
    let rows = |row| sheet(("", row)).replace("Ann Ash", "Ann Ash;Союз").replace("Bo Elm", "Bo Elm;Лига");
    let second = rows("44;502;#;?").replace("Ann Ash", "Cy Oak").replace("Bo Elm", "Di Yew");
    let table =
        format!("Округ;Участок;№ в пачке;За кого подан голос;Субъект выдвижения{}{}", rows("43;499;#;?"), &second[1..]);
    shows(&[&DEPUTIES[..], &["--reading=1"]].concat(), &table, &["2 deputies are elected."]);
}

#[test]
fn a_voter_with_a_vote_for_each_column_ranks_nobody() {
    let table = sheet(("Slip;First name ticked;Second name ticked", "#;?;Cy Oak")) + "25;Cy Oak;Ann Ash\n";
    assert_eq!(Election::of(&TWO_VOTES, &table).certify(&[]).votes, "Ann Ash 17, Bo Elm 8, Cy Oak 25");
}

#[test]
fn a_bare_word_among_full_names_denies_no_majority_unasked() {
    let table = "Station;Tellers;Ann Ash;Bo Elm\n1;5;31;25\n2;6;24;22\n";
    assert_eq!(
        Election::of(&PRESIDENT, table).answered("“Tellers”", &["--column", "none=Tellers"]),
        "Ann Ash 55, Bo Elm 47"
    );
    Election::of(&MAJORITY, table).finds(&[], "“Tellers”");
    Election::of(&PRESIDENT, &table.replace("31", "71")).asks(&[], "“Tellers”");
    Election::of(&CLUB, table).finds(&[], "“Tellers” is counted as a candidate");
}

#[test]
fn a_total_with_an_empty_cell_is_not_added_unasked() {
    let table = "Ward;Floor;Ann Ash;Bo Elm;Void papers\nNorth;8;54;42;8\nSouth;8;91;84;1\nEast;5;72;88;1\nTogether;;217;214;10\n";
    let votes = Election::of(&CLUB, table).answered("Is it their total?", &["--skip", "Ward=Together"]);
    assert_eq!(votes, "Ann Ash 217, Bo Elm 214, Floor 21");
    let votes = Election::of(&CLUB, table).answered("Is it their total?", &["--column", "none=Floor"]);
    assert_eq!(votes, "Ann Ash 217, Bo Elm 214");
}

#[test]
fn an_area_weighs_no_ballot_in_silence() {
    let table = sheet(("Owner;Area;Choice", "~;40;?")).replace("40;Bo", "95;Bo");
    Election::of(&CLUB, &table).finds(&[], "the outcome depends on it; if each ballot is one vote");
    Election::of(&CLUB, &table.replace("Area", "Площадь")).finds(&[], "if each ballot is one vote");
    assert_eq!(Election::of(&CLUB, &table.replace("95", "55")).votes(&[]), "Ann Ash 640, Bo Elm 440");
    let titled = Election::of(&CLUB, &format!("One flat, one vote;;\n{}", table.replace("95", "55")));
    assert_eq!(titled.answered("weighted by “Area”", &["--column", "none=2"]), "Ann Ash 16, Bo Elm 8");
}

#[test]
fn a_question_about_the_voter_is_not_elected_in_silence() {
    let table = sheet(("Voter;Who should chair?;Which wing do you live in?", "~;?;East")) + "Y. Kim;Bo Elm;West\n";
    Election::of(&CLUB, &table).finds(&[], "“Which wing do you live in?” is counted as a vote");
}

#[test]
fn candidates_who_live_in_flats_are_no_ballots() {
    let table = "Candidate;Flat;Score\nAnn Ash;72;232\nBo Elm;197;584\nCy Oak;166;82\n";
    assert_eq!(Election::of(&CLUB, table).votes(&[]), "Ann Ash 232, Bo Elm 584, Cy Oak 82");
}

#[test]
fn the_grounds_for_rejecting_ballots_are_no_candidates() {
    let table = "Candidate;Votes\nAnn Ash;156\nBo Elm;37\nCy Oak;54\n;\nPapers were rejected as follows:;\nWriting by which the voter could be identified;4\n";
    let ground = "Writing by which the voter could be identified";
    Election::of(&CLUB, table).finds(&[], ground);
    assert_eq!(Election::of(&CLUB, table).votes(&["--invalid", ground]), "Ann Ash 156, Bo Elm 37, Cy Oak 54");
}

#[test]
fn a_ballot_that_a_remark_rules_invalid_is_not_counted_unasked() {
    let table = |remark| sheet(("Ballot no;Choice;Remark", "#;?;")) + "25;Bo Elm;" + remark;
    let ruled = Election::of(&CLUB, &table("invalid: not signed\n"));
    assert_eq!(ruled.answered("Are they?", &["--column", "status=3"]), "Ann Ash 16, Bo Elm 8");
    Election::of(&CLUB, &table("replaces a spoilt paper\n")).finds(&[], "are counted as votes");
}

/// The same bytes are right in another election, so these files are certified with a warning.
#[test]
fn the_ballot_paper_or_a_control_figure_stops_what_only_gets_a_warning() {
    let tellers = Election::of(&CLUB, "Name,Votes\nTellers,2\nAnn Ash,30\nBo Elm,20\nCy Oak,10\n");
    tellers.finds(&[], "--skip Name=Tellers");
    tellers.stops(&["--candidates=Ann Ash;Bo Elm;Cy Oak"], "Tellers");

    let sheets = [("North", "Candidate,Votes\nAsh,30\nElm,20\n"), ("South", "Candidate,Votes\nAsh,10\nElm,45\n")];
    let sheets = Election::of_sheets(&CLUB, &sheets);
    sheets.finds(&[], "--column station=file");
    sheets.stops(&["--expect=ballots=105"], "105 expected");

    let flats = Election::of(&CLUB, "Flat,Area,Vote\n1,120.5,Ash\n2,30.2,Elm\n3,33,Elm\n4,95,Ash\n5,40,Elm\n");
    flats.finds(&[], "--column none=2");
    flats.stops(&["--expect=ballots=5"], "expected");

    let answers = (1..=20)
        .map(|voter| format!("{voter}@club.org,{}\n", ["Ann Ash,Tea", "Bo Elm,Tea", "Ann Ash,Coffee"][voter % 3]));
    let form =
        Election::of(&CLUB, &answers.fold("Email,Who should be chair?,Drink\n".to_owned(), |all, row| all + &row));
    form.finds(&[], "--column none=3");
    form.stops(&["--candidates=Ann Ash;Bo Elm"], "Drink");
}
