//! Tests that `election.toml` means the same after it is parsed and written again.

use std::fs;
use std::path::{Path, PathBuf};

use saylau_ingest::{Options, load};
use saylau_manifest::ElectionFile;
use saylau_manifest::manifest::{
    Choice, ColumnName, ContestFormat, ElectionFormat, FileCell, NoChoice, RuleFormat, SourceFormat, ThresholdFormat,
    unspanned,
};
use saylau_tally::text::Text;
use saylau_tally::{Kind, Rule};
use saylau_testing::stride;

fn fixtures() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../fixtures")
}

fn files_below(path: &Path) -> Vec<PathBuf> {
    if !path.is_dir() {
        return vec![path.to_owned()];
    }
    let mut files: Vec<_> = fs::read_dir(path).unwrap().flat_map(|entry| files_below(&entry.unwrap().path())).collect();
    files.sort();
    files
}

/// Returns the debug output of a model without the positions of its values.
fn values(model: &ElectionFormat) -> String {
    format!("{model:#?}").lines().filter(|line| !line.trim_start().starts_with("span:")).collect()
}

#[test]
fn every_fixture_round_trips() {
    let mut checked = 0;
    for path in files_below(&fixtures()).into_iter().filter(|path| path.ends_with("election.toml")).step_by(stride(5)) {
        let bytes = fs::read(&path).unwrap();
        let Ok(model) = ElectionFormat::parse(&String::from_utf8_lossy(&bytes)) else {
            assert!(ElectionFile::new(&bytes).and_then(|file| file.settings()).is_err(), "{}", path.display());
            continue;
        };
        let written = model.to_toml();
        let parsed = ElectionFormat::parse(&written).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
        assert_eq!(parsed.to_toml(), written, "{}", path.display());
        assert!(values(&parsed) == values(&model), "{}:\n{written}", path.display());
        checked += 1;
    }
    assert!(checked > 300 / stride(5), "only {checked} files were parsed");
}

#[test]
fn written_file_loads_to_same_counts() {
    let names = ["layout-wide", "layout-long", "layout-columns", "cvr-revision-2", "figures-revision-3", "weights"];
    for name in names.into_iter().chain(["form-revision-4", "lists"]) {
        let (stored, copy) =
            (fixtures().join(format!("released/32fabe17/{name}/election")), tempfile::tempdir().unwrap());
        for file in files_below(&stored) {
            let to = copy.path().join(file.strip_prefix(&stored).unwrap());
            fs::create_dir_all(to.parent().unwrap()).unwrap();
            fs::copy(file, to).unwrap();
        }
        let toml = copy.path().join("election.toml");
        fs::write(&toml, ElectionFormat::parse(&fs::read_to_string(&toml).unwrap()).unwrap().to_toml()).unwrap();
        let [before, after] = [&stored, copy.path()].map(|folder| load(folder, &Options::default()).unwrap());
        assert_eq!((after.election, after.counts), (before.election, before.counts), "{name}");
    }
}

#[test]
fn writes_sections_and_omits_defaults() {
    let mut election = ElectionFormat::new("club".into(), "2024-06-09".parse().unwrap(), Text::same("Club"));
    election.confirmed.push("name=Kim".into());
    let mut rule = RuleFormat::new(Rule::Question);
    rule.bar = Some(unspanned(ThresholdFormat::from(saylau_tally::Threshold::MAJORITY)));
    let mut contest = ContestFormat::new("motion".into(), Kind::Custom);
    contest.rule = Some(unspanned(rule));
    election.contest.push(unspanned(contest));
    let mut source = Choice::new(vec!["votes.csv".into()]);
    source.columns.get_mut().station = Some([ColumnName::File(FileCell::FOLDER)].into_iter().collect());
    source.columns.get_mut().choice = Some(unspanned(ColumnName::Position(2)));
    source.marks = Some(unspanned(NoChoice { invalid: Some(Vec::new()), ..NoChoice::default() }));
    election.source.push(SourceFormat::Choice(Box::new(unspanned(source))));
    let expected = r#"id = "club"
date = 2024-06-09
title = "Club"
confirmed = ["name=Kim"]

[[contest]]
id = "motion"
kind = "custom"

[contest.rule]
rule = "question"
bar = { more_than = "50" }

[[source]]
kind = "ballots"
layout = "choice"
files = "votes.csv"

[source.columns]
station = { file = "folder" }
choice = 2

[source.marks]
invalid = []
"#;
    assert_eq!(election.to_toml(), expected);
}
