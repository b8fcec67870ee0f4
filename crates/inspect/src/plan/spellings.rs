//! Proposes which names in totals are spellings of others, or codes in `--candidates`. The tables are then read again
//! with these as options.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use saylau_checks::names::Rows;
use saylau_checks::totals::papers::{Paper, PlaceResult};
use saylau_draft::ask::{Ledger, TallyError};
use saylau_draft::request::{DraftKind, Request};
use saylau_draft::side_tables::lists::{Candidate, List};
use saylau_draft::words::choices::{AGAINST_ALL, bare_name, role};
use saylau_draft::words::near::may_be_same_name;
use saylau_draft::words::{Spoilt, answer, are_distinct};
use saylau_guess::propose::totals::TableReading;
use saylau_guess::state::headers::sole_candidate;
use saylau_sheets::alike::fold;
use saylau_sheets::input::InputPath;
use saylau_tally::message::say;

/// Each name as it is written, with the name that it stands for.
type Spellings = BTreeMap<String, String>;

/// The spellings in these `papers`, and the entries of the table of candidates if they were matched against one.
pub(super) fn propose(
    papers: &[Paper],
    request: &Request,
    ledger: &mut Ledger,
) -> Result<(Spellings, Option<Vec<Candidate>>), TallyError> {
    let answers = for_and_against(papers, request)?;
    Ok(match &request.hints.candidates {
        _ if !answers.is_empty() => (answers, None),
        Some(path) => by_list(path, papers, request, ledger).map(|(all, listed)| (all, Some(listed)))?,
        None => (look_alikes(papers, request).into_iter().chain(spoilt(papers, request)).collect(), None),
    })
}

/// The names that an earlier one of several tables has in another case.
pub(super) fn in_other_case(results: &[TableReading], request: &Request) -> Spellings {
    let (mut firsts, mut all) = (BTreeMap::new(), Spellings::new());
    for (at, taken) in results.iter().enumerate().filter(|_| results.len() > 1 && request.choices.decides()) {
        for (_, name, _) in taken.reading.options() {
            let (table, first) = *firsts.entry(name.to_lowercase()).or_insert((at, name));
            if table != at && first != name && !request.hints.explains(name) {
                all.insert(name.clone(), first.clone());
            }
        }
    }
    all
}

/// The words for spoilt ballots among the names of ballots that only the reader of tables could read.
fn spoilt(papers: &[Paper], request: &Request) -> Spellings {
    let of_ballots = papers.iter().filter(|paper| paper.places.iter().all(|place| place.taken.reading.facts.ballots));
    let names = of_ballots.flat_map(|paper| &paper.names).filter(|name| !request.hints.explains(name));
    let is_open = request.choices.decides() && !request.choices.answers() && request.choices.reading.is_none();
    let spoilt = names.filter(|name| is_open && Spoilt::from_cell(name).is_some());
    spoilt.map(|name| ((*name).to_owned(), "spoilt".to_owned())).collect()
}

/// The names that only look like another, which more places have.
fn look_alikes(papers: &[Paper], request: &Request) -> Spellings {
    let mut all = BTreeMap::new();
    // Merge nothing under `--reading`: its numbers refer to the readings of the names as written.
    for paper in papers.iter().filter(|paper| paper.has_plain_names() && request.choices.reading.is_none()) {
        if are_distinct(paper.names.iter().map(|name| fold(name))) {
            continue;
        }
        let mut places = vec![0_usize; paper.names.len()];
        paper
            .places
            .iter()
            .flat_map(|place| &place.figures)
            .for_each(|figure| places[figure.name] += usize::from(figure.votes > 0));
        let mut order: Vec<usize> = (0..places.len()).filter(|at| places[*at] > 0).collect();
        order.sort_by_key(|at| std::cmp::Reverse(places[*at]));
        let mut usual = BTreeMap::new();
        for written in order
            .into_iter()
            .map(|at| paper.names[at])
            .filter(|name| !fold(name).is_empty() && !request.hints.explains(name))
        {
            let name = *usual.entry(fold(written)).or_insert(written);
            // Two spellings with a column each in one table may be two candidates.
            let has_both = |place: &PlaceResult| {
                [written, name].iter().all(|name| place.taken.open.headers.iter().any(|header| header == name))
            };
            if name != written
                && paper.never_meet(written, name)
                && !paper.places.iter().any(has_both)
                && !all.contains_key(name)
            {
                all.insert(written.to_owned(), name.to_owned());
            }
        }
    }
    all
}

/// For a yes/no vote on a single candidate, maps "yes" to the candidate's name, taken from the candidates list or a
/// column, and "no" to against all. Empty for any other vote.
fn for_and_against(papers: &[Paper], request: &Request) -> Result<Spellings, TallyError> {
    let is_by_law = request.choices.kind != DraftKind::Custom && !request.choices.answers();
    let [paper] = papers else { return Ok(BTreeMap::new()) };
    let given =
        |wanted: bool| paper.names.iter().find(|name| answer(name) == Some(wanted) && !request.hints.explains(name));
    let (Some(yes), Some(no), 2, true) = (given(true), given(false), paper.names.len(), is_by_law) else {
        return Ok(BTreeMap::new());
    };
    let list = request.hints.candidates.as_ref().map(|path| List::read(path, &request.look)).transpose()?;
    let listed = list.as_ref().and_then(List::only_name).map(str::to_owned);
    let in_table = sole_candidate(paper.places[0].taken.table).map(|(_, name)| name);
    let name = listed.or(in_table).filter(|name| !name.is_empty());
    Ok(name
        .into_iter()
        .flat_map(|name| [((*yes).to_owned(), name), ((*no).to_owned(), AGAINST_ALL.to_owned())])
        .collect())
}

/// Matches the tables' names and codes against the candidates list at `path`. Returns a map from each differing
/// spelling to the listed name, and the candidates. A name that is not listed goes to the ledger.
fn by_list(
    path: &InputPath,
    papers: &[Paper],
    request: &Request,
    ledger: &mut Ledger,
) -> Result<(Spellings, Vec<Candidate>), TallyError> {
    // The tables' codes show which column of the list they refer to, so use them even after they were replaced by
    // names.
    let code =
        |name: &str| request.hints.same.iter().rfind(|(code, meant)| meant == name && code.contains(char::is_numeric));
    let names = papers.iter().flat_map(|paper| &paper.names);
    let chosen = names
        .flat_map(|name| code(name).map_or([*name, bare_name(name)], |(code, _)| [code, bare_name(code)]))
        .map(fold)
        .collect();
    let places: BTreeSet<String> =
        papers.iter().map(|paper| fold(&paper.title)).filter(|title| !title.is_empty()).collect();
    let list = List::read(path, &request.look)?;
    let (listed, layout) = (list.candidates(&chosen, &places)?, list.layout(&chosen, &places)?);
    list.unused(&layout.columns(), layout.has_header, ledger);
    let has_places = listed.iter().any(|one| papers.iter().any(|paper| one.stands_in(&paper.title)));
    let mut meant: BTreeMap<&str, &str> = BTreeMap::new();

    for paper in papers {
        let stands = |one: &&Candidate| !has_places || one.constituency.is_none() || one.stands_in(&paper.title);
        let own: Vec<&Candidate> = listed.iter().filter(stands).collect();
        let checks = LazyCell::new(|| paper.to_names());
        let by_name = Candidate::by_name(own.iter().copied());
        for (at, name) in paper.names.iter().enumerate() {
            let is_like = |one: &&&Candidate| !paper.has_plain_names() && may_be_same_name(name, &one.name);
            let is_only = |bare: &&str| paper.names.iter().filter(|other| bare_name(other) == *bare).count() == 1;
            match by_name(name)
                .or_else(|| Some(bare_name(name)).filter(is_only).and_then(&by_name))
                .or_else(|| own.iter().find(is_like).copied())
            {
                Some(one) => meant.extend(paper.has_plain_names().then_some((*name, one.name.as_str()))),
                // Votes against all or for others need no list entry, and a candidate of another constituency has no
                // votes in this one.
                None if role(name) == Some("against-all") || request.hints.is_others(name) || paper.votes[at] == 0 => {}
                None => {
                    let allowed: Vec<&str> = own.iter().map(|one| one.name.as_str()).collect();
                    checks.ask_about_unlisted(name, &say!("it is not in the list of candidates"), &allowed, ledger);
                }
            }
        }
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
