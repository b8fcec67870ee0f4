//! Finds the option nearest to its threshold and places it on a magnified scale.

use saylau_i18n::{Words, numbers};
use saylau_tally::outcome::{Comparison, Determination, StepKey, Value};
use saylau_tally::text::Id;

/// An option within one percentage point of its threshold.
pub(crate) struct NearThreshold {
    pub(crate) option: Id,
    /// Whether the option reaches the threshold.
    pub(crate) met: bool,
    /// The option's surplus or shortfall in votes.
    pub(crate) votes: u64,
    comparison: Comparison,
}

/// A magnified scale that spans one percentage point on either side of the threshold.
pub(crate) struct Lens {
    /// The option's position, in thousandths of the scale.
    pub(crate) at: u64,
    pub(crate) share: String,
    pub(crate) from: String,
    pub(crate) bar: String,
    pub(crate) to: String,
}

impl NearThreshold {
    /// Returns the option nearest to its threshold, or `None` if none is within one percentage point.
    pub(crate) fn find(determination: &Determination) -> Option<Self> {
        let compared = determination.steps.iter().filter_map(|step| {
            let (name, met) = match step.key {
                StepKey::ListAdmitted | StepKey::OwnBarMet => ("list", true),
                StepKey::ListBelowBar | StepKey::OwnBarMissed => ("list", false),
                StepKey::MajorityReached => ("option", true),
                StepKey::MajorityMissed => ("option", false),
                _ => return None,
            };
            let (comparison, Value::Option(option)) = (step.comparison?, step.values.get(name)?) else { return None };
            let least = comparison.bar.least(comparison.whole)?;
            let near = Self { option: option.clone(), met, votes: comparison.part.abs_diff(least), comparison };
            (u128::from(near.votes) * 100 <= u128::from(comparison.whole)).then_some(near)
        });
        compared.min_by_key(|near| near.votes)
    }

    /// Returns the threshold in per cent, if it is a whole percentage.
    pub(crate) fn percent(&self) -> Option<u64> {
        let ratio = self.comparison.bar.ratio();
        let hundredths = u128::from(ratio.numerator()) * 100;
        let whole = u64::try_from(hundredths / u128::from(ratio.denominator())).ok()?;
        hundredths.is_multiple_of(u128::from(ratio.denominator())).then_some(whole)
    }

    /// Returns the magnified scale, or `None` unless the threshold is a whole percentage from 1 to 99.
    pub(crate) fn lens(&self, words: &Words) -> Option<Lens> {
        let (ratio, whole) = (self.comparison.bar.ratio(), i128::from(self.comparison.whole));
        let (numerator, denominator) = (i128::from(ratio.numerator()), i128::from(ratio.denominator()));
        let percent = self.percent()?;
        if !(1..100).contains(&percent) || whole == 0 {
            return None;
        }
        // One percentage point spans half the scale, or 500 thousandths.
        let off = i128::from(self.comparison.part) * denominator - numerator * whole;
        let at = 500 + off * 500 * 100 / (denominator * whole);
        let language = words.language();
        Some(Lens {
            at: u64::try_from(at.clamp(0, 1000)).ok()?,
            share: numbers::percent_near_threshold(
                self.comparison.part,
                self.comparison.whole,
                self.comparison.bar,
                language,
            ),
            from: numbers::whole_percent(percent - 1, language),
            bar: numbers::whole_percent(percent, language),
            to: numbers::whole_percent(percent + 1, language),
        })
    }
}
