//! Page sizes for a city with 800 stations and 40 candidates.

use std::time::Instant;

use crate::Desk;
use crate::end_to_end::figures;

#[test]
fn pages_stay_small_with_800_stations_and_40_candidates() {
    let folder = tempfile::tempdir().unwrap();
    let desk = Desk::start(folder.path(), "0");
    let mut chair = desk.browser(&desk.code);
    let ballot: Vec<String> = (1..=40).map(|number| format!("Candidate of the party number {number}")).collect();
    let station = |number: u64| format!("{number}; School No {number}, Abay Street {number}; {}", 800 + number);
    let stations: Vec<String> = (1..=800).map(station).collect();
    let fields = [
        ("title", "Akim of the city"),
        ("date", "2026-12-20"),
        ("kind1", "kurultai-list"),
        ("ballot1", &ballot.join("\n")),
        ("stations", &stations.join("\n")),
        ("chair", "Aigul"),
        ("secretary", "Bolat"),
        ("typists", "Elena"),
        ("checked", "yes"),
    ];
    let done = chair.post("/begin", &fields);
    assert_eq!(done.status, 303, "{}", done.body);
    let page = chair.get("/receive?station=7");
    assert_eq!(chair.send(&page, "/receive", &[("contest", "kurultai-list")]).status, 303);
    let mut sizes = Vec::new();
    for path in [
        "/",
        "/?find=school",
        "/close",
        "/type?station=7",
        "/stations",
        "/log",
        "/correct",
        "/blank?station=7",
        "/count",
        "/hall",
    ] {
        let start = Instant::now();
        let page = chair.get(path);
        println!("{path}: {} KiB in {} ms", page.body.len() / 1024, start.elapsed().as_millis());
        assert_eq!(page.status, 200, "{path}");
        sizes.push((page.body.len() / 1024, page.body.matches("<form").count()));
    }
    // The board lists only the largest stations.
    assert!(sizes[0].0 < 16, "{sizes:?}");
    // One form covers all missing stations.
    assert!(sizes[2].0 < 256 && sizes[2].1 < 6, "{sizes:?}");
    let page = chair.get("/close");
    let numbers: Vec<&str> = page.body.split("value=\"kurultai-list ").skip(1).take(3).collect();
    assert!(numbers.iter().zip(["1\"", "2\"", "3\""]).all(|(found, number)| found.starts_with(number)), "by number");
    let page = chair.get("/type?station=7");
    assert_eq!(figures(&page, 1).len(), 46);
    let start = Instant::now();
    let page = chair.get("/close");
    assert_eq!(chair.send(&page, "/without", &[("all", "799"), ("reason", "a rehearsal")]).status, 303);
    println!("799 accepted in {} ms", start.elapsed().as_millis());
}
