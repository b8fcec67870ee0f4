//! Finds names that may be nobody's: by their words, or because they are unlike the others.

use saylau_columns::cell::is_spreadsheet_error;
use saylau_columns::words::{Word, account, has_total, hints_at_account};
use saylau_tally::message::{Message, say};

use super::{Doubt, Names, Origin};
use crate::check::law::sum;
use crate::request::choices::DraftKind;
use crate::words::choices::{is_account_name, role};
use crate::words::{self, abbreviates};

/// A value found in more than one in this many constituencies is too widespread for a local candidate.
const WIDESPREAD_ONE_IN: usize = 4;

impl Names<'_> {
    pub(super) fn oddity<'d>(&self, name: &'d str) -> Option<Doubt<'d>> {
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
            None if is_spreadsheet_error(name) => (say!("it is a spreadsheet's error"), is_ranked),
            None if is_asked && words::is(name, "doubtful") => (say!("it sounds like a spoilt ballot"), is_ranked),
            None if !in_totals && (abbreviates(name, "spoilt") || (is_by_law && words::has(name, "doubtful"))) => {
                (say!("it sounds like a spoilt ballot"), is_lenient)
            }
            None if name == "NA"
                && !self.law.are_lists
                && self.most_are(name, &|other| other.contains(char::is_lowercase)) =>
            {
                (say!("programs write it for an empty cell"), is_lenient || !choices.decides())
            }
            None if in_totals && is_account_name(name) => {
                (say!("it sounds like a line of the protocol"), !choices.decides() || !self.depends_on_figures_of(name))
            }
            None if self.is_protocol && self.is_sentence(name) && self.depends_on_figures_of(name) => {
                (say!("it sounds like a line of the protocol"), false)
            }
            None if in_totals => return None,
            None => (self.unlike_the_others(name)?, is_lenient),
        };
        Some(Doubt { name, why, meant: None, is_slight })
    }

    /// Whether a label has words for voters or for a total, or is written unlike the names of people beside it.
    fn is_sentence(&self, label: &str) -> bool {
        let has_capitals = |name: &str| {
            name.split(' ')
                .filter(|word| word.chars().count() > "van".len())
                .all(|word| !word.starts_with(char::is_lowercase))
        };
        hints_at_account(label)
            || has_total(label)
            || account(label).is_some()
            || (!self.law.are_lists && !has_capitals(label) && self.rivals(label).any(has_capitals))
    }

    fn rivals(&self, name: &str) -> impl Iterator<Item = &str> {
        self.people.iter().copied().filter(move |other| *other != name)
    }

    /// Whether most rivals of a name fit, and together have more votes than it.
    fn most_are(&self, name: &str, fits: &dyn Fn(&str) -> bool) -> bool {
        let (fitting, others): (Vec<_>, Vec<_>) = self.rivals(name).partition(|other| fits(other));
        fitting.len() > others.len() && sum(fitting.iter().map(|other| self.total(other))) > self.total(name)
    }

    fn unlike_the_others(&self, name: &str) -> Option<Message> {
        let is_by_law = self.choices().kind != DraftKind::Custom;
        let has_capital = |name: &str| name.contains(char::is_uppercase);
        let has_letters = |name: &&str| name.contains(char::is_alphabetic);
        let is_one_word = |name: &str| name.split_whitespace().count() == 1;
        let (places, all) = (self.votes[name].len(), self.papers.len());
        let is_everywhere = places > 2.max(all / WIDESPREAD_ONE_IN) || (places == all && all > 1);
        let most_have_letters = || {
            let votes = sum(self.rivals(name).filter(has_letters).map(|other| self.total(other)));
            votes > 0 && votes > sum(self.votes.keys().map(|other| self.total(other))) / 2
        };
        Some(if name.chars().all(|letter| letter == 'X') && self.most_are(name, &|other| other.chars().count() > 2) {
            say!("it looks like a cell that is blacked out")
        } else if !has_letters(&name) && most_have_letters() {
            say!("it has no letters, unlike the other names")
        } else if name.contains(char::is_lowercase) && !has_capital(name) && self.most_are(name, &has_capital) {
            say!("it has no capital letter, unlike the other names")
        } else if is_by_law && is_everywhere && self.most_are(name, &|other| self.votes[other].len() == 1) {
            say!("it is found in several constituencies, unlike the other names")
        } else if is_by_law
            && !self.law.are_lists
            && !self.coded.contains(name)
            && is_one_word(name)
            && self.people.len() > 2
            && !self.rivals(name).any(is_one_word)
        {
            say!("it is a single word, unlike the other names")
        } else {
            return None;
        })
    }
}
