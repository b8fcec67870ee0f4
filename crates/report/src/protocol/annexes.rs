//! What follows the signatures: figures by constituency and by region, the arithmetic, and how the files were read.

use saylau_record::record::Record;
use saylau_tally::count::Count;
use saylau_tally::finding::Severity;
use saylau_tally::natural::natural;
use saylau_tally::text::Id;
use saylau_words::{Values, Words, numbers};

use super::blocks::{Block, Column, Section, headed};
use super::contest::{ContestPart, Race};
use super::reading;
use crate::view::contest::{Decided, ballot_order, bar, region_name, share};
use crate::view::parts::PartsTable;
use crate::view::regions::{all_ballots, base};
use crate::view::steps::{self, Sentence, Table};

/// So many regions fit across a sheet.
const SIDE_BY_SIDE: usize = 3;

/// So many commissions of the summary table fit across a sheet.
const PARTS_ACROSS: usize = 5;

#[derive(Default)]
pub(super) struct Annexes {
    /// A line for each, which the signed text has.
    pub(super) list: Vec<Block>,
    pub(super) sections: Vec<Section>,
}

impl Annexes {
    pub(super) fn of(record: &Record, contests: &[ContestPart], words: &Words) -> Self {
        let mut annexes = Self::default();
        annexes.add(
            &words.plain("parts-title"),
            PartsTable::all(record, words).iter().flat_map(summary).collect(),
            words,
        );
        for part in contests {
            let contest = if contests.len() > 1 { format!(" ({})", part.view.title) } else { String::new() };
            if part.has_annex() {
                annexes.add(&(words.plain("protocol-annex-constituencies") + &contest), part.constituencies(), words);
            }
            if let [only] = &part.races().collect::<Vec<_>>()[..] {
                annexes.add(&(words.plain("protocol-annex-regions") + &contest), regions(part, only), words);
            }
        }
        let decided: Vec<&Decided> = contests.iter().flat_map(|part| &part.view.constituencies).collect();
        let way = |one: &&Decided| {
            let place = (decided.len() > 1).then(|| Block::heading(&one.place));
            Section::of(place.into_iter().chain(one.steps.iter().flat_map(|one| step(one, words))))
        };
        let ways = decided.iter().filter(|one| !one.steps.is_empty()).map(way);
        annexes.add(&words.plain("section-how"), ways.collect(), words);
        // Whoever signs must know of warnings without turning the page.
        let warnings = Values::default().number("warnings", record.findings.of_severity(Severity::Warning).0, words);
        annexes.add(&words.say("protocol-annex-reading", &warnings), vec![reading::section(record, words)], words);
        annexes
    }

    fn add(&mut self, subject: &str, sections: Vec<Section>, words: &Words) {
        if sections.is_empty() {
            return;
        }
        let number = Values::default().number("number", self.list.len() as u64 + 1, words);
        let title = format!("{}. {subject}", words.say("protocol-annex", &number));
        self.list.push(Block::note(&title));
        self.sections.extend(headed([Block::title(title)], sections));
    }
}

/// A summary table with a column for each commission, so that the candidates of one always stand together.
fn summary(table: &PartsTable) -> Vec<Section> {
    let piece = |parts: &[Vec<String>]| {
        let mut lines = table
            .head
            .iter()
            .enumerate()
            .map(|(at, name)| [name].into_iter().chain(parts.iter().map(|part| &part[at])).cloned().collect());
        let columns = [Column::Text].into_iter().chain(parts.iter().map(|_| Column::Number)).collect();
        Section::of([Block::Table { columns, head: lines.next().unwrap_or_default(), rows: lines.collect() }])
    };
    headed(table.place.iter().map(Block::heading), table.rows.chunks(PARTS_ACROSS).map(piece).collect())
}

/// Every region with every option (Law on Elections, Art. 44(5)), in the order of the election.
fn regions(part: &ContestPart, race: &Race) -> Vec<Section> {
    let ContestPart { record, contest, words, .. } = part;
    let sums = record.sums.iter().find(|sums| sums.contest == contest.id);
    let mut counts: Vec<_> = sums.and_then(|sums| sums.regions.get(&race.paper.id)).into_iter().flatten().collect();
    let place = |id: &Id| record.election.regions.iter().position(|region| region.id == *id).unwrap_or(usize::MAX);
    counts.sort_by(|(a, _), (b, _)| place(a).cmp(&place(b)).then_with(|| natural(a.as_str(), b.as_str())));
    let table = |some: &[(&Id, &Count)]| {
        let names = some.iter().map(|(id, _)| region_name(&record.election, id, words));
        let counts: Vec<&Count> = some.iter().map(|(_, count)| *count).collect();
        Section::of([Block::Table {
            columns: [Column::Text].into_iter().chain(some.iter().map(|_| Column::Number)).collect(),
            head: [words.plain("column-region")].into_iter().chain(names).collect(),
            rows: side_by_side(part, race, &counts),
        }])
    };
    counts.chunks(SIDE_BY_SIDE).map(table).collect()
}

/// A row for each line that any of the counts has, then one for each option.
fn side_by_side(part: &ContestPart, race: &Race, counts: &[&Count]) -> Vec<Vec<String>> {
    let language = part.words.language();
    let mut rows: Vec<Vec<String>> = Vec::new();
    for (column, count) in (1..).zip(counts) {
        let mut next = 0;
        for (name, number) in part.accounts(count) {
            let at = rows.iter().position(|row| row[0] == name).unwrap_or_else(|| {
                rows.insert(next, [name].into_iter().chain(counts.iter().map(|_| "–".to_owned())).collect());
                next
            });
            rows[at][column] = numbers::whole(number, language);
            next = at + 1;
        }
    }
    for index in ballot_order(race.paper, &race.count) {
        let cell = |count: &&Count| {
            let (votes, whole) = (count.votes[index], base(count, all_ballots(race.determination)).unwrap_or(0));
            format!(
                "{} ({})",
                numbers::whole(votes, language),
                share(votes, whole, bar(race.determination), part.words)
            )
        };
        let name = race.paper.options[index].name.get(language).to_owned();
        rows.push([name].into_iter().chain(counts.iter().map(cell)).collect());
    }
    rows
}

/// A step from the votes to the outcome, with its provision.
fn step(step: &steps::Block, words: &Words) -> Vec<Block> {
    match step {
        steps::Block::Sentence(Sentence { text, citation, comparison }) => {
            let compared = comparison.iter().map(|one| Block::note(format!("{} — {}", one.arithmetic, one.verdict)));
            [Block::text(format!("{text} [{citation}]"))].into_iter().chain(compared).collect()
        }
        steps::Block::Comparisons(table) => {
            let keys = [table.of, "column-arithmetic", "column-result"];
            captioned(table, keys, |row| [&row.name, &row.arithmetic, &row.verdict], words)
        }
        steps::Block::Quotas(table) => {
            let keys = [table.of, "column-votes", "column-integer", "column-remainder", "column-extra"];
            let extra = |has: bool| if has { "+ 1" } else { "–" };
            captioned(table, keys, |row| [&row.name, &row.votes, &row.seats, &row.remainder, extra(row.extra)], words)
        }
        steps::Block::Averages(table) => {
            let keys = [table.of, "column-votes", "column-seats", "column-last", "column-next"];
            captioned(table, keys, |row| [&row.name, &row.votes, &row.seats, &row.last, &row.next], words)
        }
    }
}

fn captioned<Row, const N: usize>(
    table: &Table<Row>,
    keys: [&str; N],
    cells: impl Fn(&Row) -> [&str; N],
    words: &Words,
) -> Vec<Block> {
    let columns = keys.map(|key| (if key == table.of { Column::Text } else { Column::Number }, key));
    let rows = table.rows.iter().map(|row| cells(row).map(str::to_owned));
    let caption = Block::text(format!("{} [{}]", table.caption, table.citation));
    [caption].into_iter().chain(Block::table(columns, rows, words)).collect()
}
