//! The CSV and the JSON of `saylau tally`, which have the figures of every station.

use std::collections::BTreeMap;
use std::io::{self, BufWriter, Write};

use saylau_job::{Plan, Shown, ShownReading};
use saylau_record::record::Record;
use saylau_record::tables::cell::escape;
use saylau_report::Breakdown;
use saylau_tally::count::{Account, Count, StationCount};
use saylau_tally::text::{Id, Language};
use serde::{Serialize, Serializer};
use serde_json::json;

use super::{accounts, constituency_totals, sanitise, title};
use crate::exit::Failure;
use crate::terminal::reading::reading_json;

/// Writes CSV with one row per station and option or account.
pub(super) fn write_csv(out: impl Write, Shown { loaded, rows, .. }: &Shown) -> io::Result<()> {
    let mut writer = csv::Writer::from_writer(out);
    writer.write_record(["contest", "constituency", "station", "option", "votes"])?;
    for (contest, counted) in loaded.election.contests.iter().zip(rows) {
        for station in &counted.stations {
            let Some(constituency) = contest.constituency(&station.constituency) else { continue };
            let place = [contest.title.get(Language::English), constituency.id.as_str(), station.station.as_str()];
            let options = constituency.options.iter().zip(&station.count.votes);
            let options = options.map(|(option, votes)| (option.name.get(Language::English).to_owned(), *votes));
            let accounts = accounts(&station.count);
            let accounts =
                accounts.map(|(account, figure)| (format!("({})", account.name().replace('_', " ")), figure));
            for (name, figure) in options.chain(accounts) {
                let cells = place.into_iter().chain([name.as_str()]).map(|cell| sanitise(&escape(cell)));
                writer.write_record(cells.chain([figure.to_string()]))?;
            }
        }
    }
    writer.flush()
}

/// The totals of a contest in JSON output.
#[derive(Serialize)]
struct ContestJson<'l, S> {
    accounts: BTreeMap<&'static str, u64>,
    options: Vec<OptionJson<'l>>,
    stations: S,
    title: String,
}

#[derive(Serialize)]
struct OptionJson<'l> {
    name: &'l str,
    votes: u64,
}

#[derive(Serialize)]
struct StationJson<'l> {
    accounts: BTreeMap<&'static str, u64>,
    station: &'l Id,
    votes: &'l [u64],
}

/// A sequence that is generated during serialisation, because it may have millions of items.
struct LazySeq<F>(F);

impl<I: Iterator<Item: Serialize>, F: Fn() -> I> Serialize for LazySeq<F> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq((self.0)())
    }
}

pub(super) fn write_json(
    out: impl Write,
    plan: &Plan,
    shown: &Shown,
    record: Option<&Record>,
    breakdown: Option<&Breakdown>,
) -> Result<(), Failure> {
    let accounts = |count: &Count| {
        let reported = Account::ALL.into_iter().filter_map(|account| Some((account.name(), count.account(account)?)));
        reported.collect()
    };
    let Shown { loaded, rows, .. } = shown;
    let sums = constituency_totals(loaded)?;
    let contests = LazySeq(|| {
        sums.iter().map(|(contest, constituency, count)| {
            let options = constituency.options.iter().zip(&count.votes);
            ContestJson {
                accounts: accounts(count),
                options: options
                    .map(|(option, votes)| OptionJson { name: option.name.get(Language::English), votes: *votes })
                    .collect(),
                stations: LazySeq(|| {
                    let counted = rows.iter().filter(|counted| counted.contest == contest.id);
                    let stations = counted.flat_map(|counted| &counted.stations);
                    let stations = stations.filter(|station| station.constituency == constituency.id);
                    stations.map(|StationCount { station, count, .. }| StationJson {
                        accounts: accounts(count),
                        station,
                        votes: &count.votes,
                    })
                }),
                title: match &loaded.election.contests[..] {
                    // Give a table's districts the same titles whether or not a rule combines them into one contest.
                    [only] if plan.has_new_totals() && only.constituencies.len() > 1 => {
                        constituency.name.get(Language::English).to_owned()
                    }
                    _ => title(contest, constituency, Language::English),
                },
            }
        })
    });
    let (inputs, ShownReading { reading, lines, assumed }) = (shown.inputs(), shown.reading(plan, Language::English));
    let mut fields = json!({
        "assumed": assumed,
        "expected": loaded.expected,
        "findings": inputs.findings,
        "read": reading_json(&reading, Language::English),
        "reading": lines,
        "set_aside": inputs.set_aside,
        "sources": inputs.sources,
    });
    if let Some(breakdown) = breakdown {
        fields["groups"] = breakdown.table().to_json();
    }
    if let Some(record) = record {
        fields["results"] = serde_json::to_value(&record.results).map_err(io::Error::from)?;
        fields["provisional"] = record.provisional.into();
        fields["state"] = record.state_name().into();
        if record.is_what_if() {
            fields["what_if"] = true.into();
        }
    }
    let mut out = BufWriter::with_capacity(1 << 16, out);
    write!(out, "{{\"contests\":")?;
    serde_json::to_writer(&mut out, &contests).map_err(io::Error::from)?;
    for (name, value) in fields.as_object().into_iter().flatten() {
        write!(out, ",\"{name}\":{value}")?;
    }
    writeln!(out, "}}")?;
    Ok(out.flush()?)
}
