//! Finds one vote whose columns are counted apart, or not all counted.

use std::collections::BTreeSet;

use saylau_cvr::boxes::is_slip;
use saylau_draft::ask::common::{add_parts, keep_apart};
use saylau_draft::ask::{Answer, Argument, Doubt, DraftError, Ledger, Sign};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::votes::{are_parts_of_vote, may_name_vote};
use saylau_draft::words::{Spoilt, choice_key, has, is_marked, quoted_names, range};
use saylau_guess::propose::sample::cells::{is_answer, is_one_name};
use saylau_guess::propose::sample::header::titled_names;
use saylau_guess::propose::sample::questions::numbers_vote;
use saylau_guess::propose::vote_names::name_different_votes;
use saylau_statement::DraftRule;
use saylau_tally::message::say;

use super::{Layout, MAX_ROWS};

/// A column of names, or the columns of marks under one title.
struct Block {
    title: String,
    columns: Vec<usize>,
    names: BTreeSet<String>,
    /// Whether each row has a choice in it.
    filled: Vec<bool>,
}

impl Layout<'_> {
    /// The blocks that some rows leave empty.
    fn blocks(&self) -> Vec<Block> {
        let mut blocks: Vec<Block> = Vec::new();
        for (at, titled) in titled_names(self.headers, &self.rows[..self.rows.len().min(MAX_ROWS)]).enumerate() {
            let marks =
                titled.and_then(|titled| Some((titled, self.cells(at).map(is_marked).collect::<Option<Vec<_>>>()?)));
            if let Some(((title, name), filled)) = marks {
                if let Some(block) = blocks.iter_mut().find(|block| block.title == title) {
                    block.columns.push(at);
                    block.names.insert(choice_key(&name));
                    block.filled.iter_mut().zip(filled).for_each(|(any, own)| *any |= own);
                } else {
                    blocks.push(Block { title, columns: vec![at], names: [choice_key(&name)].into(), filled });
                }
            } else if self.cells(at).any(|cell| !cell.contains(char::is_alphabetic)) {
                let is_text = |cell: &str| cell.contains(char::is_alphabetic);
                let texts: BTreeSet<&str> = self.cells(at).filter(|cell| is_text(cell)).collect();
                let names =
                    texts.into_iter().filter(|cell| Spoilt::from_cell(cell).is_none()).map(choice_key).collect();
                let filled = self.cells(at).map(is_text).collect();
                blocks.push(Block { title: self.headers[at].clone(), columns: vec![at], names, filled });
            }
        }
        blocks
    }

    /// Doubts blocks with the same choices, of which each voter fills one. Wards may vote on their own motions, so it is
    /// a question only if the titles are those of parts.
    pub(super) fn check_parts(&self, choices: &DraftChoices, ledger: &mut Ledger) -> Result<(), DraftError> {
        let blocks = self.blocks();
        let completes = |one: &Block, other: &Block| {
            let (at, rows) = ([one.columns[0], other.columns[0]], || one.filled.iter().zip(&other.filled));
            let (both, own) = (rows().filter(|(one, other)| **one && **other), rows().filter(|(_, other)| **other));
            let (shared, titles) =
                (one.names.intersection(&other.names).count(), [&one.title, &other.title].map(String::clone));
            let are_joined =
                one.columns.len() == 1 && self.votes.iter().any(|own| at.iter().all(|at| own.contains(at)));
            let is_stated = choices.kind == DraftKind::Custom
                && choices.describe_votes()
                && at.iter().all(|at| self.settled.contains(at));
            2 * shared > one.names.len().min(other.names.len())
                && is_slip(both.count(), own.count().min(rows().filter(|(one, _)| **one).count()))
                && (shared > 1 || are_parts_of_vote(&titles))
                && !(are_joined || is_stated || name_different_votes(&titles, choices))
                && (self.is_counted(at[1]) || !self.settled.contains(&at[1]))
        };
        for one in blocks.iter().filter(|block| block.columns.len() > 1 || self.is_counted(block.columns[0])) {
            let parts: Vec<&Block> =
                blocks.iter().filter(|other| std::ptr::eq(one, *other) || completes(one, other)).collect();
            if parts.len() > 1 {
                return self.doubt_parts(&parts, choices, ledger);
            }
        }
        Ok(())
    }

    fn doubt_parts(&self, parts: &[&Block], choices: &DraftChoices, ledger: &mut Ledger) -> Result<(), DraftError> {
        let titles: Vec<String> = parts.iter().map(|part| part.title.clone()).collect();
        let names = quoted_names(&titles);
        let is_sure = are_parts_of_vote(&titles) && parts.iter().all(|part| part.names.len() > 1);
        let columns: Vec<usize> = parts.iter().flat_map(|part| part.columns.clone()).collect();
        let others = self.votes.iter().filter(|own| own.iter().all(|at| !columns.contains(at)));
        let are_names =
            columns.len() == parts.len() && columns.iter().flat_map(|at| self.cells(*at)).all(|cell| cell != "0");
        // Only the reader of forms joins columns, and to name these would leave out any further vote.
        let together =
            if are_names && choices.kind == DraftKind::Custom && choices.reading.is_none() && others.count() == 0 {
                add_parts([Argument::column("choice", range(&columns))])
            } else {
                Answer::advice(say!("If so, move the votes under one heading, and delete the other columns."))
            };
        let apart = Answer::advice(say!("If not, head each with its motion or office."));
        let warning = say!(
            "{names} have the same choices from different voters, and are not added up; if they are one vote, move the votes under one heading"
        );
        let doubt = Doubt::kept_apart(&names, Sign::Columns.provided(is_sure), together, [apart]);
        self.report(Doubt { warning: warning.into(), ..doubt }, ledger)
    }

    /// Doubts columns that would each fill all seats, although a voter's names differ. Numbered ones that have different
    /// names, and more of them than seats, get only a warning.
    pub(super) fn check_further_votes(&self, choices: &DraftChoices, ledger: &mut Ledger) -> Result<(), DraftError> {
        if choices.rule != Some(DraftRule::Plurality) || choices.seats < Some(2) || choices.describe_votes() {
            return Ok(());
        }
        let names = |at: usize| {
            let header = &self.headers[at];
            let is_open = (numbers_vote(header) || (has(header, "elects") && !may_name_vote(header)))
                && (self.is_counted(at) || !self.settled.contains(&at));
            let mut all = self.values(at).filter(|_| is_open).unwrap_or_default();
            all.retain(|cell| {
                cell.contains(char::is_alphabetic) && !is_answer(cell) && Spoilt::from_cell(cell).is_none()
            });
            all
        };
        let Some((first, own)) = self.single_votes().map(|at| (at, names(at))).find(|(_, own)| own.len() > 1) else {
            return Ok(());
        };
        let shares_names = |at: &usize| 2 * names(*at).intersection(&own).count() >= own.len();
        let is_numbered = |at: usize| {
            numbers_vote(&self.headers[at]) && !names(at).is_empty() && names(at).iter().all(|cell| is_one_name(cell))
        };
        let is_further = |at: &usize| {
            *at == first
                || ((shares_names(at) || (is_numbered(first) && is_numbered(*at)))
                    && self.cells(first).zip(self.cells(*at)).all(|(one, other)| one != other || !own.contains(one)))
        };
        let columns: Vec<usize> = (0..self.headers.len()).filter(is_further).collect();
        if columns.len() < 2 || Some(columns.len() as u64) > choices.seats || self.votes.len() > columns.len() {
            return Ok(());
        }
        let joined =
            add_parts([Argument::column("choice", range(&columns)), Argument::new("votes-each", columns.len())]);
        let may_be_apart =
            !columns.iter().all(shares_names) && columns.iter().all(|at| Some(names(*at).len() as u64) > choices.seats);
        let names = quoted_names(columns.iter().map(|at| self.headers[*at].as_str()));
        let each = keep_apart(columns.iter().map(|at| Argument::column("choice", at + 1)));
        self.report(Doubt::kept_apart(&names, Sign::Columns.provided(!may_be_apart), joined, [each]), ledger)
    }
}
