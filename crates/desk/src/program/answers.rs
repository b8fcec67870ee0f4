//! What each address answers.

mod begin;
mod doing;
mod showing;

use saylau_record::digest::sha256;
use saylau_tally::text::{Id, Language};

use super::access::new_secret;
use super::desk::{Desk, Failed};
use super::request::{Answer, Asked};
use crate::evening::{Definition, Person, Refusal, SheetId, Station};
use crate::pages::count::{HallPage, Watcher};
use crate::pages::{Enter, Frame, KEPT, SCRIPT, STYLE, Typed};
use crate::route::{Form, Hall, Open, Page, Route};
use crate::words::Words;
use askama::Template as _;

/// So many seconds without a request lock the screen; nothing typed is lost.
const IDLE: i64 = 30 * 60;

/// A board on a wall goes on showing what is so, though nobody touches it: for so many seconds it is told, and can do nothing.
const WALL: i64 = 24 * 60 * 60;

const LANGUAGE: &str = "language";

/// Whom the session of the screen in the hall is of. No person has this name, so its cookie opens nothing else.
const HALL: &str = "hall";

/// The answer to a request. What goes wrong is said on the page it was asked from.
pub(super) fn answer(desk: &mut Desk, asked: &Asked) -> Answer {
    let chosen = asked.query.get("lang");
    let code = if chosen.is_empty() { asked.cookie(LANGUAGE).unwrap_or_default() } else { chosen };
    let language = Language::ALL.into_iter().find(|language| language.code() == code);
    let language = language.or_else(|| asked.liked()).unwrap_or(Language::Kazakh);
    let words = Words::of(language);
    let answer = routed(desk, asked, &words).unwrap_or_else(|failed| Answer::of(500, TEXT, failed.said(&words)));
    // A page that follows by itself keeps its language, and leaves theirs to the other windows.
    if chosen.is_empty() || asked.follows { answer } else { answer.with_cookie(LANGUAGE, language.code()) }
}

fn routed(desk: &mut Desk, asked: &Asked, words: &Words) -> Result<Answer, Failed> {
    let route = Route::of(asked.post, &asked.path);
    let session = session(desk, asked);
    let person = |desk: &Desk| -> Result<Option<Person>, Failed> {
        let idle = if asked.follows && route.outlasts_the_lock() { WALL } else { IDLE };
        let Some(digest) = &session else { return Ok(None) };
        Ok(desk.store.signed_in(digest, idle, asked.follows)?.and_then(|id| desk.person(&id)))
    };
    match route {
        Route::Open(Open::Style) => Ok(Answer::of(200, "text/css; charset=utf-8", STYLE)),
        Route::Open(Open::Script) => Ok(Answer::of(200, "text/javascript; charset=utf-8", SCRIPT)),
        // Browsers ask for it of their own accord.
        Route::Open(Open::Icon) => Ok(Answer::of(204, "image/x-icon", "")),
        Route::Open(Open::Now) => Ok(Answer::of(200, TEXT, now(desk, person(desk)?.is_some()))),
        Route::Open(Open::Enter) => enter(desk, asked, words),
        Route::Open(Open::Leave) => {
            session.as_ref().map_or(Ok(()), |digest| desk.store.sign_out(digest))?;
            Ok(Answer::see("/"))
        }
        Route::Hall(Hall::Now) => Ok(Answer::of(200, TEXT, now(desk, is_hall(desk, asked)?))),
        Route::Hall(Hall::Page) => hall(desk, asked, words, person(desk)?.as_ref()),
        Route::Page(page) => {
            let Some(person) = person(desk)? else { return door(desk, asked, words, None) };
            showing::page(&Screen { desk, asked, words, person: &person, fields: &asked.query }, page, None)
        }
        Route::Form(form) => {
            let Some(person) = person(desk)? else { return door(desk, asked, words, None) };
            doing::done(desk, asked, form, &person, words).or_else(|failed| {
                let status = if matches!(failed, Failed::Refused(_)) { 422 } else { 500 };
                let screen = Screen { desk, asked, words, person: &person, fields: &asked.form };
                Ok(Answer { status, ..showing::page(&screen, form.page(), Some(Told::wrong(&failed, words)))? })
            })
        }
    }
}

/// Returns the digest of the request's session cookie.
fn session(desk: &Desk, asked: &Asked) -> Option<String> {
    asked.cookie(&desk.cookie).map(|cookie| sha256(cookie.as_bytes()))
}

/// The page for the hall. Whoever may see the count opens it; then it has a cookie of its own, and stays when they sign out.
fn hall(desk: &Desk, asked: &Asked, words: &Words, person: Option<&Person>) -> Result<Answer, Failed> {
    let opens = person.is_some_and(|person| person.role >= Page::Count.least()) && !asked.follows;
    if desk.evening.definition().is_none() || !(opens || is_hall(desk, asked)?) {
        let Some(person) = person else { return door(desk, asked, words, None) };
        return showing::page(&Screen { desk, asked, words, person, fields: &asked.query }, Page::Count, None);
    }
    let frame = Frame { now: now(desk, true), ..frame(desk, asked, words, None, None) };
    let page = Answer::of(200, HTML, HallPage { frame, count: desk.count(Watcher::Hall, words) }.render()?);
    if !opens {
        return Ok(page);
    }
    let cookie = new_secret()?;
    desk.store.sign_in(&sha256(cookie.as_bytes()), HALL)?;
    Ok(page.with_cookie(&cookie_of_the_hall(desk), &cookie))
}

fn cookie_of_the_hall(desk: &Desk) -> String {
    format!("{}-{HALL}", desk.cookie)
}

/// Whether the page for the hall was opened in this browser.
fn is_hall(desk: &Desk, asked: &Asked) -> Result<bool, Failed> {
    let Some(cookie) = asked.cookie(&cookie_of_the_hall(desk)) else { return Ok(false) };
    Ok(desk.store.signed_in(&sha256(cookie.as_bytes()), WALL, true)?.as_deref() == Some(HALL))
}

/// Asks for a code. A form that was sent when the screen had locked itself waits behind it.
fn door(desk: &Desk, asked: &Asked, words: &Words, told: Option<&'static str>) -> Result<Answer, Failed> {
    let told = told.map(|key| Told { text: words.say(key).to_owned(), wrong: true });
    let frame = frame(desk, asked, words, None, told);
    let status = if asked.post { 403 } else { 200 };
    Ok(Answer::of(status, HTML, Enter { frame, kept: kept(asked) }.render()?))
}

/// The form that waits: the one that was just sent, or the one that the page of the code has with it.
fn kept(asked: &Asked) -> Option<(String, Typed)> {
    let form = &asked.form;
    match Route::of(asked.post, &asked.path) {
        Route::Open(Open::Enter) if form.has("then") => {
            let fields =
                form.0.iter().filter_map(|(name, value)| Some((name.strip_prefix(KEPT)?.to_owned(), value.clone())));
            Some((form.get("then").to_owned(), Typed(fields.collect())))
        }
        // A private key is written into no page.
        Route::Form(sent) if sent != Form::Sign => Some((asked.path.clone(), Typed(form.0.clone()))),
        _ => None,
    }
}

/// Whoever comes from outside, for the count of wrong codes.
const DOOR: &str = "";

fn enter(desk: &mut Desk, asked: &Asked, words: &Words) -> Result<Answer, Failed> {
    if desk.must_wait(DOOR) {
        return door(desk, asked, words, Some("enter-often"));
    }
    let owner = desk.owner(asked.form.get("code"))?;
    let Some(person) = owner.and_then(|owner| desk.person(&owner)) else {
        desk.was_wrong(DOOR);
        let said = if desk.must_wait(DOOR) { "enter-often" } else { "enter-wrong" };
        return door(desk, asked, words, Some(said));
    };
    let cookie = new_secret()?;
    desk.store.sign_in(&sha256(cookie.as_bytes()), person.id.as_str())?;
    // What a person typed is for nobody else to see.
    let before = match session(desk, asked) {
        Some(before) => desk.store.session(&before)?,
        None => None,
    };
    let is_theirs = before.is_some_and(|(before, _)| before == person.id.as_str());
    let Some((path, form)) = kept(asked).filter(|_| is_theirs) else {
        return Ok(Answer::see("/").with_cookie(&desk.cookie, &cookie));
    };
    let again = asked.again(path, form);
    let page = if let Route::Form(form) = Route::of(true, &again.path) { form.page() } else { Page::Board };
    let screen = Screen { desk, asked: &again, words, person: &person, fields: &again.form };
    let told = Told { text: words.say("enter-again").to_owned(), wrong: false };
    Ok(showing::page(&screen, page, Some(told))?.with_cookie(&desk.cookie, &cookie))
}

/// What differs whenever a page may show something else.
fn now(desk: &Desk, is_let_in: bool) -> String {
    if !is_let_in {
        return "nobody".to_owned();
    }
    let copied = if desk.no_copy.is_some() { "no copy" } else { "" };
    format!("{}{copied}", desk.store.last().0)
}

const HTML: &str = "text/html; charset=utf-8";
const TEXT: &str = "text/plain; charset=utf-8";

/// All that a page is made of.
struct Screen<'a> {
    desk: &'a Desk,
    asked: &'a Asked,
    words: &'a Words,
    person: &'a Person,
    /// What the address asks for, or the form that was refused.
    fields: &'a Typed,
}

/// What is said at the top of a page.
struct Told {
    text: String,
    wrong: bool,
}

impl Told {
    fn wrong(failed: &Failed, words: &Words) -> Self {
        Self { text: failed.said(words), wrong: true }
    }
}

fn frame<'a>(
    desk: &Desk,
    asked: &'a Asked,
    words: &'a Words,
    person: Option<&'a Person>,
    told: Option<Told>,
) -> Frame<'a> {
    let title = desk.evening.definition().map(|definition| definition.election.title.get(words.language()).to_owned());
    let about = |key: &'static str| {
        let station = station(desk.evening.definition()?, asked.query.get(key)).ok()?;
        Some(Told { text: words.about(key, station.id.as_str()), wrong: false })
    };
    let told = told.or_else(|| about("done")).or_else(|| about("again"));
    // After a refused form its address has nothing to show again in another language.
    let kept = asked.query.0.iter().filter(|(name, _)| !matches!(name.as_str(), "lang" | "done" | "again")).cloned();
    let mut query = form_urlencoded::Serializer::new(String::new());
    let query = query.extend_pairs(kept).finish();
    let (number, digest) = desk.store.last();
    Frame {
        words,
        title: title.unwrap_or_else(|| "Saylau".to_owned()),
        person,
        path: &asked.path,
        query: if query.is_empty() { query } else { format!("{query}&") },
        wrong: told.as_ref().is_some_and(|told| told.wrong),
        told: told.map(|told| told.text),
        no_copy: desk.no_copy.as_ref().map(|why| why.get(words.language()).to_owned()),
        now: now(desk, person.is_some()),
        log: (*number > 0).then(|| (*number, digest.get(..8).unwrap_or_default().to_owned())),
    }
}

/// The station of a number as it stands on paper, with or without the noughts before it.
fn station<'a>(definition: &'a Definition, typed: &str) -> Result<&'a Station, Refusal> {
    let typed = typed.trim();
    let short = |number: &str| number.trim_start_matches('0').to_owned();
    let exactly = definition.stations.iter().find(|station| station.id.as_str() == typed);
    let mut alike = definition.stations.iter().filter(|station| short(station.id.as_str()) == short(typed));
    match (exactly, alike.next(), alike.next()) {
        (Some(station), ..) | (None, Some(station), None) if !typed.is_empty() => Ok(station),
        _ => Err(Refusal::NoSheet),
    }
}

/// The sheet that fields name.
fn sheet(fields: &Typed) -> Result<SheetId, Refusal> {
    let id = |name| Id::new(fields.get(name)).map_err(|_| Refusal::NoSheet);
    Ok(SheetId { station: id("station")?, contest: id("contest")? })
}
