//! Asks before totals are published from which every weighted vote can be worked out.

use saylau_i18n::message::{Message, msg};
use saylau_tally::count::Account;
use saylau_tally::secrecy::{Merging, Policy};
use saylau_tally::text::Id;

use super::Check;
use super::asker::{Asker, with_option};
use super::question::{Answer, ImportError, Question, joined};
use crate::count::loaded::Loaded;
use crate::count::secrecy::WEIGHTS_MAY_REVEAL;
use crate::dictionary::role::Role;
use crate::dictionary::words;
use crate::table::Table;

/// Confirms that the weights of `table` need no secrecy if they are nobody's.
pub(crate) fn confirm_numbers_of_ballots(table: &Table, asker: &mut Asker) {
    if are_numbers_of_ballots(table) {
        asker.confirm(WEIGHTS_MAY_REVEAL.to_owned());
    }
}

/// Returns `true` if the weights of `table` say how many equal ballots each row stands for.
fn are_numbers_of_ballots(table: &Table) -> bool {
    let is_number = |column: usize| {
        let role = words::header_role(&table.headers[column]);
        matches!(role, Some(Role::Votes | Role::Account(Account::InBoxes))) || table.header_is(column, "ballot-count")
    };
    !table.identifies_ballots() && table.column(Role::Weight).is_some_and(is_number)
}

/// Checks that the totals of `loaded` keep the votes secret, where `policy` is to keep them so.
///
/// # Errors
///
/// Returns a question if the weights give every vote of a constituency away, and nobody has confirmed that they may.
pub fn check_weights_secret(loaded: &Loaded, policy: &Policy) -> Result<(), ImportError> {
    let contests = &loaded.election.contests;
    if policy.min_change_ballots == 0 {
        return Ok(());
    }
    let name = |(id, constituency): &(Id, Id)| {
        let (contest, merging) = contests.iter().zip(&policy.merging).find(|(contest, _)| contest.id == *id)?;
        let paper = contest.constituency(constituency).filter(|_| contest.constituencies.len() > 1);
        let title = if contests.len() > 1 { &contest.title } else { &loaded.election.title };
        let title = paper.map_or(title, |paper| &paper.name);
        let text = Message::in_each_language(|language| title.get(language).to_owned());
        (*merging != Merging::Off).then(|| msg!("quoted", text))
    };
    let names: Vec<Message> = policy.weighted.exposed().iter().filter_map(name).collect();
    if names.is_empty() {
        return Ok(());
    }
    let text = msg!("ask-weights-reveal", votes = joined(names, ", "));
    let answers = [
        with_option("confirm", WEIGHTS_MAY_REVEAL, msg!("choice-publish-weighted")),
        Answer::advice(msg!("hint-announce-outcome-only")),
    ];
    Err(Question::new(Check::WeightsReveal, "", text, answers).into())
}
