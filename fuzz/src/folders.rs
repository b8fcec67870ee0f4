//! Mutates one file of an election folder, then loads, decides, writes and verifies the election.

use std::collections::BTreeMap;
use std::path::Path;

use saylau_ingest::{Loaded, Options, lines_at, load};
use saylau_record::certification::Certification;
use saylau_report::{Documents, verify};
use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::excerpt::{Style, render_finding};
use saylau_tally::count::ContestCount;
use saylau_tally::law::{ContestResult, Edition, decide_election};
use saylau_tally::text::Language;

use super::polls::assert_steps_are_listed;
use super::scratch::Scratch;
use super::{Target, seed, split};

/// A fixture folder, and the file in it to mutate.
struct Template {
    changed: &'static str,
    files: &'static [(&'static str, &'static [u8])],
}

macro_rules! template {
    ($folder:literal, $changed:literal $(, $other:literal)*) => {
        Template {
            changed: $changed,
            files: &[
                ($changed, include_bytes!(concat!("../../fixtures/", $folder, "/", $changed))),
                $(($other, include_bytes!(concat!("../../fixtures/", $folder, "/", $other))),)*
            ],
        }
    };
}

pub(crate) const ELECTION_TOML: Target = Target {
    name: "election_toml",
    run: election_toml,
    seeds: || seeds(SETTINGS),
    words: &[
        "[[contest]]",
        "[[source]]",
        "[source.columns]",
        "kind = \"president\"",
        "kind = \"senate\"",
        "layout = \"long\"",
        "layout = \"marks\"",
        "layout = \"cvr\"",
        "files = [\"../x.csv\"]",
        "files = [\"*.csv\"]",
        "seats = 0",
        "seats = 18446744073709551615",
        "-1",
        "1e9",
        "\"\"",
        "true",
        "2004-02-30",
        "1791-01-01",
        "id = \"a\"",
        "use = \"count\"",
        "[[decision]]",
        "[[acceptance]]",
        "[commission]",
        "min_ballots = 1",
        "skip_rows = 4000000000",
        "encoding = \"utf-16le\"",
    ],
    tries: 400,
};

const SETTINGS: &[Template] = &[
    template!("inputs/a-ballot-paper-a-constituency", "election.toml", "protocols.csv", "stations.csv"),
    template!("inputs/a-protocol-that-agrees-with-its-ballots", "election.toml", "protocols.csv", "ballots.csv"),
    template!("inputs/notes-and-totals", "election.toml", "protocols.csv"),
    template!("inputs/the-final-version-of-a-protocol", "election.toml", "protocols.csv"),
    template!("oddities/a-seat-moved-by-corrections", "election.toml", "protocols.csv", "corrections.csv"),
    template!("oddities/a-commission-of-seven", "election.toml", "protocols.csv"),
    template!("inputs/stations-with-few-ballots", "election.toml", "protocols.csv"),
];

pub(crate) const TABLES: Target = Target {
    name: "tables",
    run: tables,
    seeds: || seeds(PROTOCOLS),
    words: &[
        "station",
        "\"",
        "\"\"",
        "\r",
        "\r\n",
        "\n\n",
        ",",
        ";",
        "\t",
        "-1",
        "1.5",
        "1e9",
        "1 234",
        "\u{a0}",
        "18446744073709551615",
        "18446744073709551616",
        "9007199254740993",
        "\u{feff}",
        "\0",
        "٣",
        "Ә",
        "in_boxes",
        "invalid",
        "provisional",
        "final",
        "Итого",
    ],
    tries: 600,
};

const PROTOCOLS: &[Template] = &[
    template!("inputs/a-ballot-paper-a-constituency", "protocols.csv", "election.toml", "stations.csv"),
    template!("inputs/a-ballot-paper-a-constituency", "stations.csv", "election.toml", "protocols.csv"),
    template!("inputs/a-row-a-station-and-option", "protocols.csv", "election.toml"),
    template!("inputs/a-column-a-station", "protocols.csv", "election.toml"),
    template!("inputs/notes-and-totals", "protocols.csv", "election.toml"),
    template!("inputs/two-header-rows", "protocols.csv", "election.toml"),
    template!("inputs/the-final-version-of-a-protocol", "protocols.csv", "election.toml"),
    template!("inputs/versions-in-long-rows", "protocols.csv", "election.toml"),
    template!("inputs/votes-written-otherwise", "protocols.csv", "election.toml"),
    template!("inputs/a-protocol-that-agrees-with-its-ballots", "protocols.csv", "election.toml", "ballots.csv"),
    template!("inputs/a-protocol-that-agrees-with-its-ballots", "ballots.csv", "election.toml", "protocols.csv"),
    template!("inputs/ballots-a-column-an-option", "ballots.csv", "election.toml"),
    template!("inputs/ballots-with-repeated-numbers", "ballots.csv", "election.toml"),
    template!("inputs/ballots-with-spellings", "ballots.csv", "election.toml"),
    template!("oddities/a-seat-moved-by-corrections", "corrections.csv", "election.toml", "protocols.csv"),
];

pub(crate) const CAST_VOTE_RECORDS: Target = Target {
    name: "cast_vote_records",
    run: cast_vote_records,
    seeds: || seeds(RECORDS),
    words: &[
        "\"CVRContest\": []",
        "\"@type\": \"CVR.CVR\"",
        "null",
        "[[[[[[[[",
        "{\"a\":",
        "\"Rank\": 1",
        "\"Rank\": -1",
        "1e400",
        "<CVR/>",
        "<!DOCTYPE x [<!ENTITY a \"b\">]>",
        "&a;",
        "]]>",
        "<!--",
        "\\u0000",
        "\\ud800",
        "CurrentSnapshotId",
        "\"IsAllocable\": \"yes\"",
        "\"NumberVotes\": 2",
        "=\"",
        "\"",
    ],
    tries: 300,
};

const RECORDS: &[Template] = &[
    template!("inputs/nist-cast-vote-records-in-json", "cvr.json", "election.toml"),
    template!("inputs/nist-cast-vote-records-in-xml", "cvr.xml", "election.toml"),
    template!("inputs/first-preferences-of-nist-cast-vote-records", "cvr.json", "election.toml"),
    template!("inputs/a-dominion-cast-vote-record", "cvr.csv", "election.toml"),
    template!("inputs/first-preferences-of-a-dominion-cast-vote-record", "cvr.csv", "election.toml"),
    template!("inputs/ballots-of-es-and-s", "cvr.csv", "election.toml"),
    template!("inputs/ballots-of-clear-ballot", "cvr.csv", "election.toml"),
];

pub(crate) const CONTAINERS: Target = Target {
    name: "containers",
    run: containers,
    seeds: || seeds(PACKED),
    words: &[
        "PK\u{3}\u{4}",
        "PK\u{5}\u{6}",
        "PK\u{1}\u{2}",
        "xl/workbook.xml",
        "content.xml",
        "\u{1f}",
        "\u{feff}",
        "\0\0\0\0",
    ],
    tries: 200,
};

const PACKED: &[Template] = &[
    template!("inputs/a-workbook", "protocols.xlsx", "election.toml"),
    template!("inputs/an-old-workbook", "protocols.xls", "election.toml"),
    template!("inputs/an-opendocument-workbook", "protocols.ods", "election.toml"),
    template!("inputs/zip-with-one-file", "protocols.zip", "election.toml"),
    template!("inputs/gzip-of-two-members", "protocols.csv.gz", "election.toml"),
    template!("inputs/zstd-of-two-frames", "protocols.csv.zst", "election.toml"),
    template!("inputs/utf-16-without-a-mark", "protocols.csv", "election.toml"),
    template!("inputs/windows-1251", "protocols.csv", "election.toml"),
    template!("inputs/two-sheets-of-a-workbook", "protocols.xlsx", "election.toml"),
];

pub(crate) const CERTIFIED: Target = Target {
    name: "certified",
    run: certified,
    seeds: || seeds(RESULTS),
    words: &[
        "0",
        "1",
        "<script>",
        "=HYPERLINK(\"x\")",
        "&amp;",
        "\u{202e}",
        "'",
        "\"",
        "Ә",
        "18446744073709551615",
        "9007199254740992",
        "title = \"<b>\"",
        "[[decision]]",
        "seats = 1",
        "min_ballots = 100",
    ],
    tries: 40,
};

const RESULTS: &[Template] = &[
    template!("inputs/a-ballot-paper-a-constituency", "protocols.csv", "election.toml", "stations.csv"),
    template!("oddities/a-seat-moved-by-corrections", "election.toml", "protocols.csv", "corrections.csv"),
    template!("oddities/a-seat-moved-by-corrections", "corrections.csv", "election.toml", "protocols.csv"),
    template!("inputs/stations-with-few-ballots", "protocols.csv", "election.toml"),
    template!("oddities/a-commission-of-seven", "election.toml", "protocols.csv"),
    template!("inputs/a-row-a-station-and-option", "protocols.csv", "election.toml"),
];

fn seeds(templates: &[Template]) -> Vec<Vec<u8>> {
    templates.iter().enumerate().map(|(kind, template)| seed(kind, template.files[0].1)).collect()
}

/// Calls `check` with a copy of a template. The first byte selects the template, and the rest replaces its mutated
/// file.
fn with_folder(templates: &'static [Template], bytes: &[u8], check: impl Fn(&Path)) {
    thread_local! {
        static FOLDERS: std::cell::RefCell<BTreeMap<(usize, usize), Scratch>> = const { std::cell::RefCell::new(BTreeMap::new()) };
    }
    let (kind, file) = split(bytes);
    let template = &templates[kind % templates.len()];
    FOLDERS.with_borrow_mut(|folders| {
        let key = (templates.as_ptr().addr(), kind % templates.len());
        let folder = folders.entry(key).or_insert_with(|| Scratch::new(template.files));
        folder.write(template.changed, file);
        check(folder.path());
    });
}

fn election_toml(bytes: &[u8]) {
    with_folder(SETTINGS, bytes, |folder| drop(read(folder)));
}

fn tables(bytes: &[u8]) {
    with_folder(PROTOCOLS, bytes, |folder| drop(read(folder)));
}

fn cast_vote_records(bytes: &[u8]) {
    with_folder(RECORDS, bytes, |folder| drop(read(folder)));
}

fn containers(bytes: &[u8]) {
    with_folder(PACKED, bytes, |folder| drop(read(folder)));
}

fn certified(bytes: &[u8]) {
    with_folder(RESULTS, bytes, |folder| {
        if let Some(loaded) = read(folder) {
            assert_verifies(&loaded);
        }
    });
}

/// Loads a folder with one thread and with two, and checks that the results agree.
///
/// On success, every row must be accounted for and every finding must render. An error must have a message and a
/// location, and must not be internal.
fn read(folder: &Path) -> Option<Loaded> {
    let ways = [1, 2].map(|threads| {
        load(folder, &Options { threads: Some(threads), max_bytes: Some(1 << 20), ..Options::default() })
    });
    match ways {
        [Ok(one), Ok(two)] => {
            assert_eq!(one, two);
            assert_consistent(folder, &one);
            Some(one)
        }
        [Err(one), Err(two)] => {
            assert_eq!(one.render(false), two.render(false));
            assert_has_message(&one);
            None
        }
        [one, two] => panic!("{} on one thread, {} on two", one.is_ok(), two.is_ok()),
    }
}

fn assert_has_message(error: &Error) {
    assert!(error.kind() != ErrorKind::Internal, "{}", error.render(false));
    assert!(!error.message().is_empty() && error.line() != Some(0) && error.column() != Some(0));
    // Rendering replaces control characters.
    assert!(error.render(false).contains(error.message()) || error.message().chars().any(char::is_control));
}

fn assert_consistent(folder: &Path, loaded: &Loaded) {
    for source in &loaded.sources {
        assert_eq!(source.rows_read, source.rows_counted + source.rows_set_aside, "{}", source.path);
    }
    let places = loaded.findings.iter().filter_map(|finding| finding.place.as_ref());
    let lines = lines_at(folder, places);
    for finding in &loaded.findings {
        let row =
            finding.place.as_ref().and_then(|place| Some((place.line, lines.get(&(place.file.clone(), place.line))?)));
        let row = row.map(|(line, text)| (line, text.as_str()));
        let shown =
            render_finding(finding, "words", row, ("here", None), Style { colour: false, language: Language::English });
        assert!(shown.contains(&finding.code));
    }
}

/// Applies the law. Returns `None` if the election is invalid under it, or if a figure overflows.
pub(crate) fn decide(loaded: &Loaded) -> Option<(&'static Edition, Vec<ContestResult>)> {
    let edition = Edition::on(loaded.election.date).or(Edition::all().first())?;
    let sums = loaded.counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>().ok()?;
    let results = decide_election(&loaded.election, &sums, &loaded.decisions, edition).ok()?;
    results.iter().flat_map(|result| &result.determinations).for_each(assert_steps_are_listed);
    Some((edition, results))
}

pub(crate) fn certification<'a>(
    loaded: &'a Loaded,
    edition: &Edition,
    results: &'a [ContestResult],
) -> Certification<'a> {
    Certification {
        election: &loaded.election,
        edition: saylau_record::record::Edition::of(edition).unwrap(),
        counts: &loaded.counts,
        paths: &[],
        expected: &loaded.expected,
        results,
        lists: &loaded.lists,
        parts: &loaded.parts,
        earlier: loaded.earlier.as_ref(),
        completes: None,
        findings: &loaded.findings,
        acceptances: &loaded.acceptances,
        set_aside: &loaded.set_aside,
        sources: &loaded.sources,
        mappings: &loaded.mappings,
        decisions: &loaded.decisions,
        commission: loaded.commission.as_ref(),
        corrections: loaded.corrections.as_deref(),
        secrecy: saylau_tally::secrecy::Policy {
            merging: loaded.election.contests.iter().map(saylau_tally::secrecy::Merging::widest_for).collect(),
            ..loaded.secrecy.clone()
        },
        replaces: loaded.replaces.as_deref(),
        previous: None,
        provisional: false,
        program: saylau_record::release::PROGRAM.to_owned(),
    }
}

/// Checks that a result that can be written also verifies, with and without its inputs.
fn assert_verifies(loaded: &Loaded) {
    let Some((edition, results)) = decide(loaded) else { return };
    let mut certification = certification(loaded, edition, &results);
    certification.provisional = !certification.can_be_certified();
    // Some results cannot be written, such as one with a figure that JSON cannot hold.
    let Ok(documents) = Documents::of(&certification) else { return };
    let folder = tempfile::tempdir().unwrap();
    let out = folder.path().join("out");
    documents.write(&out).unwrap();
    for recomputed in [None, Some(&certification)] {
        let verification = verify(&out, recomputed).unwrap();
        assert!(verification.passed(), "{:?}", verification.first_failure());
    }
}
