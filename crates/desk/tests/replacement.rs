//! The protocol of a result that replaces another names what changed, and nothing else.

use std::fs;
use std::path::Path;
use std::process::Command;

use saylau_job::{Election, Input};
use saylau_tally::text::Language;
use saylau_testing::{Like, assert_in_order};

use crate::Desk;
use crate::browser::Browser;
use crate::end_to_end::receive;
use crate::lot::assert_results_verify;
use crate::scenarios::{CONSISTENT, close_and_certify, consistent_with, enter_protocol, set_up_small};
use crate::signing::propose;

const STATIONS: &str = "1; School; 200; 1\n2; Club; 200; 1";

/// Returns the text of a page, with a single space in place of each tag.
pub(crate) fn text(html: &str) -> String {
    let pieces = html.split('<').map(|piece| piece.split_once('>').map_or(piece, |(_, text)| text));
    pieces.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

fn enter(both: &mut [Browser; 2], station: &str, lines: &[(&str, &str)]) {
    for user in both {
        enter_protocol(user, station, lines);
    }
}

/// Certifies a first result of `stations`. Station 1 has A 60 and B 39, and station 2 has A 55 and B 44.
pub(crate) fn first_result(desk: &Desk, stations: &[&str]) -> [Browser; 2] {
    let mut both = set_up_small(desk, "maslikhat", "1; A\n1; B", STATIONS);
    for station in stations {
        receive(&mut both[1], station);
        let figures = if *station == "1" { CONSISTENT.to_vec() } else { consistent_with(&[("A", "55"), ("B", "44")]) };
        enter(&mut both, station, &figures);
    }
    if stations.len() < 2 {
        let page = both[0].get("/close");
        assert_eq!(both[0].send(&page, "/without", &[("all", "1"), ("reason", "snow")]).status, 303);
    }
    close_and_certify(&mut both[0]);
    both
}

/// Moves a vote between A and B by two confirmed corrections.
fn correct([chair, secretary]: &mut [Browser; 2], station: &str, [a, b]: [&str; 2]) {
    for (line, new) in [("A", a), ("B", b)] {
        propose(secretary, station, line, new);
        let page = chair.get("/correct");
        assert_eq!(chair.send(&page, "/confirm", &[]).status, 303);
    }
}

fn reopen(chair: &mut Browser, reason: &str) {
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/reopen", &[("reason", reason)]).status, 303);
}

/// Reopens data entry and counts a recount of station 2 with A 20 and B 79.
fn recount(both: &mut [Browser; 2]) {
    reopen(&mut both[0], "a court order");
    let fields = [("station", "2"), ("contest", "maslikhat"), ("reason", "recount; \"act 12\"")];
    assert_eq!(both[1].post("/receive", &fields).status, 303);
    enter(both, "2", &consistent_with(&[("A", "20"), ("B", "79")]));
}

/// Verifies a result with the program in its `verify.html`, if Node.js is installed.
fn verify_in_javascript(result: &Path) {
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/web_verifier/verify.mjs");
    match Command::new("node").arg(script).arg(result).output() {
        Ok(output) => assert!(output.status.success(), "{output:?}"),
        Err(_) => eprintln!("NOT TESTED: verify.html needs Node.js on the PATH"),
    }
}

#[test]
fn new_protocol_is_named_and_earlier_corrections_are_not_blamed() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = first_result(&desk, &["1", "2"]);
    correct(&mut both, "1", ["61", "38"]);
    assert_eq!(both[0].post("/certify", &[]).status, 303);
    recount(&mut both);
    close_and_certify(&mut both[0]);

    // A had 61 + 55 and has 61 + 20; B had 38 + 44 and has 38 + 79.
    let protocol = text(&both[0].get("/protocol").body);
    assert_in_order(
        &protocol,
        &[
            "@section-changes() @new-protocol(station=2) @new-protocol-receipt(author=Bolat[..], reason=recount; &#34;act 12&#34;)",
            "Voters on the lists 200 200",
            "Votes: A 55 20 Votes: B 44 79 @replaced-totals()",
            "Figure Was Is Votes: A 116 81 Votes: B 82 117 @replaced-outcome-changed()",
            "@section-earlier-corrections()",
            "1 Votes: A 60 61",
            "@protocol-new-protocols()",
        ],
    );
    assert!(!protocol.contains_like("@corrections-totals()"), "{protocol}");
    assert!(!protocol.contains_like("@protocol-corrected()"), "{protocol}");
    assert!(protocol.contains_like("@notice-corrected(list=1)"), "{protocol}");
    let report = text(&both[0].get("/result/report.html").body);
    assert_in_order(
        &report,
        &["@new-protocol(station=2)", "Votes: A 55 20", "votes: A: 116 → 81", "@section-earlier-corrections()"],
    );
    assert_results_verify(folder.path(), 3);
    verify_in_javascript(&folder.path().join("result-3"));

    // The next result names only its own correction, and starts from the totals of the third.
    correct(&mut both, "1", ["62", "37"]);
    assert_eq!(both[0].post("/certify", &[]).status, 303);
    let protocol = text(&both[0].get("/protocol").body);
    assert_in_order(&protocol, &["Votes: A 61 62", "Votes: A 81 82 Votes: B 117 116", "already in", "Votes: A 60 61"]);
    assert!(!protocol.contains_like("@new-protocol()"), "{protocol}");
}

#[test]
fn new_protocol_is_compared_with_the_corrected_one_and_shown_as_received() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = first_result(&desk, &["1", "2"]);
    correct(&mut both, "2", ["56", "43"]);
    assert_eq!(both[0].post("/certify", &[]).status, 303);
    recount(&mut both);
    assert_eq!(both[0].post("/close", &[("slip", &desk.code)]).status, 303);
    correct(&mut both, "2", ["21", "78"]);
    assert_eq!(both[0].post("/certify", &[]).status, 303);
    let protocol = text(&both[0].get("/protocol").body);
    assert_in_order(&protocol, &["Votes: A 56 20 Votes: B 43 79 Corrections", "2 Votes: A 20 21", "Votes: A 116 81"]);
    assert!(!protocol.contains_like("@section-earlier-corrections()"), "{protocol}");
}

#[test]
fn late_protocol_is_named_with_the_reason_for_reopening() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = first_result(&desk, &["1"]);
    reopen(&mut both[0], "the road is clear");
    receive(&mut both[1], "2");
    enter(&mut both, "2", &consistent_with(&[("A", "55"), ("B", "44")]));
    close_and_certify(&mut both[0]);
    assert_in_order(
        &text(&both[0].get("/protocol").body),
        &[
            "@new-protocol(station=2)",
            "Reason: the road is clear Figure Is Voters on the lists 200",
            "Votes: A 55 Votes: B 44",
            "Polling stations counted 1 2",
            "Votes: A 60 115 Votes: B 39 83 @replaced-outcomes-same()",
        ],
    );
}

#[test]
fn returned_protocol_is_named_even_if_the_replaced_result_is_gone() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = first_result(&desk, &["1", "2"]);
    fs::remove_dir_all(folder.path().join("result-1")).unwrap();
    reopen(&mut both[0], "a complaint");
    let back = [("station", "1"), ("contest", "maslikhat"), ("reason", "the seal is missing")];
    assert_eq!(both[1].post("/send-back", &back).status, 303);
    receive(&mut both[1], "1");
    enter(&mut both, "1", &CONSISTENT);
    close_and_certify(&mut both[0]);
    assert_in_order(
        &text(&both[0].get("/protocol").body),
        &["@new-protocol(station=1)", "Reason: the seal is missing", "Votes: A 60", "@replaced-totals-not-compared()"],
    );
}

#[test]
fn new_protocol_of_a_merged_station_is_named_without_figures() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = first_result(&desk, &["1"]);
    reopen(&mut both[0], "the road is clear");
    receive(&mut both[1], "2");
    enter(&mut both, "2", &consistent_with(&[("invalid", "0"), ("A", "0"), ("B", "100")]));
    let result = Election::stored(Input::path(folder.path())).option("merge-small", true).certify().unwrap();
    let documents = result.documents();
    assert_eq!(documents.record().secrecy.merged.len(), 1);
    let protocol = text(&String::from_utf8(documents.protocol_page(Language::English).unwrap()).unwrap());
    assert_in_order(
        &protocol,
        &["@new-protocol(station=2)", "the road is clear @new-protocol-merged()", "@replaced-totals-not-compared()"],
    );
    // The earlier totals would reveal the station as well.
    let comparison = documents.record().comparison().unwrap();
    assert_eq!([&comparison.protocols[0].old, &comparison.protocols[0].new, &comparison.totals[0].figures], [&None; 3]);
}

#[test]
fn certified_election_file_is_not_rewritten() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut both = first_result(&desk, &["1", "2"]);
    reopen(&mut both[0], "a complaint");
    close_and_certify(&mut both[0]);
    assert!(both[0].get("/protocol").body.contains_like("@replaced-totals-same()"));
    drop(desk);

    // Release 0.6.0 wrote no comparison, and its result must go on verifying against the file.
    let path = folder.path().join("election.toml");
    let toml = fs::read_to_string(&path).unwrap();
    let (start, end) = (toml.find("\n[earlier.comparison]").unwrap(), toml.find("\n# The desk writes up to").unwrap());
    for stored in [toml.clone(), format!("{}{}", &toml[..start], &toml[end..])] {
        fs::write(&path, &stored).unwrap();
        drop(Desk::start(folder.path(), "0"));
        assert_eq!(fs::read_to_string(&path).unwrap(), stored);
    }
}
