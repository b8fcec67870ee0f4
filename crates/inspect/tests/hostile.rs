//! Files made to fill the memory or to keep the program busy: each ends in an error that says why, soon and in little memory.

use std::fs;
use std::io::{self, Cursor, Read, Write};
use std::path::Path;
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

use flate2::Compression;
use flate2::write::GzEncoder;
use saylau_ingest::{Options, load};
use saylau_inspect::{DraftChoices, InspectOptions, TallyError};
use saylau_sheets::error::{Error, ErrorKind};
use tempfile::TempDir;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

use crate::planned::tally;

const PROTOCOLS: &str = r#"
[[source]]
kind = "protocols"
layout = "wide"
files = ["input"]
contest = "lists"
[source.columns]
station = "station"
"#;

const BALLOTS: &str = r#"
[[source]]
kind = "ballots"
layout = "choice"
files = ["input"]
contest = "lists"
[source.columns]
station = "station"
choice = "choice"
"#;

/// An election's folder with one source and one file, `input`.
fn folder(source: &str) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    let head = "id = \"x\"\ndate = 2004-09-19\ntitle = \"X\"\n[[contest]]\nid = \"lists\"\nkind = \"majilis-list\"\n";
    let options = "[[contest.option]]\nid = \"a\"\n[[contest.option]]\nid = \"b\"\n";
    fs::write(dir.path().join("election.toml"), [head, options, source].concat()).unwrap();
    dir
}

fn read(dir: &Path, max_bytes: Option<u64>) -> Result<u64, Error> {
    let loaded = load(dir, &Options { threads: Some(2), max_bytes, ..Options::default() })?;
    Ok(loaded.sources.iter().map(|source| source.rows_read).sum())
}

/// A text of so many equal lines below a header, packed.
fn packed(header: &str, line: &str, lines: u64) -> Vec<u8> {
    let mut gzip = GzEncoder::new(Vec::new(), Compression::best());
    gzip.write_all(header.as_bytes()).unwrap();
    let block = line.repeat(10_000);
    for _ in 0..lines / 10_000 {
        gzip.write_all(block.as_bytes()).unwrap();
    }
    gzip.finish().unwrap()
}

#[test]
fn a_bomb_is_an_error_as_soon_as_its_bound_is_reached() {
    let bomb = packed("station,a,b\n", "1,1,1\n", 4_000_000);
    assert!(bomb.len() < 1 << 18, "{} bytes stand for 24 million", bomb.len());
    let dir = folder(PROTOCOLS);
    fs::write(dir.path().join("input"), &bomb).unwrap();
    let error = read(dir.path(), Some(1 << 20)).unwrap_err();
    assert_eq!((error.kind(), error.file()), (ErrorKind::TooLarge, "input"));
    assert!(error.help_text().unwrap().contains("--max-bytes"), "{error}");
    let whole = dir.path().join("input");
    let options = Options { max_bytes: Some(1 << 20), ..Options::default() };
    let counted = tally(&[whole], &InspectOptions::default(), &DraftChoices::default(), &options);
    assert!(matches!(counted, Err(TallyError::File(error)) if error.kind() == ErrorKind::TooLarge));
}

#[test]
fn a_bomb_in_a_zip_archive_is_the_same() {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    zip.start_file("protocols.csv", SimpleFileOptions::default()).unwrap();
    zip.write_all(b"station,a,b,choice\n").unwrap();
    (0..400).for_each(|_| zip.write_all("1,1,1,a\n".repeat(10_000).as_bytes()).unwrap());
    let bomb = zip.finish().unwrap().into_inner();
    assert!(bomb.len() < 1 << 18, "{} bytes stand for 32 million", bomb.len());
    for source in [PROTOCOLS, BALLOTS] {
        let dir = folder(source);
        fs::write(dir.path().join("input"), &bomb).unwrap();
        assert_eq!(read(dir.path(), Some(1 << 20)).unwrap_err().kind(), ErrorKind::TooLarge);
    }
}

#[test]
fn a_table_that_is_too_long_is_refused_before_its_rows_are_looked_at() {
    let dir = tempfile::tempdir().unwrap();
    let path = dir.path().join("table.csv.gz");
    // Of several texts behind each other only the last one says how long it is.
    let table = packed("station,candidate,votes\n", "17,Ash,12\n18,Birch,3\n", 1_000_000);
    fs::write(&path, [table, packed("", "17,Cedar,1\n", 10_000)].concat()).unwrap();
    let looked = AtomicU64::new(0);
    let progress = |bytes| {
        looked.fetch_add(bytes, Relaxed);
    };
    let look = InspectOptions { max_bytes: Some(8 << 20), progress: Some(&progress), ..InspectOptions::default() };
    let options = Options { max_bytes: Some(8 << 20), ..Options::default() };
    let counted = tally(&[path], &look, &DraftChoices::default(), &options);
    assert!(matches!(counted, Err(TallyError::File(error)) if error.kind() == ErrorKind::TooLarge));
    assert!(looked.into_inner() <= 1 << 18);
}

#[test]
fn an_archive_that_says_it_is_too_long_is_not_unpacked() {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    zip.start_file("protocols.csv", SimpleFileOptions::default()).unwrap();
    zip.write_all("1,1,1\n".repeat(200_000).as_bytes()).unwrap();
    let mut zip = zip.finish().unwrap().into_inner();
    // What is packed is broken, and nobody gets there.
    zip[60..90].fill(0xff);
    for source in [PROTOCOLS, BALLOTS] {
        let dir = folder(source);
        fs::write(dir.path().join("input"), &zip).unwrap();
        assert_eq!(read(dir.path(), Some(1 << 20)).unwrap_err().kind(), ErrorKind::TooLarge);
    }
}

#[test]
fn packed_ballots_are_never_held_in_memory_as_a_whole() {
    let dir = folder(BALLOTS);
    fs::write(dir.path().join("input"), packed("station,choice\n", "17,a\n", 1_000_000)).unwrap();
    assert_eq!(read(dir.path(), None).unwrap(), 1_000_000);
    let error = read(dir.path(), Some(1 << 20)).unwrap_err();
    assert_eq!((error.kind(), error.file()), (ErrorKind::TooLarge, "input"));
}

#[test]
fn a_file_may_be_exactly_as_long_as_its_bound() {
    let text = "station,a,b\n1,2,3\n";
    let dir = folder(PROTOCOLS);
    fs::write(dir.path().join("input"), text).unwrap();
    let bound = u64::try_from(text.len()).unwrap();
    let read_within = |bound| read(dir.path(), Some(bound)).map_err(|error| error.kind());
    assert_eq!(read_within(bound), Ok(1));
    assert_eq!(read_within(bound - 1), Err(ErrorKind::TooLarge));
    let mut gzip = GzEncoder::new(Vec::new(), Compression::best());
    gzip.write_all(text.as_bytes()).unwrap();
    let gzip = gzip.finish().unwrap();
    let packed = u64::try_from(gzip.len()).unwrap();
    fs::write(dir.path().join("input"), gzip).unwrap();
    assert_eq!(read_within(bound.max(packed)), Ok(1));
    assert_eq!(read_within(bound - 1), Err(ErrorKind::TooLarge));
}

#[test]
fn a_row_of_a_million_cells_is_set_aside_like_any_other() {
    let dir = folder(PROTOCOLS);
    let text = format!("station,a,b\n1,2,3\n2,{}\n3,4,5\n", "7,".repeat(1_000_000));
    fs::write(dir.path().join("input"), text).unwrap();
    let loaded = load(dir.path(), &Options::default()).unwrap();
    assert_eq!(loaded.set_aside.len(), 1);
    assert_eq!((loaded.set_aside[0].code.as_str(), loaded.set_aside[0].place.line), ("row-length", 3));
}

#[test]
fn a_header_of_a_million_columns_is_read() {
    let dir = folder(PROTOCOLS);
    let names: Vec<String> = (0..1_000_000).map(|column| format!(",c{column}")).collect();
    let names = names.concat();
    fs::write(dir.path().join("input"), format!("station,a,b{names}\n1,2,3{}\n", ",".repeat(1_000_000))).unwrap();
    let loaded = load(dir.path(), &Options::default()).unwrap();
    assert_eq!(loaded.counts[0].stations.len(), 1);
}

#[test]
fn a_cell_of_many_megabytes_is_no_number_and_no_name() {
    let dir = folder(PROTOCOLS);
    let long = "9".repeat(2 << 20);
    fs::write(dir.path().join("input"), format!("station,a,b\n1,{long},3\n2,4,5\n")).unwrap();
    let loaded = load(dir.path(), &Options::default()).unwrap();
    assert_eq!(loaded.set_aside.len(), 1);
    assert_eq!(loaded.set_aside[0].code, "votes-too-large");
}

#[test]
fn zeros_in_a_file_are_no_text_that_anybody_counts() {
    for text in ["\0\0\0\0\0\0\0\0", "station,a,b\n\0\0\0\0\0\n", "station\0,a,b\n1,2,3\n", "station,a,b\n1,2\0,3\n"] {
        for source in [PROTOCOLS, BALLOTS] {
            let dir = folder(source);
            fs::write(dir.path().join("input"), text).unwrap();
            let counted = load(dir.path(), &Options::default());
            let counted = counted.map(|loaded| loaded.counts[0].stations.len());
            assert!(matches!(counted, Err(_) | Ok(0)), "{text:?}: {counted:?}");
        }
    }
}

#[test]
fn a_name_that_reads_otherwise_than_it_is_stored_is_no_name() {
    for (source, text) in
        [(PROTOCOLS, "station,a,b\n17\u{202e}1,1,2\n18,3,4\n"), (BALLOTS, "station,choice\n17\u{202e}1,a\n18,a\n")]
    {
        let dir = folder(source);
        fs::write(dir.path().join("input"), text).unwrap();
        let loaded = load(dir.path(), &Options::default()).unwrap();
        let counted: Vec<&str> = loaded.counts[0].stations.iter().map(|station| station.station.as_str()).collect();
        assert_eq!((counted, loaded.set_aside.len()), (vec!["18"], 1));
    }
}

#[test]
fn names_that_look_the_same_are_asked_about() {
    for other in ["17\u{200b}", "\u{ff11}7", "17\u{a0}"] {
        let dir = folder(PROTOCOLS);
        fs::write(dir.path().join("input"), format!("station,a,b\n17,1,2\n{other},3,4\n")).unwrap();
        let loaded = load(dir.path(), &Options::default()).unwrap();
        let asked = loaded.findings.iter().any(|finding| finding.code == "names-alike");
        assert!(asked, "{other:?}: {:?}", loaded.findings);
    }
}

/// A pipe that never ends.
struct Endless;

impl Read for Endless {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        buffer.fill(b'x');
        Ok(buffer.len())
    }
}

#[test]
fn an_endless_quote_ends_in_an_error() {
    let dir = folder(BALLOTS);
    let mut gzip = GzEncoder::new(Vec::new(), Compression::fast());
    gzip.write_all(b"station,choice\n17,a\n18,\"").unwrap();
    io::copy(&mut Endless.take(20 << 20), &mut gzip).unwrap();
    fs::write(dir.path().join("input"), gzip.finish().unwrap()).unwrap();
    let error = read(dir.path(), None).unwrap_err();
    assert_eq!((error.kind(), error.line()), (ErrorKind::Syntax, Some(3)), "{error}");
}

#[test]
fn a_packed_file_with_a_broken_byte_or_without_its_end_is_refused_or_counted_right() {
    let mut gzip = GzEncoder::new(Vec::new(), Compression::best());
    gzip.write_all(b"station,a,b\n1,2,3\n2,4,5\n").unwrap();
    let packed = folder(PROTOCOLS);
    fs::write(packed.path().join("input"), gzip.finish().unwrap()).unwrap();
    let fixture = |name: &str| Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/inputs").join(name);
    for (election, name, step) in [
        (packed.path().to_owned(), "input", 1),
        (fixture("zip-with-a-file-named"), "protocols.zip", 3),
        (fixture("two-sheets-of-a-workbook"), "protocols.xlsx", 17),
        (fixture("an-opendocument-workbook"), "protocols.ods", 17),
        (fixture("an-old-workbook"), "protocols.xls", 29),
    ] {
        let (dir, whole) = (tempfile::tempdir().unwrap(), fs::read(election.join(name)).unwrap());
        fs::copy(election.join("election.toml"), dir.path().join("election.toml")).unwrap();
        let count = |bytes: &[u8]| {
            fs::write(dir.path().join(name), bytes).unwrap();
            load(dir.path(), &Options { threads: Some(2), max_bytes: Some(1 << 20), ..Options::default() })
        };
        let (right, mut refused) = (count(&whole).unwrap().counts, 0);
        for at in (0..whole.len()).step_by(step) {
            let mut broken = whole.clone();
            broken[at] ^= 0x41;
            // An old workbook has no checksum, so a changed figure is just another figure.
            for (bytes, is_guarded) in [(&broken[..], name != "protocols.xls"), (&whole[..at], true)] {
                match count(bytes) {
                    Ok(loaded) => assert!(!is_guarded || loaded.counts == right, "{name}: {at} of {}", bytes.len()),
                    Err(error) => {
                        let said = error.render(false);
                        assert_ne!(error.kind(), ErrorKind::Internal, "{name}: {at}: {said}");
                        refused += 1;
                    }
                }
            }
        }
        assert!(refused > whole.len() / step / 2, "{name}");
    }
}
