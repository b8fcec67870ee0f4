//! The corrections of an election, as its page shows them: each with what it changed, and the outcomes before and after all of them.

use std::collections::BTreeSet;

use saylau_tally::correction::{Corrected, Correction};
use saylau_tally::count::ContestSums;
use saylau_tally::election::Election;
use saylau_tally::law::{ChangedOutcome, ContestResult};
use saylau_tally::outcome::{Determination, Outcome};
use saylau_tally::text::Id;

use crate::view::titles::place;
use saylau_record::corrections::Corrections;
use saylau_record::record::Record;
use saylau_words::wording::{self, Names};
use saylau_words::{Values, Words, numbers};

/// The corrections of a record.
pub(crate) struct CorrectionsView {
    pub(crate) rows: Vec<CorrectionRow>,
    pub(crate) totals: Vec<TotalRow>,
    pub(crate) outcomes: Vec<OutcomeRow>,
    /// Whether the result replaces another one, from which more may differ than single figures.
    pub(crate) replaces: bool,
}

/// One correction.
pub(crate) struct CorrectionRow {
    pub(crate) line: String,
    pub(crate) date: String,
    pub(crate) author: String,
    pub(crate) reason: String,
    pub(crate) place: String,
    pub(crate) station: String,
    pub(crate) figure: String,
    pub(crate) old: String,
    pub(crate) new: String,
    pub(crate) changed: Vec<String>,
}

/// A total of a constituency that all corrections together changed.
pub(crate) struct TotalRow {
    pub(crate) place: String,
    pub(crate) figure: String,
    pub(crate) old: String,
    pub(crate) new: String,
}

/// An outcome that all corrections together changed.
pub(crate) struct OutcomeRow {
    pub(crate) place: String,
    pub(crate) before: String,
    pub(crate) after: String,
}

impl CorrectionsView {
    pub(crate) fn of(corrections: &Corrections, record: &Record, words: &Words) -> Self {
        let election = &record.election;
        let rows = corrections.made.iter().map(|made| row(&made.correction, &made.changed, record, words)).collect();
        let outcomes =
            record.results.iter().flat_map(|result| result.determinations.iter().map(move |one| (result, one)));
        let outcomes = outcomes.filter_map(|(result, after)| {
            let before = corrections.before.results.as_deref().and_then(|results| of(results, result, after));
            let outcome = |outcome| in_words(record, &result.contest, &after.constituency, outcome, words);
            let (before, after_outcome) = (before.map(|before| &before.outcome), Some(&after.outcome));
            (before != after_outcome).then(|| OutcomeRow {
                place: place_in(election, &result.contest, &after.constituency, words),
                before: outcome(before),
                after: outcome(after_outcome),
            })
        });
        Self {
            rows,
            totals: totals(corrections, record, words),
            outcomes: outcomes.collect(),
            replaces: record.replaces.is_some(),
        }
    }
}

/// The same constituency's determination in other results.
fn of<'a>(results: &'a [ContestResult], result: &ContestResult, of: &Determination) -> Option<&'a Determination> {
    let other = results.iter().find(|other| other.contest == result.contest)?;
    other.determinations.iter().find(|other| other.constituency == of.constituency)
}

fn row(correction: &Correction, changed: &[ChangedOutcome], record: &Record, words: &Words) -> CorrectionRow {
    let (language, election) = (words.language(), &record.election);
    CorrectionRow {
        line: correction.line.to_string(),
        date: numbers::date(correction.date, language),
        author: correction.author.clone(),
        reason: correction.reason.clone(),
        place: place_in(election, &correction.contest, &correction.constituency, words),
        station: correction.station.to_string(),
        figure: figure(correction, election, words),
        old: number(correction.old, words),
        new: number(correction.new, words),
        changed: changed
            .iter()
            .map(|one| {
                let place = place_in(election, &one.contest, &one.constituency, words);
                let outcome = in_words(record, &one.contest, &one.constituency, one.outcome.as_ref(), words);
                format!("{place}: {outcome}")
            })
            .collect(),
    }
}

fn totals(corrections: &Corrections, record: &Record, words: &Words) -> Vec<TotalRow> {
    let (election, mut seen) = (&record.election, BTreeSet::new());
    let made = corrections.made.iter().map(|made| &made.correction);
    let row = |one: &Correction| {
        let [old, new] = [&corrections.before.sums, &record.sums].map(|sums| total(one, election, sums));
        (old != new).then(|| TotalRow {
            place: place_in(election, &one.contest, &one.constituency, words),
            figure: figure(one, election, words),
            old: number(old, words),
            new: number(new, words),
        })
    };
    made.filter(|one| seen.insert((&one.contest, &one.constituency, &one.figure))).filter_map(row).collect()
}

/// The corrected figure, added up over its constituency.
fn total(correction: &Correction, election: &Election, sums: &[ContestSums]) -> Option<u64> {
    let Correction { contest, constituency, figure, .. } = correction;
    let count = sums.iter().find(|sums| sums.contest == *contest)?.constituencies.get(constituency)?;
    match figure {
        Corrected::Account(account) => count.accounts.get(account).map(|figure| figure.sum),
        Corrected::Option(id) => {
            let paper = election.contest(contest)?.constituency(constituency)?;
            count.votes.get(paper.options.iter().position(|option| option.id == *id)?).copied()
        }
    }
}

fn figure(correction: &Correction, election: &Election, words: &Words) -> String {
    let names = Names::of(election, &correction.contest, &correction.constituency, words);
    match &correction.figure {
        Corrected::Account(account) => words.plain(&format!("account-{}", account.name())),
        Corrected::Option(id) => words.say("correction-votes", &Values::default().text("option", names.option(id))),
    }
}

fn number(number: Option<u64>, words: &Words) -> String {
    number.map_or_else(|| words.plain("correction-not-reported"), |number| numbers::whole(number, words.language()))
}

/// A contest and its constituency, by their names.
pub(crate) fn place_in(election: &Election, contest: &Id, constituency: &Id, words: &Words) -> String {
    election.contest(contest).map(|contest| place(election, contest, constituency, words)).unwrap_or_default()
}

/// An outcome in words; that there is none, where the law gave none or stations are missing.
fn in_words(record: &Record, contest: &Id, constituency: &Id, outcome: Option<&Outcome>, words: &Words) -> String {
    if record.progress_in(contest, constituency).is_some() {
        return words.plain("word-outcome-counting");
    }
    let Some(outcome) = outcome else { return words.plain("correction-no-outcome") };
    let names = Names::of(&record.election, contest, constituency, words);
    wording::outcome_of(outcome, &names, words)
}
