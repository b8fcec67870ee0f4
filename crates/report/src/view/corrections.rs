//! The corrections of an election and of its parts, with the totals and outcomes that they changed.

use std::collections::BTreeSet;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, key, tr};
use saylau_record::corrections::Corrections;
use saylau_record::record::Record;
use saylau_record::replaced;
use saylau_tally::correction::{Corrected, Correction, WithheldCorrection};
use saylau_tally::count::ContestSums;
use saylau_tally::election::Election;
use saylau_tally::law::ChangedOutcome;
use saylau_tally::outcome::Outcome;
use saylau_tally::text::{Id, visible};

use crate::view::lookup;
use crate::view::replacement::{ProtocolView, ReplacementView};
use crate::view::titles::place;

/// The corrections of a record.
pub(crate) struct CorrectionsView {
    /// The protocols that the replaced result did not include.
    pub(crate) protocols: Vec<ProtocolView>,
    /// The corrections, except for `earlier_rows`.
    pub(crate) rows: Vec<CorrectionRow>,
    /// The corrections that the replaced result already included. Empty unless `compares_figures` is set.
    pub(crate) earlier_rows: Vec<CorrectionRow>,
    pub(crate) totals: Vec<TotalRow>,
    pub(crate) totals_remark: Option<String>,
    /// Whether `totals` are compared with the replaced result rather than with the uncorrected figures.
    pub(crate) compares_figures: bool,
    pub(crate) outcomes: Vec<OutcomeRow>,
    /// Whether the result replaces another, which may differ in more than the corrected figures.
    pub(crate) replaces: bool,
    /// Whether `outcomes` are compared with the replaced result rather than with the uncorrected figures.
    is_compared: bool,
    /// The sentence that explains the corrections of merged stations, if there are any.
    pub(crate) withheld_remark: Option<String>,
}

/// One correction.
pub(crate) struct CorrectionRow {
    /// The lower commission that made the correction, or an empty string for the record's own commission.
    pub(crate) part: String,
    pub(crate) line: String,
    pub(crate) date: String,
    pub(crate) author: String,
    pub(crate) reason: String,
    pub(crate) place: String,
    pub(crate) station: String,
    pub(crate) figure: String,
    pub(crate) old: String,
    pub(crate) new: String,
    pub(crate) changed: Vec<String>,
}

/// A constituency total that changed.
pub(crate) struct TotalRow {
    pub(crate) place: String,
    pub(crate) figure: String,
    pub(crate) old: String,
    pub(crate) new: String,
}

/// An outcome that changed.
pub(crate) struct OutcomeRow {
    pub(crate) place: String,
    pub(crate) before: String,
    pub(crate) after: String,
}

impl CorrectionsView {
    /// Returns `None` if the election has no table of corrections, no part was corrected and no result is compared.
    pub(crate) fn new(record: &Record, words: &Words) -> Option<Self> {
        let (local, lower) = (record.corrections.as_ref(), &record.parts.corrections);
        let compared = changes_since_replaced(record, words);
        let replacement = ReplacementView::new(record, words);
        let lower_withheld = &record.parts.withheld;
        if local.is_none()
            && lower.is_empty()
            && lower_withheld.is_empty()
            && compared.is_none()
            && replacement.is_none()
        {
            return None;
        }
        let lower_rows = lower.iter().map(|entry| CorrectionRow {
            part: visible(&entry.part).into_owned(),
            ..row(&entry.correction, &[], record, words)
        });
        let lower_rows = lower_rows
            .chain(lower_withheld.iter().map(|entry| withheld_row(&entry.part, &entry.correction, record, words)));
        let mut made = local.map_or_default(|local| own_rows(local, record, words)).into_iter();
        let has_withheld = !lower_withheld.is_empty() || local.is_some_and(|local| !local.withheld.is_empty());
        let compares_figures = replacement.is_some();
        let (earlier, protocols, totals, totals_remark) = match replacement {
            Some(view) => (view.earlier_corrections, view.protocols, view.totals, view.totals_remark),
            None => (0, Vec::new(), totals(record, words), None),
        };
        // The effect of an earlier correction is recomputed with today's protocols, so it may never have occurred.
        let earlier_rows = made.by_ref().take(earlier).map(|row| CorrectionRow { changed: Vec::new(), ..row });
        Some(Self {
            protocols,
            earlier_rows: earlier_rows.collect(),
            rows: lower_rows.chain(made).collect(),
            totals,
            totals_remark,
            compares_figures,
            withheld_remark: has_withheld.then(|| tr!(words, "corrections-withheld")),
            replaces: record.replaces.is_some(),
            is_compared: compared.is_some(),
            outcomes: compared.unwrap_or_else(|| changes_from_corrections(record, words)),
        })
    }

    /// Returns the message key of the section's title.
    pub(crate) fn title(&self) -> &'static str {
        if self.compares_figures { key!("section-changes") } else { key!("section-corrections") }
    }

    /// Returns the message key of the heading above the totals.
    pub(crate) fn totals_heading(&self) -> &'static str {
        if self.compares_figures { key!("replaced-totals") } else { key!("corrections-totals") }
    }

    /// Returns the message keys of the headers for the earlier and the current outcome.
    pub(crate) fn outcome_headers(&self) -> [&'static str; 2] {
        if self.is_compared {
            [key!("column-outcome-replaced"), key!("column-outcome-now")]
        } else {
            [key!("column-outcome-before"), key!("column-outcome-after")]
        }
    }

    /// Returns the message key of the sentence that states whether an outcome changed, or `None` if nothing could be
    /// compared.
    pub(crate) fn verdict(&self) -> Option<&'static str> {
        match (self.is_compared, self.outcomes.is_empty()) {
            (true, true) => Some("replaced-outcomes-same"),
            (true, false) => Some("replaced-outcome-changed"),
            (false, false) => Some("protocol-outcome-changed"),
            (false, true) if self.withheld_remark.is_some() => None,
            (false, true) if self.rows.iter().all(|row| row.part.is_empty()) && !self.rows.is_empty() => {
                Some("corrections-outcomes-same")
            }
            (false, true) => None,
        }
    }
}

/// Returns the outcomes that differ from the replaced result, or `None` if the record does not compare them.
pub(crate) fn changes_since_replaced(record: &Record, words: &Words) -> Option<Vec<OutcomeRow>> {
    let row = |earlier: &ChangedOutcome| {
        let outcome = |outcome| describe_outcome(record, &earlier.contest, &earlier.constituency, outcome, words);
        OutcomeRow {
            place: place_name(&record.election, &earlier.contest, &earlier.constituency, words),
            before: outcome(earlier.outcome.as_ref()),
            after: outcome(replaced::outcome_in(&record.results, earlier)),
        }
    };
    if record.election.part.is_some() || record.provisional {
        return None;
    }
    let changed = record.earlier.as_ref()?.outcomes.as_ref()?;
    Some(changed.iter().map(row).collect())
}

/// Returns the outcomes that the record's own corrections changed.
fn changes_from_corrections(record: &Record, words: &Words) -> Vec<OutcomeRow> {
    let Some(corrections) = &record.corrections else { return Vec::new() };
    let all = record.results.iter().flat_map(|result| result.determinations.iter().map(move |entry| (result, entry)));
    let changed = all.filter_map(|(result, after)| {
        let before = corrections
            .before
            .results
            .as_deref()
            .and_then(|results| lookup::determination(results, &result.contest, &after.constituency));
        let outcome = |outcome| describe_outcome(record, &result.contest, &after.constituency, outcome, words);
        let (before, after_outcome) = (before.map(|before| &before.outcome), Some(&after.outcome));
        (before != after_outcome).then(|| OutcomeRow {
            place: place_name(&record.election, &result.contest, &after.constituency, words),
            before: outcome(before),
            after: outcome(after_outcome),
        })
    });
    changed.collect()
}

fn row(correction: &Correction, changed: &[ChangedOutcome], record: &Record, words: &Words) -> CorrectionRow {
    let election = &record.election;
    CorrectionRow {
        part: String::new(),
        line: correction.line.to_string(),
        date: words.date(correction.date),
        author: correction.author.clone(),
        reason: correction.reason.clone(),
        place: place_name(election, &correction.contest, &correction.constituency, words),
        station: correction.station.to_string(),
        figure: corrected_figure_name(correction, election, words),
        old: format_old(correction, words),
        new: format_value(correction.new, words),
        changed: changed
            .iter()
            .map(|entry| {
                let place = place_name(election, &entry.contest, &entry.constituency, words);
                let outcome =
                    describe_outcome(record, &entry.contest, &entry.constituency, entry.outcome.as_ref(), words);
                format!("{place}: {outcome}")
            })
            .collect(),
    }
}

/// Formats the figure before a correction. A cell that was not a number is shown as it was written.
pub(crate) fn format_old(correction: &Correction, words: &Words) -> String {
    match (&correction.unreadable, correction.old) {
        (Some(cell), None | Some(0)) => visible(cell).into_owned(),
        (Some(cell), old) => format!("{} + {}", format_value(old, words), visible(cell)),
        (None, old) => format_value(old, words),
    }
}

/// Returns the rows of the record's own corrections, in the order in which they were made.
fn own_rows(corrections: &Corrections, record: &Record, words: &Words) -> Vec<CorrectionRow> {
    let made =
        corrections.made.iter().map(|made| (made.correction.line, row(&made.correction, &made.changed, record, words)));
    let withheld = corrections.withheld.iter().map(|entry| (entry.line, withheld_row("", entry, record, words)));
    let mut rows: Vec<_> = made.chain(withheld).collect();
    rows.sort_by_key(|(line, _)| *line);
    rows.into_iter().map(|(_, row)| row).collect()
}

fn withheld_row(part: &str, correction: &WithheldCorrection, record: &Record, words: &Words) -> CorrectionRow {
    CorrectionRow {
        part: visible(part).into_owned(),
        line: correction.line.to_string(),
        date: words.date(correction.date),
        author: correction.author.clone(),
        reason: correction.reason.clone(),
        place: place_name(&record.election, &correction.contest, &correction.constituency, words),
        station: correction.row.to_string(),
        figure: tr!(words, "correction-withheld"),
        old: "–".to_owned(),
        new: "–".to_owned(),
        changed: Vec::new(),
    }
}

fn totals(record: &Record, words: &Words) -> Vec<TotalRow> {
    let (election, local, mut seen) = (&record.election, record.corrections.as_ref(), BTreeSet::new());
    let lower = || record.parts.corrections.iter().map(|entry| &entry.correction);
    let made = lower().chain(local.into_iter().flat_map(|local| &local.made).map(|made| &made.correction));
    let row = |entry: &Correction| {
        let [old, new] = [local.map_or(&record.sums, |local| &local.before.sums), &record.sums]
            .map(|sums| total(entry, election, sums));
        // The earlier sums already include the corrections of lower commissions, so undo those.
        let same = lower().filter(|other| {
            (&other.contest, &other.constituency, &other.figure) == (&entry.contest, &entry.constituency, &entry.figure)
        });
        let old = same.rev().fold(old, |sum, other| {
            Some(sum?.saturating_add(other.old.unwrap_or(0)).saturating_sub(other.new.unwrap_or(0)))
        });
        (old != new).then(|| TotalRow {
            place: place_name(election, &entry.contest, &entry.constituency, words),
            figure: corrected_figure_name(entry, election, words),
            old: format_value(old, words),
            new: format_value(new, words),
        })
    };
    made.filter(|entry| seen.insert((&entry.contest, &entry.constituency, &entry.figure))).filter_map(row).collect()
}

/// Returns the constituency total of the corrected figure.
fn total(correction: &Correction, election: &Election, sums: &[ContestSums]) -> Option<u64> {
    let Correction { contest, constituency, figure, .. } = correction;
    let count = sums.iter().find(|sums| sums.contest == *contest)?.constituencies.get(constituency)?;
    match figure {
        Corrected::Account(account) => count.accounts.get(account).map(|figure| figure.sum),
        Corrected::Option(id) => {
            count.votes.get(lookup::option_index(lookup::paper(election, contest, constituency)?, id)?).copied()
        }
    }
}

fn corrected_figure_name(correction: &Correction, election: &Election, words: &Words) -> String {
    figure_name(&correction.figure, &Names::new(election, &correction.contest, &correction.constituency, words), words)
}

pub(super) fn figure_name(figure: &Corrected, names: &Names, words: &Words) -> String {
    match figure {
        Corrected::Account(account) => words.account(*account),
        Corrected::Option(id) => tr!(words, "correction-votes", option = names.option(id)),
    }
}

pub(crate) fn format_value(number: Option<u64>, words: &Words) -> String {
    number.map_or_else(|| tr!(words, "correction-not-reported"), |number| words.votes(number))
}

/// Returns the display name of a contest and constituency.
pub(crate) fn place_name(election: &Election, contest: &Id, constituency: &Id, words: &Words) -> String {
    election.contest(contest).map_or_default(|contest| place(election, contest, constituency, words))
}

/// Describes an outcome, or states that there is none or that stations are missing.
fn describe_outcome(
    record: &Record,
    contest: &Id,
    constituency: &Id,
    outcome: Option<&Outcome>,
    words: &Words,
) -> String {
    if record.progress_in(contest, constituency).is_some() {
        return tr!(words, "word-outcome-counting");
    }
    let Some(outcome) = outcome else { return tr!(words, "correction-no-outcome") };
    let names = Names::new(&record.election, contest, constituency, words);
    wording::plain_outcome(outcome, &names, words)
}
