//! Asks about sheets or files that are added up, although they are named as different votes.

use std::collections::BTreeSet;
use std::path::Path;

use saylau_columns::words::{Word, norm};
use saylau_tally::message::say;

use crate::ask::Answer;
use crate::ask::common::{add_up, count_apart, count_only, is_the_runoff};
use crate::ask::ledger::Ledger;
use crate::request::choices::DraftChoices;
use crate::words::figures::first_number;
use crate::words::wording::quoted_names;
use crate::words::{has, round_in_name, words_of_name};

/// Checks the `sheets` and `paths` that make up the only vote of an election.
pub(crate) fn check<'n>(
    file: &str,
    sheets: impl Iterator<Item = &'n str>,
    paths: impl Iterator<Item = &'n Path>,
    choices: &DraftChoices,
    ledger: &mut Ledger,
) {
    if !choices.decides() || choices.told().any(|told| told.columns.split(',').any(|column| column == "file")) {
        return;
    }
    let sheets = one_of_each(sheets, choices);
    let files = one_of_each(paths.filter_map(|path| path.file_stem()?.to_str()), choices);
    let (names, apart) = match (sheets.len(), files.len()) {
        (2.., _) => (&sheets, sheets.iter().map(|sheet| count_only("sheet", sheet)).collect()),
        (_, 2..) => (&files, vec![runoff_among(&files, choices).unwrap_or_else(count_apart)]),
        _ => return,
    };
    let names = quoted_names(names.iter().copied());
    let question = say!("{names} are different votes by their names. Are they places of one vote?");
    ledger.ask(file, question, [add_up()].into_iter().chain(apart));
}

/// The answer that one of these `files` is the runoff, if its name says so.
fn runoff_among(files: &[&str], choices: &DraftChoices) -> Option<Answer> {
    let name = files.iter().find(|name| choices.may_have_runoff() && round_in_name(name) == Some(true))?;
    let meaning = say!("no, “{name}” is the runoff: name it here, and not among the other files");
    Some(Answer { meaning, ..is_the_runoff(name) })
}

/// One of these `names` for each round, office and numbered question that they speak of.
fn one_of_each<'n>(names: impl Iterator<Item = &'n str>, choices: &DraftChoices) -> Vec<&'n str> {
    let vote = |name: &str| {
        // `Office 2` is a place.
        let is_place = || ["role", "station"].iter().any(|meaning| has(&words_of_name(name), meaning));
        let is_question = || choices.answers() && has(&words_of_name(name), "motion") && !is_place();
        let question = || first_number(name).filter(|_| is_question()).map(|number| number.to_string());
        let office = || Word::Office.is(name).then(|| norm(name));
        round_in_name(name).map(|is_second| is_second.to_string()).or_else(question).or_else(office)
    };
    let mut seen = BTreeSet::new();
    names.filter(|name| vote(name).is_some_and(|vote| seen.insert(vote))).collect()
}
