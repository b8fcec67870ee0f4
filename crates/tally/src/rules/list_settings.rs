//! The settings of a contest for unnamed lists and for thresholds.

use std::collections::{BTreeMap, BTreeSet};
use std::num::NonZeroU64;

use serde::{Deserialize, Serialize};

use super::Method;
use crate::election::{BallotOption, Role};
use crate::share::Threshold;
use crate::text::Language;

/// Where the threshold of party lists is measured.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ThresholdIn {
    /// In each constituency.
    #[default]
    Constituency,
    /// In all constituencies together.
    Nation,
}

impl ThresholdIn {
    /// Returns the name used in files and on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Constituency => "constituency",
            Self::Nation => "nation",
        }
    }
}

/// Values that replace those of the law or of the contest's rule, to see what the seats would have been.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct WhatIf {
    /// The common threshold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bar: Option<Threshold>,
    /// The allocation method.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub method: Option<Method>,
    /// The number of seats in each constituency.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seats: Option<NonZeroU64>,
}

impl WhatIf {
    /// Returns `true` if no value is replaced.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}

/// Settings for unnamed lists, per-list thresholds, and the area in which thresholds are measured.
///
/// A name matches the identifier of an option, or its name in any language. The thresholds apply to
/// [`CustomRule::PartyList`](super::CustomRule::PartyList) only.
///
/// ```
/// use saylau_tally::{ListSettings, Threshold, ThresholdIn};
///
/// let poland = ListSettings::new()
///     .threshold_in(ThresholdIn::Nation)
///     .list_threshold("United Left", Threshold::percent(8)?)
///     .list_threshold("German Minority", Threshold::percent(0)?);
/// assert_eq!(poland.list_thresholds().count(), 2);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[must_use]
pub struct ListSettings {
    others: BTreeSet<String>,
    threshold_in: ThresholdIn,
    thresholds: BTreeMap<String, Threshold>,
    #[serde(skip_serializing_if = "Option::is_none")]
    what_if: Option<WhatIf>,
}

impl ListSettings {
    /// Creates the default settings, which have no effect.
    pub const fn new() -> Self {
        Self {
            others: BTreeSet::new(),
            threshold_in: ThresholdIn::Constituency,
            thresholds: BTreeMap::new(),
            what_if: None,
        }
    }

    /// Treats the votes under `name` as valid votes for unnamed lists or candidates. They count towards the base but
    /// win no seats.
    pub fn others(mut self, name: impl Into<String>) -> Self {
        self.others.insert(name.into());
        self
    }

    /// Sets where thresholds are measured.
    pub fn threshold_in(self, threshold_in: ThresholdIn) -> Self {
        Self { threshold_in, ..self }
    }

    /// Sets the threshold of one list. A threshold of "at least 0 %" exempts the list.
    pub fn list_threshold(mut self, name: impl Into<String>, threshold: Threshold) -> Self {
        self.thresholds.insert(name.into(), threshold);
        self
    }

    /// Replaces values of the rule that allocates the seats, whether that is the law or a custom rule.
    pub fn with_what_if(self, what_if: WhatIf) -> Self {
        Self { what_if: (!what_if.is_empty()).then_some(what_if), ..self }
    }

    /// Returns the values given to [`with_what_if`](Self::with_what_if).
    pub fn what_if(&self) -> Option<WhatIf> {
        self.what_if
    }

    /// Returns the names given to [`others`](Self::others).
    pub fn other_names(&self) -> impl Iterator<Item = &str> {
        self.others.iter().map(String::as_str)
    }

    /// Returns `true` if thresholds are measured in all constituencies together.
    pub fn is_national(&self) -> bool {
        self.threshold_in == ThresholdIn::Nation
    }

    /// Returns each list that has an individual threshold, with that threshold.
    pub fn list_thresholds(&self) -> impl Iterator<Item = (&str, Threshold)> {
        self.thresholds.iter().map(|(name, threshold)| (name.as_str(), *threshold))
    }

    pub(crate) fn is_default(&self) -> bool {
        *self == Self::new()
    }

    pub(crate) fn is_others(&self, option: &BallotOption) -> bool {
        matches!(option.role, Role::Contender | Role::WriteIn) && self.other_names().any(|name| option.is_called(name))
    }

    pub(crate) fn threshold_override(&self, option: &BallotOption) -> Option<Threshold> {
        self.list_thresholds().find(|(name, _)| option.is_called(name)).map(|(_, threshold)| threshold)
    }
}

impl Threshold {
    /// Returns `true` for "at least 0 %".
    pub fn exempts(self) -> bool {
        matches!(self, Self::NotLessThan(ratio) if ratio.numerator() == 0)
    }
}

impl BallotOption {
    /// Returns `true` if `name` is the option's identifier, or its name in any language.
    pub fn is_called(&self, name: &str) -> bool {
        self.id.as_str() == name || Language::ALL.iter().any(|language| self.name.get(*language) == name)
    }

    /// Returns the key that identifies a list across constituencies: its party, or else its name. Option identifiers
    /// are unsuitable, because they may be positions on a ballot paper.
    pub fn list_key(&self) -> &str {
        self.party.as_ref().map_or_else(|| self.name.get(Language::English), |party| party.as_str())
    }
}
