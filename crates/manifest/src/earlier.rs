//! The table `[earlier]`: the results of this election that came before.

use saylau_tally::law::ChangedOutcome;
use saylau_tally::replacement::Comparison;
use serde::{Deserialize, Serialize};

/// The earlier results of an election.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Earlier {
    /// The SHA-256 digests of their records, oldest first.
    pub results: Vec<String>,
    /// The outcomes of the last of them, if they are known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outcomes: Option<Vec<ChangedOutcome>>,
    /// The figures of the last of them, and the protocols counted since.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub comparison: Option<Comparison>,
}

impl Earlier {
    /// Returns the table as TOML, with a line for each item of a list.
    pub fn to_toml(&self) -> String {
        fn list<T: Serialize>(key: &str, items: &[T]) -> String {
            let line = |item| Some(format!("  {},\n", toml::Value::try_from(item).ok()?));
            format!("{key} = [\n{}]\n", items.iter().filter_map(line).collect::<String>())
        }
        let outcomes = self.outcomes.as_ref().map_or_default(|outcomes| list("outcomes", outcomes));
        let comparison = self.comparison.as_ref().map(|Comparison { corrections, totals, protocols }| {
            let (totals, protocols) = (list("totals", totals), list("protocols", protocols));
            format!("\n[earlier.comparison]\ncorrections = {corrections}\n{totals}{protocols}")
        });
        format!("\n[earlier]\n{}{outcomes}{}", list("results", &self.results), comparison.unwrap_or_default())
    }
}
