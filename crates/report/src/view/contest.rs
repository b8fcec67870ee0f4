//! One contest on the page: its outcome, its votes, and the way from the one to the other.

use saylau_tally::count::{ContestSums, Count};
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Election, Role, Round};
use saylau_tally::law::ContestResult;
use saylau_tally::natural::natural;
use saylau_tally::outcome::{Comparison, Determination, ListSeats, Outcome, Step, Value};
use saylau_tally::share::Bar;
use saylau_tally::text::Id;

use crate::terminal::summary;
use crate::view::accounts::{self, AccountRow};
use crate::view::closeness::{self, Certain};
use crate::view::map::MapView;
use crate::view::near_bar::{Lens, NearBar};
use crate::view::quorum::Quorum;
use crate::view::ranked::Ranked;
use crate::view::regions::{RegionTable, all_ballots};
use crate::view::steps::{self, Block};
use crate::view::{palette, rounds, standing, titles};
use saylau_record::record::Record;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, citation, numbers};

/// One contest on the page.
pub(crate) struct ContestView {
    /// Its anchor, such as `en-1`.
    pub(crate) anchor: String,
    /// The contest's identifier.
    pub(crate) id: String,
    pub(crate) title: String,
    /// What is decided, unless the title says just that.
    pub(crate) kind: Option<String>,
    /// Its day, where it is one of two rounds.
    pub(crate) day: Option<String>,
    /// The constituencies: one for a contest of the nation.
    pub(crate) constituencies: Vec<Decided>,
    /// How many constituencies have which outcome; empty for a contest of the nation.
    pub(crate) tally: String,
    pub(crate) accounts: Vec<AccountRow>,
    pub(crate) turnout: Option<String>,
    pub(crate) regions: Option<RegionTable>,
    pub(crate) map: Option<MapView>,
    /// Whether its ballots are counted in rounds, so that stations and regions have first preferences.
    pub(crate) is_ranked: bool,
}

/// One constituency, decided.
#[expect(clippy::struct_excessive_bools, reason = "templates ask each of them by itself")]
pub(crate) struct Decided {
    pub(crate) anchor: String,
    /// The constituency's identifier.
    pub(crate) id: String,
    pub(crate) name: String,
    /// The contest, with the constituency where it has several.
    pub(crate) place: String,
    pub(crate) region: String,
    pub(crate) outcome: String,
    /// The outcome in a word or two.
    pub(crate) short: String,
    /// Whether the outcome is an open question.
    pub(crate) open: bool,
    /// Whether it called a second round that is still to be held.
    pub(crate) waiting: bool,
    /// Whether the vote has no effect on anybody, so that nobody may look like a winner.
    pub(crate) void: bool,
    pub(crate) quorum: Option<Quorum>,
    /// What shares are taken of.
    pub(crate) base: Option<String>,
    pub(crate) options: Vec<OptionRow>,
    /// The bar in words, and where it stands in thousandths of the drawn length.
    pub(crate) bar: Option<(String, u64)>,
    /// Whether the outcome gives seats to lists.
    pub(crate) seats: bool,
    /// The option nearest to the bar on a magnified scale: its name, its colour, and where it stands.
    pub(crate) lens: Option<(String, usize, Lens)>,
    /// What is certain while stations are missing.
    pub(crate) certain: Option<Certain>,
    /// The rounds of a ranked count; `options` has its first preferences.
    pub(crate) ranked: Option<Ranked>,
    pub(crate) steps: Vec<Block>,
    pub(crate) flags: Vec<(String, String)>,
}

/// One line of a table of options.
pub(crate) struct OptionRow {
    pub(crate) name: String,
    /// The party of a person, or the full name of a list.
    pub(crate) beside: String,
    pub(crate) votes: String,
    pub(crate) share: String,
    /// The length of its bar in thousandths.
    pub(crate) fill: u64,
    /// The number of its colour; 0 for those who neither won nor lead nor stand near a bar.
    pub(crate) colour: usize,
    /// Whether a line above it parts those who reach the bar from those who do not.
    pub(crate) below_bar: bool,
    pub(crate) seats: String,
    /// What became of it, in a word; may be empty.
    pub(crate) mark: String,
    /// Whether it won something.
    pub(crate) won: bool,
}

impl ContestView {
    pub(crate) fn of(
        record: &Record,
        (number, contest, result): (usize, &Contest, &ContestResult),
        words: &Words,
    ) -> Option<Self> {
        let sums = record.sums.iter().find(|sums| sums.contest == contest.id)?;
        let anchor = format!("{}-{number}", words.language().code());
        let determinations = result.determinations.iter().zip(1..);
        let mut constituencies: Vec<_> = determinations
            .filter_map(|(determination, index)| {
                let anchor = format!("{anchor}-{index}");
                Decided::of(record, contest, sums, determination, anchor, words)
            })
            .collect();
        // Names without a number stay in the order of the election, which may be an official one.
        let has_number = |text: &str| text.contains(|sign: char| sign.is_ascii_digit());
        if constituencies.iter().all(|one| has_number(&one.id)) {
            constituencies.sort_by(|a, b| natural(&a.id, &b.id));
        }
        let nation = accounts::in_all(record, contest);
        let only = match result.determinations.as_slice() {
            [only] => Some(only),
            _ => None,
        };
        let regions = only.and_then(|only| RegionTable::of(record, contest, sums, only, words));
        let in_constituencies = is_in_constituencies(&record.election, contest);
        let tally = if in_constituencies { tally(record, contest, result, words) } else { String::new() };
        let title = titles::contest(&record.election, contest, words);
        // A turnout of its own beside that of the quorum would be a second figure of the same name.
        let has_quorum = matches!(&constituencies[..], [only] if only.quorum.is_some());
        Some(Self {
            anchor,
            id: contest.id.to_string(),
            kind: Some(titles::kind(record, contest, words)).filter(|kind| !title.starts_with(kind)),
            title,
            day: rounds::day(record, contest, words),
            tally,
            accounts: accounts::rows(contest, &nation, words),
            turnout: accounts::turnout(contest, &nation, words).filter(|_| !has_quorum),
            constituencies,
            regions,
            map: MapView::of(record, contest, sums, only, words),
            is_ranked: contest.ranked_reading().is_some(),
        })
    }

    /// The single constituency of a contest of the nation.
    pub(crate) fn only(&self) -> Option<&Decided> {
        if self.tally.is_empty() { self.constituencies.first() } else { None }
    }

    /// The constituencies that are settled, then those that wait for a second round; each group that has any, with whether it waits.
    pub(crate) fn groups(&self) -> Vec<(bool, Vec<&Decided>)> {
        let group =
            |waiting| (waiting, self.constituencies.iter().filter(|one| one.waiting == waiting).collect::<Vec<_>>());
        [false, true].into_iter().map(group).filter(|(_, group)| !group.is_empty()).collect()
    }
}

/// Whether a contest is shown constituency by constituency. The second round of a single one among many is, for its name must be seen.
pub(crate) fn is_in_constituencies(election: &Election, contest: &Contest) -> bool {
    rounds::first_of(election, contest).constituencies.len() > 1
}

/// Whether yes and no are voted for.
pub(crate) fn is_question(contest: &Contest) -> bool {
    contest.constituencies.iter().flat_map(|one| &one.options).any(|option| option.role == Role::Yes)
}

/// Whether a second round is called and nothing of it is counted.
pub(crate) fn is_waiting(record: &Record, contest: &Contest, determination: &Determination) -> bool {
    kind_of(record, contest, determination) == "runoff"
        && rounds::held_after(record, contest, &determination.constituency).is_none()
}

impl Decided {
    fn of(
        record: &Record,
        contest: &Contest,
        sums: &ContestSums,
        determination: &Determination,
        anchor: String,
        words: &Words,
    ) -> Option<Self> {
        let election = &record.election;
        let constituency = contest.constituency(&determination.constituency)?;
        // While stations are missing there are figures and somebody who leads, and no outcome.
        let counting = record.progress_in(&contest.id, &constituency.id).is_some();
        let outcome = if counting { None } else { Some(&determination.outcome) };
        let names = Names::of(election, &contest.id, &constituency.id, words);
        let empty = Count::empty(constituency.options.len());
        let count = sums.constituencies.get(&constituency.id).unwrap_or(&empty);
        let stated = summary::base(determination);
        let base_number = stated.unwrap_or_else(|| count.votes_cast().unwrap_or(u64::MAX));
        let bar = bar(determination);
        let void = outcome.is_some_and(is_void);
        // Where no station is counted there are no figures, and not noughts.
        let reported = !counting || sums.constituencies.contains_key(&constituency.id);
        let near = NearBar::of(determination);
        let standing = Standing {
            determination,
            outcome,
            base: base_number,
            bar,
            near: near.as_ref().map(|near| &near.option),
            are_answers: names.are_answers(),
        };
        let options =
            if reported { options(record, contest, constituency, count, &standing, words) } else { Vec::new() };
        let lens = near.as_ref().filter(|_| reported).and_then(|near| {
            let colour = colour_of(record, contest, constituency, count, &near.option);
            Some((names.short().option(&near.option), colour, near.lens(words)?))
        });
        let region = constituency.region.as_ref().map(|id| region_name(election, id, words)).unwrap_or_default();
        // A second round has no bar, and may take its shares of another whole than the first one beside it.
        let base = stated
            .or((contest.round != Round::First && reported).then_some(base_number))
            .map(|base| base_line(determination, base, words));
        let base = contest.ranked_reading().map(|_| words.plain("ranked-first-only")).or(base);
        let point = bar.map(|comparison| numbers::permille(bar_point(comparison), comparison.whole));
        let bar = needed(contest, determination, counting, words).zip(point);
        let (steps, flags) =
            if counting { Default::default() } else { (&determination.steps[..], &determination.flags[..]) };
        let kind = kind_of(record, contest, determination);
        let said = standing::outcome(record, contest, determination, words);
        Some(Self {
            anchor,
            id: constituency.id.to_string(),
            name: titles::constituency(constituency, words),
            place: titles::place(election, contest, &constituency.id, words),
            region,
            outcome: said,
            short: words.plain(&format!("word-outcome-{kind}")),
            open: !counting && is_open(determination),
            waiting: is_waiting(record, contest, determination),
            void,
            quorum: Quorum::of(determination, &names, words).filter(|_| !counting),
            base,
            seats: matches!(outcome, Some(Outcome::Seats { .. })),
            bar,
            lens,
            certain: closeness::certain(record, &contest.id, determination, words),
            ranked: Ranked::of(record, contest, determination, words),
            steps: steps::blocks(steps, &names, words),
            flags: flags
                .iter()
                .map(|flag| (wording::step(flag, &names, words), citation::say(&flag.citation, words)))
                .collect(),
            options,
        })
    }

    /// Whether a line in the table parts those who reach the bar from the others.
    pub(crate) fn has_cut(&self) -> bool {
        self.options.iter().any(|row| row.below_bar)
    }

    /// Who won, else whoever has the most votes: what stands in a list of constituencies. Nobody of a vote without effect.
    pub(crate) fn foremost(&self) -> impl Iterator<Item = &OptionRow> {
        let won = self.options.iter().any(|row| row.won);
        self.options
            .iter()
            .enumerate()
            .filter(move |(place, row)| if won { row.won } else { *place == 0 && !self.void })
            .map(|(_, row)| row)
    }
}

/// Whether an outcome is an open question.
pub(crate) fn is_open(determination: &Determination) -> bool {
    matches!(determination.outcome, Outcome::Unresolved { .. })
}

fn is_void(outcome: &Outcome) -> bool {
    matches!(outcome, Outcome::NotValid | Outcome::RepeatElection | Outcome::NotElected)
}

/// The name of a region, or its identifier where the election does not name it.
pub(crate) fn region_name(election: &Election, id: &Id, words: &Words) -> String {
    let region = election.regions.iter().find(|region| &region.id == id);
    region.map_or_else(|| id.to_string(), |region| region.name.get(words.language()).to_owned())
}

/// The kinds of outcome in the order in which they are counted up: what is settled first, what is open last.
const KINDS: [&str; 13] = [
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

/// What became of a constituency, as `word-outcome-` has it.
pub(crate) fn kind_of(record: &Record, contest: &Contest, determination: &Determination) -> &'static str {
    let counting = record.progress_in(&contest.id, &determination.constituency).is_some();
    if counting { "counting" } else { determination.outcome.name() }
}

/// How many constituencies have which outcome, in one line.
pub(crate) fn tally(record: &Record, contest: &Contest, result: &ContestResult, words: &Words) -> String {
    let kinds: Vec<&str> = result.determinations.iter().map(|one| kind_of(record, contest, one)).collect();
    let key = if contest.kind == ContestKind::Senate { "outcome-in-regions" } else { "outcome-in-constituencies" };
    let count = |kind: &&str| {
        let places = kinds.iter().filter(|other| *other == kind).count() as u64;
        let values = Values::default().text("outcome", words.plain(&format!("word-outcome-{kind}")));
        (places > 0).then(|| words.say(key, &values.number("places", places, words)))
    };
    wording::capital(&KINDS.iter().filter_map(count).collect::<Vec<_>>().join(" · "))
}

/// Of how many ballots or votes the percentages are.
pub(crate) fn base_line(determination: &Determination, base: u64, words: &Words) -> String {
    let key = if all_ballots(determination) { "base-of-ballots" } else { "base-of-votes" };
    words.say(key, &Values::default().number("base", base, words))
}

/// How many votes a list, a candidate or a question needs, as a sentence without its full stop. While stations are
/// missing, the count `is_partial`.
pub(crate) fn needed(
    contest: &Contest,
    determination: &Determination,
    is_partial: bool,
    words: &Words,
) -> Option<String> {
    let Comparison { bar, whole, .. } = bar(determination)?;
    let key = if contest.is_of_lists() {
        "needed-by-lists"
    } else if is_partial {
        "needed-so-far"
    } else if is_question(contest) {
        "needed-to-adopt"
    } else {
        "needed-to-win"
    };
    let share = required_share(contest, determination, true, words)?;
    Some(words.say(key, &Values::default().text("bar", share).number("least", bar.least(whole)?, words)))
}

/// The share that is needed, with its base: "more than 50% of all ballots". `with_number` adds the number of valid votes.
pub(crate) fn required_share(
    contest: &Contest,
    determination: &Determination,
    with_number: bool,
    words: &Words,
) -> Option<String> {
    let Comparison { bar, whole, .. } = bar(determination)?;
    let share = match bar {
        Bar::NotLessThan(_) if contest.is_of_lists() => numbers::bar(bar, words.language()),
        _ => wording::bar(bar, words),
    };
    let values = Values::default().text("bar", share);
    Some(match (all_ballots(determination), with_number) {
        (true, _) => words.say("bar-of-ballots", &values),
        (false, true) => words.say("bar-of-counted-votes", &values.number("base", whole, words)),
        (false, false) => words.say("bar-of-votes", &values),
    })
}

/// The comparison of an option's votes with a bar: what the line through the bars stands for.
pub(crate) fn bar(determination: &Determination) -> Option<Comparison> {
    let of_votes = |key: &str| ["list-", "majority-", "question-"].iter().any(|prefix| key.starts_with(prefix));
    determination.steps.iter().filter(|step| of_votes(&step.key)).find_map(|step| step.comparison)
}

/// The comparison of one list with its threshold, which may be its own or a national one.
pub(crate) fn bar_of_list(determination: &Determination, list: &Id) -> Option<Comparison> {
    let is_about = |step: &&Step| matches!(step.values.get("list"), Some(Value::Option(own)) if own == list);
    determination.steps.iter().filter(is_about).find_map(|step| step.comparison)
}

/// The comparison that holds for an option: its own if it has one, or else the common one.
pub(crate) fn bar_for(determination: &Determination, option: &Id) -> Option<Comparison> {
    has_own_bars(determination).then(|| bar_of_list(determination, option)).flatten().or_else(|| bar(determination))
}

/// Whether any list has a threshold of its own, or is exempt from the common one.
fn has_own_bars(determination: &Determination) -> bool {
    let is_own = |key: &str| key.starts_with("own-bar-") || key == "list-admitted-without-bar";
    determination.steps.iter().any(|step| is_own(&step.key))
}

/// A share that is never rounded onto the bar that votes are held against, or across it.
pub(crate) fn share(votes: u64, base: u64, bar: Option<Comparison>, words: &Words) -> String {
    match bar {
        Some(Comparison { bar, .. }) => numbers::percent_beside(votes, base, bar, words.language()),
        None => numbers::percent(votes, base, words.language()),
    }
}

/// The votes at which a bar stands, rounded down; for the eye.
pub(crate) fn bar_point(comparison: Comparison) -> u64 {
    let ratio = comparison.bar.ratio();
    let product = u128::from(comparison.whole) * u128::from(ratio.numerator()) / u128::from(ratio.denominator());
    u64::try_from(product).unwrap_or(u64::MAX)
}

/// What the rows of a ballot paper are shown by.
struct Standing<'a> {
    determination: &'a Determination,
    outcome: Option<&'a Outcome>,
    base: u64,
    bar: Option<Comparison>,
    /// The option nearest to the bar.
    near: Option<&'a Id>,
    /// Whether yes and no stand on the ballot paper as if they were candidates.
    are_answers: bool,
}

fn options(
    record: &Record,
    contest: &Contest,
    constituency: &Constituency,
    count: &Count,
    standing: &Standing,
    words: &Words,
) -> Vec<OptionRow> {
    let language = words.language();
    let order = ballot_order(constituency, count);
    let most = count.votes.iter().copied().max().unwrap_or(0);
    let clears = |votes: u64| standing.bar.is_none_or(|bar| bar.bar.is_met(votes, bar.whole));
    // The line is drawn once, where the votes pass the bar, and only among those who can win.
    let contender = |index: usize| constituency.options[index].role == Role::Contender;
    let below = order.iter().position(|index| contender(*index) && !clears(count.votes[*index]));
    let below = below.filter(|place| *place > 0 && standing.bar.is_some() && !has_own_bars(standing.determination));
    let row = |(place, index): (usize, usize)| {
        let (option, votes) = (&constituency.options[index], count.votes[index]);
        let seats = standing.outcome.and_then(|outcome| seats_of(outcome, &option.id));
        let (mark, won) = match standing.outcome {
            Some(Outcome::Elected { elected }) if standing.are_answers => (String::new(), elected.contains(&option.id)),
            Some(outcome) => mark(outcome, option, words),
            None if votes == most && votes > 0 => (words.plain("mark-leads"), false),
            None => (String::new(), false),
        };
        let coloured = won
            || contest.first_round().is_some()
            || matches!(option.role, Role::Yes | Role::No)
            || (votes == most && votes > 0)
            || standing.near == Some(&option.id)
            || (standing.outcome.is_none() && standing.bar.is_some() && clears(votes));
        let party = record.election.party_of(option).map(|party| party.name.get(language));
        let own = option.name.get(language);
        // A list is known by its party; a person has a name of their own.
        let (name, beside) = match party {
            Some(party) if contest.is_of_lists() => (party, own),
            Some(party) => (own, party),
            None => (own, ""),
        };
        OptionRow {
            name: name.to_owned(),
            beside: if name == beside { String::new() } else { beside.to_owned() },
            votes: numbers::whole(votes, language),
            share: share(votes, standing.base, bar_for(standing.determination, &option.id), words),
            // The track behind it is the whole that the share is taken of.
            fill: numbers::permille(votes, standing.base),
            colour: if coloured && !standing.outcome.is_some_and(is_void) {
                colour_of(record, contest, constituency, count, &option.id)
            } else {
                0
            },
            below_bar: below == Some(place),
            seats: seats.map(|list| numbers::whole(list.taken(), language)).unwrap_or_default(),
            mark,
            won,
        }
    };
    order.into_iter().enumerate().map(row).collect()
}

/// The colour of an option by its place among the votes. In a runoff a candidate keeps that of the first round.
pub(crate) fn colour_of(record: &Record, contest: &Contest, paper: &Constituency, count: &Count, id: &Id) -> usize {
    let first = contest.first_round().and_then(|first| {
        let of_first = record.election.contest(first)?.constituency(&paper.id)?;
        Some((of_first, record.count_of(first, &paper.id)?))
    });
    let (paper, count) = first.filter(|(first, _)| first.option(id).is_some()).unwrap_or((paper, count));
    let order = ballot_order(paper, count);
    let place = order.iter().position(|index| paper.options[*index].id == *id);
    place.map_or(0, |place| palette::colour(&record.election, &paper.options[order[place]], place))
}

/// The options in the order in which they are shown, which also gives them their colours: by votes, and of a question yes before no.
pub(crate) fn ballot_order(constituency: &Constituency, count: &Count) -> Vec<usize> {
    let mut order: Vec<usize> = (0..constituency.options.len().min(count.votes.len())).collect();
    let question = constituency.options.iter().any(|option| matches!(option.role, Role::Yes | Role::No));
    if question {
        order.sort_by_key(|index| constituency.options[*index].role != Role::Yes);
    } else {
        // Those against all come last whatever their number: they are no contender.
        let against = |index: usize| constituency.options[index].role == Role::AgainstAll;
        order.sort_by(|a, b| against(*a).cmp(&against(*b)).then(count.votes[*b].cmp(&count.votes[*a])));
    }
    order
}

/// The seats of an option, where the outcome gives seats to lists.
pub(crate) fn seats_of<'a>(outcome: &'a Outcome, option: &Id) -> Option<&'a ListSeats> {
    let Outcome::Seats { seats, .. } = outcome else { return None };
    seats.iter().find(|list| &list.option == option)
}

/// How many seats of a list that is too short stay vacant.
pub(crate) fn vacant(list: &ListSeats, words: &Words) -> String {
    words.say("mark-vacant", &Values::default().number("vacant", list.vacant, words))
}

/// What became of an option, in a word, and whether it won something.
fn mark(outcome: &Outcome, option: &BallotOption, words: &Words) -> (String, bool) {
    let id = &option.id;
    match outcome {
        Outcome::Elected { elected } if elected.contains(id) => (words.plain("mark-elected"), true),
        Outcome::Runoff { between } if between.contains(id) => (words.plain("mark-runoff"), true),
        Outcome::Seats { .. } => {
            let won = seats_of(outcome, id).filter(|list| list.seats > 0);
            let short = won.filter(|list| list.vacant > 0).map(|list| vacant(list, words));
            (short.unwrap_or_default(), won.is_some())
        }
        Outcome::Unresolved { question } if question.among.contains(id) => (words.plain("mark-open"), false),
        Outcome::Adopted => (String::new(), option.role == Role::Yes),
        Outcome::NotAdopted => (String::new(), option.role == Role::No),
        _ => (String::new(), false),
    }
}
