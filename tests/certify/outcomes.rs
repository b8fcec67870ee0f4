//! Tests that rules use the same figures as `tally`, and that incomplete data elects nobody.

use std::fs;

use saylau_testing::Like;

use crate::program::{Run, saylau};

const PLURALITY: &[&str] = &["--date=2024-06-09", "--rule=plurality", "--seats=1"];

const PRESIDENT: &[&str] = &["--date=2022-11-20", "--kind=president"];
const MASLIKHAT: &[&str] = &["--date=2023-03-19", "--kind=maslikhat"];

fn tally(text: impl AsRef<[u8]>, more: &[&str]) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("results.csv");
    fs::write(&file, text).unwrap();
    saylau([&["tally", file.to_str().unwrap()], more].concat())
}

fn assert_prints(run: &Run, expected: &[&str]) {
    let output = run.output();
    assert!(expected.iter().all(|one| output.contains_like(one)), "{output}");
}

const SIDE_BY_SIDE: &str = "Constituency,Winner,Votes,Opponent 1,Votes Opponent 1,Opponent 2,Votes Opponent 2\n\
    North,Ann Hill,900,Bo Lake,610,Cy Moor,55\nSouth,Di Nook,720,Ed Park,700,Flo Reed,81\n";

#[test]
fn ambiguous_figures_are_a_question() {
    let people = "Constituency,Candidate 1,Votes 1,Candidate 2,Votes 2,Other Votes\n\
        North,Ann Hill,900,Bo Lake,610,1000\nSouth,Di Nook,720,Ed Park,700,40\n";
    for text in [SIDE_BY_SIDE, people, "pct_1,pct_2,candidate\n129,311,Ann\n78,205,Bob\n14,9,Cid\n"] {
        let run = tally(text, PLURALITY);
        assert!(run.code == Some(2) && run.stderr.contains("--column"), "{}", run.output());
    }
}

#[test]
fn uncounted_row_blocks_outcome() {
    let run = tally("Candidate,Votes\nAnn,1200\nBob,13OO\nCid,700\n", PLURALITY);
    assert_prints(&run, &["@finding-votes-not-a-number(cell=13OO)", "@stand-counting()"]);
    assert!(!run.stdout.contains("Ann is elected"), "{}", run.stdout);
}

#[test]
fn signature_lines_are_skipped_and_total_is_checked() {
    let protocol =
        "Участок;Иванов;Петров;Недействительных\n1;300;200;4\n2;150;310;6\n3;280;290;3\nИтого;730;800;13\n\n";
    for below in
        ["Председатель;________;А. Смирнов;\nСекретарь ______;;;\n", "Председатель комиссии;А. Смирнов;(подпись);\n"]
    {
        assert_prints(&tally(format!("{protocol}{below}"), PLURALITY), &["\n@headline-elected(option=Петров)"]);
        assert_prints(
            &tally(protocol.replace("800", "801") + below, PLURALITY),
            &["@finding-total-not-of-rows(stated=801)", "@headline-open()"],
        );
    }
}

#[test]
fn incomplete_count_is_reported() {
    let part = "75% of precincts reporting,\nCandidate,Votes\nAnn,4500\nBob,4300\n";
    assert_prints(&tally(part, PLURALITY), &["results.csv:1: @ask-note()"]);
    assert_prints(&tally(part.replace("75", "100"), PLURALITY), &["@headline-elected(option=Ann)"]);
    assert_prints(
        &tally("Precinct,Smith,Jones\n1,300,280\n2,410,390\n3,,\n4,200,215\n", &[]),
        &["@state-counting(counted=3, stations=4)"],
    );
    let below = "Candidate,Votes\nAnn,45\nBob,43\n3 of 10 precincts reporting,\n";
    assert_prints(&tally(below, PLURALITY), &["results.csv:4: @ask-note()"]);
}

#[test]
fn abstentions_are_neither_yes_nor_no() {
    let votes = "Вариант;Голосов\nЗа;50\nПротив;30\nВоздержался;20\n";
    let by = |base| tally(votes, &["--date=2024-06-09", "--rule=question", base]);
    assert_prints(&by("--base=valid"), &["@headline-adopted()", "За 50 62.50%", "Ballots 100"]);
    assert_prints(&by("--base=ballots"), &["@outcome-not-adopted-for()", "За 50 50.00%"]);
}

#[test]
fn possible_voter_column_can_be_skipped_as_suggested() {
    let text = "Precinct,Adult souls,Smith,Jones\n1,900,300,280\n2,1100,410,390\n3,800,200,215\n";
    assert_prints(&tally(text, PLURALITY), &["none=Adult souls"]);
    assert_prints(&tally(text, &[PLURALITY, &["--column=none=2"]].concat()), &["\n@headline-elected(option=Smith)"]);
}

#[test]
fn single_byte_kazakh_encoding_is_decoded() {
    let text = b"Candidate;Votes\n\xa3\xe1\xe5\xed\xee\xe2;70\n\x8d\xe0\xf1\xfb\xec\xee\xe2;50\n";
    assert_prints(&tally(text, &[]), &["--encoding kz-1048"]);
    assert_prints(&tally(text, &["--encoding=kz-1048"]), &["@close-ahead(first=Әбенов, votes=20, second=Қасымов)"]);
}

#[test]
fn wrong_total_also_blocks_copy() {
    let votes = "Участок;За;Против;Воздержались\n1;300;200;14\n2;150;110;26\n3;280;290;31\nИтого;731;600;71\n";
    assert_prints(
        &tally(votes, &["--date=2024-06-09", "--rule=question"]),
        &["@finding-total-not-of-rows(stated=731)", "@headline-open()"],
    );
}

#[test]
fn rounded_figures_block_outcome() {
    let run = tally("Precinct,Ash,Birch,Cedar\nNorth,1.2E+03,150,310\nSouth,2.4E+03,330,120\n", PLURALITY);
    assert!(!run.stdout.contains("\nAsh is elected") && run.stderr.contains("error"), "{}", run.output());
}

#[test]
fn secretary_and_turnout_are_not_mistaken_for_footers() {
    let offices =
        "Office,Candidate,Votes\nChair,Ann Hill,120\nChair,Bo Lake,90\nSecretary,Cy Moor,80\nSecretary,Di Nook,13O\n";
    assert_prints(&tally(offices, PLURALITY), &["@finding-votes-not-a-number(cell=13O)"]);
    assert_prints(
        &tally("All precincts reporting. Turnout 64%,\nCandidate,Votes\nAnn,45\nBob,43\n", PLURALITY),
        &["@headline-elected(option=Ann)"],
    );
}

#[test]
fn copy_keeps_empty_answers_and_inconsistent_ballots() {
    let question = |text: &str| tally(text, &["--date=2024-06-09", "--rule=question"]);
    let votes = "Precinct,Ballots,Invalid,Yes,No,Abstain\n1,517,3,300,200,14\n2,290,4,150,110,26\n3,603,2,280,290,31\n";
    assert_prints(&question(votes), &["\n@headline-adopted()"]);
    for text in [votes.replace("517", "617").replace("603", "703"), votes.replace("290,4,150,110", "290,4,150,")] {
        let run = question(&text);
        assert!(
            (run.stderr.contains("warning") || run.stderr.contains("error"))
                && !run.stdout.contains_like("\nThe decision is adopted"),
            "{}{}",
            run.stderr,
            run.stdout
        );
    }
}

const AGAINST_ALL: &str = "precinct,party,candidate,votes\n1,A,Ann,150\n1,C,Ben,170\n1,,Against all,400\n\
    2,A,Ann,225\n2,C,Ben,205\n2,,Against all,9\n";

/// Certifies the folder that `init` writes for a table, after a change to its `election.toml`.
fn certified(table: &str, by: &[&str], change: impl Fn(String) -> String) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let [file, folder, toml, out] =
        ["t.csv", "e", "e/election.toml", "r"].map(|name| scratch.path().join(name).display().to_string());
    fs::write(&file, table).unwrap();
    let begun = saylau([&["init", &file, "--out", &folder], by].concat());
    assert!(begun.code == Some(0) && !begun.stdout.contains("figures.csv"), "{}{}", begun.stderr, begun.stdout);
    fs::write(&toml, change(fs::read_to_string(&toml).unwrap())).unwrap();
    saylau(["certify", &folder, "--out", &out])
}

#[test]
fn lot_breaks_tie_and_against_all_elects_nobody() {
    assert_prints(&tally(AGAINST_ALL, PLURALITY), &["@outcome-tied(options=Ann and Ben, votes=375)"]);
    let lot = "[[decision]]\ncontest = 'contest'\nquestion = 'winner'\namong = ['Ann', 'Ben']\nchosen = ['Ben']\n\
        by = 'lot'\nauthor = 'The commission'\ndate = 2024-06-10\n";
    assert_prints(&certified(AGAINST_ALL, PLURALITY, |toml| toml + lot), &["@headline-elected-by-lot(option=Ben)"]);
    assert_eq!(certified(AGAINST_ALL, PLURALITY, |toml| toml + &lot.replace("Ben", "Bem")).code, Some(2));
}

#[test]
fn totals_below_single_figure_rows_are_checked() {
    let table =
        "precinct,candidate,votes\n1,Ann,1200\n1,Ben,900\n2,Ann,700\n2,Ben,850\nTotal,Ann,1900\nTotal,Ben,1750\n";
    assert_prints(&certified(table, PLURALITY, |toml| toml), &["@headline-elected(option=Ann)"]);
    assert_prints(
        &certified(&table.replace("1750", "1751"), PLURALITY, |toml| toml),
        &["total-not-of-rows", "1,751", "1,750"],
    );
}

#[test]
fn constituencies_with_distinct_candidates_are_decided() {
    let table = "constituency,station,candidate,votes\nNorth,1,Ann,120\nNorth,1,Ben,90\nNorth,2,Ann,70\nNorth,2,Ben,85\n\
        South,1,Cy,60\nSouth,1,Di,190\nSouth,2,Cy,75\nSouth,2,Di,41\n";
    let run = certified(table, &["--date=2024-06-09", "--kind=maslikhat"], |toml| toml);
    assert_prints(&run, &["North 365 0 @text-elected(option=Ann)", "South 366 0 @text-elected(option=Di)"]);
}

#[test]
fn assumptions_are_reported() {
    let table = "Ward;Ann;Ben;Write-in\nNorth;1.100;20;3\nSouth;30;40;1\n";
    let run = tally(table, &["--date=2024-06-09", "--rule=majority"]);
    assert_prints(&run, &["Ann 1,130 ", "“Ward” (station)", "598 votes", "--threshold"]);
    assert!(!run.stderr.contains(" = "), "{}", run.stderr);
    assert_prints(&tally(table, &["--rule=first-past-the-post"]), &["plurality: @word-reading-most-votes()"]);
    let by_law = tally(table, &["--date=2022-11-20", "--kind=president"]);
    assert_prints(&by_law, &["@ask-name-candidate(name=Write-in)", "--others Write-in"]);
}

#[test]
fn empty_cell_is_zero_on_request() {
    let table = "station,candidate,votes\n1,Ann,120\n1,Ben,90\n1,Cy,4\n2,Ann,70\n2,Ben,185\n2,Cy,\n";
    assert_prints(&tally(table, PRESIDENT), &["results.csv:7", "--missing zero"]);
    let stated = &[PRESIDENT, &["--missing=zero"]].concat();
    assert_prints(&certified(table, stated, |toml| toml), &["@headline-president(option=Ben)", "275"]);
    assert_prints(&certified(table, stated, |toml| toml.replace("empty_votes = \"zero\"", "")), &["cell-empty"]);
}

#[test]
fn against_all_is_not_a_candidate_with_profile() {
    let table = "station,region,on_list,received,issued,in_boxes,invalid,Ann,Ben,Against all\n\
        1,North,900,900,515,515,5,120,90,300\n2,North,800,800,357,357,2,70,85,200\n";
    let run = tally(table, PLURALITY);
    assert_prints(&run, &["@headline-elected(option=Ann)"]);
}

#[test]
fn line_endings_and_whitespace_do_not_affect_count() {
    let table = "precinct,candidate,Number of votes\n1,Ann,120\n1,Ben,90\n2,Ann,70\n2,Ben,85\n";
    for table in [table.replace('\n', "\r"), table.replace(' ', "   ")] {
        assert_prints(&certified(&table, PLURALITY, |toml| toml), &["@headline-elected(option=Ann)", "190"]);
    }
}

#[test]
fn place_with_empty_rows_is_unreported() {
    let table = "precinct,candidate,votes\n1,Ann,120\n1,Ben,90\n2,Ann,70\n2,Ben,85\n3,Ann,\n3,Ben,\n";
    for table in [table, &table.replace(",\n", ",-\n"), "station,Ann,Ben,Cy\n1,120,90,4\n2,70,85,9\n3,,,\n"] {
        assert_prints(&tally(table, PLURALITY), &["@stand-counting()"]);
    }
}

#[test]
fn double_marked_ballot_counts_for_neither() {
    let ballots = "ballot,station,Ann,Ben,Cy\n1,1,1,0,0\n2,1,1,0,0\n3,1,0,1,0\n4,1,0,1,1\n5,1,0,0,0\n6,1,0,1,1\n7,1,0,0,0\n8,1,x,,\n9,1,?,0,0\n";
    let options = ["--column=option=3-5", "--votes-each=1", "--skip=ballot=9"];
    assert_prints(&tally(ballots, &options), &["@close-ahead(first=Ann, votes=2, second=Ben)"]);
    assert_prints(&tally(ballots, &options[..2]), &["error[mark-unknown]: results.csv:10"]);
}

#[test]
fn duplicate_row_blocks_outcome() {
    let table = "station,candidate,votes\n1,Ann,400\n1,Ben,350\n2,Ann,300\n2,Ben,280\n2,Ben,280\n";
    let run = tally(table, &[]);
    assert!(run.code == Some(3) && run.stdout.is_empty() && run.stderr.contains("results.csv:6"), "{}", run.output());
    assert_eq!(certified(table, PRESIDENT, |toml| toml).code, Some(3));
    assert_prints(&tally(table.replace("station", "town"), &[]), &["figure-repeated"]);
}

#[test]
fn namesakes_are_not_elected_together() {
    let table = "Округ;Фамилия;Имя;Голоса\n1;Ахметов;Али;300\n1;Ахметов;Берик;200\n1;Беков;Нурлан;400\n2;Ким;Анна;100\n2;Ли;Олег;350\n";
    assert_prints(&tally(table, MASLIKHAT), &["@text-elected(option=Беков Нурлан)"]);
    let table = "Candidate,Party,Votes\nA. Hill,Red,300\nA. Hill,Blue,200\nB. Lake,Grey,400\n";
    assert_prints(&tally(table, PLURALITY), &["figure-repeated", "@headline-open()"]);
    assert_prints(
        &tally(table, &[PLURALITY, &["--column=choice=1,2"]].concat()),
        &["@headline-elected(option=B. Lake Grey)"],
    );
}

#[test]
fn seats_are_allocated_once_and_exclude_against_all() {
    let lists = &["--date=2023-03-19", "--kind=majilis-list", "--missing=zero"];
    let table = "Округ;Партия;Голоса\n1;A;400\n1;B;300\n2;A;100\n2;B;250\n2;C;90\n2;Барлығына қарсы;150\n";
    // 69 × 550, 500 and 90 of 1,140 are 33.3, 30.3 and 5.4.
    assert_prints(
        &tally(table, lists),
        &["@headline-seats(option=B, seats=33, all=69)", "38.76% 30 seats", "6.98% 6 seats"],
    );
}

#[test]
fn inconsistent_or_empty_figures_block_certification() {
    for table in [
        "Кандидат;Голоса\nАхметов;400\nБеков;300\nКим;50\nИтого;1750\n",
        "Кандидат;Голоса\nАхметов;400\nБеков;300\nДействительных;701\n",
        "Участок;Проголосовало;Недействительных;Кандидат;Голоса\n1;710;10;Ахметов;400\n1;710;10;Беков;300\n2;815;15;Ахметов;500\n2;815;15;Беков;30\n",
    ] {
        assert_eq!(certified(table, PRESIDENT, |toml| toml).code, Some(3), "{table}");
    }
    assert_prints(
        &tally("Участок;Ахметов;Беков;Ким\n1;400;350;20\n2;300;310;33\n3;210;;11\n", PRESIDENT),
        &["[figure-missing]"],
    );
}

#[test]
fn senate_electors_can_repeat_in_every_row() {
    let table = "Область;Всего выборщиков;Присутствовало;Кандидат;Голоса\n\
        Абай;130;110;Ахметов;80\nАбай;130;110;Беков;30\nЖетысу;150;135;Ким;40\nЖетысу;150;135;Ли;95\n";
    let senate = ["--date=2023-01-14", "--kind=senate", "--column=on_list=2", "--column=in_boxes=3"];
    assert_prints(&tally(table, &senate), &["@text-elected(option=Ахметов)", "@text-elected(option=Ли)"]);
}

#[test]
fn region_can_be_station_and_constituency_can_be_selected() {
    let table = "Область;Кандидат;Голоса\nАбай;Ким;500\nАбай;Ли;200\nЖетысу;Ким;310\nЖетысу;Ли;290\n";
    certified(table, PRESIDENT, |toml| {
        assert!(toml.contains("region = \"Область\""), "{toml}");
        toml
    });
    let table = "Округ;Кандидат;Голоса\n1;Ахметов;400\n1;Беков;300\n2;Ким;100\n2;Ли;350\n";
    assert_prints(&tally(table, &[MASLIKHAT, &["--only=Округ=1"]].concat()), &["@headline-elected(option=Ахметов)"]);
}

#[test]
fn contest_or_station_without_figures_is_pending() {
    let table = "Округ;Кандидат;Голоса\n1;Ахметов;479\n1;Ким;77\n2;Оспанов;\n2;Петров;\n3;Ли;494\n3;Жуков;283\n";
    for by in [PLURALITY, MASLIKHAT] {
        assert_eq!(certified(table, by, |toml| toml).code, Some(3));
    }
    assert_prints(&tally(table, PLURALITY), &["@headline-counting()\n@stand-counting()"]);
    let table = "Polling place;Hart;Cole;Dunn\nHall;;;\nSchool;445;488;90\nLibrary;494;283;89\n";
    assert_prints(&tally(table, PRESIDENT), &["@state-counting(counted=2, stations=3)", "@stand-counting()"]);
}

#[test]
fn one_letter_reveals_legacy_encoding() {
    assert_prints(
        &tally(b"Wahlbezirk;CSU;SPD;Gr\xfcne\nRathaus;201;150;310\nSchule;240;130;320\n", &[]),
        &["@close-ahead(first=Grüne, votes=189)"],
    );
}

#[test]
fn mark_column_header_is_candidate_name() {
    let text = "#;Freie Wähler;Deine Stimme;Carlos Mesa\n1;;x;\n2;x;;\n3;;;x\n4;x;;\n5;;;x\n6;x;;\n";
    assert_prints(
        &tally(text, &[PLURALITY, &["--steps"]].concat()),
        &["@headline-elected(option=Freie Wähler)", "@close-ahead(votes=1, second=Carlos Mesa, votes-plural=one)"],
    );
}

#[test]
fn text_in_votes_column_is_rejected_with_line() {
    let run = tally("Candidate,Result\nAnn,510 votes\nBo,402 votes\n", &["--column=choice=1", "--column=votes=2"]);
    assert_prints(&run, &["results.csv:2: @finding-votes-not-a-number(cell=510 votes)"]);
}

#[test]
fn summed_districts_can_be_counted_separately() {
    let text = "District,Red votes,Blue votes\nA,510,402\nB,200,311\nC,330,350\n";
    assert_prints(&tally(text, &[]), &["@close-ahead(votes=23)"]);
    assert_prints(&tally(text, &["--column=constituency=District"]), &["@close-ahead(first=Red votes, votes=108)"]);
}

#[test]
fn question_reports_line() {
    assert_prints(&tally("Station,Lee,Kim\nHall,20,18\nMill,15,14\nof which postal,2,9\n", &[]), &["results.csv:4: "]);
}
