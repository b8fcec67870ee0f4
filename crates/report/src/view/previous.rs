//! Compares vote shares and seats with an earlier result.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use rust_decimal::Decimal;
use saylau_i18n::wording::Names;
use saylau_i18n::{Words, numbers, tr};
use saylau_record::previous::PreviousContest;
use saylau_record::record::Record;
use saylau_record::slate::Slate;
use saylau_tally::election::Role;
use saylau_tally::text::Language;

use crate::analysis::slate_title;
use crate::analysis::swing::{Side, swing};
use crate::view::palette::Palette;
use crate::view::{contest, lookup};

/// The maximum number of contests or constituencies that are shown without a click.
const MAX_UNFOLDED: usize = 3;

/// The maximum number of options shown per contest.
const MAX_OPTIONS: usize = 10;

/// The shares and seats of an earlier result and the current one.
pub(crate) struct PreviousView {
    /// The title and date of the earlier result.
    pub(crate) title: String,
    pub(crate) contests: Vec<ContestChange>,
    pub(crate) is_folded: bool,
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
    /// The current share, or `None` if the option no longer stands.
    pub(crate) now: Option<u64>,
}

impl PreviousView {
    /// Builds the comparison, if the record names an earlier result and a shared contest is fully counted.
    pub(crate) fn new(record: &Record, palette: &Palette, words: &Words) -> Option<Self> {
        let previous = record.previous.as_ref()?;
        let earlier: BTreeMap<_, _> =
            previous.contests.iter().map(|then| ((&then.contest, then.constituency.as_ref()), then)).collect();
        let compare = |slate: Slate| {
            let then = earlier.get(&(&slate.contest.id, slate.constituency().map(|paper| &paper.id)))?;
            let has_title = previous.contests.len() > 1 || slate.constituency().is_some();
            let title = if has_title { slate_title(&record.election, &slate, words) } else { String::new() };
            Some(ContestChange { title, rows: rows(record, (&slate, then), palette, words)? })
        };
        let counted = record.election.contests.iter().filter(|contest| record.progress(&contest.id).is_none());
        let contests: Vec<_> = counted.flat_map(Slate::all).filter_map(compare).collect();
        let title = format!("{}, {}", previous.title.get(words.language()), words.date(previous.date));
        (!contests.is_empty()).then_some(Self { title, is_folded: contests.len() > MAX_UNFOLDED, contests })
    }
}

/// Returns the changes of the largest options, followed by those that no longer stand.
fn rows(
    record: &Record,
    (slate, then): (&Slate, &PreviousContest),
    palette: &Palette,
    words: &Words,
) -> Option<Vec<OptionChange>> {
    let (contest, count) = (slate.contest, slate.total(record).ok()?);
    let cast = count.votes_cast().ok().filter(|cast| *cast > 0)?;
    let seats = if contest.may_have_lists() { slate.seats(record, 0..slate.papers.len()) } else { None };
    let bar = match slate.papers {
        [only] => contest::threshold(lookup::determination(&record.results, &contest.id, &only.id)?),
        _ => None,
    };
    let describe = |side: Option<Side>| {
        // Show a dash rather than zero, since the option may have run under another name or identifier.
        let Some(Side { votes, cast, seats }) = side else { return "–".to_owned() };
        let share = contest::format_share(votes, cast, bar, words);
        seats.map_or(share.clone(), |seats| format!("{share}, {}", tr!(words, "text-seats", seats)))
    };
    let change = |name, colour, sides: [Option<Side>; 2]| {
        let swing = sides[0].zip(sides[1]).and_then(|(before, after)| swing(before, after));
        let swing = swing.map_or_default(|swing| format!(" ({})", format_swing(swing, words.language())));
        let [before, now] = sides.map(|side| side.map(|side| numbers::permille(side.votes, side.cast)));
        OptionChange {
            name,
            colour,
            said: format!("{} → {}{swing}", describe(sides[0]), describe(sides[1])),
            before,
            now,
        }
    };
    let row = |index: usize| {
        let option = slate.options[index];
        let paper =
            &slate.papers[(0..slate.papers.len()).find(|paper| slate.options_on(*paper).any(|own| own == index))?];
        let before = then.options.iter().find(|before| before.option.as_str() == slate.key(option));
        let before = before.map(|before| Side { votes: before.votes, cast: then.votes, seats: before.seats });
        let now = Side { votes: count.votes[index], cast, seats: seats.as_ref().map(|seats| seats[index]) };
        let name = Names::new(&record.election, &contest.id, &paper.id, words).short().option(&option.id);
        let colour =
            record.count_of(&contest.id, &paper.id).map_or(0, |own| palette.option(contest, paper, own, &option.id));
        Some(change(name, colour, [before, Some(now)]))
    };
    let mut order: Vec<usize> =
        (0..slate.options.len()).filter(|index| slate.options[*index].role != Role::AgainstAll).collect();
    order.sort_by_key(|index| Reverse(count.votes[*index]));
    let mut gone: Vec<_> = then.gone.iter().collect();
    gone.sort_by_key(|option| Reverse(option.votes));
    let gone = gone.into_iter().take(MAX_OPTIONS).map(|option| {
        let before = Side { votes: option.votes, cast: then.votes, seats: option.seats };
        change(words.translate(&option.name), 0, [Some(before), None])
    });
    Some(order.into_iter().take(MAX_OPTIONS).filter_map(row).chain(gone).collect())
}

/// Formats a change in percentage points, with its sign.
pub(crate) fn format_swing(swing: Decimal, language: Language) -> String {
    let sign = match swing.mantissa().signum() {
        1 => "+",
        -1 => "−",
        _ => "±",
    };
    format!("{sign}{}", swing.abs()).replace('.', if language == Language::English { "." } else { "," })
}
