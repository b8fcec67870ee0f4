//! Applies the lots of an [`Import`](super::Import) to the ties of its count.

use saylau_i18n::message::{Message, msg};
use saylau_tally::law::{decide_election, open_questions};
use saylau_tally::outcome::{DecisionKind, RecordedDecision};
use saylau_tally::text::Id;

use crate::count::decided::Decided;
use crate::dictionary::names::key;

/// Returns the decisions that record the `lots`. Each tie takes as many as it has places.
pub(super) fn decisions(decided: &Decided, mut lots: &[String]) -> Result<Vec<RecordedDecision>, Message> {
    let (mut decisions, mut results) = (Vec::new(), decided.results().to_vec());
    while let Some(name) = lots.first() {
        let decision = open_questions(&results).find_map(|(contest, constituency, question)| {
            let find = |lot: &String| question.among.iter().find(|id| key(id.as_str()) == key(lot)).cloned();
            let drawn = lots.get(..usize::try_from(question.choose).ok()?)?;
            Some(RecordedDecision {
                contest: contest.clone(),
                constituency: constituency.clone(),
                question: question.kind,
                among: question.among.clone(),
                chosen: drawn.iter().map(find).collect::<Option<Vec<Id>>>()?,
                by: DecisionKind::Lot,
                author: None,
                date: None,
            })
        });
        let unused = || msg!("lot-matches-no-tie", name);
        let decision = decision.ok_or_else(unused)?;
        lots = &lots[decision.chosen.len()..];
        decisions.push(decision);
        results =
            decide_election(decided.election(), decided.sums(), &decisions, decided.edition()).map_err(|_| unused())?;
    }
    Ok(decisions)
}
