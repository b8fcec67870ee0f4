//! Beginning an evening: the form, and what was understood of it before it counts.

use askama::Template;
use saylau_tally::election::ContestKind;
use saylau_tally::rules::CustomRule;

use super::{Frame, Named, Typed};
use crate::evening::{Definition, Person, Station};

/// Begins an evening.
#[derive(Template)]
#[template(path = "begin.html")]
pub struct Begin<'a> {
    /// What is around it.
    pub frame: Frame<'a>,
    /// The number of the request.
    pub request: String,
    /// Whether the folder holds an election that somebody else made.
    pub known: bool,
    /// What was typed before.
    pub typed: Typed,
    /// What cannot be so in it.
    pub mistakes: Vec<String>,
}

/// What was understood of an election, to be looked at once more.
#[derive(Template)]
#[template(path = "review.html")]
pub struct Review<'a> {
    frame: Frame<'a>,
    typed: &'a Typed,
    title: &'a str,
    date: String,
    /// That only a part of the election is counted.
    part: Option<String>,
    papers: Vec<Paper>,
    stations: &'a [Station],
    in_all: String,
    people: Vec<Named>,
    /// The name of the commission, and its members with their roles.
    commission: Option<(String, Vec<(String, String)>)>,
    /// What may be a mistake.
    odd: Vec<String>,
}

/// A ballot paper.
struct Paper {
    contest: String,
    constituency: String,
    seats: Option<String>,
    options: Vec<String>,
}

impl<'a> Review<'a> {
    /// The page for an election as the evening would have it.
    pub fn of(
        frame: Frame<'a>,
        definition: &'a Definition,
        people: &[Person],
        odd: Vec<String>,
        typed: &'a Typed,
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
                .map(|seats| words.number("review-seats", seats)),
                options: constituency.options.iter().map(|option| option.name.get(language).to_owned()).collect(),
            })
        });
        let voters = definition.stations.iter().filter_map(|station| station.on_list).sum();
        let stations = u64::try_from(definition.stations.len()).unwrap_or(u64::MAX);
        Self {
            typed,
            title: definition.election.title.get(language),
            date: definition.election.date.to_string(),
            part: definition.election.part.as_ref().map(|part| words.about("review-part", part.get(language))),
            papers: papers.collect(),
            stations: &definition.stations,
            in_all: words.with("review-stations", &[&words.figure(stations), &words.figure(voters)]),
            people: people.iter().map(|person| Named::of(person, words)).collect(),
            commission: None,
            odd,
            frame,
        }
    }

    /// The page with those who sign.
    #[cfg(feature = "desk")]
    pub(crate) fn signed_by(self, commission: Option<&saylau_tally::commission::Commission>) -> Self {
        let language = self.frame.words.language();
        let words = saylau_i18n::Words::of(language);
        let commission = commission.map(|commission| {
            let members = commission.members.iter().map(|member| {
                (member.name.get(language).to_owned(), words.plain(&format!("role-{}", member.role.name())))
            });
            (commission.name.get(language).to_owned(), members.collect())
        });
        Self { commission, ..self }
    }

    /// The constituency of a station, where it has one of its own.
    #[allow(clippy::unused_self, reason = "templates call methods")]
    fn place(&self, station: &Station) -> String {
        let own = station.constituencies.values().find(|id| **id != saylau_tally::text::Id::nation());
        own.map_or_default(ToString::to_string)
    }
}
