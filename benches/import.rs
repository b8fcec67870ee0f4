//! Benchmarks `saylau tally` on undescribed files of nationwide ballots.
//!
//! Wall-clock times on a busy machine are unreliable; compare them only within one run.

#![allow(clippy::unwrap_used, reason = "a benchmark should panic if its setup fails")]

mod program;

use criterion::{Criterion, SamplingMode, Throughput, criterion_group, criterion_main};
use program::{NATION, ballots, saylau};

const SHAPES: [(&str, &[&str]); 5] = [
    ("grouped by station", &[]),
    ("67 constituencies", &["--constituencies=67"]),
    ("shuffled", &["--shuffled"]),
    ("quoted", &["--quoted=100"]),
    ("station and choice only", &["--narrow"]),
];

fn import(criterion: &mut Criterion) {
    let folder = tempfile::tempdir().unwrap();
    let mut group = criterion.benchmark_group("import");
    group.throughput(Throughput::Elements(NATION)).sample_size(10).sampling_mode(SamplingMode::Flat);
    for (name, shape) in SHAPES {
        let mut file = None;
        group.bench_function(name, |bencher| {
            let file = file.get_or_insert_with(|| ballots(folder.path(), shape));
            bencher.iter(|| saylau(&["tally", file]));
        });
    }
    group.finish();
}

criterion_group!(benches, import);
criterion_main!(benches);
