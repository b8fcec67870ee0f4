//! One contest in the protocol: its votes in digits and in words, and what follows from them in each constituency.

use saylau_record::record::Record;
use saylau_tally::count::Count;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, Step};
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, citation, numbers};

use super::blocks::{Block, Column, Section, figure, headed};
use super::reading::without_advice;
use crate::view::accounts;
use crate::view::contest::{ContestView, Decided, ballot_order, seats_of, share};
use crate::view::ranked::Table;

/// The figures of more constituencies go into an annex, so that the signed text stays short enough to be read.
const IN_THE_TEXT: usize = 10;

/// One contest.
pub(super) struct ContestPart<'r> {
    pub(super) record: &'r Record,
    pub(super) contest: &'r Contest,
    pub(super) result: &'r ContestResult,
    pub(super) view: ContestView,
    pub(super) words: &'r Words,
}

/// One constituency of it.
pub(super) struct Race<'r> {
    pub(super) decided: &'r Decided,
    pub(super) paper: &'r Constituency,
    pub(super) determination: &'r Determination,
    pub(super) count: Count,
}

impl<'r> ContestPart<'r> {
    pub(super) fn of(
        record: &'r Record,
        (number, contest, result): (usize, &'r Contest, &'r ContestResult),
        words: &'r Words,
    ) -> Option<Self> {
        let view = ContestView::of(record, (number, contest, result), words)?;
        Some(Self { record, contest, result, view, words })
    }

    pub(super) fn races(&self) -> impl Iterator<Item = Race<'_>> {
        self.view.constituencies.iter().filter_map(|decided| {
            let determination =
                self.result.determinations.iter().find(|one| one.constituency.as_str() == decided.id)?;
            let paper = self.contest.constituency(&determination.constituency)?;
            let count = accounts::with_voters(self.record, self.contest, paper);
            Some(Race {
                decided,
                paper,
                determination,
                count: count.unwrap_or_else(|| Count::empty(paper.options.len())),
            })
        })
    }

    /// Whether its constituencies stand in an annex.
    pub(super) fn has_annex(&self) -> bool {
        self.view.constituencies.len() > IN_THE_TEXT
    }

    /// The key of what its constituencies are called.
    pub(super) fn places(&self) -> &'static str {
        if self.contest.kind == ContestKind::Senate { "column-region" } else { "column-constituency" }
    }

    /// Its part of the signed text.
    pub(super) fn sections(&self) -> Vec<Section> {
        let mut first = self.about();
        first.push(Block::heading(self.words.plain("protocol-figures")));
        if self.view.only().is_some() {
            return headed(first, self.races().flat_map(|race| self.figures(&race)).collect());
        }
        if self.view.constituencies.len() > 1 {
            first.extend(self.established(&accounts::in_all(self.record, self.contest), None));
        }
        if self.has_annex() {
            first.extend([&self.view.tally, &self.words.plain("protocol-in-annex")].map(Block::text));
            return vec![Section::of(first)];
        }
        headed(first, self.constituencies())
    }

    /// The figures of each constituency, under its name.
    pub(super) fn constituencies(&self) -> Vec<Section> {
        let named = |race: Race| {
            let Decided { name, region, .. } = race.decided;
            let name = if region.is_empty() || region == name { name.clone() } else { format!("{name}, {region}") };
            headed([Block::heading(name)], self.figures(&race))
        };
        self.races().flat_map(named).collect()
    }

    fn figures(&self, race: &Race) -> Vec<Section> {
        let (decided, words) = (race.decided, self.words);
        let mut blocks: Vec<Block> = self.established(&race.count, decided.quorum.as_ref()).into_iter().collect();
        // The outcome tells of a quorum that was missed.
        blocks.extend(decided.quorum.iter().filter(|quorum| quorum.met).map(|quorum| Block::text(&quorum.said)));
        blocks.extend(self.votes(race));
        let bar = decided.bar.as_ref().map(|(bar, _)| words.say("sentence", &Values::default().text("text", bar)));
        blocks.extend(
            decided.base.clone().into_iter().chain(bar).reduce(|base, bar| format!("{base} {bar}")).map(Block::note),
        );
        blocks.extend(
            decided
                .flags
                .iter()
                .map(|(flag, provision)| Block::note(format!("{} [{provision}]", without_advice(flag)))),
        );
        // The decision above the signatures says it of a single ballot paper.
        if self.record.results.len() > 1 || self.view.only().is_none() || decided.void {
            blocks.push(Block::strong(&decided.outcome));
        }
        let mut sections = vec![Section::of(blocks)];
        if let Some(ranked) = &decided.ranked {
            let above = [Block::heading(words.plain("ranked-rounds")), Block::text(&ranked.summary)];
            sections
                .extend(headed(above, ranked.tables.iter().map(|table| Section::of([rounds(table, words)])).collect()));
        }
        sections.extend(self.majority_of_regions(race));
        sections
    }

    fn votes(&self, race: &Race) -> Option<Block> {
        let (Race { decided, paper, determination, count }, words) = (race, self.words);
        let rows = decided.options.iter().zip(ballot_order(paper, count)).map(|(row, index)| {
            let option = &paper.options[index];
            let name = option.name.get(words.language());
            let name = if row.mark.is_empty() { name.to_owned() } else { format!("{name} — {}", row.mark) };
            let seats = seats_of(&determination.outcome, &option.id).filter(|list| decided.seats && list.seats > 0);
            let seats =
                seats.map(|list| figure(list.taken(), words)).map(|(digits, said)| format!("{digits} ({said})"));
            let (votes, in_words) = figure(count.votes[index], words);
            [name, votes, in_words, row.share.clone(), seats.unwrap_or_default()]
        });
        let columns = [
            (Column::Text, "column-option"),
            (Column::Figure, if decided.ranked.is_some() { "ranked-first-preferences" } else { "column-votes" }),
            (Column::Note, "protocol-words"),
            (Column::Number, "column-share"),
            (Column::Number, "column-seats"),
        ];
        Block::table(columns, rows, words)
    }

    /// An amendment of the Constitution needs a majority in enough regions too.
    fn majority_of_regions(&self, race: &Race) -> Option<Section> {
        let Self { record, contest, words, .. } = self;
        if record.progress_in(&contest.id, &race.paper.id).is_some() {
            return None;
        }
        let names = Names::of(&record.election, &contest.id, &race.paper.id, words);
        let steps =
            |first: &'static str| race.determination.steps.iter().filter(move |step| step.key.starts_with(first));
        let row = |step: &Step| {
            let compared = step.comparison?;
            let [yes, all] = [compared.part, compared.whole].map(|number| numbers::whole(number, words.language()));
            let result = words.plain(if compared.met { "column-majority" } else { "column-no-majority" });
            let share = share(compared.part, compared.whole, step.comparison, words);
            Some([wording::values(step, &names, words).take("region"), all, yes, share, result])
        };
        let columns = [
            (Column::Text, "column-region"),
            (Column::Number, "protocol-took-part"),
            (Column::Figure, "protocol-voted-for"),
            (Column::Number, "column-share"),
            (Column::Label, "column-result"),
        ];
        let said = |step| format!("{} [{}]", wording::step(step, &names, words), citation::say(&step.citation, words));
        let mut blocks = vec![Block::heading(words.plain("protocol-majority-of-regions"))];
        blocks.extend(Block::table(columns, steps("region-").filter_map(row), words));
        blocks.extend(steps("regions-").map(said).map(Block::text));
        (blocks.len() > 1).then(|| Section::of(blocks))
    }
}

/// Some rounds of a ranked count, side by side.
fn rounds(table: &Table, words: &Words) -> Block {
    let rows = table.rows.iter();
    let rows =
        rows.map(|row| [&row.name].into_iter().chain(row.cells.iter().map(|cell| &cell.votes)).cloned().collect());
    Block::Table {
        columns: [Column::Text].into_iter().chain(table.head.iter().map(|_| Column::Number)).collect(),
        head: [words.plain("column-option")].into_iter().chain(table.head.iter().cloned()).collect(),
        rows: rows.collect(),
    }
}
