//! Checks the column that says which vote each row belongs to: it may be overlooked, or only describe the voter.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::common::{may_name_votes, parts_ballots};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::words::votes::{heads_motions, heads_units, may_name_vote};
use saylau_draft::words::{Spoilt, has, is_address, is_all, is_ditto, suggested_role};
use saylau_guess::propose::sample::cells::{is_answer, may_be_title};
use saylau_statement::compile::visible;
use saylau_statement::{Role, documented};
use saylau_tally::message::say;

use super::{Layout, MAX_VALUES};
use crate::column::is_harmless;

/// So few rows may be as many under each value by chance.
const FEW_ROWS: usize = 2;

/// Between two votes of one meeting, at most one voter in this many comes or leaves.
const ABSENT_ONE_IN: usize = 10;

/// The choices of the rows under each value of a column.
type Parts<'p> = BTreeMap<&'p str, Vec<&'p str>>;

impl Layout<'_> {
    /// Asks if the header says so, and warns if only the rows suggest it: they may as well be those of places.
    pub(super) fn check_titles(&self, request: &Request, ledger: &mut Ledger) -> Result<(), DraftError> {
        let choices = &request.choices;
        let ([votes], 1, DraftKind::Custom) = (&self.votes[..], self.contests, choices.kind) else { return Ok(()) };
        let is_open = |at: &usize| request.filters.is_empty() && !self.settled.contains(at) && !self.is_counted(*at);
        for at in (0..votes.iter().copied().min().unwrap_or(0)).filter(is_open) {
            let (header, parts) = (&self.headers[at], self.parts(at, votes[0]));
            if !(2..=MAX_VALUES).contains(&parts.len())
                || parts.keys().any(|value| value.is_empty() || is_address(value))
            {
                continue;
            }
            if choices.answers() && heads_motions(header) && self.cells(at).all(may_be_title) {
                let ways = [
                    Answer::new([Argument::column("contest", at + 1)], say!("each value has a result of its own")),
                    Answer::new([Argument::column("none", at + 1)], say!("nothing to count by")),
                ];
                let question = say!("Does “{}” say which question a ballot answers?", visible(header));
                return Err(DraftError::ask(Check::VotesAddedUp, self.file.clone(), question, ways));
            }
            let has_titles = parts.keys().all(|value| may_name_vote(value));
            let is_unknown = (suggested_role(header).is_none_or(|role| role == Role::Contest)
                || is_all(header, "post")
                || (choices.answers() && is_all(header, "recorded-vote")))
                && !(heads_units(header) || is_all(header, "surname"))
                && !is_harmless(self.headers, at, parts.keys().copied());
            let has_ballots = parts.values().all(|own| own.len() > FEW_ROWS)
                && (choices.answers() || parts.values().any(|own| own.iter().any(|name| *name != own[0])));
            if is_unknown
                && has_ballots
                && (has_titles || are_as_many(&parts) || (votes.len() == 1 && are_apart(&parts)))
            {
                ledger.remark(Check::VotesAddedUp, may_name_votes(header, at, Role::Contest));
            }
        }
        Ok(())
    }

    /// Warns of titles that leave a vote with a single ballot: they may be the voters' own offices.
    pub(super) fn check_lone_titles(&self, ledger: &mut Ledger) {
        let is_open = |at: &usize| {
            let header = &self.headers[*at];
            !(self.settled.contains(at) || self.is_counted(*at) || documented(header).is_some()) && has(header, "post")
        };
        let are_parted = self.contests > BTreeSet::from_iter(&self.votes).len();
        for at in (0..self.headers.len()).filter(|_| are_parted).filter(is_open) {
            if self.parts(at, at).values().any(|rows| rows.len() == 1) {
                ledger.remark(Check::VoteSplit, parts_ballots(&visible(&self.headers[at]), at));
            }
        }
    }

    /// The cells of column `vote` for each value of column `at`. A value that stands once holds for the rows below it.
    fn parts(&self, at: usize, vote: usize) -> Parts<'_> {
        let (mut parts, mut title) = (Parts::new(), "");
        let is_gap = |cell: &str| cell.is_empty() || is_ditto(cell);
        let mut seen = BTreeSet::new();
        let stand_once = self.rows.iter().all(|row| is_gap(&row[at]) || seen.insert(&row[at]));
        for row in self.rows.iter() {
            if !(stand_once && is_gap(&row[at])) {
                title = &row[at];
            }
            parts.entry(title).or_default().push(&row[vote]);
        }
        parts
    }
}

/// Whether the same voters may have cast the ballots of each part.
fn are_as_many(parts: &Parts) -> bool {
    let most = parts.values().map(Vec::len).max().unwrap_or(0);
    parts.values().all(|own| most - own.len() <= most / ABSENT_ONE_IN)
}

/// Whether no candidate has votes in two parts, and some part has rivals. A party's one candidate has none.
fn are_apart(parts: &Parts) -> bool {
    let is_name = |cell: &&&str| !is_answer(cell) && Spoilt::from_cell(cell).is_none();
    let names: Vec<BTreeSet<_>> = parts.values().map(|own| own.iter().filter(is_name).collect()).collect();
    let all: BTreeSet<_> = names.iter().flatten().collect();
    all.len() > names.len() && all.len() == names.iter().map(BTreeSet::len).sum::<usize>()
}
