//! What a form does. Each ends with the way to a page, so that loading that again does nothing again.

use askama::Template as _;
use saylau_i18n::message::Message;
use saylau_job::announced;
use saylau_record::digest::sha256;
use saylau_tally::count::Account;
use saylau_tally::text::Id;

use super::begin::{election, mistakes, more_stations, odd, people, person, signatories};
use super::showing::typed_lines;
use super::{HTML, Screen, TEXT, frame, session, sheet, showing, station};
use crate::evening::{Correction, DecisionDay, Deed, Doubt, Person, Refusal, Role, SheetId, State};
use crate::folder::{self, FolderError};
use crate::pages::begin::Review;
use crate::pages::close::{named, without};
use crate::pages::typing::{Before, figures};
use crate::pages::{Named, People, Typed};
use crate::program::access::{digest_of_code, new_code, new_secret};
use crate::program::desk::{CHAIR, Desk, Failed};
use crate::program::request::{Answer, Asked};
use crate::route::{Form, Sender};
use crate::words::Words;

/// Whether somebody may send a form, and about the figures that they were shown.
fn admitted(desk: &mut Desk, sent: Form, form: &Typed, who: &Person) -> Result<(), Failed> {
    if who.role < sent.sender().least() {
        return Err(Refusal::NotYours.into());
    }
    if sent.sender() == Sender::ChairWithCode {
        if desk.must_wait(who.id.as_str()) {
            return Err(Refusal::Wait.into());
        }
        if !desk.knows(&who.id, form.get("slip"))? {
            desk.was_wrong(who.id.as_str());
            return Err(Refusal::Code.into());
        }
    }
    if form.has("shown") && form.get("shown") != desk.counted() && !desk.store.has_answered(form.get("request"))? {
        return Err(Refusal::Changed.into());
    }
    Ok(())
}

/// Does what a form asks for.
pub(super) fn done(desk: &mut Desk, asked: &Asked, sent: Form, who: &Person, words: &Words) -> Result<Answer, Failed> {
    let form = &asked.form;
    admitted(desk, sent, form, who)?;
    let reason = || form.get("reason").trim().to_owned();
    let (deed, then) = match sent {
        Form::Begin => return begun(desk, asked, who, words),
        Form::Invite => {
            let role = Role::ALL.into_iter().find(|role| role.name() == form.get("role")).ok_or(Refusal::People)?;
            let person = person(desk.evening.people().len(), form.get("name"), role).ok_or(Refusal::People)?;
            (Deed::Invite(person), "/people".to_owned())
        }
        Form::Slips => return slips(desk, asked, who, words),
        Form::Receive => {
            let contests = form.0.iter().filter(|(name, _)| name == "contest");
            let contests = contests.map(|(_, contest)| Id::new(contest.as_str()).map_err(|_| Refusal::NoSheet));
            let definition = desk.evening.definition().ok_or(Refusal::NotBegun)?;
            let station = station(definition, form.get("station"))?.id.clone();
            let said = if reason().is_empty() { "done" } else { "again" };
            let then = format!("/receive?{said}={station}");
            (Deed::Receive { station, contests: contests.collect::<Result<_, _>>()?, reason: reason() }, then)
        }
        Form::Type => return typed(desk, asked, who, words),
        Form::Say => return said(desk, asked, who, words),
        Form::SendBack => {
            let sheet = sheet(form)?;
            let query = form_urlencoded::Serializer::new(String::new())
                .append_pair("station", sheet.station.as_str())
                .append_pair("contest", sheet.contest.as_str())
                .finish();
            (Deed::SendBack { sheet, reason: reason() }, format!("/sheet?{query}"))
        }
        Form::Accept => {
            let code = form.get("code").to_owned();
            (Deed::Accept { sheet: sheet(form)?, code, reason: reason() }, "/close".to_owned())
        }
        Form::AcceptFound => (desk.accepts_found(form, reason())?, "/close".to_owned()),
        Form::Without => (Deed::GoWithout { sheets: ticked(desk, form)?, reason: reason() }, "/close".to_owned()),
        Form::Enlist => {
            let definition = desk.evening.definition().ok_or(Refusal::NotBegun)?;
            match more_stations(form.get("stations"), &definition.election, &definition.stations, words) {
                Ok(stations) => (Deed::Enlist { stations }, "/stations".to_owned()),
                Err(mistakes) => {
                    let screen = Screen { desk, asked, words, person: who, fields: form };
                    return Ok(Answer { status: 422, ..showing::stations(&screen, None, mistakes)? });
                }
            }
        }
        Form::Strike => {
            let station = station(desk.evening.definition().ok_or(Refusal::NotBegun)?, form.get("station"))?;
            (Deed::Strike { station: station.id.clone(), reason: reason() }, "/stations".to_owned())
        }
        Form::Decide => (desk.answers_a_question(decision(form)?)?, "/close".to_owned()),
        Form::Close => (Deed::Close, "/close".to_owned()),
        Form::Reopen => (Deed::Reopen { reason: reason() }, "/".to_owned()),
        Form::Certify => {
            let stops = desk.certify(&who.id, &request(asked)?, words.language())?;
            if stops.is_empty() {
                return Ok(Answer::see("/close#result"));
            }
            let screen = Screen { desk, asked, words, person: who, fields: form };
            return Ok(Answer { status: 422, ..showing::close(&screen, None, stops)? });
        }
        Form::Correct => {
            let correction = correction(desk, form)?;
            desk.evening.decide(&who.id, desk.store.now()?, Deed::Correct(correction.clone()))?;
            if let Some(asks) = asks(&desk.evening.doubts_of_correction(&correction), form, desk, words) {
                let screen = Screen { desk, asked, words, person: who, fields: form };
                return Ok(Answer { status: 422, ..showing::correct(&screen, None, asks)? });
            }
            (Deed::Correct(correction), "/correct".to_owned())
        }
        Form::Confirm => (Deed::Confirm(listed_correction(desk, form)?), "/correct".to_owned()),
        Form::Reject => {
            (Deed::Reject { correction: listed_correction(desk, form)?, reason: reason() }, "/correct".to_owned())
        }
        Form::Sign => {
            desk.sign(form.get("key"), form.get("digest"))?;
            return Ok(Answer::see("/close#signatures"));
        }
    };
    desk.does(&who.id, &request(asked)?, deed)?;
    Ok(Answer::see(then))
}

/// The missing protocols that the chair ticked, or all of them.
fn ticked(desk: &Desk, form: &Typed) -> Result<Vec<SheetId>, Refusal> {
    let waiting = without(&desk.evening);
    let is_ticked = |sheet: &SheetId| form.0.iter().any(|(name, value)| name == "sheet" && *value == named(sheet));
    match form.get("all") {
        "" => Ok(waiting.into_iter().filter(is_ticked).collect()),
        // A protocol that came meanwhile is not among those that the chair looked at.
        all if all == waiting.len().to_string() => Ok(waiting),
        _ => Err(Refusal::NothingToAccept),
    }
}

/// The correction that a form describes.
fn correction(desk: &Desk, form: &Typed) -> Result<Correction, Refusal> {
    let sheet = sheet(form)?;
    let (line, new) = (form.get("line").to_owned(), form.get("new").replace([' ', '\u{a0}'], ""));
    let new = match new.as_str() {
        "" => None,
        digits => Some(digits.parse().map_err(|_| Refusal::Impossible(line.clone()))?),
    };
    let old = desk.evening.figures(&sheet).and_then(|figures| figures.get(&line).copied());
    Ok(Correction { sheet, line, old, new, reason: form.get("reason").trim().to_owned() })
}

/// Returns the correction that a form names by its position in the list.
fn listed_correction(desk: &Desk, form: &Typed) -> Result<Correction, Refusal> {
    let found = form.get("number").parse().ok().and_then(|at: usize| desk.evening.corrections().get(at));
    // The list may have changed since the page was made, and the chair decides only on what was shown.
    let new = |found: &Correction| found.new.map_or_default(|new| new.to_string());
    let found = found.map(|found| &found.correction).filter(|found| new(found) == form.get("new"));
    found.cloned().ok_or(Refusal::NotCorrected)
}

/// The answer to a question of the law.
fn decision(form: &Typed) -> Result<Deed, Refusal> {
    let id = |text: &str| Id::new(text).map_err(|_| Refusal::NobodyChosen);
    let all = |name: &str| {
        form.0.iter().filter(|(field, _)| field == name).map(|(_, one)| id(one)).collect::<Result<Vec<Id>, Refusal>>()
    };
    // Both are written in the log by the names they have in files.
    let question = serde_json::from_value(form.get("question").into()).map_err(|_| Refusal::NobodyChosen)?;
    let by = serde_json::from_value(form.get("by").into()).map_err(|_| Refusal::NobodyChosen)?;
    let (contest, constituency) = (id(form.get("contest"))?, id(form.get("constituency"))?);
    let day = match form.get("day") {
        "" => DecisionDay::NotStated,
        day => DecisionDay::Stated(day.parse().map_err(|_| Refusal::Impossible(day.to_owned()))?),
    };
    Ok(Deed::Decide { contest, constituency, question, among: all("among")?, chosen: all("chosen")?, by, day })
}

/// The number of a request; one without gets a number of its own, and does something each time.
fn request(asked: &Asked) -> Result<String, Failed> {
    let request = asked.form.get("request");
    Ok(if request.is_empty() { new_secret()? } else { request.to_owned() })
}

/// Issues new codes to one person or to everybody, and ends their sessions except the one that asks.
fn slips(desk: &mut Desk, asked: &Asked, who: &Person, words: &Words) -> Result<Answer, Failed> {
    let wanted = asked.form.get("person");
    // The code that the program printed stays valid beside the chair's slip, until the chair's code alone is replaced.
    if wanted == CHAIR {
        desk.first_code = None;
    }
    let (mut slips, session) = (Vec::new(), session(desk, asked));
    for person in desk.evening.people() {
        if wanted.is_empty() || person.id.as_str() == wanted {
            let code = new_code()?;
            desk.store.set_code(&person.id, &digest_of_code(&code), session.as_deref())?;
            slips.push((Named::of(person, words), code));
        }
    }
    let frame = frame(desk, asked, words, Some(who), None);
    let address = desk.address.clone();
    let page = People { frame, request: String::new(), people: Vec::new(), slips, address, may_begin_anew: false };
    Ok(Answer::of(200, HTML, page.render()?))
}

/// Begins the evening, once the chair has seen what was understood of the pasted lists.
fn begun(desk: &mut Desk, asked: &Asked, who: &Person, words: &Words) -> Result<Answer, Failed> {
    let (form, folder, request) = (&asked.form, desk.folder.clone(), request(asked)?);
    if desk.store.has_answered(&request)? {
        return Ok(Answer::see("/people"));
    }
    let screen = Screen { desk, asked, words, person: who, fields: form };
    if form.get("checked") == "no" {
        return showing::begin(&screen, None, Vec::new());
    }
    let people = people(form);
    if people.len() < 3 {
        return Err(Refusal::People.into());
    }
    let (files, definition) = if showing::is_made_by_hand(desk)? {
        (None, folder::read(&folder)?)
    } else {
        let mistakes = mistakes(form, words);
        if !mistakes.is_empty() {
            return Ok(Answer { status: 422, ..showing::begin(&screen, None, mistakes)? });
        }
        let files = election(form, words)?.files_signed_by(&signatories(form));
        match folder::tried_files(&files) {
            Ok(definition) => (Some(files), definition),
            // Where it stands in the file says nothing to whoever filled in a form.
            Err(FolderError::Election(error)) => {
                let mistake = error.message_in(words.language()).to_owned();
                return Ok(Answer { status: 422, ..showing::begin(&screen, None, vec![mistake])? });
            }
            Err(other) => return Err(other.into()),
        }
    };
    if form.get("checked") != "yes" {
        let odd = odd(&definition.stations, words);
        let frame = frame(desk, asked, words, Some(who), None);
        let toml = files.iter().flatten().find(|(name, _)| name == "election.toml");
        let announced = toml.and_then(|(name, toml)| announced(name, toml.as_bytes()).ok()?);
        let review = Review::of(frame, &definition, &people, odd, form);
        return Ok(Answer::of(200, HTML, review.signed_by(announced.as_ref().map(|one| &one.commission)).render()?));
    }
    let deed = Deed::Begin { definition: Box::new(definition), people };
    // Nothing is written over an evening that is under way.
    desk.evening.decide(&who.id, desk.store.now()?, deed.clone())?;
    if let Some(files) = files {
        let fields: Vec<_> =
            form.0.iter().filter(|(name, _)| !matches!(name.as_str(), "request" | "checked")).collect();
        let typed = serde_json::to_string(&fields).map_err(|error| Failed::Other(Message::same(error.to_string())))?;
        desk.store.keep_beginning(&typed)?;
        folder::put(&folder, &files)?;
    }
    desk.store.keep_out_all_but(&who.id)?;
    desk.does(&who.id, &request, deed)?;
    Ok(Answer::see("/people"))
}

/// What a person is asked about figures, once: in words, and by a digest of each question, so that another mistake is another question.
fn asks(doubts: &[Doubt], form: &Typed, desk: &Desk, words: &Words) -> Option<(String, String)> {
    let digest = |doubt: &Doubt| sha256(format!("{doubt:?}").as_bytes()).get(..12).unwrap_or_default().to_owned();
    let now: Vec<String> = doubts.iter().map(digest).collect();
    let is_answered = now.iter().all(|doubt| form.get("seen").split(' ').any(|seen| seen == doubt));
    (!is_answered).then(|| (words.doubts(doubts, &desk.evening).join("\n"), now.join(" ")))
}

/// A sheet was typed to its end. Whoever typed what is doubtful is asked once whether it stands so on paper.
fn typed(desk: &mut Desk, asked: &Asked, who: &Person, words: &Words) -> Result<Answer, Failed> {
    let (sheet, form) = (sheet(&asked.form)?, &asked.form);
    let figures = figures(form).map_err(Refusal::Impossible)?;
    let paper = form.get("paper").parse().map_err(|_| Refusal::AnotherPaper)?;
    let deed = Deed::Read { sheet: sheet.clone(), paper, figures };
    let request = request(asked)?;
    if !desk.store.has_answered(&request)? {
        // A form with a line missing is said first, and what is doubtful when it is whole.
        desk.evening.decide(&who.id, desk.store.now()?, deed.clone())?;
        if let Some((said, seen)) = asks(&doubts(desk, &sheet, form, true), form, desk, words) {
            let screen = Screen { desk, asked, words, person: who, fields: form };
            let before = Before { typed: form, said, seen };
            return Ok(Answer { status: 422, ..showing::form(&screen, &sheet, before, None)? });
        }
    }
    desk.does(&who.id, &request, deed)?;
    Ok(Answer::see(format!("/?done={}", sheet.station)))
}

/// Keeps what is typed so far, and says what is doubtful in it.
fn said(desk: &Desk, asked: &Asked, who: &Person, words: &Words) -> Result<Answer, Failed> {
    let sheet = sheet(&asked.form)?;
    if let (Ok(paper), true) = (asked.form.get("paper").parse(), desk.evening.waits_for(&who.id, &sheet)) {
        let typed = serde_json::to_string(&typed_lines(&asked.form))
            .map_err(|error| Failed::Other(Message::same(error.to_string())))?;
        desk.store.keep_draft(&who.id, &sheet, paper, &typed)?;
    }
    let doubts = doubts(desk, &sheet, &asked.form, false);
    Ok(Answer::of(200, TEXT, words.doubts(&doubts, &desk.evening).join("\n")))
}

/// What is doubtful in the figures of a form. In a third reading there is nothing to hold its lines against that the person may know, but an
/// empty line is one.
fn doubts(desk: &Desk, sheet: &SheetId, form: &Typed, whole: bool) -> Vec<Doubt> {
    let Ok(figures) = figures(form) else { return Vec::new() };
    let state = desk.evening.sheets().get(sheet).map(crate::evening::Sheet::state);
    if state != Some(State::Differs) {
        return desk.evening.doubts(sheet, &figures, whole);
    }
    let lines = desk.evening.lines_to_type(sheet).into_iter().filter(|line| whole && !figures.contains_key(line));
    lines.filter_map(|line| Account::from_name(&line)).map(Doubt::NoFigure).collect()
}
