//! Queries on a record that several views need.

use saylau_i18n::Words;
use saylau_record::record::Record;
use saylau_tally::election::{Constituency, Contest, Election};
use saylau_tally::finding::Finding;
use saylau_tally::law::ContestResult;
use saylau_tally::mapping::weight_decimals;
use saylau_tally::outcome::Determination;
use saylau_tally::text::{Id, Language};

/// Returns each contest with its result.
pub(crate) fn results(record: &Record) -> impl Iterator<Item = (&Contest, &ContestResult)> {
    record.results.iter().filter_map(|result| Some((record.election.contest(&result.contest)?, result)))
}

/// Returns the determinations of all contests.
pub(crate) fn determinations(record: &Record) -> impl Iterator<Item = &Determination> {
    record.results.iter().flat_map(|result| &result.determinations)
}

/// Returns `true` if there are several outcomes, so that each has to name its place.
pub(crate) fn has_several_outcomes(record: &Record) -> bool {
    determinations(record).nth(1).is_some()
}

/// Finds the determination of a constituency in `results`.
pub(crate) fn determination<'r>(
    results: &'r [ContestResult],
    contest: &Id,
    constituency: &Id,
) -> Option<&'r Determination> {
    let result = results.iter().find(|result| result.contest == *contest)?;
    result.determinations.iter().find(|entry| entry.constituency == *constituency)
}

/// Returns the findings that the record lists in full.
pub(crate) fn findings(record: &Record) -> impl Iterator<Item = &Finding> {
    record.findings.listed.iter().map(|listed| &listed.finding)
}

/// Returns the number of contests that are not runoffs.
pub(crate) fn first_round_count(election: &Election) -> usize {
    election.contests.iter().filter(|contest| contest.first_round().is_none()).count()
}

/// Finds the ballot paper of a contest in a constituency.
pub(crate) fn paper<'e>(election: &'e Election, contest: &Id, constituency: &Id) -> Option<&'e Constituency> {
    election.contest(contest)?.constituency(constituency)
}

/// Returns the index of an option on a ballot paper.
pub(crate) fn option_index(paper: &Constituency, id: &Id) -> Option<usize> {
    paper.options.iter().position(|option| option.id == *id)
}

/// Returns the determinations of the constituencies in which all stations have reported.
pub(crate) fn fully_counted<'r>(
    record: &'r Record,
    result: &'r ContestResult,
) -> impl Iterator<Item = &'r Determination> {
    result.determinations.iter().filter(|entry| record.progress_in(&result.contest, &entry.constituency).is_none())
}

/// Returns the messages of `language`, which write the votes of `record` as its weights were written, and
/// word its outcomes as a what-if if it is one.
pub(crate) fn words(record: &Record, language: Language) -> Words {
    Words::new(language).with_decimals(weight_decimals(&record.mappings)).for_what_if(record.is_what_if())
}
