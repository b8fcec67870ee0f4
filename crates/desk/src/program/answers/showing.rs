//! What an address shows.

use std::cell::Cell;

use askama::Template as _;
use saylau_record::result_file::result_file;
use saylau_report::{compare, protocol_page, render_comparison};
use saylau_tally::text::Id;

use super::{HTML, Screen, TEXT, Told, frame, sheet, station};
use crate::evening::{Deed, Figures, Refusal, SheetId};
use crate::folder;
use crate::pages::begin::Begin;
use crate::pages::board::Board;
use crate::pages::close::{Close, Stop};
use crate::pages::correct::Correct;
use crate::pages::count::{CountPage, Watcher};
use crate::pages::log::Log;
use crate::pages::sheet::SheetPage;
use crate::pages::stations::{Blank, Stations};
use crate::pages::typing::{Before, Choose, LINE, Receive, Type};
use crate::pages::{Frame, Named, People, Typed};
use crate::program::access::new_secret;
use crate::program::desk::{Desk, Failed};
use crate::program::request::Answer;
use crate::route::Page;

/// What is made of a result has styles and scripts of its own, which run apart from those of the desk and cannot ask it anything.
const SANDBOX: &str = "sandbox allow-scripts allow-downloads allow-modals allow-popups";

/// A page, for whoever may look at it.
pub(super) fn page(screen: &Screen, page: Page, told: Option<Told>) -> Result<Answer, Failed> {
    let evening = &screen.desk.evening;
    if evening.definition().is_none() {
        return begin(screen, told, Vec::new());
    }
    if screen.person.role < page.least() {
        return board(screen, Some(Told::wrong(&Refusal::NotYours.into(), screen.words)));
    }
    if let (Page::Protocol | Page::Pdf, Err(refusal)) = (page, evening.check_signable()) {
        return board(screen, Some(Told::wrong(&refusal.into(), screen.words)));
    }
    match page {
        Page::Board => board(screen, told),
        Page::Count => {
            let count = screen.desk.count(Watcher::Commission, screen.words);
            Ok(Answer::of(200, HTML, CountPage { frame: framed(screen, told), count }.render()?))
        }
        Page::Receive => receive(screen, told),
        Page::Type => typing(screen, told),
        Page::Sheet => {
            let sheet = sheet(screen.fields)?;
            let page = SheetPage::of(framed(screen, told), evening, &sheet, new_secret()?, screen.desk.store.now()?);
            Ok(Answer::of(200, HTML, page.ok_or(Refusal::NoSheet)?.render()?))
        }
        Page::Begin if !evening.has_papers() => begin(screen, told, Vec::new()),
        Page::Begin => board(screen, Some(Told::wrong(&Refusal::Begun.into(), screen.words))),
        Page::Stations => stations(screen, told, Vec::new()),
        Page::Blank => {
            let definition = evening.definition().ok_or(Refusal::NotBegun)?;
            let only = station(definition, screen.fields.get("station")).map(|station| &station.id).ok();
            let page = Blank::of(framed(screen, told), definition, |one| only.is_none_or(|only| *only == one.id));
            Ok(Answer::of(200, HTML, page.render()?))
        }
        Page::Close => close(screen, told, screen.desk.open_questions(screen.words.language())),
        Page::Correct => correct(screen, told, Default::default()),
        Page::Protocol => {
            let page = protocol_page(&screen.desk.result(evening.records().len()), screen.words.language());
            let page = page.map_err(Failed::of)?;
            Ok(Answer { headers: vec![("Content-Security-Policy", SANDBOX.to_owned())], ..Answer::of(200, HTML, page) })
        }
        Page::People => people(screen, told),
        Page::Log => {
            let events = screen.desk.store.events()?;
            Ok(Answer::of(200, HTML, Log::of(framed(screen, told), evening, &events).render()?))
        }
        Page::Pdf => Ok(Answer::of(200, "application/pdf", screen.desk.protocol(screen.words.language())?)),
        Page::Changes => {
            let results = evening.records().len();
            let both = compare(&screen.desk.result(results.saturating_sub(1)), &screen.desk.result(results));
            let both = both.map_err(Failed::of)?;
            let said = render_comparison(&both, screen.words.language());
            Ok(Answer::of(200, TEXT, said))
        }
        Page::Result(name) => Ok(of_result(screen, name)),
        Page::Unknown => Ok(nothing(screen)),
    }
}

fn framed<'a>(screen: &Screen<'a>, told: Option<Told>) -> Frame<'a> {
    frame(screen.desk, screen.asked, screen.words, Some(screen.person), told)
}

fn nothing(screen: &Screen) -> Answer {
    Answer::of(404, TEXT, screen.words.say("unknown"))
}

/// Whether the folder holds an election that nobody typed here.
pub(super) fn is_made_by_hand(desk: &Desk) -> Result<bool, Failed> {
    Ok(folder::holds_election(&desk.folder) && desk.store.beginning()?.is_none())
}

/// The form of the beginning with what was typed into it, now or when the evening was begun with it.
pub(super) fn begin(screen: &Screen, told: Option<Told>, mistakes: Vec<String>) -> Result<Answer, Failed> {
    let desk = screen.desk;
    let mut typed = Typed(screen.fields.0.clone());
    if !typed.has("title") && desk.evening.definition().is_some() {
        let before = desk.store.beginning()?.and_then(|typed| serde_json::from_str(&typed).ok());
        typed = before.map_or(typed, Typed);
    }
    if typed.get("date").is_empty() {
        typed.0.push(("date".to_owned(), desk.store.now()?.date().to_string()));
    }
    let (request, known) = (new_secret()?, is_made_by_hand(desk)?);
    let page = Begin { frame: framed(screen, told), request, known, typed, mistakes };
    Ok(Answer::of(200, HTML, page.render()?))
}

/// The register during the evening, with what cannot be so in stations that were typed.
pub(super) fn stations(screen: &Screen, told: Option<Told>, mistakes: Vec<String>) -> Result<Answer, Failed> {
    let (typed, request) = (screen.fields.get("stations"), numbered()?);
    let page = Stations::of(framed(screen, told), &screen.desk.evening, typed, mistakes, request);
    Ok(Answer::of(200, HTML, page.render()?))
}

fn board(screen: &Screen, told: Option<Told>) -> Result<Answer, Failed> {
    let page = Board::of(framed(screen, told), &screen.desk.evening, screen.person, screen.fields);
    Ok(Answer::of(200, HTML, page.render()?))
}

fn receive(screen: &Screen, told: Option<Told>) -> Result<Answer, Failed> {
    let definition = screen.desk.evening.definition().ok_or(Refusal::NotBegun)?;
    let asked = screen.fields.get("station");
    let (station, told) = match station(definition, asked) {
        Ok(station) => (Some(station), told),
        Err(_) if asked.is_empty() => (None, told),
        Err(refusal) => (None, Some(Told::wrong(&refusal.into(), screen.words))),
    };
    let page = Receive::of(framed(screen, told), &screen.desk.evening, station, new_secret()?);
    Ok(Answer::of(200, HTML, page.render()?))
}

/// The form of the sheet that waits for the person at a station; where several do, the person says which.
fn typing(screen: &Screen, told: Option<Told>) -> Result<Answer, Failed> {
    let evening = &screen.desk.evening;
    let definition = evening.definition().ok_or(Refusal::NotBegun)?;
    let refused = |refusal: Refusal| board(screen, Some(Told::wrong(&refusal.into(), screen.words)));
    let station = match station(definition, screen.fields.get("station")) {
        Ok(station) => station,
        Err(refusal) => return refused(refusal),
    };
    let contest = screen.fields.get("contest");
    let sheets = definition.contests_at(station).filter(|one| contest.is_empty() || one.id.as_str() == contest);
    let sheets = sheets.map(|one| SheetId { station: station.id.clone(), contest: one.id.clone() });
    let (waiting, others): (Vec<SheetId>, Vec<SheetId>) =
        sheets.partition(|sheet| evening.waits_for(&screen.person.id, sheet));
    match (waiting.as_slice(), others.first()) {
        ([sheet], _) => {
            let kept = kept(screen, sheet)?;
            form(screen, sheet, Before { typed: &kept, said: String::new(), seen: String::new() }, told)
        }
        ([], None) => refused(Refusal::NoSheet),
        // Typing nothing is refused too, and the rules say why it would be.
        ([], Some(_)) if told.is_some() => board(screen, told),
        ([], Some(other)) => {
            let paper = evening.sheets().get(other).map_or(0, |sheet| sheet.papers.len());
            let nothing = Deed::Read { sheet: other.clone(), paper, figures: Figures::new() };
            let why = evening.decide(&screen.person.id, screen.desk.store.now()?, nothing).err();
            refused(why.unwrap_or(Refusal::NoPaper))
        }
        (several, _) => {
            let page = Choose::of(framed(screen, told), evening, station, several);
            Ok(Answer::of(200, HTML, page.render()?))
        }
    }
}

/// The form of a sheet with what was typed before.
pub(super) fn form(screen: &Screen, sheet: &SheetId, before: Before, told: Option<Told>) -> Result<Answer, Failed> {
    // A refused form keeps its number: if its answer was lost, it still counts once.
    let request = match screen.fields.get("request") {
        "" => new_secret()?,
        request => request.to_owned(),
    };
    let page = Type::of(framed(screen, told), &screen.desk.evening, sheet, before, request);
    Ok(Answer::of(200, HTML, page.ok_or(Refusal::NoSheet)?.render()?))
}

/// What a person has typed of a sheet: what stands in a refused form, or else what was kept line by line.
fn kept(screen: &Screen, sheet: &SheetId) -> Result<Typed, Failed> {
    let here = typed_lines(screen.fields);
    if !here.is_empty() {
        return Ok(Typed(here));
    }
    let paper = screen.desk.evening.sheets().get(sheet).map_or(0, |sheet| sheet.papers.len());
    let draft = screen.desk.store.draft(&screen.person.id, sheet, paper)?;
    Ok(Typed(draft.and_then(|draft| serde_json::from_str(&draft).ok()).unwrap_or_default()))
}

/// The fields that hold lines of a paper.
pub(super) fn typed_lines(typed: &Typed) -> Vec<(String, String)> {
    typed.0.iter().filter(|(name, _)| name.starts_with(LINE)).cloned().collect()
}

/// Numbers for the forms of one page: they do different things, so each has its own.
fn numbered() -> Result<impl Fn() -> String, Failed> {
    let (page, next) = (new_secret()?, Cell::new(0_usize));
    Ok(move || format!("{page}-{}", next.replace(next.get() + 1)))
}

/// The end of the evening, with what `saylau certify` said.
pub(super) fn close(screen: &Screen, told: Option<Told>, stops: Vec<Stop>) -> Result<Answer, Failed> {
    let desk = screen.desk;
    let (count, warnings) = desk.count_with_warnings(screen.words);
    let result = (stops, desk.written());
    let page = Close::of(framed(screen, told), &desk.evening, warnings, result, screen.fields, numbered()?);
    Ok(Answer::of(
        200,
        HTML,
        page.showing(count, desk.counted())
            .marking_void(&folder::void_decisions(&desk.folder, &desk.evening))
            .render()?,
    ))
}

/// The corrections; `asks` is what a new one would make doubtful.
pub(super) fn correct(screen: &Screen, told: Option<Told>, asks: (String, String)) -> Result<Answer, Failed> {
    let definition = screen.desk.evening.definition().ok_or(Refusal::NotBegun)?;
    let asked = screen.fields.get("station");
    let contest = match (screen.fields.get("contest"), definition.election.contests.first()) {
        ("", Some(first)) => Some(first.id.clone()),
        (contest, _) => Id::new(contest).ok(),
    };
    let (station, told) = match station(definition, asked) {
        Ok(station) => (Some(station.id.clone()), told),
        Err(_) if asked.is_empty() => (None, told),
        Err(refusal) => (None, Some(Told::wrong(&refusal.into(), screen.words))),
    };
    let sheet = station.zip(contest).map(|(station, contest)| SheetId { station, contest });
    let request = numbered()?;
    let (evening, typed) = (&screen.desk.evening, (screen.fields, asks));
    let page = Correct::of(framed(screen, told), evening, screen.person, sheet.as_ref(), typed, request);
    Ok(Answer::of(200, HTML, page.render()?))
}

fn people(screen: &Screen, told: Option<Told>) -> Result<Answer, Failed> {
    let people = screen.desk.evening.people().iter().map(|person| Named::of(person, screen.words));
    let page = People {
        frame: framed(screen, told),
        request: new_secret()?,
        people: people.collect(),
        slips: Vec::new(),
        address: screen.desk.address.clone(),
        may_begin_anew: !screen.desk.evening.has_papers(),
    };
    Ok(Answer::of(200, HTML, page.render()?))
}

/// A file of the last result.
fn of_result(screen: &Screen, name: &str) -> Answer {
    let is_plain = name.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'.' | b'-'));
    let folder = screen.desk.result(screen.desk.evening.records().len());
    // Only an ordinary file is opened: on Windows `con` is the terminal in every folder, and reading it waits for keys.
    let Some(Ok(bytes)) = is_plain.then(|| result_file(&folder.join(name))) else { return nothing(screen) };
    let kind = match name.rsplit('.').next() {
        Some("html") => HTML,
        Some("json") => "application/json",
        Some("csv") => "text/csv; charset=utf-8",
        _ => TEXT,
    };
    Answer { headers: vec![("Content-Security-Policy", SANDBOX.to_owned())], ..Answer::of(200, kind, bytes) }
}
