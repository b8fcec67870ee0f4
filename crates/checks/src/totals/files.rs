//! Checks for files and sheets that are not counted, are empty or seem truncated, and for more contests than the law
//! allows.

use std::collections::BTreeSet;

use saylau_columns::cell::has_only_digits;
use saylau_draft::ask::common::{copy_invalid, count_only, is_the_runoff, leave_out};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::law::Tally;
use saylau_draft::request::{DraftChoices, DraftKind, Request, is_one_contest};
use saylau_draft::source::File;
use saylau_draft::words::choices::{has_capitals, role};
use saylau_draft::words::{file_name, sanitized, sum, whole_number};
use saylau_guess::propose::runoff::ByPlace;
use saylau_guess::propose::totals::relation::MAX_OFFERED;
use saylau_guess::propose::totals::sheets::is_summary;
use saylau_guess::propose::totals::{TableReading, reading};
use saylau_guess::state::columns::column_word;
use saylau_guess::state::{MAX_ROWS, OpenTable};
use saylau_reading::Table;
use saylau_reading::column::{Column, Kind};
use saylau_reading::grid::Class;
use saylau_reading::words::{Account, Header, Word};
use saylau_sheets::alike::fold;
use saylau_sheets::input::InputPath;
use saylau_statement::says_total;
use saylau_tally::message::{Message, say};

use super::papers::{Paper, PlaceResult};
use crate::uncounted::Uncounted;

/// A file's last figure may have lost a digit if the candidate's other figures are all at least this many times larger.
const TRUNCATION_FACTOR: u64 = 5;

/// Reports unread tables that have figures, files without rows, truncated files, and formulas saved as zero.
pub(super) fn check(
    results: &[TableReading],
    unread: &[&OpenTable],
    papers: &[Paper],
    request: &Request,
    ledger: &mut Ledger,
) {
    let decides = request.choices.decides();
    for open in unread {
        let table = &open.table;
        let cells: Vec<&str> = match table.rows() {
            0 => open.headers.iter().map(String::as_str).collect(),
            _ => table.columns.iter().map(|column| column.text(0)).collect(),
        };
        let is_header = |taken: &TableReading| {
            taken.table.head.last().is_some_and(|head| head.iter().all(|name| cells.contains(&name.as_str())))
        };
        let name = open.files[0].sheet().unwrap_or(&open.files[0].name);
        let figures = || table.of_kind(Kind::Figure).filter(|column| !column.coded());
        let has_slip = |column| decides && (0..table.rows()).any(|row| reading::is_damaged(column, row));
        let is_twin = || results.iter().any(|taken| is_damaged_twin(open, taken));
        if table.rows() <= open.files.len() && results.iter().any(is_header) {
            report_no_rows(&open.files[0], ledger);
        } else if figures().next().is_some() && !(figures().any(has_slip) && is_twin()) {
            let doubt = sanitized(&say!("“{name}” has figures, and is not counted"));
            if request.is_unreconciled() && has_deciding_invalid(open, papers) {
                ledger.doubt(Check::InvalidNotCounted, &open.called(), doubt, true, [copy_invalid()]);
            } else {
                check_votes(open, results, papers, ledger);
                ledger.warn(Check::UncountedTable, doubt);
            }
        } else if is_twin() {
            let question = say!(
                "“{name}” has the choices of the other tables, but not all its figures are numbers. Does it count?"
            );
            let correct = Answer::advice(say!("If so, correct it. If not, count without it."));
            let skip = open.files[0].sheet().map(|sheet| leave_out("sheet", sheet));
            ledger.ask(Check::UncountedTable, &open.called(), question, [correct].into_iter().chain(skip));
        } else if decides && has_figures_below_names(table) {
            let advice =
                Answer::advice(say!("If these are votes, give them one header row. If not, count without it."));
            let doubt = sanitized(&say!("“{name}” has figures, and is not counted"));
            ledger.doubt(
                Check::UncountedTable,
                &open.called(),
                doubt,
                request.choices.kind != DraftKind::Custom && request.is_unreconciled(),
                [advice],
            );
        } else if decides && results.iter().any(|taken| is_blank_twin(open, taken)) {
            ledger.warn(Check::EmptyFile, say!(
                "“{name}” has the headers of the other tables, and no votes; if it should have some, they are missing from this result"
            ));
        } else {
            check_votes(open, results, papers, ledger);
        }
    }
    for taken in results {
        let table = taken.table;
        if results.len() > 1 && decides {
            ask_about_lines(taken, ledger);
        }
        for (at, file) in taken.open.files.iter().enumerate() {
            let end = table.lines.partition_point(|line| table.place(*line).0 <= at);
            match end.checked_sub(1).filter(|row| table.place(table.lines[*row]).0 == at) {
                Some(row) => truncation_warning(taken, file, row)
                    .into_iter()
                    .for_each(|warning| ledger.warn(Check::CutOffFile, warning)),
                None if taken.open.applied.skipped.is_empty() && table.versions.is_none() && table.notes.is_empty() => {
                    report_no_rows(file, ledger);
                }
                None => {}
            }
            check_zero_formulas(taken, at, ledger);
            if let Some(cell) = decides.then(|| file.unseen().commented()).flatten() {
                ledger.remark(Check::WorkbookContent, say!(
                    "the figure in {cell} of {} has a comment, which is not read; if that corrects it, write the right figure in the cell",
                    file.public_name()
                ));
            }
        }
    }
}

/// Checks an unread table for further votes.
fn check_votes(
    open @ OpenTable { table, files, .. }: &OpenTable,
    results: &[TableReading],
    papers: &[Paper],
    ledger: &mut Ledger,
) {
    let header = table.columns.iter().map(|column| column.name.as_str()).collect();
    let rows = (0..table.rows().min(MAX_ROWS)).map(|row| table.columns.iter().map(|column| column.text(row)).collect());
    let mut uncounted = Uncounted {
        called: open.called(),
        file: &file_name(&files[0].path),
        sheet: files[0].sheet().filter(|_| results.iter().any(|taken| taken.open.files[0].path == files[0].path)),
        rows: [header].into_iter().chain(rows).collect(),
        is_whole: table.rows() <= MAX_ROWS,
        lacks_header: false,
    };
    let own = |table: &Table| table.columns.len() - usize::from(table.file_column().is_some());
    let lacks_header = !table.head.iter().flatten().any(|cell| cell.contains(char::is_alphabetic));
    if let Some(taken) = results.iter().find(|taken| lacks_header && own(taken.table) == own(table)) {
        uncounted.borrow_header(&taken.open.headers);
    }
    let tallies: Vec<Tally> = papers.iter().map(|paper| Tally::clone(paper)).collect();
    let columns = results.iter().flat_map(|taken| &taken.table.columns);
    let labels = columns.flat_map(|column| {
        let cells = column.texts.iter().filter(|_| column.kind == Kind::Text || column.header == Some(Header::Place));
        cells.map(AsRef::as_ref).chain([column.name.as_str()])
    });
    let has_all = results.iter().map(reading::label).any(|label| is_summary(&label) || Word::Stage.is_in(&label));
    uncounted.check(&tallies, |name| has_all || labels.clone().any(|label| fold(label) == fold(name)), ledger);
}

/// Whether several figures stand right below names, as they do in stacked tables that each have their own header.
fn has_figures_below_names(table: &Table) -> bool {
    let is_result = |column: &Column, row: usize| {
        let name = column.text(row - 1);
        whole_number(column.text(row)).is_some() && has_capitals(name) && name.contains(char::is_alphabetic)
    };
    let rows =
        (1..table.rows()).filter(|row| table.columns.iter().filter(|column| is_result(column, *row)).count() > 1);
    rows.count() > 1
}

/// Whether an unread table has invalid ballots that the votes lack, and on which an outcome depends.
fn has_deciding_invalid(OpenTable { table, .. }: &OpenTable, papers: &[Paper]) -> bool {
    let is_total = |row: &usize| table.columns.iter().any(|column| says_total(column.text(*row)));
    let places = || (0..table.rows()).filter(|row| !is_total(row));
    let invalid = sum(table.counting(Account::Invalid).flat_map(|column| places().map(|row| column.number(row))));
    papers.iter().any(|paper| paper.invalid == 0 && paper.depends_on_invalid(invalid))
}

/// Asks about a sheet whose only choice is "against all". Its candidates are on another one.
fn ask_about_lines(taken: &TableReading, ledger: &mut Ledger) {
    let mut options = taken.reading.options();
    if let (Some(sheet), Some((_, only, _)), None) = (taken.open.files[0].sheet(), options.next(), options.next())
        && role(only) == Some("against-all")
    {
        let question = say!("The sheet “{sheet}” has “{only}” and no candidates. Do its figures count?");
        let advice =
            Answer::advice(say!("If so, move this line below the candidates, with its figure under their votes."));
        ledger.ask(Check::UncountedTable, &taken.open.called(), question, [advice, leave_out("sheet", sheet)]);
    }
}

/// Whether an unread table has the choices of a counted one in the same column, and some figures where that has votes.
fn is_damaged_twin(open: &OpenTable, taken: &TableReading) -> bool {
    let (columns, roles) = (&open.table.columns, &taken.reading.roles);
    let (&[labels], &[votes, ..]) = (&roles.choices[..], &roles.votes[..]) else { return false };
    let (Some(labels), Some(votes)) = (columns.get(labels), columns.get(votes)) else { return false };
    let has_label = |name: &str| labels.name == name || labels.texts.iter().any(|text| **text == *name);
    taken.reading.options().filter(|(_, name, _)| has_label(name)).count() > 1
        && (open.headers == taken.open.headers || taken.table.head.is_empty() || taken.open.is_rearranged)
        && (votes.kind != Kind::Figure || (0..open.table.rows()).any(|row| reading::is_damaged(votes, row)))
        && votes.texts.iter().any(|text| whole_number(text).is_some())
}

/// Whether an unread table has the headers of a counted one, and nothing where that has votes.
fn is_blank_twin(open: &OpenTable, taken: &TableReading) -> bool {
    let roles = &taken.reading.roles;
    let votes = if taken.is_wide() { &roles.choices } else { &roles.votes };
    open.headers == taken.open.headers
        && !votes.is_empty()
        && votes.iter().all(|at| open.table.columns.get(*at).is_some_and(|column| column.kind == Kind::Empty))
}

fn report_no_rows(file: &File, ledger: &mut Ledger) {
    if let Some(sheet) = file.sheet() {
        ledger.warn(Check::EmptyFile, say!("the sheet “{sheet}” has a header and no rows"));
    } else {
        let way = Answer::advice(say!("If so, get the whole file. If not, count without it."));
        let skip = leave_out("file", &file.path.file_stem().unwrap_or_default().to_string_lossy());
        ledger.ask(
            Check::EmptyFile,
            &file.path.display().to_string(),
            say!("The file has a header and no rows. Are they lost?"),
            [way, skip],
        );
    }
}

/// A warning if `file` seems truncated: it lacks a final newline, and ends in a far too small figure or in the first
/// cell of a new row. `last` is the index of its last row.
fn truncation_warning(taken: &TableReading, file: &File, last: usize) -> Option<Message> {
    let (table, roles) = (taken.table, &taken.reading.roles);
    if !file.lacks_line_end || table.turned || file.worksheet().is_some() {
        return None;
    }
    let line = table.lines[last];
    let below =
        table.others.iter().map(|(other, _)| *other).filter(|other| table.place(*other).0 == table.place(line).0);
    let end = taken.open.rows(below.chain([line]).max()).pop_last()?.1.text;
    let is_begun = table.others.contains(&(line + 1, Class::Note))
        && (has_only_digits(&end) || table.columns[0].texts.iter().any(|text| text.starts_with(&end)));
    let votes = &table.columns[*roles.votes.last().or(roles.choices.last())?];
    let is_same = |row: &usize| {
        taken.is_wide() || table.at(&roles.choices).iter().all(|name| name.name_code(*row) == name.name_code(last))
    };
    let fewest = (0..table.rows()).filter(|row| *row != last).filter(is_same).map(|row| votes.number(row)).min();
    let is_short = end.rsplit(char::from(file.delimiter)).next() == Some(votes.text(last))
        && fewest.is_some_and(|fewest| (1..=fewest / TRUNCATION_FACTOR).contains(&votes.number(last)));
    (is_begun || is_short)
        .then(|| sanitized(&say!("{} may be cut short: it ends in “{end}”, without a line end", file.name)))
}

/// Reports vote cells in the table's file number `at` that are formulas saved with the value zero.
fn check_zero_formulas(taken: &TableReading, at: usize, ledger: &mut Ledger) {
    let (table, file, roles) = (taken.table, &taken.open.files[at], &taken.reading.roles);
    let is_total = |line: u64| taken.reading.classes.contains(&(line, Class::Total));
    let votes = if taken.is_wide() { &roles.choices } else { &roles.votes };
    let first = file.cut.as_ref().and_then(|table| u32::try_from(table.column).ok()).unwrap_or(0);
    let holds_votes = |row: u32, column: u32| {
        let Some(column) = column.checked_sub(first) else { return false };
        let line = table.files[at].before + u64::from(if table.turned { column } else { row }) + 1;
        // In a transposed table, columns correspond only roughly to the lines of the file.
        table.lines.binary_search(&line).is_ok()
            && !is_total(line)
            && (table.turned || votes.contains(&(column as usize)))
    };
    match file.unseen().saved_as_zero(holds_votes) {
        Some(said) if table.turned => ledger.warn(Check::WorkbookContent, said),
        Some(said) => {
            let way = Answer::advice(say!(
                "Open the workbook in a spreadsheet program, have it calculate them, and save it."
            ));
            ledger.ask(
                Check::WorkbookContent,
                &file.path.display().to_string(),
                say!("{said}, in the place of votes."),
                [way],
            );
        }
        None => {}
    }
}

/// Asks which contest is meant if the tables hold several but the election has only one, as for a president or national
/// party lists.
pub(super) fn check_single_contest(
    results: &[TableReading],
    together: bool,
    choices: &DraftChoices,
    ledger: &mut Ledger,
) {
    let mut titles: Vec<&str> =
        results.iter().flat_map(TableReading::contests).map(|contest| contest.title.as_str()).collect();
    if together {
        titles.sort_unstable();
        titles.dedup();
    }
    if !is_one_contest(choices) || titles.len() < 2 {
        return;
    }
    let mut ways: Vec<Answer> = if together {
        titles.iter().filter(|title| !title.is_empty()).map(|title| count_only("contest", title)).collect()
    } else if TableReading::share_file(results) {
        let names =
            |taken: &TableReading| taken.reading.options().map(|(_, name, _)| name.clone()).collect::<BTreeSet<_>>();
        let is_odd = |taken: &&TableReading| {
            results.len() > 2 && results.iter().filter(|other| names(other) == names(taken)).count() == 1
        };
        let odd = results.iter().filter(is_odd).map(|taken| leave_out("sheet", &reading::label(taken)));
        odd.take(MAX_OFFERED / 2)
            .chain(results.iter().map(|taken| count_only("sheet", &reading::label(taken))))
            .collect()
    } else {
        Vec::new()
    };
    ways.truncate(MAX_OFFERED);
    let apart: Vec<String> =
        results[0].reading.roles.contests.iter().map(|at| column_word(results[0].open, *at)).collect();
    ways.push(if together && !apart.is_empty() {
        Answer::new([Argument::column("place", apart.join(","))], say!("they are places of one election"))
    } else {
        Answer::advice(say!("To add tables up, save each as a file, with the same candidates under the same names."))
    });
    let question = say!("The tables hold {} separate votes, and this election has one. Which is meant?", titles.len());
    ledger.ask(Check::WhichVote, &results[0].open.called(), question, ways);
}

/// Asks whether one of two files is a runoff: it has just two of the other's candidates, for the same places. Otherwise
/// both rounds would be added up. Returns whether it asked.
pub(super) fn ask_about_runoff<'p>(paper: &Paper<'p>, choices: &DraftChoices, ledger: &mut Ledger) -> bool {
    let may_follow = choices.kind == DraftKind::President || choices.kind.in_constituencies();
    let path = |place: &PlaceResult<'p>| &place.taken.open.files[place.line().0].path;
    let paths: BTreeSet<&InputPath> = paper.places.iter().filter(|_| may_follow).map(path).collect();
    let is_runoff = |second: &&&InputPath| {
        let figures = paper.places.iter().flat_map(|place| place.figures.iter().map(move |figure| (place, figure)));
        let named = figures.filter(|(_, figure)| role(paper.names[figure.name]).is_none());
        let votes = named.map(|(place, own)| (path(place) == **second, place.station(), own.name, own.votes));
        votes.collect::<ByPlace<_>>().is_listed()
    };
    let Some(second) = paths.iter().filter(|_| paths.len() == 2).find(is_runoff) else { return false };
    let (second, zeros) = (
        &second.display().to_string(),
        say!("If not, give it a row for each candidate, with 0 for those without votes."),
    );
    let question = say!("It has only two of the candidates of the other file. Is it the second round?");
    ledger.ask(Check::PossibleRunoff, second, question, [is_the_runoff(second), Answer::advice(zeros)]);
    true
}
