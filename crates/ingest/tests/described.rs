//! Described tables in various publishers' layouts. The expected sums are worked out by hand.

use std::collections::BTreeMap;

use crate::folder::{error, folder, rows};
use saylau_ingest::{Loaded, Options, load, load_by_profile};
use saylau_sheets::error::ErrorKind;
use saylau_tally::count::Account;
use saylau_tally::finding::{Finding, Severity};

const HEAD: &str = "id = \"t\"\ndate = 2024-06-09\ntitle = \"T\"\n";

fn contest(more: &str) -> String {
    format!(
        "[[contest]]\nid = \"c\"\nkind = \"custom\"\nrule = {{ rule = \"count\" }}\noptions = \"as-found\"\n{more}\n"
    )
}

fn described(source: &str, files: &[(&str, &str)]) -> Loaded {
    let toml = format!("{HEAD}{}[[source]]\ncontest = \"c\"\n{source}", contest(""));
    let all: Vec<(&str, &str)> = [("election.toml", toml.as_str())].into_iter().chain(files.iter().copied()).collect();
    load(folder(&all).path(), &Options::default()).unwrap()
}

/// The sums of the first contest in one of its constituencies, by the names of options and accounts.
fn sums_of(loaded: &Loaded, constituency: &str) -> BTreeMap<String, u64> {
    let sums = loaded.counts[0].sums().unwrap();
    let place = loaded.election.contests[0].constituencies.iter().find(|one| one.id.as_str() == constituency).unwrap();
    let count = &sums.constituencies[&place.id];
    let votes = place.options.iter().map(|option| option.id.to_string()).zip(count.votes.iter().copied());
    let accounts =
        Account::ALL.into_iter().filter_map(|account| Some((account.name().to_owned(), count.account(account)?)));
    votes.chain(accounts).collect()
}

fn sums(loaded: &Loaded) -> BTreeMap<String, u64> {
    sums_of(loaded, "nation")
}

/// The code, line and column of each blocking finding.
fn blocking(loaded: &Loaded) -> Vec<(&str, u64, u64)> {
    let blocking = loaded.findings.iter().filter(|finding| finding.severity == Severity::Blocking);
    let of =
        |finding: &'_ Finding| finding.place.as_ref().map_or((0, 0), |place| (place.line, place.column.unwrap_or(0)));
    blocking.map(|finding| (finding.code.as_str(), of(finding).0, of(finding).1)).collect()
}

fn expected<const N: usize>(figures: [(&str, u64); N]) -> BTreeMap<String, u64> {
    figures.into_iter().map(|(name, figure)| (name.to_owned(), figure)).collect()
}

/// A table with a three-row header, a subtotal above its rows, and the grand total at the end.
const NESTED: &str = "\
Results of the nation;;;;;;
;;;;;;
No;Area;In;Voters;Red;;Blue;
;;;;First;Second;First;Second
;;;;Final;Final;Final;Final
1;North;90;100;1;20;2;30
2;South;90;200;3;40;4;50
90;East;99;300;4;60;6;80
99;Nation;;300;4;60;6;80
";

const NESTED_SOURCE: &str = "files = \"r.csv\"\ndelimiter = \";\"\nheader = \"3-5\"\ndrop = { In = \"99\" }\ntotal = { In = \"\" }\ncolumns = { station = \"No\" }\n[source.figures]\non_list = \"Voters\"\n\"*\" = \"*/Second/Final\"\n";

#[test]
fn a_header_in_several_rows_and_totals_that_are_checked_and_not_counted() {
    // The first two rows name what stands above them, merged over two columns.
    let loaded = described(NESTED_SOURCE, &[("r.csv", NESTED)]);
    assert_eq!(sums(&loaded), expected([("Red", 60), ("Blue", 80), ("on_list", 300)]));
    assert_eq!(rows(&loaded, "r.csv"), (2, 2, 0));
    let wrong = NESTED.replace("99;Nation;;300;4;60;6;80", "99;Nation;;300;4;60;6;81");
    let loaded = described(NESTED_SOURCE, &[("r.csv", &wrong)]);
    let finding = loaded.findings.iter().find(|finding| finding.code == "total-not-of-rows").unwrap();
    assert_eq!(
        format!("{:?}", finding.values),
        "{\"counted\": Number(80), \"option\": Text(\"Blue\"), \"stated\": Number(81)}"
    );
    assert_eq!(sums(&loaded)["Blue"], 80);
}

#[test]
fn people_who_stand_side_by_side() {
    let csv = "Area,Listed,Empty,Void,Name,First,Votes,Name,First,Votes\n01,100,1,2,ROY,Ann,30,ROY,Bea,20\n02,90,3,4,ROY,Ann,10,,,\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"Area\", choice = [\"Name *\", \"First *\"], votes = \"Votes *\" }\nfigures = { on_list = \"Listed\", invalid = [\"Empty\", \"Void\"] }\n";
    let loaded = described(source, &[("r.csv", csv)]);
    assert_eq!(sums(&loaded), expected([("ROY/Ann", 40), ("ROY/Bea", 20), ("on_list", 190), ("invalid", 10)]));
    let names =
        loaded.election.contests[0].constituencies[0].options.iter().map(|option| option.name.en.clone().unwrap());
    assert_eq!(names.collect::<Vec<_>>(), ["ROY Ann", "ROY Bea"]);
}

#[test]
fn figures_that_stand_in_each_row_of_their_station_count_once() {
    let csv = "zone,choice,votes,able,came\n1,A,5,20,9\n1,B,2,20,9\n1,Blank,1,20,9\n1,Null,1,20,9\n2,A,3,10,3\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"zone\", choice = \"choice\", votes = \"votes\" }\nfigures = { on_list = \"able\", in_boxes = \"came\" }\nchoices = { Blank = \"invalid\", Null = \"invalid\" }\n";
    let loaded = described(source, &[("r.csv", csv)]);
    // The second station has no row of B, for nobody voted for it, and reports no invalid ballots.
    assert_eq!(sums(&loaded), expected([("A", 8), ("B", 2), ("on_list", 30), ("in_boxes", 12)]));
    let differs = csv.replace("1,Null,1,20,9", "1,Null,1,21,9");
    let loaded = described(source, &[("r.csv", &differs)]);
    assert_eq!(blocking(&loaded), [("figure-repeated", 5, 0)]);
}

#[test]
fn a_choice_is_a_sum_of_columns_or_a_difference() {
    let csv = "box,PA,PB,PA-PB,All others,Of which Doe\n1,10,20,5,9,4\n2,1,2,,3,0\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"box\" }\n[source.figures]\nPact = [\"PA\", \"PB\", \"PA-PB\"]\nDoe = \"Of which Doe\"\nothers = [\"All others\", \"-Of which Doe\"]\n";
    let loaded = described(source, &[("r.csv", csv)]);
    assert_eq!(sums(&loaded), expected([("Pact", 38), ("Doe", 4), ("others", 8)]));
    let negative = csv.replace("9,4", "3,4");
    assert_eq!(blocking(&described(source, &[("r.csv", &negative)])), [("votes-not-a-number", 2, 11)]);
}

#[test]
fn sources_of_one_contest_complete_each_other() {
    let toml = format!(
        "{HEAD}{}[[source]]\ncontest = \"c\"\nfiles = \"v.csv\"\ncolumns = {{ station = [\"town\", \"ward\"], choice = \"party\", votes = \"n\" }}\n[[source]]\ncontest = \"c\"\nfiles = \"t.csv\"\ncolumns = {{ station = [\"town\", \"ward\"] }}\nfigures = {{ in_boxes = \"came\", valid = \"good\" }}\n",
        contest("")
    );
    let files = [
        ("election.toml", toml.as_str()),
        ("v.csv", "town,ward,party,n\nX,1,7,5\nX,1,8,4\nX,2,7,1\n"),
        ("t.csv", "town,ward,came,good\nX,1,10,9\nX,2,1,1\n"),
    ];
    let loaded = load(folder(&files).path(), &Options::default()).unwrap();
    assert_eq!(sums(&loaded), expected([("7", 6), ("8", 4), ("in_boxes", 11), ("valid", 10)]));
    assert_eq!((rows(&loaded, "v.csv"), rows(&loaded, "t.csv")), ((3, 3, 0), (2, 2, 0)));
}

#[test]
fn each_constituency_has_the_candidates_that_its_rows_name() {
    let csv = "Title of the file\nDivision,Given,Family,Votes\nBean,Ed,COX,5\nBean,Di,SMITH,7\nBean,Informal,Informal,2\nCanberra,Al,PAYNE,9\n";
    let toml = format!(
        "{HEAD}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\nheader = 2\ncolumns = {{ station = \"Division\", constituency = \"Division\", choice = [\"Given\", \"Family\"], votes = \"Votes\" }}\nchoices = {{ \"Informal/Informal\" = \"invalid\" }}\n",
        contest("constituencies = \"as-found\"")
    );
    let loaded = load(folder(&[("election.toml", &toml), ("r.csv", csv)]).path(), &Options::default()).unwrap();
    assert_eq!(sums_of(&loaded, "Bean"), expected([("Ed/COX", 5), ("Di/SMITH", 7), ("invalid", 2)]));
    assert_eq!(sums_of(&loaded, "Canberra"), expected([("Al/PAYNE", 9)]));
}

#[test]
fn elements_of_xml_are_rows() {
    let xml = "<Count><Whole><Row><List>A</List><N>9</N></Row></Whole>\n<Unit><Name>Hall</Name>\n<Row><List>A</List><N>5</N></Row>\n<Row><Person>1</Person><N>5</N></Row><Good>5</Good><Bad>1</Bad><Bad>2</Bad></Unit>\n<Unit><Name>School</Name><Row><List>A</List><N>4</N></Row><Good>4</Good><Bad>0</Bad><Bad>0</Bad></Unit></Count>";
    let source = "files = \"r.xml\"\neach = \"Unit/Row\"\ndrop = { List = \"\" }\ncolumns = { station = \"Name\", choice = \"List\", votes = \"N\" }\nfigures = { valid = \"Good\", invalid = \"Bad *\" }\n";
    let loaded = described(source, &[("r.xml", xml)]);
    assert_eq!(sums(&loaded), expected([("A", 9), ("valid", 9), ("invalid", 3)]));
    let broken = xml.replace("<N>4</N>", "<N>four</N>");
    assert_eq!(blocking(&described(source, &[("r.xml", &broken)])), [("votes-not-a-number", 5, 0)]);
}

#[test]
fn a_table_on_its_side() {
    let csv = "Polling place,Hall,School,all\nVoters,100,90,190\nA,20,30,50\nB,1,2,3\n";
    let source = "files = \"r.csv\"\nturned = true\ntotal = { \"Polling place\" = \"all\" }\ncolumns = { station = \"Polling place\" }\nfigures = { on_list = \"Voters\", \"*\" = \"3-\" }\n";
    let loaded = described(source, &[("r.csv", csv)]);
    assert_eq!(sums(&loaded), expected([("A", 50), ("B", 3), ("on_list", 190)]));
    assert_eq!(rows(&loaded, "r.csv"), (2, 2, 0));
}

#[test]
fn a_row_that_stands_twice_is_set_aside_and_a_figure_that_cannot_be_read_takes_its_station_with_it() {
    let source = "files = \"r.csv\"\ncolumns = { station = \"s\", choice = \"c\", votes = \"n\" }\n";
    let loaded = described(source, &[("r.csv", "s,c,n\n1,A,5\n1,B,2\n1,A,5\n2,A,1\n")]);
    assert_eq!((sums(&loaded), blocking(&loaded)), (expected([("A", 6), ("B", 2)]), vec![("figure-repeated", 4, 0)]));
    assert_eq!(rows(&loaded, "r.csv"), (4, 3, 1));
    let loaded = described(source, &[("r.csv", "s,c,n\n1,A,5\n1,B,2x\n2,A,1\n2,B,0\n")]);
    assert_eq!(
        (sums(&loaded), blocking(&loaded)),
        (expected([("A", 1), ("B", 0)]), vec![("votes-not-a-number", 3, 5)])
    );
    assert_eq!(rows(&loaded, "r.csv"), (4, 2, 2));
}

#[test]
fn two_spellings_of_one_person_are_asked_about() {
    let source = "files = \"r.csv\"\ncolumns = { station = \"s\", choice = \"c\", votes = \"n\" }\n";
    let loaded = described(source, &[("r.csv", "s,c,n\n1,Ann Roy,5\n2,ANN  ROY,2\n")]);
    assert!(loaded.findings.iter().any(|finding| finding.code == "names-alike"), "{:?}", loaded.findings);
}

#[test]
fn a_profile_counts_every_contest_that_the_rows_name() {
    let csv = "place,office,name,votes\n1,Mayor,A,5\n1,Mayor,B,3\n1,Clerk,C,4\n2,Mayor,A,1\n2,Mayor,B,2\n2,Clerk,C,6\n";
    let dir = folder(&[("r.csv", csv)]);
    let files = [(dir.path().join("r.csv"), "r.csv".to_owned())];
    let columns =
        "[[source]]\ncolumns = { station = \"place\", contest = \"office\", choice = \"name\", votes = \"votes\" }\n";
    let loaded = load_by_profile(("p.toml", columns.as_bytes()), &files, &Options::default()).unwrap();
    let titles: Vec<&str> = loaded.election.contests.iter().map(|contest| contest.id.as_str()).collect();
    assert_eq!((titles, sums(&loaded)), (vec!["Mayor", "Clerk"], expected([("A", 6), ("B", 5)])));
    let wrong = columns.replace("\"name\"", "\"names\"");
    let error = load_by_profile(("p.toml", wrong.as_bytes()), &files, &Options::default()).unwrap_err();
    assert_eq!((error.file(), error.line()), ("p.toml", Some(2)));
}

#[test]
fn a_column_that_the_description_forgets_stops_the_count() {
    let csv = "s,A,B,Village Voice\n1,5,3,9\n2,4,1,2\n3,2,2,7\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"s\" }\nfigures = { \"*\" = \"2-3\" }\n";
    assert_eq!(blocking(&described(source, &[("r.csv", csv)])), [("columns-may-be-votes", 1, 0)]);
    let said = format!("not_votes = \"Village*\"\n{source}");
    assert_eq!(blocking(&described(&said, &[("r.csv", csv)])), []);
}

#[test]
fn tables_below_each_other_of_which_some_go_on() {
    let table = "County of Ash,,,\nVoters: 16,,,Page 1\n,,Mayor,\nPrecinct,Ballots,Doe,Roe\n1,9,5,4\n2,7,1,6\nTotals,16,6,10\n,,Mayor,\nPrecinct,Ballots,Poe,Totals\n1,9,0,9\n2,7,0,7\nTotals,16,0,16\n,,\"Question\n1\",\nPrecinct,Ballots,Yes,No\n1,9,8,1\nTotals,16,8,1\n";
    let source = "tables = \"Precinct\"\nnot_votes = \"Totals\"\ntotal = { Precinct = \"Totals\" }\ncolumns = { contest = \"title\", station = \"Precinct\" }\nfigures = { \"*\" = \"4-\" }\n";
    let count = |table: &str| {
        let folder = folder(&[("t.csv", table)]);
        let files = [(folder.path().join("t.csv"), "t.csv".to_owned())];
        load_by_profile(("p.toml", format!("[[source]]\n{source}").as_bytes()), &files, &Options::default()).unwrap()
    };
    let loaded = count(table);
    assert_eq!(sums(&loaded), expected([("Doe", 6), ("Roe", 10), ("Poe", 0)]));
    assert_eq!(loaded.election.contests[1].id.as_str(), "Question 1");
    assert_eq!(blocking(&loaded), []);
    // A station without figures is not mistaken for a title.
    assert_eq!(
        blocking(&count(&table.replace("1,9,5,4", "1,,,"))),
        [("total-not-of-rows", 7, 0), ("total-not-of-rows", 7, 0)]
    );
    // Each table's total is checked against its own rows.
    assert_eq!(blocking(&count(&table.replace("16,8,1", "16,9,1"))), [("total-not-of-rows", 17, 0)]);
}

#[test]
fn a_pattern_makes_no_choice_of_a_column_that_is_no_votes() {
    let csv = "s,Seal 1,Red 1,Blue 1\n1,7,5,3\n2,8,4,1\n";
    let source =
        "files = \"r.csv\"\nnot_votes = \"Seal*\"\ncolumns = { station = \"s\" }\nfigures = { \"*\" = \"* 1\" }\n";
    assert_eq!(sums(&described(source, &[("r.csv", csv)])), expected([("Red", 9), ("Blue", 4)]));
}

#[test]
fn a_mark_may_stand_where_there_is_no_figure_and_a_share_behind_one() {
    let csv = "s,Red,Blue\n1,\"1,005 (99.5)\",5 (0.5)\n2,7 (100 %),–\n";
    let plain = "files = \"r.csv\"\ncolumns = { station = \"s\" }\nfigures = { \"*\" = \"2-\" }\n";
    let said = format!("empty = [\"-\", \"–\"]\nnumbers = {{ thousands = \",\", share = true }}\n{plain}");
    assert_eq!(sums(&described(&said, &[("r.csv", csv)])), expected([("Red", 1012), ("Blue", 5)]));
    // Without it the rows say why they cannot be taken.
    let refused =
        [("contest-without-rows", 0, 0), ("votes-written-otherwise", 2, 3), ("votes-written-otherwise", 3, 3)];
    assert_eq!(blocking(&described(plain, &[("r.csv", csv)])), refused);
}

#[test]
fn what_a_description_lacks_is_told_where_it_stands() {
    let refused = |source: &str| {
        let toml = format!("{HEAD}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\n{source}", contest(""));
        let error = error(&[("election.toml", &toml), ("r.csv", "s,Vote 1,Vote 2,Name 1\n1,2,3,x\n")]);
        (error.line().unwrap_or(0), error.message().to_owned())
    };
    let line = |source: &str| refused(source).0;
    assert_eq!(refused("columns = { station = \"s\" }\n").1, "the source does not say where its figures stand");
    assert_eq!(line("columns = { station = \"s\", votes = \"Vote 1\" }\n"), 13);
    assert_eq!(
        refused("columns = { station = \"s\" }\nfigures = { A = \"Votes*\" }\n").1,
        "there is no column `Votes*`"
    );
    assert_eq!(
        refused("columns = { station = \"s\", choice = \"Name *\", votes = \"Vote *\" }\n").1,
        "no column is `Name *` with `2` for `*`"
    );
    assert!(
        refused("columns = { station = \"s\" }\naccounts = { valid = 2 }\nfigures = { A = 3 }\n")
            .1
            .contains("accounts")
    );
    assert_eq!(
        refused("columns = { station = \"s\" }\nfigures = { invalid = 2 }\n").1,
        "no file names a candidate or list of `c`"
    );
}

#[test]
fn more_choices_than_a_sheet_has_columns_are_refused_and_so_are_names_of_megabytes() {
    let toml = format!(
        "{HEAD}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\nheader = 1\ncolumns = {{ station = \"No\" }}\nfigures = {{ \"*\" = \"2-\" }}\n",
        contest("")
    );
    let refused = |header: &str, row: &str| {
        let error = error(&[("election.toml", &toml), ("r.csv", &format!("No{header}\n1{row}\n"))]);
        assert_eq!((error.kind(), error.file()), (ErrorKind::TooLarge, "r.csv"));
    };
    let names: Vec<String> = (0..16_385).map(|column| format!(",c{column}")).collect();
    refused(&names.concat(), &",1".repeat(names.len()));
    refused(&format!(",a,{}", "b".repeat(5 << 20)), ",1,2");
}

#[test]
fn a_long_file_is_read_in_parts_and_none_is_cut_within_a_cell() {
    let remarks = ["x".repeat(400), format!("\"{}\"", "y\n".repeat(200))];
    for remark in remarks {
        let rows = (0..7000_u64).map(|row| {
            format!("{},{},{},{remark}\n", row / 2, if row % 2 == 0 { "Ann" } else { "Ben" }, row * 7 % 500)
        });
        let toml = format!(
            "{HEAD}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\n[source.columns]\nstation = \"Place\"\nchoice = \"Name\"\nvotes = \"Votes\"\n",
            contest("")
        );
        let text = format!("Place,Name,Votes,Remark\n{}", rows.collect::<String>());
        let folder = folder(&[("election.toml", &toml), ("r.csv", &text)]);
        let by = |threads| load(folder.path(), &Options { threads: Some(threads), ..Options::default() }).unwrap();
        let of = |first: u64| (first..7000).step_by(2).map(|row| row * 7 % 500).sum::<u64>();
        assert_eq!(sums(&by(2)), expected([("Ann", of(0)), ("Ben", of(1))]));
        assert!(by(2) == by(1), "the parts make another result");
    }
}

#[test]
fn a_row_far_down_in_a_long_file_is_set_aside_with_its_line_and_its_text() {
    let remark = "x".repeat(400);
    let mut rows: Vec<String> =
        (0..7000).map(|row| format!("{},{},{row},{remark}", row / 2, ["Ann", "Ben"][row % 2])).collect();
    rows.push("17,Ann,5,again".to_owned());
    let text = format!("\u{feff}Place,Name,Votes,Remark\r\n{}", rows.join("\r\n"));
    let loaded = described("files = \"r.csv\"\ncolumns = { station = 1, choice = 2, votes = 3 }", &[("r.csv", &text)]);
    let aside: Vec<_> = loaded.set_aside.iter().map(|row| (row.place.line, row.row.as_str())).collect();
    assert_eq!(aside, [(7002, "17,Ann,5,again")]);
    assert_eq!(sums(&loaded), expected([("Ann", 3499 * 3500), ("Ben", 3500 * 3500)]));
}

#[test]
fn rows_that_look_like_earlier_ones_give_what_they_give_when_each_is_taken_apart() {
    let mut seed = 11_u64;
    let mut below = |most: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(seed >> 33).unwrap() % most
    };
    let odd = ["", " 7", "7x", "\"7\"", "7,", "99999999999999999999", "\"a\nb\"", "Total", "Ann", "7\r", "7\n"];
    for _ in 0..60 {
        let mut text = String::from("Size,Place,Name,Votes,More\n");
        for row in 0..90 {
            let name = ["Ann", "\"Ben, Jr\"", "Cid"][row % 3].to_owned();
            let mut cells = [
                (row / 9).to_string(),
                format!("P{}", row / 3),
                name,
                below(900).to_string(),
                ["1", "x", ""][row % 3].to_owned(),
            ];
            if below(9) == 0 {
                odd[below(odd.len())].clone_into(&mut cells[below(5)]);
            }
            text += &(cells.join(",") + ["\n", "\r\n"][below(2)]);
        }
        // Setting `lines` turns off the row cache, so every row is parsed.
        let [known, apart] = ["", "lines = \"2-\""].map(|lines| {
let source = format!("files = \"r.csv\"\n{lines}\ndrop = {{ Name = \"Total\" }}\ncolumns = {{ station = 2, choice = 3, votes = 4 }}");
let mut loaded = described(&source, &[("r.csv", &text)]);
loaded.sources.retain(|source| source.path == "r.csv");
loaded });
        assert!(known == apart, "{text}");
    }
}

#[test]
fn a_profile_needs_neither_contest_nor_station_and_adds_up_a_range_of_votes() {
    let folder = folder(&[("r.csv", "Name,North,South\nAnn,5,7\nBen,11,2\n")]);
    let profile = b"[[source]]\ncolumns = { choice = \"Name\", votes = \"2-3\" }";
    let loaded =
        load_by_profile(("p.toml", profile), &[(folder.path().join("r.csv"), "r.csv".to_owned())], &Options::default());
    assert_eq!(sums(&loaded.unwrap()), expected([("Ann", 12), ("Ben", 13)]));
}
