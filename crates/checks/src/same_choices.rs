//! Warns of files that each get a result, although they may be parts of one vote that different people have typed.

use std::collections::BTreeSet;

use saylau_draft::ask::common::add_up;
use saylau_draft::ask::doubt::kept_apart;
use saylau_draft::ask::{Check, Ledger, Remark};
use saylau_draft::request::{DraftChoices, DraftKind};
use saylau_draft::words::forms::is_transliterated;
use saylau_draft::words::near::is_short_for;
use saylau_draft::words::notes::split_remark;
use saylau_draft::words::votes::{is_way_of_voting, office};
use saylau_draft::words::{answer, choice_key, has_digit, pairs, quoted_names, words_of_name};
use saylau_guess::propose::vote_names::name_different_votes;
use saylau_guess::state::MAX_CATEGORIES;
use saylau_sheets::alike::fold;

/// More contests than this are not kept by hand.
pub(super) const MAX_CONTESTS: usize = 40;

/// A contest of ballots or of totals.
pub(super) struct Counted<'c> {
    pub title: &'c str,
    /// The name of its first file or sheet.
    pub label: String,
    /// The indices of its tables, each with that of a file in it.
    pub files: BTreeSet<(usize, usize)>,
    pub names: Vec<&'c str>,
    /// Some of its voters, if they are named.
    pub voters: BTreeSet<&'c str>,
}

pub(super) fn check(contests: &[Counted], choices: &DraftChoices, ledger: &mut Ledger) {
    if !choices.decides() || !matches!(choices.kind, DraftKind::Custom | DraftKind::Referendum) {
        return;
    }
    let doubted = pairs(contests).filter(|[one, other]| {
        one.files.is_disjoint(&other.files) && one.has_choices_of(other) && !one.is_evidently_not(other, choices)
    });
    let labels: BTreeSet<&str> = doubted.flatten().map(|contest| contest.label.as_str()).collect();
    if !labels.is_empty() {
        ledger.remark(Check::VoteSplit, not_added(labels, choices));
    }
}

/// The warning that the files with these `labels` each have a result.
pub fn not_added(labels: BTreeSet<&str>, choices: &DraftChoices) -> Remark {
    kept_apart(
        &quoted_names(labels),
        &if choices.has_sheet_for_each_station() { Vec::new() } else { add_up().arguments },
    )
}

impl Counted<'_> {
    /// Whether both are motions, or most candidates stand in both, perhaps with a shorter name or in other letters.
    fn has_choices_of(&self, other: &Self) -> bool {
        let both @ [own, theirs] =
            [self, other].map(|contest| &contest.names[..contest.names.len().min(MAX_CATEGORIES)]);
        let is_form = |name: &str, full: &str| {
            choice_key(name) == choice_key(full) || is_short_for(name, full) || is_transliterated(name, full)
        };
        let shared = own.iter().filter(|name| theirs.iter().any(|their| is_form(name, their) || is_form(their, name)));
        both.iter().all(|names| names.iter().any(|name| answer(name).is_some()))
            || 2 * shared.count() > own.len().min(theirs.len())
    }

    /// Whether their names or their voters show that they are different votes. Titles alone do not: two tellers word
    /// one question differently.
    fn is_evidently_not(&self, other: &Self, choices: &DraftChoices) -> bool {
        [[self.title, other.title], [&self.label, &other.label]]
            .iter()
            .any(|names| name_different_votes(&names.map(str::to_owned), choices))
            || (self.is_named_apart_from(other) && other.is_named_apart_from(self) && office(self.title).is_none())
            || 2 * self.voters.intersection(&other.voters).count() > self.voters.len().min(other.voters.len())
    }

    /// Whether its file is named by a word that only its own title has. One in brackets is rather a place.
    fn is_named_apart_from(&self, other: &Self) -> bool {
        let [own, theirs] =
            [self.title, other.title].map(|title| fold(split_remark(title).map_or(title, |(own, _)| own)));
        let is_own = |word: String| !has_digit(&word) && own.contains(&word) && !theirs.contains(&word);
        !is_way_of_voting(&self.label) && words_of_name(&self.label).split(' ').map(fold).any(is_own)
    }
}
