//! The last part of the report page: findings, acceptances, decisions, legal parameters and input files.

use jiff::civil::Date;
use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, key, tr};
use saylau_record::record::{FindingsRecord, Record};
use saylau_record::secrecy::DEFINITION;
use saylau_tally::election::Election;
use saylau_tally::finding::{Severity, Source};
use saylau_tally::outcome::{DecisionKind, RecordedDecision};
use saylau_tally::text::{Id, Text};

use crate::findings_csv;
use crate::view::assumptions;
use crate::view::corrections::place_name;
use crate::view::mappings::MappingsView;

/// The view of a result's inputs.
#[derive(Default)]
pub(crate) struct InputsView {
    /// The unconfirmed assumptions.
    pub(crate) assumed: Vec<String>,
    /// One line that states what was guessed and what was checked.
    pub(crate) basis: String,
    pub(crate) counts: Vec<FindingRow>,
    /// The text shown if there are no findings to list.
    pub(crate) none: String,
    pub(crate) listed: Vec<ListedRow>,
    /// The note shown if only some findings are listed.
    pub(crate) unlisted: Option<String>,
    pub(crate) rows_set_aside: Option<String>,
    pub(crate) acceptances: Vec<AcceptanceRow>,
    pub(crate) decisions: Vec<DecisionRow>,
    pub(crate) parameters: Vec<ParameterRow>,
    pub(crate) edition_sha256: String,
    pub(crate) sources: Vec<SourceRow>,
    pub(crate) mappings: MappingsView,
}

/// The number of findings with one code.
pub(crate) struct FindingRow {
    /// The CSS class of the severity.
    pub(crate) class: &'static str,
    pub(crate) heading: String,
    pub(crate) code: String,

    /// The count as text, such as `3 problems · 2 accepted`.
    pub(crate) said: String,
}

/// One finding in full.
pub(crate) struct ListedRow {
    pub(crate) class: &'static str,
    pub(crate) severity: String,
    pub(crate) place: String,
    pub(crate) station: String,
    pub(crate) message: String,
    pub(crate) accepted: bool,
}

/// An acceptance as recorded.
pub(crate) struct AcceptanceRow {
    pub(crate) heading: String,
    pub(crate) about: String,
    pub(crate) author: String,
    pub(crate) date: String,
    pub(crate) reason: String,
}

/// A lot or ruling as recorded.
pub(crate) struct DecisionRow {
    pub(crate) place: String,
    pub(crate) kind: String,
    pub(crate) among: String,
    pub(crate) chosen: String,
    pub(crate) author: String,
    pub(crate) date: String,
}

/// A parameter of the law.
pub(crate) struct ParameterRow {
    pub(crate) name: String,
    pub(crate) value: String,
    pub(crate) from: String,
    pub(crate) source: String,
}

/// An input file.
pub(crate) struct SourceRow {
    pub(crate) path: String,
    pub(crate) read: String,
    pub(crate) counted: String,
    pub(crate) set_aside: String,
    pub(crate) bytes: String,
    pub(crate) sha256: String,
}

impl InputsView {
    pub(crate) fn new(record: &Record, words: &Words) -> Self {
        let assumed = assumptions::by_code(record, words).into_iter().map(|(_, line)| line).collect::<Vec<_>>();
        let is_clean = assumed.is_empty() && !assumptions::has_flags(record);
        Self {
            none: words.message(if is_clean { key!("findings-none") } else { key!("findings-no-warnings") }),
            assumed,
            basis: assumptions::describe_checks(record, true, words),
            acceptances: acceptance_rows(record, words),
            decisions: record
                .decisions
                .iter()
                .map(|decision| decision_row(&record.election, decision, words))
                .collect(),
            parameters: parameter_rows(record, words),
            edition_sha256: record.edition.sha256.clone(),
            mappings: MappingsView::new(record, words),
            ..Self::from_findings(&record.findings, Some(record), &record.sources, words)
        }
    }

    /// Builds a view of only the findings and sources, which is all that a parliamentary vote has. `record` is that
    /// of an election.
    pub(crate) fn from_findings(
        findings: &FindingsRecord,
        record: Option<&Record>,
        sources: &[Source],
        words: &Words,
    ) -> Self {
        let found: u64 = findings.counts.iter().map(|count| count.found).fold(0, u64::saturating_add);
        let listed = findings.listed.len() as u64;
        let unlisted = (found > listed).then(|| tr!(words, "findings-unlisted", listed, found));
        let rows = findings.rows_set_aside;
        Self {
            counts: count_rows(findings, record, words),
            none: tr!(words, "findings-none"),
            listed: listed_rows(findings, record, words),
            unlisted,
            rows_set_aside: (rows > 0).then(|| tr!(words, "rows-set-aside", rows)),
            sources: sources
                .iter()
                .map(|source| SourceRow {
                    path: source.path.clone(),
                    read: words.whole(source.rows_read),
                    counted: words.whole(source.rows_counted),
                    set_aside: words.whole(source.rows_set_aside),
                    bytes: if source.sha256.is_empty() { "–".to_owned() } else { words.whole(source.bytes) },
                    sha256: if source.sha256.is_empty() {
                        tr!(words, "digest-withheld")
                    } else {
                        source.sha256.clone()
                    },
                })
                .collect(),
            ..Self::default()
        }
    }
}

/// Returns the severity to show for a finding. A place that may still report is outstanding, not an error.
fn severity_name(record: Option<&Record>, code: &str, severity: Severity) -> &'static str {
    let is_awaited = severity == Severity::Blocking && record.is_some_and(|record| record.awaits(code));
    if is_awaited { "outstanding" } else { findings_csv::severity_name(severity) }
}

fn count_rows(findings: &FindingsRecord, record: Option<&Record>, words: &Words) -> Vec<FindingRow> {
    let row = |count: &saylau_record::record::FindingCount| {
        let class = severity_name(record, &count.code, count.severity);
        let accepted =
            (count.accepted > 0).then(|| format!(" · {}", tr!(words, "found-accepted", found = count.accepted)));
        FindingRow {
            said: words.say_number(&format!("found-{class}"), "found", count.found) + &accepted.unwrap_or_default(),
            class,
            heading: words.finding_heading(&count.code),
            code: count.code.clone(),
        }
    };
    findings.counts.iter().filter(|count| !assumptions::is_always_shown(&count.code, count.severity)).map(row).collect()
}

fn listed_rows(findings: &FindingsRecord, record: Option<&Record>, words: &Words) -> Vec<ListedRow> {
    let row = |listed: &saylau_record::record::ListedFinding| {
        let class = severity_name(record, &listed.finding.code, listed.finding.severity);
        ListedRow {
            class,
            severity: words.message(&format!("severity-{class}")),
            place: listed.finding.place.as_ref().map_or_default(findings_csv::format_place),
            station: listed.finding.station.as_ref().map_or_default(Id::to_string),
            message: findings_csv::message(&listed.finding, record.map(|record| &record.election), words),
            accepted: listed.accepted,
        }
    };
    findings.listed.iter().map(row).collect()
}

/// Returns the author of a decision, or an empty string if nobody stated one.
pub(crate) fn stated_author(author: Option<&Text>, words: &Words) -> String {
    author.map_or_default(|author| author.get(words.language()).to_owned())
}

/// Returns the date of a decision, or an empty string if nobody stated one.
pub(crate) fn stated_date(date: Option<Date>, words: &Words) -> String {
    date.map_or_default(|date| words.date(date))
}

fn acceptance_rows(record: &Record, words: &Words) -> Vec<AcceptanceRow> {
    let language = words.language();
    let row = |acceptance: &saylau_tally::finding::Acceptance| AcceptanceRow {
        heading: words.finding_heading(&acceptance.code),
        about: [&acceptance.contest, &acceptance.station]
            .into_iter()
            .flatten()
            .map(Id::to_string)
            .collect::<Vec<_>>()
            .join(", "),
        author: stated_author(acceptance.author.as_ref(), words),
        date: stated_date(acceptance.date, words),
        reason: acceptance.reason.get(language).to_owned(),
    };
    record.acceptances.iter().map(row).collect()
}

pub(crate) fn decision_row(election: &Election, decision: &RecordedDecision, words: &Words) -> DecisionRow {
    let names = Names::new(election, &decision.contest, &decision.constituency, words);
    let kind = match decision.by {
        DecisionKind::Lot => key!("decision-lot"),
        DecisionKind::Ruling => key!("decision-ruling"),
    };
    DecisionRow {
        place: place_name(election, &decision.contest, &decision.constituency, words),
        kind: words.message(kind),
        among: names.choices(&decision.among),
        chosen: names.choices(&decision.chosen),
        author: stated_author(decision.author.as_ref(), words),
        date: stated_date(decision.date, words),
    }
}

fn parameter_rows(record: &Record, words: &Words) -> Vec<ParameterRow> {
    let row = |parameter: &saylau_tally::law::Parameter| ParameterRow {
        name: words.message(&format!("parameter-{}", parameter.key)),
        value: wording::parameter(parameter, words),
        from: words.date(parameter.from),
        source: parameter.source.clone(),
    };
    let quorum = record.election.quorum().map(|quorum| ParameterRow {
        name: tr!(words, "parameter-own-quorum"),
        value: quorum.written(),
        from: words.date(record.election.date),
        source: DEFINITION.to_owned(),
    });
    record.edition.parameters.iter().map(row).chain(quorum).collect()
}
