//! Summarises a result for a terminal: the winners, the figures and the assumptions.

use std::collections::BTreeSet;
use std::path::Path;

use saylau_i18n::{Values, Words, key, tr};
use saylau_record::record::Record;
use saylau_record::signing::signatures::Signatures;
use saylau_record::state::State;
use saylau_tally::count::Count;
use saylau_tally::election::Contest;
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::Language;

use crate::shell::shell_word;
use crate::terminal::table::{self, Align, Rows};
use crate::terminal::votes::{self, Round};
use crate::terminal::{constituencies, list_totals, notes, steps};
use crate::view::chamber::{Chamber, PartySeats};
use crate::view::closeness::{self, Certain};
use crate::view::deputies::ListDeputies;
use crate::view::headline::Headline;
use crate::view::minutes::minutes;
use crate::view::parts::PartsTable;
use crate::view::{accounts, annulments, assumptions, contest, law, lookup, rounds, standing, status, titles};

/// The parts of a result summary. No line contains control characters.
pub struct Summary {
    /// The title and dates of the election.
    pub title: String,
    /// The status label, such as "Final count".
    pub state: String,
    /// The signing status in a few words, or `None` if the result is not final.
    pub signing: Option<String>,
    /// The outcome and its caveats, one per line.
    pub headline: Vec<String>,
    /// Paragraphs of lines: the tables, the legal caveats and, if requested, the steps.
    pub figures: Vec<Vec<String>>,
    /// The law, the assumptions and the checks.
    pub rows: Rows,
}

/// The input that the user supplied, which determines what a [`Summary`] can omit.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Origin {
    /// A record. The user has seen no other output.
    Record,
    /// An election folder. The user has seen the warnings.
    Folder,
    /// Input files. The user has also seen how they were read, and can add options to check them.
    Files,
}

impl Summary {
    /// Summarises a result. `steps` adds every option and constituency, every step and the margins.
    pub fn new(
        record: &Record,
        signatures: Option<&Signatures>,
        language: Language,
        origin: Origin,
        steps: bool,
    ) -> Self {
        let words = &lookup::words(record, language);
        let (title, date) = (titles::election(&record.election, words), rounds::format_dates(record, words));
        let chamber = Chamber::new(record, words);
        let Headline { first, then, stand } = Headline::new(record, chamber.as_ref(), words);
        let then = then.map_or_default(|(_, name, rest)| format!(" {name} {rest}"));
        let mut headline: Vec<String> = [first + &then].into_iter().chain(stand).collect();
        let seats = list_totals::lines(record, steps, words).or_else(|| seats_table(chamber.as_ref()?, words));
        let mut figures = Vec::from_iter(seats);
        figures.extend(contest_tables(record, steps, words));
        figures.extend(Some(annulments::details(record, words)).filter(|lines| !lines.is_empty()));
        figures.extend(ListDeputies::all(record, words).into_iter().map(deputy_lines));
        if steps {
            figures.extend(PartsTable::all(record, words).into_iter().map(parts_table));
            figures.extend(steps::paragraphs(record, words));
        }
        figures.extend(Some(notes::flags(record, &headline, steps, words)).filter(|flags| !flags.is_empty()));
        figures.extend(minutes(record, language).map(|lines| [vec![tr!(words, "section-minutes")], lines].concat()));
        let state = State::new(record, signatures);
        let label = match (&state, law::edition_in_force(record)) {
            (State::OtherEdition { edition }, Some(day)) => {
                let label = tr!(words, "state-other-edition-than", name = edition, day);
                status::beside_what_if(record, &state, label, words)
            }
            _ => status::label(record, &state, words),
        };
        let rows = notes::rows(record, &state, &headline, origin, words);
        // Always label a partial count, so that even the shortest output cannot be mistaken for the final result.
        if !state.is_final() && origin != Origin::Record && headline[0] != tr!(words, "headline-open") {
            headline.push(format!("{label}."));
        }
        let signing = match state {
            State::OwnRule if record.commission.is_none() => Some(label.to_lowercase()),
            State::OwnRule | State::Counted => Some(tr!(words, "report-unsigned")),
            _ => state.is_final().then(|| label.to_lowercase()),
        };
        Self {
            // A title taken from a file often includes the date already.
            title: if title.contains(&date) { title } else { format!("{title}, {date}") },
            state: label,
            signing,
            headline,
            figures,
            rows,
        }
    }

    /// Describes how much was counted, such as "500 ballots from 4 polling stations". If `are_stations` is `false`, the
    /// units are called places.
    pub fn counted(record: &Record, are_stations: bool, language: Language) -> String {
        let words = &lookup::words(record, language);
        let (first, second): (Vec<_>, Vec<_>) =
            record.election.contests.iter().partition(|contest| contest.first_round().is_none());
        let amount = |contests: &[&Contest]| {
            let counts = contests.iter().map(|contest| (*contest, accounts::contest_total(record, contest)));
            let amounts: BTreeSet<_> =
                counts.map(|(item, count)| (stated_ballots(record, item, &count), count.votes[0])).collect();
            let ballots: BTreeSet<_> = amounts.iter().map(|(ballots, _)| *ballots).collect();
            let (key, number) = match amounts.first()? {
                (Some(cast), _) if ballots.len() == 1 => (key!("read-ballots"), *cast),
                (None, votes) if contests.len() == 1 => (key!("read-votes"), *votes),
                _ => (key!("read-contests"), contests.len() as u64),
            };
            let values = Values::default();
            Some(words.say(
                key,
                &if key == "read-contests" {
                    values.number("number", number, words)
                } else {
                    values.votes("number", number, words)
                },
            ))
        };
        let mut counted = amount(&first).unwrap_or_default();
        let places: BTreeSet<u64> =
            first.iter().map(|contest| accounts::contest_total(record, contest).stations).collect();
        // If contests have different numbers of stations, they may overlap, so the total is unknown.
        if let Some(&places) = places.first().filter(|least| places.len() == 1 && **least > 1) {
            counted = if are_stations {
                tr!(words, "read-stations", counted, places)
            } else {
                tr!(words, "read-places", counted, places)
            };
        }
        match amount(&second) {
            Some(runoff) => tr!(words, "read-runoff", counted, runoff),
            None => counted,
        }
    }
}

/// Returns the number of ballots, unless it relies on the assumption that none are spoilt.
fn stated_ballots(record: &Record, contest: &Contest, count: &Count) -> Option<u64> {
    if assumptions::lacks_invalid(record, contest) { None } else { accounts::ballots_cast(contest, count) }
}

/// Renders a summary of a result: the winners, the figures and the assumptions. `steps` adds the steps and margins of
/// every constituency.
///
/// Lines end with `\n`. The text contains no colours or other control characters.
pub fn render_text(record: &Record, language: Language, steps: bool) -> String {
    render_signed_text(record, None, language, steps)
}

/// Like [`render_text`], but takes the commission's signatures into account.
pub fn render_signed_text(record: &Record, signatures: Option<&Signatures>, language: Language, steps: bool) -> String {
    let Summary { title, state, headline, figures, mut rows, .. } =
        Summary::new(record, signatures, language, Origin::Record, steps);
    rows.push("SHA-256", record.sha256().ok());
    let paragraphs = [vec![title, state], headline].into_iter().chain(figures).chain([rows.lines()]);
    paragraphs.map(|lines| lines.join("\n") + "\n").collect::<Vec<_>>().join("\n")
}

fn deputy_lines(ListDeputies { said, named }: ListDeputies) -> Vec<String> {
    [said].into_iter().chain(named.iter().map(|[position, name]| format!("{position:>5}  {name}"))).collect()
}

fn parts_table(PartsTable { place, head, rows }: PartsTable) -> Vec<String> {
    let columns: Vec<Align> = [Align::Left].into_iter().chain(head[1..].iter().map(|_| Align::Right)).collect();
    place.into_iter().chain(table::lines(&[vec![head], rows].concat(), &columns)).collect()
}

/// Returns the table of seats by party, if the seats come from several ballot papers.
fn seats_table(chamber: &Chamber, words: &Words) -> Option<Vec<String>> {
    if !chamber.is_of_many || !chamber.can_rank_parties || chamber.parties.is_empty() {
        return None;
    }

    let row = |party: &PartySeats| vec![format!("  {}", party.name), words.whole(party.seats), party.from.clone()];
    let rows: Vec<_> = chamber.rows().map(row).collect();
    let lines = table::lines(&rows, &[Align::Left, Align::Right, Align::Left]);
    Some([tr!(words, "column-seats")].into_iter().chain(lines).collect())
}

/// Returns a table for each contest. The runoff of a single ballot paper shares the table of its first round.
fn contest_tables(record: &Record, all: bool, words: &Words) -> Vec<Vec<String>> {
    let (election, in_order) = (&record.election, rounds::display_order(record));
    let is_single = lookup::first_round_count(election) == 1;
    let mut paragraphs = Vec::new();
    for &(_, contest, result) in &in_order {
        let mut title = titles::contest(election, contest, words);
        if contest::is_in_constituencies(election, contest) {
            title += &rounds::format_round_date(record, contest, words).map_or_default(|day| format!(", {day}"));
            let title = if in_order.len() > 1 { title } else { String::new() };
            let mut lines = constituencies::lines(record, (contest, result), title, all, words);
            let listed =
                (constituencies::are_listed(result, all)).then(|| result.determinations.iter()).into_iter().flatten();
            lines.extend(listed.flat_map(|determination| certainty_lines(record, contest, determination, true, words)));
            paragraphs.push(lines);
        } else if contest.first_round().is_none() {
            let is_same_contest =
                |(_, other, _): &&(_, &Contest, _)| rounds::first_round(election, other).id == contest.id;
            let contest_rounds = in_order.iter().filter(is_same_contest);
            let decided: Vec<_> = contest_rounds
                .flat_map(|(_, contest, result)| {
                    result.determinations.iter().map(move |determination| (*contest, determination))
                })
                .collect();
            let counted: Vec<Round> = decided
                .iter()
                .filter_map(|(contest, determination)| Round::new(record, contest, determination, words))
                .collect();
            let shows_question = contest::is_question(contest) && title != titles::election(election, words);
            let mut lines: Vec<String> = (!is_single || shows_question).then_some(title).into_iter().collect();
            // State the outcome unless the marks in the table already show it.
            let is_plain = |(contest, determination): &&(&Contest, &Determination)| {
                record.progress(&contest.id).is_none()
                    && matches!(
                        determination.outcome,
                        Outcome::Elected { .. } | Outcome::Runoff { .. } | Outcome::Seats { .. }
                    )
            };
            let outcome = decided.first().filter(|last| !is_single && !is_plain(last));
            lines.extend(outcome.map(|(contest, determination)| {
                format!("  {}", standing::outcome(record, contest, determination, words))
            }));
            lines.extend(votes::lines(&counted, is_single, all));
            lines.extend(
                decided
                    .iter()
                    .flat_map(|(contest, determination)| certainty_lines(record, contest, determination, false, words)),
            );
            paragraphs.push(lines);
        }
    }
    paragraphs.retain(|lines| !lines.is_empty());
    paragraphs
}

/// Describes what is already certain while stations are missing. If `named` is set, the first line names the
/// constituency.
fn certainty_lines(
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    named: bool,
    words: &Words,
) -> Vec<String> {
    let Some(certain) = closeness::certainty_view(record, &contest.id, determination, words) else { return Vec::new() };
    let name = named.then(|| titles::place(&record.election, contest, &determination.constituency, words));
    name.into_iter().chain(Certain::lines(certain).map(|line| format!("  {line}"))).collect()
}

/// Returns a headline, followed by a line for each contest if there are several.
pub fn who_won(record: &Record, language: Language) -> Vec<String> {
    let words = &lookup::words(record, language);
    let headline = Headline::new(record, Chamber::new(record, words).as_ref(), words);
    let several = lookup::first_round_count(&record.election) > 1;
    let line = |(_, contest, result): (_, &Contest, &ContestResult)| {
        let outcome = match result.determinations.as_slice() {
            [only] => standing::outcome(record, contest, only, words),
            _ => contest::tally(record, contest, result, words),
        };
        format!("{}: {outcome}", titles::contest(&record.election, contest, words))
    };
    let first = [headline.first].into_iter().chain(headline.stand).collect::<Vec<_>>().join(" ");
    let order = if several { rounds::display_order(record) } else { Vec::new() };
    [first].into_iter().chain(order.into_iter().map(line)).collect()
}

/// Returns the command that creates the protocol of the result in `folder`.
pub fn protocol_command(folder: &Path, language: Language) -> String {
    // The protocol is in Kazakh by default.
    let lang = if language == Language::Kazakh { String::new() } else { format!(" --lang {}", language.code()) };
    format!("saylau protocol {}{lang}", shell_word(folder))
}

/// Returns the base of a constituency's shares, as recorded in its steps.
pub(crate) fn share_base(determination: &Determination) -> Option<u64> {
    determination.steps.iter().find_map(|step| match step.values.get("base") {
        Some(saylau_tally::outcome::Value::Number(base)) => Some(*base),
        _ => None,
    })
}
