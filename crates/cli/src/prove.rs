//! `saylau prove`: show that a station's figures are in the result.

use std::path::{Path, PathBuf};

use saylau_record::proof::{Wanted, prove};
use saylau_record::record::record_at;
use saylau_record::{put_files::put_files, result_file::result_file};
use saylau_report::{proof_page, render_proved};
use saylau_tally::message::{Message, say};
use saylau_tally::text::Id;
use serde_json::json;

use crate::arguments::Lang;
use crate::exit::{Exit, Failure, told_as};
use crate::own_output::OwnOutput;

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --out result
  saylau prove result 101 --out proof.json
  saylau verify proof.json --record result

Writes a small JSON file (docs/development/record.md) and a page with the figures, to compare with the paper protocol. Without the result, check \
either with `saylau verify --root`. The commission publishes that root; it is in the record under `roots`.";

#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The folder of the result
    result: PathBuf,
    /// The station as results.csv names it; without it, the sums of a region or constituency
    #[arg(required_unless_present_any = ["region", "constituency"])]
    station: Option<Id>,
    /// The contest, where the election has several
    #[arg(long)]
    contest: Option<Id>,
    /// The constituency, where the station has several
    #[arg(long)]
    constituency: Option<Id>,
    /// The region
    #[arg(long)]
    region: Option<Id>,
    /// The file to write; a page for readers goes beside it, with the ending .html
    #[arg(short, long, value_name = "FILE.json", default_value = "proof.json")]
    out: PathBuf,
    /// Print JSON instead of text: the files that were written, the root, and the figures that are proved
    #[arg(long)]
    json: bool,
    /// The language to print in; by default that of the locale; the page has all three
    #[arg(long, value_enum, default_value_t = Lang::of_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let page_path = arguments.out.with_extension("html");
    if page_path == arguments.out {
        return Err(say!("the proof and its page cannot be one file; give --out a name that ends in .json").into());
    }
    let inside = |path: &Path| Some(path.parent()?.canonicalize().ok()? == arguments.result.canonicalize().ok()?);
    let parent = if arguments.out.parent() == Some(Path::new("")) {
        Path::new(".").join(&arguments.out)
    } else {
        arguments.out.clone()
    };
    if inside(&parent) == Some(true) {
        return Err(say!("nothing else may be written into a result's folder; write the proof somewhere else").into());
    }
    let record = record_at(&arguments.result)?;
    let read = |name: &str| result_file(&arguments.result.join(name));
    let bytes = read("record.json")?;
    let wanted = Wanted {
        contest: arguments.contest.clone(),
        constituency: arguments.constituency.clone(),
        station: arguments.station.clone(),
        region: arguments.region.clone(),
    };
    let proof = prove(&record, &bytes, &read("results.csv")?, &wanted)?;
    let held = proof.holds_for_record(&record, &bytes).map_err(|refusal| Message::same(refusal.to_string()))?;
    OwnOutput::Proof.may_replace(&arguments.out)?;
    OwnOutput::Page.may_replace(&page_path)?;
    put_files(&[(&arguments.out, &proof.to_bytes()?), (&page_path, &proof_page(&proof, &record)?)])?;
    let text = render_proved(&proof, &held, arguments.lang.into());
    let text = format!("{text}\n{}\n{}\n", arguments.out.display(), page_path.display());
    let object = || json!({ "record_sha256": proof.record_sha256, "root": held.root, "subject": proof.subject });
    told_as(&[arguments.out.clone(), page_path], arguments.json.then(object), &text)
}
