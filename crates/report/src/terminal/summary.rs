//! The result in short, for a terminal: who is elected, the figures, and what was assumed.

use std::collections::BTreeSet;
use std::path::Path;

use saylau_record::record::Record;
use saylau_record::signatures::Signatures;
use saylau_record::state::State;
use saylau_tally::count::Count;
use saylau_tally::election::Contest;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::Language;
use saylau_words::{Values, Words, numbers};

use crate::shell::shell_word;
use crate::terminal::table::{self, Align, Rows};
use crate::terminal::votes::{self, Round};
use crate::terminal::{constituencies, list_totals, notes, steps};
use crate::view::chamber::{Chamber, PartySeats};
use crate::view::closeness::{self, Certain};
use crate::view::deputies::ListDeputies;
use crate::view::headline::Headline;
use crate::view::parts::PartsTable;
use crate::view::{accounts, assumed, contest, law, rounds, standing, status, titles};

/// A result in the parts that a terminal shows. No line has a control character.
#[doc(hidden)]
pub struct Summary {
    /// The election and its days.
    pub title: String,
    /// What the result is called, such as a final count.
    pub state: String,
    /// How far a final result is signed, in a few words. `None` if it is not final.
    pub signing: Option<String>,
    /// Who won, and what must be said with that, a line each.
    pub headline: Vec<String>,
    /// The tables, the doubts of the law and, with the steps, the arithmetic: the lines of a paragraph each.
    pub figures: Vec<Vec<String>>,
    /// The law, the assumptions and the checks.
    pub rows: Rows,
}

/// What the reader of a [`Summary`] has named, and so has already seen.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A record. The reader has seen nothing else.
    Record,
    /// An election's folder. The reader has seen the warnings.
    Folder,
    /// Files. The reader has also seen how they were read, and can add options to check them.
    Files,
}

impl Summary {
    /// Summarizes a result. `steps` adds every option and constituency, every step and the margins.
    pub fn new(
        record: &Record,
        signatures: Option<&Signatures>,
        language: Language,
        origin: Origin,
        steps: bool,
    ) -> Self {
        let words = &Words::of(language);
        let (title, date) = (titles::election(&record.election, words), rounds::days(record, words));
        let chamber = Chamber::of(record, words);
        let Headline { first, then, stand } = Headline::of(record, chamber.as_ref(), words);
        let then = then.map(|(_, name, rest)| format!(" {name} {rest}")).unwrap_or_default();
        let mut headline: Vec<String> = [first + &then].into_iter().chain(stand).collect();
        let mut figures: Vec<Vec<String>> =
            chamber.iter().filter_map(|chamber| seats(record, chamber, steps, words)).collect();
        figures.extend(contests(record, steps, words));
        figures.extend(ListDeputies::all(record, words).into_iter().map(deputies));
        if steps {
            figures.extend(PartsTable::all(record, words).into_iter().map(parts));
            figures.extend(steps::paragraphs(record, words));
        }
        figures.extend(Some(notes::flags(record, &headline, steps, words)).filter(|flags| !flags.is_empty()));
        let state = State::of(record, signatures);
        let label = match (&state, law::edition_of_the_day(record)) {
            (State::OtherEdition { edition }, Some(day)) => {
                words.say("state-other-edition-than", &Values::default().text("name", edition).text("day", day))
            }
            _ => status::label(record, &state, words),
        };
        let rows = notes::rows(record, &state, &headline, origin, words);
        // A count so far must not pass for the result, however little is printed.
        if !state.is_final() && origin != Origin::Record && headline[0] != words.plain("headline-open") {
            headline.push(format!("{label}."));
        }
        let signing = match state {
            State::OwnRule if record.commission.is_none() => Some(label.to_lowercase()),
            State::OwnRule | State::Counted => Some(words.plain("report-unsigned")),
            _ => state.is_final().then(|| label.to_lowercase()),
        };
        Self {
            // A title that comes from a file often has the day in it.
            title: if title.contains(&date) { title } else { format!("{title}, {date}") },
            state: label,
            signing,
            headline,
            figures,
            rows,
        }
    }

    /// Says how much was counted, such as "500 ballots from 4 polling stations". Unless the places `are_stations`,
    /// they are called places.
    pub fn counted(record: &Record, are_stations: bool, language: Language) -> String {
        let words = &Words::of(language);
        let (first, second): (Vec<_>, Vec<_>) =
            record.election.contests.iter().partition(|contest| contest.first_round().is_none());
        let amount = |contests: &[&Contest]| {
            let counts = contests.iter().map(|contest| (*contest, accounts::in_all(record, contest)));
            let amounts: BTreeSet<_> =
                counts.map(|(one, count)| (stated_ballots(record, one, &count), count.votes[0])).collect();
            let ballots: BTreeSet<_> = amounts.iter().map(|(ballots, _)| *ballots).collect();
            let (key, number) = match amounts.first()? {
                (Some(cast), _) if ballots.len() == 1 => ("read-ballots", *cast),
                (None, votes) if contests.len() == 1 => ("read-votes", *votes),
                _ => ("read-contests", contests.len() as u64),
            };
            Some(words.say(key, &Values::default().number("number", number, words)))
        };
        let mut counted = amount(&first).unwrap_or_default();
        let places: BTreeSet<u64> = first.iter().map(|contest| accounts::in_all(record, contest).stations).collect();
        // Contests with different numbers of stations may share some, so their number is not known.
        if let Some(&places) = places.first().filter(|least| places.len() == 1 && **least > 1) {
            let values = Values::default().text("counted", counted).number("places", places, words);
            counted = words.say(if are_stations { "read-stations" } else { "read-places" }, &values);
        }
        match amount(&second) {
            Some(runoff) => {
                words.say("read-runoff", &Values::default().text("counted", counted).text("runoff", runoff))
            }
            None => counted,
        }
    }
}

/// The number of ballots, unless it rests on the assumption that none are spoilt.
fn stated_ballots(record: &Record, contest: &Contest, count: &Count) -> Option<u64> {
    accounts::ballots(contest, count).filter(|_| !assumed::lacks_invalid(record, contest))
}

/// The result in short: who won, the figures, what was assumed; with `steps` the way from the votes to the outcome in every constituency, and how
/// close it was. Lines end with `\n`; there are no colours and no other control characters.
pub fn render_text(record: &Record, language: Language, steps: bool) -> String {
    render_signed_text(record, None, language, steps)
}

/// The same of a result that members of its commission have signed.
pub fn render_signed_text(record: &Record, signatures: Option<&Signatures>, language: Language, steps: bool) -> String {
    let Summary { title, state, headline, figures, mut rows, .. } =
        Summary::new(record, signatures, language, Origin::Record, steps);
    rows.push("SHA-256", record.sha256().ok());
    let paragraphs = [vec![title, state], headline].into_iter().chain(figures).chain([rows.lines()]);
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
fn seats(record: &Record, chamber: &Chamber, all: bool, words: &Words) -> Option<Vec<String>> {
    if !chamber.is_of_many || !chamber.is_by_parties || chamber.parties.is_empty() {
        return None;
    }
    if let Some(totals) = list_totals::lines(record, all, words) {
        return Some(totals);
    }
    let row = |party: &PartySeats| {
        vec![format!("  {}", party.name), numbers::whole(party.seats, words.language()), party.from.clone()]
    };
    let rows: Vec<_> = chamber.rows().map(row).collect();
    let lines = table::lines(&rows, &[Align::Left, Align::Right, Align::Left]);
    Some([words.plain("column-seats")].into_iter().chain(lines).collect())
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
    Words::of(language).say("text-protocol", &Values::default().text("command", protocol_command(folder, language)))
}

/// The command alone.
#[doc(hidden)]
pub fn protocol_command(folder: &Path, language: Language) -> String {
    // The protocol is in Kazakh by default.
    let lang = if language == Language::Kazakh { String::new() } else { format!(" --lang {}", language.code()) };
    format!("saylau protocol {}{lang}", shell_word(folder))
}

/// What the shares of a constituency are taken of, as its steps say.
pub(crate) fn base(determination: &Determination) -> Option<u64> {
    determination.steps.iter().find_map(|step| match step.values.get("base") {
        Some(saylau_tally::outcome::Value::Number(base)) => Some(*base),
        _ => None,
    })
}
