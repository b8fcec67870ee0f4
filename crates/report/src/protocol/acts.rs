//! What a commission did beside counting: the figures it corrected, the findings it accepted, its lots and rulings.

use std::collections::BTreeMap;

use saylau_record::record::{FindingCount, Record};
use saylau_tally::finding::{Acceptance, Finding};
use saylau_tally::text::Id;
use saylau_words::wording::capital;
use saylau_words::{Values, Words, numbers};

use super::blocks::{Block, Column, Section, headed};
use super::reading::without_advice;
use crate::findings_csv;
use crate::view::below::{self, AcceptedRow};
use crate::view::corrections::{CorrectionRow, CorrectionsView};
use crate::view::{inputs, titles};

pub(super) fn sections(record: &Record, words: &Words) -> Vec<Section> {
    let all = [
        (
            "section-corrections",
            CorrectionsView::of(record, words).map(|view| corrected(record, view, words)).unwrap_or_default(),
        ),
        ("section-accepted-below", accepted_below(record, words)),
        ("section-acceptances", accepted(record, words)),
        ("protocol-lots", lots(record, words)),
    ];
    all.into_iter().flat_map(|(key, sections)| headed([Block::title(words.plain(key))], sections)).collect()
}

/// Who decided something, when and why.
fn act(author: &str, date: &str, reason: &str, words: &Words) -> Block {
    Block::text(format!("{author}, {date}. {}: {reason}", words.plain("protocol-reason")))
}

/// The name of a contest or constituency; empty where the election has no other.
fn if_several(record: &Record, place: &str) -> String {
    let is_alone = record.results.iter().flat_map(|result| &result.determinations).nth(1).is_none();
    if is_alone { String::new() } else { place.to_owned() }
}

/// The author of an act, after the lower commission if it is one's.
fn author_in(part: &str, author: &str) -> String {
    if part.is_empty() { author.to_owned() } else { format!("{part}: {author}") }
}

fn corrected(record: &Record, view: CorrectionsView, words: &Words) -> Vec<Section> {
    let (verdict, [before, after]) = (view.verdict(), view.outcome_headers());
    let (place, line) = ((Column::Text, "column-question"), (Column::Text, "column-figure"));
    let (old, new) = ((Column::Number, "column-old"), (Column::Figure, "column-new"));
    let of_act = |rows: &[CorrectionRow]| {
        let cells = rows.iter().map(|row| {
            [
                if_several(record, &row.place),
                row.station.clone(),
                capital(&row.figure),
                row.old.clone(),
                row.new.clone(),
            ]
        });
        let table = Block::table([place, (Column::Label, "column-station"), line, old, new], cells, words);
        Section::of(
            [act(&author_in(&rows[0].part, &rows[0].author), &rows[0].date, &rows[0].reason, words)]
                .into_iter()
                .chain(table),
        )
    };
    let acts =
        view.rows.chunk_by(|a, b| (&a.part, &a.author, &a.date, &a.reason) == (&b.part, &b.author, &b.date, &b.reason));
    let mut sections: Vec<Section> = acts.map(of_act).collect();

    let totals =
        view.totals.into_iter().map(|row| [if_several(record, &row.place), capital(&row.figure), row.old, row.new]);
    let outcomes = view.outcomes.into_iter().map(|row| [if_several(record, &row.place), row.before, row.after]);
    let totals = Block::table([place, line, old, new], totals, words);
    let mut effect: Vec<Block> =
        totals.into_iter().flat_map(|table| [Block::heading(words.plain("corrections-totals")), table]).collect();
    let outcomes = Block::table([place, (Column::Text, before), (Column::Text, after)], outcomes, words);
    let verdict = verdict.map(|key| words.plain(key));
    effect
        .extend(verdict.map(if outcomes.is_some() { Block::strong } else { Block::text }).into_iter().chain(outcomes));
    sections.extend((!effect.is_empty()).then(|| Section::of(effect)));
    sections
}

const ACCEPTED_COLUMNS: [(Column, &str); 3] =
    [(Column::Label, "column-question"), (Column::Label, "column-station"), (Column::Text, "column-finding")];

fn accepted_below(record: &Record, words: &Words) -> Vec<Section> {
    let of_act = |rows: &[AcceptedRow]| {
        let AcceptedRow { part, author, date, reason, .. } = &rows[0];
        let cells = rows.iter().map(|row| [row.contest.clone(), row.station.clone(), without_advice(&row.finding)]);
        Section::of([act(&author_in(part, author), date, reason, words)].into_iter().chain(Block::table(
            ACCEPTED_COLUMNS,
            cells,
            words,
        )))
    };
    let rows = below::accepted(record, words);
    let acts =
        rows.chunk_by(|a, b| (&a.part, &a.author, &a.date, &a.reason) == (&b.part, &b.author, &b.date, &b.reason));
    acts.map(of_act).collect()
}

fn accepted(record: &Record, words: &Words) -> Vec<Section> {
    let language = words.language();
    let of_act = |all: &[Acceptance]| {
        let Acceptance { author, date, reason, .. } = &all[0];
        let act = act(author.get(language), &numbers::date(*date, language), reason.get(language), words);
        let rows = all.iter().flat_map(|acceptance| covered(record, acceptance, words));
        Section::of([act].into_iter().chain(Block::table(ACCEPTED_COLUMNS, rows, words)))
    };
    let acts = record.acceptances.chunk_by(|a, b| (&a.author, a.date, &a.reason) == (&b.author, b.date, &b.reason));
    let mut sections: Vec<Section> = acts.map(of_act).collect();
    if let Some(last) = sections.last_mut() {
        last.blocks.extend(unlisted(record, words));
        let rows = record.findings.rows_set_aside;
        let not_counted = || words.say("protocol-rows-not-counted", &Values::default().number("rows", rows, words));
        last.blocks.extend((rows > 0).then(|| Block::text(not_counted())));
    }
    sections
}

/// The contest, the station and the words of each finding that an acceptance covers.
fn covered(record: &Record, acceptance: &Acceptance, words: &Words) -> Vec<[String; 3]> {
    let election = &record.election;
    let row = |contest: Option<&Id>, station: Option<&Id>, said: String| {
        let contest = contest.and_then(|id| election.contest(id)).filter(|_| election.contests.len() > 1);
        let contest = contest.map(|contest| titles::contest(election, contest, words));
        [contest.unwrap_or_default(), station.map(Id::to_string).unwrap_or_default(), said]
    };
    let heading = words.heading(&format!("finding-{}", acceptance.code));
    let in_full = |finding: &Finding| {
        let said = without_advice(&findings_csv::message(finding, Some(election), words));
        row(finding.contest.as_ref(), finding.station.as_ref(), format!("{heading}. {said}"))
    };
    let listed = record.findings.listed.iter().map(|listed| &listed.finding);
    let rows: Vec<_> = listed.filter(|finding| acceptance.covers(finding)).map(in_full).collect();
    if rows.is_empty() { vec![row(acceptance.contest.as_ref(), acceptance.station.as_ref(), heading)] } else { rows }
}

/// A record holds only its first findings in full, so the number of the accepted ones is told where there are more.
fn unlisted(record: &Record, words: &Words) -> Vec<Block> {
    let mut listed: BTreeMap<&str, u64> = BTreeMap::new();
    for one in record.findings.listed.iter().filter(|one| one.accepted) {
        *listed.entry(&one.finding.code).or_default() += 1;
    }
    let has_more = |count: &&FindingCount| count.accepted > listed.get(count.code.as_str()).copied().unwrap_or(0);
    let said = |count: &FindingCount| {
        let values = Values::default().text("finding", words.heading(&format!("finding-{}", count.code)));
        Block::text(words.say("protocol-accepted-in-all", &values.number("accepted", count.accepted, words)))
    };
    record.findings.counts.iter().filter(has_more).map(said).collect()
}

fn lots(record: &Record, words: &Words) -> Vec<Section> {
    let rows = record.decisions.iter().map(|decision| inputs::decided(&record.election, decision, words));
    let rows = rows.map(|row| {
        [if_several(record, &row.place), row.among, format!("{} ({})", row.chosen, row.kind), row.author, row.date]
    });
    let columns = ["column-question", "column-among", "column-chosen", "column-author", "column-date"];
    Block::table(columns.map(|key| (Column::Text, key)), rows, words)
        .into_iter()
        .map(|table| Section::of([table]))
        .collect()
}
