//! Why an election cannot be certified, for a terminal: every reason with its place, and what to do about it.

use std::fmt::Write as _;

use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::{Outcome, Question, QuestionKind, Step};
use saylau_tally::relations;
use saylau_tally::text::{Id, Language};

use crate::findings_csv;
use crate::terminal::messages::{FindingMessage, message};
use crate::view::titles;
use saylau_record::certification::Certification;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words};

/// How many findings are said in full; the others are counted by their code.
const IN_FULL: usize = 20;

/// How many findings of each code are said in full: of a code with thousands not all, so that no other is hidden behind it.
fn shares(found: &[usize]) -> Vec<usize> {
    let (mut shares, mut left) = (vec![0; found.len()], IN_FULL);
    loop {
        let open: Vec<usize> = (0..found.len()).filter(|&code| shares[code] < found[code]).collect();
        if open.is_empty() || left == 0 {
            return shares;
        }
        let each = (left / open.len()).max(1);
        for code in open {
            let more = each.min(found[code] - shares[code]).min(left);
            shares[code] += more;
            left -= more;
        }
    }
}

/// Why `certification` cannot be certified, and what to do. Empty where it can be.
pub fn render_refusal(certification: &Certification, language: Language) -> String {
    render_refusal_with(certification, language, &|_, _| None)
}

/// How a finding is shown with the line it is about; nothing where there is no such line. The second value says whether its help is
/// said, once for every code.
pub type Picture<'p> = &'p dyn Fn(&FindingMessage, bool) -> Option<String>;

/// The same with a picture of the line that each finding is about.
pub fn render_refusal_with(certification: &Certification, language: Language, picture: Picture) -> String {
    Refusal { certification, picture, is_drafted: false, reading: &[], next: None }.text(language)
}

/// The blocking findings alone: why an election that could not even be decided may have come to that. Empty where there are none.
pub fn render_doubts(certification: &Certification, language: Language, picture: Picture) -> String {
    let (mut text, words) = (String::from("\n"), Words::of(language));
    findings(&mut text, certification, &words, picture);
    let refusal = Refusal { certification, picture, is_drafted: false, reading: &[], next: None };
    text += &refusal.about_findings(&words).unwrap_or_default();
    if text.trim().is_empty() { String::new() } else { text }
}

/// A refusal, and the way on from it.
#[doc(hidden)]
pub struct Refusal<'a> {
    /// What cannot be certified.
    pub certification: &'a Certification<'a>,
    /// Shows a finding with its line.
    pub picture: Picture<'a>,
    /// Whether the election was drafted from files, so that its user answers with options and has written no `election.toml`.
    pub is_drafted: bool,
    /// How the files were read, a line each. It follows the causes.
    pub reading: &'a [String],
    /// The command that takes it further.
    pub next: Option<&'a str>,
}

impl Refusal<'_> {
    /// Every reason, then what to do. Empty where the election can be certified.
    pub fn text(&self, language: Language) -> String {
        let (mut text, words) = (String::new(), &Words::of(language));
        if self.certification.can_be_certified() {
            return text;
        }
        // A misreading may be the cause, and its warning has the option that mends it.
        let doubts = self.certification.findings.iter().filter(|finding| {
            self.is_drafted && finding.severity == Severity::Warning && finding.code == Code::ReadingAssumed
        });
        say_by_code(&mut text, doubts.collect(), self.certification, words, self.picture, "refusal-all");
        findings(&mut text, self.certification, words, self.picture);
        self.questions(&mut text, words);
        if !self.reading.is_empty() {
            let _ = writeln!(text, "{}\n", self.reading.join("\n"));
        }
        text += &words.plain("refusal");
        text += &self.about_findings(words).map_or_else(|| "\n".to_owned(), |advice| format!(" {advice}"));
        text.extend(self.next.map(|next| format!("{next}\n")));
        text + &words.plain("refusal-provisional") + "\n"
    }

    /// What to do about the open findings, in whole lines.
    fn about_findings(&self, words: &Words) -> Option<String> {
        let certification = self.certification;
        let open: Vec<&Finding> = certification.open_causes().collect();
        if open.is_empty() {
            let values = Values::default().number("stations", number(certification.missing_stations()), words);
            return (certification.missing_stations() > 0).then(|| words.say("refusal-missing", &values) + "\n");
        }
        let Some(first) = open.iter().filter(|finding| !finding.lacks_figures()).min_by(|a, b| order(a, b)) else {
            return Some(words.plain("refusal-correct") + "\n");
        };
        if self.is_drafted {
            return Some(words.plain("refusal-again") + "\n");
        }
        let mut text =
            format!("{}\n    [[acceptance]]\n    code = \"{}\"\n", words.plain("refusal-accept"), first.code);
        if let Some(contest) = &first.contest {
            let _ = writeln!(text, "    contest = {}", quoted(contest.as_str()));
        }
        if let Some(station) = &first.station {
            let others = open.iter().filter(|other| other.code == first.code).count() > 1;
            let all = if others { format!("  # {}", words.plain("refusal-accept-all")) } else { String::new() };
            let _ = writeln!(text, "    station = {}{all}", quoted(station.as_str()));
        }
        Some(text + "    author = \"…\"\n    date = …\n    reason = \"…\"\n")
    }

    /// A paragraph for each question that the law leaves open.
    fn questions(&self, text: &mut String, words: &Words) {
        let Certification { election, results, .. } = self.certification;
        let is_alone = results.iter().flat_map(|result| &result.determinations).count() == 1;
        for result in *results {
            let Some(contest) = election.contest(&result.contest) else { continue };
            for determination in &result.determinations {
                let Outcome::Unresolved { question } = &determination.outcome else { continue };
                let names = Names::of(election, &contest.id, &determination.constituency, words);
                if !is_alone {
                    let _ = write!(text, "{}: ", titles::place(election, contest, &determination.constituency, words));
                }
                let _ = writeln!(text, "{}", wording::outcome(determination, &names, words));
                // A tie and a missing figure are said already.
                let is_said = wording::tie(determination, &names, words).is_some();
                let is_said =
                    |step: &&Step| step.key == "figure-missing" || (is_said && step.values.contains_key("votes"));
                if let Some(step) = determination.steps.last().filter(|step| !is_said(step)) {
                    let _ = writeln!(text, "  {}", wording::step(step, &names, words));
                }
                // The figures may still change, and the question with them: nobody should draw a lot before they stand.
                let concerns = |finding: &Finding| finding.contest.as_ref().is_none_or(|id| *id == contest.id);
                let lacks_order =
                    determination.steps.last().is_some_and(|step| !wording::unregistered(step, &names).is_empty());
                if self.certification.open_findings().any(concerns) {
                    let _ = writeln!(text, "{}", words.plain("refusal-findings-first"));
                } else if self.is_drafted && has_option(question) {
                    // `next`, or the question of the library, has the answer.
                } else if lacks_order && question.kind == QuestionKind::Seat {
                    let _ = writeln!(text, "{}", words.plain("refusal-registered"));
                } else {
                    let by_lot = wording::by_lot(question, &determination.steps);
                    answer(text, (&contest.id, &determination.constituency), question, by_lot, words);
                }
                text.push('\n');
            }
        }
    }
}

/// Whether an option answers a question.
fn has_option(question: &Question) -> bool {
    question.kind != QuestionKind::MissingFigure
        || question.among.iter().all(|missing| ["on_list", "present"].contains(&missing.as_str()))
}

/// Says the open findings, each with its place.
fn findings(text: &mut String, certification: &Certification, words: &Words, picture: Picture) {
    let open: Vec<&Finding> = certification.open_causes().collect();
    let by_code = say_by_code(text, open, certification, words, picture, "refusal-all");
    for same in &by_code {
        if most_stations(certification, same) {
            let _ = writeln!(text, "{}", words.say("refusal-most", &Values::default().text("code", &same[0].code)));
        }
    }
    if !text.is_empty() && !text.ends_with("\n\n") {
        text.push('\n');
    }
}

/// The warnings that a certified result leaves, each with its place and what to do. Empty where there are none.
pub fn render_warnings(certification: &Certification, language: Language, picture: Picture) -> String {
    let words = Words::of(language);
    let warnings: Vec<&Finding> =
        certification.findings.iter().filter(|finding| finding.severity == Severity::Warning).collect();
    if warnings.is_empty() {
        return String::new();
    }
    let mut text = String::new();
    say_by_code(&mut text, warnings, certification, &words, picture, "warnings-all");
    format!("{}\n\n", text.trim_end())
}

fn number(count: usize) -> u64 {
    u64::try_from(count).unwrap_or(u64::MAX)
}

fn order(a: &Finding, b: &Finding) -> std::cmp::Ordering {
    a.code.cmp(&b.code).then_with(|| a.place.cmp(&b.place))
}

/// Says findings by their code, as many as there is room for, and counts the others; `all` is the key of where those are. Returns them
/// by code.
fn say_by_code<'f>(
    text: &mut String,
    mut open: Vec<&'f Finding>,
    certification: &Certification,
    words: &Words,
    picture: Picture,
    all: &str,
) -> Vec<Vec<&'f Finding>> {
    open.sort_by(|a, b| order(a, b));
    let by_code: Vec<Vec<&Finding>> = open.chunk_by(|a, b| a.code == b.code).map(<[_]>::to_vec).collect();
    let shares = shares(&by_code.iter().map(Vec::len).collect::<Vec<_>>());
    let in_full = by_code.iter().zip(&shares).flat_map(|(same, share)| same[..*share].iter().enumerate());
    for (number_of_code, finding) in in_full {
        // What to do is the same for all findings of a code.
        let first_of_code = number_of_code == 0;
        let message = message(finding, false, Some(certification.election), words);
        if let Some(picture) = picture(&message, first_of_code) {
            let _ = writeln!(text, "{picture}\n");
            continue;
        }
        let place = finding.place.as_ref().map(|place| format!("{}: ", findings_csv::place(place))).unwrap_or_default();
        let severity =
            words.plain(if finding.severity == Severity::Blocking { "severity-error" } else { "severity-warning" });
        let code = finding.check().unwrap_or(&finding.code);
        let _ = writeln!(text, "{severity}[{code}]: {place}{}", message.with_station(words.language()));
        if first_of_code && !message.help.is_empty() {
            let _ = writeln!(text, "  → {}", message.help);
        }
    }
    let rest: Vec<&[&Finding]> =
        by_code.iter().zip(&shares).map(|(same, share)| &same[*share..]).filter(|rest| !rest.is_empty()).collect();
    for same in &rest {
        let values = Values::default().number("findings", number(same.len()), words).text("code", &same[0].code);
        let _ = writeln!(text, "  {}", words.say("refusal-more", &values));
    }
    if !rest.is_empty() {
        let _ = writeln!(text, "{}", words.plain(all));
    }
    by_code
}

/// Whether a contradiction is found in most stations of its contest: then the columns are more probably wrong than the protocols.
fn most_stations(certification: &Certification, same: &[&Finding]) -> bool {
    let Some(contest) = same.first().and_then(|finding| finding.contest.as_ref()) else { return false };
    let count = certification.counts.iter().find(|count| count.contest == *contest);
    let stations = count.map_or(0, |count| count.stations.len());
    relations::CODES.iter().any(|code| same[0].code == *code) && stations >= 3 && same.len() * 2 > stations
}

/// How the question is answered in the election's file.
fn answer(text: &mut String, (contest, constituency): (&Id, &Id), question: &Question, by_lot: bool, words: &Words) {
    if question.kind == QuestionKind::MissingFigure {
        let missing = question.among.first().map(Id::as_str);
        let key = missing.map(|missing| format!("refusal-figure-{missing}")).filter(|key| words.has(key));
        let _ = writeln!(text, "{}", words.plain(key.as_deref().unwrap_or("refusal-figure")));
        match missing {
            Some("regions") => {
                let _ = writeln!(text, "    announced_regions = {{ with_majority = …, of = …, source = \"…\" }}");
            }
            Some("by") => {
                let _ = writeln!(text, "    kind = \"maslikhat-list\"  # maslikhat-list | maslikhat-by-election");
            }
            _ => {}
        }
        return;
    }
    let name = question.kind.name();
    let among: Vec<_> = question.among.iter().map(|id| quoted(id.as_str())).collect();
    let _ = writeln!(text, "{}", words.plain("refusal-decide"));
    let _ = writeln!(text, "    [[decision]]\n    contest = {}", quoted(contest.as_str()));
    let _ = writeln!(text, "    constituency = {}", quoted(constituency.as_str()));
    let _ = writeln!(text, "    question = \"{name}\"\n    among = [{}]", among.join(", "));
    let values = Values::default().number("choose", question.choose, words);
    let dots = (0..question.choose.max(1)).map(|_| "\"…\"").collect::<Vec<_>>().join(", ");
    let _ = writeln!(text, "    chosen = [{dots}]  # {}", words.say("refusal-chosen", &values));
    let by = if by_lot { "\"lot\"  # lot | ruling" } else { "\"ruling\"" };
    let _ = writeln!(text, "    by = {by}\n    author = \"…\"\n    date = …");
}

/// A text as TOML quotes it; an identifier holds no control characters.
fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
