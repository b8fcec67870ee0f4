//! The count so far: for the chair and the secretary, before a decision, and for the hall.

use askama::Template;
use saylau_report::{Race, Rest};
use saylau_tally::outcome::Outcome;
use saylau_tally::text::Id;

use super::Frame;
use crate::words::Words;

/// So many missing stations of a constituency are named.
const NAMED: usize = 10;

/// So many lines of a ballot paper can be read from the back of a hall; the others are added up.
const IN_THE_HALL: usize = 8;

/// Who looks at the count, which says how much of an outcome is told.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Watcher {
    /// The chair or the secretary: an outcome is told once no missing station can change it.
    Commission,
    /// The chair, who is about to decide: the outcome is told as the figures are.
    Deciding,
    /// The hall: nobody is elected there before a result says so.
    Hall,
}

/// The count in words.
#[derive(Default)]
pub(crate) struct Count {
    pub(super) standings: Vec<Standing>,
    /// Whether the last result is of these figures.
    pub(super) is_result: bool,
    /// Why there is no count.
    pub(super) failed: Option<String>,
}

/// A constituency in words.
pub(super) struct Standing {
    pub(super) place: String,
    pub(super) stations: String,
    pub(super) lines: Vec<Line>,
    pub(super) lead: Option<String>,
    pub(super) outcome: Option<String>,
    /// What the missing stations can do.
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

/// The count for the chair and the secretary.
#[derive(Template)]
#[template(path = "count.html")]
pub(crate) struct CountPage<'a> {
    pub frame: Frame<'a>,
    pub count: Count,
}

/// The count for a projector.
#[derive(Template)]
#[template(path = "hall.html")]
pub(crate) struct HallPage<'a> {
    pub frame: Frame<'a>,
    pub count: Count,
}

impl Count {
    /// The count as somebody is told it.
    pub(crate) fn of(races: &[Race], is_result: bool, watcher: Watcher, words: &Words) -> Self {
        let standings = races.iter().map(|race| Standing::of(race, is_result, watcher, words)).collect();
        Self { standings, is_result, failed: None }
    }

    /// No count, and why.
    pub(crate) fn failed(why: String) -> Self {
        Self { failed: Some(why), ..Self::default() }
    }

    /// Whether stations that are missing may change an outcome.
    pub(crate) fn is_open(&self) -> bool {
        self.standings.iter().any(|standing| standing.is_open)
    }
}

impl Standing {
    fn of(race: &Race, is_result: bool, watcher: Watcher, words: &Words) -> Self {
        let all = race.counted.saturating_add(u64::try_from(race.missing.len()).unwrap_or(u64::MAX));
        let is_counted = race.counted > 0;
        let is_open = matches!(race.rest, Rest::CanChange(_) | Rest::Unknown);
        let outcome = match watcher {
            _ if !is_counted => None,
            _ if is_result => Some(race.said.clone()),
            Watcher::Commission if is_open => None,
            Watcher::Commission | Watcher::Deciding => Some(words.about("count-as-they-are", &race.said)),
            // Where leading is not enough, the lead alone would mislead.
            Watcher::Hall => match race.outcome {
                Outcome::Runoff { .. } => Some(words.say("hall-runoff").to_owned()),
                Outcome::NotValid => Some(words.say("hall-no-quorum").to_owned()),
                Outcome::RepeatElection | Outcome::NotElected | Outcome::NotDistributed | Outcome::NotAdopted => {
                    Some(words.say("hall-not-enough").to_owned())
                }
                _ => None,
            },
        };
        // Without a count the sentence says that no station has reported, but Close lists those that await an entry.
        let has_lead = if is_counted { !is_result } else { watcher != Watcher::Deciding };
        let flags = race.flags.iter().filter(|_| watcher != Watcher::Hall && outcome.is_some());
        Self {
            place: race.place.clone(),
            stations: words.with("count-stations", &[&words.figure(race.counted), &words.figure(all)]),
            lines: lines(race, watcher, words),
            lead: has_lead.then(|| race.lead.clone()),
            rest: rest(race, is_result, words),
            is_open,
            warnings: race.against_all.iter().chain(flags).cloned().collect(),
            outcome,
        }
    }
}

/// Which stations are missing, and what their voters can do.
fn rest(race: &Race, is_result: bool, words: &Words) -> Option<String> {
    let mut named: Vec<&str> = race.missing.iter().take(NAMED).map(Id::as_str).collect();
    named.extend((race.missing.len() > NAMED).then_some("…"));
    let missing = (!named.is_empty()).then(|| words.about("count-missing", &named.join(", ")));
    let can = match race.rest {
        Rest::CanChange(voters) if is_result => Some(words.number("count-could-change", voters)),
        Rest::CanChange(voters) => Some(words.number("count-can-change", voters)),
        Rest::CannotChange(voters) => Some(words.number("count-cannot-change", voters)),
        Rest::Unknown if race.counted > 0 => Some(words.say("count-unknown").to_owned()),
        Rest::Unknown | Rest::AllIn => None,
    };
    missing.into_iter().chain(can).reduce(|missing, can| format!("{missing} {can}"))
}

fn lines(race: &Race, watcher: Watcher, words: &Words) -> Vec<Line> {
    let shown = if watcher == Watcher::Hall && race.lines.len() > IN_THE_HALL + 2 { IN_THE_HALL } else { usize::MAX };
    let (mut lines, mut others) = (Vec::new(), None);
    for (at, line) in race.lines.iter().enumerate() {
        if at < shown || line.is_against_all {
            let (name, share) = (line.name.clone(), line.share.clone());
            lines.push(Line { name, votes: words.figure(line.votes), share, permille: line.permille });
        } else {
            others = Some(line.votes.saturating_add(others.unwrap_or(0)));
        }
    }
    let name = words.say("hall-others").to_owned();
    lines.extend(others.map(|votes| Line { name, votes: words.figure(votes), share: String::new(), permille: 0 }));
    lines
}
