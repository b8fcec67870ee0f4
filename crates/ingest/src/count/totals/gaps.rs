//! Finds the figures that tables with `empty_votes = "ask"` lack, where votes may be missing.

use std::collections::BTreeMap;

use saylau_manifest::manifest::Assumption;
use saylau_tally::count::Account;
use saylau_tally::election::Role;
use saylau_tally::text::Id;

use super::protocol::ProtocolBuilder;
use super::stations::SourceFileReader;
use crate::count::readers::source_rows::Origin;
use crate::count::scope::{Located, Scope};

/// The entry of `confirmed` which says that every missing figure is zero.
const CONFIRMED: &str = "figure-missing";

/// A name without a row is reported where its share of all votes would give it at least this many.
const MIN_EXPECTED_VOTES: u128 = 3;

/// The gaps of one contest.
#[derive(Default)]
pub(super) struct Gaps {
    /// The options of each ballot paper.
    papers: BTreeMap<usize, Vec<OptionFigures>>,
    /// The rows of accounts whose cell is empty.
    accounts: Vec<(Origin, Id, String)>,
}

#[derive(Clone, Default)]
struct OptionFigures {
    /// The votes at all stations, or `None` if none has a figure.
    votes: Option<u128>,
    /// The largest station that has no figure: its votes, or `u128::MAX` for an empty cell, and its row.
    gap: Option<(u128, Origin, Id)>,
}

impl Gaps {
    /// Adds the protocol of a station.
    pub(super) fn add(
        &mut self,
        reader: &SourceFileReader,
        protocol: &ProtocolBuilder,
        located: &Located,
        accounts: &[(Account, u64)],
    ) {
        let options = self
            .papers
            .entry(located.ballot)
            .or_insert_with(|| vec![OptionFigures::default(); protocol.options().count()]);
        let (mut votes, mut is_complete) = (0, true);
        for (option, entered) in options.iter_mut().zip(protocol.options()) {
            is_complete &= entered.is_some_and(|(figure, _)| !figure.is_unreported);
            if let Some((figure, _)) = entered {
                votes += u128::from(figure.number);
                *option.votes.get_or_insert(0) += u128::from(figure.number);
            }
        }
        let empty =
            protocol.empty_accounts().map(|(account, row)| (row, located.station.clone(), account.name().to_owned()));
        self.accounts.extend(empty);
        // A stated sum shows whether the missing figures are zero.
        let account = |wanted| accounts.iter().find(|(own, _)| *own == wanted).map(|(_, figure)| *figure);
        let valid = || account(Account::InBoxes)?.checked_sub(account(Account::Invalid).unwrap_or(0));
        if is_complete
            || reader.figures.totals.rows > 0
            || account(Account::Valid).or_else(valid).map(u128::from) == Some(votes)
        {
            return;
        }
        for (option, entered) in options.iter_mut().zip(protocol.options()) {
            let (size, row) = match entered {
                Some((figure, _)) if !figure.is_unreported => continue,
                Some((_, row)) => (u128::MAX, row),
                None if reader.description.choice.is_empty() => (u128::MAX, protocol.rows[0]),
                None => (votes, protocol.rows[0]),
            };
            if option.gap.as_ref().is_none_or(|(largest, ..)| *largest < size) {
                option.gap = Some((size, row, located.station.clone()));
            }
        }
    }

    /// Returns the row, station and name of each figure that may be missing.
    pub(super) fn finish(self, scope: &Scope, contest: usize) -> Vec<(Origin, Id, String)> {
        if scope.file.extra().confirmed.iter().any(|entry| entry == CONFIRMED) {
            return Vec::new();
        }
        let (settings, mut gaps) = (&scope.settings.contests[contest], self.accounts);
        let is_paper_given = !settings.assumed.contains(&Assumption::BallotPaper) && !settings.second_round;
        for (ballot, options) in self.papers {
            let all = options.iter().filter_map(|option| option.votes).sum::<u128>().max(1);
            for (OptionFigures { votes, gap }, option) in options.into_iter().zip(scope.ballot_paper(contest, ballot)) {
                let Some((size, row, station)) = gap else { continue };
                let is_expected = match votes {
                    _ if size == u128::MAX => true,
                    Some(votes) => votes.saturating_mul(size) >= MIN_EXPECTED_VOTES * all,
                    None => is_paper_given && !matches!(option.role, Role::Yes | Role::No),
                };
                if is_expected && option.role != Role::Withdrawn {
                    gaps.push((row, station, option.id.to_string()));
                }
            }
        }
        gaps
    }
}
