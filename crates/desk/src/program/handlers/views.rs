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
pub(super) fn page(ctx: &Context, page: Page, notice: Option<Notice>) -> Result<Response, Failure> {
    if ctx.desk.night.definition().is_none() {
        return setup(ctx, notice, Vec::new());
    }
    try_page(ctx, page, notice).or_else(|failure| {
        let status = if matches!(failure, Failure::Refused(_)) { 200 } else { 500 };
        Ok(Response { status, ..board(ctx, Some(Notice::error(&failure, ctx.words)))? })
    })
}

fn try_page(ctx: &Context, page: Page, notice: Option<Notice>) -> Result<Response, Failure> {
    let night = &ctx.desk.night;
    if ctx.person.role < page.min_role() {
        return Err(Error::Forbidden.into());
    }
    if matches!(page, Page::Protocol | Page::Pdf) {
        night.check_signable()?;
    }
    match page {
        Page::Board => board(ctx, notice),
        Page::Count => {
            let count = ctx.desk.count(Audience::Commission, ctx.words);
            html(&CountPage { frame: page_frame(ctx, notice), count })
        }
        Page::Receive => receive(ctx, notice),
        Page::Type => typing(ctx, notice),
        Page::Sheet => {
            let sheet = sheet(ctx.fields)?;
            let page = SheetPage::new(page_frame(ctx, notice), night, &sheet, new_secret()?, ctx.desk.store.now()?);
            html(&page.ok_or(Error::UnknownSheet)?)
        }
        Page::Setup if !night.has_papers() => setup(ctx, notice, Vec::new()),
        Page::Setup => Err(Error::AlreadySetUp.into()),
        Page::Stations => stations(ctx, notice, Vec::new()),
        Page::Blank => {
            let definition = night.definition().ok_or(Error::NotSetUp)?;
            let only = station(definition, ctx.fields.get("station")).map(|station| &station.id).ok();
            let page = Blank::new(page_frame(ctx, notice), definition, |one| only.is_none_or(|only| *only == one.id));
            html(&page)
        }
        Page::Close => close(ctx, notice, ctx.desk.open_questions(ctx.fields, ctx.words.language())),
        Page::Correct => correct(ctx, notice, Default::default()),
        Page::Protocol => {
            let page = protocol_page(&ctx.desk.result(night.records().len()), ctx.words.language())?;
            Ok(Response { policy: SANDBOX, ..Response::new(200, HTML, page) })
        }
        Page::People => people(ctx, notice, &[]),
        Page::Slips => match &ctx.desk.slips {
            Some((issuer, slips)) if session(ctx.desk, ctx.request).as_ref() == Some(issuer) => {
                people(ctx, notice, slips)
            }
            _ => people(ctx, notice.or(Some(Notice { text: tr!(ctx.words, "desk-slips-gone"), is_error: false })), &[]),
        },
        Page::Log => {
            let events = ctx.desk.store.events()?;
            html(&Log::new(page_frame(ctx, notice), night, &events))
        }
        Page::Pdf => Ok(Response::new(200, "application/pdf", ctx.desk.protocol(ctx.words.language())?)),
        Page::Changes if night.records().len() < 2 => Err(Error::NoEarlierResult.into()),
        Page::Changes => {
            let results = night.records().len();
            let both = compare(&ctx.desk.result(results - 1), &ctx.desk.result(results))?;
            let text = render_comparison(&both, ctx.words.language());
            Ok(Response::new(200, TEXT, text))
        }
        Page::Result(name) => Ok(result_file_response(ctx, name)),
        Page::Unknown => Ok(not_found(ctx)),
    }
}

fn page_frame<'a>(ctx: &Context<'a>, notice: Option<Notice>) -> Frame<'a> {
    frame(ctx.desk, ctx.request, ctx.words, Some(ctx.person), notice)
}

fn not_found(ctx: &Context) -> Response {
    Response::new(404, TEXT, tr!(ctx.words, "desk-page-not-found"))
}

/// Returns `true` if the folder has an election that was not created with the setup form.
pub(super) fn is_made_by_hand(desk: &Desk) -> Result<bool, Failure> {
    Ok(folder::has_election(&desk.folder) && desk.store.saved_setup()?.is_none())
}

/// Renders the setup form with the submitted or the saved input.
pub(super) fn setup(ctx: &Context, notice: Option<Notice>, errors: Vec<String>) -> Result<Response, Failure> {
    let desk = ctx.desk;
    let mut typed = Fields(ctx.fields.0.clone());
    if !typed.has("title") && desk.night.definition().is_some() {
        let draft = desk.store.saved_setup()?.and_then(|typed| serde_json::from_str(&typed).ok());
        typed = draft.map_or(typed, Fields);
    }
    if typed.get("date").is_empty() {
        typed.0.push(("date".to_owned(), desk.store.now()?.date().to_string()));
    }
    let (request_id, known) = (new_secret()?, is_made_by_hand(desk)?);
    let page = Setup { frame: page_frame(ctx, notice), request_id, known, typed, errors };
    html(&page)
}

/// Renders the Stations page with the errors in the submitted stations.
pub(super) fn stations(ctx: &Context, notice: Option<Notice>, errors: Vec<String>) -> Result<Response, Failure> {
    let (typed, request_id) = (ctx.fields.get("stations"), request_ids()?);
    let page = Stations::new(page_frame(ctx, notice), &ctx.desk.night, typed, errors, request_id);
    html(&page)
}

fn board(ctx: &Context, notice: Option<Notice>) -> Result<Response, Failure> {
    let page = Board::new(page_frame(ctx, notice), &ctx.desk.night, ctx.person, ctx.fields);
    html(&page)
}

fn receive(ctx: &Context, notice: Option<Notice>) -> Result<Response, Failure> {
    let definition = ctx.desk.night.definition().ok_or(Error::NotSetUp)?;
    let number = ctx.fields.get("station");
    let (station, notice) = match station(definition, number) {
        Ok(station) => (Some(station), notice),
        Err(_) if number.is_empty() => (None, notice),
        Err(error) => (None, Some(Notice::error(&error.into(), ctx.words))),
    };
    let page = Receive::new(page_frame(ctx, notice), &ctx.desk.night, station, new_secret()?);
    html(&page)
}

/// Renders the entry form for a station, or a choice if several of its sheets need an entry.
fn typing(ctx: &Context, notice: Option<Notice>) -> Result<Response, Failure> {
    let night = &ctx.desk.night;
    let definition = night.definition().ok_or(Error::NotSetUp)?;
    let station = station(definition, ctx.fields.get("station"))?;
    let contest = ctx.fields.get("contest");
    let sheets = definition.contests_at(station).filter(|one| contest.is_empty() || one.id.as_str() == contest);
    let sheets = sheets.map(|one| SheetId { station: station.id.clone(), contest: one.id.clone() });
    let (waiting, others): (Vec<SheetId>, Vec<SheetId>) =
        sheets.partition(|sheet| night.can_type(&ctx.person.id, sheet));
    match (waiting.as_slice(), others.first()) {
        ([sheet], _) => {
            let saved_input = saved_input(ctx, sheet)?;
            entry_form(ctx, sheet, Draft { typed: &saved_input, text: String::new(), seen: String::new() }, notice)
        }
        ([], None) => Err(Error::UnknownSheet.into()),
        // Validate an empty entry to find out why the user cannot type this sheet.
        ([], Some(_)) if notice.is_some() => board(ctx, notice),
        ([], Some(other)) => {
            let paper = night.sheets().get(other).map_or(0, |sheet| sheet.papers.len());
            let empty_entry = Action::Enter { sheet: other.clone(), paper, figures: Figures::new() };
            let why = night.decide(&ctx.person.id, ctx.desk.store.now()?, empty_entry).err();
            Err(why.unwrap_or(Error::NotReceived).into())
        }
        (several, _) => {
            let page = Choose::new(page_frame(ctx, notice), night, station, several);
            html(&page)
        }
    }
}

/// Renders the entry form with earlier input.
pub(super) fn entry_form(
    ctx: &Context,
    sheet: &SheetId,
    draft: Draft,
    notice: Option<Notice>,
) -> Result<Response, Failure> {
    // Reuse the request ID, so that the entry counts once even if a response was lost.
    let request_id = match ctx.fields.get("request") {
        "" => new_secret()?,
        request_id => request_id.to_owned(),
    };
    let page = EntryForm::new(page_frame(ctx, notice), &ctx.desk.night, sheet, draft, request_id);
    html(&page.ok_or(Error::UnknownSheet)?)
}

/// Returns the user's input for a sheet, from the rejected form or else from the saved draft.
fn saved_input(ctx: &Context, sheet: &SheetId) -> Result<Fields, Failure> {
    let here = typed_lines(ctx.fields);
    if !here.is_empty() {
        return Ok(Fields(here));
    }
    let paper = ctx.desk.night.sheets().get(sheet).map_or(0, |sheet| sheet.papers.len());
    let draft = ctx.desk.store.draft(&ctx.person.id, sheet, paper)?;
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
pub(super) fn close(ctx: &Context, notice: Option<Notice>, blockers: Vec<Blocker>) -> Result<Response, Failure> {
    let desk = ctx.desk;
    let (count, warnings) = desk.count_with_warnings(ctx.words);
    let result = (blockers, desk.last_result());
    let page = Close::new(page_frame(ctx, notice), &desk.night, warnings, result, ctx.fields, request_ids()?);
    html(
        &page.with_count(count, desk.figures_digest()).marking_void(&folder::void_decisions(&desk.folder, &desk.night)),
    )
}

/// Renders the corrections. `warnings` has the anomalies that a new one would introduce.
pub(super) fn correct(ctx: &Context, notice: Option<Notice>, warnings: (String, String)) -> Result<Response, Failure> {
    let definition = ctx.desk.night.definition().ok_or(Error::NotSetUp)?;
    let number = ctx.fields.get("station");
    let contest = match (ctx.fields.get("contest"), definition.election.contests.first()) {
        ("", Some(first)) => Some(first.id.clone()),
        (contest, _) => Id::new(contest).ok(),
    };
    let (station, notice) = match station(definition, number) {
        Ok(station) => (Some(station.id.clone()), notice),
        Err(_) if number.is_empty() => (None, notice),
        Err(error) => (None, Some(Notice::error(&error.into(), ctx.words))),
    };
    let sheet = station.zip(contest).map(|(station, contest)| SheetId { station, contest });
    let request_id = request_ids()?;
    let (night, typed) = (&ctx.desk.night, (ctx.fields, warnings));
    let page = Correct::new(page_frame(ctx, notice), night, ctx.person, sheet.as_ref(), typed, request_id);
    html(&page)
}

fn people(ctx: &Context, notice: Option<Notice>, slips: &[(Person, String)]) -> Result<Response, Failure> {
    let people = ctx.desk.night.people().iter().map(|person| PersonRow::new(person, ctx.words));
    let page = People {
        frame: page_frame(ctx, notice),
        request_id: new_secret()?,
        people: people.collect(),
        slips: slips.iter().map(|(person, code)| (PersonRow::new(person, ctx.words), code.clone())).collect(),
        address: ctx.desk.address.clone(),
        may_edit_setup: !ctx.desk.night.has_papers(),
    };
    html(&page)
}

/// Serves a file of the last result.
fn result_file_response(ctx: &Context, name: &str) -> Response {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-'));
    let folder = ctx.desk.result(ctx.desk.night.records().len());
    // Open regular files only. On Windows, `con` is the console in every folder, and reading it blocks.
    let Some(Ok(bytes)) = is_plain.then(|| result_file(&folder.join(name))) else { return not_found(ctx) };
    let kind = match name.rsplit('.').next() {
        Some("html") => HTML,
        Some("json") => "application/json",
        Some("csv") => "text/csv; charset=utf-8",
        _ => TEXT,
    };
    Response { policy: SANDBOX, ..Response::new(200, kind, bytes) }
}
