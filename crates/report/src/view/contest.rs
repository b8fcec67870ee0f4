//! The view of one contest: its outcome, its votes and the steps that connect them.

use std::collections::BTreeMap;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, citation, key, numbers, tr};
use saylau_record::record::Record;
use saylau_sources::natural::natural;
use saylau_tally::count::{ContestSums, Count};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Role, Round};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Comparison, Determination, ListSeats, Outcome};
use saylau_tally::share::Threshold;
use saylau_tally::text::Id;

use super::map::MappedContest;
use crate::terminal::summary;
use crate::view::abstentions::Abstentions;
use crate::view::accounts::{self, AccountRow};
use crate::view::closeness::{self, Certain};
use crate::view::list_results::{ListResults, shortfall_note};
use crate::view::list_totals::ListTotals;
use crate::view::map::MapView;
use crate::view::near_threshold::{Lens, NearThreshold};
use crate::view::palette::Palette;
use crate::view::quorum::Quorum;
use crate::view::ranked::Ranked;
use crate::view::regions::{RegionTable, ShareBase, base_is_all_ballots};
use crate::view::steps::{self, Block};
use crate::view::{rounds, standing, titles};

/// One contest on the page.
pub(crate) struct ContestView {
    /// The HTML anchor, such as `en-1`.
    pub(crate) anchor: String,
    /// The contest's identifier.
    pub(crate) id: String,
    pub(crate) title: String,
    /// The kind of contest, unless the title already states it.
    pub(crate) kind: Option<String>,
    /// The date, if the contest is one of two rounds.
    pub(crate) day: Option<String>,
    /// The constituencies. A national contest has exactly one.
    pub(crate) constituencies: Vec<ConstituencyView>,
    /// The votes and seats of the lists in all constituencies.
    pub(crate) totals: Option<ConstituencyView>,
    /// The number of constituencies with each outcome. Empty for a national contest.
    pub(crate) tally: String,
    pub(crate) accounts: Vec<AccountRow>,
    pub(crate) turnout: Option<String>,
    pub(crate) regions: Option<RegionTable>,
    pub(crate) map: Option<MapView>,
    /// Whether ballots are ranked, in which case stations and regions show first preferences.
    pub(crate) is_ranked: bool,
}

/// The result in one constituency.
#[expect(clippy::struct_excessive_bools, reason = "templates test each flag separately")]
#[derive(Default)]
pub(crate) struct ConstituencyView {
    pub(crate) anchor: String,
    /// The constituency's identifier.
    pub(crate) id: String,
    pub(crate) name: String,
    /// The contest title, with the constituency if there are several.
    pub(crate) place: String,
    pub(crate) region: String,
    pub(crate) outcome: String,
    /// The outcome in a word or two.
    pub(crate) short: String,
    /// Whether the outcome is an open question.
    pub(crate) open: bool,
    /// Whether a runoff has been called but not yet held.
    pub(crate) waiting: bool,
    /// Whether the vote elects nobody, so that no option may be highlighted as a winner.
    pub(crate) void: bool,
    pub(crate) quorum: Option<Quorum>,
    /// Whether the whole vote is annulled, so that `options` has no counted figures.
    pub(crate) is_annulled: bool,
    /// The sentence that states the base of the shares.
    pub(crate) base: Option<String>,
    pub(crate) options: Vec<OptionRow>,
    /// The threshold as text, and its position in thousandths of the chart width.
    pub(crate) bar: Option<(String, u64)>,
    /// Whether the outcome allocates seats to lists.
    pub(crate) seats: bool,
    /// The name, colour and magnified position of the option nearest to the threshold.
    pub(crate) lens: Option<(String, usize, Lens)>,
    /// What is already certain while stations are missing.
    pub(crate) certain: Option<Certain>,
    /// The rounds of a ranked count. `options` then has the first preferences.
    pub(crate) ranked: Option<Ranked>,
    pub(crate) steps: Vec<Block>,
    pub(crate) flags: Vec<(String, String)>,
}

/// One row in a table of options.
#[derive(Default)]
pub(crate) struct OptionRow {
    pub(crate) name: String,
    /// A candidate's party, or the full name of a list.
    pub(crate) beside: String,
    pub(crate) votes: String,
    pub(crate) share: String,
    /// The length of the bar, in thousandths.
    pub(crate) fill: u64,
    /// The colour index, or 0 if the option has not won, does not lead and is not near a threshold.
    pub(crate) colour: usize,
    /// Whether the threshold line is drawn above this row.
    pub(crate) below_bar: bool,
    pub(crate) seats: String,
    /// A short outcome label, which may be empty.
    pub(crate) mark: String,
    /// The votes that a list lacks to reach its threshold, or the annulled votes.
    pub(crate) shortfall: Option<String>,
    /// Whether the option won a seat, a place in the runoff or the vote.
    pub(crate) won: bool,
}

impl ContestView {
    pub(crate) fn new(
        record: &Record,
        (number, contest, result): (usize, &Contest, &ContestResult),
        palette: &Palette,
        words: &Words,
    ) -> Option<Self> {
        let sums = record.sums.iter().find(|sums| sums.contest == contest.id)?;
        let anchor = format!("{}-{number}", words.language().code());
        let determinations = result.determinations.iter().zip(1..);
        let mut constituencies: Vec<_> = determinations
            .filter_map(|(determination, index)| {
                let anchor = format!("{anchor}-{index}");
                ConstituencyView::new(
                    record,
                    ConstituencyResult { contest, sums, determination },
                    anchor,
                    palette,
                    words,
                )
            })
            .collect();
        // Unnumbered constituencies keep the election's order, which may be official.
        let has_number = |text: &str| text.contains(|c: char| c.is_ascii_digit());
        if constituencies.iter().all(|view| has_number(&view.id)) {
            constituencies.sort_by(|a, b| natural(&a.id, &b.id));
        }
        let nation = accounts::contest_total(record, contest);
        let only = match result.determinations.as_slice() {
            [only] => Some(only),
            _ => None,
        };
        let regions = only.and_then(|only| RegionTable::new(record, contest, sums, only, words));
        let in_constituencies = is_in_constituencies(&record.election, contest);
        let tally = if in_constituencies { tally(record, contest, result, words) } else { String::new() };
        let title = titles::contest(&record.election, contest, words);
        // Omit the turnout if the quorum already shows one, to avoid two figures with the same label.
        let has_quorum = matches!(&constituencies[..], [only] if only.quorum.is_some());
        Some(Self {
            anchor,
            id: contest.id.to_string(),
            kind: Some(titles::kind(record, contest, words)).filter(|kind| !title.starts_with(kind)),
            title,
            day: rounds::format_round_date(record, contest, words),
            totals: ListTotals::new(record, contest, result, words)
                .map(|totals| totals.to_view(contest, palette, words)),
            tally,
            accounts: accounts::rows(contest, &nation, Abstentions::new(&record.mappings, &contest.id), words),
            turnout: if has_quorum { None } else { accounts::turnout(contest, &nation, words) },
            constituencies,
            regions,
            map: MapView::new(record, MappedContest { contest, sums, only }, palette, words),
            is_ranked: contest.ranked_reading().is_some(),
        })
    }

    /// Returns the single constituency of a national contest.
    pub(crate) fn only(&self) -> Option<&ConstituencyView> {
        if self.tally.is_empty() { self.constituencies.first() } else { None }
    }

    /// Groups the constituencies into settled ones (`false`) and those that await a runoff (`true`), omitting empty
    /// groups.
    pub(crate) fn groups(&self) -> Vec<(bool, Vec<&ConstituencyView>)> {
        let group =
            |waiting| (waiting, self.constituencies.iter().filter(|view| view.waiting == waiting).collect::<Vec<_>>());
        [false, true].into_iter().map(group).filter(|(_, group)| !group.is_empty()).collect()
    }
}

/// Returns `true` if a contest is shown by constituency. This includes a runoff in just one of many constituencies,
/// which must be named.
pub(crate) fn is_in_constituencies(election: &Election, contest: &Contest) -> bool {
    rounds::first_round(election, contest).constituencies.len() > 1
}

/// Returns `true` if the contest is a yes/no question.
pub(crate) fn is_question(contest: &Contest) -> bool {
    contest.constituencies.iter().flat_map(|paper| &paper.options).any(|option| option.role == Role::Yes)
}

/// Returns `true` if a runoff has been called but none of its votes are counted.
pub(crate) fn is_waiting(record: &Record, contest: &Contest, determination: &Determination) -> bool {
    outcome_kind(record, contest, determination) == "runoff"
        && rounds::counted_runoff(record, contest, &determination.constituency).is_none()
}

/// The outcome of a constituency, with the sums of its contest.
#[derive(Clone, Copy)]
struct ConstituencyResult<'a> {
    contest: &'a Contest,
    sums: &'a ContestSums,
    determination: &'a Determination,
}

impl ConstituencyView {
    fn new(
        record: &Record,
        ConstituencyResult { contest, sums, determination }: ConstituencyResult,
        anchor: String,
        palette: &Palette,
        words: &Words,
    ) -> Option<Self> {
        let election = &record.election;
        let constituency = contest.constituency(&determination.constituency)?;
        // While stations are missing, there is a leader but no outcome.
        let counting = record.progress_in(&contest.id, &constituency.id).is_some();
        let outcome = if counting { None } else { Some(&determination.outcome) };
        let names = Names::new(election, &contest.id, &constituency.id, words);
        let empty = Count::empty(constituency.options.len());
        let count = sums.constituencies.get(&constituency.id).unwrap_or(&empty);
        let stated = stated_base(record, contest, determination);
        let base_number = stated.unwrap_or_else(|| count.votes_cast().unwrap_or(u64::MAX));
        let bar = threshold(determination);
        let void = outcome.is_some_and(is_void);
        // If no station has reported, show no figures rather than zeros.
        let reported = !counting || sums.constituencies.contains_key(&constituency.id);
        let near = NearThreshold::find(determination);
        let colours = palette.paper(contest, constituency, count);
        let colour = |id: &Id| colours.get(id).copied().unwrap_or(0);
        let standing = RowContext {
            colours: &colours,
            determination,
            outcome,
            base: base_number,
            bar,
            near: near.as_ref().map(|near| &near.option),
            are_answers: names.are_answers(),
        };
        let is_annulled = record.is_annulled(&contest.id, &constituency.id);
        let options = if is_annulled {
            annulled_rows(contest, constituency, words)
        } else if reported {
            option_rows(record, CountedPaper { contest, constituency, count }, &standing, words)
        } else {
            Vec::new()
        };
        let lens = if reported {
            near.as_ref()
                .and_then(|near| Some((names.short().option(&near.option), colour(&near.option), near.lens(words)?)))
        } else {
            None
        };
        let region = constituency.region.as_ref().map_or_default(|id| region_name(election, id, words));
        // A runoff has no threshold, and its base may differ from that of the first round, so state it.
        let base = stated
            .or((contest.round != Round::First && reported).then_some(base_number))
            .map(|base| base_line(record, contest, determination, base, words));
        let base = contest.ranked_reading().map(|_| tr!(words, "ranked-first-only")).or(base);
        let point = bar.map(|comparison| numbers::permille(threshold_votes(comparison), comparison.whole));
        let bar = describe_votes_needed(contest, determination, counting, words).zip(point);
        let (steps, flags) =
            if counting { Default::default() } else { (&determination.steps[..], &determination.flags[..]) };
        let kind = outcome_kind(record, contest, determination);
        let outcome_text = standing::outcome(record, contest, determination, words);
        let mut certain = closeness::certainty_view(record, &contest.id, determination, words);
        for option in certain.iter_mut().flat_map(|certain| &mut certain.options) {
            option.colour = colour(&option.id);
        }
        let mut ranked = Ranked::new(record, contest, determination, words);
        for (place, bar) in ranked.iter_mut().flat_map(|ranked| &mut ranked.bars).enumerate() {
            bar.colour =
                if bar.won { constituency.option(&bar.id).map_or(0, |option| palette.at(option, place)) } else { 0 };
        }
        Some(Self {
            anchor,
            id: constituency.id.to_string(),
            name: titles::constituency(constituency, words),
            place: titles::place(election, contest, &constituency.id, words),
            region,
            outcome: outcome_text,
            short: words.message(&format!("word-outcome-{kind}")),
            open: !counting && is_open(determination),
            waiting: is_waiting(record, contest, determination),
            void,
            is_annulled,
            quorum: if counting { None } else { Quorum::new(determination, &names, words) },
            base,
            seats: matches!(outcome, Some(Outcome::Seats { .. })),
            bar,
            lens,
            certain,
            ranked,
            steps: steps::blocks(steps, &names, words),
            flags: flags
                .iter()
                .map(|flag| (wording::step(flag, &names, words), citation::format(&flag.citation, words)))
                .collect(),
            options,
        })
    }

    /// Returns `true` if the table has a threshold line.
    pub(crate) fn has_cut(&self) -> bool {
        self.options.iter().any(|row| row.below_bar)
    }

    /// Returns the options to show in a list of constituencies: the winners, or else the leader unless the vote is
    /// void.
    pub(crate) fn foremost(&self) -> impl Iterator<Item = &OptionRow> {
        let won = self.options.iter().any(|row| row.won);
        self.options
            .iter()
            .enumerate()
            .filter(move |(place, row)| if won { row.won } else { *place == 0 && !self.void })
            .map(|(_, row)| row)
    }
}

/// Returns `true` if the outcome is an open question.
pub(crate) fn is_open(determination: &Determination) -> bool {
    matches!(determination.outcome, Outcome::Unresolved { .. })
}

fn is_void(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::NotValid | Outcome::RepeatElection | Outcome::NotElected)
}

/// Returns the name of a region, falling back to its identifier.
pub(crate) fn region_name(election: &Election, id: &Id, words: &Words) -> String {
    let region = election.regions.iter().find(|region| &region.id == id);
    region.map_or_else(|| id.to_string(), |region| words.translate(&region.name))
}

/// The kinds of outcome in the order in which a tally lists them.
const OUTCOME_KINDS: [&str; 13] = [
    "counting",
    "elected",
    "leads",
    "figures",
    "seats",
    "adopted",
    "runoff",
    "not-adopted",
    "repeat-election",
    "not-elected",
    "not-distributed",
    "not-valid",
    "unresolved",
];

/// Returns the kind of a constituency's outcome, as the suffix of a `word-outcome-` message key.
pub(crate) fn outcome_kind(record: &Record, contest: &Contest, determination: &Determination) -> &'static str {
    let counting = record.progress_in(&contest.id, &determination.constituency).is_some();
    if counting { "counting" } else { determination.outcome.name() }
}

/// Formats the number of constituencies with each outcome as one line.
pub(crate) fn tally(record: &Record, contest: &Contest, result: &ContestResult, words: &Words) -> String {
    let kinds: Vec<&str> =
        result.determinations.iter().map(|determination| outcome_kind(record, contest, determination)).collect();
    let key = if contest.kind == ContestKind::Senate {
        key!("outcome-in-regions")
    } else {
        key!("outcome-in-constituencies")
    };
    let count = |kind: &&str| {
        let places = kinds.iter().filter(|other| *other == kind).count() as u64;
        let values = Values::default().text("outcome", words.message(&format!("word-outcome-{kind}")));
        (places > 0).then(|| words.say(key, &values.number("places", places, words)))
    };
    wording::capitalize(&OUTCOME_KINDS.iter().filter_map(count).collect::<Vec<_>>().join(" · "))
}

/// Returns the base of the percentages, unless it is simply the sum of the votes.
pub(crate) fn stated_base(record: &Record, contest: &Contest, determination: &Determination) -> Option<u64> {
    match ShareBase::new(record, contest, determination) {
        voters @ ShareBase::Voters => voters.of(record.count_of(&contest.id, &determination.constituency)?),
        _ => summary::share_base(determination),
    }
}

/// Returns a sentence that states the base of the percentages.
pub(crate) fn base_line(
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    base: u64,
    words: &Words,
) -> String {
    let key = match Abstentions::new(&record.mappings, &contest.id) {
        _ if ShareBase::new(record, contest, determination) == ShareBase::Voters => key!("base-of-voters"),
        _ if !base_is_all_ballots(determination) => key!("base-of-votes"),
        Abstentions::None => key!("base-of-ballots"),
        _ => key!("base-with-abstentions"),
    };
    words.say_number(key, "base", base)
}

/// Describes the votes that a list, candidate or question needs, as a sentence without a full stop. `is_partial` means
/// that stations are missing.
pub(crate) fn describe_votes_needed(
    contest: &Contest,
    determination: &Determination,
    is_partial: bool,
    words: &Words,
) -> Option<String> {
    let Comparison { bar, whole, .. } = threshold(determination)?;
    let key = if contest.is_of_lists() {
        key!("needed-by-lists")
    } else if is_partial {
        key!("needed-so-far")
    } else if is_question(contest) {
        key!("needed-to-adopt")
    } else {
        key!("needed-to-win")
    };
    let share = required_share(contest, determination, true, words)?;
    Some(words.say(key, &Values::default().text("bar", share).number("least", bar.least(whole)?, words)))
}

/// Describes the required share and its base, such as "more than 50% of all ballots". `with_number` adds the number of
/// valid votes.
pub(crate) fn required_share(
    contest: &Contest,
    determination: &Determination,
    with_number: bool,
    words: &Words,
) -> Option<String> {
    let Comparison { bar, whole, .. } = threshold(determination)?;
    let share = match bar {
        Threshold::NotLessThan(_) if contest.is_of_lists() => numbers::threshold(bar, words.language()),
        _ => wording::threshold(bar, words),
    };
    Some(match (base_is_all_ballots(determination), with_number) {
        (true, _) => tr!(words, "bar-of-ballots", bar = share),
        (false, true) => tr!(words, "bar-of-counted-votes", bar = share, base = whole),
        (false, false) => tr!(words, "bar-of-votes", bar = share),
    })
}

/// Returns the first comparison of an option's votes with a threshold, which the chart draws as a line.
pub(crate) fn threshold(determination: &Determination) -> Option<Comparison> {
    vote_comparisons(determination).next()
}

/// Returns every comparison of an option's votes with a threshold.
pub(crate) fn vote_comparisons(determination: &Determination) -> impl Iterator<Item = Comparison> {
    determination.steps.iter().filter(|step| step.key.is_vote()).filter_map(|step| step.comparison)
}

/// Formats a share without rounding it onto or across the threshold.
pub(crate) fn format_share(votes: u64, base: u64, bar: Option<Comparison>, words: &Words) -> String {
    match bar {
        Some(Comparison { bar, .. }) => numbers::percent_near_threshold(votes, base, bar, words.language()),
        None => numbers::percent(votes, base, words.language()),
    }
}

/// Returns the threshold in votes, rounded down. For drawing only.
pub(crate) fn threshold_votes(comparison: Comparison) -> u64 {
    let ratio = comparison.bar.ratio();
    let product = u128::from(comparison.whole) * u128::from(ratio.numerator()) / u128::from(ratio.denominator());
    u64::try_from(product).unwrap_or(u64::MAX)
}

/// The context needed to build the option rows of a ballot paper.
struct RowContext<'a> {
    colours: &'a BTreeMap<&'a Id, usize>,
    determination: &'a Determination,
    outcome: Option<&'a Outcome>,
    base: u64,
    bar: Option<Comparison>,
    /// The option nearest to the threshold.
    near: Option<&'a Id>,
    /// Whether the options are yes and no, entered as if they were candidates.
    are_answers: bool,
}

/// A ballot paper with its figures.
#[derive(Clone, Copy)]
struct CountedPaper<'a> {
    contest: &'a Contest,
    constituency: &'a Constituency,
    count: &'a Count,
}

fn option_rows(
    record: &Record,
    CountedPaper { contest, constituency, count }: CountedPaper,
    row_context: &RowContext,
    words: &Words,
) -> Vec<OptionRow> {
    let language = words.language();
    let (order, colours) = (ballot_order(constituency, count), row_context.colours);
    let shortfall_key =
        if contest.has_national_threshold() { key!("mark-short-nationally") } else { key!("mark-short") };
    let lists = ListResults::new(row_context.determination);
    let most = count.votes.iter().copied().max().unwrap_or(0);
    let clears = |votes: u64| row_context.bar.is_none_or(|bar| bar.bar.is_met(votes, bar.whole));
    // Draw the line above the first contender that misses the threshold.
    let contender = |index: usize| matches!(constituency.options[index].role, Role::Contender | Role::No);
    let below = order.iter().position(|index| contender(*index) && !clears(count.votes[*index]));
    let below = below.filter(|place| *place > 0 && row_context.bar.is_some() && !lists.has_own_thresholds);
    let row = |(place, index): (usize, usize)| {
        let (option, votes) = (&constituency.options[index], count.votes[index]);
        let seats = row_context.outcome.and_then(|_| lists.seats(&option.id));
        let (mark, won) = match row_context.outcome {
            Some(Outcome::Elected { elected }) if row_context.are_answers => {
                (String::new(), elected.contains(&option.id))
            }
            Some(outcome) => outcome_mark(outcome, option, seats, words),
            None if votes == most && votes > 0 => (tr!(words, "mark-leads"), false),
            None => (String::new(), false),
        };
        let coloured = won
            || contest.first_round().is_some()
            || matches!(option.role, Role::Yes | Role::No)
            || (votes == most && votes > 0)
            || row_context.near == Some(&option.id)
            || (row_context.outcome.is_none() && row_context.bar.is_some() && clears(votes));
        let party = record.election.party_of(option).map(|party| party.name.get(language));
        let option_name = option.name.get(language);
        // Lists are labelled by party, and candidates by their own name.
        let (name, beside) = match party {
            Some(party) if contest.is_of_lists() => (party, option_name),
            Some(party) => (option_name, party),
            None => (option_name, ""),
        };
        OptionRow {
            name: name.to_owned(),
            beside: if name == beside { String::new() } else { beside.to_owned() },
            votes: words.votes(votes),
            share: format_share(votes, row_context.base, lists.option_threshold(&option.id), words),
            // The full track represents the base of the share.
            fill: numbers::permille(votes, row_context.base),
            colour: if coloured && !row_context.outcome.is_some_and(is_void) { colours[&option.id] } else { 0 },
            below_bar: below == Some(place),
            seats: seats.map_or_default(|list| words.whole(list.taken())),
            mark,
            shortfall: row_context
                .outcome
                .and_then(|_| shortfall_note(shortfall_key, lists.list_threshold(&option.id)?, words)),
            won,
        }
    };
    order.into_iter().enumerate().map(row).collect()
}

/// Returns the rows of an annulled constituency, in the order of the ballot paper.
fn annulled_rows(contest: &Contest, paper: &Constituency, words: &Words) -> Vec<OptionRow> {
    let row = |option: &BallotOption| {
        let votes = contest
            .excluded_stations(&paper.id)
            .try_fold(0_u64, |sum, station| sum.checked_add(*station.figures.as_ref()?.votes.get(&option.id)?));
        OptionRow {
            name: words.translate(&option.name),
            votes: tr!(words, "mark-annulled"),
            shortfall: votes.map(|votes| tr!(words, "annulled-not-counted", votes = words.votes(votes))),
            ..OptionRow::default()
        }
    };
    paper.options.iter().map(row).collect()
}

/// Returns the option indices in display order, which also determines their colours: by votes, or yes before no for a
/// question.
pub(crate) fn ballot_order(constituency: &Constituency, count: &Count) -> Vec<usize> {
    let mut order: Vec<usize> = (0..constituency.options.len().min(count.votes.len())).collect();
    let question = constituency.options.iter().any(|option| option.role == Role::Yes);
    if question {
        order.sort_by_key(|index| constituency.options[*index].role != Role::Yes);
    } else {
        // "Against all" is not a contender, so it always comes last.
        let against = |index: usize| constituency.options[index].role == Role::AgainstAll;
        order.sort_by(|a, b| against(*a).cmp(&against(*b)).then(count.votes[*b].cmp(&count.votes[*a])));
    }
    order
}

/// Formats the number of seats that stay vacant because a list is too short.
pub(crate) fn vacancy_note(list: &ListSeats, words: &Words) -> String {
    tr!(words, "mark-vacant", vacant = list.vacant)
}

/// Returns an option's short outcome label and whether it won.
fn outcome_mark(outcome: &Outcome, option: &BallotOption, seats: Option<&ListSeats>, words: &Words) -> (String, bool) {
    let id = &option.id;
    match outcome {
        Outcome::Elected { elected } if elected.contains(id) => (tr!(words, "mark-elected"), true),
        Outcome::Runoff { between } if between.contains(id) => (tr!(words, "mark-runoff"), true),
        Outcome::Seats { .. } => {
            let won = seats.filter(|list| list.seats > 0);
            let short = won.filter(|list| list.vacant > 0).map(|list| vacancy_note(list, words));
            (short.unwrap_or_default(), won.is_some())
        }
        Outcome::Unresolved { question } if question.among.contains(id) => (tr!(words, "mark-open"), false),
        Outcome::Adopted => (String::new(), option.role == Role::Yes),
        Outcome::NotAdopted => (String::new(), option.role == Role::No),
        _ => (String::new(), false),
    }
}
