//! The steps of a decision, with repetitive steps grouped into tables.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, citation, key, tr};
use saylau_tally::outcome::{Step, StepKey, Value};

/// A single step or a table of similar steps.
pub(crate) enum Block {
    /// One step in a sentence.
    Sentence(Sentence),
    /// Lists or regions compared with a threshold.
    Comparisons(StepTable<ComparisonRow>),
    /// Quotas and remainders.
    Quotas(StepTable<QuotaRow>),
    /// Highest averages.
    Averages(StepTable<AverageRow>),
}

/// One step as text.
pub(crate) struct Sentence {
    pub(crate) text: String,
    pub(crate) citation: String,
    pub(crate) comparison: Option<ComparisonView>,
}

/// A comparison with its arithmetic and verdict.
pub(crate) struct ComparisonView {
    pub(crate) verdict: String,
    pub(crate) arithmetic: String,
    pub(crate) met: bool,
}

/// A table of steps of the same kind.
pub(crate) struct StepTable<Row> {
    pub(crate) citation: String,
    /// The message key of the first column's header.
    pub(crate) of: &'static str,
    /// The caption, which states the threshold if there is one.
    pub(crate) caption: String,
    pub(crate) rows: Vec<Row>,
}

/// The comparison of one list or region with a threshold.
pub(crate) struct ComparisonRow {
    pub(crate) name: String,
    pub(crate) arithmetic: String,
    pub(crate) verdict: String,
    pub(crate) met: bool,
}

/// One list's seats by quota and remainder.
pub(crate) struct QuotaRow {
    pub(crate) name: String,
    pub(crate) votes: String,
    pub(crate) seats: String,
    pub(crate) remainder: String,
    /// Whether the list's remainder earns an additional seat.
    pub(crate) extra: bool,
}

/// One list's seats by highest averages.
pub(crate) struct AverageRow {
    pub(crate) name: String,
    pub(crate) votes: String,
    pub(crate) seats: String,
    pub(crate) last: String,
    pub(crate) next: String,
}

/// The kind of table that a step belongs to.
#[derive(Clone, Copy, PartialEq)]
enum StepGroup {
    Standalone,
    Lists,
    Regions,
    Quotas,
    Averages,
}

fn step_group(step: &Step) -> StepGroup {
    match step.key {
        StepKey::ListAdmitted | StepKey::ListBelowBar | StepKey::NationBarMet | StepKey::NationBarMissed
            if step.comparison.is_some() =>
        {
            StepGroup::Lists
        }
        StepKey::RegionMajority | StepKey::RegionNoMajority if step.comparison.is_some() => StepGroup::Regions,
        StepKey::IntegerSeats | StepKey::RemainderSeat => StepGroup::Quotas,
        StepKey::AverageSeats => StepGroup::Averages,
        _ => StepGroup::Standalone,
    }
}

/// Groups the steps of a decision into blocks, preserving their order.
pub(crate) fn blocks(steps: &[Step], names: &Names, words: &Words) -> Vec<Block> {
    let bar = |step: &Step| step.comparison.map(|comparison| comparison.bar);
    let run = |a: &Step, b: &Step| {
        step_group(a) != StepGroup::Standalone
            && step_group(a) == step_group(b)
            && a.citation == b.citation
            && bar(a) == bar(b)
    };
    let runs = steps.chunk_by(run);
    runs.filter_map(|run| {
        let first = run.first()?;
        Some(match step_group(first) {
            StepGroup::Lists | StepGroup::Regions if run.len() > 1 => {
                Block::Comparisons(comparisons(run, names, words))
            }
            StepGroup::Quotas if run.len() > 1 => Block::Quotas(quotas(run, names, words)),
            StepGroup::Averages if run.len() > 1 => Block::Averages(averages(run, names, words)),
            _ => Block::Sentence(Sentence::new(first, wording::step(first, names, words), words)),
        })
    })
    .collect()
}

impl Sentence {
    /// Creates a sentence from a step and its text.
    pub(crate) fn new(step: &Step, text: String, words: &Words) -> Self {
        let comparison = step.comparison.as_ref().map(|comparison| ComparisonView {
            verdict: wording::verdict(comparison, words),
            arithmetic: wording::arithmetic(comparison, words),
            met: comparison.met,
        });
        Self { text, citation: citation::format(&step.citation, words), comparison }
    }
}

impl StepTable<ComparisonRow> {
    /// Returns the number of rows that reach the threshold.
    pub(crate) fn met(&self) -> usize {
        self.rows.iter().filter(|row| row.met).count()
    }
}

fn comparisons(run: &[Step], names: &Names, words: &Words) -> StepTable<ComparisonRow> {
    let rows = run.iter().filter_map(|step| {
        let comparison = step.comparison.as_ref()?;
        let value = |name| wording::values(step, names, words).take(name);
        let verdict = match (step.values.contains_key("region"), comparison.met) {
            (true, true) => key!("column-majority"),
            (true, false) => key!("column-no-majority"),
            (false, true) => key!("column-cleared"),
            (false, false) => key!("column-not-cleared"),
        };
        Some(ComparisonRow {
            name: value(if step.values.contains_key("list") { "list" } else { "region" }),
            arithmetic: wording::arithmetic(comparison, words),
            verdict: words.message(verdict),
            met: comparison.met,
        })
    });
    let bar = run.iter().find_map(|step| step.comparison).map(|comparison| wording::threshold(comparison.bar, words));
    let regions = run.iter().any(|step| step.values.contains_key("region"));
    let list_caption = if matches!(run[0].key, StepKey::NationBarMet | StepKey::NationBarMissed) {
        key!("caption-nation-bar")
    } else {
        key!("caption-bar")
    };
    let (of, caption) =
        if regions { (key!("column-region"), key!("caption-regions")) } else { (key!("column-list"), list_caption) };
    let caption = bar.map_or_default(|bar| words.say_text(caption, "bar", &bar));
    StepTable { citation: format_citation(run, words), of, caption, rows: rows.collect() }
}

fn quotas(run: &[Step], names: &Names, words: &Words) -> StepTable<QuotaRow> {
    let has_remainder_seat = |list: Option<&Value>| {
        run.iter().any(|step| step.key == StepKey::RemainderSeat && step.values.get("list") == list && list.is_some())
    };
    let lists = run.iter().filter(|step| step.key == StepKey::IntegerSeats);
    let rows = lists.map(|step| {
        let value = |name| wording::values(step, names, words).take(name);
        QuotaRow {
            name: value("list"),
            votes: value("votes"),
            seats: value("seats"),
            remainder: value("remainder"),
            extra: has_remainder_seat(step.values.get("list")),
        }
    });
    StepTable {
        citation: format_citation(run, words),
        of: key!("column-list"),
        caption: tr!(words, "caption-quotas"),
        rows: rows.collect(),
    }
}

fn averages(run: &[Step], names: &Names, words: &Words) -> StepTable<AverageRow> {
    let rows = run.iter().map(|step| {
        let value = |name| wording::values(step, names, words).take(name);
        AverageRow {
            name: value("list"),
            votes: value("votes"),
            seats: value("seats"),
            last: value("last"),
            next: value("next"),
        }
    });
    StepTable {
        citation: format_citation(run, words),
        of: key!("column-list"),
        caption: tr!(words, "caption-averages"),
        rows: rows.collect(),
    }
}

fn format_citation(run: &[Step], words: &Words) -> String {
    run.first().map_or_default(|step| citation::format(&step.citation, words))
}
