//! Completes the source of a table of totals with what the kind of election says.

use saylau_reading::facts::NAMELESS;
use saylau_statement::compile::{EmptyVotes, TotalsSource};

use super::Writer;
use crate::compile::totals::TotalsLayout;
use crate::request::choices::{DraftChoices, DraftKind};

impl Writer {
    /// Writes all keys of a totals source except its files and how to open them.
    pub(super) fn described(&mut self, described: &TotalsLayout, choices: &DraftChoices) {
        for says in &described.says {
            self.toml.check("", says.clone());
        }
        let only = described.contests.first().filter(|_| described.source.contest.is_empty());
        let mut source = TotalsSource {
            only_contest: only.map(|contest| contest.id.clone()),
            is_check: self.has_ballots,
            has_listed_options: described.listed,
            constituency: described.constituency_column(choices),
            empty_votes: match (described.empty_is_zero, described.blank) {
                (true, _) if choices.kind == DraftKind::Custom => EmptyVotes::Zero,
                (is_zero, 0) if is_zero || self.lacks_an_answer => EmptyVotes::WithoutRow,
                // An official protocol should have every figure.
                (true, blank) => EmptyVotes::Offered(blank),
                (false, _) => EmptyVotes::Missing,
            },
            ..described.source.clone()
        };
        let all = || described.contests.iter().flat_map(|contest| &contest.options);
        source.options.retain(|(id, _)| choices.answers() || all().all(|one| one.id != *id || one.may_stand(choices)));
        if let Some(account) = source.account_cells.remove(NAMELESS) {
            source.account_cells.insert(String::new(), account);
        }
        self.toml.totals(&source);
    }
}
