//! Renders a proof as text for a terminal, or as a page to compare with the paper protocol.

use std::fmt::Write as _;

use saylau_tally::text::Language;

use crate::html;
use saylau_i18n::{Values, Words, tr};
use saylau_record::error::Error;
use saylau_record::proof::{At, Proof, Proved, Refusal};
use saylau_record::record::Record;

/// Renders a proof that was generated from `record` as a single HTML page in Kazakh, Russian and English.
///
/// # Errors
///
/// Returns an error if the proof cannot be serialised or the page cannot be rendered.
pub fn proof_page(proof: &Proof, record: &Record) -> Result<Vec<u8>, Error> {
    html::render_proof(proof, record)
}

/// Renders the figures that a valid proof establishes.
pub fn render_proved(proof: &Proof, proved: &Proved, language: Language) -> String {
    let words = Words::new(language);
    let count = proof.subject.count();
    let mut text = format!("{}\n", html::proof_heading(&proof.subject, &words));
    let mut line = |name: &str, number: u64| {
        let _ = writeln!(text, "  {name}: {}", words.whole(number));
    };
    for (account, figure) in count.accounts.iter() {
        line(&words.account(*account), figure.sum);
    }
    let votes: Vec<String> = count.votes.iter().map(|votes| words.whole(*votes)).collect();
    let _ = writeln!(text, "  {}: {}", tr!(words, "proof-votes"), votes.join("; "));
    let _ = writeln!(
        text,
        "\n✓ {}",
        tr!(
            words,
            "proof-holds",
            root = proved.root,
            contest = proof.subject.contest().to_string(),
            stations = proved.nation.stations
        )
    );
    text
}

/// Renders the reason why a proof is invalid.
pub fn render_disproved(refusal: &Refusal, language: Language) -> String {
    let words = Words::new(language);
    let at = |at: &At| match at {
        At::Subject => tr!(words, "proof-at-subject"),
        At::Step(number) => tr!(words, "proof-at-step", number = number.to_string()),
        At::End => tr!(words, "proof-at-end"),
    };
    let values = Values::default();
    let values = match refusal {
        Refusal::NotAProof(reason) => values.text("reason", reason),
        Refusal::Stations { counted, named } => {
            values.text("counted", counted.to_string()).text("named", named.to_string())
        }
        Refusal::Levels { expected, found } => {
            values.text("expected", expected.to_string()).text("found", found.to_string())
        }
        Refusal::Number(place) | Refusal::Neighbour(place) | Refusal::Order(place) | Refusal::OtherSum(place) => {
            values.text("place", at(place))
        }
        Refusal::Hash(place, hash) => values.text("place", at(place)).text("hash", hash),
        Refusal::Altered { stated, found } | Refusal::OtherRecord { stated, found } => {
            values.text("stated", stated).text("found", found)
        }
        Refusal::OtherRoot { stated, trusted } => values.text("stated", stated).text("trusted", trusted),
        Refusal::NoContest(contest) => values.text("contest", contest.to_string()),
    };
    format!("✗ {}\n  {}\n", tr!(words, "proof-refused"), words.say(&format!("proof-{}", refusal.code()), &values))
}
