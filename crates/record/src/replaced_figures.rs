//! The notes that compare a record's figures with those of the result that it replaces.
//!
//! A difference in totals could reveal the votes of a merged station, so a constituency is not compared if either
//! result has a merged row in it. The figures of a new protocol are taken only from published rows.

use std::borrow::Cow;

use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::Election;
use saylau_tally::finding::{Finding, LaterCode, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::replacement::{Comparison, Figures, NewProtocol, Totals};
use saylau_tally::text::Id;

use crate::record::Record;
use crate::secrecy::MergedRow;

/// The key of the figures in the replaced result.
const OLD: &str = "old";
/// The key of a station's figures in the record's own result.
const NEW: &str = "new";

/// Returns the totals of every constituency of `election` in the `replaced` record, if that record is available.
pub fn totals(election: &Election, replaced: Option<&Record>) -> Vec<Totals> {
    let totals = election.contests.iter().flat_map(|contest| {
        contest.constituencies.iter().map(|constituency| {
            let figures = replaced
                .filter(|record| !has_merged_row(&record.secrecy.merged, &contest.id, &constituency.id))
                .map(|record| Figures::new(constituency, record.count_of(&contest.id, &constituency.id)));
            Totals { contest: contest.id.clone(), constituency: constituency.id.clone(), figures }
        })
    });
    totals.collect()
}

/// Returns a station's figures if it has a row of its own among the published `rows` of a contest.
pub fn station_figures(election: &Election, rows: &ContestCount, constituency: &Id, station: &Id) -> Option<Figures> {
    let row = rows.stations.iter().find(|row| (&row.constituency, &row.station) == (constituency, station))?;
    Some(Figures::new(election.contest(&rows.contest)?.constituency(constituency)?, Some(&row.count)))
}

/// Creates a note for each constituency's totals and for each new protocol. [`publish`] completes them.
pub(crate) fn notes(comparison: &Comparison) -> impl Iterator<Item = Finding> {
    let note = |code: LaterCode, contest: &Id, constituency: &Id, old: Option<&Figures>| {
        let mut note = code.finding(Severity::Note).about(contest).with("paper", Value::Text(constituency.to_string()));
        set_figures(&mut note, OLD, old);
        note
    };
    let totals = comparison.totals.iter().map(move |Totals { contest, constituency, figures }| {
        note(LaterCode::ReplacedTotals, contest, constituency, figures.as_ref())
    });
    let protocols = comparison.protocols.iter().map(move |protocol| {
        let NewProtocol { contest, constituency, station, date, author, reason, old } = protocol;
        note(LaterCode::NewProtocol, contest, constituency, old.as_ref())
            .with("station", Value::Text(station.to_string()))
            .with("date", Value::Date(*date))
            .with("author", Value::Text(author.clone()))
            .with("reason", Value::Text(reason.clone()))
    });
    totals.chain(protocols)
}

/// Prepares the notes for a record: adds each new protocol's figures from the published `rows`, withholds figures that
/// could reveal a merged station, and removes totals that did not change.
pub fn publish(
    findings: &mut Vec<Finding>,
    election: &Election,
    rows: &[Cow<ContestCount>],
    sums: &[ContestSums],
    merged: &[MergedRow],
) {
    findings.retain_mut(|note| {
        if let Some(NewProtocol { contest, constituency, station, .. }) = parse_protocol(note) {
            let rows = rows.iter().find(|rows| rows.contest == contest);
            let new = rows.and_then(|rows| station_figures(election, rows, &constituency, &station));
            if new.is_none() {
                note.values.remove(OLD);
            }
            set_figures(note, NEW, new.as_ref());
        }
        let Some(Totals { contest, constituency, figures }) = parse_totals(note) else { return true };
        if has_merged_row(merged, &contest, &constituency) {
            note.values.remove(OLD);
            return true;
        }
        figures != current_totals(election, sums, &contest, &constituency)
    });
}

/// Returns the totals of a constituency in `sums`, or `None` if the election has no such constituency.
pub fn current_totals(election: &Election, sums: &[ContestSums], contest: &Id, constituency: &Id) -> Option<Figures> {
    let count = sums.iter().find(|sums| sums.contest == *contest)?.constituencies.get(constituency);
    Some(Figures::new(election.contest(contest)?.constituency(constituency)?, count))
}

/// Returns the number of leading corrections that the replaced result already included, or `None` if the record does
/// not compare figures.
pub fn earlier_corrections(record: &Record) -> Option<u64> {
    record.listed(LaterCode::EarlierResults.name()).next()?.number("corrections")
}

/// Returns the totals of the replaced result that differ from the record's own, or that were not compared.
pub fn changed_totals(record: &Record) -> impl Iterator<Item = Totals> {
    record.listed(LaterCode::ReplacedTotals.name()).filter_map(parse_totals)
}

/// Returns the new protocols of a record, each with the station's current figures unless the station is merged.
pub fn new_protocols(record: &Record) -> impl Iterator<Item = (NewProtocol, Option<Figures>)> {
    record.listed(LaterCode::NewProtocol.name()).filter_map(|note| Some((parse_protocol(note)?, figures(note, NEW))))
}

fn has_merged_row(merged: &[MergedRow], contest: &Id, constituency: &Id) -> bool {
    merged.iter().any(|row| (&row.contest, &row.constituency) == (contest, constituency))
}

fn set_figures(note: &mut Finding, key: &str, figures: Option<&Figures>) {
    let json = figures.and_then(|figures| serde_json::to_string(figures).ok());
    note.values.extend(json.map(|json| (key.to_owned(), Value::Text(json))));
}

fn figures(note: &Finding, key: &str) -> Option<Figures> {
    serde_json::from_str(note.text(key)?).ok()
}

fn parse_totals(note: &Finding) -> Option<Totals> {
    if note.code != LaterCode::ReplacedTotals.name() {
        return None;
    }
    let (contest, constituency) = (note.contest.clone()?, Id::new(note.text("paper")?).ok()?);
    Some(Totals { contest, constituency, figures: figures(note, OLD) })
}

fn parse_protocol(note: &Finding) -> Option<NewProtocol> {
    if note.code != LaterCode::NewProtocol.name() {
        return None;
    }
    let id = |key| Id::new(note.text(key)?).ok();
    let Value::Date(date) = *note.values.get("date")? else { return None };
    Some(NewProtocol {
        contest: note.contest.clone()?,
        constituency: id("paper")?,
        station: id("station")?,
        date,
        author: note.text("author")?.to_owned(),
        reason: note.text("reason")?.to_owned(),
        old: figures(note, OLD),
    })
}
