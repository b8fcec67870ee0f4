//! Derives an election's ballot secrecy policy from `election.toml`.

use std::collections::BTreeSet;

use saylau_manifest::{ElectionFile, Settings};
use saylau_sources::folder::Bytes;
use saylau_tally::count::{Account, ContestCount};
use saylau_tally::election::Election;
use saylau_tally::finding::{Code, Finding, Severity, Source};
use saylau_tally::mapping::{Mapping, has_ballots};
use saylau_tally::secrecy::{HIGHEST_BOUND, LEAST_BALLOTS, Policy, WeightedBallots, Weights, is_custom};

/// The comment with which folders drafted before 0.7.0 begin if an input names voters.
const PRIVATE_MARKER: &[u8] = b"# NOT FOR PUBLISHING";

/// The entry of `confirmed` which says that sums of weights may show how each ballot was cast.
pub(crate) const WEIGHTS_MAY_REVEAL: &str = "weights-reveal";

/// Returns `true` if the single weights of a few ballots are needed, to see what their sums reveal.
pub(crate) fn examines_weights(file: &ElectionFile) -> bool {
    file.extra().confirmed.iter().all(|entry| entry != WEIGHTS_MAY_REVEAL)
}

/// What a count has found out about its ballots, besides their votes.
pub(crate) struct Ballots<'a> {
    pub sources: &'a [Source],
    pub mappings: &'a [Mapping],
    pub weighted: WeightedBallots,
}

/// Returns what a result of the election must hide.
pub(crate) fn policy(
    toml: &Bytes,
    file: &ElectionFile,
    settings: &Settings,
    (election, counts): (&Election, &[ContestCount]),
    mut ballots: Ballots,
) -> Policy {
    let mut forms = settings.sources.iter().filter_map(|source| source.ballots.form.as_ref());
    let personal_files =
        if election.contests.iter().any(is_custom) { ballots.personal_files(counts) } else { BTreeSet::new() };
    if examines_weights(file) {
        ballots.weighted.examine_totals(election, counts);
    } else {
        ballots.weighted.forget_weights();
    }
    Policy {
        together: settings.together.clone(),
        weighted: ballots.weighted,
        names_voters: file.extra().names_voters
            || toml.content.starts_with(PRIVATE_MARKER)
            || forms.any(|form| !form.voter.is_empty())
            || !personal_files.is_empty(),
        personal_files,
        definition_has_digests: !file.extra().originals.is_empty(),
        ..Policy::new(election, counts, settings.min_ballots.as_ref().map(|minimum| *minimum.get_ref()))
    }
}

impl Ballots<'_> {
    /// Returns those of several files of ballots that hold one or two. Such a file is often named after its voter, and
    /// its digest is easily guessed.
    fn personal_files(&self, counts: &[ContestCount]) -> BTreeSet<String> {
        let files: Vec<&Source> = self.sources.iter().filter(|source| has_ballots(source, self.mappings)).collect();
        if files.len() < 2 {
            return BTreeSet::new();
        }
        // A ballot may take several rows, such as one for each rank.
        let ballots = counts.iter().map(|count| self.number_in(count)).max().unwrap_or(0);
        let are_all_personal = (1..=files.len() as u64).contains(&ballots);
        let personal = files.into_iter().filter(|source| are_all_personal || source.rows_read < LEAST_BALLOTS);
        // A file without any rows is nobody's.
        personal.filter(|source| source.rows_read + source.rows_skipped > 0).map(|source| source.path.clone()).collect()
    }

    /// Returns the number of ballots in a contest, whatever their weights.
    fn number_in(&self, count: &ContestCount) -> u64 {
        let ballots = count.stations.iter().map(|row| {
            let weights = self.weighted.get(&count.contest, &row.constituency, &row.station);
            weights.map(Weights::ballots).or(row.count.account(Account::InBoxes)).unwrap_or(0)
        });
        ballots.fold(0, u64::saturating_add)
    }
}

/// Reports that the configured minimum number of ballots exceeds the maximum, which is used instead.
pub(crate) fn check_min_ballots(file: &ElectionFile, settings: &Settings) -> Option<Finding> {
    let minimum = settings.min_ballots.as_ref().filter(|minimum| *minimum.get_ref() > HIGHEST_BOUND)?;
    let finding = Finding::new(Code::BoundTooHigh, Severity::Note).at(file.place(minimum.span()));
    Some(finding.with("bound", *minimum.get_ref()).with("highest", HIGHEST_BOUND))
}
