//! The acceptances and corrections of lower commissions, as shown in a higher commission's result.

use std::collections::BTreeSet;

use saylau_i18n::{Words, key, tr};
use saylau_record::record::Record;
use saylau_tally::finding::Code;
use saylau_tally::parts::PartAcceptance;
use saylau_tally::text::{Id, visible};

use crate::findings_csv;
use crate::view::{inputs, titles};

/// A finding that a lower commission accepted.
pub(crate) struct AcceptedRow {
    pub(crate) part: String,
    pub(crate) author: String,
    pub(crate) date: String,
    pub(crate) reason: String,
    /// The contest, or an empty string if the election has only one.
    pub(crate) contest: String,
    pub(crate) station: String,
    pub(crate) finding: String,
}

/// Returns the findings that lower commissions accepted, by commission.
pub(crate) fn accepted_rows(record: &Record, words: &Words) -> Vec<AcceptedRow> {
    let election = &record.election;
    let row = |acceptance: &PartAcceptance| {
        let contest = if election.contests.len() > 1 {
            acceptance.finding.contest.as_ref().and_then(|id| election.contest(id))
        } else {
            None
        };
        let heading = words.finding_heading(&acceptance.finding.code);
        let details = if acceptance.unlisted > 0 {
            tr!(words, "below-unlisted", more = acceptance.unlisted)
        } else {
            findings_csv::message(&acceptance.finding, Some(election), words)
        };
        AcceptedRow {
            part: visible(&acceptance.part).into_owned(),
            date: inputs::stated_date(acceptance.date, words),
            contest: contest.map_or_default(|contest| titles::contest(election, contest, words)),
            station: acceptance.finding.station.as_ref().map_or_default(Id::to_string),
            finding: format!("{heading}. {details}"),
            author: inputs::stated_author(acceptance.author.as_ref(), words),
            reason: words.translate(&acceptance.reason),
        }
    };
    let mut rows: Vec<_> = record.parts.acceptances.iter().map(row).collect();
    rows.sort_by(|a, b| a.part.cmp(&b.part));
    rows
}

/// Returns the sentences shown with the headline: each missing part, and the commissions that corrected or accepted
/// anything.
pub(crate) fn lines(record: &Record, words: &Words) -> Vec<String> {
    let (missing, others): (Vec<_>, Vec<_>) = record
        .parts
        .acceptances
        .iter()
        .partition(|entry| entry.finding.code == Code::PartMissing && entry.unlisted == 0);
    let describe = |entry: &PartAcceptance| {
        format!("{}: {}", entry.part, findings_csv::message(&entry.finding, Some(&record.election), words))
    };
    let mut lines: Vec<String> = missing.into_iter().map(describe).collect::<BTreeSet<_>>().into_iter().collect();
    let withheld = record.parts.withheld.iter().map(|entry| entry.part.as_str());
    let corrected: BTreeSet<&str> =
        record.parts.corrections.iter().map(|entry| entry.part.as_str()).chain(withheld).collect();
    let accepted: BTreeSet<&str> = others.into_iter().map(|entry| entry.part.as_str()).collect();
    for (key, parts) in [(key!("below-corrected"), corrected), (key!("below-accepted"), accepted)] {
        if !parts.is_empty() {
            lines.push(words.say_text(key, "list", &Vec::from_iter(parts).join(", ")));
        }
    }
    lines.iter().map(|line| visible(line).into_owned()).collect()
}
