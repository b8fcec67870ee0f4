//! `saylau prove`: proves that a station's figures are included in a result.

use std::path::PathBuf;

use saylau_i18n::message::{Message, msg};
use saylau_record::disk::put_files::put_files;
use saylau_record::disk::result_file::result_file;
use saylau_record::proof::{Wanted, prove};
use saylau_record::record::read_record_at;
use saylau_report::{proof_page, render_proved};
use saylau_tally::text::Id;
use serde_json::json;

use crate::arguments::{Lang, is_in_folder};
use crate::exit::{Exit, Failure, list_paths, report_written_files};
use crate::overwrite::OutputKind;

const EXAMPLE: &str = "\
Examples:
  saylau example president
  saylau certify president/ballots.csv --kind president --date 1999-01-10 \\
      --out result
  saylau prove result 101 --out proof.json
  saylau verify proof.json --record result

Writes a small JSON file (docs/development/record.md) and a page with the figures, to compare with the paper protocol. Without the result, check \
either with `saylau verify --root`. The commission publishes that root; it is in the record under `roots`.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLE)]
pub(crate) struct Arguments {
    /// The result folder
    result: PathBuf,
    /// The station, as named in results.csv; if omitted, the totals of a region or constituency
    #[arg(required_unless_present_any = ["region", "constituency"])]
    station: Option<Id>,
    /// The contest, if the election has several
    #[arg(long)]
    contest: Option<Id>,
    /// The constituency, if the station has several
    #[arg(long)]
    constituency: Option<Id>,
    /// The region
    #[arg(long)]
    region: Option<Id>,
    /// The output file; a readable .html page is written next to it
    #[arg(short, long, value_name = "FILE.json", default_value = "proof.json")]
    out: PathBuf,
    /// Print JSON instead of text: the files written, the root, and the proved figures
    #[arg(long)]
    json: bool,
    /// The output language; defaults to the locale; the page has all three
    #[arg(long, value_enum, default_value_t = Lang::from_locale(), hide_default_value = true)]
    lang: Lang,
}

pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Failure> {
    let page_path = arguments.out.with_extension("html");
    if page_path == arguments.out {
        return Err(msg!("proof-and-page-same").into());
    }
    if is_in_folder(&arguments.out, &arguments.result) {
        return Err(msg!("proof-inside-result").into());
    }
    let record = read_record_at(&arguments.result)?;
    let read = |name: &str| result_file(&arguments.result.join(name));
    let bytes = read("record.json")?;
    let selection = Wanted {
        contest: arguments.contest.clone(),
        constituency: arguments.constituency.clone(),
        station: arguments.station.clone(),
        region: arguments.region.clone(),
    };
    let proof = prove(&record, &bytes, &read("results.csv")?, &selection)?;
    let proved = proof.verify_with_record(&record, &bytes).map_err(|refusal| Message::same(refusal.to_string()))?;
    OutputKind::Proof.check_overwrite(&arguments.out)?;
    OutputKind::Page.check_overwrite(&page_path)?;
    put_files(&[(&arguments.out, &proof.to_bytes()?), (&page_path, &proof_page(&proof, &record)?)])?;
    let files = [arguments.out.clone(), page_path];
    let banner = saylau_report::status_banner(&record, arguments.lang.into()).map_or_default(|banner| banner + ".\n");
    let text = banner + &render_proved(&proof, &proved, arguments.lang.into()) + "\n" + &list_paths(&files);
    let (root, state) = (&proved.root, record.state_name());
    let object =
        || json!({ "record_sha256": proof.record_sha256, "root": root, "state": state, "subject": proof.subject });
    report_written_files(&files, arguments.json.then(object), &text)
}
