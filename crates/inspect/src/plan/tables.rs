//! Plans files other than plain ballots. Each table gets a reading, which becomes a description in `election.toml` or,
//! failing that, a copy of the figures.

use std::collections::BTreeSet;

use saylau_checks::layout::Layout;
use saylau_checks::totals::places::without_vote;
use saylau_checks::totals::{gaps, refuse_unusable};
use saylau_cvr::System;
use saylau_cvr::words::list_ballots_alone;
use saylau_draft::amend::Plan;
use saylau_draft::ask::{Answer, Check, DraftError, Ledger, Remark, TallyError};
use saylau_draft::law::Law;
use saylau_draft::request::{DraftChoices, DraftKind, InspectOptions, Purpose, Request, is_one_contest};
use saylau_draft::shown::Shown;
use saylau_draft::side_tables::lists::List;
use saylau_draft::source::File;
use saylau_draft::source::export::Export;
use saylau_draft::source::roles::TableRoles;
use saylau_draft::words::sanitized;
use saylau_guess::compile::figures::has_abstentions;
use saylau_guess::compile::source::Source;
use saylau_guess::count::Attempt;
use saylau_guess::count::totals::{coded_files, count_copy, count_in_place};
use saylau_guess::open::cut::are_sections;
use saylau_guess::open::grids::Grids;
use saylau_guess::open::register::Register;
use saylau_guess::propose::totals::objections::{formulas_question, lost_cells};
use saylau_guess::propose::totals::relation::are_explained;
use saylau_guess::propose::totals::sheets::{self, may_be_parts, papers};
use saylau_guess::propose::totals::stations::tell_stations_apart;
use saylau_guess::propose::totals::weights::weights_question;
use saylau_guess::propose::totals::{self, TableReading, long, workbooks};
use saylau_guess::state::rows::{RowOptions, with_spellings};
use saylau_guess::state::{self, OpenFiles, OpenTable};
use saylau_reading::Verdict;
use saylau_reading::verdict::Checked;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_sheets::opening::MOST_TEXT;
use saylau_statement::compile::Caveats;
use saylau_statement::{Assumed, Open, Vote};
use saylau_tally::finding::Code;
use saylau_tally::message::{Message, say};

use super::classify::{
    ClassifiedTables, check_sources, classify, classify_sheets, clear_files, not_counted, voters_with_invalid,
    voting_sheets,
};
use super::reading::choose_reading;
use super::{alternatives, ballot_sheets, ballots, cut, routes, spellings};
use crate::explain::evidence::assumed_contests;
use crate::explain::{self, explain_table};
use crate::plan::classify::are_minutes;
use crate::plan::one_table::OneTable;
use crate::plan::routes::Routed;

/// Opens the request's files as tables or exports, chooses how to read them, and counts them.
///
/// A very long table is read by its beginning, unless that leaves a question or the count shows anything unusual.
pub(crate) fn plan(request: &Request) -> Result<Plan, TallyError> {
    let Request { paths, look, choices, .. } = request;
    let may_be_long = look.described || request.purpose == Purpose::Draft;
    let paper =
        request.hints.candidates.as_ref().map(|path| List::read(path, look)).transpose()?.map(|list| list.paper());
    let said = RowOptions { paper: paper.as_ref(), ..RowOptions::from_request(request) };
    let open =
        |look: &InspectOptions| Grids::open(paths, look, choices, may_be_long, request.held_bytes, request.filters);
    let unanswered = &DraftChoices { reading: None, ..choices.clone() };
    let is_one_file = matches!(paths, [only] if !only.is_dir());
    let asked = choices.reading.and_then(|_| state::tables(open(look).ok()?, unanswered, said).ok());
    let clear = asked.as_ref().filter(|_| !is_one_file).map(|asked| clear_files(asked, unanswered));
    let said = RowOptions { clear: &clear.unwrap_or_default(), ..said };
    let mut grids = open(look);
    if let Ok(grids) = &mut grids {
        grids.keep_sheets(request.sheets);
    }
    let sheets = match &grids {
        _ if !choices.decides() => None,
        Ok(grids) => grids.cut(),
        // `--sheet` may give the title of a table.
        Err(_) => look.sheet.and_then(|title| {
            let sheets = open(&InspectOptions { sheet: None, ..*look }).ok()?.cut()?;
            Some(vec![sheets.into_iter().find(|file| file.sheet() == Some(title))?])
        }),
    };
    let opened = match asked.filter(|_| is_one_file).and_then(|asked| answered(asked, choices.reading?, unanswered)) {
        Some(opened) => Ok(opened),
        None => grids.map_err(TallyError::from).and_then(|grids| state::tables(grids, choices, said)),
    };
    if let Some(sheets) = sheets
        && let Some(plan) = plan_cut(sheets, opened.as_ref().ok(), said, request)?
    {
        return Ok(plan);
    }
    let opened = opened?;
    let most = look.max_bytes.unwrap_or(MOST_TEXT);
    if !opened.is_partial || request.held_bytes >= most {
        return plan_opened(opened, request);
    }
    // The readings that `--reading` numbers are those of the whole table.
    if let Some(Ok(first)) = choices.reading.is_none().then(|| plan_opened(opened, request))
        && !first.count.as_ref().is_ok_and(long::needs_every_row)
    {
        return Ok(first);
    }
    plan(&Request { held_bytes: most, ..request.clone() })
}

/// The only table as it was when its question offered this `reading`; `None` if it offers none such.
fn answered(mut asked: OpenFiles, reading: usize, unanswered: &DraftChoices) -> Option<OpenFiles> {
    let [only] = &mut asked.tables[..] else { return None };
    only.takes_reading = true;
    let is_offered =
        matches!(totals::read(only, unanswered).verdict, Verdict::Ask(question) if question.readings.len() >= reading);
    is_offered.then_some(asked)
}

/// Plans the `sheets` that a file is cut into; `None` if it is to be read `whole`.
fn plan_cut(
    sheets: Vec<File>,
    whole: Option<&OpenFiles>,
    said: RowOptions,
    request: &Request,
) -> Result<Option<Plan>, TallyError> {
    let is_meant = cut::are_meant(&sheets, request);
    let are_sections = are_sections(&sheets);
    let is_mistaken = are_sections && whole.is_some_and(|whole| cut::mistakes_titles(whole, &sheets, &request.choices));
    let is_one = |whole: &OpenFiles| {
        whole.tables.iter().all(OpenTable::is_document) || (are_sections && !is_mistaken && !cut::has_misfits(whole))
    };
    if !is_meant && whole.map_or(are_sections, is_one) {
        return Ok(None);
    }
    let opened = state::tables(Grids::of_sheets(sheets)?, &request.choices, said);
    if is_meant {
        let opened = opened?;
        cut::ensure_rest_is_explained(&opened, request)?;
        return plan_opened(opened, request).map(Some);
    }
    let Ok(opened) = opened else { return Ok(None) };
    let Some(mut sorted) = cut::proposed(&opened, request) else { return Ok(None) };
    let is_sound = |taken: &TableReading| taken.set_aside().is_empty() && taken.reading.missing.1.is_none();
    let are_votes = is_mistaken && cut::may_be_votes(&sorted.results, &request.choices);
    if are_sections
        && !(sorted.results.iter().all(is_sound) && (are_votes || are_explained(&sorted.results, &request.choices)))
    {
        return Ok(None);
    }
    ensure_no_cell_is_lost(&opened, request)?;
    let mut request = request.clone();
    if let Some((options, warning)) = cut::assumption(&sorted.results, whole.filter(|_| !are_votes), &request)? {
        request.choices.columns.extend(options.into_iter().map(|option| option.value));
        sorted.warning = Some(warning);
    }
    plan_classified(sorted, &[], &request).map(Some)
}

fn ensure_no_cell_is_lost(opened: &OpenFiles, Request { look, choices, .. }: &Request) -> Result<(), TallyError> {
    if let Some(question) = opened.tables.iter().filter(|_| !look.described).find_map(formulas_question) {
        return Err(question.into());
    }
    if let Some(error) = opened.tables.iter().filter(|_| choices.decides()).find_map(lost_cells) {
        return Err(error.into());
    }
    Ok(())
}

fn plan_opened(mut opened: OpenFiles, request: &Request) -> Result<Plan, TallyError> {
    let Request { look, choices, .. } = request;
    let is_meant = |sheet: &str| request.sheets.is_empty() || request.sheets.iter().any(|meant| meant == sheet);
    let has = |file: &File| file.sheet().is_none_or(is_meant) || file.worksheet().is_some_and(is_meant);
    opened.tables.retain(|open| has(&open.files[0]));
    if opened.exports.is_empty() && !opened.tables.is_empty() {
        RowOptions::from_request(request).ensure_matched(&opened.tables.iter().collect::<Vec<_>>())?;
    }
    ensure_no_cell_is_lost(&opened, request)?;
    let (lists, exports): (Vec<_>, Vec<_>) =
        std::mem::take(&mut opened.exports).into_iter().partition(Export::lacks_votes);
    if let Some(list) = lists.first().filter(|_| exports.is_empty() && opened.tables.is_empty()) {
        return Err(DraftError::NoVotes(list.files[0].path.clone()).into());
    }
    if let ([], [], [file, ..]) = (&exports[..], &opened.tables[..], &opened.markup[..]) {
        return Err(unknown_markup(file).into());
    }
    // Some protocols of a set may look like lists of ballots.
    if !opened.tables.is_empty()
        && opened.tables.iter().all(OpenTable::is_document)
        && !look.described
        && exports.iter().any(|export| export.system == System::List)
    {
        return plan_as_table(request);
    }
    if let [table] = &opened.tables[..]
        && exports.iter().all(|export| export.system == System::List)
        && exports.iter().map(|export| export.files.len()).sum::<usize>() % table.files.len() == 0
    {
        return plan_one_table(&opened, &exports, request);
    }
    if opened.are_sheets {
        match classify_sheets(&opened, choices)? {
            Some(sorted) if sorted.results.len() > 1 || exports.is_empty() => {
                return plan_classified(sorted, &[], request);
            }
            _ if exports.iter().all(|export| export.system == System::List) => {
                return plan_one_table(&opened, &exports, request);
            }
            _ => opened.tables.clear(),
        }
    }
    remove_exports(&mut opened.tables, &exports)?;
    if let Some(reading) = choices.reading.filter(|_| opened.tables.is_empty()) {
        return Err(DraftError::NoReading(reading).into());
    }
    plan_classified(classify(&opened, choices, !exports.is_empty())?, &exports, request)
}

/// Removes the tables that are counted as `exports`. Fails if that would lose one of their files.
fn remove_exports(tables: &mut Vec<OpenTable>, exports: &[Export]) -> Result<(), DraftError> {
    let paths: BTreeSet<_> = exports.iter().flat_map(Export::paths).collect();
    let removed = tables.extract_if(.., |table| table.files.iter().any(|file| paths.contains(&file.path)));
    let Some(lost) = removed.flat_map(|table| table.files).find(|file| !paths.contains(&file.path)) else {
        return Ok(());
    };
    Err(DraftError::ask(
        Check::UncountedTable,
        lost.path.display().to_string(),
        say!("this file is not like the ballots beside it, and would not be counted. What is it?"),
        [Answer::advice(say!("If it has ballots, copy them below the others. If not, count without it."))],
    ))
}

/// Plans a single table, which may also be a hand-typed list of ballots. `lists` holds the same files parsed as such.
fn plan_one_table(opened: &OpenFiles, lists: &[Export], request: &Request) -> Result<Plan, TallyError> {
    let (choices, open) = (&request.choices, &opened.tables[0]);
    if open.given.is_empty() && list_ballots_alone(open.headers.iter().map(String::as_str)) {
        return Err(DraftError::NoVotes(open.called()).into());
    }
    let Checked { verdict, check } = totals::read(open, choices);
    if let Some(reading) = verdict.first() {
        TableReading::ensure_no_duplicate_file(open, reading)?;
        if let Some(question) = weights_question(open, reading).filter(|_| choices.columns.is_empty()) {
            return Err(question.into());
        }
    }
    if let Some(plan) = routes::plan_table(&OneTable { opened, open, lists, verdict: &verdict }, request)? {
        return Ok(plan);
    }
    let taken = choose_reading(open, Checked { verdict, check }, choices)
        .map_err(|error| error.offering(&alternatives::other_sheets(&opened.tables[1..])))?;

    let left_out = opened.markup.iter().map(|file| not_counted(file, &say!("it is no table")));
    let sorted = ClassifiedTables {
        results: vec![taken],
        left_out: left_out.collect(),
        unread: opened.tables[1..].iter().map(|open| (open, None)).collect(),
        ..ClassifiedTables::default()
    };
    plan_classified(sorted, &[], request)
}

/// Plans files that are all minutes.
pub(super) fn plan_minutes(request: &Request) -> Routed {
    are_minutes(request).then(|| plan_as_table(request)).transpose()
}

/// Plans files again as tables of results, after they turned out not to be lists of ballots.
pub(super) fn plan_as_table(request: &Request) -> Result<Plan, TallyError> {
    plan(&Request { look: InspectOptions { described: true, ..request.look }, ..request.clone() })
}

fn unknown_markup(file: &str) -> Error {
    Error::new(
        ErrorKind::Setting,
        file,
        say!("this is XML or JSON, and no voting system's export or known profile fits it"),
    )
    .help(say!(
        "name a profile with --profile to see why it does not fit, or describe the file as docs/guides/describing.md shows"
    ))
}

/// The warning that other sheets have votes but are not counted, because an option applies to one sheet only.
fn other_sheets_warning(open: &OpenTable, request: &Request) -> Option<Message> {
    let is_one = open.files[0].sheet().is_some() && request.choices.picks_one_sheet();
    let sheets = is_one.then(|| voting_sheets(request.paths, &request.look, &request.options))?.join("”, “");
    (!sheets.is_empty()).then(|| {
        sanitized(&say!("several sheets have votes, and only one is counted; name it with --sheet: “{sheets}”"))
    })
}

/// Plans classified tables: checks the results for loose ends, then counts them with the remaining warnings.
fn plan_classified(sorted: ClassifiedTables, exports: &[Export], request: &Request) -> Result<Plan, TallyError> {
    let completes = request.choices.decides() && exports.is_empty() && sorted.registers.is_empty();
    let voters = completes.then(|| voters_with_invalid(request)).flatten().unwrap_or_default();
    let mut sorted = sorted;
    tell_stations_apart(&mut sorted.results);
    let summary = sheets::remove_summary(&mut sorted.results, &request.choices)?;
    if summary.is_none()
        && let Some(plan) = ballot_sheets::plan(&sorted, request)?
    {
        return Ok(plan);
    }
    sheets::name_constituencies(&mut sorted.results, &request.choices);
    if completes {
        sorted.complete(&voters, request);
    }
    let Some(first) = sorted.results.first().filter(|_| exports.is_empty()) else {
        return count_classified(sorted, exports, &Caveats::default(), request);
    };
    let registers = sorted.registers.iter().map(|(open, _)| *open);
    let opened: Vec<&OpenTable> = sorted.results.iter().map(|taken| taken.open).chain(registers).collect();
    RowOptions::from_request(request).ensure_matched(&opened)?;
    let together = sorted.results.len() == 1 || belong_together(&sorted.results, &request.choices);
    refuse_unusable(request.hints)?;
    let (law, mut ledger) = (Law::new(request, request.choices.vote() == Vote::Lists, false), Ledger::default());
    for layout in sorted.results.iter().filter_map(Layout::of_table) {
        layout.check(request, &mut ledger)?;
    }
    let papers = saylau_checks::totals::papers(&sorted.results, together, &law);
    let (mut spellings, listed) = spellings::propose(&papers, request, &mut ledger)?;
    if together && spellings.is_empty() {
        spellings = spellings::in_other_case(&sorted.results, request);
    }
    if !spellings.is_empty() {
        let hints = with_spellings(request.hints, &spellings);
        let lines = spellings.iter().map(|(written, name)| sanitized(&say!("“{written}” is counted as “{name}”.")));
        match plan(&Request { hints: &hints, ..request.clone() }) {
            Ok(mut plan) => {
                plan.reading.lines.extend(lines);
                return Ok(plan);
            }
            // `--reading` cannot select a reading that exists only after names are merged. The ledger asks about those
            // names instead.
            Err(TallyError::Draft(error)) if error.has_readings() && hints.candidates.is_none() => {}
            Err(error) => return Err(error),
        }
    }
    saylau_checks::totals::check(&sorted.results, &papers, together, &sorted.unread(), request, &mut ledger);
    let options = papers.iter().flat_map(|paper| paper.names.iter().copied().zip(paper.votes.iter().copied()));
    let further_sheets = workbooks::find(&sorted.results, options, request, &mut ledger);
    // They hold every figure, and the count needs the room.
    drop(papers);
    if sorted.warning.is_none() || request.choices.kind != DraftKind::Custom {
        saylau_checks::totals::sheets::check(&sorted.results, request, &mut ledger);
    }
    if !together {
        saylau_checks::totals::sheets::check_files(&sorted.results, &request.choices, &mut ledger);
    }
    if let Some(warning) = sorted.warning.take() {
        ledger.remark(Check::SeveralTables, warning);
    }
    if let Some(warning) = other_sheets_warning(first.open, request).filter(|_| sorted.results.len() == 1) {
        ledger.warn(Check::UncountedTable, warning);
    }
    for left_out in &sorted.left_out {
        ledger.guess(Answer::advice(left_out.clone()));
    }
    sorted.left_out.extract_if(.., |note| request.choices.decides() && sorted.doubtful.contains(note)).for_each(
        |note| {
            ledger.remark(
                Check::TakenForRepeat,
                say!("{note}; if these are two stations, give each table a column with its number"),
            );
        },
    );
    ledger.ensure_settled()?;
    sorted
        .results
        .iter()
        .filter(|_| request.purpose == Purpose::Result)
        .filter_map(without_vote)
        .for_each(|note| ledger.tell(note));
    let mut skipped: Vec<Message> = Vec::new();
    for line in opened.iter().flat_map(|open| &open.applied.left_out) {
        skipped.extend((!skipped.contains(line)).then(|| line.clone()));
    }
    sorted.left_out.extend(skipped.iter().cloned().chain(summary));
    let is_given = listed.is_some() || request.choices.answers();
    let mut plan = count_classified(sorted, exports, &ledger.caveats(Some(is_given)), request)?;
    plan.reading.lines.extend(skipped);
    offer_several_votes(&plan, &request.choices, &mut ledger);
    plan.reading.add_loose_ends(&ledger);
    Ok(Plan { listed, further_sheets, ..plan })
}

/// Names the option that may reconcile the votes with the ballots, where several seats are filled.
fn offer_several_votes(plan: &Plan, choices: &DraftChoices, ledger: &mut Ledger) {
    let mut findings = plan.count.iter().flat_map(|loaded| &loaded.findings);
    if let Some(option) = alternatives::vote_for_each_seat(choices)
        && findings.any(|finding| finding.code == Code::BoxesNotAccounted)
    {
        ledger.tell(Remark::new(&say!("{option}"), option.arguments));
    }
}

/// Counts the result tables or, if there are `exports`, counts those and uses the tables to check them.
fn count_classified(
    sorted: ClassifiedTables,
    exports: &[Export],
    caveats: &Caveats,
    request: &Request,
) -> Result<Plan, TallyError> {
    let may_have_votes = request.choices.answers() || exports.iter().all(|export| export.system == System::List);
    let unread = if may_have_votes { sorted.unread() } else { Vec::new() };
    let ClassifiedTables { results, registers, left_out, .. } = sorted;
    let choices = &request.choices;
    let mut beside: Vec<Source> =
        registers.iter().map(|(open, register)| Source::of_register(open, register.clone())).collect();
    let together = results.len() == 1 || belong_together(&results, choices);
    let (are_sheets, are_places) = (sheets::are_sheets(&results), sheets::are_places(&results, choices));
    let assumed = |left_out: &[Message], together: bool| -> Vec<Assumed> {
        let apart = match () {
            () if are_places => Some(say!("each sheet counts as a place, and the sheets are added up")),
            () if together || !have_same_choices(&results) => None,
            () => Some(say!(
                "the same choices stand in several tables; each is counted by itself, and they are not added up"
            )),
        };
        let of_results = results.iter().flat_map(|taken| {
            let lumped = taken.catch_all_note(request.hints).filter(|_| request.purpose != Purpose::Sums);
            let unplaced =
                registers.first().filter(|_| results.len() == 1).and_then(|(_, one)| one.missing_stations_note(taken));
            assumed_contests(taken, choices).into_iter().chain(unplaced).chain(taken.assumed()).chain(lumped)
        });
        apart.into_iter().chain(left_out.iter().cloned()).chain(of_results).map(Assumed::from).collect()
    };
    if !exports.is_empty() {
        beside.extend(check_sources(&results, choices)?);
        let mut plan = ballots::plan_exports(exports, &beside, &unread, &assumed(&left_out, true), request)?;
        for taken in &results {
            plan.reading.append(explain_table(taken, None, choices));
        }
        plan.tables = results.iter().map(TableReading::table_roles).collect();
        return Ok(with_registers(plan, &registers));
    }
    let attempted = |caveats: &Caveats| {
        let assumed =
            |left_out: &[Message], together| Caveats { assumed: assumed(left_out, together), ..caveats.clone() };
        let described = |together| count_in_place(&results, together, &beside, &assumed(&left_out, together), request);
        let direct = together.then(|| described(true)).flatten();
        let are_several = results.len() > 1 && !are_places;
        let is_apart = direct.is_none() && are_several;
        if is_apart {
            saylau_checks::totals::refuse_separate_counts(&results, choices)?;
        }
        let direct = direct.or_else(|| are_several.then(|| described(false))?);
        // Only a copy can turn abstentions into blank ballots. It keeps a false total, which stops it too.
        let has_false_total = results.iter().any(|taken| taken.reading.misfit.is_some());
        let counts_abstentions = |attempt: &Attempt| {
            has_abstentions(&results, request) && (!choices.answers() || attempt.draft.open.contains(&Open::Answers))
        };
        match direct {
            Some(direct) if !counts_abstentions(&direct) || (direct.has_objection() && !has_false_total) => {
                Ok((direct, is_apart))
            }
            _ => {
                let why = say!("the figures are counted from a copy, which cannot be checked against a register");
                let unused = registers.iter().map(|(open, _)| not_counted(&open.called(), &why));
                count_copy(
                    &results,
                    &assumed(&left_out.iter().cloned().chain(unused).collect::<Vec<_>>(), results.len() == 1),
                    request,
                )
                .map(|copy| (copy, are_several))
            }
        }
    };
    let (mut attempt, is_apart) = attempted(caveats)?;
    if request.purpose != Purpose::Draft {
        attempt.ensure_objection_shows()?;
    }
    // The header may mean something else, or the votes of a candidate may be missing from every row.
    let unchecked =
        results.iter().filter_map(|taken| Some((Check::UncheckedFigures.code(), taken.unchecked_warning()?)));
    let copied = results.iter().filter(|_| attempt.originals.is_some() && is_one_contest(choices));
    let empty = copied.filter_map(|taken| Some((Check::MissingFigure.code(), gaps::lost_in_copy(taken)?)));
    let apart = (is_apart && !are_sheets && may_be_parts(&results))
        .then(|| (Check::VoteSplit.code(), not_added(&results, choices)));
    let warnings: Vec<_> =
        unchecked.chain(empty.filter(|warning| !caveats.warnings.contains(warning))).chain(apart).collect();
    let mut reading = Shown::default();
    if !warnings.is_empty() && choices.decides() {
        reading.unsettled.extend(warnings.iter().map(|(_, warning)| Answer::advice(warning.clone())));
        let others = caveats.warnings.iter().filter(|other| !warnings.contains(other));
        (attempt, _) =
            attempted(&Caveats { warnings: warnings.iter().chain(others).cloned().collect(), ..caveats.clone() })?;
    }

    let counted = attempt.count.as_ref().ok();
    for taken in &results {
        reading.append(explain_table(taken, counted.filter(|_| together), choices));
    }
    let tables = results.iter().map(TableReading::table_roles).collect();
    let plan = Plan {
        reading,
        tables,
        are_tables: true,
        coded: coded_files(&results),
        originals: attempt.originals,
        ..Plan::new(attempt.draft, attempt.count)
    };
    Ok(with_registers(plan, &registers))
}

fn not_added(results: &[TableReading], choices: &DraftChoices) -> Message {
    let names = results.iter().filter_map(|taken| taken.open.files[0].path.file_stem()?.to_str());
    saylau_checks::same_choices::not_added(names.collect(), choices).text
}

/// Adds the explanation and the column roles of each register to the plan.
fn with_registers(mut plan: Plan, registers: &[(&OpenTable, Register)]) -> Plan {
    for (open, register) in registers {
        plan.reading.append(explain::register(open, register));
        plan.tables.push(TableRoles {
            file: open.key(),
            roles: register.roles(open.table.columns.len()),
            totals: Vec::new(),
        });
    }
    plan
}

/// Whether tables with different columns are parts of the same contests: the contests have titles, or the same choices,
/// or are constituencies under the law.
fn belong_together(results: &[TableReading], choices: &DraftChoices) -> bool {
    let are_sheets = TableReading::share_file(results);
    let have_titles = results.iter().flat_map(TableReading::contests).all(|contest| !contest.title.is_empty());
    let have_districts = choices.in_constituencies() && results.iter().all(|taken| taken.district().is_some());
    let are_alike = results.iter().all(|taken| taken.contests().count() == 1) && papers(results).len() == 1;
    !are_sheets && (have_titles || have_districts || are_alike)
}

fn have_same_choices(results: &[TableReading]) -> bool {
    2 * papers(results).len() <= results.iter().flat_map(TableReading::contests).count()
}
