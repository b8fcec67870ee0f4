//! The results protocol that a commission signs, in one language and independent of the output format.
//!
//! The structure follows the Law on Elections, Art. 43 and 44: the figures, repeated in words; the commission's
//! corrections, acceptances and lots; its decision; and the members' signatures. Annexes follow the signatures.

mod actions;
mod annexes;
mod ballot_accounts;
mod blocks;
mod contest;
mod decision;
mod introduction;
mod page;
pub(crate) mod reading;
mod signing;
#[cfg(test)]
pub(crate) mod tests;

use annexes::Annexes;
use blocks::{Block, Section};
use contest::ContestPart;
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_record::signing::signatures::Signatures;
use saylau_record::state::State;
use saylau_tally::text::Language;
use serde::Serialize;

use crate::view::palette::Palette;
use crate::view::{lower_commissions, notices, rounds, status, titles};

pub use page::protocol_page;

/// The translated content of a protocol.
#[derive(Serialize)]
pub(crate) struct Protocol {
    /// The language code.
    language: &'static str,
    /// The commission, if the record names one.
    commission: Option<String>,
    heading: String,
    title: String,
    /// The heading and the title, after the state if it is not final.
    title_of_file: String,
    /// The day of voting, and the status if only signatures are missing.
    day: String,
    /// The status printed on every sheet if the result is not final.
    watermark: Option<String>,
    /// The signed text, which ends with the signatures.
    signed: Vec<Section>,
    annexes: Vec<Section>,
    /// The page number template, with `{page}` and `{pages}` placeholders.
    page: String,
    pub(crate) record_sha256: String,
}

impl Protocol {
    /// Builds the protocol from a record, the digest of its `record.json` and its signatures.
    pub(crate) fn new(record: &Record, record_sha256: &str, signatures: &Signatures, language: Language) -> Self {
        let words = &crate::view::lookup::words(record, language);
        let (contests, palette) = (rounds::display_order(record).into_iter(), Palette::new(record));
        let contests: Vec<_> = contests.filter_map(|entry| ContestPart::new(record, entry, &palette, words)).collect();
        let annexes = Annexes::new(record, &contests, words);
        let mut signed = vec![status_section(record, signatures, words)];
        signed.extend(contests.iter().flat_map(ContestPart::sections));
        // Let the first figures break across sheets, so that the header is not left alone on the first sheet.
        signed.iter_mut().take(2).for_each(|section| section.is_whole = false);
        signed.extend(actions::sections(record, words));
        // A signed and sealed sheet would pass for a result, whatever it says.
        let signing = (!record.is_what_if()).then(|| signing::blocks(record.commission.as_ref(), signatures, words));
        let end = annexes.list.into_iter().chain(signing.into_iter().flatten());
        signed.extend(decision::sections(record, &contests, end, words));
        signed.retain(|section| !section.blocks.is_empty());
        let (heading, title) = (tr!(words, "protocol-heading"), titles::election(&record.election, words));
        let commission = record.commission.as_ref().map(|commission| commission.name.get(language).to_owned());
        let mut day = format!("{}: {}", tr!(words, "protocol-day"), rounds::format_dates(record, words));
        if let Some(status) = unsigned_status(record, signatures, words) {
            day = format!("{day} · {status}");
        }
        Self {
            language: language.code(),
            commission: commission.filter(|name| *name != title),
            title_of_file: status::titled(record, format!("{heading}. {title}"), words),
            heading,
            title,
            day,
            watermark: status::banner(record, words),
            signed,
            annexes: annexes.sections,
            page: tr!(words, "protocol-page", page = "{page}", pages = "{pages}"),
            record_sha256: record_sha256.to_owned(),
        }
    }
}

/// Returns the status of a result that lacks only signatures. It does not say so, because this protocol will be signed.
fn unsigned_status(record: &Record, signatures: &Signatures, words: &Words) -> Option<String> {
    match State::new(record, Some(signatures)) {
        State::OwnRule if record.commission.is_none() => Some("state-unofficial"),
        State::Counted | State::OwnRule => Some("state-final"),
        _ => None,
    }
    .map(|key| words.message(key))
}

/// Returns the opening section: the part of the election covered, the status (unless only signatures are missing), the
/// annulments, withdrawals and corrections, and the result that this one replaces.
fn status_section(record: &Record, signatures: &Signatures, words: &Words) -> Section {
    let part = record.election.part.iter().map(|part| part.get(words.language()));
    let mut blocks: Vec<Block> =
        part.map(|part| Block::strong(format!("{}: {part}", tr!(words, "protocol-part")))).collect();
    let state = State::new(record, Some(signatures));
    if !matches!(state, State::Counted | State::OwnRule) {
        blocks.push(Block::title(status::label(record, &state, words)));
        blocks.extend(status::reasons(record, words).iter().map(Block::text));
    }
    blocks.extend(
        notices::lines(record, words).into_iter().chain(lower_commissions::lines(record, words)).map(Block::text),
    );
    blocks.extend(crate::view::completion::line(record, words).map(Block::text));
    if let Some(former) = &record.replaces {
        blocks.extend([Block::strong(tr!(words, "protocol-replaces")), Block::text(former)]);
    }
    Section::new(blocks)
}
