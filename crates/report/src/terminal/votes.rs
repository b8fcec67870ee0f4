//! One ballot paper as a table: the votes, the ballots and the turnout, with a runoff beside its first round.

use std::collections::{BTreeMap, BTreeSet};

use saylau_record::record::Record;
use saylau_tally::count::{Account, Count};
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::outcome::{Comparison, Determination, Outcome};
use saylau_tally::text::Id;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, numbers};

use crate::terminal::summary::base;
use crate::terminal::table::{self, Align};
use crate::view::quorum::Quorum;
use crate::view::ranked::Ranked;
use crate::view::regions::all_ballots;
use crate::view::{accounts, contest, rounds};

/// How many options of a ballot paper are listed without the steps, unless more have won.
const LISTED: usize = 10;

/// One round in one constituency, of which anything is counted.
pub(super) struct Round<'r> {
    record: &'r Record,
    words: &'r Words,
    pub(super) contest: &'r Contest,
    pub(super) paper: &'r Constituency,
    pub(super) of: &'r Determination,
    pub(super) count: Count,
    by_option: BTreeMap<&'r Id, u64>,
    pub(super) names: Names<'r>,
    /// Whether all its stations are in, so that the law has decided.
    pub(super) is_whole: bool,
}

impl<'r> Round<'r> {
    pub(super) fn new(
        record: &'r Record,
        contest: &'r Contest,
        of: &'r Determination,
        words: &'r Words,
    ) -> Option<Self> {
        let paper = contest.constituency(&of.constituency)?;
        let count = accounts::with_voters(record, contest, paper)?;
        Some(Self {
            by_option: paper.options.iter().map(|option| &option.id).zip(count.votes.iter().copied()).collect(),
            count,
            names: Names::of(&record.election, &contest.id, &paper.id, words).short(),
            is_whole: record.progress_in(&contest.id, &paper.id).is_none(),
            record,
            words,
            contest,
            paper,
            of,
        })
    }

    pub(super) fn votes(&self, id: &Id) -> Option<u64> {
        self.by_option.get(id).copied()
    }

    pub(super) fn ballots(&self) -> Option<u64> {
        accounts::ballots(self.contest, &self.count)
    }

    fn quorum(&self) -> Option<Quorum> {
        Quorum::of(self.of, &self.names, self.words).filter(|_| self.is_whole)
    }

    /// Where there is a quorum, the share that is held against it.
    pub(super) fn turnout(&self) -> Option<String> {
        self.quorum()
            .filter(|quorum| quorum.is_turnout)
            .map(|quorum| quorum.share)
            .or_else(|| accounts::turnout(self.contest, &self.count, self.words))
    }

    /// How many votes it takes to win or to clear the threshold.
    pub(super) fn least(&self) -> Option<u64> {
        contest::bar(self.of).and_then(|comparison| comparison.bar.least(comparison.whole))
    }

    /// What the percentages are of.
    fn whole(&self) -> u64 {
        base(self.of).unwrap_or_else(|| self.count.votes_cast().unwrap_or(0))
    }

    fn number(&self, number: Option<u64>) -> String {
        number.map(|number| numbers::whole(number, self.words.language())).unwrap_or_default()
    }

    fn share_of(&self, id: &Id) -> String {
        let share = |votes| contest::share(votes, self.whole(), contest::bar_for(self.of, id), self.words);
        self.votes(id).map(share).unwrap_or_default()
    }

    fn share(&self, votes: Option<u64>) -> String {
        votes.map(|votes| contest::share(votes, self.whole(), contest::bar(self.of), self.words)).unwrap_or_default()
    }

    fn order(&self) -> impl Iterator<Item = &'r Id> {
        contest::ballot_order(self.paper, &self.count).into_iter().map(|index| &self.paper.options[index].id)
    }

    /// The figures below the votes, each with its key: a number, a share, or both.
    fn accounts(&self) -> [(&'static str, [String; 2]); 5] {
        let (ballots, spoilt) = (self.ballots(), self.count.account(Account::Invalid));
        let votes = self.count.votes_cast().ok().filter(|_| ballots.is_none());
        let of_all = spoilt.filter(|spoilt| *spoilt > 0 && ballots == Some(self.whole()));
        let entitled = if self.contest.kind == ContestKind::Senate { "text-electors" } else { "text-voters" };
        [
            ("text-votes", [self.number(votes), String::new()]),
            ("text-spoilt", [self.number(spoilt), self.share(of_all)]),
            ("text-ballots", [self.number(ballots), String::new()]),
            (entitled, [self.number(self.count.account(Account::OnList)), String::new()]),
            ("column-turnout", [String::new(), self.turnout().unwrap_or_default()]),
        ]
    }

    /// What became of an option. Who alone has won is said by the headline, unless there are other contests.
    fn mark(&self, id: &Id, is_alone: bool) -> String {
        let words = self.words;
        match &self.of.outcome {
            _ if !self.is_whole || self.names.are_answers() => String::new(),
            Outcome::Elected { elected }
                if elected.contains(id) && (elected.len() > 1 || !is_alone || wording::is_won_by_lot(self.of)) =>
            {
                words.plain("mark-elected")
            }
            Outcome::Runoff { between } if between.contains(id) && !is_alone => words.plain("mark-runoff"),
            Outcome::Seats { .. } => self.seats(id).or_else(|| self.just_below(id)).unwrap_or_default(),
            _ => String::new(),
        }
    }

    /// The seats of a list that has any.
    fn seats(&self, id: &Id) -> Option<String> {
        let list = contest::seats_of(&self.of.outcome, id).filter(|list| list.seats > 0)?;
        let seats = self.words.say("text-seats", &Values::default().number("seats", list.taken(), self.words));
        Some(if list.vacant > 0 { format!("{seats}, {}", contest::vacant(list, self.words)) } else { seats })
    }

    /// How many votes a list lacks that misses the threshold by at most one per cent of all.
    fn just_below(&self, id: &Id) -> Option<String> {
        let Comparison { part, whole, bar, .. } = contest::bar_of_list(self.of, id)?;
        let lacks = bar.least(whole)?.checked_sub(part).filter(|lacks| (1..=whole / 100).contains(lacks))?;
        Some(self.words.say("mark-short", &Values::default().number("votes", lacks, self.words)))
    }

    /// The sentences below the table: the quorum, the votes that were needed, and the base of the percentages.
    fn sentences(&self, has_other_round: bool) -> Vec<String> {
        let words = self.words;
        let needed = match self.least().zip(contest::required_share(self.contest, self.of, true, words)) {
            _ if !self.is_whole => None,
            Some((least, share)) if has_other_round && self.contest.first_round().is_none() => {
                let values = Values::default().number("least", least, words).text("bar", share);
                Some(words.say("text-first-round-needed", &values))
            }
            _ => contest::needed(self.contest, self.of, false, words)
                .map(|needed| words.say("sentence", &Values::default().text("text", needed))),
        };
        let of_ballots = all_ballots(self.of);
        // "All ballots" needs no number if it is the last row of the table.
        let is_named = needed.is_some() && (!of_ballots || self.ballots() == Some(self.whole()));
        let base = (!is_named && self.whole() > 0).then(|| {
            if has_other_round && self.contest.first_round().is_some() && !of_ballots {
                words.say("text-runoff-base", &Values::default().number("base", self.whole(), words))
            } else {
                contest::base_line(self.of, self.whole(), words)
            }
        });
        self.quorum().map(|quorum| quorum.said).into_iter().chain(needed).chain(base).collect()
    }

    /// The name of the round, with its day.
    fn heading(&self) -> String {
        let round = self.words.plain(if self.contest.first_round().is_some() { "mark-runoff" } else { "round-first" });
        let day = rounds::day(self.record, self.contest, self.words).map(|day| format!(", {day}"));
        wording::capital(&round) + &day.unwrap_or_default()
    }
}

/// The table of a ballot paper and the sentences below it; `rounds` has the deciding one first. With `all`, no option is left out.
pub(super) fn lines(rounds: &[Round], is_alone: bool, all: bool) -> Vec<String> {
    let Some(last @ Round { words, .. }) = rounds.first() else { return Vec::new() };
    let ranked = Ranked::of(last.record, last.contest, last.of, words);
    let (by_fate, mut seen) = (ranked.iter().flat_map(|ranked| &ranked.bars).map(|bar| &bar.id), BTreeSet::new());
    let mut options: Vec<&Id> =
        by_fate.chain(rounds.iter().flat_map(Round::order)).filter(|id| seen.insert(*id)).collect();
    let mark = |id: &Id| match &ranked {
        Some(ranked) => ranked.bars.iter().find(|bar| bar.id == *id).map(|bar| bar.mark.clone()).unwrap_or_default(),
        None => last.mark(id, is_alone),
    };
    let winners = options.iter().rposition(|id| !last.mark(id, false).is_empty()).map_or(0, |place| place + 1);
    let listed = winners.max(LISTED);
    // One option takes no more room than the line that counts it.
    let others = options.split_off(if all || options.len() <= listed + 1 { options.len() } else { listed });

    let mut labels: Vec<(String, String)> = Vec::new();
    let mut figures: Vec<Vec<Vec<String>>> = vec![Vec::new(); rounds.len()];
    let mut add = |label: String, mark: String, cells: &dyn Fn(&Round) -> [String; 2]| {
        if rounds.iter().any(|round| cells(round).iter().any(|cell| !cell.is_empty())) {
            labels.push((label, mark));
            figures.iter_mut().zip(rounds).for_each(|(rows, round)| rows.push(cells(round).into()));
        }
    };
    for id in &options {
        let named = rounds.iter().find(|round| round.paper.option(id).is_some()).unwrap_or(last);
        add(named.names.option(id), mark(id), &|round| [round.number(round.votes(id)), round.share_of(id)]);
    }
    let more = words.say("text-others", &Values::default().number("options", others.len() as u64, words));
    add(more, String::new(), &|round| {
        let votes = others.iter().filter_map(|id| round.votes(id)).reduce(u64::saturating_add);
        [round.number(votes), round.share(votes)]
    });
    for (at, (key, _)) in last.accounts().iter().enumerate() {
        add(words.plain(key), String::new(), &|round| round.accounts()[at].1.clone());
    }

    let headings: Vec<String> = match rounds {
        [_] if last.contest.ranked_reading().is_some() => vec![words.plain("ranked-first-preferences")],
        [_] => Vec::new(),
        _ => rounds.iter().map(Round::heading).collect(),
    };
    let blocks: Vec<Vec<String>> = figures.iter().map(|rows| table::lines(rows, &[Align::Right; 2])).collect();
    let head = (!headings.is_empty()).then(|| [String::new()].into_iter().chain(headings).collect());
    let rows = labels.into_iter().enumerate().map(|(at, (label, mark))| {
        [format!("  {label}")].into_iter().chain(blocks.iter().map(|block| block[at].clone())).chain([mark]).collect()
    });
    let mut lines =
        table::lines(&head.into_iter().chain(rows).collect::<Vec<_>>(), &vec![Align::Left; rounds.len() + 2]);
    lines.extend(rounds.iter().rev().flat_map(|round| round.sentences(rounds.len() > 1)));
    lines
}
