//! Queries on contests and their ballot papers.

use saylau_i18n::message::Message;
use saylau_ingest::Loaded;
use saylau_tally::count::StationCount;
use saylau_tally::election::{BallotOption, Constituency, Contest, Role, Round};
use saylau_tally::text::{Id, Language};

use crate::names::{names_match, quoted_names, unused_name};

pub(crate) fn is_second_round(contest: &Contest) -> bool {
    contest.round != Round::First
}

/// Returns `true` if the contest's constituency is the whole nation.
pub(crate) fn is_nationwide(contest: &Contest) -> bool {
    contest.constituency(&Id::nation()).is_some()
}

/// Returns the ID of the contest that `contest` follows, or its own ID if it does not follow another.
pub(crate) fn first_round_id(contest: &Contest) -> &Id {
    contest.first_round().unwrap_or(&contest.id)
}

/// Returns the contests that follow the contest `first`.
pub(crate) fn runoffs_of<'c>(contests: &'c [Contest], first: &Id) -> impl Iterator<Item = &'c Contest> {
    contests.iter().filter(move |contest| contest.first_round() == Some(first))
}

/// Returns an ID based on `name` that none of `contests` has.
pub(crate) fn unused_contest_id(name: &str, contests: &[Contest]) -> String {
    unused_name(name, |id| contests.iter().all(|contest| contest.id.as_str() != id))
}

/// Returns `true` if the contest has several constituencies.
pub(crate) fn is_divided(contest: &Contest) -> bool {
    contest.constituencies.len() > 1
}

/// Returns the ballot papers of all `contests`.
pub(crate) fn all_papers(contests: &[Contest]) -> impl Iterator<Item = &Constituency> {
    contests.iter().flat_map(|contest| &contest.constituencies)
}

/// Lists the constituencies of `contest` for a message.
pub(crate) fn constituency_names(contest: &Contest) -> Message {
    quoted_names(contest.constituencies.iter().map(|paper| &paper.id))
}

/// Returns the options on all ballot papers of `contest`.
pub(crate) fn all_options(contest: &Contest) -> impl Iterator<Item = &BallotOption> {
    contest.constituencies.iter().flat_map(|paper| &paper.options)
}

/// Returns the English name of `option`.
pub(crate) fn option_name(option: &BallotOption) -> &str {
    option.name.get(Language::English)
}

/// Returns `true` if `option` is a candidate or list whose name is on `paper`.
pub(crate) fn has_name(paper: &Constituency, option: &BallotOption) -> bool {
    option.role == Role::Contender
        && paper.options.iter().any(|other| names_match(option_name(other), option_name(option)))
}

/// Returns `true` if every candidate or list among `options` is on `paper`.
pub(crate) fn has_all_candidates<'o>(
    paper: &Constituency,
    options: impl IntoIterator<Item = &'o BallotOption>,
) -> bool {
    options.into_iter().all(|option| option.role != Role::Contender || has_name(paper, option))
}

/// Returns `true` if any candidate or list of `other` is on `paper`.
pub(crate) fn shares_candidates(paper: &Constituency, other: &Constituency) -> bool {
    other.options.iter().any(|option| has_name(paper, option))
}

/// Returns `true` if any candidate or list of `other` is on a ballot paper of `contest`.
pub(crate) fn contests_share_candidates(contest: &Contest, other: &Contest) -> bool {
    contest.constituencies.iter().any(|paper| all_options(other).any(|option| has_name(paper, option)))
}

/// Returns the stations that are counted in `contest`.
pub(crate) fn counted_stations<'l>(loaded: &'l Loaded, contest: &Id) -> &'l [StationCount] {
    loaded.counts.iter().find(|count| count.contest == *contest).map_or(&[], |count| &count.stations)
}
