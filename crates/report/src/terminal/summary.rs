//! The result in short, for a terminal: who is elected, the figures, and what was assumed.

use std::collections::BTreeSet;
use std::path::Path;

use saylau_record::record::Record;
use saylau_record::signatures::Signatures;
use saylau_record::state::State;
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::{ContestResult, Edition};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::Language;
use saylau_words::{Values, Words, numbers, wording};

use crate::shell::shell_word;
use crate::terminal::table::{self, Align};
use crate::terminal::votes::{self, Round};
use crate::terminal::{constituencies, notes, steps};
use crate::view::chamber::{Chamber, PartySeats};
use crate::view::closeness::{self, Certain};
use crate::view::deputies::ListDeputies;
use crate::view::headline::Headline;
use crate::view::parts::PartsTable;
use crate::view::{accounts, contest, rounds, standing, status, titles};

/// A result in the parts that a terminal shows. No line has a control character.
#[doc(hidden)]
pub struct Summary {
    /// The election and its days.
    pub title: String,
    /// What the result is called, such as a final count.
    pub state: String,
    /// Whether a commission can sign it. If not, its state belongs beside the headline.
    pub is_final: bool,
    /// Who won, and what must be said with that, a line each.
    pub headline: Vec<String>,
    /// The tables, and with the steps the arithmetic: the lines of a paragraph each.
    pub figures: Vec<Vec<String>>,
    /// What was assumed and found, and the law that was applied.
    pub notes: Vec<String>,
    /// Whether no contest says how many may vote, so that there is no turnout.
    pub lacks_voters: bool,
}

impl Summary {
    /// With `steps`, it has every option and constituency, the way from the votes to each outcome, and the margins.
    pub fn of(record: &Record, signatures: Option<&Signatures>, language: Language, steps: bool) -> Self {
        let words = &Words::of(language);
        let (title, date) = (titles::election(&record.election, words), rounds::days(record, words));
        let chamber = Chamber::of(record, words);
        let Headline { first, then, stand } = Headline::of(record, chamber.as_ref(), words);
        let then = then.map(|(_, name, rest)| format!(" {name} {rest}")).unwrap_or_default();
        let headline: Vec<String> = [first + &then].into_iter().chain(stand).collect();
        let mut figures: Vec<Vec<String>> = chamber.iter().filter_map(|chamber| seats(chamber, words)).collect();
        figures.extend(contests(record, steps, words));
        figures.extend(ListDeputies::all(record, words).into_iter().map(deputies));
        if steps {
            figures.extend(PartsTable::all(record, words).into_iter().map(parts));
        }
        figures.extend(if steps { steps::paragraphs(record, words) } else { Vec::new() });
        let state = State::of(record, signatures);
        let lacks_voters = |contest| accounts::in_all(record, contest).account(Account::OnList).is_none();
        Self {
            // A title that comes from a file often has the day in it.
            title: if title.contains(&date) { title } else { format!("{title}, {date}") },
            state: status::label(record, &state, words),
            is_final: state.is_final(),
            notes: notes::lines(record, &headline, steps, words),
            headline,
            figures,
            lacks_voters: record.election.contests.iter().all(lacks_voters),
        }
    }
}

/// The result in short: who won, the figures, what was assumed; with `steps` the way from the votes to the outcome in every constituency, and how
/// close it was. Lines end with `\n`; there are no colours and no other control characters.
pub fn render_text(record: &Record, language: Language, steps: bool) -> String {
    render_signed_text(record, None, language, steps)
}

/// The same of a result that members of its commission have signed.
pub fn render_signed_text(record: &Record, signatures: Option<&Signatures>, language: Language, steps: bool) -> String {
    let Summary { title, state, headline, figures, mut notes, .. } = Summary::of(record, signatures, language, steps);
    notes.extend(record.sha256().map(|sha256| format!("SHA-256 {sha256}")));
    let paragraphs = [vec![title, state], headline].into_iter().chain(figures).chain([notes]);
    paragraphs.map(|lines| lines.join("\n") + "\n").collect::<Vec<_>>().join("\n")
}

fn deputies(ListDeputies { said, named }: ListDeputies) -> Vec<String> {
    [said].into_iter().chain(named.iter().map(|[position, name]| format!("{position:>5}  {name}"))).collect()
}

fn parts(PartsTable { place, head, rows }: PartsTable) -> Vec<String> {
    let columns: Vec<Align> = [Align::Left].into_iter().chain(head[1..].iter().map(|_| Align::Right)).collect();
    place.into_iter().chain(table::lines(&[vec![head], rows].concat(), &columns)).collect()
}

/// The seats of the parties, where several ballot papers give them.
fn seats(chamber: &Chamber, words: &Words) -> Option<Vec<String>> {
    let row = |party: &PartySeats| {
        vec![format!("  {}", party.name), numbers::whole(party.seats, words.language()), party.from.clone()]
    };
    let rows: Vec<_> = chamber.rows().map(row).collect();
    let lines = table::lines(&rows, &[Align::Left, Align::Right, Align::Left]);
    (chamber.is_of_many && chamber.is_by_parties && !chamber.parties.is_empty())
        .then(|| [words.plain("column-seats")].into_iter().chain(lines).collect())
}

/// A table for each contest. The runoff of a single ballot paper shares that of its first round.
fn contests(record: &Record, all: bool, words: &Words) -> Vec<Vec<String>> {
    let (election, in_order) = (&record.election, rounds::in_order(record));
    let is_alone = election.contests.iter().filter(|contest| contest.first_round().is_none()).count() == 1;
    let mut paragraphs = Vec::new();
    for &(_, contest, result) in &in_order {
        let mut title = titles::contest(election, contest, words);
        if contest::is_in_constituencies(election, contest) {
            title += &rounds::day(record, contest, words).map(|day| format!(", {day}")).unwrap_or_default();
            let title = if in_order.len() > 1 { title } else { String::new() };
            let mut lines = constituencies::lines(record, (contest, result), title, all, words);
            let listed = result.determinations.iter().filter(|_| constituencies::are_listed(result, all));
            lines.extend(listed.flat_map(|one| certain(record, contest, one, true, words)));
            paragraphs.push(lines);
        } else if contest.first_round().is_none() {
            let is_of_it = |(_, other, _): &&(_, &Contest, _)| rounds::first_of(election, other).id == contest.id;
            let of_it = in_order.iter().filter(is_of_it);
            let decided: Vec<_> = of_it
                .flat_map(|(_, contest, result)| result.determinations.iter().map(move |one| (*contest, one)))
                .collect();
            let counted: Vec<Round> =
                decided.iter().filter_map(|(contest, one)| Round::new(record, contest, one, words)).collect();
            let is_asked = contest::is_question(contest) && title != titles::election(election, words);
            let mut lines: Vec<String> = (!is_alone || is_asked).then_some(title).into_iter().collect();
            // Where the marks in the table do not show what came of it.
            let is_plain = |(contest, one): &&(&Contest, &Determination)| {
                record.progress(&contest.id).is_none()
                    && matches!(one.outcome, Outcome::Elected { .. } | Outcome::Runoff { .. } | Outcome::Seats { .. })
            };
            let outcome = decided.first().filter(|last| !is_alone && !is_plain(last));
            lines.extend(outcome.map(|(contest, one)| format!("  {}", standing::outcome(record, contest, one, words))));
            lines.extend(votes::lines(&counted, is_alone, all));
            lines.extend(decided.iter().flat_map(|(contest, one)| certain(record, contest, one, false, words)));
            paragraphs.push(lines);
        }
    }
    paragraphs.retain(|lines| !lines.is_empty());
    paragraphs
}

/// What is certain while stations are missing; `named` where the lines have to say of which constituency.
fn certain(record: &Record, contest: &Contest, one: &Determination, named: bool, words: &Words) -> Vec<String> {
    let Some(certain) = closeness::certain(record, &contest.id, one, words) else { return Vec::new() };
    let name = named.then(|| titles::place(&record.election, contest, &one.constituency, words));
    name.into_iter().chain(Certain::lines(certain).map(|line| format!("  {line}"))).collect()
}

/// Who won, in a line; where there are several contests, a line more for each.
#[doc(hidden)]
pub fn who_won(record: &Record, words: &Words) -> Vec<String> {
    let headline = Headline::of(record, Chamber::of(record, words).as_ref(), words);
    let several = record.election.contests.iter().filter(|contest| contest.first_round().is_none()).count() > 1;
    let line = |(_, contest, result): (_, &Contest, &ContestResult)| {
        let outcome = match result.determinations.as_slice() {
            [only] => standing::outcome(record, contest, only, words),
            _ => contest::tally(record, contest, result, words),
        };
        format!("{}: {outcome}", titles::contest(&record.election, contest, words))
    };
    let first = [headline.first].into_iter().chain(headline.stand).collect::<Vec<_>>().join(" ");
    [first].into_iter().chain(rounds::in_order(record).into_iter().filter(|_| several).map(line)).collect()
}

/// How the protocol of a written result is made, for its commission to print and sign.
#[must_use]
pub fn render_protocol_command(folder: &Path, language: Language) -> String {
    // Without it, the protocol is in the language of the state.
    let lang = if language == Language::Kazakh { String::new() } else { format!(" --lang {}", language.code()) };
    let command = format!("saylau protocol {}{lang}", shell_word(folder));
    Words::of(language).say("text-protocol", &Values::default().text("command", command))
}

/// By which law the result is decided, in one or two sentences; `in_part` where they have to say that the program has only some of it.
pub(crate) fn law(record: &Record, in_part: bool, words: &Words) -> Vec<String> {
    if record.is_all_custom() {
        return rules(record, words);
    }
    let since = Values::default().text("date", numbers::date(record.edition.in_force_from, words.language()));
    let mut lines = vec![words.say(if in_part { "text-edition-in-part" } else { "text-edition" }, &since)];
    // A what-if, decided by another edition than the one in force on the day of voting, must say so.
    let in_force = Edition::on(record.election.date).map(Edition::name);
    if let Some(in_force) = in_force.filter(|in_force| *in_force != record.edition.name) {
        lines.push(words.say("text-other-edition", &Values::default().text("name", in_force)));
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

/// What the shares of a constituency are taken of, as its steps say.
pub(crate) fn base(determination: &Determination) -> Option<u64> {
    determination.steps.iter().find_map(|step| match step.values.get("base") {
        Some(saylau_tally::outcome::Value::Number(base)) => Some(*base),
        _ => None,
    })
}
