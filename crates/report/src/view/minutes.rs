//! The paragraph for the minutes of a meeting: who took part, and the votes and outcome of each question.

use saylau_i18n::wording::Names;
use saylau_i18n::{Words, tr};
use saylau_record::record::Record;
use saylau_tally::count::Count;
use saylau_tally::election::Contest;
use saylau_tally::mapping::Layout;
use saylau_tally::outcome::Determination;
use saylau_tally::text::{Language, visible};

use crate::view::abstentions::Abstentions;
use crate::view::contest::ballot_order;
use crate::view::quorum::Quorum;
use crate::view::{accounts, lookup, rounds, standing, titles};

/// The most contests that a meeting's headline and minutes list.
const MAX_QUESTIONS: usize = 30;

/// Returns `true` if several questions were decided by their own rules, from ballots that were cast in one place.
pub(crate) fn is_meeting(record: &Record) -> bool {
    let is_undivided =
        |contest: &Contest| contest.constituencies.len() == 1 && accounts::contest_total(record, contest).stations == 1;
    (2..=MAX_QUESTIONS).contains(&lookup::first_round_count(&record.election))
        && record.is_all_custom()
        && record.mappings.iter().all(|mapping| matches!(mapping.layout, Layout::Choice | Layout::Marks | Layout::Cvr))
        && record.election.contests.iter().all(is_undivided)
}

/// Returns the sentences for the minutes, or `None` unless `record` is the final result of a meeting.
pub fn minutes(record: &Record, language: Language) -> Option<Vec<String>> {
    if record.provisional || !is_meeting(record) {
        return None;
    }
    let words = &lookup::words(record, language);
    let mut items = Vec::new();
    for (contest, result) in lookup::results(record) {
        let determination = result.determinations.first()?;
        let count = record.count_of(&contest.id, &determination.constituency)?;
        let names = Names::new(&record.election, &contest.id, &determination.constituency, words);
        let attendance = match Quorum::new(determination, &names, words) {
            Some(quorum) => quorum.said,
            None => tr!(words, "minutes-ballots", ballots = accounts::ballots_cast(contest, count)?),
        };
        let (title, votes) =
            (titles::contest(&record.election, contest, words), votes(record, contest, determination, count, words)?);
        items.push((
            attendance,
            tr!(words, "minutes-item", title, votes),
            standing::outcome(record, contest, determination, words),
        ));
    }
    let shared = items[0].0.clone();
    let is_shared = 2 * items.iter().filter(|(attendance, ..)| *attendance == shared).count() > items.len();
    let held = tr!(words, "minutes-held", date = rounds::format_dates(record, words));
    let mut lines = vec![if is_shared { format!("{held} {shared}") } else { held }];
    for ((attendance, votes, outcome), number) in items.into_iter().zip(1..) {
        let own = if is_shared && attendance == shared { String::new() } else { format!(" {attendance}") };
        lines.push(visible(&format!("{number}. {votes}{own} {outcome}")).into_owned());
    }
    Some(lines)
}

/// Lists the votes of each option, then the abstentions and the spoilt ballots if there are any.
fn votes(
    record: &Record,
    contest: &Contest,
    determination: &Determination,
    count: &Count,
    words: &Words,
) -> Option<String> {
    let paper = contest.constituency(&determination.constituency)?;
    let options = ballot_order(paper, count)
        .into_iter()
        .map(|index| (words.translate(&paper.options[index].name), count.votes[index]));
    let others = Abstentions::new(&record.mappings, &contest.id).short_rows(count).into_iter();
    let others = others.filter_map(|(label, number)| {
        Some((words.message(&format!("text-{label}")).to_lowercase(), number.filter(|number| *number > 0)?))
    });
    let votes: Vec<String> =
        options.chain(others).map(|(name, votes)| format!("{name} — {}", words.votes(votes))).collect();
    let votes = votes.join("; ");
    Some(if contest.ranked_reading().is_some() {
        format!("{votes} ({})", tr!(words, "ranked-first-preferences").to_lowercase())
    } else {
        votes
    })
}
