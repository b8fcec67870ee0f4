//! Renders a table with a row for each constituency of a contest, or each region of a Senate election.

use saylau_i18n::{Words, key, tr, wording};
use saylau_record::record::Record;
use saylau_tally::count::Account;
use saylau_tally::election::{Contest, ContestKind};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, Outcome, StepKey};

use crate::terminal::table::{self, Align};
use crate::terminal::votes::Round;
use crate::view::abstentions::Abstentions;
use crate::view::{contest, standing, titles};

/// The maximum number of constituencies listed by default. Above it, only their outcomes are tallied. It is enough for
/// all regions of the Senate.
const MAX_LISTED: usize = 20;

pub(super) fn are_listed(result: &ContestResult, all: bool) -> bool {
    all || result.determinations.len() <= MAX_LISTED
}

/// Renders the table. `title` goes in the top left cell if it fits, and above the table otherwise.
pub(super) fn lines(
    record: &Record,
    (contest, result): (&Contest, &ContestResult),
    title: String,
    all: bool,
    words: &Words,
) -> Vec<String> {
    if !are_listed(result, all) {
        let counted = [format!("  {}", contest::tally(record, contest, result, words))];
        let waiting =
            result.determinations.iter().filter(|determination| contest::is_waiting(record, contest, determination));
        let waiting: Vec<&str> = waiting
            .filter_map(|determination| {
                Some(contest.constituency(&determination.constituency)?.name.get(words.language()))
            })
            .collect();
        let waiting =
            (!waiting.is_empty()).then(|| format!("  {}: {}", tr!(words, "section-waiting"), waiting.join(", ")));
        return Some(title).filter(|title| !title.is_empty()).into_iter().chain(counted).chain(waiting).collect();
    }
    let row = |determination: &Determination| {
        let name = contest.constituency(&determination.constituency).map(|paper| titles::constituency(paper, words));
        let round = Round::new(record, contest, determination, words);
        let number = |number: Option<u64>| number.map(|number| words.votes(number));
        let figures = round.as_ref().map(|round| {
            let [abstained, spoilt] = round.without_vote().map(|(_, figure)| number(figure));
            [number(round.count.account(Account::OnList)), number(round.ballots()), abstained, spoilt, round.turnout()]
        });
        let outcome = round.and_then(|round| short_outcome(&round, words));
        let outcome = outcome.unwrap_or_else(|| standing::outcome(record, contest, determination, words));
        let figures = figures.unwrap_or_default().map(Option::unwrap_or_default);
        [format!("  {}", name.unwrap_or_default())].into_iter().chain(figures).chain([outcome]).collect()
    };
    let mut rows: Vec<Vec<String>> = result.determinations.iter().map(row).collect();
    let voters = if contest.kind == ContestKind::Senate { key!("text-electors") } else { key!("text-voters") };
    let heading = |(key, column): (&str, usize)| {
        if rows.iter().any(|row| !row[column].is_empty()) { words.message(key) } else { String::new() }
    };
    let has_merged = Abstentions::new(&record.mappings, &contest.id) == Abstentions::AmongInvalid;
    let spoilt = if has_merged { key!("text-spoilt-or-abstained") } else { key!("text-spoilt") };
    let headings = [voters, key!("text-ballots"), key!("text-abstained"), spoilt, key!("text-turnout")]
        .into_iter()
        .zip(1..)
        .map(heading);
    let fits = rows.iter().any(|row| row[0].chars().count() + 2 >= title.chars().count());
    let (above, corner) = if fits { (String::new(), title) } else { (title, String::new()) };
    let head: Vec<String> = [corner].into_iter().chain(headings).collect();
    rows.insert(0, head);
    let columns = [Align::Left, Align::Right, Align::Right, Align::Right, Align::Right, Align::Right, Align::Left];
    let share = result
        .determinations
        .iter()
        .find_map(|determination| contest::required_share(contest, determination, false, words));
    let needed = if contest.is_of_lists() { None } else { share };
    let needed = needed.map(|share| tr!(words, "text-each-needed", bar = share));
    [above].into_iter().chain(table::lines(&rows, &columns)).chain(needed).filter(|line| !line.is_empty()).collect()
}

/// Summarises a common outcome with its votes and the number needed. Returns `None` for outcomes that need a full
/// sentence.
fn short_outcome(round: &Round, words: &Words) -> Option<String> {
    let Round { paper, determination, names, .. } = round;
    if !round.is_complete
        || !determination.rounds.is_empty()
        || names.are_answers()
        || !determination.refusals().is_empty()
        || wording::is_won_by_lot(determination)
        || crate::view::rounds::is_unopposed(determination)
    {
        return None;
    }
    let with_votes = |id| Some(format!("{} {}", names.option(id), words.votes(round.votes(id)?)));
    let (summary, least) = match &determination.outcome {
        Outcome::Figures => {
            (paper.options.iter().map(|option| with_votes(&option.id)).collect::<Option<Vec<_>>>()?.join(", "), None)
        }
        Outcome::Elected { elected } if elected.len() == 1 => {
            let (option, votes) = (names.option(&elected[0]), round.votes(&elected[0])?);
            (tr!(words, "text-elected", option, votes), round.votes_needed())
        }
        Outcome::Runoff { between } => {
            let options = between.iter().map(with_votes).collect::<Option<Vec<_>>>()?.join(", ");
            (tr!(words, "text-runoff", options), round.votes_needed())
        }
        Outcome::NotValid => {
            let missed = determination.steps.last().filter(|step| step.key == StepKey::QuorumMissed)?.comparison?;
            (tr!(words, "text-no-quorum"), missed.bar.least(missed.whole))
        }
        _ => return None,
    };
    Some(match least {
        Some(least) => tr!(words, "text-needed", said = summary, least),
        None => summary,
    })
}
