//! Objections to a reading of any layout: missing figures, rows that do not fit, and implausible contests.

use saylau_tally::message::{Message, say};

use crate::column::{Column, Columns};
use crate::forms::{Proof, Proposal, Votes};
use crate::grid::{Aside, Class};
use crate::shares;
use crate::table::Table;
use crate::tolerance::{FEW, HALF, ratio};

/// More than the population of the world.
const WORLD_POPULATION: u64 = 10_000_000_000;

/// Objects if several choice names were garbled by a wrong encoding, so that they cannot be told apart.
pub(crate) fn garbled_names(_: &Table, Proposal { judged, .. }: &Proposal) -> Option<Message> {
    let lost = judged.facts.choices.iter().filter(|choice| choice.text.contains("\u{fffd}\u{fffd}\u{fffd}"));
    (lost.count() > 1).then(|| say!("The names cannot be read. Give the encoding of the file with --encoding."))
}

/// Objects if the table has no header and the reading rests on layout alone, or is wide and so has no choice names.
pub(crate) fn no_header(table: &Table, proposal: &Proposal) -> Option<Message> {
    let nameless = proposal.roles.votes.is_empty() && !proposal.judged.facts.ballots;
    (table.head.is_empty() && (proposal.proof == Proof::Shape || nameless)).then(|| say!("No header confirms this."))
}

/// Objects if the only votes column is empty in most rows. Several columns, for places or years, may be sparse, since
/// not everybody stands in each.
pub(crate) fn mostly_empty(table: &Table, proposal: &Proposal) -> Option<Message> {
    (proposal.roles.votes.len() == 1 && ratio(proposal.missing.0, table.rows()) > HALF)
        .then(|| say!("{} of {} {1|row|rows} {0|holds|hold} no number.", proposal.missing.0, table.rows()))
}

/// One fractional vote count in this many rows may be a typo.
const ROWS_PER_FRACTION: usize = 100;

/// Objects if more than a few rows have fractional votes, which are then not just typos.
pub(crate) fn fractions(table: &Table, Proposal { judged, .. }: &Proposal) -> Option<Message> {
    let part = |(row, class): &(u32, Class)| match class {
        Class::SetAside(Aside::NoNumber(column)) => {
            table.columns.get(*column).filter(|column| column.is_part(*row as usize)).map(|column| (*row, column))
        }
        _ => None,
    };
    let parts: Vec<(u32, &Column)> = judged.classes.iter().filter_map(part).collect();
    let (row, column) = parts.first().filter(|_| parts.len() > (table.rows() / ROWS_PER_FRACTION).max(2))?;
    let (line, cell) = (table.line_label(table.lines[*row as usize]), column.text(*row as usize));
    Some(say!("{} {0|row holds|rows hold} no whole number; line {} has “{}”.", parts.len(), line, cell))
}

/// One line in this many may be set aside without a question.
const LINES_PER_MALFORMED: usize = 10;

/// In up to this many lines, any one of them may hold a tenth of the votes.
const SHORT_TABLE: usize = 15;

/// Objects if many rows or votes were set aside as malformed. More are tolerated if they all come below the data.
pub(crate) fn many_set_aside(table: &Table, proposal: &Proposal) -> Option<Message> {
    let judged = &proposal.judged;
    let aside = judged.classes.iter().filter(|(_, class)| matches!(class, Class::SetAside(_)));
    let others = table.others.iter().filter(|(_, class)| matches!(class, Class::SetAside(_)));
    let line = |row: u32| table.lines[row as usize];
    let aside: Vec<(u64, Class)> = aside.map(|(row, class)| (line(*row), *class)).chain(others.copied()).collect();
    // Count lines, not rows: unpivoting makes several rows of one line.
    let lines = table.lines.chunk_by(|one, next| one == next).count();
    let last = judged.facts.list.last().map_or(0, |fact| line(fact.row));
    let below = aside.iter().all(|(line, _)| *line > last);
    if (aside.len() > (lines / LINES_PER_MALFORMED).max(2) && !(below && ratio(aside.len(), lines) < HALF))
        || (lines > SHORT_TABLE && !below && many_votes_aside(table, proposal))
    {
        let (line, class) = aside.iter().min_by_key(|(line, _)| *line)?;
        let line = table.line_label(*line);
        return Some(say!(
            "{} {0|row does|rows do} not fit the others, the first in line {line} ({}).",
            aside.len(),
            set_aside_reason(table, *class)
        ));
    }
    None
}

/// Objects to implausibly large totals. Shareholder votes may exceed the world's population, but then more than party
/// names or a title must show that they are votes.
pub(crate) fn too_large(_: &Table, proposal: &Proposal) -> Option<Message> {
    let most = if proposal.votes == Votes::Election { WORLD_POPULATION } else { u64::MAX };
    let mut options = proposal.judged.contests.iter().flat_map(|contest| &contest.options);
    options.any(|(_, votes)| *votes >= most).then(|| say!("Its figures are larger than any number of votes."))
}

/// The most candidates plausible on the open lists of one constituency.
const MAX_OPEN_LIST_CANDIDATES: usize = 150;

/// The leader of a real contest has at least one vote in this many.
const LEADER_ONE_IN: u128 = 10;

/// On open lists, the leader has at least one vote in this many.
const OPEN_LIST_LEADER_ONE_IN: u128 = 25;

/// Up to this many candidates are plausible in one contest, however the votes are spread.
const MAX_CANDIDATES: usize = 60;

/// Objects to an untitled contest with very many candidates and no clear leader: it is probably several contests.
pub(crate) fn too_many_candidates(table: &Table, proposal: &Proposal) -> Option<Message> {
    let judged = &proposal.judged;
    let untitled = table.at(&proposal.roles.contests).iter().all(|column| column.time);
    let crowd = judged.contests.iter().filter(|_| untitled).find(|contest| {
        let all: u128 = contest.options.iter().map(|(_, votes)| u128::from(*votes)).sum();
        let most = contest.options.iter().map(|(_, votes)| *votes).max().unwrap_or(0);

        let one_base =
            || proposal.roles.votes.first().is_some_and(|at| shares::agreement(table, &table.columns[*at]) == 100);
        // A long table may list dozens of open-list candidates in one constituency, so allow a weaker leader.
        let share = if contest.options.len() > MAX_OPEN_LIST_CANDIDATES || proposal.roles.votes.is_empty() {
            LEADER_ONE_IN
        } else {
            OPEN_LIST_LEADER_ONE_IN
        };
        contest.options.len() > MAX_CANDIDATES && share * u128::from(most) < all && !one_base()
    });
    crowd.map(|contest| {
        say!(
            "There would be {} candidates, none with a tenth of the votes. The file may hold several elections.",
            contest.options.len()
        )
    })
}

/// Whether the rows set aside for a malformed number hold over a tenth of the votes, as a single city may.
fn many_votes_aside(table: &Table, Proposal { judged, roles, .. }: &Proposal) -> bool {
    let votes = table.at(if roles.votes.is_empty() { &roles.choices } else { &roles.votes });
    let aside = judged.classes.iter().filter(|(_, class)| matches!(class, Class::SetAside(Aside::NoNumber(_))));
    let aside: u128 = aside.map(|(row, _)| u128::from(votes.sum_in(*row as usize))).sum();
    aside > 0 && ratio(aside, judged.facts.list.iter().map(|fact| u128::from(fact.figure)).sum::<u128>()) > FEW
}

/// The reason why a line was set aside, as a message.
fn set_aside_reason(table: &Table, class: Class) -> Message {
    let name = |column: usize| table.columns.get(column).map_or("", |column| &column.name);
    match class {
        Class::SetAside(Aside::Again) => say!("its place stands above with other figures"),
        Class::SetAside(Aside::Figures) => say!("it has more figures than the header has names"),
        Class::SetAside(Aside::Number(column)) => say!("“{}” holds a number where others hold names", name(column)),
        Class::SetAside(Aside::NoNumber(column)) => say!("“{}” holds no number", name(column)),
        _ => say!("it has another number of cells"),
    }
}
