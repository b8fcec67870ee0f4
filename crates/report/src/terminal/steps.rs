//! The way from the votes to every outcome, with its articles and its arithmetic, and how close it was.

use saylau_record::record::Record;
use saylau_words::wording::{self, Names};
use saylau_words::{Words, citation};

use crate::terminal::votes::{self, Round};
use crate::view::ranked::Ranked;
use crate::view::{closeness, contest, rounds, titles};

/// How many changes that were near are told.
const NEAREST: usize = 3;

/// A paragraph for each constituency that is decided, and one for the margins.
pub(super) fn paragraphs(record: &Record, words: &Words) -> Vec<Vec<String>> {
    let is_alone = record.results.iter().flat_map(|result| &result.determinations).count() == 1;
    let mut paragraphs = Vec::new();
    for (_, contest, result) in rounds::in_order(record) {
        let decided = result.determinations.iter();
        for one in decided.filter(|one| record.progress_in(&contest.id, &one.constituency).is_none()) {
            let place = titles::place(&record.election, contest, &one.constituency, words);
            let mut lines = vec![if is_alone { words.plain("section-how") } else { place }];
            if contest::is_in_constituencies(&record.election, contest) {
                lines.extend(votes::lines(Round::new(record, contest, one, words).as_slice(), false, true));
            }
            if let Some(ranked) = Ranked::of(record, contest, one, words) {
                let story = ranked.story.into_iter().chain([words.plain("ranked-no-margin")]);
                lines.extend(story.map(|round| format!("  {round}")));
            }
            let names = Names::of(&record.election, &contest.id, &one.constituency, words).short();
            for step in &one.steps {
                lines.push(format!(
                    "  · {} [{}]",
                    wording::step(step, &names, words),
                    citation::say(&step.citation, words)
                ));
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
    let nearest = closeness::nearest(record, NEAREST, words);
    let margins = nearest.iter().map(closeness::Near::line).chain(closeness::withheld(record, words));
    let margins: Vec<String> = margins.map(|line| format!("  {line}")).collect();
    paragraphs
        .extend((!margins.is_empty()).then(|| [words.plain("section-close")].into_iter().chain(margins).collect()));
    paragraphs
}
