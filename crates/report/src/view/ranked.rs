//! The rounds of a ranked count: a sentence, a bar for each candidate, the table, and what happened in each round.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest};
use saylau_tally::outcome::{Determination, Outcome, RankedRound, Value};
use saylau_tally::rules::ranked::Method;
use saylau_tally::text::{Id, Language};
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, numbers};

use crate::view::palette;

/// So many rounds fit across a sheet of paper or a screen.
const SIDE_BY_SIDE: usize = 5;

/// A ranked count.
pub(crate) struct Ranked {
    /// Who is elected in which round, and who led at first.
    pub(crate) summary: String,
    pub(crate) bars: Vec<Bar>,
    /// Where the quota stands, in thousandths of the drawn length.
    pub(crate) line: u64,
    /// How the bars are read.
    pub(crate) legend: String,
    /// The rounds, a few to a table.
    pub(crate) tables: Vec<Table>,
    /// What happened, a round each.
    pub(crate) story: Vec<String>,
}

/// A candidate with their first preferences.
pub(crate) struct Bar {
    pub(crate) id: Id,
    pub(crate) name: String,
    /// The round of their election or elimination, with their votes in it.
    pub(crate) mark: String,
    pub(crate) won: bool,
    pub(crate) colour: usize,
    pub(crate) votes: String,
    pub(crate) share: String,
    /// The first preferences, and these with all transfers, in thousandths of the drawn length.
    pub(crate) first: u64,
    pub(crate) all: u64,
}

/// Rounds side by side.
pub(crate) struct Table {
    pub(crate) head: Vec<String>,
    pub(crate) rows: Vec<Row>,
}

/// A candidate, a reason for which votes are inactive, or the quota.
pub(crate) struct Row {
    pub(crate) name: String,
    pub(crate) is_candidate: bool,
    pub(crate) cells: Vec<Cell>,
}

/// The votes in one round; empty for somebody eliminated.
#[derive(Clone, Default)]
pub(crate) struct Cell {
    pub(crate) votes: String,
    /// The change since the round before.
    pub(crate) gain: String,
    pub(crate) elected: bool,
}

impl Ranked {
    /// Nothing where there are no rounds, or while stations are missing: the rounds of some ballots say nothing of those of all.
    pub(crate) fn of(record: &Record, contest: &Contest, of: &Determination, words: &Words) -> Option<Self> {
        let constituency = contest.constituency(&of.constituency)?;
        let (method, _) = contest.ranked_method(constituency)?;
        let (first, last) = (of.rounds.first()?, of.rounds.last()?);
        if record.progress_in(&contest.id, &constituency.id).is_some() || active(first) == 0 {
            return None;
        }
        let names = Names::of(&record.election, &contest.id, &constituency.id, words);
        let telling = Telling { of, method, names, words };
        let order = telling.order(constituency);
        let longest = order.iter().map(|id| telling.fate(id).1).max().unwrap_or(0).max(last.quota);
        let length = longest.saturating_add(longest / 20);
        let bar = |(place, id): (usize, &&Id)| {
            let (at, votes) = telling.fate(id);
            let (round, firsts) = (&of.rounds[at], votes_of(first, id));
            let won = round.elected.contains(id);
            let mark = match (won, round.eliminated.contains(id)) {
                (true, _) => Some("ranked-mark-elected"),
                (false, true) => Some("ranked-mark-eliminated"),
                (false, false) => (at > 0).then_some("ranked-mark-last"),
            };
            // A fraction takes the plural of two.
            let whole = if votes.is_multiple_of(method.one()) { votes / method.one() } else { 2 };
            let values = Values::default().number("round", at as u64 + 1, words).number("votes", whole, words);
            let values = values.text("votes", telling.votes(votes));
            let option = constituency.option(id).filter(|_| won);
            Bar {
                name: names.option(id),
                id: (*id).clone(),
                mark: mark.map(|key| words.say(key, &values)).unwrap_or_default(),
                won,
                colour: option.map_or(0, |option| palette::colour(&record.election, option, place)),
                votes: telling.votes(firsts),
                share: numbers::percent(firsts, active(first), words.language()),
                first: numbers::permille(firsts, length),
                all: numbers::permille(votes, length),
            }
        };
        Some(Self {
            summary: telling.summary(first, &order),
            bars: order.iter().enumerate().map(bar).collect(),
            line: numbers::permille(last.quota, length),
            legend: words.say("ranked-legend", &Values::default().text("quota", telling.votes(last.quota))),
            tables: telling.table(&order).split(),
            story: of.rounds.iter().zip(1..).map(|(round, number)| telling.story(round, number, &order)).collect(),
        })
    }
}

impl Table {
    /// Tables of about as many rounds each that fit side by side, each without those who are out.
    fn split(&self) -> Vec<Self> {
        let width = self.head.len().div_ceil(self.head.len().div_ceil(SIDE_BY_SIDE));
        let part = |from: usize| {
            let rounds = from..self.head.len().min(from + width);
            let row = |row: &Row| Row { name: row.name.clone(), cells: row.cells[rounds.clone()].to_vec(), ..*row };
            let rows = self.rows.iter().map(row).filter(|row| row.cells.iter().any(|cell| !cell.votes.is_empty()));
            Self { head: self.head[rounds.clone()].to_vec(), rows: rows.collect() }
        };
        (0..self.head.len()).step_by(width).map(part).collect()
    }
}

fn active(round: &RankedRound) -> u64 {
    round.votes.values().fold(0, |all, votes| all.saturating_add(*votes))
}

fn votes_of(round: &RankedRound, id: &Id) -> u64 {
    round.votes.get(id).copied().unwrap_or(0)
}

struct Telling<'a> {
    of: &'a Determination,
    method: Method,
    names: Names<'a>,
    words: &'a Words,
}

impl Telling<'_> {
    /// Whole votes have no decimals, and all others every decimal that the method keeps.
    fn votes(&self, units: u64) -> String {
        let language = self.words.language();
        let whole = numbers::whole(units / self.method.one(), language);
        match self.method.votes(units).to_string().split_once('.') {
            Some((_, decimals)) if !units.is_multiple_of(self.method.one()) => {
                format!("{whole}{}{decimals}", if language == Language::English { '.' } else { ',' })
            }
            _ => whole,
        }
    }

    /// The round in which a candidate was elected or eliminated, else the last; and their votes in it.
    fn fate(&self, id: &Id) -> (usize, u64) {
        let rounds = &self.of.rounds;
        let at = rounds.iter().position(|round| round.elected.contains(id) || round.eliminated.contains(id));
        let at = at.unwrap_or(rounds.len() - 1);
        (at, votes_of(&rounds[at], id))
    }

    /// The elected in their order, then the others by how long they stayed.
    fn order<'c>(&self, constituency: &'c Constituency) -> Vec<&'c Id> {
        let elected: Vec<&Id> = self.of.rounds.iter().flat_map(|round| &round.elected).collect();
        let ids = constituency.options.iter().map(|option| &option.id);
        let mut order: Vec<&Id> = ids.filter(|id| self.of.rounds[0].votes.contains_key(*id)).collect();
        order.sort_by_cached_key(|id| {
            (elected.iter().position(|one| one == id).unwrap_or(usize::MAX), Reverse(self.fate(id)))
        });
        order
    }

    fn summary(&self, first: &RankedRound, order: &[&Id]) -> String {
        let words = self.words;
        let most = first.votes.values().copied().max().unwrap_or(0);
        let leaders: Vec<Id> = order.iter().filter(|id| votes_of(first, id) == most).map(|id| (*id).clone()).collect();
        let led = self.names.several(&leaders).text("votes", self.votes(most));
        let led = words.say("ranked-led", &led);
        let Outcome::Elected { elected } = &self.of.outcome else { return led };
        let in_round = |id: &Id| {
            let values = Values::default().text("option", self.names.option(id));
            words.say("ranked-in-round", &values.number("round", self.fate(id).0 as u64 + 1, words))
        };
        elected.iter().map(in_round).chain([led]).collect::<Vec<_>>().join(" ")
    }

    fn table(&self, order: &[&Id]) -> Table {
        let (rounds, words) = (&self.of.rounds, self.words);
        let row = |name: String, id: Option<&Id>, gains: bool, votes: &dyn Fn(&RankedRound) -> Option<u64>| {
            let cell = |(at, round): (usize, &RankedRound)| {
                let Some(now) = votes(round) else { return Cell::default() };
                let before =
                    at.checked_sub(1).filter(|_| gains).map_or(now, |before| votes(&rounds[before]).unwrap_or(0));
                let sign = if now > before { '+' } else { '−' };
                Cell {
                    votes: self.votes(now),
                    gain: if now == before {
                        String::new()
                    } else {
                        format!("{sign}{}", self.votes(now.abs_diff(before)))
                    },
                    elected: id.is_some_and(|id| round.elected.contains(id)),
                }
            };
            Row { name, is_candidate: id.is_some(), cells: rounds.iter().enumerate().map(cell).collect() }
        };
        let mut rows: Vec<Row> = order
            .iter()
            .map(|id| row(self.names.option(id), Some(id), true, &|round| round.votes.get(*id).copied()))
            .collect();
        rows.push(row(words.plain("ranked-active"), None, false, &|round| Some(active(round))));
        rows.push(row(words.plain("ranked-quota"), None, false, &|round| Some(round.quota)));
        for reason in rounds.iter().flat_map(|round| round.inactive.keys()).collect::<BTreeSet<_>>() {
            let name = words.plain(&format!("ranked-inactive-{}", reason.name()));
            rows.push(row(name, None, true, &|round| Some(round.inactive.get(reason).copied().unwrap_or(0))));
        }
        let head = (1..=rounds.len() as u64)
            .map(|number| words.say("ranked-round", &Values::default().number("round", number, words)));
        Table { head: head.collect(), rows }
    }

    fn story(&self, round: &RankedRound, number: u64, order: &[&Id]) -> String {
        let words = self.words;
        let with_votes = |id: &Id| format!("{} ({})", self.names.option(id), self.votes(votes_of(round, id)));
        let of = |key: &str, ids: &[Id]| {
            (!ids.is_empty())
                .then(|| words.say(key, &Values::default().names("list", ids.iter().map(with_votes), words)))
        };
        let (with_quota, left): (Vec<Id>, Vec<Id>) =
            round.elected.iter().cloned().partition(|id| votes_of(round, id) >= round.quota);
        let mut said: Vec<String> = of("ranked-elected", &with_quota).into_iter().collect();
        said.extend(self.ties(number));
        said.extend(of("ranked-elected-without-quota", &left));
        said.extend(of("ranked-eliminated", &round.eliminated));
        for from in order.iter().filter(|id| round.transfers.contains_key(**id) && !round.eliminated.contains(id)) {
            let surplus = self.votes(votes_of(round, from).saturating_sub(round.quota));
            said.push(words.say(
                "ranked-surplus",
                &Values::default().text("option", self.names.option(from)).text("votes", surplus),
            ));
        }
        let receivers =
            order.iter().map(|id| (id.as_str(), self.names.option(id))).chain([("", words.plain("ranked-nobody"))]);
        let gains = receivers.filter_map(|(to, name)| {
            let got =
                round.transfers.values().filter_map(|moved| moved.get(to)).copied().reduce(u64::saturating_add)?;
            Some(format!("{name}\u{a0}+{}", self.votes(got)))
        });
        let gains = gains.collect::<Vec<_>>().join("; ");
        said.extend((!gains.is_empty()).then(|| words.say("ranked-transfers", &Values::default().text("list", gains))));
        format!("{}. {}", words.say("ranked-round", &Values::default().number("round", number, words)), said.join(" "))
    }

    /// The steps about the ties of a round, each with the lot or the ruling that follows it.
    fn ties(&self, number: u64) -> Vec<String> {
        let (mut said, mut here) = (Vec::new(), false);
        for step in &self.of.steps {
            if !step.key.starts_with("decided-by-") {
                here = step.key != "ranked-elected" && step.values.get("round") == Some(&Value::Number(number));
            }
            if here {
                said.push(wording::step(step, &self.names, self.words));
            }
        }
        said
    }
}
