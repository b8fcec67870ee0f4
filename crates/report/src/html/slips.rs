//! A printable page with a slip for each ballot paper of a station, on which auditors write down their recount.

use askama::Template;

use saylau_record::audit::record::Audit;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_tally::text::Language;

use crate::format::render_error;
use crate::terminal::audit::{AuditFormatter, station_label};
use saylau_i18n::Words;

#[derive(Template)]
#[template(path = "slips.html")]
struct Slips<'a> {
    words: &'a Words,
    code: &'static str,
    rows: Vec<Slip>,
}

struct Slip {
    /// The position of the station in the retrieval order.
    number: usize,
    station: String,
    contest: String,
    /// The note for a row that combines several stations.
    together: Option<String>,
    /// The labels of the figures to count.
    lines: Vec<String>,
}

/// Renders the slips for the stations that an audit still needs.
///
/// # Errors
///
/// Returns an error if the template cannot be rendered.
pub fn audit_slips(record: &Record, audit: &Audit, language: Language) -> Result<Vec<u8>, Error> {
    let frame = &audit.frame;
    let formatter = AuditFormatter::new(record, frame, language);
    let stations = audit.needed.iter().zip(1..);
    let rows =
        stations.flat_map(|(station, number)| frame.stations[*station].rows.iter().map(move |row| (number, row)));
    let open = rows.filter(|(_, row)| !audit.found.contains_key(row)).map(|(number, row)| (number, &frame.rows[*row]));
    let slip = |(number, row)| Slip {
        number,
        station: station_label(row),
        contest: formatter.contest(&row.contest),
        together: formatter.merged_note(row),
        lines: formatter.lines(&row.contest, &row.constituency),
    };
    let page = Slips { words: &formatter.words, code: language.code(), rows: open.map(slip).collect() };
    let page = page.render().map_err(render_error("slips.html"))?;
    Ok(page.into_bytes())
}
