//! The commission's actions other than counting: new protocols, corrections, annulments, accepted findings, lots and rulings.

use std::collections::BTreeMap;

use saylau_i18n::wording::capitalize;
use saylau_i18n::{Words, key, tr};
use saylau_record::record::{FindingCount, Record};
use saylau_tally::finding::{Acceptance, Finding};
use saylau_tally::text::Id;

use super::blocks::{Block, Column, Section, prepend_heading};
use super::reading::strip_advice;
use crate::findings_csv;
use crate::view::annulments::{self, AnnulledFigures};
use crate::view::corrections::{CorrectionRow, CorrectionsView};
use crate::view::lower_commissions::{self, AcceptedRow};
use crate::view::replacement::ProtocolView;
use crate::view::{inputs, lookup, titles};

pub(super) fn sections(record: &Record, words: &Words) -> Vec<Section> {
    let corrections = CorrectionsView::new(record, words).into_iter().flat_map(|view| {
        let earlier = correction_sections(record, &view.earlier_rows, words);
        [(view.title(), change_sections(record, view, words)), (key!("section-earlier-corrections"), earlier)]
    });
    let others = [
        (key!("section-annulled"), annulled_sections(record, words)),
        (key!("section-accepted-below"), lower_acceptance_sections(record, words)),
        (key!("section-acceptances"), acceptance_sections(record, words)),
        (key!("protocol-lots"), lot_sections(record, words)),
    ];
    corrections
        .chain(others)
        .flat_map(|(key, sections)| prepend_heading([Block::title(words.message(key))], sections))
        .collect()
}

/// Joins the texts that are not empty.
fn join_stated(texts: [&str; 2], separator: &str) -> String {
    texts.into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(separator)
}

/// Returns a line with the author, date and reason of an action. The author and the date may be empty.
fn action_line(author: &str, date: &str, reason: &str, words: &Words) -> Block {
    let reason = format!("{}: {reason}", tr!(words, "protocol-reason"));
    Block::text(join_stated([&join_stated([author, date], ", "), &reason], ". "))
}

/// Returns `place`, or an empty string if the election has only one outcome.
fn place_if_ambiguous(record: &Record, place: &str) -> String {
    if lookup::has_several_outcomes(record) { place.to_owned() } else { String::new() }
}

/// Returns the author's name, prefixed with the lower commission if there is one.
fn qualified_author(part: &str, author: &str) -> String {
    join_stated([part, author], ": ")
}

const PLACE: (Column, &str) = (Column::Text, key!("column-question"));
const FIGURE: (Column, &str) = (Column::Text, key!("column-figure"));
const OLD: (Column, &str) = (Column::Number, key!("column-old"));
const NEW: (Column, &str) = (Column::Figure, key!("column-new"));

fn annulled_sections(record: &Record, words: &Words) -> Vec<Section> {
    let to_section = |AnnulledFigures { heading, rows, notes }| {
        let table = Block::table([FIGURE, (Column::Number, key!("column-number"))], rows, words);
        Section::new([Block::text(heading)].into_iter().chain(table).chain(notes.into_iter().map(Block::note)))
    };
    let details = Section::new(annulments::details(record, words).into_iter().map(Block::text));
    let details = (!details.blocks.is_empty()).then_some(details);
    details.into_iter().chain(AnnulledFigures::all(record, words).into_iter().map(to_section)).collect()
}

fn new_protocol_section(protocol: ProtocolView, words: &Words) -> Section {
    let figures = Block::table([FIGURE, OLD, NEW], protocol.lines, words);
    let figures = figures.unwrap_or_else(|| Block::text(tr!(words, "new-protocol-merged")));
    Section::new([Block::heading(protocol.heading), Block::text(protocol.receipt), figures])
}

fn correction_sections(record: &Record, rows: &[CorrectionRow], words: &Words) -> Vec<Section> {
    let to_section = |rows: &[CorrectionRow]| {
        let cells = rows.iter().map(|row| {
            [
                place_if_ambiguous(record, &row.place),
                row.station.clone(),
                capitalize(&row.figure),
                row.old.clone(),
                row.new.clone(),
            ]
        });
        let table = Block::table([PLACE, (Column::Label, key!("column-station")), FIGURE, OLD, NEW], cells, words);
        Section::new(
            [action_line(&qualified_author(&rows[0].part, &rows[0].author), &rows[0].date, &rows[0].reason, words)]
                .into_iter()
                .chain(table),
        )
    };
    let decisions =
        rows.chunk_by(|a, b| (&a.part, &a.author, &a.date, &a.reason) == (&b.part, &b.author, &b.date, &b.reason));
    decisions.map(to_section).collect()
}

/// Returns the new protocols and the corrections, followed by their effect on the totals and outcomes.
fn change_sections(record: &Record, view: CorrectionsView, words: &Words) -> Vec<Section> {
    let (verdict, [before, after], totals_heading) = (view.verdict(), view.outcome_headers(), view.totals_heading());
    let mut sections: Vec<Section> =
        view.protocols.into_iter().map(|protocol| new_protocol_section(protocol, words)).collect();
    let heading = view.compares_figures.then(|| Block::heading(tr!(words, "section-corrections")));
    sections.extend(prepend_heading(heading, correction_sections(record, &view.rows, words)));
    sections.extend(view.withheld_remark.map(|remark| Section::new([Block::note(remark)])));

    let totals = view
        .totals
        .into_iter()
        .map(|row| [place_if_ambiguous(record, &row.place), capitalize(&row.figure), row.old, row.new]);
    let outcomes = view.outcomes.into_iter().map(|row| [place_if_ambiguous(record, &row.place), row.before, row.after]);
    let totals = Block::table([PLACE, FIGURE, OLD, NEW], totals, words);
    let mut effect: Vec<Block> =
        totals.into_iter().flat_map(|table| [Block::heading(words.message(totals_heading)), table]).collect();
    effect.extend(view.totals_remark.map(Block::text));
    let outcomes = Block::table([PLACE, (Column::Text, before), (Column::Text, after)], outcomes, words);
    let verdict = verdict.map(|key| words.message(key));
    effect
        .extend(verdict.map(if outcomes.is_some() { Block::strong } else { Block::text }).into_iter().chain(outcomes));
    sections.extend((!effect.is_empty()).then(|| Section::new(effect)));
    sections
}

const ACCEPTED_COLUMNS: [(Column, &str); 3] = [
    (Column::Label, key!("column-question")),
    (Column::Label, key!("column-station")),
    (Column::Text, key!("column-finding")),
];

fn lower_acceptance_sections(record: &Record, words: &Words) -> Vec<Section> {
    let to_section = |rows: &[AcceptedRow]| {
        let AcceptedRow { part, author, date, reason, .. } = &rows[0];
        let cells = rows.iter().map(|row| [row.contest.clone(), row.station.clone(), strip_advice(&row.finding)]);
        Section::new(
            [action_line(&qualified_author(part, author), date, reason, words)].into_iter().chain(Block::table(
                ACCEPTED_COLUMNS,
                cells,
                words,
            )),
        )
    };
    let rows = lower_commissions::accepted_rows(record, words);
    let decisions =
        rows.chunk_by(|a, b| (&a.part, &a.author, &a.date, &a.reason) == (&b.part, &b.author, &b.date, &b.reason));
    decisions.map(to_section).collect()
}

fn acceptance_sections(record: &Record, words: &Words) -> Vec<Section> {
    let language = words.language();
    let to_section = |all: &[Acceptance]| {
        let Acceptance { author, date, reason, .. } = &all[0];
        let (author, date) = (inputs::stated_author(author.as_ref(), words), inputs::stated_date(*date, words));
        let act = action_line(&author, &date, reason.get(language), words);
        let rows = all.iter().flat_map(|acceptance| covered_findings(record, acceptance, words));
        Section::new([act].into_iter().chain(Block::table(ACCEPTED_COLUMNS, rows, words)))
    };
    let decisions =
        record.acceptances.chunk_by(|a, b| (&a.author, a.date, &a.reason) == (&b.author, b.date, &b.reason));
    let mut sections: Vec<Section> = decisions.map(to_section).collect();
    if let Some(last) = sections.last_mut() {
        last.blocks.extend(unlisted_totals(record, words));
        let rows = record.findings.rows_set_aside;
        let not_counted = || tr!(words, "protocol-rows-not-counted", rows);
        last.blocks.extend((rows > 0).then(|| Block::text(not_counted())));
    }
    sections
}

/// Returns the contest, station and message of each finding that an acceptance covers.
fn covered_findings(record: &Record, acceptance: &Acceptance, words: &Words) -> Vec<[String; 3]> {
    let election = &record.election;
    let row = |contest: Option<&Id>, station: Option<&Id>, message: String| {
        let contest = if election.contests.len() > 1 { contest.and_then(|id| election.contest(id)) } else { None };
        let contest = contest.map(|contest| titles::contest(election, contest, words));
        [contest.unwrap_or_default(), station.map_or_default(Id::to_string), message]
    };
    let heading = words.finding_heading(&acceptance.code);
    let finding_row = |finding: &Finding| {
        let message = strip_advice(&findings_csv::message(finding, Some(election), words));
        row(finding.contest.as_ref(), finding.station.as_ref(), format!("{heading}. {message}"))
    };
    let rows: Vec<_> = lookup::findings(record).filter(|finding| acceptance.covers(finding)).map(finding_row).collect();
    if rows.is_empty() { vec![row(acceptance.contest.as_ref(), acceptance.station.as_ref(), heading)] } else { rows }
}

/// Returns the total of accepted findings for each code that the record does not list in full.
fn unlisted_totals(record: &Record, words: &Words) -> Vec<Block> {
    let mut listed: BTreeMap<&str, u64> = BTreeMap::new();
    for entry in record.findings.listed.iter().filter(|entry| entry.accepted) {
        *listed.entry(&entry.finding.code).or_default() += 1;
    }
    let has_more = |count: &&FindingCount| count.accepted > listed.get(count.code.as_str()).copied().unwrap_or(0);
    let total_line = |count: &FindingCount| {
        Block::text(tr!(
            words,
            "protocol-accepted-in-all",
            finding = words.finding_heading(&count.code),
            accepted = count.accepted
        ))
    };
    record.findings.counts.iter().filter(has_more).map(total_line).collect()
}

fn lot_sections(record: &Record, words: &Words) -> Vec<Section> {
    let rows = record.decisions.iter().map(|decision| inputs::decision_row(&record.election, decision, words));
    let rows = rows.map(|row| {
        [
            place_if_ambiguous(record, &row.place),
            row.among,
            format!("{} ({})", row.chosen, row.kind),
            row.author,
            row.date,
        ]
    });
    let columns = [
        key!("column-question"),
        key!("column-among"),
        key!("column-chosen"),
        key!("column-author"),
        key!("column-date"),
    ];
    Block::table(columns.map(|key| (Column::Text, key)), rows, words)
        .into_iter()
        .map(|table| Section::new([table]))
        .collect()
}
