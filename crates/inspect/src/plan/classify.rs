//! Sorts tables into those of results, registers, and those that are not counted.

use saylau_draft::ask::common::leave_out;
use saylau_draft::ask::{Check, DraftError, Remark, TallyError};
use saylau_draft::request::columns::HEADER;
use saylau_draft::request::{DraftChoices, InspectOptions, Request};
use saylau_draft::source::export::Export;
use saylau_draft::source::{Head, wanted};
use saylau_draft::words::choices::counts_invalid;
use saylau_draft::words::{file_name, has, heads_blank, sanitized};
use saylau_guess::compile::source::{Contents, Source};
use saylau_guess::compile::totals::TotalsLayout;
use saylau_guess::count::totals::expected_votes;
use saylau_guess::open::cut::MAX_BYTES;
use saylau_guess::open::register::Register;
use saylau_guess::propose::totals::reading::label;
use saylau_guess::propose::totals::remarks::Remarks;
use saylau_guess::propose::totals::{self, TableReading, continued, has_votes, sheets};
use saylau_guess::state::{self, OpenFiles, OpenTable};
use saylau_ingest::Options;
use saylau_reading::Verdict;
use saylau_reading::verdict::Checked;
use saylau_sheets::input::InputPath;
use saylau_tally::message::{Message, say};

use super::members;
use super::reading::{self, choose_reading};

/// The opened tables, classified as results, registers or unreadable.
#[derive(Default)]
pub(super) struct ClassifiedTables<'t> {
    pub results: Vec<TableReading<'t>>,
    pub registers: Vec<(&'t OpenTable, Register)>,
    /// Notes on the tables that are not counted.
    pub left_out: Vec<Message>,
    /// Those of these notes that rest on few figures.
    pub doubtful: Vec<Message>,
    /// The tables that have no reading, each with its note.
    pub unread: Vec<(&'t OpenTable, Option<Message>)>,
    /// What is assumed of several tables in one sheet.
    pub warning: Option<Remark>,
}

pub(crate) fn voting_sheets(paths: &[InputPath], look: &InspectOptions, options: &Options) -> Vec<String> {
    let look = InspectOptions { max_bytes: options.max_bytes, described: true, ..*look };
    let opened = state::open(paths, &look, &DraftChoices::default(), false).ok().filter(|opened| opened.are_sheets);
    let results = opened
        .as_ref()
        .and_then(|opened| classify_sheets(opened, &DraftChoices::default()).ok()?)
        .map(|sorted| sorted.results)
        .filter(|results| results.len() > 1);
    results.iter().flatten().map(label).collect()
}

/// Whether all files are minutes. Their recurring `For` and `Carried` would pass for ballots.
pub(super) fn are_minutes(request @ Request { paths, choices, .. }: &Request) -> bool {
    let by_headers = choices.told().any(|told| told.names_headers());
    (by_headers || choices.may_have_minutes()) && paths.iter().all(|path| has_minutes(path, by_headers, request))
}

/// Whether a file is read as minutes: as it is, or once its motions are said to be named `by_headers`.
pub(super) fn has_minutes(path: &InputPath, by_headers: bool, Request { look, choices, .. }: &Request) -> bool {
    let look = &InspectOptions { described: true, ..*look };
    let columns = by_headers.then(|| format!("contest={HEADER}")).into_iter().collect();
    path.length().is_some_and(|length| length <= MAX_BYTES && !path.is_dir())
        && state::open(std::slice::from_ref(path), look, &DraftChoices { columns, ..choices.clone() }, false)
            .is_ok_and(|opened| !opened.tables.is_empty() && opened.tables.iter().all(OpenTable::is_minutes))
}

/// Reads each sheet of a workbook as its own table. `None` if most sheets with figures are ambiguous, since the
/// remaining few would not be the result.
pub(super) fn classify_sheets<'t>(
    opened: &'t OpenFiles,
    choices: &DraftChoices,
) -> Result<Option<ClassifiedTables<'t>>, TallyError> {
    let (mut sorted, mut unclear, mut asked) = (ClassifiedTables::default(), Vec::new(), 0);
    let mut all: Vec<_> = sorted
        .without_member_lists(opened, choices)
        .into_iter()
        .map(|open| (open, totals::read(open, choices)))
        .collect();
    if choices.reading.is_none() {
        continued::settle_totals(&mut all);
    }
    let clear = all.iter().filter(|(_, checked)| matches!(checked.verdict, Verdict::Read(_))).map(|(open, _)| *open);
    let mut models: Vec<&OpenTable> = clear.collect();
    if models.is_empty() {
        models.extend(&opened.tables);
    }
    let form = |(open, own): &(&OpenTable, Checked)| {
        let is_doubted = matches!(own.verdict, Verdict::Ask(_)) && own.check == "form";
        sheets::form_of(open, own.verdict.first().filter(|_| !is_doubted)?)
    };
    let forms: Vec<_> = all.iter().map(form).collect();
    for (at, (open, checked)) in all.into_iter().enumerate() {
        // Sheets that are alike are counted together or not at all, so a question about one of them is asked.
        let is_like =
            |other: &OpenTable| choices.decides() && !std::ptr::eq(open, other) && sheets::are_alike(open, other);
        let shares_form = || {
            choices.decides() && forms[at].is_some() && forms.iter().filter(|other| **other == forms[at]).count() > 1
        };
        let has_twin = || shares_form() || models.iter().copied().any(is_like);
        let is_meant = || at == 0 || is_like(&opened.tables[0]) || has_twin();
        let has_reading = checked.verdict.first().is_some();
        if choices.reading.is_some() && !open.is_cut_out() && !(has_reading && is_meant()) {
            sorted.unread.push((open, None));
            continue;
        }
        if let Verdict::Ask(question) = &checked.verdict
            && has_reading
            && (choices.reading.is_some() || has_twin())
        {
            // The readings are numbered by their figures, which differ from sheet to sheet.
            let chosen = sorted.results.iter().find(|taken| taken.is_chosen).map(|taken| &taken.reading.says);
            let same = question.readings.iter().position(|reading| Some(&reading.says) == chosen);
            let reading = same.map(|at| at + 1).or(choices.reading);
            let skip = Vec::from_iter(
                open.files[0].sheet().filter(|_| !open.is_cut_out()).map(|sheet| leave_out("sheet", sheet)),
            );
            let taken = choose_reading(open, checked, &DraftChoices { reading, ..choices.clone() });
            sorted.add(taken.map_err(|error| error.offering(&skip))?, choices);
            continue;
        }
        if open.is_cut_out() || (!open.given.is_empty() && has_reading) {
            sorted.add(choose_reading(open, checked, choices)?, choices);
            continue;
        }
        match checked.verdict {
            Verdict::Read(reading) => sorted.add(TableReading::new(open, *reading, false), choices),
            Verdict::Ask(question) => unclear.push((open, question)),
        }
    }
    for (open, question) in unclear {
        asked += usize::from(!question.readings.is_empty());
        let (sheet, why) = (open.files[0].sheet().unwrap_or_default(), question.text);
        sorted.leave_out(open, sanitized(&say!("the sheet “{sheet}” is not counted; look at it with --sheet: {why}")));
    }
    Ok((sorted.results.len() >= asked.max(1)).then_some(sorted))
}

/// The names of the files that `--reading` answers no question about, if it does so for others.
pub(super) fn clear_files(opened: &OpenFiles, choices: &DraftChoices) -> Vec<String> {
    let offers_readings = |open: &&OpenTable| {
        let checked = totals::read(open, choices);
        checked.verdict.first().is_some() && choose_reading(open, checked, choices).is_err()
    };
    let (asking, clear): (Vec<_>, Vec<_>) =
        opened.tables.iter().filter(|open| Register::detect(&open.table).is_none()).partition(offers_readings);
    let files = clear.into_iter().flat_map(|open| &open.files).filter(|_| !asking.is_empty() && !opened.are_sheets);
    files.map(|file| file.name.clone()).collect()
}

/// Classifies tables with different columns. A table without votes is left out if another has votes or `others` says
/// that other files do; else it is an error.
pub(super) fn classify<'t>(
    opened: &'t OpenFiles,
    choices: &DraftChoices,
    others: bool,
) -> Result<ClassifiedTables<'t>, TallyError> {
    let (mut sorted, mut first_without) = (ClassifiedTables::default(), None);
    sorted.left_out.extend(opened.markup.iter().map(|file| not_counted(file, &say!("it is no table"))));
    let (untold, mut lacking) = (DraftChoices { columns: Vec::new(), ..choices.clone() }, None);
    let mut is_open = opened.tables.iter().all(|open| open.given.is_empty());
    for open in sorted.without_member_lists(opened, choices) {
        if let Some(mut register) =
            Register::detect(&open.table).filter(|_| open.given.is_empty() && sorted.registers.is_empty())
        {
            for (column, cells) in &open.applied.skipped {
                register.totals.entry(*column).or_default().extend(cells.iter().cloned());
            }
            sorted.registers.push((open, register));
            continue;
        }
        if others && open.is_minutes() {
            sorted.leave_out(open, not_counted(&open.called(), &say!("it is no table")));
            continue;
        }
        // `--column` applies to one table only.
        let told = if !open.given.is_empty() || std::mem::take(&mut is_open) { choices } else { &untold };
        let [choices, told] = &[choices, told]
            .map(|choices| DraftChoices { reading: choices.reading.filter(|_| open.takes_reading), ..choices.clone() });
        let Checked { verdict, check } = totals::read(open, choices);
        match verdict {
            Verdict::Ask(question)
                if open.given.is_empty()
                    && (others || !has_votes(open, choices))
                    && (question.readings.is_empty() || others)
                    && (question.readings.is_empty() || question.readings[0].facts.ballots) =>
            {
                sorted.leave_out(open, not_counted(&open.called(), &question.text));
                first_without.get_or_insert((open, question, check));
            }
            verdict => match choose_reading(open, Checked { verdict, check }, told) {
                // Only a copy can turn abstentions into blank ballots, so the engine cannot compare this one.
                Ok(taken)
                    if others
                        && choices.answers()
                        && taken.contests().flat_map(|own| &own.options).any(|(_, name, _)| heads_blank(name)) =>
                {
                    sorted.leave_out(open, not_counted(&open.called(), &say!("totals are not added to ballots")));
                }
                Ok(taken) => sorted.add(taken, choices),
                Err(error @ TallyError::Draft(DraftError::NoContest { .. } | DraftError::UnnamedContest(_))) => {
                    lacking = Some(error);
                }
                Err(error) => return Err(error),
            },
        }
    }
    match (lacking, first_without) {
        _ if others || !sorted.results.is_empty() => Ok(sorted),
        (Some(error), _) => Err(error),
        (None, Some((open, question, check))) => Err(reading::unclear(open, question, check, choices).into()),
        (None, None) => Err(DraftError::NothingToCount.into()),
    }
}

impl<'t> ClassifiedTables<'t> {
    /// The tables that may have votes. The dues of members would pass for theirs.
    fn without_member_lists(&mut self, opened: &'t OpenFiles, choices: &DraftChoices) -> Vec<&'t OpenTable> {
        let is_list = |open: &&OpenTable| {
            opened.tables.len() > 1
                && !open.is_cut_out()
                && open.headers.iter().any(|header| has(header, "clerical"))
                && open.files.iter().all(|file| members::is_clerical(&file.path, &file.wanted, choices))
        };
        let (lists, others): (Vec<_>, Vec<_>) = opened.tables.iter().partition(is_list);
        if others.is_empty() {
            return lists;
        }
        let files = lists.iter().flat_map(|open| &open.files);
        self.left_out.extend(files.map(|file| members::note(file.sheet().unwrap_or(&file_name(&file.path)))));
        others
    }

    fn leave_out(&mut self, open: &'t OpenTable, note: Message) {
        self.left_out.push(note.clone());
        self.unread.push((open, Some(note)));
    }

    pub(super) fn unread(&self) -> Vec<&'t OpenTable> {
        self.unread.iter().map(|(open, _)| *open).collect()
    }

    /// Completes the only table of votes with the voters and ballots that stand elsewhere, perhaps among the `voters`.
    pub(super) fn complete(&mut self, voters: &'t [OpenTable], request: &Request) {
        let others: Vec<&OpenTable> = self.unread().into_iter().chain(voters).collect();
        let [only] = &mut self.results[..] else { return };
        only.complete(&others);
        only.complete_for_quorum(request);
        let Some(other) = only.elsewhere.table else { return };
        for (_, note) in self.unread.extract_if(.., |(open, _)| std::ptr::eq(*open, other)) {
            self.left_out.retain(|other| Some(other) != note.as_ref());
        }
        let name = other.files[0].sheet().unwrap_or(&other.files[0].name);
        self.left_out.push(sanitized(&say!("the numbers of voters and ballots are taken from “{name}”")));
    }

    /// Adds a table, unless it may be a copy or a summary of another one with the same votes.
    fn add(&mut self, taken: TableReading<'t>, choices: &DraftChoices) {
        let votes = |taken: &TableReading| expected_votes(std::slice::from_ref(taken), false);
        let (own, is_open) = (votes(&taken), !taken.open.is_cut_out() && !choices.has_sheet_for_each_vote());
        if let Some(other) = self
            .results
            .iter()
            .find(|other| is_open && votes(other) == own && sheets::may_repeat(&taken, other, choices))
        {
            let label = label(&taken);
            let note = sanitized(&say!("“{label}” has the votes of another table and is not counted again"));
            // The sums of several stations hardly agree by chance, but two small stations do.
            self.doubtful
                .extend([&taken, other].iter().all(|one| one.reading.facts.places.count() < 2).then(|| note.clone()));
            self.left_out.push(note);
        } else {
            self.results.push(taken);
        }
    }
}

/// The table of `--voters`, if it has invalid ballots too: those of the first round. Any error is reported when its
/// voters are read.
pub(super) fn voters_with_invalid(request: &Request) -> Option<Vec<OpenTable>> {
    let path = request.hints.table_of_voters().filter(|_| !request.hints.is_runoff)?;
    let look = &InspectOptions { sheet: None, ..request.look };
    let head = Head::open(path, &wanted("", look).ok()?).ok()??;
    head.headers.iter().find(|header| counts_invalid(header))?;
    Some(state::open(std::slice::from_ref(path), look, &DraftChoices::default(), false).ok()?.tables)
}

pub(super) fn not_counted(label: &str, why: &Message) -> Message {
    sanitized(&say!("“{label}” is not counted: {why}"))
}

/// Converts result tables into sources that are used only to check the count of ballots.
pub(super) fn check_sources(results: &[TableReading], choices: &DraftChoices) -> Result<Vec<Source>, DraftError> {
    let source = |taken: &TableReading| {
        let described = TotalsLayout::from_reading(taken, choices).and_then(|described| described.fitted(choices, true)).ok_or_else(|| DraftError::ask(Check::UnlikeFiles, taken.open.called(), say!("this table cannot check the ballots beside it; leave it out, or describe it in election.toml with use = \"check\""), []))?;
        Ok(Source::of_table(taken.open, Remarks::default(), Contents::Results(described.listed().into())))
    };
    results.iter().map(source).collect()
}

/// The other files that were given along with plain ballot files.
#[derive(Default)]
pub(crate) struct OtherFiles {
    /// A register, and protocols that the ballots are checked against.
    pub sources: Vec<Source>,
    /// Notes on the files that are not used.
    pub left_out: Vec<Message>,
    /// `other_ballots` is the first file with ballots in another format; `unknown` is the first other unused table.
    pub other_ballots: Option<String>,
    pub unknown: Option<String>,
}

/// Opens and classifies the files that were given along with plain ballots.
pub(crate) fn open_other_files(
    paths: &[InputPath],
    look: &InspectOptions,
    choices: &DraftChoices,
) -> Result<OtherFiles, TallyError> {
    if paths.is_empty() {
        return Ok(OtherFiles::default());
    }
    // `--column` and `--contest` apply to the ballots, not to these files.
    let choices = &DraftChoices { columns: Vec::new(), contest: None, ..choices.clone() };
    let opened = state::open(paths, &InspectOptions { described: false, ..*look }, choices, false)?;
    let ClassifiedTables { results, registers, left_out, .. } = classify(&opened, choices, true)?;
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
    sources.extend(if other_ballots.is_none() { check_sources(&results, choices)? } else { Vec::new() });
    Ok(OtherFiles { sources, left_out, other_ballots, unknown })
}
