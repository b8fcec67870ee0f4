//! Asks about sheets or files that are added up, although they are named as different votes.

use std::collections::BTreeSet;
use std::path::Path;

use saylau_columns::words::{Word, norm};
use saylau_tally::message::say;

use crate::ask::Answer;
use crate::ask::common::{add_up_or_count_one, is_the_runoff};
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
    let (sheets, files) =
        (one_of_each(sheets, choices), one_of_each(paths.filter_map(|path| path.file_stem()?.to_str()), choices));
    let (names, ways) = match (sheets.len(), files.len()) {
        (2.., _) => (quoted_names(sheets.iter().copied()), add_up_or_count_one(sheets.into_iter())),
        (_, 2..) => {
            let second = files.iter().find(|name| choices.may_have_runoff() && round_in_name(name) == Some(true));
            let apart = second.map_or_else(
                || Answer::advice(say!("If not, count each by itself.")),
                |name| Answer {
                    meaning: say!("no, “{name}” is the runoff: name it here, and not among the other files"),
                    ..is_the_runoff(name)
                },
            );
            (quoted_names(files), [add_up_or_count_one([].into_iter()), vec![apart]].concat())
        }
        _ => return,
    };
    ledger.ask(file, say!("{names} are different votes by their names. Are they places of one vote?"), ways);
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
