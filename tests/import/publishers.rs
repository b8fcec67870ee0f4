//! Tables as publishers leave them: one election written in many ways, and each of them goes from `saylau init` to the same votes
//! without a line written by hand, or to a question.

use std::ffi::OsStr;
use std::fs;
use std::path::Path;

use crate::program::{fixtures, saylau};
use serde_json::{Value, json};

const HEADER: [&str; 8] = [
    "Область",
    "№ участка",
    "Избирателей в списке",
    "Бюллетеней в урнах",
    "Недействительных",
    "Партия «А»",
    "Партия «Б»",
    "Партия «В»",
];

const REGIONS: [&str; 3] = ["Абайская область", "Акмолинская область", "Актюбинская область"];

/// The rows of sixty stations, twenty a region.
fn stations() -> Vec<Vec<String>> {
    let station = |number: u64| {
        let (a, b, c) = (700 + number * 37 % 911, 300 + number * 53 % 497, 200 + number * 11 % 341);
        let invalid = number % 9;
        let figures = [a + b + c + invalid + 50, a + b + c + invalid, invalid, a, b, c];
        let region = REGIONS[usize::try_from((number - 1) / 20).unwrap()];
        [region.to_owned(), number.to_string()].into_iter().chain(figures.map(|figure| figure.to_string())).collect()
    };
    (1..=60).map(station).collect()
}

/// The votes of the three lists, added up from the rows.
fn votes(rows: &[Vec<String>]) -> Value {
    json!([5, 6, 7].map(|column| rows.iter().map(|row| row[column].parse::<u64>().unwrap()).sum::<u64>()))
}

fn header() -> Vec<String> {
    HEADER.map(str::to_owned).to_vec()
}

fn table(rows: impl IntoIterator<Item = Vec<String>>) -> String {
    rows.into_iter().map(|row| row.join(";") + "\r\n").collect()
}

fn run(command: &str, input: &Path, out: &Path, more: &[&str]) -> crate::program::Run {
    let arguments = [OsStr::new(command), input.as_os_str(), "--out".as_ref(), out.as_os_str()];
    saylau(arguments.into_iter().chain(more.iter().map(OsStr::new)))
}

/// Certifies what `init` makes of a file or a folder; its record, or what was said against it.
fn from_init_to_result(input: &Path) -> Result<Value, String> {
    let scratch = tempfile::tempdir().unwrap();
    let (folder, out) = (scratch.path().join("election"), scratch.path().join("out"));
    let drafted = run("init", input, &folder, &["--id=x", "--date=2004-09-19", "--kind=majilis-list"]);
    assert_eq!(drafted.code, Some(0), "{}", drafted.stderr);
    assert!(drafted.stdout.contains("Then: saylau certify"), "{}", drafted.stdout);
    let certified = run("certify", &folder, &out, &[]);
    if certified.code != Some(0) {
        return Err(certified.stderr);
    }
    Ok(serde_json::from_str(&fs::read_to_string(out.join("record.json")).unwrap()).unwrap())
}

/// The same of a text.
fn of_text(text: &str) -> Result<Value, String> {
    let scratch = tempfile::tempdir().unwrap();
    let file = scratch.path().join("p.csv");
    fs::write(&file, text).unwrap();
    from_init_to_result(&file)
}

#[track_caller]
fn gives_the_votes(text: &str) {
    let record = of_text(text).unwrap_or_else(|said| panic!("{said}\n{text:.1000}"));
    assert_eq!(record["sums"][0]["constituencies"]["nation"]["votes"], votes(&stations()), "{text:.1000}");
}

#[test]
fn several_rows_of_headers_and_one_that_numbers_the_columns() {
    let above = ["", "", "Избиратели", "Бюллетени", "", "Голоса за списки", "", ""].map(str::to_owned).to_vec();
    let numbers = (1..=8).map(|number: u64| number.to_string()).collect();
    let text = table([above, header(), numbers].into_iter().chain(stations()));
    gives_the_votes(&text);
    let names = of_text(&text).unwrap()["election"]["contests"][0]["constituencies"][0]["options"].clone();
    let names: Vec<&str> = names.as_array().unwrap().iter().map(|option| option["id"].as_str().unwrap()).collect();
    assert_eq!(names, ["Партия «А»", "Партия «Б»", "Партия «В»"], "no list is called by the number of its column");
}

#[test]
fn rows_of_separators_between_the_data_and_the_notes() {
    let notes = ";;;;;;;\r\nПримечание: данные предварительные;;;;;;;\r\n;;;;;;;\r\n";
    gives_the_votes(&(table([header()].into_iter().chain(stations())) + notes));
}

#[test]
fn files_put_behind_each_other() {
    let part = |rows: &[Vec<String>]| table([header()].into_iter().chain(rows.iter().cloned()));
    let rows = stations();
    gives_the_votes(&format!("\u{feff}{}\u{feff}{}", part(&rows[..30]), part(&rows[30..])));
}

#[test]
fn rows_that_name_the_region_of_those_below() {
    let mut rows = vec![header()[1..].to_vec()];
    for (region, stations) in REGIONS.iter().zip(stations().chunks(20)) {
        rows.push([(*region).to_owned()].into_iter().chain((0..6).map(|_| String::new())).collect());
        rows.extend(stations.iter().map(|row| row[1..].to_vec()));
    }
    gives_the_votes(&table(rows));
}

#[test]
fn regions_in_merged_cells_with_numbers_that_begin_anew() {
    let mut rows = stations();
    for (at, row) in rows.iter_mut().enumerate() {
        row[1] = (at % 20 + 1).to_string();
        if at % 20 > 0 {
            row[0].clear();
        }
    }
    let text = table([header()].into_iter().chain(rows));
    gives_the_votes(&text);
    let record = of_text(&text).unwrap();
    assert_eq!(record["election"]["regions"].as_array().unwrap().len(), 3);
}

#[test]
fn provisional_and_final_protocols_in_one_table() {
    let mut rows = vec![[header(), vec!["Статус".to_owned()]].concat()];
    for (at, row) in stations().into_iter().enumerate() {
        let mut provisional = row.clone();
        // A vote that was counted for another list at first.
        if at % 5 == 0 {
            provisional[5] = (provisional[5].parse::<u64>().unwrap() - 1).to_string();
            provisional[6] = (provisional[6].parse::<u64>().unwrap() + 1).to_string();
        }
        rows.push([row, vec!["окончательный".to_owned()]].concat());
        rows.push([provisional, vec!["предварительный".to_owned()]].concat());
    }
    gives_the_votes(&table(rows));
}

#[test]
fn one_list_under_two_spellings() {
    let mut rows = vec![["Область", "Участок", "Партия", "Голосов"].map(str::to_owned).to_vec()];
    for (at, row) in stations().into_iter().enumerate() {
        for (option, votes) in ["Отан", "Асар", "Ақ жол"].iter().zip(&row[5..]) {
            let spelt = if at % 7 == 3 { option.to_uppercase() } else { (*option).to_owned() };
            rows.push(vec![row[0].clone(), row[1].clone(), spelt, votes.clone()]);
        }
    }
    let record = of_text(&table(rows)).unwrap();
    let [a, b, c] = [0, 1, 2].map(|list| votes(&stations())[list].clone());
    // Options of a table with a row a figure stand in the order in which they come.
    assert_eq!(record["sums"][0]["constituencies"]["nation"]["votes"], json!([a, b, c]));
}

#[test]
fn the_odd_tables_among_the_fixtures_need_no_settings_written_by_hand() {
    for folder in [
        "cells-merged-over-several-rows",
        "files-put-behind-each-other",
        "notes-and-totals",
        "rows-without-a-filled-cell",
    ] {
        let record = from_init_to_result(&fixtures().join("inputs").join(folder).join("protocols.csv"));
        let record = record.unwrap_or_else(|said| panic!("{folder}: {said}"));
        assert_eq!(record["sums"][0]["constituencies"]["nation"]["votes"], json!([540, 300, 160]), "{folder}");
    }
}

#[test]
fn a_station_that_stands_in_two_regions_is_asked_about() {
    let mut again = stations()[4].clone();
    REGIONS[2].clone_into(&mut again[0]);
    again.swap(5, 6);
    let said = of_text(&table([header()].into_iter().chain(stations()).chain([again]))).unwrap_err();
    assert!(said.contains("error[region-differs]") && said.contains("p.csv:62:"), "{said}");
}

#[test]
fn columns_that_are_swapped_are_doubted_before_the_protocols_are() {
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder) = (scratch.path().join("p.csv"), scratch.path().join("election"));
    fs::write(&file, table([header()].into_iter().chain(stations()))).unwrap();
    let more = [
        "--date=2004-09-19",
        "--kind=majilis-list",
        "--column=in_boxes=5",
        "--column=invalid=4",
        "--column=option=6-8",
    ];
    assert_eq!(run("init", &file, &folder, &more).code, Some(0));
    let refused = run("certify", &folder, &scratch.path().join("out"), &[]);
    assert_eq!(refused.code, Some(3));
    assert!(refused.stderr.contains("boxes-not-accounted is found in most stations"), "{}", refused.stderr);
}

#[test]
fn one_election_in_several_encodings_and_in_many_files_has_one_record() {
    let scratch = tempfile::tempdir().unwrap();
    let text = table([header()].into_iter().chain(stations()));
    let whole = of_text(&text).unwrap();
    let utf16: Vec<u8> = "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
    let utf16_file = scratch.path().join("utf16.csv");
    fs::write(&utf16_file, utf16).unwrap();
    let many = scratch.path().join("stations");
    fs::create_dir(&many).unwrap();
    for row in stations() {
        fs::write(many.join(format!("{:0>2}.csv", row[1])), table([header(), row])).unwrap();
    }
    for input in [utf16_file, many] {
        let record = from_init_to_result(&input).unwrap_or_else(|said| panic!("{said}"));
        for part in ["election", "results", "sums", "roots"] {
            assert_eq!(record[part], whole[part], "{part} of {}", input.display());
        }
    }
}

#[test]
fn each_county_elects_a_sheriff_and_all_of_them_a_governor() {
    let table = "county,precinct,office,candidate,votes\n\
        Elk,P1,Governor,Ann Hill,500\nElk,P1,Governor,Bo Lake,300\nElk,P2,Governor,Ann Hill,400\nElk,P2,Governor,Bo Lake,350\n\
        Elk,P1,Sheriff,Cy Moor,200\nElk,P1,Sheriff,Di Nook,250\nElk,P2,Sheriff,Cy Moor,300\nElk,P2,Sheriff,Di Nook,150\n\
        Fox,P1,Governor,Ann Hill,100\nFox,P1,Governor,Bo Lake,900\nFox,P1,Sheriff,Ed Park,900\nFox,P1,Sheriff,Flo Reed,10\n";
    let scratch = tempfile::tempdir().unwrap();
    let (file, folder, out) =
        (scratch.path().join("results.csv"), scratch.path().join("election"), scratch.path().join("out"));
    fs::write(&file, table).unwrap();
    let drafted = run("init", &file, &folder, &["--date=2024-11-05", "--rule=plurality", "--seats=1"]);
    assert_eq!(drafted.code, Some(0), "{}", drafted.stderr);
    let certified = run("certify", &folder, &out, &[]);
    for elected in ["Bo Lake is elected", "Elk: Cy Moor is elected", "Fox: Ed Park is elected"] {
        assert!(certified.stdout.contains(elected), "{}", certified.stdout);
    }
}
