//! Tests that a rehearsal of a real election has the same outcome.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_ingest::{Loaded, Options, load};
use saylau_tally::count::ContestCount;
use saylau_tally::law::{Edition, decide_election};
use saylau_tally::outcome::Outcome;

use super::{BallotSettings, BaseResult, Fault, Faults, GenerateError, Order, Settings, generate};

fn history() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/history");
    let mut folders: Vec<PathBuf> = fs::read_dir(root).unwrap().map(|entry| entry.unwrap().path()).collect();
    folders.sort();
    folders
}

fn outcomes(loaded: &Loaded) -> Vec<Outcome> {
    let sums: Vec<_> = loaded.counts.iter().map(ContestCount::sums).collect::<Result<_, _>>().unwrap();
    // For dates before the first known edition, any edition will do, because both sides use it.
    let edition = Edition::on(loaded.election.date).or(Edition::all().first()).unwrap();
    let results = decide_election(&loaded.election, &sums, &loaded.decisions, edition).unwrap();
    results.into_iter().flat_map(|result| result.determinations).map(|determination| determination.outcome).collect()
}

fn rehearse(loaded: &Loaded, settings: &Settings) -> Result<Loaded, GenerateError> {
    let temp_dir = tempfile::tempdir().unwrap();
    let out = temp_dir.path().join("rehearsal");
    let base = BaseResult { election: &loaded.election, counts: &loaded.counts, decisions: &loaded.decisions };
    generate(base, settings, &out)?;
    Ok(load(&out, &Options::default()).unwrap())
}

#[test]
fn protocols_reproduce_historical_outcomes() {
    let settings = Settings { seed: 4, stations: Some(1_000), scale: 1, ballots: None, faults: Faults::new() };
    let folders = history();
    assert!(folders.len() > 5);
    for folder in folders {
        let real = load(&folder, &Options::default()).unwrap();
        let rehearsal = rehearse(&real, &settings).unwrap();
        assert_eq!(rehearsal.findings.first(), None, "{}", folder.display());
        assert_eq!(outcomes(&rehearsal), outcomes(&real), "{}", folder.display());
    }
}

#[test]
fn ballots_reproduce_outcome() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/oddities/senate-quorum-half");
    let real = load(&folder, &Options::default()).unwrap();
    let ballots = Some(BallotSettings { order: Order::Shuffled, ..BallotSettings::default() });
    let settings = Settings { seed: 1, stations: None, scale: 1, ballots, faults: Faults::new() };
    let rehearsal = rehearse(&real, &settings).unwrap();
    assert_eq!(outcomes(&rehearsal), outcomes(&real));
}

#[test]
fn valid_uncounted_ballots_are_rejected() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures/history/referendum-2022");
    let real = load(&folder, &Options::default()).unwrap();
    let ballots = Some(BallotSettings::default());
    let settings = Settings { seed: 1, stations: Some(100), scale: 1, ballots, faults: Faults::new() };
    assert!(matches!(rehearse(&real, &settings), Err(GenerateError::NotCounted { .. })));
}

#[test]
fn committed_rehearsal_is_reproducible() {
    let fixtures = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures");
    let base = load(&fixtures.join("oddities/equal-remainders-drawn"), &Options::default()).unwrap();
    let ballots = BallotSettings { order: Order::Shuffled, quoted_percent: 5, ..BallotSettings::default() };
    let faults = [
        (Fault::Duplicates, 2),
        (Fault::UnknownStations, 2),
        (Fault::UnknownChoices, 1),
        (Fault::ShortRows, 1),
        (Fault::DifferingProtocols, 1),
        (Fault::MissingProtocols, 1),
        (Fault::MissingStations, 1),
    ];
    let settings =
        Settings { seed: 1, stations: Some(20), scale: 1, ballots: Some(ballots), faults: Faults::from(faults) };
    let temp_dir = tempfile::tempdir().unwrap();
    let out = temp_dir.path().join("rehearsal");
    let result = BaseResult { election: &base.election, counts: &base.counts, decisions: &base.decisions };
    generate(result, &settings, &out).unwrap();
    for file in fs::read_dir(&out).unwrap() {
        let name = file.unwrap().file_name();
        let path = fixtures.join("inputs/a-rehearsal-with-planted-faults").join(&name);
        if std::env::var_os("SAYLAU_BLESS").is_some() {
            fs::copy(out.join(&name), &path).unwrap();
        }
        let committed = fs::read(path).unwrap();
        assert!(fs::read(out.join(&name)).unwrap() == committed, "{} differs", name.display());
    }
}
