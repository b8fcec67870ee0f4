//! The tidy tables: a row an observation, a column a variable, the same columns for every election so that elections can be put
//! under each other.

use csv::{Terminator, Writer, WriterBuilder};

use saylau_record::parts::PartRow;
use saylau_record::record::Record;
use saylau_record::results_csv::heading;
use saylau_record::{cell, deputies};
use saylau_tally::count::{Account, StationCount};
use saylau_tally::election::{Contest, Role};
use saylau_tally::finding::LaterCode;
use saylau_tally::text::Id;

use crate::export::Source;
use saylau_record::canonical::put_number;
use saylau_record::error::Error;

/// A table and what `datapackage.json` says of it.
pub(super) struct Table {
    pub(super) file: &'static str,
    /// The key of its title in the words.
    pub(super) title: &'static str,
    pub(super) columns: Vec<Column>,
    /// The columns that tell its rows apart.
    pub(super) key: &'static [&'static str],
    /// Tables whose key stands in columns of the same names here.
    pub(super) refers_to: &'static [&'static Reference],
    pub(super) bytes: Vec<u8>,
}

/// The key of a table that others refer to.
pub(super) struct Reference {
    pub(super) table: &'static str,
    pub(super) key: &'static [&'static str],
}

/// A column.
#[derive(Clone)]
pub(super) struct Column {
    pub(super) name: &'static str,
    /// The key of its title in the words, where it has one.
    pub(super) title: Option<String>,
    pub(super) is_number: bool,
    /// Whether no cell is empty.
    pub(super) is_full: bool,
}

const BALLOTS: Reference = Reference { table: "ballots", key: &["election", "contest", "constituency", "station"] };
const OPTIONS: Reference = Reference { table: "options", key: &["election", "contest", "constituency", "option"] };

impl Column {
    fn text(name: &'static str, title: &str) -> Self {
        Self { name, title: Some(title.to_owned()), is_number: false, is_full: true }
    }

    fn number(name: &'static str, title: &str) -> Self {
        Self { is_number: true, ..Self::text(name, title) }
    }

    fn with_gaps(self) -> Self {
        Self { is_full: false, ..self }
    }
}

/// The columns that say which row of a station it is.
fn place() -> Vec<Column> {
    vec![
        Column::text("election", "export-election"),
        Column::text("contest", "stations-contest"),
        Column::text("region", "column-region").with_gaps(),
        Column::text("constituency", "column-constituency"),
        Column::text("station", "column-station"),
    ]
}

/// All tables, in the order in which a reader needs them.
pub(super) fn all(source: &Source) -> Result<Vec<Table>, Error> {
    let has = |code: LaterCode| source.record.listed(code.name()).next().is_some();
    let mut tables = vec![votes(source), ballots(source), options(source)];
    tables.extend(has(LaterCode::PartFigures).then(|| parts(source.record)));
    tables.extend(has(LaterCode::ListDeputies).then(|| list_deputies(source.record)));
    tables.into_iter().collect()
}

/// The columns that say which ballot paper it is.
fn paper() -> Vec<Column> {
    place().into_iter().filter(|column| OPTIONS.key.contains(&column.name)).collect()
}

/// `parts.csv`: the summary table, with a row for each lower commission and figure.
fn parts(record: &Record) -> Result<Table, Error> {
    let mut columns = paper();
    columns.extend([
        Column::text("part", "parts-commission"),
        Column::text("figure", "column-figure"),
        Column::number("number", "column-number"),
    ]);
    let (mut sheet, election) = (Sheet::new("parts.csv", &columns)?, &record.election);
    for PartRow { part, contest, constituency, count, .. } in PartRow::all(record) {
        let papers = election.contest(contest).into_iter().flat_map(|contest| &contest.constituencies);
        let options = papers.filter(|paper| paper.id.as_str() == constituency).flat_map(|paper| &paper.options);
        let mut figures = vec![("stations".to_owned(), count.stations)];
        figures.extend(count.accounts.iter().map(|(account, figure)| (account.name().to_owned(), figure.sum)));
        figures.extend(options.map(|option| heading(&option.id)).zip(count.votes));
        for (figure, number) in figures {
            sheet.row([election.id.as_str(), contest.as_str(), constituency, part, &figure, &number.to_string()])?;
        }
    }
    let key = &["election", "contest", "constituency", "part", "figure"];
    Ok(Table { file: "parts.csv", title: "parts-title", columns, key, refers_to: &[], bytes: sheet.bytes()? })
}

/// `deputies.csv`: a row for each deputy of a list who is named.
fn list_deputies(record: &Record) -> Result<Table, Error> {
    let mut columns = paper();
    columns.extend([
        Column::text("option", "column-list"),
        Column::number("position", "seated-position"),
        Column::text("name", "seated-name"),
    ]);
    let mut sheet = Sheet::new("deputies.csv", &columns)?;
    for note in record.listed(LaterCode::ListDeputies.name()) {
        let place = [note.contest.as_ref().map(Id::as_str), note.text("paper"), note.text("list")];
        let [contest, constituency, list] = place.map(Option::unwrap_or_default);
        for (position, name) in deputies::named(note) {
            sheet.row([record.election.id.as_str(), contest, constituency, list, position, name])?;
        }
    }
    let (key, bytes) = (&["election", "contest", "constituency", "option", "position"], sheet.bytes()?);
    Ok(Table { file: "deputies.csv", title: "seated-title", columns, key, refers_to: &[&OPTIONS], bytes })
}

/// `votes.csv`: a row for each station and option.
fn votes(source: &Source) -> Result<Table, Error> {
    let mut columns = place();
    columns.extend([Column::text("option", "column-option"), Column::number("votes", "column-votes")]);
    let mut sheet = Sheet::new("votes.csv", &columns)?;
    for (contest, station) in rows(source) {
        let options = contest.constituency(&station.constituency).map_or(&[][..], |found| &found.options);
        for (option, votes) in options.iter().zip(&station.count.votes) {
            sheet.place(&source.record.election.id, contest, station)?;
            sheet.text(option.id.as_str())?;
            sheet.number(Some(*votes))?;
            sheet.end()?;
        }
    }
    Ok(Table {
        file: "votes.csv",
        title: "section-votes",
        columns,
        key: &["election", "contest", "constituency", "station", "option"],
        refers_to: &[&BALLOTS, &OPTIONS],
        bytes: sheet.bytes()?,
    })
}

/// `ballots.csv`: a row for each station with the lines of its protocol, every line a column whether this election has it or not.
fn ballots(source: &Source) -> Result<Table, Error> {
    let mut columns = place();
    columns.push(Column::number("stations", "column-stations"));
    let line = |account: Account| Column::number(account.name(), &format!("account-{}", account.name())).with_gaps();
    columns.extend(Account::ALL.map(line));
    let mut sheet = Sheet::new("ballots.csv", &columns)?;
    for (contest, station) in rows(source) {
        sheet.place(&source.record.election.id, contest, station)?;
        sheet.number(Some(station.count.stations))?;
        for account in Account::ALL {
            sheet.number(station.count.account(account))?;
        }
        sheet.end()?;
    }
    let (title, bytes) = ("section-ballots", sheet.bytes()?);
    Ok(Table { file: "ballots.csv", title, columns, key: BALLOTS.key, refers_to: &[], bytes })
}

/// `options.csv`: what stands on each ballot paper. The same identifier on another paper may be another candidate.
fn options(source: &Source) -> Result<Table, Error> {
    let bare = |name, is_full| Column { name, title: None, is_number: false, is_full };
    let mut columns = paper();
    columns.push(Column::text("option", "column-option"));
    columns.extend([bare("role", true), bare("kk", false), bare("ru", false), bare("en", false)]);
    let mut sheet = Sheet::new("options.csv", &columns)?;
    let election = &source.record.election;
    for contest in &election.contests {
        for constituency in &contest.constituencies {
            for option in &constituency.options {
                for id in [&election.id, &contest.id, &constituency.id, &option.id] {
                    sheet.text(id.as_str())?;
                }
                sheet.text(role(option.role))?;
                for name in [&option.name.kk, &option.name.ru, &option.name.en] {
                    sheet.text(name.as_deref().unwrap_or_default())?;
                }
                sheet.end()?;
            }
        }
    }
    let (title, bytes) = ("column-option", sheet.bytes()?);
    Ok(Table { file: "options.csv", title, columns, key: OPTIONS.key, refers_to: &[], bytes })
}

/// The name of a role, as the record has it.
fn role(role: Role) -> &'static str {
    match role {
        Role::Contender => "contender",
        Role::AgainstAll => "against-all",
        Role::WriteIn => "write-in",
        Role::Withdrawn => "withdrawn",
        Role::Yes => "yes",
        Role::No => "no",
    }
}

/// The rows of stations, each with its contest.
fn rows<'a>(source: &'a Source) -> impl Iterator<Item = (&'a Contest, &'a StationCount)> {
    let contests =
        source.counts.iter().filter_map(|count| Some((source.record.election.contest(&count.contest)?, count)));
    contests.flat_map(|(contest, count)| count.stations.iter().map(move |station| (contest, station)))
}

/// A table while it is written.
struct Sheet {
    file: &'static str,
    writer: Writer<Vec<u8>>,
    digits: Vec<u8>,
}

impl Sheet {
    fn new(file: &'static str, columns: &[Column]) -> Result<Self, Error> {
        let writer = WriterBuilder::new().terminator(Terminator::Any(b'\n')).from_writer(Vec::new());
        let mut sheet = Self { file, writer, digits: Vec::new() };
        for column in columns {
            sheet.cell(column.name.as_bytes())?;
        }
        sheet.end()?;
        Ok(sheet)
    }

    fn place(&mut self, election: &Id, contest: &Contest, station: &StationCount) -> Result<(), Error> {
        self.text(election.as_str())?;
        self.text(contest.id.as_str())?;
        self.text(station.region.as_ref().map(Id::as_str).unwrap_or_default())?;
        self.text(station.constituency.as_str())?;
        self.text(station.station.as_str())
    }

    fn row<const N: usize>(&mut self, cells: [&str; N]) -> Result<(), Error> {
        cells.into_iter().try_for_each(|cell| self.text(cell))?;
        self.end()
    }

    /// Writes a text that no spreadsheet runs.
    fn text(&mut self, text: &str) -> Result<(), Error> {
        self.cell(cell::defuse(text).as_bytes())
    }

    fn number(&mut self, number: Option<u64>) -> Result<(), Error> {
        let mut digits = std::mem::take(&mut self.digits);
        digits.clear();
        if let Some(number) = number {
            put_number(number, &mut digits);
        }
        let written = self.cell(&digits);
        self.digits = digits;
        written
    }

    fn cell(&mut self, bytes: &[u8]) -> Result<(), Error> {
        self.writer.write_field(bytes).map_err(|error| cannot_make(self.file, &error))
    }

    fn end(&mut self) -> Result<(), Error> {
        self.writer.write_record(None::<&[u8]>).map_err(|error| cannot_make(self.file, &error))
    }

    fn bytes(self) -> Result<Vec<u8>, Error> {
        self.writer.into_inner().map_err(|error| cannot_make(self.file, &error))
    }
}

fn cannot_make(file: &'static str, error: &dyn std::fmt::Display) -> Error {
    Error::Document { file, reason: error.to_string() }
}
