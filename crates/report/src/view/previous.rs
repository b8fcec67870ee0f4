//! Compares vote shares and seats with an earlier result.

use saylau_tally::election::Role;
use saylau_tally::text::Id;

use crate::view::contest::{self, ballot_order};
use crate::view::list_results::ListResults;
use crate::view::palette::Palette;
use crate::view::titles;
use saylau_i18n::wording::Names;
use saylau_i18n::{Words, numbers, tr};
use saylau_record::previous::{Previous, PreviousContest};
use saylau_record::record::Record;

/// The maximum number of options shown per contest.
const MAX_OPTIONS: usize = 10;

/// The shares and seats of an earlier result and the current one.
pub(crate) struct PreviousView {
    /// The title and date of the earlier result.
    pub(crate) title: String,
    pub(crate) contests: Vec<ContestChange>,
}

/// A contest that both results have.
pub(crate) struct ContestChange {
    /// The contest title, or an empty string if there is only one contest.
    pub(crate) title: String,
    pub(crate) rows: Vec<OptionChange>,
}

/// One option in both results.
pub(crate) struct OptionChange {
    pub(crate) name: String,
    pub(crate) colour: usize,
    /// The change in share and seats, as text.
    pub(crate) said: String,
    /// The earlier share in thousandths, or `None` if no earlier option has the same identifier or name.
    pub(crate) before: Option<u64>,
    pub(crate) now: u64,
}

impl PreviousView {
    /// Builds the comparison, if the record names an earlier result and a shared contest is fully counted.
    pub(crate) fn new(record: &Record, palette: &Palette, words: &Words) -> Option<Self> {
        let previous = record.previous.as_ref()?;
        let contests: Vec<_> = previous
            .contests
            .iter()
            .filter_map(|then| compare_contest(record, palette, previous, then, words))
            .collect();
        let date = words.date(previous.date);
        let title = format!("{}, {date}", previous.title.get(words.language()));
        (!contests.is_empty()).then_some(Self { title, contests })
    }
}

fn compare_contest(
    record: &Record,
    palette: &Palette,
    previous: &Previous,
    then: &PreviousContest,
    words: &Words,
) -> Option<ContestChange> {
    if record.progress(&then.contest).is_some() {
        return None;
    }
    let contest = record.election.contest(&then.contest)?;
    let constituency = contest.constituencies.first()?;
    let count = record.count_of(&contest.id, &constituency.id)?;
    let result = record.results.iter().find(|result| result.contest == contest.id)?;
    let determination = result.determinations.first()?;
    let lists = ListResults::new(determination);
    let names = Names::new(&record.election, &contest.id, &constituency.id, words).short();
    let cast = count.votes_cast().ok()?;
    let row = |id: &Id, votes: u64| {
        let before = then.options.iter().find(|option| option.option == *id);
        let seats = lists.seats(id).map(saylau_tally::outcome::ListSeats::taken);
        let share = |votes: u64, seats: Option<u64>, base: u64| {
            let share = contest::format_share(votes, base, contest::threshold(determination), words);
            match seats {
                Some(seats) => format!("{share}, {}", tr!(words, "text-seats", seats)),
                None => share,
            }
        };
        let now = share(votes, seats, cast);
        OptionChange {
            name: names.option(id),
            colour: palette.option(contest, constituency, count, id),
            // Show a dash rather than zero, since the option may have run under another name or identifier.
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
    let rows = order.take(MAX_OPTIONS).map(|index| row(&constituency.options[index].id, count.votes[index])).collect();
    let title =
        if previous.contests.len() > 1 { titles::contest(&record.election, contest, words) } else { String::new() };
    Some(ContestChange { title, rows })
}
