//! Counts ballots for party lists and prints their votes and seats: `decide_csv ballots.csv LIST...`.
//!
//! `benches/peers` times it on the file that `saylau bench --write` makes.

use saylau_ingest::{Column, ContestKind, Import};

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let ballots = arguments.next().ok_or("usage: decide_csv BALLOTS LIST...")?;
    let count = Import::new(ContestKind::MajilisList, "2004-09-19".parse()?)
        .file(ballots)
        .column("contest", Column::Ignored)
        .candidates(arguments)
        .without_digests()
        .read()?;
    for outcome in count.outcomes()? {
        for (list, votes) in &outcome.votes {
            println!("{list}\t{votes}");
        }
        eprintln!("{:?}", outcome.verdict);
    }
    Ok(())
}
