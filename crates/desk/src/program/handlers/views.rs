//! Renders the pages.

use std::cell::Cell;

use saylau_i18n::tr;
use saylau_record::result_file::result_file;
use saylau_report::{compare, protocol_page, render_comparison};
use saylau_tally::text::Id;

use super::{Context, HTML, Notice, TEXT, frame, html, session, sheet, station};
use crate::folder;
use crate::night::{Action, Error, Figures, Person, SheetId};
use crate::pages::board::Board;
use crate::pages::close::{Blocker, Close};
use crate::pages::correct::Correct;
use crate::pages::count::{Audience, CountPage};
use crate::pages::log::Log;
use crate::pages::setup::Setup;
use crate::pages::sheet::SheetPage;
use crate::pages::stations::{Blank, Stations};
use crate::pages::typing::{Choose, Draft, EntryForm, LINE, Receive};
use crate::pages::{Fields, Frame, People, PersonRow};
use crate::program::access::new_secret;
use crate::program::desk::{Desk, Failure};
use crate::program::request::Response;
use crate::route::Page;

/// The policy for result documents, which isolates their own styles and scripts from the desk.
const SANDBOX: &str = "sandbox allow-scripts allow-downloads allow-modals allow-popups";

/// Renders a page. If that fails or is not allowed, renders the board with the reason.
pub(super) fn page(context: &Context, page: Page, notice: Option<Notice>) -> Result<Response, Failure> {
    if context.desk.night.definition().is_none() {
        return setup(context, notice, Vec::new());
    }
    try_page(context, page, notice).or_else(|failure| {
        let status = if matches!(failure, Failure::Refused(_)) { 200 } else { 500 };
        Ok(Response { status, ..board(context, Some(Notice::error(&failure, context.words)))? })
    })
}

fn try_page(context: &Context, page: Page, notice: Option<Notice>) -> Result<Response, Failure> {
    let night = &context.desk.night;
    if context.person.role < page.min_role() {
        return Err(Error::Forbidden.into());
    }
    if matches!(page, Page::Protocol | Page::Pdf) {
        night.check_signable()?;
    }
    match page {
        Page::Board => board(context, notice),
        Page::Count => {
            let count = context.desk.count(Audience::Commission, context.words);
            html(&CountPage { frame: page_frame(context, notice), count })
        }
        Page::Receive => receive(context, notice),
        Page::Type => typing(context, notice),
        Page::Sheet => {
            let sheet = sheet(context.fields)?;
            let page =
                SheetPage::new(page_frame(context, notice), night, &sheet, new_secret()?, context.desk.store.now()?);
            html(&page.ok_or(Error::UnknownSheet)?)
        }
        Page::Setup if !night.has_papers() => setup(context, notice, Vec::new()),
        Page::Setup => Err(Error::AlreadySetUp.into()),
        Page::Stations => stations(context, notice, Vec::new()),
        Page::Blank => {
            let definition = night.definition().ok_or(Error::NotSetUp)?;
            let only = station(definition, context.fields.get("station")).map(|station| &station.id).ok();
            let page =
                Blank::new(page_frame(context, notice), definition, |one| only.is_none_or(|only| *only == one.id));
            html(&page)
        }
        Page::Close => close(context, notice, context.desk.open_questions(context.fields, context.words.language())),
        Page::Correct => correct(context, notice, Default::default()),
        Page::Protocol => {
            let page = protocol_page(&context.desk.result(night.records().len()), context.words.language())?;
            Ok(Response { policy: SANDBOX, ..Response::new(200, HTML, page) })
        }
        Page::People => people(context, notice, &[]),
        Page::Slips => match &context.desk.slips {
            Some((issuer, slips)) if session(context.desk, context.request).as_ref() == Some(issuer) => {
                people(context, notice, slips)
            }
            _ => people(
                context,
                notice.or(Some(Notice { text: tr!(context.words, "desk-slips-gone"), is_error: false })),
                &[],
            ),
        },
        Page::Log => {
            let events = context.desk.store.events()?;
            html(&Log::new(page_frame(context, notice), night, &events))
        }
        Page::Pdf => Ok(Response::new(200, "application/pdf", context.desk.protocol(context.words.language())?)),
        Page::Changes if night.records().len() < 2 => Err(Error::NoEarlierResult.into()),
        Page::Changes => {
            let results = night.records().len();
            let both = compare(&context.desk.result(results - 1), &context.desk.result(results))?;
            let text = render_comparison(&both, context.words.language());
            Ok(Response::new(200, TEXT, text))
        }
        Page::Result(name) => Ok(result_file_response(context, name)),
        Page::Unknown => Ok(not_found(context)),
    }
}

fn page_frame<'a>(context: &Context<'a>, notice: Option<Notice>) -> Frame<'a> {
    frame(context.desk, context.request, context.words, Some(context.person), notice)
}

fn not_found(context: &Context) -> Response {
    Response::new(404, TEXT, tr!(context.words, "desk-page-not-found"))
}

/// Returns `true` if the folder has an election that was not created with the setup form.
pub(super) fn is_made_by_hand(desk: &Desk) -> Result<bool, Failure> {
    Ok(folder::has_election(&desk.folder) && desk.store.saved_setup()?.is_none())
}

/// Renders the setup form with the submitted or the saved input.
pub(super) fn setup(context: &Context, notice: Option<Notice>, errors: Vec<String>) -> Result<Response, Failure> {
    let desk = context.desk;
    let mut typed = Fields(context.fields.0.clone());
    if !typed.has("title") && desk.night.definition().is_some() {
        let draft = desk.store.saved_setup()?.and_then(|typed| serde_json::from_str(&typed).ok());
        typed = draft.map_or(typed, Fields);
    }
    if typed.get("date").is_empty() {
        typed.0.push(("date".to_owned(), desk.store.now()?.date().to_string()));
    }
    let (request_id, known) = (new_secret()?, is_made_by_hand(desk)?);
    let page = Setup { frame: page_frame(context, notice), request_id, known, typed, errors };
    html(&page)
}

/// Renders the Stations page with the errors in the submitted stations.
pub(super) fn stations(context: &Context, notice: Option<Notice>, errors: Vec<String>) -> Result<Response, Failure> {
    let (typed, request_id) = (context.fields.get("stations"), request_ids()?);
    let page = Stations::new(page_frame(context, notice), &context.desk.night, typed, errors, request_id);
    html(&page)
}

fn board(context: &Context, notice: Option<Notice>) -> Result<Response, Failure> {
    let page = Board::new(page_frame(context, notice), &context.desk.night, context.person, context.fields);
    html(&page)
}

fn receive(context: &Context, notice: Option<Notice>) -> Result<Response, Failure> {
    let definition = context.desk.night.definition().ok_or(Error::NotSetUp)?;
    let number = context.fields.get("station");
    let (station, notice) = match station(definition, number) {
        Ok(station) => (Some(station), notice),
        Err(_) if number.is_empty() => (None, notice),
        Err(error) => (None, Some(Notice::error(&error.into(), context.words))),
    };
    let page = Receive::new(page_frame(context, notice), &context.desk.night, station, new_secret()?);
    html(&page)
}

/// Renders the entry form for a station, or a choice if several of its sheets need an entry.
fn typing(context: &Context, notice: Option<Notice>) -> Result<Response, Failure> {
    let night = &context.desk.night;
    let definition = night.definition().ok_or(Error::NotSetUp)?;
    let station = station(definition, context.fields.get("station"))?;
    let contest = context.fields.get("contest");
    let sheets = definition.contests_at(station).filter(|one| contest.is_empty() || one.id.as_str() == contest);
    let sheets = sheets.map(|one| SheetId { station: station.id.clone(), contest: one.id.clone() });
    let (waiting, others): (Vec<SheetId>, Vec<SheetId>) =
        sheets.partition(|sheet| night.can_type(&context.person.id, sheet));
    match (waiting.as_slice(), others.first()) {
        ([sheet], _) => {
            let saved_input = saved_input(context, sheet)?;
            entry_form(context, sheet, Draft { typed: &saved_input, text: String::new(), seen: String::new() }, notice)
        }
        ([], None) => Err(Error::UnknownSheet.into()),
        // Validate an empty entry to find out why the user cannot type this sheet.
        ([], Some(_)) if notice.is_some() => board(context, notice),
        ([], Some(other)) => {
            let paper = night.sheets().get(other).map_or(0, |sheet| sheet.papers.len());
            let empty_entry = Action::Enter { sheet: other.clone(), paper, figures: Figures::new() };
            let why = night.decide(&context.person.id, context.desk.store.now()?, empty_entry).err();
            Err(why.unwrap_or(Error::NotReceived).into())
        }
        (several, _) => {
            let page = Choose::new(page_frame(context, notice), night, station, several);
            html(&page)
        }
    }
}

/// Renders the entry form with earlier input.
pub(super) fn entry_form(
    context: &Context,
    sheet: &SheetId,
    draft: Draft,
    notice: Option<Notice>,
) -> Result<Response, Failure> {
    // Reuse the request ID, so that the entry counts once even if a response was lost.
    let request_id = match context.fields.get("request") {
        "" => new_secret()?,
        request_id => request_id.to_owned(),
    };
    let page = EntryForm::new(page_frame(context, notice), &context.desk.night, sheet, draft, request_id);
    html(&page.ok_or(Error::UnknownSheet)?)
}

/// Returns the user's input for a sheet, from the rejected form or else from the saved draft.
fn saved_input(context: &Context, sheet: &SheetId) -> Result<Fields, Failure> {
    let here = typed_lines(context.fields);
    if !here.is_empty() {
        return Ok(Fields(here));
    }
    let paper = context.desk.night.sheets().get(sheet).map_or(0, |sheet| sheet.papers.len());
    let draft = context.desk.store.draft(&context.person.id, sheet, paper)?;
    Ok(Fields(draft.and_then(|draft| serde_json::from_str(&draft).ok()).unwrap_or_default()))
}

/// Returns the fields that hold protocol lines.
pub(super) fn typed_lines(typed: &Fields) -> Vec<(String, String)> {
    typed.0.iter().filter(|(name, _)| name.starts_with(LINE)).cloned().collect()
}

/// Returns a generator of distinct request IDs for the forms of one page.
fn request_ids() -> Result<impl Fn() -> String, Failure> {
    let (page, next) = (new_secret()?, Cell::new(0_usize));
    Ok(move || format!("{page}-{}", next.replace(next.get() + 1)))
}

/// Renders the Close page.
pub(super) fn close(context: &Context, notice: Option<Notice>, blockers: Vec<Blocker>) -> Result<Response, Failure> {
    let desk = context.desk;
    let (count, warnings) = desk.count_with_warnings(context.words);
    let result = (blockers, desk.last_result());
    let page = Close::new(page_frame(context, notice), &desk.night, warnings, result, context.fields, request_ids()?);
    html(
        &page.with_count(count, desk.figures_digest()).marking_void(&folder::void_decisions(&desk.folder, &desk.night)),
    )
}

/// Renders the corrections. `warnings` has the anomalies that a new one would introduce.
pub(super) fn correct(
    context: &Context,
    notice: Option<Notice>,
    warnings: (String, String),
) -> Result<Response, Failure> {
    let definition = context.desk.night.definition().ok_or(Error::NotSetUp)?;
    let number = context.fields.get("station");
    let contest = match (context.fields.get("contest"), definition.election.contests.first()) {
        ("", Some(first)) => Some(first.id.clone()),
        (contest, _) => Id::new(contest).ok(),
    };
    let (station, notice) = match station(definition, number) {
        Ok(station) => (Some(station.id.clone()), notice),
        Err(_) if number.is_empty() => (None, notice),
        Err(error) => (None, Some(Notice::error(&error.into(), context.words))),
    };
    let sheet = station.zip(contest).map(|(station, contest)| SheetId { station, contest });
    let request_id = request_ids()?;
    let (night, typed) = (&context.desk.night, (context.fields, warnings));
    let page = Correct::new(page_frame(context, notice), night, context.person, sheet.as_ref(), typed, request_id);
    html(&page)
}

fn people(context: &Context, notice: Option<Notice>, slips: &[(Person, String)]) -> Result<Response, Failure> {
    let people = context.desk.night.people().iter().map(|person| PersonRow::new(person, context.words));
    let page = People {
        frame: page_frame(context, notice),
        request_id: new_secret()?,
        people: people.collect(),
        slips: slips.iter().map(|(person, code)| (PersonRow::new(person, context.words), code.clone())).collect(),
        address: context.desk.address.clone(),
        may_edit_setup: !context.desk.night.has_papers(),
    };
    html(&page)
}

/// Serves a file of the last result.
fn result_file_response(context: &Context, name: &str) -> Response {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-'));
    let folder = context.desk.result(context.desk.night.records().len());
    // Open regular files only. On Windows, `con` is the console in every folder, and reading it blocks.
    let Some(Ok(bytes)) = is_plain.then(|| result_file(&folder.join(name))) else { return not_found(context) };
    let kind = match name.rsplit('.').next() {
        Some("html") => HTML,
        Some("json") => "application/json",
        Some("csv") => "text/csv; charset=utf-8",
        _ => TEXT,
    };
    Response { policy: SANDBOX, ..Response::new(200, kind, bytes) }
}
