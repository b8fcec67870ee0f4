//! Whatever a person gives with ballots is used or named: columns, files, side tables and options. What is right follows from counting the few rows by hand.

use std::fs;

use tempfile::TempDir;

use crate::program::{Run, saylau};

const PRESIDENT: &str = "--kind=president --date=1999-01-10";
const PLURALITY: &str = "--rule=plurality --seats=1 --date=2024-06-09";
const INSTANT_RUNOFF: &str = "--rule=instant-runoff --date=2024-06-09";

/// Files in a folder of their own.
struct Given(TempDir);

impl Given {
    fn new(files: &[(&str, &str)]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        for (name, text) in files {
            fs::write(folder.path().join(name), text).unwrap();
        }
        Self(folder)
    }

    fn one(text: &str) -> Self {
        Self::new(&[("b.csv", text)])
    }

    /// Certifies into `o`. Words that name a file get its path.
    fn certify(&self, words: &[&str]) -> Run {
        let path = |word: &str| if self.0.path().join(word).is_file() { self.0.path().join(word) } else { word.into() };
        let words = words.iter().flat_map(|words| words.split(' ')).map(path);
        saylau(["certify".into(), "--out".into(), self.0.path().join("o")].into_iter().chain(words))
    }

    #[track_caller]
    fn ends(&self, code: i32, words: &[&str], expected: &[&str]) -> String {
        let run = self.certify(words);
        let said = run.said();
        assert!(run.code == Some(code) && expected.iter().all(|one| said.contains(one)), "{:?}: {said}", run.code);
        run.stderr + &run.stdout
    }

    /// Certifies, and warns of nothing.
    #[track_caller]
    fn ends_without_warning(&self, words: &[&str], expected: &[&str]) {
        let said = self.ends(0, words, expected);
        assert!(!said.contains("warning"), "{said}");
    }

    /// Asks a question, and gives the options that it offers.
    #[track_caller]
    fn asks(&self, words: &[&str], expected: &[&str]) -> Vec<String> {
        let said = self.ends(2, words, expected);
        assert!(!self.0.path().join("o-election").exists());
        said.lines()
            .filter_map(|line| Some(line.strip_prefix("  --")?.split_once("    ")?.0))
            .map(|option| format!("--{option}"))
            .collect()
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.0.path().join(name)).unwrap()
    }
}

/// Numbered ballots: so many with each of these cells.
fn ballots(header: &str, rows: &[(usize, &str)]) -> String {
    let rows = rows.iter().flat_map(|(times, row)| std::iter::repeat_n(row, *times));
    [format!("ballot,{header}\n")]
        .into_iter()
        .chain(rows.zip(1..).map(|(row, number)| format!("{number},{row}\n")))
        .collect()
}

#[test]
fn rows_that_may_not_count_are_a_question_and_either_answer_settles_it() {
    for (header, good, bad) in [
        ("status", "cast", "cancelled"),
        ("env", "LIVE", "TEST"),
        ("is_test", "f", "t"),
        ("deleted", "0", "1"),
        ("статус", "учтён", "аннулирован"),
        ("disposition", "A", "Q"),
    ] {
        let given = Given::one(&ballots(
            &format!("choice,{header}"),
            &[(4, &format!("Ash,{good}")), (2, &format!("Beech,{good}")), (3, &format!("Beech,{bad}"))],
        ));
        let answers = given.asks(&["b.csv", PRESIDENT], &[header, bad]);
        let skip = answers.iter().find(|answer| answer.ends_with(bad)).unwrap();
        given.ends(0, &["b.csv", PRESIDENT, answers.last().unwrap()], &["Beech is elected"]);
        given.ends(0, &["b.csv", PRESIDENT, skip], &["Ash is elected", &format!("“{bad}” (3)")]);
        assert!(given.read("o/findings.csv").contains("rows=3"), "{header}");
        given.ends(0, &["b.csv", PRESIDENT, &format!("--only={header}={good}")], &["Ash is elected"]);
    }
}

#[test]
fn an_unknown_column_on_which_the_outcome_depends_is_a_warning_in_every_document() {
    let given = Given::one(&ballots("choice,zone", &[(4, "Ash,qx"), (2, "Beech,qx"), (1, "Ash,zy"), (4, "Beech,zy")]));
    given.ends(0, &["b.csv", PRESIDENT, "--column=choice=2"], &["Beech is elected", "the outcome is another"]);
    let (result, folder) = (given.0.path().join("o"), given.0.path().join("o-election"));
    let protocol = given.0.path().join("protocol.html");
    assert_eq!(saylau(["protocol".as_ref(), result.as_os_str(), "--out".as_ref(), protocol.as_os_str()]).code, Some(0));
    for file in ["o/findings.csv", "o/report.html", "protocol.html"] {
        assert!(given.read(file).contains("“zy” (5)"), "{file}");
    }
    assert_eq!(saylau(["verify".as_ref(), result.as_os_str(), "--inputs".as_ref(), folder.as_os_str()]).code, Some(0));
}

#[test]
fn a_column_that_changes_nothing_is_a_line_with_its_values() {
    let given = Given::one(&ballots("choice,scanner", &[(4, "Ash,S1"), (2, "Beech,S1"), (3, "Beech,S2")]));
    given.ends_without_warning(&["b.csv", PRESIDENT], &["“S1” (6), “S2” (3)"]);
}

#[test]
fn rows_without_a_choice_that_a_column_explains_are_no_spoilt_ballots() {
    let given = Given::one(&ballots("event,choice", &[(6, "CARD_INSERTED,"), (4, "VOTE,Ash"), (3, "VOTE,Beech")]));
    let answers = given.asks(&["b.csv", PRESIDENT], &["CARD_INSERTED"]);
    given.ends(0, &["b.csv", PRESIDENT, &answers[0]], &["Ash is elected"]);
    let given = Given::one(&ballots("choice,reason", &[(2, ",no mark"), (6, "Ash,"), (3, "Beech,")]));
    given.ends(0, &["b.csv", PRESIDENT], &["Ash is elected"]);
}

#[test]
fn a_day_that_contradicts_the_day_of_voting_is_a_question() {
    let given =
        Given::one(&ballots("date,choice", &[(4, "1999-01-10,Ash"), (3, "1999-01-10,Beech"), (2, "1999-10-24,Beech")]));
    let answers = given.asks(&["b.csv", PRESIDENT], &["1999-10-24"]);
    given.ends(0, &["b.csv", PRESIDENT, &answers[0]], &["Ash is elected"]);
    let early = Given::one(&ballots("date,choice", &[(4, "10.01.1999,Ash"), (3, "05.01.1999,Beech")]));
    early.ends_without_warning(&["b.csv", PRESIDENT], &["Ash is elected"]);
}

#[test]
fn a_filter_that_meets_no_row_is_an_error_and_one_ballot_can_be_left_out_by_its_number() {
    let given = Given::one(&ballots("choice,box", &[(4, "Ash,a"), (5, "Beech,b")]));
    given.asks(&["b.csv", PRESIDENT, "--skip=box=c"], &["no row has this value", "“b” (5)"]);
    given.asks(&["b.csv", PRESIDENT, "--only=urn=a"], &["no such column"]);
    given.ends(0, &["b.csv", PRESIDENT, "--skip=ballot=8 --skip=ballot=9"], &["Ash is elected"]);
}

#[test]
fn a_file_that_was_saved_again_is_a_question_and_one_without_rows_a_warning() {
    let east = "station,choice\n5,Beech\n5,Ash\n5,Beech\n5,Beech\n";
    let files = [
        ("east.csv", east),
        ("again.csv", &east.replace('\n', "\r\n")),
        ("west.csv", "station,choice\n7,Ash\n7,Ash\n7,Ash\n"),
        ("none.csv", "station,choice\n"),
    ];
    let given = Given::new(&files);
    given.asks(&["east.csv again.csv west.csv", PRESIDENT], &["“again.csv” may be “east.csv” once more"]);
    given.asks(&["east.csv again.csv west.csv", PRESIDENT], &["--skip file=again.csv"]);
    Given::new(&files).ends(
        0,
        &["east.csv again.csv west.csv --skip file=again.csv", PRESIDENT],
        &["Ash is elected", "again.csv is left out"],
    );
    given.asks(&["none.csv", PRESIDENT], &["a header and no rows"]);
    given.ends(0, &["east.csv west.csv none.csv", PRESIDENT], &["Ash is elected"]);
    assert!(given.read("o/findings.csv").contains("one.csv has a header and no rows"));
}

#[test]
fn codes_are_joined_to_their_names_and_two_codes_are_two_people() {
    let rows = ballots("candidate_id", &[(3, "1"), (2, "2.0"), (4, "3")]);
    let given = Given::new(&[("b.csv", &rows), ("c.csv", "id,name\n1,Ann Ash\n2,Ann Ash\n3,Ben Beech\n")]);
    given.ends(0, &["b.csv --candidates c.csv", PLURALITY], &["Ben Beech is elected", "Ann Ash (1)", "Ann Ash (2)"]);
    let given =
        Given::one(&ballots("candidate_id,candidate", &[(3, "41,Ann Ash"), (2, "42,Ann Ash"), (4, "43,Ben Beech")]));
    given.ends(0, &["b.csv", PRESIDENT], &["Ben Beech and Ann Ash (41) go to a runoff."]);
    let given =
        Given::one(&ballots("candidate_id,candidate", &[(1, "41,Ann Ash"), (1, "42,Ann Ash"), (30, "43,Ben Beech")]));
    let answers = given.asks(&["b.csv", PRESIDENT], &["two codes"]);
    given.ends(0, &["b.csv", PRESIDENT, &answers[0]], &["Ann Ash (42) 1 "]);
}

#[test]
fn a_place_in_other_letters_is_the_same_and_a_table_of_voters_is_used_whole() {
    let rows = ballots(
        "region,candidate",
        &[
            (3, "Kostanay,Ash"),
            (2, "KOSTANAY,Ash"),
            (2, "Kostanay,Beech"),
            (5, "Mangystau,Cole"),
            (1, "Mangystau,Dale"),
        ],
    );
    let table =
        |more: &str| Given::new(&[("b.csv", &rows), ("v.csv", &format!("region,electors\nMangystau,8\n{more}"))]);
    let senate = ["b.csv --voters v.csv --kind=senate --date=1999-09-17"];
    table("Kostanay,10\n").ends_without_warning(&senate, &["Ash is elected", "“KOSTANAY” counts as “Kostanay”"]);
    table("Kostanay,10\nPavlodar,9\n").asks(&senate, &["voters and no ballots for “Pavlodar”"]);
    table("Kostanay,10\nkostanay,10\n").asks(&senate, &["two rows for"]);
    table("Kostanay,6\n").asks(&senate, &["7 ballots but only 6 voters"]);
}

#[test]
fn true_and_false_answer_a_question() {
    for (yes, no) in [("t", "f"), ("true", "false"), ("1", "0"), ("1.0", "0.0")] {
        Given::one(&ballots("in_favour", &[(4, yes), (2, no)])).ends(
            0,
            &["b.csv --kind=referendum --date=2003-06-01 --voters=7"],
            &["is adopted"],
        );
    }
}

#[test]
fn the_encoding_of_the_ballot_paper_is_obeyed_and_under_strict_never_guessed() {
    let given = Given::one("ballot,choice\n1,A1\n2,B2\n3,A1\n");
    fs::write(given.0.path().join("c.csv"), b"code,name\nA1,\xdeahin\nB2,Do\xf0an\n").unwrap();
    given.asks(&["b.csv --strict --candidates c.csv", PLURALITY], &["c.csv as UTF-8"]);
    given.ends(0, &["b.csv --strict --candidates c.csv --encoding=windows-1254", PLURALITY], &["Şahin is elected"]);
}

#[test]
fn strict_does_not_advise_the_encoding_of_the_voters_for_ballots_in_utf8() {
    let ballots = "station,choice\n1,Şahin\n1,Doğan\n1,Şahin\n";
    let given = Given::new(&[("b.csv", ballots), ("c.csv", "name\nŞahin\nDoğan\n")]);
    // «Участок,Избиратели» in Windows-1251.
    let voters = b"\xd3\xf7\xe0\xf1\xf2\xee\xea,\xc8\xe7\xe1\xe8\xf0\xe0\xf2\xe5\xeb\xe8\n1,10\n";
    fs::write(given.0.path().join("v.csv"), voters).unwrap();
    let words = ["b.csv --strict --candidates c.csv --voters v.csv", PRESIDENT];
    assert_eq!(given.asks(&words, &["v.csv as UTF-8"]), [""; 0]);
    fs::write(given.0.path().join("v.csv"), "Участок,Избиратели\n1,10\n").unwrap();
    given.ends(0, &words, &["Şahin is elected"]);
}

#[test]
fn several_names_in_a_cell_for_one_seat_are_a_warning_until_the_votes_of_each_are_given() {
    let votes = [["Ann"; 10].as_slice(), &["Ben"; 9], &["Ben;Cid"; 2], &["Cid"; 2]].concat();
    let rows: Vec<String> =
        votes.iter().zip(1..).map(|(vote, voter)| format!("v{voter}@example.org,{vote}\n")).collect();
    let given = || Given::one(&format!("Voter,Vote\n{}", rows.concat()));
    let warning = "although there is only 1 seat; --votes-each 1";
    given().ends(0, &["b.csv", PLURALITY], &["Ben is elected", warning]);
    given().ends(0, &["b.csv --rule=majority --threshold=40 --date=2024-06-09"], &[warning]);
    given().ends_without_warning(&["b.csv --votes-each 1", PLURALITY], &["Ann is elected"]);
    given().ends_without_warning(&["b.csv --votes-each any", PLURALITY], &["Ben is elected"]);
}

#[test]
fn negative_points_are_neither_added_nor_passed_over() {
    for points in ["-5", "-1", "−5", "-5.0", "-2 (poor)"] {
        let given = Given::one(&format!("voter,Ash,Birch\nv1,{points},2\nv2,3,3\nv3,4,2\n"));
        given.ends(3, &["b.csv --column score=2-3", PLURALITY], &["mark-unknown", points]);
    }
}

#[test]
fn ranked_ballots_keep_their_constituencies_and_numbers() {
    let north = "N,1,Ash,Birch,8\nN,2,Birch,Ash,6\nN,2,Cedar,Birch,3\n";
    let south = "S,3,Ash,Birch,5\nS,3,Birch,,4\nS,4,Cedar,Ash,2\n";
    for (header, option) in [("constituency,station", "b.csv"), ("zone,station", "b.csv --column constituency=1")] {
        let given = Given::one(&format!("{header},Rank 1,Rank 2,Count\n{north}{south}"));
        given.ends(0, &[option, INSTANT_RUNOFF], &["N 17 0 Birch is elected", "S 11 0 Ash is elected"]);
    }
    for header in ["ballot,station", "Ballot No,Precinct"] {
        let rows = "1,1,Ash,Birch\n2,1,Ash,Birch\n3,2,Birch,Ash\n3,2,Birch,Ash\n";
        Given::one(&format!("{header},Rank 1,Rank 2\n{rows}")).ends(
            3,
            &["b.csv", INSTANT_RUNOFF],
            &["ballot-repeated"],
        );
    }
}

#[test]
fn ranked_ballots_of_two_rounds_are_not_added_up() {
    let rows = ballots("Round,Rank 1,Rank 2", &[(5, "1,Ash,Birch"), (1, "2,Ash,Birch"), (2, "2,Birch,Ash")]);
    for words in ["b.csv", "b.csv --column round=2"] {
        let given = Given::one(&rows);
        let answers = given.asks(&[words, INSTANT_RUNOFF], &["Each round is counted by itself"]);
        given.ends(0, &[words, INSTANT_RUNOFF, &answers[1]], &["Birch is elected"]);
    }
}

#[test]
fn counts_and_shares_under_russian_and_kazakh_headers_weigh_the_ballots() {
    for header in ["Выбор 1,Выбор 2,Кол-во бюллетеней", "Бірінші таңдау,Екінші таңдау,Саны"]
    {
        let given = Given::one(&format!("{header}\nAsh,Birch,2\nAsh,Cedar,3\nBirch,Ash,40\n"));
        given.ends(0, &["b.csv", INSTANT_RUNOFF], &["Birch is elected"]);
    }
    let given = Given::one("Акционер,Акция саны,Таңдау\nБек,100,Ash\nДана,100,Ash\nЕрлан,500,Birch\n");
    given.ends(0, &["b.csv", PLURALITY], &["Birch is elected"]);
}

#[test]
fn a_point_in_a_weight_that_may_separate_thousands_is_named() {
    let given =
        |one: &str, other: &str| Given::one(&format!("voter;weight;choice\na;1.200;Yes\nb;{one};No\nc;{other};No\n"));
    let question = "b.csv --rule=question --date=2024-06-09";
    for (one, other) in [("2", "3"), ("950", "35.5")] {
        given(one, other).ends(0, &[question], &["weight 1.200 is read as a decimal number"]);
    }
    given("950", "100").ends_without_warning(&[question], &["is adopted"]);
    given("950", "100").asks(&[question, "--strict"], &["Write the weight 1.200 as 1200"]);
}

#[test]
fn numbered_columns_of_names_are_the_votes_of_one_ballot() {
    let rows = ballots("Vote 1,Vote 2", &[(20, "Ash,Birch"), (15, "Cedar,Birch"), (8, "Birch,Cedar")]);
    let words = "b.csv --rule=plurality --seats=2 --date=2024-06-09";
    Given::one(&rows).ends(0, &[words], &["Birch and Cedar are elected", "Birch 43", "Cedar 23"]);
}

#[test]
fn a_near_spelling_is_a_question_if_it_decides() {
    let given = |kim| Given::one(&ballots("choice", &[(30, "Akhmetov"), (3, "Akhmetv"), (kim, "Kim")]));
    given(32).ends(2, &["b.csv", PRESIDENT], &["--same Akhmetv=Akhmetov"]);
    given(32).ends_without_warning(&["b.csv --same Akhmetv=Akhmetov", PLURALITY], &["Akhmetov is elected"]);
    given(32).ends_without_warning(&["b.csv --same Akhmetv=Akhmetv", PLURALITY], &["Kim is elected"]);
    given(40).ends(0, &["b.csv", PLURALITY], &["Kim is elected", "it is nearly “Akhmetov”"]);
}

#[test]
fn a_withdrawal_dated_after_the_vote_does_not_change_it() {
    let rows = ballots("choice", &[(4, "Ash"), (2, "Birch"), (1, "Cedar")]);
    for (day, outcome) in [("1999-01-05", "Birch and Cedar go to a runoff"), ("15.01.1999", "Ash is elected")] {
        let listed = format!("name,withdrawn\nAsh,{day}\nBirch,\nCedar,\n");
        Given::new(&[("b.csv", &rows), ("c.csv", &listed)]).ends(
            0,
            &["b.csv --candidates c.csv", PRESIDENT],
            &[outcome],
        );
    }
}

#[test]
fn swapped_letters_at_a_later_rank_are_a_question() {
    let rows = ballots("Rank 1,Rank 2", &[(4, "Ann Ash,"), (3, "Ben Birch,"), (2, "Cy Cedar,Ben Brich")]);
    Given::one(&rows).asks(&["b.csv", INSTANT_RUNOFF], &["Ben Brich=Ben Birch"]);
}

#[test]
fn the_total_of_a_place_is_no_candidate() {
    for total in ["Итого по округу № 5", "Округ бойынша барлығы", "Total for the ward"]
    {
        let given = Given::one(&format!("candidate,votes\nAsh,10\nBirch,20\n{total},30\n"));
        given.ends(0, &["b.csv", PLURALITY], &["Birch is elected"]);
    }
}

#[test]
fn a_cell_that_may_list_several_names_is_a_warning_if_one_of_them_could_lead() {
    let given = |joiner: &str| {
        let [one, other] = ["Cid", "Dan"].map(|name| format!("\"Ben{joiner}{name}\""));
        Given::one(&ballots("choice", &[(3, "Ann"), (2, &one), (2, &other)]))
    };
    for joiner in [", ", " and ", ";"] {
        given(joiner).ends(0, &["b.csv", PLURALITY], &["is counted as one name, and the outcome may depend on it"]);
    }
    given("|").ends_without_warning(&["b.csv --votes-each any", PLURALITY], &["Ben is elected"]);
    let listed = given(", ");
    fs::write(listed.0.path().join("c.csv"), "name\nAnn\nBen\nCid\nDan\n").unwrap();
    listed.ends(0, &["b.csv --votes-each any --candidates c.csv", PLURALITY], &["Ben is elected"]);
    let surnames = ballots("choice", &[(3, "\"Lake, Ann\""), (2, "\"Hill, Cid\""), (2, "\"Hill, Dan\"")]);
    Given::one(&surnames).ends_without_warning(&["b.csv", PLURALITY], &["Lake, Ann is elected"]);
}

#[test]
fn strict_advises_one_option_for_all_the_columns_of_a_question() {
    let rows = ballots("Rank 1,Rank 2", &[(2, "Ash,Birch"), (1, "Birch,Ash")]);
    let given = Given::new(&[("b.csv", &rows), ("c.csv", "name\nAsh\nBirch\n")]);
    let words = "b.csv --strict --candidates c.csv";
    assert_eq!(given.asks(&[words, INSTANT_RUNOFF], &[]), ["--column preference=2-3"]);
    given.ends(0, &[words, INSTANT_RUNOFF, "--column preference=2-3"], &["Ash is elected"]);
}

#[test]
fn strict_takes_documented_headers_and_a_given_ballot_paper_and_nothing_else() {
    let paper = ("c.csv", "name\nAsh\nBeech\n");
    let clean = ballots("region,station,choice", &[(4, "North,1,Ash"), (3, "South,2,Beech")]);
    let given = Given::new(&[("b.csv", &clean), paper]);
    given.asks(&["b.csv --strict", PRESIDENT], &["--candidates", "Ash,Beech"]);
    given.ends(0, &["b.csv --strict --candidates c.csv", PRESIDENT], &["Ash is elected"]);
    let given = Given::new(&[
        ("b.csv", &ballots("booth,choice,scanner", &[(4, "1,Ash,S1"), (3, "2,Beech,S1"), (1, "1,Ash,S2")])),
        paper,
    ]);
    given.asks(&["b.csv --strict --candidates c.csv", PRESIDENT], &["--column station=2", "--column none=4"]);
    given.ends(
        0,
        &["b.csv --strict --candidates c.csv --column station=2 --column none=4", PRESIDENT],
        &["Ash is elected"],
    );
}

#[test]
fn no_result_names_a_voter_and_the_folder_that_does_is_said_to_be_private() {
    let rows = (0..24).map(|at| {
        format!(
            "{},{}\n",
            if at % 3 == 0 { format!("v{at}@club.example") } else { String::new() },
            ["Ash", "Ash", "Beech", "Ash"][at % 4]
        )
    });
    let given = Given::one(&["Contact,Choice\n".to_owned()].into_iter().chain(rows).collect::<String>());
    #[cfg(unix)]
    let mode = {
        use std::os::unix::fs::PermissionsExt;
        fs::set_permissions(given.0.path().join("b.csv"), fs::Permissions::from_mode(0o600)).unwrap();
        || fs::metadata(given.0.path().join("o-election/b.csv")).unwrap().permissions().mode() & 0o777
    };
    given.ends(0, &["b.csv", PRESIDENT], &["Ash is elected", "do not publish it"]);
    for file in ["record.json", "results.csv", "findings.csv", "report.html"] {
        assert!(!given.read(&format!("o/{file}")).contains("@club"), "{file}");
    }
    #[cfg(unix)]
    assert_eq!(mode(), 0o600);
}

#[test]
fn the_last_ballot_of_a_voter_is_not_guessed_from_a_sheet_in_another_order() {
    let rows = "Timestamp,Email,Chair\n2024-06-09 09:00,a@x.org,Ash\n2024-06-09 10:00,a@x.org,Beech\n2024-06-09 11:00,b@x.org,Ash\n2024-06-09 09:30,b@x.org,Beech\n";
    Given::one(rows).asks(&["b.csv --keep=last", PLURALITY], &["not in the order of their times"]);
}

#[test]
fn a_roll_gives_the_number_of_voters_and_shows_who_may_not_vote() {
    let given = Given::new(&[
        ("b.csv", "voter_id,answer\n11,yes\n12,no\n13,no\n77,yes\n78,yes\n"),
        ("roll.csv", "voter_id\n11\n12\n13\n14\n15\n"),
    ]);
    let referendum = "b.csv --voters roll.csv --kind=referendum --date=2003-06-01";
    let answers = given.asks(&[referendum], &["2 of the 5 who voted are not"]);
    given.ends(0, &[referendum, &answers[0]], &["is not adopted", "3 of 5"]);
    assert!(!given.read("o/report.html").contains("“77”"));
}

#[test]
fn numbers_that_may_be_votes_beside_a_ballot_are_a_question() {
    let given = Given::one(&ballots("choice,proxies held", &[(3, "Ash,1"), (2, "Beech,4"), (1, "Ash,2")]));
    let answers = given.asks(&["b.csv", PLURALITY], &["weighted by “proxies held”"]);
    given.ends(0, &["b.csv", PLURALITY, &answers[0]], &["Beech is elected"]);
    given.ends(0, &["b.csv", PLURALITY, &answers[1]], &["Ash is elected"]);
}

#[test]
fn ballots_of_exports_that_overlap_count_once_when_that_is_said() {
    let given = Given::one("ballot,choice\n1,Ash\n2,Ash\n3,Ash\n4,Beech\n5,Beech\n4,Beech\n5,Beech\n");
    given.ends(3, &["b.csv", PRESIDENT], &["--keep first"]);
    given.ends(0, &["b.csv --keep first", PRESIDENT], &["Ash is elected"]);
}

#[test]
fn a_name_typed_on_two_keyboards_is_one_and_a_name_that_is_cut_off_a_question() {
    let given = Given::one(&ballots("choice", &[(3, "Семёнов"), (2, "Cемёнов"), (2, "Семенов"), (5, "Ахметов")]));
    given.ends(0, &["b.csv", PRESIDENT], &["Семёнов 7 "]);
    Given::one(ballots("choice", &[(4, "Sarsenbayev"), (4, "Tarasova"), (1, "Sars")]).trim_end())
        .asks(&["b.csv", PRESIDENT], &["“Sars”"]);
}

#[test]
fn a_runoff_that_lacks_stations_of_the_first_round_is_not_certified() {
    let first = ballots("station,choice", &[(4, "1,Ash"), (3, "1,Beech"), (2, "2,Cole"), (1, "2,Ash")]);
    let given =
        Given::new(&[("b.csv", &first), ("r.csv", &ballots("station,choice", &[(2, "1,Ash"), (3, "1,Beech")]))]);
    given.ends(
        3,
        &["b.csv --second-round r.csv --second-date=1999-01-24", PRESIDENT],
        &["Station 2 has figures in the first round and none in the runoff"],
    );
}

#[test]
fn all_columns_that_say_which_rows_count_are_asked_about_at_once() {
    let gone = (1..=4).map(|minute| format!("Beech,f,1999-01-10 09:0{minute}:00")).collect::<Vec<_>>();
    let rows: Vec<(usize, &str)> = [(4, "Ash,f,"), (3, "Beech,f,"), (2, "Beech,t,")]
        .into_iter()
        .chain(gone.iter().map(|row| (1, &**row)))
        .collect();
    let given = Given::one(&ballots("choice,is_test,deleted_at", &rows));
    let answers = given.asks(&["b.csv", PRESIDENT], &["is_test", "deleted_at"]);
    given.ends(0, &["b.csv", PRESIDENT, &answers[0], &answers[2]], &["Ash 4 ", "Beech 3 "]);
}

#[test]
fn an_answer_in_two_languages_is_one_answer() {
    let given = Given::one(&ballots("answer", &[(2, "Да"), (1, "Иә"), (3, "Иә / Да"), (4, "Нет")]));
    given.ends(0, &["b.csv --kind=referendum --date=2003-06-01 --voters=12"], &["is adopted", " 6 60.00%"]);
}

#[test]
fn more_marks_than_seats_are_a_warning() {
    let rows = ["Ash;Beech", "Ash;Cole", "Ash;Beech;Cole", "Beech", "Ash"]
        .iter()
        .zip(0..)
        .map(|(row, at)| format!("2024-06-09 09:0{at},{row}\n"));
    let given = Given::one(&["Timestamp,Whom do you elect?\n".to_owned()].into_iter().chain(rows).collect::<String>());
    given.ends(0, &["b.csv --rule=plurality --seats=2 --date=2024-06-09"], &["--votes-each 2 makes them invalid"]);
}

#[test]
fn a_ruling_on_each_ballot_is_no_contest() {
    let rows = [(5, "Accepted,Ash"), (4, "Accepted,Beech"), (3, "Rejected - no stamp,Beech")];
    let said =
        Given::one(&ballots("Board ruling,choice", &rows)).ends(0, &["b.csv", PLURALITY], &["Ash 5 ", "Beech 4 "]);
    assert!(!said.contains("Accepted  "), "{said}");
}

#[test]
fn votes_of_those_who_did_not_come_are_asked_about() {
    let given =
        Given::one(&ballots("Присутствие,Голос", &[(4, "в зале,за"), (5, "в зале,против"), (3, "не явился,за")]));
    let words = ["b.csv --rule=question --date=2024-06-09"];
    assert_eq!(given.asks(&words, &["Do such rows count?"])[0], "--skip 'Присутствие=не явился'");
}

#[test]
fn comments_are_in_no_warning() {
    let rows = [(3, "Ash,"), (2, "Beech,"), (2, "Ash,Call me after six")];
    let given = Given::one(&ballots("choice,Your feedback", &rows));
    given.ends(0, &["b.csv", PLURALITY], &["Ash 5 "]);
    assert!(!given.read("o/report.html").contains("Call me"));
}

#[test]
fn a_number_of_ballots_is_no_ballot_number() {
    let text = "Бума №,Кандидат,Бумадағы бюллетень саны\n1,Ash,5\n2,Ash,7\n3,Beech,50\n4,Ash,9\n5,Cole,8\n";
    let run = Given::one(text).certify(&["b.csv", PLURALITY]);
    assert!(run.code == Some(2) || run.said().contains("Beech 50 "), "{}", run.stdout);
}

#[test]
fn a_name_with_two_parties_has_a_warning() {
    let rows = [(6, "Ким,Исток"), (4, "Ким,самовыдвижение"), (8, "Оралова,Нива")];
    let given = Given::one(&ballots("Кандидат,Кем выдвинут", &rows));
    given.ends(0, &["b.csv", PLURALITY], &["Ким 10 ", "“Ким” is counted as one candidate"]);
}

#[test]
fn a_number_with_a_point_is_the_same_number() {
    let rows = "101,Нет\n102,Нет\n103,Да\n104,Нет\n105,Да\n106,Нет\n107,Да\n103.0,Да\n105.0,Да\n";
    let words = ["b.csv --rule=question --date=2024-06-09"];
    Given::one(&format!("Табельный номер,Ответ\n{rows}")).asks(&words, &["--keep"]);
    Given::one(&format!("Бюллетень,Ответ\n{rows}")).ends(0, &words, &["both 103 and 103.0"]);
}

#[test]
fn a_weight_that_may_be_in_thousands_has_a_warning() {
    let text = "Member,Shares,Vote\na@x.example,1.200,For\nb@x.example,800,Against\nc@x.example,40,For\n";
    Given::one(text).ends(0, &["b.csv --rule=question --date=2024-06-09"], &["if it means 1200"]);
}

#[test]
fn a_table_of_members_is_read_by_its_headers() {
    let key = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIClzL7NpoO2iXXg9yMxr9Mwz1+KQAB606tmw4fvhIhzb";
    let given = Given::new(&[
        ("b.csv", &ballots("choice", &[(3, "Ash"), (1, "Beech")])),
        ("m.csv", "sep=;\nname;role;key\nA. Alder;chairperson;chair.pub\n"),
        ("chair.pub", key),
    ]);
    given.ends(0, &["b.csv --commission m.csv", PRESIDENT], &[]);
    let election = given.read("o-election/election.toml");
    assert!(election.contains("key = \"ssh-") && !election.contains("sep="), "{election}");
}

#[test]
fn other_is_not_elected_without_a_warning() {
    let with = |others| Given::one(&ballots("choice", &[(others, "Other"), (10, "Ash"), (8, "Beech")]));
    with(12).ends(0, &["b.csv", PLURALITY], &["“Other” is counted as a choice of its own"]);
    with(9).ends_without_warning(&["b.csv", PLURALITY], &["Ash is elected"]);
}
