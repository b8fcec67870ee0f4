//! Renders the pages.

use std::cell::Cell;

use saylau_i18n::tr;
use saylau_record::disk::result_file::result_file;
use saylau_report::{compare, protocol_page, render_comparison};
use saylau_tally::text::Id;

use super::{Context, HTML, Notice, TEXT, html, request_id, session, sheet, station};
use crate::folder;
use crate::night::{Action, Error, Figures, Person, SheetId, Station};
use crate::pages::board::Board;
use crate::pages::close::{Blocker, Close, Progress};
use crate::pages::correct::{Correct, CorrectionState};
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
pub(super) fn page(ctx: &Context, page: Page) -> Result<Response, Failure> {
    if ctx.desk.night.definition().is_none() {
        return setup(ctx, Vec::new());
    }
    try_page(ctx, page).or_else(|failure| {
        let status = if matches!(failure, Failure::Refused(_)) { 200 } else { 500 };
        Ok(Response { status, ..board(&ctx.with_error(&failure))? })
    })
}

fn try_page(ctx: &Context, page: Page) -> Result<Response, Failure> {
    let night = &ctx.desk.night;
    if ctx.person.role < page.min_role() {
        return Err(Error::Forbidden.into());
    }
    if matches!(page, Page::Protocol | Page::Pdf) {
        night.check_signable()?;
    }
    match page {
        Page::Board => board(ctx),
        Page::Count => {
            let count = ctx.desk.count(Audience::Commission, ctx.words);
            html(&CountPage { frame: ctx.frame(), count })
        }
        Page::Receive => {
            let (station, frame) = requested_station(ctx)?;
            html(&Receive::new(frame, night, station, ctx.fields, new_secret()?))
        }
        Page::Type => typing(ctx),
        Page::Sheet => {
            let sheet = sheet(ctx.fields)?;
            let page = SheetPage::new(ctx.frame(), night, &sheet, new_secret()?, ctx.desk.store.now()?);
            html(&page.ok_or(Error::UnknownSheet)?.with_reason(ctx.fields.get("reason")))
        }
        Page::Setup if !night.has_papers() => setup(ctx, Vec::new()),
        Page::Setup => Err(Error::AlreadySetUp.into()),
        Page::Stations => stations(ctx, Vec::new()),
        Page::Blank => {
            let definition = ctx.desk.definition()?;
            let only = station(definition, ctx.fields.get("station")).map(|station| &station.id).ok();
            html(&Blank::new(ctx.frame(), night, definition, |one| only.is_none_or(|only| *only == one.id)))
        }
        Page::Close => close(ctx, ctx.desk.open_questions(ctx.fields, ctx.words.language())),
        Page::Correct => correct(ctx, Default::default()),
        Page::Protocol => {
            let page = protocol_page(&ctx.desk.last_result_folder(), ctx.words.language())?;
            Ok(Response { policy: SANDBOX, ..Response::new(200, HTML, page) })
        }
        Page::People => people(ctx, &[]),
        Page::Slips => match &ctx.desk.slips {
            Some((issuer, slips)) if session(ctx.desk, ctx.request).as_ref() == Some(issuer) => people(ctx, slips),
            _ => {
                let gone = Notice { text: tr!(ctx.words, "desk-slips-gone"), is_error: false };
                people(&Context { notice: ctx.notice.clone().or(Some(gone)), ..*ctx }, &[])
            }
        },
        Page::Log => {
            let events = ctx.desk.store.events()?;
            html(&Log::new(ctx.frame(), night, &events))
        }
        Page::Pdf => Ok(Response::new(200, "application/pdf", ctx.desk.protocol(ctx.words.language())?)),
        Page::Changes if night.comparable_results() < 2 => Err(Error::NoEarlierResult.into()),
        Page::Changes => {
            let results = night.records().len();
            let both = compare(&ctx.desk.result(results - 1), &ctx.desk.result(results))?;
            Ok(Response::new(200, TEXT, render_comparison(&both, ctx.words.language())))
        }
        Page::Result(name) => Ok(result_file_response(ctx, name)),
        Page::Unknown => Ok(not_found(ctx)),
    }
}

fn not_found(ctx: &Context) -> Response {
    Response::new(404, TEXT, tr!(ctx.words, "desk-page-not-found"))
}

/// Returns `true` if the folder has an election that was not created with the setup form.
pub(super) fn is_made_by_hand(desk: &Desk) -> Result<bool, Failure> {
    Ok(folder::has_election(&desk.folder) && desk.store.saved_setup()?.is_none())
}

/// Renders the setup form with the submitted or the saved input.
pub(super) fn setup(ctx: &Context, errors: Vec<String>) -> Result<Response, Failure> {
    let desk = ctx.desk;
    let mut typed = Fields(ctx.fields.0.clone());
    if !typed.has("title") && desk.night.definition().is_some() {
        let draft = desk.store.saved_setup()?.and_then(|typed| serde_json::from_str(&typed).ok());
        typed = draft.map_or(typed, Fields);
    }
    if typed.get("date").is_empty() {
        typed.0.push(("date".to_owned(), desk.store.now()?.date().to_string()));
    }
    html(&Setup { frame: ctx.frame(), request_id: new_secret()?, known: is_made_by_hand(desk)?, typed, errors })
}

/// Renders the Stations page with the errors in the submitted stations.
pub(super) fn stations(ctx: &Context, errors: Vec<String>) -> Result<Response, Failure> {
    html(&Stations::new(ctx.frame(), &ctx.desk.night, ctx.fields, errors, request_ids()?))
}

fn board(ctx: &Context) -> Result<Response, Failure> {
    html(&Board::new(ctx.frame(), &ctx.desk.night, ctx.person, ctx.fields))
}

/// Finds the station that the user asked for. If the number is unknown, the returned frame says so.
fn requested_station<'a>(ctx: &Context<'a>) -> Result<(Option<&'a Station>, Frame<'a>), Error> {
    let number = ctx.fields.get("station");
    Ok(match station(ctx.desk.definition()?, number) {
        Err(error) if !number.is_empty() => (None, ctx.with_error(&error.into()).frame()),
        found => (found.ok(), ctx.frame()),
    })
}

/// Renders the entry form for a station, or a choice if several of its sheets need an entry.
fn typing(ctx: &Context) -> Result<Response, Failure> {
    let night = &ctx.desk.night;
    let definition = ctx.desk.definition()?;
    let station = station(definition, ctx.fields.get("station"))?;
    let contest = ctx.fields.get("contest");
    let sheets = definition.contests_at(station).filter(|one| contest.is_empty() || one.id.as_str() == contest);
    let sheets = sheets.map(|one| SheetId::new(&station.id, &one.id)).filter(|sheet| !night.is_over(sheet));
    let (waiting, others): (Vec<SheetId>, Vec<SheetId>) =
        sheets.partition(|sheet| night.can_type(&ctx.person.id, sheet));
    match (waiting.as_slice(), others.first()) {
        ([sheet], _) => {
            let saved_input = saved_input(ctx, sheet)?;
            entry_form(ctx, sheet, Draft { typed: &saved_input, text: String::new(), seen: String::new() })
        }
        ([], None) => Err(Error::UnknownSheet.into()),
        ([], Some(_)) if ctx.notice.is_some() => board(ctx),
        // Validate an empty entry to find out why the user cannot type this sheet.
        ([], Some(other)) => {
            let paper = night.sheets().get(other).map_or(0, |sheet| sheet.papers.len());
            let empty_entry = Action::Enter { sheet: other.clone(), paper, figures: Figures::new() };
            let why = night.decide(&ctx.person.id, ctx.desk.store.now()?, empty_entry).err();
            Err(why.unwrap_or(Error::NotReceived).into())
        }
        (several, _) => html(&Choose::new(ctx.frame(), night, station, several)),
    }
}

/// Renders the entry form with earlier input.
pub(super) fn entry_form(ctx: &Context, sheet: &SheetId, draft: Draft) -> Result<Response, Failure> {
    // Reuse the request ID, so that the entry counts once even if a response was lost.
    let page = EntryForm::new(ctx.frame(), &ctx.desk.night, sheet, draft, request_id(ctx.fields)?);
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
pub(super) fn close(ctx: &Context, blockers: Vec<Blocker>) -> Result<Response, Failure> {
    let desk = ctx.desk;
    let (count, warnings, doubts) = desk.count_with_warnings(ctx.words);
    // The result of a first round is not outdated by its runoff.
    let result = desk.last_result().filter(|_| !desk.night.awaits_runoff());
    let page = Close::new(
        ctx.frame(),
        &desk.night,
        Progress { warnings, doubts, blockers, result, runoffs: desk.due_runoffs() },
        ctx.fields,
        request_ids()?,
    );
    html(
        &page.with_count(count, desk.figures_digest()).marking_void(&folder::void_decisions(&desk.folder, &desk.night)),
    )
}

/// Renders the corrections. `warnings` has the anomalies that a new one would introduce.
pub(super) fn correct(ctx: &Context, warnings: (String, String)) -> Result<Response, Failure> {
    let (station, frame) = requested_station(ctx)?;
    let first = ctx.desk.definition()?.election.contests.iter().find(|one| ctx.desk.night.is_correctable(one));
    let contest = match (ctx.fields.get("contest"), first) {
        ("", Some(first)) => Some(first.id.clone()),
        (contest, _) => Id::new(contest).ok(),
    };
    let sheet = station.zip(contest).map(|(station, contest)| SheetId::new(&station.id, &contest));
    html(&Correct::new(
        frame,
        &ctx.desk.night,
        ctx.person,
        CorrectionState { sheet: sheet.as_ref(), typed: ctx.fields, warnings },
        request_ids()?,
    ))
}

fn people(ctx: &Context, slips: &[(Person, String)]) -> Result<Response, Failure> {
    let people = ctx.desk.night.people().iter().map(|person| PersonRow::new(person, ctx.words));
    html(&People {
        frame: ctx.frame(),
        request_id: new_secret()?,
        typed: ctx.fields,
        people: people.collect(),
        slips: slips.iter().map(|(person, code)| (PersonRow::new(person, ctx.words), code.clone())).collect(),
        address: ctx.desk.address.clone(),
        may_edit_setup: !ctx.desk.night.has_papers(),
    })
}

/// Serves a file of the last result.
fn result_file_response(ctx: &Context, name: &str) -> Response {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-'));
    let folder = ctx.desk.last_result_folder();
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
