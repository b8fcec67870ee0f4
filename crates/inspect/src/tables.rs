//! The plan for files that are no plain ballots. Each table gets its reading; what these say becomes a description, or else a copy of the figures.

use std::collections::BTreeSet;

use saylau_cvr::System;
use saylau_cvr::words::list_ballots_alone;
use saylau_ingest::Options;
use saylau_reading::column::Kind;
use saylau_reading::verdict::{Checked, checked};
use saylau_reading::{Verdict, read, words};
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::input::{InputPath, Store};
use saylau_tally::message::{Message, say};

use crate::attempt::{self, Attempt};
use crate::draft::reported::Remarks;
use crate::draft::{self, Assumed, Described, Open};
use crate::export::Export;
use crate::ledger::Ledger;
use crate::open::{self, OpenFiles, OpenTable};
use crate::plan::{Plan, Purpose, Request};
use crate::questions::{self, answered};
use crate::register::Register;
use crate::source::{Holds, Source};
use crate::taken::{TableRoles, Taken};
use crate::totals::said::Said;
use crate::totals::{self, Looked};
use crate::{DraftChoices, DraftError, InspectOptions, TallyError, accounts, ballots, copy, grade, shown, typed_lists};

/// The tables of some files, by what they are.
#[derive(Default)]
struct Sorted<'t> {
    results: Vec<Taken<'t>>,
    registers: Vec<(&'t OpenTable, Register)>,
    /// What is said of those that are not counted.
    left_out: Vec<Message>,
    /// Those that have no reading.
    unread: Vec<&'t OpenTable>,
}

pub(crate) fn plan(request: &Request) -> Result<Plan, TallyError> {
    let Request { paths, look, choices, .. } = request;
    let may_be_long = look.described || request.purpose == Purpose::Draft;
    let mut opened = open::open_as_said(paths, look, choices, Said::of(request), may_be_long)?;
    let is_meant = |sheet: &str| request.sheets.is_empty() || request.sheets.iter().any(|meant| meant == sheet);
    opened.tables.retain(|open| open.files[0].sheet().is_none_or(is_meant));
    if opened.exports.is_empty() && !opened.tables.is_empty() {
        Said::of(request).are_met(&opened.tables.iter().collect::<Vec<_>>())?;
    }
    if let Some(question) = opened.tables.iter().filter(|_| !look.described).find_map(questions::formulas) {
        return Err(question.into());
    }
    let (lists, exports): (Vec<_>, Vec<_>) =
        std::mem::take(&mut opened.exports).into_iter().partition(Export::lacks_votes);
    if let Some(list) = lists.first().filter(|_| exports.is_empty() && opened.tables.is_empty()) {
        return Err(DraftError::NoVotes(list.files[0].path.clone()).into());
    }
    if let ([], [], [file, ..]) = (&exports[..], &opened.tables[..], &opened.markup[..]) {
        return Err(markup(file).into());
    }
    if let [table] = &opened.tables[..]
        && exports.iter().all(|export| export.system == System::List)
        && exports.iter().map(|export| export.files.len()).sum::<usize>() % table.files.len() == 0
    {
        return of_one_table(&opened, &exports, request);
    }
    if opened.are_sheets {
        match of_sheets(&opened) {
            Some(sorted) if sorted.results.len() > 1 || exports.is_empty() => return of_tables(sorted, &[], request),
            _ if exports.iter().all(|export| export.system == System::List) => {
                opened.tables.truncate(1);
                return of_one_table(&opened, &exports, request);
            }
            _ => opened.tables.clear(),
        }
    }
    let is_export = |table: &OpenTable| exports.iter().flat_map(Export::paths).any(|path| path == table.files[0].path);
    opened.tables.retain(|table| !is_export(table));
    if let Some(reading) = choices.reading.filter(|_| opened.tables.is_empty()) {
        return Err(DraftError::NoReading(reading).into());
    }
    of_tables(sorted(&opened, choices, !exports.is_empty())?, &exports, request)
}

/// Files with the same columns, which may be a list of ballots that somebody typed.
fn of_one_table(opened: &OpenFiles, lists: &[Export], request: &Request) -> Result<Plan, TallyError> {
    let (choices, open) = (&request.choices, &opened.tables[0]);
    if open.given.is_empty() && list_ballots_alone(open.headers.iter().map(String::as_str)) {
        return Err(DraftError::NoVotes(open.called()).into());
    }
    let (table, Checked { verdict, check }) = (&open.table, checked(&open.table));
    if let Some(reading) = verdict.first() {
        Taken::no_file_twice(open, reading)?;
        if let Some(question) = questions::weights(open, reading).filter(|_| choices.columns.is_empty()) {
            return Err(question.into());
        }
    }
    if choices.reading.is_none()
        && lists.is_empty()
        && typed_lists::are_marks(table, &verdict)
        && let Some(plan) = ballots::plan(request, true)?
    {
        return Ok(plan);
    }
    let contests: Vec<_> = lists.iter().flat_map(|list| list.contests.clone()).collect();
    if choices.reading.is_none() && typed_lists::are_ballots(table, &verdict, &contests) {
        let plan = ballots::of_exports(lists, &[], &[], request);
        if let Err(TallyError::Draft(DraftError::Unclear { .. })) = plan {
            return plan;
        }
        let counted = plan.as_ref().ok().and_then(|plan| plan.count.as_ref().ok());
        let is_blank =
            counted.is_some_and(|loaded| matches!(verdict, Verdict::Ask(_)) && typed_lists::are_blank(table, loaded));
        if let Some(question) = counted
            .filter(|_| !is_blank && choices.votes_each.is_none())
            .and_then(|loaded| typed_lists::votes_each(&open.called(), loaded, choices))
        {
            return Err(question.into());
        }
        if !is_blank && (counted.is_some() || verdict.first().is_none()) {
            return plan;
        }
    } else if !lists.is_empty() && !choices.columns.is_empty() {
        // What was said of the columns holds for the table too.
        return as_table(request);
    }
    if !lists.is_empty() && !open.is_whole() {
        return as_table(request);
    }
    if verdict.first().is_none()
        && request.purpose == Purpose::Draft
        && is_blank_form(open)
        && choices.columns.is_empty()
    {
        totals::refuse_unusable(request.hints)?;
        return Ok(Plan::of(draft::of_blank_form(open, choices), Err(nothing_yet(open))));
    }
    let left_out =
        opened.markup.iter().map(|file| not_counted(file, &say!("it is no table"))).chain(other_sheets(open, request));
    let sorted = Sorted {
        results: vec![answered(open, Checked { verdict, check }, choices)?],
        left_out: left_out.collect(),
        ..Sorted::default()
    };
    of_tables(sorted, &[], request)
}

/// The plan for files that look like lists of ballots and are none.
fn as_table(request: &Request) -> Result<Plan, TallyError> {
    plan(&Request { look: InspectOptions { described: true, ..request.look }, ..request.clone() })
}

/// Whether a table is a protocol whose votes are yet to come.
fn is_blank_form(open: &OpenTable) -> bool {
    open.table.columns.iter().filter(|column| column.kind == Kind::Empty && !column.name.is_empty()).count() > 1
}

fn nothing_yet(open: &OpenTable) -> Error {
    Error::new(ErrorKind::Empty, open.called(), say!("the file has no votes yet"))
}

fn markup(file: &str) -> Error {
    Error::new(
        ErrorKind::Setting,
        file,
        say!("this is XML or JSON, and no voting system's export or known profile fits it"),
    )
    .help(say!(
        "name a profile with --profile to see why it does not fit, or describe the file as docs/guides/describing.md shows"
    ))
}

fn not_counted(label: &str, why: &Message) -> Message {
    shown::plain(&say!("“{label}” is not counted: {why}"))
}

/// What is said of columns is said of one sheet, and the others are not counted.
fn other_sheets(open: &OpenTable, request: &Request) -> Option<Message> {
    let is_one = open.files[0].sheet().is_some() && request.choices.tells_of_a_table();
    let sheets = is_one.then(|| voting_sheets(request.paths, &request.look, &request.options))?.join("”, “");
    (!sheets.is_empty()).then(|| {
        shown::plain(&say!("several sheets have votes, and only one is counted; name it with --sheet: “{sheets}”"))
    })
}

/// The sheets of a workbook that hold votes, where several do and none is named.
pub fn sheets_with_votes(paths: &[std::path::PathBuf], look: &InspectOptions, options: &Options) -> Vec<String> {
    voting_sheets(&Store::default().all(paths), look, options)
}

pub(crate) fn voting_sheets(paths: &[InputPath], look: &InspectOptions, options: &Options) -> Vec<String> {
    let look = InspectOptions { max_bytes: options.max_bytes, described: true, ..*look };
    let opened = open::open(paths, &look, &DraftChoices::default(), false).ok().filter(|opened| opened.are_sheets);
    let results = opened.as_ref().and_then(of_sheets).map(|sorted| sorted.results).filter(|results| results.len() > 1);
    results.iter().flatten().map(label).collect()
}

/// Every sheet is counted by itself. Where most sheets with figures are open to question, the few others are no result.
fn of_sheets(opened: &OpenFiles) -> Option<Sorted<'_>> {
    let (mut sorted, mut asked) = (Sorted::default(), 0);
    for open in &opened.tables {
        let sheet = open.files[0].sheet().unwrap_or_default();
        match read(&open.table) {
            Verdict::Read(reading) => sorted.add(Taken::new(open, *reading, false)),
            Verdict::Ask(question) => {
                asked += usize::from(!question.readings.is_empty());
                let why = question.text;
                sorted.unread.push(open);
                sorted
                    .left_out
                    .push(shown::plain(&say!("the sheet “{sheet}” is not counted; look at it with --sheet: {why}")));
            }
        }
    }
    (sorted.results.len() >= asked.max(1)).then_some(sorted)
}

/// Sorts tables with different columns. A file without votes is left out, if `others` or any of these have some.
fn sorted<'t>(opened: &'t OpenFiles, choices: &DraftChoices, others: bool) -> Result<Sorted<'t>, TallyError> {
    let (mut sorted, mut first_without) = (Sorted::default(), None);
    sorted.left_out.extend(opened.markup.iter().map(|file| not_counted(file, &say!("it is no table"))));
    let (mut told, mut lacking) = (choices.clone(), None);
    for open in &opened.tables {
        if let Some(mut register) =
            Register::of(&open.table).filter(|_| open.given.is_empty() && sorted.registers.is_empty())
        {
            for (column, cells) in &open.applied.skipped {
                register.totals.entry(*column).or_default().extend(cells.iter().cloned());
            }
            sorted.registers.push((open, register));
            continue;
        }
        let Checked { verdict, check } = checked(&open.table);
        match verdict {
            Verdict::Ask(question)
                if open.given.is_empty()
                    && (question.readings.is_empty() || others)
                    && (question.readings.is_empty() || question.readings[0].facts.ballots) =>
            {
                sorted.left_out.push(not_counted(&open.called(), &question.text));
                sorted.unread.push(open);
                first_without.get_or_insert((open, question, check));
            }
            verdict => match answered(open, Checked { verdict, check }, &told) {
                Ok(taken) => sorted.add(taken),
                Err(error @ TallyError::Draft(DraftError::NoContest { .. } | DraftError::UnnamedContest(_))) => {
                    lacking = Some(error);
                }
                Err(error) => return Err(error),
            },
        }
        // Columns are named in the first table alone.
        told.columns.clear();
    }
    match (lacking, first_without) {
        _ if others || !sorted.results.is_empty() => Ok(sorted),
        (Some(error), _) => Err(error),
        (None, Some((open, question, check))) => Err(questions::unclear(open, question, check, choices).into()),
        (None, None) => Err(DraftError::NothingToCount.into()),
    }
}

impl<'t> Sorted<'t> {
    /// Adds a table, unless another one has the same votes.
    fn add(&mut self, taken: Taken<'t>) {
        let votes = |taken: &Taken| attempt::votes(std::slice::from_ref(taken), false);
        if self.results.iter().any(|other| votes(other) == votes(&taken)) {
            let label = label(&taken);
            self.left_out
                .push(shown::plain(&say!("“{label}” has the votes of another table and is not counted again")));
        } else {
            self.results.push(taken);
        }
    }
}

/// What the contests of one among several tables are called after.
pub(crate) fn label(taken: &Taken) -> String {
    match (taken.open.files[0].sheet(), &taken.open.files[..]) {
        (Some(sheet), [_]) => sheet.to_owned(),
        (_, [first, .., last]) => format!("{} … {}", first.name, last.name),
        (_, files) => files[0].name.clone(),
    }
}

/// Settles the loose ends of results, and counts them with the warnings that remain.
fn of_tables(mut sorted: Sorted, exports: &[Export], request: &Request) -> Result<Plan, TallyError> {
    let summary = totals::sheets::without_summary(&mut sorted.results, &request.choices)?;
    let Some(first) = sorted.results.first().filter(|_| exports.is_empty()) else {
        return counted(sorted, exports, request);
    };
    let registers = sorted.registers.iter().map(|(open, _)| *open);
    let opened: Vec<&OpenTable> = sorted.results.iter().map(|taken| taken.open).chain(registers).collect();
    Said::of(request).are_met(&opened)?;
    let together = sorted.results.len() == 1 || belong_together(&sorted.results, &request.choices);
    let Looked { again, mut ledger, listed } = totals::look(&sorted.results, together, &sorted.unread, request)?;
    if let Some((hints, lines)) = again {
        match plan(&Request { hints: &hints, ..request.clone() }) {
            Ok(mut plan) => {
                plan.reading.lines.extend(lines);
                return Ok(plan);
            }
            // No `--reading` can choose among readings that the names as they are written do not have. The ledger asks about these.
            Err(error) if error.to_string().contains("--reading") && hints.candidates.is_none() => {}
            Err(error) => return Err(error),
        }
    }
    for left_out in &sorted.left_out {
        ledger.guess(left_out.clone());
    }
    ledger.settled(&first.open.called(), request.is_strict)?;
    let skipped: Vec<Message> = opened.iter().flat_map(|open| open.applied.left_out.clone()).collect();
    sorted.left_out.extend(skipped.iter().cloned().chain(summary));
    let commission = ledger.toml() + request.commission;
    let mut plan = counted(sorted, exports, &Request { commission: &commission, ..request.clone() })?;
    plan.reading.lines.extend(skipped);
    plan.reading.add_loose_ends(&ledger);
    Ok(Plan { listed, ..plan })
}

/// Counts results, or else `exports` with the results that check them.
fn counted(sorted: Sorted, exports: &[Export], request: &Request) -> Result<Plan, TallyError> {
    let Sorted { mut results, registers, left_out, .. } = sorted;
    let choices = &request.choices;
    let mut beside: Vec<Source> =
        registers.iter().map(|(open, register)| Source::of_register(open, register.clone())).collect();
    let together = results.len() == 1 || belong_together(&results, choices);
    let are_places = totals::sheets::are_places(&results, choices);
    let assumed = |left_out: &[Message], together: bool| -> Vec<Assumed> {
        let apart = match () {
            () if are_places => Some(say!("each sheet counts as a place, and the sheets are added up")),
            () if together || !have_same_choices(&results) => None,
            () => Some(say!(
                "the same choices stand in several tables; each is counted by itself, and they are not added up"
            )),
        };
        let of_results = results.iter().flat_map(|taken| {
            let lumped = taken.lumped().filter(|_| request.purpose != Purpose::Sums);
            let unplaced = registers.first().filter(|_| results.len() == 1).and_then(|(_, one)| one.unplaced(taken));
            grade::assumed_contests(taken, choices).into_iter().chain(unplaced).chain(taken.assumed()).chain(lumped)
        });
        apart.into_iter().chain(left_out.iter().cloned()).chain(of_results).map(Assumed::from).collect()
    };
    if !exports.is_empty() {
        beside.extend(checks(&results, choices)?);
        let mut plan = ballots::of_exports(exports, &beside, &assumed(&left_out, true), request)?;
        for taken in &results {
            plan.reading.append(shown::counted(taken, None, choices));
        }
        plan.tables = results.iter().map(Taken::kept).collect();
        return Ok(plan.with_registers(&registers));
    }
    let attempted = |request: &Request| {
        let described =
            |together| attempt::described(&results, together, &beside, &assumed(&left_out, together), request);
        let direct = together
            .then(|| described(true))
            .flatten()
            .or_else(|| (results.len() > 1 && !are_places).then(|| described(false))?);
        // Only a copy can make blank ballots of abstentions.
        let asks = |attempt: &Attempt| attempt.draft.open.contains(&Open::Answers);
        match direct {
            Some(direct) if !asks(&direct) || !copy::has_abstentions(&results) => Ok(direct),
            _ => {
                let why = say!("the figures are counted from a copy, which cannot be checked against a register");
                let unused = registers.iter().map(|(open, _)| not_counted(&open.called(), &why));
                copy::counted(
                    &results,
                    &assumed(&left_out.iter().cloned().chain(unused).collect::<Vec<_>>(), results.len() == 1),
                    request,
                )
            }
        }
    };
    let mut attempt = attempted(request)?;
    // The header may mean something else, or the votes of a candidate may be missing from every row.
    if !attempt.mistaken.is_empty() && choices.decides() {
        let mut ledger = Ledger::default();
        ledger.warn(accounts::unchecked(&attempt.mistaken));
        ledger.settled(&results[0].open.called(), request.is_strict)?;
        attempt = attempted(&Request { commission: &(ledger.toml() + request.commission), ..request.clone() })?;
    }
    for taken in &mut results {
        taken.accounts.retain(|account, _| !attempt.mistaken.contains(account));
    }
    let counted = attempt.count.as_ref().ok();
    let mut reading = shown::Shown::default();
    for taken in &results {
        reading.append(shown::counted(taken, counted.filter(|_| together), choices));
    }
    let tables = results.iter().map(Taken::kept).collect();
    Ok(Plan { reading, tables, are_tables: true, ..attempt.plan() }.with_registers(&registers))
}

impl Plan {
    /// The same with the reading of the registers beside its files.
    fn with_registers(mut self, registers: &[(&OpenTable, Register)]) -> Self {
        for (open, register) in registers {
            self.reading.append(shown::register(open, register));
            self.tables.push(TableRoles {
                file: open.key(),
                roles: register.roles(open.table.columns.len()),
                totals: Vec::new(),
            });
        }
        self
    }
}

/// Whether tables with different columns hold parts of the same contests: these have titles, or the same choices, or are the constituencies of a law.
fn belong_together(results: &[Taken], choices: &DraftChoices) -> bool {
    let are_sheets = results.iter().all(|taken| taken.open.files[0].path == results[0].open.files[0].path);
    let have_titles = results.iter().flat_map(Taken::contests).all(|contest| !contest.title.is_empty());
    let have_districts =
        choices.kind.in_constituencies() && results.iter().all(|taken| Described::district(taken).is_some());
    let are_alike = results.iter().all(|taken| taken.contests().count() == 1) && papers(results).len() == 1;
    !are_sheets && (have_titles || have_districts || are_alike)
}

/// The different ballot papers of all contests.
fn papers(results: &[Taken]) -> BTreeSet<BTreeSet<String>> {
    let paper =
        |contest: &saylau_reading::Contest| contest.options.iter().map(|(_, name, _)| words::key(name)).collect();
    results.iter().flat_map(Taken::contests).map(paper).collect()
}

fn have_same_choices(results: &[Taken]) -> bool {
    2 * papers(results).len() <= results.iter().flat_map(Taken::contests).count()
}

/// Results as sources that check ballots.
fn checks(results: &[Taken], choices: &DraftChoices) -> Result<Vec<Source>, DraftError> {
    let source = |taken: &Taken| {
        let described = Described::of(taken).and_then(|described| described.fitted(choices, true)).ok_or_else(|| DraftError::Unclear {
            file: taken.open.called(),
            question: say!("this table cannot check the ballots beside it; leave it out, or describe it in election.toml with use = \"check\""),
            readings: Message::default(),
        })?;
        Ok(Source::of_table(taken.open, Remarks::default(), Holds::Results(described.listed().into())))
    };
    results.iter().map(source).collect()
}

/// What was named beside plain ballots.
#[derive(Default)]
pub(crate) struct Beside {
    /// A register, and protocols that the ballots are checked against.
    pub sources: Vec<Source>,
    /// What is said of the files that are not used.
    pub left_out: Vec<Message>,
    /// The first file with ballots of another sort, and the first other table that is not used.
    pub other_ballots: Option<String>,
    pub unknown: Option<String>,
}

/// Looks at the files beside plain ballots.
pub(crate) fn beside(paths: &[InputPath], look: &InspectOptions, choices: &DraftChoices) -> Result<Beside, TallyError> {
    if paths.is_empty() {
        return Ok(Beside::default());
    }
    // What is said of columns is said of the ballots.
    let choices = &DraftChoices { columns: Vec::new(), contest: None, ..choices.clone() };
    let opened = open::open(paths, &InspectOptions { described: false, ..*look }, choices, false)?;
    let Sorted { results, registers, left_out, .. } = sorted(&opened, choices, true)?;
    let is_used = |open: &&OpenTable| {
        results
            .iter()
            .map(|taken| taken.open)
            .chain(registers.iter().map(|(open, _)| *open))
            .any(|used| std::ptr::eq(used, *open))
    };
    let unknown =
        opened.tables.iter().filter(|open| !is_used(open)).find(|open| open.headers.len() > 1).map(OpenTable::called);
    let is_register = |path: &InputPath| registers.iter().any(|(open, _)| open.files[0].path == *path);
    let exported = opened
        .exports
        .iter()
        .flat_map(Export::paths)
        .find(|path| !is_register(path))
        .map(|path| path.display().to_string());
    let other_ballots =
        exported.or_else(|| Some(results.iter().find(|taken| taken.reading.facts.ballots)?.open.called()));
    let mut sources: Vec<Source> =
        registers.iter().map(|(open, register)| Source::of_register(open, register.clone())).collect();
    sources.extend(if other_ballots.is_none() { checks(&results, choices)? } else { Vec::new() });
    Ok(Beside { sources, left_out, other_ballots, unknown })
}
