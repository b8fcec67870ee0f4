//! A rule written out in `[contest.rule]`: each rule has its own keys, and a key of another rule is a mistake.

use saylau_i18n::message::msg;
use saylau_tally::rules::ranked::{Reading, StvMethod, Ties};
use saylau_tally::rules::{CustomRule, Method};
use toml::Spanned;

use super::ElectionFile;
use super::format::{MethodName, RuleFormat};
use saylau_sources::error::Error;
use saylau_tally::Rule;

/// The rule of a custom contest. A list rule needs no `seats` if `each_has_seats` of the constituencies.
pub(super) fn read(
    file: &ElectionFile,
    format: &Spanned<RuleFormat>,
    each_has_seats: bool,
) -> Result<CustomRule, Error> {
    let rule = format.get_ref();
    let name = *rule.rule.get_ref();
    refuse_strange_keys(file, rule, name)?;
    let missing = |key: &str| {
        let error = file.complain(rule.rule.span(), msg!("rule-key-missing", key));
        error.help(msg!("hint-add-key-line", key))
    };
    let bar = rule.bar.as_ref().map(|bar| crate::threshold::read(file, bar)).transpose()?;
    let base = rule.base.as_ref().map(|base| *base.get_ref());
    let seats = match &rule.seats {
        Some(seats) if *seats.get_ref() == 0 => {
            return Err(file.complain(seats.span(), msg!("seats-zero")));
        }
        Some(seats) => Some(*seats.get_ref()),
        None => None,
    };
    let method = || rule.method.as_ref().ok_or_else(|| missing("method"));
    let other_method = |method: &Spanned<MethodName>, known: &str| {
        file.complain(method.span(), msg!("method-of-other-rule")).help(msg!("hint-expected-one-of", known))
    };
    let usual = Reading::default();
    let reading = Reading {
        overvote: said(rule.overvote.as_ref(), usual.overvote),
        skipped_ranks: said(rule.skipped_ranks.as_ref(), usual.skipped_ranks),
        repeated: said(rule.repeated.as_ref(), usual.repeated),
    };
    Ok(match name {
        Rule::Count => CustomRule::Count,
        Rule::PartyList => CustomRule::PartyList {
            seats: seats.or(each_has_seats.then_some(1)).ok_or_else(|| missing("seats"))?,
            bar,
            base: base.ok_or_else(|| missing("base"))?,
            method: match method()?.get_ref() {
                MethodName::LargestRemainders => Method::LargestRemainders,
                MethodName::DHondt => Method::DHondt,
                MethodName::SainteLague => Method::SainteLague,
                _ => return Err(other_method(method()?, "largest-remainders, d-hondt, sainte-lague")),
            },
        },
        Rule::Majority => CustomRule::Majority {
            bar: bar.ok_or_else(|| missing("bar"))?,
            base: base.ok_or_else(|| missing("base"))?,
            runoff: *rule.runoff.as_ref().ok_or_else(|| missing("runoff"))?.get_ref(),
        },
        Rule::Plurality => CustomRule::Plurality { seats: seats.ok_or_else(|| missing("seats"))? },
        Rule::Question => CustomRule::Question {
            quorum: rule.quorum.as_ref().map(|quorum| crate::threshold::read(file, quorum)).transpose()?,
            bar: bar.ok_or_else(|| missing("bar"))?,
            base: base.ok_or_else(|| missing("base"))?,
        },
        Rule::InstantRunoff => CustomRule::InstantRunoff {
            batch: said(rule.batch.as_ref(), false),
            until_two: said(rule.until_two.as_ref(), false),
            ties: said(rule.ties.as_ref(), Ties::Lot),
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
                seats: seats.ok_or_else(|| missing("seats"))?,
                ties: said(rule.ties.as_ref(), ties),
                reading,
            }
        }
    })
}

fn said<T: Copy>(value: Option<&Spanned<T>>, usual: T) -> T {
    value.map_or(usual, |value| *value.get_ref())
}

fn refuse_strange_keys(file: &ElectionFile, rule: &RuleFormat, name: Rule) -> Result<(), Error> {
    type Key<'a> = (&'a str, Option<std::ops::Range<usize>>, &'a [Rule]);
    let ranked = &[Rule::InstantRunoff, Rule::Stv];
    let keys: [Key; 14] = [
        ("threshold_in", rule.threshold_in.as_ref().map(Spanned::span), &[Rule::PartyList]),
        ("list_threshold", rule.list_threshold.as_ref().map(Spanned::span), &[Rule::PartyList]),
        ("seats", rule.seats.as_ref().map(Spanned::span), &[Rule::PartyList, Rule::Plurality, Rule::Stv]),
        ("bar", rule.bar.as_ref().map(Spanned::span), &[Rule::PartyList, Rule::Majority, Rule::Question]),
        ("quorum", rule.quorum.as_ref().map(Spanned::span), &[Rule::Question]),
        ("base", rule.base.as_ref().map(Spanned::span), &[Rule::PartyList, Rule::Majority, Rule::Question]),
        ("method", rule.method.as_ref().map(Spanned::span), &[Rule::PartyList, Rule::Stv]),
        ("runoff", rule.runoff.as_ref().map(Spanned::span), &[Rule::Majority]),
        ("overvote", rule.overvote.as_ref().map(Spanned::span), ranked),
        ("skipped_ranks", rule.skipped_ranks.as_ref().map(Spanned::span), ranked),
        ("repeated", rule.repeated.as_ref().map(Spanned::span), ranked),
        ("ties", rule.ties.as_ref().map(Spanned::span), ranked),
        ("batch", rule.batch.as_ref().map(Spanned::span), &[Rule::InstantRunoff]),
        ("until_two", rule.until_two.as_ref().map(Spanned::span), &[Rule::InstantRunoff]),
    ];
    for (key, span, rules) in keys {
        if let Some(span) = span.filter(|_| !rules.contains(&name)) {
            return Err(file.complain(span, msg!("key-unused-in-rule", key)));
        }
    }
    Ok(())
}
