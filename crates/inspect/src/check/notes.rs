//! Warns of titles, footnotes and remarks that overrule the votes. A note never changes the count. It may name a voter,
//! so no warning quotes it.

use std::cell::OnceCell;

use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use crate::ask::ledger::Ledger;
use crate::open::lists::List;
use crate::request::Request;
use crate::words::notes::{Ruling, is_about_unnamed, mentioned, split_remark};
use crate::words::{has_digit, match_key};

/// The names that a note may speak of.
pub(super) struct Notes<'n> {
    names: Vec<&'n str>,
    request: &'n Request<'n>,
    withdrawn: OnceCell<Vec<String>>,
}

impl<'n> Notes<'n> {
    pub(super) fn new(names: impl Iterator<Item = &'n str>, request: &'n Request) -> Self {
        Self { names: names.collect(), request, withdrawn: OnceCell::new() }
    }

    /// Checks names that carry their own note, such as `Ann Ash (withdrew)`.
    pub(super) fn check_names(&self, place: &str, ledger: &mut Ledger) {
        let has_left = |name: &&&str| {
            let remark = split_remark(name).or_else(|| name.rsplit_once(' '));
            remark.and_then(|(_, remark)| Ruling::of(remark)) == Some(Ruling::Withdrawal)
        };
        if self.names.iter().filter(has_left).any(|name| self.stands(name)) {
            ledger.remark(withdrawal(place));
        }
    }

    /// Checks a `note` at this `place` in a file. It may stand `beside` a name. Returns whether it is understood.
    pub(super) fn check(&self, note: &str, beside: Option<&str>, place: &str, ledger: &mut Ledger) -> bool {
        let mut is_understood = false;
        for ruling in Ruling::all(note) {
            let mut named = mentioned(&self.names, note);
            named.extend(beside.filter(|_| named.is_empty()));
            match ruling {
                Ruling::Withdrawal if !self.request.choices.answers() && !named.is_empty() => {
                    if named.iter().any(|name| self.stands(name)) {
                        ledger.remark(withdrawal(place));
                    }
                }
                // Whoever left in time has no votes in the file.
                Ruling::Withdrawal if !is_about_unnamed(note) => {}
                // The table may be that of the recount.
                Ruling::Recount if named.is_empty() || !has_digit(note) => continue,
                Ruling::Correction if named.is_empty() && !has_digit(note) => continue,
                _ => ledger.remark(not_applied(place)),
            }
            is_understood = true;
        }
        is_understood
    }

    fn stands(&self, name: &str) -> bool {
        self.withdrawn().iter().all(|gone| match_key(gone) != match_key(name))
    }

    /// Those who the user says withdrew. An unreadable table is reported where it is applied.
    fn withdrawn(&self) -> &[String] {
        let Request { hints, look, .. } = self.request;
        self.withdrawn.get_or_init(|| {
            let list = hints.candidates.as_ref().and_then(|path| List::read(path, look).ok());
            list.iter().flat_map(List::withdrawn).chain(hints.withdrawn.iter().cloned()).collect()
        })
    }
}

fn withdrawal(place: &str) -> Message {
    say!(
        "a note in {} may say that a candidate no longer stands; if so, list all candidates in --candidates, with yes under “withdrawn”, and if not, take the note out",
        visible(place)
    )
}

pub(super) fn not_applied(place: &str) -> Message {
    say!(
        "a note in {} may change which votes count, and is not applied; correct the votes if need be, and take the note out",
        visible(place)
    )
}
