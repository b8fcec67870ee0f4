//! How files were read and what is asked about them, in words for the terminal and as JSON.

use std::fmt::Write;
use std::path::PathBuf;

use saylau_inspect::{Draft, Plan};
use saylau_job::{Answer, BallotPaper, Column, Finding, Question, Reading};
use saylau_record::record::Record;
use saylau_report::Summary;
use saylau_tally::message::{Message, say};
use saylau_tally::text::{Language, visible};
use saylau_words::{Phrases, numbers};
use serde_json::{Value, json};

/// So many ballot papers of a contest are shown; `election.toml` has all.
const PAPERS: usize = 12;

/// More files than this are counted instead of named.
const NAMED_FILES: usize = 3;

/// How files are read, a line each.
pub(crate) fn lines(plan: &Plan, language: Language) -> Vec<String> {
    plan.reading.lines.iter().map(|line| visible(line.get(language)).into_owned()).collect()
}

/// The same, and the ballot papers that were found on ballots.
pub(crate) fn shown(reading: &Reading, language: Language) -> Vec<String> {
    let papers = reading.is_closed().map(|is_closed| papers(is_closed, reading.ballot_papers(), language));
    let lines = reading.lines(language).into_iter().map(|line| visible(line).into_owned());
    lines.chain(papers.into_iter().flatten()).collect()
}

/// The sentence that says what was read, such as "Read ballots.csv: 500 ballots from 4 polling stations."
pub(crate) fn counted(files: &[PathBuf], reading: &Reading, record: &Record, language: Language) -> String {
    let count = files.len();
    let files = match files.iter().map(|file| file.display().to_string()).collect::<Vec<_>>() {
        names if count <= NAMED_FILES => Message::same(names.join(", ")),
        _ => say!("{count} {count|file|files}"),
    };
    let are_stations = reading.columns().iter().any(|column| column.role() == "station" && !column.is_guessed());
    let counted = Summary::counted(record, are_stations, language);
    visible(say!("Read {files}: {counted}.").get(language)).into_owned()
}

/// How files are read, in a few sentences.
pub(crate) fn in_short(reading: &Reading, language: Language) -> Vec<String> {
    reading.in_short().iter().map(|line| line.get(language).to_owned()).collect()
}

/// What is said of an election that is written.
pub(crate) fn notes(reading: &Reading, language: Language) -> Vec<String> {
    reading.notes().iter().map(|note| note.get(language).to_owned()).collect()
}

/// The warnings about the reading, for a command that shows no findings.
pub(crate) fn warnings(reading: &Reading, language: Language) -> Vec<String> {
    reading.loose_ends().iter().filter(|one| one.code() != "loose-end").map(|one| one.text(language)).collect()
}

/// The ballot papers with their votes, a line each.
fn papers(is_closed: bool, all: &[BallotPaper], language: Language) -> Vec<String> {
    let heading = if is_closed {
        say!("The ballot paper:")
    } else {
        say!("The ballot paper, as found on the ballots; --candidates FILE gives the printed one:")
    };
    let mut lines = vec![heading.get(language).to_owned()];
    for contest in all.chunk_by(|one, other| one.contest() == other.contest()) {
        for paper in contest.iter().take(PAPERS) {
            let title = Some(paper.title(language)).filter(|_| contest.len() < all.len());
            let place = Some(paper.place(language)).filter(|_| contest.len() > 1);
            let mut line = title.into_iter().chain(place).collect::<Vec<_>>().join(", ");
            for (at, (name, votes)) in paper.votes(language).into_iter().enumerate() {
                let between = match at {
                    0 if line.is_empty() => "",
                    0 => ": ",
                    _ => "; ",
                };
                let _ = write!(line, "{between}{name} — {}", numbers::whole(votes, language));
            }
            lines.push(format!("  {}", visible(&line)));
        }
        if let Some(more) = contest.len().checked_sub(PAPERS).filter(|more| *more > 0) {
            lines.push(format!("  {}", say!("and {more} more, which election.toml lists").get(language)));
        }
    }
    lines
}

/// What a draft only assumes, below a line that asks to check it; nothing where it assumes nothing.
pub(crate) fn to_check(draft: &Draft, language: Language) -> Vec<String> {
    let assumed = assumptions(draft, language).into_iter().map(|line| format!("  {line}"));
    (!draft.assumed.is_empty()).then(|| Phrases::of(language).plain("init-check")).into_iter().chain(assumed).collect()
}

/// What a draft only assumes, a line each.
pub(crate) fn assumptions(draft: &Draft, language: Language) -> Vec<String> {
    draft.assumed.iter().map(|assumed| assumed.line(language)).collect()
}

/// The reading for programs.
pub(crate) fn reading_json(reading: &Reading, language: Language) -> Value {
    let column = |one: &Column| json!({ "file": one.file(), "position": one.position(), "header": one.header(), "role": one.role(), "samples": one.samples() });
    let paper = |one: &BallotPaper| {
        let options: Value =
            one.votes(language).into_iter().map(|(name, votes)| json!({ "name": name, "votes": votes })).collect();
        json!({ "contest": one.contest(), "constituency": one.constituency(), "options": options })
    };
    let loose_end =
        |one: &Finding| json!({ "check": one.check(), "message": one.text(language), "warning": one.is_warning() });
    json!({
        "columns": reading.columns().iter().map(column).collect::<Value>(),
        "ballot_papers": reading.ballot_papers().iter().map(paper).collect::<Value>(),
        "loose_ends": reading.loose_ends().iter().map(loose_end).collect::<Value>(),
        "names_voters": reading.names_voters(),
    })
}

/// Questions for programs. The `arguments` of an answer are to be added to the command.
pub(crate) fn questions_json(questions: &[Question], language: Language) -> Value {
    let answer = |one: &Answer| {
        let arguments: Value = one.options().map(|(name, value)| format!("--{name}={value}")).collect();
        json!({ "arguments": arguments, "meaning": one.meaning(language), "complete": one.is_complete() })
    };
    let question = |one: &Question| json!({ "check": one.check(), "message": one.text(language), "choose": one.choose(), "answers": one.answers().iter().map(answer).collect::<Value>() });
    questions.iter().map(question).collect()
}
