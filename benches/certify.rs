//! Benchmarks certification from files: nationwide ballots, protocols of 1,000 to 100,000 stations, and the three
//! library crates.
//!
//! `saylau generate` derives the protocols from the 2004 result. Apart from start-up, the time should be linear in the
//! number of stations.

#![allow(clippy::unwrap_used, reason = "a benchmark should panic if its setup fails")]

mod program;

use std::fs;
use std::path::{Path, PathBuf};

use criterion::{BenchmarkId, Criterion, SamplingMode, Throughput, criterion_group, criterion_main};
use program::{NATION, ballots, saylau};
use saylau_ingest::{Column, ContestKind, Import, Options, load};
use saylau_report::certify;

/// The result whose totals the generated stations add up to.
const RESULT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/fixtures/history/majilis-2004-lists");

/// The start of a definition, without options or protocols.
const WIDE: &str = r#"id = "options"
date = 2024-06-09
title = "Options"
[[source]]
kind = "protocols"
layout = "wide"
files = ["protocols.csv"]
contest = "council"
[source.columns]
station = "station"
[[contest]]
id = "council"
kind = "custom"
[contest.rule]
rule = "plurality"
seats = 1
"#;

/// Generates an election folder with this many stations.
fn generated(folder: &Path, stations: u64) -> PathBuf {
    let out = folder.join(stations.to_string());
    let number = stations.to_string();
    saylau(&["generate", RESULT, "--out", out.to_str().unwrap(), "--stations", &number, "--ballots", "none"]);
    out
}

fn protocols(criterion: &mut Criterion) {
    let folder = tempfile::tempdir().unwrap();
    let mut group = criterion.benchmark_group("protocols");
    group.sample_size(10);
    for stations in [1_000, 10_000, 100_000] {
        let election = generated(folder.path(), stations);
        group.throughput(Throughput::Elements(stations));
        group.bench_function(BenchmarkId::new("read and check", stations), |bencher| {
            bencher.iter(|| load(&election, &Options::default()).unwrap());
        });
        let out = folder.path().join("result");
        let arguments = ["certify", election.to_str().unwrap(), "--out", out.to_str().unwrap()];
        group.bench_function(BenchmarkId::new("certify", stations), |bencher| bencher.iter(|| saylau(&arguments)));
    }
    group.finish();
}

/// Certifies into a new subfolder, because the program would compare with an earlier result.
fn certify_fresh(folder: &Path, arguments: &[&str]) {
    let scratch = tempfile::tempdir_in(folder).unwrap();
    let out = scratch.path().join("result").display().to_string();
    saylau(&[&["certify", "--date=2004-09-19", "--out", &out], arguments].concat());
}

/// Writes a file in which each station has `each` rows that cycle through the lists.
fn stated_file(folder: &Path, header: &str, [stations, each, lists]: [u64; 3]) -> String {
    let mut text = format!("{header}\n");
    for row in 0..stations * each {
        let list = row % each % lists;
        let cell = |column| match column {
            "ballot" => (row + 1).to_string(),
            "station" => (row / each + 1).to_string(),
            "choice" => format!("List {}", list + 1),
            _ => (1 + row * row % 1_000_003 % 601 / (list + 1)).to_string(),
        };
        text += &(header.split(',').map(cell).collect::<Vec<_>>().join(",") + "\n");
    }
    let path = folder.join("votes.csv");
    fs::write(&path, text).unwrap();
    path.display().to_string()
}

/// Benchmarks files whose columns are all stated by headers or options, so that nothing is inferred.
fn stated(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("stated");
    group.sample_size(10).sampling_mode(SamplingMode::Flat);
    for (name, header, size, told) in [
        ("ballots", "ballot,station,choice", [10_000, 300, 9], &[][..]),
        ("weights", "ballot,station,choice,weight", [10_000, 300, 9], &[]),
        ("counts", "station,choice,count", [10_000, 300, 9], &["--column=weight=count"]),
        ("totals", "station,choice,votes", [100_000, 9, 9], &[]),
        ("200 lists", "station,choice,votes", [20, 200, 200], &[]),
        ("2,000 lists", "station,choice,votes", [20, 2_000, 2_000], &[]),
    ] {
        let (folder, mut file) = (tempfile::tempdir().unwrap(), None);
        group.throughput(Throughput::Elements(size[0] * size[1]));
        group.bench_function(name, |bencher| {
            let file = file.get_or_insert_with(|| stated_file(folder.path(), header, size));
            let arguments = [&[file, "--rule=party-list", "--seats=12"], told].concat();
            bencher.iter(|| certify_fresh(folder.path(), &arguments));
        });
    }
    group.finish();
}

fn whole_job(criterion: &mut Criterion) {
    let mut group = criterion.benchmark_group("whole job");
    group.throughput(Throughput::Elements(NATION)).sample_size(10).sampling_mode(SamplingMode::Flat);
    for (kind, shape) in [("majilis-list", &[][..]), ("majilis-constituency", &["--constituencies=67"])] {
        let (folder, mut file) = (tempfile::tempdir().unwrap(), None);
        group.bench_function(kind, |bencher| {
            let file = file.get_or_insert_with(|| ballots(folder.path(), shape));
            bencher.iter(|| certify_fresh(folder.path(), &[file, "--kind", kind]));
        });
    }
    group.finish();
}

/// Benchmarks the three library crates on nationwide ballots in 10,000 stations.
fn crates(criterion: &mut Criterion) {
    const LISTS: [&str; 10] = ["OTAN", "AKZHOL", "ASAR", "AIST", "KOMDVK", "KNPK", "AUYL", "DPK", "PPK", "RUHANIYAT"];
    let folder = tempfile::tempdir().unwrap();
    let as_found = Import::new(ContestKind::MajilisList, "2004-09-19".parse().unwrap())
        .file(ballots(folder.path(), &[]))
        .column("contest", Column::Ignored);
    let given = as_found.clone().candidates(LISTS);
    let mut group = criterion.benchmark_group("crates");
    group.throughput(Throughput::Elements(NATION)).sample_size(10).sampling_mode(SamplingMode::Flat);
    for (name, import) in [
        ("read and decide", given.clone().without_digests()),
        ("read and decide, with the digest", given.clone()),
        ("read and decide, without a ballot paper", as_found.without_digests()),
    ] {
        group.bench_function(name, |bencher| bencher.iter(|| import.read().unwrap().outcomes().unwrap()));
    }
    let count = given.read().unwrap();
    group.bench_function("report", |bencher| bencher.iter(|| certify(&count).unwrap()));
    group.finish();
}

/// Benchmarks twenty stations with hundreds to thousands of options, as with many independent candidates.
fn options(criterion: &mut Criterion) {
    let folder = tempfile::tempdir().unwrap();
    let mut group = criterion.benchmark_group("options");
    group.sample_size(10);
    for options in [500, 1_000, 2_000, 4_000] {
        let election = folder.path().join(options.to_string());
        fs::create_dir(&election).unwrap();
        let all = |text: &dyn Fn(u64) -> String| (0..options).map(text).collect::<String>();
        let definition = WIDE.to_owned() + &all(&|option| format!("[[contest.option]]\nid = \"c{option}\"\n"));
        let votes = |station: u64| all(&|option| format!(",{}", (station * 977 + option * 4_831) % 601));
        let rows = (1..=20).map(|station| format!("{station}{}\n", votes(station)));
        let table = format!("station{}\n", all(&|option| format!(",c{option}"))) + &rows.collect::<String>();
        fs::write(election.join("election.toml"), definition).unwrap();
        fs::write(election.join("protocols.csv"), table).unwrap();
        let out = folder.path().join("result");
        let arguments = ["certify", election.to_str().unwrap(), "--out", out.to_str().unwrap()];
        group.throughput(Throughput::Elements(options));
        group.bench_function(BenchmarkId::new("certify", options), |bencher| bencher.iter(|| saylau(&arguments)));
    }
    group.finish();
}

criterion_group!(benches, whole_job, stated, crates, protocols, options);
criterion_main!(benches);
