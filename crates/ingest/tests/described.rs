//! Tests for described tables in various publishers' layouts. The expected sums are hard-coded.

use std::collections::BTreeMap;

use crate::folder::{error, folder, rows};
use saylau_ingest::{Loaded, Options, load, load_by_profile};
use saylau_sources::error::ErrorKind;
use saylau_sources::input::InputPath;
use saylau_tally::count::Account;
use saylau_tally::finding::{Finding, Severity};
use saylau_testing::assert_like;

const PREAMBLE: &str = "id = \"t\"\ndate = 2024-06-09\ntitle = \"T\"\n";

fn contest(extra: &str) -> String {
    format!(
        "[[contest]]\nid = \"c\"\nkind = \"custom\"\nrule = {{ rule = \"count\" }}\noptions = \"as-found\"\n{extra}\n"
    )
}

fn load_described(source: &str, files: &[(&str, &str)]) -> Loaded {
    let toml = format!("{PREAMBLE}{}[[source]]\ncontest = \"c\"\n{source}", contest(""));
    let all: Vec<(&str, &str)> = [("election.toml", toml.as_str())].into_iter().chain(files.iter().copied()).collect();
    load(folder(&all).path(), &Options::default()).unwrap()
}

/// Returns the first contest's sums in one constituency, keyed by option or account name.
fn sums_in(loaded: &Loaded, constituency: &str) -> BTreeMap<String, u64> {
    let sums = loaded.counts[0].sums().unwrap();
    let place =
        loaded.election.contests[0].constituencies.iter().find(|entry| entry.id.as_str() == constituency).unwrap();
    let count = &sums.constituencies[&place.id];
    let votes = place.options.iter().map(|option| option.id.to_string()).zip(count.votes.iter().copied());
    let accounts =
        Account::ALL.into_iter().filter_map(|account| Some((account.name().to_owned(), count.account(account)?)));
    votes.chain(accounts).collect()
}

fn sums(loaded: &Loaded) -> BTreeMap<String, u64> {
    sums_in(loaded, "nation")
}

/// Returns the code, line and column of each blocking finding.
fn blocking(loaded: &Loaded) -> Vec<(&str, u64, u64)> {
    let blocking = loaded.findings.iter().filter(|finding| finding.severity == Severity::Blocking);
    let position =
        |finding: &'_ Finding| finding.place.as_ref().map_or((0, 0), |place| (place.line, place.column.unwrap_or(0)));
    blocking.map(|finding| (finding.code.as_str(), position(finding).0, position(finding).1)).collect()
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
fn reads_multi_row_header_and_checks_totals() {
    // The first two header rows contain merged cells that span two columns.
    let loaded = load_described(NESTED_SOURCE, &[("r.csv", NESTED)]);
    assert_eq!(sums(&loaded), expected([("Red", 60), ("Blue", 80), ("on_list", 300)]));
    assert_eq!(rows(&loaded, "r.csv"), (2, 2, 0));
    let wrong = NESTED.replace("99;Nation;;300;4;60;6;80", "99;Nation;;300;4;60;6;81");
    let loaded = load_described(NESTED_SOURCE, &[("r.csv", &wrong)]);
    let finding = loaded.findings.iter().find(|finding| finding.code == "total-not-of-rows").unwrap();
    assert_eq!(
        format!("{:?}", finding.values),
        "{\"counted\": Number(80), \"option\": Text(\"Blue\"), \"stated\": Number(81)}"
    );
    assert_eq!(sums(&loaded)["Blue"], 80);
}

#[test]
fn reads_candidates_in_repeated_column_groups() {
    let csv = "Area,Listed,Empty,Void,Name,First,Votes,Name,First,Votes\n01,100,1,2,ROY,Ann,30,ROY,Bea,20\n02,90,3,4,ROY,Ann,10,,,\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"Area\", choice = [\"Name *\", \"First *\"], votes = \"Votes *\" }\nfigures = { on_list = \"Listed\", invalid = [\"Empty\", \"Void\"] }\n";
    let loaded = load_described(source, &[("r.csv", csv)]);
    assert_eq!(sums(&loaded), expected([("ROY/Ann", 40), ("ROY/Bea", 20), ("on_list", 190), ("invalid", 10)]));
    let names =
        loaded.election.contests[0].constituencies[0].options.iter().map(|option| option.name.en.clone().unwrap());
    assert_eq!(names.collect::<Vec<_>>(), ["ROY Ann", "ROY Bea"]);
}

#[test]
fn repeated_station_figures_count_once() {
    let csv = "zone,choice,votes,able,came\n1,A,5,20,9\n1,B,2,20,9\n1,Blank,1,20,9\n1,Null,1,20,9\n2,A,3,10,3\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"zone\", choice = \"choice\", votes = \"votes\" }\nfigures = { on_list = \"able\", in_boxes = \"came\" }\nchoices = { Blank = \"invalid\", Null = \"invalid\" }\n";
    let loaded = load_described(source, &[("r.csv", csv)]);
    // The second station has no row for B, who received no votes there, and reports no invalid ballots.
    assert_eq!(sums(&loaded), expected([("A", 8), ("B", 2), ("on_list", 30), ("in_boxes", 12)]));
    let differs = csv.replace("1,Null,1,20,9", "1,Null,1,21,9");
    let loaded = load_described(source, &[("r.csv", &differs)]);
    assert_eq!(blocking(&loaded), [("figure-repeated", 5, 0)]);
}

#[test]
fn figures_can_add_and_subtract_columns() {
    let csv = "box,PA,PB,PA-PB,All others,Of which Doe\n1,10,20,5,9,4\n2,1,2,,3,0\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"box\" }\n[source.figures]\nPact = [\"PA\", \"PB\", \"PA-PB\"]\nDoe = \"Of which Doe\"\nothers = [\"All others\", \"-Of which Doe\"]\n";
    let loaded = load_described(source, &[("r.csv", csv)]);
    assert_eq!(sums(&loaded), expected([("Pact", 38), ("Doe", 4), ("others", 8)]));
    let negative = csv.replace("9,4", "3,4");
    assert_eq!(blocking(&load_described(source, &[("r.csv", &negative)])), [("votes-not-a-number", 2, 11)]);
}

#[test]
fn merges_sources_of_one_contest() {
    let toml = format!(
        "{PREAMBLE}{}[[source]]\ncontest = \"c\"\nfiles = \"v.csv\"\ncolumns = {{ station = [\"town\", \"ward\"], choice = \"party\", votes = \"n\" }}\n[[source]]\ncontest = \"c\"\nfiles = \"t.csv\"\ncolumns = {{ station = [\"town\", \"ward\"] }}\nfigures = {{ in_boxes = \"came\", valid = \"good\" }}\n",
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
fn discovers_candidates_per_constituency() {
    let csv = "Title of the file\nDivision,Given,Family,Votes\nBean,Ed,COX,5\nBean,Di,SMITH,7\nBean,Informal,Informal,2\nCanberra,Al,PAYNE,9\n";
    let toml = format!(
        "{PREAMBLE}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\nheader = 2\ncolumns = {{ station = \"Division\", constituency = \"Division\", choice = [\"Given\", \"Family\"], votes = \"Votes\" }}\nchoices = {{ \"Informal/Informal\" = \"invalid\" }}\n",
        contest("constituencies = \"as-found\"")
    );
    let loaded = load(folder(&[("election.toml", &toml), ("r.csv", csv)]).path(), &Options::default()).unwrap();
    assert_eq!(sums_in(&loaded, "Bean"), expected([("Ed/COX", 5), ("Di/SMITH", 7), ("invalid", 2)]));
    assert_eq!(sums_in(&loaded, "Canberra"), expected([("Al/PAYNE", 9)]));
}

#[test]
fn reads_xml_elements_as_rows() {
    let xml = "<Count><Whole><Row><List>A</List><N>9</N></Row></Whole>\n<Unit><Name>Hall</Name>\n<Row><List>A</List><N>5</N></Row>\n<Row><Person>1</Person><N>5</N></Row><Good>5</Good><Bad>1</Bad><Bad>2</Bad></Unit>\n<Unit><Name>School</Name><Row><List>A</List><N>4</N></Row><Good>4</Good><Bad>0</Bad><Bad>0</Bad></Unit></Count>";
    let source = "files = \"r.xml\"\neach = \"Unit/Row\"\ndrop = { List = \"\" }\ncolumns = { station = \"Name\", choice = \"List\", votes = \"N\" }\nfigures = { valid = \"Good\", invalid = \"Bad *\" }\n";
    let loaded = load_described(source, &[("r.xml", xml)]);
    assert_eq!(sums(&loaded), expected([("A", 9), ("valid", 9), ("invalid", 3)]));
    let broken = xml.replace("<N>4</N>", "<N>four</N>");
    assert_eq!(blocking(&load_described(source, &[("r.xml", &broken)])), [("votes-not-a-number", 5, 0)]);
}

#[test]
fn reads_transposed_table() {
    let csv = "Polling place,Hall,School,all\nVoters,100,90,190\nA,20,30,50\nB,1,2,3\n";
    let source = "files = \"r.csv\"\nturned = true\ntotal = { \"Polling place\" = \"all\" }\ncolumns = { station = \"Polling place\" }\nfigures = { on_list = \"Voters\", \"*\" = \"3-\" }\n";
    let loaded = load_described(source, &[("r.csv", csv)]);
    assert_eq!(sums(&loaded), expected([("A", 50), ("B", 3), ("on_list", 190)]));
    assert_eq!(rows(&loaded, "r.csv"), (2, 2, 0));
}

#[test]
fn rejects_duplicate_row_and_unparsable_station() {
    let source = "files = \"r.csv\"\ncolumns = { station = \"s\", choice = \"c\", votes = \"n\" }\n";
    let loaded = load_described(source, &[("r.csv", "s,c,n\n1,A,5\n1,B,2\n1,A,5\n2,A,1\n")]);
    assert_eq!((sums(&loaded), blocking(&loaded)), (expected([("A", 6), ("B", 2)]), vec![("figure-repeated", 4, 0)]));
    assert_eq!(rows(&loaded, "r.csv"), (4, 3, 1));
    let loaded = load_described(source, &[("r.csv", "s,c,n\n1,A,5\n1,B,2x\n2,A,1\n2,B,0\n")]);
    assert_eq!(
        (sums(&loaded), blocking(&loaded)),
        (expected([("A", 1), ("B", 0)]), vec![("votes-not-a-number", 3, 5)])
    );
    assert_eq!(rows(&loaded, "r.csv"), (4, 2, 2));
}

#[test]
fn warns_about_similar_candidate_names() {
    let source = "files = \"r.csv\"\ncolumns = { station = \"s\", choice = \"c\", votes = \"n\" }\n";
    let loaded = load_described(source, &[("r.csv", "s,c,n\n1,Ann Roy,5\n2,ANN  ROY,2\n")]);
    assert!(loaded.findings.iter().any(|finding| finding.code == "names-alike"), "{:?}", loaded.findings);
}

#[test]
fn profile_counts_every_contest_found() {
    let csv = "place,office,name,votes\n1,Mayor,A,5\n1,Mayor,B,3\n1,Clerk,C,4\n2,Mayor,A,1\n2,Mayor,B,2\n2,Clerk,C,6\n";
    let dir = folder(&[("r.csv", csv)]);
    let files = [(InputPath::on_disk(&dir.path().join("r.csv")), "r.csv".to_owned())];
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
fn undescribed_numeric_column_blocks_count() {
    let csv = "s,A,B,Village Voice\n1,5,3,9\n2,4,1,2\n3,2,2,7\n";
    let source = "files = \"r.csv\"\ncolumns = { station = \"s\" }\nfigures = { \"*\" = \"2-3\" }\n";
    assert_eq!(blocking(&load_described(source, &[("r.csv", csv)])), [("columns-may-be-votes", 1, 0)]);
    let declared = format!("not_votes = \"Village*\"\n{source}");
    assert_eq!(blocking(&load_described(&declared, &[("r.csv", csv)])), []);
}

#[test]
fn reads_stacked_tables_with_continuations() {
    let table = "County of Ash,,,\nVoters: 16,,,Page 1\n,,Mayor,\nPrecinct,Ballots,Doe,Roe\n1,9,5,4\n2,7,1,6\nTotals,16,6,10\n,,Mayor,\nPrecinct,Ballots,Poe,Totals\n1,9,0,9\n2,7,0,7\nTotals,16,0,16\n,,\"Question\n1\",\nPrecinct,Ballots,Yes,No\n1,9,8,1\nTotals,16,8,1\n";
    let source = "tables = \"Precinct\"\nnot_votes = \"Totals\"\ntotal = { Precinct = \"Totals\" }\ncolumns = { contest = \"title\", station = \"Precinct\" }\nfigures = { \"*\" = \"4-\" }\n";
    let count = |table: &str| {
        let folder = folder(&[("t.csv", table)]);
        let files = [(InputPath::on_disk(&folder.path().join("t.csv")), "t.csv".to_owned())];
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
fn wildcard_skips_non_vote_columns() {
    let csv = "s,Seal 1,Red 1,Blue 1\n1,7,5,3\n2,8,4,1\n";
    let source =
        "files = \"r.csv\"\nnot_votes = \"Seal*\"\ncolumns = { station = \"s\" }\nfigures = { \"*\" = \"* 1\" }\n";
    assert_eq!(sums(&load_described(source, &[("r.csv", csv)])), expected([("Red", 9), ("Blue", 4)]));
}

#[test]
fn accepts_empty_markers_and_trailing_percentages() {
    let csv = "s,Red,Blue\n1,\"1,005 (99.5)\",5 (0.5)\n2,7 (100 %),–\n";
    let plain = "files = \"r.csv\"\ncolumns = { station = \"s\" }\nfigures = { \"*\" = \"2-\" }\n";
    let declared = format!("empty = [\"-\", \"–\"]\nnumbers = {{ thousands = \",\", share = true }}\n{plain}");
    assert_eq!(sums(&load_described(&declared, &[("r.csv", csv)])), expected([("Red", 1012), ("Blue", 5)]));
    // Without these settings, the rows are rejected with the reason.
    let rejected =
        [("contest-without-rows", 0, 0), ("votes-written-otherwise", 2, 3), ("votes-written-otherwise", 3, 3)];
    assert_eq!(blocking(&load_described(plain, &[("r.csv", csv)])), rejected);
}

#[test]
fn reports_incomplete_description() {
    let load_error = |source: &str| {
        let toml = format!("{PREAMBLE}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\n{source}", contest(""));
        let error = error(&[("election.toml", &toml), ("r.csv", "s,Vote 1,Vote 2,Name 1\n1,2,3,x\n")]);
        (error.line().unwrap_or(0), error.message().to_owned())
    };
    let line = |source: &str| load_error(source).0;
    assert_like(&load_error("columns = { station = \"s\" }\n").1, "@source-figures-missing()");
    assert_eq!(line("columns = { station = \"s\", votes = \"Vote 1\" }\n"), 13);
    assert_like(
        &load_error("columns = { station = \"s\" }\nfigures = { A = \"Votes*\" }\n").1,
        "@column-not-found(header=Votes*)",
    );
    assert_like(
        &load_error("columns = { station = \"s\", choice = \"Name *\", votes = \"Vote *\" }\n").1,
        "@no-column-matches(name=`Name *`, star=2)",
    );
    assert!(
        load_error("columns = { station = \"s\" }\naccounts = { valid = 2 }\nfigures = { A = 3 }\n")
            .1
            .contains("accounts")
    );
    assert_like(
        &load_error("columns = { station = \"s\" }\nfigures = { invalid = 2 }\n").1,
        "@no-options-in-files(id=c)",
    );
}

#[test]
fn rejects_too_many_columns_and_huge_names() {
    let toml = format!(
        "{PREAMBLE}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\nheader = 1\ncolumns = {{ station = \"No\" }}\nfigures = {{ \"*\" = \"2-\" }}\n",
        contest("")
    );
    let assert_too_large = |header: &str, row: &str| {
        let error = error(&[("election.toml", &toml), ("r.csv", &format!("No{header}\n1{row}\n"))]);
        assert_eq!((error.kind(), error.file()), (ErrorKind::TooLarge, "r.csv"));
    };
    let names: Vec<String> = (0..16_385).map(|column| format!(",c{column}")).collect();
    assert_too_large(&names.concat(), &",1".repeat(names.len()));
    assert_too_large(&format!(",a,{}", "b".repeat(5 << 20)), ",1,2");
}

#[test]
fn streaming_does_not_split_cells() {
    let remarks = ["x".repeat(400), format!("\"{}\"", "y\n".repeat(200))];
    for remark in remarks {
        let rows = (0..7000_u64).map(|row| {
            format!("{},{},{},{remark}\n", row / 2, if row % 2 == 0 { "Ann" } else { "Ben" }, row * 7 % 500)
        });
        let toml = format!(
            "{PREAMBLE}{}[[source]]\ncontest = \"c\"\nfiles = \"r.csv\"\n[source.columns]\nstation = \"Place\"\nchoice = \"Name\"\nvotes = \"Votes\"\n",
            contest("")
        );
        let text = format!("Place,Name,Votes,Remark\n{}", rows.collect::<String>());
        let folder = folder(&[("election.toml", &toml), ("r.csv", &text)]);
        let load_with =
            |threads| load(folder.path(), &Options { threads: Some(threads), ..Options::default() }).unwrap();
        let total = |first: u64| (first..7000).step_by(2).map(|row| row * 7 % 500).sum::<u64>();
        assert_eq!(sums(&load_with(2)), expected([("Ann", total(0)), ("Ben", total(1))]));
        assert!(load_with(2) == load_with(1), "the result depends on the thread count");
    }
}

#[test]
fn streamed_rejected_row_keeps_line_and_text() {
    let remark = "x".repeat(400);
    let mut rows: Vec<String> =
        (0..7000).map(|row| format!("{},{},{row},{remark}", row / 2, ["Ann", "Ben"][row % 2])).collect();
    rows.push("17,Ann,5,again".to_owned());
    let text = format!("\u{feff}Place,Name,Votes,Remark\r\n{}", rows.join("\r\n"));
    let loaded =
        load_described("files = \"r.csv\"\ncolumns = { station = 1, choice = 2, votes = 3 }", &[("r.csv", &text)]);
    let aside: Vec<_> = loaded.set_aside.iter().map(|row| (row.place.line, row.row.as_str())).collect();
    assert_eq!(aside, [(7002, "17,Ann,5,again")]);
    assert_eq!(sums(&loaded), expected([("Ann", 3499 * 3500), ("Ben", 3500 * 3500)]));
}

#[test]
fn row_cache_matches_full_parsing() {
    let mut seed = 11_u64;
    let mut random_below = |bound: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        usize::try_from(seed >> 33).unwrap() % bound
    };
    let odd_cells = ["", " 7", "7x", "\"7\"", "7,", "99999999999999999999", "\"a\nb\"", "Total", "Ann", "7\r", "7\n"];
    for _ in 0..60 {
        let mut text = String::from("Size,Place,Name,Votes,More\n");
        for row in 0..90 {
            let name = ["Ann", "\"Ben, Jr\"", "Cid"][row % 3].to_owned();
            let mut cells = [
                (row / 9).to_string(),
                format!("P{}", row / 3),
                name,
                random_below(900).to_string(),
                ["1", "x", ""][row % 3].to_owned(),
            ];
            if random_below(9) == 0 {
                odd_cells[random_below(odd_cells.len())].clone_into(&mut cells[random_below(5)]);
            }
            text += &(cells.join(",") + ["\n", "\r\n"][random_below(2)]);
        }
        // Setting `lines` turns off the row cache, so every row is parsed.
        let [cached, parsed] = ["", "lines = \"2-\""].map(|lines| {
let source = format!("files = \"r.csv\"\n{lines}\ndrop = {{ Name = \"Total\" }}\ncolumns = {{ station = 2, choice = 3, votes = 4 }}");
let mut loaded = load_described(&source, &[("r.csv", &text)]);
loaded.sources.retain(|source| source.path == "r.csv");
loaded });
        assert!(cached == parsed, "{text}");
    }
}

#[test]
fn minimal_profile_sums_column_range() {
    let folder = folder(&[("r.csv", "Name,North,South\nAnn,5,7\nBen,11,2\n")]);
    let profile = b"[[source]]\ncolumns = { choice = \"Name\", votes = \"2-3\" }";
    let loaded = load_by_profile(
        ("p.toml", profile),
        &[(InputPath::on_disk(&folder.path().join("r.csv")), "r.csv".to_owned())],
        &Options::default(),
    );
    assert_eq!(sums(&loaded.unwrap()), expected([("Ann", 12), ("Ben", 13)]));
}
