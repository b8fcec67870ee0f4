//! The view of a ranked count: a summary, a bar for each candidate, a table of rounds and a narrative.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Values, Words, key, numbers, tr};
use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::outcome::{Determination, Outcome, RankedRound, StepKey, Value};
use saylau_tally::rules::ranked::Method;
use saylau_tally::text::Id;

/// The number of rounds that fit across a sheet or screen.
const ROUNDS_PER_TABLE: usize = 5;

/// A ranked count.
pub(crate) struct Ranked {
    /// A sentence on who was elected in which round and who led on first preferences.
    pub(crate) summary: String,
    pub(crate) bars: Vec<Bar>,
    /// The position of the quota, in thousandths of the chart width.
    pub(crate) line: u64,
    /// The chart legend.
    pub(crate) legend: String,
    /// The rounds, split over several tables.
    pub(crate) tables: Vec<RoundsTable>,
    /// A description of each round.
    pub(crate) story: Vec<String>,
}

/// A candidate with their first preferences.
pub(crate) struct Bar {
    pub(crate) id: Id,
    pub(crate) name: String,
    /// The round in which the candidate was elected or eliminated, and their votes in that round.
    pub(crate) mark: String,
    pub(crate) won: bool,
    pub(crate) colour: usize,
    pub(crate) votes: String,
    pub(crate) share: String,
    /// The first preferences, in thousandths of the chart width. `all` also includes transfers.
    pub(crate) first: u64,
    pub(crate) all: u64,
}

/// A table with a column for each round.
pub(crate) struct RoundsTable {
    pub(crate) head: Vec<String>,
    pub(crate) rows: Vec<RoundsRow>,
}

/// A row for a candidate, a kind of inactive vote, or the quota.
pub(crate) struct RoundsRow {
    pub(crate) name: String,
    pub(crate) is_candidate: bool,
    pub(crate) cells: Vec<Cell>,
}

/// The votes in one round. Empty for an eliminated candidate.
#[derive(Clone, Default)]
pub(crate) struct Cell {
    pub(crate) votes: String,
    /// The change since the previous round.
    pub(crate) gain: String,
    pub(crate) elected: bool,
}

impl Ranked {
    /// Returns `None` if there are no rounds or if stations are missing, since the rounds of a partial count are
    /// meaningless.
    pub(crate) fn new(
        record: &Record,
        contest: &Contest,
        determination: &Determination,
        words: &Words,
    ) -> Option<Self> {
        let constituency = contest.constituency(&determination.constituency)?;
        let (method, _) = contest.ranked_method(constituency)?;
        let (first, last) = (determination.rounds.first()?, determination.rounds.last()?);
        if record.progress_in(&contest.id, &constituency.id).is_some() || active_votes(first) == 0 {
            return None;
        }
        let names = Names::new(&record.election, &contest.id, &constituency.id, words);
        let formatter = RoundFormatter { determination, method, names, words };
        let order = formatter.order(constituency);
        let longest = order.iter().map(|id| formatter.final_round(id).1).max().unwrap_or(0).max(last.quota);
        let length = longest.saturating_add(longest / 20);
        let bar = |id: &&Id| {
            let (at, votes) = formatter.final_round(id);
            let (round, firsts) = (&determination.rounds[at], votes_of(first, id));
            let won = round.elected.contains(id);
            let mark = match (won, round.eliminated.contains(id)) {
                (true, _) if names.is_refusal(id) => Some(key!("ranked-mark-refusal")),
                (true, _) => Some("ranked-mark-elected"),
                (false, true) => Some("ranked-mark-eliminated"),
                (false, false) => (at > 0).then_some(key!("ranked-mark-last")),
            };
            // Fractions use the same plural form as the number two.
            let whole = if votes.is_multiple_of(method.one()) { votes / method.one() } else { 2 };
            let values = Values::default().number("round", at as u64 + 1, words).number("votes", whole, words);
            let values = values.text("votes", formatter.votes(votes));
            Bar {
                name: names.option(id),
                id: (*id).clone(),
                mark: mark.map_or_default(|key| words.say(key, &values)),
                won,
                colour: 0,
                votes: formatter.votes(firsts),
                share: numbers::percent(firsts, active_votes(first), words.language()),
                first: numbers::permille(firsts, length),
                all: numbers::permille(votes, length),
            }
        };
        Some(Self {
            summary: formatter.summary(first, &order),
            bars: order.iter().map(bar).collect(),
            line: numbers::permille(last.quota, length),
            legend: tr!(words, "ranked-legend", quota = formatter.votes(last.quota)),
            tables: formatter.table(&order).split(),
            story: determination
                .rounds
                .iter()
                .zip(1..)
                .map(|(round, number)| formatter.describe_round(round, number, &order))
                .collect(),
        })
    }
}

impl RoundsTable {
    /// Splits the table into parts of similar width that fit on a sheet, dropping empty rows from each.
    fn split(&self) -> Vec<Self> {
        let width = self.head.len().div_ceil(self.head.len().div_ceil(ROUNDS_PER_TABLE));
        let part = |from: usize| {
            let rounds = from..self.head.len().min(from + width);
            let row = |row: &RoundsRow| RoundsRow {
                name: row.name.clone(),
                cells: row.cells[rounds.clone()].to_vec(),
                ..*row
            };
            let rows = self.rows.iter().map(row).filter(|row| row.cells.iter().any(|cell| !cell.votes.is_empty()));
            Self { head: self.head[rounds.clone()].to_vec(), rows: rows.collect() }
        };
        (0..self.head.len()).step_by(width).map(part).collect()
    }
}

pub(crate) fn active_votes(round: &RankedRound) -> u64 {
    round.votes.values().fold(0, |all, votes| all.saturating_add(*votes))
}

fn votes_of(round: &RankedRound, id: &Id) -> u64 {
    round.votes.get(id).copied().unwrap_or(0)
}

struct RoundFormatter<'a> {
    determination: &'a Determination,
    method: Method,
    names: Names<'a>,
    words: &'a Words,
}

impl RoundFormatter<'_> {
    /// Formats votes. Whole numbers have no decimals, and all others have the method's full precision.
    fn votes(&self, units: u64) -> String {
        let one = self.method.one();
        if units.is_multiple_of(one) {
            return self.words.votes(units / one);
        }
        let places = u8::try_from(one.ilog10()).unwrap_or(0).saturating_add(self.words.decimals());
        numbers::decimal(units, places, self.words.language())
    }

    /// Returns the round in which a candidate was elected or eliminated (or else the last round), and their votes in
    /// it.
    fn final_round(&self, id: &Id) -> (usize, u64) {
        let rounds = &self.determination.rounds;
        let at = rounds.iter().position(|round| round.elected.contains(id) || round.eliminated.contains(id));
        let at = at.unwrap_or(rounds.len() - 1);
        (at, votes_of(&rounds[at], id))
    }

    /// Returns the winners in order of election, followed by the others, last eliminated first.
    fn order<'c>(&self, constituency: &'c Constituency) -> Vec<&'c Id> {
        let elected: Vec<&Id> = self.determination.rounds.iter().flat_map(|round| &round.elected).collect();
        let ids = constituency.options.iter().map(|option| &option.id);
        let mut order: Vec<&Id> = ids.filter(|id| self.determination.rounds[0].votes.contains_key(*id)).collect();
        order.sort_by_cached_key(|id| {
            (elected.iter().position(|winner| winner == id).unwrap_or(usize::MAX), Reverse(self.final_round(id)))
        });
        order
    }

    fn summary(&self, first: &RankedRound, order: &[&Id]) -> String {
        let words = self.words;
        let most = first.votes.values().copied().max().unwrap_or(0);
        let leaders: Vec<Id> = order.iter().filter(|id| votes_of(first, id) == most).map(|id| (*id).clone()).collect();
        let led = self.names.option_values(&leaders).text("votes", self.votes(most));
        let led = words.say(key!("ranked-led"), &led);
        let Outcome::Elected { elected } = &self.determination.outcome else { return led };
        let in_round =
            |id: &Id| tr!(words, "ranked-in-round", option = self.names.option(id), round = self.final_round(id).0 + 1);
        elected.iter().map(in_round).chain([led]).collect::<Vec<_>>().join(" ")
    }

    fn table(&self, order: &[&Id]) -> RoundsTable {
        let (rounds, words) = (&self.determination.rounds, self.words);
        let row = |name: String, id: Option<&Id>, gains: bool, votes: &dyn Fn(&RankedRound) -> Option<u64>| {
            let cell = |(at, round): (usize, &RankedRound)| {
                let Some(now) = votes(round) else { return Cell::default() };
                let before = if gains && at > 0 { votes(&rounds[at - 1]).unwrap_or(0) } else { now };
                let sign = if now > before { '+' } else { '−' };
                Cell {
                    votes: self.votes(now),
                    gain: if now == before {
                        String::new()
                    } else {
                        format!("{sign}{}", self.votes(now.abs_diff(before)))
                    },
                    elected: id.is_some_and(|id| round.elected.contains(id) && !self.names.is_refusal(id)),
                }
            };
            RoundsRow { name, is_candidate: id.is_some(), cells: rounds.iter().enumerate().map(cell).collect() }
        };
        let mut rows: Vec<RoundsRow> = order
            .iter()
            .map(|id| row(self.names.option(id), Some(id), true, &|round| round.votes.get(*id).copied()))
            .collect();
        rows.push(row(tr!(words, "ranked-active"), None, false, &|round| Some(active_votes(round))));
        rows.push(row(tr!(words, "ranked-quota"), None, false, &|round| Some(round.quota)));
        for reason in rounds.iter().flat_map(|round| round.inactive.keys()).collect::<BTreeSet<_>>() {
            let name = words.message(&format!("ranked-inactive-{}", reason.name()));
            rows.push(row(name, None, true, &|round| Some(round.inactive.get(reason).copied().unwrap_or(0))));
        }
        let head = (1..=rounds.len()).map(|number| tr!(words, "ranked-round", round = number));
        RoundsTable { head: head.collect(), rows }
    }

    fn describe_round(&self, round: &RankedRound, number: u64, order: &[&Id]) -> String {
        let words = self.words;
        let with_votes = |id: &Id| format!("{} ({})", self.names.option(id), self.votes(votes_of(round, id)));
        let describe_group = |key: &str, ids: &[Id]| {
            (!ids.is_empty())
                .then(|| words.say(key, &Values::default().names("list", ids.iter().map(with_votes), words)))
        };
        let (refusals, elected): (Vec<&Id>, Vec<&Id>) = round.elected.iter().partition(|id| self.names.is_refusal(id));
        let (with_quota, left): (Vec<Id>, Vec<Id>) =
            elected.into_iter().cloned().partition(|id| votes_of(round, id) >= round.quota);
        let mut sentences: Vec<String> = describe_group(key!("ranked-elected"), &with_quota).into_iter().collect();
        sentences.extend(self.ties(number));
        sentences.extend(describe_group(key!("ranked-elected-without-quota"), &left));
        sentences.extend(refusals.into_iter().map(|id| tr!(words, "refusal-wins", option = self.names.option(id))));
        sentences.extend(describe_group(key!("ranked-eliminated"), &round.eliminated));
        for from in order.iter().filter(|id| round.transfers.contains_key(**id) && !round.eliminated.contains(id)) {
            let surplus = self.votes(votes_of(round, from).saturating_sub(round.quota));
            sentences.push(tr!(words, "ranked-surplus", option = self.names.option(from), votes = surplus));
        }
        let receivers =
            order.iter().map(|id| (id.as_str(), self.names.option(id))).chain([("", tr!(words, "ranked-nobody"))]);
        let gains = receivers.filter_map(|(to, name)| {
            let got =
                round.transfers.values().filter_map(|moved| moved.get(to)).copied().reduce(u64::saturating_add)?;
            Some(format!("{name}\u{a0}+{}", self.votes(got)))
        });
        let gains = gains.collect::<Vec<_>>().join("; ");
        sentences.extend((!gains.is_empty()).then(|| tr!(words, "ranked-transfers", list = gains)));
        format!("{}. {}", tr!(words, "ranked-round", round = number), sentences.join(" "))
    }

    /// Describes the ties in a round, each followed by the lot or ruling that settled it.
    fn ties(&self, number: u64) -> Vec<String> {
        let (mut sentences, mut in_round) = (Vec::new(), false);
        for step in &self.determination.steps {
            if !step.key.is_decision() {
                in_round =
                    step.key != StepKey::RankedElected && step.values.get("round") == Some(&Value::Number(number));
            }
            if in_round {
                sentences.push(wording::step(step, &self.names, self.words));
            }
        }
        sentences
    }
}
