//! The plot of turnout against the leader's share, and the stations and figures that stand out.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use saylau_i18n::{Values, Words, key, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::election::Contest;
use saylau_tally::text::Id;

use crate::analysis::unusual::{EqualFigures, FarStation, Measure, Screening, WHOLE, cell, leader};
use crate::view::contest::region_name;
use crate::view::titles;

/// The maximum number of stations, and of equal figures, listed for a contest.
const MAX_LISTED: usize = 200;

/// The maximum number of contests with a plot.
const MAX_PLOTS: usize = 12;

/// What stands out in one contest.
pub(crate) struct UnusualView {
    /// The title of the contest, or an empty string if it is the only one.
    pub(crate) title: String,
    /// How many stations lie far out.
    pub(crate) summary: Option<String>,
    pub(crate) plot: Option<Plot>,
    /// The heading of the leader's share.
    pub(crate) share: String,
    pub(crate) has_turnout: bool,
    pub(crate) rows: Vec<UnusualRow>,
    pub(crate) equal: Vec<String>,
}

/// SVG paths of dots in a square of 100 units.
pub(crate) struct Plot {
    /// The dots with one station, a few, and many.
    pub(crate) usual: [String; 3],
    pub(crate) far: String,
}

/// A station that lies far out. Each share comes with its median.
pub(crate) struct UnusualRow {
    pub(crate) station: String,
    pub(crate) place: String,
    pub(crate) turnout: [String; 2],
    pub(crate) share: [String; 2],
    pub(crate) distance: String,
}

impl UnusualView {
    /// Returns the contests that have a plot, or anything that stands out.
    pub(crate) fn all(record: &Record, screenings: &[Screening], words: &Words) -> Vec<Self> {
        let view = |(index, screening): (usize, &Screening)| {
            let plot = if index < MAX_PLOTS { Plot::new(screening) } else { None };
            let is_shown = plot.is_some() || !screening.far.is_empty() || !screening.equal.is_empty();
            let contest = record.election.contest(&screening.contest)?;
            is_shown.then(|| Self::new(record, contest, (screening, plot), words))
        };
        screenings.iter().enumerate().filter_map(view).collect()
    }

    fn new(record: &Record, contest: &Contest, (screening, plot): (&Screening, Option<Plot>), words: &Words) -> Self {
        let (Screening { compared, far, equal, .. }, election) = (screening, &record.election);
        let name = |paper: &Id, option: usize| {
            contest.constituency(paper).map_or_default(|paper| words.translate(&paper.options[option].name))
        };
        let place =
            |paper: &Id| (contest.constituencies.len() > 1).then(|| titles::place(election, contest, paper, words));
        let shares = |measure: Measure| {
            [measure.value, measure.median].map(|share| numbers::percent(share, WHOLE, words.language()))
        };
        let row = |station: &FarStation| {
            let region = station.region.as_ref().map(|region| region_name(election, region, words));
            let leader = place(&station.constituency)
                .map(|place| format!("{place}: {}", name(&station.constituency, station.leader)));
            UnusualRow {
                station: station.station.to_string(),
                place: region.into_iter().chain(leader).collect::<Vec<_>>().join(" · "),
                turnout: station.turnout.map_or_default(shares),
                share: shares(station.share),
                distance: numbers::decimal(station.distance, 1, words.language()),
            }
        };
        let sentence = |EqualFigures { constituency, options, stations, votes }: &EqualFigures| {
            let values =
                Values::default().names("option", options.iter().map(|option| name(constituency, *option)), words);
            let values = values.number("stations", *stations as u64, words).number("votes", *votes, words);
            let text =
                words.say(if options.len() > 1 { key!("unusual-equal") } else { key!("unusual-constant") }, &values);
            place(constituency).map_or(text.clone(), |place| format!("{place}: {text}"))
        };
        let leader = match &contest.constituencies[..] {
            [only] => record.count_of(&contest.id, &only.id).and_then(leader).map(|option| name(&only.id, option)),
            _ => None,
        };
        let summary = match far.len() {
            0 => tr!(words, "unusual-none", stations = *compared),
            found @ ..=MAX_LISTED => tr!(words, "unusual-found", found, stations = *compared),
            found => tr!(words, "unusual-farthest", found, stations = *compared, listed = MAX_LISTED),
        };
        Self {
            title: if election.contests.len() > 1 { titles::contest(election, contest, words) } else { String::new() },
            summary: (*compared > 0).then_some(summary),
            plot,
            share: leader.map_or_else(|| tr!(words, "unusual-leader"), |option| tr!(words, "unusual-share", option)),
            has_turnout: far.iter().any(|station| station.turnout.is_some()),
            rows: far.iter().take(MAX_LISTED).map(row).collect(),
            equal: equal.iter().take(MAX_LISTED).map(sentence).collect(),
        }
    }
}

impl Plot {
    /// Returns `None` if no station has a turnout.
    fn new(Screening { cells, far, .. }: &Screening) -> Option<Self> {
        let add = |path: &mut String, [turnout, share]: [u64; 2]| _ = write!(path, "M{turnout} {}h0", 100 - share);
        let mut plot = Self { usual: Default::default(), far: String::new() };
        for (cell, stations) in cells {
            add(&mut plot.usual[usize::from(*stations > 1) + usize::from(*stations > 4)], *cell);
        }
        let far = far.iter().filter_map(|station| Some(cell([station.turnout?, station.share])));
        far.collect::<BTreeSet<_>>().into_iter().for_each(|cell| add(&mut plot.far, cell));
        (!cells.is_empty()).then_some(plot)
    }
}
