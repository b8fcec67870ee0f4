//! The rules that a person can name.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use saylau_inspect::DraftRule;

use crate::drafting::meaning;

/// Rules that people ask for, by their usual names, and why there is none of them.
const NOT_OFFERED: [(&[&str], &str); 5] = [
    (&["condorcet", "schulze", "ranked-pairs", "minimax", "copeland"], "Condorcet methods are not offered"),
    (
        &["borda", "star", "majority-judgment"],
        "nothing is made of ranks or points beyond first preferences, runoffs and sums",
    ),
    (&["budget", "equal-shares", "knapsack"], "no rule spends a budget on projects"),
    (&["approval"], "approval voting is --rule plurality --votes-each any"),
    (&["score", "range"], "the most points win by --rule plurality --column score=N-N"),
];

/// Takes the name of a rule.
pub(crate) fn named() -> impl TypedValueParser<Value = DraftRule> {
    let offered =
        DraftRule::ALL.iter().map(|rule| PossibleValue::new(rule.name()).help(meaning(*rule).unwrap_or_default()));
    let others = NOT_OFFERED.iter().flat_map(|(names, _)| *names).map(|name| PossibleValue::new(name).hide(true));
    PossibleValuesParser::new(offered.chain(others)).try_map(|given: String| {
        let why = NOT_OFFERED.iter().find(|(names, _)| names.contains(&given.as_str())).map_or("", |(_, why)| why);
        DraftRule::ALL.iter().copied().find(|rule| rule.name() == given).ok_or(why)
    })
}
