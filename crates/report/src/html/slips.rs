//! A page to print: a slip for each ballot paper of a station, on which those who count again write down what they find.

use askama::Template;

use saylau_audit::record::Audit;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_tally::text::Language;

use crate::terminal::audit::{Shown, name};
use saylau_words::Phrases;

#[derive(Template)]
#[template(path = "slips.html")]
struct Slips<'a> {
    phrases: &'a Phrases,
    code: &'static str,
    rows: Vec<Slip>,
}

struct Slip {
    /// The place of the station in the order in which they are fetched.
    number: usize,
    station: String,
    contest: String,
    /// Said of a row of several stations.
    together: Option<String>,
    /// What is counted.
    lines: Vec<String>,
}

/// The page of the stations that an audit still needs.
pub fn audit_slips(record: &Record, audit: &Audit, language: Language) -> Result<Vec<u8>, Error> {
    let frame = &audit.frame;
    let shown = Shown::new(record, frame, language);
    let stations = audit.needed.iter().zip(1..);
    let rows =
        stations.flat_map(|(station, number)| frame.stations[*station].rows.iter().map(move |row| (number, row)));
    let open = rows.filter(|(_, row)| !audit.found.contains_key(row)).map(|(number, row)| (number, &frame.rows[*row]));
    let slip = |(number, row)| Slip {
        number,
        station: name(row),
        contest: shown.contest(&row.contest),
        together: shown.together(row),
        lines: shown.lines(&row.contest, &row.constituency),
    };
    let page = Slips { phrases: &shown.phrases, code: language.code(), rows: open.map(slip).collect() };
    let page = page.render().map_err(|error| Error::Document { file: "slips.html", reason: error.to_string() })?;
    Ok(page.into_bytes())
}
