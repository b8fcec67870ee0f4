//! Tests that corrections are applied in order and that invalid ones are reported at their cell.

use crate::folder::{LISTS, WIDE, folder};
use saylau_ingest::{Loaded, Options, load};
use saylau_sources::error::Error;
use saylau_tally::count::Account;
use saylau_testing::assert_like;

const HEADER: &str = "date,author,reason,contest,station,figure,old,new\n";

fn read(corrections: &str) -> Result<Loaded, Error> {
    let source = "accounts.in_boxes = \"in_boxes\"\naccounts.invalid = \"invalid\"\n";
    let toml = format!("{LISTS}[corrections]\nfile = \"corrections.csv\"\n{WIDE}{source}");
    let protocols = "station,in_boxes,invalid,a,b,c\n1,10,1,2,3,4\n2,,2,5,6,7\n";
    let dir = folder(&[("election.toml", toml.as_str()), ("p.csv", protocols), ("corrections.csv", corrections)]);
    load(dir.path(), &Options::default())
}

#[test]
fn corrections_are_applied_in_order() {
    let rows = "2004-09-21,Commission,recount,lists,1,a,2,3\n\
                2004-09-21,Commission,recount,lists,1,b,3,2\n\
                2004-09-22,Court,second recount,lists,1,a,3,1\n\
                2004-09-22,Court,second recount,lists,1,invalid,1,3\n\
                2004-09-23,Commission,the line was found,lists,2,in_boxes,,20\n";
    let loaded = read(&format!("{HEADER}{rows}")).unwrap();
    let stations = &loaded.counts[0].stations;
    assert_eq!(stations[0].count.votes, [1, 2, 4]);
    assert_eq!(stations[0].count.account(Account::Invalid), Some(3));
    assert_eq!(stations[1].count.account(Account::InBoxes), Some(20));
    let applied = loaded.corrections.unwrap();
    assert_eq!(
        applied.iter().map(|correction| (correction.line, correction.old, correction.new)).collect::<Vec<_>>(),
        [
            (2, Some(2), Some(3)),
            (3, Some(3), Some(2)),
            (4, Some(3), Some(1)),
            (5, Some(1), Some(3)),
            (6, None, Some(20)),
        ]
    );
    let source = loaded.sources.iter().find(|source| source.path == "corrections.csv").unwrap();
    assert_eq!((source.rows_read, source.rows_counted), (5, 5));
    assert!(!loaded.findings.iter().any(|finding| finding.code == "boxes-not-accounted"), "{:?}", loaded.findings);
}

#[test]
fn header_only_file_changes_nothing() {
    let loaded = read(HEADER).unwrap();
    assert_eq!(loaded.corrections, Some(Vec::new()));
    assert_eq!(loaded.counts[0].stations[0].count.votes, [2, 3, 4]);
}

#[test]
fn rejects_invalid_correction_with_location() {
    let with_row = |row: &str| format!("{HEADER}{row}\n");
    let cases = [
        (String::new(), None, "@file-empty()"),
        ("date,author\n".to_owned(), Some((1, 1)), "@column-not-found(header=reason)"),
        (format!("{},note\n", HEADER.trim_end()), Some((1, 51)), "@unknown-column()"),
        (with_row("2004-09-21,C,r,lists,1,a,9,3"), Some((2, 26)), "@correction-old-figure-differs(current=2, old=9)"),
        (with_row("2004-09-21,C,r,lists,1,a,2,2"), Some((2, 28)), "@correction-changes-nothing()"),
        (with_row("2004-09-21,C,r,lists,1,a,2,-1"), Some((2, 28)), "@cell-not-integer(cell=-1)"),
        (with_row("2004-09-21,C,r,lists,1,a,2,"), Some((2, 28)), "@votes-empty()"),
        (
            with_row("2004-09-21,C,r,lists,1,a,2,99999999999999999999"),
            Some((2, 28)),
            "@cell-not-integer(cell=99999999999999999999)",
        ),
        (
            with_row("2004-09-21,C,r,lists,1,in_boxes,,10"),
            Some((2, 33)),
            "@correction-old-figure-differs(current=10, old=@correction-not-reported())",
        ),
        (
            with_row("2004-09-21,C,r,lists,3,a,2,3"),
            Some((2, 22)),
            "@named-item-not-found(what=@noun-counted-station(), name=3)",
        ),
        (with_row("2004-09-21,C,r,list,1,a,2,3"), Some((2, 16)), "@item-not-found(what=contest, name=list)"),
        (
            with_row("2004-09-21,C,r,lists,1,z,2,3"),
            Some((2, 24)),
            "@named-item-not-found(what=@noun-option-or-account(), name=z)",
        ),
        (with_row("21.09.2004,C,r,lists,1,a,2,3"), Some((2, 1)), "@invalid-date(date=21.09.2004)"),
        (with_row("2004-09-21,,r,lists,1,a,2,3"), Some((2, 12)), "@correction-field-missing(column=author)"),
        (with_row("2004-09-21,C,…,lists,1,a,2,3"), Some((2, 14)), "@correction-field-missing(column=reason)"),
        (with_row("2004-09-21,C,r,lists,1,a,2"), Some((2, 1)), "@row-cell-count(cells=7, expected=8)"),
        (with_row("2004-09-21,C,\"r,lists,1,a,2,3"), Some((2, 1)), "@quote-unclosed()"),
    ];
    for (corrections, place, message) in cases {
        let error = read(&corrections).unwrap_err();
        assert_like(error.message(), message);
        assert_eq!(error.line().zip(error.column()), place, "{corrections}{error:?}");
        assert_eq!(error.file(), "corrections.csv");
    }
}

#[test]
fn missing_corrections_file_is_reported_with_location() {
    let toml = format!("{LISTS}[corrections]\nfile = \"none.csv\"\n{WIDE}");
    let dir = folder(&[("election.toml", toml.as_str()), ("p.csv", "station,a,b,c\n1,1,2,3\n")]);
    let error = load(dir.path(), &Options::default()).unwrap_err();
    assert_eq!(error.file(), "election.toml");
    assert_eq!(error.line(), Some(LISTS.lines().count() + 2));
}

/// Loads a table of totals whose unreadable cells may be corrected. Each row of `corrections` begins at the station.
fn read_unreadable(columns: &str, table: &str, corrections: &[&str]) -> Result<Loaded, Error> {
    let source = format!(
        "[[source]]\nfiles = \"p.csv\"\ncontest = \"lists\"\n[source.columns]\nstation = \"station\"\n{columns}"
    );
    let toml = format!("{LISTS}[corrections]\nfile = \"c.csv\"\nunreadable_cells = true\n{source}");
    let rows = corrections.iter().fold(HEADER.to_owned(), |rows, row| rows + "2004-09-21,C,r,lists," + row + "\n");
    load(folder(&[("election.toml", toml.as_str()), ("p.csv", table), ("c.csv", &rows)]).path(), &Options::default())
}

fn unreadable_lines(loaded: &Loaded) -> Vec<u64> {
    let findings = loaded.findings.iter().filter(|finding| finding.lacks_figures());
    findings.map(|finding| finding.place.as_ref().unwrap().line).collect()
}

#[test]
fn unreadable_cell_blocks_until_it_is_corrected() {
    let read = |corrections| {
        let columns = "[source.figures]\na = \"a\"\nb = \"b\"\nc = \"c\"\n";
        read_unreadable(columns, "station,a,b,c\n1,4O,4O,3\n2,O,6,7\n", corrections)
    };
    assert_eq!(unreadable_lines(&read(&["1,b,4O,46"]).unwrap()), [2, 3]);
    assert_eq!(unreadable_lines(&read(&["1,a,0,40", "1,b,4O,46", "2,a,O,0"]).unwrap()), [2]);
    let loaded = read(&["1,b,4O,46", "1,a,4O,40", "2,a,O,0"]).unwrap();
    assert_eq!(unreadable_lines(&loaded), [0; 0]);
    let votes: Vec<_> = loaded.counts[0].stations.iter().map(|station| station.count.votes.clone()).collect();
    assert_eq!(votes, [[40, 46, 3], [0, 6, 7]]);
    assert_eq!(loaded.corrections.unwrap()[0].unreadable.as_deref(), Some("4O"));
    for (wrong, line) in [(&["1,c,4O,40"][..], 2), (&["2,a,4O,40"], 2), (&["1,a,4O,40", "1,a,4O,40"], 3)] {
        assert_eq!(read(wrong).unwrap_err().line(), Some(line), "{wrong:?}");
    }
}

#[test]
fn corrected_cell_is_added_to_other_parts_of_figure() {
    let columns = "choice = \"list\"\nvotes = \"votes\"\nparts = \"way\"\n";
    let table = "station,way,list,votes\n1,day,a,100\n1,post,a,4O\n1,day,b,4O\n1,day,c,7\n";
    let loaded = read_unreadable(columns, table, &["1,a,4O,40"]).unwrap();
    assert_eq!((&loaded.counts[0].stations[0].count.votes[..], unreadable_lines(&loaded)), (&[140, 0, 7][..], vec![4]));
}
