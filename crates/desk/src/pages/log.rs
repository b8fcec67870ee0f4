//! The log page, which shows who did what but never the entered figures.

use askama::Template;
use saylau_i18n::wording::Names;
use saylau_i18n::{numbers, tr};

use super::{Frame, title};
use crate::night::{Action, ElectionNight, Event, SheetId};
use crate::words::Words;

/// The log page.
#[derive(Template)]
#[template(path = "log.html")]
pub struct Log<'a> {
    frame: Frame<'a>,
    rows: Vec<Entry>,
}

struct Entry {
    number: u64,
    time: String,
    name: String,
    what: String,
}

impl<'a> Log<'a> {
    /// Creates the page from numbered events.
    pub fn new(frame: Frame<'a>, night: &ElectionNight, events: &[(u64, Event)]) -> Self {
        let rows = events.iter().map(|(number, event)| Entry {
            number: *number,
            time: event.at.time().to_string(),
            name: night.name_of(&event.by).to_owned(),
            what: describe(event, night, frame.words),
        });
        Self { rows: rows.collect(), frame }
    }
}

fn describe(event: &Event, night: &ElectionNight, words: &Words) -> String {
    let sheet = |sheet: &SheetId| format!("{} {}", sheet.station, title(night, &sheet.contest, words));
    let with = |text: String, reason: &str| if reason.is_empty() { text } else { format!("{text}. {reason}") };
    match &event.action {
        Action::SetUp { .. } => tr!(words, "desk-event-setup"),
        Action::AddPerson(person) => tr!(words, "desk-event-add-person", name = person.name),
        Action::Receive { station, contests, reason } => {
            let titles: Vec<String> = contests.iter().map(|contest| title(night, contest, words)).collect();
            with(tr!(words, "desk-event-receive", sheet = format!("{station} {}", titles.join(", "))), reason)
        }
        Action::Enter { sheet: read, .. } => tr!(words, "desk-event-enter", sheet = sheet(read)),
        Action::SendBack { sheet: back, reason } => {
            with(tr!(words, "desk-event-send-back", sheet = sheet(back)), reason)
        }
        Action::Accept { sheet: accepted, reason, .. } => {
            with(tr!(words, "desk-event-accept", subject = sheet(accepted)), reason)
        }
        Action::AcceptMissing { sheets, reason } => with(
            tr!(
                words,
                "desk-event-accept-missing",
                stations = words.stations(sheets.iter().map(|sheet| &sheet.station))
            ),
            reason,
        ),
        Action::AcceptFinding { contest, reason, .. } => {
            let contest = contest.as_ref().map_or_default(|contest| title(night, contest, words));
            with(tr!(words, "desk-event-accept", subject = contest), reason)
        }
        Action::Dismiss { question, .. } => tr!(words, "desk-event-dismiss", question = question.get(words.language())),
        Action::AddStations { stations } => {
            tr!(words, "desk-event-add-stations", stations = words.stations(stations.iter().map(|station| &station.id)))
        }
        Action::RemoveStation { station, reason } => {
            with(tr!(words, "desk-event-remove-station", station = station.as_str()), reason)
        }
        Action::Decide { contest, constituency, chosen, ruling, .. } => {
            let chosen = night.definition().map_or_default(|definition| {
                Names::new(&definition.election, contest, constituency, words).choices(chosen)
            });
            with(tr!(words, "desk-event-decide", chosen), &ruling.as_ref().map_or_default(ToString::to_string))
        }
        Action::Close => tr!(words, "desk-event-close"),
        Action::Reopen { reason } => tr!(words, "desk-event-reopen", reason),
        Action::Certify { record } => tr!(words, "desk-event-certify", digest = record.get(..8).unwrap_or(record)),
        Action::StartRunoff { date, .. } => {
            tr!(words, "desk-event-runoff", date = numbers::date(*date, words.language()))
        }
        Action::Correct(correction) => {
            with(tr!(words, "desk-event-correct", sheet = sheet(&correction.sheet)), &correction.reason)
        }
        Action::Withdraw(correction) => tr!(words, "desk-event-withdraw", sheet = sheet(&correction.sheet)),
        Action::Confirm(correction) => tr!(words, "desk-event-confirm", sheet = sheet(&correction.sheet)),
        Action::Reject { correction, reason } => {
            with(tr!(words, "desk-event-reject", sheet = sheet(&correction.sheet)), reason)
        }
    }
}
