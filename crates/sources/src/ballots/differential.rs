//! Differential tests: the fast engine must match the reference implementation on malformed files, with every scanner,
//! thread count and block size.

use std::fmt::Write as _;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;

/// File contents that are printed as text when a test fails.
#[derive(Clone)]
struct Text(Vec<u8>);

impl std::fmt::Debug for Text {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.0.escape_ascii())
    }
}

/// Fragments for building malformed files in which most rows are almost valid.
const FRAGMENTS: [&[u8]; 34] = [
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

fn known_stations() -> Stations {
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
        stations: known_stations(),
        contests: contests(true),
        marks: Marks::default(),
        default_contest: 0,
        settings: Settings::default(),
    }
}

/// Returns the plans under test, which cover known, discovered and single stations with zero, one or several station
/// columns.
fn plans() -> Vec<Plan> {
    let columns =
        |ballot, station: &[usize], contest, choice| Columns { ballot, station: station.to_vec(), contest, choice };
    let discovered = Plan { stations: Stations::AsFound, contests: contests(false), ..plan() };
    vec![
        plan(),
        Plan { expected_cells: None, header_rows: 1, ..plan() },
        Plan { columns: columns(None, &[1], Some(2), 3), ..plan() },
        Plan { columns: columns(None, &[0, 1], Some(2), 3), ..plan() },
        Plan {
            columns: columns(Some(0), &[], Some(2), 3),
            stations: Stations::One("hall".to_owned()),
            ..discovered.clone()
        },
        Plan {
            columns: columns(Some(0), &[3], Some(2), 1),
            contests: contests_with_station_names(),
            ..discovered.clone()
        },
        Plan {
            columns: columns(Some(0), &[1], Some(2), 3),
            contests: contests_with_quoted_names(),
            ..discovered.clone()
        },
        Plan { columns: columns(Some(3), &[0], None, 2), default_contest: 1, ..plan() },
        Plan { header_rows: 2, ..discovered.clone() },
        Plan { columns: columns(None, &[0], None, 1), expected_cells: Some(2), ..discovered.clone() },
        Plan {
            columns: columns(None, &[], None, 0),
            expected_cells: None,
            stations: Stations::One("hall".to_owned()),
            ..discovered.clone()
        },
        Plan {
            columns: columns(None, &[], None, 0),
            expected_cells: Some(1),
            stations: Stations::One("hall".to_owned()),
            ..discovered
        },
    ]
}

/// Counts `files`, passing them alternately as files and as streams.
fn count_files(files: &[Vec<u8>], plan: &Plan, settings: Settings) -> Tallied {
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

/// The combinations of scanner and thread count under test.
const CONFIGS: [(Scanner, usize); 6] = [
    (Scanner::Fastest, 1),
    (Scanner::Fastest, 2),
    (Scanner::Fastest, 3),
    (Scanner::Fastest, 8),
    (Scanner::Avx2, 1),
    (Scanner::Portable, 1),
];

/// Asserts that each configuration and block size produces the same result as the reference.
fn assert_matches_reference(files: &[Vec<u8>], plan: &Plan, block_sizes: &[usize], configs: &[(Scanner, usize)]) {
    let expected = count_files(files, plan, Settings { scanner: Scanner::Csv, ..Settings::default() });
    for source in &expected.sources {
        assert_eq!(source.rows_read, source.rows_counted + source.rows_set_aside);
    }
    for (scanner, threads) in configs.iter().copied() {
        for block_size in block_sizes.iter().copied() {
            let actual = count_files(files, plan, Settings { threads, block_size, scanner, ..Settings::default() });
            let context = format!("{scanner:?}, blocks of {block_size}, {threads} threads, {:?}", plan.columns);
            for (actual, expected) in actual.set_aside.iter().zip(&expected.set_aside) {
                assert_eq!(actual, expected, "{context}");
            }
            assert!(actual == expected, "{context}: {actual:?}, expected {expected:?}");
        }
    }
}

/// Returns contests whose options have the same names as stations.
fn contests_with_station_names() -> Vec<ContestPlan> {
    let papers = || vec![paper("nation", &["st-1", "st-2", "a-long-station-name-of-many-bytes"])];
    ["c1", "c2"].map(|id| ContestPlan { id: id.to_owned(), ballots: papers() }).into()
}

/// Returns contests whose option names contain quotes.
fn contests_with_quoted_names() -> Vec<ContestPlan> {
    let papers = || vec![paper("nation", &["A", "\"A\"", "a\"b", "a\"\"b"])];
    ["c1", "c2"].map(|id| ContestPlan { id: id.to_owned(), ballots: papers() }).into()
}

/// Generates a plan index, a configuration index and a block size.
fn test_parameters(sizes: std::ops::Range<usize>) -> impl Strategy<Value = (usize, usize, usize)> {
    (0..plans().len(), 0..CONFIGS.len(), sizes)
}

/// Returns the number of test cases, which `PROPTEST_CASES` overrides.
fn case_count() -> u32 {
    std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok()).unwrap_or(256)
}

fn malformed_file() -> impl Strategy<Value = Text> {
    vec(proptest::sample::select(FRAGMENTS.as_slice()), 0..60).prop_map(|pieces| Text(pieces.concat()))
}

/// Generates mostly valid files with quoted cells, duplicate numbers, out-of-order stations and occasional malformed
/// rows. Some files quote entire columns.
fn mostly_valid_file() -> impl Strategy<Value = Text> {
    let row = (0..40_u32, 0..6_usize, 0..4_usize, 0..11_usize, 0..60_u32);
    (vec(row, 0..400), any::<bool>(), 0..32_u32, 1..400_u32, 1..9_usize).prop_map(
        |(rows, crlf, quoted, rows_per_range, series)| {
            let mut text = String::new();
            for (row, (number, station, contest, choice, corruption)) in (0..).zip(rows) {
                let stations = ["st-1", "st-1", "st-2", "a-long-station-name-of-many-bytes", "sta\"\"tion"];
                // Most rows have the same station and contest as their neighbours.
                let station = stations.get(station).copied().unwrap_or(stations[row / 50 % 4]);
                let contest = ["c1", "c1", "c2"].get(contest).copied().unwrap_or(["c1", "c2"][row / 70 % 2]);
                let long = "a choice of many more bytes than sixteen";
                let choice = ["A", "A", "B", "C", "", "INVALID", "A|B", "\"A\"", "x", long, "a\"\"b"][choice];
                let number = number + u32::try_from(row).unwrap() / rows_per_range * 40;
                let end = if crlf { "\r\n" } else { "\n" };
                let quote = |bit: u32| if quoted >> bit & 1 == 1 && quoted >> 4 == 1 { "\"" } else { "" };
                // Some files alternate between several number series.
                let start = ["", "a", "b-", "c", "", "d-", "7-", "e"][row % series];
                let (n, s, c, o) = (quote(0), quote(1), quote(2), if choice.starts_with('"') { "" } else { quote(3) });
                let written = match corruption {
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

/// Returns the plan for [`wide_file`]. `order` selects the column order.
fn wide_plan(order: usize) -> Plan {
    // Columns 0 and 5 are unused.
    let [ballot, station, contest, choice] = [[1, 2, 3, 4], [4, 3, 2, 1], [2, 4, 1, 3], [3, 1, 4, 2]][order % 4];
    let columns = Columns { ballot: Some(ballot), station: vec![station], contest: Some(contest), choice };
    Plan { columns, expected_cells: (order < 4).then_some(6), ..plan() }
}

/// Generates rows longer than one pattern comparison, with a few recurring layouts and occasional corruption.
fn wide_file(order: usize) -> impl Strategy<Value = Text> {
    let fill = ["", "x", "\"a, b\"", "0123456789", "\"\""];
    let row = (0..12_usize, 0..9_usize, 0..7_usize, 0..50_usize);
    (vec(row, 0..300), vec((0..5_usize, 0..40_usize), 3), any::<bool>()).prop_map(move |(rows, shapes, crlf)| {
        let mut text = String::new();
        for (number, (shape, station, choice, corruption)) in rows.into_iter().enumerate() {
            let (kind, times) = shapes.get(shape).copied().unwrap_or(shapes[number / 40 % 3]);
            let usual_station = ["st-1", "st-2", "\"st-1\""][number / 25 % 3];
            let station = ["st-1", "a-long-station-name-of-many-bytes"].get(station).copied().unwrap_or(usual_station);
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
            // Replace one byte with a special byte, leaving the rest of the row unchanged.
            let at = number % 6;
            match corruption {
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
    #![proptest_config(ProptestConfig { cases: case_count(), max_shrink_iters: 400, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn matches_reference_on_malformed_files(
        first in malformed_file(), second in malformed_file(), (plan, config, size) in test_parameters(1..100),
    ) {
        assert_matches_reference(&[first.0, second.0], &plans()[plan], &[size, 65536], &CONFIGS[config..=config]);
    }

    #[test]
    fn matches_reference_on_mostly_valid_files(
        first in mostly_valid_file(), second in mostly_valid_file(), (plan, config, size) in test_parameters(1..1000),
    ) {
        assert_matches_reference(&[first.0, second.0], &plans()[plan], &[size, 65536], &CONFIGS[config..=config]);
    }

    #[test]
    fn matches_reference_on_similar_long_rows(
        (order, file) in (0..8_usize).prop_flat_map(|order| (Just(order), wide_file(order))), config in 0..CONFIGS.len(),
    ) {
        assert_matches_reference(&[file.0], &wide_plan(order), &[65536], &CONFIGS[config..=config]);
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
    assert_matches_reference(&files, &plan(), &[1000, 8192, 1 << 18], &CONFIGS);
    let counted = count_files(&files[..1], &plan(), Settings::default());
    let votes = |station: usize| counted.contests[0].stations[station].as_ref().unwrap().votes.clone();
    assert_eq!((votes(0), votes(1)), (vec![1000, 0, 0], vec![0, 2000]));
}

#[test]
fn finds_duplicates_among_unordered_numbers() {
    let mut text = String::new();
    for row in 0..40_000_u64 {
        // 39,989 is prime, so the numbers are unordered and the last eleven rows repeat the first eleven. The eighth
        // row and a few others have numbers far from the rest.
        let number = row * 7919 % 39_989 * if row % 5000 == 7 { 1_000_000 } else { 1 };
        writeln!(text, "{number:011},{},c1,B", ["st-1", "st-2"][usize::from(row % 3 == 0)]).unwrap();
    }
    let files = [text.clone().into_bytes(), text.lines().take(3).collect::<Vec<_>>().join("\n").into_bytes()];
    assert_matches_reference(&files, &plan(), &[1000, 1 << 18], &CONFIGS);
    let counted = count_files(&files, &plan(), Settings::default());
    assert_eq!(counted.sources.iter().map(|source| source.rows_set_aside).collect::<Vec<_>>(), [10, 3]);
}

#[test]
fn absent_choice_does_not_affect_other_stations() {
    // Use enough stations that an invalid offset would still land on an existing count.
    let station = |number: usize| KnownStation { name: format!("{number}"), ballots: vec![Some(number % 2), Some(0)] };
    let columns = Columns { ballot: None, ..plan().columns };
    let plan = Plan { stations: Stations::Known((0..20_000).map(station).collect()), columns, ..plan() };
    assert_matches_reference(
        &[b"1,0,c1,A\n2,0,c1,C\n3,0,c1,C\n4,1,c1,C\n5,0,c1,A\n".to_vec()],
        &plan,
        &[65536],
        &CONFIGS[..1],
    );
}

#[test]
fn column_can_have_two_roles() {
    let files =
        [b"1,A\n1,A\n1,AB\n1,A\n".as_slice(), b"1,A\n1,A\n1,B\n1,A\n1,AB\n2,B\nA,A\nA,A\nB,A\n"].map(<[u8]>::to_vec);
    let contest = |id: &str| ContestPlan { id: id.to_owned(), ballots: vec![paper("1", &["A", "B", "AB"])] };
    // The station, contest and ballot number columns. The choice is always in column 1.
    for (station, column, ballot) in [
        (vec![1], None, None),
        (vec![0, 1], None, None),
        (vec![0], Some(1), None),
        (vec![0], None, Some(1)),
        (vec![0], Some(0), None),
        (vec![0], None, Some(0)),
    ] {
        let columns = Columns { ballot, station, contest: column, choice: 1 };
        let plan = Plan {
            columns,
            contests: vec![contest("A"), contest("B")],
            ..two_column_plan(station_and_choice(0, 1), &[])
        };
        for file in &files {
            assert_matches_reference(std::slice::from_ref(file), &plan, &[65536], &CONFIGS);
        }
    }
}

/// Returns a two-column plan with the given choices that discovers stations from the file.
fn two_column_plan(columns: Columns, choices: &[&str]) -> Plan {
    let contests = vec![ContestPlan { id: "c1".to_owned(), ballots: vec![paper("nation", choices)] }];
    Plan { columns, expected_cells: Some(2), stations: Stations::AsFound, contests, ..plan() }
}

fn station_and_choice(station: usize, choice: usize) -> Columns {
    Columns { ballot: None, station: vec![station], contest: None, choice }
}

#[test]
fn raw_cell_is_not_confused_with_name() {
    // The raw last cell includes the carriage return, and here so does the name of a choice.
    let plan = two_column_plan(station_and_choice(0, 1), &["A", "A\r", "B"]);
    assert_matches_reference(&[b"1,A\r\n1,A\r\n1,B\r\n1,\"A\r\"\r\n".to_vec()], &plan, &[65536], &CONFIGS);
    let blank = two_column_plan(station_and_choice(0, 1), &["\r", "B"]);
    assert_matches_reference(&[b"1,\r\n1,B\r\n1,\r\n1,\"\r\"\r\n".to_vec()], &blank, &[65536], &CONFIGS);
    // The raw text between one station's quotes equals the unescaped name of another.
    let stations = b"S,A\n\"a\"\"\"\"b\",A\nS,A\n\"a\"\"b\",A\nS,A\n".to_vec();
    assert_matches_reference(&[stations], &plan, &[65536], &CONFIGS);
}

#[test]
fn handles_quoted_cell_at_window_boundary() {
    // The first row makes the engine cache a choice whose name contains quotes. The filler rows run up to each possible
    // window boundary.
    let plan = two_column_plan(station_and_choice(1, 0), &["\"A\"", "A"]);
    for end in [8192, 16_384, 32_768] {
        let mut text = String::from("\"\"\"A\"\"\",1\n");
        while text.len() + 4 + 3 <= end {
            text += "A,1\n";
        }
        // End the window with a three-byte cell, including its quotes.
        let missing = end - 3 - text.len();
        text = text.replacen("A,1\n", &format!("A,{}\n", "1".repeat(1 + missing)), 1);
        assert_eq!(text.len(), end - 3);
        text += "\"A\",1\nA,1\nA,1\n";
        assert_matches_reference(&[text.into_bytes()], &plan, &[65536], &CONFIGS);
    }
}
