//! Small tables in publishers' formats, one for each case that is easy to misread.

mod arithmetic;
mod beside;
mod evidence;
mod kinds;
mod no_votes;
mod objections;
mod subtotals;
mod typed;
mod unexplained;
mod voters;
mod written;

use std::collections::BTreeMap;
use std::fmt::Write;

use saylau_reading::{Grid, Table, Verdict, read};

/// Reads a table and returns the votes of each contest's choices, or the question as an error.
fn results(file: &str, text: &str) -> Result<BTreeMap<String, Vec<(String, u64)>>, String> {
    let table = Table::of(Grid::of_text(text.as_bytes()), file);
    match read(&table) {
        Verdict::Ask(question) => Err(question.text.to_string()),
        Verdict::Read(reading) => {
            let contests = reading.contests.iter().filter(|contest| !contest.options.is_empty());
            let votes = |options: &[(u32, String, u64)]| {
                options.iter().map(|(_, name, votes)| (name.clone(), *votes)).collect::<Vec<_>>()
            };
            Ok(contests.map(|contest| (contest.title.clone(), votes(&contest.options))).collect())
        }
    }
}

/// The title, leader and leader's votes of each contest; panics if a question is asked.
fn leaders(text: &str) -> Vec<(String, String, u64)> {
    let results = results("results.csv", text).expect("the table says it all");
    let leader = |(title, options): (String, Vec<(String, u64)>)| {
        let (name, votes) = options.into_iter().max_by_key(|(_, votes)| *votes).expect("a contest has choices");
        (title, name, votes)
    };
    results.into_iter().map(leader).collect()
}

fn is(found: &[(String, String, u64)], expected: &[(&str, &str, u64)]) {
    let found: Vec<(&str, &str, u64)> =
        found.iter().map(|(title, name, votes)| (title.as_str(), name.as_str(), *votes)).collect();
    assert_eq!(found, expected);
}

#[test]
fn the_first_district_of_a_state_is_not_that_of_another() {
    let table = "state,district,candidate,votes\n\
        Ohio,1,Ann Hill,500\nOhio,1,Bo Lake,300\nOhio,2,Cy Moor,200\nOhio,2,Di Nook,250\n\
        Iowa,1,Ed Park,900\nIowa,1,Flo Reed,800\nIowa,2,Gus Tarn,700\nIowa,2,Hal Vale,100\n";
    let expected = [
        ("Iowa 1", "Ed Park", 900),
        ("Iowa 2", "Gus Tarn", 700),
        ("Ohio 1", "Ann Hill", 500),
        ("Ohio 2", "Di Nook", 250),
    ];
    is(&leaders(table), &expected);
}

#[test]
fn counties_share_a_governor_and_have_a_sheriff_each() {
    let table = "county,precinct,office,candidate,votes\n\
        Elk,P1,Governor,Ann Hill,500\nElk,P1,Governor,Bo Lake,300\nElk,P2,Governor,Ann Hill,400\nElk,P2,Governor,Bo Lake,350\n\
        Elk,P1,Sheriff,Cy Moor,200\nElk,P1,Sheriff,Di Nook,250\nElk,P2,Sheriff,Cy Moor,300\nElk,P2,Sheriff,Di Nook,150\n\
        Fox,P1,Governor,Ann Hill,100\nFox,P1,Governor,Bo Lake,900\nFox,P1,Sheriff,Ed Park,900\nFox,P1,Sheriff,Flo Reed,10\n";
    let expected = [("Elk Sheriff", "Cy Moor", 500), ("Fox Sheriff", "Ed Park", 900), ("Governor", "Bo Lake", 1550)];
    is(&leaders(table), &expected);
}

#[test]
fn counts_of_the_same_votes_are_not_added() {
    let counts = "candidate,count number,votes\n\
        Ann Hill,1,500\nBo Lake,1,480\nCy Moor,1,90\nAnn Hill,2,510\nBo Lake,2,560\nCy Moor,2,0\n";
    is(&leaders(counts), &[("", "Ann Hill", 500)]);
    let hours = "candidate,date,votes\n\
        Ann Hill,2024-05-05 20:10,500\nBo Lake,2024-05-05 20:10,480\nAnn Hill,2024-05-05 21:10,910\nBo Lake,2024-05-05 21:10,960\n\
        Ann Hill,2024-05-05 22:10,1210\nBo Lake,2024-05-05 22:10,1260\n";
    is(&leaders(hours), &[("", "Bo Lake", 1260)]);
    is(&leaders(&counts.replace("count number", "version")), &[("", "Bo Lake", 560)]);
    let stages = counts.replace("count number", "stage").replace(",1,", ",first look,").replace(",2,", ",second look,");
    let question = results("results.csv", &stages).expect_err("only a person knows which stage is meant");
    assert!(question.contains("stage"), "{question}");
}

#[test]
fn seats_are_no_votes() {
    let parties =
        "Party,Constituencies,Lists,Total seats\nAsh,112,39,151\nBirch,112,29,141\nCedar,68,3,71\nDogwood,39,1,40\n";
    assert!(results("results.csv", parties).is_err());
}

#[test]
fn a_station_that_votes_twice_has_two_contests() {
    let mut table = "mesa_id,candidatura,Ash,Birch,Cedar,voto_valido,voto_nulo,voto_emitido\n".to_owned();
    let figures = [(60, 30, 11), (45, 52, 8), (71, 20, 5), (33, 41, 17), (58, 22, 9)];
    for (station, (ash, birch, cedar)) in (1..).zip(figures) {
        let valid = ash + birch + cedar;
        let all = valid + 3;
        let _ = writeln!(table, "{station}7,PRESIDENTE,{ash},{birch},{cedar},{valid},3,{all}");
        let _ = writeln!(table, "{station}7,DIPUTADO,{birch},{cedar},{ash},{valid},3,{all}");
    }
    is(&leaders(&table), &[("DIPUTADO", "Cedar", 267), ("PRESIDENTE", "Ash", 267)]);
}

#[test]
fn small_parties_may_lack_where_none_can_have_won() {
    let table = "Wahlbezirk;Gültige Stimmen;Ahorn;Birke\n1;1000;500;440\n2;900;300;520\n3;800;410;350\n4;700;300;330\n";
    is(&leaders(table), &[("", "Birke", 1640)]);
    let few = table.replace("Ahorn", "Kleine").replace(";500;440", ";50;44").replace(";300;520", ";30;52");
    let question = results("results.csv", &few).expect_err("somebody who is not in the table has more votes");
    assert!(question.contains("Gültige Stimmen"), "{question}");
}

#[test]
fn who_stayed_away_and_who_voted_make_the_electors() {
    let table = "Town,Registered,Abstentions,Null,Choice A,Choice B\n\
        Ambérieu,592,84,9,154,345\nBourg,215,36,5,66,108\nCeyzériat,8205,1698,126,2717,3664\nDivonne,1152,170,18,280,684\n";
    is(&leaders(table), &[("", "Choice B", 4801)]);
}

#[test]
fn a_column_that_is_nearly_empty_holds_no_result() {
    let mut table = "place,party,votes\nAll,Ash,900\nAll,Birch,800\n".to_owned();
    for row in 0..20 {
        let _ = write!(table, "Place {row},Ash,NA\nPlace {row},Birch,NA\n");
    }
    let question = results("results.csv", &table);
    assert!(question.is_err(), "{question:?}");
}

#[test]
fn headers_are_known_in_many_languages() {
    for header in [
        "избирачко место,партија,гласови",
        "投票所,候補者名,得票数",
        "หน่วยเลือกตั้ง,ผู้สมัคร,คะแนน",
        "apylinkė,kandidatas,balsų skaičius",
        "مركز الاقتراع,المرشح,عدد الأصوات",
    ] {
        let table = format!("{header}\nA1,Ash,12\nA1,Birch,17\nB2,Ash,31\nB2,Birch,9\n");
        is(&leaders(&table), &[("", "Ash", 43)]);
    }
}

#[test]
fn a_president_is_elected_by_all_constituencies_together() {
    let mut table = "departement,circonscription,nom,voix\n".to_owned();
    for (number, (ash, birch)) in [(34, 22), (51, 30), (28, 40), (47, 19), (39, 33), (25, 21)].into_iter().enumerate() {
        let (department, district) = (number / 2 + 1, number % 2 + 1);
        let _ = write!(table, "0{department},{district},ASH,{ash}232\n0{department},{district},BIRCH,{birch}644\n");
    }
    is(&leaders(&table), &[("", "ASH", 225_392)]);
}

#[test]
fn votes_for_people_and_for_lists_are_not_added() {
    let mut table = "town,vote_type,party,votes\n".to_owned();
    for (town, (ash, birch, cedar)) in (1..).zip([(500, 420, 80), (310, 350, 60), (720, 610, 95), (410, 300, 120)]) {
        let _ = write!(
            table,
            "Town {town},Personen,Ash,{ash}\nTown {town},Personen,Birch,{birch}\nTown {town},Personen,Cedar,{cedar}\n"
        );
        let (ash, birch) = (ash - 40, birch + 30);
        let _ = write!(
            table,
            "Town {town},Listen,Ash,{ash}\nTown {town},Listen,Birch,{birch}\nTown {town},Listen,Cedar,{cedar}\n"
        );
    }
    is(&leaders(&table), &[("Listen", "Birch", 1800), ("Personen", "Ash", 1940)]);
    // Voting methods are parts of one vote and are added up.
    let ways = table.replace("Personen", "Election day").replace("Listen", "Absentee");
    is(&leaders(&ways), &[("", "Ash", 3720)]);
}

#[test]
fn another_count_of_the_whole_nation_is_asked_about() {
    let mut table = "region,party,votes\nNation,Ash,50100\nNation,Birch,39800\nNation,Cedar,10300\n".to_owned();
    for region in 0..12 {
        let (ash, birch, cedar) = (4000 + 37 * region, 3300 + 11 * region, 900 - 13 * region);
        let _ = write!(table, "R{region},Ash,{ash}\nR{region},Birch,{birch}\nR{region},Cedar,{cedar}\n");
    }
    let question = results("results.csv", &table).expect_err("two counts of one nation must not be added");
    assert!(question.contains("“Nation”"), "{question}");
}

#[test]
fn inhabitants_beside_the_votes_are_no_choice() {
    let table =
        "ward,Ann Hill,Bo Lake,total,Pop_\n1,1080,6074,7955,42605\n2,2261,1022,3740,74715\n3,900,1300,2400,51000\n";
    let results = results("results.csv", table);
    assert!(results.is_err() || results.is_ok_and(|contests| contests[""].iter().all(|(name, _)| name != "Pop_")));
}

#[test]
fn a_title_above_a_table_may_say_that_all_stand_against_each_other() {
    let rows =
        "Candidate,Party,Votes\nAnn Ash,DEM,4211\nBen Birch,REP,4011\nCora Cedar,DEM,3852\nDan Dogwood,REP,3838\n";
    is(&leaders(&format!("Town of Elm - General Election,,\n{rows}")), &[("", "Ann Ash", 4211)]);
    let question = results("results.csv", rows).expect_err("it may be a primary");
    assert!(question.contains("primary"), "{question}");
}
