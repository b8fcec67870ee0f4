//! Groups and picked rows against the `csv` crate and plain maps.

use std::collections::BTreeMap;
use std::io::Cursor;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::*;
use crate::{Content, Scanner};

fn grouped(text: &str, grouping: &Grouping, settings: &Settings) -> Groups {
    let content = Content::Stream(Box::new(Cursor::new(text.as_bytes().to_vec())));
    group(vec![(Input { name: "ballots.csv".to_owned(), content }, grouping.clone())], settings, &|_| {}, &|_, _, _| {})
        .unwrap()
}

fn rows(text: &[u8]) -> Vec<Vec<String>> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(text);
    reader.records().map(|row| row.unwrap().iter().map(str::to_owned).collect()).collect()
}

fn by_number(number: usize, left_out: Vec<usize>) -> Grouping {
    Grouping {
        delimiter: b',',
        header_rows: 1,
        width: 4,
        min_cells: None,
        number: Some(number),
        keeps_words: true,
        left_out,
        weight: None,
    }
}

fn file() -> impl Strategy<Value = String> {
    let cells = ["1", "2", " 2", "17 ", "\"17\"", "\" 1\"", "KZ-01", "Отан", "Total", "", "\"a,\"\"b\"\"\n\""];
    let cell = proptest::sample::select(cells.to_vec());
    let width = prop_oneof![60 => Just(4_usize), 1 => 0..6_usize];
    let row = (width.prop_flat_map(move |width| proptest::collection::vec(cell.clone(), width)), any::<bool>());
    let line = |(cells, returns): (Vec<&str>, bool)| cells.join(",") + if returns { "\r\n" } else { "\n" };
    proptest::collection::vec(row.prop_map(line), 0..40).prop_map(|rows| format!("a,b,c,d\n{}", rows.concat()))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 300, rng_seed: RngSeed::Fixed(7), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn groups_and_repeated_numbers_are_those_of_a_plain_reading(
        text in file(),
        (number, left_out) in proptest::sample::select(vec![(0, vec![]), (0, vec![3]), (1, vec![]), (3, vec![1])]),
        block_size in proptest::sample::select(vec![7, 100, 1 << 16]),
        threads in 1..4_usize,
        scanner in proptest::sample::select(vec![Scanner::Fastest, Scanner::Portable]),
    ) {
        let all = rows(text.as_bytes()).split_off(1);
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
        let groups = grouped(&text, &by_number(number, left_out), &settings);
        let (counted, one_of_each) = groups.of(0);
        let mut found: BTreeMap<Vec<String>, u64> = BTreeMap::new();
        for (row, group) in rows(&one_of_each).into_iter().zip(&counted) {
            *found.entry(row).or_default() += group.rows;
        }
        prop_assert_eq!(found, expected);

        let numbered = || all.iter().filter(|row| row.len() == 4 && !row[number].is_empty());
        let twice = |row: &&Vec<String>| numbered().filter(|other| other[number].trim() == row[number].trim()).count() > 1;
        let picked = groups.pick(&vec![false; groups.len()], &vec![Some(0); groups.len()]).unwrap();
        let picked_rows: Vec<Vec<String>> = picked.iter().flat_map(|one| rows(&one.row)).collect();
        prop_assert_eq!(picked_rows, numbered().filter(twice).cloned().collect::<Vec<_>>());
        for one in picked {
            let from_its_line: String = text.split_inclusive('\n').skip(usize::try_from(one.line).unwrap() - 1).collect();
            prop_assert!(from_its_line.as_bytes().starts_with(&one.row));
        }
    }
}

#[test]
fn a_number_of_another_series_is_no_repeat_and_a_wanted_group_is_picked_whole() {
    let text = "no,station,choice,time\n1,A,x,9:00\n2,A,x,9:01\n1,B,x,9:02\n10,B,y,9:03\n2,A,x,9:04\n";
    let groups = grouped(text, &by_number(0, vec![3]), &Settings::default());
    let (counted, rows) = groups.of(0);
    assert_eq!(String::from_utf8(rows).unwrap(), "0,A,x,\n0,B,x,\n0,B,y,\n");
    assert!(groups.has_repeats() && counted[0].lowest == counted[1].lowest && counted[1].lowest < counted[2].lowest);
    let (mut wanted, mut series) = (vec![false; 3], vec![Some(1); 3]);
    (wanted[counted[2].index], series[counted[0].index]) = (true, Some(0));
    let lines: Vec<u64> = groups.pick(&wanted, &series).unwrap().iter().map(|row| row.line).collect();
    assert_eq!(lines, [3, 5, 6]);
}

#[test]
fn plain_weights_are_added_up_and_any_other_stays_in_its_row() {
    let text =
        "no,station,choice,weight\n1,A,x,2\n2,A,x,\"3.5\"\r\n3,A,x,1%\n4,A,y,7\nTotal,A,x,9\n5,A,x,0.25\n6,A,x,1\n";
    let weight = Some(PlainWeight { column: 3, decimals: 1, decimal_comma: false });
    for block_size in [7, 40, 1 << 16] {
        let settings = Settings { block_size, ..Settings::default() };
        let (counted, rows) = grouped(text, &Grouping { weight, ..by_number(0, Vec::new()) }, &settings).of(0);
        assert_eq!(String::from_utf8(rows).unwrap(), "0,A,x,0\n0,A,x,1%\n0,A,y,0\nTotal,A,x,9\n0,A,x,0.25\n");
        let sums: Vec<_> = counted.iter().map(|group| (group.rows, group.weight)).collect();
        assert_eq!(sums, [(3, 65), (1, 0), (1, 70), (1, 0), (1, 0)]);
    }
}

#[test]
fn more_rows_than_may_be_held_are_not_picked() {
    let text = format!("a,b,c,d\n{}", "1,A,x,\n".repeat(100));
    let groups = grouped(&text, &by_number(0, Vec::new()), &Settings { set_aside_limit: 1000, ..Settings::default() });
    assert!(matches!(groups.pick(&[false], &[Some(0)]), Err(Error::TooManyPicked { .. })));
}

#[test]
fn long_runs_of_usual_rows_are_grouped_like_single_ones_and_copied_whole() {
    let (mut text, mut expected) = ("no,station,choice,weight\n".to_owned(), Vec::<(String, u64, u64)>::new());
    for row in 0..6000_u64 {
        let number = match row {
            4321 => "KZ-004320".to_owned(),
            _ if row % 701 == 0 => format!(" KZ-{row:06}"),
            _ if row % 5 == 0 => format!("\"KZ-{row:06}\""),
            _ => format!("KZ-{row:06}"),
        };
        // Keys of all lengths that differ in one byte, at any place.
        let mut choice = vec![b'x'; usize::try_from(row / 80).unwrap()];
        choice.iter_mut().skip(usize::try_from(row * 7 % 40 * 2).unwrap()).take(1).for_each(|byte| *byte = 0);
        let (key, weight) = (
            format!("A,{}", String::from_utf8(choice).unwrap()),
            row.pow(3) % 10_u64.pow(u32::try_from(row % 11).unwrap()),
        );
        text.extend([number.as_str(), ",", &key, ",", &weight.to_string(), if row % 3 == 0 { "\r\n" } else { "\n" }]);
        match expected.iter_mut().rev().take(80).find(|(known, ..)| *known == key) {
            Some((_, rows, sum)) => (*rows, *sum) = (*rows + 1, *sum + weight),
            None => expected.push((key, 1, weight)),
        }
    }
    let grouping = Grouping {
        weight: Some(PlainWeight { column: 3, decimals: 0, decimal_comma: false }),
        ..by_number(0, Vec::new())
    };
    for (threads, block_size) in [(1, 1 << 18), (3, 5000)] {
        let input =
            Input { name: "ballots.csv".to_owned(), content: Content::Stream(Box::new(Cursor::new(text.clone()))) };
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
        let (counted, one_of_each) = groups.of(0);
        let found = rows(&one_of_each)
            .into_iter()
            .zip(counted)
            .map(|(row, group)| (row[1..3].join(","), group.rows, group.weight));
        assert_eq!(found.collect::<Vec<_>>(), expected);
        let twice = groups.pick(&vec![false; groups.len()], &vec![Some(0); groups.len()]).unwrap();
        assert_eq!(twice.iter().map(|row| row.line).collect::<Vec<_>>(), [4322, 4323]);
        assert_eq!(groups.initials().collect::<Vec<_>>(), b"K");
        assert!(copied.into_inner().unwrap() == text.as_bytes());
    }
}
