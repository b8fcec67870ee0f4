//! Matches tables of totals against `--candidates`, which fixes who is on the ballot paper and gives names to codes.

use std::collections::{BTreeMap, BTreeSet};

use saylau_sheets::alike::fold;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

use super::names::exclude_option;
use super::papers::Paper;
use crate::ask::error::TallyError;
use crate::ask::ledger::Ledger;
use crate::ask::{Answer, Argument};
use crate::open::lists::facts::Withdrawal;
use crate::open::lists::{Candidate, List};
use crate::request::Request;
use crate::words::choices::role;
use crate::words::near::{may_be_same_name, meant_by};
use crate::words::wording::sanitized;

/// Matches the tables' names and codes against the candidates list at `path`. Returns a map from each differing
/// spelling to the listed name, and the candidates. A name found on only one side goes to the ledger.
pub(super) fn spellings(
    path: &InputPath,
    papers: &[Paper],
    request: &Request,
    ledger: &mut Ledger,
) -> Result<(BTreeMap<String, String>, Vec<Candidate>), TallyError> {
    // The tables' codes show which column of the list they refer to, so use them even after they were replaced by
    // names.
    let code =
        |name: &str| request.hints.same.iter().rfind(|(code, meant)| meant == name && code.contains(char::is_numeric));
    let names = papers.iter().flat_map(|paper| &paper.names);
    let chosen = names.map(|name| fold(code(name).map_or(name, |(code, _)| code))).collect();
    let places: BTreeSet<String> =
        papers.iter().map(|paper| fold(&paper.title)).filter(|title| !title.is_empty()).collect();
    let list = List::read(path, &request.look)?;
    let (listed, layout) = (list.candidates(&chosen, &places)?, list.layout(&chosen, &places)?);
    list.unused(&layout.columns(), layout.has_header, ledger);
    let has_places =
        listed.iter().any(|one| one.constituency.as_ref().is_some_and(|place| places.contains(&fold(place))));
    let mut meant: BTreeMap<&str, &str> = BTreeMap::new();
    let mut found = BTreeSet::new();
    for paper in papers {
        let stands = |one: &&Candidate| {
            !has_places || one.constituency.as_ref().is_none_or(|place| fold(place) == fold(&paper.title))
        };
        let own: Vec<&Candidate> = listed.iter().filter(stands).collect();
        for (at, name) in paper.names.iter().enumerate() {
            let is_it = |one: &&&Candidate| {
                one.code.iter().chain([&one.name]).any(|written| fold(written) == fold(name))
                    || (!paper.has_plain_names() && may_be_same_name(name, &one.name))
            };
            match own.iter().filter(is_it).min_by_key(|one| one.name != *name) {
                Some(one) => {
                    found.insert((&one.name, &one.code));
                    meant.extend(paper.has_plain_names().then_some((*name, one.name.as_str())));
                }
                // Votes against all need no list entry, and a candidate of another constituency has no votes in this
                // one.
                None if role(name) == Some("against-all") || paper.votes[at] == 0 => {}
                None => ask_about_unlisted(paper, at, &own, ledger),
            }
        }
    }
    // Some are rightly missing: a runoff has only two candidates, the list may cover both votes, and a withdrawn
    // candidate may be struck from the protocol.
    let is_missed = |one: &Candidate| {
        !request.hints.is_runoff
            && one.facts.withdrawal != Some(Withdrawal::BeforeTheVote)
            && (one.constituency.is_some() == request.choices.splits()
                || listed.iter().all(|other| other.constituency.is_some() == one.constituency.is_some()))
    };
    for one in listed.iter().filter(|one| is_missed(one) && !found.contains(&(&one.name, &one.code))) {
        ledger.warn(sanitized(&say!(
            "“{}” is in the list of candidates, and no table has a figure for this name",
            one.name
        )));
    }
    let mut spellings = BTreeMap::new();
    for (written, name) in meant.into_iter().filter(|(written, name)| written != name) {
        // Do not propose a replacement that was already requested but had no effect.
        if request.hints.same.iter().all(|(said, meant)| said != written || meant != name) {
            spellings.insert(written.to_owned(), name.to_owned());
        }
    }
    Ok((spellings, listed))
}

fn ask_about_unlisted(paper: &Paper, at: usize, listed: &[&Candidate], ledger: &mut Ledger) {
    let (name, names) = (paper.names[at], || listed.iter().map(|one| one.name.as_str()));
    let same = match meant_by(name, names()) {
        Some(meant) => Answer::new([Argument::same(name, meant)], say!("another spelling of this name")),
        None => Answer::new([Argument::same(name, "NAME")], say!("another spelling of NAME")),
    };
    let out = exclude_option(paper, at).map(|option| Answer::new([option], say!("no votes of its own")));
    let ways = [same, Answer::new([Argument::invalid(name)], say!("a spoilt ballot"))].into_iter().chain(out);
    let question =
        say!("What is “{name}”? It has {} {0|vote|votes}, and is not in the list of candidates.", paper.votes[at]);
    ledger.ask_about_name(name, paper.file(), sanitized(&question), ways);
}
