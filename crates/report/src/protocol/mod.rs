//! The protocol of the results as a commission signs it: all that stands on its sheets, in one language and no format.
//!
//! It follows the Law on Elections, Art. 43 and 44: the figures established, repeated in words; what the commission
//! corrected, accepted and drew by lot; its decision; the members' signatures. Annexes follow the signatures.

mod about;
mod acts;
mod annexes;
mod blocks;
mod contest;
mod decision;
mod established;
mod page;
mod reading;
mod signing;
#[cfg(test)]
pub(crate) mod tests;

use serde::Serialize;

use saylau_record::record::Record;
use saylau_record::signatures::Signatures;
use saylau_record::state::State;
use saylau_tally::text::Language;
use saylau_words::{Values, Words};

use crate::view::{rounds, status, titles};
use annexes::Annexes;
use blocks::{Block, Section};
use contest::ContestPart;
pub use page::protocol_page;

/// A protocol, worded.
#[derive(Serialize)]
pub(crate) struct Protocol {
    /// The code of its language.
    language: &'static str,
    /// The commission, where the record names one.
    commission: Option<String>,
    heading: String,
    title: String,
    /// The day of voting.
    day: String,
    /// What stands on every sheet of a result that is not final.
    watermark: Option<String>,
    /// The text that is signed. It ends with the signatures.
    signed: Vec<Section>,
    annexes: Vec<Section>,
    /// The page's number, with `{page}` and `{pages}` where the numbers stand.
    page: String,
    pub(crate) record_sha256: String,
}

impl Protocol {
    /// The protocol of a record whose `record.json` has this digest, with what its signatures show.
    pub(crate) fn of(record: &Record, record_sha256: &str, signatures: &Signatures, language: Language) -> Self {
        let words = &Words::of(language);
        let contests = rounds::in_order(record).into_iter();
        let contests: Vec<_> = contests.filter_map(|one| ContestPart::of(record, one, words)).collect();
        let annexes = Annexes::of(record, &contests, words);
        let mut signed = vec![standing(record, signatures, words)];
        signed.extend(contests.iter().flat_map(ContestPart::sections));
        // Moved to the next sheet as a whole, the first figures would leave the head alone on its own.
        signed.iter_mut().take(2).for_each(|section| section.is_whole = false);
        signed.extend(acts::sections(record, words));
        let end = annexes.list.into_iter().chain(signing::blocks(record.commission.as_ref(), signatures, words));
        signed.extend(decision::sections(record, &contests, end, words));
        signed.retain(|section| !section.blocks.is_empty());
        let title = titles::election(&record.election, words);
        let commission = record.commission.as_ref().map(|commission| commission.name.get(language).to_owned());
        Self {
            language: language.code(),
            commission: commission.filter(|name| *name != title),
            heading: words.plain("protocol-heading"),
            title,
            day: format!("{}: {}", words.plain("protocol-day"), rounds::days(record, words)),
            watermark: status::banner(record, words),
            signed,
            annexes: annexes.sections,
            page: words.say("protocol-page", &Values::default().text("page", "{page}").text("pages", "{pages}")),
            record_sha256: record_sha256.to_owned(),
        }
    }
}

/// The part; what the result is called, unless it only waits for the signatures on this sheet; and which one it replaces.
fn standing(record: &Record, signatures: &Signatures, words: &Words) -> Section {
    let part = record.election.part.iter().map(|part| part.get(words.language()));
    let mut blocks: Vec<Block> =
        part.map(|part| Block::strong(format!("{}: {part}", words.plain("protocol-part")))).collect();
    let state = State::of(record, Some(signatures));
    if !matches!(state, State::Counted | State::OwnRule) {
        blocks.push(Block::title(status::label(record, &state, words)));
        blocks.extend(status::reasons(record, words).iter().map(Block::text));
    }
    if let Some(former) = &record.replaces {
        blocks.extend([Block::strong(words.plain("protocol-replaces")), Block::text(former)]);
    }
    Section::of(blocks)
}
