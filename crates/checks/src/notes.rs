//! Warns of titles, footnotes and remarks that overrule the votes. A note never changes the count. It may name a voter,
//! so no warning quotes it.

use std::cell::{Cell, OnceCell};

use saylau_draft::ask::{Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::side_tables::lists::List;
use saylau_draft::words::choices::is_sentence;
use saylau_draft::words::notes::{
    Ruling, is_about_unnamed, is_routine, mentioned, mentioned_places, names_another, split_remark,
};
use saylau_draft::words::{has_digit, match_key};
use saylau_guess::state::MAX_CATEGORIES;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

/// More warnings about one table would only repeat these.
const MAX_WARNINGS: usize = 5;

/// Each is compared with all places, and a file may have a heading for each of thousands.
const MAX_UNKNOWN: usize = 200;

/// The names that a note may speak of.
pub(super) struct Notes<'n> {
    names: Vec<&'n str>,
    request: &'n Request<'n>,
    withdrawn: OnceCell<Vec<String>>,
    warnings: Cell<usize>,
    unknown: Cell<usize>,
}

impl<'n> Notes<'n> {
    pub(super) fn new(names: impl Iterator<Item = &'n str>, request: &'n Request) -> Self {
        Self {
            names: names.collect(),
            request,
            withdrawn: OnceCell::new(),
            warnings: Cell::new(0),
            unknown: Cell::new(0),
        }
    }

    /// Checks names that carry their own note, such as `Ann Ash (withdrew)`.
    pub(super) fn check_names(&self, place: &str, ledger: &mut Ledger) {
        let has_left = |name: &&&str| {
            let remark = split_remark(name).or_else(|| name.rsplit_once(' '));
            remark.and_then(|(_, remark)| Ruling::of(remark)) == Some(Ruling::Withdrawal)
        };
        if self.names.iter().filter(has_left).any(|name| self.stands(name)) {
            self.warn(withdrawal(place), ledger);
        }
    }

    /// Checks a `note` at this `place` in a file. It may stand `beside` a name. Returns whether it needs no further check.
    pub(super) fn check(&self, note: &str, beside: Option<&str>, place: &str, ledger: &mut Ledger) -> bool {
        if self.warnings.get() >= MAX_WARNINGS {
            return true;
        }
        let mut is_understood = false;
        for ruling in Ruling::all(note) {
            // The table may be that of the recount.
            if ruling == Ruling::Recount && !has_digit(note) {
                continue;
            }
            let may_name = beside.is_none() || note.contains(' ');
            let mut named = if may_name { mentioned(&self.names, note) } else { Vec::new() };
            named.extend(beside.filter(|_| named.is_empty()));
            match ruling {
                Ruling::Withdrawal if !self.request.choices.answers() && !named.is_empty() => {
                    if named.iter().any(|name| self.stands(name)) {
                        self.warn(withdrawal(place), ledger);
                    }
                }
                // Whoever left in time has no votes in the file.
                Ruling::Withdrawal if !is_about_unnamed(note) => {}
                Ruling::Recount if named.is_empty() => continue,
                Ruling::Correction if named.is_empty() && !has_digit(note) => continue,
                _ => self.warn(not_applied(place), ledger),
            }
            is_understood = true;
        }
        is_understood
    }

    /// Checks a sentence in unknown words. It is a warning if the outcome `depends_on` the votes of a candidate or of one
    /// of the `stations` that it names. A title may well name several candidates, or a place in words.
    pub(super) fn check_unknown(
        &self,
        note: &str,
        is_title: bool,
        stations: &[&str],
        depends_on: impl Fn(&str) -> bool,
        place: &str,
        ledger: &mut Ledger,
    ) {
        if self.unknown.get() >= MAX_UNKNOWN
            || !is_sentence(note)
            || is_routine(note)
            || self.names.contains(&note)
            || stations.contains(&note)
        {
            return;
        }
        self.unknown.set(self.unknown.get() + 1);
        let mut subjects = mentioned(&self.names, note);
        subjects.retain(|name| !names_another(note, name));
        subjects.sort_unstable();
        subjects.dedup();
        if self.request.choices.answers() || (is_title && subjects.len() > 1) {
            subjects.clear();
        }
        subjects.extend(mentioned_places(stations, note).into_iter().filter(|own| !is_title || has_digit(own)));
        if subjects.iter().take(MAX_CATEGORIES).any(|subject| depends_on(subject)) {
            self.warn(not_applied(place), ledger);
        } else if !subjects.is_empty() {
            ledger.tell(say!("A note in {} names a candidate or a place, and is not applied.", visible(place)));
        }
    }

    pub(super) fn warn(&self, warning: Message, ledger: &mut Ledger) {
        self.warnings.set(self.warnings.get() + 1);
        ledger.remark(Check::NoteNotApplied, warning);
    }

    fn stands(&self, name: &str) -> bool {
        !self.withdrawn().contains(&match_key(name))
    }

    /// The keys of those who the user says withdrew. An unreadable table is reported where it is applied.
    fn withdrawn(&self) -> &[String] {
        let Request { hints, look, .. } = self.request;
        self.withdrawn.get_or_init(|| {
            let list = hints.candidates.as_ref().and_then(|path| List::read(path, look).ok());
            list.iter()
                .flat_map(List::withdrawn)
                .chain(hints.withdrawn.iter().cloned())
                .map(|name| match_key(&name))
                .collect()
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
