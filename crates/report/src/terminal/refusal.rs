//! Explains why an election cannot be certified, with the location of each problem and advice on fixing it.

use std::fmt::Write as _;

use saylau_i18n::wording::{self, Names};
use saylau_i18n::{Words, key, tr};
use saylau_record::certification::Certification;
use saylau_record::progress::NOT_REPORTED;
use saylau_tally::finding::{Code, Finding, Severity};
use saylau_tally::outcome::{Outcome, Question, QuestionKind, Step, StepKey};
use saylau_tally::relations;
use saylau_tally::text::{Id, Language};

use crate::findings_csv;
use crate::terminal::messages::{FindingMessage, message};
use crate::view::{outstanding, titles};

/// The number of findings printed in full. The rest are counted by code.
const MAX_LISTED: usize = 20;

/// The findings about places that have not reported. A sentence sums them up, so only [`MAX_OUTSTANDING`] of each code
/// are printed.
const OUTSTANDING: [Code; 3] = [Code::StationMissing, Code::RunoffLacksStation, Code::ConstituencyWithoutStations];
const MAX_OUTSTANDING: usize = 3;

/// Divides the findings to print among the codes, so that a code with thousands of findings cannot crowd out the
/// others.
fn allocate_limits(found: &[usize]) -> Vec<usize> {
    let (mut shares, mut left) = (vec![0; found.len()], MAX_LISTED);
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

/// Explains why `certification` cannot be certified and what to do. Returns an empty string if it can be certified.
pub fn render_refusal(certification: &Certification, language: Language) -> String {
    render_refusal_with(certification, language, &|_, _| None)
}

/// A callback that renders a finding with its source line, or returns `None` if there is no such line. The second
/// argument is `true` if the help text should be included, which happens once per code.
pub type SnippetRenderer<'p> = &'p dyn Fn(&FindingMessage, bool) -> Option<String>;

/// Like [`render_refusal`], but uses `render_snippet` to show the source line of each finding.
pub fn render_refusal_with(
    certification: &Certification,
    language: Language,
    render_snippet: SnippetRenderer,
) -> String {
    Refusal { certification, picture: render_snippet, is_drafted: false, reading: &[], next: None }.text(language)
}

/// Renders only the blocking findings, which may explain why an election could not be decided at all. Returns an empty
/// string if there are none.
pub fn render_doubts(certification: &Certification, language: Language, render_snippet: SnippetRenderer) -> String {
    let (mut text, words) = (String::from("\n"), Words::new(language));
    write_findings(&mut text, certification, &words, render_snippet);
    let refusal = Refusal { certification, picture: render_snippet, is_drafted: false, reading: &[], next: None };
    text += &refusal.findings_advice(&words).unwrap_or_default();
    if text.trim().is_empty() { String::new() } else { text }
}

/// A refusal to certify, with advice on how to proceed.
pub struct Refusal<'a> {
    /// The certification that is refused.
    pub certification: &'a Certification<'a>,
    /// Renders a finding with its source line.
    pub picture: SnippetRenderer<'a>,
    /// Whether the election was drafted from input files. If so, advice refers to command-line options instead of
    /// `election.toml`.
    pub is_drafted: bool,
    /// Lines that describe how the files were read, printed after the causes.
    pub reading: &'a [String],
    /// The command to run next.
    pub next: Option<&'a str>,
}

impl Refusal<'_> {
    /// Renders every reason, followed by advice. Returns an empty string if the election can be certified.
    pub fn text(&self, language: Language) -> String {
        let (mut text, words) =
            (String::new(), &Words::new(language).for_what_if(self.certification.election.is_what_if()));
        if self.certification.can_be_certified() {
            return text;
        }
        let Certification { election, expected, counts, .. } = self.certification;
        let sums: Vec<_> = counts.iter().filter_map(|count| count.sums().ok()).collect();
        let outstanding = outstanding::lines(election, expected, &sums, words);
        // A station whose protocol was rejected is missing too, but it has reported.
        let is_about_absence = |finding: &Finding| NOT_REPORTED.iter().any(|code| finding.code == *code);
        if !outstanding.is_empty() && self.certification.open_causes().any(is_about_absence) {
            let _ = writeln!(text, "{}\n", outstanding.join("\n"));
        }
        // A misread file may be the cause, and its warning names the option that fixes it.
        let reading_warnings = self.certification.findings.iter().filter(|finding| {
            self.is_drafted && finding.severity == Severity::Warning && finding.code == Code::ReadingAssumed
        });
        write_by_code(
            &mut text,
            reading_warnings.collect(),
            Context { certification: self.certification, words, render_snippet: self.picture },
            key!("refusal-all"),
        );
        write_findings(&mut text, self.certification, words, self.picture);
        self.write_questions(&mut text, words);
        if !self.reading.is_empty() {
            let _ = writeln!(text, "{}\n", self.reading.join("\n"));
        }
        text += &tr!(words, "refusal");
        text += &self.findings_advice(words).map_or_else(|| "\n".to_owned(), |advice| format!(" {advice}"));
        text.extend(self.next.map(|next| format!("{next}\n")));
        text + &tr!(words, "refusal-provisional") + "\n"
    }

    /// Returns advice on the unresolved findings, ending with a newline.
    fn findings_advice(&self, words: &Words) -> Option<String> {
        let certification = self.certification;
        let open: Vec<&Finding> = certification.open_causes().collect();
        if open.is_empty() {
            let stations = certification.missing_stations();
            return (stations > 0).then(|| tr!(words, "refusal-missing", stations) + "\n");
        }
        let Some(first) = open.iter().filter(|finding| !finding.lacks_figures()).min_by(|a, b| cmp_findings(a, b))
        else {
            return Some(tr!(words, "refusal-correct") + "\n");
        };
        if self.is_drafted {
            return Some(tr!(words, "refusal-again") + "\n");
        }
        let mut text = format!("{}\n    [[acceptance]]\n    code = \"{}\"\n", tr!(words, "refusal-accept"), first.code);
        if let Some(contest) = &first.contest {
            let _ = writeln!(text, "    contest = {}", toml_string(contest.as_str()));
        }
        if let Some(station) = &first.station {
            let others = open.iter().filter(|other| other.code == first.code).count() > 1;
            let all = if others { format!("  # {}", tr!(words, "refusal-accept-all")) } else { String::new() };
            let _ = writeln!(text, "    station = {}{all}", toml_string(station.as_str()));
        }
        Some(text + "    author = \"…\"\n    date = …\n    reason = \"…\"\n")
    }

    /// Writes a paragraph for each question that the law leaves unresolved.
    fn write_questions(&self, text: &mut String, words: &Words) {
        let Certification { election, results, .. } = self.certification;
        let is_single = results.iter().flat_map(|result| &result.determinations).count() == 1;
        for result in *results {
            let Some(contest) = election.contest(&result.contest) else { continue };
            for determination in &result.determinations {
                let Outcome::Unresolved { question } = &determination.outcome else { continue };
                let names = Names::new(election, &contest.id, &determination.constituency, words);
                if !is_single {
                    let _ = write!(text, "{}: ", titles::place(election, contest, &determination.constituency, words));
                }
                let _ = writeln!(text, "{}", wording::outcome(determination, &names, words));
                // The outcome above already mentions a tie or a missing figure.
                let is_mentioned = wording::tie(determination, &names, words).is_some();
                let is_mentioned = |step: &&Step| {
                    step.key == StepKey::FigureMissing || (is_mentioned && step.values.contains_key("votes"))
                };
                if let Some(step) = determination.steps.last().filter(|step| !is_mentioned(step)) {
                    let _ = writeln!(text, "  {}", wording::step(step, &names, words));
                }
                // Do not suggest a lot until the figures are settled, since the question may still change.
                let concerns = |finding: &Finding| finding.contest.as_ref().is_none_or(|id| *id == contest.id);
                let lacks_order =
                    determination.steps.last().is_some_and(|step| !wording::unregistered(step, &names).is_empty());
                if self.certification.open_findings().any(concerns) {
                    let _ = writeln!(text, "{}", tr!(words, "refusal-findings-first"));
                } else if (self.is_drafted || self.certification.election.is_what_if()) && has_cli_option(question) {
                    // The answer is suggested by `next`, or by the library's open question.
                } else if lacks_order && question.kind == QuestionKind::Seat {
                    let _ = writeln!(text, "{}", tr!(words, "refusal-registered"));
                } else {
                    let by_lot = wording::allows_lot(question, &determination.steps);
                    write_answer(text, (&contest.id, &determination.constituency), question, by_lot, words);
                }
                text.push('\n');
            }
        }
    }
}

/// Returns `true` if a command-line option can answer the question.
fn has_cli_option(question: &Question) -> bool {
    question.kind != QuestionKind::MissingFigure
        || question.among.iter().all(|missing| ["on_list", "present"].contains(&missing.as_str()))
}

/// Writes the unresolved findings with their locations.
fn write_findings(text: &mut String, certification: &Certification, words: &Words, render_snippet: SnippetRenderer) {
    let open: Vec<&Finding> = certification.open_causes().collect();
    let by_code = write_by_code(text, open, Context { certification, words, render_snippet }, key!("refusal-all"));
    for group in &by_code {
        if affects_most_stations(certification, group) {
            let _ = writeln!(text, "{}", tr!(words, "refusal-most", code = &group[0].code));
        }
    }
    if !text.is_empty() && !text.ends_with("\n\n") {
        text.push('\n');
    }
}

/// Renders the warnings of a certification with their locations and advice. Returns an empty string if there are none.
pub fn render_warnings(certification: &Certification, language: Language, render_snippet: SnippetRenderer) -> String {
    let words = Words::new(language);
    let warnings: Vec<&Finding> =
        certification.findings.iter().filter(|finding| finding.severity == Severity::Warning).collect();
    if warnings.is_empty() {
        return String::new();
    }
    let mut text = String::new();
    write_by_code(&mut text, warnings, Context { certification, words: &words, render_snippet }, key!("warnings-all"));
    format!("{}\n\n", text.trim_end())
}

fn cmp_findings(a: &Finding, b: &Finding) -> std::cmp::Ordering {
    a.code.cmp(&b.code).then_with(|| a.place.cmp(&b.place))
}

/// What is needed to show a finding.
#[derive(Clone, Copy)]
struct Context<'a> {
    certification: &'a Certification<'a>,
    words: &'a Words,
    render_snippet: SnippetRenderer<'a>,
}

/// Writes a limited number of findings for each code and counts the rest. `all` is the message key that points to the
/// full list. Returns the findings grouped by code.
fn write_by_code<'f>(
    text: &mut String,
    mut open: Vec<&'f Finding>,
    Context { certification, words, render_snippet }: Context,
    all: &str,
) -> Vec<Vec<&'f Finding>> {
    open.sort_by(|a, b| cmp_findings(a, b));
    let by_code: Vec<Vec<&Finding>> = open.chunk_by(|a, b| a.code == b.code).map(<[_]>::to_vec).collect();
    let to_list = |group: &Vec<&Finding>| {
        let is_outstanding = OUTSTANDING.iter().any(|code| group[0].code == *code);
        if is_outstanding { group.len().min(MAX_OUTSTANDING) } else { group.len() }
    };
    let shares = allocate_limits(&by_code.iter().map(to_list).collect::<Vec<_>>());
    let in_full = by_code.iter().zip(&shares).flat_map(|(group, share)| group[..*share].iter().enumerate());
    for (index_in_code, finding) in in_full {
        // The advice is the same for all findings with one code.
        let first_of_code = index_in_code == 0;
        let message = message(finding, false, Some(certification.election), words);
        if let Some(snippet) = render_snippet(&message, first_of_code) {
            let _ = writeln!(text, "{snippet}\n");
            continue;
        }
        let place = finding.place.as_ref().map_or_default(|place| format!("{}: ", findings_csv::format_place(place)));
        let severity = if finding.severity == Severity::Blocking {
            tr!(words, "severity-error")
        } else {
            tr!(words, "severity-warning")
        };
        let code = finding.check().unwrap_or(&finding.code);
        let _ = writeln!(text, "{severity}[{code}]: {place}{}", message.with_station(words.language()));
        if first_of_code && !message.help.is_empty() {
            let _ = writeln!(text, "  → {}", message.help);
        }
    }
    let rest: Vec<&[&Finding]> =
        by_code.iter().zip(&shares).map(|(group, share)| &group[*share..]).filter(|rest| !rest.is_empty()).collect();
    for group in &rest {
        let _ = writeln!(text, "  {}", tr!(words, "refusal-more", findings = group.len(), code = &group[0].code));
    }
    if !rest.is_empty() {
        let _ = writeln!(text, "{}", words.message(all));
    }
    by_code
}

/// Returns `true` if a contradiction affects most stations of its contest, which suggests that the columns were
/// misread.
fn affects_most_stations(certification: &Certification, group: &[&Finding]) -> bool {
    let Some(contest) = group.first().and_then(|finding| finding.contest.as_ref()) else { return false };
    let count = certification.counts.iter().find(|count| count.contest == *contest);
    let stations = count.map_or(0, |count| count.stations.len());
    relations::CODES.iter().any(|code| group[0].code == *code) && stations >= 3 && group.len() * 2 > stations
}

/// Writes the `election.toml` snippet that answers a question.
fn write_answer(
    text: &mut String,
    (contest, constituency): (&Id, &Id),
    question: &Question,
    by_lot: bool,
    words: &Words,
) {
    if question.kind == QuestionKind::MissingFigure {
        let missing = question.among.first().map(Id::as_str);
        let key = missing.map(|missing| format!("refusal-figure-{missing}")).filter(|key| words.has(key));
        let _ = writeln!(text, "{}", words.message(key.as_deref().unwrap_or(key!("refusal-figure"))));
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
    let among: Vec<_> = question.among.iter().map(|id| toml_string(id.as_str())).collect();
    let _ = writeln!(text, "{}", tr!(words, "refusal-decide"));
    let _ = writeln!(text, "    [[decision]]\n    contest = {}", toml_string(contest.as_str()));
    let _ = writeln!(text, "    constituency = {}", toml_string(constituency.as_str()));
    let _ = writeln!(text, "    question = \"{name}\"\n    among = [{}]", among.join(", "));
    let dots = (0..question.choose.max(1)).map(|_| "\"…\"").collect::<Vec<_>>().join(", ");
    let _ = writeln!(text, "    chosen = [{dots}]  # {}", tr!(words, "refusal-chosen", choose = question.choose));
    let by = if by_lot { "\"lot\"  # lot | ruling" } else { "\"ruling\"" };
    let _ = writeln!(text, "    by = {by}\n    author = \"…\"\n    date = …");
}

/// Quotes `text` as a TOML string. Identifiers contain no control characters, so these are not escaped.
fn toml_string(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\""))
}
