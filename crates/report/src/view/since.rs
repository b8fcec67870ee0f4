//! What changed since an earlier result: shares of the votes and seats, then and now.

use saylau_tally::election::Role;
use saylau_tally::text::Id;

use crate::view::contest::{self, ballot_order, colour_of, seats_of};
use crate::view::titles;
use saylau_record::previous::{Previous, PreviousContest};
use saylau_record::record::Record;
use saylau_words::numbers;
use saylau_words::wording::Names;
use saylau_words::{Values, Words};

/// How many options of a contest are shown, those with the most votes first.
const SHOWN: usize = 10;

/// The shares and seats of an earlier result beside those of this one.
pub(crate) struct Since {
    /// Which result it was.
    pub(crate) title: String,
    pub(crate) contests: Vec<SinceContest>,
}

/// One contest that both have.
pub(crate) struct SinceContest {
    /// Its title, where there are several.
    pub(crate) title: String,
    pub(crate) rows: Vec<SinceRow>,
}

/// One option then and now.
pub(crate) struct SinceRow {
    pub(crate) name: String,
    pub(crate) colour: usize,
    /// Shares and seats in words.
    pub(crate) said: String,
    /// The earlier share in thousandths; nothing where there is none of the same identifier or name.
    pub(crate) before: Option<u64>,
    pub(crate) now: u64,
}

impl Since {
    /// The comparison, where the record names an earlier result and nothing is missing of this one.
    pub(crate) fn of(record: &Record, words: &Words) -> Option<Self> {
        let previous = record.previous.as_ref()?;
        let contests: Vec<_> =
            previous.contests.iter().filter_map(|then| of_contest(record, previous, then, words)).collect();
        let date = numbers::date(previous.date, words.language());
        let title = format!("{}, {date}", previous.title.get(words.language()));
        (!contests.is_empty()).then_some(Self { title, contests })
    }
}

fn of_contest(record: &Record, previous: &Previous, then: &PreviousContest, words: &Words) -> Option<SinceContest> {
    if record.progress(&then.contest).is_some() {
        return None;
    }
    let contest = record.election.contest(&then.contest)?;
    let constituency = contest.constituencies.first()?;
    let count = record.count_of(&contest.id, &constituency.id)?;
    let result = record.results.iter().find(|result| result.contest == contest.id)?;
    let determination = result.determinations.first()?;
    let outcome = &determination.outcome;
    let names = Names::of(&record.election, &contest.id, &constituency.id, words).short();
    let cast = count.votes_cast().ok()?;
    let row = |id: &Id, votes: u64| {
        let before = then.options.iter().find(|option| option.option == *id);
        let seats = seats_of(outcome, id).map(saylau_tally::outcome::ListSeats::taken);
        let share = |votes: u64, seats: Option<u64>, of: u64| {
            let share = contest::share(votes, of, contest::bar(determination), words);
            match seats {
                Some(seats) => {
                    format!("{share}, {}", words.say("text-seats", &Values::default().number("seats", seats, words)))
                }
                None => share,
            }
        };
        let now = share(votes, seats, cast);
        SinceRow {
            name: names.option(id),
            colour: colour_of(record, contest, constituency, count, id),
            // Who has another name or identifier now may be the same: a dash says no more than that nothing is known.
            said: match before {
                Some(before) => format!("{} → {now}", share(before.votes, before.seats, then.votes)),
                None => format!("– → {now}"),
            },
            before: before.map(|before| numbers::permille(before.votes, then.votes)),
            now: numbers::permille(votes, cast),
        }
    };
    let order = ballot_order(constituency, count)
        .into_iter()
        .filter(|index| constituency.options[*index].role != Role::AgainstAll);
    let rows = order.take(SHOWN).map(|index| row(&constituency.options[index].id, count.votes[index])).collect();
    let title =
        if previous.contests.len() > 1 { titles::contest(&record.election, contest, words) } else { String::new() };
    Some(SinceContest { title, rows })
}
