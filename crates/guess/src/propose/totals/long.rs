//! Decides whether the beginning of a long table is enough, by what the engine has counted in all its rows.

use std::collections::{BTreeMap, BTreeSet};

use saylau_columns::cell::is_spreadsheet_error;
use saylau_draft::words::choices::{is_account_name, role};
use saylau_draft::words::has_digit;
use saylau_draft::words::near::may_be_local_spelling;
use saylau_draft::words::neighbours::near_names;
use saylau_ingest::Loaded;
use saylau_reading::words::has_total;
use saylau_sheets::alike::fold;
use saylau_statement::says_total;
use saylau_tally::count::ContestCount;
use saylau_tally::election::{Constituency, Role};
use saylau_tally::finding::Severity;
use saylau_tally::text::{Id, Language};

/// Whether the count has anything that the checks would ask about: a name that may be another's or nobody's, a place
/// that may be a total, or an objection of the engine.
pub fn needs_every_row(loaded: &Loaded) -> bool {
    let mut contests = loaded.election.contests.iter().zip(&loaded.counts);
    loaded.findings.iter().any(|finding| finding.severity == Severity::Blocking)
        || has_odd_place(&loaded.counts)
        || contests.any(|(contest, count)| contest.constituencies.iter().any(|paper| has_odd_name(paper, count)))
}

fn has_odd_name(paper: &Constituency, count: &ContestCount) -> bool {
    let contenders = paper.options.iter().zip(0..).filter(|(option, _)| option.role == Role::Contender);
    let names: BTreeMap<&str, usize> =
        contenders.map(|(option, at)| (option.name.get(Language::English), at)).collect();
    let meet = |one: &str, other: &str| {
        let mut own = count.stations.iter().filter(|station| station.constituency == paper.id);
        own.any(|station| [one, other].iter().all(|name| station.count.votes[names[name]] > 0))
    };
    !are_plain(&names.keys().copied().collect(), meet) || names.keys().any(|name| role(name).is_some())
}

/// Whether a station has the word for a total, or lacks a number where others have one.
fn has_odd_place(counts: &[ContestCount]) -> bool {
    // The contests of one ballot have the same stations, and most of those differ only in their numbers.
    let distinct = counts.chunk_by(|one, next| stations(one).eq(stations(next))).flat_map(|alike| stations(&alike[0]));
    let mut forms = BTreeSet::new();
    forms.extend(distinct.map(|station| station.as_str().replace(char::is_numeric, "0")));
    let numbered = forms.iter().filter(|form| form.rsplit('/').next().is_some_and(has_digit)).count();
    (1..forms.len()).contains(&numbered)
        || forms.iter().flat_map(|form| form.split('/')).any(|cell| says_total(cell) || has_total(cell))
}

fn stations(count: &ContestCount) -> impl Iterator<Item = &Id> {
    count.stations.iter().map(|station| &station.station)
}

/// Whether no check has anything to say of these names. Alike ones are two candidates if they `meet` in a place.
pub fn are_plain(names: &BTreeSet<&str>, meet: impl Fn(&str, &str) -> bool) -> bool {
    near_names(names.iter().copied()).iter().all(|(name, near)| {
        !is_spreadsheet_error(name)
            && !is_account_name(name)
            && !near
                .iter()
                .any(|other| fold(name) == fold(other) || (may_be_local_spelling(name, other) && !meet(name, other)))
    })
}
