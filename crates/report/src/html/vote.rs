//! Renders the report page of a parliamentary vote. It has the layout of an election's page, with voting bodies instead
//! of contests.

use askama::Template;

use saylau_parliament::votes::chamber::VoteOutcome;
use saylau_parliament::votes::motion::Voters;
use saylau_parliament::votes::roll::BodyCount;
use saylau_tally::finding::Severity;
use saylau_tally::outcome::Step;
use saylau_tally::text::Language;

use crate::format::render_error;
use crate::html::{EmbeddedData, pieces};
use crate::verify::Verifiable as _;
use crate::view::inputs::InputsView;
use crate::view::steps::Sentence;
use crate::vote_record::VoteRecord;
use saylau_i18n::wording::{self, sentence};
use saylau_i18n::{Words, key, tr};
use saylau_parliament::answers::chambers::{minutes, moment, outcome};
use saylau_record::error::Error;

/// The page of a vote in one language.
#[derive(Template)]
#[template(path = "vote_part.html")]
struct VotePart<'a> {
    words: &'a Words,
    code: &'static str,
    title: String,
    date: String,
    law: Vec<String>,
    /// The banner shown if a different wording of the Constitution was in force on the day of the vote.
    what_if: Option<String>,
    /// The reasons why the result is provisional. Empty if it is final.
    banner: Vec<String>,
    /// The kind of motion, unless it is already used as the title.
    motion: Option<String>,
    outcome: String,
    /// The decision as one sentence for the minutes.
    minutes: Option<String>,
    open: bool,
    /// The reasons why the motion is not adopted.
    reasons: Vec<Sentence>,
    /// Whether the members sign instead of voting.
    signed: bool,
    /// Whether any member's vote is unknown.
    doubtful: bool,
    bodies: Vec<BodyRow>,
    /// A pointer to the roll-call list, if there is one.
    by_name: Option<String>,
    flags: Vec<Sentence>,
    steps: Vec<Sentence>,
    inputs: InputsView,
    record_sha256: &'a str,
    made: String,
}

/// The figures of one body.
struct BodyRow {
    name: String,
    total: String,
    present: String,
    votes_for: String,
    against: String,
    abstained: String,
    not_known: String,
}

impl BodyRow {
    fn new(count: &BodyCount, words: &Words) -> Self {
        let known =
            |number: Option<u64>| number.map_or_else(|| tr!(words, "word-not-stated"), |number| words.whole(number));
        Self {
            name: words.message(&format!("word-{}", count.body)),
            total: words.whole(count.total),
            present: known(count.present),
            votes_for: words.whole(count.votes_for),
            against: known(count.against),
            abstained: known(count.abstained),
            not_known: words.whole(unknown_votes(count)),
        }
    }
}

fn unknown_votes(count: &BodyCount) -> u64 {
    count.doubt.perhaps_for().max(count.doubt.perhaps_present())
}

/// Renders the page of a vote record. The output is deterministic.
pub(crate) fn render(record: &VoteRecord) -> Result<Vec<u8>, Error> {
    let sha256 = record.sha256()?;
    let parts =
        Language::ALL.into_iter().map(|language| render_part(record, language, &sha256)).collect::<Result<_, _>>()?;
    let words = &Words::new(Language::English);
    let (title, outcome_text) = (title(record, words), outcome(&record.decision, words));
    let head = super::PageHead { title: &title, description: &outcome_text, custom_style: None };
    super::render_page(&head, |words| print_banner(record, words), parts, EmbeddedData::None)
}

fn render_part(record: &VoteRecord, language: Language, record_sha256: &str) -> Result<String, Error> {
    let words = &Words::new(language);
    let decision = &record.decision;
    let to_sentences =
        |steps: &[Step]| steps.iter().map(|step| Sentence::new(step, sentence(step, words), words)).collect();
    let reached = matches!(decision.outcome, VoteOutcome::Adopted | VoteOutcome::Quorate);
    // If the Chambers sign jointly, append the total that is compared with the threshold.
    let together = decision.bodies.iter().map(|body| &body.count);
    let together = together.filter(|sum| !record.counts.iter().any(|count| count.body == sum.body));
    let part = VotePart {
        code: language.code(),
        title: title(record, words),
        date: moment(record.date, language),
        law: law_sentences(record, words),
        what_if: other_wording_banner(record, words),
        banner: if record.provisional { provisional_reasons(record, words) } else { Vec::new() },
        motion: record.title.is_some().then(|| motion_name(record, words)),
        outcome: outcome(decision, words),
        minutes: if record.provisional { None } else { minutes(record.title.as_ref(), decision, &[], words) },
        open: decision.outcome == VoteOutcome::Unresolved,
        reasons: if reached { Vec::new() } else { to_sentences(&decision.reasons) },
        signed: record.motion.rule().voters == Voters::Together,
        doubtful: record.counts.iter().any(|count| unknown_votes(count) > 0),
        bodies: record.counts.iter().chain(together).map(|count| BodyRow::new(count, words)).collect(),
        by_name: record.digests.votes_csv.as_ref().map(|_| tr!(words, "vote-by-name")),
        flags: to_sentences(&decision.flags),
        steps: to_sentences(&decision.steps),
        inputs: InputsView::from_findings(&record.findings, None, &record.sources, words),
        record_sha256,
        made: tr!(words, "verify-made", program = record.program),
        words,
    };
    part.render().map_err(render_error("report.html"))
}

/// Returns the title of the vote, or the kind of motion if it has none.
fn title(record: &VoteRecord, words: &Words) -> String {
    // Motion names are in lower case, for use inside sentences.
    record
        .title
        .as_ref()
        .map_or_else(|| wording::capitalize(&motion_name(record, words)), |title| words.translate(title))
}

fn motion_name(record: &VoteRecord, words: &Words) -> String {
    words.message(&format!("word-motion-{}", record.motion))
}

/// Returns a sentence that names the wording applied, and a second one if a different wording was in force on the day.
fn law_sentences(record: &VoteRecord, words: &Words) -> Vec<String> {
    let mut lines = vec![tr!(words, "vote-wording", name = record.edition)];
    if record.other_edition().is_some() {
        lines.push(tr!(words, "vote-other-wording"));
    }
    lines
}

/// Returns the banner for a vote that is decided under a wording that was not in force.
fn other_wording_banner(record: &VoteRecord, words: &Words) -> Option<String> {
    Some(tr!(words, "state-other-edition", name = record.other_edition()?))
}

/// Returns the text printed on every sheet of a provisional or hypothetical result.
fn print_banner(record: &VoteRecord, words: &Words) -> Option<String> {
    other_wording_banner(record, words).or_else(|| record.provisional.then(|| tr!(words, "state-open")))
}

/// Returns the reasons why the result is provisional.
fn provisional_reasons(record: &VoteRecord, words: &Words) -> Vec<String> {
    let (blocking, _) = record.findings.count_severity(Severity::Blocking);
    let findings = tr!(words, "reason-findings", findings = blocking);
    let unresolved = record.decision.outcome == VoteOutcome::Unresolved;
    let mut reasons: Vec<String> = (blocking > 0).then_some(findings).into_iter().collect();
    reasons.extend(unresolved.then(|| tr!(words, "word-vote-unresolved")));
    reasons
}
