//! Reads the setup from the election folder, and writes the collected figures for `saylau certify`.

mod additions;
mod earlier;

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use csv::StringRecord;
use jiff::civil::Date;
use saylau_i18n::message::{Message, ToMessage, msg};
use saylau_ingest::{load, load_files};
use saylau_job::{lapse_warning, snapshot_folder, to_csv};
use saylau_record::disk::put_files::put_files;
use saylau_sources::folder::Folder;
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::{Contest, Election};
use saylau_tally::law::{Edition, standing_decisions};
use saylau_tally::outcome::{DecisionKind, RecordedDecision};
use saylau_tally::replacement::EarlierResults;
use saylau_tally::text::{Id, Language, Text, escape_cell};
use tempfile::TempDir;

use crate::night::{Definition, ElectionNight, Figures, SheetId, Station, Status};
use crate::pages::figure;

/// The name of the manifest.
const ELECTION: &str = "election.toml";

/// The desk owns the part of `election.toml` between these two lines.
const BLOCK_START: &str = "# What the commission accepted and decided, as the desk writes it.";
const BLOCK_END: &str = "# The desk writes up to here.";

/// An error in reading or writing the election folder.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.to_message())]
#[non_exhaustive]
pub enum FolderError {
    /// The election cannot be read.
    Election(#[from] saylau_sources::error::Error),
    /// The desk cannot work with this election.
    Unsupported(Message),
    /// A file cannot be read.
    Read {
        /// The file.
        path: PathBuf,
        /// The reason.
        source: std::io::Error,
    },
    /// A file cannot be written.
    Write(#[from] saylau_record::error::Error),
}

impl ToMessage for FolderError {
    fn to_message(&self) -> Message {
        match self {
            Self::Election(error) => error.to_message(),
            Self::Unsupported(error) => error.to_message(),
            Self::Read { path, source } => msg!("cannot-read-path", path = path.display(), source),
            Self::Write(error) => error.to_message(),
        }
    }
}

/// Returns `true` if the folder has an `election.toml`.
pub fn has_election(folder: &Path) -> bool {
    folder.join(ELECTION).exists()
}

/// Writes files, given by name and content, into a folder.
pub fn put(folder: &Path, files: &[(String, String)]) -> Result<(), FolderError> {
    let paths: Vec<PathBuf> = files.iter().map(|(name, _)| folder.join(name)).collect();
    let files = paths.iter().zip(files).map(|(path, (_, content))| (path.as_path(), content.as_bytes()));
    Ok(put_files(&files.collect::<Vec<_>>())?)
}

/// Writes files, given by name and content, into a temporary folder.
pub fn scratch(files: &[(String, String)]) -> Result<TempDir, FolderError> {
    let scratch = tempfile::tempdir().map_err(|source| FolderError::Read { path: std::env::temp_dir(), source })?;
    for (name, content) in files {
        let path = scratch.path().join(name);
        fs::write(&path, content).map_err(|source| FolderError::Read { path, source })?;
    }
    Ok(scratch)
}

/// Reads an election that has no figures yet.
pub fn read(folder: &Path) -> Result<Definition, FolderError> {
    let loaded = load(folder, &saylau_job::load_options())?;
    if loaded.election.contests.iter().any(|contest| contest.ranked_reading().is_some()) {
        return Err(FolderError::Unsupported(msg!("desk-ranked-unsupported")));
    }
    if loaded.counts.iter().any(|count| !count.stations.is_empty()) {
        return Err(FolderError::Unsupported(msg!("desk-folder-has-protocols")));
    }
    if loaded.corrections.is_none() || loaded.expected.is_empty() {
        return Err(FolderError::Unsupported(msg!("desk-tables-missing")));
    }
    let mut accounts = BTreeMap::new();
    for contest in &loaded.election.contests {
        let (header, _) = read_table(&folder.join(protocols(&contest.id)))?;
        accounts.insert(contest.id.clone(), header.iter().filter_map(Account::from_name).collect());
    }
    let stations = stations(&folder.join("stations.csv"), &loaded.election)?;
    Ok(Definition { election: loaded.election, accounts, stations })
}

/// Reads the register. It was validated on loading, but the loader drops the station names.
fn stations(path: &Path, election: &Election) -> Result<Vec<Station>, FolderError> {
    let (header, records) = read_table(path)?;
    let mut stations = Vec::new();
    for row in records {
        let row = row?;
        let cell = |name: &str| row.get(header.iter().position(|header| header == name)?).map(str::trim);
        let Some(id) = cell("station").and_then(|id| Id::new(id).ok()) else {
            return Err(FolderError::Unsupported(msg!("desk-station-column-missing")));
        };
        let (name, voters) = (cell("name").unwrap_or_default(), cell("voters").unwrap_or_default());
        stations.push(station(election, id, name, voters, cell("constituency").unwrap_or_default()));
    }
    Ok(stations)
}

/// Creates a station from the cells of its row.
pub fn station(election: &Election, id: Id, name: &str, voters: &str, constituency: &str) -> Station {
    let (nation, own) = (Some(Id::nation()), Id::new(constituency).ok());
    let constituencies = election.contests.iter().filter_map(|contest| {
        let here = [&nation, &own].into_iter().flatten().find(|id| contest.constituency(id).is_some())?;
        Some((contest.id.clone(), here.clone()))
    });
    Station { id, name: name.to_owned(), on_list: voters.parse().ok(), constituencies: constituencies.collect() }
}

/// Opens a CSV file, and returns its header and its rows.
fn read_table(
    path: &Path,
) -> Result<(StringRecord, impl Iterator<Item = Result<StringRecord, FolderError>> + use<>), FolderError> {
    let owned = path.to_owned();
    let read_error = move |error: csv::Error| FolderError::Read { path: owned.clone(), source: error.into() };
    let mut table = csv::ReaderBuilder::new().trim(csv::Trim::All).from_path(path).map_err(&read_error)?;
    let header = table.headers().map_err(&read_error)?.clone();
    Ok((header, table.into_records().map(move |row| row.map_err(&read_error))))
}

/// Returns the file name of a contest's table of protocols.
fn protocols(contest: &Id) -> String {
    format!("protocols-{contest}.csv")
}

/// Writes the figures, acceptances, decisions and corrections. Skips unchanged files.
pub fn write(folder: &Path, night: &ElectionNight) -> Result<(), FolderError> {
    let Some(definition) = night.definition() else { return Ok(()) };
    let contests = definition.election.contests.iter();
    let mut files: Vec<_> =
        contests.map(|contest| (protocols(&contest.id), table(contest, definition, night))).collect();
    files.push(("corrections.csv".to_owned(), corrections(definition, night)));
    if !(night.removed_stations().is_empty() && night.added_stations().is_empty()) {
        files.push(("stations.csv".to_owned(), register(&folder.join("stations.csv"), definition, night)?));
    }
    put_changed(folder, &files, night)?;
    let path = folder.join(ELECTION);
    let toml = fs::read_to_string(&path).map_err(|source| FolderError::Read { path, source })?;
    let toml = additions::added_to(toml, night)?;
    let standing = standing(folder, &toml, night);
    let earlier = earlier::table(folder, &toml, night);
    let toml = updated_manifest(&toml, night, standing.as_deref().unwrap_or(night.decisions()), earlier.as_ref());
    put_changed(folder, &[(ELECTION.to_owned(), toml)], night)
}

/// Replaces the files that differ. After the first result, saves their old contents in the folder's history.
fn put_changed(folder: &Path, files: &[(String, String)], night: &ElectionNight) -> Result<(), FolderError> {
    let mut changed: Vec<_> = files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect();
    changed.retain(|(name, text)| !fs::read(folder.join(name)).is_ok_and(|there| there == text.as_bytes()));
    if !changed.is_empty() && !night.records().is_empty() {
        snapshot_folder(folder, &changed).map_err(|error| FolderError::Unsupported(error.message().clone()))?;
    }
    Ok(changed.iter().try_for_each(|(name, text)| put_files(&[(&folder.join(name), text.as_bytes())]))?)
}

/// Returns for each decision whether it is void, because the figures no longer raise its question.
#[cfg(feature = "desk")]
pub(crate) fn void_decisions(folder: &Path, night: &ElectionNight) -> Vec<bool> {
    let standing = fs::read_to_string(folder.join(ELECTION)).ok().and_then(|toml| standing(folder, &toml, night));
    night.decisions().iter().map(|one| standing.as_ref().is_some_and(|standing| !standing.contains(one))).collect()
}

/// Returns the decisions that still apply, or `None` if the folder cannot be counted.
fn standing(folder: &Path, toml: &str, night: &ElectionNight) -> Option<Vec<RecordedDecision>> {
    let decisions = night.decisions();
    if decisions.is_empty() {
        return Some(Vec::new());
    }
    let names = Folder::open(folder).ok()?.matching("**").ok()?;
    let files: Vec<_> = names.into_iter().map(|name| (folder.join(&name), name)).collect();
    let loaded = load_files(&updated_manifest(toml, night, &[], None), &files, &saylau_job::load_options()).ok()?;
    let sums = loaded.counts.iter().map(ContestCount::sums).collect::<Result<Vec<_>, _>>().ok()?;
    let edition = loaded.election.edition_in(None).or(Edition::all().first())?;
    Some(standing_decisions(&loaded.election, &sums, &[&loaded.decisions, decisions].concat(), edition))
}

/// Returns the register with the added stations and without the removed ones. Keeps all other cells.
fn register(path: &Path, definition: &Definition, night: &ElectionNight) -> Result<String, FolderError> {
    let (header, records) = read_table(path)?;
    let at = header.iter().position(|name| name == "station").unwrap_or(0);
    let mut rows: Vec<Vec<String>> = Vec::new();
    for row in records {
        let row = row?;
        if !night.removed_stations().iter().any(|id| row.get(at).map(str::trim) == Some(id.as_str())) {
            rows.push(row.iter().map(str::to_owned).collect());
        }
    }
    for station in night.added_stations().iter().filter_map(|id| definition.station(id)) {
        if rows.iter().any(|row| row[at].trim() == station.id.as_str()) {
            continue;
        }
        let cell = |name: &str| match name {
            "station" => station.id.to_string(),
            "name" => station.name.clone(),
            "voters" => figure(station.on_list),
            "constituency" => station.local_constituency().map_or_default(Id::to_string),
            "lists" => Id::nation().to_string(),
            _ => String::new(),
        };
        rows.push(header.iter().map(cell).collect());
    }
    Ok(to_csv(&Vec::from_iter(&header), rows))
}

/// Returns a contest's counted protocols as CSV, one row per station, without typists or times.
fn table(contest: &Contest, definition: &Definition, night: &ElectionNight) -> String {
    let mut columns: Vec<&str> = Vec::new();
    let accounts = definition.accounts.get(&contest.id).into_iter().flatten().map(|account| account.name());
    let options = contest.constituencies.iter().flat_map(|constituency| &constituency.options);
    for column in accounts.chain(options.map(|option| option.id.as_str())) {
        if !columns.contains(&column) {
            columns.push(column);
        }
    }
    let counted = night.sheets().iter().filter(|(sheet, _)| sheet.contest == contest.id);
    let rows = counted.filter_map(|(sheet, state)| Some((sheet, state.counted()?)));
    let row = |(sheet, figures): (&SheetId, Figures)| {
        let figures = columns.iter().map(|line| figures.get(*line).map_or_default(ToString::to_string));
        [sheet.station.to_string()].into_iter().chain(figures).collect::<Vec<_>>()
    };
    to_csv(&[&["station"], columns.as_slice()].concat(), rows.map(row))
}

/// Returns the confirmed corrections as CSV, in order.
fn corrections(definition: &Definition, night: &ElectionNight) -> String {
    let header = ["date", "author", "reason", "contest", "station", "figure", "old", "new", "constituency"];
    let confirmed = night.corrections().iter().filter_map(|proposal| match &proposal.status {
        Status::Confirmed(by, date) => Some((&proposal.correction, by, date)),
        _ => None,
    });
    let rows = confirmed.map(|(correction, by, date)| {
        let SheetId { station, contest } = &correction.sheet;
        let constituency = definition.station(station).and_then(|station| station.constituencies.get(contest));
        vec![
            date.to_string(),
            night.name_of(by).to_owned(),
            correction.reason.clone(),
            contest.to_string(),
            station.to_string(),
            correction.line.clone(),
            figure(correction.old),
            figure(correction.new),
            constituency.map_or_default(ToString::to_string),
        ]
    });
    to_csv(&header, rows.map(|row| row.into_iter().map(|cell| escape_cell(&cell).into_owned())))
}

/// Returns `toml` with the replaced result at the top, and the acceptances and decisions in the desk's part. A decision
/// that is not in `standing` becomes a warning.
fn updated_manifest(
    toml: &str,
    night: &ElectionNight,
    standing: &[RecordedDecision],
    earlier: Option<&EarlierResults>,
) -> String {
    // Windows editors add a byte order mark, which is valid only at the start of the file.
    let toml = toml.trim_start_matches('\u{feff}');
    let (above, rest) = toml.split_once(BLOCK_START).unwrap_or((toml, ""));
    let below = rest.split_once(BLOCK_END).map_or("", |(_, below)| below.trim());
    let above: Vec<&str> = above.trim_end().lines().filter(|line| !line.starts_with("replaces = ")).collect();
    let mut text = String::new();
    if let Some(record) = night.replaces() {
        let _ = writeln!(text, "replaces = \"{record}\"");
    }
    let _ = writeln!(text, "{}\n\n{BLOCK_START}", above.join("\n"));
    let quoted = |text: &str| toml::Value::String(text.to_owned()).to_string();
    let author_and_date = |author: Option<&Text>, date: Option<Date>| -> String {
        let author = author.map(|author| format!("author = {}\n", quoted(author.get(Language::Kazakh))));
        author.into_iter().chain(date.map(|date| format!("date = {date}\n"))).collect()
    };
    for accepted in night.acceptances() {
        let _ = write!(text, "\n[[acceptance]]\ncode = {}\n", quoted(&accepted.code));
        for (key, id) in [("contest", &accepted.contest), ("station", &accepted.station)] {
            if let Some(id) = id {
                let _ = writeln!(text, "{key} = {}", quoted(id.as_str()));
            }
        }
        text += &author_and_date(accepted.author.as_ref(), accepted.date);
        let _ = writeln!(text, "reason = {}", quoted(accepted.reason.get(Language::Kazakh)));
    }
    for decision in night.decisions() {
        if !standing.contains(decision) {
            text.extend(night.definition().map(|definition| lapse_warning(decision, &definition.election)));
            continue;
        }
        let list = |ids: &[Id]| ids.iter().map(|id| quoted(id.as_str())).collect::<Vec<_>>().join(", ");
        let by = match decision.by {
            DecisionKind::Lot => "lot",
            DecisionKind::Ruling => "ruling",
        };
        let _ = writeln!(
            text,
            "\n[[decision]]\ncontest = {}\nconstituency = {}\nquestion = \"{}\"\namong = [{}]\nchosen = [{}]\nby = \"{by}\"",
            quoted(decision.contest.as_str()),
            quoted(decision.constituency.as_str()),
            decision.question.name(),
            list(&decision.among),
            list(&decision.chosen),
        );
        text += &author_and_date(decision.author.as_ref(), decision.date);
    }
    text.extend(earlier.map(saylau_manifest::earlier_results_to_toml));
    let _ = writeln!(text, "\n{BLOCK_END}");
    if !below.is_empty() {
        let _ = writeln!(text, "\n{below}");
    }
    text
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;
    use saylau_job::{ElectionSetup, NewContest, NewOption, NewStation, Signatories};
    use saylau_tally::Kind;
    use saylau_testing::Like;

    use super::*;

    #[test]
    fn setup_gives_each_station_its_ballot_paper() {
        let option =
            |constituency: &str, name: &str| NewOption { constituency: constituency.into(), name: name.into() };
        let station = |id: &str, constituency: &str| NewStation {
            id: id.into(),
            name: format!("School, {id}"),
            voters: "120".into(),
            constituency: constituency.into(),
        };
        let contest = |kind, options| NewContest { kind, title: "Vote".into(), options, seats: None };
        let setup = ElectionSetup {
            title: "Town".into(),
            date: date(2026, 12, 20),
            contests: vec![
                contest(Kind::Maslikhat, vec![option("1", "A"), option("2", "B"), option("2", "Against all")]),
                contest(Kind::Referendum, vec![option("", "Иә"), option("", "Жоқ")]),
            ],
            stations: vec![station("001", "1"), station("002", "2")],
            commission: Vec::new(),
        };
        let folder = tempfile::tempdir().unwrap();
        let files = |setup: &ElectionSetup| setup.files(&Signatories::default());
        let definition = read(scratch(&files(&setup)).unwrap().path()).unwrap();
        put(folder.path(), &files(&setup)).unwrap();
        assert_eq!(read(folder.path()).unwrap(), definition);
        let second = &definition.stations[1];
        assert_eq!((second.name.as_str(), second.on_list), ("School, 002", Some(120)));
        let sheet = SheetId { station: second.id.clone(), contest: Id::new("maslikhat").unwrap() };
        let lines: Vec<&str> = definition.form(&sheet).unwrap().lines().collect();
        assert_eq!(lines, ["on_list", "received", "issued", "unused", "in_boxes", "invalid", "B", "Against all"]);
        assert_eq!(definition.sheets().count(), 4);

        let invalid = ElectionSetup { stations: vec![station("001", "3")], ..setup };
        let error = read(scratch(&files(&invalid)).unwrap().path()).unwrap_err().to_string();
        assert!(error.contains_like("@constituency-not-in-contest(name=3)"), "{error}");
    }
}
