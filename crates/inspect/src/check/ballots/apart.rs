//! Checks tables of ballots that are not added up because their columns differ, as those of the hall and the proxies do.

use std::collections::BTreeSet;

use saylau_columns::headers::counts_votes;
use saylau_sheets::error::Error;
use saylau_statement::compile::visible;
use saylau_tally::message::say;

use crate::ask::common::{add_up, are_parts, each_sheet_alone};
use crate::ask::ledger::Ledger;
use crate::check::totals::sheets::kept_apart;
use crate::open::heads::Head;
use crate::propose::BallotContext;
use crate::propose::ballots::BallotSet;
use crate::propose::ballots::contests::{Contest, Election};
use crate::propose::sample::questions::UNTITLED;
use crate::words::votes::is_way_of_voting;
use crate::words::wording::quoted_names;
use crate::words::{answer, choice_key, has, has_digit, repeated};

fn choices(contest: &Contest) -> BTreeSet<String> {
    contest.papers.iter().flat_map(|paper| &paper.options).map(|option| choice_key(&option.name)).collect()
}

/// Doubts two contests with the same choices, if no header says what either is about. All motions have the same answers,
/// and people may stand for two offices, so it is a question only for people in a table that is named like `Postal`.
pub(crate) fn check_contests(election: &Election, all: &[BallotSet], asking: &BallotContext, ledger: &mut Ledger) {
    if all.len() < 2 || !asking.choices.decides() || asking.choices.told().any(|told| told.names_files()) {
        return;
    }
    let files = |contest: &Contest| &all[contest.parts[0].table].files;
    let is_untitled = |contest: &Contest| contest.name.is_empty() || contest.name == UNTITLED;
    let is_open = |contest: &&Contest| {
        contest.follows.is_none()
            && !files(contest).is_second
            && (is_untitled(contest) || is_way_of_voting(&contest.name))
    };
    let open: Vec<&Contest> = election.contests.iter().filter(is_open).collect();
    let pairs = open.iter().enumerate().flat_map(|(at, one)| open[at + 1..].iter().map(move |other| [*one, *other]));
    for pair in pairs.filter(|pair| pair[0].parts[0].table != pair[1].parts[0].table) {
        let [one, other] = pair.map(choices);
        if 2 * one.intersection(&other).count() <= one.len().min(other.len()) {
            continue;
        }
        let labels = pair.map(files).map(|files| {
            let file = || files.paths[0].file_stem().unwrap_or_default().to_string_lossy().into_owned();
            files.dialects[0].sheet.clone().unwrap_or_else(file)
        });
        let names = quoted_names(labels.iter().map(String::as_str));
        let is_motion = pair[0].meanings.keys().any(|name| answer(name).is_some());
        if is_motion || !pair.iter().copied().all(is_untitled) || !labels.iter().any(|label| is_way_of_voting(label)) {
            ledger.remark(kept_apart(&names));
        } else {
            return ledger.ask(&asking.file, are_parts(&names), [add_up(), each_sheet_alone()]);
        }
    }
}

/// Warns of the `unread` files and sheets that have the choices of a contest in a column. A list of the candidates has
/// each once, in its first column or under a header that says so.
pub(crate) fn check_unread(election: &Election, unread: &[Head], ledger: &mut Ledger) -> Result<(), Error> {
    let counted: BTreeSet<String> = election.contests.iter().flat_map(choices).collect();
    for head in unread {
        let (rows, _) = head.sample()?;
        let mut first = head.headers.iter().zip(rows.iter().take(1).flatten());
        if first.any(|(header, cell)| has_digit(cell) && counts_votes(header)) {
            continue;
        }
        let has_choices = |at: &usize| {
            let cells = || rows.iter().map(|row| row[*at].as_str()).filter(|cell| counted.contains(&choice_key(cell)));
            let may_list = || {
                ((*at == 0 && !is_way_of_voting(&head.name())) || has(&head.headers[*at], "candidates"))
                    && repeated(cells()).is_empty()
            };
            2 * cells().filter(|cell| cell.contains(char::is_alphabetic)).count() > rows.len() && !may_list()
        };
        if let Some(at) = (0..head.headers.len()).find(has_choices) {
            let (name, header) = (visible(&head.name()), visible(&head.headers[at]));
            ledger.remark(say!("“{name}” is not counted, though it has choices under “{header}”; if these are votes, copy them below the other ballots"));
        }
    }
    Ok(())
}
