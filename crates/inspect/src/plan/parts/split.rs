//! Splits files, sheets or rows of totals into rounds, and into the party-list vote and the constituency vote.

use std::collections::BTreeSet;

use saylau_draft::ask::error::refused;
use saylau_draft::ask::{Answer, Argument, Check, DraftError, TallyError};
use saylau_draft::request::opening::BYTES;
use saylau_draft::request::{DraftChoices, DraftKind, InspectOptions, Request, RowFilter};
use saylau_draft::source::{self, File, Head, files};
use saylau_draft::words::choices::role;
use saylau_draft::words::rounds::{self, is_second, round_named};
use saylau_draft::words::{has, is_named, match_key};
use saylau_guess::open::cut::are_sections;
use saylau_guess::open::grids::Grids;
use saylau_guess::open::register::Register;
use saylau_guess::state::rows::{self, RowOptions};
use saylau_guess::state::{self, OpenTable};
use saylau_reading::column::{Column, Kind};
use saylau_reading::words::{Header, is_constituency};
use saylau_reading::{Contest, Verdict, read};
use saylau_sheets::input::InputPath;
use saylau_sheets::opening::is_workbook;
use saylau_statement::Role;
use saylau_tally::law::Edition;
use saylau_tally::message::say;

use super::Part;

/// Opens the tables of one file without applying the user's column options or filters.
pub(super) fn tables(path: &InputPath, request: &Request) -> Result<Vec<OpenTable>, TallyError> {
    Ok(state::tables(grids(path, request)?, &DraftChoices::default(), RowOptions::default())?.tables)
}

fn grids(path: &InputPath, request: &Request) -> Result<Grids, TallyError> {
    let look = InspectOptions { described: true, ..request.look };
    Ok(Grids::open(std::slice::from_ref(path), &look, &DraftChoices::default(), true, BYTES, &[])?)
}

pub(super) fn values(column: &Column) -> impl Iterator<Item = &str> {
    rows::values(column).into_iter().map(|(value, _)| value)
}

/// Splits `part` in two: the rows that have one of `cells` in `column`, and all other rows.
pub(super) fn split_by_cells(part: &Part, column: &Column, cells: &[&str]) -> [Part; 2] {
    let position = format!("{0}-{0}", column.at + 1);
    [RowFilter::only, RowFilter::skip].map(|filter| {
        let filters = cells.iter().map(|cell| filter(&position, cell).unsaid());
        Part { filters: part.filters.iter().cloned().chain(filters).collect(), ..part.clone() }
    })
}

/// Whether the election may have a runoff and the headers, titles or sheets of the first file mention rounds.
pub(super) fn is_headed_by_rounds(request: &Request) -> bool {
    let (choices, Some(path)) = (&request.choices, request.paths.first()) else { return false };
    let sheets = || source::wanted("", &request.look).map(|wanted| source::sheets(path, &wanted)).unwrap_or_default();
    let are_rounds = |sheets: Vec<String>| {
        sheets.len() == 2 && sheets.iter().all(|sheet| is_named(sheet, "round")) && request.joins_sheets_of_rounds()
    };
    let has_titles = |tables: Vec<OpenTable>| tables.first().and_then(titles_of_rounds).is_some();
    let are_tables = || {
        let cut = grids(path, request).ok().and_then(|grids| grids.cut());
        request.joins_sheets_of_rounds() && cut.is_some_and(|sheets| sheets_of_rounds(&sheets, request).is_some())
    };
    let is_headed = |head: &Head| {
        head.headers.iter().any(|header| has(header, "round"))
            || (head.whole
                && head.titles.iter().any(|title| is_named(title, "round"))
                && (tables(path, request).is_ok_and(has_titles) || are_tables()))
    };
    let head = || Head::open(path, &source::wanted("", &request.look).ok()?).ok().flatten();
    (choices.may_have_runoff() || choices.has_both_votes(request.law()))
        && !request.hints.is_runoff
        && choices.reading.is_none()
        && choices.columns.is_empty()
        && request.filters.is_empty()
        && path.is_file()
        && match head() {
            Some(head) if !is_workbook(head.text.read_as.as_ref()) => is_headed(&head),
            head => head.as_ref().is_some_and(is_headed) || are_rounds(sheets()),
        }
}

fn titles_of_rounds(open: &OpenTable) -> Option<&Column> {
    open.table.title_column().filter(|titles| rounds::name_both(values(titles)))
}

fn names_lists(name: &str, request: &Request) -> bool {
    request.choices.kind == DraftKind::Majilis && has(name, "lists")
}

/// The `parts` of each round by their names, if both have some. Where a runoff is said to be there, the first round
/// needs no name.
fn by_round<P>(parts: Vec<(P, String)>, round: fn(&str) -> Option<bool>, request: &Request) -> Option<[Vec<P>; 2]> {
    let is_unnamed = request.hints.second_date.is_some() && parts.iter().all(|(_, name)| round(name) != Some(false));
    let mut rounds = [Vec::new(), Vec::new()];
    for (part, name) in parts {
        let is_second = round(&name).or((is_unnamed || names_lists(&name, request)).then_some(false))?;
        rounds[usize::from(is_second)].push(part);
    }
    rounds.iter().all(|parts| !parts.is_empty()).then_some(rounds)
}

/// The names of the sheets of each round. A bare number is a round only on two whole sheets, and two sections of a table
/// are told apart by their rows.
fn sheets_of_rounds(sheets: &[File], request: &Request) -> Option<[Vec<String>; 2]> {
    let named = match sheets {
        [_, _] if are_sections(sheets) => return None,
        [File { cut: None, .. }, _] => is_second,
        _ => round_named,
    };
    by_round(
        sheets.iter().filter_map(File::sheet).map(|sheet| (sheet.to_owned(), sheet.to_owned())).collect(),
        named,
        request,
    )
}

/// Splits the input into the first round and the second, if any. The second may have its own files, sheet or vote
/// column, or its rows may be marked in a column.
pub(super) fn rounds(request: &Request, has_rounds: bool) -> Result<(Part, Option<Part>), TallyError> {
    let hints = request.hints;
    let mut first = Part { paths: request.paths.to_vec(), ..Part::default() };
    // Files named by other options may also lie among the input files; exclude them.
    let named = files::expand(&hints.second_round).unwrap_or_default().into_iter().chain(request.side_tables());
    let named: Vec<InputPath> = named.filter_map(|path| path.canonicalize().ok()).collect();
    let is_named = |path: &InputPath| path.canonicalize().is_ok_and(|path| named.contains(&path));
    let (others, own): (Vec<_>, Vec<_>) =
        if named.is_empty() { Vec::new() } else { files::expand(request.paths)? }.into_iter().partition(is_named);
    if !others.is_empty() && !own.is_empty() {
        first.paths = own;
    }
    if !hints.second_round.is_empty() {
        return Ok((first, Some(Part { paths: hints.second_round.clone(), ..Part::default() })));
    }
    if !has_rounds {
        return Ok((first, None));
    }
    // The lists of a Majilis have one round, and show nothing of the others.
    let stem = |path: &InputPath| path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
    let mut paths = files::expand(&first.paths)?;
    paths.sort_by_key(|path| names_lists(&stem(path), request));
    let named = |path: &InputPath| (path.clone(), stem(path));
    if let Some(rounds) =
        hints.second_date.and_then(|_| by_round(paths.iter().map(named).collect(), round_named, request))
    {
        let [one, other] = rounds.map(|paths| Part { paths, ..Part::default() });
        return Ok((one, Some(other)));
    }
    let grids = grids(&paths[0], request)?;
    let sheets: Vec<File> = grids.cells.iter().map(|(_, file)| file.clone()).collect();
    let of_tables = || sheets_of_rounds(&grids.cut().filter(|_| paths.len() == 1)?, request);
    if let Some(rounds) = sheets_of_rounds(&sheets, request).or_else(of_tables) {
        let [one, other] = rounds.map(|sheets| Part { sheets, ..first.clone() });
        return Ok((one, Some(other)));
    }
    let mut opened = state::tables(grids, &DraftChoices::default(), RowOptions::default())?.tables;
    opened.sort_by_key(|open| open.files[0].sheet().is_some_and(|sheet| names_lists(sheet, request)));
    let columns =
        || opened.iter().take(1).flat_map(|open| &open.table.columns).filter(|column| has(&column.name, "round"));
    let votes = |wanted: bool| {
        let own = columns().filter(|column| {
            column.kind == Kind::Figure && !has(&column.name, "voters") && is_second(&column.name) == Some(wanted)
        });
        if let [only] = own.collect::<Vec<_>>()[..] { Some(only) } else { None }
    };
    if let Some((one, other)) = votes(false).zip(votes(true)) {
        let part = |own: &Column, other: &Column| {
            let columns = vec![format!("votes={0}-{0}", own.at + 1), format!("none={0}-{0}", other.at + 1)];
            Part { columns, ..first.clone() }
        };
        // Candidates who did not reach the runoff have no figure in its column.
        let lacking: Vec<&str> = values(other).filter(|cell| !cell.contains(char::is_numeric)).collect();
        let [_, second] = split_by_cells(&part(other, one), other, &lacking);
        return Ok((part(one, other), Some(second)));
    }
    let is_round = |column: &&Column| {
        [false, true].iter().all(|round| values(column).any(|cell| is_second(cell) == Some(*round)))
            && !has_merged_runoff(column)
    };
    match columns()
        .chain(opened.first().and_then(titles_of_rounds))
        .filter(|column| column.distinct == 2)
        .find(is_round)
    {
        Some(column) => {
            let cells: Vec<&str> = values(column).filter(|cell| is_second(cell) == Some(true)).collect();
            let [second, first] = split_by_cells(&first, column, &cells);
            Ok((first, Some(second)))
        }
        None if hints.second_date.is_some() => {
            let why = say!(
                "no second round is found; add --second-round FILE, or write “Round 1” and “Round 2” in a column “round”"
            );
            Err(refused("--second-date", why).into())
        }
        None if columns()
            .any(|column| column.distinct == 1 && values(column).all(|cell| is_second(cell) == Some(true))) =>
        {
            let why = say!(
                "these are ballots of a second round; give those of the first too, and name these with --second-round, or add --round 2"
            );
            Err(DraftError::ask(Check::SeveralRounds, opened[0].called(), why, []).into())
        }
        None => Ok((first, None)),
    }
}

/// Whether the runoff is named only in the first of its rows. The others would be counted in the first round.
fn has_merged_runoff(column: &Column) -> bool {
    let rows = column.cells.len();
    let mut named = (0..rows).filter(|row| is_second(column.text(*row)) == Some(true));
    named.all(|row| row + 1 < rows && column.text(row + 1).is_empty())
}

/// The draft settings for the constituency vote and for the list vote. A maslikhat's lists are summed over all places,
/// like national ones.
pub(super) fn vote_choices(choices: &DraftChoices) -> (DraftChoices, DraftChoices) {
    let is_local = choices.kind == DraftKind::Maslikhat;
    let lists = if is_local && choices.tells(&[Role::Constituency]) {
        DraftKind::Maslikhat
    } else if is_local && choices.date.is_some_and(Edition::has_kurultai) {
        DraftKind::KurultaiList
    } else {
        DraftKind::MajilisList
    };
    let candidates = if is_local { DraftKind::Maslikhat } else { DraftKind::MajilisConstituency };
    (DraftChoices { kind: candidates, seats: None, ..choices.clone() }, DraftChoices { kind: lists, ..choices.clone() })
}

/// A table of totals, and whether it is the party-list vote, if that can be told.
struct VoteTable<'f> {
    path: &'f InputPath,
    sheet: Option<String>,
    are_lists: Option<bool>,
    /// The candidates or lists, as they are compared.
    names: BTreeSet<String>,
}

/// Splits `part` into the constituency vote and the list vote; either may be missing. A register goes with both.
pub(super) fn votes(part: &Part, request: &Request) -> Result<(Option<Part>, Option<Part>), TallyError> {
    let choices = &request.choices;
    if choices.kind == DraftKind::Majilis && !choices.has_both_votes(request.law()) {
        return Ok((None, Some(part.clone())));
    }
    let (paths, mut found) = (files::expand(&part.paths)?, Vec::new());
    for path in &paths {
        let opened = tables(path, request)?;
        let is_meant =
            |open: &OpenTable| open.files[0].sheet().is_some_and(|own| part.sheets.iter().any(|sheet| sheet == own));
        let are_all = !opened.iter().any(is_meant);
        for open in opened.iter().filter(|open| (are_all || is_meant(open)) && Register::detect(&open.table).is_none())
        {
            if let Some([lists, others]) = split_both_votes(open, part).filter(|_| opened.len() == 1) {
                return Ok((Some(others), Some(lists)));
            }
            let sheet = open.files[0].sheet().filter(|_| opened.len() > 1).map(str::to_owned);
            let verdict = read(&open.table);
            let options =
                verdict.first().into_iter().flat_map(|reading| &reading.contests).flat_map(|contest| &contest.options);
            let names =
                options.filter(|(_, name, _)| role(name).is_none()).map(|(_, name, _)| match_key(name)).collect();
            found.extend(are_lists(open, &verdict).map(|are_lists| VoteTable { path, sheet, are_lists, names }));
        }
    }
    // Tables with the same names are of the same vote.
    for at in 0..found.len() {
        let alike = || {
            found
                .iter()
                .filter(|other| other.names.intersection(&found[at].names).count() > 1)
                .find_map(|other| other.are_lists)
        };
        found[at].are_lists = found[at].are_lists.or_else(alike);
    }
    let known: BTreeSet<bool> = found.iter().filter_map(|one| one.are_lists).collect();
    let others = match (choices.kind, &Vec::from_iter(known)[..]) {
        _ if found.iter().all(|one| one.are_lists.is_some()) && !found.is_empty() => false,
        (DraftKind::Maslikhat, []) => choices.seats > Some(1),
        (DraftKind::Maslikhat, [false]) if choices.seats.is_none() => false,
        (_, [true]) => false,
        (_, [false])
            if found.iter().filter(|one| one.are_lists.is_none()).count() == 1
                && found.iter().all(|one| one.are_lists.is_none() || found.len() == 2) =>
        {
            true
        }
        _ => {
            return Err(which_vote_question(
                found.iter().find(|one| one.are_lists.is_none()).map_or(&paths[0], |one| one.path),
            )
            .into());
        }
    };
    let of = |wanted: bool| {
        let (own, rest): (Vec<&VoteTable>, Vec<&VoteTable>) =
            found.iter().partition(|one| one.are_lists.unwrap_or(others) == wanted);
        let has = |all: &[&VoteTable], path: &InputPath| all.iter().any(|one| one.path == path);
        let paths = paths.iter().filter(|path| has(&own, path) || !has(&rest, path)).cloned().collect();
        let sheets: Vec<_> =
            own.iter().filter(|one| has(&rest, one.path)).filter_map(|one| one.sheet.clone()).collect();
        let sheets = if rest.is_empty() { part.sheets.clone() } else { sheets };
        // The columns that tell the rounds apart are those of the constituencies.
        let part = if wanted && !rest.is_empty() { Part::default() } else { part.clone() };
        (!own.is_empty() || (found.is_empty() && wanted == others)).then(|| Part { paths, sheets, ..part })
    };
    Ok((of(false), of(true)))
}

fn which_vote_question(path: &InputPath) -> DraftError {
    DraftError::ask(
        Check::WhichVote,
        path.display().to_string(),
        say!("Are these the votes of party lists or of candidates?"),
        [
            Answer::new([Argument::new("kind", "majilis-list")], say!("of lists")),
            Answer::new([Argument::new("kind", "majilis-constituency")], say!("of candidates")),
            Answer::advice(say!("For both votes, head the names “party” in one table, and “candidate” in the other.")),
        ],
    )
}

/// Splits a table that holds both votes into its list rows and its other rows. List rows are recognised by a word in
/// some column, or by an empty constituency.
fn split_both_votes(open: &OpenTable, part: &Part) -> Option<[Part; 2]> {
    open.table.columns.iter().find_map(|column| {
        let is_area = is_constituency(&column.name);
        let names_votes = is_area
            || column.header == Some(Header::Contest)
            || (column.kind == Kind::Text && column.distinct == 2 && column.header.is_none());
        let is_lists =
            |cell: &&str| has(cell, "lists") || (is_area && cell.is_empty() && has_rows_of_lists(open, column));
        let (lists, others): (Vec<&str>, Vec<&str>) = values(column).partition(is_lists);
        (names_votes && !lists.is_empty() && !others.is_empty()).then(|| split_by_cells(part, column, &lists))
    })
}

/// Whether the rows with an empty constituency cell form one block, taken to be the list vote. Merged cells, where each
/// constituency is written only once, do not count.
fn has_rows_of_lists(open: &OpenTable, area: &Column) -> bool {
    let rows = 0..open.table.rows();
    let is_end = |empty: &[usize]| empty.len() > 1 && empty.len() == empty[empty.len() - 1] - empty[0] + 1;
    let filled = rows.clone().filter(|row| !area.text(*row).is_empty()).count();
    filled > area.distinct && is_end(&rows.filter(|row| area.text(*row).is_empty()).collect::<Vec<_>>())
}

/// Whether a table holds the party-list vote: `None` if it has no votes at all, `Some(None)` if it cannot be told.
#[expect(clippy::option_option, reason = "each of the three is an answer")]
fn are_lists(open: &OpenTable, verdict: &Verdict) -> Option<Option<bool>> {
    let table = &open.table;
    let headed = |header: Header| table.columns.iter().any(|column| column.header == Some(header));
    let label = open.files[0].sheet().unwrap_or(&open.files[0].name);
    if verdict.first().is_none() && !headed(Header::Votes) {
        // Only a protocol is turned, so its figures are votes even if they cannot be read.
        return (table.turned && has(label, "lists")).then_some(Some(true));
    }
    let has_people = table.of_kind(Kind::Text).any(|column| has(&column.name, "candidates"));
    let has_parties = (headed(Header::Party) || headed(Header::List)) && !has_people;
    // Candidates stand in one constituency each, and lists in all.
    let names = |contest: &Contest| {
        contest.options.iter().filter(|(.., votes)| *votes > 0).map(|(choice, ..)| *choice).collect()
    };
    let papers: Vec<BTreeSet<u32>> =
        verdict.first().into_iter().flat_map(|reading| &reading.contests).map(names).collect();
    let is_local = papers.windows(2).any(|pair| pair[0].intersection(&pair[1]).count() < 2);
    let has_areas = table.columns.iter().any(|column| is_constituency(&column.name) && column.distinct > 1);
    Some(match () {
        () if has_parties && !(is_local && headed(Header::Choice)) => Some(true),
        () if is_local || has_people => Some(false),
        () if has(label, "lists") || has_areas => Some(true),
        () if is_named(label, "constituency") || has(label, "candidates") => Some(false),
        () => None,
    })
}
