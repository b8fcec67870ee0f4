//! Checks that votes are counted under the name that stands beside or above them. The sums of a table add up just as well
//! if they are not.

use std::collections::{BTreeMap, BTreeSet};

use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::request::DraftChoices;
use saylau_draft::words::choices::is_personal_name;
use saylau_draft::words::votes::{may_name_vote, names_place};
use saylau_draft::words::{has, quoted_names};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::propose::totals::weights::as_read;
use saylau_guess::state::columns::quoted_values;
use saylau_reading::column::{Column, Kind};
use saylau_reading::letterhead::heads_figures;
use saylau_reading::words::{self, Header, Word};
use saylau_statement::compile::visible;
use saylau_tally::message::say;

pub(super) fn check(taken: &TableReading, choices: &DraftChoices, ledger: &mut Ledger) {
    if !(choices.describe_votes() || taken.table.turned || taken.reading.facts.ballots) {
        check_names_beside(taken, ledger);
        check_names_above(taken, ledger);
    }
}

/// Asks if several columns of votes each follow one of people, and the first of these people are passed over.
fn check_names_beside(taken @ TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    let is_pair = |[names, votes]: &[&Column; 2]| {
        (names.kind, votes.kind) == (Kind::Text, Kind::Figure)
            && matches!(names.header, None | Some(Header::Choice))
            && (heads_figures(&votes.name) || words::speaks_of_votes(&votes.name) || has(&votes.name, "of-lines"))
            && 2 * names.texts.iter().filter(|name| is_personal_name(name)).count() > names.distinct
    };
    let pairs: Vec<_> = table.columns.windows(2).map(|pair| [&pair[0], &pair[1]]).filter(is_pair).collect();
    let roles = &reading.roles;
    let is_chosen = |column: &Column| roles.choices.contains(&column.at);
    let is_misread = if taken.is_wide() {
        // The pairs may only repeat the leaders among the counted columns.
        let others = roles.choices.iter().filter(|at| pairs.iter().all(|[_, votes]| votes.at != **at));
        pairs.len() > 1 && (others.count() < 2 || pairs.iter().all(|[_, votes]| is_chosen(votes)))
    } else {
        // What follows the counted pair may be of an earlier election.
        pairs.split_first().is_some_and(|([first, votes], rest)| {
            !is_chosen(first)
                && (words::speaks_of_votes(&votes.name) || roles.votes.contains(&votes.at))
                && rest.iter().any(|[names, _]| is_chosen(names))
        })
    };
    if is_misread {
        let headers = quoted_names(pairs.iter().map(|[names, _]| names.name.as_str()));
        let advice = say!("If so, head their columns “Candidate 1”, “Votes 1”, “Candidate 2”, “Votes 2”, and so on.");
        let question = say!("Do {headers} name rival candidates, each with their own votes?");
        ledger.ask(Check::WhoseVotes, &open.called(), question, [Answer::advice(advice), as_read(taken)]);
    } else if let [[winners, votes]] = pairs[..]
        && Word::Winner.heads(&winners.name)
        && roles.votes == [votes.at]
        && roles.choices.iter().all(|at| *at > votes.at)
    {
        let own = [Argument::column("choice", winners.at + 1), Argument::column("votes", votes.at + 1)];
        let own = Answer::new(own, say!("the votes are those of {}", quoted_values(winners)));
        ledger.ask(
            Check::WhoseVotes,
            &open.called(),
            say!("Whose votes does “{}” hold?", visible(&votes.name)),
            [own, as_read(taken)],
        );
    }
}

/// Asks if the counted headers recur below several headings, and those are people, or all are in one contest.
fn check_names_above(taken @ TableReading { open, table, reading, .. }: &TableReading, ledger: &mut Ledger) {
    if !taken.is_wide() || table.grouped {
        return;
    }
    let counted = table.at(&reading.roles.choices);
    let mut headings: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for column in table.of_kind(Kind::Figure).filter(|column| !column.above.is_empty()) {
        headings.entry(&column.name).or_default().insert(&column.above);
    }
    let recurring = |column: &&Column| headings.get(column.name.as_str()).filter(|above| above.len() > 1);
    let Some(above) = counted.iter().map(recurring).collect::<Option<Vec<_>>>().and_then(|all| all.first().copied())
    else {
        return;
    };
    let is_whole = counted.iter().any(|column| column.above != counted[0].above);
    let is_person = |heading: &&str| is_personal_name(heading) && !names_place(heading) && !may_name_vote(heading);
    // Each of several people may have a vote of yes and no, and an office may be written like a person.
    let are_choices = if is_whole {
        !counted.iter().any(|own| names_place(&own.name))
    } else {
        counted.iter().any(|own| is_personal_name(&own.name))
    };
    let is_doubled = is_whole && taken.contests().all(|contest| contest.options.len() == counted.len());
    if is_doubled || (above.iter().all(is_person) && !are_choices) {
        let question = say!("The same headers stand below {}. Whose votes are these?", quoted_names(above));
        let advice = say!("Give the table one header row, with one column for all the votes of each candidate.");
        ledger.ask(Check::WhoseVotes, &open.called(), question, [Answer::advice(advice), as_read(taken)]);
    }
}
