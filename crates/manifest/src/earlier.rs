//! The `[earlier]` table, which lists the previous results of this election.

use saylau_tally::replacement::{Comparison, EarlierResults};
use serde::Serialize;

/// Formats the table as TOML, with one line per array item.
pub fn earlier_results_to_toml(earlier: &EarlierResults) -> String {
    fn list<T: Serialize>(key: &str, items: &[T]) -> String {
        let line = |item| Some(format!("  {},\n", toml::Value::try_from(item).ok()?));
        format!("{key} = [\n{}]\n", items.iter().filter_map(line).collect::<String>())
    }
    let outcomes = earlier.outcomes.as_ref().map_or_default(|outcomes| list("outcomes", outcomes));
    let comparison = earlier.comparison.as_ref().map(|Comparison { corrections, totals, protocols }| {
        let (totals, protocols) = (list("totals", totals), list("protocols", protocols));
        format!("\n[earlier.comparison]\ncorrections = {corrections}\n{totals}{protocols}")
    });
    let continues = earlier.continues.as_ref().map_or_default(|record| format!("continues = \"{record}\"\n"));
    format!("\n[earlier]\n{continues}{}{outcomes}{}", list("results", &earlier.results), comparison.unwrap_or_default())
}
