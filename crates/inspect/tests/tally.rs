//! Files that nobody has described, counted.

use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};

use crate::folder::folder;
use crate::planned::{Tally, draft, draft_and_count, inspect, tally};
use jiff::civil::date;
use saylau_ingest::{Options, load};
use saylau_inspect::{DraftChoices, DraftKind, InspectOptions, Role, TallyError};
use saylau_sheets::error::ErrorKind;
use saylau_tally::count::Account;
use saylau_tally::message::ToMessage;
use saylau_tally::text::Language;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

pub(crate) fn count(files: &[(&str, &str)]) -> Result<Tally, TallyError> {
    let dir = folder(files);
    let paths: Vec<PathBuf> = files.iter().map(|(name, _)| dir.path().join(name)).collect();
    tally(&paths, &InspectOptions::default(), &DraftChoices::default(), &Options::default())
}

/// Each contest in a line: its title, and the votes of those who have any.
pub(crate) fn told(tally: &Tally) -> Vec<String> {
    let contests = tally.loaded.election.contests.iter().zip(&tally.loaded.counts);
    let contest = |(contest, counted): (&saylau_tally::election::Contest, &saylau_tally::count::ContestCount)| {
        let sums = counted.sums().unwrap();
        let votes = contest.constituencies.iter().flat_map(|place| {
            let votes = sums.constituencies.get(&place.id).map(|count| count.votes.clone()).unwrap_or_default();
            place
                .options
                .iter()
                .zip(votes)
                .map(|(option, votes)| (option.name.get(Language::English).to_owned(), votes))
        });
        let votes = votes.filter(|(_, votes)| *votes > 0).map(|(name, votes)| format!("{name} {votes}"));
        format!("{}: {}", contest.title.get(Language::English), votes.collect::<Vec<_>>().join(", "))
    };
    contests.map(contest).collect()
}

pub(crate) fn account(tally: &Tally, account: Account) -> Option<u64> {
    let sums = tally.loaded.counts[0].sums().unwrap();
    sums.constituencies.values().next().unwrap().account(account)
}

#[test]
fn ballots_are_counted_by_their_choices_whatever_the_order_of_the_columns() {
    let one = "Station ID,Choice\n10,b\n9,a\n10,\n10,a\n9,overvote\n9,undervote\n";
    let two = "Choice,Station ID\nc,10\n";
    let tally = count(&[("1.csv", one), ("2.csv", two)]).unwrap();
    assert_eq!(told(&tally), ["contest: a 2, b 1, c 1"]);
    assert_eq!((account(&tally, Account::Blank), account(&tally, Account::Overvoted)), (Some(2), Some(1)));
}

#[test]
fn every_sheet_of_a_workbook_is_counted_by_itself() {
    let file =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/inputs/two-sheets-of-a-workbook/protocols.xlsx");
    let counted = tally(&[file], &InspectOptions::default(), &DraftChoices::default(), &Options::default()).unwrap();
    assert_eq!(told(&counted), ["South: a 240, b 100, c 60", "North: a 300, b 200, c 100"]);
}

/// A workbook with these sheets, each a name and its rows.
fn workbook(path: &Path, sheets: &[(&str, &[&[&str]])]) {
    let mut zip = ZipWriter::new(File::create(path).unwrap());
    let mut put = |name: &str, content: String| {
        zip.start_file(name, SimpleFileOptions::default()).unwrap();
        zip.write_all(content.as_bytes()).unwrap();
    };
    let main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    let office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let package = "http://schemas.openxmlformats.org/package/2006";
    put("[Content_Types].xml", format!("<Types xmlns='{package}/content-types'/>"));
    let root = format!("<Relationship Id='r' Type='{office}/officeDocument' Target='xl/workbook.xml'/>");
    put("_rels/.rels", format!("<Relationships xmlns='{package}/relationships'>{root}</Relationships>"));
    let (mut names, mut relations) = (Vec::new(), Vec::new());
    for (at, (name, rows)) in sheets.iter().enumerate() {
        names.push(format!("<sheet name='{name}' sheetId='{}' r:id='r{at}'/>", at + 1));
        relations.push(format!("<Relationship Id='r{at}' Type='{office}/worksheet' Target='worksheets/{at}.xml'/>"));
        let cell = |cell: &&str| format!("<c t='inlineStr'><is><t>{cell}</t></is></c>");
        let row = |row: &&[&str]| format!("<row>{}</row>", row.iter().map(cell).collect::<Vec<_>>().concat());
        let rows = rows.iter().map(row).collect::<Vec<_>>().concat();
        put(
            &format!("xl/worksheets/{at}.xml"),
            format!("<worksheet xmlns='{main}'><sheetData>{rows}</sheetData></worksheet>"),
        );
    }
    let (names, relations) = (names.concat(), relations.concat());
    put(
        "xl/_rels/workbook.xml.rels",
        format!("<Relationships xmlns='{package}/relationships'>{relations}</Relationships>"),
    );
    put("xl/workbook.xml", format!("<workbook xmlns='{main}' xmlns:r='{office}'><sheets>{names}</sheets></workbook>"));
    zip.finish().unwrap();
}

#[test]
fn sheets_with_other_headers_are_counted_too_and_those_that_are_not_are_named() {
    let folder = folder(&[]);
    let file = folder.path().join("county.xlsx");
    workbook(
        &file,
        &[
            ("Mayor", &[&["Mayor", "Precinct", "Ash", "Birch"], &["", "1", "410", "375"], &["", "2", "290", "301"]]),
            ("Clerk", &[&["Clerk", "Precinct", "Cedar", "Elm"], &["", "1", "391", "389"], &["", "2", "301", "288"]]),
            ("Notes", &[&["Who", "When"], &["Ann", "today"], &["Ben", "later"]]),
        ],
    );
    let (files, options) = ([file], Options::default());
    let counted = tally(&files, &InspectOptions::default(), &DraftChoices::default(), &options).unwrap();
    assert_eq!(told(&counted), ["Mayor: Ash 700, Birch 676", "Clerk: Cedar 692, Elm 677"]);
    assert!(counted.draft.assumed[0].why.to_string().contains("the sheet “Notes” is not counted"));
}

#[test]
fn no_sheet_is_lost_beside_two_that_begin_alike_and_a_mistyped_one_is_refused() {
    let folder = folder(&[]);
    let file = folder.path().join("county.xlsx");
    workbook(
        &file,
        &[
            ("Mayor", &[&["Precinct", "Ash", "Birch"], &["1", "410", "375"], &["2", "290", "301"]]),
            ("Judge", &[&["Polling place", "Fir", "Oak"], &["1", "300", "420"], &["2", "250", "333"]]),
            ("Clerk", &[&["Precinct", "Cedar", "Elm"], &["1", "391", "389"], &["2", "301", "288"]]),
        ],
    );
    let count = |sheet| {
        let look = InspectOptions { sheet, ..InspectOptions::default() };
        tally(std::slice::from_ref(&file), &look, &DraftChoices::default(), &Options::default())
    };
    let all = ["Mayor: Ash 700, Birch 676", "Judge: Fir 550, Oak 753", "Clerk: Cedar 692, Elm 677"];
    assert_eq!(told(&count(None).unwrap()), all);
    assert!(count(Some("Major")).err().unwrap().to_string().contains("there is no sheet `Major`"));
}

#[test]
fn every_office_of_published_results_is_a_contest_and_nothing_is_counted_twice() {
    let results = "\
county,precinct,office,district,party,candidate,votes
Elm,1,Registered Voters,,,,900
Elm,2,Registered Voters,,,,800
Elm,1,Mayor,,RED,Ann Hill,50
Elm,1,Mayor,,GRN,Ann Hill,12
Elm,1,Mayor,,BLU,Bo Lake,55
Elm,1,Mayor,,,Under Votes,3
Elm,2,Mayor,,RED,Ann Hill,40
Elm,2,Mayor,,BLU,Bo Lake,45
Elm,2,Mayor,,,Under Votes,1
Elm,,Mayor,,RED,Ann Hill,90
Elm,,Mayor,,GRN,Ann Hill,12
Elm,,Mayor,,BLU,Bo Lake,100
Elm,1,House,4,RED,Cem Cedar,30
Elm,2,House,5,BLU,Dan Dogwood,20
Total,,House,5,BLU,Dan Dogwood,20
";
    let tally = count(&[("results.csv", results)]).unwrap();
    assert_eq!(told(&tally), ["Mayor: Ann Hill 102, Bo Lake 100", "House 4: Cem Cedar 30", "House 5: Dan Dogwood 20"]);
    assert_eq!(account(&tally, Account::Blank), Some(4));
}

#[test]
fn votes_of_a_second_table_are_not_added_to_those_of_the_first() {
    let first = "Ward 1 (1 seat)\nPolling place,Ann Lee,Bob Cole,Cid Moss\nHall,201,150,310\nSchool,240,130,320\n";
    let other_people = "\nPolling place,Dan Booth,Eve Stone,Fay Hill\nFire,180,90,290\nGym,220,440,301\n";
    let other_seat = "\nWard 2 (1 seat)\nPolling place,Ann Lee,Bob Cole,Cid Moss\nFire,180,90,290\nGym,220,440,301\n";
    for (second, line) in [(other_people, "line 6"), (other_seat, "line 6")] {
        let error = count(&[("wards.csv", &format!("{first}{second}"))]).err().expect("a question").to_string();
        assert!(error.contains("Another table begins at") && error.contains(line), "{error}");
    }
    let withheld = count(&[("ward.csv", &format!("{first}Barn,withheld,withheld,withheld\n"))]).unwrap();
    assert_eq!(told(&withheld)[0].split_once(": ").unwrap().1, "Ann Lee 441, Bob Cole 280, Cid Moss 630");
}

#[test]
fn a_party_may_be_called_as_a_column_is() {
    let town = "\
Wahlbezirk;Freie Wähler;CSU;SPD;Ungültig
Rathaus;610;400;250;7
Schule;410;301;160;4
Turnhalle;201;140;100;9
";
    assert_eq!(told(&count(&[("town.csv", town)]).unwrap()), ["contest: Freie Wähler 1221, CSU 841, SPD 510"]);
}

#[test]
fn names_are_only_names_in_several_files_too() {
    let one = "Polling place,SPD,CSU,Freie Wähler\nTown hall,201,310,402\nSchool,130,211,333\n";
    let other = "Polling place,SPD,CSU,Freie Wähler\nBarn,99,120,290\nMill,80,200,196\n";
    let counted = count(&[("north.csv", one), ("south.csv", other)]).unwrap();
    assert_eq!(told(&counted), ["contest: SPD 510, CSU 841, Freie Wähler 1221"]);
    let sources: Vec<u64> = counted.loaded.sources.iter().map(|source| source.rows_counted).collect();
    assert_eq!(sources, [2, 2]);
}

#[test]
fn a_register_beside_protocols_is_kept_though_it_lacks_a_station() {
    let protocols = "station,in_boxes,invalid,a,b,c\n1,620,20,300,200,100\n2,410,10,240,100,60\n9,100,0,40,30,30\n";
    let register = "station,name,region,on_list\n1,School,North,1200\n2,Hall,North,900\n3,Library,South,1000\n";
    let dir = folder(&[("protocols.csv", protocols), ("stations.csv", register)]);
    let choices = DraftChoices { date: Some(date(2004, 9, 19)), ..DraftChoices::default() };
    let files = [dir.path().to_owned()];
    assert_eq!(
        told(&tally(&files, &InspectOptions::default(), &choices, &Options::default()).unwrap()),
        ["contest: a 540, b 300, c 160"]
    );
    let settled = draft_and_count(&files, &choices, &Options::default()).unwrap();
    assert!(settled.0.toml.contains("[register]"), "{}", settled.0.toml);
}

#[test]
fn later_counts_are_not_added_whatever_a_person_says_besides() {
    let rows = "Ward,Count,Candidate,Votes\nEast,1,Ash,400\nEast,1,Beech,390\nEast,1,Cole,60\nEast,2,Ash,410\nEast,2,Beech,440\nEast,2,Cole,0\n";
    let dir = folder(&[("counts.csv", rows)]);
    let column = DraftChoices { columns: vec!["station=Ward".to_owned()], ..DraftChoices::default() };
    for choices in [column, DraftChoices { votes_each: Some(1), ..DraftChoices::default() }] {
        let file = [dir.path().join("counts.csv")];
        let counted = tally(&file, &InspectOptions::default(), &choices, &Options::default()).unwrap();
        assert_eq!(told(&counted), ["contest: Ash 400, Beech 390, Cole 60"]);
    }
}

#[test]
fn columns_are_shown_as_they_are_counted() {
    let dir = folder(&[("town.csv", "Polling place,SPD,CSU,Freie Wähler\nBarn,201,310,402\nMill,130,211,333\n")]);
    let groups = inspect(&[dir.path().join("town.csv")], &InspectOptions::default()).unwrap();
    assert_eq!(groups[0].roles.of(Role::Option), [2, 3, 4]);
}

#[test]
fn what_a_person_says_of_one_column_loses_no_party() {
    let dir = folder(&[(
        "town.csv",
        "Polling place,SPD,CSU,Freie Wähler,Village Alliance\nBarn,201,310,402,9\nMill,130,211,333,7\n",
    )]);
    let told_by = |choices| {
        let counted = tally(&[dir.path().join("town.csv")], &InspectOptions::default(), &choices, &Options::default());
        told(&counted.unwrap())
    };
    let column = |column: &str| DraftChoices { columns: vec![column.to_owned()], ..DraftChoices::default() };
    let all = ["contest: SPD 331, CSU 521, Freie Wähler 735, Village Alliance 16"];
    assert_eq!(told_by(column("station=Polling place")), all);
    assert_eq!(told_by(column("option=2-5")), all);
    assert_eq!(told_by(DraftChoices { votes_each: Some(2), ..DraftChoices::default() }), all);
    // Somebody else leads by the total: whoever says where the votes are gets them, and is told.
    let rows = "Station,Rowan Ash,Lily Beech\n1,100,90\n2,80,120\n3,60,20\nTotal,240,250\n";
    fs::write(dir.path().join("total.csv"), rows).unwrap();
    let choices = column("option=2-3");
    let file = [dir.path().join("total.csv")];
    let counted = tally(&file, &InspectOptions::default(), &choices, &Options::default()).unwrap();
    assert_eq!(told(&counted), ["contest: Rowan Ash 240, Lily Beech 230"]);
    assert!(counted.draft.assumed[0].why.to_string().contains("“Total” says 250"));
    let without = ["contest: SPD 331, CSU 521, Freie Wähler 735"];
    assert_eq!(told_by(column("none=5")), without);
    assert_eq!(told_by(column("invalid=5")), without);
}

#[test]
fn a_first_row_with_an_odd_cell_is_told_and_no_header() {
    let rows = "station,candidate,votes\n1,Ann,ca. 194\n1,Bo,310\n2,Ann,120\n2,Bo,95\n3,Ann,88\n3,Bo,61\n";
    let counted = count(&[("results.csv", rows)]).unwrap();
    assert_eq!(told(&counted), ["contest: Bo 156, Ann 208"]);
    assert_eq!(counted.loaded.set_aside.iter().map(|row| row.place.line).collect::<Vec<_>>(), [2, 3]);
}

#[test]
fn what_nothing_calls_votes_is_asked_about_and_the_question_says_how_to_answer() {
    let houses = "Kommune;Holm;Lund\nNord;1200;410\nSyd;900;2210\nVest;1507;330\nOst;411;902\n";
    let asked = count(&[("houses.csv", houses)]).err().map(|error| error.to_string()).unwrap_or_default();
    assert!(asked.contains("--reading 1") && asked.contains("Holm 4018"), "{asked}");
    let dir = folder(&[("houses.csv", houses)]);
    let answered = |reading| {
        let choices = DraftChoices { reading: Some(reading), ..DraftChoices::default() };
        tally(&[dir.path().join("houses.csv")], &InspectOptions::default(), &choices, &Options::default())
    };
    assert_eq!(told(&answered(1).unwrap()), ["contest: Holm 4018, Lund 3852"]);
    assert!(answered(2).is_err());
}

#[test]
fn each_party_has_a_contest_of_its_own_in_a_primary() {
    let results = "\
precinct,office,party,candidate,votes
1,Senate,D,Ann,5
1,Senate,D,Over Votes,1
1,Senate,R,Bob,7
1,Senate,R,Cem,2
1,Senate,R,Over Votes,0
";
    assert_eq!(told(&count(&[("r.csv", results)]).unwrap()), ["Senate D: Ann 5", "Senate R: Bob 7, Cem 2"]);
}

#[test]
fn votes_given_in_several_ways_are_added_up_in_rows_and_in_columns() {
    let rows = "precinct,candidate,mode,votes\n1,Ann,POST,5\n1,Ann,BOOTH,9\n1,Bo,POST,1\n1,Bo,BOOTH,8\n";
    assert_eq!(told(&count(&[("r.csv", rows)]).unwrap()), ["contest: Ann 14, Bo 9"]);
    let columns = "precinct,candidate,election_day_votes,absentee_votes\n1,Ann,9,5\n1,Bo,8,1\n";
    assert_eq!(told(&count(&[("c.csv", columns)]).unwrap()), ["contest: Ann 14, Bo 9"]);
}

#[test]
fn a_station_without_a_number_is_named_by_its_place_and_a_sum_of_stations_is_none() {
    let header = "region,area,station,in_boxes,invalid,valid,alder,birch\n";
    let rows = "N,A,1,10,0,10,6,4\nN,A,2,11,0,11,6,5\nN,B,3,12,0,12,6,6\n";
    let remote = format!("{header}{rows}N,Remote voting,,90,0,90,10,80\n");
    assert_eq!(told(&count(&[("p.csv", &remote)]).unwrap()), ["contest: alder 28, birch 95"]);
    let sums = format!("{header}{rows}N,A,,21,0,21,12,9\nN,B,,12,0,12,6,6\n");
    assert_eq!(told(&count(&[("p.csv", &sums)]).unwrap()), ["contest: alder 18, birch 15"]);
}

#[test]
fn of_two_ballots_with_one_number_the_first_counts_whichever_file_it_is_in() {
    let one = "ballot_id,station,choice\n7,1,a\n07,1,a\n7,1,b\nB1,2,a\n";
    let two = "ballot_id,station,choice\nB1,2,b\n8,2,b\n7,1,c\n";
    let tally = count(&[("1.csv", one), ("2.csv", two)]).unwrap();
    assert_eq!(told(&tally), ["contest: a 3, b 1"]);
    let repeated = tally.loaded.findings.iter().filter(|finding| finding.code == "ballot-repeated");
    assert_eq!(repeated.count(), 3);
}

#[test]
fn a_choice_that_comes_late_in_a_long_file_is_counted_too() {
    let mut ballots = "station,contest,choice\n".to_owned();
    ballots.push_str(&"17,mayor,ann\n".repeat(100_000));
    ballots.push_str("17,mayor,bo\n18,clerk,di\n");
    assert_eq!(told(&count(&[("b.csv", &ballots)]).unwrap()), ["clerk: di 1", "mayor: ann 100000, bo 1"]);
}

#[test]
fn where_a_look_ends_within_a_row_that_row_is_neither_a_note_nor_a_new_choice() {
    let rows = (0..40).map(|ballot| format!("B-{ballot:04},AKM-{:04},lists,otan\n", ballot / 10));
    let text = format!("ballot,station,contest,choice\n{}", rows.collect::<String>());
    let dir = folder(&[("ballots.csv", &text)]);
    let path = [dir.path().join("ballots.csv")];
    for bytes in text.len() / 2..text.len() / 2 + 60 {
        let look = InspectOptions { bytes: bytes as u64, ..InspectOptions::default() };
        let groups = inspect(&path, &look).unwrap();
        assert_eq!(groups[0].below.count, 0, "{bytes} bytes");
        let choices: Vec<&str> = groups[0].columns[3].values.iter().map(|(choice, _)| choice.as_str()).collect();
        assert_eq!(choices, ["otan"], "{bytes} bytes");
    }
}

#[test]
fn a_count_and_the_draft_for_it_give_the_same_figures() {
    let text = "precinct,office,candidate,votes\n1,Mayor,Ann,5\n1,Clerk,Bo,9\n2,Mayor,Ann,4\n2,Mayor,Cem,3\n";
    let dir = folder(&[("r.csv", text)]);
    let paths = [dir.path().join("r.csv")];
    let choices = DraftChoices { date: Some("2020-01-01".parse().unwrap()), ..DraftChoices::default() };
    let draft = draft(&paths, &choices).unwrap();
    std::fs::write(dir.path().join("election.toml"), &draft.toml).unwrap();
    let drafted = load(dir.path(), &Options::default()).unwrap();
    let counted = tally(&paths, &InspectOptions::default(), &DraftChoices::default(), &Options::default()).unwrap();
    assert_eq!(drafted.counts, counted.loaded.counts);
    assert_eq!(told(&counted), ["Mayor: Ann 9, Cem 3", "Clerk: Bo 9"]);
}

#[test]
fn one_contest_can_be_picked_and_a_strange_one_is_refused_with_those_there_are() {
    let dir = folder(&[("r.csv", "precinct,office,candidate,votes\n1,Mayor,Ann,5\n1,Clerk,Bo,9\n")]);
    let of = |contest: &str| {
        let choices = DraftChoices { contest: Some(contest.to_owned()), ..DraftChoices::default() };
        tally(&[dir.path().join("r.csv")], &InspectOptions::default(), &choices, &Options::default())
    };
    assert_eq!(told(&of("Clerk").unwrap()), ["Clerk: Bo 9"]);
    let error = of("Sheriff").err().unwrap().to_string();
    assert!(error.contains("Mayor, Clerk"), "{error}");
}

#[test]
fn a_contest_that_is_picked_has_the_votes_that_it_has_among_all() {
    let places = [("DEM", "Ann", 61), ("REP", "Bo", 58), ("WOR", "Ann", 30)];
    let row = |precinct: u32, office: &str, (party, name, votes): (&str, &str, u32)| {
        format!("Elm {precinct},{office},{party},{name},{}\n", votes + precinct)
    };
    let rows = (1..=6).flat_map(|precinct| {
        ["Mayor", "Clerk"].into_iter().flat_map(move |office| places.map(|place| row(precinct, office, place)))
    });
    let text = format!("precinct,office,party,candidate,votes\n{}Elm 1,Mayor,DEM,Ann,0\n", rows.collect::<String>());
    let dir = folder(&[("r.csv", &text)]);
    let choices = DraftChoices { contest: Some("Mayor".to_owned()), ..DraftChoices::default() };
    let picked = tally(&[dir.path().join("r.csv")], &InspectOptions::default(), &choices, &Options::default()).unwrap();
    assert_eq!(told(&picked), ["Mayor: Ann 588, Bo 369"]);
}

#[test]
fn a_number_that_is_a_position_and_the_header_of_another_column_is_asked_about() {
    let dir = folder(&[("r.csv", ",1,2\n1,Ash,Cedar\n2,Ash,Cedar\n3,Beech,Ash\n4,Ash,Beech\n")]);
    let by = |column: &str| {
        let choices = DraftChoices { columns: vec![format!("choice={column}")], ..DraftChoices::default() };
        tally(&[dir.path().join("r.csv")], &InspectOptions::default(), &choices, &Options::default())
    };
    let error = by("2").err().unwrap().to_string();
    assert!(error.contains("write 2-2 or 3-3"), "{error}");
    assert_eq!(told(&by("2-2").unwrap()), ["contest: Ash 3, Beech 1"]);
    assert_eq!(told(&by("3-3").unwrap()), ["contest: Ash 1, Beech 1, Cedar 2"]);
}

#[test]
fn a_ballot_counts_however_its_name_is_spaced() {
    for name in ["Ann Alder ", " Ann Alder", "Ann\u{a0}Alder", "Ann  Alder", "ANN ALDER"] {
        let ballots =
            format!("ballot,station,choice\n1,A,Ann Alder\n2,A,Ben Birch\n3,A,{name}\n4,B,Ben Birch\n5,B,Ann Alder\n");
        let counted = count(&[("ballots.csv", &ballots)]).unwrap();
        assert_eq!(told(&counted), ["contest: Ann Alder 3, Ben Birch 2"], "{name:?}");
    }
}

#[test]
fn letters_of_an_old_encoding_are_read_and_it_is_said_so() {
    let text = "Wahllokal;Änne Groß;Jörg Müller;Ungültig\nRathaus;812;1203;14\nGrundschule Süd;999;1412;21\n";
    let dir = folder(&[]);
    let letters = text.chars().map(|letter| u8::try_from(u32::from(letter)).unwrap()).collect::<Vec<u8>>();
    fs::write(dir.path().join("rat.csv"), letters).unwrap();
    let path = [dir.path().join("rat.csv")];
    let counted = tally(&path, &InspectOptions::default(), &DraftChoices::default(), &Options::default()).unwrap();
    assert_eq!(told(&counted), ["contest: Änne Groß 1811, Jörg Müller 2615"]);
    assert!(counted.draft.toml.contains("windows-1252"), "{}", counted.draft.toml);
}

#[test]
fn files_that_say_nothing_are_errors() {
    let kind = |files: &[(&str, &str)]| match count(files) {
        Err(TallyError::File(error)) => Some(error.kind()),
        _ => None,
    };
    assert_eq!(kind(&[]), Some(ErrorKind::Missing));
    assert_eq!(kind(&[("1.csv", "")]), Some(ErrorKind::Empty));
    assert!(matches!(count(&[("1.csv", "name,colour\nx,red\n")]), Err(TallyError::Draft(_))));
}

#[test]
fn files_that_belong_together_are_one_input_beside_each_other_and_in_an_archive() {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/inputs");
    for (folder, ending) in [("ballots-of-hart-verity/ballots", "xml"), ("ballots-of-dominion-in-json", "json")] {
        let files = fs::read_dir(fixtures.join(folder)).unwrap().map(|file| file.unwrap().path());
        let mut files: Vec<PathBuf> = files.filter(|file| file.extension().unwrap_or_default() == ending).collect();
        files.sort();
        let dir = tempfile::tempdir().unwrap();
        let archive = dir.path().join("export.zip");
        let mut zip = ZipWriter::new(File::create(&archive).unwrap());
        for file in &files {
            let member = format!("export/{}", file.file_name().unwrap().to_str().unwrap());
            zip.start_file(member, SimpleFileOptions::default()).unwrap();
            zip.write_all(&fs::read(file).unwrap()).unwrap();
        }
        zip.finish().unwrap();
        let of = |paths: &[PathBuf]| {
            told(&tally(paths, &InspectOptions::default(), &DraftChoices::default(), &Options::default()).unwrap())
        };
        let votes = of(&files);
        assert!(votes.len() == 2 && votes.iter().any(|votes| votes.contains("Ann Hill 3")), "{votes:?}");
        assert_eq!(of(&[archive]), votes, "{folder}");
    }
}

#[test]
fn a_question_about_a_table_is_asked_in_each_language() {
    let folder = folder(&[(
        "areas.csv",
        "Area;Oak;Beech\nNorth;120;130\nSouth;90;210\nEast;210;101\nWest;98;70\nCoast;55;62\n",
    )]);
    let file = [folder.path().join("areas.csv")];
    let asked = tally(&file, &InspectOptions::default(), &DraftChoices::default(), &Options::default()).err().unwrap();
    let asked = asked.to_message();
    let (russian, english) = (asked.get(Language::Russian), asked.get(Language::English));
    assert!(russian.contains("Это голоса?") && russian.contains("строка — место"), "{russian}");
    assert!(english.contains("Are these votes?") && english.contains("--reading 1"), "{english}");
}

#[test]
fn the_sheets_of_one_election_are_its_places_and_a_summary_is_not_added() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("president.xlsx");
    let choices =
        DraftChoices { kind: DraftKind::President, date: "2005-12-04".parse().ok(), ..DraftChoices::default() };
    let counted = |total: &str| {
        let sheet = |ash, elm| [["candidate", "votes"], ["Ash", ash], ["Elm", elm]];
        let sheets = [("North", sheet("90", "60")), ("Total", sheet("145", total)), ("South", sheet("55", "195"))];
        let rows = sheets.each_ref().map(|(_, rows)| rows.each_ref().map(|row| &row[..]));
        workbook(&file, &[0, 1, 2].map(|at| (sheets[at].0, &rows[at][..])));
        draft_and_count(std::slice::from_ref(&file), &choices, &Options::default())
    };
    let counts = counted("255").unwrap().1.unwrap().counts;
    assert_eq!(counts.len(), 1);
    assert_eq!(counts[0].sums().unwrap().constituencies.pop_first().unwrap().1.votes, [145, 255]);
    let question = counted("265").unwrap_err().to_string();
    assert!(question.contains("265 votes, and the other sheets together 255"), "{question}");
}

#[test]
fn naming_a_column_drops_no_sheet() {
    let dir = tempfile::tempdir().unwrap();
    let (path, header) = (dir.path().join("districts.xlsx"), &["Station", "Roll", "Rowan Ash", "Lily Beech"][..]);
    workbook(
        &path,
        &[
            ("North", &[header, &["1", "900", "300", "200"], &["2", "800", "190", "210"]]),
            ("South", &[header, &["3", "700", "120", "400"], &["4", "850", "330", "310"]]),
        ],
    );
    let choices = DraftChoices { columns: vec!["on_list=2".to_owned()], ..DraftChoices::default() };
    let counted = tally(&[path], &InspectOptions::default(), &choices, &Options::default()).unwrap();
    assert_eq!(told(&counted), ["North: Rowan Ash 490, Lily Beech 410", "South: Rowan Ash 450, Lily Beech 710"]);
}
