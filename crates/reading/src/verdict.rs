//! Chooses among the proposed readings of a table. The outcome is always one accepted reading or one question.

mod reading;

use saylau_tally::message::{Message, say};

pub use self::reading::{Contest, Reading};
use crate::checks::{self, INVARIANTS, NO_READING};
#[doc(hidden)]
pub use crate::checks::{SEVERAL_READINGS, SUMS_OF_PLACES};
use crate::column::{Column, Figure, Kind};
use crate::forms::Proposal;
use crate::invariants::{Change, Judged, judge};
use crate::objections::cautions;
use crate::proposals::proposals;
use crate::table::Table;
use crate::tolerance::{TRACE, ratio};
use crate::words::{self, Header};

/// The outcome of reading a table: a result, or a question for the user.
#[derive(Debug)]
pub enum Verdict<'t> {
    /// One reading was accepted.
    Read(Box<Reading<'t>>),
    /// The user must say how to read the table.
    Ask(Question<'t>),
}

impl<'t> Verdict<'t> {
    /// The accepted reading or, for a question, the likeliest one.
    pub fn first(&self) -> Option<&Reading<'t>> {
        match self {
            Self::Read(reading) => Some(reading),
            Self::Ask(question) => question.readings.first(),
        }
    }
}

/// A question for the user about how to read a table, with the possible readings.
#[derive(Debug)]
pub struct Question<'t> {
    /// The question, with the reason for it.
    pub text: Message,
    /// The first line that the question concerns.
    pub line: Option<u64>,
    /// The possible readings, the likeliest first; empty if none was found.
    pub readings: Vec<Reading<'t>>,
}

/// The most readings that a question shows.
const SHOWN: usize = 3;

/// Infers how to read a table, and returns the reading or a question for the user.
pub fn read(table: &Table) -> Verdict<'_> {
    checked(table).verdict
}

/// A verdict, with the name of the check behind its question.
#[doc(hidden)]
pub struct Checked<'t> {
    /// The reading or the question.
    pub verdict: Verdict<'t>,
    /// The name of the check that raised the question; empty if there is no question.
    pub check: &'static str,
}

/// Like [`read`], but also reports which check raised the question.
#[doc(hidden)]
pub fn checked(table: &Table) -> Checked<'_> {
    checked_after(table, 0)
}

/// Like [`checked`], for a caller to whom the first `settled` questions about the best reading do not matter.
#[doc(hidden)]
pub fn checked_after(table: &Table, settled: usize) -> Checked<'_> {
    if table.rows() == 0 {
        return ask(table, say!("There are no rows of data."), Vec::new());
    }
    let is_votes = |column: &&Column| column.header == Some(Header::Votes) && column.kind == Kind::Figure;
    let mut votes = table.columns.iter().filter(is_votes).peekable();
    if let Some(first) = votes.peek().copied()
        && votes.all(|column| (0..table.rows()).all(|row| column.number(row) == 0))
    {
        return ask(table, say!("“{}” holds no votes yet.", first.name), Vec::new());
    }
    let found = proposals(table);
    let Some(best) = found.iter().map(|proposal| proposal.proof).max() else {
        return ask(table, no_reading_question(table), Vec::new());
    };
    let mut rivals: Vec<Proposal> = Vec::new();
    for proposal in found.into_iter().filter(|proposal| proposal.proof == best) {
        if rivals.iter().all(|other| sorted_totals(&other.judged) != sorted_totals(&proposal.judged)) {
            rivals.push(proposal);
        }
    }
    if rivals.len() > 1 {
        let are_ballots = rivals.iter().all(|rival| rival.judged.facts.ballots);
        let question =
            if are_ballots { say!("Which column holds the votes?") } else { say!("How should this table be read?") };
        return ask(table, question, rivals);
    }
    rivals
        .pop()
        .map_or_else(|| ask(table, no_reading_question(table), Vec::new()), |only| examine(table, only, settled))
}

/// Runs the checks on the best proposal. Accepts it, unless there is an objection or a doubt whose answer changes the
/// result.
fn examine<'t>(table: &'t Table, mut proposal: Proposal<'t>, settled: usize) -> Checked<'t> {
    proposal.judged.notes.extend(cautions(table, &proposal));
    let more = checks::doubts(table, &proposal);
    let mut open = Vec::new();
    for (check, doubt) in
        std::mem::take(&mut proposal.judged.doubts).into_iter().map(|doubt| (INVARIANTS, doubt)).chain(more)
    {
        let given = |(answer, change): &(Message, Change)| (answer.clone(), judge(change.of(&proposal.judged.facts)));
        let given: Vec<(Message, Judged)> = doubt.answers.iter().map(given).collect();
        if given[1..].iter().any(|(_, other)| differ(&given[0].1, other)) {
            open.push((check, doubt, given));
        } else {
            proposal.judged.notes.push(say!("{} The result hardly depends on it.", doubt.question));
        }
        if open.len() == settled + SHOWN {
            break;
        }
    }
    let (objected, why) = checks::objections(table, &proposal).nth(settled.saturating_sub(open.len())).unzip();
    let asks = objected.is_some_and(|check| checks::asks(check, table, &proposal));
    let whole = grand_total_reading(table, &proposal);
    let mut open = open.into_iter().skip(settled);
    let Some((check, doubt, given)) = open.next() else {
        let reading = Reading::new(table, proposal);
        let text = match why {
            None => return Checked { verdict: Verdict::Read(Box::new(reading)), check: "" },
            Some(why) if asks => why,
            Some(why) if table.head.is_empty() || reading.facts.ballots => {
                say!("It looks as if {}. Is that right? {why}", reading.says)
            }
            Some(why) => say!("Are these votes? {why}"),
        };
        let question = Question { text, line: None, readings: [reading].into_iter().chain(whole).collect() };
        return Checked { verdict: Verdict::Ask(question), check: objected.unwrap_or_default() };
    };
    // Ask one question, and list the others as notes.
    let (asked, said): (Vec<_>, Vec<_>) = why.into_iter().partition(|_| asks);
    let others: Vec<Message> = asked
        .into_iter()
        .chain(open.map(|(_, doubt, _)| doubt.question))
        .map(|question| say!("still open: {}", question))
        .collect();
    let row = doubt.answers.iter().find_map(|(_, change)| change.row(&proposal.judged.facts));
    let readings = given.into_iter().map(|(answer, mut judged)| {
        judged.notes.extend(others.iter().cloned());
        Reading::for_answer(table, &proposal, judged, answer)
    });
    let text = said.into_iter().fold(doubt.question, |question, why| say!("{why} {question}"));
    let question =
        Question { text, line: row.map(|row| table.lines[row as usize]), readings: readings.chain(whole).collect() };
    Checked { verdict: Verdict::Ask(question), check }
}

/// Among more places than this, a very large one is unlikely to be a real place.
const MANY_PLACES: usize = 50;

/// A grand total has more than one in this many of all votes, since a table has fewer levels of places.
const MAX_LEVELS: u128 = 8;

/// If subtotals are unresolved in a table of many places, the alternative reading that counts only the largest place,
/// as the grand total.
fn grand_total_reading<'t>(table: &Table, proposal: &Proposal<'t>) -> Option<Reading<'t>> {
    let Judged { facts, open: Some(_), .. } = &proposal.judged else { return None };
    let mut sizes = vec![0_u128; facts.places.count()];
    for fact in &facts.list {
        sizes[fact.place as usize] += u128::from(fact.figure);
    }
    let (place, size) = (0..).zip(&sizes).max_by_key(|(_, size)| **size)?;
    let answer = say!("only “{}” counts, as the whole of all other places", facts.places.name(place));
    (sizes.len() > MANY_PLACES && MAX_LEVELS * size > sizes.iter().sum())
        .then(|| Reading::for_answer(table, proposal, judge(Change::OnlyPlace(place).of(facts)), answer))
}

fn ask<'t>(table: &Table, text: Message, proposals: Vec<Proposal<'t>>) -> Checked<'t> {
    let check = if proposals.is_empty() { NO_READING } else { SEVERAL_READINGS };
    let readings = proposals.into_iter().take(SHOWN).map(|one| Reading::new(table, one)).collect();
    Checked { verdict: Verdict::Ask(Question { text, line: None, readings }), check }
}

/// The question for a table without any reading: it points to a malformed votes column, or lists the columns with an
/// example each.
fn no_reading_question(table: &Table) -> Message {
    let example = |column: &Column| {
        let cell = (0..table.rows()).map(|row| column.text(row)).find(|cell| !cell.is_empty()).unwrap_or_default();
        cell.chars().take(30).collect::<String>()
    };
    let broken = table.of_kind(Kind::Share).find(|one| one.header == Some(Header::Votes));
    if let Some(column) = broken {
        return say!(
            "“{}” holds no whole numbers ({}). Votes are counted one by one. Which column holds them?",
            column.name,
            example(column)
        );
    }
    let odd = |column: &Column| (0..table.rows()).find(|&row| column.figure(row) == Figure::Odd);
    let mut votes = table.columns.iter().filter(|one| {
        one.header == Some(Header::Votes) && one.texts.iter().any(|text| text.starts_with(char::is_numeric))
    });
    if let Some((column, row)) = votes.find_map(|column| Some((column, odd(column)?))) {
        return say!(
            "“{}” holds “{}” in line {}, which is not a number of votes. Correct it and count the file again.",
            column.name,
            column.text(row),
            table.line_label(table.lines[row])
        );
    }
    let some = table.columns.iter().filter(|column| column.kind != Kind::Empty).take(12);
    let columns = some.map(|column| format!("“{}” ({})", column.name, example(column))).collect::<Vec<_>>().join(", ");
    match table.head_line.map(|line| table.line_label(line)) {
        Some(line) => say!(
            "Which column names the choices, and which holds their votes? Line {line} is read as the header. The columns, with an example each: {columns}"
        ),
        None => say!(
            "Which column names the choices, and which holds their votes? There is no header. The columns, with an example each: {columns}"
        ),
    }
}

/// The sorted non-zero vote totals of each contest, without names, for telling whether two readings give the same
/// result.
fn sorted_totals(judged: &Judged) -> Vec<Vec<u64>> {
    let votes = judged.contests.iter().map(|contest| {
        let mut votes: Vec<u64> = contest.options.iter().map(|(_, votes)| *votes).filter(|votes| *votes > 0).collect();
        votes.sort_unstable();
        votes
    });
    let mut all: Vec<Vec<u64>> = votes.filter(|votes| !votes.is_empty()).collect();
    all.sort();
    all
}

/// Whether two results differ materially: in the number of contests, in a leader, by over half of a lead, or by over
/// 1 % of a contest's votes.
fn differ(one: &Judged, other: &Judged) -> bool {
    /// A contest's title, its leader, and its vote totals in descending order.
    type Result = (String, String, Vec<u64>);
    let contests = |judged: &Judged| -> Vec<Result> {
        let filled = judged.contests.iter().filter(|contest| !contest.options.is_empty());
        let mut all: Vec<_> = filled
            .map(|contest| {
                let leader = contest.options.iter().max_by_key(|(_, votes)| *votes).map_or(0, |(choice, _)| *choice);
                let mut votes: Vec<u64> = contest.options.iter().map(|(_, votes)| *votes).collect();
                votes.sort_unstable_by(|one, other| other.cmp(one));
                votes.resize(votes.len().max(4), 0);
                let name = |names: &[crate::facts::Name], at: u32| words::key(&names[at as usize].text);
                (name(&judged.facts.contests, contest.contest), name(&judged.facts.choices, leader), votes)
            })
            .collect();
        all.sort();
        all
    };
    let (one, other) = (contests(one), contests(other));
    let apart = |(one, other): (&Result, &Result)| {
        let all: u128 = one.2.iter().map(|votes| u128::from(*votes)).sum();
        let [lead, other_lead] = [one, other].map(|(.., votes)| votes[0] - votes[1]);
        one.1 != other.1
            || lead.min(other_lead) < lead.abs_diff(other_lead)
            || one.2.iter().zip(&other.2).any(|(one, other)| ratio(u128::from(one.abs_diff(*other)), all) > TRACE)
    };
    one.len() != other.len() || one.iter().zip(&other).any(apart)
}
