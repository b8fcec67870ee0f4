//! Renders the steps from the votes to each outcome, with citations, arithmetic and margins.

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;

use crate::terminal::votes::{self, Round};
use crate::view::ranked::Ranked;
use crate::view::{closeness, contest, lookup, rounds, titles};

/// The number of closest margins to print.
const MAX_MARGINS: usize = 3;

/// Returns a paragraph for each decided constituency and one for the margins.
pub(super) fn paragraphs(record: &Record, words: &Words) -> Vec<Vec<String>> {
    let is_single = lookup::determinations(record).count() == 1;
    let mut paragraphs = Vec::new();
    for (_, contest, result) in rounds::display_order(record) {
        for determination in lookup::fully_counted(record, result) {
            let place = titles::place(&record.election, contest, &determination.constituency, words);
            let mut lines = vec![if is_single { tr!(words, "section-how") } else { place }];
            if contest::is_in_constituencies(&record.election, contest) {
                lines.extend(votes::lines(Round::new(record, contest, determination, words).as_slice(), false, true));
            }
            if let Some(ranked) = Ranked::new(record, contest, determination, words) {
                let story = ranked.story.into_iter().chain([tr!(words, "ranked-no-margin")]);
                lines.extend(story.map(|round| format!("  {round}")));
            }
            let names = Names::new(&record.election, &contest.id, &determination.constituency, words).short();
            for step in &determination.steps {
                lines.push(format!("  · {}", words.cite(&wording::step(step, &names, words), &step.citation)));
                lines.extend(step.comparison.iter().map(|comparison| {
                    format!(
                        "      {} – {}",
                        wording::arithmetic(comparison, words),
                        wording::verdict(comparison, words)
                    )
                }));
            }
            paragraphs.push(lines);
        }
    }
    let nearest = closeness::closest_margins(record, MAX_MARGINS, words);
    let margins = nearest.iter().map(closeness::MarginView::line).chain(closeness::unavailable_note(record, words));
    let margins: Vec<String> = margins.map(|line| format!("  {line}")).collect();
    paragraphs
        .extend((!margins.is_empty()).then(|| [tr!(words, "section-close")].into_iter().chain(margins).collect()));
    paragraphs
}
