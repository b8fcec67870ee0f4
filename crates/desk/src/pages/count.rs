//! The current standings, for the commission and for the hall.

use askama::Template;
use saylau_i18n::tr;
use saylau_report::{Race, Rest};
use saylau_tally::outcome::Outcome;

use super::Frame;
use crate::words::Words;

/// The number of missing stations to list for each constituency.
const MAX_LISTED: usize = 10;

/// The number of ballot options shown in the hall. The others are summed.
const MAX_HALL_LINES: usize = 8;

/// The viewer of the standings, which determines when an outcome is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Audience {
    /// The chair or the secretary, who see an outcome once no missing station can change it.
    Commission,
    /// The chair on the Close page, who always sees the outcome of the current figures.
    Deciding,
    /// The public, who see a winner only after certification.
    Hall,
}

/// The standings of all constituencies.
#[derive(Default)]
pub(crate) struct Count {
    pub(super) standings: Vec<Standing>,
    /// Whether the last result has these figures.
    pub(super) is_result: bool,
    /// The error, if counting failed.
    pub(super) failure: Option<String>,
}

/// The standing of one constituency.
pub(super) struct Standing {
    pub(super) place: String,
    pub(super) stations: String,
    pub(super) lines: Vec<Line>,
    pub(super) lead: Option<String>,
    pub(super) outcome: Option<String>,
    /// The missing stations and their possible effect.
    pub(super) rest: Option<String>,
    /// Whether they may change the outcome.
    pub(super) is_open: bool,
    pub(super) warnings: Vec<String>,
}

pub(super) struct Line {
    pub(super) name: String,
    pub(super) votes: String,
    pub(super) share: String,
    pub(super) permille: u64,
}

/// The standings for the chair and the secretary.
#[derive(Template)]
#[template(path = "count.html")]
pub(crate) struct CountPage<'a> {
    pub frame: Frame<'a>,
    pub count: Count,
}

/// The standings for a projector.
#[derive(Template)]
#[template(path = "hall.html")]
pub(crate) struct HallPage<'a> {
    pub frame: Frame<'a>,
    pub count: Count,
}

impl Count {
    /// Formats the standings for an audience.
    pub(crate) fn new(races: &[Race], is_result: bool, audience: Audience, words: &Words) -> Self {
        let standings = races.iter().map(|race| Standing::new(race, is_result, audience, words)).collect();
        Self { standings, is_result, failure: None }
    }

    /// Creates empty standings with an error message.
    pub(crate) fn failure(why: String) -> Self {
        Self { failure: Some(why), ..Self::default() }
    }

    /// Returns `true` if missing stations may change an outcome.
    pub(crate) fn is_open(&self) -> bool {
        self.standings.iter().any(|standing| standing.is_open)
    }
}

impl Standing {
    fn new(race: &Race, is_result: bool, audience: Audience, words: &Words) -> Self {
        let all = race.counted.saturating_add(race.missing.len() as u64);
        let is_counted = race.counted > 0;
        let is_open = matches!(race.rest, Rest::CanChange(_) | Rest::Unknown);
        let outcome = match audience {
            _ if !is_counted => None,
            _ if is_result => Some(race.said.clone()),
            Audience::Commission if is_open => None,
            Audience::Commission | Audience::Deciding => {
                Some(tr!(words, "desk-count-current-outcome", outcome = race.said))
            }
            // The lead alone would mislead if it is not enough to win.
            Audience::Hall => match race.outcome {
                Outcome::Runoff { .. } => Some(tr!(words, "desk-hall-runoff")),
                Outcome::NotValid => Some(tr!(words, "desk-hall-no-quorum")),
                Outcome::RepeatElection | Outcome::NotElected | Outcome::NotDistributed | Outcome::NotAdopted => {
                    Some(tr!(words, "desk-hall-not-enough"))
                }
                _ => None,
            },
        };
        // Without figures, the lead says that no station has reported, which is untrue if one awaits an entry.
        let has_lead = if is_counted { !is_result } else { audience != Audience::Deciding };
        let flags = (audience != Audience::Hall && outcome.is_some()).then(|| race.flags.iter()).into_iter().flatten();
        Self {
            place: race.place.clone(),
            stations: tr!(words, "desk-count-stations", counted = race.counted, total = all),
            lines: lines(race, audience, words),
            lead: has_lead.then(|| race.lead.clone()),
            rest: rest(race, is_result, words),
            is_open,
            warnings: race.against_all.iter().chain(flags).cloned().collect(),
            outcome,
        }
    }
}

/// Describes the missing stations, and whether their voters can change the outcome.
fn rest(race: &Race, is_result: bool, words: &Words) -> Option<String> {
    let more = if race.missing.len() > MAX_LISTED { ", …" } else { "" };
    let named = words.stations(race.missing.iter().take(MAX_LISTED)) + more;
    let missing = match race.missing.len() {
        0 => None,
        1 => Some(tr!(words, "desk-count-missing-one", station = named)),
        _ => Some(tr!(words, "desk-count-missing", stations = named)),
    };
    let can = match race.rest {
        Rest::CanChange(voters) if is_result => Some(tr!(words, "desk-count-could-change", voters)),
        Rest::CanChange(voters) => Some(tr!(words, "desk-count-can-change", voters)),
        Rest::CannotChange(voters) => Some(tr!(words, "desk-count-cannot-change", voters)),
        Rest::Unknown if race.counted > 0 => Some(tr!(words, "desk-count-unknown")),
        Rest::Unknown | Rest::AllIn => None,
    };
    missing.into_iter().chain(can).reduce(|missing, can| format!("{missing} {can}"))
}

fn lines(race: &Race, audience: Audience, words: &Words) -> Vec<Line> {
    let shown =
        if audience == Audience::Hall && race.lines.len() > MAX_HALL_LINES + 2 { MAX_HALL_LINES } else { usize::MAX };
    let (mut lines, mut others) = (Vec::new(), None);
    for (at, line) in race.lines.iter().enumerate() {
        if at < shown || line.is_against_all {
            let (name, share) = (line.name.clone(), line.share.clone());
            lines.push(Line { name, votes: words.figure(line.votes), share, permille: line.permille });
        } else {
            others = Some(line.votes.saturating_add(others.unwrap_or(0)));
        }
    }
    let name = tr!(words, "desk-hall-others");
    lines.extend(others.map(|votes| Line { name, votes: words.figure(votes), share: String::new(), permille: 0 }));
    lines
}
