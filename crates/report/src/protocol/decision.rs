//! The decision printed above the signatures, which names everyone who is elected.

use saylau_i18n::{Words, key, tr};
use saylau_record::places;
use saylau_record::record::Record;

use super::blocks::{Block, Column, Section, spell_number};
use super::contest::{ContestPart, Race};
use super::reading::strip_advice;
use crate::view::chamber::Chamber;
use crate::view::deputies::ListDeputies;
use crate::view::headline::Headline;
use crate::view::law;
use crate::view::{assumptions, rounds, status};

/// The number of outcome lines that fit on the signature sheet.
const MAX_SIGNATURE_SHEET_LINES: usize = 12;

/// Returns the sections of the decision. The last one includes the signatures in `end`, so that they are never alone on
/// a sheet.
pub(super) fn sections(
    record: &Record,
    contests: &[ContestPart],
    end: impl Iterator<Item = Block>,
    words: &Words,
) -> Vec<Section> {
    let mut blocks = vec![Block::title(tr!(words, "protocol-decision"))];
    let last: Vec<_> =
        contests.iter().map(|part| (part, last_rounds(part))).filter(|(_, races)| !races.is_empty()).collect();
    match &last[..] {
        [(part, races)] if races.len() == 1 => blocks.extend(part.question().map(Block::text)),
        [(part, races)] => blocks.extend(outcome_blocks(part, races)),
        _ => {
            for (part, races) in &last {
                blocks.push(Block::heading(&part.view.title));
                blocks.extend(outcome_blocks(part, races));
            }
        }
    }
    blocks.extend(deputy_blocks(record, words));
    let mut sections = Vec::new();
    if blocks.iter().map(Block::lines).sum::<usize>() > MAX_SIGNATURE_SHEET_LINES {
        sections.push(Section { blocks: std::mem::take(&mut blocks), is_whole: false });
    }
    blocks.extend(summary_blocks(record, words).into_iter().chain(end));
    sections.push(Section { blocks, is_whole: true });
    sections
}

fn deputy_blocks(record: &Record, words: &Words) -> Vec<Block> {
    let lists = ListDeputies::all(record, words);
    let mut blocks = Vec::from_iter(lists.first().map(|_| Block::heading(tr!(words, "seated-title"))));
    for ListDeputies { said, named } in lists {
        blocks.push(Block::text(said));
        blocks.extend(Block::table(
            [(Column::Label, key!("seated-position")), (Column::Text, key!("seated-name"))],
            named,
            words,
        ));
    }
    blocks
}

/// Returns the constituencies of a contest in which no later round has been held.
fn last_rounds<'p>(part: &'p ContestPart) -> Vec<Race<'p>> {
    part.races().filter(|race| rounds::counted_runoff(part.record, part.contest, &race.paper.id).is_none()).collect()
}

/// Returns the outcome in each constituency, listing those that await a runoff separately.
fn outcome_blocks(part: &ContestPart, races: &[Race]) -> Vec<Block> {
    if let Some(only) = part.view.only() {
        return vec![Block::text(&only.outcome)];
    }
    let table = |(waiting, key)| {
        let decided = races.iter().map(|race| race.decided).filter(|decided| decided.waiting == waiting);
        let rows = decided.map(|decided| [decided.name.clone(), decided.outcome.clone()]);
        Block::table([(Column::Label, part.constituency_header()), (Column::Text, key)], rows, part.words)
    };
    [(false, key!("column-outcome")), (true, key!("section-waiting"))].into_iter().filter_map(table).collect()
}

/// Returns the headline with its caveats, the seats by party, and the applicable law.
fn summary_blocks(record: &Record, words: &Words) -> Vec<Block> {
    let chamber = Chamber::new(record, words);
    let Headline { first, stand, .. } = Headline::new(record, chamber.as_ref(), words);
    let conditions = assumptions::conditions(record, words);
    let beside = stand.into_iter().map(|line| if conditions.contains(&line) { strip_advice(&line) } else { line });
    let mut blocks: Vec<Block> = [Block::strong(first)].into_iter().chain(beside.map(Block::text)).collect();
    let has_new_protocols = record.comparison().is_some_and(|comparison| !comparison.protocols.is_empty());
    blocks.extend(has_new_protocols.then(|| Block::text(tr!(words, "protocol-new-protocols"))));
    let earlier = record.comparison().map_or(0, |comparison| comparison.corrections);
    let is_corrected = record.corrections.as_ref().is_some_and(|corrections| corrections.count() as u64 > earlier);
    blocks.extend(is_corrected.then(|| Block::text(tr!(words, "protocol-corrected"))));
    let with_parties = chamber.iter().filter(|chamber| chamber.is_of_many && !chamber.parties.is_empty());
    let seats = with_parties.flat_map(Chamber::rows).map(|row| {
        let (seats, in_words) = spell_number(row.seats, words);
        [row.name.clone(), seats, in_words, row.from.clone()]
    });
    let columns = [
        (Column::Text, key!("protocol-party")),
        (Column::Figure, key!("column-seats")),
        (Column::Note, key!("protocol-words")),
        (Column::Note, key!("protocol-of-them")),
    ];
    blocks.extend(Block::table(columns, seats, words));
    let has_stations = record.election.contests.iter().any(|contest| places::are_stations(record, contest));
    let stations =
        if has_stations || record.election.part.is_some() { status::coverage_note(record, words) } else { None };
    blocks.extend(law::sentences(record, words).into_iter().chain(stations).map(Block::note));
    blocks
}
