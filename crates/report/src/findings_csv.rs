//! `findings.csv`: every doubt about the inputs, the gravest first.

use std::cmp::Reverse;

use csv::{Terminator, WriterBuilder};

use saylau_tally::count::Account;
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::finding::{Acceptance, Code, Finding, LaterCode, Place, Severity};
use saylau_tally::outcome::Value;
use saylau_tally::text::{Id, Language};

use crate::comparison::ComparedFinding;
use saylau_record::cell;
use saylau_record::error::Error;
use saylau_record::record::{ALWAYS_LISTED, FindingCount, FindingsRecord, LISTED, ListedFinding, is_table_row};
use saylau_record::secrecy::WITHHELD;
use saylau_words::{Values, Words};

/// The first line of the file.
pub(crate) const HEADER: [&str; 10] =
    ["code", "severity", "accepted", "file", "line", "column", "contest", "station", "message", "values"];

/// The findings in the order of `findings.csv`, each with whether it is accepted.
pub(crate) fn ordered(findings: &[Finding], acceptances: &[Acceptance]) -> Vec<ListedFinding> {
    let mut listed: Vec<_> = findings
        .iter()
        .map(|finding| {
            let accepted = finding.severity == Severity::Blocking
                && acceptances.iter().any(|acceptance| acceptance.covers(finding));
            ListedFinding { accepted, finding: finding.clone() }
        })
        .collect();
    // The sort is stable: findings that all of this holds equal stay in the order they were made.
    listed.sort_by(|a, b| order(&a.finding).cmp(&order(&b.finding)));
    listed
}

fn order(finding: &Finding) -> impl Ord + '_ {
    (Reverse(finding.severity), &finding.code, &finding.place, &finding.contest, &finding.station)
}

/// The findings in short, as the record holds them.
pub(crate) fn in_short(ordered: &[ListedFinding], rows_set_aside: u64) -> FindingsRecord {
    let mut counts: Vec<FindingCount> = Vec::new();
    for ListedFinding { accepted, finding } in ordered {
        let same = counts.last().is_some_and(|last| last.code == finding.code && last.severity == finding.severity);
        if !same {
            let (code, severity) = (finding.code.clone(), finding.severity);
            counts.push(FindingCount { code, severity, found: 0, accepted: 0 });
        }
        if let Some(count) = counts.last_mut() {
            count.found += 1;
            count.accepted += u64::from(*accepted);
        }
    }
    let listed = ordered.iter().enumerate().filter(|(at, one)| is_listed(*at, &one.finding.code));
    FindingsRecord { counts, listed: listed.map(|(_, one)| one.clone()).collect(), rows_set_aside }
}

/// Whether a record holds the finding of this code that stands in this place of the file, 0 for the first.
fn is_listed(at: usize, code: &str) -> bool {
    at < LISTED
        || is_table_row(code)
        || code == LaterCode::RestsOn.name()
        || ALWAYS_LISTED.iter().any(|always| always.name() == code)
}

/// The header of a `findings.csv` and the rows that a record holds, to the byte.
pub(crate) fn listed_in(bytes: &[u8]) -> Result<Vec<u8>, String> {
    let (mut reader, mut row) = (csv::Reader::from_reader(bytes), csv::StringRecord::new());
    let end = |reader: &csv::Reader<&[u8]>| usize::try_from(reader.position().byte()).unwrap_or(bytes.len());
    reader.headers().map_err(|error| error.to_string())?;
    let (mut listed, mut from, mut at) = (bytes[..end(&reader)].to_vec(), end(&reader), 0);
    while reader.read_record(&mut row).map_err(|error| error.to_string())? {
        if is_listed(at, &row[0]) {
            listed.extend_from_slice(&bytes[from..end(&reader)]);
        }
        (from, at) = (end(&reader), at + 1);
    }
    Ok(listed)
}

/// The bytes of `findings.csv`. A vote has no election, and its findings name no option of a ballot paper.
pub(crate) fn write(ordered: &[ListedFinding], election: Option<&Election>) -> Result<Vec<u8>, Error> {
    let words = Words::of(Language::English);
    let mut writer = WriterBuilder::new().terminator(Terminator::Any(b'\n')).from_writer(Vec::new());
    writer.write_record(HEADER).map_err(|error| cannot_make(&error))?;
    for listed in ordered {
        let row = row(listed, election, &words);
        writer
            .write_record(row.iter().map(|cell| cell::defuse(cell).into_owned()))
            .map_err(|error| cannot_make(&error))?;
    }
    writer.into_inner().map_err(|error| cannot_make(&error))
}

fn row(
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
        place.map(|place| place.file.clone()).unwrap_or_default(),
        place.map(|place| place.line.to_string()).unwrap_or_default(),
        place.and_then(|place| place.column).map(|column| column.to_string()).unwrap_or_default(),
        finding.contest.as_ref().map(Id::to_string).unwrap_or_default(),
        finding.station.as_ref().map(Id::to_string).unwrap_or_default(),
        message(finding, election, words),
        values(finding),
    ]
}

/// The values of a finding, for programs: `name=value`, with `;` between them.
fn values(finding: &Finding) -> String {
    finding.values.iter().map(|(name, value)| format!("{name}={}", plain(value))).collect::<Vec<_>>().join(";")
}

/// What a finding says, in the language of `words`.
pub(crate) fn message(finding: &Finding, election: Option<&Election>, words: &Words) -> String {
    if let Some(Value::Text(row)) = finding.values.get(WITHHELD) {
        return words.say("figures-withheld", &Values::default().text("row", row));
    }
    let contests = election.into_iter().flat_map(|election| &election.contests);
    let contests = contests.filter(|contest| finding.contest.as_ref().is_none_or(|id| *id == contest.id));
    let constituencies: Vec<_> = contests.flat_map(|contest| &contest.constituencies).collect();
    // A finding names no constituency, so the first ballot paper that has the option gives its name.
    let name = |id: &Id| {
        let option = constituencies.iter().find_map(|constituency| constituency.option(id));
        option.map_or_else(|| id.to_string(), |option| option.name.get(words.language()).to_owned())
    };
    let values = Values::of(&finding.values, words, name);
    let line = match finding.values.get("line") {
        // A line of a protocol is named as files name it, and said in words.
        Some(Value::Text(text)) => Account::from_name(text),
        _ => None,
    };
    let values = match line {
        Some(account) => values.text("line", words.plain(&format!("account-{}", account.name()))),
        None => values,
    };
    // A sentence from election.toml stands among the values once for each language.
    let values = match finding.values.get(words.language().code()) {
        Some(Value::Text(text)) => values.text("text", text),
        _ => values,
    };
    let contest = election.zip(finding.contest.as_ref()).and_then(|(election, id)| election.contest(id));
    let is_of_senate = contest.is_some_and(|contest| contest.kind == ContestKind::Senate);
    let values = values.text("places", if is_of_senate { "regions" } else { "constituencies" });
    let said = words.say(&format!("finding-{}", finding.code), &values);
    // These sentences hold of the nation as they are, and of a part of it behind its name.
    let is_placed = LaterCode::ALL.iter().any(|code| finding.code == code.name());
    ["place", "region", "constituency"].into_iter().fold(said, |said, part| match finding.values.get(part) {
        Some(Value::Text(name)) if is_placed => {
            words.say(&format!("within-{part}"), &Values::default().text("name", name).text("said", said))
        }
        _ => said,
    })
}

/// A place as compilers print it: `protocols.csv:12:3`.
pub(crate) fn place(place: &Place) -> String {
    match place.column {
        Some(column) => format!("{}:{}:{column}", place.file, place.line),
        None => format!("{}:{}", place.file, place.line),
    }
}

/// The name of a severity in files.
pub(crate) fn severity_name(severity: Severity) -> &'static str {
    match severity {
        Severity::Note => "note",
        Severity::Warning => "warning",
        Severity::Blocking => "blocking",
    }
}

/// A value without any wording, for programs.
fn plain(value: &Value) -> String {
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

/// How many findings of each code, severity and acceptance a `findings.csv` holds, in the order of the file. An error where one is not accepted as the
/// acceptances say, or the gravest do not come first.
pub(crate) fn counts(bytes: &[u8], acceptances: &[Acceptance]) -> Result<Vec<FindingCount>, String> {
    let mut counts: Vec<FindingCount> = Vec::new();
    for (row, line) in csv::Reader::from_reader(bytes).records().zip(2_u64..) {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default());
        let severity = [Severity::Note, Severity::Warning, Severity::Blocking]
            .into_iter()
            .find(|severity| severity_name(*severity) == cell(1))
            .ok_or_else(|| format!("`{}` is not a severity", cell(1)))?;
        let of = |id: &Option<Id>, column| id.as_ref().is_none_or(|id| id.as_str() == cell(column));
        let covers = |one: &Acceptance| one.code == cell(0) && of(&one.contest, 6) && of(&one.station, 7);
        let accepted = severity == Severity::Blocking && acceptances.iter().any(covers);
        if cell(2) != if accepted { "yes" } else { "no" } {
            let by = if accepted { "an acceptance covers" } else { "no acceptance covers" };
            return Err(format!("row {line}, `{}` accepted: {}, and {by} it", cell(0), cell(2)));
        }
        let order = |last: &FindingCount| (Reverse(last.severity), last.code.as_str()) > (Reverse(severity), cell(0));
        if counts.last().is_some_and(order) {
            return Err(format!("row {line}, `{}`, behind graver or later ones", cell(0)));
        }
        if counts.last().is_none_or(|last| last.code != cell(0) || last.severity != severity) {
            counts.push(FindingCount { code: cell(0).to_owned(), severity, found: 0, accepted: 0 });
        }
        if let Some(count) = counts.last_mut() {
            count.found += 1;
            count.accepted += u64::from(accepted);
        }
    }
    Ok(counts)
}

/// Whether two files of findings have the same rows, whatever the sentences in them.
pub(crate) fn are_alike(one: &[u8], other: &[u8]) -> bool {
    fn rows(bytes: &[u8]) -> impl Iterator<Item = Option<Vec<String>>> {
        let without_sentence = |row: csv::StringRecord| {
            let cells = row.iter().zip(HEADER).filter(|(_, column)| *column != "message");
            cells.map(|(cell, _)| cell.to_owned()).collect()
        };
        csv::Reader::from_reader(bytes).into_records().map(move |row| row.ok().map(without_sentence))
    }
    rows(one).all(|row| row.is_some()) && rows(one).eq(rows(other))
}

/// What a finding says of a station, apart from its place in the inputs: enough to compare findings made from the same figures.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct OfStation {
    pub(crate) contest: String,
    pub(crate) station: String,
    pub(crate) code: String,
    severity: String,
    values: String,
}

impl OfStation {
    pub(crate) fn new(finding: &Finding, contest: &Id, station: &Id) -> Self {
        Self {
            contest: contest.to_string(),
            station: station.to_string(),
            code: finding.code.clone(),
            severity: severity_name(finding.severity).to_owned(),
            values: values(finding),
        }
    }
}

impl std::fmt::Display for OfStation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}, {}: {}", self.code, self.severity, self.values)
    }
}

/// The findings of these codes in a `findings.csv`.
pub(crate) fn of_stations(bytes: &[u8], codes: &[Code]) -> Result<Vec<OfStation>, String> {
    let mut found = Vec::new();
    for row in csv::Reader::from_reader(bytes).records() {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default()).to_owned();
        let (contest, station, code) = (cell(6), cell(7), cell(0));
        if codes.iter().any(|wanted| code == *wanted) {
            found.push(OfStation { contest, station, code, severity: cell(1), values: cell(9) });
        }
    }
    Ok(found)
}

/// The findings of a `findings.csv`, apart from their places, which move with every line that is added above them.
pub(crate) fn rows(bytes: &[u8]) -> Result<Vec<ComparedFinding>, String> {
    let row = |row: Result<csv::StringRecord, csv::Error>| {
        let row = row.map_err(|error| error.to_string())?;
        let cell = |column: usize| cell::undo(row.get(column).unwrap_or_default()).to_owned();
        let (code, severity, contest) = (cell(0), cell(1), cell(6));
        Ok(ComparedFinding { code, severity, contest, station: cell(7), message: cell(8) })
    };
    csv::Reader::from_reader(bytes).records().map(row).collect()
}

fn cannot_make(error: &dyn std::fmt::Display) -> Error {
    Error::Document { file: "findings.csv", reason: error.to_string() }
}
