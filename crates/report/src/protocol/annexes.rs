//! The annexes that follow the signatures: figures by constituency and region, the arithmetic, and how the files were
//! read.

use saylau_i18n::{Words, key, tr};
use saylau_record::record::Record;
use saylau_sources::natural::natural;
use saylau_tally::count::Count;
use saylau_tally::finding::Severity;
use saylau_tally::text::Id;

use super::blocks::{Block, Column, Section, prepend_heading};
use super::contest::{ContestPart, Race};
use super::reading;
use crate::view::contest::{ConstituencyView, ballot_order, format_share, region_name, threshold};
use crate::view::parts::PartsTable;
use crate::view::regions::{ShareBase, pooled_note};
use crate::view::steps::{self, Sentence, StepTable};

/// The number of regions that fit across a sheet.
const REGIONS_PER_TABLE: usize = 3;

/// The number of commissions that fit across a sheet in the summary table.
const COMMISSIONS_PER_TABLE: usize = 5;

#[derive(Default)]
pub(super) struct Annexes {
    /// The annex titles, which are listed in the signed text.
    pub(super) list: Vec<Block>,
    pub(super) sections: Vec<Section>,
}

impl Annexes {
    pub(super) fn new(record: &Record, contests: &[ContestPart], words: &Words) -> Self {
        let mut annexes = Self::default();
        annexes.add(
            &tr!(words, "parts-title"),
            PartsTable::all(record, words).iter().flat_map(summary_sections).collect(),
            words,
        );
        for part in contests {
            let contest = if contests.len() > 1 { format!(" ({})", part.view.title) } else { String::new() };
            if part.has_annex() {
                annexes.add(&(tr!(words, "protocol-annex-constituencies") + &contest), part.constituencies(), words);
            }
            if let [only] = &part.races().collect::<Vec<_>>()[..] {
                annexes.add(&(tr!(words, "protocol-annex-regions") + &contest), region_sections(part, only), words);
            }
        }
        let decided: Vec<&ConstituencyView> = contests.iter().flat_map(|part| &part.view.constituencies).collect();
        let steps_section = |constituency: &&ConstituencyView| {
            let place = (decided.len() > 1).then(|| Block::heading(&constituency.place));
            Section::new(place.into_iter().chain(constituency.steps.iter().flat_map(|block| step_blocks(block, words))))
        };
        let step_sections = decided.iter().filter(|constituency| !constituency.steps.is_empty()).map(steps_section);
        annexes.add(&tr!(words, "section-how"), step_sections.collect(), words);
        // Put the number of warnings in the title, so that signers see it without turning the page.
        annexes.add(
            &tr!(words, "protocol-annex-reading", warnings = record.findings.count_severity(Severity::Warning).0),
            vec![reading::section(record, words)],
            words,
        );
        annexes
    }

    fn add(&mut self, subject: &str, sections: Vec<Section>, words: &Words) {
        if sections.is_empty() {
            return;
        }
        let title = format!("{}. {subject}", tr!(words, "protocol-annex", number = self.list.len() + 1));
        self.list.push(Block::note(&title));
        self.sections.extend(prepend_heading([Block::title(title)], sections));
    }
}

/// Lays out a summary table with a column per commission, so that each commission's figures stay together.
fn summary_sections(table: &PartsTable) -> Vec<Section> {
    let piece = |parts: &[Vec<String>]| {
        let mut lines = table
            .head
            .iter()
            .enumerate()
            .map(|(at, name)| [name].into_iter().chain(parts.iter().map(|part| &part[at])).cloned().collect());
        Section::new([Block::numbers(lines.next().unwrap_or_default(), lines.collect())])
    };
    prepend_heading(
        table.place.iter().map(Block::heading),
        table.rows.chunks(COMMISSIONS_PER_TABLE).map(piece).collect(),
    )
}

/// Tabulates every option by region (Law on Elections, Art. 44(5)), in the election's order.
fn region_sections(part: &ContestPart, race: &Race) -> Vec<Section> {
    let ContestPart { record, contest, words, .. } = part;
    let sums = record.sums.iter().find(|sums| sums.contest == contest.id);
    let mut counts: Vec<_> = sums.and_then(|sums| sums.regions.get(&race.paper.id)).into_iter().flatten().collect();
    let place = |id: &Id| record.election.regions.iter().position(|region| region.id == *id).unwrap_or(usize::MAX);
    counts.sort_by(|(a, _), (b, _)| place(a).cmp(&place(b)).then_with(|| natural(a.as_str(), b.as_str())));
    let table = |chunk: &[(&Id, &Count)]| {
        let names = chunk.iter().map(|(id, _)| region_name(&record.election, id, words));
        let counts: Vec<&Count> = chunk.iter().map(|(_, count)| *count).collect();
        let head = [tr!(words, "column-region")].into_iter().chain(names).collect();
        Section::new([Block::numbers(head, region_rows(part, race, &counts))])
    };
    let pooled = if counts.is_empty() { None } else { pooled_note(record, &contest.id, &race.paper.id, words) };
    counts.chunks(REGIONS_PER_TABLE).map(table).chain(pooled.map(|note| Section::new([Block::note(note)]))).collect()
}

/// Returns a row for each account that any count reports, followed by a row for each option.
fn region_rows(part: &ContestPart, race: &Race, counts: &[&Count]) -> Vec<Vec<String>> {
    let language = part.words.language();
    let mut rows: Vec<Vec<String>> = Vec::new();
    for (column, count) in (1..).zip(counts) {
        let mut next = 0;
        for (name, (digits, _)) in part.accounts(count) {
            let at = rows.iter().position(|row| row[0] == name).unwrap_or_else(|| {
                rows.insert(next, [name].into_iter().chain(counts.iter().map(|_| "–".to_owned())).collect());
                next
            });
            rows[at][column] = digits;
            next = at + 1;
        }
    }
    for index in ballot_order(race.paper, &race.count) {
        let cell = |count: &&Count| {
            let (votes, whole) = (
                count.votes[index],
                ShareBase::new(part.record, part.contest, race.determination).of(count).unwrap_or(0),
            );
            format!(
                "{} ({})",
                part.words.votes(votes),
                format_share(votes, whole, threshold(race.determination), part.words)
            )
        };
        let name = race.paper.options[index].name.get(language).to_owned();
        rows.push([name].into_iter().chain(counts.iter().map(cell)).collect());
    }
    rows
}

/// Renders a step of the decision with its citation.
fn step_blocks(step: &steps::Block, words: &Words) -> Vec<Block> {
    match step {
        steps::Block::Sentence(Sentence { text, citation, comparison }) => {
            let compared = comparison.iter().map(|item| Block::note(format!("{} — {}", item.arithmetic, item.verdict)));
            [Block::text(format!("{text} [{citation}]"))].into_iter().chain(compared).collect()
        }
        steps::Block::Comparisons(table) => {
            let keys = [table.of, key!("column-arithmetic"), key!("column-result")];
            captioned_table(table, keys, |row| [&row.name, &row.arithmetic, &row.verdict], words)
        }
        steps::Block::Quotas(table) => {
            let keys = [
                table.of,
                key!("column-votes"),
                key!("column-integer"),
                key!("column-remainder"),
                key!("column-extra"),
            ];
            let extra = |has: bool| if has { "+ 1" } else { "–" };
            captioned_table(
                table,
                keys,
                |row| [&row.name, &row.votes, &row.seats, &row.remainder, extra(row.extra)],
                words,
            )
        }
        steps::Block::Averages(table) => {
            let keys = [table.of, key!("column-votes"), key!("column-seats"), key!("column-last"), key!("column-next")];
            captioned_table(table, keys, |row| [&row.name, &row.votes, &row.seats, &row.last, &row.next], words)
        }
    }
}

fn captioned_table<Row, const N: usize>(
    table: &StepTable<Row>,
    keys: [&str; N],
    cells: impl Fn(&Row) -> [&str; N],
    words: &Words,
) -> Vec<Block> {
    let columns = keys.map(|key| (if key == table.of { Column::Text } else { Column::Number }, key));
    let rows = table.rows.iter().map(|row| cells(row).map(str::to_owned));
    let caption = Block::text(format!("{} [{}]", table.caption, table.citation));
    [caption].into_iter().chain(Block::table(columns, rows, words)).collect()
}
