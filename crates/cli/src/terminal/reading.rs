//! Formats how input files were interpreted, and questions about them, as text and as JSON.

use std::collections::BTreeSet;
use std::path::PathBuf;

use saylau_i18n::message::{Message, msg};
use saylau_i18n::{Words, numbers, tr};
use saylau_job::{Answer, BallotPaper, Column, Finding, Plan, Question, Reading};
use saylau_record::record::Record;
use saylau_report::Summary;
use saylau_tally::text::{Language, visible};
use serde_json::{Value, json};

/// The maximum number of ballot papers shown per contest. `election.toml` lists all of them.
const MAX_PAPERS: usize = 12;

/// The maximum number of files listed by name. Above this, only their number is shown.
const MAX_NAMED_FILES: usize = 3;

/// Returns the lines that describe how the files were read, followed by the ballot papers if the files contain ballots.
pub(crate) fn detailed_lines(reading: &Reading, language: Language) -> Vec<String> {
    let papers = reading.has_explicit_papers().map(|is_closed| paper_lines(is_closed, reading, language));
    let lines = reading.lines(language).into_iter().map(|line| visible(line).into_owned());
    lines.chain(papers.into_iter().flatten()).collect()
}

/// Returns a one-sentence summary such as "Read ballots.csv: 500 ballots from 4 polling stations."
pub(crate) fn input_summary(files: &[PathBuf], reading: &Reading, record: &Record, language: Language) -> String {
    // The file of a runoff may also be among those of the first round.
    let mut seen = BTreeSet::new();
    let names: Vec<_> = files.iter().filter(|file| seen.insert(*file)).map(|file| file.to_string_lossy()).collect();
    let files = if names.len() <= MAX_NAMED_FILES {
        Message::same(names.join(", "))
    } else {
        msg!("file-count", count = names.len())
    };
    let has_stations = reading.columns().iter().any(|column| column.role() == "station" && !column.is_guessed());
    let counted = Summary::counted(record, has_stations, language);
    visible(msg!("files-read", files, counted).get(language)).into_owned()
}

/// Returns the messages in `language`.
pub(crate) fn translate(messages: &[Message], language: Language) -> Vec<String> {
    messages.iter().map(|message| message.get(language).to_owned()).collect()
}

/// Returns the warnings from reading the files, for commands that do not print findings.
pub(crate) fn warnings(reading: &Reading, language: Language) -> Vec<String> {
    reading
        .loose_ends()
        .iter()
        .filter(|finding| finding.code() != "loose-end")
        .map(|finding| finding.text(language))
        .collect()
}

/// Formats the ballot papers with their votes, one per line.
fn paper_lines(is_closed: bool, reading: &Reading, language: Language) -> Vec<String> {
    let all = reading.ballot_papers();
    let heading = if is_closed { msg!("label-ballot-paper") } else { msg!("label-found-ballot-paper") };
    let mut lines = vec![heading.get(language).to_owned()];
    for contest in all.chunk_by(|left, right| left.contest() == right.contest()) {
        for paper in contest.iter().take(MAX_PAPERS) {
            let title = (contest.len() < all.len()).then(|| paper.title(language));
            let place = (contest.len() > 1).then(|| paper.place(language));
            let heading = title.into_iter().chain(place).collect::<Vec<_>>().join(", ");
            let votes = paper.votes(language).into_iter().map(|(name, votes)| {
                format!("{name} — {}", numbers::decimal(votes, reading.weight_decimals(), language))
            });
            let votes = votes.collect::<Vec<_>>().join("; ");
            let separator = if heading.is_empty() || votes.is_empty() { "" } else { ": " };
            let line = heading + separator + &votes;
            lines.push(format!("  {}", visible(&line)));
        }
        if let more @ 1.. = contest.len().saturating_sub(MAX_PAPERS) {
            lines.push(format!("  {}", msg!("and-more-listed", more).get(language)));
        }
    }
    lines
}

/// Returns a draft's assumptions under a heading that asks the user to check them, or no lines if there are none.
pub(crate) fn assumptions_to_check(plan: &Plan, language: Language) -> Vec<String> {
    let assumed = plan.assumptions(language);
    let heading = (!assumed.is_empty()).then(|| tr!(Words::new(language), "init-check"));
    heading.into_iter().chain(assumed.iter().map(|line| format!("  {line}"))).collect()
}

/// Converts a reading to JSON.
pub(crate) fn reading_json(reading: &Reading, language: Language) -> Value {
    let column = |column: &Column| json!({ "file": column.file(), "position": column.position(), "header": column.header(), "role": column.role(), "samples": column.samples() });
    let paper = |paper: &BallotPaper| {
        let options: Value =
            paper.votes(language).into_iter().map(|(name, votes)| json!({ "name": name, "votes": votes })).collect();
        json!({ "contest": paper.contest(), "constituency": paper.constituency(), "options": options })
    };
    let finding_json = |finding: &Finding| json!({ "check": finding.check(), "message": finding.text(language), "warning": finding.is_warning() });
    json!({
        "columns": reading.columns().iter().map(column).collect::<Value>(),
        "ballot_papers": reading.ballot_papers().iter().map(paper).collect::<Value>(),
        "loose_ends": reading.loose_ends().iter().map(finding_json).collect::<Value>(),
        "names_voters": reading.names_voters(),
    })
}

/// Converts questions to JSON. Each answer lists the `arguments` to add to the command.
pub(crate) fn questions_json(questions: &[Question], language: Language) -> Value {
    let answer = |answer: &Answer| {
        let arguments: Value = answer.options().map(|(name, value)| format!("--{name}={value}")).collect();
        json!({ "arguments": arguments, "meaning": answer.meaning(language), "complete": answer.is_complete() })
    };
    let question = |question: &Question| json!({ "check": question.check(), "message": question.text(language), "choose": question.choose(), "answers": question.answers().iter().map(answer).collect::<Value>() });
    questions.iter().map(question).collect()
}
