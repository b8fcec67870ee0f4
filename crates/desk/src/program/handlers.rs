//! Dispatches requests and handles sessions.

mod forms;
mod setup;
mod views;

use askama::Template;
use saylau_i18n::message::Message;
use saylau_i18n::tr;
use saylau_record::digest::sha256;
use saylau_tally::text::{Id, Language};

use self::forms::Submission;
use super::access::new_secret;
use super::desk::{Desk, Failure};
use super::request::{Request, Response, TEXT};
use crate::night::{Definition, Error, Person, SheetId, Station};
use crate::pages::count::{Audience, HallPage};
use crate::pages::{Fields, Frame, KEPT, SCRIPT, STYLE, SignIn};
use crate::route::{Form, Hall, Page, Public, Route};
use crate::words::Words;

/// The seconds of inactivity after which the screen locks. Input is kept.
const IDLE_TIMEOUT: i64 = 30 * 60;

/// The seconds for which an unattended board or hall screen keeps updating.
const DISPLAY_TIMEOUT: i64 = 24 * 60 * 60;

const LANGUAGE: &str = "language";

/// The owner of the hall screen's session. No person has this ID, so its cookie opens nothing else.
const HALL: &str = "hall";

/// Handles a request. An error is shown on the page that the request came from.
pub(super) fn handle(desk: &mut Desk, request: &Request) -> Response {
    let chosen = request.query.get("lang");
    let code = if chosen.is_empty() { request.cookie(LANGUAGE).unwrap_or_default() } else { chosen };
    let language = Language::ALL.into_iter().find(|language| language.code() == code);
    let language = language.or_else(|| request.preferred_language()).unwrap_or(Language::Kazakh);
    let words = Words::new(language);
    let response =
        dispatch(desk, request, &words).unwrap_or_else(|failure| Response::new(500, TEXT, failure.message(&words)));
    // A background update must not change the language of the other windows.
    if chosen.is_empty() || request.is_background { response } else { response.with_cookie(LANGUAGE, language.code()) }
}

fn dispatch(desk: &mut Desk, request: &Request, words: &Words) -> Result<Response, Failure> {
    let route = Route::parse(request.post, &request.path);
    let session = session(desk, request);
    let person = |desk: &Desk| -> Result<Option<Person>, Failure> {
        let idle = if request.is_background && route.updates_while_locked() { DISPLAY_TIMEOUT } else { IDLE_TIMEOUT };
        let Some(digest) = &session else { return Ok(None) };
        Ok(desk.store.signed_in(digest, idle, request.is_background)?.and_then(|id| desk.person(&id)))
    };
    match route {
        Route::Public(Public::Style) => Ok(Response::new(200, "text/css; charset=utf-8", STYLE)),
        Route::Public(Public::Script) => Ok(Response::new(200, "text/javascript; charset=utf-8", SCRIPT)),
        // Browsers request this automatically.
        Route::Public(Public::Icon) => Ok(Response::new(204, "image/x-icon", "")),
        Route::Public(Public::Version) => Ok(Response::new(200, TEXT, version(desk, person(desk)?.is_some()))),
        Route::Public(Public::SignIn) => sign_in(desk, request, words),
        Route::Public(Public::SignOut) => {
            session.as_ref().map_or(Ok(()), |digest| desk.store.sign_out(digest))?;
            Ok(Response::redirect("/"))
        }
        Route::Hall(Hall::Version) => Ok(Response::new(200, TEXT, version(desk, is_hall(desk, request)?))),
        Route::Hall(Hall::Page) => hall(desk, request, words, person(desk)?.as_ref()),
        Route::Page(page) => {
            let Some(person) = person(desk)? else { return sign_in_page(desk, request, words, None) };
            if !request.is_background && !matches!(page, Page::Slips | Page::Unknown) {
                desk.slips.take_if(|(issuer, _)| Some(&*issuer) == session.as_ref());
            }
            views::page(&Context::new(desk, request, words, &person), page)
        }
        Route::Form(form) => {
            let Some(person) = person(desk)? else { return sign_in_page(desk, request, words, None) };
            Submission { desk, request, words, user: &person }.submit(form).or_else(|mut failure| {
                // The rules know a line by its ID, and people by its title.
                if let Failure::Refused(Error::MissingFigure(line) | Error::InvalidFigure(line)) = &mut failure
                    && let Ok(sheet) = sheet(&request.form)
                {
                    *line = words.line(&desk.night, &sheet, line);
                }
                let status = if matches!(failure, Failure::Refused(_)) { 422 } else { 500 };
                let ctx = Context { fields: &request.form, ..Context::new(desk, request, words, &person) };
                Ok(Response { status, ..views::page(&ctx.with_error(&failure), form.page())? })
            })
        }
    }
}

/// Returns the digest of the request's session cookie.
fn session(desk: &Desk, request: &Request) -> Option<String> {
    request.cookie(&desk.cookie).map(|cookie| sha256(cookie.as_bytes()))
}

/// Renders the hall screen. It gets its own session, which survives when the user who opened it signs out.
fn hall(desk: &Desk, request: &Request, words: &Words, person: Option<&Person>) -> Result<Response, Failure> {
    let opens = person.is_some_and(|person| person.role >= Page::Count.min_role()) && !request.is_background;
    if desk.night.definition().is_none() || !(opens || is_hall(desk, request)?) {
        let Some(person) = person else { return sign_in_page(desk, request, words, None) };
        return views::page(&Context::new(desk, request, words, person), Page::Count);
    }
    let frame = Frame { now: version(desk, true), ..frame(desk, request, words, None, None) };
    let page = html(&HallPage { frame, count: desk.count(Audience::Hall, words) })?;
    if !opens {
        return Ok(page);
    }
    Ok(page.with_cookie(&hall_cookie(desk), &start_session(desk, HALL)?))
}

/// Starts a session for `owner`, and returns its cookie.
fn start_session(desk: &Desk, owner: &str) -> Result<String, Failure> {
    let cookie = new_secret()?;
    desk.store.sign_in(&sha256(cookie.as_bytes()), owner)?;
    Ok(cookie)
}

fn hall_cookie(desk: &Desk) -> String {
    format!("{}-{HALL}", desk.cookie)
}

/// Returns `true` if the request has a hall session.
fn is_hall(desk: &Desk, request: &Request) -> Result<bool, Failure> {
    let Some(cookie) = request.cookie(&hall_cookie(desk)) else { return Ok(false) };
    Ok(desk.store.signed_in(&sha256(cookie.as_bytes()), DISPLAY_TIMEOUT, true)?.as_deref() == Some(HALL))
}

/// Renders the sign-in page, keeping any form that was submitted after the session expired.
fn sign_in_page(desk: &Desk, request: &Request, words: &Words, notice: Option<String>) -> Result<Response, Failure> {
    let notice = notice.map(|text| Notice { text, is_error: true });
    let frame = frame(desk, request, words, None, notice);
    let status = if request.post { 403 } else { 200 };
    // Without a known author, the form could never be restored.
    let kept = last_user(desk, request)?.and_then(|_| kept(request));
    Ok(Response { status, ..html(&SignIn { frame, kept })? })
}

/// Returns the owner of the request's session, even if it is locked.
fn last_user(desk: &Desk, request: &Request) -> Result<Option<String>, Failure> {
    let found = session(desk, request).map_or(Ok(None), |digest| desk.store.session(&digest))?;
    Ok(found.map(|(owner, _)| owner))
}

/// Returns the form to restore after signing in: the one just submitted, or the one in the sign-in page's hidden
/// fields.
fn kept(request: &Request) -> Option<(String, Fields)> {
    let form = &request.form;
    match Route::parse(request.post, &request.path) {
        Route::Public(Public::SignIn) if form.has("then") => {
            let fields =
                form.0.iter().filter_map(|(name, value)| Some((name.strip_prefix(KEPT)?.to_owned(), value.clone())));
            Some((form.get("then").to_owned(), Fields(fields.collect())))
        }
        // Neither a private key nor a code is written into a page.
        Route::Form(sent) if sent != Form::Sign => {
            Some((request.path.clone(), Fields(form.0.iter().filter(|(name, _)| name != "slip").cloned().collect())))
        }
        _ => None,
    }
}

/// The key under which wrong codes on the sign-in page are counted.
const ANONYMOUS: &str = "";

fn sign_in(desk: &mut Desk, request: &Request, words: &Words) -> Result<Response, Failure> {
    if desk.is_rate_limited(ANONYMOUS) {
        return sign_in_page(desk, request, words, Some(tr!(words, "desk-sign-in-rate-limited")));
    }
    let owner = desk.owner(request.form.get("code"))?;
    let Some(person) = owner.and_then(|owner| desk.person(&owner)) else {
        desk.record_wrong_code(ANONYMOUS);
        let text = if desk.is_rate_limited(ANONYMOUS) {
            tr!(words, "desk-sign-in-rate-limited")
        } else {
            tr!(words, "desk-sign-in-wrong")
        };
        return sign_in_page(desk, request, words, Some(text));
    };
    let cookie = start_session(desk, person.id.as_str())?;
    // Restore a form only for the person who filled it in.
    let is_same_person = last_user(desk, request)?.is_some_and(|before| before == person.id.as_str());
    let kept_form = if is_same_person { kept(request) } else { None };
    let Some((path, form)) = kept_form else {
        return Ok(Response::redirect("/").with_cookie(&desk.cookie, &cookie));
    };
    let restored = request.with_form(path, form);
    let page = if let Route::Form(form) = Route::parse(true, &restored.path) { form.page() } else { Page::Board };
    let notice = Some(Notice { text: tr!(words, "desk-sign-in-restored"), is_error: false });
    let ctx = Context { desk, request: &restored, words, person: &person, fields: &restored.form, notice };
    Ok(views::page(&ctx, page)?.with_cookie(&desk.cookie, &cookie))
}

/// A token that changes whenever the page may change.
fn version(desk: &Desk, is_signed_in: bool) -> String {
    if !is_signed_in {
        return "nobody".to_owned();
    }
    let copied = if desk.backup_error.is_some() { "no copy" } else { "" };
    format!("{}{copied}", desk.store.last().0)
}

const HTML: &str = "text/html; charset=utf-8";

fn html(page: &impl Template) -> Result<Response, Failure> {
    Ok(Response::new(200, HTML, page.render().map_err(|error| Message::same(error.to_string()))?))
}

/// The inputs for rendering a page.
struct Context<'a> {
    desk: &'a Desk,
    request: &'a Request,
    words: &'a Words,
    person: &'a Person,
    /// The query string, or the rejected form.
    fields: &'a Fields,
    notice: Option<Notice>,
}

impl<'a> Context<'a> {
    /// Creates the context for the request's query string, without a notice.
    fn new(desk: &'a Desk, request: &'a Request, words: &'a Words, person: &'a Person) -> Self {
        Self { desk, request, words, person, fields: &request.query, notice: None }
    }

    /// Returns a copy whose notice reports `failure`.
    fn with_error(&self, failure: &Failure) -> Self {
        Self { notice: Some(Notice { text: failure.message(self.words), is_error: true }), ..*self }
    }

    fn frame(&self) -> Frame<'a> {
        frame(self.desk, self.request, self.words, Some(self.person), self.notice.clone())
    }
}

/// A message at the top of a page.
#[derive(Clone)]
struct Notice {
    text: String,
    is_error: bool,
}

fn frame<'a>(
    desk: &Desk,
    request: &'a Request,
    words: &'a Words,
    person: Option<&'a Person>,
    notice: Option<Notice>,
) -> Frame<'a> {
    let title = desk.night.definition().map(|definition| definition.election.title.get(words.language()).to_owned());
    let named = |name| Some(station(desk.night.definition()?, request.query.get(name)).ok()?.id.as_str());
    let saved = named("done").map(|station| tr!(words, "desk-saved", station));
    let saved = saved.or_else(|| named("again").map(|station| tr!(words, "desk-replaced", station)));
    let notice = notice.or(saved.map(|text| Notice { text, is_error: false }));
    // Leave one-time notices out of the language links.
    let kept = request.query.0.iter().filter(|(name, _)| !matches!(name.as_str(), "lang" | "done" | "again")).cloned();
    let query = form_urlencoded::Serializer::new(String::new()).extend_pairs(kept).finish();
    let (number, digest) = desk.store.last();
    Frame {
        words,
        title: title.unwrap_or_else(|| "Saylau".to_owned()),
        person,
        path: &request.path,
        query: if query.is_empty() { query } else { format!("{query}&") },
        is_error: notice.as_ref().is_some_and(|notice| notice.is_error),
        notice: notice.map(|notice| notice.text),
        backup_error: desk.backup_error.as_ref().map(|why| why.get(words.language()).to_owned()),
        now: version(desk, person.is_some()),
        log: (*number > 0).then(|| (*number, digest.get(..8).unwrap_or_default().to_owned())),
    }
}

/// Returns the form's request ID. A form without one gets a new ID, so it is never treated as a repeat.
fn request_id(form: &Fields) -> Result<String, Message> {
    match form.get("request") {
        "" => new_secret(),
        request_id => Ok(request_id.to_owned()),
    }
}

/// Finds a station by its number, with or without leading zeros.
fn station<'a>(definition: &'a Definition, typed: &str) -> Result<&'a Station, Error> {
    let typed = typed.trim();
    let short = |number: &str| number.trim_start_matches('0').to_owned();
    let exactly = definition.stations.iter().find(|station| station.id.as_str() == typed);
    let mut similar = definition.stations.iter().filter(|station| short(station.id.as_str()) == short(typed));
    match (exactly, similar.next(), similar.next()) {
        (Some(station), ..) | (None, Some(station), None) if !typed.is_empty() => Ok(station),
        _ => Err(Error::UnknownSheet),
    }
}

/// Parses the sheet from the fields `station` and `contest`.
fn sheet(fields: &Fields) -> Result<SheetId, Error> {
    let id = |name| Id::new(fields.get(name)).map_err(|_| Error::UnknownSheet);
    Ok(SheetId { station: id("station")?, contest: id("contest")? })
}
