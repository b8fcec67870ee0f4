//! Tidy tables, with one observation per row and one variable per column. The columns are the same for every election,
//! so that tables can be concatenated.

use csv::Writer;
use saylau_record::canonical::put_number;
use saylau_record::error::Error;
use saylau_record::record::Record;
use saylau_record::tables::cell;
use saylau_record::tables::results_csv::heading;
use saylau_tally::annulment::AnnulledStation;
use saylau_tally::count::{Account, StationCount};
use saylau_tally::election::{Contest, Role};
use saylau_tally::law::deputies::{Deputy, ListDeputies};
use saylau_tally::parts::PartRow;
use saylau_tally::replacement::Figures;
use saylau_tally::text::Id;

use crate::export::Source;
use crate::format::{csv_writer, render_error};
use crate::outcome_csv;
use crate::view::lookup;

/// A table and its metadata for `datapackage.json`.
pub(super) struct ExportTable {
    pub(super) file: &'static str,
    /// The message key of the title.
    pub(super) title: &'static str,
    pub(super) columns: Vec<Column>,
    /// The primary key, which is empty if the table has none.
    pub(super) key: &'static [&'static str],
    /// The foreign keys. Their columns have the same names in both tables.
    pub(super) foreign_keys: &'static [&'static Reference],
    pub(super) bytes: Vec<u8>,
}

/// The target of a foreign key.
pub(super) struct Reference {
    pub(super) table: &'static str,
    pub(super) key: &'static [&'static str],
}

/// A column of a table.
pub(super) struct Column {
    pub(super) name: &'static str,
    /// The message key of the title, if any.
    pub(super) title: Option<String>,
    /// The type in the Table Schema: `string`, `integer` or `number`.
    pub(super) kind: &'static str,
    /// Whether every cell has a value.
    pub(super) is_required: bool,
}

const BALLOTS: Reference = Reference { table: "ballots", key: &["election", "contest", "constituency", "station"] };
const OPTIONS: Reference = Reference { table: "options", key: &["election", "contest", "constituency", "option"] };

impl Column {
    fn text(name: &'static str, title: &str) -> Self {
        Self { name, title: Some(title.to_owned()), kind: "string", is_required: true }
    }

    fn number(name: &'static str, title: &str) -> Self {
        Self { kind: "integer", ..Self::text(name, title) }
    }

    fn optional(self) -> Self {
        Self { is_required: false, ..self }
    }
}

/// Returns the columns that identify a station row.
fn station_columns() -> Vec<Column> {
    vec![
        Column::text("election", "export-election"),
        Column::text("contest", "stations-contest"),
        Column::text("region", "column-region").optional(),
        Column::text("constituency", "column-constituency"),
        Column::text("station", "column-station"),
    ]
}

/// Builds all tables, the most important first.
pub(super) fn build_all(source: &Source) -> Result<Vec<ExportTable>, Error> {
    let mut tables =
        vec![votes_table(source), ballots_table(source), options_table(source), Ok(outcome_table(source.record))];
    tables.extend((!source.record.parts.figures.is_empty()).then(|| parts_table(source.record)));
    // The table has no status, so its rows would pass for those of a result.
    let has_deputies = !source.record.deputies.is_empty() && !source.record.is_what_if();
    tables.extend(has_deputies.then(|| deputies_table(source.record)));
    let has_annulments = source.record.election.contests.iter().any(|contest| !contest.annulments.is_empty());
    tables.extend(has_annulments.then(|| annulled_table(source.record)));
    tables.into_iter().collect()
}

/// Builds `outcome.csv`, as it is in the result. It has no key, because two candidates may have the same name.
fn outcome_table(record: &Record) -> ExportTable {
    let decimal = |name, title| Column { kind: "number", ..Column::text(name, title).optional() };
    let columns = vec![
        Column::text("contest", "stations-contest"),
        Column::text("constituency", "column-constituency"),
        Column::number("round", "column-round"),
        Column::text("name", "column-option"),
        Column::text("party", "protocol-party").optional(),
        decimal("votes", "column-votes"),
        decimal("percent", "column-share"),
        Column::text("status", "column-result"),
        Column::number("seats", "column-seats").optional(),
    ];
    let bytes = outcome_csv::outcome_table(record).to_csv();
    ExportTable { file: outcome_csv::FILE, title: "column-outcome", columns, key: &[], foreign_keys: &[], bytes }
}

/// Builds `annulled.csv`, with a row for each figure of an annulled station. No other table has these figures.
fn annulled_table(record: &Record) -> Result<ExportTable, Error> {
    let mut columns = station_columns();
    columns.extend([
        Column::number("annulment", "column-annulment"),
        Column::text("figure", "column-figure"),
        Column::number("number", "column-number"),
    ]);
    let (mut table, election) = (TableWriter::new("annulled.csv", columns)?, &record.election);
    for contest in &election.contests {
        for (annulment, position) in contest.annulments.iter().zip(1_u64..) {
            for AnnulledStation { station, region, constituency, figures, .. } in &annulment.stations {
                let mut rows = vec![("stations".to_owned(), 1)];
                if let Some(Figures { accounts, votes, .. }) = figures {
                    rows.extend(accounts.iter().map(|(account, sum)| (account.name().to_owned(), *sum)));
                    rows.extend(votes.iter().map(|(option, votes)| (heading(option), *votes)));
                }
                let region = region.as_ref().map_or_default(Id::as_str);
                let [id, contest, constituency, station] =
                    [&election.id, &contest.id, constituency, station].map(Id::as_str);
                for (figure, number) in rows {
                    table.row([
                        id,
                        contest,
                        region,
                        constituency,
                        station,
                        &position.to_string(),
                        &figure,
                        &number.to_string(),
                    ])?;
                }
            }
        }
    }
    table.finish("section-annulled", &["election", "contest", "constituency", "station", "annulment", "figure"], &[])
}

/// Returns the columns that identify a ballot paper.
fn ballot_paper_columns() -> Vec<Column> {
    station_columns().into_iter().filter(|column| OPTIONS.key.contains(&column.name)).collect()
}

/// Builds `parts.csv`, the summary table with a row for each lower commission and figure.
fn parts_table(record: &Record) -> Result<ExportTable, Error> {
    let mut columns = ballot_paper_columns();
    columns.extend([
        Column::text("part", "parts-commission"),
        Column::text("figure", "column-figure"),
        Column::number("number", "column-number"),
    ]);
    let (mut table, election) = (TableWriter::new("parts.csv", columns)?, &record.election);
    for PartRow { part, contest, constituency, count, .. } in &record.parts.figures {
        let options = lookup::paper(election, contest, constituency).into_iter().flat_map(|paper| &paper.options);
        let mut figures = vec![("stations".to_owned(), count.stations)];
        figures.extend(count.accounts.iter().map(|(account, figure)| (account.name().to_owned(), figure.sum)));
        figures.extend(options.map(|option| heading(&option.id)).zip(count.votes.iter().copied()));
        for (figure, number) in figures {
            table.row([
                election.id.as_str(),
                contest.as_str(),
                constituency.as_str(),
                part,
                &figure,
                &number.to_string(),
            ])?;
        }
    }
    table.finish("parts-title", &["election", "contest", "constituency", "part", "figure"], &[])
}

/// Builds `deputies.csv`, with a row for each named deputy of a list.
fn deputies_table(record: &Record) -> Result<ExportTable, Error> {
    let mut columns = ballot_paper_columns();
    columns.extend([
        Column::text("option", "column-list"),
        Column::number("position", "seated-position"),
        Column::text("name", "seated-name"),
    ]);
    let mut table = TableWriter::new("deputies.csv", columns)?;
    for ListDeputies { contest, constituency, option, named, .. } in &record.deputies {
        let [election, contest, constituency, list] =
            [&record.election.id, contest, constituency, option].map(Id::as_str);
        for Deputy { position, name } in named {
            table.row([election, contest, constituency, list, &position.to_string(), name])?;
        }
    }
    table.finish("seated-title", &["election", "contest", "constituency", "option", "position"], &[&OPTIONS])
}

/// Builds `votes.csv`, with a row for each station and option.
fn votes_table(source: &Source) -> Result<ExportTable, Error> {
    let mut columns = station_columns();
    columns.extend([Column::text("option", "column-option"), Column::number("votes", "column-votes")]);
    let mut table = TableWriter::new("votes.csv", columns)?;
    for (contest, station) in station_rows(source) {
        let options = contest.constituency(&station.constituency).map_or(&[][..], |found| &found.options);
        for (option, votes) in options.iter().zip(&station.count.votes) {
            table.station_key(&source.record.election.id, contest, station)?;
            table.text(option.id.as_str())?;
            table.number(Some(*votes))?;
            table.end_row()?;
        }
    }
    table.finish("section-votes", &["election", "contest", "constituency", "station", "option"], &[&BALLOTS, &OPTIONS])
}

/// Builds `ballots.csv`, with a row for each station and a column for every account, whether or not the election
/// reports it.
fn ballots_table(source: &Source) -> Result<ExportTable, Error> {
    let mut columns = station_columns();
    columns.push(Column::number("stations", "column-stations"));
    let line = |account: Account| Column::number(account.name(), &format!("account-{}", account.name())).optional();
    columns.extend(Account::ALL.map(line));
    let mut table = TableWriter::new("ballots.csv", columns)?;
    for (contest, station) in station_rows(source) {
        table.station_key(&source.record.election.id, contest, station)?;
        table.number(Some(station.count.stations))?;
        for account in Account::ALL {
            table.number(station.count.account(account))?;
        }
        table.end_row()?;
    }
    table.finish("section-ballots", BALLOTS.key, &[])
}

/// Builds `options.csv`, with the options of each ballot paper. Option identifiers are unique only within a ballot
/// paper.
fn options_table(source: &Source) -> Result<ExportTable, Error> {
    let bare = |name, is_required| Column { name, title: None, kind: "string", is_required };
    let mut columns = ballot_paper_columns();
    columns.push(Column::text("option", "column-option"));
    columns.extend([bare("role", true), bare("kk", false), bare("ru", false), bare("en", false)]);
    let mut table = TableWriter::new("options.csv", columns)?;
    let election = &source.record.election;
    for contest in &election.contests {
        for constituency in &contest.constituencies {
            for option in &constituency.options {
                let ids = [&election.id, &contest.id, &constituency.id, &option.id].map(Id::as_str);
                let names =
                    [&option.name.kk, &option.name.ru, &option.name.en].map(|name| name.as_deref().unwrap_or_default());
                table.row(ids.into_iter().chain([role_name(option.role)]).chain(names))?;
            }
        }
    }
    table.finish("column-option", OPTIONS.key, &[])
}

/// Returns the name of a role as it appears in the record.
fn role_name(role: Role) -> &'static str {
    match role {
        Role::Contender => "contender",
        Role::AgainstAll => "against-all",
        Role::WriteIn => "write-in",
        Role::Withdrawn => "withdrawn",
        Role::Yes => "yes",
        Role::No => "no",
    }
}

/// Returns the station rows, each with its contest.
fn station_rows<'a>(source: &'a Source) -> impl Iterator<Item = (&'a Contest, &'a StationCount)> {
    let contests =
        source.counts.iter().filter_map(|count| Some((source.record.election.contest(&count.contest)?, count)));
    contests.flat_map(|(contest, count)| count.stations.iter().map(move |station| (contest, station)))
}

/// A CSV writer for one table.
struct TableWriter {
    file: &'static str,
    columns: Vec<Column>,
    writer: Writer<Vec<u8>>,
    digits: Vec<u8>,
}

impl TableWriter {
    fn new(file: &'static str, columns: Vec<Column>) -> Result<Self, Error> {
        let mut writer = csv_writer();
        writer.write_record(columns.iter().map(|column| column.name)).map_err(render_error(file))?;
        Ok(Self { file, columns, writer, digits: Vec::new() })
    }

    fn station_key(&mut self, election: &Id, contest: &Contest, station: &StationCount) -> Result<(), Error> {
        self.text(election.as_str())?;
        self.text(contest.id.as_str())?;
        self.text(station.region.as_ref().map_or_default(Id::as_str))?;
        self.text(station.constituency.as_str())?;
        self.text(station.station.as_str())
    }

    fn row<'c>(&mut self, cells: impl IntoIterator<Item = &'c str>) -> Result<(), Error> {
        cells.into_iter().try_for_each(|cell| self.text(cell))?;
        self.end_row()
    }

    /// Writes a text cell, escaped so that spreadsheets do not evaluate it as a formula.
    fn text(&mut self, text: &str) -> Result<(), Error> {
        self.writer.write_field(cell::escape(text).as_bytes()).map_err(render_error(self.file))
    }

    fn number(&mut self, number: Option<u64>) -> Result<(), Error> {
        self.digits.clear();
        if let Some(number) = number {
            put_number(number, &mut self.digits);
        }
        self.writer.write_field(&self.digits).map_err(render_error(self.file))
    }

    fn end_row(&mut self) -> Result<(), Error> {
        self.writer.write_record(None::<&[u8]>).map_err(render_error(self.file))
    }

    /// Returns the table with the given title, primary key and foreign keys.
    fn finish(
        self,
        title: &'static str,
        key: &'static [&'static str],
        foreign_keys: &'static [&'static Reference],
    ) -> Result<ExportTable, Error> {
        let Self { file, columns, writer, .. } = self;
        Ok(ExportTable {
            file,
            title,
            columns,
            key,
            foreign_keys,
            bytes: writer.into_inner().map_err(render_error(file))?,
        })
    }
}
