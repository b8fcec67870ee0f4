//! Certifies a CSV file of ballots: `certify_csv ballots.csv result`.

use saylau_ingest::{ContestKind, Import};
use saylau_report::{Language, certify};
use saylau_tally::Verdict;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let mut arguments = std::env::args().skip(1);
    let (ballots, out) = arguments.next().zip(arguments.next()).ok_or("usage: certify_csv BALLOTS OUT")?;

    let count = Import::new(ContestKind::President, "1999-01-10".parse()?).file(ballots).read()?;
    let report = certify(&count)?;
    let inputs = report.write(&out)?;

    print!("{}", report.text(Language::English));
    if let Verdict::Runoff(first, second) = &count.outcomes()?[0].verdict {
        println!("Print the ballot papers for {first} and {second}.");
    }
    println!("To count again: saylau verify {out} --inputs {}", inputs.display());
    Ok(())
}
