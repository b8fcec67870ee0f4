//! Finds totals whose rows are taken for ballots, since a header such as `Number` fits both.

use std::collections::{BTreeMap, BTreeSet};
use std::slice::from_ref;

use saylau_statement::compile::visible;
use saylau_statement::{documented, says_total};
use saylau_tally::message::say;

use super::{Layout, MAX_ROWS};
use crate::Role;
use crate::ask::error::DraftError;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument, Remark};
use crate::request::choices::DraftChoices;
use crate::words::figures::leading_figure;
use crate::words::wording::range;
use crate::words::{Spoilt, has_digit, heads_voters, suggested_role, whole_number};

impl Layout<'_> {
    /// Doubts ballots that give each choice one vote in each place, beside numbers that are no series.
    pub(super) fn check_totals(&self, choices: &DraftChoices, ledger: &mut Ledger) -> Result<(), DraftError> {
        let names = match Vec::from_iter(BTreeSet::from_iter(self.votes.concat()))[..] {
            [names] => names,
            // Figures under `Motion 1` may have been taken for the titles of motions.
            [names, titles]
                if suggested_role(&self.headers[titles]) == Some(Role::Contest) && self.may_be_votes(titles, true) =>
            {
                names
            }
            _ => return Ok(()),
        };
        let are_votes = |at: &usize| self.may_be_votes(*at, *at > names);
        let after: Vec<usize> = (names + 1..self.headers.len()).filter(are_votes).collect();
        let first = after.first().copied().or_else(|| names.checked_sub(1).filter(are_votes));
        // Figures that are taken for titles leave each vote a single ballot, whatever stands before them.
        let are_titles = |at: usize| suggested_role(&self.headers[at]) == Some(Role::Contest);
        let is_once = |first: &usize| {
            self.has_each_once(names, names.min(*first)) || (are_titles(*first) && self.has_each_once(names, 0))
        };
        let Some(first) = first.filter(is_once) else { return Ok(()) };
        let options = |role, at: &[usize]| [Argument::column("choice", names + 1), Argument::column(role, range(at))];
        let header = Some(visible(&self.headers[first])).filter(|header| !header.is_empty());
        let header = header.unwrap_or_else(|| (first + 1).to_string());
        let as_ballots = Answer::new(
            options("none", if after.is_empty() { from_ref(&first) } else { &after }),
            say!("each row is read as a ballot"),
        );
        if self.cells(first).any(|cell| !cell.is_empty() && whole_number(cell).is_none()) {
            let advice = Answer::advice(say!("If “{header}” holds the votes, leave only the numbers in it."));
            return Err(DraftError::ask(
                self.file.clone(),
                say!("Which column holds the votes?"),
                [advice, as_ballots],
            ));
        }
        // A few ballots may all differ, and their numbers come first.
        let is_id = after.len() == 1 && (documented(&header) == Some(Role::Ballot) || heads_voters(&header));
        if after.is_empty() || is_id || choices.describe_votes() {
            let options = options("votes", &[first]);
            let all = Argument::typed(&options);
            let text = say!("each row is counted as one ballot; if “{header}” holds the votes, add {all}");
            ledger.remark(Remark::new(&text, options));
            return Ok(());
        }
        let only =
            |at: &usize| Answer::new(options("votes", &[*at]), say!("only “{}” counts", visible(&self.headers[*at])));
        let all = (after.len() > 1).then(|| Answer::new(options("votes", &after), say!("all of them")));
        let ways = after.iter().map(only).chain(all).chain([as_ballots]);
        Err(DraftError::ask(self.file.clone(), say!("Which column holds the votes?"), ways))
    }

    /// Whether a column has whole numbers that do not count the rows. Where it `follows` the names, those would begin at 1.
    fn may_be_votes(&self, at: usize, follows: bool) -> bool {
        let numbers: Option<BTreeSet<u64>> = self
            .cells(at)
            .filter(|cell| !cell.is_empty())
            .map(|cell| leading_figure(cell.trim_end_matches('%')))
            .collect();
        let numbers = numbers.unwrap_or_default();
        let Some((first, last)) = numbers.first().zip(numbers.last()) else { return false };
        !self.settled.contains(&at)
            && (has_digit(&self.headers[at]) || !suggested_role(&self.headers[at]).is_some_and(Role::is_place))
            && (last - first >= numbers.len() as u64 || (follows && *first > 1))
    }

    /// Whether each file has each of the `names` once for each place, which the columns before `labels` name.
    fn has_each_once(&self, names: usize, labels: usize) -> bool {
        let is_vote = |row: &&Vec<String>| !says_total(&row[names]) && Spoilt::from_cell(&row[names]).is_none();
        let is_voter = |header: &String| heads_voters(header) || suggested_role(header) == Some(Role::Ballot);
        if self.headers[..labels].iter().any(is_voter) {
            return false;
        }
        let mut times: BTreeMap<(&[String], &str), usize> = BTreeMap::new();
        for row in self.rows.iter().take(MAX_ROWS).filter(is_vote) {
            let own = times.entry((&row[..labels], &row[names])).or_default();
            *own += 1;
            if *own > self.files {
                return false;
            }
        }
        let places: BTreeSet<_> = times.keys().map(|(place, _)| place).collect();
        2 * places.len().max(1) <= times.len() && times.values().all(|own| *own == self.files)
    }
}
