//! The log in words. It says who did what and never what was typed.

use askama::Template;

use super::{Frame, title};
use crate::evening::{Deed, Evening, Event, SheetId};

/// The log.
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
    /// The events with their numbers, in the order given.
    pub fn of(frame: Frame<'a>, evening: &Evening, events: &[(u64, Event)]) -> Self {
        let rows = events.iter().map(|(number, event)| Entry {
            number: *number,
            time: event.at.time().to_string(),
            name: evening.name_of(&event.by).to_owned(),
            what: what(event, evening, &frame),
        });
        Self { rows: rows.collect(), frame }
    }
}

fn what(event: &Event, evening: &Evening, frame: &Frame) -> String {
    let words = frame.words;
    let sheet = |sheet: &SheetId| format!("{} {}", sheet.station, title(evening, &sheet.contest, words));
    let with = |said: String, reason: &str| if reason.is_empty() { said } else { format!("{said}. {reason}") };
    match &event.deed {
        Deed::Begin { .. } => words.say("did-begin").to_owned(),
        Deed::Invite(person) => words.about("did-invite", &person.name),
        Deed::Receive { station, contests, reason } => {
            let titles: Vec<String> = contests.iter().map(|contest| title(evening, contest, words)).collect();
            with(words.about("did-receive", &format!("{station} {}", titles.join(", "))), reason)
        }
        Deed::Read { sheet: read, .. } => words.about("did-read", &sheet(read)),
        Deed::SendBack { sheet: back, reason } => with(words.about("did-send-back", &sheet(back)), reason),
        Deed::Accept { sheet: accepted, reason, .. } => with(words.about("did-accept", &sheet(accepted)), reason),
        Deed::GoWithout { sheets, reason } => {
            let stations: Vec<&str> = sheets.iter().map(|sheet| sheet.station.as_str()).collect();
            with(words.about("did-go-without", &stations.join(", ")), reason)
        }
        Deed::AcceptFound { contest, reason, .. } => {
            let contest = contest.as_ref().map_or_default(|contest| title(evening, contest, words));
            with(words.about("did-accept", &contest), reason)
        }
        Deed::Enlist { stations } => {
            let stations: Vec<&str> = stations.iter().map(|station| station.id.as_str()).collect();
            words.about("did-enlist", &stations.join(", "))
        }
        Deed::Strike { station, reason } => with(words.about("did-strike", station.as_str()), reason),
        Deed::Decide { chosen, .. } => {
            let chosen: Vec<&str> = chosen.iter().map(saylau_tally::text::Id::as_str).collect();
            words.about("did-decide", &chosen.join(", "))
        }
        Deed::Close => words.say("did-close").to_owned(),
        Deed::Reopen { reason } => words.about("did-reopen", reason),
        Deed::Certify { record } => words.about("did-certify", record.get(..8).unwrap_or(record)),
        Deed::Correct(correction) => with(words.about("did-correct", &sheet(&correction.sheet)), &correction.reason),
        Deed::Confirm(correction) => words.about("did-confirm", &sheet(&correction.sheet)),
        Deed::Reject { correction, reason } => with(words.about("did-reject", &sheet(&correction.sheet)), reason),
    }
}
