//! The decision that stands above the signatures, with the name of everybody who is elected.

use saylau_record::places;
use saylau_record::record::Record;
use saylau_words::Words;

use super::blocks::{Block, Column, Section, figure};
use super::contest::{ContestPart, Race};
use super::reading::without_advice;
use crate::view::chamber::Chamber;
use crate::view::deputies::ListDeputies;
use crate::view::headline::Headline;
use crate::view::law;
use crate::view::{assumed, rounds, status};

/// So many lines of outcomes have room on the sheet of the signatures.
const BESIDE_SIGNATURES: usize = 12;

/// The decision. Its last words stay on one sheet with the signatures in `end`, which say nothing alone.
pub(super) fn sections(
    record: &Record,
    contests: &[ContestPart],
    end: impl Iterator<Item = Block>,
    words: &Words,
) -> Vec<Section> {
    let mut blocks = vec![Block::title(words.plain("protocol-decision"))];
    let last: Vec<_> =
        contests.iter().map(|part| (part, last_rounds(part))).filter(|(_, races)| !races.is_empty()).collect();
    match &last[..] {
        [(part, races)] if races.len() == 1 => blocks.extend(part.question().map(Block::text)),
        [(part, races)] => blocks.extend(outcomes(part, races)),
        _ => {
            for (part, races) in &last {
                blocks.push(Block::heading(&part.view.title));
                blocks.extend(outcomes(part, races));
            }
        }
    }
    blocks.extend(deputies(record, words));
    let mut sections = Vec::new();
    if blocks.iter().map(Block::lines).sum::<usize>() > BESIDE_SIGNATURES {
        sections.push(Section { blocks: std::mem::take(&mut blocks), is_whole: false });
    }
    blocks.extend(in_short(record, words).into_iter().chain(end));
    sections.push(Section { blocks, is_whole: true });
    sections
}

fn deputies(record: &Record, words: &Words) -> Vec<Block> {
    let lists = ListDeputies::all(record, words);
    let mut blocks = Vec::from_iter(lists.first().map(|_| Block::heading(words.plain("seated-title"))));
    for ListDeputies { said, named } in lists {
        blocks.push(Block::text(said));
        blocks.extend(Block::table([(Column::Label, "seated-position"), (Column::Text, "seated-name")], named, words));
    }
    blocks
}

/// The constituencies of a contest in which no later round has been held.
fn last_rounds<'p>(part: &'p ContestPart) -> Vec<Race<'p>> {
    part.races().filter(|race| rounds::held_after(part.record, part.contest, &race.paper.id).is_none()).collect()
}

/// The outcome in each constituency. Those that wait for a runoff stand apart.
fn outcomes(part: &ContestPart, races: &[Race]) -> Vec<Block> {
    if let Some(only) = part.view.only() {
        return vec![Block::text(&only.outcome)];
    }
    let table = |(waiting, key)| {
        let decided = races.iter().map(|race| race.decided).filter(|decided| decided.waiting == waiting);
        let rows = decided.map(|decided| [decided.name.clone(), decided.outcome.clone()]);
        Block::table([(Column::Label, part.places()), (Column::Text, key)], rows, part.words)
    };
    [(false, "column-outcome"), (true, "section-waiting")].into_iter().filter_map(table).collect()
}

/// The headline with what must be said beside it, the seats of a chamber, and the law that decided.
fn in_short(record: &Record, words: &Words) -> Vec<Block> {
    let chamber = Chamber::of(record, words);
    let Headline { first, stand, .. } = Headline::of(record, chamber.as_ref(), words);
    let conditions = assumed::conditions(record, words);
    let beside = stand.into_iter().map(|line| if conditions.contains(&line) { without_advice(&line) } else { line });
    let mut blocks: Vec<Block> = [Block::strong(first)].into_iter().chain(beside.map(Block::text)).collect();
    let is_corrected = record.corrections.as_ref().is_some_and(|corrections| !corrections.made.is_empty());
    blocks.extend(is_corrected.then(|| Block::text(words.plain("protocol-corrected"))));
    let of_parties = chamber.iter().filter(|chamber| chamber.is_of_many && !chamber.parties.is_empty());
    let seats = of_parties.flat_map(Chamber::rows).map(|row| {
        let (seats, in_words) = figure(row.seats, words);
        [row.name.clone(), seats, in_words, row.from.clone()]
    });
    let columns = [
        (Column::Text, "protocol-party"),
        (Column::Figure, "column-seats"),
        (Column::Note, "protocol-words"),
        (Column::Note, "protocol-of-them"),
    ];
    blocks.extend(Block::table(columns, seats, words));
    let has_stations = record.election.contests.iter().any(|contest| places::are_stations(record, contest));
    let stations = status::stations(record, words).filter(|_| has_stations || record.election.part.is_some());
    blocks.extend(law::sentences(record, words).into_iter().chain(stations).map(Block::note));
    blocks
}
