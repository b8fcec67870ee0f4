//! Finds columns whose cells do not fit their role: marks that are counted as names, and votes that are not counted.

use std::collections::BTreeSet;

use saylau_columns::words::Word;
use saylau_cvr::words::is_beside;
use saylau_draft::ask::common::{counted_as_vote, counted_in_favour, keep_apart, may_be_weights};
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger, Remark};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::address::addresses_voter;
use saylau_draft::words::choices::{are_people, is_personal_name, is_written_as_name, names_the_choice};
use saylau_draft::words::notes::heads_remarks;
use saylau_draft::words::votes::{heads_rejection, heads_units};
use saylau_draft::words::{
    has, has_any, has_digit, heads_voters, is, is_address, is_all, is_any, is_flag, is_marked, is_unknown_name,
    quoted_names, range, suggested_role, whole_number,
};
use saylau_guess::propose::sample::cells::{is_answer, takes_no_side};
use saylau_guess::propose::sample::questions::heads_vote;
use saylau_statement::compile::visible;
use saylau_statement::{Role, documented};
use saylau_tally::message::say;

use super::Layout;

impl Layout<'_> {
    /// Doubts votes that are headed by names, and have the same one or two signs or words for their candidates.
    pub(super) fn check_marks(&self, choices: &DraftChoices, ledger: &mut Ledger) -> Result<(), DraftError> {
        let may_be_mark = |cell: &&str| {
            !(has_digit(cell) || is_answer(cell))
                && (!is_written_as_name(cell) || has_any(cell, &["ticked", "unticked"]))
        };
        let signs = |at: usize| {
            let header = &self.headers[at];
            let is_name =
                is_written_as_name(header) && !(has_digit(header) || heads_vote(header) || self.settled.contains(&at));
            let all = self.values(at).filter(|all| is_name && all.len() < 3)?;
            let is_struck = all.len() == 1
                && all.iter().all(|cell| is_marked(cell) == Some(false) && !has_digit(cell))
                && self.cells(at).any(str::is_empty);
            (is_struck || all.iter().any(may_be_mark)).then_some(all)
        };
        // Where voters strike out the names that they reject, nobody has a mark.
        let lacks_marks = self.single_votes().next().is_none()
            && self.votes.concat().into_iter().all(|at| self.cells(at).all(|cell| is_marked(cell) == Some(false)));
        let counted = self.votes.iter().filter(|own| !choices.answers() && (own.len() == 1 || lacks_marks));
        let Some(own) = counted.flatten().find_map(|at| signs(*at)) else { return Ok(()) };
        let columns: Vec<usize> =
            (0..self.headers.len()).filter(|at| signs(*at).is_some_and(|all| !all.is_disjoint(&own))).collect();
        if columns.len() < 2 {
            return Ok(());
        }
        let (names, signs) = (quoted_names(columns.iter().map(|at| self.headers[*at].as_str())), quoted_names(&own));
        // Several polls may have the options `A` and `B`.
        if own.len() > 1 && own.iter().filter(|cell| is_marked(cell) == Some(true)).count() != 1 {
            ledger.remark(Check::Marks, say!("{signs} are counted as choices; if {names} are the candidates, mark each vote with x and leave the other cells empty"));
            return Ok(());
        }
        let all: BTreeSet<usize> = self.single_votes().chain(columns).collect();
        let ways = [
            Answer::advice(say!("If so, mark each vote with x and leave the other cells empty.")),
            keep_apart(all.iter().map(|at| Argument::column("choice", at + 1))),
        ];
        Err(DraftError::ask(Check::Marks, self.file.clone(), say!("Are {names} the candidates of one vote?"), ways))
    }

    /// Doubts a vote that is headed by what its voters reject. A society may well vote on whom to drop, and gets a warning.
    pub(super) fn check_negations(&self, choices: &DraftChoices, ledger: &mut Ledger) {
        let is_open = |at: &usize| {
            !self.settled.contains(at)
                && heads_rejection(&self.headers[*at])
                && !self.cells(*at).any(|cell| is_all(cell, "opposes"))
        };
        let Some(at) = self.single_votes().find(is_open).filter(|_| self.votes.len() == 1) else { return };
        let header = visible(&self.headers[at]);
        if choices.kind == DraftKind::Custom {
            ledger.remark(Check::VotesAgainst, counted_in_favour(&header));
        } else {
            let advice = say!("If so, write what each voter chose in its place, under the header “choice”.");
            let ways = [
                Answer::advice(advice),
                Answer::new([Argument::column("choice", at + 1)], say!("no, it is their choice")),
            ];
            ledger.ask(Check::VotesAgainst, &self.file, say!("Does “{header}” say what the voters rejected?"), ways);
        }
    }

    /// Warns of a further vote that may rule on the ballot or correct it: its header says so, or the other has no title.
    pub(super) fn check_rulings(&self, ledger: &mut Ledger) {
        let is_bare = |at: usize| is(&self.headers[at], "chosen");
        let is_untitled = |own: &Vec<usize>| {
            own.len() > 1
                && own.iter().all(|at| {
                    (is_personal_name(&self.headers[*at]) || is_answer(&self.headers[*at]))
                        && !self.headers[*at].contains(['[', '('])
                })
        };
        let has_bare = self.single_votes().any(is_bare);
        let is_unexplained = |header: &str| {
            self.votes.iter().any(is_untitled)
                && !(header.ends_with('?') || Word::Office.is_in(header) || has_any(header, &["opinion", "agenda"]))
        };
        let further: BTreeSet<usize> =
            self.single_votes().filter(|at| !is_bare(*at) && !self.settled.contains(at)).collect();
        for at in further.into_iter().filter(|at| self.votes.iter().any(|own| !own.contains(at))) {
            let describes_voter = is_any(&self.headers[at], &["admits", "proxy", "signs"]);
            if has_bare || is_unexplained(&self.headers[at]) || describes_voter {
                ledger.remark(Check::NotAVote, counted_as_vote(&self.headers[at], &range(&[at])));
            }
        }
    }

    /// Warns of a vote that would elect an office, a way of voting or a building, although its header asks for no choice.
    pub(super) fn check_descriptions(&self, ledger: &mut Ledger) {
        for at in self.single_votes().filter(|at| !self.settled.contains(at)).collect::<BTreeSet<_>>() {
            let (header, values) = (&self.headers[at], self.values(at).unwrap_or_default());
            let are_most = |fits: fn(&str) -> bool| 2 * values.iter().filter(|cell| fits(cell)).count() > values.len();
            let describes = are_most(|cell| Word::Office.is(cell))
                || are_most(|cell| is_all(cell, "manner"))
                || (heads_units(header) && !are_most(is_answer));
            if describes && !(heads_vote(header) || has(header, "opinion")) {
                ledger.remark(Check::NotAVote, counted_as_vote(header, &range(&[at])));
            }
        }
    }

    /// Warns of an unused column that has the candidates too, unless the counted one is headed as the choice and no more.
    pub(super) fn check_same_names(&self, ledger: &mut Ledger) {
        let [counted] = self.votes.concat()[..] else { return };
        let header = &self.headers[counted];
        let is_open = !(self.settled.contains(&counted) || is(header, "chosen") || documented(header).is_some());
        let Some(names) = is_open.then(|| self.values(counted)).flatten() else { return };
        let has_names = |at: &usize| {
            let own = self.values(*at).unwrap_or_default();
            let shared = own.intersection(&names).filter(|name| is_written_as_name(name) && !is_answer(name));
            !self.settled.contains(at)
                && shared.count() > 1
                && !self.cells(*at).eq(self.cells(counted))
                && !has_any(&self.headers[*at], &["teller", "proxy", "shown-order", "person"])
                && 2 * own.difference(&names).count() < own.len()
        };
        if let Some(at) = (0..self.headers.len()).find(has_names) {
            let (title, option) = (visible(&self.headers[at]), Argument::column("choice", at + 1));
            let text =
                say!("“{title}” names the candidates too, and is not counted; to count it instead, add {option}");
            ledger.suggest(Check::UncountedColumn, &text, option);
        }
    }

    /// Warns of unused numbers under `Membership`: a delegate may vote for so many. Those of cards are equally long.
    pub(super) fn check_memberships(&self, ledger: &mut Ledger) {
        let is_open =
            |at: &usize| is_all(&self.headers[*at], "members") && !self.is_counted(*at) && !self.settled.contains(at);
        for at in (1..self.headers.len()).filter(is_open) {
            let lengths: Option<BTreeSet<_>> =
                self.cells(at).map(|cell| whole_number(cell).map(|_| cell.len())).collect();
            if heads_voters(&self.headers[at])
                && lengths.is_some_and(|lengths| lengths.len() > 1)
                && !self.cells(at).map(whole_number).is_sorted()
            {
                ledger.remark(Check::Weights, may_be_weights(&visible(&self.headers[at]), at + 1));
            }
        }
    }

    /// Warns of marks beside those of the candidates that are passed over for a surname such as `Box`, and of figures that
    /// are passed over for being greater than the ones and zeros beside them.
    pub(super) fn check_uncounted_marks(&self, ledger: &mut Ledger) {
        let is_person = |at: &usize| is_personal_name(&self.headers[*at]);
        let [counted] = &self.votes[..] else { return };
        let has_votes = |at: &usize| {
            is_unknown_name(&self.headers[*at]) && self.cells(*at).all(|cell| whole_number(cell).is_some())
        };
        let is_lost = |at: &usize| {
            let is_like = |other: &&usize| {
                (is_person(at) && is_person(other) && self.values(**other) == self.values(*at))
                    || (*at > 0 && has_votes(at) && has_votes(other) && is_person(at) == is_person(other))
            };
            !counted.contains(at)
                && !self.settled.contains(at)
                && counted.iter().filter(is_like).any(|other| other.abs_diff(*at) == 1)
        };
        if let Some(at) = (0..self.headers.len()).find(is_lost).filter(|_| counted.len() > 1) {
            let all = (0..self.headers.len()).filter(|at| counted.contains(at) || is_lost(at)).collect::<Vec<_>>();
            let (name, option) = (visible(&self.headers[at]), Argument::column("option", range(&all)));
            let text =
                say!("“{name}” is not counted as votes, though it is headed like them; to count it, add {option}");
            ledger.suggest(Check::UncountedColumn, &text, option);
        }
    }

    /// Warns of answers beside counted answers, and of people beside elected people, that are passed over for a word in
    /// their header: `Party budget`, `Ward councillor`, `Preferred date`. If only questions about the voter count, any column
    /// may be the vote.
    pub(super) fn check_uncounted(&self, choices: &DraftChoices, ledger: &mut Ledger) {
        let has_answers = |at: usize| {
            self.values(at).is_some_and(|all| {
                all.iter().all(|cell| is_answer(cell)) && all.iter().filter(|cell| !takes_no_side(cell)).count() > 1
            })
        };
        let has_people = |at: usize| {
            let filled = self.cells(at).filter(|cell| !cell.is_empty()).count();
            let header = &self.headers[at];
            let is_office =
                Word::Office.is_in(header) || header.rsplit_once(' ').is_some_and(|(_, last)| is_all(last, "attendee"));
            let all = Vec::from_iter(self.values(at).unwrap_or_default());
            (2..=filled / 2).contains(&all.len())
                && (are_people(&all)
                    || (is_office && all.iter().all(|cell| is_written_as_name(cell) && !is_answer(cell))))
        };
        // Beside a bare `Vote`, all else describes the voter.
        let titled = || self.single_votes().filter(|at| !names_the_choice(&self.headers[*at]));
        let has_options = |at: usize| {
            self.values(at).is_some_and(|all| {
                (2..=self.cells(at).filter(|cell| !cell.is_empty()).count() / 2).contains(&all.len())
            })
        };
        let lacks_vote = !choices.answers()
            && titled()
                .filter(|at| !self.settled.contains(at) && has_answers(*at) && is_about_voter(&self.headers[*at]))
                .count()
                == self.votes.len();
        // A form asks who the voter is, and then for the votes.
        let follows_votes = |at: usize| {
            let header = &self.headers[at];
            self.rows.first().is_some_and(|row| row.iter().any(|cell| is_address(cell)))
                && titled().any(|own| own < at)
                && !(heads_remarks(header)
                    || has(header, "of-voter")
                    || addresses_voter(header)
                    || documented(header).is_some_and(|role| role != Role::Time))
                && self
                    .cells(at)
                    .all(|cell| cell.contains(char::is_alphabetic) && !has_digit(cell) && !is_all(cell, "manner"))
        };
        let is_lost = |at: &usize| {
            let (header, role) = (&self.headers[*at], suggested_role(&self.headers[*at]));
            let heads_office = || {
                (heads_vote(header) || has(header, "attendee"))
                    && !(documented(header).is_some() || has_any(header, &["teller", "proxy", "shown-order"]))
            };
            !(self.is_counted(*at) || self.settled.contains(at) || is_flag(header) || role == Some(Role::Status))
                && ((role.is_some() && !is_all(header, "manner") && titled().any(has_answers) && has_answers(*at))
                    || (heads_office() && titled().any(has_people) && has_people(*at))
                    || (!choices.answers()
                        && titled().next().is_some()
                        && (lacks_vote || asks_for_choice(header) || follows_votes(*at))
                        && has_options(*at)))
        };
        for at in (0..self.headers.len()).filter(is_lost) {
            let all: BTreeSet<usize> = self.single_votes().chain([at]).collect();
            let options: Vec<_> = all.iter().map(|at| Argument::column("choice", at + 1)).collect();
            let (title, option) = (visible(&self.headers[at]), Argument::typed(&options));
            // The option would leave out a vote that has several columns.
            if self.votes.iter().any(|own| own.len() > 1) {
                ledger.remark(
                    Check::UncountedColumn,
                    say!("the answers under “{title}” are not counted; if it is a vote, word its header as a question"),
                );
            } else {
                let text = say!("the answers under “{title}” are not counted; if it is a vote, add {option}");
                let (header, remark) = (&self.headers[at], Remark::new(&text, options));
                // `City` is far more often that of the voter than that of the next congress.
                let may_describe = !lacks_vote
                    && !asks_for_choice(header)
                    && follows_votes(at)
                    && !has_answers(at)
                    && !has_people(at)
                    && documented(header).is_none()
                    && (is_beside(header) || !header.contains(' '));
                if may_describe { ledger.tell(remark) } else { ledger.remark(Check::UncountedColumn, remark) }
            }
        }
    }
}

fn is_about_voter(header: &str) -> bool {
    addresses_voter(header) && !has(header, "opinion") && !has(header, "elects")
}

fn asks_for_choice(header: &str) -> bool {
    // In Kazakh, an office has an ending after the name of its place: `Аудан әкімі`.
    let ends_in_office = header
        .rsplit_once(' ')
        .is_some_and(|(_, last)| Word::Office.is(last.trim_end_matches(['ы', 'і']).trim_end_matches('с')));
    ends_in_office
        || (has(header, "opinion") && !has_any(header, &["part-beside", "free-text", "shown-order", "person"]))
}
