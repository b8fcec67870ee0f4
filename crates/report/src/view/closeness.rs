//! The closest margins of an election, and what is already certain while stations are missing.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::comparisons::Change;
use saylau_tally::election::Contest;
use saylau_tally::law::{Closeness, Margin, OptionStanding, Standing};
use saylau_tally::outcome::{Determination, ListSeats, Outcome};
use saylau_tally::text::Id;

use super::margins::DecidedPaper;
use crate::terminal::summary;
use crate::view::list_results::{ListResults, shortfall};
use crate::view::margins::{Lead, describe_closest};
use crate::view::{lookup, titles};

/// A close margin, formatted for display.
pub(crate) struct MarginView {
    /// The contest and constituency, or an empty string if the election has only one.
    pub(super) place: String,
    /// The size of the margin, in votes or ballots.
    pub(crate) figure: String,
    pub(super) sentence: String,
}

/// A close margin before formatting.
enum RawMargin<'r> {
    /// A margin in ballots. The flag marks the closest margin of its constituency; for the rest, another change may
    /// occur first.
    Margin(&'r Closeness, &'r Margin, bool),
    /// A lead in votes. The margin in ballots is unknown, because each ballot has several votes.
    Lead(&'r Contest, &'r Determination, Lead<'r>),
}

/// Returns up to `limit` of the closest margins across all constituencies.
pub(crate) fn closest_margins(record: &Record, limit: usize, words: &Words) -> Vec<MarginView> {
    let is_decided = |entry: &&Closeness| record.progress_in(&entry.contest, &entry.constituency).is_none();
    let margins = record.closeness.iter().filter(is_decided).flat_map(|closeness| {
        closeness
            .margins
            .iter()
            .enumerate()
            .map(move |(at, margin)| (margin.ballots, RawMargin::Margin(closeness, margin, at == 0)))
    });
    let mut margins: Vec<_> = margins.chain(leads(record)).collect();
    margins.sort_by_key(|(ballots, _)| *ballots);
    margins.into_iter().filter_map(|(_, margin)| margin.to_view(record, words)).take(limit).collect()
}

/// Returns a note that margins are unavailable, if any contest has a national threshold.
pub(crate) fn unavailable_note(record: &Record, words: &Words) -> Option<String> {
    let is_withheld = |contest: &Contest| record.election.part.is_none() && contest.has_national_threshold();
    record.election.contests.iter().any(is_withheld).then(|| tr!(words, "close-national-threshold"))
}

/// Returns the leads in contests with several votes per voter. Changing one ballot reduces a lead by two votes.
fn leads(record: &Record) -> impl Iterator<Item = (u64, RawMargin<'_>)> {
    let several =
        lookup::results(record).filter(|(contest, _)| contest.votes_each > 1 && record.progress(&contest.id).is_none());
    several.flat_map(move |(contest, result)| {
        result.determinations.iter().filter_map(move |determination| {
            let id = &determination.constituency;
            let lead = Lead::new(contest.constituency(id)?, record.count_of(&contest.id, id)?, determination)?;
            Some((lead.votes.div_ceil(2), RawMargin::Lead(contest, determination, lead)))
        })
    })
}

impl RawMargin<'_> {
    fn to_view(&self, record: &Record, words: &Words) -> Option<MarginView> {
        let (contest, id) = match self {
            Self::Margin(closeness, ..) => (record.election.contest(&closeness.contest)?, &closeness.constituency),
            Self::Lead(contest, determination, _) => (*contest, &determination.constituency),
        };
        let names = Names::new(&record.election, &contest.id, id, words).short();
        let votes = |votes: u64| tr!(words, "close-votes", votes);
        let (figure, sentence) = match self {
            Self::Lead(.., lead) => (votes(lead.votes), tr!(words, "sentence", text = lead.describe(&names, words))),
            Self::Margin(_, margin, true) => {
                let determination = lookup::determination(&record.results, &contest.id, id)?;
                let (constituency, count) = (contest.constituency(id)?, record.count_of(&contest.id, id)?);
                let (between, sentence) =
                    describe_closest(DecidedPaper { constituency, count, determination }, margin, &names, words);
                let ballots = || tr!(words, "close-ballots", ballots = margin.ballots);
                (between.filter(|votes| *votes > 0).map_or_else(ballots, votes), sentence)
            }
            Self::Margin(_, margin, false) => {
                let ballots = margin.ballots;
                let change = describe_change(&margin.change, contest.is_of_lists(), &|id| names.option(id), words);
                (format!("≥ {}", tr!(words, "close-ballots", ballots)), tr!(words, "close-after", ballots, change))
            }
        };
        let place = if lookup::has_several_outcomes(record) {
            titles::place(&record.election, contest, id, words)
        } else {
            String::new()
        };
        Some(MarginView { place, figure, sentence })
    }
}

impl MarginView {
    /// Formats the margin as one sentence.
    pub(crate) fn line(&self) -> String {
        if self.place.is_empty() { self.sentence.clone() } else { format!("{}: {}", self.place, self.sentence) }
    }
}

/// Describes a change of the outcome. `name` returns the name of an option.
pub(crate) fn describe_change(
    change: &Change,
    is_of_lists: bool,
    name: &dyn Fn(&Id) -> String,
    words: &Words,
) -> String {
    match change {
        Change::BelowBar { option } if is_of_lists => tr!(words, "change-below-bar", option = name(option)),
        Change::OverBar { option } if is_of_lists => tr!(words, "change-over-bar", option = name(option)),
        Change::BelowBar { option } => tr!(words, "change-too-few", option = name(option)),
        Change::OverBar { option } => tr!(words, "change-enough", option = name(option)),
        Change::Place { from, to } => tr!(words, "change-place", from = name(from), to = name(to)),
        Change::Seat { from, to } => tr!(words, "change-seat", from = name(from), to = name(to)),
        Change::Regions => tr!(words, "change-regions"),
        Change::Quorum => tr!(words, "change-quorum"),
        Change::Nobody => tr!(words, "change-nobody"),
    }
}

/// The maximum number of potentially decisive stations to name.
const MAX_NAMED_STATIONS: usize = 10;

/// What is already certain in a constituency with missing stations.
#[derive(Default)]
pub(crate) struct Certain {
    /// The number of voters at the missing stations, and whether the outcome as a whole is certain.
    pub(crate) notes: Vec<String>,
    pub(crate) options: Vec<OptionView>,
    /// The sentence about the stations that could still change the outcome.
    pub(crate) last: Option<String>,
}

/// An option and the range of its possible final share.
pub(crate) struct OptionView {
    pub(crate) id: Id,
    pub(crate) said: String,
    /// The colour, which is neutral until the view of the constituency sets it.
    pub(crate) colour: usize,
    /// The CSS class: `sure`, `open` or `out`.
    pub(crate) class: &'static str,
    /// The minimum, current and maximum share, in thousandths.
    pub(crate) range: Option<(u64, u64, u64)>,
}

impl Certain {
    /// Converts the view to lines of text.
    pub(crate) fn lines(self) -> impl Iterator<Item = String> {
        let options = self.options.into_iter().map(|option| option.said);
        self.notes.into_iter().chain(options).chain(self.last)
    }
}

/// Describes what is already certain in a constituency with missing stations. Returns `None` if their number of voters
/// is unknown.
pub(crate) fn certainty_view(
    record: &Record,
    contest: &Id,
    determination: &Determination,
    words: &Words,
) -> Option<Certain> {
    let id = &determination.constituency;
    let certainty = record.certainty_in(contest, id)?;
    let names = Names::new(&record.election, contest, id, words).short();
    let mut notes = vec![tr!(words, "certain-voters", voters = certainty.voters)];
    if certainty.certain {
        let outcome = wording::outcome(determination, &names, words);
        notes.push(tr!(words, "certain-whole", outcome));
        return Some(Certain { notes, ..Certain::default() });
    }
    if certainty.options.is_empty() {
        notes.push(tr!(words, "certain-question-open"));
    }
    let contest = record.election.contest(contest)?;
    let constituency = contest.constituency(&determination.constituency);
    let count = record.count_of(&contest.id, &determination.constituency);
    let view = |option: &OptionStanding| OptionView {
        said: describe_standing(option, determination, &names, words),
        id: option.option.clone(),
        colour: 0,
        class: match option.standing {
            Standing::Certain | Standing::GoesOn => "sure",
            Standing::Open => "open",
            Standing::OutOfReach => "out",
        },
        range: constituency.zip(count).and_then(|(paper, count)| {
            let place = lookup::option_index(paper, &option.option)?;
            share_range(*count.votes.get(place)?, summary::share_base(determination)?, certainty.voters)
        }),
    };
    let last = if certainty.turning.is_empty() {
        certainty.stations.map(|stations| tr!(words, "certain-stations", stations))
    } else {
        let mut stations: Vec<&str> = certainty.turning.iter().take(MAX_NAMED_STATIONS).map(Id::as_str).collect();
        stations.extend((certainty.turning.len() > MAX_NAMED_STATIONS).then_some("…"));
        Some(tr!(words, "certain-one-station", stations = stations.join(", ")))
    };
    Some(Certain { notes, options: certainty.options.iter().map(view).collect(), last })
}

/// Returns the minimum, current and maximum share, assuming that all missing voters vote.
fn share_range(votes: u64, base: u64, missing: u64) -> Option<(u64, u64, u64)> {
    let all = base.checked_add(missing)?;
    let most = votes.checked_add(missing)?;
    Some((numbers::permille(votes, all), numbers::permille(votes, base), numbers::permille(most, all)))
}

fn describe_standing(prospect: &OptionStanding, determination: &Determination, names: &Names, words: &Words) -> String {
    let option = names.option(&prospect.option);
    let standing = match (prospect.standing, &prospect.seats) {
        (Standing::Certain, None) if names.is_refusal(&prospect.option) => tr!(words, "certain-refusal", option),
        (Standing::GoesOn, _) if names.is_refusal(&prospect.option) => tr!(words, "certain-open", option),
        (Standing::Certain, None) => tr!(words, "certain-elected", option),
        (Standing::Certain, Some(_)) => tr!(words, "certain-admitted", option),
        (Standing::GoesOn, _) => tr!(words, "certain-goes-on", option),
        (Standing::OutOfReach, _) => tr!(words, "certain-out-of-reach", option),
        (Standing::Open, _) => {
            match ListResults::new(determination).list_threshold(&prospect.option).and_then(shortfall) {
                Some(short) => tr!(words, "certain-short", option, short),
                None => tr!(words, "certain-open", option),
            }
        }
    };
    let all_seats = match &determination.outcome {
        Outcome::Seats { seats, vacant } => seats.iter().map(ListSeats::taken).sum::<u64>() + vacant,
        _ => 0,
    };
    match &prospect.seats {
        Some(seats) if prospect.standing != Standing::OutOfReach && (seats.from > 0 || seats.to < all_seats) => {
            let key = match seats.from {
                from if from == seats.to => key!("certain-seats-exactly"),
                0 => key!("certain-seats-at-most"),
                _ if seats.to >= all_seats => key!("certain-seats-at-least"),
                _ => key!("certain-seats"),
            };
            let values = Values::default().number("from", seats.from, words).number("to", seats.to, words);
            format!("{standing}; {}", words.say(key, &values))
        }
        _ => standing,
    }
}
