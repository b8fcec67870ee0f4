//! Tests grouping and picking against the `csv` crate and simple maps.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_testing::is_exhaustive;

use super::*;
use crate::ballots::Scanner;

fn group_text(text: &str, grouping: &Grouping, settings: &Settings) -> Groups {
    group(vec![(Input::from_bytes("ballots.csv", text.as_bytes()), grouping.clone())], settings, &|_| {}, &|_, _, _| {})
        .unwrap()
}

fn parse_rows(text: &[u8]) -> Vec<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(text);
    reader.records().map(|row| row.unwrap().iter().map(str::to_owned).collect()).collect()
}

fn numbered_grouping(number: usize, left_out: Vec<usize>) -> Grouping {
    Grouping {
        delimiter: b',',
        header_rows: 1,
        width: 4,
        number: Some(number),
        keeps_words: true,
        left_out,
        ..Grouping::default()
    }
}

fn csv_file() -> impl Strategy<Value = String> {
    let cells = ["1", "2", " 2", "17 ", "\"17\"", "\" 1\"", "KZ-01", "Отан", "Total", "", "\"a,\"\"b\"\"\n\""];
    let cell = proptest::sample::select(cells.to_vec());
    let width = prop_oneof![60 => Just(4_usize), 1 => 0..6_usize];
    let row = (width.prop_flat_map(move |width| proptest::collection::vec(cell.clone(), width)), any::<bool>());
    let line = |(cells, crlf): (Vec<&str>, bool)| cells.join(",") + if crlf { "\r\n" } else { "\n" };
    proptest::collection::vec(row.prop_map(line), 0..40).prop_map(|rows| format!("a,b,c,d\n{}", rows.concat()))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: if is_exhaustive() { 300 } else { 100 }, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn groups_and_duplicates_match_reference(
        text in csv_file(),
        (number, left_out) in proptest::sample::select(vec![(0, vec![]), (0, vec![3]), (1, vec![]), (3, vec![1])]),
        block_size in proptest::sample::select(vec![7, 100, 1 << 16]),
        threads in 1..4_usize,
        scanner in proptest::sample::select(vec![Scanner::Fastest, Scanner::Portable]),
    ) {
        let all = parse_rows(text.as_bytes()).split_off(1);
        let mut expected: BTreeMap<Vec<String>, u64> = BTreeMap::new();
        for mut row in all.iter().cloned() {
            if row.len() == 4 {
                for column in &left_out { row[*column].clear(); }
                if row[number].contains(|letter: char| letter.is_ascii_digit()) {
                    row[number] = "0".to_owned();
                }
            }
            *expected.entry(row).or_default() += 1;
        }
        let settings = Settings { threads, block_size, scanner, ..Settings::default() };
        let groups = group_text(&text, &numbered_grouping(number, left_out), &settings);
        let (counted, representatives) = groups.of(0);
        let mut found: BTreeMap<Vec<String>, u64> = BTreeMap::new();
        for (row, group) in parse_rows(&representatives).into_iter().zip(&counted) {
            *found.entry(row).or_default() += group.rows;
        }
        prop_assert_eq!(found, expected);

        let numbered = || all.iter().filter(|row| row.len() == 4 && !row[number].is_empty());
        let is_duplicate = |row: &&Vec<String>| numbered().filter(|other| other[number].trim() == row[number].trim()).count() > 1;
        let picked = groups.pick(&vec![false; groups.len()], &vec![Some(0); groups.len()]).unwrap();
        let picked_rows: Vec<Vec<String>> = picked.iter().flat_map(|picked_row| parse_rows(&picked_row.row)).collect();
        prop_assert_eq!(picked_rows, numbered().filter(is_duplicate).cloned().collect::<Vec<_>>());
        for picked_row in picked {
            let remainder: String = text.split_inclusive('\n').skip(usize::try_from(picked_row.line).unwrap() - 1).collect();
            prop_assert!(remainder.as_bytes().starts_with(&picked_row.row));
        }
    }
}

#[test]
fn picks_wanted_groups_and_duplicates_within_series() {
    let text = "no,station,choice,time\n1,A,x,9:00\n2,A,x,9:01\n1,B,x,9:02\n10,B,y,9:03\n2,A,x,9:04\n";
    let groups = group_text(text, &numbered_grouping(0, vec![3]), &Settings::default());
    let (counted, rows) = groups.of(0);
    assert_eq!(String::from_utf8(rows).unwrap(), "0,A,x,\n0,B,x,\n0,B,y,\n");
    assert!(groups.has_repeats() && counted[0].lowest == counted[1].lowest && counted[1].lowest < counted[2].lowest);
    let (mut wanted, mut series) = (vec![false; 3], vec![Some(1); 3]);
    (wanted[counted[2].index], series[counted[0].index]) = (true, Some(0));
    let lines: Vec<u64> = groups.pick(&wanted, &series).unwrap().iter().map(|row| row.line).collect();
    assert_eq!(lines, [3, 5, 6]);
}

#[test]
fn pick_fails_over_max_text_bytes() {
    let text = format!("a,b,c,d\n{}", "1,A,x,\n".repeat(100));
    let groups = group_text(
        &text,
        &numbered_grouping(0, Vec::new()),
        &Settings { set_aside_limit: 1000, ..Settings::default() },
    );
    assert!(matches!(groups.pick(&[false], &[Some(0)]), Err(Error::TooManyPicked { .. })));
}

#[test]
fn groups_and_copies_long_regular_runs() {
    let (mut text, mut expected) = ("no,station,choice,time\n".to_owned(), Vec::<(String, u64)>::new());
    for row in 0..6000_u64 {
        let number = match row {
            4321 => "KZ-004320".to_owned(),
            _ if row % 701 == 0 => format!(" KZ-{row:06}"),
            _ if row % 5 == 0 => format!("\"KZ-{row:06}\""),
            _ => format!("KZ-{row:06}"),
        };
        // Generate keys of every length that differ in a single byte at varying positions.
        let mut choice = vec![b'x'; usize::try_from(row / 80).unwrap()];
        choice.iter_mut().skip(usize::try_from(row * 7 % 40 * 2).unwrap()).take(1).for_each(|byte| *byte = 0);
        let (key, time) = (
            format!("A,{}", String::from_utf8(choice).unwrap()),
            row.pow(3) % 10_u64.pow(u32::try_from(row % 11).unwrap()),
        );
        text.extend([number.as_str(), ",", &key, ",", &time.to_string(), if row % 3 == 0 { "\r\n" } else { "\n" }]);
        match expected.iter_mut().rev().take(80).find(|(known, ..)| *known == key) {
            Some((_, rows)) => *rows += 1,
            None => expected.push((key, 1)),
        }
    }
    let grouping = numbered_grouping(0, vec![3]);
    for (threads, block_size) in [(1, 1 << 18), (3, 5000)] {
        let input = Input::from_bytes("ballots.csv", text.as_bytes());
        let copied = Mutex::new(vec![0; text.len()]);
        let copy = |_, offset, bytes: &[u8]| {
            copied.lock().unwrap()[usize::try_from(offset).unwrap()..][..bytes.len()].copy_from_slice(bytes);
        };
        let groups = group(
            vec![(input, grouping.clone())],
            &Settings { threads, block_size, ..Settings::default() },
            &|_| {},
            &copy,
        )
        .unwrap();
        let (counted, representatives) = groups.of(0);
        let found =
            parse_rows(&representatives).into_iter().zip(counted).map(|(row, group)| (row[1..3].join(","), group.rows));
        assert_eq!(found.collect::<Vec<_>>(), expected);
        let duplicates = groups.pick(&vec![false; groups.len()], &vec![Some(0); groups.len()]).unwrap();
        assert_eq!(duplicates.iter().map(|row| row.line).collect::<Vec<_>>(), [4322, 4323]);
        assert_eq!(Vec::from_iter(&groups.summary(0).patterns), [b"KZ-0"]);
        assert!(copied.into_inner().unwrap() == text.as_bytes());
    }
}

#[test]
fn finds_duplicates_among_unordered_numbers() {
    // 39,989 is prime, so the numbers are unordered and the last eleven rows repeat the first eleven. The eighth row
    // and a few others have numbers far from the rest.
    let number = |row: u64| row * 7919 % 39_989 * if row % 5000 == 7 { 1_000_000 } else { 1 };
    let rows: Vec<String> = (0..40_000).map(|row| format!("{:011},{},c1,B\n", number(row), row % 3)).collect();
    let text = format!("a,b,c,d\n{}", rows.concat());
    let expected: Vec<u64> = (0..11).chain(39_989..40_000).filter(|row| row % 39_989 != 7).map(|row| row + 2).collect();
    for (threads, block_size) in [(1, 1 << 18), (3, 1000)] {
        let settings = Settings { threads, block_size, ..Settings::default() };
        let groups = group_text(&text, &numbered_grouping(0, Vec::new()), &settings);
        let picked = groups.pick(&vec![false; groups.len()], &vec![Some(0); groups.len()]).unwrap();
        assert_eq!(Vec::from_iter(picked.iter().map(|row| row.line)), expected);
    }
}

#[test]
fn compares_voters_without_regard_to_case() {
    let voter = VoterColumn { column: 0, parse: |cell| cell.contains(&b'@').then_some(cell) };
    let grouping = Grouping { delimiter: b',', width: 2, left_out: vec![0], voter: Some(voter), ..Grouping::default() };
    for (last, has_repeats, voters) in [("c@x,A", false, 3), ("A@x,B", true, 3), ("ann,A", false, 2)] {
        let groups = group_text(&format!("a@x,A\nb@x,B\n{last}"), &grouping, &Settings::default());
        assert_eq!((groups.has_repeats(), groups.summary(0).voters, groups.len()), (has_repeats, voters, 2), "{last}");
    }
}

mod differential {
    //! Differential tests: the groups must match what the `csv` crate reads from malformed files, with every scanner,
    //! thread count and block size.

    use std::collections::BTreeMap;

    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::sample::select;
    use proptest::test_runner::RngSeed;

    use super::{Grouping, group, is_exhaustive};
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
    const CONFIGS: [(Scanner, usize); 5] = [
        (Scanner::Fastest, 1),
        (Scanner::Fastest, 2),
        (Scanner::Fastest, 8),
        (Scanner::Avx2, 1),
        (Scanner::Portable, 3),
    ];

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
                if let Some((column, weight)) =
                    grouping.weight.and_then(|at| Some((at, cells[at].parse::<u64>().ok()?)))
                {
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
        std::env::var("PROPTEST_CASES").ok().and_then(|cases| cases.parse().ok()).unwrap_or(if is_exhaustive() {
            512
        } else {
            128
        })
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
}
