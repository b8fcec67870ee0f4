//! Asks how many votes a voter has, if several seats are filled and tables of totals leave it open.

use saylau_i18n::message::{Message, msg};
use saylau_manifest::manifest::ElectionFormat;
use saylau_tally::count::{Account, Count};
use saylau_tally::election::{Constituency, Contest};

use super::asker::with_option;
use super::joined::plurality_seats;
use super::{Asker, Check};
use crate::count::findings::completeness::stations_in;
use crate::count::loaded::Loaded;

pub(super) fn check(loaded: &Loaded, format: &ElectionFormat, place: &str, asker: &mut Asker) {
    // Files that are added to an election have its number of votes.
    if !asker.known.is_empty() {
        return;
    }
    for ((contest, count), format) in loaded.election.contests.iter().zip(&loaded.counts).zip(&format.contest) {
        let seats = contest.constituencies.iter().filter_map(|paper| plurality_seats(contest, paper)).max();
        let (Some(seats @ 2..), None) = (seats, &format.get_ref().votes_each) else { continue };
        let doubt_in = |paper: &Constituency| {
            stations_in(count, &paper.id).iter().find_map(|own| doubt(contest, paper, &own.count))
        };
        let Some(text) = contest.constituencies.iter().find_map(doubt_in) else {
            continue;
        };
        let answer = |votes: u64, meaning| match loaded.election.contests.len() {
            1 => with_option("votes-each", votes, meaning),
            _ => with_option("votes-each", format_args!("{}={votes}", contest.id), meaning),
        };
        let answers = [answer(seats, msg!("choice-up-to", allowed = seats)), answer(1, msg!("choice-one-mark"))];
        asker.ask_unless(Check::VotesEach.code().to_owned(), Check::VotesEach, place.to_owned(), text, answers);
    }
}

/// Returns the question, if one vote for each voter contradicts the figures of a station or would decide its turnout.
fn doubt(contest: &Contest, paper: &Constituency, count: &Count) -> Option<Message> {
    let has = |account| count.accounts.contains_key(&account);
    let votes = count.votes_cast().ok()?;
    if count.account(Account::InBoxes).or(count.account(Account::Issued)).is_some_and(|ballots| votes > ballots) {
        return Some(msg!("ask-votes-each-totals"));
    }
    // Without the ballots in the boxes, the votes and the invalid ballots are added up in their place.
    let has_turnout = (has(Account::OnList) || paper.entitled.is_some()) && has(Account::Invalid);
    let takes_votes_for_voters = contest.quorum.is_some() || (has_turnout && !has(Account::Issued));
    (takes_votes_for_voters && !has(Account::InBoxes)).then(|| msg!("ask-votes-each-turnout"))
}
