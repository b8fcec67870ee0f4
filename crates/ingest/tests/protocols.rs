//! Tests which protocol rows are counted, which are rejected, and the locations reported.

use crate::folder::{LISTS, WIDE, findings, folder, folder_from_bytes, lists, lists_from_bytes, loaded, rows, votes};
use saylau_ingest::{Loaded, Options, load};
use saylau_tally::count::Account;
use saylau_tally::finding::Severity;
use saylau_tally::outcome::Value;

/// Returns the first value with this name among the findings.
fn finding_value(loaded: &Loaded, name: &str) -> Value {
    loaded.findings.iter().find_map(|finding| finding.values.get(name)).unwrap().clone()
}

/// Asserts that a bad `row` between two good rows is the only one rejected, with the given code and column.
fn assert_only_row_rejected(row: &str, code: &str, column: u64) {
    let loaded = lists(&format!("station,a,b,c\n1,10,20,30\n{row}\n3,1,2,3\n"));
    assert_eq!(findings(&loaded), [(code, 3, column)], "{row}");
    assert_eq!(votes(&loaded), [11, 22, 33], "{row}");
    assert_eq!(rows(&loaded, "p.csv"), (3, 2, 1), "{row}");
    assert_eq!((loaded.set_aside[0].row.as_str(), loaded.set_aside[0].place.line), (row, 3));
    assert_eq!(loaded.set_aside[0].code, code);
}

#[test]
fn rejects_row_with_invalid_number() {
    assert_only_row_rejected("2,4l2,5,6", "votes-not-a-number", 3);
    assert_only_row_rejected("2,4,-5,6", "votes-not-a-number", 5);
    assert_only_row_rejected("2,4,5,1e9", "votes-not-a-number", 7);
    assert_only_row_rejected("2,4,5,98765432109876543210", "votes-too-large", 7);
    assert_only_row_rejected("2,4,\"1 000\",6", "votes-written-otherwise", 5);
    assert_only_row_rejected("2,4,5.0,6", "votes-written-otherwise", 5);
    assert_only_row_rejected("2,4,5\0,6", "votes-not-a-number", 5);
    assert_only_row_rejected("2,4,٥,6", "votes-not-a-number", 5);
}

#[test]
fn rejects_row_with_empty_required_cell() {
    assert_only_row_rejected("2,4,,6", "cell-empty", 5);
    assert_only_row_rejected(",4,5,6", "cell-empty", 1);
}

#[test]
fn ignores_blank_rows() {
    let loaded = lists("station,a,b,c\n1,10,20,30\n,,,\n, ,,,,\n3,1,2,3\n");
    assert_eq!((findings(&loaded), rows(&loaded, "p.csv")), (Vec::new(), (2, 2, 0)));
}

#[test]
fn shared_unused_columns_are_reported_once() {
    let toml = format!("{LISTS}{WIDE}").replace("\"p.csv\"", "\"p-*.csv\"");
    let csv = |station: u64| format!("station,a,b,c,seats\n{station},1,2,3,4\n");
    let files = [("election.toml", toml), ("p-1.csv", csv(1)), ("p-2.csv", csv(2)), ("p-3.csv", csv(3))];
    let loaded = crate::folder::loaded(&files.each_ref().map(|(name, text)| (*name, text.as_str())));
    assert_eq!(findings(&loaded), [("columns-unused", 1, 0)]);
    assert_eq!(finding_value(&loaded, "files"), Value::Number(3));
}

#[test]
fn rejects_row_of_wrong_length() {
    assert_only_row_rejected("2,4,5", "row-length", 0);
    assert_only_row_rejected("2,4,5,6,7", "row-length", 0);
    let loaded = lists("station,a,b,c\n1,2,3\n");
    let finding = loaded.findings.iter().find(|finding| finding.code == "row-length").unwrap();
    assert_eq!((&finding.values["cells"], &finding.values["expected"]), (&Value::Number(3), &Value::Number(4)));
}

#[test]
fn duplicate_station_keeps_first() {
    assert_only_row_rejected("1,4,5,6", "station-repeated", 1);
    let loaded = lists("station,a,b,c\n1,10,20,30\n1,4,5,6\n");
    assert_eq!(finding_value(&loaded, "first"), Value::Text("p.csv:2".to_owned()));
}

#[test]
fn names_allow_newlines_but_not_control_characters() {
    let broken = lists("station,a,b,c\n1,10,20,30\n\"2\n3\",4,5,6\n4,1,2,3\n");
    assert_eq!((findings(&broken).len(), votes(&broken)), (0, vec![15, 27, 39]));
    let loaded = lists("station,a,b,c\n1,10,20,30\n2\u{7}3,4,5,6\n4,1,2,3\n");
    assert_eq!(findings(&loaded), [("name-unusable", 3, 1)]);
    assert_eq!(finding_value(&loaded, "column"), Value::Text("station".to_owned()));
}

#[test]
fn non_utf8_row_is_quoted_lossily() {
    let loaded = lists_from_bytes(b"station,a,b,c\n1,10,20,30\n\xd0,4,5,6\n3,1,2,3\n");
    assert_eq!(findings(&loaded), [("row-not-utf8", 3, 0)]);
    assert_eq!(loaded.set_aside[0].row, "\u{fffd},4,5,6");
    assert_eq!(votes(&loaded), [11, 22, 33]);
}

#[test]
fn unclosed_quote_rejects_rest_of_file() {
    let loaded = lists("station,a,b,c\n1,10,20,30\n\"2,4,5,6\n3,1,2,3\n");
    assert_eq!(findings(&loaded), [("quote-unclosed", 3, 0)]);
    assert_eq!(loaded.set_aside[0].row, "\"2,4,5,6\n3,1,2,3");
    assert_eq!(rows(&loaded, "p.csv"), (2, 1, 1));
}

#[test]
fn locations_handle_multiline_and_cyrillic_cells() {
    let toml = format!("{LISTS}{WIDE}");
    let csv = "station,name,a,b,c\n1,\"Мектеп\n№ 1\",1,2,3\n2,\"Мектеп\n№ 2\",4l2,5,6\n3,Үй,7,8,х\n";
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", csv)]);
    assert_eq!(findings(&loaded), [("votes-not-a-number", 5, 6), ("votes-not-a-number", 6, 10)]);
    assert_eq!(loaded.set_aside[0].place.line, 4);
    assert_eq!(votes(&loaded), [1, 2, 3]);
}

#[test]
fn ignores_bom_line_endings_and_whitespace() {
    let plain = lists("station,a,b,c\n1,10,20,30\n2,4,5,6\n");
    for csv in [
        "\u{feff}station,a,b,c\n1,10,20,30\n2,4,5,6\n",
        "station,a,b,c\r\n1,10,20,30\r\n2,4,5,6\r\n",
        "station,a,b,c\n1,10,20,30\n2,4,5,6",
        "station,a,b,c\n\n\n1,10,20,30\n\n2,4,5,6\n\n",
        " station , a,b ,c\n 1 , 10,20 ,30\n2,4,5,6\n",
        "\"station\",\"a\",\"b\",\"c\"\n\"1\",\"10\",\"20\",\"30\"\n\"2\",\"4\",\"5\",\"6\"\n",
        "c,x,b,a,station,y\n30,,20,10,1,\n6,,5,4,2,\n",
    ] {
        let loaded = lists(csv);
        assert_eq!((&loaded.counts, &loaded.findings), (&plain.counts, &plain.findings), "{csv:?}");
        assert_eq!(rows(&loaded, "p.csv"), (2, 2, 0));
    }
}

#[test]
fn line_numbers_handle_blank_lines_and_crlf() {
    let loaded = lists("station,a,b,c\r\n\r\n1,10,20,30\r\n\r\n2,4,x,6\r\n");
    assert_eq!(findings(&loaded), [("votes-not-a-number", 5, 5)]);
}

#[test]
fn bom_does_not_shift_column() {
    let toml =
        format!("{LISTS}{WIDE}header_rows = 0\n").replace("\"station\"", "1") + "options = { a = 2, b = 3, c = 4 }\n";
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", "\u{feff}1,x,20,30\n2,4,5,6\n")]);
    assert_eq!(findings(&loaded), [("votes-not-a-number", 1, 3)]);
}

#[test]
fn header_only_file_leaves_contest_empty() {
    let loaded = lists("station,a,b,c\n");
    assert_eq!(findings(&loaded), [("contest-without-rows", 0, 0)]);
    assert_eq!(rows(&loaded, "p.csv"), (0, 0, 0));
}

#[test]
fn reads_other_delimiters() {
    for (name, separator) in [(";", ";"), ("tab", "\t"), ("|", "|")] {
        let toml = format!("{LISTS}{WIDE}delimiter = \"{name}\"\n");
        let csv = "station,a,b,c\n1,10,20,30\n2,x,5,6\n".replace(',', separator);
        let loaded = loaded(&[("election.toml", &toml), ("p.csv", &csv)]);
        assert_eq!((votes(&loaded), findings(&loaded)), (vec![10, 20, 30], vec![("votes-not-a-number", 3, 3)]));
    }
}

#[test]
fn summed_account_requires_every_cell() {
    let toml = format!("{LISTS}{WIDE}accounts = {{ issued = [\"early\", \"inside\"], invalid = \"invalid\" }}\n");
    let csv = "station,early,inside,invalid,a,b,c\n1,1,2,3,10,20,30\n2,4,,5,1,1,1\n3,6,7,,1,1,1\n";
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", csv)]);
    let account = |station: usize, account| loaded.counts[0].stations[station].count.account(account);
    assert_eq!((account(0, Account::Issued), account(0, Account::Invalid)), (Some(3), Some(3)));
    assert_eq!((account(1, Account::Issued), account(1, Account::Invalid)), (None, Some(5)));
    assert_eq!((account(2, Account::Issued), account(2, Account::Invalid)), (Some(13), None));
}

#[test]
fn account_columns_are_detected_by_name() {
    let loaded = lists("station,in_boxes,invalid,a,b,c\n1,61,1,10,20,30\n2,9,2,1,2,3\n");
    assert_eq!(findings(&loaded), [("boxes-not-accounted", 3, 3)]);
    assert_eq!(loaded.findings[0].values["difference"], Value::Number(1));
    assert_eq!(rows(&loaded, "p.csv"), (2, 2, 0));
}

#[test]
fn rejects_row_whose_account_sum_overflows() {
    let toml = format!("{LISTS}{WIDE}accounts = {{ issued = [\"x\", \"y\"] }}\n");
    let csv = format!("station,x,y,a,b,c\n1,{},1,1,2,3\n", u64::MAX);
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", &csv)]);
    assert_eq!(findings(&loaded), [("contest-without-rows", 0, 0), ("votes-too-large", 2, 24)]);
}

#[test]
fn empty_votes_can_mean_zero() {
    let toml = format!("{LISTS}{WIDE}empty_votes = \"zero\"\n");
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", "station,a,b,c\n1,,20,\n")]);
    assert_eq!(votes(&loaded), [0, 20, 0]);
    assert_eq!(findings(&loaded), [("option-without-votes", 0, 0), ("option-without-votes", 0, 0)]);
}

#[test]
fn reads_duplicate_headers_by_position() {
    let toml = format!("{LISTS}{WIDE}header_rows = 2\noptions = {{ a = 2, b = 3, c = 4 }}\n");
    let csv = "Лист 1,,,\nstation,votes,votes,votes\n1,10,20,30\n";
    assert_eq!(votes(&loaded(&[("election.toml", &toml), ("p.csv", csv)])), [10, 20, 30]);
}

#[test]
fn station_name_can_span_columns() {
    let toml = format!("{LISTS}{WIDE}").replace("columns.station = \"station\"", "columns.station = [\"region\", 2]");
    let csv = "region,uik,a,b,c\nAKM,1,1,2,3\nAST,1,1,2,3\nAKM,,1,2,3\n";
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", csv)]);
    let names: Vec<&str> = loaded.counts[0].stations.iter().map(|station| station.station.as_str()).collect();
    assert_eq!(names, ["AKM/1", "AST/1"]);
    assert_eq!(findings(&loaded), [("cell-empty", 4, 5)]);
}

#[test]
fn unlisted_regions_are_discovered_and_sorted() {
    let toml = format!("{LISTS}{WIDE}columns.region = \"region\"\n");
    let csv = "station,region,a,b,c\n1,R10,1,2,3\n2,R9,1,2,3\n3,,1,2,3\n";
    let found = loaded(&[("election.toml", &toml), ("p.csv", csv)]);
    let names: Vec<&str> = found.election.regions.iter().map(|region| region.id.as_str()).collect();
    assert_eq!(names, ["R9", "R10"]);
    assert_eq!(findings(&found), [("stations-without-region", 0, 0)]);

    let listed = format!("{toml}[[region]]\nid = \"R10\"\n");
    let listed = loaded(&[("election.toml", &listed), ("p.csv", csv)]);
    assert_eq!(findings(&listed), [("stations-without-region", 0, 0), ("region-unknown", 3, 3)]);
}

/// Returns the `election.toml` of the list election in the long layout.
fn long_toml(extra: &str) -> String {
    format!(
        r#"{LISTS}
[[source]]
kind = "protocols"
layout = "long"
files = ["*.csv"]
contest = "lists"
{extra}
columns = {{ station = "station", option = "party", votes = "votes" }}
choices = {{ "Отан" = "a", "бүлінген" = "invalid" }}
"#
    )
}

#[test]
fn reads_long_layout() {
    let csv = "station,party,votes\n1,Отан,10\n1,b,20\n2,c,6\n1,c,30\n1,бүлінген,1\n2,a,4\n2,invalid,\n2,b,5\n";
    let loaded = loaded(&[("election.toml", &long_toml("")), ("p.csv", csv)]);
    assert_eq!(votes(&loaded), [14, 25, 36]);
    assert_eq!(loaded.counts[0].stations[0].count.account(Account::Invalid), Some(1));
    assert_eq!(loaded.counts[0].stations[1].count.account(Account::Invalid), None);
    assert_eq!((findings(&loaded), rows(&loaded, "p.csv")), (vec![], (8, 8, 0)));
}

#[test]
fn duplicate_figure_keeps_first() {
    let item = "station,party,votes\n1,a,10\n1,b,20\n1,c,30\n1,invalid,1\n";
    let two = "station,party,votes\n1,b,20\n1,бүлінген,7\n";
    let loaded = loaded(&[("election.toml", &long_toml("")), ("1.csv", item), ("2.csv", two)]);
    assert_eq!(findings(&loaded), [("figure-repeated", 2, 0), ("figure-repeated", 3, 0)]);
    assert_eq!(finding_value(&loaded, "first"), Value::Text("1.csv:3".to_owned()));
    assert_eq!((votes(&loaded), rows(&loaded, "2.csv")), (vec![10, 20, 30], (2, 0, 2)));
}

#[test]
fn rejects_incomplete_station_entirely() {
    let csv = "station,party,votes\n1,a,10\n1,b,20\n1,c,30\n2,a,1\n2,b,x\n2,c,3\n3,a,1\n3,z,1\n3,b,5\n3,c,6\n";
    let loaded = loaded(&[("election.toml", &long_toml("")), ("p.csv", csv)]);
    // The unreadable figure is reported once, and not also as missing.
    assert_eq!(findings(&loaded), [("votes-not-a-number", 6, 5), ("option-unknown", 9, 3)]);
    assert_eq!((votes(&loaded), rows(&loaded, "p.csv")), (vec![11, 25, 36], (10, 6, 4)));
}

#[test]
fn missing_rows_can_mean_zero() {
    let csv = "station,party,votes\n1,a,10\n1,b,\n";
    let loaded = loaded(&[("election.toml", &long_toml("empty_votes = \"zero\"")), ("p.csv", csv)]);
    assert_eq!((votes(&loaded), rows(&loaded, "p.csv")), (vec![10, 0, 0], (2, 2, 0)));
}

#[test]
fn later_file_adds_all_parts_of_a_figure_or_none() {
    let toml = long_toml("").replace("votes = \"votes\"", "votes = \"votes\", parts = \"way\"");
    let one = "station,party,way,votes\n1,a,post,1\n1,b,post,2\n1,c,post,3\n1,invalid,post,4\n";
    let two = "station,way,party,votes\n1,box,a,10\n1,post,Отан,20\n1,box,b,30\n1,box,invalid,\n";
    let loaded = loaded(&[("election.toml", &toml), ("1.csv", one), ("2.csv", two)]);
    assert_eq!(findings(&loaded), [("figure-repeated", 2, 0)]);
    assert_eq!((votes(&loaded), rows(&loaded, "2.csv")), (vec![1, 32, 3], (4, 2, 2)));
    assert_eq!(loaded.counts[0].stations[0].count.account(Account::Invalid), None);
}

#[test]
fn conflicting_region_is_reported_before_figures_and_once_per_later_file() {
    let toml = long_toml("").replace("votes = \"votes\"", "votes = \"votes\", region = \"region\"");
    let one = "station,region,party,votes\n1,N,a,1\n1,S,b,x\n1,N,b,2\n1,N,c,3\n";
    let two = "station,region,party,votes\n1,S,a,4\n1,S,b,5\n";
    let loaded = loaded(&[("election.toml", &toml), ("1.csv", one), ("2.csv", two)]);
    assert_eq!(findings(&loaded), [("region-differs", 3, 1), ("region-differs", 2, 0)]);
    assert_eq!((votes(&loaded), rows(&loaded, "2.csv")), (vec![1, 2, 3], (2, 0, 2)));
}

/// An election with two constituencies: `1` with options a and b, and `2` with b and c.
const CONSTITUENCIES: &str = r#"id = "test"
date = 2004-09-19
title = "Test"
[[contest]]
id = "deputies"
kind = "maslikhat"
[[contest.constituency]]
id = "1"
option = [{ id = "a" }, { id = "b" }]
[[contest.constituency]]
id = "2"
option = [{ id = "b" }, { id = "c" }]
[[source]]
kind = "protocols"
layout = "wide"
files = ["p.csv"]
contest = "deputies"
columns = { station = "station", constituency = "okrug" }
"#;

#[test]
fn each_constituency_has_its_own_ballot_paper() {
    let csv = "station,okrug,a,b,c\n1,1,10,20,\n2,2,0,5,6\n3,2,1,5,6\n4,3,1,1,1\n5,,1,1,1\n";
    let loaded = loaded(&[("election.toml", CONSTITUENCIES), ("p.csv", csv)]);
    let sums = loaded.counts[0].sums().unwrap().constituencies;
    let sums: Vec<_> = sums.into_iter().map(|(id, count)| (id.to_string(), count.votes)).collect();
    assert_eq!(sums, [("1".to_owned(), vec![10, 20]), ("2".to_owned(), vec![5, 6])]);
    let expected = [("option-not-on-ballot", 4, 5), ("constituency-unknown", 5, 3), ("cell-empty", 6, 3)];
    assert_eq!(findings(&loaded), expected);
}

#[test]
fn reports_constituency_without_stations() {
    let loaded = loaded(&[("election.toml", CONSTITUENCIES), ("p.csv", "station,okrug,a,b,c\n1,1,10,20,\n")]);
    assert_eq!(findings(&loaded), [("constituency-without-stations", 0, 0)]);
    assert_eq!(loaded.findings[0].values["constituency"], Value::Text("2".to_owned()));
}

#[test]
fn discovered_constituencies_sort_naturally() {
    let toml = r#"id = "test"
date = 2004-09-19
title = "Test"
[[contest]]
id = "deputies"
kind = "maslikhat"
constituencies = "as-found"
option = [{ id = "a" }]
[[source]]
kind = "protocols"
layout = "wide"
files = ["p.csv"]
contest = "deputies"
columns = { station = "station", constituency = "okrug", region = "region" }
"#;
    let csv = "station,okrug,region,a\n1,10,R,1\n2,9,R,2\n3,9,S,3\n";
    let loaded = loaded(&[("election.toml", toml), ("p.csv", csv)]);
    let found = &loaded.election.contests[0].constituencies;
    let ids: Vec<_> = found.iter().map(|item| (item.id.as_str(), item.region.as_ref().map(AsRef::as_ref))).collect();
    assert_eq!(ids, [("9", None), ("10", Some("R"))]);
    assert_eq!(found[0].options[0].id.as_str(), "a");
}

#[test]
fn reads_contest_from_column() {
    let toml = LISTS.to_owned()
        + r#"
[[contest]]
id = "president"
kind = "president"
option = [{ id = "x" }, { id = "y" }]
[[source]]
kind = "protocols"
layout = "wide"
files = ["p.csv"]
columns = { station = "station", contest = "contest" }
"#;
    let csv = "station,contest,a,b,c,x,y\n1,lists,1,2,3,,\n1,president,,,,9,4\n1,mayor,,,,9,4\n";
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", csv)]);
    assert_eq!(loaded.counts[1].stations[0].count.votes, [9, 4]);
    assert_eq!((votes(&loaded), findings(&loaded)), (vec![1, 2, 3], vec![("contest-unknown", 4, 3)]));
}

#[test]
fn shared_file_is_read_once() {
    let toml = LISTS.to_owned()
        + r#"
[[contest]]
id = "president"
kind = "president"
option = [{ id = "x" }]
"# + WIDE
        + &WIDE.replace("\"lists\"", "\"president\"");
    let loaded = loaded(&[("election.toml", &toml), ("p.csv", "station,a,b,c,x\n1,1,2,3,9\n2,4,5,6,?\n")]);
    assert_eq!((votes(&loaded), loaded.counts[1].stations.len()), (vec![5, 7, 9], 1));
    assert_eq!(rows(&loaded, "p.csv"), (2, 1, 1));
    assert_eq!(loaded.sources.len(), 2);
}

#[test]
fn every_file_is_listed_with_its_digest() {
    let toml = format!("{LISTS}{WIDE}");
    let dir = folder(&[("election.toml", &toml), ("p.csv", "station,a,b,c\n1,1,2,3\n")]);
    let loaded = load(dir.path(), &Options::default()).unwrap();
    let paths: Vec<&str> = loaded.sources.iter().map(|source| source.path.as_str()).collect();
    assert_eq!(paths, ["election.toml", "p.csv"]);
    // The digest was computed with `sha256sum`.
    let digest = "a426fc17c506f332d62e137e76c13f12e30609da024085b9c5cfaebcb1c06bd5";
    assert_eq!((loaded.sources[1].sha256.as_str(), loaded.sources[1].bytes), (digest, 22));
}

#[test]
fn progress_sums_to_file_size() {
    use std::sync::atomic::{AtomicU64, Ordering};
    let toml = format!("{LISTS}{WIDE}");
    let dir = folder_from_bytes(&[("election.toml", toml.as_bytes()), ("p.csv", b"station,a,b,c\n1,1,2,3\n")]);
    let read = AtomicU64::new(0);
    let progress = |bytes| {
        read.fetch_add(bytes, Ordering::Relaxed);
    };
    load(dir.path(), &Options { threads: Some(1), progress: Some(&progress), ..Options::default() }).unwrap();
    assert_eq!(read.into_inner(), 22);
}

#[test]
fn reports_unverifiable_votes() {
    let codes = |loaded: &Loaded| loaded.findings.iter().map(|item| item.code.clone()).collect::<Vec<_>>();
    assert_eq!(codes(&lists("station,a,b,c\n1,1,2,3\n")), ["votes-unchecked"]);
    // It is enough for one station to report `in_boxes` or `valid`. Other accounts do not bound the votes.
    assert_eq!(codes(&lists("station,in_boxes,a,b,c\n1,6,1,2,3\n2,,1,2,3\n")), [""; 0]);
    assert_eq!(codes(&lists("station,valid,a,b,c\n1,6,1,2,3\n")), [""; 0]);
    assert_eq!(codes(&lists("station,invalid,a,b,c\n1,6,1,2,3\n")), ["votes-unchecked"]);
}

#[test]
fn unused_columns_are_reported_once_per_file() {
    let csv = "station,id,url,note,total,share,a,b,c,seats\n1,7,http://x,,6,1.5,1,2,3,4\n2,8,9,,x,2,1,2,3,4\n3,,,,6,,1,2,3,\n";
    let loaded = lists(csv);
    assert_eq!(findings(&loaded), [("columns-unused", 1, 0)]);
    assert_eq!(finding_value(&loaded, "columns"), Value::Text("total, seats".to_owned()));
    // A column counts as used if either source of the file uses it.
    let again = WIDE.replace("contest = \"lists\"", "contest = \"lists\"\nuse = \"check\"");
    let toml = format!("{LISTS}{WIDE}{again}accounts = {{ valid = \"total\" }}\n");
    let loaded = crate::folder::loaded(&[("election.toml", &toml), ("p.csv", "station,total,x,a,b,c\n1,6,6,1,2,3\n")]);
    assert_eq!(finding_value(&loaded, "columns"), Value::Text("x".to_owned()));
}

#[test]
fn lists_at_most_twenty_unused_columns() {
    let names: Vec<String> = (1..=21).map(|number| format!("n{number}")).collect();
    let csv = format!("station,a,b,c,{}\n1,1,2,3{}\n", names.join(","), ",5".repeat(21));
    let listed = format!("{}, …", names[..20].join(", "));
    assert_eq!(finding_value(&lists(&csv), "columns"), Value::Text(listed));
}

/// Returns the severity of the finding that an extra column with this `header` may contain votes. The first column
/// names the station.
fn may_be_votes(header: &str, rows: &str, extra: &str) -> Option<Severity> {
    let toml = format!(
        "id = \"t\"\ndate = 2024-06-09\ntitle = \"T\"\n[[contest]]\nid = \"lists\"\nkind = \"custom\"\nrule = {{ rule = \"plurality\", seats = 1 }}\noption = [{{ id = \"a\" }}, {{ id = \"b\" }}]\n{WIDE}{extra}"
    );
    let csv = format!("station,{header},a,b,valid\n{rows}");
    let loaded = crate::folder::loaded(&[("election.toml", &toml), ("p.csv", &csv)]);
    let found = loaded.findings.iter().find(|finding| finding.code == "columns-may-be-votes");
    found.map(|finding| finding.severity)
}

#[test]
fn unused_column_blocks_if_it_could_change_winner() {
    let rows = "1,31,20,10,\n2,12,20,10,\n3,42,20,10,\n";
    assert_eq!(may_be_votes("Village Voice", rows, ""), Some(Severity::Blocking));
    let few = "1,11,20,10,\n2,1,20,10,\n3,12,20,10,\n";
    assert_eq!(may_be_votes("Village Voice", few, ""), Some(Severity::Warning));
    // The column is declared not to be votes.
    assert_eq!(may_be_votes("Village Voice", rows, "not_votes = 2\n"), None);
    let accepted = "[[acceptance]]\ncode = \"columns-unused\"\nauthor = \"The commission\"\ndate = 2024-06-10\nreason = \"Inhabitants.\"\n";
    assert_eq!(may_be_votes("Village Voice", rows, accepted), None);
}

#[test]
fn non_vote_column_does_not_block() {
    let rows = "1,31,20,10,\n2,12,20,10,\n3,42,20,10,\n";
    for header in ["Turnout %", "Registered voters", "Code", "Явка"] {
        assert_eq!(may_be_votes(header, rows, ""), None, "{header}");
    }
    // The column cannot be votes if all valid ballots are accounted for, if it is the sum of the votes, or if it is
    // sorted like a code.
    let accounted = "1,31,20,10,30\n2,12,20,10,30\n3,42,20,10,30\n";
    assert_eq!(may_be_votes("x", accounted, ""), None);
    assert_eq!(may_be_votes("x", "1,30,20,10,\n2,31,20,11,\n3,7,5,2,\n", ""), None);
    assert_eq!(may_be_votes("x", "1,101,2,1,\n2,102,2,1,\n3,103,2,1,\n4,107,2,1,\n5,109,2,1,\n", ""), None);
}
