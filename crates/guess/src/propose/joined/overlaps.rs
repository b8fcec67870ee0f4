//! Finds votes that two files have: a protocol beside its ballots, a summary, a recount, a copy, or a voter in both.

use std::collections::BTreeSet;

use saylau_columns::words::year_of;
use saylau_draft::ask::common::{leave_out, name_as_place};
use saylau_draft::ask::{Answer, Check, Doubt, Evidence, Remark};
use saylau_draft::request::Request;
use saylau_draft::source::files::are_the_same_bytes;
use saylau_draft::words::figures::{digit_runs, first_number};
use saylau_draft::words::near::folded_words;
use saylau_draft::words::votes::without_stage;
use saylau_draft::words::{count_distinct, has, has_digit, is_named, is_named_any, padded, pairs, quoted_names, sum};
use saylau_statement::compile::visible;
use saylau_tally::count::Account;
use saylau_tally::message::{Message, say};

use crate::propose::ballots::groups::DUPLICATE_BYTES;
use crate::propose::joined::{FileCount, JoinedContest, options};
use crate::propose::totals::sheets::is_summary;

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
        match (self.is_remote(), says(&["room", "in-person"])) {
            (true, is_room) => !is_room,
            (false, true) => !is_summary(&self.label),
            (false, false) => says(&["station", "batch"]) && digit_runs(&self.label).count() == 1,
        }
    }

    fn is_remote(&self) -> bool {
        is_named_any(&self.label, &["way", "remote", "proxy"])
    }

    /// The voters that the `other` file has too. Addresses tell namesakes apart, and one name may lack its patronymic.
    pub fn shared_voters<'f>(&'f self, other: &'f Self) -> Vec<&'f str> {
        let (own, theirs) = (&self.clues, &other.clues);
        if !own.addresses.is_empty() && !theirs.addresses.is_empty() {
            return own.addresses.intersection(&theirs.addresses).map(String::as_str).collect();
        }
        let short = |name: &String| folded_words(&name.split(' ').take(2).collect::<Vec<_>>().join(" "));
        let full: BTreeSet<_> = own.voters.iter().map(|name| folded_words(name)).collect();
        let shorts: BTreeSet<_> = own.voters.iter().map(short).collect();
        let is_known = |name: &&String| {
            full.contains(&folded_words(name)) || shorts.contains(&folded_words(name)) || full.contains(&short(name))
        };
        theirs.voters.iter().filter(is_known).map(String::as_str).collect()
    }

    /// The sum of one line of its protocols.
    fn total(&self, line: Account) -> u64 {
        sum(self.loaded.counts.iter().flat_map(|count| &count.stations).filter_map(|one| one.count.account(line)))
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

/// The files of one vote, and what they add up to.
pub struct Parts<'p> {
    pub files: &'p [FileCount],
    pub contests: &'p [JoinedContest],
    pub request: &'p Request<'p>,
}

pub fn names(files: [&FileCount; 2]) -> Message {
    quoted_names(files.map(FileCount::name).iter().map(String::as_str))
}

impl Parts<'_> {
    /// Every two files that have a contest in common.
    pub fn added_pairs(&self) -> impl Iterator<Item = [&FileCount; 2]> {
        let all = self.contests.iter().flat_map(|contest| pairs(&contest.parts)).map(|both| both.map(|part| part.file));
        all.collect::<BTreeSet<_>>().into_iter().map(|both| both.map(|at| &self.files[at]))
    }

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
    pub fn summary(&self) -> Option<usize> {
        self.files.iter().enumerate().position(|(at, file)| {
            let others = || self.files.iter().filter(|other| other.label != file.label);
            let agrees = |line| [0, sum(others().map(|other| other.total(line)))].contains(&file.total(line));
            file.are_totals
                && [Account::Invalid, Account::OnList].into_iter().all(agrees)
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
        let own = self.place(file).filter(|_| !file.names_stations() || file.is_named_as_place());
        let titled =
            file.has_only_sheets().then(|| file.clues.stations.values().map(u64::to_string)).into_iter().flatten();
        file.listed().iter().filter_map(|(name, _)| place_in(name)).chain(own).chain(titled).collect()
    }

    /// A place that both files have. `Hall (1)` and `Hall old` may be versions of `Hall`.
    fn shared_station(&self, both: [&FileCount; 2]) -> Option<String> {
        let [own, theirs] = both.map(|file| self.stations(file));
        let extended = |file: &FileCount, others: &BTreeSet<String>| {
            let place = self.place(file).filter(|place| !file.names_stations() && !has_digit(place))?;
            others.iter().any(|other| padded(other).starts_with(&padded(&place))).then_some(place)
        };
        own.intersection(&theirs)
            .next()
            .cloned()
            .or_else(|| extended(both[0], &theirs))
            .or_else(|| extended(both[1], &own))
    }

    /// The words that the name of a `file` has beside its place, as `Hall budget` has.
    pub fn subject(&self, file: &FileCount) -> String {
        let place = self.place(file).filter(|_| file.is_named_as_place()).unwrap_or_default();
        let is_place =
            |word: &&str| is_named_any(word, &["room", "in-person", "way", "remote", "proxy", "station", "batch"]);
        let (places, others): (Vec<&str>, Vec<&str>) = place.split(' ').partition(is_place);
        // A place may be a phrase, such as `in person`.
        if places.is_empty() { String::new() } else { others.join(" ") }
    }

    /// Whether their names are like `Hall budget` and `Hall merger`.
    pub fn are_of_one_room(&self, both: [&FileCount; 2]) -> bool {
        let words = |file: &FileCount| {
            self.place(file)
                .filter(|place| file.is_named_as_place() && !has_digit(place))
                .map(|place| folded_words(&place))
        };
        words(both[0]).zip(words(both[1])).is_some_and(|(one, other)| !one.is_disjoint(&other))
    }

    /// Whether their names show that they have different votes, and neither speaks of the other. A box may stand in the
    /// hall, and `Electronic` may be `Online`.
    fn are_evidently_apart(&self, both @ [one, other]: [&FileCount; 2]) -> bool {
        let speaks_of = |file: &FileCount, other| {
            self.place(other).is_some_and(|place| {
                place.contains(char::is_alphabetic)
                    && file.clues.texts.iter().any(|text| padded(text).contains(&padded(&place)))
            })
        };
        let are_numbered_alike = both.iter().all(|file| has_digit(&file.label) && !file.is_remote())
            && is_named(&one.label, "batch") == is_named(&other.label, "batch");
        both.iter().all(|file| file.is_named_as_place())
            && (one.is_remote() != other.is_remote() || are_numbered_alike)
            && !speaks_of(one, other)
            && !speaks_of(other, one)
    }

    /// The totals that are added to ballots, although nothing shows that they are not a count of these.
    pub fn doubtful_totals(&self) -> impl Iterator<Item = &FileCount> {
        let doubted = self
            .added_pairs()
            .filter(|both| both[0].are_totals != both[1].are_totals && !self.are_evidently_apart(*both));
        doubted.flatten().filter(|file| file.are_totals)
    }

    /// Whether each file has a name of its own, and none is named as the protocol or the summary of others.
    pub fn have_own_names(&self) -> bool {
        count_distinct(self.files.iter().filter_map(|file| self.place(file))) == self.files.len()
    }

    /// Finds the files that may count the votes of others again.
    pub fn overlaps(&self) -> Vec<(String, Doubt)> {
        let pairs = self.added_pairs().filter_map(|both| Some((both[0].name(), self.overlap(both)?)));
        let mut all: Vec<_> = pairs.collect();
        let are_open = !all.iter().any(|(_, doubt)| doubt.is_question());
        for (at, file) in self.files.iter().enumerate() {
            let is_doubtful = self.doubtful_totals().any(|totals| totals.label == file.label);
            let evidence = are_open.then(|| self.repeat(at)).flatten().or(is_doubtful.then_some(Evidence::Weak));
            all.extend(evidence.map(|evidence| (file.name(), repeats_others(file, evidence))));
        }
        all
    }

    /// Doubts a file that is another in a different format or a copy of it, or that has one of its stations.
    fn overlap(&self, both @ [one, other]: [&FileCount; 2]) -> Option<Doubt> {
        let shared = self.shared_station(both);
        let is_converted = one.path.with_extension("") == other.path.with_extension("")
            || (shared.is_some() && one.path.extension() != other.path.extension() && !one.names_stations());
        if is_converted || (one.path.length() > Some(DUPLICATE_BYTES) && are_the_same_bytes(&one.path, &other.path)) {
            let mut doubt = repeats_others(other, Evidence::Certain);
            doubt.answers.truncate(1 + usize::from(is_converted));
            return Some(doubt);
        }
        let (names, station) = (names(both), visible(&shared?));
        let is_recount = without_stage(&one.label).1 != without_stage(&other.label).1;
        let skips = both.into_iter().filter(|_| one.name() != other.name()).map(skip);
        let advice =
            say!("If both have other stations too, take it out of one. If these are two stations, rename one.");
        Some(Doubt::new(
            Check::CountedTwice,
            // The ballots of one station may be typed in two files.
            Evidence::certain_if(one.are_totals || other.are_totals || is_recount),
            say!("{} both have ballots of station {}, and all are counted", names, station),
            say!("{} both have station {}. Which counts?", names, station),
            skips.chain([Answer::advice(advice)]),
        ))
    }

    /// How much its name and figures suggest that others have the votes of a file. It is weak if that is named as a place.
    fn repeat(&self, at: usize) -> Option<Evidence> {
        let (file, all) = (&self.files[at], || 0..self.files.len());
        let (votes, from_all) = self.distance(at, |_| true);
        let from = |one: usize| self.distance(at, |other| other == one).1;
        let has_ballots = |other: usize| !self.files[other].are_totals;
        let from_ballots = all().filter(|one| has_ballots(*one)).map(from).chain([self.distance(at, has_ballots).1]);
        let least = from_ballots.fold(from_all, u64::min);
        let is_equal = votes > 0 && (least == 0 || all().any(|one| from(one) == 0));
        let is_near = file.are_totals && votes > 0 && least <= votes / VOTES_PER_SLIP;
        let meets = |other: &usize| {
            *other != at && self.contests.iter().any(|contest| contest.part(at).and(contest.part(*other)).is_some())
        };
        let mut others = all().filter(meets).map(|other| &self.files[other]).peekable();
        let is_nameless = others.peek().is_some() && self.stations(file).is_empty();
        // Unsigned ballots of no place are rather those that the totals count.
        let is_paper = !file.are_totals && file.clues.voters.is_empty() && file.clues.addresses.is_empty();
        let may_have_it =
            |other: &FileCount| other.are_totals && (other.listed().len() > 1 || (is_paper && !other.is_remote()));
        let is_listed = others.any(|other| other.lists_votes_of(file) || (is_nameless && may_have_it(other)));
        let is_sum =
            file.are_totals && from_all == 0 && self.files.len() > 2 && !file.is_remote() && !has_digit(&file.label);
        let may_sum_up = file.are_totals && (is_equal || is_near || is_nameless || is_summary(&file.label));
        let listed = file.listed();
        let has_numbers = listed.len() > 1 && listed.iter().all(|(station, _)| has_digit(station));
        let is_open = is_sum || !file.is_named_as_place();
        if is_open && (may_sum_up || is_listed) {
            return Some(Evidence::Certain);
        }
        let is_close = file.are_totals && is_open && !has_numbers && self.files.len() > 2 && from_all < votes / 2;
        (is_equal || is_listed || is_near || is_close).then_some(Evidence::Weak)
    }
}

fn repeats_others(file: &FileCount, evidence: Evidence) -> Doubt {
    let (name, options) = (visible(&file.name()), skip(file).arguments);
    let warning = say!("“{name}” is added to the other files; if it repeats their votes, add {}", options[0]);
    let question = say!("Does “{name}” repeat the votes of other files?");
    Doubt::new(Check::CountedTwice, evidence, Remark::new(&warning, options), question, [skip(file), name_as_place()])
}
