//! Problems found in the input files, with their locations.
//!
//! A finding reports input that is inconsistent or could not be used. It never changes a figure. A blocking finding
//! prevents certification until the input is corrected or the commission records its acceptance.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};

pub use crate::finding_code::Code;
use crate::outcome::Value;
use crate::text::{Id, Text};

/// A problem found in the input files.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    /// The name of the finding's [code](Code), such as `boxes-not-accounted`.
    pub code: String,
    /// The effect of the finding on certification.
    pub severity: Severity,
    /// The location in the input, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub place: Option<Place>,
    /// The affected contest, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contest: Option<Id>,
    /// The affected station, if any.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub station: Option<Id>,
    /// The arguments of the finding's message, by name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub values: BTreeMap<String, Value>,
}

/// The codes of findings about unreadable or missing figures.
const MISSING_FIGURE_CODES: [Code; 8] = [
    Code::CellEmpty,
    Code::ProtocolWithoutFigures,
    Code::RepeatVotingPending,
    Code::VotesNotANumber,
    Code::VotesTooLarge,
    Code::VotesWrittenOtherwise,
    Code::WeightTooLarge,
    Code::WeightTooPrecise,
];

impl Finding {
    /// Returns `true` if the finding reports a station with missing figures. A commission can accept doubtful figures,
    /// but not missing ones.
    pub fn lacks_figures(&self) -> bool {
        self.station.is_some() && MISSING_FIGURE_CODES.iter().any(|code| self.code == *code)
    }

    /// Returns `true` if this finding reports an empty contest whose rows were rejected by one of `others`.
    pub fn is_caused_by<'f>(&self, mut others: impl Iterator<Item = &'f Self>) -> bool {
        (self.code == Code::ContestWithoutRows || self.code == Code::ConstituencyWithoutStations)
            && others.any(|other| other.contest == self.contest && other.lacks_figures())
    }

    /// Creates a finding with no location or values.
    pub fn new(code: Code, severity: Severity) -> Self {
        let code = code.name().to_owned();
        Self { code, severity, place: None, contest: None, station: None, values: BTreeMap::new() }
    }

    /// Returns the named value if it is a text or an option.
    pub fn text(&self, name: &str) -> Option<&str> {
        match self.values.get(name)? {
            Value::Text(text) => Some(text),
            Value::Option(id) => Some(id.as_str()),
            _ => None,
        }
    }

    /// Returns `true` if an outcome depends on the assumption that this finding reports.
    ///
    /// Signed records have no field for this, so the first words of the English sentence are part of the record format.
    pub fn is_condition(&self) -> bool {
        ["This outcome holds if ", "These outcomes hold if "]
            .iter()
            .any(|prefix| self.stored_sentence().starts_with(prefix))
    }

    /// Returns `true` if this finding notes that stations of `contest` report no invalid ballots. The matched words are
    /// part of the record format.
    pub fn says_no_invalid(&self, contest: &Id) -> bool {
        self.contest.as_ref() == Some(contest)
            && self.stored_sentence().contains("no invalid ballots, so none are counted")
    }

    fn stored_sentence(&self) -> &str {
        if self.code == Code::ReadingAssumed { self.text("en").unwrap_or_default() } else { "" }
    }

    /// Returns the code of the check that raised this warning about how the files were read, such as `near-names`.
    pub fn check(&self) -> Option<&str> {
        if self.code == Code::ReadingAssumed { self.text("check") } else { None }
    }

    /// Returns the named value if it is a number.
    pub fn number(&self, name: &str) -> Option<u64> {
        if let Value::Number(number) = self.values.get(name)? { Some(*number) } else { None }
    }

    /// Sets the location of the finding.
    #[must_use]
    pub fn at(mut self, place: Place) -> Self {
        self.place = Some(place);
        self
    }

    /// Sets the affected contest.
    #[must_use]
    pub fn about(mut self, contest: &Id) -> Self {
        self.contest = Some(contest.clone());
        self
    }

    /// Sets the affected station.
    #[must_use]
    pub fn station(mut self, station: &Id) -> Self {
        self.station = Some(station.clone());
        self
    }

    /// Adds a named value.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Into<Value>) -> Self {
        self.values.insert(name.to_owned(), value.into());
        self
    }
}

/// The effect of a finding on certification.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Severity {
    /// Information only.
    Note,
    /// Needs an explanation, but the figures remain valid.
    Warning,
    /// Prevents certification.
    Blocking,
}

/// A commission's recorded acceptance of a blocking finding.
///
/// An acceptance allows certification to proceed. Both the finding and its acceptance remain in the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Acceptance {
    /// The code of the finding.
    pub code: String,
    /// The contest of the finding, or `None` to match every contest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub contest: Option<Id>,
    /// The station of the finding, or `None` to match every station.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub station: Option<Id>,
    /// The person or body that accepted the finding, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub author: Option<Text>,
    /// The date of the acceptance, if stated.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub date: Option<Date>,
    /// The reason for the acceptance.
    pub reason: Text,
}

impl Acceptance {
    /// Returns `true` if this acceptance applies to `finding`.
    pub fn covers(&self, finding: &Finding) -> bool {
        self.code == finding.code
            && (self.contest.is_none() || self.contest == finding.contest)
            && (self.station.is_none() || self.station == finding.station)
    }
}

/// A location in an input file.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Place {
    /// The path relative to the election folder, with `/` as the separator.
    pub file: String,
    /// The 1-based line number, or the row number in a workbook.
    pub line: u64,
    /// The 1-based column in characters, or the column number in a workbook. `None` refers to the whole line.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub column: Option<u64>,
}

/// Metadata and row statistics of an input file.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Source {
    /// The path relative to the election folder, with `/` as the separator.
    pub path: String,
    /// The SHA-256 digest of the file in lower-case hexadecimal. Empty if the result withholds it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub sha256: String,
    /// The size in bytes, or 0 if the result withholds it.
    pub bytes: u64,
    /// The number of data rows read, excluding headers. Zero for a file without rows.
    pub rows_read: u64,
    /// The number of rows included in the count.
    pub rows_counted: u64,
    /// The number of rows set aside, each with a reason. Always equal to `rows_read - rows_counted`.
    pub rows_set_aside: u64,
    /// The number of rows skipped as configured in the election file, such as total rows. These are not included in
    /// `rows_read`.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub rows_skipped: u64,
    /// The container and encoding of the file, or `None` for plain UTF-8 text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub read_as: Option<ReadAs>,
    /// The 0-based indices of the result's mappings that were used to read the rows. Empty for a file without columns.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mappings: Vec<u64>,
}

#[allow(clippy::trivially_copy_pass_by_ref, reason = "serde requires this signature")]
fn is_zero(number: &u64) -> bool {
    *number == 0
}

/// The container format and character encoding of an input file.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct ReadAs {
    /// The container format (`gzip`, `zstd`, `zip`, `xlsx`, `xlsb`, `xls` or `ods`), or `None` for plain text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub container: Option<String>,
    /// The member of the archive, or the sheet of the workbook.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub part: Option<String>,
    /// The character encoding, such as `windows-1251`. `None` for UTF-8 and for workbooks, which declare their
    /// encoding.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub encoding: Option<String>,
}

/// A row that was read but not counted.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct SetAside {
    /// The location of the row.
    pub place: Place,
    /// The code of the finding that explains why the row was set aside.
    pub code: String,
    /// The original text of the row, without its line terminator.
    pub row: String,
}
