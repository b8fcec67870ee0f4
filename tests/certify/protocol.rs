//! Tests the protocol that a commission signs.

use saylau_testing::Like;

use super::{Workdir, numbered};

const PRESIDENT: &str = "a.csv --kind president --date 2005-12-04";

/// Certifies a table, and returns the signed text and the annexes of its protocol. Cells and sentences are separated by
/// `|`.
fn protocol(dir: &Workdir, table: &str, line: &str) -> (String, String) {
    dir.save("a.csv", table).stdout(&format!("certify {line} --out out"));
    dir.stdout("protocol out --lang en");
    let text = |html: &str| {
        let texts = html.split(['<', '>']).step_by(2).map(str::trim).filter(|text| !text.is_empty());
        texts.collect::<Vec<_>>().join("|")
    };
    let page = dir.read("out-protocol.html");
    assert!(!page.contains(" --"), "{page}");
    let (signed, annexes) = page.split_once("<main>").unwrap().1.split_once("<div class=\"annexes\">").unwrap();
    (text(signed), text(annexes))
}

#[track_caller]
fn assert_contains(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains_like(part), "`{part}` is not in\n{text}");
    }
}

#[test]
fn correction_shows_reason_and_before_and_after() {
    let (dir, act) = (Workdir::new(), "2005-12-05,Secretary,Recount act 5,contest,17");
    dir.save(
        "c.csv",
        format!("date,author,reason,contest,station,figure,old,new\n{act},Ash,300,400\n{act},Elm,400,300\n"),
    );
    let table = "station,invalid,Ash,Elm\n17,8,300,400\n18,0,260,240\n";
    let (signed, _) = protocol(&dir, table, &format!("{PRESIDENT} --corrections c.csv"));
    assert_contains(
        &signed,
        &["Secretary, 5 December 2005. Reason: Recount act 5", "17|Votes: Ash|300|400", "Votes: Ash|560|660"],
    );
    assert_contains(
        &signed,
        &[
            "@headline-elected(option=Elm)|@headline-elected(option=Ash)",
            "@protocol-cast()|1,208",
            "@account-valid()|1,200",
            "|Seal",
        ],
    );
    assert_contains(&dir.read("out/report.html"), &["votes: Elm: 640 → <b>540</b>"]);
}

#[test]
fn every_acceptance_shows_station_and_reason() {
    let rows = (1..=120).map(|at| format!("{},{},8,{},300\n", 4700 + at, 768 + at, 400 + at));
    let table = "station,in_boxes,invalid,Ash,Elm\n".to_owned() + &rows.collect::<Vec<_>>().concat();
    let (signed, annexes) =
        protocol(&Workdir::new(), &table, &format!("{PRESIDENT} --accept boxes-not-accounted --reason Flood"));
    assert_contains(
        &signed,
        &[
            "Reason: Flood",
            "4701|@finding-boxes-not-accounted.heading(). @finding-boxes-not-accounted(in_boxes=769)",
            "@protocol-accepted-in-all(accepted=120)",
        ],
    );
    assert!(signed.contains("|Reason: Flood") && !annexes.contains_like("@minutes-no-quorum()"), "{signed}\n{annexes}");
}

#[test]
fn lot_shows_date() {
    let line = "a.csv --rule plurality --seats 1 --date 2024-06-09 --lot Elm --decided-on 2024-06-11";
    let (signed, _) = protocol(&Workdir::new(), "candidate,votes\nAsh,40\nElm,40\n", line);
    assert_contains(&signed, &["Ash, Elm|Elm (lot)|11 June 2024"]);
}

#[test]
fn assumption_is_not_stated_as_fact() {
    for (header, more, are_stations) in
        [("region", "", false), ("район", "", false), ("station", "000", false), ("УИК", "", true)]
    {
        let table =
            format!("{header},on_list,Ash,Elm\nAkmola,900{more},400{more},200\nAktobe,800{more},310{more},215\n");
        let (signed, annexes) = protocol(&Workdir::new(), &table, PRESIDENT);
        assert_eq!(signed.contains_like("@protocol-stations()|2|"), are_stations, "{signed}");
        assert!(["nvalid", "Turnout", "are only"].iter().all(|assumed| !signed.contains(assumed)), "{signed}");
        assert_contains(&annexes, &["@no-invalid-ballots-stated()", "@finding-rests-on(ballots=not-reconciled)"]);
    }
}

#[test]
fn decision_lists_winners_in_natural_order() {
    let table = "constituency,candidate,votes\n10,Ash,30\n10,Elm,19\n2,Oak,28\n2,Yew,23\n1,Fir,12\n1,Lime,41\n";
    let (signed, _) = protocol(&Workdir::new(), table, "a.csv --kind majilis-constituency --date 2023-03-19");
    let elected = "Constituency 1|@outcome-elected(options=Lime, options-plural=one)|Constituency 2|@outcome-elected(options=Oak, options-plural=one)|Constituency 10|@headline-elected(option=Ash)";
    assert_contains(signed.split_once("|Decision|").unwrap().1, &[elected]);
}

#[test]
fn referendum_shows_question_or_blank_line() {
    let ballots = numbered("ballot,answer", &[("yes", 50), ("no", 20)]);
    for (title, expected) in [("", "|Question|"), (" --title Build?", "|Question: Build?|")] {
        let line = format!("a.csv --kind referendum --date 2004-09-19 --voters 100{title}");
        assert_contains(&protocol(&Workdir::new(), &ballots, &line).0, &[expected]);
    }
}

#[test]
fn all_leading_lists_are_named() {
    let table = "party,votes\nAsh,4100\nElm,3900\nFir,2000\n";
    let (signed, _) = protocol(&Workdir::new(), table, "a.csv --kind majilis-list --date 2004-09-19");
    assert_contains(
        &signed,
        &["@headline-no-first(option=Ash and Elm, seats=4, all=10)|@stand-others(list=Fir\u{a0}— 2)"],
    );
}

#[test]
fn member_line_has_only_full_name() {
    for (header, row) in [
        ("name,party name", "Alder Ann Lee,Harvest"),
        ("party name,user name,surname,first name,middle name", "Harvest,aalder,Alder,Ann,Lee"),
        ("Фамилия,Имя,Отчество,Наименование организации", "Alder,Ann,Lee,School"),
        ("Партия атауы,Тегі,Аты,Әкесінің аты", "Harvest,Alder,Ann,Lee"),
        ("surname,full name", "Alder,Alder Ann Lee"),
        ("Name (en),Name (ru)", "Alder Ann Lee,Олдер Анна"),
        ("party,person", "Harvest,Alder Ann Lee"),
    ] {
        let dir = Workdir::new();
        dir.save("m.csv", format!("{header},role\n{row},chairperson\n"));
        let (signed, _) =
            protocol(&dir, "candidate,votes\nAsh,70\nElm,30\n", &format!("{PRESIDENT} --commission m.csv"));
        assert_contains(&signed, &["|Alder Ann Lee|chairperson|Seal"]);
    }
}

#[test]
fn commission_without_keys_needs_no_digital_signature() {
    let dir = Workdir::new();
    dir.save("m.csv", "name,role\nA. Alder,chairperson\nB. Birch,secretary\nC. Cedar,member\n");
    protocol(&dir, "candidate,votes\nAsh,70\nElm,30\n", &format!("{PRESIDENT} --commission m.csv"));
    for text in [dir.stdout("verify out"), dir.read("out/report.html")] {
        assert_contains(&text, &["C. Cedar", "@commission-by-hand()", "2 of 3"]);
        assert!(
            ["not signed", "Signed by 0", "@commission-must-sign(signed-any=no)"]
                .iter()
                .all(|expected| !text.contains_like(expected)),
            "{text}"
        );
    }
    assert_ne!(dir.run("verify out --commission m.csv --require-signatures", &[]).code, Some(0));
}

#[test]
fn file_name_cannot_change_text_direction() {
    let (dir, name) = (Workdir::new(), "north\u{202e}htuos.csv");
    dir.save(name, "station,ballots,invalid,Ash,Elm\n1,961,3,7,950\n2,2372,2,1240,1130\n3,2180,1,1402,777\n");
    let line = format!("certify {name} --rule plurality --seats 1 --date 2024-06-09 --out out");
    let run = dir.run(&line, &["--accept=boxes-not-accounted", "--reason=Lost"]);
    dir.stdout("protocol out");
    assert!(!dir.read("out-protocol.html").contains('\u{202e}'));
    for text in [run.stderr + &run.stdout, dir.read("out/report.html")] {
        assert!(text.contains("htuos") && !text.contains('\u{202e}'), "{text}");
    }
}
