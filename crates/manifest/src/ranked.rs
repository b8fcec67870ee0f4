//! Validates contests that count ranked ballots in rounds.

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::election::{Contest, Role};

use super::ElectionFile;
use super::format::{ContestFormat, ElectionFormat};
use super::values::OptionalKey;

/// Rejects settings that a ranked count would have to ignore. Does nothing for other contests.
pub(super) fn check(
    file: &ElectionFile,
    contest: &Contest,
    format: &ContestFormat,
    election: &ElectionFormat,
) -> Result<(), Error> {
    if contest.ranked_reading().is_none() {
        return Ok(());
    }
    let in_source = election.source.iter().any(|source| source.sets_ranks_for(contest.id.as_str()));
    let keys = [
        ("ranks", format.ranks.span().or_else(|| in_source.then(|| format.id.span()))),
        ("votes_each", format.votes_each.span()),
        ("follows", format.follows.span()),
    ];
    if let Some((key, span)) = keys.into_iter().find_map(|(key, span)| Some((key, span?))) {
        return Err(file.error_at(span, msg!("key-unused-in-ranked", key)).help(msg!("hint-remove-or-change-rule")));
    }
    let parts = election.part.span().or_else(|| election.below.first().map(|below| below.result.span()));
    if let Some(span) = parts {
        return Err(file.error_at(span, msg!("ranked-from-parts")).help(msg!("hint-ranked-single-manifest")));
    }
    let mut options = format.constituency.iter().flat_map(|constituency| &constituency.option).chain(&format.option);
    match options.find(|option| option.role == Role::AgainstAll) {
        Some(option) => Err(file.invalid(&option.id, msg!("ranked-against-all")).help(msg!("hint-remove-role"))),
        None => Ok(()),
    }
}
