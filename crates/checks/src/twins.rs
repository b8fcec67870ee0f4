//! Finds one contest or constituency under two titles, in ballots and in totals. Each title would elect somebody.

use std::collections::BTreeSet;

use saylau_draft::ask::common::{add_parts, keep_apart};
use saylau_draft::ask::{Argument, Check, Ledger};
use saylau_draft::request::Request;
use saylau_draft::words::choices::{has_yes, is_personal_name, role};
use saylau_draft::words::near::may_be_same_name;
use saylau_draft::words::titles::Title;
use saylau_draft::words::{answer, has};
use saylau_tally::message::say;

/// In the order of their numbers and words, a title is compared with so many that follow it.
const NEIGHBOURS: usize = 50;

/// A contest or a constituency with a result of its own.
pub(super) struct Titled<'t> {
    pub title: &'t str,
    pub names: BTreeSet<&'t str>,
    /// How many places report it; 1 if that is not known.
    pub places: usize,
}

impl Titled<'_> {
    fn is_motion(&self) -> bool {
        has_yes(self.names.iter().copied())
    }

    fn shares_candidate(&self, other: &Self) -> bool {
        self.names.intersection(&other.names).any(|name| role(name).is_none() && answer(name).is_none())
    }
}

/// Asks if the candidates agree with the titles, and else warns. `--same` applies only to a title that `is_cell`.
pub(super) fn check(
    all: &[Titled],
    is_cell: impl Fn(&str) -> bool,
    file: &str,
    request: &Request,
    ledger: &mut Ledger,
) {
    let is_open = |one: &&Titled| request.choices.decides() && !request.hints.explains(one.title);
    let mut titles: Vec<_> = all.iter().filter(is_open).map(|one| (Title::new(one.title), one)).collect();
    titles.sort_by(|one, other| one.0.cmp(&other.0));
    let (mut twins, places) = (Vec::new(), all.iter().map(|one| one.places).max().unwrap_or(0));
    for (at, (own, one)) in titles.iter().enumerate() {
        for (theirs, other) in titles[at + 1..].iter().take(NEIGHBOURS).filter(|(_, other)| other.title != one.title) {
            let is_same = own.is_same(theirs);
            // Every place votes on every motion.
            let have_gaps = one.places + other.places == places;
            let fills_gaps = one.is_motion()
                && ((have_gaps && own.has_labels_of(theirs) && may_be_same_name(one.title, other.title))
                    || (own.is_unnumbered(theirs) && (have_gaps || request.choices.has_sheet_for_each_station())));
            if !(is_same || fills_gaps || own.is_near(theirs)) {
                continue;
            }
            let pair = [one.title, other.title];
            let are_motions = one.is_motion() && other.is_motion();
            // The same parties may stand in two towns with similar names.
            let has_own_people = || {
                (own.is_office() || theirs.is_office() || one.names.iter().any(|name| is_personal_name(name)))
                    && all.iter().filter(|third| one.shares_candidate(third)).count() == 2
            };
            let is_likely = fills_gaps
                || (one.shares_candidate(other) && (is_same || has_own_people()))
                || (is_same && (are_motions || pair.iter().any(|title| has(title, "continued"))));
            if is_likely && pair.into_iter().all(&is_cell) {
                // `--same` follows no chain, and leaves numbers alone.
                let is_meant = |title: &str| request.hints.same.iter().any(|(_, meant)| meant == title);
                let merit =
                    |title: &str, parsed: &Title| (title.parse::<u64>().is_ok(), is_meant(title), parsed.is_office());
                twins.push(if merit(other.title, theirs) > merit(one.title, own) {
                    [other.title, one.title]
                } else {
                    pair
                });
            } else if is_likely || is_same || are_motions || own.is_office() || theirs.is_office() {
                let [one, other] = pair;
                ledger.remark(
                    Check::NearTitles,
                    say!(
                        "“{one}” and “{other}” each have a result; if they are one vote, give it one title everywhere"
                    ),
                );
            }
        }
    }
    ask(twins, file, ledger);
}

/// One answer holds for all pairs, since one typist wrote the second title of each.
pub(super) fn ask(mut twins: Vec<[&str; 2]>, file: &str, ledger: &mut Ledger) {
    let (mut kept, mut replaced) = (BTreeSet::new(), BTreeSet::new());
    twins.retain(|&[one, other]| {
        let is_new = !replaced.contains(one) && !kept.contains(other) && replaced.insert(other);
        kept.extend(is_new.then_some(one));
        is_new
    });
    let Some([one, other]) = twins.first() else { return };
    let ways = [
        add_parts(twins.iter().map(|[one, other]| Argument::same(other, one))),
        keep_apart(twins.iter().map(|[_, other]| Argument::same(other, other))),
    ];
    ledger.ask(Check::NearTitles, file, say!("Are “{one}” and “{other}” one vote?"), ways);
}
