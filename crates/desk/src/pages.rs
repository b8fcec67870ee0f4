//! The view models, one for each template in `templates/`.
//!
//! A page is computed from the current state and the user on every request. A typist is never sent another person's
//! entry.

pub mod board;
pub mod close;
pub mod correct;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "the program alone has a count"))]
pub(crate) mod count;
pub mod decision;
pub mod doubt;
pub mod log;
pub mod setup;
pub mod sheet;
pub mod stations;
pub mod typing;

use askama::Template;
use saylau_i18n::tr;
use saylau_tally::election::Election;
use saylau_tally::text::{Id, Language};

use crate::night::{ElectionNight, Person, Role, SheetId, Station};
use crate::route::Route;
use crate::words::Words;

/// The style sheet.
pub const STYLE: &str = include_str!("../templates/desk.css");

/// The script for keyboard shortcuts, drafts and live updates.
pub const SCRIPT: &str = include_str!("../templates/desk.js");

/// The data of the layout that all pages share.
pub struct Frame<'a> {
    /// The messages in the page's language.
    pub words: &'a Words,
    /// The election's title, or the program's name before setup.
    pub title: String,
    /// The signed-in user.
    pub person: Option<&'a Person>,
    /// The path of the page.
    pub path: &'a str,
    /// The query string to keep when the language changes. It is empty or ends with `&`.
    pub query: String,
    /// The result of the last action.
    pub notice: Option<String>,
    /// Whether the notice is an error.
    pub is_error: bool,
    /// The reason why the backup is out of date.
    pub backup_error: Option<String>,
    /// A token that changes whenever the page may change.
    pub now: String,
    /// The number of the last log entry, and the first eight digits of its digest.
    pub log: Option<(u64, String)>,
}

impl Frame<'_> {
    /// Returns the code and native name of each language.
    #[allow(clippy::unused_self, reason = "templates call methods")]
    fn languages(&self) -> [(&'static str, &'static str); 3] {
        Language::ALL.map(|language| match language {
            Language::Kazakh => ("kk", "Қазақша"),
            Language::Russian => ("ru", "Русский"),
            Language::English => ("en", "English"),
        })
    }

    /// Returns `true` if the page answers a form with this `action`, which was rejected or restored.
    fn answers(&self, action: &str) -> bool {
        self.path == action && self.notice.is_some()
    }

    /// Returns the navigation links for the user's role.
    fn links(&self) -> Vec<(&'static str, String)> {
        let role = self.person.map_or(Role::Typist, |person| person.role);
        let links = [
            ("/", tr!(self.words, "desk-board")),
            ("/receive", tr!(self.words, "desk-receive")),
            ("/count", tr!(self.words, "desk-count")),
            ("/close", tr!(self.words, "desk-close")),
            ("/stations", tr!(self.words, "desk-setup-stations")),
            ("/correct", tr!(self.words, "desk-correct")),
            ("/people", tr!(self.words, "desk-people")),
            ("/log", tr!(self.words, "desk-log")),
        ];
        let may_view = |path| matches!(Route::parse(false, path), Route::Page(page) if page.min_role() <= role);
        // Before setup, there is only one page.
        links.into_iter().filter(|(path, _)| may_view(*path) && self.log.is_some()).collect()
    }
}

/// The fields of a form or a query string, in order.
#[derive(Default)]
pub struct Fields(pub Vec<(String, String)>);

impl Fields {
    /// Returns `true` if there is a field with this name, even an empty one.
    pub fn has(&self, name: &str) -> bool {
        self.all(name).next().is_some()
    }

    /// Returns the value of the first field with this name, or an empty string.
    pub fn get(&self, name: &str) -> &str {
        self.0.iter().find(|(known, _)| known == name).map_or("", |(_, value)| value.as_str())
    }

    /// Returns the values of all fields with this name.
    pub fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.iter().filter(move |(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    /// Returns `true` if a field with this name has this value.
    pub fn contains(&self, name: &str, value: &str) -> bool {
        self.all(name).any(|known| known == value)
    }

    /// Returns these fields if they belong to the form being rendered, and no fields otherwise.
    fn only_if(&self, is_own: bool) -> &Self {
        static EMPTY: Fields = Fields(Vec::new());
        if is_own { self } else { &EMPTY }
    }
}

/// The sign-in page.
#[derive(Template)]
#[template(path = "sign_in.html")]
pub struct SignIn<'a> {
    /// The shared layout.
    pub frame: Frame<'a>,
    /// The path and fields of a form that was submitted after the session expired.
    pub kept: Option<(String, Fields)>,
}

/// The prefix of the hidden fields that carry such a form.
pub const KEPT: &str = "kept ";

/// The list of people, or their slips.
#[derive(Template)]
#[template(path = "people.html")]
pub struct People<'a> {
    /// The shared layout.
    pub frame: Frame<'a>,
    /// The form's request ID.
    pub request_id: String,
    /// The fields of a rejected or restored form.
    pub typed: &'a Fields,
    /// All users.
    pub people: Vec<PersonRow>,
    /// The slips that were just issued, with their codes.
    pub slips: Vec<(PersonRow, String)>,
    /// The URL of the desk.
    pub address: String,
    /// Whether the setup can still be changed.
    pub may_edit_setup: bool,
}

/// A person, for display.
pub struct PersonRow {
    /// The ID used in the log.
    pub id: Id,
    /// The name.
    pub name: String,
    /// The role.
    pub role: String,
}

impl PersonRow {
    /// Formats a person in the language of `words`.
    pub fn new(person: &Person, words: &Words) -> Self {
        Self { id: person.id.clone(), name: person.name.clone(), role: words.role(person.role) }
    }
}

/// A sheet in a list.
pub struct SheetRow {
    /// The station.
    pub station: Id,
    /// The contest's title, if there are several contests.
    pub contest: String,
    /// The sheet's query string.
    pub query: String,
    /// A note about the sheet.
    pub note: String,
    /// Whether it needs a third entry.
    pub again: bool,
}

impl SheetRow {
    fn new(sheet: &SheetId, night: &ElectionNight, words: &Words, note: String) -> Self {
        Self {
            station: sheet.station.clone(),
            contest: title_if_several(night, &sheet.contest, words),
            query: query(sheet),
            note,
            again: false,
        }
    }
}

/// Returns a contest's title, or an empty string if it is the only contest.
fn title_if_several(night: &ElectionNight, contest: &Id, words: &Words) -> String {
    let is_only = night.definition().is_some_and(|definition| definition.election.contests.len() == 1);
    if is_only { String::new() } else { title(night, contest, words) }
}

/// Returns a contest's title.
fn title(night: &ElectionNight, contest: &Id, words: &Words) -> String {
    let contest = night.definition().and_then(|definition| definition.election.contest(contest));
    contest.map_or_default(|contest| contest.title.get(words.language()).to_owned())
}

/// Returns the title of a contest, and the name of the constituency unless it is the nation.
fn place(election: &Election, contest: &Id, constituency: &Id, words: &Words) -> String {
    election.contest(contest).map_or_default(|contest| {
        let title = contest.title.get(words.language());
        match contest.constituency(constituency).filter(|found| found.id != Id::nation()) {
            Some(found) => format!("{title} · {}", found.name.get(words.language())),
            None => title.to_owned(),
        }
    })
}

/// Returns the query string that identifies a sheet.
pub(crate) fn query(sheet: &SheetId) -> String {
    format!("station={}&contest={}", percent_encode(sheet.station.as_str()), percent_encode(sheet.contest.as_str()))
}

/// Percent-encodes a query value.
pub(crate) fn percent_encode(text: &str) -> String {
    let byte = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(byte).collect()
}

/// Formats a figure for a form. An unreported figure is empty.
pub(crate) fn figure(figure: Option<u64>) -> String {
    figure.map_or_default(|figure| figure.to_string())
}

/// Describes a sheet's station by its address and its number of voters, followed by `state`.
fn station_note(night: &ElectionNight, sheet: &SheetId, state: Option<String>, words: &Words) -> String {
    let station = station(night, &sheet.station);
    let place = station.map(|station| station.name.clone()).filter(|place| !place.is_empty());
    let voters = station.and_then(|station| words.voters(station));
    place.into_iter().chain(voters).chain(state).collect::<Vec<_>>().join(" · ")
}

/// Looks up a station.
fn station<'a>(night: &'a ElectionNight, id: &Id) -> Option<&'a Station> {
    night.definition()?.station(id)
}
