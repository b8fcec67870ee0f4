//! Tests grouping and picking against the `csv` crate and simple maps.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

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
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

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
fn pick_fails_over_memory_limit() {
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
