//! Says whether a sheet with several tables is counted by these or as a whole, and asks how they belong together.

use saylau_columns::words::is_signature;
use saylau_draft::ask::common::{add_up, each_sheet_alone};
use saylau_draft::ask::doubt::{added_up, kept_apart};
use saylau_draft::ask::{Argument, Check, DraftError, Remark, Sign, TallyError};
use saylau_draft::request::{DraftChoices, DraftKind, Request};
use saylau_draft::source::File;
use saylau_draft::words::votes::{has_office, office, sounds_like_motion};
use saylau_draft::words::{has, quoted_names};
use saylau_guess::propose::totals::reading::label;
use saylau_guess::propose::totals::relation::{are_explained, ways_to_count};
use saylau_guess::propose::totals::sheets::{are_places, by_candidates};
use saylau_guess::propose::totals::{self, TableReading};
use saylau_guess::propose::typed_lists;
use saylau_guess::propose::vote_names::name_different_votes;
use saylau_guess::state::rows::RowOptions;
use saylau_guess::state::{OpenFiles, OpenTable};
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;

use super::classify::{ClassifiedTables, classify_sheets};
use super::reading::choose_reading;
use crate::plan::compare::{Agreement, Figures};

/// Whether an option speaks of these `sheets`, so that they count whatever else it takes.
pub(super) fn are_meant(sheets: &[File], request: &Request) -> bool {
    let is_named = |title: &str| {
        request.look.sheet == Some(title)
            || request.sheets.iter().any(|sheet| sheet == title)
            || request.filters.iter().any(|filter| filter.skips_sheet(title))
    };
    request.choices.names_sheets()
        || sheets.iter().filter_map(|file| file.cut.as_ref()).any(|table| is_named(&table.title))
}

/// Whether some rows do not fit the `whole` sheet as one table. They may be the titles of its sections.
pub(super) fn has_misfits(whole: &OpenFiles) -> bool {
    whole.tables.iter().flat_map(|open| &open.table.others).any(|(_, class)| matches!(class, Class::SetAside(_)))
}

/// Whether the `whole` sheet has the title of one of its later `sections` among its names, or passes over titles that
/// name different votes.
pub(super) fn mistakes_titles(whole: &OpenFiles, sections: &[File], choices: &DraftChoices) -> bool {
    let titles: Vec<String> = sections.iter().filter_map(File::sheet).map(str::to_owned).collect();
    let is_among_names = |column: &Column| {
        let has = |title: &String| column.texts.iter().any(|text| **text == **title);
        column.kind == Kind::Text && !has(&titles[0]) && titles[1..].iter().any(has)
    };
    let has_all = |column: &Column| column.distinct == titles.len();
    let name_votes = || name_different_votes(&titles, choices) || may_name_votes(&titles, choices);
    whole.tables.iter().any(|OpenTable { table, applied, .. }| {
        let loses_titles = applied.filtered.is_empty() && !table.title_column().is_some_and(has_all);
        table.columns.iter().any(is_among_names) || (loses_titles && name_votes())
    })
}

/// Whether some `titles` of a society's tables are worded as motions, or most have a word for an office or an election.
fn may_name_votes(titles: &[String], choices: &DraftChoices) -> bool {
    let elections = titles.iter().filter(|title| has_office(title) || has(title, "election"));
    choices.kind == DraftKind::Custom
        && if choices.answers() {
            titles.iter().any(|title| sounds_like_motion(title))
        } else {
            2 * elections.count() > titles.len()
        }
}

/// Whether the `tables` are titled as motions, or each has its own candidates below an office or the title of one who
/// signs.
pub(super) fn may_be_votes(tables: &[TableReading], choices: &DraftChoices) -> bool {
    let titles: Vec<String> = tables.iter().map(label).collect();
    (choices.answers() || by_candidates(tables).len() == tables.len())
        && !titles.iter().any(|title| has(title, "continued"))
        && (may_name_votes(&titles, choices)
            || titles.iter().all(|title| office(title).is_some() || is_signature(title) || has(title, "teller")))
}

/// The readings of the `cut` tables, if each holds totals beyond doubt, and no option says where the votes are in the
/// whole sheet. `--strict` has to be told that of any table.
pub(super) fn proposed<'t>(cut: &'t OpenFiles, request: &Request) -> Option<ClassifiedTables<'t>> {
    let choices = &request.choices;
    if choices.picks_one_sheet() || (choices.describe_votes() && !request.is_strict) {
        return None;
    }
    RowOptions::from_request(request).ensure_matched(&cut.tables.iter().collect::<Vec<_>>()).ok()?;
    let sorted = classify_sheets(cut, choices).ok()??;
    let are_totals = |TableReading { open, table, reading, .. }: &TableReading| {
        !reading.facts.ballots && !typed_lists::are_marks(table, &totals::read(open, choices).verdict)
    };
    sorted.results.iter().all(are_totals).then_some(sorted)
}

/// To leave out one table says nothing of how the others belong together.
pub(super) fn ensure_rest_is_explained(cut: &OpenFiles, request: &Request) -> Result<(), TallyError> {
    let is_open = cut.tables.len() > 1 && request.sheets.is_empty() && !request.choices.names_sheets();
    let rest = is_open.then(|| proposed(cut, request)).flatten();
    rest.map_or(Ok(()), |rest| assumption(&rest.results, None, request).map(drop))
}

/// The option that is taken for granted, with its warning; `None` if the titles and figures of the `tables` say how they
/// belong together. Otherwise it is a question, unless the `whole` sheet has the same figures as one table.
pub(super) fn assumption(
    tables: &[TableReading],
    whole: Option<&OpenFiles>,
    request: &Request,
) -> Result<Option<(Vec<Argument>, Remark)>, TallyError> {
    let choices = &request.choices;
    if are_explained(tables, choices) {
        return Ok(None);
    }
    let whole = whole.and_then(|whole| whole.tables.first());
    let whole = whole.and_then(|open| choose_reading(open, totals::read(open, choices), choices).ok());
    let is_complete = |whole: &TableReading| {
        whole.set_aside().is_empty() && whole.has_invalid() == tables.iter().any(TableReading::has_invalid)
    };
    let whole = whole.filter(is_complete).map(|whole| Figures::of_tables(&[whole], false));
    let agrees = |together| {
        whole.as_ref().is_some_and(|whole| whole.compare(&Figures::of_tables(tables, together)) == Agreement::Same)
    };
    let labels: Vec<String> = tables.iter().map(label).collect();
    let names = quoted_names(&labels);
    let (adds_up, assumed, warning) = if agrees(false) {
        (false, each_sheet_alone(), kept_apart(&names, &add_up().arguments))
    } else if agrees(true) {
        (true, add_up(), added_up(&names, &each_sheet_alone().arguments))
    } else {
        let question = Sign::Tables.question(&names);
        let last = &tables[tables.len() - 1];
        let line = last.table.head_line.filter(|_| !last.table.turned).map(|line| format!(":{line}"));
        return Err(DraftError::ask(
            Check::SeveralTables,
            last.open.called() + &line.unwrap_or_default(),
            question,
            ways_to_count(tables, choices),
        )
        .into());
    };
    // An option answers the questions of later checks too, so none is added without need.
    let options = if are_places(tables, choices) == adds_up { Vec::new() } else { assumed.arguments };
    Ok(Some((options, warning)))
}
