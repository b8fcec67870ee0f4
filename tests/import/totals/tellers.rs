//! Ballots as tellers keep them by hand: what they add is no ballot, and no odd ballot is lost.

use super::layouts::shows;
use super::surroundings::padded;
use super::{CLUB, Election, PRESIDENT, TWO_VOTES};

pub(super) const COUNT: [&str; 3] = ["Ann Ash 16", "Bo Elm 8", "Spoilt 0 Ballots 24"];
const SIGNED: &str = "\nChair;P. Moss\nSecretary;T. Reed\n";
const DOUBT: &str = "signatures or unused lines (1)";

/// A header and a row, with `#` for a number, `~` for a voter, `?` for a name and `!` for crosses.
type Layout = (&'static str, &'static str);

pub(super) const NUMBERED: Layout = ("Ballot no;Choice", "#;?");
pub(super) const ROLL_CALL: Layout = ("Member;Choice", "~;?");
pub(super) const CROSSES: Layout = ("Paper;Ann Ash;Bo Elm", "#;!");

/// 24 ballots, of which every third is for Bo Elm.
pub(super) fn sheet((header, row): Layout) -> String {
    let rows = (1..=24).zip('A'..).map(|(number, initial)| {
        let (name, crosses) = if number % 3 == 0 { ("Bo Elm", ";x") } else { ("Ann Ash", "x;") };
        let row = row.replace('#', &number.to_string()).replace('~', &format!("{initial}. Lee"));
        row.replace('?', name).replace('!', crosses) + "\n"
    });
    format!("{header}\n{}", rows.collect::<String>())
}

#[track_caller]
fn counts(text: &str, figures: &[&str]) {
    shows(&CLUB, &padded(text), figures);
    shows(&PRESIDENT, &padded(text), figures);
}

#[test]
fn signatures_and_remarks_are_no_ballots_in_any_layout() {
    for layout in [ROLL_CALL, ("Choice;Ballot", "?;#"), ("Station;Choice", "North;?"), ("Voter;Choice", "#;?")] {
        for below in [SIGNED, &SIGNED[1..], "\nЖалоб и заявлений не поступало\n"] {
            counts(&(sheet(layout) + below), &COUNT);
        }
    }
    counts(&(sheet(("Vote", "?")) + "\"\"\nPapers kept in the safe\n"), &COUNT);
}

#[test]
fn the_result_below_the_ballots_adds_no_vote() {
    counts(&(sheet(NUMBERED) + "-----;-----\nElected;Ann Ash\nMajority;8\n"), &COUNT);
    counts(&(sheet(ROLL_CALL) + "\nWinner;Ann Ash\nPresent;24\n"), &COUNT);
}

#[test]
fn headings_and_sums_between_ballots_are_named() {
    let bundles = sheet(NUMBERED).replace("\n13;", "\nIn bundle;12\n\nBundle 2\n13;");
    counts(&bundles, &COUNT);
    Election::of(&CLUB, &padded(&bundles)).finds(&[], "Bundle 2");
    counts(&sheet(CROSSES).replace("\n13;", "\nCarried forward;8;4\nPage 2 of 2\n13;"), &COUNT);
}

#[test]
fn a_heading_that_may_begin_void_ballots_is_a_warning() {
    Election::of(&CLUB, &sheet(NUMBERED).replace("\n13;", "\nCancelled ballots;\n13;")).finds(&[], DOUBT);
}

#[test]
fn officers_vote_too() {
    let nine = ["Bo Elm 9", "Ballots 25"];
    counts(&(sheet(("Voter;Choice", "#;?")) + "Chair;Bo Elm\n"), &nine);
    counts(&(sheet(("Member;Choice;Signature", "~;?;_____")) + "Chair;Bo Elm;_____\n"), &nine);
    counts(&(sheet(("Кто;Ann Ash;Bo Elm", "~;!")) + "Председатель;;x\nНабрано;16;9\n"), &nine);
}

#[test]
fn a_row_that_may_be_either_counts_with_a_warning_that_an_option_settles() {
    let election = Election::of(&CLUB, &(sheet(ROLL_CALL) + "Chair;Cy Oak\n"));
    let first = election.certify(&[]);
    assert_eq!(first.votes, "Ann Ash 16, Bo Elm 8, Cy Oak 1");
    assert!(first.findings.contains(DOUBT) && !first.findings.contains("Chair"), "{}", first.findings);
    assert!(first.run.said().contains("--skip Member=Chair"), "{}", first.run.said());
    assert_eq!(election.votes(&["--skip=Member=Chair"]), "Ann Ash 16, Bo Elm 8");
}

#[test]
fn the_end_of_a_long_file_is_searched() {
    let rows = "North;Ann Ash\nNorth;Ann Ash\nNorth;Bo Elm\n".repeat(30_000);
    Election::of(&CLUB, &format!("Station;Choice\n{rows};\nChair;P. Moss\n")).finds(&[], DOUBT);
}

#[test]
fn an_empty_row_among_bare_crosses_is_a_warning() {
    let crosses = sheet(("Ann Ash;Bo Elm", "!")) + ";\n16;8\n";
    Election::of(&CLUB, &crosses).finds(&[], "counted as blank ballots");
}

#[test]
fn a_remark_of_one_file_leaves_out_no_ballot_of_another() {
    let signed = sheet(("Choice", "?")) + "\nThe count was made by:\nCy Oak\n";
    let both = Election::of(&CLUB, &signed).and("b.csv", "Choice\nCy Oak\nAnn Ash\nCy Oak\nAnn Ash\n").certify(&[]);
    assert!(both.votes.contains("Cy Oak 3") && both.findings.contains(DOUBT), "{}", both.run.said());
}

#[test]
fn numbers_stay_secret_and_may_begin_anew_beside_a_numbered_remark() {
    let remark = "\nПротокол составлен в 2 экземплярах\n";
    assert_eq!(Election::of(&PRESIDENT, &padded(&(sheet(NUMBERED) + remark))).votes(&[]), "Ann Ash 16, Bo Elm 8");
    let [one, other] = ["#;7;?", "#;8;?"].map(|row| sheet(("Ballot;Station;Choice", row)));
    counts(&(one + &other + "25;8;Bo Elm\n" + remark), &["Bo Elm 17", "Ballots 49"]);
}

#[test]
fn the_header_is_found_below_figures_and_above_column_numbers() {
    for above in ["Vacancies;1\nMembers present;39\n\n", "Result\nAnn Ash;16\nBo Elm;8\n\n"] {
        counts(&(above.to_owned() + &sheet(("Slip;Vote", "#;?"))), &COUNT);
    }
    counts(&sheet(ROLL_CALL).replacen('\n', "\n1;2\n", 1), &COUNT);
    counts(&sheet(("Выборы старосты хора\nФамилия в бюллетене", "?")), &COUNT);
}

#[test]
fn a_tally_beside_the_ballots_is_not_counted() {
    let beside = sheet(NUMBERED).replace("\n2;", ";;Ann Ash;16\n2;").replace("\n3;", ";;Bo Elm;8\n3;");
    counts(&beside, &COUNT);
    Election::of(&PRESIDENT, &padded(&beside)).stops(&["--strict"], "--column none=3-5");
}

#[test]
fn the_rows_of_one_number_are_one_ballot() {
    shows(&TWO_VOTES, &sheet(("ballot_id;selection", "B-#;?\nB-#;Cy Oak")), &["Cy Oak 24", "Ann Ash 16", "Ballots 24"]);
    Election::of(&TWO_VOTES, &sheet(("Ballot;Choice", "#;?\n;Cy Oak"))).stops(&[], "belong to the ballot above");
}

#[test]
fn a_column_that_cannot_fill_the_seats_is_a_question() {
    let three = ["--rule=plurality", "--seats=3", "--votes-each=2", "--date=2025-05-01"];
    let table = sheet(("Paper no.;Vote 1;Vote 2;Desk", "#;?;Cy Oak;HB")) + "25;Cy Oak;Ann Ash;JK\n";
    let election = Election::of(&three, &table);
    election.stops(&[], "--column none=4");
    assert_eq!(election.certify(&["--column=none=4"]).votes, "Ann Ash 17, Bo Elm 8, Cy Oak 25");
}

#[test]
fn a_phrase_for_spoilt_ballots_means_the_same_in_every_shape() {
    for phrase in ["Blank ballots", "Over voted", "Want of an official mark"] {
        for table in [
            format!("{}25;{phrase}\n", sheet(NUMBERED)),
            format!("station;Ann Ash;Bo Elm;{phrase}\n1;11;2;1\n2;5;6;0\n"),
            format!("candidate;votes\nAnn Ash;16\nBo Elm;8\n{phrase};1\n"),
        ] {
            shows(&PRESIDENT, &table, &["Spoilt 1", "Ballots 25"]);
        }
    }
}

#[test]
fn a_rare_station_or_weight_is_no_sum() {
    counts(&(sheet(("Station;Choice", "1;?")) + "\n2;Bo Elm\n" + SIGNED), &["Bo Elm 9", "Ballots 25"]);
    shows(&CLUB, &padded(&(sheet(("Member;Weight;Choice", "~;1;?")) + "Z. Kim;5;Bo Elm" + SIGNED)), &["Bo Elm 13"]);
}

#[test]
fn a_row_that_could_be_a_ballot_is_not_left_out_without_a_warning() {
    Election::of(&CLUB, &(sheet(ROLL_CALL) + ";\nChair;Cy Oak\n")).finds(&[], "taken for remarks (1)");
}

#[test]
fn several_names_in_a_cell_are_told_apart_above_signatures() {
    let table = sheet(("№ бюллетеня;За кого подан голос", "#;?, Cy Oak")) + "25;Cy Oak\n26;Bo Elm, Ann Ash\n" + SIGNED;
    shows(&TWO_VOTES, &padded(&table), &["Cy Oak 25", "Ann Ash 17", "Ballots 26"]);
}

#[test]
fn neither_an_elected_office_nor_a_numbered_name_makes_remarks() {
    let offices =
        sheet(("Office;Choice", "President;?")) + ";\n" + &"Secretary;Cy Oak\n".repeat(4) + "Secretary;Di Yew\n";
    shows(&CLUB, &offices, &["Cy Oak 4", "Di Yew 1"]);
    let numbered = sheet(("Choice;Comment", "?;")).replace("Ann", "1. Ann").replace("Bo ", "2. Bo ") + "Against all;\n";
    shows(&PRESIDENT, &numbered, &["Against all 1", "Ballots 25"]);
}

#[test]
fn what_is_stated_decides_a_row_that_could_be_a_ballot() {
    let table = sheet(ROLL_CALL) + ";\nChair;Cy Oak\n";
    for rule in [&CLUB[..], &PRESIDENT[..]] {
        let election = Election::of(rule, &table);
        assert!(election.certify(&[]).run.said().contains("--same Chair=Chair"));
        for (option, votes) in [
            ("--same=Chair=Chair", "Ann Ash 16, Bo Elm 8, Cy Oak 1"),
            ("--candidates=Ann Ash,Bo Elm,Cy Oak", "Ann Ash 16, Bo Elm 8, Cy Oak 1"),
            ("--skip=Member=Chair", "Ann Ash 16, Bo Elm 8"),
            ("--skip=Choice=Cy Oak", "Ann Ash 16, Bo Elm 8"),
        ] {
            let result = election.certify(&[option]);
            assert!(result.votes == votes && !result.findings.contains("taken for"), "{}", result.run.said());
        }
        election.stops(&["--strict"], "--skip Member=Chair");
    }
}

#[test]
fn a_confirmed_name_makes_no_ballot_of_the_result() {
    for layout in [NUMBERED, CROSSES] {
        let table = padded(&(sheet(layout) + "\nElected;Ann Ash\n"));
        shows(&[&PRESIDENT[..], &["--same=Ann Ash=Ann Ash"]].concat(), &table, &COUNT);
    }
}

#[test]
fn an_odd_last_ballot_counts() {
    counts(&(sheet(ROLL_CALL) + "\nJuan de la Cruz;Cy Oak" + SIGNED), &["Cy Oak 1", "Ballots 25"]);
    counts(&(sheet(("Email;Choice", "m#@example.org;?")) + "by phone;\n"), &["Spoilt 1", "Ballots 25"]);
}

#[test]
fn whoever_wrote_the_sheet_is_no_candidate() {
    for below in ["\nMinuted by;P. Moss\n", "\nЗаписала;Фомина Т.Г.\n", "\nРешили:;Ann Ash\n"] {
        counts(&(sheet(ROLL_CALL) + below), &COUNT);
    }
}

#[test]
fn a_bare_total_is_checked() {
    Election::of(&PRESIDENT, &(sheet(NUMBERED) + ";25\n")).stops(&[], "The total is 25");
}

#[test]
fn yes_and_no_under_rivals_are_marks() {
    for layout in [("Ballot;Ann Ash;Bo Elm", "#;!"), ("Member;Ann Ash;Bo Elm", "~;!")] {
        let table = sheet(layout).replace(";;x", ";no;yes").replace("x;", "yes;no");
        shows(&CLUB, &table, &COUNT);
        let both = table.replace("no;yes", "yes;yes");
        shows(&TWO_VOTES, &both, &["Ann Ash 24", "Bo Elm 8", "Ballots 24"]);
        let majority = ["--rule=majority", "--date=2025-05-01"];
        shows(&majority, &table, &COUNT);
        Election::of(&majority, &table.replacen("no;yes", "no;no", 3)).finds(&[], "--column option=2");
    }
}

#[test]
fn deputies_vote_together_whatever_their_constituencies() {
    shows(&CLUB, &sheet(("№;ФИО депутата;Округ;Проголосовал за", "#;~;№ #;?")), &COUNT);
}

#[test]
fn several_names_in_a_cell_are_told_apart_beside_the_teller() {
    let table =
        sheet(("Номер;Отмеченные кандидаты;Счётчик", "#;?, Cy Oak;Ким")) + "25;Cy Oak;Пак\n26;Bo Elm, Ann Ash;Пак\n";
    shows(&TWO_VOTES, &table, &["Cy Oak 25", "Ann Ash 17", "Ballots 26"]);
}

#[test]
fn files_that_number_their_own_ballots_are_offered_an_option() {
    let election =
        Election::of(&PRESIDENT, &sheet(NUMBERED)).and("b.csv", "Ballot no;Choice\n1;Bo Elm\n2;Bo Elm\n3;Ann Ash\n");
    assert!(election.certify(&[]).run.said().contains("--column none=1 "));
    assert_eq!(election.certify(&["--column=none=1"]).votes, "Ann Ash 17, Bo Elm 10");
}

#[test]
fn a_listed_candidate_need_not_stand_alone_on_any_ballot() {
    let table = sheet(("Slip,Names marked", "#,?; Cy Oak")) + "25,Cy Oak\n";
    let result = Election::of(&TWO_VOTES, &table).certify(&["--candidates=Ann Ash,Bo Elm,Cy Oak"]);
    assert_eq!(result.votes, "Ann Ash 16, Bo Elm 8, Cy Oak 25", "{}", result.run.said());
}

#[test]
fn surnames_on_the_ballots_are_offered_the_listed_names() {
    let election = Election::of(&CLUB, &sheet(NUMBERED).replace("Ann ", "").replace("Bo ", ""));
    election.stops(&["--candidates=Ann Ash,Bo Elm"], "Ash=Ann Ash");
}

#[test]
fn what_a_form_asks_about_the_voter_is_no_vote() {
    for header in ["Voter;Your class;Choice", "Voter;Курсыңыз;Choice"] {
        let table = sheet((header, "~;Junior;?")) + "Z. Kim;Senior;Bo Elm\n";
        assert_eq!(Election::of(&CLUB, &table).certify(&[]).votes, "Ann Ash 16, Bo Elm 9");
    }
}

#[test]
fn an_office_before_a_colon_signs() {
    shows(&CLUB, &(sheet(ROLL_CALL) + ";\nClerk: F. Moss;\n"), &COUNT);
}
