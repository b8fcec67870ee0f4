//! The lists that are close to their threshold, and the turnouts that are close to their quorum.

use saylau_i18n::wording::Names;
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::outcome::Comparison;

use crate::view::closeness::MarginView;
use crate::view::list_results::ListResults;
use crate::view::{lookup, quorum, titles};

/// The gap that always counts as near, since one per cent of a small electorate is less than one voter.
const ALWAYS_NEAR: u64 = 3;

/// Returns up to `limit` near misses, the closest first, omitting those that `margins` already state.
pub(crate) fn near_misses(record: &Record, margins: &[MarginView], limit: usize, words: &Words) -> Vec<MarginView> {
    let gap = |comparison: Comparison| {
        let gap = comparison.part.abs_diff(comparison.bar.least(comparison.whole).filter(|least| *least > 0)?);
        (gap <= ALWAYS_NEAR.max(comparison.whole / 100)).then_some((comparison.met, gap))
    };
    let has_several = lookup::has_several_outcomes(record);
    let mut found = Vec::new();
    for (contest, result) in record.election.contests.iter().zip(&record.results) {
        for (paper, determination) in contest.constituencies.iter().zip(&result.determinations) {
            if record.progress_in(&contest.id, &paper.id).is_some() {
                continue;
            }
            let mut add = |gap, is_national: bool, figure, text: String| {
                let place = match (has_several, is_national) {
                    (true, false) => titles::place(&record.election, contest, &paper.id, words),
                    (true, true) if record.results.len() > 1 => titles::contest(&record.election, contest, words),
                    _ => String::new(),
                };
                found.push((gap, MarginView { place, figure, sentence: text }));
            };
            let (lists, names) =
                (ListResults::new(determination), Names::new(&record.election, &contest.id, &paper.id, words));
            let names = names.short();
            for list in &paper.options {
                let Some((met, votes)) = lists.list_threshold(&list.id).and_then(gap) else { continue };
                let option = names.option(&list.id);
                let text = if met {
                    tr!(words, "close-over-bar", option, votes)
                } else {
                    tr!(words, "close-below-bar", option, votes)
                };
                add(votes, contest.has_national_threshold(), tr!(words, "close-votes", votes), text);
            }
            for (met, voters) in quorum::steps(determination).filter_map(|step| gap(step.comparison?)) {
                let text = if met {
                    tr!(words, "close-over-quorum", voters)
                } else {
                    tr!(words, "close-below-quorum", voters)
                };
                add(voters, false, tr!(words, "fact-voters", figure = voters), text);
            }
        }
    }
    found.sort_by_cached_key(|(gap, near)| (*gap, near.line()));
    // A national threshold is compared again in every constituency.
    found.dedup_by_key(|(_, near)| near.line());
    let is_new = |near: &MarginView| !margins.iter().any(|margin| margin.line().starts_with(&near.line()));
    let finish = |near: MarginView| MarginView { sentence: tr!(words, "sentence", text = near.sentence), ..near };
    found.into_iter().map(|(_, near)| near).filter(is_new).take(limit).map(finish).collect()
}
