//! Compares the ballot engine with `csv-core`, and with itself across thread counts, block sizes and instruction sets.

use std::collections::BTreeMap;

use saylau_sources::ballots::groups::{Grouping, Picked, group};
use saylau_sources::ballots::{Input, Scanner, Settings};
use saylau_sources::cells::parse_row;

use super::{Target, seed, split};

pub(crate) const SCANNERS: Target = Target {
    name: "scanners",
    run: scanners,
    seeds,
    words: &[
        "\"",
        "\"\"",
        "\r\n",
        "\r",
        "\n\n",
        ",",
        ",,",
        "A|B",
        "INVALID",
        "OVERVOTED",
        "\u{feff}",
        "\0",
        "st-1",
        "st-2",
        "c1",
        "c2",
        "0012",
        "18446744073709551616",
        "Ә",
        "a choice of many more bytes than sixteen",
    ],
    tries: 600,
};

fn seeds() -> Vec<Vec<u8>> {
    let rows =
        b"1,st-1,c1,A\n2,st-2,c1,B\r\n3,st-1,c2,\"A\"\n3,st-1,c1,A|B\n5,st-9,c1,C\n\n6,st-2,c1,\n7,st-2,c2,INVALID";
    let quoted =
        b"\"0001\",\"st-1\",\"c1\",\"A\"\n\"0002\",\"st-1\",\"c1\",\"a \"\"b\"\"\r\n, c\"\n\"K\"\"Z\",st-2,c1,B\n";
    let narrow = b"st-1,A\nst-2,B\nst-1,a choice of many more bytes than sixteen\nst-1,C,\n,A\nst-2\n";
    let many: Vec<u8> =
        (0..400).flat_map(|row| format!("{row:05},st-{},c{},A\n", row % 3, row % 2 + 1).into_bytes()).collect();
    let files: [&[u8]; 4] = [rows, quoted, narrow, &many];
    let kinds = 0..PLANS * CONFIGS.len();
    // Every combination of plan and configuration gets at least one file.
    kinds.map(|kind| seed(kind, files[kind % files.len()])).collect()
}

/// Configurations of the engine: the scanner, the thread count and the block size.
const CONFIGS: [(Scanner, usize, usize); 5] = [
    (Scanner::Fastest, 1, 1 << 16),
    (Scanner::Fastest, 3, 61),
    (Scanner::Fastest, 1, 7),
    (Scanner::Avx2, 1, 100),
    (Scanner::Portable, 2, 64),
];

const PLANS: usize = 6;

fn grouping(number: usize) -> Grouping {
    let plain = Grouping { delimiter: b',', width: 4, ..Grouping::default() };
    match number % PLANS {
        0 => Grouping { number: Some(0), keeps_words: true, ..plain },
        1 => Grouping { number: Some(0), header_rows: 1, min_cells: Some(2), left_out: vec![2], ..plain },
        2 => plain,
        3 => Grouping { width: 2, ..plain },
        4 => Grouping { width: 1, ..plain },
        _ => Grouping { weight: Some(0), number: Some(1), ..plain },
    }
}

/// The representative rows; the row count, units and lowest number of each group; and the rows with duplicate numbers.
type Grouped = (Vec<u8>, Vec<[u64; 3]>, Vec<(usize, u64, Vec<u8>)>);

fn grouped(bytes: &[u8], grouping: &Grouping, settings: &Settings) -> Grouped {
    // Pass the same rows again as a second file, so that every number is a duplicate.
    let inputs = ["1.csv", "2.csv"].map(|name| (Input::from_bytes(name, bytes), grouping.clone()));
    let groups = group(inputs.into(), settings, &|_| {}, &|_, _, _| {}).unwrap();
    let picked = groups.pick(&vec![false; groups.len()], &vec![Some(0); groups.len()]).unwrap();
    let (second, text) = groups.of(1);
    let sums = second.iter().map(|group| [group.rows, group.units, group.lowest]).collect();
    (text, sums, picked.into_iter().map(|Picked { input, line, row, .. }| (input, line, row)).collect())
}

/// Returns the number of times that each row occurs, in ascending order.
fn frequencies(bytes: &[u8]) -> Vec<u64> {
    let (mut rest, mut rows) = (bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes), BTreeMap::new());
    while !rest.is_empty() {
        let length = parse_row(rest, b',', |_, _| {}).length;
        *rows.entry(&rest[..length]).or_default() += u64::from(length > 0);
        rest = rest.get(length + 1..).unwrap_or_default();
    }
    let mut frequencies: Vec<u64> = rows.into_values().filter(|rows| *rows > 0).collect();
    frequencies.sort_unstable();
    frequencies
}

/// Checks that every row is in one group, regardless of instruction set, threads and block size.
fn scanners(bytes: &[u8]) {
    let (kind, file) = split(bytes);
    let grouping = grouping(kind / CONFIGS.len());
    let (scanner, threads, block_size) = CONFIGS[kind % CONFIGS.len()];
    let expected =
        grouped(file, &grouping, &Settings { scanner: Scanner::Portable, threads: 1, ..Settings::default() });
    let (mut rows, all) = (Vec::from_iter(expected.1.iter().map(|[rows, ..]| *rows)), frequencies(file));
    assert_eq!(rows.iter().sum::<u64>(), all.iter().sum::<u64>().saturating_sub(grouping.header_rows));
    rows.sort_unstable();
    assert!(grouping.number.is_some() || rows == all);
    assert_eq!(grouped(file, &grouping, &Settings { scanner, threads, block_size, ..Settings::default() }), expected);
}
