//! The constituencies of a contest, or the regions of the Senate, as a table with a row for each.

use saylau_record::record::Record;
use saylau_tally::count::Account;
use saylau_tally::election::{Constituency, Contest, ContestKind};
use saylau_tally::law::ContestResult;
use saylau_tally::outcome::{Determination, Outcome};
use saylau_words::{Values, Words, numbers, wording};

use crate::terminal::table::{self, Align};
use crate::terminal::votes::Round;
use crate::view::{contest, standing, titles};

/// More constituencies than this are counted by their outcomes, unless all are asked for. The Senate has no more regions.
const LISTED: usize = 20;

pub(super) fn are_listed(result: &ContestResult, all: bool) -> bool {
    all || result.determinations.len() <= LISTED
}

/// The table, with `title` in its corner or, if that is too narrow, above it.
pub(super) fn lines(
    record: &Record,
    (contest, result): (&Contest, &ContestResult),
    title: String,
    all: bool,
    words: &Words,
) -> Vec<String> {
    if !are_listed(result, all) {
        let counted = [format!("  {}", contest::tally(record, contest, result, words))];
        let waiting = result.determinations.iter().filter(|one| contest::is_waiting(record, contest, one));
        let waiting: Vec<&str> = waiting
            .filter_map(|one| Some(contest.constituency(&one.constituency)?.name.get(words.language())))
            .collect();
        let waiting =
            (!waiting.is_empty()).then(|| format!("  {}: {}", words.plain("section-waiting"), waiting.join(", ")));
        return Some(title).filter(|title| !title.is_empty()).into_iter().chain(counted).chain(waiting).collect();
    }
    let row = |one: &Determination| {
        let name = contest.constituency(&one.constituency).map(|paper| titles::constituency(paper, words));
        let round = Round::new(record, contest, one, words);
        let number = |number: Option<u64>| number.map(|number| numbers::whole(number, words.language()));
        let figures = round.as_ref().map(|round| {
            let account = |account| number(round.count.account(account));
            [account(Account::OnList), number(round.ballots()), account(Account::Invalid), round.turnout()]
        });
        let outcome = round.and_then(|round| in_short(&round, contest.constituency(&one.constituency)?, words));
        let outcome = outcome.unwrap_or_else(|| standing::outcome(record, contest, one, words));
        let figures = figures.unwrap_or_default().map(Option::unwrap_or_default);
        [format!("  {}", name.unwrap_or_default())].into_iter().chain(figures).chain([outcome]).collect()
    };
    let mut rows: Vec<Vec<String>> = result.determinations.iter().map(row).collect();
    let voters = if contest.kind == ContestKind::Senate { "text-electors" } else { "text-voters" };
    let heading = |(key, column): (&str, usize)| {
        if rows.iter().any(|row| !row[column].is_empty()) { words.plain(key) } else { String::new() }
    };
    let headings = [voters, "text-ballots", "text-spoilt", "column-turnout"].into_iter().zip(1..).map(heading);
    let fits = rows.iter().any(|row| row[0].chars().count() + 2 >= title.chars().count());
    let (above, corner) = if fits { (String::new(), title) } else { (title, String::new()) };
    let head: Vec<String> = [corner].into_iter().chain(headings).collect();
    rows.insert(0, head);
    let columns = [Align::Left, Align::Right, Align::Right, Align::Right, Align::Right, Align::Left];
    let share = result.determinations.iter().find_map(|one| contest::required_share(contest, one, false, words));
    let needed = share.filter(|_| !contest.is_of_lists());
    let needed = needed.map(|share| words.say("text-each-needed", &Values::default().text("bar", share)));
    [above].into_iter().chain(table::lines(&rows, &columns)).chain(needed).filter(|line| !line.is_empty()).collect()
}

/// The usual outcomes with their votes, and how many were needed; nothing for the others, which take their whole sentence.
fn in_short(round: &Round, paper: &Constituency, words: &Words) -> Option<String> {
    let Round { of, names, .. } = round;
    if !round.is_whole || !of.rounds.is_empty() || names.are_answers() || wording::is_won_by_lot(of) {
        return None;
    }
    let with_votes = |id| Some(format!("{} {}", names.option(id), numbers::whole(round.votes(id)?, words.language())));
    let (said, least) = match &of.outcome {
        Outcome::Figures => {
            (paper.options.iter().map(|one| with_votes(&one.id)).collect::<Option<Vec<_>>>()?.join(", "), None)
        }
        Outcome::Elected { elected } if elected.len() == 1 => {
            let values = Values::default().text("option", names.option(&elected[0]));
            (words.say("text-elected", &values.number("votes", round.votes(&elected[0])?, words)), round.least())
        }
        Outcome::Runoff { between } => {
            let options = between.iter().map(with_votes).collect::<Option<Vec<_>>>()?.join(", ");
            (words.say("text-runoff", &Values::default().text("options", options)), round.least())
        }
        Outcome::NotValid => {
            let missed = of.steps.last().filter(|step| step.key == "quorum-missed")?.comparison?;
            (words.plain("text-no-quorum"), missed.bar.least(missed.whole))
        }
        _ => return None,
    };
    Some(match least {
        Some(least) => words.say("text-needed", &Values::default().text("said", said).number("least", least, words)),
        None => said,
    })
}
