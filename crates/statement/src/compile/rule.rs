//! The rule of a custom contest, and the law that is named.

use saylau_tally::law::Edition;
use saylau_tally::message::{Message, say};

use super::{Open, Toml, text};

/// The rule of a custom contest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DraftRule {
    /// Seats distributed among lists.
    PartyList,
    /// A candidate needs more than a threshold share of the votes.
    Majority,
    /// Those with the most votes are elected.
    Plurality,
    /// A question with yes and no.
    Question,
    /// Ranked ballots fill one seat.
    InstantRunoff,
    /// Ranked ballots fill seats by the single transferable vote.
    Stv,
}

impl DraftRule {
    /// Every rule.
    pub const ALL: &[Self] =
        &[Self::PartyList, Self::Majority, Self::Plurality, Self::Question, Self::InstantRunoff, Self::Stv];

    /// The name in `election.toml`.
    pub fn name(self) -> &'static str {
        match self {
            Self::PartyList => "party-list",
            Self::Majority => "majority",
            Self::Plurality => "plurality",
            Self::Question => "question",
            Self::InstantRunoff => "instant-runoff",
            Self::Stv => "stv",
        }
    }

    /// Whether the rule counts ranked ballots in rounds.
    pub fn is_ranked(self) -> bool {
        matches!(self, Self::InstantRunoff | Self::Stv)
    }
}

/// A rule with its settings. What is not stated gets a default, and the result says so.
pub struct Rule {
    pub kind: Option<DraftRule>,
    pub seats: Option<u64>,
    /// Why the number of seats should be checked.
    pub seats_assumed: Option<Message>,
    pub bar: Option<String>,
    pub base: Option<String>,
    pub method: Option<String>,
    /// The further keys of a ranked rule.
    pub ranked: Vec<(&'static str, String)>,
}

impl Toml {
    pub(super) fn rule(&mut self, stated: &Rule) {
        self.line("[contest.rule]");
        let Some(rule) = stated.kind else {
            let line = "rule = \"count\"  # OPEN: nobody is elected by this; write the rule that decides";
            self.open(Open::Rule, line);
            if let Some(seats) = stated.seats {
                self.line(&format!("# seats = {seats}"));
            }
            return;
        };
        self.key("rule", &text(rule.name()));
        if matches!(rule, DraftRule::PartyList | DraftRule::Plurality | DraftRule::Stv) {
            match (stated.seats, stated.seats_assumed.clone()) {
                (Some(seats), Some(check)) => self.check(&format!("seats = {seats}"), check),
                (Some(seats), None) => self.key("seats", &seats.to_string()),
                (None, _) => self.open(Open::Seats, "# seats = 1  # OPEN: how many"),
            }
        }
        if rule.is_ranked() {
            stated.method.iter().for_each(|method| self.key("method", &text(method)));
            stated.ranked.iter().for_each(|(key, value)| self.key(key, value));
            // The Scottish Local Government Elections Order 2007 accepts preferences in consecutive order only.
            if stated.method.as_deref() == Some("scotland")
                && stated.ranked.iter().all(|(key, _)| *key != "skipped_ranks")
            {
                self.key("skipped_ranks", "0");
            }
            return;
        }
        if rule != DraftRule::Plurality {
            match &stated.bar {
                Some(bar) if rule == DraftRule::Majority && !bar.trim().starts_with('>') => {
                    let bar = bar.trim();
                    let why = say!("exactly {bar} is enough; if more is needed, say --threshold \">{bar}\"");
                    self.check(&format!("bar = {}", threshold_toml(bar)), why);
                }
                Some(bar) => self.key("bar", &threshold_toml(bar)),
                None if rule == DraftRule::PartyList => {
                    self.line("# bar = { not_less_than = \"7\" }  # none, unless you write one");
                }
                None => self.check(
                    "bar = { more_than = \"50\" }",
                    say!("it takes more than half of the votes; --threshold sets another share"),
                ),
            }
            match &stated.base {
                Some(base) => self.key("base", &text(base)),
                None => self.check(
                    "base = \"valid\"",
                    say!("percentages are of the valid ballots; with --base ballots, of all ballots"),
                ),
            }
        }
        match rule {
            DraftRule::PartyList => match &stated.method {
                Some(method) => self.key("method", &text(method)),
                None => {
                    self.check(
                        "method = \"largest-remainders\"",
                        say!("seats go by largest remainders; --method also knows d-hondt and sainte-lague"),
                    );
                }
            },
            DraftRule::Majority => {
                self.check("runoff = true", say!("if nobody has enough votes, the top two go to a runoff"));
            }
            _ => {}
        }
    }
}

/// The table `[law]` of `election.toml`; empty if neither an edition nor a quorum is named.
pub fn law_toml(edition: Option<&Edition>, quorum: Option<&str>) -> String {
    let edition = edition.map(|edition| format!("edition = {}\n", text(edition.name())));
    let quorum = quorum.map(|quorum| format!("quorum = {}\n", threshold_toml(quorum)));
    let keys: String = edition.into_iter().chain(quorum).collect();
    if keys.is_empty() { keys } else { format!("\n[law]\n{keys}") }
}

/// Formats a share as TOML: `more_than` if it starts with `>`, else `not_less_than`.
pub fn threshold_toml(share: &str) -> String {
    let share = share.trim().trim_start_matches(">=").trim_end_matches('%');
    match share.strip_prefix('>') {
        Some(share) => format!("{{ more_than = {} }}", text(share.trim())),
        None => format!("{{ not_less_than = {} }}", text(share.trim())),
    }
}
