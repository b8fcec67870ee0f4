//! Matches a lower commission's ballot papers to those of the combined election. Each commission defines its election
//! independently, so options are matched by name rather than by identifier or position.

use std::collections::BTreeMap;

use saylau_i18n::message::msg;
use saylau_ingest::lower_commissions::Paper;
use saylau_manifest::{PartSettings, Settings};
use saylau_record::tables::option_columns::OptionColumns;
use saylau_tally::count::Account;
use saylau_tally::election::{BallotOption, Constituency, Contest, ContestKind, Role};
use saylau_tally::finding::{Code, Finding};

use super::PartResult;
use crate::contests::{is_second_round, option_name};

/// Returns `true` if two contests elect the same kind of office under the same rule.
pub(crate) fn is_same_vote(first: &Contest, second: &Contest) -> bool {
    let is_same_kind = match (&first.kind, &second.kind) {
        // The other fields of these variants only affect the commission that determines the outcome.
        (ContestKind::Referendum { .. }, ContestKind::Referendum { .. }) => true,
        (ContestKind::Maslikhat { .. }, ContestKind::Maslikhat { .. }) => first.is_of_lists() == second.is_of_lists(),
        (first, second) => first == second,
    };
    is_same_kind && (first.votes_each, first.ranked) == (second.votes_each, second.ranked)
}

/// Returns `true` if an option is identified by its role rather than by its wording on the ballot paper.
pub(crate) fn is_unnamed(option: &BallotOption) -> bool {
    !matches!(option.role, Role::Contender | Role::Withdrawn)
}

/// Matches all ballot papers of a result. Returns a finding if one does not belong to this election.
pub(super) fn match_papers(
    received: &PartResult,
    part: &PartSettings,
    settings: &Settings,
) -> Result<Vec<Paper>, Box<Finding>> {
    let (contests, columns) = (&received.record.election.contests, OptionColumns::new(&received.record));
    let mut papers = Vec::new();
    for part_contest in contests {
        let contest = match_contest(received, part_contest, part, settings)?;
        let constituencies = &settings.election.contests[contest].constituencies;
        for paper in &part_contest.constituencies {
            let constituency = constituencies
                .position(part.local_name(paper.id.as_str()))
                .ok_or_else(|| unknown_value(received, "constituencies", paper.id.as_str()))?;
            let (target, count) =
                (&constituencies[constituency], received.record.count_of(&part_contest.id, &paper.id));
            if let Some((local, remote)) = target.seats.zip(paper.seats).filter(|(local, remote)| local != remote) {
                return Err(received.mismatch(Code::BelowOtherElection, "seats", local, remote));
            }
            let (mut found, mut options) = (vec![None; target.options.len()], BTreeMap::new());
            let lines = columns.paper(&part_contest.id, &paper.id).unwrap_or_default();
            for (index, (option, line)) in paper.options.iter().zip(lines).enumerate() {
                match match_option(option, target, part).filter(|local| found[*local].is_none()) {
                    Some(local) => {
                        found[local] = Some(columns.width() - line.column);
                        options.insert(option.id.clone(), target.options[local].id.clone());
                    }
                    None if count.is_none_or(|count| count.votes[index] == 0) => {}
                    None => return Err(unknown_value(received, "options", option_name(option))),
                }
            }
            papers.push(Paper {
                source_ids: (part_contest.id.clone(), paper.id.clone()),
                contest,
                constituency,
                columns: found,
                options,
                entitled: paper.entitled,
                on_list: count.and_then(|count| count.account(Account::OnList)),
                assumes_no_invalid: received.assumes_no_invalid(part_contest),
            });
        }
    }
    Ok(papers)
}

pub(super) fn unknown_value(received: &PartResult, field: &str, found: &str) -> Box<Finding> {
    received.mismatch(Code::BelowOtherElection, field, msg!("expected-same-election"), found)
}

fn match_contest(
    received: &PartResult,
    part_contest: &Contest,
    part: &PartSettings,
    settings: &Settings,
) -> Result<usize, Box<Finding>> {
    let (election, id) = (&settings.election, part_contest.id.as_str());
    let id = part.contests.get(id).map_or(id, String::as_str);
    let index = election.contests.iter().position(|target| target.id.as_str() == id);
    let day = index.and_then(|index| settings.contests[index].date).unwrap_or(election.date);
    if day != received.day(part_contest) {
        return Err(received.mismatch(Code::BelowOtherElection, "date", day, received.day(part_contest)));
    }
    // A commission may have counted the runoff as a standalone contest, in which case the date identifies it.
    let is_same_round =
        |target: &Contest| is_second_round(target) == is_second_round(part_contest) || day > election.date;
    index
        .filter(|index| {
            is_same_vote(&election.contests[*index], part_contest) && is_same_round(&election.contests[*index])
        })
        .ok_or_else(|| {
            received.mismatch(Code::BelowOtherElection, "contests", msg!("expected-same-kind"), msg!("found-another"))
        })
}

fn match_option(part_option: &BallotOption, paper: &Constituency, part: &PartSettings) -> Option<usize> {
    let name = part.local_name(option_name(part_option));
    let is_match = |target: &BallotOption| {
        if is_unnamed(part_option) { target.role == part_option.role } else { option_name(target) == name }
    };
    let candidates: Vec<usize> = (0..paper.options.len()).filter(|index| is_match(&paper.options[*index])).collect();
    // Options with the same name are distinguished by identifier.
    candidates.iter().copied().find(|index| candidates.len() == 1 || paper.options[*index].id == part_option.id)
}
