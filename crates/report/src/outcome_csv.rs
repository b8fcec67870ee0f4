//! `outcome.csv`: the votes, status and seats of every candidate and list (docs/reference/outcome-csv.md).
//!
//! The table is derived from the record alone, so it reveals nothing that the record withholds.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use saylau_record::record::Record;
use saylau_record::release::is_later;
use saylau_record::state::Pending;
use saylau_tally::election::{BallotOption, Constituency, Contest, Election, Party, Role, Round};
use saylau_tally::outcome::{Determination, ListSeats, Outcome};
use saylau_tally::rules::ranked::Method;
use saylau_tally::text::Language;

use crate::table::{Cell, Table};
use crate::terminal::summary::share_base;
use crate::view::list_results::ListResults;
use crate::view::ranked::active_votes;
use crate::view::rounds;

/// The name of the file.
pub(crate) const FILE: &str = "outcome.csv";

/// The status of a candidate or list that has won a seat.
pub(crate) const ELECTED: &str = "elected";

const NOT_ELECTED: &str = "not-elected";

/// The status of the answer "no", even if it has won.
const AGAINST: &str = "against";

/// The result of one option in one round.
pub(crate) struct OutcomeRow<'r> {
    pub(crate) option: &'r BallotOption,
    /// Whether the option is a list among which seats were distributed.
    pub(crate) is_list: bool,
    round: usize,
    /// The votes, or `None` if no station has reported. In a ranked count, they are in the units of `method`.
    votes: Option<u64>,
    method: Option<Method>,
    base: u64,
    pub(crate) status: &'static str,
    pub(crate) seats: Option<u64>,
}

/// Returns the rows of `outcome.csv`.
pub fn outcome_table(record: &Record) -> Table {
    table(record, record.is_what_if())
}

/// Returns the rows of `outcome.csv` as the release of `record` wrote them. Release 0.8.0 did not mark a what-if.
pub(crate) fn stored_outcome_table(record: &Record) -> Table {
    table(record, record.is_what_if() && !is_later("saylau 0.9.0", &record.program))
}

/// Returns the status that a what-if has in place of `status`. No row of it can be taken for one of a result.
fn what_if_status(status: &str) -> String {
    let status = match status {
        ELECTED => "would-win",
        NOT_ELECTED => "would-not-win",
        other => other,
    };
    format!("what-if-{status}")
}

fn table(record: &Record, is_what_if: bool) -> Table {
    let mut table =
        Table::new(None, &["contest", "constituency", "round", "name", "party", "votes", "percent", "status", "seats"]);
    for (contest, paper, rows) in rows_by_paper(record) {
        for OutcomeRow { option, round, votes, method, base, status, seats, .. } in rows {
            let list_name = (contest.is_of_lists() && option.role == Role::Contender).then_some(&option.name);
            let party = party(&record.election, contest, paper, option).map(|party| &party.name).or(list_name);
            table.rows.push(vec![
                contest.id.as_str().into(),
                paper.id.as_str().into(),
                Cell::Number(round.into()),
                option.name.get(Language::English).into(),
                party.map_or("", |name| name.get(Language::English)).into(),
                votes.map(|votes| method.map_or(votes.into(), |method| method.votes(votes))).into(),
                Cell::percent(votes, Some(base)),
                if is_what_if { what_if_status(status).as_str().into() } else { status.into() },
                Cell::units(seats, 0),
            ]);
        }
    }
    table
}

/// Returns the party of an option. In a runoff, it may be stated only on the ballot paper of the first round.
pub(crate) fn party<'e>(
    election: &'e Election,
    contest: &'e Contest,
    paper: &Constituency,
    option: &BallotOption,
) -> Option<&'e Party> {
    let in_first_round = || rounds::first_round(election, contest).constituency(&paper.id)?.option(&option.id);
    election.party_of(if option.party.is_some() { option } else { in_first_round()? })
}

/// Returns each ballot paper with its rows, ordered by round and then by decreasing votes.
pub(crate) fn rows_by_paper(record: &Record) -> impl Iterator<Item = (&Contest, &Constituency, Vec<OutcomeRow<'_>>)> {
    let pending = record.pending();
    record.election.contests.iter().zip(&record.results).zip(&record.sums).flat_map(move |((contest, result), sums)| {
        contest.constituencies.iter().zip(&result.determinations).map(move |(paper, determination)| {
            let pending = pending(contest, &paper.id).map(Pending::name);
            let has_rounds = !determination.rounds.is_empty() && determination.outcome != Outcome::NotValid;
            let mut rows = if has_rounds && pending.is_none() {
                ranked_rows(contest, paper, determination)
            } else {
                let votes = sums.constituencies.get(&paper.id).map_or(&[][..], |count| &count.votes);
                single_round_rows(contest, paper, votes, determination, pending)
            };
            rows.sort_by_key(|row| (row.round, Reverse(row.votes)));
            (contest, paper, rows)
        })
    })
}

/// Returns a row for each option. `pending` is the status of all rows if the outcome may still change.
fn single_round_rows<'r>(
    contest: &Contest,
    paper: &'r Constituency,
    votes: &[u64],
    determination: &Determination,
    pending: Option<&'static str>,
) -> Vec<OutcomeRow<'r>> {
    let lists = ListResults::new(determination);
    let base = share_base(determination).unwrap_or_else(|| votes.iter().copied().fold(0, u64::saturating_add));
    let round = if contest.round == Round::First { 1 } else { 2 };
    let is_list = matches!(determination.outcome, Outcome::Seats { .. });
    let row = |(index, option): (usize, &'r BallotOption)| {
        let (status, seats) =
            pending.map_or_else(|| option_status(option, &determination.outcome, &lists), |status| (status, None));
        OutcomeRow { option, is_list, round, votes: votes.get(index).copied(), method: None, base, status, seats }
    };
    paper.options.iter().enumerate().map(row).collect()
}

/// Returns the status and the seats of an option on a ballot paper that is fully counted.
fn option_status(option: &BallotOption, outcome: &Outcome, lists: &ListResults) -> (&'static str, Option<u64>) {
    let id = &option.id;
    match (outcome, option.role) {
        (Outcome::Unresolved { .. }, _) => ("undecided", None),
        (Outcome::Figures, _) => ("partial", None),
        (Outcome::Leads { leading }, _) if leading.contains(id) => ("most-votes", None),
        (Outcome::NotValid, _) | (_, Role::Yes) => (outcome.name(), None),
        (_, Role::No) => (AGAINST, None),
        (_, Role::AgainstAll) => ("against-all", None),
        (_, Role::WriteIn) => ("write-in", None),
        (_, Role::Withdrawn) => ("withdrawn", None),
        (Outcome::Runoff { between }, _) if between.contains(id) => ("runoff", Some(0)),
        (Outcome::RepeatElection, _) => (outcome.name(), Some(0)),
        (Outcome::Elected { elected }, _) if elected.contains(id) => (ELECTED, Some(1)),
        _ => match lists.seats(id).map_or(0, ListSeats::taken) {
            0 if lists.list_threshold(id).is_some_and(|comparison| !comparison.met) => ("below-threshold", Some(0)),
            0 => (NOT_ELECTED, Some(0)),
            seats => (ELECTED, Some(seats)),
        },
    }
}

/// Returns the rows of a ranked count. A candidate has none after being elected or eliminated.
fn ranked_rows<'r>(contest: &Contest, paper: &'r Constituency, determination: &Determination) -> Vec<OutcomeRow<'r>> {
    let method = contest.ranked_method(paper).map(|(method, _)| method);
    let (mut rows, mut elected) = (Vec::new(), BTreeSet::new());
    for (counted, round) in determination.rounds.iter().zip(1..) {
        let base = active_votes(counted);
        for option in paper.options.iter().filter(|option| !elected.contains(&option.id)) {
            let Some(&votes) = counted.votes.get(&option.id) else { continue };
            let (status, seats) = match determination.outcome {
                _ if counted.elected.contains(&option.id) && option.role == Role::No => (AGAINST, None),
                _ if counted.elected.contains(&option.id) => (ELECTED, Some(1)),
                _ if counted.eliminated.contains(&option.id) => ("eliminated", Some(0)),
                _ if round < determination.rounds.len() => ("continuing", Some(0)),
                Outcome::Unresolved { .. } => ("undecided", None),
                _ => (NOT_ELECTED, Some(0)),
            };
            rows.push(OutcomeRow { option, is_list: false, round, votes: Some(votes), method, base, status, seats });
        }
        elected.extend(&counted.elected);
    }
    rows
}
