//! The `[[annulment]]` tables of `election.toml`.

use std::ops::Range;

use saylau_i18n::message::msg;
use saylau_sources::error::Error;
use saylau_tally::annulment::{Annulment, Area};
use saylau_tally::election::{ContestKind, Election};
use saylau_tally::law::{Edition, RepeatVoting, annulment_rule};
use saylau_tally::text::Id;
use toml::Spanned;

use crate::ElectionFile;
use crate::format::{AnnulmentFormat, ElectionFormat};

/// An annulment before the stations are counted.
#[derive(Debug)]
pub struct StatedAnnulment {
    /// The index of the contest.
    pub contest: usize,
    /// The decision, without stations.
    pub annulment: Annulment,
    /// The constituency of an annulled station, if its name alone does not identify it.
    pub within: Option<Id>,
    /// The location of the place's name in the file.
    pub span: Range<usize>,
}

impl StatedAnnulment {
    /// Returns `true` if the annulment applies to a station with this name, region and constituency.
    pub fn covers(&self, station: &Id, region: Option<&Id>, constituency: &Id) -> bool {
        let place = match self.annulment.area {
            Area::Station => Some(station),
            Area::Region => region,
            Area::Constituency => Some(constituency),
        };
        place == Some(&self.annulment.place) && self.within.as_ref().is_none_or(|within| within == constituency)
    }
}

pub(super) fn read(
    file: &ElectionFile,
    format: &ElectionFormat,
    election: &Election,
) -> Result<Vec<StatedAnnulment>, Error> {
    let mut all: Vec<StatedAnnulment> = Vec::new();
    for table in &format.annulment {
        let stated = read_table(file, table, format, election)?;
        let key = |entry: &StatedAnnulment| {
            (entry.contest, entry.annulment.area, entry.annulment.place.clone(), entry.within.clone())
        };
        if all.iter().any(|earlier| key(earlier) == key(&stated)) {
            let error = file.error_at(stated.span, msg!("annulled-twice", place = stated.annulment.place));
            return Err(error.help(msg!("hint-keep-one-annulment")));
        }
        all.push(stated);
    }
    Ok(all)
}

fn read_table(
    file: &ElectionFile,
    table: &Spanned<AnnulmentFormat>,
    format: &ElectionFormat,
    election: &Election,
) -> Result<StatedAnnulment, Error> {
    let raw = table.get_ref();
    let contest = file.contest(&raw.contest, election)?;
    let (area, place, within) = match (&raw.station, &raw.region, &raw.constituency) {
        (Some(station), None, within) => (Area::Station, station, within.as_ref()),
        (None, Some(region), None) => (Area::Region, region, None),
        (None, None, Some(constituency)) => (Area::Constituency, constituency, None),
        _ => {
            return Err(file.invalid(table, msg!("annulment-needs-place")));
        }
    };
    let kind = &election.contests[contest].kind;
    if *kind == ContestKind::Senate && area != Area::Constituency {
        let error = file.invalid(place, msg!("senate-annulled-whole"));
        return Err(error.help(msg!("hint-annul-constituency")));
    }
    let runoff_date = format.contest[contest].get_ref().date.as_ref();
    let (voting_day, date) = (runoff_date.map_or(Ok(election.date), |day| file.date(day))?, file.date(&raw.date)?);
    if date < voting_day {
        let error = file.invalid(&raw.date, msg!("annulment-before-vote", voting_day));
        return Err(error.help(msg!("hint-correct-date")));
    }
    let repeat_date = raw.repeat_date.as_ref().map(|day| file.date(day)).transpose()?;
    if let Some(day) = raw.repeat_date.as_ref()
        && repeat_date < Some(date)
    {
        let error = file.invalid(day, msg!("repeat-before-annulment", date));
        return Err(error.help(msg!("hint-correct-date")));
    }
    let annulment = Annulment {
        area,
        place: file.id(place)?,
        author: file.statement(&msg!("noun-author"), &raw.author)?,
        date,
        reason: file.statement(&msg!("noun-reason"), &raw.reason)?,
        votes_again: votes_again(file, table, kind, area, election)?,
        repeat_date,
        part: None,
        stations: Vec::new(),
    };
    Ok(StatedAnnulment { contest, annulment, within: within.map(|id| file.id(id)).transpose()?, span: place.span() })
}

/// Returns whether the annulled place votes again, according to the table or the law.
fn votes_again(
    file: &ElectionFile,
    table: &Spanned<AnnulmentFormat>,
    kind: &ContestKind,
    area: Area,
    election: &Election,
) -> Result<bool, Error> {
    let AnnulmentFormat { votes_again, repeat_date, .. } = table.get_ref();
    let edition = election.edition_in(file.release).or(Edition::all().first());
    let (citation, rule) =
        annulment_rule(kind, area, edition.ok_or_else(|| Error::internal("the law has no edition"))?);
    let article = citation.article.to_string();
    let message = match (votes_again.or(repeat_date.as_ref().map(|_| true)).or(rule.implied()), rule) {
        (None, _) => msg!("votes-again-missing"),
        (Some(false), RepeatVoting::Required) => {
            msg!("must-vote-again", article)
        }
        (Some(true), RepeatVoting::Excluded) => msg!("repeat-election-required", article),
        (Some(false), _) if repeat_date.is_some() => msg!("repeat-date-unneeded"),
        (Some(votes_again), _) => return Ok(votes_again),
    };
    Err(file.invalid(table, message))
}
