//! Reads a case file, which lists the events of a procedure.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use crate::files::candidates::open_parent;
use crate::holidays::Holidays;
use crate::procedures::procedure::Evidence;
use crate::procedures::{AnyProcedure, Case, Occurrence, PROCEDURES};
use crate::term::When;
use saylau_i18n::message::msg;
use saylau_tally::finding::Source;
use saylau_tally::text::Text;
use serde::Deserialize;
use toml::Spanned;

use crate::files::facts::{FactsFormat, Moment, TotalsFormat, check_edition, counts};
use crate::files::votes::source;
use saylau_manifest::Name;
use saylau_sources::error::Error;
use saylau_sources::toml_text::TomlText;

/// The contents of a case file.
#[derive(Clone, Debug)]
pub struct LoadedCase {
    /// The title, as given in the file.
    pub title: Option<Text>,
    /// The procedure.
    pub procedure: &'static AnyProcedure,
    /// The events.
    pub case: Case,
    /// The working days, with the file's corrections.
    pub holidays: Holidays,
    /// The file.
    pub source: Source,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseFormat {
    procedure: Spanned<String>,
    title: Option<Name>,
    edition: Option<Spanned<String>>,
    state: Option<Spanned<String>>,
    since: Option<Spanned<Moment>>,
    until: Option<Spanned<Moment>>,
    #[serde(default)]
    before: BTreeMap<Spanned<String>, Spanned<Moment>>,
    #[serde(default)]
    days_off: Vec<Moment>,
    #[serde(default)]
    working_days: Vec<Moment>,
    #[serde(default)]
    complete_years: Vec<i16>,
    #[serde(default)]
    event: Vec<EventFormat>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct EventFormat {
    event: Spanned<String>,
    date: Spanned<Moment>,
    #[serde(default)]
    facts: FactsFormat,
    #[serde(default)]
    votes: BTreeMap<Spanned<String>, TotalsFormat>,
}

/// Reads a case file.
pub fn load_case(path: &Path) -> Result<LoadedCase, Error> {
    let (folder, name) = open_parent(path)?;
    let bytes = folder.read(name)?;
    let toml = TomlText::new(&bytes.path, &bytes.content)?;
    let format: CaseFormat = toml.parse()?;
    let procedure = toml.named(
        &msg!("noun-procedure"),
        &format.procedure,
        &PROCEDURES.iter().collect::<Vec<_>>(),
        |table: &AnyProcedure| table.name,
    )?;
    let standing = match (&format.state, &format.since) {
        (Some(state), Some(since)) => {
            check_edition(&toml, format.edition.as_ref(), since)?;
            let state = toml.named(&msg!("noun-state"), state, &(procedure.states)(), |name| name)?;
            Some((state.to_owned(), since.get_ref().0))
        }
        (None, None) => None,
        (Some(given), None) => {
            return Err(toml.error_at(given.span(), msg!("state-needs-since")));
        }
        (None, Some(given)) => return Err(toml.error_at(given.span(), msg!("since-needs-state"))),
    };
    let before = before(&toml, procedure, &format, standing.as_ref())?;
    let mut events = Vec::new();
    for event in format.event {
        check_edition(&toml, format.edition.as_ref(), &event.date)?;
        let name = toml.named(&msg!("noun-event"), &event.event, &(procedure.events)(), |name| name)?;
        let evidence =
            Evidence { counts: counts(&toml, &event.votes, event.date.get_ref().0.date)?, facts: event.facts.into() };
        events.push(Occurrence { event: name.to_owned(), at: event.date.get_ref().0, evidence });
    }
    let until = format.until.as_ref().map(|moment| moment.get_ref().0.date);
    if let (Some(written), Some(last)) = (&format.until, events.iter().map(|event| event.at.date).max())
        && written.get_ref().0.date < last
    {
        return Err(toml.error_at(written.span(), msg!("events-after-date", last)));
    }
    Ok(LoadedCase {
        title: format.title.map(|title| title.0),
        procedure,
        case: Case { standing, before, events, until },
        holidays: holidays(&toml, &format.procedure, &format.days_off, &format.working_days, format.complete_years)?,
        source: source(&bytes, 0, 0),
    })
}

/// Reads the states before the case's initial state. Those from which its terms are counted are required.
fn before(
    toml: &TomlText,
    procedure: &AnyProcedure,
    format: &CaseFormat,
    standing: Option<&(String, When)>,
) -> Result<Vec<(String, When)>, Error> {
    let mut before = Vec::new();
    for (state, since) in &format.before {
        let name = toml.named(&msg!("noun-state"), state, &(procedure.states)(), |name| name)?;
        let at = since.get_ref().0;
        if standing.is_none_or(|(_, begun)| begun.is_before(at)) {
            let message = msg!("state-not-earlier", name);
            return Err(toml.error_at(since.span(), message).help(msg!("hint-state-and-since")));
        }
        before.push((name.to_owned(), at));
    }
    let (Some((name, _)), Some(state)) = (standing, &format.state) else { return Ok(before) };
    match (procedure.counted_from)(name).into_iter().find(|needed| !before.iter().any(|(known, _)| known == needed)) {
        None => Ok(before),
        Some(needed) => {
            let message = msg!("state-date-missing", needed);
            Err(toml.error_at(state.span(), message).help(msg!("hint-add-before", needed)))
        }
    }
}

fn holidays(
    toml: &TomlText,
    at: &Spanned<String>,
    off: &[Moment],
    working: &[Moment],
    complete_years: Vec<i16>,
) -> Result<Holidays, Error> {
    let days = |moments: &[Moment]| moments.iter().map(|moment| moment.0.date).collect::<BTreeSet<_>>();
    let (off, working) = (days(off), days(working));
    if let Some(both) = off.intersection(&working).next() {
        return Err(toml.error_at(at.span(), msg!("day-off-conflict", both)));
    }
    let corrections =
        off.into_iter().map(|day| (day, false)).chain(working.into_iter().map(|day| (day, true))).collect();
    Ok(Holidays { corrections, complete_years })
}
