//! The setup form and its review page.

use askama::Template;
use saylau_i18n::tr;
use saylau_tally::election::ContestKind;
use saylau_tally::rules::CustomRule;

use super::doubt::Doubt;
use super::{Fields, Frame, PersonRow};
use crate::night::{Definition, Person, Station};

/// The setup form.
#[derive(Template)]
#[template(path = "setup.html")]
pub struct Setup<'a> {
    /// The shared layout.
    pub frame: Frame<'a>,
    /// The form's request ID.
    pub request_id: String,
    /// Whether the folder has an election that was not created with this form.
    pub known: bool,
    /// The previous input.
    pub typed: Fields,
    /// The errors in that input.
    pub errors: Vec<String>,
}

/// The parsed setup, for the chair to check.
#[derive(Template)]
#[template(path = "review.html")]
pub struct Review<'a> {
    frame: Frame<'a>,
    typed: &'a Fields,
    title: &'a str,
    date: String,
    /// A note that only a part of the election is counted.
    part: Option<String>,
    papers: Vec<Paper>,
    stations: &'a [Station],
    in_all: String,
    people: Vec<PersonRow>,
    /// The name of the commission, and its members with their roles.
    commission: Option<(String, Vec<(String, String)>)>,
    /// Warnings about rows that may not be stations.
    warnings: Vec<String>,
    /// The questions that the chair must answer to start.
    doubts: &'a [Doubt],
}

/// A ballot paper.
struct Paper {
    contest: String,
    constituency: String,
    seats: Option<String>,
    options: Vec<String>,
}

impl<'a> Review<'a> {
    /// Creates the page.
    pub fn new(
        frame: Frame<'a>,
        definition: &'a Definition,
        people: &[Person],
        (warnings, doubts): (Vec<String>, &'a [Doubt]),
        typed: &'a Fields,
    ) -> Self {
        let words = frame.words;
        let language = words.language();
        let papers = definition.election.contests.iter().flat_map(|contest| {
            let several = contest.constituencies.len() > 1;
            contest.constituencies.iter().map(move |constituency| Paper {
                contest: contest.title.get(language).to_owned(),
                constituency: if several { constituency.name.get(language).to_owned() } else { String::new() },
                seats: match contest.kind {
                    ContestKind::Custom(CustomRule::Plurality { seats }) => Some(seats),
                    _ => constituency.seats,
                }
                .map(|seats| tr!(words, "desk-review-seats", seats)),
                options: constituency.options.iter().map(|option| option.name.get(language).to_owned()).collect(),
            })
        });
        let voters: u64 = definition.stations.iter().filter_map(|station| station.on_list).sum();
        let stations = definition.stations.len();
        Self {
            typed,
            title: definition.election.title.get(language),
            date: definition.election.date.to_string(),
            part: definition
                .election
                .part
                .as_ref()
                .map(|part| tr!(words, "desk-review-part", part = part.get(language))),
            papers: papers.collect(),
            stations: &definition.stations,
            in_all: tr!(words, "desk-review-stations", stations, voters),
            people: people.iter().map(|person| PersonRow::new(person, words)).collect(),
            commission: None,
            warnings,
            doubts,
            frame,
        }
    }

    /// Adds the commission that signs the result.
    #[cfg(feature = "desk")]
    pub(crate) fn signed_by(self, commission: Option<&saylau_tally::commission::Commission>) -> Self {
        let words = self.frame.words;
        let language = words.language();
        let commission = commission.map(|commission| {
            let members = commission.members.iter().map(|member| {
                (member.name.get(language).to_owned(), words.message(&format!("role-{}", member.role.name())))
            });
            (commission.name.get(language).to_owned(), members.collect())
        });
        Self { commission, ..self }
    }

    /// Returns a station's constituency, unless it is the nation.
    #[allow(clippy::unused_self, reason = "templates call methods")]
    fn place(&self, station: &Station) -> String {
        station.local_constituency().map_or_default(ToString::to_string)
    }
}
