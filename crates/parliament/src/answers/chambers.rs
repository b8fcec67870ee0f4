//! Renders chamber votes and procedure cases for a terminal.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use saylau_i18n::wording::{self, sentence};
use saylau_i18n::{Values, Words, citation, key, numbers, tr};
use saylau_tally::finding::{Finding, SetAside, Severity};
use saylau_tally::law::Citation;
use saylau_tally::outcome::{Step, StepKey, Value};
use saylau_tally::text::{Language, Text, visible};

use crate::procedures::procedure::{Account, Entry, Next};
use crate::term::When;
use crate::votes::chamber::{BodyDecision, Decision, VoteOutcome};
use crate::votes::motion::{EDITION, IN_FORCE_FROM, IN_FORCE_UNTIL};
use crate::votes::roll::Body;

/// Where the user states the facts of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FactsIn {
    /// The `vote.toml` of a folder.
    Folder,
    /// The command line, with a list of votes.
    CommandLine,
    /// The event of a case.
    Event,
}

/// Renders a vote: the outcome, each body's figures, the steps, the reasons for a failure, and the sentence for the
/// minutes.
pub fn render_vote(
    title: Option<&Text>,
    decision: &Decision,
    (findings, set_aside): (&[Finding], &[SetAside]),
    facts: FactsIn,
    language: Language,
) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    if let Some(title) = title {
        put(&mut text, 0, title.get(language));
    }
    put(
        &mut text,
        0,
        &tr!(
            words,
            "vote-heading",
            motion = words.message(&format!("word-motion-{}", decision.motion)),
            moment = moment(decision.at, language)
        ),
    );
    put(&mut text, 0, &outcome(decision, &words));
    vote(&mut text, 1, decision, &words);
    put_facts(&mut text, &decision.steps, facts, &words);
    text.push('\n');
    for finding in findings.iter().chain(&decision.findings) {
        put(&mut text, 0, &format_finding(finding, &words));
        let row = set_aside.iter().find(|row| {
            finding.place.as_ref().is_some_and(|place| row.place.line == place.line && row.place.file == place.file)
        });
        if let Some(row) = row {
            put(&mut text, 2, &visible(row.row.trim()));
        }
    }
    put(
        &mut text,
        0,
        &tr!(words, "vote-findings", findings = findings.len() + decision.findings.len(), rows = set_aside.len()),
    );
    if let Some(minutes) = minutes(title, decision, findings, &words) {
        put(&mut text, 0, &format!("\n{}\n{minutes}", tr!(words, "minutes-heading")));
    }
    text
}

/// Returns a sentence for the minutes with the decision, the count, the article and the consequence. There is none if
/// the vote is undecided or its list needs correcting.
pub fn minutes(title: Option<&Text>, decision: &Decision, findings: &[Finding], words: &Words) -> Option<String> {
    if findings.iter().any(|finding| finding.severity == Severity::Blocking) {
        return None;
    }
    let rule = decision.motion.rule();
    let (key, by_bar) = match decision.outcome {
        VoteOutcome::Unresolved => return None,
        VoteOutcome::Adopted => (key!("minutes-adopted"), true),
        VoteOutcome::NotAdopted => (key!("minutes-not-adopted"), true),
        VoteOutcome::NoQuorum => (key!("minutes-no-quorum"), false),
        VoteOutcome::Quorate => (key!("minutes-quorate"), false),
        VoteOutcome::Inadmissible => (key!("minutes-inadmissible"), true),
    };
    let counts: Vec<String> = decision.bodies.iter().map(|body| count_for_minutes(body, by_bar, words)).collect();
    let mut cited = match decision.outcome {
        VoteOutcome::Adopted | VoteOutcome::NotAdopted => vec![Citation::constitution(rule.article), rule.bar_at()],
        VoteOutcome::Quorate => vec![Citation::constitution(rule.article)],
        _ => decision.reasons.iter().map(|reason| reason.citation.clone()).collect(),
    };
    let mut seen = BTreeSet::new();
    cited.retain(|citation| seen.insert(citation.clone()));
    let mut articles = citation::format_all(&cited, words);
    if !(IN_FORCE_FROM..=IN_FORCE_UNTIL).contains(&decision.at.date) {
        articles = format!("{articles}; {}", tr!(words, "minutes-wording", name = EDITION));
    }
    let what = title.map_or_else(
        || words.message(&format!("word-motion-{}", decision.motion)),
        |title| title.get(words.language()).to_owned(),
    );
    let then = decision.consequence.as_ref().map(|step| format!("; {}", clause(&sentence(step, words))));
    let values = Values::default()
        .text("moment", numbers::date(decision.at.date, words.language()))
        .text("what", what)
        .text("counts", counts.join("; "))
        .text("articles", articles)
        .text("then", then.unwrap_or_default());
    Some(words.say(key, &values))
}

fn count_for_minutes(body: &BodyDecision, by_bar: bool, words: &Words) -> String {
    let count = &body.count;
    let (margin, comparison) = if by_bar { (body.margin, body.bar) } else { (body.quorum_margin, body.quorum) };
    let values = Values::default()
        .text("body", words.message(&format!("word-{}", count.body)))
        .number("for", count.votes_for, words)
        .number("present", count.present.unwrap_or_default(), words)
        .number("needed", margin.map_or(0, |margin| margin.needed), words)
        .number("total", comparison.map_or(count.total, |comparison| comparison.whole), words);
    match (count.against, count.abstained) {
        _ if !by_bar => words.say(key!("minutes-present"), &values),
        _ if count.body == Body::Parliament => words.say(key!("minutes-signed"), &values),
        (Some(against), Some(abstained)) => words.say(
            key!("minutes-votes"),
            &values.number("against", against, words).number("abstained", abstained, words),
        ),
        _ => words.say(key!("minutes-votes-for"), &values),
    }
}

/// Converts a sentence to a trailing clause. Names of offices keep their capital letter.
fn clause(sentence: &str) -> String {
    const NAMES: [&str; 9] =
        ["Президент", "Правительств", "Үкімет", "Парламент", "Сенат", "Мажилис", "Мәжіліс", "Конституци", "Палат"];
    let sentence = sentence.trim_end_matches('.');
    let mut letters = sentence.chars();
    match letters.next() {
        Some(first) if !NAMES.iter().any(|name| sentence.starts_with(name)) => {
            first.to_lowercase().chain(letters).collect()
        }
        _ => sentence.to_owned(),
    }
}

/// Writes where to state the missing facts.
fn put_facts<'s>(text: &mut String, steps: impl IntoIterator<Item = &'s Step>, place: FactsIn, words: &Words) {
    let asked = steps.into_iter().filter(|step| step.key == StepKey::FactsMissing).filter_map(|step| {
        match step.values.get("facts") {
            Some(Value::Text(names)) => Some(names.split(", ")),
            _ => None,
        }
    });
    let assignments: Vec<String> = asked
        .flatten()
        .map(|name| match place {
            FactsIn::CommandLine => format!("--fact {name}=…"),
            FactsIn::Folder | FactsIn::Event => format!("{name} = …"),
        })
        .collect();
    if assignments.is_empty() {
        return;
    }
    let line = match place {
        FactsIn::Folder => tr!(words, "facts-in-folder", facts = assignments.join("; ")),
        FactsIn::CommandLine => tr!(words, "facts-in-list", facts = assignments.join(" ")),
        FactsIn::Event => tr!(words, "facts-in-event", facts = format!("{{ {} }}", assignments.join(", "))),
    };
    put(text, 1, &line);
}

/// Formats the outcome and its constitutional consequence in one line.
pub fn outcome(decision: &Decision, words: &Words) -> String {
    let outcome = words.message(&format!("word-vote-{}", decision.outcome.name()));
    let line = tr!(words, "vote-outcome-line", outcome);
    decision.consequence.as_ref().map_or(line.clone(), |step| format!("{line}. {}", cited_step(step, words)))
}

/// Renders the notice that an unresolved vote was not written, with the remedy.
pub fn render_open_vote(language: Language) -> String {
    let words = Words::new(language);
    format!("{}\n{}\n", tr!(words, "refusal"), tr!(words, "refusal-provisional"))
}

/// Renders a case: its accepted and refused events, its state, and the possible next events with their deadlines.
pub fn render_case(title: Option<&Text>, account: &Account, language: Language) -> String {
    let words = Words::new(language);
    let mut text = String::new();
    if let Some(title) = title {
        put(&mut text, 0, title.get(language));
    }
    let procedure = words.message(&format!("word-procedure-{}", account.procedure));
    put(&mut text, 0, &tr!(words, "case-heading", procedure));
    for entry in &account.entries {
        text.push('\n');
        happened(&mut text, entry, &words);
    }
    text.push('\n');
    put(&mut text, 0, &tr!(words, "case-state", state = state(&account.state, &words)));
    if account.ended {
        put(&mut text, 0, &tr!(words, "case-ended"));
    }
    if let Some(question) = &account.open_question {
        put_step(&mut text, 0, '!', question, &words);
    } else if let Some(due) = &account.due {
        let message = match &due.lapse {
            None => tr!(words, "case-due", last = due.last_day),
            Some(lapse) => tr!(words, "case-due-then", last = due.last_day, lapse = state(lapse, &words)),
        };
        put(&mut text, 0, &format!("{message} [{}]", citation::format(&due.citation, &words)));
    }
    if !account.next.is_empty() {
        put(&mut text, 0, &tr!(words, "case-next"));
    }
    for next in &account.next {
        put(&mut text, 1, &format!("- {}", format_next(next, &words)));
    }
    text
}

fn happened(text: &mut String, entry: &Entry, words: &Words) {
    let (moment, from, to) = (moment(entry.at, words.language()), state(&entry.from, words), state(&entry.to, words));
    let message = match entry.event.as_ref().map(|name| event(name, words)) {
        None => tr!(words, "case-lapse", moment, from, to),
        Some(event) if entry.refused => tr!(words, "case-refused", moment, event, from),
        Some(event) if entry.open => tr!(words, "case-open", moment, event, from),
        Some(event) => tr!(words, "case-event", moment, event, from, to),
    };
    let by = entry.steps.iter().find(|step| step.key == StepKey::EventHappened);
    let by = by.map_or_default(|step| format!(" [{}]", citation::format(&step.citation, words)));
    put(text, 0, &format!("{message}{by}"));
    if let Some(decision) = &entry.decision {
        vote(text, 1, decision, words);
    }
    // A vote renders its own steps, and the previous line shows the resulting state.
    let is_shown = |step: &&Step| entry.decision.as_ref().is_some_and(|vote| vote.reasons.contains(step));
    for step in entry.steps.iter().filter(|step| !is_shown(step) && step.key != StepKey::EventHappened) {
        put_step(text, 1, if entry.refused || entry.open { '!' } else { '·' }, step, words);
    }
    put_facts(text, &entry.steps, FactsIn::Event, words);
}

/// Renders the figures and steps of a vote.
fn vote(text: &mut String, indent: usize, decision: &Decision, words: &Words) {
    for body in &decision.bodies {
        put(text, indent, &figures(body, words));
    }
    for step in decision.steps.iter().filter(|step| step.key != StepKey::VoteOutcome) {
        put_step(text, indent, '·', step, words);
    }
    if !matches!(decision.outcome, VoteOutcome::Adopted | VoteOutcome::Quorate) && !decision.reasons.is_empty() {
        put(text, indent, &tr!(words, "vote-reasons"));
        for reason in &decision.reasons {
            put(text, indent, &format!("- {}", cited_step(reason, words)));
        }
    }
    for flag in &decision.flags {
        put_step(text, indent, '!', flag, words);
    }
}

fn figures(body: &BodyDecision, words: &Words) -> String {
    let count = &body.count;
    let values = Values::default()
        .text("body", words.message(&format!("word-{}", count.body)))
        .number("total", count.total, words)
        .number("for", count.votes_for, words);
    if count.body == Body::Parliament {
        return words.say(key!("vote-signatures"), &values);
    }
    let known = |values: Values, name: &str, number: Option<u64>| match number {
        Some(number) => values.number(name, number, words),
        None => values.text(name, tr!(words, "word-not-stated")),
    };
    let values = known(values, "present", count.present);
    let values = known(values, "against", count.against);
    words.say(key!("vote-figures"), &known(values, "abstained", count.abstained))
}

/// Formats a step with its provision, and its arithmetic on a separate line.
fn put_step(text: &mut String, indent: usize, mark: char, step: &Step, words: &Words) {
    put(text, indent, &format!("{mark} {}", cited_step(step, words)));
    if let Some(comparison) = &step.comparison {
        let (verdict, sum) = (wording::verdict(comparison, words), wording::arithmetic(comparison, words));
        put(text, indent + 2, &format!("{verdict}: {sum}"));
    }
}

fn cited_step(step: &Step, words: &Words) -> String {
    format!("{} [{}]", sentence(step, words), citation::format(&step.citation, words))
}

fn format_finding(finding: &Finding, words: &Words) -> String {
    let values = Values::from_record(&finding.values, words, ToString::to_string);
    let message = words.say(&format!("finding-{}", finding.code), &values);
    let severity = match finding.severity {
        Severity::Blocking => key!("severity-blocking"),
        Severity::Warning => key!("severity-warning"),
        Severity::Note => key!("severity-note"),
    };
    let place = finding.place.as_ref().map(|place| {
        let column = place.column.map_or_default(|column| format!(":{column}"));
        format!("{}:{}{column}: ", place.file, place.line)
    });
    format!("{}{}: {message}", place.unwrap_or_default(), words.message(severity))
}

fn format_next(next: &Next, words: &Words) -> String {
    let (event, to) = (event(&next.event, words), state(&next.to, words));
    let message = match &next.otherwise {
        None => tr!(words, "case-next-event", event, to),
        Some(otherwise) => tr!(words, "case-next-vote", event, to, otherwise = state(otherwise, words)),
    };
    let after = next
        .after
        .map(|after| format!("; {}", tr!(words, "case-next-after", moment = moment(after, words.language()))));
    format!("{message}{} [{}]", after.unwrap_or_default(), citation::format(&next.citation, words))
}

fn state(name: &str, words: &Words) -> String {
    words.message(&format!("word-state-{name}"))
}

fn event(name: &str, words: &Words) -> String {
    words.message(&format!("word-event-{name}"))
}

/// Formats a day in words, with the time if it is known.
pub fn moment(when: When, language: Language) -> String {
    wording::moment(when.date, when.hour.map(jiff::civil::DateTime::time), language)
}

fn put(text: &mut String, indent: usize, line: &str) {
    let _ = writeln!(text, "{}{}", "  ".repeat(indent), line.trim_end());
}

#[cfg(test)]
mod tests {
    use crate::procedures::PROCEDURES;
    use crate::procedures::procedure;
    use crate::votes::condition::{Expert, Fact, Proposer};
    use crate::votes::motion::Motion;
    use crate::votes::{chamber, condition};

    use super::*;

    #[test]
    fn every_step_is_translated() {
        let keys = [chamber::STEPS, condition::STEPS, procedure::STEPS].concat();
        for language in Language::ALL {
            let words = Words::new(language);
            for (key, values) in &keys {
                let values = values.iter().fold(Values::default(), |all, name| all.text(name, "§"));
                let key = format!("step-{key}");
                let message = words.say(&key, &values);
                assert!(words.has(&key) && !message.contains("{$"), "{language:?} {key}: {message}");
            }
        }
    }

    #[test]
    fn every_name_is_translated() {
        let mut keys: Vec<String> = Motion::ALL.iter().map(|motion| format!("word-motion-{motion}")).collect();
        keys.extend(Fact::ALL.iter().map(|fact| format!("word-stated-{fact}")));
        keys.extend(Proposer::ALL.iter().map(|proposer| format!("word-{proposer}")));
        keys.extend(Expert::ALL.iter().map(|expert| format!("word-{expert}")));
        keys.extend(Body::ALL.iter().map(|body| format!("word-{body}")));
        for table in PROCEDURES {
            keys.push(format!("word-procedure-{}", table.name));
            keys.extend((table.states)().into_iter().map(|state| format!("word-state-{state}")));
            keys.extend((table.events)().into_iter().map(|event| format!("word-event-{event}")));
        }
        keys.extend(
            ["met", "not-met", "not-stated", "never", "yes", "no", "for", "against"].map(|w| format!("word-{w}")),
        );
        for language in Language::ALL {
            let words = Words::new(language);
            for key in &keys {
                assert!(words.has(key), "{language:?} {key}");
            }
        }
    }
}
