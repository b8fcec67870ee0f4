//! Finds ballots that describe the candidate in several columns: by the parts of a name, or by name and party.

use saylau_columns::words::Word;
use saylau_draft::words::{count_distinct, is_all, suggested_role};
use saylau_statement::Role;

use super::columns::Sample;
use crate::propose::BallotContext;

/// A person on fewer rows than this, on average, may be a voter.
const BALLOTS_PER_CANDIDATE: usize = 2;

/// The columns of a candidate's name.
pub(super) struct Nominee {
    choice: usize,
    other_parts: Vec<usize>,
}

impl Nominee {
    /// `None` unless the same few people recur, and no other column can hold a vote.
    pub(super) fn find(sample: &Sample, asking: &BallotContext) -> Option<Self> {
        let choices = asking.choices;
        let elects_people =
            choices.decides() && !(choices.answers() || asking.elects_lists() || asking.has_two_votes());
        if !elects_people || choices.describe_votes() {
            return None;
        }
        let header = |at: &usize| sample.columns[*at].heading.text.as_str();
        let open =
            (0..sample.columns.len()).filter(|at| !sample.columns[*at].is_told && sample.columns[*at].filled > 0);
        let surname = open.clone().find(|at| is_all(header(at), "surname"));
        let choice = surname.or_else(|| open.clone().find(|at| Word::Called.is(header(at))))?;
        let (mut parts, rest): (Vec<_>, Vec<_>) =
            open.partition(|at| *at == choice || (surname.is_some() && is_all(header(at), "given-name")));
        let distinct_with = |columns: &[usize]| {
            let rows = sample.rows.iter().filter(|row| columns.iter().chain([&choice]).all(|at| !row[*at].is_empty()));
            count_distinct(rows.map(|row| parts.iter().chain(columns).map(|at| &row[*at]).collect::<Vec<_>>()))
        };
        let is_attribute = |at: &usize| distinct_with(&[*at]) <= distinct_with(&[]);
        // A voter recurs too, but only once for each office.
        let is_contest = |at: &usize| suggested_role(header(at)) == Some(Role::Contest) || is_all(header(at), "role");
        let people = distinct_with(&rest.iter().copied().filter(is_contest).collect::<Vec<_>>());
        let has_no_vote = |at: &usize| match suggested_role(header(at)) {
            Some(Role::Party) => is_attribute(at),
            Some(Role::Choice) => sample.columns[*at].has_figures() && is_attribute(at),
            Some(Role::Rank) => false,
            Some(_) => true,
            None => is_contest(at) || header(at).contains(['№', '#']),
        };
        let has_party = rest.iter().any(|at| suggested_role(header(at)) == Some(Role::Party));
        let fits = (parts.len() > 1 || has_party)
            && BALLOTS_PER_CANDIDATE * people <= sample.rows.len()
            && rest.iter().all(has_no_vote);
        parts.retain(|at| *at != choice);
        fits.then_some(Self { choice, other_parts: parts })
    }

    pub(super) fn role(&self, at: usize) -> Option<Role> {
        (at == self.choice).then_some(Role::Choice).or(self.other_parts.contains(&at).then_some(Role::Beside))
    }
}
