//! The `[contest.rule]` table. Each rule has its own keys, and the keys of other rules are rejected.

use saylau_i18n::message::msg;
use saylau_tally::rules::CustomRule;
use saylau_tally::rules::ranked::{Reading, StvMethod, Ties};
use toml::Spanned;

use super::ElectionFile;
use super::format::{MethodName, RuleFormat};
use super::values::OptionalKey;
use saylau_sources::error::Error;
use saylau_tally::Rule;

/// Validates a custom rule. A rule needs no `seats` if every constituency has its own (`each_has_seats`).
pub(super) fn read(
    file: &ElectionFile,
    format: &Spanned<RuleFormat>,
    each_has_seats: bool,
) -> Result<CustomRule, Error> {
    let rule = format.get_ref();
    let name = *rule.rule.get_ref();
    reject_foreign_keys(file, rule, name)?;
    let missing = |key: &str| {
        let error = file.invalid(&rule.rule, msg!("rule-key-missing", key));
        error.help(msg!("hint-add-key-line", key))
    };
    let bar = rule.bar.as_ref().map(|bar| crate::threshold::read(file, bar)).transpose()?;
    let base = rule.base.value();
    if let Some(seats) = rule.seats.as_ref().filter(|seats| *seats.get_ref() == 0) {
        return Err(file.invalid(seats, msg!("seats-zero")));
    }
    let seats = rule.seats.value();
    let method = || rule.method.as_ref().ok_or_else(|| missing("method"));
    let other_method = |method: &Spanned<MethodName>, known: &str| {
        file.invalid(method, msg!("method-of-other-rule")).help(msg!("hint-expected-one-of", known))
    };
    let defaults = Reading::default();
    let reading = Reading {
        overvote: rule.overvote.value().unwrap_or(defaults.overvote),
        skipped_ranks: rule.skipped_ranks.value().unwrap_or(defaults.skipped_ranks),
        repeated: rule.repeated.value().unwrap_or(defaults.repeated),
    };
    Ok(match name {
        Rule::Count => CustomRule::Count,
        Rule::PartyList => CustomRule::PartyList {
            seats: seats.or(each_has_seats.then_some(1)).ok_or_else(|| missing("seats"))?,
            bar,
            base: base.ok_or_else(|| missing("base"))?,
            method: {
                let name = method()?;
                name.get_ref()
                    .for_lists()
                    .ok_or_else(|| other_method(name, "largest-remainders, d-hondt, sainte-lague"))?
            },
        },
        Rule::Majority => CustomRule::Majority {
            bar: bar.ok_or_else(|| missing("bar"))?,
            base: base.ok_or_else(|| missing("base"))?,
            runoff: rule.runoff.value().ok_or_else(|| missing("runoff"))?,
        },
        Rule::Plurality => {
            CustomRule::Plurality { seats: seats.or(each_has_seats.then_some(1)).ok_or_else(|| missing("seats"))? }
        }
        Rule::Question => CustomRule::Question {
            quorum: rule.quorum.as_ref().map(|quorum| crate::threshold::read(file, quorum)).transpose()?,
            bar: bar.ok_or_else(|| missing("bar"))?,
            base: base.ok_or_else(|| missing("base"))?,
        },
        Rule::InstantRunoff => CustomRule::InstantRunoff {
            batch: rule.batch.value().unwrap_or(false),
            until_two: rule.until_two.value().unwrap_or(false),
            ties: rule.ties.value().unwrap_or(Ties::Lot),
            reading,
        },
        Rule::Stv => {
            let (method, ties) = match method()?.get_ref() {
                MethodName::Scotland => (StvMethod::Scotland, Ties::EarlierRounds),
                MethodName::Portland => (StvMethod::Portland, Ties::Lot),
                _ => return Err(other_method(method()?, "scotland, portland")),
            };
            CustomRule::Stv {
                method,
                seats: seats.or(each_has_seats.then_some(1)).ok_or_else(|| missing("seats"))?,
                ties: rule.ties.value().unwrap_or(ties),
                reading,
            }
        }
    })
}

fn reject_foreign_keys(file: &ElectionFile, rule: &RuleFormat, name: Rule) -> Result<(), Error> {
    type Key<'a> = (&'a str, Option<std::ops::Range<usize>>, &'a [Rule]);
    let ranked = &[Rule::InstantRunoff, Rule::Stv];
    let keys: [Key; 14] = [
        ("threshold_in", rule.threshold_in.span(), &[Rule::PartyList]),
        ("list_threshold", rule.list_threshold.span(), &[Rule::PartyList]),
        ("seats", rule.seats.span(), &[Rule::PartyList, Rule::Plurality, Rule::Stv]),
        ("bar", rule.bar.span(), &[Rule::PartyList, Rule::Majority, Rule::Question]),
        ("quorum", rule.quorum.span(), &[Rule::Question]),
        ("base", rule.base.span(), &[Rule::PartyList, Rule::Majority, Rule::Question]),
        ("method", rule.method.span(), &[Rule::PartyList, Rule::Stv]),
        ("runoff", rule.runoff.span(), &[Rule::Majority]),
        ("overvote", rule.overvote.span(), ranked),
        ("skipped_ranks", rule.skipped_ranks.span(), ranked),
        ("repeated", rule.repeated.span(), ranked),
        ("ties", rule.ties.span(), ranked),
        ("batch", rule.batch.span(), &[Rule::InstantRunoff]),
        ("until_two", rule.until_two.span(), &[Rule::InstantRunoff]),
    ];
    for (key, span, rules) in keys {
        if let Some(span) = span
            && !rules.contains(&name)
        {
            return Err(file.error_at(span, msg!("key-unused-in-rule", key)));
        }
    }
    Ok(())
}
