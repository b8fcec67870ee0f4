//! Handles submitted forms. A successful one redirects, so that a reload does not repeat it.

use saylau_i18n::message::Message;
use saylau_job::announced_commission;
use saylau_record::digest::sha256;
use saylau_tally::count::Account;
use saylau_tally::outcome::DecisionKind;
use saylau_tally::text::{Id, is_control};

use super::setup::{
    additional_stations, election, errors, people, person, signatories, suspicious_stations, unsupported_contests,
};
use super::views::typed_lines;
use super::{Context, TEXT, frame, html, session, sheet, station, views};
use crate::folder::{self, FolderError};
use crate::night::{Action, Anomaly, Correction, DecisionDay, Error, Person, Role, Ruling, SheetId, State};
use crate::pages::close::{checkbox_value, not_received};
use crate::pages::setup::Review;
use crate::pages::typing::{Draft, figures};
use crate::pages::{Fields, percent_encode, query};
use crate::program::access::{code_digest, new_code, new_secret};
use crate::program::desk::{CHAIR, Desk, Failure};
use crate::program::request::{Request, Response};
use crate::route::{Form, Permission};
use crate::words::Words;

/// Checks the user's role and code, and that the figures on their page are current.
fn authorize(desk: &mut Desk, kind: Form, form: &Fields, user: &Person) -> Result<(), Failure> {
    let (Permission::Role(role) | Permission::WithCode(role)) = kind.permission();
    if user.role < role {
        return Err(Error::Forbidden.into());
    }
    if kind.permission() == Permission::WithCode(role) {
        if desk.is_rate_limited(user.id.as_str()) {
            return Err(Error::RateLimited.into());
        }
        if !desk.verify_code(&user.id, form.get("slip"))? {
            desk.record_wrong_code(user.id.as_str());
            return Err(Error::WrongCode.into());
        }
    }
    if form.has("shown")
        && form.get("shown") != desk.figures_digest()
        && !desk.store.has_request(form.get("request"))?
    {
        return Err(Error::FiguresChanged.into());
    }
    Ok(())
}

/// Handles a submitted form.
pub(super) fn submit(
    desk: &mut Desk,
    request: &Request,
    kind: Form,
    user: &Person,
    words: &Words,
) -> Result<Response, Failure> {
    let form = &request.form;
    authorize(desk, kind, form, user)?;
    let reason = || form.get("reason").trim().to_owned();
    let (action, redirect) = match kind {
        Form::Setup => return set_up(desk, request, user, words),
        Form::AddPerson => {
            let role =
                Role::ALL.into_iter().find(|role| role.name() == form.get("role")).ok_or(Error::InvalidPeople)?;
            let person = person(desk.night.people().len(), form.get("name"), role).ok_or(Error::InvalidPeople)?;
            (Action::AddPerson(person), "/people".to_owned())
        }
        Form::Slips => return issue_slips(desk, request),
        Form::Receive => {
            let contests = form.all("contest").map(|contest| Id::new(contest).map_err(|_| Error::UnknownSheet));
            let definition = desk.night.definition().ok_or(Error::NotSetUp)?;
            let station = station(definition, form.get("station"))?.id.clone();
            let key = if reason().is_empty() { "done" } else { "again" };
            let redirect = format!("/receive?{key}={}", percent_encode(station.as_str()));
            (Action::Receive { station, contests: contests.collect::<Result<_, _>>()?, reason: reason() }, redirect)
        }
        Form::Type => return save_entry(desk, request, user, words),
        Form::SaveDraft => return save_draft(desk, request, user, words),
        Form::SendBack => {
            let sheet = sheet(form)?;
            let redirect = format!("/sheet?{}", query(&sheet));
            (Action::SendBack { sheet, reason: reason() }, redirect)
        }
        Form::Accept => {
            let code = form.get("code").to_owned();
            (Action::Accept { sheet: sheet(form)?, code, reason: reason() }, "/close".to_owned())
        }
        Form::AcceptFinding => (desk.finding_acceptance(form, reason())?, "/close".to_owned()),
        Form::AcceptMissing => {
            (Action::AcceptMissing { sheets: ticked(desk, form)?, reason: reason() }, "/close".to_owned())
        }
        Form::AddStations => {
            let definition = desk.night.definition().ok_or(Error::NotSetUp)?;
            match additional_stations(form.get("stations"), &definition.election, &definition.stations, words) {
                Ok(stations) => (Action::AddStations { stations }, "/stations".to_owned()),
                Err(errors) => {
                    let ctx = Context { desk, request, words, person: user, fields: form };
                    return Ok(Response { status: 422, ..views::stations(&ctx, None, errors)? });
                }
            }
        }
        Form::RemoveStation => {
            let station = station(desk.night.definition().ok_or(Error::NotSetUp)?, form.get("station"))?;
            (Action::RemoveStation { station: station.id.clone(), reason: reason() }, "/stations".to_owned())
        }
        Form::Decide => (desk.check_decision(decision(form)?)?, "/close".to_owned()),
        Form::Close => (Action::Close, "/close".to_owned()),
        Form::Reopen => (Action::Reopen { reason: reason() }, "/".to_owned()),
        Form::Certify => {
            let blockers = desk.certify(&user.id, &request_id(request)?, words.language())?;
            if blockers.is_empty() {
                return Ok(Response::redirect("/close#result"));
            }
            let ctx = Context { desk, request, words, person: user, fields: form };
            return Ok(Response { status: 422, ..views::close(&ctx, None, blockers)? });
        }
        Form::Correct => {
            let correction = correction(desk, form)?;
            desk.night.decide(&user.id, desk.store.now()?, Action::Correct(correction.clone()))?;
            if let Some(warnings) = unseen_warnings(&desk.night.correction_anomalies(&correction), form, desk, words) {
                let ctx = Context { desk, request, words, person: user, fields: form };
                return Ok(Response { status: 422, ..views::correct(&ctx, None, warnings)? });
            }
            (Action::Correct(correction), "/correct".to_owned())
        }
        Form::Withdraw => (Action::Withdraw(listed_correction(desk, form)?), "/correct".to_owned()),
        Form::Confirm => (Action::Confirm(listed_correction(desk, form)?), "/correct".to_owned()),
        Form::Reject => {
            (Action::Reject { correction: listed_correction(desk, form)?, reason: reason() }, "/correct".to_owned())
        }
        Form::Sign => {
            desk.sign(form.get("key"), form.get("digest"))?;
            return Ok(Response::redirect("/close#signatures"));
        }
    };
    desk.perform(&user.id, &request_id(request)?, action)?;
    Ok(Response::redirect(redirect))
}

/// Returns the missing protocols that the chair ticked, or all of them.
fn ticked(desk: &Desk, form: &Fields) -> Result<Vec<SheetId>, Error> {
    let waiting = not_received(&desk.night);
    let is_ticked = |sheet: &SheetId| form.contains("sheet", &checkbox_value(sheet));
    match form.get("all") {
        "" => Ok(waiting.into_iter().filter(is_ticked).collect()),
        // Reject the form if the list has changed since the chair saw it.
        all if all == waiting.len().to_string() => Ok(waiting),
        _ => Err(Error::NothingToAccept),
    }
}

/// Parses a new correction.
fn correction(desk: &Desk, form: &Fields) -> Result<Correction, Error> {
    let sheet = sheet(form)?;
    let (line, new) = (form.get("line").to_owned(), form.get("new").replace([' ', '\u{a0}'], ""));
    let new = match new.as_str() {
        "" => None,
        digits => Some(digits.parse().map_err(|_| Error::InvalidFigure(line.clone()))?),
    };
    let old = desk.night.figures(&sheet).and_then(|figures| figures.get(&line).copied());
    Ok(Correction { sheet, line, old, new, reason: form.get("reason").trim().to_owned() })
}

/// Returns the correction that a form names by its position in the list.
fn listed_correction(desk: &Desk, form: &Fields) -> Result<Correction, Error> {
    let found = form.get("number").parse().ok().and_then(|at: usize| desk.night.corrections().get(at));
    // The list may have changed since the page was rendered.
    let new = |found: &Correction| found.new.map_or_default(|new| new.to_string());
    let found = found.map(|found| &found.correction).filter(|found| new(found) == form.get("new"));
    found.cloned().ok_or(Error::StaleCorrection)
}

/// Parses a lot or a ruling.
fn decision(form: &Fields) -> Result<Action, Error> {
    let id = |text: &str| Id::new(text).map_err(|_| Error::NobodyChosen);
    let all = |name| form.all(name).map(id).collect::<Result<Vec<Id>, Error>>();
    // The form uses the serialised names of both.
    let question = serde_json::from_value(form.get("question").into()).map_err(|_| Error::NobodyChosen)?;
    let by = serde_json::from_value(form.get("by").into()).map_err(|_| Error::NobodyChosen)?;
    let (contest, constituency) = (id(form.get("contest"))?, id(form.get("constituency"))?);
    let day = match form.get("day") {
        "" => DecisionDay::NotStated,
        day => DecisionDay::Stated(day.parse().map_err(|_| Error::InvalidDate)?),
    };
    let tidy = |text: &str| text.replace(is_control, " ").split_whitespace().collect::<Vec<_>>().join(" ");
    let (body, number) = (tidy(form.get("body")), tidy(form.get("number").trim_start().trim_start_matches('№')));
    let ruling = (by == DecisionKind::Ruling).then_some(Ruling { body, number });
    Ok(Action::Decide {
        contest,
        constituency,
        question,
        among: all("among")?,
        chosen: all("chosen")?,
        by,
        day,
        ruling,
    })
}

/// Returns the form's request ID. A form without one gets a new ID, so it is never treated as a repeat.
fn request_id(request: &Request) -> Result<String, Failure> {
    let request_id = request.form.get("request");
    Ok(if request_id.is_empty() { new_secret()? } else { request_id.to_owned() })
}

/// Issues new codes to one person or to everybody, and ends their sessions except the current one.
fn issue_slips(desk: &mut Desk, request: &Request) -> Result<Response, Failure> {
    let wanted = request.form.get("person");
    // The code printed at startup stays valid until the chair's code is replaced on its own.
    if wanted == CHAIR {
        desk.startup_code = None;
    }
    let (mut slips, session) = (Vec::new(), session(desk, request));
    for person in desk.night.people() {
        if wanted.is_empty() || person.id.as_str() == wanted {
            let code = new_code()?;
            desk.store.set_code(&person.id, &code_digest(&code), session.as_deref())?;
            slips.push((person.clone(), code));
        }
    }
    desk.slips = session.map(|session| (session, slips));
    Ok(Response::redirect("/slips"))
}

/// Validates the setup form and shows the review page. Saves the setup once the chair has confirmed it.
fn set_up(desk: &mut Desk, request: &Request, user: &Person, words: &Words) -> Result<Response, Failure> {
    let (form, folder, request_id) = (&request.form, desk.folder.clone(), request_id(request)?);
    if desk.store.has_request(&request_id)? {
        return Ok(Response::redirect("/people"));
    }
    let ctx = Context { desk, request, words, person: user, fields: form };
    if form.get("checked") == "no" {
        return views::setup(&ctx, None, Vec::new());
    }
    let people = people(form);
    if people.len() < 3 {
        return Err(Error::InvalidPeople.into());
    }
    let (files, definition) = if views::is_made_by_hand(desk)? {
        (None, folder::read(&folder)?)
    } else {
        let errors = errors(form, words);
        if !errors.is_empty() {
            return Ok(Response { status: 422, ..views::setup(&ctx, None, errors)? });
        }
        let files = election(form, words)?.files_signed_by(&signatories(form));
        match folder::load_from_texts(&files) {
            Ok(definition) => {
                let errors = unsupported_contests(&definition.election, form, words);
                if !errors.is_empty() {
                    return Ok(Response { status: 422, ..views::setup(&ctx, None, errors)? });
                }
                (Some(files), definition)
            }
            // A position in the generated file means nothing to the user.
            Err(FolderError::Election(error)) => {
                let error = error.message_in(words.language()).to_owned();
                return Ok(Response { status: 422, ..views::setup(&ctx, None, vec![error])? });
            }
            Err(other) => return Err(other.into()),
        }
    };
    if form.get("checked") != "yes" {
        let warnings = suspicious_stations(&definition.stations, words);
        let frame = frame(desk, request, words, Some(user), None);
        let toml = files.iter().flatten().find(|(name, _)| name == "election.toml");
        let announced = toml.and_then(|(name, toml)| announced_commission(name, toml.as_bytes()).ok()?);
        let review = Review::new(frame, &definition, &people, warnings, form);
        return html(&review.signed_by(announced.as_ref().map(|one| &one.commission)));
    }
    let action = Action::SetUp { definition: Box::new(definition), people };
    // Validate first, so that an election in progress is not overwritten.
    desk.night.decide(&user.id, desk.store.now()?, action.clone())?;
    if let Some(files) = files {
        let fields: Vec<_> =
            form.0.iter().filter(|(name, _)| !matches!(name.as_str(), "request" | "checked")).collect();
        let typed = serde_json::to_string(&fields).map_err(|error| Failure::Other(Message::same(error.to_string())))?;
        desk.store.save_setup(&typed)?;
        folder::put(&folder, &files)?;
    }
    desk.store.revoke_all_except(&user.id)?;
    desk.perform(&user.id, &request_id, action)?;
    Ok(Response::redirect("/people"))
}

/// Returns the warnings and their digests, unless the user has already seen all of them.
fn unseen_warnings(anomalies: &[Anomaly], form: &Fields, desk: &Desk, words: &Words) -> Option<(String, String)> {
    let digest = |anomaly: &Anomaly| sha256(format!("{anomaly:?}").as_bytes()).get(..12).unwrap_or_default().to_owned();
    let now: Vec<String> = anomalies.iter().map(digest).collect();
    let all_seen = now.iter().all(|anomaly| form.get("seen").split(' ').any(|seen| seen == anomaly));
    (!all_seen).then(|| (words.anomalies(anomalies, &desk.night).join("\n"), now.join(" ")))
}

/// Saves an entry. If it has anomalies, first asks the typist to confirm it.
fn save_entry(desk: &mut Desk, request: &Request, user: &Person, words: &Words) -> Result<Response, Failure> {
    let (sheet, form) = (sheet(&request.form)?, &request.form);
    let figures = figures(form).map_err(Error::InvalidFigure)?;
    let paper = form.get("paper").parse().map_err(|_| Error::StalePaper)?;
    let action = Action::Enter { sheet: sheet.clone(), paper, figures };
    let request_id = request_id(request)?;
    if !desk.store.has_request(&request_id)? {
        // Report a missing line before any anomaly.
        desk.night.decide(&user.id, desk.store.now()?, action.clone())?;
        if let Some((text, seen)) = unseen_warnings(&anomalies(desk, &sheet, form, true), form, desk, words) {
            let ctx = Context { desk, request, words, person: user, fields: form };
            let draft = Draft { typed: form, text, seen };
            return Ok(Response { status: 422, ..views::entry_form(&ctx, &sheet, draft, None)? });
        }
    }
    desk.perform(&user.id, &request_id, action)?;
    Ok(Response::redirect(format!("/?done={}", percent_encode(sheet.station.as_str()))))
}

/// Saves a draft and returns the warnings about it.
fn save_draft(desk: &Desk, request: &Request, user: &Person, words: &Words) -> Result<Response, Failure> {
    let sheet = sheet(&request.form)?;
    if let (Ok(paper), true) = (request.form.get("paper").parse(), desk.night.can_type(&user.id, &sheet)) {
        let typed = serde_json::to_string(&typed_lines(&request.form))
            .map_err(|error| Failure::Other(Message::same(error.to_string())))?;
        desk.store.save_draft(&user.id, &sheet, paper, &typed)?;
    }
    let anomalies = anomalies(desk, &sheet, &request.form, false);
    Ok(Response::new(200, TEXT, words.anomalies(&anomalies, &desk.night).join("\n")))
}

/// Returns the anomalies in an entry. A third entry is checked only for empty lines, so that the other entries stay
/// hidden.
fn anomalies(desk: &Desk, sheet: &SheetId, form: &Fields, whole: bool) -> Vec<Anomaly> {
    let Ok(figures) = figures(form) else { return Vec::new() };
    let state = desk.night.sheets().get(sheet).map(crate::night::Sheet::state);
    if state != Some(State::Differs) {
        return desk.night.anomalies(sheet, &figures, whole);
    }
    let lines = desk.night.lines_to_type(sheet).into_iter().filter(|line| whole && !figures.contains_key(line));
    lines.filter_map(|line| Account::from_name(&line)).map(Anomaly::NoFigure).collect()
}
