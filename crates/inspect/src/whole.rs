//! Files as tables, and what a reading of these comes to.

use std::collections::{BTreeMap, BTreeSet};
use std::hint::black_box;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use jiff::civil::date;
use rayon::prelude::*;
use rustc_hash::FxHashMap;
use saylau_cvr::votes_in;
use saylau_ingest::{Loaded, Options};
use saylau_reading::column::{Column, Figure};
use saylau_reading::facts::{Fact, Places};
use saylau_reading::grid::{Aside, Class};
use saylau_reading::told::Told;
use saylau_reading::{Contest as Read, Grid, Reading, Table};
use saylau_sheets::error::Error;
use saylau_sheets::opening::{self, Digest, Opened};
use saylau_sheets::records::mend_line_ends;
use saylau_tally::count::{Account, ContestCount, Count, StationCount};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Role, Round};
use saylau_tally::finding::{Code, Finding, Place, ReadAs, SetAside, Severity, Source};
use saylau_tally::mapping::{self, Mapping, Meaning};
use saylau_tally::message::say;
use saylau_tally::outcome::Value;
use saylau_tally::rules::Rule;
use saylau_tally::text::{Id, Text, is_control};

use crate::accounts::{self, line_of, parts_of_invalid, parts_stand_apart};
use crate::draft::{Assumed, Draft, says};
use crate::profiles::named;
use crate::tally::Tally;
use crate::{BYTES, FileRead, InspectOptions, Proven};

/// So many runs of figures are fetched from memory together.
const AHEAD: usize = 32;

/// Files that were read to their ends.
pub(crate) struct Whole(Vec<OneFile>);

struct OneFile {
    path: PathBuf,
    /// Its name in messages.
    name: String,
    wanted: opening::Wanted,
    read_as: Option<ReadAs>,
    digest: Digest,
}

/// Files as tables, those with the same columns as one; nothing where they can't be any. What a person has `told` is said of the first.
pub(crate) fn tables_of(
    paths: &[PathBuf],
    look: &InspectOptions,
    told: &Told,
    options: &Options,
) -> Option<(Whole, Vec<Table>)> {
    let mut left = options.max_bytes.map_or(BYTES, |most| most.min(BYTES));
    let mut files = Vec::new();
    let mut grids = Vec::new();
    for (path, name) in named(paths) {
        let wanted = opening::Wanted { max_bytes: Some(left), ..crate::table::wanted(&name, look).ok()? };
        let Opened { text, read_as, stamp } = opening::stream(&name, &path, &wanted).ok()?;
        let mut text = text.take(left + 1);
        grids.push((Grid::read(&mut text, look.delimiter).ok()?, name.clone()));
        left = text.limit().checked_sub(1)?;
        files.push(OneFile { path, name, wanted, read_as, digest: stamp.take()? });
    }
    Some((Whole(files), Table::of_files(grids, told)))
}

/// The table of files with the same columns, as far as they were looked at.
pub(crate) fn table_of(files: &[FileRead], wanted: &opening::Wanted, told: &Told) -> Option<Table> {
    let read = |file: &FileRead| {
        let mut text = Vec::new();
        let opened = opening::stream(&file.path, Path::new(&file.path), wanted).ok()?;
        opened.text.take(if file.whole { u64::MAX } else { file.text_bytes }).read_to_end(&mut text).ok()?;
        mend_line_ends(&mut text);
        let end = if file.whole { text.len() } else { memchr::memrchr(b'\n', &text)? };
        Some((Grid::read(&text[..end], None).ok()?, file.path.clone()))
    };
    let mut tables = Table::of_files(files.iter().map(read).collect::<Option<Vec<_>>>()?, told);
    tables.pop().filter(|_| tables.is_empty())
}

impl OneFile {
    /// These of its lines, as they stand there.
    fn rows(&self, lines: &BTreeSet<u64>) -> BTreeMap<u64, String> {
        let last = lines.last().copied().unwrap_or(0);
        let opened = opening::stream(&self.name, &self.path, &self.wanted);
        let mut text =
            opened.and_then(|opened| opening::read_whole(&self.name, opened.text, &self.wanted)).unwrap_or_default();
        mend_line_ends(&mut text);
        let text = text.split(|byte| *byte == b'\n').zip(1_u64..).take_while(|(_, line)| *line <= last);
        text.filter(|(_, line)| lines.contains(line))
            .map(|(row, line)| (line, String::from_utf8_lossy(row).trim_end_matches('\r').to_owned()))
            .collect()
    }
}

/// An identifier of any text.
fn id(text: &str) -> Option<Id> {
    Id::new(text.replace(is_control, " ").trim()).ok()
}

impl Whole {
    /// The files whose rows a table holds, in its order.
    fn files_of(&self, table: &Table) -> Vec<&OneFile> {
        table.files.iter().filter_map(|one| self.0.iter().find(|file| file.name == one.name)).collect()
    }

    /// What the files of a table are called together.
    pub(crate) fn called(&self, table: &Table) -> String {
        let files = self.files_of(table);
        let path = |file: &OneFile| file.path.display().to_string();
        match &files[..] {
            [] => String::new(),
            [file] => path(file),
            [first, .., last] => format!("{} … {}", path(first), path(last)),
        }
    }

    /// Refuses a file that is there under two names, for its votes would count twice. Two small stations that only their files name may have the same
    /// figures.
    pub(crate) fn no_file_twice(&self, table: &Table, reading: &Reading) -> Result<(), Error> {
        let places = &reading.facts.places.columns;
        if !places.is_empty() && places.iter().all(|column| Some(column.at) == table.file_column().map(|file| file.at))
        {
            return Ok(());
        }
        let mut seen: BTreeMap<&str, &str> = BTreeMap::new();
        for file in self.files_of(table) {
            let first = *seen.entry(&file.digest.sha256).or_insert(&file.name);
            if first != file.name {
                return Err(Error::held_twice(&file.name, first));
            }
        }
        Ok(())
    }

    /// The files as they are read.
    pub(crate) fn tally(&self, table: &Table, reading: &Reading) -> Tally {
        let files = self.files_of(table);
        let mut contests = Vec::new();
        let mut counts = Vec::new();
        let mut of_contests = vec![Vec::new(); reading.facts.contests.len()];
        let runs = || {
            for run in reading.facts.list.chunk_by(|one, next| (one.contest, one.place) == (next.contest, next.place)) {
                of_contests[run[0].contest as usize].push((run[0].place, run));
            }
        };
        let (names, ()) = rayon::join(|| Names::of(table, reading), runs);

        let accounts = accounts::columns(table, reading);
        let lines: Vec<_> = reading.facts.choices.iter().map(|choice| line_of(&choice.text, choice.account)).collect();
        let filled = reading.contests.par_iter().filter(|contest| !contest.options.is_empty());
        let of = |contest: &Read| stations((&accounts, &lines), contest, &of_contests[contest.number as usize], &names);
        for (number, (contest, stations)) in
            (1_u32..).zip(filled.map(|contest| (contest, of(contest))).collect::<Vec<_>>())
        {
            let Some(title) = id(&contest.title).or_else(|| id("contest")) else { continue };
            // Two contests may have one title; none has a number behind its title by chance.
            let taken = contests.iter().any(|other: &Contest| other.id == title);
            let Some(id) = (if taken { id(&format!("{title} ({number})")) } else { Some(title) }) else { continue };
            counts.push(ContestCount { contest: id.clone(), stations });
            contests.push(described(id, contest, table.told.votes_each));
        }
        let aside: Vec<(u64, Class)> = reading
            .classes
            .iter()
            .chain(&table.others)
            .filter(|(_, class)| matches!(class, Class::SetAside(_)))
            .copied()
            .collect();
        let (set_aside, findings) = set_aside(&files, table, reading, &aside);
        let guessed = files.iter().filter_map(|file| file.read_as.as_ref()?.encoding.as_ref());
        let guessed = guessed.filter(|encoding| !encoding.starts_with("utf-")).collect::<BTreeSet<_>>();
        let letters = guessed.into_iter().map(|encoding| say!("its letters are read as {encoding}: look at the names"));
        let said = says(table, reading).into_iter().chain(letters);
        let assumed: Vec<Assumed> = said.map(Assumed::from).collect();
        let toml =
            assumed.iter().flat_map(|one| ["# CHECK: ".to_owned(), one.why.to_string(), "\n".to_owned()]).collect();
        let loaded = Loaded {
            election: Election {
                id: Id::nation(),
                title: Text::same(files.first().map_or("", |file| &file.name)),
                date: date(2000, 1, 1),
                part: None,
                regions: Vec::new(),
                parties: Vec::new(),
                contests,
            },
            min_ballots: vec![0; counts.len()],
            counts,
            expected: Vec::new(),
            findings,
            set_aside,
            sources: sources(&files, table, reading),
            mappings: vec![mapping(table, reading)],
            decisions: Vec::new(),
            acceptances: Vec::new(),
            commission: None,
            corrections: None,
            replaces: None,
            previous: None,
            together: Vec::new(),
            lines: BTreeMap::new(),
        };
        let draft = Draft {
            toml,
            files: files.iter().map(|file| (file.path.clone(), short(&file.path))).collect(),
            assumed,
            ..Draft::default()
        };
        Tally {
            draft,
            loaded,
            proven: Some(Proven { misfits: reading.misfit.iter().cloned().collect(), ..Proven::default() }),
        }
    }
}

fn short(path: &Path) -> String {
    path.file_name().map_or_else(String::new, |name| name.to_string_lossy().into_owned())
}

/// Which columns say what a row is about.
fn mapping(table: &Table, Reading { roles, facts, .. }: &Reading) -> Mapping {
    let named = facts.ballots || !roles.votes.is_empty();
    let layout = if named { mapping::Layout::Long } else { mapping::Layout::Wide };
    let column = |at: &usize| mapping::Column {
        position: u64::try_from(at + 1).ok(),
        header: table.columns.get(*at).map(|column| column.name.clone()).filter(|name| !name.is_empty()),
        ..mapping::Column::default()
    };
    let meanings = [
        (Meaning::Station, &roles.places[..]),
        (Meaning::Contest, &roles.contests[..]),
        (Meaning::Option, if named { &roles.choices[..] } else { &[] }),
        (Meaning::Votes, &roles.votes[..]),
    ];
    let filled = meanings.into_iter().filter(|(_, columns)| !columns.is_empty());
    let columns = filled.map(|(meaning, columns)| (meaning, columns.iter().map(column).collect())).collect();
    Mapping { columns, ..Mapping::new(layout) }
}

/// What was read of each file.
fn sources(files: &[&OneFile], table: &Table, reading: &Reading) -> Vec<Source> {
    let of = |classes: &[(u64, Class)], wanted: fn(&Class) -> bool| {
        let mut counted = vec![0_u64; files.len()];
        classes.iter().filter(|(_, class)| wanted(class)).for_each(|(line, _)| counted[table.place(*line).0] += 1);
        counted
    };
    let is_aside = |class: &Class| matches!(class, Class::SetAside(_));
    let before = |at: usize| {
        table.files.get(at).map_or(table.rows(), |file| table.lines.partition_point(|line| *line <= file.before))
    };
    let data: Vec<u64> = (0..files.len()).map(|at| (before(at + 1) - before(at)) as u64).collect();
    let passed_over = of(&reading.classes, |class| matches!(class, Class::Total | Class::Copy));
    let (aside, other) = (of(&reading.classes, is_aside), of(&table.others, is_aside));
    let source = |(at, file): (usize, &&OneFile)| {
        let (rows, set_aside) = (data[at] + other[at] - passed_over[at], aside[at] + other[at]);
        Source {
            path: file.path.display().to_string(),
            sha256: file.digest.sha256.clone(),
            bytes: file.digest.length,
            rows_read: rows,
            rows_counted: rows - set_aside,
            rows_set_aside: set_aside,
            rows_skipped: passed_over[at],
            read_as: file.read_as.clone(),
            mappings: vec![0],
        }
    };
    files.iter().enumerate().map(source).collect()
}

/// The rows that are not counted, as they stand in their file, and what is said of them.
fn set_aside(
    files: &[&OneFile],
    table: &Table,
    reading: &Reading,
    aside: &[(u64, Class)],
) -> (Vec<SetAside>, Vec<Finding>) {
    let mut lines: BTreeMap<usize, BTreeSet<u64>> = BTreeMap::new();
    for (line, _) in aside {
        let (file, line) = table.place(*line);
        lines.entry(file).or_default().insert(line);
    }
    let rows: BTreeMap<usize, BTreeMap<u64, String>> =
        lines.iter().map(|(file, lines)| (*file, files[*file].rows(lines))).collect();
    let place = |line: u64| {
        let (file, line) = table.place(line);
        Place { file: files[file].name.clone(), line, column: None }
    };
    let places = &reading.facts.places;
    let (mut set_aside, mut findings) = (Vec::new(), Vec::new());
    for (line, class) in aside {
        let (code, column) = match class {
            Class::SetAside(Aside::NoNumber(column)) => (Code::VotesNotANumber, Some(*column)),
            Class::SetAside(Aside::Number(column)) => (Code::ChoiceUnknown, Some(*column)),
            Class::SetAside(Aside::Again) => (Code::StationRepeated, None),
            _ => (Code::RowLength, None),
        };
        let (file, own) = table.place(*line);
        let of_table = |row: usize| table.columns.iter().map(|column| column.text(row)).collect::<Vec<_>>().join(",");
        let row = if table.turned {
            table.lines.binary_search(line).map_or_else(|_| String::new(), of_table)
        } else {
            rows[&file].get(&own).cloned().unwrap_or_default()
        };
        let mut finding = Finding::new(code, Severity::Blocking).at(place(*line));
        if let Some(column) = column.and_then(|column| table.columns.get(column)) {
            // People side by side have several rows of one line.
            let of_line =
                table.lines.partition_point(|other| other < line)..table.lines.partition_point(|other| other <= line);
            let at = of_line.min_by_key(|row| column.figure(*row) != Figure::Odd);
            let called = if code == Code::ChoiceUnknown { "choice" } else { "cell" };
            finding = finding.with(called, Value::Text(at.map_or("", |row| column.text(row)).to_owned()));
        } else if let (Class::SetAside(Aside::Again), Some(station)) = (class, places.station()) {
            let column = places.columns[station];
            let row = table.lines.binary_search(line).unwrap_or(0);
            let same = |other: &usize| column.name_code(*other) == column.name_code(row);
            let first = place(table.lines[(0..row).find(same).unwrap_or(row)]);
            finding = finding
                .with("station", Value::Text(column.text(row).to_owned()))
                .with("first", Value::Text(format!("{}:{}", first.file, first.line)));
        } else {
            finding = finding.with("cells", 0).with("expected", u64::try_from(table.columns.len()).unwrap_or(0));
        }
        findings.push(finding);
        set_aside.push(SetAside { place: place(*line), code: code.to_string(), row });
    }
    for row in reading.unreported(table) {
        let named = if places.columns.is_empty() { &reading.roles.contests } else { &reading.roles.places };
        let station = named.iter().map(|at| table.columns[*at].text(row)).collect::<Vec<_>>().join(" ");
        let finding = Finding::new(Code::ProtocolWithoutFigures, Severity::Warning).at(place(table.lines[row]));
        findings.push(finding.with("station", Value::Text(station)));
    }
    if let (_, Some((line, column))) = reading.missing {
        let header = table.columns.get(column).map_or("", |column: &Column| &column.name);
        let finding = Finding::new(Code::CellEmpty, Severity::Warning).at(place(line));
        findings.push(finding.with("column", Value::Text(header.to_owned())));
    }
    findings.sort_by_key(|finding| finding.place.as_ref().map(|place| (place.file.clone(), place.line)));
    (set_aside, findings)
}

/// A contest that elects nobody: its votes are counted.
fn described(id: Id, contest: &Read, votes_each: Option<u64>) -> Contest {
    let said = votes_in(&contest.title)
        .filter(|votes| usize::try_from(*votes).is_ok_and(|votes| votes <= contest.options.len()));
    let options = contest.options.iter().zip(1_u32..).map(|((_, name, _), number)| BallotOption {
        id: Id::new(number.to_string()).unwrap_or_else(|_| Id::nation()),
        name: Text::same(name.as_str()),
        role: Role::default(),
        registered: None,
        candidates: None,
        party: None,
    });
    let constituency = Constituency {
        id: Id::nation(),
        name: Text::same(contest.title.as_str()),
        region: None,
        seats: None,
        entitled: None,
        options: options.collect(),
    };
    Contest {
        title: Text::same(id.as_str()),
        id,
        kind: ContestKind::Custom(Rule::Count),
        round: Round::default(),
        votes_each: votes_each.or(said).unwrap_or(1),
        ranked: false,
        constituencies: vec![constituency],
    }
}

/// What the places of all contests are called.
struct Names {
    /// The names in their order, each once.
    all: Vec<Id>,
    /// For each place which of them it has.
    of_places: Vec<usize>,
}

impl Names {
    fn of(table: &Table, reading: &Reading) -> Self {
        let places = places(table, reading);
        let name = |place| if reading.facts.ballots { None } else { id(&places.name(place)) };
        let of_places = (0..places.count()).map(|place| u32::try_from(place).ok().and_then(name));
        let of_places: Vec<Id> = of_places.map(|name| name.unwrap_or_else(Id::nation)).collect();
        // Ballots have no places.
        let mut all = if of_places.is_empty() { vec![Id::nation()] } else { of_places.clone() };
        all.sort_unstable();
        all.dedup();
        let of_places = of_places.iter().map(|name| all.partition_point(|other| other < name)).collect();
        Self { all, of_places }
    }
}

/// The figures of each place of a contest. Places of one name are one.
fn stations(
    (of_rows, accounts_of): (&[(Account, &Column)], &[Option<Account>]),
    contest: &Read,
    runs: &[(u32, &[Fact])],
    names: &Names,
) -> Vec<StationCount> {
    let at: FxHashMap<u32, usize> = contest.options.iter().zip(0..).map(|((choice, ..), at)| (*choice, at)).collect();
    let name = |place: u32| names.of_places.get(place as usize).copied().unwrap_or(0);
    let mut runs: Vec<(usize, &[Fact])> = runs.iter().map(|(place, run)| (name(*place), *run)).collect();
    runs.sort_by_key(|(name, _)| *name);
    let mut stations = Vec::with_capacity(runs.len());
    let mut ahead = runs.chunks(AHEAD);
    for (number, runs) in runs.chunk_by(|one, next| one.0 == next.0).enumerate() {
        // The runs of a contest lie far apart in memory. Fetching many at once takes no longer than fetching one.
        for (_, run) in (number % AHEAD == 0).then(|| ahead.next()).flatten().unwrap_or_default() {
            black_box(run.iter().fold(0, |all, fact| all ^ fact.figure));
        }
        let (mut votes, mut accounts) = (vec![0_u64; contest.options.len()], BTreeMap::<Account, u64>::new());
        let rows = || runs.iter().flat_map(|(_, run)| run.chunk_by(|one, next| one.row == next.row));
        for (account, column) in of_rows {
            let sum = accounts.entry(*account).or_default();
            *sum = rows().fold(*sum, |sum, facts| sum.saturating_add(column.number(facts[0].row as usize)));
        }
        for fact in runs.iter().flat_map(|(_, run)| *run) {
            let sum = match (at.get(&fact.choice), accounts_of[fact.choice as usize]) {
                (Some(at), _) => &mut votes[*at],
                (None, Some(account)) => accounts.entry(account).or_default(),
                (None, None) => continue,
            };
            *sum = sum.saturating_add(fact.figure);
        }
        stations.push((runs[0].0, (votes, accounts)));
    }
    let figures = || stations.iter().map(|(_, figures)| figures);
    if figures().any(|(_, accounts)| parts_of_invalid(accounts) > 0) && parts_stand_apart(figures()) {
        for (_, (_, accounts)) in &mut stations {
            let parts = parts_of_invalid(accounts);
            accounts.entry(Account::Invalid).and_modify(|invalid| *invalid = invalid.saturating_add(parts));
        }
    }
    // Threads that share one identifier wait for each other whenever they copy it.
    let nation = id(Id::nation().as_str()).unwrap_or_else(Id::nation);
    let station = |(station, (votes, accounts)): (usize, _)| StationCount {
        station: names.all[station].clone(),
        region: None,
        constituency: nation.clone(),
        count: Count::of_station(votes, accounts),
    };
    stations.into_iter().map(station).collect()
}

/// The places, without the names of their files where others tell them apart.
fn places<'t>(table: &Table, reading: &Reading<'t>) -> Places<'t> {
    let mut places = reading.facts.places.clone();
    let Some(file) = table.file_column().filter(|_| places.columns.len() > 1) else { return places };
    places.columns.retain(|column| column.at != file.at);
    let all = places
        .rows
        .iter()
        .map(|row| places.columns.iter().map(|column| column.name_code(*row as usize)).collect::<Vec<_>>());
    if all.collect::<BTreeSet<_>>().len() == places.rows.len() { places } else { reading.facts.places.clone() }
}
