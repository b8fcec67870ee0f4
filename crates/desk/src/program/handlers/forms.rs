//! Handles submitted forms. A successful one redirects, so that a reload does not repeat it.

use saylau_job::announced_commission;
use saylau_record::digest::sha256;
use saylau_tally::count::Account;
use saylau_tally::outcome::DecisionKind;
use saylau_tally::text::{Id, is_control};
use tempfile::TempDir;

use super::setup::{
    additional_stations, election, errors, people, person, signatories, suspicious_stations, unsupported_contests,
};
use super::views::typed_lines;
use super::{Context, TEXT, html, request_id, session, sheet, station, views};
use crate::folder::{self, FolderError};
use crate::night::{Action, Anomaly, Correction, DecisionDay, Error, Person, Role, Ruling, SheetId, State};
use crate::pages::close::{checkbox_value, not_received};
use crate::pages::setup::Review;
use crate::pages::typing::{Draft, figures};
use crate::pages::{Fields, figure, percent_encode, query};
use crate::program::access::{code_digest, new_code};
use crate::program::desk::{CHAIR, Desk, Failure};
use crate::program::doubts;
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
        if desk.owner(form.get("slip"))?.as_deref() != Some(user.id.as_str()) {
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

/// A form that a signed-in user submitted.
pub(super) struct Submission<'a> {
    pub desk: &'a mut Desk,
    pub request: &'a Request,
    pub words: &'a Words,
    pub user: &'a Person,
}

impl Submission<'_> {
    /// Performs the action of the form, or shows the form again with its errors.
    pub(super) fn submit(&mut self, kind: Form) -> Result<Response, Failure> {
        let (form, user, words) = (&self.request.form, self.user, self.words);
        authorize(self.desk, kind, form, user)?;
        let reason = || form.get("reason").trim().to_owned();
        let (action, redirect) = match kind {
            Form::Setup => return self.set_up(),
            Form::AddPerson => {
                let role =
                    Role::ALL.into_iter().find(|role| role.name() == form.get("role")).ok_or(Error::InvalidPeople)?;
                let person =
                    person(self.desk.night.people().len(), form.get("name"), role).ok_or(Error::InvalidPeople)?;
                (Action::AddPerson(person), "/people".to_owned())
            }
            Form::Slips => return issue_slips(self.desk, self.request),
            Form::Receive => {
                let contests = form.all("contest").map(|contest| Id::new(contest).map_err(|_| Error::UnknownSheet));
                let station = station(self.desk.definition()?, form.get("station"))?.id.clone();
                let key = if reason().is_empty() { "done" } else { "again" };
                let redirect = format!("/receive?{key}={}", percent_encode(station.as_str()));
                (Action::Receive { station, contests: contests.collect::<Result<_, _>>()?, reason: reason() }, redirect)
            }
            Form::Type => return self.save_entry(),
            Form::SaveDraft => return self.save_draft(),
            Form::SendBack => {
                let sheet = sheet(form)?;
                let redirect = format!("/sheet?{}", query(&sheet));
                (Action::SendBack { sheet, reason: reason() }, redirect)
            }
            Form::Accept => {
                let code = form.get("code").to_owned();
                (Action::Accept { sheet: sheet(form)?, code, reason: reason() }, "/close".to_owned())
            }
            Form::AcceptFinding => (self.desk.finding_acceptance(form, reason())?, "/close".to_owned()),
            Form::Dismiss => (self.desk.dismissal(form.get("entry"))?, "/close".to_owned()),
            Form::AcceptMissing => {
                (Action::AcceptMissing { sheets: ticked(self.desk, form)?, reason: reason() }, "/close".to_owned())
            }
            Form::AddStations => {
                let definition = self.desk.definition()?;
                match additional_stations(form.get("stations"), &definition.election, &definition.stations, words) {
                    Ok(stations) => (Action::AddStations { stations }, "/stations".to_owned()),
                    Err(errors) => return unprocessable(views::stations(&self.context(), errors)),
                }
            }
            Form::RemoveStation => {
                let station = station(self.desk.definition()?, form.get("station"))?;
                (Action::RemoveStation { station: station.id.clone(), reason: reason() }, "/stations".to_owned())
            }
            Form::Decide => (self.desk.check_decision(decision(form)?)?, "/close".to_owned()),
            Form::Close => (Action::Close, "/close".to_owned()),
            Form::Reopen => (Action::Reopen { reason: reason() }, "/".to_owned()),
            Form::Certify => {
                let blockers = self.desk.certify(&user.id, &request_id(form)?, words.language())?;
                if blockers.is_empty() {
                    return Ok(Response::redirect("/close#result"));
                }
                return unprocessable(views::close(&self.context(), blockers));
            }
            Form::StartRunoff => {
                let date = form.get("date").parse().map_err(|_| Error::InvalidDate)?;
                (Action::StartRunoff { date, runoffs: self.desk.due_runoffs() }, "/".to_owned())
            }
            Form::Correct => {
                let correction = correction(self.desk, form)?;
                self.desk.decide(&user.id, Action::Correct(correction.clone()))?;
                if let Some(warnings) =
                    unseen_warnings(&self.desk.night.correction_anomalies(&correction), form, self.desk, words)
                {
                    return unprocessable(views::correct(&self.context(), warnings));
                }
                (Action::Correct(correction), "/correct".to_owned())
            }
            Form::Withdraw => (Action::Withdraw(listed_correction(self.desk, form)?), "/correct".to_owned()),
            Form::Confirm => (Action::Confirm(listed_correction(self.desk, form)?), "/correct".to_owned()),
            Form::Reject => (
                Action::Reject { correction: listed_correction(self.desk, form)?, reason: reason() },
                "/correct".to_owned(),
            ),
            Form::Sign => {
                self.desk.sign(form.get("key"), form.get("digest"))?;
                return Ok(Response::redirect("/close#signatures"));
            }
        };
        self.desk.perform(&user.id, &request_id(form)?, action)?;
        Ok(Response::redirect(redirect))
    }

    /// Validates the setup form and shows the review page. Saves the setup once the chair has confirmed it.
    fn set_up(&mut self) -> Result<Response, Failure> {
        let (form, words) = (&self.request.form, self.words);
        let request_id = request_id(form)?;
        if self.desk.store.has_request(&request_id)? {
            return Ok(Response::redirect("/people"));
        }
        if form.get("checked") == "no" {
            return views::setup(&self.context(), Vec::new());
        }
        let people = people(form);
        if people.len() < 3 {
            return Err(Error::InvalidPeople.into());
        }
        let files = if views::is_made_by_hand(self.desk)? {
            None
        } else {
            let errors = errors(form, words);
            if !errors.is_empty() {
                return unprocessable(views::setup(&self.context(), errors));
            }
            Some(election(form, words)?.files(&signatories(form)))
        };
        let scratch = files.as_deref().map(folder::scratch).transpose()?;
        let trial = scratch.as_ref().map_or(self.desk.folder.as_path(), TempDir::path);
        let definition = match folder::read(trial) {
            // A position in the generated file means nothing to the user.
            Err(FolderError::Election(error)) if files.is_some() => {
                let error = error.message_in(words.language()).to_owned();
                return unprocessable(views::setup(&self.context(), vec![error]));
            }
            read => read?,
        };
        let errors = unsupported_contests(&definition.election, form, words);
        if !errors.is_empty() {
            return unprocessable(views::setup(&self.context(), errors));
        }
        let doubts = match doubts::about_setup(trial, &definition) {
            Ok(doubts) => doubts,
            Err(error) => {
                let error = error.message().get(words.language()).to_owned();
                return unprocessable(views::setup(&self.context(), vec![error]));
            }
        };
        if form.get("checked") != "yes" || doubts.iter().any(|doubt| !form.contains("answered", &doubt.entry)) {
            let warnings = suspicious_stations(&definition.stations, words);
            let toml = files.iter().flatten().find(|(name, _)| name == "election.toml");
            let announced = toml.and_then(|(name, toml)| announced_commission(name, toml.as_bytes()).ok()?);
            let review = Review::new(self.context().frame(), &definition, &people, (warnings, &doubts), form);
            return html(&review.signed_by(announced.as_ref().map(|one| &one.commission)));
        }
        let action = Action::SetUp { definition: Box::new(definition), people };
        // Validate first, so that an election in progress is not overwritten.
        self.desk.decide(&self.user.id, action.clone())?;
        if let Some(files) = files {
            let fields: Vec<_> = form
                .0
                .iter()
                .filter(|(name, _)| !matches!(name.as_str(), "request" | "checked" | "answered"))
                .collect();
            self.desk.store.save_setup(&serde_json::json!(fields).to_string())?;
            folder::put(&self.desk.folder, &files)?;
        }
        self.desk.store.revoke_all_except(&self.user.id)?;
        self.desk.perform(&self.user.id, &request_id, action)?;
        for (number, doubt) in doubts.into_iter().enumerate() {
            self.desk.perform(&self.user.id, &format!("{request_id}-{number}"), doubts::dismissal(doubt))?;
        }
        Ok(Response::redirect("/people"))
    }

    /// Saves an entry. If it has anomalies, first asks the typist to confirm it.
    fn save_entry(&mut self) -> Result<Response, Failure> {
        let form = &self.request.form;
        let sheet = sheet(form)?;
        let figures = figures(form).map_err(Error::InvalidFigure)?;
        let paper = form.get("paper").parse().map_err(|_| Error::StalePaper)?;
        let action = Action::Enter { sheet: sheet.clone(), paper, figures };
        let request_id = request_id(form)?;
        if !self.desk.store.has_request(&request_id)? {
            // Report a missing line before any anomaly.
            self.desk.decide(&self.user.id, action.clone())?;
            if let Some((text, seen)) =
                unseen_warnings(&anomalies(self.desk, &sheet, form, true), form, self.desk, self.words)
            {
                let draft = Draft { typed: form, text, seen };
                return unprocessable(views::entry_form(&self.context(), &sheet, draft));
            }
        }
        self.desk.perform(&self.user.id, &request_id, action)?;
        Ok(Response::redirect(format!("/?done={}", percent_encode(sheet.station.as_str()))))
    }

    /// Saves a draft and returns the warnings about it.
    fn save_draft(&self) -> Result<Response, Failure> {
        let form = &self.request.form;
        let sheet = sheet(form)?;
        if let (Ok(paper), true) = (form.get("paper").parse(), self.desk.night.can_type(&self.user.id, &sheet)) {
            let typed = serde_json::json!(typed_lines(form)).to_string();
            self.desk.store.save_draft(&self.user.id, &sheet, paper, &typed)?;
        }
        let anomalies = anomalies(self.desk, &sheet, form, false);
        Ok(Response::new(200, TEXT, self.words.anomalies(&anomalies, &self.desk.night).join("\n")))
    }

    /// Returns the context for showing the form again.
    fn context(&self) -> Context<'_> {
        Context { fields: &self.request.form, ..Context::new(self.desk, self.request, self.words, self.user) }
    }
}

/// Gives a page the status of a rejected form.
fn unprocessable(page: Result<Response, Failure>) -> Result<Response, Failure> {
    Ok(Response { status: 422, ..page? })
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
    let found = found.map(|found| &found.correction).filter(|found| figure(found.new) == form.get("new"));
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

/// Returns the warnings and their digests, unless the user has already seen all of them.
fn unseen_warnings(anomalies: &[Anomaly], form: &Fields, desk: &Desk, words: &Words) -> Option<(String, String)> {
    let digest = |anomaly: &Anomaly| sha256(format!("{anomaly:?}").as_bytes()).get(..12).unwrap_or_default().to_owned();
    let now: Vec<String> = anomalies.iter().map(digest).collect();
    let all_seen = now.iter().all(|anomaly| form.get("seen").split(' ').any(|seen| seen == anomaly));
    (!all_seen).then(|| (words.anomalies(anomalies, &desk.night).join("\n"), now.join(" ")))
}

/// Returns the anomalies in an entry. A third entry is checked only for empty lines, so that the other entries stay
/// hidden.
fn anomalies(desk: &Desk, sheet: &SheetId, form: &Fields, is_complete: bool) -> Vec<Anomaly> {
    let Ok(figures) = figures(form) else { return Vec::new() };
    if desk.night.state(sheet) != State::Differs {
        return desk.night.anomalies(sheet, &figures, is_complete);
    }
    let lines = desk.night.lines_to_type(sheet).into_iter().filter(|line| is_complete && !figures.contains_key(line));
    lines.filter_map(|line| Account::from_name(&line)).map(Anomaly::NoFigure).collect()
}
