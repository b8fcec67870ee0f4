//! Finds names that may be nobody's: by their words, or because they are unlike the others.

use saylau_columns::cell::is_spreadsheet_error;
use saylau_columns::words::{Word, account, has_total, hints_at_account};
use saylau_draft::request::DraftKind;
use saylau_draft::words::choices::{has_capitals, is_account_name, is_full_name, is_mostly_known, is_sentence, role};
use saylau_draft::words::votes::{may_name_vote, names_part};
use saylau_draft::words::{self, abbreviates, has_any, is_any, sum};
use saylau_tally::message::{Message, say};

use super::{Doubt, Names, Origin};

/// A value found in more than one in this many constituencies is too widespread for a local candidate.
const WIDESPREAD_ONE_IN: usize = 4;

/// How many names have a trait, and their votes.
#[derive(Clone, Copy)]
struct Having {
    names: usize,
    votes: u64,
}

/// What the names of a contest are like. A name is compared with them only for a trait that it lacks.
pub(super) struct Usual {
    capitals: Having,
    one_constituency: Having,
    most_have_letters: bool,
    single_words: usize,
    full_names: usize,
}

fn has_capital(name: &str) -> bool {
    name.contains(char::is_uppercase)
}

fn has_letters(name: &str) -> bool {
    name.contains(char::is_alphabetic)
}

fn is_one_word(name: &str) -> bool {
    name.split_whitespace().count() == 1
}

/// The heading of another vote has a question of its own: to leave it out would add the votes up.
fn is_heading(name: &str) -> bool {
    (name.ends_with(':') || words::is_all(name, "way") || (words::has_digit(name) && names_part(name)))
        && !may_name_vote(name)
}

/// Whether a label has words for voters or ballots.
fn speaks_of_turnout(label: &str) -> bool {
    is_mostly_known(label)
        || has_any(label, &["members", "of-ballots"])
        || words::header_role(label).is_some_and(|role| role.account().is_some())
}

/// Whether a label says only who was absent, or sent a proxy.
fn counts_absentees(label: &str) -> bool {
    is_any(label, &["absent", "proxy"])
}

/// Whether a cell may be what a teller or a voter writes for no vote. In a poll it may be an option too.
fn may_choose_nobody(cell: &str) -> bool {
    is_any(cell, &["no-choice", "doubtful", "absent"]) || abbreviates(cell, "abstains")
}

impl Names<'_> {
    pub(super) fn usual(&self) -> Usual {
        Usual {
            capitals: self.having(has_capital),
            one_constituency: self.having(|name| self.votes[name].len() == 1),
            most_have_letters: self.having(has_letters).votes > sum(self.votes.keys().map(|name| self.total(name))) / 2,
            single_words: self.having(is_one_word).names,
            full_names: self.having(|name| is_full_name(name) && has_capitals(name)).names,
        }
    }

    pub(super) fn oddity<'d>(&self, name: &'d str, usual: &Usual) -> Option<Doubt<'d>> {
        let (choices, in_totals) = (self.choices(), self.origin == Origin::Totals);
        let (is_by_law, is_lenient) = (choices.kind != DraftKind::Custom, self.is_lenient());
        // The law has no such line on a ballot, but a table may sum up small candidates under one.
        let is_barred = is_by_law && !in_totals;
        let wins = || choices.decides() && self.depends_on(&[(name, None)]);
        let elects = || {
            !choices.answers()
                && (is_by_law
                    || self.is_about_one
                    || (self.votes.len() > 1 && self.votes.keys().all(|other| role(other) != Some("yes"))))
        };
        let is_asked = choices.decides() || !in_totals;
        let is_ranked = is_lenient && self.firsts.is_some();
        let meant = words::in_full(name, "for-nobody").filter(|_| choices.decides());
        let (why, is_slight) = match role(name) {
            _ if in_totals && self.total(name) == 0 => return None,
            Some("write-in") if is_barred => (say!("the law has no names written in"), false),
            Some("yes" | "no") if is_barred || (elects() && wins()) => {
                (say!("it is an answer, and no name"), is_lenient)
            }
            _ if choices.decides() && Word::Rest.is(name) && (is_barred || wins()) => {
                (say!("it stands for several, and none of them is named"), !is_barred && !in_totals)
            }
            Some(_) => return None,
            None if meant.is_some() => {
                return Some(Doubt {
                    name,
                    why: say!("it may be short for “against all”"),
                    meant,
                    is_slight: is_lenient,
                });
            }
            None if is_spreadsheet_error(name) => (say!("it is a spreadsheet's error"), is_ranked),
            None if is_asked
                && (words::is(name, "doubtful")
                    || (!has_capital(name) && words::is_all(name, "doubtful"))
                    || (!in_totals && Word::Pending.is(name))) =>
            {
                (say!("it sounds like a spoilt ballot"), is_ranked)
            }
            None if !in_totals && (abbreviates(name, "spoilt") || (is_by_law && words::has(name, "doubtful"))) => {
                (say!("it sounds like a spoilt ballot"), is_lenient)
            }
            None if name == "NA"
                && !self.law.are_lists
                && self.most_are(name, self.having(|other| other.contains(char::is_lowercase))) =>
            {
                (say!("programs write it for an empty cell"), is_lenient || !choices.decides())
            }
            None if self.has_valid && !name.contains(' ') && !abbreviates(name, "spoilt") => return None,
            None if in_totals && (is_account_name(name) || (choices.decides() && counts_absentees(name))) => {
                // Beside a second capital, an abbreviation may be a party's.
                let is_spoilt = abbreviates(name, "spoilt")
                    && (name.matches(char::is_uppercase).count() < 2
                        || !name.contains(char::is_lowercase) && name.ends_with('.'));
                (
                    say!("it sounds like a line of the protocol"),
                    !choices.decides() || !(is_spoilt || self.depends_on_figures_of(name)),
                )
            }
            None if in_totals && self.speaks_of_ballots(name) => (say!("it sounds like a line of the protocol"), false),
            None if ((self.is_protocol && self.may_be_line(name))
                || (in_totals && self.is_phrase_among_people(name, usual) && speaks_of_turnout(name)))
                && self.depends_on_figures_of(name) =>
            {
                (say!("it sounds like a line of the protocol"), false)
            }
            None if in_totals => return None,
            None => match self.unlike_the_others(name, usual) {
                Some(why) => (why, is_lenient),
                None if choices.decides()
                    && (may_choose_nobody(name) || (self.people.len() > 2 && words::is_all(name, "stays-out"))) =>
                {
                    (say!("it sounds like a spoilt ballot"), true)
                }
                None => return None,
            },
        };
        Some(Doubt { name, why, meant: None, is_slight })
    }

    /// Whether a label has words for voters or for a total, or is written unlike the names of people beside it. An
    /// electoral bloc has its own name in quotation marks.
    fn may_be_line(&self, label: &str) -> bool {
        (hints_at_account(label) && !(self.law.are_lists && label.ends_with(['»', '"', '”'])))
            || has_total(label)
            || account(label).is_some()
            || (!self.law.are_lists && !has_capitals(label) && self.people.iter().copied().any(has_capitals))
    }

    /// Whether a phrase among names has a word for ballots. Nobody is called so, whatever depends on it.
    fn speaks_of_ballots(&self, label: &str) -> bool {
        let are_names = || {
            let mut others = self.people.iter().filter(|other| !words::has(other, "papers"));
            self.choices().kind != DraftKind::Custom || others.all(|other| has_capitals(other))
        };
        self.choices().decides()
            && words::has(label, "papers")
            && !has_capitals(label)
            && !words::has(label, "party")
            && are_names()
    }

    /// The phrases among the people of a table, which may be lines of the protocol.
    pub(crate) fn phrases(&self) -> Vec<&str> {
        let usual = self.usual();
        let is_phrase =
            |name: &&str| self.people.len() > 2 && self.is_phrase_among_people(name, &usual) && !is_account_name(name);
        self.people.iter().copied().filter(is_phrase).filter(|name| self.total(name) > 0).collect()
    }

    /// Whether a label is a phrase, where most of its rivals have the full names of people.
    fn is_phrase_among_people(&self, label: &str, usual: &Usual) -> bool {
        self.choices().decides()
            && !self.law.are_lists
            && 2 * usual.full_names >= self.people.len()
            && (!is_full_name(label) || is_sentence(label))
            && !has_capitals(label)
    }

    fn having(&self, fits: impl Fn(&str) -> bool) -> Having {
        let votes: Vec<u64> = self.people.iter().filter(|name| fits(name)).map(|name| self.total(name)).collect();
        Having { names: votes.len(), votes: sum(votes) }
    }

    /// Whether these are most of the rivals of a name, and together have more votes than it.
    fn most_are(&self, name: &str, rivals: Having) -> bool {
        2 * rivals.names >= self.people.len() && rivals.votes > self.total(name)
    }

    fn unlike_the_others(&self, name: &str, usual: &Usual) -> Option<Message> {
        let is_by_law = self.choices().kind != DraftKind::Custom;
        let (places, all) = (self.votes[name].len(), self.papers.len());
        let is_everywhere = places > 2.max(all / WIDESPREAD_ONE_IN) || (places == all && all > 1);
        let long = || self.having(|other| other != name && other.chars().count() > 2);
        Some(if name.chars().all(|letter| letter == 'X') && self.most_are(name, long()) {
            say!("it looks like a cell that is blacked out")
        } else if self.total(name) == 1
            && is_heading(name)
            && self.most_are(name, self.having(|other| !is_heading(other)))
        {
            say!("it looks like a heading")
        } else if !has_letters(name) && usual.most_have_letters {
            say!("it has no letters, unlike the other names")
        } else if name.contains(char::is_lowercase) && !has_capital(name) && self.most_are(name, usual.capitals) {
            say!("it has no capital letter, unlike the other names")
        } else if is_by_law && is_everywhere && self.most_are(name, usual.one_constituency) {
            say!("it is found in several constituencies, unlike the other names")
        } else if is_by_law
            && !self.law.are_lists
            && !self.coded.contains(name)
            && is_one_word(name)
            && self.people.len() > 2
            && usual.single_words == 1
        {
            say!("it is a single word, unlike the other names")
        } else {
            return None;
        })
    }
}
