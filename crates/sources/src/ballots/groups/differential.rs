//! Differential tests: the groups must match what the `csv` crate reads from malformed files, with every scanner,
//! thread count and block size.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::{Grouping, group};
use crate::ballots::{Input, Scanner, Settings};

/// Fragments for building malformed files in which most rows are almost valid.
const FRAGMENTS: [&str; 24] = [
    "1",
    "st-1",
    "0012,st-1,A,3\n",
    "0013,st-1,A,7\n",
    "7,st-2,B,0\r\n",
    "\"0014\",\"st-2\",\"B\",12\n",
    "15,a station whose name has more than 32 bytes,A,1234567\n",
    "16,a station whose name has more than 32 bytes,B,2\n",
    "0012,",
    "a key of exactly thirty-two byte",
    "2.5",
    ",",
    ",",
    ",",
    "\n",
    "\n",
    "\r\n",
    "\r",
    "\"",
    "\"\"",
    "\"A\"",
    "\0",
    " ",
    "Ә",
];

/// The combinations of scanner and thread count under test.
const CONFIGS: [(Scanner, usize); 5] =
    [(Scanner::Fastest, 1), (Scanner::Fastest, 2), (Scanner::Fastest, 8), (Scanner::Avx2, 1), (Scanner::Portable, 3)];

fn groupings() -> Vec<Grouping> {
    let plain = Grouping { delimiter: b',', width: 4, keeps_words: true, ..Grouping::default() };
    vec![
        plain.clone(),
        Grouping { number: Some(0), ..plain.clone() },
        Grouping { number: Some(0), weight: Some(3), ..plain.clone() },
        Grouping { number: Some(0), left_out: vec![2], header_rows: 1, ..plain.clone() },
        Grouping { weight: Some(0), left_out: vec![1], ..plain.clone() },
        Grouping { width: 1, ..plain },
    ]
}

/// Parses a text with the `csv` crate. Returns `None` if it ends within quotes.
fn parse(text: &[u8]) -> Option<Vec<Vec<String>>> {
    let text = [text, b"\nend\n"].concat();
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(&text[..]);
    let mut rows: Vec<Vec<String>> =
        reader.records().map(|row| row.unwrap().iter().map(str::to_owned).collect()).collect();
    (rows.pop()? == ["end"]).then_some(rows)
}

/// Adds up the rows and the weight of equal rows, in the order of their first occurrence.
fn sum(grouping: &Grouping, rows: impl Iterator<Item = (Vec<String>, u64, u64)>) -> Vec<(Vec<String>, u64, u64)> {
    let (mut sums, mut known) = (Vec::new(), BTreeMap::new());
    for (mut cells, rows, mut units) in rows {
        if cells.len() == grouping.width {
            grouping.left_out.iter().for_each(|column| cells[*column].clear());
            if let Some(column) = grouping.number.filter(|column| cells[*column].contains(char::is_numeric)) {
                cells[column] = "0".to_owned();
            }
            if let Some((column, weight)) = grouping.weight.and_then(|at| Some((at, cells[at].parse::<u64>().ok()?))) {
                (cells[column], units) = ("1".to_owned(), units.wrapping_mul(weight));
            }
        }
        let index = *known.entry(cells.clone()).or_insert(sums.len());
        sums.resize(sums.len().max(index + 1), (cells, 0, 0_u64));
        (sums[index].1, sums[index].2) = (sums[index].1 + rows, sums[index].2.wrapping_add(units));
    }
    sums
}

/// Returns the number of test cases, which `PROPTEST_CASES` overrides.
fn case_count() -> u32 {
    std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok()).unwrap_or(512)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: case_count(), rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn groups_match_csv_crate(
        runs in vec((select(&FRAGMENTS[..]), prop_oneof![9 => Just(1_usize), 1 => 1..400_usize]), 0..60),
        grouping in select(groupings()),
        (scanner, threads) in select(&CONFIGS[..]),
        block_size in prop_oneof![1..300_usize, Just(1 << 16)],
    ) {
        let mut text: String = runs.into_iter().map(|(fragment, times)| fragment.repeat(times)).collect();
        text.extend(parse(text.as_bytes()).is_none().then_some('"'));
        let rows = parse(text.as_bytes()).unwrap().into_iter().skip(usize::try_from(grouping.header_rows).unwrap());
        let expected = sum(&grouping, rows.map(|cells| (cells, 1, 1)));

        let inputs = vec![(Input::from_bytes("ballots.csv", text.as_bytes()), grouping.clone())];
        let settings = Settings { threads, block_size, scanner, ..Settings::default() };
        let (groups, text) = group(inputs, &settings, &|_| {}, &|_, _, _| {}).unwrap().of(0);
        let rows = parse(&text).unwrap();
        prop_assert_eq!(rows.len(), groups.len());
        let found = rows.into_iter().zip(groups).map(|(cells, group)| (cells, group.rows, group.units));
        prop_assert_eq!(sum(&grouping, found), expected);
    }
}
