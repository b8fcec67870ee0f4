//! The pages: what a screen shows, computed from the evening each time it is asked for.
//!
//! Each template of `templates/` has its type here. A page is a function of the evening and of who asks, so that whoever reads a sheet for the
//! second time is sent nothing of the first reading.

pub mod begin;
pub mod board;
pub mod close;
pub mod correct;
#[cfg_attr(not(feature = "desk"), allow(dead_code, reason = "the program alone has a count"))]
pub(crate) mod count;
pub mod log;
pub mod sheet;
pub mod stations;
pub mod typing;

use askama::Template;
use saylau_tally::text::{Id, Language};

use crate::evening::{Evening, Person, Role, SheetId, Station};
use crate::route::Route;
use crate::words::Words;

/// The style of all pages.
pub const STYLE: &str = include_str!("../templates/desk.css");

/// The one script: keys, and saving what is typed.
pub const SCRIPT: &str = include_str!("../templates/desk.js");

/// What every page has around it.
pub struct Frame<'a> {
    /// Its words.
    pub words: &'a Words,
    /// The election's title; the program's name before there is any.
    pub title: String,
    /// Who is signed in.
    pub person: Option<&'a Person>,
    /// The path of the page.
    pub path: &'a str,
    /// What its address asks for, to be kept when the language changes: empty, or with `&` at its end.
    pub query: String,
    /// What was just done, or why it was not.
    pub told: Option<String>,
    /// Whether it was not done.
    pub wrong: bool,
    /// Why the copy of the folder lacks something.
    pub no_copy: Option<String>,
    /// What differs whenever a page may show something else.
    pub now: String,
    /// The last number of the log, and eight digits of its digest.
    pub log: Option<(u64, String)>,
}

impl Frame<'_> {
    /// The languages by their codes, each in its own words.
    #[allow(clippy::unused_self, reason = "templates call methods")]
    fn languages(&self) -> [(&'static str, &'static str); 3] {
        Language::ALL.map(|language| match language {
            Language::Kazakh => ("kk", "Қазақша"),
            Language::Russian => ("ru", "Русский"),
            Language::English => ("en", "English"),
        })
    }

    /// Where the person can go.
    fn places(&self) -> Vec<(&'static str, &'static str)> {
        let role = self.person.map_or(Role::Typist, |person| person.role);
        let places = [
            ("/", self.words.say("board")),
            ("/receive", self.words.say("receive")),
            ("/count", self.words.say("count")),
            ("/close", self.words.say("close")),
            ("/stations", self.words.say("begin-stations")),
            ("/correct", self.words.say("correct")),
            ("/people", self.words.say("people")),
            ("/log", self.words.say("log")),
        ];
        let may = |path| matches!(Route::of(false, path), Route::Page(page) if page.least() <= role);
        // Before the evening begins there is one page.
        places.into_iter().filter(|(path, _)| may(*path) && self.log.is_some()).collect()
    }
}

/// What was typed into a form that has to be shown again; what is not there is empty.
#[derive(Default)]
pub struct Typed(pub Vec<(String, String)>);

impl Typed {
    /// Whether there is such a field, empty or not.
    pub fn has(&self, name: &str) -> bool {
        self.0.iter().any(|(known, _)| known == name)
    }

    /// What a field held.
    pub fn get(&self, name: &str) -> &str {
        self.0.iter().find(|(known, _)| known == name).map_or("", |(_, value)| value.as_str())
    }
}

/// Asks for the code on a slip.
#[derive(Template)]
#[template(path = "enter.html")]
pub struct Enter<'a> {
    /// What is around it.
    pub frame: Frame<'a>,
    /// The form that was sent when the screen had locked itself: the path it goes to, and its fields.
    pub kept: Option<(String, Typed)>,
}

/// What the name of a field of such a form begins with.
pub const KEPT: &str = "kept ";

/// The people, or their slips.
#[derive(Template)]
#[template(path = "people.html")]
pub struct People<'a> {
    /// What is around it.
    pub frame: Frame<'a>,
    /// The number of the request.
    pub request: String,
    /// Everybody at the desk.
    pub people: Vec<Named>,
    /// Slips that were just made, with their codes.
    pub slips: Vec<(Named, String)>,
    /// Where the desk is found in a browser.
    pub address: String,
    /// Whether the chair can still take the beginning back.
    pub may_begin_anew: bool,
}

/// A person in words.
pub struct Named {
    /// What the log calls them.
    pub id: Id,
    /// The name.
    pub name: String,
    /// The role.
    pub role: &'static str,
}

impl Named {
    /// A person in words.
    pub fn of(person: &Person, words: &Words) -> Self {
        Self { id: person.id.clone(), name: person.name.clone(), role: words.role(person.role) }
    }
}

/// A sheet in a list.
pub struct Row {
    /// The station.
    pub station: Id,
    /// The contest's title.
    pub contest: String,
    /// What names it in an address.
    pub query: String,
    /// What is said of it.
    pub note: String,
    /// Whether only some lines of it are to be read.
    pub again: bool,
}

impl Row {
    fn of(sheet: &SheetId, evening: &Evening, words: &Words, note: impl Into<String>) -> Self {
        Self {
            station: sheet.station.clone(),
            contest: only_where_several(evening, &sheet.contest, words),
            query: query(sheet),
            note: note.into(),
            again: false,
        }
    }
}

/// A contest's title; where one thing is voted on, nobody has to be told which.
fn only_where_several(evening: &Evening, contest: &Id, words: &Words) -> String {
    let is_only = evening.definition().is_some_and(|definition| definition.election.contests.len() == 1);
    if is_only { String::new() } else { title(evening, contest, words) }
}

/// A contest's title.
fn title(evening: &Evening, contest: &Id, words: &Words) -> String {
    let contest = evening.definition().and_then(|definition| definition.election.contest(contest));
    contest.map_or_default(|contest| contest.title.get(words.language()).to_owned())
}

/// A sheet as an address names it.
fn query(sheet: &SheetId) -> String {
    format!("station={}&contest={}", in_address(sheet.station.as_str()), in_address(sheet.contest.as_str()))
}

/// A text as an address holds it.
fn in_address(text: &str) -> String {
    let byte = |byte: u8| match byte {
        b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' => char::from(byte).to_string(),
        _ => format!("%{byte:02X}"),
    };
    text.bytes().map(byte).collect()
}

/// A figure as a form shows it; empty where nothing is reported.
fn figure(figure: Option<u64>) -> String {
    figure.map_or_default(|figure| figure.to_string())
}

/// What a page needs of a station that it may not have.
fn station<'a>(evening: &'a Evening, id: &Id) -> Option<&'a Station> {
    evening.definition()?.station(id)
}
