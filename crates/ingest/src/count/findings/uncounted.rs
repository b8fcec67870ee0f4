//! Reports numeric columns that no source counts, since an ignored figure could decide the election.

use std::collections::BTreeSet;

use saylau_manifest::Settings;
use saylau_tally::count::{ContestCount, ContestSums};
use saylau_tally::election::{Contest, ContestKind, Election, FilledBy};
use saylau_tally::finding::{Code, Finding, Place, Severity};
use saylau_tally::rules::CustomRule;
use saylau_tally::text::Id;

use super::FindingExt;
use crate::count::readers::unused::UnusedColumnSet;

/// The maximum number of headers listed in a finding.
const MAX_LISTED_HEADERS: usize = 20;

/// Reports the unused columns of each set of similar files, and warns about those that may contain votes. The finding
/// blocks certification if those votes could change the winner.
pub(crate) fn findings(
    unused: &[UnusedColumnSet],
    settings: &Settings,
    election: &Election,
    counts: &[ContestCount],
) -> Vec<Finding> {
    // A commission accepts this note to confirm that the columns are not votes.
    let explained = settings.acceptances.iter().any(|(_, acceptance)| acceptance.code == Code::ColumnsUnused);
    let mut findings = Vec::new();
    for files in unused {
        let names: Vec<&str> = files.columns.keys().map(|(_, name)| name.as_str()).collect();
        findings.push(finding(
            if files.is_transposed { Code::LinesUnused } else { Code::ColumnsUnused },
            Severity::Note,
            files,
            &names,
        ));
        let may_be_votes = files.columns.iter().filter_map(|(column, votes)| Some((column, votes.as_ref()?)));
        let may_be_votes: Vec<_> = may_be_votes.filter(|(_, votes)| !votes.is_empty() && !explained).collect();
        if may_be_votes.is_empty() {
            continue;
        }
        let sums: Vec<_> = counts.iter().map(ContestCount::sums).collect();
        let is_decisive = may_be_votes.iter().flat_map(|(_, votes)| *votes).any(|((contest, constituency), votes)| {
            let sums = sums[*contest].as_ref();
            sums.is_ok_and(|sums| could_change_winner(&election.contests[*contest], constituency, sums, *votes))
        });
        let severity = if is_decisive { Severity::Blocking } else { Severity::Warning };
        let positions: BTreeSet<usize> = may_be_votes.iter().map(|((position, _), _)| position + 1).collect();
        let names: Vec<&str> = may_be_votes.iter().map(|((_, name), _)| name.as_str()).collect();
        let choices = files.with_choices(&positions);
        let finding = finding(Code::ColumnsMayBeVotes, severity, files, &names);
        let listed = positions.iter().map(usize::to_string).collect::<Vec<_>>().join(", ");
        let finding = finding.with_text("positions", listed);
        findings.push(finding.with_text("choices", format_ranges(&choices)));
    }
    findings
}

fn finding(code: Code, severity: Severity, files: &UnusedColumnSet, names: &[&str]) -> Finding {
    let mut listed = names.iter().take(MAX_LISTED_HEADERS).copied().collect::<Vec<_>>().join(", ");
    if names.len() > MAX_LISTED_HEADERS {
        listed.push_str(", …");
    }
    let place = Place { file: files.first.to_owned(), line: 1, column: None };
    Finding::new(code, severity).at(place).with_text("columns", listed).with("files", files.files)
}

/// Formats positions as ranges in command-line syntax: `2-5,7`.
fn format_ranges(positions: &BTreeSet<usize>) -> String {
    let positions: Vec<usize> = positions.iter().copied().collect();
    let run = |run: &[usize]| match run {
        [first, .., last] => format!("{first}-{last}"),
        _ => run[0].to_string(),
    };
    positions.chunk_by(|previous, next| previous + 1 == *next).map(run).collect::<Vec<_>>().join(",")
}

/// Returns `true` if `votes` for a candidate missing from the ballot paper could change who wins a constituency.
fn could_change_winner(contest: &Contest, constituency: &Id, sums: &ContestSums, votes: u64) -> bool {
    if votes == 0 {
        return false;
    }
    let Some(count) = sums.constituencies.get(constituency) else { return false };
    let mut all: Vec<u128> = count.votes.iter().map(|votes| u128::from(*votes)).collect();
    all.sort_unstable_by(|a, b| b.cmp(a));
    let place = |place: usize| all.get(place).copied().unwrap_or_default();
    let (votes, cast) = (u128::from(votes), all.iter().sum::<u128>());
    match &contest.kind {
        // Every vote affects the threshold and the quota.
        ContestKind::MajilisList
        | ContestKind::Maslikhat { by: Some(FilledBy::Lists), .. }
        | ContestKind::Custom(CustomRule::PartyList { .. }) => true,
        ContestKind::Custom(CustomRule::Count) => votes >= place(0),
        ContestKind::Custom(CustomRule::Plurality { seats }) => {
            votes >= place(usize::try_from(*seats).unwrap_or(usize::MAX).saturating_sub(1))
        }
        // The leader loses the majority, or the missing candidate reaches the second round.
        _ if place(0) * 2 > cast => place(0) * 2 <= cast + votes,
        _ => votes >= place(1),
    }
}
