//! The rules that a person can name. What a rule would ignore is refused, for whoever gave it believes that it holds.

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use jiff::civil::Date;
use saylau_inspect::{DraftKind, DraftRule};
use saylau_tally::law::Edition;
use saylau_tally::message::say;

use crate::drafting::{By, meaning};
use crate::exit::Failure;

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

impl By {
    /// Refuses an option that the law or the rule does not use.
    pub(crate) fn uses_every_option(&self, date: Option<Date>) -> Result<(), Failure> {
        let (share, base) = (("--threshold", self.bar.is_some()), ("--base", self.base.is_some()));
        let (method, seats) =
            (("--method", self.method.is_some()), ("--seats", self.seats.is_some_and(|seats| seats != 1)));
        // The law fixes all seats but those that the lists of a maslikhat share, and a person may repeat what it says.
        let has_these_seats = |kind| match (kind, date.and_then(Edition::on)) {
            (DraftKind::Maslikhat, edition) => edition.is_none_or(|edition| edition.maslikhat_lists().is_some()),
            (DraftKind::Majilis | DraftKind::MajilisList | DraftKind::KurultaiList, edition) => {
                edition.is_none_or(|edition| self.seats == Some(edition.list_seats().value))
            }
            _ => false,
        };
        let (unused, by): (&[_], _) = match (self.kind, self.rule) {
            (DraftKind::Custom, Some(rule @ (DraftRule::Majority | DraftRule::Question))) => {
                (&[seats, method], format!("--rule {}", rule.name()))
            }
            (DraftKind::Custom, Some(rule @ DraftRule::Plurality)) => {
                (&[share, base, method], format!("--rule {}", rule.name()))
            }
            (DraftKind::Custom, _) => return Ok(()),
            (kind, _) if has_these_seats(kind) => (&[share, base, method], format!("--kind {}", kind.name())),
            (kind, _) => (&[share, base, method, seats], format!("--kind {}", kind.name())),
        };
        match unused.iter().find(|(_, is_given)| *is_given) {
            Some((option, _)) => Err(say!("{by} does not use {option}; leave it out, or name a rule that does").into()),
            None => Ok(()),
        }
    }
}
