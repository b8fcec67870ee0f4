//! Renders the votes, ballots and turnout of one ballot paper as a table, with a runoff next to its first round.

use std::collections::{BTreeMap, BTreeSet};

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, key, tr};
use saylau_record::record::Record;
use saylau_tally::count::{Account, Count};
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::Id;

use crate::terminal::table::{self, Align};
use crate::view::abstentions::Abstentions;
use crate::view::list_results::{ListResults, shortfall};
use crate::view::quorum::Quorum;
use crate::view::ranked::Ranked;
use crate::view::regions::base_is_all_ballots;
use crate::view::{accounts, contest, rounds};

/// The number of options listed by default. Winners are always listed.
const MAX_LISTED: usize = 10;

/// One round in one constituency, with at least one counted station.
pub(super) struct Round<'r> {
    record: &'r Record,
    words: &'r Words,
    pub(super) contest: &'r Contest,
    pub(super) paper: &'r Constituency,
    pub(super) determination: &'r Determination,
    pub(super) count: Count,
    lists: ListResults<'r>,
    by_option: BTreeMap<&'r Id, u64>,
    pub(super) names: Names<'r>,
    /// Whether all stations have reported, so that the outcome is decided.
    pub(super) is_complete: bool,
}

impl<'r> Round<'r> {
    pub(super) fn new(
        record: &'r Record,
        contest: &'r Contest,
        determination: &'r Determination,
        words: &'r Words,
    ) -> Option<Self> {
        let paper = contest.constituency(&determination.constituency)?;
        let count = accounts::count_with_voters(record, contest, paper)?;
        Some(Self {
            by_option: paper.options.iter().map(|option| &option.id).zip(count.votes.iter().copied()).collect(),
            count,
            lists: ListResults::new(determination),
            names: Names::new(&record.election, &contest.id, &paper.id, words).short(),
            is_complete: record.progress_in(&contest.id, &paper.id).is_none(),
            record,
            words,
            contest,
            paper,
            determination,
        })
    }

    pub(super) fn votes(&self, id: &Id) -> Option<u64> {
        self.by_option.get(id).copied()
    }

    pub(super) fn ballots(&self) -> Option<u64> {
        accounts::ballots_cast(self.contest, &self.count)
    }

    fn quorum(&self) -> Option<Quorum> {
        if self.is_complete { Quorum::new(self.determination, &self.names, self.words) } else { None }
    }

    /// Returns the turnout, preferring the share that was compared with the quorum.
    pub(super) fn turnout(&self) -> Option<String> {
        self.quorum()
            .filter(|quorum| quorum.is_turnout)
            .map(|quorum| quorum.share)
            .or_else(|| accounts::turnout(self.contest, &self.count, self.words))
    }

    /// Returns the number of votes needed to win or to reach the threshold.
    pub(super) fn votes_needed(&self) -> Option<u64> {
        contest::threshold(self.determination).and_then(|comparison| comparison.bar.least(comparison.whole))
    }

    /// Returns the base of the percentages.
    fn share_base(&self) -> u64 {
        contest::stated_base(self.record, self.contest, self.determination)
            .unwrap_or_else(|| self.count.votes_cast().unwrap_or(0))
    }

    fn number(&self, number: Option<u64>) -> String {
        number.map_or_default(|number| self.words.votes(number))
    }

    fn share_of(&self, id: &Id) -> String {
        let share =
            |votes| contest::format_share(votes, self.share_base(), self.lists.option_threshold(id), self.words);
        self.votes(id).map_or_default(share)
    }

    fn share(&self, votes: Option<u64>) -> String {
        votes.map_or_default(|votes| {
            contest::format_share(votes, self.share_base(), contest::threshold(self.determination), self.words)
        })
    }

    fn order(&self) -> impl Iterator<Item = &'r Id> {
        contest::ballot_order(self.paper, &self.count).into_iter().map(|index| &self.paper.options[index].id)
    }

    /// Returns the abstentions and the invalid ballots, each with the suffix of its message key.
    pub(super) fn without_vote(&self) -> [(&'static str, Option<u64>); 2] {
        Abstentions::new(&self.record.mappings, &self.contest.id).short_rows(&self.count)
    }

    /// Returns the rows below the votes, each as a label with a number, a share or both.
    fn accounts(&self) -> [(String, [String; 2]); 6] {
        let ballots = self.ballots();
        let votes = if ballots.is_none() { self.count.votes_cast().ok() } else { None };
        let [abstained, spoilt] = self.without_vote().map(|(label, number)| {
            let in_base = number.filter(|number| *number > 0 && ballots == Some(self.share_base()));
            (label, [self.number(number), self.share(in_base)])
        });
        let entitled = if self.contest.kind == ContestKind::Senate { "electors" } else { "voters" };
        [
            ("votes", [self.number(votes), String::new()]),
            abstained,
            spoilt,
            ("ballots", [self.number(ballots), String::new()]),
            (entitled, [self.number(self.count.account(Account::OnList)), String::new()]),
            ("turnout", [String::new(), self.turnout().unwrap_or_default()]),
        ]
        .map(|(label, cells)| (self.words.message(&format!("text-{label}")), cells))
    }

    /// Returns the outcome mark of an option. A sole winner is not marked if the headline already names them.
    fn mark(&self, id: &Id, is_single: bool) -> String {
        let words = self.words;
        match &self.determination.outcome {
            _ if !self.is_complete || self.names.are_answers() => String::new(),
            Outcome::Elected { elected }
                if elected.contains(id)
                    && (elected.len() > 1 || !is_single || wording::is_won_by_lot(self.determination)) =>
            {
                tr!(words, "mark-elected")
            }
            Outcome::Runoff { between } if between.contains(id) && !is_single => tr!(words, "mark-runoff"),
            Outcome::Seats { .. } => self.seats(id).or_else(|| self.shortfall_note(id)).unwrap_or_default(),
            _ => String::new(),
        }
    }

    /// Formats the seats of a list, or returns `None` if it won none.
    fn seats(&self, id: &Id) -> Option<String> {
        let list = self.lists.seats(id).filter(|list| list.seats > 0)?;
        let seats = tr!(self.words, "text-seats", seats = list.taken());
        Some(if list.vacant > 0 { format!("{seats}, {}", contest::vacancy_note(list, self.words)) } else { seats })
    }

    /// Formats the shortfall of a list that missed the threshold by at most one per cent of the base.
    fn shortfall_note(&self, id: &Id) -> Option<String> {
        let comparison = self.lists.list_threshold(id)?;
        let shortfall = shortfall(comparison).filter(|votes| *votes <= comparison.whole / 100)?;
        Some(tr!(self.words, "mark-short", votes = shortfall))
    }

    /// Returns the sentences below the table: the quorum, the votes needed and the base of the percentages.
    fn sentences(&self, has_other_round: bool) -> Vec<String> {
        let words = self.words;
        let needed =
            match self.votes_needed().zip(contest::required_share(self.contest, self.determination, true, words)) {
                _ if !self.is_complete => None,
                Some((least, share)) if has_other_round && self.contest.first_round().is_none() => {
                    Some(tr!(words, "text-first-round-needed", least, bar = share))
                }
                _ => contest::describe_votes_needed(self.contest, self.determination, false, words)
                    .map(|needed| tr!(words, "sentence", text = needed)),
            };
        let base_is_ballots = base_is_all_ballots(self.determination);
        // "All ballots" needs no number if it is the last row of the table.
        let is_named = needed.is_some() && (!base_is_ballots || self.ballots() == Some(self.share_base()));
        let base = (!is_named && self.share_base() > 0).then(|| {
            if has_other_round && self.contest.first_round().is_some() && !base_is_ballots {
                tr!(words, "text-runoff-base", base = self.share_base())
            } else {
                contest::base_line(self.record, self.contest, self.determination, self.share_base(), words)
            }
        });
        self.quorum().map(|quorum| quorum.said).into_iter().chain(needed).chain(base).collect()
    }

    /// Returns the name and date of the round.
    fn heading(&self) -> String {
        let round = self.words.message(if self.contest.first_round().is_some() {
            key!("mark-runoff")
        } else {
            key!("round-first")
        });
        let day = rounds::format_round_date(self.record, self.contest, self.words).map(|day| format!(", {day}"));
        wording::capitalize(&round) + &day.unwrap_or_default()
    }
}

/// Renders the table of a ballot paper and the sentences below it. The deciding round comes first in `rounds`. If `all`
/// is set, every option is listed.
pub(super) fn lines(rounds: &[Round], is_single: bool, all: bool) -> Vec<String> {
    let Some(last @ Round { words, .. }) = rounds.first() else { return Vec::new() };
    let ranked = Ranked::new(last.record, last.contest, last.determination, words);
    let (ranked_order, mut seen) = (ranked.iter().flat_map(|ranked| &ranked.bars).map(|bar| &bar.id), BTreeSet::new());
    let mut options: Vec<&Id> =
        ranked_order.chain(rounds.iter().flat_map(Round::order)).filter(|id| seen.insert(*id)).collect();
    let mark = |id: &Id| match &ranked {
        Some(ranked) => ranked.bars.iter().find(|bar| bar.id == *id).map_or_default(|bar| bar.mark.clone()),
        None => last.mark(id, is_single),
    };
    let winners = options.iter().rposition(|id| !last.mark(id, false).is_empty()).map_or(0, |place| place + 1);
    let listed = winners.max(MAX_LISTED);
    // Do not collapse a single option, since the summary row would take as much space.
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
    let more = tr!(words, "text-others", options = others.len());
    add(more, String::new(), &|round| {
        let votes = others.iter().filter_map(|id| round.votes(id)).reduce(u64::saturating_add);
        [round.number(votes), round.share(votes)]
    });
    for (at, (label, _)) in last.accounts().into_iter().enumerate() {
        add(label, String::new(), &|round| round.accounts()[at].1.clone());
    }

    let headings: Vec<String> = match rounds {
        [_] if last.contest.ranked_reading().is_some() => vec![tr!(words, "ranked-first-preferences")],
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
