//! Reads and writes `findings.csv`, which lists all findings, the most severe first.

use std::cmp::Reverse;

use saylau_i18n::wording::without_noun;
use saylau_i18n::{Values, Words, tr};
use saylau_record::error::Error;
use saylau_record::record::{ALWAYS_LISTED, FindingCount, FindingsRecord, LISTED, ListedFinding, was_note};
use saylau_record::secrecy::WITHHELD;
use saylau_record::tables::cell;
use saylau_tally::count::Account;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::finding::{Acceptance, Code, Finding, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, Language};

use crate::comparison::ComparedFinding;
use crate::format::{csv_writer, render_error};

/// The findings whose messages describe the whole country unless they are prefixed with the name of a place.
const ABOUT_A_PLACE: [Code; 8] = [
    Code::MoreBallotsThanVoters,
    Code::MoreBallotsThanPresent,
    Code::MorePresentThanElectors,
    Code::TooManyRegions,
    Code::TooManyConstituencies,
    Code::RunoffLacksStation,
    Code::RunoffLacksRegion,
    Code::ControlFigureDiffers,
];

const FILE: &str = "findings.csv";

/// The header row.
pub(crate) const HEADER: [&str; 10] =
    ["code", "severity", "accepted", "file", "line", "column", "contest", "station", "message", "values"];

/// Sorts findings into the order of `findings.csv` and marks those that are accepted.
pub(crate) fn sort_findings(findings: &[Finding], acceptances: &[Acceptance]) -> Vec<ListedFinding> {
    let mut listed: Vec<_> = findings
        .iter()
        .map(|finding| {
            let accepted = finding.severity == Severity::Blocking
                && acceptances.iter().any(|acceptance| acceptance.covers(finding));
            ListedFinding { accepted, finding: finding.clone() }
        })
        .collect();
    // The sort is stable, so findings with equal keys stay in creation order.
    listed.sort_by(|a, b| sort_key(&a.finding).cmp(&sort_key(&b.finding)));
    listed
}

fn sort_key(finding: &Finding) -> impl Ord + '_ {
    (Reverse(finding.severity), &finding.code, &finding.place, &finding.contest, &finding.station)
}

/// Summarises findings for the record.
pub(crate) fn summarize(ordered: &[ListedFinding], rows_set_aside: u64) -> FindingsRecord {
    let mut counts: Vec<FindingCount> = Vec::new();
    for ListedFinding { accepted, finding } in ordered {
        count_finding(&mut counts, &finding.code, finding.severity, *accepted);
    }
    let listed = ordered.iter().enumerate().filter(|(index, entry)| is_listed(*index, &entry.finding.code));
    FindingsRecord { counts, listed: listed.map(|(_, entry)| entry.clone()).collect(), rows_set_aside }
}

/// Counts a finding. Findings with the same code and severity must be consecutive.
fn count_finding(counts: &mut Vec<FindingCount>, code: &str, severity: Severity, accepted: bool) {
    let accepted = u64::from(accepted);
    match counts.last_mut() {
        Some(last) if last.code == code && last.severity == severity => {
            last.found += 1;
            last.accepted += accepted;
        }
        _ => counts.push(FindingCount { code: code.to_owned(), severity, found: 1, accepted }),
    }
}

/// Returns `true` if the record lists the finding with this code at the zero-based `index` of the file.
fn is_listed(index: usize, code: &str) -> bool {
    index < LISTED
        || was_note(code)
        || code == Code::RestsOn.name()
        || ALWAYS_LISTED.iter().any(|always| always.name() == code)
}

/// Returns the exact bytes of the header and of the rows that the record lists.
pub(crate) fn extract_listed(bytes: &[u8]) -> Result<Vec<u8>, String> {
    let (mut reader, mut row) = (csv::Reader::from_reader(bytes), csv::StringRecord::new());
    let end = |reader: &csv::Reader<&[u8]>| usize::try_from(reader.position().byte()).unwrap_or(bytes.len());
    reader.headers().map_err(|error| error.to_string())?;
    let (mut listed, mut start, mut index) = (bytes[..end(&reader)].to_vec(), end(&reader), 0);
    while reader.read_record(&mut row).map_err(|error| error.to_string())? {
        if is_listed(index, &row[0]) {
            listed.extend_from_slice(&bytes[start..end(&reader)]);
        }
        (start, index) = (end(&reader), index + 1);
    }
    Ok(listed)
}

/// Serialises `findings.csv`. `election` is `None` for a parliamentary vote, whose findings do not refer to ballot
/// options.
pub(crate) fn write(ordered: &[ListedFinding], election: Option<&Election>) -> Result<Vec<u8>, Error> {
    let words = Words::new(Language::English);
    let mut writer = csv_writer();
    writer.write_record(HEADER).map_err(render_error(FILE))?;
    for listed in ordered {
        let row = format_row(listed, election, &words);
        writer.write_record(row.iter().map(|cell| cell::escape(cell).into_owned())).map_err(render_error(FILE))?;
    }
    writer.into_inner().map_err(render_error(FILE))
}

fn format_row(
    ListedFinding { accepted, finding }: &ListedFinding,
    election: Option<&Election>,
    words: &Words,
) -> [String; 10] {
    let place = finding.place.as_ref();
    let accepted = if *accepted { "yes" } else { "no" };
    [
        finding.code.clone(),
        severity_name(finding.severity).to_owned(),
        accepted.to_owned(),
        place.map_or_default(|place| place.file.clone()),
        place.map_or_default(|place| place.line.to_string()),
        place.and_then(|place| place.column).map_or_default(|column| column.to_string()),
        finding.contest.as_ref().map_or_default(Id::to_string),
        finding.station.as_ref().map_or_default(Id::to_string),
        message(finding, election, words),
        format_values(finding),
    ]
}

/// Formats the values of a finding as `name=value` pairs separated by `;`.
fn format_values(finding: &Finding) -> String {
    finding.values.iter().map(|(name, value)| format!("{name}={}", format_value(value))).collect::<Vec<_>>().join(";")
}

/// Returns the message of a finding in the language of `words`.
pub(crate) fn message(finding: &Finding, election: Option<&Election>, words: &Words) -> String {
    // A finding has the figures of the tables, and some count rows.
    let words = &words.with_decimals(0);
    // Unlike `Finding::text`, this ignores the identifiers of options.
    let text = |name: &str| if let Value::Text(text) = finding.values.get(name)? { Some(text.as_str()) } else { None };
    if let Some(row) = text(WITHHELD) {
        return tr!(words, "figures-withheld", row);
    }
    let contests = election.into_iter().flat_map(|election| &election.contests);
    let contests = contests.filter(|contest| finding.contest.as_ref().is_none_or(|id| *id == contest.id));
    let constituencies = contests.flat_map(|contest| &contest.constituencies);
    // Findings have no constituency, so take the name from the first ballot paper that has the option.
    let name = |id: &Id| {
        let option = constituencies.clone().find_map(|constituency| constituency.option(id));
        option.map_or_else(|| id.to_string(), |option| words.translate(&option.name))
    };
    let mut values = Values::from_record(&finding.values, words, name);
    // The value is an account's key; show its translated name instead.
    if let Some(account) = text("line").and_then(Account::from_name) {
        values = values.text("line", words.account(account));
    }
    if let Some(name) = text("constituency") {
        values = values.text("constituency", without_noun(name));
    }
    // Text from election.toml is stored under one key per language.
    if let Some(translation) = text(words.language().code()) {
        values = values.text("text", translation);
    }
    let contest = election.zip(finding.contest.as_ref()).and_then(|(election, id)| election.contest(id));
    let is_senate = contest.is_some_and(|contest| contest.kind == ContestKind::Senate);
    let values = values.text("places", if is_senate { "regions" } else { "constituencies" });
    let mut message = words.say(&format!("finding-{}", finding.code), &values);
    if ABOUT_A_PLACE.iter().any(|code| finding.code == *code) {
        for part in ["place", "region", "constituency"] {
            if let Some(name) = text(part).map(without_noun) {
                message =
                    words.say(&format!("within-{part}"), &Values::default().text("name", name).text("said", message));
            }
        }
    }
    message
}

/// Formats a location as compilers do: `protocols.csv:12:3`.
pub(crate) fn format_place(place: &Place) -> String {
    match place.column {
        Some(column) => format!("{}:{}:{column}", place.file, place.line),
        None => format!("{}:{}", place.file, place.line),
    }
}

/// Returns the name of a severity as it appears in files.
pub(crate) fn severity_name(severity: Severity) -> &'static str {
    match severity {
        Severity::Note => "note",
        Severity::Warning => "warning",
        Severity::Blocking => "blocking",
    }
}

/// Formats a value in a machine-readable form.
fn format_value(value: &Value) -> String {
    let escaped = |text: &str| text.replace('\\', "\\\\").replace(';', "\\;");
    match value {
        Value::Number(number) => number.to_string(),
        Value::Option(option) => escaped(option.as_str()),
        Value::Options(options) => options.iter().map(|option| escaped(option.as_str())).collect::<Vec<_>>().join("|"),
        Value::Fraction(numerator, denominator) => format!("{numerator}/{denominator}"),
        Value::Date(date) => date.to_string(),
        Value::Word(word) => word.clone(),
        Value::Text(text) => escaped(text),
    }
}

/// Counts the findings in a `findings.csv` by code and severity, in file order. Returns an error if the `accepted`
/// column contradicts `acceptances` or the rows are out of order.
pub(crate) fn parse_counts(bytes: &[u8], acceptances: &[Acceptance]) -> Result<Vec<FindingCount>, String> {
    let mut counts: Vec<FindingCount> = Vec::new();
    for (row, line) in csv::Reader::from_reader(bytes).records().zip(2_u64..) {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default());
        let severity = [Severity::Note, Severity::Warning, Severity::Blocking]
            .into_iter()
            .find(|severity| severity_name(*severity) == cell(1))
            .ok_or_else(|| format!("`{}` is not a severity", cell(1)))?;
        let matches_column = |id: &Option<Id>, column| id.as_ref().is_none_or(|id| id.as_str() == cell(column));
        let covers = |acceptance: &Acceptance| {
            acceptance.code == cell(0)
                && matches_column(&acceptance.contest, 6)
                && matches_column(&acceptance.station, 7)
        };
        let accepted = severity == Severity::Blocking && acceptances.iter().any(covers);
        if cell(2) != if accepted { "yes" } else { "no" } {
            let by = if accepted { "an acceptance covers" } else { "no acceptance covers" };
            return Err(format!("row {line}, `{}` has accepted = {}, but {by} it", cell(0), cell(2)));
        }
        let order = |last: &FindingCount| (Reverse(last.severity), last.code.as_str()) > (Reverse(severity), cell(0));
        if counts.last().is_some_and(order) {
            return Err(format!("row {line}, `{}`, out of order by severity and code", cell(0)));
        }
        count_finding(&mut counts, cell(0), severity, accepted);
    }
    Ok(counts)
}

/// Returns `true` if two `findings.csv` files are equal apart from the `message` column.
pub(crate) fn eq_ignoring_messages(left: &[u8], right: &[u8]) -> bool {
    fn rows(bytes: &[u8]) -> impl Iterator<Item = Option<Vec<String>>> {
        let without_message = |row: csv::StringRecord| {
            let cells = row.iter().zip(HEADER).filter(|(_, column)| *column != "message");
            cells.map(|(cell, _)| cell.to_owned()).collect()
        };
        csv::Reader::from_reader(bytes).into_records().map(move |row| row.ok().map(without_message))
    }
    rows(left).all(|row| row.is_some()) && rows(left).eq(rows(right))
}

/// A finding about a station without its source location, for comparison with recomputed findings.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct StationFinding {
    pub(crate) contest: String,
    pub(crate) station: String,
    pub(crate) code: String,
    severity: String,
    values: String,
}

impl StationFinding {
    pub(crate) fn new(finding: &Finding, contest: &Id, station: &Id) -> Self {
        Self {
            contest: contest.to_string(),
            station: station.to_string(),
            code: finding.code.clone(),
            severity: severity_name(finding.severity).to_owned(),
            values: format_values(finding),
        }
    }
}

impl std::fmt::Display for StationFinding {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}, {}: {}", self.code, self.severity, self.values)
    }
}

/// Parses the findings with the given codes from a `findings.csv`.
pub(crate) fn parse_station_findings(bytes: &[u8], codes: &[Code]) -> Result<Vec<StationFinding>, String> {
    let mut found = Vec::new();
    for row in csv::Reader::from_reader(bytes).records() {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default()).to_owned();
        let (contest, station, code) = (cell(6), cell(7), cell(0));
        if codes.iter().any(|wanted| code == *wanted) {
            found.push(StationFinding { contest, station, code, severity: cell(1), values: cell(9) });
        }
    }
    Ok(found)
}

/// Parses a `findings.csv`, dropping the source locations because they change whenever a line is inserted.
pub(crate) fn parse_rows(bytes: &[u8]) -> Result<Vec<ComparedFinding>, String> {
    let row = |row: Result<csv::StringRecord, csv::Error>| {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default()).to_owned();
        let (code, severity, contest) = (cell(0), cell(1), cell(6));
        Ok(ComparedFinding { code, severity, contest, station: cell(7), message: cell(8) })
    };
    csv::Reader::from_reader(bytes).records().map(row).collect()
}
