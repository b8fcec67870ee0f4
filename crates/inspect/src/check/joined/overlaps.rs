//! Finds votes that two files have: a protocol beside its ballots, a summary, a recount, a copy, or a voter in both.

use std::collections::BTreeSet;

use saylau_columns::words::year_of;
use saylau_sheets::form::Keep;
use saylau_statement::compile::visible;
use saylau_tally::message::{Message, say};

use super::{Parts, names};
use crate::ask::Answer;
use crate::ask::common::{leave_out, may_be_summary};
use crate::ask::ledger::Ledger;
use crate::check::ballots::copies::are_the_same_bytes;
use crate::check::law::sum;
use crate::propose::ballots::groups::DUPLICATE_BYTES;
use crate::propose::joined::{FileCount, options};
use crate::propose::totals::sheets::is_summary;
use crate::words::figures::{digit_runs, first_number};
use crate::words::near::folded_words;
use crate::words::votes::without_stage;
use crate::words::wording::quoted_names;
use crate::words::{has, is_named};

/// A summary with a slip differs from its parts by at most one vote in so many.
const VOTES_PER_SLIP: u64 = 10;

/// The place that a name gives, by its number if it is a station. `Hall ballots` and `Hall recount` give the same one,
/// and `Protocol` gives none.
fn place_in(name: &str) -> Option<String> {
    let words = without_stage(name).0;
    let place =
        words.split(' ').filter(|word| !has(word, "record") && !has(word, "again")).collect::<Vec<_>>().join(" ");
    let is_numbered = digit_runs(&place).count() == 1
        && !name.contains('/')
        && (is_named(&place, "station") || !place.contains(char::is_alphabetic));
    Some(first_number(&place).filter(|_| is_numbered).map_or(place, |number| number.to_string()))
        .filter(|place| !place.is_empty())
}

/// These figures in order of size, without the zeros.
fn sorted(figures: &[u64]) -> Vec<u64> {
    let mut all: Vec<u64> = figures.iter().copied().filter(|figure| *figure > 0).collect();
    all.sort_unstable();
    all
}

impl FileCount {
    /// Whether its name is that of one box, one station or one way of voting. `Stations` may have all the votes.
    fn is_named_as_place(&self) -> bool {
        let says = |meanings: &[&str]| meanings.iter().any(|meaning| is_named(&self.label, meaning));
        match (says(&["way", "remote", "proxy"]), says(&["room", "in-person"])) {
            (true, is_room) => !is_room,
            (false, true) => !is_summary(&self.label),
            (false, false) => says(&["station", "batch"]) && digit_runs(&self.label).count() == 1,
        }
    }

    fn shared_voters<'o>(&self, other: &'o Self) -> Vec<&'o str> {
        let known: BTreeSet<_> = self.clues.voters.iter().map(|voter| folded_words(voter)).collect();
        other.clues.voters.iter().map(String::as_str).filter(|voter| known.contains(&folded_words(voter))).collect()
    }

    /// The names and the figures of the places that it lists, in rows or in columns.
    fn listed(&self) -> Vec<(&str, Vec<u64>)> {
        let counts = self.loaded.counts.iter().filter(|_| self.names_stations());
        let rows = counts.flat_map(|count| &count.stations).map(|one| (one.station.as_str(), sorted(&one.count.votes)));
        rows.chain(self.clues.columns.iter().map(|(header, figures)| (header.as_str(), sorted(figures)))).collect()
    }

    /// Whether one of the places in these totals has just the votes of a place in the `other` file.
    fn lists_votes_of(&self, other: &Self) -> bool {
        let theirs = other.loaded.counts.iter().flat_map(|count| &count.stations).map(|one| sorted(&one.count.votes));
        let theirs: BTreeSet<_> = theirs.filter(|votes| votes.len() > 1).collect();
        self.are_totals && !other.names_stations() && self.listed().iter().any(|(_, votes)| theirs.contains(votes))
    }
}

fn skip(file: &FileCount) -> Answer {
    leave_out("file", &file.name())
}

impl Parts<'_> {
    /// The votes of a `file`, and by how many they differ from those of the `others` together.
    fn distance(&self, file: usize, others: impl Fn(usize) -> bool) -> (u64, u64) {
        let (mut votes, mut differences) = (Vec::new(), Vec::new());
        for (contest, own) in self.contests.iter().filter_map(|contest| Some((contest, contest.part(file)?))) {
            for at in 0..options(&contest.contest).len() {
                let rest = contest.parts.iter().filter(|part| part.file != file && others(part.file));
                let own = own.votes.get(&at).copied().unwrap_or(0);
                votes.push(own);
                differences.push(own.abs_diff(sum(rest.filter_map(|part| part.votes.get(&at).copied()))));
            }
        }
        (sum(votes), sum(differences))
    }

    /// The file of totals that is named as a summary, and is exactly the sum of the others.
    pub(crate) fn summary(&self) -> Option<usize> {
        self.files.iter().enumerate().position(|(at, file)| {
            file.are_totals
                && is_summary(&file.label)
                && !file.is_named_as_place()
                && matches!(self.distance(at, |_| true), (1.., 0))
        })
    }

    /// The place in the name of a `file`, or else in that of its folder if it has one to itself.
    fn place(&self, file: &FileCount) -> Option<String> {
        let is_alone = self.files.iter().filter(|other| other.path.parent() == file.path.parent()).count() == 1;
        let folder = file.path.parent().filter(|_| is_alone).and_then(|folder| folder.file_name());
        // A year or a day is no place.
        let is_place = |place: &String| {
            place.contains(char::is_alphabetic)
                || file.is_named_as_place()
                || (!place.contains(' ') && year_of(place).is_none())
        };
        file.path.file_stem().into_iter().chain(folder).find_map(|name| place_in(name.to_str()?).filter(is_place))
    }

    fn stations(&self, file: &FileCount) -> BTreeSet<String> {
        let own = self.place(file).filter(|_| !file.names_stations());
        file.listed().iter().filter_map(|(name, _)| place_in(name)).chain(own).collect()
    }

    /// Whether each file has a name of its own, and none is named as the protocol or the summary of others.
    pub(crate) fn have_own_names(&self) -> bool {
        self.files.iter().filter_map(|file| self.place(file)).collect::<BTreeSet<_>>().len() == self.files.len()
    }

    /// Asks about files that may count the votes of others again.
    pub(crate) fn check_overlaps(&self, ledger: &mut Ledger) {
        let mut asked = false;
        for both @ [one, other] in self.added_pairs() {
            let is_recount = without_stage(&one.label).1 != without_stage(&other.label).1;
            let shared = self.stations(one).intersection(&self.stations(other)).next().cloned();
            if one.path.length() > Some(DUPLICATE_BYTES) && are_the_same_bytes(&one.path, &other.path) {
                let name = visible(&other.name());
                ledger.ask(&one.name(), say!("Does “{name}” repeat the votes of other files?"), [skip(other)]);
            } else if let Some(station) = shared.filter(|_| one.are_totals || other.are_totals || is_recount) {
                let question = say!("{} both have station {}. Which counts?", names(both), visible(&station));
                let advice =
                    say!("If both have other stations too, take it out of one. If these are two stations, rename one.");
                let skips = both.into_iter().filter(|_| one.name() != other.name()).map(skip);
                ledger.ask(&one.name(), question, skips.chain([Answer::advice(advice)]));
                asked = true;
            }
        }
        for at in (0..self.files.len()).filter(|_| !asked) {
            self.check_repeat(at, ledger);
        }
    }

    /// Asks about a file whose name or figures suggest that others have its votes. If it is named as a place, warns.
    fn check_repeat(&self, at: usize, ledger: &mut Ledger) {
        let (file, all) = (&self.files[at], || 0..self.files.len());
        let (votes, from_all) = self.distance(at, |_| true);
        let from = |one: usize| self.distance(at, |other| other == one).1;
        let has_ballots = |other: usize| !self.files[other].are_totals;
        let from_ballots = all().filter(|one| has_ballots(*one)).map(from).chain([self.distance(at, has_ballots).1]);
        let least = from_ballots.fold(from_all, u64::min);
        let is_equal = votes > 0 && (least == 0 || all().any(|one| from(one) == 0));
        let is_near = file.are_totals && votes > 0 && least <= votes / VOTES_PER_SLIP;
        let mut others = self
            .added_pairs()
            .filter_map(|[one, other]| match () {
                () if one.label == file.label => Some(other),
                () => (other.label == file.label).then_some(one),
            })
            .peekable();
        let is_nameless = others.peek().is_some() && self.stations(file).is_empty();
        let is_listed = others
            .any(|other| other.lists_votes_of(file) || (is_nameless && other.are_totals && other.listed().len() > 1));
        let may_sum_up = file.are_totals && (is_equal || is_near || is_nameless || is_summary(&file.label));
        let (name, is_open) = (visible(&file.name()), !file.is_named_as_place());
        if is_open && (may_sum_up || is_listed) {
            let rename = say!("If they are further votes, name the file as their place, such as “Box 2” or “Postal”.");
            ledger.ask(
                &file.name(),
                say!("Does “{name}” repeat the votes of other files?"),
                [skip(file), Answer::advice(rename)],
            );
        } else if is_equal || is_listed {
            ledger.remark(say!("“{name}” has the same votes as other files, and is added to them"));
        } else if is_near || (file.are_totals && is_open && self.files.len() > 2 && from_all < votes / 2) {
            ledger.remark(may_be_summary(&file.name()));
        }
    }

    /// Asks about a voter who is named in two files. Numbers may begin anew in each, so they only give a warning.
    pub(super) fn check_voters(&self, ledger: &mut Ledger) {
        for both @ [one, other] in self.added_pairs().filter(|_| self.request.hints.keep != Some(Keep::Every)) {
            let twice = one.shared_voters(other);
            if !twice.is_empty() {
                let voters = quoted_names(twice);
                let advice = say!(
                    "Take the ballot that does not count out of its file. If these are two people, tell their names apart."
                );
                let question = say!("{} both have a ballot of {voters}. Which counts?", names(both));
                ledger.ask(&one.name(), question, [Answer::advice(advice)]);
            }
        }
        self.repeated_voters().for_each(|warning| ledger.remark(warning));
    }

    /// The warnings about files that share voters or numbers. They go into the result, so they name nobody.
    pub(crate) fn repeated_voters(&self) -> impl Iterator<Item = Message> {
        let share = |[one, other]: &[&FileCount; 2]| {
            !one.shared_voters(other).is_empty() || !one.clues.numbers.is_disjoint(&other.clues.numbers)
        };
        self.added_pairs()
            .filter(share)
            .map(|both| say!("{} share voters or ballot numbers, and all their rows are counted", names(both)))
    }
}
