//! `--strict`: nothing may be proposed. What is gets listed, with the options that state it all.

use std::collections::BTreeSet;
use std::path::Path;

use saylau_draft::amend::Plan;
use saylau_draft::ask::{Answer, Argument, Check, DraftError, Ledger, Question};
use saylau_draft::election::in_memory_input;
use saylau_draft::request::{Request, RowFilter};
use saylau_draft::side_tables::lists::List;
use saylau_ingest::Loaded;
use saylau_tally::election::Role;
use saylau_tally::message::say;
use saylau_tally::text::Language;

use super::planned;

/// Fails if anything in the `plan` of a request is not stated.
pub(super) fn check(plan: &Plan, request: &Request) -> Result<(), DraftError> {
    let open = unsettled(plan, request);
    if open.is_empty() {
        return Ok(());
    }
    let mut all: Vec<Argument> = Vec::new();
    for one in open.iter().flat_map(|answer| &answer.arguments) {
        all.extend((!all.contains(one)).then(|| one.clone()));
    }
    let is_whole =
        open.iter().all(|answer| !answer.arguments.is_empty()) && gives_the_same(&all, plan, request) == Some(true);
    let question = Question::new(
        Check::Strict,
        request.paths[0].display().to_string(),
        say!("--strict allows no guess and no loose end. Settle each of these:"),
        open,
    );
    Err(DraftError::Asked(vec![
        question.settled_by(is_whole.then(|| Answer::new(all, say!("If all of this is right, state it")))),
    ]))
}

fn unsettled(plan: &Plan, Request { look, choices, hints, .. }: &Request) -> Vec<Answer> {
    let mut ledger = Ledger::default();
    plan.reading.unsettled.iter().for_each(|one| ledger.guess(one.clone()));
    if hints.candidates.is_none() && !choices.answers() && (plan.is_closed != Some(true) || plan.groups.is_some()) {
        let names = plan.count.as_ref().ok().and_then(typed_paper);
        ledger.guess(Answer::new(
            [names.map_or(Argument::placeholder("candidates", "FILE"), |names| Argument::new("candidates", names))],
            say!("the ballot paper, which is taken from the files otherwise"),
        ));
    }
    // `--encoding` is for the ballots first, so it cannot settle a side table alone.
    let is_side_table = |name: &str| hints.tables().any(|table| table.file_name() == Path::new(name).file_name());
    let sources = plan.count.iter().flat_map(|loaded| &loaded.sources);
    for encoding in sources
        .filter(|source| choices.encoding.is_none() && !is_side_table(&source.path))
        .filter_map(|source| source.read_as.as_ref()?.encoding.as_ref())
        .filter(|name| !name.starts_with("utf-"))
    {
        ledger.guess(Answer::new([Argument::new("encoding", encoding)], say!("the letters are not UTF-8")));
    }
    for table in hints.tables().filter(|_| choices.encoding.is_none()) {
        if List::read(&table, look).is_ok_and(|list| !list.dialect.is_unicode()) {
            ledger.guess(Answer::advice(say!("Save {} as UTF-8: its encoding was guessed.", table.display())));
        }
    }
    ledger.unsettled().to_vec()
}

/// The names as `--candidates` takes them without a file; `None` if they are too many to check by eye, or one has a comma.
fn typed_paper(loaded: &Loaded) -> Option<String> {
    const MAX_NAMES: usize = 40;
    let options =
        loaded.election.contests.iter().flat_map(|contest| &contest.constituencies).flat_map(|paper| &paper.options);
    let mut seen = BTreeSet::new();
    let names: Vec<&str> = options
        .filter(|option| option.role != Role::AgainstAll)
        .map(|option| option.name.get(Language::English))
        .filter(|name| seen.insert(*name))
        .collect();
    (names.len() <= MAX_NAMES && !names.iter().any(|name| name.contains([',', ';', '"']))).then(|| names.join(","))
}

/// Whether the request with these `options` too leaves nothing to propose, and has the figures of `plan`. A position
/// may mean another column in another table, so only reading the files again shows that.
fn gives_the_same(options: &[Argument], plan: &Plan, request: &Request) -> Option<bool> {
    let (mut stated, mut hints, mut filters) = (request.clone(), request.hints.clone(), request.filters.to_vec());
    for Argument { name, value, .. } in options {
        match *name {
            "column" => stated.choices.columns.push(value.clone()),
            "encoding" => (stated.choices.encoding, stated.look.encoding) = (Some(value.clone()), Some(value.as_str())),
            "invalid" => hints.invalid.push(value.clone()),
            "skip" => filters.extend(value.split_once('=').map(|(column, cell)| RowFilter::skip(column, cell))),
            "candidates" => {
                let table = ("candidates.csv".to_owned(), format!("candidate\n{}\n", value.replace(',', "\n")));
                hints.candidates = Some(in_memory_input(&request.store, &table).0);
            }
            _ => return None,
        }
    }
    stated.look.described = stated.choices.describe_votes();
    let stated = Request { hints: &hints, filters: &filters, ..stated };
    let again = planned(&stated).ok()?;
    let figures = |plan: &Plan| {
        plan.count
            .as_ref()
            .ok()?
            .counts
            .iter()
            .map(|count| Some(count.sums().ok()?.constituencies))
            .collect::<Option<Vec<_>>>()
    };
    Some(unsettled(&again, &stated).is_empty() && figures(&again)? == figures(plan)?)
}
