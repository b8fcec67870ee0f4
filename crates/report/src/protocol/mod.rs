//! The protocol of the results as a commission signs it: everything that stands on the sheet, in one language and in no format.
//!
//! It follows the Law on Elections, Art. 43 and 44: the figures established, repeated in words; votes and outcomes with the provisions they
//! follow from; what was decided and accepted; the members' signatures. It is made from the same views as the page.

mod contest;
mod page;
mod signing;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use serde::Serialize;

use saylau_tally::text::Language;

use crate::terminal::summary;
use crate::view::chamber::Chamber;
use crate::view::corrections::CorrectionsView;
use crate::view::headline::Headline;
use crate::view::inputs::{AcceptanceRow, DecisionRow, FindingRow, InputsView};
use crate::view::status::{self, reasons};
use crate::view::{rounds, titles};
use saylau_record::record::Record;
use saylau_record::signatures::Signatures;
use saylau_record::state::State;
use saylau_words::number_words;
use saylau_words::numbers;
use saylau_words::{Values, Words};

use contest::ContestPart;
pub use page::protocol_page;
use signing::Signing;

/// The words that a sheet prints between its figures.
const LABELS: &[&str] = &[
    "ranked-first-preferences",
    "ranked-rounds",
    "column-about",
    "column-accepted",
    "column-among",
    "column-arithmetic",
    "column-author",
    "column-change",
    "column-chosen",
    "column-constituency",
    "column-date",
    "column-extra",
    "column-figure",
    "column-finding",
    "column-found",
    "column-integer",
    "column-last",
    "column-list",
    "column-account",
    "column-new",
    "column-next",
    "column-number",
    "column-old",
    "column-option",
    "column-outcome",
    "column-outcome-after",
    "column-outcome-before",
    "column-question",
    "column-reason",
    "column-region",
    "column-remainder",
    "column-result",
    "column-seats",
    "column-severity",
    "column-share",
    "column-station",
    "column-stations",
    "column-votes",
    "corrections-none",
    "corrections-outcomes-same",
    "protocol-annex-constituencies",
    "protocol-annex-regions",
    "protocol-constituency-number",
    "protocol-decision",
    "protocol-figures",
    "protocol-heading",
    "protocol-record",
    "protocol-source",
    "protocol-subject",
    "section-acceptances",
    "section-assumed",
    "section-decisions",
    "section-findings",
    "section-flags",
    "section-how",
    "section-waiting",
];

/// A protocol, worded.
#[derive(Serialize)]
pub(crate) struct Protocol {
    /// The code of its language.
    language: &'static str,
    /// The words between the figures, by their keys.
    labels: BTreeMap<&'static str, String>,
    /// The commission, where the record names one.
    commission: Option<String>,
    title: String,
    /// The day of voting.
    day: String,
    /// Who won, and what is said beside that.
    outcome: String,
    beside: Vec<String>,
    /// The seats of a chamber that several ballot papers fill: whose they are, how many, and from where.
    chamber: Vec<(String, Figure, String)>,
    /// By which law the result is decided.
    law: Vec<String>,
    /// What the result is called, unless it only waits for the signatures on this sheet.
    status: Option<String>,
    /// What stands across every page of a result that is not final.
    watermark: Option<String>,
    /// What is open about the result.
    reasons: Vec<String>,
    contests: Vec<ContestPart>,
    decisions: Vec<DecisionRow>,
    acceptances: Vec<AcceptanceRow>,
    assumed: Vec<String>,
    findings: Vec<FindingRow>,
    rows_set_aside: Option<String>,
    corrections: Option<CorrectionsView>,
    signing: Signing,
    /// The page's number, with `{page}` and `{pages}` where the numbers stand.
    page: String,
    pub(crate) record_sha256: String,
    /// Which program made the record.
    made: String,
}

/// A number in figures and in words.
#[derive(Debug, PartialEq, Eq, Serialize)]
pub(crate) struct Figure {
    number: String,
    words: String,
}

impl Figure {
    fn of(number: u64, words: &Words) -> Self {
        let language = words.language();
        Self { number: numbers::whole(number, language), words: number_words::in_words(number, language) }
    }
}

impl Protocol {
    /// The protocol of a record whose `record.json` has this digest, with what its signatures show.
    pub(crate) fn of(record: &Record, record_sha256: &str, signatures: &Signatures, language: Language) -> Self {
        let words = &Words::of(language);
        let inputs = InputsView::of(record, words);
        let labels = LABELS.iter().chain(signing::LABELS).map(|key| (*key, words.plain(key))).collect();
        let state = State::of(record, Some(signatures));
        let status = status::label(record, &state, words);
        let mut annexes = 0;
        let contests =
            rounds::in_order(record).into_iter().filter_map(|one| ContestPart::of(record, one, &mut annexes, words));
        let chamber = Chamber::of(record, words);
        let Headline { first, stand, .. } = Headline::of(record, chamber.as_ref(), words);
        let rows = chamber.iter().filter(|chamber| chamber.is_of_many).flat_map(Chamber::rows);
        let assumed = inputs.assumed.into_iter().filter(|line| !stand.contains(line)).collect();
        let pages = Values::default().text("page", "{page}").text("pages", "{pages}");
        Self {
            language: language.code(),
            labels,
            commission: record.commission.as_ref().map(|commission| commission.name.get(language).to_owned()),
            title: titles::election(&record.election, words),
            day: format!("{}: {}", words.plain("protocol-day"), rounds::days(record, words)),
            outcome: first,
            beside: stand,
            chamber: rows.map(|row| (row.name.clone(), Figure::of(row.seats, words), row.from.clone())).collect(),
            law: summary::law(record, false, words).into_iter().chain(status::stations(record, words)).collect(),
            watermark: (!state.is_final()).then(|| status.clone()),
            status: (!matches!(state, State::Counted | State::OwnRule)).then_some(status),
            reasons: if state.is_final() { Vec::new() } else { reasons(record, words) },
            contests: contests.collect(),
            decisions: inputs.decisions,
            acceptances: inputs.acceptances,
            assumed,
            findings: inputs.counts,
            rows_set_aside: inputs.rows_set_aside,
            corrections: record.corrections.as_ref().map(|made| CorrectionsView::of(made, record, words)),
            signing: Signing::of(record.commission.as_ref(), signatures, words),
            page: words.say("protocol-page", &pages),
            record_sha256: record_sha256.to_owned(),
            made: words.say("verify-made", &Values::default().text("program", &record.program)),
        }
    }
}
