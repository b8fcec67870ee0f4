//! Tables of totals that are counted from the codes of their only pass, or are too long to be held.

use saylau_ingest::Loaded;
use saylau_ingest::grouped::Digests;
use saylau_inspect::{Request, plan};

use crate::passes::metered;

const NAMES: [&str; 3] = ["Irina Belova", "Marat Omarov", "Aidar Kim"];
const HEADER: &str = "region,station,candidate,votes,note\n";
/// So many stations fill three blocks.
const STATIONS: usize = 2400;

fn votes(station: usize, name: usize) -> usize {
    station * (7919 + 104 * name) % [601, 499, 97][name]
}

fn sums(stations: usize) -> [u64; 3] {
    [0, 1, 2].map(|name| (1..=stations).map(|station| votes(station, name) as u64).sum())
}

fn rows(stations: usize) -> Vec<String> {
    let note = "signed and sealed ".repeat(16);
    let row = |station: usize, name: usize| {
        format!("{},{station},{},{},{note}\n", ["North", "South"][station % 2], NAMES[name], votes(station, name))
    };
    (1..=stations).flat_map(|station| [0, 1, 2].map(|name| row(station, name))).collect()
}

fn table(stations: usize) -> String {
    HEADER.to_owned() + &rows(stations).concat()
}

fn total_rows(stations: usize) -> String {
    [0, 1, 2].map(|name| format!(",Total,{},{},\n", NAMES[name], sums(stations)[name])).concat()
}

/// The votes of the candidates, the most first.
fn counted(loaded: &Loaded) -> Vec<u64> {
    let mut votes = loaded.counts[0].sums().unwrap().constituencies.into_values().next().unwrap().votes;
    votes.sort_by_key(|votes| std::cmp::Reverse(*votes));
    votes
}

#[test]
fn a_table_is_read_once() {
    // The samples from the beginning of a file are as long in both, so they cancel out.
    let [short, long] = [3 * STATIONS, 4 * STATIONS].map(|stations| {
        let text = table(stations) + &total_rows(stations);
        let (loaded, read) = metered(&text, |request| plan(&request).unwrap().count.unwrap());
        assert_eq!(counted(&loaded), sums(stations));
        read - text.len()
    });
    assert_eq!(short, long);
}

#[test]
fn the_codes_give_what_the_stored_election_reads_from_the_text() {
    let (rows, sorted) = (rows(STATIONS), table(STATIONS));
    let shuffled: String = (0..rows.len()).map(|at| rows[at * 1009 % rows.len()].as_str()).collect();
    let late = |cells: &str| sorted.replace("North,2300,Aidar Kim,", cells);
    for (what, text, is_sound) in [
        ("no order", HEADER.to_owned() + &shuffled, true),
        ("a spreadsheet's", format!("\u{feff}{}", sorted.replace(',', ";").replace('\n', "\r\n")), true),
        ("title, total and signature", format!("Results\n\n{sorted}{}\nChair ______\n", total_rows(STATIONS)), true),
        ("spaces, quotes and empty rows", late("\n,,,,\n\"North\", 2300 ,Aidar  Kim, "), true),
        ("a letter in a figure", late("North,2300,Aidar Kim,O"), false),
        ("a row twice", sorted.clone() + &rows[5000], false),
    ] {
        metered(&text, |request| {
            let plan = plan(&request).expect(what);
            let stored =
                Digests::Wanted.load(&plan.draft.toml, &plan.inputs(&request.store), &request.options).unwrap();
            assert_eq!(stored.set_aside.is_empty(), is_sound, "{what}");
            assert!(!is_sound || counted(&stored) == sums(STATIONS), "{what}");
            assert!(plan.count.unwrap() == stored, "{what}");
        });
    }
}

#[test]
fn a_repeated_row_is_quoted_where_no_digest_is_taken() {
    let again = &rows(1)[0];
    metered(&(table(STATIONS) + again), |request| {
        let plan = plan(&request).unwrap();
        let loaded = Digests::Unseen.load(&plan.draft.toml, &plan.inputs(&request.store), &request.options).unwrap();
        assert!(loaded.set_aside.iter().any(|aside| aside.row.trim() == again.trim()));
    });
}

#[test]
fn what_comes_after_the_held_beginning_is_checked() {
    let by_beginning = |text: &str| metered(text, |request| plan(&Request { held_bytes: 20_000, ..request })).0;
    let rows = rows(100);
    let late = rows[150..].concat().replace(NAMES[0], "Belova Irina");
    let question = by_beginning(&[HEADER, &rows[..150].concat(), &late].concat()).err().unwrap().to_string();
    assert!(question.contains("written in two ways: “Belova Irina”"), "{question}");

    for (rest, is_warned) in [("", true), (&total_rows(100), false), ("North,100,Invalid,9,\n", false)] {
        let plan = by_beginning(&(table(100) + rest)).unwrap();
        assert_eq!(plan.draft.toml.contains("too long for all checks"), is_warned, "{rest}");
        assert_eq!(counted(&plan.count.unwrap()), sums(100), "{rest}");
    }
}
