//! Checks whether each counted column of a form or a typed list is a vote. It may describe the voter, name the teller
//! or hold comments.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::words::Word;
use saylau_cvr::ballot::folded;
use saylau_draft::ask::common::{counted_as_vote, parts_ballots};
use saylau_draft::ask::{Answer, Argument, Check, Ledger};
use saylau_draft::words::address::{addresses_voter, asks_what_voter_does, is_said_by_voter};
use saylau_draft::words::choices::{is_personal_name, is_written_as_name, names_the_choice};
use saylau_draft::words::votes::may_name_vote;
use saylau_draft::words::{has, has_digit, is_all, is_marked, range, suggested_role, sum};
use saylau_guess::propose::BallotContext;
use saylau_guess::propose::ballots::BallotSet;
use saylau_guess::propose::ballots::contests::{Contest, Election};
use saylau_guess::propose::sample::cells::is_answer;
use saylau_guess::propose::sample::questions::heads_vote;
use saylau_sheets::form::{Position, Question};
use saylau_statement::compile::visible;
use saylau_tally::message::say;

/// A column that fewer than one voter in this many fills may hold comments.
const SPARSE_ONE_IN: u64 = 3;

/// The verb of a question is among so many first words.
const OPENING_WORDS: usize = 5;

/// A contest as it stands in its file.
struct Vote<'v> {
    header: &'v str,
    columns: Vec<usize>,
    names: BTreeMap<&'v str, u64>,
    votes_each: u64,
    is_told: bool,
}

impl<'v> Vote<'v> {
    fn of(contest: &'v Contest, BallotSet { files, .. }: &'v BallotSet) -> Option<Self> {
        let in_file = contest.in_file.as_ref()?;
        let is_it = |title: &str| folded(title) == in_file.name;
        let columns: Vec<usize> = match &files.form {
            Some(guess) => {
                // Where a column names the contests, each has that name before the title.
                let is_part = |one: &&Question| one.contest.is_some() && in_file.name.ends_with(&*folded(&one.title));
                let all = || guess.form.questions.iter();
                let part = || all().filter(is_part).max_by_key(|one| one.title.len());
                let question = all().find(|one| is_it(&one.title)).or_else(part)?;
                question.positions().filter(|at| question.contest != Some(Position(*at))).collect()
            }
            None => vec![files.headers.iter().position(|header| is_it(header))?],
        };
        let mut names = BTreeMap::new();
        for (name, votes) in contest.names.votes.iter().flat_map(|(names, _)| names) {
            *names.entry(name.as_str()).or_default() += votes;
        }
        let (header, is_told) = (&files.headers[columns[0]], files.told[columns[0]].is_some());
        Some(Self { header, columns, names, votes_each: in_file.votes_each.max(1), is_told })
    }

    fn votes(&self) -> u64 {
        sum(self.names.values().copied())
    }

    fn mostly(&self, fits: fn(&str) -> bool) -> bool {
        sum(self.names.iter().filter(|(name, _)| fits(name)).map(|(_, votes)| *votes)) > self.votes() / 2
    }

    fn is_stated(&self) -> bool {
        self.is_told || self.columns.len() > 1 || self.mostly(is_answer)
    }

    fn is_sparse_beside(&self, other: &Self) -> bool {
        self.votes().saturating_mul(SPARSE_ONE_IN) < other.votes() / other.votes_each
    }

    /// Whether, beside a vote for `people`, this names nobody and is left empty by most voters.
    fn may_be_comments(&self, people: &Self) -> bool {
        !self.mostly(is_personal_name) && people.mostly(is_personal_name) && self.is_sparse_beside(people)
    }

    /// Whether its header asks for a choice or an opinion.
    fn is_put_to_vote(&self) -> bool {
        // `How did you hear about this election?` only mentions it.
        let mut words = self.header.split(' ');
        let is_mention = asks_what_voter_does(self.header)
            && words.all(|word| !has(word, "elects") || word.trim_end_matches('?').eq_ignore_ascii_case("election"));
        self.is_told
            || self.columns.len() > 1
            || (has(self.header, "elects") && !is_mention)
            || has(self.header, "opinion")
    }

    /// Whether it asks voters about themselves: `Which wing do you live in?`. Buildings and departments may be written
    /// like people, so those need the voter as the subject.
    fn is_about_voter(&self) -> bool {
        addresses_voter(self.header)
            && !self.is_put_to_vote()
            && (!self.mostly(is_personal_name)
                || (asks_what_voter_does(self.header) && !Word::Office.is_in(self.header)))
    }

    /// Whether it is like `Will you attend?`. Further on, the verb may be about guests.
    fn asks_about_attendance(&self) -> bool {
        self.is_about_voter() && self.header.split(' ').take(OPENING_WORDS).any(|word| has(word, "comes"))
    }

    /// Whether all voters say yes to something about themselves, as they do to a box that a form requires.
    fn may_be_declaration(&self) -> bool {
        self.names.len() == 1
            && self.names.keys().all(|only| is_answer(only))
            && !self.is_told
            && (self.is_about_voter() || is_said_by_voter(self.header) || has(self.header, "part-beside"))
    }

    /// Whether, unlike the `other`, its header asks for no vote, and all give the same answer or few give any.
    fn may_be_remark_on(&self, other: &Self) -> bool {
        other.is_put_to_vote()
            && !(self.is_put_to_vote() || may_name_vote(self.header))
            && self.mostly(is_answer)
            && (self.names.len() == 1 || self.is_sparse_beside(other))
    }

    /// Whether it stands before all the `others`. A form asks who the voter is, and then for the vote.
    fn precedes(&self, others: &[&Self]) -> bool {
        others.iter().all(|vote| self.columns < vote.columns)
    }

    fn ask(&self, file: &str, ledger: &mut Ledger) {
        let (title, columns) = (visible(self.header), range(&self.columns));
        let answer = |role, meaning| Answer::new([Argument::column(role, &columns)], meaning);
        ledger.ask(
            Check::NotAVote,
            file,
            say!("Is “{title}” voted on? It may only describe the voter or the ballot."),
            [answer("none", say!("no, leave it out")), answer("choice", say!("count this one"))],
        );
    }

    fn warn(&self, ledger: &mut Ledger) {
        ledger.remark(Check::NotAVote, counted_as_vote(self.header, &range(&self.columns)));
    }

    /// Whether there is a sign that this is no vote like the `evident` ones: one of those is headed as the only choice,
    /// all of its own names would be elected, or it names nobody and precedes the votes for people.
    fn is_suspect(&self, evident: &[&Self], seats: u64) -> bool {
        let are_people = evident.iter().all(|vote| vote.mostly(is_personal_name));
        let is_first = self.precedes(evident);
        matches!(evident, [only] if names_the_choice(only.header))
            || is_all(self.header, "teller")
            || (2..seats).contains(&(self.names.len() as u64))
            || (!self.mostly(is_personal_name)
                && ((are_people && (is_first || self.names.len() == 1)) || (is_first && self.mostly(has_digit))))
    }
}

/// Asks about a doubtful vote if there is a sign that it is none, and else warns of it. A ballot paper says which count.
pub fn check(election: &Election, all: &[BallotSet], asking: &BallotContext, ledger: &mut Ledger) {
    if !asking.choices.decides() || asking.hints.candidates.is_some() {
        return;
    }
    for (table, read) in all.iter().enumerate().filter(|(_, read)| read.files.form.is_some() || read.is_typed_list()) {
        let contests = election.contests.iter().filter(|contest| contest.parts.iter().any(|part| part.table == table));
        let mut seen = BTreeSet::new();
        let votes = contests.filter_map(|contest| Vote::of(contest, read));
        let votes: Vec<Vote> = votes.filter(|vote| seen.insert(vote.columns.clone())).collect();
        let is_headed = |vote: &Vote| vote.is_stated() || heads_vote(vote.header);
        let has_headed = votes.iter().any(is_headed);
        let (evident, doubtful): (Vec<&Vote>, Vec<&Vote>) = votes.iter().partition(|vote| {
            let is_vote = if has_headed { is_headed(vote) } else { vote.mostly(is_personal_name) };
            is_vote && (vote.is_stated() || !votes.iter().any(|other| vote.may_be_comments(other)))
        });
        for vote in doubtful.into_iter().filter(|_| !evident.is_empty()) {
            if vote.is_suspect(&evident, asking.choices.seats.unwrap_or(0))
                || evident.iter().any(|people| vote.may_be_comments(people))
            {
                vote.ask(&read.files.display_name, ledger);
            } else if has_headed {
                vote.warn(ledger);
            }
        }
        let is_aside = |vote: &&Vote| {
            vote.asks_about_attendance()
                || vote.may_be_declaration()
                || votes.iter().any(|other| vote.may_be_remark_on(other))
        };
        for vote in votes.iter().filter(|_| votes.len() > 1).filter(is_aside) {
            vote.warn(ledger);
        }
        let (people, others): (Vec<&Vote>, Vec<&Vote>) =
            evident.iter().partition(|vote| vote.mostly(is_personal_name) && !vote.is_about_voter());
        for vote in others.into_iter().filter(|vote| !people.is_empty() && !vote.is_put_to_vote()) {
            let is_first = vote.precedes(&people) && !vote.is_stated();
            if vote.is_about_voter()
                && !vote.is_stated()
                && (has(vote.header, "of-voter") || (is_first && asks_what_voter_does(vote.header)))
            {
                vote.ask(&read.files.display_name, ledger);
            } else if vote.is_about_voter() || (is_first && !vote.header.ends_with('?')) {
                vote.warn(ledger);
            }
        }
    }
}

/// Warns of an unused column with one name on all ballots, beside votes that are headed by what is elected.
pub(super) fn check_uncontested(
    read @ BallotSet { table, roles, .. }: &BallotSet,
    at: usize,
    asking: &BallotContext,
    ledger: &mut Ledger,
) {
    let column = &table.columns[at];
    let [name] = &column.values[..] else { return };
    let is_titled = |at: &usize| {
        let own = &table.columns[*at];
        *at < table.file() && !own.is_told && !own.header.is_empty() && suggested_role(&own.header).is_none()
    };
    let heads_office = |at: &usize| Word::Office.is_in(&table.columns[*at].header);
    let may_be_elected = is_written_as_name(name)
        && !has_digit(name)
        && !is_answer(name)
        && (heads_office(&at) || (column.hint.is_none() && roles.choices.iter().any(heads_office)));
    if asking.choices.rule.is_some() && read.survey.is_none() && may_be_elected && roles.choices.iter().all(is_titled) {
        let all: Vec<usize> = (0..table.file()).filter(|own| *own == at || roles.choices.contains(own)).collect();
        let (title, option) = (column.display_name(), Argument::column("choice", range(&all)));
        let text = say!("“{title}” has one name on all ballots, and is not counted; if it is a vote, add {option}");
        ledger.suggest(Check::UncountedColumn, &text, option);
    }
}

/// Warns of a column that parts the ballots into votes, although nobody takes part in two or it has only 0 and 1. Under
/// `Position` may stand the voter's own.
pub(super) fn check_parted(BallotSet { files, table, .. }: &BallotSet, at: usize, ledger: &mut Ledger) {
    let cells = |columns: &[usize]| {
        files.rows.iter().map(|row| columns.iter().map(|at| &row[*at]).collect::<Vec<_>>()).collect::<BTreeSet<_>>()
    };
    let voter: Vec<usize> = files.voters.columns.iter().map(|own| own.0).filter(|own| *own != at).collect();
    let titles = cells(&[at]);
    let vote_once = || !voter.is_empty() && files.is_whole && cells(&voter).len() == files.rows.len();
    if titles.len() > 1 && (titles.iter().all(|title| is_marked(title[0]).is_some()) || vote_once()) {
        ledger.remark(Check::VoteSplit, parts_ballots(&table.columns[at].display_name(), at));
    }
}
