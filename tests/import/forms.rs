//! Tests ballots from forms, meetings and societies. The expected values were counted by hand.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use saylau_testing::{Like, stride};
use serde_json::Value;

use crate::program::{Run, saylau};

const PLURALITY: &[&str] = &["--date=2024-06-09", "--rule=plurality", "--seats=1"];
const ANY: &[&str] = &["--votes-each=any"];
const QUESTION: &[&str] = &["--date=2024-06-09", "--rule=question"];

fn tally(text: &str, more: &[&str]) -> Run {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("answers.csv");
    fs::write(&file, text).unwrap();
    saylau([&["tally", file.to_str().unwrap()], more].concat())
}

/// Returns the votes of each contest by name.
#[track_caller]
fn votes(text: &str, more: &[&str]) -> Vec<String> {
    let run = tally(text, &[more, &["--json"]].concat());
    let json: Value = serde_json::from_str(&run.stdout).unwrap_or_else(|_| panic!("{}", run.stderr));
    let of = |contest: &Value| {
        let options = contest["options"].as_array().unwrap().iter();
        let options: BTreeMap<_, _> = options.map(|one| (one["name"].as_str().unwrap(), &one["votes"])).collect();
        options.iter().map(|(name, votes)| format!("{name} {votes}")).collect::<Vec<_>>().join("; ")
    };
    json["contests"].as_array().unwrap().iter().map(of).collect()
}

#[track_caller]
fn assert_prints(run: &Run, expected: &[&str]) {
    let output = format!("{}{}", run.stderr, run.stdout).replace(['\'', '"'], "");
    assert!(expected.iter().all(|one| output.contains_like(one)), "{output}");
}

#[track_caller]
fn assert_asks(text: &str, more: &[&str], expected: &[&str]) {
    let run = tally(text, more);
    assert_prints(&run, expected);
    assert_eq!((run.code, run.stdout.as_str()), (Some(2), ""));
}

/// Builds a Google Forms export with a different address in each row.
fn form(questions: &str, answers: &[&str]) -> String {
    let mut text = format!("Timestamp,Email Address,{questions}\n");
    for (at, answer) in answers.iter().enumerate() {
        writeln!(text, "5/6/2024 9:{at:02}:00,member{at}@mail.example,{answer}").unwrap();
    }
    text
}

const TWICE: &str = "Timestamp,Email,Chair,Clerk\n\
    5/6/2024 9:00,one@mail.example,Ash,Cole\n5/6/2024 9:01,two@mail.example,Ash,Dale\n\
    5/6/2024 9:02,six@mail.example,Beech,Dale\n5/6/2024 9:03,ONE@mail.example ,,Dale\n\
    5/6/2024 9:04,two@mail.example,Beech,Dale\n";

#[test]
fn repeat_voter_blocks_until_keep_is_chosen() {
    assert_asks(TWICE, PLURALITY, &["answers.csv:5: @ask-repeated-voter()", "--keep last"]);
    assert_eq!(votes(TWICE, &["--keep=first"]), ["Ash 2; Beech 1", "Cole 1; Dale 2"]);
    assert_eq!(votes(TWICE, &["--keep=last"]), ["Ash 0; Beech 2", "Cole 0; Dale 3"]);
    assert_eq!(votes(TWICE, &["--keep=every"]), ["Ash 2; Beech 2", "Cole 1; Dale 4"]);
    assert_prints(
        &tally(TWICE, &[PLURALITY, &["--keep=last"]].concat()),
        &["@headline-office(options=Beech, options-plural=one)"],
    );
}

#[test]
fn repeat_voter_is_detected_across_layouts() {
    let scratch = tempfile::tempdir().unwrap();
    let with = |other: &str| {
        let files = ["first.csv", "other.csv"].map(|name| scratch.path().join(name));
        fs::write(&files[0], "Timestamp,Email,Chair\n2024-06-09 10:00:00,a@example.org,Ann Hill\n2024-06-09 10:01:00,b@example.org,Bo Lake\n2024-06-09 10:02:00,c@example.org,Ann Hill\n").unwrap();
        fs::write(&files[1], format!("Email,Timestamp,Chair\nd@example.org,2024-06-09 11:00:00,Bo Lake\n{other}@example.org,2024-06-09 11:01:00,Bo Lake\n")).unwrap();
        saylau([Path::new("tally"), &files[0], &files[1]])
    };
    assert_prints(&with("e"), &["@close-ahead(first=Bo Lake, votes=1, second=Ann Hill, votes-plural=one)"]);
    let again = with("b");
    assert_prints(&again, &["other.csv:3: @ask-repeated-voter()"]);
    assert_eq!((again.code, again.stdout.as_str()), (Some(2), ""));
}

#[test]
fn last_answer_is_chosen_by_time_not_position() {
    let (header, rows) = TWICE.split_once('\n').unwrap();
    let newest_first = format!("{header}\n{}\n", rows.lines().rev().collect::<Vec<_>>().join("\n"));
    assert_eq!(votes(&newest_first, &["--keep=last"]), votes(TWICE, &["--keep=last"]));
}

#[test]
fn repeat_answer_added_after_draft_blocks_certification() {
    let scratch = tempfile::tempdir().unwrap();
    let [file, folder, out] = ["answers.csv", "e", "r"].map(|name| scratch.path().join(name).display().to_string());
    fs::write(&file, form("Who should be chair?", &["Ash", "Ash", "Beech"])).unwrap();
    assert_eq!(saylau([&["init", &file, "--out", &folder], PLURALITY].concat()).code, Some(0));
    let more = fs::read_to_string(&file).unwrap() + "5/6/2024 9:30:00,member2@mail.example,Beech\n";
    fs::write(format!("{folder}/answers.csv"), more).unwrap();
    let run = saylau(["certify", &folder, "--out", &out]);
    assert_prints(&run, &["voter-repeated", "answers.csv:4"]);
    assert_ne!(run.code, Some(0));
}

/// Returns the text of a file, or of all files in a folder.
fn read_all(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(files) => files.map(|file| read_all(&file.unwrap().path())).collect(),
        Err(_) => fs::read_to_string(path).unwrap(),
    }
}

#[test]
fn result_never_names_voter() {
    let mut seed = 54_u64;
    let mut below = |most: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % most
    };
    let voters = [("Email", "qz{}@mail.example"), ("Voter token", "qz{}f"), ("Member", "Qz{} Ek"), ("ФИО", "Qz{} Ли")];
    let (names, orders) = (["Ash", "Beech", "Cole"], ["1,2,3", "2,1,3", "3,1,2", "1,3,2"]);
    for (round, (heading, voter)) in voters.into_iter().cycle().take(12).enumerate().step_by(stride(5)) {
        let kind = (round + round / 4) % 6;
        let questions = ["Vote", "Shares,Vote", "Ash,Beech,Cole", "Ash,Beech,Cole", "Ash,Beech,Cole", "Rank 1,Rank 2"];
        let mut text = format!("{heading},{}\n", questions[kind]);
        for row in 0..20 + below(20) {
            let first = usize::try_from(below(3)).unwrap();
            let answer = match kind {
                0 => names[first].to_owned(),
                1 => format!("{}.5,{}", below(90), names[first]),
                2 => format!("{},{},{}", below(6), below(6), below(6)),
                3 => orders[usize::try_from(below(4)).unwrap()].to_owned(),
                4 => ["x,,", ",x,", ",,x"][first].to_owned(),
                _ => format!("{},{}", names[first], names[(first + 1) % 3]),
            };
            // Some answer twice, and one row is broken.
            let (number, broken) = (if row % 9 == 8 { below(row) } else { row }, if row == 7 { ",1,2" } else { "" });
            writeln!(text, "{},{answer}{broken}", voter.replace("{}", &number.to_string())).unwrap();
        }
        let scratch = tempfile::tempdir().unwrap();
        let [file, out, page] = ["answers.csv", "r", "page.html"].map(|name| scratch.path().join(name));
        fs::write(&file, &text).unwrap();
        let [file_name, out_name, page_name] = [&file, &out, &page].map(|path| path.to_str().unwrap());
        let stated: &[&str] = match kind {
            2 => &["--column=score=2-4", "--votes-each=15"],
            3 => &["--column=rank=2-4"],
            _ => &[],
        };
        let keep = ["--keep=first", "--keep=last", "--keep=every"][round % 3];
        let more = [PLURALITY, stated, &[keep, "--column=voter=1"]].concat();
        let certified = saylau([&["certify", file_name, "--out", out_name, "--provisional"], &more[..]].concat());
        let tallied = saylau([&["tally", file_name, "--page", page_name], &more[..]].concat());
        assert!(out.exists() && page.exists(), "{text}{}{}", certified.stderr, tallied.stderr);
        let all = read_all(&out) + &read_all(&page);
        let is_named =
            |number: u64| all.to_lowercase().contains(&voter.replace("{}", &number.to_string()).to_lowercase());
        assert!(!(0..40).any(is_named), "{text}");
    }
}

#[test]
fn voter_column_cannot_be_station() {
    assert_asks(
        &form("Vote", &["Ash", "Beech", "Ash"]),
        &["--column=station=2"],
        &["@place-column-names-voters()", "--column voter=Email Address"],
    );
}

#[test]
fn first_preferences_from_rank_or_candidate_columns() {
    for header in ["rank1,rank2", "first_pref,second_pref", "1-й выбор,2-й выбор"] {
        let text = format!("{header}\nAsh,Beech\nAsh,Cole\nBeech,Cole\n,Cole\nAsh,\nBeech,Ash\n");
        assert_eq!(votes(&text, &[]), ["Ash 3; Beech 2; Cole 1"], "{header}");
    }
    let equal = "Ash,Beech,Cole\n1,2,2\n1,3,3\n2,1,No opinion\n1,1,3\n1,2,3\nNo opinion,2,1\n";
    assert_eq!(votes(equal, &["--column=rank=1-3"]), ["Ash 3; Beech 1; Cole 1"]);
    assert_prints(&tally(equal, &[PLURALITY, &["--column=rank=1-3"]].concat()), &["@finding-first-preferences()"]);
    let offices = form("Chair [Ash],Chair [Beech],Clerk [Cole],Clerk [Dale]", &["1,2,2,1", "1,2,1,2", "2,1,2,1"]);
    assert_eq!(votes(&offices, &["--column=rank=3-6"]), ["Ash 2; Beech 1", "Cole 1; Dale 2"]);
    let counted = "count,rank1,rank2\n5,Ash,Beech\n7,Beech,Cole\n4,Ash,Cole\n";
    assert_eq!(votes(counted, &[]), ["Ash 9; Beech 7; Cole 0"]);
    let rows = "voter,rank,candidate\nv1,2,Ash\nv1,1,Beech\nv2,1,Ash\nv3,1,Beech\nv3,2,Ash\n";
    assert_eq!(votes(rows, &[]), ["Ash 1; Beech 2"]);
}

#[test]
fn replaced_answer_is_excluded_from_all_rounds() {
    // Ash leads with 4 of 9, and Cole's two ballots elect Beech. The first answer of v7 would have elected Ash.
    let text = "Voter,Rank 1,Rank 2\nv7,Cole,Ash\nv1,Ash,\nv2,Ash,\nv3,Ash,\nv4,Beech,\nv5,Beech,\nv8,Beech,\nv6,Ash,\n\
                v9,Cole,Beech\nv7,Cole,Beech\n";
    let elected = |keep| tally(text, &["--date=2024-06-09", "--rule=instant-runoff", keep]);
    assert_prints(&elected("--keep=last"), &["@headline-elected(option=Beech)"]);
    assert_prints(&elected("--keep=first"), &["@headline-elected(option=Ash)"]);
}

#[test]
fn headerless_names_may_be_ranks_or_multiple_votes() {
    let text = "Ash,Beech,Cole\nAsh,Beech,\nBeech,Ash,\nAsh,Cole,Beech\nCole,Beech,\n";
    assert_asks(text, &[], &["--column preference=1-3", "--column choice=1-3"]);
    assert_eq!(votes(text, &["--column=preference=1-3"]), ["Ash 3; Beech 1; Cole 1"]);
    assert_eq!(votes(text, &["--column=rank=1-3"]), ["Ash 3; Beech 1; Cole 1"]);
    assert_eq!(votes(text, &["--column=choice=1-3", "--votes-each=3"]), ["Ash 4; Beech 5; Cole 3"]);
}

#[test]
fn roll_call_rows_are_not_repeat_answers() {
    let text =
        "Deputy,Vote,Link\nAsh,For,p1\nBeech,Against,p1\nCole,For,p1\nAsh,Against,p2\nBeech,Against,p2\nCole,For,p2\n";
    assert_asks(text, &[], &["@ask-repeated-voter()"]);
    assert_eq!(votes(text, &["--column=contest=3"]), ["Against 1; For 2", "Against 2; For 1"]);
    assert_asks(&format!("{text}Ash,For,p2\n"), &["--column=contest=3"], &["answers.csv:8", "@ask-repeated-voter()"]);
}

#[test]
fn ranks_or_points_is_a_question() {
    let text = form("Ash,Beech,Cole", &["3,3,1", "2,3,3", "1,2,3", "3,2,2", "1,1,1"]);
    assert_asks(&text, &[], &["@ask-number-meaning(headers=“Ash”[..])", "--column rank=3-5", "--column score=3-5"]);
    assert_eq!(votes(&text, &["--column=score=3-5", "--votes-each=9"]), ["Ash 10; Beech 11; Cole 10"]);
    assert_eq!(votes(&text, &["--column=rank=3-5", "--confirm=reading=ranks"]), ["Ash 2; Beech 0; Cole 1"]);
}

#[test]
fn multiple_choices_in_cell_columns_or_rows() {
    let expected = ["Ash, Rowan 2; Beech, Lily 2; Cole, Tom 1"];
    let commas = [r#""Ash, Rowan, Beech, Lily""#, r#""Ash, Rowan""#, r#""Beech, Lily, Cole, Tom""#];
    assert_asks(&form("Board", &commas), ANY, &["@ask-split-name(left=Ash, right=Rowan)", "--candidates FILE"]);
    let semicolons = [r#""Ash, Rowan;Beech, Lily;""#, r#""Ash, Rowan;""#, r#""Beech, Lily;Cole, Tom;""#];
    assert_eq!(votes(&form("Board", &semicolons), ANY), expected);
    let columns = form("Vote 1,Vote 2", &["Ash,Beech", "Ash,", "Beech,Cole"]);
    assert_asks(&columns, &[], &["[votes-each]"]);
    assert_eq!(votes(&columns, ANY), ["Ash 2; Beech 2; Cole 1"]);
    let rows = "Voter,Candidate\nv1,Ash\nv1,Beech\nv2,Ash\nv3,Beech\nv3,Cole\n";
    assert_asks(rows, &[], &["@ask-repeated-voter()"]);
    assert_eq!(votes(rows, &["--votes-each=2"]), ["Ash 2; Beech 2; Cole 1"]);
}

#[test]
fn overvote_is_spoilt_except_under_approval() {
    let answers = ["Ash;Beech;Cole", "Ash", "Beech;Cole", "Ash;Cole"];
    assert_eq!(votes(&form("Board", &answers), &["--votes-each=2"]), ["Ash 2; Beech 1; Cole 2"]);
    assert_eq!(votes(&form("Board (choose up to 2)", &answers), &["--votes-each=any"]), ["Ash 3; Beech 2; Cole 3"]);
}

#[test]
fn weights_are_exact_or_rejected() {
    let whole = "Shareholder,Shares,Vote\nAl,\"1,500\",Against\nBo,20,For\nCy,30,For\nDi,45,For\n";
    assert_eq!(votes(whole, &[]), ["Against 1500; For 95"]);
    assert_eq!(votes(whole, &["--column=choice=3", "--column=weight=2"]), ["Against 1500; For 95"]);
    assert_eq!(votes(whole, &["--column=none=2"]), ["Against 1; For 3"]);
    let decimals = "Квартира;Площадь, м2;Решение\n1;70,35;Против\n2;35,1;За\n3;35,2;За\n4;40;Воздержался\n";
    assert_eq!(votes(decimals, QUESTION), ["За 7030; Против 7035"]);
    assert_prints(&tally(decimals, QUESTION), &["@weights-applied(example=70,35, units=7035)"]);
    let fraction = tally(&whole.replace("20", "1/3"), &[]);
    assert!(
        fraction.code == Some(3) && fraction.stderr.contains_like("@finding-votes-not-a-number(cell=1/3)"),
        "{}",
        fraction.stderr
    );
    assert_asks(&whole.replace("Shares", "Votes"), &[], &["--column weight=Votes"]);
}

#[test]
fn yes_no_synonyms_count_and_absence_is_no_ballot() {
    for [yes, also_yes, no, abstains, absent] in [
        ["Yes", "Yea", "Nay", "I abstain", "Absent"],
        ["За", "да", "Против", "Воздержалась", "Отсутствовал"],
        ["Иә", "Қолдаймын", "Қарсы", "Қалыс қалды", "Қатысқан жоқ"],
    ] {
        let mut text = "Member,Vote\n".to_owned();
        for (member, vote) in [yes, yes, also_yes, no, no, abstains, absent, absent].into_iter().enumerate() {
            writeln!(text, "Member {member},{vote}").unwrap();
        }
        let json: Value = serde_json::from_str(&tally(&text, &[QUESTION, &["--json"]].concat()).stdout).unwrap();
        let contest = &json["contests"][0];
        assert_eq!([&contest["options"][0]["votes"], &contest["options"][1]["votes"]], [3, 2], "{yes}");
        assert_eq!([&contest["accounts"]["in_boxes"], &contest["accounts"]["blank"]], [6, 1], "{yes}");
    }
    assert_eq!(votes(&form("Do you agree?", &["Yes", "Yes", "Yes"]), QUESTION), ["No 0; Yes 3"]);
    let unsure = form("Do you agree?", &["Yes", "No", "Yes", "Maybe"]);
    assert_asks(&unsure, QUESTION, &["“Maybe”", "--invalid"]);
    assert_eq!(votes(&unsure, &[QUESTION, &["--invalid=Maybe"]].concat()), ["No 1; Yes 2"]);
}

#[test]
fn abstention_is_never_elected() {
    let answers = ["I abstain", "I abstain", "I abstain", "Ash", "Ash", "Beech"];
    assert_prints(&tally(&form("Chair", &answers), PLURALITY), &["@headline-elected(option=Ash)"]);
    let mut numbered = "ballot,station,choice\n".to_owned();
    answers.iter().zip(1..).for_each(|(answer, ballot)| writeln!(numbered, "{ballot},7,{answer}").unwrap());
    assert_prints(&tally(&numbered, PLURALITY), &["@headline-elected(option=Ash)"]);
}

#[test]
fn qualtrics_microsoft_and_surveymonkey_exports_are_read() {
    let ids = [r#""{""ImportId"":""x""}""#; 8].join(",");
    let qualtrics = format!(
        "StartDate,Status,Progress,Duration (in seconds),ResponseId,Q1,Q2_1,Q2_2\n\
         Start Date,Response Type,Progress,Duration (in seconds),Response ID,Board - Selected Choice,Chair - Ash,Chair - Beech\n{ids}\n\
         2024-05-06 08:00:00,Survey Preview,100,9,R_0,Cole,2,1\n2024-05-06 09:00:00,IP Address,100,20,R_1,\"Cole,Dale\",1,2\n\
         2024-05-06 09:01:00,IP Address,100,27,R_2,Dale,1,2\n2024-05-06 09:02:00,IP Address,100,31,R_3,Dale,2,1\n"
    );
    assert_eq!(votes(&qualtrics, &["--votes-each=any", "--column=rank=7-8"]), ["Cole 1; Dale 3", "Ash 2; Beech 1"]);
    let microsoft = "ID,Start time,Completion time,Email,Name,Total points,Chair,Points - Chair,Order of projects\n\
        1,5/6/24 9:00:00,5/6/24 9:01:00,anonymous,,,Ash,,Roof;Lift;\n2,5/6/24 9:02:00,5/6/24 9:03:00,anonymous,,,Ash,,Lift;Roof;\n\
        3,5/6/24 9:04:00,5/6/24 9:05:00,anonymous,,,Beech,,Lift;Roof;\n";
    assert_eq!(votes(microsoft, &[]), ["Ash 2; Beech 1", "Lift 2; Roof 1"]);
    let monkey = "Respondent ID,Collector ID,Start Date,IP Address,Chair,Board,,Anything else?\n\
        ,,,,Response,Cole,Dale,Open-Ended Response\n113,9,2024-05-06 09:02:00,10.0.0.1,Ash,Cole,Dale,\n\
        112,9,2024-05-06 09:01:00,10.0.0.1,Ash,,Dale,No\n111,9,2024-05-06 09:00:00,10.0.0.2,Beech,,Dale,No\n";
    assert_eq!(votes(monkey, ANY), ["Ash 2; Beech 1", "Cole 1; Dale 3"]);
}

#[test]
fn unsupported_method_is_rejected_by_name() {
    assert_asks(TWICE, &["--rule=schulze"], &["Condorcet methods are not offered"]);
    assert_asks(
        TWICE,
        &["--date=2024-06-09", "--rule=majority", "--seats=10"],
        &["@option-unused-by-rule(by=--rule majority, option=--seats)"],
    );
    assert_asks(
        TWICE,
        &[PLURALITY, &["--threshold=50"]].concat(),
        &["@option-unused-by-rule(by=--rule plurality, option=--threshold)"],
    );
}

#[test]
fn export_with_many_measures_is_not_form() {
    let mut text = "Town election,5.10.11.24,,,,,,,,,,,,,\n,,,,,,".to_owned();
    for contest in ["Mayor", "Measure A", "Measure B", "Measure C"] {
        write!(text, ",{contest} (Vote For=1),{contest} (Vote For=1)").unwrap();
    }
    text += "\n,,,,,,,Ash,Beech,Yes,No,Yes,No,Yes,No\n\
        CvrNumber,TabulatorNum,BatchId,RecordId,ImprintedId,PrecinctPortion,BallotType,,,,,,,,\n";
    for (number, marks) in (1..).zip(["1,0,1,0,0,1,1,0", "1,0,1,0,0,1,0,1", "0,1,1,0,0,1,1,0"]) {
        writeln!(text, "{number},1,1,{number},1-1-{number},P1,A,{marks}").unwrap();
    }
    assert_eq!(votes(&text, PLURALITY), ["Ash 2; Beech 1", "No 0; Yes 3", "No 3; Yes 0", "No 1; Yes 2"]);
}

#[test]
fn voters_are_counted_in_their_own_county() {
    let mut text = "Voter ID,County,Candidate\n".to_owned();
    for at in 0..20 {
        writeln!(text, "{},{},{}", 70_000 + 7 * at, ["Hill", "Dale"][at % 2], ["Ash", "Ash", "Beech"][at % 3]).unwrap();
    }
    assert_eq!(votes(&text, PLURALITY), ["Ash 14; Beech 6"]);
}

#[test]
fn numeric_ballots_are_not_mistaken_for_totals() {
    let rows = (1..).zip([4, 5, 5, 4, 4, 5, 4, 5, 4, 5, 4]).map(|(voter, choice)| format!("{voter},{choice}\n"));
    let text: String = ["Voter ID,Candidate\n".to_owned()].into_iter().chain(rows).collect();
    assert_eq!(votes(&text, PLURALITY), ["4 6; 5 5"]);
}

/// Builds a Qualtrics export from its columns, their questions, and the status and cells of each answer.
fn qualtrics(columns: &str, questions: &str, answers: &[&str]) -> String {
    let ids = vec![r#""{""ImportId"":""x""}""#; 3 + columns.split(',').count()].join(",");
    let mut text =
        format!("StartDate,ResponseId,Status,{columns}\nStart Date,Response ID,Response Type,{questions}\n{ids}\n");
    for (at, answer) in answers.iter().enumerate() {
        writeln!(text, "2024-06-08 09:{at:02}:00,R_{at},{answer}").unwrap();
    }
    text
}

#[test]
fn qualtrics_codes_are_not_votes() {
    let answers =
        ["0,2", "0,2", "16,1", "8,1", "2,1", "1,1", "0,-99", "0,-99", "0,-99", "0,-99", "0,-99", "0,-99", "0,-99"];
    assert_eq!(votes(&qualtrics("Q1", "Chair", &answers), &[]), ["1 1; 2 2"]);
}

#[test]
fn other_uses_write_in_name_and_is_never_elected() {
    let answers = ["0,Ash,", "0,Ash,", "0,Beech,", "0,Other,Beech", "0,Other,Beech", "0,Other,Cole", "0,Other,"];
    let text = qualtrics("Q1,Q1_3_TEXT", "Chair - Selected Choice,Chair - Other - Text", &answers);
    assert_eq!(votes(&text, PLURALITY), ["Ash 2; Beech 3; Cole 1; Write-in 1"]);
    let nameless = tally(&form("Chair", &["Other", "Other", "Other", "Ash", "Ash", "Beech"]), PLURALITY);
    assert!(!nameless.output().contains("Other is elected") && !nameless.output().contains("Write-in is elected"));
}

#[test]
fn most_common_separator_splits_choices_without_ranking() {
    for (typed, name) in [("no idea; sorry", "no idea; sorry 1"), ("a > b", "a > b 1")] {
        let answers = [r#""Ash, Beech""#, r#""Ash, Beech""#, r#""Beech, Cole""#, "Ash", "Cole", "Beech", typed];
        assert_eq!(
            votes(&form("Board", &answers), &["--votes-each=any", "--confirm=odd-name"]),
            [format!("Ash 3; Beech 4; Cole 2; {name}")]
        );
    }
    let places = form("Which place should we meet at?", &["Hall;Park;", "Hall;Park;", "Cafe;Park;", "Hall;"]);
    assert_eq!(votes(&places, ANY), ["Cafe 1; Hall 3; Park 3"]);
}

#[test]
fn last_answer_is_latest_across_days() {
    let text = "Start Date,Email,Chair\n06/01/2024 08:00 AM,one@mail.example,Beech\n05/31/2024 09:00 AM,two@mail.example,Beech\n\
                05/30/2024 10:00 AM,one@mail.example,Ash\n";
    assert_eq!(votes(text, &["--keep=last"]), ["Ash 0; Beech 2"]);
}

#[test]
fn weight_applies_once_and_allows_thousands_separator() {
    let spread = "Voter,Ash,Beech,Voting power\na@mail.example,10,0,10\nb@mail.example,0,7,7\nc@mail.example,1,5,6\n";
    assert_asks(spread, &["--column=score=2-3"], &["@ask-points-weighted()", "--column none=Voting power"]);
    let points = |more| votes(spread, &["--column=score=2-3", "--votes-each=10", more]);
    assert_eq!(points("--column=none=4"), ["Ash 11; Beech 12"]);
    assert_eq!(points("--confirm=reading=weight"), ["Ash 106; Beech 79"]);
    let shares = "Shareholder;Shares;Vote\nAl;1.200;For\nBo;950;Against\nCy;40;For\n";
    assert_asks(shares, &[], &["@ask-decimal-point(cell=1.200)"]);
    assert_eq!(votes(shares, &["--confirm=not-a-number=weight"]), ["Against 9500; For 412"]);
}

#[test]
fn constant_column_is_a_question() {
    let answers = ["Spring,1,1,Ash,Cole", "Spring,1,1,Beech,Cole", "Spring,1,1,Ash,Cole"];
    let text = form("utm_campaign,retake,build,Chair,Snack buyer", &answers);
    assert_asks(&text, &[], &["@ask-form-question(column=“utm_campaign”)"]);
    assert_eq!(votes(&text, &["--column=choice=6-7"]), ["Ash 2; Beech 1", "Cole 3"]);
}

#[test]
fn duplicate_contest_columns_are_merged() {
    let text = "Cast Vote Record,Precinct,Delegate 4 (027023),Delegate 4 1 (027023)\n1,A,Ash,Beech\n2,A,Beech,Cole\n3,A,Ash,undervote\n";
    assert_eq!(votes(text, &[]), ["Ash 2; Beech 2; Cole 1"]);
}

#[test]
fn redacted_cells_are_reported_and_not_counted() {
    let dominion = "Town,5.17,,\n,,Mayor (Vote For=1),Mayor (Vote For=1)\n,,Ash,Beech\nCvrNumber,BallotType,,\n1,A,1,0\n2,A,0,1\n3,A,1,0\n4,B,?,0\n5,B,?,?\n";
    let ess = "Cast Vote Record,Precinct,Mayor 1st Choice,Mayor 2nd Choice\n1,A,Ash,Beech\n2,A,Beech,Ash\n3,A,Ash,undervote\n4,B,?,?\n5,B,?,?\n";
    for (table, cell) in
        [dominion, ess].into_iter().flat_map(|table| ["X", "***", "Redacted"].map(|cell| (table, cell)))
    {
        let text = table.replace('?', cell);
        assert_eq!(votes(&text, &[])[0], "Ash 2; Beech 1", "{text}");
        assert_prints(&tally(&text, PLURALITY), &[&format!("@cvr-redacted-cells(ballots=2, example={cell})")]);
    }
    let plain = "ballot,station,choice\n1,A,Ash\n2,A,Beech\n3,A,Ash\n4,B,Redacted\n5,B,Redacted\n";
    assert_asks(plain, PLURALITY, &["@ask-name-candidate(name=Redacted)"]);
}

#[test]
fn totals_with_rank_column_are_not_ballots() {
    let text = "race_id,order,parish,party,candidate,votes\n7,1,North,DEM,Ash,52\n7,2,North,REP,Beech,41\n\
                7,2,South,DEM,Ash,30\n7,1,South,REP,Beech,45\n7,1,West,DEM,Ash,20\n7,2,West,REP,Beech,10\n";
    assert_eq!(votes(text, &[]), ["Ash 102; Beech 96"]);
    assert!(!tally(text, &[]).output().contains("each row is a ballot"));
}

#[test]
fn options_select_export_rows_contests_and_names() {
    let text = "Cast Vote Record,Precinct,Ballot Style,Mayor,Clerk\n\
                1,A,N,Ash,Cole\n2,A,S,Ashe,Dale\n3,B,S,Beech,Dale\n4,B,S,Torn,Dale\n";
    assert_eq!(votes(text, &["--contest=mayor", "--same=Ashe=Ash", "--invalid=Torn"]), ["Ash 2; Beech 1"]);
    assert_eq!(votes(text, &["--column=choice=Clerk", "--skip=Precinct=B"]), ["Cole 1; Dale 1"]);
    assert_eq!(votes(text, &["--column=none=4", "--only=Ballot Style=S"]), ["Cole 0; Dale 3"]);
    assert_prints(&tally(text, &["--contest=Clerk", "--column=station=1"]), &["4 stations"]);
    assert_asks(text, &["--contest=Mayor", "--candidates=Ash,Beech,Torn"], &["@ask-not-on-ballot(written=Ashe)"]);
    assert_asks(text, &["--skip=Precinct=C"], &["no row has this value"]);
}

#[test]
fn russian_and_kazakh_forms_are_detected() {
    let rows = "06.05.2024 9:00:00,a@club.example,Ash\n06.05.2024 9:01:00,b@club.example,Ash\n06.05.2024 9:02:00,c@club.example,Elm\n";
    for header in [
        "Отметка времени,Адрес электронной почты,Кого выбираем",
        "Уақыт белгісі,Электрондық пошта мекенжайы,Кімді сайлаймыз",
    ] {
        assert_eq!(votes(&format!("{header}\n{rows}"), PLURALITY), ["Ash 2; Elm 1"], "{header}");
    }
}

#[test]
fn name_resembling_share_header_is_candidate() {
    let table = |name: &str| format!("station,candidate,votes\n1,Andres Herkel,222\n1,{name},305\n");
    assert_eq!(votes(&table("TOIVO TASA"), &[]), ["Andres Herkel 222; TOIVO TASA 305"]);
    for share in ["Tasa", "Tasa paro", "Tasa Participación", "Tasa De Paro"] {
        assert_asks(&table(share), &[], &["@name-is-protocol-term()"]);
    }
}
