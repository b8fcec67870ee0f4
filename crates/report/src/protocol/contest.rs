//! A contest in the protocol: its votes in digits and in words, and the outcome in each constituency.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, key, tr};
use saylau_record::places;
use saylau_record::record::Record;
use saylau_tally::count::Count;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, ListSeats, Step, StepKey};

use super::blocks::{Block, Column, Section, prepend_heading, spell_number, spell_votes};
use super::reading::strip_advice;
use crate::view::accounts;
use crate::view::contest::{ConstituencyView, ContestView, ballot_order, format_share};
use crate::view::list_results::ListResults;
use crate::view::list_totals::{ListTotals, Total};
use crate::view::palette::Palette;
use crate::view::ranked::RoundsTable;

/// The maximum number of constituencies in the signed text. With more, the figures move to an annex to keep the text
/// readable.
const MAX_INLINE_CONSTITUENCIES: usize = 10;

const OPTION: (Column, &str) = (Column::Text, key!("column-option"));

/// The data needed to render one contest.
pub(super) struct ContestPart<'r> {
    pub(super) record: &'r Record,
    pub(super) contest: &'r Contest,
    pub(super) result: &'r ContestResult,
    pub(super) view: ContestView,
    /// Whether the rows of the contest are polling stations.
    pub(super) has_stations: bool,
    pub(super) words: &'r Words,
}

/// One constituency of a contest.
pub(super) struct Race<'r> {
    pub(super) decided: &'r ConstituencyView,
    pub(super) paper: &'r Constituency,
    pub(super) determination: &'r Determination,
    pub(super) count: Count,
}

impl<'r> ContestPart<'r> {
    pub(super) fn new(
        record: &'r Record,
        (number, contest, result): (usize, &'r Contest, &'r ContestResult),
        palette: &Palette,
        words: &'r Words,
    ) -> Option<Self> {
        let view = ContestView::new(record, (number, contest, result), palette, words)?;
        let has_stations = contest.kind != ContestKind::Senate && places::are_stations(record, contest);
        Some(Self { record, contest, result, view, has_stations, words })
    }

    pub(super) fn races(&self) -> impl Iterator<Item = Race<'_>> {
        self.view.constituencies.iter().filter_map(|decided| {
            let determination = self.contest.determination(&self.result.determinations, &decided.id)?;
            let paper = self.contest.constituency(&determination.constituency)?;
            let count = accounts::count_with_voters(self.record, self.contest, paper);
            Some(Race {
                decided,
                paper,
                determination,
                count: count.unwrap_or_else(|| Count::empty(paper.options.len())),
            })
        })
    }

    /// Returns `true` if the constituencies are listed in an annex.
    pub(super) fn has_annex(&self) -> bool {
        self.view.constituencies.len() > MAX_INLINE_CONSTITUENCIES
    }

    /// Returns the message key of the constituency column's header.
    pub(super) fn constituency_header(&self) -> &'static str {
        if self.contest.kind == ContestKind::Senate { key!("column-region") } else { key!("column-constituency") }
    }

    /// Returns the contest's sections of the signed text.
    pub(super) fn sections(&self) -> Vec<Section> {
        let mut first = self.introduction();
        first.push(Block::heading(tr!(self.words, "protocol-figures")));
        if self.view.only().is_some() {
            return prepend_heading(first, self.races().flat_map(|race| self.figures(&race)).collect());
        }
        if self.view.constituencies.len() > 1 {
            first.extend(self.accounts_table(&accounts::contest_total(self.record, self.contest), None));
        }
        first.extend(self.list_totals());
        if self.has_annex() {
            first.extend([&self.view.tally, &tr!(self.words, "protocol-in-annex")].map(Block::text));
            return vec![Section::new(first)];
        }
        prepend_heading(first, self.constituencies())
    }

    /// Returns the figures of each constituency under its name.
    pub(super) fn constituencies(&self) -> Vec<Section> {
        let named = |race: Race| {
            let ConstituencyView { name, region, .. } = race.decided;
            let name = if region.is_empty() || region == name { name.clone() } else { format!("{name}, {region}") };
            prepend_heading([Block::heading(name)], self.figures(&race))
        };
        self.races().flat_map(named).collect()
    }

    fn figures(&self, race: &Race) -> Vec<Section> {
        let (decided, words) = (race.decided, self.words);
        let mut blocks: Vec<Block> = self.accounts_table(&race.count, decided.quorum.as_ref()).into_iter().collect();
        // A missed quorum is already stated in the outcome.
        blocks.extend(decided.quorum.iter().filter(|quorum| quorum.met).map(|quorum| Block::text(&quorum.said)));
        blocks.extend(self.votes(race));
        let bar = decided.bar.as_ref().map(|(bar, _)| tr!(words, "sentence", text = bar));
        blocks.extend(
            decided.base.clone().into_iter().chain(bar).reduce(|base, bar| format!("{base} {bar}")).map(Block::note),
        );
        blocks.extend(
            decided.flags.iter().map(|(flag, provision)| Block::note(format!("{} [{provision}]", strip_advice(flag)))),
        );
        // For a single ballot paper, the decision above the signatures states the outcome.
        if self.record.results.len() > 1 || self.view.only().is_none() || decided.void {
            blocks.push(Block::strong(&decided.outcome));
        }
        let mut sections = vec![Section::new(blocks)];
        if let Some(ranked) = &decided.ranked {
            let above = [Block::heading(tr!(words, "ranked-rounds")), Block::text(&ranked.summary)];
            sections.extend(prepend_heading(
                above,
                ranked.tables.iter().map(|table| Section::new([rounds_table(table, words)])).collect(),
            ));
        }
        sections.extend(self.regional_majority(race));
        sections
    }

    fn votes(&self, race: &Race) -> Option<Block> {
        let (Race { decided, paper, determination, count }, words) = (race, self.words);
        if decided.is_annulled {
            let rows = decided
                .options
                .iter()
                .map(|row| [row.name.clone(), row.votes.clone(), row.shortfall.clone().unwrap_or_default()]);
            return Block::table(
                [OPTION, (Column::Number, key!("column-votes")), (Column::Note, key!("section-annulled"))],
                rows,
                words,
            );
        }
        let lists = ListResults::new(determination);
        let rows = decided.options.iter().zip(ballot_order(paper, count)).map(|(row, index)| {
            let option = &paper.options[index];
            let name = option.name.get(words.language());
            let name = if row.mark.is_empty() { name.to_owned() } else { format!("{name} — {}", row.mark) };
            let seats = if decided.seats { lists.seats(&option.id).map_or(0, ListSeats::taken) } else { 0 };
            let (votes, in_words) = spell_votes(count.votes[index], words);
            [name, votes, in_words, row.share.clone(), spell_seats(seats, words)]
        });
        let heading = if decided.ranked.is_some() { key!("ranked-first-preferences") } else { key!("column-votes") };
        let columns = vote_columns(heading);
        Block::table(columns, rows, words)
    }

    /// Returns the votes and seats of the lists in all constituencies together.
    fn list_totals(&self) -> Vec<Block> {
        let words = self.words;
        let Some(all) = ListTotals::new(self.record, self.contest, self.result, words) else { return Vec::new() };
        let row = |total: &Total| {
            let (votes, in_words) = spell_votes(total.votes, words);
            let share = format_share(total.votes, all.base, total.threshold, words);
            [total.name.to_owned(), votes, in_words, share, spell_seats(total.seats, words)]
        };
        let table = Block::table(vote_columns(key!("column-votes")), all.totals.iter().map(row), words);
        [Block::heading(tr!(words, "all-constituencies"))]
            .into_iter()
            .chain(table)
            .chain([Block::note(&all.base_line)])
            .collect()
    }

    /// Returns the regional results of a constitutional amendment, which also needs a majority in enough regions.
    fn regional_majority(&self, race: &Race) -> Option<Section> {
        let Self { record, contest, words, .. } = self;
        if record.progress_in(&contest.id, &race.paper.id).is_some() {
            return None;
        }
        let names = Names::new(&record.election, &contest.id, &race.paper.id, words);
        let steps =
            |is_wanted: fn(&StepKey) -> bool| race.determination.steps.iter().filter(move |step| is_wanted(&step.key));
        let row = |step: &Step| {
            let compared = step.comparison?;
            let [yes, all] = [compared.part, compared.whole].map(|number| words.votes(number));
            let result = words.message(if compared.met { key!("column-majority") } else { key!("column-no-majority") });
            let share = format_share(compared.part, compared.whole, step.comparison, words);
            Some([wording::values(step, &names, words).take("region"), all, yes, share, result])
        };
        let columns = [
            (Column::Text, key!("column-region")),
            (Column::Number, key!("protocol-took-part")),
            (Column::Figure, key!("protocol-voted-for")),
            (Column::Number, key!("column-share")),
            (Column::Label, key!("column-result")),
        ];
        let format_step = |step| words.cite(&wording::step(step, &names, words), &step.citation);
        let mut blocks = vec![Block::heading(tr!(words, "protocol-majority-of-regions"))];
        blocks.extend(Block::table(columns, steps(StepKey::is_region).filter_map(row), words));
        blocks.extend(steps(StepKey::is_all_regions).map(format_step).map(Block::text));
        (blocks.len() > 1).then(|| Section::new(blocks))
    }
}

/// Renders several rounds of a ranked count side by side.
fn rounds_table(table: &RoundsTable, words: &Words) -> Block {
    let rows = table.rows.iter();
    let rows =
        rows.map(|row| [&row.name].into_iter().chain(row.cells.iter().map(|cell| &cell.votes)).cloned().collect());
    Block::numbers(
        [tr!(words, "column-option")].into_iter().chain(table.head.iter().cloned()).collect(),
        rows.collect(),
    )
}

/// Returns the columns of a table of votes. `votes` is the message key of their heading.
fn vote_columns(votes: &'static str) -> [(Column, &'static str); 5] {
    [
        OPTION,
        (Column::Figure, votes),
        (Column::Note, key!("protocol-words")),
        (Column::Number, key!("column-share")),
        (Column::Number, key!("column-seats")),
    ]
}

/// Formats a number of seats in digits and in words. Returns an empty string for none.
fn spell_seats(seats: u64, words: &Words) -> String {
    let (digits, spelled) = spell_number(seats, words);
    if seats == 0 { String::new() } else { format!("{digits} ({spelled})") }
}
