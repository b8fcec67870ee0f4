//! Chooses the first or the last of a voter's responses by their times.

use saylau_sources::form::Times;

use super::readers::source_rows::NumberedBallot;

/// A response, with the index of its file and that file's column of times.
pub(super) struct Response<'a> {
    pub ballot: &'a NumberedBallot,
    pub file: usize,
    pub times: Times,
}

/// Returns the index of the earliest or else the latest response, or `None` if the times do not show which it is.
pub(super) fn choose(responses: &[Response], is_latest: bool) -> Option<usize> {
    let by = |is_day_first: bool| {
        let key = |Response { ballot, times, .. }: &Response| {
            let line = i128::from(ballot.origin.place.line);
            let moment = ballot.moments?[usize::from(!times.day_first.unwrap_or(is_day_first))];
            Some((moment, if times.newest_first { -line } else { line }))
        };
        let keys: Vec<(i64, i128)> = responses.iter().map(key).collect::<Option<_>>()?;
        let indices = 0..keys.len();
        let chosen = if is_latest { indices.max_by_key(|at| keys[*at]) } else { indices.min_by_key(|at| keys[*at]) }?;
        let marks = |at: usize| responses[at].ballot.entered.iter().map(|(_, mark)| mark);
        let is_rival = |at: usize| {
            keys[at].0 == keys[chosen].0 && responses[at].file != responses[chosen].file && marks(at).ne(marks(chosen))
        };
        (!(0..keys.len()).any(is_rival)).then_some(chosen)
    };
    // All exports of one form write their dates alike.
    if let Some(is_day_first) = responses.iter().find_map(|response| response.times.day_first) {
        return by(is_day_first);
    }
    by(true).filter(|chosen| by(false) == Some(*chosen))
}
