//! Names the remedies that concern a whole file, when a question or an objection of the engine stops the count.

use saylau_draft::amend::{Plan, is_blocked};
use saylau_draft::ask::common::{add_up, count_apart, leave_out, may_be_summary, save_sheets};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger, Question, Remark, Sign, TallyError};
use saylau_draft::request::columns::HEADER;
use saylau_draft::request::{Purpose, Request};
use saylau_draft::source::{Head, files, wanted};
use saylau_draft::words::{padded, quoted_names};
use saylau_guess::propose::totals::sheets::is_summary;
use saylau_sheets::error::{Error, ErrorKind};
use saylau_statement::Open;
use saylau_statement::compile::visible;
use saylau_tally::finding::{Code, Severity};
use saylau_tally::message::say;

use super::classify::has_minutes;
use super::parts::unlike;

/// Adds to a question the answer for unlike files, and to one about the reading those for a summary and for uneven rows.
pub(super) fn for_question(error: TallyError, request: &Request) -> TallyError {
    let error = match error {
        TallyError::File(error) if error.kind() == ErrorKind::ColumnMissing => {
            return about_layouts(request).unwrap_or(TallyError::File(error));
        }
        TallyError::File(error) if request.choices.decides() && request.look.sheet.is_none() => {
            return about_sheets(&error, request).unwrap_or(TallyError::File(error));
        }
        TallyError::Draft(error @ DraftError::Asked(_)) => error,
        other => return other,
    };
    let is_offered =
        error.questions().iter().flat_map(Question::answers).any(|way| way.arguments == add_up().arguments);

    let mut ways = Vec::new();
    if !is_offered && !error.is_about_rows() {
        ways = unlike::answers(request).unwrap_or_else(|| {
            vec![Answer::advice(say!("If the files are parts of one vote, add --column station=file"))]
        });
    }
    ways.extend(each_column_a_motion(request));
    if error.has_readings() {
        let head = |path| Head::open(&path, &wanted("", &request.look).ok()?).ok()?;
        let uneven = files::expand(request.paths).into_iter().flatten().filter_map(head).find(Head::is_uneven);
        ways.extend(summary(request, is_summary).map(|name| leave_out("file", &name)));
        ways.extend(uneven.as_ref().map(make_even));
    }
    error.offering(&ways).into()
}

/// The answer for a file that can be read with a motion in each column, and is not yet.
fn each_column_a_motion(request @ Request { paths, choices, .. }: &Request) -> Option<Answer> {
    let is_open = choices.answers() && choices.reading.is_none() && choices.told().all(|told| told.names_files());
    let fits = |path| has_minutes(path, true, request);
    paths.iter().find(|path| is_open && fits(path) && !has_minutes(path, false, request))?;
    let option = Argument::column("contest", HEADER);
    // Only where each file is read alone can the option hold for some of them.
    Some(if paths.iter().all(fits) || choices.has_sheet_for_each_station() {
        Answer::new([option], say!("each column is a motion of its own"))
    } else {
        Answer::new(
            [vec![option], add_up().arguments].concat(),
            say!("each column is a motion of its own, and the files are added up"),
        )
    })
}

fn make_even(head: &Head) -> Answer {
    Answer::advice(say!(
        "The rows of {} differ in length. If no cell is lost, save it from a spreadsheet, which makes them even.",
        visible(&head.name())
    ))
}

/// The question about the sheets of one of several workbooks, if that `error` could not choose between them.
fn about_sheets(error: &Error, request: &Request) -> Option<TallyError> {
    let (names @ [_, _, ..], [_, _, ..]) = (error.sheets_meant(), &files::expand(request.paths).ok()?[..]) else {
        return None;
    };
    let ways = unlike::all_sheets(request).into_iter().chain([save_sheets(), count_apart()]);
    Some(
        DraftError::ask(
            Check::SeveralTables,
            error.file().to_owned(),
            Sign::Tables.question(&quoted_names(names)),
            ways,
        )
        .into(),
    )
}

/// The question about files that can only be read each alone.
fn about_layouts(request: &Request) -> Option<TallyError> {
    let ways = unlike::answers(request).filter(|ways| !ways.is_empty())?;
    Some(
        DraftError::ask(
            Check::UnlikeFiles,
            request.paths[0].display().to_string(),
            say!("The files have different layouts. Are they parts of one vote?"),
            ways,
        )
        .into(),
    )
}

/// Says what to do if a summary is added to its parts, or if further votes are left out or only compared with the ballots.
pub(super) fn for_objections(plan: &mut Plan, request: &Request) -> Result<(), TallyError> {
    let Some(loaded) = plan.count.as_ref().ok().filter(|_| !plan.draft.open.contains(&Open::Answers)) else {
        return (request.purpose != Purpose::Draft).then(|| about_layouts(request)).flatten().map_or(Ok(()), Err);
    };
    let is_stopped_by = |code: Code| {
        loaded.findings.iter().any(|finding| finding.severity == Severity::Blocking && finding.code == code)
    };
    let is_sum = |name: &str| {
        let sums = loaded.findings.iter().filter(|finding| finding.code == Code::StationSumOfOthers);
        sums.filter_map(|finding| finding.station.as_ref())
            .any(|station| padded(station.as_str()).ends_with(&padded(name)))
    };
    let mut ledger = Ledger::default();
    if [Code::StationSumOfOthers, Code::TotalNotOfRows, Code::FigureRepeated].into_iter().any(is_stopped_by)
        && let Some(name) = summary(request, is_summary).or_else(|| summary(request, is_sum))
    {
        ledger.tell(may_be_summary(&name));
    }
    let lacks_file = || files::expand(request.paths).is_ok_and(|given| plan.draft.files.len() < given.len());
    if is_blocked(loaded) || (request.filters.is_empty() && lacks_file()) {
        let mut options = unlike::answers(request).unwrap_or_default();
        let is_one = matches!(&loaded.election.contests[..], [only] if only.constituencies.len() == 1);
        if is_one && plan.are_tables && !lacks_file() && !is_stopped_by(Code::CheckDiffers) {
            options.retain(|option| option.arguments != add_up().arguments);
        }
        if options.is_empty() && is_stopped_by(Code::CheckDiffers) {
            ledger.tell(say!("If the totals are further votes, count the ballots alone, type their sums into a second such table, and give both tables."));
        }
        for option in options {
            ledger.tell(Remark::new(&say!("{option}"), option.arguments));
        }
    }
    plan.reading.add_loose_ends(&ledger);
    Ok(())
}

/// Says what to do if one of so many `tables` of marks lacks a candidate of another.
pub(super) fn for_missing_marks<T>(count: Result<T, Error>, tables: usize) -> Result<T, Error> {
    match count {
        Err(error) if tables > 1 && error.kind() == ErrorKind::ColumnMissing => {
            Err(error.help(say!("give every file a column for each candidate, under the same name")))
        }
        other => other,
    }
}

/// The only one of several files that is named as a summary, unless it is left out.
fn summary(request: &Request, is_summary: impl Fn(&str) -> bool) -> Option<String> {
    let paths = files::expand(request.paths).ok().filter(|paths| paths.len() > 2)?;
    let counted = paths.iter().filter(|path| !request.filters.iter().any(|filter| filter.skips_file(path)));
    let mut names = counted.filter_map(|path| path.file_stem()?.to_str()).filter(|name| is_summary(name));
    names.next().filter(|_| names.next().is_none()).map(str::to_owned)
}
