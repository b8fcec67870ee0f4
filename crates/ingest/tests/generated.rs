//! Tests of the importer on files generated from a fixed seed.

use std::collections::BTreeMap;

use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use saylau_ingest::{ContestKind, CsvFile, Import, ImportError};
use saylau_tally::count::Account;
use saylau_testing::is_exhaustive;

const NAMES: [&str; 5] = ["Akhmetov", "Berikova", "Omarov", "Valiev", "Zhunusova"];

fn import(header: &str, files: &[Vec<String>]) -> Import {
    let file = |(index, rows): (usize, &Vec<String>)| {
        CsvFile::bytes(&format!("part-{index}.csv"), format!("{header}\n{}\n", rows.join("\n")))
    };
    let import = Import::new(ContestKind::President, "1999-01-10".parse().unwrap());
    files.iter().enumerate().map(file).fold(import, Import::file)
}

/// The votes and the invalid ballots, by station and name.
type Figures = BTreeMap<(String, String), u64>;

fn figures(import: &Import) -> Result<Figures, ImportError> {
    let count = import.read_or_ask()?;
    count.outcomes().unwrap();
    let (loaded, mut figures) = (count.loaded(), Figures::new());
    let names = || loaded.election.contests[0].constituencies[0].options.iter().map(|option| option.id.as_str());
    for station in &loaded.counts[0].stations {
        let invalid = station.count.account(Account::Invalid).map(|ballots| ("invalid", ballots));
        for (name, figure) in names().zip(station.count.votes.iter().copied()).chain(invalid) {
            figures.insert((station.station.as_str().to_owned(), name.to_owned()), figure);
        }
    }
    Ok(figures)
}

/// Returns the header, and the rows of each station, of ballots, long totals and wide totals with these figures.
fn tables(labels: &[&str], stations: &[(usize, &[u64])]) -> [(String, Vec<Vec<String>>); 3] {
    let (mut ballots, mut long, mut wide, mut numbers) = (Vec::new(), Vec::new(), Vec::new(), 1..);
    for &(station, figures) in stations {
        let pairs = || labels.iter().zip(figures);
        let choices = pairs().flat_map(|(label, votes)| (0..*votes).map(move |_| label));
        ballots.push(choices.zip(&mut numbers).map(|(label, number)| format!("{number},{station},{label}")).collect());
        long.push(pairs().map(|(label, votes)| format!("{station},{label},{votes}")).collect());
        wide.push(vec![format!("{station},{}", figures.iter().map(u64::to_string).collect::<Vec<_>>().join(","))]);
    }
    [
        ("ballot,station,choice".to_owned(), ballots),
        ("station,candidate,votes".to_owned(), long),
        (format!("station,{}", labels.join(",")), wide),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: if is_exhaustive() { 32 } else { 8 },
        max_global_rejects: 8,
        rng_seed: RngSeed::Fixed(1999),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn figures_do_not_depend_on_row_order_or_files(
        candidates in 2..=NAMES.len(),
        votes in prop::collection::vec(prop::collection::vec(1..40_u64, NAMES.len() + 1), 2..7),
        order in prop::collection::vec(any::<u32>(), 61),
        files in 2..7_usize,
    ) {
        let labels = [&NAMES[..candidates], &["invalid"]].concat();
        let stations: Vec<_> = (101..).zip(votes.iter().map(|votes| &votes[..labels.len()])).collect();
        let mut expected = Figures::new();
        for (station, votes) in &stations {
            expected.extend(labels.iter().map(|label| (station.to_string(), (*label).to_owned())).zip(votes.to_vec()));
        }
        for (header, by_station) in tables(&labels, &stations) {
            let mut rows: Vec<_> = order.iter().cycle().zip(by_station.concat()).collect();
            rows.sort();
            let shuffled = rows.into_iter().map(|(_, row)| row).collect();
            let split: Vec<_> = by_station.chunks(by_station.len().div_ceil(files)).map(<[_]>::concat).collect();
            for files in [vec![by_station.concat()], vec![shuffled], split] {
                let figures = figures(&import(&header, &files));
                // By chance, a figure may be the sum of the others.
                prop_assume!(!matches!(figures, Err(ImportError::Questions(_))));
                prop_assert_eq!(&figures.unwrap(), &expected, "{}: {:?}", header, files);
            }
        }
    }
}

/// Asserts that a file of `row`s is counted, and that `code` is asked among 100 and among 200,000 rows if `fault`
/// rewrites the last row but three.
fn assert_asked(code: &str, header: &str, row: fn(usize) -> String, fault: fn(&str) -> String) {
    let rows = |count| (0..count).map(row).collect::<Vec<_>>();
    figures(&import(header, &[rows(100)])).unwrap();
    for count in [100, 200_000] {
        let mut rows = rows(count);
        rows[count - 4] = fault(&rows[count - 4]);
        let error = import(header, &[rows]).read_or_ask().expect_err(code);
        assert!(error.questions().iter().any(|question| question.check.code() == code), "{count} rows: {error}");
    }
}

/// Returns a number that looks random.
fn scatter(row: usize) -> usize {
    (row * row + 7 * row) % 997
}

fn choice(row: usize) -> &'static str {
    NAMES[scatter(row) % NAMES.len()]
}

/// Returns a row of long totals with five rows for each station.
fn long_row(row: usize) -> String {
    format!("{},{},{}", 1 + row / NAMES.len(), NAMES[row % NAMES.len()], 100 + scatter(row))
}

#[test]
fn asks_about_cancelled_status() {
    let row = |row| format!("{},cast", choice(row));
    assert_asked("row-status", "choice,status", row, |row| row.replace("cast", "cancelled"));
}

#[test]
fn asks_about_test_ballot_number() {
    let row = |row| format!("{},{}", row + 1, choice(row));
    assert_asked("ballot-odd", "ballot,choice", row, |row| format!("TEST-{row}"));
}

#[test]
fn asks_about_other_day() {
    let row = |row| format!("1999-01-10,{}", choice(row));
    assert_asked("other-day", "date,choice", row, |row| row.replace("-10", "-24"));
}

#[test]
fn asks_about_misspelt_name() {
    assert_asked("names-alike", "choice", |row| choice(row).to_owned(), |_| "Akhmetow".to_owned());
}

#[test]
fn asks_about_database_null() {
    assert_asked("odd-name", "choice", |row| choice(row).to_owned(), |_| r"\N".to_owned());
}

#[test]
fn asks_about_flag_column() {
    assert_asked("column-unexplained", "choice,mark", |row| format!("{},", choice(row)), |row| format!("{row}x"));
}

#[test]
fn asks_about_empty_votes() {
    let fault = |row: &str| row.trim_end_matches(|last: char| last.is_ascii_digit()).to_owned();
    assert_asked("figure-missing", "station,candidate,votes", long_row, fault);
}

#[test]
fn asks_about_derived_line() {
    let fault = |row: &str| format!("{row}\n{},Majority,41", row.split(',').next().unwrap());
    assert_asked("odd-name", "station,candidate,votes", long_row, fault);
}
