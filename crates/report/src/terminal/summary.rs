//! The result in short, for a terminal: who is elected, by which article and arithmetic, and what was found.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use saylau_tally::count::Count;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::finding::Severity;
use saylau_tally::law::{ContestResult, Edition};
use saylau_tally::outcome::Determination;
use saylau_tally::text::Language;

use crate::shell::shell_word;
use crate::view::chamber::Chamber;
use crate::view::closeness::{self, Certain};
use crate::view::headline::Headline;
use crate::view::quorum::Quorum;
use crate::view::ranked::Ranked;
use crate::view::{assumed, contest, rounds, standing, status, titles};
use saylau_record::record::Record;
use saylau_record::signatures::Signatures;
use saylau_record::state::State;
use saylau_words::citation;
use saylau_words::numbers;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words};

/// How many changes that were near are told.
const NEAREST: usize = 3;

/// How many options of a ballot paper, or constituencies of a contest, are told without the steps.
const LISTED: usize = 10;

/// The result in short, in the order of the page: who won, how close it was, what is doubtful; with `steps` the way from the votes to the
/// outcome, and every constituency. Lines end with `\n`; there are no colours and no other control characters.
pub fn render_text(record: &Record, language: Language, steps: bool) -> String {
    render_signed_text(record, None, language, steps)
}

/// The same of a result that members of its commission have signed.
pub fn render_signed_text(record: &Record, signatures: Option<&Signatures>, language: Language, steps: bool) -> String {
    let words = Words::of(language);
    let mut text = String::new();
    let (title, date) = (titles::election(&record.election, &words), rounds::days(record, &words));
    // A title that was taken from a file often has the day in it.
    put(&mut text, &if title.contains(&date) { title } else { format!("{title}, {date}") });
    put(&mut text, &status::label(record, &State::of(record, signatures), &words));
    let chamber = Chamber::of(record, &words);
    let headline = Headline::of(record, chamber.as_ref(), &words);
    let then = headline.then.map(|(_, name, rest)| format!(" {name} {rest}")).unwrap_or_default();
    let _ = write!(text, "\n{}{then}\n", headline.first);
    headline.stand.iter().for_each(|line| put(&mut text, line));
    for row in chamber.iter().filter(|chamber| chamber.is_of_many).flat_map(Chamber::rows) {
        let from = if row.from.is_empty() { String::new() } else { format!(" ({})", row.from) };
        put(&mut text, &format!("    {}: {}{from}", row.name, numbers::whole(row.seats, language)));
    }
    for (_, contest, result) in rounds::in_order(record) {
        if record.results.len() > 1 {
            let day = rounds::day(record, contest, &words).map(|day| format!(", {day}")).unwrap_or_default();
            let _ = write!(text, "\n{}{day}\n", titles::contest(&record.election, contest, &words));
        }
        // Every region of the Senate has its line, for each has a quorum of its own.
        if result.determinations.len() > LISTED && !steps && contest.kind != ContestKind::Senate {
            put(&mut text, &format!("  {}", in_numbers(record, contest, result, &words)));
            waiting(&mut text, record, contest, result, &words);
            continue;
        }
        for determination in &result.determinations {
            constituency(&mut text, record, contest, determination, steps, &words);
        }
    }
    let nearest = closeness::nearest(record, NEAREST, &words);
    if !nearest.is_empty() {
        let _ = write!(text, "\n{}\n", words.plain("section-close"));
    }
    for near in nearest {
        put(&mut text, &format!("  {}", near.line()));
    }
    let _ = write!(text, "\n{}\n", words.plain("section-doubts"));
    for line in status::stations(record, &words).into_iter().chain(law(record, &words)) {
        put(&mut text, &format!("  {line}"));
    }
    doubts(&mut text, record, &words);
    if !steps {
        let _ = write!(text, "\n{}\n", words.plain("text-steps"));
    }
    if let Ok(sha256) = record.sha256() {
        put(&mut text, &format!("{}  {sha256}", words.plain("text-record")));
    }
    text
}

/// What was assumed, and how much was found. That there are no problems is said only where nothing was assumed or warned of.
fn doubts(text: &mut String, record: &Record, words: &Words) {
    let assumed = assumed::lines(record, words);
    if !assumed.is_empty() {
        put(text, &format!("  {}:", words.plain("section-assumed")));
    }
    for line in &assumed {
        put(text, &format!("    {line}"));
    }
    let (blocking, accepted) = record.findings.of_severity(Severity::Blocking);
    let notes = record
        .findings
        .counts
        .iter()
        .filter(|count| count.severity == Severity::Note && !assumed::is_told(&count.code, count.severity));
    let values = Values::default()
        .number("blocking", blocking, words)
        .number("accepted", accepted, words)
        .number("warnings", record.findings.of_severity(Severity::Warning).0, words)
        .number("notes", notes.fold(0, |all, count| count.found.saturating_add(all)), words)
        .number("rows", record.findings.rows_set_aside, words);
    let key = match (assumed::has_no_warnings(record), assumed.is_empty() && !assumed::has_flags(record)) {
        (false, _) => "text-findings",
        (true, false) => "findings-no-warnings",
        (true, true) => "text-findings-none",
    };
    put(text, &format!("  {}", words.say(key, &values)));
}

/// The constituencies that wait for a second round, in one line.
fn waiting(text: &mut String, record: &Record, contest: &Contest, result: &ContestResult, words: &Words) {
    let waiting = result.determinations.iter().filter(|one| contest::is_waiting(record, contest, one));
    let names: Vec<&str> =
        waiting.filter_map(|one| Some(contest.constituency(&one.constituency)?.name.get(words.language()))).collect();
    if !names.is_empty() {
        put(text, &format!("  {}: {}", words.plain("section-waiting"), names.join(", ")));
    }
}

/// Who won, in a line; where there are several contests, a line more for each.
#[doc(hidden)]
pub fn who_won(record: &Record, words: &Words) -> Vec<String> {
    let headline = Headline::of(record, Chamber::of(record, words).as_ref(), words);
    let contests =
        rounds::in_order(record).into_iter().filter(|_| record.results.len() > 1).map(|(_, contest, result)| {
            let outcome = match result.determinations.as_slice() {
                [only] => standing::outcome(record, contest, only, words),
                _ => in_numbers(record, contest, result, words),
            };
            format!("{}: {outcome}", titles::contest(&record.election, contest, words))
        });
    [[headline.first].into_iter().chain(headline.stand).collect::<Vec<_>>().join(" ")]
        .into_iter()
        .chain(contests)
        .collect()
}

/// How many constituencies have which outcome.
fn in_numbers(record: &Record, contest: &Contest, result: &ContestResult, words: &Words) -> String {
    let kinds: Vec<_> = result.determinations.iter().map(|one| contest::kind_of(record, contest, one)).collect();
    let said = contest::tally(&kinds, words).into_iter().map(|(kind, number)| format!("{kind}: {number}"));
    said.collect::<Vec<_>>().join(" · ")
}

/// How the protocol of a written result is made, for its commission to print and sign.
#[must_use]
pub fn render_protocol_command(folder: &Path, language: Language) -> String {
    // Without it, the protocol is in the language of the state.
    let lang = if language == Language::Kazakh { String::new() } else { format!(" --lang {}", language.code()) };
    let command = format!("saylau protocol {}{lang}", shell_word(folder));
    Words::of(language).say("text-protocol", &Values::default().text("command", command))
}

/// By which law the result is decided, in one or two sentences.
pub(crate) fn law(record: &Record, words: &Words) -> Vec<String> {
    if record.is_all_custom() {
        return rules(record, words);
    }
    let name = |name: &str| Values::default().text("name", name);
    let since = numbers::date(record.edition.in_force_from, words.language());
    let mut lines = vec![words.say("text-edition", &name(&record.edition.name).text("date", since))];
    // A what-if, decided by another edition than the one in force on the day of voting, must say so.
    let in_force = Edition::on(record.election.date).map(Edition::name);
    if let Some(in_force) = in_force.filter(|in_force| *in_force != record.edition.name) {
        lines.push(words.say("text-other-edition", &name(in_force)));
    }
    lines
}

/// The rule that was stated; where contests have their own, each stands with its contest.
fn rules(record: &Record, words: &Words) -> Vec<String> {
    let rule = |contest: &Contest| match &contest.kind {
        ContestKind::Custom(rule) => Some(wording::rule(rule, words)),
        _ => None,
    };
    let rules: BTreeSet<String> = record.election.contests.iter().filter_map(rule).collect();
    let mut rules = rules.into_iter();
    vec![match (rules.next(), rules.next()) {
        (Some(rule), None) => words.say("text-rule", &Values::default().text("rule", rule)),
        _ => words.plain("text-rules"),
    }]
}

fn constituency(
    text: &mut String,
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    steps: bool,
    words: &Words,
) {
    let names = Names::of(&record.election, &contest.id, &determination.constituency, words).short();
    let Some(constituency) = contest.constituency(&determination.constituency) else { return };
    let outcome = standing::outcome(record, contest, determination, words);
    // Where stations are missing, nothing follows from the law yet.
    let counting = record.progress_in(&contest.id, &determination.constituency).is_some();
    let quorum = Quorum::of(determination, &names, words).filter(|_| !counting);
    if contest::is_in_constituencies(&record.election, contest) {
        // Many constituencies are read as a list, so each is one line and the steps stay in the report.
        let deciding = determination.steps.last().filter(|_| !counting);
        let deciding = deciding.map(|step| format!(" [{}]", citation::say(&step.citation, words))).unwrap_or_default();
        // A quorum that was missed is the outcome itself.
        let quorum = quorum.filter(|quorum| quorum.met).map(|quorum| format!(" {}", quorum.said)).unwrap_or_default();
        put(text, &format!("  {}: {outcome}{quorum}{deciding}", titles::constituency(constituency, words)));
    } else {
        // Of an election with nothing else the headline has said it in short.
        if steps || record.results.len() > 1 {
            put(text, &format!("  {outcome}"));
        }
        if let Some(Quorum { share, said, .. }) = quorum {
            put(text, &format!("  {} {share}. {said}", words.plain("column-turnout")));
        }
        if let Some(ranked) = Ranked::of(record, contest, determination, words) {
            rounds_of(text, &ranked, words);
        } else if let Some(count) = record.count_of(&contest.id, &constituency.id) {
            options(text, constituency, count, (determination, counting), &names, steps, words);
        }
        for step in determination.steps.iter().filter(|_| steps && !counting) {
            let citation = citation::say(&step.citation, words);
            put(text, &format!("  · {} [{citation}]", wording::step(step, &names, words)));
            if let Some(comparison) = &step.comparison {
                let (verdict, sum) = (wording::verdict(comparison, words), wording::arithmetic(comparison, words));
                put(text, &format!("      {sum} – {verdict}"));
            }
        }
    }
    for line in closeness::certain(record, &contest.id, determination, words).into_iter().flat_map(Certain::lines) {
        put(text, &format!("    {line}"));
    }
    for flag in determination.flags.iter().filter(|_| !counting) {
        put(text, &format!("  ! {} [{}]", wording::step(flag, &names, words), citation::say(&flag.citation, words)));
    }
}

/// A ranked count: who is elected when, the first preferences, and what happened in each round.
fn rounds_of(text: &mut String, ranked: &Ranked, words: &Words) {
    put(text, &format!("  {}", ranked.summary));
    let _ = write!(text, "\n{}\n", words.plain("ranked-first-preferences"));
    for row in ranked.tables.iter().flat_map(|table| &table.rows).filter(|row| row.is_candidate) {
        put(text, &format!("  {}: {}", row.name, row.cells[0].votes));
    }
    let _ = write!(text, "\n{}\n", words.plain("ranked-rounds"));
    ranked.story.iter().for_each(|round| put(text, &format!("  {round}")));
    put(text, &format!("  {}", words.plain("ranked-no-margin")));
}

/// The options by votes, with their shares and seats; the first of many, and all of them with the steps.
fn options(
    text: &mut String,
    constituency: &Constituency,
    count: &Count,
    (of, counting): (&Determination, bool),
    names: &Names,
    all: bool,
    words: &Words,
) {
    let whole = base(of).unwrap_or_else(|| count.votes_cast().unwrap_or(0));
    let order = contest::ballot_order(constituency, count);
    let more = if all { 0 } else { order.len().saturating_sub(LISTED) };
    for index in &order[..order.len() - more] {
        let (option, votes) = (&constituency.options[*index], count.votes[*index]);
        let values = Values::default()
            .text("name", names.option(&option.id))
            .number("votes", votes, words)
            .text("share", contest::share(votes, whole, contest::bar(of), words));
        let mut line = format!("    {}", words.say("text-option", &values));
        let won = contest::seats_of(&of.outcome, &option.id).filter(|list| !counting && list.seats > 0);
        if let Some(list) = won {
            let seats = words.say("text-seats", &Values::default().number("seats", list.taken(), words));
            let _ = write!(line, ", {seats}");
            if list.vacant > 0 {
                let _ = write!(line, ", {}", contest::vacant(list, words));
            }
        }
        put(text, &line);
    }
    if more > 0 {
        put(text, &format!("    + {more}"));
    }
}

/// What the shares of a constituency are taken of, as its steps say.
pub(crate) fn base(determination: &Determination) -> Option<u64> {
    determination.steps.iter().find_map(|step| match step.values.get("base") {
        Some(saylau_tally::outcome::Value::Number(base)) => Some(*base),
        _ => None,
    })
}

fn put(text: &mut String, line: &str) {
    text.push_str(line.trim_end());
    text.push('\n');
}
