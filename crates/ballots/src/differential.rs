//! The fast engine gives exactly what the reference gives: on odd files, with any scanner, threads and block size.

use std::fmt::Write as _;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

/// A file that is shown as text when a test fails.
#[derive(Clone)]
struct Text(Vec<u8>);

impl std::fmt::Debug for Text {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.0.escape_ascii())
    }
}

/// Pieces that odd files are made of, so that most rows are nearly right.
const PIECES: [&[u8]; 34] = [
    b"1",
    b"2",
    b"st-1",
    b"st-2",
    b"st-1,c1,A\n",
    b"7,st-2,c2,B\r\n",
    b"0012,st-1,c1,B\n",
    b"0013,st-1,c1,A\n",
    b"0012,",
    b"a-long-station-name-of-many-bytes",
    b"c1",
    b"c2",
    b"A",
    b"B",
    b"C",
    b"A|B",
    b"INVALID",
    b"OVERVOTED",
    b",",
    b",",
    b",",
    b"\n",
    b"\n",
    b"\r\n",
    b"\r",
    b"\"",
    b"\"",
    b"\"\"",
    b"\"A\"",
    b"\xff",
    b"\0",
    b" ",
    "Ә".as_bytes(),
    b"\xef\xbb\xbf",
];

fn paper(constituency: &str, options: &[&str]) -> BallotPlan {
    let spellings = options.iter().enumerate().map(|(index, name)| ((*name).to_owned(), index)).collect();
    BallotPlan { constituency: constituency.to_owned(), options: options.len(), spellings }
}

fn contests(several: bool) -> Vec<ContestPlan> {
    let long = "a choice of many more bytes than sixteen";
    let mut papers = vec![paper("1", &["A", "B"])];
    if several {
        papers.push(paper("2", &["B", "C", long]));
    }
    let other = vec![paper("nation", &["A", long, "C"])];
    vec![ContestPlan { id: "c1".to_owned(), ballots: papers }, ContestPlan { id: "c2".to_owned(), ballots: other }]
}

fn known() -> Stations {
    let station =
        |name: &str, ballots: [Option<usize>; 2]| KnownStation { name: name.to_owned(), ballots: ballots.into() };
    Stations::Known(vec![
        station("st-2", [Some(1), None]),
        station("st-1", [Some(0), Some(0)]),
        station("a-long-station-name-of-many-bytes", [Some(0), Some(0)]),
        station("1/st-1", [Some(1), Some(0)]),
    ])
}

fn plan() -> Plan {
    Plan {
        delimiter: b',',
        header_rows: 0,
        columns: Columns { ballot: Some(0), station: vec![1], contest: Some(2), choice: 3 },
        expected_cells: Some(4),
        stations: known(),
        contests: contests(true),
        marks: Marks::default(),
        default_contest: 0,
        settings: Settings::default(),
    }
}

/// The plans under test: known, found and single stations; one column, several, none.
fn plans() -> Vec<Plan> {
    let columns =
        |ballot, station: &[usize], contest, choice| Columns { ballot, station: station.to_vec(), contest, choice };
    let found = Plan { stations: Stations::AsFound, contests: contests(false), ..plan() };
    vec![
        plan(),
        Plan { expected_cells: None, header_rows: 1, ..plan() },
        Plan { columns: columns(None, &[1], Some(2), 3), ..plan() },
        Plan { columns: columns(None, &[0, 1], Some(2), 3), ..plan() },
        Plan {
            columns: columns(Some(0), &[], Some(2), 3),
            stations: Stations::One("hall".to_owned()),
            ..found.clone()
        },
        Plan { columns: columns(Some(0), &[3], Some(2), 1), contests: with_stations(), ..found.clone() },
        Plan { columns: columns(Some(0), &[1], Some(2), 3), contests: with_quotes(), ..found.clone() },
        Plan { columns: columns(Some(3), &[0], None, 2), default_contest: 1, ..plan() },
        Plan { header_rows: 2, ..found.clone() },
        Plan { columns: columns(None, &[0], None, 1), expected_cells: Some(2), ..found.clone() },
        Plan {
            columns: columns(None, &[], None, 0),
            expected_cells: None,
            stations: Stations::One("hall".to_owned()),
            ..found.clone()
        },
        Plan {
            columns: columns(None, &[], None, 0),
            expected_cells: Some(1),
            stations: Stations::One("hall".to_owned()),
            ..found
        },
    ]
}

/// Every other input is a file, the rest are streams.
fn tallied(files: &[Vec<u8>], plan: &Plan, settings: Settings) -> Tallied {
    let folder = tempfile::tempdir().unwrap();
    let input = |(number, bytes): (usize, &Vec<u8>)| {
        let name = format!("{number}.csv");
        let content = if number % 2 == 0 {
            let path = folder.path().join(&name);
            std::fs::write(&path, bytes).unwrap();
            Content::File(path)
        } else {
            Content::Stream(Box::new(std::io::Cursor::new(bytes.clone())))
        };
        Input { name, content }
    };
    let plan = Plan { settings, ..plan.clone() };
    count(files.iter().enumerate().map(input).collect(), &plan, &|_| {}).unwrap()
}

/// Every way to count: scanner, threads.
const WAYS: [(Scanner, usize); 6] = [
    (Scanner::Fastest, 1),
    (Scanner::Fastest, 2),
    (Scanner::Fastest, 3),
    (Scanner::Fastest, 8),
    (Scanner::Avx2, 1),
    (Scanner::Portable, 1),
];

/// Asserts that these ways to count give what the reference gives.
fn agree(files: &[Vec<u8>], plan: &Plan, block_sizes: &[usize], ways: &[(Scanner, usize)]) {
    let expected = tallied(files, plan, Settings { scanner: Scanner::Csv, ..Settings::default() });
    for source in &expected.sources {
        assert_eq!(source.rows_read, source.rows_counted + source.rows_set_aside);
    }
    for (scanner, threads) in ways.iter().copied() {
        for block_size in block_sizes.iter().copied() {
            let found = tallied(files, plan, Settings { threads, block_size, scanner, ..Settings::default() });
            let how = format!("{scanner:?}, blocks of {block_size}, {threads} threads, {:?}", plan.columns);
            for (found, expected) in found.set_aside.iter().zip(&expected.set_aside) {
                assert_eq!(found, expected, "{how}");
            }
            assert!(found == expected, "{how}: {found:?}, expected {expected:?}");
        }
    }
}

/// Contests whose options are called like stations.
fn with_stations() -> Vec<ContestPlan> {
    let papers = || vec![paper("nation", &["st-1", "st-2", "a-long-station-name-of-many-bytes"])];
    ["c1", "c2"].map(|id| ContestPlan { id: id.to_owned(), ballots: papers() }).into()
}

/// Contests whose options have quotes in their names.
fn with_quotes() -> Vec<ContestPlan> {
    let papers = || vec![paper("nation", &["A", "\"A\"", "a\"b", "a\"\"b"])];
    ["c1", "c2"].map(|id| ContestPlan { id: id.to_owned(), ballots: papers() }).into()
}

/// One of the plans, a way to count, and a block size.
fn setting(sizes: std::ops::Range<usize>) -> impl Strategy<Value = (usize, usize, usize)> {
    (0..plans().len(), 0..WAYS.len(), sizes)
}

/// How many files are tried; `PROPTEST_CASES` asks for more of them.
fn cases() -> u32 {
    std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok()).unwrap_or(256)
}

fn odd_file() -> impl Strategy<Value = Text> {
    vec(proptest::sample::select(PIECES.as_slice()), 0..60).prop_map(|pieces| Text(pieces.concat()))
}

/// Files that are mostly in order: rows with quoted cells, repeated numbers, left_lines and now and then a broken one. Some files
/// have all their cells in quotes, or one column.
fn rows_file() -> impl Strategy<Value = Text> {
    let row = (0..40_u32, 0..6_usize, 0..4_usize, 0..11_usize, 0..60_u32);
    (vec(row, 0..400), any::<bool>(), 0..32_u32, 1..400_u32, 1..9_usize).prop_map(
        |(rows, crlf, quoted, apart, series)| {
            let mut text = String::new();
            for (row, (number, station, contest, choice, oddity)) in (0..).zip(rows) {
                let stations = ["st-1", "st-1", "st-2", "a-long-station-name-of-many-bytes", "sta\"\"tion"];
                // Most rows are of the station and contest of those around them.
                let station = stations.get(station).copied().unwrap_or(stations[row / 50 % 4]);
                let contest = ["c1", "c1", "c2"].get(contest).copied().unwrap_or(["c1", "c2"][row / 70 % 2]);
                let long = "a choice of many more bytes than sixteen";
                let choice = ["A", "A", "B", "C", "", "INVALID", "A|B", "\"A\"", "x", long, "a\"\"b"][choice];
                let number = number + u32::try_from(row).unwrap() / apart * 40;
                let end = if crlf { "\r\n" } else { "\n" };
                let quote = |bit: u32| if quoted >> bit & 1 == 1 && quoted >> 4 == 1 { "\"" } else { "" };
                // Some files have numbers of several series in turn.
                let start = ["", "a", "b-", "c", "", "d-", "7-", "e"][row % series];
                let (n, s, c, o) = (quote(0), quote(1), quote(2), if choice.starts_with('"') { "" } else { quote(3) });
                let written = match oddity {
                    0 => write!(text, "{number:04},\"{station}\",{contest},{choice}{end}"),
                    1 => write!(text, "{number},{station},{contest},\"{choice}\n\"{end}"),
                    2 => write!(text, "{number:04},{station},{contest}{end}"),
                    3 => write!(text, "{end}{number:04},{station},{contest},{choice},{end}{end}"),
                    4 => write!(text, "id {number} of no series at all,{station},{contest},{choice}{end}"),
                    5 => write!(text, "\"K\"\"Z-{number:04}\",{station},{contest},{choice}{end}"),
                    6 => write!(text, "{number:04},{station},{contest},{choice}\r"),
                    _ => write!(text, "{n}{start}{number:04}{n},{s}{station}{s},{c}{contest}{c},{o}{choice}{o}{end}"),
                };
                written.unwrap();
            }
            Text(text.into_bytes())
        },
    )
}

/// The plan for [`wide_file`], whose choice may stand anywhere.
fn wide_plan(order: usize) -> Plan {
    // Columns 0 and 5 hold what nobody reads.
    let [ballot, station, contest, choice] = [[1, 2, 3, 4], [4, 3, 2, 1], [2, 4, 1, 3], [3, 1, 4, 2]][order % 4];
    let columns = Columns { ballot: Some(ballot), station: vec![station], contest: Some(contest), choice };
    Plan { columns, expected_cells: (order < 4).then_some(6), ..plan() }
}

/// Rows longer than what is compared at once, of a few shapes that come again, in which now and then something is odd.
fn wide_file(order: usize) -> impl Strategy<Value = Text> {
    let fill = ["", "x", "\"a, b\"", "0123456789", "\"\""];
    let row = (0..12_usize, 0..9_usize, 0..7_usize, 0..50_usize);
    (vec(row, 0..300), vec((0..5_usize, 0..40_usize), 3), any::<bool>()).prop_map(move |(rows, shapes, crlf)| {
        let mut text = String::new();
        for (number, (shape, station, choice, oddity)) in rows.into_iter().enumerate() {
            let (kind, times) = shapes.get(shape).copied().unwrap_or(shapes[number / 40 % 3]);
            let around = ["st-1", "st-2", "\"st-1\""][number / 25 % 3];
            let station = ["st-1", "a-long-station-name-of-many-bytes"].get(station).copied().unwrap_or(around);
            let long = "a choice of many more bytes than sixteen";
            let choice = ["A", "B", "\"B\"", long, "", "C", "A|B"][choice];
            let filler = fill[1 + kind % 2 * 2].repeat(times);
            let filler = if kind > 2 { format!("\"{filler},{filler}\"") } else { filler };
            let mut cells = [filler.clone(), String::new(), String::new(), String::new(), String::new(), filler];
            let columns = wide_plan(order).columns;
            cells[columns.ballot.unwrap()] = format!("{:05}", number * 7 % 290);
            cells[columns.station[0]] = station.to_owned();
            cells[columns.contest.unwrap()] = ["c1", "c2"][number / 60 % 2].to_owned();
            cells[columns.choice] = choice.to_owned();
            // A special byte where others have another, which leaves the rest of the row as it was.
            let at = number % 6;
            match oddity {
                0 => cells[at] = cells[at].replacen(['0', 'x', 't', ','], ",", 1),
                1 => cells[at] = cells[at].replacen(['1', 'x', 's', ','], "\n", 1),
                2 => cells[at] = cells[at].replacen(['2', 'x', 'c', ','], "\r", 1),
                3 => cells[at] = cells[at].replacen(['3', 'x', '-', '"'], "\"", 1),
                4 => cells[5] += ",",
                _ => {}
            }
            text += &cells.join(",");
            text += if crlf { "\r\n" } else { "\n" };
        }
        Text(text.into_bytes())
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: cases(), max_shrink_iters: 400, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn the_fast_engine_and_the_csv_crate_agree_on_odd_files(
        first in odd_file(), second in odd_file(), (plan, way, size) in setting(1..100),
    ) {
        agree(&[first.0, second.0], &plans()[plan], &[size, 65536], &WAYS[way..=way]);
    }

    #[test]
    fn the_fast_engine_and_the_csv_crate_agree_on_files_mostly_in_order(
        first in rows_file(), second in rows_file(), (plan, way, size) in setting(1..1000),
    ) {
        agree(&[first.0, second.0], &plans()[plan], &[size, 65536], &WAYS[way..=way]);
    }

    #[test]
    fn the_fast_engine_and_the_csv_crate_agree_on_long_rows_that_look_alike(
        (order, file) in (0..8_usize).prop_flat_map(|order| (Just(order), wide_file(order))), way in 0..WAYS.len(),
    ) {
        agree(&[file.0], &wide_plan(order), &[65536], &WAYS[way..=way]);
    }
}

#[test]
fn rows_across_windows_and_blocks_are_counted_once() {
    let mut text = String::from("\u{feff}");
    for number in 0..3000 {
        let station = ["st-1", "st-2", "st-1"][number % 3];
        writeln!(text, "{number:06},{station},c1,B").unwrap();
    }
    let files = [text.clone().into_bytes(), text.replace('\n', "\r\n").into_bytes(), text.trim_end().into()];
    agree(&files, &plan(), &[1000, 8192, 1 << 18], &WAYS);
    let counted = tallied(&files[..1], &plan(), Settings::default());
    let votes = |station: usize| counted.contests[0].stations[station].as_ref().unwrap().votes.clone();
    assert_eq!((votes(0), votes(1)), (vec![1000, 0, 0], vec![0, 2000]));
}

#[test]
fn numbers_in_no_order_are_counted_once_and_their_repetitions_found() {
    let mut text = String::new();
    for row in 0..40_000_u64 {
        // 39,989 is a prime, so that the numbers come in no order and the last eleven rows repeat the first; but the number of the
        // eighth row, as that of some others, stands far from the rest.
        let number = row * 7919 % 39_989 * if row % 5000 == 7 { 1_000_000 } else { 1 };
        writeln!(text, "{number:011},{},c1,B", ["st-1", "st-2"][usize::from(row % 3 == 0)]).unwrap();
    }
    let files = [text.clone().into_bytes(), text.lines().take(3).collect::<Vec<_>>().join("\n").into_bytes()];
    agree(&files, &plan(), &[1000, 1 << 18], &WAYS);
    let counted = tallied(&files, &plan(), Settings::default());
    assert_eq!(counted.sources.iter().map(|source| source.rows_set_aside).collect::<Vec<_>>(), [10, 3]);
}

#[test]
fn a_choice_of_another_ballot_paper_is_no_vote_at_a_station_far_away() {
    // So many stations that there is a count wherever a place that means nothing might lead.
    let station = |number: usize| KnownStation { name: format!("{number}"), ballots: vec![Some(number % 2), Some(0)] };
    let columns = Columns { ballot: None, ..plan().columns };
    let plan = Plan { stations: Stations::Known((0..20_000).map(station).collect()), columns, ..plan() };
    agree(&[b"1,0,c1,A\n2,0,c1,C\n3,0,c1,C\n4,1,c1,C\n5,0,c1,A\n".to_vec()], &plan, &[65536], &WAYS[..1]);
}

#[test]
fn a_column_may_be_two_things_at_once() {
    let files =
        [b"1,A\n1,A\n1,AB\n1,A\n".as_slice(), b"1,A\n1,A\n1,B\n1,A\n1,AB\n2,B\nA,A\nA,A\nB,A\n"].map(<[u8]>::to_vec);
    let contest = |id: &str| ContestPlan { id: id.to_owned(), ballots: vec![paper("1", &["A", "B", "AB"])] };
    // The columns of station, contest and ballot number; that of the choice is the second.
    for (station, column, ballot) in [
        (vec![1], None, None),
        (vec![0, 1], None, None),
        (vec![0], Some(1), None),
        (vec![0], None, Some(1)),
        (vec![0], Some(0), None),
        (vec![0], None, Some(0)),
    ] {
        let columns = Columns { ballot, station, contest: column, choice: 1 };
        let plan = Plan { columns, contests: vec![contest("A"), contest("B")], ..found(station_and_choice(0, 1), &[]) };
        for file in &files {
            agree(std::slice::from_ref(file), &plan, &[65536], &WAYS);
        }
    }
}

/// A file of stations and choices, whose stations are found and whose choices have odd names.
fn found(columns: Columns, choices: &[&str]) -> Plan {
    let contests = vec![ContestPlan { id: "c1".to_owned(), ballots: vec![paper("nation", choices)] }];
    Plan { columns, expected_cells: Some(2), stations: Stations::AsFound, contests, ..plan() }
}

fn station_and_choice(station: usize, choice: usize) -> Columns {
    Columns { ballot: None, station: vec![station], contest: None, choice }
}

#[test]
fn a_name_that_looks_like_another_with_what_stands_around_it_is_not_taken_for_it() {
    // The end of a line belongs to the last cell as it stands, and here to a name too.
    let plan = found(station_and_choice(0, 1), &["A", "A\r", "B"]);
    agree(&[b"1,A\r\n1,A\r\n1,B\r\n1,\"A\r\"\r\n".to_vec()], &plan, &[65536], &WAYS);
    let blank = found(station_and_choice(0, 1), &["\r", "B"]);
    agree(&[b"1,\r\n1,B\r\n1,\r\n1,\"\r\"\r\n".to_vec()], &blank, &[65536], &WAYS);
    // Two stations, the inner text of one of which is the name of the other.
    let stations = b"S,A\n\"a\"\"\"\"b\",A\nS,A\n\"a\"\"b\",A\nS,A\n".to_vec();
    agree(&[stations], &plan, &[65536], &WAYS);
}

#[test]
fn a_quoted_cell_that_ends_with_a_window_is_still_quoted_in_the_next() {
    // The first rows teach the engine the text of a choice whose name has quotes; the last of them ends where each window may end.
    let plan = found(station_and_choice(1, 0), &["\"A\"", "A"]);
    for end in [8192, 16_384, 32_768] {
        let mut text = String::from("\"\"\"A\"\"\",1\n");
        while text.len() + 4 + 3 <= end {
            text += "A,1\n";
        }
        // A cell of three bytes, its quotes included, ends the window.
        let missing = end - 3 - text.len();
        text = text.replacen("A,1\n", &format!("A,{}\n", "1".repeat(1 + missing)), 1);
        assert_eq!(text.len(), end - 3);
        text += "\"A\",1\nA,1\nA,1\n";
        agree(&[text.into_bytes()], &plan, &[65536], &WAYS);
    }
}
