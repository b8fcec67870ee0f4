//! Picks the figure of the ballots in the boxes, where several labels sound like it or one counts votes.

use std::collections::BTreeMap;

use saylau_draft::words::choices::may_count_votes;
use saylau_draft::words::{has, header_role};
use saylau_statement::Role;
use saylau_tally::count::Account;

use super::reading::TableReading;

/// A figure of voters or ballots that reaches this percentage of the votes can be the total; a smaller one is a part.
pub(super) const MIN_TOTAL_PERCENT: u128 = 98;

/// Figures of ballots that sum to less than this percentage of the votes are all parts. From here on, one of them may be
/// the total of the others.
pub(super) const MAX_PARTS_PERCENT: u128 = 150;

/// The index of the figure that has all ballots in the boxes; `None` if the figures are parts, which are added up. A voter
/// has `each` of the `votes`.
pub(super) fn whole(figures: &[(&str, u128)], votes: u128, each: u64, invalid: u128) -> Option<usize> {
    let differ = each > 1 || invalid > 0;
    let names_part = |label: &str| {
        label.ends_with(char::is_numeric) || has(label, "way") || matches!(header_role(label), Some(Role::Part(_)))
    };
    // A figure that the votes and the invalid ballots make up is the whole, unless a label says otherwise.
    let has_whole = figures.iter().any(|(_, figure)| *figure == votes + invalid)
        && !figures.iter().any(|(label, _)| names_part(label));
    let are_parts = each == 1
        && !has_whole
        && 100 * figures.iter().map(|(_, figure)| figure).sum::<u128>() < MAX_PARTS_PERCENT * votes;
    let rank = |(at, &(label, figure)): (usize, &(&str, u128))| {
        let most_votes = figure.saturating_mul(each.into());
        let is_short = most_votes < votes || (figure == votes && (differ || may_count_votes(label)));
        let may_be = most_votes.saturating_mul(100) >= MIN_TOTAL_PERCENT * votes
            && (each == 1 || !(names_part(label) || (figure == votes && may_count_votes(label))));
        // Some voters take their ballot away, so the smallest figure is that of the boxes.
        may_be.then(|| (is_short, names_part(label), figure, at))
    };
    figures.iter().enumerate().filter_map(rank).min().map(|(.., at)| at).filter(|_| !are_parts)
}

impl TableReading<'_> {
    /// Keeps only those labels of the ballots in the boxes that are added up. The sum of the votes is not their number,
    /// and "Voted" beside "Ballots in the box" is the same number once more.
    pub(super) fn pick_ballots(&mut self) {
        self.add_mobile_boxes();
        if self.is_stated(Account::InBoxes) {
            return;
        }
        let labels = self.figures_of(Account::InBoxes);
        if labels.is_empty() {
            return;
        }
        let options = self.reading.options();
        let votes: u128 = options.map(|(.., votes)| u128::from(*votes)).sum();
        let each = self.table.told.votes_each.unwrap_or(1).max(1);
        let invalid: u128 = self.figures_of(Account::Invalid).values().sum();
        let differ = each > 1 || invalid > 0;
        let (mut others, mut parts): (Vec<_>, Vec<_>) =
            labels.into_iter().partition(|(label, figure)| differ && *figure == votes && may_count_votes(label));
        let figures: Vec<_> = parts.iter().map(|(label, figure)| (label.as_str(), *figure)).collect();
        if let Some(at) = whole(&figures, votes, each, invalid) {
            parts.remove(at);
            others.extend(parts);
        }
        let is_kept = |label: &str| others.iter().all(|(other, _)| other != label);
        self.account_rows.retain(|label, _| is_kept(label));
        if let Some(mut columns) = self.accounts.remove(&Account::InBoxes) {
            columns.retain(|at| is_kept(&self.table.columns[*at].name));
            self.accounts.extend((!columns.is_empty()).then_some((Account::InBoxes, columns)));
        }
    }

    /// Completes a row of the stationary boxes with that of the mobile ones. A row has one meaning, so the stationary
    /// boxes go unused if the mobile ones are needed to check the ballots issued outside, or another row has the whole.
    fn add_mobile_boxes(&mut self) {
        let rows = &mut self.account_rows;
        let is_part = |label: &str| header_role(label) == Some(Role::Part(Account::InBoxes));
        if !rows.keys().any(|label| is_part(label)) {
            return;
        }
        if rows.iter().any(|(label, line)| matches!(line, Account::InBoxes | Account::IssuedOutside) && !is_part(label))
        {
            rows.retain(|label, _| !is_part(label));
        } else {
            rows.values_mut().filter(|line| **line == Account::InMobileBoxes).for_each(|line| *line = Account::InBoxes);
        }
    }

    /// The labels of an account, each with its sum over the counted places.
    fn figures_of(&self, account: Account) -> BTreeMap<String, u128> {
        let (facts, mut sums) = (&self.reading.facts, BTreeMap::new());
        for column in self.accounts.get(&account).filter(|_| self.is_wide()).iter().flat_map(|at| self.table.at(at)) {
            let rows = facts.list.chunk_by(|one, next| one.row == next.row);
            *sums.entry(column.name.clone()).or_default() +=
                rows.map(|row| u128::from(column.number(row[0].row as usize))).sum::<u128>();
        }
        for (choice, name) in
            (0..).zip(&facts.choices).filter(|(_, name)| self.account_rows.get(&name.text) == Some(&account))
        {
            let own = facts.list.iter().filter(|fact| fact.choice == choice);
            sums.insert(name.text.clone(), own.map(|fact| u128::from(fact.figure)).sum());
        }
        sums
    }
}
