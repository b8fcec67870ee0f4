//! The parser for `--rule`.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use saylau_tally::Rule;

/// Commonly requested rules that `--rule` does not accept, each with an explanation or alternative.
const UNSUPPORTED_RULES: [(&[&str], &str); 5] = [
    (&["condorcet", "schulze", "ranked-pairs", "minimax", "copeland"], "Condorcet methods are not offered"),
    (&["borda", "star", "majority-judgment"], "ranks and points are only used for first preferences, runoffs and sums"),
    (&["budget", "equal-shares", "knapsack"], "participatory budgeting rules are not offered"),
    (&["approval"], "approval voting is --rule plurality --votes-each any"),
    (&["score", "range"], "score voting is --rule plurality --column score=N-N"),
];

/// Returns a parser for rule names.
pub(crate) fn rule_parser() -> impl TypedValueParser<Value = Rule> {
    let supported = Rule::DECIDING
        .iter()
        .map(|rule| PossibleValue::new(rule.name()).help(rule_description(*rule).unwrap_or_default()));
    let unsupported =
        UNSUPPORTED_RULES.iter().flat_map(|(names, _)| *names).map(|name| PossibleValue::new(name).hide(true));
    PossibleValuesParser::new(supported.chain(unsupported)).try_map(|text: String| {
        let reason =
            UNSUPPORTED_RULES.iter().find(|(names, _)| names.contains(&text.as_str())).map_or("", |(_, reason)| reason);
        Rule::DECIDING.iter().copied().find(|rule| rule.name() == text).ok_or(reason)
    })
}

/// Returns a one-line description of a rule.
pub(crate) fn rule_description(rule: Rule) -> Option<&'static str> {
    Some(match rule {
        Rule::PartyList => "Party lists share the seats",
        Rule::Majority => "More than half of the votes win; otherwise there is a runoff",
        Rule::Plurality => "The most votes win",
        Rule::Question => "Yes or no",
        Rule::InstantRunoff => "Ranked ballots fill one seat",
        Rule::Stv => "Ranked ballots fill several seats",
        Rule::Count => return None,
    })
}
