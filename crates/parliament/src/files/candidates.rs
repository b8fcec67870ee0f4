//! Reads a register of candidates from a CSV file with one row per person.
//!
//! An empty cell means unknown. An unparsable cell is an error rather than a finding, because a misread birth date
//! could make a person eligible.

use std::collections::BTreeMap;
use std::path::Path;

use crate::eligibility::{Field, Held, Person, Service};
use jiff::civil::Date;
use saylau_i18n::message::{Message, msg};
use saylau_sources::values;
use saylau_tally::text::Id;

use saylau_sources::error::{Error, ErrorKind};
use saylau_sources::folder::{Bytes, Folder};
use saylau_sources::nearest::nearest;
use saylau_sources::opening::OpenSettings;
use saylau_sources::records::Record;
use saylau_sources::sheet::{RowPlace, Shape, Sheet, whole_number};

/// A candidate of the register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    /// The name as written, or the row number if there is no name column.
    pub name: String,
    /// The known facts about the person.
    pub person: Person,
}

/// The layout of the register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CandidateColumns {
    /// The separator of the cells.
    pub delimiter: u8,
    /// The header of the name column. Defaults to `name`.
    pub name: Option<String>,
    /// The headers of fields whose column is not named after the field.
    pub headers: BTreeMap<Field, String>,
}

impl Default for CandidateColumns {
    fn default() -> Self {
        Self { delimiter: b',', name: None, headers: BTreeMap::new() }
    }
}

/// Reads a register of candidates.
///
/// # Errors
///
/// Returns an error for an unreadable file, a missing or duplicate column, an unknown header, or a malformed row or
/// cell.
pub fn read_candidates(path: &Path, columns: &CandidateColumns) -> Result<Vec<Candidate>, Error> {
    let bytes = read_file(path)?;
    let mut sheet = Sheet::open(&bytes, Shape { delimiter: columns.delimiter, header_rows: 1 })?;
    let layout = Layout::new(&sheet, columns)?;
    let mut candidates = Vec::new();
    while let Some(row) = sheet.next_row()? {
        let (place, malformed, cells) = (row.place, row.malformed, row.cells.clone());
        if let Some(malformed) = malformed {
            return Err(sheet.bad_row(place, malformed));
        }
        let number = candidates.len() + 1;
        candidates.push(layout.candidate(&sheet, place, &cells, number)?);
    }
    Ok(candidates)
}

/// Reads a single file from any location.
pub(crate) fn read_file(path: &Path) -> Result<Bytes, Error> {
    let (folder, name) = open_parent(path)?;
    folder.read_text(name, &OpenSettings::default())
}

/// Returns the folder that contains a file, and the file's name.
pub(crate) fn open_parent(path: &Path) -> Result<(Folder, &str), Error> {
    let name = path.file_name().and_then(|name| name.to_str());
    let name = name.ok_or_else(|| Error::new(ErrorKind::NotAFile, path.display().to_string(), msg!("not-a-file")))?;
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    Ok((Folder::open(parent)?, name))
}

/// The column of each field.
struct Layout {
    name: Option<usize>,
    fields: Vec<(Field, usize)>,
}

impl Layout {
    fn new(sheet: &Sheet, columns: &CandidateColumns) -> Result<Self, Error> {
        let header = columns.name.as_deref();
        let name = sheet.named(header.unwrap_or("name"))?;
        if let (Some(header), None) = (header, name) {
            return Err(no_column(sheet, header));
        }
        let mut fields = Vec::new();
        for field in Field::ALL {
            match columns.headers.get(&field) {
                Some(header) => {
                    let column = sheet.named(header)?.ok_or_else(|| no_column(sheet, header))?;
                    fields.push((field, column));
                }
                None => fields.extend(sheet.named(field.name())?.map(|column| (field, column))),
            }
        }
        if fields.is_empty() {
            let known = Field::ALL.map(Field::name).join(", ");
            return Err(Error::new(ErrorKind::ColumnMissing, sheet.path(), msg!("no-known-columns"))
                .spot(sheet.header_row_spot())
                .help(msg!("hint-known-fields", known)));
        }
        misspelt(sheet, name, &fields)?;
        Ok(Self { name, fields })
    }

    fn candidate(&self, sheet: &Sheet, place: RowPlace, cells: &Record, number: usize) -> Result<Candidate, Error> {
        let cell = |column: usize| String::from_utf8_lossy(cells.get(column).unwrap_or_default().trim_ascii());
        let name = self.name.map(|column| cell(column).into_owned()).filter(|name| !name.is_empty());
        let mut person = Person::default();
        for (field, column) in &self.fields {
            let text = cell(*column);
            if text.is_empty() {
                continue;
            }
            if let Err(expected) = set(&mut person, *field, &text) {
                let message = msg!("field-value-invalid", text, column = sheet.column_name(*column));
                return Err(Error::new(ErrorKind::Syntax, sheet.path(), message)
                    .spot(sheet.spot(place, Some(*column)))
                    .label(msg!("hint-expected-here", expected))
                    .help(msg!("hint-leave-empty")));
            }
        }
        Ok(Candidate { name: name.unwrap_or_else(|| number.to_string()), person })
    }
}

/// Rejects a header that is a near miss of a field without a column, which would silently leave that field unknown.
fn misspelt(sheet: &Sheet, name: Option<usize>, fields: &[(Field, usize)]) -> Result<(), Error> {
    let missing = || Field::ALL.into_iter().filter(|field| !fields.iter().any(|(known, _)| known == field));
    for (column, header) in sheet.headers().iter().enumerate() {
        if Some(column) == name || fields.iter().any(|(_, known)| *known == column) {
            continue;
        }
        if let Some(meant) = nearest(header, missing().map(Field::name)) {
            return Err(Error::new(ErrorKind::ColumnMissing, sheet.path(), msg!("field-unknown", header))
                .spot(sheet.header_spot(column))
                .label(msg!("hint-did-you-mean", meant))
                .help(msg!("hint-rename-column")));
        }
    }
    Ok(())
}

fn no_column(sheet: &Sheet, header: &str) -> Error {
    Error::new(ErrorKind::ColumnMissing, sheet.path(), msg!("column-not-found", header))
        .spot(sheet.header_row_spot())
        .help(msg!("hint-use-header"))
}

/// Sets a field from a cell. The error describes the expected value.
fn set(person: &mut Person, field: Field, text: &str) -> Result<(), Message> {
    match field {
        Field::Birth => person.birth = Some(day(text)?),
        Field::Citizen => person.citizen = Some(yes_or_no(text)?),
        Field::CitizenByBirth => person.citizen_by_birth = Some(yes_or_no(text)?),
        Field::CitizenSince => person.citizen_since = Some(day(text)?),
        Field::StateLanguage => person.state_language = Some(yes_or_no(text)?),
        Field::ResidentSince => person.resident_since = Some(day(text)?),
        Field::LivedYears => person.lived_years = Some(number(text)?),
        Field::Region => person.region = Some(identifier(text)?),
        Field::RegionSince => person.region_since = Some(day(text)?),
        Field::StandsIn => person.stands_in = Some(identifier(text)?),
        Field::HigherEducation => person.higher_education = Some(yes_or_no(text)?),
        Field::Service => person.service = Some(service(text)?),
        Field::LawDegree => person.law_degree = Some(yes_or_no(text)?),
        Field::LawPractice => person.law_practice = Some(service(text)?),
        Field::JudgeExamination => person.judge_examination = Some(yes_or_no(text)?),
        Field::OtherCitizenship => person.other_citizenship = Some(yes_or_no(text)?),
        Field::TermsInRow => person.terms_in_row = Some(number(text)?),
        Field::FirstPresident => person.first_president = Some(yes_or_no(text)?),
        Field::SingleTermUsed => person.single_term_used = Some(yes_or_no(text)?),
        Field::PublicService => person.public_service = Some(service(text)?),
        Field::Corruption => person.corruption = Some(yes_or_no(text)?),
        Field::Incapable => person.incapable = Some(yes_or_no(text)?),
        Field::Confined => person.confined = Some(yes_or_no(text)?),
        Field::Conviction => person.conviction = Some(yes_or_no(text)?),
        Field::Offices => person.offices = Some(offices(text)?),
    }
    Ok(())
}

/// Parses a date such as `1979-09-20` or `20.09.1979`.
fn day(text: &str) -> Result<Date, Message> {
    values::day(text).ok_or(msg!("expected-birth-date"))
}

/// Parses yes or no, in the three languages or as a digit.
fn yes_or_no(text: &str) -> Result<bool, Message> {
    match text.to_lowercase().as_str() {
        "yes" | "true" | "1" | "да" | "иә" => Ok(true),
        "no" | "false" | "0" | "нет" | "жоқ" => Ok(false),
        _ => Err(msg!("expected-yes-or-no")),
    }
}

fn number(text: &str) -> Result<u64, Message> {
    values::figure(text).ok_or(msg!("noun-whole-number"))
}

fn identifier(text: &str) -> Result<Id, Message> {
    Id::new(text).map_err(|_| msg!("expected-region-id"))
}

/// Parses a length of service in years, with optional months, such as `4+11`.
fn service(text: &str) -> Result<Service, Message> {
    const EXPECTED: Message = msg!("expected-years");
    let (years, months) = text.split_once('+').unwrap_or((text, "0"));
    let number = |part: &str| whole_number(part.trim().as_bytes()).ok_or(EXPECTED);
    let service = Service { years: number(years)?, months: number(months)? };
    if service.months < 12 { Ok(service) } else { Err(EXPECTED) }
}

/// Parses offices and activities separated by `;`, or `none`.
fn offices(text: &str) -> Result<Vec<Held>, Message> {
    const EXPECTED: Message = msg!("expected-office-names");
    if text == "none" {
        return Ok(Vec::new());
    }
    text.split(';').map(|name| Held::from_name(name.trim()).ok_or(EXPECTED)).collect()
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use saylau_testing::assert_like;

    use super::*;

    /// Reads a register with this content.
    fn read(content: &[u8], columns: &CandidateColumns) -> Result<Vec<Candidate>, Error> {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("candidates.csv");
        std::fs::write(&path, content).expect("a file that can be written");
        read_candidates(&path, columns)
    }

    /// Returns the location and message of the error for this content.
    fn error(content: &str) -> (usize, usize, String) {
        let error = read(content.as_bytes(), &CandidateColumns::default()).expect_err("a broken register");
        assert_eq!(error.file(), "candidates.csv");
        (error.line().unwrap_or(0), error.column().unwrap_or(0), error.message().to_owned())
    }

    #[test]
    fn reads_every_field() {
        let content = "name,birth,citizen,citizen_by_birth,citizen_since,state_language,resident_since,lived_years,region,\
            region_since,stands_in,higher_education,service,law_degree,law_practice,judge_examination,other_citizenship,\
            terms_in_row,incapable,confined,conviction,offices\n\
            А. Б.,1950-05-05,yes,да,01.03.1992,иә,1950-05-05,54,AKM,1990-01-01,AKM,1,4+11,yes,2,да,no,0,no,нет,жоқ,\
            judge; party-member\n";
        let candidates = read(content.as_bytes(), &CandidateColumns::default()).unwrap();
        let person = Person {
            birth: Some(date(1950, 5, 5)),
            citizen: Some(true),
            citizen_by_birth: Some(true),
            citizen_since: Some(date(1992, 3, 1)),
            state_language: Some(true),
            resident_since: Some(date(1950, 5, 5)),
            lived_years: Some(54),
            region: Id::new("AKM").ok(),
            region_since: Some(date(1990, 1, 1)),
            stands_in: Id::new("AKM").ok(),
            higher_education: Some(true),
            service: Some(Service { years: 4, months: 11 }),
            law_degree: Some(true),
            law_practice: Some(Service { years: 2, months: 0 }),
            judge_examination: Some(true),
            other_citizenship: Some(false),
            terms_in_row: Some(0),
            incapable: Some(false),
            confined: Some(false),
            conviction: Some(false),
            offices: Some(vec![Held::Judge, Held::PartyMember]),
            ..Person::default()
        };
        assert_eq!(candidates, [Candidate { name: "А. Б.".to_owned(), person }]);
    }

    #[test]
    fn empty_cell_is_unknown() {
        let candidates = read(b"birth,citizen,offices\n,,\n1980-01-01,,none\n", &CandidateColumns::default()).unwrap();
        assert_eq!(candidates[0], Candidate { name: "1".to_owned(), person: Person::default() });
        assert_eq!(candidates[1].person.offices, Some(Vec::new()));
        assert_eq!(candidates[1].person.citizen, None);
    }

    #[test]
    fn custom_headers_are_used() {
        let columns = CandidateColumns {
            delimiter: b';',
            name: Some("ФИО".to_owned()),
            headers: BTreeMap::from([(Field::Birth, "Дата рождения".to_owned())]),
        };
        let content = "\u{feff}№;ФИО;Дата рождения\n1;А. Б.;20.09.1979\n";
        let candidates = read(content.as_bytes(), &columns).unwrap();
        assert_eq!(candidates[0].name, "А. Б.");
        assert_eq!(candidates[0].person.birth, Some(date(1979, 9, 20)));
    }

    #[test]
    fn invalid_cell_reports_location() {
        for (cell, field) in [
            ("1979-02-30", "birth"),
            ("10/09/1979", "birth"),
            ("79-09-20", "birth"),
            ("perhaps", "citizen"),
            ("-1", "lived_years"),
            ("5.5", "service"),
            ("4+12", "service"),
            ("deputy", "offices"),
            ("judge,", "offices"),
        ] {
            let quoted = if cell.contains(',') { format!("\"{cell}\"") } else { cell.to_owned() };
            let (line, column, message) = error(&format!("name,{field}\n\nА,\nБ,{quoted}\n"));
            assert_eq!((line, column), (4, 3), "{cell}");
            assert_like(message, format!("@field-value-invalid(text={cell}, column={field})"));
        }
    }

    #[test]
    fn malformed_row_or_header_reports_location() {
        for (content, place, expected) in [
            ("name,birth\nA\n", (2, 1), "@row-cell-count(cells=1, expected=2, cells-plural=one)"),
            ("name,birth\n\"A,1980-01-01\n", (2, 1), "@quote-unclosed()"),
            ("name,birth,birth\n", (1, 12), "@column-ambiguous(wanted=birth)"),
            ("name,birht,citizen\n", (1, 6), "@field-unknown(header=birht)"),
            ("a,b\n", (1, 1), "@no-known-columns()"),
        ] {
            let (line, column, message) = error(content);
            assert_eq!((line, column), place, "{content}");
            assert_like(message, expected);
        }
        assert_like(&error("").2, "@file-empty()");
        let not_utf8 = read(b"name,birth\n\xff,1980-01-01\n", &CandidateColumns::default()).unwrap_err();
        assert_eq!(not_utf8.line(), Some(2));
        assert_like(not_utf8.message(), "@row-not-utf8()");
    }

    #[test]
    fn missing_named_column_is_error() {
        let columns = CandidateColumns {
            headers: BTreeMap::from([(Field::Birth, "born".to_owned())]),
            ..CandidateColumns::default()
        };
        let error = read(b"name,citizen\n", &columns).unwrap_err();
        assert_eq!(error.kind(), ErrorKind::ColumnMissing);
        assert_like(error.message(), "@column-not-found(header=born)");
    }

    #[test]
    fn missing_file_is_named_in_error() {
        let error = read_candidates(Path::new("no-such-register.csv"), &CandidateColumns::default()).unwrap_err();
        assert_eq!((error.kind(), error.file()), (ErrorKind::Missing, "no-such-register.csv"));
    }
}
