//! The option whose votes are nearest to the bar that they are held against, and where it stands on a magnified scale.

use saylau_tally::outcome::{Comparison, Determination, Value};
use saylau_tally::text::Id;

use saylau_words::Words;
use saylau_words::numbers;

/// An option within one hundredth of the whole of its bar.
pub(crate) struct NearBar {
    pub(crate) option: Id,
    /// Whether it reaches the bar.
    pub(crate) met: bool,
    /// The votes that it has more than it needs, or lacks.
    pub(crate) votes: u64,
    comparison: Comparison,
}

/// A magnified scale with the bar in its middle and one point of a hundred to either side.
pub(crate) struct Lens {
    /// Where the option stands, in thousandths of the scale.
    pub(crate) at: u64,
    pub(crate) share: String,
    pub(crate) from: String,
    pub(crate) bar: String,
    pub(crate) to: String,
}

impl NearBar {
    /// The nearest of a constituency; nothing where all are further away than one hundredth.
    pub(crate) fn of(determination: &Determination) -> Option<Self> {
        let compared = determination.steps.iter().filter_map(|step| {
            let (name, met) = match step.key.as_str() {
                "list-admitted" | "own-bar-met" => ("list", true),
                "list-below-bar" | "own-bar-missed" => ("list", false),
                "majority-reached" => ("option", true),
                "majority-missed" => ("option", false),
                _ => return None,
            };
            let (comparison, Value::Option(option)) = (step.comparison?, step.values.get(name)?) else { return None };
            let least = comparison.bar.least(comparison.whole)?;
            let near = Self { option: option.clone(), met, votes: comparison.part.abs_diff(least), comparison };
            (u128::from(near.votes) * 100 <= u128::from(comparison.whole)).then_some(near)
        });
        compared.min_by_key(|near| near.votes)
    }

    /// The bar in per cent, where it is a whole number of them.
    pub(crate) fn percent(&self) -> Option<u64> {
        let ratio = self.comparison.bar.ratio();
        let hundredths = u128::from(ratio.numerator()) * 100;
        let whole = u64::try_from(hundredths / u128::from(ratio.denominator())).ok()?;
        hundredths.is_multiple_of(u128::from(ratio.denominator())).then_some(whole)
    }

    /// The scale; nothing for a bar that is not a whole number of hundredths with room on both sides.
    pub(crate) fn lens(&self, words: &Words) -> Option<Lens> {
        let (ratio, whole) = (self.comparison.bar.ratio(), i128::from(self.comparison.whole));
        let (above, below) = (i128::from(ratio.numerator()), i128::from(ratio.denominator()));
        let percent = self.percent()?;
        if !(1..100).contains(&percent) || whole == 0 {
            return None;
        }
        // Half the scale is a hundredth of the whole: 500 thousandths of the drawing.
        let off = i128::from(self.comparison.part) * below - above * whole;
        let at = 500 + off * 500 * 100 / (below * whole);
        let language = words.language();
        Some(Lens {
            at: u64::try_from(at.clamp(0, 1000)).ok()?,
            share: numbers::percent_beside(self.comparison.part, self.comparison.whole, self.comparison.bar, language),
            from: numbers::whole_percent(percent - 1, language),
            bar: numbers::whole_percent(percent, language),
            to: numbers::whole_percent(percent + 1, language),
        })
    }
}
