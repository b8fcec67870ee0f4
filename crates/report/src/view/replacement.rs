//! The new protocols of a result and its totals, compared with the result that it replaces.

use std::collections::BTreeSet;

use saylau_i18n::wording::{Names, capitalize};
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_record::replaced;
use saylau_tally::correction::Corrected;
use saylau_tally::replacement::{Figures, NewProtocol, Totals};
use saylau_tally::text::{Id, visible};

use crate::view::corrections::{TotalRow, figure_name, format_value, place_name};
use crate::view::lookup;

/// The differences from the replaced result, other than corrections and outcomes.
pub(crate) struct ReplacementView {
    /// The number of leading corrections that the replaced result already included.
    pub(crate) earlier_corrections: usize,
    pub(crate) protocols: Vec<ProtocolView>,
    /// The totals that changed.
    pub(crate) totals: Vec<TotalRow>,
    /// A sentence that names the totals that were not compared, or states that none changed.
    pub(crate) totals_remark: Option<String>,
}

/// A station protocol that the replaced result did not include.
pub(crate) struct ProtocolView {
    pub(crate) heading: String,
    /// Who received the protocol, when, and why.
    pub(crate) receipt: String,
    /// The name, old value and new value of each line. Empty if the station is merged.
    pub(crate) lines: Vec<[String; 3]>,
    /// Whether the lines have old values.
    pub(crate) has_old: bool,
}

impl ReplacementView {
    /// Returns `None` if the record does not compare its figures with a replaced result.
    pub(crate) fn new(record: &Record, words: &Words) -> Option<Self> {
        let comparison = record.comparison()?;
        let earlier_corrections = usize::try_from(comparison.corrections).ok()?;
        let (mut totals, mut not_compared) = (Vec::new(), Vec::new());
        for Totals { contest, constituency, figures } in &comparison.totals {
            let new = replaced::current_totals(&record.election, &record.sums, contest, constituency);
            match figures.as_ref().zip(new) {
                Some((old, new)) => totals.extend(total_rows(record, contest, constituency, [old, &new], words)),
                None => not_compared.push(place_name(&record.election, contest, constituency, words)),
            }
        }
        let totals_remark = if not_compared.is_empty() {
            totals.is_empty().then(|| tr!(words, "replaced-totals-same"))
        } else {
            Some(tr!(words, "replaced-totals-not-compared", list = not_compared.join("; ")))
        };
        let protocols = comparison.protocols.iter().map(|protocol| ProtocolView::new(record, protocol, words));
        Some(Self { earlier_corrections, protocols: protocols.collect(), totals, totals_remark })
    }
}

impl ProtocolView {
    fn new(record: &Record, protocol: &NewProtocol, words: &Words) -> Self {
        let NewProtocol { contest, constituency, station, date, author, reason, old, new } = protocol;
        let current = new.as_ref();
        let names = Names::new(&record.election, contest, constituency, words);
        let line = |figure: Corrected| {
            // The station's current figures include corrections that were made to this protocol later.
            let corrections = record.corrections.iter().flat_map(|corrections| &corrections.made);
            let first_correction = corrections.map(|made| &made.correction).find(|entry| {
                (&entry.contest, &entry.constituency, &entry.station, &entry.figure)
                    == (contest, constituency, station, &figure)
            });
            let new = first_correction.map_or_else(|| current?.get(&figure), |entry| entry.old);
            let old = old.as_ref().map(|old| format_value(old.get(&figure), words));
            [capitalize(&figure_name(&figure, &names, words)), old.unwrap_or_default(), format_value(new, words)]
        };
        let figures = current.map(|current| list_figures(record, contest, constituency, old.iter().chain([current])));
        let mut heading = tr!(words, "new-protocol", station = station.as_str());
        if record.election.contests.len() > 1 {
            heading = format!("{heading} ({})", place_name(&record.election, contest, constituency, words));
        }
        Self {
            heading,
            receipt: tr!(words, "new-protocol-receipt", author = visible(author), date, reason = visible(reason)),
            lines: figures.into_iter().flatten().map(line).collect(),
            has_old: old.is_some(),
        }
    }
}

/// Returns a row for each total of a constituency that differs between the `old` and the `new` figures.
fn total_rows(
    record: &Record,
    contest: &Id,
    constituency: &Id,
    [old, new]: [&Figures; 2],
    words: &Words,
) -> Vec<TotalRow> {
    let names = Names::new(&record.election, contest, constituency, words);
    let stations = (tr!(words, "protocol-stations"), Some(old.stations), Some(new.stations));
    let figures = list_figures(record, contest, constituency, [old, new].into_iter())
        .into_iter()
        .map(|figure| (figure_name(&figure, &names, words), old.get(&figure), new.get(&figure)));
    let changed = [stations].into_iter().chain(figures).filter(|(_, old, new)| old != new);
    let rows = changed.map(|(figure, old, new)| TotalRow {
        place: place_name(&record.election, contest, constituency, words),
        figure,
        old: format_value(old, words),
        new: format_value(new, words),
    });
    rows.collect()
}

/// Lists the accounts that any of `all` reports, then the options in ballot order.
fn list_figures<'f>(
    record: &Record,
    contest: &Id,
    constituency: &Id,
    all: impl Iterator<Item = &'f Figures>,
) -> Vec<Corrected> {
    let accounts: BTreeSet<_> = all.flat_map(|figures| figures.accounts.keys().copied()).collect();
    let ballot = lookup::paper(&record.election, contest, constituency);
    let options = ballot.into_iter().flat_map(|ballot| &ballot.options);
    let options = options.map(|option| Corrected::Option(option.id.clone()));
    accounts.into_iter().map(Corrected::Account).chain(options).collect()
}
