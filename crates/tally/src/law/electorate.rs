//! The number of eligible voters for a quorum, and the outcome if a required figure is missing.

use super::Citation;
use super::constituency_count::{ConstituencyCount, Trace};
use crate::count::Account;
use crate::outcome::{Outcome, Question, QuestionKind, StepKey, Value};
use crate::text::Id;

/// Returns the number of eligible voters from the constituency's definition, or else from the protocols. Raises a flag
/// if both have a number and the two differ. A second round on the same day falls back to the number from the `first`
/// round.
pub(super) fn eligible_voters(
    tally: &ConstituencyCount,
    first: Option<&ConstituencyCount>,
    citation: &Citation,
    trace: &mut Trace,
) -> Result<u64, Outcome> {
    let on_list = tally.count.account(Account::OnList);
    let annulled = tally.contest.annulled_stations();
    let annulled = annulled.filter(|station| !station.repeated && station.constituency == tally.constituency.id);
    let annulled = annulled.filter_map(|station| station.voters).fold(0, u64::saturating_add);
    match (tally.constituency.entitled, on_list) {
        (Some(entitled), Some(on_list)) if entitled != on_list.saturating_add(annulled) => {
            let step = citation.step(StepKey::EntitledDiffers);
            trace.add_flag(step.with("entitled", entitled).with("on_list", on_list));
            Ok(entitled)
        }
        (Some(entitled), _) | (None, Some(entitled)) => Ok(entitled),
        (None, None) => {
            let earlier = first.and_then(|first| first.constituency.entitled.or(first.count.account(Account::OnList)));
            earlier.ok_or_else(|| missing_figure_outcome(Account::OnList.name(), citation, trace))
        }
    }
}

/// Records that `figure` is missing and returns an unresolved outcome, which no recorded decision can resolve.
///
/// `figure` is the name of an account or of another input, such as `regions` for the regional figures or `by` for how a
/// maslikhat seat was previously filled.
pub(super) fn missing_figure_outcome(figure: &str, citation: &Citation, trace: &mut Trace) -> Outcome {
    let word = Value::Word(format!("account-{figure}"));
    trace.add_step(citation.step(StepKey::FigureMissing).with("figure", word));
    let among = Id::new(figure).into_iter().collect();
    Outcome::Unresolved { question: Question { kind: QuestionKind::MissingFigure, among, choose: 1 } }
}
