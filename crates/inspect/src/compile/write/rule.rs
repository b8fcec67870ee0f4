//! Writes the rule of a custom contest.

use saylau_statement::compile::text;
use saylau_tally::message::say;

use super::Writer;
use crate::compile::{Open, seats};
use crate::request::choices::{DraftChoices, DraftRule};
use crate::request::law::threshold_toml;

const SEATS: &str = "# seats = 1  # OPEN: how many";

impl Writer {
    /// Writes `[contest.rule]` for a custom contest. `titles` may state its seats; the user's `--seats` applies to all
    /// contests, of which there may be `several`.
    pub(super) fn rule<'t>(
        &mut self,
        choices: &DraftChoices,
        titles: impl IntoIterator<Item = &'t str>,
        several: bool,
    ) {
        self.toml.line("[contest.rule]");
        let Some(rule) = choices.rule else {
            let line = "rule = \"count\"  # OPEN: nobody is elected by this; write the rule that decides";
            self.open(Open::Rule, line);
            if let Some(seats) = choices.seats {
                self.toml.line(&format!("# seats = {seats}"));
            }
            return;
        };
        self.toml.key("rule", &text(rule.name()));
        if matches!(rule, DraftRule::PartyList | DraftRule::Plurality | DraftRule::Stv) {
            let seats = seats::determine(titles, choices.seats, several);
            match (seats.number, seats.check) {
                (Some(seats), Some(check)) => self.toml.check(&format!("seats = {seats}"), check),
                (Some(seats), None) => self.toml.key("seats", &seats.to_string()),
                (None, _) => self.open(Open::Seats, SEATS),
            }
        }
        if rule.is_ranked() {
            choices.method.iter().for_each(|method| self.toml.key("method", &text(method)));
            choices.ranked.iter().for_each(|(key, value)| self.toml.key(key, value));
            // The Scottish Local Government Elections Order 2007 accepts preferences in consecutive order only.
            if choices.method.as_deref() == Some("scotland")
                && choices.ranked.iter().all(|(key, _)| *key != "skipped_ranks")
            {
                self.toml.key("skipped_ranks", "0");
            }
            return;
        }
        if rule != DraftRule::Plurality {
            match &choices.bar {
                Some(bar) if rule == DraftRule::Majority && !bar.trim().starts_with('>') => {
                    let bar = bar.trim();
                    let why = say!("exactly {bar} is enough; if more is needed, say --threshold \">{bar}\"");
                    self.toml.check(&format!("bar = {}", threshold_toml(bar)), why);
                }
                Some(bar) => self.toml.key("bar", &threshold_toml(bar)),
                None if rule == DraftRule::PartyList => {
                    self.toml.line("# bar = { not_less_than = \"7\" }  # none, unless you write one");
                }
                None => self.toml.check(
                    "bar = { more_than = \"50\" }",
                    say!("it takes more than half of the votes; --threshold sets another share"),
                ),
            }
            match &choices.base {
                Some(base) => self.toml.key("base", &text(base)),
                None => self.toml.check(
                    "base = \"valid\"",
                    say!("percentages are of the valid ballots; with --base ballots, of all ballots"),
                ),
            }
        }
        match rule {
            DraftRule::PartyList => match &choices.method {
                Some(method) => self.toml.key("method", &text(method)),
                None => {
                    self.toml.check(
                        "method = \"largest-remainders\"",
                        say!("seats go by largest remainders; --method also knows d-hondt and sainte-lague"),
                    );
                }
            },
            DraftRule::Majority => {
                self.toml.check("runoff = true", say!("if nobody has enough votes, the top two go to a runoff"));
            }
            _ => {}
        }
    }
}
