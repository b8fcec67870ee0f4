//! Cast vote records and BLT files, which state their contests and names themselves.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Read;

use rayon::prelude::*;
use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::{Assumption, ColumnName, Cvr, SourceFormat, WarningFormat, WithoutContest, unspanned};
use saylau_sources::input::InputPath;
use saylau_sources::opening::{Members, OpenSettings};
use saylau_tally::Kind;
use saylau_tally::count::Account;
use saylau_tally::election::Role as OptionRole;
use saylau_tally::text::Id;

use super::agenda::{self, Item, Terms};
use super::contests::{BallotPaper, Contest};
use super::manifest::{self, Draft, id};
use super::paper::{Meaning, Paper};
use super::papers::answers_for_name;
use super::sources::{many, rules, skip_rules};
use super::{
    Answer, Argument, ColumnReading, ImportError, ReadOptions, Reading, Recognised, Request, Role, TableReading,
    remembered, tables,
};
use crate::dictionary::names::key;
use crate::dictionary::words;
use crate::exports::describe::{FileContest, Survey, WRITE_IN, survey};
use crate::exports::sums::Place;
use crate::exports::{ExportInput, System, is_export, sets_of};
use crate::questions::{Asker, Check, listed};
use crate::table::filter::{RowFilter, resolve_in};
use crate::table::head::{TrimmedRow, parse_rows};
use crate::table::{Shape, Table, paths};

/// The headers of a ballot's number, the best first. A ballot that was scanned twice keeps only its imprinted one.
const NUMBERS: &str =
    "imprintedid uniqueid ballotauditid ballotpreprintedid ballotsheetid castvoterecord cvrnumber ballotid cvrguid id";
/// The headers of a ballot's station, the best first.
const STATIONS: &str =
    "ballotstyleunit ballotstyleunitid precinctportion precinctsplit precinct precinctid precinctstylename";
/// How many bytes of the columns without votes are sampled.
const SAMPLE_BYTES: u64 = 256 << 10;
/// How many bytes of the first file are looked at before any file is opened as a table.
const HEAD_BYTES: u64 = 4096;

fn header_key(header: &str) -> String {
    header.replace(' ', "").to_ascii_lowercase()
}

/// Returns `true` if the first file is an export that cannot be opened as a table.
pub(super) fn is_non_tabular(request: &Request) -> bool {
    let Some((path, _)) = tables::paths(request).into_iter().flatten().next() else {
        return false;
    };
    let (name, mut head) = (path.display().to_string(), Vec::new());
    let is_read = path.is_file() && path.open().and_then(|file| file.take(HEAD_BYTES).read_to_end(&mut head)).is_ok();
    let is_archive =
        || tables::wanted(request).is_ok_and(|wanted| matches!(Members::names_in(&name, &path, &wanted), Ok(Some(_))));
    match head.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&head).trim_ascii_start() {
        [b'{' | b'<', ..] => is_export(&name, &head),
        [b'P', b'K', ..] => is_read && request.reading.sheet.is_none() && is_archive(),
        _ => false,
    }
}

/// Returns `true` if one of the tables is an export.
pub(super) fn are_among(tables: &[Table]) -> bool {
    tables
        .par_iter()
        .any(|table| is_export(&table.head.name, &table.head.text) && !words::has_choice_header(&table.head.headers()))
}

/// Files from one system with the same non-vote columns. They become one source.
#[derive(Default)]
struct Export {
    files: Vec<(InputPath, String)>,
    /// A survey for each set of files that is read together.
    surveys: Vec<Survey>,
    /// The first ballots, without their votes.
    sample: Vec<TrimmedRow>,
    /// The headers of the columns without votes, and their roles.
    headers: Vec<String>,
    roles: Vec<Option<Role>>,
}

/// Drafts the election of an export; `None` if no file is one.
pub(super) fn describe(request: &Request) -> Result<Option<Recognised>, ImportError> {
    let (paper, mut asker) = (Paper::new(request), request.asker());
    let mut exports = open(request, &mut asker)?;
    if exports.is_empty() {
        return Ok(None);
    }
    asker.finish()?;
    let reading = keep_cells_whole(&exports, request);
    let request = &Request { reading: &reading, ..request.clone() };
    let (mut found, mut notes) = (Vec::<FileContest>::new(), Vec::new());
    for export in &exports {
        export.add_contests(&mut found, request);
    }
    let stated = apply_options(&mut exports, &found, request)?;
    let terms = select(&mut found, &stated, request, &mut notes)?;
    let names = listed(found.iter().map(|own| own.name.as_str()));
    if found.len() > 1 && !matches!(request.choices.kind, Kind::Custom | Kind::Referendum) {
        let only = |own: &FileContest| Answer::only("contest", &own.name);
        let text = msg!("ask-which-contest", contests = names.clone(), kind = request.choices.kind.name());
        asker.ask(Check::SeveralVotes, exports[0].name(), text, found.iter().take(5).map(only));
    }
    for export in &exports {
        export.check_status(request, &mut asker);
    }
    let contest =
        |(own, terms)| contest(own, found.len() > 1, &exports, Stated { request, paper: &paper, terms }, &mut asker);
    let contests: Vec<Contest> = found.iter().zip(&terms).map(contest).collect();
    asker.finish()?;

    let mut draft = Draft::new(request, &contests, &paths::file_name(&exports[0].files[0].0), false)?;
    for ((format, own), Terms { choices, .. }) in
        draft.format.contest.iter_mut().map(toml::Spanned::get_mut).zip(&found).zip(&terms)
    {
        let options = format.option.iter_mut().chain(format.constituency.iter_mut().flat_map(|own| &mut own.option));
        let name = |written: &String| paper.line(written).map_or_else(|| id(written), |line| id(&line.name));
        let withdrawn: Vec<String> =
            if choices.is_ranked() { own.withdrawn.iter().map(name).collect() } else { Vec::new() };
        options
            .filter(|option| withdrawn.contains(option.id.get_ref()))
            .for_each(|option| option.role = OptionRole::Withdrawn);
        let lacks_numbers = exports.iter().any(|export| export.column(Role::Ballot).is_none());
        format.assumed.extend(lacks_numbers.then_some(Assumption::NoRepeats));
        if own.votes_found && own.votes_each > 1 && !own.ranked && choices.votes_each.is_none() {
            let (title, votes) = (&own.name, own.votes_each);
            notes.push(msg!("assumed-votes-each", title, votes));
        }
    }
    let doubts = exports.iter().flat_map(|export| &export.surveys).flat_map(|survey| &survey.doubts);
    let warning = |doubt| WarningFormat { check: Id::new("export-data").ok(), text: manifest::sentence(doubt) };
    draft.format.warning.extend(doubts.map(warning));
    if !paper.is_given() {
        draft.format.reading[0].ballot_paper = Some(saylau_manifest::manifest::BallotPaper::AsFound);
    }
    let mut reading = Reading::new(&[], &[], request);
    reading.assumptions.iter().chain(&notes).for_each(|note| draft.assume(note));
    reading.notes.push(msg!("read-as-export", system = exports[0].system().name(), names));
    reading.tables = exports.iter().map(|export| export.reading(request)).collect();
    let sources = exports.iter().map(|export| export.source(&found, &contests, request, &paper));
    draft.format.source = sources.collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect();
    draft.format.confirmed = asker.confirmed().to_vec();
    remembered::record(&mut draft.format, &[], request);
    let files = exports.into_iter().flat_map(|export| export.files).collect();
    Ok(Some(Recognised { draft, files, reading, is_closed: Some(paper.is_given()), count: None }))
}

/// Returns the options of `request`, in whose filters each whole cell with a comma is one value.
fn keep_cells_whole(exports: &[Export], request: &Request) -> ReadOptions {
    let mut reading = request.reading.clone();
    for (filter, stated) in reading.filters.iter_mut().zip(&request.reading.filters) {
        let cells = exports.iter().flat_map(Export::all_places).flat_map(|(survey, place)| {
            let own = filters(survey, request).filter(|(_, own)| *own == stated);
            own.filter_map(|(header, _)| cell(survey, place, header))
        });
        filter.keep_whole(cells.take_while(|_| stated.has_comma()));
    }
    reading
}

/// Surveys all files, and asks about those that are not exports.
fn open(request: &Request, asker: &mut Asker) -> Result<Vec<Export>, ImportError> {
    let paths: Vec<InputPath> = tables::paths(request)?.into_iter().map(|(path, _)| path).collect();
    let (wanted, mut taken) = (tables::wanted(request)?, BTreeSet::from(["election.toml".to_owned()]));
    let stated = request.reading.columns.iter().filter_map(|option| Role::parse_option(option).ok());
    let named = stated.filter(|(role, _)| *role == Role::Constituency).map(|(_, names)| names);
    let named: Vec<&str> = named.chain(request.reading.filters.iter().map(|filter| filter.column.as_str())).collect();
    let grouped = |headers: &[String], _: &[usize]| {
        let named: Vec<usize> =
            named.iter().flat_map(|names| resolve_in(headers, headers.len(), names)).flatten().collect();
        let is_grouped = |column: &usize| named.contains(column) || is_status(&headers[*column]);
        (0..headers.len()).filter(is_grouped).map(|column| (column, named.contains(&column))).collect()
    };
    // The files of a set are found by their folder, so each folder stays apart.
    let folders: BTreeSet<_> = paths.iter().map(|path| path.parent()).collect();
    let folders: BTreeMap<_, usize> = folders.into_iter().zip(1..).collect();
    let mut exports: Vec<Export> = Vec::new();
    for set in sets_of(&paths) {
        let input =
            |at: &usize| ExportInput { name: paths[*at].display().to_string(), path: paths[*at].clone(), opened: None };
        let (first, inputs) = (input(&set[0]), set.iter().map(input).collect());
        let sheets = first.path.sheet_names(&wanted);
        if sheets.len() > 1 && wanted.sheet.is_none() {
            let only = |sheet: &String| Answer::only("sheet", sheet);
            asker.ask(Check::Reading, first.name.clone(), msg!("ask-which-sheet"), sheets.iter().map(only));
        }
        let is_from_vendor = |survey: &Survey| !matches!(survey.contents.system, System::List | System::Qualtrics);
        let Some(survey) = survey(None, inputs, &wanted, SAMPLE_BYTES, &grouped)?.filter(is_from_vendor) else {
            let skipped = RowFilter::skip("file", &paths::file_name(&first.path)).option();
            let text = msg!("mixed-export-files", file = first.name.as_str());
            asker.ask(
                Check::PartsOverlap,
                first.name,
                text,
                [Answer::new([skipped], msg!("choice-table-without-votes"))],
            );
            continue;
        };
        let headers: Vec<String> =
            survey.sums.members.iter().map(|column| survey.sums.headers[*column].clone()).collect();
        let is_alike = |export: &Export| export.system() == survey.contents.system && export.headers == headers;
        let index = exports.iter().position(is_alike).unwrap_or_else(|| {
            exports.push(Export { roles: vec![None; headers.len()], headers, ..Export::default() });
            exports.len() - 1
        });
        for path in set.iter().map(|at| &paths[*at]) {
            let folder =
                if folders.len() > 1 { format!("files-{}", folders[&path.parent()]) } else { "files".to_owned() };
            let name = paths::free(&mut taken, (folders.len() > 1 || set.len() > 1).then_some(&folder), path);
            exports[index].files.push((path.clone(), name));
        }
        exports[index].sample.extend(parse_rows(&survey.contents.members, b',').skip(1));
        exports[index].surveys.push(survey);
    }
    if !exports.is_empty() && !request.second_round.is_empty() {
        return Err(msg!("export-rounds-separately").into());
    }
    exports.iter_mut().for_each(Export::assign_roles);
    Ok(exports)
}

fn is_status(header: &str) -> bool {
    words::header_role(header) == Some(Role::Status)
}

/// Applies `--column`. Returns the contests that it names, each with its role.
fn apply_options(
    exports: &mut [Export],
    found: &[FileContest],
    request: &Request,
) -> Result<Vec<(Role, String)>, Message> {
    let mut stated = Vec::new();
    for option in &request.reading.columns {
        let (role, names) = Role::parse_option(option)?;
        let is_contest =
            |name: &str| matches!(role, Role::Choice | Role::None) && found.iter().any(|own| own.name == name);
        if is_contest(names) {
            stated.push((role, names.to_owned()));
            continue;
        }
        for export in &mut *exports {
            let sums = &export.surveys[0].sums;
            let columns = resolve_in(&sums.headers, sums.headers.len(), names)
                .map_err(|why| msg!("column-option-error", option, why))?;
            export.roles.iter_mut().filter(|own| **own == Some(role) && role != Role::None).for_each(|own| *own = None);
            for column in columns {
                let header = sums.headers.get(column).map_or("", String::as_str);
                let is_metadata_role =
                    role.is_place() || matches!(role, Role::Ballot | Role::Status | Role::Time | Role::None);
                match sums.members.iter().position(|member| *member == column) {
                    Some(member) if is_metadata_role => export.roles[member] = Some(role),
                    None if is_contest(header) => stated.push((role, header.to_owned())),
                    _ => {
                        return Err(msg!("export-column-role", option));
                    }
                }
            }
        }
    }
    Ok(stated)
}

/// Keeps the contests that the options name and that the rule can decide, and returns their terms.
fn select(
    found: &mut Vec<FileContest>,
    stated: &[(Role, String)],
    request: &Request,
    notes: &mut Vec<Message>,
) -> Result<Vec<Terms>, Message> {
    let is_picked = stated.iter().any(|(role, _)| *role == Role::Choice);
    let role_of = |own: &FileContest| stated.iter().rfind(|(_, name)| *name == own.name).map(|(role, _)| *role);
    found.retain(|own| !own.choices.is_empty() && role_of(own).map_or(!is_picked, |role| role == Role::Choice));
    let items: Vec<Item> = found.iter().map(item).collect();
    let wanted = request.reading.contest.as_ref().map(|name| agenda::find(&items, name)).transpose()?;
    let terms = agenda::settle(&items, request)?;
    let mut all: Vec<(FileContest, Terms)> = std::mem::take(found).into_iter().zip(terms).collect();
    if let Some(index) = wanted {
        all = vec![all.swap_remove(index)];
    }
    let fits = |(own, terms): &(FileContest, Terms)| {
        let is_motion = own.choices.iter().any(|name| words::is_answer(name));
        terms.named.rule.is_some()
            || ((own.ranked || !request.choices.is_ranked()) && (is_motion || !request.choices.is_question()))
    };
    if all.iter().any(fits) {
        let others = all.extract_if(.., |own| !fits(own));
        notes.extend(others.map(|(own, _)| msg!("contest-skipped-by-rule", contest = own.name.as_str())));
    }
    let terms;
    (*found, terms) = all.into_iter().unzip();
    if found.is_empty() { Err(msg!("no-votes-in-files")) } else { Ok(terms) }
}

fn item(contest: &FileContest) -> Item<'_> {
    let is_motion = agenda::are_answers(contest.choices.iter().map(String::as_str));
    Item { title: &contest.name, is_motion, ..Item::default() }
}

/// What the user stated about the contests.
#[derive(Clone, Copy)]
struct Stated<'a> {
    request: &'a Request<'a>,
    paper: &'a Paper<'a>,
    terms: &'a Terms,
}

/// Makes the ballot papers of a contest, and asks about names that the user's paper lacks.
fn contest(
    own: &FileContest,
    is_one_of_several: bool,
    exports: &[Export],
    Stated { request, paper, terms }: Stated,
    asker: &mut Asker,
) -> Contest<'static> {
    let mut places: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for export in exports {
        let Some(column) = export.column(Role::Constituency) else { continue };
        for (survey, place) in export.places(request) {
            let marked = survey
                .names
                .iter()
                .zip(&place.marked)
                .filter(|((title, _), (ballots, _))| *title == own.name && *ballots > 0);
            let constituency = cell(survey, place, &export.headers[column]).unwrap_or_default();
            for ((_, name), _) in marked {
                places.entry(constituency).or_default().insert(name);
            }
        }
    }
    if places.is_empty() {
        let names = own.choices.iter().map(String::as_str).collect();
        places.insert(if request.choices.kind.in_constituencies() { "1" } else { "" }, names);
    }
    let is_listed =
        paper.is_given() && (!is_one_of_several || own.choices.iter().any(|name| paper.line(name).is_some()));
    let is_whole = !is_one_of_several && places.len() == 1;
    let ballot_paper = |(constituency, marked): (&str, BTreeSet<&str>)| {
        let lines = request
            .paper
            .iter()
            .filter(|line| line.constituency.as_ref().map_or(is_whole, |own| key(own) == key(constituency)));
        let mut names: Vec<String> = if is_listed { lines.map(|line| line.name.clone()).collect() } else { Vec::new() };
        for written in own.choices.iter().filter(|name| marked.contains(name.as_str())) {
            let Meaning::Option(name) = paper.meaning(without_number(written, own, paper), true) else { continue };
            if is_listed && paper.line(&name).is_none() && written != WRITE_IN && !paper.is_others(&name) {
                let paper = listed(request.paper.iter().map(|line| line.name.as_str()));
                let text = msg!("ask-not-on-ballot", written, paper);
                asker.ask(Check::ChoiceUnknown, exports[0].name(), text, answers_for_name(written, None));
            }
            names.extend((!names.contains(&name)).then_some(name));
        }
        BallotPaper { constituency: constituency.to_owned(), names, ..BallotPaper::default() }
    };

    // ES&S lists no candidates, and the law knows no write-ins.
    let is_open = exports[0].system() == System::Ess
        || (request.choices.kind != Kind::Custom && own.choices.iter().any(|name| name == WRITE_IN));
    Contest {
        id: id(&own.name),

        papers: places.into_iter().map(ballot_paper).collect(),
        is_paper_given: is_listed || !is_open,
        is_ranked: own.ranked,
        votes_each: Some(own.votes_each).filter(|votes| *votes > 1),
        seats: own.seats,
        ..Contest::single_vote(terms.clone())
    }
}

/// Returns `Ann Hill` for `Ann Hill (5471)` if that spelling also occurs and no namesake has another number.
fn without_number<'n>(written: &'n str, contest: &FileContest, paper: &Paper) -> &'n str {
    fn bare(name: &str) -> Option<&str> {
        let (name, number) = name.strip_suffix(')')?.rsplit_once(" (")?;
        number.parse::<u64>().ok().map(|_| name)
    }
    let is_known = |name: &&str| contest.choices.iter().any(|other| other == name) || paper.line(name).is_some();
    let is_alone = |name: &&str| contest.choices.iter().filter(|other| bare(other) == Some(name)).count() == 1;
    match bare(written) {
        Some(bare) if paper.renamed(written).is_none() && is_known(&bare) && is_alone(&bare) => bare,
        _ => written,
    }
}

/// Returns the cell that a group of ballots has under a header, if the survey grouped them by it.
fn cell<'s>(survey: &'s Survey, place: &Place, header: &str) -> Option<&'s str> {
    let mut columns = survey.sums.columns.iter().zip(&place.codes);
    let (cells, code) = columns.find(|(cells, _)| survey.sums.headers[cells.at] == header)?;
    cells.values.get(*code).map(String::as_str)
}

/// Returns `--only` and `--skip` options, each with the header of its column.
fn filters<'a>(survey: &'a Survey, request: &'a Request) -> impl Iterator<Item = (&'a String, &'a RowFilter)> {
    let headers = &survey.sums.headers;
    request.reading.filters.iter().flat_map(move |filter| {
        let columns = resolve_in(headers, headers.len(), &filter.column).unwrap_or_default();
        columns.into_iter().filter_map(move |column| Some((headers.get(column)?, filter)))
    })
}

fn leaves_out(survey: &Survey, header: &str, cell: &str, request: &Request) -> bool {
    RowFilter::leave_out(filters(survey, request).filter(|(own, _)| *own == header).map(|(_, filter)| filter), &[cell])
}

impl Export {
    /// Returns the first file, as messages name it.
    fn name(&self) -> String {
        self.files[0].0.display().to_string()
    }

    fn system(&self) -> System {
        self.surveys[0].contents.system
    }

    fn column(&self, role: Role) -> Option<usize> {
        self.roles.iter().position(|own| *own == Some(role))
    }

    fn cells(&self, column: usize) -> impl Iterator<Item = &str> {
        // A ballot that is redacted for secrecy has hardly any cell.
        let is_shown = |row: &&TrimmedRow| 4 * row.filled().count() > row.cells.len();
        self.sample.iter().filter(is_shown).map(move |row| row.cell(column))
    }

    /// Finds the station and the ballot's number by the headers of the vendors.
    fn assign_roles(&mut self) {
        let headed = |names: &'static str| {
            let columns =
                names.split(' ').filter_map(|name| self.headers.iter().position(|header| header_key(header) == name));
            columns.filter(|column| self.cells(*column).any(|cell| !cell.is_empty()))
        };
        let is_full = |column: &usize| self.cells(*column).all(|cell| !cell.is_empty());
        // If each scanner or file counts from 1, a number does not identify a ballot.
        let identifies = |column: &usize| {
            let [numbers, rows] = [*column..=*column, 0..=self.headers.len() - 1].map(|columns| {
                let numbered = self.sample.iter().filter(|row| !row.cell(*column).is_empty());
                numbered.map(|row| row.cells.get(columns.clone())).collect::<BTreeSet<_>>().len()
            });
            let is_unique = match header_key(&self.headers[*column]).as_str() {
                "ballotid" => self.headers.iter().any(|header| header_key(header) == "boxposition"),
                other => other == "imprintedid",
            };
            10 * numbers >= 9 * rows || (is_unique && 3 * numbers > rows)
        };
        let number = headed(NUMBERS).filter(identifies).min_by_key(|column| !is_full(column));
        for (column, role) in [(number, Role::Ballot), (headed(STATIONS).find(is_full), Role::Station)] {
            if let Some(column) = column {
                self.roles[column] = Some(role);
            }
        }
    }

    /// Returns the groups of ballots in all surveys.
    fn all_places(&self) -> impl Iterator<Item = (&Survey, &Place)> {
        self.surveys.iter().flat_map(|survey| survey.sums.places.iter().map(move |place| (survey, place)))
    }

    /// Returns the groups of ballots that no filter leaves out.
    fn places<'a>(&'a self, request: &'a Request) -> impl Iterator<Item = (&'a Survey, &'a Place)> {
        self.all_places().filter(|(survey, place)| {
            let is_left_out = |header: &str| {
                cell(survey, place, header).is_some_and(|cell| leaves_out(survey, header, cell, request))
            };
            !filters(survey, request).any(|(header, _)| is_left_out(header))
        })
    }

    /// Adds the contests that are on a counted ballot, and merges those that are known.
    fn add_contests(&self, found: &mut Vec<FileContest>, request: &Request) {
        let marked = self.places(request).flat_map(|(survey, place)| survey.names.iter().zip(&place.marked));
        let counted: BTreeSet<&String> =
            marked.filter(|(_, (ballots, _))| *ballots > 0).map(|((title, _), _)| title).collect();
        let contests = self.surveys.iter().flat_map(|survey| &survey.contents.contests);
        for own in contests.filter(|own| request.reading.filters.is_empty() || counted.contains(&own.name)) {
            let Some(known) = found.iter_mut().find(|known| known.name == own.name) else {
                found.push(own.clone());
                continue;
            };
            (known.votes_each, known.ranked) = (known.votes_each.max(own.votes_each), known.ranked || own.ranked);
            known.votes_found |= own.votes_found;
            known.withdrawn.extend_from_slice(&own.withdrawn);
            let further: Vec<&String> = own.choices.iter().filter(|name| !known.choices.contains(name)).collect();
            known.choices.extend(further.into_iter().cloned());
            known.choices.sort_by_key(|name| name == WRITE_IN);
        }
    }

    /// Asks about ballots that an added column calls a test, cancelled or spoilt.
    fn check_status(&self, request: &Request, asker: &mut Asker) {
        let is_open = |(header, role): &(&String, &Option<Role>)| is_status(header) && **role != Some(Role::None);
        for (header, _) in self.headers.iter().zip(&self.roles).filter(is_open) {
            let cells: BTreeSet<&str> =
                self.places(request).filter_map(|(survey, place)| cell(survey, place, header)).collect();
            for cell in cells.into_iter().filter(|cell| words::has(cell, "uncounted") || words::no_vote(cell).is_some())
            {
                let entry = format!("value={cell}");
                let answers = [
                    Answer::new([RowFilter::skip(header, cell).option()], msg!("choice-skip-rows")),
                    Answer::new([Argument::new("confirm", &entry)], msg!("choice-count-them")),
                ];
                let text = msg!("ask-flagged-ballots", header, cell);
                asker.ask_unless(entry, Check::RowStatus, self.name(), text, answers);
            }
        }
    }

    /// Returns the source; `None` if these files have none of the contests.
    fn source(
        &self,
        found: &[FileContest],
        contests: &[Contest],
        request: &Request,
        paper: &Paper,
    ) -> Result<Option<SourceFormat>, ImportError> {
        let mut format = Cvr::new(self.files.iter().map(|(_, name)| name.clone()).collect());
        let (OpenSettings { encoding, member, sheet, .. }, survey) = (tables::wanted(request)?, &self.surveys[0]);
        let detected = survey.contents.read.iter().find_map(|file| file.read_as.as_ref()?.encoding.as_deref());
        format.encoding = encoding.or(detected.map(crate::table::head::encoding).transpose()?);
        (format.member, format.sheet, format.revision) =
            (member, sheet, Some(unspanned(saylau_manifest::SourceFlags::LATEST)));
        format.without_contest = request.reading.is_empty_invalid().then_some(WithoutContest::Blank);
        let has = |own: &FileContest| {
            self.surveys.iter().flat_map(|survey| &survey.contents.contests).any(|other| other.name == own.name)
        };
        for (own, contest) in found.iter().zip(contests).filter(|(own, _)| has(own)) {
            format.contests.insert(unspanned(own.name.clone()), unspanned(contest.id.clone()));
            for written in &own.choices {
                match paper.meaning(without_number(written, own, paper), true) {
                    Meaning::Option(name) if id(&name) == *written => {}
                    Meaning::Option(name) => {
                        format.choices.insert(unspanned(written.clone()), unspanned(id(&name)));
                    }
                    Meaning::Account(Account::Blank) | Meaning::Absent => format.marks.blank.push(written.clone()),
                    Meaning::Account(_) => format.marks.invalid.push(written.clone()),
                }
            }
        }

        let (mut headers, mut skipped, mut selected) = (Vec::new(), BTreeMap::new(), BTreeMap::new());
        for filter in request.reading.filters.iter().filter(|filter| filter.column != "file") {
            let all = &survey.sums.headers;
            let columns = resolve_in(all, all.len(), &filter.column)
                .map_err(|why| msg!("code-with-detail", text = filter.option(), detail = why))?;
            for header in columns.into_iter().filter_map(|column| all.get(column)) {
                let values: BTreeSet<&str> =
                    self.all_places().filter_map(|(survey, place)| cell(survey, place, header)).collect();
                if !values.iter().any(|cell| filter.matches(cell))
                    && !request.reading.inherited.contains(&filter.option())
                {
                    let values = listed(values);
                    return Err(msg!("filter-value-not-found", option = filter.option(), values).into());
                }
                let own = values.into_iter().filter(|cell| leaves_out(survey, header, cell, request) != filter.is_only);
                if filter.is_only { &mut selected } else { &mut skipped }
                    .insert(headers.len(), own.map(str::to_owned).collect());
                headers.push(header.clone());
            }
        }
        let name = |index: usize| ColumnName::Header(headers[index].clone());
        (format.skip, format.only) = (skip_rules(&skipped, &name), rules(&selected, &name));

        let named = |role| {
            let own = self.headers.iter().zip(&self.roles).filter(move |(_, own)| **own == Some(role));
            own.map(|(header, _)| ColumnName::Header(header.clone()))
        };
        let is_empty = |column: usize| self.sample.iter().any(|row| row.cell(column).is_empty());
        format.number_optional = self.column(Role::Ballot).is_some_and(is_empty);
        let columns = format.columns.get_mut();
        columns.station = many(named(Role::Place).chain(named(Role::Station)));
        [columns.region, columns.constituency, columns.ballot] =
            [Role::Region, Role::Constituency, Role::Ballot].map(|role| named(role).next_back().map(unspanned));
        columns.ballot_within = many(named(Role::Ballot).rev().skip(1));
        Ok((!format.contests.is_empty()).then(|| SourceFormat::Cvr(Box::new(unspanned(format)))))
    }

    fn reading(&self, request: &Request) -> TableReading {
        let column = |(column, position): (usize, &usize)| {
            let mut seen = BTreeSet::new();
            let values = self.cells(column).filter(|cell| !cell.is_empty() && seen.insert(*cell));
            ColumnReading {
                position: position + 1,
                header: self.headers[column].clone(),
                role: self.roles[column].or(Some(Role::None)),
                is_inferred: false,
                is_filter: self
                    .surveys
                    .iter()
                    .flat_map(|survey| filters(survey, request))
                    .any(|(header, _)| *header == self.headers[column]),
                samples: values
                    .take(if self.roles[column] == Some(Role::Ballot) { 0 } else { 3 })
                    .map(str::to_owned)
                    .collect(),
            }
        };
        TableReading {
            files: self.files.iter().map(|(path, _)| path.display().to_string()).collect(),
            sheet: request.reading.sheet.clone(),
            delimiter: b',',
            shape: Some(Shape::Ballots),

            columns: self.surveys[0].sums.members.iter().enumerate().map(column).collect(),
            ..TableReading::default()
        }
    }
}
